"""The profile: instructions by folder of the source."""

import os

from . import callgrind, runs
from .cases import part
from .groups import SKIP
from .section import Section
from .table import percent, table, whole

STEPS = 50000


def profile(job):
    bench = job.bench
    first = os.path.join(bench.source, "tests", "benchmark", "swarm.json")
    kinds = {
        "3 nodes, steady": (bench.loaded(3, "steady"), part(SKIP, STEPS)),
        "`swarm`, 30 seeds": (bench.shipped("swarm"), ["--seeds", "30"]),
        "`swarm` of 7f2cc16, 100 seeds": (first, ["--seeds", "100"]),
    }
    cases = [
        bench.measure(name, scenario, options, options)
        for name, (scenario, options) in kinds.items()
    ]
    found = runs.counted(cases, job.progress, "profile")
    areas = {name: callgrind.by_area(found[name].by_file, bench.source) for name in kinds}
    every = {area for costs in areas.values() for area in costs}

    def row(title, cost_of):
        return [title] + [
            f"{whole(cost_of(name) / counted.told['steps'])} "
            f"({percent(cost_of(name) / counted.instructions)})"
            for name, counted in found.items()
        ]

    rows = [row(area, lambda name: areas[name][area]) for area in sorted(every)]
    rows.append(row("**all**", lambda name: found[name].instructions))
    text = (
        "Instructions per step by folder of the source, and their share. Inlined code "
        "counts for the file in which it is written. The swarms are whole runs, from the "
        "scenario's text to the summary.\n\n"
    )
    return Section("Profile", text + table(["", *kinds], rows))
