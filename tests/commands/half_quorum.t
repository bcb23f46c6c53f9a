A Raft may declare that half of an even number of voters commit. The test of habits also tries that under faults.

  $ complete() { raftsim "${@:2}" --node "python3 -S ../tests/nodes/complete.py $1"; }
  $ verdict() { "$@" --rules --json | members verdict check rule | uniq; true; }
  $ echo '{"nodes": 4, "duration": "1s", "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "300ms", "crash": [3, 4]}, {"at": "500ms", "read": {"to": 1, "key": "a"}}]}' >four.json

## Without the declaration it fails, and the message names that (all)

  $ sed 's/"members_at_commit", "commits_on_half"})/"members_at_commit"})/' ../tests/nodes/complete.py >silent.py
  $ raftsim run four.json --node 'python3 -S silent.py commits_on_half' | unwrap | pick -o 'only 2 of 4 voters|That is exactly half[^.]*'
  only 2 of 4 voters
  That is exactly half; a Raft that does so on purpose can declare commits_on_half
  [1]

## With it, half of the voters commit and confirm reads (all)

  $ verdict complete commits_on_half run four.json
  "verdict":"as_expected"

## Fewer than half do not commit, and half do not elect (all)

  $ complete 'commits_on_half under-half' run four.json | unwrap | pick -o 'only . of 4 voters|at least . are required'
  only 1 of 4 voters
  at least 2 are required
  [1]
  $ verdict complete 'commits_on_half half-elects' run four.json --set faults.1.at=0s
  "verdict":"unexpected"
  "check":"election_safety.leader_without_majority"
  "rule":"majority_elects"

## Half are not enough during a change (all)

Nodes 1 and 2 do not meet the majority of the five voters before the change.

  $ echo '{"nodes": 5, "duration": "1s", "workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "300ms", "crash": [3, 4, 5]}, {"at": "400ms", "remove": 5}]}' >shrinks.json
  $ verdict complete commits_on_half run shrinks.json
  "verdict":"as_expected"
  $ complete 'commits_on_half half-in-change' run shrinks.json | unwrap | pick -o 'only . of 4 voters|Half is enough[^.]*'
  only 2 of 4 voters
  Half is enough only while the latest configuration is committed and not joint
  [1]

## A lost entry still fails (all)

  $ echo '{"nodes": 4, "duration": "1s", "disk": {"loses_unsynced": true}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "300ms", "crash": [3, 4]}, {"at": "600ms", "crash": 2, "for": "10ms"}]}' >crash.json
  $ sed 's/^        self.stored = None if/        self.log = self.log[:-2]\n&/' ../tests/nodes/complete.py >loses.py
  $ verdict complete commits_on_half run crash.json
  "verdict":"as_expected"
  $ verdict raftsim run crash.json --node 'python3 -S loses.py commits_on_half'
  "verdict":"unexpected"
  "check":"durable_before_acknowledged.entries_forgotten"

## So does one that the change of a former leader undoes (all)

Node 4 is cut off as it removes node 1. It is later elected by node 3, which has missed the commit on nodes 1 and 2.

  $ echo '{"nodes": 4, "duration": "6s", "network": {"delay": "10ms"}, "workload": {"clients": 0}, "faults": [
  >   {"at": "0s", "expire_timer": 4}, {"at": "500ms", "isolate": 4, "for": "1s"}, {"at": "510ms", "remove": 1},
  >   {"at": "600ms", "expire_timer": 1}, {"at": "615ms", "cut": {"from": [1, 2], "to": [3, 4]}, "for": "4s"},
  >   {"at": "630ms", "cut": {"from": [3, 4], "to": [1, 2]}, "for": "4s"}]}' >former.json
  $ verdict complete 'commits_on_half half-first' run former.json
  "verdict":"unexpected"
  "check":"leader_completeness.new_leader_lacks_entry"
  $ verdict complete commits_on_half run former.json
  "verdict":"as_expected"

## Half do not confirm a read during a change, whatever another leader has committed at its index (all)

  $ sed 's/sure = self.majority(self.acked, self.round)/ARGS.add("half-in-change"); &; ARGS.remove("half-in-change")/' \
  >   ../tests/nodes/complete.py >reads.py
  $ echo '{"nodes": 5, "duration": "1s", "network": {"delay": "10ms"}, "workload": {"clients": 0}, "faults": [
  >   {"at": "0s", "expire_timer": 1}, {"at": "400ms", "partition": [[1, 2], [3, 4, 5]], "for": "550ms"},
  >   {"at": "410ms", "remove": 5, "ask": 1}, {"at": "500ms", "expire_timer": 3}, {"at": "800ms", "read": {"to": 1, "key": "a"}}]}' >stale.json
  $ verdict raftsim run stale.json --node 'python3 -S reads.py commits_on_half'
  "verdict":"unexpected"
  "rule":"read_confirmed"

## A Raft in the Python kit declares it in its class (all)

  $ cp ../tools/nodes/python/example/*.py .
  $ sed -i 's/self.is_majority(copies)/self.is_majority(copies + 1)/' my_raft.py
  $ scenario '"nodes": 4, "workload": {"sessions": false}' >s.json
  $ verdict raftsim run s.json --node my_node.py
  "verdict":"unexpected"
  "check":"committed_on_quorum.committed_by_minority"
  "rule":"majority_commits"
  $ sed -i 's/^    def start(self)/    commits_on_half = True\n\n&/' my_node.py
  $ verdict raftsim run s.json --node my_node.py
  "verdict":"as_expected"

## A server in the native kit declares it in its file (all)

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ ln -s ../build/tests/nodes/native/server .
  $ settings() { sed '1a"environment": {"DEFECT": "half_commits"},'"$1" ../build/tests/nodes/native/with_state.json >mine.json; }
  $ scenario '"nodes": 4, "workload": {"sessions": false}, "faults": [{"at": "700ms", "crash": [3, 4]}]' >s.json
  $ settings; verdict raftsim run s.json --node mine.json
  "verdict":"unexpected"
  "rule":"majority_commits"
  $ settings '"commits_on_half": true,'; verdict raftsim run s.json --node mine.json
  "verdict":"as_expected"

## The leader of two commits alone, in an adapter whose saves block (all)

  $ raftsim init >out; cp my_raft.c example.c
  $ sed -i 's/\.timeout = timeout/&, .type.assumes = SIM_ASSUMES_COMMITS_ON_HALF/' my_node.c
  $ build() {
  >   sed "s/return is_majority(raft, copies);/return $1;/" example.c >my_raft.c
  >   cc -g -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so
  > }
  $ sizes() { for n in "$@"; do scenario "\"nodes\": $n" >s.json; verdict raftsim run s.json --node ./my.so | xargs; done; }
  $ build '2 * copies >= raft->config.n_servers'; sizes 1 2 3 4
  verdict:as_expected
  verdict:as_expected
  verdict:as_expected
  verdict:as_expected
  $ build '2 * copies + 2 >= raft->config.n_servers'; sizes 3 4
  verdict:unexpected check:committed_on_quorum.committed_by_minority rule:majority_commits
  verdict:unexpected check:committed_on_quorum.committed_by_minority rule:majority_commits
