The shipped scenarios on Rafts other than the built-in one, and the key "other_rafts".

  $ in_c() { # SCRIPT: builds the example in C, edited by sed
  >   rm -f my_*; raftsim init >/dev/null; sed -i "${1-}" my_raft.c
  >   cc -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so; node=./my.so
  > }
  $ in_python() {
  >   raftsim help example | sed "${1-}" >my_raft.py
  >   raftsim help example-node >my_node.py; node=my_node.py
  > }
  $ node=../build/tests/tick.so
  $ run() { raftsim run "$@" --node $node; }
  $ verdict() { run "$@" | unnamed | pick '^(FAILED|NOT TESTED|AS EXPECTED)'; }
  $ figures() { run figure-7 figure-8 --strict --json | members verdict truncation; }

## A scenario names what it needs, in every kind of report

  $ verdict transfer
  NOT TESTED: the scenario needs transfer, which this Raft lacks
  [1]
  $ verdict single-server-2015
  NOT TESTED: the scenario needs the built-in Raft
  [1]
  $ run transfer --json | pick -o '"verdict":"[a-z_]*"|"lacks":[^]]*]'
  "verdict":"not_tested"
  "lacks":["transfer"]
  [1]
  $ run single-server-2015 --json | members needs_builtin
  "needs_builtin":true
  [1]
  $ run ../scenarios/{first-election,single-server-2015}.json -q --junit report.xml | unnamed
  ../scenarios/single-server-2015.json: the scenario needs the built-in Raft
  1 of 2 scenarios as expected, 1 needs what this Raft lacks
  $ pick -o '<skipped[^>]*>' <report.xml
  <skipped message="the scenario needs the built-in Raft">
  $ run single-server-2015 --seeds 1..2 | tail -n 1 | unnamed
  UNDECIDED: no scenario could be tested
  [1]
  $ raftsim sweep single-server-2015 --seeds 1..10 -j 1 --node $node --junit report.xml 2>/dev/null | pick -o '[0-9]+ of 10 .*|clean.*|other_rafts.need.*'
  10 of 10 seeds safe, but NOT TESTED (1 to 10)
  other_rafts.need (line 88), in every seed: the scenario needs the built-in Raft, so only safety was checked
  [1]
  $ grep -c '<skipped' report.xml
  1
  $ raftsim explain single-server-2015 --node $node | pick 'Only safety'
  Only safety is checked: the scenario needs the built-in Raft.
  [1]
  $ verdict single-server-2015 --strict
  FAILED: a part of the scenario tested nothing, or not what it seems to (--strict)
  [1]

## The key changes nothing for the built-in Raft, and --set wins over it

  $ scenario '"expect": {"commits_at_least": 99999, "leader": "none"},
  >   "other_rafts": {"any_pace": true, "set": ["expect.leader=null"]}' >s.json
  $ unmet() { run s.json "$@" --json | pick -o '"unmet":[^]]*' | pick -o '"/expect/[a-z_]*"' | sort -u; }
  $ verdict s.json
  AS EXPECTED; 1 expectation not checked
  $ node=builtin unmet
  "/expect/commits_at_least"
  "/expect/leader"
  [1]
  $ unmet --set other_rafts=null
  "/expect/commits_at_least"
  "/expect/leader"
  [1]
  $ unmet --set expect.commits_at_least=99999
  "/expect/commits_at_least"
  [1]
  $ raftsim compare s.json --node builtin --node $node --seeds 1..1 -j 1 2>/dev/null | grep -c 'at least 99999'
  2

A setting that fits only the file as it is written gets a hint.

  $ refused run swarm-transfers --set expect.during.1.until=8s | tail -n 1
  raftsim: the key "other_rafts" has changed the scenario for this Raft; to change it as it is written, add --set other_rafts=null

Even at any pace, commands have to be committed.

  $ unmet --set workload.clients=0
  "/expect/commits_at_least"
  [1]

## Mistakes in the key are named

  $ mistake() { scenario "\"other_rafts\": $1" >s.json; refused run s.json; }
  $ mistake '{"need": ["prevote"]}' | pick -o '/other_rafts/need/0'
  /other_rafts/need/0
  $ mistake '{"set": [3]}' | pick -o '/other_rafts/set/0'
  /other_rafts/set/0
  $ mistake '{"set": ["nodes=3", "node_cuont"]}' | pick -o '/other_rafts/set/1'
  /other_rafts/set/1
  $ mistake '{"set": ["faults.7.at=1s"]}'
  raftsim: s.json: /other_rafts/set does not fit the scenario; 'raftsim check' with these values of --set says why
  $ mistake '{"need": ["builtin"], "otherwise": "none"}' | pick -o 'no shipped scenario.*'
  no shipped scenario is named "none"

## An unmet need does not excuse a violation (all)

  $ in_c 's/2 . count >/2 * count + 2 >/'
  $ verdict isolated-node
  FAILED: Durable before Acknowledged was violated
  [1]
  $ verdict deaf-leader-stays
  FAILED: Durable before Acknowledged was violated
  [1]

## No shipped scenario fails the example in C (all)

  $ slow
  $ in_c
  $ run ../scenarios -q | tail -n 1
  48 of 130 scenarios as expected, 82 need what this Raft lacks (--node ./my.so)

## The figures of the paper overwrite entries, and Figure 8 finds its defect (all)

  $ in_c; figures
  "verdict":"as_expected"
  "truncation":4
  "verdict":"as_expected"
  "truncation":3
  $ in_c 's/raft->log.index..term == raft->term/true/'; verdict figure-8
  FAILED: Leader Completeness was violated
  [1]
  $ in_python; figures
  "verdict":"as_expected"
  "truncation":4
  "verdict":"as_expected"
  "truncation":3
  $ in_python 's/ and self.term_at(index) == self.term//'; verdict figure-8
  FAILED: Leader Completeness was violated
  [1]

## The example in Python passes a scenario of each kind (all)

  $ slow
  $ in_python
  $ run first-election leader-crash no-majority nodes-{1,4} vote-{kept,lost} torn-entry disk-full hung-disk transfer lying-disks -q 2>/dev/null | tail -n 1
  10 of 12 scenarios as expected, 2 need what this Raft lacks (--node my_node.py)

A vote is really lost, or kept, as with the built-in Raft.

  $ run vote-{kept,lost} --set other_rafts=null --set disk.loses_unsynced=true -q
  2 of 2 scenarios as expected (--node my_node.py)
