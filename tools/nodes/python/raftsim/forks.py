"""Gives raftsim copies of this process, so that the user's imports run only once.

Import it before the standard library is replaced, because it needs the real calls.
"""

import struct
from _socket import CMSG_SPACE, SO_PEERCRED, SOL_SOCKET, socket
from contextlib import suppress
from os import _exit, close, dup2, fork, getppid, read, setpgid, waitpid, write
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


class Forks:
    """Answers the input "fork", which comes with the standard streams of the copy."""

    def __init__(self) -> None:
        self.input: socket | None = None  # raftsim's socket, if this process can fork
        self.streams: tuple[int, ...] = ()  # the descriptors of the latest such input

    def open(self) -> None:
        """Turns forks on if raftsim is the parent. A wrapper between the two, such as a
        container, has to be started for each process."""
        with suppress(OSError):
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

    def answer(self) -> None:  # returns both in this process and in the copy
        if not self.streams:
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
