#!/usr/bin/env python3
"""Tests the HTML report of 'raftsim measure', with its plots, in Chromium.

    test_measure_page.py RAFTSIM

Without Chromium, nothing is tested.
"""

import json
import os
import pathlib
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

# HTML that the page must show as text.
MARKUP = "</style></title><img src=x id=evil>&amp;\"'"

# The scenario of s.json. The page "crowded" varies it so that a majority crashes.
SCENARIO = {
    "description": MARKUP,
    "nodes": 5,
    "duration": "4s",
    "workload": {"rate": "10/s"},
    "faults": [{"at": "1s", "crash": "leader"}],
    "expect": {"progress_within": "never", "elections_at_least": 2},
}

# The arguments of 'raftsim measure' for each page, without the output options.
PAGES = {
    "plain": ["s.json", "--vary", "raft.election_timeout=60ms,150ms,400ms",
              "--seeds", "1..30"],
    "paper": ["recipes/figure-16", "--beside", "recipes/paper/figure-16",
              "--seeds", "1..10"],
    "crowded": ["s.json", "--vary", "faults.0.crash=leader,majority with leader",
                "--vary", "network.delay=1us,{percentiles:{0:1ms,50:2ms,100:200ms}}",
                "--vary", f"faults.0.comment={json.dumps(MARKUP)},{'long' * 30},a,b",
                "--seeds", "1..7"],
    "tiny": ["s.json", "--set", "nodes=1", "--set", "faults=null", "--set",
             "expect=null", "--seeds", "1..1"],
}

# JavaScript that returns the `count` of visible text boxes and plots, and in `wrong`
# those that overlap or leave the page. Text may leave it in the overview, which scrolls.
OVERLAPS = """(() => {
  const boxes = [];
  const wrong = [];
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text; (text = texts.nextNode());) {
    const range = document.createRange();
    range.selectNodeContents(text);
    if (text.data.trim() === "" || !text.parentElement.checkVisibility()) continue;
    for (const box of range.getClientRects()) {
      boxes.push({box, text});
      if (!text.parentElement.closest(".overview") &&
          (box.left < 0 || box.right > document.documentElement.clientWidth)) {
        wrong.push(`outside: ${text.data}`);
      }
    }
  }
  for (const svg of document.querySelectorAll("svg")) {
    boxes.push({box: svg.getBoundingClientRect(), text: {data: "a plot"}});
  }
  boxes.sort((a, b) => a.box.top - b.box.top);
  boxes.forEach((a, i) => {
    for (let k = i + 1; k < boxes.length && boxes[k].box.top < a.box.bottom - 2; k++) {
      const b = boxes[k];
      if (Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left) > 1) {
        wrong.push(`${a.text.data} / ${b.text.data}`);
      }
    }
  });
  return {count: boxes.length, wrong};
})()"""

# JavaScript that returns x coordinates from the plots of the time to elect a leader: the
# axis labels, each row's median and 99th percentile, and where each curve crosses 50%.
READINGS = """(() => {
  const section = document.getElementById("to_leader_ms");
  const middle = (element) => {
    const box = element.getBoundingClientRect();
    return (box.left + box.right) / 2;
  };
  const labels = (axis) => [...axis.children].filter((label) => label.checkVisibility())
    .map((label) => [middle(label), label.textContent]);
  const half = (curve) => {
    let at = 0;
    while (curve.getPointAtLength(at).y > 500) at += 2;
    return curve.getPointAtLength(at).matrixTransform(curve.getScreenCTM()).x;
  };
  const all = (selector) => [...section.querySelectorAll(selector)];
  return {
    rowLabels: labels(section.querySelector(".titles .axis")),
    medians: all("path.median").map(middle),
    tails: all("path.p99").map(middle),
    curveLabels: labels(section.querySelector("figure .axis")),
    halves: all("path.curve").map(half),
  };
})()"""


def read_axis(labels, x):
    """Returns the milliseconds at `x` on a linear or logarithmic axis.

    `labels` holds the (x, text) of at least three of its labels.
    """
    (x0, v0), (x1, v1), *_, (x2, v2) = sorted(
        (at, float(text.split()[0]) * (1000 if text.endswith(" s") else 1))
        for at, text in labels)
    if abs((v1 - v0) / (v2 - v0) - (x1 - x0) / (x2 - x0)) < 0.01:
        return v0 + (v2 - v0) * (x - x0) / (x2 - x0)
    return v0 * (v2 / v0) ** ((x - x0) / (x2 - x0))


@unittest.skipIf(browser.find() is None, "there is no Chromium")
class Pages(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        scratch = tempfile.TemporaryDirectory()
        cls.addClassCleanup(scratch.cleanup)
        cls.folder = pathlib.Path(scratch.name)
        (cls.folder / "s.json").write_text(json.dumps(SCENARIO), "utf-8")
        cls.reports = {}
        for name, words in PAGES.items():
            done = subprocess.run(
                [RAFTSIM, "measure", *words, "--html", f"{name}.html", "--json", "-"],
                cwd=cls.folder, capture_output=True, text=True, check=False)
            assert done.returncode == (name == "crowded"), done.stderr
            cls.reports[name] = json.loads(done.stdout)
        cls.browser = browser.Browser(browser.find())
        cls.addClassCleanup(cls.browser.close)

    def open(self, name):
        self.browser.open((self.folder / f"{name}.html").as_uri())
        self.browser.wait_for("document.querySelector('footer') !== null")
        self.resize(1440)

    def resize(self, width):
        self.browser.call("Emulation.setDeviceMetricsOverride", width=width, height=900,
                          deviceScaleFactor=1, mobile=False)

    def texts(self, selector):
        return self.browser.evaluate(
            f"[...document.querySelectorAll({selector!r})].map((e) => e.textContent)")

    def test_no_label_covers_another_or_leaves_the_page(self):
        for name in PAGES:
            self.open(name)
            self.browser.evaluate("document.querySelector('details').open = true")
            for width in 1440, 1024, 390:
                with self.subTest(page=name, width=width):
                    self.resize(width)
                    found = self.browser.evaluate(OVERLAPS)
                    self.assertGreater(found["count"], 60)
                    self.assertEqual(found["wrong"], [])
                    fewest = self.browser.evaluate(
                        "Math.min(...[...document.querySelectorAll('.axis')].map((axis) "
                        "=> [...axis.children].filter((e) => e.checkVisibility()).length"
                        "))")
                    self.assertGreaterEqual(fewest, 2)

    def test_the_plots_show_the_metrics(self):
        for name in "plain", "paper":
            self.open(name)
            metrics = [row["to_leader_ms"] for row in self.reports[name]["rows"]]
            metrics = [row for row in metrics if not row["lower_bounds"]]
            self.browser.evaluate(
                "document.querySelectorAll('.row:has(.beyond)').forEach((row) => "
                "document.querySelector(`.curve.${row.classList[1]}`).remove())")
            seen = self.browser.evaluate(READINGS)
            for places, labels, statistic in [("medians", "rowLabels", "median"),
                                              ("tails", "rowLabels", "p99"),
                                              ("halves", "curveLabels", "median")]:
                self.assertEqual(len(seen[places]), len(metrics))
                for x, row in zip(seen[places], metrics):
                    self.assertAlmostEqual(read_axis(seen[labels], x) / row[statistic], 1,
                                           delta=0.03, msg=(name, places))

    def test_runs_that_never_recover_are_shown(self):
        self.open("paper")
        self.assertEqual(self.texts("#to_leader_ms small.bad"), ["10 of 10 censored"])
        self.assertEqual(len(self.texts("#to_leader_ms .row0 path.beyond")), 1)
        self.assertRegex(self.texts("#to_leader_ms .row0 .cell b")[0], r"^>10,\d\d\d$")
        self.assertEqual(self.texts("#to_leader_ms .row2 .other")[0], "287")

    def test_each_row_names_the_command_that_shows_its_worst_run(self):
        self.open("plain")
        metrics = [row["to_leader_ms"] for row in self.reports["plain"]["rows"]]
        commands = [row["worst_command"] for row in metrics]
        self.assertEqual(self.texts("#worst code"), commands)
        self.assertEqual(self.texts("#to_leader_ms code"), commands)
        program, _, *words = shlex.split(commands[-1])
        done = subprocess.run([program, "run", *words, "--json", "--samples"],
                              cwd=self.folder, capture_output=True, check=True)
        self.assertEqual(json.loads(done.stdout)["samples"]["to_leader_us"],
                         str(round(metrics[-1]["worst"] * 1000)))

    def test_what_users_write_stays_text_and_nothing_is_loaded(self):
        self.browser.events.clear()
        self.open("crowded")
        self.assertEqual(self.texts("header > p")[0], MARKUP)
        self.assertIn(json.dumps(MARKUP), self.texts(".label")[0])
        self.assertEqual(self.texts("#evil, img, script"), [])
        self.assertEqual(len(self.texts("#failures code")), 8)
        self.assertEqual(self.browser.requests(),
                         [(self.folder / "crowded.html").as_uri()])
        self.assertEqual(self.browser.faults(), [])


if __name__ == "__main__":
    unittest.main()
