#!/usr/bin/env python3
"""Tests how the key-value server raftkv opens data folders: those in earlier formats,
copies, incomplete ones, and those with unrelated files.

    test_server_folders.py RAFTKV
"""

import os
import pathlib
import shutil
import signal
import sys
import unittest

from kv_servers import Case, Server

RAFTKV = os.path.abspath(sys.argv.pop(1))
FORMATS = pathlib.Path(__file__).parents[1] / "server_formats"


class TestFolders(Case):
    program = RAFTKV

    def start(self, server, *options, **settings):
        server.start(*options, **settings)
        self.addCleanup(server.end)
        server.wait_until_it_leads()
        return server

    def from_fixture(self, name):
        """Returns a server, not yet started, on a copy of server_formats/NAME."""
        server = Server(RAFTKV, self.folder / f"format-{name}")
        shutil.copytree(FORMATS / name, server.folder)
        server.host, server.port = "127.73.75.86", 7001
        return server

    def check_refused(self, server, problem):
        done = self.raftkv("serve", server.folder)
        self.assertEqual(done.returncode, 1)
        self.assertIn(problem, done.stderr)

    def test_folders_of_all_formats_open(self):
        """Each was written by the first version that had this format: a snapshot,
        and entries after it. The second start reads what the first made of it."""
        for name in "1", "2":
            server = self.from_fixture(name)
            for number in 14, 15:
                with self.subTest(name=name, number=number):
                    self.start(server)
                    for key, value in (("text", "kept by version 1"), ("gone", None),
                                       ("empty", ""), ("late", "after the snapshot")):
                        self.assertEqual(server.ask("GET", key), value)
                    self.assertEqual(server.ask("INCR", "number"), number)
                    if name == "2":
                        self.assertEqual(server.ask("GET", "both"), "in a transaction")
                    server.end()

    def test_an_old_entry_with_huge_answers_is_applied_whole(self):
        """Format 1, and in one entry: SET k to 100 KB, 4000 times SET k y NX GET, and
        then SET k last GET and INCR after."""
        server = self.start(self.from_fixture("1-answers"))
        self.assertEqual(server.ask("GET", "k"), "last")
        self.assertEqual(server.ask("GET", "after"), "1")
        self.assertLess(server.peak_mib(), 100)

    def test_a_crash_during_the_migration_does_no_harm(self):
        """The count gets its checksum first, and the new table its name last."""
        server = self.from_fixture("1")
        with open(server.folder / "lock", "ab") as lock:
            lock.write(b"checksum")
        (server.folder / "new-table").write_text("begun")
        self.assertEqual(self.start(server).ask("INCR", "number"), 14)

    def test_commits_that_format_1_has_lost_are_missed(self):
        server = self.from_fixture("1")
        lock = server.folder / "lock"
        count = int.from_bytes(lock.read_bytes(), "little")
        lock.write_bytes((count + 100).to_bytes(8, "little"))
        self.check_refused(server, "the disk has lost the last")

    def test_closed_standard_files_are_not_used_for_others(self):
        server = self.from_fixture("2")
        self.start(server, wrapper=["sh", "-c", 'exec "$@" <&- >&- 2>&-', "sh"])
        for number in range(3):
            self.assertEqual(os.readlink(f"/proc/{server.process.pid}/fd/{number}"),
                             "/dev/null")
        self.assertEqual(server.end(signal.SIGTERM), 0)
        self.assertEqual(self.start(server).ask("GET", "number"), "13")

    def test_a_damaged_count_is_not_believed(self):
        server = self.from_fixture("2")
        lock = server.folder / "lock"
        sound = lock.read_bytes()
        for damaged in b"raftkv 1: listens on", bytes(8) + sound[8:], sound[:8], b"":
            with self.subTest(damaged):
                lock.write_bytes(damaged)
                self.check_refused(server, "the count in the file 'lock' is damaged")
        done = self.raftkv("recover", server.folder, "--alone")
        self.assertIn("may have lost what came after that", done.stdout)
        self.assertEqual(self.start(server).ask("GET", "number"), "13")

    def test_a_table_without_its_lock_is_refused(self):
        for server in self.from_fixture("2"), self.from_fixture("1"):
            (server.folder / "lock").unlink()
            for _ in range(2):  # the first attempt does not make one
                self.check_refused(server, "the file 'lock' is missing")

    def test_a_lock_without_its_table_is_refused(self):
        server = self.from_fixture("2")
        server.table().unlink()
        done = self.raftkv("serve", server.folder, "--new", "--listen",
                           f"{server.host}:{server.port}")
        self.assertEqual(done.returncode, 1)
        self.assertIn("had a table, which is missing", done.stderr)

    def test_files_of_others_stay(self):
        server = self.from_fixture("2")
        names = {"table-1.csv", "table-2.bak", "table-01", "table-1-wal.old", "table-+1",
                 "table- 1", "table-1-", "table-099", "table--1", "table-" + "9" * 30}
        for name in names:
            (server.folder / name).write_text("mine")
        self.assertEqual(self.start(server).ask("INCR", "number"), 14)
        found = {file.name for file in server.folder.iterdir()}
        self.assertEqual(found, names | {"lock", "table-6", "table-6-wal"})

    def test_a_name_is_not_taken_for_a_uri(self):
        server = Server(RAFTKV, self.folder / "log")
        server.folder = "file:d?mode=memory"
        self.start(server, "--new", cwd=self.folder).ask("SET", "x", "1")
        server.end()
        self.assertEqual(self.start(server, cwd=self.folder).ask("GET", "x"), "1")

    def test_a_backup_is_restored_as_the_manual_says(self):
        cluster = self.cluster(2)
        server = cluster.servers[1]
        server.ask("SET", "x", "1")
        server.end(signal.SIGTERM)
        copy = Server(RAFTKV, self.folder / "copy")
        shutil.copytree(server.folder, copy.folder)
        done = self.raftkv("recover", copy.folder, "--alone", "--listen",
                           f"127.0.0.1:{copy.port}")
        self.assertEqual(done.returncode, 0)
        self.assertEqual(self.start(copy).ask("INCR", "x"), 2)


if __name__ == "__main__":
    unittest.main()
