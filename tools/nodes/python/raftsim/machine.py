"""The system calls of the simulated machine, which raftsim carries out."""

import errno
import os
from typing import Any

from . import problems
from .pipe import pipe
from .scheduler import Signal, scheduler


def error(number: int, *path: Any) -> OSError:
    return OSError(number, os.strerror(number), *path)


class Machine:
    """Descriptors are raftsim's here, and so count from 0."""

    def __init__(self) -> None:
        self.events: dict[int, int] = {}  # of poll(), for each socket and pipe
        self.changed: dict[int, Signal] = {}
        self.results: dict[int, int] = {}  # for each ticket that is done
        self.done = Signal()

    def attempt(self, *call: str | int) -> list[Any]:
        """Returns the result, which is negative for an error, and the values."""
        if scheduler.idle is None:
            problems.too_early(f"calls {call[0]}()")
        reply = pipe.call(call)
        if ready := reply.pop(1):
            self.take_events(ready)
        return reply

    def call(self, *call: str | int, path: Any = None) -> list[Any]:
        """Does the same, but waits for the disk, and raises an error."""
        reply = self.attempt(*call)
        if reply[0] == -errno.EINPROGRESS and len(reply) > 1:
            reply = [self.wait_for(reply[1])]
        if reply[0] < 0:
            raise error(-reply[0]) if path is None else error(-reply[0], path)
        return reply

    def close(self, number: int) -> None:
        self.events.pop(number, None)
        self.changed.pop(number, None)
        self.attempt("close", number)

    def wait_for(self, ticket: int) -> int:
        if scheduler.current is scheduler.observer:
            return 0
        scheduler.unfinished += 1
        scheduler.wait(lambda: ticket in self.results, (self.done,))
        scheduler.unfinished -= 1
        return self.results.pop(ticket)

    def take_events(self, ready: list[int]) -> None:
        for number, events in zip(ready[::2], ready[1::2]):
            self.events[number] = events
            self.changed.setdefault(number, Signal()).notify()

    def take_results(self, done: list[int]) -> None:
        self.results.update(zip(done[::2], done[1::2]))
        self.done.notify()


machine = Machine()
