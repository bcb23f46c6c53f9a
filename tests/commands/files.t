Files as people save them, and what is not written over.

  $ . ../tests/commands/sweeps.sh
  $ run() { cat >x.json; raftsim run x.json; }
  $ mark8='\357\273\277'

## Files are read as editors save them (all)

  $ text='{"description": "Größe", "duration": "50ms"}'
  $ printf "$mark8%s\n" "$text" | run | grep -c ' Größe'
  1
  $ printf '%s\r' "$text" | run | pick 'AS EXPECTED'
  AS EXPECTED (raftsim's built-in Raft)
  $ printf '%s\r\n' "$text" | run | pick 'AS EXPECTED'
  AS EXPECTED (raftsim's built-in Raft)

UTF-16, with the lower byte first and the other way round, with a mark and without.

  $ little() { printf "$1"; printf '{"description": "x"}' | sed 's/./&\x00/g'; }
  $ big() { printf "$1"; printf '{"description": "x"}' | sed 's/./\x00&/g'; }
  $ little '\377\376' | run | pick 'AS EXPECTED'
  AS EXPECTED (raftsim's built-in Raft)
  $ big '\376\377' | run | pick 'AS EXPECTED'
  AS EXPECTED (raftsim's built-in Raft)
  $ little '' | run | pick 'AS EXPECTED'
  AS EXPECTED (raftsim's built-in Raft)
  $ big '' | run | pick 'AS EXPECTED'
  AS EXPECTED (raftsim's built-in Raft)

A character of two pairs, U+1F600; and half of it.

  $ little '\377\376' | sed 's/x\x00/=\xd8\x00\xde/' | run | grep -c ' 😀'
  1
  $ little '\377\376' | sed 's/x\x00/=\xd8/' | refused run
  x.json:1:18: this is not UTF-8

So are reports and saved failures.

  $ sweep some.json --seeds 1..40 --json r.json >/dev/null
  [1]
  $ { printf '\377\376'; sed 's/./&\x00/g;s/$/\n\x00/' r.json | head -c -1; } >s.json
  $ raftsim merge s.json | pick ^FAILED
  FAILED: 3 of 40 runs (raftsim's built-in Raft)
  [1]
  $ { printf "$mark8"; cat raftsim-failures/some-14.json; } >x.json
  $ raftsim replay x.json | pick STILL
  STILL FAILING in the same way (raftsim's built-in Raft)
  [1]

## An error says what to write instead

  $ printf '{"description": "x",\n}' | refused run
  x.json:1:20: remove this comma: nothing follows it
  $ printf '{ // why\n"description": "x"}' | refused run
  x.json:1:3: JSON has no comments; remove this one, or write it as a key: "comment": "..."
  $ printf '{“description”: "x"}' | refused run
  x.json:1:2: this is a typographic quotation mark; write a straight one: "
  $ printf '{\n\302\240 "description": "x"}' | refused run
  x.json:2:1: this is a non-breaking or other special space; write a normal one
  $ printf "$mark8{é}" | refused run | sed s/é/e-acute/
  x.json:1:2: found 'e-acute', where JSON expects a key in quotation marks
  $ sweep good.json --seeds 1..2 --json r.json >/dev/null
  $ head -c 26 r.json >s.json; refused raftsim merge s.json
  s.json:1:27: the file ends here, where JSON expects a key in quotation marks
  $ refused raftsim replay good.json
  good.json:1:1: this is not a saved failure; to run a scenario, use 'raftsim run'
  $ refused raftsim good.json
  raftsim: unknown command 'good.json'; to run that scenario, use 'raftsim run good.json'
  $ refused raftsim run good.json --seeds 1000
  raftsim: --seeds '1000': write 1..1000 for so many seeds, or 1000..1000 for one

## Files are written although the pipe of the output has closed

  $ sweep some.json --seeds 1..99 --json r.json | head -c 0 || true
  $ raftsim merge r.json | pick ^FAILED
  FAILED: 8 of 99 runs (raftsim's built-in Raft)
  [1]
  $ raftsim compare --node builtin good.json --seeds 1..3 -o t 2>/dev/null | head -c 0; head -n 1 t
  # Comparison

## A file of another kind is called by its kind

  $ sweep some.json --seeds 14..14 --json report >/dev/null; mv raftsim-failures/*.json failure
  $ raftsim run good.json --trace trace >/dev/null; raftsim run good.json --json >line
  $ for file in report failure trace line; do refused raftsim check $file; done
  report:1:1: this is a report of 'raftsim sweep', not a scenario; use 'raftsim merge'
  failure:1:1: this is a saved failure, not a scenario; use 'raftsim replay'
  trace:1:1: this is a trace, not a scenario
  line:1:1: this is the output of 'raftsim run --json', not a scenario
  $ for file in report trace; do refused raftsim replay $file; done
  report:1:1: this is a report of 'raftsim sweep', not a saved failure; use 'raftsim merge'
  trace:1:1: this is a trace, not a saved failure
  $ for file in failure trace; do refused raftsim merge $file; done
  raftsim: failure: this is a saved failure, not a report of 'raftsim sweep'; use 'raftsim replay'
  raftsim: trace: this is a trace, not a report of 'raftsim sweep'
  $ { printf "$mark8"; sed 's/$/\r/' failure; } >edited; refused raftsim check edited
  edited:1:1: this is a saved failure, not a scenario; use 'raftsim replay'

## An output replaces only a file of its own kind (all)

  $ mkdir before; cp good.json before/scenario; : >before/empty
  $ sweep good.json --seeds 1..2 --json before/report --junit before/junit >/dev/null
  $ for format in story jsonl etcd-tla; do
  >   raftsim run good.json --trace before/$format --trace-format $format >/dev/null
  > done
  $ printf '{\n  "description": "Shrunk from x"}' >before/shrunk
  $ printf '# Notes, seed 1\n\nText' >before/notes

`over` names the files that a command takes as its output. It leaves the others alone.

  $ over() {
  >   rm -rf o; cp -r before o
  >   for file in $(ls o); do
  >     "$@" o/$file >/dev/null 2>&1
  >     if [ $? = 2 ]; then cmp before/$file o/$file; else echo $file; fi
  >   done | xargs
  > }
  $ over raftsim sweep good.json --seeds 1..1 --json
  empty report
  $ over raftsim merge before/report --junit
  empty junit
  $ over raftsim run good.json --trace
  empty etcd-tla jsonl story
  $ scenario '"expect": {"elections_at_most": 0}' >few.json
  $ over raftsim shrink few.json --time 10m -o
  empty shrunk
  $ over raftsim compare --node builtin good.json --seeds 1..1 -o
  empty
  $ cp good.json a.json; refused raftsim sweep --seeds 1..2 --json *.json; cmp good.json a.json
  raftsim: --json a.json would overwrite a file that is not a report of 'raftsim sweep'; choose another name, or remove the file first

## A command writes over its own output

  $ for i in 1 2; do raftsim compare --node builtin good.json --seeds 1..1 -o table &>out; done
  $ sweep some.json --seeds 14..14 >/dev/null
  [1]
  $ for i in 1 2; do raftsim replay raftsim-failures/*.json --trace t >/dev/null; echo $?; done
  1
  1

Revision 7f2cc16 wrote this trace.

  $ echo '{"tag":"trace","event":{"name":"InitState"}}' >t
  $ raftsim run good.json --trace t >/dev/null && head -n 1 t
  # good.json, seed 1

What a shell has opened is continued.

  $ echo before >t; raftsim run good.json --quiet --trace /dev/stdout >>t; head -n 2 t
  before
  # good.json, seed 1
