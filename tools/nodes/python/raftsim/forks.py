"""Gives raftsim copies of this process, so that the user's imports run only once.

Import it before the standard library is replaced, because it needs the real calls.
"""

import struct
from _socket import CMSG_SPACE, SO_PEERCRED, SOL_SOCKET, socket
from contextlib import suppress
from io import FileIO
from os import (_exit, close, dup2, fork, get_inheritable, getppid, listdir, read,
                readlink, setpgid, waitpid, write)
from os import pipe as real_pipe

from .pipe import FIRST_READ_SIZE, Json, pipe

THREE_INTS = struct.Struct("3i")  # the layout of credentials, and of three descriptors


def fork_orphan() -> int:
    """Forks a process that leads its own group, and that raftsim adopts. Returns its id
    here, and 0 in that process."""
    reader, writer = real_pipe()
    if middle := fork():
        close(writer)
        waitpid(middle, 0)
        orphan = int(read(reader, 32))
    elif orphan := fork():
        setpgid(orphan, orphan)
        write(writer, b"%d" % orphan)
        _exit(0)
    else:
        close(writer)
    close(reader)
    return orphan


def open_descriptors() -> set[int]:
    """Returns the real descriptors of this process, except those of the null device."""
    numbers = set()
    for name in listdir("/proc/self/fd"):
        with suppress(FileNotFoundError):  # that of the listing itself is closed by now
            if readlink(f"/proc/self/fd/{name}") != "/dev/null":
                numbers.add(int(name))
    return numbers


def has_shared_map() -> bool:
    """Tells whether a fork would share writable memory with this process."""
    with FileIO("/proc/self/maps") as maps:
        permissions = [line.split()[1] for line in maps.readall().splitlines()]
    return any(b"w" in each and b"s" in each for each in permissions)


class Forks:
    """Answers the input "fork", which comes with the standard streams of the copy."""

    def __init__(self) -> None:
        self.input: socket | None = None  # raftsim's socket, if this process can fork
        self.streams: tuple[int, ...] = ()  # the descriptors of the latest such input
        self.given: set[int] = set()  # the descriptors that the user's code did not open

    def open(self) -> None:
        """Turns forks on if raftsim is the parent. A wrapper between the two, such as a
        container, has to be started for each process."""
        with suppress(OSError):
            # Python's own descriptors cannot be inherited, so the others came with exec.
            self.given = set(filter(get_inheritable, open_descriptors()))
            self.given |= {pipe.input_fd, pipe.output_fd}
            given = socket(fileno=pipe.input_fd)
            peer = given.getsockopt(SOL_SOCKET, SO_PEERCRED, THREE_INTS.size)
            if THREE_INTS.unpack(peer)[0] == getppid():
                self.input = given
            else:
                given.detach()

    def receive(self) -> Json:
        """Returns the next input, and keeps its descriptors, which read() would drop."""
        head = b""
        if self.input is not None:
            room = CMSG_SPACE(THREE_INTS.size)
            head, attached, _, _ = self.input.recvmsg(FIRST_READ_SIZE, room)
            self.streams = THREE_INTS.unpack(attached[0][2]) if attached else ()
        return pipe.receive(ends=False, head=head)

    def would_share(self) -> bool:
        """Tells whether the imports have left a file or a map open. Each node needs its
        own, so raftsim then has to start Python for each."""
        return bool(open_descriptors() - self.given - {*self.streams}) or has_shared_map()

    def answer(self) -> None:  # returns both in this process and in the copy
        if not self.streams or self.would_share():
            pipe.write_line(0)
        elif copy := fork_orphan():
            pipe.write_line(copy)
        else:
            for stream, own in zip(self.streams, (pipe.input_fd, pipe.output_fd, 2)):
                dup2(stream, own)
        for stream in self.streams:
            close(stream)
        pipe.owes_output = False


forks = Forks()
