#!/usr/bin/env python3
"""Builds and runs the examples of adapters.md for a library's own tests.

They pass with the Raft of `raftsim init`, and each finds the bug of `--with-bug`.
tests/machine/install.sh calls this with an installed raftsim on the PATH, and with its
raftsim.pc on the PKG_CONFIG_PATH.
"""

import re
import subprocess
import sys
import tempfile
from pathlib import Path

from pages import examples

TOP = Path(__file__).resolve().parents[2]
PAGE = TOP / "tools/manual/adapters.md"
TITLE = "## In your library's own tests\n"
FILE_BY_LANGUAGE = {"meson": "meson.build", "cmake": "CMakeLists.txt"}

# With the bug, the output of each tool has these patterns.
FINDING = "UNSAFE: Node . votes a second time in a term"
PATTERNS_BY_TOOL = {
    "meson": [FINDING, "seed 1: One Vote per Term", r"Fail: +2\b"],
    "cmake": [FINDING],
}


def run(folder: Path, command: str, passes: bool) -> str:
    done = subprocess.run(command, shell=True, cwd=folder, text=True, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    if (done.returncode == 0) != passes:
        sys.exit(f"{command}: exit code {done.returncode}\n{done.stdout}")
    return done.stdout


def check(section: str, tool: str, folder: Path, has_bug: bool) -> None:
    run(folder, "raftsim init --with-bug" if has_bug else "raftsim init", passes=True)
    for example in examples(section):
        name = example.file or FILE_BY_LANGUAGE[example.language]
        with open(folder / name, "a", encoding="utf-8") as file:
            file.write(example.text)

    [command] = re.findall(f"^`({tool} .*?)`", section, re.MULTILINE)
    output = run(folder, command, passes=not has_bug)
    if not has_bug:
        return

    for pattern in PATTERNS_BY_TOOL[tool]:
        if not re.search(pattern, output):
            sys.exit(f"{tool}: nothing matches {pattern} in\n{output}")
    if not any(folder.glob("build/raftsim-failures/*.json")):
        sys.exit(f"{tool}: no failure is saved")


def is_missing(package: str) -> bool:
    """Returns whether the machine lacks what tools/dependencies.txt asks of it."""
    script = ". tools/setup.sh && missing_of command cmake"
    rows = subprocess.check_output(["sh", "-c", script], cwd=TOP, text=True).split()
    return package in [row.partition("=")[0] for row in rows]


def main() -> None:
    section = PAGE.read_text("utf-8").partition(TITLE)[2].partition("\n## ")[0]
    for tool in PATTERNS_BY_TOOL:
        if is_missing(tool):
            print(f"left out: the example for {tool}: it is not installed, or too old")
            continue
        for has_bug in False, True:
            with tempfile.TemporaryDirectory() as folder:
                check(section, tool, Path(folder), has_bug)


if __name__ == "__main__":
    main()
