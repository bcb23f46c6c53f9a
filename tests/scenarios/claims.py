#!/usr/bin/env python3
"""What a scenario claims does not hang on luck, and each part of it tests something.

    claims.py RAFTSIM SEEDS   (at the top of the tree)
"""

import json
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

SEEDS = int(sys.argv[2])
SWARM_SEEDS = 200  # its random faults need more until each has struck


def check(file: Path) -> tuple[int, int]:
    """The numbers of runs, and of those that passed."""
    seeds = SWARM_SEEDS if file.name.startswith("swarm") else SEEDS
    command = [sys.argv[1], "run", str(file), "--seeds", f"1..{seeds}", "--strict"]
    done = subprocess.run([*command, "--json"], stdout=subprocess.PIPE, check=False)
    verdicts = [json.loads(line)["verdict"] for line in done.stdout.splitlines()]
    good = verdicts.count("as_expected")
    if done.returncode == 0 and good == seeds:
        return seeds, good
    subprocess.run(command, check=False)  # for its words
    return seeds, min(good, seeds - 1)


def main() -> int:
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        counts = list(pool.map(check, sorted(Path("scenarios").glob("*.json"))))
    tested, passing = map(sum, zip(*counts))
    print(f"Synthesis: Tested: {tested} | Passing: {passing}")
    return 0 if tested == passing else 1


if __name__ == "__main__":
    sys.exit(main())
