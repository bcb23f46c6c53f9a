`raftsim run` prints a pass on one screen, a failure in the same layout, and the rest on request.

  $ forget='"faults": [{"at": "500ms", "crash": "all", "lost_writes": "200ms", "for": "10ms"}]'

`fits ROWS COMMAND` prints the verdict, and whether the screen is larger than that.

  $ fits() { "${@:2}" >out; fold -w 80 out | awk -v most=$1 'NR == most + 1 { print "too long" }'; tail -n 1 out | pick -o '^FAILED[^(]*'; }

Only the timeline of the script and the expectations may make a pass longer. The timeline has at least three rows.

  $ passes() {
  >   raftsim run "$@" >out; awk -v file="$1" 'length > 80 && !/^Repeat: / { print file ": " $0 }' out
  >   awk -v file="$1" '/^[^ ]/ { own = 0 } /^  expectation / { own = 1; rows-- }
  >     !own && !/^ +([0-9.]+ s|\.\.\.)  / && ++rows == 25 - 3 { print file ": too long" }' out
  > }

## A failure has the layout of a pass, with the violation and two commands

  $ scenario "$forget" >s.json; raftsim run s.json
  s.json, seed 1 (raftsim's built-in Raft)
    x
  
    0.174 s  node 1 becomes leader of term 1
    0.500 s  nodes 1, 2, 3 crash
    0.500 s  the disks of nodes 1, 2, 3 lose durable writes
    0.510 s  nodes 1, 2, 3 restart
    0.759 s  node 1 becomes leader of term 2
    0.759 s  the run of 3 nodes ends, with 26 entries committed
  
    Election Safety       held for 1 leader
    Leader Append-Only    held for 26 changes to leaders' logs
    Log Matching          held for 84 states of logs
    Leader Completeness   violated
    State Machine Safety  held for 146 commits and applied entries
    other properties      8 held, 4 not checked
    hash                  07d096d163bd4904
    The same seed gives this run and this hash. --details prints more.
  
    Node 1 became leader without committed entry 26
      Leader Completeness (paper, Figure 3) was violated in step 327, at 0.759 s.
      The disks of nodes 1, 2, 3 lost writes that they had reported as durable,
      which Raft need not survive.
      After that, node 1 became leader of term 2 without entry 26 of term 1, which
      node 1 had committed in term 1; the log of node 1 has no entry 26 (its log
      ends at 10).
      Check: leader_completeness.new_leader_lacks_entry
  
    The nodes at 0.759 s
    node  role      term  vote  commit  last entry    members
       1  leader       2     1       0  11 of term 2  1, 2, 3
       2  follower     2     1       0  10 of term 1  1, 2, 3
       3  follower     2     1       0  10 of term 1  1, 2, 3
  
  Repeat: raftsim run s.json --seed 1
  Next: raftsim explain s.json --seed 1
  FAILED: Leader Completeness was violated (raftsim's built-in Raft)
  [1]

## Each expectation has a row, and a missed one names its line

  $ cat >s.json <<'END'
  > {"nodes": 5, "duration": "6s",
  >  "faults": [{"at": "2s", "crash": "leader", "for": "3s"}],
  >  "expect": {"answered_within": "200ms", "during": [{"from": "2s", "until": "5s",
  >    "new_leader_within": "100ms",
  >    "commits_at_least": 10}]}}
  > END
  $ raftsim run s.json | sed -n '/^  expectation /,$p'
    expectation          limit   measured  result
    answered_within      200 ms  510 ms    MISSED  s.json:3
        9 of 330 operations were late.
        The slowest began at 2.023 s.
    progress_within      10 s    283 ms    met
    from 2.000 s to 5.000 s:
      commits_at_least   10      91        met
      new_leader_within  100 ms  160 ms    MISSED  s.json:4
  
  Repeat: raftsim run s.json --seed 1
  Next: raftsim explain s.json --seed 1
  FAILED: 2 of 4 expectations were missed (raftsim's built-in Raft)
  [1]
  $ raftsim run s.json | grep -c '/expect\|[0-9]\.[0-9]\{4\}\|[0-9][mu]s'
  0
  [1]
  $ raftsim run s.json --json | members pointer | sort -u
  "pointer":"/expect/answered_within"
  "pointer":"/expect/during/0/commits_at_least"
  "pointer":"/expect/during/0/new_leader_within"
  "pointer":"/expect/progress_within"
  [1]

## A fault that waits for a second event shows how to follow the first

  $ first='{"when": {"leader_elected": "any"}, "isolate": "it", "for": "20ms"}'
  $ scenario '"faults": ['"$first"',
  >   {"when": {"leader_elected": "any"}, "after": "5ms", "crash": "it", "for": "100ms"}]' >s.json
  $ raftsim run s.json >out; pick -o '^fault 2.*|To follow.*|^FAILED[^(]*' <out
  fault 2 happens never MISSED s.json:2
  To follow the same one, write
  FAILED: 1 fault never happened
  $ scenario '"faults": ['"$first, $(pick -o '\{"after.*\}' <out)]" | raftsim run - | pick -o 'crashes|^AS EXPECTED'
  crashes
  AS EXPECTED

## A crowded timeline keeps the elections, and the events before the failure

  $ scenario '"duration": "9s", "nemeses": [{"every": "20ms", "pause": "a follower", "for": "1ms", "until": "6s"},
  >   {"every": "2s", "crash": "leader", "for": "400ms", "until": "6s"}],
  >   "faults": [{"at": "8s", "crash": "all", "lost_writes": "200ms", "for": "10ms"}]' | sed 's/"duration": "1s", //' >s.json
  $ raftsim run s.json >out; pick -c 'becomes leader' <out; raftsim run s.json --trace - | pick -c '\] [0-9] becomes leader'
  4
  4
  [1]
  $ pick -o 'lose durable writes|nodes 1, 2, 3 restart|other events' <out; [ "$(grep -c pauses out)" -lt 10 ]
  lose durable writes
  nodes 1, 2, 3 restart
  other events

## The name of a file stays text

  $ mkdir all; name=$'all/a\n::error::b \033[2J.json'
  $ scenario '"faults": [{"at": "1ms", "resume": 1}], "expect": {"commits_at_least": 9999}' >"$name"; scenario >all/good.json
  $ for command in 'run all' 'run all --details' 'run all --seeds 1..2' 'run all --failures f' 'sweep all --seeds 1..2 --failures g' \
  >   'replay f' 'check all/*' 'explain all/a*' 'explain f/a*' 'shrink all/a* --runs 9 -o small.json' 'measure all/a*'; do
  >   eval "raftsim $command" 2>&1 | grep -a -e '^::' -e $'\033' | sed "s|^|$command: |"
  > done
  [1]
  $ raftsim run all | sed -n 's/^Repeat: //p' >command; bash command | tail -n 1
  FAILED: 1 of 2 expectations was missed (raftsim's built-in Raft)
  [1]

## --details and -v print the rest

  $ scenario "$forget" >s.json
  $ raftsim run s.json --details 2>&1 | grep -v 'wall time' >details
  [1]
  $ pick -o '^hash|^violated|^The last steps' <details
  hash
  violated
  The last steps
  $ raftsim run s.json -v 2>trace | grep -v 'wall time' | diff - details
  [1]
  $ pick -c 'lost writes' <trace
  3

## A failure of many nodes stays short

  $ scenario "$forget"', "nodes": 31' >s.json; fits 60 raftsim run s.json --failures saved
  FAILED: Leader Completeness was violated
  $ scenario '"nodes": 31, "expect": {"progress_within": "1us"}' >s.json; fits 80 raftsim run s.json
  FAILED: Progress was violated
  $ fits 60 raftsim run lease-beyond-drift --seed 2 --set expect=null
  FAILED: Linearizability was violated
  $ scenario '"nodes": 31' >s.json; fits 60 raftsim-unrepeatable run s.json --double-check 1
  FAILED: the run is not reproducible
  $ pick '^In the .* run' <out
  In the first run:
  In the second run:

## A long list is cut off, and says so

  $ times() { for _ in $(seq "$1"); do echo "$2"; done | paste -sd,; }
  $ scenario "\"faults\": [$(times 30 '{"at": "500ms", "crash": 1}')]" >s.json
  $ fits 40 raftsim run s.json --strict; pick 'more lines' <out
  FAILED: a part of the scenario tested nothing, or not what it seems to
  ... and 52 more lines, which --details prints

Each expectation has its row, however many there are.

  $ scenario "\"expect\": {\"during\": [$(times 16 '{"from": "0s", "until": "1s", "commits_at_least": 9999}')]}" >s.json
  $ raftsim run s.json | pick -c 'MISSED s.json:1'
  16
  [1]

## A pass tells what happened, and what held

  $ scenario '"nodes": 5, "faults": [{"at": "400ms", "partition": [["leader", "a follower"], "rest"], "for": "500ms"}]' >s.json
  $ raftsim run s.json >out; grep -v 'other properties' out
  s.json, seed 1 (raftsim's built-in Raft)
    x
  
    0.175 s  node 1 becomes leader of term 1
    0.400 s  the network splits: nodes 1, 4 | nodes 2, 3, 5
    0.613 s  node 2 becomes leader of term 2
    0.900 s  the partition ends
    1.051 s  the run of 5 nodes ends, with 29 entries committed
  
    Election Safety       held for 2 leaders
    Leader Append-Only    held for 31 changes to leaders' logs
    Log Matching          held for 141 states of logs
    Leader Completeness   held for 1 check of a new leader's log
    State Machine Safety  held for 264 commits and applied entries
    hash                  4eb669cd8301bf57
    The same seed gives this run and this hash. --details prints more.
  
    expectation      limit  measured  result
    progress_within  10 s   283 ms    met
  
  AS EXPECTED (raftsim's built-in Raft)
  $ raftsim run s.json --double-check 1 | grep -v 'double check' | diff - out
  $ raftsim run s.json --details | pick '^hash|Safety'
  hash 4eb669cd8301bf57
  holds Election Safety 2 leaders
  holds State Machine Safety 264 commits and applied entries

## A pass says which properties it did not fully check

  $ scenario >s.json
  $ raftsim run s.json --node ../build/tests/tick.so --rules | pick 'not checked|^Not tested|rule'
  Leader Completeness not checked: no leader was elected after a commit
  other properties 5 held, 2 held in part, 5 not checked
  keeps_rules met
  No rule was broken in 983 steps.
  Not tested: its reads, its answers to clients and its state machine. raftsim
  $ raftsim run s.json --node ../build/tests/tick.so --rules --details | pick -o 'rules are off' | uniq
  rules are off
  $ raftsim run s.json --no-checks | pick 'held|CHECKS'
  CHECKS WERE OFF (--no-checks): nothing was verified.

## Each fault and its end have a line

  $ tell() {
  >   scenario '"nodes": 4, "faults": [{"at": "500ms", '"$1"'}]' | raftsim run - | pick '^0.50[01] s' | cut -d' ' -f3-
  > }
  $ for fault in '"crash": "all"' '"pause": 2' '"isolate": [1, 2]' '"bridge": 1' '"mesh": [[1, 2]]' \
  >   '"partition": [[1], [2, "clients"], [3, 4]]' '"cut": {"from": 1, "to": [2, 3]}' \
  >   '"clog": {"from": 1, "to": "all", "both_ways": true}' '"link": {"from": "all", "to": "all", "drop": "5%", "delay": "9ms"}' \
  >   '"disk": {"nodes": 2, "hangs": true}' '"clock": {"nodes": 2, "jump": "1ms", "rate": "-10%"}'; do
  >   tell "$fault"', "for": "1ms"'
  > done
  nodes 1, 2, 3, 4 crash
  nodes 1, 2, 3, 4 restart
  node 2 pauses
  node 2 resumes
  nodes 1, 2 are isolated
  the isolation of nodes 1, 2 ends
  only node 1 reaches both halves of the network
  the partition ends
  only some pairs of nodes can communicate
  the partition ends
  the network splits: node 1 | node 2, clients | nodes 3, 4
  the partition ends
  messages from node 1 to nodes 2, 3 are cut off
  the fault of messages from node 1 to nodes 2, 3 ends
  messages between node 1 and nodes 2, 3, 4 are held up
  the fault of messages between node 1 and nodes 2, 3, 4 ends
  messages among nodes 1, 2, 3, 4: 5% lost, delay up to 9 ms
  the fault of messages among nodes 1, 2, 3, 4 ends
  the disk of node 2 hangs
  the disk fault of node 2 ends
  the clock of node 2 jumps 1 ms ahead and runs 10% slow
  the clock fault of node 2 ends
  $ for step in '"restart": [2, 3]' '"remove": [3, 4]' '"transfer": "any"' '"compact": 1' '"corrupt": 2'; do tell "$step"; done
  nodes 2, 3 crash
  nodes 2, 3 restart
  an operator asks to remove nodes 3, 4
  an operator asks to transfer leadership to any node
  node 1 is asked for a snapshot
  corruption targets the disk of node 2
  $ for step in '"transfer": 2' '"add": 4, "as": "learner"' '"replace": {"node": 3, "by": 4}' '"members": [1, 2]' '"promote": 4'; do
  >   scenario '"nodes": 4, "members": [1, 2, 3], "faults": [{"at": "500ms", "optional": true, '"$step"'}]' |
  >     raftsim run - | pick -o '(an operator|rejected:) .*'
  > done
  an operator asks to transfer leadership to node 2
  an operator asks to add node 4 as learner
  an operator asks to replace node 3 by node 4
  an operator asks to change the members to nodes 1, 2
  an operator asks to promote node 4
  rejected: promote node 4

## Expectations do not push out the leaders that follow the script's steps

  $ echo '{"nodes": 5, "duration": "5s", "faults": [{"at": "1s", "crash": "leader", "for": "1s"}, {"at": "3s", "isolate": "leader"}],
  >   "expect": {"answered_within": "9s", "elections_at_most": 9, "terms_at_most": 9, "commits_at_least": 1, "leader_within": "1s"}}' >s.json
  $ raftsim run s.json | pick -o 'becomes leader|crashes|is isolated' | paste -sd,
  becomes leader,crashes,becomes leader,is isolated,becomes leader

## A shortened timeline keeps every election

  $ raftsim run test/churn >out; pick 'other events' <out; pick -c 'becomes leader' <out
  ... 56 other events ('--trace -' has every step)
  13
  $ raftsim run test/churn --details | pick -o '[0-9]+ elected'
  13 elected
  $ scenario '"nodes": 1' | raftsim run - | pick -o 'node . becomes.*'
  node 1 becomes leader of term 1

## A pass fits with many nodes, many warnings and long paths

  $ long=$(printf 'folder-%s/' {1..30}); mkdir -p $long; cp ../build/tests/tick.so $long
  $ scenario "\"faults\": [$(printf '{"at": "%sms", "crash": 1},' {300..600}) {\"at\": \"700ms\", \"restart\": 1}]" >$long/s.json
  $ passes $long/s.json --node $long/tick.so --rules; pick '^fault 2 |more lines|^AS' <out
  fault 2 (line 1): the fault "crash" had no effect: no node that it selected
  ... and 200 more lines, which --details prints
  AS EXPECTED (--node ...er-26/folder-27/folder-28/folder-29/folder-30//tick.so)
  $ scenario '"nodes": 128, "workload": {"clients": 0}, "faults": [{"at": "1ms", "crash": "all", "for": "900ms"},
  >   {"at": "910ms", "partition": ["a majority", "rest"]}]' >s.json
  $ passes s.json; pick 'crash|splits' <out
  0.001 s nodes 1 to 128 crash
  0.910 s the network splits: 65 nodes | 63 nodes

## Each shipped scenario fits (all)

  $ slow
  $ for file in ../scenarios/*.json ../scenarios/test/*.json; do passes $file --max-steps 20000; done

## A printed command names a shipped scenario without its folder

  $ unmet=(--set expect.commits_at_least=99999)
  $ named() { "$@" 2>&1 | pick -o 'raftsim (run|explain) [^ ]*' | sort -u; :; }
  $ named raftsim run test/churn "${unmet[@]}"
  raftsim explain test/churn
  raftsim run test/churn
  $ named raftsim run test/churn "${unmet[@]}" --seeds 1..2
  raftsim explain test/churn
  raftsim run test/churn
  $ named raftsim explain test/churn "${unmet[@]}" --json
  raftsim run test/churn
  $ named raftsim sweep test/churn "${unmet[@]}" --seeds 1..1 -j 1
  raftsim explain raftsim-failures/churn-1.json
  raftsim run test/churn

The name is not used if it would mean a file of the user's.

  $ mkdir test; scenario >test/churn.json
  $ named raftsim run scenarios/test/churn.json "${unmet[@]}"
  raftsim explain scenarios/test/churn.json
  raftsim run scenarios/test/churn.json

## The script's own writes and reads are shown with the node that answers

  $ echo '{"faults": [{"at": "0s", "expire_timer": 1}, {"at": "1s", "isolate": 1},
  >   {"at": "1s", "propose": {"to": 1, "key": "k", "value": "a value that is long"}},
  >   {"at": "3s", "read": {"to": "leader", "key": "k", "client": 1}},
  >   {"at": "4s", "read": {"to": "leader", "key": "other"}}]}' >s.json
  $ raftsim run s.json | pick '^[0-9].* (write|read)'
  1.000 s a client asks node 1 to write k = a value that is ...
  1.512 s node 3 confirms the write k = a value that is ...
  3.000 s a client asks node 3 to read k
  3.009 s node 3 answers the read with k = a value that is ...
  4.000 s a client asks node 3 to read other
  4.006 s node 3 answers the read with other = nothing
