#!/usr/bin/env python3
"""Checks that no rule costs more for each step if the run is ten times as long.

    check_rules.py RULES

RULES is the program of that name in tools/benchmark. Callgrind counts what each function
takes, with its callees, while all steps of a run are checked against all rules.

Most cases run tests/nodes/careful with a timer that ticks, and with an edit that makes
it break a rule again and again. An edit that only misreports a message keeps the Raft
correct, so that no violated property ends its run.
"""

import dataclasses
import json
import os
import pathlib
import subprocess
import sys
import tempfile
from typing import Any

sys.dont_write_bytecode = True
TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / "tools"))

# pylint: disable=wrong-import-position
from benchmark import callgrind  # noqa: E402

SHORT_S = 3
LONG_S = 10 * SHORT_S

# A function may take twice as much for each step, since a long run has more of the steps
# that break its rule. The slack covers one that the short run hardly calls.
MAX_GROWTH = 2.0
SLACK_INSTRUCTIONS = 40

Edits = dict[str, str]

TICKS = {
    "static void restore(": """
        static uint64_t due_us[MAX_SERVERS + 1];
        static void set_timer(void *user, uint64_t delay_us) {
            struct sim_adapter *node = user;
            due_us[node->options.id] = node->now_us + delay_us;
        }
        static void restore(""",
    "apply, sim_adapter_set_timer": "apply, set_timer",
    "    raft_timeout(raft_now(node));": """
        if (node->now_us >= due_us[node->options.id]) {
            raft_timeout(raft_now(node));
        }""",
    ".timeout = timeout": ".tick = timeout",
}
UNREADABLE = {".kind = kinds[m->type]": ".kind = SIM_MESSAGE_OTHER"}


def after_election(**fault: Any) -> list[dict[str, Any]]:
    return [{"at": "700ms", **fault}]


@dataclasses.dataclass
class Case:
    """`edits` is None for the built-in Raft. The long run has to keep breaking `rule`."""

    edits: Edits | None
    rule: str | None
    scenario: dict[str, Any]


CASES = {
    "a removed leader leads on": Case(
        {"    if (!may_lead(raft)) {": "    if (false) {"},
        "removed_leader_steps_down",
        {"faults": after_election(remove="leader")},
    ),
    "a transfer never ends": Case(
        {"raft->now_us + raft->timeout_us": "UINT64_MAX"},
        "transfer_ends",
        {
            "raft": {"election_timeout": ["60ms", "120ms"], "heartbeat_interval": "20ms"},
            "faults": [{"at": "0s", "crash": 3}, {"at": "300ms", "transfer": 3}],
        },
    ),
    "commits lack acknowledgements": Case(
        {".match_index = m->log_index": ".match_index = 1"}, "majority_commits", {}
    ),
    "followers commit too much": Case(
        {".commit_index = m->commit_index}": ".commit_index = 1}"},
        "commit_within_request",
        {},
    ),
    "a node is down": Case({}, None, {"faults": after_election(crash="a follower")}),
    "messages are unreadable": Case(UNREADABLE, None, {}),
    "leaders crash, with unreadable messages": Case(
        UNREADABLE,
        None,
        {"nemeses": [{"crash": "leader", "every": "600ms", "for": "300ms"}]},
    ),
    "a leader with reads is in a minority": Case(
        None,
        None,
        {
            "nodes": 5,
            "raft": {"pre_vote": True, "check_quorum": False},
            "workload": {"rate": "60/s", "timeout": "50ms", "operations": {"read": 1}},
            "faults": [
                {"at": "0s", "expire_timer": 1},
                {"at": "200ms", "crash": [3, 4, 5]},
            ],
        },
    ),
}


def build(edits: Edits, folder: pathlib.Path) -> str:
    source = TOP / "tests/nodes/careful"
    text = (source / "raft.c").read_text() + (source / "node.c").read_text()
    for old, new in {**TICKS, **edits}.items():
        assert old in text, f"tests/nodes/careful lacks {old!r}"
        text = text.replace(old, new)
    (folder / "edited.c").write_text(text)
    adapter = str(folder / "edited.so")
    options = ["-O1", "-shared", "-fPIC", f"-I{TOP}", f"-I{source}"]
    subprocess.run(["cc", *options, folder / "edited.c", "-o", adapter], check=True)
    return adapter


def count(command: list[str], case: Case, seconds: int) -> tuple[Any, dict[str, float]]:
    """Returns what the program told, and each function's instructions for a step."""
    scenario = {
        "nodes": 3,
        "duration": f"{seconds}s",
        "workload": {"clients": 2, "rate": "20/s", "operations": {"set": 1}},
        "expect": {"progress_within": "never"},
        **case.scenario,
    }
    output, lines = callgrind.run([command[0], json.dumps(scenario), *command[1:]])
    told = json.loads(output)
    costs = callgrind.parse_functions(lines)
    return told, {name: cost / told["steps"] for name, cost in costs.items()}


def check(program: str, name: str) -> list[str]:
    """Prints the case's figures, and returns what is wrong with them."""
    case = CASES[name]
    with tempfile.TemporaryDirectory() as folder:
        command = [program]
        if case.edits is not None:
            command.append(build(case.edits, pathlib.Path(folder)))
        told_short, short = count(command, case, SHORT_S)
        told, long = count(command, case, LONG_S)
    before, after = short["measured"], long["measured"]
    print(f"{name}: {before:.0f} instructions a step, then {after:.0f}")

    problems = [
        f"{name}: {function} takes {short.get(function, 0):.0f}, then {cost:.0f}"
        for function, cost in sorted(long.items())
        if cost > MAX_GROWTH * short.get(function, 0) + SLACK_INSTRUCTIONS
        # Callgrind charges all that follows a jump to a function's cold part to that.
        and ".cold" not in function
    ]
    if told["steps"] < 5 * told_short["steps"]:
        problems.append(f"{name}: the long run ended early: {told}")
    if case.rule and told.get(case.rule, 0) <= 5 * told_short.get(case.rule, 0):
        problems.append(f"{name}: it does not keep breaking {case.rule}: {told}")
    return problems


def main() -> int:
    if len(sys.argv) != 2:
        print(__doc__, file=sys.stderr)
        return 2
    with tempfile.TemporaryDirectory() as folder:
        program = callgrind.stripped(sys.argv[1], folder)
        found = callgrind.for_all(
            lambda name: check(program, name),
            {name: name for name in CASES},
            os.cpu_count() or 1,
        )
    problems = [problem for each in found.values() for problem in each]
    print(*problems, sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
