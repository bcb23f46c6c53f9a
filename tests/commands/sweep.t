`raftsim sweep`: what it refuses, what it runs, and what it tells.

  $ . ../tests/commands/sweeps.sh

## It explains wrong usage

  $ refused raftsim sweep
  raftsim: sweep needs a scenario file, or a folder of them
  $ raftsim sweep good.json
  raftsim: a sweep needs --seeds A..B or --time TIME
  Try 'raftsim help sweep'.
  [2]
  $ echo '{"nodes": 0}' | refused raftsim sweep - --seeds 1..2; ls
  standard input:1:11: /nodes: 0 is not a whole number from 1 to 128
  good.json
  some.json
  $ refused raftsim sweep good.json --seeds 2..1
  raftsim: --seeds '2..1': the first seed is above the last; write 1..2
  $ refused raftsim sweep good.json --seeds 7
  raftsim: --seeds '7': write 1..7 for so many seeds, or 7..7 for one
  $ refused raftsim sweep good.json --time 0s
  raftsim: --time '0s': expected a duration such as 500ms, 1.5s, 5m or 1h, above 0
  $ two() { refused raftsim sweep good.json --seeds 1..2 "$@"; }
  $ two no.json
  raftsim: no.json: No such file or directory
  $ echo '{"nodes": 0}' >bad.json; two bad.json
  bad.json:1:11: /nodes: 0 is not a whole number from 1 to 128
  $ mkdir d; cp good.json d; two d/good.json
  raftsim: good.json and d/good.json have the same name, and so would the files of their failures; rename one of them
  $ two -j 0
  raftsim: --jobs '0': expected a number from 1 to 1024, decimal or 0x hexadecimal
  $ (ulimit -n 40; two -j 99)
  *the limit on open files (ulimit -n) allows * (glob)
  $ for shard in 0/4 5/4 1 1/4x; do two --shard $shard; done
  raftsim: --shard '0/4': expected I/N, such as 2/4, with I from 1 to N, and N at most 10000
  raftsim: --shard '5/4': expected I/N, such as 2/4, with I from 1 to N, and N at most 10000
  raftsim: --shard '1': expected I/N, such as 2/4, with I from 1 to N, and N at most 10000
  raftsim: --shard '1/4x': expected I/N, such as 2/4, with I from 1 to N, and N at most 10000
  $ two --max-memory 7
  raftsim: --max-memory '7': expected a size such as 512MiB or 2GiB, 1MiB at least
  $ two --stop-after 0
  raftsim: --stop-after '0': expected a number from 1 to 18446744073709551615, decimal or 0x hexadecimal
  $ two --start-from x
  raftsim: --start-from 'x': expected git, or a number from 0 to 18446744073709551615
  $ two --seeds 0..2 --start-from 0
  raftsim: --start-from moves --seeds out of the range of seeds, 0 to 18446744073709551615
  $ two --start-from 18446744073709551615
  raftsim: --start-from moves --seeds out of the range of seeds, 0 to 18446744073709551615
  $ two --json no/x
  raftsim: cannot write no/x: No such file or directory
  $ two --json ./good.json
  raftsim: --json ./good.json would overwrite a file that is not a report of 'raftsim sweep'; choose another name, or remove the file first
  $ two --json - --junit -
  raftsim: --json and --junit both write to standard output; give each its own file
  $ two --sead 1
  raftsim: unknown option '--sead', did you mean '--seeds'?
  $ two --command /nowhere/x | pick 'nowhere'
  raftsim: /nowhere/x: could not be started: No such file or directory
  $ refused raftsim sweep some.json --seeds 1..99 --failures good.json | pick 'cannot'
  raftsim: cannot keep failures in 'good.json': Not a directory

## It sums up (all)

  $ sweep good.json --seeds 1..60
  good.json: 60 of 60 seeds as expected (1 to 60)
      clean: 95% sure that fewer than 3 in 60 seeds fail
  PASSED: 60 runs (raftsim's built-in Raft)
  $ sweep good.json --seeds 7..7
  good.json: 1 of 1 seeds as expected (7)
  PASSED: 1 run (raftsim's built-in Raft)
  $ sweep good.json some.json --seeds 1..100 | tee out | sed '/, seed /d'
  good.json: 100 of 100 seeds as expected (1 to 100)
      clean: 95% sure that fewer than 3 in 100 seeds fail
  some.json: 92 of 100 seeds as expected (1 to 100)
  To reproduce the first failure: raftsim run some.json --seed 14
  Failures are saved in raftsim-failures.
  To explain the first failure: raftsim explain raftsim-failures/some-14.json
  FAILED: 8 of 200 runs (raftsim's built-in Raft)
  [1]
  $ grep -c 'some.json, seed [0-9]*: expect.commits_at_least (line 1): expected at least 43 commits, saw' out
  8
  $ sweep some.json --seeds 1..100 -f d >/dev/null; ls d | wc -l
  8
  $ raftsim sweep good.json --seeds 1..60 -j 3 >/dev/null
  raftsim: 60 runs in * s, */s with 3 workers (glob)

The command that repeats the first failure does so.

  $ $(sed -n 's/^To reproduce.*: //p' out) | pick FAILED
  FAILED: 1 of 2 expectations was missed (raftsim's built-in Raft)
  [1]

Only more than was expected is a matter of size.

  $ scenario '"expect": {"elections_at_most": 0}' >a; sweep a --seeds 1..10 | pick 'To shrink'
  To shrink the first failure: raftsim shrink raftsim-failures/a-1.json
  [1]

## It has its pages

  $ raftsim help sweep | pick 'WHAT A CLEAN SWEEP PROVES'
  WHAT A CLEAN SWEEP PROVES
  $ raftsim sweep --help | pick 'EXIT STATUS'
  EXIT STATUS
  $ raftsim help merge | unwrap | pick -o 'Missing shards and seeds are named\.'
  Missing shards and seeds are named.

## It lists and saves only some failures that are alike (all)

The report has all.

  $ sed s/43/9999/ some.json >unmet.json
  $ unmet() { sweep unmet.json --seeds 1..90 "$@"; }
  $ unmet --json r | tee out | pick -A 2 'more seeds'
  unmet.json: 80 more seeds failed like seed 1; not listed or saved (--max-alike 10)
  unmet.json: none of 90 seeds met /expect/commits_at_least; the expectation itself may be wrong
  To reproduce the first failure: raftsim run unmet.json --seed 1
  [1]
  $ grep -c ', seed ' out; members what <r | wc -l
  10
  90
  $ unmet --max-alike 30 -f many >out; ls many | wc -l
  30

The same ones are saved whatever the number of workers.

  $ for j in 1 4; do unmet -j $j -f f$j --max-alike 3 >o$j; done
  [1]
  $ diff -r f1 f4 && ls f1; grep -c ', seed ' o4
  unmet-1.json
  unmet-2.json
  unmet-3.json
  3

The workers do not save more, either, once there are enough.

  $ program w 'raftsim "$@"; ls f | wc -l >>n'
  $ unmet --command ./w -j 1 -f f >out; sort -n n | tail -n 1
  10

What was there before stays.

  $ raftsim run unmet.json --seed 80 --failures g >out; unmet --max-alike 1 -f g >out; ls g
  unmet-1.json
  unmet-80.json

Deaths are alike, too.

  $ worker 3 'die SEGV' 7 'die SEGV' 30 'die SEGV'
  $ sweep good.json --seeds 1..50 --command ./worker --max-alike 1 -f h >out; ls h; grep -c ', seed ' out
  good-3.json
  1

`merge` lists as few. The first release did not write the kind of a failure.

  $ for i in 1 2; do unmet --shard $i/2 --json $i >out; done
  [1]
  $ raftsim merge 1 2 --max-alike 2 | grep -c ', seed '
  2
  [1]
  $ raftsim merge 1 2 | pick 'more seeds'
  unmet.json: 80 more seeds failed like seed 1; not listed (--max-alike 10)
  [1]
  $ sed 's/"kind":"[^"]*",//g' r >old; raftsim merge old | tail -n 3
  unmet.json: 80 more seeds failed like seed 1; not listed (--max-alike 10)
  To reproduce the first failure: raftsim run unmet.json --seed 1
  FAILED: 90 of 90 runs (raftsim's built-in Raft)
  [1]

## It takes folders and streams

  $ cat good.json | sweep /dev/stdin --seeds 1..2 | pick ^PASSED; ls
  PASSED: 2 runs (raftsim's built-in Raft)
  good.json
  some.json
  $ cat some.json | sweep - --seeds 14..14 >out
  [1]
  $ $(sed -n 's/^To reproduce.*: //p' out) | pick FAILED
  FAILED: 1 of 2 expectations was missed (raftsim's built-in Raft)
  [1]
  $ mkdir s; cp good.json s/b.json; cp good.json s/a.json; sweep s --seeds 1..2
  s/a.json: 2 of 2 seeds as expected (1 to 2)
  s/b.json: 2 of 2 seeds as expected (1 to 2)
  PASSED: 4 runs (raftsim's built-in Raft)

Not everything below /dev is a stream.

  $ file=$(mktemp -p /dev/shm 2>/dev/null || mktemp); cp good.json "$file"
  $ sweep "$file" --seeds 1..2 | grep -c "^$file: 2 of 2 seeds"; rm "$file"
  1

## It can be quiet

  $ raftsim sweep good.json --seeds 1..60 --quiet
  PASSED: 60 runs (raftsim's built-in Raft)
  $ raftsim sweep some.json good.json --seeds 1..25 -q 2>&1 | pick 'as expected|^To reproduce|^FAILED'
  To reproduce the first failure: raftsim run some.json --seed 14
  FAILED: 2 of 50 runs (raftsim's built-in Raft)
  [1]

## All is the same whatever the number of workers (all)

A worker that is killed while it saves a failure may leave a temporary file.

  $ worker 30 'die SEGV' 47 exit 60 'sleep 0.3; pass' 61 'echo garbage' 90 'die ABRT'
  $ for j in 1 2 7; do
  >   sweep some.json good.json --seeds 20..120 --command ./worker -j $j \
  >     --json json --junit junit >out
  >   echo $? >code; mkdir $j; mv json junit out code raftsim-failures $j
  > done
  $ diff -r -x '*.tmp.*' 1 2 && diff -r -x '*.tmp.*' 1 7
  $ grep -c ', seed ' 1/out; members complete <1/json
  16
  "complete":true

## It begins no batch after its time (all)

`ends_at SEED` sweeps with a time that ends when this seed is reported.

  $ ends_at() {
  >   worker "$1" 'touch jump; pass'
  >   with_jumping_clock sweep good.json --command ./worker -j 1 --time 30m "${@:2}"
  > }
  $ ends_at 30 --json - | pick -o '"by_time":true|"done":[^]]*\]\]'
  "by_time":true
  "done":[["1","50"]]
  $ ends_at 110 --start-from 101 --json - | pick -o '"done":[^]]*\]\]'
  "done":[["101","125"]]
  $ ends_at 110 --shard 2/3 --json - | pick -o '"done":[^]]*\][^]]*\]\]'
  "done":[["26","50"],["101","125"]]

The seeds or the time end it, whichever comes first.

  $ sweep good.json --seeds 1..30 --time 1h | pick 'seeds as'
  good.json: 30 of 30 seeds as expected (1 to 30)
  $ ends_at 30 --seeds 1..100000000 --json r | pick 'not run'
  good.json: not run: seeds 51 to 100000000
  $ members complete <r
  "complete":false

## It limits each run

  $ three() { sweep good.json --seeds 1..3 "$@"; }
  $ three --max-steps 10 | pick 'seed 3:|^To reproduce'
  good.json, seed 3: undecided, stopped by --max-steps
  To reproduce the first failure: raftsim run good.json --seed 1 --max-steps 10
  [1]
  $ three --max-virtual-time 500ms | pick 'seed 2:|^To reproduce'
  good.json, seed 2: undecided, stopped by --max-virtual-time
  To reproduce the first failure: raftsim run good.json --seed 1 --max-virtual-time 500ms
  [1]
  $ three --max-steps 10 --max-virtual-time 500ms --json - | pick -o '"limits":[^}]*\}'
  "limits":{"steps":10,"virtual_time_us":500000}
  [1]
  $ worker 2 'exec sleep 9'; three --max-wall-time 1s --command ./worker | pick 'seed 2:'
  good.json, seed 2: no sign of life for 1.000 s
  [3]

The limit of memory is one of address space, in KiB.

  $ unless_sanitized; program w 'ulimit -v >limit'
  $ for size in 512MiB 2GB; do sweep good.json --seeds 1..1 --max-memory $size --command ./w >/dev/null; cat limit; done
  524288
  1953125

## It stops after enough failures (all)

It stops after the whole batch, so that the number of workers does not matter.

  $ sweep some.json --seeds 1..400 --stop-after 2 -j 1 --json r1 >o1
  [1]
  $ sweep some.json --seeds 1..400 --stop-after 2 -j 4 --json r4 >o4
  [1]
  $ cmp r1 r4 && cmp o1 o4 && pick '^(STOPPED|some.json: )' <o1
  STOPPED after 2 failures (--stop-after)
  some.json: 23 of 25 seeds as expected (1 to 25)
  some.json: not run: seeds 26 to 400
  $ sweep some.json --seeds 1..100 --stop-after 99 | grep -c STOPPED
  0
  [1]

## It runs its shard

  $ sweep good.json --seeds 1..110 --shard 1/2 | pick ^good
  good.json: 60 of 60 seeds as expected (1 to 25, 51 to 75, 101 to 110)
  $ sweep good.json --seeds 1..110 --shard 2/2 | pick shard
  This is shard 2 of 2.
  $ sweep good.json --seeds 1..110 --shard 7/9 | pick ^good
  good.json: no seed was run
  $ sweep good.json --seeds 40..60 --shard 3/3 | pick ^good
  good.json: 10 of 10 seeds as expected (51 to 60)
  $ sweep good.json --seeds 0..30 --shard 4/4 | pick ^good
  good.json: 1 of 1 seeds as expected (0)

## --start-from moves its seeds

  $ sweep good.json --seeds 1..30 --start-from 1001 --json - | pick -o '"done":[^]]*'
  "done":[["1001","1030"
  $ sweep good.json --seeds 0..0 --start-from 1 --json - | pick -o '"done":[^]]*'
  "done":[["0","0"

## --start-from git says when git is missing

  $ command=$(command -v raftsim); refused env PATH="$PWD" "$command" sweep good.json --start-from git
  raftsim: --start-from git: git cannot be started; install it, or give a seed

## --start-from git takes each commit to seeds of its own (all)

  $ export HOME=$PWD XDG_CONFIG_HOME=; git init -q . 2>/dev/null
  $ refused raftsim sweep good.json --time 1s --start-from git | pick ^raftsim
  raftsim: --start-from git: git cannot tell which commit is checked out; run this in a git repository, or give a seed
  $ commit() { git -c user.name=x -c user.email=x@example.org commit -q --allow-empty -m $1; }
  $ seeds() { sweep good.json --seeds 1..30 --start-from git --json - | pick -o '"seeds":[^]]*'; }
  $ of_commit() {
  >   hash=$((0x$(git rev-parse HEAD | cut -c 1-13))) first=$((hash - hash % 1000000 + 1))
  >   echo '"seeds":[["'$first'","'$((first + 29))'"'
  > }
  $ commit one; seeds >1; seeds | cmp - 1 && of_commit | cmp - 1
  $ commit two; seeds >2; of_commit | cmp - 2 && ! cmp -s 1 2
