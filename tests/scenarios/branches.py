#!/usr/bin/env python3
"""Measures with gcov which branches of the library raft/ the swarms take, and lists
the others.

    branches.py RAFTSIM_GCOV [SEEDS]   (at the top of the tree)

RAFTSIM_GCOV is build/tests/scenarios/raftsim-gcov. It runs SEEDS seeds of each
scenarios/swarm*.json, and nothing else. Two kinds of branches are left out, whether
they were taken or not:

- those of a statement that begins with `assert(`;
- those of the VALIDATORS, and of all functions that these call, by gcc's call graph.

The exit code is 1 if less than MIN_PERCENT of the others were taken. Most of the
rest need a state that correct servers and hosts do not cause, a value at the limit of its
type, another byte order, a snapshot above 32 MiB, or a call that the simulator does not
make.
"""

import json
import os
import re
import subprocess
import sys
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

SEEDS = 1000
MIN_PERCENT = 93

# The functions that validate arguments in raft/, each with the error that it causes.
VALIDATORS = (
    "raft_config_error",  # RAFT_BAD_CONFIG
    "image_is_sound",  # RAFT_BAD_IMAGE
    "raft__check_input",  # RAFT_BAD_INPUT, RAFT_CORRUPT
    "raft_message_is_newer",  # why it was RAFT_CORRUPT
    "is_possible",  # RAFT_NO_SUCH_CHANGE, of members
)


class Branch(NamedTuple):
    file: str
    line: int
    function: str
    number: int  # in its line


def run_swarms(raftsim: Path, seeds: int) -> None:
    def run(swarm: Path) -> None:
        command = [raftsim, "run", swarm, "--seeds", f"1..{seeds}", "--quiet"]
        subprocess.run(command, check=True)

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        list(pool.map(run, sorted(Path("scenarios").glob("swarm*.json"))))


def count_branches(objects: Path) -> Counter[Branch]:
    """Returns how often each branch was taken. The copies of a function in a header count
    as one."""
    command = ["gcov", "--branch-probabilities", "--json-format", "--stdout"]
    reports = subprocess.check_output([*command, *objects.glob("*.gcno")])
    counts: Counter[Branch] = Counter()
    for report in map(json.loads, reports.splitlines()):
        for source in report["files"]:
            file = "raft/" + Path(source["file"]).name
            for line in source["lines"]:
                place = file, line["line_number"], line["function_name"]
                for number, branch in enumerate(line["branches"]):
                    counts[Branch(*place, number)] += branch["count"]
    return counts


def validating_functions(objects: Path) -> set[tuple[str, str]]:
    """Returns the file and name of the VALIDATORS and of all functions that they call.
    The call graph's titles distinguish static functions of the same name."""
    calls, places = defaultdict(set), {}
    for graph in map(Path.read_text, objects.glob("*.ci")):
        edge = r'sourcename: "(.*?)" targetname: "(.*?)"'
        for caller, callee in re.findall(edge, graph):
            calls[caller].add(callee)
        defined = r'title: "(.*?)" label: "(\w+)\\n.*?(raft/\w+\.[ch]):[\d:]+" }'
        for title, name, file in re.findall(defined, graph):
            places[title] = file, name
    reached = {title for title, (_, name) in places.items() if name in VALIDATORS}
    assert len(reached) == len(VALIDATORS), "a validator has been renamed"
    while more := set().union(*(calls[title] for title in reached)) - reached:
        reached |= more
    return {places[title] for title in reached if title in places}


def assertion_lines(text: str) -> set[int]:
    """Returns the numbers of the lines that belong to assert statements."""
    lines: set[int] = set()
    for statement in re.finditer(r"^ *assert\([^;]*;", text, re.MULTILINE):
        first = text.count("\n", 0, statement.start()) + 1
        lines.update(range(first, first + statement[0].count("\n") + 1))
    return lines


def format_share(counts: Counter[Branch], branches: set[Branch]) -> str:
    taken = sum(counts[branch] > 0 for branch in branches)
    return f"{taken} of {len(branches)} taken, {100 * taken / len(branches):.1f}%"


def main() -> int:
    raftsim = Path(sys.argv[1])
    seeds = int(sys.argv[2]) if len(sys.argv) > 2 else SEEDS
    objects = raftsim.with_name(raftsim.name + ".p")
    for earlier in objects.glob("*.gcda"):
        earlier.unlink()
    run_swarms(raftsim, seeds)

    counts = count_branches(objects)
    texts = {file: Path(file).read_text() for file in {b.file for b in counts}}
    asserted = {file: assertion_lines(text) for file, text in texts.items()}
    validators = validating_functions(objects)
    assertions = {b for b in counts if b.line in asserted[b.file]}
    validations = {b for b in counts if (b.file, b.function) in validators} - assertions
    others = set(counts) - assertions - validations
    missed = Counter(b[:3] for b in others if counts[b] == 0)

    print("Never taken:")
    for (file, line, function), n in sorted(missed.items()):
        source = texts[file].splitlines()[line - 1].strip()
        print(f"{file}:{line}: {n} in {function}: {source}")
    print("\nLeft out as validators:", *sorted({b.function for b in validations}))
    print(f"\nBranches of raft/, in {seeds} seeds of each swarm:")
    print("  all         ", format_share(counts, set(counts)))
    print("  assertions  ", format_share(counts, assertions))
    print("  validators  ", format_share(counts, validations))
    print("  the others  ", format_share(counts, others), f"(at least {MIN_PERCENT}%)")
    return 0 if 100 * missed.total() <= (100 - MIN_PERCENT) * len(others) else 1


if __name__ == "__main__":
    sys.exit(main())
