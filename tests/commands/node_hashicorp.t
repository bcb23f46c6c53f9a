hashicorp/raft as a node, where Go and the library are installed.

  $ command -v go >/dev/null || exit 80
  $ library=$(GO111MODULE=off GOPATH=$(go env GOPATH):/usr/share/gocode \
  >     go list -f '{{.Dir}}' github.com/hashicorp/raft 2>/dev/null) || exit 80
  $ run() { raftsim run "$@" --node hashicorp 2>&1; }
  $ scenario '"nodes": 2, "members": [1], "faults": [{"at": "500ms", "add": 2}]' >grows.json

## It elects, restarts, takes snapshots, changes members and transfers, by the rules (all)

Its candidates ask for votes while they write their own. Clients only write, because its reads break a rule.

  $ run ../scenarios/{leader-crash,snapshot-install,add-server,transfer}.json --set other_rafts=null --rules --seed 3 \
  >   --set 'workload.operations={"set": 1}' | tail -n 1
  4 of 4 scenarios as expected (--node hashicorp)

## Its reads are linearizable, but count replies to earlier requests (all)

  $ scenario '"expect": {"reads_at_least": 5}' >reads.json
  $ run reads.json | pick -o '^AS EXPECTED'
  AS EXPECTED
  $ run reads.json --rules | pick '^FAILED'
  FAILED: the rule read_confirmed was broken (--node hashicorp)
  [1]

## A write that the disk refuses reaches the library (all)

The leader cannot store a command, and steps down.

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1},
  >     {"at": "300ms", "disk": {"nodes": 1, "full": true}, "for": "20ms"}, {"at": "305ms", "propose": {"to": 1, "key": "k"}}]' >full.json
  $ events() { run full.json --trace - "$@" | pick -o 'fails with ENOSPC|steps down|node 1 is down|^AS EXPECTED'; }
  $ events
  fails with ENOSPC
  steps down
  node 1 is down
  AS EXPECTED

## It has pre-vote if the library has it (all)

  $ has=$(cat $library/commands.go | grep -c 'type RequestPreVoteRequest' || true)
  $ run ../scenarios/first-election.json --portable --trace - >trace
  $ asks=$(grep -c -m 1 pre_vote_request trace || true)
  $ echo "the library $has, the node $asks"
  the library (.), the node \1 (re)

## A leader that is being removed is elected again, or else no node is (all)

Since version 1.3.10 such a node does not campaign, and the other one lacks an entry.

  $ scenario '"nodes": 2, "workload": {"clients": 0}, "expect": {"leader_within": "1s"}, "faults": [
  >     {"at": "0s", "expire_timer": 1}, {"at": "300ms", "crash": 2}, {"after": "0s", "remove": 1},
  >     {"at": "350ms", "restart": [1, 2]}]' >removed.json
  $ ends='AS EXPECTED'; ! grep -q 'not triggering a leader election' $library/raft.go || ends='there is no leader'
  $ { run removed.json || true; } | unwrap | grep -c "$ends"
  1

## A former leader cannot be repaired if its own snapshot has replaced the last common entry (all)

  $ hidden() {
  >   scenario '"workload": {"clients": 0}, "snapshots": {"every": 0, "keep": '$1'}, "expect": {"progress_within": "1s"},
  >     "faults": [{"at": "0s", "expire_timer": 1}, {"at": "250ms", "isolate": 1, "for": "700ms"}, {"at": "250ms", "compact": 1},
  >       {"at": "260ms", "propose": {"to": 1, "key": "k", "value": "v"}}]' >hidden.json
  >   run hidden.json | unwrap | pick -o 'node 1 has applied only|AS EXPECTED' | uniq
  > }
  $ hidden 0
  node 1 has applied only
  [1]
  $ hidden 10
  AS EXPECTED

## The scripts of 'raftsim test' show three of its defects (all)

  $ harm() { run test/$1 --portable --seeds 1..4 --until-failure --json "${@:2}" | pick -o '"headline":"[^"]*"' | sed -n 1p; }
  $ harm commands-while-deposed
  "headline":"Two logs differ in entry 3 of the same term"
  [1]
  $ harm transfer-interrupted --set expect.progress_within=1500ms
  "headline":"No new write succeeded in time"
  [1]
  $ harm snapshot-over-conflict --set expect.progress_within=500ms
  "headline":"A follower did not catch up in time"
  [1]

## A copy of the adapter in a module runs the library that the module names (all)

  $ mkdir -p app fork && cp -RL ../tools/nodes/go/hashicorp app/node && cp $library/*.go fork
  $ echo 'module github.com/hashicorp/raft' >fork/go.mod
  $ echo 'package raft; func init() { panic("this is the fork") }' >fork/mark.go
  $ printf 'module app\ngo 1.19\nrequire github.com/hashicorp/raft v1.0.0\n' >app/go.mod
  $ GOPATH=$PWD/none refused raftsim run grows.json --node app/node | pick -o 'go.mod asks for [^.]*.com[^,]*|another Raft.*'
  go.mod asks for github.com/hashicorp/raft v1.0.0
  another Raft. Run 'go mod download'.
  $ echo 'replace github.com/hashicorp/raft => ../fork' >>app/go.mod
  $ refused raftsim run grows.json --node app/node | pick -o 'this is the fork' | uniq
  this is the fork

## What was found in it (all)

See scenarios/hashicorp/README.md.

  $ run ../scenarios/hashicorp/*.json | tail -n 1
  6 of 6 scenarios as expected (--node hashicorp)

## A failure is saved, replayed, explained and shown (all)

  $ run grows.json --failures kept | pick '^FAILED'
  FAILED: Committed on a Quorum was violated (--node hashicorp)
  [1]
  $ raftsim replay kept/*.json 2>&1 | tail -n 2
  STILL FAILING in the same way (--node hashicorp)
    The run is identical to the recorded one, byte for byte.
  [1]
  $ raftsim explain kept/*.json | unwrap | pick -o 'which is not a majority of voters 1, 2' | uniq
  which is not a majority of voters 1, 2
  $ [ -n "$(left_out view)" ] || { raftsim view kept/*.json -o page.html >/dev/null 2>&1 && test -s page.html; }

## A failure is shrunk (all)

  $ raftsim shrink grows.json --node hashicorp -j 1 -o small.json >/dev/null 2>&1
  $ run small.json | pick '^FAILED'
  FAILED: Committed on a Quorum was violated (--node hashicorp)
  [1]
