"""Generates the mutations of a Go file: one operator, condition or statement each.

The file is split into Go tokens (`at` indexes them), and must be in gofmt's layout. A
dropped statement stays as dead code, because Go refuses unused variables and imports."""

import re
from collections.abc import Iterator

from changes import BINARY_SWAPS, CLOSING, UNARY_AND_BOOLEAN, Change, change_at

TOKEN = re.compile(  # one Go token; the group "skipped" is a comment
    r"""(?P<skipped> /\*.*?\*/ | //[^\n]* )
      | "(?:\\.|[^"\\])*" | '(?:\\.|[^'\\])*' | `[^`]*` | \d[\w.]*(?:(?<=[eE])[-+]\d+)?
      | \w+ | <- | \+\+ | -- | && | \|\| | <<=? | >>=? | &\^=? | [-+*/%&|^<>=!:]= | \S""",
    re.VERBOSE | re.DOTALL,
)
# A token that gives a statement an effect: an assignment, a channel operation, a call.
SIDE_EFFECT = re.compile(r"([-+*/%&|^]|<<|>>|&\^)?=|\+\+|--|<-|\(")
JUMPS = {"return", "break", "continue"}  # statements that leave a block
KEYWORDS = JUMPS | {"if", "else", "for", "switch", "select", "case", "default", "var",
                    "const", "type", "func", "range", "goto", "fallthrough", "chan",
                    "panic"}  # a function with a result may end in that call

# Keywords after which a bracket holds no statements.
DECLARATIONS = {"var", "const", "struct", "interface"}

# Binary operators that can also be prefixes, which gofmt writes without a space.
PREFIXES = {"*", "&"}


class GoSource:
    """A Go file as tokens, whose changes() yields all its mutations."""
    def __init__(self, file: str, text: str) -> None:
        self.file, self.text = file, text  # the file's path and content
        self.tokens = [m for m in TOKEN.finditer(text) if not m["skipped"]]
        self.texts = [m[0] for m in self.tokens]  # the text of each match in `tokens`

    def changes(self) -> Iterator[Change]:
        function, at = "", 0
        while at < len(self.texts):
            if self.texts[at] == "func" and self.begins_line(at):
                name = self.after(at + 1) if self.texts[at + 1] == "(" else at + 1
                function = self.texts[name]
            if self.texts[at] == "{" and function and self.ends_line(self.after(at) - 1):
                yield from self.in_body(function, at + 1, self.after(at) - 1)
            at = self.after(at)
            function = "" if self.ends_line(at - 1) else function

    def in_body(self, function: str, at: int, stop: int) -> Iterator[Change]:
        while at < stop:
            for first, last, new, label, code in self.edits(at):
                start, end = self.tokens[first].start(), self.tokens[last].end()
                yield change_at(self.file, self.text, function, start, end, new, label,
                                code.replace("%s", self.text[start:end]))
            at = self.after(at + 1) if self.texts[at] in DECLARATIONS else at + 1

    def edits(self, at: int) -> Iterator[tuple[int, int, str, str, str]]:
        """Yields first and last token, new text, label, and code with %s for the old."""
        word = self.texts[at]
        if word in UNARY_AND_BOOLEAN or word in BINARY_SWAPS and self.is_binary(at):
            new, name = (UNARY_AND_BOOLEAN | BINARY_SWAPS)[word]
            yield at, at, new, name, new
        elif word == "if":
            first = end = at + 1
            while not self.is_block(end):
                first = end + 1 if self.texts[end] == ";" else first
                end = self.after(end)
            yield first, end - 1, "true", "always", "true || (%s)"
            yield first, end - 1, "false", "never", "false && (%s)"
        if (last := self.end_of_statement(at)) is not None:
            yield at, last, "", "drop", "if false { %s }"

    def is_block(self, at: int) -> bool:
        """Returns whether this token opens the block of an `if`, not a literal."""
        if self.texts[at] != "{":
            return False
        following = self.after(at)
        return self.ends_line(following - 1) or self.texts[following] in ("else", "}")

    def is_binary(self, at: int) -> bool:
        return self.ends_operand(at - 1) and not self.begins_line(at) and (
            self.texts[at] not in PREFIXES or self.text[self.tokens[at].end()].isspace()
            or self.tokens[at - 1].end() == self.tokens[at].start()
            and self.texts[at - 1] != "]")

    def end_of_statement(self, at: int) -> int | None:
        """Returns the last token of a call, an assignment, or a jump without a value."""
        word = self.texts[at]
        if not self.begins_line(at) or not (self.texts[at - 1] in "{:"
                                            or self.ends_statement(at - 1)):
            return None
        if word in JUMPS and self.ends_line(at):
            return at
        if word in KEYWORDS or not (word.isidentifier() or word in ("*", "<-")):
            return None
        acts = False
        while self.texts[at] not in (":=", ":", *CLOSING.values()):
            acts = acts or bool(SIDE_EFFECT.fullmatch(self.texts[at]))
            at = self.after(at)
            if self.ends_line(at - 1) and self.ends_statement(at - 1):
                return at - 1 if acts else None
        return None  # a declaration, a label, or a part of a composite literal

    def ends_operand(self, at: int) -> bool:
        word = self.texts[at]
        return word not in KEYWORDS and (word[-1].isalnum() or word[-1] in "_)]}\"'`")

    def ends_statement(self, at: int) -> bool:
        """Tells whether Go puts a semicolon after this token at the end of a line."""
        return self.ends_operand(at) or self.texts[at] in {"++", "--", *JUMPS}

    def ends_line(self, at: int) -> bool:
        return at + 1 == len(self.tokens) or self.begins_line(at + 1)

    def begins_line(self, at: int) -> bool:
        return "\n" in self.text[self.tokens[at - 1].end():self.tokens[at].start()]

    def after(self, at: int) -> int:
        """Returns the next token's index; at an opening bracket, skips the pair."""
        depth = 0
        while True:
            depth += (self.texts[at] in CLOSING) - (self.texts[at] in CLOSING.values())
            at += 1
            if depth <= 0:
                return at
