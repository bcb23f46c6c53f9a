Other spellings in scenarios, and the advice for what is still refused.

  $ other=../tests/good_scenarios/other_spellings.json
  $ says() { echo "$1" | refused raftsim check - | cut -d: -f3-; }

## Other spellings give the same runs as the standard ones

  $ cat >standard.json <<'END'
  > {"nodes": 5, "duration": "4s", "workload": {"clients": 2},
  >  "raft": {"election_timeout": "200ms..400ms", "heartbeat_interval": "40ms"},
  >  "network": {"drop": {"one_of": ["1%", "10ppm"]}, "duplicate": "2.5%", "delay": "1ms..8ms"},
  >  "disk": {"fsync": "1ms..3ms", "write": "0s"},
  >  "faults": [{"at": "500ms", "crash": "leader", "for": "300ms"},
  >    {"at": "1s", "partition": [[1, 2], "rest"], "for": "250ms"},
  >    {"at": "1.5s", "pause": "a follower", "for": "100ms..200ms"},
  >    {"at": "2s", "link": {"from": 1, "to": 2, "delay": "50ms"}, "for": "1s"},
  >    {"at": "2.5s", "link": {"from": "all", "to": "all", "drop": "50%"}},
  >    {"at": "3s", "heal": "all"}],
  >  "nemeses": [{"every": "1s", "from": "1s", "link": {"from": "all", "to": "a node", "drop": "20%"}, "for": "10ms"}]}
  > END
  $ hashes() { raftsim run "$@" --seeds 1..4 --json | pick -o '"hash":"[^"]*"'; }
  $ hashes $other | sort -u | wc -l
  4
  $ diff <(hashes $other) <(hashes standard.json)
  $ diff <(hashes $other --portable --set faults.crash.for=1s) <(hashes standard.json --portable --set faults.crash.for=1s)
  $ diff <(hashes $other --set clients=1 --set network.loss=0.2 --set faults.link.latency=1..9ms --set faults.kill=n3) \
  >   <(hashes standard.json --set workload.clients=1 --set network.drop=20% --set faults.link.delay=1ms..9ms --set faults.crash=3)
  $ raftsim run $other --json | members description
  "description":"Each kind of other spelling."

## A failure in other spellings is saved, replayed and shrunk (all)

  $ echo '{"drop": 0.2, "events": [{"time": "1 sec", "kill": ["the leader", "follower"], "lost_writes_ms": 10, "until": "2s"}]}' >a.json
  $ raftsim run a.json --seed 10 --failures saved &>/dev/null
  [1]
  $ raftsim replay saved/*.json 2>&1 | pick -o '^STILL FAILING'
  STILL FAILING
  [1]
  $ raftsim shrink a.json --seed 10 --time 10m -j 1 -o small.json &>/dev/null
  $ raftsim run small.json | pick -o '^FAILED: [a-z_]*'
  FAILED: leader_completeness
  [1]

## Errors and remarks are where the file has them

  $ printf '{"servers": 3, "election_timeout": 150,\n "events": [\n  {"time": "1s", "type": "kill", "node": "n4"},\n  {"at": "1s", "loss": 5}]}' >x.json
  $ refused raftsim check x.json
  x.json:1:36: /election_timeout: 150 is not a duration; it could mean "150ms" or "150s", so write it with a unit
  x.json:3:42: /events/0/node: 4 is not a node; nodes are numbered from 1 to 3
  x.json:4:24: /events/1/loss: 5 is not a chance; write a percentage or parts per million, such as "2.5%" or "300ppm", or a fraction such as 0.025
  $ printf '{"servers": 5,\n "events": [\n  {"time": "1s", "split": ["n1", "n2"]}]}' | raftsim check - | cut -d: -f1,2
  standard input: ok, with remarks
  standard input:3

## A spelling with two meanings names both, and none replaces another key

  $ says '{"timeout": "5s", "faults": [{"at": 2, "crash": 1, "recover": 1}]}'
  2: /timeout: unknown key "timeout"; it could mean the run's "duration", "election_timeout" in "raft", or the clients' "timeout" in "workload"
  37: /faults/0/at: 2 is not a duration; it could mean "2ms" or "2s", so write it with a unit
  52: /faults/0/recover: unknown key "recover"; it could mean "restart", which starts crashed nodes, or "heal": "network", which ends partitions
  $ says '{"delay": "5ms"}'
  2: /delay: unknown key "delay"; it belongs in "network" or in "workload", as in "network": {"delay": "5ms"} or "workload": {"delay": "5ms"}
  $ says '{"network": {"loss": 0.1, "drop": 0.2}, "clients": 1, "workload": {"clients": 2}}'
  14: /network/loss: unknown key "loss"; it is another spelling of "drop", and cannot stand beside that
  41: /clients: unknown key "clients"; it is another spelling of "workload.clients", and cannot stand beside that
  $ says '{"faults": [{"at": "1s..2s", "crash": 1, "until": "3s"}, {"at": "1s", "isolate": 1, "restart_after": "1s"}]}'
  42: /faults/0/until: unknown key "until"; a fault ends after the time in "for", and "until" can replace that only beside an earlier, constant "at"
  85: /faults/1/restart_after: unknown key "restart_after"; 'raftsim help format' lists the possible keys

## The other keys of the object decide what is suggested

  $ says '{"faults": [{"every": "2s", "isolate": "leader", "for": "500ms"}]}'
  14: /faults/0/every: unknown key "every"; an object with this key belongs in the list "nemeses"; move the whole object there
  $ says '{"faults": [{"at": "1s", "nodes": 2, "fsync": "1s"}]}'
  26: /faults/0/nodes: unknown key "nodes"; it belongs in "disk", as in "disk": {"nodes": 2, "fsync": "1s"}
  38: /faults/0/fsync: unknown key "fsync"; it belongs in "disk", as in "disk": {"nodes": 2, "fsync": "1s"}
  $ says '{"faults": [{"at": "1s", "crash": "leader", "node": 1}]}'
  45: /faults/0/node: unknown key "node"; 'raftsim help format' lists the possible keys
  $ says '{"faults": [{"at": "1s", "cut": {"from": 1, "to": 2, "for": "1s"}}]}'
  54: /faults/0/cut/for: unknown key "for"; it belongs beside "cut", as in "for": "1s"
  $ says '{"descripton": "x", "faults": [{"at": "1s", "crash": "two followers"}]}'
  2: /descripton: unknown key "descripton"; did you mean "description"?
  54: /faults/0/crash: "two followers" is not known; list a word for each node, as in ["a follower", "a follower"]
  $ says '{"partition": [[1], [2, 3]]}'
  2: /partition: unknown key "partition"; it belongs in "faults", as in "faults": [{"partition": [...], "at": "1s"}]

## A name or a word that would be refused is not suggested

  $ says '{"network": {"dealy": true}}'
  14: /network/dealy: unknown key "dealy"; it resembles "delay", which would be refused too: true is not a duration; write a number with a unit, such as "150ms" or "2s" (units: us, ms, s, m, h)
  $ says '{"faults": [{"at": "1s", "crash": "rets"}, {"at": "1s", "bridge": "majorty"}]}' | cut -d, -f1
  35: /faults/0/crash: "rets" is not known; write a node's number
  67: /faults/1/bridge: "majorty" is not known; write a node's number
  $ refused raftsim check $other --set netwrok.nonsense=1
  raftsim: --set 'netwrok.nonsense=1': a scenario has no key 'netwrok'; 'raftsim help format' lists the keys
