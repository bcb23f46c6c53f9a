"""Wire format, status codes and connections of raftsim's replacement for grpc.

A frame is a JSON list in one line, and then as many bytes as its last element says:

    [method, number, timeout, metadata, size]                   a request
    [null, number, null, [], 0]                                 cancels it
    [code, number, details, metadata, trailing metadata, size]  its reply
    ["SETTINGS", null, 0]                                       the server's greeting
    ["PING", null, counts, 0] and ["PONG", null, 0]             keep-alives
    ["GOAWAY", null, 0]                                         after too many pings

`number` identifies the call, `timeout` is in seconds, and `counts` says whether the ping
counts towards the server's limit. No locks are needed: threads switch only if they block.
"""

import collections
import enum
import json
import socket
import threading
import traceback
from collections.abc import Callable, Iterable, Iterator, Sized
from contextlib import suppress
from typing import Any

from ..refusals import refusal, refuse
from ..scheduler import Signal, scheduler
from ..threads import threads

CHUNK_SIZE = 65536  # the most bytes in one send() or recv()
MAX_RECEIVED_SIZE = 4 << 20  # gRPC's default limit for a message, in bytes

# The default limit for a call's metadata, in bytes. Some versions of gRPC allow half.
MAX_METADATA_SIZE = 16 << 10
METADATUM_OVERHEAD = 32  # the bytes that each key-value pair adds to that size

NO_KEEPALIVE_MS = 2**31 - 1  # gRPC's default interval of pings, which turns them off
KEEPALIVE_TIMEOUT_MS = 20_000  # gRPC's default for how long a ping waits for its pong
MAX_PINGS_WITHOUT_DATA = 2  # gRPC's default limit of pings in a row, without data sent

CODE_NAMES = ("OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND "
              "ALREADY_EXISTS PERMISSION_DENIED RESOURCE_EXHAUSTED FAILED_PRECONDITION "
              "ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS "
              "UNAUTHENTICATED")
STATE_NAMES = "IDLE CONNECTING READY TRANSIENT_FAILURE SHUTDOWN"


def make_grpc_enum(kind: str, names: str) -> Any:
    """Returns an Enum called `kind`, with gRPC's values (number, text) for `names`."""
    make: Any = enum.Enum
    return make(kind, {name: (number, name.lower().replace("_", " "))
                       for number, name in enumerate(names.split())}, module="grpc")


StatusCode = make_grpc_enum("StatusCode", CODE_NAMES)
ChannelConnectivity = make_grpc_enum("ChannelConnectivity", STATE_NAMES)

Metadatum = collections.namedtuple("Metadatum", "key value")
Options = dict[str, Any]  # a channel's or server's options, by gRPC's names

refuse_streaming = refusal(  # a function that ends the run: streams are not simulated
    "A streaming call of gRPC",
    "In your file, replace the function that makes it by one with unary calls.")


def now() -> float:
    """Returns the simulated time in seconds. Unlike time.time(), it lets none pass."""
    return scheduler.now_us / 1e6


def background(function: Callable[..., object], *arguments: Any) -> None:
    """Calls `function` in a new simulated daemon thread."""
    threads.start(threading.Thread(target=function, args=arguments, daemon=True))


def call_back(callbacks: Iterable[Callable[..., object]], *arguments: Any) -> None:
    """Calls each callback, and only prints its exception, as gRPC does."""
    for callback in callbacks:
        try:
            callback(*arguments)
        except Exception:
            traceback.print_exc()


def host_and_port(target: str) -> tuple[str, int]:  # parses a target of gRPC
    if target.startswith(("unix:", "unix-abstract:", "xds:")) or "," in target:
        refuse(f"The address {target!r} of gRPC", "Configure your Raft for 'host:port'.")
    name = target.removeprefix("ipv4:").removeprefix("ipv6:")
    name = name.removeprefix("dns:").removeprefix("///")
    host, colon, port = name.rpartition(":")
    if not (colon and port.isdigit()):
        host, port = name, "443"
    host = host.strip("[]")
    return {"::": "0.0.0.0", "::1": "127.0.0.1"}.get(host, host), int(port)


def pack(metadata: Any) -> list[tuple[str, str]]:  # checks metadata, and encodes it
    pairs = []
    for key, value in metadata or ():
        data = value.encode() if isinstance(value, str) else value
        if not isinstance(data, bytes):
            raise TypeError(f"Expected str, not {type(value)}")
        if not key or key.strip("abcdefghijklmnopqrstuvwxyz0123456789-_."):
            raise ValueError(f"metadata was invalid: {metadata}")
        pairs.append((key, data.decode("latin-1")))
    return pairs


def unpack(pairs: Iterable[tuple[str, str]]) -> tuple[Metadatum, ...]:  # undoes pack()
    return tuple(Metadatum(key, text.encode("latin-1") if key.endswith("-bin") else text)
                 for key, text in pairs)


def convert(function: Any, message: Any) -> Any:
    """Applies a serializer or parser, if any. Returns None if it fails, as in gRPC."""
    try:
        if function is None:
            return message
        if getattr(function, "__name__", "") == "SerializeToString":
            # The order of a map would otherwise depend on addresses.
            with suppress(TypeError):
                return function(message, deterministic=True)
        return function(message)
    except Exception:
        traceback.print_exc()
        return None


def too_large(options: Options, body: bytes, is_sent: bool) -> str:
    """Returns the details of the error for a message that is too large, or ''."""
    verb, limit = (("Sent", options.get("grpc.max_send_message_length", -1)) if is_sent
                   else ("Received", options.get("grpc.max_receive_message_length",
                                                 MAX_RECEIVED_SIZE)))
    if 0 <= limit < len(body):
        return f"{verb} message larger than max ({len(body)} vs. {limit})"
    return ""


def metadata_too_large(options: Options, pairs: Iterable[tuple[str, str]]) -> str:
    """Returns the details of the error for received metadata that is too large, or ''."""
    default = max(MAX_METADATA_SIZE, options.get("grpc.max_metadata_size", 0) * 5 // 4)
    limit = options.get("grpc.absolute_max_metadata_size", default)
    size = sum(len(key) + len(text) + METADATUM_OVERHEAD for key, text in pairs)
    if size > limit:
        return f"received metadata size exceeds hard limit ({size} vs. {limit})"
    return ""


def frame(*header: Any, body: bytes = b"") -> bytes:  # encodes one frame
    return json.dumps([*header, len(body)]).encode() + b"\n" + body


GREETING = frame("SETTINGS", None)  # the first frame that a server sends


class Link:
    """One connection. Sending never blocks, so that deadlines hold if buffers fill."""

    def __init__(self, connection: socket.socket) -> None:
        self.socket = connection
        self.unsent = bytearray()  # the bytes that the socket has not yet taken
        # Whether a thread is writing `unsent`; whether the connection ends or has ended.
        self.is_sending = self.is_ending = False
        self.changed = Signal()  # notified when the connection ends, and at a pong
        self.heard_at = now()  # when data last arrived, in simulated seconds
        self.awaits_pong = False  # whether nothing has arrived since the last ping
        self.pings_sent = self.pings_taken = 0  # pings out and in since data was sent
        connection.settimeout(None)

    def send(self, frames: bytes) -> None:
        self.pings_sent = self.pings_taken = 0
        self.send_control(frames)

    def send_control(self, frames: bytes) -> None:
        self.unsent += frames
        if not self.is_sending:
            self.is_sending = True
            self.flush(socket.MSG_DONTWAIT)

    def flush(self, flags: int) -> None:
        try:
            while self.unsent:
                size = self.socket.send(self.unsent[:CHUNK_SIZE], flags)
                del self.unsent[:size]
        except BlockingIOError:
            return background(self.flush, 0)
        except OSError:
            self.unsent.clear()
            self.is_ending = True
        self.is_sending = False
        if self.is_ending:
            self.end()

    def end(self, after_sending: bool = False) -> None:
        """Makes frames() end, on both sides."""
        self.is_ending = True
        self.changed.notify()
        if not (after_sending and self.is_sending):
            with suppress(OSError):
                self.socket.shutdown(socket.SHUT_RDWR)

    def keep_alive(self, options: Options, calls: Sized) -> None:
        """Ends the connection if the peer's process does not answer a ping in time."""
        interval_ms = options.get("grpc.keepalive_time_ms", NO_KEEPALIVE_MS)
        if interval_ms < NO_KEEPALIVE_MS:
            background(self.ping_while_idle, options, calls, max(interval_ms, 1) / 1000)

    def ping_while_idle(self, options: Options, calls: Sized, interval: float) -> None:
        due = now() + interval
        while not scheduler.wait(lambda: self.is_ending, (self.changed,), due - now()):
            due = self.heard_at + interval
            if due <= now():
                if calls or options.get("grpc.keepalive_permit_without_calls"):
                    self.ping(options)
                due = now() + interval

    def ping(self, options: Options) -> None:
        """Beyond its limit, gRPC holds pings back for a time that depends on its
        version. Here they are sent, but a server does not count them as too many."""
        limit = options.get("grpc.http2.max_pings_without_data", MAX_PINGS_WITHOUT_DATA)
        timeout_ms = options.get("grpc.keepalive_timeout_ms", KEEPALIVE_TIMEOUT_MS)
        self.pings_sent += 1
        self.awaits_pong = True
        self.send_control(frame("PING", None, limit == 0 or self.pings_sent <= limit))
        if not scheduler.wait(lambda: self.is_ending or not self.awaits_pong,
                              (self.changed,), timeout_ms / 1000):
            self.end()

    def frames(self) -> Iterator[tuple[list[Any], bytes]]:
        """Yields headers and bodies, until the connection ends or carries no gRPC."""
        data = bytearray()
        with suppress(OSError, ValueError):
            while more := self.socket.recv(CHUNK_SIZE):
                data += more
                self.heard_at = now()
                if self.awaits_pong:  # any data will do, because a pong may be behind it
                    self.awaits_pong = False
                    self.changed.notify()
                while (start := data.find(b"\n") + 1) > 0:
                    *header, size = json.loads(data[:start])
                    if len(data) < start + size:
                        break
                    body = bytes(data[start:start + size])
                    del data[:start + size]
                    if header[:2] == ["PING", None]:
                        self.send_control(frame("PONG", None))
                    yield header, body
        if self.is_sending:
            self.end()
        self.is_ending = True
        self.changed.notify()
        self.socket.close()
