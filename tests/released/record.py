#!/usr/bin/python3
"""Records a release: its options, keys, fields of JSON, checks, scenarios and headers.

    record.py BUILD

BUILD is a build folder of a clean checkout of the release, with tools/raftsim built. The
release gets a line in releases.txt, and replaces the former one in record/.
This needs Debian's python3-clang.
"""

import itertools
import shutil
import subprocess
import sys
import tempfile
import textwrap
from pathlib import Path

import declarations
import facts
from facts import HERE

RECORD = HERE / "record"


def git(build, *arguments):
    return subprocess.check_output(["git", "-C", build, *arguments], text=True).strip()


def write(file, all_facts):
    lines = []
    for group, pairs in itertools.groupby(sorted(all_facts), lambda fact: fact[0]):
        lines += textwrap.wrap(
            " ".join(item for _, item in pairs), 120, initial_indent=group + " ",
            subsequent_indent=group + " ", break_long_words=False, break_on_hyphens=False,
        )
    file.write_text("".join(line + "\n" for line in lines))


def record_headers(build):
    """Records the headers under the paths by which programs include them."""
    with tempfile.TemporaryDirectory() as top:
        for path, source in facts.installed(build, "/include/").items():
            package, _, inner = path.partition("/")
            copy = Path(top, inner if "/" in inner else f"{package}/{inner}")
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(source, copy)
        declarations.record(Path(top), RECORD)


def main():
    if len(sys.argv) != 2 or not Path(sys.argv[1], "tools/raftsim").is_file():
        sys.exit(__doc__)
    build = Path(sys.argv[1]).resolve()
    if git(build, "status", "--porcelain", "--", ":/", ":(top,exclude)tests/released"):
        sys.exit(f"record.py: the checkout of {build} has changes; commit them first")
    commit = git(build, "rev-parse", "HEAD")

    shutil.rmtree(RECORD)
    RECORD.mkdir()
    for kind in facts.KINDS:
        write(RECORD / f"{kind.__name__}.txt", kind(build))
    record_headers(build)
    if commit not in (HERE / "releases.txt").read_text().split():
        with open(HERE / "releases.txt", "a", encoding="utf-8") as file:
            print(commit, file=file)


if __name__ == "__main__":
    main()
