#!/usr/bin/env python3
"""Tests that raftsim recognizes the kind of each file that it writes (report, trace,
saved failure) after its JSON has been reformatted. A "mark" is a key that identifies the
kind, such as "format".

    test_file_kinds.py RAFTSIM SOURCE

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

# For each kind of file, the command that writes it to the file "f".
WRITERS = {
    "sweep": "sweep fails.json --seeds 1..2 -j 1 --failures saved --json f",
    "test": "test --runs 2 -j 1 --json f",
    "measure": "measure good.json --seeds 1..2 -j 1 --json f",
    "shrunk": "shrink fails.json -j 1 --time 10m -o f",
    "jsonl": "run good.json --trace-format jsonl --trace f",
    "etcd": "run good.json --trace-format etcd-tla --trace f",
}
# For each kind of file, what `raftsim check` calls it when it refuses the file.
KINDS = {
    "sweep": "a report of 'raftsim sweep'",
    "test": "a report of 'raftsim test'",
    "released": "a report of 'raftsim test'",
    "measure": "a report of 'raftsim measure'",
    "jsonl": "a trace",
    "etcd": "a trace",
    "failure": "a saved failure",
    "runs": "the output of 'raftsim run --json'",
    "hunt": "a table of 'raftsim hunt'",
}
# The commands that are tried on every kind of file.
READERS = ("check f", "merge f", "replay f")
# For each kind of file, commands that must accept it.
ACCEPTING_COMMANDS = {
    "sweep": ["merge f f --json -"],
    "test": ["merge f --json -"],
    "measure": ["measure good.json --seeds 1..2 -j 1 --beside f --json -"],
    "failure": ["explain f", "sweep good.json --seeds 1..1 -j 1 --corpus corpus"],
    "shrunk": ["explain f"],
}


def with_marks_last(document):
    """Returns the document with its marks at the end, after much white space and after
    texts that look like the marks of another kind."""
    text = json.dumps(dict(reversed(document.items())))
    decoy = '"format": "raftsim hunt"'
    before = f'"comment": {json.dumps("} ] " + decoy + chr(92))},'
    return "{" + " " * 5000 + before * ("format" not in document) + text[1:]


# Functions that serialize a JSON document, each in another way.
LAYOUTS = {
    "sorted": lambda document: json.dumps(document, sort_keys=True, indent=2),
    "compact": lambda document: json.dumps(document, separators=(",", ":")),
    "tabs": lambda document: "\n" + json.dumps(document, indent="\t"),
    "windows": lambda document: json.dumps(document, indent=4).replace("\n", "\r\n"),
    "late": with_marks_last,
}


class FileKinds(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        cls.file = cls.folder / "f"
        (cls.folder / "good.json").write_text(json.dumps(PASSING_SCENARIO))
        (cls.folder / "fails.json").write_text(json.dumps(FAILING_SCENARIO))
        (cls.folder / "corpus").mkdir()
        (cls.folder / "corpus/f.json").symlink_to(cls.file)
        cls.texts = {}
        for name, command in WRITERS.items():
            cls.raftsim(command)
            cls.texts[name] = cls.file.read_text()
            cls.file.unlink()
        cls.texts["failure"] = (cls.folder / "saved/fails-1.json").read_text()
        cls.texts["runs"] = cls.raftsim("run good.json --seeds 1..2 --json")[1]
        released = SOURCE / "tests/failures/test-a6dace16-failed.json"
        cls.texts["released"] = released.read_text()
        # A real hunt would have to compile mutants.
        cls.texts["hunt"] = '{"format":"raftsim hunt","version":1,"totals":{}}'

    @classmethod
    def raftsim(cls, command):
        done = subprocess.run(
            [RAFTSIM, *command.split()],
            cwd=cls.folder,
            env={k: v for k, v in os.environ.items() if not k.startswith("GITHUB_")},
            capture_output=True,
            text=True,
        )
        return done.returncode, done.stdout, done.stderr

    def layouts(self, name):
        """Writes the file in each layout in turn, and yields the layout's name."""
        text = self.texts[name]
        parts = text.splitlines() if name in ("jsonl", "etcd", "runs") else [text]
        for layout, write in LAYOUTS.items():
            mark = "\ufeff" if layout == "windows" else ""
            body = "".join(write(json.loads(part)) + "\n" for part in parts[:3])
            self.file.write_bytes((mark + body).encode())
            yield layout

    def answer(self, command):
        """Returns the command's exit code, its output without timings and lines of the
        file, and its error if it exits with 2."""
        code, output, errors = self.raftsim(command)
        lines = [line.partition("MISSED  f:")[0] for line in output.splitlines()
                 if "steps a second" not in line]
        return code, lines, errors if code == 2 else ""

    def test_each_command_answers_as_it_does_for_the_original(self):
        for name, text in self.texts.items():
            for command in (*READERS, *ACCEPTING_COMMANDS.get(name, ())):
                if (name, command) == ("shrunk", "replay f"):
                    continue  # The message has the line on which the object begins.
                self.file.write_text(text)
                expected = self.answer(command)
                if command == "check f" and name in KINDS:
                    self.assertIn(f"this is {KINDS[name]}, not", expected[1][0])
                if command in ACCEPTING_COMMANDS.get(name, ()):
                    self.assertNotEqual(expected[0], 2, expected)
                for layout in self.layouts(name):
                    with self.subTest(file=name, layout=layout, command=command):
                        self.assertEqual(self.answer(command), expected)

    def test_an_output_replaces_its_own_kind_in_any_layout(self):
        for name, command in WRITERS.items():
            for layout in self.layouts(name):
                with self.subTest(file=name, layout=layout):
                    self.assertNotEqual(self.raftsim(command)[0], 2)
                    self.assertEqual(self.file.read_text(), self.texts[name])

    def test_a_mark_counts_only_as_a_member_of_the_first_object(self):
        mark = {"format": "raftsim sweep"}
        for text in (
            json.dumps({"a": mark}),
            json.dumps({"format": ["raftsim sweep"]}),
            json.dumps({"format": {"a": "raftsim sweep"}}),
            json.dumps({"format": "raftsim sweeps"}),
            json.dumps({"a": '","format":"raftsim sweep'}),
            json.dumps({"a": "format", "raftsim sweep": 1}),
            json.dumps([mark]),
            "{}" + json.dumps(mark),
            "Notes: " + json.dumps(mark),
        ):
            with self.subTest(text=text):
                self.file.write_text(text)
                self.assertIn("would overwrite", self.raftsim(WRITERS["sweep"])[2])
                self.assertEqual(self.file.read_text(), text)

    def test_the_report_of_a_run_is_not_the_shrunk_scenario_that_it_quotes(self):
        self.file.write_text(self.texts["shrunk"])
        self.file.write_text(self.raftsim("run f --json")[1])
        self.assertIn("would overwrite", self.raftsim(WRITERS["shrunk"])[2])

    def test_a_report_may_be_larger_than_a_scenario(self):
        for name in "sweep", "test", "measure":
            self.file.write_text(self.texts[name])
            expected = self.answer(ACCEPTING_COMMANDS[name][0])
            large = {"a": "x" * (9 << 20), **json.loads(self.texts[name])}
            self.file.write_text(json.dumps(large))
            self.assertEqual(self.answer(ACCEPTING_COMMANDS[name][0]), expected)
            self.assertNotEqual(self.raftsim(WRITERS[name])[0], 2)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
