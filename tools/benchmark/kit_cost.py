"""Measures what one run costs in each kit, and how much of that is the Raft's own."""

import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable
from typing import Any, NamedTuple

from . import runs
from .section import Job
from .table import number, table, times

Json = dict[str, Any]
Frame = tuple[int, str]  # an address, and its function

# Three nodes with steady clients, five crashes and one partition.
WORK = {
    "nodes": 3,
    "duration": "3500ms",
    "workload": {"clients": 3, "rate": "30/s", "keys": 2, "sessions": False,
                 "operations": {"set": 1}},
    "faults": [
        {"at": "600ms", "crash": "a follower", "for": "200ms"},
        {"at": "1s", "crash": "leader", "for": "300ms"},
        {"at": "1800ms", "isolate": "leader", "for": "500ms"},
        {"at": "2700ms", "crash": "all", "for": "50ms"},
    ],
}

PROGRAM_END = 0x2a << 40  # The native kit loads a server below this address.
LINUX_BEGIN = 1 << 63
LAB_MODULE = "6.5840/"  # how the names of the functions of the lab's example begin


class Subject(NamedTuple):
    node: str  # the value of --node
    n_runs: int
    # Tells from a sample's stack, innermost first, whether the Raft itself was running.
    # It is None if the stacks do not show that.
    is_own: Callable[[list[Frame]], bool] | None
    needs_callers: bool = False


def is_in_server(stack: list[Frame]) -> bool:
    return stack[0][0] < PROGRAM_END


def is_in_lab(stack: list[Frame]) -> bool:
    """Counts the libraries that the Raft calls, but not the kit's code."""
    owners = (name for _, name in stack if name.startswith((LAB_MODULE, "raftsim")))
    return stack[0][0] < LINUX_BEGIN and next(owners, "").startswith(LAB_MODULE)


def subjects(job: Job) -> dict[str, Subject]:
    source = job.bench.source
    example = f"{source}/tools/nodes/python/example/my_node.py"
    found = {
        "the tutorial's Raft": Subject(shlex.join([sys.executable, example]), 10, None),
        "the lab's example": Subject(f"{source}/tests/nodes/lab/raft", 30, is_in_lab,
                                     needs_callers=True),
    }
    native = os.path.join(job.bench.build, "tests/nodes/native")
    if os.path.exists(f"{native}/server"):
        found["the native example"] = Subject(f"{native}/with_state.json", 20,
                                              is_in_server)
    if shutil.which("etcd") is not None:
        found["etcd"] = Subject("etcd-server", 3, is_in_server)
    return found


def own_share(job: Job, subject: Subject, command: list[str]) -> str:
    """Returns the share of perf's samples in the Raft's own code, if that is known."""
    data = os.path.join(job.bench.folder, "perf.data")
    record = ["perf", "record", "-q", "-e", "cpu-clock", "-o", data,
              *["-g"] * subject.needs_callers, *command]
    if subject.is_own is None or shutil.which("perf") is None or subprocess.run(
            record, capture_output=True, check=False).returncode != 0:
        return "not measured"
    text = subprocess.run(["perf", "script", "-i", data, "-F", "ip,sym"], text=True,
                          capture_output=True, check=False).stdout
    samples = text.split("\n\n") if subject.needs_callers else text.splitlines()
    stacks = [[(int(address, 16), name)
               for address, name in re.findall(r"([0-9a-f]+) (.*)", sample)]
              for sample in samples if sample.strip()]
    return f"{sum(map(subject.is_own, stacks)) / len(stacks):.0%}"


def ms_a_run(reported: dict[str, list[Json]], title: str, n_runs: int) -> float:
    """Leaves out the first run, which includes the start of the command."""
    few, many = (min(run["processor_ns"] for run in reported[f"{title}, {count}"])
                 for count in (1, 1 + n_runs))
    return float(many - few) / n_runs / 1e6


def cost_of_a_run(job: Job, commands: dict[str, str]) -> str:
    """Returns a table with its method. `commands` has "own", and perhaps "other"."""
    path = job.bench.scenario("a fixed piece of work", **WORK)

    def command(name: str, subject: Subject, n_runs: int) -> list[str]:
        return [commands[name], "run", path, "--json", "--portable", "--node",
                subject.node, "--seeds", f"1..{n_runs}"]

    measured = {title: subject._replace(n_runs=max(job.amount(subject.n_runs), 1))
                for title, subject in subjects(job).items()}
    cases = [runs.Case(f"{title}, {name}, {count}", command(name, subject, count), None,
                       True)
             for title, subject in measured.items() for name in commands
             for count in (1, 1 + subject.n_runs)]
    reported, _ = job.run("cost of a run", cases)
    rows = []
    for title, subject in measured.items():
        own, *others = (ms_a_run(reported, f"{title}, {name}", subject.n_runs)
                        for name in commands)
        ratios = "".join(f" ({times(own / other)})" for other in others)
        rows.append([title, number(own) + ratios,
                     own_share(job, subject, command("own", subject, subject.n_runs))])
    return ("One run of three nodes with five crashes and a partition, without the start "
            "of the command. `perf` measures the share of the Raft's own code, with its "
            "libraries and without Linux. It cannot tell a Raft in Python from its kit."
            f"\n\n{table(['', 'processor ms a run', 'own code'], rows)}")
