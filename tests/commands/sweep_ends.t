A sweep that is interrupted: it ends in good order, and tells what it has.

  $ . ../tests/commands/sweeps.sh

## It writes its reports at Ctrl-C (all)

It would go on for hours; the signal comes when two batches are told.

  $ interrupted() {
  >   : >out
  >   in_background raftsim sweep some.json --seeds 1..100000000 --json r --junit x "${@:2}" >out 2>err
  >   await grep -q 'seed [3-9][0-9]:' out; interrupt $1
  > }
  $ interrupted TERM
  [130]
  $ pick ^INTERRUPTED <out
  INTERRUPTED: these are the runs so far
  $ interrupted HUP
  [130]
  $ pick ^INTERRUPTED <out
  INTERRUPTED: these are the runs so far
  $ rm -r raftsim-failures; interrupted INT -j 3
  [130]
  $ pick -A 1 ^INTERRUPTED <out
  INTERRUPTED: these are the runs so far
  some.json: * (glob)
  $ members complete <r; tail -n 1 x
  "complete":false
  </testsuites>

All that was told is in the reports.

  $ for seed in $(sed -n 's/.*, seed \([0-9]*\):.*/\1/p' out); do
  >   grep -q "\"seed\":\"$seed\"" r && grep -q "seed $seed:" x &&
  >   [ -f raftsim-failures/some-$seed.json ] || echo lost: $seed
  > done

What is missing is told, and `merge` gets what was run.

  $ pick 'not run' <out
  some.json: not run: seeds * to 100000000 (glob)
  $ raftsim merge r >merged
  [1]
  $ [ $(grep -c seed merged) = $(grep -c seed out) ]

## It ends its workers, which might hang for ever (all)

  $ interrupted() {
  >   rm -f begun; worker 30 "$1"
  >   in_background raftsim sweep good.json --seeds 1..60 --command ./worker --json r >out 2>err
  >   await test -s begun; interrupt
  > }
  $ interrupted 'echo $$ >begun; exec sleep 1000'
  [130]
  $ has_ended begun

Here it waits for the last steps of one that died.

  $ interrupted 'alone && { echo >begun; exec sleep 1000; }; die SEGV'
  [130]
  $ pick -A 1 'seed 30:' <out; grep -c '"seed":"30"' r
  good.json, seed 30: killed by SIGSEGV
  INTERRUPTED: these are the runs so far
  1

## It goes on ignoring a signal that was ignored (all)

A script that runs it with '&' and is interrupted ends alone.

  $ worker 30 'echo >begun; until [ -e go ]; do sleep 0.02; done; pass'
  $ raftsim sweep good.json --seeds 1..60 --command ./worker >out 2>err &
  $ await test -s begun; kill -INT $!; : >go; wait $! && tail -n 1 out
  PASSED: 60 runs (raftsim's built-in Raft)

## Without a terminal, a short sweep tells only how long it took

  $ raftsim sweep good.json --seeds 1..60 >/dev/null
  raftsim: 60 runs in [\d.]+ s, [\d.]+/s with \d+ workers? (re)

## A sweep that is killed loses no failure that it told (all)

Each has left a whole file before. The sweep is killed $KILLS times, at random moments
after its first failure.

  $ sed -i s/43/50/ some.json
  $ start() { : >out; raftsim sweep some.json --seeds 1..100000000 -j 3 -f $1 >out 2>err & }
  $ told=0 RANDOM=1 KILLS=${KILLS:-10}
  $ for i in $(seq $KILLS); do
  >   start failures-$i; await test -s out; sleep $((RANDOM % 100))e-3; interrupt KILL
  >   while IFS=: read -r run _; do
  >     [ -s "failures-$i/some-${run#some.json, seed }.json" ] || echo "lost: $run"
  >     told=$((told + 1))
  >   done <out
  > done 2>/dev/null
  $ [ $told -ge $KILLS ]
  $ python3 -c 'import glob, json
  > for file in glob.glob("failures-*/*.json"): json.load(open(file))["seed"]'
