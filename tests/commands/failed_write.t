A follower whose write has failed may take the entries back from the log in its memory, as libraft does.

  $ cp ../tests/python/threaded.py .
  $ raft() { # HOW on_append() stores
  >   sed "s/^                self.save(index)/                $1/
  > s/^    def on_append(self, request):/    def store(self, index):\\
  >         try:\\
  >             self.storage.save(self.term, self.vote, index, self.log[index:])\\
  >         except OSError:\\
  >             del self.log[index:]\\
  >             threading.Event().wait()\\n\\n&/" ../tests/python/threaded_raft.py >threaded_raft.py
  > }
  $ verdict() { # FAULT
  >   scenario '"workload": {"clients": 0, "sessions": false}, "expect": {"progress_within": "never"},
  >     "faults": [{"at": "0s", "expire_timer": 1},
  >       {"at": "100ms", "disk": {"nodes": 3, "fsync": "30ms", "fsync_errors": "'${errors:-100%}'"}},
  >       {"at": "100ms", '"$1"'}, {"at": "101ms", "propose": {"to": 1, "key": "k0"}}]' >failing.json
  >   raftsim run failing.json --node threaded.py --rules --trace trace --json | members verdict check | uniq
  >   grep -o 'fails with EIO' trace | uniq; true
  > }

## It may, if the others have committed them (all)

  $ raft 'self.store(index)'; verdict '"heal": "network"'
  "verdict":"as_expected"
  fails with EIO

## It may not, if it has acknowledged them, and no majority is left (all)

  $ raft 'threading.Thread(target=self.store, args=(index,)).start()'; verdict '"isolate": 2'
  "verdict":"unexpected"
  "check":"committed_on_quorum.dropped_by_majority"
  fails with EIO

## It may not while its disk works (all)

  $ raft 'self.save(index); self.me == 3 and threading.Timer(0.3, self.log.pop).start()'
  $ errors=0% verdict '"heal": "network"'
  "verdict":"unexpected"
  "check":"committed_on_quorum.committed_entry_dropped"

## An entry whose write has failed is not shown as stored, and the leader that counted it is named (all)

This Raft ignores a failed write. Node 2 is the last to lose the entry, but it has never acknowledged it.

  $ sed 's/^            os._exit(1)/            pass/' ../tests/python/threaded_raft.py >threaded_raft.py
  $ scenario '"workload": {"clients": 0, "sessions": false}, "expect": {"progress_within": "never"},
  >   "disk": {"loses_unsynced": true, "unfinished_writes": "lost"},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "100ms", "disk": {"nodes": 1, "full": true}},
  >     {"at": "100ms", "disk": {"nodes": 2, "fsync": "1s"}}, {"at": "101ms", "propose": {"to": 1, "key": "k0"}},
  >     {"at": "200ms", "crash": 1, "for": "10ms"}, {"at": "200ms", "crash": 2, "for": "100ms"}]' >counts.json
  $ raftsim explain counts.json --node threaded.py | unwrap |
  >   pick -o 'a write to its disk fails|acknowledged by [^)]*\)|Node . restarted without|node . appends to its log'
  a write to its disk fails
  acknowledged by 3 (1 of 3 voters)
  Node 1 restarted without
  node 1 appends to its log
  $ raftsim run counts.json --node threaded.py --trace - | grep -A1 ENOSPC | pick -o 'write . .*'
  write 2 failed
  [1]
