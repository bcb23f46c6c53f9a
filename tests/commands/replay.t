Failures that are saved and replayed: what is in the files, and what becomes of them when
they, or the code that runs, are not what they were.

  $ cat >few.json <<'END'
  > {"description": "x", "duration": "1s", "network": {"drop": "5%"},
  >  "nemeses": [{"every": "200ms", "crash": "a node", "for": "50ms"}],
  >  "expect": {"commits_at_least": 999}}
  > END
  $ keep() { raftsim run few.json --failures f "$@" >out; }
  $ replay() { raftsim replay "$@" f/few-1.json; }

`edited SCRIPT` replays the failure after sed has changed it.

  $ edited() { sed "$1" f/few-1.json >e.json; raftsim replay e.json "${@:2}"; }

## It sees a failure again

  $ keep
  [1]
  $ pick ^Saved <out
  Saved in f/few-1.json
  $ replay | pick 'STILL|identical|^Repeat'
  Repeat: raftsim replay f/few-1.json
  STILL FAILING in the same way (raftsim's built-in Raft)
  The run is identical to the recorded one, byte for byte.
  [1]
  $ replay --json | pick -o '"replay".*same_hash":true'
  "replay":{"end":"same","followed":true,"same_hash":true
  [1]
  $ replay --trace t >/dev/null; grep -q 'crash: node' t

The last steps are those of the run, not of the requests after it.

  $ end=$(sed -n 's/^ *"time_us": \([0-9]*\),$/\1/p' f/few-1.json)
  $ grep '^ *"\[ *[0-9.]*\] [0-9]' f/few-1.json | tail -n 1 | tr -d . | grep -c " $end\]"
  1

Saving it again leaves nothing else there.

  $ keep --json; members kept <out; ls -A f
  "kept":"f/few-1.json"
  few-1.json
  $ keep --seeds 1..3; ls f
  few-1.json
  few-2.json
  few-3.json
  $ raftsim replay f/*.json | grep -c STILL
  3
  [1]

## It needs no seed, because what that drew is in the file

  $ keep
  [1]
  $ edited '' | pick STILL
  STILL FAILING in the same way (raftsim's built-in Raft)
  [1]
  $ edited 's/"seed": "1"/"seed": "77"/' | pick -A 1 STILL
  STILL FAILING in the same way (raftsim's built-in Raft)
  The run is identical to the recorded one, byte for byte.
  [1]

## It says what became of the failure

  $ keep
  [1]
  $ edited 's/least": 999/least": 9/' --search 0 | pick -A 1 --no-group-separator 'FIXED|^The recorded'
  FIXED: the same steps no longer fail (raftsim's built-in Raft)
  The run is identical to the recorded one, byte for byte.
  The recorded failure was:
  expectation: /expect/commits_at_least
  $ edited 's/least": 999/least": 9/' --search 0 --json | members end state
  "end":"fixed"
  "state":"fixed"
  $ edited 's/"commits_at_least": 999/"elections_at_least": 99/' | pick FAILS
  FAILS DIFFERENTLY (raftsim's built-in Raft)
  [1]

## It says where the run diverged

  $ keep
  [1]
  $ edited 's/"0 3 start"/"0 2 start"/' | pick -A 2 diverged
  The run diverged from the recording at step 3 (time in us, node, input):
  recorded 0 2 start
  now 0 3 start
  [1]
  $ edited 's/"0 3 start"/"0 2 start"/' --json | pick -o '"parted_at_step":.*"here":"[^"]*"'
  "parted_at_step":3,"recorded":"0 2 start","here":"0 3 start"
  [1]
  $ edited 's/"duration": "1s"/"duration": "900ms"/' | pick -o diverged
  diverged
  [1]

What follows from another delay is another step.

  $ edited '0,/"fates": \[[0-9]*/s//"fates": [999/' | pick -o 'The run diverged from the recording at step '
  The run diverged from the recording at step
  [1]

## A run that goes on behind the end of its recording has not diverged

  $ raftsim run lease-beyond-drift --set expect=null --max-steps 50 --failures g >/dev/null
  [1]
  $ sed -i -E 's/"(max_)?steps": 50\b/"\1steps": 60/' g/*.json
  $ raftsim replay g/*.json | pick 'diverged|followed'
  The run followed the recording to its end, and went on.
  [1]

## It refuses what is not a saved failure

  $ keep
  [1]
  $ refused raftsim replay
  raftsim: replay needs a saved failure
  $ refused raftsim replay none.json
  raftsim: none.json: No such file or directory
  $ refused raftsim replay few.json
  few.json:1:1: this is not a saved failure; to run a scenario, use 'raftsim run'
  $ placeless() { sed -E 's/:[0-9]+:[0-9]+:/:/'; }
  $ refused edited 's/"file": "few.json",//' | placeless
  e.json: "file" is missing or not a string
  $ refused edited 's/raftsim failure 1/raftsim failure 9/' | placeless
  e.json: /format: this raftsim reads "raftsim failure 1"
  $ refused edited 's/"duration": "1s"/"duration": 1/' | placeless
  e.json: /duration: 1 is not a duration; it could mean "1ms" or "1s", so write it with a unit
  e.json: /scenario: this scenario is not valid
  $ refused edited 's/"0 3 start"/"0 3 strat"/' | placeless
  e.json: /decisions/steps/2: "0 3 strat" is not a step, such as "152911 3 message vote_request 2"
  $ head -c 900 f/few-1.json >cut; refused raftsim replay cut | placeless
  cut: * (glob)
  $ refused replay --trace f/few-1.json
  raftsim: --trace f/few-1.json would overwrite a file that is not a trace; choose another name, or remove the file first
  $ refused raftsim run f/few-1.json
  f/few-1.json:1:1: this is a saved failure, not a scenario; use 'raftsim replay'
  $ refused raftsim run few.json --failures f --no-checks
  raftsim: --failures cannot be combined with --without or --no-checks, because it saves checked runs of whole scenarios
  $ echo >g; refused raftsim run few.json --failures g | pick 'cannot'
  raftsim: cannot make the directory g: File exists
  $ raftsim replay --help | pick 'EXIT STATUS'
  EXIT STATUS
