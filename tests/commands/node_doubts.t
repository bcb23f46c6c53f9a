Exit code 2 is for a file that never worked. Once a run without faults shows that it works, an
oddity is a finding or nothing. The mistakes that are refused are in node_python.t and node_service.t.

  $ cp ../tests/python/{threaded,store,store_raft,threaded_raft}.py .
  $ run() {
  >   raftsim run "${@:2}" --node "./$1" >out 2>&1; echo "exit code $?"
  >   unwrap <out | pick -o '(AS EXPECTED|FAILED[^(]*|not-a-value|read\(\) returned [a-z ]*|propose\(\) was called)' | uniq
  > }
  $ scenario '"nodes": 3, "workload": {"clients": 3, "rate": "20/s", "sessions": false},
  >   "nemeses": [{"when": {"leader_elected": "any"}, "isolate": "it", "for": "3s"}]' |
  >   sed 's/"1s"/"3s"/' >cut-off.json
  $ scenario '"nodes": 3, "workload": {"clients": 3, "rate": "60/s", "keys": 2, "timeout": "40ms",
  >   "operations": {"set": 1, "read": 1}}, "faults": [{"at": "0s", "crash": "all", "for": "50ms"}]' \
  >   >restart.json

## A leader may refuse commands until its no-op is committed (all)

  $ cat >careful.py <<'END'
  > import raftsim, threaded_raft
  > class Careful(threaded_raft.Raft):
  >     def count_vote(self, voter):
  >         led = self.role == "leader"
  >         super().count_vote(voter)
  >         if self.role == "leader" and not led:
  >             self.append(None)
  >     def submit(self, command):
  >         if self.term_at(self.commit) == self.term:
  >             super().submit(command)
  > threaded_raft.Raft = Careful
  > import threaded
  > END
  $ run careful.py cut-off.json
  exit code 0
  AS EXPECTED

A leader that never takes a command is still the mistake of the file.

  $ sed 's/== self.term:/== -1:/' careful.py >deaf.py; run deaf.py cut-off.json
  exit code 2
  propose() was called

## A garbled value is a finding, even if it is the first that a run reads (all)

  $ sed 's/return reply\["value"\]/return reply["value"] if self.first_start else "garbage"/' \
  >   store.py >garbled.py
  $ run garbled.py restart.json --failures saved
  exit code 1
  not-a-value
  FAILED: Linearizability was violated
  $ raftsim replay saved/*.json --node ./garbled.py 2>&1 | unnamed | tail -n 1
    The run is identical to the recorded one, byte for byte.
  [1]

If each value is garbled, the file has never worked.

  $ sed 's/return reply\["value"\]/return "garbage"/' store.py >wrong.py; run wrong.py restart.json
  exit code 2
  read() returned

## An error in the user's file that only a fault brings about is a crash of the Raft (all)

  $ sed 's/^        self.raft.serve()/        assert self.first_start\n&/' threaded.py >fragile.py
  $ run fragile.py restart.json --set workload.operations.read=0
  exit code 3
  FAILED: the program crashed
