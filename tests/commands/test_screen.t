Without -v, the verdict of `raftsim test` fits a terminal of 80 by 24.

  $ [ -d ../build/tests/variants ] || exit 80
  $ ln -s ../build/tests/tick.so ../build/tests/variants/{logged-twice,alone-without-a-vote}.so .

`fits ROWS` prints what exceeds that size. Only a command may be wider, because it must not be broken.

  $ fits() { awk -v most=$1 'length > 80 && !/^ *(Next|Repeat|To shrink it further): / { print "too wide: " $0 } END { if (NR > most) print NR " lines" }'; }

`changed FILE CODE` prints a report after Python has changed it. `at` makes a place with three frames of nine lines.

  $ changed() {
  >   python3 -c 'import json, sys
  > report = json.load(open(sys.argv[1])); findings = report["findings"]
  > frame = lambda line: dict(file="a.py", line=line, function="f", source_from=line - 4, source=["pass"] * 9)
  > at = lambda line: dict(frame(line), text="It does so", callers=[frame(line + 20), frame(line + 40)])
  > exec(sys.argv[2]); print(json.dumps(report, separators=",:"))' "$@"
  > }

## A pass says what held and what was not tested, and -q only that it passed (all)

  $ raftsim test --node ./tick.so --runs 58 --json r.json 2>&1 | without_progress >out; cat out; fits 22 <out
  Passed         Elections, replication, partitions, crashes and * more topics (glob)
                 1 of the 1,103 single faults of 6 episodes
  Held           Election Safety, Leader Append-Only, Log Matching, Leader
                 Completeness, State Machine Safety and * more properties (glob)
  Partly tested  Exactly Once and Linearizability held, but could only be checked
                 in part
  Not tested     Its reads, its answers to clients and its state machine
                 Snapshots, membership changes and * more features (not declared) (glob)
                 * properties and * rules of the paper (raftsim sees too little of (glob)
                 the node)
                 2 rules about election timers (the node is driven by ticks)
  To test more   Give --runs * to try every kind of fault after every other (glob)
                 Declare the features that your Raft has ('raftsim help nodes')
                 Add -v to see each topic, property and feature, with reasons
  PASSED: 58 runs (--node ./tick.so)
  $ raftsim merge r.json | cmp - out
  $ raftsim test --node ./tick.so --runs 58 -q 2>&1
  PASSED: 58 runs (--node ./tick.so)

It stays that short with several waived findings and long names.

  $ changed r.json 'report.update(node="x" * 60, set=["network.drop=1%"], left_out=["second-vote"])
  > findings += [dict(what="expectation", kind="/expect/keeps_rules", rule=rule, text="x " * 90, scenario="x", place=0,
  >     steps=1, seed="1", allowed=True, follow_up={"finished": True})
  >   for rule in "one_vote term_never_falls durable_first".split()]' >many.json
  $ raftsim merge many.json >out; fits 22 <out; pick '^(Tested|-v shows|Note|PASSED)' <out
  Tested: --node xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
  PASSED: 58 runs; 3 checks waived by --allow; 1 scenario left out by --set

## A broken safety rule fits too (all)

  $ raftsim test --node ./alone-without-a-vote.so --runs 58 --no-shrink 2>&1 | without_progress >out; fits 23 <out
  $ pick '^(DEVIATES|Saved|FAILED)' <out
  DEVIATES: Node 1 leads, but shows no vote for itself
  Saved in raftsim-failures/single-node-1.json
  FAILED: 1 cause in 58 runs (--node ./alone-without-a-vote.so)

## An undecided test says only why

  $ raftsim test --runs 5 2>&1 | without_progress
  A pass needs 108 runs, but the budget ended after 5. Leave out --time, and give
  --runs 108 or more, or neither option.
  UNDECIDED: 5 runs; * topics not reached (raftsim's built-in Raft) (glob)
  [1]

## A failed test ends with its cause and a command that works (all)

  $ raftsim test --node ./logged-twice.so --runs 1 2>&1 | without_progress >out; sed '/^    In step\|^    No line/,/^$/{/./d}' out; fits 23 <out
  UNSAFE: Node 1 logs a request that was not accepted for that index
      Exactly Once (dissertation, 6.3) was violated at 0.008 s: the log of node 1
      has a command as entry 3 of term 1, but no leader accepted one from a client
      at that position.
  
  Repeat: raftsim run test/churn --seed 1 --node ./logged-twice.so --portable
  Saved in raftsim-failures/churn-1.json
  Next: raftsim explain raftsim-failures/churn-1.json --node ./logged-twice.so
  FAILED: 1 cause in 1 run; * topics not reached (--node ./logged-twice.so) (glob)
  $ eval "$(sed -n 's/^Next: //p' out)" >/dev/null

## The worst cause comes first, with as much source as fits (all)

  $ raftsim test --node ./logged-twice.so --runs 1 --no-shrink --json r.json >/dev/null
  [1]
  $ changed r.json 'first = findings[0]
  > findings.append(first | dict(what="progress", check="progress.not_recovered_in_time", rule="", first_rule="",
  >     kind="progress.not_recovered_in_time", headline="No leader was elected in time", text="This is its clue.",
  >     diagnosis={}, identity=dict(stall="no_leader")))
  > first["diagnosis"] = dict(led_there=True, statement=dict(at(10), decision=at(100), reply=at(200)))' >two.json
  $ raftsim merge two.json >out
  [1]
  $ sed 's/^ *>/at/' out | pick '^[A-Z]{6}|clue|^at |^Next'; sed -n '/^STALLS/,$p' out | fits 23
  UNSAFE: Entry 3 is in a log, but was not accepted there
  at that position.
  at 10 pass
  at 100 pass
  STALLS: No leader was elected in time
  This is its clue.
  UNSAFE a.py:10 Entry 3 is in a log, but was not accepted there
  STALLS churn-1.json No leader was elected in time
  Next: raftsim explain raftsim-failures/churn-1.json --node ./logged-twice.so
  FAILED: 2 causes in 1 run; * topics not reached (--node ./logged-twice.so) (glob)
  $ changed two.json 'findings[1].update(shrunk="s.json", shrinking=dict(steps_before=9, steps=5, out_of_time=True))
  > findings[0].update(no_time_to_shrink=True)' | raftsim merge - >out; pick 'cut short' <out; sed -n '/^STALLS/,$p' out | fits 23
  Other causes: 1 shrunk into the subfolder shrunk/; shrinking 1 was cut short.
  $ raftsim merge -v two.json | pick -c 'called from'
  4
  [1]
