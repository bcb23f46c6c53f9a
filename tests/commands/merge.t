`raftsim merge`: shards that are joined are the sweep without shards.

  $ . ../tests/commands/sweeps.sh

`report NAME` writes the report of a sweep, and `joined NAME` that of several reports.

  $ report() { sweep "${@:2}" --json "$1" >/dev/null || [ $? = 1 ]; }
  $ joined() { raftsim merge "${@:2}" --json "$1" >/dev/null || [ $? = 1 ]; }
  $ shards() { for i in 1 2 3 4; do report $i some.json good.json --seeds 1..260 --shard $i/4; done; }

## It gives the whole, byte for byte (all)

  $ slow
  $ shards; report all some.json good.json --seeds 1..260 --junit all.xml
  $ joined m 1 2 3 4 --junit m.xml; cmp m all && cmp m.xml all.xml
  $ raftsim merge 1 2 3 4 --json - 2>/dev/null >out; cmp out all
  $ raftsim merge 1 2 3 4 | pick -o '^good.json.*|^some.json, seed 14: expect'
  some.json, seed 14: expect
  good.json: 260 of 260 seeds as expected (1 to 260)
  [1]

In another order, in two steps, twice, and with the whole.

  $ joined n 4 2 3 1; cmp n all
  $ joined a 2 4; joined b 3 1; joined c b a b 1; cmp c all
  $ joined d all c 3; cmp d all
  $ joined e a 2; joined f 4 4 2; cmp a e && cmp a f
  $ joined a a; cmp a e

## It names what is missing (all)

  $ shards; raftsim merge 1 3 | pick -A 1 Missing
  Missing: shards 2, 4 of 4
  some.json: not run: seeds 26 to 50, 76 to 100, 126 to 150, 176 to 200 and 1 range more
  [1]
  $ raftsim merge 4 1 2 | pick Missing
  Missing: shard 3 of 4
  [1]
  $ report a good.json --seeds 1..60; raftsim merge a | pick 'Missing|^PASSED'
  PASSED: 60 runs (raftsim's built-in Raft)
  $ report a good.json --seeds 1..60 --shard 1/2; raftsim merge a | pick Missing
  Missing: shard 2 of 2
  [1]
  $ raftsim merge a --junit - 2>/dev/null | pick '<failure'
  <failure type="incomplete" message="a shard or some seeds are missing"/>
  [1]
  $ raftsim merge a --json - 2>/dev/null | members complete
  "complete":false
  [1]
  $ report a good.json --seeds 1..999 --shard 3/9; raftsim merge a | pick Missing
  Missing: shards 1 to 2, 4 to 9 of 9
  [1]

A shard without seeds is not missed.

  $ report a good.json --seeds 1..20 --shard 1/4; raftsim merge a | pick 'Missing|^PASSED'
  PASSED: 20 runs (raftsim's built-in Raft)

A sweep by time is whole when each shard is there.

  $ worker 1 'touch jump; pass' 26 'touch jump; pass' 51 'touch jump; pass'
  $ for i in 1 2 3; do with_jumping_clock report $i good.json --command ./worker -j 1 --time 30m --shard $i/3; done
  $ raftsim merge 2 | pick Missing
  Missing: shards 1, 3 of 3
  [1]
  $ joined m 1 2 3; grep -o '"shards":.*"complete":[a-z]*' m
  "shards":{"of":1,"present":[1]},"limits":{},"node":"builtin","complete":true

## It counts once what overlaps (all)

  $ report a some.json --seeds 1..60; report b some.json --seeds 40..100
  $ raftsim merge a b | pick 'seeds as expected'
  some.json: 92 of 100 seeds as expected (1 to 100)
  [1]
  $ joined c a b; joined d b a c; cmp c d
  $ report a good.json --seeds 1..60; report b good.json --seeds 80..100
  $ raftsim merge b a | pick 'seeds as expected'
  good.json: 81 of 81 seeds as expected (1 to 60, 80 to 100)

## A run that ended in two ways is a finding

  $ report a some.json --seeds 1..60
  $ merge() { raftsim merge "$@" 2>&1 | sed 's|\(expect[.][a-z_]*\).*|\1|'; }
  $ sed 's/"hash":"[0-9a-f]*","steps"/"hash":"0123456789abcdef","steps"/' a >b
  $ merge a b --json c
  raftsim: some.json, seed 14: the same run ended in two ways, so it is not reproducible:
      another report: expect.commits_at_least
      b: expect.commits_at_least
  [3]
  $ [ ! -e c ]
  $ sed 's/"steps":/"steps":1/' a >b; merge b a | sed -n 1p
  raftsim: some.json, seed 14: the same run ended in two ways, so it is not reproducible:
  [3]
  $ sed 's/"failures":.*"batches"/"failures":[],"batches"/' a >b
  $ merge a b | pick 'as expected|^[A-Z]+ED:'
  b: as expected
  [3]
  $ merge b a | pick 'as expected|^[A-Z]+ED:'
  another report: as expected
  [3]

Good both times, but not in the same way.

  $ sed 's/\["26","[0-9a-f]*"/["26","0123456789abcdef"/' a >b; merge a b
  raftsim: some.json, seeds 26 to 50: the runs in b differ from those in the other reports, so one of them is not reproducible
  [3]

## It refuses what is not a report

  $ report a good.json --seeds 1..60
  $ refused raftsim merge
  raftsim: merge needs reports that 'raftsim sweep --json' wrote
  $ for file in nowhere good.json /dev/null; do refused raftsim merge $file; done
  raftsim: nowhere: No such file or directory
  raftsim: good.json: not a report of raftsim sweep (--json)
  /dev/null:1:1: the file is empty
  $ cat a a >b; refused raftsim merge b
  b:2:1: found '{', where JSON expects the end of the file
  $ head -c 20 a >b; refused raftsim merge b
  b:1:11: this string has no closing quotation mark: the file ends within it
  $ sed 's/"version":1/"version":2/' a >b; refused raftsim merge a b
  raftsim: b: a report of another version of raftsim than * (glob)
  $ sed 's/"raftsim":"[^"]*/&9/' a >b; refused raftsim merge a b
  raftsim: b: a report of another version of raftsim than * (glob)
  $ sed 's/"done":../&[],/' a >b; refused raftsim merge a b
  raftsim: b: a damaged report
  $ sed 's/"of":1/"of":0/' a >b; refused raftsim merge b
  raftsim: b: a damaged report
  $ refused raftsim merge a --json no/x
  raftsim: cannot write no/x: No such file or directory

## It refuses reports that do not belong together (all)

  $ report a good.json --seeds 1..60
  $ with() { report b "$@"; refused raftsim merge a b; }
  $ with some.json --seeds 1..9
  raftsim: b: the other reports do not have this scenario at this position: some.json
  $ with good.json some.json --seeds 1..9
  raftsim: b: it covers other scenarios than the other reports
  $ with good.json --seeds 1..9 --max-steps 999999
  raftsim: b: its runs had other limits (--max-steps, --max-virtual-time) than those of the other reports
  $ with good.json --time 100ms
  raftsim: b: a sweep by --time cannot be joined with one by --seeds
  $ echo >>good.json; with good.json --seeds 1..9
  raftsim: b: the scenario file differs from that of the other reports: good.json
  $ report a good.json --seeds 1..99 --shard 1/2; with good.json --seeds 1..99 --shard 1/3
  raftsim: b: it has another number of shards than the other reports
