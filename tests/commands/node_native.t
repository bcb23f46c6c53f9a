The native kit, with the Raft in C++ and the other programs of tests/nodes/native. Its system
calls are compared with Linux's in tests/probes. RAFTSIM_NODES selects a kit that traps undefined behaviour.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ native=../build/tests/nodes/native
  $ ln -s $native/server $native/tricks .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes

`settings` writes mine.json from one of the two files, with the changes of sed. `plant` adds a defect.

  $ settings() { sed -e '' "${@:2}" "$native/$1.json" >mine.json; }
  $ plant() { settings "$1" -e '1a"environment": {"DEFECT": "'"$2"'"},' "${@:3}"; }
  $ both='1a"state": true,'
  $ run() { raftsim run --details "$1" --node mine.json "${@:2}" 2>&1; }
  $ verdict() { run "$@" | unnamed | pick '^(FAILED|AS EXPECTED|[0-9]+ of [0-9]+ runs)'; }

`finds` tries seeds in turn, because the run of a seed differs between compilers and C libraries.

  $ finds() { # SETTINGS DEFECT SCENARIO
  >   plant "$1" "$2"
  >   run "${@:3}" --seeds 1..50 --until-failure -q | pick -o '[A-Z][A-Za-z -]* was violated' | sed -n 1p
  > }

`trick` lets tricks.cc be the node, and `error` prints why mine.json is refused.

  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never"}' >idle.json
  $ scenario '"duration": "2s", "workload": {"clients": 3, "rate": "100/s",
  >   "timeout": "50ms", "sessions": false}' | sed 's/"duration": "1s", //' >short.json
  $ scenario '"workload": {"clients": 1, "rate": "20/s", "sessions": false},
  >   "disk": {"loses_unsynced": true, "unfinished_writes": "lost"},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "300ms", "crash": "all", "for": "10ms"}]' >power.json
  $ starts() { settings with_state -e "s#./server {node} {nodes}#$1#" "${@:2}"; }
  $ trick() { starts "./tricks $1" "${@:2}"; }
  $ error() { refused run "${1:-idle.json}" | sed "s/^raftsim: --node '[^']*': //"; }

## A correct Raft passes with its state, as a black box, and in both ways (all)

  $ settings with_state; verdict test/unsynced --portable --rules
  AS EXPECTED
  $ settings black_box; verdict test/unsynced --portable
  AS EXPECTED; 1 expectation not checked
  $ settings black_box -e "$both"; run test/crashes --portable --rules | pick -o '^holds (Election Safety|Linearizability)|^AS EXPECTED'
  holds Election Safety
  holds Linearizability
  AS EXPECTED

## Its glue has at most 20 lines

  $ [ "$(grep -c . ../tests/nodes/native/glue.cc)" -le 20 ]

## Defects of the Raft are found by its state

  $ finds with_state no_fsync power.json
  Durable before Acknowledged was violated
  [1]
  $ finds with_state figure_8 test/figure-8 --portable
  Leader Completeness was violated
  [1]

## Other defects are found by its state, and the Raft without them passes (all)

  $ finds with_state forgotten_vote test/crashes --portable
  Durable before Acknowledged was violated
  [1]
  $ finds with_state even_majority test/elections --portable --set nodes=4
  Election Safety was violated
  [1]
  $ settings with_state; verdict test/figure-8 --portable --rules
  AS EXPECTED
  $ verdict test/elections --portable --rules --set nodes=4
  AS EXPECTED

## The correct Raft passes the required runs, with its state and as a black box (all)

  $ slow; for kind in with_state black_box; do
  >   settings $kind; raftsim test --node mine.json --runs $(effort required 200) --rules -q 2>/dev/null | tail -n 1
  > done
  PASSED: * runs (--node mine.json) (glob)
  PASSED: * runs (--node mine.json) (glob)

## A race between two locks is found (all)

  $ coups=$(for n in {0..39}; do echo "{\"at\": \"$((25 * n))ms\", \"expire_timer\": $((n % 3 + 1))}"; done)
  $ scenario '"workload": {"clients": 12, "sessions": false, "timeout": "20ms"},
  >   "network": {"delay": "200us"}, "faults": ['"$(paste -sd, <<<"$coups")]" >coups.json
  $ settings with_state; verdict coups.json --seeds 1..4 -q
  4 of 4 runs as expected
  $ finds with_state race coups.json
  Log Matching was violated
  [1]

## Defects that a client can see are found in a black box (all)

  $ settings black_box; verdict power.json
  AS EXPECTED
  $ finds black_box no_fsync power.json
  Linearizability was violated
  [1]
  $ finds black_box stale_read test/partitions --portable
  Linearizability was violated
  [1]
  $ finds black_box early_reply test/partitions --portable
  Linearizability was violated
  [1]

## An exception at a refused connection, and a read that takes a part for the whole, are found (all)

A follower is killed for a while, and falls behind.

  $ scenario '"workload": {"clients": 6, "sessions": false}, "faults": [
  >   {"at": "0s", "expire_timer": 1}, {"at": "50ms", "crash": 2, "for": "900ms"}]' >killed.json
  $ settings with_state; verdict killed.json
  AS EXPECTED
  $ plant with_state never_refused; run killed.json | unwrap | pick -o 'connect: Connection refused' | uniq
  connect: Connection refused
  [3]
  $ plant with_state whole_message; run killed.json | unwrap | pick -o 'iostream error' | uniq
  iostream error
  [3]

## A seed gives one hash, also in a container (all)

The filter refuses personality(), as Docker's does, and real sockets.

  $ $native/contained setarch -R true 2>&1 | pick -o 'not permitted'
  not permitted
  [1]
  $ hashes() {
  >   for way in env "env UNUSED=$(printf %999s | tr ' ' x)" $native/contained $native/contained; do
  >     RAFTSIM_PRINTS=1 $way raftsim run "$1" --node mine.json --seed 7 2>&1 |
  >       pick '^hash|^node .* is [0-9]+$' | tee seen | cksum
  >   done | uniq | wc -l
  > }
  $ settings black_box -e "$both"; hashes short.json
  1
  $ trick addresses; hashes idle.json
  1
  $ pick -o '^node 1: [a-z_]+' <seen | cut -d' ' -f3 | unwrap
  stack heap map code library environment thread random_device rdtsc

Another seed gives other random numbers, and so another hash.

  $ RAFTSIM_PRINTS=1 run idle.json --seed 8 | pick '^hash|^node 1: random_device' | grep -c -x -F -f seen
  0
  [1]

## Real files are read, and never changed (all)

  $ for file in read removed written; do echo real >$file; done
  $ trick files -e '1a"environment": {"WRITTEN": "'"$PWD"'/written"},'
  $ RAFTSIM_PRINTS=1 run idle.json | pick -o '^node 1: read.*|^AS EXPECTED'
  node 1: read real, then changed
  AS EXPECTED
  $ settings with_state; verdict short.json
  AS EXPECTED
  $ cat read removed written | unwrap; ls | unwrap
  real real real
  idle.json mine.json power.json read removed server short.json tricks written

The data of a real run would be on the disk of each node.

  $ trick leftover; error
  the program has found the real file ./read, and now changes it. If it is left from a real run, remove it. Otherwise put its text into "files".

## Rare calls of event loops, gRPC and Rust get the answers of Linux

  $ trick rare_calls; RAFTSIM_PRINTS=1 run idle.json | pick -o '^node 1: .*: .*|^AS EXPECTED'
  node 1: epoll_pwait2: works
  node 1: error queue: Resource temporarily unavailable
  node 1: no path: Bad address
  AS EXPECTED

## Asynchronous I/O gives the results of Linux, and waits for the disk only in the background

  $ ./tricks aio >linux; grep -q '^setup: works' linux || exit 80
  $ trick aio; RAFTSIM_PRINTS=1 run idle.json | sed -n 's/^node 1: //p' | tail -n +2 | diff linux -
  $ pick '^efa|^write|^event 7' <linux
  write: works
  event 7: 3
  event 7: 3
  efadef: 2 signals
  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never"},
  >   "faults": [{"at": "0s", "disk": {"nodes": 1, "hangs": true}}]' >hanging.json
  $ RAFTSIM_PRINTS=1 run hanging.json | pick '^node [12]: (write|read)' | sort
  node 1: write: works
  node 2: read: works
  node 2: write: works

## A scenario may make the timer of a program expire while it has none

  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never"},
  >   "faults": [{"at": "100ms", "expire_timer": 1}]' >hurried.json
  $ trick no_timer; verdict hurried.json
  AS EXPECTED

## A server with leases gets steady clocks (all)

  $ scenario '"workload": {"clients": 0},
  >   "faults": [{"at": "0s", "clock": {"nodes": 2, "rate": "900%"}}]' >drifting.json
  $ sed 's/900%/0%/' drifting.json >steady.json
  $ hashes() {
  >   for file in drifting steady; do run $file.json --portable | pick '^hash'; done | uniq | wc -l
  > }
  $ settings with_state; hashes
  2
  $ settings with_state -e '1a"leases": true,'; hashes
  1

It is not said to lack them, also when its report is read back.

  $ scenario '"workload": {"clients": 0}, "raft": {"lease_reads": true}' >leased.json
  $ run leased.json --max-steps 10 | pick '^lacks'
  lacks leases that a scenario controls (required), reads (required); pre_vote (optional), check_quorum (optional), which a node of this kind cannot declare
  [1]
  $ raftsim test --node mine.json --runs 1 -j 1 -qv --json report.json --junit junit.xml |
  >   unwrap | pick -o 'The node reads by[^.]*|check_quorum, [a-z]*'
  The node reads by lease, so its clocks were kept together, and their drift was not tested
  check_quorum, priorities
  [1]
  $ raftsim merge -v report.json | unwrap | pick -o 'The node reads by lease'
  The node reads by lease
  [1]
  $ pick -o '[^"]*own leases' <junit.xml
  a scenario cannot control the node's own leases
  >a scenario cannot control the node's own leases

## What the kit cannot run is refused by name (all)

  $ cp tricks arm; printf '\267' | dd of=arm bs=1 seek=18 conv=notrunc status=none
  $ starts ./arm; error | sed 's, /.*/, ,'
  the native kit cannot simulate arm, which is for another processor than x86-64
  $ echo 'exec ./server' >script; starts ./script; error | sed 's,^/.*/,,'
  script is not a program in machine code. For a script, add a first line with #!, or begin the command with its interpreter.
  $ trick child; error
  the native kit cannot simulate child processes, and tricks starts one. It runs as a node, with the command: ./tricks child. A script can run another program only by exec. Start the server itself, in the foreground, and turn off any feature that forks
  $ trick unknown_call; error
  the native kit cannot simulate the system call sysfs (139)
  $ trick alarm; error
  the native kit cannot simulate a timer that sends a signal, such as alarm()

The same holds in a sweep, which saves no failure.

  $ trick child; refused raftsim sweep idle.json --node mine.json --seeds 1..2 -j 1 --failures saved | pick -o 'child processes' | uniq
  child processes
  $ find . -path './saved/*.json'

## A loop that counts without calls is a finding (all)

  $ trick loop; RAFTSIM_STEP_SECONDS=1 run idle.json | unwrap | pick -o 'has a thread .* without blocking'
  has a thread that has run for 1 s (RAFTSIM_STEP_SECONDS) without blocking
  [3]

## A thread may poll under a lock, or wait in the middle of a compaction (all)

  $ trick busy; verdict idle.json
  AS EXPECTED
  $ trick "halves 'follower 3 0 2|1 1|2 2|3 3'" -e '1a"snapshots": true,'; verdict idle.json
  AS EXPECTED

It is a violation if the log stays like that.

  $ trick "half 'follower 3 0 2|1 1|2 2|3 3'" -e '1a"snapshots": true,'; verdict idle.json
  FAILED: Log Matching was violated
  [1]

## A port can be had once for each kind of IP

  $ trick both_ips; RAFTSIM_PRINTS=1 run idle.json | pick '^node 1: IP'
  node 1: IPv6 only: works
  node 1: IPv4: works
  node 1: IPv4: Address already in use

## A crash is reported with its last words (all)

  $ crash() { trick "$1"; run idle.json | unnamed | pick '^my last|^node 1:|^what|^FAILED' | sed 's/ (at.*//'; }
  $ crash null | sed 's/;.*//'
  my last words
  node 1: the program crashed: Segmentation fault (signal 11)
  FAILED: the program crashed
  [3]
  $ strip -o bare tricks; sed -i s/tricks/bare/ mine.json; run idle.json | unwrap | pick -o 'addr2line -Cfie PROGRAM 0x[0-9a-f]+' |
  >   sed s/PROGRAM/tricks/ | sh | pick -o 'read_nothing' | uniq
  read_nothing
  [3]
  $ crash null_in_library | pick '^node 1'
  node 1: the program crashed: Segmentation fault (signal 11)
  [3]
  $ crash sigpipe
  my last words
  node 1: the program crashed: Broken pipe (signal 13)
  FAILED: the program crashed
  [3]
  $ crash exception
  my last words
  what(): no log
  node 1: the program was killed by SIGABRT: terminate called after throwing
  FAILED: the program crashed
  [3]
  $ run idle.json --json | pick -o '"headline":"[^"]*"'
  "headline":"Node 1 crashed: no log"
  "headline":"Node 1 crashed: no log"
  "headline":"Node 1 crashed: no log"
  [3]
  $ crash exit
  my last words
  node 1: the program ended with exit code 7: my last words
  FAILED: the process of a node ended
  [3]
  $ RAFTSIM_PRINTS=1 crash exit | tail -n 2
  node 1: the program ended with exit code 7: my last words
  FAILED: the process of a node ended
  [3]

## Mistakes in the settings are named (all)

  $ wrong() { settings black_box -e "$1"; error "${@:2}"; }
  $ wrong 's/300\],/300]/'
  mine.json:4:3: found '"', where JSON expects ',' or '}'
  $ wrong '1c[1]
  > 2,$d'
  mine.json:1:1: a list is not an object; write {...} with the keys in 'raftsim help native'
  $ wrong '/"command"/d'
  mine.json:1:1: the key "command" is missing; write how a node starts, such as "./server --id {node}"
  $ wrong '/"election/d'
  mine.json:1:1: the key "election_timeout_ms" is missing; write the shortest and the longest that the server uses, such as [150, 300]
  $ wrong '/"addresses"/d'
  mine.json:1:1: the key "addresses" is missing; write where a node listens, such as ["127.0.0.1:{7000+node}"]
  $ wrong 's/"body"/"data"/'
  mine.json:8:45: /client/write/data: unknown key "data"; possible here: "request", "headers", "body", "ok", "missing", "refused" or "encoding"
  $ wrong 's/150, 300/300, 150/'
  mine.json:3:26: /election_timeout_ms: the minimum must come first, but it is larger than the maximum
  $ wrong 's/150, 300/0.15, 0.3/'
  mine.json:3:27: /election_timeout_ms/0: 0.15 is not a whole number from 1 to 150000
  mine.json:3:33: /election_timeout_ms/1: 0.3 is not a whole number from 1 to 150000
  $ wrong 's/"{8000+node}"/8000/'
  mine.json:7:13: /client/port: 8000 is not a string; write text in quotation marks
  $ wrong 's/{8000+node}/http/' short.json
  /client/port: http is not a port
  $ wrong 's/"http"/"grpc"/'
  mine.json:6:17: /client/protocol: "grpc" is not known; write "redis", "http", "lines", "raw" or "glue"
  $ wrong 's/"{value}"/"1"/'
  mine.json:8:14: /client/write: the request lacks {value}
  $ wrong 's/{nodes}/{count}/'
  there is no placeholder {count} here. There are sums such as {node}, {nodes} and {7000+node}, {all(,)TEXT}, {peers(,)TEXT}, and in a request {key}, {value} and {id}. To keep the braces, write {literal:count}.
  $ wrong 's/{nodes}/{peers(,){node}/'
  a list has no end: ,){node}. Write such as {all(,)n{node}}.
  $ wrong "s/{nodes}/'&/"
  a quote has no end: ./server {node} '{nodes}
  $ wrong 's,\./server,./missing,'
  ./missing: No such file or directory. A path counts from the folder of this file.
  $ wrong 's,\./server,missing-server,'
  there is no program missing-server on the PATH. For one beside this file, write ./missing-server.
  $ wrong 's/:{7000+node}//'
  /addresses: 127.0.0.1 is not a host of IPv4 with a port, such as 127.0.0.1:{7000+node}
  $ wrong 's/{7000+node}/7000/'
  /addresses: the nodes 1 and 2 both have 127.0.0.1:7000. Put {node} into the host or the port.
  $ wrong '1a"command": "./server",'
  mine.json:3:3: /command: the key "command" appears twice
  $ settings with_state -e 's/true/false/'; error
  mine.json:1:1: nothing could be checked; give "state": true, a "client", or "programs"
  $ cp idle.json mine.json; error
  mine.json:1:1: this is a scenario, not a server's file; give it without --node

## Settings that do not fit the server are not blamed on its Raft (all)

  $ wrong() { settings black_box -e "$1"; error short.json; }
  $ wrong 's/{7000+node}/{6000+node}/'
  node ? reaches no other node. It listens on the ports [?00?, ?00?], and has tried 127.0.0.1:700?, which "addresses" gives to no other node. (glob)
  $ wrong 's/GET /HEAD /' | pick -o 'no read has[^.]*|answered: 400' | uniq
  no read has returned a value in a run without faults
  answered: 400
  $ wrong 's/"GET .keys.{key}"/&, "ok": "*", "missing": "410 *"/'
  the server answered: *. /client/read: "ok" is '*', and "missing" is '410 *'. The reply is "ok", but has no value. If it means that the key has none, let "missing" match it. * (glob)
  $ settings black_box -e 's/{8000+node}/{9000+node}/'; error short.json | pick -o 'Connection refused' | uniq
  Connection refused
  $ settings with_state -e '1a"form": {"others": {"ask_first": {"request": "POST /join"}}},'; error
  mine.json:2:20: /form/others: a request needs the protocol of a "client"
  $ wrong 's/ {nodes}//'
  usage: server NODE NODES [DEFECT]
  the program ended with exit code 2: usage: server NODE NODES [DEFECT]
  The server did not start, so nothing was tested. See 'raftsim help native'.

A server that takes no write may as well be broken, so its replies are shown.

  $ wrong 's/PUT /POST /' | pick -o 'the server takes no writes|answered: 400|/client/write.*' | uniq
  the server takes no writes
  answered: 400
  /client/write: "ok" is '2?? *'

## Settings may have a byte order mark and CR LF, or be UTF-16 (all)

  $ settings black_box; run short.json | pick '^hash' >plain
  $ settings black_box -e '1s/^/\xef\xbb\xbf/; s/$/\r/'; run short.json | pick '^hash' | cmp - plain
  $ settings black_box -e '1s/^/\xef\xbb\xbf/; s/$/\r/; s/300\],/300]/'; error
  mine.json:4:3: found '"', where JSON expects ',' or '}'
  $ iconv -t UTF-16 $native/black_box.json >mine.json; run short.json | pick '^hash' | cmp - plain

## Mistakes in the glue are named (all)

  $ glue() { trick "nothing '$1'" "${@:2}"; error; }
  $ glue ''
  the glue has to connect, before any other node has answered. The program's last line was: my last words
  $ glue 'boss 1 1 0'
  the glue has told "boss 1 1 0". It should be a role, the term, the vote and the commit index, as in "leader 3 1 17". Nodes count from 1, and 0 is no vote.
  $ glue 'follower 1 -1 0'
  the glue has told "follower 1 -1 0". It should be a role, the term, the vote and the commit index, as in "leader 3 1 17". Nodes count from 1, and 0 is no vote.
  $ glue 'follower 1 4 0'
  the glue has told "follower 1 4 0". It should be a role, the term, the vote and the commit index, as in "leader 3 1 17". Nodes count from 1, and 0 is no vote.
  $ glue 'follower 1 0 0|1 0 first'
  the glue has told "1 0 first". An entry should be its index, its term and any text. Both numbers count from 1.
  $ glue 'follower 1 0 0|2 1 second'
  the glue has told "2 1 second". The next entry is 1. Show all entries from the index that it is given, or else the snapshot that covers them.
  $ glue 'follower 1 0 5|snapshot 5 1'
  the glue shows a snapshot. Add "snapshots": true.
  $ glue 'follower 1 0 5|snapshot 5 1' -e '1a"snapshots": true,'
  the glue shows a snapshot at the first start, but raftsim has to see each entry. Let the Raft compact its log later.
  $ trick "nothing 'leader 1 1 0'"; sed -i 's/^{/{"nodes": 1, /' short.json; error short.json
  the glue was given * commands on the leader, but none is in the 0 entries that it shows. It has to make * (glob)
  $ trick locked; error
  the glue does not answer while the Raft waits for another node. Read the state without the Raft's lock: no other thread runs meanwhile.
  $ trick lose_glue; error
  the glue has closed its connection after a thread panicked at raft.rs:1:1: If that is a thread of the Raft, let the glue go on without it.

It may be blocked for a moment.

  $ trick brief_lock; verdict idle.json
  AS EXPECTED

Its lines may end in CR LF, and an empty one does not end the log.

  $ trick "nothing 'follower 1 0 0\\\\r|snapshot 0 0\\\\r|1 1 cmd00x\\\\r|\\\\r'"; verdict idle.json
  AS EXPECTED
  $ glue 'follower 1 0 0|1 1 first||3 1 third'
  the glue has told "3 1 third". The next entry is 2. Show all entries from the index that it is given, or else the snapshot that covers them.

## A failure is swept, replayed, explained and viewed (all)

  $ examine() {
  >   plant "$1" no_fsync
  >   raftsim sweep power.json --node mine.json --seeds 1..3 -j 1 -q --failures "$1" 2>&1 |
  >     pick -o '[A-Z][A-Za-z -]* was violated' | sed -n 1p
  >   saved=$(ls "$1"/power-*.json | sed -n 1p)
  >   raftsim replay $saved --node mine.json --json | members end
  >   raftsim explain $saved --node mine.json | unwrap | pick -o "$2" | uniq
  >   [ -n "$(left_out view)" ] || raftsim view $saved --node mine.json -o page.html 2>&1 |
  >     pick 'shows the run' >/dev/null
  > }
  $ examine with_state 'data in raft-'
  Durable before Acknowledged was violated
  "end":"same"
  data in raft-
  $ examine black_box 'An acknowledged write was lost|not synced: data in raft-|by lease'
  Linearizability was violated
  "end":"same"
  An acknowledged write was lost
  not synced: data in raft-

## A failure is shrunk (all)

  $ shrunk() {
  >   finds "$1" no_fsync power.json --failures "$1"
  >   raftsim shrink "$1"/power-*.json --node mine.json -j 1 --time 10m --runs $(effort 60 10000) -o "$1.json" >/dev/null 2>&1
  >   run "$1.json" | unnamed | pick -o '^Shrunk from power.json|^FAILED.*|^AS EXPECTED.*'
  > }
  $ shrunk with_state
  Durable before Acknowledged was violated
  Shrunk from power.json
  FAILED: Durable before Acknowledged was violated
  [1]
  $ shrunk black_box
  Linearizability was violated
  Shrunk from power.json
  FAILED: Linearizability was violated
  [1]
