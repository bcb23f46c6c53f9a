How a program of the native kit ends, and what raftsim then shows. In ends.c, node 1 serves the clients,
and node 2 ends.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ native=../build/tests/nodes/native
  $ ln -s $native/ends $native/tricks .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ settings() { # COMMAND [KEYS]
  >   cat >mine.json <<END
  > {"command": "$1", "election_timeout_ms": [150, 300], "addresses": ["127.0.0.1:{7000+node}"], $2
  >  "client": {"protocol": "lines", "write": {"request": "{key} {value}", "ok": "done"},
  >    "read": {"request": "{key}", "ok": "?*", "missing": ""}}}
  > END
  > }
  $ scenario '"workload": {"clients": 1, "rate": "10/s", "sessions": false},
  >   "expect": {"progress_within": "3s"}' >calm.json
  $ run() { raftsim run calm.json --node mine.json "$@" 2>&1; }
  $ verdict() { run | unnamed | pick '^(FAILED|AS EXPECTED|node 2: the program)'; }

## A server that exits on purpose is restarted, and keeps what it wrote before

  $ settings './ends once'; verdict | pick '^node'
  node 2: the program ended with exit code 1: cannot join
  [3]
  $ settings './ends once' '"restart_on_exit": [0, 1],'; verdict
  AS EXPECTED
  $ run -v | pick -o 'node 2 exits.*|restart: node.*'
  node 2 exits with code 1
  restart: node 2

Glue is not asked after the exit.

  $ sed 's,./server.*",./tricks exit"\, "restart_on_exit": [7],' $native/with_state.json >mine.json
  $ run -v --set workload.clients=0 --set expect.progress_within=never | pick -o 'restart: node 2|AS EXPECTED' | uniq
  restart: node 2
  AS EXPECTED

## Another code, a panic, a signal and a first start that fails are not excused

  $ settings './ends once' '"restart_on_exit": [2],'; verdict | pick '^node'
  node 2: the program ended with exit code 1: cannot join
  [3]
  $ settings './ends panic' '"restart_on_exit": [1],'; verdict
  node 2: the program ended with exit code 1: panic: no log
  FAILED: the program crashed
  [3]
  $ settings './ends null' '"restart_on_exit": [11, 139],'; verdict | pick '^FAILED'
  FAILED: the program crashed
  [3]
  $ settings './ends' '"restart_on_exit": [2],'; refused run | pick 'exit code'
  raftsim: --node 'mine.json': the program ended with exit code 2
  $ settings './ends once' '"restart_on_exit": [256],'; refused run
  raftsim: --node 'mine.json': /restart_on_exit: write a list of exit codes, from 0 to 255

## A member that keeps exiting fails the run, although the clients are served

  $ settings './ends always' '"restart_on_exit": [1],'
  $ run | unwrap | pick -o 'node 2 has exited [0-9]+ times, and still does not stay up|FAILED: [a-z]* was violated'
  node 2 has exited * times, and still does not stay up (glob)
  FAILED: progress was violated
  [1]
