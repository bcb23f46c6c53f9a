#!/usr/bin/env python3
"""Measures the peak memory and disk use of three raftkv key-value servers when
the cluster is full: 64 MiB of values of 500 KB, overwritten, and then a restart.

    kv_footprint.py RAFTKV [WRITES]
"""

import contextlib
import sys
import tempfile
import time

from kv_servers import Client, Cluster, Refused

# The number of values of 500 KB that fill the cluster.
KEYS = 134


def disk_mib(folder):
    size = 0
    for file in folder.iterdir():
        with contextlib.suppress(FileNotFoundError):
            size += file.stat().st_size
    return size >> 20


def main():
    writes = int(sys.argv[2]) if len(sys.argv) > 2 else 1200
    disks = [0, 0, 0]
    with tempfile.TemporaryDirectory() as folder, Cluster(sys.argv[1], folder) as cluster:
        servers = cluster.servers

        def look():
            disks[:] = [max(most, disk_mib(server.folder))
                        for most, server in zip(disks, servers)]

        def report(when):
            print(f"{when}: memory {[server.peak_mib() for server in servers]} MiB, "
                  f"disk {disks} MiB")

        with Client(servers[0].port) as client:
            for n in range(KEYS + writes):
                with contextlib.suppress(Refused):
                    client("SET", n % KEYS, "x" * 500000)
                look()
        report("serving")
        for server in servers:
            server.end()
            server.start()
        for _ in range(250):  # INFO would block while a server copies its table
            look()
            time.sleep(0.02)
        cluster.wait(lambda: all(server.info().get("keys") == str(KEYS)
                                 for server in servers), "all have started again")
        report("starting")


if __name__ == "__main__":
    main()
