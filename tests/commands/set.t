--set changes a scenario wherever it is run, and a summary says what the seed drew.

  $ cat >s.json <<'END'
  > {"description": "x", "duration": "1s", "members": [1, 2, 3],
  >  "raft": {"election_timeout": "150ms"}, "network": {"delay": {"exponential": "1ms"}},
  >  "faults": [{"at": "400ms", "crash": "leader", "for": "100ms"},
  >             {"at": "500ms", "link": {"from": 1, "to": 2, "drop": "10%"}}]}
  > END
  $ scenario '"expect": {"elections_at_least": 1}' >good.json

The part of the scenario that a setting leads to, as a saved failure holds it.

  $ after() {
  >   rm -rf f; part=$1; shift
  >   raftsim run s.json --max-steps 1 --failures f "${@/#/--set=}" >/dev/null
  >   python3 -c "import json, sys; print(json.dumps(json.load(sys.stdin)['scenario']$part))" <f/s-1.json
  > }

## A run with settings is the run of a file that says so

  $ scenario '"nodes": 5, "raft": {"election_timeout": ["200ms", "250ms"]}' >five.json
  $ raftsim run five.json --json | members hash >wanted
  $ raftsim run good.json --set nodes=4 --set nodes=5 --set raft.election_timeout=200ms..250ms --json |
  >   members hash | cmp - wanted

## Values are JSON, with or without quotation marks (all)

  $ after "['raft']" 'raft={"election_timeout": ["1s", "2s"], pre_vote: false}' raft.max_sessions=7
  {"election_timeout": ["1s", "2s"], "pre_vote": false, "max_sessions": 7}
  $ after "['network']" network.delay=1ms..2ms 'network.links=[{from:[1,2],to:all,delay:3ms..4ms}]'
  {"delay": {"uniform": ["1ms", "2ms"]}, "links": [{"from": [1, 2], "to": "all", "delay": {"uniform": ["3ms", "4ms"]}}]}
  $ after "['nodes']" 'nodes={one_of:[3,3]}'
  {"one_of": [3, 3], "drawn": 0}
  $ after "['description']" 'description=[1, 2] & "true"'
  "[1, 2] & \"true\""
  $ after "['faults'][0]" 'faults.0.crash=a follower' faults.0.comment=12
  {"at": "400ms", "crash": "a follower", "for": "100ms", "comment": "12"}

## A path names items by position, all of them, or those with a key

  $ after "['faults']" 'faults[0].at=1ms' /faults/1/at=2ms 'faults.*.for=3ms'
  [{"at": "1ms", "crash": "leader", "for": "3ms"}, {"at": "2ms", "link": {"from": 1, "to": 2, "drop": "10%"}, "for": "3ms"}]
  $ after "['faults']" faults.crash.at=1ms faults.link.drop=1 faults.link.for=2ms
  [{"at": "1ms", "crash": "leader", "for": "100ms"}, {"at": "500ms", "link": {"from": 1, "to": 2, "drop": 1}, "for": "2ms"}]
  $ after "['faults']" faults.0=null 'faults.1={at:1ms,heal:all}' faults.link.drop=0 snapshots.every=null
  [{"at": "500ms", "link": {"from": 1, "to": 2, "drop": 0}}, {"at": "1ms", "heal": "all"}]

## A path leads into a value that is written in short, or not at all (all)

  $ after "['raft']" raft.election_timeout.1=1s
  {"election_timeout": ["150ms", "1s"]}
  $ after "['raft']" raft=null raft.election_timeout.0=100ms
  {"election_timeout": ["100ms", "300ms"]}
  $ after "['members']" members.1.priority=5
  [1, {"node": 2, "priority": 5}, 3]
  $ after "['network']" network.delay.minimum=1ms
  {"delay": {"exponential": "1ms", "minimum": "1ms"}}
  $ after "['network']" network.delay.uniform=1ms..2ms
  {"delay": {"uniform": ["1ms", "2ms"]}}
  $ after "['network']" network.delay.percentiles.{0=1ms,99.9=2ms,100=1s}
  {"delay": {"percentiles": {"0": "1ms", "99.9": "2ms", "100": "1s"}}}

## A wrong key is refused with the nearest right one

  $ for key in raft.election_timout check_quorum raft.timeout faults.link.dealy nodes.min host.x xyzzy; do
  >   refused raftsim run s.json --set $key=1s
  > done
  raftsim: --set 'raft.election_timout=1s': raft has no key 'election_timout'; did you mean 'raft.election_timeout'?
  raftsim: --set 'check_quorum=1s': a scenario has no key 'check_quorum'; did you mean 'raft.check_quorum'?
  raftsim: --set 'raft.timeout=1s': raft has no key 'timeout'; did you mean 'raft.election_timeout'?
  raftsim: --set 'faults.link.dealy=1s': faults.link has no key 'dealy'; did you mean 'faults.link.delay'?
  raftsim: --set 'nodes.min=1s': nodes has no key 'min'; set it as a whole
  raftsim: --set 'host.x=1s': host has no key 'x'; it has timer, written, send, apply, preempts, by_node, comment
  raftsim: --set 'xyzzy=1s': a scenario has no key 'xyzzy'; it has $schema, description, shrunk_with, needs_timing, continue_after, continue_at, only_rule, machine_version, compose, compose_quiet, quiet_family, seed, nodes, duration, raft, members, snapshots, network, disk, host, clocks, workload, initial, faults, nemeses, expect, other_rafts, comment
  $ refused raftsim run s.json --set faults.3.at=1s
  raftsim: s.json with faults.3.at=1s: "faults" has 2 items, counted from 0
  $ refused raftsim run s.json --set faults.0.at=1ms --set network.links.drop=1% --set nodes=3
  raftsim: s.json with network.links.drop=1%: "links" has 0 items
  $ refused raftsim run s.json --set faults.pause.at=1s
  raftsim: s.json with faults.pause.at=1s: no item of "faults" has the key "pause"; name the items by a position, or all by *, as in faults.*.pause
  $ refused raftsim run s.json --set nodes
  raftsim: --set 'nodes': expected KEY=VALUE, such as raft.election_timeout=300ms

## A wrong value is refused with the nearest right one

  $ for setting in raft.election_timeout={300,300millis,150-300,150ms\,300ms} raft.pre_vote=off \
  >     network.drop=5 workload.rate=50 disk.unfinished_writes=tron; do
  >   refused raftsim check s.json --set $setting --set nodes=3 | pick -o 'with [^ ]*=[^ ]*|did you mean [^?]*' | unwrap
  > done
  with raft.election_timeout=300: did you mean '300ms'
  with raft.election_timeout=300millis: did you mean '300ms'
  with raft.election_timeout=150-300: did you mean '150ms..300ms'
  with raft.election_timeout=150ms,300ms: did you mean '[150ms,300ms]'
  with raft.pre_vote=off: did you mean 'false'
  with network.drop=5: did you mean '5%'
  with workload.rate=50: did you mean '50/s'
  with disk.unfinished_writes=tron: did you mean "torn"
  $ refused raftsim run s.json --set raft.election_timeout=20ms --set nodes=3
  raftsim: s.json with raft.election_timeout=20ms: /raft/election_timeout: the heartbeat interval (50ms, the default of raft.heartbeat_interval) must be shorter than the minimum election timeout (20ms)
  $ refused raftsim run s.json --set 'network.delay={uniform:[1ms,2ms}'
  raftsim: --set 'network.delay={uniform:[1ms,2ms}': expected ',' or ']' after '{uniform:[1ms,2ms'
  $ refused raftsim run s.json --set "nodes=$(printf '[%.0s' {1..20})" | pick -o 'expected [a-z ]*'
  expected fewer brackets after

## The mistakes of a file are told with their places in it

  $ printf '{"description": "x",\n "nodes": 0}' >bad.json
  $ refused raftsim run bad.json --set duration=1s
  bad.json:2:11: /nodes: 0 is not a whole number from 1 to 128
  $ raftsim check bad.json --set nodes=1
  bad.json: ok

## Printed commands and saved failures reproduce the run

  $ set -- --set 'faults=[{at:0s,crash:all,comment:it'\''s}]' --set raft.pre_vote=false
  $ raftsim run good.json "$@" --failures f --json | members hash >wanted
  [1]
  $ raftsim run good.json "$@" | sed -n 's/^Repeat: //p' | tee command
  raftsim run good.json --seed 1 --set 'faults=[{at:0s,crash:all,comment:it'\''s}]' --set raft.pre_vote=false
  [1]
  $ sh -c "$(cat command) --json" | members hash | cmp - wanted
  [1]
  $ raftsim replay f/good-1.json --json | members hash | cmp - wanted
  [1]
  $ raftsim sweep - --seeds 1..1 -f g -q --set nodes=3 --set expect.elections_at_least=9 <good.json |
  >   sed -n 's/^To reproduce the first failure: //p' >command
  [1]
  $ sh command | pick MISSED
  elections_at_least 9 1 MISSED
  [1]
  $ refused raftsim explain f/good-1.json --set nodes=5
  raftsim: f/good-1.json is a saved failure, which already holds the seed, what was left out and what was expected; leave --set out

## Every command that runs a scenario takes it (all)

  $ set -- --set expect.elections_at_most=0 --set expect.elections_at_least=null
  $ raftsim explain good.json "$@" --json | members verdict
  "verdict":"unexpected"
  [1]
  $ raftsim shrink good.json "$@" --time 10m -j 1 2>/dev/null | pick -o '"elections_at_most": 0'
  "elections_at_most": 0
  $ raftsim compare good.json --node builtin --seeds 1..1 "$@" | pick -o '^good.json.* expect[.][a-z_]*'
  good.json misses expect.elections_at_most
  good.json 1 expect.elections_at_most
  $ for command in 'sweep good.json --seeds 1..1' 'explain good.json' 'shrink good.json' \
  >     'compare good.json --node builtin' 'test --runs 1' 'hunt --draw 1 -b b -s good.json'; do
  >   refused raftsim $command --set nodes=0 | pick -o 'with nodes=0'
  > done | uniq -c | squeeze
  6 with nodes=0

## The summary, the trace and JSON say what the seed drew

  $ scenario '"raft": {"election_timeout": {"one_of": ["1s", [ "150ms",
  >   "160ms" ]]}}, "faults": [{"at": {"uniform": ["1ms", "9ms"]}, "pause": 1, "for": "1ms"}],
  >   "nemeses": [{"chance": 0, "every": {"one_of": ["1s"]}, "crash": 1}]' >drawn.json
  $ raftsim run drawn.json --seed 2 --trace t --details | pick drew
  drew raft.election_timeout=150ms..160ms faults.0.at=2.619ms
  $ raftsim run drawn.json --seed 1 --trace t --details | pick drew
  drew raft.election_timeout=1s faults.0.at=5.121ms
  $ pick '^#' <t
  # drawn.json, seed 1
  # drew raft.election_timeout=1s
  # drew faults.0.at=5.121ms
  $ raftsim run drawn.json --seeds 1..2 --json | pick -o '"drawn":\{[^}]*\}'
  "drawn":{"raft.election_timeout":"1s","faults.0.at":"5.121ms"}
  "drawn":{"raft.election_timeout":["150ms","160ms"],"faults.0.at":"2.619ms"}
  $ raftsim run good.json --details | grep -c drew
  0
  [1]

## The times of a step are drawn from distributions, and a saved failure holds them

  $ after "['faults'][0]" faults.0.at=100ms..200ms 'faults.0.for={exponential:1ms}'
  {"at": "188.477ms", "crash": "leader", "for": "272us"}
  $ set -- --set faults.0.at=300ms..400ms --set expect.elections_at_most=0
  $ raftsim run s.json "$@" --seeds 1..3 --json --failures g | members hash | tee wanted | sort -u | wc -l
  3
  [1]
  $ raftsim replay g/s-{1,2,3}.json --json | members hash | cmp - wanted
  [1]
  $ refused raftsim run s.json --set faults.0.at=0s..1001ms
  raftsim: s.json with faults.0.at=0s..1001ms: /faults/0/at: this can be after the end of the run (1s); increase "duration"

## Keys are completed

  $ raftsim help --complete -- run --set ra | cut -f 1
  raft.
  $ raftsim help --complete -- measure --vary faults.0.li | cut -f 1
  faults.0.link.
  $ raftsim help --complete -- measure --with=raft.he | cut -f 1
  --with=raft.heartbeat_interval=
