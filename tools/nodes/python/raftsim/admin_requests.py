"""Passes membership changes and leadership transfers to the user's subclass of Node."""

import reprlib
from typing import Any

from . import methods, problems
from .declaration import features_of
from .node import Members
from .observer import Observer
from .pipe import Json


def members_in(event: Json) -> Members:
    """Returns the configuration in an input from raftsim."""
    members = event["members"]
    return Members(members["voters"], members["learners"], members.get("old_voters", []))


class AdminRequests:  # starts those calls, and reports whether the Raft accepts them
    def __init__(self, observer: Observer) -> None:
        self.observer = observer  # the holder of the user's Node and its last role
        self.pending: list[tuple[str, Any]] = []  # each running method, with its argument

    def take(self, event: Json, output: Json) -> None:
        """Handles raftsim's `event` "change" or "transfer", and replies in `output`. A
        call that blocks counts as accepted, and is not repeated while it lasts."""
        name, node = event["input"], self.observer.node
        argument = members_in(event) if name == "change" else event["to"]
        request = name, argument
        asks_any_node = "requests_at_any_node" in features_of(type(node))
        leads = self.observer.role == "leader"

        def ended(returned: Any, error: BaseException | None) -> None:
            self.pending.remove(request)
            methods.log_refusal(name, error)
            if returned is not None and not isinstance(returned, bool):
                problems.mistake(f"{name}() returned {reprlib.repr(returned)}. Return "
                                 "False if the Raft refuses, and otherwise True or None.")
            if leads and (error is not None or returned is False):
                del output["accepted"]  # no effect if that output has been sent
                output["rejected"] = "later"

        if not leads:
            output["rejected"] = 0
        elif request in self.pending:
            output["rejected"] = "later"
        else:
            output["accepted"] = True
        if (leads or asks_any_node) and request not in self.pending:
            self.pending.append(request)
            methods.call(node, name, (argument,), ended)
