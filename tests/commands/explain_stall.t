The report of a stall has tables of observations. tests/second_opinion/test_screens.py checks their numbers.
These cases check that the tables show what tells one defect from another.

  $ example() {
  >   rm -f my_*; raftsim init >/dev/null; sed -i.old "$1" my_raft.c && ! cmp -s my_raft.c my_raft.c.old &&
  >     cc -g -w -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  > }
  $ counted() { unwrap | pick -o "$@" | sed -E 's/[0-9]{2,}|[0-9]+\.[0-9]+/N/g'; }

## Nodes that never campaign are shown, and a rule that all obey is not

Each request for a vote restarts the timer of its receiver. Node 3 is behind, and has a fast clock.

  $ example 's/    send_to(raft, candidate, reply);/& reset_election_timer(raft);/'
  $ scenario '"clocks": [{"nodes": 3, "rate": "100%"}], "workload": {"sessions": false}, "expect": {"progress_within": "2s"},
  >   "raft": {"election_timeout": ["150ms", "200ms"]}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "100ms", "isolate": 3, "for": "800ms"}]' >s.json
  $ raftsim explain s.json --node ./my.so >out; table 'How it began' <out; table 'The nodes' <out; table Timers <out; table Messages <out
  time step event
  0.000 s the timer of node 1 expires
  0.007 s 14 node 1 becomes leader of term 1
  0.100 s node 3 is isolated
  0.900 s the isolation of node 3 ends
  0.901 s 413 node 1 commits up to entry 72
  0.906 s 419 node 1 steps down as leader of term 1
  node role term vote commit last entry members
  1 follower 26 72 74 of term 1 1, 2, 3
  2 follower 26 71 74 of term 1 1, 2, 3
  3 candidate 26 3 6 7 of term 1 1, 2, 3
  node timers campaigns writes refused
  1 0 0 21 20
  2 0 0 22 22
  3 18 18 17 17
  link sent last at the last one
  1 -> 2 2 0.902 s append_request: term 1, prev entry 71 of term 1, 3
  entries, commit 71
  2 -> 1 2 0.907 s append_response: term 1, match 74
  1 -> 3 18 2.850 s vote_response: term 26, refused
  1 -> 3 2 0.902 s append_request: term 1, prev entry 7 of term 1, 64
  entries, commit 71
  3 -> 1 18 2.846 s vote_request: term 26, last entry 7 of term 1
  3 -> 1 2 0.904 s append_response: term 8, refused
  2 -> 3 18 2.851 s vote_response: term 26, refused
  3 -> 2 18 2.846 s vote_request: term 26, last entry 7 of term 1
  $ unwrap <out | grep -c 'refuses its vote'
  0
  [1]

The screen of `run` and the released fields of JSON have the tables too.

  $ titles='How it began|The nodes at|Timers and requests|Messages from'
  $ raftsim run s.json --node ./my.so | pick -o "$titles"
  The nodes at
  Timers and requests
  Messages from
  [1]
  $ raftsim explain s.json --node ./my.so --json | members in_the_way clue | pick -o "^\"[a-z_]+\"|$titles"
  "in_the_way"
  How it began
  The nodes at
  Timers and requests
  Messages from
  "clue"
  The nodes at
  Timers and requests
  Messages from

## A follower that ignores the commit index is shown with what it was sent

  $ example '/raft->commit_index = max(raft->commit_index, committed)/d'
  $ scenario '"faults": [{"at": "0s", "expire_timer": 1}], "workload": {"sessions": false}, "expect": {"progress_within": "1s"}' >s.json
  $ raftsim explain s.json --node ./my.so >out; table 'The nodes' <out; table Messages <out | counted '1 -> 2 [^>]*commit [0-9]+' | sed -n 1p
  node role term vote commit last entry members
  1 leader 1 1 82 82 of term 1 1, 2, 3
  2 follower 1 1 0 82 of term 1 1, 2, 3
  3 follower 1 1 0 82 of term 1 1, 2, 3
  1 -> 2 N N s append_request: term 1, prev entry N of term 1, 1 entry, commit N

## A large cluster has short tables, and --all has the rest

  $ example '/raft->commit_index = max(raft->commit_index, committed)/d'
  $ scenario '"nodes": 45, "duration": "200ms", "faults": [{"at": "0s", "expire_timer": 1}], "workload": {"clients": 0},
  >   "expect": {"progress_within": "400ms"}' | sed 's/"duration": "1s", //' >s.json
  $ raftsim explain s.json --node ./my.so >out; table 'The nodes' <out; table Messages <out | tail -n 1
  node role term vote commit last entry members
  1 leader 1 1 2 2 of term 1 1 to 45
  2..45 follower 1 1 0 2 of term 1 1 to 45
  ... and 232 more rows, which 'explain --all' shows
  $ raftsim explain s.json --node ./my.so --all | table Messages | pick -o '^[0-9]+ -> [0-9]+' | sort -u | wc -l
  1980

The leader's links come first, and a field of JSON says that it was cut.

  $ raftsim explain s.json --node ./my.so --set faults.0.expire_timer=40 | table Messages | pick -o '^[0-9]+ -> [0-9]+' | sed -n 1p
  1 -> 40
  $ terms=$(for node in $(seq 45); do printf '{"node": %d, "term": %d},' $node $node; done)
  $ raftsim explain s.json --set "initial=[${terms%,}]" --set network.drop=100% --json | members in_the_way | pick -o 'Messages from|and [0-9, ]*more rows' | tail -n 2
  Messages from
  and 1948 more rows

## Nodes that differ about the members do not lack a majority (all)

A leader that has removed itself does not campaign, although the others need its log.

  $ cp ../tests/python/{changing,changing_raft,threaded,threaded_raft}.py .
  $ sed -i 's/return self.me in members or self.commit < index/return self.me in members/' changing_raft.py
  $ scenario '"nodes": 2, "workload": {"rate": "10/s"}, "expect": {"progress_within": "2s"}, "faults": [
  >   {"at": "0s", "expire_timer": 1}, {"at": "300ms", "cut": {"from": 1, "to": 2}, "for": "600ms"},
  >   {"at": "310ms", "remove": 1, "optional": true}, {"at": "400ms", "crash": 1, "for": "500ms"}]' >s.json
  $ raftsim explain s.json --node changing.py >out; table 'The nodes' <out | pick -o '(1, )?2( .uncommitted.)?$'
  2 (uncommitted)
  1, 2
  $ raftsim run s.json --node changing.py --details | cat - out | grep -c 'no majority'
  0
  [1]

## Messages that raftsim cannot read are shown with their contents, and idle threads are not (all)

  $ cp ../tests/python/threaded.py .
  $ sed 's/self.next\[peer\] = min.*/reply.clear()/' ../tests/python/threaded_raft.py >threaded_raft.py
  $ scenario '"workload": {"rate": "20/s"}, "expect": {"progress_within": "3s"}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "0s", "crash": 3, "for": "900ms"}, {"at": "500ms", "restart": "leader"}]' >s.json
  $ raftsim explain s.json --node threaded.py >out
  $ counted -e '-> 3 [0-9,]+ [0-9.]+ s tcp, \{"call": "append"' -e '3 -> . [0-9,]+ [0-9.]+ s tcp, \{"term": ., "ok": false' <out | tr 12 LL
  -> 3 N N s tcp, {"call": "append"
  3 -> L N N s tcp, {"term": L, "ok": false
  $ grep -c 'a thread' out
  0
  [1]
  $ raftsim explain s.json --node threaded.py --all | pick -o 'The threads at the end'
  The threads at the end

## A vote that is sent after its sync is no reason to cite the rule on timers (all)

  $ scenario '"workload": {"rate": "20/s"}, "network": {"messages": [{"kind": "append_response", "lost": true}]},
  >   "expect": {"progress_within": "1s"}' >s.json
  $ raftsim explain s.json --node "python3 -S ../tests/nodes/complete.py" | pick -o 'link sent lost|Guilty step|The rule'
  link sent lost

A node that hides its log or its role gets no such column.

  $ for variant in no-log "no-role opaque"; do
  >   raftsim explain s.json --set network.messages=[] --set network.drop=70% --node "python3 -S ../tests/nodes/complete.py $variant"
  > done | pick '^node (role|timers)'
  node role term vote commit members
  node timers campaigns starts writes refused
  node role term vote commit last entry members
  node timers starts writes refused

## Faults that take no time are faults too, also in the first instant of a window

  $ missed() { scenario "$1"', "expect": {"during": [{"from": "500ms", "commits_at_least": 999}]}' | raftsim explain - | table 'How it began'; }
  $ missed '"faults": [{"at": "500ms", "restart": [1, 2, 3]}]' | pick restarts
  0.500 s node 1 restarts, with its log up to entry 26
  0.500 s node 2 restarts, with its log up to entry 26
  0.500 s node 3 restarts, with its log up to entry 26
  [1]
  $ missed '"faults": [{"at": "500ms", "clock": {"nodes": 2, "jump": "2s"}}]' | pick clock
  0.500 s the clock of node 2 jumps 2 s ahead
  [1]

## A silent link is shown

The leader sends node 3 nothing but its refusals of votes, and does not adopt that node's terms.

  $ example 's/^    if (message->term > raft->term) {/if (message->term > raft->term \&\& from != 3) {/
  >   /^static void send_entries/,/^{/s/^{/{ if (follower == 3) return;/'
  $ scenario '"faults": [{"at": "0s", "expire_timer": 1}], "workload": {"sessions": false}, "expect": {"progress_within": "2s"}' >s.json
  $ raftsim explain s.json --node ./my.so | table Messages | pick '^1 -> 3'
  1 -> 3 9 1.986 s vote_response: term 1, refused
  1 -> 3 1 0.001 s vote_request: term 1, last entry 0 of term 0

Here the leader never sends anything to node 3, and node 3 is cut off.

  $ raftsim explain s.json --node ./my.so --set 'faults.1={at:5ms,cut:{from:3,to:rest}}' --set expect.progress_within=never \
  >   --set 'expect.during=[{from:500ms,commits_at_least:999}]' | table Messages | pick '^[12] -> 3'
  1 -> 3 0 0.001 s vote_request: term 1, last entry 0 of term 0
  2 -> 3 0
  [1]

## Nodes may send messages as they start

  $ example 's/is_majority(raft, votes)/votes > 9/'
  $ sed -i 's/.timeout = timeout/&, .start = timeout/' my_node.c
  $ cc -g -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  $ scenario '"expect": {"progress_within": "1s"}' >s.json
  $ raftsim explain s.json --node ./my.so | table Timers
  node timers campaigns starts writes refused
  1 2 3 1 13 13
  2 2 3 1 13 13
  3 1 2 1 13 13

## A wait is blamed on what blocked the node, although a fault of its disk lasted longer

  $ reason() { # FSYNC FAULT
  >   echo '{"nodes": 3, "duration": "4s", "faults": [{"at": "1s", "disk": {"nodes": "all", "fsync": "'$1'"}}, {"at": "2s", '"$2"'}]}' |
  >     raftsim run - --json | members reason
  > }
  $ reason 1us '"pause": "leader", "for": "1s"'
  "reason":"node_paused"
  $ reason 200ms '"pause": "leader", "for": "1ms"'
  "reason":"disk"

## A black box has no table of the nodes (all)

  $ scenario '"workload": {"clients": 1, "rate": "5/s", "operations": {"set": 1}}, "expect": {"answers_at_least": 99}' >s.json
  $ raftsim explain s.json --node 'python3 -S ../tests/nodes/complete.py black-box' | pick -o 'The nodes at|^node .*|Messages from'
  node timers starts writes writes done
  Messages from
  [1]
