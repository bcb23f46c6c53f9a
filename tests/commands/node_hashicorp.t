hashicorp/raft as a node, where Go and the library are installed.

  $ command -v go >/dev/null && test -d /usr/share/gocode/src/github.com/hashicorp/raft || exit 80
  $ run() { raftsim run "$@" --node hashicorp 2>&1; }
  $ scenario '"nodes": 2, "members": [1], "faults": [{"at": "500ms", "add": 2}]' >grows.json

## It elects, restarts, takes snapshots, changes members and transfers, by the rules

Its candidates ask for votes while they write their own.

  $ run ../scenarios/{leader-crash,snapshot-install,add-server,transfer}.json --rules | tail -n 1
  4 of 4 scenarios as expected (--node hashicorp)

## A leader that is being removed is elected again without its own vote

In the versions that have pre-vote, such a node does not campaign.

  $ ! grep -qs RequestPreVote /usr/share/gocode/src/github.com/hashicorp/raft/commands.go || exit 80
  $ scenario '"nodes": 2, "workload": {"clients": 0}, "expect": {"leader_within": "1s"}, "faults": [
  >     {"at": "0s", "expire_timer": 1}, {"at": "300ms", "crash": 2}, {"after": "0s", "remove": 1},
  >     {"at": "350ms", "restart": [1, 2]}]' >removed.json
  $ run removed.json | pick '^leaders|AS EXPECTED'
  leaders 3 elected, highest term 4
  AS EXPECTED (--node hashicorp)

## What was found in it

See scenarios/hashicorp/README.md, which is about version 1.1.2. Later ones have pre-vote.

  $ ! grep -qs RequestPreVote /usr/share/gocode/src/github.com/hashicorp/raft/commands.go || exit 80
  $ run ../scenarios/hashicorp/*.json | tail -n 1
  6 of 6 scenarios as expected (--node hashicorp)

## A failure is saved, replayed, explained and shown

  $ ! grep -qs RequestPreVote /usr/share/gocode/src/github.com/hashicorp/raft/commands.go || exit 80
  $ run grows.json --failures kept | pick '^FAILED'
  FAILED: committed_on_quorum was violated (--node hashicorp)
  [1]
  $ raftsim replay kept/*.json 2>&1 | tail -n 2
  STILL FAILING in the same way (--node hashicorp)
    The run is identical to the recorded one, byte for byte.
  [1]
  $ raftsim explain kept/*.json | unwrap | pick -o 'which is not a majority of 1, 2' | uniq
  which is not a majority of 1, 2
  $ [ -n "$(left_out view)" ] || { raftsim view kept/*.json -o page.html >/dev/null 2>&1 && test -s page.html; }

## A failure is shrunk (long)

  $ ! grep -qs RequestPreVote /usr/share/gocode/src/github.com/hashicorp/raft/commands.go || exit 80
  $ raftsim shrink grows.json --node hashicorp -j 1 -o small.json >/dev/null 2>&1
  $ run small.json | pick '^FAILED'
  FAILED: committed_on_quorum was violated (--node hashicorp)
  [1]
