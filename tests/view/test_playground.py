#!/usr/bin/env python3
"""Tests the playground, a page that runs the simulator as WebAssembly, in Chromium.

    test_playground.py RAFTSIM PAGE SCENARIOS

PAGE is playground.html, and SCENARIOS is the folder of the built-in scenarios.
Without Chromium there is nothing to test.
"""

import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
import urllib.parse

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))

# pylint: disable=wrong-import-position
import browser  # noqa: E402
import labels  # noqa: E402

SCENARIOS, PAGE, RAFTSIM = (os.path.abspath(sys.argv.pop()) for _ in range(3))

# The built-in scenarios whose runs must have the same hash in the page and natively.
SHIPPED = [
    "first-election", "leader-crash", "figure-7", "figure-8", "isolated-node",
    "joint-leader-crash", "lease-reads", "snapshot-install", "swarm", "swarm-leases",
]

# HTML that the page must show as text. If it were parsed, it would run a script.
MARKUP = "</script><script>document.title = 'taken over'</script><img src=x>"

# JavaScript that runs the scenario %s in the page, and returns the run's hash.
HASH = """(async () => {
  const { Simulator } = await import("play/simulator");
  const { unpack } = await import("view/records");
  const module = await unpack(document.getElementById("module").textContent);
  const simulator = await Simulator.load(module);
  const problems = simulator.open(%s);
  simulator.run(Infinity);
  return problems.length > 0 ? problems[0].message : simulator.runData().hash;
})()"""

# JavaScript expressions: the leader's id or "", a click on the selector %s, the state of
# a follower's timer, a message's y, the cluster's box, and the scenario's editor.
LEADER = "(document.querySelector('.server.leads')?.dataset.server ?? '')"
CLICK = "document.querySelector('%s').dispatchEvent(new MouseEvent('click'))"
TIMER = """document.querySelector('.server:not(.leads) .timer')
  .getAttribute('stroke-dasharray')"""
MESSAGE = "document.querySelector('#cluster .message')?.getAttribute('cy')"
RING = "document.getElementById('cluster').getBoundingClientRect().toJSON()"
EDITOR = "document.getElementById('text')"


def native_hash(text):
    """Returns the hash that 'raftsim run' reports for the scenario in `text`."""
    with tempfile.TemporaryDirectory() as folder:
        path = os.path.join(folder, "mine.json")
        pathlib.Path(path).write_text(text, encoding="utf-8")
        done = subprocess.run(
            [RAFTSIM, "run", "--json", path], capture_output=True, text=True, check=False
        )
        return json.loads(done.stdout)["hash"]


@unittest.skipIf(browser.find() is None, "there is no Chromium")
class Playground(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.page = browser.Browser(browser.find())
        labels.record_texts(cls.page)

    @classmethod
    def tearDownClass(cls):
        cls.page.close()

    def setUp(self):
        labels.resize(self.page, *labels.SIZES[0])
        self.page.open(pathlib.Path(PAGE).as_uri())
        self.page.wait_for("document.querySelector('.server') !== null")
        self.set_speed(1)
        self.page.wait_for(LEADER)

    def set_speed(self, speed):
        """Chooses a speed of the menu."""
        self.page.evaluate(f"document.getElementById('speed').value = '{speed}'")

    def write(self, text):
        """Writes a scenario into the editor."""
        self.page.evaluate(
            f"{EDITOR}.value = {json.dumps(text)}; "
            f"{EDITOR}.dispatchEvent(new Event('input'))"
        )

    def test_runs_have_the_hashes_of_the_command(self):
        for name in SHIPPED:
            text = pathlib.Path(SCENARIOS, name + ".json").read_text(encoding="utf-8")
            with self.subTest(name):
                found = self.page.evaluate(HASH % json.dumps(text))
                self.assertEqual(found, native_hash(text))

    def test_a_click_on_the_leader_leads_to_another_and_repeats_when_saved(self):
        first = self.page.evaluate(LEADER)
        self.page.evaluate(CLICK % ".server.leads")
        self.page.wait_for(f"{LEADER} !== '' && {LEADER} !== '{first}'")
        self.page.evaluate(CLICK % ".link")
        self.page.evaluate(
            "HTMLAnchorElement.prototype.click = "
            "function () { globalThis.saved = this.href; }"
        )
        self.page.evaluate("document.getElementById('save').click()")
        saved = urllib.parse.unquote(self.page.evaluate("saved").split(",", 1)[1])
        self.assertEqual(json.loads(saved)["faults"][0]["crash"], int(first))
        self.assertIn("cut", json.loads(saved)["faults"][1])
        found = self.page.evaluate(HASH % json.dumps(saved))
        self.assertEqual(found, native_hash(saved))

    def test_timers_run_and_messages_move(self):
        self.set_speed(0.05)
        for look in (TIMER, MESSAGE):
            self.page.wait_for(f"globalThis.first = {look}")
            self.page.wait_for(f"({look} ?? first) !== first")

    def test_the_ring_leads_and_no_label_covers_another(self):
        self.page.evaluate(CLICK % "#play")
        self.assertFalse(self.page.evaluate("document.getElementById('future').hidden"))
        for nodes in (5, 9):
            self.write(json.dumps({"description": "x", "nodes": nodes}))
            for width, height in labels.SIZES:
                with self.subTest(nodes=nodes, width=width):
                    labels.resize(self.page, width, height)
                    self.assertEqual(labels.faults(self.page), [])
                    ring = self.page.evaluate(RING)
                    self.assertLess(ring["top"], 80)
                    self.assertLess(ring["bottom"], height)
                    self.assertGreater(ring["height"], min(width, height) * 0.6)

    def test_six_scenarios_come_first_and_a_failure_ends_with_its_cause(self):
        about = "document.getElementById('about').textContent"
        self.page.evaluate(CLICK % "#play")
        shown = {
            self.page.evaluate(f"{CLICK % f'#chosen > :nth-child({i})'}, {about}")
            for i in range(1, 7)
        }
        self.assertEqual(len(shown), 6)
        self.set_speed(5)
        self.page.wait_for("document.querySelector('.operation')?.checkVisibility()")
        headline = self.page.evaluate("document.getElementById('sentence').textContent")
        self.assertIn("Stale read", headline)
        for width, height in labels.SIZES:
            labels.resize(self.page, width, height)
            self.assertEqual(labels.faults(self.page), [])
        self.assertEqual(self.page.faults(), [])

    def test_problems_are_shown_at_their_lines(self):
        self.write('{\n  "description": "x",\n  "nodes": 0\n}')
        shown = self.page.evaluate("document.getElementById('problems').textContent")
        self.assertIn("Line 3, column 12: /nodes 0", shown)
        self.write('{"description": "x", "nodes": 3}')
        shown = self.page.evaluate("document.getElementById('problems').textContent")
        self.assertEqual(shown, "")

    def test_what_users_write_stays_text_and_nothing_is_fetched(self):
        self.write(json.dumps({"description": MARKUP, "nodes": 3}))
        about = "document.getElementById('about').textContent"
        self.page.wait_for(f"{about}.includes({json.dumps(MARKUP)})")
        self.assertEqual(self.page.evaluate("document.title"), "raftsim playground")
        self.assertEqual(self.page.evaluate("document.querySelectorAll('img').length"), 0)
        own = ("data:", "about:")
        asked = {url for url in self.page.requests() if not url.startswith(own)}
        self.assertEqual(asked, {pathlib.Path(PAGE).as_uri()})
        self.assertEqual(self.page.faults(), [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
