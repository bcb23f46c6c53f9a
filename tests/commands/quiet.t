Quiet runs, and the event by which they crash a node at each sync. tests/search has the defects that they find.

## The library survives each combination, and keeps the rules (long)

  $ raftsim sweep test/quiet --seeds 1..10164 --rules -q | tail -n 1
  PASSED: 10164 runs (raftsim's built-in Raft)

## The node that has to lead does so, also if the others ignore candidates while they hear a leader (all)

  $ for loyal in false true; do
  >   for seed in 4 6 7 8; do
  >     raftsim run test/quiet --seed $seed --set raft.check_quorum=$loyal --set raft.pre_vote=$loyal --set expect.keeps_promises=false --trace - |
  >       pick -o '[0-9] +becomes leader' | tail -n 1
  >   done
  > done | uniq -c | squeeze
  8 3 becomes leader

## All required runs, and nearly all others, last until their scripts are over (all)

  $ raftsim run test/quiet --seeds 1..168 --json | python3 -c "
  > import json, sys
  > runs = [json.loads(line) for line in sys.stdin]
  > cut = {int(run['seed']) for run in runs for remark in run['remarks'] if '/faults/' in str(remark) and 'never happened' in remark['text']}
  > print(len(runs), len(cut) < 8, all(seed > 14 for seed in cut))"
  168 True True

## A fault waits for a sync, which is counted from the node's start

  $ crashes() {
  >   scenario '"nemeses": [{"when": {"syncing": 3, "number": '$1'}, "crash": "it", "for": "1ms"}]' >s.json
  >   raftsim run s.json --json | members crashes
  > }
  $ crashes 10; crashes 20; crashes 1000
  "crashes":4
  "crashes":2
  "crashes":0
  $ raftsim run s.json | unwrap | pick -o '\{"syncing.*never happened'
  {"syncing": 3, "number": 1000} never happened

## A file asks for only one kind of generated scenario

  $ echo '{"compose": true, "compose_quiet": true}' >both.json; refused raftsim check both.json
  both.json:1:13: /compose: true is not possible here; write true in a file with no other key than a description, and change its runs with --set
  both.json:1:36: /compose_quiet: true is not possible here; write true in a file with no other key than a description, and change its runs with --set
