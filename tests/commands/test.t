raftsim test: the plan, its verdicts, their evidence and their reports.

  $ variants=../build/tests/variants tick=../build/tests/tick.so
  $ follower='sh ../tests/nodes/follower.sh'
  $ [ -d $variants ] || exit 80
  $ python=$(python3 -c 'import sys; print(sys.executable)')
  $ check() { raftsim test -qv "$@" 2>&1 | sed -E 's/; [0-9]* topics* not reached//; s/ \((--node|raftsim.s built-in) .*\)$//'; }

`toy SCRIPT` builds the toy Raft, changed by sed, as toy.so.

  $ toy() {
  >   sed "$1" ../tests/nodes/tick_raft.c >toy.c
  >   cc -shared -fPIC -O1 -I../tests/.. -I../tests/nodes ../tests/nodes/tick_node.c toy.c -o toy.so
  > }

The lines of causes, without the numbers that depend on the swarms.

  $ causes() { pick '^\[[0-9]+\] [A-Za-z]+[: ]|^(PASSED|FAILED|UNDECIDED)' | sed 's/, in [0-9]* runs*//'; }

## The library passes every topic, and nothing is left behind (all)

  $ raftsim test -qv --runs 140 >out
  $ sed -n '/^churn/,/^$/p' out | awk 'NF > 0 { print $2 }' | uniq
  passed
  $ pick -o '^(churn|snapshots|members|composed|quiet|swarms) passed' <out
  churn passed
  snapshots passed
  members passed
  composed passed
  quiet passed
  swarms passed
  $ tail -n 1 out; rm out
  PASSED: 140 runs (raftsim's built-in Raft)
  $ ls

## The scenarios have the sizes that the manual's table gives them (all)

If the table gives no size, the manual says that the first seeds mostly have 3, 4 and 5 nodes. This prints the exceptions.

  $ raftsim help --table test floor | pick -o '`[a-z0-9-]+`[^`|]*' | tr -d '`,' >rows
  $ while read -r name notes; do
  >   case $notes in
  >   *' or more)'* | *'(on 3 to 5 '*) continue ;;
  >   *'(on '*) wanted=${notes#*'(on '} wanted=${wanted%% *} ;;
  >   *) wanted='3 4 5' ;;
  >   esac
  >   sizes=$(raftsim run "test/$name" --seeds 1..3 --json | members nodes | cut -d : -f 2 | uniq | xargs)
  >   [ "$sizes" = "$wanted" ] || echo "$name: $sizes"
  > done <rows
  recoveries: 5 3
  unsynced: 3 1 5
  acknowledged-unsynced: 3 1 5

## Every part of the test's scenarios acts (all)

No call of the built-in Raft can fail, so the scenarios with such faults get another library.

  $ slow; cc -shared -fPIC -O1 -I"$(raftsim --includedir)" ../tests/nodes/careful/*.c -o careful.so
  $ raftsim run $(grep -L fail_calls ../scenarios/test/*.json) ../scenarios/test/attacks --seeds 1..15 --strict -q | tail -n 1
  * runs as expected (*) (glob)
  $ raftsim run $(grep -l fail_calls ../scenarios/test/*.json) --node ./careful.so --portable --seeds 1..15 --strict -q | tail -n 1
  * runs as expected (*) (glob)

## The manual counts the runs of the floor

  $ for node in $tick builtin; do raftsim test --node $node --runs 1 --json - 2>/dev/null | pick -o '"floor":\{[^}]*'; done
  "floor":{"runs":45,"made":1
  "floor":{"runs":108,"made":1
  [1]
  $ unwrap <../tools/manual/test-plan.md | pick -o 'That is [0-9]+ runs for a Raft without features, and [0-9]+'
  That is 45 runs for a Raft without features, and 108

## A budget that ends before the floor is no pass, and its advice works (all)

  $ check --node $tick --runs 44 --junit junit.xml >out
  [1]
  $ tail -n 3 out | unwrap; pick -o '<failure type="[a-z]+" message="A pass needs' <junit.xml
  A pass needs 45 runs, but the budget ended after 44. Leave out --time, and give --runs 45 or more, or neither option. UNDECIDED: 44 runs
  <failure type="undecided" message="A pass needs
  $ check --node $tick $(unwrap <out | pick -o -e '--runs [0-9]+') | tail -n 1
  PASSED: 45 runs

## --runs required makes no run beyond those that a pass needs

  $ for i in 45 46; do check --node $tick --runs required --shard $i/46 | tail -n 1; done
  SHARD PASSED: 1 run
  UNDECIDED: 0 runs
  [1]

## --runs required passes, and is the same as its number (all)

  $ raftsim test -q --node $tick --runs required --json required.json
  PASSED: 45 runs (--node ../build/tests/tick.so)
  $ raftsim test -q --node $tick --runs required --shard 1/2 --json 1.json
  SHARD PASSED: 23 runs (--node ../build/tests/tick.so)
  $ raftsim test -q --node $tick --runs 45 --shard 2/2 --json 2.json >/dev/null
  $ raftsim merge 1.json 2.json --json all.json >/dev/null; cmp all.json required.json

## The floor has only the sizes of cluster that a program supports (all)

  $ sed 's/"stays_alive": True/&, "min_nodes": 3, "max_nodes": 3/' ../tools/nodes/template.py >three.py
  $ check --node "$python three.py" --runs 1 --json three.json | pick -o '^single-node.*|A pass needs [0-9]+ runs'
  single-node not tested the node does not run in a cluster of that size
  A pass needs 40 runs
  [1]
  $ members second-vote swarm-joiners <three.json
  "second-vote":"cluster_size"
  "swarm-joiners":"cluster_size"

## The first and the last line name the implementation (all)

  $ raftsim test -qv --node $tick --runs 58 --set network.duplicate=1% --junit junit.xml | pick 'tick.so|--set'
  raftsim test (--node ../build/tests/tick.so)
  All scenarios were changed by --set network.duplicate=1%
  PASSED: 58 runs (--node ../build/tests/tick.so)
  $ pick -o '<property name="[a-z]*" value="[^"]*"' <junit.xml
  <property name="implementation" value="--node ../build/tests/tick.so"

## Runs in which no fault could stay are counted, and --set may name nodes (all)

  $ check --node $tick --runs 44 --set network.drop=1% --set 'disk.by_node=[{nodes:3,fsync:1ms}]' --json 1.json | pick '^minority-down|^UNDECIDED'
  minority-down not tested no fault could stay in any of its 4 runs
  UNDECIDED: 44 runs; fault tolerance was not tested
  [1]
  $ raftsim merge -v 1.json | pick '^minority-down'
  minority-down not tested no fault could stay in any of its 4 runs
  [1]
  $ for i in 1 2; do check --node $tick --runs 44 --set network.drop=1% --set 'disk.by_node=[{nodes:3,fsync:1ms}]' --shard $i/2 --json part$i >/dev/null; done
  $ raftsim merge part1 part2 --json both >/dev/null; cmp both 1.json

## What a node lacks takes one line, and is no failure (all)

  $ check --node $tick --runs 66 >out; sed -n '/^determinism/,/^$/p' out | squeeze
  determinism passed 1 run
  healthy passed 1 run
  single-node passed 1 run
  size passed 3 runs
  composed passed 4 runs
  quiet passed 9 runs
  single-faults passed 1 run
  slow-links passed 1 run
  swarms passed 21 runs
  
  $ unwrap <out | pick -o 'The node does not declare [^.]*|Not tested: [^.]*|[0-9]+ of [0-9]+ rules are off|PASSED.*'
  The node does not declare snapshots, members, witnesses, transfer, reads, sessions, pre_vote, check_quorum, leases, priorities, joint, back_pressure, failed_allocations
  Not tested: its reads, its answers to clients and its state machine
  * of * rules are off (glob)
  PASSED: 66 runs

## Rafts of another make pass (all)

  $ for right in late-acknowledgement role-not-shown; do
  >   check --node $variants/$right.so --runs 60 --no-shrink | tail -n 1
  > done
  PASSED: 60 runs
  PASSED: 60 runs

## A feature that does not work counts against its own topic (all)

This Raft declares transfers, and refuses each.

  $ sed -e 's/\.assumes = /.features = SIM_FEATURE_TRANSFER, &/; /case SIM_INPUT_TRANSFER:/d' \
  >   -e 's/case SIM_INPUT_PROPOSAL:/case SIM_INPUT_TRANSFER: sim_answers_reject(\&self->answers, input->transfer.tag, SIM_LATER, 0); break; &/' \
  >   ../tests/nodes/tick_node.c >node.c
  $ cc -shared -fPIC -O1 -I../tests/.. -I../tests/nodes node.c ../tests/nodes/tick_raft.c -o no-transfer.so
  $ check --node ./no-transfer.so --runs 30 --no-shrink | pick -o '^\[[^,]*|^(elections|transfers) [A-Za-z]+'
  [1] STALLS: progress.transfer_does_not_work
  elections passed
  transfers STALLS
  [1]

## Rules that only a run shows to be off are named too (all)

  $ n_off() { check --node "$python ../tests/nodes/complete.py $1" --runs 1 | unwrap | sed -En 's/.* ([0-9]+) of [0-9]+ rules are off.*/\1/p'; }
  $ [ "$(n_off opaque)" -gt "$(n_off)" ]

## What a node hides is named (all)

  $ check --node $variants/vote-not-saved-and-mute.so --runs 1 | unwrap | pick -o 'Not checked[^:]*:[-A-Za-z, ]*'
  Not checked with this node ('raftsim run' says why): Election Safety, Leader Append-Only, Leader Completeness, One Vote per Term, Monotonic Term, Monotonic Commit Index, Durable before Acknowledged, Configuration Matches Log
  [1]

## An unsafe Raft has a cause with files, and commands that work (all)

  $ check --node $variants/logged-twice.so --runs 8 >out
  [1]
  $ pick '^\[|^(saved|shrunk|explain|view|churn|FAILED)' <out
  [1] UNSAFE: exactly_once.logged_without_request, in 8 runs
  saved raftsim-failures/churn-1.json
  shrunk raftsim-failures/shrunk/churn-1.json
  explain raftsim explain raftsim-failures/churn-1.json --node ../build/tests/variants/logged-twice.so
  view raftsim view raftsim-failures/churn-1.json --node ../build/tests/variants/logged-twice.so
  churn UNSAFE * runs: * with [1] (glob)
  FAILED: 1 cause in 8 runs
  $ eval "$(sed -n 's/^ *explain  //p' out)" | pick 'The rule$'
  The rule
  $ pick '^To check' <out
  To check a fix: raftsim replay raftsim-failures --node ../build/tests/variants/logged-twice.so
  $ eval "$(sed -n 's/^To check a fix: //p' out)" | pick '^STILL'
  STILL FAILING in the same way (--node ../build/tests/variants/logged-twice.so)
  [1]

## A failure that is not smaller is not called shrunk (all)

  $ check --node $variants/logged-twice.so --runs 1 --json r.json >/dev/null
  [1]
  $ members out_of_time <r.json
  "out_of_time":false
  $ late='s/"shrinking":{[^}]*}/"shrinking":{"steps_before":362,"steps":362,"out_of_time":true}/'
  $ sed "$late"'; s/"shrunk":"[^"]*",//' r.json >late.json
  $ raftsim merge -v late.json | pick '^(shrunk|size|shrink)'
  size 362 steps; shrinking was cut short
  shrink raftsim shrink raftsim-failures/churn-1.json --node ../build/tests/variants/logged-twice.so
  size not tested the test ended before any of its runs did
  [1]

## A stall is traced to its rule without shrinking (all)

  $ slow
  $ check --node $variants/leader-ignores-higher-terms.so --runs 150 --no-shrink >out
  [1]
  $ causes <out; pick -o '^With the same cause: .*|^The rule [a-z_]*' <out
  [1] STALLS: progress.minority_not_tolerated
  FAILED: 1 cause in 150 runs
  The rule higher_term_wins
  With the same cause: progress.not_recovered_in_time, higher_term_wins

## Stalls of different kinds are different causes (all)

The report's stall is repeated without its explanation, once as it is and once as another kind.

  $ check --node $variants/leader-ignores-higher-terms.so --runs 150 --no-shrink --stop-after 1 --allow higher_term_wins --json one.json |
  >     pick '^The majority'
  The majority stalls while a minority is faulty
  [1]
  $ $python -c 'import json; report = json.load(open("one.json")); stall = report["findings"][0]
  > del stall["rule"], stall["diagnosis"]
  > del stall["identity"]
  > report["findings"] = [stall, stall, dict(stall, stall="no_leader", headline="No leader was elected in time")]
  > print(json.dumps(report, separators=",:"))' >both.json
  $ raftsim merge -v both.json | pick -o '^\[.\] STALLS.*'
  [1] STALLS: progress.minority_not_tolerated, in 2 runs
  [2] STALLS: progress.minority_not_tolerated, in 1 run
  [1]

## Checks that fail for the same broken rule are one cause (all)

This one votes for any log.

  $ toy 's/free_to && recent;/free_to; (void)recent;/'
  $ check --node ./toy.so --runs 12 | pick -o '^\[[^,]*|^With the same cause: [a-z_.]*|^The rule [a-z_]*|^FAILED: 1 cause'
  [1] UNSAFE: leader_completeness.new_leader_lacks_entry
  The rule vote_for_newer_log
  With the same cause: vote_for_newer_log
  FAILED: 1 cause
  [1]

## A broken rule that attacks do not turn into harm is a deviation, and fails (all)

This one saves no vote while it is the only voter.

  $ alone() { check --node $variants/alone-without-a-vote.so --runs 58 --no-shrink "$@"; }
  $ alone >out; causes <out; unwrap <out | pick -o 'This was followed up with [^.]*'
  [1] DEVIATES from the paper: majority_elects
  FAILED: 1 cause in 58 runs
  This was followed up with 4 attacks, and none of them violated safety

## A broken rule is followed up before the floor goes on (all)

  $ toy 's/index > raft->committed && term_at(raft, index) == raft->term;/index > raft->committed;/'
  $ check --node ./toy.so --runs 100 --stop-after 1 --no-shrink | pick -o '^follow-up [A-Z]*|^FAILED: 1 cause in . runs?'
  follow-up UNSAFE
  FAILED: 1 cause in 1 run
  [1]

## With a budget of time, scenarios that only repeat a known failure get no more runs (all)

  $ check --node $variants/logged-twice.so --time 1h --stop-after 800 -j 1 --no-shrink | pick -o '^(churn|crashes) UNSAFE [0-9]+'
  churn UNSAFE 56
  crashes UNSAFE 2
  [1]

## A forgotten vote is followed up, even if the budget is small (all)

  $ sed 's/start\["term"\], start\["vote"\]/start["term"], 0/' ../tools/nodes/template.py >forgets.py
  $ check --node "$python forgets.py" --runs 2 --no-shrink >out
  [1]
  $ pick -o '^\[[^,]*|^With the same cause.*|^follow-up [A-Z]*|^FAILED: 1 cause in 2 runs' <out; unwrap <out | pick -o 'An attack[^:]*'
  [1] UNSAFE: one_vote_per_term.second_vote_in_term
  With the same cause: one_vote
  follow-up UNSAFE
  FAILED: 1 cause in 2 runs
  An attack on the runs that broke one_vote did harm

## An attack that begins at the breach is an ordinary failure (long)

This one commits entries of older terms by counting. Its empty entry follows them within a round trip.
On five nodes, no attack on a new cluster does the harm first.

  $ mkdir tmp; export TMPDIR=$PWD/tmp
  $ toy 's/index > raft->committed && term_at(raft, index) == raft->term;/index > raft->committed;/'
  $ check --node ./toy.so --runs 1 --set nodes=5 >out
  [1]
  $ pick -o '^\[[^,]*|^The rule [a-z_]*|^saved raftsim-failures/[a-z]*|^follow-up [A-Z]*' <out; ls tmp
  [1] UNSAFE: leader_completeness.new_leader_lacks_entry
  The rule own_term_commits
  saved raftsim-failures/depose
  follow-up UNSAFE
  $ raftsim replay raftsim-failures/depose*.json | pick -o '^STILL FAILING'
  STILL FAILING
  [1]
  $ raftsim run raftsim-failures/shrunk/depose*.json --node ./toy.so --json | members check | uniq
  "check":"leader_completeness.new_leader_lacks_entry"
  [1]
  $ raftsim run raftsim-failures/shrunk/depose*.json --node $tick --json | members check verdict
  "verdict":"as_expected"

## A waived deviation does not hide a harmful one, also on three nodes only (all)

This one counts entries of older terms too. Long before, it clears its vote once its log ends in the current term.

  $ slow; sed 's/if self.term_at(index) == self.term:  # 5.4.2/if True:/; s/"stays_alive": True/&, "max_nodes": 3/
  >   s/^            self.apply(min(m\["commit"\], match))/&; self.vote *= self.term_at(len(self.log)) != self.term/' ../tools/nodes/template.py >both.py
  $ check --node "$python both.py" --runs 54 --set nemeses=null --no-shrink --stop-after 1 --allow one_vote --allow own_term_commits |
  >   pick -o '^\[[^,]*|^With the same cause.*|^follow-up [A-Z]*'
  [1] UNSAFE: leader_completeness.new_leader_lacks_entry
  [2] allowed: one_vote
  [3] allowed: own_term_commits
  follow-up UNSAFE
  [1]

## A read that an earlier round confirms is followed up (all)

  $ slow; sed 's/round <= sure/& + 1/; s/read\[1\] > sure/& + 1/' ../tests/nodes/complete.py >early.py
  $ check --node "$python early.py" --runs 1 --no-shrink | pick -o '^\[[^,]*|^With the same cause.*|^follow-up [A-Z]*'
  [1] UNSAFE: linearizability.no_valid_order
  With the same cause: read_confirmed
  follow-up UNSAFE
  [1]

## So is a read that only one follower confirms, which is enough among three nodes (all)

  $ slow; sed 's/sure = self.majority(self.acked, self.round)/sure = max(self.acked.values(), default=0)/' ../tests/nodes/complete.py >one.py
  $ read_on() { raftsim run test/attacks/$1 --portable --node "$python $2" | pick -o '^(FAILED: [^(]* was violated|AS EXPECTED)'; }
  $ read_on stale-read one.py; read_on stale-read-on-five one.py; read_on stale-read-on-five ../tests/nodes/complete.py
  AS EXPECTED
  FAILED: Linearizability was violated
  AS EXPECTED

This follower confirms a round of an older term, which a leader that has restarted takes for a new one.

  $ sed 's/m\["round"\] if m\["term"\] == self.term else 0/m["round"]/' ../tests/nodes/complete.py >echoes.py
  $ read_on stale-read-after-restart echoes.py; read_on stale-read-after-restart ../tests/nodes/complete.py
  FAILED: Linearizability was violated
  AS EXPECTED

## The floor has a leader that is elected again (all)

One counts answers of its earlier term, and one keeps what it knew of its followers then.

  $ for defect in 's/TICK_LEADER && m->term == raft->term/TICK_LEADER/' '/raft->stored\[id\] = 0;/d'; do
  >   toy "$defect"; check --node ./toy.so --runs required --no-shrink | pick -o '^\[1\][^,]*'
  > done
  [1] UNSAFE: committed_on_quorum.committed_by_minority
  [1] UNSAFE: committed_on_quorum.committed_by_minority
  [1]

## A waived deviation that the time leaves without a follow-up is no pass (all)

  $ check --node $tick --runs 58 --json whole.json | tail -n 1
  PASSED: 58 runs
  $ sed 's/"findings":\[/&{"what":"expectation","kind":"\/expect\/keeps_rules","rule":"one_vote","allowed":true,"text":"x","scenario":"x","place":0,"steps":1,"seed":"1"}/' \
  >   whole.json >open.json
  $ raftsim merge -v open.json | unwrap | pick -o 'The test ended before this[^.]*|A rule about[^.]*|UNDECIDED'
  The test ended before this was followed up, so it may do harm
  A rule about safety was broken, and the time ended before that was followed up
  UNDECIDED
  [1]

## A program with timeouts of its own passes, in scaled scenarios (all)

  $ sed 's/randint(least, most)/randint(20_000_000, 40_000_000)/; s/self.start\["heartbeat_interval_us"\]/5_000_000/' \
  >   ../tools/nodes/template.py >slow.py
  $ check --node "$python slow.py" --runs 1 | pick '^(churn|The node keeps)'
  churn passed 1 run
  The node keeps its own election timeout, about 19s; all times were scaled to it.
  [1]

## A node that dies is broken, and the test goes on (all)

  $ export STRANGE=abort
  $ check --node ../build/tests/dies.so --runs 6 --no-shrink | pick '^\[|died:|^saved|^(churn|FAILED)'
  [1] BROKEN: died, in 5 runs
  The node died: killed by SIGABRT (node 2, step 663* (glob)
  saved raftsim-failures/churn-1.json
  churn BROKEN 4 runs: 4 with [1]
  FAILED: 1 cause in 6 runs
  [3]
  $ pick -c '"last_steps": \[$' <raftsim-failures/*.json
  1
  $ check --node ../build/tests/dies.so --runs 118 --allow died | causes
  [1] allowed: died
  PASSED: 118 runs; 1 check waived by --allow, which ended 96 runs early

## A broken contract and a hang are broken too (all)

  $ DOES='[ $n = 1 ] || echo nonsense' check --node "$follower" --runs 1 --no-shrink | causes
  [1] BROKEN: contract.step_refused_input
  FAILED: 1 cause in 1 run
  [3]
  $ DOES='[ $n = 1 ] || while touch jump; do sleep 0.1; done' \
  >   with_jumping_clock check --node "$follower" --runs 1 --max-wall-time 10s | pick '^\[|hangs|^replay'
  [1] BROKEN: died, in 1 run
  The node hangs, or needs a longer --max-wall-time: no sign of life for
  replay raftsim replay raftsim-failures/churn-1-died.json --node 'sh ../tests/nodes/follower.sh'
  [3]

## A waived crash does not waive an invalid answer (all)

  $ DOES='case $input in *\"nodes\":4*) echo nonsense ;; *\"start\"*) ;; *) echo "{\"crashed\": \"Bad\"}" ;; esac' \
  >   check --node "$follower" --runs 24 --no-shrink --allow contract.program_crashed | causes
  [1] BROKEN: contract.step_refused_input
  [2] allowed: contract.program_crashed: Bad
  FAILED: 1 cause in 24 runs; 1 check waived by --allow, which ended 22 runs early
  [3]

## The time holds even if no run ends

  $ DOES='[ $n = 1 ] || { touch jump; sleep 600; }' with_jumping_clock check --node "$follower" --time 30m | tail -n 1
  UNDECIDED: 0 runs
  [1]

A shard does not pass then either.

  $ check --time 1us --shard 2/2 --junit junit.xml | tail -n 1
  UNDECIDED: 0 runs
  [1]
  $ pick -o 'failures="[0-9]+"|<failure type="[a-z]+"' <junit.xml | uniq
  failures="1"
  <failure type="undecided"

## A test does not pass if the time ends the floor

Runs on 3 nodes have a waived crash, and the first on 4 does not end.

  $ DOES='case $input in *\"nodes\":4*) touch jump; sleep 600 ;; *\"start\"*) ;; *) echo "{\"crashed\": \"Bad\"}" ;; esac' \
  >   with_jumping_clock check --node "$follower" -j 1 --time 30m --allow contract | unwrap |
  >   pick -o 'declares stays_alive|A pass needs 45 runs|Leave out --time|PASSED|UNDECIDED'
  declares stays_alive
  A pass needs 45 runs
  Leave out --time
  UNDECIDED
  [1]

## A program that stalls is run once, and only its beginning twice (all)

  $ scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "20s"}' >stall.json
  $ DOES='wait_us=1000; echo >>inputs' raftsim run stall.json --json --brief --node "$follower" >out
  [1]
  $ steps=$(members steps <out | sed -n '1s/.*://p') inputs=$(wc -l <inputs)
  $ [ $inputs -gt $((steps + 1000)) ] && [ $inputs -lt $((steps * 7 / 4)) ]

That finds a stall which does not repeat.

  $ DOES='wait_us=$((300000 + $$))' raftsim run stall.json --json --brief --node "$follower" | members verdict
  "verdict":"not_repeatable"
  [3]

## A run that is not reproducible is found (all)

  $ ln -s ../scenarios raftsim-scenarios; cp ../build/tests/raftsim-unrepeatable .
  $ ./raftsim-unrepeatable test -qv --runs 50 | pick '^\[|^determinism'
  [1] BROKEN: not_repeatable, in 1 run
  determinism BROKEN 1 run: 1 with [1]
  [3]

## --allow waives a check or its property, visibly (all)

  $ twice() { check --node $variants/logged-twice.so --runs 58 --no-shrink "$@"; }
  $ twice --allow exactly_once.logged_without_request | pick '^\[|^crashes|^UNDECIDED'
  [1] allowed: exactly_once.logged_without_request, in 58 runs
  crashes allowed 1 run: 1 with [1]
  UNDECIDED: 58 runs; 1 check waived by --allow, which ended 58 runs early
  [1]
  $ ls
  $ twice --allow exactly_once --allow one_vote | tail -n 1
  UNDECIDED: 58 runs; 1 check waived by --allow, which ended 58 runs early
  [1]
  $ twice --allow exactly_once.logged_different_request | tail -n 1
  FAILED: 1 cause in 58 runs
  [1]
  $ refused raftsim test --allow exactly_one
  raftsim: --allow 'exactly_one': no such check; did you mean 'exactly_once'?
  $ refused raftsim sweep swarm --allow ''
  raftsim: --allow '': no such check; give its name as a failure prints it, or one of 'raftsim help properties' or 'raftsim help rules'

## --stop-after ends the search at that run

  $ check --node $variants/logged-twice.so --runs 1000 --stop-after 2 --no-shrink | tail -n 1
  FAILED: 1 cause in 2 runs
  [1]
  $ ls raftsim-failures
  churn-1.json

## A budget in runs gives the same report for any -j, and in shards (all)

  $ report() { check --node $variants/logged-twice.so --runs 60 --no-shrink --json "$@" >/dev/null; }
  $ report one.json -j 1; report three.json -j 3; cmp one.json three.json
  $ for i in 1 2 3; do report $i.json --shard $i/3; done; raftsim merge -v 3.json 1.json 2.json --json all.json | tail -n 1
  FAILED: 1 cause in 60 runs (--node ../build/tests/variants/logged-twice.so)
  [1]
  $ cmp one.json all.json
  $ sed 's/"raftsim":"[^"]*"/"raftsim":"0.1.0"/' 2.json >older.json
  $ raftsim merge -v 1.json older.json 3.json --json all.json >/dev/null; cmp one.json all.json
  $ report other.json --start-from 1001; cat one.json other.json | members digest | uniq | wc -l
  2

## Shards that are missing or do not fit are not a verdict (all)

  $ for i in 1 2; do check --node $tick --runs 61 --shard $i/2 --json $i.json; done | pick '^(single-node|This|SHARD|PASSED)'
  single-node passed 1 run
  This covers shard 1 of 2 only. 'raftsim merge' gives the verdict of all.
  SHARD PASSED: 31 runs
  single-node not tested this shard made no run of it
  This covers shard 2 of 2 only. 'raftsim merge' gives the verdict of all.
  SHARD PASSED: 30 runs
  $ raftsim merge -v 1.json | tail -n 3
  This covers shard 1 of 2 only.
  A pass needs all shards. Give 'raftsim merge' the report of each.
  UNDECIDED: 31 runs (--node ../build/tests/tick.so)
  [1]
  $ refused raftsim merge 1.json 1.json
  raftsim: 1.json: one of its shards is in another report too; give each shard once
  $ check --node $tick --runs 62 --shard 2/2 --json 2.json >/dev/null; refused raftsim merge 1.json 2.json
  raftsim: 2.json: its test had other options (--runs, --start-from, --set, --rules, --allow) than those of the other reports
  $ head -c 300 1.json >cut.json; refused raftsim merge cut.json | cut -d : -f 1,2
  cut.json:1
  $ scenario >s.json; refused raftsim merge 1.json s.json
  raftsim: s.json: not a report of 'raftsim test', as the first one is

## A report of a6dace16 opens, and its pass has no floor

  $ raftsim merge -v ../tests/failures/test-a6dace16-passed.json | pick '^(elections|minority-down|This|UNDECIDED|PASSED)'
  minority-down not tested no run of it was required or made
  elections passed 1 run
  This test was made by an earlier raftsim, which did not make the runs that a
  UNDECIDED: 20 runs (raftsim's built-in Raft)
  [1]
  $ raftsim merge -v ../tests/failures/test-a6dace16-failed.json | pick '^(\[|saved|elections|FAILED)'
  [1] UNSAFE: exactly_once.logged_without_request, in 2 runs
  saved raftsim-failures/elections-1.json
  elections UNSAFE 1 run: 1 with [1]
  FAILED: 1 cause in 2 runs (--node ./logged-twice.so)
  [1]

## Reports for programs, JUnit, pages and GitHub (all)

  $ [ -z "$(left_out view)" ] || exit 80
  $ export GITHUB_ACTIONS=true GITHUB_STEP_SUMMARY=summary.md
  $ raftsim test --node $variants/logged-twice.so --runs 2 --json - --junit junit.xml --html pages 2>err |
  > members verdict exit_code check allowed fails saved shrunk page
  "verdict":"failed"
  "exit_code":1
  "check":"exactly_once.logged_without_request"
  "allowed":false
  "fails":true
  "saved":"raftsim-failures/churn-1.json"
  "shrunk":"raftsim-failures/shrunk/churn-1.json"
  "page":"pages/churn-1.html"
  [1]
  $ python3 - <<END
  > from xml.etree.ElementTree import parse
  > for case in parse("junit.xml").iter("testcase"):
  >     if case.get("name") in ("churn", "pre-vote"):
  >         print(case.get("name"), case[0].tag, case[0].get("type") or case[0].get("message"))
  > END
  churn failure unsafe
  pre-vote skipped the node does not declare pre_vote
  $ ls pages; pick -o '^::error title=[a-z_.]*' <err; pick '^#|^FAILED' <summary.md
  churn-1.html
  index.html
  ::error title=exactly_once.logged_without_request
  ### raftsim test
  FAILED: 1 cause in 2 runs; 18 topics not reached

## --html replaces its own index, but not the user's

  $ [ -z "$(left_out view)" ] || exit 80
  $ for runs in 1 2; do raftsim test --runs $runs --html pages >/dev/null 2>&1; done
  [1]
  $ pick -o 'UNDECIDED</b>: [0-9]* runs' <pages/index.html
  UNDECIDED</b>: 2 runs
  $ echo mine >pages/index.html; refused raftsim test --html pages
  raftsim: --html pages/index.html would overwrite a file that is not a page of 'raftsim test'; choose another name, or remove the file first

## Wrong usage

  $ refused raftsim test swarm
  raftsim: test takes no file; name your Raft with --node, or run a scenario with 'raftsim sweep'
  $ refused raftsim test --runs 0
  raftsim: --runs '0': expected required, or a number from 1 to 9007199254740991
  $ scenario >mine.json; refused raftsim test --json mine.json
  raftsim: --json mine.json would overwrite a file that is not a report of 'raftsim test'; choose another name, or remove the file first
  $ refused raftsim test --failures mine.json
  raftsim: cannot keep failures in 'mine.json': Not a directory
