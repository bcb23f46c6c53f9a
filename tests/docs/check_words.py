#!/usr/bin/env python3
"""Checks two rules about words in the sources of raft/, sim/ and tools/.

- No comment on a function, and no docstring, begins with "Of". Files of the first
  release are exempt, so this part is left out without the repository's history.
- No two non-local structs share a name. A struct is local if no header of its
  folder names it.
"""

import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
FOLDERS = ("raft", "sim", "tools")

C_COMMENT = r"/\*+\s*Of\b(?:(?!\*/).)*\*/\n(?:/\*(?:(?!\*/).)*\*/\n)*"
C_OF = C_COMMENT + r"(?!#|typedef\b)[^;{}=/]*\("
SCRIPT_OF = r'"""Of\b|# Of\b[^\n]*\n(?: *#[^\n]*\n)* *(?:def\b|\w+\(\))'

# By suffix: a comment that begins with "Of", and the function that it is about.
OF = {
    ".c": C_OF,
    ".h": C_OF,
    ".go": r"(?<!\S)// Of\b[^\n]*\n(?://[^\n]*\n)*func\b",
    ".js": r"(?:/\*+[\s*]*Of\b(?:(?!\*/).)*\*/|// Of\b[^\n]*(?:\n *//[^\n]*)*)"
    r"\n *(?:[\w ]*function\b|(?!if|for|while|switch)[\w ]+\([^\n]*\) \{|[^\n]*=>)",
    ".py": SCRIPT_OF,
    ".sh": SCRIPT_OF,
    "": SCRIPT_OF,
}


def read(path: Path) -> str:
    """Returns the text of a source file."""
    return path.read_text(encoding="utf-8", errors="replace")


def new_files() -> list[str] | None:
    """Returns the files that the first release lacks, or None without history."""
    release = read(TOP / "tests/released/releases.txt").split()[0]
    listings = (
        ["diff", "--relative", "--name-only", "--diff-filter=A", "-M", "-l0", release],
        ["ls-files", "--others", "--exclude-standard"],
    )
    try:
        return [
            name
            for listing in listings
            for name in subprocess.check_output(
                ["git", *listing, "--", *FOLDERS],
                cwd=TOP,
                text=True,
                stderr=subprocess.DEVNULL,
            ).splitlines()
        ]
    except (OSError, subprocess.CalledProcessError):
        return None


def comments_with_of(name: str) -> list[str]:
    """Returns a fault for each such comment on a function of the file."""
    pattern = OF.get(Path(name).suffix)
    if pattern is None or not (TOP / name).is_file():
        return []
    text = read(TOP / name)
    return [
        f"{name}:{text.count(chr(10), 0, match.start()) + 1}: begin this comment "
        'with a verb, not with "Of"'
        for match in re.finditer(pattern, text, re.DOTALL)
    ]


def shared_names() -> list[str]:
    """Returns a fault for each name that non-local structs share."""
    sources = {
        path: read(path)
        for folder in FOLDERS
        for path in sorted((TOP / folder).rglob("*.[ch]"))
    }
    named = defaultdict(set)
    for path, text in sources.items():
        if path.suffix == ".h":
            named[path.parent].update(re.findall(r"\bstruct (\w+)", text))
    places = defaultdict(list)
    for path, text in sources.items():
        for name in re.findall(r"\bstruct (\w+) \{", text):
            if name in named[path.parent]:
                places[name].append(path.relative_to(TOP).as_posix())
    return [
        f"struct {name} is defined in {' and '.join(paths)}; rename the newer one"
        for name, paths in places.items()
        if len(paths) > 1
    ]


def main() -> int:
    """Checks the tree that this file is part of."""
    names = new_files()
    if names is None:
        print("left out: a check of new comments: it needs git and a whole clone")
    faults = shared_names()
    faults += [fault for name in names or [] for fault in comments_with_of(name)]
    for fault in faults:
        print(fault, file=sys.stderr)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
