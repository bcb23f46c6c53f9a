Other spellings in scenarios, and the advice for what is still refused.

  $ other=../tests/good_scenarios/other_spellings.json
  $ says() { echo "$1" | refused raftsim check - | sed '/^Examples/,$d' | cut -d: -f3-; }

## Other spellings give the same runs as the standard ones (all)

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
  >  "nemeses": [{"every": "1s", "from": "1s", "link": {"from": "rest", "to": "a node", "drop": "20%"}, "for": "10ms"}]}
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
  $ raftsim run small.json | pick -o '^FAILED: [^(]* was violated'
  FAILED: Leader Completeness was violated
  [1]

## Errors and remarks are where the file has them

  $ printf '{"servers": 3, "election_timeout": 150,\n "events": [\n  {"time": "1s", "type": "kill", "node": "n4"},\n  {"at": "1s", "loss": 5}]}' >x.json
  $ refused raftsim check x.json
  x.json:1:36: /election_timeout: 150 is not a duration; it could mean "150ms" or "150s", so write it with a unit
  x.json:3:42: /events/0/node: 4 is not a node; nodes are numbered from 1 to 3
  x.json:4:24: /events/1/loss: 5 is not a chance; write a percentage or parts per million, such as "2.5%" or "300ppm", or a fraction such as 0.025
  Examples that work:
    Half of the AppendEntries are lost (in "faults"):
      {"at": "2s", "link": {"from": "leader", "to": "rest",
       "messages": "append_request", "drop": "50%"}}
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
  85: /faults/1/restart_after: unknown key "restart_after"; possible here: one action, and "at", "after", "when", "for" or "optional"

## The other keys of the object decide what is suggested

  $ says '{"faults": [{"every": "2s", "isolate": "leader", "for": "500ms"}]}'
  14: /faults/0/every: unknown key "every"; an object with this key belongs in the list "nemeses"; move the whole object there
  $ says '{"faults": [{"at": "1s", "nodes": 2, "fsync": "1s"}]}'
  26: /faults/0/nodes: unknown key "nodes"; it belongs in "disk", as in "disk": {"nodes": 2, "fsync": "1s"}
  38: /faults/0/fsync: unknown key "fsync"; it belongs in "disk", as in "disk": {"nodes": 2, "fsync": "1s"}
  $ says '{"faults": [{"at": "1s", "crash": "leader", "node": 1}]}'
  45: /faults/0/node: unknown key "node"; the nodes belong in the value of the action, such as "crash": 2 or "cut": {"from": 1, "to": 2}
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
  raftsim: --set 'netwrok.nonsense=1': a scenario has no key 'netwrok'; it has $schema, description, shrunk_with, needs_timing, continue_after, continue_at, only_rule, machine_version, compose, compose_quiet, quiet_family, seed, nodes, duration, raft, members, snapshots, network, disk, host, clocks, workload, initial, faults, nemeses, expect, other_rafts, comment

## A value that gives a guess two meanings is refused

  $ fault() { says "{\"faults\": [{$1}]}"; }
  $ for at in '"at": "1s-3s"' '"time": "2 to 5 s"' '"at_ms": [1, 3]'; do fault "$at, \"crash\": 1"; done
  20: /faults/0/at: this could mean a random moment, as in "at": "1s..3s", or the whole time between, as in "at": "1s", "for": "2s"
  22: /faults/0/time: this could mean a random moment, as in "at": "1s..3s", or the whole time between, as in "at": "1s", "for": "2s"
  14: /faults/0/at_ms: this could mean a random moment, as in "at": "1s..3s", or the whole time between, as in "at": "1s", "for": "2s"
  $ for action in '"disconnect": [1, 2]' '"type": "disconnect", "target": "a minority"' '"reboot": "random"' \
  >   '"drop": 1' '"loss": 1' '"drop": 0.5, "node": 1'; do fault "\"at\": 0, $action"; done
  23: /faults/0/disconnect: this could mean "isolate", which cuts each of these nodes off from all others, "partition", which keeps them together, or "cut", which breaks a link between them
  45: /faults/0/target: this could mean "isolate", which cuts each of these nodes off from all others, "partition", which keeps them together, or "cut", which breaks a link between them
  23: /faults/0/reboot: this could mean nodes that run or nodes that are down; write "crash" with "for" for the first, and "restart" for the second
  31: /faults/0/drop: 1 could mean "1%" or "100%", so write it as a percentage
  31: /faults/0/loss: 1 could mean "1%" or "100%", so write it as a percentage
  36: /faults/0/node: this could mean the senders or the receivers; write "from" or "to" instead, with "both_ways": true for both
  $ fault '"at": 0, "type": "crash", "nodes": 2'
  49: /faults/0/nodes: this could mean one node or a number of nodes; write a list of the nodes, such as [2] or [1, 2]
  $ says '{"packet_loss": 1, "network": {"duplicate": "1", "delay": "500..2s"}, "clocks": [{"servers": 2, "rate": "1%"}]}'
  2: /packet_loss: 1 could mean "1%" or "100%", so write it as a percentage
  45: /network/duplicate: 1 could mean "1%" or "100%", so write it as a percentage
  60: /network/delay: 500 is not a duration; it could mean "500ms" or "500s", so write it with a unit
  83: /clocks/0/servers: this could mean one node or a number of nodes; write a list of the nodes, such as [2] or [1, 2]
  $ says '{"nemeses": [{"every": "2s", "crash": 1, "duration": "5s"}], "snapshots": {"interval": 100}}'
  42: /nemeses/0/duration: this could mean "for", the length of each fault, or "until", the time at which the nemesis stops
  75: /snapshots: the key "every" is missing
  76: /snapshots/interval: unknown key "interval"; possible here: "every", "keep", "save" or "restore"
  $ refused raftsim check $other --set network.loss=1
  raftsim: --set 'network.loss=1': 1 could mean "1%" or "100%", so write it as a percentage

## A start time beside an event is refused in the user's words

  $ says '{"faults": [{"when": {"leader_elected": "any"}, "from": "2s", "crash": "it"}]}'
  49: /faults/0/from: a fault with "when" has no start time; it waits for its event once all faults above it have begun

## The nearest guesses with one meaning are accepted

  $ hash_of() { echo "$1" | raftsim run - --set duration=3s "${@:2}" --json | pick -o '"hash":"[^"]*"'; }
  $ diff <(hash_of '{"latency": "9ms", "loss": 0.1, "faults": [{"from": "1s", "to": "2s", "disconnect": 1}, {"at": "1..2s", "reboot": 2},
  >   {"from": "1s", "to": "2s", "type": "delay", "latency": "30ms"}, {"at": "2s", "loss": 1.0, "to": 3}]}') \
  >   <(hash_of '{"network": {"delay": "9ms", "drop": "10%"}, "faults": [{"at": "1s", "for": "1s", "isolate": 1}, {"at": "1s..2s", "restart": 2},
  >   {"at": "1s", "for": "1s", "link": {"from": "all", "to": "all", "delay": "30ms"}}, {"at": "2s", "link": {"from": "all", "to": 3, "drop": 1}}]}')
  $ echo '{"nemeses": [{"every": "2s", "drop": 0.5, "to": "random", "duration": "1s"}]}' | raftsim check -
  standard input: ok
  $ echo '{"nodes": 3, "election_timeout_ms": 300, "heartbeat_ms": 50}' | raftsim check -
  standard input: ok
  $ says '{"election_timeout_ms": [150, 300], "state": true}' | pick '"command"'
  1: the key "command" is missing; write how a node starts, such as "./server --id {node}"

## --set keeps the end of a fault, and its advice stays within the fault

  $ hash_of() { echo "{\"faults\": [{\"isolate\": 1, $1}]}" | raftsim run - "${@:2}" --json | pick -o '"hash":"[^"]*"'; }
  $ { hash_of '"at": "3s", "for": "2s"'
  >   hash_of '"at": "2s", "until": "5s"' --set faults.0.at=3s
  >   hash_of '"at": "3s", "until": "4s"' --set faults.0.until=5s
  >   hash_of '"from": "3s", "to": "4s"' --set faults.0.for=2s
  >   hash_of '"at": "3s", "for": "1s"' --set faults.isolate.until=5s
  > } | uniq -c | awk '{print $1}'
  5
  $ for key in node drop to at_ms restart_after every; do refused raftsim check $other --set faults.0.$key=1; done
  raftsim: --set 'faults.0.node=1': faults.0 has no key 'node'; a path spells it as the name of the fault's action, such as 'crash', with the nodes as its value
  raftsim: --set 'faults.0.drop=1': faults.0 has no key 'drop'; a path spells it as 'link.drop', if the fault changes links
  raftsim: --set 'faults.0.to=1': faults.0 has no key 'to'; a path spells it as 'until' for a time, or 'link.to' for the nodes of a link
  raftsim: --set 'faults.0.at_ms=1': faults.0 has no key 'at_ms'; a path spells it as 'at', with a unit in the value
  raftsim: --set 'faults.0.restart_after=1': faults.0 has no key 'restart_after'; a path spells it as 'for'
  raftsim: --set 'faults.0.every=1': faults.0 has no key 'every'; it has crash, restart, pause, resume, partition, isolate, cut, bridge, mesh, clog, link, disk, corrupt, clock, expire_timer, propose, read, heal, add, remove, promote, demote, replace, members, transfer, compact, stop, upgrade, fail_calls, unfinished_writes, lost_writes, raft, what, beyond, to_campaign, as, joint, at_once, ask, keep, at, after, when, for, optional, comment

## A key that fits nowhere in its fault gets advice

  $ for key in '"every": "2s"' '"delay": "1s"' '"probability": 0.5' '"type": "slow"'; do
  >   says "{\"faults\": [{\"at\": 0, \"crash\": 1, $key}]}"
  > done
  35: /faults/0/every: unknown key "every"; a fault that repeats belongs in the list "nemeses", where "from" takes the place of "at"
  35: /faults/0/delay: unknown key "delay"; it could mean a later start, the length in "for", or slow messages, which need a fault of their own
  35: /faults/0/probability: unknown key "probability"; only a fault in the list "nemeses" can be left to chance: with a range in "every", with "odds" for each event, or with "chance" for each seed
  35: /faults/0/type: unknown key "type"; write the action as a key, such as "crash": 2 or "delay": "50ms"

## Restarting the word that was crashed gets a remark, which --strict allows

  $ script() { echo "{\"faults\": [{\"at\": \"1s\", $1}, {\"at\": \"3s\", $2}]}"; }
  $ script '"kill": "follower"' '"type": "restart", "node": "follower"' | raftsim check -
  standard input: ok, with remarks:
  standard input:1:74: /faults/1/restart: this word selects anew, so the node that it selected in a fault above can stay crashed; give that fault a "for", or write "restart": "crashed"
  $ script '"pause": "leader"' '"resume": "leader"' | raftsim check -
  standard input: ok, with remarks:
  standard input:1:69: /faults/1/resume: this word selects anew, so the node that it selected in a fault above can stay paused; give that fault a "for", or write "resume": "paused"
  $ script '"crash": "leader"' '"restart": "leader"' | raftsim run - --strict --json | pick -o '"id":"other_node"'
  "id":"other_node"
  $ script '"crash": "leader", "for": "1s"' '"restart": "leader"' | raftsim check -
  standard input: ok
  $ script '"crash": "a node"' '"restart": "a node"' | raftsim check -
  standard input: ok
