#!/usr/bin/env python3
"""Goes the whole way with mutants, as a person would: a sweep that turns red,
the file that the failure leaves, its replay, a small scenario, its story, and
the small scenario run again: with other seeds, where it has to fail each time,
and with the library as it is, where nothing may fail.

    walk_mutants.py RAFTSIM BUILD [--only NAME,...] [--output FILE] [--keep DIR]

BUILD has the commands raftsim-NAME. The sweep uses the scenario written for the
mutant, tests/mutants/NAME.json; or those that its patch names, as `raftsim hunt`
does; or the general ones. Exits with 1 if a step of the way failed for a mutant."""

import argparse
import json
import os
import re
import resource
import statistics
import subprocess
import sys
import tempfile

SCENARIOS = ["scenarios/swarm.json", "scenarios/swarm-leases.json"]
PATCHES = os.path.dirname(os.path.abspath(__file__))
SEEDS = "1..8000"


def call(arguments, expected):
    """Standard output; the command has to end with one of these codes."""
    done = subprocess.run(arguments, capture_output=True, text=True)
    if done.returncode not in expected:
        raise RuntimeError(
            f"{' '.join(arguments)}: exit code {done.returncode}\n"
            f"{done.stdout[-2000:]}{done.stderr[-2000:]}"
        )
    return done.stdout


def failures_in(folder):
    return sorted(
        os.path.join(folder, name)
        for name in (os.listdir(folder) if os.path.isdir(folder) else [])
        if name.endswith(".json")
    )


def scenarios_for(name):
    """Those that show the mutant; none if it is expected to escape."""
    own = os.path.join(PATCHES, name + ".json")
    if os.path.exists(own):
        return [own]
    with open(os.path.join(PATCHES, name + ".patch"), encoding="utf-8") as file:
        header = re.split(r"^(?:---|$)", file.read(), maxsplit=1, flags=re.M)[0]
    if re.search(r"^escapes:", header, re.M):
        return []
    return re.findall(r"^scenario: *(.+)", header, re.M) or SCENARIOS


def find_failure(mutant, folder, name):
    """The file of the first failure of a sweep."""
    call(
        [mutant, "sweep", *scenarios_for(name), "--seeds", SEEDS,
         "--stop-after", "1", "--failures", folder],
        [0, 1, 3],
    )
    found = failures_in(folder)
    if not found:
        raise RuntimeError(f"{mutant}: no sweep found it")
    return found[0]


def processor_seconds():
    """Of all commands so far: a busy machine does not change it."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def failure_of(mutant, scenario, seed):
    line = call(
        [mutant, "run", "--json", scenario, "--seed", str(seed)], [0, 1, 3]
    )
    return json.loads(line)["failure"]


def walk(raftsim, build, name, folder):
    """One row of the table."""
    mutant = os.path.join(build, "raftsim-" + name)
    small = os.path.join(folder, name + ".json")
    kept = find_failure(mutant, os.path.join(folder, name + "-failures"), name)
    with open(kept, encoding="utf-8") as file:
        artifact = json.load(file)
    replayed = json.loads(call([mutant, "replay", "--json", kept], [1, 3]))
    if replayed["replay"]["end"] != "same" or not replayed["replay"]["followed"]:
        raise RuntimeError(f"{kept}: the replay parted: {replayed['replay']}")
    before = processor_seconds()
    told = subprocess.run(
        [mutant, "shrink", kept, "-o", small, "--control", raftsim],
        capture_output=True, text=True,
    )
    seconds = processor_seconds() - before
    if told.returncode != 0:
        raise RuntimeError(f"{kept}: not shrunk: {told.stderr}")
    with open(small, encoding="utf-8") as file:
        scenario = json.load(file)
    certain = "seed" not in scenario
    for seed in [1, 77, 123456789] if certain else [scenario["seed"]]:
        failure = failure_of(mutant, small, seed)
        if failure is None or failure["what"] != artifact["failure"]["what"]:
            raise RuntimeError(f"{small}, seed {seed}: {failure}")
    control = failure_of(raftsim, small, 1 if certain else scenario["seed"])
    if artifact["failure"]["what"] not in ("contract", "expectation"):
        call([mutant, "explain", small], [0])
    steps = re.search(r"from (\d+) steps to (\d+)", told.stderr)
    actions = len(scenario.get("faults", [])) + len(
        scenario.get("network", {}).get("messages", [])
    )
    return {
        "name": name,
        "what": artifact["failure"]["what"],
        "nodes": scenario.get("nodes", 3),
        "before": artifact["steps"],
        "steps": int(steps.group(2)),
        "actions": actions if certain else None,
        "seconds": seconds,
        "control": control,
    }


def table(rows, failed, command):
    lines = [
        "# What is left of each failure",
        "",
        "    " + command,
        "",
        "Of each mutant the first failure that a sweep finds, shrunk. Actions are"
        " the steps",
        "of the script and the rules for messages together; \"chance\" stands where"
        " the run",
        "could not be written down without it, and its seed shows the failure."
        " The control",
        "is the small scenario run with the library as it is. Seconds are processor time.",
        "",
        "| mutant | violated | steps | left | actions | nodes | seconds | control |",
        "|---|---|---:|---:|---:|---:|---:|---|",
    ]
    for row in rows:
        actions = "chance" if row["actions"] is None else row["actions"]
        control = "passes" if row["control"] is None else row["control"]["what"]
        lines.append(
            f"| {row['name']} | {row['what']} | {row['before']} | {row['steps']} |"
            f" {actions} | {row['nodes']} | {row['seconds']:.1f} | {control} |"
        )
    actions = [r["actions"] for r in rows if r["actions"] is not None]
    lines += [
        "",
        f"{len(rows)} mutants walked, {len(failed)} failed on the way. Medians:"
        f" {statistics.median(r['steps'] for r in rows):.0f} steps,"
        f" {statistics.median(actions):.0f} actions,"
        f" {statistics.median(r['seconds'] for r in rows):.1f} s;"
        f" the longest took {max(r['seconds'] for r in rows):.1f} s.",
        f"Without any chance left: {len(actions)} of {len(rows)}.",
        "",
    ]
    return "\n".join(lines)


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0])
    parser.add_argument("raftsim")
    parser.add_argument("build")
    parser.add_argument("--only")
    parser.add_argument("--output")
    parser.add_argument("--keep")
    options = parser.parse_args()
    names = sorted(
        name[len("raftsim-"):]
        for name in os.listdir(options.build)
        if name.startswith("raftsim-") and not name.endswith((".p", ".so"))
    )
    names = options.only.split(",") if options.only else [
        name for name in names if scenarios_for(name)
    ]
    rows, failed = [], []
    with tempfile.TemporaryDirectory() as temporary:
        folder = options.keep or temporary
        os.makedirs(folder, exist_ok=True)
        for name in names:
            try:
                row = walk(options.raftsim, options.build, name, folder)
                rows.append(row)
                print(f"{name}: {row['before']} steps, {row['steps']} left,"
                      f" {row['actions']} actions, {row['seconds']:.1f} s",
                      flush=True)
            except RuntimeError as error:
                failed.append(name)
                print(f"{name}: FAILED: {error}", flush=True)
    if options.output:
        command = "python3 tests/mutants/walk_mutants.py build/tools/raftsim build/tests/mutants"
        with open(options.output, "w", encoding="utf-8") as file:
            file.write(table(rows, failed, command))
    bad = [r["name"] for r in rows if r["control"] is not None]
    if bad:
        print("the control fails, too: " + ", ".join(bad))
    return 1 if failed or bad or not rows else 0


if __name__ == "__main__":
    sys.exit(main())
