#!/usr/bin/env python3
"""Checks the throughput of replication over a grid of settings, in virtual time.

    pace.py [--whole] [--table] RAFTSIM NODE [RELEASE...]

NODE and each RELEASE are words for --node. In every cell of the grid, NODE has to

- meet the scenario's expectations, which include Progress,
- commit its share (see least_share()) of what link and disk allow, and
- commit at least 90% of what each RELEASE does.

Without --whole, every 19th cell is run. --table prints all of them.
"""

import argparse
import itertools
import json
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

MIN_RATIO_TO_RELEASE = 0.9
CLIENTS = 16
OVERHEAD_BYTES = 128  # a message with one entry adds this, its key included
DELAY_S = 0.003  # between servers, one way: 1 to 5 ms
CLIENT_DELAY_S = 0.0005
COMMITS = 600  # a run lasts as long as link and disk need for this many
SEEDS = 3
MORE_SEEDS = 30  # to retry a cell that looks bad: a lossy run varies by 20%


class Cell(NamedTuple):
    """One combination of settings in the grid."""

    value_bytes: int
    message_bytes: int
    values_per_s: int  # that a link carries; 0: any number
    fifo: bool
    loss_percent: int
    fsync_ms: int

    def allowed_per_s(self):
        """Returns the commits per second that the link and the disk allow.

        Each client waits for a round trip and a write; so does a full window."""
        round_s = 2 * DELAY_S + self.fsync_ms / 1000
        by_disk = CLIENTS / (round_s + 2 * CLIENT_DELAY_S)
        return min(by_disk, self.values_per_s or by_disk)

    def duration_s(self):
        return COMMITS / self.allowed_per_s()

    def least_share(self):
        """Returns the fraction of allowed_per_s() that a node has to reach.

        A follower drops what comes after a gap, so each message that is lost or
        overtaken costs those behind it. On a narrow link only heartbeats overtake."""
        if self.values_per_s == NARROW_VALUES_PER_S:
            return {0: 0.9, 1: 0.75, 5: 0.5}[self.loss_percent]
        if self.fifo:
            return {0: 0.5, 1: 0.4, 5: 0.25}[self.loss_percent]
        return 0.08

    def scenario(self):
        network = {"fifo": self.fifo, "drop": f"{self.loss_percent}%"}
        if self.values_per_s:
            size = self.value_bytes + OVERHEAD_BYTES
            network["bandwidth"] = f"{self.values_per_s * size}B/s"
        return {
            "description": "A cell of the grid.",
            "duration": f"{round(1000 * self.duration_s()) + START_MS}ms",
            "raft": {
                "max_bytes_per_message": self.message_bytes,
                "election_timeout": "1s",
                "heartbeat_interval": "100ms",
            },
            "network": network,
            "disk": {"fsync": f"{self.fsync_ms}ms"},
            "workload": {
                "clients": CLIENTS,
                "rate": "max",
                "value_bytes": self.value_bytes,
                "timeout": "10s",
                "operations": {"set": 1},
                "start": f"{START_MS}ms",
            },
            "faults": [{"at": "0s", "expire_timer": 1}],
        }


NARROW_VALUES_PER_S = 50
START_MS = 4000  # a leader is elected by then, also over a lossy link
SIZES = (
    (256, 256), (256, 65536), (4096, 1024), (4096, 4096), (4096, 65536),
    (65536, 16384), (65536, 65536),
)
GRID = [
    Cell(*sizes, *rest)
    for sizes in SIZES
    for rest in itertools.product(
        (NARROW_VALUES_PER_S, 500, 0), (True, False), (0, 1, 5), (1, 20)
    )
]


def share_of(raftsim, node, cell, seeds):
    """Returns the node's share of the allowed commits, and its failed runs."""
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(cell.scenario(), file)
        file.flush()
        done = subprocess.run(
            [raftsim, "run", file.name, "--json", f"--seeds=1..{seeds}", "--node", node],
            stdout=subprocess.PIPE, check=False,
        )
    runs = [json.loads(line) for line in done.stdout.splitlines()]
    if len(runs) != seeds:
        sys.exit(f"{node}, {cell}: {len(runs)} of {seeds} runs")
    failed = sum(run["verdict"] != "as_expected" for run in runs)
    commits = sum(run["proposals_answered"] - CLIENTS for run in runs)
    return commits / seeds / COMMITS, failed


def check_cell(raftsim, nodes, cell):
    """Returns the shares of all nodes, and what is wrong with the first."""
    for seeds in SEEDS, MORE_SEEDS:
        results = [share_of(raftsim, node, cell, seeds) for node in nodes]
        shares = [share for share, _ in results]
        if results[0][1] > 0:
            return shares, f"{results[0][1]} runs failed"
        problem = ""
        if shares[0] < cell.least_share():
            problem = f"below its share of {cell.least_share()}"
        elif shares[0] < MIN_RATIO_TO_RELEASE * max(shares):
            problem = "below a release"
        if not problem:
            break
    return shares, problem


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--whole", action="store_true")
    parser.add_argument("--table", action="store_true")
    parser.add_argument("raftsim")
    parser.add_argument("nodes", nargs="+")
    options = parser.parse_args()
    cells = GRID if options.whole else GRID[::19]
    bad = 0
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        verdicts = pool.map(
            lambda cell: check_cell(options.raftsim, options.nodes, cell), cells
        )
        for cell, (shares, problem) in zip(cells, verdicts):
            bad += bool(problem)
            if problem or options.table:
                print(*cell, "|", *(f"{share:.2f}" for share in shares), problem)
    print(f"{len(cells)} cells, {bad} wrong")
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main())
