"""pdb for 'raftsim replay --debug'. It sees only the user's frames, in all threads.

The raftsim process has the terminal, so pdb's input and output go through a pipe to it.
"""

import io
import pdb
import sys
from types import FrameType
from typing import Any, NoReturn

from .frames import is_raft_frame, json_of, walk_up
from .patching import is_library
from .pipe import Json, pipe
from .scheduler import scheduler


class Terminal(io.StringIO):
    """pdb's input and output. Printed text is sent to raftsim when pdb reads a line."""

    def readline(self, size: int | None = -1, /) -> str:  # type: ignore[override]
        pipe.write_line(["debugger", self.getvalue().encode(errors="replace").decode()])
        self.seek(0)
        self.truncate()
        return str(pipe.read_line()[0])


def is_user_frame(frame: FrameType) -> bool:  # False in Python, raftsim and packages
    return not is_library(frame.f_code.co_filename)


def refuse_to_block(*arguments: object) -> NoReturn:  # replaces scheduler.block()
    raise RuntimeError("this would wait, but time stands still in the debugger")


class Debugger(pdb.Pdb):
    """Stops at the "function" and "line" in `stop`; if empty, at the next Raft line."""

    def __init__(self, stop: Json) -> None:
        terminal = Terminal()
        super().__init__(stdin=terminal, stdout=terminal, nosigint=True, readrc=False)
        self.stop: Json | None = stop  # where to stop first; None once it has stopped
        self.reset()
        self.botframe = sys._getframe()  # in no thread's stack, so that each is whole

    def resume(self) -> None:
        """Traces the thread that now begins or goes on, if it may have to stop."""
        if self.stoplineno != -1 or self.breaks:
            for frame in filter(is_user_frame, walk_up(sys._getframe())):
                frame.f_trace = self.trace_dispatch
            sys.settrace(self.trace_dispatch)

    def is_at_stop(self, frame: FrameType, stop: Json) -> bool:
        if not stop:
            return is_raft_frame(frame)
        [here] = json_of([(frame.f_code, frame.f_lineno)])
        return all(here[key] == stop[key] for key in ("function", "line"))

    def trace_dispatch(self, frame: FrameType, event: str, arg: Any) -> Any:
        task = scheduler.current
        if task is scheduler.observer or not is_user_frame(frame):
            return None
        if self.stop is not None:
            if event != "line" or not self.is_at_stop(frame, self.stop):
                return self.trace_dispatch
            self.stop = None
        # What the debugger does must not let time pass, or another thread run.
        scheduler.current = scheduler.observer
        setattr(scheduler, "block", refuse_to_block)
        try:
            return super().trace_dispatch(frame, event, arg)
        finally:
            delattr(scheduler, "block")
            scheduler.current = task

    def get_stack(self, f: FrameType | None, t: Any) -> tuple[Any, int]:
        stack, current = super().get_stack(f, t)
        above = [entry for entry in stack[:current + 1] if is_user_frame(entry[0])]
        below = [entry for entry in stack[current + 1:] if is_user_frame(entry[0])]
        return above + below, len(above) - 1

    def set_quit(self) -> None:
        """Reports the command 'quit' to raftsim, which then ends this process."""
        pipe.write_line(["debugger"])
        pipe.read_line()

    def do_run(self, arg: str) -> None:
        """To begin again, quit, and repeat the command."""
        self.error("to begin again, quit, and repeat the command")

    do_restart = do_run

    def do_interact(self, arg: str) -> None:
        """Type Python at this prompt instead."""
        self.error("type Python at this prompt instead")
