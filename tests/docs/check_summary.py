#!/usr/bin/env python3
"""Checks that tools/manual/output.md explains each line of the summary of a run.

    check_summary.py RAFTSIM TICK.so

It makes runs that together print every kind of line. A line that the page does not
explain is an error, and so is one that it explains and no run prints. TICK.so is a test
adapter for a Raft that counts ticks. The working folder is the top of the tree.
"""

import re
import subprocess
import sys
from pathlib import Path

PAGE = Path("tools/manual/output.md")
# A scenario with more requests than the cluster can commit.
OVERLOAD = """{"description": "More than the cluster can take.", "duration": "1s",
"network": {"drop": "20%"}, "expect": {"progress_within": "500ms"},
"workload": {"clients": 300, "rate": "max", "timeout": "20ms"}}"""
# The arguments of further calls of `raftsim run`.
RUNS = (
    ("scenarios/add-server.json", "--double-check", "1"),
    ("scenarios/snapshot-install.json",),
    ("scenarios/lease-beyond-drift.json",),
    ("scenarios/recipes/three-regions.json",),
)


def printed_labels(raftsim: str, *arguments: str, scenario: str = "") -> set[str]:
    """Calls `raftsim run` with `scenario` as its input, and returns the labels of the
    lines in its summary."""
    summary = subprocess.run(
        [raftsim, "run", "--details", *arguments],
        input=scenario,
        capture_output=True,
        text=True,
        check=False,
    ).stdout
    metrics, _, properties = summary.partition("\n  property ")
    labels = re.findall(r"^  (\w+(?: \w+)?) {2,}\S", metrics, re.M)
    labels += re.findall(r"Not tested|rules are off", properties)
    return {*labels, *re.findall(r"^    (\w+|\?) {2,}[A-Z]", properties, re.M)}


def explained_labels() -> set[str]:
    """Returns the labels in the first column of the page's table."""
    text = PAGE.read_text("utf-8")
    table = text.partition("| line | meaning |")[2].partition("\n\n")[0]
    cells = re.findall(r"^\| (`.*?`) \|", table, re.M)
    return {label for cell in cells for label in re.findall(r"`(.+?)`", cell)}


def main() -> int:
    raftsim, tick = sys.argv[1:]
    lines = printed_labels(
        raftsim, "scenarios/leader-crash.json", "--node", tick, "--rules"
    )
    for run in RUNS:
        lines |= printed_labels(raftsim, *run)
    for seed in range(1, 6):  # not each has a backlog at its end
        lines |= printed_labels(raftsim, "-", "--seed", str(seed), scenario=OVERLOAD)
    known = explained_labels()
    for label in sorted(lines - known):
        print(f"{PAGE} does not explain the line '{label}'")
    for label in sorted(known - lines):
        print(f"{PAGE} explains '{label}', which no run printed")
    print(f"{len(lines)} lines")
    return 1 if lines != known else 0


if __name__ == "__main__":
    sys.exit(main())
