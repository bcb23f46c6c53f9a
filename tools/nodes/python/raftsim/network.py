"""The node's ports and streams, and the messages of raftsim that carry their frames."""

import errno
import re
from binascii import a2b_base64
from collections import deque
from collections.abc import Callable
from typing import Any

from .addresses import Address, addresses
from .pipe import Json
from .scheduler import Signal, scheduler
from .streams import ASKS, Frame, Stream, encode

# The longest text of a message in the trace.
TEXT_SIZE = 110
UNPRINTABLE = re.compile(rb"[^ -~]+")

# An idle stream asks after so many election timeouts whether its peer still has it.
# That stands for the reset which a kernel sends when a process dies.
PROBE_TIMEOUTS = 2


class Port:
    """The datagrams, or the new streams, that wait at a port."""

    def __init__(self) -> None:
        self.waiting: deque[Any] = deque()
        self.changed = Signal()

    def put(self, item: Any) -> None:
        self.waiting.append(item)
        self.changed.notify()


def preview(data: bytes | bytearray) -> str:
    """Returns a text for the trace: for HTTP, the first line and the body."""
    head = data[:1000]
    if b"HTTP/1." in head[:200] and b"\r\n\r\n" in head:
        head = head[:head.find(b"\r\n")] + b" " + head.partition(b"\r\n\r\n")[2]
    return UNPRINTABLE.sub(b" ", head[:2 * TEXT_SIZE]).decode().strip()[:TEXT_SIZE]


class Network:
    def __init__(self) -> None:
        self.ports: dict[tuple[str, int], Port] = {}  # the key is as in ("tcp", 80)
        self.streams: dict[int, Stream] = {}
        self.touched: dict[int, Stream] = {}  # may have something to send
        self.due_us: dict[int, int] = {}  # for each stream that has a timer
        self.frames: dict[int, list[Frame]] = {}  # TCP: one message for each node
        self.texts: dict[int, str] = {}
        self.datagrams: list[Json] = []
        self.next_number = 1
        self.n_free_ports = 0
        self.probe_us = 0
        self.told: set[int] = set()  # the nodes that the Raft has written to in this step
        self.after_write: Callable[[], None] = lambda: None
        self.has_sent = False  # to another node
        self.has_heard = False  # at a port

    def begin(self, seed: int) -> None:
        """The numbers of streams differ from those of other lives."""
        self.next_number = (seed % 2**28 << 20) + 1

    def free_port(self) -> int:
        """Nodes may share a host, so each has its own numbers."""
        self.n_free_ports += 1
        return 33000 + (self.n_free_ports * 32 + addresses.me) % 32000

    # --- for sockets ----------------------------------------------------------------

    def add_stream(self, node: int, port: int, peer_port: int) -> Stream:
        self.next_number += 1
        stream = Stream(node, self.next_number, port, peer_port)
        self.streams[stream.number] = self.touched[stream.number] = stream
        return stream

    def connect(self, port: int, address: Address) -> Stream:
        node = self.route("tcp", address)
        stream = self.add_stream(node, port, address[1])
        stream.outgoing.append(0)
        if not node:
            stream.fail(errno.ECONNREFUSED)
        return stream

    def touch(self, stream: Stream) -> None:
        if stream.number in self.streams:
            self.touched[stream.number] = stream

    def send_datagram(self, port: int, address: Address, data: bytes) -> None:
        ip = address[0]
        if ip.endswith(".255") or "224." <= ip < "240." and ip[3] == ".":
            nodes = list(addresses.given)
        else:
            nodes = [self.route("udp", address)]
        for node in filter(None, nodes):
            self.told.add(node)
            self.datagrams.append({"to": node, "kind": "other", "label": "udp",
                                   "text": preview(data),
                                   "frames": [["udp", address[1], port, encode(data)]]})

    def route(self, protocol: str, address: Address) -> int:
        node = addresses.node_at(address)
        if not node or node == addresses.me and (protocol, address[1]) not in self.ports:
            addresses.unknown["%s:%d" % address] = None
        return node

    # --- for the life ---------------------------------------------------------------

    def deliver(self, node: int, message: Json) -> None:
        for frame in message["frames"]:
            if frame[0] == "tcp":
                self.take_data(node, *frame[1:])
            elif frame[0] == "udp":
                self.take_datagram(node, *frame[1:])
            elif frame[0] == "open":
                self.take_opening(node, *frame[1:])
            else:
                self.take_reset(*frame[1:])

    def take_datagram(self, node: int, port: int, peer_port: int, text: str) -> None:
        sender = addresses.ip_of(node), peer_port
        addresses.routes.setdefault(sender, node)
        if ("udp", port) in self.ports:
            self.has_heard = True
            self.ports["udp", port].put((a2b_base64(text), sender))

    def take_opening(self, node: int, peer_number: int, port: int,
                     peer_port: int) -> None:
        """The Raft sees the stream once the peer has answered, so never a stale one."""
        if ("tcp", port) in self.ports:
            stream = self.add_stream(node, port, peer_port)
            stream.peer_number, stream.owes = peer_number, 0
            stream.unaccepted = self.has_heard = True
        else:
            self.reset(node, peer_number, 0)

    def take_data(self, node: int, number: int, peer_number: int, first: int,
                  acknowledged: int, text: str, flags: int) -> None:
        stream = self.streams.get(number)
        if stream is None or stream.peer_number not in (0, peer_number):
            if text or flags & ASKS:
                self.reset(node, peer_number, number)
            return
        stream.take(peer_number, first, acknowledged, text, flags)
        self.touched[number] = stream
        if stream.unaccepted and stream.received:
            stream.unaccepted = False
            del stream.incoming[0]
            if ("tcp", stream.port) in self.ports:
                self.ports["tcp", stream.port].put(stream)
            else:
                stream.fail(errno.ECONNRESET)
                self.reset(node, peer_number, number)

    def take_reset(self, number: int, peer_number: int) -> None:
        stream = self.streams.get(number)
        if stream is not None and stream.peer_number == peer_number:
            stream.fail(errno.ECONNRESET if peer_number else errno.ECONNREFUSED)
            self.touched[number] = stream

    def reset(self, node: int, peer_number: int, number: int) -> None:
        self.frames.setdefault(node, []).append(["reset", peer_number, number])

    def expire(self) -> None:
        """Acknowledges, repeats what is not acknowledged, and probes idle streams."""
        now_us = scheduler.now_us
        for number in self.due_us:
            stream = self.streams[number]
            if 0 < stream.acknowledge_us <= now_us:
                stream.owes = stream.owes or 0
                self.touched[number] = stream
            if 0 < stream.repeat_us <= now_us:
                stream.expire()
                self.touched[number] = stream
        if now_us >= self.probe_us:
            self.probe_us = now_us + PROBE_TIMEOUTS * scheduler.timeout_us
            for stream in self.streams.values():
                idle = now_us - stream.heard_us > scheduler.timeout_us
                if idle and not stream.outgoing and not stream.at_end:
                    stream.owes = ASKS
                    self.touched[stream.number] = stream

    def deadline_us(self) -> int | None:
        if not self.streams:
            return None
        return min([self.probe_us, *self.due_us.values()])

    def collect(self) -> list[Json]:
        """Returns the messages that leave now, and delivers those for this node."""
        touched, self.touched = self.touched, {}
        for number, stream in touched.items():
            frame, data = stream.next_frame()
            if frame is not None and not stream.error:
                self.frames.setdefault(stream.node, []).append(frame)
                if len(data) > 1 and stream.node not in self.texts:
                    self.texts[stream.node] = preview(data)
                    self.told.add(stream.node)
            self.due_us.pop(number, None)
            if stream.is_over():
                self.streams.pop(number, None)
            elif due_us := stream.due_us():
                self.due_us[number] = due_us
        if not self.frames and not self.datagrams:
            return []
        messages, self.datagrams = self.datagrams, []
        for node, frames in self.frames.items():
            text = self.texts.get(node) or frames[0][0].replace("tcp", "ack")
            messages.append({"to": node, "kind": "other", "label": "tcp", "text": text,
                             "frames": frames})
        self.frames, self.texts = {}, {}
        leaving = []
        for message in messages:
            if message["to"] == addresses.me:
                self.deliver(addresses.me, message)
            else:
                self.has_sent = True
                leaving.append(message)
        return leaving


network = Network()
