#!/usr/bin/env python3
"""A seeded property test of the search in the other build.

    test_against.py RAFTSIM

Each world is a commit and its parent: the example of `raftsim init`, with assertions
that fail in some runs. The commit changes the timing, and may move an assertion to other
clusters, drop one, or add one. With and without shards, it has to fail if it adds one
that some run reaches. One that has moved may count as new too, because it has become
more frequent in its new cluster. No other may.
"""

import dataclasses
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from typing import Any

WORLDS = 24 if os.environ.get("RAFTSIM_LONG") else 6
SEEDS = 12  # of each scenario
SIZES = (2, 3, 5)  # Each has a scenario of its own.


@dataclasses.dataclass
class Site:
    """An assertion that fails in one of `odds` campaigns in a cluster of this size."""

    name: str
    size: int
    odds: int


def draw_world(seed: int) -> tuple[list[Site], list[Site]]:
    """Returns the sites of the parent and of the commit."""
    rng = random.Random(seed)
    parent = [Site(f"old_{i}", rng.choice(SIZES), 3) for i in range(rng.randint(1, 3))]
    commit = [
        Site(site.name, rng.choice([site.size, *SIZES]), rng.choice([8, 16]))
        for site in parent
        if rng.random() < 0.9
    ]
    if seed % 2 == 1:
        commit.insert(0, Site("added", rng.choice(SIZES), rng.choice([3, 8])))
    return parent, commit


def build(raftsim: str, folder: pathlib.Path, sites: list[Site], jitter: int) -> None:
    folder.mkdir()
    subprocess.run([raftsim, "init"], cwd=folder, check=True, capture_output=True)
    functions = "".join(
        f"static void {site.name}(struct raft *raft)\n{{\n"
        f"    bool is_fine = raft->config.n_servers != {site.size} ||\n"
        f"        rand() % {site.odds};\n"
        "    assert(is_fine);\n}\n"
        for site in sites
    )
    calls = "".join(f"    {site.name}(raft);\n" for site in sites)
    head = "static void campaign(struct raft *raft)\n{\n"
    text = (folder / "my_raft.c").read_text()
    assert head in text
    text = text.replace("rand() %", f"rand() / {jitter} %")
    text = text.replace(head, functions + head + calls)
    (folder / "my_raft.c").write_text("#include <assert.h>\n" + text)
    include = subprocess.check_output([raftsim, "--includedir"], text=True).strip()
    options = ["-g", "-shared", "-fPIC", f"-I{include}", "-o", "my.so"]
    subprocess.run(["cc", *options, "my_raft.c", "my_node.c"], cwd=folder, check=True)


def report_of(folder: pathlib.Path, name: str, command: list[str]) -> Any:
    command = [*command, "--json", name]
    subprocess.run(command, cwd=folder, check=False, capture_output=True)
    return json.loads((folder / name).read_text())


def sites_with(report: Any, standings: set[str]) -> set[str]:
    findings = report["findings"]
    return {f["identity"]["function"] for f in findings if f["standing"] in standings}


def check_world(raftsim: str, seed: int) -> tuple[str, list[str]]:
    """Returns the world's verdict, and what is wrong."""
    parent, commit = draw_world(seed)
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        build(raftsim, folder / "parent", parent, 1)
        build(raftsim, folder / "commit", commit, 7)
        for size in SIZES:
            scenario = {"nodes": size, "duration": "400ms"}
            (folder / f"{size}.json").write_text(json.dumps(scenario))

        scenarios = [f"{size}.json" for size in SIZES]
        sweep = [raftsim, "sweep", *scenarios, "-j1", "--portable"]
        sweep += ["--node", "commit/my.so", "--against", "parent/my.so"]
        # A batch has 25 seeds, so these are in two.
        sweep += ["--seeds", f"{26 - SEEDS // 2}..{25 + SEEDS // 2}"]
        whole = report_of(folder, "whole", sweep)
        for i in (1, 2):
            report_of(folder, f"shard-{i}", [*sweep, "--shard", f"{i}/2"])
        merged = report_of(folder, "merged", [raftsim, "merge", "shard-1", "shard-2"])

    sizes = {site.name: site.size for site in parent}
    changed = {site.name for site in commit if site.size != sizes.get(site.name)}
    problems = []
    for way, report in {"whole": whole, "merged": merged}.items():
        added = sites_with(report, {"new", "open", "old"}) & {"added"}
        new = sites_with(report, {"new", "new_rule", "risen"})
        verdict = report["verdict"]
        if new - changed or verdict != ("failed" if added or new else "passed"):
            problems.append(f"world {seed}, {way}: {verdict}, with {new} as new")
    return whole["verdict"], problems


def main() -> int:
    raftsim = os.path.abspath(sys.argv[1])
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(lambda seed: check_world(raftsim, seed), range(WORLDS)))
    problems = [problem for _, found in results for problem in found]
    if {verdict for verdict, _ in results} != {"passed", "failed"}:
        problems.append("the worlds do not have both verdicts")
    print(*problems, sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
