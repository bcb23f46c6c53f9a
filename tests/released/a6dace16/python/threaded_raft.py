"""A Raft as people write it: threads, one lock, TCP, and a file with fsync.

It knows nothing of raftsim. The environment variable DEFECT plants one defect.
"""

import json
import os
import random
import socket
import threading
import time

DEFECT = os.environ.get("DEFECT")
ELECTION_TIMEOUT = 1.5, 3.0
HEARTBEAT = 0.5
CALL_TIMEOUT = 3.0


class Storage:
    """One record a line: the term, the vote, and the log from an index on."""

    def __init__(self, path):
        self.term, self.vote, self.log = 0, None, []
        if os.path.exists(path):
            with open(path) as file:
                for line in file:
                    self.term, self.vote, kept, entries = json.loads(line)
                    self.log[kept:] = entries
        self.file = open(path, "a")

    def save(self, term, vote, kept, entries):
        if DEFECT == "forgotten_vote":
            vote = None
        self.file.write(json.dumps([term, vote, kept, entries]) + "\n")
        self.file.flush()
        if DEFECT != "no_fsync":
            os.fsync(self.file.fileno())


class Connection:
    """Calls to one peer, one at a time. None is the answer to a call that failed."""

    def __init__(self, address):
        self.address, self.file = address, None

    def call(self, request):
        try:
            if self.file is None:
                with socket.create_connection(self.address, CALL_TIMEOUT) as new:
                    self.file = new.makefile("rwb")
            self.file.write(json.dumps(request).encode() + b"\n")
            self.file.flush()
            return json.loads(self.file.readline())
        except (OSError, ValueError):
            self.file = None
            return None


class Raft:
    def __init__(self, me, addresses):
        self.me, self.addresses = me, addresses
        self.peers = [node for node in addresses if node != me]
        self.lock = threading.Condition()
        self.storage = Storage(f"raft-{me}.jsonl")
        self.term, self.vote = self.storage.term, self.storage.vote
        self.log = self.storage.log
        self.role, self.commit = "follower", 0
        self.votes, self.next, self.match = set(), {}, {}
        self.reset_timer()

    def serve(self):
        threading.Thread(target=self.watch_leader).start()
        for peer in self.peers:
            threading.Thread(target=self.replicate, args=(peer,)).start()
        listener = socket.create_server(self.addresses[self.me])
        while True:
            threading.Thread(target=self.answer, args=(listener.accept()[0],)).start()

    def save(self, kept=None):
        kept = len(self.log) if kept is None else kept
        self.storage.save(self.term, self.vote, kept, self.log[kept:])

    def term_at(self, index):
        return self.log[index - 1][0] if index else 0

    def is_majority(self, count):
        if DEFECT == "even_majority":
            return 2 * count >= len(self.addresses)
        return 2 * count > len(self.addresses)

    def see_term(self, term):
        if term > self.term:
            self.term, self.vote = term, None
            self.save()
            self.role = "follower"

    # --- elections ------------------------------------------------------------------

    def reset_timer(self):
        self.deadline = time.monotonic() + random.uniform(*ELECTION_TIMEOUT)

    def watch_leader(self):
        while True:
            time.sleep(min(max(self.deadline - time.monotonic(), 0), ELECTION_TIMEOUT[0]))
            with self.lock:
                if time.monotonic() >= self.deadline:
                    if self.role != "leader":
                        self.campaign()
                    self.reset_timer()

    def campaign(self):
        self.role, self.term, self.vote = "candidate", self.term + 1, self.me
        self.save()
        self.votes = set()
        request = {"call": "vote", "term": self.term, "from": self.me,
                   "last": [self.term_at(len(self.log)), len(self.log)]}
        for peer in self.peers:
            threading.Thread(target=self.ask_for_vote, args=(peer, request)).start()
        self.count_vote(self.me)

    def ask_for_vote(self, peer, request):
        reply = Connection(self.addresses[peer]).call(request)
        if reply is not None:
            with self.lock:
                self.see_term(reply["term"])
                if reply["ok"] and self.term == request["term"]:
                    self.count_vote(peer)

    def count_vote(self, voter):
        self.votes.add(voter)
        if self.role == "candidate" and self.is_majority(len(self.votes)):
            self.role = "leader"
            self.next = dict.fromkeys(self.peers, len(self.log) + 1)
            self.match = dict.fromkeys(self.peers, 0)
            self.lock.notify_all()

    def on_vote(self, request):
        if (self.vote not in (None, request["from"])
                or request["last"] < [self.term_at(len(self.log)), len(self.log)]):
            return False
        self.vote = request["from"]
        self.save()
        self.reset_timer()
        return True

    # --- replication ----------------------------------------------------------------

    def submit(self, command):
        with self.lock:
            if self.role != "leader":
                raise RuntimeError("not the leader")
            if DEFECT != "race":
                return self.append(command)
        with self.lock:
            return self.append(command)

    def append(self, command):
        self.log.append([self.term, command])
        self.save(len(self.log) - 1)
        self.advance_commit()
        self.lock.notify_all()

    def replicate(self, peer):
        connection = Connection(self.addresses[peer])
        while True:
            with self.lock:
                self.lock.wait_for(lambda: self.role == "leader")
                before = self.next[peer] - 1
                request = {"call": "append", "term": self.term, "commit": self.commit,
                           "before": before, "before_term": self.term_at(before),
                           "entries": self.log[before:before + 64]}
            reply = connection.call(request)
            with self.lock:
                if reply is not None:
                    self.take_reply(peer, request, reply)
                self.lock.wait_for(lambda: reply and self.role == "leader"
                                   and self.next[peer] <= len(self.log), HEARTBEAT)

    def take_reply(self, peer, request, reply):
        self.see_term(reply["term"])
        if self.role != "leader" or self.term != request["term"]:
            return
        if reply["ok"]:
            self.match[peer] = request["before"] + len(request["entries"])
            self.next[peer] = self.match[peer] + 1
            self.advance_commit()
        else:
            self.next[peer] = min(reply["commit"] + 1, request["before"])

    def advance_commit(self):
        for index in range(len(self.log), self.commit, -1):
            if self.term_at(index) != self.term and DEFECT != "figure_8":
                break
            if self.is_majority(1 + sum(match >= index for match in self.match.values())):
                self.commit = index
                break

    def on_append(self, request):
        self.role = "follower"
        self.reset_timer()
        before, entries = request["before"], request["entries"]
        if before > len(self.log) or self.term_at(before) != request["before_term"]:
            return False
        for index, entry in enumerate(entries, before):
            if index == len(self.log) or self.log[index][0] != entry[0]:
                self.log[index:] = entries[index - before:]
                self.save(index)
                break
        self.commit = max(self.commit, min(request["commit"], before + len(entries)))
        return True

    def answer(self, connection):
        with connection, connection.makefile("rwb") as file:
            for line in file:
                request = json.loads(line)
                with self.lock:
                    self.see_term(request["term"])
                    handle = self.on_vote if request["call"] == "vote" else self.on_append
                    ok = request["term"] == self.term and handle(request)
                    reply = {"term": self.term, "ok": ok, "commit": self.commit}
                file.write(json.dumps(reply).encode() + b"\n")
                file.flush()
