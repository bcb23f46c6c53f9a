"""Runs PySyncObj under raftsim, unmodified, with its own thread, TCP and journal."""

import raftsim

from typing import Any

from pysyncobj import SyncObj, SyncObjConf, replicated


class Store(SyncObj):  # type: ignore[misc]
    @replicated  # type: ignore[misc]
    def put(self, command: str) -> None:
        pass


class PySyncObj(raftsim.Node):
    name = "pysyncobj"
    election_timeout = 0.4, 1.4

    def node_id(self, node: int) -> str:
        return f"127.0.0.1:{9000 + node}"

    def start(self) -> None:
        """Starts the server, set to compact its log only when raftsim asks."""
        settings = SyncObjConf(journalFile="journal", fullDumpFile="dump", useFork=False,
                               connectionRetryTime=0.5,
                               logCompactionMinEntries=10**9, logCompactionMinTime=10**9)
        self.raft = Store(self.node_id(self.me), map(self.node_id, self.peers), settings)

    def state(self) -> Any:
        """Leaves out the log's first entry, a placeholder that counts as committed."""
        raft = self.raft
        return (("follower", "candidate", "leader")[raft._SyncObj__raftState],
                raft._getTerm(), raft._SyncObj__votedForNodeId,
                raft._SyncObj__raftLog[1:], raft.raftCommitIndex - 1)

    def snapshot(self) -> tuple[int, int]:
        _, index, term = self.raft._SyncObj__raftLog[0]
        return index - 1, term

    def compact(self) -> None:
        self.raft.forceLogCompaction()

    def entry(self, entry: tuple[bytes, int, int]) -> tuple[int, bytes]:
        return entry[2], entry[0]

    def propose(self, command: str) -> None:
        self.raft.put(command)


raftsim.run(PySyncObj)
