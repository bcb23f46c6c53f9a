"""What tools/bench prints: one section for each group."""

import re
import textwrap
from pathlib import Path


def text(section, conditions):
    """Returns a section and its conditions. Paragraphs are wrapped, and tables not."""
    blocks = ["## " + section.title, *section.text.strip("\n").split("\n\n"), conditions]
    return "\n\n".join(
        block.strip("\n")
        if block.startswith("|") or "\n|" in block
        else textwrap.fill(block, 80, break_long_words=False, break_on_hyphens=False)
        for block in blocks
    )


def write(output, texts):
    """Prints the sections for "-". A file keeps its sections of other titles."""
    path = Path(output)
    old = path.read_text("utf-8") if output != "-" and path.is_file() else ""
    parts = [*re.split(r"^(?=## )", old, flags=re.M)[1:], *texts]
    page = "\n\n".join({each.split("\n")[0]: each.strip() for each in parts}.values())
    if output == "-":
        print(page)
    else:
        path.write_text(page + "\n", "utf-8")
