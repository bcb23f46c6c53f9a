Today's command takes the files that releases wrote, and those that users wrote for them.

  $ released=../tests/released
  $ verdict() { raftsim run "$@" 2>&1 | unnamed | pick '^(FAILED|AS EXPECTED|raftsim:)'; }
  $ workload() { scenario '"workload": {"clients": 1, "rate": "20/s", "sessions": false'"${1:+, $1}"'}'; }
  $ workload >writes.json

`native` sets up the native kit's files of 0acb5896. `plant` writes mine.json, which the saved failures name.

  $ native() {
  >   [ -z "$(left_out platform)$(left_out native)" ] && [ -e ../build/tests/nodes/native/server ] || exit 80
  >   export XDG_CACHE_HOME=$PWD/.cache
  >   cp $released/0acb5896/native/*.json .
  >   ln -s ../build/tests/nodes/native/server .
  > }
  $ plant() { sed '1a"environment": {"DEFECT": "'"$1"'"},' with_state.json >mine.json; }
  $ replay() { raftsim replay "$@" --node mine.json | pick -o '^(STILL FAILING|FAILS DIFFERENTLY|FIXED|UNDECIDED.*changed)'; }
  $ explain() { raftsim explain "$1" --node mine.json 2>&1 | pick -o '^[A-Za-z ]+ \(paper.*\) was violated|^Nothing to explain|a pass does not show a fix'; }

## A trace of 7f2cc16 is read with its values

  $ raftsim check-history $released/7f2cc16f/trace.jsonl | pick -o 'linearizable .*'
  linearizable (5 operations on 1 key*) (glob)
  $ sed -E '/"record":"call"/s/"value":"[0-9a-f]+"/"value":"00"/' $released/7f2cc16f/trace.jsonl |
  >   raftsim check-history - --json | members linearizable
  "linearizable":false
  [1]

## Each failure from before release 1.3.0 opens, and a run that passes is never a fix (all)

The built-in Raft passes most of their scenarios.

  $ older=$(ls $released/{ad35bfd0,ad474e2a,e927cb26}/saved/*.json $released/*-failure.json \
  >   $released/versions/*.json $released/0acb5896/native/*-1.json | grep -v -e builtin -e probe-8)
  $ for file in $older; do
  >   raftsim replay $file --node builtin --search 0 --json | members exit_code end | xargs
  > done | sort -u
  exit_code:1 end:other
  exit_code:1 end:outdated
  exit_code:1 end:same
  [1]

## A file of a6dace16 for the Python kit runs its Raft, and shows a defect

  $ cp $released/a6dace16/python/*.py .
  $ verdict writes.json --portable --node 'python3 threaded.py'
  AS EXPECTED
  $ DEFECT=even_majority raftsim replay $released/python-failure.json --node 'python3 threaded.py' | pick -o '^STILL FAILING'
  STILL FAILING
  [1]

## The native kit's files of 0acb5896 run a server

  $ native
  $ verdict writes.json --node with_state.json
  AS EXPECTED
  $ verdict writes.json --node black_box.json
  AS EXPECTED

## A native failure of 0acb5896 in an election is still found

  $ native
  $ plant even_majority
  $ replay split-1.json
  STILL FAILING
  [1]
  $ explain split-1.json
  Election Safety (paper, Figure 3) was violated
  a pass does not show a fix

The simulated machine has changed since, so a run that passes proves nothing.

  $ plant none
  $ replay split-1.json --search 2
  UNDECIDED: raftsim has changed
  [1]
  $ explain split-1.json
  Nothing to explain
  a pass does not show a fix
  [1]

## A native failure of 0acb5896 after a power failure is still found

  $ native
  $ plant no_fsync
  $ replay power-1.json
  STILL FAILING
  [1]
  $ explain power-1.json
  Durable before Acknowledged (paper, Figure 2) was violated
  a pass does not show a fix
  $ plant none
  $ replay power-1.json --search 2
  UNDECIDED: raftsim has changed
  [1]

## A failure that ad35bfd0 saved under a check that has been split since is the same failure

  $ cp $released/failing.sh .
  $ for way in exit restart invalid snapshot_term; do
  >   raftsim replay $released/ad35bfd0/saved/$way.json --node "sh failing.sh $way" 2>&1 | pick -o '^(STILL FAILING|FAILS DIFFERENTLY)'
  > done
  STILL FAILING
  STILL FAILING
  STILL FAILING
  STILL FAILING
  [1]

The message is enough, even if the run has another hash.

  $ sed -E 's/("hash": ")[0-9a-f]{8}/\100000000/' $released/ad35bfd0/saved/restart.json >other-run.json
  $ cmp -s other-run.json $released/ad35bfd0/saved/restart.json
  [1]
  $ raftsim replay other-run.json --node "sh failing.sh restart" --search 0 2>&1 | pick -o '^(STILL FAILING|FAILS DIFFERENTLY)'
  STILL FAILING
  [3]

A node that fails in another way is told from it.

  $ raftsim replay $released/ad35bfd0/saved/exit.json --node "sh failing.sh invalid" --search 0 2>&1 | pick -o '^(STILL FAILING|FAILS DIFFERENTLY)'
  FAILS DIFFERENTLY
  [3]

So is a crash whose message only begins like the saved one.

  $ raftsim replay $released/ad35bfd0/saved/restart.json --node "sh failing.sh error" --search 0 2>&1 | pick -o '^(STILL FAILING|FAILS DIFFERENTLY)'
  FAILS DIFFERENTLY
  [3]

## Such a failure can be shrunk, and so can a crash whose line has moved (all)

  $ cp $released/failing.sh .
  $ shrinks() { raftsim shrink $1 --node "sh $2" --runs 20 -j 1 -o small.json 2>&1 | pick -o 'from [0-9]+ steps|could not be reproduced'; }
  $ shrinks $released/ad35bfd0/saved/restart.json 'failing.sh restart'
  from 6 steps
  $ sed 's/ended with exit code 7/crashed: KeyError in raft.py:3 in on_timer/' $released/ad35bfd0/saved/exit.json >crashed.json
  $ shrinks crashed.json 'failing.sh crashed'
  from 2 steps
  $ sed 's/raft.py:3/raft.py:8/' failing.sh >moved.sh
  $ shrinks $released/491bc0e6/saved/program.json 'moved.sh crashed'
  from 2 steps

Another failure of the same run does not take its place.

  $ sed 's/KeyError in/ValueError in/' failing.sh >other.sh
  $ shrinks $released/491bc0e6/saved/program.json 'other.sh crashed'
  could not be reproduced
  [1]
  $ shrinks $released/ad35bfd0/saved/restart.json 'failing.sh error'
  could not be reproduced
  [1]

## No command reads past the table of a release's adapter (all)

These are the sizes that the table has had.

  $ scenario '"expect": {"commits_at_least": 1000000}' >fails.json
  $ old() { raftsim "$@" --node ./old.so &>log; echo "$1 $?"; }
  $ for size in 120 128 152; do
  >   cc -shared -fPIC -I../tests/.. -DTABLE_SIZE=$size $released/short_table.c ../tests/nodes/tick_raft.c -o old.so
  >   old run fails.json --failures saved
  >   old replay saved
  >   old explain fails.json
  >   old sweep writes.json --seeds 1..2 -j 1
  >   old test --runs 1 -j 1; pick -o '^UNDECIDED' <log
  > done | sort -u
  UNDECIDED
  explain 1
  replay 1
  run 1
  sweep 0
  test 1
