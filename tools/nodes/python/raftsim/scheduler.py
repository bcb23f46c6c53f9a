"""Runs one thread at a time, in an order that the seed decides, on a virtual clock.

Each task is a real thread that waits on a lock for its turn. A task that blocks picks
the next one. If none can run, it calls `idle`, which answers raftsim and waits for the
next input. While a task runs, time passes only where it reads the clock.
A tick is 1/30 of the election timeout.
"""

import contextvars
import heapq
import math
import random
import sys
from _thread import allocate_lock, start_new_thread
from collections.abc import Callable, Iterable
from os import _exit
from typing import Any

from . import problems

# Probabilities, of which each start of a node draws one from each tuple.
SWITCH_CHANCES = (0.02, 0.1, 0.4)  # that another thread runs first at a lock
PAUSE_CHANCES = (0.0, 0.02, 0.1, 0.1)  # that a thread is paused before it takes a lock

# Limits on pauses, which must not make a Raft stall.
LONGEST_PAUSE = 0.25  # one pause, as a fraction of the election timeout
PAUSED_SHARE = 0.15  # all pauses of a task, as a fraction of its time

# A poll is a look at the clock, or at something that is not ready.
BUSY_POLLS = 200_000  # polls without blocking after which a task is in a busy wait
POLLS_PER_TICK = 200  # the polls that such a task gets before it is blocked again


class Task:
    """A thread of the Raft."""

    def __init__(self, number: int, function: Callable[[], object] | None) -> None:
        self.number = number  # its simulated thread id
        self.function = function  # what it runs; None for the main one, or when ended
        self.baton: Any = None  # the real lock on which its thread waits for its turn
        self.wakes = 0  # how often it was woken; a timer with an older count is void
        self.locks_held = 0  # the number of locks that it holds
        self.just_released: object = None  # the lock it last released; None after a wait
        self.no_pause_until_us = 0  # the instant before which it is not paused again
        self.polls_left = BUSY_POLLS  # the polls left before it counts as busy waiting
        # The condition, signals and deadline of its wait, if any thread may test it.
        self.awaits: tuple[Callable[[], object], Any, int | None] | None = None
        self.runs_glue = False  # whether it runs a method of the user's Node subclass


class Signal(dict[Task, int]):
    """A wait queue: the waiting tasks, each with its `wakes` when it began to wait."""

    def notify(self) -> None:  # wakes all of them
        for task, wakes in self.items():
            scheduler.wake(task, wakes)
        self.clear()


class Scheduler:
    def __init__(self) -> None:
        self.now_us = 0  # the node's virtual clock, on which all instants here are given
        self.called_us = 0  # the instant of the latest input that raftsim has sent
        # The time slept during start-up. It counts in `now_us`, not on raftsim's clock.
        self.ahead_us = 0
        self.timeout_us = 0  # the Raft's shortest election timeout
        self.tick_us = 0  # the resolution of timers, within which sleeps share a step
        # The most that `now_us` may lag behind `called_us` when a timer fires. If it is
        # 10 and an input comes at 100, a timer for 95 fires at 95, and one for 50 at 90.
        self.slack_us = 0
        self.has_run = True  # whether a task has run since the last output
        self.main = self.current = Task(1, None)  # the main task; the running one
        self.observer = Task(0, None)  # a pseudo-task that reads state, or runs `idle`
        self.n_tasks = 1  # the tasks ever made, and so the latest one's number
        self.runnable: list[Task] = []
        # A heap of (due time, serial number, task, task.wakes, when raftsim is to wake
        # the node). The last is the due time, but a wait under a tick is rounded up.
        self.timers: list[tuple[int, int, Task, int, int]] = []
        self.n_timers = self.longest_wait_us = 0  # timers ever set; the longest timeout
        self.spinning = Signal()  # the tasks in a busy wait
        self.pool: list[tuple[Any, list[Task]]] = []  # real threads without a task
        self.unfinished = 0  # the locks now held, plus pauses and disk waits under way
        self.idle: Callable[[], None] | None = None  # see the top; None until begin()
        self.on_resume: Callable[[], None] | None = None  # called after a task switch
        self.on_unlock: Callable[[], None] | None = None  # called as `locks_held` hits 0
        self.rng = random.Random(0)
        self.switch_chance = self.pause_chance = 0.0  # drawn from the *_CHANCES above

    def begin(self, seed: int, now_us: int, timeout_us: int,
              idle: Callable[[], None]) -> None:
        self.now_us, self.timeout_us, self.idle = now_us, timeout_us, idle
        self.called_us = now_us
        self.tick_us = self.slack_us = max(1, timeout_us // 30)
        self.rng.seed(seed)
        self.switch_chance = self.rng.choice(SWITCH_CHANCES)
        self.pause_chance = self.rng.choice(PAUSE_CHANCES)
        self.main.baton = allocate_lock()
        self.main.baton.acquire()

    # --- for tasks ------------------------------------------------------------------

    def spawn(self, function: Callable[[], object]) -> Task:
        """Adds a runnable task. One from a library's import runs at each node start."""
        if self.idle is None and not problems.in_library_import():
            problems.refuse_import("starts a thread")
        self.n_tasks += 1
        task = Task(self.n_tasks, function)
        self.runnable.append(task)
        return task

    def after(self, seconds: float | None) -> int | None:  # its deadline on `now_us`
        return None if seconds is None else self.now_us + math.ceil(
            min(seconds, 1e9) * 1e6)

    def wait(self, ready: Callable[[], object], signals: Iterable[Signal],
             seconds: float | None = None) -> bool:
        """Blocks until `ready` holds, which the signals announce, or time is up."""
        return bool(ready()) or self.wait_longer(ready, signals, seconds)

    def wait_longer(self, ready: Callable[[], object], signals: Iterable[Signal],
                    seconds: float | None, is_pure: bool = False) -> bool:
        """Like wait(), for a caller that has just seen that `ready` does not hold. With
        `is_pure`, other threads may call `ready` too."""
        if seconds is not None and seconds <= 0:
            self.poll()
            return bool(ready())
        task, until_us = self.current, self.after(seconds)
        while until_us is None or self.now_us < until_us:
            task.awaits = (ready, signals, until_us) if is_pure else None
            self.block(signals, until_us)
            task.awaits = None
            if ready():
                return True
        return False

    def block(self, signals: Iterable[Signal], until_us: int | None) -> None:
        """Runs other tasks until a signal, or the time `until_us` (None: no limit)."""
        task = self.current
        if self.idle is None:
            problems.refuse_import("waits")
        if task is self.observer:
            problems.mistake(f"state() or entry() blocks{problems.here()}. They must "
                             "only read variables.")
        self.enlist(task, signals, until_us)
        self.hand_over(task, self.pick())

    def enlist(self, task: Task, signals: Iterable[Signal], until_us: int | None) -> None:
        """Adds the task to the signals' queues, and sets its timer for `until_us`."""
        for signal in signals:
            signal[task] = task.wakes
        if until_us is not None:
            self.n_timers += 1
            self.longest_wait_us = max(self.longest_wait_us, until_us - self.now_us)
            call_us = max(until_us, self.now_us + self.tick_us)
            heapq.heappush(self.timers,
                           (until_us, self.n_timers, task, task.wakes, call_us))
        if self.spinning and task not in self.spinning:
            self.spinning.notify()
        task.polls_left, task.just_released = BUSY_POLLS, None

    def end_step(self) -> None:  # holds all tasks up for 1 us, so raftsim sees this state
        task, until_us = self.current, self.now_us + 1
        for each in [task, *self.runnable]:
            self.n_timers += 1
            heapq.heappush(self.timers,
                           (until_us, self.n_timers, each, each.wakes, until_us))
        self.runnable.clear()
        self.unfinished += 1
        self.hand_over(task, self.pick())
        self.unfinished -= 1
        task.wakes -= 1  # it has not waited, and so a busy loop still counts as one

    def offer_switch(self) -> None:  # lets another task run first, if the seed says so
        task = self.current
        if self.runnable and task is not self.observer:
            if self.rng.random() < self.switch_chance:
                other = self.pick()
                self.runnable.append(task)
                self.hand_over(task, other)

    def offer_pause(self, weight: float) -> None:
        """Stops this task for a while, as a busy machine does, with the probability
        `pause_chance * weight`. A message can then arrive between critical sections."""
        task = self.current
        if (self.now_us >= task.no_pause_until_us and task is not self.observer
                and self.rng.random() < self.pause_chance * weight):
            pause_us = 1 + int(self.timeout_us * LONGEST_PAUSE * self.rng.random()**2)
            task.no_pause_until_us = self.now_us + int(pause_us / PAUSED_SHARE)
            self.pause(pause_us)

    def pause(self, pause_us: int) -> None:
        self.unfinished += 1
        self.block((), self.now_us + pause_us)
        self.unfinished -= 1

    def spend(self, time_us: int) -> None:
        """Lets a little time pass while the task runs. The clock is then ahead of
        raftsim's, which catches up when the task blocks, and after a tick at most."""
        if self.idle is not None and self.current is not self.observer:
            self.now_us += time_us
            if self.now_us > self.called_us + self.tick_us:
                self.end_step()
            self.poll()

    def poll(self, count: int = 1) -> None:  # counts polls; blocks a task in a busy wait
        task = self.current
        task.polls_left -= count
        if task.polls_left < 0:
            self.spin()
            task.polls_left = POLLS_PER_TICK

    def spin(self) -> None:  # blocks a busy waiter until something happens, or for a tick
        if self.idle is not None and self.current is not self.observer:
            self.block((self.spinning,), self.now_us + self.tick_us)

    def wake(self, task: Task, wakes: int) -> None:  # unless `wakes` is outdated
        if task.wakes == wakes:
            task.wakes += 1
            self.runnable.append(task)

    def observe(self, read: Callable[..., Any], *arguments: Any) -> Any:
        """Calls `read` as the observer, which neither blocks nor lets time pass. Returns
        None if it raises an exception, as state() may in the middle of a change."""
        task, self.current = self.current, self.observer
        try:
            return read(*arguments)
        except Exception:
            return None
        finally:
            self.current = task

    # --- for `idle` -----------------------------------------------------------------

    def next_timer(self) -> tuple[int, int, Task, int, int] | None:
        timers = self.timers
        while timers and timers[0][2].wakes != timers[0][3]:
            heapq.heappop(timers)
        return timers[0] if timers else None

    def advance(self, to_us: int) -> bool:
        """Moves the clock to the next timer, and wakes its tasks; or else, returning
        False, to `to_us`. The clock then catches up, timer by timer."""
        timer, self.called_us = self.next_timer(), to_us
        if timer is None or timer[0] > to_us:
            self.now_us = max(self.now_us, to_us)
            return False
        self.now_us = max(self.now_us, timer[0], to_us - self.slack_us)
        while self.timers and self.timers[0][0] <= self.now_us:
            self.wake(*heapq.heappop(self.timers)[2:4])
        return True

    # --- real threads ---------------------------------------------------------------

    def pick(self) -> Task:  # removes a random runnable task; calls `idle` if none
        runnable = self.runnable
        while not runnable:
            assert self.idle is not None
            self.current = self.observer
            self.idle()
        self.has_run = True
        if len(runnable) == 1:
            return runnable.pop()
        return runnable.pop(int(self.rng.random() * len(runnable)))

    def skip_blocked(self, task: Task) -> Task:
        """Returns the first picked task that has something to do. A release wakes all
        that wait for the lock, and most of them would only block again."""
        while task.awaits is not None and self.on_resume is None:
            ready, signals, until_us = task.awaits
            if ready() or until_us is not None and self.now_us >= until_us:
                break
            self.enlist(task, signals, until_us)
            task = self.pick()
        return task

    def hand_over(self, task: Task, other: Task) -> None:  # `task` yields to `other`
        self.current = other = self.skip_blocked(other)
        if other is not task:
            self.resume(other)
            task.baton.acquire()
        if self.on_resume is not None:
            self.on_resume()

    def resume(self, task: Task) -> None:  # lets it run, on a real thread
        if task.baton is not None:
            task.baton.release()
        elif self.pool:
            baton, slot = self.pool.pop()
            slot.append(task)
            baton.release()
        else:
            try:
                start_new_thread(self.work_or_end, ([task],))
            except RuntimeError as error:
                problems.mistake(f"this machine allows no more threads: {error}")

    def work_or_end(self, slot: list[Task]) -> None:
        """Calls work(). A failure ends the process, or all others would wait for ever."""
        try:
            self.work(slot)
        except BaseException as error:
            problems.show(error)
        finally:
            _exit(1)

    def work(self, slot: list[Task]) -> None:
        """Runs each task that is put into `slot`. The real thread never ends, because
        its clean-up would run beside the next task."""
        baton = allocate_lock()
        baton.acquire()
        while True:
            task = slot.pop()
            task.baton = baton
            assert task.function is not None
            if self.on_resume is not None:
                self.on_resume()
            contextvars.Context().run(task.function)
            task.function = None
            if sys.gettrace() is not None:
                sys.settrace(None)
            self.spinning.notify()
            self.current = task = self.skip_blocked(self.pick())
            if task.baton is None:
                slot.append(task)
            else:
                self.pool.append((baton, slot))
                task.baton.release()
                baton.acquire()


scheduler = Scheduler()
