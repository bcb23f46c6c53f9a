"""select() and poll(), and so selectors and asyncio, on simulated descriptors."""

import errno
import select
import selectors
from collections.abc import Iterable
from select import POLLERR, POLLHUP, POLLIN, POLLNVAL, POLLOUT, POLLPRI
from typing import Any

from .old_descriptors import FIRST, Descriptor, error, number_of, table
from .patching import replace
from .scheduler import scheduler


def wait(wanted: dict[int, int], seconds: float | None) -> list[tuple[int, int]]:
    """Nothing ever comes from a real descriptor, such as standard input."""
    watched: list[tuple[int, int, Descriptor]] = []
    found: list[tuple[int, int]] = []
    for number, mask in wanted.items():
        if (descriptor := table.open.get(number)) is not None:
            watched.append((number, mask | POLLERR | POLLHUP, descriptor))
        elif number >= FIRST or mask & POLLOUT:
            found.append((number, POLLNVAL if number >= FIRST else POLLOUT))

    def look() -> bool:
        for number, mask, descriptor in watched:
            if events := descriptor.events() & mask:
                found.append((number, events))
        return bool(found)

    scheduler.wait(look, [each[2].signal() for each in watched], seconds)
    scheduler.poll()
    return found


class Poll:
    def __init__(self) -> None:
        self.wanted: dict[int, int] = {}

    def register(self, file: Any, eventmask: int = POLLIN | POLLPRI | POLLOUT) -> None:
        self.wanted[number_of(file)] = eventmask

    modify = register

    def unregister(self, file: Any) -> None:
        del self.wanted[number_of(file)]

    def poll(self, timeout: float | None = None) -> list[tuple[int, int]]:
        forever = timeout is None or timeout < 0
        return wait(self.wanted, None if forever else (timeout or 0) / 1000)


class Epoll(Poll):
    """Level-triggered. Linux gives the events of epoll the numbers of poll's."""

    def __init__(self, sizehint: int = -1, flags: int = 0) -> None:
        super().__init__()

    def poll(self, timeout: float | None = None,
             maxevents: int = -1) -> list[tuple[int, int]]:
        self.wanted = {n: mask for n, mask in self.wanted.items() if n in table.open}
        return super().poll(timeout and timeout * 1000)

    def close(self) -> None:
        self.wanted.clear()

    def __enter__(self) -> "Epoll":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()


def select_files(reading: Iterable[Any], writing: Iterable[Any], _: Iterable[Any],
                 timeout: float | None = None) -> tuple[list[Any], list[Any], list[Any]]:
    readers = {number_of(file): file for file in reading}
    writers = {number_of(file): file for file in writing}
    wanted = dict.fromkeys(readers, POLLIN)
    for number in writers:
        wanted[number] = wanted.get(number, 0) | POLLOUT
    if -1 in wanted:
        raise ValueError("file descriptor cannot be a negative integer (-1)")
    if timeout is not None and timeout < 0:
        raise ValueError("timeout must be non-negative")
    if any(number >= FIRST and number not in table.open for number in wanted):
        raise error(errno.EBADF)
    found = wait(wanted, timeout)
    return ([readers[n] for n, events in found if events & POLLIN],
            [writers[n] for n, events in found if events & POLLOUT], [])


def install() -> None:
    replace(select, select=select_files, poll=Poll, epoll=Epoll)
    replace(selectors.SelectSelector, _select=staticmethod(select_files))
    replace(selectors.PollSelector, _selector_cls=Poll)
    replace(selectors, EpollSelector=selectors.PollSelector,
            DefaultSelector=selectors.PollSelector)
