The further families of quiet runs. tests/search has the defects that they find in a whole test.

  $ careful() {
  >   mkdir -p $1/tests/nodes && cp -r ../tests/nodes/careful $1/tests/nodes
  >   [ -z "$2" ] || patch -s -p1 -d $1 <../tests/search/patches/$2.patch
  >   sed -i "$3" $1/tests/nodes/careful/*.c
  >   cc -g -shared -fPIC -I"$(raftsim --includedir)" $1/tests/nodes/careful/*.c -o $1.so
  > }
  $ bridge() {
  >   scenario '"nodes": 5, "workload": {"clients": 0}, "expect": {"despite_faults": true},
  >     "faults": [{"at": "0s", "expire_timer": 1}, {"at": "200ms", "mesh": [[1, 2], [2, 3], [2, 4], [3, 4]]}]' >bridge.json
  >   raftsim run bridge.json "$@" | unwrap |
  >     pick -o 'A majority never[a-z ]*|appended no command|kept its followers|after one commit|(AS EXPECTED|FAILED)'
  > }

## The built-in Raft survives each family with each pair of settings, and keeps the rules (all)

  $ slow
  $ for family in logs partitions restarts replies roles requests; do
  >   raftsim sweep test/quiet-$family --seeds 1..372 --rules -q 2>/dev/null | tail -n 1
  > done | uniq -c | squeeze
  6 PASSED: 372 runs (raftsim's built-in Raft)

## Their runs last until the scripts are over (all)

  $ for family in logs restarts replies roles requests; do raftsim run test/quiet-$family --seeds 1..30 --json; done | python3 -c "
  > import json, sys
  > runs = [json.loads(line) for line in sys.stdin]
  > cut = [run for run in runs if any('/faults/' in str(remark) and 'never happened' in remark['text'] for remark in run['remarks'])]
  > print(len(runs), len(cut) < 15)"
  150 True

## A follower's log gets each relation to what it is sent (all)

A snapshot rarely meets a longer log that matches, unless it comes late.

  $ relations() { for seed in $(seq $2); do raftsim run test/quiet-$1 --seed $seed --situations; done | grep 'whose entry has'; }
  $ { relations logs 112; relations replies 16; } | sort -u | wc -l
  18

A test names the relations that none of its runs has reached.

  $ raftsim test --runs 1 -v 2>/dev/null | unwrap | pick -o 'a snapshot for a longer log whose entry has a later term'
  a snapshot for a longer log whose entry has a later term
  [1]

## In a partial partition, each Raft is held to what its settings guarantee

With both settings, the majority has to work. With neither, it has to commit once. With pre-vote alone, it may stall,
which leaves the run undecided.

  $ bridge
  AS EXPECTED
  $ bridge --set raft.pre_vote=false --set raft.check_quorum=false
  after one commit
  AS EXPECTED
  $ bridge --set raft.pre_vote=false
  after one commit
  AS EXPECTED
  $ bridge --set raft.check_quorum=false
  kept its followers
  [1]

A failure of such a run repeats, and `--strict` does not accept the stall.

  $ bridge --set raft.pre_vote=false --set expect.commits_at_least=1000 --failures saved >/dev/null
  [1]
  $ raftsim replay saved --search 0 --json | pick -o '"same_hash":true'
  "same_hash":true
  [1]
  $ bridge --set raft.check_quorum=false --strict >/dev/null
  [1]

## Neither uncommitted entries nor a leader that nobody hears excuse a stall (all)

One Raft needs all nodes for a commit, and the other needs all of them for an election.

  $ raftsim init >/dev/null
  $ unanimous() {
  >   sed "s/is_majority(raft, $1)/$1 == raft->config.n_servers/" my_raft.c >edited.c
  >   cc -shared -fPIC -I"$(raftsim --includedir)" edited.c my_node.c -o my.so
  > }
  $ mesh() {
  >   scenario '"nodes": 5, "workload": {"clients": 1, "sessions": false}, "expect": {"despite_faults": true},
  >     "faults": [{"at": "0s", "expire_timer": 1}, {"at": "200ms", "mesh": '"$1"'}]' >mesh.json; shift
  >   raftsim run mesh.json --node ./my.so --set duration=2s "$@" | unwrap | pick -o 'but nothing was committed|AS EXPECTED|UNDECIDED'
  > }
  $ tails='[[1, 2], [1, 3], [2, 3], [3, 4], [2, 5]]' apart='[[2, 3], [2, 4], [3, 4], [4, 5]]'
  $ unanimous nothing; mesh "$tails"; mesh "$apart"
  AS EXPECTED
  AS EXPECTED
  $ unanimous copies; mesh "$tails"
  but nothing was committed
  [1]
  $ unanimous votes; mesh "$apart"
  but nothing was committed
  [1]

Nor do the commands of the wait, if the leader sends no node more than its slowest follower has.

  $ sed 's/^    uint64_t last = min(raft->last_index, before + MAX_ENTRIES);/& last = min(last, raft->servers[5].next_index - (follower != 5));/' my_raft.c >edited.c
  $ cc -shared -fPIC -I"$(raftsim --includedir)" edited.c my_node.c -o my.so
  $ mesh '[[1, 2], [1, 3], [2, 3], [1, 4]]' --set workload.clients=0
  but nothing was committed
  [1]

The wait for that commit keeps the limit on time.

  $ unanimous votes; mesh "$apart" --max-virtual-time 3s
  UNDECIDED
  [1]

A correct Raft that repairs one entry at a time may fall behind during that wait.

  $ sed 's/define MAX_ENTRIES 64/define MAX_ENTRIES 1/
  >   s/max(server->match_index, reply->log_index) + 1/max(server->match_index + 1, reply->ok ? 0 : server->next_index - 1)/' my_raft.c >edited.c
  $ cc -shared -fPIC -I"$(raftsim --includedir)" edited.c my_node.c -o my.so
  $ mesh "$tails"; raftsim sweep mesh.json --node ./my.so --seeds 1..200 -q 2>&1 | pick -o '^(PASSED|FAILED)'
  AS EXPECTED
  PASSED

## No commit is required while a follower of the majority is far behind (all)

Nodes 4 and 5 depose each leader before node 3 has caught up.

  $ echo '{"nodes": 5, "duration": "11s", "network": {"delay": "10ms"}, "expect": {"despite_faults": true, "progress_within": "600s"},
  >   "raft": {"pre_vote": false, "check_quorum": false, "max_entries_per_message": 1, "max_inflight_messages": 1},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "200ms", "isolate": 3}, {"at": "10s", "heal": "network"},
  >     {"at": "10s", "mesh": [[1, 2], [1, 3], [2, 3], [3, 4], [3, 5]]}]}' >behind.json
  $ raftsim sweep behind.json --seeds 1..3 -q 2>/dev/null | pick -o '^(PASSED|FAILED|UNDECIDED)'
  UNDECIDED
  [1]

Such a run is counted, so that a test can mention it.

  $ raftsim run behind.json --json --brief | pick -o '"with_lagging_majority":true'
  "with_lagging_majority":true
  [1]
  $ raftsim test --node ../build/tests/tick.so --runs required --json r.json >out 2>&1
  $ sed -i 's/"floor":[1-9]/"with_lagging_majority":2,&/' r.json
  $ raftsim merge r.json | unwrap | pick -o 'in 2 runs, a connected majority committed nothing'
  in 2 runs, a connected majority committed nothing

A majority that elects no leader has no such excuse.

  $ careful faithful lonely-leader-mended 's/!message->ok && has_leader/(has_leader || raft->last_index > 0)/'
  $ bridge --node ./faithful.so --set workload.clients=8 --set workload.sessions=false
  A majority never commits in a partial partition
  FAILED
  [1]

## A leader that takes no commands has to let its followers go (all)

  $ careful lonely lonely-leader; bridge --node ./lonely.so
  A majority never commits in a partial partition
  appended no command
  FAILED
  [1]
  $ careful mended lonely-leader-mended; bridge --node ./mended.so
  after one commit
  AS EXPECTED

If it goes on taking them, it is the Raft of the paper's section 6. That gives only a remark, unless it declares check quorum.

  $ takes='s/!is_heard(raft, 2 \* raft->timeout_us)/false/'
  $ careful paper lonely-leader "$takes"; bridge --node ./paper.so
  kept its followers
  [1]
  $ careful declares lonely-leader "$takes; s/type.features = /&SIM_FEATURE_CHECK_QUORUM | /"; bridge --node ./declares.so
  A majority never commits in a partial partition
  FAILED
  [1]

A Raft that does not recover for another reason fails too. Here, no server votes again once it has an entry.

  $ careful faithful lonely-leader-mended 's/!message->ok && has_leader/(has_leader || raft->last_index > 0)/'
  $ bridge --node ./faithful.so
  A majority never commits in a partial partition
  FAILED
  [1]

## Requests reach a node that does not lead only if its adapter asks for that (all)

  $ aborts='/^uint64_t raft_change/{n;s/$/ if (raft->state != LEADER) abort();/}'
  $ careful open '' "$aborts"; careful screened '' "$aborts; /REQUESTS_AT_ANY_NODE/d"
  $ scenario '"nodes": 5, "members": [1, 2, 3], "faults": [{"at": "500ms", "add": 5, "ask": 4, "optional": true}]' >ask.json
  $ raftsim run ask.json --node ./open.so 2>&1 | pick -o 'SIGABRT' | uniq
  SIGABRT
  [3]
  $ raftsim run ask.json --node ./screened.so --strict | unwrap | pick -o 'did not reach the code of node 4|SIM_PERMITS_[A-Z_]*' | sort -u
  SIM_PERMITS_REQUESTS_AT_ANY_NODE
  did not reach the code of node 4
  [1]
  $ for node in open screened; do
  >   raftsim test --node ./$node.so --runs required --stop-after 1 --no-shrink 2>/dev/null | pick -o '^(PASSED|FAILED)'
  > done
  FAILED
  PASSED
  $ raftsim test --node ./screened.so --runs 1 -v 2>/dev/null | unwrap | pick -o 'does not declare requests_at_any_node'
  does not declare requests_at_any_node
  [1]

## The kit for Python does the same (all)

  $ cp ../tests/python/*.py . && sed -i 's/^        return self.raft.change/        if self.raft.role != "leader": self.raft.term = 0\n&/' changing.py
  $ raftsim run test/quiet-requests --portable --node changing.py 2>&1 | pick -o '^FAILED: [^(]* was violated'
  FAILED: Monotonic Term was violated
  [1]
  $ sed -i 's/, "requests_at_any_node"//' changing.py
  $ raftsim run test/quiet-requests --portable --node changing.py --details | unwrap | pick -o 'did not reach the code|AS EXPECTED'
  did not reach the code
  AS EXPECTED

## A family is named only beside compose_quiet

  $ echo '{"compose_quiet": true, "quiet_family": "log"}' >a.json; refused raftsim check a.json | pick -o '"log" is not known'
  "log" is not known
  $ echo '{"quiet_family": "logs"}' >b.json; refused raftsim check b.json | pick -o 'write it beside "compose_quiet": true'
  write it beside "compose_quiet": true

## A commit of old entries is found, although the no-op is in the same message as most of them (all)

  $ raftsim init >/dev/null
  $ sed -i 's/if (raft->log.index..term == raft->term) {/{/' my_raft.c
  $ cc -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so
  $ for seed in 1 2; do raftsim run test/quiet-logs --seed $seed --portable --rules --node ./my.so; done | pick -o 'the rule own_term_commits was broken' | uniq
  the rule own_term_commits was broken

## A program that takes only few commands gets no such backlog (all)

  $ for most in 20 200; do
  >   raftsim help template | sed 's/"stays_alive": True/&, "max_commands": '$most/ >limited.py
  >   raftsim run test/quiet-logs --portable --node "python3 limited.py" | pick -o '[0-9]+ entries committed'
  > done
  24 entries committed
  85 entries committed
