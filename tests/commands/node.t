Adapters that are loaded: what --node finds, refuses and runs. dies.so is raft/, but ends
its process in the way that $STRANGE names.

  $ scenario >good.json
  $ cat >crash.json <<'END'
  > {"description": "x", "duration": "3s",
  >  "faults": [{"at": "500ms", "crash": "leader", "for": "300ms"}],
  >  "nemeses": [{"every": "400ms", "pause": "a follower", "for": "50ms"}]}
  > END
  $ run() { raftsim run "$@" 2>&1; }
  $ nodes=../build/tests dies=../build/tests/dies.so
  $ save() {
  >   export STRANGE=kill
  >   raftsim sweep crash.json --seeds 1..3 --node $dies --failures f >out 2>/dev/null
  > }

## It finds an adapter

  $ run good.json --node builtin | pick 'AS EXPECTED'
  AS EXPECTED (raftsim's built-in Raft)
  $ run good.json --node $dies | pick 'AS EXPECTED'
  AS EXPECTED (--node ../build/tests/dies.so)
  $ RAFTSIM_NODES=/nowhere:$nodes run good.json --node dies | pick 'AS EXPECTED'
  AS EXPECTED (--node dies)
  $ RAFTSIM_NODES=/nowhere:$nodes raftsim help --complete -- run --node di | tr '\t' ' '
  dies Raft implementation
  <file>
  $ cp $dies mine.so; run good.json --node ./mine.so | pick 'AS EXPECTED'
  AS EXPECTED (--node ./mine.so)
  $ refused run good.json --node mine.so
  raftsim: --node mine.so: to load a file, give a path with a '/', such as ./mine.so
  $ refused run good.json --node ./none.so
  raftsim: --node ./none.so: No such file or directory
  $ refused run good.json --node none
  raftsim: --node none: no none.so in RAFTSIM_NODES or among the adapters installed with raftsim; to load a file, give a path with a '/', such as ./mine.so
  'raftsim help nodes' lists the names.

It is the very same run.

  $ for node in builtin $dies; do run crash.json --node $node | grep '^  hash '; done | uniq | wc -l
  1

## It outlives a node that ends its process

  $ STRANGE=raise run crash.json --node $dies | pick -o ' s: killed by SIGABRT' | uniq
  s: killed by SIGABRT
  [3]
  $ export STRANGE=abort
  $ run crash.json --node $dies --trace t | tee out | pick -o '^crash.json, seed 1: node 3 ended its process in step '
  crash.json, seed 1: node 3 ended its process in step
  [3]

The trace is whole, and ends with the input that did it.

  $ input=$(sed -n 's/.*: node \(.\) ended .* at \([0-9.]*\) s: .*/\2 \1/p' out)
  $ tail -n 1 t | tr -d '[]' | awk '{ printf "%.3f %s\n", $1, $2 }' | grep -cxF "${input:-none}"
  1
  $ run crash.json --node $dies --json --trace t >/dev/null
  [3]
  $ (unset STRANGE; run crash.json --node $dies --trace all >/dev/null)
  $ sed '$d' t >most; head -n $(wc -l <most) all | cmp - most && [ $(wc -l <t) -gt 200 ]
  $ raftsim sweep crash.json --seeds 1..1 --node $dies &>/dev/null
  [3]
  $ grep -cF "$(tail -n 1 t)" raftsim-failures/crash-1.json
  1

A worker ends with its node, for the sweep to see.

  $ (RAFTSIM_WORKER=1 run crash.json --node $dies; exit) 2>/dev/null |
  > pick -o '^raftsim: seed 1: SIGABRT in step '
  raftsim: seed 1: SIGABRT in step
  [134]

## It runs libraft, or says why not (all)

  $ missing=$(left_out libraft)
  $ says=${missing:+built without this adapter: .*$missing}
  $ { run good.json --node libraft || true; } | grep -c "${says:-AS EXPECTED}"
  1
  $ raftsim help nodes | unwrap | grep -cF "${missing:-for libraft 0.15 or 0.22 (package }"
  1

libraft knows no time below a millisecond.

  $ scenario '"raft": {"heartbeat_interval": "500us"}' >fast.json
  $ [ -n "$missing" ] || run fast.json --node libraft >out

## It says what is wrong with an adapter

  $ run good.json --node $nodes/nothing.so
  raftsim: ../build/tests/nothing.so: it has no symbol raftsim_node_type, which an adapter defines (see sim/node.h)
  [3]
  $ run good.json --node $nodes/abi.so
  raftsim: ../build/tests/abi.so: it was built for node interface 2, but this raftsim has 1
  [3]
  $ run good.json --node $nodes/size.so
  *size.so: its function table has only 16 bytes* (glob)
  [3]
  $ run good.json --node $nodes/name.so
  raftsim: ../build/tests/name.so: its name is invalid: use letters, digits, '-' and '.', at most 32
  [3]
  $ run good.json --node $nodes/step.so
  raftsim: ../build/tests/step.so: step() is NULL
  [3]
  $ echo x >x.so; run good.json --node ./x.so
  raftsim: cannot load ./x.so: * (glob)
  [3]
  $ raftsim sweep good.json --seeds 1..9 --node $nodes/abi.so
  raftsim: ../build/tests/abi.so: it was built for node interface 2, but this raftsim has 1
  [3]

## It stops a node that never lets time advance, or floods the network (all)

  $ slow
  $ run good.json --node $nodes/stuck.so | pick -o 'virtual time does not advance' | uniq
  virtual time does not advance
  [3]
  $ echo '{"description": "x", "nodes": 5, "duration": "9s"}' >storm.json
  $ run storm.json --node $nodes/storm.so | pick -o 'it sends while [0-9]+ messages' | uniq
  it sends while 4000?? messages (glob)
  [3]

## It replays and explains a node that dies

  $ save
  [3]
  $ raftsim replay f/crash-1.json 2>&1 | pick 'STILL FAILING|process again'
  The node ended its process again: killed by SIGKILL
  STILL FAILING in the same way (--node ../build/tests/dies.so)
  [3]
  $ (unset STRANGE; raftsim replay f/crash-1.json --search 2 2>&1) | pick UNDECIDED
  UNDECIDED: the run may have taken another way (--node ../build/tests/dies.so)
  $ raftsim replay --json f/crash-1.json 2>&1 | pick -o '"replay":[^}]*\}'
  "replay":{"end":"same","state":"still_failing"}
  [3]
  $ raftsim explain f/crash-1.json 2>&1 | pick 'last steps'
  The last steps before the node ended its process, as saved with the failure:
  $ raftsim explain --json f/crash-1.json 2>&1 | members verdict
  "verdict":"died"
  $ raftsim sweep good.json --seeds 1..2 --corpus f --node $dies 2>/dev/null | pick '^corpus, crash-1'
  corpus, crash-1.json: still failing: killed by SIGKILL
  [3]

## A node that dies goes the whole way from a sweep to a small scenario (all)

It dies at its third entry. With twenty, shrinking could go on until its time is up.

  $ slow
  $ export STRANGE_ENTRY=3
  $ save
  [3]
  $ pick ', seed |^To (reproduce|shrink)' <out
  crash.json, seed 1: killed by SIGKILL (node 3, step 287)
  crash.json, seed 2: killed by SIGKILL (node 2, step 281)
  crash.json, seed 3: killed by SIGKILL (node 3, step 221)
  To reproduce the first failure: raftsim run crash.json --seed 1 --node ../build/tests/dies.so
  To shrink the first failure: raftsim shrink f/crash-1.json
  $ grep -c '"node": ".*/dies.so"' f/crash-1.json
  1

It is replayed with this node, or with another one.

  $ raftsim replay f/crash-1.json &>/dev/null
  [3]
  $ raftsim replay f/crash-1.json --node builtin --search 2 | pick UNDECIDED
  UNDECIDED: the run may have taken another way (raftsim's built-in Raft)
  $ raftsim replay f/crash-1.json --node $nodes/abi.so 2>&1 | pick -o 'interface 2'
  interface 2
  [3]

The failure is shrunk, from its file or from its seed.

  $ raftsim shrink f/crash-1.json --time 10m -o min.json 2>&1 | pick -o 'any seed reproduces it'
  any seed reproduces it
  $ run min.json --node $dies >/dev/null
  [3]
  $ run min.json >/dev/null
  $ raftsim shrink crash.json --seed 2 --node $dies --time 10m -o min.json 2>/dev/null
  $ run min.json --node $dies >/dev/null
  [3]

An exit without a signal is saved, but not shrunk.

  $ export STRANGE=exit
  $ refused raftsim shrink crash.json --node $dies
  raftsim: crash.json: cannot shrink this failure, because the node ended its process without a signal (--node ../build/tests/dies.so)
  $ raftsim sweep crash.json --seeds 1..2 --node $dies --failures g 2>/dev/null | pick 'are saved'
  Failures are saved in g.
  [3]

## The node is in the reports

  $ report() { raftsim sweep good.json --seeds 1..50 --json "$@" &>/dev/null; }
  $ report 1 --shard 1/2 --node $dies; report 2 --shard 2/2; refused raftsim merge 1 2
  raftsim: 2: it ran another Raft implementation (--node) than the other reports
  $ report 2 --shard 2/2 --node $dies; report all --node $dies
  $ raftsim merge 1 2 --json m >/dev/null; cmp m all

## A death among many seeds keeps the annotations of earlier failures

  $ scenario '"expect": {"commits_at_least": 10000}' >never.json
  $ GITHUB_ACTIONS=true STRANGE=abort run never.json crash.json --seeds 1..2 --node $dies |
  > pick -o '^::error file=[^,]*' | sed 's,.*[=/],,'
  never.json
  crash.json
  [3]

## An adapter is not blamed for the limit on a worker's memory

  $ unless_sanitized
  $ STRANGE=memory refused raftsim sweep crash.json --seeds 1..1 -j 1 --max-memory 256MiB --node $dies | pick -o 'reached the limit.*'
  reached the limit on its own memory, which holds the nodes too; raise --max-memory above 256MiB, or look for a leak
