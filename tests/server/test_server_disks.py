#!/usr/bin/env python3
"""Tests the key-value server raftkv on disks that fail, fill up, hang or corrupt data.

    test_server_disks.py RAFTKV FAILING_DISK.so
"""

import os
import pathlib
import signal
import sys
import tempfile
import time
import unittest

from kv_servers import Client, Cluster, Refused

RAFTKV, FAILING_DISK = sys.argv[1:3]
del sys.argv[1:3]


class TestDisks(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.fault = self.folder / "fault"

    def cluster(self, count):
        cluster = Cluster(RAFTKV, self.folder, count)
        self.addCleanup(cluster.__exit__)
        return cluster

    def on_failing_disk(self, cluster, server):
        """Restarts a server on a disk whose failure the file self.fault selects."""
        server.end()
        server.start(env=dict(os.environ, LD_PRELOAD=FAILING_DISK,
                              FAILING_DISK=str(self.fault)))
        cluster.wait(lambda: server.info().get("leader", "0") != "0", "it is back")
        return server

    @staticmethod
    def table(server):
        """Returns the N of the server's table-N."""
        return max(int(file.name.split("-")[1])
                   for file in server.folder.glob("table-*"))

    def test_after_a_failed_sync_all_is_in_a_new_file(self):
        cluster = self.cluster(1)
        server = self.on_failing_disk(cluster, cluster.servers[0])
        client = Client(server.port)
        self.addCleanup(client.close)
        for n in range(1, 4):
            table = self.table(server)
            self.assertEqual(client("SET", "x", n), "OK")
            self.fault.write_text("error")
            with self.assertRaisesRegex(Refused, "^UNKNOWN .*disk"):
                client("SET", "y", n)
            self.assertEqual(client("GET", "x"), str(n))
            self.assertEqual(self.table(server), table + 1)
            self.assertIn("the disk has failed: cannot write", server.stderr())

    def test_a_full_disk_stops_one_server_only(self):
        cluster = self.cluster(3)
        server = self.on_failing_disk(cluster, cluster.leader())
        self.fault.write_text("full")
        other = cluster.servers[cluster.servers[0] is server]
        self.assertEqual(other.ask("SET", "x", "1"), "OK")
        cluster.wait(lambda: server.info()["disk"].startswith("failed"), "it is seen")
        self.assertIn("full", server.info()["disk"])
        self.assertEqual(other.ask("SET", "x", "2"), "OK")
        self.fault.unlink()
        cluster.wait(lambda: server.info()["disk"] == "ok", "it goes on")
        self.assertEqual(server.ask("GET", "x"), "2")

    def test_a_leader_whose_disk_hangs_gives_way(self):
        cluster = self.cluster(3)
        server = self.on_failing_disk(cluster, cluster.servers[0])
        while cluster.leader() is not server:
            cluster.leader().end(signal.SIGTERM)
            for each in cluster.servers:
                if each.process.poll() is not None:
                    each.start()
            time.sleep(0.2)
        self.fault.write_text("hang")
        other = cluster.servers[1]
        self.assertEqual(other.ask("SET", "x", "1"), "OK")
        cluster.wait(lambda: other.info()["leader"] != "1", "another one leads")
        self.assertEqual(other.ask("SET", "x", "2"), "OK")
        cluster.wait(lambda: server.info()["disk"].startswith("busy"), "it is seen")
        self.fault.unlink()
        cluster.wait(lambda: server.info()["disk"] == "ok", "it goes on")
        self.assertEqual(server.ask("GET", "x"), "2")

    def test_what_the_disk_changed_is_not_believed(self):
        """Corruption is detected in the database, and in its write-ahead log, where
        SQLite would silently drop the rest."""
        for name, problem in (("", "has changed or lost"), ("-wal", "lost the last")):
            with self.subTest(name), tempfile.TemporaryDirectory() as folder:
                with Cluster(RAFTKV, folder, 1) as cluster:
                    server = cluster.servers[0]
                    server.ask("SET", "x", "MARK" * 5000)
                    if not name:
                        server.end()
                        server.start()
                        cluster.leader()
                    for n in range(20):
                        server.ask("SET", "y", n)
                    server.end()
                    path = server.folder / f"table-{self.table(server)}{name}"
                    content = path.read_bytes()
                    self.assertIn(b"MARKMARK", content)
                    path.write_bytes(content.replace(b"MARKMARK", b"MARKmARK"))
                    server.start()
                    self.assertEqual(server.process.wait(60), 1)
                    self.assertIn(problem, server.stderr())


if __name__ == "__main__":
    unittest.main()
