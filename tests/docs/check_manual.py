#!/usr/bin/env python3
"""Checks the size and the form of the users' manual: README.md and tools/manual/.

- Outside their generated blocks, they have at most MAX_WORDS words, as wc counts them.
- README.md has at most MAX_LINES lines.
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

MAX_WORDS = 21_000
MAX_LINES = 200
INDEX = Path("tools/manual/README.md")
# A block of a page that is the output of a command.
GENERATED = re.compile(r"^<!-- generated: .*?^<!-- end -->$", re.S | re.M)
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
    words = sum(len(GENERATED.sub("", text).split()) for text in texts.values())
    if words > MAX_WORDS:
        problems.append(f"the manual may have at most {MAX_WORDS} words")
    if texts[Path("README.md")].count("\n") > MAX_LINES:
        problems.append(f"README.md may have at most {MAX_LINES} lines")
    print(*problems, f"{len(texts)} pages, {words} words", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
