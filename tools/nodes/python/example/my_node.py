"""Tells raftsim how to start the Raft of my_raft.py, and how to read its state."""

import raftsim
from my_raft import ELECTION_TIMEOUT_S, Raft


class MyNode(raftsim.Node):
    election_timeout = ELECTION_TIMEOUT_S
    max_command_length = 500  # Many have to fit into one datagram.

    def start(self) -> None:
        addresses = {node: ("127.0.0.1", 9000 + node) for node in self.nodes}
        self.raft = Raft(self.me, addresses)
        self.raft.serve()

    def state(self) -> tuple[str, int, int | None, list[tuple[int, str]], int]:
        raft = self.raft
        return raft.role, raft.term, raft.voted_for, raft.log, raft.commit_index

    def entry(self, entry: tuple[int, str]) -> tuple[int, str]:
        term, command = entry
        return term, command

    def propose(self, command: str) -> None:
        self.raft.submit(command)


raftsim.run(MyNode)
