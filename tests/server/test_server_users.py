#!/usr/bin/env python3
"""Tests that raftkv keeps out the other users of its machine. They need root, which
can make a socket for another user.

    test_server_users.py RAFTKV
"""

import contextlib
import os
import shutil
import signal
import socket
import subprocess
import sys
import unittest

from kv_servers import Case, Client, Cluster, Refused, Server, request

RAFTKV = sys.argv.pop(1)
OTHER, THIRD = 65534, 65533


@contextlib.contextmanager
def as_user(user):
    """Sockets that are made meanwhile belong to this user."""
    os.seteuid(user)
    try:
        yield
    finally:
        os.seteuid(0)


def connect(user, port, host="127.0.0.1"):
    with as_user(user):
        return Client(port, host.encode())


@unittest.skipUnless(os.geteuid() == 0, "only root can act as another user")
class Users(Case):
    program = RAFTKV

    def start(self, listen, *options):
        server = Server(RAFTKV, self.folder / "1")
        server.host = listen
        server.start("--new", *options)
        self.addCleanup(server.end)
        server.host = listen.strip("[]")
        server.wait_until_it_leads()
        server.ask("SET", "k", "secret")
        return server

    def check_kept_out(self, server, host):
        for words in ("GET", "k"), ("DEL", "k"), ("INFO",), ("RAFTKV", "LINK", 1):
            with connect(OTHER, server.port, host) as client:
                client.send(*words)
                with self.assertRaisesRegex(Refused, "another user.*--trusted-network"):
                    client.receive()
        with Client(server.port, host) as client:
            self.assertEqual(client("GET", "k"), "secret")

    def test_another_user_is_kept_out(self):
        self.check_kept_out(self.start("127.0.0.2"), "127.0.0.2")

    @unittest.skipUnless(os.path.exists("/proc/net/if_inet6"), "there is no IPv6")
    def test_another_user_is_kept_out_over_ipv6(self):
        self.check_kept_out(self.start("[::1]"), "::1")

    @unittest.skipUnless(os.path.exists("/proc/net/if_inet6"), "there is no IPv6")
    def test_another_user_is_kept_out_with_a_mapped_address(self):
        self.check_kept_out(self.start("127.0.0.1"), "::ffff:127.0.0.1")

    def test_a_socket_that_is_closed_already_does_not_count_as_roots(self):
        server = self.start("127.0.0.1")
        server.process.send_signal(signal.SIGSTOP)
        with connect(OTHER, server.port) as client:
            client.socket.sendall(request("DEL", "k"))
        server.process.send_signal(signal.SIGCONT)
        for _ in range(2):  # The first may overtake the deletion.
            self.assertEqual(server.ask("GET", "k"), "secret")

    def test_a_trusted_network_admits_another_user(self):
        server = self.start("127.0.0.1", "--trusted-network")
        with connect(OTHER, server.port) as client:
            self.assertEqual(client("GET", "k"), "secret")

    def test_the_own_user_and_root_get_in(self):
        os.chown(self.folder, OTHER, OTHER)
        server = Server(shutil.copy(RAFTKV, self.folder), self.folder / "1")
        self.addCleanup(server.start("--new", user=OTHER).end)
        server.wait_until_it_leads()
        with connect(OTHER, server.port) as client:
            self.assertEqual(client("INCR", "n"), 1)
        with connect(THIRD, server.port) as client:
            self.assertRaisesRegex(Refused, "another user", client, "INCR", "n")

    def test_another_user_cannot_pose_as_a_server_that_is_down(self):
        first, second = self.cluster(2).servers
        second.end()
        with as_user(OTHER):
            listener = socket.create_server(("127.0.0.1", second.port))
            link, _ = listener.accept()
        with listener, link:
            link.sendall(b"-GONE server 1 was removed from the cluster\r\n")
            Cluster.wait(lambda: "another user" in first.stderr()
                         or first.process.poll() is not None, "it has read that")
        self.assertEqual(first.ask("PING"), "PONG")

    def test_a_server_does_not_join_that_of_another_user(self):
        os.chown(self.folder, OTHER, OTHER)
        other = Server(shutil.copy(RAFTKV, self.folder), self.folder / "1")
        self.addCleanup(other.start("--new", user=OTHER).end)
        other.wait_until_it_leads()
        joined = subprocess.run(
            [RAFTKV, "serve", self.folder / "2", "--listen", f"127.0.0.2:{other.port}",
             "--join", f"127.0.0.1:{other.port}"],
            capture_output=True, text=True, timeout=60, check=False)
        self.assertIn("another user", joined.stderr)
        self.assertNotEqual(joined.returncode, 0)


if __name__ == "__main__":
    unittest.main()
