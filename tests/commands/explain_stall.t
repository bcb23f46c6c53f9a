The report of a stall has observations, and fits in 50 lines.

  $ example() {
  >   rm -f my_*; raftsim init >/dev/null; sed -i.old "$1" my_raft.c && ! cmp -s my_raft.c my_raft.c.old &&
  >     cc -g -w -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  > }
  $ counted() { unwrap | pick -o "$@" | sed -E 's/[0-9]{2,}|[0-9]+\.[0-9]+/N/g'; }
  $ fits() { [ "$(wc -l <"$1")" -le 50 ]; }

## Nodes that never campaign are named, and a rule that all obey is not

Each request for a vote restarts the timer of its receiver. Node 3 is behind, and has a fast clock.

  $ example 's/    send_to(raft, candidate, reply);/& reset_election_timer(raft);/'
  $ scenario '"clocks": [{"nodes": 3, "rate": "100%"}], "workload": {"sessions": false}, "expect": {"progress_within": "2s"},
  >   "raft": {"election_timeout": ["150ms", "200ms"]}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "100ms", "isolate": 3, "for": "800ms"}]' >s.json
  $ raftsim explain s.json --node ./my.so >out; fits out
  $ counted -e 'Nodes 1 and 2 never campaigned\.' -e 'Node 3 campaigned [0-9]+ times, and never won\.' \
  >   -e 'Nodes 1 and 2 refused [^.]*\.' -e '[13] -> [13], [0-9]+ times: [a-z_]+' -e 'no node, link or disk had a fault' <out
  no node, link or disk had a fault
  Nodes 1 and 2 never campaigned.
  Node 3 campaigned N times, and never won.
  Nodes 1 and 2 refused N requests of node 3 that named a less up-to-date log than the voter's.
  3 -> 1, N times: vote_request
  1 -> 3, N times: vote_response
  $ pick '^[123] (follower|candidate)' <out | cut -d ' ' -f 1,2
  1 follower
  2 follower
  3 candidate
  $ unwrap <out | grep -c 'refuses its vote'
  0
  [1]

The screen of `run` and the released fields of JSON have the faults and the counts.

  $ raftsim run s.json --node ./my.so | counted 'had a fault|Nodes 1 and 2 never campaigned'
  had a fault
  Nodes 1 and 2 never campaigned
  [1]
  $ raftsim explain s.json --node ./my.so --json | members in_the_way clue | pick -o '^"[a-z_]+"|never campaigned'
  "in_the_way"
  never campaigned
  "clue"
  never campaigned

## A follower that ignores the commit index is shown with what it was sent

  $ example '/raft->commit_index = max(raft->commit_index, committed)/d'
  $ scenario '"faults": [{"at": "0s", "expire_timer": 1}], "workload": {"sessions": false}, "expect": {"progress_within": "1s"}' >s.json
  $ raftsim explain s.json --node ./my.so | counted 'Node . got a matching request with the commit index [^.]*\.'
  Node 2 got a matching request with the commit index N, but its own is 0.

## A large cluster fits too, and --all has the rest

  $ example '/raft->commit_index = max(raft->commit_index, committed)/d'
  $ scenario '"nodes": 45, "duration": "200ms", "faults": [{"at": "0s", "expire_timer": 1}], "workload": {"clients": 0},
  >   "expect": {"progress_within": "400ms"}' | sed 's/"duration": "1s", //' >s.json
  $ raftsim explain s.json --node ./my.so >out; fits out
  $ pick -o '^The nodes up to 45 have the same row|^Nodes 2 to 45' <out
  The nodes up to 45 have the same row
  Nodes 2 to 45

If no two rows are the same, the longest part is cut.

  $ terms=$(for node in $(seq 45); do printf '{"node": %d, "term": %d},' $node $node; done)
  $ raftsim explain s.json --set "initial=[${terms%,}]" --set network.drop=100% >out; fits out
  $ pick -o '^--all shows|^What the nodes did|^To see' <out
  What the nodes did
  --all shows
  To see
  $ raftsim explain s.json --node ./my.so --all | pick -o '^45 follower|did not fit|^time, s'
  45 follower
  time, s

## Nodes that differ about the members do not lack a majority (all)

A leader that has removed itself does not campaign, although the others need its log.

  $ cp ../tests/python/{changing,changing_raft,threaded,threaded_raft}.py .
  $ sed -i 's/return self.me in members or self.commit < index/return self.me in members/' changing_raft.py
  $ scenario '"nodes": 2, "workload": {"rate": "10/s"}, "expect": {"progress_within": "2s"}, "faults": [
  >   {"at": "0s", "expire_timer": 1}, {"at": "300ms", "cut": {"from": 1, "to": 2}, "for": "600ms"},
  >   {"at": "310ms", "remove": 1, "optional": true}, {"at": "400ms", "crash": 1, "for": "500ms"}]' >s.json
  $ raftsim explain s.json --node changing.py >out; fits out
  $ counted -e 'For node ., the members are [^.]*\.' -e 'Node 1 never campaigned' -e 'No other node voted for node 2' <out
  For node 1, the members are 2; entry 4 is uncommitted.
  For node 2, the members are 1, 2.
  Node 1 never campaigned
  No other node voted for node 2
  $ raftsim run s.json --node changing.py --details | cat - out | grep -c 'no majority'
  0
  [1]

## Messages that raftsim cannot read are shown with their contents, and idle threads are not (all)

  $ cp ../tests/python/threaded.py .
  $ sed 's/self.next\[peer\] = min.*/reply.clear()/' ../tests/python/threaded_raft.py >threaded_raft.py
  $ scenario '"workload": {"rate": "20/s"}, "expect": {"progress_within": "3s"}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "0s", "crash": 3, "for": "900ms"}, {"at": "500ms", "restart": "leader"}]' >s.json
  $ raftsim explain s.json --node threaded.py >out; fits out
  $ counted -e '-> 3, [0-9]+ times: tcp, \{"call": "append"' -e '3 -> ., [0-9]+ times: tcp, \{"term": ., "ok": false' <out | tr 12 LL
  -> 3, N times: tcp, {"call": "append"
  3 -> L, N times: tcp, {"term": L, "ok": false
  $ grep -c 'a thread' out
  0
  [1]
  $ raftsim explain s.json --node threaded.py --all | pick -o 'The threads at the end'
  The threads at the end

## A vote that is sent after its sync is no reason to cite the rule on timers (all)

  $ scenario '"workload": {"rate": "20/s"}, "network": {"messages": [{"kind": "append_response", "lost": true}]},
  >   "expect": {"progress_within": "1s"}' >s.json
  $ raftsim explain s.json --node "python3 -S ../tests/nodes/complete.py" >out
  $ pick -o 'The network lost every append_response|Guilty step|The rule' <out
  The network lost every append_response

A node that hides its log or its role is not said to lack entries or campaigns.

  $ for variant in no-log "no-role opaque"; do
  >   raftsim explain s.json --set network.messages=[] --set network.drop=70% --node "python3 -S ../tests/nodes/complete.py $variant" | unwrap
  > done | pick -o 'an empty log|1 of 3 voters|1, 2 and 3 never campaigned|The network lost'
  The network lost
  The network lost

## Faults that take no time are faults too

  $ missed() { scenario "$1"', "expect": {"commits_at_least": 9999}' | raftsim run - --details | counted "$2"; }
  $ missed '"faults": [{"at": "500ms", "restart": [1, 2, 3]}]' 'had a fault|Nodes 1, 2 and 3 went down 3 times'
  Nodes 1, 2 and 3 went down 3 times
  [1]
  $ missed '"faults": [{"at": "500ms", "clock": {"nodes": 2, "jump": "2s"}}]' 'had a fault|the last one struck at [0-9.]+ s: clock'
  the last one struck at N s: clock
  [1]

## A leader's replies are not counted as requests without an answer

The leader sends node 3 nothing but its refusals of votes, and does not adopt that node's terms.

  $ example 's/^    if (message->term > raft->term) {/if (message->term > raft->term \&\& from != 3) {/
  >   /^static void send_entries/,/^{/s/^{/{ if (follower == 3) return;/'
  $ scenario '"faults": [{"at": "0s", "expire_timer": 1}], "workload": {"sessions": false}, "expect": {"progress_within": "2s"}' >s.json
  $ raftsim explain s.json --node ./my.so | counted 'answered none|It sent no heartbeat, entry or snapshot there'
  It sent no heartbeat, entry or snapshot there

## Nodes may send messages as they start

  $ example 's/is_majority(raft, votes)/votes > 9/'
  $ sed -i 's/.timeout = timeout/&, .start = timeout/' my_node.c
  $ cc -g -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  $ scenario '"expect": {"progress_within": "1s"}' >s.json
  $ raftsim explain s.json --node ./my.so | counted 'and never won'
  and never won

## A wait is blamed on what blocked the node, although a fault of its disk lasted longer

  $ reason() { # FSYNC FAULT
  >   echo '{"nodes": 3, "duration": "4s", "faults": [{"at": "1s", "disk": {"nodes": "all", "fsync": "'$1'"}}, {"at": "2s", '"$2"'}]}' |
  >     raftsim run - --json | members reason
  > }
  $ reason 1us '"pause": "leader", "for": "1s"'
  "reason":"node_paused"
  $ reason 200ms '"pause": "leader", "for": "1ms"'
  "reason":"disk"

## A count that leaves out what a node got as follower says so (all)

Node 1 is replaced as leader, and then refuses commands and appends its successor's entries.

  $ scenario '"faults": [{"at": "0s", "expire_timer": 1}, {"at": "500ms", "transfer": 2}], "expect": {"commits_at_most": 1}' >s.json
  $ raftsim run s.json | counted -i '(as leaders?, )?nodes? [0-9 and]+ (got|appended) [0-9]+ (commands|entries)'
  As leaders, nodes 1 and 2 got N commands
  As leaders, nodes 1 and 2 appended N entries
  [1]

A black box does not show when it leads, so all its commands count.

  $ scenario '"workload": {"clients": 1, "rate": "5/s", "operations": {"set": 1}}, "expect": {"answers_at_least": 99}' >s.json
  $ raftsim run s.json --node 'python3 -S ../tests/nodes/complete.py black-box' |
  >   unwrap | pick -io '(as leaders?, )?nodes 2 and 3 got'
  Nodes 2 and 3 got
  [1]

## A count of the whole run says so in the report of a window

  $ scenario '"workload": {"give_up": "30ms", "delay": "20ms"}, "expect": {"during": [{"from": "900ms", "answers_at_least": 99}]}' >s.json
  $ raftsim run s.json | counted -i '(in this run, )?clients gave up [0-9]+ of [0-9]+'
  In this run, clients gave up N of N
  [1]

## The report of a missed expectation states only what it has counted

  $ missed() { scenario "$1"', "expect": {"during": [{"from": "500ms", "commits_at_least": 999}]}' | raftsim run - | unwrap; }

The messages of a leader are those of its last term.

  $ missed '"faults": [{"at": "0s", "expire_timer": 1}, {"at": "100ms", "isolate": 3},
  >   {"at": "600ms", "transfer": 2}, {"at": "700ms", "transfer": 1}]' | pick -o 'As leader[^,]*, node 1 sent'
  As leader of term 3, node 1 sent
  [1]

The timeouts are those that the nodes have.

  $ missed '"raft": {"by_node": [{"nodes": [1, 2], "election_timeout": "5s..6s"}, {"nodes": 3, "election_timeout": "4s..5s"}]}' |
  >   pick -o '"election_timeout" is [^.]*'
  "election_timeout" is between 4s and 6s
  [1]

A fault in the first instant belongs to the window.

  $ missed '"faults": [{"at": "500ms", "clock": {"nodes": 1, "jump": "5s"}}]' | pick -o 'had a fault|struck at [0-9.]+ s: clock'
  struck at 0.500000 s: clock
  [1]

Clients that give up do not wait for each answer, and their reads are not commands.

  $ missed '"workload": {"rate": "max", "give_up": "12ms", "operations": {"set": 1}}' | pick -o 'only after an answer|one operation at a time'
  one operation at a time
  [1]
  $ missed '"workload": {"give_up": "30ms", "delay": "20ms", "operations": {"read": 1}}' | counted 'gave up [0-9]+ of [0-9]+ [a-z]+'
  gave up N of N operations
  [1]

## The settings in a report are those that the nodes had

  $ missed() { echo '{"duration": "2s", '"$1"', "expect": {"answered_within": "30ms", "reads_at_least": 999}}' | raftsim run - | unwrap; }
  $ missed '"raft": {"by_node": [{"nodes": "all", "max_sessions": 1}]}, "workload": {"clients": 12, "rate": "max", "start": "600ms", "operations": {"set": 1}}' |
  >   pick -o '"max_sessions" is [0-9]+( on node)?' | sort -u
  "max_sessions" is 1 on node
  [1]

A restart can change them.

  $ restarts() { echo '"faults": [{"at": "'$1'", "crash": "all"}, {"after": "10ms", "restart": "all", "raft": {'"$2"'}}]'; }
  $ missed "$(restarts 10ms '"max_pending_reads": 2')"', "raft": {"max_pending_reads": 1}, "network": {"delay": "20ms"},
  >   "workload": {"clients": 8, "rate": "max", "start": "600ms", "operations": {"read": 1}}' |
  >   pick -o '"max_pending_reads" is [0-9]+( on node|\))' | sort -u
  "max_pending_reads" is 2 on node
  "max_pending_reads" is 2)
  [1]
  $ missed "$(restarts 700ms '"election_timeout": "150ms..300ms"')"', "raft": {"election_timeout": "5s..6s"}' |
  >   pick -o '"election_timeout" is [^.]*' | sort -u
  "election_timeout" is between 150ms and 6s
  [1]

The settings of a node that is down, or that restarts in the first instant, do not count.

  $ timeouts() { # FAULTS
  >   echo '{"duration": "3s", "faults": ['"$1"'], "expect": {"during": [{"from": "1s", "commits_at_least": 99}]}}' |
  >     raftsim run - | unwrap | pick -o '"election_timeout" is [^.]*' | sort -u
  > }
  $ slow='"raft": {"election_timeout": "5s..6s"}'
  $ timeouts '{"at": "500ms", "crash": "all"}, {"at": "1s", "restart": "all", '"$slow"'}'
  "election_timeout" is between 5s and 6s
  [1]
  $ timeouts '{"at": "1s", "crash": "all"}, {"at": "1s", "restart": "all", '"$slow"'}'
  "election_timeout" is between 5s and 6s
  [1]
  $ timeouts '{"at": "500ms", "crash": "all"}, {"at": "900ms", "restart": [1, 2], '"$slow"'}'
  "election_timeout" is between 5s and 6s
  [1]

A session may have been closed under an earlier limit, so the reason for a wait quotes none.

  $ missed "$(restarts 1s '"max_sessions": 4096')"', "raft": {"max_sessions": 1}, "workload": {"clients": 8, "start": "600ms", "operations": {"set": 1}}' |
  >   pick -o 'its session had been closed [^)]*\)' | sort -u
  its session had been closed (see "max_sessions")
  [1]
