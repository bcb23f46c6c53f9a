What tested nothing is said, and is a failure with --strict.

`run` prints the remarks of a scenario of five seconds with these members, and `steps`
those of one with this script. The exit code is that of --strict.

  $ with() { printf '{"description": "x", "duration": "5s", %s}' "$1"; }
  $ run() { with "$1" | raftsim run --details - --strict | squeeze | sed -n '/^Remarks/,/^$/{/^[^ R]/p}'; }
  $ steps() { run '"faults": ['"$1"']'"${2:+, $2}"; }
  $ nemesis() { echo '"nemeses": [{"crash": 1, "for": "9ms", '"$1"'}]'; }

## Steps that changed nothing

  $ steps '{"at": "1s", "crash": 1}, {"at": "2s", "crash": 1}'
  fault 2 (line 1): the fault "crash" had no effect: no node that it selected was up
  [1]
  $ steps '{"at": "1s", "resume": 1}'
  fault 1 (line 1): the fault "resume" had no effect: no node that it selected was paused
  [1]
  $ steps '{"at": "1s", "restart": "crashed"}'
  fault 1 (line 1): the fault "restart" had no effect: no node that it selected could start; to restart all running nodes, use "crash" with "for"
  [1]
  $ steps '{"at": "1s", "heal": "all"}'
  fault 1 (line 1): the fault "heal" had no effect: nothing was broken
  [1]
  $ steps '{"at": "1s", "heal": "network"}'
  fault 1 (line 1): the fault "heal" had no effect: nothing was broken
  [1]
  $ steps '{"at": "1s", "isolate": 1}' '"nodes": 1'
  fault 1 (line 1): the fault "isolate" had no effect: it separated no nodes
  [1]
  $ steps '{"at": "1s", "partition": ["all"]}'
  fault 1 (line 1): the fault "partition" had no effect: it separated no nodes
  [1]
  $ steps '{"at": "1s", "add": 2}'
  fault 1 (line 1): the fault "add" had no effect: the members already were as requested
  [1]

What the scenario allows is said, and is not a failure.

  $ steps '{"at": "1s", "crash": 1}, {"at": "2s", "crash": 1, "optional": true}'
  fault 2 (line 1): the fault "crash" had no effect: no node that it selected was up
  $ steps '{"when": {"term_reached": 99}, "crash": 1, "optional": true}'
  fault 1 (line 1): the optional fault "crash" never happened: it has been waiting since 0.000 s for {"term_reached": 99}

## Steps that took effect, but that no node felt

  $ down() { steps '{"at": "1s", "crash": 3}, {"at": "2s", '"$1"'}'; }
  $ down '"isolate": 3'
  fault 2 (line 1): the fault "isolate" had no effect: each link that it selected led to or from a node that was down all the time
  [1]
  $ down '"partition": [[1, 2], [3]], "for": "1s"'
  fault 2 (line 1): the fault "partition" had no effect: each link that it selected led to or from a node that was down all the time
  [1]
  $ down '"cut": {"from": "clients", "to": 3}'
  fault 2 (line 1): the fault "cut" had no effect: each link that it selected led to or from a node that was down all the time
  [1]
  $ down '"link": {"from": 1, "to": 3, "delay": "1s"}'
  fault 2 (line 1): the fault "link" had no effect: each link that it selected led to or from a node that was down all the time
  [1]
  $ down '"disk": {"nodes": 3, "fsync": "1s"}'
  fault 2 (line 1): the fault "disk" had no effect: no node that it selected wrote anything in that time
  [1]
  $ down '"clock": {"nodes": 3, "rate": "9%"}'
  fault 2 (line 1): the fault "clock" had no effect: no node that it selected was up in that time
  [1]
  $ down '"pause": 3, "for": "1s"'
  fault 2 (line 1): the fault "pause" had no effect: no node that it selected was running
  [1]
  $ steps '{"at": "1s", "crash": 3}' '"nemeses": [{"every": "1s", "from": "1s", "isolate": 3}]'
  nemesis 1 (line 1): the nemesis "isolate" never struck: each link that it selected led to or from a node that was down all the time
  [1]
  $ steps '{"at": "2s", "disk": {"nodes": 1, "hangs": true}, "for": "1s"}' '"workload": {"clients": 0}'
  fault 1 (line 1): the fault "disk" had no effect: no node that it selected wrote anything in that time
  [1]
  $ steps '{"at": "1s", "clock": {"nodes": 1, "rate": "0%"}}'
  fault 1 (line 1): the fault "clock" had no effect: what it sets was so before
  [1]
  $ steps '{"at": "1s", "link": {"from": 1, "to": 2, "drop": "0%"}}'
  fault 1 (line 1): the fault "link" had no effect: what it sets was so before
  [1]
  $ steps '{"at": "1s", "disk": {"nodes": 1, "fsync_errors": 0}}'
  fault 1 (line 1): the fault "disk" had no effect: what it sets was so before
  [1]
  $ run '"clocks": [{"nodes": 1, "rate": "0%"}]'
  clocks.0 (line 1): this changes no clock: a "rate" of 0% is the usual one, and there is no "offset"
  [1]

The node comes back before the fault ends; a clock is set back; a seed may draw a usual
clock.

  $ steps '{"at": "1s", "crash": 3, "for": "1s"}, {"at": "1500ms", "isolate": 3, "for": "1s"}'
  $ steps '{"at": "1s", "clock": {"nodes": 1, "rate": "9%"}},
  >   {"at": "2s", "clock": {"nodes": 1, "rate": "0%"}}'
  $ run '"clocks": [{"nodes": 1, "rate": {"one_of": ["0%", "0%"]}}]'

## Remarks are for programs as well

  $ with '"faults": [{"at": "1s", "resume": 1}]' >a.json
  $ raftsim run a.json --json --strict | pick -o '"verdict":"[a-z_]*","exit_code":.,'
  "verdict":"tested_nothing","exit_code":1,
  [1]
  $ raftsim run a.json --json | pick -o '"remarks":\[\{"id":"[a-z_]*","pointer":"[^"]*","text":"'
  "remarks":[{"id":"no_effect","pointer":"/faults/0","text":"

## Steps that did something

  $ steps '{"at": "1s", "restart": 1}, {"at": "2s", "pause": 1, "for": "1s"}'
  $ steps '{"at": "1s", "isolate": 1}, {"at": "2s", "heal": "all"}'

The node is down for longer than by the first step alone; or it is not.

  $ steps '{"at": "1s", "crash": 1, "for": "1s"}, {"at": "1500ms", "crash": 1, "for": "1s"}'
  $ steps '{"at": "1s", "crash": 1, "for": "1s"}, {"at": "1500ms", "crash": 1, "for": "1ms"}'
  fault 2 (line 1): the fault "crash" had no effect: no node that it selected was up
  [1]

That the node refuses to start is an effect.

  $ steps '{"at": "1s", "crash": 2}, {"at": "2s", "corrupt": 2}, {"at": "3s", "restart": 2}'

## Random faults that never struck

  $ run "$(nemesis '"every": "1s"')"
  $ run "$(nemesis '"every": "20s"')"
  nemesis 1 (line 1): the nemesis "crash" never struck: its first turn would have come after its end
  [1]
  $ run "$(nemesis '"when": {"writing": 1, "what": "snapshot"}')"
  nemesis 1 (line 1): the nemesis "crash" never struck: {"writing": 1, "what": "snapshot"} never happened in its time
  [1]
  $ run "$(nemesis '"when": {"writing": 1}, "odds": 0')"
  nemesis 1 (line 1): the nemesis "crash" never struck: its event happened, but its "odds" or "after" left no turn
  [1]
  $ run '"nemeses": [{"every": "1s", "resume": "paused"}]'
  nemesis 1 (line 1): the nemesis "resume" never struck: no node that it selected was paused
  [1]
  $ run '"network": {"drop": "1ppm"}'
  network.drop (line 1): no message was lost
  [1]
  $ run '"network": {"messages": [{"from": 1, "kind": "install_request", "lost": true}]}'
  network.messages.0 (line 1): no message matched this rule
  [1]

One seed may lack a nemesis, but not all.

  $ run "$(nemesis '"every": "1s", "chance": 0')"
  nemesis 1: left out of this run, by "chance" or --without
  $ with "$(nemesis '"every": "1s", "chance": 0')" >a
  $ raftsim run a --strict --seeds 1..3 | pick '^ *nemesis'
  nemesis 1 (line 1), in every seed: this nemesis was left out of the run
  [1]
  $ with "$(nemesis '"every": "1s", "chance": "50%"')" >a
  $ raftsim run a --strict --seeds 1..20 | pick 'runs as'
  20 of 20 runs as expected (raftsim's built-in Raft)

## Clients and expectations

  $ steps '{"at": "0s", "cut": {"from": "clients", "to": "all", "both_ways": true}}'
  workload: no client was ever answered by a server; for a run without clients, write "clients": 0
  [1]
  $ run '"workload": {"start": "5s"}'
  workload (line 1): no client was ever answered by a server; for a run without clients, write "clients": 0
  [1]
  $ run '"workload": {"clients": 0}'
  $ propose='{"at": "2s", "propose": {"to": 1, "key": "k"}}'
  $ steps '{"at": "1s", "crash": "all"}, '"$propose"', {"at": "3s", "read": {"to": 2, "key": "k"}}'
  fault 2 (line 1): no server answered the client of this fault within the "duration"
  fault 3 (line 1): no server answered the client of this fault within the "duration"
  [1]
  $ steps '{"at": "1s", "crash": 1}, '"$propose"', {"at": "4999ms", "read": {"to": 2, "key": "k"}}'
  $ leases='"workload": {"operations": {"set": 1, "read_lease": 1}}'
  $ run "$leases"
  workload.operations.read_lease (line 1): each of these reads goes through a majority, because "lease_reads" is off in "raft"
  [1]
  $ run "$leases"', "raft": {"lease_reads": true}'
  $ run '"expect": {"leader_within": "1s", "during": [{"from": "2s", "leader_within": "1s"}]}'
  expect.during.0.leader_within (line 1): node 1 already led when this time window began; to require an election, use "new_leader_within"
  [1]
  $ run '"expect": {"new_leader_within": "1s"}'

## What the text of a scenario shows

  $ partition() { echo '"nodes": 5, "faults": [{"at": "1s", "partition": '"$1"'}]'; }
  $ check() { with "$1" | raftsim check - "${@:2}" 2>/dev/null; }
  $ check "$(partition '["leader", "a follower"]')"
  standard input: ok, with remarks:
  standard input:1:63: /faults/0: this partition puts each of these 2 nodes into a group of its own; to keep them together, write [[..., ...], "rest"]; if it is meant, write each as a list, [[...], [...]]
  $ run "$(partition '["leader", "a follower"]')"
  fault 1 (line 1): this partition puts each of these 2 nodes into a group of its own; to keep them together, write [[..., ...], "rest"]; if it is meant, write each as a list, [[...], [...]]
  [1]
  $ check "$(partition '[["leader"], ["a follower"]]')"
  standard input: ok
  $ check "$(partition '["leader", "rest"]')"
  standard input: ok
  $ check "$(nemesis '"every": "20s", "chance": "1%"')" --json | pick -o '"valid".*"line":1,'
  "valid":true,"problems":[],"remarks":[{"id":"never_struck","line":1,

Some seeds have a turn.

  $ check "$(nemesis '"every": {"one_of": ["20s", "1s"]}')"
  standard input: ok

## Remarks are counted over seeds and shards (all)

Some seeds have to transfer leadership, so that step is needed, and no remark names it.

  $ with '"nemeses": [{"every": "20s", "crash": 1}], "faults": [{"at": "2s", "transfer": 1}]' >a.json
  $ sweep() { raftsim sweep a.json -j 2 --seeds 1..60 "$@" 2>/dev/null; }
  $ sweep --json all | pick '^ *nemesis'
  nemesis 1 (line 1), in every seed: the nemesis "crash" never struck: its first turn would have come after its end
  $ sweep --strict | pick 'FAILED|fault 1'
  FAILED: a part of a scenario tested nothing, or not what it seems to (--strict) (raftsim's built-in Raft)
  [1]
  $ sweep --strict -q | pick -o 'nemesis 1.*, in every seed'
  nemesis 1 (line 1), in every seed
  [1]
  $ raftsim merge all --strict | pick -o 'nemesis 1.*, in every seed'
  nemesis 1, in every seed
  [1]
  $ for i in 1 2 3; do sweep --shard $i/3 --json $i >/dev/null; done
  $ raftsim merge 3 1 2 1 --json m >/dev/null; cmp m all && grep -o '"pointer":"/nemeses/0","seeds":[0-9]*' m
  "pointer":"/nemeses/0","seeds":60

Reports of older versions have none.

  $ sed 's/,"remarks":\[[^]]*\]//' all >old; raftsim merge old --strict | pick ^PASSED
  PASSED: 60 runs (raftsim's built-in Raft)
