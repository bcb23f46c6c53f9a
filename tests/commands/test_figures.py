#!/usr/bin/env python3
"""Tests the numbers and exit codes that raftsim reports for runs that end badly: in an
outage, or because the Raft under test kills the process.

    test_figures.py RAFTSIM NODES

NODES is the folder with the adapters of the tests.
"""

import base64
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import zlib
from pathlib import Path

RAFTSIM, NODES = (str(Path(path).resolve()) for path in sys.argv[1:3])
# The options for an adapter that ends its process, in the way that the environment
# variable STRANGE names.
DYING_NODE = ["--node", f"{NODES}/dies.so"]


class Folder(unittest.TestCase):
    """A base class that runs raftsim in a temporary folder."""

    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def write(self, name, **scenario):
        (self.folder / name).write_text(json.dumps({"description": "x", **scenario}))

    def raftsim(self, *words, code=0, **variables):
        """Runs raftsim with these environment variables, asserts the exit code, and
        returns the standard output."""
        done = subprocess.run(
            [RAFTSIM, *words], cwd=self.folder, env={**os.environ, **variables},
            capture_output=True, text=True, check=False, timeout=100,
        )
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def page(self, *words, **variables):
        """Runs `raftsim view`, and returns the JSON data that its HTML page embeds."""
        if "zlib was missing" in subprocess.run(
            [RAFTSIM, "view", "none"], capture_output=True, text=True, check=False
        ).stderr:
            self.skipTest("raftsim view is not built")
        self.raftsim("view", *words, "-o", "page.html", **variables)
        text = (self.folder / "page.html").read_text("utf-8")
        packed = re.search(r'id="run">([^<]*)<', text)[1]
        return json.loads(zlib.decompress(base64.b64decode(packed)))


class Outages(Folder):
    """Tests the report of an outage from which the cluster never recovers."""

    def run_with(self, *faults, **more):
        """Runs a scenario with a follower's crash and these faults; returns the JSON
        result."""
        self.write(
            "s.json", duration="10s", expect={"progress_within": "never"},
            faults=[{"at": "1s", "crash": "a follower"}, *faults], **more,
        )
        return json.loads(self.raftsim("run", "s.json", "--json"))

    def test_one_that_never_ends_is_not_dropped(self):
        for fault in (
            {"crash": "leader"},
            {"crash": "all"},
            {"pause": "all"},
            {"isolate": "leader"},
            {"disk": {"nodes": "all", "hangs": True}},
        ):
            with self.subTest(fault=fault):
                run = self.run_with({"at": "2s", **fault})
                self.assertEqual(run["recoveries"], 1)
                self.assertGreaterEqual(run["unrecovered"], 1)
                self.assertEqual(run["unrecovered_us"], 8_000_000)
                summary = self.raftsim("run", "s.json", "--details")
                self.assertIn("not recovered after 8 s", summary)
                table = self.raftsim("compare", "s.json", "--node", "builtin")
                self.assertRegex(table, "longest time.* not recovered after 8 s")

    def test_a_cluster_that_serves_or_has_no_work_has_none(self):
        for clients in 3, 0:
            run = self.run_with(workload={"clients": clients})
            self.assertEqual((run["unrecovered"], run["unrecovered_us"]), (0, 0))


class Deaths(Folder):
    """Tests that commands finish their reports when a node ends the process."""

    def setUp(self):
        super().setUp()
        self.write("dies.json", faults=[{"at": "500ms", "crash": "leader"}])
        self.write("good.json", duration="1s", workload={"clients": 0})
        self.write("bad.json", duration="1s", workload={"clients": 0},
                   expect={"commits_at_least": 9})

    def test_the_other_files_are_run_and_counted(self):
        files = "bad.json", "dies.json", "good.json"
        for how in "abort", "kill", "exit":
            with self.subTest(how=how):
                output = self.raftsim("run", *files, *DYING_NODE, code=3, STRANGE=how)
                self.assertRegex(output, r"s:\n  bad.json.*\n.*\n  dies.json.* ended")
                self.assertTrue(output.splitlines()[-1].startswith(
                    "1 of 3 scenarios as expected"), output)
                lines = self.raftsim("run", *files, *DYING_NODE, "--json", code=3,
                                     STRANGE=how)
                self.assertEqual(
                    [json.loads(line)["verdict"] for line in lines.splitlines()],
                    ["unexpected", "died", "as_expected"],
                )

    def test_seeds_end_with_their_totals(self):
        output = self.raftsim(
            "run", "good.json", "bad.json", "dies.json", "--seeds", "1..5", *DYING_NODE,
            code=3, STRANGE="abort",
        )
        self.assertIn("1 of 3 runs as expected", output)
        self.assertRegex(output, "To reproduce the first failure: .* run bad.json")

    def test_every_command_outlives_the_node(self):
        self.raftsim("run", "dies.json", *DYING_NODE, "--failures=.", code=3,
                     STRANGE="abort")
        output = self.raftsim("replay", "dies-1.json", code=3, STRANGE="abort")
        self.assertIn("STILL FAILING", output)
        output = self.raftsim("explain", "dies.json", *DYING_NODE, code=3,
                              STRANGE="abort")
        step = int(re.search(r"node \d ended its process in step (\d+)", output)[1])
        for words in ["dies-1.json"], ["dies.json", *DYING_NODE]:
            reported = self.page(*words, STRANGE="abort")["explanation"]
            self.assertIn(f"in step {step} ", reported["contract"])
            self.assertEqual(reported["run_steps"], step - 1)

    def test_a_signal_to_the_command_alone_ends_the_run_in_good_order(self):
        self.write("long.json", duration="1000h")
        words = [RAFTSIM, "run", "long.json", *DYING_NODE, "--trace", "trace"]
        with subprocess.Popen(words, cwd=self.folder, stdout=subprocess.PIPE) as run:
            trace = self.folder / "trace"
            while run.poll() is None and not (trace.exists() and trace.stat().st_size):
                time.sleep(0.01)
            run.send_signal(signal.SIGTERM)
            self.assertIn(b"INTERRUPTED", run.communicate(timeout=60)[0])
        self.assertEqual(run.returncode, 130)


class Lengths(Folder):
    """Tests that run, explain and view agree on the steps and the duration of a run."""

    def test_all_commands_report_the_same(self):
        for name in "leader-crash", "wan", "first-election":
            run = json.loads(self.raftsim("run", name, "--json"))
            for reported in (
                json.loads(self.raftsim("explain", name, "--json", code=1)),
                self.page(name)["explanation"],
            ):
                self.assertEqual(
                    (reported["run_steps"], reported["run_time_us"]),
                    (run["steps"], run["virtual_time_us"]),
                )


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
