`raftsim explain` as a command: what it tells, what it refuses, how it ends.

  $ lease() { raftsim explain ../scenarios/lease-beyond-drift.json "$@"; }
  $ explain() { scenario "$1" | raftsim explain - "${@:2}"; }
  $ unmet='"expect": {"commits_at_least": 1000000}'

## It tells the way to a violation

  $ lease >out
  $ pick ', seed 1 |^time, s|^To see' <out
  ../scenarios/lease-beyond-drift.json, seed 1 (raftsim's built-in Raft)
  time, s step node
  To see the whole run: raftsim run ../scenarios/lease-beyond-drift.json --seed 1 --trace -
  $ unwrap <out | pick -o -e '1 becomes leader of term 1 with an empty log, elected' \
  >   -e '-- isolate: 1 \(4 links\) \(/faults/1\), until [0-9.]+ s: by itself, it causes a split' -e 'already leads term 2' | uniq
  1 becomes leader of term 1 with an empty log, elected
  -- isolate: 1 (4 links) (/faults/1), until 3.000000 s: by itself, it causes a split
  already leads term 2
  $ pick -A 1 --no-group-separator '^(What was violated|The property says|The rule$)' <out
  What was violated
  Linearizability (dissertation, 6.3 and 6.4) was violated.
  The rule
  A lease lasts no longer than other servers certainly refuse to elect another
  $ unwrap <out | pick -o 'Node . breaks it in step [0-9]+'
  Node 1 breaks it in step 1010
  $ tr -d '\n -~' <out | wc -c
  0
  $ lease --all | pick -o 'becomes leader of term 2|left out'
  becomes leader of term 2
  $ lease --seed 2 | pick ', seed 2 '
  ../scenarios/lease-beyond-drift.json, seed 2 (raftsim's built-in Raft)

## The step to blame is the last that breaks the rule, with the request that it follows (all)

  $ raftsim help template | sed 's/if self.term_at(before + 1 + i) != entry\["term"\]:/if True:/' >cuts.py
  $ scenario '"network": {"delay": {"exponential": "10ms"}}, "workload": {"rate": "500/s"}' >cuts.json
  $ raftsim explain cuts.json --node 'python3 cuts.py' --json | python3 -c 'import json, sys
  > told = json.load(sys.stdin); steps = told["steps"]; blamed = told["first_breach"]
  > print(blamed["rule"], [step["step"] for step in steps if step["breach"]][-1] == blamed["step"],
  >       any(step.get("message") == "append_request" for step in steps))'
  no_match_is_deleted True True

## The guilty step and the violation name one node, and its votes in their order (all)

  $ raftsim help example-node >mine.py
  $ raftsim help example | sed '/and self.voted_for in (None, candidate)/d' >my_raft.py
  $ scenario '"nodes": 2, "workload": {"clients": 0}, "faults": [{"at": "10ms", "expire_timer": [1, 2]}]' >rivals.json
  $ raftsim explain rivals.json --node mine.py | unwrap |
  >   pick -o 'Guilty step: Node .|. votes for . in term 1, though|Node . voted twice[^.]*'
  Guilty step: Node 2
  2 votes for 1 in term 1, though
  1 votes for 2 in term 1, though
  Node 2 voted twice in term 1: first for node 2, then for node 1

## A broken rule is explained by what came before it, and is stated once (all)

  $ raftsim help template | sed 's/min(m\["commit"\], match)/min(m["commit"], len(self.log))/' >commits.py
  $ raftsim explain test/churn --seed 61 --portable --rules --node commits.py | unwrap |
  >   pick -o 'Guilty step: Node|sends entries to node 2[^[]*commit index 2|cover at most 1|What was expected|breaks it in step'
  Guilty step: Node
  sends entries to node 2 in term 4: 1..1, after no entry, commit index 2
  cover at most 1
  breaks it in step
  [1]

## The logging of a Raft is left to `run` (all)

  $ raftsim help template | sed 's/^import sys$/&; print("chatter", file=sys.stderr, flush=True)/' >loud.py
  $ scenario '"nodes": 1, "workload": {"clients": 0}' >calm.json
  $ for command in run explain; do raftsim $command calm.json --node loud.py 2>&1 | pick -o 'chatter|^Nothing' | uniq; done
  chatter
  Nothing
  [1]

## A stall has a clue (all)

  $ raftsim help template | sed 's/else min(len(self.log), before - 1)/else len(self.log)/' >stalls.py
  $ scenario '"workload": {"clients": 0, "sessions": false}, "expect": {"progress_within": "1s"}, "faults": [
  >   {"at": "0s", "expire_timer": 1}, {"at": "50ms", "isolate": 1, "for": "300ms"},
  >   {"at": "60ms", "propose": {"to": 1, "key": "a"}}, {"at": "60ms", "propose": {"to": 1, "key": "b"}},
  >   {"at": "70ms", "expire_timer": 2}, {"at": "150ms", "crash": 2, "for": "10ms"},
  >   {"at": "170ms", "expire_timer": 2}]' >behind.json
  $ raftsim explain behind.json --node stalls.py --json | members clue exchange | sed -E 's/[0-9]+/N/g' |
  >   pick -o 'append_response: no|"exchange".*'
  append_response: no
  append_response: no
  append_response: no
  "exchange":"append_request rejected"

## A vote that arrives twice is shown twice (all)

  $ raftsim help template | sed 's/self.votes.add(sender)/self.votes.add(-len(self.votes))/' >twice.py
  $ scenario '"nodes": 5, "network": {"duplicate": "100%"}, "faults": [{"at": "0s", "crash": [3, 4, 5]},
  >   {"at": "0s", "expire_timer": 1}]' >twice.json
  $ raftsim explain twice.json --node 'python3 twice.py' | unwrap | pick -o 'receives RequestVote reply from 2|the vote of 2 arrived twice' | uniq
  receives RequestVote reply from 2
  the vote of 2 arrived twice

## It prints JSON

  $ lease --json >out; wc -l <out
  1
  $ pick -o '"property":"linearizability","check":"' <out
  "property":"linearizability","check":"
  $ pick -o '"steps":\[\{"step":[0-9]+,"time_us":[0-9]+,"node":[0-9]+,' <out
  "steps":[{"step":13,"time_us":5095,"node":1,
  $ pick -o '"node":null,"breach":false,"text":"isolate: 1 ' <out
  "node":null,"breach":false,"text":"isolate: 1
  $ pick -o '"first_breach":\{"step":[0-9]+,|"rule":"[a-z_]+","role":"[a-z]+","input":"[a-z]+"\}' <out
  "rule":"lease_excludes_leaders","role":"leader","input":"read"}
  "first_breach":{"step":1010,
  "rule":"lease_excludes_leaders","role":"leader","input":"read"}
  $ explain "$unmet" --json | pick -o '"violation":null,"property":null,"unmet":\[\{"pointer":"[^"]*",'
  "violation":null,"property":null,"unmet":[{"pointer":"/expect/commits_at_least",
  [1]

## It tells when the failure was decided (all)

Which server is elected is up to chance until one is; a million commits are out of
reach, whatever chance does.

  $ when() {
  >   echo '{"description": "x", "duration": "400ms", "expect": {'"$1"'}}' |
  >   raftsim explain - --when "${@:2}"
  > }
  $ when '"leader": 2' | pick 'every seed that was tried|(^| )0.000000 s 100%'
  From 0.000001 s on, the run fails with every seed that was tried.
  [1]
  $ when '"commits_at_least": 1000000' | pick 'every seed that was tried'
  These faults cause the failure with every seed that was tried.
  [1]
  $ when '"commits_at_least": 1000000' --json | pick -o '"decided":[^}]*\},'
  "decided":{"always_us":0,"tries":40,"moments":[{"time_us":0,"failed":40},
  [1]

## It draws a sequence diagram

  $ lease --format mermaid >out; head -n 1 out
  sequenceDiagram
  $ pick 'participant n1' <out
  participant n1 as node 1
  $ unwrap <out | pick -o 'n2->>n3: vote_response Note over n3: ' | uniq
  n2->>n3: vote_response Note over n3:
  $ unwrap <out | pick -o 'rect rgba\(255, 0, 0, 0.15\) Note over n1: [0-9.]+ s: ' | sed -n 1p
  rect rgba(255, 0, 0, 0.15) Note over n1: 1.220621 s:
  $ pick -o ',n3: Linearizability' <out
  ,n3: Linearizability
  $ lease --format json | cut -c 1-8
  {"file":
  $ refused lease --format xml
  raftsim: --format 'xml': expected text, json or mermaid

What would end a statement, or begin markup, is written as a number.

  $ sed 's/#[0-9]*;//g; s/<br.>//g' out | grep -c '[;<&`]'
  0
  [1]

## It says so where there is nothing to explain

  $ explain '' | pick Nothing
  Nothing to explain: the run is as expected. (raftsim's built-in Raft)
  [1]
  $ explain '"nemeses": [{"every": "9s", "for": "1s", "crash": "a node"}]' --without /nemeses/0 |
  > pick Nothing
  Nothing to explain: the run is as expected. (raftsim's built-in Raft)
  [1]
  $ explain "$unmet" |
  > pick -o '^commits_at_least .* MISSED|^The nodes at|^To see the whole run: '
  commits_at_least 1,000,000 63 MISSED
  The nodes at
  To see the whole run:
  [1]
  $ explain '"expect": {"progress_within": "1us"}' | table Timers
  node timers campaigns starts
  1 0 0 1
  2 0 0 1
  3 0 0 1

## It shows the remarks of the run

  $ idle='"faults": [{"at": "9ms", "resume": 1}]'
  $ explain "$unmet, $idle" | pick -A 1 ^Remarks
  Remarks:
  fault 1 (line 1): the fault "resume" had no effect: no node that it selected was paused
  [1]
  $ explain "$idle" | pick -A 1 ^Remarks
  Remarks:
  fault 1 (line 1): the fault "resume" had no effect: no node that it selected was paused
  [1]
  $ explain "$idle" --json | pick -o '"remarks":\[\{"id":"[a-z_]*","pointer":"[^"]*",'
  "remarks":[{"id":"no_effect","pointer":"/faults/0",
  [1]

## It refuses what is wrong

  $ refused raftsim explain
  raftsim: explain needs exactly one failure or scenario file
  $ refused raftsim explain a b
  raftsim: explain needs exactly one failure or scenario file
  $ refused raftsim explain /nowhere
  raftsim: /nowhere: No such file or directory
  $ echo '{"nodes": 0}' | refused raftsim explain -
  standard input:1:11: /nodes: 0 is not a whole number from 1 to 128
  $ refused lease --seed x
  raftsim: --seed 'x': expected a number from 0 to 18446744073709551615, decimal or 0x hexadecimal
  $ refused lease --everything
  raftsim: unknown option '--everything'
  $ refused lease --without /nemeses/0
  raftsim: --without /nemeses/0: ../scenarios/lease-beyond-drift.json has no nemeses to leave out
  $ refused raftsim explian
  raftsim: unknown command 'explian', did you mean 'explain'?

## It has a page, and its options may be shortened

  $ raftsim explain --help | pick -A 1 '^NAME'
  NAME
  raftsim explain - show the few steps that led to a failure
  $ raftsim help explain | pick -A 1 '^EXIT STATUS'
  EXIT STATUS
  0 A violation or a broken contract was explained, or the last steps
  $ raftsim help | pick '^explain '
  explain show the few steps that led to a failure
  $ lease --see 1 --all | pick ', seed 1 '
  ../scenarios/lease-beyond-drift.json, seed 1 (raftsim's built-in Raft)
  $ lease --al | grep -c 'left out'
  0
  [1]

## A cut of more links than a line of the trace lists is counted in full

  $ scenario '"nodes": 49, "faults": [{"at": "0.5s", "cut": {"from": "all", "to": "all"}}],
  >   "expect": {"during": [{"from": "0.5s", "commits_at_least": 50}]}' >cut.json
  $ raftsim explain cut.json | pick 'cut off'
  0.500 s messages among nodes 1 to 49 are cut off
  [1]

## Every screen calls a failure by one name, and explain lists its identifiers (all)

  $ raftsim init >out; sed -i 's/= max(raft->commit_index, committed)/= committed/' my_raft.c
  $ cc -g -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so
  $ name() { raftsim "$@" --node ./my.so 2>&1 | unwrap | pick -o 'Monotonic Commit Index|monotonic_commit( |[.][a-z_]+)' | sort -u; }
  $ name test --runs required --stop-after 1 --no-shrink
  Monotonic Commit Index
  [1]
  $ name run test/churn --portable
  Monotonic Commit Index
  monotonic_commit.commit_index_went_back
  [1]
  $ name sweep test/churn --portable --seeds 1..1
  Monotonic Commit Index
  monotonic_commit.json
  [1]
  $ name compare test/churn --seeds 1..1
  Monotonic Commit Index
  $ raftsim explain test/churn --portable --node ./my.so | pick -A 2 '^Identifiers'
  Identifiers
  Check: monotonic_commit.commit_index_went_back
  Rule: commit_never_falls
