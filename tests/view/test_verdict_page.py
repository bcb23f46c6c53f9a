#!/usr/bin/env python3
"""Tests the summary page that 'raftsim test --html' writes, in Chromium.

    test_verdict_page.py RAFTSIM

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
MARKUP = "<img src=x>&amp;"

# DEFECT holds replacements that make tests/python/threaded_raft.py commit without a
# majority. COMMIT is the statement that the page must blame.
COMMIT = "self.commit = index"
DEFECT = {"self.is_majority(1 + sum(": "self.is_majority(2 + sum(",
          COMMIT: f"{COMMIT}  # </code>{MARKUP}"}


@unittest.skipIf(browser.find() is None, "there is no Chromium")
class Verdict(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.page = browser.Browser(browser.find())
        cls.addClassCleanup(cls.page.close)

    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def open(self, *words):
        """Runs a test, opens its page in a moved folder, and returns its report."""
        done = subprocess.run(
            [RAFTSIM, "test", "-j", "1", "--html", "pages", "--json", "-", *words],
            cwd=self.folder, capture_output=True, text=True, check=False)
        index = (self.folder / "pages").rename(self.folder / "moved") / "index.html"
        self.assertTrue(index.exists(), done.stderr)
        self.page.events.clear()
        self.page.open(index.as_uri())
        self.page.wait_for("document.querySelector('footer') !== null")
        for size in labels.SIZES:
            labels.resize(self.page, *size)
            self.assertEqual(labels.faults(self.page), [])
        self.assertEqual(self.page.requests(), [index.as_uri()])
        self.assertEqual(self.texts("img, script"), [])
        return json.loads(done.stdout)

    def texts(self, selector):
        """Returns the texts of these elements."""
        return self.page.evaluate(
            f"[...document.querySelectorAll({selector!r})].map((e) => e.textContent)")

    def test_a_pass_has_a_page_with_its_topics(self):
        report = self.open("--runs", "118", "--set", f"description={json.dumps(MARKUP)}")
        self.assertEqual(self.texts("h1"), ["PASSED: 118 runs"])
        self.assertIn("built-in Raft", self.texts("header p")[0])
        self.assertEqual(self.texts("article"), [])
        rows = dict(zip(self.texts("th"), self.texts("td b")))
        for topic in report["topics"]:
            self.assertEqual(rows.get(topic["name"]) == "passed",
                             topic["result"] == "passed", topic["name"])
        self.assertIn(MARKUP, "".join(self.texts(".caveat")))

    def test_an_undecided_shard_says_why(self):
        report = self.open("--runs", "2", "--shard", "1/2")
        self.assertEqual(self.texts("h1"), ["UNDECIDED: 1 run"])
        self.assertIn(report["reason"], self.texts("header p"))
        self.assertIn("shard 1 of 2", self.texts("header")[0])

    def test_a_cause_has_its_sentence_its_source_and_a_link_to_its_page(self):
        source = (PYTHON_TESTS / "threaded_raft.py").read_text()
        for old, new in DEFECT.items():
            source = source.replace(old, new)
        (self.folder / "threaded_raft.py").write_text(source)
        shutil.copy(PYTHON_TESTS / "threaded.py", self.folder / f"{MARKUP}.py")
        # With --time, shrinking is limited, and the checks hold whether it ends or not.
        report = self.open("--runs", "1", "--time", "10m",
                           "--node", f"{sys.executable} '{MARKUP}.py'")
        self.assertEqual(self.texts("h1"), ["FAILED: 1 cause in 1 run"])
        self.assertIn(MARKUP, self.texts("header p")[0])
        self.assertIn(report["findings"][0]["text"], self.texts("article p"))
        self.assertEqual(self.texts(".guilty code"), [DEFECT[COMMIT]])
        [number] = self.texts(".guilty i")
        self.assertIn(DEFECT[COMMIT], source.splitlines()[int(number) - 1])
        self.assertIn("Not tested: ", "".join(self.texts(".caveat")))
        self.page.open(self.page.evaluate("document.querySelector('article a').href"))
        self.page.wait_for("document.querySelector('.card .guilty') !== null")


if __name__ == "__main__":
    unittest.main()
