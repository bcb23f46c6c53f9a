#!/usr/bin/env python3
"""Checks that a step costs the same in a long script as in a short one.

    check_script.py MEASURE

MEASURE is the program of that name in tools/benchmark. The same part of a run is
counted by callgrind under a script of 1,000 steps and under one of 20,000, of which as
many happen in that part. What a step takes follows what is due, so a script that is
20 times as long may cost 10% more instructions, for longer searches and such.
"""

import json
import os
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(__file__), "..", "..", "tools"))

# pylint: disable=wrong-import-position
from benchmark import callgrind  # noqa: E402

SHORT, LONG = 1000, 20000
MOST = 1.10
PART = ["--skip-steps", "300", "--steps", "700"]

# How each step of the script begins, by its number.
WAYS = {
    "at": lambda i: {"at": f"{100 + 2 * i}ms"},
    "after": lambda i: {"after": "2ms"},
    "when": lambda i: {"when": {"committed": i + 2}},
}


def write(folder, way, steps):
    path = os.path.join(folder, f"{way}-{steps}.json")
    scenario = {
        "description": f"{steps} steps",
        "nodes": 3,
        "duration": "1h",
        "workload": {"clients": 4, "rate": "200/s"},
        "faults": [
            {**WAYS[way](i), "cut": {"from": 1, "to": 2}, "for": "1ms"}
            for i in range(steps)
        ],
        "expect": {"progress_within": "never"},
    }
    with open(path, "w", encoding="utf-8") as file:
        json.dump(scenario, file)
    return path


def main():
    if len(sys.argv) != 2:
        print(__doc__, file=sys.stderr)
        return 2
    with tempfile.TemporaryDirectory() as folder:
        commands = {
            (way, steps): [sys.argv[1], write(folder, way, steps), *PART]
            for way in WAYS
            for steps in (SHORT, LONG)
        }
        counted = callgrind.count_all(commands, os.cpu_count() or 1)
    good = True
    for way in WAYS:
        short, long = (
            counted[way, steps].instructions / counted[way, steps].told["steps"]
            for steps in (SHORT, LONG)
        )
        good = good and long <= MOST * short
        print(
            f'"{way}": {short:.0f} instructions a step under {SHORT:,} steps of the '
            f"script, {long:.0f} under {LONG:,}: {long / short:.2f} times, "
            f"at most {MOST:.2f}"
        )
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main())
