The Python kit: Rafts with threads, sockets and files.

  $ threaded=../tests/python/threaded.py
  $ run() { raftsim run "$1" --node "${node:-$threaded}" "${@:2}" 2>&1; }
  $ python_with() { (cd ../tools/.. && . tools/setup.sh && python_with "$1"); }

`glue` writes the file of the threaded Raft with the changes of sed, and runs it.

  $ cp ../tests/python/threaded_raft.py .
  $ scenario '"duration": "2s", "workload": {"clients": 3, "rate": "100/s",
  >   "timeout": "50ms", "sessions": false}' | sed 's/"duration": "1s", //' >short.json
  $ glue() {
  >   sed "$@" $threaded >mine.py
  >   node=./mine.py refused run short.json | sed -n "s/^raftsim: --node '[^']*': //p"
  > }
  $ starts() { glue "s/^    def start(self):/&\n        $1/"; }

`checks` runs tests/python/standard_library.py over a bad network, with a crash.

  $ cat >bad.json <<'END'
  > {"description": "x", "duration": "8s", "workload": {"clients": 0},
  >  "network": {"drop": "15%", "duplicate": "10%", "delay": {"uniform": ["1ms", "20ms"]}},
  >  "faults": [{"at": "7s", "crash": 1, "for": "100ms"}],
  >  "expect": {"progress_within": "never"}}
  > END
  $ checks() {
  >   echo kept >real
  >   RAFTSIM_PRINTS=1 node="$1 ../tests/python/standard_library.py files ${*:2}" \
  >     run bad.json --double-check 1 | pick -o '[a-z_]* holds$|^AS EXP.*|^FAILED.*|Error.*' |
  >     awk '!seen[$0]++' | unwrap
  > }
  $ all='clocks busy_loops chance threads tcp udp http asyncio'

## The standard library works, repeats, and leaves real files alone

  $ checks python3 $all
  $ cat real; ls

## So does that of Python 3.13

  $ python3.13 -c '' 2>/dev/null || exit 80
  $ checks python3.13 $all

## Flask and requests work

  $ python=$(python_with 'flask, requests') || exit 80
  $ checks "$python" flask

## A correct Raft survives crashes and the loss of what it has not synced

  $ run test/crashes --portable --rules | tail -n 1
  $ run test/unsynced --portable --rules | tail -n 1

## What a Raft prints is hidden, and changes no run

  $ sed 's/^    def save(self, kept=None):/&\n        print("saves"); logging.error("too")/
  >   s/^import json/import json, logging/' ../tests/python/threaded_raft.py >threaded_raft.py
  $ cp $threaded mine.py
  $ node=./mine.py run first-election | grep -c saves
  $ RAFTSIM_PRINTS=1 node=./mine.py run first-election >shown
  $ pick -m 2 'saves|too' <shown
  $ [ "$(pick '^hash' <shown)" = "$(run first-election | pick '^hash')" ]

## An exception is a finding, unless it is one of the network

  $ cp $threaded mine.py
  $ raises() {
  >   sed "s/^    def ask_for_vote.*/&\n        if peer == 3: raise $1/" \
  >     ../tests/python/threaded_raft.py >threaded_raft.py
  >   node=./mine.py run leader-crash --portable
  > }
  $ raises 'KeyError(peer)' | pick 'crashed'
  $ raises ConnectionError | tail -n 1

## A mistake in the class says what to write

  $ glue '/election_timeout/d'
  $ glue 's/1.5, 3.0/1500, 3000/'
  $ glue 's/def entry/def entries/'
  $ glue 's/run(Threaded)/run(Threaded())/'
  $ glue '/^raftsim.run/d'
  $ glue '1i import threaded_raft'
  $ glue 's/from threaded_raft/from nowhere/' | sed 's/This is [^ ]* /This is PYTHON. /'
  $ glue 's/Raft(self.me, /Raft(/'

## A mistake in state() or entry() says what to write

  $ glue 's/, raft.commit//'
  $ glue 's/raft.role/0/'
  $ glue 's/raft.commit/raft.commit - 1/'
  $ glue 's/raft.commit/raft.commit + 1/'
  $ glue 's/raft.vote/raft.vote and f"n{raft.vote}"/'
  $ glue 's/raft.vote/raft.vote and raft.vote - 1/'
  $ glue 's/raft.log/[[0, None]] + raft.log/'
  $ glue 's/raft.log/raft.log[20 * (raft.commit > 20):]/'
  $ glue 's/raft.term/raft.current_term/'
  $ glue 's/entry\[0\], entry\[1\]/entry[0], entry[1][::-1]/' | sed 's/for \[.*)\./.../'

## Wrong addresses and lost commands are mistakes, and not stalls

  $ glue 's/self.address(node)/("localhost", 7000 + node)/' | sed 's/[0-9]\+/N/g'
  $ glue 's/self.raft.serve()/import time; time.sleep(10**6)/' | sed 's/[0-9]\+/N/g'
  $ glue 's/self.raft.submit(command)/pass/' | sed 's/[0-9]\+/N/g'
  $ glue 's/self.raft.submit/self.raft.put/'

## An import that would be the same on all nodes is refused

  $ imports() { glue "1a import random, threading, uuid; $1"; }
  $ imports 'random.random()'
  $ imports 'uuid.uuid4()'
  $ imports 'threading.Thread().start()'
  $ imports 'open("state", "w")'

## State on the real disk is refused

  $ echo '[7, null, 0, []]' | tee raft-{1,2,3}.jsonl >/dev/null
  $ glue '' | sed 's/raft-[123]/raft-N/'

## What cannot be simulated is refused by name

  $ starts 'import grpc'
  $ starts 'import zmq' | cut -d. -f1,2
  $ starts 'import subprocess; subprocess.run("true")'
  $ starts 'import multiprocessing; multiprocessing.Process().start()' | cut -d. -f1,2
  $ starts 'import sqlite3; sqlite3.connect(":memory:"); sqlite3.connect("db")'
  $ starts 'import _socket; _socket.socket()'
  $ starts 'import io; io.FileIO("db", "w")'
  $ test -e db
  [1]
