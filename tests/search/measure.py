"""Measures `raftsim test`, up to its first failure and up to its first harm."""

import contextlib
import ctypes
import json
import os
import resource
import shutil
import signal
import subprocess
import tempfile
import time
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

PR_SET_CHILD_SUBREAPER = 36
POLL_S = 0.25
SEEDS_PER_START = 1_000_000  # more than a test gets to, so starts do not overlap


@dataclass(frozen=True)
class Budget:
    seconds: float  # of the processor
    runs: int


@dataclass
class Result:
    """The test that found harm, which is any failure but a broken rule, or found none."""

    name: str  # of the case
    start: int  # from 1
    runs: int
    seconds: float  # of the processor, for the test and all that it has started
    verdict: str  # as in the test's JSON
    check: str = ""  # the check that failed; if none did, the rest is empty too
    topic: str = ""
    scenario: str = ""
    seed: str = ""
    # The file, line and function of the marked statement, and then of its callers.
    marked: list[dict[str, Any]] = field(default_factory=list)
    changed: list[str] = field(default_factory=list)  # the functions with the defect
    # If the test without waivers failed for a broken rule: that rule, and the cost.
    rule: str = ""
    rule_runs: int = 0
    rule_seconds: float = 0

    def first_failure(self) -> "Result":
        """Returns the result of the test without waivers."""
        if not self.rule:
            return self
        return replace(self, check=self.rule, runs=self.rule_runs, verdict="failed",
                       seconds=self.rule_seconds)

    def is_found(self, budget: Budget) -> bool:
        return (bool(self.check) and self.seconds <= budget.seconds
                and self.runs <= budget.runs)

    def answers(self, budget: Budget) -> bool:
        """Returns whether a test with this budget would tell nothing new."""
        return (bool(self.check) or self.seconds >= budget.seconds
                or self.runs >= budget.runs)


def running_cpu_s(parent: int) -> float:
    """Returns the processor seconds of the descendants that a process still has."""
    total_s = 0.0
    with contextlib.suppress(OSError):  # A process can end at any time.
        for file in Path(f"/proc/{parent}").glob("task/*/children"):
            for child in file.read_text().split():
                fields = Path(f"/proc/{child}/stat").read_text().rpartition(")")[2]
                total_s += sum(map(int, fields.split()[11:15])) / os.sysconf("SC_CLK_TCK")
                total_s += running_cpu_s(int(child))
    return total_s


def children_cpu_s() -> float:
    ended = resource.getrusage(resource.RUSAGE_CHILDREN)
    return ended.ru_utime + ended.ru_stime + running_cpu_s(os.getpid())


def run_timed(command: list[str], folder: Path, limit_s: float) -> float:
    """Runs a command, and interrupts it at the limit. Returns its processor seconds."""
    # The nodes of a killed worker become our children, so that their time counts.
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    before_s, took_s = children_cpu_s(), 0.0
    with (folder / "output").open("w") as output, subprocess.Popen(
            command, cwd=folder, stdout=output, stderr=output,
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)) as test:
        while test.poll() is None and took_s < limit_s:
            time.sleep(POLL_S)
            took_s = children_cpu_s() - before_s
        test.send_signal(signal.SIGINT)
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0] != 0:
            pass
    return max(took_s, children_cpu_s() - before_s)


def measure(raftsim: Path, name: str, node: str, start: int, budget: Budget,
            saved: Path, baseline: Path | None = None) -> Result:
    """Tests a node, and saves a failed run. Raises RuntimeError without a verdict.

    A broken rule ends a test before the search has shown whether it finds the harm. So
    the test is repeated with that rule waived."""
    options = ["--baseline", str(baseline)] if baseline else []
    first = result = test_once(raftsim, name, node, start, budget, saved, options)
    while result.rule:
        options += ["--allow", result.rule]
        result = test_once(raftsim, name, node, start, budget, saved, options)
    if first.rule:
        result.rule, result.rule_runs, result.rule_seconds = (
            first.rule, first.runs, first.seconds)
    return result


def test_once(raftsim: Path, name: str, node: str, start: int, budget: Budget,
              saved: Path, options: list[str]) -> Result:
    command = [str(raftsim), "test", "--node", node, "--jobs", "1", "--stop-after", "1",
               "--no-shrink", "--quiet", "--json", "report", "--runs", str(budget.runs),
               *options]
    if start > 1:
        command += ["--start-from", str((start - 1) * SEEDS_PER_START)]
    with tempfile.TemporaryDirectory() as folder:
        seconds = run_timed(command, Path(folder), budget.seconds)
        try:
            report = json.loads(Path(folder, "report").read_text())
        except (OSError, ValueError):
            if seconds < budget.seconds:
                raise RuntimeError(Path(folder, "output").read_text()) from None
            return Result(name, start, 0, round(seconds, 2), "undecided")
        failure = next((each for each in report["findings"] if each["fails"]), None)
        if failure and failure["result"] == "deviates":
            return Result(name, start, report["runs"], round(seconds, 2),
                          report["verdict"], rule=failure["check"])
        if failure and failure.get("saved"):
            saved.parent.mkdir(exist_ok=True)
            shutil.copy(Path(folder, failure["saved"]), saved)
    result = Result(name, start, report["runs"], round(seconds, 2), report["verdict"])
    if failure:
        result.check = failure["check"]
        result.topic = next(iter(failure["topics"]), "")
        result.scenario, result.seed = failure["scenario"], failure["seed"]
        if statement := failure.get("diagnosis", {}).get("statement"):
            result.marked = [{key: place.get(key) for key in ("file", "line", "function")}
                             for place in [statement, *statement.get("callers", [])]]
    return result
