"""Replaces the module socket by one on the simulated network. No real socket is made."""

import errno
import os
import socket
import struct
from collections.abc import Iterable
from contextlib import suppress
from select import POLLERR, POLLIN, POLLOUT
from socket import AF_INET, SOCK_DGRAM, SOCK_STREAM, SOL_SOCKET
from typing import Any

from . import problems
from .addresses import Address, addresses
from .channels import FAILURE_POLLS, Channel, await_event, traffic
from .descriptors import FIRST, scatter, set_blocking, table
from .machine import error, machine
from .patching import replace
from .problems import not_simulated
from .randomness import serial_hash
from .scheduler import scheduler

ANY_IP = "0.0.0.0"  # the wildcard address
DATAGRAM_SIZE = 65536  # the bytes asked for, so that a datagram is received whole
TCP_OR_UDP = "Configure your Raft for TCP or UDP."  # advice for other kinds of socket

# The base of ports for a bind to port 0 during imports. raftsim never picks these.
EARLY_PORT = 32768

# Flags of recv() and send() as plain numbers, because operations on an enum are slow.
PEEK, WAITALL = int(socket.MSG_PEEK), int(socket.MSG_WAITALL)
DONTWAIT = int(socket.MSG_DONTWAIT)
REFUSED_FLAGS = int(socket.MSG_OOB | socket.MSG_ERRQUEUE | socket.MSG_TRUNC
                    | socket.MSG_FASTOPEN)  # those that are not simulated

TIMEOUTS = {(SOL_SOCKET, socket.SO_RCVTIMEO): POLLIN,  # a timeout option's poll() event
            (SOL_SOCKET, socket.SO_SNDTIMEO): POLLOUT}
LINGER = SOL_SOCKET, socket.SO_LINGER  # the (level, option) key of SO_LINGER
ERROR = SOL_SOCKET, socket.SO_ERROR  # the (level, option) key of SO_ERROR


def check_flags(flags: int) -> int:  # returns them, or refuses REFUSED_FLAGS
    if flags and flags & REFUSED_FLAGS:
        not_simulated(f"the flag {socket.MsgFlag(flags & REFUSED_FLAGS).name} is",
                      "In start(), replace that call by one without it.")
    return int(flags)


class Endpoint(Channel):
    """An open socket. raftsim knows only nodes, so the IP addresses are kept here."""

    ip, port = ANY_IP, 0  # its local address; the port is 0 if only raftsim knows it
    peer: Any = None  # the remote (ip, port); "" in a socketpair; None: unconnected

    def __init__(self, family: int, type: int) -> None:
        super().__init__(os.O_RDWR | type & socket.SOCK_NONBLOCK)
        self.family = socket.AddressFamily(family)
        self.type = socket.SocketKind(type & 0xf)
        self.is_stream = self.type == SOCK_STREAM
        self.structures: dict[tuple[int, int], bytes] = {}  # non-integer socket options
        if self.type not in (SOCK_STREAM, SOCK_DGRAM):
            not_simulated(f"sockets of {self.type.name} are", TCP_OR_UDP)


class Socket:
    """Replaces socket.socket. With a timeout, it waits for readiness before each call."""

    number = -1 - FIRST  # raftsim's descriptor; this value means closed
    _io_refs = 0  # files of makefile(), which keep it open
    _closed = False

    makefile = socket.socket.makefile
    dup = socket.socket.dup
    sendfile = getattr(socket.socket, "_sendfile_use_send")
    _check_sendfile_params = getattr(socket.socket, "_check_sendfile_params")
    _decref_socketios = getattr(socket.socket, "_decref_socketios")
    __enter__, __exit__ = socket.socket.__enter__, socket.socket.__exit__
    __hash__ = serial_hash

    def __init__(self, family: int = -1, type: int = -1, proto: int = -1,
                 fileno: int | None = None) -> None:
        if fileno is None:
            new = Endpoint(AF_INET if family == -1 else family,
                           SOCK_STREAM if type == -1 else type)
            fileno = table.add(machine.call("socket", new.type.value)[0], new)
        elif 0 <= fileno < FIRST:
            not_simulated("a socket that the process has inherited is",
                          "Bind one in start().")
        end = table.get(fileno - FIRST)
        if not isinstance(end, Endpoint):
            raise error(errno.ENOTSOCK)
        self.end, self.number = end, fileno - FIRST  # `end`: the state that dups share
        self.family, self.type, self.proto = end.family, end.type, max(proto, 0)
        self.timeout = socket.getdefaulttimeout()
        if type != -1 and type & socket.SOCK_NONBLOCK:
            self.timeout = 0.0
        if self.timeout is not None:
            end.flags |= os.O_NONBLOCK

    def __repr__(self) -> str:
        return f"<socket fd={self.fileno()}, raddr={self.end.peer}>"

    def __reduce__(self) -> Any:
        raise TypeError("cannot pickle 'socket' object")

    def opened(self) -> int:
        """Returns raftsim's descriptor of the socket, or raises EBADF."""
        if self.number not in table.open:
            raise error(errno.EBADF)
        return self.number

    def ready(self, event: int, until_us: int | None = None) -> int:
        """Like opened(), but with a timeout first waits for the poll() `event`."""
        if self.timeout:
            seconds = (until_us - scheduler.now_us) / 1e6 if until_us else self.timeout
            if not await_event(self.opened(), event, seconds):
                self.opened()
                raise TimeoutError("timed out")
        return self.opened()

    # --- settings -------------------------------------------------------------------

    def fileno(self) -> int:
        return self.number + FIRST

    def settimeout(self, seconds: float | None) -> None:
        if seconds is not None and seconds < 0:
            raise ValueError("Timeout value out of range")
        self.timeout = None if seconds is None else float(seconds)
        set_blocking(self.number, seconds is None)

    def gettimeout(self) -> float | None:
        return self.timeout

    def setblocking(self, blocks: bool) -> None:
        self.settimeout(None if blocks else 0.0)

    def getblocking(self) -> bool:
        return self.timeout != 0

    def set_inheritable(self, inheritable: bool) -> None:
        pass

    def get_inheritable(self) -> bool:
        return False

    def setsockopt(self, level: int, option: int, value: Any, size: int = 0) -> None:
        number, key = self.opened(), (level, option)
        data = struct.pack("i", value) if isinstance(value, int) else bytes(value or size)
        if len(data) < (16 if key in TIMEOUTS else 8 if key == LINGER else 1):
            raise error(errno.EINVAL)
        if key in TIMEOUTS:
            seconds, microseconds = struct.unpack_from("qq", data)
            self.end.limits[TIMEOUTS[key]] = seconds + microseconds / 1e6
        elif key == LINGER:
            is_on, seconds = struct.unpack_from("ii", data)
            machine.call("setsockopt", number, level, option, seconds if is_on else -1)
        elif len(data) == 4:
            machine.call("setsockopt", number, level, option, *struct.unpack("i", data))
            return
        self.end.structures[key] = data

    def getsockopt(self, level: int, option: int, size: int = 0) -> Any:
        number, key = self.opened(), (level, option)
        if key in self.end.structures or key in TIMEOUTS or key == LINGER:
            data = self.end.structures.get(key, bytes(16 if key in TIMEOUTS else 8))
            return data[:size] if size else int.from_bytes(data[:4], "little")
        value = 0  # some Rafts ask for the error at each event
        if key != ERROR or machine.readiness[number].events & POLLERR:
            value = machine.call("getsockopt", number, level, option)[1]
        return struct.pack("i", value)[:size] if size else value

    def getsockname(self) -> Any:
        number, end = self.opened(), self.end
        if self.family == socket.AF_UNIX:
            return ""
        if not end.port and scheduler.idle is not None:
            end.port = machine.call("names", number)[1]
        return end.ip, end.port

    def getpeername(self) -> Any:
        if not machine.call("names", self.opened())[3] and self.end.peer != "":
            raise error(errno.ENOTCONN)
        return self.end.peer

    # --- opening and closing --------------------------------------------------------

    def resolve(self, address: Any) -> Address:  # checks it; returns (ip, port)
        if self.family not in (AF_INET, socket.AF_INET6):
            not_simulated(f"sockets of {self.family.name} are", TCP_OR_UDP)
        if not (isinstance(address, tuple) and len(address) > 1
                and isinstance(address[1], int)):
            raise TypeError(f"AF_INET address must be (host, port), not {address!r}")
        if not 0 <= address[1] <= 65535:
            raise OverflowError("port must be 0-65535.")
        return addresses.ip(address[0]), address[1]

    def bind(self, address: Any) -> None:
        ip, port = self.resolve(address)
        if not port and scheduler.idle is None:
            port = EARLY_PORT + self.number
        machine.call("bind", self.opened(), port)
        self.end.ip, self.end.port = ANY_IP if address[0] in ("", ANY_IP) else ip, port
        if self.type == SOCK_DGRAM:
            traffic.ports.append(self.getsockname()[1])

    def listen(self, backlog: int = 128) -> None:
        machine.call("listen", self.opened(), max(backlog, 0))
        self.end.listens = True
        traffic.ports.append(self.getsockname()[1])

    def accept(self) -> tuple["Socket", Address]:
        listener = self.ready(POLLIN)
        number, node, port = self.end.take(listener, ("accept", listener))
        new = Endpoint(self.family, self.type)
        new.node, new.peer = node, (addresses.ip_of(node), port)
        new.ip, new.port = addresses.ip_of(addresses.me), self.end.port
        new.limits, new.structures = dict(self.end.limits), dict(self.end.structures)
        traffic.has_heard = True
        traffic.has_sent |= node != addresses.me
        return Socket(proto=self.proto, fileno=table.add(number, new)), new.peer

    def connect(self, address: Any) -> None:
        peer, end = self.resolve(address), self.end
        if scheduler.idle is None and self.type == SOCK_STREAM:
            problems.refuse_import("connects")
        node = traffic.route(peer)
        result = machine.attempt("connect", self.opened(), node, peer[1])[0]
        if result in (0, -errno.EINPROGRESS):
            end.node, end.peer = node, peer
            end.ip = addresses.ip_of(addresses.me) if end.ip == ANY_IP else end.ip
        if result in (-errno.EINPROGRESS, -errno.EALREADY) and self.timeout != 0:
            if await_event(self.ready(POLLOUT), POLLOUT, end.timeout_for(POLLOUT, True)):
                result = machine.attempt("connect", self.opened(), node, peer[1])[0]
        if result < 0:
            scheduler.poll(FAILURE_POLLS)
            raise error(-result)

    def connect_ex(self, address: Any) -> int:
        try:
            self.connect(address)
        except socket.gaierror:
            raise
        except OSError as problem:
            return problem.errno or errno.EAGAIN
        return 0

    def shutdown(self, how: int) -> None:
        machine.call("shutdown", self.opened(), how)

    def detach(self) -> int:
        number, self.number, self._closed = self.fileno(), Socket.number, True
        return number

    def close(self) -> None:
        self._closed = True
        if self._io_refs <= 0 and self.number >= 0:
            table.close(self.detach() - FIRST)

    def __del__(self) -> None:
        with suppress(OSError):
            self.close()

    # --- data -----------------------------------------------------------------------

    def send(self, data: Any, flags: int = 0) -> int:
        if self.type == SOCK_DGRAM and self.end.peer:
            traffic.count_datagram()
        return self.end.put(self.ready(POLLOUT), data,
                            waits=not check_flags(flags) & DONTWAIT)

    def sendall(self, data: Any, flags: int = 0) -> None:
        rest = memoryview(bytes(memoryview(data)))
        until_us = scheduler.after(self.timeout)
        while rest := rest[self.send(rest, flags):]:
            self.ready(POLLOUT, until_us)

    def sendto(self, data: Any, *flags_and_address: Any) -> int:
        *flags, address = flags_and_address
        if self.type == SOCK_STREAM:
            return self.send(data, *flags)
        ip, port = self.resolve(address)
        if not port:
            raise error(errno.EINVAL)
        traffic.count_datagram()
        is_group = ip.endswith(".255") or "224." <= ip < "240." and ip[3] == "."
        traffic.has_sent |= is_group
        payload, waits = bytes(memoryview(data)), not check_flags(sum(flags)) & DONTWAIT
        for node in addresses.given if is_group else [traffic.route((ip, port))]:
            size = self.end.put(self.ready(POLLOUT), payload, (node, port), waits)
        return size

    def sendmsg(self, buffers: Iterable[Any], ancdata: Iterable[Any] = (), flags: int = 0,
                address: Any = None) -> int:
        if list(ancdata):
            not_simulated("ancillary data in sendmsg() is")
        if address is None:
            return self.send(b"".join(buffers), flags)
        return self.sendto(b"".join(buffers), flags, address)

    def recvmsg(self, size: int, ancbufsize: int = 0,
                flags: int = 0) -> tuple[bytes, list[Any], int, Address | None]:
        if size < 0:
            raise ValueError("negative buffersize in recv")
        number, flags = self.ready(POLLIN), check_flags(flags)
        is_stream = self.type == SOCK_STREAM
        call = "recv", number, size if is_stream else DATAGRAM_SIZE, flags & PEEK
        _, text, node, port = self.end.take(number, call, not flags & DONTWAIT)
        data, sender = bytes.fromhex(text), None
        if not is_stream and node and self.family != socket.AF_UNIX:
            sender, traffic.has_heard = (addresses.ip_of(node), port), True
            addresses.routes.setdefault(sender, node)
        return data[:size], [], socket.MSG_TRUNC if len(data) > size else 0, sender

    def recv(self, size: int, flags: int = 0) -> bytes:
        if size == 0:
            return b""
        parts = [self.recvmsg(size, 0, flags)[0]]
        if flags and flags & WAITALL and not flags & PEEK and self.type == SOCK_STREAM:
            with suppress(OSError):
                while (size := size - len(parts[-1])) and parts[-1]:
                    parts.append(self.end.read(self.opened(), size))
        return b"".join(parts)

    def recvfrom(self, size: int, flags: int = 0) -> tuple[bytes, Address | None]:
        if self.type == SOCK_STREAM:
            return self.recv(size, flags), None
        data, _, _, sender = self.recvmsg(size, 0, flags)
        return data, sender

    def recvmsg_into(self, buffers: Iterable[Any], ancbufsize: int = 0,
                     flags: int = 0) -> tuple[Any, ...]:
        views = [memoryview(buffer).cast("B") for buffer in buffers]
        data, *rest = self.recvmsg(sum(map(len, views)), ancbufsize, flags)
        return scatter(lambda size: data, views), *rest

    def recvfrom_into(self, buffer: Any, nbytes: int = 0,
                      flags: int = 0) -> tuple[int, Address | None]:
        view = memoryview(buffer).cast("B")
        if nbytes > len(view):
            raise ValueError("buffer too small for requested bytes")
        data, sender = self.recvfrom(nbytes or len(view), flags)
        view[:len(data)] = data
        return len(data), sender

    def recv_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> int:
        return self.recvfrom_into(buffer, nbytes, flags)[0]


def socketpair(family: int | None = None, type: int = SOCK_STREAM,
               proto: int = 0) -> tuple[Socket, ...]:
    ends = Endpoint(socket.AF_UNIX, type), Endpoint(socket.AF_UNIX, type)
    ends[0].peer = ends[1].peer = ""
    numbers = machine.call("pair", ends[0].type.value)[1:]
    return tuple(Socket(-1, type, proto, table.add(*each)) for each in zip(numbers, ends))


def getaddrinfo(host: Any, port: Any, family: int = 0, type: int = 0, proto: int = 0,
                flags: int = 0) -> list[Any]:
    ip = ANY_IP if host in ("", ANY_IP) else addresses.ip(host)
    kinds: Iterable[int] = [type] if type else [SOCK_STREAM, SOCK_DGRAM]
    return [(AF_INET, kind, 6 if kind == SOCK_STREAM else 17, "", (ip, int(port or 0)))
            for kind in kinds]


def install() -> None:  # puts these replacements into the module socket
    replace(socket, socket=Socket, socketpair=socketpair, getaddrinfo=getaddrinfo,
            gethostbyname=addresses.ip,
            gethostname=lambda: addresses.host_of(addresses.me),
            gethostbyname_ex=lambda host: (host, [], [addresses.ip(host)]),
            gethostbyaddr=lambda host: (host, [], [addresses.ip(host)]),
            getnameinfo=lambda address, flags: (address[0], str(address[1])),
            dup=lambda number: os.dup(number), close=lambda number: os.close(number))
