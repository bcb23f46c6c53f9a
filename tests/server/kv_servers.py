"""Test support for raftkv, the replicated key-value server with the protocol of Redis:
local server processes, clusters of them, a client, and base classes for tests."""

import contextlib
import ctypes
import itertools
import pathlib
import signal
import socket
import sqlite3
import subprocess
import tempfile
import time
import unittest


class Refused(Exception):
    """An error reply from a server."""


def request(*words):
    """Encodes a command in the protocol of Redis."""
    parts = [word if isinstance(word, bytes) else str(word).encode() for word in words]
    return b"*%d\r\n" % len(parts) + b"".join(
        b"$%d\r\n%s\r\n" % (len(part), part) for part in parts)


class Client:
    """A connection that speaks the protocol of Redis."""

    def __init__(self, port, host="127.0.0.1", timeout=12):
        self.socket = socket.create_connection((host, port), timeout)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.file = self.socket.makefile("rb")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def close(self):
        self.file.close()
        self.socket.close()

    def send(self, *words):
        self.socket.sendall(request(*words))

    def answer(self):
        """Returns the next answer; an error is returned as a Refused, not raised."""
        line = self.file.readline()
        if not line.endswith(b"\r\n"):
            raise ConnectionError("the connection has ended")
        kind, text = line[:1], line[1:-2].decode()
        if kind == b"*":
            return [self.answer() for _ in range(int(text))]
        if kind == b"$" and text != "-1":
            string = self.file.read(int(text) + 2)
            if len(string) < int(text) + 2:
                raise ConnectionError("the connection has ended")
            return string[:-2].decode()
        return {b"-": Refused, b":": int, b"+": str, b"$": lambda _: None}[kind](text)

    def receive(self):
        """Returns the next answer, or raises it if it is an error."""
        answer = self.answer()
        if isinstance(answer, Refused):
            raise answer
        return answer

    def pipeline(self, requests):
        """Sends all before it reads any answer, as redis-py does."""
        self.socket.sendall(b"".join(request(*words) for words in requests))
        return [self.answer() for _ in requests]

    def __call__(self, *words):
        self.send(*words)
        return self.receive()


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def end_with_parent():
    """Makes a child process die with its parent. It is for Popen's preexec_fn."""
    ctypes.CDLL(None).prctl(1, signal.SIGKILL)  # PR_SET_PDEATHSIG


class Server:
    """One server, which may be started again and again."""

    def __init__(self, program, folder):
        self.program = program
        self.folder = pathlib.Path(folder)
        self.host = "127.0.0.1"
        self.port = free_port()
        self.log = self.folder.with_suffix(".log")
        self.process = None
        self.number = None

    def start(self, *options, wrapper=(), **settings):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(
                [*wrapper, self.program, "serve", self.folder, "--listen",
                 f"{self.host}:{self.port}", *options],
                stderr=log, preexec_fn=end_with_parent, **settings)
        return self

    def end(self, how=signal.SIGKILL):
        """Ends the server, and returns its exit code."""
        self.process.send_signal(how)
        return self.process.wait(60)

    def check_end(self, code):
        """A server does not wait long for its disk, which a busy machine can hold up."""
        if code != 0 and not self.stderr().endswith("ended without it\n"):
            raise RuntimeError("a server did not end well: " + self.stderr())

    def ask(self, *words):
        """Sends one command on a new connection, and returns the answer."""
        with Client(self.port, self.host) as client:
            return client(*words)

    def info(self):
        """Returns the answer to INFO, or {} if there is none."""
        try:
            lines = self.ask("INFO").splitlines()
        except OSError:
            return {}
        return dict(line.split(":", 1) for line in lines if ":" in line)

    def wait_until_it_leads(self):
        Cluster.wait(lambda: self.info().get("role") == "leader"
                     or self.process.poll() is not None, "it leads")
        assert self.process.poll() is None, self.stderr()

    def peak_mib(self):
        """Returns its peak of memory, or 0 if a sanitizer hides that."""
        process = pathlib.Path(f"/proc/{self.process.pid}")
        if b"__asan_init" in pathlib.Path(self.program).read_bytes():
            return 0
        status = (process / "status").read_text("utf-8")
        return int(status.split("VmHWM:")[1].split()[0]) >> 10

    def table(self):
        """Returns the path of its newest SQLite database, which is named table-N."""
        return max((path for path in self.folder.glob("table-*")
                    if path.name[6:].isdigit()), key=lambda path: int(path.name[6:]))

    def entries(self):
        """Returns the data of the entries in its log. The server must not run."""
        with contextlib.closing(sqlite3.connect(self.table())) as file:
            return [data for data, in file.execute("SELECT data FROM entries")]

    def stderr(self):
        """Returns what the server has printed to stderr, over all of its starts."""
        return self.log.read_text("utf-8")


class Cluster:
    """Servers that know each other, in a folder of their own."""

    def __init__(self, program, folder, count=3, network=None):
        self.program = program
        self.folder = pathlib.Path(folder)
        self.network = network
        self.servers = []
        self.folders = itertools.count(1)
        for _ in range(count):
            self.add()
        self.wait(lambda: self.kinds() == ["voter"] * count, "all are voters")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for server in self.servers:
            with contextlib.suppress(ProcessLookupError):
                server.end()

    def add(self, *options):
        """Starts a new server, waits for it, and returns it."""
        server = Server(self.program, self.folder / str(next(self.folders)))
        how = ["--new"]
        if self.servers:
            how = ["--join", f"127.0.0.1:{self.leader().port}"]
        if self.network:
            proxy_port = self.network.add_proxy(server.port)
            how += ["--advertise", f"127.0.0.1:{proxy_port}"]
        server.start(*how, *options)
        self.servers.append(server)
        self.wait(lambda: server.info().get("leader", "0") != "0", "it is served")
        server.number = int(server.info()["server"])
        return server

    def leader(self):
        """Waits for a leader, and returns the one with the highest term."""
        found = []

        def look():
            found[:] = [server for server in self.servers
                        if server.info().get("role") == "leader"]
            found.sort(key=lambda server: int(server.info().get("term", 0)))
            return found

        self.wait(look, "there is a leader")
        return found[-1]

    def kinds(self):
        """Returns the kind of each member according to the leader, such as "voter"."""
        info = self.leader().info()
        return [value.split()[1] for name, value in info.items()
                if name.startswith("member")]

    @staticmethod
    def wait(condition, what, seconds=60):
        """Polls until condition() is true. `what` describes it in the TimeoutError."""
        end = time.monotonic() + seconds
        while not condition():
            if time.monotonic() > end:
                raise TimeoutError(f"not within {seconds} s: {what}")
            time.sleep(0.02)


class Case(unittest.TestCase):
    """A test with a folder of its own, whose servers and clients end with it."""

    program = None  # the path of raftkv, which a subclass sets

    def setUp(self):
        self.folder = pathlib.Path(self.enter(tempfile.TemporaryDirectory()))

    def enter(self, what):
        """Enters a context manager until the test ends, and returns its value."""
        entered = what.__enter__()
        self.addCleanup(what.__exit__, None, None, None)
        return entered

    def cluster(self, count, network=None):
        return self.enter(Cluster(self.program, self.folder, count, network))

    def raftkv(self, *words):
        """Runs raftkv with these arguments until it exits, and returns the result."""
        return subprocess.run([self.program, *words], capture_output=True, text=True,
                              check=False, timeout=30, preexec_fn=end_with_parent)


class SharedCase(Case):
    """Tests that share `server`, a cluster of one, to save its election."""

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.server = Cluster(cls.program, folder.name, 1).servers[0]
        cls.addClassCleanup(cls.server.end)
