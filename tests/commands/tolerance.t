Fault tolerance: "despite_faults", and defects that lose nothing else. See tools/manual/checks.md.

  $ python=$(python3 -c 'import sys; print(sys.executable)')
  $ scenario() { echo '{"description": "For a test.",' "$1" '}'; }

`change FILE SCRIPT` prints the file as sed changes it, and fails if that changes nothing. `toy SCRIPT`
builds the toy Raft in that way.

  $ change() { sed "$2" "$1" >changed && ! cmp -s "$1" changed && cat changed; }
  $ toy() {
  >   change ../tests/nodes/tick_raft.c "$1" >toy.c
  >   cc -shared -fPIC -O1 -I../tests/.. -I../tests/nodes ../tests/nodes/tick_node.c toy.c -o toy.so
  > }
  $ needs_all='s/have > raft->settings.members \/ 2/have == raft->settings.members/'

`found NODE` prints the check that fails first within the required runs.

  $ found() {
  >   raftsim test --node "$@" --runs required --stop-after 1 --no-shrink --max-wall-time 10m -j 1 -qv 2>errors |
  >     pick -o '^\[1\] [A-Z]+: [a-z_.]*'
  > }

`lasting FAULT [KEYS [OPTION...]]` runs a cluster of three with this fault, and says whether it had to be tolerated.

  $ lasting() {
  >   scenario "${2:+$2,}"'"duration": "1s", "faults": [{"at": "500ms", '"$1"'}],
  >     "expect": {"despite_faults": true, "keeps_promises": true}' >lasting.json
  >   raftsim run lasting.json --seeds 1..5 "${@:3}" | pick -o '[0-9]+ of 5 runs as expected|5 with an unchecked expectation' | xargs
  > }

## An adapter that needs every node, to commit or to be elected (all)

  $ toy "$needs_all"; found ./toy.so
  [1] STALLS: progress.minority_not_tolerated
  [1]
  $ toy 's/n > raft->settings.members \/ 2/n == raft->settings.members/'; found ./toy.so
  [1] STALLS: progress.minority_not_tolerated
  [1]

## An adapter that needs one node too many on four nodes, or on five (all)

  $ for n in 4 5; do
  >   toy "s/have > raft->settings.members \/ 2/& + (raft->settings.members == $n)/"; found ./toy.so
  > done
  [1] STALLS: progress.minority_not_tolerated
  [1] STALLS: progress.minority_not_tolerated
  [1]

## An adapter that takes no command while any follower is far behind (all)

  $ toy 's/^    add_own(raft, data, size);/for (uint32_t id = 1; id <= raft->settings.members; id++) if (raft->n > raft->stored[id] + 1000) return 0; &/'
  $ found ./toy.so
  [1] STALLS: progress.minority_not_tolerated
  [1]

## An adapter whose followers do not campaign once they have had a leader, unless they were restarted (all)

  $ toy 's/else if (raft->elapsed >= raft->patience)/else if (raft->elapsed >= raft->patience \&\& raft->leader == 0)/'
  $ found ./toy.so
  [1] STALLS: progress.minority_not_tolerated
  [1]

## A program that needs every node (all)

  $ change ../tools/nodes/template.py 's/stored\[len(stored) \/\/ 2\]/stored[-1]/' >mine.py; found "$python mine.py"
  [1] STALLS: progress.minority_not_tolerated
  [1]

## A program that drops an answer which comes after the next heartbeat (all)

  $ slow
  $ change ../tools/nodes/template.py 's/commit=self.commit)/commit=self.commit, sent=self.now)/
  >   s/granted=granted, match=match)/granted=granted, match=match, sent=m["sent"])/
  >   s/or m\["term"\] < self.term:/or m["term"] < self.term or self.now - m["sent"] > 50_000:/' >mine.py
  $ found "$python mine.py"
  [1] STALLS: progress.follower_left_behind
  [1]

## A program that never gives up a transfer to a node that is down (all)

  $ slow; change ../tests/nodes/complete.py 's/self.heir = self.heir if .*/pass/' >mine.py
  $ raftsim run test/transfer-to-absent --portable --node "$python mine.py" --json | members check | uniq
  "check":"progress.minority_not_tolerated"
  [1]

## A correct Raft whose calls time out after a thirtieth of its election timeout gets its first leader (all)

  $ slow; cp ../tests/python/threaded.py .
  $ change ../tests/python/threaded_raft.py 's/^CALL_TIMEOUT = .*/CALL_TIMEOUT = 0.05/' >threaded_raft.py
  $ raftsim run test/followers-down --seed 2 --portable --node threaded.py | pick -o '^AS EXPECTED|no fault stayed|^FAILED'
  AS EXPECTED

## A Raft in Python that needs every node, to commit or to be elected (all)

  $ slow; cp ../tests/python/threaded.py .
  $ change ../tests/python/threaded_raft.py 's/if self.is_majority(1 + sum(\(.*\))):/if all(\1):/' >threaded_raft.py
  $ found threaded.py
  [1] STALLS: progress.minority_not_tolerated
  [1]
  $ change ../tests/python/threaded_raft.py 's/self.is_majority(len(self.votes))/len(self.votes) == len(self.addresses)/' >threaded_raft.py
  $ found threaded.py
  [1] STALLS: progress.minority_not_tolerated
  [1]

## A Raft in Go that needs every node (all)

  $ slow; command -v go >/dev/null || exit 80
  $ cp -r ../tests/nodes/go/ mine
  $ change ../tests/nodes/go/raft/raft.go 's/copies > s.servers\/2/copies == s.servers/' >mine/raft/raft.go; found mine/raft
  [1] STALLS: progress.minority_not_tolerated
  [1]

## A lab that needs every node (all)

  $ slow; command -v go >/dev/null || exit 80
  $ cp -r ../tests/nodes/lab/ mine
  $ change ../tests/nodes/lab/raft/replication.go 's/enough := 2\*copies > len(r.peers)/enough := copies == len(r.peers)/' >mine/raft/replication.go
  $ found ./mine
  [1] STALLS: progress.minority_not_tolerated
  [1]

## The failure names the fault, and can be explained and shrunk (all)

  $ toy "$needs_all"
  $ raftsim test --node ./toy.so --runs 12 --max-wall-time 10m -qv >out
  [1]
  $ unwrap <out | pick -o 'The majority stalls while a minority is faulty|with node . down and a majority working, [^(]*committed'
  The majority stalls while a minority is faulty
  with node 1 down and a majority working, node 2 leads, but no new command was committed
  The majority stalls while a minority is faulty
  $ raftsim run raftsim-failures/shrunk/*.json --node ./toy.so --json | without_list | members check
  "check":"progress.minority_not_tolerated"
  "check":"progress.minority_not_tolerated"
  [1]

## A majority has to work while a minority is down, paused, cut off or slow (all)

  $ lasting '"crash": "leader"'
  5 of 5 runs as expected
  $ lasting '"pause": "leader"'
  5 of 5 runs as expected
  $ lasting '"isolate": "leader"'
  5 of 5 runs as expected
  $ lasting '"link": {"from": "leader", "to": "rest", "both_ways": true, "delay": "30ms"}'
  5 of 5 runs as expected
  $ lasting '"disk": {"nodes": "a follower", "fsync": "400ms"}'
  5 of 5 runs as expected
  $ lasting '"cut": {"from": "leader", "to": "a follower"}'
  4 of 5 runs as expected
  $ toy "$needs_all"
  $ for fault in crash pause isolate; do lasting "\"$fault\": \"a follower\"" '' --node ./toy.so; done
  0 of 5 runs as expected
  0 of 5 runs as expected
  0 of 5 runs as expected
  [1]

## Faults heal where a correct Raft may fail

Without a majority; a leader that is cut off but keeps its clients; a leader with a slow disk; a follower that
campaigns for ever; messages that may be lost.

  $ lasting '"crash": "majority"'
  0 of 5 runs as expected 5 with an unchecked expectation
  [1]
  $ lasting '"isolate": "leader"' '"raft": {"check_quorum": false}'
  0 of 5 runs as expected 5 with an unchecked expectation
  [1]
  $ lasting '"disk": {"nodes": "leader", "fsync": "400ms"}'
  0 of 5 runs as expected 5 with an unchecked expectation
  [1]
  $ lasting '"cut": {"from": "rest", "to": "a follower"}' '"raft": {"pre_vote": false}'
  0 of 5 runs as expected 5 with an unchecked expectation
  [1]
  $ lasting '"crash": "leader"' '"network": {"drop": "10%"}'
  0 of 5 runs as expected 5 with an unchecked expectation
  [1]

## A Raft with threads may give up calls to a distant node, but not to a near one (all)

  $ slow; cp ../tests/python/threaded.py .
  $ far() {
  >   scenario '"duration": "600ms", "network": {"delay": "1ms"}, "workload": {"rate": "20/s"}, "expect": {"despite_faults": true},
  >     "faults": [{"at": "400ms", "link": {"from": "leader", "to": "rest", "both_ways": true, "delay": "'$1'"}}]' >far.json
  >   raftsim run far.json --node threaded.py --json | pick -o 'no fault stayed|"verdict":"[a-z_]*"|"check":"[a-z_.]*"' | sort -u | xargs
  > }
  $ timeout() { change ../tests/python/threaded_raft.py "s/^CALL_TIMEOUT = .*/CALL_TIMEOUT = $1/" >threaded_raft.py; }
  $ timeout 0.05; far 8ms; far 30ms
  verdict:as_expected
  verdict:not_evaluated
  [1]

## Faults that heal after a first wait are not blamed for the stall in the second (all)

The distant node comes to lead after the end, so its links heal. This Raft never commits.

  $ cp ../tests/python/threaded.py .
  $ change ../tests/python/threaded_raft.py 's/self.commit = index/pass/' >threaded_raft.py
  $ scenario '"duration": "300ms", "workload": {"clients": 0}, "expect": {"despite_faults": true, "progress_within": "300ms"},
  >   "faults": [{"at": "0s", "expire_timer": 2}, {"at": "290ms", "expire_timer": 1},
  >     {"at": "100ms", "link": {"from": 1, "to": "rest", "both_ways": true, "delay": "20ms"}}]' >heals.json
  $ raftsim explain heals.json --node "$python threaded.py" | unwrap | pick -o 'after 0.600 s|the fault of messages [^.]* ends|a fault delay'
  after 0.600 s

## The end waits for a fault that waits for a leader (all)

  $ toy "$needs_all"
  $ scenario '"duration": "10ms", "faults": [{"at": "0s", "crash": "minority without leader"}],
  >   "expect": {"despite_faults": true}' >early.json
  $ raftsim run early.json --node ./toy.so --json | members check | uniq
  "check":"progress.minority_not_tolerated"
  [1]

## A follower that needs longer than the wait is no failure while it catches up

  $ scenario '"duration": "3s", "raft": {"max_entries_per_message": 1, "max_inflight_messages": 1},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "100ms", "disk": {"nodes": 3, "fsync": "100ms"}}],
  >   "expect": {"despite_faults": true, "progress_within": "2s"}' >behind.json
  $ raftsim run behind.json --details | pick -o '^backlog|^UNDECIDED'
  backlog
  UNDECIDED
  [1]

## The audit does not rely on a node that is always slower than an election timeout

  $ for slow in '"disk": {"by_node": [{"nodes": 3, "fsync": "400ms"}]}' \
  >     '"nodes": 5, "disk": {"by_node": [{"nodes": [1, 2], "fsync": "1s"}]}' \
  >     '"network": {"links": [{"from": 2, "to": "all", "both_ways": true, "delay": "200ms"}]}'; do
  >   scenario "$slow"', "duration": "2s", "expect": {"keeps_promises": true}' >slow.json
  >   raftsim run slow.json --seeds 1..10 | pick -o '^[0-9]+ of 10 runs as expected'
  > done
  10 of 10 runs as expected
  10 of 10 runs as expected
  10 of 10 runs as expected

## The audit does not compare the pace with that of a cluster which has lost a member

The restart of all nodes finds the learner's disk corrupted. Before, each burst had waited for that learner.

  $ scenario '"nodes": 2, "members": [1, {"node": 2, "as": "learner"}], "duration": "1s", "workload": {"rate": "10/s"},
  >   "raft": {"max_entries_per_message": 1, "max_inflight_messages": 1},
  >   "faults": [{"at": "800ms", "corrupt": 2}], "expect": {"keeps_promises": true}' >corrupt.json
  $ raftsim run corrupt.json --seeds 1..5 | pick -o '^[0-9]+ of 5 runs as expected'
  5 of 5 runs as expected

## A short wait for progress does not depend on the answer of a leader that has left

  $ echo '{"nodes": 4, "duration": "3s", "faults": [{"at": "0s", "expire_timer": 1}, {"at": "1s", "remove": "leader"}],
  >   "expect": {"progress_within": "400ms"}}' >s.json
  $ for clients in 0 2; do raftsim run s.json --set workload.clients=$clients | tail -n 1; done
  AS EXPECTED (raftsim's built-in Raft)
  AS EXPECTED (raftsim's built-in Raft)

The probe also asks a new leader during its pause after a refusal.

  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "250ms"}' | raftsim run - | tail -n 1
  AS EXPECTED (raftsim's built-in Raft)

A cluster that is too slow without its first leader still fails.

  $ echo '{"nodes": 2, "duration": "3s", "workload": {"clients": 0}, "raft": {"election_timeout": "1s..2s"},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "1s", "restart": 1}], "expect": {"progress_within": "400ms"}}' >s.json
  $ raftsim run s.json | pick -o 'violated in step [0-9]+, at [0-9.]* s' | sed 's/step [0-9]*/step N/'
  violated in step N, at 1.400 s
  [1]

## Without a wait for progress, nothing is demanded

  $ scenario '"duration": "10ms", "faults": [{"at": "0s", "crash": "leader", "optional": true}],
  >   "expect": {"despite_faults": true, "progress_within": "never"}' >never.json
  $ raftsim run never.json --details | pick -o '^virtual time [0-9.]*|^UNDECIDED'
  virtual time 0.010
  UNDECIDED
  [1]

## Progress is due between faults that wait for it

  $ waits() {
  >   scenario '"duration": "3s", "workload": {"clients": 0}, "nemeses": [{'"$1"', "isolate": "a follower", "for": "100ms"}]' >waits.json
  >   raftsim run --details waits.json | awk '/holds +Progress/ { print ($3 >= 10 ? "many waits" : "few waits") }'
  > }
  $ waits '"every": "200ms"'; waits '"when": {"progress": "any"}'
  few waits
  many waits

## The followers that a majority needs have missed two elections

  $ raftsim run test/minority-changes --seeds 1..2 --set expect.elections_at_least=3 | pick -o "^2 of 2 runs as expected"
  2 of 2 runs as expected

## A script that waits for progress has the time that a slow cluster needs

  $ raftsim run test/large-values --set raft.max_inflight_messages=1 --set network.delay=30ms --details | pick -o '[0-9]+ crashes'
  6 crashes

Without a check of progress, the report says why the step never happened.

  $ scenario '"faults": [{"when": {"progress": "any"}, "crash": 1}], "expect": {"progress_within": "never"}' >never.json
  $ raftsim run never.json | unwrap | pick -o 'which is not looked for with "progress_within": "never"' | uniq
  which is not looked for with "progress_within": "never"
  [1]

## No progress is due if a new voter has the best log, but lost the change that made it one

Node 1 makes node 4 a voter while it is cut off. The next leader gives node 4 a later entry, and fails.

  $ scenario '"nodes": 4, "members": [1, 2, 3], "duration": "654ms", "network": {"delay": "1ms"}, "disk": {"fsync": "1ms"},
  >   "raft": {"max_entries_per_message": 1, "check_quorum": false, "pre_vote": false, "random_seed": 15478},
  >   "workload": {"clients": 0}, "expect": {"despite_faults": true}, "faults": [
  >   {"at": "190ms", "cut": {"from": 1, "to": [2, 3, 4]}, "for": "254ms"}, {"at": "310ms", "add": 4, "optional": true},
  >   {"at": "440ms", "isolate": 3, "for": "194ms"}, {"at": "624ms", "cut": {"from": 2, "to": 1}}, {"at": "644ms", "crash": 2}]' >lost.json
  $ raftsim run lost.json | pick -o 'despite_faults not checked|^UNDECIDED'
  despite_faults not checked
  UNDECIDED
  [1]

## A new voter that only lacks that change has to vote (all)

  $ slow; cp ../tests/python/{changing,threaded_raft}.py .
  $ change ../tests/python/changing_raft.py '/^    def last_change/i\    def on_vote(self, request):\n        return self.me in self.last_change()[1] and super().on_vote(request)\n' >changing_raft.py
  $ scenario '"nodes": 4, "members": [1, 2, 3], "duration": "2100ms", "expect": {"despite_faults": true, "progress_within": "3s"},
  >   "faults": [{"at": "1s", "isolate": 4, "for": "1s"}, {"at": "1.2s", "add": 4}, {"at": "2s", "crash": "leader"}]' >new.json
  $ raftsim run new.json --portable --node changing.py --json | members check | uniq
  "check":"progress.minority_not_tolerated"
  [1]

## A delay that ends by itself has its full strength, also where others are shortened (all)

  $ slow; late() {
  >   scenario '"duration": "1s", "workload": {"clients": 0}, "expect": {"despite_faults": true},
  >     "faults": [{"at": "0s", "expire_timer": 1}, {"at": "200ms", "link": {"from": 1, "to": "rest", "delay": "400ms"}'"$1"'}]' >late.json
  >   raftsim run late.json --portable --node ../tests/python/threaded.py --json | members highest_term | sed 's/:[2-9]$/:later/'
  > }
  $ late ''; late ', "for": "700ms"'
  "highest_term":1
  "highest_term":later
  [1]

## The end does not wait for a script whose request was rejected

  $ scenario '"nodes": 1, "duration": "1s", "expect": {"despite_faults": true, "progress_within": "60s"},
  >   "faults": [{"at": "500ms", "remove": 1, "optional": true}, {"after": "0s", "crash": 1, "optional": true}]' >rejected.json
  $ raftsim run rejected.json --details | pick -o 'virtual time *[0-9]*' | squeeze
  virtual time 1
  [1]

## A run is counted if a slow follower did not have to keep up (all)

  $ slow_run() { raftsim run test/followers-slow --portable --json --brief "$@" | grep -c with_excused_follower; }
  $ slow_run; slow_run --node ../tests/python/threaded.py
  0
  1
