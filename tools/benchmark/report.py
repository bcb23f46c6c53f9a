"""The page that tools/bench writes: one section for each group."""

import os
import re
import sys
import textwrap

from .table import table

TOP = """\
# Benchmark results

`tools/bench` writes this page; [README.md](README.md) describes the method. Times are
processor time on one processor, with all checks and the hash on, unless a section says
otherwise. Brackets hold the lowest and the highest of the repeated runs.
"""


def _wrapped(content):
    """Paragraphs in lines as long as a terminal is wide; tables as they are."""
    blocks = content.strip("\n").split("\n\n")
    return "\n\n".join(
        block.strip("\n")
        if block.startswith("|") or "\n|" in block
        else textwrap.fill(block, 80, break_long_words=False, break_on_hyphens=False)
        for block in blocks
    )


def text(section, conditions):
    """A section with its targets, and the conditions under which it was measured."""
    parts = ["## " + section.title, section.text]
    rows = [
        [target.what, target.wanted, target.value, "yes" if target.kept else "**no**"]
        for target in section.targets
    ]
    if rows:
        parts.append(table(["target", "wanted", "measured", "met"], rows))
    return "\n\n".join(map(_wrapped, [*parts, conditions]))


def page(texts, before=""):
    """The page `before` with these sections in place of those of the same titles."""
    kept = re.split(r"^(?=## )", before, flags=re.M)[1:]
    by_title = {each.partition("\n")[0]: each.strip() for each in [*kept, *texts]}
    return "\n\n".join([_wrapped(TOP), *by_title.values()]) + "\n"


def write(output, texts):
    """A file is there as a whole, or as it was."""
    if output == "-":
        sys.stdout.write(page(texts))
        return
    before = ""
    if os.path.exists(output):
        with open(output, encoding="utf-8") as file:
            before = file.read()
    beside = output + ".new"
    with open(beside, "w", encoding="utf-8") as file:
        file.write(page(texts, before))
    os.replace(beside, output)
    print(f"bench: {os.path.relpath(output)}", file=sys.stderr)
