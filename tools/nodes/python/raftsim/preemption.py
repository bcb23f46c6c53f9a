"""Pauses threads that hold no lock, to find races, if the test sets host.preempts.

As in PCT (Burckhardt et al.), there are few pauses, because most races need only one or
two late threads. Each incarnation draws some lines, and a line's chance falls with its
visits, so that hot loops do not get all pauses.

CPython switches threads only when a function begins, when a call into C returns, and when
a loop turns. So a line only asks for a pause, which begins at the next such point: 'if
self.vote is None: self.vote = candidate' is never split.
"""

import operator
import os
import random
import sys
from collections import Counter
from types import FrameType
from typing import Any, NamedTuple

from . import busy_loops, clock, marks, problems, randomness
from .frames import Location, json_of, raft_stack, walk_up
from .observer import Observer, role_named
from .patching import LIBRARY_FOLDERS
from .pipe import Json
from .scheduler import Task, scheduler

# Each incarnation picks one of these: the chance that a source line is drawn for pauses.
LINE_SHARES = (0.1, 0.5, 1.0, 1.0)

# The factors for that chance, at a line that uses no shared data:
LATE_WEIGHT = 0.4  # if it begins a thread or follows an unlock: a pause delays its send
OTHER_WEIGHT = 0.1  # for any other such line

# With k for this number, the nth visit of a drawn line pauses with chance k / (k + n).
HALF_CHANCE_VISIT = 2

MAX_PAUSE_SHARE = 0.5  # the longest pause, as a fraction of the election timeout
PAUSED_SHARE = 0.25  # the largest fraction of its time that one thread spends paused
MAX_PREEMPTED = 3  # the most threads that are paused at once

# C functions after which CPython, once it has optimized the call, never switches threads.
NO_SWITCH_CALLS = "len", "isinstance", "append"

# raftsim's files that are called only by the probes that it inserts into the Raft's code.
INSERTED_FILES = busy_loops.__file__, randomness.__file__, marks.__file__

# The paths of Python code that replaces C types, whose operators never switch threads.
STAND_IN_PATHS = LIBRARY_FOLDERS[1], LIBRARY_FOLDERS[0] + "_threading_local.py"
NOT_OPERATORS = "__init__", "__enter__", "__exit__"  # their methods that may switch


def is_own(frame: FrameType | None) -> bool:  # whether the Raft's own code runs in it
    return frame is not None and marks.is_own(frame.f_code.co_filename,
                                              frame.f_code.co_qualname)


def is_inserted(frame: FrameType) -> bool:
    """Tells whether the Raft would not make this Python call without raftsim."""
    path, name = frame.f_code.co_filename, frame.f_code.co_name
    return path in INSERTED_FILES or (
        path.startswith(STAND_IN_PATHS) and name.startswith("__")
        and name not in NOT_OPERATORS)


def is_in_event_loop() -> bool:  # whether this thread runs an asyncio loop
    events = sys.modules.get("asyncio.events")
    return events is not None and events._get_running_loop() is not None


def weight_of(task: Task, flags: int) -> float:
    """Returns a factor for the chance that a line is drawn, given the line's `flags`."""
    is_late = task.wakes == 0 and flags & marks.CAN_SWITCH or task.just_released
    return 1 if flags & marks.SHARES else LATE_WEIGHT if is_late else OTHER_WEIGHT


class Preemption(NamedTuple):  # one pause of a thread
    stack: list[Location]  # where the thread is paused
    until_us: int  # the simulated instant at which the pause ends
    budget_us: int  # the instant from which the thread is within PAUSED_SHARE again
    before: Any = None  # the Raft's state when the pause began
    after: Any = None  # the Raft's state when the pause ended; None while it lasts

    def item(self) -> Json:  # describes the pause for the failure report
        return {"what": "held", "stack": json_of(self.stack)}


class Preemptor:  # decides where threads pause, and reports that to raftsim
    def __init__(self, observer: Observer, seed: int, until_us: int) -> None:
        self.observer, self.until_us = observer, until_us  # no pause after `until_us`
        self.rng = random.Random(seed)
        self.share = self.rng.choice(LINE_SHARES)  # the chance that a line is drawn
        self.visits: Counter[tuple[str, int]] = Counter()  # by drawn (path, line)
        self.stable_state: Any = None  # the Raft's last state that was not mid-change
        self.threads: set[Task] = set()  # the Raft's first two threads; a race needs two
        self.latest: dict[Task, Preemption] = {}  # each thread's last pause, oldest first
        self.n_preempted = 0  # the threads that are paused now
        self.unreported: str | None = None  # the "FILE:LINE" of a pause not yet reported
        self.has_started = False  # whether the node has sent its first output
        marks.marks.on_reach, scheduler.on_unlock = self.reach, self.note_state
        problems.before_crash.append(self.report_crash)

    # --- whether a thread may be preempted ------------------------------------------

    def left_us(self) -> int:  # the time left until pauses end for good
        return self.until_us + scheduler.ahead_us - scheduler.now_us

    def state(self) -> Any:
        def read() -> Any:
            node: Any = self.observer.node
            role, term, vote, log, commit = node.state()
            size = len(log if isinstance(log, list) else list(log))
            return (role, operator.index(term), str(vote), size, commit,
                    self.observer.compacts and node.snapshot())

        return scheduler.observe(read)

    def note_state(self) -> None:
        if scheduler.current is not scheduler.observer:
            self.stable_state = self.state()

    def is_state_stable(self) -> bool:
        """A correct Raft may change its state without a lock, if only one thread does.
        raftsim must not see half of that while the others send. So the state has to be
        as after the last step or unlock, or that of a follower in a newer term."""
        old, new = self.stable_state, self.state()
        if old is None or new is None or old[3:] != new[3:]:
            return False
        return old == new or (new[1] > old[1] and role_named(new[0]) == "follower"
                              and self.observer.votes.get(new[2]) == 0)

    def has_budget(self, task: Task) -> bool:
        last = self.latest.get(task)
        return self.n_preempted < MAX_PREEMPTED and (
            last is None or last.budget_us < scheduler.now_us + scheduler.timeout_us)

    def reach(self, path: str, line: int, flags: int) -> bool:
        """May pause the thread at this line. Returns whether to be called for it again.
        Lines that state() runs draw nothing, because tracing calls it more often."""
        task = scheduler.current
        if task is scheduler.observer or not self.has_started:
            return True
        if self.left_us() <= 0 or is_in_event_loop():
            return False
        if len(self.threads) < 2 and not task.runs_glue:
            self.threads.add(task)
        visits = self.visits.get((path, line))
        if visits is None:
            if self.rng.random() >= self.share * weight_of(task, flags):
                return False
            visits = self.visits[path, line] = 0
        # A Raft with one thread has no races but those with the user's propose().
        if not task.locks_held and len(self.threads) == 2 and self.has_budget(task):
            self.visits[path, line] = visits = visits + 1
            if self.rng.random() * (HALF_CHANCE_VISIT + visits) < HALF_CHANCE_VISIT:
                if flags & marks.CAN_SWITCH:
                    self.preempt()
                elif sys.getprofile() is None:
                    sys.setprofile(self.await_switch)
        return True

    def await_switch(self, frame: FrameType, event: str, argument: Any) -> None:
        """Follows a thread to where CPython could switch. The kit's clocks stand for
        functions in C, which do not let go of the GIL before they have read the time."""
        if scheduler.current is scheduler.observer:
            return
        path = frame.f_code.co_filename
        if event == "call":
            is_there = is_own(frame) or (is_own(frame.f_back) and not is_inserted(frame)
                                         and path != clock.__file__)
        elif event == "return":
            is_there = path == clock.__file__ and is_own(frame.f_back)
            if is_own(frame) and not is_own(frame.f_back):
                sys.setprofile(None)
        else:
            is_there = (event == "c_return" and is_own(frame)
                        and argument.__name__ not in NO_SWITCH_CALLS)
        if is_there:
            sys.setprofile(None)
            self.preempt()

    # --- preempting -----------------------------------------------------------------

    def preempt(self) -> None:
        task = scheduler.current
        if task.locks_held or self.left_us() <= 0 or not self.is_state_stable():
            return
        frame = next(filter(is_own, walk_up(sys._getframe())))
        self.unreported = f"{os.path.basename(frame.f_code.co_filename)}:{frame.f_lineno}"
        pause_us = 1 + int(scheduler.timeout_us * MAX_PAUSE_SHARE * self.rng.random()**2)
        now_us, pause_us = scheduler.now_us, min(pause_us, self.left_us())
        budget_us = max(now_us, self.latest.pop(task, Preemption([], 0, 0)).budget_us)
        budget_us += int(pause_us / PAUSED_SHARE)
        self.latest[task] = Preemption(raft_stack(frame), now_us + pause_us, budget_us,
                                       self.state())
        self.n_preempted += 1
        scheduler.pause(pause_us)
        self.latest[task] = self.latest[task]._replace(after=self.state())
        self.n_preempted -= 1

    def trace_items(self) -> list[Json]:
        """Returns where the current thread was preempted within the last election
        timeout, if other threads changed the state meanwhile."""
        last = self.latest.get(scheduler.current)
        if last is None or last.until_us + scheduler.timeout_us < scheduler.now_us:
            return []
        return [last.item()] if last.before != (last.after or self.state()) else []

    def report_crash(self, output: Json) -> None:
        """Adds the recent and ongoing pauses to the output that reports a crash."""
        recent = [last for task, last in self.latest.items() if last.until_us
                  + scheduler.timeout_us * (task is scheduler.current) > scheduler.now_us]
        if "watched" in output:
            output["watched"][:0] = [last.item() for last in recent]

    def report(self, output: Json) -> None:
        """Adds the latest pause's location, if new, to an output to raftsim."""
        if self.unreported is not None:
            output["held"], self.unreported = self.unreported, None
        self.has_started = True
        if self.left_us() <= 0:
            scheduler.on_unlock = None
        elif scheduler.has_run:
            self.stable_state = self.state()
