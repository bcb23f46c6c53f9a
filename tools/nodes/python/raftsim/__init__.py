"""Runs an unmodified Python Raft, with its threads, sockets and files, under raftsim.

Import this package first, describe the Raft in a subclass of Node, and call run().
The import replaces the lowest layer of the standard library: clocks, random numbers,
locks, threads, sockets and files. What is built on those is Python's own code.
"""

from . import bytecode, environment
from .incarnation import run
from .node import Add, Members, Node, Refused, Remove

__all__ = ["Add", "Members", "Node", "Refused", "Remove", "run"]

bytecode.end_imports()
environment.install()
