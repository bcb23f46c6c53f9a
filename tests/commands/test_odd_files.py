#!/usr/bin/env python3
"""Tests that all of raftsim's commands that read JSON accept the same unusual encodings,
and refuse malformed or oversized files with the same messages.

    test_odd_files.py RAFTSIM SOURCE

SOURCE is the top of the source tree.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

RAFTSIM, SOURCE = (Path(path).resolve() for path in sys.argv[1:3])

PASSING_SCENARIO = {"description": "x", "duration": "400ms"}
FAILING_SCENARIO = {**PASSING_SCENARIO, "expect": {"elections_at_most": 0}}

# Commands, in which {} stands for a file, and the kind of file that each reads.
READERS = {
    "check {}": "scenario",
    "run {}": "scenario",
    "test --runs 1 -j 1 --node {}": "native",
    "check-history {}": "history",
    "merge {}": "sweep",
    "merge {} --json -": "test",
    "measure good.json --seeds 1..1 -j 1 --json - --beside {}": "measure",
    "replay {}": "failure",
    "explain {}": "failure",
}

# Functions that encode a file's text in ways that every command must accept.
ACCEPTED = {
    "byte order mark": lambda text: text.encode("utf-8-sig"),
    "CR LF": lambda text: text.replace("\n", "\r\n").encode(),
    "UTF-16": lambda text: text.encode("utf-16"),
    "UTF-16 without a mark": lambda text: text.encode("utf-16-be"),
    "sorted keys": lambda text: json.dumps(json.loads(text), sort_keys=True).encode(),
    "more than 8 MiB": lambda text: text.encode() + b" " * (9 << 20),
}

# Mistakes that are inserted before a file's first key, each with its error message.
REFUSED = {
    "/* why */": "JSON has no comments",
    "\u201ckey\u201d: 1,": "this is a typographic quotation mark",
    "'key': 1,": "JSON has no single quotation marks",
    "\u00a0": "this is a non-breaking or other special space",
}

# More such mistakes. They are not tried on a history, which may be in Clojure's EDN,
# where they are valid.
REFUSED_IN_JSON = {
    '"key": True,': "write true, in small letters",
    '"key": [1,],': "remove this comma",
}

TOO_LARGE = "the file is too large: the limit is 4 GiB"
SCENARIO_TOO_LARGE = "the file is too large: a scenario may have 16 MiB and 200000 values"


class OddFiles(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        (cls.folder / "good.json").write_text(json.dumps(PASSING_SCENARIO))
        (cls.folder / "fails.json").write_text(json.dumps(FAILING_SCENARIO))
        cls.raftsim("sweep fails.json --seeds 1..1 -j 1 --failures saved --json sweep")
        cls.raftsim("test --runs 1 -j 1 --json test")
        cls.raftsim("measure good.json --seeds 1..1 -j 1 --json measure")
        shutil.copy(cls.folder / "saved/fails-1.json", cls.folder / "failure")
        history = (SOURCE / "tests/histories/stale-read.jsonl").read_text()
        documents = {
            "scenario": PASSING_SCENARIO,
            "history": json.loads(history.splitlines()[0]),
            # The kit gets as far as asking for the keys that are missing.
            "native": {"command": "./server", "addresses": ["127.0.0.1:{7000+node}"]},
        }
        for kind in "sweep", "test", "measure", "failure":
            documents[kind] = json.loads((cls.folder / kind).read_text())
        cls.texts = {kind: json.dumps(one, indent=1) for kind, one in documents.items()}

    @classmethod
    def raftsim(cls, command):
        """Returns the exit code and the output, without the figures of the wall clock."""
        environment = {k: v for k, v in os.environ.items() if not k.startswith("GITHUB_")}
        done = subprocess.run(
            [RAFTSIM, *command.split()],
            cwd=cls.folder,
            env={**environment, "XDG_STATE_HOME": str(cls.folder / "state")},
            capture_output=True,
            text=True,
        )
        text = done.stdout + (done.stderr if done.returncode == 2 else "")
        lines = [line for line in text.splitlines() if "steps a second" not in line]
        return done.returncode, "\n".join(lines)

    def answer(self, command, content, name="f.json"):
        """Runs the command on a file with this content; returns the exit code and
        output."""
        (self.folder / name).write_bytes(content)
        code, text = self.raftsim(command.format(name))
        return code, text.replace(name, "f.json")

    def expect_refusal(self, command, content, place, words):
        """Asserts that the command refuses the content with `words` at the line
        `place`."""
        with self.subTest(command=command, words=words):
            code, text = self.answer(command, content.encode())
            self.assertEqual(code, 2)
            self.assertRegex(text, rf"(?m)^f\.json:{place}(:\d+)?: {words}")

    def test_the_way_in_which_a_file_is_saved_changes_nothing(self):
        for command, kind in READERS.items():
            expected = self.answer(command, self.texts[kind].encode())
            self.assertEqual(expected[0] == 2, kind == "native", expected)
            for way, save in ACCEPTED.items():
                with self.subTest(command=command, way=way):
                    content = save(self.texts[kind])
                    self.assertEqual(self.answer(command, content), expected)

    def test_the_ending_may_have_capitals(self):
        text = self.texts["native"].encode()
        command = "run good.json --node {}"
        self.assertEqual(self.answer(command, text, "F.JSON"), self.answer(command, text))
        (self.folder / "folder").mkdir()
        (self.folder / "folder/A.JSON").write_text(self.texts["scenario"])
        self.assertEqual(self.raftsim("check folder"), (0, "folder/A.JSON: ok"))

    def test_a_mistake_is_named_with_its_line(self):
        for command, kind in READERS.items():
            mistakes = REFUSED if kind == "history" else {**REFUSED, **REFUSED_IN_JSON}
            for mistake, words in mistakes.items():
                text = self.texts[kind].replace("\n", "\n" + mistake, 1)
                self.expect_refusal(command, text, 2, words)

    def test_an_empty_or_cut_file_is_named(self):
        for command, kind in READERS.items():
            if kind != "history":
                self.expect_refusal(command, "", 1, "the file is empty")
                cut = self.texts[kind][:-1]
                self.expect_refusal(command, cut, r"\d+", "the file ends here")

    def test_a_file_beyond_its_limit_is_named(self):
        with open(self.folder / "huge.json", "wb") as file:
            file.truncate(5 << 30)  # It is a hole, and takes no room.
        for command, kind in READERS.items():
            with self.subTest(command=command):
                code, text = self.raftsim(command.format("huge.json"))
                self.assertEqual(code, 2)
                # `explain` takes a file for a scenario unless it begins as a failure.
                is_scenario = kind == "scenario" or command.startswith("explain")
                limit = SCENARIO_TOO_LARGE if is_scenario else TOO_LARGE
                self.assertIn(f"huge.json: {limit}", text)

    def test_each_reader_of_scenarios_limits_their_values(self):
        many = json.dumps({**PASSING_SCENARIO, "faults": [0] * 200_000}).encode()
        for name in "check", "run", "sweep --seeds 1..1", "explain", "shrink", "view":
            with self.subTest(command=name):
                code, text = self.answer(name + " {}", many)
                self.assertEqual(code, 2)
                self.assertEqual(text.count(f"f.json: {SCENARIO_TOO_LARGE}"), 1, text)

    def test_commas_in_a_string_are_not_values(self):
        scenario = {**PASSING_SCENARIO, "description": '"' + "," * 200_001}
        text = json.dumps(scenario).encode()
        self.assertEqual(self.answer("check {}", text)[0], 0)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
