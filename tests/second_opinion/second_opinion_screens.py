"""Reads the tables on a screen of raftsim, as a person would: by their columns."""

import re
from dataclasses import dataclass

TITLES = {
    "events": r"How it began .*",
    "nodes": r"The nodes at (?P<until>.* s)",
    "inputs": r"Timers and requests from (?P<since>.* s) to (?P<until>.* s)",
    "messages": r"Messages from (?P<since>.* s) to (?P<until>.* s)",
    "operations": r"Operations on the key (?P<key>.*)",
    "read": r"The read of client (?P<client>\d+) at node (?P<node>\d+), .*",
}
NOTE = re.compile(r" *([A-Z]|\.\.\. and )")
CELL = re.compile(r"\S+( \S+)*")


class Disagreement(Exception):
    pass


@dataclass
class Table:
    kind: str
    title: dict  # the named parts of its title
    rows: list  # each maps the headings to its cells, which may be empty
    is_whole: bool  # no row was left out


def require(condition, *context):
    if not condition:
        raise Disagreement(" ".join(map(str, context)))


def is_instant(text, time_us):
    """Returns whether a text such as "2.160 s" is that time, rounded to its digits."""
    whole, fraction = text.removesuffix(" s").split(".")
    unit_us = 10 ** (6 - len(fraction))
    return int(whole + fraction) == (time_us + unit_us // 2) // unit_us


def microseconds(text):
    number, unit = text.split()
    return round(float(number) * {"s": 1e6, "ms": 1e3}[unit])


def count_of(cell):
    return int(cell.replace(",", "") or 0)


def read_row(line, headings):
    """A cell begins or ends where its heading does. The last takes all that is left."""
    row = {heading[0]: "" for heading in headings}
    last = headings[-1]
    for cell in CELL.finditer(line):
        if cell.start() == last.start():
            row[last[0]] = line[cell.start() :]
            break
        above = [
            h for h in headings if cell.start() == h.start() or cell.end() == h.end()
        ]
        require(len(above) == 1, "no column for", cell[0], "in", line)
        row[above[0][0]] = cell[0]
    return row


def read_rows(lines):
    headings = list(CELL.finditer(lines[0]))
    last = headings[-1]
    rows = []
    for line in lines[1:]:
        if not line[: last.start()].strip():
            rows[-1][last[0]] += " " + line.strip()
        elif not NOTE.match(line):
            rows.append(read_row(line, headings))
    return rows


def read_tables(screen):
    tables = []
    for paragraph in screen.split("\n\n"):
        title, *lines = paragraph.rstrip("\n").split("\n")
        for kind, pattern in TITLES.items():
            if found := re.fullmatch(pattern, title.strip()):
                is_whole = not any(line.strip().startswith("... and") for line in lines)
                tables.append(Table(kind, found.groupdict(), read_rows(lines), is_whole))
    return tables
