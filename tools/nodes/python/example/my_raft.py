"""A small Raft with threads, sockets and a file. It knows nothing of raftsim.

`python3 my_raft.py 1` starts the first of three servers on this machine.
The section numbers are those of the Raft paper.
"""

import json
import os
import random
import socket
import sys
import threading
import time
from typing import Any

ELECTION_TIMEOUT_S = 1.5, 3.0
HEARTBEAT_S = 0.5
MAX_ENTRIES = 64  # in one message

Message = dict[str, Any]


class Raft:
    def __init__(self, me: int, addresses: dict[int, tuple[str, int]]) -> None:
        self.me, self.addresses = me, addresses
        self.peers = [node for node in addresses if node != me]
        self.lock = threading.Lock()
        self.term = 0
        self.voted_for: int | None = None
        self.log: list[tuple[int, str]] = []  # Each entry is a term and a command.
        self.journal = open(f"raft-{me}.jsonl", "a+b")
        self.load()
        self.role, self.commit_index = "follower", 0
        self.votes: set[int] = set()
        self.next_index: dict[int, int] = {}
        self.match_index: dict[int, int] = {}
        self.reset_timer()
        self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.bind(addresses[me])

    def serve(self) -> None:
        threading.Thread(target=self.keep_time, daemon=True).start()
        handlers = {"request_vote": self.on_request_vote, "vote": self.on_vote,
                    "append": self.on_append, "appended": self.on_appended}
        while True:
            message = json.loads(self.socket.recv(65536))
            with self.lock:
                if message["term"] > self.term:
                    self.role = "follower"
                    self.term, self.voted_for = message["term"], None
                    self.save()
                handlers[message["type"]](message["from"], message)

    def keep_time(self) -> None:
        while True:
            with self.lock:
                if self.role == "leader":
                    self.replicate()
                elif time.monotonic() >= self.deadline:
                    self.campaign()
                left_s = self.deadline - time.monotonic()
            time.sleep(left_s if 0 < left_s < HEARTBEAT_S else HEARTBEAT_S)

    def send(self, peer: int, kind: str, **fields: object) -> None:
        message = {"type": kind, "term": self.term, "from": self.me, **fields}
        self.socket.sendto(json.dumps(message).encode(), self.addresses[peer])

    def load(self) -> None:
        self.journal.seek(0)
        size = 0
        for line in self.journal:
            if not line.endswith(b"\n") or b"\0" in line:  # A power failure tore it.
                break
            self.term, self.voted_for, kept, entries = json.loads(line)
            self.log[kept:] = entries
            size += len(line)
        self.journal.truncate(size)
        os.fsync(self.journal.fileno())
        folder = os.open(".", os.O_RDONLY)
        os.fsync(folder)
        os.close(folder)

    def save(self, n_new: int = 0) -> None:
        """Makes the term, the vote and the last `n_new` entries durable."""
        kept = len(self.log) - n_new
        line = json.dumps([self.term, self.voted_for, kept, self.log[kept:]])
        try:
            self.journal.write(line.encode() + b"\n")
            self.journal.flush()
            os.fsync(self.journal.fileno())
        except OSError:  # Only a restart can tell what is on the disk now.
            os._exit(1)

    def term_at(self, index: int) -> int:
        return self.log[index - 1][0] if index > 0 else 0

    def is_majority(self, count: int) -> bool:
        return 2 * count > len(self.addresses)

    # --- elections (5.2 and 5.4.1) ------------------------------------------------------

    def reset_timer(self) -> None:
        self.deadline = time.monotonic() + random.uniform(*ELECTION_TIMEOUT_S)

    def last_entry(self) -> list[int]:
        return [self.term_at(len(self.log)), len(self.log)]

    def campaign(self) -> None:
        self.role, self.term, self.voted_for = "candidate", self.term + 1, self.me
        self.save()
        self.reset_timer()
        self.votes = set()
        for peer in self.peers:
            self.send(peer, "request_vote", last_entry=self.last_entry())
        self.count_vote(self.me)

    def on_request_vote(self, candidate: int, request: Message) -> None:
        granted = (request["term"] == self.term
                   and self.voted_for in (None, candidate)
                   and request["last_entry"] >= self.last_entry())
        if granted:
            self.voted_for = candidate
            self.save()
            self.reset_timer()
        self.send(candidate, "vote", granted=granted)

    def on_vote(self, voter: int, reply: Message) -> None:
        if reply["term"] == self.term and reply["granted"]:
            self.count_vote(voter)

    def count_vote(self, voter: int) -> None:
        self.votes.add(voter)
        if self.role == "candidate" and self.is_majority(len(self.votes)):
            self.role = "leader"
            self.next_index = dict.fromkeys(self.peers, len(self.log) + 1)
            self.match_index = dict.fromkeys(self.peers, 0)
            self.append("")  # This entry commits those of earlier terms (5.4.2).

    # --- replication (5.3 and 5.4.2) ----------------------------------------------------

    def submit(self, command: str) -> None:
        with self.lock:
            if self.role != "leader":
                raise RuntimeError("this server is not the leader")
            self.append(command)

    def append(self, command: str) -> None:
        self.log.append((self.term, command))
        self.save(1)
        self.advance_commit_index()
        self.replicate()

    def replicate(self) -> None:
        for peer in self.peers:
            before = self.next_index[peer] - 1
            self.send(peer, "append", before=before, before_term=self.term_at(before),
                      entries=self.log[before:before + MAX_ENTRIES],
                      commit_index=self.commit_index)

    def on_append(self, leader: int, request: Message) -> None:
        before, entries = request["before"], request["entries"]
        if request["term"] == self.term:
            self.role = "follower"
            self.reset_timer()
        if (request["term"] < self.term or before > len(self.log)
                or self.term_at(before) != request["before_term"]):
            self.send(leader, "appended", ok=False, index=self.commit_index)
            return
        for index, entry in enumerate(entries, before):
            if index == len(self.log) or self.log[index][0] != entry[0]:
                self.log[index:] = entries[index - before:]
                self.save(len(self.log) - index)
                break
        last = before + len(entries)
        self.commit_index = max(self.commit_index, min(request["commit_index"], last))
        self.send(leader, "appended", ok=True, index=last)

    def on_appended(self, peer: int, reply: Message) -> None:
        if self.role != "leader" or reply["term"] != self.term:
            return
        if reply["ok"]:
            self.match_index[peer] = max(self.match_index[peer], reply["index"])
            self.advance_commit_index()
        self.next_index[peer] = max(self.match_index[peer], reply["index"]) + 1

    def advance_commit_index(self) -> None:
        for index in range(self.commit_index + 1, len(self.log) + 1):
            copies = 1 + sum(match >= index for match in self.match_index.values())
            if self.is_majority(copies) and self.term_at(index) == self.term:
                self.commit_index = index


if __name__ == "__main__":
    cluster = {node: ("127.0.0.1", 9000 + node) for node in (1, 2, 3)}
    Raft(int(sys.argv[1]), cluster).serve()
