A livelock of a Raft behind a kit ends the wait for progress early.

`raft SCRIPT` changes the Raft with threads by sed, and `outcome` runs it. Its node 3 is
down while entries are committed, and a new leader then has to go back through them.

  $ raft() { cp ../tests/python/threaded.py .; sed "$1" ../tests/python/threaded_raft.py >threaded_raft.py; }
  $ echo '{"description": "x", "duration": "1500ms", "workload": {"clients": 2, "rate": "60/s", "stop": "800ms"},
  >   "faults": [{"at": "0s", "crash": 3, "for": "1400ms"}, {"at": "1s", "restart": "leader"}],
  >   "expect": {"progress_within": "20s"}}' >behind.json
  $ outcome() {
  >   raftsim run behind.json --node threaded.py --json --brief "$@" | python3 -c 'import json, sys
  > run = json.load(sys.stdin)
  > print(run["verdict"], "in a livelock" * ("livelock" in str(run["violation"])), "after",
  >       max(s for s in (0, 7, 20) if s * 10**6 <= run["virtual_time_us"]), "s or more")' | squeeze
  > }

## A request that is refused again and again is a livelock (all)

  $ raft 's/self.next\[peer\] = min.*/reply.clear()/'
  $ outcome --portable
  unexpected in a livelock after 7 s or more
  [1]

A scenario that does not ask for the promises gets the time that it gives.

  $ outcome
  unexpected after 20 s or more
  [1]

## A flood is recognised sooner (long)

  $ raft 's/self.next\[peer\] = min.*/pass/'
  $ outcome --portable
  unexpected in a livelock after 0 s or more
  [1]

## A leader may go back by one entry for each heartbeat (all)

  $ raft 's/self.next\[peer\] = min.*/self.next[peer] -= 1; reply.clear()/; s/^HEARTBEAT = .*/HEARTBEAT = 1.4/'
  $ outcome --portable --set workload.rate=100/s
  as_expected after 20 s or more

## A Raft may sleep for long before it calls a peer again (all)

  $ raft 's/^            self.file = None$/&; time.sleep(150)/'
  $ outcome --portable
  as_expected after 7 s or more

## A node that campaigns without waiting is stopped, unless its clock jumps (all)

  $ raft 's/monotonic() + random/monotonic() - random/'
  $ raftsim run behind.json --node threaded.py --max-steps 2000 --json | members check
  "check":"contract.elections_without_end"
  [3]
  $ raft ''; scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "crash": [2, 3]}],
  >   "nemeses": [{"every": "1ms", "expire_timer": 1, "until": "100ms"}]' >jumps.json
  $ raftsim run jumps.json --node threaded.py --json | members verdict highest_term
  "verdict":"as_expected"
  "highest_term":59

A Raft may raise its term by more than one.

  $ raft 's/self.term + 1, self.me/self.term + 1000, self.me/'
  $ raftsim run behind.json --node threaded.py --json | members verdict
  "verdict":"as_expected"

## A larger progress_within waits longer, as for a deadline that the Raft polls (long)

  $ raft 's/self.next\[peer\] = min.*/reply.clear()/'
  $ outcome --portable --set expect.progress_within=4m
  unexpected in a livelock after 20 s or more
  [1]

## A long timer of asyncio counts as a sleep (all)

  $ raft 's/^import json/import asyncio, json/
  > s/self.next\[peer\] = min.*/reply.clear(); asyncio.new_event_loop().call_later(150, print)/'
  $ outcome --portable
  unexpected after 20 s or more
  [1]

## A Raft with a timeout of its own may ignore that of its node

  $ raft ''; scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "crash": [2, 3]}],
  >   "raft": {"by_node": [{"nodes": 1, "election_timeout": "60s"}]}' >own.json
  $ raftsim run own.json --node threaded.py --set duration=15s --set expect.progress_within=never --json | members verdict
  "verdict":"as_expected"
