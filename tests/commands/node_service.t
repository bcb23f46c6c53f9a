A Raft's own service and snapshots: what its writes and reads return is the history that is checked.
What the Python kit makes of each returned value is tested in tests/kits/python.

  $ cp ../tests/python/*_raft.py ../tests/python/store.py ../tests/python/compacting.py .
  $ run() { raftsim run --details "$@" --node "${node:-./store.py}" 2>&1 | unnamed; }
  $ explain() {
  >   raftsim explain "${1:-deposed.json}" "${@:2}" --node "${node:-./store.py}" 2>&1 | tee told | unwrap >story
  >   pick -o 'The rule [^.(]*' <story
  > }
  $ says() { pick -o "$1" <story | sed 's/[0-9][0-9]*/N/g' | sort -u; }
  $ mistake() { # SED...
  >   sed -i "$@" store.py; refused run "${scenario:-calm.json}" | sed -n "s/^raftsim: --node '[^']*': //p"
  > }
  $ clients='"workload": {"clients": 6, "rate": "60/s", "keys": 1, "timeout": "40ms",
  >   "operations": {"set": 3, "read": 5, "read_log": 1}}'
  $ scenario "$clients" >calm.json
  $ scenario "$clients"', "faults": [{"when": {"leader_elected": "any"}, "after": "150ms",
  >   "isolate": "it"}]' | sed 's/"1s"/"1400ms"/' >deposed.json

## A correct service passes, although it has no sessions and calls writes failed that commit later (all)

  $ scenario "$clients"', "faults": [{"when": {"leader_elected": "any"}, "after": "100ms",
  >   "clog": {"from": "rest", "to": "it"}, "for": "450ms"}]' >late.json
  $ run late.json --trace trace | pick 'Linearizability|by its service|^AS EXP|Not tested' | sed 's/ [0-9][0-9,]*\( \|$\)/ N\1/'
  reads N by its service
  holds Linearizability N operations
  AS EXPECTED
  $ pick -o 'answers the write of client .*' <trace | sed 's/client [0-9]*/a client/' | sort -u
  answers the write of a client: ok
  answers the write of a client: unknown (write() returned False, not True)

## A stale read at a deposed leader (all)

  $ DEFECT=deposed_read explain
  The rule A leader answers a read only after a majority has confirmed that it still leads
  $ says 'answers the read of client [0-9]+ with [a-z0-9 ]*, as leader [^;]*, though [0-9] has won term [0-9]' | sed 's/no value/vN/'
  answers the read of client N with vN, as leader in term N (committed N), though N has won term N

The line that answers a client is seldom near the defect, so none is marked.

  $ grep -c '^ *> ' told
  0
  [1]

## A server that reads by lease says so, and its clocks then stay together (all)

Without that, the followers' clocks jump over their promises, and the explanation has the remedy.

  $ cp ../tests/python/leasing.py .; sed '/leases = True/d' leasing.py >silent.py
  $ replaced() { # HOW the followers are hurried
  >   scenario '"network": {"delay": "500us"}, "disk": {"fsync": "100us"},
  >     "workload": {"clients": 0, "sessions": false}, "expect": {"progress_within": "never"},
  >     "faults": [{"at": "0s", "expire_timer": 1}, {"after": "160ms", "expire_timer": 1},
  >       {"when": {"leader_elected": "any"}, "after": "20ms", "propose": {"to": "it", "key": "k0"}},
  >       {"after": "110ms", "isolate": "leader"}, '"$1"',
  >       {"when": {"leader_elected": "any"}, "after": "2ms", "propose": {"to": "it", "key": "k0"}},
  >       {"after": "5ms", "read": {"to": "previous leader", "key": "k0"}}]' >replaced.json
  >   for node in ./silent.py ./leasing.py; do
  >     run replaced.json --portable --seeds 1..4 -q | pick -o 'Linearizability was violated|4 of 4 runs.*' | sed -n 1p
  >   done
  > }
  $ replaced '{"after": "0s", "expire_timer": 3}, {"after": "3ms", "expire_timer": 2}'
  Linearizability was violated
  4 of 4 runs as expected
  $ replaced '{"after": "0s", "clock": {"nodes": "followers", "jump": "160ms"}}'
  Linearizability was violated
  4 of 4 runs as expected
  $ replaced '{"after": "0s", "clock": {"nodes": "followers", "rate": "900%"}}'
  Linearizability was violated
  4 of 4 runs as expected
  $ node=./silent.py explain replaced.json --portable >/dev/null; says 'If it reads by lease, [^,]*'
  If it reads by lease, set `leases` in your file

A lease that lasts too long is still found.

  $ DEFECT=long_lease node=./leasing.py explain
  The rule A lease has to end before another node can be elected

## A read at a follower, which the glue calls directly (all)

  $ sed -i 's/Client(self.clients).call(\[key\])/self.raft.execute(key)/' store.py
  $ DEFECT=follower_read explain
  The rule A write that is answered with OK has to last, and every later read has to see it or a newer value

## A dirty read (all)

  $ DEFECT=dirty_read explain
  The rule A read returns only what is committed
  $ says 'v[0-9]+ is entry [0-9]+ of term [0-9]+, which is never committed'
  vN is entry N of term N, which is never committed

## OK before the commit (all)

  $ DEFECT=early_ok explain
  The rule A server answers a write with OK only after its entry is committed
  $ says 'answers the write of client [0-9]+ with OK[^;]*; [^,]*, which is never committed'
  answers the write of client N with OK, as leader in term N (committed N); vN is entry N of term N, which is never committed

## Without read(), reads may be stale, and a lost write is still found (all)

  $ sed -i 's/def read(/def stale(/' store.py
  $ DEFECT=follower_read run calm.json | unwrap | pick -o 'for its writes; raftsim reads|AS EXPECTED'
  for its writes; raftsim reads
  AS EXPECTED
  $ DEFECT=early_ok explain
  The rule A server answers a write with OK only after its entry is committed

## A write that is called refused must not take effect (all)

  $ sed -i 's/^        return Client(self.clients).call(\[key, value\]) .*/        done = Client(self.clients).call([key, value]) == {"ok": True}\
  >         if len(self.raft.log) % 3 == 0:\
  >             raise raftsim.Refused\
  >         return done/' store.py
  $ explain calm.json
  The rule A write that is refused must never take effect
  $ says 'although its write was refused'
  although its write was refused

## An answer counts although it is late, or lost on its way back (all)

The deposed leader says OK when another entry is committed at the index of the write.

  $ cat >>store_raft.py <<'END'
  >     def on_append(self, request):
  >         self.lock.notify_all()
  >         return super().on_append(request)
  >     if DEFECT == "by_index":
  >         def commit_entry(self, command, waits=True):
  >             self.append(command)
  >             index = len(self.log)
  >             return self.lock.wait_for(lambda: self.commit >= index, 30)
  > END
  $ late() { # STEPS
  >   scenario '"workload": {"clients": 0, "timeout": "40ms"}, "faults": [
  >     {"when": {"leader_elected": "any"}, "after": "50ms", "partition": ["it", "rest"]},
  >     {"after": "0s", "propose": {"to": "leader", "key": "lost", "client": 1}},
  >     {"after": "0s", "propose": {"to": "a follower", "key": "other", "client": 1}},
  >     {"when": {"leader_elected": "any"}, "after": "200ms", "heal": "network"}, '"$1"'
  >     {"after": "200ms", "read": {"to": "leader", "key": "lost"}}]' | sed 's/"1s"/"1500ms"/' >late.json
  > }
  $ late; run late.json | tail -n 1
  AS EXPECTED
  $ DEFECT=by_index explain late.json
  The rule A server answers a write with OK only after its entry is committed
  $ cp ../tests/python/maelstrom.py .
  $ node=./maelstrom.py run late.json --trace trace | tail -n 1
  AS EXPECTED
  $ pick -o 'answers the write of client 1: [a-z]*' <trace | sort -u
  answers the write of client 1: ok
  answers the write of client 1: refused
  answers the write of client 1: unknown
  $ DEFECT=by_index node=./maelstrom.py explain late.json
  The rule A server answers a write with OK only after its entry is committed
  $ late '{"after": "0s", "cut": {"from": "previous leader", "to": "clients"}},'
  $ DEFECT=by_index run late.json --trace trace | pick '^FAILED'
  FAILED: Linearizability was violated
  [1]
  $ pick -o 'to a client is lost|key lost: client 1 wrote' <trace | head -n 2
  to a client is lost
  key lost: client 1 wrote
  $ DEFECT=by_index run test/own-service --portable --seed 1 | pick '^FAILED'
  FAILED: Linearizability was violated
  [1]

## Mistakes in write() and read() accuse no Raft (all)

  $ mistake 's/return reply\["value"\]/return reply.get("value")/'
  read() returned None. Return the value that write() was given, or "" if the server says that the key has none. Raise an exception if the server refuses, fails or does not answer.
  $ cp ../tests/python/store.py .; mistake 's/call(\[key\])/call(["k"])/'
  no read has returned a value, although writes of its key are committed. Let the write and the read use the key that they are given, and the same store. If they do, the server does not apply its writes.
  $ sed 's/"keys": 1/"keys": 4/' calm.json >keys.json
  $ cp ../tests/python/store.py .; scenario=keys.json mistake 's/call(\[key/call(["k"/'
  a read returned a value that was written to another key, k1. Let the write and the read use the key that they are given.

After many right values, that is the server's defect.

  $ cp ../tests/python/store.py .
  $ sed -i 's/^    def read(self, key):/&\n        self.n = getattr(self, "n", 0) + 1; key = "k0" if self.n > 60 else key/' store.py
  $ run keys.json --set duration=6s --set workload.stop=null | pick '^FAILED|^raftsim'
  FAILED: Linearizability was violated
  [1]

## A store that applies nothing when it is alone has a defect (all)

  $ sed -i 's/^        self.apply()/        self.peers and self.apply()/' store_raft.py
  $ scenario '"nodes": 1, '"$clients" >alone.json
  $ run alone.json | pick '^FAILED|^raftsim'
  FAILED: Linearizability was violated
  [1]

## A reply of None is a call that failed, and any other TypeError is a mistake (all)

  $ sed -i 's/ or {}$/; reply = reply if "value" in reply else None/' store.py
  $ run calm.json --trace trace | pick '^AS EXP|^raftsim'
  AS EXPECTED
  $ pick -o 'unknown .read.. raised TypeError' <trace | uniq
  unknown (read() raised TypeError
  $ mistake 's/call(\[key\])/call()/' | cut -d: -f1
  read() raised TypeError in store.py

## A write and a read that never work are mistakes (all)

  $ never() { sed -i "$1" store.py; refused run calm.json | pick -o 'no [a-z]* has[^.]*|[a-z]*\(\) r.*' | sed 's/:[0-9][0-9]*//' | uniq; }
  $ never 's/return Client(self.clients).call(\[key, value/Client(self.clients).call([key, value/'
  no write has worked in a run without faults
  write() returned None, not True
  $ cp ../tests/python/store.py .; never 's/reply\["value"\]/reply["val"]/'
  no read has returned a value in a run without faults
  read() raised KeyError in store.py in read: 'val'

## write() and read() may be async (all)

  $ sed -i -e 's/^import threading/import asyncio, threading/; s/def \(start\|write\|read\)(/async &/' \
  >   -e 's/self.raft.serve()/threading.Thread(target=self.raft.serve).start()/' \
  >   -e 's/Client(self.clients).call(\(\[[a-z, ]*\]\))/await asyncio.to_thread(Client(self.clients).call, \1)/' store.py
  $ run calm.json | pick -o 'by its service|^AS EXP.*'
  by its service
  AS EXPECTED

## A server may forward writes and reads to another one (all)

  $ sed -i -e 's/^    def state(self):/    def address(self, node):\
  >         return [("127.0.0.1", 9000 + node), ("127.0.0.1", 8000 + node)]\n\n&/' \
  >   -e 's/self.address(node) for/self.address(node)[0] for/' \
  >   -e 's/Client(self.clients)/Client(self.address(self.me % 3 + 1)[1])/' store.py
  $ run deposed.json | pick -o 'by its service|^AS EXP.*'
  by its service
  AS EXPECTED

## Any program can have a service, and its results need no entries

  $ cat >alone.py <<'END'
  > import json, sys
  > values = {}
  > for event in map(json.loads, sys.stdin):
  >     answer = {"role": "leader", "term": 1, "vote": 1}
  >     if event["input"] == "start":
  >         answer = {"role": "follower", "term": 0, "vote": 0, "deadline_us": 1}
  >         if "life" not in event:
  >             answer = {"declare": {"service": sys.argv[1].split(","), "storage": sys.argv[2]}}
  >     elif event["input"] != "timer":
  >         if event["input"] == "write":
  >             (values.setdefault if "once" in sys.argv else values.__setitem__)(event["key"], event["value"])
  >         result = {"id": event["id"], "outcome": "ok", "value": values.get(event["key"])}
  >         answer["results"] = [result] * (1 + ("twice" in sys.argv))
  >     print(json.dumps(answer))
  > END
  $ alone() { node="python3 alone.py $*" run calm.json --set nodes=1; }
  $ alone write,read immediate | pick -o 'by its service|^AS EXP.*'
  by its service
  AS EXPECTED
  $ alone write,read immediate once | pick '^FAILED'
  FAILED: Linearizability was violated
  [1]
  $ alone write,read immediate twice | unwrap | pick -o '/results/1: .* once;' | sed 's/: .* is/: ... is/'
  /results/1: ... is waiting; give its "id" and an "outcome", once;
  [3]
  $ refused alone read immediate
  raftsim: --node 'python3 alone.py read immediate': /declare/service: "read" needs "write", and takes the place of the features "reads" and "leases"

## A slow leader is not buried by retries, each of which is a new write (all)

  $ scenario '"workload": {"clients": 12, "rate": "max", "timeout": "5ms"}, "disk": {"fsync": "30ms"},
  >   "expect": {"progress_within": "10s"}' >slow.json
  $ run slow.json --trace trace | pick '^AS EXP|Progress' | sed 's/ [0-9].*//'
  holds Progress
  AS EXPECTED
  $ pick -o 'refused \(by raftsim.*' <trace | uniq
  refused (by raftsim, because the node has a backlog)

## A Python Raft takes, sends and recovers snapshots (all)

  $ node=./compacting.py
  $ scenario '"workload": {"clients": 3, "rate": "40/s", "keys": 8, "timeout": "100ms",
  >   "operations": {"set": 1, "read": 1}}, "snapshots": {"every": 4}, "faults": [
  >   {"when": {"leader_elected": "any"}, "isolate": "a follower", "for": "300ms"},
  >   {"after": "0s", "propose": {"to": "leader", "key": "old"}},
  >   {"at": "900ms", "crash": "all", "for": "10ms"}, {"at": "950ms", "read": {"to": 1, "key": "old"}}],
  >   "expect": {"snapshots_at_least": 4, "installs_at_least": 1}' | sed 's/"1s"/"1600ms"/' >snapshots.json
  $ run snapshots.json | tail -n 1
  AS EXPECTED
  $ DEFECT=image_not_loaded run snapshots.json | pick '^FAILED'
  FAILED: Linearizability was violated
  [1]

## 'raftsim test' finds each defect of the service in its first runs (long)

  $ for defect in deposed_read follower_read dirty_read early_ok; do
  >   DEFECT=$defect raftsim test -q --runs 12 --stop-after 1 --no-shrink --node ./store.py >out 2>&1
  >   pick -o '^UNSAFE' <out
  > done
  UNSAFE
  UNSAFE
  UNSAFE
  UNSAFE

## The service of a Raft in Go (all)

  $ command -v go >/dev/null || exit 80
  $ mkdir store; cp ../tests/nodes/go/go.mod ../tests/nodes/go/raft/*.go store
  $ cat >store/store.go <<'END'
  > package raft
  > import ("errors"; "os"; "strings"; "time")
  > func (s *Server) commitCommand(command string) error {
  >     if !s.Submit(command) { return errRefused }
  >     index, term := len(s.log)-1, s.term
  >     for i := 0; i < 30 && s.commit < index; i++ { time.Sleep(10 * time.Millisecond) }
  >     if s.commit < index || s.term != term { return errors.New("failed") }
  >     return nil
  > }
  > func (s *Server) put(key, value string) error { return s.commitCommand(key + "=" + value) }
  > func (s *Server) get(key string) (string, error) {
  >     if len(os.Args) == 1 || !s.leads {
  >         if err := s.commitCommand(""); err != nil { return "", err }
  >     }
  >     for i := s.commit; i > 0; i-- {
  >         if strings.HasPrefix(s.log[i].Command, key+"=") { return valueOf(s.log[i].Command), nil }
  >     }
  >     return s.list(key), nil
  > }
  > func (s *Server) extend(key, value string) error { return s.put(key+"+", value) }
  > func (s *Server) remove(key string) error { return s.put(key, "") }
  > func (s *Server) list(key string) (all string) {
  >     for _, e := range s.log[:s.commit+1] {
  >         if strings.HasPrefix(e.Command, key+"+=") { all += valueOf(e.Command) }
  >     }
  >     return all
  > }
  > func valueOf(command string) string { return command[strings.Index(command, "=")+1:] }
  > END
  $ sed -i -e 's/Propose: s.Submit/Put: s.put, Get: s.get/; s/s.log\[i\].Command/valueOf(&)/' \
  >   -e 's/uint64(index), command)/uint64(index), valueOf(command))/' \
  >   -e '$a var errRefused = raftsim.ErrRefused' -e 's/Options{/&Features: []string{"put", "get"}, /' store/raftsim.go
  $ raftsim build-go store -o go-store 2>&1 | without_build_notices
  $ node=./go-store run deposed.json | pick -o 'by its service|^AS EXP.*'
  by its service
  AS EXPECTED
  $ node='./go-store stale' explain
  The rule A leader answers a read only after a majority has confirmed that it still leads

It may also append and delete.

  $ sed -i 's/Get: s.get/&, Append: s.extend, Delete: s.remove/; s/"get"/&, "append", "delete"/' store/raftsim.go
  $ raftsim build-go store -o go-store 2>&1 | without_build_notices
  $ node=./go-store run deposed.json --trace trace | pick -o '^AS EXP.*'; grep -q 'read v[0-9]*+v' trace && grep -q 'deleted the key' trace
  AS EXPECTED
