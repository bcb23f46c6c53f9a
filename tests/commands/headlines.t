A defect of the Raft has a headline in Raft's words, and the line of the source. Only a mistake in
the connection to raftsim is told as a broken contract.

  $ cp ../tests/released/failing.sh ../tests/released/scenarios/alone.json .
  $ cp ../tests/python/{compacting,threaded,compacting_raft,lossy_raft,store_raft,threaded_raft}.py .
  $ told() { raftsim "$@" 2>/dev/null | sed -E 's/\b[0-9]+\b/N/g; s/^ +> +N +/at /' >out; }
  $ power() {
  >   scenario '"nodes": 3, "workload": {"clients": 1, "rate": "20/s", "sessions": false},
  >     "disk": {"loses_unsynced": true, "unfinished_writes": "'"$1"'"},
  >     "faults": [{"at": "0s", "expire_timer": 1}, {"at": "300ms", "crash": '"$2"', "for": "10ms"}]' >power.json
  > }

## A failed assertion is shown whole, and its crash keeps its name

  $ cat >asserts.sh <<'END'
  > sh failing.sh exit
  > echo "server: src/raft.cc:274: void Raft::take_reply(int, const Request&, const Reply&):" \
  >   "Assertion \`request.before.index + request.entries.size() >= match[peer]' failed." >&2
  > kill -ABRT $$
  > END
  $ raftsim run alone.json --node 'sh asserts.sh' --json 2>/dev/null | pick -o '"(headline|check)":"[^"]*"|SIGABRT[^"]*' | sort -u
  "check":"contract.program_crashed: server in raft.cc:274"
  "headline":"Node 1 crashed: an assertion failed in raft.cc:274"
  SIGABRT: raft.cc:274: Assertion `request.before.index + request.entries.size() >= match[peer]' failed
  [3]

## Each way in which a program ends a run has its headline (all)

  $ for way in abort exit restart crashed invalid unknown_snapshot snapshot_term; do
  >   echo $way: $(raftsim run alone.json --node "sh failing.sh $way" --json 2>/dev/null | members headline)
  > done
  abort: "headline":"Node 1 crashed: abort" "headline":"Node 1 crashed: abort" "headline":"Node 1 crashed: abort"
  exit: "headline":"The process of a node ended" "headline":"The process of a node ended" "headline":"The process of a node ended"
  restart: "headline":"Node 1 cannot start after a crash" "headline":"Node 1 cannot start after a crash" "headline":"Node 1 cannot start after a crash"
  crashed: "headline":"Node 1 crashed: KeyError in raft.py:3" "headline":"Node 1 crashed: KeyError in raft.py:3" "headline":"Node 1 crashed: KeyError in raft.py:3"
  invalid: "headline":"A node reached an invalid state" "headline":"A node reached an invalid state" "headline":"A node reached an invalid state"
  unknown_snapshot: "headline":"A node reached an invalid state" "headline":"A node reached an invalid state" "headline":"A node reached an invalid state"
  snapshot_term: "headline":"The snapshot of node 1 has the wrong term" "headline":"The snapshot of node 1 has the wrong term" "headline":"The snapshot of node 1 has the wrong term"
  $ for way in exit restart snapshot_term nonsense; do
  >   raftsim run alone.json --node "sh failing.sh $way" 2>/dev/null | unnamed | pick '^FAILED'
  > done
  FAILED: the process of a node ended
  FAILED: node 1 cannot start after a crash
  FAILED: Snapshot of Committed Entries was violated
  FAILED: the contract between node and simulator was broken
  [3]

## A node that cannot start after a power failure is told so (all)

  $ sed -i 's/^        self.file.truncate(size)/&; assert self.term == 0/' threaded_raft.py
  $ power lost 2; told explain power.json --node threaded.py; pick 'cannot start|^at |contract' <out
  Node N cannot start after a power failure
  at self.file.truncate(size); assert self.term == N

A crash after the node has answered another one is no failure of its start.

  $ sed -i 's/assert self.term == 0/self.is_new = self.term == 0/; s/^                file.flush()/&; file.readline(); assert self.storage.is_new/' threaded_raft.py
  $ told run power.json --node threaded.py; pick 'cannot start|Node N crashed' <out
  Node N crashed: AssertionError in threaded_raft.py:N

Nor is a crash on the first message that it gets.

  $ cp ../tests/python/threaded_raft.py .
  $ sed -i 's/^        self.file.truncate(size)/&; self.is_new = self.term == 0/; s/^        before, entries = .*/&; assert self.storage.is_new/' threaded_raft.py
  $ told run power.json --node threaded.py; pick 'cannot start|Node N crashed' <out
  Node N crashed: AssertionError in threaded_raft.py:N

## A reply before the fsync is shown with the write that it did not wait for (all)

  $ power lost '[2, 3]'; DEFECT=no_fsync told explain power.json --node threaded.py
  $ pick 'Guilty step|^at |That reply' <out
  Guilty step: Node N replied before its vote was durable
  at file.flush()
  That reply does not wait for a sync of this write to raft-N.jsonl:
  at self.file.flush()

A restart that drops what was synced is not told so.

  $ sed -i 's/^        self.file.truncate(size)/&; del self.log[1:]/' threaded_raft.py
  $ told explain power.json --node threaded.py; unwrap <out | pick -o 'replied before|restarted without committed entry'
  restarted without committed entry

## A file that was synced is not blamed for the loss of another (all)

The vote has a file of its own, and so has the snapshot. One of them is renamed without a sync.

  $ cp ../tests/python/checking{,_raft}.py .
  $ unsynced() {
  >   sed "s/^    write(\"new\", \"wb\", value)/    if path == \"$1\": return open(\"new\", \"wb\", 0).write(record(value)), os.replace(\"new\", path)\n&/" \
  >     ../tests/python/checking_raft.py >checking_raft.py
  >   told explain "${@:2}" --node checking.py; unwrap <out | pick -o '(That reply|renames a file)[^:]*'
  > }
  $ power lost '[2, 3]'; unsynced vote power.json
  That reply does not wait for a sync of this write to new, which becomes vote
  $ unsynced snapshot test/unsynced --portable --seed 1
  renames a file that it never syncs. It writes to new, which becomes snapshot

## A snapshot with the wrong term is unsafe, and its sender is named (all)

  $ sed -i 's/self.log = Log(before, term)/self.log = Log(before, term + 1)/' compacting_raft.py
  $ scenario '"nodes": 3, "workload": {"clients": 1, "rate": "20/s", "sessions": false}, "snapshots": {"every": 3, "keep": 0},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "10ms", "crash": 3, "for": "600ms"}]' >late.json
  $ told explain late.json --node compacting.py; pick 'wrong term|^at self|last message' <out
  The snapshot of node N has the wrong term
  at self.log = Log(before, term + N)
  The last message before that was sent in step N by node N, which is its
  at self.file.flush()
  $ unwrap <out | pick -o 'installed a snapshot from leader N|contract|the node shows to raftsim'
  installed a snapshot from leader N
  the node shows to raftsim

## A file that shows the current term as that of the snapshot is asked about (all)

  $ sed -i 's/self.raft.log.base_term$/self.raft.term if self.raft.log.base else 0/' compacting.py
  $ scenario '"nodes": 3, "workload": {"clients": 1, "rate": "20/s", "sessions": false}, "snapshots": {"every": 3, "keep": 0},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "400ms", "expire_timer": 2}]' >two.json
  $ refused raftsim run two.json --node compacting.py | pick -o 'the snapshot.*stayed'
  the snapshot's term became the current one, while its index stayed

## A leader of an old term is not called a follower (all)

  $ sed -i 's/^                    self.see_term(request."term".)/                    if self.role == "leader": return\n&/
  > s/^        self.see_term(reply."term".)/        if reply["term"] > self.term: return/' threaded_raft.py
  $ scenario '"nodes": 3, "workload": {"clients": 1, "rate": "20/s", "sessions": false}, "expect": {"progress_within": "2s"},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "100ms", "isolate": 1, "for": "800ms"}]' >old.json
  $ raftsim run old.json --node threaded.py --json | members headline stall
  "headline":"Node 1 still leads an old term"
  "stall":"old_leader"
  "headline":"Node 1 still leads an old term"
  "stall":"old_leader"
  "headline":"Node 1 still leads an old term"
  "stall":"old_leader"
  [1]

## A saved failure is not taken for another that had the same check in earlier releases

  $ raftsim run alone.json --node 'sh failing.sh snapshot_term' --failures saved >/dev/null 2>&1
  [1]
  $ raftsim replay saved/*.json --node 'sh failing.sh nonsense' 2>/dev/null | unnamed | pick '^(STILL|FAILS)'
  FAILS DIFFERENTLY
  [3]
