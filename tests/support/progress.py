#!/usr/bin/env python3
"""Removes from raftsim's output what appears only on a slow machine.

As a program, it filters its standard input. transcripts.py applies it to every case.
"""

import re
import sys

# Each pattern begins with the indentation, which a transcript has and a pipe has not.
PATTERNS = (
    # The lines about progress.
    rb"^(  )?raftsim: (.* runs?, [\d.]+/s, \d+ failed(, \d+ to compare)?"
    rb"|still running: .*)\n",
    # The note on the pace is wrapped, so each of its sentences may begin a line.
    rb"^(  )?(At this pace,|Anything that shortens|A thread (that )?polls"
    rb"|Unless the machine is busy,|Fewer messages help) (?s:.*?)\.\n",
    # The first cause, which a slow test prints ahead of its verdict.
    rb"^(  |)[A-Z]{4}[A-Z ]*: .*\n(\1(?![A-Z]{2}|\$ ).*\n)*?"
    rb"\1With --stop-after 1, it ends at the first failure\.\n\1\n",
)


def without_progress(output: bytes) -> bytes:
    """Returns the output as a fast machine would have printed it."""
    for pattern in PATTERNS:
        output = re.sub(pattern, b"", output, flags=re.MULTILINE)
    return output


if __name__ == "__main__":
    sys.stdout.buffer.write(without_progress(sys.stdin.buffer.read()))
