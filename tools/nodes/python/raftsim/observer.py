"""Reads the Raft's state through the user's subclass of Node, for raftsim's checks.

It converts the results of state(), entry() and snapshot(), and diagnoses wrong ones.
"""

import enum
import functools
import operator
import re
from collections.abc import Collection
from typing import Any, NoReturn

from . import problems
from .addresses import addresses
from .node import Add, Members, Node, Remove, defines
from .pipe import Json, pipe
from .scheduler import scheduler

# The Raft gets each command as a token: the text "cmd" + its bytes in hex + "x". This
# finds one, and captures the hex. It takes 64 digits at once, which is faster.
COMMAND = re.compile("cmd((?:[0-9a-f]{64})*(?:[0-9a-f]{2}){0,31})x")

NO_VOTE_TEXTS = "None", "-1", "0", "", "False", "null"  # str(vote) for no vote
STATE_USAGE = "return role, term, vote, log, number_of_committed_entries"  # for errors


def token_of(command: str) -> str:  # `command` is in hex
    return f"cmd{command}x"


@functools.lru_cache(maxsize=64)
def command_in_text(text: str) -> str | None:  # the hex of its first token, or None
    found = COMMAND.search(text)
    return found[1] if found else None


def command_in(content: Any, depth: int = 3) -> str | None:
    """Returns the hex digits of the first token in an entry's content, or None. It opens
    `depth` levels of lists, tuples and dicts, and searches the repr() of the rest."""
    kind = type(content)
    if kind is str:
        return command_in_text(content)
    if not depth or kind not in (list, tuple, dict):
        found = COMMAND.search(content if isinstance(content, str) else repr(content))
        return found[1] if found else None
    for part in content.items() if kind is dict else content:
        if (command := command_in(part, depth - 1)) is not None:
            return command
    return None


def common_length(a: list[Any], b: list[Any]) -> int:
    """Returns the length of the prefix that both lists share."""
    size = min(len(a), len(b))
    if (a if len(a) == size else a[:size]) == (b if len(b) == size else b[:size]):
        return size
    return next(i for i in range(size) if a[i] != b[i])


def role_named(value: Any) -> str | None:
    """Returns the Raft role that a text, Enum member, class or object names, or None."""
    if isinstance(value, enum.Enum):
        name = value._name_
    elif isinstance(value, str):
        name = value
    else:
        name = (value if isinstance(value, type) else type(value)).__name__
    return role_in(name)


@functools.cache
def role_in(name: str) -> str | None:  # asks raftsim which role a name means, if any
    return next(iter(pipe.ask("role", name)), None)


class Observer:  # holds the last reported state, and puts changes in each output
    def __init__(self, node: Node) -> None:
        self.node = node
        self.compacts = defines(type(node), "snapshot")  # whether it takes snapshots
        self.has_members = False  # whether Node.features has "members"
        self.routes = dict(addresses.routes)  # the node for each (IP address, port)
        # The node for each str() of a vote, such as "host:9001"; 0: no vote.
        self.votes: dict[str, int | None] = dict.fromkeys(NO_VOTE_TEXTS, 0)
        self.votes.update((str(node.node_id(other)), other) for other in node.nodes)
        # The state that was last reported to raftsim.
        self.role, self.term, self.vote, self.commit = "follower", 0, 0, 0
        self.snapshot = (0, 0)  # the index and term of the entry before `log`
        self.log: list[Json] = []  # the entries after `snapshot`, as raftsim got them
        self.elements: list[Any] = []  # the Raft's own entries, from which `log` was made
        # The last whole log before the first snapshot, and its commit index.
        self.uncompacted: tuple[list[Json], int] = [], 0
        # Whether any entry has held a command; whether check_numbering() is finished.
        self.has_seen_command = self.is_numbering_checked = False
        self.no_vote = "None"  # str() of the vote that the Raft had in term 0
        # The kinds of value, such as "vote", read without error since the node's start.
        self.shown: set[str] = set()

    def names_of_addresses(self) -> dict[str, int | None]:
        """Returns the node for each text of an address; None if several nodes have it."""
        names: dict[str, int | None] = {}
        for (ip, port), node in self.routes.items():
            for host in [ip, *(name for name, its in addresses.ips.items() if its == ip)]:
                for name in (host, str(port), f"{host}:{port}", f"http://{host}:{port}",
                             f"http://{host}:{port}/", str([host, port]),
                             str((host, port))):
                    names[name] = node if names.get(name, node) == node else None
        return names

    def is_untried(self, what: str) -> bool:
        """Tells whether the user's file has yet to show a "state", "vote", "leader",
        "entry", "command" or "snapshot". A log proves that an election was read."""
        return (self.node.first_start and what not in self.shown
                and not (what in ("vote", "leader") and self.last_index()))

    def last_index(self) -> int:
        return self.snapshot[0] + len(self.log)

    def may_be_in_first_election(self) -> bool:
        return self.is_untried("leader") and self.vote in (0, self.node.me)

    def refuse(self, is_first: bool, problem: str, advice: str,
               later: str = "") -> NoReturn:
        """Fails the run for an unreadable value, with the text `later` or `problem`. If
        it `is_first` of its kind, the user's file may be blamed, with `advice`."""
        if is_first:
            problems.suspect("commands", f"{problem}{advice and '. '}{advice}")
        problems.invalid(later or problem)

    def refuse_error(self, is_first: bool, call: str, error: Exception,
                     advice: str = "") -> NoReturn:
        problems.show(error)
        is_typo = isinstance(error, NameError) and problems.is_in_glue(error)
        self.refuse(is_first or is_typo, problems.text_of(call, error), advice)

    def whole_number(self, value: Any, kind: str, what: str, advice: str,
                     later: str) -> int:
        """Returns `value` as an int >= 0, or ends the run. `later` begins that error."""
        try:
            if operator.index(value) >= 0:
                return operator.index(value)
            problem = f"{what} is {value}"
        except TypeError:
            problem, advice = f"{what} is {value!r:.80}, but must be an int.", ""
        self.refuse(self.is_untried(kind), problem, advice, f"{later} {value!r:.80}")

    def change_of(self, name: str, before: int) -> str:
        if "state" not in self.shown:
            return f"it restarted with the {name}"
        return f"its {name} went from {before} to"

    def elements_of(self, log: Any) -> list[Any]:
        try:
            if not isinstance(log, (dict, str)):
                return list(log)
        except Exception:  # such as a class that has an index, but no end
            pass
        self.refuse(self.is_untried("state"), f"the log in state() is {log!r:.80}",
                    "Return a list of its entries, in order.")

    def role_of(self, value: Any) -> str:
        role = role_in(value) if type(value) is str else role_named(value)
        if role is None:
            self.refuse(
                self.is_untried("state")
                or value is not None and self.may_be_in_first_election(),
                f"the role in state() is {value!r:.80}",
                "Return 'follower', 'candidate' or 'leader', as in "
                "('follower', 'candidate', 'leader')[raft.role].")
        self.shown.add(role)
        return role

    def node_named(self, value: Any) -> int | None:
        if self.votes.get(str(value)) is None:
            self.votes = self.names_of_addresses() | self.votes
        return self.votes.get(str(value))

    def member_of(self, value: Any) -> int:
        """Returns its node number. An int is one, unless node_id() gives ints."""
        node = self.node_named(value)
        if node is None and type(value) is int and value in self.node.nodes and (
                type(self.node.node_id(value)) is not int):
            node = value
        if not node:
            self.refuse_members(f"{value!r:.80} as a member, which names no node",
                                "Define node_id(self, node) to return what your Raft "
                                "calls node 1, 2, ...")
        return node

    def refuse_members(self, what: str, advice: str) -> NoReturn:
        problems.suspect("remove", f"entry() returned {what}. {advice}")
        problems.invalid(f"entry() returned {what}")

    def members_of(self, change: Members | Add | Remove) -> Json:
        if not self.has_members:
            problems.mistake(f"entry() returned {change!r:.80}, so add 'members' to "
                             f"{type(self.node).__name__}.features.")
        if not isinstance(change, Members):
            kind = "add" if isinstance(change, Add) else "remove"
            return {kind: self.member_of(change.node)}
        if not all(isinstance(nodes, Collection) and not isinstance(nodes, (str, bytes))
                   for nodes in change) or not change.voters:
            self.refuse_members(f"{change!r:.120}", "Give lists of nodes, with at least "
                                "one voter, as in raftsim.Members([1, 2, 3]).")
        return {"members": {key: sorted(map(self.member_of, nodes))
                            for key, nodes in change._asdict().items()}}

    def vote_of(self, value: Any) -> int:
        vote = self.votes.get(str(value)) if self.node.shows_vote else 0
        if vote is None:
            vote = self.node_named(value)
        if vote is None:
            self.refuse(
                self.is_untried("vote"),
                f"the vote in state() is {value!r:.80}, which names no node",
                "Define node_id(self, node) to return what your Raft calls node 1, 2, "
                "...")
        if vote:
            self.shown.add("vote")
        return vote

    def entry_of(self, element: Any) -> Json:
        try:
            pair = self.node.entry(element)
        except Exception as error:
            self.refuse_error(
                self.is_untried("command"), f"entry({element!r:.80})", error,
                "If that is a placeholder, leave it out in state(): log[1:].")
        if not isinstance(pair, (tuple, list)) or len(pair) != 2:
            self.refuse(self.is_untried("command"), f"entry() returned {pair!r:.80}",
                        "Write: return term, command")
        term, content = pair
        if type(term) is not int or term < 0:
            term = self.whole_number(term, "entry", "the term from entry()",
                                     "Leave a placeholder out in state(): log[1:].",
                                     "its log has an entry of term")
        if term == 0:
            self.refuse(
                self.is_untried("entry"),
                f"the log in state() has an entry of term 0: {element!r:.80}",
                "If that is a placeholder, leave it out: log[1:]. If your first leader "
                "has term 0, add 1 to the terms in state() and entry().")
        self.shown.add("entry")
        if isinstance(content, (Members, Add, Remove)):
            return {"term": term, **self.members_of(content)}
        command = command_in(content)
        if command is None:
            return {"term": term}
        self.has_seen_command = True
        self.shown.add("command")
        return {"term": term, "command": command}

    def read_snapshot(self) -> tuple[int, int]:
        """Returns what snapshot() says. Before the first one, its term does not count."""
        is_mistake = self.is_untried("state")
        try:
            index, term = self.node.snapshot()
        except Exception as error:
            self.refuse_error(is_mistake, "snapshot()", error,
                              "Write: return last_included_index, last_included_term")
        index = self.whole_number(
            index, "state", "the index from snapshot()", "It is the number of entries "
            "before the log. If your indexes begin at 0, add 1.", "its snapshot ends at")
        if scheduler.unfinished and term in (None, -1):  # it may be set after the index
            term = 0
        return index, index and self.whole_number(
            term, "entry", "the term from snapshot()", "Terms begin at 0: add 1.",
            "its snapshot has the term")

    def check_counting(self, index: int) -> None:
        """Compares the log after the first snapshot with the one before. If it is off by
        one, or whole, that may be a mistake in counting."""
        def begins_after(count: int) -> bool:
            return self.log[:len(log) - count] == log[count:]

        log, commit = self.uncompacted
        for count in 0, index - 1, index + 1:
            if max(count, index) <= commit and begins_after(count) and (
                    not begins_after(index) or count < index
                    and any("command" in entry for entry in log[count:index])):
                problems.suspect(
                    "snapshots",
                    f"snapshot() says that {index} entries come before the "
                    f"log in state(), but that has lost {count}. If your indexes "
                    "begin at 0, add 1. Leave a placeholder and older entries out of "
                    "the log.")

    def follow_first_snapshot(self) -> None:
        """The log and the index may change in different steps, so they are compared only
        when the node is at rest."""
        log, index = self.uncompacted[0], self.snapshot[0]
        if index and not scheduler.unfinished:
            self.check_counting(index)
            self.shown.add("snapshot")
        elif not index and (not scheduler.unfinished or self.log[:len(log)] == log):
            self.uncompacted = self.log[:], min(self.commit, len(self.log))

    def read_log(self, elements: list[Any], may_compact: bool, output: Json) -> None:
        """Puts the change of the log in the output: after a new snapshot, all of it."""
        if self.compacts and (snapshot := self.read_snapshot()) != self.snapshot:
            output["snapshot"] = {"index": snapshot[0], "term": snapshot[1]}
            self.snapshot, self.log, self.elements = snapshot, [], []
        committed = max(self.commit - self.snapshot[0], 0)
        is_same = self.elements == elements
        same = len(elements) if is_same else common_length(self.elements, elements)
        # An element that was changed in place still equals itself.
        if committed < same and not isinstance(elements[same - 1], tuple):
            for i in {committed, same - 1}:
                if self.entry_of(elements[i]) != self.log[i]:
                    same, is_same = 0, False
        if is_same and same:
            self.elements = elements
            return
        tail = [self.entry_of(element) for element in elements[same:]]
        first = same + common_length(self.log[same:], tail)
        if first == 0 and self.commit > 1 and not self.compacts:
            self.check_compaction(tail, may_compact)
        if first < len(self.log) or "snapshot" in output:
            output["truncate"] = self.snapshot[0] + first + 1
        self.log[same:], self.elements = tail, elements
        if first < len(self.log):
            output["append"] = self.log[first:]

    def check_compaction(self, new: list[Json], may_compact: bool) -> None:
        """Ends the run if the log `new` seems compacted, without a snapshot()."""
        may_be_all = may_compact and not new
        for dropped in range(1, min(self.commit, len(self.log)) + 1):
            rest = self.log[dropped:]
            if new[:len(rest)] == rest and (rest or may_be_all and dropped >= 5):
                problems.suspect(
                    "snapshots", f"the log in state() has lost its first {dropped} "
                    "entries, as by a snapshot. Define snapshot(self) to return the "
                    "index and term of the last entry that is gone. If your Raft takes "
                    "no snapshots, it has a defect: it drops committed entries.")
                problems.invalid("its log has lost its first entries, which were "
                                 "committed. That is a defect, unless it is a snapshot: "
                                 "then define snapshot(self)")

    def has_changed(self) -> bool:  # whether role, term or vote differ from the last
        state: Any = self.node.state()
        return (self.role_of(state[0]), state[1], self.vote_of(state[2])) != (
            self.role, self.term, self.vote)

    def update(self, state: Any, sent_to: set[int], output: Json) -> None:
        """Takes what state() has returned, and puts changes of the log in the output."""
        if not isinstance(state, (tuple, list)) or len(state) != 5:
            self.refuse(self.is_untried("state"), f"state() returned {state!r:.80}",
                        f"Write: {STATE_USAGE}")
        role, term, name, log, commit = state
        role, vote = self.role_of(role), self.vote_of(name)
        if type(term) is not int or term < 0:
            term = self.whole_number(term, "state", "the term in state()",
                                     "Terms begin at 0: add 1, also in entry().",
                                     self.change_of("term", self.term))
        if type(commit) is not int or commit < 0:
            commit = self.whole_number(
                commit, "state", "the last value of state()",
                "It is the number of committed entries, and so begins at 0. If your "
                "indexes begin at 0, add 1.", self.change_of("commit index", self.commit))
        # A follower that answers, and commits nothing, has no reason for a snapshot.
        may_compact = role == "leader" or commit > self.commit or not sent_to
        self.read_log(self.elements_of(log), may_compact, output)
        if self.term <= 1 and self.node.first_start:
            if term == 0 and commit > 0 and not self.log and self.is_untried("state"):
                problems.suspect(
                    "commands", f"state() says that {commit} entries are committed in an "
                    f"empty log. Subtract {commit} from its last value.")
            self.check_numbering(role, term, name, vote, sent_to)
        self.role, self.term, self.vote, self.commit = role, term, vote, commit
        self.shown.add("state")
        if self.compacts and self.is_untried("snapshot"):
            self.follow_first_snapshot()

    def report(self, output: Json) -> None:
        output["role"], output["term"] = self.role, self.term
        output["commit"] = self.commit
        if self.node.shows_vote:
            output["vote"] = self.vote
        if scheduler.unfinished:
            output["unfinished"] = True

    def check_numbering(self, role: str, term: int, name: Any, vote: int,
                        sent_to: set[int]) -> None:
        """Checks that a node which begins term 1 votes for itself. One that has followed
        or voted in that term may call itself a candidate before it raises the term."""
        if term == 0:
            self.no_vote = str(name)
        if term != 1 or self.is_numbering_checked:
            return
        begins = role == "candidate" != self.role and self.term == 0
        has_voted = vote == self.node.me or sent_to == {vote} and not begins
        # A later vote for another node is the Raft's own fault.
        self.is_numbering_checked = has_voted or not scheduler.unfinished
        if (role == "candidate" and not has_voted and not scheduler.unfinished
                and str(name) != self.no_vote and (vote or str(name) == "0")):
            problems.suspect(
                "commands", f"node {self.node.me} campaigns, and its vote in state() is "
                f"{name!r:.80}. raftsim numbers nodes from 1. Define node_id(self, node) "
                "to return what your Raft calls them, such as node - 1.")
