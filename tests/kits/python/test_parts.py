"""Table tests of the Python adapter's modules that need no threads and no simulator."""

import linecache
import socket
import traceback
from unittest import mock

from kit import FOLDER, Table, mistake, module

addresses = module("addresses").addresses
scheduler = module("scheduler").scheduler
problems = module("problems")
Node = module("node").Node


def nothing(*arguments):
    pass


def node_class(**attributes):
    """Returns a class with these attributes; None removes one."""
    whole = dict.fromkeys(["start", "state", "entry", "propose"], nothing)
    whole |= {"election_timeout": (0.15, 0.3)} | attributes
    return type("Mine", (Node,), {k: v for k, v in whole.items() if v is not None})


class Declarations(Table):
    ROWS = {
        "timeouts": (node_class(), "election_timeout_us", [150000, 300000]),
        "a name with other characters": (node_class(name="_my raft!"), "name", "my-raft"),
        "a name without any letter": (node_class(name="_"), "name", "python"),
        "no vote": (node_class(shows_vote=False), "shows", ["role", "log", "commit"]),
        "a largest size": (node_class(max_nodes=5), "max_nodes", 5),
        "a longest command": (node_class(max_command_length=63), "max_command_bytes", 29),
        "the least of those": (node_class(max_command_length=14), "max_command_bytes", 5),
        "a limit that no command fits": (node_class(max_command_length=13), "", mistake(
            "Mine.max_command_length is 13. Set it to a whole number from 14 on")),
        "no timeouts": (node_class(election_timeout=None), "", mistake(
            "Mine.election_timeout is None. Set it to the shortest and the longest "
            "election timeout of your Raft, in seconds, as in 'election_timeout = 0.15, "
            "0.3'.")),
        "timeouts in milliseconds": (node_class(election_timeout=(1500, 3000)), "",
                                     mistake("Mine.election_timeout is (1500, 3000).")),
        "one timeout": (node_class(election_timeout=0.3), "",
                        mistake("Mine.election_timeout is 0.3.")),
        "timeouts in the wrong order": (node_class(election_timeout=(2, 1)), "",
                                        mistake("Mine.election_timeout is (2, 1).")),
        "a method is missing": (node_class(entry=None), "", mistake(
            "Mine lacks a method. Write 'def entry(self, entry): return the term and the "
            "command of an element of the log'.")),
        "write() in place of propose()": (
            node_class(propose=None, write=nothing), "service", ["write"]),
        "read() alone": (node_class(read=nothing), "", mistake(
            "Mine lacks a method. Write 'def write(self, key, value): return True")),
        "write() without a key": (node_class(write=lambda self, value: 0), "", mistake(
            "raftsim calls Mine.write(), which takes other arguments. Rename it, or")),
        "snapshots": (node_class(snapshot=nothing), "features", ["snapshots"]),
        "compact() alone": (node_class(compact=nothing), "", mistake(
            "Mine lacks a method. Write 'def snapshot(self): return the index and term")),
        "members": (node_class(features=("members", "learners"), change=lambda s, m: 0),
                    "features", ["members"]),
        "a helper named change()": (node_class(change=lambda self: 0), "features", []),
        "other features": (node_class(features={"fast": 1}), "features", []),
        "members without change()": (node_class(features="members"), "", mistake(
            "Mine lacks a method. Write 'def change(self, wanted): make the leader")),
        "an unknown feature": (node_class(features=["transfers"], transfer=nothing), "",
                               mistake("Mine.features is ['transfers']. Give some of")),
        "joint alone": (node_class(features=["joint"]), "", mistake(
            "Mine.features has 'joint', which needs 'members' too.")),
        "an object": (node_class()(), "", mistake(
            "run() takes a class that is derived from raftsim.Node, and not an object: "
            "write 'raftsim.run(MyNode)'.")),
    }

    def run_row(self, kind, key):
        return module("declaration").declare(kind)[key]


class Helpers(Table):
    """Whether append() is tested, given more lines at the end of the user's class."""

    ROWS = {
        "nothing uses it": ("", True),
        "a comment names it": (" # raftsim calls self.append here", True),
        "a string names it": (" name = 'self.append'", True),
        "another class has its own": ("class Raft:\n def f(self): self.append(1)", True),
        "a list has its own": (" def f(self): self.log.append(1)", True),
        "the class calls it": (" def f(self): self.append(1, 2)", False),
        "the class passes it on": (" def f(self): return (self\n .append)", False),
    }

    def run_row(self, more):
        source = f"class Mine(Base):\n def append(self, key, value): pass\n{more}\n"
        names = {"Base": node_class(write=nothing, read=nothing)}
        exec(compile(source, "mine.py", "exec"), names)
        with mock.patch.object(linecache, "getlines", lambda _: [source]):
            return "append" in module("declaration").calls_of(names["Mine"])


PORTS = {node: ("localhost", 9000 + node) for node in (1, 2, 3)}
HOSTS = {node: (f"node{node}", 80) for node in (1, 2, 3)}


class Routes(Table):
    """The node that node 2 reaches at a host and a port."""

    ROWS = {
        "a port": (PORTS, "127.0.0.1", 9003, 3),
        "another name of the machine": (PORTS, "::1", 9001, 1),
        "a port of no node leads back": (PORTS, "localhost", 7000, 2),
        "a host": (HOSTS, b"node3", 80, 3),
        "a host with another port": (HOSTS, "node1", 81, 1),
        "a second address": (PORTS | {3: [("", 9003), ("", 8003)]}, None, 8003, 3),
        "an address of no node": (HOSTS, "10.0.0.1", 80, 0),
        "an unknown name": (HOSTS, "node4", 80, ["node4"]),
        "one address for two nodes": (PORTS | {3: ("0.0.0.0", 9001)}, "", 0, mistake(
            "address() returned ('0.0.0.0', 9001) for the nodes 1 and 3.")),
        "an address as text": (
            {1: "localhost:80"}, "", 0, mistake("address(1) returned 'localhost:80'.")),
    }

    def run_row(self, given, host, port):
        addresses.begin(2, given)
        try:
            return addresses.node_at((addresses.ip(host), port))
        except socket.gaierror:
            return list(addresses.unknown)


GLUE, RAFT, PACKAGE = "/my/node.py", "/my/raft.py", "/lib/site-packages/raft/log.py"


class Culprits(Table):
    """The file that an exception is blamed on, given its frames from the outside in."""

    ROWS = {
        "the innermost of the user's": ([GLUE, RAFT, socket.__file__], "raft.py"),
        "not the kit": ([GLUE, str(FOLDER / "sockets.py")], "node.py"),
        "not a package that the Raft calls": ([GLUE, RAFT, PACKAGE], "raft.py"),
        "a package that is the Raft": ([GLUE, PACKAGE], "log.py"),
        "none": ([socket.__file__, "<frozen os>"], None),
    }

    def run_row(self, files):
        frames = traceback.StackSummary.from_list([(file, 1, "f", "") for file in files])
        with mock.patch.object(problems, "GLUE", GLUE):
            frame = problems.culprit(frames)
        return frame and frame.filename.rpartition("/")[2]


class Imports(Table):
    ROWS = {
        "several modules": ("import os, a.b as c", [("os", []), ("a.b", [])]),
        "names": ("    from a.b import c, d as e  # f", [("a.b", ["c", "d"])]),
        "names in brackets": ("from a import (b,\n    c)", [("a", ["b"])]),
        "all names": ("from a import *", [("a", [])]),
        "a comment": ("# import a", []),
    }

    def run_row(self, source):
        return module("preload").imports_in(source)


class BusyLoops(Table):
    """How often a program that does not block waits for time to pass, and its result."""

    ROWS = {
        "a short loop": ("while x < 1000: x += 1", (0, 1000)),
        "many of those": ("for _ in range(50):\n y = 0\n while y < 999: y += 1", (0, 0)),
        "a loop that polls": ("while not spins: pass", (1, 0)),
        "else and continue": ("while x < 3:\n x += 1; continue\nelse: x = -x", (0, -3)),
    }

    def run_row(self, source):
        busy, spins = module("busy_loops"), []
        names = {busy.ENTER: busy.enter, "spins": spins, "x": 0}
        with mock.patch.object(scheduler, "spin", lambda: spins.append(1)):
            exec(busy.compile_counted(source.encode(), self.id()), names)
        return len(spins), names["x"]


class Proposals(Table):
    """The diagnosis after a number of propose() calls whose commands are in no entry."""

    ROWS = {
        "a few calls": (4, None, [], None),
        "nothing is logged": (5, None, [], mistake(
            "propose() was called 5 times on the leader, but the log in state() has none "
            "of the commands. It must make the leader append the text that it is given, "
            "in the form that your Raft accepts.")),
        "each call raises": (5, KeyError("put"), [], mistake(
            "each call of propose() raised KeyError: 'put'")),
        "entry() hides the commands": (5, None, ["xa0dmc"] * 5, mistake(
            "the log grows, but entry() returns no command: for 'xa0dmc' it returned "
            "(1, 'xa0dmc'). Its second value must contain the text that propose() was "
            "given; decode it if need be.")),
    }

    def run_row(self, calls, error, log):
        node = node_class(me=1, nodes=[1], first_start=True, entry=lambda _, e: (1, e))()
        observer = module("observer").Observer(node)
        observer.update(("leader", 1, 1, log, 0), set(), {})
        proposals = module("proposals").Proposals(observer)
        with mock.patch("sys.stderr"):
            for _ in range(calls):
                proposals.ended(None, error)
        return proposals.check()
