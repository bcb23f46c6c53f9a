"""The module socket, on the simulated network. No real socket is ever made."""

import errno
import os
import re
import socket
from collections.abc import Callable, Iterable
from select import POLLERR, POLLHUP, POLLIN, POLLOUT
from socket import AF_INET, SOCK_DGRAM, SOCK_STREAM
from typing import Any

from . import problems
from .addresses import Address, addresses
from .old_descriptors import Descriptor, error, table
from .network import Port, network
from .patching import replace
from .scheduler import Signal, scheduler
from .streams import Stream

DATAGRAM_SIZE = 65507
SPLIT_CHANCE = 0.25

OBJECT_ADDRESS = re.compile(rb"(?<= at 0x)[0-9a-f]{6,16}(?=>)")


def repeatable(data: Any) -> bytes:
    """Replies quote errors, and those quote '<Peer object at 0x7f12a8>', which differs
    between processes. Zeros keep the length."""
    payload = bytes(memoryview(data))
    if b" at 0x" in payload:
        return OBJECT_ADDRESS.sub(lambda found: b"0" * len(found[0]), payload)
    return payload


class Socket(Descriptor):
    segment_size = 1448  # a read may end after any multiple of it

    _io_refs = 0  # files of makefile(), which keep it open
    _closed = False
    stream: Stream | None = None
    twin: Stream | None = None  # the other end of a socketpair()
    port: Port | None = None
    local: Address = "0.0.0.0", 0
    peer: Address | None = None

    makefile = socket.socket.makefile
    _decref_socketios = getattr(socket.socket, "_decref_socketios")

    def __init__(self, family: int = -1, type: int = -1, proto: int = -1,
                 fileno: int | None = None) -> None:
        self.number = -1
        self.family = socket.AddressFamily(AF_INET if family == -1 else family)
        self.type = socket.SocketKind(SOCK_STREAM if type == -1 else type & 0xf)
        self.proto = max(proto, 0)
        self.timeout = socket.getdefaulttimeout()
        if type != -1 and type & socket.SOCK_NONBLOCK:
            self.timeout = 0.0
        self.protocol = "udp" if self.type == SOCK_DGRAM else "tcp"
        self.options: dict[tuple[int, int], Any] = {}
        if fileno is None:
            self.number = table.add(self, keep=False)
        else:  # takes over, as werkzeug does with the socket that it has bound
            old = table.get(fileno)
            vars(self).update(vars(old), _closed=False)
            vars(old).update(number=-1, stream=None, port=None)
            table.open[fileno] = self
            table.kept.pop(fileno, None)

    def __hash__(self) -> int:
        return vars(self).setdefault("hash", self.number) or 0

    def __repr__(self) -> str:
        return f"<socket fd={self.number}, laddr={self.local}, raddr={self.peer}>"

    def __reduce__(self) -> Any:
        raise TypeError("cannot pickle 'socket' object")

    def __getattr__(self, name: str) -> Any:
        if name in ("sendmsg", "recvmsg", "recvmsg_into", "sendfile", "dup"):
            problems.mistake(f"socket.{name}() is not simulated{problems.here()}. In "
                             "start(), replace that call by send() or recv().")
        raise AttributeError(f"'socket' object has no attribute '{name}'")

    # --- settings -------------------------------------------------------------------

    def fileno(self) -> int:
        return self.number

    def detach(self) -> int:
        table.kept[self.number] = self
        return self.number

    def settimeout(self, seconds: float | None) -> None:
        if seconds is not None and seconds < 0:
            raise ValueError("Timeout value out of range")
        self.timeout = None if seconds is None else float(seconds)

    def gettimeout(self) -> float | None:
        return self.timeout

    setblocking = Descriptor.os_set_blocking
    getblocking = Descriptor.os_get_blocking

    def set_inheritable(self, inheritable: bool) -> None:
        pass

    def setsockopt(self, level: int, option: int, value: Any, *size: int) -> None:
        self.options[level, option] = value

    def getsockopt(self, level: int, option: int, *size: int) -> Any:
        known = {socket.SO_ERROR: self.stream.error if self.stream else 0,
                 socket.SO_TYPE: self.type, socket.SO_SNDBUF: 212992,
                 socket.SO_RCVBUF: 212992} if level == socket.SOL_SOCKET else {}
        return self.options.get((level, option), known.get(option, 0))

    def getsockname(self) -> Address:
        return self.local

    def getpeername(self) -> Address:
        if self.peer is None:
            raise error(errno.ENOTCONN)
        return self.peer

    # --- readiness ------------------------------------------------------------------

    def writable(self) -> bool:
        return self.events() & POLLOUT != 0

    def events(self) -> int:
        stream = self.stream
        if stream is None:
            return ((POLLIN if self.port is not None and self.port.waiting else 0)
                    | (POLLOUT if self.protocol == "udp" else 0))
        if stream.error:
            return POLLIN | POLLOUT | POLLERR | POLLHUP
        events = POLLOUT if stream.peer_number else 0
        return events | POLLIN if stream.incoming or stream.at_end else events

    def signal(self) -> Signal:
        source = self.stream or self.port
        return source.changed if source else Signal()

    def wait(self, ready: Callable[[], bool], flags: int = 0) -> None:
        self.check_open()
        seconds = 0 if flags and flags & socket.MSG_DONTWAIT else self.timeout
        if not scheduler.wait(ready, (self.signal(),), seconds):
            raise error(errno.EAGAIN) if seconds == 0 else TimeoutError("timed out")

    def check_open(self) -> None:
        if self.number < 0:
            raise error(errno.EBADF)

    # --- opening and closing --------------------------------------------------------

    def resolve(self, address: Any) -> Address:
        self.check_open()
        if self.family not in (AF_INET, socket.AF_INET6):
            problems.mistake(f"sockets of {self.family.name} are not simulated"
                             f"{problems.here()}. Configure your Raft for TCP or UDP.")
        if not isinstance(address, tuple) or not isinstance(address[1], int):
            raise TypeError(f"AF_INET address must be (host, port), not {address!r}")
        return addresses.ip(address[0]), address[1]

    def bind(self, address: Any) -> None:
        ip, port = self.resolve(address)
        if (self.protocol, port) in network.ports:
            raise error(errno.EADDRINUSE)
        everywhere = address[0] in ("", "0.0.0.0")
        self.local = "0.0.0.0" if everywhere else ip, port or network.free_port()
        if self.protocol == "udp":
            self.listen()

    def bind_if_unbound(self) -> None:
        if not self.local[1]:
            self.bind((addresses.ip_of(addresses.me), 0))

    def listen(self, backlog: int = 0) -> None:
        self.bind_if_unbound()
        if self.port is None:
            self.port = network.ports[self.protocol, self.local[1]] = Port()

    def take_waiting(self, flags: int = 0) -> Any:
        if self.port is None:
            raise error(errno.EBADF if self.number < 0 else errno.EINVAL)
        port = self.port
        self.wait(lambda: bool(port.waiting) or self.port is None, flags)
        self.check_open()
        return port.waiting[0] if flags & socket.MSG_PEEK else port.waiting.popleft()

    def accept(self) -> tuple["Socket", Address]:
        stream: Stream = self.take_waiting()
        new = Socket(self.family, self.type, self.proto)
        new.stream, new.local = stream, (addresses.ip_of(addresses.me), stream.port)
        new.peer = addresses.ip_of(stream.node), stream.peer_port
        return new, new.peer

    def connect(self, address: Any) -> None:
        peer = self.resolve(address)
        self.bind_if_unbound()
        if self.protocol == "udp":
            self.peer = peer
            return
        if self.stream is None:
            self.stream, self.peer = network.connect(self.local[1], peer), peer
            if self.timeout == 0:
                raise error(errno.EINPROGRESS)
        elif self.stream.peer_number:
            raise error(errno.EISCONN)
        elif self.timeout == 0 and not self.stream.error:
            raise error(errno.EALREADY)
        stream = self.stream
        self.wait(self.writable)
        if stream.error:
            self.stream = self.peer = None
            raise error(stream.error)

    def connect_ex(self, address: Any) -> int:
        try:
            self.connect(address)
        except socket.gaierror:
            raise
        except OSError as problem:
            return problem.errno or errno.EAGAIN
        return 0

    def shutdown(self, how: int) -> None:
        self.check_open()
        stream = self.stream
        if stream is None:
            raise error(errno.ENOTCONN)
        if how != socket.SHUT_WR:
            stream.at_end = True
            stream.changed.notify()
        if how != socket.SHUT_RD:
            self.end_output(stream)

    def end_output(self, stream: Stream) -> None:
        stream.shut_down()
        network.touch(stream)
        if self.twin is not None:
            self.twin.at_end = True
            self.twin.changed.notify()

    def close(self) -> None:
        self._closed = True
        if self._io_refs <= 0 and self.number >= 0 and self.number not in table.kept:
            table.open.pop(self.number, None)
            self.os_close()

    def os_close(self) -> None:
        self.number = -1
        if self.stream is not None:
            self.stream.closed = True
            self.end_output(self.stream)
        if self.port is not None:
            port, self.port = self.port, None
            network.ports.pop((self.protocol, self.local[1]), None)
            port.changed.notify()
            for stream in port.waiting if self.protocol == "tcp" else ():
                stream.closed = True
                self.end_output(stream)

    __del__ = close

    def __enter__(self) -> "Socket":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    # --- data -----------------------------------------------------------------------

    def send(self, data: Any, flags: int = 0) -> int:
        if self.protocol == "udp":
            return self.sendto(data, self.getpeername())
        self.check_open()
        view, stream = memoryview(data), self.stream
        if stream is not None and not stream.peer_number:
            self.wait(self.writable, flags)
        if stream is None or stream.error or stream.shut:
            raise error(errno.EPIPE)
        if self.twin is not None:
            self.twin.incoming += view
            self.twin.changed.notify()
        elif stream.peer_closed:  # as the peer's reset would, after this one
            stream.fail(errno.EPIPE)
        else:
            stream.outgoing += repeatable(view)
        network.touch(stream)
        if self.twin is None:
            network.after_write()
        return view.nbytes

    def sendall(self, data: Any, flags: int = 0) -> None:
        self.send(data, flags)

    def sendto(self, data: Any, *flags_and_address: Any) -> int:
        if self.protocol == "tcp":
            return self.send(data)
        address, payload = self.resolve(flags_and_address[-1]), repeatable(data)
        if len(payload) > DATAGRAM_SIZE:
            raise error(errno.EMSGSIZE)
        self.bind_if_unbound()
        network.send_datagram(self.local[1], address, payload)
        network.after_write()
        return len(payload)

    def recv(self, size: int, flags: int = 0) -> bytes:
        if self.protocol == "udp":
            return self.recvfrom(size, flags)[0]
        if self.stream is None:
            raise error(errno.EBADF if self.number < 0 else errno.ENOTCONN)
        stream = self.stream
        least = size if flags and flags & socket.MSG_WAITALL else min(size, 1)
        self.wait(lambda: len(stream.incoming) >= least or stream.at_end
                  or stream.error != 0, flags)
        if not stream.incoming:
            scheduler.poll()
            if stream.error and not stream.at_end:
                stream.at_end = True
                raise error(stream.error)
        size = min(size, len(stream.incoming))
        if size > max(least, self.segment_size):
            if scheduler.chance.random() < SPLIT_CHANCE:
                size = scheduler.chance.randrange(self.segment_size, size,
                                                  self.segment_size)
        data = bytes(stream.incoming[:size])
        if not (flags and flags & socket.MSG_PEEK):
            del stream.incoming[:size]
        return data

    def recvfrom(self, size: int, flags: int = 0) -> tuple[bytes, Address | None]:
        if self.protocol == "tcp":
            return self.recv(size, flags), None
        self.bind_if_unbound()
        data, sender = self.take_waiting(flags)
        return data[:size], sender

    def recvfrom_into(self, buffer: Any, nbytes: int = 0,
                      flags: int = 0) -> tuple[int, Address | None]:
        view = memoryview(buffer).cast("B")
        data, sender = self.recvfrom(nbytes or len(view), flags)
        view[:len(data)] = data
        return len(data), sender

    def recv_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> int:
        return self.recvfrom_into(buffer, nbytes, flags)[0]

    os_read, os_write = recv, send


def socketpair(family: int | None = None, type: int = SOCK_STREAM,
               proto: int = 0) -> tuple[Socket, Socket]:
    one, other = Socket(socket.AF_UNIX), Socket(socket.AF_UNIX)
    for end, twin in (one, other), (other, one):
        end.stream = twin.twin = Stream(addresses.me, 0, 0, 0)
        end.stream.peer_number, end.peer = -1, end.local
    return one, other


def pipe(flags: int = 0) -> tuple[int, ...]:
    ends = socketpair()
    for end in ends:
        end.setblocking(not flags & os.O_NONBLOCK)
    return tuple(end.detach() for end in ends)


def getaddrinfo(host: Any, port: Any, family: int = 0, type: int = 0, proto: int = 0,
                flags: int = 0) -> list[Any]:
    ip = "0.0.0.0" if host in ("", "0.0.0.0") else addresses.ip(host)
    kinds: Iterable[int] = [type] if type else [SOCK_STREAM, SOCK_DGRAM]
    return [(AF_INET, kind, 6 if kind == SOCK_STREAM else 17, "", (ip, int(port or 0)))
            for kind in kinds]


def install() -> None:
    replace(socket, socket=Socket, socketpair=socketpair, getaddrinfo=getaddrinfo,
            gethostbyname=addresses.ip,
            gethostname=lambda: addresses.host_of(addresses.me),
            gethostbyname_ex=lambda host: (host, [], [addresses.ip(host)]),
            gethostbyaddr=lambda host: (host, [], [addresses.ip(host)]),
            getnameinfo=lambda address, flags: (address[0], str(address[1])),
            fromfd=lambda number, *kind: Socket(fileno=number))
    replace(os, pipe=pipe, pipe2=pipe)
