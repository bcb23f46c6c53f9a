#!/usr/bin/env python3
"""Installs over an earlier release, with `meson install` and with tools/install.

    install_over.py BUILD

The kits have to be those of a fresh installation, and the user's files have to stay.
Nothing is built: tools/install finds the files of BUILD in its cache.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
USERS_TEXT = b"the user's own\n"
USERS_FILES = ["lib/mine.so", "lib/servers/mine.json", "share/scenarios/mine.json"]
OLD_FILES = ["lib/go/src/raftsim/gone.go", "lib/go/src/a folder/gone.go",
             "lib/python/raftsim/busy.py", "lib/python/raftsim/__pycache__/busy.pyc",
             "share/tools/nodes/etcd/library/chance.go"]


def run(*command: str | Path) -> str:
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, check=False)
    if done.returncode != 0:
        sys.exit(f"{command} failed:\n{done.stdout}")
    return done.stdout


def contents(folder: Path) -> dict[Path, bytes | None]:
    return {path: path.read_bytes() if path.is_file() else None
            for path in folder.rglob("*")}


class Installation:
    def __init__(self, build: Path, scratch: Path) -> None:
        self.build = build
        self.root = scratch / "a root"
        self.cache = scratch / "cache"
        self.with_meson()
        self.fresh = contents(self.root)
        self.prefix = next(self.root.rglob("bin/raftsim")).parents[1]
        self.folders = {"lib": next(self.prefix.glob("lib*/**/go.kit")).parent,
                        "share": self.prefix / "share/raftsim"}

        key = run(TOP / "tools/install", "--key", self.prefix).strip()
        self.cache.mkdir()
        run("tar", "-c", "-I", "gzip -1", "-f", self.cache / f"{key}.tar.gz",
            "-C", self.prefix, ".")

    def with_meson(self) -> str:
        return run("meson", "install", "-C", self.build, "--no-rebuild",
                   "--destdir", self.root)

    def with_script(self) -> str:
        return run(TOP / "tools/install", "--cache", self.cache, self.prefix)

    def file(self, path: str) -> Path:
        folder, _, inner = path.partition("/")
        return self.folders[folder] / inner

    def write(self, path: str, content: bytes) -> Path:
        file = self.file(path)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content)
        return file

    def differences(self, wanted: dict[Path, bytes | None]) -> Iterator[str]:
        found = contents(self.root)
        for path in sorted(wanted.keys() | found.keys()):
            if path not in wanted:
                yield f"{path} is left over"
            elif path not in found or found[path] != wanted[path]:
                yield f"{path} is missing or different"

    def upgrade(self, install: Callable[[], str]) -> Iterator[str]:
        shutil.rmtree(self.root)
        for path in OLD_FILES:
            self.write(path, b"")
        users = {self.write(path, USERS_TEXT): USERS_TEXT for path in USERS_FILES}
        install()
        yield from self.differences({**self.fresh, **users})


def problems(build: Path, scratch: Path) -> Iterator[str]:
    here = Installation(build, scratch)
    for install in here.with_meson, here.with_script:
        for each in here.upgrade(install):
            yield f"{install.__name__}: {each}"


def main() -> int:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    os.environ["RAFTSIM_NO_INSTALL"] = "yes"
    build = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory() as scratch:
        found = list(problems(build, Path(scratch).resolve()))
    print(*found, f"{len(found)} problems", sep="\n")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
