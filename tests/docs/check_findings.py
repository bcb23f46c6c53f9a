#!/usr/bin/env python3
"""Checks the scenarios in scenarios/etcd, each of which reproduces a finding in etcd's
Raft library. After "Needs: ", a description must name every unusual setting and fault
that its scenario uses.

    check_findings.py [FOLDER]

A setting, a rule for messages or a fault that is not known here is an error, so that
a new scenario cannot rest on something that its description does not say.

With a FOLDER, it prints the table of findings for the README.md there instead.
"""

import json
import re
import sys
from pathlib import Path

FOLDER = Path(__file__).resolve().parents[2] / "scenarios/etcd"

# For each key of a scenario's settings, message rules and faults, the words that the
# description must have. An ordinary key has "", and need not be named.
WORDS = {
    "lease_reads": "reads by lease",
    "pre_vote": "no pre-vote",
    "check_quorum": "no check quorum",
    "by_node": "unequal election timeouts",
    "again": "duplicated",
    "lost": "lost",
    "expire_timer": "early timeout",
    "disk": "slow disk",
    "corrupt": "corrupted disk",
    "members": "joint change",
    "unfinished_writes": "within a write",
    **dict.fromkeys(
        "election_timeout from to kind delay at after when for comment isolate cut heal "
        "partition crash restart add as remove demote replace transfer compact read "
        "propose".split(),
        "",
    ),
}


def used_keys(scenario):
    """Yields the keys of the Raft settings, message rules and faults of a scenario."""
    raft = scenario.get("raft", {})
    yield from (k for k in raft if (k, raft[k]) != ("pre_vote", True))
    network = scenario.get("network", {})
    yield from (key for key in network if key != "messages")
    # At the start, a timer only chooses the first leader.
    steps = [step for step in scenario.get("faults", []) if step.get("at") != "0s"]
    for item in network.get("messages", []) + steps:
        yield from item


def print_table(folder):
    """Prints a Markdown table of the folder's scenarios with their descriptions."""
    print("| scenario | defect |\n|---|---|")
    for file in sorted(folder.rglob("*.json")):
        name = file.relative_to(folder)
        description = json.loads(file.read_text("utf-8"))["description"]
        text = re.sub(r"\b((github|groups)\.\S+)", r"<https://\1>", description)
        text = re.sub(r"\b([\w.]+\(\))", r"`\1`", text)
        print(f"| [{folder.name}/{name.with_suffix('')}]({name}) | {text} |")


def main():
    if len(sys.argv) > 1:
        print_table(Path(sys.argv[1]))
        return 0
    files = sorted(FOLDER.rglob("*.json"))
    problems = set()
    for file in files:
        name = str(file.relative_to(FOLDER))
        scenario = json.loads(file.read_text("utf-8"))
        needs = scenario["description"].partition("Needs: ")[2]
        words = [WORDS.get(key, f"the unknown {key}") for key in used_keys(scenario)]
        for word in words + ["two voters"] * (scenario["nodes"] == 2):
            if not needs or word not in needs:
                problems.add(f"{name}: the description does not name {word or 'it'}")
    print("\n".join(sorted(problems)) or f"{len(files)} findings name what they need")
    return 1 if problems or not files else 0


if __name__ == "__main__":
    sys.exit(main())
