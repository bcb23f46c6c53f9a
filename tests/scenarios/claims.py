#!/usr/bin/env python3
"""Runs each file of scenarios/ with several seeds, to check that its expectations do
not depend on luck, and with --strict, to check that each part of it tests something.

    claims.py RAFTSIM [--long]   (at the top of the tree)
"""

import json
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

LONG = "--long" in sys.argv[2:]
SEEDS = 10 if LONG else 3
# A swarm is a scenario whose settings and faults are drawn from the seed.
SWARM_SEEDS = 200 if LONG else 30


def check(file: Path) -> tuple[int, int]:
    """Runs one scenario. Returns the numbers of runs and of runs that passed."""
    is_swarm = file.name.startswith("swarm")
    seeds = SWARM_SEEDS if is_swarm else SEEDS
    command = [sys.argv[1], "run", str(file), "--seeds", f"1..{seeds}"]
    if LONG or not is_swarm:  # a swarm needs many seeds until each fault has struck
        command.append("--strict")
    done = subprocess.run([*command, "--json"], stdout=subprocess.PIPE, check=False)
    verdicts = [json.loads(line)["verdict"] for line in done.stdout.splitlines()]
    good = verdicts.count("as_expected")
    if done.returncode == 0 and good == seeds:
        return seeds, good
    subprocess.run(command, check=False)  # prints the failure
    return seeds, min(good, seeds - 1)


def main() -> int:
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        counts = list(pool.map(check, sorted(Path("scenarios").glob("*.json"))))
    tested, passing = map(sum, zip(*counts))
    print(f"Synthesis: Tested: {tested} | Passing: {passing}")
    return 0 if tested == passing else 1


if __name__ == "__main__":
    sys.exit(main())
