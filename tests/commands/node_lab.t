A Raft with the interface of the MIT 6.5840 labs: tools/manual/mit-lab.md. Which field is
taken for what, in many layouts of structs, is tested without a cluster, in tests/kits/lab.

  $ command -v go >/dev/null || exit 80
  $ slow
  $ lab=../tests/nodes/lab
  $ built() { raftsim build-go "$lab" -o lab 2>/dev/null; }
  $ fields() { raftsim build-go "$1" -o listed 2>&1; }
  $ copy() { cp -r "$lab/" "$1"; }
  $ finds() { # DEFECT TOPIC FIRST_SEED
  >     raftsim run "test/$2" --portable --seeds "$3..40" --until-failure --node "./lab $1" --failures found --json 2>/dev/null |
  >         pick -o '"check":"[a-z_]*' | uniq | cut -d '"' -f 4
  > }
  $ passes() {
  >     raftsim run "../scenarios/test/$1.json" --portable --rules --node "$2" 2>errors | pick 'EXPECTED|FAILED'
  > }

## A correct Raft passes from its folder, which stays as it is (all)

  $ copy 'my lab'
  $ passes snapshots 'my lab'
  AS EXPECTED (--node 'my lab')
  $ grep -c '^  ' errors
  0
  [1]
  $ fields 'my lab' | sed -n '/^  /p'
    log            durable.Tail
    entry-term     Epoch
    vote           durable.Choice
    commit         settled
    snapshot-index durable.Cut
    snapshot-term  durable.CutEpoch
    granted        Elect: Refused
    last-index     Elect: Size
    last-term      Elect: TopEpoch
    leader-commit  Extend: Settled
    prev-index     Extend: After
    prev-term      Extend: AfterEpoch
    success        Extend: Outcome
    term           Elect: Epoch
    term           Extend: Epoch
    term           Replace: Epoch
    election timeouts of 300ms to 600ms
  $ diff -r "$lab/" 'my lab'

## A service on top of the Raft is not taken for a Raft without its glue (all)

  $ copy mine; mkdir mine/kvraft
  $ { echo 'package kvraft'; pick -o '"[^"]*labrpc"' <mine/raft/raft.go | sed 's/^/import _ /'; } >mine/kvraft/server.go
  $ refused raftsim build-go mine/kvraft | without_build_notices | sed "s|$(pwd -P)/||"
  raftsim: the package in mine/kvraft uses labrpc, but does not have the Raft lab's func Make. raftsim tests only the Raft, not the services on top of it, such as kvraft. Give the folder raft or raft1: see 'raftsim help mit-lab'

## raftsim test passes it, and finds its planted defects without a hint (all)

  $ built
  $ raftsim test --node ./lab --runs required --rules -j 1 -qv 2>/dev/null | pick '^(snapshots|PASSED|FAILED|UNDECIDED)'
  snapshots passed * (glob)
  PASSED: * runs (--node ./lab) (glob)
  $ for defect in forgotten-vote even-majority race figure-8; do
  >     raftsim test --node "./lab $defect" --runs 200 --stop-after 1 --no-shrink -j 1 -qv 2>/dev/null |
  >         pick -o '^\[1\] [A-Za-z ]*: [a-z_]*'
  > done
  [1] UNSAFE: durable_before_acknowledged
  [1] UNSAFE: committed_on_quorum
  [1] DEVIATES from the paper: leader_replicates
  [1] UNSAFE: leader_completeness
  [1]

## Planted defects are found (all)

  $ built
  $ finds forgotten-vote crashes 1
  durable_before_acknowledged
  [1]
  $ finds even-majority elections 1
  committed_on_quorum
  [1]
  $ finds race partitions 6
  (durable_before_acknowledged|committed_on_quorum) (re)
  [1]
  $ scenario '"nodes": 3, "faults": [{"at": "500ms", "crash": "leader", "for": "1ms"}]' >restart.json
  $ raftsim explain restart.json --node './lab cleared-vote' | unwrap |
  >     pick -o 'the crash lost|could not be traced|forgets that it voted' | uniq
  forgets that it voted
  $ raftsim run restart.json --node './lab wrong-service' 2>/dev/null | unwrap | pick -o 'unknown service: [^,]*, [^,]*"' | uniq
  unknown service: a call names "raft.Elect", but labrpc needs "Raft.Elect"
  [3]
  $ scenario '"nodes": 3, "workload": {"rate": "50/s"}, "snapshots": {"every": 3},
  >     "faults": [{"at": "800ms", "crash": "leader", "for": "1ms"}]' >compacted.json
  $ raftsim run compacted.json --node './lab lost-index' 2>/dev/null | unwrap | pick -o 'snapshot forgotten|Cut stands for 0'
  snapshot forgotten
  Cut stands for 0
  [3]
  $ scenario '"nodes": 3, "workload": {"clients": 0}, "faults": [
  >     {"at": "0s", "link": {"from": 3, "to": 1, "delay": "50ms"}, "for": "20ms"}, {"at": "0s", "isolate": 2, "for": "10ms"},
  >     {"at": "0s", "expire_timer": 1}, {"at": "8ms", "expire_timer": 2}, {"at": "12ms", "expire_timer": 2},
  >     {"at": "12ms", "link": {"from": 1, "to": 2, "delay": "1s"}, "for": "100ms"},
  >     {"at": "12ms", "link": {"from": 3, "to": 2, "delay": "1s"}, "for": "100ms"}]' >late.json
  $ raftsim run late.json --node './lab late-votes' --json | pick -o '"check":"[^"]*"' | uniq
  "check":"election_safety.leader_without_majority"
  [1]
  $ raftsim run ../scenarios/hashicorp/snapshot-late.json --node './lab old-snapshot' | tail -n 1
  AS EXPECTED: State Machine Safety was violated (--node './lab old-snapshot')

## A snapshot is checked when it is taken (all)

Node 1 gets a command that is committed only in the next term. No snapshot is sent, and no node restarts.

  $ scenario '"nodes": 3, "workload": {"clients": 0}, "snapshots": {"every": 1}, "network": {"delay": "5ms"}, "faults": [
  >     {"at": "0s", "expire_timer": 1}, {"at": "40ms", "propose": {"to": 1, "key": "k0"}}, {"at": "47ms", "isolate": 1, "for": "5ms"},
  >     {"at": "48ms", "expire_timer": 2}, {"at": "100ms", "propose": {"to": 2, "key": "k0"}}]' >later.json
  $ verdicts() { raftsim run later.json --seeds 1..4 --node "$1" 2>/dev/null | pick -o 'Snapshot of Committed Entries was violated|^4 of 4' | uniq; }
  $ copy wrong; sed -i 's/^\t\tr.compact(index, r.epochAt(index), image)/&; r.CutEpoch = r.Epoch/' wrong/raft/raft.go
  $ verdicts wrong
  Snapshot of Committed Entries was violated
  [1]
  $ built; verdicts ./lab
  4 of 4

It may also cover the committed no-op of that term, even if the commit index is not known.

  $ copy src; sed -i 's/^var variant = .*/var variant, _ = "no-op", os.Args/' src/raft/variants.go
  $ sed -i 's/^\t\tr.compact(index, r.epochAt(index), image)/for index < r.settled \&\& r.Tail[index-r.Cut].What == nil { index++ }\
  >     if r.delivered < index { r.delivered = index }; &/' src/raft/raft.go
  $ sed -i 's/r\.settled/&[0]/g; s/^\tsettled  *int/settled [1]int/' src/raft/*.go
  $ raftsim build-go src -o lab 2>&1 | pick -o 'snapshot-term|which field holds the commit index'
  snapshot-term
  which field holds the commit index
  $ verdicts ./lab
  4 of 4

## A Raft may hide its no-ops from the service, and let a snapshot cover them (all)

Its commit index is not found, which every verdict says, also when the build comes from the cache.
Node 2 takes a snapshot up to the no-op of its term, and starts from it.

  $ copy src; patch -s -d src -p1 <../tests/nodes/lab-hidden-no-ops.patch
  $ scenario '"nodes": 3, "workload": {"clients": 0}, "network": {"delay": "5ms"}, "faults": [
  >     {"at": "0s", "expire_timer": 1}, {"at": "20ms", "propose": {"to": 1, "key": "k0"}},
  >     {"at": "150ms", "isolate": 1, "for": "30ms"}, {"at": "150ms", "expire_timer": 2}, {"at": "200ms", "compact": 2},
  >     {"at": "250ms", "crash": 2, "for": "10ms"}, {"at": "600ms", "propose": {"to": "leader", "key": "k0"}}]' >covers.json
  $ verdict() { raftsim run "$1" --details --rules --node "$2" 2>/dev/null | pick -o '^(Remark: [a-z ]*|AS EXPECTED|FAILED: [A-Za-z_ ]*[a-z])'; }
  $ verdict covers.json src
  Remark: cannot tell which field holds the commit index
  Remark: these fields were recognised only by their values
  AS EXPECTED
  $ raftsim run covers.json --node src --json | pick -o 'name it with --field commit=NAME'
  name it with --field commit=NAME

Node 1 has a command where the leader's snapshot has that no-op.

  $ sed 's/"for": "30ms"}/"for": "250ms"}, {"at": "151ms", "propose": {"to": 1, "key": "k1"}}/; s/"crash": 2/"crash": 3/' covers.json >replaced.json
  $ verdict replaced.json src | tail -n 1
  AS EXPECTED

A snapshot of a no-op that only the leader has is still a failure.

  $ cp -r src eager; sed -i 's/index := r.settled()$/index := r.end()/' eager/raft/raft.go
  $ sed 's/{"at": "200ms"/{"at": "162ms", "isolate": 2, "for": "100ms"}, &/' covers.json >alone.json
  $ verdict alone.json src | tail -n 1
  AS EXPECTED
  $ verdict alone.json eager | tail -n 1
  FAILED: Snapshot of Committed Entries was violated
  [1]

## Figure 8 is found, replayed, explained and shown (all)

  $ built
  $ finds figure-8 figure-8 1
  leader_completeness
  [1]
  $ raftsim replay found/figure-8-*[0-9].json --node './lab figure-8' | pick 'STILL FAILING'
  STILL FAILING in the same way (--node './lab figure-8')
  [1]
  $ raftsim explain found/figure-8-*[0-9].json --node './lab figure-8' | unwrap | pick -o 'commits by counting replicas only an entry of its own term' | uniq
  commits by counting replicas only an entry of its own term
  $ raftsim view found/figure-8-*[0-9].json --node './lab figure-8' -o run.html >/dev/null 2>&1; test -s run.html

## Figure 8 is still there after shrinking, however far that gets (long)

  $ built; finds figure-8 figure-8 1 >/dev/null
  [1]
  $ raftsim shrink found/figure-8-*[0-9].json --node './lab figure-8' -j 1 -o small.json >/dev/null 2>&1
  $ raftsim run small.json --node './lab figure-8' | pick '^FAILED'
  FAILED: Leader Completeness was violated (--node './lab figure-8')
  [1]

## The step to blame is told in the words of the paper (all)

  $ blames() { # TOPIC FILE EDIT
  >     rm -rf wrong found; copy wrong; sed -i "$3" "wrong/raft/$2"
  >     raftsim run "test/$1" --portable --seeds 1..40 --until-failure --node wrong --failures found >/dev/null 2>&1
  >     raftsim explain found/*.json | unwrap >told
  >     pick -o 'Guilty step: Node [0-9] [a-z ]*(replaced|won)|node [0-9]: it installed [^.]*although it had one|contract|WRITE' <told |
  >         sed 's/[0-9][0-9]*/N/g' | uniq
  > }
  $ blames snapshot-over-conflict raft.go 's/ && r.epochAt(index) == epoch {/ {/'
  Guilty step: Node N keeps a log that its snapshot replaced
  $ pick -o 'installs a snapshot [^,]*, and keeps entries' <told | sed 's/[0-9][0-9]*/N/g' | uniq
  installs a snapshot up to entry N of term N from N, and keeps entries
  $ blames partitions replication.go 's/^\tif !r.leads(epoch) {/\tif false {/'
  Guilty step: Node N acts as the leader of a term that it has not won
  $ blames snapshots replication.go 's/installsOld && image.Cut >= r.Cut/image.Cut < r.Cut/'
  node N: it installed a snapshot up to entry N, although it had one

## A request keeps an entry that its sender compacts before it leaves (all)

  $ built
  $ scenario '"nodes": 3, "snapshots": {"every": 1}, "network": {"delay": "100us"}, "workload": {"clients": 1, "rate": "10/s"},
  >     "faults": [{"at": "0s", "expire_timer": 2}]' >compacts.json
  $ for habit in sends-late sends-late,marked-beat sends-late,overlap; do
  >     raftsim run compacts.json --rules --node "./lab $habit" | tail -n 1 | unnamed
  > done
  AS EXPECTED
  AS EXPECTED
  AS EXPECTED

The late follower is still blamed if it stores more than it got.

  $ copy twice
  $ sed -i 's/^\t*r.Tail = append(r.Tail\[:index-r.Cut-1\], batch.*/&; if r.me == 0 { r.Tail = append(r.Tail, each) }/' twice/raft/replication.go
  $ raftsim build-go twice -o lab 2>/dev/null
  $ raftsim run compacts.json --rules --node './lab sends-late' | pick '^FAILED' | unnamed
  FAILED: Log Matching was violated
  [1]

## Harmless habits are not blamed (all)

  $ built
  $ passes crashes './lab leader-as-vote,old-term'
  AS EXPECTED (--node './lab leader-as-vote,old-term')
  $ passes crashes './lab marked-vote'
  AS EXPECTED (--node './lab marked-vote')
  $ passes elections './lab old-term,no-own-vote,loyal'
  AS EXPECTED (--node './lab old-term,no-own-vote,loyal')
  $ passes snapshots './lab no-op,leads-late'
  AS EXPECTED (--node './lab no-op,leads-late')
  $ passes replication './lab pairs,marked-beat'
  AS EXPECTED (--node './lab pairs,marked-beat')
  $ scenario '"nodes": 3, "workload": {"rate": "20/s", "timeout": "1s"}' >few.json
  $ raftsim run few.json --rules --node './lab overlap' | tail -n 1
  AS EXPECTED (--node './lab overlap')
  $ passes elections './lab asks-commit,bare-heartbeat,asks-again'
  AS EXPECTED (--node './lab asks-commit,bare-heartbeat,asks-again')
  $ scenario '"nodes": 3, "workload": {"rate": "20/s"}' >calm.json
  $ raftsim run calm.json --node './lab early-cut,trusts-commit' | tail -n 1
  AS EXPECTED (--node './lab early-cut,trusts-commit')

A candidate whose log is saved needs its term and own vote only when it leads. Nodes 1 and 2 campaign at once.

  $ scenario '"nodes": 3, "workload": {"clients": 0}, "faults": [{"at": "0s", "isolate": 3, "for": "50ms"},
  >     {"at": "0s", "expire_timer": 1}, {"at": "0s", "expire_timer": 2}]' >rivals.json
  $ raftsim run rivals.json --node './lab gives-up' | tail -n 1
  AS EXPECTED (--node './lab gives-up')
  $ raftsim run rivals.json --node './lab two-minds' | pick '^FAILED'
  FAILED: One Vote per Term was violated (--node './lab two-minds')
  [1]
  $ scenario '"nodes": 3, "workload": {"clients": 0}, "faults": [{"at": "0s", "isolate": 1, "for": "50ms"},
  >     {"at": "0s", "expire_timer": 1}, {"at": "1ms", "crash": 1, "for": "1ms"}]' >unsaved.json
  $ raftsim run unsaved.json --node './lab saves-late' | tail -n 1
  AS EXPECTED (--node './lab saves-late')
  $ passes crashes './lab saves-late'
  AS EXPECTED (--node './lab saves-late')

A node with a stale log and a clock that stays too fast would keep the others' timers from expiring. That
clock does not suit timeouts that are constants, so a portable run has none.

  $ scenario '"nodes": 3, "clocks": [{"nodes": 3, "rate": "900%"}], "expect": {"progress_within": "5s"}, "faults": [
  >     {"at": "0s", "crash": 3, "for": "600ms"}, {"at": "600ms", "crash": "leader", "for": "1ms"}]' >fast.json
  $ raftsim run fast.json --seeds 1..4 --node './lab waits-anew' | pick -o 'Progress was violated' | uniq
  Progress was violated
  [1]
  $ raftsim run fast.json --portable --seeds 1..2 --node './lab waits-anew' | tail -n 1
  2 of 2 runs as expected (--node './lab waits-anew')

An empty entry is never delivered. On a slow network, it may be the last one when the wait for progress ends.

  $ scenario '"nodes": 3, "workload": {"clients": 0}, "network": {"delay": {"uniform": ["1ms", "220ms"]}},
  >     "expect": {"progress_within": "20s"}' >slow.json
  $ raftsim sweep slow.json --seeds 1..40 -j 1 --node './lab no-op' 2>/dev/null | tail -n 1
  PASSED: 40 runs (--node './lab no-op')

Node 1's request of term 1 arrives when node 3 has term 2 from node 2's entries, and no vote.

  $ scenario '"nodes": 5, "workload": {"clients": 0}, "faults": [
  >     {"at": "0s", "link": {"from": 1, "to": "rest", "delay": "120ms"}, "for": "10ms"},
  >     {"at": "0s", "expire_timer": 1}, {"at": "1ms", "crash": 1}, {"at": "1ms", "isolate": 3, "for": "40ms"},
  >     {"at": "2ms", "expire_timer": 2}, {"at": "3ms", "expire_timer": 2}]' >stale.json
  $ raftsim run stale.json --node './lab stale-grant' --trace - | pick -o '3 -> 1 vote_response:.*|AS EXPECTED'
  3 -> 1 vote_response: Elect reply, term 2, granted
  AS EXPECTED

## The votes of a candidate that holds its lock are checked (all)

GetState cannot tell its term while it asks.

  $ copy src
  $ sed -i 's/^var variant = .*/var variant = "waits-locked," + os.Args[len(os.Args)-1]/' src/raft/variants.go
  $ raftsim build-go src -o lab 2>&1 | pick '^(vote|granted|note|election)'
  vote durable.Choice
  granted Elect: Refused
  election timeouts of 300ms to 600ms
  $ passes crashes ./lab
  AS EXPECTED (--node ./lab)
  $ raftsim run ../scenarios/test/crashes.json --portable --seeds 1..12 --until-failure --node './lab forgotten-vote' --json |
  >     pick -o '"check":"[^"]*"' | uniq
  "check":"durable_before_acknowledged.vote_forgotten"
  [1]

Node 2's request of term 2 waits for the lock of node 1, which then wins term 1. That has to be seen.

  $ scenario '"nodes": 3, "workload": {"clients": 0}, "faults": [{"at": "0s", "isolate": 2, "for": "90ms"},
  >     {"at": "0s", "link": {"from": 3, "to": 1, "delay": "10ms"}},
  >     {"at": "0s", "link": {"from": 2, "to": 3, "delay": "80ms"}, "for": "150ms"},
  >     {"at": "0s", "expire_timer": 2}, {"at": "100ms", "expire_timer": 1}, {"at": "100ms", "expire_timer": 2}]' >deposed.json
  $ raftsim run deposed.json --node ./lab --details --trace - | pick -o '. becomes leader of term [12]$|AS EXPECTED'
  1 becomes leader of term 1
  2 becomes leader of term 2
  AS EXPECTED

The same holds with pre-votes, and the field can be named.

  $ sed -i 's/waits-locked,/&pre-vote,/' src/raft/variants.go
  $ raftsim build-go src --field vote=Choice -o lab 2>&1 | pick '^(vote|granted|note)'
  vote durable.Choice
  granted Elect: Refused
  $ passes crashes ./lab
  AS EXPECTED (--node ./lab)

## A workspace may replace a library of the solution (all)

  $ copy src; mkdir -p fork libraries/src/example.invalid/logger
  $ sed -i 's|"6.5840/labrpc"|&; _ "example.invalid/logger"|' src/raft/raft.go
  $ echo 'require example.invalid/logger v1.0.0' >>src/go.mod
  $ echo 'package logger' | tee fork/logger.go >libraries/src/example.invalid/logger/logger.go
  $ echo 'module example.invalid/logger' >fork/go.mod; echo 'var _ = nothing' >>fork/logger.go
  $ printf 'go 1.19\nuse ./src\nreplace example.invalid/logger => ./fork\n' >go.work
  $ GOPATH=$PWD/libraries refused raftsim build-go src | pick -o 'undefined: nothing'
  undefined: nothing

## Before modules: labrpc is in a GOPATH, or beside the Raft (all)

Also a Raft with pre-votes that a number marks, and a tester in its package from which it borrows. Its
Make has options, sends on applyCh, and starts a loop that only spins. It votes only as it enters a term, so it need not save its vote.

  $ copy src; rm src/go.mod
  $ sed -i 's/^\tTrial  *bool/\tType int/; s/end()), trial}/end()), map[bool]int{true: 1}[trial]}/
  >     s/ballot.Trial/ballot.Type == 1/' src/raft/election.go
  $ sed -i 's/applyCh chan ApplyMsg) \*Raft {/applyCh chan ApplyMsg, _ ...int) *Raft { applyCh <- ApplyMsg{}; go func() { for {} }()/' src/raft/raft.go
  $ sed -i 's|6.5840/labrpc|labrpc|; s/^\tnobody .*/\tnobody = -one/' src/raft/raft.go
  $ sed -i 's/^var variant = .*/var variant, _ = "pre-vote,new-terms-only", os.Args/' src/raft/variants.go
  $ sed -i '1s/^/\xef\xbb\xbf/; s/$/\r/' src/raft/election.go
  $ cat >src/raft/config.go <<'END'
  > package raft
  > import ("labrpc"; "testing")
  > const one = 1
  > type config struct { t *testing.T; net *labrpc.Network }
  > END
  $ passes crashes src/raft
  AS EXPECTED (--node src/raft)
  $ fields src/raft | pick '^(vote|granted|note)'
  vote durable.Choice
  granted Elect: Refused

It is also found deeper in a repository, and with a library from GOPATH. Without Snapshot, it may deliver a
command again.

  $ sed -i 's/new-terms-only/repeats/; s/^func (r \*Raft) Snapshot/func (r *Raft) Trim/' src/raft/*.go
  $ sed -i 's|"labrpc"|"../labrpc"; _ "example.invalid/logger"|' src/raft/*.go
  $ mkdir -p repository/2018 libraries/src/example.invalid/logger; mv src repository/2018
  $ echo 'package logger' >libraries/src/example.invalid/logger/logger.go
  $ GOPATH=$PWD/libraries passes elections ./repository
  AS EXPECTED (--node ./repository, with a substituted library: example.invalid/logger from GOPATH)
  $ tail -n 2 errors
  raftsim: its modules are not downloaded, so it was built with the libraries in GOPATH and /usr/share/gocode:
    example.invalid/logger from GOPATH
  $ cp -r repository/2018 repository/2019
  $ refused raftsim build-go repository | sed "s|$(pwd -P)/||"
  raftsim: repository has several solutions of the lab; give one of these folders:
    repository/2018/src/raft
    repository/2019/src/raft

## In 2021 the service installs a snapshot, with CondInstallSnapshot (all)

Here each package is a module.

  $ copy src; rm src/go.mod; echo 'module labrpc' >src/labrpc/go.mod; echo 'module raft' >src/raft/go.mod
  $ sed -i 's|6.5840/labrpc|labrpc|' src/raft/raft.go
  $ sed -i '/^func (r \*Raft) Replace/,$d' src/raft/replication.go
  $ sed -i 's/^\tgo r.deliver(applyCh)/&; r.service = applyCh/; s/^\tdurable$/&; service chan ApplyMsg/' src/raft/raft.go
  $ cat >>src/raft/replication.go <<'END'
  > func (r *Raft) Replace(image *Image, receipt *Receipt) {
  >     r.mu.Lock()
  >     follows := r.follow(image.Epoch, image.From, receipt)
  >     r.mu.Unlock()
  >     if follows {
  >         receipt.Outcome = stored
  >         r.service <- ApplyMsg{SnapshotValid: true, Snapshot: image.Bytes, SnapshotTerm: image.CutEpoch, SnapshotIndex: image.Cut}
  >     }
  > }
  > func (r *Raft) CondInstallSnapshot(epoch, index int, image []byte) bool {
  >     r.mu.Lock()
  >     defer r.mu.Unlock()
  >     if index <= r.settled { return false }
  >     r.compact(index, epoch, image)
  >     r.settled, r.delivered = index, index
  >     return true
  > }
  > END
  $ sed -i 's/^\tif receipt.Outcome == stored && end/\tif method == "Raft.Replace" { r.next[peer] = end + 1; return false }\n&/' src/raft/replication.go
  $ passes snapshots src
  AS EXPECTED (--node src)

With a CondInstallSnapshot of its own kind, no snapshot is taken, and a note says so.

  $ sed -i 's/CondInstallSnapshot(epoch, /&id, /' src/raft/replication.go
  $ raftsim build-go src 2>&1 | pick 'note:'
  note: CondInstallSnapshot is not the lab's func(int, int, []byte) bool, so snapshots are not tested

## Since 2025 the persister is in the tester's package, whose modules are not needed (all)

  $ copy src; mkdir src/tester1 src/raftapi; mv src/raft src/raft1
  $ printf 'module 6.5840\ngo 1.22\nrequire example.invalid/checker v1.0.0\n' >src/go.mod
  $ sed 's/package raft/package tester/' src/raft1/persister.go >src/tester1/persister.go; rm src/raft1/persister.go
  $ cat >src/tester1/tester.go <<'END'
  > package tester
  > import "example.invalid/checker"
  > type Config struct{ history checker.History }
  > func Annotate(text string) { checker.Note(text) }
  > END
  $ cat >src/raftapi/raftapi.go <<'END'
  > package raftapi
  > type Raft interface{ GetState() (int, bool) }
  > END
  $ cat >src/raft1/test.go <<'END'
  > package raft
  > import "6.5840/tester1"
  > type Test struct{ *tester.Config }
  > END
  $ sed -i 's|"6.5840/labrpc"|&; "6.5840/raftapi"; "6.5840/tester1"|; s/\*Persister/*tester.Persister/
  >     s/) \*Raft {/) raftapi.Raft { tester.Annotate("starts")/' src/raft1/raft.go

Its snapshot is also behind a pointer, which is nil at first. Its Snapshot has a result, and its requests
for votes also carry the commit index, which is not to be taken for the last index.

  $ sed -i 's/^func (r \*Raft) Snapshot(.*) {/func (r *Raft) Snapshot(i int, b []byte) bool { r.trim(i, b); return true }\n&/
  >     s/Snapshot(index/trim(index/' src/raft1/raft.go
  $ sed -i 's/^\tSize, TopEpoch/\tSettled, Size, TopEpoch/; s/r.me, r.end()/r.me, r.settled, r.end()/' src/raft1/election.go
  $ sed -i 's/^\tdurable$/&; snapshot *Image/; s/^\tr.settled, r.delivered = r.Cut, r.Cut/&; r.note()/
  >     s/^\tr.Cut, r.CutEpoch, r.image = .*/&; r.note()/
  >     $a func (r *Raft) note() { if r.Cut > 0 { r.snapshot = &Image{Cut: r.Cut} } }' src/raft1/raft.go
  $ passes snapshots src/raft1
  AS EXPECTED (--node src/raft1)
  $ fields src/raft1 | pick '^(snapshot|last)-index'
  snapshot-index snapshot.Cut
  last-index Elect: Size

## Fields that only look right are not taken (all)

This Raft has two more fields for the snapshot's index: a restart loses one, and an empty log the other. A
reply that is void may say that the vote is given. Start and Snapshot have types of their own, requests for
votes are repeated, and a goroutine sleeps for nanoseconds.

  $ copy src
  $ sed -i 's/^\tdurable$/&; snap, first int/; s/^\tr.Cut, r.CutEpoch, r.image = .*/&; r.snap = index/
  >     s/^func (r \*Raft) save() {/&; if r.first = 0; len(r.Tail) > 0 { r.first = r.Cut }/
  >     s/^\tgo r.watchLeader()/&; go func() { for { time.Sleep(50) } }()/
  >     s/Start(command interface{})/Start(command anything)/; s/Snapshot(index int, image \[\]byte/Snapshot(index int, image blob/
  >     $a type ( anything interface{}; blob []byte )' src/raft/raft.go
  $ sed -i 's/^\tRefused bool/&; Void bool/; s/Verdict{r.Epoch, \(.*\)}/Verdict{r.Epoch, \1, false}/
  >     s/verdict.Refused || (r.Epoch/verdict.Void || &/
  >     s/^\tif verdict.Refused = /\tif taken \&\& r.me == 1 { verdict.Void = true; return }\n&/' src/raft/election.go
  $ sed -i 's/^var variant = .*/var variant, _ = "asks-again", os.Args/' src/raft/variants.go
  $ raftsim build-go src -o lab 2>&1 | pick '^(snapshot-index|granted)'
  snapshot-index durable.Cut
  granted Elect: Refused
  $ raftsim sweep ../scenarios/test/elections.json --seeds 1..3 --portable -j 1 --node ./lab 2>/dev/null | tail -n 1
  PASSED: 3 runs (--node ./lab)

With an empty entry in each heartbeat, the commit index is never that of a command, and the log never rests.

  $ copy busy; sed -i 's/^var variant = .*/var variant, _ = "entry-beats", os.Args/' busy/raft/variants.go
  $ passes partitions busy
  AS EXPECTED (--node busy)
  $ fields busy | pick '^(commit|note)'
  note: cannot tell which field holds the commit index, so an entry counts as committed only when it is applied; name it with --field commit=NAME

A Raft that ends in the trial run keeps the fields that were found before.

  $ sed -i 's/^func (r \*Raft) Snapshot(.*) {/&; os.Exit(3)/; s/^\t"sync"/&; "os"/' src/raft/raft.go
  $ raftsim build-go src 2>&1 | pick '^(log|note)'
  log durable.Tail
  note: snapshots are not tested, because the Raft failed in a trial run: exit: code 3 in raft.go:* (glob)

## A field that is not found is asked for, and can be named (all)

This log keeps each command in a list.

  $ refused raftsim build-go "$lab" --field vote=ballot | tail -1
  raftsim: --field vote=ballot: there is no such field among delivered, durable.Choice, durable.Cut, durable.CutEpoch, durable.Epoch, durable.Tail[0].Epoch, durable.Tail[0].What, me, role, settled
  $ copy src
  $ sed -i 's/^\tWhat  interface{}/\tWhat  []interface{}/; s/record{r.Epoch, command}/record{r.Epoch, []interface{}{command}}/
  >     s/\.What$/.What[0]/' src/raft/raft.go
  $ refused raftsim build-go src --field log=Tail | tail -1
  raftsim: --field log=Tail: no slice of that name has structs with the commands
  $ raftsim build-go src -o lab 2>&1 | pick 'note:'
  note: no slice has structs with the commands, so only terms, leaders and what is applied are checked
  $ passes partitions ./lab
  AS EXPECTED; 1 expectation not checked (--node ./lab)

## A slice may have leftovers behind the log's end (all)

The field with that end is found, and is not taken for the commit index.

  $ copy src
  $ sed -i 's/^\tdurable$/&; room []record; free int/; s/^func (r \*Raft) save() {/&; r.spill()/
  >     s/^\tr.settled, r.delivered = r.Cut, r.Cut/&; r.spill()/
  >     $a func (r *Raft) spill() { rest := r.after(r.Cut); if r.free = r.end() + 1; len(rest) < len(r.room) { rest = append(rest, r.room[len(rest):]...) }; r.room = rest }
  >     ' src/raft/raft.go
  $ raftsim build-go src --field log=room -o lab 2>&1 | pick '^(log|commit)'
  log room
  log-end free
  commit settled
  $ passes snapshots ./lab
  AS EXPECTED (--node ./lab)

If that field is not found, the leftovers are not taken for entries.

  $ sed -i 's/free int/free [1]int/; s/r.free = /r.free[0] = /' src/raft/raft.go
  $ raftsim build-go src --field log=room -o lab 2>&1 | pick '^(log|note)'
  note: cannot tell which field holds the log's last index, so only terms, leaders and what is applied are checked; name it with --field log-end=NAME
  $ passes snapshots ./lab
  AS EXPECTED; 1 expectation not checked (--node ./lab)

## A wrong condition in a helper is shown with the statement that relied on it (all)

  $ copy stale; sed -i 's/r.meet(epoch); epoch < r.Epoch {/r.meet(epoch); false {/' stale/raft/replication.go
  $ raftsim test --node stale --runs 12 --stop-after 1 -j 1 -qv --no-shrink >/dev/null 2>&1
  [1]
  $ raftsim explain raftsim-failures/*.json --node stale --json 2>/dev/null | python3 -c 'import json, sys
  > statement = json.load(sys.stdin)["diagnosis"]["statement"]
  > print(statement["function"], statement["decision"]["function"])'
  Raft.Extend Raft.follow

## A follower whose Start is preempted has not lost the request (all)

The kit cannot pass on a refusal that comes after the step. In some of these seeds, that strikes a read, which goes through the log.

  $ built; raftsim sweep test/bursts --seeds 1..6 --portable --node './lab rpc plain' 2>&1 | pick -o '^(PASSED|FAILED)'
  PASSED
