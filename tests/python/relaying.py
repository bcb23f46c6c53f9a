"""The key-value store with followers that relay writes, and with definite refusals.

The environment variable DEFECT plants one defect in how a request is answered.
"""

import threading

import raftsim
from store_raft import Store
from threaded_raft import DEFECT, Connection

HOST = "127.0.0.1"


class Relaying(Store):
    def execute(self, key, value=None, is_relayed=False):
        try:
            reply = super().execute(key, value)
        except raftsim.Refused:
            if not is_relayed:
                raise
            reply = {"error": "failed"}
        if value is None or is_relayed or reply.get("error") != "not the leader":
            return reply
        for peer in self.peers * 4:
            reply = self.connect(peer).call([key, value, True])
            if reply is None and DEFECT != "relays_again":
                return {"error": "failed"}
            if reply not in (None, {"error": "not the leader"}):
                return reply
        return {"error": "failed"}

    def connect(self, peer):
        return Connection((HOST, 8000 + peer))

    def commit_entry(self, command, waits=True):
        term, index = self.term, len(self.log) + 1
        self.append(command)

        def is_replaced():
            return len(self.log) < index or self.term_at(index) != term

        def gives_up():
            return (DEFECT == "refuses_when_deposed" and self.term != term
                    or DEFECT == "refuses_when_replaced" and is_replaced())

        self.lock.wait_for(lambda: self.commit >= index or gives_up(), 30)
        if gives_up():
            raise raftsim.Refused
        return self.commit >= index and not is_replaced()

    def on_append(self, request):
        self.lock.notify_all()
        return super().on_append(request)


class Pooled(Relaying):
    """A few workers serve the clients. Each is busy for as long as its relay takes."""

    def __init__(self, me, addresses):
        super().__init__(me, addresses)
        self.workers = threading.Semaphore(16)

    def execute(self, key, value=None, is_relayed=False):
        if not self.workers.acquire(blocking=False):
            return {"error": "failed"}
        try:
            return super().execute(key, value, is_relayed)
        finally:
            self.workers.release()

    def connect(self, peer):
        if DEFECT == "workers_wait":
            return Connection((HOST, 8000 + peer), timeout=None)
        return super().connect(peer)


class Served(raftsim.Node):
    election_timeout = 1.5, 3.0

    def address(self, node):
        return [(HOST, 9000 + node), (HOST, 8000 + node)]

    def start(self):
        kind = Pooled if DEFECT in ("workers", "workers_wait") else Relaying
        self.raft = kind(self.me, {n: self.address(n)[0] for n in self.nodes})
        threading.Thread(target=self.raft.serve_clients,
                         args=(self.address(self.me)[1],)).start()
        self.raft.serve()

    def state(self):
        raft = self.raft
        return raft.role, raft.term, raft.vote, raft.log, raft.commit

    def entry(self, entry):
        return entry[0], entry[1]

    def write(self, key, value):
        return self.raft.execute(key, value) == {"ok": True}

    def read(self, key):
        return self.raft.execute(key)["value"]


raftsim.run(Served)
