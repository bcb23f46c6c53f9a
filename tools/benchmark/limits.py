"""Benchmarks the raft/ library with large data, narrow links and slow disks."""

from __future__ import annotations

from . import runs
from .section import Job, Section
from .table import number, size, spread, table

MIB = 1024  # one MiB in KiB, the unit of the sizes in CASES

# A title, and the arguments of limits.c: snapshot KiB, command KiB, Mbit/s, fsync us.
CASES = [
    ("commands of 1 KiB", (MIB, 1, 1000, 1000)),
    ("an image of 1 GiB, 10 Gbit/s", (1024 * MIB, 1, 10000, 1000)),
    ("an image of 64 MiB, 100 Mbit/s", (64 * MIB, 1, 100, 1000)),
    ("commands of 1 MiB, 100 Mbit/s", (MIB, MIB, 100, 1000)),
    ("commands of 16 MiB, 100 Mbit/s", (MIB, 16 * MIB, 100, 1000)),
    ("an fsync of 10 ms", (MIB, 1, 1000, 10000)),
    ("an fsync of 100 ms", (MIB, 1, 1000, 100000)),
    ("an fsync of 400 ms", (MIB, 1, 1000, 400000)),
]


def limits(job: Job) -> Section:
    """Runs the program limits.c for each case, and returns the report's section."""
    program = job.bench.program("limits")
    cases = [
        runs.Case(name, [program, *map(str, options)], None, False)
        for name, options in CASES
    ]
    reported, _ = job.run("limits", cases)
    rows = []
    for name, (image, command, _, _) in CASES:
        first = reported[name][0]  # all but `longest` are in virtual time
        longest = runs.figure(run["longest_step_ns"] / 1e6 for run in reported[name])
        rows.append(
            [
                name,
                spread(longest),
                number(first["busy_command_us"] / 1e6),
                number(first["caught_up_us"] / 1e6),
                number(first["sent_bytes"] / 1024 / (image + 20 * command)),
                size(first["most_bytes"]),
                first["terms"],
            ]
        )
    heads = ["", "longest step, ms", "s per command", "s to catch up"]
    heads += ["sent / needed", "memory per node", "elections"]
    text = (
        "Three servers of `raft/` with the settings that `raft/raft.h` suggests, without "
        "the simulator. One was down, and needs the snapshot's image and ten more "
        "commands, while clients send one command after the other. Large messages share "
        "a connection, small ones have another. The longest step is in real time (the "
        "median of the runs); all other times are virtual. The bytes needed are the "
        "image for one follower and ten commands for two. The memory holds the image and "
        "all commands that no snapshot has replaced.\n\n"
    )
    return Section("Large data and slow disks", text + table(heads, rows))
