`--against` fails a test or a sweep only for what another build does not have. pairs_of_defects.py has more pairs.

  $ [ "$(uname -m)" = x86_64 ] && [ -z "$(left_out symbols)" ] || exit 80
  $ build() {
  >   mkdir "$1"; (cd "$1"; raftsim init >out; sed -i -e '1i#include <assert.h>' -e "$2" my_raft.c
  >   cc -g $3 -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so)
  > }
  $ check() { { raftsim test --runs required --no-shrink --node "$@" 2>&1 >&3 | without_progress >&2; } 3>&1; }
  $ sweep() { raftsim sweep test/churn --portable --seeds 1..50 -q --node "$@"; }
  $ brief() { unwrap | pick -o 'It counts as new[^.]*|No run with several nodes|(SHARD )?(PASSED|FAILED|UNDECIDED):[^(]*[a-z]'; }
  $ show() { python3 -c "import json; r = json.load(open('$1')); print($2)"; }
  $ old_votes='s/CANDIDATE && reply->term == raft->term/CANDIDATE/'
  $ half_wins='s/is_majority(raft, votes)/2 * votes >= raft->config.n_servers/'
  $ grants='/^static void on_request_vote/,/^}/{/save_vote/d; s/send_to.*/& if (reply.ok) save_vote(raft);/}'
  $ jitter='s|rand() %|rand() / 7 %|'
  $ asserts() { echo "s/^    if (message->term > raft->term) {/assert($1);\n&/"; }

## The news comes first, and a list of all causes with their places comes last (all)

  $ slow
  $ build old "$grants"; build new "$grants; $half_wins"
  $ check new/my.so --against old/my.so >out
  [1]
  $ pick -o '^(UNSAFE|STALLS|BROKEN): |^(new|old|undecided) .*|^Next: raftsim|^FAILED.*' <out; tail -n 1 out | awk 'length > 80'
  UNSAFE:
  new UNSAFE my_raft.c:273 Node 4 leads without a majority of votes
  old UNSAFE churn, seed 1 Node 3 relies on what is not on its disk yet
  Next: raftsim
  FAILED: 1 new cause in 45 runs; 1 old cause ended 0% of the runs

Only a test with several causes is told of --against.

  $ build two "$half_wins; $(asserts 'raft->config.n_servers != 3')"
  $ for build in old two; do check $build/my.so | pick -o '^To fail only on new causes|^FAILED: . causes?'; done
  FAILED: 1 cause
  To fail only on new causes
  FAILED: 2 causes
  [1]

## An identical run is old and a new defect is not, also without debug information (all)

  $ build old "$old_votes" -s; build new "$old_votes; /voted_for == 0/d" -s
  $ sweep old/my.so --against old/my.so --json r.json | pick '^old|^PASSED'; test ! -e raftsim-failures
  raftsim: warning: --against names the build under test, so each failure counts as old
  old: Node 2 leads without a majority, after votes of an older term (8 runs)
  PASSED: 50 runs; 1 old cause ended 16% of the runs (--node old/my.so)
  $ show r.json "r['verdict'], r['against']['runs'], {f['against']['runs'] for f in r['findings']}"
  passed 8 {'identical'}
  $ check new/my.so --against old/my.so --runs 3000 --stop-after 1 | brief
  It counts as new: 18 of 20 seeds fail in this way here, and none on the other build
  FAILED: 1 new cause in 1 run; * topics not reached (glob)
  [1]

## The other build is started only for a failure, and one that cannot be loaded is an error (all)

  $ build good ''; build bad "$half_wins"; echo text >text.so
  $ sweep good/my.so --against ./text.so | brief
  PASSED: 50 runs
  $ check bad/my.so --against ./text.so 2>err | brief | sed 's/:.*;/:/'
  UNDECIDED: the test was cut short
  [2]
  $ pick -o 'against.*cannot load ./text.so' <err
  against: ended with exit code 3 before its report: raftsim: cannot load ./text.so
  $ refused check good/my.so --against ./none.so
  raftsim: --against './none.so': no such Raft; give what --node takes, such as a path with a '/'
  $ refused check good/my.so --against good/my.so --baseline b.json
  raftsim: --against and --baseline both say which failures are old; give one of them

## After a change of timing, a cause has to show in the other build, and not much less often (all)

  $ build old "$(asserts 'message->term < 4 || raft->config.n_servers != 5 || from != 5')"
  $ build good ''; build same "$jitter; $(asserts 'message->term < 4 || raft->config.n_servers != 5 || from != 5')"
  $ sweep same/my.so --against old/my.so | brief
  PASSED: 50 runs; 1 old cause ended 26% of the runs
  $ sweep same/my.so --against good/my.so --json r.json | brief
  It counts as new: 20 of 20 seeds fail in this way here, and none on the other build
  FAILED: 13 of 50 runs
  [3]
  $ show r.json "r['verdict'], r['exit_code'], r['failed'] > 0"
  failed 3 True
  $ sweep same/my.so --against good/my.so --seeds 1..100000 --stop-after 1 | brief
  It counts as new: 20 of 20 seeds fail in this way here, and none on the other build
  FAILED: 8 of 25 runs
  [3]
  $ sweep same/my.so --against old/my.so --seeds 1..120 --stop-after 1 | brief
  PASSED: 120 runs; 1 old cause ended 35% of the runs
  $ build rare "$(asserts 'message->term < 3 || SAFE')" '-DSAFE=from!=5'; build often "$jitter; $(asserts 'message->term < 3 || SAFE')" -DSAFE=0
  $ sweep often/my.so --against rare/my.so | brief
  It counts as new: 20 of 20 seeds fail in this way here, and none on the other build
  FAILED: 46 of 50 runs; 1 old cause ended 8% of the runs
  [3]

## A stall of an old kind with another exchange is new only if it is frequent (all)

`sulks ODDS STATEMENT` lets node 2 take no part in elections, in one of so many runs.

  $ sulks() {
  >   echo "s/^    memset(raft->servers, 0.*/& raft->log[0].size = config->me == 2 \&\& rand() % $1 == 0;/
  >     s/^        campaign(raft);/if (!raft->log[0].size) &/
  >     s/^    struct raft_message reply = {.type = VOTE};/& if (raft->log[0].size) { $2; return; }/"
  > }
  $ build rejects "$(sulks 125 'send_to(raft, candidate, reply)')"; build good ''
  $ build silent "$(sulks 125 '')"; build often "$(sulks 5 '')"
  $ echo '{"nodes": 2, "duration": "500ms", "clients": 1, "expect": {"progress_within": "3s"}}' >s.json
  $ pair() {
  >   raftsim sweep s.json --seeds 1..$3 -j1 --node $1/my.so --against $2/my.so 2>&1 | unwrap |
  >     pick -o 'It counts as new: (the other|[0-9]+ of)|An old stall can hide|PASSED|FAILED'
  > }
  $ pair silent rejects 300
  An old stall can hide
  PASSED
  $ raftsim sweep s.json --seeds 1..300 -j1 --node silent/my.so --against rejects/my.so --json r.json >out 2>&1
  $ grep -o '"rare_stall":[[:space:]]*true' r.json | tr -d '\t '
  "rare_stall":true
  $ pair often rejects 20
  It counts as new: 12 of
  FAILED
  [1]
  $ build seldom "$(sulks 30 '')"; pair seldom rejects 100
  It counts as new: 10 of
  FAILED
  [1]
  $ pair silent good 300
  It counts as new: the other
  FAILED
  [1]

The other build's rare stall has the same identity here, and the sweep is too short to show a rise.

  $ build jitters "$jitter; $(sulks 5 '')"
  $ raftsim sweep s.json --seeds 1..20 -j1 --node often/my.so --against silent/my.so --json r.json 2>&1 | brief
  It counts as new: 12 of 60 seeds fail in this way here, and 2 on the other build
  FAILED: 3 of 20 runs
  [1]
  $ raftsim merge r.json | brief
  It counts as new: 12 of 60 seeds fail in this way here, and 2 on the other build
  FAILED: 3 of 20 runs
  [1]
  $ pair jitters often 10
  PASSED

A scenario in which the stall is rare does not excuse one in which it is frequent.

  $ build slow "$(sulks '(config->election_timeout_us > 170000 ? 1 : 125)' '')"
  $ sed 's/"nodes": 2,/& "raft": {"election_timeout": ["200ms", "400ms"]},/' s.json >t.json
  $ raftsim sweep s.json t.json --seeds 80..87 -j1 --node slow/my.so --against rejects/my.so 2>&1 | pick -o '^(PASSED|FAILED)'
  FAILED
  [1]

## A run that exhausts its memory behind an old violation gets a command that repeats it (all)

  $ unless_sanitized
  $ build old "$grants"; build new "$grants; s/^        raft->commit_index = index;/& while (index > 20 \&\& malloc(4096));/"
  $ raftsim sweep leader-crash --seeds 1..1 --max-memory 256MiB --node new/my.so --against old/my.so 2>&1 | sed -n 's/^Repeat: //p' >repeat
  [2]
  $ . ./repeat 2>&1 | pick -o 'reached the limit'
  reached the limit
  [2]

## A trace that runs out of time leaves a failure without a line, and excuses nothing (long)

This library waits for ever in a worker that looks for the guilty line.

  $ cat >waits.c <<'END'
  > #include <fcntl.h>
  > #include <string.h>
  > #include <unistd.h>
  > __attribute__((constructor)) static void wait_if_traced(int argc, char **argv) {
  >     while (argc-- > 0) if (!strcmp(argv[argc], "--diagnose")) for (;; usleep(5000)) close(creat("jump", 0600));
  > }
  > END
  $ any_log='s/is_up_to_date(raft, request))/true)/'
  $ build quick "$any_log"; build slow "$any_log; $jitter" ../waits.c
  $ outcome() { with_jumping_clock raftsim test -j1 --runs 3 --no-shrink --node "$@" 2>&1 | pick -o '^(UNSAFE|FAILED|UNDECIDED|PASSED)|my_raft.c:' | uniq; }
  $ outcome quick/my.so
  UNSAFE
  my_raft.c:
  FAILED
  [1]
  $ outcome slow/my.so
  UNSAFE
  FAILED
  [1]
  $ outcome slow/my.so --against quick/my.so | tail -n 1
  UNDECIDED
  [1]

## Shards give the verdict of one test or sweep (long)

  $ build old "$old_votes"; build same "$old_votes; $jitter"; build new "$old_votes; $jitter; $half_wins"
  $ both() {
  >   rm -f [12].json; for i in 1 2; do $1 $2/my.so --against old/my.so --shard $i/2 --json $i.json >out 2>&1; done
  >   $1 $2/my.so --against old/my.so 2>err | brief; raftsim merge 2.json 1.json | brief
  > }
  $ both check same
  PASSED: 45 runs; 1 old cause ended 6% of the runs
  PASSED: 45 runs; 1 old cause ended 6% of the runs
  $ both sweep new
  It counts as new: 20 of 20 seeds fail in this way here, and none on the other build
  FAILED: 24 of 50 runs; 1 old cause ended 6% of the runs
  It counts as new: 20 of 20 seeds fail in this way here, and none on the other build
  FAILED: 24 of 50 runs; 1 old cause ended 6% of the runs
  [1]
  $ sweep old/my.so --shard 1/2 --json 1.json >out; sweep old/my.so --against old/my.so --shard 2/2 --json 2.json >out
  raftsim: warning: --against names the build under test, so each failure counts as old
  $ refused raftsim merge 1.json 2.json
  raftsim: 2.json: it had another --against than the other reports; give all shards the same

## A shard does not stop at a failure that another shard could show to be old (long)

  $ build old ''; build differs "$jitter; /voted_for == 0/d"
  $ shard() { "$@" --against old/my.so --shard 1/2 --stop-after 1 2>err | pick -o '^FAILED: .* runs?\b' | sed 's/.* \(in\|of\) //'; }
  $ shard check differs/my.so; shard sweep differs/my.so --seeds 1..100
  23 runs
  50 runs
  [1]

## A cause that the other build has only in other scenarios is old, unless it is frequent here (long)

The old build fails only with one node, and the new one also with more.

  $ in_campaign() { echo "s/^    raft->role = CANDIDATE;/&\n    bool is_fine = $1;\n    assert(is_fine);/"; }
  $ build old "$(in_campaign 'raft->config.n_servers > 1')"
  $ build seldom "$(in_campaign 'raft->config.n_servers > 1 \&\& (raft->config.n_servers != 3 || rand() % 100 > 0)')"
  $ build often "$(in_campaign 'raft->config.n_servers > 1 \&\& rand() % 9 > 0')"
  $ scenario '"duration": "400ms"' | sed 's/"duration": "1s", //' >three.json; sed 's/{/{"nodes": 1, /' three.json >one.json
  $ pair() { raftsim sweep three.json one.json --seeds 1..$2 -q --portable --node $1/my.so --against old/my.so "${@:3}" | brief | sed 's/;.*//'; }
  $ pair seldom 400 --json r.json; show r.json "sorted((f['against']['runs'], f['standing']) for f in r['findings'])"
  PASSED: 800 runs
  [('different', 'old'), ('different', 'old'), ('identical', 'old')]
  $ check often/my.so --against old/my.so --runs 3000 --stop-after 1 | brief | sed 's/;.*//'
  It counts as new: 20 of 20 seeds fail in this way here, and none on the other build
  FAILED: 1 new cause in 1 run
  [3]

## A second place that breaks a rule in the same way is new, also after a change of timing (long)

  $ grant_to() {
  >   echo "s/static void on_request_vote/static void $1(struct raft *raft, uint32_t id)\n{\n    raft->voted_for = id;\n}\n&/
  >     s/struct raft_message reply = {.type = VOTE};/&\n    if (candidate == $2 \&\& request->term == raft->term \&\& is_up_to_date(raft, request))\n        $1(raft, $2);/"
  > }
  $ build old "$(grant_to favour_two 2)"; build same "$jitter; $(grant_to favour_two 2)"
  $ build new "$jitter; $(grant_to favour_two 2); $(grant_to favour_three 3)"
  $ sweep same/my.so --against old/my.so --json r.json | brief | sed 's/;.*//'
  PASSED: 50 runs
  $ show r.json "any(f['against'].get('alike') for f in r['findings'])"
  True
  $ sweep new/my.so --against old/my.so --seeds 1..30 | pick -o 'function favour_[a-z]*|^FAILED'
  function favour_three
  FAILED
  [1]

## A newly broken rule is the failure, and not the old violation after it (long)

  $ late='s/raft->voted_for == 0 ||/raft->term > 20 || &/'
  $ deaf='s/^    if (message->term > raft->term) {/    if (message->term > raft->term \&\& message->type != APPENDED) {/'
  $ build old "$late"; build new "$late; $deaf"
  $ titles() { pick -o '^(UNSAFE|DEVIATES): [A-Za-z0-9 ]*[a-z]|^FAILED' | sed 's/Node ./Node N/'; }
  $ check new/my.so --against old/my.so --runs 12 | tee out | titles; $(sed -n 's/^Next: //p' out) | pick -o 'Guilty step: .*' | sed 's/Node ./Node N/'
  DEVIATES: Node N ignores a higher term
  FAILED
  Guilty step: Node N ignores a higher term
  [1]

If no run has only that breach, the saved run ends at it.

  $ sweep new/my.so --against old/my.so --seeds 2..2 --rules --json r.json | tee out | titles; raftsim merge r.json | titles
  DEVIATES: Node N ignores a higher term
  FAILED
  DEVIATES: Node N ignores a higher term
  FAILED
  [1]
  $ show r.json "[(f['check'], f['standing']) for f in r['findings']]"
  [('higher_term_wins', 'new'), ('one_vote_per_term.second_vote_in_term', 'old')]
  $ raftsim explain $(show r.json "r['findings'][0]['saved']") --node new/my.so | pick -o 'ignores a higher term|votes a second time' | sort -u
  ignores a higher term
  [1]

The key for that passes over other rules, and an unknown name is not checked.

  $ only() { raftsim run test/churn --portable --seed 5 --rules --set only_rule=$1 --node new/my.so | unwrap | pick -o 'breaks the rule [a-z_]*|names no rule|AS EXPECTED' | sort -u; }
  $ only higher_term_wins; only one_vote; only one_voet
  breaks the rule higher_term_wins
  AS EXPECTED
  AS EXPECTED
  names no rule

A pass says that the key has left the other rules out. A test would take the ended runs for harmless, so it refuses the key.

  $ raftsim sweep test/churn --portable --seeds 4..4 --rules --set only_rule=one_vote --node new/my.so 2>&1 | unwrap | pick -o 'leaves out all rules but [a-z_]*|PASSED'
  leaves out all rules but one_vote
  PASSED
  $ raftsim test --runs 1 --set only_rule=one_vote --node new/my.so 2>&1 | unwrap | pick -o 'a test does not take it'
  a test does not take it
  [2]

## A failure that differs by one tick is old (all)

Both builds tick, and do not save a candidate's second campaign. They take the same steps until one of them campaigns sooner.

  $ slow
  $ ticks='s/^    raft->config.set_timer(raft->config.user, timeout_us + jitter_us);/jitter_us = (jitter_us + (raft->role == CANDIDATE) * SHIFT) % timeout_us;\
  > raft->log[0].size = (timeout_us + jitter_us) \/ 10000; raft->config.set_timer(raft->config.user, 10000);/
  > s/^        campaign(raft);/if (--raft->log[0].size > 0) raft->config.set_timer(raft->config.user, 10000); else &/
  > /^static void campaign/,/^}/{s/raft->role = CANDIDATE;/bool again = raft->role == CANDIDATE; &/; s/save_vote/if (!again) &/}'
  $ build old "$ticks" -DSHIFT=0; build new "$ticks" -DSHIFT=70000
  $ check new/my.so --against old/my.so --stop-after 1 | brief | sed 's/;.*//'
  PASSED: 45 runs

## A safety rule that only this build breaks fails, also if the other could not be checked for it (all)

  $ slow
  $ deaf='s/^    if (message->term > raft->term) {/    if (message->term > raft->term \&\& message->type != APPENDED) {/'
  $ build good ''; build old "$deaf"; build new "$deaf; $jitter"
  $ rule() { sweep new/my.so --rules --seeds 1..6 --against "$@" | unwrap | pick -o 'seeds break this rule here, and none|PASSED|FAILED'; }
  $ rule good/my.so
  seeds break this rule here, and none
  FAILED
  [1]
  $ rule old/my.so
  PASSED
  $ rule good/my.so --allow higher_term_wins
  PASSED
  $ (cd good; sed -i 's/sim_adapter_send(node, to, &summary)/sim_adapter_send(node, to, \&(struct sim_message){.kind = SIM_MESSAGE_OTHER})/' my_node.c
  > cc -g -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so)
  $ rule good/my.so
  seeds break this rule here, and none
  FAILED
  [1]

## A new rule is not hidden by an old crash in the same runs (all)

  $ slow
  $ deaf='s/^    if (message->term > raft->term) {/    if (message->term > raft->term \&\& message->type != APPENDED) {/'
  $ crashes='s/^    raft->term++;/&\n    assert(raft->term < 12);/'
  $ build old "$crashes"; build new "$crashes; $deaf"
  $ check new/my.so --against old/my.so | unwrap | pick -o 'seeds break this rule here, and none|PASSED|FAILED'
  seeds break this rule here, and none
  FAILED
  [1]

## A rare failure that the other build has never shown fails, and may be old (all)

  $ build good ''; build rare "s/^    raft->role = CANDIDATE;/&\n    assert(rand() % 300 > 0);/"
  $ scenario '"duration": "400ms"' | sed 's/"duration": "1s", //' >s.json
  $ raftsim sweep s.json --seeds 1..900 --stop-after 1 -q --portable --node rare/my.so --against good/my.so | unwrap | pick -o 'so rare that it may be old|FAILED'
  so rare that it may be old
  FAILED
  [3]

## A violation is not hidden by an old run that does not repeat (all)

  $ counts='s/^    message.size = sizeof message;/    &\n    static uint64_t n; message.log_term += message.type == VOTE ? ++n : 0;/'
  $ build old "$counts"; build new "$counts; $half_wins"
  $ check new/my.so --against old/my.so | pick -o '^(new|old) +[A-Z]+|^FAILED' | squeeze | sort -u
  FAILED
  new UNSAFE
  old BROKEN
  [1]

## Only the other build has a sanitizer (all)

  $ unless_sanitized; build plain "$half_wins"; build checked "$half_wins" -fsanitize=address
  $ sweep plain/my.so --against checked/my.so --seeds 1..20 | brief | sed 's/;.*//'
  PASSED: 20 runs

## A new breach is found behind an old one that fails the same check (all)

  $ asks='/^static void campaign/,/^}/{/save_vote/d; s/count_vote/save_vote(raft); &/}'
  $ build old "$asks"; build new "$asks; $grants"; sweep old/my.so --seeds 1..3 --baseline b.json --update-baseline | brief
  Wrote b.json with 1 cause, 1 of them new.
  PASSED: 3 runs; 1 known cause ended 0% of the runs
  $ sweep new/my.so --seeds 1..3 --baseline b.json | pick 'Cause:|^FAILED'
  Cause: rule durable_first, way vote_response, input vote_request, function send_to, callers on_request_vote < raft_receive
  FAILED: 3 of 3 runs; 1 known cause ended 0% of the runs (--node new/my.so)
  [1]
  $ sweep new/my.so --seeds 1..3 --against old/my.so | tee out | pick 'Cause:|^FAILED'
  Cause: rule durable_first, way vote_response, input vote_request, function send_to, callers on_request_vote < raft_receive
  FAILED: 3 of 3 runs; 1 old cause ended 0% of the runs (--node new/my.so)
  [1]
  $ $(sed -n 's/^ *Repeat: //p' out) | unwrap | pick -o 'Node . grants [a-z ]* in term' | sort -u
  Node 3 grants a vote in term
  [1]

## An old cause that ends each run of a cluster leaves the verdict undecided (all)

  $ build old "$(asserts 0)"
  $ check old/my.so --against old/my.so | brief
  raftsim: warning: --against names the build under test, so each failure counts as old
  No run with several nodes
  UNDECIDED: 45 runs; 1 old cause ended 97% of the runs
  [1]
  $ sweep old/my.so --seeds 1..3 --baseline b.json --update-baseline --junit r.xml | brief
  Wrote b.json with 1 cause, 1 of them new.
  No run with several nodes
  UNDECIDED: 3 runs; 1 known cause ended 100% of the runs
  [1]
  $ pick -o 'type="undecided"' <r.xml
  type="undecided"

A sweep that has only single nodes can pass.

  $ build lone 's/^    raft->term++;/&assert(rand() % 4);/'
  $ echo '{"nodes": 1, "duration": "1s"}' >one.json
  $ raftsim sweep one.json --seeds 1..10 -q --node lone/my.so --against lone/my.so | brief
  raftsim: warning: --against names the build under test, so each failure counts as old
  PASSED: 10 runs; 1 old cause ended 60% of the runs

## A baseline repeats an attack without another file (all)

Here, the attack that does the harm continues a run, and so is not a shipped scenario.

  $ slow
  $ build old "$grants"; build new "$grants; s/is_majority(raft, copies)/2 * copies >= raft->config.n_servers/"
  $ check old/my.so --baseline b.json --update-baseline >out 2>&1
  $ check new/my.so -j 1 --baseline b.json --stop-after 1 --json r.json >out; rm -r raftsim-failures
  $ show r.json "*(f['repeat'] for f in r['findings'] if f['repeat'].startswith('printf'))" >repeat
  $ sh repeat | pick -o '^FAILED: [^(]* was violated'
  FAILED: Committed on a Quorum was violated
  [1]

## Two checkouts of a Raft in Python are compared (all)

  $ scenario '"workload": {"clients": 0}, "network": {"drop": "100%"}, "expect": {"progress_within": "never"}' >s.json
  $ sweep() { raftsim sweep s.json --portable -q --node "$@"; }
  $ for folder in old new; do mkdir $folder; raftsim help example-node >$folder/my_node.py; done
  $ raftsim help example | sed 's/def campaign.*/&\n        assert self.term < 3/' >old/my_raft.py
  $ sed '1i# moved' old/my_raft.py >new/my_raft.py; sweep new/my_node.py --seeds 1..2 --against old/my_node.py | brief
  No run with several nodes
  UNDECIDED: 2 runs; 1 old cause ended 100% of the runs
  [1]
  $ sed -i 's/term < 3/term < 2/' new/my_raft.py; sweep new/my_node.py --seeds 1..2 --against old/my_node.py | brief
  It counts as new: the other build has not failed in this way in 104 runs
  FAILED: 2 of 2 runs
  [3]

## An old violation does not excuse an expectation that was missed before it (all)

  $ any_log='s/is_up_to_date(raft, request))/true)/'
  $ build old "$any_log"; build new "$any_log; s|rand() % timeout_us|(raft->term == 0 ? 500000 : 0) + &|"
  $ scenario '"duration": "6s", "nemeses": [{"every": "300ms", "isolate": "leader", "for": "400ms", "from": "1s"}],
  >   "expect": {"during": [{"until": "1s", "leader_within": "400ms"}]}' | sed 's/"duration": "1s", //' >s.json
  $ scenario >calm.json
  $ mixed() { raftsim sweep s.json calm.json --seeds 1..2 -q --node "$@" 2>&1; }
  $ mixed old/my.so --allow leader_completeness | pick -o 'waived by --allow: [a-z_]*|^(PASSED|FAILED)'
  waived by --allow: leader_completeness
  PASSED
  $ mixed new/my.so --allow leader_completeness | pick -o '^(PASSED|FAILED)'
  FAILED
  [1]
  $ mixed new/my.so --against old/my.so | unwrap | pick -o 'Cause: check [a-z0-9/_]*|FAILED'
  Cause: check /expect/during/0/leader_within
  FAILED
  [1]

## Each missed expectation is compared by itself (all)

  $ late() { echo "s|rand() % timeout_us|(raft->term == 0 ? $1 : $2) + &|"; }
  $ build first "$(late 500000 0)"; build second "$(late 0 900000)"; build both "$(late 500000 900000)"
  $ echo '{"duration": "5s", "faults": [{"at": "2s", "crash": "leader"}], "expect": {"during": [
  >   {"until": "1s", "leader_within": "400ms"}, {"from": "2s", "new_leader_within": "800ms"}]}}' >s.json
  $ pair() { raftsim sweep s.json --seeds 1..15 -j1 --node $1/my.so --against $2/my.so 2>&1 | pick -o '^(Fixed|PASSED|FAILED)'; }
  $ pair first both; pair second both
  PASSED
  PASSED
  $ pair both first; pair second first
  FAILED
  FAILED
  [1]

Reports count the runs in which only the other build has a failure, and `merge` adds them up.

  $ for k in 1 2; do raftsim sweep s.json --seeds 1..15 --shard $k/2 --node first/my.so --against both/my.so --json r$k >out 2>&1; done
  $ raftsim merge r1 r2 --json r >out; show r "r['against']['runs'], [tally['runs'] for tally in r['against']['only_there']]"
  15 [15]

The other build's runs that miss both count in the rate of each.

  $ build sometimes "$(late 180000 900000)"; build repaired "$(late 180000 0); $jitter"
  $ many() { raftsim sweep s.json --seeds 1..100 -j1 --node $1/my.so --against sometimes/my.so 2>&1 | pick -o '^(PASSED|FAILED)'; }
  $ many repaired; many first
  PASSED
  FAILED
  [1]

## An expectation that was not due at an old violation is not missed (all)

  $ build old "$grants"; build new "$grants; $jitter"; build idle "$grants; s/^    if (raft->role != LEADER) {/if (size > 0 || raft->role != LEADER) {/"
  $ scenario '"expect": {"commits_at_least": 5, "progress_within": "never", "during": [{"from": "900ms", "commits_at_least": 1}]}' >s.json
  $ raftsim run s.json --seeds 1..3 --node old/my.so --allow durable_before_acknowledged | pick -o '3 of 3 runs as expected'
  3 of 3 runs as expected
  $ pair() { raftsim sweep s.json --seeds 1..3 -j1 --node $1/my.so --against old/my.so 2>&1 | pick -o 'have missed|^(PASSED|FAILED)'; }
  $ pair new; pair idle
  PASSED
  FAILED
  [1]

## A sweep that stops early knows what the other build misses in its later seeds (long)

  $ any_log='s/is_up_to_date(raft, request))/true)/'
  $ build old "$any_log; $jitter"; build new "$any_log"
  $ scenario '"duration": "6s", "clients": 2, "nemeses": [{"every": "300ms", "isolate": "leader", "for": "400ms", "from": "1s"}],
  >   "expect": {"during": [{"until": "1s", "leader_within": "270ms"}]}' | sed 's/"duration": "1s", //' >s.json
  $ raftsim sweep s.json --seeds 1..200 -q --stop-after 1 --node new/my.so --against old/my.so 2>&1 | pick -o '^(PASSED|FAILED)'
  PASSED
