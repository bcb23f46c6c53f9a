#!/usr/bin/env python3
"""Measures the processor time that `raftsim test` takes to its first failure, on
mechanical mutants of a Raft in Python or Go, for each of several commands in turn.

Building is not counted. Options that follow `--` go to `raftsim test`. Give it --runs,
because a budget of --time depends on what else the machine does."""

import argparse
import json
import resource
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

from verdict_mutants import BUILDER


def build(raftsim, folder, arguments):
    """Returns the word for --node of each mutant that compiles, by its name."""
    done = subprocess.run(
        [sys.executable, "-B", BUILDER, "--raftsim", raftsim, "--node", arguments.node,
         *(f"--source={source}" for source in arguments.source),
         f"--draw={arguments.draw}", f"--seed={arguments.seed}", "unused", folder],
        stdout=subprocess.PIPE)
    if done.returncode != 0:
        sys.exit(2)
    return {mutant["name"]: mutant["node"]
            for mutant in json.loads(done.stdout)["mutants"] if mutant["built"]}


def processor_s():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def measure(raftsim, node, options):
    """Returns words for the result, and the time if that is a failure."""
    before_s = processor_s()
    with tempfile.TemporaryDirectory() as failures:
        done = subprocess.run(
            [raftsim, "test", "--node", node, "--jobs", "1", "--stop-after", "1",
             "--no-shrink", "--quiet", "--failures", failures, "--json", "-", *options],
            capture_output=True, text=True)
    took_s = processor_s() - before_s
    if done.returncode == 2:
        return "refused", None
    report = json.loads(done.stdout)
    failing = [finding["check"] for finding in report["findings"] if finding["fails"]]
    words = f"{(failing or ['not found'])[0]}, {report['runs']} runs, {took_s:.1f} s"
    return words, took_s if failing else None


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("raftsim", nargs="+", help="a command to measure")
    parser.add_argument("--node", required=True, help="as for `raftsim hunt`")
    parser.add_argument("--source", required=True, action="append")
    parser.add_argument("--draw", type=int, default=40)
    parser.add_argument("--seed", type=int, default=1)
    end = sys.argv.index("--") if "--" in sys.argv else len(sys.argv)
    arguments = parser.parse_args(sys.argv[1:end])
    commands = arguments.raftsim
    times_s = [[] for _ in commands]
    with tempfile.TemporaryDirectory() as folder:
        nodes = [build(raftsim, Path(folder, str(n)), arguments)
                 for n, raftsim in enumerate(commands)]
        print("| mutant |", " | ".join(commands), "|\n|---|" + "---|" * len(commands))
        for name in nodes[0]:
            results = [measure(raftsim, built[name], sys.argv[end + 1:])
                       for raftsim, built in zip(commands, nodes)]
            print(f"| {name} |", *(f"{words} |" for words, _ in results), flush=True)
            for times, (_, took_s) in zip(times_s, results):
                times += [] if took_s is None else [took_s]
    for raftsim, times in zip(commands, times_s):
        median = f", in a median of {statistics.median(times):.1f} s" if times else ""
        print(f"\n{raftsim} finds {len(times)} of {len(nodes[0])}{median}.")


if __name__ == "__main__":
    main()
