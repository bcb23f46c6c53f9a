A sweep with a corpus: saved failures are replayed first.

  $ . ../tests/commands/sweeps.sh

`keep` saves the failures of the seeds 14, 21 and 36 in a new folder c, and `again`
replays them before two seeds that go well.

  $ keep() { rm -rf c; sweep some.json --seeds 1..40 --corpus c >/dev/null || [ $? = 1 ]; }
  $ again() { sweep good.json --seeds 1..2 --corpus c "$@" | short; }
  $ short() { sed -E 's/: expected at least 43 commits.* after its end/: .../; s/ \(hash .*//'; }

As if the code had changed: a failure is gone, or another one, or another run comes of it.

  $ fix() { sed -i 's/"commits_at_least": 43/"commits_at_least": 1/' c/some-$1.json; }
  $ alter() { sed -i 's|"kind": "/expect|"kind": "other|' c/some-$1.json; }
  $ diverge() { sed -i 's/"500 3 proposal"/"501 3 proposal"/' c/some-$1.json; }
  $ mixed() { keep; diverge 36; alter 21; fix 14; }

## It replays what failed

  $ keep; ls c
  some-14.json
  some-21.json
  some-36.json
  $ sweep good.json --seeds 1..2 --corpus c | pick '^corpus, some-(14|21)'
  corpus, some-14.json: still failing: expect.commits_at_least: expected at least 43 commits, saw 42; commit 43 came at 1.006 s, 5.834 ms too late, when the run was continued after its end
  corpus, some-21.json: still failing: expect.commits_at_least: expected at least 43 commits, saw 42; commit 43 came at 1.007 s, 7.193 ms too late, when the run was continued after its end
  [1]
  $ again | pick -A 2 '^corpus: '
  corpus: 3 kept failures replayed: 3 still failing; 3 of them fail
  to replay the first that fails: raftsim replay c/some-14.json
  good.json: 2 of 2 seeds as expected (1 to 2)
  [1]
  $ raftsim help sweep | pick -o 'already there before the first seed'
  already there before the first seed

## It says what became of each failure (all)

  $ keep; fix 14; fix 21; fix 36; again | pick 'some-14|Fixed'
  corpus, some-14.json: fixed; it was: expectation: /expect/commits_at_least
  Fixed failures stay in c until you remove them.
  $ ls c
  some-14.json
  some-21.json
  some-36.json
  $ keep; alter 21; again | pick 'corpus, some-21'
  corpus, some-21.json: fails differently: expect.commits_at_least: ...; it was: expectation: other/commits_at_least
  [1]
  $ keep; diverge 21; again | pick 'corpus, some-21'
  corpus, some-21.json: diverged at step 4, and still failing: expect.commits_at_least: ...
  [1]
  $ fix 21; again | pick 'corpus, some-21'
  corpus, some-21.json: diverged at step 4, and not failing; it was: expectation: /expect/commits_at_least
  [1]
  $ mixed; again | pick '^corpus: '
  corpus: 3 kept failures replayed: 1 failing differently, 1 fixed, 1 diverged; 2 of them fail
  [1]

## It passes over files that do not claim to be failures

  $ again | pick -A 1 '^corpus: '
  corpus: 0 kept failures replayed
  good.json: 2 of 2 seeds as expected (1 to 2)
  $ mkdir -p c; echo x >c/notes; echo y >c/.hidden.json; again | pick '^corpus: '
  corpus: 0 kept failures replayed

## Scenarios with the same name keep their own failures (all)

  $ mkdir a b; cp some.json a; sed s/43/44/ some.json >b/some.json
  $ for folder in a b b; do
  >   (cd $folder; sweep some.json --seeds 14..14 --corpus ../c >/dev/null)
  > done
  [1]
  $ grep -o 'at least 4. commits' c/*
  c/some-14-expectation.json:at least 44 commits
  c/some-14.json:at least 43 commits

So does one that was edited.

  $ keep; sed -i s/43/42/ some.json; sweep some.json --seeds 1..40 --corpus c >/dev/null; ls c
  some-14.json
  some-21.json
  some-36-expectation.json
  some-36.json

## A failure is there once, under the name of its own seed (all)

  $ keep; cp -r c before
  $ sweep some.json --seeds 1..40 --corpus c >/dev/null; diff -r c before
  $ sweep some.json --seeds 10..60 --corpus c | pick 'are saved'
  Failures are saved in c.
  [1]
  $ sweep some.json --seeds 10..110 --corpus c >/dev/null; diff -r c before | pick 106
  Only in c: some-106.json
  [1]
  $ keep; fix 14; sweep some.json --seeds 1..40 --corpus c | short | pick 'some-14.json:|seed 14:'
  corpus, some-14.json: fixed; it was: expectation: /expect/commits_at_least
  some.json, seed 14: expect.commits_at_least (line 1): ...
  [1]

Another failure of the same seed takes no file away.

  $ keep; sed -i 's/"what": "expectation"/"what": "progress"/' c/some-14.json
  $ sweep some.json --seeds 1..40 --corpus c >/dev/null; ls c; grep '"what"' c/some-14* | squeeze
  some-14-expectation.json
  some-14.json
  some-21.json
  some-36.json
  c/some-14-expectation.json: "what": "expectation",
  c/some-14.json: "what": "progress",
  $ mkdir d; echo mine >d/some-14.json
  $ sweep some.json --seeds 1..20 --failures d >/dev/null; cat d/some-14.json
  mine

## A limit is a part of the failure

  $ again --max-virtual-time 500ms >/dev/null; again | pick '^corpus, good-1'
  corpus, good-1.json: still failing: undecided, stopped by --max-virtual-time
  [1]
  $ rm -r c; again --max-steps 10 >/dev/null; again | pick '^corpus, good-1'
  corpus, good-1.json: still failing: undecided, stopped by --max-steps
  [1]

## It refuses what is not a failure (all)

  $ loud() { raftsim sweep good.json --seeds 1..2 "$@"; }
  $ keep; cp good.json c; refused loud --corpus c
  raftsim: c/good.json is not a saved failure; remove it from the corpus, whose .json files must all be saved failures
  $ keep; echo garbage >c/a.json; : >c/b.json; refused loud --corpus c
  raftsim: c/a.json is not a saved failure; remove it from the corpus, whose .json files must all be saved failures
  raftsim: c/b.json is not a saved failure; remove it from the corpus, whose .json files must all be saved failures
  $ keep; sed -i 's/failure 1/failure 9/' c/some-14.json; refused loud --corpus c
  c/some-14.json:2:13: /format: this raftsim reads "raftsim failure 1"
  $ refused loud --corpus good.json
  raftsim: cannot keep failures in 'good.json': Not a directory
  $ refused loud --corpus c -f d
  raftsim: --corpus and --failures both say where failures are saved; give one of them

Then it runs and saves nothing.

  $ keep; echo garbage >c/a.json; cp -r c before
  $ raftsim sweep some.json --seeds 1..90 --corpus c
  raftsim: c/a.json is not a saved failure; remove it from the corpus, whose .json files must all be saved failures
  [2]
  $ diff -r c before

## It survives the workers that replay (all)

  $ replaying() { program w "case \$* in replay*$1*) $2 ;; esac" 'exec raftsim "$@"'; }
  $ with_it() { again --command ./w "$@"; }
  $ keep
  $ replaying 21 'kill -SEGV $$'; with_it | pick '^corpus, some-(21|36)'
  corpus, some-21.json: fails differently: killed by SIGSEGV; it was: expectation: /expect/commits_at_least
  corpus, some-36.json: still failing: expect.commits_at_least: ...
  [3]
  $ replaying 21 'exec sleep 1000'; with_it --max-wall-time 1s | pick '^corpus, some-21'
  corpus, some-21.json: fails differently: no sign of life for 1.000 s; it was: expectation: /expect/commits_at_least
  [3]
  $ replaying 21 'echo {}'; with_it | pick '^corpus, some-21'
  corpus, some-21.json: fails differently: printed something that is not a report; it was: expectation: /expect/commits_at_least
  [3]
  $ replaying 14 'sleep 0.3'; with_it -j 3 | sed -n 1p
  corpus, some-14.json: still failing: expect.commits_at_least: ...
  [1]
  $ replaying 21 '[ -f once ] || { : >once; kill -TERM $$; }'; with_it | pick '^corpus: '
  corpus: 3 kept failures replayed: 3 still failing; 3 of them fail
  [1]
  $ replaying 21 'echo I refuse >&2; exit 2'
  $ refused raftsim sweep good.json --seeds 1..2 --corpus c --command ./w | pick -A 1 refused
  raftsim: ./w: refused its work (exit code 2):
  I refuse
  $ replaying 21 'echo $$ >begun; exec sleep 1000'
  $ in_background raftsim sweep good.json --seeds 1..2 --corpus c --command ./w >out 2>&1
  $ await test -s begun; interrupt
  [130]
  $ has_ended begun

## A run that died is replayed by its seed (all)

  $ save() { rm -rf c; sweep good.json --seeds 1..3 --corpus c "$@" >/dev/null || [ $? = 3 ]; }
  $ worker 2 'die SEGV'; save --command ./worker
  $ again --command ./worker | pick '^corpus, '
  corpus, good-2.json: still failing: killed by SIGSEGV
  [3]
  $ again | pick '^corpus, '
  corpus, good-2.json: undecided: it did not fail, but the file has no steps to compare the run with; it was: died: killed by SIGSEGV
  $ worker 2 'exec sleep 9'; save --command ./worker --max-wall-time 500ms
  $ again --command ./worker --max-wall-time 300ms | pick '^corpus, '
  corpus, good-2.json: still failing: no sign of life for 0.300 s
  [3]

So is one that was not reproducible, and twice.

  $ unrepeatable=../build/tests/raftsim-unrepeatable
  $ save --double-check 2 --command $unrepeatable
  $ again --command $unrepeatable | pick -o '^corpus, .* differed in '
  corpus, good-2.json: still failing: not reproducible: run twice, it differed in
  [3]
  $ again | pick '^corpus, '
  corpus, good-2.json: undecided: it did not fail, but the file has no steps to compare the run with; it was: the run does not repeat

## A sweep and replay agree on a failure in each state (all)

The file of a worker that died has no steps. A pipe is not a saved failure for either command.

  $ keep; mv c/some-36.json c/still.json; cp c/some-14.json c/some-9.json
  $ fix 14; alter 21; fix 9; diverge 9; mkfifo c/pipe.json
  $ worker 2 'die SEGV'; sweep good.json --seeds 2..2 --failures c --command ./worker >/dev/null
  [3]
  $ again --json r | pick '^corpus: '
  corpus: 5 kept failures replayed: 1 still failing, 1 failing differently, 1 fixed, 1 diverged, 1 undecided; 2 of them fail
  [1]
  $ raftsim replay c --search 0 | tail -n 1
  5 saved failures: 1 still failing, 1 failing differently, 1 fixed, 2 undecided
  [1]
  $ paste -d ' ' <(members file <r) <(members state <r) <(raftsim replay c --search 0 --json | members state)
  "file":"good-2.json" "state":"undecided" "state":"undecided"
  "file":"some-14.json" "state":"fixed" "state":"fixed"
  "file":"some-21.json" "state":"fails_otherwise" "state":"fails_otherwise"
  "file":"some-9.json" "state":"parted" "state":"undecided"
  "file":"still.json" "state":"still_failing" "state":"still_failing"

A merged report keeps the doubt, even if a report of an older release says "fixed".

  $ sed 's/"state":"undecided"/"state":"fixed"/' r >older
  $ raftsim merge older r --json m >/dev/null; raftsim merge r older --json n >/dev/null; cmp m r && cmp n r

## The corpus is in the reports (all)

  $ sweep good.json --seeds 1..2 --json - | grep -c corpus
  0
  [1]
  $ again --json - | pick -o '"corpus":\[\]'
  "corpus":[]
  $ mixed; sweep good.json --seeds 1..2 --corpus c --json - | members file state parted_at_step
  "file":"some-14.json"
  "state":"fixed"
  "file":"some-21.json"
  "state":"fails_otherwise"
  "file":"some-36.json"
  "state":"parted"
  "parted_at_step":4
  [1]
  $ again --junit - | pick -A 8 'name="corpus"' | sed 's/\(fails differently: \).*/\1.../'
  <testsuite name="corpus" tests="3" failures="2" errors="0" skipped="0" time="0">
  <properties>
  <property name="implementation" value="raftsim's built-in Raft"/>
  </properties>
  <testcase classname="raftsim.corpus" name="some-14.json" time="0">
  <system-out>fixed; it was: expectation: /expect/commits_at_least</system-out>
  </testcase>
  <testcase classname="raftsim.corpus" name="some-21.json" time="0">
  <failure type="expectation" message="fails differently: ...
  [1]
  $ GITHUB_ACTIONS=true again | pick -o '^::error.*some-21.json::fails differently: '
  ::error title=raftsim%3A corpus%2C some-21.json::fails differently:
  [1]
  $ GITHUB_STEP_SUMMARY=s again >/dev/null; pick '^\| some-36' <s | short
  | some-36.json | diverged at step 4, and still failing: expect.commits_at_least: ... | raftsim replay c/some-36.json |

They are the same whatever the number of workers.

  $ for j in 1 2 5; do sweep good.json --seeds 1..2 --corpus c -j $j --json r$j --junit x$j >o$j; done
  [1]
  $ for j in 2 5; do cmp r1 r$j && cmp x1 x$j && cmp o1 o$j && echo same; done
  same
  same

## The corpus of shards is merged (all)

  $ part() { sweep good.json --seeds 1..50 --corpus c "$@" >/dev/null || [ $? = 1 ]; }
  $ merge() { raftsim merge "$@" >/dev/null || [ $? = 1 ]; }
  $ mixed; part --shard 1/2 --json 1; part --shard 2/2 --json 2; part --json all --junit all.xml
  $ merge 2 1 2 --json m --junit m.xml; cmp m all && cmp m.xml all.xml
  $ raftsim merge 1 2 | pick 'some-14|^corpus: '
  corpus, some-14.json: fixed; it was: expectation: /expect/commits_at_least
  corpus: 3 kept failures replayed: 1 failing differently, 1 fixed, 1 diverged; 2 of them fail
  [1]

Two ends of one replay are a finding, and an end that cannot be is a damaged report.

  $ sed 's/"parted_at_step":4/"parted_at_step":5/' 2 >other; raftsim merge 1 other 2>&1 | short
  raftsim: corpus, some-36.json: the same replay ended in two ways, so it is not reproducible:
      another report: diverged at step 4, and still failing: expect.commits_at_least: ...
      other: diverged at step 5, and still failing: expect.commits_at_least: ...
  [3]
  $ sed 's/"end":"fixed"/"end":"same"/' 2 >other; refused raftsim merge 1 other
  raftsim: other: a damaged report

Shards of different files are not merged.

  $ fix 21; part --shard 1/2 --json 1; refused raftsim merge 1 2
  raftsim: 2: the corpus file some-21.json differs from that of the other reports

What only one has is kept, whichever comes first.

  $ rm c/some-21.json; part --shard 1/2 --json 1
  $ merge 1 2 --json m; merge 2 1 --json n; cmp m all && cmp n all
  $ sweep good.json --seeds 1..50 --shard 1/2 --json 1 >/dev/null
  $ rm m; merge 1 2 --json m; cmp m all
