#!/usr/bin/env python3
"""Checks the guide as it is installed: its links resolve, and it has no source of the
command. It needs nothing built."""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
GUIDES = TOP / "tools/share/guides.py"


def main() -> int:
    files = subprocess.check_output([GUIDES, TOP], text=True).splitlines()
    sources = [file for file in files
               if file.startswith("tools/command/") and not file.endswith(".png")]
    for file in sources:
        print(f"{file} would be installed, because a page for users links to it")

    with tempfile.TemporaryDirectory() as root:
        share = Path(root, "share")
        shutil.copytree(TOP / "scenarios", share / "scenarios")
        for file in files:
            (share / file).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(TOP / file, share / file)
        subprocess.check_call([GUIDES, TOP, "/share"], env=os.environ | {"DESTDIR": root})
        code = subprocess.call([TOP / "tests/docs/check_links.py", share])
    return 1 if sources else code


if __name__ == "__main__":
    sys.exit(main())
