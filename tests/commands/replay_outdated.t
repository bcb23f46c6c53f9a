Failures from a raftsim that simulated another machine. tests/released has
real ones. The program `picky` makes system calls, and crashes at its timer if FAILS
divides its seed. `old` saves its failure as such a raftsim did.

  $ . ../tests/commands/replays.sh; crashing_node picky ', "storage": "files", "calls": '"'\${CALLS:-true}'"
  $ export FAILS=1000003
  $ new() { FAILS=1 raftsim run one.json --node ./picky --failures f >/dev/null; ls f; }
  $ old() { new && sed -i '/machine_version/d; s/"hash": "[^"]*/"hash": "1/' f/one-1.json; }
  $ ending() { sed -nE '/^(STILL|FAILS|FIXED|UNDECIDED)/,$p' | unwrap; }

## A failure that no longer repeats is undecided, after a search

  $ old
  one-1.json
  $ raftsim replay f/one-1.json | ending
  UNDECIDED: raftsim has changed (--node ./picky) The run differs from the saved one, and raftsim has changed: the file is from a release that simulated another machine. A search of its scenario did not find the same failure in 100 runs, with the seeds from 2 on. So it cannot be told whether the defect is still there. Search longer with --search N, or delete the file if 'raftsim test' passes. The recorded failure was: node 1: the program crashed: KeyError
  [1]
  $ raftsim replay f/one-1.json --search 3 --json | members exit_code end raftsim_changed runs found
  "exit_code":1
  "end":"outdated"
  "raftsim_changed":true
  "runs":3
  "found":false
  [1]
  $ raftsim replay f/one-1.json --search 0 | ending
  UNDECIDED: raftsim has changed (--node ./picky) The run differs from the saved one, and raftsim has changed: the file is from a release that simulated another machine. So it cannot be told whether the defect is still there. Search longer with --search N, or delete the file if 'raftsim test' passes. The recorded failure was: node 1: the program crashed: KeyError
  [1]
  $ ls f
  one-1.json

## The search saves the same failure, which repeats (all)

  $ old
  one-1.json
  $ FAILS=7 raftsim replay f/one-1.json | ending
  STILL FAILING with another seed (--node ./picky) The run differs from the saved one, and raftsim has changed: the file is from a release that simulated another machine. A search of its scenario found the same failure with seed 4, after 3 runs. Saved as f/one-4.json; you can delete the old file. The recorded failure was: node 1: the program crashed: KeyError
  [3]
  $ FAILS=7 raftsim replay f/one-1.json --json | members exit_code end found saved
  "exit_code":3
  "end":"outdated"
  "found":true
  "saved":"f/one-4.json"
  [3]
  $ rm f/one-1.json; FAILS=7 raftsim replay f/*.json | ending
  STILL FAILING in the same way (--node ./picky) The run is identical to the recorded one, byte for byte.
  [3]

Another crash is not the same check.

  $ rm -r f; old
  one-1.json
  $ ERROR=TypeError FAILS=7 raftsim replay f/one-1.json --search 30 --json | members exit_code end runs found
  "exit_code":1
  "end":"outdated"
  "runs":30
  "found":false
  [1]
  $ ERROR=TypeError FAILS=1 raftsim replay f/one-1.json --search 3 | ending
  FAILS DIFFERENTLY (--node ./picky) The run differs from the saved one, and raftsim has changed: the file is from a release that simulated another machine. A search of its scenario did not find the same failure in 3 runs, with the seeds from 2 on. 3 of them failed differently. The recorded failure was: node 1: the program crashed: KeyError
  [3]

## For every kind of node, only a file of today's machine can be fixed (all)

The releases 1.3.0 and 1.4.0 have the label 9. They ran a scenario with an earlier label on the earlier machine.

  $ export CALLS=false; new
  one-1.json
  $ ends() { # LABEL [LABEL_OF_THE_SCENARIO]
  >   sed 's/"machine_version": 10/"machine_version": '$1/ f/one-1.json >labelled.json
  >   [ -z "${2-}" ] || sed -i 's/^  "scenario": {/&"machine_version": '$2,/ labelled.json
  >   echo "$*:" $(raftsim replay labelled.json --search 0 --json | members exit_code end)
  > }
  $ ends 10; ends 10 6; ends 9; ends 9 9; ends 9 6; ends 8; ends 0; ends 999
  10: "exit_code":0 "end":"fixed"
  10 6: "exit_code":0 "end":"fixed"
  9: "exit_code":0 "end":"fixed"
  9 9: "exit_code":0 "end":"fixed"
  9 6: "exit_code":1 "end":"outdated"
  8: "exit_code":1 "end":"outdated"
  0: "exit_code":1 "end":"outdated"
  999: "exit_code":1 "end":"outdated"

## A run of release 1.4.0 that a mend of a kit may have changed does not pass (all)

With another WAIT, the run leaves its recording. Nothing shows whether the node or raftsim is the reason.

  $ ends() { # LABEL WAIT
  >   mkdir -p kept; sed 's/"machine_version": 10/"machine_version": '$1/ f/one-1.json >kept/one.json
  >   echo "$*:" $(WAIT=$2 raftsim replay kept/one.json --search 0 --json | members exit_code state)
  > }
  $ new >out; ends 10 2000; ends 9 1000; ends 9 2000
  10 2000: "exit_code":0 "state":"undecided"
  9 1000: "exit_code":0 "state":"fixed"
  9 2000: "exit_code":1 "state":"undecided"
  $ WAIT=2000 raftsim sweep one.json --seeds 1..1 -j 1 --node ./picky --corpus kept 2>/dev/null | pick -o '1 outdated|^PASSED|^FAILED'
  1 outdated
  FAILED
  [1]
  $ WAIT=2000 raftsim replay kept/one.json --search 0 | ending | pick -o 'UNDECIDED[^(]*d|diverged from the recording|a mend of raftsim'
  UNDECIDED: raftsim has changed
  diverged from the recording
  a mend of raftsim
  [1]

Its rate still shows a fix.

  $ sed -i '1a "rate": {"runs": 5, "failed": 5, "steps": "0", "timeouts_us": 0, "nemeses": "0"},' kept/one.json
  $ WAIT=2000 raftsim replay kept/one.json --search 20 --json | members exit_code state evidence
  "exit_code":0
  "state":"fixed"
  "evidence":"rate"

A node without a kit keeps its exit code.

  $ export CALLS=false; rm -r f; new >out; ends 9 2000
  9 2000: "exit_code":0 "state":"undecided"

## The label of a scenario changes no run, and `run` says so

  $ for label in 3 9; do raftsim run one.json --set machine_version=$label --json | members hash; done | uniq | wc -l
  1
  $ raftsim run one.json --set machine_version=8 | unwrap | pick -o 'imitates no earlier machine'
  imitates no earlier machine
  $ raftsim run one.json --set machine_version=9 | grep -c Note
  0
  [1]

## A corpus fails with it, also in its reports

  $ old
  one-1.json
  $ raftsim sweep one.json --seeds 1..1 -j 1 --node ./picky --corpus f --json r.json --junit r.xml 2>/dev/null |
  >   pick -i 'corpus|fixed|replay'
  corpus, one-1.json: outdated: it no longer repeats, perhaps because raftsim has changed, and 'raftsim replay' searches for it; it was: node 1: the program crashed: KeyError
  corpus: 1 kept failure replayed: 1 outdated; 1 of them fails
  to replay the first that fails: raftsim replay f/one-1.json
  FAILED: a failure of the corpus is not fixed (--node ./picky)
  [1]
  $ members state end <r.json; pick -o '<failure type="[a-z]*"' <r.xml
  "state":"outdated"
  "end":"outdated"
  <failure type="outdated"
  $ raftsim merge r.json | pick '^corpus:'
  corpus: 1 kept failure replayed: 1 outdated; 1 of them fails
  [1]

## The other commands say that raftsim has changed (all)

  $ old
  one-1.json
  $ raftsim explain f/one-1.json | pick -A 1 '^Note'
  Note: raftsim has changed since f/one-1.json was saved, and imitates no earlier machine. So this may be another run, and a pass does not show a fix.
  To search for the failure: raftsim replay f/one-1.json --node ./picky
  [1]
  $ raftsim shrink f/one-1.json -j 1 2>&1 | pick 'reproduced|^Note'
  raftsim: f/one-1.json: the failure could not be reproduced, so it cannot be shrunk (--node ./picky)
  Note: raftsim has changed since f/one-1.json was saved, and imitates no earlier machine. So this may be another run, and a pass does not show a fix.
  [1]
  $ [ -n "$(left_out view)" ] || raftsim view f/one-1.json -o page.html 2>&1 | pick '^Note' >/dev/null

A shrunk file is a scenario, so it keeps its verdict.

  $ FAILS=1 raftsim shrink f/one-1.json -j 1 --time 5m -o new.json 2>/dev/null
  $ raftsim run new.json --node ./picky | pick '^Note|^AS'
  AS EXPECTED (--node ./picky)
  $ sed /machine_version/d new.json >old.json
  $ raftsim run old.json --node ./picky | pick '^Note|^To search|^AS'
  Note: raftsim has changed since old.json was shrunk, and imitates no earlier machine. So this may be another run, and a pass does not show a fix.
  To search for the failure: raftsim test --node ./picky
  AS EXPECTED (--node ./picky)
  $ raftsim run old.json --node ./picky --json | members raftsim_changed
  "raftsim_changed":true
  $ raftsim sweep old.json --seeds 1..1 -j 1 --node ./picky 2>/dev/null | pick '^Note'
  Note: raftsim has changed since old.json was shrunk, and imitates no earlier machine. So this may be another run, and a pass does not show a fix.

## Files of the release, for a Raft in Python (all)

  $ cp ../tests/released/python-*.json ../tests/python/threaded*.py .
  $ with() { DEFECT=$1 raftsim "${@:2}" --node 'python3 threaded.py'; }
  $ with even_majority replay python-failure.json | pick -o '^STILL FAILING|raftsim has changed'
  STILL FAILING
  raftsim has changed
  [1]
  $ with none replay python-failure.json --search 1 | pick '^UNDECIDED'
  UNDECIDED: raftsim has changed (--node 'python3 threaded.py')
  [1]
  $ with none run python-shrunk.json | pick '^Note'
  Note: raftsim has changed since python-shrunk.json was shrunk, and imitates no earlier machine. So this may be another run, and a pass does not show a fix.

## A file of the release, for a Raft in Go (all)

Node 1 wins the first election with some seeds, so the replay itself or the search fails.

  $ command -v go >/dev/null || exit 80
  $ cp ../tests/released/go-failure.json .
  $ raftsim replay go-failure.json --node ../tests/nodes/go/raft 2>&1 | pick -o '^STILL FAILING|raftsim has changed'
  STILL FAILING
  raftsim has changed
  [1]
