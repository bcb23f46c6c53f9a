"""The groups of measurements: each makes a section of the output."""

import json
import os
import shlex
import subprocess
import sys

from . import callgrind, runs
from .cases import LOADS, NODES, part
from .runs import figure
from .section import Section, per_step
from .table import size, spread, table, times, whole

SKIP = ["--skip-steps", "20000"]


# --- nodes and loads ------------------------------------------------------------


def nodes(job):
    cases = []
    for load in LOADS:
        for n in NODES:
            steps = job.amount(100000 if load == "saturating" and n > 9 else 300000)
            cases.append(
                job.bench.measure(
                    f"{load} {n}",
                    job.bench.loaded(n, load),
                    part(SKIP, steps),
                )
            )
    told, _ = job.run("nodes", cases)
    rows = [
        [n]
        + [spread(runs.rate(told[f"{load} {n}"], "steps")) for load in LOADS]
        + [size(told[f"steady {n}"][0]["skipped_heap_bytes"] / n)]
        for n in NODES
    ]
    text = (
        "Steps per second without faults. Idle: no clients. Steady: 8 clients, together "
        "1000 commands per second. Saturating: 256 clients, each always with a command "
        "in flight. The memory is that of the whole steady run after 20,000 steps, "
        "checks and clients included, divided by the nodes.\n\n"
    )
    text += table(["nodes", *LOADS, "memory per node"], rows)
    return Section("Nodes and loads", text)


# --- faults ---------------------------------------------------------------------


def faults(job):
    seeds = job.amount(100)
    kinds = {f"`{name}`": job.bench.shipped(name) for name in ("swarm", "swarm-leases")}
    command = [job.bench.program("raftsim"), "run", "--seeds", f"1..{seeds}"]
    cases = [
        runs.Case(name + way, [*command, file, *way.split()], None, True)
        for name, file in kinds.items()
        for way in ("", " --rules")
    ]
    told, _ = job.run("faults", cases)
    rows = []
    for name, file in kinds.items():
        speed = runs.of_runs(told[name], lambda run: seeds * 1e9 / run["processor_ns"])
        counted = callgrind.count_command([*command, file]) if job.counts else None
        cost = runs.ratio(
            told[name + " --rules"], told[name], lambda run: run["processor_ns"]
        )
        rows.append([name, spread(speed), whole(per_step(counted)), spread(cost, times)])
    text = (
        f"`raftsim run FILE --seeds 1..{seeds}`, from the start of the command to its "
        "last line of output.\n\n"
    )
    text += table(["", "seeds/s", "instructions per step", "time with `--rules`"], rows)
    return Section("Whole runs", text)


# --- watching -------------------------------------------------------------------

WATCHING = {
    "checks and hash": [],
    "no checks": ["--no-checks"],
    "no hash": ["--no-hash"],
    "neither": ["--no-checks", "--no-hash"],
    "both, and a trace as text": ["--written"],
}


def costs(job, what, commands):
    """Returns the table of instructions a step for {(way, kind): (scenario, options)},
    in which each way is compared with the first."""
    cases = [
        job.bench.measure(key, scenario, options, options)
        for key, (scenario, options) in commands.items()
    ]
    counts = runs.counted(cases, job.progress, what)
    cost = {key: per_step(counted) for key, counted in counts.items()}
    ways, kinds = (list(dict.fromkeys(names)) for names in zip(*cost))

    def cell(way, kind):
        value = cost[way, kind]
        return f"{whole(value)} ({times(value / cost[ways[0], kind])})"

    rows = [[way, *(cell(way, kind) for kind in kinds)] for way in ways]
    return table(["", *kinds], rows)


def watching(job):
    kinds = {
        f"{n} nodes, {load}": job.bench.loaded(n, load)
        for n, load in ((3, "steady"), (5, "steady"), (5, "saturating"))
    }
    commands = {
        (way, kind): (scenario, part(SKIP, 30000) + options)
        for way, options in WATCHING.items()
        for kind, scenario in kinds.items()
    }
    intro = (
        "Instructions per step. The checks are all properties, and the linearizability "
        "of what clients saw. The run is the same in each row.\n\n"
    )
    return Section("Checks and traces", intro + costs(job, "watching", commands))


def rules(job):
    seeds = job.amount(20)
    commands = {
        (way, f"`{name}`"): (scenario_of(name), ["--seeds", str(seeds)])
        for way, scenario_of in (
            ("properties only", job.bench.shipped),
            ("with `--rules`", job.bench.with_rules),
        )
        for name in ("swarm", "swarm-leases")
    }
    intro = f"Instructions per step in whole runs of seeds 1 to {seeds}.\n\n"
    return Section("Rules", intro + costs(job, "rules", commands))


# --- implementations ------------------------------------------------------------


def _implementations(bench):
    """What --node takes for each kind of implementation that is there, and the
    virtual seconds that keep it busy for a while."""
    toy = os.path.join(bench.folder, "tick.so")
    files = ["tests/nodes/tick_node.c", "tests/nodes/tick_raft.c"]
    command = ["cc", "-O2", "-shared", "-fPIC", "-I.", *files, "-o", toy]
    if subprocess.run(command, cwd=bench.source, check=False).returncode != 0:
        raise runs.Failed("the toy library could not be built")
    template = os.path.join(bench.source, "tools", "nodes", "template.py")
    kinds = {
        "`raft/`, built in": ("builtin", 100),
        "the toy library, an adapter in C": (toy, 50),
    }
    for name, title in ("libraft", "libraft"), ("etcd", "etcd's library, in Go"):
        adapter = os.path.join(bench.build, "tools", "nodes", name + ".so")
        if os.path.exists(adapter):
            kinds[title] = (adapter, 20)
    nodes = os.path.join(bench.source, "tools", "nodes")
    small = os.path.join(bench.source, "tests", "nodes", "go", "raft")
    for title, script, folders in (
        ("hashicorp/raft, in the Go kit", "hashicorp.kit", []),
        ("a Raft with goroutines and a file, in the Go kit", "go.kit", [small]),
    ):
        command = [os.path.join(nodes, script), *folders]
        built = subprocess.run(command, capture_output=True, text=True, check=False)
        if built.returncode == 0:
            kinds[title] = (built.stdout.strip(), 5)
    program = shlex.join([sys.executable, template])
    threaded = os.path.join(bench.source, "tests", "python", "threaded.py")
    kit = shlex.join([sys.executable, threaded])
    kinds["the template, a program in Python"] = (program, 2)
    return {**kinds, "a Raft with threads, TCP and a file, in the Python kit": (kit, 2)}


def implementations(job):
    command = [job.bench.program("raftsim"), "run", "--json"]
    cases = []
    for name, (node, seconds) in _implementations(job.bench).items():
        scenario = job.bench.scenario(
            f"for {seconds} s",
            duration=f"{job.amount(1000 * seconds)}ms",
            workload=LOADS["steady"]["workload"],
        )
        cases.append(runs.Case(name, [*command, scenario, "--node", node], None, True))
    told, _ = job.run("implementations", cases)
    rows = []
    for name, each in told.items():
        steps = json.loads(each[0]["output"])["steps"]
        speed = runs.of_runs(each, lambda run: steps * 1e9 / run["processor_ns"])
        rows.append([name, spread(speed), whole(steps)])
    text = (
        "`raftsim run --node` with 3 nodes under steady load, without faults or "
        "snapshots. The time is that of the whole command, with the processes of the "
        "nodes and their start.\n\n"
    )
    return Section("Implementations", text + table(["", "steps/s", "steps"], rows))


def programs(job):
    with open(os.path.join(job.bench.source, "tools", "nodes", "template.py")) as file:
        code = file.read()
    last = max(2, job.amount(8))
    command = [job.bench.program("raftsim"), "run", job.bench.shipped("swarm"), "--json"]
    command += ["--portable", "--seeds", f"1..{last}", "--allow", "progress", "--node"]
    cases = []
    for name, stays in ("a process for each life", False), ("`stays_alive`", True):
        path = os.path.join(job.bench.folder, f"template-{stays}.py")
        with open(path, "w") as file:
            file.write(code.replace('"stays_alive": True', f'"stays_alive": {stays}'))
        node = shlex.join([sys.executable, path])
        cases.append(runs.Case(name, [*command, node], None, True))
    told, _ = job.run("programs", cases)
    rows = []
    for name, each in told.items():
        lines = each[0]["output"].splitlines()
        steps = sum(json.loads(line).get("steps", 0) for line in lines)
        speed = runs.of_runs(each, lambda run: steps * 1e9 / run["processor_ns"])
        rows.append([name, spread(speed), whole(steps)])
    text = (
        f"The template in Python on `swarm`, seeds 1 to {last}. The time is that of the "
        "whole command, with the processes of the nodes.\n\n"
    )
    text += table(["", "steps/s", "steps"], rows)
    return Section("Programs", text)


# --- sweep ----------------------------------------------------------------------


def sweep(job):
    seeds = max(200, job.amount(3000))
    both = [1, 2]
    command = [job.bench.program("raftsim"), "sweep", job.bench.shipped("swarm")]
    command += ["--seeds", f"1..{seeds}", "--failures", job.bench.folder, "-j"]
    cases = [runs.Case(f"-j {n}", [*command, str(n)], None, True) for n in both]
    told, _ = job.run("sweep", cases)
    rows = []
    for n in both:
        each = told[f"-j {n}"]
        got = figure(run["processor_ns"] / run["wall_ns"] for run in each)
        on_wall = figure(seeds * 1e9 / run["wall_ns"] for run in each)
        on_processor = figure(seeds * 1e9 / run["processor_ns"] for run in each)
        rows.append([f"`-j {n}`", spread(on_wall), spread(on_processor), spread(got)])
    text = (
        f"`raftsim sweep scenarios/swarm.json --seeds 1..{seeds}`; medians. The first "
        "column is by wall-clock time. If two workers got fewer than two processors, "
        "the machine had other work.\n\n"
    )
    heads = ["", "seeds/s", "seeds/s per processor", "processors used"]
    text += table(heads, rows)
    return Section("Sweeps", text)
