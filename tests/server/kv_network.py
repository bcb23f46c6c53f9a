"""A network between servers of raftkv that can be cut: all of them connect to each
other through it."""

import contextlib
import socket
import threading


class Network:
    """Each server advertises a door here, which leads to where it listens. The
    first line of a link identifies the server that connects."""

    def __init__(self):
        self.changed = threading.Condition()
        self.cuts = set()  # pairs: sender, receiver
        self.open = {}  # the sockets of each pair
        self.doors = []

    def door(self, port):
        """Opens a new door to a port, and returns the door's own port."""
        door = socket.create_server(("127.0.0.1", 0), backlog=64)
        self.doors.append(door)
        threading.Thread(target=self._answer, args=(door, port), daemon=True).start()
        return door.getsockname()[1]

    def cut(self, pairs, breaks=False):
        """From now on nothing passes; what is on its way stays there, or is lost
        with the connection."""
        with self.changed:
            self.cuts |= set(pairs)
            if breaks:
                for pair in pairs:
                    for end in self.open.pop(pair, ()):
                        with contextlib.suppress(OSError):
                            end.shutdown(socket.SHUT_RDWR)

    def heal(self):
        with self.changed:
            self.cuts.clear()
            self.changed.notify_all()

    def close(self):
        self.heal()
        for door in self.doors:
            door.close()

    def _answer(self, door, port):
        while True:
            try:
                knocking, _ = door.accept()
            except OSError:
                return
            threading.Thread(target=self._connect, args=(knocking, port),
                             daemon=True).start()

    def _connect(self, knocking, port):
        with knocking, contextlib.suppress(OSError):
            greeting = b""
            while not greeting.endswith(b"\n"):
                more = knocking.recv(1)
                if not more:
                    return
                greeting += more
            words = greeting.split()
            pair = int(words[4]), int(words[5])
            self._wait(pair)
            with socket.create_connection(("127.0.0.1", port)) as target:
                with self.changed:
                    self.open.setdefault(pair, []).extend((knocking, target))
                for end in knocking, target:
                    end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                target.sendall(greeting)
                back = threading.Thread(target=self._pump, daemon=True,
                                        args=(target, knocking, pair[::-1]))
                back.start()
                self._pump(knocking, target, pair)
                back.join()

    def _wait(self, pair):
        with self.changed:
            self.changed.wait_for(lambda: pair not in self.cuts)

    def _pump(self, source, target, pair):
        """Copies what passes; ends both sides when one ends."""
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 18):
                self._wait(pair)
                target.sendall(data)
        for end in source, target:
            with contextlib.suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)
