Reads that may be stale, in the native kit. With the defect `stale_read`, each node of the server in tests/nodes/native
answers reads from what it has committed.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ native=../build/tests/nodes/native
  $ ln -s $native/server $native/replies .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ stale='s/"protocol"/"stale_reads": true, &/'
  $ plant() { sed -e '1a"environment": {"DEFECT": "'"$1"'"},' "${@:2}" $native/black_box.json >mine.json; }
  $ run() { raftsim run script.json --node mine.json "$@" 2>&1; }
  $ verdict() { run | unnamed | pick '^(FAILED|AS EXPECTED|An acknowledged|Stale read)'; }
  $ script() { scenario '"workload": {"clients": 0}, "expect": {"progress_within": "2s"'"$2"'}, "faults": ['"$1"']' >script.json; }
  $ leads='{"at": "0s", "expire_timer": 1}'

## An old value is excused, also from a node that stays cut off to the end (all)

  $ script "$leads"', {"at": "200ms", "propose": {"to": 1, "key": "a"}}, {"at": "300ms", "isolate": 3},
  >   {"at": "400ms", "propose": {"to": 1, "key": "a"}}, {"at": "500ms", "read": {"to": 3, "key": "a"}}' ', "despite_faults": true'
  $ plant stale_read; verdict
  Stale read: client 1 got v1 instead of v2
  FAILED: Linearizability was violated
  [1]
  $ plant stale_read -e "$stale"; run --trace trace --details >out; unnamed <out | pick '^(FAILED|AS EXPECTED)'
  AS EXPECTED
  $ sed -n 's/.*\(client . read v.\) ([^)]*) \(from node .\).*/\1 \2/p' <trace
  client 1 read v1 from node 3
  client 2 read v1 from node 3
  client 2 read v2 from node 1

The verdict says what was not checked.

  $ unwrap <out | pick -o 'for its writes; its reads may be stale|only its answers[^.]*\.[^.]*'
  for its writes; its reads may be stale
  only its answers were checked: that each value was written and, where progress was required, that acknowledged writes last on some node. Its reads may be stale, so linearizability was not checked
  $ run --json | pick -o '"not_tested":[^]]*]'
  "not_tested":["state","fresh_reads"]
  $ raftsim test --node mine.json --runs 1 -j 1 -qv 2>&1 | unwrap | pick -o 'linearizability was not checked'
  linearizability was not checked
  [1]

## An acknowledged write that is lost fails, with and without the state (all)

  $ script "$leads"', {"at": "300ms", "isolate": 1, "for": "650ms"}, {"at": "310ms", "propose": {"to": 1, "key": "a"}},
  >   {"at": "400ms", "expire_timer": 2}, {"at": "700ms", "propose": {"to": 2, "key": "b"}}'
  $ plant 'stale_read early_reply' -e "$stale"; verdict
  An acknowledged write was lost
  FAILED: Linearizability was violated
  [1]
  $ run | unwrap | pick -o 'Reads may be stale, but.* for [0-9.]* m?s'
  Reads may be stale, but the client had been asking one node after the other for 2 s
  [1]
  $ plant 'stale_read early_reply' -e "$stale" -e '1a"state": true,'; verdict
  An acknowledged write was lost
  FAILED: Linearizability was violated
  [1]
  $ plant stale_read -e "$stale" -e '1a"state": true,'; verdict
  AS EXPECTED

## A value that was never written to the key, or whose write was refused, fails

  $ store() { # WRITTEN FOUND
  >   echo '{"command": "./replies", "election_timeout_ms": [150, 300], "nodes": [1, 1], "addresses": ["127.0.0.1:7001"],
  >     "environment": {"WRITTEN": "'"$1"'\n", "FOUND": "is '"$2"'\n", "MISSING": "none\n"},
  >     "client": {"protocol": "lines", "stale_reads": true, "read": {"request": "key={key};", "ok": "is *", "missing": "none"},
  >       "write": {"request": "key={key}; {value}", "ok": "done", "refused": ["no"]}}}' >mine.json
  > }
  $ scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "never"}, "faults": [
  >   {"at": "50ms", "propose": {"to": 1, "key": "a", "client": 1}}, {"at": "51ms", "read": {"to": 1, "key": "b", "client": 1}},
  >   {"at": "200ms", "read": {"to": 1, "key": "a"}}]' >script.json
  $ store done @v; verdict
  AS EXPECTED
  $ store done "cmd$(printf %080d)x"; verdict
  FAILED: Linearizability was violated
  [1]
  $ store no @v; verdict
  FAILED: Linearizability was violated
  [1]
