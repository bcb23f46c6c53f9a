"""How soon bugs are found, from the last hunts (tests/mutants/README.md)."""

import os
import statistics

from .section import Job, Section
from .table import NOTHING, number, table

# What the bugs break first, by the property that caught them.
KINDS = {
    "elections and votes": ["election_safety", "one_vote_per_term", "monotonic_term"],
    "logs and commits": [
        "committed_on_quorum",
        "leader_append_only",
        "leader_completeness",
        "log_matching",
        "monotonic_commit",
        "state_machine_safety",
    ],
    "durability and contract": ["durable_before_acknowledged", "contract"],
    "members": ["configuration_matches_log", "one_change_at_a_time"],
    "snapshots": ["snapshot_equals_replay", "snapshot_of_committed"],
    "commands applied twice": ["exactly_once"],
    "stale or lost answers": ["linearizability"],
    "progress": ["progress"],
    "needless elections": ["expectation"],
}


def read(path: str) -> dict[str, tuple[str, float]]:
    """The property that caught each mutant most often, and the median seconds."""
    found = {}
    with open(path, encoding="utf-8") as file:
        for line in file:
            cells = [cell.strip() for cell in line.split("|")]
            if len(cells) < 12 or not cells[9].endswith(" s"):
                continue
            found[cells[1]] = (cells[3].split(",")[0].split()[0], float(cells[9][:-2]))
    return found


def found(job: Job) -> Section:
    """The group."""
    folder = os.path.join(job.bench.source, "tests", "mutants")
    plain = read(os.path.join(folder, "FOUND.md"))
    strict = read(os.path.join(folder, "FOUND-BY-RULES.md"))
    rows = []
    known = {name for names in KINDS.values() for name in names}
    others = [first for first, _ in plain.values() if first not in known]
    for kind, properties in {**KINDS, "others": others}.items():
        names = [name for name in plain if plain[name][0] in properties]
        if names:
            ruled = [strict[name][1] for name in names if name in strict]
            rows.append(
                [
                    kind,
                    str(len(names)),
                    number(statistics.median(plain[name][1] for name in names)),
                    number(max(plain[name][1] for name in names)),
                    number(statistics.median(ruled)) if ruled else NOTHING,
                    number(max(ruled)) if ruled else NOTHING,
                ]
            )
    heads = ["", "mutants", "median", "slowest", "median, `--rules`", "slowest"]
    text = (
        "Seconds until the hunt finds a mutant (the median of its ten trials), by the "
        "property that it violated first. This sums up `FOUND.md` and "
        "`FOUND-BY-RULES.md`; [Mutation tests](../../tests/mutants/README.md#results) "
        "names their scenarios, build and revision.\n\n"
    )
    return Section("Time to find a bug", text + table(heads, rows), [])
