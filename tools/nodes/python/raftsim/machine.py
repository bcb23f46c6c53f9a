"""The system calls of the simulated machine, which raftsim carries out."""

import errno
import os
from collections.abc import Callable, Iterable
from select import POLLOUT
from typing import Any

from . import problems
from .pipe import pipe
from .scheduler import Signal, scheduler

Call = tuple[str | int, ...]

# The calls that an import may make, with the number of descriptors that each opens.
POSTPONABLE = {"socket": 1, "pair": 2, "pipe": 2, "close": 0, "setsockopt": 0, "bind": 0,
               "listen": 0, "connect": 0, "provide": 0}


def error(number: int, *path: Any) -> OSError:
    return OSError(number, os.strerror(number), *path)


class Readiness(Signal):
    """What raftsim has said last of a socket or a pipe."""

    events = 0  # of poll()
    edges = 0  # how often something new has happened


class Machine:
    """Descriptors are raftsim's here, and so count from 0."""

    def __init__(self) -> None:
        self.readiness: dict[int, Readiness] = {}
        self.results: dict[int, int] = {}  # for each ticket that is done
        self.done = Signal()
        self.postponed: list[Call] = []
        self.write_back: Callable[[], None] | None = None  # while a file is mapped
        # While a step is watched, this gets each call and its result.
        self.on_call: Callable[[Call, int], None] | None = None

    def begin(self) -> None:
        still_open = dict(self.readiness)
        for call in self.postponed:
            self.attempt(*call)
        self.readiness = still_open

    def attempt(self, *call: str | int) -> list[Any]:
        """Returns the result, which is negative for an error, and the values."""
        if scheduler.idle is None:
            return self.postpone(call)
        if self.write_back is not None:
            self.write_back()
        pipe.write_line(call, is_plain=True)
        reply: list[Any] = pipe.read_line()
        if self.on_call is not None:
            self.on_call(call, reply[0])
        if ready := reply.pop(1):
            for signal in self.take_events(ready):
                signal.notify()
        return reply

    def postpone(self, call: Call) -> list[Any]:
        """Imports run before there is a node. Each life makes their calls when it
        begins, and gets the same descriptors, which are the lowest free ones."""
        if call[0] not in POSTPONABLE:
            problems.too_early(f"calls {call[0]}()")
        self.postponed.append(call)
        free = [n for n in range(len(self.readiness) + 2) if n not in self.readiness]
        opened = free[:POSTPONABLE[str(call[0])]]
        for number in opened:
            self.take_events([number, POLLOUT])
        return opened if len(opened) == 1 else [0, *opened]

    def call(self, *call: str | int, path: Any = None) -> list[Any]:
        """Does the same, but waits for the disk, and raises an error."""
        reply = self.attempt(*call)
        if reply[0] == -errno.EINPROGRESS and len(reply) > 1:
            reply = [self.wait_for(reply[1])]
        if reply[0] < 0:
            raise error(-reply[0]) if path is None else error(-reply[0], path)
        return reply

    def close(self, number: int) -> None:
        self.attempt("close", number)
        self.readiness.pop(number, None)

    def wait_for(self, ticket: int) -> int:
        if scheduler.current is scheduler.observer:
            return 0
        scheduler.unfinished += 1
        scheduler.wait_longer(lambda: ticket in self.results, (self.done,), None,
                              only_looks=True)
        scheduler.unfinished -= 1
        return self.results.pop(ticket)

    def take_events(self, ready: Iterable[int]) -> list[Signal]:
        """Returns the signals to notify."""
        signals: list[Signal] = []
        numbers = iter(ready)
        for number in numbers:
            events = next(numbers)
            state = self.readiness.get(number)
            if state is None:
                state = self.readiness[number] = Readiness()
            if events == state.events or events & ~state.events:
                state.edges += 1
                signals.append(state)
            state.events = events
        return signals

    def take_results(self, done: list[int]) -> None:
        self.results.update(zip(done[::2], done[1::2]))
        self.done.notify()


machine = Machine()
