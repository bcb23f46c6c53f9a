"""Runs a node for Maelstrom, and carries its standard input and output by UDP."""

import raftsim

import json
import os
import socket
import sys
import threading


class Maelstrom(raftsim.Node):
    election_timeout = 1.5, 3.0

    def node_id(self, node):
        return f"n{node}"

    def start(self):
        self.udp = socket.socket(type=socket.SOCK_DGRAM)
        self.udp.bind(self.address(self.me))
        sys.stdin, self.input = map(open, os.pipe(), "rw")
        self.output, sys.stdout = map(open, os.pipe(), "rw")
        self.ask(type="init", node_id=self.node_id(self.me),
                 node_ids=[self.node_id(node) for node in self.nodes])
        threading.Thread(target=self.send).start()
        threading.Thread(target=self.receive).start()
        self.run_script("maelstrom_raft.py")

    def ask(self, **body):
        self.deliver(json.dumps({"src": "c1", "dest": self.node_id(self.me),
                                 "body": {"msg_id": 1, **body}}) + "\n")

    def deliver(self, line):
        os.write(self.input.fileno(), line.encode())

    def send(self):
        """Answers to clients are dropped."""
        addresses = {self.node_id(node): self.address(node) for node in self.nodes}
        for line in self.output:
            if address := addresses.get(json.loads(line)["dest"]):
                self.udp.sendto(line.encode(), address)

    def receive(self):
        while True:
            self.deliver(self.udp.recv(65536).decode())

    def propose(self, command):
        self.ask(type="write", key=0, value=command)

    # For your Raft, change these two, the election timeout and the name of the script.

    def state(self):
        raft = self.script.raft
        return raft.role, raft.term, raft.vote and f"n{raft.vote}", raft.log, raft.commit

    def entry(self, entry):
        return entry[0], entry[1]


raftsim.run(Maelstrom)
