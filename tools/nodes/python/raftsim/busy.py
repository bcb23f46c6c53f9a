"""Lets time pass in busy loops, such as 'while not self.is_leader: pass'.

Such a loop calls nothing that could be replaced. So each 'while' of the user's files
is compiled with a counter, and one that turns very often without blocking waits for
the next event. The files do not change, and their bytecode has a cache of its own.
"""

import ast
import builtins
import functools
import gc
import sys
from collections.abc import Callable
from importlib.machinery import SourceFileLoader
from io import FileIO
from types import CodeType, FunctionType
from typing import Any

from .patching import is_library
from .scheduler import scheduler

# A loop over a log takes fewer turns. A loop that is known to be busy gets fewer still.
BUSY_TURNS = 30_000
TURNS_PER_TICK = 20

ENTER = "_raftsim_loop"
CACHE_TAG = "raftsim1"  # takes another number when Counters writes other code

_busy_loops: set[str] = set()


def enter(loop: str) -> Callable[[], None]:
    """Returns the counter for one execution of a loop."""
    turns, wakes = 0, -1
    limit = TURNS_PER_TICK if loop in _busy_loops else BUSY_TURNS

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


class Counters(ast.NodeTransformer):
    def __init__(self, path: str) -> None:
        self.path = path

    def visit_While(self, loop: ast.While) -> list[ast.stmt]:
        self.generic_visit(loop)
        counter, name = f"{ENTER}_{loop.lineno}", f"{self.path}:{loop.lineno}"
        added = ast.parse(f"{counter} = {ENTER}({name!r}); {counter}()")
        for node in ast.walk(added):
            ast.copy_location(node, loop.test)
        loop.body.insert(0, added.body[1])
        return [added.body[0], loop]


@functools.cache
def compile_file(path: str) -> CodeType:
    with FileIO(path) as file:
        return compile_counted(file.readall(), path)


def compile_counted(source: bytes, path: str) -> CodeType:
    tree = Counters(path).visit(ast.parse(source, path))
    code: CodeType = compile(tree, path, "exec", dont_inherit=True)
    return code


def count_in_loaded(path: str) -> None:
    """Gives counters to the functions of a file that was compiled before the kit."""
    codes = [compile_file(path)]
    for code in codes:
        codes += [inner for inner in code.co_consts if isinstance(inner, CodeType)]
    if not any(ENTER in code.co_names for code in codes):
        return
    counted = {(code.co_name, code.co_firstlineno): code for code in codes
               if code.co_name != "<lambda>"}
    for thing in gc.get_objects():
        if type(thing) is FunctionType and thing.__code__.co_filename == path:
            old = thing.__code__
            thing.__code__ = counted.get((old.co_name, old.co_firstlineno), old)


def install() -> None:
    importer: Any = sys.modules["_frozen_importlib_external"]
    real_cache = importer.cache_from_source
    real_compile: Any = SourceFileLoader.source_to_code

    def cache_from_source(path: str, *more: Any, **options: Any) -> Any:
        if more or options or is_library(path):
            return real_cache(path, *more, **options)
        return real_cache(path, optimization=CACHE_TAG)

    def source_to_code(loader: Any, data: Any, path: Any, **options: Any) -> Any:
        if is_library(path):
            return real_compile(loader, data, path, **options)
        return compile_counted(data, path)

    setattr(builtins, ENTER, enter)
    setattr(SourceFileLoader, "source_to_code", source_to_code)
    importer.cache_from_source = cache_from_source
