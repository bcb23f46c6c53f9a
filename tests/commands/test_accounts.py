#!/usr/bin/env python3
"""Tests that a result accounts for each run and each expectation that was asked for.

    test_accounts.py RAFTSIM SOURCE

SOURCE is the top of the source tree. A seed draws the scenario, the options and the kind
of node of each case.
"""

import json
import random
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

RAFTSIM, SOURCE = (Path(path).resolve() for path in sys.argv[1:3])

# The values that an expectation may get. Most of them hold, and some do not.
OF_WINDOWS = {
    "commits_at_least": [1, 5, 10**6],
    "commits_at_most": [10**6],
    "elections_at_most": [0, 50],
    "terms_at_most": [100],
    "answers_at_least": [1],
    "installs_at_most": [1000],
    "leader_within": ["5s"],
    "answered_within": ["9s"],
}
OF_RUN = {
    "progress_within": ["10s"],
    "despite_faults": [True],
    "settles": [True],
    "keeps_rules": [True],
    "keeps_promises": [True],
}
FAULTS = [
    {"at": "500ms", "crash": 1},
    {"at": "500ms", "crash": 2, "for": "200ms"},
    {"at": "400ms", "partition": [[1], [2, 3]]},
    {"at": "600ms", "pause": 3, "for": "100ms"},
]
OTHER_RAFTS = [
    {"any_pace": True},
    {"need": ["builtin"]},
    {"set": ["expect.elections_at_most=null"]},
    {"set": ["expect.during=null"]},
]


def draw_keys(draw, values):
    keys = draw.sample(sorted(values), draw.randrange(4))
    return {key: draw.choice(values[key]) for key in keys}


def draw_scenario(draw):
    """Returns a scenario, and the JSON pointers of its expectations."""
    expect = draw_keys(draw, OF_WINDOWS) | draw_keys(draw, OF_RUN)
    pointers = {f"/expect/{key}" for key in expect}
    for number in range(draw.randrange(3)):
        window = draw_keys(draw, OF_WINDOWS) or {"terms_at_most": 100}
        pointers |= {f"/expect/during/{number}/{key}" for key in window}
        expect.setdefault("during", []).append({"from": "300ms", **window})

    scenario = {"nodes": 3, "duration": "1s", "expect": expect,
                "faults": draw.sample(FAULTS, draw.randrange(2))}
    if draw.random() < 0.4:
        scenario["other_rafts"] = draw.choice(OTHER_RAFTS)
    return scenario, pointers


class Accounts(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name)
        cls.raftsim("init")
        headers = cls.raftsim("--includedir").stdout.strip()
        subprocess.run(["cc", "-shared", "-fPIC", f"-I{headers}", "my_raft.c",
                        "my_node.c", "-o", "my.so"], cwd=cls.folder, check=True)
        program = f"{sys.executable} -S {SOURCE}/tests/nodes/complete.py"
        cls.libraries = ["builtin", "./my.so"]
        cls.nodes = [*cls.libraries, *cls.libraries, program]

    @classmethod
    def raftsim(cls, *words):
        return subprocess.run([RAFTSIM, *words], cwd=cls.folder, capture_output=True,
                              text=True, check=False)

    def report(self, *words):
        done = self.raftsim(*words)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        report = json.loads(done.stdout)
        self.assertEqual(report["exit_code"], done.returncode)
        return report

    def write_case(self, draw):
        """Writes a scenario, and returns its expectations and the options to run it."""
        scenario, pointers = draw_scenario(draw)
        (self.folder / "s.json").write_text(json.dumps(scenario))
        options = ["s.json", "--node", draw.choice(self.nodes)]
        options += draw.choice([[], [], ["--portable"], ["--no-checks"]])
        return pointers, options

    def test_a_run_lists_each_expectation(self):
        results = set()
        for seed in range(60):
            with self.subTest(seed=seed):
                asked, options = self.write_case(random.Random(seed))
                report = self.report("run", *options, "--json")
                if report["verdict"] == "not_tested":
                    self.assertEqual(report["exit_code"], 1)
                    continue

                listed = {each["pointer"]: each["result"]
                          for each in report["expectations"]}
                self.assertEqual(len(listed), len(report["expectations"]))
                self.assertLessEqual(asked, set(listed))
                if "missed" in listed.values():
                    self.assertEqual(report["exit_code"], 1)
                elif report["exit_code"] == 0:
                    self.check_screen(options, listed)
                results |= set(listed.values())
        self.assertEqual(results, {"met", "missed", "not_checked"})

    def check_screen(self, options, listed):
        screen = self.raftsim("run", *options).stdout
        shown = screen.partition("\n  expectation ")[2]
        unchecked = list(listed.values()).count("not_checked")
        self.assertEqual(shown.count("  not checked\n"), unchecked)
        for pointer in listed:
            self.assertIn(pointer.rpartition("/")[2], screen)

    def test_a_sweep_runs_each_seed_and_names_what_it_has_not_checked(self):
        for seed in range(100, 112):
            with self.subTest(seed=seed):
                draw = random.Random(seed)
                _, options = self.write_case(draw)
                if "--no-checks" in options:
                    continue
                count = draw.randrange(1, 4)
                run = self.report("run", *options, "--json")
                sweep = self.report("sweep", *options, "--seeds", f"1..{count}", "-q",
                                    "--json", "-")
                self.assertEqual(sweep["runs"], count)
                if run["verdict"] == "not_tested":
                    self.assertNotEqual(sweep["verdict"], "passed")
                if run["exit_code"] == 0:
                    unchecked = {each["pointer"] for each in run["expectations"]
                                 if each["result"] == "not_checked"}
                    remarks = sweep["scenarios"][0].get("remarks", [])
                    self.assertLessEqual(unchecked, {each["pointer"] for each in remarks})

    def test_the_shards_of_a_test_make_or_name_each_run(self):
        for seed in range(200, 206):
            with self.subTest(seed=seed):
                draw = random.Random(seed)
                count, shards = draw.randrange(1, 12), draw.randrange(1, 4)
                options = ["--node", draw.choice(self.libraries), "--runs", str(count)]
                options += draw.choice([[], ["--time", "1ms"]])
                reports = [self.report("test", *options, "-q", "--shard",
                                       f"{shard + 1}/{shards}", "--json", "-")
                           for shard in range(shards)]
                self.assertEqual(count, sum(each["runs"] + each.get("runs_not_made", 0)
                                            for each in reports))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
