What follows from the rows of options: their values, and where they are passed on.

  $ scenario >good.json
  $ scenario '"expect": {"elections_at_most": 0}' >unmet.json

## Each duration is read as in a scenario

  $ raftsim run good.json --max-virtual-time 1500us | pick ^Repeat
  Repeat: raftsim run good.json --seed 1 --max-virtual-time 1500us
  [1]
  $ raftsim sweep good.json --seeds 1..2 --time 0.5m --max-wall-time 90.5s -q
  PASSED: 2 runs (raftsim's built-in Raft)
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
  PASSED: 2 runs (raftsim's built-in Raft)
  $ raftsim sweep good.json --seeds 1..2 --command ./worker -q --rules --guided -m 0x10000 \
  >   --max-virtual-time 1.5m --double-check 2 --max-alike 3 -f kept
  1 of the runs made twice and compared step by step
  PASSED: 2 runs (raftsim's built-in Raft)
  $ cat log
  run --json --seeds=1..2 --failures raftsim-failures -- good.json
  run --json --rules --max-steps=65536 --max-virtual-time=90000ms --double-check=2 --seeds=1..2 --guided --failures kept --max-alike=3 -- good.json

## Every command that runs a scenario obeys --rules (all)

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

## An option of another command is explained, and nothing is run

  $ refused raftsim test --seed 3
  raftsim: test has no option --seed
  --seed is an option of run, explain, view, shrink and hunt.
  To begin at another seed, use --start-from SEED. To repeat one run, use 'raftsim run FILE --seed N'.
  $ refused raftsim sweep good.json --runs 10
  raftsim: sweep has no option --runs
  --runs is an option of test, shrink and hunt.
  To make N runs, use --seeds 1..N.
  $ refused raftsim explain good.json --seeds 1..3
  raftsim: explain has no option --seeds
  --seeds is an option of run, sweep, measure and compare.
  For one seed, use --seed N.
  $ refused raftsim shrink good.json -t 10s
  raftsim: shrink has no option -t
  -t means --time TIME in test and sweep.
  $ refused raftsim --runs 5 test
  raftsim: write --runs after a command
  --runs is an option of test, shrink and hunt.

## That holds for every option of every command (all)

  $ commands=$(raftsim help --complete -- '' | cut -f1 | grep -v '^-')
  $ for command in $commands; do raftsim help --complete -- $command -- | cut -f1 >$command.options; done
  $ for command in $commands; do
  >   for option in $(sort -u *.options); do
  >     [[ $'\n'$(<$command.options) = *$'\n'$option* ]] && continue
  >     said=$(raftsim $command $option 2>&1)
  >     [[ $? = 2 && $'\n'$said = *$'\n'"$option is an option of"* ]] && echo 1 || echo "$command $option: $said"
  >   done
  > done | uniq
  1

## A spelling with two meanings is explained, and nothing is run

  $ refused raftsim run good.json --json out.json
  raftsim: in run, '--json' takes no argument, and 'out.json' is not an input
  --json takes FILE in test, sweep, measure, merge and hunt.
  To save the JSON, redirect it: --json > FILE
  $ echo '{}' >out.json; raftsim sweep good.json --seeds 1..1 --json report.json >/dev/null 2>&1
  $ for wrong in '--json report.json' --json=out.json '-j 2' -j2 '-t 10s'; do
  >   refused raftsim run good.json $wrong | sed -n 1,2p
  > done
  raftsim: in run, '--json' takes no argument, and 'report.json' is not an input
  --json takes FILE in test, sweep, measure, merge and hunt.
  raftsim: in run, '--json' takes no argument
  --json takes FILE in test, sweep, measure, merge and hunt.
  raftsim: in run, '-j' means --json and takes no argument, and '2' is not an input
  -j means --jobs N in test, sweep, shrink, measure, compare and hunt.
  raftsim: in run, '-j' means --json and takes no argument
  -j means --jobs N in test, sweep, shrink, measure, compare and hunt.
  raftsim: in run, '-t' means --trace and needs FILE, not '10s'
  -t means --time TIME in test and sweep.
  $ for wrong in 'good.json --json' '--json good.json' 'good.json --json -q' '-j good.json' 'good.json -t trace.txt'; do
  >   refused raftsim sweep --seeds 1..2 $wrong | sed -n 1p
  > done
  raftsim: in sweep, '--json' needs an argument: FILE
  raftsim: in sweep, '--json' needs FILE, not 'good.json'
  raftsim: in sweep, '--json' needs FILE, not '-q'
  raftsim: in sweep, '-j' means --jobs and needs N, not 'good.json'
  raftsim: in sweep, '-t' means --time and needs TIME, not 'trace.txt'
  $ refused raftsim test --json --runs 5
  raftsim: in test, '--json' needs FILE, not '--runs'
  --json takes no argument in run, explain, shrink, replay, check and check-history.
  To print the JSON, use --json -
  $ ls
  good.json
  out.json
  report.json
  unmet.json

The released meanings stay.

  $ raftsim check --json none.json good.json 2>/dev/null | members valid
  "valid":false
  "valid":true
  [2]
  $ cp good.json 2; raftsim run -j 2 good.json | members verdict
  "verdict":"as_expected"
  "verdict":"as_expected"
  $ scenario | raftsim run good.json --json - | members verdict
  "verdict":"as_expected"
  "verdict":"as_expected"
  $ raftsim run good.json -q -t ./10s && raftsim run good.json -q --trace 20s && raftsim run good.json -q -t 30 && ls ?0*
  1 of 1 scenario as expected (raftsim's built-in Raft)
  1 of 1 scenario as expected (raftsim's built-in Raft)
  1 of 1 scenario as expected (raftsim's built-in Raft)
  10s
  20s
  30

## A key of scenarios is not an option

  $ refused raftsim run good.json --nodes 5
  raftsim: run has no option --nodes
  nodes is a key of scenarios; use --set nodes=5
  To choose which Raft runs, use --node.
  $ for wrong in --duration=10s '--pre-vote false' '--network.drop 5%' --heartbeat-interval nodes=3 '--crash leader'; do
  >   refused raftsim run good.json $wrong | sed -n 2p
  > done
  duration is a key of scenarios; use --set duration=10s
  raft.pre_vote is a key of scenarios; use --set raft.pre_vote=false
  network.drop is a key of scenarios; use --set network.drop=5%
  raft.heartbeat_interval is a key of scenarios; use --set raft.heartbeat_interval=VALUE
  nodes is a key of scenarios; use --set nodes=3
  Faults are written in a scenario file; see 'raftsim help scenarios'.
  $ cp good.json nodes=3; raftsim run nodes=3 -q
  1 of 1 scenario as expected (raftsim's built-in Raft)

## A missing dash or letter is named

  $ refused raftsim run good.json -seed 3
  raftsim: write --seed, with two dashes
  $ refused raftsim run good.json --seed 1..3
  raftsim: --seed takes one seed; for a range, use --seeds 1..3
