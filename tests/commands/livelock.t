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
  > print(run["verdict"], "in a livelock" * ("ended early" in str(run["violation"])), "after",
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

## A flood is recognised sooner (all)

  $ raft 's/self.next\[peer\] = min.*/pass/'
  $ outcome --portable
  unexpected in a livelock after 0 s or more
  [1]

## A leader may go back by one entry for each heartbeat (all)

  $ raft 's/self.next\[peer\] = min.*/self.next[peer] -= 1; reply.clear()/; s/^HEARTBEAT = .*/HEARTBEAT = 1.4/'
  $ outcome --portable --set workload.rate=100/s
  as_expected after 20 s or more

## It may need many rounds for each entry, as long as the follower gets them (long)

Node 3 needs many uncommitted entries before the next commit. Only one request in 200 has an entry for it, or in the second run none.

  $ echo '{"description": "x", "duration": "1500ms", "network": {"delay": "5ms"}, "workload": {"clients": 0},
  >   "nemeses": [{"every": "20ms", "from": "200ms", "until": "800ms", "propose": {"to": 1, "key": "k"}}],
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "100ms", "crash": [2, 3]}, {"at": "1s", "restart": [1, 3]}],
  >   "expect": {"progress_within": "60s", "despite_faults": true}}' >behind.json
  $ raft 's/before:before + 64/before:before + (random.random() < 0.005)/'; outcome --portable
  as_expected after 7 s or more
  $ raft 's/before:before + 64/before:before/'; outcome --portable
  unexpected in a livelock after 0 s or more
  [1]

## A Raft may sleep for long before it calls a peer again (all)

  $ raft 's/^            self.file = None$/&; time.sleep(150)/'
  $ outcome --portable
  as_expected after 7 s or more

## A node that campaigns without waiting is stopped, unless its clock jumps (all)

  $ raft 's/monotonic() + random/monotonic() - random/'
  $ raftsim run behind.json --node threaded.py --max-steps 2000 --json | members check | uniq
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

## A larger progress_within waits longer, as for a deadline that the Raft polls (all)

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

## A Raft with a timeout of its own may ignore that of its node (all)

  $ raft ''; scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "crash": [2, 3]}],
  >   "raft": {"by_node": [{"nodes": 1, "election_timeout": "60s"}]}' >own.json
  $ raftsim run own.json --node threaded.py --set duration=15s --set expect.progress_within=never --json | members verdict
  "verdict":"as_expected"

## A follower that gets no entries is not waited for again after each election (all)

Its campaigns depose one leader after the other, and each new leader might need a command.

  $ raft 's/^                request = json.loads(line)/&\n                if self.me == 3 and len(request.get("entries", "")) > 3: return/'
  $ raftsim run behind.json --node threaded.py --portable --set expect.progress_within=2s --json --brief | members verdict virtual_time_us
  "verdict":"unexpected"
  "virtual_time_us":5400000
  [1]

## A flood of bytes is a livelock, also while new leaders commit their no-ops (long)

  $ large() { raftsim run test/large-values --portable --node "$@" --json --brief --seeds 1..1; }
  $ raft 's/^                request = json.loads(line)/                if len(line) > 1 << 18: return\n&/
  > s/^            self.match = dict.fromkeys(self.peers, 0)/&; self.append("")/'
  $ large threaded.py --max-virtual-time 15s | pick -o 'ended early: since [^"]* has not advanced' | sed 's/[0-9][0-9.]*/N/g' | uniq
  ended early: since N s, node N has received N messages with N KiB, and has not advanced
  [1]

A leader may go back by one entry for each heartbeat, and send all the rest each time. It may
also send its whole log with each heartbeat.

  $ raft 's/self.next\[peer\] = min.*/self.next[peer] -= 1; reply.clear()/; s/^HEARTBEAT = .*/HEARTBEAT = 1.2/'
  $ large threaded.py --set 'faults=[{"at": "390ms", "crash": 3, "for": "1300ms"}, {"at": "1200ms", "restart": "leader"}]' | members verdict
  "verdict":"as_expected"
  $ raft 's/before = self.next\[peer\] - 1/before = 0/'
  $ large threaded.py | members verdict
  "verdict":"as_expected"

## A flood that cannot be judged leaves the run undecided (long)

The template does not tell how long it may sleep. Here it refuses long requests, and its leader
repeats them at once.

  $ sed 's/^        if granted:$/        if len(m.get("entries", "")) > 3: granted, match = False, min(len(self.log), m["prev_index"])\n&/
  > s/elif m\["granted"\] or not.*/elif m["granted"]:/' ../tools/nodes/template.py >repeats.py
  $ raftsim run test/large-values --portable --node 'python3 repeats.py' --json --brief --seeds 1..1 | members verdict
  "verdict":"step_limit"
  [1]
