#!/usr/bin/env python3
"""Tests the statistics of 'raftsim measure', such as the time to a new leader, by
computing them again from the traces of the same runs.

    test_measure.py RAFTSIM FOLDER

Nothing here uses the samples of the simulator, nor its formulas: the share that has
ended is a product over the waits, and the influence of a run on it is found by giving
that run a little more weight.
"""

import collections
import csv
import io
import json
import math
import os
import subprocess
import sys
import tempfile
import unittest

RAFTSIM = os.path.abspath(sys.argv[1])
del sys.argv[1:3]

SEEDS = "1..16"
# The duration of each run.
END_US = 3_000_000
# The time that an answer takes from a node to its client.
CLIENT_DELAY_US = 500
LEADER_CRASHES = {
    "description": "The leader crashes again and again, until the very end.",
    "nodes": 5,
    "duration": f"{END_US}us",
    "raft": {"pre_vote": False, "check_quorum": False},
    "workload": {"clients": 2, "rate": "20/s", "timeout": "60ms", "sessions": False,
                 "operations": {"set": 1}},
    "nemeses": [{"every": {"uniform": ["300ms", "900ms"]}, "from": "600ms",
                 "crash": "leader", "for": "100ms"}],
    "expect": {"progress_within": "never"},
}


def raftsim(*words):
    """Runs a subcommand on LEADER_CRASHES with all SEEDS, and returns its output."""
    with tempfile.TemporaryDirectory() as folder:
        with open(os.path.join(folder, "s.json"), "w", encoding="utf-8") as file:
            json.dump(LEADER_CRASHES, file)
        return subprocess.run(
            [RAFTSIM, words[0], "s.json", "--seeds", SEEDS, "--quiet", *words[1:]],
            cwd=folder, capture_output=True, text=True, check=True,
        ).stdout


def traces(setting):
    """Returns the trace records of each run, with `setting` given to --set."""
    runs = []
    text = raftsim("run", "--set", setting, "--trace", "-", "--trace-format", "jsonl")
    for record in (json.loads(line) for line in text.splitlines() if line[0] == "{"):
        if record["record"] == "run":
            runs.append([])
        else:
            runs[-1].append(record)
    return runs


def wait(since_us, ends_us):
    """Returns the time from `since_us` to the earliest of `ends_us`, and False. Without
    any end the wait is censored: it returns the time to the run's end, and True."""
    return (min(ends_us) - since_us, False) if ends_us else (END_US - since_us, True)


def samples_of(records):
    """Returns one run's samples for each metric of the report. A sample is (value in
    thousandths of the metric's unit, whether it is censored)."""
    of = collections.defaultdict(list)
    for record in records:
        of[record["record"]].append(record)
    elected = {}  # the time of each term's election
    for step in of["step"]:
        if step["view"]["role"] == "leader":
            elected.setdefault(step["view"]["term"], step["time_us"])
    crashes = [crash["time_us"] for crash in of["crash"]]
    answers = {answer["operation"]: answer["time_us"] for answer in of["answer"]}
    commits = max(step["view"]["commit"] for step in of["step"])
    return {
        "to_leader_ms": [wait(crash, [at for at in elected.values() if at > crash])
                         for crash in crashes],
        # What the leader had answered before it crashed is still on its way.
        "to_answer_ms": [
            wait(crash, [at for at in answers.values() if at > crash + CLIENT_DELAY_US])
            for crash in crashes
            if any(answers.get(call["operation"], END_US) > crash + CLIENT_DELAY_US
                   for call in of["call"])],
        "latency_ms": [
            wait(call["time_us"], [at for at in [answers.get(call["operation"])] if at])
            for call in of["call"]],
        "commits_per_second": [(round(commits * 1e9 / END_US), False)],
        "needless_elections": [
            (1000 * sum(not any(before <= crash < after for crash in crashes)
                        for before, after in zip(sorted(elected.values()),
                                                 sorted(elected.values())[1:])), False)],
    }


def ended_shares(runs, weights):
    """Returns the Kaplan-Meier estimate: for each length, the share of waits that ended
    by then. `runs` has each run's samples, and `weights` each run's weight."""
    waits = sorted((sample, weight) for run, weight in zip(runs, weights)
                   for sample in run)
    at_risk = sum(weight for _, weight in waits)
    left = 1.0
    shares = {}
    for (length, is_censored), weight in waits:
        if not is_censored:
            left *= 1 - weight / at_risk
            shares[length] = 1 - left
        at_risk -= weight
    return shares


def median_interval(runs):
    """Returns the bounds of the median's confidence interval by a sign test, with None
    for a bound that the samples do not reach."""
    runs = [run for run in runs if run]
    total = sum(map(len, runs))
    nudge = 1e-6
    shares = ended_shares(runs, [1] * len(runs))
    nudged = [ended_shares(runs, [1 + nudge * (i == k) for k in range(len(runs))])
              for i in range(len(runs))]
    low = high = None
    for length, share in shares.items():
        scores = [len(run) * (share - 0.5) + total * (other[length] - share) / nudge
                  for run, other in zip(runs, nudged)]
        limit = math.hypot(*scores) * (1.96 + len(runs) ** -0.5)
        if low is None and sum(scores) >= -limit:
            low = length
        if high is None and sum(scores) > limit:
            high = length
    return low, high


def metrics(runs):
    """Returns the median with its interval, the 99th percentile and the worst value, with
    None where too few waits ended."""
    shares = ended_shares(runs, [1] * len(runs))
    found = {name: next((at for at, share in shares.items() if share >= p - 1e-9), None)
             for name, p in [("median", 0.5), ("p99", 0.99), ("worst", 1)]}
    found["median_low"], found["median_high"] = median_interval(runs)
    return found


class Metrics(unittest.TestCase):
    """Compares the report with the recomputed statistics, at two rates of message
    loss."""

    VARY = ("--vary", "network.drop=0%,35%")

    @classmethod
    def setUpClass(cls):
        cls.report = raftsim("measure", *cls.VARY, "--json", "-", "-j", "2")
        cls.rows = json.loads(cls.report)["rows"]
        cls.samples = [
            [samples_of(run) for run in traces(f"network.drop={drop}")]
            for drop in ("0%", "35%")
        ]

    def check(self, index, name, slack=0, sign=1):
        """Checks the metric `name` in row `index` of the report, and returns it. `slack`
        is the fraction by which a value may be too high. `sign` is -1 if lower is
        worse."""
        reported = self.rows[index][name]
        runs = [[(sign * length, is_censored) for length, is_censored in run[name]]
                for run in self.samples[index]]
        everything = [sample for run in runs for sample in run]
        longest = max(everything)
        self.assertEqual(reported["samples"], len(everything))
        self.assertEqual(reported["censored"], sum(sample[1] for sample in everything))
        self.assertIn(longest, runs[int(reported["worst_seed"]) - 1])
        wanted = metrics(runs)
        if name.startswith("to_") and reported["censored"]:
            wanted["worst"] = None
        if sign < 0:
            wanted["median_low"], wanted["median_high"] = (
                wanted["median_high"], wanted["median_low"])
        for statistic, value in wanted.items():
            with self.subTest(name=name, statistic=statistic):
                self.assertEqual(statistic in reported["lower_bounds"], value is None)
                value = sign * (longest[0] if value is None else value)
                self.assertGreaterEqual(round(reported[statistic] * 1000), value)
                self.assertLessEqual(round(reported[statistic] * 1000),
                                     value * (1 + slack))
        return reported

    def test_the_time_to_the_next_leader(self):
        for index in (0, 1):
            reported = self.check(index, "to_leader_ms")
            self.assertGreater(reported["censored"], 0)
            self.assertGreater(reported["samples"], 2 * self.rows[index]["runs"])

    def test_the_time_to_the_next_answer(self):
        self.assertGreater(self.check(0, "to_answer_ms")["censored"], 0)

    def test_latency(self):
        for index in (0, 1):
            reported = self.check(index, "latency_ms", slack=1 / 128)
            self.assertGreater(reported["censored"], 0)

    def test_commits(self):
        for index in (0, 1):
            self.check(index, "commits_per_second", sign=-1)

    def test_needless_elections(self):
        self.assertEqual(self.check(0, "needless_elections")["worst"], 0)
        self.assertGreater(self.check(1, "needless_elections")["worst"], 0)

    def test_runs_that_have_not_recovered_are_counted(self):
        count = sum(any(is_censored for _, is_censored in
                        run["to_leader_ms"] + run["to_answer_ms"])
                    for run in self.samples[0])
        self.assertEqual(self.rows[0]["unrecovered"], count)

    def test_the_number_of_workers_does_not_matter(self):
        self.assertEqual(raftsim("measure", *self.VARY, "--json", "-", "-j", "1"),
                         self.report)

    def test_csv_has_the_same_metrics(self):
        table = csv.DictReader(io.StringIO(raftsim("measure", *self.VARY, "--csv", "-")))
        lines = list(table)
        self.assertEqual([line["network.drop"] for line in lines], ["0%", "35%"])
        for line, row in zip(lines, self.rows):
            for name in self.samples[0][0]:
                for statistic in "median", "median_low", "median_high", "p99", "worst":
                    sign = ">" * (statistic in row[name]["lower_bounds"])
                    self.assertEqual(line[f"{name}_{statistic}"],
                                     f"{sign}{row[name][statistic]}")


if __name__ == "__main__":
    unittest.main()
