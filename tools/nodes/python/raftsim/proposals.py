"""Hands commands to propose(), and notices if none ever reaches the log."""

import inspect
import sys
import threading
from typing import Any

from . import problems
from .libraries import event_loops
from .observer import Observer, word_of
from .scheduler import scheduler
from .threads import threads

# After so many calls in vain, over so many election timeouts, the user's file is wrong.
PATIENCE_CALLS = 5
PATIENCE_TIMEOUTS = 3


class Proposals:
    def __init__(self, observer: Observer) -> None:
        self.observer, self.node = observer, observer.node
        self.is_async = inspect.iscoroutinefunction(self.node.propose)
        self.tasks: set[Any] = set()  # asyncio does not keep them alive
        self.n_ended = 0
        self.first_end_us = 0
        self.error: Exception | None = None

    def propose(self, command: str) -> None:
        self.check()
        word = word_of(command)
        if not self.is_async:
            threads.start(threading.Thread(target=self.call, args=(word,), daemon=True))
            return
        running = [loop for loop in event_loops if loop.is_running()]
        if not running:
            problems.mistake("propose() is 'async def', but no event loop runs. Write "
                             "'def propose', or run the loop in start().")
        running[0].call_soon_threadsafe(self.start_task, running[0], word)

    def call(self, word: str) -> None:
        try:
            if inspect.iscoroutine(self.node.propose(word)):
                problems.mistake("propose() returned a coroutine. Write 'async def "
                                 "propose', and await the call in it.")
            self.ended(None)
        except Exception as error:
            self.ended(error)

    def start_task(self, loop: Any, word: str) -> None:
        task = loop.create_task(self.node.propose(word))
        self.tasks.add(task)
        task.add_done_callback(self.task_ended)

    def task_ended(self, task: Any) -> None:
        self.tasks.remove(task)
        self.ended(None if task.cancelled() else task.exception())

    def ended(self, error: Exception | None) -> None:
        """An exception is a refusal, such as 'not the leader'."""
        if error is not None:
            if isinstance(error, (NameError, TypeError)) and problems.is_in_glue(error):
                problems.raised("propose()", error)
            print("propose() raised", repr(error), file=sys.stderr)
        if not self.observer.has_seen_command:
            self.error = error
            self.n_ended += 1
            self.first_end_us = self.first_end_us or scheduler.now_us

    def check(self) -> None:
        waited_us = scheduler.now_us - self.first_end_us
        if (self.observer.has_seen_command or self.n_ended < PATIENCE_CALLS
                or waited_us < PATIENCE_TIMEOUTS * scheduler.timeout_us
                or not self.node.first_start or self.observer.term > 3):
            return
        elements = self.observer.elements
        if len(elements) >= PATIENCE_CALLS:
            problems.mistake(
                f"the log grows, but entry() returns no command: for "
                f"{elements[-1]!r:.120} it returned "
                f"{self.node.entry(elements[-1])!r:.120}. Its second value must contain "
                "the text that propose() was given; decode it if need be.")
        if self.error is not None:
            problems.raised("each call of propose()", self.error,
                            "For a Raft on asyncio, write 'async def propose'."
                            if event_loops and not self.is_async else "")
        problems.mistake(
            f"propose() was called {self.n_ended} times on the leader, but the log in "
            "state() has none of the commands. It must make the leader append the text "
            "that it is given, in the form that your Raft accepts.")
