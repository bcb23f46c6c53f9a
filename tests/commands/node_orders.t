A Raft whose steps end in the middle of a change. tests/tools/command/host/program/test_view_assignments.c generates
each order without a program; here real threads make them.

  $ cp ../tests/python/{any_order,compacting,threaded,compacting_raft,lossy_raft,store_raft,threaded_raft}.py .
  $ sed -i '/def append/,+5d' compacting.py # The seeds below were chosen without appends and deletes.
  $ scenario '"nodes": 3, "workload": {"clients": 2, "rate": "30/s", "sessions": false},
  >   "snapshots": {"every": 5, "keep": 0}, "disk": {"fsync": {"uniform": ["1ms", "15ms"]}},
  >   "nemeses": [{"every": "450ms", "isolate": "leader", "for": "400ms"}],
  >   "expect": {"keeps_rules": true, "progress_within": "20s"}' | sed 's/"1s"/"2s"/' >busy.json
  $ run() { raftsim run "${@:2}" --node "./$1" 2>&1 | unnamed | pick '^(AS EXP|FAILED)'; }

## A Raft that assigns its variables in any order is not accused (all)

  $ run any_order.py busy.json --seed 1
  AS EXPECTED

## It is not accused in any topic (long)

  $ raftsim test --node ./any_order.py --runs 80 --rules -q | tail -n 1 | pick -o '^[A-Z]+'
  PASSED

## A leader that takes a higher term and goes on leading is found (all)

  $ DEFECT=role_changed_later run any_order.py test/churn --portable --set host.preempts=false --seed 3
  FAILED: Election Safety was violated
  [1]

## A vote that is cleared after the next one was given is found (all)

  $ DEFECT=vote_cleared_later run any_order.py test/second-vote --portable --seed 2
  FAILED: One Vote per Term was violated
  [1]

## A vote that is saved before its term is found (all)

  $ DEFECT=vote_saved_first run any_order.py test/files --portable --set workload.once=0% --set snapshots.every=1000 --seed 4
  FAILED: Durable before Acknowledged was violated
  [1]

## A truncation that is saved before the entries that replace it is found (all)

  $ DEFECT=truncation_saved_first run any_order.py test/churn --portable --set host.preempts=false --seed 14
  FAILED: Committed on a Quorum was violated
  [1]

## A snapshot that keeps the term of the one before it is found (all)

  $ sed -i 's/self.term_at(self.commit))/self.log.base_term)/' any_order.py
  $ raftsim run busy.json --node ./any_order.py 2>&1 | unwrap | pick -o 'with the term 0|FAILED: [^(]* was violated'
  with the term 0
  FAILED: Snapshot of Committed Entries was violated
  [1]

## A second vote is seen while an unrelated thread holds a lock (all)

  $ cat >busy.py <<'END'
  > import threading, time
  > import raftsim, threaded_raft
  > class Busy(threaded_raft.Raft):
  >     def serve(self):
  >         threading.Thread(target=self.unrelated).start()
  >         super().serve()
  >     def unrelated(self):
  >         with threading.Lock():
  >             time.sleep(500)
  > threaded_raft.Raft = Busy
  > import threaded
  > END
  $ run busy.py test/second-vote --portable --seed 1
  AS EXPECTED; 1 expectation not checked
  $ sed -i 's/self.vote not in (None, request\["from"\])/self.vote == self.me/' threaded_raft.py
  $ run busy.py test/second-vote --portable --seed 1
  FAILED: Election Safety was violated
  [1]

## A program that reports changes, and not variables, is read by the same principle (all)

  $ scenario '"nodes": 3, "workload": {"clients": 0}, "expect": {"progress_within": "never"}' >script.json
  $ half() {
  >   raftsim run script.json --node "python3 -S ../tests/commands/half_changes.py $*" 2>&1 | unnamed |
  >     pick -o '^(AS EXPECTED|FAILED: [^(]* was violated)' | head -n 1
  > }
  $ for case in commit applies-old old-request snapshot role; do echo "$case: $(half $case); $(half $case at-rest)"; done
  commit: AS EXPECTED; FAILED: State Machine Safety was violated
  applies-old: AS EXPECTED; FAILED: Committed on a Quorum was violated
  old-request: AS EXPECTED; FAILED: Committed on a Quorum was violated
  snapshot: AS EXPECTED; FAILED: Snapshot of Committed Entries was violated
  role: AS EXPECTED; FAILED: Election Safety was violated

Half of a change counts as soon as the node acts on it.

  $ half applies-stale; half leads-on
  FAILED: State Machine Safety was violated
  FAILED: Election Safety was violated
  [1]

A vote is not judged by a log from which the node has already deleted entries.

  $ for case in cuts-and-votes votes; do
  >   raftsim run script.json --rules --node "python3 -S ../tests/commands/half_changes.py $case" --set only_rule=vote_for_newer_log 2>&1 |
  >     pick -o '^(AS EXPECTED|FAILED: the rule [a-z_]*)'
  > done
  AS EXPECTED
  FAILED: the rule vote_for_newer_log
  [1]

A leader that hides its role has appended its command, although it waits for the disk.

  $ sed -i 's|"clients": 0|"clients": 2, "rate": "100/s"|' script.json; half hides-role
  AS EXPECTED
