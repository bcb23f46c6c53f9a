"""Checks the user's subclass of Node, and builds its declaration: the JSON object that
tells raftsim what this Raft supports. A parameter `kind` is that subclass."""

import ast
import functools
import inspect
import linecache
import os
import re
from typing import Any

from . import problems
from .forks import forks
from .node import Node, defines
from .pipe import Json, pipe

# Only tests of large workloads exceed these. Many short runs find more than long ones.
SOFT_MAX_COMMANDS = 200  # roughly the most commands that clients send in one run
SOFT_MAX_VALUE_BYTES = 64  # the size of the largest value that a client writes

# The least Node.max_command_length, in characters. The Raft gets a command as the text
# "cmd" + its bytes in hex + "x", and raftsim needs at least 5 bytes: 3 + 2 * 5 + 1.
MIN_COMMAND_LENGTH = 14

METHODS = {  # for error messages: the signature and the purpose of each method of Node
    "start": "(self): start the server of node self.me, as your main program does",
    "state": "(self): return role, term, vote, log, number_of_committed_entries",
    "entry": "(self, entry): return the term and the command of an element of the log",
    "propose": "(self, command): give the command to this node, which is the leader",
    "write": "(self, key, value): return True if the server answers OK",
    "read": "(self, key): return the value that the server answers",
    "snapshot": "(self): return the index and term of the entry before the log",
    "compact": "(self): take a snapshot",
    "change": "(self, wanted): make the leader change the members to wanted.voters",
    "transfer": "(self, to): make the leader transfer its leadership; 0 means any node",
}

# By optional method: (its number of arguments, another method that it needs or "").
OPTIONAL = {"write": (2, ""), "read": (1, "write"), "snapshot": (0, ""),
            "compact": (0, "snapshot")}

# Further client calls, with the parameters that distinguish them from a user's helper.
OPTIONAL_CALLS = {"append": ["key", "value"], "delete": ["key"]}


@functools.cache
def is_helper(method: Any, classes: tuple[type, ...]) -> bool:
    """Returns whether one of `classes` has 'self.METHOD' in the method's file. If so,
    the method is the user's own helper, and raftsim does not test it."""
    tree = ast.parse("".join(linecache.getlines(method.__code__.co_filename)))
    names = [base.__name__ for base in classes]
    return any(isinstance(node, ast.Attribute) and node.attr == method.__name__
               and ast.unparse(node.value) == "self"
               for each in ast.walk(tree)
               if isinstance(each, ast.ClassDef) and each.name in names
               for node in ast.walk(each))


def optional_calls(kind: type[Node]) -> list[str]:
    """Returns the names of OPTIONAL_CALLS that the class defines, if it has read()."""
    return [name for name, parameters in OPTIONAL_CALLS.items()
            if defines(kind, "read")
            and inspect.isfunction(method := getattr(kind, name, None))
            and list(inspect.signature(method).parameters)[1:] == parameters]


def calls_of(kind: type[Node]) -> list[str]:
    """Returns the client calls that raftsim is to test, such as "write" and "read"."""
    return [name for name in ("write", "read") if defines(kind, name)] + [
        name for name in optional_calls(kind)
        if not is_helper(getattr(kind, name), kind.__mro__)]


# By each name that Node.features may list: the method or feature that it needs, if any.
FEATURES = {"members": "change", "transfer": "transfer", "learners": "members",
            "joint": "members", "members_at_commit": "members",
            "requests_at_any_node": ""}


def features_of(kind: type[Node]) -> list[str]:
    """Returns the names of FEATURES that `kind.features` lists, and ends with an error
    if that list is invalid. Returns [] if it lists none, as when the user's class has an
    unrelated attribute `features`."""
    given: Any = kind.features
    names = [given] if isinstance(given, str) else given
    is_list = isinstance(names, (tuple, list, set, frozenset))
    known = [name for name in FEATURES if is_list and name in names]
    if not (known or is_list and (defines(kind, "change") or defines(kind, "transfer"))):
        return []
    if not is_list or any(name not in known for name in names):
        problems.mistake(f"{kind.__name__}.features is {given!r:.80}. Give some of "
                         f"{', '.join(map(repr, FEATURES))}.")
    for name in known:
        if FEATURES[name] not in ("", *METHODS, *known):
            problems.mistake(f"{kind.__name__}.features has {name!r}, which needs "
                             f"{FEATURES[name]!r} too.")
    return known


def timeouts_us(kind: type[Node]) -> list[int]:  # [shortest, longest] election timeout
    timeouts: Any = getattr(kind, "election_timeout", None)
    if not (isinstance(timeouts, (tuple, list)) and len(timeouts) == 2
            and all(isinstance(seconds, (int, float)) for seconds in timeouts)
            and 0.001 <= timeouts[0] <= timeouts[1] < 150):
        problems.mistake(
            f"{kind.__name__}.election_timeout is {timeouts!r}. Set it to the shortest "
            "and the longest election timeout of your Raft, in seconds, as in "
            "'election_timeout = 0.15, 0.3'.")
    return [round(seconds * 1e6) for seconds in timeouts]


def command_limit(kind: type[Node]) -> Json:
    """Returns Node.max_command_length as {"max_command_bytes": N}, or {} if None."""
    length: Any = kind.max_command_length
    if length is None:
        return {}
    if not isinstance(length, int) or length < MIN_COMMAND_LENGTH:
        problems.mistake(f"{kind.__name__}.max_command_length is {length!r}. Set it to a "
                         f"whole number from {MIN_COMMAND_LENGTH} on, or remove it.")
    return {"max_command_bytes": (length - len("cmdx")) // 2}


def check_methods(kind: type[Node]) -> None:  # reports missing or miswritten methods
    needed = ["start", "state", "entry"] + ["propose"] * (not defines(kind, "write"))
    admin = [FEATURES[name] for name in features_of(kind) if FEATURES[name] in METHODS]
    needed += admin
    for name, (n_arguments, other) in (OPTIONAL | dict.fromkeys(admin, (1, ""))).items():
        if not defines(kind, name):
            continue
        needed += [other] if other else []
        try:
            inspect.signature(getattr(kind, name)).bind(kind, *[""] * n_arguments)
        except TypeError:
            problems.mistake(
                f"raftsim calls {kind.__name__}.{name}(), which takes other arguments. "
                f"Rename it, or write 'def {name}{METHODS[name]}'.")
    for name in needed:
        if not defines(kind, name):
            problems.mistake(
                f"{kind.__name__} lacks a method. Write 'def {name}{METHODS[name]}'.")


def declare(kind: Any) -> Json:  # checks the class, and returns the declaration
    if not (isinstance(kind, type) and issubclass(kind, Node)):
        problems.mistake("run() takes a class that is derived from raftsim.Node, and not "
                         "an object: write 'raftsim.run(MyNode)'.")
    check_methods(kind)
    names = features_of(kind)
    pipe.guesses += [f"{name}() was taken for a helper of {kind.__name__}, which uses "
                     f"self.{name}, and so was not tested"
                     for name in optional_calls(kind) if name not in calls_of(kind)]
    stem = kind.name or os.path.basename(problems.GLUE).removesuffix(".py")
    return {"name": re.sub("[^A-Za-z0-9.]", "-", stem).strip("-")[:32] or "python",
            "assumes": ["ticks", "late_messages"] + ["steady_clocks"] * kind.leases
            + ["commits_on_half"] * (kind.commits_on_half is True)
            + ["drops_requests"] * (kind.drops_requests is True)
            + ["members_at_commit"] * ("members_at_commit" in names),
            "features": ["snapshots"] * defines(kind, "snapshot")
            + [name for name in names
               if name in ("members", "joint", "transfer", "requests_at_any_node")],
            "screens_requests": "requests_at_any_node" not in names,
            "learners": "learners" in names,
            "service": calls_of(kind),
            "offers": ["snapshots", "reads", "members", "joint", "transfer"],
            "opaque_messages": True,
            "shows": ["role", "log", "commit"] + ["vote"] * kind.shows_vote,
            "shows_variables": True, "calls": True, "foresees": True,
            "watches": True, "debugs": True, "prints_stack": True, "marks_prints": True,
            "storage": "files", "election_timeout_us": timeouts_us(kind),
            "min_nodes": kind.min_nodes, "stays_alive": True,
            **({"forks": True} if forks.input else {}),
            "detects_damage": kind.detects_damage is True,
            "usual_commands": SOFT_MAX_COMMANDS,
            "usual_value_bytes": SOFT_MAX_VALUE_BYTES, **command_limit(kind),
            **({"max_nodes": kind.max_nodes} if kind.max_nodes else {})}
