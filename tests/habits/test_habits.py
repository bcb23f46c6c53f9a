#!/usr/bin/env python3
"""Checks that no harmless habit breaks a rule, and that none hides a broken one.

It prints each run that says otherwise, with the command that repeats it.
"""

import argparse
import itertools
import json
import os
import random
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from rafts import HERE, Raft, Rafts

HABITS = "extra repeat join hold late batch two_writes failed_write".split()

# The correct Rafts, and the scenarios of `raftsim test` that each is tried in.
CORRECT = {
    "example": "churn elections failed-saves figure-8 disks",
    "builtin": "churn churn-reads churn-members transfers busy-snapshots failed-saves "
    "pre-vote witnesses check-quorum",
    "complete": "churn churn-reads churn-members transfers busy-snapshots",
    "complete commits_on_half": "churn-members",
    "complete commits_on_half joint": "churn-reads churn-members",
    "template": "churn elections",
}

# A run that misses an expectation is explained with each kind of rule, also with those
# about availability, which --rules leaves out.
MISS = ["--set", "expect.commits_at_least=1000000"]

MOST_SEEDS = 200  # A planted defect has to show within so many seeds.


def mixes(count: int, seed: int) -> list[str]:
    """Returns all habits together, and `count` mixes that are drawn from the seed."""
    draw = random.Random(seed)
    drawn = [draw.sample(HABITS, draw.randint(2, 5)) for _ in range(count)]
    return [",".join(mix) for mix in [HABITS, *drawn]]


def explained_rule(rafts: Rafts, raft: Raft, habits: str, scenario: str, seed: int):
    words = ["explain", f"test/{scenario}", "--seed", str(seed), *MISS]
    report, command = rafts.run(raft, habits, *words)
    return (report.get("first_breach") or {}).get("rule"), command


def accusations(rafts: Rafts, raft: Raft, habits: str, effort: int) -> Iterator[str]:
    scenarios = CORRECT[raft.name].split()
    seeds = effort * (10 if raft.library else 1)
    words = [f"test/{scenario}" for scenario in scenarios]
    words += ["--rules", "--seeds", f"1..{seeds}", "--jobs", "1"]
    report, command = rafts.run(raft, habits, "sweep", *words)
    assert report["runs"] == seeds * len(scenarios), command
    if report["failed"] > 0:
        yield f"{report['failed']} runs of a correct Raft fail: {command}"

    for scenario in scenarios:
        for seed in range(1, effort + 1 if raft.library else 2):
            rule, command = explained_rule(rafts, raft, habits, scenario, seed)
            if rule:
                yield f"a correct Raft is said to break {rule}: {command}"


def oversights(rafts: Rafts, raft: Raft, habits: str, defect) -> Iterator[str]:
    for seed in range(1, MOST_SEEDS + 1):
        rule, command = explained_rule(rafts, raft, habits, defect["scenario"], seed)
        if rule == defect["rule"]:
            return
    yield f"no seed up to this one is said to break {defect['rule']}: {command}"


def checks(rafts: Rafts, options: argparse.Namespace):
    is_quick = not options.long
    for name in CORRECT:
        raft = rafts.get(name)
        alone = [] if is_quick and not raft.library else HABITS
        for habits in alone + mixes(1 if is_quick else 8, options.seed):
            yield accusations(rafts, raft, habits, 1 if is_quick else 5)

    # The quick test gives each defect two habits, and lets the habits take turns.
    turns = itertools.cycle(HABITS)
    for name, defect in json.loads((HERE / "planted.json").read_text()).items():
        if is_quick and not defect.get("quick"):
            continue
        raft = rafts.get(name)
        for habit in itertools.islice(turns, 2 if is_quick else len(HABITS)):
            if habit not in defect.get("off_with", []):
                yield oversights(rafts, raft, habit, defect)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="the build folder")
    parser.add_argument("--long", action="store_true", help="try all, with more seeds")
    parser.add_argument("--seed", type=int, default=1, help="for the mixes of habits")
    options = parser.parse_args()

    n_checks = n_problems = 0
    with tempfile.TemporaryDirectory() as folder:
        rafts = Rafts(options.build.resolve(), Path(folder))
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            for problems in pool.map(list, checks(rafts, options)):
                n_checks += 1
                n_problems += len(problems)
                for problem in problems:
                    print(problem, flush=True)
    print(f"{n_checks} pairs of a Raft and its habits, {n_problems} problems")
    return 1 if n_problems else 0


if __name__ == "__main__":
    sys.exit(main())
