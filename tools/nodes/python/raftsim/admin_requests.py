"""Hands changes of the members and transfers to change() and transfer()."""

import reprlib
import sys
from typing import Any

from . import methods, problems
from .node import Members
from .observer import Observer
from .pipe import Json


def members_in(event: Json) -> Members:
    members = event["members"]
    return Members(members["voters"], members["learners"], members.get("old_voters", []))


class AdminRequests:
    def __init__(self, observer: Observer) -> None:
        self.observer = observer
        self.pending: list[tuple[str, Any]] = []

    def take(self, event: Json, output: Json) -> None:
        """Takes the input "change" or "transfer". A call that outlasts its step counts as
        accepted, and is not made again while it lasts."""
        name, node = event["input"], self.observer.node
        request = name, members_in(event) if name == "change" else event["to"]

        def ended(returned: Any, error: BaseException | None) -> None:
            self.pending.remove(request)
            if isinstance(error, AttributeError) and problems.is_in_glue(error):
                problems.suspect(methods.PARTS[name],
                                 problems.text_of(f"{name}()", error))
            if returned is not None and not isinstance(returned, bool):
                problems.mistake(f"{name}() returned {reprlib.repr(returned)}. Return "
                                 "False if the Raft refuses, and otherwise True or None.")
            if error is not None:
                print(f"{name}() raised", repr(error), file=sys.stderr)
            if error is not None or returned is False:
                del output["accepted"]  # no effect if that output has been sent
                output["rejected"] = "later"

        if self.observer.role != "leader":
            output["rejected"] = 0
        elif request in self.pending:
            output["rejected"] = "later"
        else:
            output["accepted"] = True
            self.pending.append(request)
            argument = members_in(event) if name == "change" else event["to"]
            methods.call(node, name, (argument,), ended)
