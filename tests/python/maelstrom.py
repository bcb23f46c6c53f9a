"""Runs a Raft written for Jepsen's Maelstrom, carrying its stdin and stdout by UDP."""

import raftsim

import json
import os
import queue
import random
import socket
import sys
import threading

# By Maelstrom's protocol, a request that fails with such a code never takes effect.
DEFINITE_ERRORS = 1, 10, 11, 12, 14, 20, 21, 22, 30
KEY_DOES_NOT_EXIST = 20


class Maelstrom(raftsim.Node):
    election_timeout = 1.5, 3.0

    def node_id(self, node):
        return f"n{node}"

    def start(self):
        self.answers = {}
        self.udp = socket.socket(type=socket.SOCK_DGRAM)
        self.udp.bind(self.address(self.me))
        sys.stdin, self.input = map(open, os.pipe(), "rw")
        self.output, sys.stdout = map(open, os.pipe(), "rw")
        self.send_body(type="init", msg_id=1, node_id=self.node_id(self.me),
                       node_ids=[self.node_id(node) for node in self.nodes])
        threading.Thread(target=self.send).start()
        threading.Thread(target=self.receive).start()
        self.run_script("maelstrom_raft.py")

    def send_body(self, **body):
        """Each node has its own client, so that another node can answer it too."""
        message = {"src": f"c{self.me}", "dest": self.node_id(self.me), "body": body}
        os.write(self.input.fileno(), json.dumps(message).encode() + b"\n")

    def send(self):
        for line in self.output:
            to = json.loads(line)["dest"]
            if to[0] in "nc" and to[1:].isdigit():
                self.udp.sendto(line.encode(), self.address(int(to[1:])))

    def receive(self):
        while line := self.udp.recv(65536):
            message = json.loads(line)
            if message["dest"] == self.node_id(self.me):
                os.write(self.input.fileno(), line)
            elif answer := self.answers.pop(message["body"].get("in_reply_to"), None):
                answer.put(message["body"])

    def ask(self, **body):
        """Waits without a timeout, because a late answer counts too."""
        number = random.getrandbits(48)  # an answer may be for an earlier process
        answer = self.answers[number] = queue.Queue()
        self.send_body(msg_id=number, **body)
        return answer.get()

    def write(self, key, value):
        answer = self.ask(type="write", key=key, value=value)
        if answer.get("code") in DEFINITE_ERRORS:
            raise raftsim.Refused
        return answer["type"] == "write_ok"

    def read(self, key):
        answer = self.ask(type="read", key=key)
        if answer["type"] != "read_ok" and answer.get("code") != KEY_DOES_NOT_EXIST:
            raise RuntimeError(answer)
        return answer.get("value") or ""

    # For your Raft, change these two, the election timeout and the name of the script.

    def state(self):
        raft = self.script.raft
        return raft.role, raft.term, raft.vote and f"n{raft.vote}", raft.log, raft.commit

    def entry(self, entry):
        return entry[0], entry[1]


raftsim.run(Maelstrom)
