"""Counts how often the line that raftsim marks leads to the defect. README.md defines
the classes."""

import json
import re
import subprocess
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import Any

CLASSES = INSIDE, CALLED, SYMPTOM, ABSENT, WRONG = (
    "inside", "called", "symptom", "absent", "wrong")


@dataclass(frozen=True)
class Mark:
    """The line that an explanation marks, and where the defect is."""
    functions: list[str]  # that of the line, and then its callers; empty without a line
    is_symptom: bool  # the explanation says that the defect may be elsewhere
    changed: list[str]

    @property
    def strict_class(self) -> str:
        """Judges the line, whatever the explanation says of it."""
        # A name can have a class in front of it, and that of a closure behind it.
        hits = [not set(re.findall(r"\w+", name)).isdisjoint(self.changed)
                for name in self.functions]
        if not hits:
            return ABSENT
        if hits[0]:
            return INSIDE
        return CALLED if any(hits) else WRONG

    @property
    def stated_class(self) -> str:
        return SYMPTOM if self.functions and self.is_symptom else self.strict_class


def mark_of(diagnosis: dict[str, Any], changed: list[str]) -> Mark:
    statement = diagnosis.get("statement", {})
    places = [statement, *statement["callers"]] if "file" in statement else []
    # Version 1.1.0 says this only in its text.
    is_symptom = statement.get("symptom", "may be elsewhere" in statement.get("text", ""))
    return Mark([place["function"] for place in places], is_symptom, changed)


def explain(raftsim: Path, failure: Path, node: str) -> dict[str, Any]:
    """Returns the diagnosis of a saved run. Raises RuntimeError unless it still fails."""
    done = subprocess.run([raftsim, "explain", failure, "--node", node, "--json"],
                          capture_output=True, text=True)
    if done.returncode != 0 or not done.stdout:
        raise RuntimeError(done.stderr or "the run violates no property")
    diagnosis: dict[str, Any] = json.loads(done.stdout).get("diagnosis", {})
    return diagnosis


def print_totals(title: str, marks: dict[str, list[Mark]]) -> None:
    """Prints two rows for the marks of each build."""
    print(f"\n{title:24}", *(f"{name:>7}" for name in CLASSES))
    for label, own in marks.items():
        rows = {label: Counter(mark.stated_class for mark in own),
                f"{label}, strictly": Counter(mark.strict_class for mark in own)}
        for row, counts in rows.items():
            print(f"  {row:22}", *(f"{counts[name]:7}" for name in CLASSES))
