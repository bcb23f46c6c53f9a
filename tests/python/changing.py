import raftsim
from changing_raft import ChangingRaft


class Changing(raftsim.Node):
    election_timeout = 1.5, 3.0
    features = "members", "transfer", "requests_at_any_node"

    def start(self):
        addresses = {node: self.address(node) for node in self.nodes}
        self.raft = ChangingRaft(self.me, addresses, self.members.voters)
        self.raft.serve()

    def state(self):
        raft = self.raft
        return raft.role, raft.term, raft.vote, raft.log, raft.commit

    def entry(self, entry):
        term, content = entry
        return term, raftsim.Members(content) if isinstance(content, list) else content

    def propose(self, command):
        self.raft.submit(command)

    def change(self, wanted):
        return self.raft.change(wanted.voters)

    def transfer(self, to):
        return self.raft.transfer(to)


raftsim.run(Changing)
