"""Checks that each command, session and membership change in a log was requested.

This is a part of second_opinion.py, which checks the trace of a run without the
simulator's code. hold() raises an exception if a property is violated.
"""

from typing import Dict, List, Optional, Set, Tuple

from second_opinion_applied import hold
from second_opinion_logs import Entry, Members, read_members

Place = Tuple[int, int]  # (term, index)

NON_MEMBER, LEARNER, VOTER = 0, 1, 2


def member_rank(members: Members, number: int) -> int:
    """Returns VOTER, LEARNER or NON_MEMBER. A node that is only in the old half of a
    joint configuration counts as a non-member."""
    if number in members.voters:
        return VOTER
    return LEARNER if number in members.learners else NON_MEMBER


def is_as_sent(logged: Entry, sent: Entry) -> bool:
    """Returns whether a log entry matches a request. The payload of a session's entry is
    ignored, because the server chooses it."""
    if logged.kind != sent.kind:
        return False
    if sent.kind == "session":
        return True
    return (logged.session, logged.sequence) == (sent.session, sent.sequence) \
        and logged.payload in (None, sent.payload)


def read_request(cause: dict, term: int) -> Optional[Entry]:
    """Returns the entry that a client's request has to become."""
    if cause["kind"] == "session":
        return Entry(term, "session", None, 0, 0)
    if cause["kind"] == "proposal":
        return Entry(term, "command", bytes.fromhex(cause["command"]),
                     cause["session"], cause["sequence"])
    return None


class Requests:
    """The requests that nodes have accepted so far, and the checks against them."""

    def __init__(self) -> None:
        self.logged: Set[Place] = set()  # every entry that any log ever had
        self.accepted: Dict[Place, Entry] = {}  # as the client sent it
        self.latest: Optional[Place] = None  # accepted in this step
        # By node: the latest change that it accepted, and the term.
        self.changes: Dict[int, Tuple[int, Members]] = {}

    def take(self, number: int, record: dict) -> None:
        """Notes the request, if any, that node `number` accepted in a step's record."""
        self.latest = None
        for output in record["outputs"]:
            if output["kind"] != "accepted":
                continue
            term, index = output["place"]["term"], output["place"]["index"]
            request = read_request(record["cause"], term)
            if request is not None:
                self.latest = (term, index)
                self.accepted[self.latest] = request
            elif record["cause"]["kind"] == "change":
                members = read_members(record["cause"]["members"])
                self.changes[number] = (term, members)

    def new_places(self, log: List[Entry]) -> List[Place]:
        """Notes and returns the positions that no log had before. By Log Matching, all
        entries before a known one are known too."""
        new = []
        for index in range(len(log), 0, -1):
            place = (log[index - 1].term, index)
            if place in self.logged:
                break
            new.append(place)
        self.logged.update(new)
        return new[::-1]

    def log(self, number: int, log: List[Entry]) -> None:
        """Checks that clients requested each new command and session in the log of node
        `number`. answer() checks the one that was accepted in this step."""
        for place in self.new_places(log):
            entry = log[place[1] - 1]
            if entry.kind not in ("command", "session") or place == self.latest:
                continue
            hold(place in self.accepted and
                 is_as_sent(entry, self.accepted[place]), "exactly_once",
                 f"node {number} has a {entry.kind} at {place[1]} that no "
                 "client sent, or not so")

    def answer(self, number: int, log: List[Entry]) -> None:
        """Checks that the request accepted in this step is at its position in the log of
        node `number`, unless the log is still shorter."""
        if self.latest is None or self.latest[1] > len(log):
            return
        term, index = self.latest
        hold(index > 0 and log[index - 1].term == term and
             is_as_sent(log[index - 1], self.accepted[self.latest]),
             "exactly_once", f"node {number} accepted a request as {index}, "
             "where its log has something else")

    def change(self, number: int, term: int, old: Members,
               new: Members) -> None:
        """Checks a membership change by node `number`, the leader of `term`: each node's
        rank must lie between its old rank and the requested one. Leaving a joint
        configuration needs no request."""
        if old == new or (old.old_voters and not new.old_voters):
            return
        accepted_in, asked = self.changes.get(number, (0, old))
        hold(accepted_in == term, "one_change_at_a_time",
             f"node {number} changes the members, and nobody asked it to")
        everybody = old.all() | new.all() | asked.all()
        for other in everybody:
            ends = sorted([member_rank(old, other), member_rank(asked, other)])
            now = member_rank(new, other)
            fits = ends[0] <= now <= ends[1]
            if new.old_voters:
                fits = now == member_rank(asked, other)
            priorities = [dict(members.priorities).get(str(other))
                          for members in (new, old, asked)]
            hold(fits and (now == NON_MEMBER or priorities[0] in priorities[1:]),
                 "one_change_at_a_time",
                 f"node {number} changes node {other}, which nobody asked for")
