"""Builds the Rafts that the test of habits wraps, and runs raftsim with them."""

import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
TOP = HERE.parents[1]
PYTHON = [sys.executable, "-S"]


@dataclass(frozen=True)
class Raft:
    name: str
    raftsim: Path  # the command that can run it
    library: Path | None = None  # its shared object, which wrapper.c wraps
    program: tuple[str, ...] = ()  # or its command, which wrapper.py wraps


class Rafts:
    def __init__(self, build: Path, folder: Path) -> None:
        self.build, self.folder = build, folder
        self.raftsim = build / "tools/raftsim"

    def get(self, name: str) -> Raft:
        """Returns the Raft of a name such as "example" or "example c-figure-8"."""
        kind, *words = name.split()
        if kind == "example":
            return Raft(name, self.raftsim, self.build_example(words))
        if kind == "builtin" and words:
            command = self.build / f"tests/mutants/raftsim-{words[0]}"
            return Raft(name, command, Path(f"{command}.so"))
        if kind == "builtin":
            return Raft(name, self.raftsim, self.build / "tests/habits/builtin.so")
        file = TOP / "tests/nodes/complete.py"
        if kind == "template":
            file, words = self.write_template(words), []
        return Raft(name, self.raftsim, program=(*PYTHON, str(file), *words))

    def build_example(self, patches: list[str]) -> Path:
        copy = Path(tempfile.mkdtemp(dir=self.folder))
        sources = shutil.copytree(TOP / "tools/nodes/example", copy / "example")
        for patch in patches:
            file = TOP / f"tests/search/patches/{patch}.patch"
            subprocess.run(["patch", "-s", "-p3", "-i", file], cwd=copy, check=True)
        compiler = shlex.split(os.environ.get("CC") or "cc")
        options = ["-O1", "-w", "-shared", "-fPIC", f"-I{TOP}", "-o", f"{copy}/my.so"]
        subprocess.run([*compiler, *options, *sorted(sources.glob("*.c"))], check=True)
        return copy / "my.so"

    def write_template(self, rules: list[str]) -> Path:
        if not rules:
            return TOP / "tools/nodes/template.py"
        script = TOP / "tests/commands/break_rule.py"
        file = self.folder / f"{rules[0]}.py"
        file.write_bytes(subprocess.check_output([*PYTHON, str(script), rules[0]]))
        return file

    def run(self, raft: Raft, habits: str, *words: str) -> tuple[dict[str, Any], str]:
        """Runs `sweep` or `explain`. Returns its report, and the command."""
        variables = {}
        if raft.library:
            variables = {"HABITS": habits, "HABITS_OF": str(raft.library)}
            node = str(self.build / "tests/habits/habits.so")
        else:
            node = shlex.join([*PYTHON, str(HERE / "wrapper.py"), habits, *raft.program])
        command = [str(raft.raftsim), *words, "--portable", "--node", node]
        shown = shlex.join([f"{key}={v}" for key, v in variables.items()] + command)

        with tempfile.TemporaryDirectory(dir=self.folder) as scratch:
            report = Path(scratch, "report.json")
            is_sweep = words[0] == "sweep"
            done = subprocess.run(
                command + ["--json"] + [str(report)] * is_sweep,
                cwd=scratch,
                env=os.environ | variables,
                capture_output=True,
                text=True,
            )
            if done.returncode not in (0, 1, 3):
                sys.exit(f"{shown} failed:\n{done.stdout}{done.stderr}")
            return json.loads(report.read_text() if is_sweep else done.stdout), shown
