#!/usr/bin/env python3
"""Counts how often the verdict of `raftsim test` shows the function that a mechanical
mutant of a Raft in Python or Go has changed, and how often it has exactly one cause.

A mechanical mutant is the Raft with one automatically made change of its source. The
verdict is the report of `raftsim test`, which groups the failures by their cause.

A function counts if the verdict shows its source; to be listed as a caller is not enough.
The script reads the text for people, because the JSON also has places that nobody sees.
Options that follow `--` go to `raftsim test`."""

import argparse
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from first_failure import add_draw_options, build


def function_at(file, line):
    """Returns a key for the function that contains this line: the file's name, and the
    index of the function's first line. Names of functions would be ambiguous."""
    lines = Path(file).read_text().splitlines()[:int(line)]
    heads = [n for n, text in enumerate(lines) if re.match(r" *(async|def|func) ", text)]
    return Path(file).name, heads[-1:]


def judge(raftsim, node, options):
    """Runs `raftsim test` on a mutant. Returns the label of each cause, such as UNSAFE,
    and the (file, line, function) of each source excerpt under the UNSAFE ones."""
    with tempfile.TemporaryDirectory() as folder:
        test = subprocess.run(
            [raftsim, "test", "-v", "--node", node, "--failures", folder, *options],
            capture_output=True, text=True)
    causes = re.findall(r"(?m)^\[\d+\] ([A-Z]+):(.*\n(?:    .*\n)*)", test.stdout)
    unsafe = "".join(text for result, text in causes if result == "UNSAFE")
    return ([result for result, _ in causes],
            re.findall(r"(\S+):(\d+), in (\S+)\n +>? +\d+  ", unsafe))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("raftsim")
    add_draw_options(parser)
    end = sys.argv.index("--") if "--" in sys.argv else len(sys.argv)
    arguments = parser.parse_args(sys.argv[1:end])
    sources = {Path(source).name: source for source in arguments.source}
    counts, named = [], []
    with tempfile.TemporaryDirectory() as folder:
        mutants = build(arguments.raftsim, Path(folder), arguments)
        print("| mutant | function | causes | shown | named |\n" + "|---" * 5 + "|")
        for name in arguments.only.split(",") if arguments.only else mutants:
            mutant = mutants[name]
            results, places = judge(arguments.raftsim, mutant["node"], sys.argv[end + 1:])
            changed = function_at(sources[Path(mutant["file"]).name], mutant["line"])
            is_named = any(function_at(file, line) == changed for file, line, _ in places)
            print(f"| {name} | {mutant['function']} |", *results, "|",
                  *sorted({function for _, _, function in places}), "|",
                  "yes |" if is_named else "|", flush=True)
            counts += [len(results)] if results else []
            named += [is_named] if "UNSAFE" in results else []
    print(f"\nThe function is shown for {sum(named)} of {len(named)} unsafe ones.")
    print(f"Of {len(counts)} that are found, {counts.count(1)} have exactly one cause.")


if __name__ == "__main__":
    main()
