"""A scripted fake Raft of three nodes, in which node 1 shows a half-updated state.

  half_changes.py CASE [at-rest]

Node 1 leads term 1, and keeps a stale entry 2. Node 2 leads term 2, and commits three
entries. Node 1 marks the half-updated state as unfinished, unless `at-rest` is given.
"""

import json
import sys

CASE, HALF = sys.argv[1], {"unfinished": "at-rest" not in sys.argv}
OLD, NEW = {"term": 1}, {"term": 2}
DEPOSED = {"role": "follower", "term": 2, "vote": 0}
REBUILT = {"truncate": 1, "append": [OLD, NEW, NEW]}
OLD_REQUEST = {"to": 3, "kind": "vote_request", "term": 1, "last_term": 0,
               "last_index": 0}
HEARTBEAT = {"to": 3, "kind": "append_request", "term": 2, "prev_index": 2,
             "prev_term": 1, "commit": 1, "entries": []}

# For each CASE, node 1's answers to its timer from tick 12 on. HALF marks a partial one.
CASES = {
    "commit": [DEPOSED, HALF | {"commit": 2}, {"truncate": 2, "append": [NEW, NEW]}],
    "applies-stale": [DEPOSED, HALF | {"commit": 2, "apply": [{"index": 1},
                                                              {"index": 2}]}],
    "applies-old": [DEPOSED, HALF | {"truncate": 1, "apply": [{"index": 1}]}, REBUILT],
    "old-request": [DEPOSED, HALF | {"truncate": 1, "send": [OLD_REQUEST]}, REBUILT],
    "snapshot": [DEPOSED, HALF | {"snapshot": {"index": 3, "term": 0}, "truncate": 4},
                 {"snapshot": {"index": 3, "term": 2}, "truncate": 4}],
    "role": [HALF | {"term": 2}, DEPOSED],
    "leads-on": [HALF | {"term": 2}, HALF | {"send": [HEARTBEAT]}, DEPOSED],
    "hides-role": [],
    "votes": [],
    "cuts-and-votes": [],
}

# The answers of each node, by their tick.
SCRIPTS = {
    1: {1: {"role": "candidate", "term": 1, "vote": 1},
        3: {"role": "leader", "append": [OLD]}, 5: {"commit": 1}, 6: {"append": [OLD]},
        **dict(enumerate(CASES[CASE], 12))},
    2: {2: {"term": 1, "vote": 1}, 4: {"append": [OLD]},
        7: {"role": "candidate", "term": 2, "vote": 2},
        9: {"role": "leader", "append": [NEW, NEW]}, 11: {"commit": 3}},
    3: {2: {"term": 1, "vote": 1}, 4: {"append": [OLD]}, 8: {"term": 2, "vote": 2},
        10: {"append": [NEW, NEW]}},
}
if CASE.endswith("votes"):  # Node 1 votes for node 2, which lacks its entry 2.
    CUT = {"truncate": 2} if CASE == "cuts-and-votes" else {}
    SCRIPTS[1] |= {7: DEPOSED | HALF | CUT, 8: HALF | {"vote": 2}, 9: {}}
TICK_US = 10000


def main():
    hides_role = CASE == "hides-role"
    shows = ["vote", "log"] + ([] if hides_role else ["role", "commit"])
    for event in map(json.loads, sys.stdin):
        answer = {}
        if event["input"] == "start":
            state, n_commands = {"role": "follower", "term": 0, "vote": 0, "commit": 0}, 0
            script = [item for item in SCRIPTS[event["node"]].items()
                      if item[0] < 5 or not hides_role]
            if "life" not in event:
                answer["declare"] = {
                    "storage": "synced" if hides_role else "immediate", "shows": shows,
                    "assumes": ["ticks", "late_messages"], "features": ["snapshots"]}
        elif event["input"] == "timer":
            for key, value in script.pop(0)[1].items():
                (state if key in state else answer)[key] = value
        elif event["input"] == "command" and hides_role and state["role"] == "leader":
            n_commands += 1
            answer = {"append": [OLD | {"command": event["command"]}],
                      "accepted": 1 + n_commands, "sync": n_commands}
        elif event["input"] == "command":
            answer["rejected"] = 0
        answer |= {key: state[key] for key in state if key in shows + ["term"]}
        if script:
            answer["deadline_us"] = script[0][0] * TICK_US
        print(json.dumps(answer), flush=True)


main()
