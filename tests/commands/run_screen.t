`raftsim run` prints a failure on one screen, and the rest on request.

  $ forget='"faults": [{"at": "500ms", "crash": "all", "lost_writes": "200ms", "for": "10ms"}]'
  $ fits() { "$@" >out; fold -w 80 out | awk 'NR == 25 { print "too long" }'; pick -o '^FAILED[^(]*|^To [a-z]*' <out | xargs; }

## A failure has the violation, the verdict and two commands

  $ scenario "$forget" >s.json; raftsim run s.json
  s.json, seed 1 (raftsim's built-in library)
  
    Node 1 became leader without committed entry 26
    In step 327:
      Leader Completeness (paper, Figure 3) was violated at 0.758620 s: the disk
      of node 3, like 2 others, lost what it had reported as durable (at 0.500000
      s: entries 11 to 26), which Raft does not survive. After that, node 1 became
      leader of term 2 without entry 26 of term 1, which node 1 had committed in
      term 1; the log of node 1 has no entry 26 (its log ends at 10).
  
    --details prints the whole summary, and -v the trace too.
  
  FAILED: leader_completeness was violated (raftsim's built-in library)
  To reproduce it: raftsim run s.json --seed 1
  To explain it: raftsim explain s.json --seed 1
  [1]

## --details and -v print the rest

  $ scenario "$forget" >s.json
  $ raftsim run s.json --details 2>&1 | grep -v 'wall time' >details
  [1]
  $ pick -o '^hash|^violated|^The last steps|^In step' <details
  hash
  violated
  The last steps
  In step
  $ raftsim run s.json -v 2>trace | grep -v 'wall time' | diff - details
  [1]
  $ pick -c 'lost writes' <trace
  3

## Each kind of failure fits

  $ scenario "$forget"', "nodes": 31' >s.json; fits raftsim run s.json --failures saved
  FAILED: leader_completeness was violated To reproduce To explain
  $ scenario '"nodes": 31, "expect": {"progress_within": "1us"}' >s.json; fits raftsim run s.json
  FAILED: progress was violated To reproduce To explain
  $ fits raftsim run lease-beyond-drift --seed 2 --set expect=null
  FAILED: linearizability was violated To reproduce To explain
  $ scenario '"nodes": 31' >s.json; fits raftsim-unrepeatable run s.json --double-check 1
  FAILED: the run is not reproducible To reproduce
  $ pick '^In the .* run' <out
  In the first run:
  In the second run:

## A long list is cut off, and says so

  $ times() { for _ in $(seq "$1"); do echo "$2"; done | paste -sd,; }
  $ scenario "\"faults\": [$(times 30 '{"at": "500ms", "crash": 1}')]" >s.json
  $ fits raftsim run s.json --strict; pick 'more lines' <out
  FAILED: a part of the scenario tested nothing, or not what it seems to To reproduce
  ... and 14 more lines
  $ scenario "\"expect\": {\"during\": [$(times 12 '{"from": "0s", "until": "1s", "commits_at_least": 9999}')]}" >s.json
  $ fits raftsim run s.json; pick 'more lines' <out
  FAILED: an expectation was not met To reproduce To explain
  ... and 11 more lines
  $ raftsim run s.json --details | pick -c '^/expect'
  12
  [1]

## A pass names the properties that it did not fully check

  $ scenario >s.json
  $ raftsim run s.json --node ../build/tests/tick.so | sed -n '/properties were/,/^$/p'
    9 of 17 properties were checked and held; --details lists them.
    Never evaluated: leader_completeness.
    Not evaluated, because it does not show its commit index: monotonic_commit.
    Not evaluated, because it does not change its members: one_change_at_a_time.
    Not evaluated, because it does not show its members:
    configuration_matches_log.
    Not evaluated, because it does not take snapshots: snapshot_of_committed,
    snapshot_equals_replay.
    Held in part (for its log; raftsim drops repeated commands): exactly_once.
    Held in part (for its log; raftsim reads and answers): linearizability.
  
