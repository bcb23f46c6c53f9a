The example in C, `raftsim init`, and adapters that are a struct sim_library.

  $ build() { cc -shared -fPIC -I"$(raftsim --includedir)" "$@" -o my.so; }
  $ change() { # FILE SCRIPT: builds the example with one file edited
  >   rm -f my_*; raftsim init >/dev/null; sed -i.old "$2" "$1"
  >   ! cmp -s "$1" "$1.old" && build my_*.c
  > }
  $ verdict() { raftsim test -j1 --runs required --stop-after 1 --no-shrink --node ./my.so "$@" 2>/dev/null; }
  $ play() { raftsim run "$@" --portable --rules --node ./my.so; }
  $ outcome() { play "$@" | pick '^(FAILED|BROKEN|AS EXP)'; }
  $ headline() { verdict --rules "$@" | pick -o '^(UNSAFE|DEVIATES): .*|^PASSED' | sed 's/[0-9][0-9]*/N/g'; }

## init writes what help prints, and the bug is one line

  $ raftsim init --with-bug
  Wrote my_raft.h and my_raft.c, a Raft with one bug, and its adapter my_node.c.
  Build and test them:
      cc -g -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so
      raftsim test --node ./my.so --stop-after 1
  $ raftsim help example-c | diff - my_raft.c | pick '^[<>]'
  < (raft->voted_for == 0 || raft->voted_for == candidate) &&
  [1]
  $ raftsim init >/dev/null
  $ raftsim help example-c | cmp - my_raft.c
  $ raftsim help example-c-header | cmp - my_raft.h
  $ raftsim help example-c-node | cmp - my_node.c

## --node points from a source file to the page on adapters

  $ raftsim init >/dev/null
  $ refused raftsim test --node my_node.c
  raftsim: --node my_node.c: compile it with your library into a shared object, and give that; see 'raftsim help adapters'

## init loses no file of the user

  $ echo mine >my_node.c
  $ refused raftsim init
  raftsim: my_node.c exists and is not the example, so nothing was written; move it, or use another folder
  $ cat my_*
  mine
  $ rm my_node.c; ln -s elsewhere my_raft.h
  $ refused raftsim init
  raftsim: my_raft.h exists and is not the example, so nothing was written; move it, or use another folder
  $ refused raftsim init python
  raftsim: init takes no argument; it writes a Raft in C into the current folder

## The commands that init prints find the bug (all)

  $ raftsim init --with-bug | sed -n 's/^    //p' | sh 2>/dev/null | pick -o 'votes a second time|^FAILED'
  votes a second time
  FAILED
  [1]

## The example keeps all rules, also on one node (all)

  $ raftsim init >/dev/null; build my_*.c
  $ play test/single-node test/churn --quiet
  2 of 2 scenarios as expected (--node ./my.so)

## The example compiles without a warning, and passes (all)

  $ raftsim init >/dev/null
  $ for compiler in $(command -v clang cc); do
  >   $compiler -std=c11 -O1 -Wall -Wextra -Wpedantic -Wconversion -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  > done
  $ verdict --rules | pick -o '^[A-Z]+:'
  PASSED:
  $ play test/replication --trace - | pick -o '(vote|append)_re[a-z]*: term.*' | sed 's/ (.*//; s/[0-9][0-9]*/N/g' | sort -u
  append_request: term N, prev entry N of term N, N entries, commit N
  append_request: term N, prev entry N of term N, N entry, commit N
  append_response: term N, match N
  vote_request: term N, last entry N of term N
  vote_response: term N, granted
  vote_response: term N, refused

## An adapter in C++ with ticks passes (all)

  $ command -v c++ >/dev/null || exit 80
  $ cc -c -fPIC ../tests/nodes/tick_raft.c
  $ c++ -std=c++11 -Wall -Wextra -Wpedantic -fvisibility=hidden -shared -fPIC -I"$(raftsim --includedir)" \
  >   ../tests/nodes/tick_library.cpp tick_raft.o -o my.so
  $ verdict | pick -o '^[A-Z]+:'
  PASSED:

## A leader may send an entry before it saves it, but has to save it (all)

  $ store='store_entry(raft, raft->last_index + 1.*'
  $ early='raft_load(raft, raft->term, command, size); replicate(raft);'
  $ change my_raft.c "s/$store/$early &/; s/\(; store_entry(raft, raft->last_index\) + 1/\1/"
  $ verdict --rules | pick -o '^[A-Z]+:'
  PASSED:
  $ change my_raft.c "s/$store/$early/"
  $ play test/single-node | pick '^(FAILED|BROKEN|AS EXP)'
  FAILED: Monotonic Commit Index was violated (--node ./my.so)
  [1]

## A leader may step down while its commit waits for its disk (all)

  $ change my_raft.c '/^uint64_t raft_submit/,/^}/{/replicate/d
  >   s/store_entry.*/raft_load(raft, raft->term, command, size); replicate(raft);\
  >   raft->config.save_entry(raft->config.user, raft->last_index, raft->term, command, size);/}'
  $ outcome swarm --seed 12
  AS EXPECTED (--node ./my.so)

It may not commit because it steps down.

  $ change my_raft.c 's/.* Its timer was set for a heartbeat.*/& raft->commit_index = raft->last_index;/'
  $ headline
  UNSAFE: Node N commits more than the leader's request covers
  [1]

## A message between two saves waits only for the first (all)

  $ first='s/^    switch ((enum raft_type)/save_vote(raft); &/'
  $ change my_raft.c "$first; s/send_to(raft, candidate, reply);/& save_vote(raft);/"
  $ headline
  PASSED
  $ change my_raft.c "$first; /voted_for = candidate/{n;d}; s/send_to(raft, candidate, reply);/& save_vote(raft);/"
  $ outcome test/replication
  FAILED: Durable before Acknowledged was violated (--node ./my.so)
  [1]
  $ change my_raft.c "$first
  >   s/^ *merge_entries(.*/reply.log_index = request->log_index + request->n_entries; send_to(raft, leader, reply); &/"
  $ outcome test/replication
  FAILED: Durable before Acknowledged was violated (--node ./my.so)
  [1]

## An entry that is applied before its save does not wait for it (all)

  $ change my_raft.c '/^uint64_t raft_submit/,/^}/{s/store_entry.*/raft_load(raft, raft->term, command, size);/
  >   s/replicate.*/raft->config.save_entry(raft->config.user, raft->last_index, raft->term, command, size); &/}'
  $ outcome test/single-node
  FAILED: Committed on a Quorum was violated (--node ./my.so)
  [1]

## Two saves are not atomic (all)

  $ change my_raft.c 's/^    raft->config.save_vote(/&raft->config.user, 0, 0); &/'
  $ outcome test/churn
  FAILED: Monotonic Term was violated (--node ./my.so)
  [1]

A library may save a new term before it clears its vote, and may save each entry twice.

  $ change my_raft.c 's/^    raft->term\( = term\|++\);/& save_vote(raft);/; s/^    raft->config.save_entry(.*/& &/'
  $ headline
  PASSED

## An adapter may hide its role, also on one node (all)

  $ change my_node.c '/view->role/d; /view->leader/d
  >   s/.timeout = timeout/&, .type.shows = SIM_SHOWS_HARD_STATE + SIM_SHOWS_COMMIT_INDEX/'
  $ headline
  PASSED
  $ sed -i 's/2 . count >/2 * count + 2 >/' my_raft.c; build my_*.c
  $ outcome test/churn
  FAILED: Durable before Acknowledged was violated (--node ./my.so)
  [1]

## The only voter still has to save its vote (all)

  $ change my_raft.c '/^static void campaign/,/^}/{/save_vote/d}'
  $ play test/single-node | pick '^(FAILED|BROKEN|AS EXP)'
  FAILED: Durable before Acknowledged was violated (--node ./my.so)
  [1]

## Nothing waits for the disk if the library is told of finished writes (all)

  $ change my_node.c 's/^static const struct sim_library/static void written(struct sim_adapter *n, uint64_t id) {}\n&/
  >   s/.timeout = timeout/&, .written = written/'
  $ play test/replication | pick '^(FAILED|BROKEN|AS EXP)'
  FAILED: Durable before Acknowledged was violated (--node ./my.so)
  [1]

## A library that is told of finished writes may hold its messages back (all)

Here a node's own vote and its own copy count too early, which cannot matter before its messages have left.

  $ cat >more.c <<'END'
  > static void transmit(void *node, uint32_t to, const struct raft_message *m);
  > static struct { size_t first, end; struct { uint64_t write_id; uint32_t to; void *m; } items[1 << 16]; } held[10];
  > #define HELD held[node->options.id]
  > static void written(struct sim_adapter *node, uint64_t id) {
  >   for (; HELD.first < HELD.end && HELD.items[HELD.first].write_id <= id; HELD.first++) {
  >     transmit(node, HELD.items[HELD.first].to, HELD.items[HELD.first].m);
  >   }
  > }
  > static void hold(void *user, uint32_t to, const struct raft_message *m) {
  >   struct sim_adapter *node = user;
  >   HELD.items[HELD.end].write_id = node->answers.last_write;
  >   HELD.items[HELD.end].to = to;
  >   HELD.items[HELD.end++].m = sim_answers_copy(m, m->size);
  >   written(node, node->answers.last_durable);
  > }
  > END
  $ change my_node.c '/library.h/r more.c
  >   s/= transmit/= hold/; s/return raft;/HELD.first = HELD.end = 0; &/; s/.timeout = timeout/&, .written = written/'
  $ outcome test/churn
  AS EXPECTED (--node ./my.so)

## A fixed cluster has snapshots (all)

  $ snapshots() { sed "$1" ../tests/nodes/snapshot_library.c >s.c; build -O1 -Wall -Wextra -I.. s.c; }
  $ snapshots ''
  $ headline --runs 100
  PASSED
  $ snapshots 's/!has_entry(server.*term))/true)/'
  $ headline
  UNSAFE: Node N deletes a committed entry
  [1]

## An adapter with its own step() may use the names of sim/library.h

  $ printf '#include "sim/answers.h"\nstruct sim_adapter { int a; };\nstruct sim_library { int b; };\n' >own.c
  $ build own.c

## start() may campaign, and request() serves the features (all)

This leader answers reads without asking whether it still leads.

  $ cat >more.c <<'END'
  > static void request(struct sim_adapter *node, const struct sim_input *input) {
  >   const struct raft *raft = node->raft;
  >   if (raft->role == LEADER) sim_answers_ready(&node->answers, input->read.tag, raft->commit_index);
  >   else sim_answers_reject(&node->answers, input->read.tag, SIM_NOT_LEADER, raft->leader);
  > }
  > END
  $ change my_node.c '/library.h/r more.c
  >   s/.timeout = timeout/&, .start = timeout, .request = request, .type.features = SIM_FEATURE_READS/'
  $ play test/single-node --trace - | pick -o '^. *0.000000.*term 1' | sed -n 1p
  [ 0.000000] 1 campaigns in term 1
  $ verdict | pick -o Linearizability | uniq
  Linearizability
  [1]

## A library may save its disk again while it is loaded (all)

  $ term='sim_adapter_save_vote(node, raft->term, 0);'
  $ entry='sim_adapter_save_entry(node, i + 1, entry->term, entry->data, entry->size);'
  $ change my_node.c "s/raft_load(.*/& $entry/; s/return raft;/$term sim_adapter_save_vote(node, raft->term, raft->voted_for); &/"
  $ headline
  PASSED

What differs from the disk in the end counts.

  $ change my_node.c "s/return raft;/$term &/"
  $ play test/second-vote 2>&1 | unwrap | pick -o 'erases the saved vote' | uniq
  erases the saved vote
  [3]
  $ change my_node.c 's/return raft;/sim_adapter_save_vote(node, 0, 0); &/'
  $ outcome test/crashes
  FAILED: Monotonic Term was violated (--node ./my.so)
  [1]
  $ change my_node.c 's/raft_load(.*/& sim_adapter_save_entry(node, i + 1, entry->term, "", 0);/'
  $ outcome test/crashes
  FAILED: Log Matching was violated (--node ./my.so)
  [1]

## Mistakes of an adapter are named (all)

  $ mistake() { change my_node.c "$1"; play "${2:-test/replication}" 2>&1 | pick -o 'ode [0-9]: .*' | sed -n '1s/[^:]*: //p'; }
  $ mistake '/view->commit_index/d'
  inspect() has to set view->commit_index
  [3]
  $ mistake 's/, .timeout = timeout//'
  its struct sim_library needs either timeout() or tick()
  [3]
  $ mistake 's/raft_receive(.*/& sim_adapter_get(node);/'
  receive() gets more from a message than its sender has put
  [3]
  $ mistake 's/return raft;/sim_adapter_save_vote(node, 9, 0); &/'
  create() adds to the disk; do that in start()
  [3]
  $ mistake 's/raft_timeout(.*/sim_adapter_save_entry(node, 0, 1, "", 0);/'
  it saved entry 0, but the next one on its disk is 1
  [3]
  $ mistake 's/.timeout = timeout/&, .type.features = SIM_FEATURE_READS/' test/reads
  its features need request()
  [3]

## An adapter gets advice that it can follow (all)

  $ sed 's/!sim_answers_has_voted(&self->answers)/false/' ../tests/nodes/tick_node.c >naive.c
  $ build -I../tests/nodes naive.c ../tests/nodes/tick_raft.c
  $ verdict | unwrap | pick -o 'min_nodes|sim_answers_has_voted'
  sim_answers_has_voted
  [1]
  $ change my_raft.c 's/^        campaign(raft);/if (raft->config.n_servers == 1) raft->role = LEADER; else &/'
  $ verdict | unwrap | pick -o 'This run has one node|own step'
  This run has one node
  [1]
  $ cut='s/data, size);$/data, size > 40000 ? 40000 : size);/'
  $ change my_node.c "$cut"
  $ verdict | unwrap | pick -o 'max_command_[a-z]*'
  max_command_bytes
  [1]
  $ change my_node.c "$cut; s/.timeout = timeout/&, .max_command_bytes = 40000/"
  $ verdict | pick -o '^[A-Z]+:'
  PASSED:

## Advice about a topic's setting needs a run that passes without it (all)

A commit index that goes back needs large values here, but has nothing to do with their size.

  $ change my_raft.c 's/raft->commit_index = max(raft->commit_index, committed)/raft->commit_index = committed/'
  $ raftsim test --runs required --no-shrink --node ./my.so --junit junit.xml 2>&1 | cat - junit.xml | unwrap | pick -o 'max_command_bytes|FAILED' | sort -u
  FAILED
  [1]

## A replay that drowns in messages is stopped (all)

The botched fix asks for all votes again after each vote. The clock jumps when the flood is under way.

  $ raftsim init --with-bug >/dev/null; build my_*.c; raftsim test --node ./my.so --runs 20 --stop-after 1 --failures f &>/dev/null
  [1]
  $ change my_raft.c 's/^        count_vote(raft, voter);/static int n; if (++n == 5000) creat("jump", 0600); \
  >   for (uint32_t id = 1; id <= raft->config.n_servers; id++) \
  >   if (id != raft->config.me) send_to(raft, id, (struct raft_message){.type = REQUEST_VOTE});/; 1i#include <fcntl.h>'
  $ with_jumping_clock raftsim replay f/churn-1.json --node ./my.so >out 2>log
  [1]
  $ pick -o '^raftsim: still running' <log | uniq; unwrap <out | pick -o 'FAILS DIFFERENTLY|the run was stopped' | sort -u
  raftsim: still running
  FAILS DIFFERENTLY
  the run was stopped

## The example reaches the situation of every required run (all)

  $ raftsim init >/dev/null; build my_*.c
  $ verdict --json report.json | pick -o '^PASSED'
  PASSED
  $ grep -c missed_points report.json
  0
  [1]
