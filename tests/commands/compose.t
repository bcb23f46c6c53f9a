A file with "compose" is another scenario for each seed.

  $ runs() { raftsim run test/composed --json "$@" | members description hash; }

## A seed has the same run alone and among others

  $ for seed in 3 4 5; do runs --seed $seed; done >alone
  $ runs --seeds 3..5 | cmp - alone; sort -u alone | wc -l
  6

## The library survives the composed faults, and keeps the rules (all)

  $ raftsim sweep test/composed --seeds 1..2000 --rules -q
  2000 of 2000 runs as expected (raftsim's built-in library)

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
  $ raftsim run small.json $node -q | pick -o '^FAILED: [a-z_]*'
  FAILED: exactly_once
  [1]

## --set changes each composed scenario, and other keys in the file are refused

  $ raftsim run test/composed --seeds 1..8 --set nodes=7 --json | members nodes | uniq -c | squeeze
  8 "nodes":7
  $ echo '{"compose": true, "nodes": 5}' >mixed.json; refused raftsim check mixed.json
  mixed.json:1:13: /compose: true is not possible here; write true in a file with no other key than a description, and change its runs with --set
  $ echo '{"compose": true}' | refused raftsim run - --seeds 1..2
  standard input:1:13: /compose: true is not possible here; write true in a file with no other key than a description, and change its runs with --set
  $ echo '{"compose": false}' | raftsim run - -q
  1 of 1 scenario as expected (raftsim's built-in library)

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
