"""Server core of raftsim's replacement for grpc and grpc.aio. Public names are gRPC's."""

import collections
import socket
import sys
import traceback
from collections.abc import Callable, Sized
from contextlib import suppress
from typing import Any

from .. import problems
from ..patching import is_library
from ..refusals import refuse_tls
from ..scheduler import Signal, scheduler
from ..unseen import note_handled
from . import wire
from .wire import Link, StatusCode

# gRPC's defaults: the least time between a client's pings, and the early pings tolerated.
PING_DEFAULTS = {"grpc.http2.min_ping_interval_without_data_ms": 300_000,
                 "grpc.http2.max_ping_strikes": 2}
IDLE_PING_INTERVAL_MS = 7_200_000  # the least time between pings while no call is open

HandlerCallDetails = collections.namedtuple("HandlerCallDetails",
                                            "method invocation_metadata")
RpcMethodHandler = collections.namedtuple(
    "RpcMethodHandler", "request_streaming response_streaming request_deserializer "
    "response_serializer unary_unary unary_stream stream_unary stream_stream",
    defaults=(None, None, None, None))


def handler_maker(kind: str) -> Callable[..., RpcMethodHandler]:
    """Returns grpc.KIND_rpc_method_handler(), for a kind such as "unary_unary"."""
    def make(behavior: Any, request_deserializer: Any = None,
             response_serializer: Any = None) -> RpcMethodHandler:
        return RpcMethodHandler(kind.startswith("stream"), kind.endswith("stream"),
                                request_deserializer, response_serializer,
                                **{kind: behavior})

    return make


class ServiceRpcHandler:  # finds the handler for a method of one service
    def __init__(self, service: str, method_handlers: dict[str, Any]) -> None:
        self._service = service
        self._handlers = {f"/{service}/{name}": handler
                          for name, handler in method_handlers.items()}

    def service_name(self) -> str:
        return self._service

    def service(self, handler_call_details: Any) -> Any:
        return self._handlers.get(handler_call_details.method)


class ServicerContext:
    """One call at the server. The servicer, which is the user's handler, receives it."""

    _code: Any = None
    _details: str | None = None
    _initial_metadata: Any = ()
    _trailing_metadata: Any = ()
    _is_aborted = _has_ended = _is_cancelled = False

    def __init__(self, server: "BaseServer", link: Link, peer: str, header: list[Any],
                 body: bytes) -> None:
        self._server, self._link, self._peer, self._body = server, link, peer, body
        method, self._call_id, timeout, metadata = header
        self._call = HandlerCallDetails(method, wire.unpack(metadata))
        self._deadline = wire.now() + (2.0**63 if timeout is None else timeout)
        self._has_deadline = timeout is not None
        self._callbacks: list[Callable[[], object]] = []
        self._on_cancel: Callable[[], object] = lambda: None

    def peer(self) -> str:
        return self._peer

    def invocation_metadata(self) -> Any:
        return self._call.invocation_metadata

    def time_remaining(self) -> Any:
        return max(self._deadline - wire.now(), 0)

    def is_active(self) -> bool:
        return not self._has_ended and wire.now() < self._deadline

    def add_callback(self, callback: Callable[[], object]) -> bool:
        if self._has_deadline and not (self._callbacks or self._has_ended):
            wire.background(self._end_at_deadline)
        self._callbacks.append(callback)
        return not self._has_ended

    def cancel(self) -> None:
        self._reply(StatusCode.CANCELLED, "CANCELLED")

    def set_code(self, code: Any) -> None:
        self._code = code

    def code(self) -> Any:
        return self._code

    def set_details(self, details: str) -> None:
        self._details = details

    def details(self) -> Any:
        return self._details

    def send_initial_metadata(self, initial_metadata: Any) -> Any:
        self._initial_metadata = wire.pack(initial_metadata)

    def set_trailing_metadata(self, trailing_metadata: Any) -> None:
        self._trailing_metadata = wire.pack(trailing_metadata)

    def trailing_metadata(self) -> Any:
        return wire.unpack(self._trailing_metadata)

    def auth_context(self) -> dict[str, list[bytes]]:
        return {"transport_security_type": [b"insecure"]}

    def peer_identities(self) -> None:
        """Without TLS, a peer has no identity."""

    peer_identity_key = peer_identities

    def set_compression(self, compression: Any = None) -> None:
        """Messages are never compressed."""

    disable_next_message_compression = set_compression

    def abort(self, code: Any, details: str) -> Any:
        if code is StatusCode.OK:
            code, details = StatusCode.UNKNOWN, ""
        self._code, self._details, self._is_aborted = code, details, True
        raise Exception()

    def abort_with_status(self, status: Any) -> Any:
        self.set_trailing_metadata(status.trailing_metadata)
        return self.abort(status.code, status.details)

    # --- for the server -------------------------------------------------------------

    def _end_at_deadline(self) -> None:
        """Cancels the call at its deadline: the client's cancel may never arrive."""
        if not scheduler.wait(lambda: self._has_ended, (self._server._changed,),
                              self._deadline - wire.now()):
            self._end(is_cancelled=True)

    def _request_for(self, handler: Any) -> Any:
        """Returns the parsed request, or ends the call and returns None."""
        if handler is None:
            self._reply(StatusCode.UNIMPLEMENTED, "Method not found!")
        elif handler.unary_unary is None:
            wire.refuse_streaming()
        elif not self.is_active():
            self._end(is_cancelled=True)
        elif (request := wire.convert(handler.request_deserializer, self._body)) is None:
            self._reply(StatusCode.INTERNAL, "Exception deserializing request!")
        else:
            return request

    def _return(self, handler: Any, response: Any) -> None:
        body = wire.convert(handler.response_serializer, response)
        if not isinstance(body, bytes):
            self._conclude(StatusCode.INTERNAL, "Failed to serialize response!")
        elif too_large := wire.too_large(self._server._options, body, is_sent=True):
            self._reply(StatusCode.RESOURCE_EXHAUSTED, too_large)
        else:
            self._conclude(StatusCode.OK, "", body)

    def _raise(self, details: str) -> None:
        """Answers with an error after the servicer raised."""
        if not self._is_aborted:
            traceback.print_exc()
            note_handled("gRPC only gives its caller an error")
        self._conclude(StatusCode.UNKNOWN, details)

    def _conclude(self, code: Any, details: str, body: bytes = b"") -> None:
        """Replies. A code or details that the servicer has set replace these."""
        if self._code is not None:
            code = self._code if type(self._code) is StatusCode else StatusCode.UNKNOWN
        self._reply(code, details if self._details is None else self._details,
                    body if code is StatusCode.OK else b"")

    def _reply(self, code: Any, details: str | bytes, body: bytes = b"") -> None:
        if self.is_active():
            self._has_ended = True
            text = details.decode() if isinstance(details, bytes) else str(details)
            self._link.send(wire.frame(code.name, self._call_id, text,
                                       self._initial_metadata, self._trailing_metadata,
                                       body=body))
        self._end()

    def _end(self, is_cancelled: bool = False) -> None:
        self._has_ended = True
        if self._server._contexts.get(self._link, {}).pop(self._call_id, None):
            self._server._changed.notify()
            if is_cancelled:
                self._is_cancelled = True
                self._on_cancel()
            if self._callbacks:
                wire.background(wire.call_back, self._callbacks)


class PingPolicy:
    """Decides whether a client pings so often that the server ends the connection."""

    def __init__(self, options: wire.Options) -> None:
        self.options = PING_DEFAULTS | options
        self.last_at = 0.0  # the time of the last ping, in simulated seconds
        self.strikes = 0  # the pings that came too early since the server last sent data

    def allows(self, link: Link, calls: Sized) -> bool:  # counts a ping; False: too many
        min_interval_ms = self.options["grpc.http2.min_ping_interval_without_data_ms"]
        if not (calls or self.options.get("grpc.keepalive_permit_without_calls")):
            min_interval_ms = IDLE_PING_INTERVAL_MS
        if link.pings_taken == 0:
            self.strikes = 0
        elif wire.now() < self.last_at + min_interval_ms / 1000:
            self.strikes += 1
        link.pings_taken += 1
        self.last_at = wire.now()
        return not 0 < self.options["grpc.http2.max_ping_strikes"] < self.strikes


class BaseServer:  # listens, reads requests, and has a subclass dispatch them
    _context_type: type[ServicerContext] = ServicerContext  # created for each call

    def __init__(self, thread_pool: Any = None, handlers: Any = None,
                 interceptors: Any = None, options: Any = None,
                 maximum_concurrent_rpcs: int | None = None, compression: Any = None,
                 xds: bool = False) -> None:
        self._pool, self._handlers = thread_pool, list(handlers or ())
        self._interceptors, self._options = list(interceptors or ()), dict(options or ())
        self._max_calls, self._n_calls = maximum_concurrent_rpcs, 0
        self._listeners: list[socket.socket] = []
        self._contexts: dict[Link, dict[int, ServicerContext]] = {}  # open calls, by id
        self._changed = Signal()  # notified when a call ends
        self._is_started = self._is_stopping = False

    def __del__(self) -> None:
        """gRPC stops a server that is dropped. That counts only in the Raft's own code,
        because the user's file may stand in for a main program that keeps it."""
        frame = sys._getframe().f_back
        file = frame.f_code.co_filename if frame is not None else problems.GLUE
        if (vars(self).get("_is_started") and not self._is_stopping
                and file != problems.GLUE and not is_library(file)):
            print("a server of gRPC stops, because nothing refers to it", file=sys.stderr)
            self._alias()._stop(None, lambda: None)

    def _alias(self) -> "BaseServer":
        """Returns the same server for its threads, which must not keep it alive."""
        alias = object.__new__(type(self))
        alias.__dict__ = self.__dict__
        return alias

    def add_generic_rpc_handlers(self, generic_rpc_handlers: Any) -> None:
        self._handlers += generic_rpc_handlers

    def add_registered_method_handlers(self, service_name: str,
                                       method_handlers: dict[str, Any]) -> None:
        self._handlers.append(ServiceRpcHandler(service_name, method_handlers))

    def add_insecure_port(self, address: str) -> int:
        shares = bool(self._options.get("grpc.so_reuseport", 1))
        try:
            listener = socket.create_server(wire.host_and_port(address), backlog=4096,
                                            reuse_port=shares)
        except OSError:
            raise RuntimeError(f"Failed to bind to address {address}") from None
        listener.settimeout(None)
        self._listeners.append(listener)
        port: int = listener.getsockname()[1]
        return port

    add_secure_port = refuse_tls

    def _dispatch(self, context: Any) -> None:
        """Has the servicer called. Takes 1 from _n_calls when that has returned."""
        raise NotImplementedError

    def _find_handler(self, details: Any) -> Any:
        found = (each.service(details) for each in self._handlers)
        return next(filter(None, found), None)

    def _start(self) -> None:
        self._is_started = True
        for listener in self._listeners:
            wire.background(self._alias()._accept, listener)

    def _accept(self, listener: socket.socket) -> None:
        with suppress(OSError):
            while not self._is_stopping:
                connection, address = listener.accept()
                link = Link(connection)
                self._contexts[link] = {}
                wire.background(self._serve, link, "ipv4:%s:%d" % address)

    def _serve(self, link: Link, peer: str) -> None:
        contexts = self._contexts[link]
        pings = PingPolicy(self._options)
        link.send(wire.GREETING)
        link.keep_alive(self._options, contexts)
        for header, body in link.frames():
            if header[1] is None:
                if header == ["PING", None, True] and not pings.allows(link, contexts):
                    link.send(wire.frame("GOAWAY", None))
                    link.end(after_sending=True)
                continue
            if header[0] is None:
                if header[1] in contexts:
                    contexts[header[1]]._end(is_cancelled=True)
                continue
            context = self._context_type(self, link, peer, header, body)
            if self._is_stopping:
                context._reply(StatusCode.UNAVAILABLE, "Server is shutting down")
            elif too_large := (wire.too_large(self._options, body, is_sent=False)
                               or wire.metadata_too_large(self._options, header[3])):
                context._reply(StatusCode.RESOURCE_EXHAUSTED, too_large)
            elif self._max_calls is not None and self._n_calls >= self._max_calls:
                context._reply(StatusCode.RESOURCE_EXHAUSTED,
                               "Concurrent RPC limit exceeded!")
            else:
                contexts[header[1]] = context
                self._n_calls += 1
                self._dispatch(context)
        for context in list(contexts.values()):
            context._end(is_cancelled=True)
        del self._contexts[link]

    def _stop(self, grace: float | None, then: Callable[[], object]) -> None:
        """Closes the ports at once, and the connections when their calls have ended."""
        def finish() -> None:
            scheduler.wait(lambda: not any(self._contexts.values()), (self._changed,),
                           grace or 0)
            for link, contexts in list(self._contexts.items()):
                for context in list(contexts.values()):
                    context._end(is_cancelled=True)
                link.end(after_sending=True)
            then()

        self._is_stopping = True
        while self._listeners:
            with self._listeners.pop() as listener, suppress(OSError):
                listener.shutdown(socket.SHUT_RDWR)
        wire.background(finish)
