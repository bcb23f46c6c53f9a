A leader has to step down within three of its election timeouts, which raftsim may have to take from its timer as a candidate.
The template never steps down. `leads SCRIPT` lets it declare check quorum all the same.

  $ scenario '"nodes": 5, "workload": {"clients": 0},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "100ms", "isolate": 1}]' | sed 's/"1s"/"3s"/' >s.json
  $ leads() {
  >   raftsim help template | sed "s/\"stays_alive\": True/&, \"features\": [\"check_quorum\"]/; $1" >mine.py
  >   raftsim run s.json --portable --node mine.py | pick -o 'leads on without hearing a majority|AS EXPECTED' | uniq
  > }
  $ far='s/^        self.count_votes()/        self.answer["deadline_us"] = self.now + 120_000_000\n&/'

## A candidate's timer is its election timeout, unless an earlier one replaces it

A Raft with threads shows the earliest of its timers, which may be one of minutes until its election timer is set.

  $ leads ''
  leads on without hearing a majority
  [1]
  $ leads "$far"
  AS EXPECTED
  $ leads "$far; s/^            self.votes.add(sender)/&\n            self.wait()/"
  leads on without hearing a majority
  [1]
