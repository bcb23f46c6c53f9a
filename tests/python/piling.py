"""A test node like threaded.py, whose failed calls leak the resource named by $PILES."""

import os
import socket
import threading

import raftsim
import threaded_raft

PILES = os.environ["PILES"]
kept = []


def wait(seconds):
    threading.Event().wait(seconds)


def pile_up(address):
    if PILES == "files" or PILES == "pool" and len(kept) < 200:
        kept.append(os.open("journal", os.O_CREAT))
    elif PILES == "sockets":
        while len(kept) < 3000:
            kept.append(socket.socket())
            kept[-1].setblocking(False)
            kept[-1].connect_ex(address)
    elif PILES == "threads":
        threading.Thread(target=wait, args=(None,)).start()
    elif PILES == "timeouts":
        threading.Thread(target=wait, args=(150,)).start()


class Connection(threaded_raft.Connection):
    def call(self, request):
        reply = super().call(request)
        for _ in range(5 if reply is None else 0):
            pile_up(self.address)
        return reply


threaded_raft.Connection = Connection


class Piling(raftsim.Node):
    election_timeout = threaded_raft.ELECTION_TIMEOUT

    def start(self):
        self.raft = threaded_raft.Raft(self.me, {n: self.address(n) for n in self.nodes})
        self.raft.serve()

    def state(self):
        raft = self.raft
        return raft.role, raft.term, raft.vote, raft.log, raft.commit

    def entry(self, entry):
        return entry[0], entry[1]

    def propose(self, command):
        self.raft.submit(command)


raftsim.run(Piling)
