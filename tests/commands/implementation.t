Every verdict names the implementation, and a file that came from another one says so.

Both nodes are the template, and declare a substituted library. In the bad one, a candidate needs
no vote but its own. The names have characters that a shell, XML and Markdown would act on.

  $ raftsim help template |
  >     sed 's/"stays_alive": True/&, "substituted": ["a.org\/<b> 1.1 instead of v1.7"]/' >good.py
  $ sed 's/if len(self.votes) > .*/if True:/' good.py >"it's <bad>.py"
  $ good='python3 good.py' bad="python3 \"it's <bad>.py\""
  $ scenario '"workload": {"clients": 0}' >calm.json
  $ scenario '"shrunk_with": "touch ran", "workload": {"clients": 0}' >shrunk.json

## The first and the last line of run name it (all)

  $ raftsim run calm.json | sed -n '1p; $p'
  calm.json, seed 1 (raftsim's built-in Raft)
  AS EXPECTED (raftsim's built-in Raft)
  $ raftsim run calm.json --node "$good" | sed -n '1p; $p'
  calm.json, seed 1 (--node 'python3 good.py')
  AS EXPECTED (--node 'python3 good.py', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  $ raftsim run calm.json calm.json -q --node "$good"
  2 of 2 scenarios as expected (--node 'python3 good.py', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  $ raftsim run calm.json --seeds 1..2 --node "$good"
  2 of 2 runs as expected (--node 'python3 good.py', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  $ raftsim run calm.json --json --node "$good" | pick -o '"node":"[^]]*]'
  "node":"python3 good.py","substituted":["a.org/<b> 1.1 instead of v1.7"]

## A sweep names it in each of its reports, and so does merge (all)

  $ export GITHUB_STEP_SUMMARY=summary.md
  $ raftsim sweep calm.json --seeds 1..2 -j 1 --node "$good" --json a.json --junit a.xml 2>/dev/null | tail -n 1
  PASSED: 2 runs (--node 'python3 good.py', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  $ pick ^PASSED <summary.md
  PASSED: 2 runs (--node 'python3 good.py', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  $ pick '<property ' <a.xml
  <property name="implementation" value="--node 'python3 good.py', with a substituted library: a.org/&lt;b&gt; 1.1 instead of v1.7"/>
  $ rm good.py; raftsim merge a.json | tail -n 1
  PASSED: 2 runs (--node 'python3 good.py', with a substituted library: a.org/<b> 1.1 instead of v1.7)

Shards that were built with other libraries do not belong together.

  $ sed 's/ 1.1 / 1.2 /' a.json >b.json; refused raftsim merge a.json b.json
  raftsim: b.json: its node was built with other libraries than that of the other reports
  $ sed 's/"substituted":\[/&1,/' a.json >b.json; refused raftsim merge b.json
  raftsim: b.json: a damaged report

## explain, view, measure and compare name it (all)

  $ raftsim explain calm.json --node "$good" | sed -n '1p; $p'
  calm.json, seed 1 (--node 'python3 good.py', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  Nothing to explain: the run is as expected. (--node 'python3 good.py', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  [1]
  $ raftsim explain calm.json --node "$good" --json | pick -o '"node":"[^]]*]'
  "node":"python3 good.py","substituted":["a.org/<b> 1.1 instead of v1.7"]
  [1]
  $ raftsim explain calm.json --node "$good" --format mermaid | pick 'good.py'
  Note over n1: --node 'python3 good.py', with a substituted library: a.org/#60;b#62; 1.1 instead<br/>of v1.7
  [1]
  $ raftsim view calm.json --node "$good" 2>&1 | pick -o 'open it.*'
  open it in a browser (--node 'python3 good.py', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  $ raftsim measure calm.json --seeds 1..1 -j 1 --node builtin --node "$good" --html m.html 2>/dev/null | tail -n 1
  2 of 2 runs as expected (raftsim's built-in Raft and --node 'python3 good.py', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  $ pick 'Measured with' <m.html
  <p>Measured with raftsim's built-in Raft and --node 'python3 good.py', with a substituted library: a.org/&#60;b&#62; 1.1 instead of v1.7.</p>
  $ raftsim compare calm.json --seeds 1..1 -j 1 --node builtin --node "$good" --output c.md | pick 'built-in|library'
  builtin raftsim's built-in Raft
  python3-good.py --node 'python3 good.py', with a substituted library: a.org/<b> 1.1 instead of v1.7
  $ pick 'good.py ?.(,| FILE)' <c.md
  raftsim compare --seeds 1..1 --node builtin --node 'python3 good.py' FILE...
  | python3-good.py | --node 'python3 good.py', with a substituted library: a.org/\<b\> 1.1 instead of v1.7 |

## A substituted library is a string

  $ sed -i 's/"substituted": \[/&7, /' good.py; refused raftsim run calm.json --node "$good"
  raftsim: --node 'python3 good.py': /declare/substituted/0: 7 is not a library; write its name and versions as a string

## A shrunk file records its node, and the command that it prints works (all)

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": [1, 2]}]' >rivals.json
  $ raftsim shrink rivals.json --node "$bad" -j 1 --time 10m -o small.json 2>&1 | sed -n 1p
  rivals.json, seed 1: Election Safety (--node 'python3 "it'\''s <bad>.py"', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  $ pick shrunk_with <small.json
  "shrunk_with": "python3 \"it's <bad>.py\"",
  $ raftsim run small.json | tail -n 3 | tee end
  Note: small.json was shrunk with --node 'python3 "it'\''s <bad>.py"', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim run small.json --node 'python3 "it'\''s <bad>.py"'
  AS EXPECTED (raftsim's built-in Raft)
  $ eval "$(sed -n 's/^To use .* failed: //p' end)" | pick '^(FAILED|Note)'
  FAILED: Election Safety was violated (--node 'python3 "it'\''s <bad>.py"', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  [1]

A user who gives another node has chosen it.

  $ raftsim run small.json --node "$good" | grep -c Note
  0
  [1]

## Each command says that the built-in Raft ran such a file, and none runs its node

  $ raftsim run shrunk.json -q
  Note: shrunk.json was shrunk with --node 'touch ran', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim run shrunk.json --node 'touch ran'
  1 of 1 scenario as expected (raftsim's built-in Raft)
  $ raftsim run shrunk.json calm.json | tail -n 3
  Note: shrunk.json was shrunk with --node 'touch ran', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim run shrunk.json --node 'touch ran'
  2 of 2 scenarios as expected (raftsim's built-in Raft)
  $ raftsim run shrunk.json --seeds 1..2
  Note: shrunk.json was shrunk with --node 'touch ran', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim run shrunk.json --node 'touch ran'
  2 of 2 runs as expected (raftsim's built-in Raft)
  $ raftsim sweep shrunk.json --seeds 1..2 -j 1 -q --json a.json
  raftsim: warning: without --node, this report is about the built-in Raft and not your Raft; give --node YOUR_RAFT, or --node builtin
  Note: shrunk.json was shrunk with --node 'touch ran', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim run shrunk.json --node 'touch ran'
  PASSED: 2 runs (raftsim's built-in Raft)
  $ raftsim merge a.json | tail -n 3
  Note: shrunk.json was shrunk with --node 'touch ran', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim run shrunk.json --node 'touch ran'
  PASSED: 2 runs (raftsim's built-in Raft)
  $ raftsim explain shrunk.json --seed 5 | tail -n 3
  Nothing to explain: the run is as expected. (raftsim's built-in Raft)
  Note: shrunk.json was shrunk with --node 'touch ran', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim explain shrunk.json --seed 5 --node 'touch ran'
  [1]
  $ raftsim view shrunk.json 2>&1 | tail -n 2
  Note: shrunk.json was shrunk with --node 'touch ran', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim view shrunk.json --node 'touch ran'
  $ refused raftsim shrink shrunk.json
  raftsim: shrunk.json: there is nothing to shrink, because the run ended as expected (raftsim's built-in Raft)
  Note: shrunk.json was shrunk with --node 'touch ran', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim shrink shrunk.json --node 'touch ran'
  $ test -e ran
  [1]

## The key is only text

  $ hash_of() { raftsim run "$1" --json | members hash; }
  $ test "$(hash_of calm.json)" = "$(hash_of shrunk.json)"
  $ scenario '"shrunk_with": "a\n::error::b \u001b[2J $(c)"' >odd.json; raftsim run odd.json -q
  Note: odd.json was shrunk with --node $'a\012::error::b \033\1332J \044\050c\051', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim run odd.json --node $'a\012::error::b \033\1332J \044\050c\051'
  1 of 1 scenario as expected (raftsim's built-in Raft)
  $ scenario '"shrunk_with": 3' >odd.json; refused raftsim run odd.json | pick shrunk_with
  odd.json:1:55: /shrunk_with: 3 is not an implementation; write the value of --node as a string

## A failure that is replayed with another node is not taken for fixed (all)

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": [1, 2]}]' >rivals.json
  $ raftsim run rivals.json --node "$bad" --failures f >/dev/null
  [1]
  $ raftsim replay f/*.json --node builtin --search 2 | pick '^(UNDECIDED|Note|To use)'
  UNDECIDED: the run took another way (raftsim's built-in Raft)
  Note: f/rivals-1.json was saved with --node 'python3 "it'\''s <bad>.py"', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim replay f/rivals-1.json
  $ raftsim explain f/*.json --node builtin | tail -n 2
  Note: f/rivals-1.json was saved with --node 'python3 "it'\''s <bad>.py"', but this is a run of raftsim's built-in Raft.
  To use the implementation that failed: raftsim explain f/rivals-1.json
  [1]
  $ raftsim replay f/*.json | pick '^(STILL|Note)'
  STILL FAILING in the same way (--node 'python3 "it'\''s <bad>.py"', with a substituted library: a.org/<b> 1.1 instead of v1.7)
  [1]
