#!/usr/bin/env python3
"""Tests how the HTML page of 'raftsim view' shows a failure and its cause, in Chromium.

    test_causes.py RAFTSIM [MUTANTS]

MUTANTS is the folder of the mutants, which are builds of raftsim with a deliberate bug
in their Raft. The runs are short, because 'raftsim view' repeats a failure many times.
Without Chromium there is nothing to test.
"""

import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))

# pylint: disable=wrong-import-position
import browser  # noqa: E402
import labels  # noqa: E402

RAFTSIM = os.path.abspath(sys.argv[1])
MUTANTS = os.path.abspath(sys.argv[2]) if len(sys.argv) > 2 else None
del sys.argv[1:]
TOP = pathlib.Path(__file__).resolve().parents[2]

# HTML that the page must show as text.
MARKUP = "<img/src=x>"
# Scenario keys for a run without clients, which need not make progress.
IDLE = {"workload": {"clients": 0}, "expect": {"progress_within": "never"}}
# A scenario step that makes node 1 campaign first.
ELECT_NODE_1 = {"at": "0s", "expire_timer": 1}
FIXED_DELAYS = {"network": {"delay": "1ms"}, "disk": {"fsync": "1ms"}, **IDLE}


def write(at, node, value):
    """Returns a scenario step that proposes a write to `node` at the time `at`."""
    return {"at": at, "propose": {"to": node, "key": MARKUP, "value": value}}


# Scenarios that fail even with the correct built-in Raft, by name.
FAILURES = {
    "stale-lease": {
        **IDLE, "duration": "600ms", "raft": {"lease_reads": True, "clock_drift": "1%"},
        "clocks": [{"nodes": 1, "rate": "-90%"}],
        "faults": [ELECT_NODE_1, write("30ms", 1, "a"), {"at": "60ms", "isolate": 1},
                   write("500ms", "leader", MARKUP),
                   {"at": "550ms", "read": {"to": 1, "key": MARKUP, "by": "lease"}}],
    },
    "lost-entry": {
        **IDLE, "nodes": 9, "duration": "600ms",
        "faults": [ELECT_NODE_1, {"at": "50ms", "isolate": [6, 7, 8, 9], "for": "50ms"},
                   write("55ms", 1, "a"),
                   {"at": "90ms", "crash": [2, 3, 4, 5], "lost_writes": "45ms",
                    "for": "10ms"},
                   {"at": "90ms", "crash": 1}],
    },
    "all-forget": {
        "nodes": 9, "duration": "1s",
        "faults": [{"at": "500ms", "crash": "all", "lost_writes": "200ms",
                    "for": "10ms"}],
    },
    "many-nodes": {
        "nodes": 40, "duration": "200ms", "workload": {"clients": 0},
        "faults": [ELECT_NODE_1],
        "expect": {"elections_at_most": 0, "progress_within": "never"},
    },
    "stall": {
        "duration": "200ms", "workload": {"clients": 0},
        "faults": [ELECT_NODE_1, write("30ms", 1, "a"),
                   {"at": "90ms", "crash": 2, "lost_writes": "all", "for": "10ms"}],
        "expect": {"progress_within": "1s"},
    },
    "stall-in-term-7": {
        "duration": "200ms", "workload": {"clients": 0}, "network": {"duplicate": "30%"},
        "initial": [{"node": node, "term": 6, "log": [1]} for node in (1, 2, 3)],
        "faults": [ELECT_NODE_1, write("30ms", 1, "a"),
                   {"at": "90ms", "crash": 2, "lost_writes": "all", "for": "10ms"}],
        "expect": {"progress_within": "1s"},
    },
    "long-stall": {
        "duration": "200ms", "workload": {"clients": 0}, "network": {"duplicate": "30%"},
        "faults": [ELECT_NODE_1, write("30ms", 1, "a"),
                   {"at": "90ms", "crash": 2, "lost_writes": "all", "for": "10ms"}],
        "expect": {"progress_within": "30s"},
    },
    "no-majority": {
        "duration": "500ms", "faults": [{"at": "10ms", "crash": [1, 2]}],
        "expect": {"commits_at_least": 5, "progress_within": "never"},
    },
}

# A run that passes, with thousands of messages, of which many are lost.
LOSSY_PARTITION = {
    "nodes": 5, "network": {"drop": "5%", "delay": "1ms..20ms"},
    "faults": [{"at": "2s", "partition": [[1, 2], "rest"], "for": "3s"}],
}

# For each mutant's name, a scenario that exposes its bug.
DEFECTS = {
    "commit-old-term": json.loads((TOP / "scenarios/figure-8.json").read_bytes()),
    "joint-single-quorum": {
        **FIXED_DELAYS, "nodes": 4, "duration": "200ms",
        "faults": [ELECT_NODE_1, {"at": "50ms", "isolate": 4},
                   {"at": "50ms", "link": {"from": 1, "to": 3, "delay": "20ms"}},
                   write("52ms", 1, "a"), {"at": "60ms", "remove": 4, "joint": True}],
    },
    "follower-reads-locally": {
        **FIXED_DELAYS, "duration": "200ms",
        "faults": [ELECT_NODE_1, write("30ms", 1, "a"), {"at": "60ms", "isolate": 3},
                   write("70ms", 1, "b"),
                   {"at": "90ms", "read": {"to": 3, "key": MARKUP}}],
    },
    "stale-vote-counted": {
        **FIXED_DELAYS, "nodes": 2, "duration": "200ms", "raft": {"pre_vote": False},
        "faults": [{"at": "10ms", "expire_timer": 1}, {"at": "11ms", "expire_timer": 1}],
    },
}

# JavaScript that returns the share of the timeline's pixels that are nearly black.
DARK_SHARE = """(() => {
  const { width, height } = diagram;
  const { data } = diagram.getContext("2d").getImageData(0, 0, width, height);
  const isDark = (_, i) => i % 4 === 0 && data[i] < 100 && data[i + 2] < 100;
  return data.filter(isDark).length / (width * height);
})()"""

# The same for the red of lost messages.
RED_SHARE = """(() => {
  const { width, height } = diagram;
  const { data } = diagram.getContext("2d").getImageData(0, 0, width, height);
  const isRed = (red, i) => i % 4 === 0 && red > 180 && data[i + 1] < 130
    && data[i + 2] >= data[i + 1];
  return data.filter(isRed).length / (width * height);
})()"""

# JavaScript that returns the sequence diagram's rows as [time, caption, y], and the
# arrows of delivered messages as [sender, receiver, y of the tip].
SEQUENCE = """(() => {
  const heads = [...document.querySelectorAll("#sequence .heads > *")];
  const away = (head, x) => Math.abs(parseFloat(head.style.left) - x);
  const nodeAt = (x) => heads.sort((a, b) => away(a, x) - away(b, x))[0].textContent;
  const rows = [...document.querySelectorAll("#sequence .row")].map((row) => [
    parseFloat(row.querySelector("time").textContent),
    row.querySelector(".caption").textContent, row.offsetTop + row.offsetHeight / 2]);
  const arrows = [...document.querySelectorAll("#sequence .message")]
    .filter((one) => one.querySelector("path").getAttribute("d").endsWith("Z"))
    .map((one) => one.querySelector("line"))
    .map((line) => ["x1", "x2", "y2"].map((name) => +line.getAttribute(name)))
    .map(([x1, x2, y2]) => [nodeAt(x1), nodeAt(x2), y2]);
  return [rows, arrows];
})()"""


def parse_cut_links(caption):
    """Returns the links that a caption shows as cut, and until when."""
    words, _, end = caption.partition(", until ")
    links = set()
    if words.startswith("network split: "):
        sides = [re.findall(r"\d+", side) for side in words.split("|")]
        links = {(a, b) for one in sides for other in sides if one != other
                 for a in one for b in other}
    for a, arrow, b in re.findall(r"(\d+)(\u2192|\u2194|->)(\d+)", words):
        if not words.startswith(("link:", "end of")):
            links |= {(a, b), (b, a) if arrow == "\u2194" else (a, b)}
    for some, others in re.findall(r"from ([\d, ]+) to ([\d, ]+)",
                                   caption.partition("no message passes")[2]):
        links |= {(a, b) for a in re.findall(r"\d+", some)
                  for b in re.findall(r"\d+", others)}
    return links, float(end.split()[0]) if end else float("inf")


needs_mutants = unittest.skipIf(MUTANTS is None, "the mutants are not built")


@unittest.skipIf(browser.find() is None, "there is no Chromium")
class Causes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        # pylint: disable=consider-using-with
        scratch = tempfile.TemporaryDirectory()
        cls.addClassCleanup(scratch.cleanup)
        cls.folder = pathlib.Path(scratch.name)
        cls.cases = {**FAILURES, **(DEFECTS if MUTANTS else {})}
        for name, scenario in cls.cases.items():
            program = RAFTSIM if name in FAILURES else f"{MUTANTS}/raftsim-{name}"
            text = json.dumps({"description": name, **scenario})
            (cls.folder / f"{name}.json").write_text(text, encoding="utf-8")
            subprocess.run([program, "view", f"{name}.json", "-o", f"{name}.html"],
                           cwd=cls.folder, capture_output=True, check=True)
        cls.page = browser.Browser(browser.find())
        cls.addClassCleanup(cls.page.close)
        labels.record_texts(cls.page)

    def open(self, name):
        """Opens the page of a case in a wide window."""
        labels.resize(self.page, *labels.SIZES[0])
        self.page.open((self.folder / f"{name}.html").as_uri())
        self.page.wait_for("document.querySelector('.card') !== null")

    def texts(self, selector):
        """Returns the texts of the elements that are shown."""
        return self.page.evaluate(
            f"[...document.querySelectorAll({json.dumps(selector)})]"
            ".filter((one) => one.checkVisibility()).map((one) => one.textContent)"
        )

    def test_no_label_covers_another(self):
        for name in self.cases:
            self.open(name)
            for view in ("cause", "timeline"):
                for width, height in labels.SIZES:
                    with self.subTest(name=name, view=view, width=width):
                        labels.resize(self.page, width, height)
                        self.assertEqual(labels.faults(self.page), [])
                self.page.press("v")
        self.assertEqual(self.page.faults(), [])

    def test_labels_that_cover_each_other_would_be_found(self):
        self.open("stale-lease")
        self.page.evaluate(
            "import('view/labels').then(({ Labels }) => {"
            " Labels.prototype.isFree = () => true; })"
        )
        self.page.press("v")
        self.assertIn("covers", labels.faults(self.page)[0])
        self.page.press("v")
        self.page.evaluate("document.querySelector('.card h2').style.marginTop = '-18px'")
        self.assertIn("covers", labels.faults(self.page)[0])

    def test_a_stale_read_has_the_headline_of_the_terminal_and_its_values(self):
        self.open("stale-lease")
        [headline] = self.texts("#sentence")
        self.assertRegex(headline, r"^Stale read: client \d+ got v1 instead of v2$")
        for command in ("run", "explain"):
            done = subprocess.run([RAFTSIM, command, "stale-lease.json"], cwd=self.folder,
                                  capture_output=True, text=True, check=False)
            self.assertIn(headline, map(str.strip, done.stdout.splitlines()))
        self.assertEqual(self.texts(".operation.first .bar"), ["read v1 = a"])
        self.assertIn("wrote v2", " ".join(self.texts(".operation")))
        self.assertIn("trusts its lease", self.texts(".card.cause h2")[0])
        self.assertEqual(self.page.evaluate("document.images.length"), 0)

    def test_the_rest_is_one_key_away(self):
        self.open("stale-lease")
        self.assertEqual(self.texts("#diagram, #step"), [])
        self.page.press("v")
        self.assertEqual(self.texts(".card"), [])
        self.assertIn("receives a read", self.texts("#step")[0])
        self.page.press("v")
        self.page.press("s")
        self.assertEqual(self.texts("aside"), [])
        self.page.evaluate("document.querySelector('#sequence .row').click()")
        self.assertEqual(len(self.texts("#diagram")), 1)

    def test_logs_show_the_entry_in_question_and_where_they_end(self):
        self.open("lost-entry")
        self.assertRegex(self.texts("#sentence")[0], "without committed entry 2$")
        self.assertEqual(self.texts(".card .cell.first small"), ["2"])
        self.assertIn("ends at 1", self.texts(".card .end"))

    def test_the_steps_keep_the_entry_that_the_headline_names(self):
        self.open("all-forget")
        [entry] = re.findall(r"entry (\d+)", self.texts("#sentence")[0])
        captions = self.texts("#sequence .caption")
        self.assertRegex("\n".join(captions), rf"appends\D*{entry}")

    def test_a_stall_shows_what_was_missing(self):
        self.open("no-majority")
        self.assertIn("crashes", self.texts(".card .table")[0])
        self.open("stall")
        self.assertIn("rejection", self.texts(".card .traffic")[0])

    def test_a_stall_has_a_row_for_each_link_and_says_each_thing_once(self):
        self.open("stall-in-term-7")
        links = dict(zip(self.texts(".traffic .link"), self.texts(".traffic .kinds")))
        self.assertEqual(
            list(links), ["1 \u2192 2", "2 \u2192 1", "1 \u2192 3", "3 \u2192 1"]
        )
        _, messages = self.texts(".card .table")
        self.assertRegex(messages, r"2 -> 1 +\d+ .* append_response")
        self.assertNotIn(messages, self.texts("#narrative .table"))
        self.page.press("v")
        self.assertIn(messages, self.texts("#narrative .table"))

    def test_a_stall_has_all_parts_of_its_report(self):
        self.open("stall")
        self.page.press("v")
        events, nodes, inputs, messages = self.texts("#narrative .table")
        self.assertIn("node 2 restarts", events)
        self.assertRegex(nodes, r"1 +leader")
        self.assertRegex(inputs, r"node +timers")
        self.assertRegex(messages, r"2 -> 1 +\d+ .* append_response")

    def test_the_messages_of_a_long_stall_are_only_counted(self):
        self.open("long-stall")
        self.page.press("v")
        self.assertEqual(labels.faults(self.page), [])
        self.assertLess(self.page.evaluate(DARK_SHARE), 0.02)
        words = self.page.evaluate("diagram.words.map((one) => one.text).join('|')")
        self.assertRegex(words, r"\|\d,\d\d\d messages in [\d.]+ s")

    def test_a_whole_run_shows_faults_and_single_messages_only_when_zoomed_in(self):
        words = "diagram.words.map((one) => one.text).join('|')"
        path = self.folder / "partition.html"
        subprocess.run([RAFTSIM, "view", "-", "-o", path], capture_output=True,
                       input=json.dumps(LOSSY_PARTITION).encode(), check=True)
        labels.resize(self.page, 1366, 860)
        self.page.open(path.as_uri())
        self.page.wait_for("globalThis.diagram?.words?.length > 0")
        self.assertEqual(labels.faults(self.page), [])
        red = self.page.evaluate(RED_SHARE)
        self.assertLess(red, 0.0002)
        self.assertEqual(self.page.evaluate(words).count("cut off from"), 5)
        self.assertIn("zoom in", self.page.evaluate(words))
        for _ in range(7):
            self.page.press("+")
        self.page.wait_for(f"!{words}.includes('zoom in')")
        self.assertGreater(self.page.evaluate(RED_SHARE), red)

    def test_the_button_of_the_view_that_is_shown_is_pressed(self):
        self.open("stall")
        self.assertEqual(self.texts("[aria-pressed=true]"), ["Failure"])
        for view, name in 2 * [("timeline", "Timeline")] + 2 * [("cause", "Failure")]:
            self.page.evaluate(f"document.getElementById('to-{view}').click()")
            self.assertEqual(self.texts("[aria-pressed=true]"), [name])
            self.assertEqual(self.texts(".card") != [], view == "cause")

    def test_terms_that_are_neighbours_in_a_log_differ_in_colour(self):
        self.open("stall-in-term-7")
        fills = self.page.evaluate(
            "Object.fromEntries([...document.querySelectorAll('.card .cell .entry')]"
            ".map((one) => [one.textContent, one.style.getPropertyValue('--fill')]))"
        )
        self.assertNotEqual(fills["1"], fills["7"])

    @needs_mutants
    def test_a_commit_is_counted_against_old_and_new_voters(self):
        self.open("joint-single-quorum")
        self.assertEqual(self.texts(".card.cause .enough"), ["\u2713 2 of 3"])
        self.assertEqual(self.texts(".card.cause .few"), ["\u2715 2 of 4, needs 3"])
        self.assertIn("old voter", self.texts(".card.cause .name small"))
        self.page.press("v")
        self.assertIn("old voter", self.texts("#logs .name small"))

    @needs_mutants
    def test_the_cause_is_shown_beside_what_came_of_it(self):
        self.open("commit-old-term")
        self.assertEqual(self.texts(".card.cause dd"), ["entry 2 of term 2", "term 4"])
        self.assertIn("leader completeness", self.texts(".card.violation")[0])
        self.open("follower-reads-locally")
        self.assertEqual(self.texts(".card.cause h2"),
                         ["Node 3 answers a read without a reply from the leader"])

    @needs_mutants
    def test_no_arrow_crosses_a_link_that_is_shown_as_cut(self):
        cuts = 0
        for mutant in "vote-twice", "vote-ignores-log", "commit-old-term":
            program = f"{MUTANTS}/raftsim-{mutant}"
            subprocess.run([program, "run", "test/churn", "--seeds", "1..200",
                            "--failures", mutant],
                           cwd=self.folder, capture_output=True, check=False)
            for path in sorted((self.folder / mutant).glob("*.json"))[:4]:
                name = f"{mutant}-{path.stem}"
                subprocess.run([program, "view", path, "-o", f"{name}.html"],
                               cwd=self.folder, capture_output=True, check=True)
                self.open(name)
                rows, arrows = self.page.evaluate(SEQUENCE)
                for _, caption, top in rows:
                    links, until = parse_cut_links(caption)
                    cuts += len(links) > 0
                    # The times of rows are rounded, and an arrow ends short of its row.
                    # A clog releases its messages at the very time at which it ends.
                    end = round(until, 3)
                    bottom = max((y for time, _, y in rows if time < end), default=0)
                    crossing = [(a, b) for a, b, y in arrows
                                if (a, b) in links and top < y <= bottom]
                    self.assertEqual(crossing, [], f"{name}: {caption}")
        self.assertGreater(cuts, 0)

    @needs_mutants
    def test_a_late_vote_is_marked(self):
        self.open("stale-vote-counted")
        self.assertEqual(self.texts("#sequence .note.wrong"), ["vote of old term 1"])

    @needs_mutants
    def test_a_leader_without_a_majority_is_shown_with_its_tally(self):
        self.open("stale-vote-counted")
        done = subprocess.run(
            [f"{MUTANTS}/raftsim-stale-vote-counted", "explain", "--json",
             "stale-vote-counted.json"], cwd=self.folder, capture_output=True,
            check=False)
        step = json.loads(done.stdout)["first_breach"]["step"]
        self.page.open("about:blank")
        page = self.folder / "stale-vote-counted.html"
        self.page.open(f"{page.as_uri()}#step={step}")
        self.page.wait_for("document.querySelector('#step h2') !== null")
        self.assertIn("leads term 2 with 1 vote of 2", self.texts("#step li"))


if __name__ == "__main__":
    unittest.main()
