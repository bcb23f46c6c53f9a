#!/usr/bin/env python3
"""Regenerates the manual's screenshots of 'raftsim view' and of the playground.

    pictures.py BUILD

BUILD is a build directory with the mutants (builds of raftsim with a deliberate bug
in their Raft) and the playground (the interactive simulator page).
"""

import base64
import os
import pathlib
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True

# pylint: disable=wrong-import-position
import browser  # noqa: E402
import labels  # noqa: E402

TOP = pathlib.Path(__file__).resolve().parents[2]

# Shell commands that test an example Raft with a bug that lets it vote twice in a term.
DOUBLE_VOTE_IN_C = """
  raftsim init --with-bug
  cc -g -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so
  raftsim test --node ./my.so --stop-after 1 --no-shrink --html pages"""
DOUBLE_VOTE_IN_PYTHON = """
  raftsim help example | sed '/and self.voted_for in/d' >my_raft.py
  raftsim help example-node >my_node.py
  raftsim test --node my_node.py --runs 3 --no-shrink --html pages"""

# JavaScript that is true while the playground shows a candidate and messages in flight.
IS_ELECTION_VISIBLE = """
  [...document.querySelectorAll('.state')].some((one) => one.textContent === 'candidate')
  && document.querySelectorAll('#cluster .message').length > 2"""


def save(page, name, part="body"):
    """Saves a screenshot, as high as the element `part`, in tools/command/view."""
    page.evaluate("new Promise((done) => setTimeout(done, 300))")
    width, height = page.evaluate(
        f"[innerWidth, Math.min(document.querySelector('{part}').offsetHeight, 800)]"
    )
    clip = {"x": 0, "y": 0, "width": width, "height": height, "scale": 1}
    picture = page.call("Page.captureScreenshot", clip=clip)["data"]
    (TOP / "tools/command/view" / name).write_bytes(base64.b64decode(picture))


def show_failure(page, build, folder):
    """Saves a picture of Figure 8, with a leader that commits by counting."""
    path = pathlib.Path(folder, "figure-8.html")
    subprocess.run([build / "tests/mutants/raftsim-commit-old-term", "view",
                    "scenarios/figure-8.json", "-o", path], cwd=TOP, check=True)
    page.open(path.as_uri())
    page.wait_for("document.querySelector('.card') !== null")
    page.press("s")
    save(page, "figure-8.png")
    page.press("s")
    page.press("v")
    save(page, "timeline.png")


def show_guilty_line(page, build, folder, script, name):
    """Saves a picture of an example Raft, without its check of the vote."""
    subprocess.run(script, shell=True, cwd=folder, check=False,
                   env={**os.environ, "PATH": f"{build / 'tools'}:{os.environ['PATH']}"})
    [path] = pathlib.Path(folder).glob("pages/churn-*.html")
    page.call("Emulation.setScrollbarsHidden", hidden=True)
    labels.resize(page, 1200, 640)
    page.open(path.as_uri())
    page.wait_for("document.querySelector('.guilty') !== null")
    page.press("s")
    save(page, name)


def show_playground(page, build):
    """Saves a picture of the playground in an election, after the leader crashed."""
    page.open((build / "tools/command/view/playground/playground.html").as_uri())
    page.wait_for("parseFloat(document.getElementById('now')?.value) > 0.6", 120)
    page.evaluate("document.querySelector('.leads').dispatchEvent(new Event('click'))")
    page.wait_for(IS_ELECTION_VISIBLE, 120)
    page.evaluate("new Promise((done) => setTimeout(done, 120))")
    page.evaluate("document.getElementById('play').click()")
    page.evaluate("document.querySelector('main').hidden = true;"
                  "document.getElementById('tools').hidden = true")
    labels.resize(page, 1240, 720)
    save(page, "playground/playground.png", "header")


def main():
    """Saves all pictures."""
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    build = pathlib.Path(sys.argv[1]).resolve()
    page = browser.Browser(browser.find())
    try:
        with tempfile.TemporaryDirectory() as folder:
            labels.resize(page, 1240, 800)
            show_failure(page, build, folder)
            show_playground(page, build)
        for script, name in ((DOUBLE_VOTE_IN_C, "guilty-line-c.png"),
                             (DOUBLE_VOTE_IN_PYTHON, "guilty-line.png")):
            with tempfile.TemporaryDirectory() as folder:
                show_guilty_line(page, build, folder, script, name)
    finally:
        page.close()


if __name__ == "__main__":
    main()
