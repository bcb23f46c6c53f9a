The action `expire_timer` starts one campaign.

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1}], "expect": {"progress_within": "never"}' |
  >   sed 's/"1s"/"50ms"/' >s.json

## A node that asks for votes only when its own is durable campaigns once (all)

This program has only the part of a Raft that campaigns. Its timer is the election timeout, or else it ticks.

  $ cat >waiting.py <<'END'
  > import json, sys
  > period_us = int(sys.argv[1])
  > for event in map(json.loads, sys.stdin):
  >     answer = {}
  >     if event["input"] == "start":
  >         if "life" not in event:
  >             print(json.dumps({"declare": {"storage": "synced", "assumes": sys.argv[2:]}}), flush=True)
  >             continue
  >         me, term, due_us = event["node"], 0, 200000
  >     elif event["input"] == "timer" and event["now_us"] >= due_us:
  >         term, due_us = term + 1, event["now_us"] + 200000
  >         answer = {"store": [{"key": "term", "set": term}], "sync": term}
  >     elif event["input"] == "synced":
  >         answer = {"send": [{"to": me % 3 + 1, "kind": "other"}]}
  >     print(json.dumps({"role": "candidate" if term else "follower", "term": term, "vote": term and me,
  >                       "deadline_us": event["now_us"] + period_us, **answer}), flush=True)
  > END
  $ campaigns() { raftsim run s.json --node "python3 waiting.py $*" --trace - | pick -o 'campaigns in term .*'; }
  $ campaigns 200000
  campaigns in term 1
  $ campaigns 10000 ticks
  campaigns in term 1
