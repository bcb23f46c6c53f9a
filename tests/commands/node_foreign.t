Another Raft, the toy of tests/nodes, behind an adapter.

  $ tick() { raftsim run --details "$@" --node ../build/tests/tick.so 2>&1; }
  $ run() { tick "../scenarios/$1.json" "${@:2}"; }

## It keeps its promises through elections, conflicts, crashes, disks and clocks (all)

  $ slow
  $ for name in bad-network bridge clock-drift clogged-link corrupt-majority disk-full \
  >     disks-full-everywhere figure-7 figure-8 first-election frozen-leader \
  >     fsync-error-follower fsync-error-leader leader-crash lost-answers nodes-1 nodes-2 \
  >     nodes-49 one-way-link power-loss rolling-restarts sessions-expire torn-entry \
  >     vote-kept vote-lost wan; do
  >   run $name --set other_rafts=null --seeds 1..2 --json | grep -c as_expected
  > done | uniq
  2
  $ run swarm --seeds 1..50 | tail -n 1
  50 of 50 runs as expected (--node ../build/tests/tick.so)
  $ run swarm-leases --set other_rafts=null --seeds 1..20 | tail -n 1
  20 of 20 runs as expected (--node ../build/tests/tick.so)
  $ run leader-crash --double-check 1 | pick twice
  double check run twice, identical in every step

## The summary tells what it lacks and hides

  $ run leader-crash >out; pick '^lacks' <out
  lacks pre_vote (optional), check_quorum (optional)
  $ pick -o 'not evaluated: it does not (show its commit index|take snapshots)$' <out | sort -u
  not evaluated: it does not show its commit index
  not evaluated: it does not take snapshots
  $ pick -o '^holds Committed on a Quorum' <out
  holds Committed on a Quorum
  $ run transfer --details | pick '^lacks'
  lacks transfer (required), pre_vote (optional), check_quorum (optional)
  [1]
  $ run leader-crash --json | pick -o '"lacks":[^]]*],"is_without":[^]]*]'
  "lacks":[],"is_without":["pre_vote","check_quorum"]
  $ raftsim run ../scenarios/leader-crash.json --details | grep -c lacks
  0
  [1]

## What a node does not show is not held against it by the rules (all)

  $ run swarm --seeds 1..20 --rules | tail -n 1
  20 of 20 runs as expected (--node ../build/tests/tick.so)

## Neither is it against libraft (all)

  $ [ -z "$(left_out libraft)" ] || exit 80
  $ raftsim run --rules --node libraft ../scenarios/{first-election,one-way-link,snapshot-install}.json --set other_rafts=null |
  > tail -n 1
  3 of 3 scenarios as expected (--node libraft)

## It is asked again when the leader has changed

The probe's command is committed, and its leader steps down before it can tell the
others. The next one has nothing of its own term to commit.

  $ cat >x.json <<'END'
  > {"description": "x", "duration": "4s", "workload": {"clients": 0},
  >  "faults": [{"at": "1s", "isolate": "a follower", "for": "2s"}]}
  > END
  $ raftsim run x.json --seeds 1..20 --node ../build/tests/tick-without-no-op.so | tail -n 1
  20 of 20 runs as expected (--node ../build/tests/tick-without-no-op.so)

## It campaigns when its timeout expires

A timer that only counts is made to run out by many ticks at once.

  $ expire_at() { cat >x.json <<END
  > {"description": "x", "duration": "100ms", "workload": {"clients": 0},
  >  "faults": [{"at": "$1us", "expire_timer": 2}],
  >  "expect": {"leader": 2, "elections_at_most": 1, "progress_within": "never"}}
  > END
  > }
  $ expire_at 10000; tick x.json | pick 'AS EXPECTED'
  AS EXPECTED (--node ../build/tests/tick.so)

Also if a tick is due at that very moment.

  $ expire_at 90000
  $ due=$(tick x.json --trace - | sed -n 's/^\[ *0\.0*\([0-9]*\)\] 2  timer$/\1/p' | sed -n 2p); [ $due -gt 12000 ] && [ $due -lt 26000 ]
  $ expire_at $due; tick x.json | pick 'AS EXPECTED'
  AS EXPECTED (--node ../build/tests/tick.so)
