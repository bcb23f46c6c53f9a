"""Blocking reads and writes on simulated sockets and pipes, built on raftsim's calls.

A `number` is a descriptor of raftsim's simulated kernel. A timeout in `seconds` may be
None for no limit. With `waits` false, an operation does not block.
"""

import errno
import os
import re
from collections.abc import Callable
from select import POLLERR, POLLHUP, POLLIN, POLLOUT
from typing import Any

from . import problems
from .addresses import addresses
from .descriptors import Description, table
from .machine import Call, error, machine
from .patching import replace
from .scheduler import scheduler

OBJECT_ADDRESS = re.compile(rb"(?<= at 0x)[0-9a-f]{6,16}(?=>)")  # hex digits in a repr()

AGAIN = -errno.EAGAIN  # the result of a call that would block
ENDED = POLLERR | POLLHUP  # the poll() events of a broken or closed connection

CHUNK_SIZE = 640_000  # the most bytes in one call to raftsim; no buffer there takes more

# In detecting a busy loop, a failed or empty call counts as this many clock readings.
FAILURE_POLLS = 20

# Sending this many datagrams without waiting is reported as the Raft's failure.
FLOOD_DATAGRAMS = 10_000


def zero_addresses(data: bytes) -> bytes:
    """Zeroes memory addresses as in '<Peer object at 0x7f12a8>', so that runs repeat."""
    if b" at 0x" in data:
        return OBJECT_ADDRESS.sub(lambda found: b"0" * len(found[0]), data)
    return data


def first_chunk(data: Any) -> bytes:
    """Copies at most CHUNK_SIZE bytes, so that repeated partial sends stay linear."""
    view = memoryview(data)
    return bytes(view[:CHUNK_SIZE] if view.ndim else view)


class Traffic:
    """A record of the Raft's use of the network, for reports to raftsim."""

    def __init__(self) -> None:
        self.sent_to: set[int] = set()  # the nodes sent to since raftsim was last told
        # A hook that is called with the receiving node after each send.
        self.after_write: Callable[[int], None] = lambda node: None
        self.ports: list[int] = []  # the ports at which the Raft has listened
        self.has_sent = False  # whether it has sent or connected to another node
        self.has_heard = False  # whether it has accepted a connection or got a datagram
        self.sender: object = None  # the last datagram's thread, and its wake-up count
        self.n_datagrams = 0  # the datagrams that this thread has sent without waiting

    def count_datagram(self) -> None:
        sender = scheduler.current, scheduler.current.wakes
        self.n_datagrams = self.n_datagrams + 1 if sender == self.sender else 1
        self.sender = sender
        if self.n_datagrams >= FLOOD_DATAGRAMS:
            flood = (f"a loop{problems.here()} has sent {FLOOD_DATAGRAMS:,} datagrams "
                     "without waiting")
            problems.suspect("commands", f"{flood}. Let it sleep. If it should already, "
                             "look for an exception that it catches after the send.")
            problems.invalid(flood)

    def route(self, address: tuple[str, int]) -> int:  # its node, or 0; notes the use
        node = addresses.node_at(address)
        if not node or node == addresses.me and address[1] not in self.ports:
            addresses.unknown["%s:%d" % address] = None
        self.has_sent |= node not in (0, addresses.me)
        return node


traffic = Traffic()


def retry(number: int, call: Call, event: int, seconds: float | None) -> list[Any]:
    """Makes the call whenever the descriptor has the event. Returns the first reply
    other than EAGAIN, or [-EAGAIN] when time is up."""
    state, reply = machine.readiness[number], [AGAIN]

    def attempt() -> bool:
        nonlocal reply
        if state.events & (event | ENDED):
            reply = machine.attempt(*call)
        return reply[0] != AGAIN

    if not attempt():
        table.in_use.append(number)
        scheduler.wait_longer(attempt, (state,), seconds)
        table.release((number,))
    if reply[0] <= 0 and reply[0] != AGAIN:
        scheduler.poll(FAILURE_POLLS)
    return reply


def await_event(number: int, event: int, seconds: float | None) -> bool:
    """Waits for a poll() event or a hang-up. Returns False after a timeout."""
    state, mask = machine.readiness[number], event | ENDED
    if state.events & mask:
        return True
    table.in_use.append(number)
    has_come = scheduler.wait_longer(lambda: state.events & mask, (state,), seconds)
    table.release((number,))
    return has_come


class Channel(Description):
    """A pipe or a socket."""

    node = 0  # the node at the other end, or 0 for a pipe or without a peer
    listens = False  # whether it is a listening socket
    is_stream = True  # whether it carries bytes, and not datagrams

    def __init__(self, flags: int) -> None:
        super().__init__(flags)
        self.limits: dict[int, float] = {}  # timeout in seconds, by poll() event

    def timeout_for(self, event: int, waits: bool) -> float | None:
        if not waits or self.flags & os.O_NONBLOCK:
            return 0
        return self.limits.get(event) or None

    def take(self, number: int, call: Call, waits: bool = True) -> list[Any]:
        """Makes a call that reads or accepts, and returns raftsim's reply."""
        if self.listens != (call[0] == "accept"):
            return machine.call(*call)  # it fails, and no event would say so
        reply = retry(number, call, POLLIN, self.timeout_for(POLLIN, waits))
        if reply[0] < 0:
            raise error(-reply[0])
        return reply

    def put(self, number: int, data: Any, to: tuple[int, ...] = (),
            waits: bool = True) -> int:
        """Sends to the peer, or `to` a node and a port. If the descriptor blocks, it
        sends all, unless an error comes between."""
        if self.listens:
            raise error(errno.EPIPE)
        name, node = ("send", to[0]) if to else ("write", self.node)
        seconds, n_sent = self.timeout_for(POLLOUT, waits), 0
        data = first_chunk(data) if seconds == 0 else bytes(memoryview(data))
        data = zero_addresses(data) if node else data
        machine.readiness[number].is_stream = self.is_stream
        table.in_use.append(number)
        while True:
            chunk = data[n_sent:n_sent + CHUNK_SIZE]
            size = retry(number, (name, number, chunk.hex(), *to), POLLOUT, seconds)[0]
            n_sent += max(size, 0)
            if size >= 0 and node:
                traffic.sent_to.add(node)
                traffic.after_write(node)
            if size < 0 or n_sent == len(data) or seconds == 0:
                break
        table.release((number,))
        if size < 0 and not n_sent:
            raise error(-size)
        return n_sent

    def read(self, number: int, size: int) -> bytes:
        if self.flags & os.O_ACCMODE == os.O_WRONLY:
            raise error(errno.EBADF)
        if size == 0:
            return b""
        return bytes.fromhex(self.take(number, ("read", number, size))[1])

    def write(self, number: int, data: Any) -> int:
        if self.flags & os.O_ACCMODE == os.O_RDONLY:
            raise error(errno.EBADF)
        return self.put(number, data)


def pipe(flags: int = 0) -> tuple[int, int]:
    _, reading, writing = machine.call("pipe")
    return (table.add(reading, Channel(flags | os.O_RDONLY)),
            table.add(writing, Channel(flags | os.O_WRONLY)))


def install() -> None:  # replaces os.pipe() with the simulated one
    replace(os, pipe=pipe, pipe2=pipe)
