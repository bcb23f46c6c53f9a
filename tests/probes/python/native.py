"""Runs interpreter.py with linux.py, under the kit (adapter) for native programs.

On Linux it has the arguments of interpreter.py, and under the kit NODES TABLE FIRST END.
Node 1 then runs the probes, and the others are its peers. No node is a Raft.
"""

import os
import socket
import sys
import threading

import interpreter
import language
import linux

language.PROBES.update(linux.PROBES)


class Node(interpreter.Native):
    def __init__(self, me: int) -> None:
        self.me = me

    def host(self, port: int) -> str:
        """Returns the host of a port, whose last two digits are the node's number."""
        return f"127.0.0.{port % 100 or self.me}"

    def die(self) -> None:
        """Waits for the crash that the scenario has for each peer."""
        threading.Event().wait()

    def await_death(self) -> None:
        pass

    def run(self, nodes: str, *table: str) -> None:
        listener = socket.create_server((self.host(0), 9000 + self.me))
        if self.me > 1:
            interpreter.serve(self, listener)
        else:
            peers = range(9002, 9001 + int(nodes))
            threading.Event().wait(0.1)  # until the peers listen
            # The kit takes it for a mistake if a node connects only to itself.
            with socket.socket(type=socket.SOCK_DGRAM) as greeting:
                greeting.sendto(b"", (self.host(9002), 9002))
            interpreter.run(self, interpreter.read_rows(*table), peers)
        threading.Event().wait()


if "RAFTSIM_NODE" in os.environ:
    Node(int(os.environ["RAFTSIM_NODE"])).run(*sys.argv[1:])
else:
    interpreter.main(sys.argv[1:])
