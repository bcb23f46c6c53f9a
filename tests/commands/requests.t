What becomes of a scripted request: "once", "expect_committed" and "expect_value".

  $ cp ../scenarios/minority-write.json s.json
  $ rows() { raftsim run s.json "$@" | unnamed | pick '^(write|read) x|^(The write|The run ended)|^(FAILED|AS EXPECTED|UNDECIDED)'; }
  $ lost=faults.2.propose

## A write that is sent once to a leader in the minority is lost

  $ raftsim run s.json | pick ' x( |$)' | sed 's/^[0-9.]* s //'
  a client asks node 1 to write x = old
  node 1 confirms the write x = old
  a client asks node 1 to write x = lost
  the client gives up the write x = lost
  a client asks node 5 to read x
  node 5 answers the read with x = old
  write x = old committed committed met
  write x = lost not committed not committed met
  read x "old" "old" met

## A write that is sent again is committed, and its row names its line

  $ rows --set $lost.once=false
  write x = old committed committed met
  write x = lost not committed committed MISSED s.json:14
  read x "old" "lost" MISSED s.json:16
  FAILED: 2 of 4 expectations were missed (raftsim's built-in Raft)
  [1]
  $ raftsim run s.json --set $lost.once=false --json | sed 's/"failure":.*//' | members pointer | pick faults
  "pointer":"/faults/2/propose/expect_committed"
  "pointer":"/faults/3/read/expect_value"
  "pointer":"/faults/0/propose/expect_committed"
  "pointer":"/faults/2/propose/expect_committed"
  "pointer":"/faults/3/read/expect_value"
  [1]

## A write that must be committed fails if it is lost, or refused

  $ rows --set $lost.expect_committed=true | pick MISSED
  write x = lost committed not committed MISSED
  [1]
  $ rows --set faults.0.propose.once=true --set 'faults.0.propose.to=a follower' | pick MISSED
  write x = old committed refused MISSED s.json:9
  read x "old" no value MISSED s.json:16
  [1]

## A write is committed although its client is never told so

The leader crashes after the followers have got the entry.

  $ scenario '"network": {"delay": "10ms"}, "workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "200ms", "propose": {"to": 1, "key": "x", "value": "a", "once": true, "expect_committed": false}},
  >   {"at": "215ms", "crash": 1}]' >s.json
  $ raftsim run s.json | pick -o 'confirms|gives up|^write x.*MISSED'
  gives up
  write x = a not committed committed MISSED
  [1]

## A read can expect that its key has no value, and misses if it gets no answer

  $ rows --set faults.3.read.key=xx --set 'faults.3.read.expect_value=""' | tail -n 2
  read xx no value no value met
  AS EXPECTED (raftsim's built-in Raft)
  $ rows --set 'faults.3.read.expect_value=""' | pick MISSED
  read x no value "old" MISSED
  [1]
  $ rows --set faults.3.at=3020ms --set faults.3.read.once=true | pick MISSED
  read x "old" refused MISSED s.json:16
  [1]

## A request that is still open at the end gets its time

  $ late() { scenario '"faults": [{"at": "900ms", "crash": 3}, {"at": "990ms", '"$1"'}]' >s.json; rows "${@:2}"; }
  $ late '"read": {"to": 3, "key": "x", "expect_value": ""}'
  read x no value no value met
  AS EXPECTED (raftsim's built-in Raft)
  $ late '"propose": {"to": 3, "key": "x", "value": "a", "expect_committed": false}' | pick MISSED
  write x = a not committed committed MISSED s.json:1
  [1]
  $ late '"read": {"to": 3, "key": "x", "expect_value": ""}' --set expect.progress_within=never
  read x no value no value met
  AS EXPECTED (raftsim's built-in Raft)

## The tables of a miss are about its request

  $ raftsim explain s.json --set faults.0.propose.once=true --set 'faults.0.propose.to=a follower' | pick 'are about|^Messages from'
  The tables are about fault 1, propose.expect_committed.
  Messages from 1.500 s to 1.501 s
  [1]

## A write whose comparison fails is committed, and changes nothing

  $ raftsim run s.json --set 'faults.2={at:5500ms,propose:{to:leader,key:x,value:b,compare:true,expect_committed:true}}' | pick -o '(finds|write|read) .*(x = b.*|met)'
  write x = b
  finds another value, and so leaves out x = b
  write x = old committed committed met
  write x = b committed committed met
  read x "old" "old" met

## A key stays text

  $ scenario '"faults": [{"at": "500ms", "read": {"to": 1, "key": "a\n::error::b is a long key", "expect_value": "c"}}]' >s.json
  $ raftsim sweep s.json --seeds 1..1 2>&1 | pick error | sed -n 1p
  s.json, seed 1: fault 1, read.expect_value (line 1): read a?::error::b is ...: expected "c", saw no value
  [1]

## A violation leaves a request without a result unchecked

  $ rows --set 'faults.1={at:2s,crash:all,lost_writes:1s,for:10ms}'
  write x = old committed committed met
  write x = lost not committed not checked
  read x "old" not checked
  The run ended early.
  FAILED: Leader Completeness was violated (raftsim's built-in Raft)
  [1]

## A failure is saved and replayed with these keys

  $ raftsim run s.json --set $lost.once=false --failures f >/dev/null
  [1]
  $ raftsim replay f/s-1.json | pick STILL
  STILL FAILING in the same way (raftsim's built-in Raft)
  [1]

## --portable drops these expectations, and says so

  $ raftsim run s.json --portable | pick 'not checked$|drops|^AS'
  other properties 10 held, 3 not checked
  fault 1, propose.expect_committed not checked
  fault 3, propose.expect_committed not checked
  fault 4, read.expect_value not checked
  --portable drops it.
  AS EXPECTED; 3 expectations not checked (raftsim's built-in Raft)

## Each kind of node that shows its log is judged (all)

  $ both() { for once in true false; do rows --node "$1" --set $lost.once=$once | pick -o '^write x = lost.*(met|MISSED|checked)'; done | sed 's/.* //' | xargs; }
  $ both ../build/tests/tick.so
  met MISSED
  [1]
  $ both ../tools/nodes/template.py
  met MISSED
  [1]
  $ both ../tests/python/threaded.py
  met MISSED
  [1]
  $ both ../tests/python/store.py
  met MISSED
  [1]

## A black box is judged only by its answers (all)

  $ rows --node 'python3 -S ../tests/nodes/complete.py black-box'
  write x = old committed committed met
  write x = lost not committed not checked
  The write was not confirmed, and the node does not show whether it is in
  read x "old" "old" met
  UNDECIDED: 1 expectation could not be checked
  [1]
  $ rows --node 'python3 -S ../tests/nodes/complete.py black-box' --set $lost.once=false | pick MISSED
  write x = lost not committed committed MISSED s.json:14
  read x "old" "lost" MISSED s.json:16
  [1]

## Keys that cannot be judged are refused

  $ check() { scenario "$1" >x.json; refused raftsim check x.json | sed -n 1p; }
  $ check '"nemeses": [{"every": "1s", "propose": {"to": 1, "key": "k", "expect_committed": true}}]'
  x.json:1:52: /nemeses/0: a nemesis makes many requests; "expect_committed" and "expect_value" can only be used in "faults"
  $ check '"faults": [{"at": "1ms", "read": {"to": 1, "all_keys": true, "expect_value": "a"}}]'
  x.json:1:73: /faults/0/read: "once" and "expect_value" are for the read of one key; write "key" in place of "all_keys"
  $ check '"faults": [{"at": "1ms", "propose": {"to": 1, "key": "k", "expect_committed": "no"}}]'
  x.json:1:118: /faults/0/propose/expect_committed: "no" is not true or false; write one of them, without quotation marks
  $ check '"faults": [{"at": "1ms", "read": {"to": 1, "key": "k", "expect_value": 7}}]'
  x.json:1:111: /faults/0/read/expect_value: 7 is not a string of 0 to 64 bytes
