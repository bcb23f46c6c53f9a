"""One end of a TCP connection: a reliable stream over messages that are not.

raftsim loses, repeats and reorders messages, so bytes are numbered, acknowledged and
sent again. The opening and the end of a stream each take one number. There is no
window: send() never blocks. An acknowledgement waits a little for data that it can
travel with, because a message of its own costs a step.
"""

import errno
from binascii import a2b_base64, b2a_base64
from typing import Any

from .scheduler import Signal, scheduler

Frame = list[Any]

# The flags of a frame.
END = 1  # no data follows
CLOSED = 2  # with END: none is read either
ASKS = 4  # wants an acknowledgement; with its number, says how much was sent
MISSED = 8  # the answer to ASKS, if something before that has not arrived

# More than this is repeated only when the peer says that it is missing. A slow link
# would otherwise fill with copies.
REPEAT_SIZE = 4096

# Linux gives up after these times.
CONNECT_US = 127_000_000
SILENCE_US = 925_000_000


def encode(data: bytes | bytearray) -> str:
    return b2a_base64(data, newline=False).decode()


def unit_us() -> int:
    return scheduler.timeout_us // 10 + 1


def on_grid(time_us: int, units: int) -> int:
    """Returns a time up to so many units later, so that many timers share a step."""
    unit = unit_us()
    return (time_us // unit + units) * unit


class Stream:
    def __init__(self, node: int, number: int, port: int, peer_port: int) -> None:
        self.node, self.port, self.peer_port = node, port, peer_port
        self.number = number
        self.peer_number = 0  # until the peer has answered
        self.unaccepted = False  # the peer has opened it, and has yet to confirm that
        self.changed = Signal()
        self.error = 0
        # Receiving.
        self.incoming = bytearray()
        self.received = 0
        self.early: dict[int, tuple[bytes, int]] = {}  # data and flags for each number
        self.at_end = self.peer_closed = False
        self.owes: int | None = None  # the flags of a frame that has to be sent
        self.acknowledge_us = 0  # from when it waits for data no longer; 0: none waits
        self.heard_us = scheduler.now_us
        # Sending.
        self.outgoing = bytearray()  # from `acknowledged` on
        self.acknowledged = self.sent = 0
        self.shut = self.closed = False
        self.repeat_us = 0  # when to send again; 0: nothing is under way
        self.repeats = 0
        self.asked = False

    def is_over(self) -> bool:
        return bool(self.error) or self.closed and (
            not self.outgoing or self.peer_closed or not self.peer_number)

    def shut_down(self) -> None:
        if not self.shut:
            self.shut = True
            self.outgoing.append(0)

    def fail(self, number: int) -> None:
        self.error = number
        self.changed.notify()

    def take(self, peer_number: int, first: int, acknowledged: int, text: str,
             flags: int) -> None:
        is_opened = not self.peer_number
        self.peer_number, self.heard_us = peer_number, scheduler.now_us
        if acknowledged > self.acknowledged or not self.sent:
            del self.outgoing[:acknowledged - self.acknowledged]
            self.acknowledged, self.sent = acknowledged, max(self.sent, acknowledged)
            self.repeat_us = self.repeats = 0
        if flags & MISSED and self.asked:
            self.sent, self.asked = self.acknowledged, False
        if text and first == self.received and not flags and not self.early:
            data = a2b_base64(text)
            self.incoming += data
            self.received += len(data)
            self.acknowledge_us = self.acknowledge_us or scheduler.now_us + unit_us()
        elif text:
            data = a2b_base64(text)
            if len(data) > len(self.early.get(first, (b"", 0))[0]):
                self.early[first] = data, flags
            self.assemble()
            self.owes = 0
        elif flags & ASKS:
            self.owes = MISSED if first > self.received else 0
        if text or is_opened:
            self.changed.notify()

    def assemble(self) -> None:
        for first in sorted(self.early):
            if first > self.received:
                break
            data, flags = self.early.pop(first)
            new = data[self.received - first:]
            self.received += len(new)
            if flags & END:
                new, self.at_end, self.peer_closed = new[:-1], True, bool(flags & CLOSED)
            self.incoming += new

    def expire(self) -> None:
        """Acts when no acknowledgement has come in time."""
        patience_us = SILENCE_US if self.peer_number else CONNECT_US
        self.repeat_us, self.repeats = 0, self.repeats + 1
        if scheduler.now_us - self.heard_us > patience_us:
            self.fail(errno.ETIMEDOUT)
        elif len(self.outgoing) <= REPEAT_SIZE:
            self.sent = self.acknowledged
        else:
            self.owes, self.asked = ASKS, True

    def next_frame(self) -> tuple[Frame | None, bytearray]:
        """Returns the frame that is to be sent now, and the data in it."""
        frame, data = None, bytearray()
        if not self.peer_number:
            if not self.repeat_us and not self.is_over():
                frame = ["open", self.number, self.peer_port, self.port]
        else:
            if not self.is_over():
                data = self.outgoing[self.sent - self.acknowledged:]
            if data or self.owes is not None or self.acknowledge_us and self.is_over():
                flags = self.owes or 0
                if data and self.shut:
                    flags |= END | (CLOSED if self.closed else 0)
                frame = ["tcp", self.peer_number, self.number, self.sent, self.received,
                         encode(data), flags]
                self.sent, self.owes = self.sent + len(data), None
                self.acknowledge_us = 0
        if self.outgoing and not self.repeat_us:
            self.repeat_us = on_grid(scheduler.now_us, 4 if self.repeats < 2 else 6)
        return frame, data

    def due_us(self) -> int:
        """Returns the latest time at which it has something to send, or 0."""
        if not self.acknowledge_us:
            return self.repeat_us
        latest_us = on_grid(self.acknowledge_us, 1)
        return min(latest_us, self.repeat_us or latest_us)
