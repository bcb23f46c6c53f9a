#!/usr/bin/env python3
"""Chooses the files that are installed as the guide, and adapts its pages.

    guides.py TOP          prints the files, one a line
    guides.py TOP SHARE    adapts the pages in SHARE, below $DESTDIR if that is set

The guide has the pages for users, the files other than pages that these link to, and
OTHER_FILES. The pages for contributors stay in the source tree TOP, so an installed page
names their paths in place of its links to them.
"""

import os
import re
import sys
from pathlib import Path
from urllib.parse import unquote

# Matches a link to a local file, with or without an anchor.
LINK = re.compile(r"\[(?P<text>[^\[\]]*)\]\((?P<path>[^)#:\s]+)(?:#[^)\s]*)?\)")

USER_PAGES = ("README.md", "tools/manual/*.md", "scenarios/**/*.md", "tools/ci/**/*.md",
              "tools/nodes/servers/**/*.md", "tools/nodes/etcd/README.md",
              "sim/explain/trace/RECORDS.md")

OTHER_FILES = (
    # tools/nodes/build-adapter needs these, each at its place in the tree.
    "sim/answers.h", "sim/configuration.h", "sim/node.h", "sim/engine/node/describe.h",
    "tools/nodes/build-adapter", "tools/nodes/libraft*.[ch]", "tools/nodes/etcd/*.[ch]",
    "tools/nodes/etcd/build-library", "tools/nodes/etcd/library/*.go",
    # Users run or copy these.
    "tools/ci/build-base", "tools/cluster/*", "tools/nodes/example/*.[ch]",
    "tools/nodes/python/example/*.py", "tools/nodes/template.py",
    "tools/nodes/go/hashicorp/*.go",
    "tests/nodes/tick_raft.[ch]",
    # The manual leaves some topics to these pages, but not to the sources behind them.
    "raft/README.md", "tools/README.md", "tools/nodes/README.md",
    "tools/server/README.md",
)

# A link to one of these folders, or to one below, does not install its files.
OWN_SOURCES = ("raft", "sim", "tools/command", "tools/nodes/native")


def matching(top: Path, patterns: tuple[str, ...]) -> set[Path]:
    return {file for pattern in patterns for file in top.glob(pattern) if file.is_file()}


def target_of(page: Path, link: re.Match[str]) -> Path:
    return (page.parent / unquote(link["path"])).resolve()


def linked_files(top: Path, target: Path) -> list[Path]:
    """Returns the files that a link installs. A folder of an example stands for its
    files."""
    is_example = (target.is_dir() and not (target / "README.md").exists()
                  and not any(target.is_relative_to(top / own) for own in OWN_SOURCES))
    return [file for file in (target.iterdir() if is_example else [target])
            if file.is_file() and file.suffix != ".md" and file.is_relative_to(top)]


def guide_files(top: Path) -> set[Path]:  # `top` is the root of the source tree
    pages = matching(top, USER_PAGES)
    found = pages | matching(top, OTHER_FILES)
    for page in pages:
        for link in LINK.finditer(page.read_text("utf-8")):
            found.update(linked_files(top, target_of(page, link)))
    return found


def installed_text(top: Path, page: Path, present: set[Path]) -> str:
    def adapt(link: re.Match[str]) -> str:
        target = target_of(page, link)
        # What only looks like a link, as `calls[0](x)` does, leads to no file.
        if target in present or not target.exists():
            return link[0]
        path = str(target.relative_to(top))
        if re.fullmatch(r"\S+(/|\.\w+)", link["text"]):  # It is a path itself.
            return f"`{path}` in the source tree"
        return f"{link['text']} (`{path}` in the source tree)"

    return LINK.sub(adapt, page.read_text("utf-8"))


def installed_pages(top: Path) -> dict[Path, bytes]:
    """Returns what each page has once it is installed, by its path within the tree."""
    files = guide_files(top)
    present = files | {folder for file in files for folder in file.parents}
    return {page.relative_to(top): installed_text(top, page, present).encode()
            for page in files if page.suffix == ".md"}


def main() -> None:
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    top = Path(sys.argv[1]).resolve()
    if len(sys.argv) == 2:
        for file in sorted(guide_files(top)):
            print(file.relative_to(top))
        return

    share = Path(os.environ.get("DESTDIR", "") + sys.argv[2])
    for path, content in installed_pages(top).items():
        if (share / path).is_file():
            (share / path).write_bytes(content)


if __name__ == "__main__":
    main()
