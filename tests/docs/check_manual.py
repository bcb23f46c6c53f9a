#!/usr/bin/env python3
"""Checks the form of the users' manual: README.md and tools/manual/.

- The index links to every page.
- An example in a console block needs no checkout, and is not cut by a filter; a line
  "..." leaves output out. Commands for a checkout belong in an sh block, or begin with
  ./tools/.

The working folder is the top of the tree.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

from pages import commands, examples, is_for_users, pages

INDEX = Path("tools/manual/README.md")
# A shell command that cuts down the output of another.
FILTER = re.compile(r"(^|[|;&]\s*)(grep|head|tail|sed|awk|cut)\b")
# A path that exists only in a checkout of the sources.
CHECKOUT = re.compile(r"(?<![\w./-])(build|raft|sim|tests|tools)/")


def problems_of(page: Path, text: str) -> Iterator[str]:
    """Yields a message if the index lacks the page, and for each bad example in it."""
    if page.parent == INDEX.parent and page != INDEX:
        if f"({page.name}" not in INDEX.read_text("utf-8"):
            yield f"{INDEX} does not link to {page.name}"
    for example in examples(text):
        for command, _ in commands(example) if example.language == "console" else ():
            code = command.partition(" #")[0]
            if FILTER.search(code):
                yield f'{page}:{example.line}: write "..." in place of a filter: {code}'
            if CHECKOUT.search(code):
                yield f"{page}:{example.line}: this needs a checkout: {code}"


def main() -> int:
    texts = {p: p.read_text("utf-8") for p in pages(Path(".")) if is_for_users(p)}
    problems = [one for page, text in texts.items() for one in problems_of(page, text)]
    print(*problems, f"{len(texts)} pages", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
