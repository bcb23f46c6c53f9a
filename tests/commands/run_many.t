`raftsim run` with many files or many seeds: which files it takes, and what it prints
of failures, of many that are alike, and at the end.

Any seed of good.json goes well, and none of unmet.json.

  $ scenario >good.json
  $ scenario '"expect": {"commits_at_least": 9999}' >unmet.json
  $ run() { raftsim run "$@"; }

## It takes folders

In the order of names, and only what may be a scenario.

  $ mkdir s s/d.json empty; touch s/x.txt s/.hidden.json
  $ for name in c a b; do cp good.json s/$name.json; done
  $ raftsim check s 2>/dev/null
  s/a.json: ok
  s/b.json: ok
  s/c.json: ok
  $ raftsim check s/ good.json 2>/dev/null
  s/a.json: ok
  s/b.json: ok
  s/c.json: ok
  good.json: ok
  $ run s --json | members scenario
  "scenario":"s/a.json"
  "scenario":"s/b.json"
  "scenario":"s/c.json"
  $ run s --seeds 1..2 2>/dev/null
  6 of 6 runs as expected (raftsim's built-in Raft)
  $ refused run empty
  raftsim: no scenario files (*.json) in the folder empty
  $ refused raftsim check good.json empty | pick folder
  raftsim: no scenario files (*.json) in the folder empty
  $ raftsim check empty good.json 2>/dev/null
  good.json: ok
  [2]

## It says what its figures cover

  $ scenario '"disk": {"fsync": "400ms"}, "expect": {"progress_within": "3s"}' |
  > run - --details | pick -B 1 '^in the first'
  * without a leader, (glob)
  in the first 1 s, before the wait for progress
  [1]

This run ends before any answer.

  $ echo '{"description": "x", "duration": "50ms", "expect": {"progress_within": "never"}}' |
  > run - --details | pick -o '^session - - - [0-9.]+ ms'
  session - - - * ms (glob)

## It names what failed at the end, with the command that shows it again

  $ echo '{' >bad.json
  $ run good.json unmet.json bad.json no.json good.json 2>/dev/null |
  > sed -n '/^Failures:/,$ { s/\(expected at least\) .*/\1 .../; s/^$/./; p; }'
  Failures:
    unmet.json, seed 1: expect.commits_at_least (line 1): expected at least ...
      raftsim run unmet.json --seed 1
    bad.json: not valid
      raftsim check bad.json
    no.json: cannot be read
      raftsim check no.json
  .
  2 of 5 scenarios as expected (raftsim's built-in Raft)
  [2]
  $ run good.json good.json | grep -c Failures
  0
  [1]

## It annotates for GitHub

  $ run unmet.json | grep -c ::error
  0
  [1]
  $ export GITHUB_ACTIONS=true
  $ run good.json unmet.json | pick -o '/unmet.json,title=.*::expect'
  /unmet.json,title=raftsim%3A seed 1::expect
  [1]
  $ run no.json 2>/dev/null | pick ^::error
  ::error file=no.json,title=raftsim::cannot be read%0Araftsim check no.json
  [2]
  $ run unmet.json --seeds 1..30 | grep -c ^::error
  10
  [1]
  $ run unmet.json --json | grep -c ::error
  0
  [1]

## It lists and saves only some failures that are alike (all)

  $ run unmet.json --seeds 1..30 --failures f | grep -c ', seed '; ls f | wc -l
  10
  10
  $ run unmet.json --seeds 1..30 --failures g --max-alike 3 | grep -c ', seed '; ls g
  3
  unmet-1.json
  unmet-2.json
  unmet-3.json
  $ run unmet.json --seeds 5..30 --failures h | pick -A 1 'more seed'
  unmet.json: 16 more seeds failed like seed 5; not listed or saved (--max-alike 10)
  0 of 26 runs as expected (raftsim's built-in Raft)
  [1]
  $ run unmet.json --seeds 1..11 | pick 'more seed'
  unmet.json: 1 more seed failed like seed 1; not listed (--max-alike 10)
  [1]
  $ run unmet.json --seeds 1..10 | grep -c alike
  0
  [1]
  $ run unmet.json --seeds 1..30 --json | wc -l
  30
  [1]
  $ run unmet.json --seeds 1..30 --json --failures i >/dev/null
  unmet.json: 20 more seeds failed like seed 1; not saved (--max-alike 10)
  [1]
  $ refused run good.json --max-alike 0
  raftsim: --max-alike '0': expected a number from 1 to 18446744073709551615, decimal or 0x hexadecimal

Another scenario is counted for itself.

  $ sed 's/"x"/"z"/' unmet.json >z.json
  $ run unmet.json z.json --seeds 1..4 --max-alike 2 | grep -c ', seed '
  4
  [1]

## It doubts an expectation that no seed meets

  $ run good.json unmet.json --seeds 1..3 | pick -A 9 itself
  unmet.json: none of 3 seeds met /expect/commits_at_least; the expectation itself may be wrong
  To reproduce the first failure: raftsim run unmet.json --seed 1
  To explain the first failure: raftsim explain unmet.json --seed 1
  [1]
  $ run unmet.json --seeds 1..3 | tail -n 1
  To explain the first failure: raftsim explain unmet.json --seed 1
  [1]
  $ run unmet.json --seeds 1..1 | grep -c itself
  0
  [1]
  $ sed s/9999/43/ unmet.json >some.json; run some.json --seeds 1..30 | grep -c itself
  0
  [1]

## The commands that it gives work

What came from standard input cannot be read again by a command alone.

  $ run - --seed 3 <unmet.json | sed -n 's/^Repeat, with the same input: //p' >c
  [1]
  $ sh c <unmet.json | pick ', seed'
  standard input, seed 3 (raftsim's built-in Raft)
  [1]
  $ run - --seed 3 --failures f <unmet.json | sed -n 's/^Repeat: //p' >c
  [1]
  $ sh c | pick STILL
  STILL FAILING in the same way (raftsim's built-in Raft)
  [1]
  $ run - --seeds 3..4 --failures g <unmet.json | sed -n 's/^To reproduce the first failure: //p' >c
  [1]
  $ sh c | pick STILL
  STILL FAILING in the same way (raftsim's built-in Raft)
  [1]
  $ run /dev/stdin --seeds 3..4 <unmet.json | pick '^To reproduce'
  To reproduce the first failure with the same input: raftsim run /dev/stdin --seed 3
  [1]
  $ cat unmet.json | run - --json | members repeat
  "repeat":"raftsim run - --seed 1"
  [1]

## It can be interrupted between short runs

  $ in_background raftsim run good.json --until-failure >out
  $ await has_worked $!; interrupt
  [130]
  $ pick -o 'as expected' <out
  as expected

## It can be quiet

  $ run -q good.json 2>/dev/null
  1 of 1 scenario as expected (raftsim's built-in Raft)
  $ run -q good.json good.json 2>/dev/null
  2 of 2 scenarios as expected (raftsim's built-in Raft)
  $ run --quiet good.json unmet.json | pick -o '^FAILED.*|compared$'
  FAILED: 1 of 2 expectations was missed (raftsim's built-in Raft)
  [1]

## It shows how far it is, on a terminal (all)

The bar stays on the last line until the end, so it is there when the command is killed.

The two that print nothing start first, and so have had as much time for a bar.

  $ many='raftsim run good.json --seeds 1..99999999'
  $ $many &>piped & piped=$!
  $ for kind in quiet loud; do
  >   script -qec "echo \$\$ >$kind.pid; exec $many $([ $kind = loud ] || echo -q)" /dev/null >$kind &
  >   await test -s $kind.pid
  > done
  $ await grep -q ' runs, .* runs, ' loud; { kill -KILL $piped $(cat quiet.pid loud.pid); wait; } 2>/dev/null
  $ tr '\r' '\n' <loud | sed 's/\x1b\[K//; /^$/d; /Killed/d' | tail -n 1 | grep -c ' runs, '
  1
  $ cat quiet piped | grep -c ' runs, '
  0
  [1]
