"""Client core of raftsim's replacement for the package grpc: calls and reconnection."""

import socket
from collections.abc import Callable
from typing import Any

from ..randomness import serial_hash
from ..refusals import refuse
from ..scheduler import Signal, scheduler
from ..standins import refused_names
from ..threads import QuietLock
from . import wire
from .wire import ChannelConnectivity as State
from .wire import Link, StatusCode

# gRPC's defaults for reconnecting. The minimum is also one attempt's least timeout.
RECONNECT_DEFAULTS = {"grpc.initial_reconnect_backoff_ms": 1000,
                      "grpc.min_reconnect_backoff_ms": 20_000,
                      "grpc.max_reconnect_backoff_ms": 120_000}
BACKOFF_FACTOR = 1.6  # the growth of the pause after each failed attempt to connect
BACKOFF_JITTER = 0.2  # the largest random change of that pause, as a fraction

LOCALLY_CANCELLED = "Locally cancelled by application!"  # a cancelled call's details

# The status codes that a network fault can cause.
NETWORK_CODES = StatusCode.UNAVAILABLE, StatusCode.DEADLINE_EXCEEDED, StatusCode.CANCELLED


class RpcError(Exception):
    """Replaces grpc.RpcError. With one of NETWORK_CODES, it counts as a ConnectionError
    for Node.tolerated, which lists the exceptions that may end a thread."""

    __hash__ = serial_hash

    def _describe(self, code: Any, details: str) -> str:
        if code in NETWORK_CODES:
            self._raftsim_counts_as = ConnectionError
        return (f"<{type(self).__name__} of RPC that terminated with:\n"
                f'\tstatus = {code}\n\tdetails = "{details}"\n>')


class Exchange:
    """One unary call: its request and, once it has ended, its status and response."""

    code: Any = None  # the StatusCode, or None until the call has ended
    details = ""  # the status message
    response: Any = None
    is_cancelled = False
    initial_metadata: tuple[wire.Metadatum, ...] = ()
    trailing_metadata: tuple[wire.Metadatum, ...] = ()

    def __init__(self, method: "Method", request: Any, timeout: float | None,
                 metadata: Any, wait_for_ready: bool | None) -> None:
        self.method, self.connector = method, method.channel._connector
        self.metadata, self.waits_for_ready = wire.pack(metadata), wait_for_ready
        self.deadline = None if timeout is None else wire.now() + timeout  # in seconds
        self.ended = Signal()  # the queue of threads that wait for the call's end
        self.on_end: Callable[[], object] = lambda: None  # called once, at the end
        self.call_id = 0  # matches the reply to the request; 0 until the call is queued
        self.body = wire.convert(method.serializer, request)  # None if serializing failed

    def time_remaining(self) -> float | None:
        return None if self.deadline is None else max(self.deadline - wire.now(), 0)

    def request(self) -> bytes:
        seconds = self.time_remaining()
        return wire.frame(self.method.name, self.call_id, seconds and round(seconds, 6),
                          self.metadata, body=self.body)

    def take_reply(self, header: list[Any], body: bytes) -> None:
        name, _, details, initial, trailing = header
        code, options = StatusCode[name], self.connector.options
        if too_large := (wire.too_large(options, body, is_sent=False)
                         or wire.metadata_too_large(options, initial)
                         or wire.metadata_too_large(options, [*trailing, ("", details)])):
            return self.end(StatusCode.RESOURCE_EXHAUSTED, too_large)
        self.initial_metadata = wire.unpack(initial)
        self.trailing_metadata = wire.unpack(trailing)
        if code is StatusCode.OK:
            self.response = wire.convert(self.method.deserializer, body)
            if self.response is None:
                code, details = StatusCode.INTERNAL, "Exception deserializing response!"
        self.end(code, details)

    def end(self, code: Any, details: str) -> None:
        if self.code is None:
            self.code, self.details = code, details
            self.connector.exchanges.pop(self.call_id, None)
            self.ended.notify()
            self.on_end()

    def give_up(self, code: Any, details: str) -> bool:
        """Ends the call from the client's side. Returns False if it had ended."""
        if self.code is not None:
            return False
        link, self.is_cancelled = self.connector.link, code is StatusCode.CANCELLED
        self.end(code, details)
        if link is not None and self.call_id:
            link.send(wire.frame(None, self.call_id, None, []))
        return True

    def cancel(self) -> bool:
        return self.give_up(StatusCode.CANCELLED, LOCALLY_CANCELLED)

    def expire(self) -> None:
        self.give_up(StatusCode.DEADLINE_EXCEEDED, "Deadline Exceeded")

    def wait(self, seconds: float | None = None) -> bool:  # True if the call ended
        return scheduler.wait(lambda: self.code is not None, (self.ended,), seconds)

    def wait_or_expire(self) -> bool:  # waits, ends it at its deadline, returns True
        if not self.wait(self.time_remaining()):
            self.expire()
        return True


def await_greeting(connection: socket.socket) -> None:
    """Reads the server's first frame, or raises ConnectionError. A successful connect()
    is not enough, because the kernel also accepts for a paused process."""
    missing = wire.GREETING
    while missing:
        part = connection.recv(len(missing))
        if not (part and missing.startswith(part)):
            raise ConnectionError("Socket closed")
        missing = missing[len(part):]


class Connector:
    """A channel's TCP connection, with its open calls. It reconnects with backoff."""

    def __init__(self, target: str, options: Any) -> None:
        self.target, self.options = target, RECONNECT_DEFAULTS | dict(options or ())
        self.state = State.IDLE  # gRPC's ChannelConnectivity
        self.changed = Signal()  # notified when `state` changes
        self.socket: socket.socket | None = None  # the socket of an attempt to connect
        self.link: Link | None = None  # the connection, while `state` is READY
        self.failure = ""  # the error text of the last failed attempt to connect
        self.subscribers: list[Callable[[Any], object]] = []  # callbacks for `state`
        self.exchanges: dict[int, Exchange] = {}  # the open calls, by call_id
        self.n_exchanges = 0  # the calls ever queued, and so the latest call_id
        self.callback_lock = QuietLock()  # lets one future's callbacks run at a time

    def start(self, exchange: Exchange) -> None:
        if exchange.body is None:
            exchange.end(StatusCode.INTERNAL, "Exception serializing request!")
        elif too_large := wire.too_large(self.options, exchange.body, is_sent=True):
            exchange.end(StatusCode.RESOURCE_EXHAUSTED, too_large)
        elif exchange.time_remaining() == 0:
            exchange.expire()
        elif self.state is State.TRANSIENT_FAILURE and not exchange.waits_for_ready:
            exchange.end(StatusCode.UNAVAILABLE, self.failure)
        else:
            exchange.call_id = self.n_exchanges = self.n_exchanges + 1
            self.exchanges[exchange.call_id] = exchange
            self.leave_idle()
            if self.link is not None:
                self.link.send(exchange.request())

    def leave_idle(self) -> None:  # starts to connect, if the state is IDLE
        if self.state is State.IDLE:
            if "methodConfig" in str(self.options.get("grpc.service_config")):
                refuse("A methodConfig of gRPC", "Configure your Raft without it.")
            self.enter(State.CONNECTING)
            wire.background(self.run, wire.host_and_port(self.target))

    def enter(self, state: Any) -> None:
        if self.state not in (state, State.SHUTDOWN):
            self.state = state
            self.changed.notify()

    def wait_for_change(self, state: Any, seconds: float | None = None) -> None:
        scheduler.wait(lambda: self.state is not state, (self.changed,), seconds)

    def close(self) -> None:
        self.enter(State.SHUTDOWN)
        for exchange in list(self.exchanges.values()):
            exchange.end(StatusCode.CANCELLED, "Channel closed!")
        if self.link is not None:
            self.link.end()
        elif self.socket is not None:
            Link(self.socket).end()

    def run(self, address: tuple[str, int]) -> None:
        """Connects, and takes replies until the connection ends."""
        link = self.link = self.connect(address)
        if link is None:
            return
        self.enter(State.READY)
        link.send(b"".join(exchange.request() for exchange in self.exchanges.values()))
        link.keep_alive(self.options, self.exchanges)
        reason = "Socket closed"
        for header, body in link.frames():
            if header == ["GOAWAY", None]:
                reason = "Too many pings"
                self.options["grpc.keepalive_time_ms"] *= 2
            elif exchange := self.exchanges.get(header[1]):
                exchange.take_reply(header, body)
        self.link = None
        self.enter(State.IDLE)
        for exchange in list(self.exchanges.values()):
            exchange.end(StatusCode.UNAVAILABLE, reason)

    def connect(self, address: tuple[str, int]) -> Link | None:
        """Tries until it succeeds, or the channel is closed."""
        backoff_ms = pause_ms = float(self.options["grpc.initial_reconnect_backoff_ms"])
        while self.state is not State.SHUTDOWN:
            next_attempt = wire.now() + pause_ms / 1000
            limit_ms = max(pause_ms, self.options["grpc.min_reconnect_backoff_ms"])
            if link := self.attempt(address, limit_ms / 1000):
                return link
            self.enter(State.TRANSIENT_FAILURE)
            for exchange in list(self.exchanges.values()):
                if not exchange.waits_for_ready:
                    exchange.end(StatusCode.UNAVAILABLE, self.failure)
            self.wait_for_change(State.TRANSIENT_FAILURE, next_attempt - wire.now())
            backoff_ms = min(backoff_ms * BACKOFF_FACTOR,
                             self.options["grpc.max_reconnect_backoff_ms"])
            pause_ms = backoff_ms * (1 + BACKOFF_JITTER * scheduler.rng.uniform(-1, 1))
        return None

    def attempt(self, address: tuple[str, int], seconds: float) -> Link | None:
        new = self.socket = socket.socket()
        try:
            new.settimeout(seconds)
            new.connect(address)
            if self.state is not State.SHUTDOWN:
                await_greeting(new)
            if self.state is not State.SHUTDOWN:
                return Link(new)
        except (OSError, OverflowError) as error:
            self.failure = f"failed to connect to all addresses; last error: {error}"
        finally:
            self.socket = None
        new.close()
        return None


class CoreChannel:
    """Replaces gRPC's private `channel._channel`, through which code reads the state."""

    def __init__(self, connector: Connector) -> None:
        self._connector = connector

    def check_connectivity_state(self, try_to_connect: bool) -> Any:
        scheduler.poll()
        state = self._connector.state
        if try_to_connect:
            self._connector.leave_idle()
        return state.value[0]

    def target(self) -> bytes:
        return self._connector.target.encode()

    def __getattr__(self, name: str) -> Any:
        return refused_names("gRPC's _channel.{}", "In your file, replace the function "
                             "that uses it.")(name)


class BaseChannel:
    """The base of grpc.Channel and grpc.aio.Channel. It closes when it is collected."""

    _method: type["Method"]  # the class that unary_unary() instantiates

    __hash__ = serial_hash

    def __init__(self, target: str, options: Any = None, compression: Any = None,
                 interceptors: Any = None) -> None:
        self._connector = Connector(target, options)
        self._channel: Any = CoreChannel(self._connector)
        self._interceptors = list(interceptors or ())

    def __del__(self) -> None:
        self._connector.close()

    def unary_unary(self, method: str, request_serializer: Any = None,
                    response_deserializer: Any = None, *_: Any, **__: Any) -> "Method":
        return self._method(self, method, request_serializer, response_deserializer)

    def unary_stream(self, *arguments: Any, **options: Any) -> "RefusedStreamingMethod":
        return RefusedStreamingMethod()

    stream_unary = stream_stream = unary_stream


class Method:
    """The base of the callable that a generated stub has for each unary method."""

    def __init__(self, channel: Any, name: str, serializer: Any, parser: Any) -> None:
        self.channel, self.name = channel, name
        self.serializer, self.deserializer = serializer, parser


class RefusedStreamingMethod:
    """A stub's streaming method, which is not simulated. Calling it ends the run."""

    __call__ = future = with_call = wire.refuse_streaming
