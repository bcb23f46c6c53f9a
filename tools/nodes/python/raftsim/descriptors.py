"""Simulated file descriptors, and replacements for the os and fcntl calls on them.

The raftsim process numbers descriptors from 0, and the Raft sees them plus FIRST. A
parameter `number` is without FIRST. read(), dup() etc. replace their namesakes in os.
"""

import errno
import fcntl
import os
import sys
import termios
from collections.abc import Callable, Iterable
from typing import Any

from . import problems
from .machine import error, machine
from .patching import replace

FIRST = 10_000  # the lowest simulated descriptor that the Raft sees; above all real ones

SETTABLE_FLAGS = os.O_NONBLOCK | os.O_APPEND  # the flags that F_SETFL can change


class Description:
    """An open file description, which duplicates share. Pipes and sockets subclass it."""

    def __init__(self, flags: int) -> None:
        self.flags = flags & (os.O_ACCMODE | os.O_SYNC | SETTABLE_FLAGS)

    def read(self, number: int, size: int) -> bytes:
        return bytes.fromhex(machine.call("read", number, size)[1])

    def write(self, number: int, data: Any) -> int:
        size: int = machine.call("write", number, memoryview(data).hex())[0]
        return size


class Table:
    """The open descriptors, by raftsim's numbers."""

    def __init__(self) -> None:
        self.open: dict[int, Description] = {}  # by descriptor number
        # As on Linux, a call that blocks keeps its descriptor open until it returns.
        self.in_use: list[int] = []  # the descriptors of blocked calls, once per call

    def add(self, number: int, description: Description) -> int:
        """Registers a descriptor, and returns the number that the Raft sees."""
        self.open[number] = description
        return number + FIRST

    def get(self, number: int) -> Description:
        if number not in self.open:
            raise error(errno.EBADF)
        return self.open[number]

    def close(self, number: int) -> None:
        self.get(number)
        del self.open[number]
        if number not in self.in_use:
            machine.close(number)

    def release(self, numbers: Iterable[int]) -> None:  # ends a blocked call's use
        for number in numbers:
            self.in_use.remove(number)
            if number not in self.open and number not in self.in_use:
                machine.close(number)


table = Table()  # the node's only descriptor table


def number_of(file: Any) -> int:
    """Returns the descriptor that the Raft sees, for an int or a file object."""
    number: int = file if isinstance(file, int) else file.fileno()
    return number


def redirect(module: object, name: str, simulated: Callable[..., Any]) -> None:
    """Makes a function call `simulated`, with raftsim's number, if its first argument
    is a simulated descriptor. One that is closed gives EBADF."""
    real = getattr(module, name, None)

    def call(file: Any, *arguments: Any, **options: Any) -> Any:
        number = number_of(file) - FIRST
        if number < 0 and real is not None:
            return real(file, *arguments, **options)
        table.get(number)
        return simulated(number, *arguments, **options)

    replace(module, **{name: call})


def status(mode: int, inode: int, size: int, time_us: int, links: int) -> os.stat_result:
    """Builds an os.stat_result in which all three times are the Unix time `time_us`."""
    times = [time_us // 10**6] * 3 + [time_us / 1e6] * 3 + [time_us * 1000] * 3
    fields: Any = (mode, inode, 0, links, 0, 0, size, *times, 4096, -(-size // 512), 0)
    return os.stat_result(fields)


def fstat(number: int) -> os.stat_result:
    return status(*machine.call("stat", number, "")[1:])


def read(number: int, size: int) -> bytes:
    if size < 0:
        raise error(errno.EINVAL)
    return table.get(number).read(number, size)


def write(number: int, data: Any) -> int:
    return table.get(number).write(number, data)


def scatter(take: Callable[[int], bytes], buffers: Iterable[Any]) -> int:
    """Reads once with take(size), fills `buffers` in order, and returns the count."""
    views = [memoryview(buffer).cast("B") for buffer in buffers]
    data = rest = take(sum(map(len, views)))
    for view in views:
        part, rest = rest[:len(view)], rest[len(view):]
        view[:len(part)] = part
    return len(data)


def dup(number: int) -> int:
    return table.add(machine.call("dup", number, -1)[0], table.open[number])


def dup2(number: int, fd2: int, inheritable: bool = True) -> int:
    """Ignores the targets 0 to 2, so that a server's output still goes to raftsim."""
    wanted = fd2 - FIRST
    if fd2 in (0, 1, 2) or wanted == number:
        return fd2
    if wanted < 0 or wanted in table.in_use:
        problems.not_simulated(f"os.dup2() to descriptor {fd2} is", "Use os.dup().")
    if wanted in table.open:
        table.close(wanted)
    return table.add(machine.call("dup", number, wanted)[0], table.open[number])


def set_blocking(number: int, blocks: bool) -> None:
    description = table.get(number)
    description.flags &= ~os.O_NONBLOCK
    description.flags |= 0 if blocks else os.O_NONBLOCK


def fcntl_command(number: int, command: int, argument: Any = 0) -> Any:  # fcntl.fcntl()
    description = table.open[number]
    if command == fcntl.F_GETFL:
        return description.flags
    if command == fcntl.F_SETFL:
        description.flags &= ~SETTABLE_FLAGS
        description.flags |= argument & SETTABLE_FLAGS
    elif command in (fcntl.F_DUPFD, fcntl.F_DUPFD_CLOEXEC):
        return dup(number)
    elif command == fcntl.F_GETFD:
        return fcntl.FD_CLOEXEC
    elif command in (fcntl.F_SETLK, fcntl.F_SETLKW):  # no other process has a lock
        return argument
    elif command != fcntl.F_SETFD:
        problems.not_simulated(f"fcntl() with the command {command} is")
    return 0


def ioctl(number: int, request: int, argument: Any = 0, mutate_flag: bool = True) -> Any:
    if request == getattr(fcntl, "FICLONE", None):  # as on ext4
        raise error(errno.EOPNOTSUPP)
    if request != termios.FIONREAD:
        problems.not_simulated(f"ioctl() with the request {request:#x} is")
    value = machine.call("unread", number)[0].to_bytes(4, sys.byteorder)
    if isinstance(argument, (bytes, str)) or not mutate_flag:
        return value + bytes(max(0, len(argument) - 4))
    memoryview(argument).cast("B")[:4] = value
    return 0


def install() -> None:  # puts these replacements into os and fcntl
    calls: dict[str, Callable[..., Any]] = {
        "read": read, "write": write, "close": table.close, "dup": dup, "dup2": dup2,
        "set_blocking": set_blocking,
        "get_blocking": lambda number: not table.open[number].flags & os.O_NONBLOCK,
        "readv": lambda number, views: scatter(lambda size: read(number, size), views),
        "readinto": lambda number, view: scatter(lambda size: read(number, size), [view]),
        "writev": lambda number, buffers: write(number, b"".join(buffers)),
        "isatty": lambda number: False, "get_inheritable": lambda number: False,
        "set_inheritable": lambda number, inheritable: None}
    for name, simulated in calls.items():
        redirect(os, name, simulated)
    redirect(fcntl, "fcntl", fcntl_command)
    redirect(fcntl, "ioctl", ioctl)
