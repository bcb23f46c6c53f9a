"""Tests which lines get coverage probes (marks.py), and where a thread is preempted."""

import sys
from types import SimpleNamespace
from typing import Any
from unittest import mock

from kit import Table, module

busy, marks = module("busy_loops"), module("marks")
preemption = module("preemption")
scheduler = module("scheduler").scheduler
marks.install()
setattr(marks, "is_own", lambda path, _: path.startswith("/raft/"))
setattr(sys.modules["builtins"], busy.ENTER, busy.enter)


def load(source: str, name: str) -> dict[str, Any]:
    names = {"clock": module("clock"), "Lock": module("threads").Lock,
             "key": type("Peer", (module("randomness").StableHash,), {})(),
             "local": __import__("_threading_local").local()}
    exec(busy.compile_counted(source.encode(), f"/raft/{name}.py"), names)
    return names


class Lines(Table):
    """A row has a file, its lines with code, and those that f() runs."""

    def run_row(self, source: str) -> Any:
        marks.marks.__init__()
        marks.install()
        load(source, self.id())["f"]()
        [file] = marks.marks.unreported.values()
        return list(file["code"]), file["ran"]

    ROWS = {
        "only statements of functions count": (
            '"""A."""\nfrom __future__ import annotations\nx = 1\nclass A:\n y = 2\n'
            'def f():\n """B."""\n global x\n x = (\n  f.__doc__[0])\ndef g(): ...\n',
            ([9], [9])),
        "an exception leaves the rest of its block": (
            "def f():\n try:\n  1 / 0\n  f()\n except ArithmeticError:\n  pass\n"
            " else:\n  f()\n finally:\n  return\n", ([2, 3, 4, 6, 8, 10], [2, 3, 6, 10])),
        "branches and inner functions have their own": (
            "def f():\n match 1:\n  case 0:\n   f()\n  case 1:\n   def g():\n    f()\n"
            " if f:\n  return\n elif g:\n  f()\n",
            ([2, 4, 6, 7, 8, 9, 10, 11], [2, 6, 8, 9])),
    }


class Preemptions(Table):
    """A row has the body of f(), from line 3 on. The line with '# asks' is drawn. The
    result has the line at which the thread is preempted, and r.n at that time."""

    def run_row(self, body: str, n_threads: int = 2) -> Any:
        raft = SimpleNamespace(term=1, vote=None, log=[], n=0)
        node = SimpleNamespace(
            state=lambda: ("follower", raft.term, raft.vote, raft.log, 0))
        observer = SimpleNamespace(node=node, compacts=False, votes={"None": 0})
        source = f"def g(): return True\ndef f(r):\n{body}\n"
        asks = source[:source.index("# asks")].count("\n") + 1
        own, pauses = preemption.Preemptor(observer, 0, 10**6), []
        own.rng = SimpleNamespace(random=lambda: 0)
        own.threads = {scheduler.current, *range(n_threads - 1)}
        own.report({})
        marks.marks.on_reach = lambda *mark: mark[1] == asks and own.reach(*mark)
        with mock.patch.object(scheduler, "pause", lambda _: pauses.append(
                (int(own.unreported.partition(":")[2]), raft.n))):
            load(source, "holds")["f"](raft)
        self.assertIsNone(sys.getprofile())
        return pauses

    ROWS = {
        "a function begins": (" r.n = 1 # asks", [(3, 0)]),
        "without a call, a test and a change are one step": (
            " pass\n if r.n == 0: # asks\n  r.n = 1", []),
        "len() and append() do not count": (
            " pass\n if len(r.log) == 0: # asks\n  [].append(1)\n  r.n = 1", []),
        "a loop's counter does not count": (
            " pass\n while r.n == 0: # asks\n  r.n = 1", []),
        "the kit's hash of a plain object does not count": (
            " d = {}\n if key not in d: # asks\n  d[key] = r.n = 1", []),
        "not within a method of a dictionary either": (
            " d = {key: 1}\n r.n = 1 # asks\n d.pop(key)\n r.n = len(d)", [(5, 1)]),
        "a thread's local data does not count": (
            " local.a = 0\n if local.a == 0: # asks\n  r.n = 1", []),
        "a loop turns": (" for _ in 0, 1:\n  r.n += 1 # asks", [(4, 1)]),
        "so does one without a condition": (
            " while True:\n  r.n += 1 # asks\n  if r.n == 2: break", [(5, 1)]),
        "a loop tests its condition before a switch": (
            " while r.n < 2:\n  r.n += 1 # asks", []),
        "a loop that is left does not turn": (
            " for _ in 0, 1:\n  r.n += 1 # asks\n  break", []),
        "a call of Python lets another thread in": (
            " pass\n if r.n == 0 and g(): # asks\n  r.n = 1", [(1, 0)]),
        "a call of C does so before its result is stored": (
            " pass\n r.n = max(r.n, 1) # asks", [(4, 0)]),
        "so does the clock": (" pass\n r.n = clock.monotonic() # asks", [(4, 0)]),
        "an unlock does": (" with Lock():\n  pass\n r.n = 1 # asks", [(5, 0)]),
        "a lock is held": (" with Lock():\n  g() # asks", []),
        "the Raft has one thread": (" g() # asks", 1, []),
        "half of a change is made": (" r.term = 2\n r.vote = 3\n g() # asks", []),
        "the log has changed without a lock": (" r.log = [1]\n g() # asks", []),
        "it has changed with one": (
            " with Lock():\n  r.log = [1]\n g() # asks", [(5, 0)]),
        "a follower has seen a new term": (" r.term = 2\n g() # asks", [(1, 0)]),
        "an event loop runs": (
            " async def h():\n  g() # asks\n __import__('asyncio').run(h())", []),
    }
