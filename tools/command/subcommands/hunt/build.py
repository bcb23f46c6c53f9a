#!/usr/bin/env python3
"""Builds mutants of raft/ as shared objects for --node: FOLDER/NAME.so, with
NAME.patch beside it, and control.so without a change. With --node, they are those of a
Raft in Python or Go instead (programs.py). Prints them as JSON.

`raftsim hunt` calls this. CC and CFLAGS choose the compiler and add flags."""

import argparse
import difflib
import hashlib
import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from changes import Change, Source, draw, patch_of
from programs import Program

TOP = Path(__file__).resolve().parents[4]  # the root of the source tree
SOURCES = ["raft/*.c", "sim/builtin/*.c"]  # the Raft library and its adapter


def read(path: Path) -> str:
    return path.read_text(encoding="utf-8")


class Builder:
    """Builds mutants of raft/. Object files are cached by the hash of their
    preprocessed text, so a mutant compiles only the files that its change affects.
    `objects` maps each source's path to its unchanged object file; call() runs `cc`."""

    def __init__(self, folder: Path, archive: Path, pool: ThreadPoolExecutor) -> None:
        self.folder = folder  # the folder that receives the mutants
        self.archive = archive  # the simulator's static library, linked into each
        self.cc = shlex.split(os.environ.get("CC") or "cc")  # the compiler's command
        self.cc += ["-std=c2x", "-O1", "-w", "-fPIC", "-fno-semantic-interposition"]
        self.cc += shlex.split(os.environ.get("CFLAGS", ""))
        (folder / "objects").mkdir(parents=True, exist_ok=True)
        sources = [str(path.relative_to(TOP)) for pattern in SOURCES
                   for path in sorted(TOP.glob(pattern))]
        self.objects = dict(zip(sources, pool.map(self.compile, sources)))
        self.link("control", self.objects)

    def call(self, *args: str, top: Path = TOP, text: bytes = b"") -> bytes:
        return subprocess.run([*self.cc, *args], cwd=top, input=text,
                              capture_output=True, check=True).stdout

    def compile(self, source: str, changed: Path = TOP) -> str:
        """Compiles a file. Returns the object's path. Files below `changed` win."""
        text = self.call("-E", "-P", f"-I{changed}", f"-I{TOP}",
                         "-Dsim_raft_node_type=raftsim_node_type", source,
                         top=changed if (changed / source).exists() else TOP)
        key = hashlib.sha256(repr(self.cc).encode() + text).hexdigest()
        path = self.folder / "objects" / f"{key[:32]}.o"
        if not path.exists():
            with tempfile.TemporaryDirectory(dir=path.parent) as scratch:
                self.call("-c", "-x", "cpp-output", "-o", f"{scratch}/o", "-", text=text)
                os.replace(f"{scratch}/o", path)
        return str(path)

    def link(self, name: str, objects: dict[str, str]) -> None:
        self.call("-shared", "-fno-lto", "-Wl,-Bsymbolic", *objects.values(),
                  str(self.archive), "-o", str(self.folder / f"{name}.so"))

    def build(self, name: str, files: dict[str, str]) -> bool:
        """Builds NAME.so with `files` (new texts by path). Returns whether it can."""
        (self.folder / f"{name}.so").unlink(missing_ok=True)
        (self.folder / f"{name}.patch").write_text("".join(
            patch_of(file, read(TOP / file), text) for file, text in files.items()),
            encoding="utf-8")
        reached = files if files.keys() <= self.objects.keys() else self.objects
        with tempfile.TemporaryDirectory() as scratch:
            (Path(scratch) / "raft").mkdir()
            for file, text in files.items():
                (Path(scratch) / file).write_text(text, encoding="utf-8")
            try:
                self.link(name, self.objects | {
                    source: self.compile(source, Path(scratch)) for source in reached})
            except subprocess.CalledProcessError:
                return False
        return True


def patched_files(patch: Path) -> dict[str, str]:
    """Returns the new text of each file that a patch changes, by its path."""
    with tempfile.TemporaryDirectory() as scratch:
        copy = shutil.copytree(TOP / "raft", Path(scratch) / "raft")
        subprocess.run(["patch", "--batch", "--fuzz=0", "--strip=1", "-d", scratch],
                       input=patch.read_bytes(), stdout=subprocess.PIPE,
                       stderr=subprocess.STDOUT, check=True)
        return {f"raft/{path.name}": read(path) for path in sorted(copy.glob("*.[ch]"))
                if read(path) != read(TOP / "raft" / path.name)}


def select_changes(changes: list[Change], options: argparse.Namespace) -> list[Change]:
    """Returns the mutations that --draw and --only select; none without either."""
    if options.draw is not None:
        changes = draw(changes, options.draw, options.seed)
    if options.only is None:
        return changes if options.draw is not None else []
    names = options.only.split(",")
    known = [change.name for change in changes]
    for name in names:
        if name not in known:
            near = difflib.get_close_matches(name, known, 1)
            whose = "of today's raft/" if options.node is None else "of these sources"
            sys.exit(f"raftsim: --only: there is no mechanical mutant '{name}' "
                     + (whose if options.draw is None else "in this draw")
                     + (f"; the nearest is '{near[0]}'" if near else ""))
    return [change for change in changes if change.name in names]


def describe(c: Change, file: str, built: bool) -> dict[str, object]:
    """Returns a mutant's entry in the JSON. `built` says whether it compiled."""
    return {"name": c.name, "file": file, "line": c.line, "function": c.function,
            "old": " ".join(c.old.split()), "new": c.new, "built": built}


def build_programs(options: argparse.Namespace, pool: ThreadPoolExecutor) -> object:
    """Builds the mutants of a Raft in Python or Go, and returns the JSON to print."""
    program = Program(options.node, options.source, options.folder.resolve())
    changes = program.changes()
    chosen = select_changes(changes, options)
    control = program.build(options.raftsim, None)

    def of_change(c: Change) -> object:
        node = program.build(options.raftsim, c)
        return describe(c, c.file, node is not None) | {"node": node}

    return {"possible": len(changes), "node": control,
            "mutants": [*pool.map(of_change, chosen)]}


def build_library(options: argparse.Namespace, pool: ThreadPoolExecutor) -> object:
    """Builds the mutants of raft/, and returns the JSON to print."""
    texts = {path.name: read(path) for path in sorted(TOP.glob("raft/*.[ch]"))}
    changes = [c for file, text in texts.items() for c in Source(file, text).changes()]
    chosen = select_changes(changes, options)
    builder = Builder(options.folder.resolve(), options.archive.resolve(), pool)

    def of_change(c: Change) -> object:
        file = f"raft/{c.file}"
        return describe(c, file, builder.build(c.name, {file: c.apply(texts[c.file])}))

    def of_patch(path: Path) -> object:
        return {"name": path.stem, "built": builder.build(path.stem, patched_files(path))}

    return {
        "possible": len(changes),
        "mutants": [*pool.map(of_change, chosen), *pool.map(of_patch, options.patch)],
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("archive", type=Path,
                        help="for the adapter: build/sim/libraftsim_checkout.a")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--draw", type=int, help="so many mechanical mutants")
    parser.add_argument("--seed", type=int, default=1, help="of the draw")
    parser.add_argument("--only", metavar="NAME,...", help="these mechanical mutants")
    parser.add_argument("--patch", type=Path, nargs="+", default=[],
                        help="a mutant for each of these patches")
    parser.add_argument("--node", type=Path, help="a Raft in Python or Go")
    parser.add_argument("--source", type=Path, action="append", default=[],
                        help="one of its files that is changed")
    parser.add_argument("--raftsim", default="raftsim", help="the command that builds Go")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    options = parser.parse_args()
    pool = ThreadPoolExecutor(options.jobs)
    try:
        build = build_library if options.node is None else build_programs
        print(json.dumps(build(options, pool)))
    except subprocess.CalledProcessError as error:
        sys.exit(f"raftsim: {shlex.join(error.cmd)} failed:\n"
                 + (error.stderr or error.stdout).decode(errors="replace"))
    except (OSError, UnicodeError) as error:
        sys.exit(f"raftsim: cannot build mutants: {error}")
    except KeyboardInterrupt:
        sys.exit(130)
    finally:
        pool.shutdown(cancel_futures=True)


if __name__ == "__main__":
    main()
