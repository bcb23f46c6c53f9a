"""Finds the stack frames of the Raft under test, and formats them as JSON for raftsim."""

import functools
import os
import sys
from collections.abc import Iterable, Iterator
from os import access, listdir
from types import CodeType, FrameType

from .patching import is_library
from .pipe import Json

# The path of the glue file: the main script, whose subclass of Node adapts the Raft.
GLUE = getattr(sys.modules["__main__"], "__file__", "")

# The real working folder at start-up. Later, os.getcwd() gives the simulated one.
FOLDER = os.getcwd()

# The glue file's functions whose qualified names begin so are not part of the Raft.
glue_names = ["<module>"]

Location = tuple[CodeType, int]  # a function's code and a line number


@functools.cache
def is_raft(path: str, name: str) -> bool:
    """Returns whether the function `name` in `path` is neither a library's nor glue."""
    return not is_library(path) and not (path == GLUE
                                         and name.startswith(tuple(glue_names)))


def is_raft_frame(frame: FrameType) -> bool:
    return is_raft(frame.f_code.co_filename, frame.f_code.co_qualname)


def sources_at(stem: str) -> list[str]:
    """Returns the .py files of the module or package whose path, less .py, is `stem`."""
    if access(stem + ".py", os.R_OK):
        return [stem + ".py"]
    try:
        names = {name.removesuffix(".py") for name in listdir(stem)}
    except OSError:
        return []
    return [path for name in sorted(names) if name.isidentifier()
            for path in sources_at(os.path.join(stem, name))]


def walk_up(frame: FrameType | None) -> Iterator[FrameType]:  # frame, then its callers
    while frame is not None:
        yield frame
        frame = frame.f_back


def raft_stack(frame: FrameType | None) -> list[Location]:  # Raft frames, innermost first
    return [(f.f_code, f.f_lineno) for f in walk_up(frame) if is_raft_frame(f)]


def report_poll(output: Json) -> None:
    """Names the line at which the calling thread waits, unless it runs an event loop."""
    for frame in walk_up(sys._getframe()):
        if frame.f_globals.get("__package__") == "asyncio":
            return
        if is_raft_frame(frame):
            name = os.path.basename(frame.f_code.co_filename)
            output["polls_at"] = f"{name}:{frame.f_lineno}"
            return


def json_of(stack: Iterable[Location]) -> list[Json]:
    return [{"file": os.path.join(FOLDER, code.co_filename), "line": line or 0,
             "function": code.co_qualname.replace(".<locals>", "")}
            for code, line in stack]


def exception_item(what: str, error: BaseException, stack: Iterable[Location]) -> Json:
    """Describes an exception for the failure report. `what` is "raise" or "catch"."""
    try:
        text = f"{type(error).__name__}: {str(error)[:120]}".removesuffix(": ")
    except Exception:  # in the user's __str__()
        text = type(error).__name__
    return {"what": what, "text": text, "stack": json_of(stack)}
