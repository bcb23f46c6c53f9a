Each mutant is what it says: described, and a cluster that works as long as nothing goes
wrong; and the explanation of a run in which it goes wrong names what is broken. How fast
the simulator finds the defects is measured by the hunt, not here.

  $ command -v raftsim-vote-twice >/dev/null || exit 80
  $ folder=../tests/mutants swarm=../scenarios/swarm.json
  $ names=$(basename -s .patch $folder/*.patch)

## Each has its header, was built, and tells its defect in a sentence

The hunt reads all headers, and looks for all commands, before it looks at its scenarios.

  $ refused raftsim hunt --mutants $folder --build ../build/tests/mutants --scenario none.json
  raftsim: none.json: No such file or directory
  $ grep -L '^defect: .*\.$' $folder/*.patch
  $ [ $(echo $names | wc -w) -ge 40 ]

## Each works when nothing goes wrong

Messages do not overtake each other. Some mutants are caught even so, so there are no
checks, but the commits are counted. Only those fail that never serve some clients.

  $ cat >quiet.json <<'END'
  > {"description": "Nothing goes wrong.", "duration": "3s", "network": {"delay": "1ms"},
  >  "workload": {"operations": {"set": 50, "read": 50}},
  >  "expect": {"commits_at_least": 50, "reads_at_least": 50}}
  > END
  $ for name in $names; do raftsim-$name run quiet.json --no-checks &>out || echo $name; done
  commands-of-sessions-refused
  reads-never-answered
  sessions-never-opened

## A scenario that was written for one shows its defect

  $ for name in $names; do
  >   [ -f $folder/$name.json ] || continue
  >   written=$((written + 1))
  >   raftsim-$name run $folder/$name.json --until-failure --seeds 1..20 >out
  >   [ $? = 1 ] || echo "$name passes its scenario"
  >   raftsim run $folder/$name.json --seeds 1..20 >out || echo "$name: raft/ fails as well"
  > done
  $ [ $written -gt 0 ]

## A broken rule is seen long before what comes of it

A client gives these away only after hundreds of seeds, if at all.

  $ seen() { $1 run ../scenarios/$2.json --rules --until-failure --seeds 1..40 >out; }
  $ seen raftsim swarm-leases
  $ seen raftsim-campaigns-as-if-told swarm-leases
  [1]
  $ seen raftsim-lease-forgotten-in-crash swarm-leases
  [1]
  $ seen raftsim-read-asks-too-early swarm-leases
  [1]
  $ seen raftsim-read-index-reused swarm-leases
  [1]
  $ seen raftsim swarm
  $ seen raftsim-snapshot-clears-vote swarm
  [1]

## --rules counts, however a scenario says what it expects

  $ ending() {
  >   python3 -c 'import json, sys; swarm = json.load(sys.stdin); del swarm["expect"]
  > print(json.dumps(swarm)[:-1] + sys.argv[1], end="")' "$1" <$swarm >s.json
  >   raftsim-snapshot-clears-vote run s.json --seeds 1..40 >out || echo fails anyway
  >   raftsim-snapshot-clears-vote sweep s.json --rules --seeds 1..40 >out 2>err
  >   [ $? = 1 ] || echo --rules does nothing
  >   $(sed -n 's/^To reproduce the first failure: //p' out) | pick -o 'breaks the rule' | uniq
  > }
  $ ending '}'
  breaks the rule
  [1]
  $ ending ',"expect": {}}'
  breaks the rule
  [1]
  $ ending ',"expect":{"leader_within":"9s"}}'
  breaks the rule
  [1]
  $ ending $',"expect": {"keeps_rules": false, "leader_within": "9s"} }\n'
  breaks the rule
  [1]

## A broken contract can be explained

  $ raftsim-witness-reads run $swarm --seed 4 | pick ^Next
  Next: raftsim-witness-reads explain ../scenarios/swarm.json --seed 4
  [3]

## The explanation names the rule that is broken, and the step

`says MUTANT WORDS...` looks into the explanation of the first run that fails, and prints
what it misses there.

  $ says() {
  >   seed=$(raftsim-$1 run $swarm --seeds 1..400 --until-failure | sed -n '1s/.*, seed \([0-9]*\):.*/\1/p')
  >   raftsim-$1 explain $swarm --seed "$seed" 2>&1 | unwrap >story
  >   for words in 'breaks it in step' "${@:2}"; do grep -qF -e "$words" story || echo "missing: $words"; done
  > }
  $ says vote-twice 'at most one candidate in a term'
  $ says vote-outlives-term 'has not voted in it yet' ', and keeps its old vote for '
  $ says vote-by-length 'if its own log is more up-to-date'
  $ says vote-ignores-log 'if its own log is more up-to-date'
  $ says pre-votes-count 'votes of its term from a majority'
  $ says no-step-down 'adopts it and becomes a follower'
  $ says no-prev-check 'A follower rejects new entries if'
  $ says ack-unmatched 'A follower acknowledges only entries that its log shares'
  $ says compacted-reappend 'each at its own index'
  $ says no-truncate-conflict 'deletes an entry that conflicts'
  $ says truncate-matching 'only if one of them conflicts'
  $ says ack-before-durable 'on stable storage before it answers'
  $ says vote-not-durable 'on stable storage before it answers'
  $ says half-is-majority 'stored on a majority of the voters'
  $ says learner-counts 'stored on a majority of the voters'
  $ says commit-own-last "not beyond the last entry that the leader's request"
  $ says match-regress 'commit index increases monotonically'
  $ says apply-past-commit 'applies an entry only once it is committed'
  $ says two-changes-at-once 'only when the previous one is committed'
  $ says change-before-noop 'only when an entry of its own term is committed'
  $ says learners-lost 'adds or removes one voter'
  $ says config-survives-truncation 'uses the latest configuration in its log'
  $ says restart-reapplies 'A server that starts restores the state of its snapshot' 'as if it were the state after entry '
  $ says transfer-premature 'if its own log is more up-to-date'
  $ says read-before-noop 'serves reads only once an entry of its own term'
  $ says leads-without-votes 'votes of its term from a majority'
  $ says read-before-applied 'until the state machine has applied everything'
  $ says configuration-bound 'appends entry 17 of term 2 (voters 1, 3, 4; '
  $ says boot-bound '; its snapshot and its log both cover entry '

## A stall is fixed by its rate, although the correct library repeats rejected requests too

The mutant waits for a large message without end, and the library for a short time.

  $ raftsim-large-never-overdue run swarm-load --seed 1 --failures f | pick -o '^FAILED: Progress was violated'
  FAILED: Progress was violated
  [1]
  $ pick -o '"rule": "sends_what_is_missing"' <f/*.json
  "rule": "sends_what_is_missing"
  $ raftsim replay f --search 20 | pick -o '^UNDECIDED[^(]*[a-z]'
  UNDECIDED: the rule is still broken
  $ sed -i '1a "rate": {"runs": 16, "failed": 5, "steps": "0", "timeouts_us": 0, "nemeses": "4"},' f/*.json
  $ raftsim replay f --json | members state evidence breaks_rule_in_step broke_rule
  "state":"fixed"
  "evidence":"rate"
