A black box shows nothing but the results of its service. complete.py is one with `black-box`.

  $ python=$(python3 -c 'import sys; print(sys.executable)')
  $ box="'$python' -S ../tests/nodes/complete.py black-box"
  $ run() { raftsim run --details "$1" "${@:3}" --node "$box $2" 2>&1; }
  $ says() { unwrap | pick -o "$1"; }
  $ writes='"workload": {"clients": 2, "rate": "20/s", "timeout": "100ms", "operations": {"set": 1}}'
  $ scenario "$writes" >writes.json
  $ scenario "$writes"', "disk": {"loses_unsynced": true, "unfinished_writes": "lost"},
  >   "faults": [{"when": {"committed": 3}, "crash": "all", "for": "1ms"}]' |
  >   sed 's/"clients": 2/&, "keys": 1000/' >power.json
  $ scenario "$writes"', "faults": [{"at": "500ms", "crash": "a follower"}],
  >   "expect": {"despite_faults": true, "progress_within": "3s"}' >minority.json
  $ state='\b(leaders?|leads|follower|terms?|log|commits?|committed|elected)\b'

## A run says what is hidden, and claims nothing about it (all)

  $ run power.json 'forwards hints' --trace trace >out; tail -n 1 out | pick -o '^AS EXPECTED'
  AS EXPECTED
  $ pick -o '^holds [A-Za-z]+' <out; grep -c 'not evaluated: it is a black box' out
  holds Linearizability
  holds Progress
  15
  $ says 'This is a black box.* hides its roles, terms, votes and logs' <out | cut -c -19
  This is a black box
  $ sed '/^  property/,$d' out | grep -E "$state"
  [1]
  $ grep -v 'other[: ]\|refused (' trace | grep -E "$state"
  [1]
  $ run writes.json '' --json | pick -o '"not_tested":[^]]*]|"leaderless_us":[0-9]+' | sort -u
  "leaderless_us":0
  "not_tested":["state"]

## measure and compare give no figure of what is hidden (all)

  $ raftsim measure writes.json --node "$box" --seeds 1..1 2>/dev/null | grep -A 1 '^Commits a second'
  Commits a second (the worst is the lowest)
  none: no run came to a result, or the nodes do not show their commits
  $ raftsim compare writes.json --node builtin --node "$box" --seeds 1..1 2>/dev/null |
  >   pick '^(leaders elected|commits) per run' | sed -E 's/[0-9.]+/N/'
  leaders elected per run N hidden
  commits per run N hidden

## What a scenario expects of the state is not checked, and a remark says so (all)

  $ run writes.json '' --set 'expect={"elections_at_least": 1, "answers_at_least": 1}' \
  >   --set 'nemeses=[{"when": {"sent": "vote_request"}, "crash": "it"}]' | pick '^(nemesis|expect[:.]|UNDEC)' | cut -d'(' -f1 | squeeze
  nemesis 1: the nemesis "crash" never struck: it waits for {"sent": "vote_request"}, which a black box does not show
  expect: what it expects of leaders, terms, commits, logs and members was not checked, because a black box hides them
  expect.elections_at_least: not checked, because a black box hides its state
  UNDECIDED: 1 expectation could not be checked
  [1]
  $ run writes.json '' --set expect.answers_at_least=1000 | pick -o '^FAILED'
  FAILED
  [1]

## Faults that aim at the leader hit it, also with only two nodes left (all)

  $ scenario "$writes"', "faults": [{"when": {"leader_elected": "any"}, "after": "200ms", "crash": "leader"},
  >   {"when": {"leader_elected": "any"}, "after": "200ms", "crash": "leader"}]' | sed 's/"1s"/"2s"/' >twice.json
  $ hits() {
  >   run twice.json forwards --trace - "$@" |
  >     awk '/ -> .*append_request/ && $3 != "--" { leader = $3 } /-- crash/ { printf "%s ", $6 == leader ? "hit" : "missed" }'
  > }
  $ for seed in 1 2; do hits --seed $seed; hits --seed $seed --set nodes=5; done | xargs
  hit hit hit hit hit hit hit hit

## A lost write is found, although the workload never reads (all)

  $ run power.json never-syncs >out
  [1]
  $ says 'An acknowledged write was lost|Nodes 1, 2, 3 crashed|no later read returned|FAILED: [^(]* was violated|[Ss]tale|--trace' <out
  An acknowledged write was lost
  Nodes 1, 2, 3 crashed
  no later read returned
  FAILED: Linearizability was violated
  $ raftsim explain power.json --node "$box never-syncs" >story
  $ says 'answers the read of client [0-9]+ with no value|A write that is answered with OK has to last' <story
  answers the read of client 3 with no value
  A write that is answered with OK has to last
  $ grep -E "$state" story
  [1]

## A stale read stays one, although its node has crashed since the write (all)

  $ scenario '"network": {"delay": "20ms"}, "workload": {"clients": 4, "keys": 1, "rate": "300/s",
  >   "timeout": "100ms", "operations": {"set": 1, "read": 9}},
  >   "faults": [{"at": "600ms", "crash": "all", "for": "1ms"}]' >restart.json
  $ run restart.json stale-reads --seeds 1..20 --until-failure --json | pick -o '"headline":"[A-Za-z ]*' | uniq
  "headline":"Stale read
  [1]

## The last reads do not change with the checks, and do not wait long for a node that is down (all)

  $ slow=(--set workload.timeout=10s --set 'faults=[{"at": "900ms", "crash": 1}]')
  $ run minority.json '' "${slow[@]}" >out; pick -o '^AS EXPECTED' <out
  AS EXPECTED
  $ diff <(pick ^hash <out) <(run minority.json '' "${slow[@]}" --no-checks | pick ^hash)

## A failure on a single node is explained, although its first start is among the steps

  $ scenario '"nodes": 1, "workload": {"clients": 0}, "disk": {"loses_unsynced": true, "unfinished_writes": "lost"},
  >   "faults": [{"at": "500ms", "propose": {"to": 1, "key": "k"}}, {"at": "600ms", "crash": 1}]' >alone.json
  $ raftsim explain alone.json --node "$box never-syncs" | pick '^An ack'
  An acknowledged write was lost

## A stall is judged by answers alone, and quotes why calls failed (all)

  $ run minority.json needs-all | says 'no new write was answered with OK|The last write failed at node . with "[^"]*"' | sed 's/[0-9]/N/'
  no new write was answered with OK
  The last write failed at node N with "not the leader"
  [1]
  $ run writes.json wrong-port --set expect.progress_within=2s >out
  [1]
  $ says 'No write was answered with OK in time|The last write failed[^.]*|No write has worked[^.]*' <out
  No write was answered with OK in time
  The last write failed at node 1 with "connection refused"
  No write has worked in this run, which a wrong port or a wrong request can also cause

## Calls that never fit, and reads that never work, are mistakes of the user (all)

  $ mistake() { refused run "$@" | sed -n 's/^raftsim: --node .*: \(no [^.]*\).*/\1/p; /^  node 1: /p'; }
  $ mistake writes.json 'wrong-port misfit'
  no write has worked in a run without faults
    node 1: connection refused
  $ mistake writes.json wrong-read --set expect.progress_within=2s
  no read has returned a value in a run without faults
    node 1: 404 Not Found

## A run does not count if its faults were over before a write was served (all)

  $ run writes.json '' --set duration=50ms | pick '^duration'
  duration: no write was answered with OK in this time, so no fault met a cluster that was seen to work

## test passes a correct one, and says what it could not test (all)

  $ raftsim test --runs 75 -qv --node "$box forwards hints" >out; pick 'not tested|^PASSED' <out | cut -d'(' -f1 | squeeze
  figure-8 not tested it needs state that a black box hides
  healthy not tested it needs state that a black box hides
  swarms not tested no budget was left for them
  Large values were not tested, because the node states a lower limit.
  PASSED: 75 runs
  $ says 'This is a black box' <out
  This is a black box

## test does not pass one that serves only when the faults are over (long)

  $ raftsim test --runs 66 -qv --node "$box late" >out
  [1]
  $ pick -o '^crashes not tested|^UNDECIDED' <out; says 'In most runs[^.]*' <out
  crashes not tested
  UNDECIDED
  In most runs, no write was answered with OK before the faults ended, so they tested little

## test finds each defect (all)

  $ for defect in stale-reads early-ok never-syncs acks-early needs-all; do
  >   raftsim test --runs 75 -j 1 -qv --stop-after 1 --no-shrink --node "$box $defect" | pick -o '^\[1\] [^,]*'
  > done
  [1] UNSAFE: linearizability.no_valid_order
  [1] UNSAFE: linearizability.no_valid_order
  [1] UNSAFE: linearizability.no_valid_order
  [1] UNSAFE: linearizability.no_valid_order
  [1] STALLS: progress.minority_not_tolerated
  [1]

## A failure is saved, replayed, shrunk and drawn (all)

  $ run power.json never-syncs --failures saved >/dev/null
  [1]
  $ raftsim replay saved/power-1.json --node "$box never-syncs" | pick -o '^STILL FAILING in the same way'
  STILL FAILING in the same way
  [1]
  $ raftsim shrink saved/power-1.json -o small.json --time 1h --node "$box never-syncs" 2>&1 | pick -o 'any seed reproduces it'
  any seed reproduces it
  $ raftsim view small.json -o page.html --node "$box never-syncs" 2>&1 | pick -o 'shows the run'
  shows the run

## A run without reads does not claim that writes last (all)

  $ run writes.json '' --set expect.progress_within=never | says 'No client read, so lost writes were not looked for|writes last'
  No client read, so lost writes were not looked for
  $ run writes.json '' | says 'No client read|acknowledged writes last'
  acknowledged writes last
