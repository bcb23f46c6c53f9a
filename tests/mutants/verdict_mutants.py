#!/usr/bin/env python3
"""Measures which mutants `raftsim test` finds. A mutant is the Raft library in raft/ with
one of this folder's patches, which plants a defect. As for a user, no scenario is chosen
for it. Each is built as a shared object, and tested until its first failure. Options that
follow `--` go to `raftsim test`.

The control, raft/ without a change, comes last. Exits with 1 if it fails, or if fewer
mutants than --share are found."""

import argparse
import json
import subprocess
import sys
import tempfile
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
# The script that compiles mutants.
BUILDER = HERE.parents[1] / "tools/command/subcommands/hunt/build.py"


def test(raftsim, node, options):
    """Runs `raftsim test`, and returns the report."""
    with tempfile.TemporaryDirectory() as failures:
        done = subprocess.run(
            [raftsim, "test", "--node", node, "--stop-after", "1", "--no-shrink",
             "--quiet", "--failures", failures, "--json", "-", *options],
            capture_output=True, text=True)
    if done.returncode not in (0, 1, 3) or not done.stdout:
        sys.exit(f"{node}: exit code {done.returncode}\n{done.stderr}")
    return json.loads(done.stdout)


def row(name, report, seconds):
    """Returns a row of the table, and whether the mutant was found."""
    failing = [finding["check"] for finding in report["findings"] if finding["fails"]]
    others = [finding["check"] for finding in report["findings"]]
    result = failing[0] if failing else "**not found**"
    if others and not failing:
        result += f", but reported as a deviation: {others[0]}"
    return f"| {name} | {result} | {report['runs']} | {seconds:.1f} |", bool(failing)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="the build folder")
    parser.add_argument("--only", metavar="NAME,...")
    parser.add_argument("--share", type=int, default=95, metavar="PERCENT")
    end = sys.argv.index("--") if "--" in sys.argv else len(sys.argv)
    arguments = parser.parse_args(sys.argv[1:end])
    patches = sorted(HERE.glob("*.patch"))
    if arguments.only:
        patches = [HERE / f"{name}.patch" for name in arguments.only.split(",")]
    build = arguments.build.resolve()
    raftsim, options = build / "tools/raftsim", sys.argv[end + 1:]
    folder = build / "tests/mutants/nodes"
    archive = build / "sim/libraftsim_checkout.a"
    if subprocess.run([sys.executable, "-B", BUILDER, archive, folder,
                       "--patch", *patches], stdout=subprocess.DEVNULL).returncode != 0:
        return 2
    print("| mutant | found by | runs | seconds |\n|---|---|---:|---:|")
    found = 0
    for patch in patches:
        start = time.monotonic()
        report = test(raftsim, folder / f"{patch.stem}.so", options)
        line, is_found = row(patch.stem, report, time.monotonic() - start)
        print(line, flush=True)
        found += is_found
    control = test(raftsim, folder / "control.so", options)
    print(f"\nFound: {found} of {len(patches)}. "
          f"The control {control['verdict']}, with {control['runs']} runs.")
    enough = 100 * found >= arguments.share * len(patches)
    return 0 if enough and control["exit_code"] == 0 else 1


if __name__ == "__main__":
    sys.exit(main())
