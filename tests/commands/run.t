`raftsim run` with one scenario: its summary, its seeds, its trace and its exit code.

  $ good() { scenario | raftsim run - "$@"; }
  $ unmet() { scenario '"expect": {"commits_at_least": 1000000}' | raftsim run - "$@"; }

No cluster recovers within a microsecond, so this one violates Progress.

  $ violated() { scenario '"expect": {"progress_within": "1us"}' | raftsim run - "$@"; }

Two nemeses, each of which acts in any seed.

  $ harassed() {
  >   scenario '"nemeses": [{"every": "100ms", "crash": "a node", "for": "20ms"},
  >     {"every": "100ms", "pause": "a node", "for": "20ms"}]' | raftsim run - --seed 4 "$@"
  > }

## Seeds have 64 bits

  $ good --seed 0 | pick ', seed'
  standard input, seed 0 (raftsim's built-in Raft)
  $ good --seed 18446744073709551615 | pick ', seed'
  standard input, seed 18446744073709551615 (raftsim's built-in Raft)
  $ good --seed 0xFFFFffffFFFFffff | pick ', seed'
  standard input, seed 18446744073709551615 (raftsim's built-in Raft)
  $ for seed in 18446744073709551616 0x10000000000000000 -1 ' 1' 1e3 0x ''; do
  >   refused good --seed "$seed"
  > done
  raftsim: --seed '18446744073709551616': expected a number from 0 to 18446744073709551615, decimal or 0x hexadecimal
  raftsim: --seed '0x10000000000000000': expected a number from 0 to 18446744073709551615, decimal or 0x hexadecimal
  raftsim: --seed '-1': expected a number from 0 to 18446744073709551615, decimal or 0x hexadecimal
  raftsim: --seed ' 1': expected a number from 0 to 18446744073709551615, decimal or 0x hexadecimal
  raftsim: --seed '1e3': expected a number from 0 to 18446744073709551615, decimal or 0x hexadecimal
  raftsim: --seed '0x': expected a number from 0 to 18446744073709551615, decimal or 0x hexadecimal
  raftsim: --seed '': expected a number from 0 to 18446744073709551615, decimal or 0x hexadecimal

## The summary tells how it went

  $ good --details | pick -o 'AS EXPECTED|compared$|^history| of [0-9]+ points reached$'
  history
  of \d+ points reached (re)
  compared
  AS EXPECTED
  $ good --situations | grep -c '^      snapshot_made  '
  1
  $ good --situations | pick mail_after_cut
  mail_after_cut never
  $ good --no-checks --details | pick -o 'CHECKS WERE OFF|^history'
  CHECKS WERE OFF
  $ unmet --seed 9 | pick -o '^commits_at_least|^FAILED.*|^(Repeat|Next).*'
  commits_at_least
  Repeat, with the same input: raftsim run - --seed 9
  Next, with the same input: raftsim explain - --seed 9
  FAILED: 1 of 2 expectations was missed (raftsim's built-in Raft)
  [1]
  $ violated --details | pick '^(The last steps|FAILED|Repeat|Next)'
  The last steps before the failure:
  Repeat, with the same input: raftsim run - --seed 1
  Next, with the same input: raftsim explain - --seed 1
  FAILED: Progress was violated (raftsim's built-in Raft)
  [1]

## A run that is stopped at a limit is undecided

  $ good --max-steps 10 | pick UNDECIDED
  UNDECIDED: stopped by --max-steps (raftsim's built-in Raft)
  [1]
  $ good --max-virtual-time 500ms | pick '^(UNDECIDED|Repeat)'
  Repeat, with the same input: raftsim run - --seed 1 --max-virtual-time 500ms
  UNDECIDED: stopped by --max-virtual-time (raftsim's built-in Raft)
  [1]
  $ good --max-virtual-time 500ms --json | members verdict
  "verdict":"time_limit"
  [1]
  $ good --max-virtual-time 1h | pick 'AS EXPECTED'
  AS EXPECTED (raftsim's built-in Raft)
  $ refused good --max-virtual-time 0s
  raftsim: --max-virtual-time '0s': expected a duration such as 500ms, 1.5s, 5m or 1h, above 0

## JSON is one line with exact numbers

  $ good --json | wc -l
  1
  $ good --json --seed 18446744073709551615 | members seed verdict
  "seed":"18446744073709551615"
  "verdict":"as_expected"
  $ good --json | pick -o '"situations":\{"split_vote":0,'
  "situations":{"split_vote":0,
  $ good --json --no-checks | members append_repeated
  "append_repeated":0
  $ unmet --json | pick -o '"unmet":[^]]*' | members pointer
  "pointer":"/expect/commits_at_least"
  [1]
  $ violated --json | pick -o '"property":"progress"|"last_steps":\["'
  "property":"progress"
  "last_steps":["
  [1]

## A line of JSON is one write (all)

Several commands may write their lines to one file: none may be torn, however long it
is. On this kind of socket, each write is a message.

  $ writes() { python3 -c '
  > import socket, subprocess, sys
  > ours, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
  > child = subprocess.Popen(sys.argv[1:], stdout=theirs)
  > theirs.close()
  > print(len(list(iter(lambda: ours.recv(1 << 20), b""))))
  > child.wait()' "$@"; }
  $ scenario '"expect": {"progress_within": "1us"}' | writes raftsim run - --json
  1
  $ printf '{"description": "%020000d", "duration": "1s"}' 0 | writes raftsim run - --json
  1
  $ writes raftsim run ../scenarios/swarm.json --seeds 1..20 --json
  20

## It runs a range of seeds

  $ good --seeds 3..5 2>/dev/null
  3 of 3 runs as expected (raftsim's built-in Raft)
  $ good --seeds 3..5 --json | members seed
  "seed":"3"
  "seed":"4"
  "seed":"5"
  $ good --seeds 3..5 --json | wc -l
  3
  $ unmet --seeds 3..5 | pick -o '^standard input, seed .*expected at least|.* as expected|To reproduce.*'
  standard input, seed 3: expect.commits_at_least (line 1): expected at least
  standard input, seed 4: expect.commits_at_least (line 1): expected at least
  standard input, seed 5: expect.commits_at_least (line 1): expected at least
  0 of 3 runs as expected
  To reproduce the first failure with the same input: raftsim run - --seed 3
  [1]
  $ violated --seeds 3..5 | pick -o 'seed 5: Progress was violated in step '
  seed 5: Progress was violated in step
  [1]
  $ good --seeds 3..5 --max-steps 10 | pick 'seed 4:'
  standard input, seed 4: undecided, stopped by --max-steps
  [1]
  $ good --seeds 0x10..0x11 --json | members seed
  "seed":"16"
  "seed":"17"
  $ good --seeds 18446744073709551614..18446744073709551615 2>/dev/null
  2 of 2 runs as expected (raftsim's built-in Raft)
  $ refused good --seeds 3..5 - /nowhere | pick nowhere
  raftsim: /nowhere: No such file or directory
  $ good --seeds 3..5 --trace - | pick '^# standard input, seed'
  # standard input, seed 3
  # standard input, seed 4
  # standard input, seed 5

## It runs seeds until one fails

  $ unmet --seeds 3..5 --until-failure | pick 'as expected'
  0 of 1 run as expected (raftsim's built-in Raft)
  [1]
  $ unmet --seeds 3..5 --until-failure --json | members seed
  "seed":"3"
  [1]
  $ good --seeds 3..5 --until-failure 2>/dev/null
  3 of 3 runs as expected (raftsim's built-in Raft)
  $ unmet --until-failure --seed 8 | pick -o '^standard input, seed [0-9]+: expect'
  standard input, seed 8: expect
  [1]
  $ unmet --until-failure | pick -o '^standard input, seed [0-9]+: expect'
  standard input, seed 1: expect
  [1]

## All files run with one seed, then all with the next

  $ scenario | tee a >b
  $ raftsim run a b --seeds 1..2 --json | members scenario seed | paste -d ' ' - -
  "scenario":"a" "seed":"1"
  "scenario":"b" "seed":"1"
  "scenario":"a" "seed":"2"
  "scenario":"b" "seed":"2"

## It explains a wrong range of seeds

  $ for seeds in 5..4 5 '' ..5 5.. 1..2..3 1-3 0..18446744073709551616; do
  >   refused good --seeds "$seeds"
  > done
  raftsim: --seeds '5..4': the first seed is above the last; write 4..5
  raftsim: --seeds '5': write 1..5 for so many seeds, or 5..5 for one
  raftsim: --seeds '': expected A..B, such as 1..1000: two numbers from 0 to 18446744073709551615, decimal or 0x hexadecimal
  raftsim: --seeds '..5': expected A..B, such as 1..1000: two numbers from 0 to 18446744073709551615, decimal or 0x hexadecimal
  raftsim: --seeds '5..': expected A..B, such as 1..1000: two numbers from 0 to 18446744073709551615, decimal or 0x hexadecimal
  raftsim: --seeds '1..2..3': expected A..B, such as 1..1000: two numbers from 0 to 18446744073709551615, decimal or 0x hexadecimal
  raftsim: --seeds '1-3': expected A..B, such as 1..1000: two numbers from 0 to 18446744073709551615, decimal or 0x hexadecimal
  raftsim: --seeds '0..18446744073709551616': expected A..B, such as 1..1000: two numbers from 0 to 18446744073709551615, decimal or 0x hexadecimal
  $ refused good --seed 1 --seeds 1..2
  raftsim: --seed and --seeds cannot be combined; give one of them

## It leaves nemeses out

  $ counts() { pick -o '[0-9] of 2 nemeses|[0-9]+ crashes'; }
  $ harassed --details | counts
  2 of 2 nemeses
  9 crashes
  $ harassed --without /nemeses/1 --details | counts
  1 of 2 nemeses
  9 crashes
  $ harassed --without /nemeses/0 --details | counts
  1 of 2 nemeses
  0 crashes
  $ harassed --without /nemeses/1,/nemeses/0 --details | counts
  0 of 2 nemeses
  0 crashes
  $ harassed --without /nemeses/1 --max-steps 9 | pick ^Repeat
  Repeat, with the same input: raftsim run - --seed 4 --max-steps 9 --without /nemeses/1
  [1]
  $ refused harassed --without /nemeses/2
  raftsim: --without /nemeses/2: standard input has 2 nemeses; the first is /nemeses/0
  $ refused good --without /nemeses/0
  raftsim: --without /nemeses/0: standard input has no nemeses to leave out
  $ for list in /nemesis/0 '' /nemeses/ /nemeses/0, /nemeses/-1 /nemeses/4294967296; do
  >   refused harassed --without "$list"
  > done
  raftsim: --without '/nemesis/0': expected a list such as /nemeses/3,/nemeses/7
  raftsim: --without '': expected a list such as /nemeses/3,/nemeses/7
  raftsim: --without '/nemeses/': expected a list such as /nemeses/3,/nemeses/7
  raftsim: --without '/nemeses/0,': expected a list such as /nemeses/3,/nemeses/7
  raftsim: --without '/nemeses/-1': expected a list such as /nemeses/3,/nemeses/7
  raftsim: --without '/nemeses/4294967296': expected a list such as /nemeses/3,/nemeses/7

## The other nemeses draw as before

The pauses come from another stream than the crashes.

  $ harassed --trace all >out
  $ harassed --without /nemeses/0 --trace some >out
  $ grep -o '^.*-- pause' all >pauses
  $ grep -o '^.*-- pause' some | cmp - pauses
  $ grep -c -e '-- crash' some
  0
  [1]

## Observing does not disturb

  $ hash_of() { good --json "$@" 2>/dev/null | members hash; }
  $ hash_of --seed 5 >plain
  $ for options in --no-checks '--trace /dev/null' --situations --verbose; do
  >   hash_of --seed 5 $options | diff plain -
  > done
  $ hash_of --seed 0x5 | diff plain -
  $ hash_of --seed 6 >other && cmp -s plain other
  [1]

## The trace goes where it is told to

  $ good --seed 3 --trace - | pick '^# standard'
  # standard input, seed 3
  $ [ $(good --trace /dev/stderr 2>&1 >/dev/null | wc -l) -gt 1 ]
  $ [ $(good --verbose 2>&1 >/dev/null | grep -c .) -gt 0 ]
  $ refused good --trace /nowhere/file
  raftsim: cannot write /nowhere/file: No such file or directory
  $ refused good --trace /dev/full | pick cannot
  raftsim: cannot write /dev/full: No space left on device
  $ good >/dev/full
  raftsim: cannot write standard output: No space left on device
  [2]
  $ raftsim help >/dev/full
  raftsim: cannot write standard output: No space left on device
  [2]
  $ scenario >x.json; refused raftsim run x.json --trace x.json
  raftsim: --trace x.json would overwrite a file that is not a trace; choose another name, or remove the file first

## The worst of several files decides

  $ refused good /nowhere | pick 'AS EXPECTED'
  AS EXPECTED (raftsim's built-in Raft)
  $ scenario | refused raftsim run /nowhere - | pick 'AS EXPECTED'
  AS EXPECTED (raftsim's built-in Raft)
  $ refused unmet /nowhere | pick 'No such file'
  raftsim: /nowhere: No such file or directory

## It ends in good order at Ctrl-C

The signal comes when the trace has begun; twice, as from timeout(1).

  $ echo '{"description": "x", "duration": "1000h"}' >x.json
  $ in_background raftsim run x.json --trace t >out
  $ await test -s t; kill -INT $!; interrupt 2>/dev/null
  [130]
  $ pick -o INTERRUPTED <out
  INTERRUPTED

## Only a terminal gets colours

  $ good >out; [ $(wc -c <out) -gt 100 ]
  $ grep -c $'\e' out
  0
  [1]

## A name in a subfolder of the shipped scenarios is suggested

  $ for name in churn test/chrun; do refused raftsim run $name | pick 'did you'; done
  raftsim: did you mean the shipped scenario 'test/churn'?
  raftsim: did you mean the shipped scenario 'test/churn'?

## --junit has a test case for each scenario

  $ scenario >good.json; scenario '"expect": {"elections_at_most": 0}' >fails.json
  $ raftsim run good.json fails.json missing.json --junit r.xml &>/dev/null
  [2]
  $ pick -o 'testsuites .*failures="."|testcase [^>]*>|type="[a-z_]*"|To reproduce.*' <r.xml
  testsuites name="raftsim run" tests="3" failures="2"
  testcase classname="raftsim.run" name="good.json" time="0"/>
  testcase classname="raftsim.run" name="fails.json" time="0">
  type="not_as_expected"
  To reproduce it: raftsim run fails.json --seed 1
  testcase classname="raftsim.run" name="missing.json" time="0">
  type="not_run"
  To reproduce it: raftsim check missing.json
  $ raftsim run good.json --json --junit r.xml --node builtin | members verdict
  "verdict":"as_expected"
  $ refused raftsim run good.json --junit good.json
  raftsim: --junit good.json would overwrite a file that is not a JUnit report; choose another name, or remove the file first
  $ refused raftsim run good.json --seeds 1..2 --junit r.xml
  raftsim: --junit takes one seed for each scenario; for many seeds, use 'raftsim sweep --junit'

## The violation is above the verdict, and only settings that apply are named

  $ violated | pick -o '^(Progress \(paper, 5.6\) was violated|FAILED)'
  Progress (paper, 5.6) was violated
  FAILED
  [1]
  $ good --details | pick ^cluster
  cluster 3 nodes, pre-vote on, check-quorum on
  $ good --node ../build/tests/tick.so --details | pick '^(cluster|lacks)'
  cluster 3 nodes
  lacks pre_vote (optional), check_quorum (optional)
