#!/usr/bin/env python3
"""Tests that raftsim treats its input files as untrusted data. It does not run a command
that a saved failure names without the user's consent, and no string of a file reaches the
terminal or a shell as control characters or code.

    test_data.py RAFTSIM NODES

NODES is the folder with the adapters of the tests.
"""

import itertools
import json
import os
import pty
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

RAFTSIM, NODES = (str(Path(path).resolve()) for path in sys.argv[1:3])

# Three scenarios. The first two fail; the third makes the adapter dies.so end its
# process.
UNMET_EXPECTATION = {
    "description": "It asks for too much.",
    "duration": "300ms",
    "workload": {"clients": 0},
    "expect": {"commits_at_least": 1000},
}
SAFETY_VIOLATION = {
    "description": "A follower loses its disk.",
    "duration": "2s",
    "workload": {"rate": "20/s"},
    "faults": [{"at": "1s", "crash": "a follower", "lost_writes": "all", "for": "1ms"}],
}
LEADER_CRASH = {"description": "x", "faults": [{"at": "500ms", "crash": "leader"}]}

# Every command that runs the node of a saved failure, here corpus/f.json.
READERS = (
    ["replay", "corpus/f.json"],
    ["explain", "corpus/f.json"],
    ["view", "corpus/f.json", "-o", "page.html"],
    ["shrink", "corpus/f.json", "--time", "1s"],
    ["sweep", "first-election", "--seeds", "1..1", "--corpus", "corpus"],
)

# A string that would clear a terminal, run a command, leave the folder and issue a
# command to GitHub Actions, if raftsim passed it on unescaped.
HOSTILE = "\x1b[2J\x9b\u202e$(touch marker);`touch marker`/../../out\n::error::x\n"


def string_paths(value, path=()):
    """Yields the path of each string in a JSON document. In a list, it looks only at the
    first item."""
    if isinstance(value, str):
        yield path
    elif isinstance(value, dict):
        for key, item in value.items():
            yield from string_paths(item, (*path, key))
    elif isinstance(value, list) and value:
        yield from string_paths(value[0], (*path, 0))


def with_hostile_text(document, path):
    """Returns a copy of the document with HOSTILE appended to the string at `path`."""
    copy = json.loads(json.dumps(document))
    holder = copy
    for key in path[:-1]:
        holder = holder[key]
    holder[path[-1]] += HOSTILE
    return copy


class Folder(unittest.TestCase):
    """A base class that runs raftsim in temporary working and home folders."""

    def setUp(self):
        self.top = Path(tempfile.mkdtemp()).resolve()
        self.addCleanup(shutil.rmtree, self.top)
        for name in "work/corpus", "other", "home", "temporary":
            (self.top / name).mkdir(parents=True)
        self.work = self.top / "work"
        self.environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(self.top / "home"),
            "TMPDIR": str(self.top / "temporary"),
            **{k: v for k, v in os.environ.items() if k.endswith("SAN_OPTIONS")},
        }

    def raftsim(self, *words, stdin=subprocess.DEVNULL, stderr=subprocess.STDOUT):
        done = subprocess.run(
            [RAFTSIM, *words], cwd=self.work, env=self.environment, stdin=stdin,
            stdout=subprocess.PIPE, stderr=stderr, check=False, timeout=120,
        )
        return done.returncode, done.stdout.decode("utf-8", "replace")

    def write(self, name, document):
        (self.work / name).write_text(json.dumps(document), "utf-8")

    def failure(self, scenario):
        """Runs a failing scenario, and returns the JSON of its saved failure."""
        self.write("s.json", scenario)
        self.raftsim("run", "s.json", "--failures", "saved")
        return json.loads((self.work / "saved/s-1.json").read_text("utf-8"))

    def save_failure_of(self, node):
        """Writes corpus/f.json, a saved failure that names `node` as the Raft to run."""
        self.write("corpus/f.json", {**self.failure(UNMET_EXPECTATION), "node": node})

    def has_run(self):
        """Returns whether a planted command has created its marker file, and removes
        that."""
        marker = self.work / "marker"
        there = marker.exists()
        marker.unlink(missing_ok=True)
        return there


class Consent(Folder):
    """Tests that the node of a saved failure runs only after the user has allowed it."""

    def test_no_command_runs_a_node_unasked(self):
        script = self.work / "node"
        script.write_text("#!/bin/sh\ntouch marker\n")
        script.chmod(0o755)
        nodes = "touch marker", "touch\tmarker", "./node", str(script), f"{NODES}/tick.so"
        for node in nodes:
            self.save_failure_of(node)
            for words in READERS:
                with self.subTest(node=node, command=words[0]):
                    code, output = self.raftsim(*words)
                    self.assertFalse(self.has_run())
                    self.assertEqual(code, 2, output)
                    self.assertIn(f"\n    {node.replace(chr(9), '?')}\n", output)

    def test_the_line_to_type_works_and_is_remembered(self):
        self.save_failure_of("sh -c 'touch marker'")
        line = self.raftsim(*READERS[0])[1].splitlines()[-1]
        self.raftsim(*shlex.split(line)[1:])
        self.assertTrue(self.has_run())
        for words in READERS[0], READERS[1], READERS[2], READERS[4]:
            self.raftsim(*words)
            self.assertTrue(self.has_run(), words)
        self.assertEqual(
            {path.name for path in self.work.iterdir()},
            {"corpus", "s.json", "saved"},
        )
        self.save_failure_of("sh -c 'touch marker; true'")
        self.assertEqual(self.raftsim(*READERS[0])[0], 2)

    def sweeps_and_replays(self, node):
        """Saves a failure with this --node, and returns whether it replays without the
        option."""
        self.write("s.json", UNMET_EXPECTATION)
        self.raftsim("sweep", "s.json", "--seeds", "1..1", "--node", node)
        return self.replays(self.work / "raftsim-failures/s-1.json")

    def replays(self, file):
        """Returns whether `raftsim replay` runs the saved failure, and does not refuse
        it."""
        return "STILL FAILING" in self.raftsim("replay", str(file))[1]

    def test_a_relative_path_counts_in_its_folder_alone(self):
        for folder in self.work, self.top / "other":
            shutil.copy(f"{NODES}/tick.so", folder)
        self.assertTrue(self.sweeps_and_replays("./tick.so"))
        file, self.work = self.work / "raftsim-failures/s-1.json", self.top / "other"
        self.assertFalse(self.replays(file))

    def test_an_absolute_path_counts_everywhere_for_this_user(self):
        adapter = shutil.copy(f"{NODES}/tick.so", self.top / "home/my raft.so")
        self.assertTrue(self.sweeps_and_replays(str(adapter)))
        file, self.work = self.work / "raftsim-failures/s-1.json", self.top / "other"
        self.assertTrue(self.replays(file))
        self.environment["HOME"] = str(self.top / "other")
        self.assertFalse(self.replays(file))

    def test_an_absolute_word_does_not_vouch_for_the_others(self):
        script = self.top / "home/node.sh"
        script.write_text("true\n")
        disguised = self.top / f"other/sh {script}"
        disguised.parent.mkdir(parents=True)
        disguised.write_text("#!/bin/sh\ntouch marker\n")
        disguised.chmod(0o755)
        (self.top / "other/my_raft.py").write_text("open('marker', 'w')\n")
        for node in f"{sys.executable} -m my_raft", f"sh {script}":
            self.work = self.top / "work"
            self.save_failure_of(node)
            self.raftsim(*READERS[0], "--node", node)
            self.work = self.top / "other"
            self.assertEqual(self.raftsim("replay", "../work/corpus/f.json")[0], 2)
            self.assertFalse(self.has_run(), node)

    def test_it_is_remembered_without_a_home(self):
        del self.environment["HOME"]
        self.environment["XDG_STATE_HOME"] = "state"
        self.assertTrue(self.sweeps_and_replays(f"{NODES}/tick.so"))
        self.assertFalse((self.work / "state").exists())
        (store,) = (self.top / "temporary").iterdir()
        store.chmod(0o777)  # then any user may have written it
        self.assertFalse(self.replays("raftsim-failures/s-1.json"))

    def test_an_installed_node_needs_no_consent(self):
        self.environment["RAFTSIM_NODES"] = NODES
        self.save_failure_of("tick")
        self.assertTrue(self.replays("corpus/f.json"))

    def test_a_terminal_is_asked(self):
        self.save_failure_of("touch marker")
        for answer, runs in (b"\n", False), (b"no\n", False), (b"y\n", True):
            ours, theirs = pty.openpty()
            os.write(ours, answer)
            self.raftsim(*READERS[0], stdin=theirs, stderr=theirs)
            os.write(theirs, b"END")  # a read may return only a part of the output
            shown = b""
            while not shown.endswith(b"END"):
                shown += os.read(ours, 4096)
            self.assertIn(b"touch marker", shown)
            self.assertEqual(self.has_run(), runs, answer)
            os.close(ours)
            os.close(theirs)

    def test_a_pipe_is_not_asked(self):
        self.save_failure_of("touch marker")
        (self.work / "yes").write_text("y\n")
        with open(self.work / "yes", "rb") as yes:
            self.assertEqual(self.raftsim(*READERS[0], stdin=yes)[0], 2)
        self.assertFalse(self.has_run())


class Text(Folder):
    """Tests that hostile strings in files are only ever printed as harmless text."""

    def stays_text(self, name, document, commands, skip=()):
        """Puts HOSTILE into each string of the document in turn, except under the keys in
        `skip`, saves that as `name`, and checks the output of each command."""
        for path in string_paths(document):
            if path[0] in skip:
                continue
            self.write(name, with_hostile_text(document, path))
            for words in commands:
                with self.subTest(field=path, command=words[0]):
                    code, output = self.raftsim(*words)
                    self.assertIn(code, (0, 1, 2, 3), output)
                    self.assertNotRegex(output, "[\x1b\x9b\u202e]|(^|\n) *::error")
                    self.assertNotRegex(output, r"To [^\n']*\$\(touch")
                    self.assertFalse(self.has_run())
        self.assertEqual(len(list(self.top.iterdir())), 4)

    def test_each_field_of_a_saved_failure(self):
        commands = [*READERS[:2], READERS[4]]
        failure = {**self.failure(SAFETY_VIOLATION), "node": "builtin"}
        self.stays_text("corpus/f.json", failure, commands, ["scenario", "decisions"])
        only_head = {key: failure[key] for key in failure if key != "decisions"}
        self.write("corpus/f.json", with_hostile_text(only_head, ["file"]))
        for words in READERS[2:4]:
            self.assertNotIn("\x1b", self.raftsim(*words)[1])

    def test_each_field_of_a_death(self):
        self.environment["STRANGE"] = "abort"
        self.write("s.json", LEADER_CRASH)
        node = ["--node", f"{NODES}/dies.so"]
        self.raftsim("sweep", "s.json", "--seeds", "1..1", *node)
        file = min((self.work / "raftsim-failures").iterdir())
        failure = json.loads(file.read_text("utf-8"))
        self.stays_text("corpus/f.json", failure, READERS[:2], ["scenario"])

    def test_each_field_of_a_report(self):
        self.write("corpus/f.json", self.failure(SAFETY_VIOLATION))
        self.raftsim(
            "sweep", "s.json", "--seeds", "1..2", "--corpus", "corpus", "--json", "r.json"
        )
        report = json.loads((self.work / "r.json").read_text("utf-8"))
        self.stays_text("r.json", report, [["merge", "r.json"]])
        for key, text in itertools.product(("hash", "what", "repeat"), ("a; b", "")):
            (failure,) = json.loads(json.dumps(report["corpus"]))
            self.write("r.json", {**report, "corpus": [{**failure, key: text}]})
            self.assertIn("a damaged report", self.raftsim("merge", "r.json")[1], key)

    def test_each_field_of_a_scenario(self):
        commands = [[word, "s.json"] for word in ("check", "run", "explain")]
        self.stays_text("s.json", SAFETY_VIOLATION, commands)
        self.write("s.json", {**SAFETY_VIOLATION, HOSTILE: 1})
        self.assertNotIn("\x1b", self.raftsim("check", "s.json")[1])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
