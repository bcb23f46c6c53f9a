Nodes that are programs: what --node runs, and what is said of programs that do not keep
to the protocol. Most are the script follower.sh, which starts at once and does what $DOES
says before each answer.

  $ echo '{"description": "x", "duration": "500ms", "workload": {"clients": 0}}' >x.json
  $ run() { raftsim run "$@" 2>&1; }
  $ follower=../tests/nodes/follower.sh template=../tools/nodes/template.py
  $ export DOES=:

This is the interpreter itself, since a wrapper of it takes long to start.

  $ interpreter() { python3 -c 'import sys; print(sys.executable)'; }

## The template elects and commits

  $ scenario '"faults": [{"at": "400ms", "crash": "leader", "for": "200ms"}]' >y.json
  $ run y.json --double-check 1 --node "$(interpreter) $template" |
  > pick -o '.*elected.*|.*twice.*|.*Durable before Acknowledged \(paper, Figure 2\)|AS EXPECTED'
  leaders 2 elected, highest term 2
  double check run twice, identical in every step
  ? Durable before Acknowledged (paper, Figure 2)
  AS EXPECTED

## The step of a program that was wrong is named

This is the template, but a follower always replaces what it has.

  $ sed 's/if self.term_at(before + 1 + i) != .*/if True:/' $template >cuts.py
  $ raftsim explain ../scenarios/leader-crash.json --seed 17 --node "$(interpreter) cuts.py" 2>/dev/null |
  > unwrap >out
  $ grep -c 'dropped committed entry 16 ' out
  1
  $ grep -c ' Broken in Step [0-9]*, node [0-9]: deletes entry 16 ' out
  1

## A sweep runs its seeds one by one, because a run takes seconds

  $ raftsim sweep x.json --seeds 1..3 --node "sh $follower" --json r &>out
  [1]
  $ members single <r; grep -c '"batches":.*"3",' r
  "single":true
  1

## The template answers as its page says

Inputs and answers take turns there.

  $ sed -n '/^```json/,/^```/{/^{/p;}' ../tools/nodes/PROTOCOL.md >all
  $ sed -n 'n;p' all >answers
  $ sed -n 'p;n' all | python3 $template | diff answers - && wc -l <answers
  2

## A name, a path and a command line are told apart

  $ cp $follower own; chmod +x own; run x.json --node ./own | pick -o 'no leader' | uniq
  no leader
  [1]
  $ mkdir 'a b'; cp $follower 'a b/c'; run x.json --node "sh 'a b/c'" | pick -o 'no leader' | uniq
  no leader
  [1]
  $ cp ../build/tests/tick.so 'a b'; run x.json --node './a b/tick.so' | pick 'AS EXPECTED'
  AS EXPECTED
  $ refused run x.json --node 'no-such-program x'
  raftsim: --node 'no-such-program x': there is no program no-such-program
  $ refused run x.json --node 'sh x | tee y'
  raftsim: --node 'sh x | tee y': not a single command; put anything more into a script
  $ run x.json --node ./x.json
  raftsim: --node ./x.json: it is not a shared object. If it is a program, make it executable, or give it with its interpreter, as in --node 'ruby my_raft.rb'.
  [2]
  $ run x.json --node ./
  raftsim: --node ./: a folder is built as Go code, but this raftsim was installed without its kit for Go
  [2]

## A program that does not keep to the protocol is named

  $ does() { DOES=$1 run x.json --json --node "sh $follower" | pick -o '"contract":"([^"\\]|\\.)*"'; }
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

  $ export DOES='case $input in *node??2,*) sleep 4 ;; esac'
  $ timeout -s INT 2 env --default-signal=INT raftsim run x.json --node "sh $follower" 2>&1 |
  > tail -n 3 | pick -o INTERRUPTED
  INTERRUPTED
  [124]

## A program goes the whole way, as any other node

  $ export DOES='[ $n -lt 3 ] || { echo late >&2; exit 7; }'
  $ ended() { unwrap | pick -o 'node .: the program ended with exit code 7: late' | sed -n 1p; }
  $ raftsim sweep x.json --seeds 1..2 -j 2 --node "sh $follower" --failures f 2>&1 | ended
  node 1: the program ended with exit code 7: late
  [3]
  $ raftsim replay f/x-1.json 2>&1 | pick STILL
  STILL FAILING in the same way
  [3]
  $ raftsim explain f/x-1.json 2>&1 | ended
  node 1: the program ended with exit code 7: late
  $ raftsim shrink f/x-1.json --time 2s -o min.json &>out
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

## A replay whose program is gone is an error

  $ cp $follower mine.sh; echo '{"description": "x", "duration": "500ms"}' >y.json
  $ run y.json --node 'sh mine.sh' --failures f >out; rm mine.sh
  $ raftsim replay f/y-1.json 2>&1 | pick -o 'FAIL.*|^raftsim: .* cannot replay it'
  raftsim: f/y-1.json: cannot replay it
  [2]
