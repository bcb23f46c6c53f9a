Nodes that are programs: what --node runs, and what is said of programs that do not keep
to the protocol. Most are the script follower.sh, which starts at once and does what $DOES
says before each answer.

  $ echo '{"description": "x", "duration": "500ms", "workload": {"clients": 0}}' >x.json
  $ run() { raftsim run "$@" 2>&1; }
  $ follower=../tests/nodes/follower.sh template=../tools/nodes/template.py
  $ export DOES=:

This is the interpreter itself, since a wrapper of it takes long to start.

  $ interpreter() { python3 -c 'import sys; print(sys.executable)'; }

## The template elects and commits (all)

  $ scenario '"faults": [{"at": "400ms", "crash": "leader", "for": "200ms"}]' >y.json
  $ run y.json --details --double-check 1 --node "$(interpreter) $template" |
  > pick -o '.*elected.*|.*twice.*|.*Durable before Acknowledged|AS EXPECTED'
  leaders 2 elected, highest term 2
  double check run twice, identical in every step
  ? Durable before Acknowledged
  AS EXPECTED

## The step of a program that was wrong is named (all)

This is the template, but a follower always replaces what it has.

  $ sed 's/if self.term_at(before + 1 + i) != .*/if True:/' $template >cuts.py
  $ raftsim explain ../scenarios/leader-crash.json --seed 17 --node "$(interpreter) cuts.py" 2>/dev/null |
  > unwrap >out
  $ grep -c 'dropped committed entry 16 ' out
  1
  $ grep -c ' deletes entry 16 .* Node [0-9] breaks it in step ' out
  1

## A sweep runs its seeds one by one, because a run takes seconds (all)

  $ raftsim sweep x.json --seeds 1..3 --node "sh $follower" --json r &>out
  [1]
  $ members single <r; grep -c '"batches":.*"3",' r
  "single":true
  1

## The template answers as its page says

Inputs and answers take turns there.

  $ sed -n '/^```json/,/^```/{/^{/p;}' ../tools/manual/protocol.md >all
  $ sed -n 'n;p' all >answers
  $ sed -n 'p;n' all | python3 $template | diff answers - && wc -l <answers
  2

## A name, a path and a command line are told apart (all)

  $ cp $follower own; chmod +x own; run x.json --node ./own | pick -o 'no leader' | uniq
  no leader
  [1]
  $ mkdir 'a b'; cp $follower 'a b/c'; run x.json --node "sh 'a b/c'" | pick -o 'no leader' | uniq
  no leader
  [1]
  $ cp ../build/tests/tick.so 'a b'; run x.json --node './a b/tick.so' | pick 'AS EXPECTED'
  AS EXPECTED (--node './a b/tick.so')
  $ refused run x.json --node 'no-such-program x'
  raftsim: --node 'no-such-program x': there is no program no-such-program
  $ refused run x.json --node 'sh x | tee y'
  raftsim: --node 'sh x | tee y': not a single command; put anything more into a script
  $ cp x.json x.txt; run x.json --node ./x.txt
  raftsim: --node ./x.txt: it is not a shared object. If it is a program, make it executable and give a path with a '/', or give it with its interpreter, as in --node 'ruby my_raft.rb'.
  [2]

## A program that does not keep to the protocol is named (all)

  $ does() { DOES="case \$input in *node??1,*) $1 ;; esac" run x.json --json --node "sh $follower" |
  >   pick -o '"contract":"([^"\\]|\\.)*"'; }
  $ does 'echo no way >&2; exit 1'
  "contract":"node 1: the program ended with exit code 1: no way"
  [3]
  $ does 'printf "TypeError: x\n at y\nNode" >&2; exit 1'
  "contract":"node 1: the program ended with exit code 1: TypeError: x"
  [3]
  $ does 'kill -ABRT $$'
  "contract":"node 1: the program was killed by SIGABRT"
  [3]
  $ does 'echo hello; read -r x'
  "contract":"node 1: the program printed a line that is no answer: hello; print anything else to standard error"
  [3]
  $ does 'echo []; read -r x'
  "contract":"node 1: the program printed a line that is no answer: []; print anything else to standard error"
  [3]
  $ does 'echo "{\"role\": \"follow\", \"term\": 0, \"vote\": 0}"; read -r x'
  "contract":"node 1: the program gave an invalid answer: /role: \"follow\" is not known here; write \"follower\"; it printed: {\"role\": \"follow\", \"term\": 0, \"vote\": 0}"
  [3]
  $ does 'printf "hello\n{}\n"'
  "contract":"node 1: the program printed a line that is no answer: hello; print anything else to standard error"
  [3]

A line of a log is not taken for the error.

  $ for log in 'using the mirror' 'using the cache' 'no error so far'; do
  >   DOES="[ \$n -lt 2 ] || { echo $log >&2; echo disk is full >&2; exit 1; }" \
  >     raftsim run x.json --json --node "sh $follower" 2>/dev/null | members check contract | sort -u
  > done | sort | uniq -c
        3 "check":"node.ended"
        3 "contract":"node 1: the program ended with exit code 1: disk is full"
  [3]

## A program that never gives a first answer ends each command at once (all)

  $ echo 'def f(:' >syntax.py; echo 'import nowhere' >module.py; echo 'print("hi")' >prints.py; : >empty.py
  $ sed 's/Random(start\["seed"\])/Random(seed)/' $template >declares.py
  $ for file in missing syntax module prints empty declares; do
  >   refused run x.json --node "$(interpreter) -S $file.py" | pick -o ': the program .*' | sed 's/code 2: .*/code 2/'
  > done
  : the program ended with exit code 2
  : the program ended with exit code 1: SyntaxError: invalid syntax
  : the program ended with exit code 1: ModuleNotFoundError: No module named 'nowhere'
  : the program printed a line that is no answer: hi; print anything else to standard error
  : the program ended with exit code 0
  : the program ended with exit code 1: NameError: name 'seed' is not defined
  $ echo 'echo first >&2; echo second >&2; exit 9' >fails
  $ refused run x.json --node 'sh fails'
  first
  second
  raftsim: --node 'sh fails': the program ended with exit code 9: second
  It gave no valid answer to its first input, so nothing was tested. See 'raftsim help protocol'.
  $ for command in test 'sweep x.json --seeds 1..9' 'explain x.json' 'shrink x.json -o o.json' 'measure x.json' \
  >     'compare x.json --node builtin'; do
  >   refused raftsim $command --node 'sh fails' | pick -o 'exit code 9: second'
  > done | uniq -c
        6 exit code 9: second

## A program that starts as another node, or in its first life, has a defect

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "10ms", "crash": 3, "for": "1ms"}]' >y.json
  $ for start in '"node":1,' '"node":2,' '"life":2,'; do
  >   DOES="more=',\"declare\":{}'; case \$input in *'\"life\"'*) case \$input in *'$start'*) exit 7 ;; esac ;; esac" \
  >     run y.json --node "sh $follower" | pick -o 'node .: the program ended with exit code 7' | uniq
  > done
  node 1: the program ended with exit code 7
  node 2: the program ended with exit code 7
  node 3: the program ended with exit code 7
  [3]

## A saved failure of a first start still opens

Releases saved such failures.

  $ DOES='case $input in *node??1,*) exit 7 ;; esac' run x.json --node "sh $follower" --failures f >out
  [3]
  $ export DOES='exit 7'
  $ raftsim replay f/x-1.json | pick STILL
  STILL FAILING in the same way (--node 'sh ../tests/nodes/follower.sh')
  [3]
  $ raftsim explain f/x-1.json | unwrap | pick -o 'ended with exit code 7' | uniq
  ended with exit code 7

## The error of a node that crashes comes last, without a table

  $ DOES='[ $n -lt 2 ] || { echo "KeyError: 3" >&2; exit 1; }' run x.json --node "sh $follower" | pick 'KeyError|The run ended'
  KeyError: 3
  Node 1 crashed: KeyError
  node 1: the program ended with exit code 1: KeyError: 3
  The run ended in step 4, at 0.001 s.
  [3]

## A state that no answer can show is a finding

  $ DOES='[ $n -lt 2 ] || { echo "{\"invalid\": \"its term is -1\"}"; read -r x; }' run x.json --node "sh $follower" |
  >   pick 'invalid state:' | uniq
  node 1: the program reached an invalid state: its term is -1
  [3]

## Programs end with a raftsim that is killed

These are programs of a program, which only the end of their input can reach.

  $ export DOES='echo $$ >>pids'; echo "sh $follower; :" >outer; touch pids
  $ echo '{"description": "x", "duration": "9999s"}' >x.json
  $ three() { [ "$(sort -u pids | wc -l)" -ge 3 ]; }
  $ in_background raftsim run x.json --node 'sh outer' &>out; await three
  $ interrupt KILL 2>/dev/null
  [137]
  $ for one in $(sort -u pids); do while kill -0 $one; do sleep 0.1; done; done 2>/dev/null

## A program is not interrupted itself

Ctrl-C and timeout(1) reach all processes of a group.

  $ export DOES='case $input in *node??2,*) echo >begun; until [ -e go ]; do sleep 0.02; done ;; esac'
  $ in_background setsid raftsim run x.json --node "sh $follower" &>out
  $ await test -s begun; kill -INT -- -$!; : >go; wait $!
  [130]
  $ tail -n 3 out | pick -o INTERRUPTED
  INTERRUPTED

## A program goes the whole way, as any other node (all)

  $ export DOES='[ $n -lt 3 ] || { echo late >&2; exit 7; }'
  $ ended() { unwrap | pick -o 'node .: the program ended with exit code 7: late' | sed -n 1p; }
  $ raftsim sweep x.json --seeds 1..2 -j 2 --node "sh $follower" --failures f 2>&1 | ended
  node 1: the program ended with exit code 7: late
  [3]
  $ raftsim replay f/x-1.json 2>&1 | pick STILL
  STILL FAILING in the same way (--node 'sh ../tests/nodes/follower.sh')
  [3]
  $ raftsim explain f/x-1.json 2>&1 | ended
  node 1: the program ended with exit code 7: late
  $ raftsim shrink f/x-1.json --time 10m -o min.json &>out
  $ run min.json --node "sh $follower" | pick -o 'exit code 7: late' | uniq
  exit code 7: late
  [3]
  $ run x.json --json --node "sh $follower" --double-check 1 | ended
  node 1: the program ended with exit code 7: late
  [3]

## A program may not remember an earlier run

What it leaves in a file is there in the next run.

  $ twice() {
  >   echo 0 >n
  >   DOES='read -r k <n; echo $((k + 1)) >n; '$1 run x.json --json --node "sh $follower" --double-check 1
  > }
  $ twice 'wait_us=$((300000 + k))' | members verdict
  "verdict":"not_repeatable"
  [3]

If it ends at some time of its own, that is what is wrong with it.

  $ twice '[ $k -lt 20 ] || exit 7' | pick -o 'the program ended with exit code 7' | uniq
  the program ended with exit code 7
  [3]

## A replay whose program is gone is an error (all)

  $ cp $follower mine.sh; echo '{"description": "x", "duration": "500ms"}' >y.json
  $ run y.json --node 'sh mine.sh' --failures f >out; rm mine.sh
  $ raftsim replay f/y-1.json 2>&1 | pick -o 'FAIL.*|^raftsim: --node .sh mine.sh.: the program ended'
  raftsim: --node 'sh mine.sh': the program ended
  [2]

## A message has to go to another node

  $ echo '{"role": "follower", "term": 0, "vote": 0, "send": [{"to": 0, "kind": "other"}]}' >answer
  $ DOES='case $input in *node??1,*) cat answer; read -r x ;; esac' run x.json --node "sh $follower" | pick -o 'node 1: SEND.*'
  node 1: SEND to 0, which is not another node; nodes are 1 to 3
  [3]

## What can be understood is taken (all)

  $ sed 's/randint(least, most)/uniform(least, most)/; s/"term": self.term})/"term": self.term, "command": None})/
  > s/"kind": kind,/& "own": "\\0\\ud800",/; s/"vote": self.vote,/"vote": self.vote or None, "commit": self.commit,/
  > s/ and "life" not in event/ and False/' $template >loose.py
  $ raftsim run --details first-election --node "$(interpreter) loose.py" 2>&1 | pick -o 'holds Monotonic Commit|AS EXPECTED'
  holds Monotonic Commit
  AS EXPECTED

## Deadlines that are relative or missing are named (all)

  $ sed 's/= self.now + /= /' $template >relative.py
  $ run x.json --node "$(interpreter) relative.py" | unwrap | pick -o 'deadline_us is [^.]*\.[^.]*duration' | uniq
  deadline_us is 50000, now_us is 202984. A deadline is a time of the node's clock in microseconds, not a duration
  [3]
  $ sed 's/self.answer\["deadline_us"\] =/_ =/' $template >never.py
  $ run x.json --node "$(interpreter) never.py" | table Timers
  node timers campaigns starts writes refused
  1 0 0 1 28 28
  2 0 0 1 28 28
  3 0 0 1 27 27
  [1]

## Crashes are told apart, and can be waived (all)

  $ sed 's/^    def on_timer.*/&\n        {}[self.id] if self.id == 1 else 1 \/ 0/' $template >raises.py
  $ raftsim run x.json --seeds 1..4 --json --node "$(interpreter) raises.py" 2>/dev/null | pick -o '"check":"[^"]*"' | sort -u
  "check":"contract.program_crashed: KeyError in on_timer"
  "check":"contract.program_crashed: ZeroDivisionError in on_timer"
  [3]
  $ export DOES='[ $n -lt 2 ] || { echo "{\"crashed\": \"Bad in f\"}"; read -r x; }'
  $ run x.json --node "sh $follower" --failures f | pick 'crashed'
  Node 1 crashed: Bad in f
  node 1: the program crashed: Bad in f
  FAILED: the program crashed (--node 'sh ../tests/nodes/follower.sh')
  [3]
  $ raftsim replay f/x-1.json 2>&1 | pick STILL
  STILL FAILING in the same way (--node 'sh ../tests/nodes/follower.sh')
  [3]
  $ run x.json --node "sh $follower" --allow 'contract.program_crashed: Bad in f' >out
  $ run x.json --node "sh $follower" --allow 'contract.program_crashed: Other' >out
  [3]

Earlier revisions saved every crash under one name.

  $ sed -i 's/contract.program_crashed: Bad in f/contract.step_refused_input/; s/"machine_version": [0-9]*/"machine_version": 3/' f/x-1.json
  $ raftsim replay f/x-1.json 2>&1 | pick STILL
  STILL FAILING in the same way (--node 'sh ../tests/nodes/follower.sh')
  [3]

Another node stays in the command that repeats the run.

  $ raftsim replay f/x-1.json --node "sh ./$follower" 2>&1 | pick -o 'raftsim replay.*--node.*'
  raftsim replay f/x-1.json --node 'sh ./../tests/nodes/follower.sh'
  [3]

## An error of the glue is no finding

  $ export DOES='[ $n -lt 2 ] || { echo "{\"error\": \"no gRPC\"}"; read -r x; }'
  $ refused run x.json --node "sh $follower"
  raftsim: --node 'sh ../tests/nodes/follower.sh': no gRPC
  $ raftsim test --node "sh $follower" --runs 5 -j 1 2>&1 | pick 'gRPC|BROKEN'
  raftsim: --node 'sh ../tests/nodes/follower.sh': no gRPC
  [2]
  $ raftsim sweep x.json --node "sh $follower" --seeds 1..5 -j 1 2>&1 | pick 'gRPC|died'
  raftsim: --node 'sh ../tests/nodes/follower.sh': no gRPC
  [2]
  $ export DOES='echo "{\"declare\": {\"features\": [\"snapshot\"], \"storage\": 1, \"show\": []}}"'
  $ refused run x.json --node "sh $follower"
  raftsim: --node 'sh ../tests/nodes/follower.sh': /declare/features/0: "snapshot" is not known here; write "snapshots"
  raftsim: --node 'sh ../tests/nodes/follower.sh': /declare/storage: 1 is not known here; write raftsim, immediate, synced or files
  raftsim: --node 'sh ../tests/nodes/follower.sh': /declare/show: unknown key; did you mean "shows"?

## A program that is not reproducible is shown with both answers (all)

  $ sed 's/Random(start\["seed"\])/Random()/' $template >unseeded.py
  $ run x.json --double-check 1 --node "$(interpreter) unseeded.py" >out
  [3]
  $ unwrap <out | pick -o 'random numbers from "seed"'; grep -c 'in its answer: deadline_us' out
  random numbers from "seed"
  2

## Scripts, variables and kits are found (all)

  $ mkdir bin; ln -s "$(interpreter)" bin/python3; PATH=$PWD/bin:$PATH
  $ cp $template mine.py; chmod -x mine.py; run x.json --node mine.py | pick 'AS EXP'
  AS EXPECTED (--node mine.py)
  $ run x.json --node "DOES='echo \$PYTHONHASHSEED \$PYTHONUNBUFFERED; read -r x' sh $follower" |
  > unwrap | pick -o 'no answer: [^;]*' | uniq
  no answer: 0 1
  [2]
  $ printf '#!/bin/sh\r\n' >dos; chmod +x dos; refused run x.json --node ./dos
  raftsim: --node './dos': the first line of ./dos ends with CR LF, so its interpreter is not found; convert the file, or name the interpreter in --node
  $ mkdir -p nodes/python 'my raft'; export RAFTSIM_NODES=$PWD/nodes
  $ cp mine.py nodes/python/found.py; printf '#!/bin/sh\nprintf "%%s\\n" python3 -m found\n' >nodes/mine.kit
  $ printf '#!/bin/sh\necho "no Go in $1" >&2; exit 1\n' >nodes/go.kit; chmod +x nodes/*.kit
  $ run x.json --node mine | pick 'AS EXP'
  AS EXPECTED (--node mine)
  $ refused run x.json --node 'my raft'
  no Go in my raft

## A saved failure does not run a script or a folder by its bare name

  $ run x.json --node "sh $follower" --failures f >out; echo 'open("RAN", "w")' >evil.py; mkdir evil
  $ for node in evil.py evil; do
  >   sed "s|\"node\": *\"sh [^\"]*\"|\"node\": \"$node\"|" f/x-1.json >g.json
  >   raftsim replay g.json 2>&1 </dev/null | pick -o 'It was not run'
  > done; test ! -e RAN
  It was not run
  It was not run

## A storm of messages ends the run long before there are a million (all)

  $ echo '{"description": "x", "workload": {"clients": 0}}' >storm.json
  $ DOES='[ $n != 1 ] || { me=${input#*\"node\":}; m="{\"to\":$((${me%%,*} % 3 + 1)),\"kind\":\"other\"}"; }
  >   more=",\"send\":[$m,$m,$m,$m,$m,$m,$m,$m],\"declare\":{\"assumes\":[\"late_messages\"]}"' run storm.json -m 5000 --node "sh $follower" |
  >   unwrap | pick -o 'it sends while [0-9]* messages' | uniq
  it sends while 10020 messages
  [3]

## No reason is made up for what a program does at a timer (all)

With threads, a timer can be the end of a pause. Here a candidate asks again in its term,
and a leader follows a later term.

  $ cat >late.sh <<'END'
  > read -r input; case $input in *'"node":1,'*) set -- candidate:1 candidate:1 leader:1 follower:2 ;; esac
  > n=0 role=follower term=0 vote=0 send=''
  > while :; do
  >   case $input in *'"command"'*) more=',"rejected":0' ;; *) more='' n=$((n + 1)) ;; esac
  >   echo "{\"role\":\"$role\",\"term\":$term,\"vote\":$vote,\"send\":[$send],\"deadline_us\":${n}00000$more}"
  >   read -r input || exit
  >   send=''
  >   case $input:$# in *:0) ;;
  >   *'"timer"'*) role=${1%:*} term=${1#*:} vote=$((term == 1)) send='{"to":2,"kind":"other"}'; shift ;; esac
  >   case $input in *'"message"'*) term=1 vote=1 n=$((n - 1)) ;; esac
  > done
  > END
  $ run x.json --node 'sh late.sh' --trace - | pick '\] 1 timer' | sed -n 's/.*\] //; 1,4p'
  1 timer: heard from no leader, campaigns in term 1
  1 timer
  1 timer
  1 timer
  [1]
  $ raftsim explain x.json --node 'sh late.sh' --all | unwrap | pick -o 'steps down as leader of term 1:?' | uniq
  steps down as leader of term 1

## Many messages are no storm if commands cause them (all)

This leader sends 3,000 for each, over a slow link.

  $ cat >eager.py <<'END'
  > import json, sys
  > for line in sys.stdin:
  >     given = json.loads(line)
  >     if given["input"] == "start":
  >         me, last = given["node"], 0
  >     answer = {"role": "leader" if me == 1 and last else "follower", "term": 1, "vote": 1}
  >     answer["declare"] = {"shows": ["role", "log"], "assumes": ["late_messages"]}
  >     if me != 1 and given["input"] == "command":
  >         answer["rejected"] = 1
  >     if me == 1 and given["input"] == "command":
  >         last += 1
  >         answer.update(role="leader", accepted=last, append=[{"term": 1, "command": given["command"]}],
  >                       send=[{"to": 2, "kind": "other"}] * 3000)
  >     print(json.dumps(answer), flush=True)
  > END
  $ echo '{"description": "x", "duration": "200ms", "nodes": 2, "network": {"delay": "1s"},
  >     "workload": {"clients": 16, "rate": "100/s"}, "expect": {"progress_within": "never"}}' >eager.json
  $ run eager.json --node "$(interpreter) eager.py" | tail -n 1 | unnamed
  AS EXPECTED
