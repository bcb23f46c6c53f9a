#!/usr/bin/env python3
"""Compares what the screens of failed runs state with their traces.

Usage: test_screens.py [--seeds N] RAFTSIM SOURCE [MUTANTS]

It takes the tables from `run` and `explain`, and from "in_the_way" and "clue" in JSON.
To show that the comparison can fail, it also changes each number of some tables.
"""

import argparse
import copy
import json
import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

sys.dont_write_bytecode = True
import second_opinion_events as events  # noqa: E402
import second_opinion_screens as screens  # noqa: E402
import second_opinion_tables as tables  # noqa: E402
from second_opinion_replay import Trace  # noqa: E402

# Any Raft misses these in the middle of faults, so every kind of node shows its tables.
FAULTS = {
    "nodes": {"one_of": [3, 5, 4]},
    "duration": "2s",
    "network": {"drop": {"one_of": ["0%", "10%"]}, "duplicate": "2%"},
    "snapshots": {"every": {"one_of": [0, 8]}},
    "workload": {"clients": 2, "rate": "40/s", "keys": 2, "timeout": "150ms"},
    "nemeses": [
        {"every": "300ms..900ms", "crash": "a node", "for": "100ms..600ms"},
        {"every": "300ms..900ms", "isolate": "leader", "for": "300ms..600ms"},
        {"every": "500ms..2s", "pause": "a node", "for": "200ms"},
        {"every": "500ms..2s", "remove": "a follower", "chance": "50%"},
        {"every": "1s..3s", "disk": {"nodes": "a node", "full": True}, "for": "100ms"},
    ],
    "expect": {
        "progress_within": "never",
        "answered_within": "1ms",
        "during": [{"from": "700ms", "until": "1700ms", "answers_at_least": 1000}],
    },
}
NODES = [
    "builtin",
    "libraft",
    "etcd",
    "{source}/tools/nodes/template.py",
    "{source}/tests/python/threaded.py",
    "{source}/tests/python/store.py",
]
# The Rafts in Python have neither snapshots nor changes of members.
WITHOUT_FEATURES = ["--set=snapshots=null", "--set=nemeses.3=null"]

# Each is a defect in raft/, and a scenario in which it stalls or violates a property.
MUTANTS = [
    ("snapshot-skipped", "test/quiet"),
    ("window-never-empty", "test/churn"),
    ("reads-never-answered", "test/churn"),
    ("entries-after-nothing", "test/churn"),
    ("heard-for-ever", "test/churn"),
    ("transfer-never-given-up", "swarm"),
    ("no-truncate-conflict", "test/churn"),
    ("vote-ignores-log", "test/churn"),
    ("follower-reads-locally", "test/churn"),
    ("read-before-applied", "test/churn"),
    ("read-index-reused", "test/late-replies"),
    ("learner-counts", "swarm"),
]
# These fail with the built-in Raft.
SHIPPED = [
    ["lease-beyond-drift", "--set=expect=null"],
    ["vote-lost", "--set=expect=null"],
    ["first-election", "--set=network.messages=[{kind:pre_vote_response,lost:true}]"],
    [
        "first-election",
        "--set=network.messages=[{kind:append_response,lost:true}]",
        "--set=nodes=12",
    ],
]


def output_of(*command):
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1, 3):
        raise screens.Disagreement(f"exit code {done.returncode}: {done.stderr}")
    return done.stdout


def exact_span(in_the_way, is_stall):
    """Returns the span of an "in_the_way", whose times are exact."""
    if found := re.search(r"requests from (.* s) to (.* s)", in_the_way):
        since_us, until_us = map(screens.microseconds, found.groups())
    else:
        since_us = until_us = screens.microseconds(
            re.search(r"nodes at (.* s)", in_the_way)[1]
        )
    return tables.Span(since_us, until_us, until_us + is_stall)


def list_texts(summary, shown):
    """Returns each text that may have tables, with the spans that they can be about."""
    texts = [
        (item["in_the_way"], [exact_span(item["in_the_way"], item is summary)])
        for item in [summary, *summary.get("unmet", [])]
        if item.get("in_the_way")
    ]
    spans = [span for _, [span] in texts]
    if (violation := summary.get("violation")) and "in_the_way" not in summary:
        spans.insert(
            0, tables.Span(*[violation["time_us"]] * 2, violation["time_us"] + 1)
        )
    clue = summary.get("diagnosis", {}).get("clue", "")
    return texts + [(text, spans) for text in [clue, *shown]]


def span_of(shown, spans):
    """Returns the span that the titles of these tables name."""
    for span in spans:
        times = {"since": span.since_us, "until": span.until_us}
        if all(
            screens.is_instant(table.title[name], time_us)
            for table in shown
            for name, time_us in times.items()
            if name in table.title
        ):
            return span
    raise screens.Disagreement(
        f"no span of {spans} fits {[table.title for table in shown]}"
    )


def check_table(table, trace, span, has_texts):
    if table.kind == "events":
        events.check_events(table, trace, span)
    elif table.kind == "nodes":
        tables.check_nodes(table, trace, span)
    elif table.kind == "inputs":
        tables.check_inputs(table, trace, span)
    elif table.kind == "messages":
        tables.check_messages(table, trace, span, has_texts)
    elif table.kind == "operations":
        events.check_operations(table, trace)
    else:
        events.check_read(table, trace)


def tamper(table, trace, span, has_texts):
    """Requires a disagreement for each number that is made wrong. Returns their count."""
    count = 0
    for position, row in enumerate(table.rows[:3]):
        for heading, cell in row.items():
            if not re.fullmatch(r"[\d,]+|[\d.]+ s", cell) or ", " in cell:
                continue
            wrong = copy.deepcopy(table)
            wrong.rows[position][heading] = "9" + cell
            try:
                check_table(wrong, trace, span, has_texts)
            except screens.Disagreement:
                count += 1
            else:
                raise screens.Disagreement(f"a wrong {heading} passes in {row}")
    return count


def check_run(case):
    """Returns how many tables of each kind agree, and the text of a disagreement."""
    command, *arguments = case
    counts = Counter()
    with tempfile.NamedTemporaryFile("r", encoding="utf-8") as file:
        output_of(
            command, "run", *arguments, "--trace", file.name, "--trace-format=jsonl", "-q"
        )
        trace = Trace(file)
    summary = json.loads(output_of(command, "explain", *arguments, "--json"))
    if not summary.get("violation") and not summary.get("unmet"):
        return counts, None

    screen = output_of(command, "run", *arguments)
    explained = output_of(command, "explain", *arguments)
    try:
        end = re.search(r"([\d.]+ s)  the run of \d+ nodes? ends", screen)[1]
        events.check_elections(screen, trace, screens.microseconds(end) + 499)
        for text, spans in list_texts(summary, [screen, explained]):
            shown = screens.read_tables(text)
            span = span_of(shown, spans) if shown else None
            for table in shown:
                check_table(table, trace, span, text in (screen, explained))
                counts[table.kind] += 1
                if text is explained and "--seed=1" in arguments:
                    counts["wrong numbers"] += tamper(table, trace, span, True)
    except screens.Disagreement as error:
        return counts, f"{' '.join(case)}\n  {error}"
    counts["stalls"] += "in_the_way" in summary
    return counts, None


def is_available(raftsim, node):
    command = [raftsim, "run", "first-election", "--max-steps=1", f"--node={node}"]
    return subprocess.run(command, capture_output=True, check=False).returncode != 2


def list_cases(options, faults):
    runs = [[options.raftsim, *arguments] for arguments in SHIPPED]
    for node in (name.format(source=options.source) for name in NODES):
        if node == "libraft" and os.environ.get("SANITIZES"):
            # The full disk shows its defect libraft/dies/failed-writes.
            print("left out: the screens of libraft: a sanitizer would report its crash")
        elif is_available(options.raftsim, node):
            lacking = WITHOUT_FEATURES if node.endswith(".py") else []
            runs.append([options.raftsim, faults, f"--node={node}", *lacking])
        else:
            print(f"left out: the screens of {node}: it is not built")
    if options.mutants is None:
        print("left out: the screens of the mutants: they are not built")
    else:
        for name, scenario in MUTANTS:
            runs.append([f"{options.mutants}/raftsim-{name}", scenario, "--portable"])
    return [
        [*run, f"--seed={seed}"] for seed in range(1, options.seeds + 1) for run in runs
    ]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=int, default=3)
    for name in "raftsim", "source":
        parser.add_argument(name, type=os.path.abspath)
    parser.add_argument("mutants", type=os.path.abspath, nargs="?")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder, ProcessPoolExecutor() as pool:
        faults = Path(folder, "faults.json")
        faults.write_text(json.dumps(FAULTS), encoding="utf-8")
        results = list(pool.map(check_run, list_cases(options, str(faults))))

    counts = sum((counts for counts, _ in results), Counter())
    errors = [error for _, error in results if error]
    errors += [
        f"too few were checked: {kind}"
        for kind in [*screens.TITLES, "stalls", "wrong numbers"]
        if counts[kind] < 3
    ]
    print(*errors, dict(counts), sep="\n")
    n_passed = max(0, len(results) - len(errors))
    print(f"screens: Tested: {len(results)} | Passing: {n_passed}")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
