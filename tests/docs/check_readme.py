#!/usr/bin/env python3
"""Runs the example commands in the tree's Markdown pages, and compares their output with
what the pages show.

    check_readme.py [--update] RAFTSIM [FILE...]

Without a FILE, these are all .md files of the tree and the generated files. --update
writes what comes out into them; tests/regenerate uses it.

A generated block is the output of a command that runs at the top of the tree. It stands
between the lines "<!-- generated: COMMAND -->" and "<!-- end -->". A whole file that is
generated has a row in GENERATED_FILES.

An example is a command in a console block, after "$ ", whose first word is in RUN; a line
that ends with "|" or "\\" continues. If there is output below it, the command has to
print the same on standard output, where a line "..." stands for any number of lines. If
not, it has to succeed with the small budget that cheaply() gives it; the tutorial runs as
it stands.

Not run are other commands and what follows them in their block, and those that need an
adapter that is not built, or a missing git.

Each page has a working folder of its own, which is an empty git repository. For pages
outside the manual, it also has the folders of the tree and, as build/, the build folder
in which RAFTSIM is. If the line above a block names a file, as in "Save this as
`mine.json`:", the block is saved there; a diff block is applied to that file.

Without a FILE the tutorial is only updated, because tests/machine/check_installed.py
checks it with the installed command.
"""

import difflib
import itertools
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from pages import Example, commands, examples, is_for_users, pages, prose

# Files that are generated as a whole, each with the command that prints it.
GENERATED_FILES = {
    "scenarios/schema/scenario.schema.json": "raftsim help schema",
}
# The start of a generated block; BLOCK matches the whole block.
BEGIN = "<!-- generated:"
BLOCK = re.compile(rf"^({BEGIN} ([^\n]+) -->\n)(.*?)^(<!-- end -->)$", re.S | re.M)
TUTORIAL = Path("tools/manual/tutorial.md")
ELLIPSIS = "..."
SEEDS = 2  # the seeds of a command without output
# The folders of the tree that are linked into a page's working folder.
FOLDERS = "raft", "scenarios", "sim", "tests", "tools"
# The commands that are run, by their first word.
RUN = re.compile(r"(raftsim|build/\S*/raftsim\S*|cat|cc|cp|export|mkdir|sed) ")
# Adapters for other Raft libraries, which a build may lack.
ADAPTERS = "libraft", "etcd"
# The shell command that makes a working folder a git repository with one commit.
COMMIT = (
    "git init -q . && git -c user.name=x -c user.email=x@example.org "
    "commit -q --allow-empty -m x"
)


def generate(command: str) -> str:
    """Returns the output of a shell command, and exits if it fails or prints nothing."""
    done = subprocess.run(
        command, shell=True, stdout=subprocess.PIPE, encoding="utf-8", check=False
    )
    if done.returncode != 0 or not done.stdout.strip():
        sys.exit(f"{command}: failed, or printed nothing")
    return done.stdout


def check_generated(file: Path, update: bool) -> tuple[int, int]:
    """Checks the file's generated parts, or with `update` rewrites them. Returns their
    number, and 1 if the file is out of date, else 0."""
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


def is_runnable(command: str, build: Path) -> bool:
    """Returns whether the command matches RUN, and all that it needs is available."""
    begins = RUN.match(command)
    if begins is None or ("--start-from git" in command and not shutil.which("git")):
        return False
    for name in ADAPTERS:
        adapter = build / f"tools/nodes/{name}.so"
        if f"--node {name}" in command and not adapter.exists():
            return False
    program = begins[1].removeprefix("build/")
    return program == begins[1] or (build / program).exists()


def run(command: str, tree: Path) -> subprocess.CompletedProcess[str]:
    """Runs a shell command in the folder `tree`, and captures its output."""
    return subprocess.run(
        command, shell=True, cwd=tree, stdin=subprocess.DEVNULL, capture_output=True,
        text=True, check=False,
    )


def cheaply(command: str) -> str:
    """Returns the command changed to do only a few runs, so that it ends quickly."""
    command = command.partition(" #")[0]
    if re.match(r"raftsim test\b", command):
        return re.sub(r"--(time|runs) \S+", "", command) + " --runs 1"
    command = re.sub(r"--time \S+|--until-failure", "", command)
    if re.match(r"raftsim (sweep|measure|compare)\b(?!.*--seeds)", command, re.S):
        command += f" --seeds 1..{SEEDS}"
    return re.sub(
        r"--seeds (\d+)\.\.(\d+)",
        lambda m: f"--seeds {m[1]}..{min(int(m[2]), int(m[1]) + SEEDS - 1)}",
        command,
    )


def failure_of(command: str, tree: Path) -> str | None:
    """Runs a command, and returns its exit code and output if it fails, else None."""
    done = run(command, tree)
    if done.returncode == 0 or re.search("^UNDECIDED: 1 run", done.stdout, re.M):
        return None
    return f"exit code {done.returncode}\n{done.stdout}{done.stderr}"


def matches(wanted: list[str], got: list[str]) -> bool:
    """Returns whether the output is the one shown, apart from what "..." leaves out."""
    pattern = "".join(
        r"(?:.*\n)*" if line == ELLIPSIS else re.escape(line) + r"\n" for line in wanted
    )
    return re.fullmatch(pattern, "".join(f"{line}\n" for line in got)) is not None


def excerpt(wanted: list[str], got: list[str]) -> list[str]:
    """Returns the lines with which --update replaces `wanted`: the parts of the output
    `got` that are most like it, between the same ellipses and with as many lines."""
    if ELLIPSIS not in wanted:
        return got
    shown: list[str] = []
    start = 0
    for is_gap, group in itertools.groupby(wanted, lambda line: line == ELLIPSIS):
        part = list(group)
        if not is_gap:
            old = "\n".join(part)
            windows = ("\n".join(got[i : i + len(part)]) for i in range(start, len(got)))
            likeness = [difflib.SequenceMatcher(None, old, w).ratio() for w in windows]
            start += likeness.index(max(likeness)) if likeness else 0
            part = got[start : start + len(part)]
            start += len(part)
        shown += part
    return shown


def save(example: Example, file: Path) -> None:
    """Writes the block to the file, or applies it if it is a diff."""
    if example.language != "diff":
        file.write_text(example.text, "utf-8")
        return
    lines = example.text.splitlines(keepends=True)
    old = "".join(line[1:] for line in lines if line[0] != "+")
    new = "".join(line[1:] for line in lines if line[0] != "-")
    text = file.read_text("utf-8")
    if text.count(old) != 1:
        sys.exit(f"line {example.line}: the diff does not fit {file.name}")
    file.write_text(text.replace(old, new), "utf-8")


def check_command(
    page: Path, command: str, wanted: list[str], tree: Path, update: bool
) -> str | None:
    """Runs an example, and returns what is wrong with it, or None. With `update`, it
    rewrites the output on the page if it can."""
    if not wanted:
        return failure_of(command if page == TUTORIAL else cheaply(command), tree)
    done = run(command, tree)
    got = done.stdout.rstrip("\n").split("\n")
    if matches(wanted, got):
        return None
    new = excerpt(wanted, got)
    if update and any(got) and matches(new, got):
        before, after = ("\n".join([f"$ {command}", *lines]) for lines in (wanted, new))
        page.write_text(page.read_text("utf-8").replace(before, after), "utf-8")
        print(f"rewritten: {page}: {command}")
        return None
    return "\n".join(["gives", *got, done.stderr, "but the page has", *wanted])


def check_page(page: Path, raftsim: Path, update: bool) -> tuple[int, int]:
    """Runs a page's examples; returns their number, and the number of wrong ones."""
    count = bad = 0
    blocks = list(examples(page.read_text("utf-8")))
    if not any(example.language == "console" for example in blocks):
        return 0, 0
    build = raftsim.parent.parent
    with tempfile.TemporaryDirectory() as folder:
        tree = Path(folder)
        if not is_for_users(page):
            for name in FOLDERS:
                (tree / name).symlink_to(Path(name).resolve())
            (tree / "build").symlink_to(build)
        if shutil.which("git"):
            subprocess.run(COMMIT, shell=True, cwd=tree, check=True)
        for example in blocks:
            if example.language != "console":
                if example.file:
                    save(example, tree / example.file)
                continue
            for command, wanted in commands(example):
                if not is_runnable(command, build):
                    break
                count += 1
                problem = check_command(page, command, wanted, tree, update)
                if problem is not None:
                    bad += 1
                    print(f"{page}:{example.line}:\n$ {command}\n{problem}")
    if count:
        print(f"{page}: {count} examples, {bad} wrong")
    return count, bad


def main() -> int:
    arguments = sys.argv[1:]
    update = arguments[:1] == ["--update"]
    raftsim, *named = [Path(name) for name in arguments[update:]]
    raftsim = raftsim.resolve()
    for name in "GITHUB_ACTIONS", "GITHUB_STEP_SUMMARY":
        os.environ.pop(name, None)  # this is not the job that they are meant for
    os.environ["PATH"] = f"{raftsim.parent}:{os.environ['PATH']}"
    everything = [*map(Path, GENERATED_FILES), *pages(Path("."))]
    total = wrong = 0
    with tempfile.TemporaryDirectory() as state:
        os.environ["XDG_STATE_HOME"] = state  # where raftsim remembers the nodes given
        for page in named or [page for page in everything if update or page != TUTORIAL]:
            counts = check_generated(page, update), check_page(page, raftsim, update)
            total += sum(count for count, _ in counts)
            wrong += sum(bad for _, bad in counts)
    print(f"{total} examples and generated parts, {wrong} wrong")
    return 1 if wrong or not (total or update) else 0


if __name__ == "__main__":
    sys.exit(main())
