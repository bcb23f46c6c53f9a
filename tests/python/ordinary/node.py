"""Runs a script in each node, as 'python3 SCRIPT ARGUMENTS' would. No node is a Raft.

With EARLY=1 the script runs at import time instead, before any node has started.
"""

import raftsim

import os
import socket
import sys
import time

COMMAND = sys.argv[1:]
IS_EARLY = "EARLY" in os.environ


class Script(raftsim.Node):
    election_timeout = 0.15, 0.3

    def address(self, node):
        return "127.0.0.1" if node == 1 else f"node{node}", 9000

    def start(self):
        self.listener = socket.create_server(self.address(self.me))
        time.sleep(0.01)
        if not IS_EARLY:
            self.run_script(*COMMAND)

    def state(self):
        return "follower", 0, None, [], 0

    def entry(self, entry):
        pass

    def propose(self, command):
        pass


if IS_EARLY:
    Script().run_script(*COMMAND)
raftsim.run(Script)
