"""libraft's own in-memory cluster, and raftsim at the same work."""

from . import runs
from .cases import FIXTURE, INFLIGHT, part
from .section import Section
from .table import size, spread, table, times, whole

# Entries from one snapshot to the next, and those kept before it.
COMPACTING = [(1024, 128)]
LOG = 10000

ALIKE = f"""\
The baseline is libraft 0.15's own in-memory cluster. Both sides have {INFLIGHT} commands
of 16 bytes in flight, 15 ms from server to server, 10 ms for a write, heartbeats every
100 ms, election timeouts from 1 s, and no loss or fault. So both commit equally many
commands per virtual second. They differ in these points:

| | libraft's cluster | raftsim |
|---|---|---|
| checks | Election Safety; Leader Append-Only, by walking the log, until the first \
compaction | all properties, and linearizability |
| state machine | a counter | a map of keys, with sessions and simulated clients |
| messages | structures, each allocated and freed, so the figures depend more on the \
cost of new pages | encoded and decoded |
| time | a tick every 100 ms | timers |
"""


def scenario(job, nodes, snapshots):
    keys = {**FIXTURE, "nodes": nodes}
    name = f"beside libraft {nodes}"
    if snapshots is not None:
        keys["snapshots"] = {"every": snapshots[0], "keep": snapshots[1]}
        name += f" every {snapshots[0]}"
    return job.bench.scenario(name, **keys)


def per_commit(counted):
    return None if counted is None else counted.instructions / counted.told["commits"]


def rows_of(told, counts, names):
    """A row for each pair of runs."""
    rows = []
    for label, ours, theirs in names:
        ratio = runs.ratio(
            told[ours], told[theirs], lambda run: run["commits"] / run["ns"]
        )
        for who, name in ("libraft's cluster", theirs), ("raftsim, all checks", ours):
            each = told[name]
            rows.append(
                [
                    f"{label}: {who}",
                    spread(runs.rate(each, "commits")),
                    spread(ratio, times) if name == ours else "1x",
                    whole(per_commit(counts.get(name))),
                    size(runs.of(each, "peak_bytes")),
                ]
            )
    return rows


HEADS = ["", "commits/s", "ratio", "instructions per commit", "peak"]


def compacted(job):
    commits = job.amount(100000)
    cases = []
    names = []
    for every, keep in COMPACTING:
        for nodes in 3, 5:
            label = f"{nodes} nodes, snapshot interval {every}"
            skip = ["--skip-commits", str(3 * COMPACTING[0][0])]
            parts = part(skip, commits=commits), part(skip, commits=5000)
            sizes = ["--nodes", nodes, "--every", every, "--keep", keep]
            cases.append(job.bench.fixture("libraft, " + label, sizes, *parts))
            cases.append(
                job.bench.measure(
                    "raftsim, " + label, scenario(job, nodes, (every, keep)), *parts
                )
            )
            names.append((label, "raftsim, " + label, "libraft, " + label))
    told, counts = job.run("libraft", cases)
    rows = rows_of(told, counts, names)
    return (
        "\n**With snapshots**, measured after the first ones. An interval of 1024 "
        "entries keeps 128, as libraft does by default.\n\n"
        + table(HEADS, rows)
    )


def uncompacted(job):
    cases = []
    names = []
    for nodes in 3, 5:
        label = f"{nodes} nodes"
        options = ["--nodes", nodes, "--no-snapshots", "--log", LOG]
        first = ["--skip-commits", str(INFLIGHT)]
        few = part(first, commits=max(3 * INFLIGHT, job.amount(8 * INFLIGHT)))
        fewer = part(first, commits=2 * INFLIGHT)
        cases.append(job.bench.fixture("libraft, " + label, options, few, fewer))
        skip = ["--skip-commits", str(LOG)]
        parts = part(skip, commits=LOG), part(skip, commits=5000)
        cases.append(
            job.bench.measure("raftsim, " + label, scenario(job, nodes, None), *parts)
        )
        names.append((label, "raftsim, " + label, "libraft, " + label))
    told, counts = job.run("libraft, no compaction", cases)
    rows = rows_of(told, counts, names)
    return (
        f"\n**Without compaction**, from a log of {LOG:,} entries on: libraft's cluster "
        "finds it on its disks at the start, raftsim has written it in the same run. "
        "raftsim is measured over more commits, because it is much faster; its log "
        f"grows to {2 * LOG:,} entries meanwhile.\n\n" + table(HEADS, rows)
    )


def libraft(job):
    return Section("Comparison with libraft", ALIKE + compacted(job) + uncompacted(job))
