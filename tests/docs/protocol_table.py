#!/usr/bin/env python3
"""Prints the rows of a table of the protocol that one of its two pages shows.

    protocol_table.py TABLE authors|kits

The rows come from `raftsim help --table protocol TABLE`. tools/manual/protocol.md is for
the authors of programs, and tools/nodes/README.md has the keys that only kits use. A key
that this file does not name goes to the authors.
"""

import subprocess
import sys

FOR_KITS = {
    "inputs": "ready",
    "start": "generation preempts_until_us day_us",
    "answer": "longest_wait_us threads leads unfinished sent_to results claim orders "
    "held polls_at exited invalid doubt guesses",
    "declaration": "reads_since offers claims shows_variables calls foresees "
    "detects_damage scratch_files takes_initial usual_commands usual_value_bytes "
    "watches watches_ends watches_changes prints_stack marks_prints debugs binary "
    "substituted guesses forks",
}

# Keys that the kits' page describes in sections of their own, and not in its tables.
IN_SECTIONS = ("watched", "client_program",
               "client_programs", "client_successes")


def main() -> None:
    if len(sys.argv) != 3 or sys.argv[1] not in FOR_KITS:
        sys.exit(__doc__)
    table, readers = sys.argv[1:]
    command = ["raftsim", "help", "--table", "protocol", table]
    head, rule, *rows = subprocess.check_output(command, text=True).splitlines()

    print(head, rule, sep="\n")
    for row in rows:
        key = row.split("`")[1]
        is_for_kits = key in FOR_KITS[table].split()
        if key not in IN_SECTIONS and is_for_kits == (readers == "kits"):
            print(row)


if __name__ == "__main__":
    main()
