The action "corrupt" flips a bit in the files of a program that declares detects_damage.

  $ export PYTHONPATH=$(cd ../tests/python && pwd) PYTHONDONTWRITEBYTECODE=1
  $ run() { raftsim run "test/corrupted-$1" --portable --node "${node:-$PYTHONPATH/checking.py}" "${@:2}" 2>&1; }
  $ verdict() { run "$@" | unnamed | pick '^(FAILED|AS EXPECTED)'; }
  $ native() {
  >     [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  >     export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  >     ln -sf $RAFTSIM_NODES/native/server .; node=mine.json
  >     sed -e '1a"detects_damage": true,' -e "s/{nodes}/& $1/" $RAFTSIM_NODES/native/black_box.json >$node
  > }

## A node may refuse to start, and the others go on without it (all)

  $ run snapshot --rules --trace - | unnamed | pick -o 'a bit is flipped at|of snapshot, which|node 2 gives up after[^:]*|^(FAILED|AS EXPECTED)'
  a bit is flipped at
  of snapshot, which
  node 2 gives up after it has read a corrupted byte
  node 2 gives up after it has read a corrupted byte
  AS EXPECTED

## A node may lose entries if it does not vote until it has them again (all)

  $ DEFECT=repairs run log --rules --trace - | unnamed | pick -o 'a bit is flipped|node 2 gives up|^(FAILED|AS EXPECTED)'
  a bit is flipped
  AS EXPECTED

## A node must not take damage for the torn end of its log (all)

  $ DEFECT=damage_is_torn raftsim explain test/corrupted-log --portable --node $PYTHONPATH/checking.py 2>&1 | unwrap |
  >     pick -o 'a bit is flipped|Leader Completeness|Node 2 had read the corrupted byte at offset [0-9]+ of log-0'
  a bit is flipped
  Leader Completeness
  Node 2 had read the corrupted byte at offset * of log-0 (glob)

## A node must not load a damaged value (all)

  $ DEFECT=unchecked_snapshot run snapshot --seeds 1..3 --until-failure | unwrap | pick -o '[A-Z][A-Za-z -]* was violated' | sort -u
  Linearizability was violated
  [1]

## A node must not take a damaged file for a missing one (all)

  $ DEFECT=damaged_vote_is_missing verdict start
  FAILED: Durable before Acknowledged was violated
  [1]
  $ DEFECT=damaged_snapshot_is_missing verdict snapshot
  FAILED: Leader Completeness was violated
  [1]

## A black box shows the harm by a lost write (all)

  $ native checksums; verdict log
  AS EXPECTED; 1 expectation not checked
  $ native damage_is_torn; verdict log
  FAILED: Linearizability was violated
  [1]

## Only a node that declares it gets the topic (all)

  $ topic() { raftsim test --node "$1" --runs 1 -j 1 --json - 2>/dev/null | pick -o '"name":"corruption"[^}]*"reason":"[^"]*"'; }
  $ topic $PYTHONPATH/checking.py
  "name":"corruption","result":"not_tested","runs":0,"floor":9,"reason":"the test ended before any of its runs did"
  [1]
  $ topic $PYTHONPATH/compacting.py
  "name":"corruption","result":"not_tested","runs":0,"floor":0,"reason":"the node is not a program that declares detects_damage"
  [1]

## The declaration needs files

  $ printf '%s\n' '#!/bin/sh' 'read -r line' "echo '{\"declare\": {\"detects_damage\": true}}'" >bare; chmod +x bare
  $ refused raftsim run test/corrupted-log --node ./bare
  raftsim: --node './bare': /declare/detects_damage: only files can be corrupted, so it needs "calls", and cannot have "scratch_files"
