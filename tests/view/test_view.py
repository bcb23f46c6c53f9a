#!/usr/bin/env python3
"""Tests the HTML pages that 'raftsim view' writes, as files and in Chromium.

    test_view.py RAFTSIM

Without Chromium, only the files are tested.
"""

import json
import os
import shlex
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))

# pylint: disable=wrong-import-position
import browser  # noqa: E402

RAFTSIM = os.path.abspath(sys.argv.pop(1))

# HTML that the page must show as text. If it were parsed, it would run a script.
MARKUP = "</script><script>document.title = 'taken over'</script><img src=x>"

# Two of three nodes are down, so nothing is committed.
SCENARIO = {
    "description": MARKUP,
    "shrunk_with": MARKUP,
    "nodes": 3,
    "duration": "1s",
    "faults": [{"at": "10ms", "crash": 1}, {"at": "10ms", "crash": 2}],
    "expect": {"commits_at_least": 5, "progress_within": "never"},
}


def view(*words, folder):
    """Runs 'raftsim view' with these arguments in `folder`, and returns the process."""
    return subprocess.run(
        [RAFTSIM, "view", *words], cwd=folder, capture_output=True, text=True, check=False
    )


class Files(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = scratch.name
        with open(self.path("mine.json"), "w", encoding="utf-8") as file:
            json.dump(SCENARIO, file)

    def path(self, name):
        """Returns the path of a file in the folder."""
        return os.path.join(self.folder, name)

    def test_a_page_is_named_after_scenario_and_seed(self):
        done = view("mine.json", "--seed", "7", folder=self.folder)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("mine-7.html", done.stderr)
        with open(self.path("mine-7.html"), encoding="ascii") as file:
            page = file.read()
        self.assertNotIn("taken over", page)
        again = view("mine.json", "--seed", "7", folder=self.folder)
        self.assertEqual(again.returncode, 0, again.stderr)

    def test_nothing_but_a_page_is_overwritten(self):
        done = view("mine.json", "-o", "mine.json", folder=self.folder)
        self.assertEqual(done.returncode, 2)
        self.assertIn("would overwrite", done.stderr)
        with open(self.path("mine.json"), encoding="utf-8") as file:
            self.assertEqual(json.load(file), SCENARIO)

    def test_a_page_that_would_be_too_large_shows_the_end(self):
        busy = {"description": "Under load.", "duration": "12s",
                "workload": {"clients": 32, "rate": "2000/s"}}
        with open(self.path("busy.json"), "w", encoding="utf-8") as file:
            json.dump(busy, file)
        sizes = []
        for limit in ("19MiB", "1MiB"):
            done = view("busy.json", "-o", "page.html", "--max-size", limit,
                        folder=self.folder)
            self.assertEqual(done.returncode, 0, done.stderr)
            sizes.append(os.path.getsize(self.path("page.html")))
        self.assertGreater(sizes[0], 1 << 20)
        self.assertLess(sizes[1], 1 << 20)
        self.assertIn("It shows only", done.stderr)

    def test_a_page_goes_to_standard_output(self):
        done = view("mine.json", "-o", "-", folder=self.folder)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertTrue(done.stdout.startswith("<!doctype html>"))
        self.assertTrue(done.stdout.endswith("</html>\n"))


@unittest.skipIf(browser.find() is None, "there is no Chromium")
class Pages(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        # pylint: disable=consider-using-with
        cls.scratch = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.scratch.cleanup)
        mine = os.path.join(cls.scratch.name, "mine.json")
        with open(mine, "w", encoding="utf-8") as file:
            json.dump(SCENARIO, file)
        done = view("mine.json", "-o", "page.html", folder=cls.scratch.name)
        assert done.returncode == 0, done.stderr
        cls.page = browser.Browser(browser.find())
        cls.addClassCleanup(cls.page.close)

    def open(self, address=""):
        """Opens the page. `address` is a URL fragment, such as "#step=5"."""
        self.page.open(f"file://{self.scratch.name}/page.html{address}")
        self.page.wait_for("document.body?.dataset.view")

    def text(self, selector):
        """Returns the text of an element."""
        name = json.dumps(selector)
        return self.page.evaluate(f"document.querySelector({name}).textContent")

    def step(self):
        """Returns the number of the step that is shown."""
        return int(self.text("#step h2").split(",")[0].split()[1])

    def test_it_opens_with_what_went_wrong_and_loads_nothing(self):
        self.open()
        self.assertIn("Expected at least 5 commits", self.text("#sentence"))
        self.assertIn("node 2 crashes", self.text("#cards"))
        self.assertEqual(self.page.faults(), [])
        strangers = [url for url in self.page.requests()
                     if not url.startswith(("file:", "data:", "about:"))]
        self.assertEqual(strangers, [])

    def test_what_users_write_stays_text(self):
        self.open()
        self.assertIn(MARKUP, self.text("#about"))
        self.assertNotEqual(self.page.evaluate("document.title"), "taken over")
        self.assertEqual(self.page.evaluate("document.images.length"), 0)

    def test_it_names_the_implementation_and_the_one_that_failed(self):
        self.open()
        self.assertIn("seed 1 (raftsim's built-in Raft).", self.text("#about"))
        command = self.text("#note").splitlines()[-1].split(": ", 1)[1]
        self.assertEqual(shlex.split(command)[1:],
                         ["view", "mine.json", "--node", MARKUP])

    def test_a_change_of_the_members_says_who_they_are(self):
        path = os.path.join(self.scratch.name, "members.json")
        with open(path, "w", encoding="utf-8") as file:
            json.dump({"description": "A server leaves.", "duration": "2s",
                       "faults": [{"at": "1s", "remove": 3}],
                       "expect": {"voters": [1, 2, 3]}}, file)
        done = subprocess.run([RAFTSIM, "explain", "--json", path],
                              capture_output=True, text=True, check=False)
        step = next(line["step"] for line in json.loads(done.stdout)["steps"]
                    if "(members 1, 2)" in line["text"])
        done = view("members.json", "-o", "members.html", folder=self.scratch.name)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.page.open(f"file://{self.scratch.name}/members.html#step={step}")
        self.page.wait_for("document.querySelector('#step h2') !== null")
        self.assertIn(": members 1, 2", self.text("#step"))

    def test_a_step_has_an_address(self):
        self.open("#step=5")
        self.assertEqual(self.step(), 5)

    def test_keys_go_step_by_step(self):
        self.open("#step=5")
        self.page.press("ArrowRight")
        self.assertEqual(self.step(), 6)
        self.assertEqual(self.page.evaluate("location.hash"), "#step=6")
        self.page.press("ArrowLeft")
        self.page.press("ArrowLeft")
        self.assertEqual(self.step(), 4)

    def picture(self):
        """Returns the diagram of the whole run, once it is drawn."""
        self.page.press("0")
        self.page.evaluate("new Promise((done) => setTimeout(done, 100))")
        return self.page.evaluate("document.querySelector('#diagram').toDataURL()")

    def test_a_step_changes_the_picture_as_opening_there_does(self):
        self.open("#step=6")
        opened = self.picture()
        self.open("#step=5")
        self.assertTrue(self.picture() != opened)
        self.page.press("ArrowRight")
        self.assertTrue(self.picture() == opened)


if __name__ == "__main__":
    unittest.main()
