libraft as a node, in the version that is installed.

  $ [ -z "$(left_out libraft)" ] || exit 80

## A leader's snapshot may be committed while it waits for the node's own (all)

Node 3's disk hangs while it stores a snapshot. With 0.22, the leader's snapshot and a heartbeat arrive meanwhile.

  $ cat >behind.json <<END
  > {"nodes": 3, "duration": "1500ms", "workload": {"clients": 1, "rate": "50/s"},
  >  "expect": {"progress_within": "never"},
  >  "faults": [{"at": "0s", "clock": {"nodes": 1, "jump": "400ms"}},
  >   {"at": "500ms", "disk": {"nodes": 3, "hangs": true}}, {"at": "600ms", "compact": 3},
  >   {"at": "750ms", "isolate": 3, "for": "200ms"}, {"at": "850ms", "compact": 1}]}
  > END
  $ raftsim run behind.json --seed 2 --node libraft | pick -o '^AS EXPECTED'
  AS EXPECTED

## No address in the heap changes a flag that libraft reads in the wrong role (all)

  $ [ "$(uname -m)" = x86_64 ] || exit 80
  $ cat >flag.c <<END
  > #include <stdio.h>
  > #include "tools/nodes/libraft_heap.c"
  > int main(void) {
  >     struct heap heap;
  >     struct raft raft;
  >     int unset = 0;
  >     heap_init(&heap);
  >     for (int i = 0; i < 10000; i++) {
  >         raft.follower_state.current_leader.address = heap.functions.malloc(&heap, sizeof "1");
  >         unset += (*(char *)&raft.candidate_state.in_pre_vote & 1) == 0;
  >     }
  >     heap_drop(&heap);
  >     printf("%d\n", unset);
  > }
  > END
  $ cc -I../tools/.. flag.c -o flag && ./flag
  0

## A snapshot waits for the write of the entries that it covers (all)

With 0.22, node 3 has a snapshot due when one message brings it a change of members that is committed already.

  $ cat >due.json <<END
  > {"nodes": 5, "duration": "900ms", "workload": {"clients": 0}, "expect": {"progress_within": "never"},
  >  "faults": [{"at": "0s", "clock": {"nodes": 1, "jump": "400ms"}}, {"at": "300ms", "propose": {"to": 1, "key": "k0"}},
  >   {"at": "500ms", "isolate": 3, "for": "200ms"}, {"at": "510ms", "remove": 5},
  >   {"at": "700ms", "compact": 3}]}
  > END
  $ raftsim run due.json --seed 2 --node libraft | pick -o '^AS EXPECTED'
  AS EXPECTED

## A follower of 0.15 refuses entries whose write has failed, and is restarted when its disk works (all)

  $ pkg-config --modversion raft | grep -q '^0\.15' || exit 80
  $ scenario '"faults": [{"at": "0s", "clock": {"nodes": 1, "jump": "400ms"}},
  >   {"at": "500ms", "disk": {"nodes": 3, "full": true}, "for": "200ms"}]' >full.json
  $ events() {
  >   raftsim run full.json --node libraft --trace - "$@" |
  >     pick -o '0[.]5[0-9]+] 3 -> 1 .*refused|0[.].*node 3 is down|0[.].*restart: node 3|^AS EXPECTED' |
  >     sed -E 's/^(0[.].)[0-9]+]/\1 s/' | uniq
  > }
  $ events
  0.5 s 3 -> 1 append_response: term 2, refused
  0.7 s -- node 3 is down
  0.7 s -- restart: node 3
  AS EXPECTED

## The adapter follows a log that goes on after a snapshot whose write has failed (all)

  $ pkg-config --modversion raft | grep -q '^0\.15' || exit 80
  $ raftsim run libraft/dies/failed-install --set workload.stop=null --node libraft | pick -o '^AS EXPECTED'
  AS EXPECTED

## The shipped baseline keeps the test of 0.15 green, although its runs go on after known breaches (all)

A sanitizer would report the library's double free of libraft/dies/failed-writes.

  $ pkg-config --modversion raft | grep -q '^0\.15' || exit 80
  $ unless_sanitized
  $ check() { raftsim test --node libraft --runs required --no-shrink -q --json r.json "$@" >out; }
  $ check --baseline ../tools/ci/baselines/libraft-0.15.json; pick -o '^PASSED' <out
  PASSED
  $ python3 -c "import json; r = json.load(open('r.json')); print(0 < r['known_runs'] < r['runs'], any('continue_after' in f for f in r['findings']))"
  True True

The one that release 1.1.0 shipped accepts its causes too.

  $ check --baseline ../tests/released/baselines/libraft-0.15.json --runs 6
  [1]
  $ members standing <r.json | sort -u
  "standing":"known"
