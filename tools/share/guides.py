#!/usr/bin/env python3
"""Prints the files that are installed as the guide, one a line.

guides.py TOP

They are all pages of the tree, whatever their links lead to, and ADAPTER_SOURCES.
A folder stands for its README.md. Without one, it stands for the files in it, unless it
is a module of raftsim's own sources.
"""

import re
import sys
from pathlib import Path
from urllib.parse import unquote

# Matches the path of a local Markdown link, inline or in a reference definition.
LINK_PATH = re.compile(r"\]\(<?([^)>#:\s]+)[)>#\s]|^ {0,3}\[[^\]]+\]: *([^#:\s]+)", re.M)

# Below these, a folder gets only the files that pages link to.
MODULES = ("sim", "tools/command", "tools/nodes/native", "tools/server_file",
           "tools/symbols")

# tools/nodes/build-adapter needs these, each at its place in the tree.
ADAPTER_SOURCES = ("sim/answers.h", "sim/configuration.h", "sim/node.h",
                   "sim/node/describe.h", "tools/nodes/libraft*.[ch]",
                   "tools/nodes/etcd/*.[ch]", "tools/nodes/etcd/build-library",
                   "tools/nodes/etcd/library/*.go")


def linked_files(top: Path, path: Path) -> list[Path]:
    """Returns the files that a link needs; none if it is dead, which a test reports."""
    if not path.is_dir():
        return [path] if path.is_file() else []
    if (path / "README.md").is_file():
        return [path / "README.md"]
    if any(path.is_relative_to(top / folder) for folder in MODULES):
        return []
    return [file for file in path.iterdir() if file.is_file()]


def guide_files(top: Path) -> set[Path]:  # `top` is the root of the source tree
    found: set[Path] = set()
    waiting = [top / "README.md"]
    for folder in "raft", "scenarios", "sim", "tests", "tools":
        waiting += (top / folder).rglob("*.md")
    for pattern in ADAPTER_SOURCES:
        waiting += top.glob(pattern)
    while waiting:
        file = waiting.pop()
        if file in found or not file.is_relative_to(top):
            continue
        found.add(file)
        if file.suffix == ".md":
            for inline, reference in LINK_PATH.findall(file.read_text("utf-8")):
                link = unquote(inline or reference)
                waiting += linked_files(top, (file.parent / link).resolve())
    return found


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    top = Path(sys.argv[1]).resolve()
    for file in sorted(guide_files(top)):
        print(file.relative_to(top))


if __name__ == "__main__":
    main()
