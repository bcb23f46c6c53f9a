"""The Raft of store_raft.py with lease reads (dissertation, 6.4.1), and its test node."""

import threading
import time

import raftsim
from store_raft import Client, Store
from threaded_raft import DEFECT, ELECTION_TIMEOUT

PROMISE = ELECTION_TIMEOUT[0]
LEASE = 2 * ELECTION_TIMEOUT[1] if DEFECT == "long_lease" else 0.9 * PROMISE
lease_clock = time.time if DEFECT == "lease_by_time_of_day" else time.monotonic


class LeasingStore(Store):
    def __init__(self, me, addresses):
        super().__init__(me, addresses)
        self.heard = time.monotonic()  # it may have made a promise before its crash
        self.asked, self.confirmed = {}, {}

    def on_append(self, request):
        self.heard = time.monotonic()
        return super().on_append(request)

    def on_vote(self, request):
        return time.monotonic() >= self.heard + PROMISE and super().on_vote(request)

    def campaign(self):
        self.confirmed = {}
        super().campaign()

    def take_reply(self, peer, request, reply):
        super().take_reply(peer, request, reply)
        # The request has left after the reply to the one before it.
        if self.term == request["term"] and peer in self.asked:
            self.confirmed[peer] = self.asked[peer]
        self.asked[peer] = lease_clock()

    def has_lease(self):
        recent = sum(lease_clock() < at + LEASE for at in self.confirmed.values())
        return (self.role == "leader" and self.term_at(self.commit) == self.term
                and self.is_majority(1 + recent))

    def execute(self, key, value=None):
        with self.lock:
            if value is None and self.has_lease():
                return {"value": self.look_up(key)}
        return super().execute(key, value)


class Leasing(raftsim.Node):
    election_timeout = ELECTION_TIMEOUT
    leases = True

    def start(self):
        addresses = {node: self.address(node) for node in self.nodes}
        self.raft = LeasingStore(self.me, addresses)
        self.clients = "127.0.0.1", 8000 + self.me
        threading.Thread(target=self.raft.serve_clients, args=(self.clients,)).start()
        self.raft.serve()

    def state(self):
        raft = self.raft
        return raft.role, raft.term, raft.vote, raft.log, raft.commit

    def entry(self, entry):
        return entry[0], entry[1]

    def write(self, key, value):
        return Client(self.clients).call([key, value]) == {"ok": True}

    def read(self, key):
        reply = Client(self.clients).call([key]) or {}
        return reply["value"]


raftsim.run(Leasing)
