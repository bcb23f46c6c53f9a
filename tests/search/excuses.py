#!/usr/bin/env python3
"""Checks that no excuse for an old defect turns a new one green.

It plants two defects in the example in C: a new one from the corpus, and an old one that
is another of those, a node that stops, or a hang. Each excuse then accepts the old one.
The test must not pass, unless the old defect ends the runs that show the new one alone.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

import corpus

Report = dict[str, Any]

ENVIRONMENT = os.environ | {"RAFTSIM_STEP_SECONDS": "1"}

# The old defects that are not in the corpus: a file, a text in it, and what goes before.
PLANTED = {
    "stops": ("my_node.c", "    raft_timeout(node->raft);",
              'if (((struct raft *)node->raft)->term == 7)\n'
              '    sim_adapter_stop(node, "no");'),
    "hangs": ("my_raft.c", "    drop_entries(raft, index);",
              "while (index + 40 <= *(volatile uint64_t *)&raft->last_index) {}"),
}
PATCHES = {case.name: case.patch for case in corpus.cases()
           if case.kind == "c" and case.part != "control" and case.patch}


@dataclass(frozen=True)
class Proof:
    folder: Path
    raftsim: Path
    releases: dict[str, Path]  # the earlier commands that write baselines, by name

    def build(self, defects: list[str], raftsim: Path, label: str = "") -> Path | None:
        """Returns the folder of a Raft with these defects, or None if they collide."""
        copy = self.folder / "+".join([*defects, label])
        folder = copy / corpus.KINDS["c"]
        shutil.copytree(corpus.TOP / corpus.KINDS["c"], folder)
        for patch in (PATCHES[name] for name in defects if name in PATCHES):
            command = ["patch", "--force", "--fuzz=0", "--strip=1", "--input", str(patch)]
            done = subprocess.run(command, cwd=copy, capture_output=True, check=False)
            if done.returncode != 0:
                return None
        for file, text, before in (PLANTED[name] for name in defects if name in PLANTED):
            source = (folder / file).read_text()
            if text not in source:
                return None
            (folder / file).write_text(source.replace(text, f"{before}\n{text}"))
        corpus.build_c(folder, raftsim)
        return folder

    def report(self, folder: Path, name: str, *words: str | Path) -> Report:
        """Runs a command, and keeps its output as NAME.txt and NAME.json."""
        done = subprocess.run([*words, "--json", f"{name}.json"], cwd=folder, check=False,
                              capture_output=True, text=True, env=ENVIRONMENT)
        (folder / f"{name}.txt").write_text(done.stdout + done.stderr)
        assert done.returncode != 2, done.stderr
        report: Report = json.loads((folder / f"{name}.json").read_text())
        return report

    def test(self, folder: Path, name: str, *options: str | Path,
             raftsim: Path | None = None) -> Report:
        return self.report(folder, name, raftsim or self.raftsim, "test", "-j1", "--node",
                           "./my.so", "--no-shrink", "--runs", "required", *options)

    def folder_of(self, defect: str, label: str = "") -> Path:
        return self.folder / f"{defect}+{label}" / corpus.KINDS["c"]

    def is_found_alone(self, defect: str) -> bool:
        folder = self.build([defect], self.raftsim)
        assert folder, defect
        return bool(self.test(folder, "alone", "--stop-after=1")["verdict"] == "failed")

    def write_baselines(self, old: str) -> None:
        update = "--baseline", "known.json", "--update-baseline"
        self.test(self.folder_of(old), "update", *update)
        for label, raftsim in self.releases.items():
            # Release 1.1.0 can neither stop a node nor limit the time of a step.
            if old in PATCHES and (folder := self.build([old], raftsim, label)):
                self.test(folder, "update", *update, raftsim=raftsim)

    def excuses(self, old: str, new: str) -> dict[str, list[str | Path]]:
        parent = self.folder_of(old)
        excuses: dict[str, list[str | Path]] = {
            "against": ["--against", parent / "my.so"],
            "baseline": ["--baseline", parent / "known.json"],
        }
        for label in self.releases if old in PATCHES else []:
            excuses[label] = ["--baseline", self.folder_of(old, label) / "known.json"]

        # A user who waives the new defect's own check gets what was asked for.
        waived = checks_of(parent / "update.json")
        if waived and not waived & checks_of(self.folder_of(new) / "alone.json"):
            excuses["waiver"] = [f"--allow={check}" for check in sorted(waived)]
        return excuses

    def merge_shards(self, folder: Path, excuse: list[str | Path]) -> Report:
        for shard in "1", "2":
            self.test(folder, shard, *excuse, "--shard", f"{shard}/2", "--stop-after=1")
        return self.report(folder, "shards", self.raftsim, "merge", "1.json", "2.json",
                           *excuse)

    def is_hidden(self, old: str, new: str, report: Report) -> bool:
        """Returns whether the result names the old defect, and that alone fails the run
        that shows each cause of the new one. Attacks only follow from such runs."""
        alone = self.test(self.folder_of(new), f"all-for-{old}")
        runs = [["run", shipped_name(each["scenario"]), "--seed", str(each["seed"])]
                for each in alone["findings"] if set(each["topics"]) != {"follow-up"}]
        codes = [subprocess.run([self.raftsim, *run, "--portable", "--node=./my.so"],
                                cwd=self.folder_of(old), capture_output=True, check=False,
                                env=ENVIRONMENT).returncode for run in runs]
        return bool(report["findings"] and codes) and set(codes) <= {1, 3}

    def judge(self, old: str, new: str) -> dict[str, str]:
        """Returns the outcome of each excuse: a verdict, "hidden" or "GREEN"."""
        folder = self.build([old, new], self.raftsim)
        if folder is None:
            return {}
        excuses = self.excuses(old, new)
        reports = {name: self.test(folder, name, *excuse, "--stop-after", "1")
                   for name, excuse in excuses.items()}
        reports["shards"] = self.merge_shards(folder, excuses["baseline"])

        outcomes = {}
        for name, report in reports.items():
            outcomes[name] = report["verdict"]
            if report["verdict"] == "passed":
                outcomes[name] = "hidden" if self.is_hidden(old, new, report) else "GREEN"
            if outcomes[name] != "failed":
                print(f"{new} behind {old}, with {name}: {outcomes[name]}", flush=True)
        return outcomes


def shipped_name(scenario: str) -> str:
    return scenario if scenario.startswith("swarm") else f"test/{scenario}"


def checks_of(report: Path) -> set[str]:
    return {finding["check"] for finding in json.loads(report.read_text())["findings"]}


def pairs_of(defects: list[str], olds: list[str]) -> list[tuple[str, str]]:
    """Puts each defect behind the one that precedes it, and behind each of `olds`."""
    return [(old, new) for at, new in enumerate(defects)
            for old in dict.fromkeys([defects[at - 1], *olds]) if old != new]


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("raftsim", type=Path)
    parser.add_argument("--only", default="*", help="patterns of the new defects: a,b-*")
    parser.add_argument("--old", default="stops,hangs", help="further old defects")
    parser.add_argument("--release", action="append", default=[], metavar="NAME=COMMAND",
                        help="an earlier raftsim, whose baselines are tried too")
    parser.add_argument("--keep", type=Path, help="a new folder for builds and outputs")
    return parser.parse_args()


def main() -> int:
    options = read_options()
    releases = {name: Path(path).resolve()
                for name, _, path in (each.partition("=") for each in options.release)}
    wanted = [name for name in PATCHES
              if any(fnmatch(name, pattern) for pattern in options.only.split(","))]
    olds = [name for name in options.old.split(",") if name]

    with tempfile.TemporaryDirectory() as scratch, \
            ThreadPoolExecutor(os.cpu_count()) as pool:
        proof = Proof((options.keep or Path(scratch)).resolve(),
                      options.raftsim.resolve(), releases)
        names = list(dict.fromkeys(wanted + olds))
        found = dict(zip(names, pool.map(proof.is_found_alone, names)))
        pairs = pairs_of([name for name in wanted if found[name]], olds)
        list(pool.map(proof.write_baselines, dict(pairs)))
        judged = list(pool.map(lambda pair: proof.judge(*pair), pairs))

    print(f"{sum(found[name] for name in wanted)} of {len(wanted)} defects are found "
          f"alone, and {sum(map(bool, judged))} pairs can be built")
    counts = Counter(item for outcomes in judged for item in outcomes.items())
    for (excuse, outcome), count in sorted(counts.items()):
        print(f"{excuse:10} {outcome:10} {count:4}")
    return 0 if counts and all(outcome != "GREEN" for _, outcome in counts) else 1


if __name__ == "__main__":
    sys.exit(main())
