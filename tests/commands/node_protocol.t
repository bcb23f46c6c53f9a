What the protocol of programs has beyond elections and replication. complete.py uses all of
it; its arguments choose variants and plant defects.

  $ python=$(python3 -c 'import sys; print(sys.executable)')
  $ complete="'$python' -S ../tests/nodes/complete.py"
  $ load='"workload": {"clients": 2, "rate": "40/s", "keys": 1, "timeout": "100ms", "sessions": false}'
  $ story() { echo "{\"description\": \"x\", \"duration\": \"1500ms\", $load, $1}" >x.json; }
  $ run() { raftsim run --details x.json --node "$complete $1" "${@:2}" 2>&1 | unnamed; }
  $ check() { run "$1" --json "${@:2}" | grep -Eo '"check":"[^"]*"|"verdict":"as_expected"' | sed -n 1p; }
  $ power='"faults": [{"at": "700ms", "crash": "all", "for": "50ms", "unfinished_writes": "lost"}]'

## A node that is no voter campaigns and leads without a vote for itself (all)

Node 1 has stored its own demotion, grants node 2 its only vote, and is elected by nodes 3 and 4.

  $ scenario '"nodes": 4, "workload": {"clients": 0}, "network": {"delay": "5ms"},
  >   "faults": [{"at": "0s", "clock": {"nodes": 1, "jump": "400ms"}}, {"at": "1s", "crash": [3, 4], "for": "70ms"},
  >     {"at": "1001ms", "demote": 1}, {"at": "1050ms", "crash": 1, "for": "10ms"},
  >     {"at": "1071ms", "cut": {"from": 2, "to": [3, 4]}, "for": "100ms"},
  >     {"at": "1090ms", "clock": {"nodes": [1, 2], "jump": "400ms"}}]' | sed '1s/1s/2s/' >x.json
  $ abstains() {
  >   sed "s/= self.term + 1, self.id, None/= self.term + 1, 0 if $1 else self.id, None/" ../tests/nodes/complete.py >mine.py
  >   complete="'$python' -S mine.py" check "$2" --rules
  > }
  $ for variant in no-vote raftsim; do abstains 'self.id not in self.voters' $variant; done
  "verdict":"as_expected"
  "verdict":"as_expected"

A voter that does the same is still accused.

  $ abstains True raftsim
  "check":"durable_before_acknowledged.vote_not_durable"
  [1]

## A read that asks for a lease may get one without the setting, and no other may (all)

  $ late() { raftsim run test/late-replies --portable --rules --set raft.lease_reads=false --node "$complete $1"; }
  $ late leases | pick -o '^AS EXPECTED'
  AS EXPECTED
  $ late 'leases reads-at-once' | pick -o '^FAILED'
  FAILED
  [1]

## It passes the required runs of every topic that it has (all)

  $ raftsim test --node "$complete files leases" --runs required -j 1 -qv --rules |
  >   pick -o '^(snapshots|reads|leases|transfers|members|unsynced) passed|^PASSED'
  snapshots passed
  reads passed
  leases passed
  transfers passed
  members passed
  unsynced passed
  PASSED

## Each variant runs through crashes, snapshots and a transfer (all)

  $ story '"snapshots": {"every": 5, "keep": 0}, "expect": {"keeps_rules": true}, "faults": [
  > {"at": "400ms", "crash": "a follower", "for": "400ms"}, {"at": "900ms", "transfer": "a follower"},
  > {"at": "1100ms", "crash": "all", "for": "50ms"}]'
  $ for variant in '' immediate raftsim opaque 'no-vote opaque' no-role no-log; do
  >   run "$variant" | pick -o '[1-9][0-9]* installed|^AS EXP.*|^FAILED.*|^UNDECIDED' | sed 's/^[0-9]* //' | xargs
  > done
  installed AS EXPECTED
  installed AS EXPECTED
  installed AS EXPECTED
  installed AS EXPECTED
  installed AS EXPECTED
  installed AS EXPECTED
  installed UNDECIDED
  [1]

## What is not seen is not evaluated (all)

  $ story "$power"
  $ unseen() { run "$1" | pick 'Durable|not evaluated: it does not show its (log|vote)'; }
  $ unseen ''
  holds Durable before Acknowledged 3 messages and restarts
  $ unseen raftsim
  ? Durable before Acknowledged not evaluated: raftsim does the storing for it
  $ unseen 'no-log no-vote'
  ? Leader Append-Only not evaluated: it does not show its log
  ? Log Matching not evaluated: it does not show its log
  ? Leader Completeness not evaluated: it does not show its log
  ? One Vote per Term not evaluated: it does not show its vote
  holds Durable before Acknowledged 1 message or restart
  ? Committed on a Quorum not evaluated: it does not show its log
  $ story '"faults": []'; unseen ''
  ? Durable before Acknowledged never evaluated

## A restart is held against what was promised (all)

  $ story "$power"
  $ run forgets-vote | unwrap | pick -o 'Node . restarted with[^.]*'
  Node 1 restarted without its vote Durable before Acknowledged (paper, Figure 2) was violated in step 294, at 0
  Node 1 restarted with term 1 and no vote, but it had given its vote in that term to node 1
  [1]
  $ check 'forgets-vote opaque'
  "check":"durable_before_acknowledged.vote_forgotten"
  [1]
  $ check never-syncs
  "check":"durable_before_acknowledged.term_forgotten"
  [1]
  $ check 'never-syncs opaque'
  "check":"durable_before_acknowledged.term_forgotten"
  [1]

A follower whose disk hangs acknowledges what it has not stored.

  $ story '"faults": [{"at": "500ms", "disk": {"nodes": "followers", "hangs": true}, "for": "200ms"},
  > {"at": "650ms", "crash": "followers", "for": "100ms", "unfinished_writes": "lost"}]'
  $ check ''
  "verdict":"as_expected"
  $ check acks-early
  "check":"durable_before_acknowledged.entries_forgotten"
  [1]
  $ check 'acks-early opaque'
  "check":"committed_on_quorum.dropped_by_majority"
  [1]

## A list of changes is atomic (all)

  $ story '"snapshots": {"every": 3, "keep": 0}, "nemeses": [
  > {"when": {"writing": "any", "what": "snapshot"}, "odds": "50%", "crash": "it", "for": "5ms"}]'
  $ check ''
  "verdict":"as_expected"
  $ check splits-snapshot
  "check":"durable_before_acknowledged.entries_forgotten"
  [1]

## Files lose what was not synced only in their own topic (all)

  $ story "$power"; check 'files never-syncs'
  "verdict":"as_expected"
  $ story "$power"', "disk": {"loses_unsynced": true}'; check 'files never-syncs'
  "check":"durable_before_acknowledged.term_forgotten"
  [1]
  $ check files
  "verdict":"as_expected"
  $ raftsim test --node "$complete files never-syncs" --runs required -j 1 -qv --no-shrink --failures f >out
  [1]
  $ pick -o '^(crashes|disks|unsynced) [A-Za-z]+' <out; unwrap <out | pick -o 'In this topic[^.]*' | uniq
  crashes passed
  disks passed
  unsynced UNSAFE
  In this topic, a crash is a power failure, which loses what was written without fsync, and closes no connection

## The state machine gets each entry once, in order (all)

  $ story '"faults": []'
  $ run skips-entry | unwrap | pick -o 'Node . applied entry . out of order[^.]*'
  Node 1 applied entry 6 out of order State Machine Safety (paper, Figure 3) was violated in step 99, at 0
  Node 1 applied entry 6 out of order, after entry 4
  [1]
  $ story '"snapshots": {"every": 3, "keep": 0},
  > "network": {"duplicate": "50%", "delay": {"exponential": "20ms"}},
  > "faults": [{"at": "400ms", "crash": "a follower", "for": "400ms"}]'
  $ check ''
  "verdict":"as_expected"
  $ check restores-old
  "check":"state_machine_safety.restored_out_of_range"
  [1]
  $ check commit-goes-back
  "check":"monotonic_commit.commit_index_went_back"
  [1]

## Late answers are held to what they say (all)

  $ story '"faults": []'; check refuses-logged
  "check":"exactly_once.logged_without_request"
  [1]
  $ load='"workload": {"clients": 4, "rate": "80/s", "keys": 1, "timeout": "50ms", "sessions": false}'
  $ story '"faults": [{"at": "500ms", "isolate": "leader", "for": "900ms"}]'
  $ check ''
  "verdict":"as_expected"
  $ check reads-at-once
  "check":"linearizability.no_valid_order"
  [1]

## Members change one at a time (all)

  $ story '"nodes": 5, "members": [1, 2, 3], "raft": {"catch_up": false},
  > "network": {"delay": "20ms"}, "faults": [{"at": "600ms", "add": [4, 5], "joint": false}]'
  $ run '' | pick 'One Change|AS EXP'
  holds One Change at a Time 2 changes of members
  AS EXPECTED
  $ check changes-at-once
  "check":"one_change_at_a_time.earlier_change_uncommitted"
  [1]

## Joint consensus needs both majorities (all)

  $ story '"nodes": 5, "members": [1, 2, 3], "raft": {"catch_up": false}, "faults": [
  > {"at": "600ms", "isolate": "followers", "for": "100ms"},
  > {"at": "600ms", "add": [4, 5], "joint": true}]'
  $ run joint | pick '^members|AS EXP'
  members 2 configurations
  AS EXPECTED
  $ check 'joint single-quorum'
  "check":"committed_on_quorum.committed_by_minority"
  [1]

## Members can be in the first entry, and change when they are committed (all)

  $ story '"nodes": 4, "members": [1, 2, 3], "raft": {"catch_up": false}, "faults": [
  > {"at": "600ms", "add": 4}, {"at": "900ms", "remove": "leader"}]'
  $ for variant in first_entry members_at_commit 'first_entry raftsim'; do check "$variant"; done
  "verdict":"as_expected"
  "verdict":"as_expected"
  "verdict":"as_expected"

## A removed node does not keep clients from the leader (all)

Node 2 names node 1 for ever. That one knows no leader, and a client then tries the next node.

  $ story '"nodes": 5, "raft": {"catch_up": false}, "expect": {"progress_within": "2s"}, "faults": [
  > {"at": "0s", "expire_timer": 1}, {"at": "200ms", "remove": 2}, {"at": "400ms", "remove": 1}]'
  $ check keeps-leader
  "verdict":"as_expected"

## A lease serves reads, and has to end in time (all)

  $ load='"workload": {"clients": 4, "rate": "80/s", "keys": 1, "timeout": "50ms", "sessions": false,
  > "operations": {"set": 1, "read_lease": 9}}'
  $ story '"raft": {"lease_reads": true}, "expect": {"keeps_rules": true},
  > "faults": [{"at": "500ms", "isolate": "leader", "for": "900ms"}]'
  $ run leases | pick -o '[0-9]+ by lease|AS EXP.*'
  86 by lease
  AS EXPECTED
  $ check 'leases long-lease'
  "check":"linearizability.no_valid_order"
  [1]

## It is not held to a limit of bytes that it is never told (all)

  $ story '"raft": {"max_bytes_per_message": 20}, "snapshots": {"every": 7}, "expect": {"keeps_promises": true},
  > "faults": [{"at": "300ms", "crash": "a follower", "for": "300ms"}]'
  $ check promises
  "verdict":"as_expected"

## It is held to what it promises (all)

  $ story '"raft": {"max_entries_per_message": 1}, "expect": {"keeps_promises": true},
  > "faults": [{"at": "500ms", "crash": "a follower", "for": "300ms"}]'
  $ check promises
  "verdict":"as_expected"
  $ check 'promises large-messages'
  "check":"settings_obeyed.message_too_large"
  [1]
  $ check large-messages
  "verdict":"as_expected"

## It is not accused of what messages of the kind "other" hide (all)

This one names its votes, but not its pre-votes.

  $ sed '/^encode = /,$d' ../tools/nodes/template.py >pre.py
  $ cat >>pre.py <<END
  > class Node(Node):
  >     def on_timer(self, event):
  >         if self.role == "leader" or "ignores" in sys.argv:
  >             return super().on_timer(event)
  >         self.wait()
  >         for n in self.others:
  >             self.send(n, "other", asks=True)
  >     def on_other(self, sender, m):
  >         if m["asks"]:
  >             self.send(sender, "other", asks=False)
  >         elif self.role == "follower":
  >             super().on_timer(m)
  > END
  $ sed -n '/^encode = /,$p' ../tools/nodes/template.py | sed 's/"stays_alive"/"features": ["pre_vote"], &/' >>pre.py
  $ story '"expect": {"keeps_promises": true}'
  $ complete="'$python' -S pre.py" check ''
  "verdict":"as_expected"
  $ complete="'$python' -S pre.py" check ignores
  "check":"settings_obeyed.pre_vote_ignored"
  [1]

Nor does raftsim see how far a learner has come.

  $ story '"nodes": 4, "members": [1, 2, 3], "expect": {"keeps_promises": true},
  > "faults": [{"at": "600ms", "add": 4, "joint": false}]'
  $ check 'catch_up opaque'
  "verdict":"as_expected"
  $ check 'catch_up'
  "verdict":"as_expected"
  $ check 'catch_up promotes-early'
  "check":"settings_obeyed.voter_not_caught_up"
  [1]

## A commit that waits for raftsim's disk is not judged by later members

  $ story '"nodes": 2, "members": [1], "disk": {"fsync": "40ms"}, "raft": {"catch_up": true},
  > "faults": [{"at": "600ms", "add": 2}]'
  $ check raftsim
  "verdict":"as_expected"

## Given logs need a program that can take them (all)

  $ story '"initial": [{"node": 1, "term": 3, "log": [1, 2, 3]}, {"node": 2, "term": 3, "log": [1, 2, 3]}]'
  $ run '' | pick '^lacks|^leaders'
  lacks initial_logs (required), pre_vote (optional), check_quorum (optional)
  leaders 1 elected, highest term 1
  [1]
  $ run initial | pick 'lacks|^leaders'
  lacks pre_vote (optional), check_quorum (optional)
  leaders 1 elected, highest term 4

## Its own timeouts set the speed of its clock (all)

They are 1 to 2 s, and a leader is elected as soon as for any other node.

  $ story '"expect": {"leader_within": "400ms"}'; check ''
  "verdict":"as_expected"

## Portable runs keep to its limits (all)

  $ echo '{"description": "x", "nodes": 1, "duration": "500ms",
  > "workload": {"rate": "max", "value_bytes": "1MB", "sessions": false}}' >x.json
  $ run '' --portable | pick '^cluster|^clients'
  cluster 2 nodes
  clients 48 commands, 48 answered, 10 reads, 0 sessions

  $ echo '{"description": "x", "nodes": {"one_of": [5, 3]}, "duration": "10ms"}' >x.json
  $ for variant in '' small; do
  >   for seed in 1 2 3 4; do run "$variant" --portable -s $seed | pick -o '[0-9] nodes' | sed -n 1p; done | sort -u | xargs
  > done
  5 nodes
  3 nodes

A swarm names nodes that only its larger clusters have.

  $ for seed in 1 2 3; do
  >   raftsim run swarm --node "$complete small" --portable -s $seed --max-steps 1 --details 2>&1 | pick -o 'not a node|cluster [0-9]+ nodes?'
  > done | uniq
  cluster 3 nodes
  [1]

## Labels and texts of messages are in the trace (all)

  $ story '"faults": []'; run opaque --trace - | pick -o 'other.*vote_request.*' | sed -n 1p
  other: vote_request, term 1

## A process that stays alive is started once for all lives and seeds (all)

  $ story "$power"; echo "echo >>starts; exec $complete" >counted
  $ raftsim run x.json --seeds 1..2 --node 'sh counted' >out; wc -l <starts
  4
  $ run '' --double-check 1 | pick 'double check'
  double check run twice, identical in every step

## Programs of release 30b4cc7 have the hashes that it gave them (all)

  $ raftsim run ../tests/released/program.json --node "'$python' -S ../tests/released/template.py" | pick '^hash'
  hash abd0afcac96a83b1
  $ raftsim run ../tests/released/program.json --node "'$python' -S ../tools/nodes/template.py" | pick '^hash'
  hash abd0afcac96a83b1

## A candidate must not lose both its term and the log with which it asked (all)

Node 2's disk hangs. It asks for votes with entries that are not durable, and crashes.

  $ echo '{"description": "x", "duration": "1s", "workload": {"rate": "100/s", "stop": "130ms"}, "faults": [
  >     {"at": "0s", "expire_timer": 1}, {"at": "60ms", "disk": {"nodes": 2, "fsync": "10s"}, "for": "157ms"},
  >     {"at": "190ms", "isolate": 1, "for": "300ms"}, {"at": "200ms", "expire_timer": 2},
  >     {"at": "215ms", "crash": 2, "unfinished_writes": "lost", "for": "5ms"}]}' >x.json
  $ check asks-early
  "check":"durable_before_acknowledged.term_forgotten"
  [1]
  $ check ''
  "verdict":"as_expected"
