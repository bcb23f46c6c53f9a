#!/usr/bin/env python3
"""Checks that two lists are not duplicated. Only tools/dependencies lists the packages
that raftsim needs, so no other file may tell apt to install one of them. Only tools/test
lists the stages of CI."""

import re
import subprocess
import sys
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]


def run(*command):
    """Runs a command at the top of the tree, and returns its standard output."""
    return subprocess.run(
        command, cwd=TOP, check=True, stdout=subprocess.PIPE, text=True
    ).stdout


def main():
    problems = []
    table = run("tools/dependencies", "table")
    purposes = re.findall(r"^\| `(\w+)`", table, re.M)
    # git is needed to get the list.
    packages = set(run("tools/dependencies", "list", *purposes).split()) - {"git"}
    files = [*TOP.glob("*.md"), *TOP.glob(".github/*/*"), *TOP.glob("tools/**/*")]
    for file in filter(Path.is_file, files):
        text = file.read_text("utf-8", errors="replace")
        for line in re.findall(r"apt(?:-get)? install((?:.*\\\n)*.*)", text):
            for package in sorted(packages & set(line.split())):
                problems.append(f"{file.relative_to(TOP)} installs {package} itself")
    for service in "github", "gitlab":
        job = run(sys.executable, "tests/machine/jobs.py", service)
        if not re.search(r'/install"? --cache', job):
            problems.append(f"the job for {service} does not use tools/install")
    image = (TOP / "tools/container/Dockerfile").read_text("utf-8")
    for words in re.findall(r"tools/dependencies install ([\w ]+)", image):
        run("tools/dependencies", "list", *words.split())  # It refuses unknown ones.
    workflow = (TOP / ".github/workflows/test.yml").read_text("utf-8")
    commands = set(re.findall(r"\brun: *(\S+)", workflow)) - {"exit"}
    if commands != {".ci/prepare-image", ".ci/run", ".ci/stages"}:
        problems.append("the workflow has to run the scripts of .ci/, and nothing else")
    print("\n".join(problems) or f"{len(packages)} packages, named in one place")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
