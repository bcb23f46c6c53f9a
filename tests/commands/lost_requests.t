A healthy cluster has to answer each request, although the client's retry would hide a lost one.
`ignores WHEN` makes mine.py, whose leader reports a committed write as failed while WHEN holds.

  $ export PYTHONDONTWRITEBYTECODE=1 # Python misses an edit of the same size within a second.
  $ cp ../tests/python/*_raft.py .; mv store_raft.py store.in
  $ sed -i 's/^        return not waits or/        self.n = getattr(self, "n", 0) + 1\n        if WHEN:\n            return False\n&/' store.in
  $ ignores() { sed "s/WHEN/$1/" store.in >store_raft.py; sed "$2" ../tests/python/store.py >mine.py; }
  $ bursts() {
  >   raftsim run test/bursts --portable --node mine.py "$@" | unwrap | squeeze |
  >     pick -o 'with an unknown outcome|loses_no_request (met|missed|MISSED|not checked)|The (node declares|scenario.s settings)|No request was sent|AS EXPECTED|FAILED'
  > }

## A request that a healthy leader ignores is lost (all)

  $ ignores False; bursts
  loses_no_request met
  AS EXPECTED
  $ ignores 'self.n == 9'; bursts
  with an unknown outcome
  loses_no_request MISSED
  FAILED
  [1]
  $ bursts --set expect.loses_no_request=false
  AS EXPECTED

## A late failure does not count as a busy client (all)

  $ sed -i 's/^        if WHEN:/&\n            self.lock.wait_for(lambda: False, 20)/' store.in; ignores 'self.n == 9'; bursts
  with an unknown outcome
  loses_no_request MISSED
  FAILED
  [1]

## A busy leader may turn a write away, but has to call that a refusal (all)

  $ sed -i 's/^            if value is not None:/&\n                if len(self.log) - self.commit > 2:\n                    return {"error": "busy"}/' store.in
  $ ignores False; bursts | pick FAILED
  FAILED
  [1]
  $ refuses='s/return \(Client.*value\])\) == /reply = \1\n        if reply == {"error": "busy"}:\n            raise raftsim.Refused()\n        return reply == /'
  $ ignores False "$refuses"; bursts
  loses_no_request met
  AS EXPECTED

## A request that is only slow is not lost (all)

The clients give up each attempt long before its answer comes.

  $ ignores False; bursts --set workload.timeout=2ms --set workload.stop=900ms
  loses_no_request met
  AS EXPECTED

## It is not checked if a request may get lost (all)

  $ ignores 'self.n == 9'
  $ bursts --set 'faults=[{"at": "0s", "expire_timer": 1}, {"at": "2s", "crash": 3, "for": "10ms"}]'
  loses_no_request not checked
  No request was sent
  AS EXPECTED
  $ bursts --set network.drop=0.01%
  loses_no_request not checked
  The scenario's settings
  AS EXPECTED

## A Raft may declare that it drops requests, but not all of them (all)

  $ declares='s/^    election_timeout.*/&\n    drops_requests = True/'
  $ ignores 'self.n == 9' "$declares"; bursts
  loses_no_request not checked
  The node declares
  AS EXPECTED
  $ raftsim run test/bursts --portable --node mine.py --json | members verdict
  "verdict":"as_expected"
  $ ignores 'self.n > 20' "$declares"; raftsim run test/bursts --portable --node mine.py --set expect.progress_within=1s --json | without_list | members check
  "check":"progress.not_recovered_in_time"
  "check":"progress.not_recovered_in_time"
  [1]

## A test has these bursts among its required runs (all)

  $ ignores 'self.n == 9'
  $ raftsim test --node mine.py --runs required --stop-after 1 --no-shrink --json r.json >out 2>&1
  [1]
  $ python3 -c 'import json; print(*[f["scenario"] for f in json.load(open("r.json"))["findings"] if f["check"] == "progress.request_lost"])'
  bursts

## A test says if it could not check for lost requests

  $ healthy() { raftsim test -v --runs required "$@" 2>&1 | unwrap | squeeze | pick -o 'healthy (passed|not tested)'; }
  $ healthy; healthy --set network.drop=0.01%
  healthy passed
  healthy not tested

With another duration the topic has no required run. Its further runs do not count either.

  $ raftsim test -v --runs 200 --node ../build/tests/tick.so --set duration=3s --set network.drop=0.01% 2>&1 | unwrap | squeeze | pick -o 'healthy (passed|not tested)'
  healthy not tested
