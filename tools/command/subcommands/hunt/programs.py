"""Builds mutants of a Raft in Python or Go: copies of its folder with one change."""

import shutil
import subprocess
import sys
from pathlib import Path

from changes import Change, patch_of
from changes_go import GoSource
from changes_python import PythonSource

LANGUAGES: dict[str, type[PythonSource | GoSource]] = {".py": PythonSource,
                                                       ".go": GoSource}

# This file marks a mutant's copy, which the next `raftsim hunt` may replace.
MARKER_FILE = ".raftsim-mutant"


def is_left_out(path: Path) -> bool:
    """Returns whether to skip a path: a broken link, or a hidden or generated folder."""
    return not path.exists() or path.is_dir() and (
        path.name.startswith(".") or path.name in ("__pycache__", "node_modules")
        or (path / "pyvenv.cfg").exists() or (path / MARKER_FILE).exists())


class Program:
    """The Raft to mutate. `node` is a .py file or the folder of a Go package,
    `sources` are its files to change, and `folder` receives the copies of `top`, which
    is the folder of the Go module, or else of the package or the .py file."""

    def __init__(self, node: Path, sources: list[Path], folder: Path) -> None:
        self.folder = folder
        self.suffix = ".go" if node.is_dir() else ".py"
        if not node.is_dir() and not (node.suffix == ".py" and node.is_file()):
            sys.exit(f"raftsim: --node {node}: hunt needs a .py file, or a folder with "
                     "a Go package")
        node = node.resolve()
        modules = [top for top in (node, *node.parents) if (top / "go.mod").exists()]
        self.top = node.parent if node.is_file() else (modules or [node])[0]
        self.node = node.relative_to(self.top)  # the Raft's path within each copy
        if self.top.is_relative_to(folder):
            sys.exit("raftsim: --build contains the Raft; give the mutants a folder of "
                     "their own")
        self.texts: dict[str, str] = {}  # each source's content, by its path in `top`
        for source in sources:
            if source.suffix != self.suffix or self.top not in source.resolve().parents:
                sys.exit(f"raftsim: --source {source}: it has to be a {self.suffix} "
                         f"file in or below {self.top}")
            file = str(source.resolve().relative_to(self.top))
            self.texts[file] = source.read_bytes().decode()

    def changes(self) -> list[Change]:
        found: list[Change] = []
        for file, text in self.texts.items():
            try:
                found += LANGUAGES[self.suffix](file, text).changes()
            except SyntaxError as error:
                sys.exit(f"raftsim: {file}:{error.lineno}: syntax error")
            except IndexError:
                sys.exit(f"raftsim: {file}: a bracket is not closed")
        return found

    def left_out(self, folder: str, names: list[str]) -> list[str]:
        paths = [Path(folder, name) for name in names]
        return [path.name for path in paths if path == self.folder or is_left_out(path)]

    def build(self, raftsim: str, change: Change | None) -> str | None:
        """Builds a mutant, or for None an unchanged copy, with the command `raftsim`.
        Returns its --node value, or None if it does not compile."""
        copy = self.folder / (change.name if change else "control")
        if (copy / MARKER_FILE).exists():
            shutil.rmtree(copy)
        elif copy.exists():
            sys.exit(f"raftsim: --build has a '{copy.name}' that hunt has not made; give "
                     "the mutants a folder of their own")
        copy.mkdir(parents=True)
        (copy / MARKER_FILE).touch()
        shutil.copytree(self.top, copy, ignore=self.left_out, dirs_exist_ok=True)
        if change:
            old = self.texts[change.file]
            (copy / change.file).unlink()  # it may be read-only
            (copy / change.file).write_bytes(change.apply(old).encode())
            (self.folder / f"{change.name}.patch").write_text(
                patch_of(change.file, old, change.apply(old)), encoding="utf-8")
        if self.suffix == ".py":
            return str(copy / self.node)
        node = str(copy / "raftsim-node")
        built = subprocess.run(
            [raftsim, "build-go", str(copy / self.node), "-o", node],
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=change is None)
        return node if built.returncode == 0 else None
