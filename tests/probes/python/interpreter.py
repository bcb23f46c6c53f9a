"""Runs the probes of ../table.txt: system calls to compare on Linux and in raftsim.

    interpreter.py list                   prints the names of the probes in language.py
    interpreter.py serve                  prints a port, and is a peer there
    interpreter.py TABLE FIRST END PORT...  runs these probes, with the peers at the ports

A line of TABLE is a probe's name and its steps, with tabs between them. A step is
"WHO VARIABLES OPERATION ARGUMENT...". WHO is "self" or "peer", VARIABLES has commas or is
"-", and an argument is a number, $VARIABLE, or COUNT:TEXT for a text that is repeated.
For each probe, it prints PROBE, the name and the results, again with tabs.
"""

import fcntl
import os
import select
import shutil
import signal
import socket
import stat
import struct
import sys
import termios
import time

import language

TIMEOUT_MS = 60_000
MOST_SHOWN = 32  # bytes
MOST_BUFFERED = 1 << 26
KINDS = {stat.S_IFDIR: "folder", stat.S_IFSOCK: "socket", stat.S_IFIFO: "pipe",
         stat.S_IFCHR: "device"}


class Native:
    """The environment on real Linux. node.py has the same methods for raftsim."""

    def host(self, port):
        """Returns the host that has this port. Port 0 means the local host."""
        return "127.0.0.1"

    def die(self):
        os.kill(os.getpid(), signal.SIGKILL)

    def await_death(self):
        """The runner writes a line when a peer has ended and closed everything."""
        sys.stdin.readline()


def describe(status):
    return KINDS.get(stat.S_IFMT(status.st_mode),
                     f"{status.st_size} bytes, {status.st_nlink} links")


class Operations:
    """Each public method is an operation of the table."""

    def __init__(self, place):
        self._place = place
        self._open = {}  # descriptor: its socket, or None

    def _add(self, thing):
        if isinstance(thing, int):
            self._open[thing] = None
            return thing
        thing.setblocking(False)
        self._open[thing.fileno()] = thing
        return thing.fileno()

    def _socket(self, fd):
        return self._open.get(fd) or socket.socket(fileno=fd)

    def _poll(self, fd, events, timeout_ms):
        poll = select.poll()
        poll.register(fd, events)
        return sum(events for _, events in poll.poll(timeout_ms))

    def finish(self):
        for fd in list(self._open):
            self.close(fd)

    def own(self, name):
        return language.run(name.decode())

    # --- numbers and clocks, in microseconds ---

    def equal(self, a, b): return str(a == b)
    def less(self, a, b): return str(a < b)
    def minus(self, a, b): return a - b
    def now(self): return time.monotonic_ns() // 1000
    def day(self): return time.time_ns() // 1000
    def sleep(self, ms): time.sleep(ms / 1000)
    def kill(self): self._place.die()

    # --- any descriptor ---

    def close(self, fd):
        thing = self._open.pop(fd, None)
        thing.close() if thing else os.close(fd)

    def dup(self, fd):
        return self._add(self._open[fd].dup() if self._open.get(fd) else os.dup(fd))

    def dup2(self, fd, other):
        os.dup2(fd, other)

    def read(self, fd, size):
        return self._open[fd].recv(size) if self._open.get(fd) else os.read(fd, size)

    def write(self, fd, data):
        return self._open[fd].send(data) if self._open.get(fd) else os.write(fd, data)

    def writev(self, fd, *parts): return os.writev(fd, parts)
    def fstat(self, fd): return describe(os.fstat(fd))

    def unread(self, fd):
        return struct.unpack("i", fcntl.ioctl(fd, termios.FIONREAD, bytes(4)))[0]

    def events(self, fd):
        return self._poll(fd, select.POLLIN | select.POLLOUT | select.POLLRDHUP, 0)

    def wait(self, fd, events):
        return None if self._poll(fd, events, TIMEOUT_MS) else "timeout"

    def recv(self, fd, size):
        return self.wait(fd, select.POLLIN) or self.read(fd, size)

    def take(self, fd, size):
        """Reads this many bytes, or to the end, and returns their number."""
        count = 0
        while count < size and not self.wait(fd, select.POLLIN):
            data = self.read(fd, min(size - count, 1 << 16))
            if not data:
                break
            count += len(data)
        return count

    def drain(self, fd): return self.take(fd, MOST_BUFFERED)

    def fill(self, fd):
        """Writes until nothing more fits, and returns the number of bytes."""
        count = 0
        try:
            while count < MOST_BUFFERED:
                count += self.write(fd, bytes(1 << 16))
        except BlockingIOError:
            return count
        return "unlimited"

    # --- files ---

    def open(self, path, flags): return self._add(os.open(path, flags, 0o600))
    def pread(self, fd, size, offset): return os.pread(fd, size, offset)
    def pwrite(self, fd, data, offset): return os.pwrite(fd, data, offset)
    def seek(self, fd, offset, whence): return os.lseek(fd, offset, whence)
    def ftruncate(self, fd, size): os.ftruncate(fd, size)
    def truncate(self, path, size): os.truncate(path, size)
    def allocate(self, fd, size): os.posix_fallocate(fd, 0, size)
    def advise(self, fd): os.posix_fadvise(fd, 0, 0, os.POSIX_FADV_SEQUENTIAL)
    def fsync(self, fd): os.fsync(fd)
    def fdatasync(self, fd): os.fdatasync(fd)
    def flock(self, fd, operation): fcntl.flock(fd, operation)
    def stat(self, path): return describe(os.stat(path))
    def inode(self, path): return os.stat(path).st_ino
    def mtime(self, path): return os.stat(path).st_mtime_ns // 1000
    def space(self, path): return str(shutil.disk_usage(path).free > 0)
    def list(self, path): return f"[{b' '.join(sorted(os.listdir(path))).decode()}]"
    def mkdir(self, path): os.mkdir(path)
    def mkdirat(self, d, path): os.mkdir(path, dir_fd=d)
    def rmdir(self, path): os.rmdir(path)
    def unlink(self, path): os.unlink(path)
    def unlinkat(self, d, path): os.unlink(path, dir_fd=d)
    def rename(self, old, new): os.rename(old, new)
    def renameat(self, d, old, e, new): os.rename(old, new, src_dir_fd=d, dst_dir_fd=e)
    def link(self, old, new): os.link(old, new)
    def symlink(self, target, path): os.symlink(target, path)

    def openat(self, d, path, flags):
        return self._add(os.open(path, flags, 0o600, dir_fd=d))

    # --- sockets and pipes ---

    def socket(self, kind): return self._add(socket.socket(socket.AF_INET, kind))
    def pair(self, kind): return tuple(map(self._add, socket.socketpair(type=kind)))
    def pipe(self): return tuple(map(self._add, os.pipe2(os.O_NONBLOCK)))
    def bind(self, fd, port): self._socket(fd).bind((self._place.host(0), port))
    def listen(self, fd, backlog): self._socket(fd).listen(backlog)
    def accept(self, fd): return self._add(self._socket(fd).accept()[0])
    def connect(self, fd, port): self._socket(fd).connect((self._place.host(port), port))
    def shutdown(self, fd, how): self._socket(fd).shutdown(how)
    def port(self, fd): return self._socket(fd).getsockname()[1]
    def peer_port(self, fd): return self._socket(fd).getpeername()[1]
    def peek(self, fd, size): return self._socket(fd).recv(size, socket.MSG_PEEK)
    def sender(self, fd): return self._socket(fd).recvfrom(1)[1][1]
    def getsockopt(self, fd, level, name): return self._socket(fd).getsockopt(level, name)

    def setsockopt(self, fd, level, name, value):
        self._socket(fd).setsockopt(level, name, value)

    def sendto(self, fd, data, port):
        return self._socket(fd).sendto(data, (self._place.host(port), port))

    def linger(self, fd, seconds):
        value = struct.pack("ii", 1, seconds)
        self.setsockopt(fd, socket.SOL_SOCKET, socket.SO_LINGER, value)


def argument(word):
    count, is_text, text = word.partition(":")
    return text.encode() * int(count) if is_text else int(count)


def perform(operations, name, *words):
    """Returns "ok", numbers, "=" and data in hexadecimal, "!" and an errno, or words."""
    try:
        result = getattr(operations, name)(*map(argument, words))
    except OSError as error:
        return f"!{error.errno}"
    if isinstance(result, bytes):
        return "=" + result.hex() if len(result) <= MOST_SHOWN else f"{len(result)} bytes"
    if isinstance(result, tuple):
        return " ".join(map(str, result))
    return "ok" if result is None else str(result)


def serve(place, listener):
    operations = Operations(place)
    with listener.accept()[0] as connection, connection.makefile("rb") as lines:
        for line in lines:
            result = perform(operations, *line.decode().split())
            connection.sendall(result.encode() + b"\n")


class Peers:
    """The connection to the peer process, or to its successor once it is killed."""

    def __init__(self, place, ports):
        self.place, self.ports, self.connection = place, iter(ports), None

    def perform(self, *words):
        if self.connection is None:
            port = next(self.ports)
            self.connection = socket.create_connection((self.place.host(port), port))
            self.lines = self.connection.makefile("rb")
        self.connection.sendall(" ".join(words).encode() + b"\n")
        try:
            result = self.lines.readline().decode().strip()
        except ConnectionResetError:
            result = ""
        if not result:
            self.place.await_death()
            self.connection = None
        return result or "dead"


def run(place, rows, ports):
    operations, peers = Operations(place), Peers(place, ports)
    for row in rows:
        name, *steps = row.split("\t")
        results, values = [], {}
        for step in steps:
            who, variables, *words = step.split(" ")
            words = [values.get(word[1:], "-1") if word[0] == "$" else word
                     for word in words]
            if who == "peer":
                result = peers.perform(*words)
            else:
                result = perform(operations, *words)
            if variables != "-" and result.lstrip("-")[0].isdigit():
                values.update(zip(variables.split(","), result.split()))
                result = "ok"
            results.append(result)
        print("PROBE", name, *results, sep="\t", file=sys.stderr, flush=True)


def read_rows(path, first, end):
    with open(path) as file:
        return file.read().splitlines()[int(first):int(end)]


def main(arguments):
    if arguments == ["list"]:
        print(*language.PROBES)
    elif arguments == ["serve"]:
        listener = socket.create_server(("127.0.0.1", 0))
        print(listener.getsockname()[1], flush=True)
        serve(Native(), listener)
    else:
        run(Native(), read_rows(*arguments[:3]), map(int, arguments[3:]))


if __name__ == "__main__":
    main(sys.argv[1:])
