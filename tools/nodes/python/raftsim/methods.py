"""Calls a method of the user's subclass of Node in a new thread or the Raft's loop."""

import inspect
import sys
import threading
from collections.abc import Callable
from typing import Any

from . import problems
from .libraries import event_loops
from .scheduler import scheduler
from .threads import threads

# A callback that gets the method's result, and its exception or None.
OnEnd = Callable[[Any, BaseException | None], None]

# By method of Node: the name of a test without faults, such as "reads". raftsim runs it
# if the method seems miswritten, and blames the method only if that test fails too.
PARTS = {"propose": "commands", "write": "writes", "read": "reads",
         "append": "appends", "delete": "deletes", "compact": "snapshots",
         "change": "remove", "transfer": "transfer"}

# The asyncio tasks of running calls, held here because asyncio does not keep them alive.
tasks: set[Any] = set()


def can_call(method: Any) -> bool:  # False for 'async def' without a running loop
    return (not inspect.iscoroutinefunction(method)
            or any(loop.is_running() for loop in event_loops))


def no_loop(name: str) -> str:  # the error text for a method that can_call() rejects
    return (f"{name}() is 'async def', but no event loop runs. Write 'def {name}', or "
            "run the loop in start()")


def may_be_mistake(error: BaseException) -> bool:
    """Returns whether the error looks like a typo in the user's subclass of Node."""
    is_misuse = isinstance(error, TypeError) and "NoneType" not in str(error)
    return (is_misuse or isinstance(error, NameError)) and problems.is_in_glue(error)


def log_refusal(name: str, error: BaseException | None) -> None:
    """Prints the error with which the method `name` refused a request, if any. An
    AttributeError in the user's file makes the method suspect."""
    if isinstance(error, AttributeError) and problems.is_in_glue(error):
        problems.suspect(PARTS[name], problems.text_of(f"{name}()", error))
    if error is not None:
        print(f"{name}() raised", repr(error), file=sys.stderr)


def call(node: Any, name: str, arguments: tuple[Any, ...], on_end: OnEnd) -> None:
    """Starts node.NAME(*arguments) without waiting. Calls `on_end` when it has ended."""
    method = getattr(node, name)

    def end(result: Any, error: BaseException | None) -> None:
        if error is not None and may_be_mistake(error):
            problems.show(error)
            problems.suspect(PARTS[name], problems.text_of(f"{name}()", error))
        if inspect.iscoroutine(result):
            problems.mistake(f"{name}() returned a coroutine. Write 'async def {name}', "
                             "and await the call in it.")
        on_end(result, error)

    def in_thread() -> None:
        scheduler.current.runs_glue = True
        try:
            result = method(*arguments)
        except Exception as error:
            end(None, error)
        else:
            end(result, None)

    async def in_loop() -> None:
        try:
            result = await method(*arguments)
        except BaseException as error:  # a cancelled future raises no Exception
            end(None, error)
        else:
            end(result, None)

    def start_task(loop: Any) -> None:
        task = loop.create_task(in_loop())
        tasks.add(task)
        task.add_done_callback(tasks.remove)

    if not can_call(method):
        problems.suspect(PARTS[name], no_loop(name) + ".")
    elif inspect.iscoroutinefunction(method):
        loop = next(loop for loop in event_loops if loop.is_running())
        loop.call_soon_threadsafe(start_task, loop)
    else:
        threads.start(threading.Thread(target=in_thread, daemon=True))
