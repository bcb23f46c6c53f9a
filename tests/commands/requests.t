The fate of a write across changes of leader, on a service that relays writes and refuses some for good.

  $ cp ../tests/python/{threaded_raft.py,store_raft.py,relaying.py} .
  $ verdict() { # SCENARIO [DEFECT]
  >   DEFECT=$2 raftsim run test/$1 --portable --node relaying.py | unnamed | pick '^(FAILED|AS EXPECTED)'
  > }

## A deposed leader refuses a write that the next one commits (all)

  $ verdict request-deposed; verdict request-deposed refuses_when_deposed
  AS EXPECTED
  FAILED: linearizability was violated
  [1]

## A node refuses a write whose entry it has lost, and another commits it (all)

  $ verdict request-truncated; verdict request-truncated refuses_when_replaced
  AS EXPECTED; 1 expectation not checked
  FAILED: linearizability was violated
  [1]

## A follower relays a write again, because the answer was lost (all)

  $ verdict request-relayed; verdict request-relayed relays_again
  AS EXPECTED
  FAILED: linearizability was violated
  [1]

## Relays to a silent leader use up a follower's workers (all)

  $ verdict crowd-relayed workers; verdict crowd-relayed workers_wait
  AS EXPECTED
  FAILED: progress was violated
  [1]
