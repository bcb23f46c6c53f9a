#!/usr/bin/env python3
"""Tests --debug, which repeats a saved failure or a scenario, and stops in pdb or gdb
at the step that is to blame. The tests drive it through a pseudo-terminal.

    test_debug.py RAFTSIM NODES

NODES is the folder with the adapters of the tests.
"""

import json
import os
import platform
import pty
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

RAFTSIM, NODES = (str(Path(path).resolve()) for path in sys.argv[1:3])
TESTS = Path(__file__).resolve().parents[1]
ENDS = Path(NODES, "nodes/native/ends")
PROMPT = re.compile(r"\((Pdb|gdb)\) $")
# The scenario keys for a run without clients and without a check of progress.
NO_CLIENTS = {"workload": {"clients": 0}, "expect": {"progress_within": "never"}}

# A scenario with a stale read: the leader's clock drifts by more than its lease allows.
STALE_READ = {
    **NO_CLIENTS, "duration": "600ms", "raft": {"lease_reads": True, "clock_drift": "1%"},
    "clocks": [{"nodes": 1, "rate": "-90%"}],
    "faults": [{"at": "0s", "expire_timer": 1}, {"at": "60ms", "isolate": 1},
               {"at": "500ms", "propose": {"to": "leader", "key": "k", "value": "a"}},
               {"at": "550ms", "read": {"to": 1, "key": "k", "by": "lease"}}],
}


def works_in(process, folder):
    """Returns whether the process with this id has `folder` as its working directory."""
    try:
        return os.path.samefile(f"/proc/{process}/cwd", folder)
    except OSError:
        return False


class Session:
    """A command that runs on a pseudo-terminal. `output` is what it printed between the
    last input and the next prompt."""

    def __init__(self, words, folder, environment):
        self.terminal, other = pty.openpty()
        self.process = subprocess.Popen(words, cwd=folder, env=environment, stdin=other,
                                        stdout=other, stderr=other)
        os.close(other)
        self.output = self.read()

    def read(self):
        text = ""
        while not PROMPT.search(text):
            try:
                more = os.read(self.terminal, 4096)
            except OSError:  # its end is closed
                more = b""
            if not more:
                break
            text += more.decode(errors="replace").replace("\r", "")
        return text

    def type(self, line):
        """Enters a line, and returns the output up to the next prompt."""
        os.write(self.terminal, line.encode() + b"\n")
        self.output = self.read()
        return self.output

    def close(self):
        self.process.kill()
        self.process.wait()
        os.close(self.terminal)


class Folder(unittest.TestCase):
    """A base class that saves and debugs failures in a temporary folder."""

    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.command = ["replay", "f/s-1.json"]
        # HOME keeps the user's settings of gdb out.
        self.environment = {**os.environ, "HOME": str(self.folder), "TERM": "dumb",
                            "XDG_STATE_HOME": str(self.folder), "DEBUGINFOD_URLS": ""}

    def raftsim(self, *words):
        return subprocess.run([RAFTSIM, *words], cwd=self.folder, env=self.environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              check=False)

    def save(self, node, **scenario):
        """Saves the failure of a scenario as f/s-1.json."""
        (self.folder / "s.json").write_text(json.dumps({"description": "x", **scenario}))
        self.raftsim("sweep", "s.json", "--seeds", "1..1", "-j", "1", "--node", node,
                     "--failures", "f")

    def debug(self, *words):
        session = Session([RAFTSIM, *self.command, "--debug", *words],
                          self.folder, self.environment)
        self.addCleanup(session.close)
        return session

    def refused(self, *words):
        """Asserts that --debug exits with 2 for these options, and returns its output."""
        session = self.debug(*words)
        self.assertEqual(session.process.wait(), 2, session.output)
        return session.output


class LateVote(Folder):
    """Tests a double vote that shows only in a later step than the code that casts it."""

    def test_it_says_why_it_stops_before_the_step_that_explain_names(self):
        """The second vote shows only when its thread has waited for an fsync."""
        source = self.raftsim("help", "example").stdout
        (self.folder / "my_raft.py").write_text(
            source.replace("and self.voted_for in (None, candidate)", "")
        )
        (self.folder / "mine.py").write_text(self.raftsim("help", "example-node").stdout)
        self.save("mine.py", nodes=2, duration="50ms", **NO_CLIENTS,
                  faults=[{"at": "10ms", "expire_timer": [1, 2]}])
        report = json.loads(self.raftsim("explain", "f/s-1.json", "--json").stdout)
        self.assertRegex(
            self.debug().output,
            rf"shows in the guilty step, {report['first_breach']['step']}, but its code "
            r"runs in step (\d+).\nNode \d is stopped in step \1.\n",
        )


class Pdb(Folder):
    """Tests debugging a Raft in Python with pdb."""

    def setUp(self):
        """The Raft crashes at another node's first vote, in a line that ran before."""
        super().setUp()
        shutil.copy(TESTS / "python/threaded.py", self.folder)
        source = (TESTS / "python/threaded_raft.py").read_text()
        guilty = "self.votes.add(voter)"
        (self.folder / "threaded_raft.py").write_text(
            source.replace(guilty, f"{guilty}; assert voter == self.me")
        )
        self.save(f"{sys.executable} threaded.py", duration="1s", **NO_CLIENTS)

    def test_it_stops_before_the_guilty_statement_and_leaves_the_run_as_it_was(self):
        pdb = self.debug()
        self.assertRegex(pdb.output, r"is stopped in step \d+.\n> .*\)count_vote\(\)\n"
                         r"-> self.votes.add\(voter\)")
        self.assertIn("\n1 False\n", pdb.type("print(len(self.votes), voter == self.me)"))
        self.assertEqual(re.findall(r"\)(\w+)\(\)$", pdb.type("where"), re.M),
                         ["ask_for_vote", "count_vote"])
        self.assertIn("def count_vote", pdb.type("list"))
        self.assertIn("'ok': True", pdb.type("up") + pdb.type("p reply"))
        self.assertIn("time stands still", pdb.type("time.sleep(1)"))
        self.assertIn("at this prompt instead", pdb.type("interact"))
        self.assertIn("steps, as recorded:", pdb.type("continue"))
        self.assertEqual(pdb.process.wait(), 3)

    def test_a_named_step_and_a_breakpoint_in_another_thread(self):
        pdb = self.debug("--step", "2")
        self.assertRegex(pdb.output, r"Node 2 is stopped in step 2.\n> .*\)__init__\(\)")
        self.assertIn("threaded_raft.py", pdb.type("step"))
        pdb.type("break Raft.see_term")
        self.assertRegex(pdb.type("continue"),
                         r"Node 2 is stopped in step \d\d?.\n> .*\)see_term\(\)")
        pdb.type("quit")
        self.assertEqual(pdb.process.wait(), 130)

    def test_a_scenario_and_a_seed_stop_at_the_statement_too(self):
        self.command = ["run", "s.json", "--seed", "5", "--node", "threaded.py"]
        pdb = self.debug()
        self.assertIn("-> self.votes.add(voter)", pdb.output)
        self.assertIn("The run failed after", pdb.type("continue"))
        self.assertEqual(pdb.process.wait(), 3)

    def test_a_step_that_never_comes_is_an_error(self):
        self.assertIn("ended before step 9999", self.refused("--step", "9999"))

    def test_a_run_that_no_longer_fails_needs_a_step(self):
        shutil.copy(TESTS / "python/threaded_raft.py", self.folder)
        self.assertIn("this run no longer fails", self.refused())
        self.assertIn("without a failure", self.debug("--step", "2").type("continue"))

    def test_an_interrupt_quits_at_the_prompt_and_in_an_endless_loop(self):
        self.environment["RAFTSIM_PRINTS"] = "1"
        for loops in False, True:
            pdb = self.debug("--step", "2")
            if loops:
                os.write(pdb.terminal, b"import sys; sys.stderr.write('(Pdb) '); "
                                       b"any(iter(int, 1))\n")
                pdb.read()
            pdb.process.send_signal(signal.SIGINT)
            self.assertEqual(pdb.process.wait(), 130)
            # A process that is left over makes this time out.
            while any(works_in(name, self.folder) for name in os.listdir("/proc")):
                time.sleep(0.01)


@unittest.skipIf(shutil.which("gdb") is None, "there is no gdb")
class Gdb(Folder):
    """Tests debugging a Raft that runs inside raftsim's process with gdb."""

    def debug(self, *words):
        # LeakSanitizer cannot run in a process that is being traced.
        options = self.environment.get("ASAN_OPTIONS", "")
        self.environment["ASAN_OPTIONS"] = f"{options}:detect_leaks=0"
        return super().debug(*words)

    def build_example(self, old="", new=""):
        """Builds the example that votes twice as my.so, with `new` in place of `old`."""
        self.raftsim("init", "--with-bug")
        source = self.folder / "my_raft.c"
        source.write_text(source.read_text().replace(old, new))
        include = self.raftsim("--includedir").stdout.strip()
        subprocess.run(["cc", "-g", "-w", "-shared", "-fPIC", f"-I{include}", "my_raft.c",
                        "my_node.c", "-o", "my.so"], cwd=self.folder, check=True)
        self.save("./my.so", nodes=2, duration="50ms", **NO_CLIENTS,
                  faults=[{"at": "10ms", "expire_timer": [1, 2]}])
        explained = self.raftsim("explain", "f/s-1.json").stdout
        if platform.machine() != "x86_64" or "my_raft.c:" not in explained:
            self.skipTest("raftsim names no lines here")

    def test_it_stops_at_the_guilty_line_of_a_failure_or_a_scenario(self):
        self.build_example()
        guilty = r"at my_raft.c:\d+\n\d+\s+raft->voted_for = candidate;"
        for command in "replay f/s-1.json", "replay s.json", "run s.json --seed 9":
            self.command = command.split()
            gdb = self.debug("--node", "./my.so")
            self.assertRegex(gdb.output, guilty)
            self.assertIn("= 3\n", gdb.type("print raft->voted_for + candidate"))
            self.assertIn("The run failed after", gdb.type("continue"))
        self.assertRegex(gdb.type("run"), guilty)

        step = re.search(r"Running to step (\d+)", gdb.output)[1]
        self.assertRegex(self.debug("--node", "./my.so", "--step", step).output,
                         r"raft_receive \([^)]*\)\s+at my_raft.c")

    def test_it_stops_in_the_round_of_a_loop_that_is_guilty_or_crashes(self):
        for statement in ("raft->voted_for = i < 2 ? raft->voted_for : candidate;",
                          "raft->voted_for += candidate / (2 - i) / 9;"):
            self.setUp()
            # The planted division is not a finding of the sanitizers' stage.
            options = os.environ.get("ASAN_OPTIONS", "")
            self.environment["ASAN_OPTIONS"] = f"{options}:handle_sigfpe=0"
            self.build_example("raft->voted_for = candidate;",
                               f"for (int i = 0; i < 4; i++)\n{statement}")
            gdb = self.debug()
            self.assertIn(statement, gdb.output)
            self.assertIn("= 2\n", gdb.type("print i"))

    def test_it_stops_in_the_step_in_which_an_adapter_dies(self):
        self.environment["STRANGE"] = "abort"
        self.save(f"{NODES}/dies.so", duration="1s",
                  faults=[{"at": "400ms", "crash": "leader"}])
        gdb = self.debug()
        step = int(re.search(r"Running to step (\d+)", gdb.output)[1])
        self.assertNotIn("SIGABRT", gdb.output)
        gdb.type("break strange_step")
        self.assertIn("received signal SIGABRT", gdb.type("continue"))
        gdb = self.debug("--step", str(step - 1))
        gdb.type("break strange_step")
        self.assertRegex(gdb.type("continue"), r"Breakpoint \d+, .*strange_step")

    def test_it_stays_in_a_step_that_has_no_lines(self):
        self.build_example()
        subprocess.run(["strip", "--strip-debug", "my.so"], cwd=self.folder, check=True)
        gdb = self.debug("--step", "1")
        self.assertRegex(gdb.type("info symbol $pc"), r"\n\S*step in section .*my\.so")

    def test_it_stops_in_the_library_at_a_violation(self):
        self.save("builtin", **STALE_READ)
        report = json.loads(self.raftsim("explain", "f/s-1.json", "--json").stdout)
        step = (report["first_breach"] or report["violation"])["step"]
        gdb = self.debug()
        self.assertIn(f"Running to step {step}.", gdb.output)
        self.assertNotIn("starts at address", gdb.output)
        self.assertRegex(gdb.type("info symbol $pc"), r"\n(raft_)?step")
        self.assertIn("steps, as recorded:", gdb.type("continue"))


@unittest.skipIf(shutil.which("gdb") is None or not ENDS.exists(),
                 "there is no gdb, or no native kit")
class NativeGdb(Folder):
    """Tests debugging a native server, which runs as a process of its own, with gdb."""

    def setUp(self):
        """Node 2 aborts."""
        super().setUp()
        (self.folder / "n.json").write_text(json.dumps({
            "command": f"{ENDS} abort", "election_timeout_ms": [150, 300],
            "addresses": ["127.0.0.1:{7000+node}"], "client": {"protocol": "redis"}}))
        self.save("n.json", duration="1s", **NO_CLIENTS)

    def debug(self, *words):
        session = super().debug("--node", "n.json", *words)
        if "ptrace: " in session.output:
            self.skipTest("gdb may not attach itself here")
        return session

    def test_it_stops_at_the_line_of_a_crash(self):
        gdb = self.debug()
        self.assertRegex(gdb.output, r"in end \(\) at .*ends.c:\d+\n\d+\s+abort\(\);")
        self.assertIn('"abort"', gdb.type("print how"))
        gdb.type("set confirm off")
        self.assertIn("as recorded", gdb.type("quit"))
        self.assertEqual(gdb.process.wait(), 3)

    def test_breakpoints_and_steps_work_from_an_earlier_step_on(self):
        report = json.loads(
            self.raftsim("explain", "f/s-1.json", "--node", "n.json", "--json").stdout)
        gdb = self.debug("--step", str(report["diagnosis"]["step"]))
        self.assertIn("Node 2 is stopped", gdb.output)
        gdb.type("break end")
        self.assertRegex(gdb.type("continue"), r"Breakpoint 2(\.\d)?, end \(\)")
        self.assertIn('is("null")', gdb.type("next"))
        gdb.type("continue")
        self.assertRegex(gdb.type("backtrace"), r" in end \(\) at ")
        gdb.type("set confirm off")
        self.assertIn("as recorded", gdb.type("quit"))


class Refusals(Folder):
    """Tests the errors for runs that cannot be debugged."""

    def test_each_says_what_is_missing(self):
        self.save("builtin", duration="1s", expect={"commits_at_least": 9999})
        self.assertIn("no single step is to blame", self.refused())
        self.assertIn("cannot be combined with --json", self.refused("--json"))
        self.assertIn("needs exactly one file", self.refused("f"))
        self.assertIn("this program has no debugger",
                      self.refused("--node", f"sh {TESTS}/nodes/follower.sh"))
        for option, error in ("--debug", "a terminal"), ("--step=3", "needs --debug"):
            done = self.raftsim("replay", "f/s-1.json", option)
            self.assertEqual(done.returncode, 2)
            self.assertIn(error, done.stderr)
        self.environment["PATH"] = str(self.folder)
        self.assertIn("gdb is not on PATH", self.refused("--step", "3"))

    def test_a_scenario_needs_one_seed_and_a_failure_or_a_step(self):
        self.command = ["run", "first-election"]
        self.assertIn("this run does not fail", self.refused())
        self.assertIn("cannot be combined with --seeds", self.refused("--seeds", "1..2"))

    def test_a_run_that_does_not_repeat_has_no_step_to_stop_at(self):
        (self.folder / "s.json").write_text('{"description": "x", "duration": "1s"}')
        subprocess.run([f"{NODES}/raftsim-unrepeatable", "run", "s.json", "--failures",
                        "f", "--double-check", "1"], cwd=self.folder,
                       env=self.environment, capture_output=True, check=False)
        self.assertIn("this run is not reproducible", self.refused())


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
