"""Helpers for the checks of the documentation. They find the tree's Markdown pages, and
extract their code blocks and example commands."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

# A fenced code block. The groups are the fence, the language and the content.
FENCE = re.compile(r"^(```+|~~~+)([^\n`]*)\n(.*?)^\1[ \t]*$", re.S | re.M)


class Example(NamedTuple):
    """A fenced block."""

    line: int
    language: str
    text: str
    file: str | None  # the file name in backticks on the line above the block, if any


def pages(root: Path) -> list[Path]:
    """Returns all pages, except those in a build folder or in a hidden one."""
    found: list[Path] = []
    folders = [root]
    while folders:
        for entry in folders.pop().iterdir():
            if entry.is_dir() and not entry.is_symlink():
                if not entry.name.startswith(".") and not (entry / "meson-info").exists():
                    folders.append(entry)
            elif entry.suffix == ".md":
                found.append(entry)
    return sorted(found)


def examples(text: str) -> Iterator[Example]:
    """Yields the fenced blocks of a page, in order."""
    for block in FENCE.finditer(text):
        above = text[: block.start()].rstrip("\n").rpartition("\n")[2]
        name = re.search(r"`([\w-]+\.(?:json|jsonl|py|[ch]))`[^`]*$", above)
        line = text.count("\n", 0, block.start()) + 1
        yield Example(line, block[2].strip(), block[3], name[1] if name else None)


def commands(example: Example) -> Iterator[tuple[str, list[str]]]:
    """Yields the commands of a console block, each with the lines below it."""
    for part in re.split(r"^\$ ", example.text, flags=re.M)[1:]:
        lines = part.rstrip("\n").split("\n")
        n = 1
        while n < len(lines) and lines[n - 1].endswith(("\\", "|")):
            n += 1
        yield "\n".join(lines[:n]), lines[n:]


def is_for_users(page: Path) -> bool:
    """Returns whether a page, given from the top of the tree, is part of the manual."""
    return page == Path("README.md") or page.parent == Path("tools/manual")


def prose(text: str) -> str:
    """Returns the text outside fenced blocks."""
    return FENCE.sub("", text)
