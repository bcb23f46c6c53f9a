"""What the nodes were asked for, held against what their logs take: commands and
sessions of clients, and changes of the members.
"""

from typing import Dict, List, Optional, Set, Tuple

from second_opinion_applied import hold
from second_opinion_logs import Entry, Members, read_members

Place = Tuple[int, int]  # (term, index)

NON_MEMBER, LEARNER, VOTER = 0, 1, 2


def member_rank(members: Members, number: int) -> int:
    """Returns a node's standing. An old voter that is nothing else is on its way out."""
    if number in members.voters:
        return VOTER
    return LEARNER if number in members.learners else NON_MEMBER


def is_as_sent(logged: Entry, sent: Entry) -> bool:
    """A session's entry says how many sessions are kept, which no client
    decides."""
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
    def __init__(self) -> None:
        self.logged: Set[Place] = set()  # every entry that any log ever had
        self.accepted: Dict[Place, Entry] = {}  # as the client sent it
        self.latest: Optional[Place] = None  # accepted in this step
        # By node: the latest change that it accepted, and the term.
        self.changes: Dict[int, Tuple[int, Members]] = {}

    def take(self, number: int, record: dict) -> None:
        """Node `number` was asked for something, or not, and answered."""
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
        """Returns the entries that no log had before. What comes before an entry that is
        known is known, too, because Log Matching holds."""
        new = []
        for index in range(len(log), 0, -1):
            place = (log[index - 1].term, index)
            if place in self.logged:
                break
            new.append(place)
        self.logged.update(new)
        return new[::-1]

    def log(self, number: int, log: List[Entry]) -> None:
        """Clients asked for all that is new in the log of node `number`. What
        was accepted in this step is compared by answer()."""
        for place in self.new_places(log):
            entry = log[place[1] - 1]
            if entry.kind not in ("command", "session") or place == self.latest:
                continue
            hold(place in self.accepted and
                 is_as_sent(entry, self.accepted[place]), "exactly_once",
                 f"node {number} has a {entry.kind} at {place[1]} that no "
                 "client sent, or not so")

    def answer(self, number: int, log: List[Entry]) -> None:
        """What node `number` accepted in this step is in its log, or will
        be."""
        if self.latest is None or self.latest[1] > len(log):
            return
        term, index = self.latest
        hold(index > 0 and log[index - 1].term == term and
             is_as_sent(log[index - 1], self.accepted[self.latest]),
             "exactly_once", f"node {number} accepted a request as {index}, "
             "where its log has something else")

    def change(self, number: int, term: int, old: Members,
               new: Members) -> None:
        """Node `number`, leader of `term`, changes the members: each is what it
        was, or what was asked for, or on the way from one to the other. The old
        voters leave as the joint configuration says."""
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
