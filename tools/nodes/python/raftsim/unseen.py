"""Finds exceptions that have ended a task, a future or a callback, and that the Raft
never looks at.

Python reports such an exception only when its future is freed, or not at all. The Raft
may keep the future for ever, or read it later, so an exception counts as unseen once it
has stayed unread for a while. Watching sets no timer, and keeps no task alive.
"""

import sys
import weakref
from collections.abc import Callable
from typing import Any

from . import problems
from .clock import UPTIME_US
from .pipe import pipe
from .scheduler import scheduler
from .threads import threads

# An exception is unseen after so many looks, which are the longest election timeout
# apart. Unlike a time, that count does not grow while the node is paused.
UNREAD_LOOKS = 4


def survived(error: BaseException, reason: str, location: str = "") -> None:
    """Reports an exception after which the Raft goes on. A failed assert is the Raft's
    own verdict, and so a finding. Any other may be meant, and only gives a remark."""
    if isinstance(error, AssertionError) or threads.tolerates(error):
        threads.uncaught(error)
    else:
        problems.show(error)
        pipe.guesses.append(
            f"{problems.identify(error)}{location} was taken to be harmless, because "
            f"{reason}: {str(error)[:200]}".removesuffix(": "))


def note_handled(reason: str) -> None:
    """Reports the exception that a library has just caught from the Raft's code."""
    error = sys.exception()
    if error is not None and not threads.tolerates(error):
        survived(error, reason)


def is_held_up(loop: Any) -> bool:
    """Returns whether a blocking call holds up an event loop: it is inside a task, or
    has work that is due."""
    now = (UPTIME_US + scheduler.now_us) / 1e6
    return bool(sys.modules["asyncio"].current_task(loop) or loop._ready
                or loop._scheduled and loop._scheduled[0].when() < now)


def wakes_a_task(callback: Any) -> bool:
    """Returns whether a future's callback is one by which asyncio awaits that future. The
    Raft's own, such as `tasks.discard`, are not."""
    function = getattr(callback, "func", callback)  # of a functools.partial
    return (hasattr(getattr(function, "__self__", None), "get_coro")
            or (getattr(function, "__module__", None) or "").startswith("asyncio."))


class Watch:
    """A future that has failed or may fail. Its methods get the future, or None once
    that is freed."""

    n_looks = 0  # the looks that have found it neglected

    def __init__(self, future: Any) -> None:
        self.future = weakref.ref(future)

    def is_over(self, future: Any) -> bool:  # whether there will be nothing to report
        raise NotImplementedError

    def is_neglected(self, future: Any) -> bool:  # whether the Raft could have read it
        raise NotImplementedError

    def report(self, future: Any) -> None:
        raise NotImplementedError


class LoopWatch(Watch):
    """Watches a future or task of asyncio, which itself reports one that is freed."""

    def __init__(self, future: Any, handle: Callable[[Any, BaseException], None],
                 creator: int | None = None) -> None:
        super().__init__(future)
        self.handle = handle  # gets the future and its unseen exception
        self.creator = creator  # for a task: the hash of the task that has made it

    def is_over(self, future: Any) -> bool:
        return future is None or future.done() and not future._log_traceback

    def is_neglected(self, future: Any) -> bool:
        """A task that awaits one of its tasks may read the others afterwards."""
        if not future.done() or is_held_up(future.get_loop()):
            return False
        return self.creator is None or not any(
            isinstance(other, LoopWatch) and other.creator == self.creator
            and other.is_awaited() for other in watcher.watches)

    def is_awaited(self) -> bool:
        future = self.future()
        return future is not None and not future.done() and any(
            wakes_a_task(callback) for callback, _ in future._callbacks or [])

    def report(self, future: Any) -> None:
        self.handle(future, future.exception())


class PoolWatch(Watch):
    """Watches a failed future of concurrent.futures, which never reports one."""

    def __init__(self, future: Any, error: BaseException) -> None:
        super().__init__(future)
        self.error: BaseException | None = error  # None once the Raft has read it

    def is_over(self, future: Any) -> bool:
        return self.error is None

    def is_neglected(self, future: Any) -> bool:
        return True

    def report(self, future: Any) -> None:
        assert self.error is not None
        survived(self.error, "nothing reads its future")


class Watcher:
    def __init__(self) -> None:
        self.watches: list[Watch] = []
        self.next_look_us = 0

    def look(self, interval_us: int) -> None:
        """Reports what has stayed unread. Call it when no thread can run."""
        if scheduler.now_us < self.next_look_us or scheduler.unfinished:
            return
        self.next_look_us = scheduler.now_us + interval_us
        self.watches = [each for each in self.watches if not each.is_over(each.future())]
        for watch in self.watches[:]:
            future = watch.future()
            watch.n_looks += watch.is_neglected(future)
            if watch.n_looks == UNREAD_LOOKS:
                self.watches.remove(watch)
                watch.report(future)


watcher = Watcher()
