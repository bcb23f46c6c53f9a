#!/usr/bin/env python3
"""Measures the processor time that `raftsim test` takes to its first failure, on
mechanical mutants of a Raft in Python or Go, for each of several commands in turn.

A mechanical mutant is the Raft with one automatically made change of its source. The
commands are builds of raftsim that are to be compared.

Building is not counted. Options that follow `--` go to `raftsim test`. Give it --runs,
because a budget of --time depends on what else the machine does."""

import argparse
import json
import math
import resource
import signal
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

from verdict_mutants import BUILDER


def add_draw_options(parser):
    """Adds the options that choose the Raft, and a random sample of --draw mutants."""
    parser.add_argument("--node", required=True, help="as for `raftsim hunt`")
    parser.add_argument("--source", required=True, action="append")
    parser.add_argument("--draw", type=int, default=40)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", metavar="NAME,...")


def build(raftsim, folder, arguments):
    """Builds the sample of mutants in `folder`, and returns the description of each one
    that compiles, by its name."""
    done = subprocess.run(
        [sys.executable, "-B", BUILDER, "--raftsim", raftsim, "--node", arguments.node,
         *(f"--source={source}" for source in arguments.source),
         f"--draw={arguments.draw}", f"--seed={arguments.seed}", "unused", folder],
        stdout=subprocess.PIPE)
    if done.returncode != 0:
        sys.exit(2)
    return {mutant["name"]: mutant
            for mutant in json.loads(done.stdout)["mutants"] if mutant["built"]}


def ended_cpu_s():
    """Returns the processor seconds of all child processes that have been waited for."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def running_cpu_s(process):
    """Returns the processor seconds of the process with this id, and its descendants."""
    top = Path("/proc", str(process))
    try:
        ticks = (top / "stat").read_text().rpartition(")")[2].split()[11:15]
        children = [child for file in top.glob("task/*/children")
                    for child in file.read_text().split()]
    except OSError:
        return 0
    return sum(map(int, ticks)) / 100 + sum(map(running_cpu_s, children))


def measure(raftsim, node, options, limit_s):
    """Runs `raftsim test` on a mutant, for at most `limit_s` of processor time. Returns a
    table cell, and the processor seconds to the first failure, or infinity if none."""
    before_s, seen_s = ended_cpu_s(), 0
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "report.json")
        test = subprocess.Popen(
            [raftsim, "test", "--node", node, "--jobs", "1", "--stop-after", "1",
             "--no-shrink", "--quiet", "--failures", folder, "--json", file, *options],
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))
        while test.poll() is None and seen_s < limit_s:
            try:
                test.wait(0.25)
            except subprocess.TimeoutExpired:
                seen_s = max(seen_s, running_cpu_s(test.pid))
        test.send_signal(signal.SIGINT)
        if test.wait() == 2 or not file.exists():
            return "refused", math.inf
        report = json.loads(file.read_text())
    # The nodes of a killed worker are not waited for, so ended_cpu_s() may lack them.
    took_s = max(ended_cpu_s() - before_s, seen_s)
    failing = [finding["check"] for finding in report["findings"] if finding["fails"]]
    words = f"{(failing or ['not found'])[0]}, {report['runs']} runs, {took_s:.1f} s"
    return words, took_s if failing else math.inf


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("raftsim", nargs="+", help="a command to measure")
    add_draw_options(parser)
    parser.add_argument("--limit", type=float, default=60, metavar="SECONDS",
                        help="of processor time for each test")
    parser.add_argument("--over", type=float, default=5, metavar="SECONDS",
                        help="the medians are of the mutants that the first command "
                             "finds, but not in this time")
    end = sys.argv.index("--") if "--" in sys.argv else len(sys.argv)
    arguments = parser.parse_args(sys.argv[1:end])
    commands, rows_s = arguments.raftsim, []
    with tempfile.TemporaryDirectory() as folder:
        nodes = [build(raftsim, Path(folder, str(n)), arguments)
                 for n, raftsim in enumerate(commands)]
        print("| mutant |", " | ".join(commands), "|\n|---|" + "---|" * len(commands))
        for name in arguments.only.split(",") if arguments.only else nodes[0]:
            results = [measure(raftsim, built[name]["node"], sys.argv[end + 1:],
                               arguments.limit)
                       for raftsim, built in zip(commands, nodes)]
            print(f"| {name} |", *(f"{words} |" for words, _ in results), flush=True)
            rows_s.append([took_s for _, took_s in results])
    slow_s = [row for row in rows_s if arguments.over < row[0] < math.inf]
    for n, raftsim in enumerate(commands):
        found = sum(row[n] < math.inf for row in rows_s)
        print(f"\n{raftsim} finds {found} of {len(rows_s)}.")
        if slow_s:
            print(f"Its median on the {len(slow_s)} slow ones is "
                  f"{statistics.median(row[n] for row in slow_s):.1f} s.")


if __name__ == "__main__":
    main()
