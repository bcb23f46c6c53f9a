A Raft in Go whose steps end in the middle of a change, and whose service answers late.

  $ command -v go >/dev/null || exit 80
  $ raftsim build-go ../tests/nodes/go/orders -o orders 2>&1 | without_build_notices
  $ verdict() { # ARGUMENTS SCENARIO OPTION...: the verdicts and the checks that fail
  >     raftsim run "${@:2}" --node "./orders $1" --json >out
  >     pick -o '"check":"[a-z_.]*|"verdict":"as_expected' <out | cut -d '"' -f 4 | sort -u
  > }
  $ scenario '"nodes": 3, "workload": {"clients": 4, "rate": "40/s", "timeout": "30ms"},
  >     "snapshots": {"every": 5, "keep": 0}, "disk": {"fsync": {"uniform": ["1ms", "5ms"]}},
  >     "nemeses": [{"every": "650ms", "isolate": "leader", "for": "600ms"}],
  >     "expect": {"keeps_rules": true, "progress_within": "20s"}' | sed 's/"1s"/"2s"/' >busy.json

## A Raft that assigns its variables in any order is not accused (all)

  $ verdict '' busy.json --seeds 1..6
  as_expected

## It is not accused in any topic (all)

  $ raftsim test --node ./orders --runs $(effort required 100) --rules 2>/dev/null | tail -n 1
  PASSED: * runs (--node ./orders) (glob)

## A leader that takes a higher term and goes on leading is found (all)

  $ verdict goes-on-leading busy.json --seeds 1..2
  election_safety.second_leader_in_term

## A log that conflicts with the snapshot is found if the Raft goes on with it (all)

  $ verdict keeps-conflicts busy.json --seeds 1..2
  log_matching.different_entries_before

## A second vote is found, also while an unrelated goroutine holds a lock (all)

  $ verdict votes-twice test/second-vote --portable --seeds 1..2
  one_vote_per_term.second_vote_in_term
  $ verdict holds-a-lock test/second-vote --portable --seeds 1..2
  as_expected
  $ verdict 'holds-a-lock votes-twice' test/second-vote --portable --seeds 1..2
  election_safety.second_leader_in_term

## A grant counts for the term of its request, although the reply has an older one (all)

  $ scenario '"nodes": 3, "workload": {"clients": 0},
  >     "faults": [{"at": "0s", "expire_timer": 1}, {"at": "300ms", "crash": "leader"}]' >two-terms.json
  $ verdict 'describes-votes old-term' two-terms.json
  as_expected
  $ verdict 'describes-votes keeps-term' two-terms.json
  durable_before_acknowledged.vote_not_durable

## An OK and a refusal count although the client has timed out (all)

The leader is cut off with a write, and answers it long after it has been deposed. The write is lost
if it is cut off from the followers, and committed if only their replies are lost. The client goes on
to another key, because its next attempt would otherwise overwrite the evidence.

  $ late() { # FAULT
  >     scenario '"nodes": 3, "workload": {"clients": 0, "timeout": "40ms"}, "faults": [
  >         {"when": {"leader_elected": "any"}, "after": "100ms", '"$1"'},
  >         {"after": "0s", "propose": {"to": "leader", "key": "k", "client": 1}},
  >         {"after": "0s", "propose": {"to": "a follower", "key": "other", "client": 1}},
  >         {"after": "100ms", "partition": [["leader", "clients"], "rest"]},
  >         {"when": {"leader_elected": "any"}, "after": "200ms", "heal": "network"},
  >         {"after": "300ms", "read": {"to": "leader", "key": "k"}}]' | sed 's/"1s"/"2s"/'
  > }
  $ late '"partition": [["it", "clients"], "rest"]' >lost.json
  $ late '"cut": {"from": "followers", "to": "it"}' >committed.json
  $ for write in lost committed; do verdict '' $write.json; done
  as_expected
  as_expected
  $ verdict ok-by-index lost.json
  linearizability.no_valid_order
  $ verdict refuses-if-deposed committed.json
  linearizability.no_valid_order
