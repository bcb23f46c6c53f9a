#!/usr/bin/env python3
"""Counts the tests in a log of `meson test`, for tools/test.

    totals.py TESTLOG.json

Prints "NAME: Tested: N | Passing: N" for each test of Meson. The numbers are those of
the "Synthesis" line in its output; without one, it counts as one test. Lines
"left out: ..." are passed on.

Criterion can succeed without running anything (it does when /proc is missing), so a test
of the suite `counts` fails unless it reports some tests. A skipped test fails too,
because its dependencies were installed.
"""

import json
import re
import sys
from pathlib import Path

COUNTS = re.compile(r"^[^+\-\n]*Synthesis: Tested: (\d+) \| Passing: (\d+)", re.M)


def count(test: dict, output: str) -> tuple[int, int]:
    """Returns the numbers of tests, and of those that passed."""
    reports = COUNTS.findall(output)
    tested, passing = map(int, reports[-1]) if reports else (1, 1)
    if "counts" in re.split(r"\W+", test["name"]) and not (reports and tested):
        print(f"{test['name']} tested nothing")
        return 1, 0
    if test["result"] != "OK" and tested == passing:
        return (tested + 1, passing) if reports else (1, 0)
    return tested, passing


def main() -> int:
    log = Path(sys.argv[1])
    tests = log.read_text("utf-8").splitlines() if log.exists() else []
    if not tests:
        print("this build has none of these tests")
        return 1
    failed = 0
    for test in map(json.loads, tests):
        output = test["stdout"] + "\n" + test.get("stderr", "")
        tested, passing = count(test, output)
        name = re.split("[ :]", test["name"])[-1]
        print(f"{name}: Tested: {tested} | Passing: {passing}")
        sys.stdout.writelines(re.findall(r"^left out: .*\n", output, re.M))
        failed += tested - passing
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
