"""Generates the mutations of a C file: one operator, condition or statement each.

Only the bodies of functions change, and no assertion. The file is split into C tokens
(`at` is an index into them), not parsed. That is enough for this project's layout, in
which a binary operator has a space on both sides and each branch has braces."""

import difflib
import hashlib
import re
from collections.abc import Iterator
from dataclasses import dataclass

TOKEN = re.compile(  # one C token; the group "skipped" is a comment or a directive
    r"""(?P<skipped> /\*.*?\*/ | //[^\n]* | ^[ \t]*\#(?:\\\n|[^\n])* )
      | "(?:\\.|[^"\\])*" | '(?:\\.|[^'\\])*' | \w+
      | -> | \+\+ | -- | && | \|\| | <<=? | >>=? | [-+*/%&|^<>=!]= | \S""",
    re.VERBOSE | re.DOTALL | re.MULTILINE,
)

# A token, what it becomes, and the label for that in the name of the mutant.
BINARY_SWAPS = {
    "<": ("<=", "le"),
    "<=": ("<", "lt"),
    ">": (">=", "ge"),
    ">=": (">", "gt"),
    "==": ("!=", "ne"),
    "!=": ("==", "eq"),
    "&&": ("||", "or"),
    "||": ("&&", "and"),
    "+": ("-", "minus"),
    "-": ("+", "plus"),
    "+=": ("-=", "minus"),
    "-=": ("+=", "plus"),
    "*": ("/", "divide"),
    "/": ("*", "times"),
    "&": ("|", "or"),
    "|": ("&", "and"),
}
UNARY_AND_BOOLEAN = {  # the same for unary operators and for true and false
    "++": ("--", "minus"),
    "--": ("++", "plus"),
    "!": ("", "drop"),
    "true": ("false", "false"),
    "false": ("true", "true"),
}
ASSERTIONS = {"assert", "_Static_assert", "static_assert"}  # calls that are not mutated
JUMPS = {"return", "break", "continue"}  # statements that leave a block
KEYWORDS = JUMPS | {"if", "else", "for", "while", "do", "switch", "case", "default"}
CLOSING = {"(": ")", "[": "]", "{": "}"}  # the closing bracket of each opening one


@dataclass(frozen=True)
class Change:
    """One mutation: the text `old` at the offset `start` is replaced by `code`."""
    file: str  # the changed file's path, such as "election.c"
    function: str  # the name of the function that is changed
    line: int  # the line on which `old` begins, from 1
    column: int  # the column at which `old` begins, from 1
    start: int  # the offset of `old` in the file, in characters
    old: str  # the text that is replaced: "a < b"
    new: str  # the replacement as reports show it: "true"
    label: str  # the end of the mutant's name: "always"
    code: str  # the replacement as it is written into the file: "true || (a < b)"

    @property
    def name(self) -> str:
        return f"{self.file.replace('/', '-')}-{self.line}-{self.column}-{self.label}"

    def apply(self, text: str) -> str:
        """Returns the changed text, in which all lines keep their numbers."""
        return text[:self.start] + self.code + text[self.start + len(self.old):]


def change_at(file: str, text: str, function: str, start: int, end: int, new: str,
              label: str, code: str) -> Change:
    """Returns the Change that replaces text[start:end]; the rest are its fields."""
    line, column = text.count("\n", 0, start) + 1, start - text.rfind("\n", 0, start)
    return Change(file, function, line, column, start, text[start:end], new, label, code)


def patch_of(file: str, old: str, new: str) -> str:
    """Returns the unified diff from the file's `old` text to its `new` one."""
    lines = difflib.unified_diff(old.splitlines(True), new.splitlines(True),
                                 f"a/{file}", f"b/{file}")
    return "".join(line if line.endswith("\n") else
                   line + "\n\\ No newline at end of file\n" for line in lines)


class Source:
    """A C file as tokens, whose changes() yields all its mutations."""
    def __init__(self, file: str, text: str) -> None:
        self.file = file  # the file's path
        self.text = text  # the file's content
        self.tokens = [m for m in TOKEN.finditer(text) if not m["skipped"]]
        self.texts = [m[0] for m in self.tokens]  # the text of each match in `tokens`

    def changes(self) -> Iterator[Change]:
        at = 0
        function = ""
        while at < len(self.texts):
            if self.texts[at] == "(":
                function = self.texts[at - 1]
                at = self.closing_bracket(at)
            elif self.texts[at] == "{" and self.texts[at - 1] == ")":
                end = self.closing_bracket(at)
                yield from self.in_body(function, at + 1, end)
                at = end
            at += 1

    def in_body(self, function: str, at: int, end: int) -> Iterator[Change]:
        while at < end:
            if self.texts[at] in ASSERTIONS:
                at = self.closing_bracket(at + 1)
            for first, last, new, label in self.edits(at):
                start, stop = self.tokens[first].start(), self.tokens[last].end()
                yield change_at(self.file, self.text, function, start, stop, new, label,
                                new + "\n" * self.text.count("\n", start, stop))
            at += 1

    def edits(self, at: int) -> Iterator[tuple[int, int, str, str]]:
        """Yields the changes at a token: first and last token, new text, and label."""
        word = self.texts[at]
        token = self.tokens[at]
        if word in UNARY_AND_BOOLEAN:
            yield (at, at, *UNARY_AND_BOOLEAN[word])
        elif word in BINARY_SWAPS:
            if (self.text[token.start() - 1] + self.text[token.end()]).isspace():
                yield (at, at, *BINARY_SWAPS[word])
        elif word == "if":
            last = self.closing_bracket(at + 1) - 1
            yield at + 2, last, "1", "always"
            yield at + 2, last, "0", "never"
        semicolon = self.end_of_statement(at)
        if semicolon is not None:
            yield at, semicolon - 1, "", "drop"

    def end_of_statement(self, at: int) -> int | None:
        """Returns the end of a statement here without which the function is still C:
        a call, an assignment, or a jump without a value. Else returns None."""
        word, following = self.texts[at], self.texts[at + 1]
        start = self.tokens[at].start()
        begins_line = self.text[self.text.rfind("\n", 0, start):start].isspace()
        if not begins_line or self.texts[at - 1] not in (";", "{", "}", ":"):
            return None
        if word in JUMPS and following == ";":
            return at + 1
        declares = word.isidentifier() and (following.isidentifier() or following == "*")
        if word in KEYWORDS or declares or not (word.isidentifier() or word in "*("):
            return None
        acts = following == "("
        while self.texts[at] != ";":
            if self.texts[at] in CLOSING.values():
                return None  # it was a part of an initializer, or of the head of a loop
            acts = acts or bool(re.fullmatch(r"([-+*/%&|^]|<<|>>)?=|\+\+|--",
                                             self.texts[at]))
            at = (self.closing_bracket(at) if self.texts[at] in CLOSING else at) + 1
        return at if acts else None

    def closing_bracket(self, at: int) -> int:
        """Returns the bracket that closes this one."""
        opening, depth = self.texts[at], 1
        while depth > 0:
            at += 1
            depth += {opening: 1, CLOSING[opening]: -1}.get(self.texts[at], 0)
        return at


def draw(changes: list[Change], count: int, seed: int) -> list[Change]:
    """Returns a sample of `count` changes in their order, the same on every machine
    and with every Python. A larger sample of a seed contains the smaller ones."""
    def rank(change: Change) -> bytes:
        return hashlib.sha256(f"{seed} {change.name}".encode()).digest()

    drawn = set(sorted(changes, key=rank)[:count])
    return [change for change in changes if change in drawn]
