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
        self.listeners = []

    def add_proxy(self, port):
        """Opens a new door to a port, and returns the door's own port."""
        listener = socket.create_server(("127.0.0.1", 0), backlog=64)
        self.listeners.append(listener)
        threading.Thread(target=self._accept_connections, args=(listener, port), daemon=True).start()
        return listener.getsockname()[1]

    def cut(self, pairs, resets=False):
        """From now on nothing passes; what is on its way stays there, or is lost
        with the connection."""
        with self.changed:
            self.cuts |= set(pairs)
            if resets:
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
        for listener in self.listeners:
            listener.close()

    def _accept_connections(self, listener, port):
        while True:
            try:
                incoming, _ = listener.accept()
            except OSError:
                return
            threading.Thread(target=self._connect, args=(incoming, port),
                             daemon=True).start()

    def _connect(self, incoming, port):
        with incoming, contextlib.suppress(OSError):
            greeting = b""
            while not greeting.endswith(b"\n"):
                more = incoming.recv(1)
                if not more:
                    return
                greeting += more
            words = greeting.split()
            pair = int(words[4]), int(words[5])
            self._wait_until_uncut(pair)
            with socket.create_connection(("127.0.0.1", port)) as target:
                with self.changed:
                    self.open.setdefault(pair, []).extend((incoming, target))
                for end in incoming, target:
                    end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                target.sendall(greeting)
                back = threading.Thread(target=self._pump, daemon=True,
                                        args=(target, incoming, pair[::-1]))
                back.start()
                self._pump(incoming, target, pair)
                back.join()

    def _wait_until_uncut(self, pair):
        with self.changed:
            self.changed.wait_for(lambda: pair not in self.cuts)

    def _pump(self, source, target, pair):
        """Copies what passes; ends both sides when one ends."""
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 18):
                self._wait_until_uncut(pair)
                target.sendall(data)
        for end in source, target:
            with contextlib.suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)
