#!/usr/bin/env python3
"""Tests that the key-value server raftkv rejects excessive requests with an error, and
that its memory stays bounded.

    test_server_limits.py RAFTKV
"""

import contextlib
import struct
import sys
import unittest

from kv_servers import Case, Client, Cluster, Refused, SharedCase, request

RAFTKV = sys.argv.pop(1)
LARGE = "x" * 1000000


def retry_if_busy(client, *words):
    """Repeats a command that a busy server has certainly not applied."""
    while True:
        try:
            return client(*words)
        except Refused as refusal:
            if not str(refusal).startswith("TRYAGAIN"):
                raise


class TestLimits(Case):
    program = RAFTKV

    def test_the_answers_of_an_entry_are_bounded_on_every_server(self):
        cluster = self.cluster(2)
        with Client(cluster.servers[1].port) as client:
            client.socket.sendall(request("SET", "k", LARGE)
                                  + request("SET", "k", "y", "NX", "GET") * 200)
            self.assertEqual(client.receive(), "OK")
            for _ in range(200):
                self.assertTrue(client.receive() == LARGE)
        for server in cluster.servers:
            self.assertLess(server.peak_mib(), 150)
        server.end()
        server.start()
        cluster.wait(lambda: server.info().get("keys") == "1", "it has applied its log")
        self.assertLess(server.peak_mib(), 150)

    def test_nothing_waits_for_ever(self):
        """A pipeline without a majority times out, and so does a client that never reads.
        Both take five seconds, so they share one test."""
        cluster = self.cluster(2)
        left, lost = cluster.servers
        lost.end()
        client = self.enter(Client(left.port, timeout=60))
        client.socket.sendall(b"SET a 1\r\nGET a\r\n" * 6 + b"PING\r\n")
        with Client(left.port, timeout=60) as idle, self.assertRaises(ConnectionError):
            for _ in range(200):
                idle.send("ECHO", LARGE)
        self.assertIn("without reading its answers", left.stderr())
        self.assertLess(left.peak_mib(), 150)
        self.assertRegex(str(client.answer()), "^(UNKNOWN|TRYAGAIN)")
        lost.start()  # a request that still waited would succeed now
        self.assertEqual([str(client.answer()).split()[0] for _ in range(12)],
                         ["TRYAGAIN"] * 11 + ["PONG"])
        cluster.leader()
        self.assertEqual(client.pipeline([("SET", "a", 2), ("GET", "a")]), ["OK", "2"])

    def test_a_batch_that_waits_in_the_log_is_not_added_again(self):
        """The test is a follower that hears nothing, and so repeats its batch."""
        server = self.cluster(1).servers[0]
        batch = struct.pack("<IBBII1s", 1, 2, 0, 1, 1, b"k")  # DEL k
        proposal = struct.pack("<IQQ", 0, 1000, 1) + batch
        frame = struct.pack("<IB", len(proposal), 2) + proposal
        with Client(server.port) as link:
            link("RAFTKV", "LINK", 1, server.ask("RAFTKV", "CLUSTER"), 9, 1,
                 f"127.0.0.1:{server.port}")
            for _ in range(2):  # once it is applied, a repetition asks for its answers
                link.socket.sendall(frame * 5)
                server.ask("INCR", "behind")
        server.end()
        self.assertEqual(server.entries().count(batch), 2)

    def flood(self, server, count, requests):
        """Starts `count` clients that send the bytes `requests` and never read."""
        for _ in range(count):
            client = self.enter(Client(server.port))
            with contextlib.suppress(ConnectionError):
                client.socket.sendall(requests)

    def test_all_clients_together_hold_a_bounded_amount(self):
        server = self.cluster(1).servers[0]
        server.ask("SET", "x", LARGE)
        modest = self.enter(Client(server.port))
        self.flood(server, 300, b"GET x\r\n" * 8)
        self.assertEqual(retry_if_busy(modest, "INCR", "n"), 1)
        self.flood(server, 15, b"MULTI\r\n" + b"GET x\r\n" * 16 + b"EXEC\r\n")
        self.flood(server, 15, b"MULTI\r\n" + request("SET", "x", LARGE) * 8)
        self.flood(server, 150, request("SET", "x", LARGE)[:-1])
        self.assertEqual(retry_if_busy(modest, "INCR", "n"), 2)
        self.assertLess(server.peak_mib(), 256 + 100)
        Cluster.wait(lambda: "all clients together" in server.stderr(), "some are closed")


class TestOneServer(SharedCase):
    program = RAFTKV

    def setUp(self):
        self.server.ask("DEL", "k", "n")

    def test_many_clients_share_the_room_for_answers(self):
        self.server.ask("SET", "k", LARGE)
        clients = [self.enter(Client(self.server.port)) for _ in range(12)]
        for client in clients:
            client.socket.sendall(b"MULTI\r\n" + b"GET k\r\n" * 3 + b"EXEC\r\n"
                                  + b"SET k y NX GET\r\n" * 3)
        for client in clients:
            answers = [client.receive() for _ in range(8)]
            self.assertTrue(answers[4:] == [[LARGE] * 3] + [LARGE] * 3)

    def test_a_transaction_beyond_a_limit_is_not_applied(self):
        for body, problem in (
                ([("SET", "k", LARGE)] + [("GET", "k")] * 17, "reads more than 16 MiB"),
                ([("SET", "k", LARGE)] * 9, "more than 100000 commands or 8 MiB"),
                ([("DEL", "k")] * 100000, "more than 100000 commands or 8 MiB"),
                ([("SET", "k", LARGE * 2)], "more than 1024 arguments or 1 MiB")):
            with self.subTest(problem), Client(self.server.port) as client:
                answers = client.pipeline([("MULTI",), ("INCR", "n"), *body, ("EXEC",)])
                self.assertRegex(str(answers[-1]), "^EXECABORT")
                self.assertIn(problem, str(answers[-2:]))
                self.assertEqual(client("DEL", "n", "k"), 0)

    def test_a_request_that_is_too_large_is_passed_over(self):
        with Client(self.server.port) as client:
            commands = "INCR n\r\n" * 10**6  # which are only a value
            for n, words in enumerate((("SET", "k", commands), ("SET", commands, "v"),
                                       ("DEL", *range(2000)), ("DEL", LARGE, LARGE, 1))):
                answers = client.pipeline([("INCR", "n"), words, ("GET", "n")])
                self.assertEqual(list(map(str, answers)), [
                    str(n + 1), "ERR the request has more than 1024 arguments or 1 MiB",
                    str(n + 1)])


if __name__ == "__main__":
    unittest.main()
