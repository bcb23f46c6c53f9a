A fix whose run diverges, and edits that only move a defect. The program `picky` has a timer at WAIT.
It crashes then with ERROR if FAILS divides its seed. `rate` gives a saved failure the rate that `test` would.

  $ . ../tests/commands/replays.sh; crashing_node picky
  $ export ERROR='panic: index -1 of 0xc0f in raft.go:144 in cut'
  $ FAILS=1 raftsim run one.json --node ./picky --failures f >/dev/null
  [3]
  $ rate() { # RUNS FAILED [STEPS [TIMEOUTS [NEMESES]]]
  >     sed -i "/\"rate\"/d; 1a \"rate\": {\"runs\": $1, \"failed\": $2, \"steps\": \"${3:-0}\", \"timeouts_us\": ${4:-0}, \"nemeses\": \"${5:-0}\"}," f/one-1.json
  > }
  $ export FAILS=1000003 WAIT=2000
  $ replay() { raftsim replay f/one-1.json --node ./picky "$@"; }
  $ answer() { replay "$@" | unwrap | pick -o '(STILL|FAILS|FIXED|UNDECIDED)[^(]*[a-zA-Z]|(in|after) [0-9]+ runs?|but with other timeouts'; }

## A run that diverges is fixed if its rate is gone

  $ answer --search 20
  UNDECIDED: the run took another way
  in 20 runs
  $ rate 5 5; replay --search 20 --strict | sed -n '/^FIXED/,$p' | unwrap | pick -o '^FIXED[^(]*fails|When it.*passed\.'
  FIXED: its scenario no longer fails
  When it was saved, the defect showed with 5 of 5 other seeds, so 20 passing runs rule out chance, and 20 passed.
  $ replay --search 20 --json | members state evidence
  "state":"fixed"
  "evidence":"rate"
  $ answer --search 19
  UNDECIDED: the run took another way
  in 19 runs

## The search is as long as the rate needs (all)

  $ rate 30 5; answer
  FIXED: its scenario no longer fails
  in 120 runs
  $ WAIT=1000 replay --json | members state evidence runs
  "state":"fixed"
  "evidence":"run"
  "runs":120

It is as long with several workers, and finds the same seed first.

  $ answer --jobs 3
  FIXED: its scenario no longer fails
  in 120 runs
  $ for jobs in 1 3; do FAILS=7 replay --jobs $jobs --json | members state runs; done
  "state":"still_failing"
  "runs":3
  "state":"still_failing"
  "runs":3
  [3]

## A rate shows nothing if it is too low, or was measured under other conditions (all)

  $ rate 2 2; answer --search 30
  UNDECIDED: the run took another way
  in 30 runs
  $ rate 5 5 1; answer --search 30
  UNDECIDED: the run took another way
  in 30 runs
  $ rate 5 5 0 0 1; answer --search 30
  UNDECIDED: the run took another way
  in 30 runs
  $ rate 5 5 0 900000; answer --search 30
  UNDECIDED: the run took another way
  in 30 runs
  but with other timeouts

## A defect that has moved, or has another symptom, is not fixed (all)

  $ rate 20 5; FAILS=7 answer
  STILL FAILING with another seed
  after 3 runs
  [3]
  $ ERROR=KeyError FAILS=7 answer
  UNDECIDED: the run took another way
  in 100 runs
  $ rate 5 5; ERROR=KeyError FAILS=7 answer --search 30
  UNDECIDED: the run took another way
  in 30 runs

## A crash is known by its message and function, and not by its line

  $ export FAILS=1
  $ ERROR='panic: index 12 of 0xd8 in raft.go:145 in cut' answer
  STILL FAILING in the same way
  [3]
  $ ERROR='panic: index -1 of 0xc0f in raft.go:145 in add' answer --search 0
  FAILS DIFFERENTLY
  [3]
  $ ERROR='panic: no leader in raft.go:145 in cut' answer --search 0
  FAILS DIFFERENTLY
  [3]

The wording of the saved message counts only in a file of 1.1.0, which has no fingerprint.

  $ cp f/one-1.json saved
  $ for edit in 's/the program crashed: /it broke with /' '/"fingerprint":/d'; do
  >   sed "$edit" saved >f/one-1.json
  >   ERROR='panic: index 12 of 0xd8 in raft.go:145 in cut' answer --search 0
  > done
  STILL FAILING in the same way
  STILL FAILING in the same way
  [3]

## The test measures the rate, with --runs in no more runs than it made (all)

  $ FAILS=1 raftsim test --node ./picky --runs 8 -j 2 -f all >/dev/null 2>&1
  [3]
  $ cat all/*.json | pick -o '"runs": [0-9]+, "failed": [0-9]+' | uniq
  "runs": 5, "failed": 5
  $ FAILS=1 raftsim test --node ./picky --runs 4 -j 1 -f few >/dev/null 2>&1
  [3]
  $ cat few/*.json | pick -o '"runs": [0-9]+, "failed": [0-9]+'
  "runs": 4, "failed": 4

With --no-shrink, a test that short has no runs to spare for it.

  $ FAILS=1 raftsim test --node ./picky --runs 8 --no-shrink -f quick >/dev/null 2>&1
  [3]
  $ cat quick/*.json | grep -c '"failed": '
  0
  [1]

## A hang is the same finding whether or not the program prints its stack (all)

  $ declares() { sed "s/\"stays_alive/\"$1\": true, &/; s/^    \*'\"timer\"'\*)/& trap 'echo at main; exit' WINCH; read -r line;/" picky >$1; chmod +x $1; }
  $ declares watches; declares prints_stack; export RAFTSIM_STEP_SECONDS=1
  $ raftsim run one.json --node ./watches --failures hung >/dev/null 2>&1
  [3]
  $ raftsim run one.json --node ./prints_stack >/dev/null 2>&1
  [3]
  $ raftsim replay hung --node ./prints_stack --json 2>/dev/null | members state
  "state":"still_failing"
  [3]

## One more save in a lab changes no step before the failure (all)

  $ command -v go >/dev/null || exit 80
  $ raftsim build-go ../tests/nodes/lab -o lab 2>/dev/null
  $ raftsim run test/churn --portable --seeds 1..40 --until-failure --node './lab forgotten-vote' --failures lost >/dev/null
  [1]
  $ raftsim replay lost --node ./lab --search 1 | pick -o '^FIXED'
  FIXED
