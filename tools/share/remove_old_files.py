#!/usr/bin/env python3
"""Removes the files that a release installed, and that this tree no longer has.

    remove_old_files.py LIB SHARE

LIB and SHARE are the absolute paths of raftsim's own folders, such as /usr/lib/raftsim
and /usr/share/raftsim, below $DESTDIR if that is set. An old file would do harm there: Go
compiles all files of a folder, and a folder of scenarios is run as a whole.

A file is removed only if released_files.txt has both its path and its content. So the
user's own files stay, and so do those that the user has changed.
"""

import glob
import hashlib
import os
import runpy
import sys
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
RECORD = TOP / "tools/share/released_files.txt"


def digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:12]


def released_files() -> dict[str, set[str]]:
    """Returns the digests that each path has had."""
    rows = (line.split() for line in RECORD.read_text("utf-8").splitlines())
    return {path: set(digests) for path, *digests in rows if path != "#"}


def obsolete_files() -> dict[str, set[str]]:
    """Returns those of released_files() that this tree does not install."""
    # An import would leave a __pycache__ in the checkout, which may belong to root.
    guide = runpy.run_path(str(TOP / "tools/share/guides.py"))["guide_files"](TOP)
    shared = [*guide, *(TOP / "scenarios").rglob("*")]
    nodes = TOP / "tools/nodes"
    current = {f"share/{file.relative_to(TOP)}" for file in shared}
    current |= {f"lib/{file.relative_to(nodes)}" for file in nodes.rglob("*")}
    return {path: each for path, each in released_files().items() if path not in current}


def remove(file: Path) -> None:
    """Also removes what Python has compiled from it, and folders that become empty."""
    compiled = file.parent.glob(f"__pycache__/{glob.escape(file.stem)}.*.pyc")
    for each in [*compiled, file] if file.suffix == ".py" else [file]:
        each.unlink()
        for folder in each.parents:
            if any(folder.iterdir()):
                break
            folder.rmdir()


def clean(folders: dict[str, Path]) -> None:
    for path, digests in obsolete_files().items():
        top, _, inner = path.partition("/")
        folder = folders[top]
        file = folder / inner
        if not file.is_file():
            continue
        if file.resolve() != folder.resolve() / inner:
            continue  # The user's link leads elsewhere, perhaps into a checkout.

        if digest(file.read_bytes()) in digests:
            remove(file)
        elif top == "lib":  # It may break a kit.
            print(f"Kept {file}: raftsim no longer installs it, but it differs from the "
                  "released file. Remove it unless it is yours.", file=sys.stderr)


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    lib, share = (Path(os.environ.get("DESTDIR", "") + path) for path in sys.argv[1:])
    try:
        clean({"lib": lib, "share": share})
    except OSError as error:
        sys.exit(f"cannot remove the files of an earlier release: {error}")


if __name__ == "__main__":
    main()
