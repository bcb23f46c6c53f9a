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
