#!/usr/bin/env python3
"""Checks that old defects neither hide a new one, nor make a harmless edit fail.

It plants defects in the example of `raftsim init`. The parent commit has one defect, and
its child has a second one or a harmless edit. Each child is tested with --against, and
with a baseline of the parent. A wrong verdict of --against fails this script, and so does
one of a baseline unless --all is given.
"""
import argparse
import json
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

# Each is a list of (text, replacement). The comments name the rule that they break.
DEFECTS = {
    # majority_elects
    "old-votes": [("CANDIDATE && reply->term == raft->term &&", "CANDIDATE &&")],
    "half-wins": [("is_majority(raft, votes)", "2 * votes >= raft->config.n_servers")],
    "keeps-votes": [("{.next_index = last + 1}",
                     "{raft->servers[id].has_voted && id == 1, .next_index = last + 1}")],
    # durable_first
    "asks-early": [
        ("    save_vote(raft);\n    reset_election_timer(raft);\n\n",
         "    reset_election_timer(raft);\n\n"),
        ("    count_vote(raft, raft->config.me);",
         "    save_vote(raft);\n    count_vote(raft, raft->config.me);")],
    "grants-early": [
        ("candidate;\n        save_vote(raft);\n", "candidate;\n"),
        ("send_to(raft, candidate, reply);",
         "send_to(raft, candidate, reply);\n    if (reply.ok) save_vote(raft);")],
    # one_vote
    "votes-twice": [("(raft->voted_for == 0 || raft->voted_for == candidate) &&", "")],
    # majority_commits
    "old-acks": [("LEADER || reply->term != raft->term", "LEADER")],
    "half-commits": [("is_majority(raft, copies)",
                      "2 * copies >= raft->config.n_servers")],
    # own_term_commits, which does harm only under attack
    "figure-8": [("if (raft->log[index].term == raft->term)", "if (index > 0)")],
    # A crash.
    "asserts": [("    drop_entries(raft, index);",
                 "    assert(index + 2 > raft->last_index);\n"
                 "    drop_entries(raft, index);")],
}

EDITS = {
    "rename": [("count_vote", "tally"), ("send_to", "post"), ("store_entry", "put"),
               ("on_request_vote", "on_ballot"), ("advance_commit_index", "commit")],
    "comment": [(";\n", "; /* reviewed */\n"), ("{\n", "{\n    // reviewed\n")],
    "extract": [
        ("raft->role = LEADER;", "become_leader(raft);"),
        ("raft->commit_index = index;", "set_commit(raft, index);"),
        ("raft->voted_for = candidate;", "set_vote(raft, candidate);"),
        ("raft->config.send(raft->config.user, to, &message);",
         "emit(raft, to, message);"),
        ("static uint64_t min(", """
static void become_leader(struct raft *raft)
{
    raft->role = LEADER;
}
static void set_commit(struct raft *raft, uint64_t index)
{
    raft->commit_index = index;
}
static void set_vote(struct raft *raft, uint32_t candidate)
{
    raft->voted_for = candidate;
}
static void emit(struct raft *raft, uint32_t to, struct raft_message message)
{
    raft->config.send(raft->config.user, to, &message);
}
static uint64_t min(""")],
    "jitter": [("rand() % timeout_us", "rand() / 7 % timeout_us")],
    # Both builds tick. With another jitter, they take the same steps for a long time.
    "tick-jitter": [("jitter_us + 0)", "jitter_us + (raft->role == CANDIDATE) * 70000)")],
    "batch": [("MAX_ENTRIES 64", "MAX_ENTRIES 48")],
}

TICKS = [
    ("    raft->config.set_timer(raft->config.user, timeout_us + jitter_us);",
     "    jitter_us = (jitter_us + 0) % timeout_us;\n"
     "    raft->ticks_left = (timeout_us + jitter_us) / 10000;\n"
     "    raft->config.set_timer(raft->config.user, 10000);"),
    ("    } else {\n        campaign(raft);",
     "    } else if (--raft->ticks_left > 0) {\n"
     "        raft->config.set_timer(raft->config.user, 10000);\n"
     "    } else {\n        campaign(raft);")]

QUICK = [("old-votes", "half-wins"), ("old-votes", "keeps-votes"),
         ("old-votes", "rename"), ("old-votes", "jitter"),
         ("asks-early", "tick-jitter"),
         ("asserts", "comment"), ("asserts", "votes-twice")]


def parent_of(defect, change):
    return (defect, "ticks") if change == "tick-jitter" else (defect,)


class Matrix:
    def __init__(self, options, folder):
        self.raftsim = options.raftsim.resolve()
        self.runs = options.runs
        self.baseline_runs = options.baseline_runs or options.runs
        self.folder = Path(folder)
        self.include = subprocess.check_output([self.raftsim, "--includedir"], text=True)

    def build(self, *changes):
        folder = self.folder / "+".join(changes)
        folder.mkdir()
        subprocess.check_output([self.raftsim, "init"], cwd=folder)
        source = "#include <assert.h>\n" + (folder / "my_raft.c").read_text()
        for change in changes:
            for text, replacement in {**DEFECTS, **EDITS, "ticks": TICKS}[change]:
                assert text in source, (change, text)
                source = source.replace(text, replacement)
        (folder / "my_raft.c").write_text(source)
        header = (folder / "my_raft.h").read_text()
        (folder / "my_raft.h").write_text(
            header.replace("struct raft {", "struct raft {\n    uint64_t ticks_left;"))
        subprocess.run(["cc", "-g", "-shared", "-fPIC", "-I" + self.include.strip(),
                        "my_raft.c", "my_node.c", "-o", "my.so"], cwd=folder, check=True)
        return folder

    def test(self, folder, name, *options):
        """Returns the verdict, and keeps the output as NAME.txt and NAME.json."""
        done = subprocess.run(
            [self.raftsim, "test", "-j1", "--no-shrink", "--node", "./my.so", "--runs",
             self.runs, "--stop-after", "1", "--json", name + ".json", *options],
            cwd=folder, capture_output=True, text=True, check=False)
        (folder / (name + ".txt")).write_text(done.stdout + done.stderr)
        report = json.loads((folder / (name + ".json")).read_text())
        assert report["exit_code"] == done.returncode, done.stderr
        assert done.stdout.splitlines()[-1].startswith(report["verdict"].upper())
        return report["verdict"]

    def prepare(self, parent, with_baseline):
        folder = self.build(*parent)
        assert self.test(folder, "alone") == "failed", f"{parent} is not found alone"
        if with_baseline:
            self.test(folder, "update", "--runs", self.baseline_runs,
                      "--baseline", "known.json", "--update-baseline")

    def judge(self, old, change, ways):
        """Returns whether the verdict is right, for each way."""
        folder = self.build(*parent_of(old, change), change)
        parent = "+".join(parent_of(old, change))
        files = {"against": "my.so", "baseline": "known.json"}
        verdicts = {way: self.test(folder, way, "--" + way, f"../{parent}/{files[way]}")
                    for way in ways}
        right = "failed" if change in DEFECTS else "passed"
        for way, verdict in verdicts.items():
            if verdict != right:
                print(f"{old}, then {change}: {verdict} with --{way}", flush=True)
        return {way: verdict == right for way, verdict in verdicts.items()}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("raftsim", type=Path)
    parser.add_argument("--all", action="store_true", help="try all 150 cases")
    parser.add_argument("--runs", default="required", help="of each test")
    parser.add_argument("--baseline-runs", help="of each baseline (default: --runs)")
    parser.add_argument("--only", choices=["against", "baseline"])
    parser.add_argument("--keep", help="an empty folder for the builds and outputs")
    options = parser.parse_args()
    ways = [options.only] if options.only else ["against", "baseline"]
    cases = QUICK
    if options.all:
        cases = [(old, new) for old in DEFECTS for new in [*DEFECTS, *EDITS]
                 if new != old]

    with tempfile.TemporaryDirectory() as folder, \
            ThreadPoolExecutor(os.cpu_count()) as pool:
        matrix = Matrix(options, options.keep or folder)
        parents = sorted({parent_of(*case) for case in cases})
        list(pool.map(lambda parent: matrix.prepare(parent, "baseline" in ways), parents))
        judged = pool.map(lambda case: matrix.judge(*case, ways), cases)
        results = dict(zip(cases, judged))

    for way in ways:
        red = [right[way] for (_, new), right in results.items() if new in DEFECTS]
        green = [right[way] for (_, new), right in results.items() if new in EDITS]
        print(f"--{way}: {sum(red)} of {len(red)} new defects are red, "
              f"{sum(green)} of {len(green)} harmless edits are green")
    strict = [way for way in ways if way == "against" or not options.all]
    return 0 if all(right[way] for right in results.values() for way in strict) else 1


if __name__ == "__main__":
    sys.exit(main())
