"""Replaces _multiprocessing.SemLock, on which the locks and queues of multiprocessing are
built, because a real semaphore would block all simulated threads."""

from typing import Any

from .scheduler import Signal, scheduler

RECURSIVE_MUTEX = 0  # the `kind` of SemLock that multiprocessing.RLock uses


class SemLock:  # a semaphore whose waiters block in the simulated scheduler
    SEM_VALUE_MAX = 2**31 - 1

    handle, name = -1, None  # multiprocessing reads these; no real semaphore exists

    def __init__(self, kind: int, value: int, maxvalue: int, *more: Any) -> None:
        self.kind, self.value, self.maxvalue = kind, value, maxvalue  # value: free units
        self.count, self.owner = 0, scheduler.current  # units held, and the last taker
        self.released = Signal()  # the tasks that wait for a release

    def acquire(self, block: bool = True, timeout: float | None = None) -> bool:
        if not (self.kind == RECURSIVE_MUTEX and self._is_mine()):
            seconds = timeout if block else 0
            if not scheduler.wait(lambda: self.value, (self.released,), seconds):
                return False
            self.value, self.owner = self.value - 1, scheduler.current
        self.count += 1
        return True

    def release(self, *exception: object) -> None:
        if self.kind == RECURSIVE_MUTEX and not self._is_mine():
            raise AssertionError("attempt to release recursive lock not owned by thread")
        if self.value >= self.maxvalue:
            raise ValueError("semaphore or lock released too many times")
        self.count -= 1
        if self.kind != RECURSIVE_MUTEX or not self.count:
            self.value += 1
            self.released.notify()

    __enter__, __exit__ = acquire, release

    def _count(self) -> int:
        return self.count

    def _is_mine(self) -> bool:
        return self.count > 0 and self.owner is scheduler.current

    def _get_value(self) -> int:
        return self.value

    def _is_zero(self) -> bool:
        return self.value == 0
