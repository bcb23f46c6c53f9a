etcd's Raft library as a node, where Go was there to build it.

  $ missing=$(left_out etcd)
  $ run() { raftsim run "../scenarios/$1.json" --node etcd "${@:2}" 2>&1; }
  $ needs_etcd() { [ -z "$missing" ] || exit 80; }

## It runs, or says why not (all)

  $ says=${missing:+built without this adapter: .*$missing}
  $ { run first-election || true; } | grep -c "${says:-AS EXPECTED}"
  1
  $ library="for etcd's Raft library 3.4"
  $ raftsim help nodes | unwrap | grep -cF "${missing:-$library}"
  1

## It does what scenarios ask for (all)

  $ needs_etcd
  $ for name in leader-crash nodes-1 power-loss chained add-server snapshot-install \
  >     transfer reads-from-followers lease-reads; do
  >   run $name --set other_rafts=null | tail -n 3
  > done | grep -c 'AS EXPECTED'
  9

## It is held to the rules that it shows (all)

It shows what came of several messages late, and changes members at the commit: neither
is held against it. What it does wrong is.

  $ needs_etcd
  $ run swarm-hosts --rules --seeds 3..6 | grep -c 'breaks the rule'
  0
  [1]
  $ for name in leader-crash power-loss add-server snapshot-install transfer \
  >     reads-from-followers swap-all-members; do
  >   run $name --set other_rafts=null --rules --seed 2 | tail -n 3
  > done | grep -c 'AS EXPECTED'
  7
  $ run nodes-9-churn --rules | unwrap | pick -o 'at once, though no majority has answered'
  at once, though no majority has answered
  [1]
  $ raftsim explain ../scenarios/etcd/removed-leader-votes.json --node etcd |
  > table 'The nodes' | pick -o '[0-9, ]*.uncommitted.'
  2 1, 2 (uncommitted)

## What Go reserves does not count against the limit on memory (all)

  $ needs_etcd
  $ run first-election --max-memory 256MiB | grep -c 'AS EXPECTED'
  1

## It does what was found in it (all)

See scenarios/etcd/README.md.

  $ needs_etcd
  $ raftsim run $(ls ../scenarios/etcd/*.json | grep -v snapshot-ignored) --node etcd 2>&1 | tail -n 1
  11 of 11 scenarios as expected (--node etcd)

## It does what was fixed in version 3.5 (all)

  $ needs_etcd
  $ grep -qs 'Version *= "3\.4\.' /usr/share/gocode/src/go.etcd.io/etcd/version/version.go || exit 80
  $ raftsim explain etcd/snapshot-ignored --node etcd >out; table 'The nodes' <out; table Messages <out | pick '^1 -> 2'
  node role term vote commit snapshot last entry members
  1 leader 2 1 119 119 191 of term 2 voters 1, 4, 5; old
  voters 1, 2, 3
  (uncommitted)
  2 follower 2 1 61 61 of term 2 1, 2, 3
  3 down 2 1 119 of term 2
  4 follower 2 119 191 of term 2 voters 1, 4, 5; old
  voters 1, 2, 3
  (uncommitted)
  5 follower 2 119 191 of term 2 voters 1, 4, 5; old
  voters 1, 2, 3
  (uncommitted)
  A node that is down shows what its disk has.
  1 -> 2 223 13.995 s append_request: term 2, heartbeat, commit
  1 -> 2 13 13.414 s install_request: term 2, snapshot entry
  $ run etcd/dies/snapshot-unfinished | pick -o 'panic: unexpected error getting unapplied entries' | uniq
  panic: unexpected error getting unapplied entries
  [3]
  $ run etcd/dies/elected-after-removal | pick -o 'panic: .*nil pointer dereference' | uniq
  panic: runtime error: invalid memory address or nil pointer dereference
  [3]

## It is built with the library of a module, and with no other (all)

  $ needs_etcd
  $ mkdir app fork && printf 'module app\ngo 1.19\n' >app/go.mod
  $ build() { GOPROXY=off ../tools/nodes/etcd/build-library "$PWD/app" "$@" 2>&1; }
  $ build
  [1]
  $ printf 'require go.etcd.io/raft/v3 v3.6.0\nreplace go.etcd.io/raft/v3 => ../fork\n' >>app/go.mod
  $ echo 'module go.etcd.io/raft/v3' >fork/go.mod
  $ for name in quorum raftpb tracker; do mkdir fork/$name; echo "package $name" >fork/$name/empty.go; done
  $ echo 'package raft; var _ = nothing' >fork/raft.go
  $ { build etcd.so.go || true; } | pick -o 'fork/raft.go.*'
  fork/raft.go:1:23: undefined: nothing

## It repeats a run (all)

Its timeouts come from the seed, and no order from a map in Go: alone, after other runs,
and in workers.

  $ needs_etcd
  $ run leader-crash --double-check 1 | pick twice
  double check run twice, identical in every step
  $ run add-server --seed 4 --json | members hash >alone
  $ run add-server --seeds 3..4 --json | members hash | tail -n 1 | cmp - alone
  $ raftsim sweep ../scenarios/transfer.json --node etcd --seeds 1..2 -j 2 --double-check 1 2>/dev/null |
  > pick ^PASSED
  PASSED: 2 runs (--node etcd)

## The library gets changes that overlap, and refuses them (all)

The request is repeated while the leader is cut off. The library appends an empty entry for each one that reaches it.

  $ needs_etcd
  $ cat >overlap.json <<END
  > {"nodes": 3, "duration": "200ms", "workload": {"clients": 0}, "expect": {"voters": [1, 2], "progress_within": "never"},
  >  "faults": [{"at": "0s", "expire_timer": 1}, {"at": "60ms", "isolate": 1, "for": "60ms"}, {"at": "61ms", "remove": 3}]}
  > END
  $ raftsim run overlap.json --node etcd --json | members verdict commits configurations
  "verdict":"as_expected"
  "commits":7
  "configurations":1

Releases wrote no version into a scenario that they shrank with an adapter. Such a file may give another run, and a new one has its label.

  $ raftsim run overlap.json --node etcd --set shrunk_with=etcd --json | members commits raftsim_changed
  "raftsim_changed":true
  "commits":7
  $ sed 's/"voters": .1, 2./"elections_at_most": 0/' overlap.json >new.json
  $ sed '1s/{/{"shrunk_with": "etcd", /' new.json >old.json
  $ for age in new old; do
  >   raftsim shrink $age.json --node etcd -j 1 -o small-$age.json >out 2>&1
  >   pick -o '"machine_version": [0-9]+' <small-$age.json
  > done
  "machine_version": 10
  "machine_version": 10
