#!/usr/bin/env python3
"""Tests how the page of 'raftsim view' shows the source lines of a faulty Raft.

    test_source.py RAFTSIM

Without Chromium there is nothing to test.
"""

import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.dont_write_bytecode = True

import browser  # noqa: E402
import labels  # noqa: E402

RAFTSIM = Path(sys.argv.pop(1)).resolve()
PYTHON_TESTS = Path(__file__).resolve().parents[1] / "python"

# HTML that the page must show as text.
MARKUP = "</script><img src=x><!--"
SCENARIO = {"description": "x", "duration": "1s", "workload": {"clients": 0},
            "expect": {"progress_within": "2s"}}

# Bugs to put into tests/python/threaded_raft.py, as (original text, replacement).
DEFECTS = {
    "unsafe": ("self.is_majority(1 + sum(", f"'{MARKUP}' and self.is_majority(2 + sum("),
    "deadlock": ('self.vote = request["from"]', f"threading.Event().wait()  # {MARKUP}"),
    "exception": ("json.loads(self.file.readline())", f"int('{MARKUP}')"),
}


@unittest.skipIf(browser.find() is None, "there is no Chromium")
class Source(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.page = browser.Browser(browser.find())
        cls.addClassCleanup(cls.page.close)
        labels.record_texts(cls.page)

    def open(self, defect):
        """Opens a defect's page, checks its layout, and returns the Raft's lines."""
        folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, folder)
        shutil.copy(PYTHON_TESTS / "threaded.py", folder)
        source = (PYTHON_TESTS / "threaded_raft.py").read_text().replace(*DEFECTS[defect])
        (folder / "threaded_raft.py").write_text(source)
        (folder / "s.json").write_text(json.dumps(SCENARIO))
        subprocess.run([RAFTSIM, "view", "s.json", "-o", "s.html", "--node",
                        f"{sys.executable} threaded.py"],
                       cwd=folder, capture_output=True, check=True)
        self.page.open((folder / "s.html").as_uri())
        self.page.wait_for("document.querySelector('.card') !== null")
        for size in labels.SIZES:
            labels.resize(self.page, *size)
            self.assertEqual(labels.faults(self.page), [])
            self.assertFalse(self.page.evaluate(
                "[...document.querySelectorAll('.lines')]"
                ".some((one) => one.scrollWidth > one.clientWidth)"))
        self.assertIn(MARKUP, "".join(self.texts(".lines code")))
        self.assertEqual(self.page.evaluate("document.images.length"), 0)
        self.assertEqual(self.page.faults(), [])
        return source.splitlines()

    def texts(self, selector):
        """Returns the texts of the elements that are shown."""
        return self.page.evaluate(
            f"[...document.querySelectorAll({json.dumps(selector)})]"
            ".filter((one) => one.checkVisibility()).map((one) => one.textContent)"
        )

    def test_the_cause_marks_its_statement(self):
        lines = self.open("unsafe")
        [number] = self.texts(".card.cause .guilty i")
        self.assertEqual(lines[int(number) - 1].strip(), "self.commit = index")
        self.assertEqual(self.texts(".guilty code"), ["self.commit = index"])
        [helper] = self.texts(".related i")
        self.assertEqual(self.texts(".location b"),
                         [f"threaded_raft.py:{number}, in Raft.advance_commit",
                          f"threaded_raft.py:{helper}, in Raft.is_majority"])
        self.assertIn("called from threaded_raft.py:", self.texts(".location small")[0])
        self.assertEqual(self.texts(".location small + .lines code")[-1],
                         "self.advance_commit()")

    def test_a_deadlock_marks_the_holder_once_and_not_the_threads_that_wait(self):
        self.open("deadlock")
        self.assertEqual(self.texts(".held-up code")[:2], ["with self.lock:"] * 2)
        self.assertEqual(self.texts(".guilty code"), [DEFECTS["deadlock"][1]])

    def test_an_exception_is_shown_and_usual_waits_are_folded_away(self):
        self.open("exception")
        [words] = self.texts(".location p")
        self.assertIn("keeps catching ValueError", words)
        self.assertIn(MARKUP, words)
        self.page.evaluate("document.querySelector('.card summary').click()")
        self.assertIn("waits in accept()", "".join(self.texts(".location p")))
        self.assertEqual(self.texts(".guilty code"), [f"return int('{MARKUP}')"])


if __name__ == "__main__":
    unittest.main()
