#!/usr/bin/env python3
"""Measures how well `raftsim shrink` reduces a failing run to a small scenario, and
prints Markdown tables. The failures come from two sources. One is a random sample of
--draw mutants, which are copies of the built-in Raft with one automatically made change.
The other is `raftsim test` on the third-party Raft libraries in --library.

Each is shrunk with one job, and interrupted after --seconds of processor time, so a
busy machine does not change the result. A result counts as small only if, run again, it
fails in the same way and takes no more steps than its failure. Exits with 1 if fewer
than --share of them are small."""

import argparse
import ctypes
import json
import os
import re
import shlex
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

# A shrunk scenario is small if its run has at most MAX_STEPS simulator steps, and its
# script has at most MAX_ACTIONS actions, such as faults and requests.
MAX_STEPS = 300
MAX_ACTIONS = 12

# The option of prctl(2) that makes this process adopt its orphaned descendants.
PR_SET_CHILD_SUBREAPER = 36

# The number of runs that `raftsim test` gets to find failures in each library.
RUNS_BY_LIBRARY = {"etcd": 1000, "libraft": 1000, "hashicorp": 300, "pysyncobj": 40}

# The seeds with which a shrunk scenario is run again if it claims to fail with any seed.
# `shrink` itself has not tried the last two.
RECHECK_SEEDS = [1, 77777, 123456789]


@dataclass
class Row:
    """The result of shrinking one failure, which is a row of the table."""

    name: str  # the mutant, or the library and the failure's file
    check: str  # the identifier of the check that fails
    steps_before: int  # simulator steps of the original failure
    steps: int  # simulator steps of the shrunk scenario
    actions: int  # scripted actions of the shrunk scenario
    needs_seed: bool  # whether the shrunk scenario names the seed that it fails with
    seconds: float  # processor time of the shrinking
    problem: str  # why the result is missing or does not reproduce, or ""

    def is_small(self):
        return (self.steps <= MAX_STEPS and self.actions <= MAX_ACTIONS
                and not self.problem)


def call(*words):
    """Runs a raftsim command, and returns its standard output. It exits on an error, but
    not if the command only reports failed runs."""
    done = subprocess.run([str(word) for word in words], capture_output=True, text=True)
    if done.returncode not in (0, 1, 3):
        sys.exit(f"{shlex.join(done.args)}: exit code {done.returncode}\n{done.stderr}")
    return done.stdout


def read_json(path):
    return json.loads(path.read_text(encoding="utf-8"))


def save_failure(raftsim, scenario, seed, node, folder):
    """Runs the scenario with one seed on the Raft `node`, and returns the path of the
    failure that is saved in `folder`, or None. It uses `sweep`, which survives a node
    that kills its process."""
    call(raftsim, "sweep", scenario, "--seeds", f"{seed}..{seed}", "--node", node,
         "--failures", folder, "--max-wall-time", "10s" if ".so" in node else "10m")
    return next(folder.glob("*.json"), None)


def can_be_shrunk(path):
    """Returns whether the saved failure can be shrunk. A run that hangs or is not
    repeatable cannot."""
    failure = read_json(path)["failure"]
    return failure["what"] not in ("died", "not_repeatable") or "SIG" in failure["kind"]


def failures_of_mutants(raftsim, options, folder):
    """Yields the name and the saved failure of each sampled mutant that `raftsim hunt`
    detects. Results that are already in `folder` are reused."""
    report = folder / "hunt.json"
    if not report.exists():
        call(raftsim, "hunt", "--draw", options.draw, "--seed", options.seed, "--runs",
             "30", "-j", "1", "--build", folder / "drawn", "--json", report)
    for mutant in read_json(report)["mutants"]:
        if mutant["result"] in ("found", "died"):
            words = shlex.split(mutant["command"])
            saved = folder / "failures" / mutant["name"]
            path = next(saved.glob("*.json"), None) or save_failure(
                raftsim, words[2], words[words.index("--seed") + 1],
                words[words.index("--node") + 1], saved)
            if path is not None:
                yield mutant["name"], path


def failures_of_library(raftsim, library, folder):
    """Returns the name and the path of each failure that `raftsim test` saves for the
    library. Failures that are already in `folder` are reused."""
    saved = folder / "failures" / library
    if not saved.exists():
        call(raftsim, "test", "--node", library, "--runs", RUNS_BY_LIBRARY[library],
             "-j", "1", "--no-shrink", "--failures", saved)
    return [(f"{library} {path.stem}", path) for path in sorted(saved.glob("*.json"))]


def children_seconds():
    """Returns the processor time of all child processes that have been waited for."""
    times = os.times()
    return times.children_user + times.children_system


def processor_seconds(pid):
    """Returns a process's processor time, with that of the children it has waited for."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")


def shrink(raftsim, path, node, shrunk, limit_s):
    """Shrinks the failure at `path` into the file `shrunk`, and interrupts that after
    `limit_s` of processor time. Returns the command's standard error and its processor
    time, including that of the nodes' processes."""
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    began = children_seconds()
    with subprocess.Popen([raftsim, "shrink", path, "--node", node, "-j", "1", "--time",
                           "1h", "-o", shrunk], stderr=subprocess.PIPE, text=True) as run:
        while (ended := os.waitpid(-1, os.WNOHANG)[0]) != run.pid:
            if children_seconds() - began + processor_seconds(run.pid) >= limit_s:
                run.send_signal(signal.SIGINT)
                break
            time.sleep(0 if ended else 0.05)
        stderr = run.communicate()[1]
    return stderr, children_seconds() - began


def check_of(saved):
    """Returns the identifier of what failed in a saved failure: a rule, a check, or else
    the kind of failure."""
    failure = saved["failure"]
    return failure.get("rule") or failure.get("check") or failure["what"]


def problem_of(raftsim, saved, shrunk):
    """Runs the scenario in the file `shrunk`, and returns how it differs from the
    original failure `saved`, or "" if it fails in the same way and in no more steps."""
    scenario = read_json(shrunk)
    for seed in [scenario["seed"]] if "seed" in scenario else RECHECK_SEEDS:
        with tempfile.TemporaryDirectory() as folder:
            path = save_failure(raftsim, shrunk, seed, saved["node"], Path(folder))
            again = path and read_json(path)
        if not again:
            return f"seed {seed} does not fail"
        if check_of(again) != check_of(saved):
            return f"seed {seed} fails differently"
        if "steps" in saved and saved["steps"] < again["steps"]:
            return f"seed {seed} takes {again['steps']} steps, not {saved['steps']}"
    return ""


def measure(raftsim, name, path, folder, limit_s):
    """Shrinks the failure at `path`, checks the result, and returns its Row."""
    saved = read_json(path)
    shrunk = folder / f"{name}.json"
    stderr, seconds = shrink(raftsim, path, saved["node"], shrunk, limit_s)
    sizes = re.search(r"from (\d+) steps? to (\d+).* and (\d+) action", stderr)
    if sizes is None:
        steps = saved.get("steps", 0)
        return Row(name, check_of(saved), steps, steps, 0, True, seconds,
                   stderr.strip().rpartition(": ")[2])
    return Row(name, check_of(saved), *map(int, sizes.groups()),
               "seed" in read_json(shrunk), seconds, problem_of(raftsim, saved, shrunk))


def summary(title, rows):
    """Returns a line of the summary table, with the counts and medians of the rows."""
    def median(field):
        return statistics.median_low(getattr(row, field) for row in rows)

    return (f"| {title} | {len(rows)} | {sum(row.is_small() for row in rows)} | "
            f"{sum(not row.needs_seed for row in rows)} | {median('steps_before')} | "
            f"{median('steps')} | {median('actions')} | {median('seconds'):.1f} |")


def measure_all(options, folder):
    """Shrinks all failures and prints a table of them. Returns the Rows by their source,
    which is "mutants" or a library's name."""
    raftsim = options.build.resolve() / "tools/raftsim"
    sources = {}
    if options.draw > 0:
        sources["mutants"] = failures_of_mutants(raftsim, options, folder)
    for library in options.library:
        sources[library] = failures_of_library(raftsim, library, folder)
    print("| failure | check | steps | left | actions | seed | seconds | |\n"
          "|---|---|---:|---:|---:|---|---:|---|")
    groups = {}
    for title, failures in sources.items():
        for name, path in failures:
            if not can_be_shrunk(path) or not re.search(options.only, name):
                continue
            row = measure(raftsim, name, path, folder, options.seconds)
            groups.setdefault(title, []).append(row)
            print(f"| {name} | {row.check} | {row.steps_before} | {row.steps} "
                  f"| {row.actions} | {'needed' if row.needs_seed else 'any'} "
                  f"| {row.seconds:.1f} "
                  f"| {row.problem or ('' if row.is_small() else 'large')} |", flush=True)
    return groups


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="the build folder")
    parser.add_argument("--draw", type=int, default=0, metavar="N",
                        help="so many mechanical mutants, of which about half fail")
    # --seed chooses the sample of mutants, and --only selects failures by their name.
    parser.add_argument("--seed", type=int, default=1, help="of the draw")
    parser.add_argument("--library", nargs="+", default=[], choices=RUNS_BY_LIBRARY)
    parser.add_argument("--only", default="", metavar="REGEX", help="of the names")
    parser.add_argument("--seconds", type=float, default=60)
    parser.add_argument("--share", type=int, default=90, metavar="PERCENT")
    parser.add_argument("--keep", type=Path, metavar="DIR",
                        help="keep failures and results here, and reuse the failures")
    options = parser.parse_args()
    signal.signal(signal.SIGINT, signal.default_int_handler)  # ignored in the background
    with tempfile.TemporaryDirectory() as temporary:
        folder = (options.keep or Path(temporary)).resolve()
        (folder / "failures").mkdir(parents=True, exist_ok=True)
        groups = measure_all(options, folder)
    rows = [row for group in groups.values() for row in group]
    if not rows:
        sys.exit("there is no failure to shrink; see --draw and --library")
    print("\n| | failures | end small | need no seed | median steps | left | actions "
          "| seconds |\n|---|---:|---:|---:|---:|---:|---:|---:|")
    groups["all"] = rows
    groups[f"all of over {MAX_STEPS} steps"] = [
        row for row in rows if row.steps_before > MAX_STEPS]
    print("\n".join(summary(title, group) for title, group in groups.items() if group))
    enough = 100 * sum(row.is_small() for row in rows) >= options.share * len(rows)
    return 0 if enough else 1


if __name__ == "__main__":
    sys.exit(main())
