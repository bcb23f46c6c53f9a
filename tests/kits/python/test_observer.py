"""Tests observer.py, which converts what a user's state() and entry() return."""

import collections
import copy
import enum

from kit import Table, finding, mistake, module

observer = module("observer")
addresses = module("addresses").addresses
scheduler = module("scheduler").scheduler

A, B, NO_OP, C = [1, "cmd0ax"], [1, "cmd0bx"], [2, None], [2, "cmd0cx"]
LONG = [[1, f"cmd{i:02x}x"] for i in range(8)]


class Node(module("node").Node):
    me, nodes, first_start = 2, [1, 2, 3], True

    def entry(self, entry):
        return entry[0], entry[1]


def step(role="follower", term=1, vote=None, log=(), commit=0, sent_to=(), busy=False):
    """Returns a step that ends in this state. The node has written to the nodes `sent_to`
    in it. If it is `busy`, a thread is in the middle of a change."""
    return {"state": (role, term, vote, log, commit), "sent_to": set(sent_to),
            "busy": busy}


FRESH = step(term=0)
ELECTED = [FRESH, step(vote=1), step(vote=1, log=[A, B], commit=2)]


def make_observer(**attributes):
    """Returns an observer of node 2, whose class has these attributes."""
    node = type("Mine", (Node,), attributes)()
    addresses.begin(2, {other: node.address(other) for other in node.nodes})
    return observer.Observer(node)


def output_after(reader, steps):
    """Returns the output of the last step."""
    for each in steps:
        output = {}
        scheduler.unfinished = int(each["busy"])
        reader.update(each["state"], each["sent_to"], output)
        reader.report(output)
    return output


class Role(enum.IntEnum):
    FOLLOWER = 0
    CANDIDATE = 1


class LeaderState:
    pass


class Roles(Table):
    ROWS = {
        "a word": ("Follower", "follower"),
        "a member of an Enum": (Role.CANDIDATE, "candidate"),
        "a class": (LeaderState, "leader"),
        "an object": (LeaderState(), "leader"),
        "a number": (0, mistake(
            "the role in state() is 0. Return 'follower', 'candidate' or 'leader', as "
            "in ('follower', 'candidate', 'leader')[raft.role].")),
    }

    def run_row(self, value):
        return make_observer().role_of(value)


def by_name(self, node):
    return f"node{node}", 8000


class Votes(Table):
    ROWS = {
        "a number": ({}, 3, 3),
        "a number as text": ({}, "3", 3),
        "none": ({}, None, 0),
        "-1": ({}, -1, 0),
        "a port": ({}, 9003, 3),
        "a host and a port": ({}, "127.0.0.1:9001", 1),
        "localhost for 127.0.0.1": ({}, "localhost:9001", 1),
        "a pair": ({}, ("127.0.0.1", 9001), 1),
        "a pair that has been JSON": ({}, ["127.0.0.1", 9001], 1),
        "a URL": ({}, "http://127.0.0.1:9003/", 3),
        "a host of its own": ({"address": by_name}, "node1", 1),
        "the IP address of such a host": ({"address": by_name}, "10.99.0.1:8000", 1),
        "a host that all nodes have": ({}, "127.0.0.1", mistake("the vote in state()")),
        "a port that all nodes have": (
            {"address": by_name}, 8000, mistake("the vote in state()")),
        "nodes that count from 0": ({"node_id": lambda _, node: node - 1}, 0, 1),
        "a name": ({"node_id": lambda _, node: f"n{node}"}, "n3", 3),
        "a name that is not declared": ({}, "n3", mistake(
            "the vote in state() is 'n3', which names no node. Define node_id(self, "
            "node) to return what your Raft calls node 1, 2, ...")),
        "a vote that is not shown": ({"shows_vote": False}, "anything", 0),
    }

    def run_row(self, attributes, value):
        return make_observer(**attributes).vote_of(value)


class Entries(Table):
    ROWS = {
        "a command": ((3, "cmd0ax"), {"term": 3, "command": "0a"}),
        "an empty command": ((3, "cmdx"), {"term": 3, "command": ""}),
        "a command in a text": ((3, "SET k cmd0ax"), {"term": 3, "command": "0a"}),
        "a command in bytes": ((3, b"\x80cmd0ax."), {"term": 3, "command": "0a"}),
        "a command in a dict": ((3, {"cmd": "cmd0ax"}), {"term": 3, "command": "0a"}),
        "a command deep in lists": ((3, [[[["cmd0ax"]]]]), {"term": 3, "command": "0a"}),
        "a long command": ((3, ["k", f"cmd{'0a' * 99}x"]),
                           {"term": 3, "command": "0a" * 99}),
        "an odd number of digits": ((3, f"cmd{'a' * 129}x"), {"term": 3}),
        "a similar word": ((3, "cmdexec cmd0bx"), {"term": 3, "command": "0b"}),
        "an entry of the Raft's own": ((3, None), {"term": 3}),
        "no pair": ((3,), mistake("entry() returned (3,). Write: return term, command")),
        "a term as text": (("3", None), mistake(
            "the term from entry() is '3', but must be an int.")),
        "a placeholder": ((0, None), mistake(
            "the log in state() has an entry of term 0: (0, None). If that is a "
            "placeholder, leave it out: log[1:]. If your first leader has term 0, add 1 "
            "to the terms in state() and entry().")),
    }

    def run_row(self, pair):
        return make_observer(entry=lambda _, element: element).entry_of(pair)


def short(output):
    """Returns the changes of the log: where it is cut, and each new command or term."""
    return output.get("truncate"), [
        entry.get("command", entry["term"]) for entry in output.get("append", [])]


LOST = ("the log in state() has lost its first {} entries, as by a snapshot. Define "
        "snapshot(self) to return the index and term of the last entry that is gone. "
        "If your Raft takes no snapshots, it has a defect: it drops committed entries.")


class Logs(Table):
    ROWS = {
        "it grows": (step(log=[A]), step(log=[A, B, NO_OP]), (None, ["0b", 2])),
        "it stays": (step(log=[A, B]), step(log=copy.deepcopy([A, B])), (None, [])),
        "it is cut": (step(log=[A, B]), step(log=[A]), (2, [])),
        "its end is replaced": (step(log=[A, B]), step(log=[A, C]), (2, ["0c"])),
        "a committed entry is replaced": (
            step(log=[A, B, C], commit=3), step(log=[A, NO_OP, C]), (2, [2, "0c"])),
        "an element changes, and its entry does not": (
            step(log=[A + ["new"], B]), step(log=[A + ["done"], B]), (None, [])),
        "a deque": (step(), step(log=collections.deque([A])), (None, ["0a"])),
        "the values of a dict": (step(), step(log={1: A}.values()), (None, ["0a"])),
        "a dict": (step(log={1: A}), mistake(
            "the log in state() is {1: [1, 'cmd0ax']}. Return a list of its entries")),
        "a snapshot takes its start": (
            step(log=LONG, commit=6), step(log=LONG[4:], commit=6),
            mistake(LOST.format(4))),
        "a leader's snapshot takes all of it": (
            step(log=LONG, commit=8), step("leader", log=[], commit=8, sent_to=[1]),
            mistake(LOST.format(8))),
        "a follower drops it as it answers": (
            step(log=LONG, commit=8), step(log=[], commit=8, sent_to=[1]), (1, [])),
        "it loses entries that are not committed": (
            step(log=LONG, commit=2), step(log=LONG[7:], commit=2), (1, ["07"])),
    }

    def run_row(self, *steps):
        return short(output_after(make_observer(), steps))


def after(index, term=1, **state):
    """Returns a step whose log comes after a snapshot."""
    return step(**state) | {"snapshot": (index, term)}


WHOLE = after(0, -1, log=LONG, commit=6)
SHIFTED = ("snapshot() says that 4 entries come before the log in state(), but that has "
           "lost {}. If your indexes begin at 0, add 1.")


class Snapshots(Table):
    """A row has steps, and then the expected snapshot index and change of the log."""

    ROWS = {
        "its own": (WHOLE, after(6, log=LONG[6:] + [C], commit=6),
                    (6, 7, ["06", "07", "0c"])),
        "the log goes on": (WHOLE, after(4, log=LONG[4:], commit=6),
                            after(4, log=LONG[4:7] + [C], commit=7), (None, 8, ["0c"])),
        "a leader's": (WHOLE, after(20, 2, log=[C], commit=20), (20, 21, ["0c"])),
        "it is recovered": (after(20, 2, log=[C]), (20, 21, ["0c"])),
        "the log is cut first": (
            WHOLE, after(0, log=LONG[6:], commit=6, busy=True), (None, 1, ["06", "07"])),
        "and its index follows": (
            WHOLE, after(0, log=LONG[6:], commit=6, busy=True),
            after(6, log=LONG[6:], commit=6), (6, 7, ["06", "07"])),
        "the index is set first": (
            after(0, log=[A], commit=1), after(1, log=[A], commit=1, busy=True),
            (1, 2, ["0a"])),
        "indexes from 0": (WHOLE, after(4, log=LONG[5:], commit=6),
                           mistake(SHIFTED.format(5))),
        "a placeholder": (WHOLE, after(4, log=LONG[3:], commit=6),
                          mistake(SHIFTED.format(3))),
        "the whole log": (WHOLE, after(4, log=LONG, commit=6),
                          mistake(SHIFTED.format(0))),
        "no snapshot is -1": (after(-1), mistake("the index from snapshot() is -1.")),
        "the whole log, after the snapshot is saved": (
            WHOLE, after(4, log=LONG, commit=6, busy=True), after(4, log=LONG, commit=6),
            mistake(SHIFTED.format(0))),
        "the index follows a cut that leaves most entries": (
            WHOLE, after(0, log=LONG[2:], commit=6, busy=True),
            after(2, log=LONG[2:], commit=6), (2, 3, [f"0{i}" for i in range(2, 8)])),
        "the term is set last": (
            WHOLE, after(6, -1, log=LONG[6:], commit=6, busy=True),
            after(6, log=LONG[6:], commit=6), (6, 7, ["06", "07"])),
        "the term is never set": (WHOLE, after(6, -1, log=LONG[6:], commit=6),
                                  finding("its snapshot has the term -1")),
    }

    def run_row(self, *steps):
        positions = (each["snapshot"] for each in steps)
        reader = make_observer(snapshot=lambda _: next(positions))
        output = output_after(reader, steps)
        return output.get("snapshot", {}).get("index"), *short(output)


class ChangesInPlace(Table):
    ROWS = {"the last entry": (3, (4, ["ff"])),
            "the first entry that is not committed": (1, (2, ["ff", 2, "0c"]))}

    def run_row(self, position):
        reader, log = make_observer(), copy.deepcopy([A, B, NO_OP, C])
        output_after(reader, [step(log=log, commit=1)])
        log[position][1] = "cmdffx"
        return short(output_after(reader, [step(log=log, commit=1)]))


class Mistakes(Table):
    """A value that was never right is a mistake in the user's file."""

    ROWS = {
        "too few values": (step() | {"state": ("follower", 0, None, [])}, mistake(
            "state() returned ('follower', 0, None, []). Write: return role, term, vote, "
            "log, number_of_committed_entries")),
        "terms from -1": (step(term=-1), mistake(
            "the term in state() is -1. Terms begin at 0: add 1, also in entry().")),
        "a commit index from -1": (step(commit=-1), mistake(
            "the last value of state() is -1. It is the number of committed entries, and "
            "so begins at 0. If your indexes begin at 0, add 1.")),
        "a commit index from 1": (step(term=0, commit=1), mistake(
            "state() says that 1 entries are committed in an empty log. Subtract 1 from "
            "its last value.")),
        "nodes from 0": (FRESH, step("candidate", vote=1), mistake(
            "node 2 campaigns, and its vote in state() is 1. raftsim numbers nodes from "
            "1. Define node_id(self, node) to return what your Raft calls them, such as "
            "node - 1.")),
        "a candidate that notes no vote is no mistake": (FRESH, step("candidate"), 0),
        "nor one whose number for no vote is 0": (
            step(term=0, vote=0), step("candidate", vote=0), 0),
        "nor a candidate that later votes for a rival": (
            FRESH, step("candidate", vote=2), step("candidate", vote=1, sent_to=[1]), 1),
        "a name for the leader that shows only after an election": (
            FRESH, step("candidate", vote=2), step("primary", vote=2),
            mistake("the role in state() is 'primary'")),
    }

    def run_row(self, *steps):
        return output_after(make_observer(), steps)["vote"]


class Findings(Table):
    """A value that goes wrong after it was right is a finding: a defect of the Raft."""

    ROWS = {
        "the commit index": (
            step(log=[A, B], commit=-1), finding("its commit index went from 2 to -1")),
        "the term": (step(term=None), finding("its term went from 1 to None")),
        "the vote": (
            step(vote=7), finding("the vote in state() is 7, which names no node")),
        "the role": (step("zombie"), finding("the role in state() is 'zombie'")),
        "the log": (step(log=None), finding("the log in state() is None")),
        "the term of an entry": (step(log=[A, B, [0, None]]), finding(
            "the log in state() has an entry of term 0: [0, None]")),
        "an entry": (step(log=[A, B, None]), finding("entry(None) raised TypeError")),
    }

    def run_row(self, last):
        return output_after(make_observer(), [*ELECTED, last])


class Restarts(Table):
    """After a restart, even a wrong first value is a finding, and not a mistake."""

    ROWS = {"a term as text": (step(term="1"), finding("it restarted with the term '1'")),
            "an unknown vote": (step(vote="n3"), finding("the vote in state() is 'n3'")),
            "a placeholder": (step(log=[[0, None]]), finding("the log in state() has"))}

    def run_row(self, first):
        return output_after(make_observer(first_start=False), [first])
