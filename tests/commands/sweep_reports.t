The reports of a sweep: JSON, JUnit's XML, and what GitHub is told.

  $ . ../tests/commands/sweeps.sh

## JSON (all)

  $ json() { sweep "$@" --json - | sed -E 's/[0-9a-f]{16}/H/g; s/("raftsim":")[^"]*/\1V/'; }
  $ json good.json --seeds 1..60
  {"format":"raftsim sweep","version":1,"raftsim":"V","seeds":[["1","60"]],"by_time":false,"shards":{"of":1,"present":[1]},"limits":{},"node":"builtin","build":"H","complete":true,"runs":60,"failed":0,"scenarios":[{"path":"good.json","hash":"H","runs":60,"failed":0,"done":[["1","60"]],"failures":[],"batches":[["1","H"],["26","H"]],"remarks":[]}],"verdict":"passed","exit_code":0}
  $ json some.json --seeds 14..14 | pick -o '"failures":.*"kind":"[^"]*"|"problem":"[^,]*|"hash":"H","steps":[0-9]+,"repeat":'
  "failures":[{"seed":"14","what":"expectation","kind":"/expect/commits_at_least"
  "problem":"/expect/commits_at_least: expected at least 43 commits
  "hash":"H","steps":565,"repeat":
  [1]
  $ scenario '"expect": {"progress_within": "1us"}' >p.json
  $ json p.json --seeds 1..1 | pick -o '"what":"progress"|"problem":"progress was violated in step|"detail":"[^"]|"step":'
  "what":"progress"
  "detail":"? (glob)
  "step":
  "problem":"progress was violated in step
  [1]

What people read goes to standard error then.

  $ raftsim sweep some.json --seeds 1..60 --json - 2>err | wc -l
  1
  [1]
  $ grep -c 'seed 14:' err
  1

Nothing of an old file is left, nor anything beside it.

  $ mkdir d; { echo '{"format":"raftsim sweep"'; seq 9999; } >d/r
  $ sweep good.json --seeds 1..60 --json d/r --junit d/x >/dev/null; ls d; wc -l <d/r
  r
  x
  1
  $ sweep good.json --seeds 1..2 --json /dev/full | pick ^PASSED
  PASSED: 2 runs (raftsim's built-in Raft)
  [2]

## JUnit (all)

A scenario has the same class and name in each commit, whatever the seeds. There is a
time, because readers calculate with it.

  $ junit() { sweep "$@" --junit -; }
  $ junit good.json --seeds 10..60
  <?xml version="1.0" encoding="UTF-8"?>
  <testsuites name="raftsim sweep" tests="1" failures="0" errors="0" time="0">
    <testsuite name="sweep" tests="1" failures="0" errors="0" skipped="0" time="0">
      <properties>
        <property name="implementation" value="raftsim's built-in Raft"/>
      </properties>
      <testcase classname="raftsim.sweep" name="good.json" time="0"/>
    </testsuite>
  </testsuites>
  $ junit some.json good.json --seeds 1..25 | pick -o '<testcase [^>]*>|<failure .* message="seed 14: expect'
  <testcase classname="raftsim.sweep" name="some.json" time="0">
  <failure type="expectation" message="seed 14: expect
  <testcase classname="raftsim.sweep" name="good.json" time="0"/>
  [1]
  $ junit some.json --seeds 14..14 | pick '^To reproduce'
  To reproduce it: raftsim run some.json --seed 14
  [1]
  $ junit some.json good.json --seeds 14..14 --stop-after 1 | pick -A 2 'name="good.json"'
  <testcase classname="raftsim.sweep" name="good.json" time="0">
  <skipped message="no seed was run">no seed was run</skipped>
  </testcase>
  [1]
  $ junit some.json --seeds 1..60 --json r | pick -o '\(and [0-9]+ more seeds\)"'
  (and 2 more seeds)"
  [1]
  $ members what <r | wc -l
  3

## JUnit tells what --strict fails for

  $ junit() { sweep idle.json --seeds 1..2 "$@" --junit -; }
  $ scenario '"faults": [{"at": "9ms", "resume": 1}]' >idle.json
  $ junit --strict | pick '<(testsuite|testcase|failure) '
  <testsuite name="sweep" tests="1" failures="1" errors="0" skipped="0" time="0">
  <testcase classname="raftsim.sweep" name="idle.json" time="0">
  <failure type="tested_nothing" message="a part of the scenario tested nothing, or not what it seems to (--strict)"> fault 1, in every seed: the fault &quot;resume&quot; had no effect: no node that it selected was paused
  [1]
  $ junit --json r | grep -c '<failure'
  0
  [1]
  $ raftsim merge r --strict --junit - 2>/dev/null | grep -c tested_nothing
  1
  [1]

## JUnit escapes what means something to XML, or is not allowed there

  $ named() { cp good.json "$1"; sweep "$1" --seeds 1..1 --junit - | pick -o ' name="[^"]*json"'; }
  $ named '<&">.json'
  name="&lt;&amp;&quot;&gt;.json"
  $ named $'a\357\277\277\001\t.json'
  name="a\xef\xbf\xbd\xef\xbf\xbd&#9;.json" (esc)
  $ worker 3 'echo "<&" >&2; die SEGV'
  $ sweep good.json --seeds 1..4 --command ./worker --junit - >x
  [3]
  $ pick -A 1 '<failure' <x
  <failure type="died" message="seed 3: killed by SIGSEGV: &lt;&amp;">seed 3: killed by SIGSEGV: &lt;&amp;
  The last steps that led there:
  $ tail -n 4 x | pick -o '</.*'
  </failure>
  </testcase>
  </testsuite>
  </testsuites>

## GitHub gets annotations (all)

  $ sweep some.json --seeds 14..14 | grep -c ::error
  0
  [1]
  $ GITHUB_ACTIONS=false sweep some.json --seeds 14..14 | grep -c ::error
  0
  [1]
  $ export GITHUB_ACTIONS=true
  $ sweep some.json --seeds 14..14 | pick -o %0A | uniq
  %0A
  [1]
  $ sweep some.json --seeds 1..400 | grep -c ^::error
  10
  [1]
  $ cp some.json 'a,b:%.json'; sweep 'a,b:%.json' --seeds 14..14 | pick -o '/a%[^/]*,title='
  /a%2Cb%3A%25.json,title=
  [1]

Its runner removes the workspace only from absolute paths.

  $ here=$(pwd -P); mkdir d
  $ (cd d; sweep ../some.json --seeds 14..14) | sed "s|file=$here/|file=WORKSPACE/|" |
  > pick -o '^::error.*::expect'
  ::error file=WORKSPACE/some.json,title=raftsim%3A seed 14::expect
  [1]

## GitHub gets a summary (all)

It adds to what earlier steps wrote.

  $ export GITHUB_STEP_SUMMARY=s
  $ echo before >s; sweep some.json --seeds 1..30 >/dev/null; sed -n '1,5s/^/| /p' s | squeeze
  | before
  | ### raftsim sweep
  |
  | ```
  | some.json: 28 of 30 seeds as expected (1 to 30)
  $ pick -o '^\| some.json \| 14 \| expect.commits' <s
  | some.json | 14 | expect.commits
  $ rm s; sweep some.json --seeds 14..14 >/dev/null; pick -A 1 mermaid <s
  ```mermaid
  sequenceDiagram
  $ rm s; sweep good.json --seeds 1..30 >/dev/null; pick clean <s
  clean: 95% sure that fewer than 3 in 30 seeds fail
  $ GITHUB_STEP_SUMMARY=/nowhere/s raftsim sweep good.json --seeds 1..3 2>&1 | pick nowhere
  raftsim: cannot add to the summary /nowhere/s: No such file or directory

GitHub shows nothing of a summary with more than 1 MiB.

  $ head -c 1047900 /dev/zero >s; sweep some.json --seeds 1..60 >out; tail -n 1 s
  ```
  $ [ $(wc -c <s) -gt 1047900 ] && [ $(wc -c <s) -le 1048576 ]
  $ head -c 1048576 /dev/zero >s; raftsim sweep good.json --seeds 1..3 2>&1 | pick full; wc -c <s
  raftsim: s: the summary of this step is full; for the results of this sweep, see its output
  1048576

## A report without --node comes with a warning

  $ warnings() { raftsim "$@" good.json 2>&1 | sed -n '/^raftsim: warning: without --node/p' | wc -l; }
  $ for report in --junit=x --json=r --html=pages; do warnings sweep --seeds 1..1 $report; done | xargs
  1 1 1
  $ warnings run --junit x
  1
  $ warnings run; warnings sweep --seeds 1..1; warnings run --junit x --node builtin
  0
  0
  0
