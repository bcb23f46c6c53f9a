#!/usr/bin/env python3
"""Checks that every relative link and anchor in the tree's Markdown pages resolves, by
GitHub's rules.

    check_links.py [ROOT]

It needs nothing built. Links to other hosts are not followed.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote

from pages import pages, prose

# Patterns of Markdown: a code span, an inline link, the definition of a reference link, a
# heading, and an anchor in HTML.
CODE = re.compile(r"(`+)(?!`).+?(?<!`)\1(?!`)", re.S)
INLINE = re.compile(r"\]\(\s*<?([^)\s>]+)>?(?:\s+\"[^\"]*\")?\s*\)")
REFERENCE = re.compile(r"^ {0,3}\[[^\]]+\]:\s*<?([^\s>]+)", re.M)
HEADING = re.compile(r"^ {0,3}#{1,6}[ \t]+(.+?)[ \t]*#*[ \t]*$", re.M)
HTML_ANCHOR = re.compile(r"<a\s[^>]*?(?:id|name)=\"([^\"]+)\"")


def links(text: str) -> Iterator[str]:
    """Yields the targets of a page's links, but not of those within code."""
    text = CODE.sub("`", prose(text))
    yield from INLINE.findall(text)
    yield from REFERENCE.findall(text)


def anchors(text: str) -> set[str]:
    """Returns the anchors: a heading's words in lower case, without punctuation and with
    '-' for each space. A repeated name also gets its number."""
    text = prose(text)
    found = set(HTML_ANCHOR.findall(text))
    seen: dict[str, int] = {}
    for heading in HEADING.findall(text):
        words = re.sub(r"!?\[([^\]]*)\]\([^)]*\)", r"\1", heading).lower()
        name = re.sub(r"[^\w\- ]", "", words).replace(" ", "-")
        count = seen.get(name, 0)
        seen[name] = count + 1
        found.add(f"{name}-{count}" if count else name)
    return found


def problem(root: Path, page: Path, link: str) -> str | None:
    """Returns what is wrong with a link, or None."""
    path, _, anchor = link.partition("#")
    target = page
    if path:
        base = root if path.startswith("/") else page.parent
        target = (base / unquote(path).lstrip("/")).resolve()
    if not target.is_relative_to(root):
        return "leads out of the tree"
    if not target.exists():
        return "there is no such file"
    if not anchor or (target.suffix != ".md" and re.fullmatch(r"L\d+(-L\d+)?", anchor)):
        return None
    text = target.read_text("utf-8") if target.suffix == ".md" else ""
    if unquote(anchor) not in anchors(text):
        return "there is no such heading"
    return None


def main() -> int:
    root = Path(sys.argv[1] if len(sys.argv) > 1 else ".").resolve()
    followed = bad = 0
    for page in pages(root):
        for link in links(page.read_text("utf-8")):
            if re.match(r"[a-z][a-z0-9+.-]*:|//", link):
                continue
            followed += 1
            wrong = problem(root, page, link)
            if wrong is not None:
                bad += 1
                print(f"{page.relative_to(root)}: {link}: {wrong}")
    print(f"{followed} links, {bad} broken")
    return 1 if bad or not followed else 0


if __name__ == "__main__":
    sys.exit(main())
