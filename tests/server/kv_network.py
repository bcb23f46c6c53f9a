"""TCP proxies between raftkv key-value servers, with which a test can cut links."""

import contextlib
import socket
import threading


class Network:
    """A proxy for each server, which advertises the proxy's port in place of its own. The
    first line on a connection names the sending and the receiving server."""

    def __init__(self):
        self.changed = threading.Condition()
        self.cuts = set()  # pairs: sender, receiver
        self.open = {}  # the sockets of each pair
        self.listeners = []

    def add_proxy(self, port):
        """Starts a proxy that forwards to `port`, and returns the proxy's own port."""
        listener = socket.create_server(("127.0.0.1", 0), backlog=64)
        self.listeners.append(listener)
        threading.Thread(target=self._accept_connections, args=(listener, port),
                         daemon=True).start()
        return listener.getsockname()[1]

    def cut(self, pairs, resets=False):
        """Blocks the (sender, receiver) pairs until heal(). Data in flight is held back.
        With `resets`, the connections are shut down and that data is lost."""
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
        """Forwards data while the pair is not cut. Shuts both sockets down when one
        ends."""
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 18):
                self._wait_until_uncut(pair)
                target.sendall(data)
        for end in source, target:
            with contextlib.suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)
