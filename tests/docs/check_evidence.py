#!/usr/bin/env python3
"""Checks evidence.txt: the README still makes each claim that is quoted there, each test
exists, and none of its cases is marked "(long)", which CI would skip."""

import re
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
TESTS = HERE.parent


def problem_of_claim(claim: str) -> str | None:
    readme = " ".join((TESTS.parent / "README.md").read_text("utf-8").split())
    if claim.startswith('"') and claim.strip('"') not in readme:
        return "the README does not say this any more"
    return None


def problem_of_test(test: str) -> str | None:
    name, _, beginning = test.partition(": ")
    file = TESTS / name
    if not file.is_file():
        return "there is no such file"
    if file.suffix != ".t":
        return None

    titles = re.findall(r"^## (.*)", file.read_text("utf-8"), re.MULTILINE)
    titles = [title for title in titles if title.startswith(beginning)]
    if len(titles) != 1:
        return f"{len(titles)} titles begin with these words, and one has to"
    if titles[0].endswith("(long)"):
        return "CI does not run this case"
    return None


def main() -> int:
    n_problems = 0
    lines = (HERE / "evidence.txt").read_text("utf-8").splitlines()
    for number, line in enumerate(lines, 1):
        if not line or line.startswith("#"):
            continue
        check = problem_of_test if line.startswith(" ") else problem_of_claim
        if problem := check(line.strip()):
            print(f"evidence.txt:{number}: {line.strip()}: {problem}")
            n_problems += 1
    return 1 if n_problems else 0


if __name__ == "__main__":
    sys.exit(main())
