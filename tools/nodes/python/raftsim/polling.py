"""Replaces select(), poll() and epoll, which asyncio uses, for simulated descriptors.

raftsim announces each change of readiness. A real descriptor is never readable. The Raft
sees a simulated descriptor as raftsim's number for it plus FIRST.
"""

import errno
import os
import select
import selectors
from collections.abc import Iterable, Iterator
from select import (EPOLLET, EPOLLONESHOT, POLLERR, POLLHUP, POLLIN, POLLNVAL, POLLOUT,
                    POLLPRI)
from typing import Any

from .descriptors import FIRST, number_of, table
from .machine import Readiness, error, machine
from .patching import replace
from .refusals import refusal
from .scheduler import Signal, scheduler

ERROR_EVENTS = POLLERR | POLLHUP | POLLNVAL  # reported even if they are not asked for
DEFAULT_EVENTS = POLLIN | POLLPRI | POLLOUT  # if register() is given no mask


def events_of(number: int) -> int:
    """Returns the poll() events for raftsim's `number`, which is negative if real."""
    if number < 0:
        return POLLOUT
    if number not in table.open:
        return POLLNVAL
    state = machine.readiness.get(number)
    return POLLIN | POLLOUT if state is None else state.events


def wait(wanted: dict[int, int], seconds: float | None) -> list[tuple[int, int]]:
    """Waits at most `seconds` (None: for ever) for an event in `wanted`, which has a
    poll() mask for each of the Raft's descriptors. Returns [(descriptor, events)]."""
    found: list[tuple[int, int]] = []

    def look() -> bool:
        for number, mask in wanted.items():
            if events := events_of(number - FIRST) & mask:
                found.append((number, events))
        return bool(found)

    if not look() and seconds != 0:
        numbers = [n - FIRST for n in wanted if n - FIRST in machine.readiness]
        table.in_use += numbers
        scheduler.wait(look, [machine.readiness[number] for number in numbers], seconds)
        table.release(numbers)
    scheduler.poll()
    return found


class Poll:  # replaces select.poll()
    def __init__(self) -> None:
        self.wanted: dict[int, int] = {}  # the event mask, by the Raft's descriptor

    def register(self, file: Any, eventmask: int = DEFAULT_EVENTS) -> None:
        self.wanted[number_of(file)] = eventmask | ERROR_EVENTS

    def modify(self, file: Any, eventmask: int) -> None:
        if number_of(file) not in self.wanted:
            raise error(errno.ENOENT)
        self.register(file, eventmask)

    def unregister(self, file: Any) -> None:
        del self.wanted[number_of(file)]

    def poll(self, timeout: float | None = None) -> list[tuple[int, int]]:
        return wait(dict(self.wanted),
                    None if timeout is None or timeout < 0 else timeout / 1000)


class Interest:  # one descriptor's registration with an Epoll
    def __init__(self, state: Readiness, mask: int) -> None:
        self.state, self.mask = state, mask  # its readiness, and the wanted events
        self.edges = -1  # its count of readiness changes when last reported, for EPOLLET


class Epoll:
    """Replaces select.epoll. On Linux, its events have the same numbers as poll()'s."""

    def __init__(self, sizehint: int = -1, flags: int = 0) -> None:
        self.interests: dict[int, Interest] = {}  # registrations, by raftsim's number
        self.changed = Signal()  # notified when a registration is added or changed
        self.closed, self.number = False, 0  # `number`: its own descriptor, or 0

    fromfd = refusal("epoll.fromfd()", "Pass the epoll object instead of its number.")

    def check_open(self) -> None:
        if self.closed:
            raise ValueError("I/O operation on closed epoll object")

    def control(self, file: Any, is_new: bool, mask: int | None) -> None:
        number = number_of(file) - FIRST
        self.check_open()
        interest = self.interests.get(number)
        if interest is not None and machine.readiness.get(number) is not interest.state:
            del self.interests[number]  # It was closed.
        if number < -FIRST:
            raise ValueError("file descriptor cannot be a negative integer (-1)")
        if number < 0:
            return
        table.get(number)
        if number not in machine.readiness:
            raise error(errno.EPERM)
        if is_new == (number in self.interests):
            raise error(errno.EEXIST if is_new else errno.ENOENT)
        if mask is None:
            del self.interests[number]
        else:
            self.interests[number] = Interest(machine.readiness[number],
                                              mask | ERROR_EVENTS)
            self.changed.notify()

    def register(self, fd: Any, eventmask: int = DEFAULT_EVENTS) -> None:
        self.control(fd, True, eventmask)

    def modify(self, fd: Any, eventmask: int) -> None:
        self.control(fd, False, eventmask)

    def unregister(self, fd: Any) -> None:
        self.control(fd, False, None)

    def __iter__(self) -> Iterator[Signal]:
        """Gives the signals to wait for, which another thread may add to."""
        return iter([self.changed, *[each.state for each in self.interests.values()]])

    def poll(self, timeout: float | None = None,
             maxevents: int = -1) -> list[tuple[int, int]]:
        found: list[tuple[int, int]] = []

        def look() -> bool:
            for number, interest in self.interests.items():
                state, mask = interest.state, interest.mask
                if (state.events & mask and machine.readiness.get(number) is state
                        and not (mask & EPOLLET and interest.edges == state.edges)):
                    found.append((number + FIRST, state.events & mask))
                    interest.edges = state.edges
                    interest.mask = 0 if mask & EPOLLONESHOT else mask
                    if len(found) == maxevents:  # the others come first the next time
                        for reported, _ in found:
                            self.interests[reported - FIRST] = self.interests.pop(
                                reported - FIRST)
                        break
            return bool(found)

        self.check_open()
        scheduler.wait(look, self, None if timeout is None or timeout < 0 else timeout)
        scheduler.poll()
        return found

    def fileno(self) -> int:
        """It is always ready, so a loop that waits for it is a busy one."""
        self.check_open()
        if not self.number:
            self.number, writing = os.pipe()
            os.close(writing)
        return self.number

    def close(self) -> None:
        if self.number:
            os.close(self.number)
        self.closed, self.number = True, 0

    def __enter__(self) -> "Epoll":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()


def select_files(reading: Iterable[Any], writing: Iterable[Any], others: Iterable[Any],
                 timeout: float | None = None) -> tuple[list[Any], ...]:  # for select()
    masks = POLLIN | ERROR_EVENTS, POLLOUT | POLLERR | POLLNVAL, POLLNVAL
    groups = [{number_of(file): file for file in files}
              for files in (reading, writing, others)]
    wanted: dict[int, int] = {}
    for group, mask in zip(groups, masks):
        for number in group:
            wanted[number] = wanted.get(number, 0) | mask
    if -1 in wanted:
        raise ValueError("file descriptor cannot be a negative integer (-1)")
    if timeout is not None and timeout < 0:
        raise ValueError("timeout must be non-negative")
    if any(number >= FIRST and number - FIRST not in table.open for number in wanted):
        raise error(errno.EBADF)
    found = wait(wanted, timeout)
    return tuple([group[n] for n, events in found if events & mask and n in group]
                 for group, mask in zip(groups, masks))


def install() -> None:  # puts these replacements into select and selectors
    replace(select, select=select_files, poll=Poll, epoll=Epoll)
    replace(selectors.SelectSelector, _select=staticmethod(select_files))
    replace(selectors.PollSelector, _selector_cls=Poll)
    replace(selectors.EpollSelector, _selector_cls=Epoll)
