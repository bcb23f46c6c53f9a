A file with "compose" is another scenario for each seed.

  $ runs() { raftsim run test/composed --json "$@" | members description hash; }

## A seed has the same run alone and among others

  $ for seed in 3 4 5; do runs --seed $seed; done >alone
  $ runs --seeds 3..5 | cmp - alone; sort -u alone | wc -l
  6

## The library survives the composed faults, and keeps the rules (all)

  $ slow
  $ raftsim sweep test/composed --seeds 1..$(effort 600 2000) --rules -q | tail -n 1
  PASSED: * runs (raftsim's built-in Raft) (glob)

## A death is saved with the scenario of its own seed, and not that of the first

  $ export STRANGE=abort STRANGE_ENTRY=60; node='--node ../build/tests/dies.so'
  $ raftsim sweep test/composed --seeds 1..8 $node -f saved >/dev/null 2>&1
  [3]
  $ raftsim run test/composed --seeds 1..8 $node --failures saved/run >/dev/null 2>&1
  [3]
  $ ls saved/*.json | grep -qv composed-1.json && ls saved/run | grep -qv composed-1.json
  $ for file in saved/*.json saved/run/*.json; do
  >   seed=$(echo "$file" | tr -dc 0-9)
  >   grep -qF "$(raftsim run test/composed --seed $seed --json | members description | cut -d'"' -f4)" "$file" || echo "$file"
  > done

## It is explained and shrunk like any other (all)

  $ [ -d ../build/tests/variants ] || exit 80
  $ node='--node ../build/tests/variants/logged-twice.so'
  $ raftsim explain test/composed --seed 9 --portable $node | pick -o '^Guilty step'
  Guilty step
  $ raftsim shrink test/composed --seed 9 --portable $node --runs 2000 --json -o small.json 2>/dev/null | members smaller
  "smaller":true
  $ raftsim run small.json $node -q | pick -o '^FAILED: [^(]* was violated'
  FAILED: Exactly Once was violated
  [1]

## --set changes each composed scenario, and other keys in the file are refused

  $ raftsim run test/composed --seeds 1..8 --set nodes=7 --json | members nodes | uniq -c | squeeze
  8 "nodes":7
  $ echo '{"compose": true, "nodes": 5}' >mixed.json; refused raftsim check mixed.json
  mixed.json:1:13: /compose: true is not possible here; write true in a file with no other key than a description, and change its runs with --set
  $ echo '{"compose": true}' | refused raftsim run - --seeds 1..2
  standard input:1:13: /compose: true is not possible here; write true in a file with no other key than a description, and change its runs with --set
  $ echo '{"compose": false}' | raftsim run - -q
  1 of 1 scenario as expected (raftsim's built-in Raft)

## What needs one scenario for all seeds or nodes refuses a composed one

  $ cp ../scenarios/test/composed.json .
  $ refused raftsim run composed.json --set seed=5
  raftsim: --set 'seed=5': the seed chooses a composed scenario, so give it with --seed
  $ refused raftsim compare composed.json --node builtin --node ../build/tests/tick.so --seeds 1..2
  raftsim: composed.json is composed anew for each seed and node, so compare cannot use it; run it with 'raftsim sweep'
  $ refused raftsim measure composed.json --seeds 1..2
  raftsim: composed.json is composed anew for each seed and node, so measure cannot use it; run it with 'raftsim sweep'
  $ refused raftsim hunt --draw 1 --build drawn --scenario composed.json
  raftsim: composed.json is composed anew for each seed and node, so hunt cannot use it; run it with 'raftsim sweep'

## Faults can wait for a backlog and for a truncation, which a calm cluster does not have

  $ waits() { # EVENT FAULT
  >   echo '{"duration": "3s", "faults": [{"when": {'"$1"'}, "crash": "it", "optional": true}'"$2"']}' >waits.json
  >   raftsim run waits.json --json | members crashes
  > }
  $ cut_off=', {"at": "1s", "isolate": "leader", "for": "1s"}'
  $ for event in '"committed": 1, "backlog": 20' '"writing": "any", "what": "truncation"'; do waits "$event"; waits "$event" "$cut_off"; done
  "crashes":0
  "crashes":1
  "crashes":0
  "crashes":1

## "it" is the node that is already in the awaited state

  $ for event in '"committed": 1, "node": 2' '"term_reached": 1, "node": 2' '"stored": 1, "node": 2'; do
  >   echo '{"duration": "2s", "faults": [{"at": "1s", "heal": "all"}, {"when": {'"$event"'}, "after": "3ms", "crash": "it"}]}' >it.json
  >   raftsim run it.json --trace - | pick -o 'crash: node [0-9]'
  > done
  crash: node 2
  crash: node 2
  crash: node 2

## A long test reaches every pair of faults (all)

  $ slow; raftsim test --node ../build/tests/tick.so --runs 1500 -v 2>/dev/null | pick -o '^The search[^.]*.'
  The search reached all * pairs of fault kinds. (glob)

## A pass says how many pairs of faults it has reached (all)

  $ tick='--node ../build/tests/tick.so'
  $ raftsim test $tick --runs required -v 2>/dev/null | unwrap | pick -o 'The search.*conditions.'
  The search reached [1-9]\d* of \d+ pairs of fault kinds; --runs \d+ tries them all\. It met [1-9]\d* of \d+ pairs of conditions\. (re)

A composed run counts even if no fault could stay at its end.

  $ raftsim test $tick --runs 45 --set network.drop=1% -qv | pick '^composed'
  composed passed 4 runs

## A failure names the faults that had struck, and is saved with the scenario of its seed (all)

  $ mutant=../build/tests/mutants/raftsim-read-before-noop; [ -x $mutant ] || exit 80
  $ $mutant test --runs 60 --stop-after 1 --no-shrink -j 1 --node builtin --json v.json >out
  [1]
  $ pick '^(Faults|Repeat):' <out | sed "s#$mutant#raftsim#"
  Faults: crash of a follower, then transfer, then clog around the leader, then partition of the leader with the clients, then all heals; meanwhile early timeout of that node at installs, crash of that node at backlogs
  Repeat: raftsim run test/composed --seed 1 --rules --portable
  $ $mutant replay raftsim-failures | pick -o 'STILL FAILING' | uniq
  STILL FAILING
  [1]
  $ raftsim merge v.json | pick -o '^Faults: [a-z]*'
  Faults: crash
  [1]

## A Raft without a no-op gets a snapshot of a new term while its old leader is cut off (all)

That prelude is over after a second. These are its first seeds in which a client reaches the new leader in time.

  $ command -v go >/dev/null || exit 80
  $ slow; raftsim build-go ../tests/nodes/lab/raft -o lab 2>/dev/null
  $ for seed in 9 19 37 42; do
  >   raftsim run test/composed --seed $seed --portable --node ./lab --trace trace --json |
  >     pick -o ': isolation of the leader, then partition of the leader with the clients, then snapshot of all' >/dev/null
  >   pick -o '^\[ *0\..* writes .* snapshot up to [0-9]* of term [2-9]' <trace >/dev/null
  > done

## A lease that is measured by the time of day gives a stale read (all)

  $ slow; leasing='--node ../tests/python/leasing.py'
  $ DEFECT=lease_by_time_of_day raftsim run test/composed --portable --seed 11 $leasing -q 2>/dev/null | pick -o '^FAILED: [^(]* was violated'
  FAILED: Linearizability was violated
  [1]
  $ raftsim run test/composed --portable --seed 11 $leasing -q >/dev/null 2>&1

## Composed faults of clocks do not accuse a Raft with leases (all)

  $ raftsim sweep test/composed --portable --seeds 1..$(effort 400 1000) -q --set raft.lease_reads=true --set raft.check_quorum=true | tail -n 1
  PASSED: * runs (raftsim's built-in Raft) (glob)
