The system calls of programs. This program is a follower for ever, and does at each input what its
argument says. The kernels have unit tests, and the kits are held to Linux by probes.

  $ python=$(python3 -c 'import sys; print(sys.executable)')
  $ cat >node.py <<'END'
  > import json, sys
  > def call(*words):
  >     print(json.dumps([w.hex() if isinstance(w, bytes) else w for w in words]), flush=True)
  >     return json.loads(input())
  > def post(*words):
  >     print(json.dumps([w.hex() if isinstance(w, bytes) else w for w in words]), end="")
  > def say(*words):
  >     print("node", me, *words, file=sys.stderr)
  > for line in sys.stdin:
  >     got = json.loads(line)
  >     kind, me = got["input"], got.get("node") or me
  >     answer = {"role": "follower", "term": 0, "vote": 0}
  >     if kind == "start" and "life" not in got:
  >         answer = {"declare": {"calls": True, "storage": "files", "foresees": "post(" in open("does.py").read()}}
  >     elif kind == "command":
  >         answer["rejected"] = 0
  >     else:
  >         exec(open("does.py").read())
  >     print(json.dumps(answer), flush=True)
  > END
  $ story() { echo "{\"description\": \"x\", \"duration\": \"1s\", \"expect\": {\"progress_within\": \"never\"}, $1}" >x.json; }
  $ run() { cat >does.py; raftsim run x.json --node "'$python' -S node.py" "$@" 2>&1 | unnamed; }

## A stream is refused by a killed process, and not by a machine without power (all)

  $ dials='
  > if kind == "start" and me == 1:
  >     answer["deadline_us"] = 200000
  > if kind == "timer":
  >     say(call("connect", call("socket", 1)[0], 2, 80))
  > if kind == "ready":
  >     say("at", got["now_us"] // 100000, call("getsockopt", 0, 1, 4))'
  $ crash='"nodes": 2, "faults": [{"at": "100ms", "crash": 2, "for": "400ms"}]'
  $ story "$crash"; echo "$dials" | run | pick '^node'
  node 1 [-115, [0, 0]]
  node 1 at 2 [0, [0, 8213], 111]
  $ story "$crash"', "disk": {"loses_unsynced": true}'; echo "$dials" | run | pick '^node'
  node 1 [-115, [0, 0]]
  node 1 at 5 [0, [0, 8213], 111]

## A program may end after an error of its disk, and only then (all)

  $ saves='
  > if kind == "start":
  >     answer["deadline_us"] = got["now_us"] + 200000
  > if kind == "timer":
  >     call("fsync", call("open", -1, b"log", 0o102)[0])
  > if kind == "ready":
  >     say("has", got["done"][1])
  >     answer = {"crashed": "panic"}'
  $ story '"nodes": 1, "faults": [{"at": "100ms", "disk": {"nodes": 1, "fsync_errors": "100%"}, "for": "800ms"}]'
  $ echo "$saves" | run --verbose | pick -o '^node 1 has.*|files of.*|node 1 is down.*|restart: node 1|^AS EXPECTED'
  files of node 1: the fsync of log fails with EIO
  node 1 has -5
  node 1 is down: a write failed
  restart: node 1
  AS EXPECTED
  $ story '"nodes": 1'; echo "$saves" | run | pick '^node 1 has|program crashed: panic'
  node 1 has 0
  node 1: the program crashed: panic
  [3]

Its process is used again if it says that it stays alive.

  $ story '"nodes": 1, "faults": [{"at": "100ms", "disk": {"nodes": 1, "fsync_errors": "100%"}, "for": "800ms"}]'
  $ processes() { echo "$1"'
  > if "life" in got: say("runs in", __import__("os").getpid())' | run | grep 'runs in' | tail -n 2 | uniq | wc -l; }
  $ cp node.py once.py; sed -i 's/"calls": True/&, "stays_alive": True/; s/^    elif kind == "command"/    elif kind == "stop": answer = {}\n&/' node.py
  $ processes "$saves"; processes "${saves%?}"', "stays_alive": True}'; mv once.py node.py
  2
  1

One that goes on after the error is restarted when the fault ends.

  $ story '"nodes": 1, "faults": [{"at": "100ms", "disk": {"nodes": 1, "full": true}, "for": "800ms"}]'
  $ echo "${saves%%if kind == \"ready\"*}" | sed 's/"fsync", \(.*\))/"write", \1, b"a")/' |
  >   run --verbose | pick -o 'files of.*|.*restart: node 1'
  files of node 1: a write to log fails with ENOSPC
  [ 0.900000] -- restart: node 1

## A call whose result is foreseen needs no reply (all)

The room of a stream is what its own buffer has left. A read of more than a segment is not foreseen.

  $ talks='
  > if kind == "start" and me == 1:
  >     answer["deadline_us"] = 200000
  > if kind == "start" and me == 2:
  >     call("bind", call("socket", 1)[0], 80), call("listen", 0, 1)
  > if kind == "timer":
  >     call("connect", call("socket", 1)[0], 2, 80)
  > if kind == "ready" and me == 2 and got["ready"] == [0, 1]:
  >     call("write", call("accept", 0)[0], b"a")
  > elif kind == "ready":
  >     say(got["ready"], got["streams"])
  >     if got["streams"][2] == "61":
  >         post("read", 0, 1), post("write", 0, bytes(1000)), post("write", 0, bytes(449))'
  $ story '"nodes": 2'; echo "$talks" | run | pick '^node [12] .\[?[0-9]|^AS EXPECTED'
  node 1 [0, 4] [0, 212992, '']
  node 1 [0, 5] [0, 212992, '61']
  node 2 [1, 5] [1, 212992, '']
  AS EXPECTED

The file that was written last is foreseen, but not while the disk is full.

  $ appends='
  > if kind == "start":
  >     call("write", call("open", -1, b"log", 0o2102)[0], b"abc")
  > say(kind, got.get("file"), got.get("done"))
  > if kind == "timer" and "file" in got:
  >     post("write", 0, b"de"), post("fsync", 0)
  > if kind != "timer":
  >     answer["deadline_us"] = got["now_us"] + 400000'
  $ story '"nodes": 1, "faults": [{"at": "700ms", "disk": {"nodes": 1, "full": true}}]'
  $ echo "$appends" | run | pick '^node 1 [a-z]+ [N[]'
  node 1 start None None
  node 1 timer [0, 65536, 3, 1] None
  node 1 ready [0, 65536, 5, 2] [1, 0]
  node 1 timer None None

A program can ask for a prediction, and gets one with each datagram that waits.

  $ asks='
  > if kind == "start":
  >     call("bind", call("socket", 2)[0], 80)
  >     answer["deadline_us"] = 200000
  > if kind == "timer" and me == 1:
  >     say(call("foresee", 0))
  >     post("send", 0, b"a", 2, 80)
  > if kind == "ready" and me == 2 and got["ready"][1] & 1:
  >     say(got["datagrams"][2:])
  >     post("read", 0, 1)'
  $ story '"nodes": 2'; echo "$asks" | run | pick '^node [12] .\[?[0-9'"'"']|^AS EXPECTED'
  node 1 [65507]
  node 2 ['61', 1, 80]
  AS EXPECTED

A program must not miss an error.

  $ story '"nodes": 1'; echo 'kind == "timer" and post("close", 7); answer["deadline_us"] = 1000' | run | pick -o 'did not wait.*'
  did not wait for a reply that no input had foreseen:
  [3]

## Each call of the manual can be made as it is written there

  $ raftsim help --table protocol calls | sed -n 's/^| `\([^`]*\)`.*/\1/p' >listed
  $ story '"nodes": 1'
  $ echo 'say(len([call(name, *[b"a" if word in ("PATH", "DATA") else 0 for word in words])
  >          for name, *words in map(str.split, open("listed"))]) >= 40)' | run | pick -o '^node 1 [A-Za-z]+|^AS EXPECTED'
  node 1 True
  AS EXPECTED
