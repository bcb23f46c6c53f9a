One step of a run: its number in the trace, and the state that `explain --step` prints.

  $ state() { raftsim explain "$@" | sed -En '/from index|^node /,$p'; }
  $ step_of() { raftsim run "${@:2}" --trace - --step-numbers | grep -e "$1" | awk 'NR == 1 { print $1 }'; }
  $ idle='"workload": {"clients": 0}, "expect": {"progress_within": "never"}'
  $ scenario "$idle"', "initial": [{"node": 1, "log": [1, 1, 1, 1, 1, 1, 2]}, {"node": 2, "log": [1, 1]}],
  >   "faults": [{"at": "1ms", "expire_timer": 1}, {"at": "100ms", "compact": 2},
  >     {"at": "200ms", "crash": 3}, {"at": "300ms", "propose": {"to": 1, "key": "k"}}]' >s.json

## A step of a passing run is shown with the state of all nodes

  $ raftsim explain s.json --step "$(step_of 'becomes leader' s.json)"
  s.json, seed 1, step 14 (raftsim's built-in Raft)
  
  [   0.013673] 1  <- 2 vote_response: term 3, granted
  [   0.013673] 1  becomes leader of term 3
  [   0.013673] 1  writes #2: entry 8 of term 3
  [   0.013673] 1  -> 2 append_request: term 3, entry 8 after entry 7 of term 2,
                   commit 0
  [   0.013673] 1  -> 3 append_request: term 3, entry 8 after entry 7 of term 2,
                   commit 0
  
  This is the state after the step:
  node  role          term vote commit  index  1  2  3  4  5  6  7  8
     1  leader           3    1      0      |  1  1  1  1  1  1  2  3
     2  follower         3    1      0      |  1  1
     3  follower         3    1      0      |
  
  A log shows the term of each entry.
  $ state s.json --step 1
  node  role          term vote commit  index  1  2  3  4  5  6  7
     1  follower         2    -      0      |  1  1  1  1  1  1  2
     2  not started      -    -      -      |
     3  not started      -    -      -      |
  
  A log shows the term of each entry.

## Snapshots and nodes that are down are marked

  $ state s.json --step "$(step_of 'commit 8 -> 9' s.json)"
  node  role          term vote commit  index  1  2  3  4  5  6  7  8  9
     1  leader           3    1      9      |  1  1  1  1  1  1  2  3  3
     2  follower         3    1      8      |  s  s  s  s  s  s  s  s  3
     3  down             3    1      -      |  1  1  1  1  1  1  2  3
  
  A log shows the term of each entry.
  A node that is down shows what its disk has, in entries or in a snapshot.
  s: The snapshot of node 2 ends with entry 8 of term 3.

## Long logs are shown in ranges, within 80 columns

  $ log=$(for term in $(seq 1000 1029); do seq 40 | sed "s/.*/$term/"; done | paste -sd,)
  $ scenario '"nodes": 2, "initial": [{"node": 1, "log": ['"$log"']}, {"node": 2, "log": [1000]}]' >long.json
  $ state long.json --step 2
                                   from index  401  441  481  521  561  601  641
  node  role          term vote commit     to  440  480  520  560  600  640  680
     1  follower      1029    -      0      | 1010 1011 1012 1013 1014 1015 1016
     2  follower      1000    -      0      |
  
   from index  681  721  761  801  841  881  921  961 1001 1041 1081 1121 1161
  node     to  720  760  800  840  880  920  960 1000 1040 1080 1120 1160 1200
     1      | 1017 1018 1019 1020 1021 1022 1023 1024 1025 1026 1027 1028 1029
     2      |
  
  A log shows the term of each entry.
  The entries before index 401 are left out; --all shows them.
  $ state long.json --step 2 --all | sed -n 1,4p
                                   from index    1    2   41   81  121  161  201
  node  role          term vote commit     to    1   40   80  120  160  200  240
     1  follower      1029    -      0      | 1000 1000 1001 1002 1003 1004 1005
     2  follower      1000    -      0      | 1000
  $ state long.json --step 2 --all | awk 'length > 80'

## A saved failure shows the same step as its scenario and seed

  $ failing='lease-beyond-drift --seed 2 --set expect=null'
  $ raftsim run $failing --failures f &>/dev/null
  [1]
  $ diff <(state f/*.json --step 300) <(state $failing --step 300)
  $ raftsim replay f/*.json --trace - --step-numbers | pick -o '^300 \[' | uniq
  300 [
  [1]

## A node that hides its state shows none (all)

  $ scenario "$idle"', "faults": [{"at": "1ms", "crash": 3}]' >box.json
  $ state box.json --step 20 --node 'python3 -S ../tests/nodes/complete.py black-box'
  node  role          term vote commit
     1  ?                ?    ?      ?
     2  ?                ?    ?      ?
     3  down             ?    ?      ?
  
  These nodes hide their logs.
  ?: The node does not show this.

## A node that hides only its log shows what it has applied (all)

  $ scenario >busy.json
  $ state busy.json --step 200 --node 'python3 -S ../tests/nodes/complete.py no-log' | pick -o "\| a|'a' marks.*" | uniq
  | a
  'a' marks an entry that was applied.

## Different logs with one index and term are marked, and the violation is shown (all)

This follower does not compare the term of the previous entry.

  $ raftsim help template | sed 's/m\["prev_term"\]/self.term_at(m["prev_index"])/' >careless.py
  $ scenario '"nodes": 2, "initial": [{"node": 1, "log": [2]}, {"node": 2, "log": [1]}],
  >   "workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1}]' >twins.json
  $ run='twins.json --node careless.py'
  $ state $run --step "$(step_of '] 2  writes.*entr' $run)"
  node  role          term vote commit  index  1  2
     1  leader           3    1      0      |  2 *3
     2  follower         3    1      0      |  1 *3
  
  A log shows the term of each entry.
  State that the nodes do not show is inferred from their outputs, and may lag.
  *: Another log has the same term here, but differs in or before this entry.
  
  A property is violated:
    Log Matching (paper, Figure 3) was violated at 0.014 s: two logs contain entry
    2 of term 3 but differ before it: it follows entry 1 of term 1 in the log of
    node 2, and entry 1 of term 2 in the log of node 1.

## A step that the run does not complete is an error

  $ refused raftsim explain s.json --step 99999 | sed 's/only [0-9]*/only N/'
  raftsim: --step 99999: the run completes only N steps; name an earlier one
  $ refused raftsim explain s.json --step 0
  raftsim: --step '0': expected a number from 1 to 18446744073709551615, decimal or 0x hexadecimal
  $ refused raftsim explain s.json --step 5 --json
  raftsim: --step cannot be combined with --json, --format or --when

## The step in which a node ends its process has its number, and the one before it a state (all)

  $ raftsim init >/dev/null && sed -i 's/raft->voted_for = candidate;/abort();/' my_raft.c
  $ cc -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  $ raftsim run s.json --node ./my.so --trace trace --step-numbers &>/dev/null
  [3]
  $ step=$(awk 'END { print $1 }' trace)
  $ raftsim explain s.json --node ./my.so --step $step
  raftsim: --step 6: a node ends the process in step 6; name an earlier one
  [3]
  $ state s.json --node ./my.so --step $((step - 1)) | pick candidate
  1 candidate 3 1 0 | 1 1 1 1 1 1 2

## The numbers in a trace are those of its JSON, and change nothing else

  $ raftsim run s.json -q --trace plain >/dev/null
  $ raftsim run s.json -q --trace json --trace-format jsonl --step-numbers >/dev/null
  $ raftsim run s.json -q --trace numbered --step-numbers >/dev/null
  $ raftsim run s.json -q --trace twice --step-numbers --double-check 1 >/dev/null
  $ sed -n 4,6p numbered
        3 [   0.000000] 3  starts: term 0, empty log
          [   0.001000] -- expire_timer: 1 (/faults/0)
        4 [   0.001000] 1  timer: heard from no leader, asks for pre-votes in term 2
  $ sed '/^#/!s/^.\{8\}//' numbered | cmp - plain; cmp numbered twice
  $ diff <(grep -o '^ *[0-9]\+' numbered | tr -d ' ' | uniq) \
  >   <(grep '"record":"step"' json | members step | cut -d: -f2)

## Each kind of node writes an entry in the same way, and its JSON keeps its own words (all)

  $ raftsim init >/dev/null && cc -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  $ sed -i 's/{"at": "100ms", "compact": 2},//' s.json
  $ for node in builtin ./my.so ../tools/nodes/template.py; do
  >   raftsim run s.json --node $node --trace trace &>/dev/null
  >   pick -o '(last|prev|after) entry 7 of term 2' <trace | sort -u | paste -sd,
  >   grep '[0-9]/[0-9]' trace
  >   raftsim run s.json --node $node --trace - --trace-format jsonl | pick -o 'last [a-z ]*[27]/[27]' | sort -u
  > done
  after entry 7 of term 2,last entry 7 of term 2
  last entry 7/2
  last entry 7 of term 2,prev entry 7 of term 2
  last 2/7
  after entry 7 of term 2,last entry 7 of term 2
  last entry 7/2
