A broken safety rule fails `raftsim test`, and the habits of ordinary correct Rafts break none.

  $ [ "$(uname -m)" = x86_64 ] && [ -z "$(left_out symbols)" ] || exit 80
  $ build() { # FOLDER RAFT-SCRIPT [ADAPTER-SCRIPT]
  >   mkdir "$1"; (cd "$1"; raftsim init >out; sed -i "$2" my_raft.c; sed -i "${3-}" my_node.c
  >   cc -g -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so)
  > }
  $ check() { raftsim test --runs required --no-shrink -j 1 --node "$@" 2>&1 | without_progress; }
  $ words() { unwrap | pick -o 'UNSAFE:|DEVIATES:|give --allow [a-z_]*|It counts as new|(PASSED|FAILED|UNDECIDED):'; }
  $ jitter='s|rand() %|rand() / 7 %|'

With `older`, a leader also commits entries of the term before its own, which does no harm.

  $ older='s/\.term == raft->term) {/.term + 1 >= raft->term) {/'

`drops CONDITION` lets a node drop the messages of a higher term for which that holds.

  $ drops() { echo "s/^    if (message->term > raft->term) {/&\n        if ($1) return;/"; }
  $ rule() { raftsim run s.json --rules --node $1/my.so "${@:2}" | unwrap | pick -o 'breaks the rule [a-z_]*|AS EXPECTED' | sort -u; }

## A broken rule without harm fails, until it is waived (all)

  $ build a "$older"; check a/my.so --junit r.xml | words; pick -o '<failure type="[a-z]*"' <r.xml
  DEVIATES:
  give --allow own_term_commits
  FAILED:
  <failure type="deviates"
  $ check a/my.so --allow own_term_commits | words
  PASSED:

## Its saved failure says what was broken (all)

  $ build a "$older"; check a/my.so >out; build fixed ''
  $ raftsim replay raftsim-failures --node fixed/my.so --search 0 | unwrap | pick -o 'The recorded failure was: [^:]*:'
  The recorded failure was: step * breaks the rule own_term_commits: (glob)

## Its harm is found before --stop-after ends the test, and is not waived with it (all)

  $ build a 's/raft->log\[index\].term == raft->term/true/'
  $ check a/my.so --stop-after 1 | words; check a/my.so --stop-after 1 --allow own_term_commits | words
  UNSAFE:
  FAILED:
  UNSAFE:
  FAILED:
  [1]
  $ build b "$older"; check b/my.so --stop-after 1 --runs 5000 | pick -o '^FAILED: 1 cause in .. runs' | sed 's/[0-9][0-9]/NN/'
  FAILED: 1 cause in NN runs
  [1]

## A baseline and another build accept a broken rule, and another place is new (all)

In the build `moved`, another function commits those entries, and the runs differ.

  $ slow
  $ moved='s/^static void advance_commit_index/static void hurry(struct raft *raft, uint64_t index)\n{\n    raft->commit_index = index;\n}\n&/
  >   s/^    if (raft->log\[index\].term == raft->term) {/    if (raft->log[index].term + 1 == raft->term) hurry(raft, index);\n&/'
  $ build old "$older"; build same "$older; $jitter"; build moved "$moved; $jitter"
  $ check old/my.so --baseline b.json --update-baseline >out
  $ check same/my.so --baseline b.json | words; check same/my.so --against old/my.so | words
  PASSED:
  PASSED:
  $ check moved/my.so --baseline b.json -q | words
  DEVIATES:
  It counts as new
  give --allow own_term_commits
  FAILED:
  [1]

## One statement that breaks one rule is one cause, whatever input led there (all)

A helper lowers the commit index. The old build calls it for messages, and the new one for timers.

  $ forgets() {
  >   echo "s/^static uint64_t min(/static void forget(struct raft *raft)\n{\n    raft->commit_index = 0;\n}\n&/
  >     /^        $1/s/$/ if (rand() % $2 == 0) forget(raft);/"
  > }
  $ build old "$(forgets 'on_append(raft, from' 50)"; build new "$(forgets 'replicate(raft' 10); $jitter"
  $ echo '{"duration": "1s"}' >s.json
  $ sweep() { raftsim sweep s.json --seeds 1..20 -q --node "$@" 2>&1 | pick -o '^(PASSED|FAILED)'; }
  $ sweep new/my.so --against old/my.so; sweep old/my.so --baseline b.json --update-baseline; sweep new/my.so --baseline b.json
  PASSED
  PASSED
  PASSED
  $ sweep new/my.so
  FAILED
  [1]

## An old failure is new only at four times its rate, and a smaller rise is printed (all)

`dies PERCENT` lets node 1 die at its start in so many of the runs.

  $ dies() { echo "s/^    memset(raft->servers, 0.*/&\n    int percent = $1;\n    if (config->me == 1 \&\& rand() % 100 < percent)\n        abort();/"; }
  $ build rare "$(dies 5)"; build some "$(dies 40)"; build most "$(dies 80)"
  $ echo '{"duration": "300ms"}' >s.json
  $ pair() {
  >   raftsim sweep s.json --seeds 1..20 -q --node $1/my.so --against $2/my.so 2>&1 | unwrap |
  >     pick -o 'An old failure has become more frequent|It counts as new|PASSED|FAILED'
  > }
  $ pair most some; pair most rare
  An old failure has become more frequent
  PASSED
  It counts as new
  FAILED
  [3]

## A node may drop a reply once it has left the role in which it asked (all)

  $ echo '{"nodes": 5, "duration": "5s", "network": {"delay": ["1ms", "200ms"]}, "expect": {"progress_within": "never"},
  >   "nemeses": [{"every": "100ms..300ms", "expire_timer": "a follower"}]}' >s.json
  $ build late "$(drops 'message->type == VOTE ? raft->role != CANDIDATE : message->type == APPENDED \&\& raft->role != LEADER')"
  $ build leader "$(drops 'message->type == APPENDED')"; build candidate "$(drops 'message->type == VOTE')"
  $ for build in late leader candidate; do raftsim sweep s.json --seeds 1..30 --rules -q --node $build/my.so | pick -o '^(PASSED|FAILED)'; done
  PASSED
  FAILED
  FAILED
  [1]

## A node may ignore candidates after a restart, but not after its own campaign (all)

  $ echo '{"duration": "400ms", "network": {"delay": "1ms"}, "workload": {"clients": 0}, "raft": {"lease_reads": false},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "20ms", "crash": 1}, {"at": "20ms", "crash": 3, "for": "80ms"},
  >   {"at": "110ms", "expire_timer": 2}, {"at": "120ms", "expire_timer": 2}], "expect": {"progress_within": "never"}}' >s.json
  $ build waits "$(drops 'message->type == REQUEST_VOTE \&\& raft->role == FOLLOWER \&\& raft->term > 0')"; rule waits
  AS EXPECTED
  $ build deaf "$(drops 'message->type == REQUEST_VOTE \&\& raft->term > 0')"
  $ sed -i 's/{"at": "110ms"/{"at": "101ms", "isolate": 3, "for": "5ms"}, {"at": "102ms", "expire_timer": 3}, &/' s.json; rule deaf
  breaks the rule higher_term_wins
  [1]

## A node without leases breaks no safety rule if it votes although it hears a leader (all)

  $ echo '{"duration": "400ms", "network": {"delay": "1ms"}, "workload": {"clients": 0},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "10ms", "expire_timer": 2}]}' >s.json
  $ build votes '' 's/^    \.name = .*/& .features = SIM_FEATURE_CHECK_QUORUM,/'; rule votes
  AS EXPECTED

## A pass names the situations that no run has reached (all)

  $ build good ''; check good/my.so | unwrap | pick -o 'ways in which two logs can differ .no run got there.'
  ways in which two logs can differ (no run got there)
