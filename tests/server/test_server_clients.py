#!/usr/bin/env python3
"""Tests the key-value server raftkv with real Redis clients, and compares its answers
with those of Redis. A test is skipped if its client is not installed.

    test_server_clients.py RAFTKV [SEED [CONNECTIONS]]
"""

import io
import random
import shutil
import socket
import subprocess
import sys
import unittest

from kv_servers import Case, Client, Cluster, end_with_parent, free_port, request

try:
    import redis
except ImportError:
    redis = None

RAFTKV = sys.argv[1]
SEED = int(sys.argv[2]) if len(sys.argv) > 2 else 1
CONNECTIONS = int(sys.argv[3]) if len(sys.argv) > 3 else 40
del sys.argv[1:]

KEYS = "a", "b", "c", "", "a b", "\r\n", b"\xff\x00"
VALUES = ("0", "1", "-1", "007", "+1", " 1", "1.5", "-0", "", "text", "$-1", "$-1\r\n",
          "_\r\n", 2**63 - 1, -2**63, 2**63, b"\x00\xff", "x" * 5000, "y" * 70000)
# Values for inline commands, with each kind of quoting.
INLINE_WORDS = (b"plain", b'"a b"', b"'a b'", b'""', b"''",
                b'"\\x41\\n\\t\\"\\\\\\q\\xZ1"',
                b"'it\\'s \\n'", b'a"b c"', b"back\\slash", b"12", b"\xc3\xa4")
# Requests after which the server closes the connection.
CLOSING_REQUESTS = (b'SET a "open\r\n', b"SET a 'x'y\r\n", b"*x\r\n", b"*1\r\nGET\r\n",
                    b"*1\r\n$-1\r\n", b"QUIT now\r\n")


def random_request(rng, in_transaction):
    """Returns a request that raftkv is to answer as Redis does."""
    key, value = rng.choice(KEYS), rng.choice(VALUES)
    lacking = 0 if in_transaction else 1  # there, raftkv refuses it before EXEC
    flags = rng.choices(("NX", "xx", "GET", "get", "NEVER"), (3, 3, 3, 3, lacking),
                        k=rng.choice((0, 0, 1, 1, 2, 5)))
    inline = rng.choice((b" ", b"\t", b"  ")).join(
        (b"set", rng.choice((b"a", b'"a b"')), rng.choice(INLINE_WORDS)))
    choices = {
        request("GET", key): 20,
        request("SET", key, value, *flags): 20,
        request("DEL", *rng.choices(KEYS, k=rng.randint(1, 3))): 5,
        request("incr", key): 8,
        request("INCRBY", key, value): 8,
        inline + rng.choice((b"\r\n", b"\n", b" \r\n")): 6,
        request("PING", *[value] * rng.randrange(3)): 2,
        request("ECHO", value): 2,
        request("SELECT", 0): 1,
        request("SELECT", rng.choice((99, "x"))): lacking,
        request(rng.choice(("GET", "SET", "INCRBY", "ECHO", "NONE"))): 1,
        request(rng.choice(("MULTI", "EXEC", "DISCARD")), *flags[:1]): 1,
        rng.choice((b"*-1\r\n", b"*0\r\n", b"\r\n")): 1,
    }
    if not in_transaction:
        name = rng.choice(("me", "", "two words"))
        choices[request("HELLO", *rng.choice(
            ((), (2,), (3,), (3,), (4,), ("x",), (3, "SETNAME", "you"))))] = 3
        choices[request("CLIENT", *rng.choice((("SETNAME", name), ("GETNAME",))))] = 2
    return rng.choices(*zip(*choices.items()))[0]


def random_conversation(rng):
    """Returns the requests of one connection; the last one ends it."""
    requests = []
    in_transaction = False
    for _ in range(rng.randrange(150)):
        if rng.random() < (0.2 if in_transaction else 0.05):
            requests.append(request(rng.choice(("EXEC",) * 4 + ("DISCARD",))
                                    if in_transaction else "MULTI"))
        else:
            requests.append(random_request(rng, in_transaction))
        if requests[-1] == request("MULTI"):
            in_transaction = True
        elif requests[-1] in (request("EXEC"), request("DISCARD")):
            in_transaction = False
    return requests + [rng.choice((request("QUIT"), rng.choice(CLOSING_REQUESTS)))]


def read_normalized_answer(file):
    """Returns the next answer, byte for byte, but without the wording of an error and
    without what HELLO says about the server. None at the end."""
    line = file.readline()
    kind = line[:1]
    if kind == b"-":
        return line.split()[0]
    if kind == b"$" and line != b"$-1\r\n":
        return line + file.read(int(line[1:]) + 2)
    if kind not in (b"*", b"%"):
        return line or None
    items = [read_normalized_answer(file)
             for _ in range(int(line[1:]) * (2 if kind == b"%" else 1))]
    if items[:1] == [b"$6\r\nserver\r\n"]:
        for place in 1, 3, 7, 13:  # server, version, id, modules
            items[place] = None
    return line, items


def answers(port, requests):
    """Sends the requests on one connection, and returns the normalized answers."""
    with Client(port) as client:
        client.socket.sendall(b"".join(requests))
        file = io.BytesIO(client.file.read())
    return list(iter(lambda: read_normalized_answer(file), None))


class TestClients(Case):
    program = RAFTKV

    def follower(self):
        cluster = self.cluster(2)
        return cluster.servers[cluster.servers[0] is cluster.leader()]

    def start_redis(self):
        """Starts Redis, and returns its port. Debian's redis-server is a link to
        redis-check-rdb of redis-tools, in a package that also starts a daemon; this link
        spares that."""
        program = self.folder / "redis-server"
        program.symlink_to(shutil.which("redis-check-rdb"))
        port = free_port()
        process = self.enter(subprocess.Popen(
            ["./redis-server", "--bind", "127.0.0.1", "--port", str(port), "--save", ""],
            cwd=self.folder, stdout=subprocess.DEVNULL, preexec_fn=end_with_parent))
        self.addCleanup(process.kill)

        def listens():
            self.assertIsNone(process.poll())
            with socket.socket() as probe:
                return probe.connect_ex(("127.0.0.1", port)) == 0

        Cluster.wait(listens, "Redis listens")
        return port

    @unittest.skipUnless(shutil.which("redis-check-rdb"), "needs redis-tools")
    def test_answers_are_those_of_redis(self):
        ports = self.follower().port, self.start_redis()
        rng = random.Random(SEED)
        for n in range(CONNECTIONS):
            requests = random_conversation(rng)
            found, wanted = (answers(port, requests) for port in ports)
            asked = [each for each in requests
                     if each not in (b"*-1\r\n", b"*0\r\n", b"\r\n")]
            for each, one, other in zip(asked, found, wanted):
                self.assertEqual(one, other, f"seed {SEED}, connection {n}: {each[:99]}")
            self.assertEqual((len(found), len(wanted)), (len(asked), len(asked)))

    @unittest.skipUnless(shutil.which("redis-cli"), "needs redis-tools")
    def test_the_tools_of_redis(self):
        server = self.follower()

        def run(program, *words, typed=b""):
            return subprocess.run([program, "-h", server.host, "-p", str(server.port),
                                   *words], input=typed, capture_output=True, timeout=60,
                                  check=True).stdout

        self.assertIn(b"errors: 0, replies: 5000",
                      run("redis-cli", "--pipe", typed=b"INCR n\r\n" * 5000))
        self.assertEqual(run("redis-cli", "-3", "incr", "n"), b"5001\n")
        self.assertEqual(run("redis-cli", typed=b"multi\nincr n\nexec\nquit\n"),
                         b"OK\nQUEUED\n5002\n")
        self.assertIn(b"redis_version:", run("redis-cli", "-3", "info", "server"))
        done = run("redis-benchmark", "-n", "64", "-c", "2", "-t", "ping,set,get,incr",
                   "-P", "16", "-d", "100000", "--csv")
        self.assertEqual(len(done.splitlines()), 1 + 5)

    @unittest.skipUnless(redis, "needs python3-redis")
    def test_redis_py(self):
        server = self.follower()
        protocols = [{}, {"protocol": 3}] if redis.VERSION >= (5,) else [{}]
        for more in protocols:
            with self.subTest(more), redis.Redis(server.host, server.port,
                                                 client_name="me", **more) as client:
                self.assertIn(client.client_getname(), ("me", b"me"))
                self.assertEqual(client.pipeline().delete("n").get("n").incr("n")
                                 .incr("n").execute()[1:], [None, 1, 2])
                pipeline = client.pipeline(transaction=False).set("k", "x" * 1000)
                for _ in range(3000):
                    pipeline.get("k")
                self.assertEqual(pipeline.execute().count(b"x" * 1000), 3000)
                with self.assertRaisesRegex(redis.ResponseError, "1 MiB"):
                    client.set("k", "x" * 20000000)
                self.assertEqual(client.info("data")["keys"], 2)
                self.assertTrue(client.quit())


if __name__ == "__main__":
    unittest.main()
