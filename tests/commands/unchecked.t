What was asked for is evaluated, or the result names it. test_accounts.py draws further cases.

  $ build() { # SCRIPT: builds the example in C, edited by sed
  >   raftsim init >out; sed -i "$1" my_*.c; cc -g -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  > }

## A pass lists each expectation, and says what progress_within has not limited

  $ scenario '"faults": [{"at": "300ms", "crash": [1, 2], "for": "600ms"}], "expect": {"progress_within": "1s", "elections_at_most": 9}' >s.json
  $ raftsim run s.json | unwrap | pick -o 'elections_at_most 9: [0-9] elections?|it does not limit the [0-9.]* s with faults|AS EXPECTED.'
  elections_at_most 9: * election* (glob)
  it does not limit the 0.600 s with faults
  AS EXPECTED

## An expectation that --portable drops is named, and fails --strict

  $ scenario '"expect": {"elections_at_most": 0}' >s.json
  $ raftsim run s.json --portable | pick -o 'elections_at_most.*|^AS.*checked'
  elections_at_most: not checked, because --portable drops it
  AS EXPECTED; 1 expectation not checked
  $ raftsim run s.json --portable --strict | pick -o '^FAILED'
  FAILED
  [1]
  $ raftsim sweep s.json --portable --seeds 1..2 2>&1 | pick 'elections_at_most'
  s.json: /expect/elections_at_most was not checked in 2 runs, because --portable drops it

## A command that has tested no scenario is undecided

  $ build ''
  $ raftsim run transfer snapshot-install -q --node ./my.so | pick -o '^UNDECIDED.*tested'
  UNDECIDED: no scenario could be tested
  [1]
  $ raftsim sweep transfer --seeds 1..2 --node ./my.so --json r.json 2>&1 | pick -o '^UNDECIDED'
  UNDECIDED
  [1]
  $ raftsim merge r.json | pick -o '^UNDECIDED'
  UNDECIDED
  [1]
  $ raftsim run transfer first-election -q --node ./my.so | pick -o '^1 of 2 scenarios as expected'
  1 of 2 scenarios as expected

## So is a test whose runs all end at a waived check (all)

  $ build 's/^    raft_receive(/    sim_adapter_stop(node, "no");\n&/'
  $ raftsim test --runs required --no-shrink --node ./my.so --allow contract.stopped_without_write_error 2>&1 | unwrap | pick -o 'got past the checks that --allow waives|UNDECIDED'
  got past the checks that --allow waives
  UNDECIDED
  [1]

## The reason for a stop stays text

  $ build 's/^    raft_timeout(/    sim_adapter_stop(node, "\\033[31mred\\n::error::boom");\n&/'
  $ raftsim run first-election --node ./my.so | pick -o '^FAILED: .*boom'
  FAILED: node ? stops by itself: ?[31mred?::error::boom (glob)
  [3]

## A hang that is excused does not end its batch (long)

  $ build 's/^    drop_entries(raft, index);/while (index + 40 <= *(volatile uint64_t *)\&raft->last_index) {}\n&/'
  $ RAFTSIM_STEP_SECONDS=1 raftsim test --runs 405 --no-shrink --node ./my.so --against ./my.so 2>err | pick -o '^PASSED: [0-9]* runs; 1 old cause'
  PASSED: 405 runs; 1 old cause
