"""Reports errors to raftsim: findings, which are defects of the Raft, and mistakes in the
glue file, which is the user's file with the subclass of Node."""

import atexit
import os
import signal
import sys
import traceback
from collections.abc import Callable
from os import _exit, write
from types import FrameType
from typing import NoReturn

from .frames import GLUE as GLUE
from .frames import exception_item, is_raft_frame, walk_up
from .patching import LIBRARY_FOLDERS, is_library
from .pipe import Json, pipe

# Hooks that may add keys to the JSON output that reports a crash, before it is sent.
before_crash: list[Callable[[Json], None]] = []


def mistake(text: str) -> NoReturn:
    """Reports an error that is not the Raft's fault, so not a finding, and exits."""
    pipe.give_up({"error": text})


def invalid(text: str) -> NoReturn:
    """Reports a finding: a state of the Raft that raftsim's protocol cannot express."""
    pipe.give_up({"invalid": text})


def suspect(about: str, text: str) -> None:
    """Notes in the next output that the glue's part `about`, such as "reads", may be
    wrong. raftsim prints `text` only if that part fails in a run without faults too."""
    pipe.suspicion = pipe.suspicion or {"about": about, "text": text}


def culprit(frames: traceback.StackSummary) -> traceback.FrameSummary | None:
    """Returns the user's innermost frame, or else that of an installed package."""
    own = [f for f in frames if not is_library(f.filename)]
    installed = [f for f in frames if "-packages" + os.sep in f.filename]
    only_glue = all(f.filename == GLUE for f in own)
    found = installed if only_glue and installed else own
    return found[-1] if found else None


def location_text(frames: traceback.StackSummary) -> str:  # " in FILE:LINE in NAME"
    frame = culprit(frames)
    if frame is None:
        return ""
    return f" in {os.path.basename(frame.filename)}:{frame.lineno} in {frame.name}"


def here() -> str:
    """Returns the location in the user's code that has led to this call."""
    return location_text(traceback.extract_stack())


def in_library_import() -> bool:
    """Returns whether the innermost module that runs is a library's."""
    modules = [frame for frame in traceback.extract_stack() if frame.name == "<module>"]
    return not modules or is_library(modules[-1].filename)


def refuse_import(what: str, is_now: bool = True) -> NoReturn:
    """Reports that an import does `what`. With `is_now`, adds the current location."""
    mistake(f"your Raft {what} while it is imported{here() if is_now else ''}, but the "
            "imports at the top of your file run once for all nodes. Move that import "
            "into start().")


def not_simulated(what: str, advice: str = "In start(), replace that call.") -> NoReturn:
    """Reports an unsupported feature as a mistake. `what` ends in "is" or "are"."""
    mistake(f"{what} not simulated{here()}. {advice}")


def identify(error: BaseException) -> str:  # its type and location
    return type(error).__name__ + location_text(traceback.extract_tb(error.__traceback__))


def describe(error: BaseException) -> str:  # its type, location and message
    return f"{identify(error)}: {str(error)[:200]}".removesuffix(": ")


def is_in_glue(error: BaseException) -> bool:  # whether culprit() is in the glue
    frame = culprit(traceback.extract_tb(error.__traceback__))
    return frame is not None and frame.filename == GLUE


def show(error: BaseException) -> None:
    """Prints the traceback, without the frames of this package."""
    report = traceback.TracebackException.from_exception(error)
    report.stack[:] = [f for f in report.stack
                       if not f.filename.startswith(LIBRARY_FOLDERS[1])]
    write(2, "".join(report.format()).encode(errors="replace"))


def text_of(method: str, error: BaseException, advice: str = "") -> str:
    """Returns the message "METHOD raised ERROR. ADVICE"."""
    return f"{method} raised {describe(error)}{advice and '. '}{advice}"


def raised(method: str, error: BaseException, advice: str = "") -> NoReturn:
    """Reports as a mistake that the glue's `method` raised `error`, and exits."""
    show(error)
    mistake(text_of(method, error, advice))


def crashed(error: BaseException) -> NoReturn:
    """Reports a crash by type and location alone, so that equal crashes match."""
    if is_in_glue(error):
        suspect("commands", text_of(os.path.basename(GLUE), error))
    show(error)
    output: Json = {"crashed": identify(error)}
    if pipe.is_traced:
        stack = [(frame.f_code, line) for frame, line
                 in traceback.walk_tb(error.__traceback__) if is_raft_frame(frame)]
        output["watched"] = [exception_item("raise", error, reversed(stack))]
    for add in before_crash:
        add(output)
    pipe.give_up(output)


def line_of(frame: FrameType) -> int:
    """Returns the frame's line, or the last one before an instruction without a line."""
    return [line for start, _, line in frame.f_code.co_lines()
            if line is not None and start <= frame.f_lasti][-1]


def show_stack(number: int, main: FrameType | None) -> None:
    """A signal handler that sends the running thread's stack to raftsim, and exits, or
    returns if all threads are in the scheduler. `main` is the interrupted frame."""
    kit = LIBRARY_FOLDERS[1]
    for frame in main, *sys._current_frames().values():
        if frame and frame.f_code.co_filename not in (__file__, kit + "scheduler.py"):
            signal.signal(number, signal.SIG_IGN)
            lines = [f"\nat {each.f_code.co_filename}:{line_of(each)}, in "
                     f"{each.f_code.co_qualname}" for each in walk_up(frame)
                     if not each.f_code.co_filename.startswith(kit)]
            write(pipe.output_fd, "".join(lines).encode(errors="replace"))
            _exit(2)


def advice_for(error: BaseException) -> str:  # for a failed import; otherwise ""
    if isinstance(error, ModuleNotFoundError):
        return (f"This is {sys.executable}. Add the module's folder to sys.path, or "
                "name another interpreter: --node '/path/to/python3 FILE'.")
    if isinstance(error, SyntaxError):
        return (f"This is Python {sys.version.split()[0]}. If the code needs a newer "
                "one, name it: --node '/path/to/python3 FILE'.")
    return ""


def install() -> None:  # reports an early exit or uncaught exception as a mistake
    atexit.register(mistake, f"{os.path.basename(GLUE)} has ended. Its last line must be "
                    "'raftsim.run(MyNode)', with the name of your class.")
    sys.excepthook = lambda _, error, __: raised(os.path.basename(GLUE), error,
                                                 advice_for(error))
