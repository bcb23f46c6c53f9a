#!/usr/bin/env python3
"""Measures how often 'raftsim explain' names the step that is to blame.

    explain_mutants.py RAFTSIM BUILD [--only NAME,...] [--failures N] [--jobs N]
                       [--keep DIR] [--output FILE]

BUILD has a command raftsim-NAME for each mutant, and explained.json says which steps
each of them does wrong. For each mutant, N failures (default: 10) of different seeds
are explained. An explanation agrees if the first step that it blames is such a step. A
step is blamed falsely if it is not, or if RAFTSIM, the library without the defect,
takes it as well.

With --keep, the failures stay in DIR, and the next run explains the same.

Exits with 1 if fewer than 95 of 100 explanations agree, or if the steps of one lack a
node or an entry that its violation names."""

import argparse
import concurrent.futures
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
from typing import Any, NamedTuple

TOP = pathlib.Path(__file__).resolve().parents[2]
# The scenarios in which failures are sought. Each draws its faults from the seed.
SCENARIOS = [
    "scenarios/swarm.json",
    "scenarios/swarm-leases.json",
    "scenarios/swarm-minority.json",
    "scenarios/swarm-followers.json",
    "scenarios/swarm-transfers.json",
    "scenarios/swarm-load.json",
    "scenarios/swarm-timing.json",
]
# The folders in which a scenario is looked up by its name.
FOLDERS = [TOP / "scenarios", TOP / "tests/mutants"]
SEEDS = "1..12000"  # the most seeds of each scenario
MIN_PERCENT = 95  # the share of explanations that must agree

# A step in the JSON of `raftsim explain`, or a pattern for steps in explained.json.
Step = dict[str, Any]


class Explanation(NamedTuple):
    """One failure, explained."""

    file: pathlib.Path
    blamed: Step | None  # the first step that is blamed
    agrees: bool  # whether that step is the mutant's defect
    false_steps: list[Step]  # the steps that are blamed falsely
    missing: list[str]  # what the violation names, and no step shows


class Row(NamedTuple):
    """The explained failures of one mutant."""

    name: str
    explanations: list[Explanation]


def call(*arguments: str | pathlib.Path) -> str:
    """Runs a command, and returns its output. It may exit with the code of a failed
    run."""
    done = subprocess.run(
        arguments, capture_output=True, text=True, cwd=TOP, check=False
    )
    if done.returncode not in (0, 1, 3):
        raise RuntimeError(
            f"{arguments}: exit code {done.returncode}\n{done.stderr[-2000:]}"
        )
    return done.stdout


def scenarios_of(name: str) -> list[str]:
    """Returns the scenarios that find the mutant, the quickest first. A mutant that
    escapes the general scenarios may have one of its own."""
    patch = (TOP / f"tests/mutants/{name}.patch").read_text(encoding="utf-8")
    if "\nescapes: " in patch:
        own = f"tests/mutants/{name}.json"
        return [own] if (TOP / own).exists() else []
    first = [line[10:] for line in patch.splitlines() if line.startswith("scenario: ")]
    if "lease" in name or name == "campaigns-as-if-told":
        first = ["scenarios/swarm-leases.json"]
    return first + [scenario for scenario in SCENARIOS if scenario not in first]


def seed_of(file: pathlib.Path) -> int:
    """Returns the seed of a file, whose name is SCENARIO-SEED.json."""
    return int(file.stem.rsplit("-", 1)[1])


def find_failures(
    mutant: pathlib.Path, folder: pathlib.Path, count: int
) -> list[pathlib.Path]:
    """Saves up to `count` failures of the mutant in `folder`, and returns their files."""
    found: list[pathlib.Path] = []
    for scenario in scenarios_of(mutant.name.removeprefix("raftsim-")):
        missing = count - len(found)
        kept = folder / pathlib.Path(scenario).stem
        if missing > 0 and not kept.is_dir():
            kept.mkdir(parents=True)
            limits = ["--stop-after", str(missing), "--max-alike", str(missing)]
            call(
                mutant, "sweep", scenario, "--seeds", SEEDS,
                "--jobs", "1", "--quiet", *limits, "--failures", kept,
            )
        found += sorted(kept.glob("*.json"), key=seed_of)[:missing]
    return found


def fits(step: Step, guilty: list[Step]) -> bool:
    """Returns whether the step matches one of the mutant's patterns in `guilty`."""
    return any(
        all(step.get(name) in allowed for name, allowed in kind.items() if name != "who")
        for kind in guilty
    )


def first_difference(
    mutant: pathlib.Path, raftsim: pathlib.Path, file: pathlib.Path
) -> int:
    """Returns the first step in which the mutant's run differs from that of the correct
    library. The result is cached beside `file`, the saved failure."""
    known = file.with_suffix(".step")
    if known.exists():
        return int(known.read_text(encoding="utf-8"))
    name = f"{file.parent.name}.json"
    scenario = next(folder / name for folder in FOLDERS if (folder / name).exists())
    options = ["--seed", str(seed_of(file)), "--trace", "-", "--trace-format", "jsonl"]
    runs = [
        subprocess.Popen(
            [command, "run", scenario, *options], stdout=subprocess.PIPE, cwd=TOP
        )
        for command in (mutant, raftsim)
    ]
    step = 0
    for line, other in zip(*(run.stdout or [] for run in runs)):
        if not line.startswith(b"{"):  # the summary follows the trace
            break
        step = json.loads(line).get("step", 0)
        if line != other:
            break
    for run in runs:
        run.kill()
        run.communicate()
    known.write_text(str(step), encoding="utf-8")
    return step


def missing_from(reported: dict[str, Any]) -> list[str]:
    """Returns the nodes and entries that the violation names, and no step shows."""
    violation, steps = reported.get("violation"), reported.get("steps", [])
    if not violation:
        return []
    headline = violation["headline"]
    nodes = {*violation["nodes"], *map(int, re.findall(r"[Nn]ode (\d+)", headline))}
    entries = set(map(int, re.findall(r"(?:[Ee]ntry|index) (\d+)", headline)))
    for step in steps:
        nodes.discard(step["node"])
        for first, last in re.findall(r"entr(?:y|ies) (\d+)(?:\.\.(\d+))?", step["text"]):
            entries -= set(range(int(first), int(last or first) + 1))
    return [f"node {node}" for node in nodes] + [f"entry {index}" for index in entries]


def explain(
    mutant: pathlib.Path, raftsim: pathlib.Path, file: pathlib.Path, guilty: list[Step]
) -> Explanation:
    """Returns what the explanation of the failure says."""
    reported = json.loads(call(mutant, "explain", "--json", file))
    parted = first_difference(mutant, raftsim, file)
    blamed = reported.get("first_breach")
    steps = [blamed] if blamed else []
    steps += [step for step in reported.get("steps", []) if step["breach"]]
    false_steps = [
        step for step in steps if step["step"] < parted or not fits(step, guilty)
    ]
    agrees = blamed is not None and blamed not in false_steps
    return Explanation(file, blamed, agrees, false_steps, missing_from(reported))


def measure(
    build: pathlib.Path,
    raftsim: pathlib.Path,
    name: str,
    options: argparse.Namespace,
    guilty: list[Step],
) -> Row:
    """Finds and explains failures of one mutant, and returns its row."""
    mutant = build / f"raftsim-{name}"
    with tempfile.TemporaryDirectory() as temporary:
        folder = (options.keep or pathlib.Path(temporary)).resolve() / name
        files = find_failures(mutant, folder, options.failures)
        return Row(name, [explain(mutant, raftsim, file, guilty) for file in files])


def table(rows: list[Row]) -> str:
    """Returns a table in Markdown, with a line for each mutant and the sum."""
    lines = ["| mutant | stories that agree | with a false step |", "|---|---:|---:|"]
    every = Row("all", [explanation for row in rows for explanation in row.explanations])
    for name, explanations in [*rows, every]:
        agree = sum(explanation.agrees for explanation in explanations)
        wrong = sum(bool(explanation.false_steps) for explanation in explanations)
        lines.append(f"| {name} | {agree} of {len(explanations)} | {wrong} |")
    return "\n".join([*lines, ""])


def show(row: Row) -> None:
    """Prints the mutant's count, and each explanation that blames a wrong step or
    none."""
    agree = sum(explanation.agrees for explanation in row.explanations)
    print(f"{row.name}: {agree} of {len(row.explanations)}", flush=True)
    for explanation in row.explanations:
        if explanation.missing:
            print(f"    {explanation.file}: no step shows {explanation.missing}")
        if not explanation.agrees or explanation.false_steps:
            print(f"    {explanation.file}: {json.dumps(explanation.blamed)}")
        for step in explanation.false_steps:
            if step != explanation.blamed:
                print(f"        {json.dumps(step)}")


def main() -> int:
    """Measures all mutants, or those that were asked for."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", 1)[0])
    parser.add_argument("raftsim", type=pathlib.Path)
    parser.add_argument("build", type=pathlib.Path)
    parser.add_argument("--only")
    parser.add_argument("--failures", type=int, default=10)
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--keep", type=pathlib.Path)
    parser.add_argument("--output", type=pathlib.Path)
    options = parser.parse_args()
    guilty = json.loads((TOP / "tests/mutants/explained.json").read_text("utf-8"))
    names = options.only.split(",") if options.only else sorted(guilty)
    build, raftsim = options.build.resolve(), options.raftsim.resolve()
    rows: list[Row] = []
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        waiting = [
            pool.submit(measure, build, raftsim, name, options, guilty[name])
            for name in names
        ]
        for row in concurrent.futures.as_completed(waiting):
            rows.append(row.result())
            show(rows[-1])
    rows.sort()
    text = table(rows)
    print(text)
    if options.output:
        options.output.write_text(text, encoding="utf-8")
    explanations = [explanation for row in rows for explanation in row.explanations]
    agree = sum(explanation.agrees for explanation in explanations)
    if any(explanation.missing for explanation in explanations):
        return 1
    return 0 if 100 * agree >= MIN_PERCENT * len(explanations) > 0 else 1


if __name__ == "__main__":
    sys.exit(main())
