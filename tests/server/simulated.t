raftkv, the binary that is installed, behind the native kit: with its state, and as a black
box. Its cluster forms by joining, and an entry of its log may hold several commands.

  $ PATH=$PWD/../build/tools/server:$PWD/../build/tests/server:$PATH
  $ cp ../tests/server/raftkv.json state.json; sed '/"state"/d' state.json >box.json
  $ run() { raftsim run --details "test/$1" --portable --set nodes=3 --node "${@:2}"; }
  $ verdict() { raftsim test -j 1 --no-shrink --quiet --verbose --node "$@" 2>/dev/null; }
  $ found() { # DEFECT SETTINGS SCENARIO
  >     [ -z "$(command -v "raftkv-$1")" ] && exit 80
  >     sed "s/raftkv serve/raftkv-$1 serve/" "$2" >defect.json
  >     run "$3" defect.json --seeds 1..30 --until-failure --failures f | pick -o '[A-Z][A-Za-z -]* was violated' | uniq
  > }

## It passes with its state

  $ run snapshots state.json | pick -o '^AS EXPECTED|snapshots [1-9][0-9]* made, [1-9]|^holds (Election|Log M|Linear)' | sed 's/[0-9]\+/N/g'
  snapshots N made, N
  holds Election
  holds Log M
  holds Linear
  AS EXPECTED
  $ for scenario in crashes unsynced own-service; do run $scenario state.json | tail -n 1; done
  AS EXPECTED (--node state.json)
  AS EXPECTED (--node state.json)
  AS EXPECTED (--node state.json)

## It passes as a black box

  $ run churn-reads box.json | pick -o '^AS EXPECTED|^holds Linear|This is a black box'
  holds Linear
  This is a black box
  AS EXPECTED
  $ run acknowledged-unsynced box.json --seed 2 | tail -n 1
  AS EXPECTED; 1 expectation not checked (--node box.json)

## Only the protocol of Redis has pipelines

  $ sed -i 's/"redis"/"http"/' box.json; refused run crashes box.json | pick -o '/client/pipelines.*'
  /client/pipelines: this needs the protocol "redis"

## It passes the floor with its state (long)

  $ verdict state.json --runs 80 | pick -o '^[A-Z]{6,}'
  PASSED

## It passes the floor as a black box (long)

  $ verdict box.json --runs 80 | pick -o '^[A-Z]{6,}'
  PASSED

## A reply before the sync is found

  $ found reply-before-sync box.json acknowledged-unsynced
  Linearizability was violated
  [1]
  $ found reply-before-sync state.json acknowledged-unsynced
  [A-Z][A-Za-z -]* was violated (re)
  [1]

## A stale read is found, and the saved failure knows its binary

  $ found stale-read box.json churn-reads
  Linearizability was violated
  [1]
  $ cp box.json defect.json; raftsim replay f --node defect.json --search 0 | pick '^Note|^The one'
  Note: the binary has changed since f/churn-reads-*.json was saved. (glob)
  The one that failed was raftkv-stale-read *, and this is raftkv *. (glob)

## Answers out of order are found

  $ found out-of-order box.json reads
  Linearizability was violated
  [1]
  $ pick -o 'written by nobody' <f/reads-*.json | uniq
  written by nobody

## Forming may take longer than raftsim waits for a line

The lock stands for another worker that forms the cluster.

  $ export XDG_CACHE_HOME=$PWD/cache
  $ run own-service box.json --json | members hash >first
  $ flock cache/raftsim/formed/* sh -c 'touch locked; sleep 25' &
  $ await test -e locked; run own-service box.json --json | members hash | cmp - first
