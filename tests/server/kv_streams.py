"""A pipelining client of the key-value server raftkv, which checks each answer."""

import queue
import socket
import threading
import time
import zlib

from kv_servers import Client, Refused

# The sizes of a value's padding, repeated by their weights.
SIZES = (0,) * 40 + (100,) * 15 + (3000,) * 7 + (70000, 200000)
KEYS = 20
WINDOW = 300  # the maximum number of requests in flight


def padded(name):
    """Returns a value whose size follows from its name."""
    return name + " " * SIZES[zlib.crc32(name.encode()) % len(SIZES)]


def unpadded(value):
    """Returns the name that padded() made the value from, or any other value as it is."""
    is_whole = isinstance(value, str) and value == padded(value.rstrip())
    return value.rstrip() if is_whole else value


class Stream:
    """One connection with keys of its own: a trickle of requests, and now and then a
    burst. A GET has to give what the last SET before it in the stream has written.

    `verdicts` gets an item for each answer: None, or what is wrong with it."""

    def __init__(self, port, rng, write_share=0.02):
        self.client = Client(port, timeout=30)
        self.rng = rng
        self.write_share = write_share
        prefix = f"{rng.getrandbits(64):x}"
        self.possible = {f"{prefix}-{n}": {None} for n in range(KEYS)}
        self.sent = queue.Queue()
        self.window = threading.Semaphore(WINDOW)
        self.verdicts = []

    def run(self, should_continue):
        """Sends until should_continue() is false, or the connection ends."""
        sender = threading.Thread(target=self._send, args=(should_continue,), daemon=True)
        sender.start()
        try:
            for key, name in iter(self.sent.get, None):
                self._check_answer(key, name, self.client.answer())
                self.window.release()
        except socket.timeout:
            self.verdicts.append("the answers have stopped")
        except OSError:
            pass  # its server was ended
        self.client.close()
        self.window.release()
        sender.join()

    def _send(self, should_continue):
        keys = list(self.possible)
        n = burst = 0
        try:
            while should_continue():
                self.window.acquire()
                key = keys[n] if n < KEYS else self.rng.choice(keys)
                name = None
                if n < KEYS or self.rng.random() < self.write_share:
                    name = f"{key}:{n}"
                self.sent.put((key, name))
                self.client.send(*(("SET", key, padded(name)) if name else ("GET", key)))
                n += 1
                burst = 100 if self.rng.random() < 0.002 else burst - 1
                if burst <= 0:
                    time.sleep(0.003)
        except OSError:
            pass  # run() notices that as well
        finally:
            self.sent.put(None)

    def _check_answer(self, key, name, answer):
        if isinstance(answer, Refused):
            code = str(answer).split()[0]
            is_right = code == "TRYAGAIN" or (name and code in ("UNKNOWN", "LOST"))
            if name and code != "TRYAGAIN":
                self.possible[key].add(name)
        elif name:
            is_right = answer == "OK"
            self.possible[key] = {name}
        else:
            is_right = unpadded(answer) in self.possible[key]
        self.verdicts.append(None if is_right else
                             f"{'SET' if name else 'GET'} {key}: {str(answer)[:40]}")
