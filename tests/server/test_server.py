#!/usr/bin/env python3
"""End-to-end tests of the key-value server raftkv: commands, restarts, membership
changes, recovery from a lost majority, and invalid input.

    test_server.py RAFTKV
"""

import contextlib
import re
import signal
import socket
import sqlite3
import subprocess
import sys
import unittest

from kv_servers import Case, Client, Refused, Server, free_port

RAFTKV = sys.argv.pop(1)

# What Redis answers; an error begins with these words.
# Commands in order, each with the answer of Redis. An error gives only its prefix.
DIALOGUE = [
    (("PING",), "PONG"),
    (("PING", "here"), "here"),
    (("GET", "a"), None),
    (("SET", "a", "1"), "OK"),
    (("GET", "a"), "1"),
    (("INCR", "a"), 2),
    (("INCR", "new"), 1),
    (("INCRBY", "new", "-5"), -4),
    (("INCRBY", "new", "x"), Refused("ERR value is not an integer or out of range")),
    (("SET", "a", "3", "GET"), "2"),
    (("SET", "a", "4", "NX"), None),
    (("SET", "b", "4", "XX"), None),
    (("SET", "b", "4", "NX"), "OK"),
    (("SET", "b", "5", "xx", "get"), "4"),
    (("SET", "c", "5", "get"), None),
    (("DEL", "a", "b", "none"), 2),
    (("GET", "a"), None),
    (("SET", "text", "one\r\ntwo"), "OK"),
    (("GET", "text"), "one\r\ntwo"),
    (("SET", "", ""), "OK"),
    (("GET", ""), ""),
    (("INCR", "text"), Refused("ERR value is not an integer or out of range")),
    (("SET", "most", 2**63 - 1), "OK"),
    (("INCR", "most"), Refused("ERR increment or decrement would overflow")),
    (("SET", "least", -2**63), "OK"),
    (("INCRBY", "least", -1), Refused("ERR increment or decrement would overflow")),
    (("INCR", "least"), 1 - 2**63),
    (("GET",), Refused("ERR wrong number of arguments for 'GET' command")),
    (("SET", "a", "1", "EX", "5"), Refused("ERR syntax error")),
    (("SET", "a", "1", "NX", "XX"), Refused("ERR syntax error")),
    (("SET", "d", "1", "GET", "NX", "NX", "NX"), None),
    (("ECHO", "back"), "back"),
    (("SELECT", "0"), "OK"),
    (("SELECT", "1"), Refused("ERR DB index is out of range")),
    (("INFO", "none"), ""),
    (("HGETALL", "a"), Refused("ERR unknown command 'HGETALL'")),
]


class TestServer(Case):
    program = RAFTKV

    def check(self, client, words, wanted):
        if isinstance(wanted, Refused):
            with self.assertRaises(Refused, msg=words) as caught:
                client(*words)
            self.assertTrue(str(caught.exception).startswith(str(wanted)),
                            caught.exception)
        else:
            self.assertEqual(client(*words), wanted, words)

    def test_one_answers_as_redis_does(self):
        server = self.cluster(1).servers[0]
        with Client(server.port) as client:
            for words, wanted in DIALOGUE:
                self.check(client, words, wanted)
            # The same at once: answers come in the order of the requests.
            for words, _ in DIALOGUE:
                client.send(*words)
            for _, wanted in DIALOGUE:
                if isinstance(wanted, Refused):
                    with self.assertRaises(Refused):
                        client.receive()
                else:
                    client.receive()

    def test_info_has_sections(self):
        server = self.cluster(1).servers[0]
        self.assertIn("redis_version", server.info())
        for names, sections in (((), "Server Raft Members Data"), (("RAFT",), "Raft"),
                                (("data", "server"), "Server Data"),
                                (("all",), "Server Raft Members Data")):
            self.assertEqual(re.findall(r"# (\w+)", server.ask("INFO", *names)),
                             sections.split())

    def test_three_lose_nothing_when_the_leader_is_killed(self):
        cluster = self.cluster(3)
        for i, server in enumerate(cluster.servers):
            self.assertEqual(server.ask("INCR", "n"), i + 1)
        old = cluster.leader()
        old.end()
        others = [server for server in cluster.servers if server is not old]
        self.assertEqual(others[0].ask("INCR", "n"), 4)
        self.assertEqual(others[1].ask("GET", "n"), "4")
        old.start()
        cluster.wait(lambda: old.info().get("leader", "0") != "0", "it is back")
        self.assertEqual(old.ask("GET", "n"), "4")
        self.assertEqual(old.ask("INCR", "n"), 5)

    def test_all_start_again_with_what_they_had(self):
        cluster = self.cluster(3)
        cluster.servers[1].ask("SET", "x", "kept")
        for server in cluster.servers:
            server.end()
        for server in cluster.servers:
            server.start()
        self.assertEqual(cluster.leader().ask("GET", "x"), "kept")

    def test_servers_come_and_go(self):
        cluster = self.cluster(3)
        cluster.servers[0].ask("SET", "x", "1")
        fourth = cluster.add()
        self.assertEqual(fourth.ask("GET", "x"), "1")
        cluster.wait(lambda: cluster.kinds() == ["voter"] * 4, "it is a voter")
        # The leader hands over, so there is no election to wait for.
        old = cluster.leader()
        old.check_end(old.end(signal.SIGTERM))
        cluster.leader()
        number = cluster.servers.index(old) + 1
        address = f"127.0.0.1:{cluster.leader().port}"
        subprocess.run([RAFTKV, "remove", str(number), address], check=True,
                       stdout=subprocess.DEVNULL)
        cluster.wait(lambda: cluster.kinds() == ["voter"] * 3, "it is removed")
        old.start()
        self.assertEqual(old.process.wait(60), 0)
        self.assertIn("was removed from the cluster", old.stderr())
        # Its folder is of no more use, and its number is not given again.
        old.folder = old.folder.with_name("new")
        old.start("--join", address)
        cluster.wait(lambda: cluster.kinds() == ["voter"] * 4, "it is a new one")
        self.assertEqual(old.info()["server"], "5")

    def recover(self, server, *options):
        return self.raftkv("recover", server.folder, *options)

    def test_one_goes_on_when_a_majority_is_lost(self):
        cluster = self.cluster(3)
        lost, behind, last = cluster.servers
        lost.ask("SET", "x", "1")
        behind.end()
        self.assertEqual(last.ask("INCR", "x"), 2)
        in_use = self.recover(last)
        self.assertEqual(in_use.returncode, 1)
        self.assertIn("another process uses the folder", in_use.stderr)
        last.end()
        lost.end()
        ends = []
        for server in (behind, last):
            printed = re.fullmatch(r"The data of server \d end in term (\d+) with entry "
                                   r"(\d+)\.\n", self.recover(server).stdout)
            ends.append(tuple(map(int, printed.groups())))
        self.assertLess(*ends)
        self.assertEqual(self.recover(last, "--alone").returncode, 0)
        last.start()
        cluster.wait(lambda: last.info().get("role") == "leader", "it leads")
        self.assertEqual(last.ask("INCR", "x"), 3)
        cluster.wait(lambda: cluster.kinds() == ["voter"], "the others are out")
        # One of the old cluster is not let in, but may come with a new folder.
        behind.start()
        cluster.wait(lambda: "one of another cluster" in behind.stderr(),
                     "it is kept out")
        behind.end()
        behind.folder = behind.folder.with_name("new")
        behind.start("--join", f"127.0.0.1:{last.port}")
        cluster.wait(lambda: behind.info().get("leader") == "3", "it has joined")
        self.assertEqual(behind.ask("GET", "x"), "3")

    @staticmethod
    def damage(server):
        """Changes the last entry of the server's log."""
        with contextlib.closing(sqlite3.connect(server.table())) as file, file:
            file.execute("UPDATE entries SET term = term + 1 WHERE position = "
                         "(SELECT max(position) FROM entries)")

    def test_whoever_is_left_can_go_on(self):
        """Recovery works even for a removed server with a damaged log and a new
        address."""
        cluster = self.cluster(2)
        left, other = cluster.servers
        left.ask("SET", "x", "1")
        subprocess.run([RAFTKV, "remove", "1", f"127.0.0.1:{other.port}"],
                       check=True, stdout=subprocess.DEVNULL)
        self.assertEqual(left.process.wait(60), 0)
        other.end()
        self.damage(left)
        left.port = free_port()
        done = self.recover(left, "--alone", "--listen", f"127.0.0.1:{left.port}")
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        self.assertIn("has lost what came after that", done.stdout)
        self.assertIn("at the same place or later", done.stdout)
        left.start()
        cluster.servers = [left]
        cluster.wait(lambda: left.info().get("role") == "leader", "it leads")
        self.assertEqual(left.info()["member1"], f"127.0.0.1:{left.port} voter")
        new = cluster.add()
        cluster.wait(lambda: cluster.kinds() == ["voter"] * 2, "another has joined")
        self.assertEqual(new.number, 3)
        self.assertEqual(left.ask("INCR", "x"), 2)

    def test_only_a_server_with_data_can_be_recovered(self):
        empty = Server(RAFTKV, self.folder / "empty")
        self.assertEqual(self.recover(empty).returncode, 2)
        self.assertFalse(empty.folder.exists())
        empty.folder.mkdir()
        self.addCleanup(lambda: self.assertEqual(list(empty.folder.iterdir()), []))
        none = self.recover(empty, "--alone")
        self.assertEqual(none.returncode, 1)
        self.assertIn("has no data of a cluster", none.stderr)
        self.assertEqual(self.recover(empty, "--all").returncode, 2)

    def test_a_folder_has_one_server(self):
        first = self.cluster(1).servers[0]
        second = Server(RAFTKV, first.folder)
        self.assertEqual(second.start().process.wait(60), 1)
        self.assertIn("another process uses the folder", second.stderr())
        first.end()
        second.start()
        self.assertEqual(second.process.wait(60), 2)
        self.assertIn(f"belongs to the server at 127.0.0.1:{first.port}",
                      second.stderr())

    def test_broken_and_endless_requests_are_refused(self):
        server = self.cluster(1).servers[0]
        for request in (b"*1\r\n$-5\r\n", b"*x\r\n", b"*1\r\nGET\r\n",
                        b"*9999999999\r\n", b"*2\r\n$3\r\nGET\r\n$2000000000\r\n",
                        b"*1\r\n$4\r\nPINGPONG\r\n", b"x" * 100000):
            with self.subTest(request[:30]), Client(server.port) as client:
                client.socket.sendall(request)
                with self.assertRaisesRegex(Refused, "^ERR Protocol error"):
                    client.receive()
                self.assertEqual(client.file.read(), b"")
        # Ordinary ones in pieces are not broken.
        with Client(server.port) as client:
            for byte in b"*2\r\n$4\r\nPING\r\n$1\r\nx\r\nPING y\r\n":
                client.socket.sendall(bytes([byte]))
            self.assertEqual([client.receive(), client.receive()], ["x", "y"])

    def test_too_many_clients_are_reported_so(self):
        cluster = self.cluster(2)
        server = cluster.servers[0]
        server.end()
        server.start(wrapper=["prlimit", "--nofile=84:84"])
        cluster.leader()
        clients = [self.enter(Client(server.port)) for _ in range(60)]
        refused = 0
        for client in clients:
            try:
                client("PING")
            except (Refused, OSError):
                refused += 1
        self.assertGreater(refused, 30)
        # Another server still comes in.
        cluster.servers[1].end()
        cluster.servers[1].start()
        self.assertEqual(clients[0]("INCR", "n"), 1)

    def test_a_transaction_that_needs_watch_is_discarded(self):
        client = self.enter(Client(self.cluster(1).servers[0].port))
        transaction = [("MULTI",), ("INCR", "n"), ("EXEC",)]
        answers = client.pipeline([("WATCH", "n"), *transaction])
        self.assertRegex(str(answers[0]), "^ERR WATCH is not supported")
        self.assertRegex(str(answers[-1]), "^EXECABORT")
        self.assertEqual(client.pipeline(transaction)[-1], [1])
        answers = client.pipeline([("WATCH", "n"), ("UNWATCH",), *transaction])
        self.assertEqual(answers[-1], [2])

    def test_other_machines_are_kept_out(self):
        server = Server(RAFTKV, self.folder / "1")
        for address in "0.0.0.0:7001", "10.0.0.1:7001", "[::]:7001":
            done = subprocess.run([RAFTKV, "serve", server.folder, "--new",
                                   "--listen", address], capture_output=True,
                                  text=True, check=False)
            self.assertEqual(done.returncode, 2)
            self.assertIn("--trusted-network", done.stderr)

    def test_a_server_is_removed_by_its_number_only(self):
        cluster = self.cluster(2)
        address = f"127.0.0.1:{cluster.servers[0].port}"
        for word in "2.0.0.9:17053", "2,1", "2 ", "+2", "2\r\nPING", "", str(2**64 + 2):
            with self.subTest(word):
                self.assertEqual(self.raftkv("remove", word, address).returncode, 2)
                with self.assertRaisesRegex(Refused, "^ERR"):
                    cluster.servers[0].ask("RAFTKV", "REMOVE", word)
        self.assertEqual(cluster.kinds(), ["voter"] * 2)

    def test_a_server_listens_before_it_joins(self):
        cluster = self.cluster(1)
        join = "--join", f"127.0.0.1:{cluster.servers[0].port}"
        new = Server(RAFTKV, self.folder / "new")
        with socket.create_server((new.host, new.port)):
            self.assertEqual(new.start(*join).process.wait(60), 1)
        self.assertIn("cannot listen", new.stderr())
        self.assertEqual(cluster.kinds(), ["voter"])
        new.port = free_port()
        cluster.servers.append(new.start(*join))
        cluster.wait(lambda: cluster.kinds() == ["voter"] * 2, "it has joined")

    def test_a_name_is_not_an_address(self):
        folder = self.folder / "1"
        for words in (("serve", folder, "--join"), ("serve", folder, "--new", "--listen"),
                      ("serve", folder, "--new", "--advertise"), ("status",),
                      ("remove", "1")):
            with self.subTest(words):
                done = self.raftkv(*words, f"localhost:{free_port()}")
                self.assertEqual(done.returncode, 2)
                self.assertIn("not an address", done.stderr)
                self.assertFalse(folder.exists())

    def test_no_member_has_a_wildcard_as_its_address(self):
        server = self.cluster(1).servers[0]
        server.ask("SET", "x", "1")
        server.end()
        new = "serve", self.folder / "2", "--new", "--listen", f"127.0.0.1:{server.port}"
        for words in ((*new, "--advertise", "0.0.0.0:1"), (*new, "--advertise", "[::]:1"),
                      (*new, "--advertise", "[::ffff:0.0.0.0]:1"),
                      ("recover", server.folder, "--alone", "--listen", "0.0.0.0:1")):
            with self.subTest(words[-2:]):
                done = self.raftkv(*words)
                self.assertEqual(done.returncode, 2)
                self.assertIn("--advertise", done.stderr)


if __name__ == "__main__":
    unittest.main()
