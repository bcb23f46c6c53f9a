#!/usr/bin/env python3
"""Leaves each scenario of `raftsim test` out in turn, and says which of them find a
defect of their own. It goes on from a search that benchmark.py has stored. README.md
describes the method."""

import argparse
import json
import sys
from dataclasses import dataclass
from pathlib import Path

import corpus
from benchmark import Build
from measure import Budget, Result, measure

# Every test has this scenario, and a baseline that lacks it is refused.
FIRST_SCENARIO = "test/churn"

# A baseline leaves scenarios out only if it has a cause. No Raft has this one.
NO_CAUSE = {"headline": "None", "identity": {"rule": "one_vote", "function": "none"},
            "checks": {"one_vote": {"churn": 1}}}


@dataclass(frozen=True)
class Experiment:
    label: str
    raftsim: Path
    folder: Path
    nodes: corpus.Nodes
    margin_s: float  # of the processor

    def is_found_without(self, scenario: str, first: Result) -> bool:
        """Returns whether the other scenarios find the defect within the margin."""
        baseline = self.folder / "left-out-baseline.json"
        baseline.write_text(json.dumps({
            "format": "raftsim baseline", "version": 3, "causes": [NO_CAUSE],
            "broken_rules": [], "runs": {"churn": 1},
            "scenarios": [name for name in scenarios() if name != scenario]}))
        case = next(case for case in corpus.cases() if case.name == first.name)
        node = self.nodes.build(case, self.label, self.raftsim)
        budget = Budget(first.seconds + self.margin_s, 1_000_000)
        result = measure(self.raftsim, case.name, node, first.start, budget,
                         self.folder / "left-out-failure.json", baseline)
        return result.is_found(budget)

    def judge(self, scenario: str, finds: list[Result]) -> str:
        if scenario == FIRST_SCENARIO:
            return "cannot be left out"
        # A defect that is found late is the most likely to need its scenario.
        for first in sorted(finds, key=lambda each: -each.runs):
            if not self.is_found_without(scenario, first):
                return f"needed for {first.name}"
        return "none of its own"


def scenarios() -> list[str]:
    folder = corpus.TOP / "scenarios"
    files = [*folder.glob("test/*.json"), *folder.glob("swarm*.json")]
    return sorted(str(file.relative_to(folder).with_suffix("")) for file in files)


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("build", metavar="LABEL=RAFTSIM", help="the command that has made the search")
    add("--folder", type=Path, required=True, help="the folder of that search")
    add("--margin", type=float, default=10, metavar="SECONDS",
        help="give the other scenarios so much more processor time (default: 10)")
    return parser.parse_args()


def main(options: argparse.Namespace) -> None:
    folder = options.folder.resolve()
    build = Build(options.build, folder)
    if not build.raftsim or not build.results:
        sys.exit("name a command whose search benchmark.py has stored in that folder")
    nodes = corpus.Nodes(folder / "nodes", corpus.TOP / "build/sim/libraftsim_checkout.a")
    experiment = Experiment(build.label, build.raftsim, folder, nodes, options.margin)

    for scenario in scenarios():
        finds = [each for each in build.results.values()
                 if each.scenario == Path(scenario).name]
        print(f"{scenario:32} finds {len(finds):3} first; "
              f"{experiment.judge(scenario, finds)}", flush=True)


if __name__ == "__main__":
    try:
        main(parse_options())
    except (OSError, RuntimeError) as failure:
        sys.exit(str(failure))
    except KeyboardInterrupt:
        sys.exit(130)
