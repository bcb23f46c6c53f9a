#!/usr/bin/env python3
"""Checks that the simulator's cost per step does not grow with the length of a scenario's
script of faults.

    check_script.py MEASURE

MEASURE is the program of that name in tools/benchmark. The same part of a run is
counted by callgrind under a script of 1,000 steps and under one of 20,000, of which as
many happen in that part. What a step takes follows what is due, so a script that is
20 times as long may cost 10% more instructions, for longer searches and such.
The same holds for as many message rules, and as many time windows.
"""

import json
import os
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(__file__), "..", "..", "tools"))

# pylint: disable=wrong-import-position
from benchmark import callgrind  # noqa: E402

# The numbers of scripted faults, rules or windows in the two scenarios.
SHORT, LONG = 1000, 20000
# The limit on instructions per step in the long scenario, relative to the short one.
MAX_RATIO = 1.10
# The options of MEASURE that select the part of the run that is counted.
MEASURED_STEPS = ["--skip-steps", "300", "--steps", "700"]

# The fault that the scripts repeat.
CUT = {"cut": {"from": 1, "to": 2}, "for": "1ms"}


def script(begin):
    """Returns a function that makes a script of n faults; begin(i) gives the trigger of
    fault i."""
    return lambda n: {"faults": [{**begin(i), **CUT} for i in range(n)]}


def rules(n):
    """Returns the scenario's keys for n rules that each delay one message."""
    messages = [{"number": 2 * i + 1, "delay": "1ms"} for i in range(n)]
    return {"network": {"messages": messages}}


def windows(n):
    """Returns the scenario's keys for n time windows, each with an expectation."""
    during = [
        {"from": f"{5 * i}ms", "until": f"{5 * i + 5}ms", "answered_within": "9s"}
        for i in range(n)
    ]
    return {"expect": {"progress_within": "never", "during": during}}


# For each kind of list, a function that returns a scenario's keys with n items.
SCENARIO_KEYS = {
    "at": script(lambda i: {"at": f"{100 + 2 * i}ms"}),
    "after": script(lambda i: {"after": "2ms"}),
    "when": script(lambda i: {"when": {"committed": i + 2}}),
    "messages": rules,
    "during": windows,
}


def write_scenario(folder, way, steps):
    """Writes a scenario with `steps` items of the kind `way`, and returns its path."""
    path = os.path.join(folder, f"{way}-{steps}.json")
    scenario = {
        "description": f"{steps} steps",
        "nodes": 3,
        "duration": "1h",
        "workload": {"clients": 4, "rate": "200/s"},
        "expect": {"progress_within": "never"},
        **SCENARIO_KEYS[way](steps),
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
            (way, steps): [
                sys.argv[1], write_scenario(folder, way, steps), *MEASURED_STEPS
            ]
            for way in SCENARIO_KEYS
            for steps in (SHORT, LONG)
        }
        counted = callgrind.count_all(commands, os.cpu_count() or 1)
    good = True
    for way in SCENARIO_KEYS:
        short, long = (
            counted[way, steps].instructions / counted[way, steps].told["steps"]
            for steps in (SHORT, LONG)
        )
        good = good and long <= MAX_RATIO * short
        print(
            f'"{way}": {short:.0f} instructions a step under {SHORT:,} of them, '
            f"{long:.0f} under {LONG:,}: {long / short:.2f} times, "
            f"at most {MAX_RATIO:.2f}"
        )
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main())
