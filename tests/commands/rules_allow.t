What the paper allows breaks no rule, and the nearest defect still does. Each Raft is the example with a few changes.

  $ change() { # SCRIPT...
  >   rm -f my_*; raftsim init >/dev/null
  >   for script; do sed -i "$script" my_*; done
  >   cc -g -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  > }
  $ broken() { # SCENARIO: prints what goes wrong with the first seed that fails
  >   for seed in 1 2 3 4 5 6; do
  >     raftsim run "$1" --seed $seed --portable --rules --node ./my.so >/dev/null 2>&1 && continue
  >     raftsim explain "$1" --seed $seed --portable --rules --node ./my.so >explained
  >     sed -n 's/^ *Guilty step: Node [0-9]* //p' explained | grep . || echo fails
  >     return
  >   done
  >   echo nothing
  > }

## A candidate that misstates its last entry is named, and not its voters (all)

  $ change 's/log_term = raft->log\[last\].term/log_term = raft->term/'
  $ broken test/churn
  misstates its last entry in a request for votes
  $ change 's/log_term = raft->log\[last\].term/log_term = 0/'
  $ broken test/churn
  misstates its last entry in a request for votes
  $ grep -c my_raft.c explained
  0
  [1]

The placeholder before the first entry may have any term in a message.

  $ change 's/{m->log_term,/{m->log_index > 0 ? m->log_term : 7,/'
  $ broken test/churn
  nothing

## A follower may ignore candidates until its timer expires, also in a newer term (all)

  $ loyal='s/^    size_t log_capacity;/& bool hears;/; s/^        raft->leader = .*/& raft->hears = true;/
  >   s/^    if (message->term > raft->term) {/if (message->type == REQUEST_VOTE \&\& raft->hears) return; &/'
  $ change "$loyal" 's/^    raft->role = CANDIDATE;/& raft->hears = false;/'
  $ broken test/churn
  nothing
  $ change "$loyal"
  $ broken test/churn
  ignores a higher term

## A leader may commit an older term's entry that every server has (all)

  $ counts='/raft_submit(raft, NULL, 0)/c raft->servers[raft->config.me].match_index = raft->last_index; replicate(raft);
  >   s/^    if (raft->log\[index\].term == raft->term/uint32_t lacking = 0;\
  >   for (uint32_t id = 1; id <= raft->config.n_servers; id++) lacking += raft->servers[id].match_index < index;\
  >   & || lacking <= MOST/'
  $ change "$counts" s/MOST/0/
  $ broken test/crashes
  nothing
  $ change "$counts" s/MOST/1/
  $ broken test/crashes
  commits an older term's entry by counting replicas

## A library is held to the scenario's timeouts only if it promises them (all)

This leader checks its quorum once in its longest election timeout, which is twice the shortest.

  $ echo '{"nodes": 3, "duration": "5s", "faults": [{"at": "2s", "isolate": "leader", "for": "2s"}], "expect": {"keeps_promises": true},
  >   "raft": {"election_timeout": "100ms..110ms", "heartbeat_interval": "20ms", "check_quorum": true}}' >isolated.json
  $ checks='s/^    size_t log_capacity;/& uint64_t waited_us; bool heard;/; s/^    if (reply->ok) {/raft->heard = true; &/
  >   s/.timeout = timeout/&, .type.features = SIM_FEATURE_CHECK_QUORUM/
  >   /^        replicate(raft);/a if ((raft->waited_us += raft->config.heartbeat_us) >= 2 * raft->config.election_timeout_us) {\
  >     if (!raft->heard) { raft->role = FOLLOWER; raft->leader = 0; reset_election_timer(raft); }\
  >     raft->waited_us = raft->heard = 0;\
  >   }'
  $ failed() { raftsim sweep isolated.json --seeds 1..20 -j 1 --node ./my.so 2>&1 | pick -o '^PASSED|Settings Obeyed' | uniq; }
  $ change "$checks"; failed
  PASSED

A library may also have timeouts of its own. It still has to step down.

  $ change "$checks" 's/node->options.election_timeout_min_us/400000/; s/>= 2 \* raft/>= raft/'; failed
  PASSED
  $ change "$checks" 's/!raft->heard/false/'; failed
  Settings Obeyed
  [1]

## A headline says what the node did, also where a rule is broken in an unusual way (all)

This follower refuses a request that does not fit, but first deletes what it has not committed.

  $ change 's/^        reply.ok = has_entry.*/& if (!reply.ok \&\& request->log_index <= raft->last_index) {\
  >     drop_entries(raft, raft->commit_index + 1); cut(raft->config.user, raft->commit_index + 1); }/
  >   /^#include "my_raft.h"/a void cut(void *, uint64_t);
  >   /^SIM_EXPORT/a void cut(void *node, uint64_t index) { sim_adapter_truncate(node, index); }'
  $ broken test/churn
  deletes entries for a request that does not fit its log

This node has no vote on its disk, and begins with one.

  $ change 's/disk->hard_state.vote)/1)/'
  $ broken test/churn
  restarts with a vote that is not on its disk

This sole voter has all the votes that it needs, but it does not note its own.

  $ change 's/raft->voted_for = raft->config.me/raft->voted_for = 0/'
  $ echo '{"nodes": 1, "duration": "1s"}' >alone.json
  $ broken alone.json; unwrap <explained | pick -o 'not a majority of [a-z ]*1' | uniq
  leads, but shows no vote for itself
  not a majority of voter 1

## An extra message beside a vote is not that vote (all)

  $ extra='s/^    sim_adapter_put_bytes(node, m, m->size);/if (summary.kind == SIM_MESSAGE_VOTE_RESPONSE) { sim_adapter_put_bytes(node, "", 0); sim_adapter_send(node, to, \&(struct sim_message){.kind = SIM_MESSAGE_OTHER}); }\n&/'
  $ skips='s/^    raft_receive(node->raft, from, sim_adapter_get_bytes(node, NULL));/const void *bytes = sim_adapter_get_bytes(node, NULL); if (bytes != NULL) raft_receive(node->raft, from, bytes);/'
  $ change "$extra" "$skips"; grep -c SIM_MESSAGE_OTHER my_node.c; broken test/churn
  1
  nothing

A candidate that needs one vote too many harms nothing while all nodes run, and stalls without one.

  $ change "$extra" "$skips" 's/is_majority(raft, votes)/is_majority(raft, votes - 1)/'
  $ raftsim sweep test/churn --seeds 1..6 --portable --rules --node ./my.so >/dev/null 2>&1
  $ broken test/leader-down
  has a majority, but does not lead

## A second vote for one candidate may wait for its sync (all)

  $ scenario '"duration": "100ms", "workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "1us", "expire_timer": 1}, {"at": "2us", "expire_timer": 1}, {"at": "3us", "expire_timer": 1}, {"at": "4us", "expire_timer": 1}],
  >   "expect": {"commits_at_least": 100}' | sed 's/"duration": "1s", //' >s.json
  $ parts() { raftsim explain s.json --node "python3 -S $1" | pick -o '^(The rule that was broken|Another observation|Messages from)|granted no vote'; }
  $ parts ../tests/nodes/complete.py
  Messages from
  [1]

This node also waits anew when it refuses a vote. That was not traced to the miss, so it comes last.

  $ sed 's/^    def on_vote_request(self, sender, m):/&\n        self.wait()/' ../tests/nodes/complete.py >waits.py
  $ parts waits.py
  Messages from
  Another observation
  granted no vote
  [1]

## Of several reads in one step, the unconfirmed one is named (all)

A read joins the round that is under way.

  $ sed 's/self.reads.append((event."id"., self.round))/self.reads.append((event["id"], self.reads[0][1] if self.reads else self.round))/' ../tests/nodes/complete.py >joins.py
  $ scenario '"network": {"delay": "10ms"}, "workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "500ms", "read": {"to": 1, "key": "a"}}, {"at": "515ms", "read": {"to": 1, "key": "b"}}]' >s.json
  $ raftsim explain s.json --rules --node 'python3 -S joins.py' | unwrap | pick -o 'answers the read of client . and 1 more|after [a-z0-9 ]* had answered'
  answers the read of client 2 and 1 more
  after no node had answered
  [1]

## Each of many reads in one step is checked, also if the replies wait for a sync (all)

This leader takes any reply for a confirmation of all reads. The replies are to a write from before the reads.

  $ sed 's/max(self.acked.get(sender, 0), m."round".)/self.round/' ../tests/nodes/complete.py >eager.py
  $ reads=$(for key in $(seq 22); do printf ', {"at": "505ms", "read": {"to": 1, "key": "k%s"}}' $key; done)
  $ scenario '"network": {"delay": "10ms"}, "workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "495ms", "propose": {"to": 1, "key": "a"}}'"$reads]" >s.json
  $ raftsim explain s.json --rules --node 'python3 -S eager.py' | unwrap | pick -o 'answers a read that no majority confirmed|and 21 more'
  answers a read that no majority confirmed
  and 21 more
  [1]
  $ raftsim run s.json --rules --node 'python3 -S ../tests/nodes/complete.py' | unnamed | pick '^AS'
  AS EXPECTED

## Acknowledgements count although the leader has not yet shown the entry (all)

This leader adds an entry to its log only when it commits it. That takes the acknowledgements of two of its four followers.

  $ sed -e 's/^        self.shown = min(self.shown, index)/& if self.role != "leader" else self.shown/' \
  >   -e 's/^                self.commit = index/                self.shown, self.commit = self.commit + 1, index/' \
  >   ../tests/nodes/complete.py >shy.py
  $ echo '{"nodes": 5, "duration": "200ms", "workload": {"clients": 0}, "expect": {"progress_within": "never"},
  >   "faults": [{"at": "0s", "expire_timer": 1}]}' >s.json
  $ verdict() {
  >   raftsim explain s.json --rules --node "python3 -S shy.py immediate $1" | unwrap |
  >     pick -o 'acknowledged by [^)]*\)|Nothing to explain' | sed 's/by .*(/by (/'
  > }
  $ verdict
  Nothing to explain
  [1]

One acknowledgement is too few.

  $ verdict 'commits_on_half under-half half-first'
  acknowledged by (2 of 5 voters)
  [1]

## A read may go through the log, also if the next leader commits it (all)

  $ sed -e 's/^        self.round, self.heir = 0, None/&; self.barriers = []/' \
  >   -e 's/^            self.reads.append((event."id"., self.round))/            self.lead_with([], {}); self.barriers.append((event["id"], self.last))/' \
  >   -e 's/^            self.applied = index/&; self.answer.setdefault("ready", []).extend(r for r, at in self.barriers if at == index)/' \
  >   ../tests/nodes/complete.py >logs.py
  $ echo '{"nodes": 5, "duration": "3s", "network": {"delay": "10ms"}, "workload": {"clients": 0}, "faults": [
  >   {"at": "0s", "expire_timer": 1}, {"at": "500ms", "read": {"to": 1, "key": "a"}},
  >   {"at": "515ms", "isolate": 1, "for": "420ms"}, {"at": "600ms", "expire_timer": 2}]}' >s.json
  $ verdict() { raftsim run s.json --rules --node "python3 -S $1" --json | members verdict rule | uniq; true; }
  $ verdict logs.py
  "verdict":"as_expected"
  $ sed 's/(event."id"., self.last))$/(event["id"], 0)); self.answer["ready"] = [event["id"]]/' logs.py >early.py; verdict early.py
  "verdict":"unexpected"
  "rule":"read_confirmed"

## A request for a vote may say what is committed (all)

  $ sed -e 's/last_index=self.last, transfer=transfer/&, known=self.commit/' \
  >   -e 's/^    def on_vote_request(self, sender, m):/&\n        self.commit = max(self.commit, min(m["known"], self.last))/' \
  >   ../tests/nodes/complete.py >tells.py
  $ echo '{"nodes": 3, "duration": "2s", "network": {"delay": "10ms"}, "workload": {"clients": 0}, "faults": [
  >   {"at": "0s", "expire_timer": 1}, {"at": "500ms", "propose": {"to": 1, "key": "a"}},
  >   {"at": "515ms", "cut": {"from": 1, "to": 3}, "for": "1s"}, {"at": "600ms", "expire_timer": 2}]}' >s.json
  $ verdict() { raftsim run s.json --rules --node "python3 -S $1" --json | members verdict rule | uniq; true; }
  $ verdict tells.py
  "verdict":"as_expected"
  $ sed 's/known=self.commit/known=self.last/' tells.py >boasts.py; sed -i 's/"from": 1, "to": 3/"from": 1, "to": [2, 3]/' s.json; verdict boasts.py
  "verdict":"unexpected"
  "rule":"commit_within_request"
