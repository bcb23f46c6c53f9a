#!/usr/bin/env python3
"""Runs `raftsim check-history` on histories whose verdict is known.

    test_check_history.py RAFTSIM SOURCE

These are small ones of this project (histories/), random ones that a search
through all orders judges as well, long ones, and those that
others recorded, if the variable HISTORIES names a folder of them.
"""

import itertools
import json
import math
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
from history_harness import (  # noqa: E402
    OWN_HISTORIES, RAFTSIM, SOURCE, check, check_all, has_order, is_linearizable, lines,
    random_history, add_correct_results)

# A folder of histories from other projects, with their verdicts in expected.tsv.
EXTERNAL_HISTORIES = pathlib.Path(os.environ.get("HISTORIES", "none"))
# The number of random histories that are compared with the brute-force search.
N_SEEDS = 1000


class Verdicts(unittest.TestCase):
    """Tests that the command says correctly whether a history is linearizable."""

    def test_own_histories(self):
        for path in sorted(OWN_HISTORIES.glob("*.txt")):
            for history in OWN_HISTORIES.glob(path.stem + ".*"):
                if history != path:
                    code, out = check(history)
                    expected = path.read_text()
                    self.assertEqual(out, f"{history}: {expected}")
                    self.assertEqual(code, expected.startswith("not"))

    def test_histories_of_others(self):
        if not EXTERNAL_HISTORIES.is_dir():
            self.skipTest(f"{EXTERNAL_HISTORIES} is not there")
        table = (EXTERNAL_HISTORIES / "expected.tsv").read_text().split("\n")[1:-1]
        expected = dict(line.split("\t") for line in table)
        _, out = check("--json", *(EXTERNAL_HISTORIES / name for name in expected))
        found = {pathlib.Path(each["history"]).name:
                 "yes" if each["linearizable"] else "no"
                 for each in map(json.loads, out.splitlines())}
        self.assertEqual(found, expected)

    def test_random_histories(self):
        histories = [random_history(seed) for seed in range(N_SEEDS)]
        expected = [is_linearizable(each) for each in histories]
        found = check_all([lines(each) for each in histories])
        self.assertEqual([each["linearizable"] for each in found], expected)
        n_reported = sum(self.check_possible(seed, verdict["contradiction"])
                         for seed, verdict in enumerate(found)
                         if not verdict["linearizable"])
        self.assertGreater(n_reported, 20)
        self.assertGreater(expected.count(False), N_SEEDS // 10)

    def check_possible(self, seed, found):
        """Checks the values that the message says the key could have had at the last
        operation. They must include each value that allows an order, and not the one that
        was read. Returns False if the message lists none."""
        reported = found["message"].partition("could only be ")[2]
        if not reported:
            return False
        operations = random_history(seed)
        for number, each in enumerate(operations):
            each["over"] = each.get("end", 1000), number
        last = max((operations[each["first_line"] - 1]
                    for each in found["operations"] if not each["source"]),
                   key=lambda each: each["over"])
        others = [each for each in operations if each["key"] == found["key"]
                  and each["start"] <= last["end"] and each is not last]
        for each in others:
            if each["over"] > last["over"]:
                each["optional"] = True
        possible = set(re.split(", | or ", reported))
        fits = {value or "nothing" for value in [None, *"abcdefgh"]
                if has_order([*others, {**last, "kind": "read", "value": value}])}
        if last["kind"] == "cas" and last["succeeded"]:
            fits.discard(last["expected"] or "nothing")
        self.assertLessEqual(fits, possible, f"seed {seed}")
        if last["kind"] == "read":
            self.assertNotIn(last["value"] or "nothing", possible)
        return True

    def test_an_initial_value(self):
        histories = [random_history(seed, first="a") for seed in range(300)]
        expected = [is_linearizable(each, "a") for each in histories]
        found = check_all([lines(each) for each in histories],
                          "--initial-value", "a")
        self.assertEqual([each["linearizable"] for each in found], expected)
        self.assertNotEqual([is_linearizable(each) for each in histories],
                            expected)

    def test_the_hint_at_an_initial_value(self):
        path = OWN_HISTORIES / "initial-value.edn"
        for value, code in ("0", 0), ("1", 1), ('"0"', 1), ("0 1", 2), ("[", 2):
            self.assertEqual(check("--initial-value", value, path)[0], code)
        self.assertIn("The register, at first 1:",
                      check("--initial-value", "1", path)[1])

    def test_a_million_operations(self):
        """Clients write in turn, and another one reads; its last value is an old one."""
        with tempfile.NamedTemporaryFile("w", suffix=".edn") as history:
            for i in range(250000):
                history.write(
                    f"{{:process 0, :type :invoke, :f :write, :value {i}}}\n"
                    "{:process 2, :type :invoke, :f :read, :value nil}\n"
                    f"{{:process 0, :type :ok, :f :write, :value {i}}}\n"
                    f"{{:process 2, :type :ok, :f :read, :value {i}}}\n"
                    f"{{:process 1, :type :invoke, :f :cas, :value [{i} {-i}]}}\n"
                    f"{{:process 1, :type :ok, :f :cas, :value [{i} {-i}]}}\n"
                    "{:process 2, :type :invoke, :f :read, :value nil}\n"
                    f"{{:process 2, :type :ok, :f :read, :value {-i}}}\n")
            history.write("{:process 3, :type :invoke, :f :read, :value nil}\n"
                          "{:process 3, :type :ok, :f :read, :value 5}\n")
            history.flush()
            code, out = check(history.name)
            self.assertIn("client 3 read 5 (lines 2000001 and 2000002)", out)
            self.assertEqual(code, 1)

    def test_a_limit_is_no_verdict(self):
        """Twelve writes overlap, and the readers disagree at the very end."""
        operations = [
            {"kind": "write", "value": i % 3, "start": 0, "end": 100}
            for i in range(12)]
        operations += [
            {"kind": "cas", "expected": i % 3, "value": (i + 1) % 3,
             "succeeded": True, "start": 1, "end": 90} for i in range(12)]
        operations += [
            {"kind": "read", "value": 7, "start": 101, "end": 102}]
        operations += [
            {"kind": "write", "value": 7, "start": 0, "end": 1}]
        code, out = check("--max-steps", "10", "-", text=lines(operations))
        self.assertEqual(code, 1)
        self.assertTrue(out.startswith("standard input: not evaluated"), out)

    def test_a_trace_of_raftsim(self):
        scenario = pathlib.Path(SOURCE, "scenarios", "lease-beyond-drift.json")
        with tempfile.TemporaryDirectory() as folder:
            trace = pathlib.Path(folder, "trace")
            run = subprocess.run(
                [RAFTSIM, "run", scenario, "--trace", trace, "--trace-format",
                 "jsonl"], capture_output=True, check=False, timeout=100)
            self.assertIn(b"inearizab", run.stdout)
            code, out = check(trace)
            self.assertIn("not linearizable", out)
            self.assertEqual(code, 1)


def long_history(seed, values, ending):
    """Returns 6,000 linearizable operations on one key, about six at a time. `values`
    yields the values to write, and `ending` is the probability that an operation ends."""
    chance = random.Random(seed)
    operations = [{"key": "x", "kind": chance.choice(["read", "write", "cas"]),
                   "start": 5 * i} for i in range(6000)]
    return add_correct_results(operations, chance, values, ending=ending)


def one_by_one(start, *steps):
    """Returns operations that do not overlap, from (kind, value) pairs, from time `start`
    on."""
    return [{"key": "x", "kind": kind, "value": value,
             "start": start + 2 * i, "end": start + 2 * i + 1}
            for i, (kind, value) in enumerate(steps)]


class LongHistories(unittest.TestCase):
    """A failure is found without going through all orders of what came before."""

    def test_a_failure_at_the_end(self):
        """Nothing before it is taken for a failure, either."""
        stale = one_by_one(40000, ("write", "p"), ("write", "q"), ("read", "p"))
        texts = []
        for seed in range(6):
            right = (long_history(seed, itertools.cycle("abcde"), 1) if seed % 2
                     else long_history(seed, itertools.count(), 0.99))
            texts.append(lines(right + stale))
        for seed, found in enumerate(check_all(texts, "--max-steps", 50000)):
            self.assertIs(found["linearizable"], False, f"seed {seed}")
            named = found["contradiction"]["operations"]
            self.assertEqual([each["first_line"] for each in named],
                             [6001, 6002, 6003], f"seed {seed}")
            self.assertTrue(found["contradiction"]["smallest"])

    def test_a_failure_that_no_short_stretch_shows(self):
        """A write without an end is seen twice, far apart."""
        filler = [("write", i) for i in range(3000)]
        once = [{"key": "x", "kind": "write", "value": "p", "start": 0}]
        once += one_by_one(1, ("read", "p"), *filler)
        twice = once + one_by_one(7000, ("read", "p"))
        right, wrong = check_all([lines(once), lines(twice)])
        self.assertIs(right["linearizable"], True)
        named = wrong["contradiction"]["operations"]
        self.assertEqual([(each["kind"], each["ended"]) for each in named],
                         [("write", False), ("read", True), ("write", True),
                          ("read", True)])

    def test_the_search_for_the_smallest_is_bounded(self):
        """What it leaves is still a contradiction, and fits on a screen."""
        steps = [(kind, i) for i in range(500) for kind in ("write", "read")]
        text = lines(one_by_one(0, *steps, ("read", 0)))
        found, = check_all([text], "--max-steps", 10)
        self.assertIs(found["linearizable"], False)
        self.assertFalse(found["contradiction"]["smallest"])
        self.assertEqual(found["contradiction"]["operations"][-1]["first_line"], 1001)
        _, out = check("--max-steps", 10, "-", text=text)
        self.assertLess(out.count("\n"), 50)
        self.assertIn("more, which --json lists", out)


def contradict(named, others, firsts, last=math.inf):
    """Returns whether the operations `named` in a report cannot be linearized from any
    initial value in `firsts`, even if each of the `others` may take effect at any time,
    or never. Others that start after the time `last` are left out. A write that ended
    before a named write of its value keeps its time. If a named compare-and-set failed,
    all keep their times, because any write could explain it."""
    are_free = all(each.get("succeeded", True) or "end" not in each for each in named)
    loose = []
    for other in others:
        if other["kind"] == "read" or other["start"] > last:
            continue
        is_behind = any(each["kind"] != "read" and each["value"] == other["value"]
                        and other.get("end", math.inf) <= each.get("end", -1)
                        for each in named)
        if is_behind or not are_free:
            loose.append({**other, "optional": True})
        elif (other.get("succeeded", True) or "end" not in other) and (
                other.get("expected") != other["value"]):
            kind = "append" if other["kind"] == "append" else "write"
            loose.append({"kind": kind, "value": other["value"], "start": -math.inf})
    return not any(has_order(named + loose, first) for first in firsts)


class Contradictions(unittest.TestCase):
    """Tests that the operations in a report really contradict each other."""

    def test_of_recorded_histories(self):
        histories = [random_history(seed) for seed in range(1, 4 * N_SEEDS, 2)]
        n_with_sources = 0
        for history, found in zip(histories, check_all(list(map(lines, histories)))):
            if found["linearizable"] is not False:
                continue
            found = found["contradiction"]
            numbers = [each["first_line"] - 1 for each in found["operations"]]
            named = [history[i] for i in numbers]
            others = [each for i, each in enumerate(history)
                      if i not in numbers and each["key"] == found["key"]]
            last = max(each["end"] for each, reported in zip(named, found["operations"])
                       if not reported.get("source"))
            self.assertTrue(contradict(named, others, [None], last),
                            f"{lines(named)}have an order with\n{lines(others)}")
            if not found["from_start"]:
                seen = {each.get(field) for each in named
                        for field in ("value", "expected")}
                self.assertTrue(contradict(named, [], {None, "z", *seen}),
                                lines(named))
            n_with_sources += any(each.get("source") for each in found["operations"])
        self.assertGreater(n_with_sources, 50)

    def test_of_explain(self):
        """Each of them also has its line among the steps."""
        scenario = pathlib.Path(SOURCE, "scenarios", "lease-beyond-drift.json")
        n_explained = 0
        for seed in range(1, 13):
            out = subprocess.run([RAFTSIM, "explain", scenario, "--seed", str(seed)],
                                 capture_output=True, check=False, timeout=100)
            steps, _, message = " ".join(out.stdout.decode().split()).partition(
                "What was violated")
            message = message.partition("Values are numbered")[0]
            named = []
            for start, end, client, verb, value in re.findall(
                    r"([\d.]+) s ([\d.]+) s (\d+) \d+ (read|write) (v\d+|no value)",
                    message):
                reported = f"client {client} {verb.replace('write', 'wrote')} {value}"
                self.assertRegex(steps, f"{reported} [^:]*{start} s to {end} s")
                # What begins in the microsecond of an end comes after it.
                named.append({"kind": "read" if verb == "read" else "write",
                              "value": None if value == "no value" else value,
                              "start": float(start) + 1e-7, "end": float(end)})
            if not named:
                continue
            n_explained += 1
            unnamed = ({each["value"] for each in named} - {None}
                       - {each["value"] for each in named if each["kind"] == "write"})
            writes = [{"kind": "write", "value": value, "start": 0}
                      for value in unnamed]
            self.assertFalse(has_order(named + writes), f"seed {seed}: {message}")
        self.assertGreater(n_explained, 6)


if __name__ == "__main__":
    unittest.main()
