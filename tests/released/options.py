#!/usr/bin/env python3
"""Each option of release 30b4cc7 is still taken, and each abbreviation that it took.

    options.py RAFTSIM

options.txt has a line for each command of that release, with its options.
"""

import subprocess
import sys
from pathlib import Path

lost = []
for line in Path(__file__).with_suffix(".txt").read_text().splitlines():
    command, *options = line.split()
    beginnings = [name[:n] for name in options for n in range(1, len(name))]
    for word in options + [
        word for word in beginnings if sum(o.startswith(word) for o in options) == 1
    ]:
        # The option takes the first --help as its value, if it has one.
        said = subprocess.run(
            [sys.argv[1], command, "--" + word, "--help", "--help"],
            capture_output=True, text=True, check=False,
        ).stderr
        if "ambiguous" in said or "unknown option" in said:
            lost.append(f"{command}: {said.splitlines()[0]}")
sys.exit("\n".join(lost) or None)
