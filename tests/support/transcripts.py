#!/usr/bin/env python3
"""Runs transcripts: commands of the shell, each with the output that it has to give.

The format is cram's. A line "## TITLE" begins a case, which runs in a shell and an
empty folder of its own, after the commands that stand above the first title. A case
that ends with `exit 80` is left out, and tools/test names it. One that begins with `slow`
is left out under sanitizers, except with `tools/test --long`.

A title that ends in "(all)" or "(long)" names the option of tools/test that runs the
case, and --quick leaves such cases out. Mark a case "(all)" if it takes over a third of
a processor second, or needs Go or another package that only --all installs. A commit is
not tested with the cases that are marked "(long)", so use that only if it takes over 15
processor seconds, as --times shows. With `effort`, a case can be smaller in --all.

- raftsim and the mutants are on the PATH. ../scenarios, ../tests, ../tools and ../build
  lead to these folders. python3 is the one that runs this script, which is usually the
  distribution's. That is a quarter faster than one that pyenv has built.
- Keep only the output that the case is about, so that a new property, fault or option
  changes no other transcript. helpers.sh has `pick` for lines, `members` for JSON,
  `refused` for errors, and more. A line that ends in "(glob)" or "(re)" is a pattern.
- raftsim's lines about progress are ignored, because they appear only on a slow machine.
  If they go into a file or a pipe, remove them with `without_progress`.
- A pipe has the exit code of the last command that failed. Use `sed -n 1p` in it, because
  `head` and `grep -q` may kill the command before them.

--update keeps the patterns that still match, and says which cases got other exit codes or
fewer lines. It does not write a case in which `pick` finds nothing or `refused` gets
another exit code than 2, because the case would then test less.
"""

import argparse
import difflib
import os
import re
import resource
import subprocess
import sys
import tempfile
from concurrent.futures import ProcessPoolExecutor
from functools import cache
from pathlib import Path
from typing import NamedTuple

import cram
from cram._diff import esc, glob, regex
from progress import without_progress

TOP = Path(__file__).resolve().parents[2]
TITLE = b"## "
NOT_QUICK = (b" (all)\n", b" (long)\n")
INDENT = b"  "
COMMAND = (b"  $ ", b"  > ")
# This is appended to each case, to detect a shell that has ended early.
END_MARKER = [b"  $ echo finished\n", b"  finished\n"]
UNEXPECTED = b"  UNEXPECTED: "  # see helpers.sh
EXIT_CODE = re.compile(rb"  \[\d+\]$")
PYTHON_OF_KIT = (3, 11)  # the oldest that the Python kit supports
# This limit is for a case that hangs. Under sanitizers, a case can need four minutes of
# processor time, and it shares the processors with several others.
TIMEOUT_S = 3600 if os.environ.get("SANITIZES") else 900

# cram writes the script to standard input, where a command could read it away.
SHELL = [
    "timeout", str(TIMEOUT_S), "bash", "-o", "pipefail", "-c",
    '. ../tests/support/helpers.sh && eval "$(cat)"',
]


class Case(NamedTuple):
    """One case: its title and following `lines`, and the file's shared `prelude`."""

    file: Path
    line: int
    prelude: list[bytes]
    lines: list[bytes]

    def name(self) -> str:
        title = self.lines[0][len(TITLE) :].decode().strip()
        return f"{self.file}:{self.line}: {title}"


def read_cases(file: Path) -> list[Case]:
    lines = [line + b"\n" for line in file.read_bytes().splitlines()]
    starts = [n for n, line in enumerate(lines) if line.startswith(TITLE)]
    if not starts:
        sys.exit(f'{file}: no case; begin one with "## TITLE"')
    cases = [
        Case(file, start + 1, lines[: starts[0]], lines[start:end])
        for start, end in zip(starts, starts[1:] + [len(lines)])
    ]
    for case in cases:
        if not any(line.startswith(COMMAND) for line in case.lines):
            sys.exit(f"{case.name()}: no command; indent each by two spaces")
    return cases


@cache
def caches_of(build: Path) -> dict[str, str]:
    lines = subprocess.check_output([TOP / "tests/support/caches.sh", build], text=True)
    return dict(line.split("=", 1) for line in lines.splitlines())


def environment(build: Path, scratch: Path) -> dict[str, str]:
    """Returns a case's environment, without the variables of GitHub Actions."""
    variables = {k: v for k, v in os.environ.items() if not k.startswith("GITHUB_")}
    folders = [str(build / name) for name in ("tools", "tests", "tests/mutants")]
    folders.append(str(scratch / "bin"))
    variables["PATH"] = os.pathsep.join([*folders, variables["PATH"]])
    variables.update(caches_of(build))
    variables["XDG_STATE_HOME"] = str(scratch / "state")
    variables["CRAM_PYTHON"] = sys.executable
    return variables


def is_output(line: bytes) -> bool:
    return line.startswith(INDENT) and not line.startswith(COMMAND)


def split_at_commands(lines: list[bytes]) -> list[tuple[bytes, list[bytes]]]:
    """Returns each line that is not output, with the output below it."""
    parts: list[tuple[bytes, list[bytes]]] = [(b"", [])]
    for line in lines:
        if is_output(line):
            parts[-1][1].append(line)
        else:
            parts.append((line, []))
    return parts


def keep_patterns(wanted: list[bytes], got: list[bytes]) -> list[bytes]:
    """Returns `got`, with each line replaced by a `wanted` pattern that matches it."""
    kept = []
    for line in got:
        for n, pattern in enumerate(wanted):
            if any(matches(pattern, line) for matches in (esc, glob, regex)):
                line, wanted = pattern, wanted[:n] + wanted[n + 1 :]
                break
        kept.append(line)
    return kept


class Outcome(NamedTuple):
    """The prelude and the case as they turned out."""

    lines: list[bytes]
    finished: bool  # no command ended the shell


def run(case: Case, build: Path) -> Outcome | None:
    """Runs the case in a new folder. Returns None if the case skips itself."""
    written = case.prelude + case.lines
    # The workers of a sweep that was killed may still be writing there.
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        scratch = Path(folder)
        # Paths through these are the same on every machine, and need no quotes.
        for name in "scenarios", "tests", "tools":
            (scratch / name).symlink_to(TOP / name)
        (scratch / "build").symlink_to(build)
        (scratch / "bin").mkdir()
        if sys.version_info >= PYTHON_OF_KIT:
            (scratch / "bin/python3").symlink_to(sys.executable)
        (scratch / "case").mkdir()
        os.chdir(scratch / "case")
        variables = environment(build, scratch)
        _, came, _ = cram.test(written + END_MARKER, shell=SHELL, env=variables)
        os.chdir(TOP)
    if came is None:
        return None
    if came[-len(END_MARKER) :] != END_MARKER:
        return Outcome(came, False)
    came = without_progress(b"".join(came)).splitlines(keepends=True)
    lines = []
    pairs = zip(split_at_commands(written), split_at_commands(came))
    for (line, patterns), (_, output) in pairs:
        lines += [line, *keep_patterns(patterns, output)]
    return Outcome(lines[1:], True)


def run_timed(case: Case, build: Path) -> tuple[Outcome | None, float]:
    """Runs the case, and also returns the seconds of processor time that it took."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    outcome = run(case, build)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return outcome, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def warnings(case: Case, outcome: Outcome) -> str:
    """Returns a warning if the new output has other exit codes or fewer lines."""
    found = set()
    written = split_at_commands(case.prelude + case.lines)
    for (_, old), (_, new) in zip(written, split_at_commands(outcome.lines)):
        if list(filter(EXIT_CODE.match, old)) != list(filter(EXIT_CODE.match, new)):
            found.add(", OTHER EXIT CODES")
        elif len(new) < len(old):
            found.add(", FEWER LINES")
    return "".join(sorted(found))


def report(case: Case, outcome: Outcome) -> None:
    print(f"[FAIL] {case.name()}" + ("" if outcome.finished else ": the shell ended"))
    written, came = (
        [line.decode(errors="replace") for line in lines]
        for lines in (case.prelude + case.lines, outcome.lines)
    )
    sys.stdout.writelines(list(difflib.unified_diff(written, came))[2:])


def rewrite(case: Case, outcome: Outcome) -> bool:
    """Puts the new output into the file, unless the case would test less with it."""
    size = len(case.prelude)
    if (
        not outcome.finished
        or outcome.lines[: size + 1] != case.prelude + case.lines[:1]
        or any(line.startswith(UNEXPECTED) for line in outcome.lines)
    ):
        return False
    old, new = b"".join(case.lines), b"".join(outcome.lines[size:])
    case.file.write_bytes(case.file.read_bytes().replace(old, new, 1))
    return True


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--update", action="store_true", help="write the new output")
    parser.add_argument("--only", default="", help="cases with this in their title")
    parser.add_argument("--quick", action="store_true", help="leave out marked cases")
    parser.add_argument("--tier", action="store_true",
                        help="like --quick, unless tools/test --long runs this")
    parser.add_argument("--times", action="store_true", help="print processor times")
    parser.add_argument("build", type=Path, help="the build folder")
    parser.add_argument("paths", type=Path, nargs="+", help="NAME.t, or a folder")
    options = parser.parse_args()
    is_quick = options.quick or (options.tier and "RAFTSIM_LONG" not in os.environ)
    cases = [
        case
        for path in options.paths
        for file in (sorted(path.rglob("*.t")) if path.is_dir() else [path])
        for case in read_cases(file)
        if options.only.encode() in case.lines[0]
        and not (is_quick and case.lines[0].endswith(NOT_QUICK))
    ]
    tested = passing = 0
    # Some cases mostly wait, so one more worker keeps all processors busy.
    with ProcessPoolExecutor(len(os.sched_getaffinity(0)) + 1) as pool:
        outcomes = pool.map(run_timed, cases, [options.build.resolve()] * len(cases))
        if options.times:  # They come first, because Meson shows only the last lines.
            outcomes = list(outcomes)
            for case, (_, took_s) in zip(cases, outcomes):
                print(f"{took_s:6.1f} s  {case.name()}")
        for case, (outcome, _) in zip(cases, outcomes):
            if outcome is None:
                print(f"left out: {case.name().removeprefix(f'{TOP}/')}")
                continue
            tested += 1
            if outcome.finished and outcome.lines == case.prelude + case.lines:
                passing += 1
            elif options.update and rewrite(case, outcome):
                print(f"rewritten{warnings(case, outcome)}: {case.name()}")
                passing += 1
            else:
                report(case, outcome)
    # As Criterion says it, for the totals of tools/test.
    print(f"Synthesis: Tested: {tested} | Passing: {passing}")
    return 0 if 0 < tested == passing else 1


if __name__ == "__main__":
    sys.exit(main())
