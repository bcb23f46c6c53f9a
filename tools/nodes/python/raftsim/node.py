"""The public API: Node, which the user subclasses to run a Raft under raftsim."""

import gc
import os
import sys
import types
from collections.abc import Collection, Iterable
from typing import Any, NamedTuple

from .addresses import Address
from .busy_loops import compile_file
from .problems import GLUE


class Refused(Exception):
    """write() raises it if the write can never take effect. raftsim checks that."""


class Members(NamedTuple):
    """A cluster configuration. raftsim passes lists of node numbers. In what entry()
    returns, a node may also have its name from node_id(), or its address."""

    voters: Collection[Any]
    learners: Collection[Any] = ()
    old_voters: Collection[Any] = ()  # the outgoing voters in joint consensus, or empty


class Add(NamedTuple):
    """entry() returns it for an entry that only names the node that becomes a voter."""

    node: Any


class Remove(NamedTuple):
    """entry() returns it for an entry that only names the member that leaves."""

    node: Any


class Node:
    """One server of the Raft. Each start of a node makes a new object, in a new process.

    Define election_timeout, start(), state(), entry(), and propose() or write().

    Beside write() and read(), it may define append(self, key, value), which adds the
    value to the end of what the key has, if anything, and delete(self, key). Both return
    what write() returns. read() then returns all values of the key in their order, in
    one text or in a list. Such a method is taken for a helper, and is not called, if its
    parameters have other names, or if the class uses self.append or self.delete.
    """

    # The Raft's shortest and longest election timeout, in seconds.
    election_timeout: tuple[float, float]

    name = ""  # the Raft's name in reports; by default the name of the user's file

    # The sizes of cluster that the Raft can run in. 'raftsim test' uses 1 to 9 nodes.
    # If the Raft needs an odd number, set both to 3.
    min_nodes = 1
    max_nodes: int | None = None

    # The most characters that the Raft takes in a command or a value; at least 14. With
    # None, 'raftsim test' sends up to 340, and 82,000 in one of its scenarios.
    max_command_length: int | None = None

    shows_vote = True  # False if state() cannot tell the vote, which is then not checked

    # True if read() relies on a lease. Tests then keep the monotonic clocks together.
    leases = False

    # True if the Raft commits on half of an even number of voters, such as two of four.
    # It still needs a majority to elect a leader, and during a change of the members.
    commits_on_half = False

    # True if the Raft drops requests on purpose even in a healthy cluster, and relies on
    # its clients to retry them.
    drops_requests = False

    # True if the Raft notices a flipped bit in its files, and then ends or repairs
    # itself. 'raftsim test' then also corrupts files, in its topic "corruption".
    detects_damage = False

    # What else to test: "members" with change(), and "transfer" with transfer(). Beside
    # "members", add "learners" and "joint" if the Raft has them, and "members_at_commit"
    # if a change takes effect only when its entry is committed. With
    # "requests_at_any_node", a node that does not lead gets both calls too, and has to
    # refuse them.
    features: Collection[str] = ()

    # These exceptions only end their thread or task. Any other uncaught one fails the
    # run. Set it to (Exception,) to tolerate all.
    tolerated: tuple[type[BaseException], ...] = (OSError, EOFError)

    # A recv() from TCP may return less than has arrived, in multiples of so many bytes.
    # 1 tests the framing hard, and 10**9 never splits.
    segment_size = 1448

    # Set before start(). Nodes are numbered from 1.
    me: int  # this node's number
    nodes: list[int]  # the numbers of all nodes
    peers: list[int]  # all but this one
    members: Members  # with the feature "members": the initial ones, at every start
    first_start: bool  # True at the node's first start in a run, with an empty disk

    script: Any  # the module of the script that run_script() runs

    def start(self) -> Any:
        """Starts the server, as its main program does. May block for ever, or be
        'async def'."""
        raise NotImplementedError

    def state(self) -> tuple[Any, int, Any, Iterable[Any], int] | None:
        """Returns the role, the term, the vote, the log and the number of committed
        entries, or None while the Raft has yet to load them."""
        raise NotImplementedError

    def entry(self, entry: Any) -> tuple[int, Any]:
        """Returns the term of a log element, and anything that contains its command. For
        a change of the members, the second value is a Members, an Add or a Remove."""
        raise NotImplementedError

    def propose(self, command: str) -> Any:
        """Gives a command to this node, which leads. May block, raise an exception, or
        be 'async def'."""
        raise NotImplementedError

    def write(self, key: str, value: str) -> Any:
        """Sends a client's write to this node, whatever its role, once. Returns True if
        the server answers OK. After False, None or an exception, the write may still
        take effect. May block, or be 'async def'."""
        raise NotImplementedError

    def read(self, key: str) -> Any:
        """Sends a client's read to this node, whatever its role. Returns the value, or
        "" if the server says that the key has none, and raises an exception if the
        server gives no such answer. May block, or be 'async def'."""
        raise NotImplementedError

    def snapshot(self) -> tuple[int, int]:
        """Returns how many entries come before the log in state(), and the term of the
        last of them. It is called right after state(), and must only read."""
        return 0, 0

    def compact(self) -> Any:
        """Takes a snapshot of what is applied. May do nothing, block, or be
        'async def'."""

    def change(self, wanted: Members) -> Any:
        """Asks this node, which leads, for one step towards these members. Without
        "joint", at most one voter differs. False or an exception refuses. The call is
        repeated until the log has the members, so the Raft has to refuse a change that
        is too early. May block, or be 'async def'."""
        raise NotImplementedError

    def transfer(self, to: int) -> Any:
        """Asks this node, which leads, to transfer its leadership to another voter, or
        to any if `to` is 0. False or an exception refuses. May block, or be
        'async def'."""
        raise NotImplementedError

    def address(self, node: int) -> Address | list[Address]:
        """Returns the host and port on which a node listens, or a list of several. Any
        host name works."""
        return "127.0.0.1", 9000 + node

    def node_id(self, node: int) -> Any:
        """Returns the Raft's name for a node in its vote, such as node - 1. Addresses
        like "host:port", (host, port) and "http://host:port" work without it."""
        return node

    def run_script(self, path: str, *arguments: object) -> None:
        """Does what 'python3 PATH ARGUMENTS' does. Its globals are in self.script."""
        near_glue = os.path.join(os.path.dirname(GLUE), path)
        path = os.path.abspath(near_glue if os.path.exists(near_glue) else path)
        self.script = sys.modules["__main__"] = types.ModuleType("__main__")
        self.script.__file__ = path
        sys.argv = [path, *map(str, arguments)]
        sys.path.insert(0, os.path.dirname(path))
        exec(compile_file(path), vars(self.script))

    def find(self, class_name: str) -> Any:
        """Returns the object of the class with that name, for state() and propose(): one
        that a constructor never returns, or that is a local variable of main()."""
        found = vars(self).setdefault("_found", {})
        if class_name not in found:
            for thing in gc.get_objects():
                if type(thing).__name__ == class_name and thing is not self:
                    found[class_name] = thing
        if class_name not in found:
            raise LookupError(f"there is no object of a class {class_name}")
        return found[class_name]


def defines(kind: type[Node], method: str) -> bool:  # whether `kind` overrides `method`
    return getattr(kind, method) is not getattr(Node, method)
