`raftsim compare`: what it refuses, and what its tables say.

  $ cat >crash.json <<'END'
  > {"description": "x", "duration": "3s", "expect": {"elections_at_least": 2},
  >  "faults": [{"at": "1s", "crash": "leader", "for": "500ms"}]}
  > END
  $ compare() { raftsim compare "$@" 2>&1; }
  $ nodes=../build/tests

## It refuses what is wrong

  $ refused compare crash.json
  raftsim: compare needs --node NODE for each implementation
  $ refused compare --node builtin
  raftsim: compare needs a scenario file, or a folder of them
  $ refused compare --node builtin -
  raftsim: compare reads each scenario many times, which a stream such as standard input does not allow; save it to a file first
  $ refused compare --node builtin none.json
  raftsim: none.json: No such file or directory
  $ scenario '"nodes": 0' >bad.json; refused compare --node builtin bad.json
  bad.json:1:49: /nodes: 0 is not a whole number from 1 to 128
  $ refused compare --node none crash.json
  raftsim: --node none: no none.so in RAFTSIM_NODES or among the adapters installed with raftsim; to load a file, give a path with a '/', such as ./mine.so
  'raftsim help nodes' lists the names.
  $ compare --node $nodes/abi.so crash.json
  raftsim: ../build/tests/abi.so: it was built for node interface 2, but this raftsim has 1
  [3]
  $ refused compare --node builtin --node builtin crash.json
  raftsim: two implementations are called "builtin"; rename one in its adapter
  $ refused compare --node builtin --seeds 5 crash.json
  raftsim: --seeds '5': write 1..5 for so many seeds, or 5..5 for one
  $ refused compare --node builtin --seeds 1..100001 crash.json
  raftsim: --seeds: compare runs 100000 seeds at most
  $ refused compare --node builtin -j 0 crash.json
  raftsim: --jobs '0': expected a number from 1 to 1024, decimal or 0x hexadecimal
  $ refused compare --node builtin crash.json -o crash.json
  raftsim: --output crash.json would overwrite a file that is not a table of 'raftsim compare'; choose another name, or remove the file first
  $ cp $nodes/tick.so x.so; refused compare --node ./x.so crash.json -o x.so
  raftsim: --output x.so would overwrite a file that is not a table of 'raftsim compare'; choose another name, or remove the file first
  $ refused compare --node builtin crash.json -o no/where
  raftsim: cannot write no/where: No such file or directory

## It says what became of each implementation

  $ compare crash.json --node builtin --node $nodes/tick.so | pick -B 1 '^crash.json'
  scenario builtin tick
  crash.json as expected as expected
  $ compare crash.json --node builtin --seeds 1..4 | pick '^(The 4 runs|recoveries from)'
  The 4 runs that the implementation completed
  recoveries from faults 4
  $ compare crash.json --node builtin --seeds 18446744073709551590..18446744073709551615 |
  > pick '^The .* runs'
  The 26 runs that the implementation completed
  $ compare crash.json --node builtin -o x.md >/dev/null; pick '^# |raftsim compare' <x.md
  # Comparison
  raftsim compare --seeds 1..10 --node builtin FILE...

## It says what an implementation lacks, or misses (all)

  $ cat >add.json <<'END'
  > {"description": "x", "duration": "2s", "nodes": 4,
  >  "members": [{"node": 1}, {"node": 2}, {"node": 3}],
  >  "faults": [{"at": "1s", "add": 4}], "expect": {"voters": [1, 2, 3, 4]}}
  > END
  $ compare add.json --node $nodes/tick.so --node builtin --seeds 1..3 | pick -B 1 '^add.json lacks'
  scenario tick builtin
  add.json lacks members as expected
  $ compare add.json --node $nodes/tick.so --seeds 1..3 -j 2 | pick '^lacks a'
  lacks a required feature 3
  $ compare add.json --node $nodes/tick.so | pick '^(Why runs|scenario seed|add.json 1)'
  Why runs of tick failed
  scenario seed why
  add.json 1 the scenario needs members, which this Raft lacks
  $ scenario '"expect": {"commits_at_least": 1000000}' >never.json
  $ compare never.json --node builtin | pick '^never.json misses'
  never.json misses expect.commits_at_least
  $ compare never.json --node builtin --seeds 7..9 | pick '^misses an'
  misses an expectation 3

## One that dies takes only its own run, and no figure is made of it

  $ export STRANGE=kill
  $ compare crash.json --seeds 1..3 --node builtin --node $nodes/dies.so | pick '^crash.json as'
  crash.json as expected killed by SIGKILL
  $ compare crash.json --seeds 1..30 --node $nodes/dies.so | pick '^died'
  died 30
  $ compare crash.json --seeds 1..3 --node $nodes/dies.so --node builtin | pick '^The .* runs'
  The 0 runs that every implementation completed
  $ compare crash.json --seeds 1..3 --node $nodes/stuck.so | pick '^crash.json breaks'
  crash.json breaks its contract
