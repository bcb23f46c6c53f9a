Changes of members and transfers of leadership, through sim/library.h.

  $ build() { # SCRIPT [FLAG...]: builds the library and its adapter, edited
  >   script=$1; shift
  >   cp ../tests/nodes/careful/* .; cat raft.c node.c >before
  >   sed -i "$script" raft.c node.c
  >   [ -z "$script" ] || ! cat raft.c node.c | cmp -s - before || echo unchanged
  >   cc -shared -fPIC -I"$(raftsim --includedir)" "$@" raft.c node.c -o my.so
  > }
  $ play() { raftsim run "$@" --portable --rules --node ./my.so; }
  $ outcome() { play "$@" | pick '^(FAILED|BROKEN|AS EXP)'; }
  $ sweep() { # SCENARIO SEEDS
  >   raftsim sweep "$1" --seeds "1..$2" -j1 --portable --rules --node ./my.so 2>&1 | pick -o '^(PASSED|FAILED)'
  > }
  $ verdict() { raftsim test -j1 --runs required --stop-after 1 --no-shrink --node ./my.so "$@" 2>/dev/null; }
  $ headline() { verdict "$@" | pick -o '^(UNSAFE|STALLS|BROKEN|DEVIATES): .*|^PASSED' | sed 's/[0-9][0-9]*/N/g'; }
  $ assumes() { echo "s/\\.change = change,/& .type.assumes = $1,/"; }
  $ prints='s/^    struct change one =/__builtin_printf("asked: %u from %c to %c\\n", asked->server, "-LV"[asked->old_role], "-LV"[asked->role]); &/'
  $ requests() { RAFTSIM_PRINTS=1 play s.json 2>&1 | grep -Eo 'asked: .*|^(AS EXPECTED|FAILED)' | uniq; }
  $ replacement() {
  >   echo '{"nodes": 5, "members": [1, 2, 3], "clients": 1, "duration": "2s", "faults": [
  >     {"at": "0s", "expire_timer": 1}, {"at": "500ms", "members": [1, 4, 5], "joint": false}]}' >s.json
  > }

## Each request is about one server, in the steps that the library needs

  $ replacement
  $ build "$prints"; requests
  asked: 4 from - to L
  asked: 5 from - to L
  asked: 4 from L to V
  asked: 5 from L to V
  asked: 2 from V to -
  asked: 3 from V to -
  asked: 4 from V to L
  asked: 4 from L to -
  asked: 4 from - to L
  asked: 4 from L to V
  AS EXPECTED
  $ build "$prints; $(assumes SIM_ASSUMES_NO_LEARNERS)"; requests
  asked: 4 from - to V
  asked: 5 from - to V
  asked: 2 from V to -
  asked: 3 from V to -
  asked: 1 from V to -
  asked: 1 from - to V
  AS EXPECTED
  $ build "$prints; $(assumes SIM_ASSUMES_LEARNER_STAGE)"; requests
  asked: 4 from - to L
  asked: 5 from - to L
  asked: 4 from L to V
  asked: 5 from L to V
  asked: 2 from V to L
  asked: 3 from V to L
  asked: 2 from L to -
  asked: 3 from L to -
  asked: 1 from V to L
  asked: 1 from L to -
  asked: 1 from - to L
  asked: 1 from L to V
  AS EXPECTED

## A change that a library never makes is not tested, but one that makes none fails

  $ replacement; sed -i 's/"faults": \[/"expect": {"keeps_promises": true}, &/' s.json
  $ refuses() { echo "s/^    struct change one =/if ($1) return $2; &/"; }
  $ gap() { play s.json --details | unwrap | pick -o 'take the request: [a-z ,]*(learner|again)|did not [a-z ,]*(member|date)|AS EXPECTED'; }
  $ demotes='asked->old_role == SIM_VOTER \&\& asked->role == SIM_LEARNER'
  $ for answer in 0 SIM_UNSUPPORTED; do build "$(refuses "$demotes" $answer)"; gap; done
  take the request: making a voter a learner
  AS EXPECTED
  take the request: making a voter a learner
  AS EXPECTED
  $ echo '{"duration": "1s", "clients": 1, "expect": {"keeps_promises": true}}' >s.json
  $ for answer in 0 SIM_UNSUPPORTED; do build "$(refuses 'asked->old_role == SIM_NON_MEMBER' $answer)"; gap; done
  take the request: adding a removed server again
  AS EXPECTED
  take the request: adding a removed server again
  AS EXPECTED
  $ build "$(refuses 1 0)"; gap
  did not remove a member
  [1]
  $ build "$(refuses 'raft_now(node)->change_index > 0' 0); $(assumes SIM_ASSUMES_NO_LEARNERS)"; gap
  did not add a voter, nor remove another member
  [1]

A library that takes no removed server back still has to add a new one, and to make it a voter.

  $ echo '{"nodes": 4, "members": [1, 2, 3], "duration": "1s", "clients": 1, "expect": {"keeps_promises": true}}' >s.json
  $ build "$(refuses 'asked->old_role == SIM_NON_MEMBER \&\& asked->server < 4' SIM_UNSUPPORTED)"; gap
  take the request: adding a removed server again
  AS EXPECTED
  $ for answer in 0 SIM_UNSUPPORTED; do build "$(refuses 'asked->old_role == SIM_NON_MEMBER' $answer)"; gap; done
  did not add a voter that has never been a member
  did not add a voter that has never been a member
  [1]
  $ build "$(refuses 'asked->role == SIM_VOTER' SIM_UNSUPPORTED)"; gap
  did not add a voter that has never been a member
  [1]

## A sole voter that has not shown its election yet may ignore a removed server

  $ build ''; outcome test/churn-members --seed 128
  AS EXPECTED (--node ./my.so)
  $ build 's/^        raft->state == LEADER ||/        raft->state != FOLLOWER ||/; s/^           raft->roles.of\[from\] != VOTER;/           true;/'
  $ play test/churn --seeds 1..10 | pick -o 'higher_term_wins' | sort -u
  higher_term_wins
  [1]

## Members survive crashes, truncations and snapshots

  $ build ''
  $ for each in churn-members members lost-change transfers; do sweep test/$each 5; done
  PASSED
  PASSED
  PASSED
  PASSED

## A library passes without learners, and with learners between all roles (all)

  $ build "$(assumes SIM_ASSUMES_NO_LEARNERS)" -O1; headline --rules
  PASSED
  $ build "$(assumes SIM_ASSUMES_LEARNER_STAGE)" -O1; headline --rules
  PASSED

## Defects of members and transfers are found (all)

  $ build 's/entry.is_change || index <= raft->change_index/entry.is_change/'; headline
  UNSAFE: Node N has other members than its log
  [1]
  $ build 's/if (raft->change_index > raft->commit_index ||/if (/'; headline
  UNSAFE: Node N changes members while a change is open
  [1]
  $ build 's/find_roles(raft, index, &own.roles);/own.roles = raft->roles;/'; headline
  UNSAFE: Node N has a snapshot that differs from the log
  [1]
  $ build 's/campaign(raft, true);//'; headline
  STALLS: Leadership cannot be transferred
  [1]

## Mistakes of the adapter get an error that names them

  $ replacement
  $ build 's/entry->term, change->server,/entry->term, change->server + 9,/'
  $ play s.json | pick 'saved member'
  node 1: it saved member 13, but the nodes are 1 to 5
  [3]
  $ build '/library.h"$/a #define sim_adapter_save_snapshot_with_members(n, s, k, m) sim_adapter_save_snapshot(n, s, k)'
  $ play test/busy-snapshots | pick 'with_members'
  sim_adapter_save_snapshot_with_members()
  [3]

## A change of voters may follow an uncommitted change of learners

Node 1 adds a learner and removes the other voter, which is cut off. It may then commit both alone.

  $ echo '{"nodes": 3, "members": [1, 2], "duration": "1s", "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "500ms", "isolate": 2}, {"at": "510ms", "add": 3, "as": "learner"}, {"at": "520ms", "remove": 2}]}' >s.json
  $ build 's/if (raft->change_index > raft->commit_index ||/if (/'
  $ outcome s.json
  AS EXPECTED (--node ./my.so)
  $ sed -i 's/"as": "learner"/"as": "voter"/; s/"duration"/"raft": {"catch_up": false}, &/' s.json
  $ outcome s.json
  FAILED: One Change at a Time was violated (--node ./my.so)
  [1]

## With joint consensus, a request has all members, and an entry its old voters

The adapter saves this entry behind the back of the library, so the run fails afterwards.

  $ replacement; sed -i 's/, "joint": false//' s.json
  $ build "$(assumes SIM_ASSUMES_NO_LEARNERS)"'; s/SIM_FEATURE_SNAPSHOTS/SIM_FEATURE_JOINT/; /\.members = members/d
  >   s/^    struct change one =/if (asked->joint \&\& asked->server == SIM_NONE) { struct raft *r = node->raft; \
  >     struct sim_configuration both = *asked->members; both.old_voters = sim_adapter_members(node, 0).voters; \
  >     sim_adapter_save_members(node, r->last_index + 1, r->term, \&both, NULL, 0); return r->last_index + 1; } &/'
  $ play s.json --trace - | grep -o 'voters 1, 4, 5; old voters [0-9, ]*[0-9]' | uniq
  voters 1, 4, 5; old voters 1, 2, 3
  [1]

## A library may hide its commit index, but not its role

  $ build 's/\.change = change,/& .type.shows = SIM_SHOWS_ROLE | SIM_SHOWS_HARD_STATE,/'
  $ sweep test/churn 5
  PASSED
  $ build 's/\.change = change,/& .type.shows = SIM_SHOWS_HARD_STATE,/'
  $ play test/churn | pick -o 'needs SIM_SHOWS_ROLE'
  needs SIM_SHOWS_ROLE
  [3]

## A follower may answer an outdated request with its commit index, but not with more (all)

  $ answers() {
  >   build "s/^        reply.ok = merge(raft, request);/if (request->log_index < raft->commit_index) {\
  >     reply.ok = true; reply.log_index = $1; send_to(raft, from, reply); return; } &/"
  > }
  $ answers 'raft->commit_index'; sweep test/churn 40
  PASSED
  $ answers 'request->log_index + request->n_entries'; headline
  UNSAFE: Node N acknowledged entry N before storing it
  [1]

## A long sentence about a rule keeps its end (all)

  $ build 's/^        replace_log(raft, &sent);/& raft->vote = 0;/'
  $ play test/churn --seed 2 | unwrap | pick -o '1..13 \.\.\. entry|and forgets that it voted'
  1..13 ... entry
  and forgets that it voted
  [1]
