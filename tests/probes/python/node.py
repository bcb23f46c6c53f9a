"""Runs interpreter.py under raftsim, with the arguments TABLE FIRST END. Node 1 runs the
probes of system calls, and the others are its peers. No node is a Raft."""

import raftsim
import socket
import sys
import threading
import time

import interpreter

ROWS = interpreter.read_rows(*sys.argv[1:])


class Probes(raftsim.Node):
    election_timeout = 0.15, 0.3

    def address(self, node):
        return f"127.0.0.{node}", 9000 + node

    def host(self, port):
        """Returns the host of a port, whose last two digits are the node's number."""
        return self.address(port % 100 or self.me)[0]

    def die(self):
        """Waits for the crash that the scenario has for each peer."""
        threading.Event().wait()

    def await_death(self):
        pass

    def start(self):
        listener = socket.create_server(self.address(self.me))
        if self.me > 1:
            return interpreter.serve(self, listener)
        time.sleep(0.1)  # a start that only declares ends before this does
        interpreter.run(self, ROWS, [self.address(node)[1] for node in self.peers])

    def state(self):
        return "follower", 0, None, [], 0

    def entry(self, entry):
        pass

    def propose(self, command):
        pass


raftsim.run(Probes)
