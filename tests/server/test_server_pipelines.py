#!/usr/bin/env python3
"""Tests pipelines and transactions of the key-value server raftkv: each request is
answered, and in order.

    test_server_pipelines.py RAFTKV
"""

import contextlib
import random
import signal
import socket
import struct
import sys
import threading
import unittest

from kv_servers import Case, Client, Refused, SharedCase, request
from kv_streams import Stream

RAFTKV = sys.argv.pop(1)


class TestClusters(Case):
    program = RAFTKV

    def test_answers_keep_their_order_when_the_leader_changes(self):
        cluster = self.cluster(3)
        for seed, how in enumerate((signal.SIGTERM, signal.SIGKILL)):
            leader = cluster.leader()
            streams = [Stream(server.port, random.Random(f"{seed} {server.number}"), 0)
                       for server in cluster.servers if server is not leader]
            done = threading.Event()
            self.addCleanup(done.set)
            threads = [threading.Thread(target=stream.run,
                                        args=(lambda done=done: not done.is_set(),))
                       for stream in streams]
            for thread in threads:
                thread.start()
            self.wait_for_answers(cluster, streams)
            leader.end(how)
            cluster.leader()
            self.wait_for_answers(cluster, streams)
            done.set()
            for thread, stream in zip(threads, streams):
                thread.join()
                self.assertEqual([wrong for wrong in stream.verdicts if wrong], [])
            leader.start()
            cluster.wait(lambda back=leader: back.info().get("leader", "0") != "0",
                         "it is back")

    @staticmethod
    def wait_for_answers(cluster, streams):
        goals = [len(stream.verdicts) + 50 for stream in streams]
        cluster.wait(lambda: all(len(stream.verdicts) >= goal
                                 for stream, goal in zip(streams, goals)), "answers come")

    def test_a_transaction_is_one_entry(self):
        cluster = self.cluster(2)
        leader = cluster.leader()
        follower = cluster.servers[cluster.servers[0] is leader]
        value = "x" * 700000
        body = [("SET", "a", value), ("INCR", "n"), ("GET", "a"), ("SET", "b", value),
                ("INCR", "a"), ("GET", "b"), ("PING",), ("GET", "none")]
        with Client(follower.port) as client:
            client("INCR", "n")
            self.assertEqual(client.pipeline([("MULTI",), *body]),
                             ["OK"] + ["QUEUED"] * len(body))
            self.assertEqual(leader.ask("GET", "n"), "1")
            answers = client("EXEC")
        self.assertIsInstance(answers.pop(4), Refused)
        self.assertEqual(answers, ["OK", 2, value, "OK", value, "PONG", None])
        # An entry that was sent again is in the log again, but is applied once.
        leader.end()
        entries = {data for data in leader.entries() if value.encode() in data}
        self.assertEqual([data.count(value.encode()) for data in entries], [2])


class TestOneServer(SharedCase):
    program = RAFTKV

    def test_all_answers_come(self):
        """All answers arrive, even if the requests alone exceed the socket buffers."""
        with Client(self.server.port) as client:
            for size, count, key in ((100000, 100, "k"), (1000, 10000, "k"),
                                     (2000, 10000, "k" * 2000)):
                with self.subTest(size=size, count=count):
                    client("SET", key, "x" * size)
                    answers = client.pipeline([("GET", key)] * count)
                    self.assertEqual(answers.count("x" * size), count)

    def test_a_client_that_has_sent_all_gets_its_answers(self):
        with Client(self.server.port) as client:
            client.socket.sendall(b"SET h 1\r\nGET h\r\nSET h2 2\r\nGET unfinis")
            client.socket.shutdown(socket.SHUT_WR)
            self.assertEqual(client.file.read(), b"+OK\r\n$1\r\n1\r\n+OK\r\n")

    def test_answers_of_clients_that_have_left_go_to_no_other(self):
        staying = [self.enter(Client(self.server.port)) for _ in range(4)]
        for n in range(1, 31):
            leaving = [Client(self.server.port) for _ in range(8)]
            for client in leaving:
                client.socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER,
                                         struct.pack("ii", 1, 0))  # closing resets
                client("PING")
            # Stopped, the server finds all of these at once, and puts them in a batch.
            self.server.process.send_signal(signal.SIGSTOP)
            for client in leaving:
                client.socket.sendall(b"PING\r\nSET left 1\r\n")
            for place, client in enumerate(staying):
                client.send("INCR", f"stays-{place}")
            self.server.process.send_signal(signal.SIGCONT)
            for client in leaving:
                client.receive()
                client.close()
            self.assertEqual([client.receive() for client in staying], [n] * 4)

    def test_quit_is_the_last_request(self):
        with Client(self.server.port) as client:
            client.socket.sendall(b"INCR n\r\nQUIT\r\n" + b"INCR n\r\n" * 10**6)
            self.assertEqual(client.file.read(), b":1\r\n+OK\r\n")
        self.assertEqual(self.server.ask("GET", "n"), "1")

    def test_http_is_not_executed(self):
        for head in (b"POST / HTTP/1.1\r\nHost: here\r\n", b"PUT /x HTTP/1.0\r\n",
                     b"OPTIONS * HTTP/1.1\r\nhost:here\r\n", b"MULTI\r\npost\r\nEXEC\r\n",
                     b"PUT /" + b"x" * 70000 + b" HTTP/1.0\r\n"):
            with self.subTest(head[:30]), Client(self.server.port) as client:
                client.socket.sendall(head + b"\r\nSET x 1\r\n")
                with contextlib.suppress(ConnectionError):
                    client.file.read()
                self.assertIsNone(self.server.ask("GET", "x"))

    def test_a_transaction_without_exec_does_nothing(self):
        for ending in b"DISCARD\r\n", b"QUIT\r\nEXEC\r\n", b"NONE\r\nEXEC\r\n", b"":
            with self.subTest(ending), Client(self.server.port) as client:
                client.socket.sendall(request("MULTI") + request("SET", "m", 1) + ending)
                client.socket.shutdown(socket.SHUT_WR)
                self.assertTrue(client.file.read().startswith(b"+OK\r\n+QUEUED\r\n"))
                self.assertIsNone(self.server.ask("GET", "m"))

    def test_a_transaction_that_needs_more_of_redis_does_nothing(self):
        """Redis would run all of it, so the rest alone is not what was asked for."""
        for words in (("SELECT", 1), ("SET", "lock", 1, "NX", "EX", 10),
                      ("SET", "lock", 1, "NX", "XX", "KEEPTTL"), ("EXPIRE", "part", 10)):
            with self.subTest(words), Client(self.server.port) as client:
                answers = client.pipeline([("MULTI",), ("INCR", "part"), words,
                                           ("INCR", "part"), ("EXEC",), ("DEL", "part")])
                self.assertEqual([str(answer).split()[0] for answer in answers],
                                 ["OK", "QUEUED", "ERR", "QUEUED", "EXECABORT", "0"])


if __name__ == "__main__":
    unittest.main()
