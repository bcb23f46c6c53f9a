A run passes only if each of its failures is excused by itself. against.t has the cases with another build.

  $ build() { # FOLDER SCRIPT
  >   mkdir "$1"; (cd "$1"; raftsim init >out; sed -i -e '1i#include <assert.h>' -e "$2" my_raft.c
  >   cc -g -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so)
  > }
  $ listed() { # prints the exit code and the failures of a run
  >   raftsim run "$@" --json 2>/dev/null | python3 -c 'import json, sys; r = json.load(sys.stdin)
  > print(r["exit_code"], *(f.get("rule", f["what"]) + "(waived)" * f.get("allowed", 0) for f in r.get("failures", [])))'; true
  > }
  $ last() { "$@" 2>&1 | unnamed | pick -o '^(PASSED|FAILED|UNDECIDED|ALLOWED)'; }
  $ twice='/raft->voted_for == 0 || raft->voted_for == candidate/d'
  $ deaf='s/^    if (message->term > raft->term) {/    if (message->term > raft->term \&\& message->type != APPENDED) {/'

## An expected violation leaves undecided what a longer run might have made good, and no more

  $ expecting() {
  >   echo '{"nodes": 3, "network": {"drop": "20%"}, "expect": {"violation": "leader_completeness", '"$1"'},
  >     "faults": [{"at": "1s", "crash": ["leader", "a follower"], "lost_writes": "10ms", "for": "1s"}]}' >s.json
  >   listed s.json --seed 10
  > }
  $ expecting '"elections_at_most": 0'; expecting '"answered_within": "50ms"'; expecting '"during": [{"from": "2s", "until": "9s", "elections_at_most": 0}]'
  1 expectation
  1 expectation
  1 expectation
  $ expecting '"elections_at_most": 9'; expecting '"commits_at_least": 9999, "leader": 3'; expecting '"during": [{"from": "8s", "elections_at_least": 1}]'
  1
  1
  1
  $ expecting '"elections_at_least": 1'; expecting '"leader_within": "5s"'
  0
  0

## A waived rule is attacked too (all)

  $ build a 's/if (raft->log\[index\].term == raft->term) {/if (1) {/'
  $ last raftsim test --runs required --no-shrink --node a/my.so --allow own_term_commits
  FAILED
  [1]

## A crash in destroy() does not replace a violation (all)

  $ build a "$twice; s/^    drop_entries(raft, 1);/    assert(raft->role != CANDIDATE);\n&/"; run='test/churn --portable --node a/my.so'
  $ listed $run; listed $run --allow died; listed $run --allow one_vote_per_term; listed $run --allow died --allow one_vote_per_term
  3 died one_vote_per_term
  1 died(waived) one_vote_per_term
  3 died one_vote_per_term(waived)
  0 died(waived) one_vote_per_term(waived)
  $ raftsim run $run --allow died | unnamed | sed 1d
  Before that, the run has also failed: One Vote per Term was violated in step 203
  FAILED: died is waived, but one_vote_per_term.second_vote_in_term is not
  [1]
  $ raftsim explain $run | pick -o 'votes a second time'
  votes a second time
  $ last raftsim sweep $run --seeds 1..1 --allow died
  FAILED
  [1]
  $ raftsim replay raftsim-failures/*.json --node a/my.so | pick -o '^STILL FAILING' | uniq
  STILL FAILING
  [1]
  $ raftsim test --runs 1 --no-shrink --node a/my.so | pick -o '^(UNSAFE|BROKEN)' | sort -u
  BROKEN
  UNSAFE
  [1]

## A crash in a step does not hide an earlier miss or broken rule (all)

  $ build a "$deaf; s/^    raft->term++;/&\n    assert(raft->term < 12);/"; run='test/churn --portable --node a/my.so --seed 2 --allow died'
  $ listed $run; listed $run --rules; listed $run --rules --allow higher_term_wins
  0 died(waived)
  1 died(waived) higher_term_wins
  0 died(waived) higher_term_wins(waived)
  $ early='--set expect.during=[{"until":"1ms","commits_at_least":1}]'
  $ listed ${run/--portable/--set other_rafts=null} $early
  1 died(waived) expectation
  $ last raftsim sweep ${run/--seed 2/--seeds 2..2} --rules
  FAILED
  [1]

## Neither does the crash of a program, or a limit (all)

  $ sed 's/^    def on_timer(self, event: Json) -> None:/&\n        assert self.now < 900_000/' ../tools/nodes/template.py >crashes.py
  $ scenario '"expect": {"during": [{"until": "1ms", "commits_at_least": 1}, {"from": "950ms", "commits_at_least": 1}]}' >s.json
  $ listed s.json --node 'python3 -S crashes.py' --allow contract
  1 contract(waived) expectation
  $ listed s.json --max-steps 100 --allow step_limit
  1 step_limit(waived) expectation

## A run that does not repeat still has its violation (all)

  $ build a "$twice; s/^    message.size = sizeof message;/&\n    static uint64_t n; message.log_term += message.type == VOTE ? ++n : 0;/"
  $ listed test/churn --portable --node a/my.so --allow not_repeatable
  1 not_repeatable(waived) one_vote_per_term
  $ last raftsim test --runs required --no-shrink --stop-after 1 --node a/my.so --allow not_repeatable
  FAILED
  [1]

## A violation covers the rule that led to it, and no other (all)

  $ build one "${twice%d}s/||/|| raft->term > 20 ||/"; build two "${twice%d}s/||/|| raft->term > 20 ||/; $deaf"
  $ for raft in one two; do listed test/churn --seed 2 --portable --rules --node $raft/my.so --allow one_vote_per_term; done
  0 one_vote_per_term(waived)
  1 one_vote_per_term(waived) higher_term_wins

The same holds for a violation that the scenario expects.

  $ for raft in one two; do listed test/churn --seed 2 --set other_rafts=null --set expect.violation=one_vote_per_term --rules --node $raft/my.so; done
  0
  1 higher_term_wins
  $ listed lease-beyond-drift --rules
  0

## Each rule that a run breaks is a finding (all)

  $ build a "$deaf; s/CANDIDATE && reply->term == raft->term/CANDIDATE/"
  $ listed test/churn --portable --rules --node a/my.so --seed 3
  1 higher_term_wins majority_elects
  $ raftsim sweep test/churn --portable --rules --seeds 3..3 --node a/my.so --against a/my.so --json r.json >out 2>&1; members rule <r.json | sort -u
  "rule":"higher_term_wins"
  "rule":"majority_elects"

## A run that does not repeat is not hidden by a crash (all)

  $ counts='s/^    message.size = sizeof message;/&\n    static uint64_t n; message.log_term += message.type == VOTE ? ++n : 0;/'
  $ build a "$counts; s/^    drop_entries(raft, 1);/    abort();\n&/"
  $ listed test/churn --portable --node a/my.so --double-check 1 --allow died
  3 died(waived) not_repeatable
  $ last raftsim sweep test/churn --portable --seeds 1..1 --node a/my.so --double-check 1 --allow died
  FAILED
  [3]

## A run with two old failures has ended only once (all)

  $ slow
  $ build a "$twice; s/^    drop_entries(raft, 1);/    assert(raft->role != CANDIDATE);\n&/"
  $ raftsim test --runs required --no-shrink --node a/my.so --against a/my.so 2>&1 | pick -o '^PASSED|ended [0-9]+% of the runs'
  PASSED
  ended [45][0-9]% of the runs (re)

## A stall covers what its run has not achieved, but no limit that it has exceeded (all)

  $ build a 's/reply.ok = true;/reply.ok = false;/'
  $ scenario '"expect": {"progress_within": "1s", "commits_at_least": 1}' >s.json
  $ listed s.json --node a/my.so --allow progress; listed s.json --node a/my.so --allow progress --set expect.terms_at_most=2
  0 progress(waived)
  1 progress(waived) expectation
