"""Instruments each statement of the Raft's functions, for line coverage and preemption.

The inserted probe, called a mark, makes a call only while its line is "armed": until it
first runs, and then while a thread may be paused there. Marks alone change no run.
"""

import ast
import builtins
import functools
import os
import sys
from collections.abc import Callable
from contextlib import suppress
from io import FileIO
from typing import Any

from .frames import FOLDER, GLUE, is_raft, sources_at
from .patching import LIBRARY_FOLDERS, is_library
from .pipe import Json

# The names of the builtins that inserted code calls.
ADD = "_raftsim_file"  # registers a file's marked lines, when the file is run
REACH = "_raftsim_reach"  # reports that a marked line is about to run
TURN = "_raftsim_turn"  # a no-op after a loop's body, at which a thread can be paused

# An installed package counts as a Raft if a file has one of these words and "vote".
RAFT_WORDS = b"append_entries", b"ppendEntries", b"APPEND_ENTRIES"
MAX_SEARCHED_FILES = 200  # per package, in the search for RAFT_WORDS

LISTS_MODULES = "RAFTSIM_SOURCES" in os.environ  # for --against, in place of coverage

GENERATED_SUFFIXES = "_pb2.py", "_pb2_grpc.py"  # protoc's files, which get no marks

# The bits of a statement's flags.
CAN_SWITCH = 1  # threads can switch before it: it begins a function or follows a 'with'
SHARES = 2  # it uses an attribute or a global, which other threads may use too

FUNCTION_NODES = ast.FunctionDef, ast.AsyncFunctionDef  # the syntax nodes of a 'def'


@functools.cache
def looks_like_raft(package: str) -> bool:  # `package` is a path, without ".py"
    for path in sources_at(package)[:MAX_SEARCHED_FILES]:
        with suppress(OSError), FileIO(path) as file:
            source = file.readall()
            if any(word in source for word in RAFT_WORDS) and b"vote" in source.lower():
                return True
    return False


def is_installed_raft(path: str) -> bool:  # whether its package looks like a Raft
    folder, packages, rest = path.rpartition("-packages" + os.sep)
    top = rest.partition(os.sep)[0].removesuffix(".py")
    return (bool(packages) and not path.startswith(LIBRARY_FOLDERS[1])
            and looks_like_raft(folder + packages + top))


@functools.cache
def is_own(path: str, function: str) -> bool:
    """Returns whether the function belongs to the Raft under test, and so gets marks."""
    return not path.endswith(GENERATED_SUFFIXES) and (
        is_installed_raft(path) if is_library(path) else is_raft(path, function))


# --- compiling ----------------------------------------------------------------------


def has_no_code(statement: ast.stmt) -> bool:
    """Returns whether the statement compiles to nothing, as a docstring or '...' does."""
    return (isinstance(statement, (ast.Global, ast.Nonlocal))
            or isinstance(statement, ast.Expr)
            and isinstance(statement.value, ast.Constant))


def may_share(statement: ast.stmt, variables: set[str]) -> bool:
    """Returns whether it uses an attribute or a global in `variables`, body aside."""
    parts = [part for part in ast.iter_child_nodes(statement)
             if isinstance(part, ast.expr)]
    methods = set()
    for node in (node for part in parts for node in ast.walk(part)):
        if isinstance(node, ast.Call):
            methods.add(node.func)
        elif (isinstance(node, ast.Attribute) and node not in methods
              or isinstance(node, ast.Name) and node.id in variables):
            return True
    return False


def switches_after_body(node: ast.AST) -> bool:
    """Tells whether it is a loop in which CPython can switch threads right after the
    body. A loop with a condition tests that first."""
    return isinstance(node, ast.For) or (isinstance(node, ast.While)
                                         and isinstance(node.test, ast.Constant))


def parse_at(source: str, origin: ast.AST) -> list[ast.stmt]:
    """Returns statements to insert, with the location of `origin`."""
    tree = ast.parse(source)
    for node in ast.walk(tree):
        ast.copy_location(node, origin)
    return tree.body


class Marker:  # inserts one file's marks; `name` names its builtin list of armed lines
    def __init__(self, path: str, source: bytes) -> None:
        self.path, self.name = path, f"_raftsim_{hash((path, source)) % 2**64:x}"
        self.variables: set[str] = set()  # the names declared 'global' so far
        self.lines: set[int] = set()  # the lines that have a mark

    def mark(self, statement: ast.stmt, can_switch: bool) -> ast.stmt:
        """Returns 'if NAME[line]: REACH(NAME, line, flags)'."""
        flags = CAN_SWITCH * can_switch | SHARES * may_share(statement, self.variables)
        at: Any = {"lineno": statement.lineno, "col_offset": statement.col_offset,
                   "end_lineno": statement.lineno, "end_col_offset": statement.col_offset}
        load = ast.Load()
        armed = ast.Name(self.name, load, **at)
        line = ast.Constant(statement.lineno, **at)
        call = ast.Call(ast.Name(REACH, load, **at),
                        [armed, line, ast.Constant(flags, **at)], [], **at)
        return ast.If(ast.Subscript(armed, line, load, **at), [ast.Expr(call, **at)], [],
                      **at)

    def visit(self, node: Any, prefix: str, is_marked: bool) -> None:
        """Marks what the node contains. Qualified names in it begin with `prefix`."""
        if isinstance(node, FUNCTION_NODES):
            is_marked = is_own(self.path, prefix + node.name)
            prefix += f"{node.name}.<locals>."
        elif isinstance(node, ast.ClassDef):
            prefix, is_marked = f"{prefix}{node.name}.", False
        for field in "body", "handlers", "cases", "orelse", "finalbody":
            marked, can_switch = [], isinstance(node, FUNCTION_NODES)
            for inner in getattr(node, field, ()):
                if isinstance(inner, ast.Global):
                    self.variables.update(inner.names)
                elif isinstance(inner, ast.stmt) and not has_no_code(inner):
                    if is_marked and inner.lineno not in self.lines:
                        self.lines.add(inner.lineno)
                        marked.append(self.mark(inner, can_switch))
                    can_switch = isinstance(inner, ast.With)
                self.visit(inner, prefix, is_marked)
                marked.append(inner)
            if is_marked and field == "body" and switches_after_body(node):
                # A pause that is waiting begins at this call into C.
                marked += parse_at(f"{TURN}()", marked[-1])
            if marked:
                setattr(node, field, marked)


def insert(tree: ast.Module, source: bytes, path: str) -> None:
    """Adds the marks to `tree`, and a first statement that creates the file's list of
    armed lines. That list is a builtin, because a Raft may replace its globals."""
    marker = Marker(path, source)
    marker.visit(tree, "", False)
    if not marker.lines:
        return
    lines = tuple(sorted(marker.lines))
    if path == GLUE:  # It has already begun to run.
        marks.add(marker.name, lines, path)
    at = next(at for at, first in enumerate(tree.body)
              if not has_no_code(first) and getattr(first, "module", "") != "__future__")
    tree.body[at:at] = parse_at(f"{ADD}({marker.name!r}, {lines})", tree.body[at])


# --- running ------------------------------------------------------------------------


class Marks:  # records the lines that have run, for raftsim
    def __init__(self) -> None:
        self.unreported: dict[str, Json] = {}  # coverage for the next output, by path
        self.n_modules = 0  # how many add_modules() has seen
        # The callback for a mark's path, line and flags. True asks for that line again.
        self.on_reach: Callable[[str, int, int], bool] | None = None

    def unreported_of(self, path: str) -> Json:
        return self.unreported.setdefault(path, {"file": path, "ran": []})

    def add(self, name: str, lines: tuple[int, ...], path: str = "") -> None:
        """Creates the builtin list `name`: [(path, lines run), line 1 is armed, ...]."""
        if not hasattr(builtins, name):
            path = os.path.join(FOLDER, path or sys._getframe(1).f_code.co_filename)
            setattr(builtins, name, [(path, set()), *[True] * lines[-1]])
            self.unreported_of(path)["code"] = lines

    def reach(self, armed: list[Any], line: int, flags: int) -> None:
        path, ran = armed[0]
        if line not in ran:
            ran.add(line)
            self.unreported_of(path)["ran"].append(line)
        armed[line] = self.on_reach is not None and self.on_reach(path, line, flags)

    def add_modules(self) -> None:
        """Reports a line of each module without marks too, except for Python's own."""
        self.n_modules = len(sys.modules)
        for module in list(sys.modules.values()):
            path = getattr(module, "__dict__", {}).get("__file__")
            if isinstance(path, str) and (not is_library(path) or "-packages" in path):
                self.unreported_of(os.path.join(FOLDER, path)).setdefault("code", (1,))

    def report(self, output: Json) -> None:
        if LISTS_MODULES and len(sys.modules) != self.n_modules:
            self.add_modules()
        if self.unreported:
            output["lines"], self.unreported = list(self.unreported.values()), {}


marks = Marks()


def install() -> None:  # defines the three builtins
    setattr(builtins, ADD, marks.add)
    setattr(builtins, REACH, marks.reach)
    setattr(builtins, TURN, sys.getprofile)  # any function in C without an effect
