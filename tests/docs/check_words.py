#!/usr/bin/env python3
"""Checks three rules about names and comments in the sources. The first one covers tests
too.

- No name has a word of PRIVATE_WORDS, unless a file of the first release defines it.
- No comment on a function, and no docstring, begins with "Of".
- No two non-local structs share a name. A struct is local if no header of its
  folder names it.

Files of the first release are exempt from the first two rules, which are therefore
left out without the repository's history.
"""

import functools
import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
FOLDERS = ("raft", "sim", "tools")
HEADERS = ("raft/*.h", "sim/**/*.h", "tools/**/*.h", "tests/support/*.h")

# The parts of the patterns in OF.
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

# Words that only this project has used, and what the field says instead.
PRIVATE_WORDS = {
    "aspects?": "kind",
    "ballots?": "vote",
    "breach(es|ed)?": "violation",
    "doubt(s|ed|ful)?": "suspicion",
    "excuse[sd]?": "exemption",
    "exhibits?": "evidence",
    "fates?": "outcome",
    "figures?": "metric",
    "happenings?": "event",
    "life|lives": "incarnation",
    "mail": "message",
    "misfits?": "mismatch",
    "moments?": "instant, or sequence number",
    "news": "event",
    "patien(ce|t)": "timeout",
    "settle[sd]?": "normalize, or finalize",
    "stor(y|ies)": "trace, or explanation",
    "tells?|told": "report",
    "trials?": "candidate, or smoke run",
    "weather": "link conditions",
    "whereabouts": "position",
    "wish(es)?": "request",
}

# Names that a newer file cannot choose, with the paths that may have them.
FIXED_NAMES = {
    "Life": ("tools/nodes/go/", "tests/nodes/go/"),  # released in the Go kit
    "figure": ("tools/benchmark/",),  # defined by an older script
    "misfit": ("tests/nodes/",),  # a released key of the protocol
    "moments": ("tools/command/view/",),  # a released JSON field
    "tell": ("tools/nodes/python/", "tests/python/"),  # a method of Python's files
    "weather": ("sim/scenario/",),  # a released field, as a macro's argument
}

# Git pathspecs for files that are not checked: the records of releases, and a sample Raft
# whose names are unusual on purpose.
LEFT_OUT = (":!tests/released", ":!tests/nodes/lab")

# The parts of the patterns in TOKEN, which by suffix match a comment, a string or an
# identifier.
STRING = r""""(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'"""
NAME = r"|(?P<member>\.|->)?\b(?P<name>[A-Za-z_]\w*)"
C_TOKEN = r"/\*.*?\*/|//[^\n]*|`[^`]*`|" + STRING + NAME
PYTHON_TOKEN = r'#[^\n]*|""".*?"""|' + STRING + NAME
TOKEN = dict.fromkeys((".c", ".h", ".def", ".go", ".js"), C_TOKEN)
TOKEN[".py"] = PYTHON_TOKEN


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
                ["git", *listing, "--", *FOLDERS, "tests", *LEFT_OUT],
                cwd=TOP,
                text=True,
                stderr=subprocess.DEVNULL,
            ).splitlines()
        ]
    except (OSError, subprocess.CalledProcessError):
        return None


def comments_with_of(name: str) -> list[str]:
    """Returns a message for each comment on a function of the file that begins with
    "Of"."""
    pattern = OF.get(Path(name).suffix)
    if pattern is None or not (TOP / name).is_file():
        return []
    text = read(TOP / name)
    return [
        f"{name}:{text.count(chr(10), 0, match.start()) + 1}: begin this comment "
        'with a verb, not with "Of"'
        for match in re.finditer(pattern, text, re.DOTALL)
    ]


def names_in(path: Path) -> list[re.Match[str]]:
    """Returns the identifiers of a source file, outside its comments and strings."""
    if path.suffix not in TOKEN or not path.is_file():
        return []
    tokens = re.finditer(TOKEN[path.suffix], read(path), re.DOTALL)
    return [token for token in tokens if token["name"]]


@functools.cache
def private_word(name: str) -> str | None:
    """Returns the key of PRIVATE_WORDS that a part of the name matches."""
    for part in re.findall(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+", name):
        for word in PRIVATE_WORDS:
            if re.fullmatch(word, part.lower()):
                return word
    return None


def private_names(new: list[str]) -> list[str]:
    """Returns a fault for each name with a private word that a new file makes up.

    An older header may have the word by itself, as a field or a parameter. A new file
    may then use it as a field, or beside a longer name of that header which has it.
    """
    headers = {path for pattern in HEADERS for path in TOP.glob(pattern)}
    older = {
        token["name"]
        for path in headers - {TOP / name for name in new}
        for token in names_in(path)
    }
    faults = {}
    for file in new:
        tokens = [
            (token, word)
            for token in names_in(TOP / file)
            if (word := private_word(token["name"]))
        ]
        inherited = {
            word
            for token, word in tokens
            if token["name"] in older and ("_" in token["name"] or token["member"])
        }
        for token, word in tokens:
            name = token["name"]
            is_fixed = file.startswith(FIXED_NAMES.get(name, ()))
            if not is_fixed and not (name in older and word in inherited):
                faults[file, name] = (
                    f'{file}: rename {name}; the field says "{PRIVATE_WORDS[word]}"'
                )
    return list(faults.values())


def shared_names() -> list[str]:
    """Returns a fault for each name that non-local structs share."""
    sources = {
        path: read(path)
        for folder in FOLDERS
        for path in sorted((TOP / folder).rglob("*.[ch]"))
        if path.stem != "my_raft"  # The example stands for a user's library.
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
        print("left out: a check of new words: it needs git and a whole clone")
    faults = shared_names() + private_names(names or [])
    for name in names or []:
        if name.startswith(FOLDERS):
            faults += comments_with_of(name)
    for fault in faults:
        print(fault, file=sys.stderr)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
