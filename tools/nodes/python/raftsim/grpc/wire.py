"""What clients and servers share: status codes, addresses, and frames on TCP.

A frame is a JSON list in one line, and then as many bytes as its last element says:

    [method, number, timeout, metadata, size]                   a request
    [null, number, null, [], 0]                                 cancels it
    [code, number, details, metadata, trailing metadata, size]  its reply

Nothing here needs a lock, because the kit switches threads only where they block.
"""

import collections
import enum
import json
import socket
import threading
import traceback
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from typing import Any, NoReturn

from ..refusals import refuse
from ..scheduler import scheduler
from ..threads import threads

CHUNK_SIZE = 65536
MAX_RECEIVED_SIZE = 4 << 20

CODE_NAMES = ("OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND "
              "ALREADY_EXISTS PERMISSION_DENIED RESOURCE_EXHAUSTED FAILED_PRECONDITION "
              "ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS "
              "UNAUTHENTICATED")
STATE_NAMES = "IDLE CONNECTING READY TRANSIENT_FAILURE SHUTDOWN"


def numbered(kind: str, names: str) -> Any:
    make: Any = enum.Enum
    return make(kind, {name: (number, name.lower().replace("_", " "))
                       for number, name in enumerate(names.split())}, module="grpc")


StatusCode = numbered("StatusCode", CODE_NAMES)
ChannelConnectivity = numbered("ChannelConnectivity", STATE_NAMES)

Metadatum = collections.namedtuple("Metadatum", "key value")
Options = dict[str, Any]


def refuse_streaming(*arguments: Any, **options: Any) -> NoReturn:
    refuse("A streaming call of gRPC",
           "In your file, replace the function that makes it by one with unary calls.")


def refuse_tls(*arguments: Any, **options: Any) -> NoReturn:
    refuse("TLS", "Configure your Raft without it.")


def now() -> float:
    """In seconds. Unlike a reading of the Raft's clock, this lets no time pass."""
    return scheduler.now_us / 1e6


def background(function: Callable[..., object], *arguments: Any) -> None:
    threads.start(threading.Thread(target=function, args=arguments, daemon=True))


def call_back(callbacks: Iterable[Callable[..., object]], *arguments: Any) -> None:
    """gRPC only logs their exceptions."""
    for callback in callbacks:
        try:
            callback(*arguments)
        except Exception:
            traceback.print_exc()


def host_and_port(target: str) -> tuple[str, int]:
    if target.startswith(("unix:", "unix-abstract:", "xds:")) or "," in target:
        refuse(f"The address {target!r} of gRPC", "Configure your Raft for 'host:port'.")
    name = target.removeprefix("ipv4:").removeprefix("ipv6:")
    name = name.removeprefix("dns:").removeprefix("///")
    host, colon, port = name.rpartition(":")
    if not (colon and port.isdigit()):
        host, port = name, "443"
    host = host.strip("[]")
    return {"::": "0.0.0.0", "::1": "127.0.0.1"}.get(host, host), int(port)


def pack(metadata: Any) -> list[tuple[str, str]]:
    pairs = []
    for key, value in metadata or ():
        data = value.encode() if isinstance(value, str) else value
        if not isinstance(data, bytes):
            raise TypeError(f"Expected str, not {type(value)}")
        if not key or key.strip("abcdefghijklmnopqrstuvwxyz0123456789-_."):
            raise ValueError(f"metadata was invalid: {metadata}")
        pairs.append((key, data.decode("latin-1")))
    return pairs


def unpack(pairs: Iterable[tuple[str, str]]) -> tuple[Metadatum, ...]:
    return tuple(Metadatum(key, text.encode("latin-1") if key.endswith("-bin") else text)
                 for key, text in pairs)


def convert(function: Any, message: Any) -> Any:
    """Serializes or parses. Returns None if that fails, as gRPC does."""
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


def excess(options: Options, body: bytes, is_sent: bool) -> str:
    """Returns the details of the error for a message that is too large, or ''."""
    verb, limit = (("Sent", options.get("grpc.max_send_message_length", -1)) if is_sent
                   else ("Received", options.get("grpc.max_receive_message_length",
                                                 MAX_RECEIVED_SIZE)))
    if 0 <= limit < len(body):
        return f"{verb} message larger than max ({len(body)} vs. {limit})"
    return ""


def frame(*header: Any, body: bytes = b"") -> bytes:
    return json.dumps([*header, len(body)]).encode() + b"\n" + body


class Link:
    """One connection. Sending never blocks, so that deadlines hold if buffers fill."""

    def __init__(self, connection: socket.socket) -> None:
        self.socket = connection
        self.unsent = bytearray()
        self.is_sending = self.is_ending = False
        connection.settimeout(None)

    def send(self, frames: bytes) -> None:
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
        if not (after_sending and self.is_sending):
            with suppress(OSError):
                self.socket.shutdown(socket.SHUT_RDWR)

    def frames(self) -> Iterator[tuple[list[Any], bytes]]:
        """Yields headers and bodies, until the connection ends or carries no gRPC."""
        data = bytearray()
        with suppress(OSError, ValueError):
            while more := self.socket.recv(CHUNK_SIZE):
                data += more
                while (start := data.find(b"\n") + 1) > 0:
                    *header, size = json.loads(data[:start])
                    if len(data) < start + size:
                        break
                    body = bytes(data[start:start + size])
                    del data[:start + size]
                    yield header, body
        if self.is_sending:
            self.end()
        self.socket.close()
