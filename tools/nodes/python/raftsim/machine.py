"""Sends system calls on sockets and files to raftsim, which simulates the machine."""

import errno
import os
from collections.abc import Callable, Iterable
from select import POLLIN, POLLOUT
from typing import Any

from . import problems
from .addresses import addresses
from .pipe import Json, pipe
from .scheduler import Signal, scheduler

Call = tuple[str | int, ...]  # the name of a system call, then its arguments

# The system calls allowed during imports, before a node exists, and repeated at each of
# its starts. The value is the number of descriptors that the call opens.
POSTPONABLE_CALLS = {"socket": 1, "pair": 2, "pipe": 2, "close": 0, "setsockopt": 0,
                     "bind": 0, "listen": 0, "connect": 0, "provide": 0}

# A call whose result raftsim has announced is sent later, in a batch of at most so many.
MAX_UNSENT = 32


def error(number: int, *path: Any) -> OSError:  # `number` is an errno
    return OSError(number, os.strerror(number), *path)


class Readiness(Signal):
    """The last poll() events of a socket or a pipe, and the tasks that wait for it."""

    __slots__ = "events", "edges", "room", "data", "sender", "is_asked", "is_stream"

    def __init__(self) -> None:
        self.events = 0  # the bits of poll()
        self.edges = 0  # the count of new events, for edge-triggered epoll
        self.room, self.data = 0, ""  # writable bytes, and readable data in hex
        self.sender = 0, 0  # the node and the port from which a datagram has that data
        self.is_asked = False  # whether raftsim has once had too little room for it
        self.is_stream = True  # if not, the room is only for datagrams with an address


class Machine:
    """Makes the system calls. Descriptors are raftsim's here, and so count from 0."""

    def __init__(self) -> None:
        self.readiness: dict[int, Readiness] = {}  # by descriptor
        self.results: dict[int, int] = {}  # disk operations' results, by ticket (an id)
        self.done = Signal()  # notified when a disk operation finishes
        # A file's state for predict(): [descriptor, room in bytes, offset, next ticket].
        self.file: list[int] | None = None
        self.postponed: list[Call] = []  # the calls that imports have made
        self.write_back: Callable[[], None] | None = None  # a hook that saves mmap data
        # The tracer's callback for each call and its result.
        self.on_call: Callable[[Call, int], None] | None = None

    def begin(self) -> None:  # makes the postponed calls, when the node starts
        still_open = dict(self.readiness)
        for call in self.postponed:
            self.attempt(*call)
        self.readiness = still_open

    def attempt(self, *call: str | int) -> list[Any]:
        """Makes a system call. Returns [result or -errno, further values...]."""
        if scheduler.idle is None:
            return self.postpone(call)
        if self.write_back is not None:
            self.write_back()
        reply = self.predict(*call) or self.ask(call)
        if self.on_call is not None:
            self.on_call(call, reply[0])
        return reply

    def ask(self, call: Any) -> list[Any]:  # sends the call, and awaits the reply
        self.file = None
        if call[1:] and (state := self.readiness.get(call[1])) is not None:
            state.room, state.data = 0, ""
        pipe.write_line(call, is_plain=True)
        reply: list[Any] = pipe.read_line()
        if ready := reply.pop(1):
            for signal in self.take_events(ready):
                signal.notify()
        return reply

    def predict(self, name: Any, number: Any = None, value: Any = None,
                *more: Any) -> list[Any] | None:
        """Makes a call without waiting, if an input has predicted its reply."""
        unsent, file = pipe.unsent, self.file
        if len(unsent) >= MAX_UNSENT:
            return None
        if file is not None and file[0] == number:
            if name == "write" and (size := len(value) // 2) <= file[1]:
                file[1:3] = file[1] - size, file[2] + size
                unsent.append(f'["write",{number},"{value}"]')
                return [size]
            if name == "fsync":
                file[3] += 1
                unsent.append(f'["fsync",{number}]')
                return [-errno.EINPROGRESS, file[3] - 1]
            if name == "seek" and value == 0 and more == (os.SEEK_CUR,):
                return [file[2]]
        elif (state := self.readiness.get(number)) is not None:
            if name == "recv":
                if 0 < (size := len(state.data) // 2) <= value and more == (0,):
                    data, state.data = state.data, ""
                    state.events &= ~POLLIN
                    unsent.append(f'["read",{number},{size}]')
                    return [size, data, *state.sender]
            elif name == "write" and state.is_stream:
                if self.take_room(number, state, size := len(value) // 2):
                    unsent.append(f'["write",{number},"{value}"]')
                    return [size]
            elif name == "send" and more[0] not in (0, addresses.me) and more[1]:
                if self.take_room(number, state, size := len(value) // 2):
                    unsent.append(f'["send",{number},"{value}",{more[0]},{more[1]}]')
                    return [size]
        return None

    def take_room(self, number: int, state: Readiness, size: int) -> bool:
        """Tells whether a write of `size` bytes is sure to succeed, and counts it."""
        if size > state.room and not state.is_asked:
            state.room = next(iter(pipe.ask("foresee", number)), 0)
            state.is_asked = size > state.room
        if not 0 < size <= state.room:
            return False
        state.room -= size
        return True

    def postpone(self, call: Call) -> list[Any]:
        """Imports run before there is a node. Each incarnation makes their calls when it
        begins, and gets the same descriptors, which are the lowest free ones."""
        if call[0] not in POSTPONABLE_CALLS:
            problems.refuse_import(f"calls {call[0]}()")
        self.postponed.append(call)
        free = [n for n in range(len(self.readiness) + 2) if n not in self.readiness]
        opened = free[:POSTPONABLE_CALLS[str(call[0])]]
        for number in opened:
            self.take_events([number, POLLOUT])
        return opened if len(opened) == 1 else [0, *opened]

    def call(self, *call: str | int, path: Any = None) -> list[Any]:
        """Like attempt(), but waits for the disk, and raises OSError for an error."""
        reply = self.attempt(*call)
        if reply[0] == -errno.EINPROGRESS and len(reply) > 1:
            reply = [self.wait_for(reply[1])]
        if reply[0] < 0:
            raise error(-reply[0]) if path is None else error(-reply[0], path)
        return reply

    def close(self, number: int) -> None:
        self.attempt("close", number)
        self.readiness.pop(number, None)

    def wait_for(self, ticket: int) -> int:  # returns that disk operation's result
        if scheduler.current is scheduler.observer:
            return 0
        scheduler.unfinished += 1
        scheduler.wait_longer(lambda: ticket in self.results, (self.done,), None,
                              is_pure=True)
        scheduler.unfinished -= 1
        return self.results.pop(ticket)

    def take_input(self, event: Json) -> list[Signal]:
        """Stores an input's readiness and predictions. Returns the signals to notify."""
        self.file = event.get("file")
        if not (ready := event.get("ready")):
            return []
        signals, streams = self.take_events(ready), iter(event["streams"])
        for number in streams:
            state = self.readiness[number]
            state.room, state.data = next(streams), next(streams)
        datagrams = iter(event["datagrams"])
        for number in datagrams:
            state = self.readiness[number]
            state.room, state.data = next(datagrams), next(datagrams)
            state.sender = next(datagrams), next(datagrams)
        return signals

    def take_events(self, ready: Iterable[int]) -> list[Signal]:
        """Stores [descriptor, poll() events, ...]. Returns the signals to notify."""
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
            state.events, state.room, state.data = events, 0, ""
        return signals

    def take_results(self, done: list[int]) -> None:  # [ticket, result, ticket, ...]
        self.results.update(zip(done[::2], done[1::2]))
        self.done.notify()


machine = Machine()  # the node's only one
