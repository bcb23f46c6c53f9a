"""A test node like compacting.py, whose Raft assigns its variables in random order.

Between two assignments it may take another lock, or wait for the disk. It holds its own
lock all the while, and saves everything at once, so each order is correct. The
environment variable DEFECT selects a similar order that is wrong.
"""

import os
import random
import threading

import raftsim  # noqa: F401
import compacting_raft
from compacting_raft import Compacting, Log
from threaded_raft import DEFECT


class AnyOrder(Compacting):
    def __init__(self, me, addresses):
        super().__init__(me, addresses)
        self.other_lock = threading.Lock()
        self.diary = open("diary", "ab")

    def hold_up(self):
        way = random.randrange(3)
        if way == 1:
            with self.other_lock:
                pass
        elif way == 2:
            try:
                os.fsync(self.diary.fileno())
            except OSError:
                os._exit(1)

    def change(self, **values):
        """Assigns the values. `base` and `entries` are those of the log."""
        names = list(values)
        random.shuffle(names)
        if DEFECT == "vote_saved_first" and "vote" in names:
            self.vote = values["vote"]
            self.save()
        for name in names:
            if name == "base":
                self.log.base, self.log.base_term = values[name]
            elif name == "entries":
                self.log.entries = values[name]
            else:
                setattr(self, name, values[name])
            self.hold_up()
        self.save()

    def see_term(self, term):
        if term > self.term and DEFECT == "role_changed_later":
            self.change(term=term, vote=None)
        elif term > self.term and DEFECT == "vote_cleared_later":
            self.change(term=term, role="follower")
            threading.Timer(0.5, self.clear_vote).start()
        elif term > self.term:
            self.change(term=term, vote=None, role="follower")

    def clear_vote(self):
        with self.lock:
            self.vote = None

    def campaign(self):
        self.change(role="candidate", term=self.term + 1, vote=self.me)
        self.votes = set()
        request = {"call": "vote", "term": self.term, "from": self.me,
                   "last": [self.term_at(len(self.log)), len(self.log)]}
        for peer in self.peers:
            threading.Thread(target=self.ask_for_vote, args=(peer, request)).start()
        self.count_vote(self.me)

    def compact(self):
        with self.lock:
            self.apply()
            self.image = dict(self.values)
            self.change(base=(self.commit, self.term_at(self.commit)),
                        entries=self.log[self.commit:])

    def on_append(self, request):
        """Lets the parent work on a copy of the log, and then makes its change."""
        log, commit, save = self.log, self.commit, self.save
        self.log, self.save = Log(log.base, log.base_term, log.entries), lambda *_: None
        ok = super().on_append(request)
        after, self.log, self.save = self.log, log, save
        commit, self.commit = self.commit, commit
        if (after.base, after.entries) == (log.base, log.entries):
            self.commit = commit
            return ok
        if after.base == log.base and random.randrange(2):
            log.entries = log.entries[:random.randint(0, len(log.entries))]
            if DEFECT == "truncation_saved_first":
                self.save()
            self.hold_up()
        self.change(base=(after.base, after.base_term), entries=after.entries,
                    commit=commit)
        return ok


compacting_raft.Compacting = AnyOrder
import compacting  # noqa: E402,F401
