A sweep whose workers die: each takes one seed with it, and the sweep says how.

  $ . ../tests/commands/sweeps.sh
  $ sixty() {
  >   worker "$@"
  >   sweep good.json --seeds 1..60 --command ./worker --json r | pick ^good.json
  > }

## A death costs one seed (all)

  $ sixty 30 'die SEGV'
  good.json, seed 30: killed by SIGSEGV
  good.json: 59 of 60 seeds as expected (1 to 60)
  [3]
  $ sixty 1 'die ABRT' 25 'die BUS' 60 'die KILL'
  good.json, seed 1: killed by SIGABRT
  good.json, seed 25: killed by SIGBUS
  good.json, seed 60: killed by SIGKILL
  good.json: 57 of 60 seeds as expected (1 to 60)
  [3]
  $ sixty 3 'die FPE' 4 'die FPE' 5 'die FPE' | tail -n 1
  good.json: 57 of 60 seeds as expected (1 to 60)
  [3]

## The sweep says how a worker died (all)

  $ how() { sixty 30 "$1" | pick 'seed 30:'; }
  $ how 'die USR1'
  good.json, seed 30: killed by signal * (glob)
  [3]
  $ how 'echo too much >&2; die KILL'
  good.json, seed 30: killed by SIGKILL: too much
  [3]
  $ program w 'exec sleep 1000'
  $ sweep good.json --seeds 30..30 --command ./w --max-wall-time 300ms | pick 'seed 30:'
  good.json, seed 30: no sign of life for 0.300 s
  [3]
  $ how 'echo garbage'
  good.json, seed 30: printed something that is not a report
  [3]
  $ how 'echo {}'
  good.json, seed 30: printed something that is not a report
  [3]
  $ how exit
  good.json, seed 30: ended with exit code 0 before its report
  [3]
  $ how 'exec cat /dev/zero'
  good.json, seed 30: printed a line without end
  [3]
  $ program w 'exit 7'; sweep good.json --seeds 1..2 --command ./w | pick 'seed 2:'
  good.json, seed 2: ended with exit code 7 before its report
  [3]

Here comes the report of another seed.

  $ how '' | pick -o '.* not a report'
  good.json, seed 30: printed something that is not a report
  [3]

## The seed is run once more alone, for its last steps (all)

  $ sixty 30 'die SEGV' >/dev/null
  [3]
  $ grep -o '"seed":"30".*"last_steps":"[^"]*' r | tr '\\' '\n' | tail -n 3 |
  > pick -o 'can answer the earlier read' | uniq
  can answer the earlier read
  $ pick -A 1 last_steps <raftsim-failures/good-30.json | cut -c 1-15
  "last_steps": [
  "[ 1.* (glob)

The file is whole, and says what was run.

  $ pick -A 6 '"file"' <raftsim-failures/good-30.json
  "file": "good.json",
  "seed": "30",
  "machine_version": 10,
  "failure": {
  "what": "died",
  "kind": "killed by SIGSEGV",
  "text": "killed by SIGSEGV"
  $ tail -n 2 raftsim-failures/good-30.json | squeeze
  "scenario": {"description": "x", "duration": "1s", "seed": "30"}
  }

What a batch needs to fail may not be there alone.

  $ sixty 30 'alone && { pass; exit; }; die SEGV' | pick 'seed 30:'
  good.json, seed 30: killed by SIGSEGV (alone, the seed ended as expected)
  [3]
  $ sixty 30 'echo "node.c:7: Assertion" >&2; die ABRT' | pick 'seed 30:'
  good.json, seed 30: killed by SIGABRT: node.c:7: Assertion
  [3]

## A worker that was sent away did not die of its seed (all)

The end of a machine, or of its job, ends the workers too. A node that does so to itself
does it again.

  $ sixty 30 '[ -f once ] && pass || { : >once; die TERM; }'
  good.json: 60 of 60 seeds as expected (1 to 60)
  $ sweep good.json --seeds 1..60 --command raftsim --json undisturbed >/dev/null; cmp r undisturbed
  $ sixty 30 'die TERM' | pick 'seed 30:'
  good.json, seed 30: killed by SIGTERM
  [3]
  $ sixty 30 'die INT' | pick 'seed 30:'
  good.json, seed 30: killed by SIGINT
  [3]

## A refusal is not the failure of one seed, but of all that would come (all)

  $ with() { refused raftsim sweep good.json --seeds 1..60 --command $1 | pick 'refuse|changed'; }
  $ program w 'echo I refuse >&2' 'exit 2'; with ./w
  raftsim: ./w: refused its work (exit code 2):
  I refuse
  $ worker 30 'echo " " >>good.json; pass'; with ./worker
  raftsim: good.json changed during the sweep, so the report mixes two versions of it

## Without a reason, the exit code of a refusal may be the node's

  $ program w 'exit 2'; sweep good.json --seeds 1..1 --command ./w | pick -o 'seed 1: .*'
  seed 1: ended with exit code 2 before its report
  [3]

## A death is seen although the caller ignores SIGCHLD

  $ program w 'kill -KILL $$'
  $ (trap '' CHLD; exec raftsim sweep good.json --seeds 1..1 --command ./w -q) | pick -o 'seed 1: .*'
  seed 1: killed by SIGKILL
  [3]

## A worker of the built-in node takes no batch with it (all)

These run batch after batch. Whatever kills one, the node did not.

  $ printf '4..5 good.json\0001..1 some.json\0' | raftsim run --json --seeds - |
  > members scenario seed | paste -d ' ' - -
  "scenario":"good.json" "seed":"4"
  "scenario":"good.json" "seed":"5"
  "scenario":"some.json" "seed":"1"
  $ raftsim sweep good.json --seeds 1..99999999 -j 1 --json r &>out &
  $ has_reported() { ! grep -qs '^wchar: 0' /proc/$1/io; }
  $ killed() { worker=$(cat /proc/$!/task/$!/children); has_worked $worker && has_reported $worker && kill -KILL $worker; }
  $ await killed; await test ! -e /proc/${worker% }; await killed; interrupt TERM
  [130]
  $ members failed <r | uniq; pick -o '"done":[^]]*\]\]' <r
  "failed":0
  "done":\[\["1","\d+"\]\] (re)

## Workers end when raftsim is killed, with all that they have started

  $ program w 'sleep 1000 & echo $! >started; mv started pid; wait'
  $ raftsim sweep good.json --seeds 1..1 --command ./w --max-wall-time 1h &>out &
  $ disown; await test -e pid; kill -KILL $!
  $ is_gone() { ! grep -qs ') [^Z]' /proc/$1/stat; }; await is_gone $(cat pid)
