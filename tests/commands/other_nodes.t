What `run` and `sweep` do for a Raft of another make: --allow, --portable,
--election-timeout, and the features that it lacks.

  $ twice=../build/tests/variants/logged-twice.so tick=../build/tests/tick.so
  $ [ -f $twice ] || exit 80
  $ scenario >s.json

## --allow waives a failure of a run, and says so

  $ raftsim run s.json --node $twice --allow exactly_once --failures f | tail -n 1
  ALLOWED: exactly_once.logged_without_request is waived by --allow (--node ...gged-twice.so)
  $ raftsim run s.json --node $twice --allow exactly_once --json | members verdict exit_code
  "verdict":"allowed"
  "exit_code":0
  $ raftsim run s.json --node $twice --allow exactly_once --seeds 1..12 -q
  s.json: waived by --allow: exactly_once.logged_without_request, in 12 runs, first with seed 1
  12 of 12 runs as expected (--node ../build/tests/variants/logged-twice.so)
  $ raftsim run s.json --node $twice --allow progress | pick ^FAILED
  FAILED: Exactly Once was violated (--node ...d/tests/variants/logged-twice.so)
  [1]
  $ ls
  s.json

## --allow waives failures of a sweep, also in its report and its corpus

  $ raftsim sweep s.json --node $twice --seeds 1..1 --corpus f -q | sed -n 1p
  s.json, seed 1: Exactly Once was violated in step 90
  [1]
  $ raftsim sweep s.json --node $twice --seeds 1..30 --corpus f --allow exactly_once --json r.json 2>/dev/null
  corpus, s-1.json: not counted, because it is waived by --allow
  corpus: 0 kept failures replayed
  s.json: 30 of 30 seeds as expected (1 to 30)
      not tested, because the node lacks them: pre_vote, check_quorum
  s.json: waived by --allow: exactly_once.logged_without_request, in 30 runs, first with seed 1
  No run with several nodes got past the checks that --allow waives, which can
  hide other failures.
  UNDECIDED: 30 runs (--node ../build/tests/variants/logged-twice.so)
  [1]
  $ raftsim merge r.json | pick waived
  s.json: waived by --allow: exactly_once.logged_without_request, in 30 runs, first with seed 1
  [1]

## A waived rule does not excuse another expectation

  $ sed 's/"violation": "linearizability"/"commits_at_least": 0/; s/"set": [0-9][0-9]*/"set": 0/' \
  >   ../scenarios/lease-beyond-drift.json >rule.json
  $ raftsim run rule.json --rules | pick ^FAILED
  FAILED: the rule lease_excludes_leaders was broken (raftsim's built-in Raft)
  [1]
  $ raftsim run rule.json --rules --allow lease_excludes_leaders | tail -n 1
  ALLOWED: lease_excludes_leaders is waived by --allow (raftsim's built-in Raft)
  $ sed -i 's/"commits_at_least": 0/"commits_at_least": 100000/' rule.json
  $ raftsim run rule.json --rules --allow lease_excludes_leaders | pick ^FAILED
  FAILED: an expectation was missed, and that is not waived (raftsim's built-in Raft)
  [1]

## --allow waives a death

  $ export STRANGE=abort
  $ raftsim run leader-crash --node ../build/tests/dies.so --allow died | tail -n 1
  ALLOWED: died is waived by --allow (--node ../build/tests/dies.so)
  $ raftsim sweep leader-crash --node ../build/tests/dies.so --allow died --seeds 1..2 -q | pick -o 'waived.*|^2 of.*'
  waived by --allow: died, in 2 runs, first with seed 1
  [1]

## --portable drops counts and deadlines, and lets steps be left out

  $ raftsim run add-server --node $tick --set other_rafts=null | pick ^FAILED
  FAILED: 1 fault never happened (--node ../build/tests/tick.so)
  [1]
  $ raftsim explain add-server --node $tick --set other_rafts=null | pick 'node lacks'
  The node lacks what the scenario requires: members.
  [1]
  $ raftsim run add-server --node $tick --portable | tail -n 1
  AS EXPECTED; 7 expectations not checked (--node ../build/tests/tick.so)

## --election-timeout scales every time, defaults and rates included

  $ figures() { raftsim run "$@" --details | pick -o '^virtual time [0-9]+|^commits [0-9]|^leaders.*|^AS EXPECTED' | xargs; }
  $ figures leader-crash
  virtual time 5 leaders 2 elected, highest term 2 commits 4 AS EXPECTED
  $ figures leader-crash --election-timeout 15s
  virtual time 504 leaders 2 elected, highest term 2 commits 5 AS EXPECTED
  $ raftsim sweep - --election-timeout 1500ms --max-virtual-time 20s --seeds 1..1 -q <s.json
  PASSED: 1 run (raftsim's built-in Raft)
  $ refused raftsim run s.json --election-timeout 2h
  raftsim: --election-timeout '2h': expected a duration from 1ms to 1h, such as 1.5s

## Every shipped scenario stays valid when it is scaled (all)

  $ for timeout in 15ms 1h; do
  >   raftsim run ../scenarios ../scenarios/test --election-timeout $timeout --portable --max-steps 1 --json 2>&1 |
  >     members verdict | uniq
  > done
  "verdict":"step_limit"
  "verdict":"step_limit"
  [1]

## A sweep names what the node lacks, in place of each nemesis

  $ raftsim sweep swarm --node $tick --seeds 1..5 --json r.json 2>/dev/null | pick -o 'not tested.{60}|nemeses.*'
  not tested, because the node lacks them: snapshots, members, witnesses
  nemeses never struck; --strict lists them
  $ raftsim merge r.json --strict | grep -c 'not tested\|nemesis 21, '
  2
  [1]

## One failure and a slow sweep are worded as such

  $ raftsim sweep s.json --node $twice --seeds 1..1 --stop-after 1 2>&1 | pick -o 'STOPPED.*|1 run in'
  1 run in
  STOPPED after 1 failure (--stop-after)
  [1]
  $ scenario '"nodes": 1, "expect": {"progress_within": "never"}' >one.json
  $ DOES='[ $n != 1 ] || sleep 1.1' raftsim sweep one.json --node 'sh ../tests/nodes/follower.sh' --seeds 1..1 2>&1 |
  > pick -c ' 0\.[0-9][0-9]/s'
  1

## A node that hides its commits is not accused of what it committed as leader

  $ raftsim run nodes-1 --rules --node ../build/tests/variants/role-not-shown.so -q
  */scenarios/nodes-1.json: expect.commits_at_least: "other_rafts" changes it to 3 (glob)
  1 of 1 scenario as expected (--node ../build/tests/variants/role-not-shown.so)

## A node without witnesses and priorities has plain voters

  $ scenario '"members": [1, {"node": 2, "as": "witness"}, {"node": 3, "priority": 1}]' >m.json
  $ raftsim run m.json --node ../build/tests/variants/configuration-begins-a-term.so -q --portable | tail -n 1
  1 of 1 scenario as expected (--node ../build/tests/variants/configuration-begins-a-term.so)

## A node that hides its commits may first show as leader what it learned as a follower (all)

  $ raftsim run swarm-timing --seed 9 --portable --rules --node ../build/tests/variants/late-acknowledgement.so -q | unnamed
  1 of 1 scenario as expected

It is still accused if it counts too few replicas, or those of an older term's entry.

  $ for defect in 's/have > raft->settings.members . 2/have > 0/' 's/ && term_at(raft, index) == raft->term;/;/'; do
  >   sed "$defect" ../tests/nodes/tick_raft.c >toy.c
  >   cc -shared -fPIC -I../tests/.. -I../tests/nodes ../tests/nodes/tick_node.c toy.c -o toy.so
  >   raftsim run test/figure-8 test/replication --seeds 1..30 --until-failure --portable --rules --node ./toy.so |
  >     pick -o 'majority_commits|own_term_commits|Committed on a Quorum was' | sed -n 1p
  > done
  Committed on a Quorum was
  own_term_commits
  [1]
