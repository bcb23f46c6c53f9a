Which lines of a Raft the runs have reached.

`told` is the template, which declares that its file `a.c` has code in six lines. Each start runs
one of them, and that of node 4 another one. `more` changes what the starts tell.

  $ printf '%s\n' 'int f() {' '  if (n > 9) {' '    a = b < "</code>";' '' '    c();' '  }' \
  >   '  d();' '  e();' '  g();' >a.c
  $ cat >told.py <<'END'
  > import os
  > def tell(event, answer):
  >     file = os.path.abspath("a.c")
  >     if "declare" in answer:
  >         answer["declare"]["lines"] = [{"file": file, "code": [9, 2, 3, 5, 7, 8]}]
  >         answer["declare"] |= {"election_timeout_us": [150000, 300000], "max_commands": 10}
  >     elif event["input"] == "start":
  >         ran = {"file": file, "ran": [2, 7] + [8] * (event["node"] == 4)}
  >         answer["lines"] = [ran | json.loads(os.environ.get("more", "{}"))]
  >     return answer
  > END
  $ raftsim help template | sed 's/encode(answer)/encode(tell(event, answer))/' >>told.py
  $ told() { raftsim "$@" --node 'python3 told.py'; }

## The verdict, its page and its files have the lines of all runs (all)

  $ told test --runs 2 -j 2 -v --html page --json all.json --lcov all.info 2>&1 | pick 'runs reached [0-9]|Never'
  The runs reached 3 of 6 lines (50%) of the Raft's own code.
  Never ran in a.c: 3-5, 9
  [1]
  $ pick -o '"lines_with_code.*' <all.json
  "lines_with_code":6,"lines_ran":3,"lines":[{"file":"a.c","code":[2,3,5,7,8,9],"ran":[2,7,8]}]}
  $ unwrap <all.info
  TN:raftsim SF:a.c DA:2,1 DA:3,0 DA:5,0 DA:7,1 DA:8,1 DA:9,0 LF:6 LH:3 end_of_record
  $ sed -n '/<details open/,/<.details/p' page/index.html | sed 's/ style="[^"]*"//'
  <details open><summary>a.c: 3 of 6 lines (50%)</summary>
  <figure>
  <div><i>2</i><code>if (n &#62; 9) {</code></div>
  <div class="unreached"><i>3</i><code>a = b &#60; &#34;&#60;/code&#62;&#34;;</code></div>
  <div class="unreached"><i>4</i><code></code></div>
  <div class="unreached"><i>5</i><code>c();</code></div>
  </figure>
  <figure>
  <div><i>8</i><code>e();</code></div>
  <div class="unreached"><i>9</i><code>g();</code></div>
  </figure>
  </details>

## Shards add up, and a damaged report is refused (all)

  $ for shard in 1 2; do told test --runs 2 --shard $shard/2 --json $shard.json &>/dev/null; done
  [1]
  $ cat 1.json 2.json | members lines_ran | sort
  "lines_ran":2
  "lines_ran":3
  $ raftsim merge 1.json 2.json --lcov - 2>/dev/null | pick '^L'
  LF:6
  LH:3
  [1]
  $ sed -i 's/"ran":\[2/"ran":[-2/' 2.json; refused raftsim merge 1.json 2.json
  raftsim: 2.json: a damaged report

## Lines change no hash, and wrong ones are an invalid answer (all)

  $ scenario >s.json
  $ more='{"ran": []}' told run s.json --json | members hash >wanted
  $ told run s.json --json --lines | tee out | members hash | cmp - wanted
  $ pick -o '"ran":[^]]*' <out
  "ran":[2,7
  $ for more in '{"ran": [0]}' '{"file": 3}' '{"run": []}'; do
  >   more=$more refused told run s.json | pick -o 'invalid answer: [^;]*'
  > done
  invalid answer: /lines/0/ran/0: 0 is not a line
  invalid answer: /lines/0: an object is not a file's lines
  invalid answer: /lines/0/run: unknown key

## The tracefile replaces only its own kind, and needs a node that tells its lines

  $ refused raftsim test --lcov a.c
  raftsim: --lcov a.c would overwrite a file that is not an LCOV tracefile of 'raftsim test'; choose another name, or remove the file first
  $ for _ in 1 2; do raftsim test --node builtin --runs 1 --lcov none.info >/dev/null; done
  raftsim: --lcov: this node did not tell which of its lines ran, so the file has none; build an adapter with --coverage
  raftsim: --lcov: this node did not tell which of its lines ran, so the file has none; build an adapter with --coverage
  [1]
  $ raftsim sweep swarm --seeds 1..1 --json s.json >/dev/null 2>&1; refused raftsim merge s.json --lcov none.info
  raftsim: --lcov needs reports of 'raftsim test'
  $ refused raftsim run swarm --lines
  raftsim: --lines needs --json

## The Go kit tells the statements of the Raft, without its glue or the lab's own files (all)

  $ command -v go >/dev/null || exit 80
  $ scenario '"nodes": 3, "workload": {"rate": "10/s"}, "faults": [{"at": "0s", "expire_timer": 1}]' >calm.json
  $ unreached() { # FOLDER: each file with its lines that never ran
  >     raftsim run calm.json --node "../tests/nodes/$1" --json --lines 2>/dev/null | python3 -c 'import json, sys
  > for each in json.load(sys.stdin)["lines"]:
  >     text = open(each["file"]).read().split("\n")
  >     for line in sorted(set(each["code"]) - set(each["ran"])):
  >         print(each["file"].split("/")[-1], text[line - 1].strip())'
  > }
  $ unreached go/raft >go; cut -d ' ' -f 1 go | uniq
  raft.go
  $ pick 'log.Fatal|s.commit\+\+' <go
  raft.go log.Fatal(err)
  $ unreached lab >lab; cut -d ' ' -f 1 lab | sort -u
  election.go
  raft.go
  replication.go
  variants.go
  $ pick 'r.compact\(image|r.count' <lab
  replication.go r.compact(image.Cut, image.CutEpoch, image.Bytes)
