"""The table of simulated file descriptors, and the calls of os that take one."""

import errno
import fcntl
import os
import stat
from collections.abc import Callable
from select import POLLIN, POLLOUT
from typing import Any
from weakref import WeakValueDictionary

from .patching import replace
from .scheduler import Signal

# Above all real ones.
FIRST = 100_000


def error(number: int, *path: Any) -> OSError:
    return OSError(number, os.strerror(number), *path)


class Descriptor:
    """A file or a socket. Each overrides the calls that it has."""

    timeout: float | None = None

    def events(self) -> int:
        """Returns the events of poll()."""
        return POLLIN | POLLOUT

    def signal(self) -> Signal:
        """Announces a change of the events."""
        return Signal()

    def os_close(self) -> None:
        pass

    def os_fstat(self) -> os.stat_result:
        return os.stat_result((stat.S_IFSOCK | 0o600, 0, 0, 1, 0, 0, 0, 0, 0, 0))

    def os_set_blocking(self, blocks: bool) -> None:
        self.timeout = None if blocks else 0.0

    def os_get_blocking(self) -> bool:
        return self.timeout != 0

    def os_fcntl(self, command: int, argument: int = 0) -> int:
        if command == fcntl.F_SETFL:
            self.os_set_blocking(not argument & os.O_NONBLOCK)
        return os.O_NONBLOCK if command == fcntl.F_GETFL and self.timeout == 0 else 0


class Table:
    def __init__(self) -> None:
        # A socket closes when its last user drops it; a bare number stays open.
        self.open: WeakValueDictionary[int, Descriptor] = WeakValueDictionary()
        self.kept: dict[int, Descriptor] = {}
        self.next = FIRST

    def add(self, descriptor: Descriptor, keep: bool) -> int:
        self.next += 1
        self.open[self.next] = descriptor
        if keep:
            self.kept[self.next] = descriptor
        return self.next

    def get(self, number: int) -> Descriptor:
        descriptor = self.open.get(number)
        if descriptor is None:
            raise error(errno.EBADF)
        return descriptor

    def close(self, number: int) -> None:
        descriptor = self.get(number)
        del self.open[number]
        self.kept.pop(number, None)
        if descriptor not in self.kept.values():
            descriptor.os_close()


table = Table()


def number_of(file: Any) -> int:
    number: int = file if isinstance(file, int) else file.fileno()
    return number


def redirect(module: object, name: str, simulated: Callable[..., Any]) -> None:
    """Makes a function call `simulated` if its first argument is in the table."""
    real = getattr(module, name)

    def call(file: Any, *arguments: Any) -> Any:
        number = number_of(file)
        return (real if number < FIRST else simulated)(number, *arguments)

    replace(module, **{name: call})


def method(name: str) -> Callable[..., Any]:
    def call(number: int, *arguments: Any) -> Any:
        function = getattr(table.get(number), "os_" + name, None)
        if function is None:
            raise error(errno.EINVAL)
        return function(*arguments)

    return call


def ignore(number: int, *arguments: Any) -> bool:
    table.get(number)
    return False


def install() -> None:
    for name in ("read", "write", "pread", "pwrite", "lseek", "fsync", "ftruncate",
                 "fstat", "set_blocking", "get_blocking", "posix_fallocate"):
        redirect(os, name, method(name))
    redirect(os, "fdatasync", method("fsync"))
    redirect(os, "close", table.close)
    redirect(os, "dup", lambda number: table.add(table.get(number), keep=True))
    redirect(fcntl, "fcntl", method("fcntl"))
    for name in "fchmod", "fchown", "isatty", "get_inheritable", "set_inheritable":
        redirect(os, name, ignore)
    for name in "flock", "lockf":  # no other process could hold the lock
        redirect(fcntl, name, ignore)
