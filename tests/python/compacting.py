import raftsim
from compacting_raft import Compacting
from lossy_raft import DEFECTS
from store_raft import DEFECT, Client

import threading


class Compacted(raftsim.Node):
    election_timeout = 1.5, 3.0

    def start(self):
        kind = DEFECTS.get(DEFECT, Compacting)
        self.raft = kind(self.me, {node: self.address(node) for node in self.nodes})
        self.clients = "127.0.0.1", 8000 + self.me
        threading.Thread(target=self.raft.serve_clients, args=(self.clients,)).start()
        self.raft.serve()

    def state(self):
        raft = self.raft
        return raft.role, raft.term, raft.vote, raft.log.entries, raft.commit

    def snapshot(self):
        return self.raft.log.base, self.raft.log.base_term

    def compact(self):
        self.raft.compact()

    def entry(self, entry):
        return entry[0], entry[1]

    def write(self, key, value):
        return Client(self.clients).call([key, value]) == {"ok": True}

    def append(self, key, value):
        return self.write(key, "+" + value)

    def delete(self, key):
        return self.write(key, "")

    def read(self, key):
        reply = Client(self.clients).call([key]) or {}
        return reply["value"]


raftsim.run(Compacted)
