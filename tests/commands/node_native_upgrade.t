Upgrades in the native kit. A third argument makes the server of tests/nodes/native a new version, which writes its file
in another format. `new_format` still reads the old one, and `only_new_format` does not.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ native=../build/tests/nodes/native
  $ ln -s $native/server $native/replies .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ upgrade() { sed '1a"upgrade": "./server {node} {nodes} '"$2"'",' "$native/$1.json" >mine.json; }
  $ run() { raftsim run --details "$1" --node mine.json "${@:2}" 2>&1; }
  $ verdict() { run "$@" | unnamed | pick '^(FAILED|AS EXPECTED)'; }

## A node keeps its new version, and "a node" is one that has the old one

  $ cat >mine.json <<END
  > {"command": "./replies old", "upgrade": "./replies new", "election_timeout_ms": [150, 300], "nodes": [1, 2],
  >  "addresses": ["127.0.0.{node}:7001"], "client": {"protocol": "redis"}}
  > END
  $ scenario '"nodes": 2, "workload": {"clients": 0}, "expect": {"progress_within": "never"}, "faults": [
  >   {"at": "10ms", "crash": 1, "for": "1ms"}, {"at": "20ms", "upgrade": 1, "for": "1ms"},
  >   {"at": "30ms", "crash": "all", "for": "1ms"}, {"at": "40ms", "upgrade": "a node", "for": "1ms"},
  >   {"at": "50ms", "upgrade": "a node", "optional": true}]' >script.json
  $ RAFTSIM_PRINTS=1 run script.json --trace trace | pick 'argument|fault 5'
  node 1: argument old
  node 2: argument old
  node 1: argument old
  node 1: argument new
  node 1: argument new
  node 2: argument old
  node 2: argument new
  fault 5 (line 4): the optional fault "upgrade" never happened: no node matched
  $ pick -o 'upgrade: .*' <trace
  upgrade: node 1 runs the new version from now on (/faults/1)
  upgrade: node 2 runs the new version from now on (/faults/3)

## A compatible version passes, and each run repeats (all)

  $ upgrade black_box new_format; verdict test/upgrade --portable --double-check 1
  AS EXPECTED; 1 expectation not checked
  $ upgrade with_state new_format; verdict test/upgrade-half-way --portable
  AS EXPECTED

## A version that misreads the old file fails, and the failure names the versions (all)

The run of a seed differs between compilers and C libraries.

  $ upgrade black_box only_new_format
  $ run test/upgrade --portable --seeds 1..20 --until-failure -q | pick -o '[A-Z][A-Za-z -]* was violated'
  Linearizability was violated
  [1]
  $ upgrade with_state only_new_format
  $ scenario '"workload": {"clients": 1, "rate": "20/s", "sessions": false},
  >   "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "50ms", "pause": 2, "for": "1ms"}, {"at": "400ms", "upgrade": 1, "for": "1ms"}]' >one.json
  $ run one.json --failures saved | tr -s ' \n' ' ' | pick -o 'When the run ended[^.]*|FAILED[^(]*violated'
  When the run ended, node 1 had the new version, and nodes 2, 3 the old one
  FAILED: Durable before Acknowledged was violated
  [1]
  $ raftsim shrink saved/*.json --node mine.json -j 1 --output small.json >/dev/null 2>&1
  $ pick -o '"(upgrade|pause)"' <small.json
  "upgrade"
  $ raftsim explain small.json --node mine.json | pick -o 'upgrade: node . runs the new version'
  upgrade: node 1 runs the new version

## A test has the topic only with a new version (all)

  $ topic() { raftsim test --node mine.json --runs 1 -j 1 --json - 2>/dev/null | pick -o '"name":"upgrade"[^}]*"reason":"[^"]*"'; }
  $ upgrade black_box new_format; topic
  "name":"upgrade","result":"not_tested","runs":0,"floor":6,"reason":"the test ended before any of its runs did"
  [1]
  $ cp $native/black_box.json mine.json; topic
  "name":"upgrade","result":"not_tested","runs":0,"floor":0,"reason":"the node has no new version"
  [1]
  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "1ms", "upgrade": 1}]' >one.json
  $ run one.json | unwrap | pick -o 'NOT TESTED[^,]*|upgrade .required.'
  upgrade (required)
  NOT TESTED: the scenario needs upgrade
  [1]

## A missing program is found before any run

  $ sed '1a"upgrade": "./server-2",' $native/black_box.json >mine.json; refused run test/upgrade
  raftsim: --node 'mine.json': ./server-2: No such file or directory. A path counts from the folder of this file.
