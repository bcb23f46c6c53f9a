#!/usr/bin/env python3
"""Checks that the sources build on each other in one direction.

Each folder of sim/ and tools/ is a room, and so is raft/. A file includes
headers of its own room and of rooms below it. The README.md of a room says
what it may use, so that is checked as well.
"""

import os
import re
import sys
from pathlib import Path

# From the top down. Rooms in one line do not include each other.
ORDER = (
    ("tools", "tools/benchmark", "tools/nodes", "tools/nodes/etcd",
     "tools/server"),
    ("tools/commands/check", "tools/commands/compare", "tools/commands/explain",
     "tools/commands/history", "tools/commands/hunt", "tools/commands/replay",
     "tools/commands/run", "tools/commands/shrink", "tools/commands/sweep",
     "tools/commands/help", "tools/view", "tools/view/playground"),
    ("tools/jobs",),
    ("tools/report",),
    ("tools/failure",),
    ("tools/run",),
    ("tools/load",),
    ("tools/process",),
    ("tools/cli",),
    ("sim/run",),
    ("sim/explain",),
    ("sim/faults",),
    ("sim/world",),
    ("sim/rules",),
    ("sim/record",),
    ("sim/trace",),
    ("sim/clients",),
    ("sim/coverage", "sim/scenario"),
    ("sim/check",),
    ("sim/builtin", "sim/history", "sim/model"),
    ("sim/node", "sim/random"),
    ("sim/base",),
    ("raft",),
)

# The rest of the simulator does not depend on which Raft it runs.
USERS = {
    "raft": ("sim/builtin", "tools/benchmark", "tools/server"),
    "sim/builtin": ("tools/benchmark", "tools/load", "tools/view/playground"),
}

# Their README.md is a part of the user's manual.
MANUAL = ("raft", "tools", "tools/benchmark", "tools/nodes", "tools/nodes/etcd",
          "tools/server")

# The headers directly in sim/, which programs and adapters include, belong to
# the room that defines their functions.
PUBLIC = {
    "sim/answers.h": "sim/node",
    "sim/configuration.h": "sim/node",
    "sim/node.h": "sim/node",
    "sim/simulation.h": "sim/run",
}

FLOORS = {room: floor for floor, rooms in enumerate(ORDER) for room in rooms}
INCLUDE = re.compile(r'^[ \t]*#[ \t]*include[ \t]*"([^"]+)"', re.MULTILINE)


def room_of(path: str) -> str:
    """The room of a file, named from the top of the tree."""
    return PUBLIC.get(path, os.path.dirname(path))


def may_use(user: str, used: str) -> bool:
    """Whether files of one room may include headers of the other."""
    return FLOORS[user] < FLOORS[used] and user in USERS.get(used, (user,))


def check_file(top: Path, path: str) -> list[str]:
    """The faults of a source file."""
    user = room_of(path)
    if user not in FLOORS:
        return [f"{path}: give {user}/ its place in ORDER, in tests/check_rooms.py"]
    text = (top / path).read_text(encoding="utf-8")
    faults = []
    for match in INCLUDE.finditer(text):
        used = room_of(match[1])
        place = f"{path}:{text.count(chr(10), 0, match.start(1)) + 1}"
        if used not in FLOORS:
            faults.append(f'{place}: write "{match[1]}" with its path from the top')
        elif user != used and not may_use(user, used):
            faults.append(f"{place}: {user}/ may not use {used}/ ({match[1]})")
    return faults


def foundation(room: str) -> str:
    """What the README.md of a room says about the rooms that it may use."""
    if room == "sim/base":
        return "**May use:** no other room."
    links = [
        f"[{used}](" + os.path.relpath(used, room) + "/)"
        for used in ORDER[FLOORS[room] + 1]
        if may_use(room, used)
    ]
    return f"**May use:** {', '.join(links)} and the rooms below."


def check_page(top: Path, room: str) -> list[str]:
    """The faults of a room's README.md."""
    page = top / room / "README.md"
    if not page.is_file():
        return [f"{room}/README.md is missing; write one like those of other rooms"]
    wanted = foundation(room)
    if wanted not in page.read_text(encoding="utf-8").splitlines():
        return [f"{room}/README.md: this line is missing: {wanted}"]
    return []


def main() -> int:
    """Checks the tree that this file is part of."""
    top = Path(__file__).resolve().parent.parent
    sources = sorted(
        path.relative_to(top).as_posix()
        for folder in ("raft", "sim", "tools")
        for path in (top / folder).rglob("*.[ch]")
    )
    faults = [fault for path in sources for fault in check_file(top, path)]
    for room in FLOORS:
        if room not in MANUAL:
            faults += check_page(top, room)
    for fault in faults:
        print(fault, file=sys.stderr)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
