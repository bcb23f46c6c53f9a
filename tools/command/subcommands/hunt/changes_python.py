"""Lists the mutations of a Python file: one operator, condition or statement each."""

import ast
import itertools
import re
from collections.abc import Iterator

from changes import BINARY_SWAPS, Change, change_at

# An operator, what it becomes, and the label for that in the name of the mutant.
OPERATORS = BINARY_SWAPS | {
    "and": ("or", "or"),
    "or": ("and", "and"),
    "in": ("not in", "not"),
    "not in": ("in", "drop"),
    "is": ("is not", "not"),
    "is not": ("is", "drop"),
    "//": ("*", "times"),
}

# Matches the operator after an operand, skipping brackets and comments.
OPERATOR = re.compile(r"(?:[\s()\\]|#.*\n)*((?:is not|not in)|\w+|[^\s\w()\\#]+)")

# Statements that a mutant may leave out.
DROPPABLE_NODES = (ast.Assign, ast.AugAssign, ast.Delete, ast.Break, ast.Continue)

# Left alone: assertions, and f-strings, whose positions depend on Python's version.
UNMUTATED_NODES = (ast.Assert, ast.JoinedStr)

# Start and end offset, new text for reports, end of the mutant's name, new code.
Edit = tuple[int, int, str, str, str]


def operands(node: ast.AST) -> list[ast.expr]:
    if isinstance(node, ast.Compare):
        return [node.left, *node.comparators]
    if isinstance(node, ast.BinOp):
        return [node.left, node.right]
    if isinstance(node, ast.AugAssign):
        return [node.target, node.value]
    return node.values if isinstance(node, ast.BoolOp) else []


def can_be_dropped(node: ast.AST) -> bool:
    return (isinstance(node, DROPPABLE_NODES)
            or isinstance(node, ast.Return) and not node.value
            or isinstance(node, ast.AnnAssign) and node.value is not None
            or isinstance(node, ast.Expr) and not isinstance(node.value, ast.Constant))


class PythonSource:
    """A Python file's path and text, whose changes() yields all its mutations."""
    def __init__(self, file: str, text: str) -> None:
        self.file, self.text = file, text
        self.code = text.removeprefix("\ufeff")  # the text without a byte order mark
        self.lines = self.code.split("\n")  # `starts` has their offsets in `text`
        self.starts = list(itertools.accumulate((len(line) + 1 for line in self.lines),
                                                initial=len(text) - len(self.code)))

    def changes(self) -> Iterator[Change]:
        found = self.within(ast.parse(self.code, self.file), "")
        return iter(sorted(found, key=lambda change: change.start))

    def within(self, node: ast.AST, function: str) -> Iterator[Change]:
        if isinstance(node, UNMUTATED_NODES):
            return
        for edit in self.edits(node) if function else ():
            yield change_at(self.file, self.text, function, *edit)
        children: list[ast.AST] = list(ast.iter_child_nodes(node))
        if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)):
            function, children = node.name, list(node.body)
        elif isinstance(node, ast.AnnAssign):
            children.remove(node.annotation)
        for child in children:
            yield from self.within(child, function)

    def span(self, node: ast.AST) -> tuple[int, int]:
        """Returns offsets in characters. The parser counts a line's bytes."""
        def offset(line: int | None, column: int | None) -> int:
            assert line is not None
            before = self.lines[line - 1].encode()[:column].decode()
            return self.starts[line - 1] + len(before)

        assert isinstance(node, (ast.expr, ast.stmt))
        return (offset(node.lineno, node.col_offset),
                offset(node.end_lineno, node.end_col_offset))

    def edits(self, node: ast.AST) -> Iterator[Edit]:
        for left in operands(node)[:-1]:
            found = OPERATOR.match(self.text, self.span(left)[1])
            if found and found[1] in OPERATORS:
                new, label = OPERATORS[found[1]]
                yield *found.span(1), new, label, new
        if isinstance(node, (ast.If, ast.IfExp)):
            start, end = self.span(node.test)
            yield start, end, "True", "always", f"True or ({self.text[start:end]})"
            yield start, end, "False", "never", f"False and ({self.text[start:end]})"
        elif isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.Not):
            start = self.span(node)[0]
            yield start, start + len("not"), "", "drop", "not not"
        elif isinstance(node, ast.Constant) and isinstance(node.value, bool):
            new = str(not node.value)
            yield *self.span(node), new, new.lower(), new
        elif can_be_dropped(node):
            start, end = self.span(node)
            breaks = "\n" * self.text.count("\n", start, end)
            yield start, end, "", "drop", f"({breaks})"
