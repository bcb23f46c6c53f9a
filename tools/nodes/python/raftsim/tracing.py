"""Records which statement of the Raft changed its state or did I/O, in traced steps.

A trace item is one such record, as JSON. Only one thread runs at a time. So whatever
has changed in state() since the last line, call, return or switch of threads was done
by the statement that ran then.

Tracing must not change the run. So no frame or exception may be kept, not even by a
cycle of references: its sockets would be closed later.
"""

import dis
import errno
import functools
import os
import sys
from types import CodeType, FrameType
from typing import Any, NamedTuple

from . import waits
from .descriptors import table
from .frames import Location, exception_item, is_raft_frame, json_of, raft_stack, walk_up
from .machine import Call, machine
from .observer import Observer, common_length, role_named
from .patching import is_library
from .paths import NamedFile, paths
from .pipe import Json
from .preemption import Preemptor
from .scheduler import scheduler

ROLES = "follower", "pre-candidate", "candidate", "leader"  # State.role is an index

# The kind of trace item for each system call on a file.
FILE_ACCESSES = {"read": "read", "pread": "read", "write": "write", "pwrite": "write",
                 "store": "write", "fsync": "sync"}

UNREACHABLE_ERRNOS = errno.EHOSTUNREACH, errno.ENETUNREACH

# Exceptions that are normal control flow. CancelledError is one too, but is matched by
# name, because importing asyncio is slow.
NON_ERROR_TYPES = StopIteration, StopAsyncIteration, GeneratorExit

MAX_ITEMS = 2000  # the most trace items that are reported for one step


class State(NamedTuple):  # the Raft's variables, as the user's Node.state() shows them
    role: int | None  # an index into ROLES; None: it cannot be read
    term: int
    vote: int | None  # the node voted for; None: not recognized
    commit: int  # the commit index
    snapshot: int  # the last index in the snapshot; 0: none
    log: list[Any]  # the entries after the snapshot


def is_network_error(error: BaseException) -> bool:
    """Returns whether it is a network error, or a library's wrapper around one."""
    cause: BaseException | None = error
    while cause is not None:
        if (isinstance(cause, (ConnectionError, TimeoutError, EOFError))
                or isinstance(cause, OSError) and cause.errno in UNREACHABLE_ERRNOS
                or type(cause).__name__.endswith("RpcError")):
            return True
        cause = cause.__context__ if is_library_class(type(cause)) else None
    return False


def is_library_class(kind: type) -> bool:
    """Returns whether a library defines the class. Built-in classes do not count."""
    path = getattr(sys.modules.get(kind.__module__), "__file__", None)
    return path is not None and is_library(path)


@functools.cache
def lines_of_with(code: CodeType) -> set[int | None]:
    """Returns the line numbers of the function's `with` statements."""
    return {each.positions and each.positions.lineno
            for each in dis.get_instructions(code) if each.opname == "WITH_EXCEPT_START"}


def current_opname(frame: FrameType) -> str:  # the bytecode instruction that it is at
    return dis.opname[frame.f_code.co_code[frame.f_lasti]]


class Tracer:  # collects the trace items of each step, through sys.settrace()
    def __init__(self, observer: Observer, preemptor: Preemptor | None) -> None:
        self.observer, self.preemptor = observer, preemptor
        self.items: list[Json] = []  # this step's trace items
        self.state: State | None = None  # the Raft's state as it was last read
        self.stack: list[Location] = []  # the Raft's stack at the running statement
        # By the id of a frame: the id() and the trace item of its pending exception.
        self.raised: dict[int, tuple[int, Json]] = {}
        # By the id of a frame: its last line number, ignoring the exit of a `with`,
        # because a return from within that block ends at the line of the `with`.
        self.lines: dict[int, int] = {}

    def begin(self) -> None:
        """Turns tracing on from the next thread that runs, unless it is on."""
        if scheduler.on_resume is None:
            self.state, self.stack = scheduler.observe(self.read), []
            scheduler.on_resume, machine.on_call = self.resume, self.note_call

    def end(self) -> None:
        """Turns tracing off. Each thread stops at its next trace event."""
        scheduler.on_resume = machine.on_call = None
        self.raised.clear()
        self.lines.clear()

    def report(self) -> list[Json]:  # returns and clears the step's items
        self.note_changes()
        items, self.items = self.items[:MAX_ITEMS], []
        return items + waits.report()

    def note_send(self, node: int) -> None:  # records a message to `node`
        self.note_changes()
        self.add("send", node)

    def note_call(self, call: Call, result: int) -> None:  # records a file access
        if scheduler.current is scheduler.observer:
            return
        item: Json
        is_synced = False
        if call[0] in ("rename", "link") and result >= 0:
            old, new = (os.fsdecode(bytes.fromhex(str(name))) for name in call[2::2])
            item = {"what": call[0], "text": old, "to": new}
        elif call[0] in ("open", "stat") and call[2]:
            item = {"what": "look", "text": os.fsdecode(bytes.fromhex(str(call[2])))}
        elif (call[0] in FILE_ACCESSES
              and isinstance(file := table.open.get(int(call[1])), NamedFile)):
            item = {"what": FILE_ACCESSES[str(call[0])], "text": paths.short(file.path)}
            is_synced = item["what"] == "write" and bool(file.flags & os.O_DSYNC)
        elif call[0] == "sync":
            item = {"what": "sync", "text": "*"}
        else:
            return
        self.note_changes()
        self.items.append(item | {"stack": json_of(self.stack)})
        if is_synced:
            self.items.append(self.items[-1] | {"what": "sync"})

    # --- the state ------------------------------------------------------------------

    def read(self) -> State:
        observer = self.observer
        state: Any = observer.node.state()
        role, term, vote, log, commit = state
        name = role_named(role)
        return State(ROLES.index(name) if name else None, int(term),
                     observer.votes.get(str(vote)), int(commit),
                     int(observer.node.snapshot()[0]) if observer.compacts else 0,
                     list(log))

    def add(self, what: str, value: int) -> None:
        self.items.append({"what": what, "value": value, "stack": json_of(self.stack)})

    def note_changes(self) -> None:  # records what has changed in the State
        old, new = self.state, scheduler.observe(self.read)
        if new is None:
            return
        self.state = new
        if old is None:
            return
        for what in "term", "vote", "role", "commit", "snapshot":
            value = getattr(new, what)
            if value != getattr(old, what) and value is not None:
                self.add(what, value)
        same = scheduler.observe(common_length, old.log, new.log)
        if same is None:  # The user's __eq__() has raised an exception.
            return
        if same < len(old.log):
            self.add("truncate", new.snapshot + same + 1)
        if same < len(new.log):
            self.add("append", new.snapshot + same + 1)

    # --- tracing --------------------------------------------------------------------

    def resume(self) -> None:
        """Traces the thread that was switched to, even in the middle of a statement."""
        sys.settrace(None)
        self.note_changes()
        if self.preemptor is not None:
            self.items += self.preemptor.trace_items()
        frame = sys._getframe(1)
        self.stack = raft_stack(frame)
        for each in walk_up(frame):
            if is_raft_frame(each):
                each.f_trace = self.trace
        sys.settrace(self.trace)

    def trace(self, frame: FrameType, event: str, argument: Any) -> Any:
        if scheduler.on_resume is None:
            sys.settrace(None)
            return None
        if scheduler.current is scheduler.observer or not is_raft_frame(frame):
            return None
        self.note_changes()
        if event == "line" and (frame.f_lineno not in lines_of_with(frame.f_code)
                                or frame.f_lineno > self.lines.get(id(frame), 0)):
            self.lines[id(frame)] = frame.f_lineno
        elif event == "return":
            self.note_return(frame, argument)
        self.stack = raft_stack(frame.f_back if event == "return" else frame)
        if event == "exception":
            self.note_exception(frame, argument[1], argument[2])
        elif id(frame) in self.raised:
            self.follow_exception(frame, event)
        return self.trace

    def note_return(self, frame: FrameType, value: Any) -> None:
        code = frame.f_code
        line = self.lines.pop(id(frame), frame.f_lineno)
        if code.co_name.startswith("<") or type(value) is not bool:
            return
        stack = raft_stack(frame)
        if frame.f_lineno in lines_of_with(code):
            stack[0] = code, line
        # A loop may ask often, so only the last result at each location is kept.
        item = {"what": "decide", "stack": json_of(stack)}
        if item in self.items:
            self.items.remove(item)
        self.items.append(item)

    def note_exception(self, frame: FrameType, error: BaseException, trace: Any) -> None:
        if isinstance(error, NON_ERROR_TYPES) or type(error).__name__ == "CancelledError":
            return
        inner: list[Location] = []  # the Raft's frames that it has left
        while trace is not None and (trace := trace.tb_next) is not None:
            if is_raft_frame(trace.tb_frame):
                inner.insert(0, (trace.tb_frame.f_code, trace.tb_lineno))
        item = exception_item("catch", error, inner + self.stack)
        item["value"] = int(is_network_error(error))
        self.raised[id(frame)] = id(error), item

    def follow_exception(self, frame: FrameType, event: str) -> None:
        """Records the frame's exception as caught once it goes on or returns a value."""
        error_id, item = self.raised[id(frame)]
        operation = current_opname(frame)
        # At the exit of a `with`, the line begins before the handler has the exception.
        if operation == ("YIELD_VALUE" if event == "return" else "PUSH_EXC_INFO"):
            return
        if (operation.startswith("RETURN_") if event == "return"
                else id(sys.exception()) != error_id):
            self.items.append(item)
        elif event != "return":
            return
        del self.raised[id(frame)]
