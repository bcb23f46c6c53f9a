#!/usr/bin/env python3
"""Runs many seeds of the swarms: scenarios whose settings and faults are drawn from
the seed. Together they have to exercise everything that the simulator can check.

    swarms.py RAFTSIM   (at the top of the tree)

Each run has to end as expected, each swarm has to evaluate each property, and each
coverage point has to be reached by some swarm. RAFTSIM_SEEDS is the number of seeds.
"""

import json
import os
import subprocess
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

SWARMS = "swarm", "swarm-leases", "swarm-hosts"
SEEDS = int(os.environ.get("RAFTSIM_SEEDS") or 2000)
SEEDS_FOR_COVERAGE = 2000
# The number of seeds that one process runs.
BATCH = 100


def run_batch(swarm: str, first: int) -> subprocess.CompletedProcess:
    seeds = f"{first}..{min(first + BATCH - 1, SEEDS)}"
    command = [sys.argv[1], "run", f"scenarios/{swarm}.json", "--json", "--seeds", seeds]
    return subprocess.run(command, stdout=subprocess.PIPE, check=False)


def all_counted(counts: Counter, verb: str) -> bool:
    """Prints the counts. Returns whether there are any, and none of them is zero."""
    for name, times in counts.items():
        print(f"{name} {verb} {times} times")
    never = [name for name, times in counts.items() if times == 0]
    if never or not counts:
        print(f"NEVER {verb.upper()}:", *never, file=sys.stderr)
    return bool(counts) and not never


def check_swarm(swarm: str, reached: Counter) -> bool:
    """Returns whether all runs of a swarm passed and each property was evaluated. Adds
    the coverage of the runs to `reached`."""
    evaluated: Counter = Counter()
    good, codes, failures = 0, set(), []
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        batches = pool.map(lambda n: run_batch(swarm, n), range(1, SEEDS + 1, BATCH))
        for done in batches:
            codes.add(done.returncode)
            for run in map(json.loads, done.stdout.splitlines()):
                if run["verdict"] == "as_expected":
                    good += 1
                else:
                    failures.append(f"seed {run['seed']}: {run['verdict']}")
                reached.update(run.get("situations", {}))
                for one in run.get("properties", []):
                    evaluated[one["name"]] += one["evaluated"]
    print(f"{swarm}: {good} of {SEEDS} seeds as expected", *failures[:5], sep="\n  ",
          file=sys.stderr)
    return all_counted(evaluated, "evaluated") and good == SEEDS and codes == {0}


def main() -> int:
    reached: Counter = Counter()
    results = [check_swarm(swarm, reached) for swarm in SWARMS]
    if SEEDS >= SEEDS_FOR_COVERAGE:
        results.append(all_counted(reached, "reached"))
    else:
        print(f"left out: situations: the rarest need {SEEDS_FOR_COVERAGE} seeds of "
              "each swarm")
    print(f"Synthesis: Tested: {len(results)} | Passing: {sum(results)}")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
