What raftsim did not do is not reported as done.

  $ python=$(python3 -c 'import sys; print(sys.executable)')
  $ complete="$python -S ../tests/nodes/complete.py"

## The data that a program stores itself is not corrupted in its place (all)

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "600ms", "corrupt": 2, "what": "hard_state"}, {"at": "700ms", "restart": 2}]' >s.json
  $ raftsim run --details s.json --node "$complete files" --trace - | pick -o 'refuses to start|corruption \(required\)|^NOT TESTED'
  corruption (required)
  NOT TESTED
  [1]
  $ raftsim run s.json --node "$complete files" --portable | unwrap | pick -o 'the optional fault [^:]*|AS EXPECTED'
  the optional fault "corrupt" never happened
  AS EXPECTED

If raftsim is the storage, the checksums are its own.

  $ raftsim run s.json --node "$complete raftsim" --trace - | pick -o 'refuses to start|^(FAILED|AS EXPECTED)' | uniq
  refuses to start
  AS EXPECTED

## Such a program loses no durable writes, and gets no initial logs (all)

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "600ms", "crash": 2, "lost_writes": "all"}]' >s.json
  $ raftsim run s.json --node "$complete" | pick -o '^NOT TESTED[^,]*'
  NOT TESTED: the scenario needs lost_writes
  [1]
  $ scenario '"workload": {"clients": 0}, "disk": {"fsync_lies": "50%"}, "initial": [{"node": 1, "log": [1]}]' >s.json
  $ for storage in files raftsim; do
  >   raftsim run s.json --node "$complete $storage" | pick -o '^(disk.fsync_lies|initial|NOT TESTED|AS EXPECTED)' | xargs
  > done
  disk.fsync_lies initial NOT TESTED
  AS EXPECTED

## A setting wins over the limits of a program, and over what --portable changes (all)

  $ scenario '"workload": {"value_bytes": 100}, "expect": {"commits_at_least": 1000}' >s.json
  $ sed 's/"stays_alive": True/&, "max_value_bytes": 8, "max_commands": 10, "min_nodes": 3, "assumes": ["fifo"]/' ../tools/nodes/template.py >small.py
  $ adapted() { # Prints the scenario of a run that fails at once.
  >   rm -rf f; raftsim sweep s.json --portable --seeds 1..1 --node "$python -S small.py" -f f --set expect.elections_at_most=0 "$@" >/dev/null 2>&1
  >   $python -c 'import json, sys; s = json.load(sys.stdin)["scenario"]; print(*(s.get(key) for key in ("workload", "network", "expect", "faults")))' <f/*.json
  > }
  $ adapted
  {'value_bytes': 8, 'rate': '10.000/s'} None {'keeps_promises': True, 'elections_at_most': 0} None
  $ adapted --set workload.value_bytes=200 --set network.fifo=false --set network.bandwidth=1MB/s
  {'value_bytes': 200, 'rate': '10.000/s'} {'fifo': False, 'bandwidth': '1MB/s'} {'keeps_promises': True, 'elections_at_most': 0} None
  $ adapted --set 'workload={rate:20/s}' --set 'faults=[{at:1ms,crash:3}]'
  {'rate': '20/s', 'value_bytes': 8} None {'keeps_promises': True, 'elections_at_most': 0} [{'at': '1ms', 'crash': 3, 'optional': True}]
  $ adapted --set workload.rate=null
  {'value_bytes': 8} None {'keeps_promises': True, 'elections_at_most': 0} None

## A setting that cannot take effect is refused (all)

  $ sed 's/"stays_alive": True/&, "min_nodes": 3/' ../tools/nodes/template.py >three.py; scenario >s.json
  $ refused raftsim run s.json --portable --node "$python -S three.py" --set nodes=2
  raftsim: --set 'nodes=2': the node declares that it needs a larger cluster
  $ refused raftsim run s.json --election-timeout 1s --set 'raft={election_timeout:200ms}'
  raftsim: --set 'raft={election_timeout:200ms}': the node keeps timeouts of its own, to which all times are scaled; change them in its code
  $ refused raftsim test -qv --set expect.keeps_rules=false
  raftsim: --set 'expect.keeps_rules=false': --rules and 'raftsim test' check the rules; waive one with --allow
  $ refused raftsim test -qv --set faults.9.at=1s | unwrap | pick -o '"faults" has [^,]*|--set fits only|a test needs half of them'
  "faults" has 2 items
  --set fits only
  a test needs half of them

## The test leaves out the scenarios that a setting does not fit, and names them (all)

  $ raftsim test -qv --node builtin --runs 100 --set nodes=3 --json r.json >out; pick 'not tested|^churn' <out; sed -n '/^All scen/,$p' out | unwrap
  churn passed 11 runs (without a scenario that --set does not
  single-node not tested --set does not fit its scenarios
  witnesses not tested --set does not fit its scenarios
  priorities not tested --set does not fit its scenarios
  single-faults not tested --set does not fit its scenarios
  All scenarios were changed by --set nodes=3, except those that it does not fit, which were left out: churn-members, second-vote, leads-again, figure-8-on-five, single-node, snapshot-over-conflict, learner-returns, refused-requests, joint-minority, witnesses, priorities, quiet, quiet-logs, quiet-partitions, quiet-roles, quiet-requests, single-faults, swarm, swarm-hosts, swarm-leases, swarm-long PASSED: 100 runs; 21 scenarios left out by --set (raftsim's built-in Raft)
  $ raftsim merge -v r.json | cmp - out
  $ raftsim test -qv --runs 1 --set raft.pre_vote=false | pick '^pre-vote'
  pre-vote not tested --set does not fit its scenarios
  [1]

## A timeout that the node obeys is not taken for its own

  $ raftsim test -qv --runs 1 --set raft.election_timeout=1s | grep -c 'keeps its own'
  0
  [1]

## Correct Rafts pass with other sizes and durations (all)

  $ slow; for setting in nodes=1 nodes=2 nodes=5 nodes=7 duration=200ms duration=5s raft.check_quorum=false; do
  >   echo $setting: $(raftsim test -qv --runs $(effort required 140) --set $setting | tail -n 1 | sed 's/ (raftsim.*//; s/: [0-9]* runs//')
  > done
  nodes=1: PASSED; fault tolerance was not tested; 46 scenarios left out by --set
  nodes=2: PASSED; fault tolerance was not tested; 47 scenarios left out by --set
  nodes=5: PASSED; 25 scenarios left out by --set
  nodes=7: PASSED; 28 scenarios left out by --set
  duration=200ms: PASSED; 41 scenarios left out by --set
  duration=5s: PASSED; 14 scenarios left out by --set
  raft.check_quorum=false: PASSED; 15 scenarios left out by --set

