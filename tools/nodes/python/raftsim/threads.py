"""Replaces threading's locks and threads by simulated ones, on which the rest builds."""

import _thread
import importlib
import queue
import sys
import threading
import types
from collections.abc import Callable
from typing import Any

from . import problems
from .patching import replace
from .pipe import Json
from .randomness import serial_hash
from .scheduler import Signal, Task, scheduler

# To find races, a thread may be paused before it takes a lock. This is the factor for
# that chance at the lock inside a Queue or an Event.
INNER_LOCK_WEIGHT = 0.02

# The factor when a thread retakes the lock it just released, as in "check, then act".
RELOCK_WEIGHT = 8


_free_lock = _thread.allocate_lock()  # a real lock, only for checking arguments


def check_timeout(blocking: bool, timeout: float) -> None:
    """Raises the error that a real lock raises for invalid arguments of acquire()."""
    _free_lock.acquire(blocking, timeout)
    _free_lock.release()


class QuietLock:
    """A lock that a thread takes without a pause or a switch, if it is free.
    raftsim cannot wait as it reads the Raft's state, so it may "borrow" a held lock."""

    owner: Task | None = None  # the thread that holds it; None: it is free
    n_borrows = 0  # the number of borrows that are not yet released
    released: Signal | None = None  # the queue of waiting threads; None until one waits

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if timeout != -1:
            check_timeout(blocking, timeout)
        if self.owner is not None:
            if blocking and scheduler.current is scheduler.observer:
                self.n_borrows += 1
                return True
            if self.released is None:
                self.released = Signal()
            seconds = 0 if not blocking else None if timeout < 0 else timeout
            if not scheduler.wait_longer(lambda: self.owner is None, (self.released,),
                                         seconds, is_pure=True):
                return False
        self.owner = scheduler.current
        return True

    def release(self, *exception: object) -> None:
        if self.n_borrows:
            self.n_borrows -= 1
            return
        if self.owner is None:
            raise RuntimeError("release unlocked lock")
        self.owner = None
        if self.released:
            self.released.notify()

    def locked(self) -> bool:
        return self.owner is not None

    __enter__, __exit__ = acquire, release

    def _at_fork_reinit(self) -> None:
        """Modules hold their locks while an incarnation is forked."""
        while self.owner is not None:
            self.release()

    def __repr__(self) -> str:
        return f"<{'locked' if self.locked() else 'unlocked'} _thread.lock object at 0x0>"

    def __reduce__(self) -> Any:
        raise TypeError("cannot pickle '_thread.lock' object")


class Lock(QuietLock):
    """Replaces threading.Lock. Before it is taken, other threads may run or time pass."""

    # The factor for the chance that a thread sleeps for a while before it takes this
    # lock. With 0, the thread neither sleeps nor lets another runnable one go first.
    weight = 1.0

    def __init__(self) -> None:
        if sys._getframe(1).f_globals.get("__name__") in ("threading", "queue"):
            self.weight = INNER_LOCK_WEIGHT

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if timeout != -1:
            check_timeout(blocking, timeout)
        task, weight = scheduler.current, self.weight
        if blocking and weight:
            if scheduler.pause_chance and not task.locks_held:
                is_relock = task.just_released is self
                scheduler.offer_pause(weight * RELOCK_WEIGHT if is_relock else weight)
            if scheduler.runnable:
                scheduler.offer_switch()
        if self.owner is None:
            self.owner = task
        elif not QuietLock.acquire(self, blocking, timeout):
            return False
        if weight and not self.n_borrows:
            task.locks_held += 1
            scheduler.unfinished += 1
        return True

    def release(self, *exception: object) -> None:
        owner = self.owner
        if owner is None or self.n_borrows or not self.weight:
            return QuietLock.release(self)
        owner.locks_held -= 1
        scheduler.unfinished -= 1
        if self.weight == 1:
            owner.just_released = self
        self.owner = None
        if self.released:
            self.released.notify()
        if scheduler.on_unlock is not None and self.weight == 1 and not owner.locks_held:
            scheduler.on_unlock()

    __enter__, __exit__ = acquire, release

    def _is_owned(self) -> bool:
        return self.owner is not None


class RLock(Lock):
    depth = 0  # how often the owner has acquired it again, beyond the first time

    def __init__(self, weight: float = 1.0) -> None:
        self.weight = weight

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if self.owner is scheduler.current:
            if timeout != -1:
                check_timeout(blocking, timeout)
            self.depth += 1
            return True
        return Lock.acquire(self, blocking, timeout)

    def release(self, *exception: object) -> None:
        if self.owner is not scheduler.current and not self.n_borrows:
            raise RuntimeError("cannot release un-acquired lock")
        if self.depth and not self.n_borrows:
            self.depth -= 1
        else:
            Lock.release(self)

    __enter__, __exit__ = acquire, release

    def _is_owned(self) -> bool:
        return self.owner is scheduler.current or self.n_borrows > 0

    def _recursion_count(self) -> int:
        return self.depth + 1 if self._is_owned() else 0

    def _release_save(self) -> int:
        depth, self.depth = self.depth, 0
        Lock.release(self)
        return depth

    def _acquire_restore(self, depth: int) -> None:
        Lock.acquire(self)
        self.depth = depth


def quiet_rlock() -> RLock:  # a reentrant lock that never causes a switch or a pause
    return RLock(weight=0)


class Threads:
    """Starts the Raft's threads (`active`, by id), and handles uncaught exceptions."""

    def __init__(self) -> None:
        self.active: dict[int, threading.Thread] = getattr(threading, "_active")
        # The exception types that may end a thread without counting as a crash.
        self.tolerated: tuple[type[BaseException], ...] = ()
        # Whether raftsim was told of each tolerated exception that has ended a thread,
        # by a text such as "OSError in raft.py:12 in serve".
        self.endings: dict[str, bool] = {}

    def start(self, thread: Any) -> None:
        if thread._started.is_set():
            raise RuntimeError("threads can only be started once")
        thread._started._flag, thread._raftsim_ended = True, Signal()
        task = scheduler.spawn(lambda: self.run(thread))
        thread._ident = thread._native_id = task.number
        self.active[task.number] = thread

    def run(self, thread: Any) -> None:
        self.active[thread._ident] = thread  # a fork forgets those that an import started
        try:
            thread.run()
        except SystemExit:
            pass
        except BaseException as error:
            self.uncaught(error)
            if threading.excepthook is not getattr(threading, "__excepthook__"):
                thread._invoke_excepthook(thread)
        del self.active[thread._ident]
        thread._raftsim_ended.notify()

    def tolerates(self, error: BaseException) -> bool:
        """Checks `tolerated`, taking gRPC's network errors for ConnectionError."""
        kinds = type(error), getattr(error, "_raftsim_counts_as", type(error))
        return any(issubclass(kind, self.tolerated) for kind in kinds)

    def uncaught(self, error: BaseException) -> None:  # a crash, unless tolerated
        if not self.tolerates(error):
            problems.crashed(error)
        print("a thread has ended with", repr(error), file=sys.stderr)
        self.endings.setdefault(problems.identify(error), False)

    def report(self, output: Json) -> None:
        """Warns in `output` of each tolerated error once: it may explain a stall."""
        if new := [ending for ending, is_known in self.endings.items() if not is_known]:
            output["warning"] = "a thread or task ended with " + " and ".join(new)
            self.endings = dict.fromkeys(self.endings, True)


threads = Threads()


def start(thread: threading.Thread) -> None:  # replaces Thread.start()
    threads.start(thread)
    scheduler.offer_switch()


def start_function(function: Callable[..., object], args: tuple[Any, ...] = (),
                   kwargs: dict[str, Any] | None = None) -> int | None:
    """Replaces _thread.start_new_thread(). Returns the thread's id."""
    thread = threading.Thread(target=function, args=args, kwargs=kwargs, daemon=True)
    start(thread)
    return thread.ident


def is_alive(thread: Any) -> bool:  # replaces Thread.is_alive()
    return thread._ident in threads.active


def join(thread: Any, timeout: float | None = None) -> None:  # replaces Thread.join()
    if thread._ident is None:
        raise RuntimeError("cannot join thread before it is started")
    if thread._ident == scheduler.current.number:
        raise RuntimeError("cannot join current thread")
    if timeout is not None:
        check_timeout(True, max(timeout, 0))
    ended = thread._raftsim_ended if thread._ident != scheduler.main.number else Signal()
    scheduler.wait(lambda: not is_alive(thread), (ended,), timeout)


def get_ident() -> int:  # returns the simulated id of the current thread
    return scheduler.current.number or scheduler.main.number


def install() -> None:  # puts these replacements into threading, _thread and queue
    # A thread may be switched away from while it imports a module.
    setattr(sys.modules["_frozen_importlib"], "_thread", types.SimpleNamespace(
        allocate_lock=QuietLock, RLock=quiet_rlock, get_ident=_thread.get_ident))
    main: Any = threading.main_thread()
    main._ident = main._native_id = scheduler.main.number
    threads.active.clear()
    threads.active[scheduler.main.number] = main
    replace(threading.Thread, start=start, join=join, is_alive=is_alive,
            __hash__=serial_hash, _after_fork=lambda *_, **__: None)
    replace(_thread, allocate_lock=QuietLock, RLock=quiet_rlock, get_ident=get_ident,
            get_native_id=get_ident, start_new_thread=start_function)
    for name, value in ("Lock", Lock), ("RLock", RLock), ("_allocate_lock", QuietLock):
        setattr(threading, name, value)
    Lock.__module__ = RLock.__module__ = "_thread"  # trio insists on it
    replace(threading, get_ident=get_ident)
    # Real threads are used again, so their own local data would outlive a task.
    local: Any = importlib.import_module("_threading_local")
    local.RLock = quiet_rlock
    replace(threading, local=local.local)
    replace(queue, SimpleQueue=getattr(queue, "_PySimpleQueue"))
