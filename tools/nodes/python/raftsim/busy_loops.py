"""Lets simulated time pass in busy loops, such as 'while not self.is_leader: pass'.

Each 'while' of the user's files is compiled with a counter, and a loop that turns very
often without blocking waits for the next event. The same import hook inserts the coverage
probes of marks.py, also in an installed Raft. The source files do not change.
"""

import ast
import builtins
import functools
import gc
import os
import sys
from collections.abc import Callable
from importlib.machinery import SourceFileLoader
from io import FileIO
from types import CodeType, FunctionType
from typing import Any

from . import bytecode, marks
from .patching import is_library
from .scheduler import scheduler

# A turn is one iteration. A loop is busy after so many turns without blocking:
WORKING_TURNS = 3_000_000  # if it advances towards its own end
BUSY_TURNS = 30_000  # if it does not
TURNS_PER_TICK = 20  # if it has been found busy before

ENTER = "_raftsim_loop"  # the name under which instrumented code calls enter()
CACHE_TAG = "raftsim4"  # in names of cached bytecode; changes with the inserted code

_busy_loops: set[str] = set()  # "path:line" of each loop that was found busy


def enter(loop: str, limit: int) -> Callable[[], None]:
    """Returns the function that the loop at "path:line" calls in each turn. It waits
    after `limit` turns without blocking."""
    turns, wakes = 0, -1
    if loop in _busy_loops:
        limit = TURNS_PER_TICK

    def turn() -> None:
        nonlocal turns, wakes, limit
        turns += 1
        if wakes != scheduler.current.wakes:
            turns, wakes = 0, scheduler.current.wakes
        elif turns > limit:
            limit = TURNS_PER_TICK
            _busy_loops.add(loop)
            scheduler.spin()

    return turn


def variables_read(*trees: ast.AST) -> set[str]:
    """Returns the variables that are read, such as 'at' and 'self.applied'."""
    return {ast.unparse(node) for tree in trees for node in ast.walk(tree)
            if isinstance(node, (ast.Name, ast.Attribute))
            and isinstance(node.ctx, ast.Load)}


def advances_to_end(loop: ast.While) -> bool:
    """Returns whether each turn advances a variable that can end the loop, as in
    'at += 1', 'entry = entry.next' and 'stack.pop()'."""
    tests, advanced = [loop.test], set()
    for statement in loop.body:
        if isinstance(statement, ast.If):
            if isinstance(statement.body[-1], (ast.Break, ast.Return)):
                tests.append(statement.test)
        elif isinstance(statement, ast.AugAssign):
            advanced.add(ast.unparse(statement.target))
        elif isinstance(statement, (ast.Assign, ast.Expr)):
            for node in ast.walk(statement):
                if isinstance(getattr(node, "ctx", None), ast.Store):
                    advanced |= {ast.unparse(node)} & variables_read(statement.value)
                elif isinstance(node, ast.Attribute) and node.attr in ("pop", "popleft"):
                    advanced.add(ast.unparse(node.value))
    return bool(advanced & variables_read(*tests))


class CounterInserter(ast.NodeTransformer):  # adds the counter to each 'while'
    def __init__(self, path: str) -> None:
        self.path = path

    def visit_While(self, loop: ast.While) -> list[ast.stmt]:
        limit = WORKING_TURNS if advances_to_end(loop) else BUSY_TURNS
        self.generic_visit(loop)
        counter, name = f"{ENTER}_{loop.lineno}", f"{self.path}:{loop.lineno}"
        setup, count = marks.parse_at(
            f"{counter} = {ENTER}({name!r}, {limit}); {counter}()", loop.test)
        loop.body.insert(0, count)
        return [setup, loop]


@functools.cache
def compile_file(path: str) -> CodeType:  # compile_counted() for a file, cached
    with FileIO(path) as file:
        return compile_counted(file.readall(), path)


def compile_counted(source: bytes, path: str) -> CodeType:
    """Compiles with coverage probes and, outside libraries, with loop counters."""
    tree = ast.parse(source, path)
    marks.insert(tree, source, path)
    if not is_library(path):
        tree = CounterInserter(path).visit(tree)
    code: CodeType = compile(tree, path, "exec", dont_inherit=True)
    return code


def count_in_loaded(path: str) -> None:
    """Instruments the functions of a file that was compiled before install()."""
    codes = [compile_file(path)]
    for code in codes:
        codes += [inner for inner in code.co_consts if isinstance(inner, CodeType)]
    if not any({ENTER, marks.REACH} & {*code.co_names} for code in codes):
        return
    counted = {(code.co_name, code.co_firstlineno): code for code in codes
               if code.co_name != "<lambda>"}
    for thing in gc.get_objects():
        if type(thing) is FunctionType and thing.__code__.co_filename == path:
            old = thing.__code__
            thing.__code__ = counted.get((old.co_name, old.co_firstlineno), old)


def install() -> None:  # hooks Python's import, so that it uses compile_counted()
    importer: Any = sys.modules["_frozen_importlib_external"]
    real_cache = importer.cache_from_source
    real_get: Any = SourceFileLoader.get_code
    real_compile: Any = SourceFileLoader.source_to_code

    def cache_from_source(path: str, *more: Any, **options: Any) -> Any:
        if marks.is_installed_raft(os.fspath(path)):
            return bytecode.in_cache(f"{path}.{sys.implementation.cache_tag}.{CACHE_TAG}")
        if not is_library(os.fspath(path)):
            options.setdefault("optimization", CACHE_TAG)
        return real_cache(path, *more, **options)

    def source_to_code(loader: Any, data: Any, path: Any, *more: Any,
                       **options: Any) -> Any:
        if is_library(path) and not marks.is_installed_raft(path):
            return real_compile(loader, data, path, *more, **options)
        return compile_counted(data, path)

    def get_code(loader: Any, name: str) -> Any:
        """Each process would compile an installed Raft anew if it had no cache."""
        dont_write = sys.dont_write_bytecode
        sys.dont_write_bytecode = dont_write and not marks.is_installed_raft(loader.path)
        try:
            return real_get(loader, name)
        finally:
            sys.dont_write_bytecode = dont_write

    marks.install()
    setattr(builtins, ENTER, enter)
    setattr(SourceFileLoader, "get_code", get_code)
    setattr(SourceFileLoader, "source_to_code", source_to_code)
    importer.cache_from_source = cache_from_source
