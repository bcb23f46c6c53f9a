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
  $ explain() { raftsim explain calm.json --node mine.json | sed -E 's,/[^ ]*/,,; s/(step |[a-z]:)[0-9]+/\1N/; s/^ *> +[0-9]+/at/'; }
  $ needs_places() { [ -z "$(left_out symbols)" ] || exit 80; }

## A server that exits on purpose is restarted, and keeps what it wrote before (all)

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

## Another code, a panic, a signal and a first start that fails are not excused (all)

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
  mine.json:1:123: /restart_on_exit/0: 256 is not a whole number from 0 to 255

## The earlier name of a bare abort finds it in a saved failure, but does not waive it (all)

  $ settings './ends abort'; run --allow contract.step_refused_input >out
  [3]
  $ run --failures saved >out
  [3]
  $ sed -i 's/contract.program_crashed: abort[^"]*/contract.step_refused_input/; s/"machine_version": [0-9]*/"machine_version": 3/' saved/*.json
  $ raftsim replay saved/*.json 2>&1 | pick -o 'STILL FAILING in the same way'
  STILL FAILING in the same way
  [3]

## A member that keeps exiting fails the run, although the clients are served (all)

  $ settings './ends always' '"restart_on_exit": [1],'
  $ run | unwrap | pick -o 'node 2 has exited [0-9]+ times, and still does not stay up|FAILED: [A-Z][A-Za-z -]* was violated'
  node 2 has exited * times, and still does not stay up (glob)
  FAILED: Progress was violated
  [1]

## A crash has its place in the source, and the node's last lines (all)

  $ needs_places
  $ settings './ends library'; explain | sed -n '/In the source/,$p' | pick -v '^ ?[0-9]+ |^$|^To see'
  In the source
  In step N, node 2 gets the signal 11 (Segmentation fault):
  ends.c:N, in end
  at puts(nothing); /* the call */
  called from ends.c:N, in main
  The last lines
  Node 2 printed last:
  step N: node 2 is up
  $ place() { settings "./ends $1"; explain | pick 'In step|^at'; }
  $ place abort; place always; place handler
  In step N, node 2 aborts:
  at abort();
  In step N, node 2 exits with code 1:
  at exit(1);
  In step N, node 2 gets a signal, and exits with code 11:
  at *nothing = 1; /* the store */

## The verdict of a test has them too (all)

  $ needs_places
  $ settings './ends abort'
  $ raftsim test --node mine.json --runs 1 -j 1 --json report.json 2>&1 |
  >   pick -o 'crashed: abort at ends.c|[0-9] abort\(.*|printed last:' | sed 's/^[0-9] //' | sort -u
  abort();
  crashed: abort at ends.c
  printed last:
  [3]
  $ raftsim merge report.json | pick -o 'Node 2 printed last'
  Node 2 printed last
  [3]

## Without debug information, the last lines remain

  $ strip -o stripped ends; settings './stripped null'
  $ explain | pick 'In the source|printed last'
  Node 2 printed last:

## The threads of a deadlock are shown, each with the holder of its lock (all)

  $ needs_places
  $ settings './ends deadlock'; explain | pick 'stuck|holds the|^at' | sed -n 1,4p
  On node 1, a thread is stuck: it waits for a lock:
  at pthread_mutex_lock(&second); /* the main thread's wait */
  The thread that holds the lock waits for a lock:
  at pthread_mutex_lock(&first); /* the other thread's wait */

It has not begun to listen, so no wait is long enough to blame the port.

  $ run --set expect.progress_within=20s | unnamed | pick '^FAILED'
  FAILED: Progress was violated
  [1]

## A function of a header is named with that header

  $ needs_places
  $ printf 'static void fail(void)\n{\n    *(volatile int *)0 = 1;\n}\n' >fail.h
  $ printf '#include "fail.h"\nint puts(const char *text)\n{\n    fail();\n    return *text;\n}\n' >fail.c
  $ cc -g -shared -fPIC fail.c -o fail.so
  $ settings './ends library' '"environment": {"LD_PRELOAD": "'$PWD'/fail.so"},'; explain | pick ', in '
  fail.h:N, in fail
  called from fail.c:N, in puts
  called from ends.c:N, in end
  called from ends.c:N, in main

## A panic in Rust has its message and its place, also in a thread (all)

  $ needs_places; command -v rustc >/dev/null || exit 80
  $ rustc -g ../tests/nodes/native/rust/panics.rs
  $ panic() { settings "$1"; explain | unwrap | pick -o '(node .|a thread) panics: [^,]*, in [a-z:.]*' | sed 's/node ./node/'; }
  $ panic ./panics; panic './panics thread'
  node panics: index out of bounds: the len is 0 but the index is 1: panics.rs:N, in panics::work
  a thread panics: index out of bounds: the len is 0 but the index is 2: panics.rs:N, in panics::work

## A panic in Go has them, even in a stripped program, and its exit code is not excused (all)

  $ command -v go >/dev/null || exit 80
  $ go build -ldflags=-s ../tests/nodes/native/go/panics/panics.go
  $ settings ./panics '"restart_on_exit": [2],'
  $ run | unwrap | pick -o 'the program crashed: panic: [^:]*: [^:]*:[0-9]+'
  the program crashed: panic: runtime error: index out of range [1] with length 0 at panics.go:12
  [3]
  $ explain | pick '^at|, in '
  panics.go:N, in main.work
  at println(log[len(os.Args)])

## A thread that keeps spinning gets a remark with its place

  $ needs_places
  $ settings './ends spin'; run | unwrap | sed 's,/[^ ]*/,,g; s/:[0-9][0-9]*/:N/g' | pick -o 'a thread may be spinning.*in main|AS EXPECTED'
  a thread may be spinning, because it has read the clock, taken locks or retried calls for an election timeout without blocking: in node 2. It is at ends.c:N, in end, called from ends.c:N, in main
  AS EXPECTED

## An endless loop is a finding with its place (all)

  $ needs_places
  $ settings './ends loop'; RAFTSIM_STEP_SECONDS=1 run | sed 's,/[^ ]*/,,g; s/:[0-9][0-9]*/:N/g' | pick -o 'ends.c:N, in .*'
  ends.c:N, in end
  ends.c:N, in main
  [3]
