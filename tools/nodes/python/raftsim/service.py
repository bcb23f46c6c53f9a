"""Passes clients' calls to the user's subclass of Node, and reports their results.

Only True is the OK of a write, because a wrong answer would accuse the Raft. raftsim
decides what the values in the result of a read mean.
"""

import reprlib
from typing import Any

from . import methods, problems
from .declaration import calls_of
from .node import Refused, defines
from .observer import COMMAND, token_of
from .pipe import Json
from .proposals import Proposals

# The advice for a user whose read() returns something unusable.
READ_ADVICE = ("Return the value that write() was given, or \"\" if the server says "
               "that the key has none. Raise an exception if the server refuses, fails "
               "or does not answer.")


def result_of_error(name: str, error: BaseException) -> Json:  # `name` is the method
    return {"outcome": "refused" if isinstance(error, Refused) else "unknown",
            "reason": f"{name}() raised {problems.describe(error)}"}


def result_of_write(returned: Any, error: BaseException | None,
                    name: str = "write") -> Json:
    """Returns raftsim's result for the method `name`, which returned or raised."""
    if error is not None:
        return result_of_error(name, error)
    if returned is True:
        return {"outcome": "ok"}
    if returned is not None and returned is not False:
        problems.suspect(methods.PARTS[name],
                         f"{name}() returned {reprlib.repr(returned)}. Return True if "
                         "that is the server's OK, and False otherwise.")
    return {"outcome": "unknown",
            "reason": f"{name}() returned {reprlib.repr(returned)}, not True"}


def result_of_read(key: str, returned: Any, error: BaseException | None, *,
                   has_lists: bool = False) -> Json:
    """Returns a read's result for raftsim. With `has_lists`, read() may give a list."""
    if isinstance(error, KeyError) and error.args == (key,):
        return {"outcome": "ok"}
    if error is not None:
        return result_of_error("read", error)
    text = returned.decode("latin-1") if isinstance(returned, bytes) else returned
    if has_lists and isinstance(returned, list):
        text = repr(returned) if returned else ""
    if isinstance(text, str) and not text:
        return {"outcome": "ok"}
    found = COMMAND.findall(text) if isinstance(text, str) else []
    result: Json = {"reason": f"read() returned {reprlib.repr(returned)}",
                    "mismatch": READ_ADVICE}
    if returned is not None:
        return {"outcome": "ok", "values": found, **result}
    problems.suspect("reads", f"read() returned None. {READ_ADVICE}")
    return {"outcome": "unknown", **result}


class Service:  # runs write(), read(), append(), delete() and compact()
    def __init__(self, proposals: Proposals) -> None:
        self.proposals, self.node = proposals, proposals.node
        self.results: list[Json] = []  # the results of ended calls, not yet reported
        self.has_lists = "append" in calls_of(type(self.node))  # reads may give lists
        self.is_compacting = False  # whether a call of the user's compact() is running

    def take(self, event: Json) -> None:
        """Takes the input "snapshot", or a client's call."""
        name = event["input"]
        if name == "snapshot":
            self.compact()
        elif not methods.can_call(getattr(self.node, name)):
            self.add(event, {"outcome": "refused", "reason": methods.no_loop(name)})
        elif name != "read":
            self.write(event)
        else:
            methods.call(self.node, name, (event["key"],), lambda *ending: self.add(
                event, result_of_read(event["key"], *ending, has_lists=self.has_lists)))

    def write(self, event: Json) -> None:  # starts a write, append or delete
        name = event["input"]
        value = [token_of(event["value"])] if "value" in event else []
        leads = name == "write" and self.proposals.observer.role == "leader"

        def ended(returned: Any, error: BaseException | None) -> None:
            self.add(event, result_of_write(returned, error, name))
            if leads:
                self.proposals.count(error)

        if leads:
            self.proposals.check()
        methods.call(self.node, name, (event["key"], *value), ended)

    def compact(self) -> None:  # asks the Raft to take a snapshot
        def ended(_: Any, error: BaseException | None) -> None:
            self.is_compacting = False
            methods.log_refusal("compact", error)

        if (defines(type(self.node), "compact") and not self.is_compacting
                and methods.can_call(self.node.compact)):
            self.is_compacting = True
            methods.call(self.node, "compact", (), ended)

    def add(self, event: Json, result: Json) -> None:  # queues the call's result
        self.results.append({"id": event["id"], **result})

    def report(self, output: Json) -> None:  # moves queued results into `output`
        if self.results:
            output["results"], self.results = self.results, []
