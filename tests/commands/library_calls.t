Saves, sends and allocations that fail, through sim/library.h.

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
  $ failing() { # CHANCES: writes a scenario in which they hold for a second
  >   echo '{"nodes": 3, "clients": 1, "duration": "2s", "expect": {"progress_within": "5s"},
  >     "faults": [{"at": "0s", "fail_calls": {"nodes": "all", '"$1"'}, "for": "1s"}]}' >s.json
  > }
  $ stops='s/if (\(sim_adapter_save_fails(node)\)) {/& sim_adapter_stop(node, "disk");/'

## A library that handles each error

  $ build '' -Wall -Wextra
  $ failing '"saves": "30%", "sends": "10%", "allocations": "10%"'
  $ play s.json | pick -o '^AS EXPECTED'
  AS EXPECTED
  $ play s.json --trace - | grep -Eo 'an? [a-z]+ of node .*fails' | sed 's/[0-9]/N/g' | sort -u
  a save of node N fails
  a send of node N to node N fails
  an allocation of node N fails
  $ for each in failed-saves failed-sends little-memory; do sweep test/$each 10; done
  PASSED
  PASSED
  PASSED

## It passes the whole test, with the topics of its calls (all)

  $ build '' -O1
  $ verdict -v --rules | pick -o '^(failed-s[a-z]*|little-memory|members|transfers) +[a-z]+|^PASSED'
  transfers passed
  members passed
  little-memory passed
  failed-saves passed
  failed-sends passed
  PASSED

## An ignored error is found, and the explanation has the call

  $ build 's/reply.ok = \(set_vote.*\)/\1 reply.ok = true;/'
  $ outcome test/failed-saves
  FAILED: Durable before Acknowledged was violated (--node ./my.so)
  [1]
  $ raftsim explain test/failed-saves --portable --node ./my.so | pick -o 'a save of node . fails'
  a save of node 1 fails

## The test finds a defect in each kind of error path (all)

  $ build 's/reply.ok = \(set_vote.*\)/\1 reply.ok = true;/'
  $ headline
  UNSAFE: Node N relies on what is not on its disk yet
  [1]
  $ build 's/!raft->host.save_entry(/0 > raft->host.save_entry(/'
  $ headline
  UNSAFE: Node N acknowledges entries that are not the leader's
  [1]
  $ build 's/ send_entries(raft, id);/ if (!send_entries(raft, id)) return;/'
  $ headline
  STALLS: The majority stalls while a minority is faulty
  [1]
  $ build 's/if (memory != NULL && size > 0)/if (size > 0)/'
  $ ASAN_OPTIONS=$ASAN_OPTIONS:handle_segv=0 headline
  BROKEN: Node N uses a null pointer in copy
  [3]

## A node that stops starts again when the fault ends

  $ build "$stops"
  $ failing '"saves": "100%"'
  $ raftsim run s.json --portable --node ./my.so --trace - | pick -o 'node . stops after a failed call|1.000 s nodes .* restart|^AS EXP.*'
  node 2 stops after a failed call
  node 1 stops after a failed call
  node 3 stops after a failed call
  1.000 s nodes 1, 2, 3 restart
  AS EXPECTED (--node ./my.so)
  $ sweep test/failed-saves 10
  PASSED

## What a node has done before it stops is checked

This library acknowledges an entry that it has failed to save. Its server then exits.

  $ exits='s/if (sim_adapter_save_fails(node)) {/& ((struct raft *)((struct sim_adapter *)node)->raft)->peers[0].has_voted = 1;/
  >   s/^ *raft_receive(.*;$/& if (((struct raft *)node->raft)->peers[0].has_voted) sim_adapter_stop(node, "disk");/'
  $ build "$exits"; sweep test/failed-saves 10
  PASSED
  $ ignores='s/!raft->host.save_entry(/0 > raft->host.save_entry(/'
  $ build "$exits; $ignores"; sweep test/failed-saves 10
  FAILED
  [1]

So it is if the acknowledgement waits for another save, but not if the node stops before it.

  $ saves_again='s/^ *sim_adapter_send(/sim_adapter_save_vote(node, ((struct sim_adapter *)node)->saved.term, ((struct sim_adapter *)node)->saved.vote); &/'
  $ build "$exits; $ignores; $saves_again"; sweep test/failed-saves 10
  FAILED
  [1]
  $ build "$stops; $ignores"; sweep test/failed-saves 10
  PASSED

## The result says that the rules were not checked in the step of a stop

  $ build "$stops"; failing '"saves": "20%"'
  $ play s.json -q | pick -o 'keeps_rules: not checked, because a node stopped'
  keeps_rules: not checked, because a node stopped
  $ raftsim sweep s.json --seeds 1..3 -j1 --rules --node ./my.so 2>&1 | unwrap | pick -o 'keeps_rules was not checked in 3 runs|PASSED'
  keeps_rules was not checked in 3 runs
  PASSED
  $ failing '"saves": "0%"'; play s.json -q | grep -c keeps_rules
  0
  [1]

## A node may stop directly after any save, send or apply (all)

  $ build 's/^    sim_adapter_\(save_entry\|save_vote\|send\|apply\)(.*;$/& if (sim_adapter_allocation_fails(node)) sim_adapter_stop(node, "memory");/'
  $ for each in test/churn-members test/members test/single-node; do
  >   raftsim sweep $each --seeds 1..15 -j1 --portable --rules --set raft.failed_allocations=1% --node ./my.so 2>&1 | pick -o '^(PASSED|FAILED)'
  > done
  PASSED
  PASSED
  PASSED

## A node may stop in any step, also with a late host (all)

  $ build 's/if (sim_adapter_s[a-z]*_fails(node.*)) {/if (sim_adapter_allocation_fails(node)) sim_adapter_stop(node, "memory"); &/'
  $ for each in swarm-hosts test/members test/transfers; do
  >   raftsim sweep $each --seeds 1..15 -j1 --portable --set raft.failed_allocations=0.3% --node ./my.so 2>&1 | pick -o '^(PASSED|FAILED)'
  > done
  PASSED
  PASSED
  PASSED

## A stop after the last fault does not hide a stall

  $ notes='s/if (sim_adapter_save_fails(node)) {/& ((struct raft *)((struct sim_adapter *)node)->raft)->peers[0].has_voted = 1;/'
  $ late="$notes"'; s/raft->now_us = node->now_us;/& if (raft->peers[0].has_voted) sim_adapter_stop(node, "disk");/'
  $ echo '{"nodes": 3, "duration": "300ms", "expect": {"progress_within": "2s"},
  >   "faults": [{"at": "0s", "fail_calls": {"nodes": "all", "saves": "100%"}}]}' >s.json
  $ build "$late"; outcome s.json
  AS EXPECTED (--node ./my.so)
  $ build "$late; s/has_majority(raft, 0)/false/"; raftsim run s.json --portable --node ./my.so | pick '^FAILED'
  FAILED: Progress was violated (--node ./my.so)
  [1]

## A failed save excuses a higher term only in its own step (all)

  $ build 's/if (!raft->host.save_entry(.*/& raft->peers[0].has_voted = 1;/
  >   s/if (message->term > raft->term) {/& if (raft->peers[0].has_voted \&\& message->type == APPENDED) return;/'
  $ raftsim sweep test/failed-saves --seeds 1..40 -j1 --portable --rules --node ./my.so 2>&1 | grep -o 'rule higher_term_wins' | uniq
  rule higher_term_wins
  [1]

## A stop without a fault fails the run, also if a receiver is down

  $ build 's/if (sim_adapter_send_fails(node, to)) {/& sim_adapter_stop(node, "100%s refused");/'
  $ play test/leader-down | pick '^(FAILED|BROKEN)'
  FAILED: node 1 stops by itself: 100%s refused (--node ./my.so)
  [3]

## A save fails while the disk is full, and the node may go on

  $ build ''
  $ echo '{"nodes": 3, "clients": 1, "duration": "2s", "expect": {"progress_within": "5s"},
  >   "faults": [{"at": "0s", "disk": {"nodes": 1, "full": true}, "for": "1s"}]}' >s.json
  $ play s.json --trace - | grep -Eo 'a save of node . fails|is down.*|^AS EXPECTED' | uniq
  a save of node 1 fails
  AS EXPECTED

## A failure by a call is saved, replayed and shrunk (all)

  $ build 's/reply.ok = \(set_vote.*\)/\1 reply.ok = true;/'
  $ raftsim test -j1 --runs required --stop-after 1 --node ./my.so -f saved >/dev/null 2>&1
  [1]
  $ raftsim replay saved/*.json --node ./my.so | pick -o '^[A-Z]{5,}'
  FAILED
  STILL
  [1]
  $ grep -c fail_calls saved/shrunk/*.json
  1

## No call fails in an adapter that does not ask for it

  $ build 's/SIM_FEATURE_FAILED_[A-Z]*/0/g'
  $ verdict --runs 1 -v | unwrap | pick -o 'failed_saves, failed_sends'
  failed_saves, failed_sends
  [1]
  $ play test/leader-down --trace - | grep -c ' fails'
  0
  [1]
  $ failing '"saves": "30%"'
  $ raftsim run s.json --node ./my.so | pick 'saves'
  fault 1, fail_calls (line 2): the scenario needs failed_saves, which this Raft lacks
  NOT TESTED: the scenario needs failed_saves, which this Raft lacks (--node ./my.so)
  [1]

## A topic does not count if no such call has failed (all)

  $ build 's/sim_adapter_realloc/realloc/; s/sim_adapter_s[a-z]*_fails([^)]*)/false/' -O1
  $ verdict -v | pick '^(failed-s[a-z]*|little-memory|PASSED|INCOMP)|that fails'
  little-memory not tested no such call failed in its 3 runs
  failed-saves not tested no such call failed in its 3 runs
  failed-sends not tested no such call failed in its 3 runs
  Not tested, because no run got there: a save that fails in test/failed-saves; a
  send that fails in test/failed-sends; an allocation that fails in
  PASSED: 75 runs (--node ./my.so)

## A library that blocks goes down after a failed fsync, even if it is told

  $ build 's/SIM_FEATURE_SNAPSHOTS/SIM_FEATURE_DISK_ERRORS/; s/^    raft_compact(/    return; &/'
  $ sweep test/disks 8
  PASSED

## A library with written() may go on after a failed fsync, or stop later (all)

This one lets raftsim hold back its messages all the same.

  $ told='s/SIM_FEATURE_SNAPSHOTS/SIM_FEATURE_DISK_ERRORS/; s/^    raft_start(raft, &snap/node->answers.waits = true; &/
  >   s/^    raft_compact(/raft_now(node)->peers[0].has_voted = 1; return; &/; s/\.change = change,/& .written = written,/
  >   s/^static const struct sim_library/static void written(struct sim_adapter *node, uint64_t id) {} &/'
  $ build "$told"; sweep test/disks 10
  PASSED
  $ build "$told"'; s/raft->now_us = node->now_us;/& if (raft->peers[0].has_voted) sim_adapter_stop(node, "disk");/'
  $ sweep test/disks 10
  PASSED
  $ build "$told"'; s/raft->now_us = node->now_us;/& if (raft->peers[0].has_voted) raft->commit_index = 0;/'
  $ sweep test/disks 10
  FAILED
  [1]
  $ raftsim replay raftsim-failures/disks-5.json --node ./my.so | pick 'identical'
  The run is identical to the recorded one, byte for byte.
  [1]

## Allocations of the built-in Raft fail too, but it makes no saves

  $ failing '"allocations": "30%"'
  $ raftsim run s.json --rules --trace - | grep -Eo 'an allocation of node 1 fails|^AS EXPECTED' | uniq
  an allocation of node 1 fails
  AS EXPECTED

## An error path that frees twice gets the advice to use ASan (all)

  $ unless_sanitized; build 's/free((void \*)entry.data);/& &/' -w
  $ play test/failed-saves | unwrap | pick -o 'The heap is damaged, so this may only be where the harm shows'
  The heap is damaged, so this may only be where the harm shows
  [3]
