A baseline accepts the known causes of a test, and no others.

  $ [ "$(uname -m)" = x86_64 ] && [ -z "$(left_out symbols)" ] || exit 80
  $ toy() {
  >   sed -e '1i#include <stdlib.h>' -e "$1" ../tests/nodes/tick_raft.c >toy.c
  >   cc -g -w -shared -fPIC -I../tests/.. -I../tests/nodes ../tests/nodes/tick_node.c toy.c -o toy.so
  > }
  $ check() { raftsim test --node ./toy.so --runs required --no-shrink -q --baseline b.json "$@"; }
  $ last() { pick -o '^(PASSED|FAILED|UNDECIDED)[^(]*[a-z]'; }
  $ edit() { python3 -c "import json; b = json.load(open('$1')); $2; json.dump(b, open('$1', 'w'))"; }
  $ identities() { python3 -c "import json; [print(c['identity'], c.get('ambiguous', False)) for c in json.load(open('b.json'))['causes']]"; }
  $ abort_in() { echo "s/raft->role = TICK_LEADER;/if (raft->term == $1)\nabort();\n&/"; }

`report FINDINGS` writes r.json, a test with 100 runs of churn and these findings. `finding IDENTITY CHECK RUNS [MORE]` makes one.

  $ empty='{"format":"raftsim baseline","version":3,"causes":[],"broken_rules":[],"runs":{}}'
  $ report() {
  >   [ -f r.json ] || raftsim test --node ../build/tests/tick.so --runs 1 --baseline <(echo "$empty") --json r.json -q >out
  >   edit r.json "b['node'] = 'x'; b['floor']['made'] = b['floor']['runs']; b['topics'][0]['runs'] = 100; b['findings'] = [$1]"
  > }
  $ finding() {
  >   echo "dict(identity=dict($1), standing='new', what='${2%.*}', kind='$2', topics=dict(churn=$3), scenario='churn', place=0, seed='1', steps=9, text='x', $4),"
  > }
  $ breach() {
  >   echo "dict(result='deviates', what='expectation', kind='/expect/keeps_rules', rule='$1', identity=dict(rule='$1'), topics=dict(churn=1),
  >     scenario='churn', place=0, seed='1', steps=9, text='x', follow_up=dict(finished=True), $2),"
  > }
  $ judge() { report "$1"; shift; raftsim merge r.json --baseline b.json "$@" | unwrap | pick -o 'It counts as new.*(new defect|kept before, [a-z_]*|[a-z] before|such runs|the baseline\.|with -g)|not seen: [a-z_.]*|(PASSED|FAILED|UNDECIDED)[^(]*[a-z]'; }
  $ vote="rule='one_vote', function='f'" leaders=election_safety.second_leader_in_term
  $ stall="stall='no_leader'" slow=progress.not_recovered_in_time

## A known crash survives moved lines and other seeds, and another one in its function fails (all)

  $ toy "$(abort_in 3)"; check --update-baseline | last; identities
  Wrote b.json with 1 cause, 1 of them new.
  PASSED: 45 runs; 1 known cause ended 42% of the runs
  {'crash': 'crash in lead@toy.c from count_votes@toy.c', 'function': 'lead', 'callers': 'count_votes', 'statement': 'if (raft->term == 3) abort(); from if (n > raft->settings.members / 2) { lead(raft);'} False
  $ toy "1i// moved
  > $(abort_in 3)"; check --runs 55 --start-from 9000 --junit r.xml | last
  PASSED: 55 runs; 1 known cause ended 40% of the runs
  $ pick -A1 'name="known cause' <r.xml | pick -o '<skipped'
  <skipped
  $ toy "$(abort_in 3); $(abort_in 5)"; check --stop-after 1 --json r.json >out
  [3]
  $ edit r.json "[print(f['identity']['statement']) for f in b['findings'] if f['fails']]"
  if (raft->term == 5) abort(); from if (n > raft->settings.members / 2) { lead(raft);

## A violation is known by its rule and function, and another one fails (all)

  $ slow
  $ twice='s/free_to = .*/free_to = true;/; s/yes && raft->voted_for == 0/yes/'
  $ toy "$twice"; check --update-baseline | last; identities
  Wrote b.json with 1 cause, 1 of them new.
  PASSED: 45 runs; 1 known cause ended 26% of the runs
  {'rule': 'one_vote', 'input': 'vote_request', 'function': 'take_ask', 'callers': 'tick_receive'} False
  $ toy "$twice; s/if (n > raft/if (n >= raft/"; check --stop-after 1 --json r.json | last
  FAILED: 1 new cause in 1 run; * topics not reached (glob)
  [1]
  $ edit r.json "[print(f['check'], f['identity']) for f in b['findings'] if f['fails']]"
  election_safety.leader_without_majority {'rule': 'majority_elects', 'input': 'written', 'function': 'lead', 'callers': 'count_votes < campaign < tick_tick'}

## A renamed function is recognised only while its run repeats (all)

  $ slow
  $ twice='s/free_to = .*/free_to = true;/; s/yes && raft->voted_for == 0/yes/'
  $ toy "$twice"; check --update-baseline >out
  Wrote b.json with 1 cause, 1 of them new.
  $ edit b.json "b['causes'][0]['note'] = 'mine'"; cp b.json good.json
  $ toy "$twice; s/take_ask/take_request/g"; check | last
  PASSED: 45 runs; 1 known cause ended 26% of the runs
  $ edit b.json "b['causes'][0]['run']['fingerprint'] = 16 * '1'"; check --stop-after 1 | unwrap | pick -o 'It counts as new.*the baseline|FAILED.* runs?'
  It counts as new: the baseline has such a failure in take_ask < tick_receive, but this one is in take_request < tick_receive. If that code was only renamed or moved, update the baseline
  FAILED: 1 new cause in 1 run
  [1]
  $ cp good.json b.json; check --update-baseline >out; identities; grep -c mine b.json
  Wrote b.json with 1 cause, 0 of them new.
  {'rule': 'one_vote', 'input': 'vote_request', 'function': 'take_request', 'callers': 'tick_receive'} False
  1

A failure that cannot be traced is not accepted.

  $ strip -g toy.so; check --stop-after 1 | unwrap | pick -o 'It counts as new.*to a function'
  It counts as new: the baseline has such a failure in take_request < tick_receive, but this one could not be traced to a function
  [1]

## A run goes on after a known breach, and shows the defect behind it (all)

The first defect answers with a vote that is not stored. The second crashes a node that leads.

  $ slow
  $ unsaved='s/raft->calls.save_vote(raft->user, raft->term, from);//'
  $ toy "$unsaved"; check --update-baseline | last; identities
  Wrote b.json with 1 cause, 1 of them new.
  PASSED: 45 runs; 1 known cause ended 4% of the runs
  {'rule': 'durable_first', 'way': 'vote_response', 'input': 'vote_request', 'function': 'answer', 'callers': 'take_ask < tick_receive'} False
  $ toy "$unsaved; $(abort_in 'raft->term')"; check --runs 1 --json r.json | last
  FAILED: 1 new cause in 1 run; 1 known cause ended 0% of the runs
  [3]
  $ edit r.json "[print(f['check'], f['standing'], f.get('continue_after')) for f in b['findings']]"
  died new ['durable_before_acknowledged.vote_not_durable']
  durable_before_acknowledged.vote_not_durable known None
  $ raftsim replay raftsim-failures/*.json --node ./toy.so >out 2>&1; pick -o 'SIGABRT' <out | uniq
  SIGABRT

Without a baseline, the run ends at the breach, unless it is told to go on.

  $ vote_check=durable_before_acknowledged.vote_not_durable
  $ toy "$unsaved"; echo '{"nodes": 3}' >calm.json
  $ raftsim run calm.json --node ./toy.so | pick -o '^FAILED: [^(]* was violated'
  FAILED: Durable before Acknowledged was violated
  [1]
  $ raftsim run calm.json --node ./toy.so --continue-after $vote_check | pick -o '[0-9] violated|.*went on'
  1 violated
  durable_before_acknowledged.vote_not_durable: failed, and the run went on
  $ refused raftsim run calm.json --continue-after $leaders
  raftsim: --continue-after 'election_safety.second_leader_in_term': not a check that a run can go on after; 'raftsim help schema' lists them under "continue_after"

## A sweep takes a baseline too, also in shards (all)

  $ slow
  $ twice='s/free_to = .*/free_to = true;/; s/yes && raft->voted_for == 0/yes/'
  $ sweep() { raftsim sweep test/churn --portable --node ./toy.so --seeds 1..100 -q --baseline b.json "$@"; }
  $ brief() { pick -o '^(known|BROKEN|UNSAFE).*|.*known causes? ended.*|^[0-9]* of [0-9]* runs'; }
  $ toy "$(abort_in 3)"; sweep --update-baseline | brief; cp b.json whole.json; test ! -e raftsim-failures
  Wrote b.json with 1 cause, 1 of them new.
  known: Node 2 aborts in lead (60 runs)
  PASSED: 100 runs; 1 known cause ended 60% of the runs (--node ./toy.so)
  $ sweep --junit r.xml >out; pick -A1 'name="known cause' <r.xml | pick -o '<skipped'
  <skipped
  $ echo "$empty" >b.json; for i in 1 2; do sweep --shard $i/2 --json $i.json >out || true; done
  $ raftsim merge 2.json 1.json --baseline b.json --update-baseline >out; cmp b.json whole.json
  Wrote b.json with 1 cause, 1 of them new.
  $ refused raftsim merge 1.json 1.json --baseline b.json
  raftsim: 1.json: another report has some of its seeds, so the rates would count them twice; give each seed once
  $ refused sweep --guided
  raftsim: --guided makes rare failures frequent, so their rates cannot be compared; leave it out
  $ toy "$(abort_in 3); $twice"; sweep | brief
  known: Node 2 aborts in lead (38 runs)
  UNSAFE: Node 3 votes a second time in a term (62 runs)
  FAILED: 62 of 100 runs; 1 known cause ended 38% of the runs (--node ./toy.so)
  [1]

One missed expectation does not cover for another.

  $ expects() { echo "{\"nodes\": 3, \"duration\": \"1s\", \"expect\": {$1}}" >s.json; raftsim sweep s.json --seeds 1..2 -q --baseline e.json $2 >out 2>&1; }
  $ expects '"commits_at_least": 99999' --update-baseline; expects '"commits_at_least": 99999'
  $ expects '"commits_at_least": 99999, "snapshots_at_least": 99999'
  [1]

A test's update keeps the sweep's rates.

  $ toy "$(abort_in 3)"; check --update-baseline >out; edit b.json "print(b['runs']['churn.json'], b['runs']['churn'])"
  Wrote b.json with 1 cause, 0 of them new.
  100 4

## Without debug information, a cause is ambiguous (all)

  $ toy 's/if (n > raft/if (n >= raft/'; strip -g toy.so; echo "$empty" >b.json
  $ check --runs 1 --json r.json >out; edit r.json "print(b['findings'][0]['identity'])"
  {'rule': 'majority_elects', 'input': 'written'}

## A statement that is not UTF-8 is recognised again (all)

  $ toy 's|raft->role = TICK_LEADER;|"\xe4", abort();\n&|'; check --update-baseline >out
  Wrote b.json with 1 cause, 1 of them new.
  [1]
  $ check --update-baseline >out
  Wrote b.json with 1 cause, 0 of them new.
  [1]

## Shards give the same baseline as one test (all)

  $ toy "$(abort_in 3)"; check --update-baseline >out; cp b.json whole.json
  Wrote b.json with 1 cause, 1 of them new.
  $ for i in 1 2; do check --shard $i/2 --json $i.json >out; done; rm b.json
  $ raftsim merge 1.json --baseline b.json --update-baseline >out
  raftsim: b.json was not updated, because runs are missing
  [3]
  $ raftsim merge 2.json 1.json --baseline b.json --update-baseline | last; cmp b.json whole.json
  Wrote b.json with 1 cause, 1 of them new.
  PASSED: 45 runs; 1 known cause ended 42% of the runs
  $ refused raftsim merge 1.json 2.json
  raftsim: the shards had --baseline, so give it here too
  $ refused check --shard 1/2 --update-baseline
  raftsim: a shard cannot update the baseline; give --update-baseline to 'raftsim merge'

## An exception of a program keeps its identity when lines move (all)

  $ raftsim help example-node >my_node.py
  $ raftsim help example | sed 's/def campaign.*/&\n        assert self.term < 0/' >my_raft.py
  $ echo "$empty" >b.json
  $ identity() { check --node my_node.py --runs 1 --json r.json >out; edit r.json "print(b['findings'][0]['identity'])"; }
  $ identity | tee first
  {'crash': 'contract.program_crashed: AssertionError in my_raft.py', 'function': 'campaign', 'callers': 'keep_time', 'statement': 'assert self.term < 0'}
  $ sed -i '1i# moved' my_raft.py; identity | cmp - first

## A known cause fails if its rate rises beyond chance, unless a fix explains that (all)

  $ judge "$(finding "$stall" $slow 5) $(finding "$vote" $leaders 40)" --update-baseline; identities
  Wrote b.json with 2 causes, 2 of them new.
  PASSED: 100 runs; 2 known causes ended 45% of the runs; * topics not reached (glob)
  {'stall': 'no_leader'} True
  {'rule': 'one_vote', 'function': 'f'} False
  $ judge "$(finding "$stall" $slow 12) $(finding "$vote" $leaders 40)"
  PASSED: 100 runs; 2 known causes ended 52% of the runs; * topics not reached (glob)
  $ judge "$(finding "$stall" $slow 40) $(finding "$vote" $leaders 40)"
  It counts as new: it fails progress.not_recovered_in_time in 40 of 100 runs, against 5 of 100 before. That is beyond chance, so some of these runs may have a new defect
  FAILED: 1 new cause in 100 runs; 1 known cause ended 40% of the runs
  [1]
  $ judge "$(finding "$stall" $slow 12)"
  not seen: election_safety.second_leader_in_term
  PASSED: 100 runs; 1 known cause ended 12% of the runs; * topics not reached (glob)
  $ judge "$(finding "$stall" $slow 60)"
  It counts as new: it fails progress.not_recovered_in_time in 60 of 100 runs, against 5 of 100 before. That is beyond chance, so some of these runs may have a new defect
  not seen: election_safety.second_leader_in_term
  FAILED: 1 new cause in 100 runs; * topics not reached (glob)
  [1]
  $ judge "$(finding "$vote" $leaders 45)"
  PASSED: 100 runs; 1 known cause ended 45% of the runs; * topics not reached (glob)
  $ judge "$(finding "$stall" $slow '5, swarms=1') $(finding "$vote" $leaders 40)"
  It counts as new: its entry is ambiguous, and the baseline has no run of this topic or scenario. Update the baseline with such runs
  FAILED: 1 new cause in 100 runs; 1 known cause ended 40% of the runs
  [1]

## A cause that is gone does not excuse every rise (all)

A breach without harm has ended no run. A cause that ends every run may be the reason why the other is not seen.

  $ judge "$(finding "$stall" $slow 5) $(finding "$vote" $leaders 90)" --update-baseline >out
  Wrote b.json with 2 causes, 2 of them new.
  $ judge "$(finding "$stall" $slow 100)" | last
  FAILED: 1 new cause in 100 runs; * topics not reached (glob)
  [1]
  $ edit b.json "b['causes'][1]['checks'] = dict(one_vote=dict(churn=90))"
  $ judge "$(finding "$stall" $slow 80)" | last
  FAILED: 1 new cause in 100 runs; * topics not reached (glob)
  [1]

## A known breach is no cover for another check, rule or function (all)

  $ judge "$(finding "$vote" $leaders 9)" --update-baseline
  Wrote b.json with 1 cause, 1 of them new.
  PASSED: 100 runs; 1 known cause ended 9% of the runs; * topics not reached (glob)
  $ judge "$(finding "$vote" leader_append_only.log_overwritten 1)"
  It counts as new: the baseline has its cause, but that did not fail leader_append_only.log_overwritten before
  FAILED: 1 new cause in 100 runs; * topics not reached (glob)
  [1]
  $ judge "$(finding "$vote" $leaders 10) $(breach durable_first "by_name=True, broken_rules=['durable_first']")"
  It counts as new: its runs break a rule that was kept before, durable_first
  FAILED: 1 new cause in 100 runs; 1 known cause ended 10% of the runs
  [1]

In a report of release 1.3.0, a finding also stands for the other rules that its runs break.

  $ edit r.json "del b['single_failures']"
  $ judge "$(finding "$vote" $leaders 9) $(finding "$vote" $leaders 1 "broken_rules=['durable_first']")"
  It counts as new: its runs break a rule that was kept before, durable_first
  FAILED: 1 new cause in 100 runs; 1 known cause ended 9% of the runs
  [1]
  $ judge "$(finding "$vote" $leaders 9 "broken_rules=['durable_first']") $(finding "rule='durable_first'" $slow 1)"
  It counts as new: its runs break a rule that was kept before, durable_first
  FAILED: 2 new causes in 100 runs; * topics not reached (glob)
  [1]
  $ judge "$(finding "$vote" $leaders 9) $(finding "rule='one_vote', function='g'" $leaders 1)"
  It counts as new: the baseline has such a failure in f, but this one is in g. If that code was only renamed or moved, update the baseline.
  FAILED: 1 new cause in 100 runs; 1 known cause ended 9% of the runs
  [1]
  $ edit b.json "b['causes'][0]['checks'] = dict(one_vote={})"; judge "$(finding "$vote" $leaders 1)"
  It counts as new: the baseline has its cause, but that did not fail election_safety.second_leader_in_term before
  FAILED: 1 new cause in 100 runs; * topics not reached (glob)
  [1]

## A run that only resembles a known cause is not accepted (all)

  $ rejected="$stall, exchange='vote_request rejected'" unanswered="$stall, exchange='vote_request unanswered'"
  $ crash() { echo "crash='$1', function='f', statement='$2'"; }
  $ old="$(finding "$rejected" $slow 2) $(finding "$vote" $leaders 2 "broken_rules=['higher_term_wins']") $(finding "$(crash a 'panic(err)')" died 2)"
  $ judge "$old" --update-baseline >out
  Wrote b.json with 3 causes, 3 of them new.
  $ beside() { judge "$old $(finding "$@")" | cut -d';' -f1; }
  $ beside "$unanswered" $slow 1
  FAILED: 1 new cause in 100 runs
  [1]
  $ beside "check='$leaders'" $leaders 1
  FAILED: 1 new cause in 100 runs
  [1]
  $ beside "rule='higher_term_wins'" $leaders 1
  FAILED: 1 new cause in 100 runs
  [1]
  $ judge "$old $(finding "rule='higher_term_wins'" $leaders 1) $(breach higher_term_wins)" | cut -d';' -f1 | last
  FAILED: 1 new cause in 100 runs
  [1]
  $ beside "$(crash b 'panic(err)')" died 1
  FAILED: 1 new cause in 100 runs
  [3]

Another kind of stall, check, rule, function or statement fails at once.

  $ beside "stall='no_commit'" $slow 1
  FAILED: 1 new cause in 100 runs
  [1]
  $ beside "check='log_matching.different_entry'" log_matching.different_entry 1
  FAILED: 1 new cause in 100 runs
  [1]
  $ beside "rule='majority_elects'" $leaders 1
  FAILED: 1 new cause in 100 runs
  [1]
  $ beside "rule='higher_term_wins', function='g'" $leaders 1
  FAILED: 1 new cause in 100 runs
  [1]
  $ beside "$(crash a 'panic(other)')" died 1
  FAILED: 1 new cause in 100 runs
  [3]

So does the harm of an attack.

  $ judge "$old $(finding "check='$leaders'" $leaders 1 | sed "s/dict(churn=1)/{'follow-up': 1}/")" | cut -d';' -f1
  FAILED: 1 new cause in 100 runs
  [1]

## Entries of format 1 accept their causes, and an update migrates them with their notes (all)

  $ risk=durable_before_acknowledged.vote_not_durable early="rule='durable_first', function='f'"
  $ crash() { echo "crash='a', function='f', statement='$1'"; }
  $ judge "$(finding "$vote" $leaders 9) $(finding "$stall" $slow 1) $(finding "$early" $risk 1)
  >   $(finding "$(crash 'assert(x); // why')" died 1) $(finding "crash='hang in f', function='f'" died 1)" --update-baseline >out
  Wrote b.json with 5 causes, 5 of them new.
  $ edit b.json "b['version'] = 1; del b['scenarios']; [c.update(note='on ' + c['headline']) for c in b['causes']]"
  $ now="$(finding "$vote, input='timer', callers='g'" $leaders 5) $(finding "$vote, way='w'" log_matching.different_entry 2)
  >   $(finding "$(crash 'assert(x);'), callers='g'" died 1) $(finding "crash='hang'" died 1)"
  $ judge "$now $(finding "$stall, exchange='x'" $slow 1)"
  UNDECIDED: 100 runs; 3 known causes ended 9% of the runs; * (glob)
  [1]
  $ judge "$now $(finding "$stall, exchange='x'" $slow 2)"
  UNDECIDED: 100 runs; 3 known causes ended 9% of the runs; * (glob)
  [1]
  $ judge "$now $(finding "$early" $leaders 1)"
  It counts as new: the baseline has its cause, but that did not fail election_safety.second_leader_in_term before. Repeat: raftsim run test/churn --seed 1 --node x --portable The baseline has entries of format 1, which can hide a new defect
  FAILED: 1 new cause in 100 runs; 3 known causes ended 9% of the runs
  [1]
  $ judge "$now $(finding "check='$leaders'" $leaders 1)"
  UNDECIDED: 100 runs; 3 known causes ended 9% of the runs; * (glob)
  [1]
  $ judge "$now" --update-baseline
  Wrote b.json with 6 causes, 0 of them new.
  PASSED: 100 runs; 3 known causes ended 9% of the runs; * topics not reached (glob)
  $ edit b.json "print(b['version']); [print(c['identity'], c.get('format_1', ''), c['note']) for c in b['causes']]"
  4
  {'stall': 'no_leader'} True on progress.not_recovered_in_time
  {'rule': 'durable_first', 'function': 'f'} True on durable_before_acknowledged.vote_not_durable
  {'rule': 'one_vote', 'input': 'timer', 'function': 'f', 'callers': 'g'}  on election_safety.second_leader_in_term
  {'rule': 'one_vote', 'way': 'w', 'function': 'f'}  on election_safety.second_leader_in_term
  {'crash': 'a', 'function': 'f', 'callers': 'g', 'statement': 'assert(x);'}  on died
  {'crash': 'hang'}  on died
  $ judge "$now $(finding "rule='one_vote', function='e', callers='h'" $leaders 1)"
  It counts as new: the baseline has such a failure in f < g, but this one is in e < h. If that code was only renamed or moved, update the baseline.
  FAILED: 1 new cause in 100 runs; 3 known causes ended 9% of the runs
  [1]

An entry stays as long as it has runs of a topic that the update has not made.

  $ edit b.json "b['runs']['swarms'] = 9; b['causes'][1]['checks']['$risk']['swarms'] = 1"
  $ judge "$(finding "$early, callers='g'" $risk 1)" --update-baseline >out
  Wrote b.json with 7 causes, 0 of them new.
  $ judge "$(finding "$early, callers='h'" $risk 1)"
  PASSED: 100 runs; 1 known cause ended 1% of the runs; * topics not reached (glob)

## A failure that no entry of format 1 names is undecided (all)

  $ logs=log_matching.different_entry other="rule='conflict_is_deleted', function='g'"
  $ judge "$(finding "$vote" $logs 30) $(finding "$vote" $leaders 1)" --update-baseline &>out
  $ edit b.json "b['version'] = 1"
  $ judge "$(finding "$other" $logs 30)" | pick -o '^[A-Z]{6,}'
  UNDECIDED
  [1]
  $ judge "$(finding "$other" $leaders 1)" | pick -o '^[A-Z]{6,}'
  UNDECIDED
  [1]

An update keeps the entries whose runs it has not counted anew.

  $ edit b.json "b['version'] = 3; b['causes'][0]['format_1'] = True"
  $ judge "$(finding "$other" $leaders 1)" | pick -o '^[A-Z]{6,}'
  UNDECIDED
  [1]

After a whole update, it is new.

  $ judge "$(finding "$vote" $logs 30)" --update-baseline &>out
  $ judge "$(finding "$other" $leaders 1)" | pick -o '^[A-Z]{6,}'
  FAILED
  [1]

## An entry of format 1 accepts only its own statement (all)

  $ crash() { finding "crash='crash in f', function='f', statement='$1'" died.x 1 "what='died', kind='killed by SIGSEGV'," | sed "s/what='died', kind='died.x', //"; }
  $ judge "$(crash 'next->term = 0;')" --update-baseline &>out; edit b.json "b['version'] = 1"
  $ for statement in 'next->term = 0;' 'peer->next->term = 0;'; do judge "$(crash "$statement")" | pick -o '^[A-Z]{6,}'; done
  PASSED
  UNDECIDED
  [1]

## A test leaves out the scenarios that are newer than its baseline, until an update (all)

  $ slow
  $ toy "$(abort_in 3)"; check --update-baseline &>out
  $ omitted() { raftsim test --node ./toy.so --runs required --no-shrink --baseline b.json &>out; pick -o '[0-9]+ scenarios? that (is|are) newer than the baseline|PASSED' <<<"$(unwrap <out)" | xargs; }
  $ edit b.json "print('test/quiet' in b['scenarios'], 'swarm' in b['scenarios']); b['scenarios'].remove('test/disks')"
  True True
  $ omitted
  1 scenario that is newer than the baseline PASSED
  $ raftsim sweep test/churn --seeds 1..2 --portable --node ./toy.so --baseline b.json --update-baseline &>out; omitted
  1 scenario that is newer than the baseline PASSED
  $ edit b.json "b['version'] = 1; del b['scenarios']"; omitted
  * that * newer than the baseline PASSED (glob)
  $ edit b.json "b['version'] = 2"; omitted
  * that * newer than the baseline PASSED (glob)
  $ edit b.json "b['version'] = 1"; check --update-baseline &>out; omitted
  PASSED

## Updates at the same time lose no cause (all)

  $ for i in 1 2 3 4 5 6 7 8; do report "$(finding "rule='one_vote', function='f$i'" $leaders 1)"; cp r.json $i.json; done
  $ for i in 1 2 3 4 5 6 7 8; do raftsim merge $i.json --baseline b.json --update-baseline >out 2>&1 & done; wait
  $ grep -c headline b.json
  8

## Only an entry that should have occurred is named as not seen (all)

  $ judge "$(finding "$stall" $slow 2) $(finding "$vote" $leaders 20)" --update-baseline >out
  Wrote b.json with 2 causes, 2 of them new.
  $ judge ""
  not seen: election_safety.second_leader_in_term
  PASSED: 100 runs; * topics not reached (glob)

## A baseline of format 3 accepts the rules that it lists, until an update gives them entries (all)

  $ in_place() { breach one_vote "standing='new', broken_rules=['one_vote']" | sed "s/identity=dict(/&function='$1', /"; }
  $ echo "$empty" >b.json; edit b.json "b['broken_rules'] = ['one_vote', 'durable_first']"
  $ judge "$(breach one_vote "broken_rules=['one_vote']")" | cut -d';' -f1
  PASSED: 100 runs
  $ judge "$(breach own_term_commits "broken_rules=['own_term_commits']")" | last | cut -d';' -f1
  FAILED: 1 new cause in 100 runs
  [1]
  $ judge "$(in_place f)" --update-baseline >out; edit b.json "print(b['version'], b['rules_by_name'])"
  Wrote b.json with 1 cause, 1 of them new.
  4 ['durable_first']
  $ judge "$(in_place g)" | last | cut -d';' -f1
  FAILED: 1 new cause in 100 runs
  [1]

## Entries of format 3 for one statement become one, with all notes and runs (all)

  $ judge "$(finding "$vote, input='timer'" $leaders 9)" --update-baseline &>out
  $ edit b.json "b['version'] = 3; first = b['causes'][0]; first['note'] = 'One.'
  > b['causes'].append(dict(first, note='Two.', identity=dict($vote, input='start', callers='g')))"
  $ raftsim sweep leader-crash --seeds 1..1 --node builtin --baseline b.json --update-baseline &>out
  $ edit b.json "[print(c['note'], *c['checks'].values()) for c in b['causes']]"
  One. Two. {'churn': 18}

## A harmless breach can be known too (all)

  $ slow
  $ toy 's/index > raft->committed && term_at(raft, index) == raft->term;/index > raft->committed;/'
  $ check --update-baseline | last; identities
  Wrote b.json with 1 cause, 1 of them new.
  PASSED: 45 runs; 1 known cause ended 2% of the runs
  {'rule': 'own_term_commits', 'input': 'append_response', 'function': 'commit', 'callers': 'advance < take_answer < tick_receive'} False
  $ edit b.json "print('own_term_commits' in b['causes'][0]['checks'])"
  True

## An update keeps entries and notes (all)

  $ judge "$(finding "$vote" $leaders 9)" --update-baseline >out
  Wrote b.json with 1 cause, 1 of them new.
  $ edit b.json "b['causes'][0]['note'] = 'See <7>,\n\u00e4'"
  $ judge "$(finding "$stall" $slow 100)" --update-baseline --junit r.xml; sed '/^    "\(swarm\|test\/\)/d' b.json
  Wrote b.json with 2 causes, 1 of them new.
  UNDECIDED: 100 runs; 1 known cause ended 100% of the runs; * topics not reached (glob)
  {
    "format": "raftsim baseline",
    "version": 4,
    "causes": [
      {
        "headline": "progress.not_recovered_in_time",
        "note": "",
        "identity": {"stall": "no_leader"},
        "ambiguous": true,
        "repeat": "raftsim run test/churn --seed 1 --node x --portable",
        "checks": {"progress.not_recovered_in_time": {"churn": 100}}
      },
      {
        "headline": "election_safety.second_leader_in_term",
        "note": "See <7>,\\u000a\xc3\xa4", (esc)
        "identity": {"rule": "one_vote", "function": "f"},
        "repeat": "raftsim run test/churn --seed 1 --node x --portable",
        "checks": {"election_safety.second_leader_in_term": {}}
      }
    ],
    "broken_rules": [],
    "runs": {"churn": 100},
    "scenarios": [
    ]
  }
  $ pick -o 'skipped message="each run[^"]*' <r.xml
  skipped message="each run ended at a known or waived cause

## An update keeps what was written during its test (all)

`merge` reads the baseline before its second report, for which it has to wait here.

  $ judge "$(finding "$vote" $leaders 9)" --update-baseline >out
  Wrote b.json with 1 cause, 1 of them new.
  $ toy "$(abort_in 'raft->term')"; for i in 1 2; do check --shard $i/2 --json $i.json >out || true; done
  $ mkfifo late
  $ meanwhile() {
  >   { edit b.json "$1"; cat 2.json; } >late &
  >   raftsim merge 1.json late --baseline b.json --update-baseline >out
  > }
  $ meanwhile "b['causes'][0]['note'] = 'mine'"; grep -c mine b.json
  Wrote b.json with 2 causes, 1 of them new.
  1
  $ meanwhile "b['version'] = 5"
  raftsim: b.json: /version: this raftsim reads only versions 1 to 4
  [2]

## The file fits its schema (all)

  $ python=$(python_with jsonschema) || exit 80
  $ judge "$(finding "$stall" $slow 5) $(finding "$vote" $leaders 9)" --update-baseline >out
  Wrote b.json with 2 causes, 2 of them new.
  $ "$python" -W ignore -m jsonschema -i b.json ../tests/../tools/ci/baseline.schema.json

## A damaged baseline is refused, and is not overwritten (all)

  $ judge "$(finding "$vote" $leaders 9)" --update-baseline >out; mv b.json good.json
  Wrote b.json with 1 cause, 1 of them new.
  $ update() { cp b.json before; refused raftsim test --runs 1 --baseline b.json --update-baseline; cmp b.json before; }
  $ damage() { cp good.json b.json; edit b.json "c = b['causes'][0]; $1"; update; }
  $ refused raftsim test --baseline b.json
  raftsim: b.json: no such baseline; create it with --update-baseline
  $ refused raftsim test --update-baseline
  raftsim: name the baseline's file with --baseline FILE
  $ head -n 5 good.json >b.json; update
  b.json:6:1: the file ends here, where JSON expects a key in quotation marks
  $ cp r.json b.json; update
  raftsim: b.json: not a baseline, because its "format" is not "raftsim baseline"
  $ damage "b['version'] = 5"
  raftsim: b.json: /version: this raftsim reads only versions 1 to 4
  $ damage "c['owner'] = 'me'"
  raftsim: b.json: /causes/0/owner: unknown or repeated key; put your own text in a cause's "note"
  $ damage "c['note'] = 7"
  raftsim: b.json: /causes/0/note: expected a string
  $ damage "c['identity']['line'] = '7'"
  raftsim: b.json: /causes/0/identity: not an identity that raftsim wrote; restore it, or remove the cause
  $ damage "b['causes'] += [c]"
  raftsim: b.json: /causes/1/identity: an earlier cause has it too; remove one of them
  $ damage "b['causes'] += [[1]]"
  raftsim: b.json: /causes/1/headline: expected a string
  $ damage "b['runs']['churn'] = 8"
  raftsim: b.json: /causes/0/checks/election_safety.second_leader_in_term/churn: more runs than the topic has in /runs
  $ damage "b['runs']['churn'] = -1"
  raftsim: b.json: /runs/churn: expected a number of runs
  $ refused raftsim test --runs 1 --baseline good.json --json good.json
  raftsim: --json good.json would overwrite a file that is not a report of 'raftsim test'; choose another name, or remove the file first
