"""What tools/bench prints: one section for each group."""

import textwrap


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
    """Returns a section, with the conditions under which it was measured."""
    return "\n\n".join(map(_wrapped, ["## " + section.title, section.text, conditions]))
