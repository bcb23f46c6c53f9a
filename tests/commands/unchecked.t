What was asked for is evaluated, or the result names it. test_accounts.py draws further cases.

  $ build() { # SCRIPT: builds the example in C, edited by sed
  >   raftsim init >out; sed -i "$1" my_*.c; cc -g -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  > }

## A pass lists each expectation, and says what progress_within has not limited

  $ scenario '"faults": [{"at": "300ms", "crash": [1, 2], "for": "600ms"}], "expect": {"progress_within": "1s", "elections_at_most": 9}' >s.json
  $ raftsim run s.json | pick -o '^elections_at_most 9 [0-9] met|^progress_within 1 s|AS EXPECTED.'
  elections_at_most 9 2 met
  progress_within 1 s
  AS EXPECTED
  $ raftsim run s.json --json | pick -o 'the [0-9.]* ms with faults do not count'
  the 600 ms with faults do not count

## The time before a nemesis ends is not called time with faults

  $ scenario '"nemeses": [{"every": "700ms", "pause": 1, "for": "1ms"}]' | raftsim run - --json | pick -o 'with faults [a-z ]* count'
  with faults or before the nemeses ended do not count

## An expectation that --portable drops is named, and fails --strict

  $ scenario '"expect": {"elections_at_most": 0}' >s.json
  $ raftsim run s.json --portable | pick -o 'elections_at_most.*|^AS.*checked'
  elections_at_most not checked
  AS EXPECTED; 1 expectation not checked
  $ raftsim run s.json --portable --strict | pick -o '^FAILED'
  FAILED
  [1]
  $ raftsim sweep s.json --portable --seeds 1..2 2>&1 | pick 'elections_at_most'
  s.json: expect.elections_at_most was not checked in 2 runs, because --portable drops it

## A limit that ends the requests after the run is named

  $ scenario '"expect": {"keeps_promises": true}' >s.json
  $ steps=$(raftsim run s.json --json | python3 -c 'import json, sys; print(json.load(sys.stdin)["steps"])')
  $ raftsim run s.json -q --max-steps $((steps + 50)) | pick -o 'keeps_promises.*: not checked, because the limit on steps'
  keeps_promises (line 1): not checked, because the limit on steps
  [1]

## A command that has tested no scenario is undecided

  $ build ''
  $ raftsim run transfer snapshot-install -q --node ./my.so | pick -o '^UNDECIDED.*tested'
  UNDECIDED: no scenario could be tested
  [1]
  $ raftsim sweep transfer --seeds 1..2 --node ./my.so --json r.json 2>&1 | pick -o '^UNDECIDED'
  UNDECIDED
  [1]
  $ raftsim merge r.json | pick -o '^UNDECIDED'
  UNDECIDED
  [1]
  $ raftsim run transfer first-election -q --node ./my.so | pick -o '^1 of 2 scenarios as expected'
  1 of 2 scenarios as expected

## So is a test whose runs all end at a waived check (all)

  $ build 's/^    raft_receive(/    sim_adapter_stop(node, "no");\n&/'
  $ raftsim test --runs required --no-shrink --node ./my.so --allow contract.stopped_without_write_error 2>&1 | unwrap | pick -o 'got past the checks that --allow waives|UNDECIDED'
  got past the checks that --allow waives
  UNDECIDED
  [1]

## The reason for a stop stays text

  $ build 's/^    raft_timeout(/    sim_adapter_stop(node, "\\033[31mred\\n::error::boom");\n&/'
  $ raftsim run first-election --node ./my.so | pick -o '^FAILED: .*boom'
  FAILED: node ? stops by itself: ?[31mred?::error::boom (glob)
  [3]

## A hang that is excused does not end its batch (long)

  $ build 's/^    drop_entries(raft, index);/while (index + 40 <= *(volatile uint64_t *)\&raft->last_index) {}\n&/'
  $ RAFTSIM_STEP_SECONDS=1 raftsim test --runs 405 --no-shrink --node ./my.so --against ./my.so 2>err | pick -o '^PASSED: [0-9]* runs; 1 old cause'
  PASSED: 405 runs; 1 old cause

## A sweep whose runs all end at a waived check is undecided

  $ build 's/^    raft_timeout(/    sim_adapter_stop(node, "no");\n&/'
  $ raftsim sweep first-election --seeds 1..2 --node ./my.so --allow contract 2>&1 | pick -o '^UNDECIDED'
  UNDECIDED
  [1]

## So is its merged report, although runs of one node have passed (all)

  $ build 's/is_majority(raft, copies)/copies > 0/'
  $ echo '{"nodes": {"one_of": [1, 3, 5]}, "duration": "1s"}' >s.json
  $ for i in 1 2; do raftsim sweep s.json --seeds 1..50 --node ./my.so --allow committed_on_quorum --shard $i/2 --json $i.json >out 2>&1; done
  $ raftsim merge 1.json 2.json | pick -o '^(UNDECIDED|PASSED)'
  UNDECIDED
  [1]

Reports that overlap in part give the same verdict, also when they are merged in two steps.

  $ part() { raftsim sweep s.json --seeds $1 --node ./my.so --allow committed_on_quorum --json $2 >out 2>&1; }
  $ part 1..30 a.json; part 21..50 b.json; raftsim merge a.json b.json --json both.json >out
  [1]
  $ raftsim merge both.json a.json | pick -o '^(UNDECIDED|PASSED)'
  UNDECIDED
  [1]

A waiver names the rules that it covers, and a run that only_rule ends counts as cut short.

  $ waive() { raftsim sweep s.json --set nodes=3 --seeds 1..2 --node ./my.so --rules --allow "$@" 2>&1; }
  $ waive committed_on_quorum | pick -o 'majority_commits, in 2 runs: was broken'
  majority_commits, in 2 runs: was broken
  [1]
  $ rm my_*; build 's/is_majority(raft, votes)/votes > 1/'
  $ waive majority_elects --set nodes=5 --set only_rule=majority_elects | pick -o '^(UNDECIDED|PASSED|FAILED)'
  UNDECIDED
  [1]
  $ raftsim sweep s.json --seeds 1..2 --node ./my.so --rules --against ./my.so --set nodes=5 --set only_rule=majority_elects --json old.json --junit old.xml >out 2>&1
  [1]
  $ grep -c 'each run ended at a known cause' old.xml
  1
  $ raftsim merge old.json | pick -o '^(UNDECIDED|PASSED|FAILED)'
  UNDECIDED
  [1]

A run that breaks a rule and misses an expectation needs both waivers.

  $ both() { raftsim run s.json --node ./my.so --rules --set nodes=5 --set expect.leader_within=1ms "$@" | pick -o '^(ALLOWED|FAILED: [^,(]*[a-z])'; }
  $ both --allow majority_elects; both --allow expectation; both --allow majority_elects --allow expectation
  FAILED: an expectation was missed
  FAILED: the rule majority_elects was broken
  ALLOWED

## A waived rule does not hide a later one (all)

  $ slow
  $ build 's/is_majority(raft, votes)/votes > 1/; s/message->term > raft->term/& \&\& message->type != APPENDED/'
  $ echo '{"nodes": 5, "duration": "3s", "faults": [{"at": "1s", "isolate": "leader", "for": "1s"}]}' >s.json
  $ waive() { raftsim "$@" s.json --node ./my.so --rules --allow majority_elects 2>&1 | unwrap | pick -o 'ALLOWED|PASSED|[a-z_]* was broken too' | sort -u; }
  $ waive run --seed 2; waive run --seed 2 --allow expectation; waive sweep --seeds 2..2
  higher_term_wins was broken too
  higher_term_wins was broken too
  higher_term_wins was broken too
  [1]
  $ waive run --seed 2 --allow higher_term_wins; waive sweep --seeds 2..2 --allow higher_term_wins
  ALLOWED
  PASSED
  $ raftsim test --node ./my.so --rules --runs 60 --no-shrink --allow majority_elects --json r.json -q >out
  [1]
  $ python3 -c 'import json; print(*{f["check"] for f in json.load(open("r.json"))["findings"] if not f["allowed"]} & {"higher_term_wins", "majority_elects"})'
  higher_term_wins

A saved failure names only the first rule, so a corpus has to replay it.

  $ corpus() { raftsim sweep s.json --node ./my.so --rules --allow majority_elects --corpus kept "$@" 2>&1 | pick -o '^(PASSED|FAILED)|also fails the check [a-z_]*'; }
  $ corpus --seeds 2..2; corpus --seeds 5..5; corpus --seeds 5..5 --allow higher_term_wins
  FAILED
  also fails the check higher_term_wins
  FAILED
  PASSED

With --against, a waiver does not make an old defect new, and it excuses only its own rule.

  $ mv my.so both.so
  $ sed -i 's/define MAX_ENTRIES [0-9]*/define MAX_ENTRIES 2/' my_*; cc -g -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o harmless.so
  $ rm my_*; build 's/is_majority(raft, votes)/votes > 1/'
  $ against() { raftsim sweep s.json --rules --node $1 --against $2 --allow $3 --seeds $4 2>&1 | pick -o '^(PASSED|FAILED)|Cause: rule [a-z_]*'; }
  $ against ./harmless.so ./both.so majority_elects 1..20
  PASSED
  $ against ./both.so ./my.so higher_term_wins 15..17
  PASSED
  $ against ./both.so ./my.so majority_elects 15..17
  Cause: rule higher_term_wins
  FAILED
  [1]

## A rule is compared with the other build wherever its run breaks it (all)

`votes` and `terms` break one rule each. `moved` breaks the rule of `terms` on another input.

  $ slow
  $ votes='s/is_majority(raft, votes)/votes > 1/'
  $ terms='s/message->term > raft->term/& \&\& message->type != APPENDED/'
  $ moved='s/message->term > raft->term/& \&\& (message->type != APPEND || raft->role != LEADER)/'
  $ variant() { build "$2"; mkdir $1; mv my_* $1; cc -g -shared -fPIC -I"$(raftsim --includedir)" $1/*.c -o $1.so; }
  $ variant terms "$terms"; variant both "$votes; $terms"; variant moved "$moved"
  $ echo '{"nodes": 5, "duration": "3s", "faults": [{"at": "1s", "isolate": "leader", "for": "1s"}]}' >s.json
  $ sweep() { raftsim sweep s.json --rules --seeds $1 --node $2 --against ./both.so 2>&1 | pick -o '^(PASSED|FAILED)'; }

To fix the first rule does not make the second new. A new way to break the second does.

  $ sweep 15..17 ./terms.so
  PASSED
  $ sweep 5..5 ./moved.so
  FAILED
  [1]

So does a rise.

  $ rare='s/message->term > raft->term/& \&\& (message->type != APPENDED || raft->config.me > 1)/'
  $ variant hidden "$votes; $rare"
  $ raftsim sweep s.json --rules --seeds 1..12 --node ./terms.so --against ./hidden.so 2>&1 | unwrap | pick -o 'beyond chance|FAILED'
  beyond chance
  FAILED
  [1]

## A waived violation within a window excuses only what was not yet due (all)

  $ build 's/is_majority(raft, copies)/index > 40 || &/'
  $ for key in '"leader_within": "1ms"' '"elections_at_most": 0' '"answered_within": "1ms"' '"leader_within": "1s"' '"commits_at_least": 9000' '"elections_at_least": 9'; do
  >   echo '{"nodes": 3, "duration": "10s", "expect": {"during": [{"until": "9s", '"$key"'}]}}' >s.json
  >   raftsim run s.json --node ./my.so --allow committed_on_quorum | pick -o '^(ALLOWED|FAILED)'
  > done | xargs
  FAILED FAILED FAILED ALLOWED ALLOWED ALLOWED
  $ raftsim run s.json --set expect.leader_within=1ms --node ./my.so --allow committed_on_quorum | pick '^FAILED'
  FAILED: an expectation was missed, and that is not waived (--node ./my.so)
  [1]
  $ raftsim sweep s.json --seeds 1..1 --set expect.leader_within=1ms --node ./my.so --allow committed_on_quorum 2>&1 | pick -o 'seed 1: [^:]*'
  seed 1: /expect/leader_within
  [1]

## A short wait for progress gives a new leader that commits nothing no more time (all)

  $ echo '{"nodes": 3, "duration": "3s", "workload": {"clients": 0}, "expect": {"progress_within": "400ms"},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "1s", "expire_timer": 2}]}' >s.json
  $ build 's/is_majority(raft, copies)/raft->term < 2 \&\& &/'
  $ raftsim run s.json --node ./my.so | pick -o 'violated in step [0-9]+, at [0-9.]* s' | sed 's/step [0-9]*/step N/'
  violated in step N, at 1.400 s
  [1]

## Many seeds, -q and JUnit also name what was not checked

  $ scenario '"faults": [{"when": {"term_reached": 50}, "crash": "leader"}], "expect": {"terms_at_most": 9}' >s.json
  $ raftsim run s.json --portable -q --node builtin --junit r.xml | pick -o 'fault 1|expect.terms_at_most.*: not checked'
  fault 1
  expect.terms_at_most: not checked
  $ raftsim sweep s.json --portable --seeds 1..2 --junit s.xml 2>&1 | pick -o 'fault 1.*, in 2 runs'
  fault 1, in 2 runs
  $ grep -c terms_at_most r.xml s.xml
  r.xml:1
  s.xml:1
  $ raftsim run first-election --seeds 1..2 --no-checks | pick -o 'CHECKS WERE OFF'
  CHECKS WERE OFF
  $ scenario '"faults": [{"at": "500ms", "crash": "a follower"}], "network": {"drop": {"one_of": ["0%", "3%"]}}, "expect": {"despite_faults": true}' >s.json
  $ raftsim sweep s.json --seeds 1..10 2>&1 | pick -o 'despite_faults.* was not checked in [1-9] runs'
  despite_faults (line 1) was not checked in ? runs (glob)

## A test does not pass if no run could check an expectation of --set (all)

  $ build ''
  $ check() { raftsim test --runs required --node ./my.so --set expect.no_leaks=true "$@" 2>err; }
  $ verdict() { unwrap | pick -o 'No run could check /expect/no_leaks|(SHARD )?(PASSED|UNDECIDED)'; }
  $ for shard in 1 2; do check --shard $shard/2 --json $shard.json | verdict; done; raftsim merge 1.json 2.json | verdict
  SHARD PASSED
  SHARD PASSED
  No run could check /expect/no_leaks
  UNDECIDED
  [1]

One run that checks it is enough, and a run on a single node cannot.

  $ check --set expect.no_leaks=false --set expect.despite_faults=true | unwrap | pick -o 'key expect.despite_faults .some runs could not check it|PASSED'
  key expect.despite_faults (some runs could not check it
  PASSED
  $ for setting in /expect/no_leaks=true 'expect={no_leaks:true}'; do
  >   raftsim test --runs 1 -q --node ./my.so --set $setting | pick -o '1 expectation of --set not always checked'
  > done
  1 expectation of --set not always checked
  1 expectation of --set not always checked
  [1]

## A pass behind a known stop says that another one could hide there (all)

  $ build 's/^    raft_timeout(/    if (node->options.n_nodes == 1) sim_adapter_stop(node, "alone");\n&/'
  $ check() { raftsim test --runs required --no-shrink --node ./my.so "$@" 2>err | unwrap; }
  $ check --stop-after 1 | pick -o '(On n|N)ode 1 stopped'
  Node 1 stopped
  [3]
  $ check --baseline b.json --update-baseline | pick -o 'One hang or stop cannot be told from another|PASSED'
  One hang or stop cannot be told from another
  PASSED

## The list of changes is true of a shorter list, and of --set

  $ build ''
  $ scenario '"expect": {"terms_at_most": 9, "during": [{"from": "1ms", "elections_at_most": 0}, {"from": "2ms", "commits_at_least": 1}]},
  >   "other_rafts": {"set": ["expect.during.0=null", "expect.terms_at_most=null"]}' >s.json
  $ raftsim run s.json --node ./my.so --set expect.terms_at_most=8 | pick '_at_(least|most) '
  terms_at_most 8 1 met
  during.0.elections_at_most not checked
  commits_at_least 1 63 met

## A broken rule about availability does not hide one about safety in the same step

A follower that refuses its vote also restarts its timer, and sends entries.

  $ build 's/^    send_to(raft, candidate, reply);/if (!reply.ok \&\& raft->role == FOLLOWER) { reset_election_timer(raft); send_to(raft, candidate, (struct raft_message){.type = APPEND}); }\n&/'
  $ echo '{"duration": "3s", "faults": [{"at": "1s", "isolate": "a follower", "for": "1s"}]}' >s.json
  $ raftsim run s.json --rules --node ./my.so | pick -o '^FAILED: the rule [a-z_]*'
  FAILED: the rule leader_replicates
  [1]
