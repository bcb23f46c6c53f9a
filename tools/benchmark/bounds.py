"""What bounds a step: the node alone, and how much code a step goes through."""

import os

from . import callgrind, runs
from .cases import part
from .groups import SKIP
from .runs import figure
from .section import Section, ns_a_step
from .table import number, spread, table

ALONE = "raft/ alone, {} nodes"


def _events(job, cases):
    if not job.counts:
        return {}
    job.progress.say(f"bounds: looking at caches and jumps, {len(cases)} runs")
    return callgrind.for_all(
        callgrind.count_events,
        {case.name: case.counted for case in cases},
        os.cpu_count() or 1,
    )


def _row(name, told, events):
    """Of a case: times, and what callgrind saw of a smaller part of it."""
    row = [name, spread(runs.ns_a(told, "steps")), number(runs.rate(told, "commits").middle)]
    if events is None:
        return [*row, "-", "-", "-", "-"]
    counted, seen = events
    instructions = seen["Ir"] / counted["steps"]
    return [
        *row,
        number(instructions),
        number(instructions / figure(map(ns_a_step, told)).middle),
        number(seen["I1mr"] / counted["steps"]),
        number((seen["Bcm"] + seen["Bim"]) / counted["steps"]),
    ]


def bounds(job):
    steps = part(SKIP, job.amount(300000)), part(SKIP, 20000)
    cases = [
        job.bench.alone(ALONE.format(n), n, job.amount(300000), 3000) for n in (3, 5)
    ]
    for load in "idle", "steady":
        for n in 3, 5:
            scenario = job.bench.loaded(n, load)
            cases.append(job.bench.measure(f"{n} nodes, {load}", scenario, *steps))
    told = runs.interleaved(cases, job.repeats, job.progress, "bounds")
    events = _events(job, cases)
    heads = ["", "ns per step", "commits/s", "instructions per step", "per ns"]
    heads += ["instruction cache misses", "branch misses"]
    rows = [
        _row(case.name, told[case.name], events.get(case.name)) for case in cases
    ]
    text = (
        "In the first two rows, the nodes pass each other their encoded messages, with 8 "
        "commands in flight, and nothing is simulated or checked. The other rows are "
        "whole steps of the simulator. The misses are per step, on the simple processor "
        "that callgrind simulates, with an instruction cache of 32 KiB.\n\n"
        + table(heads, rows)
    )
    return Section("The library alone, caches and branches", text)
