The guilty statement of an adapter, for several kinds of library and of build.

  $ [ "$(uname -m)" = x86_64 ] && [ -z "$(left_out symbols)" ] || exit 80
  $ build() { ${CC_OF_CASE:-gcc} -w -shared -fPIC -I"$(raftsim --includedir)" "$@" -o my.so; }
  $ plant() { sed -i.old "$2" "$1" && ! cmp -s "$1" "$1.old"; }
  $ tick() { cp ../tests/nodes/tick_* . && plant tick_raft.c "$1"; }
  $ example() { rm -f my_*; raftsim init >/dev/null && plant my_raft.c "$1"; }
  $ statement() {
  >   pick '^In step|^Build |^> |, in [^ ]*$' |
  >     sed -E 's/^In step [0-9]+, node [0-9]+ //; s/:[0-9]+,/,/; s/^> [0-9]+/line:/; s/ [0-9]+:$/ N:/'
  > }
  $ guilty() {
  >   raftsim explain "${1:-test/churn}" --portable --node ./my.so "${@:2}" |
  >     sed -n '/In the source/,$p' | statement
  > }
  $ verdict() { raftsim test -j1 --runs 30 --stop-after 1 --no-shrink --node ./my.so "$@" 2>/dev/null; }

## The statement is in the verdict, and in its JSON and JUnit

  $ raftsim init --with-bug >/dev/null && build -g my_*.c
  $ verdict --json a.json --junit a.xml | statement
  votes for N:
  my_raft.c, in on_request_vote
  line: raft->voted_for = candidate;
  called from my_raft.c, in raft_receive
  [1]
  $ members function <a.json | sort -u
  "function":"on_request_vote"
  "function":"raft_receive"
  $ line=$(grep -n 'voted_for = candidate' my_raft.c | cut -d: -f1)
  $ pick -o "file=\"my_raft.c\" line=\"$line\"" <a.xml | sort -u | wc -l
  1

## Without -g, the function is named (all)

  $ raftsim init --with-bug >/dev/null && build my_*.c
  $ verdict --junit a.xml | statement
  votes for N:
  my.so, in on_request_vote
  called from my.so, in raft_receive
  Build the library with -g to see its lines.
  [1]
  $ grep -c ' line=' a.xml
  0
  [1]

## Both compilers give the same statement, with and without optimization (all)

  $ command -v clang >/dev/null || exit 80
  $ raftsim init --with-bug >/dev/null
  $ for compiler in 'gcc -g -O2' 'gcc -gdwarf-4' 'clang -g' 'clang -gdwarf-4 -O2'; do
  >   CC_OF_CASE=$compiler build my_*.c && guilty
  > done | sort | uniq -c | squeeze
  4 called from my_raft.c, in raft_receive
  4 line: raft->voted_for = candidate;
  4 my_raft.c, in on_request_vote
  4 votes for N:

## State that is not shown is found by its callback (all)

  $ tick 's/free_to = .*/free_to = true;/; s/yes && raft->voted_for == 0/yes/'
  $ build -g tick_*.c && guilty
  votes for N:
  tick_raft.c, in take_ask
  line: raft->calls.save_vote(raft->user, raft->term, from);
  called from tick_raft.c, in tick_receive

The library may be inlined into its adapter, be in one file with it, or lack debug information.

  $ example 's/!has_entry(raft, index, header.term)/true/'
  $ build -g -O2 -fvisibility=hidden -include my_raft.c my_node.c && guilty
  deletes its log from index N:
  my_raft.c, in store_entry
  line: raft->config.save_entry(raft->config.user, index, term, command, size);
  called from my_raft.c, in merge_entries
  called from my_raft.c, in on_append
  called from my_raft.c, in raft_receive
  $ cat my_raft.c my_node.c >both.c && build -g both.c && guilty
  deletes its log from index N:
  both.c, in store_entry
  line: raft->config.save_entry(raft->config.user, index, term, command, size);
  called from both.c, in merge_entries
  called from both.c, in on_append
  called from both.c, in raft_receive
  $ gcc -c -fPIC my_raft.c && build -g my_raft.o my_node.c && guilty
  deletes its log from index N:
  my.so, in store_entry
  called from my.so, in merge_entries
  called from my.so, in on_append
  called from my.so, in raft_receive
  Build the library with -g to see its lines.

## A verdict that is cut to the screen keeps the callers (all)

  $ example 's/!has_entry(raft, index, header.term)/true/' && build -g my_*.c
  $ verdict | statement
  deletes its log from index N:
  my_raft.c, in store_entry
  line: raft->config.save_entry(raft->config.user, index, term, command, size);
  called from my_raft.c, in merge_entries
  called from my_raft.c, in on_append
  called from my_raft.c, in raft_receive
  [1]

## A change that waits for the disk is traced to its own step (all)

  $ tick 's/if (n > raft/if (n >= raft/' && build -g tick_*.c && guilty
  becomes leader:
  tick_raft.c, in lead
  line: raft->role = TICK_LEADER;
  called from tick_raft.c, in count_votes
  called from tick_raft.c, in campaign
  called from tick_raft.c, in tick_tick

No rule covers the next two failures, but the violated check names an act of one node.

  $ tick 's/have > raft/have >= raft/' && build -g tick_*.c && guilty
  applies index N:
  tick_raft.c, in commit
  line: raft->calls.apply(raft->user, raft->applied,
  called from tick_raft.c, in advance
  called from tick_raft.c, in add_own
  called from tick_raft.c, in lead
  called from tick_raft.c, in count_votes
  $ tick 's/m->term < raft->term/false/' && build -g tick_*.c && guilty
  sends that message:
  tick_raft.c, in answer
  line: raft->calls.send(
  called from tick_raft.c, in take_append
  called from tick_raft.c, in tick_receive

## An entry that is skipped, or applied again, has its line (all)

  $ example 's/raft->commit_index = index;/& raft->last_applied += index == 20;/'
  $ build -g my_*.c && verdict | pick -o '^UNSAFE|out of order$|in apply_committed'
  UNSAFE
  out of order
  in apply_committed
  [1]
  $ example 's/raft->voted_for = 0;/& raft->last_applied = 0;/'
  $ build -g my_*.c && verdict | pick -o '^UNSAFE|out of order$|in apply_committed'
  UNSAFE
  out of order
  in apply_committed
  [1]

## A line that only shows the harm says so, also in the JSON (all)

  $ symptom() { raftsim explain test/churn --portable --node ./my.so --json | pick -o 'where the harm shows|"symptom":[a-z]*'; }
  $ example 's/raft->voted_for = 0;/& raft->last_applied = 0;/' && build -g my_*.c && symptom
  where the harm shows
  "symptom":true
  $ example '/voted_for == 0 || /d' && build -g my_*.c && symptom
  "symptom":false

## A breach that cannot lead to the violation is not blamed (all)

  $ example 's/^            store_entry(raft, index, header.term.*/& raft->voted_for = 0;/
  >   s/index = request->log_index + i;/& if (!request->log_index \&\& raft->commit_index) index = raft->last_index + 1;/'
  $ build -g my_*.c && raftsim explain test/churn --seed 3 --portable --node ./my.so | unwrap |
  >   pick -o 'forgets that it voted|Log Matching|clears its vote|appends to its log'
  forgets that it voted
  Log Matching
  appends to its log

## A commit without a majority shows the old acknowledgement, and the check that let it in (all)

  $ example 's/role != LEADER || reply->term != raft->term/role != LEADER/' && build -g my_*.c
  $ raftsim explain test/leads-again --portable --node ./my.so | unwrap |
  >   pick -o 'acknowledges entries|receives AppendEntries reply|answered for an older term|While it led this term|if .raft->role != LEADER.' | uniq
  acknowledges entries
  receives AppendEntries reply
  answered for an older term
  While it led this term
  if (raft->role != LEADER)

## An old acknowledgement is also found in a leader that ignores an index beyond its log (all)

  $ bounded='s/if (reply->ok) {/if (reply->ok \&\& reply->log_index <= raft->last_index) {/'
  $ verdict() { build my_*.c && raftsim run test/leads-again --portable --node ./my.so | pick -o '^(AS EXPECTED|FAILED: [^(]* was violated)'; }
  $ example "/^static void on_appended/,/^}/$bounded" && verdict
  AS EXPECTED
  $ sed -i 's/role != LEADER || reply->term != raft->term/role != LEADER/' my_raft.c && verdict
  FAILED: Committed on a Quorum was violated
  [1]

## An acknowledgement that a leader keeps from its earlier term is named too (all)

  $ example 's/raft->servers\[id\] = (struct.*/raft->servers[id].next_index = last + 1; raft->servers[id].has_voted = false;/' && build -g my_*.c
  $ raftsim explain test/leads-again --portable --node ./my.so | unwrap | pick -o 'Before it led this term[^.:]*'
  Before it led this term, it got an older term's acknowledgement of that index from node *, last in step * (glob)

## A term that is never saved is traced to where it was adopted, and keeps its identity (all)

  $ example '/^static void become_follower/,/^}/{/save_vote/d}' && build -g my_*.c
  $ scenario '"nodes": 3, "network": {"messages": [{"to": 3, "kind": "vote_request", "lost": true}]},
  >   "faults": [{"at": "0s", "expire_timer": 1}]' >s.json
  $ guilty s.json
  sets its term to 1, but does not save it:
  my_raft.c, in become_follower
  line: raft->term = term;
  called from my_raft.c, in raft_receive
  my_raft.c, in send_to
  line: raft->config.send(raft->config.user, to, &message);
  called from my_raft.c, in on_append
  called from my_raft.c, in raft_receive
  $ raftsim sweep s.json --seeds 1..1 --node ./my.so --baseline known.json --update-baseline &>/dev/null
  $ pick -o 'send_to|become_follower' <known.json | sort -u
  send_to

## If a callback calls the library again, the innermost statement is marked, and the identity is the outer one (all)

`again STATEMENT` makes the callback that saves a vote call a new function of the library.

  $ again() {
  >   echo "void raft_saved(struct raft *raft, uint32_t vote)"$'\n{\n'"    $1"$'\n}' >>my_raft.c
  >   plant my_node.c 's/= sim_adapter_save_vote/= save/; /^static void \*create/i void raft_saved(struct raft *, uint32_t);\
  > static void save(void *node, uint64_t term, uint32_t vote)\
  > {\
  >     raft_saved(((struct sim_adapter *)node)->raft, vote);\
  >     sim_adapter_save_vote(node, term, vote);\
  > }'
  > }
  $ known() {
  >   raftsim sweep test/churn --portable --seeds 1..1 --node ./my.so --baseline $1 --update-baseline &>/dev/null
  >   pick -o '"(function|callers)": *"[^"]*"' <$1
  > }
  $ rm -f my_*; raftsim init >/dev/null; again 'raft->term -= raft->term > 2 && vote == 0 ? 2 : 0;'
  $ for level in 0 2; do build -g -O$level my_*.c && guilty; done
  sets its term to N:
  my_raft.c, in raft_saved
  line: raft->term -= raft->term > 2 && vote == 0 ? 2 : 0;
  called from my_node.c, in save
  my_raft.c, in save_vote
  line: raft->config.save_vote(raft->config.user, raft->term, raft->voted_for);
  called from my_raft.c, in become_follower
  called from my_raft.c, in raft_receive
  sets its term to N:
  my_raft.c, in raft_saved
  line: raft->term -= raft->term > 2 && vote == 0 ? 2 : 0;
  called from my_node.c, in save
  my_raft.c, in save_vote
  line: raft->config.save_vote(raft->config.user, raft->term, raft->voted_for);
  called from my_raft.c, in become_follower
  called from my_raft.c, in raft_receive
  $ build -g my_*.c && verdict | statement
  sets its term to N:
  my_raft.c, in raft_saved
  line: raft->term -= raft->term > 2 && vote == 0 ? 2 : 0;
  called from my_node.c, in save
  my_raft.c, in save_vote
  line: raft->config.save_vote(raft->config.user, raft->term, raft->voted_for);
  called from my_raft.c, in become_follower
  called from my_raft.c, in raft_receive
  [1]
  $ known a.json
  "function": "save_vote"
  "callers": "become_follower < raft_receive"

The inner call may call back too, and so be called once more.

  $ rm my_*; raftsim init >/dev/null
  $ again 'if (vote == 0 && raft->leader == 0) { raft->leader = 9; save_vote(raft); raft->leader = 0; }
  >     else if (raft->leader == 9 && raft->term > 2) raft->term -= 2;'
  $ build -g my_*.c && guilty | sed -n 1,4p
  sets its term to N:
  my_raft.c, in raft_saved
  line: else if (raft->leader == 9 && raft->term > 2) raft->term -= 2;
  called from my_node.c, in save

The inner call may also send the message, as in a library that replies once it hears that its vote is saved.

  $ example 's/^    send_to(raft, candidate, reply);/    if (!reply.ok) send_to(raft, candidate, reply);/'
  $ again 'if (vote != 0 && vote != raft->config.me) send_to(raft, vote, (struct raft_message){.type = VOTE, .ok = true});'
  $ build -g my_*.c && guilty test/churn --rules
  sends that message:
  my_raft.c, in send_to
  line: raft->config.send(raft->config.user, to, &message);
  called from my_raft.c, in raft_saved
  called from my_node.c, in save
  my_raft.c, in save_vote
  line: raft->config.save_vote(raft->config.user, raft->term, raft->voted_for);
  called from my_raft.c, in on_request_vote
  called from my_raft.c, in raft_receive
  $ known b.json
  "function": "save_vote"
  "callers": "on_request_vote < raft_receive"

## A callback that only uses the library, or a helper of its own, keeps its line (all)

Here the library encodes the wrong reply for the adapter, through a further callback.

  $ example '/^static void on_request_vote/,/^}/{/save_vote/d}'
  $ cat >>my_raft.c <<'END'
  > void raft_encode(const struct raft_message *m, void (*put)(void *, const void *, size_t), void *user)
  > {
  >     put(user, m, m->size);
  > }
  > END
  $ plant my_node.c 's/sim_adapter_put_bytes(node, m, m->size)/raft_encode(m, sim_adapter_put_bytes, node)/
  >   /^static void transmit/i void raft_encode(const struct raft_message *, void (*)(void *, const void *, size_t), void *);'
  $ build -g my_*.c && guilty test/churn --rules
  sends that message:
  my_raft.c, in send_to
  line: raft->config.send(raft->config.user, to, &message);
  called from my_raft.c, in on_request_vote
  called from my_raft.c, in raft_receive

Here a file that looks like the library's changes the state for the adapter.

  $ rm my_*; raftsim init >/dev/null; echo '#include "my_raft.h"' >my_store.c
  $ cat >>my_store.c <<'END'
  > void store(struct raft *raft)
  > {
  >     raft->term -= raft->term > 2 && raft->voted_for == 0 ? 2 : 0;
  > }
  > END
  $ plant my_node.c 's/^    sim_adapter_send(node, to, &summary);/&\n    void store(struct raft *);\n    store(((struct sim_adapter *)node)->raft);/'
  $ build -g my_*.c && guilty
  sets its term to N:
  my_raft.c, in send_to
  line: raft->config.send(raft->config.user, to, &message);
  called from my_raft.c, in on_request_vote
  called from my_raft.c, in raft_receive

## Correct code gets no line for what a start or another node has left out (all)

  $ example '/.voted_for = voted_for,/d'
  $ build -g my_*.c && verdict | unwrap | pick -o 'my_raft.c:|No line is named[^.]*'
  No line is named, because the disk had what the node lost
  [1]
  $ example 's/^    raft->config.save_entry(/if (raft->role != LEADER) &/'
  $ build -g my_*.c && verdict | unwrap | pick -o 'my_raft.c:|No line is named[^.]*'
  No line is named, because the leader had sent entries that it had not saved
  [1]

A follower that does not save its entries has its line.

  $ example 's/^    raft->config.save_entry(/if (raft->role == LEADER) &/'
  $ build -g my_*.c && verdict | pick -o 'in on_append'
  in on_append
  [1]

## Code that the compiler has merged is traced to its own function (all)

  $ command -v clang >/dev/null || exit 80
  $ example '/voted_for = candidate/{n;d}'
  $ CC_OF_CASE=clang build -g -O2 my_*.c && guilty | pick -o 'in on_.*'
  in on_request_vote

## A reply that the adapter sends after the call is traced to where it was completed (all)

  $ example '/voted_for = candidate/{n;d}; s/^#define MAX_ENTRIES/struct raft_message result;\n&/
  >   s/send_to(raft, candidate, reply);/reply.term = raft->term, reply.size = sizeof reply;\nresult = reply;/'
  $ plant my_node.c 's/^    raft_receive(.*/extern struct raft_message result; result.size = 0; &\
  >   if (result.size > 0) transmit(node, from, \&result);/'
  $ build -g --coverage my_*.c && guilty
  sends that message:
  my_raft.c, in on_request_vote
  line: result = reply;
  called from my_raft.c, in raft_receive

## A library that prints is traced under a sanitizer (all)

  $ unless_sanitized
  $ example 's/!has_entry(raft, index, header.term)/puts("merging") >= 0/'
  $ build -g -include stdio.h -fsanitize=address,undefined my_*.c && guilty | pick -o 'in (store|merge).*'
  in store_entry
  in merge_entries

## An omission shows where the input was answered, or no line (all)

  $ example 's/message->term > raft->term/& \&\& message->type != REQUEST_VOTE/'
  $ build -g my_*.c && verdict | pick -o 'The defect may be elsewhere|in raft_receive'
  The defect may be elsewhere
  in raft_receive
  [1]
  $ example 's/message->term > raft->term/& \&\& raft->role != LEADER/'
  $ build -g my_*.c && verdict | pick -o 'ignores a higher term|my_raft.c' | uniq
  ignores a higher term
  [1]

## A predicate on which the statement relied is shown with its return (all)

  $ example 's/return 2 . count > raft->config.n_servers;/return count > 0;/' && build -g my_*.c
  $ guilty
  becomes leader:
  my_raft.c, in count_vote
  line: raft->role = LEADER;
  called from my_raft.c, in campaign
  called from my_raft.c, in raft_timeout
  my_raft.c, in is_majority
  line: return count > 0;

## A stall shows where its request is rejected, and that is no part of its identity (all)

  $ tick 's/bool yes = m->term == raft->term/bool yes = m->term < raft->term/' && build -g tick_*.c
  $ raftsim explain test/leader-down --portable --node ./my.so | table Messages | pick -o 'vote_response.*' | sed -n 1p
  vote_response: term 527, 0/0, 0 entries
  $ guilty test/leader-down
  rejects a request that Figure 2 of the paper accepts.
  tick_raft.c, in answer
  line: raft->calls.send(
  called from tick_raft.c, in take_ask
  called from tick_raft.c, in tick_receive
  $ verdict --json a.json >out; pick -o '"identity": *\{[^}]*\}' <a.json | sort -u
  "identity":{"stall":"no_leader","exchange":"vote_request rejected"}

## A stall names no line of a node that answers rightly (all)

  $ stall() {
  >   build -g my_*.c && raftsim explain s.json --node ./my.so | unwrap |
  >     pick -o 'Messages from|but does not act on it|in on_[a-z_]*' | uniq
  > }
  $ scenario '"faults": [{"at": "0s", "expire_timer": 1}], "workload": {"clients": 8, "rate": "500/s", "sessions": false},
  >   "expect": {"progress_within": "3s"}' >s.json

A leader never advances its next index, or it names a wrong term for the entry before it.

  $ example '/server->next_index = max/d' && stall
  Messages from
  $ example 's/\.log_term = raft->log.before..term/& * 2/' && stall
  Messages from

A follower that does not take the commit index is at fault itself.

  $ example '/raft->commit_index = max(raft->commit_index, committed)/d' && stall
  but does not act on it
  in on_append
  Messages from

## A library in C++ that queues its messages, in a shared object of its own (all)

  $ command -v c++ >/dev/null || exit 80
  $ slow; unless_sanitized
  $ cp ../tests/nodes/queued/* . && scenario >s.json
  $ c++ -std=c++23 -g -shared -fPIC election.cpp -o libelection.so
  $ CC_OF_CASE=c++ build -std=c++23 -g node.cpp ./libelection.so
  $ DEFECT=votes_twice guilty s.json
  votes for N:
  election.cpp, in election::Server::on_request
  line: ready_.must_save = !has_defect("does_not_save");
  called from election.cpp, in election::Server::receive
  $ DEFECT=does_not_save guilty s.json
  sends that message:
  election.cpp, in election::Server::on_request
  line: ready_.messages.push_back(reply);
  called from election.cpp, in election::Server::receive
  $ DEFECT=counts_refusals guilty s.json
  becomes leader:
  election.cpp, in election::Server::on_reply
  line: state_.leads = true;
  called from election.cpp, in election::Server::receive

## A node that aborts in every fork keeps its verdict, and gets no line (all)

  $ raftsim init --with-bug >/dev/null
  $ plant my_raft.c 's/^#define MAX_ENTRIES/#include <unistd.h>\nstatic int creator;\n&/
  >   s/^    return raft;/creator = getpid(); &/
  >   s/^    switch ((enum raft_type)/if (getpid() != creator) abort(); &/'
  $ build -g my_*.c && verdict | pick -o '^[A-Z]+:|In step'
  UNSAFE:
  FAILED:
  [1]

## A search that gets no processor for a long time finds the same statement (all)

The first rerun stops itself and the process that searches, and both go on 25 seconds later.

  $ raftsim init --with-bug >/dev/null
  $ plant my_raft.c 's/^#define MAX_ENTRIES/#include <stdio.h>\n#include <signal.h>\n#include <unistd.h>\nstatic int creator;\n&/
  >   s/^    return raft;/creator = getpid(); &/
  >   s/^    switch ((enum raft_type)/char text[99]; sprintf(text, "sh starve.sh %d %d", creator, getpid()); if (getpid() != creator) system(text); &/'
  $ echo 'mkdir starved && kill -STOP "$@" && sleep 25 && kill -CONT "$@"' >starve.sh
  $ build -g my_*.c && guilty | pick '^line: raft'; ls -d starved
  line: raft->voted_for = candidate;
  starved

## A statement after a long loop is found (all)

  $ raftsim init --with-bug >/dev/null
  $ plant my_raft.c 's/^    switch ((enum raft_type)/for (volatile int i = 0; message->type == REQUEST_VOTE \&\& i < 10000; i++) {}\n&/'
  $ build -g my_*.c && guilty | pick '^line: raft'
  line: raft->voted_for = candidate;

## A library with threads is searched again if the forks of one repeat fail (all)

  $ raftsim init --with-bug >/dev/null
  $ cat >my_thread.c <<'END'
  > #include <pthread.h>
  > #include <stdio.h>
  > #include <sys/stat.h>
  > #include <unistd.h>
  > static int creator, n_made;
  > static void *idle(void *unused) { for (;;) pause(); }
  > __attribute__((constructor)) static void start(void) { pthread_t id; pthread_create(&id, 0, idle, 0); }
  > void made(void) { creator = getpid(); n_made++; }
  > void received(void)
  > {
  >     char repeat[20];
  >     sprintf(repeat, "%d", n_made);
  >     if (getpid() == creator) return;
  >     if (mkdir("first", 0700) == 0) mkdir(repeat, 0700);
  >     if (access(repeat, F_OK) == 0) _exit(1);
  > }
  > END
  $ plant my_raft.c 's/^    return raft;/void made(void); made(); &/
  >   s/^    switch ((enum raft_type)/void received(void); received(); &/'
  $ build -g my_*.c && guilty | pick '^line: raft'
  line: raft->voted_for = candidate;

## A library in Go (all)

  $ [ -z "$(left_out etcd)" ] || exit 80
  $ slow
  $ raftsim explain ../scenarios/etcd/lease-too-long.json --node etcd | statement | pick -o 'lets a read through|in raft.stepLeader'
  lets a read through
  in raft.stepLeader

## The adapter of a system's library is not taken for that library (all)

  $ [ -z "$(left_out libraft)" ] || exit 80
  $ strip -g ../build/tools/nodes/libraft.so -o stripped.so
  $ raftsim explain swarm --seed 12 --portable --node ./stripped.so >out; grep -q 'Guilty step' out || exit 80
  $ grep -c 'In the source' out
  0
  [1]
  $ raftsim explain swarm --seed 12 --portable --node libraft | grep -c 'In the source'
  0
  [1]

## A source that is newer than its build gets a warning, also after a crash (all)

  $ warning() { raftsim explain test/churn --portable --node ./my.so 2>&1 | unwrap | grep -o 'Warning: .* again.'; }
  $ raftsim init --with-bug >/dev/null && build -g my_*.c
  $ warning
  [1]
  $ touch -d '1 hour ago' my.so; warning
  Warning: my_raft.c is newer than my.so, so these may not be the lines that ran. Build it again.
  $ replayed() { rm -rf f; raftsim run test/churn --portable --node ./my.so --failures f &>/dev/null; raftsim replay f --node ./my.so 2>&1 | unwrap | pick -o 'STILL FAILING|Warning: [^,]*' | sort -u; }
  $ replayed
  STILL FAILING
  Warning: my_raft.c is newer than my.so
  [1]
  $ touch my.so; replayed
  STILL FAILING
  [1]
  $ example 's/raft->voted_for = candidate;/abort();/' && build -g my_*.c
  $ touch -d '1 hour ago' my.so; warning
  Warning: my_raft.c is newer than my.so, so these may not be the lines that ran. Build it again.
  [3]
  $ replayed
  STILL FAILING
  Warning: my_raft.c is newer than my.so
  [3]

## tools/test-raft passes raft/, and names the guilty line of a change to it (all)

  $ slow
  $ top=$(dirname "$(realpath ../tools)")
  $ mkdir tools && cp ../tools/test-raft tools && cp -r "$top/raft" "$top/sim" .
  $ export RAFTSIM=raftsim
  $ tools/test-raft 2>/dev/null | pick -o '^PASSED'
  PASSED
  $ patch -s -p1 <../tests/mutants/vote-twice.patch
  $ tools/test-raft 2>/dev/null | statement | sed -n 1,3p
  votes for N:
  raft/election.c, in raft__handle_vote_request
  line: raft->hard_state.voted_for = from;
  [1]
