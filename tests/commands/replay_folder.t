After a change, `raftsim replay FOLDER` says what became of each saved failure. The program
`node` crashes at its timer if FAILS divides its seed, and WAIT makes it take another way.

  $ . ../tests/commands/replays.sh; crashing_node node
  $ FAILS=1 raftsim run one.json --node ./node --failures f >/dev/null
  [3]
  $ export FAILS=1000003
  $ replay() { raftsim replay f --node ./node --search 5 "$@"; }

## A failure is fixed if the run makes the same steps and goes on

  $ replay --strict
  f/one-1.json
  FIXED: the same steps no longer fail (--node ./node)
    The nodes got the same input as in the recording in every step, but behaved
    differently (the hash differs).
    A search of its scenario did not find the same failure in 5 runs, with the
    seeds from 2 on.
    The recorded failure was:
      node 1: the program crashed: KeyError
  
  1 saved failure: 1 fixed
  $ replay --json | members exit_code state runs
  "exit_code":0
  "state":"fixed"
  "runs":5

It is not if the node hides what the failed property is about.

  $ sed -i 's/"what": "contract"/"what": "monotonic_commit"/' f/one-1.json
  $ replay | pick '^(FIXED|UNDECIDED)'
  UNDECIDED: the check is off for this node (--node ./node)

The same holds for a rule about votes, if neither they nor the messages show.

  $ sed -i 's/"what": "monotonic_commit"/"what": "expectation", "rule": "one_vote"/' f/one-1.json
  $ sed -i 's/"progress_within"/"keeps_rules": true, &/' f/one-1.json
  $ replay | pick -o '^FIXED'
  FIXED
  $ crashing_node node ', "storage": "immediate", "opaque_messages": true, "shows": ["role", "log"]'
  $ replay | pick '^(FIXED|UNDECIDED)'
  UNDECIDED: the check is off for this node (--node ./node)

## A run that takes another way does not show a fix

  $ WAIT=1001 replay
  f/one-1.json
  UNDECIDED: the run took another way (--node ./node)
    The run diverged from the recording at step 2 (time in us, node, input):
      recorded  1000 1 timer
      now       1001 1 timer
    A search of its scenario did not find the same failure in 5 runs, with the
    seeds from 2 on. So it cannot be told whether the defect is still there.
    Search longer with --search N, or delete the file if 'raftsim test' passes.
    The recorded failure was:
      node 1: the program crashed: KeyError
  
  1 saved failure: 1 undecided
  $ WAIT=1001 replay --json | members exit_code end state runs found
  "exit_code":0
  "end":"fixed"
  "state":"undecided"
  "runs":5
  "found":false
  $ WAIT=1001 replay --strict --json | members exit_code
  "exit_code":1
  [1]

## The search finds a defect that another way has only hidden

  $ WAIT=1001 FAILS=7 replay
  f/one-1.json
  STILL FAILING with another seed (--node ./node)
    The run diverged from the recording at step 2 (time in us, node, input):
      recorded  1000 1 timer
      now       1001 1 timer
    A search of its scenario found the same failure with seed 4, after 3 runs.
    Saved as f/one-4.json; you can delete the old file.
    The recorded failure was:
      node 1: the program crashed: KeyError
  
  1 saved failure: 1 still failing
  [3]
  $ WAIT=1001 FAILS=7 replay --json | members state
  "state":"still_failing"
  "state":"still_failing"
  [3]
  $ ls f
  one-1.json
  one-4.json

Another check is counted, and is not taken for the same.

  $ rm f/one-4.json
  $ WAIT=1001 FAILS=7 ERROR=TypeError replay --json | members state found failed_otherwise
  "state":"undecided"
  "found":false
  "failed_otherwise":1

A replay that makes the same steps is not fixed either while other seeds fail.

  $ FAILS=7 ERROR=TypeError replay | pick '^(FIXED|UNDECIDED)'
  UNDECIDED: other seeds fail differently (--node ./node)

## Each file of a folder has its own result

  $ FAILS=1 raftsim run one.json --seed 4 --node ./node --failures f >/dev/null
  [3]
  $ mkdir f/shrunk; cp one.json f/shrunk
  $ FAILS=7 replay --search 2
  f/one-1.json
  FIXED: the same steps no longer fail (--node ./node)
    The nodes got the same input as in the recording in every step, but behaved
    differently (the hash differs).
    A search of its scenario did not find the same failure in 2 runs, with the
    seeds from 2 on.
    The recorded failure was:
      node 1: the program crashed: KeyError
  
  f/one-4.json
  STILL FAILING in the same way (--node ./node)
    The run is identical to the recorded one, byte for byte.
    The failure of this run:
      node 1: the program crashed: KeyError
  
  2 saved failures: 1 still failing, 1 fixed
  [3]
  $ FAILS=7 ERROR=TypeError replay --search 2 | pick '^(FAILS|2 saved)'
  FAILS DIFFERENTLY (--node ./node)
  2 saved failures: 1 failing differently, 1 fixed
  [3]
  $ cp one.json f; replay 2>&1 | pick 'saved failure'
  f/one.json:1:1: this is not a saved failure; to run a scenario, use 'raftsim run'
  3 saved failures: 2 fixed, 1 not replayed
  [2]
  $ mkdir empty; refused raftsim replay empty
  raftsim: no saved failures (*.json) in the folder empty

## The runs of a search do not pass on what nodes print

  $ sed -i 's/seed=.*/&; echo started >\&2/' node
  $ replay 2>&1 | grep -c started
  1

## A node that is refused in one replay does not end the others

  $ FAILS=1 raftsim run one.json --seed 4 --node ./node --failures f >/dev/null
  [3]
  $ sed -i 's/{."crashed.": /{\\"error\\": /' node
  $ rm f/one-1.json; cp f/one-4.json f/again.json
  $ FAILS=1 replay 2>&1 | pick -o '^f/.*json|^2 saved.*'
  f/again.json
  f/one-4.json
  2 saved failures: 2 not replayed
  [2]

## The search outlives a node that ends its process

It dies with the seeds 3 and 5 of this scenario, and not with 4.

  $ echo '{"description": "x", "duration": "800ms",
  >   "nemeses": [{"every": {"exponential": "1s"}, "crash": "leader"}]}' >dies.json
  $ export STRANGE=kill
  $ raftsim sweep dies.json --seeds 3..3 -j 1 --node ../build/tests/dies.so --failures d &>/dev/null
  [3]
  $ sed -i 's/"seed": "3"/"seed": "4"/' d/dies-3.json
  $ STRANGE=exit raftsim replay d --search 2 --json | members state failed_otherwise
  "state":"undecided"
  "failed_otherwise":1
  $ raftsim replay d | pick '^STILL|Saved'
  STILL FAILING with another seed (--node ../build/tests/dies.so)
  Saved as d/dies-5.json; you can delete the old file.
  [3]
  $ raftsim replay d/dies-5.json | pick '^STILL'
  STILL FAILING in the same way (--node ../build/tests/dies.so)
  [3]
