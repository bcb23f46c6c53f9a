`raftsim shrink` as a command: what comes out fails in the same way, with any seed, and is
what a person could have written. tests/tools/command/triage/shrink has the unit tests of the shrinker.

In lease.json, a clock drifts by more than leases allow; seed 3 shows a stale read.

  $ cat >lease.json <<'END'
  > {"description": "x", "nodes": 3, "duration": "2s",
  >  "raft": {"lease_reads": true, "clock_drift": "1%", "pre_vote": false},
  >  "network": {"delay": "1ms"}, "disk": {"fsync": "1ms"},
  >  "clocks": [{"nodes": 1, "rate": "-80%"}], "workload": {"clients": 0},
  >  "faults": [{"at": "0us", "expire_timer": 1},
  >   {"at": "0us", "propose": {"to": 1, "key": "k0", "value": "a"}},
  >   {"at": "100ms", "propose": {"to": 2, "key": "k0", "value": "b"}},
  >   {"at": "300ms", "propose": {"to": 1, "key": "k0", "value": "c"}},
  >   {"at": "400ms", "propose": {"to": 1, "key": "k0", "value": "d"}},
  >   {"at": "500ms", "propose": {"to": 3, "key": "k0", "value": "e"}},
  >   {"at": "900ms", "propose": {"to": 1, "key": "k0", "value": "g"}},
  >   {"at": "1s", "isolate": 1},
  >   {"at": "1s", "propose": {"to": 1, "key": "k0", "value": "h"}},
  >   {"at": "1600ms", "read": {"to": 1, "key": "k0", "by": "lease"}}],
  >  "expect": {}, "nemeses": [{"every": "300ms", "compact": "a node"}]}
  > END
  $ scenario '"nemeses": [{"every": "200ms", "crash": "a node", "for": "50ms"}],
  >   "network": {"drop": "5%"}, "expect": {"elections_at_most": 0}' >few.json
  $ lease() { raftsim shrink lease.json --seed 3 --time 10m -o min.json "$@"; }
  $ few() { raftsim shrink few.json --seed 3 --time 10m -o min.json "$@"; }

## What is left fails in the same way, without randomness (all)

  $ slow
  $ lease 2>/dev/null && raftsim check min.json
  min.json: ok
  $ for seed in 1 2 3 44; do raftsim run --json min.json --seed $seed | members property; done
  "property":"linearizability"
  "property":"linearizability"
  "property":"linearizability"
  "property":"linearizability"
  [1]
  $ grep -c -e one_of -e nemeses -e ppm -e '"seed"' min.json
  0
  [1]

## A small scenario is as small as it gets (all)

  $ few 2>/dev/null; raftsim shrink min.json -o less.json 2>&1 | pick 'from . steps'
  not shrunk: from 4 steps to 4 and 1 action; any seed reproduces it
  $ pick -o 'Not shrunk.{15}' <less.json
  Not shrunk. From min.json
  $ raftsim shrink min.json -o less.json --time 10m --json 2>/dev/null
  {"smaller":false,"steps_before":4,"steps":4,"out_of_time":false}
  $ few --json 2>said | members smaller; pick -o 'not run without the defect' <said
  "smaller":true
  not run without the defect
  $ refused raftsim shrink min.json --json | pick needs
  raftsim: --json needs -o FILE, because both would go to standard output

## A stall is cut down to what comes before it (all)

No snapshot arrives. Nothing else of this scenario matters.

  $ scenario '"nodes": 7, "host": {"timer": {"exponential": "1ms"}},
  >   "snapshots": {"every": 10, "restore": "5ms"},
  >   "workload": {"clients": 4, "value_bytes": "1KiB"},
  >   "network": {"drop": "2%", "messages": [{"kind": "install_request", "lost": true}]},
  >   "nemeses": [{"every": "500ms", "pause": "a node", "for": "50ms"},
  >     {"every": "400ms", "crash": "a follower", "for": "500ms", "raft": {"pre_vote": false}}],
  >   "expect": {"progress_within": "200s"}' >stall.json
  $ raftsim shrink stall.json --time 10m -o min.json 2>&1 | pick -o 'to [0-9]+ before .*'
  to \d\d? before the stall, and [1-4] actions?; any seed reproduces it (re)
  $ grep -v description min.json | grep -c -e host -e restore -e value_bytes -e drop -e pause
  0
  [1]
  $ raftsim run --json min.json --seed 77 | members property
  "property":"progress"
  [1]

## Only what failed by doing too much can be shrunk

  $ raftsim run lease.json --max-steps 50 --seed 3 --failures f >out
  [1]
  $ refused raftsim shrink f/lease-3.json
  raftsim: f/lease-3.json: there is nothing to shrink, because the run did not fail: it was stopped at a limit (raftsim's built-in Raft)
  $ raftsim explain f/lease-3.json | unwrap | pick -o 'the run was stopped at its limit'
  the run was stopped at its limit
  [1]
  $ sed 's/elections_at_most": 0/commits_at_least": 999/' few.json >x; refused raftsim shrink x --seed 1
  raftsim: x: cannot shrink this failure, because any run that does less also misses the expectation; name an implementation that meets it with --control (raftsim's built-in Raft)

## It gives a test that correct code passes (all)

tick.so makes no snapshots.

  $ cat >snapshots.json <<'END'
  > {"description": "x", "duration": "2s", "snapshots": {"every": 20},
  >  "nemeses": [{"every": "1s", "crash": "a node", "for": "100ms"}],
  >  "expect": {"commits_at_least": 9, "snapshots_at_least": 1}}
  > END
  $ tick=../build/tests/tick.so
  $ raftsim shrink snapshots.json --node $tick --time 10m -o min.json 2>&1 | pick -o 'passes.*'
  passes with builtin
  $ grep -c -e commits -e nemeses min.json
  0
  [1]
  $ raftsim run min.json --node $tick | pick -o '^snapshots_at_least.*MISSED'
  snapshots_at_least 1 0 MISSED
  [1]
  $ raftsim run min.json | pick 'AS EXPECTED'
  AS EXPECTED (raftsim's built-in Raft)
  $ refused raftsim shrink snapshots.json --node $tick --control false
  raftsim: snapshots.json: cannot shrink this failure, because false does not meet the expectation either; name an implementation that does with --control

The control is a command; one that fails as well; one that does not exist.

  $ few --control true 2>&1 | pick -o 'passes with.*'
  passes with true
  $ few --control builtin 2>&1 | pick -o 'not a regression test.*'
  not a regression test: builtin fails in this scenario as well, so the scenario asks for too much, or both have the defect
  $ refused few --control ./none
  raftsim: cannot run ./none: No such file or directory
  raftsim: --control ./none: it cannot run this scenario

## It leaves numbers as they are

2^53 - 11 has a digit more than cJSON prints.

  $ scenario '"raft": {"random_seed": 9007199254740981, "pre_vote": false,
  >     "election_timeout": ["150ms", "160ms"]},
  >   "network": {"delay": "5ms"}, "disk": {"write": "0us", "fsync": "1ms"},
  >   "workload": {"clients": 0},
  >   "expect": {"terms_at_most": 1, "progress_within": "never"}' >split.json
  $ raftsim shrink split.json --time 10m 2>&1 >/dev/null | unwrap | pick -o 'split.json, seed 1: expectation .* from '
  split.json, seed 1: expectation (raftsim's built-in Raft) from

## The result is the same whatever the number of jobs (all)

  $ few -j 1 2>/dev/null; mv min.json one.json; few -j 3 2>/dev/null; cmp one.json min.json

## It takes a saved failure (all)

  $ raftsim run few.json --seed 3 --failures f >/dev/null
  [1]
  $ raftsim shrink f/few-3.json --time 10m -o min.json 2>/dev/null
  $ raftsim run min.json --seed 9 | pick -o 'expected at most .*saw [0-9]+' | uniq
  expected at most 0 elections, saw 1
  [1]
  $ refused raftsim shrink f/few-3.json --seed 3
  raftsim: f/few-3.json is a saved failure, which already holds the seed, what was left out and what was expected; leave --seed out
  $ few 2>/dev/null; pick -o 'Shrunk from .* steps: ' <min.json
  Shrunk from few.json, seed 3: the timer of node 1 expires. The failure, after 4 steps:
  $ raftsim shrink "$PWD/few.json" --seed 3 --time 10m -o min.json 2>/dev/null; pick -o 'Shrunk from [^:]*' <min.json
  Shrunk from few.json, seed 3

## A limit in runs gives the same result with any number of jobs

  $ for jobs in 1 3; do raftsim shrink few.json --seed 3 --runs 12 -j $jobs -o $jobs.json --json 2>said; done | uniq | members out_of_time
  "out_of_time":true
  $ cmp 1.json 3.json; pick -o 'because the runs.*--runs' <said
  because the runs ran out (allow more with --runs

## A program's processes serve all changes, also after some have crashed or hung (all)

The template votes twice here, and `counted` notes each start of it. Two starts ask what it
declares and whether it starts, five make the first run, and each worker needs five.

  $ sed 's/ and self.vote in (0, sender)//' ../tools/nodes/template.py >twice.py
  $ printf '%s\n' 'echo >>starts' 'exec python3 "$1"' >counted
  $ scenario '"nodes": 5, "workload": {"clients": 0},
  >   "faults": [{"at": "0s", "expire_timer": [1, 2]}, {"at": "1ms", "pause": 4, "for": "1ms"}]' >votes.json
  $ shrunk() { # JOBS MOST_STARTS
  >   : >starts; raftsim shrink votes.json --node 'sh counted twice.py' --runs 100 -j $1 -o min.json 2>said
  >   [ "$(wc -l <starts)" -le $2 ] || wc -l <starts
  > }
  $ shrunk 1 12; mv min.json one.json; pick -o 'from .* action|in [0-9]+ runs' <said
  from 23 steps to 8 and 1 action
  in 58 runs
  $ shrunk 2 17; cmp one.json min.json

A single node cannot vote twice. The result is the same if it crashes, or if it hangs once.

  $ sed -i 's/^import json/import os, time, json/; s/^        self.start, self.id = .*/&; start["nodes"] > 1 or os._exit(9)/' twice.py
  $ shrunk 1 16; cmp one.json min.json
  $ sed -i 's/os._exit(9)/os.path.exists("hung") or os.mkdir("hung") or time.sleep(1000)/' twice.py
  $ shrunk 1 13; cmp one.json min.json; test -d hung

## It ends when it is told to, and keeps what it found

On a slow machine, the time may end before the failure has been reproduced. Then it gets more.

  $ for time in 300ms 3s 10m; do lease --time $time 2>said && break; done; raftsim check min.json
  min.json: ok

Randomness that is left for want of time is told with that reason.

  $ grep -c 'randomness is left;' said
  0
  [1]
  $ rm -f min.json
  $ printf '#!/bin/sh\necho >begun; exec sleep 1000\n' >slow; chmod +x slow
  $ in_background raftsim shrink few.json --time 10m --control ./slow -o min.json &>/dev/null
  $ await test -s begun; interrupt
  [130]
  $ [ ! -f min.json ] || raftsim check min.json >/dev/null

## A result with nemeses has no placeholders, and is the same run

The control passes the failure as it came, and then waits for the interrupt.

  $ scenario '"expect": {"elections_at_most": 1}, "nemeses": [
  >   {"every": "1s", "isolate": "a node", "chance": 0}, {"every": {"exponential": "200ms"}, "crash": "leader", "for": "90ms"},
  >   {"every": "1s", "pause": "a node", "chance": 0}]' >some.json
  $ printf '#!/bin/sh\n[ -e asked ] || exec touch asked; echo >begun; exec sleep 1000\n' >once; chmod +x once
  $ in_background raftsim shrink some.json --time 10m --control ./once -o min.json &>/dev/null
  $ await test -s begun; interrupt
  [130]
  $ pick -o 'Not shrunk|"(chance|draws_as)": .' <min.json
  Not shrunk
  "draws_as": 1
  $ hash_of() { raftsim run "$@" --json | members hash; }
  $ cmp <(hash_of some.json) <(hash_of min.json)
  $ cmp -s <(hash_of some.json) <(hash_of min.json --set nemeses.0.draws_as=0)
  [1]

## It refuses what is wrong

  $ refused raftsim shrink
  raftsim: shrink needs exactly one failure or scenario file
  $ refused raftsim shrink a b
  raftsim: shrink needs exactly one failure or scenario file
  $ refused raftsim shrink none.json
  raftsim: none.json: No such file or directory
  $ scenario >good.json; refused raftsim shrink good.json
  raftsim: good.json: there is nothing to shrink, because the run ended as expected (raftsim's built-in Raft)
  $ refused lease -j 0
  raftsim: --jobs '0': expected a number from 1 to 1024, decimal or 0x hexadecimal
  $ refused lease --time soon
  raftsim: --time 'soon': expected a duration such as 500ms, 1.5s, 5m or 1h, above 0
  $ refused lease -o no/where.json
  raftsim: cannot write no/where.json: No such file or directory
  $ refused lease -o lease.json
  raftsim: -o lease.json would overwrite the input file
  $ raftsim shrink --help | pick 'EXIT STATUS'
  EXIT STATUS
