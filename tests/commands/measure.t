raftsim measure. Its figures are checked in test_measure.py, and its page in tests/view.

  $ echo '{"description": "x", "duration": "2s", "faults": [{"at": "1s", "crash": "leader"}]}' >s.json
  $ measure() { raftsim measure s.json --seeds 1..8 -q -j 1 "$@"; }
  $ table() { sed -n "/^$1/,/^\$/p" | sed '1d; $d' | squeeze; }
  $ rows() { table Runs | sed 's/ [0-9]*$//; 1s/ worst seed//'; }

The samples of one run with these faults; a time stands for its tenths of a second.

  $ samples() {
  >   raftsim run s.json --set "faults=[$1]" --set expect.progress_within=never "${@:2}" --json --samples |
  >     pick -o '"to_(leader|answer)_us":"[^"]*"|"needless_elections":[0-9]*' |
  >     sed -E 's/([0-9]+)[0-9]{5}\b/\1/g; s/\b[0-9]{3,5}\b/0/g; s/"//g; s/_us//' | unwrap
  > }

## Two --vary make a grid, and --with goes along

  $ measure --vary 'raft.election_timeout=100ms,[150ms,160ms]' --with raft.heartbeat_interval=10ms,20ms \
  >   --vary nodes=3..4 | rows
  raft.election_timeout raft.heartbeat_interval nodes runs not recovered failed
  100ms 10ms 3 8 0 0
  100ms 10ms 4 8 0 0
  [150ms,160ms] 20ms 3 8 1 0
  [150ms,160ms] 20ms 4 8 0 0
  $ measure --vary nodes=3,3 --with 'network.delay={uniform:[1ms,2ms]},{exponential:1ms,minimum:1ms}' |
  >   table 'From a fault to the next leader' | cut -d ' ' -f 1,2
  nodes network.delay
  3 {uniform:[1ms,2ms]}
  3 {exponential:1ms,minimum:1ms}

## All rows have the same seeds, and implementations stand side by side

  $ measure --vary 'description=a,"b, c"' --node builtin --node ../build/tests/tick.so --csv - 2>text |
  >   cut -d , -f 2- | sed 's/,"*raftsim view.*//; s/"""b, c"""/a/' | sed 1d | sort | uniq -c | squeeze | cut -d , -f 1-3
  2 ../build/tests/tick.so,a,8
  2 builtin,a,8
  $ rows <text
  description node runs not recovered failed
  a builtin 8 0 0
  a ../build/tests/tick.so 8 0 0
  "b, c" builtin 8 0 0
  "b, c" ../build/tests/tick.so 8 0 0
  $ pick lacks <text
  ../build/tests/tick.so was measured without pre_vote, check_quorum, which it lacks.

## The limits that a program declares are not those of the node beside it (all)

  $ raftsim help template | sed 's/"stays_alive": True/&, "max_commands": 20/' >limited.py
  $ raftsim measure s.json --portable --node builtin --node 'python3 limited.py' --seeds 1..1 -q -j 1 | tail -n 1
  2 of 2 runs as expected (raftsim's built-in Raft and --node 'python3 limited.py')

## A cluster that never recovers is counted, and its figures are lower bounds

  $ measure --set expect.progress_within=never --vary faults.0.crash=majority >out
  $ table 'From a fault to the next leader' <out
  faults.0.crash median 95% interval 99% worst mean censored
  majority >1,000 >1,000 >1,000 >1,000 >1,000 8/8
  $ table 'From a fault to the next answer' <out
  faults.0.crash median 95% interval 99% worst mean censored
  majority >1,000 >1,000 >1,000 >1,000 >1,000 8/8
  $ rows <out
  faults.0.crash runs not recovered failed
  majority 8 8 0

## A fault counts if it costs the leader its place

  $ samples '{at:1s,crash:leader}'
  to_leader:2 to_answer:5 needless_elections:0
  $ samples '{at:1s,restart:leader}'
  to_leader:2 to_answer:5 needless_elections:0
  $ samples '{at:1s,isolate:leader}'
  to_leader:2 to_answer:5 needless_elections:0
  $ samples '{at:1s,link:{from:leader,to:rest,drop:100%}}'
  to_leader:2 to_answer:2 needless_elections:0
  $ samples '{at:1s,stop:leader}'
  to_leader:0 to_answer:5 needless_elections:0
  $ samples '{at:1s,crash:a follower}'
  to_leader: to_answer:0 needless_elections:0
  $ samples '{at:1s,pause:leader,for:20ms}'
  to_leader: to_answer:0 needless_elections:0

## A leader that is cut off and never replaced has not recovered

  $ samples '{at:1s,crash:followers}' --set raft.check_quorum=false
  to_leader:>10 to_answer:>10 needless_elections:0
  $ samples '{at:1s,crash:followers},{at:1.5s,pause:a node}' --set workload.clients=0
  to_leader:>10 to_answer: needless_elections:0

## Nor has one that gave up on bad links, if no other comes

  $ samples '{at:1s,link:{from:all,to:all,delay:2s}}' --set workload.clients=0
  to_leader:>6 to_answer: needless_elections:0
  $ measure --set workload.clients=0 --set expect.progress_within=never \
  >   --set 'faults=[{at:1s,link:{from:all,to:all}}]' --vary faults.0.link.drop=1%,99% | rows
  faults.0.link.drop runs not recovered failed
  1% 8 0 0
  99% 8 8 0

## Faults before the first leader count only if none comes

  $ samples '{at:10ms,crash:1}'
  to_leader: to_answer: needless_elections:0
  $ samples '{at:100ms,crash:[1,2]}'
  to_leader:>19 to_answer:>19 needless_elections:0
  $ samples '{at:0s,crash:leader}' --set workload.clients=0
  to_leader:2 to_answer: needless_elections:0

## An election is needless if the leader worked, and was not asked to go

  $ samples '{at:1s,expire_timer:a follower}' --set 'raft={pre_vote:false,check_quorum:false}' --set workload.clients=0
  to_leader: to_answer: needless_elections:1
  $ samples '{at:1s,transfer:any}'
  to_leader: to_answer: needless_elections:0
  $ samples '{at:1s,remove:leader}'
  to_leader: to_answer: needless_elections:0

## Samples do not change the run

  $ raftsim run swarm --seeds 1..5 --json | members hash >wanted
  $ raftsim run swarm --seeds 1..5 --json --samples --brief | members hash | cmp - wanted
  $ refused raftsim run s.json --samples
  raftsim: --samples needs --json, and cannot be combined with --double-check

## A violation is a failure, which is saved and can be reproduced

  $ raftsim measure lease-beyond-drift --set expect=null --vary raft.clock_drift=1%,80% --seeds 1..2 -q >out
  [1]
  $ rows <out
  raft.clock_drift runs not recovered failed
  1% 2 0 2
  80% 2 0 0
  $ sed -n '/failed like/,$p' out
  1%: 2 runs failed like seed 1: Linearizability was violated in step 3114
    To reproduce it: raftsim run lease-beyond-drift --seed 1 --set expect=null --set raft.clock_drift=1%
    Saved in: raftsim-failures/lease-beyond-drift-1.json
  FAILED: 2 of 4 runs failed (raftsim's built-in Raft)
  $ sed -n 's/^  To reproduce it: //p' out | sh | pick ^FAILED
  FAILED: Linearizability was violated (raftsim's built-in Raft)
  [1]
  $ raftsim replay raftsim-failures/* | pick FAILING
  STILL FAILING in the same way (raftsim's built-in Raft)
  [1]

## An expectation that is missed is a failure too

  $ measure --vary expect.elections_at_most=1,2 | sed -n '/failed like/,$p'
  1: 8 runs failed like seed 1: expect.elections_at_most: expected at most 1 election, saw 2
    To reproduce it: raftsim run s.json --seed 1 --set expect.elections_at_most=1
    Saved in: raftsim-failures/s-1.json
  To measure without the scenario's expectations, add --set expect=null.
  FAILED: 8 of 16 runs failed (raftsim's built-in Raft)
  [1]

## A wrong key or value in any row is refused before the first run

  $ refused measure --vary raft.election_timeot=1s,2s
  raftsim: --vary 'raft.election_timeot=1s,2s': raft has no key 'election_timeot'; did you mean 'raft.election_timeout'?
  $ refused measure --vary raft.election_timeout=1s,2 --csv out.csv | pick -o 'with [^ ]*=[^ ]*|did you.*' | unwrap
  with raft.election_timeout=2: did you mean '2s'?
  $ refused measure --vary raft.election_timeout=1s,100ms --vary raft.heartbeat_interval=10ms,200ms
  raftsim: s.json with raft.heartbeat_interval=200ms: /raft/heartbeat_interval: the heartbeat interval (200ms) must be shorter than the minimum election timeout (100ms)
  $ refused measure --vary nodes=3,,5
  raftsim: --vary 'nodes=3,,5': expected a value
  $ refused measure --vary nodes
  raftsim: --vary 'nodes': expected KEY=A,B,C, such as raft.election_timeout=150ms,300ms,1s
  $ refused measure --vary nodes=3 --vary nodes=5
  raftsim: --vary 'nodes=5': this key is varied already; give all its values in one option
  $ refused measure --vary seed=1,2
  raftsim: --vary 'seed=1,2': all rows have the same seeds; use --seeds
  $ refused measure --with nodes=3
  raftsim: --with 'nodes=3': it has to follow the --vary that it goes with
  $ refused measure --vary nodes=3,5 --with duration=2s
  raftsim: --with 'duration=2s': expected 2 values, one for each of nodes
  $ refused measure --vary workload.keys=1..99999999999
  raftsim: --vary and --node make more than 1000 rows; give fewer values
  $ refused measure --seeds 0..18446744073709551615
  raftsim: --seeds: measure runs 1000000 seeds at most
  $ refused raftsim measure - <s.json
  raftsim: measure reads the scenario many times, which a stream such as standard input does not allow; save it to a file first
  $ ls
  s.json

## Text stays text in a spreadsheet

  $ cp s.json ./=s.json
  $ raftsim measure =s.json --seeds 1..1 -q --csv - --vary 'description==1+1,-2,@x,1-2,3/4,1e5,007,12,5%,"a,\"b\""' \
  >   2>/dev/null | python3 -c 'import csv, sys; [print(*line[0:3:2]) for line in csv.reader(sys.stdin)]'
  scenario description
  '=s.json '=1+1
  '=s.json '-2
  '=s.json '@x
  '=s.json '1-2
  '=s.json '3/4
  '=s.json '1e5
  '=s.json '007
  '=s.json 12
  '=s.json 5%
  '=s.json "a,\"b\""

## Outputs replace only their like

  $ measure --csv a.csv --json a.json --html a.html >/dev/null
  $ measure --csv a.csv --json a.json --html a.html >/dev/null
  $ refused measure --json s.json
  raftsim: --json s.json would overwrite a file that is not a report of 'raftsim measure'; choose another name, or remove the file first
  $ refused measure --html a.csv
  raftsim: --html a.csv would overwrite a file that is not a page of 'raftsim measure'; choose another name, or remove the file first
  $ refused measure --csv - --json -
  raftsim: --csv and --json both write to standard output; give each its own file
  $ refused raftsim run a.json
  a.json:1:1: this is a report of 'raftsim measure', not a scenario; use 'raftsim measure --beside'

## An earlier report stands beside, and gives its rows

  $ measure --vary 'faults.0.crash=leader,[1,2]' --vary network.delay=1ms..2ms --json before.json >/dev/null
  $ measure --beside before.json | table 'From a fault to the next leader'
  faults.0.crash median 95% interval (before) 99% (before) worst (before) mean (before) censored
  leader 223 154..278 (223) 278 (278) 278 (278) 216 (216) 0/8
  [1,2] >1,000 >1,000 (>1,000) >1,000 (>1,000) >1,000 (>1,000) >1,000 (>1,000) 8/8
  $ measure --beside before.json --vary 'faults.0.crash=[1, 2],3' | table 'From a fault to the next leader' | cut -d ' ' -f 1-6
  faults.0.crash median 95% interval (before) 99%
  [1, 2] >1,000 >1,000 (>1,000) >1,000
  3 176 - (-) 176 (-)
  $ refused measure --beside before.json --vary faults.0.crash=3
  raftsim: --beside 'before.json': it has figures for none of these rows; vary the same keys with the same values, or leave --vary out to measure its rows
  $ refused measure --beside s.json
  raftsim: --beside 's.json': expected what 'raftsim measure --json' writes: an object of JSON with a list of "rows"
  $ echo '{"rows": [{"settings": {"nodse": 3}}]}' >wrong.json
  $ refused measure --beside wrong.json
  raftsim: --beside 'wrong.json': a scenario has no key 'nodse'; did you mean 'nodes'?

## The recipes run in an empty folder (all)

  $ raftsim measure recipes/three-regions --vary raft.election_timeout=150ms,1s --seeds 1..3 -q | rows
  raft.election_timeout runs not recovered failed
  150ms 3 0 0
  1s 3 0 0
  $ raftsim measure recipes/figure-16 --beside recipes/paper/figure-16 --seeds 1..10 -q |
  >   table 'From a fault to the next leader' | cut -d ' ' -f 1,4,11 | sed -n '2p; 4p; $p'
  150ms..150ms (41,100) 10/10
  150ms..155ms (287) 0/10
  12ms..24ms (30) 0/10

## An interrupted measurement tells the runs so far

  $ in_background raftsim measure s.json --seeds 1..1000000 -q -j 1 --set expect.elections_at_most=0 --json out.json >out
  $ await test -d raftsim-failures
  $ interrupt
  [130]
  $ pick INTERRUPTED <out
  INTERRUPTED: these are the runs so far
  $ members complete <out.json
  "complete":false
