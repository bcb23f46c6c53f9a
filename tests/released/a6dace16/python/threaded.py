import raftsim
from threaded_raft import Raft


class Threaded(raftsim.Node):
    election_timeout = 1.5, 3.0

    def start(self):
        self.raft = Raft(self.me, {node: self.address(node) for node in self.nodes})
        self.raft.serve()

    def state(self):
        raft = self.raft
        return raft.role, raft.term, raft.vote, raft.log, raft.commit

    def entry(self, entry):
        return entry[0], entry[1]

    def propose(self, command):
        self.raft.submit(command)


raftsim.run(Threaded)
