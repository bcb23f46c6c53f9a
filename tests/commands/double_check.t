--double-check of `raftsim run` and `raftsim sweep`. The runs of raftsim-unrepeatable
are not reproducible.

  $ . ../tests/commands/sweeps.sh

## It runs seeds twice

  $ run() { raftsim run good.json "$@"; }
  $ run --seed 7 --double-check 1 | pick twice
  double check run twice, identical in every step
  $ run --seed 7 --double-check 7 | pick twice
  double check run twice, identical in every step
  $ run --seed 8 --double-check 7 | grep -c twice
  0
  [1]
  $ run --seeds 1..30 --double-check 7 2>/dev/null
  30 of 30 runs as expected (raftsim's built-in Raft)
  4 of them run twice and compared step by step
  $ run --seeds 13..15 --double-check 7 --json | members double_checked
  "double_checked":false
  "double_checked":true
  "double_checked":false
  $ refused run --double-check 0
  raftsim: --double-check '0': expected a number from 1 to 18446744073709551615, decimal or 0x hexadecimal
  $ refused raftsim sweep good.json --seeds 1..2 --double-check x
  raftsim: --double-check 'x': expected a number from 1 to 18446744073709551615, decimal or 0x hexadecimal
  $ raftsim help run | pick -o -e '--double-check N$' | uniq
  --double-check N

All else is as it was.

  $ run --seed 7 --trace a | grep hash >x
  $ run --seed 7 --trace b --double-check 1 | grep hash >y
  $ cmp a b && cmp x y

## It tells the step that differs

  $ run() { raftsim-unrepeatable run good.json "$@"; }
  $ run --double-check 1 |
  > pick -o '^The first step that differs is step |^In the .* run:$|lines do not show|^FAILED.*|^Repeat.*'
  The first step that differs is step
  In the first run:
  In the second run:
  lines do not show
  Repeat: raftsim-unrepeatable run good.json --seed 1 --double-check 1
  FAILED: the run is not reproducible (raftsim's built-in Raft)
  [3]
  $ run --seeds 1..3 --double-check 2 | pick -o '.*not reproducible.* differed in '
  good.json, seed 2: not reproducible: run twice, it differed in
  [3]
  $ run --double-check 1 --json | pick -o '"verdict":"[a-z_]*"|"parts":[^]]*]|"story":\["\['
  "verdict":"not_repeatable"
  "parts":["outputs"]
  "story":["[
  "story":["[
  [3]

A saved failure of it is replayed twice as well.

  $ run --double-check 1 --failures d >/dev/null
  [3]
  $ raftsim-unrepeatable replay d/good-1.json | pick -A 1 'STILL FAILING'
  STILL FAILING in the same way (raftsim's built-in Raft)
  The failure was a run that was not reproducible, so it was run twice from its
  [3]
  $ raftsim replay d/good-1.json --search 2 | pick -A 1 UNDECIDED
  UNDECIDED: the run may have taken another way (raftsim's built-in Raft)
  The failure was a run that was not reproducible, so it was run twice from its

## It is a part of a sweep (all)

  $ sixty() { sweep good.json --seeds 1..60 "$@"; }
  $ sixty --double-check 20 | pick 'made twice|^PASSED'
  3 of the runs made twice and compared step by step
  PASSED: 60 runs (raftsim's built-in Raft)
  $ wrong() { sixty --command ../build/tests/raftsim-unrepeatable --double-check 20 "$@"; }
  $ wrong | pick -o '.*not reproducible.* differed in | run good.json --seed .*'
  good.json, seed 20: not reproducible: run twice, it differed in
  good.json, seed 40: not reproducible: run twice, it differed in
  good.json, seed 60: not reproducible: run twice, it differed in
  run good.json --seed 20 --double-check 1
  [3]
  $ wrong --json - | members double_check
  "double_check":"20"
  [3]
  $ wrong --junit - | grep -c '^In the second run:'
  3
  [3]

The report is the same whatever the number of workers, and from shards.

  $ for j in 1 3; do sixty --double-check 7 -j $j --json r$j >/dev/null; done; cmp r1 r3
  $ for i in 1 2; do sixty --double-check 7 --shard $i/2 --json s$i >/dev/null; done
  $ raftsim merge s1 s2 --json both >/dev/null; cmp r1 both
  $ for i in 1 2; do sixty --double-check $i --shard $i/2 --json s$i >/dev/null; done
  $ refused raftsim merge s1 s2
  raftsim: s2: it ran other seeds twice (--double-check) than the other reports
