"""Passes raftsim's commands to the leader, and notices if none ever reaches the log."""

import inspect
import sys
from typing import Any

from . import methods, problems
from .libraries import event_loops
from .node import defines
from .observer import Observer, token_of
from .scheduler import scheduler

# A user's mistake is suspected if no command is in the log after both of these.
MAX_FUTILE_CALLS = 5  # calls of propose() or write()
MAX_FUTILE_TIMEOUTS = 3  # election timeouts since the first such call ended

KEY_OF_READS = "reads"  # the key that write() gets for raftsim's reads through the log


class Proposals:  # calls the user's Node: its method `name`, "propose" or "write"
    def __init__(self, observer: Observer) -> None:
        self.observer, self.node = observer, observer.node  # `observer` reads the log
        self.name = "write" if defines(type(self.node), "write") else "propose"
        self.n_futile = 0  # the calls that ended before any command was in the log
        self.first_futile_us = 0  # when the first such call ended; 0: none has
        self.error: BaseException | None = None  # what the last such call raised

    def propose(self, command: str) -> None:
        """Submits a command. If the node has write(), it is a read through the log."""
        self.check()
        key = (KEY_OF_READS,) if self.name == "write" else ()
        methods.call(self.node, self.name, (*key, token_of(command)), self.ended)

    def ended(self, _: Any, error: BaseException | None) -> None:
        """Handles the end of a call. `error` is a refusal, such as 'not the leader'."""
        if error is not None:
            print(f"{self.name}() raised", repr(error), file=sys.stderr)
        self.count(error)

    def count(self, error: BaseException | None) -> None:  # counts a futile call
        if not self.observer.has_seen_command:
            self.error = error
            self.n_futile += 1
            self.first_futile_us = self.first_futile_us or scheduler.now_us

    def check(self) -> None:  # reports a suspected mistake after too many futile calls
        waited_us = scheduler.now_us - self.first_futile_us
        if (self.observer.has_seen_command or self.n_futile < MAX_FUTILE_CALLS
                or waited_us < MAX_FUTILE_TIMEOUTS * scheduler.timeout_us
                or not self.node.first_start or self.observer.term > 3):
            return
        problems.suspect("commands", self.guess_mistake())

    def guess_mistake(self) -> str:  # returns the likeliest cause, as advice
        elements = self.observer.elements
        if len(elements) >= MAX_FUTILE_CALLS:
            return (f"the log grows, but entry() returns no command: for "
                    f"{elements[-1]!r:.120} it returned "
                    f"{self.node.entry(elements[-1])!r:.120}. Its second value must "
                    f"contain the text that {self.name}() was given; decode it if "
                    "need be.")
        if self.error is not None:
            is_async = inspect.iscoroutinefunction(getattr(self.node, self.name))
            return problems.text_of(
                f"each call of {self.name}()", self.error,
                f"For a Raft on asyncio, write 'async def {self.name}'."
                if event_loops and not is_async else "")
        return (f"{self.name}() was called {self.n_futile} times on the leader, but the "
                "log in state() has none of the commands. It must make the leader append "
                "the text that it is given, in the form that your Raft accepts.")
