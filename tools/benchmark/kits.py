"""Benchmarks kits in runs and steps per second."""

import json
import os
import shlex
import shutil
import subprocess
import sys
from typing import Any

from . import runs
from .kit_cost import cost_of_a_run
from .section import Job, Section
from .table import number, table, times, whole

Json = dict[str, Any]

# Parts of scenarios. They use only keys that every release knows, for comparisons.
CLUSTER = {  # the nodes and the clients' workload
    "nodes": {"one_of": [5, 4, 3]},
    "workload": {"clients": 3, "rate": "60/s", "keys": 2, "sessions": False},
}
SPLITS = {  # a recurring partition that cuts off the leader
    "partition": [["minority with leader"], ["rest"]],
    "every": {"exponential": "700ms"},
    "for": {"exponential": "500ms"},
}
CRASHES = {  # a recurring crash of a random node
    "crash": "a node",
    "every": {"exponential": "400ms"},
    "for": {"uniform": ["1ms", "200ms"]},
}

# By title: a scenario's JSON members, and how many seeds are run.
SCENARIOS: dict[str, tuple[Json, int]] = {
    "partitions, 5 s": ({"duration": "5s", "nemeses": [SPLITS]}, 10),
    "crashes, 1 s": ({"duration": "1s", "nemeses": [CRASHES]}, 40),
}

HEADS = ["", "steps", "steps/s", "runs per processor second"]  # column headings


def nodes_for(job: Job, raftsim: str, name: str) -> dict[str, str]:
    """Returns --node values by title for the program `raftsim`, whose `name` is "own"
    (this build) or "other" (the one to compare with)."""
    template = os.path.join(job.bench.folder, f"template-of-{name}.py")
    with open(template, "w", encoding="utf-8") as file:
        subprocess.run([raftsim, "help", "template"], stdout=file, check=False)
    tests = os.path.join(job.bench.source, "tests")
    nodes = {
        "template": shlex.join([sys.executable, template]),
        "Python kit": shlex.join([sys.executable, f"{tests}/python/threaded.py"]),
        "lab": f"{tests}/nodes/lab",
    }
    native = os.path.join(os.path.dirname(raftsim), "../tests/nodes/native")
    if os.path.exists(f"{native}/server"):
        nodes["native kit"] = f"{native}/with_state.json"
    if shutil.which("etcd") is not None and name == "own":
        nodes["etcd"] = "etcd-server"
        if shutil.which("etcd-client") is not None:
            nodes["etcd with its client"] = "etcd-with-client"
    return nodes


def metrics(reported: list[Json]) -> tuple[int, float, float]:
    """Returns the steps, best steps/s and best runs per CPU second of repeated runs."""
    results = [json.loads(line) for line in reported[0]["output"].splitlines()]
    steps = sum(result["steps"] for result in results)
    return (steps, steps * 1e9 / min(run["wall_ns"] for run in reported),
            len(results) * 1e9 / min(run["processor_ns"] for run in reported))


def row_of(title: str, own: list[Json], other: list[Json] | None) -> list[str]:
    """Returns a table row of this build's timings, with ratios to `other`, if any."""
    steps, *rates = metrics(own)
    cells = [number(rate) for rate in rates]
    if other is not None:
        cells = [f"{cell} ({times(rate / theirs)})"
                 for cell, rate, theirs in zip(cells, rates, metrics(other)[1:])]
    return [title, whole(steps), *cells]


def kits(job: Job) -> Section:
    """Measures each kit, and compares it with `job.against`, another raftsim, if set."""
    commands = {"own": job.bench.program("raftsim")}
    if job.against is not None:
        commands["other"] = job.against
    nodes = {name: nodes_for(job, path, name) for name, path in commands.items()}
    cases, titles = [], []
    for kind in nodes["own"]:
        for scenario, (keys, n_seeds) in SCENARIOS.items():
            path = job.bench.scenario(scenario, **CLUSTER, **keys)
            titles.append(f"{kind}: {scenario}")
            for name, raftsim in commands.items():
                if kind not in nodes[name]:
                    continue
                command = [raftsim, "run", path, "--json", "--portable", "--node",
                           nodes[name][kind], "--seeds"]
                # This run fills the caches of Go's builds and of Python's bytecode.
                runs.run(runs.Case(titles[-1], [*command, "1..1"], None, True))
                command.append(f"1..{job.amount(n_seeds)}")
                cases.append(runs.Case(f"{titles[-1]}, {name}", command, None, True))
    reported, _ = job.run("kits", cases)
    rows = [row_of(title, reported[f"{title}, own"], reported.get(f"{title}, other"))
            for title in titles]
    text = (
        "`raftsim run --portable` with 3 to 5 nodes and 60 commands a second. The time "
        "is that of the whole command, with the starts of all processes. Steps are "
        "counted by the wall clock, so the machine has to be idle. etcd has rows "
        "if it is on the `PATH`, and more if `etcd-client` is too."
    )
    if job.against is not None:
        text += (" Brackets hold the ratio to the other raftsim. That may need other "
                 "steps for the same run, so compare the runs too.")
    return Section("Programs and kits", f"{text}\n\n{table(HEADS, rows)}\n\n"
                   + cost_of_a_run(job, commands))
