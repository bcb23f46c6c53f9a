#!/usr/bin/env python3
"""Measures how soon `raftsim test` finds known defects, and compares builds of raftsim.
With --lines, it counts how often the marked line leads to the defect. README.md describes
the corpus and the method.

Exits with 1 if a control is accused, a test gives no verdict, or --require is not met."""

import argparse
import fnmatch
import hashlib
import itertools
import json
import math
import re
import sys
import tempfile
from collections import Counter
from dataclasses import asdict
from pathlib import Path

import corpus
import lines
from corpus import Case, Nodes
from measure import Budget, Result, measure

Trial = tuple[str, int]  # the name of a case, and a start


def saved_run(folder: Path, label: str, trial: Trial) -> Path:
    return folder / f"{label}.failures" / f"{trial[0]}-{trial[1]}.json"


class Build:
    """A build of raftsim, and its results, which FOLDER/LABEL.jsonl keeps."""

    def __init__(self, argument: str, folder: Path) -> None:
        self.label, _, command = argument.partition("=")
        if not re.fullmatch(r"[\w.-]+", self.label):
            sys.exit(f"'{self.label}' is not a label; write LABEL=RAFTSIM")
        self.raftsim = Path(command).resolve() if command else None
        self.file = folder / f"{self.label}.jsonl"
        if self.raftsim:
            self.claim_label(self.raftsim)
        self.results: dict[Trial, Result] = {}
        for line in self.file.read_text().splitlines():
            result = Result(**json.loads(line))
            self.results[result.name, result.start] = result

    def claim_label(self, raftsim: Path) -> None:
        """Keeps the results of two commands from being mixed under one label."""
        digest = hashlib.sha256(raftsim.read_bytes()).hexdigest()
        stamp = self.file.with_suffix(".sha256")
        if not stamp.exists():
            stamp.write_text(digest)
        elif stamp.read_text() != digest:
            sys.exit(f"'{self.label}' has results of another build; choose a new label")
        self.file.touch()

    def has(self, trial: Trial, budget: Budget) -> bool:
        return trial in self.results and self.results[trial].answers(budget)

    def results_of(self, trials: list[Trial]) -> list[Result]:
        return [self.results[trial] for trial in trials if trial in self.results]

    def add(self, result: Result) -> None:
        self.results[result.name, result.start] = result
        with self.file.open("a") as file:
            print(json.dumps(asdict(result)), file=file)


def select(options: argparse.Namespace) -> list[Case]:
    cases = corpus.cases()
    names: set[str] = set()
    for pattern in options.only.split(","):
        matches = fnmatch.filter([case.name for case in cases], pattern)
        if not matches:
            sys.exit(f"--only: no name matches '{pattern}'; --list prints the names")
        names.update(matches)
    return [case for case in cases
            if case.name in names
            and case.kind in (options.kind or corpus.KINDS)
            and case.part in (options.part or corpus.PARTS)
            and corpus.hash_of(case.name) % 100 < options.share]


def print_row(case: Case, build: Build, result: Result) -> None:
    outcome = "no failure"
    if result.check:
        outcome = f"{result.topic}: {result.scenario}, seed {result.seed}: {result.check}"
    if result.rule:
        outcome += f" (breaks {result.rule} after {result.rule_seconds:.1f} s)"
    print(f"{case.name:36} {case.kind:6} {build.label} start {result.start} "
          f"{result.runs:6} runs {result.seconds:6.1f} s  {outcome}", flush=True)


def measure_all(cases: list[Case], builds: list[Build], nodes: Nodes, budget: Budget,
                options: argparse.Namespace) -> bool:
    """Measures what is not stored yet. Returns whether each test gave a verdict."""
    is_whole = True
    starts = range(1, options.starts + 1)
    # The builds take turns, so that a change in the machine's load hits them alike.
    for start, case, build in itertools.product(starts, cases, builds):
        trial = case.name, start
        if build.raftsim and not build.has(trial, budget):
            node = nodes.build(case, build.label, build.raftsim)
            try:
                result = measure(build.raftsim, case.name, node, start, budget,
                                 saved_run(build.file.parent, build.label, trial))
                result.changed = case.changed_functions()
                build.add(result)
                if not result.answers(budget):
                    raise RuntimeError(f"it ended early, after {result.runs} runs")
            except RuntimeError as error:
                print(f"{case.name}: {build.label} gave no verdict: {error}",
                      file=sys.stderr)
                is_whole = False
        if build.has(trial, budget) and (case.part != "held-out" or options.reveal):
            print_row(case, build, build.results[trial])
    return is_whole


def total_s(results: list[Result], budget: Budget) -> float:
    """Counts a miss as the limit of time, if there is one."""
    return sum(each.seconds if each.is_found(budget) or math.isinf(budget.seconds)
               else budget.seconds for each in results)


def counted(names: list[str], shows_names: bool = True) -> str:
    listed = f" ({', '.join(sorted(set(names)))})" if names and shows_names else ""
    return f"{len(names)}{listed}"


def report_defects(title: str, trials: list[Trial], builds: list[Build], budget: Budget,
                   shows_names: bool) -> None:
    """Compares each build with the first, on the trials that all of them have."""
    common = [trial for trial in trials
              if all(build.has(trial, budget) for build in builds)]
    if not common:
        return
    print(f"\n{title}: {len(common)} of {len(trials)} trials are measured")
    first = builds[0].results_of(common)
    for build in builds:
        results = build.results_of(common)
        found = [each for each in results if each.is_found(budget)]
        print(f"  {build.label} finds {len(found)} ({len(found) / len(common):.1%}), "
              f"and takes {total_s(results, budget):.0f} s in all")
        if build is not builds[0]:
            ratio = total_s(results, budget) / total_s(first, budget)
            lost = [old.name for old, new in zip(first, results)
                    if old.is_found(budget) and not new.is_found(budget)]
            print(f"    time: {ratio:.2f} of {builds[0].label}'s")
            print(f"    lost: {counted(lost, shows_names)}")
        if any(each.rule for each in results):
            firsts = [each.first_failure() for each in results]
            count = sum(each.is_found(budget) for each in firsts)
            print(f"    with broken rules: {count}, in {total_s(firsts, budget):.0f} s")
        if shows_names and found:
            topics = Counter(each.topic for each in found).most_common()
            print("    found by:", ", ".join(f"{topic} {n}" for topic, n in topics))


def report(cases: list[Case], builds: list[Build], budget: Budget,
           options: argparse.Namespace) -> bool:
    """Prints the totals. Returns whether the last build meets the requirements."""
    tuning, held_out, controls = (
        [(case.name, start) for case in cases if case.part == part
         for start in range(1, options.starts + 1)] for part in corpus.PARTS)
    defects = tuning + held_out
    report_defects("Tuning", tuning, builds, budget, True)
    report_defects("Held out", held_out, builds, budget, options.reveal)
    if tuning and held_out:
        report_defects("Both parts", defects, builds, budget, False)
    for build in builds:
        if results := build.results_of(controls):
            accused = [each.name for each in results if each.check or each.rule]
            print(f"\nControls: {build.label} accuses {counted(accused)} in "
                  f"{len(results)} trials, with {sum(r.runs for r in results)} runs")
    last = builds[-1]
    if options.require is None:
        return not any(each.check or each.rule for each in last.results_of(controls))
    found = sum(each.is_found(budget) for each in last.results_of(defects))
    passed = sum(each.first_failure().verdict == "passed"
                 for each in last.results_of(controls))
    print(f"\nRequired: {options.require}% of the defects, and all controls. Found: "
          f"{found} of {len(defects)}. Passed: {passed} of {len(controls)}.")
    return 100 * found >= options.require * len(defects) and passed == len(controls)


def mark_in(run: Path, case: Case, build: Build, nodes: Nodes) -> lines.Mark:
    """Returns the line that the build marks in a saved run, and stores its diagnosis."""
    stored = run.parent / f"explained-by-{build.label}" / run.name
    if not stored.exists():
        if not build.raftsim:
            raise RuntimeError("no explanation is stored")
        node = nodes.build(case, build.label, build.raftsim)
        stored.parent.mkdir(exist_ok=True)
        stored.write_text(json.dumps(lines.explain(build.raftsim, run, node)))
    return lines.mark_of(json.loads(stored.read_text()), case.changed_functions())


def count_lines(cases: list[Case], builds: list[Build], nodes: Nodes, folder: Path,
                options: argparse.Namespace) -> bool:
    """Has each build explain the same runs. Returns whether all of them could."""
    is_whole = True
    rows: list[tuple[str, dict[str, lines.Mark]]] = []
    for case, start in itertools.product(cases, range(1, options.starts + 1)):
        run = saved_run(folder, options.lines, (case.name, start))
        if case.part == "control" or not run.exists():
            continue
        try:
            marks = {build.label: mark_in(run, case, build, nodes) for build in builds}
        except RuntimeError as error:
            print(f"{case.name} is left out: {error}", file=sys.stderr)
            is_whole = False
            continue
        rows.append((case.part, marks))
        if case.part != "held-out" or options.reveal:
            for label, mark in marks.items():
                print(f"{case.name:36} {label:8} {mark.stated_class:7}",
                      " < ".join(mark.functions), flush=True)
    if not rows:
        sys.exit(f"no run of '{options.lines}' was explained; search with --folder first")

    for title, parts in [("Tuning", {"tuning"}), ("Held out", {"held-out"}),
                         ("Both parts", {"tuning", "held-out"})]:
        if parts <= {part for part, _ in rows}:
            lines.print_totals(title, {
                build.label: [marks[build.label] for part, marks in rows if part in parts]
                for build in builds})
    return is_whole


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("builds", nargs="*", metavar="LABEL[=RAFTSIM]",
        help="a command to measure; a label alone stands for its stored results")
    add("--folder", type=Path, help="keep the nodes and results here, and resume from it")
    add("--only", default="*", metavar="PATTERN,...", help="select by name")
    add("--kind", action="append", choices=corpus.KINDS, help="select by kind of Raft")
    add("--part", action="append", choices=corpus.PARTS, help="select by part")
    add("--share", type=int, default=100, metavar="PERCENT", help="select a fixed sample")
    add("--starts", type=int, default=1, help="test each Raft so often (default: 1)")
    add("--seconds", type=float, default=120,
        help="limit the processor time of a test, or not with 'inf' (default: 120)")
    add("--runs", type=int, default=1_000_000, help="limit the runs of a test")
    add("--require", type=int, metavar="PERCENT",
        help="fail unless the last build finds so many defects, and passes all controls")
    add("--lines", metavar="LABEL",
        help="do not search, but count the marked lines in the runs that LABEL has found")
    add("--reveal", action="store_true", help="print the rows of held-out defects too")
    add("--list", action="store_true",
        help="only list the Rafts; with a command, also build them and print each --node")
    add("--archive", type=Path, default=corpus.TOP / "build/sim/libraftsim_checkout.a",
        help="link mutants with this library (default: build/sim/libraftsim_checkout.a)")
    options = parser.parse_intermixed_args()
    if not options.builds and not options.list:
        parser.error("name a build, such as new=build/tools/raftsim")
    return options


def main(options: argparse.Namespace, folder: Path) -> int:
    cases = select(options)
    if not cases:
        sys.exit("the options select no Raft")
    folder.mkdir(parents=True, exist_ok=True)
    builds = [Build(argument, folder) for argument in options.builds]
    nodes = Nodes(folder / "nodes", options.archive.resolve())
    if options.list:
        for case in cases:
            built = [nodes.build(case, build.label, build.raftsim)
                     for build in builds if build.raftsim]
            print(case.name, case.part, case.kind, *built, sep="\t", flush=True)
        return 0
    if options.lines:
        return 0 if count_lines(cases, builds, nodes, folder, options) else 1
    budget = Budget(options.seconds, options.runs)
    is_whole = measure_all(cases, builds, nodes, budget, options)
    return 0 if report(cases, builds, budget, options) and is_whole else 1


if __name__ == "__main__":
    arguments = parse_options()
    try:
        with tempfile.TemporaryDirectory() as scratch:
            sys.exit(main(arguments, Path(arguments.folder or scratch).resolve()))
    except OSError as failure:
        sys.exit(str(failure))
    except KeyboardInterrupt:
        sys.exit(130)
