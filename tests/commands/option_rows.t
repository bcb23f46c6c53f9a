What follows from the rows of options: their values, and where they are passed on.

  $ scenario >good.json
  $ scenario '"expect": {"elections_at_most": 0}' >unmet.json

## Each duration is read as in a scenario

  $ raftsim run good.json --max-virtual-time 1500us | pick reproduce
  To reproduce it: raftsim run good.json --seed 1 --max-virtual-time 1500us
  [1]
  $ raftsim sweep good.json --seeds 1..2 --time 0.5m --max-wall-time 90.5s -q
  2 of 2 runs as expected (raftsim's built-in library)
  $ raftsim shrink unmet.json --time 0.5m -o small.json 2>/dev/null
  $ raftsim run good.json --max-virtual-time 1.5us
  raftsim: --max-virtual-time '1.5us': expected a duration such as 500ms, 1.5s, 5m or 1h, above 0
  Try 'raftsim help run'.
  [2]
  $ raftsim sweep good.json --seeds 1..2 --max-memory 1KiB
  raftsim: --max-memory '1KiB': expected a size such as 512MiB or 2GiB, 1MiB at least
  Try 'raftsim help sweep'.
  [2]

## A wrong value is answered with what to write

  $ raftsim run good.json --seeds 9..3
  raftsim: --seeds '9..3': the first seed is above the last; write 3..9
  Try 'raftsim help run'.
  [2]
  $ raftsim explain good.json --format jsn
  raftsim: --format 'jsn': expected text, json or mermaid; did you mean 'json'?
  Try 'raftsim help explain'.
  [2]
  $ raftsim sweep good.json --seeds 1..2 --max-steps 0
  raftsim: --max-steps '0': expected a number from 1, because runs without a step test nothing
  [2]
  $ raftsim help --table run
  raftsim: the page 'run' has no table; leave --table out
  [2]

## Workers get the request, and nothing that is only for the sweep

  $ printf '#!/bin/sh\necho "$*" >>log; exec raftsim "$@"\n' >worker; chmod +x worker
  $ raftsim sweep good.json --seeds 1..2 --command ./worker -q --strict --max-alike 10 --node builtin
  2 of 2 runs as expected (raftsim's built-in library)
  $ raftsim sweep good.json --seeds 1..2 --command ./worker -q --rules --guided -m 0x10000 \
  >   --max-virtual-time 1.5m --double-check 2 --max-alike 3 -f kept
  2 of 2 runs as expected (raftsim's built-in library)
  1 of them run twice and compared step by step
  $ cat log
  run --json --seeds=1..2 --failures raftsim-failures -- good.json
  run --json --rules --max-steps=65536 --max-virtual-time=90000ms --double-check=2 --seeds=1..2 --guided --failures kept --max-alike=3 -- good.json

## Every command that runs a scenario obeys --rules (long)

The followers of this Raft commit one entry too early, which does no harm without faults.

  $ raftsim help template | sed 's/min(m\["commit"\], match)/min(m["commit"] + 1, match)/' >early.py
  $ node="$(python3 -c 'import sys; print(sys.executable)') early.py"
  $ verdict() { grep -o '"verdict":"[a-z_]*"'; }
  $ raftsim run good.json --node "$node" --json | verdict
  "verdict":"as_expected"
  $ raftsim run good.json --node "$node" --rules --failures f --json | verdict
  "verdict":"unexpected"
  [1]
  $ raftsim replay f/good-1.json | pick FAILING | unnamed
  STILL FAILING in the same way
  [1]
  $ raftsim explain good.json --node "$node" --json | verdict
  "verdict":"as_expected"
  [1]
  $ raftsim explain good.json --node "$node" --rules --json | verdict
  "verdict":"unexpected"
  [1]
  $ raftsim compare good.json --node "$node" --seeds 1..1 | squeeze | grep -c '^good.json as expected'
  1
  $ raftsim compare good.json --node "$node" --seeds 1..1 --rules -o table.md | squeeze | grep -c '^good.json as expected'
  0
  [1]
  $ grep -o 'raftsim compare --rules' table.md
  raftsim compare --rules

A control that refuses its work ends `shrink` as soon as it has a failure to work on.

  $ printf '#!/bin/sh\ncat >asked; exit 2\n' >control; chmod +x control
  $ raftsim shrink good.json --node "$node" --control ./control --time 10m 2>&1 | unnamed
  raftsim: good.json: there is nothing to shrink, because the run ended as expected
  [2]
  $ raftsim shrink good.json --node "$node" --control ./control --time 10m --rules
  raftsim: --control ./control: it cannot run this scenario
  [2]
  $ grep -o '"keeps_rules":true' asked
  "keeps_rules":true

## A saved failure says itself what is expected

  $ raftsim run unmet.json --failures f >/dev/null
  [1]
  $ raftsim shrink f/unmet-1.json --rules
  raftsim: f/unmet-1.json is a saved failure, which already holds the seed, what was left out and what was expected; leave --rules out
  [2]
  $ raftsim explain f/unmet-1.json --seed 2
  raftsim: f/unmet-1.json is a saved failure, which already holds the seed, what was left out and what was expected; leave --seed out
  [2]

## Completions follow from the rows

  $ raftsim help --complete -- explain --format m | cut -f 1
  mermaid
  $ raftsim help --complete -- view -o ''
  <file>
  $ raftsim help --complete -- shrink --rul | cut -f 1
  --rules

## The command that reproduces a failure has each option that can change its end

  $ raftsim run good.json --seeds 1..3 --rules --max-virtual-time 1.5ms | pick reproduce
  To reproduce the first failure: raftsim run good.json --seed 1 --rules --max-virtual-time 1500us
  [1]

## The table of options names the commands that take each

  $ raftsim help --table | pick '^. .--allow' | cut -d '|' -f 2,3
   `--allow CHECK` | test, run, sweep 
