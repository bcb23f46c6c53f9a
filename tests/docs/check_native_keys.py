#!/usr/bin/env python3
"""Checks that `raftsim help native` has exactly the keys that the native kit reads.

    check_native_keys.py RAFTSIM

It reads the tables in their source. The working folder is the top of the tree.
"""

import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

SOURCE = Path("sim/scenario/server_file.c")

# The tables of the page, by those of the source. The keys of any other object stand in
# the table above it, as in "client.port".
TABLES = {"top_keys": "keys", "request_keys": "request", "order_keys": "request",
          "turn_keys": "turn"}


def read_by_kit(table: str) -> Iterator[str]:
    """Yields the keys of a table of the source."""
    rows = SOURCE.read_text("utf-8").partition(f" {table}[] = {{")[2].partition("};")[0]
    for key, inner in re.findall(r'\{"(\w+)",\s*(?:OBJECT\((\w+)\))?', rows):
        if not inner or inner in TABLES:
            yield key
        else:
            yield from (f"{key}.{below}" for below in read_by_kit(inner))


def described(raftsim: str, table: str) -> set[str]:
    """Returns the keys of a table of the page."""
    command = [raftsim, "help", "--table", "native", table]
    text = subprocess.check_output(command, text=True)
    return set(re.findall(r"^\| `(.+?)` \|", text, re.M))


def main() -> int:
    faults: list[str] = []
    for on_page in sorted(set(TABLES.values())):
        read = {key for in_source in TABLES if TABLES[in_source] == on_page
                for key in read_by_kit(in_source)}
        known = described(sys.argv[1], on_page) - {"comment"}  # Any object takes it.
        where = f"the table '{on_page}' of help_native.c"
        faults += [f"{where} lacks '{key}'" for key in sorted(read - known)]
        faults += [f"{where} has '{key}', but {SOURCE} does not"
                   for key in sorted(known - read)]
    for fault in faults:
        print(fault)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
