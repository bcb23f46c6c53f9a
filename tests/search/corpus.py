"""The Rafts of the benchmark: reads their list, and builds them. README.md describes the
files that list them."""

import difflib
import hashlib
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
TOP = HERE.parents[1]

# Each kind of Raft, and the folder of its sources. They are measured in this order.
KINDS = {
    "c": "tools/nodes/example",
    "careful": "tests/nodes/careful",
    "lab": "tests/nodes/lab",
    "go": "tests/nodes/go",
    "native": "tests/nodes/native",
    "python": "tests/python",
    "mutant": "raft",
}
PARTS = ["tuning", "held-out", "control"]

# The first line of a function in Python, in Go, or in C and C++.
FUNCTION = re.compile(r" *def (\w+)|func (?:\(.*?\) )?(\w+)|(?=\w)[^(=]*?(\w+)\(")


@dataclass(frozen=True)
class Case:
    """A Raft with one defect, or a control, which is a correct Raft."""
    name: str
    part: str  # one of PARTS
    node: str  # the example's path in the source tree
    patch: Path | None = None
    switch: str = ""  # selects a defect that the example has built in
    function: str = ""  # the function that the switch changes

    @property
    def kind(self) -> str:
        return next(kind for kind, top in KINDS.items() if self.node.startswith(top))

    def copy_sources(self, folder: Path) -> None:
        """Copies the sources to the same path below `folder`, and applies the patch."""
        top = KINDS[self.kind]
        shutil.copytree(TOP / top, folder / top,
                        ignore=shutil.ignore_patterns("__pycache__"))
        if self.patch:
            call("patch", "--force", "--fuzz=0", "--strip=1", "--no-backup-if-mismatch",
                 "--input", self.patch, cwd=folder)

    def changed_functions(self) -> list[str]:
        if not self.patch:
            return [self.function] if self.function else []
        names: set[str] = set()
        with tempfile.TemporaryDirectory() as copy:
            self.copy_sources(Path(copy))
            for file in re.findall(r"(?m)^\+\+\+ b/(\S+)", self.patch.read_text()):
                names.update(functions_that_differ(TOP / file, Path(copy, file)))
        return sorted(names)


def call(*command: str | Path, cwd: Path | None = None) -> str:
    """Runs a command, and returns its output. Ends the script if the command fails."""
    done = subprocess.run(command, cwd=cwd, capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"{shlex.join(map(str, command))} failed:\n{done.stdout}{done.stderr}")
    return done.stdout


def functions_that_differ(old: Path, new: Path) -> Iterator[str]:
    before = old.read_text().splitlines() if old.exists() else []
    function = ""
    for line in difflib.ndiff(before, new.read_text().splitlines()):
        mark, text = line[0], line[2:]
        if head := FUNCTION.match(text):
            function = "".join(head.groups(""))
        elif text.startswith(("}", "class ")):
            function = ""
        if function and mark in "+-" and text:
            yield function


def hash_of(text: str) -> int:
    return int(hashlib.sha256(text.encode()).hexdigest(), 16)


def part_of(name: str) -> str:
    return "held-out" if hash_of(name) % 3 == 0 else "tuning"


def patched_cases() -> Iterator[Case]:
    for patch in [*HERE.glob("patches/*.patch"), *TOP.glob("tests/mutants/*.patch")]:
        lines = patch.read_text().partition("\n\n")[0]
        header = dict(re.findall(r"(?m)^(\w+): (.*)", lines))
        part = "control" if "control" in header else part_of(patch.stem)
        node = header.get("node", KINDS["mutant"])
        yield Case(patch.stem, header.get("part", part), node, patch)


def built_in_cases() -> Iterator[Case]:
    for name, example in json.loads((HERE / "examples.json").read_text()).items():
        node = example["node"]
        yield Case(name, "control", node)
        for switch, function in example.get("defects", {}).items():
            whole = f"{name}-{switch}"
            yield Case(whole, part_of(whole), node, switch=switch, function=function)


def cases() -> list[Case]:
    """Returns the corpus in the order in which it is measured."""
    found = [*patched_cases(), *built_in_cases()]
    assert len({case.name for case in found}) == len(found), "a name is used twice"
    return sorted(found, key=lambda case: (PARTS.index(case.part),
                                           list(KINDS).index(case.kind), case.name))


class Nodes:
    """Builds Rafts in a folder, and keeps them there for later measurements."""

    def __init__(self, folder: Path, archive: Path) -> None:
        self.folder = folder
        self.archive = archive  # the simulator's library, for the adapter of raft/

    def build(self, case: Case, label: str, raftsim: Path) -> str:
        """Returns the value of --node for the build of raftsim that has this label."""
        # These kinds have a part of raftsim compiled in.
        is_own = case.kind in ("c", "careful", "lab", "go")
        owner = f"for-{label}" if is_own else "common"
        copy = self.folder / owner / (case.name if case.patch else case.kind)
        if not copy.exists():
            copy.parent.mkdir(parents=True, exist_ok=True)
            with tempfile.TemporaryDirectory(dir=copy.parent) as scratch:
                case.copy_sources(Path(scratch, "copy"))
                Path(scratch, "copy").rename(copy)
        node = copy / case.node
        if case.kind == "mutant":
            return self.build_mutant(copy)
        if case.kind in ("c", "careful"):
            return build_c(node, raftsim)
        if case.kind == "native":
            return build_native(node, case.switch)
        if case.kind == "python":
            return build_python(node, case.switch)
        return build_go(node, case.switch, raftsim)

    def build_mutant(self, copy: Path) -> str:
        """Links a copy of raft/ with its adapter. Mutants share what they leave alone."""
        node = copy / "raft.so"
        if node.exists():
            return str(node)
        if not self.archive.exists():
            sys.exit(f"{self.archive} is missing; build raftsim, or give --archive")
        changed = [file.name for file in copy.glob("raft/*.[ch]")
                   if file.read_bytes() != (TOP / "raft" / file.name).read_bytes()]
        changes_header = any(name.endswith(".h") for name in changed)
        objects = []
        for source in sorted([*TOP.glob("raft/*.c"), *TOP.glob("sim/builtin/*.c")]):
            if source.name in changed:
                objects.append(build_object(copy / "raft" / source.name, copy))
            else:
                folder = copy if changes_header else self.folder / "objects"
                objects.append(build_object(source, folder))
        call(*compiler("CC", "cc"), "-shared", "-fno-lto", "-Wl,-Bsymbolic", *objects,
             self.archive, "-o", node)
        return str(node)


def compiler(variable: str, default: str) -> list[str]:
    return [*shlex.split(os.environ.get(variable) or default), "-g", "-w"]


def build_object(source: Path, folder: Path) -> Path:
    """Compiles a file of raft/ or of its adapter. The headers in `folder` come first."""
    built = folder / f"{source.stem}.o"
    if not built.exists():
        folder.mkdir(exist_ok=True)
        call(*compiler("CC", "cc"), "-std=c2x", "-O1", "-fPIC", f"-I{folder}", f"-I{TOP}",
             "-fno-semantic-interposition", "-Dsim_raft_node_type=raftsim_node_type",
             "-c", source, "-o", built)
    return built


def build_c(folder: Path, raftsim: Path) -> str:
    node = folder / "my.so"
    if not node.exists():
        headers = call(raftsim, "--includedir").strip()
        call(*compiler("CC", "cc"), "-O1", "-shared", "-fPIC", f"-I{headers}",
             *sorted(folder.glob("*.c")), "-o", node)
    return str(node)


def build_go(package: Path, switch: str, raftsim: Path) -> str:
    node = package / "raftsim-node"
    if not node.exists():
        call(raftsim, "build-go", package, "-o", node)
    # The last argument is the switch. Only the example with sockets reads the first.
    return shlex.join([str(node), "rpc", switch or "plain"])


def build_native(file: Path, switch: str) -> str:
    settings = json.loads(file.read_text())
    program = file.parent / settings["command"].split()[0]
    if not program.exists():
        (file.parent / "raftsim").mkdir(exist_ok=True)
        shutil.copy(TOP / "tools/nodes/native/native.h", file.parent / "raftsim")
        glue = ["glue.cc"] if program.name == "server" else []
        call(*compiler("CXX", "c++"), "-std=c++2b", "-pthread", "-I.", "-I../../..",
             f"{program.name}.cc", *glue, "raft.cc", "storage.cc", "connection.cc",
             "-o", program, cwd=file.parent)
    if not switch:
        return str(file)
    node = file.with_stem(f"{file.stem}_{switch}")
    if not node.exists():
        node.write_text(json.dumps(settings | {"environment": {"DEFECT": switch}}))
    return str(node)


def build_python(file: Path, switch: str) -> str:
    if not switch:
        return str(file)
    node = file.with_stem(f"{file.stem}_{switch}")
    if not node.exists():
        node.write_text(f"import os; os.environ['DEFECT'] = {switch!r}\n"
                        + file.read_text())
    return str(node)
