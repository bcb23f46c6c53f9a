What a verdict of `raftsim test` rests on, and when it is printed.

  $ [ -d ../build/tests/variants ] || exit 80
  $ ln -s ../build/tests/tick.so ../build/tests/variants/{logged-twice,alone-without-a-vote}.so .

`counts` prints the properties of a run's line or of a report, one a line.

  $ counts() { python3 -c 'import json, sys
  > for one in json.load(sys.stdin)["properties"]: print(one["name"], one["evaluated"])'; }

`repeats OPTION...` runs each command that a failed test gives to repeat a cause, and compares it with the saved run.

  $ repeats() {
  >   raftsim test -qv --no-shrink "$@" >out 2>/dev/null
  >   sed -n 's/^ *repeat   //p; s/^ *saved    //p' out | while read -r command && read -r saved; do
  >     echo "$command"
  >     cmp <(eval "$command --json" | members verdict hash) <(raftsim replay --json "$saved" ${node-} | members verdict hash)
  >   done
  > }

## The count of a property is the sum over the runs, in every report (all)

  $ raftsim test --node ./tick.so --runs 2 --json r.json --junit r.xml -qv >out
  [1]
  $ for seed in 1 2; do raftsim run test/churn --seed $seed --node ./tick.so --portable --rules --json | counts; done |
  >   awk '{ sum[$1] += $2 } END { for (name in sum) print name, sum[name] }' | sort | diff - <(counts <r.json | sort)
  $ count=$(counts <r.json | sed -n 's/^log_matching //p'); [ "$count" -gt 0 ]
  $ tr -d , <out | pick "^Log Matching.* $count " | sed "s/$count/N/"
  Log Matching held N states of logs
  $ pick "Log Matching" <r.xml | sed "s/$count/N/; s/for [0-9,]*/for N/"
  <property name="Log Matching (paper, Figure 3)" value="held; evaluated N times, for N states of logs"/>
  $ raftsim merge -v r.json | cmp - out
  [1]

## A property that was violated, waived or hidden is never said to have held (all)

  $ raftsim test --node ./logged-twice.so --runs 1 --no-shrink -qv | pick -o '^(Exactly Once|Log Matching) (held|violated)'
  Log Matching held
  Exactly Once violated
  [1]
  $ raftsim test --node ./tick.so --runs 45 | unwrap | pick -o 'Log Matching|Leader Completeness'
  Log Matching
  Leader Completeness
  $ raftsim test --node ./logged-twice.so --runs 1 --allow exactly_once -qv | pick -o '^Exactly Once (held|violated)'
  Exactly Once violated
  [1]
  $ raftsim test --node ../build/tests/variants/vote-not-saved-and-mute.so --runs 1 --no-shrink -qv | grep -c '^Election Safety'
  0
  [1]

## The page has the properties, and says what each topic is

  $ [ -z "$(left_out view)" ] || exit 80
  $ raftsim test --node ./tick.so --runs 1 --html report >/dev/null
  [1]
  $ sed 's/<[^>]*>/ /g; s/[0-9,]* leaders/N leaders/' report/index.html | pick '^(Election Safety|churn|[0-9]+ rules of Raft)'
  Election Safety (paper, Figure 3) held N leaders
  churn passed 1 run Each leader is deposed after a few commands, so logs diverge and replies come late.
  * rules of Raft could not be checked (glob)

## A failure is repeated by the command with its scenario and seed (all)

  $ repeats --node ./logged-twice.so --runs 1
  raftsim run test/churn --seed 1 --node ./logged-twice.so --portable
  $ repeats --node ./logged-twice.so --runs 1 --set 'network.drop=3%' --set nodes=5
  raftsim run test/churn --seed 1 --node ./logged-twice.so --set network.drop=3% --set nodes=5 --portable

## So are a broken rule, and a failure in a swarm (all)

  $ repeats --node ./alone-without-a-vote.so --runs 58
  raftsim run test/single-node --seed 1 --node ./alone-without-a-vote.so --rules --portable
  $ raftsim test --node ./logged-twice.so --runs 1 --json r.json --no-shrink >/dev/null
  [1]
  $ sed 's/"topics":{"churn":1},"scenario":"churn"/"topics":{"swarms":1},"scenario":"swarm"/' r.json | raftsim merge - | pick ^Repeat
  Repeat: raftsim run swarm --seed 1 --node ./logged-twice.so --portable
  [1]

## The cause is printed before shrinking begins (long)

The node notes what has been printed when it is started for shrinking, whose folder is made first.

  $ sed '/and self.voted_for in (None, candidate)/d' <(raftsim help example) >my_raft.py
  $ raftsim help example-node >my_node.py
  $ sed -i '1i import os; os.path.isdir("raftsim-failures/shrunk") and os.system("cp -n out seen")' my_node.py
  $ raftsim test --node my_node.py --runs 3 >out 2>/dev/null
  [1]
  $ pick -o '^(UNSAFE|Repeat|Saved|Next|FAILED)|[0-9]+ self.voted_for = candidate' <seen
  UNSAFE
  121 self.voted_for = candidate
  Repeat
  Saved
  $ tail -n +$(($(wc -l <seen) + 1)) out
  1 shrunk file may depend on the nodes' random numbers; keep the saved one.
  To shrink it further: raftsim shrink raftsim-failures/shrunk/churn-1.json --node my_node.py -o smaller.json
  Next: raftsim explain raftsim-failures/shrunk/churn-1.json --node my_node.py
  FAILED: 1 cause in 3 runs; * topics not reached (--node my_node.py) (glob)

## A long search shows its first cause at once, and then goes on as if it had not (all)

  $ in_background raftsim test --node ./logged-twice.so --time 1h >out 2>err
  $ await grep -q 'goes on' err; interrupt
  [130]
  $ pick '^(UNSAFE|Repeat|Saved|The search)' <err
  UNSAFE: Node 1 logs a request that was not accepted for that index
  Repeat: raftsim run test/churn --seed 1 --node ./logged-twice.so --portable
  The search goes on for other causes, and the verdict will repeat this one.

A slow machine shows it in any other case too, so the transcripts ignore it.

  $ preview() { sed '/^With --stop-after/{n; q}' err; echo 'UNSAFE: The verdict'; }
  $ preview
  UNSAFE: The verdict
  $ preview | without_progress | wc -l
  1

The verdict repeats it, and is the same as without it.

  $ mkdir tmp; for quiet in '' -q; do
  >   TMPDIR=tmp raftsim test --node ./logged-twice.so --time 1h --stop-after 12 --no-shrink $quiet --json r$quiet.json 2>&1 | grep -c '^UNSAFE'
  > done
  2
  1
  [1]
  $ cmp r.json r-q.json; ls tmp

## A verdict says that shrinking was cut short, and how to go on (all)

  $ raftsim test --node ./logged-twice.so --runs 1 --json r.json >/dev/null
  [1]
  $ sed 's/"out_of_time":false/"out_of_time":true/' r.json >late.json
  $ for report in r late; do raftsim merge $report.json | grep '^To shrink'; done
  To shrink it further: raftsim shrink raftsim-failures/churn-1.json --node ./logged-twice.so -o smaller.json
  [1]
  $ eval "$(raftsim merge late.json | sed -n 's/^To shrink it further: //p')" 2>/dev/null; ls smaller.json
  smaller.json

## A report without --node comes with a warning, and the same exit code

  $ raftsim test --runs 1 --junit r.xml -q >/dev/null
  raftsim: warning: without --node, this report is about the built-in Raft and not your Raft; give --node YOUR_RAFT, or --node builtin
  [1]
  $ raftsim test --runs 1 --junit r.xml -q --node builtin >/dev/null
  [1]
  $ raftsim test --runs 1 -q >/dev/null
  [1]

## A run that a flood has stopped leaves the test undecided, and accuses no node (all)

  $ raftsim test --node ./tick.so --runs 45 --json r.json -q
  PASSED: 45 runs (--node ./tick.so)
  $ finding='{"what":"step_limit","kind":"","scenario":"large-values","place":116,"seed":"1","steps":9,"text":"x","topics":{"size":1}}'
  $ sed "s/\"findings\":\[/&$finding/" r.json | raftsim merge - --json merged.json --junit r.xml
  undecided: step_limit
      x
      Repeat: raftsim run test/large-values --seed 1 --node ./tick.so --portable
  A run was stopped before it could pass or fail. Repeat it with --trace - to see
  what the nodes keep sending.
  UNDECIDED: 45 runs (--node ./tick.so)
  [1]
  $ members verdict <merged.json; pick -c '<failure' <r.xml
  "verdict":"undecided"
  1

## --allow takes the names of limits and of a missed expectation

  $ raftsim run leader-crash --max-steps 9 --allow step_limit | pick -o '^ALLOWED: [a-z_]*'
  ALLOWED: step_limit
  $ raftsim run leader-crash --max-virtual-time 1ms --allow time_limit | pick -o '^ALLOWED: [a-z_]*'
  ALLOWED: time_limit
  $ raftsim run leader-crash --set expect.terms_at_most=1 --allow expectation | pick -o '^ALLOWED: [a-z_]*'
  ALLOWED: expectation
  $ raftsim run leader-crash --allow contract.program_hung >out

## Waived checks count once, decide the test, and pass no topic whose runs they all ended (all)

  $ raftsim test --node ./tick.so --runs 45 --json r.json -q >out
  $ rest='"allowed":true,"scenario":"churn","place":1,"seed":"1","steps":9,"text":"x","topics":{"churn":2}'
  $ vote='"what":"settings_obeyed","kind":"settings_obeyed.pre_vote_ignored"'
  $ with() { sed "s/\"findings\":\[/&$1/" r.json | raftsim merge - -v | pick -o '^churn *[a-z]*|^[A-Z]*: 45.*early'; }
  $ with "{$vote,$rest},{$vote,${rest/:2/:1},\"first_rule\":\"one_vote\"}"
  churn passed
  PASSED: 45 runs; 1 check waived by --allow, which ended 3 runs early
  $ with "{$vote,$rest},{$vote,$rest}"
  churn allowed
  PASSED: 45 runs; 1 check waived by --allow, which ended 4 runs early
  $ with "{\"what\":\"step_limit\",$rest}"
  churn allowed
  PASSED: 45 runs; 1 check waived by --allow, which ended 2 runs early

## A failure of a program is repeated from its seed too (all)

  $ sed 's/\[self.term_at(len(self.log)), len(self.log)\]/[len(self.log), self.term_at(len(self.log))]/' <(raftsim help example) >my_raft.py
  $ raftsim help example-node >my_node.py
  $ node='--node my_node.py'; repeats $node --runs required --stop-after 1
  raftsim run test/quiet --seed 2 --node my_node.py --portable

## A required scenario that misses its point is retried, and then named as not tested (all)

  $ missed() { raftsim test --runs required "$@" --json r.json >out 2>/dev/null; pick -o '"missed_points":[^]]*.|"verdict":"[a-z]*"' <r.json; }
  $ missed
  "verdict":"passed"
  $ missed --set 'snapshots={every: 5, keep: 100000}'
  "verdict":"passed"
  "missed_points":["busy-snapshots","slow-install"]
  $ unwrap <out | pick -o 'The install of a snapshot.*no run got there.'
  The install of a snapshot in test/busy-snapshots, the install of a snapshot in test/slow-install and * (no run got there) (glob)
