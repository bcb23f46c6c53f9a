#!/usr/bin/env python3
"""Runs the commands in every page, and compares what comes out with what stands there.

    check_readme.py [--update] RAFTSIM [FILE...]

Without a FILE, these are all .md files of the tree and the generated files. --update
writes what comes out into them; tests/regenerate uses it.

A generated block is the output of a command that runs at the top of the tree. It stands
between the lines "<!-- generated: COMMAND -->" and "<!-- end -->". A whole file that is
generated has a row in GENERATED_FILES.

An example is a command in a console block, after "$ ", that begins with raftsim,
build/tools/raftsim, a mutant, sed or cc; a line that ends with "|" or "\\" continues. If
there is output below it, the command has to print the same. If not, it has to succeed,
with fewer seeds, or to be still running after a few seconds.

Not run are other commands and what follows them in their block, commands that write a
page (--output FILE.md), and those with mutants or adapters where these are not built.

Each page has a working folder of its own: a git repository with the folders of the tree
and, as build/, the build folder in which RAFTSIM is. An example in JSON or C is saved
there before the commands that follow it, if the line above it names a file: "Save this
as `mine.json`:".

Then the sweeps of the jobs for continuous integration, for a second each: they have to
be clean, and to leave the reports that the job keeps. There are two, on all pages.
"""

import difflib
import os
import re
import shlex
import signal
import subprocess
import sys
import tempfile
import xml.etree.ElementTree
from collections.abc import Iterator
from pathlib import Path

from pages import Example, examples, pages, prose

GENERATED_FILES = {
    "scenarios/schema/scenario.schema.json": "raftsim help schema",
}
BEGIN = "<!-- generated:"
BLOCK = re.compile(rf"^({BEGIN} ([^\n]+) -->\n)(.*?)^(<!-- end -->)$", re.S | re.M)
JOBS = 2
SEEDS = 20  # of a command without output
PATIENCE_S = 5  # with one
FOLDERS = "raft", "scenarios", "sim", "tests", "tools"
RUN = re.compile(
    r"(?:raftsim|build/tools/raftsim|cc|export|sed|(build/tests/mutants/\S+)) "
)
ADAPTERS = "libraft", "etcd"
COMMIT = (
    "git init -q . && git -c user.name=x -c user.email=x@example.org "
    "commit -q --allow-empty -m x"
)


def generate(command: str) -> str:
    done = subprocess.run(
        command, shell=True, stdout=subprocess.PIPE, encoding="utf-8", check=False
    )
    if done.returncode != 0 or not done.stdout.strip():
        sys.exit(f"{command}: failed, or printed nothing")
    return done.stdout


def check_generated(file: Path, update: bool) -> tuple[int, int]:
    """The numbers of generated parts, and of files that are wrong."""
    text = file.read_text("utf-8")
    if str(file) in GENERATED_FILES:
        new, count = generate(GENERATED_FILES[str(file)]), 1
    else:
        # Markers in a fenced block show how they are written.
        markers = [line for line in prose(text).split("\n") if line.startswith(BEGIN)]
        blocks = [m for m in BLOCK.finditer(text) if m[1][:-1] in markers]
        new, count = text, len(blocks)
        if count != len(markers):
            sys.exit(f'{file}: a generated block lacks its "<!-- end -->"')
        for m in reversed(blocks):
            new = new[: m.start(3)] + generate(m[2]) + new[m.end(3) :]
    if new == text:
        return count, 0
    if update:
        print(f"rewritten: {file}")
        file.write_text(new, "utf-8")
        return count, 0
    print(f"{file} is out of date; run: tests/regenerate {file}")
    print(*list(difflib.unified_diff(text.split("\n"), new.split("\n"), n=0))[2:40],
          sep="\n")
    return count, 1


def commands(example: Example) -> Iterator[tuple[str, list[str]]]:
    """Those of a console block, with the lines below each."""
    for part in re.split(r"^\$ ", example.text, flags=re.M)[1:]:
        lines = part.rstrip("\n").split("\n")
        n = 1
        while n < len(lines) and lines[n - 1].endswith(("\\", "|")):
            n += 1
        yield "\n".join(lines[:n]), lines[n:]


def is_run(command: str, tree: Path) -> bool:
    begins = RUN.match(command)
    if begins is None or re.search(r"(-o|--output) \S+\.md\b", command):
        return False
    for name in ADAPTERS:
        adapter = tree / f"build/tools/nodes/{name}.so"
        if f"--node {name}" in command and not adapter.exists():
            return False
    return begins[1] is None or (tree / begins[1]).exists()


def output(command: str, tree: Path) -> list[str]:
    done = subprocess.run(
        command, shell=True, cwd=tree, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
        text=True, check=False,
    )
    return done.stdout.rstrip("\n").split("\n")


def fails(command: str, tree: Path) -> str | None:
    """What a command without output says if it fails."""
    command = re.sub(
        r"--seeds (\d+)\.\.(\d+)",
        lambda m: f"--seeds {m[1]}..{min(int(m[2]), int(m[1]) + SEEDS - 1)}",
        command,
    )
    with subprocess.Popen(
        command, shell=True, cwd=tree, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        text=True, start_new_session=True,
    ) as process:
        try:
            said, _ = process.communicate(timeout=PATIENCE_S)
        except subprocess.TimeoutExpired:
            os.killpg(process.pid, signal.SIGKILL)
            return None
    return f"exit code {process.returncode}\n{said}" if process.returncode else None


def check_page(page: Path, raftsim: Path, update: bool) -> tuple[int, int]:
    """The numbers of examples, and of those that are wrong."""
    count = bad = 0
    text = page.read_text("utf-8")
    with tempfile.TemporaryDirectory() as folder:
        tree = Path(folder)
        for name in FOLDERS:
            (tree / name).symlink_to(Path(name).resolve())
        (tree / "build").symlink_to(raftsim.parent.parent)
        subprocess.run(COMMIT, shell=True, cwd=tree, check=True)
        for example in examples(text):
            if example.file:
                (tree / example.file).write_text(example.text, "utf-8")
            if example.language != "console":
                continue
            for command, wanted in commands(example):
                if not is_run(command, tree):
                    break
                count += 1
                if not wanted:
                    problem = fails(command, tree)
                    if problem is not None:
                        bad += 1
                        print(f"{page}:{example.line}:\n$ {command}\nfails: {problem}")
                    continue
                got = output(command, tree)
                if got == wanted:
                    continue
                print(f"{page}:{example.line}:\n$ {command}\ngives")
                print("  " + "\n  ".join(got))
                print("the page has\n  " + "\n  ".join(wanted))
                if update and any(got):
                    shown = "\n".join([f"$ {command}", *wanted])
                    page.write_text(
                        page.read_text("utf-8").replace(
                            shown, "\n".join([f"$ {command}", *got])
                        ),
                        "utf-8",
                    )
                else:
                    bad += 1
    if count:
        print(f"{page}: {count} examples, {bad} wrong")
    return count, bad


def jobs(text: str) -> Iterator[str]:
    """The sweeps of the jobs; a line that is indented more goes on."""
    for example in examples(text):
        if example.language == "yaml":
            for sweep in re.findall(
                r"^ *- (?:run: )?(build/tools/raftsim sweep .*(?:\n +--.*)*)",
                example.text,
                re.M,
            ):
                yield re.sub(r"\s+", " ", sweep)


def check_job(command: str, raftsim: Path) -> str | None:
    """What is wrong with it; None: nothing."""
    command = command.replace("build/tools/raftsim", shlex.quote(str(raftsim)))
    command = command.replace("--time 60s", "--time 1s")
    with tempfile.TemporaryDirectory() as folder:
        tree = Path(folder)
        (tree / "scenarios").symlink_to(Path("scenarios").resolve())
        done = subprocess.run(
            f"{COMMIT} && {command}", shell=True, cwd=tree, capture_output=True,
            text=True, check=False,
        )
        if done.returncode != 0:
            return done.stdout + done.stderr
        suites = xml.etree.ElementTree.parse(tree / "junit.xml").getroot()
        if not suites.findall("testsuite/testcase"):
            return "no test case in junit.xml"
        if not (tree / "sweep.json").stat().st_size:
            return "nothing in sweep.json"
    return None


def main() -> int:
    arguments = sys.argv[1:]
    update = arguments[:1] == ["--update"]
    raftsim, *named = [Path(name) for name in arguments[update:]]
    raftsim = raftsim.resolve()
    for name in "GITHUB_ACTIONS", "GITHUB_STEP_SUMMARY":
        os.environ.pop(name, None)  # this is not the job that they are meant for
    os.environ["PATH"] = f"{raftsim.parent}:{os.environ['PATH']}"
    total = wrong = sweeps = 0
    for page in named or [*map(Path, GENERATED_FILES), *pages(Path("."))]:
        counts = check_generated(page, update), check_page(page, raftsim, update)
        total += sum(count for count, _ in counts)
        wrong += sum(bad for _, bad in counts)
        for sweep in jobs(page.read_text("utf-8")):
            sweeps += 1
            problem = check_job(sweep, raftsim)
            if problem is not None:
                wrong += 1
                print(f"{page}:\n$ {sweep}\n{problem}")
    print(f"{total} examples and generated parts, {sweeps} jobs, {wrong} wrong")
    if not named and sweeps != JOBS:
        print(f"there should be {JOBS} jobs")
        return 1
    return 1 if wrong or not (total or update) else 0


if __name__ == "__main__":
    sys.exit(main())
