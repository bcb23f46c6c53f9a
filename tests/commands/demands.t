A command passes only if it has evaluated each expectation and each feature that the user has asked for.
`verdict` prints the first word of the verdict and the exit code. The example in C has no optional feature.

  $ build() { # SCRIPT: builds the example in C, edited by sed
  >   rm -f my_*; raftsim init >out; sed -i "$1" my_*.c; cc -g -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  > }
  $ verdict() {
  >   raftsim "$@" >out 2>&1; code=$?
  >   echo "$(pick -o '^(AS EXPECTED|ALLOWED|PASSED|SHARD PASSED|FAILED|UNDECIDED|NOT TESTED)' <out | sed -n 1p) $code"
  > }
  $ with() { scenario "$1" >s.json; shift; verdict run s.json "$@"; }

## An expectation that cannot be evaluated is undecided

  $ with '"expect": {"no_leaks": true}'
  UNDECIDED 1
  $ with '"expect": {"despite_faults": true}' --strict
  UNDECIDED 1
  $ with '"expect": {"settles": true, "progress_within": "never"}'
  UNDECIDED 1
  $ with '"expect": {"keeps_promises": true, "progress_within": "never"}'
  UNDECIDED 1
  $ with '"network": {"drop": "1%"}, "expect": {"loses_no_request": true}'
  UNDECIDED 1
  $ with '"workload": {"stop": "500ms"}, "expect": {"during": [{"from": "900ms", "answered_within": "1s"}]}'
  UNDECIDED 1
  $ with '"faults": [{"when": {"term_reached": 9}, "optional": true, "read": {"to": 1, "key": "k", "expect_value": ""}}]'
  UNDECIDED 1

## Each report says so, and another scenario does not make up for it

  $ scenario '"expect": {"no_leaks": true}' >s.json
  $ raftsim run s.json first-election -q --node builtin --junit r.xml
  s.json: expect.no_leaks (line 1): not checked, because only a program has descriptors and threads
  1 of 2 scenarios as expected, 1 with an unchecked expectation (raftsim's built-in Raft)
  UNDECIDED: a scenario asks for what was not evaluated (raftsim's built-in Raft)
  [1]
  $ pick -o 'skipped message="[^"]*"|type="undecided"' <r.xml
  skipped message="an expectation could not be checked"
  type="undecided"
  $ raftsim run s.json --json | members verdict exit_code
  "verdict":"not_evaluated"
  "exit_code":1
  [1]
  $ verdict sweep s.json first-election --seeds 1..2 -j 1
  UNDECIDED 1
  $ verdict measure s.json --seeds 1..2 -j 1
  UNDECIDED 1

## Only what the user has stated counts

  $ with '"expect": {"no_leaks": true}' --portable
  UNDECIDED 1
  $ with '"expect": {"elections_at_most": 0, "progress_within": "never"}' --portable
  AS EXPECTED 0
  $ with '"shrunk_with": "./my.so", "expect": {"no_leaks": true}'
  AS EXPECTED 0
  $ verdict run test/bursts --set network.drop=1%
  AS EXPECTED 0
  $ verdict run first-election --set expect.no_leaks=true
  UNDECIDED 1

## An expected violation excuses no expectation that it has cut short

  $ cp ../scenarios/old-disk.json s.json
  $ verdict run s.json --set expect.commits_at_least=1 --set expect.keeps_promises=true
  AS EXPECTED 0
  $ verdict run s.json --set expect.commits_at_least=1000000
  UNDECIDED 1

## One seed that evaluates an expectation is enough, in whichever shard

  $ scenario '"network": {"drop": {"one_of": ["0%", "1%"]}}, "expect": {"loses_no_request": true}' >s.json
  $ verdict sweep s.json --seeds 1..8 -j 1; pick -o 'not checked in [1-7] runs' <out
  PASSED 0
  not checked in 4 runs
  $ raftsim run s.json --seeds 1..8 >out
  $ verdict run s.json --seeds 1..2 --set network.drop=1%
  UNDECIDED 1
  $ for i in 1 2; do verdict sweep s.json --seeds 1..50 -j 1 --set network.drop=1% --shard $i/2 --json $i.json; done
  SHARD PASSED 0
  SHARD PASSED 0
  $ verdict merge 1.json 2.json
  UNDECIDED 1

## A scenario that asks for a feature which the Raft lacks is not tested (all)

  $ build ''
  $ while read -r keys; do with "$keys" --node ./my.so; done <<'END' | uniq -c | squeeze
  > "nodes": 4, "members": [1, 2, 3]
  > "snapshots": {"every": 20}
  > "raft": {"lease_reads": true}
  > "pre_vote": true
  > "raft": {"by_node": [{"nodes": 2, "check_quorum": true}]}
  > "workload": {"sessions": {"one_of": [true, true]}}
  > "faults": [{"at": "500ms", "transfer": "any"}]
  > "nemeses": [{"every": "300ms", "compact": "all"}]
  > "expect": {"snapshots_at_least": 1}
  > END
  9 NOT TESTED 1
  $ scenario '"snapshots": {"every": 20}' >s.json
  $ verdict run s.json first-election -q --node ./my.so
  UNDECIDED 1
  $ verdict sweep s.json first-election --seeds 1..2 -j 1 --node ./my.so --junit r.xml; pick -o 'skipped message="[^"]*"' <r.xml
  UNDECIDED 1
  skipped message="the scenario needs snapshots, which this Raft lacks"
  $ verdict run leader-crash --set snapshots.every=20 --node ./my.so
  NOT TESTED 1

It may do without a default, an optional step, and the keys of a shipped scenario.

  $ verdict run s.json --node ./my.so --portable
  AS EXPECTED 0
  $ with '"members": [1, 2, 3], "faults": [{"at": "500ms", "transfer": "any", "optional": true}]' --node ./my.so
  AS EXPECTED 0
  $ verdict run test/snapshots --node ./my.so --set seed=2
  AS EXPECTED 0

## A violation still fails such a scenario, and shrink drops the key (all)

  $ build 's/is_majority(raft, copies)/copies > 0/'
  $ with '"snapshots": {"every": 20}, "raft": {"pre_vote": true}' --node ./my.so
  FAILED 1
  $ raftsim shrink s.json --node ./my.so -j 1 -o small.json >out 2>&1; grep -c 'snapshots\|"pre_vote": true' small.json
  0
  [1]

## A write that the Raft cannot make is not replaced by another

  $ for way in delete append; do
  >   with '"faults": [{"at": "500ms", "propose": {"to": 1, "key": "k", "as": "'$way'"}},
  >     {"at": "800ms", "read": {"to": 1, "key": "k", "expect_value": ""}}]'; pick propose.as <out
  > done
  NOT TESTED 1
  fault 1, propose.as (line 1): the scenario needs deletes, which this Raft lacks
  NOT TESTED 1
  fault 1, propose.as (line 1): the scenario needs appends, which this Raft lacks

## A wait counts until its answer, unless a window cuts it

  $ waits() {
  >   scenario '"faults": [{"at": "900ms", "crash": "all"}], "workload": {"start": "500ms"}, "expect": {'"$1"'}' |
  >     raftsim run - | pick answered_within | sed -E 's/[0-9.]+ m?s/T/g; s/ standard input.*//'
  > }
  $ waits '"answered_within": "200ms"'
  answered_within T T MISSED
  [1]
  $ waits '"answered_within": "2s"'
  answered_within T T met
  $ waits '"during": [{"from": "800ms", "answered_within": "200ms"}]'
  answered_within T T MISSED
  [1]
  $ waits '"during": [{"until": "1s", "answered_within": "200ms"}]'
  answered_within T at least T met
  $ waits '"answered_within": "2s", "progress_within": "never"'
  answered_within T at least T MISSED
  [1]

## A write that was not committed is missed, but gets its client's timeout

  $ writes() { # TIME KEYS: the majority is down from 500 ms on
  >   with '"expect": {"progress_within": "never"}, "faults": [{"at": "500ms", "crash": [2, 3]},
  >     {"at": "'$1'", "propose": {"to": 1, "key": "k", '"$2"'}}]'
  > }
  $ writes 999ms '"expect_committed": true'
  FAILED 1
  $ writes 600ms '"client": 1, "expect_committed": true'
  FAILED 1
  $ writes 600ms '"client": 1, "expect_committed": false'
  UNDECIDED 1
  $ with '"expect": {"progress_within": "never"}, "faults": [{"at": "999ms", "propose": {"to": 1, "key": "k", "expect_committed": true}}]'
  AS EXPECTED 0

## A named client gives up a request with "once" too

  $ with '"faults": [{"at": "500ms", "crash": [2, 3], "for": "400ms"},
  >   {"at": "600ms", "propose": {"to": 2, "key": "k", "client": 1, "once": true, "expect_committed": false}},
  >   {"at": "999ms", "heal": "all"}]'
  AS EXPECTED 0
  $ with '"faults": [{"at": "500ms", "propose": {"to": "leader", "key": "k", "value": "a", "client": 1, "once": true}},
  >   {"at": "600ms", "propose": {"to": 1, "key": "k", "value": "b", "client": 1, "compare": true}},
  >   {"at": "700ms", "propose": {"to": "leader", "key": "k", "value": "c", "client": 1, "once": true, "compare": true}},
  >   {"at": "900ms", "read": {"to": 1, "key": "k", "expect_value": "c"}}]'
  AS EXPECTED 0

## Busy clients do not turn off the check for lost requests (all)

  $ raftsim help example-node >my_node.py
  $ drops() { # WHEN
  >   raftsim help example | sed "s/^            self.append(command)/            if $1:\n                return\n&/" >my_raft.py
  >   PYTHONDONTWRITEBYTECODE=1 raftsim run test/bursts --portable --node my_node.py --set duration=1500ms | pick -o '^loses_no_request (met|MISSED|not checked)'
  > }
  $ drops False
  loses_no_request met
  $ drops 'len(self.log) > self.commit_index'
  loses_no_request MISSED
  [1]
  $ drops 'len(self.log) > 5'
  loses_no_request MISSED
  [1]

## Writes that wait behind a backlog are not lost, although reads overtake them (all)

  $ echo '{"duration": "6s", "disk": {"fsync": "100ms"}, "network": {"delay": "5ms"}, "expect": {"loses_no_request": true},
  >   "raft": {"max_entries_per_message": 1, "lease_reads": true, "election_timeout": ["300ms", "600ms"]},
  >   "workload": {"clients": 100, "timeout": "100ms", "operations": {"set": 1, "read_lease": 1}}}' >s.json
  $ verdict run s.json
  UNDECIDED 1

## A setting counts in a composed scenario and in a test, and so does the user's own need (all)

  $ build ''; verdict sweep test/composed --portable --seeds 1..2 --node ./my.so --set expect.no_leaks=true
  UNDECIDED 1
  $ refused raftsim test --runs 1 --node ./my.so --set snapshots.every=10
  raftsim: --set: /snapshots needs a feature that this Raft lacks; declare it, or leave out that setting
  $ scenario '"other_rafts": {"need": ["snapshots"]}' >needs.json; scenario >plain.json
  $ raftsim run needs.json plain.json -q --node ./my.so >out
  [1]
  $ scenario '"expect": {"no_leaks": true}' >leaks.json
  $ raftsim compare leaks.json --seeds 1..1 --node builtin --node ./my.so | pick '^leaks' | squeeze | sed -n 1p
  leaks.json not tested not tested
