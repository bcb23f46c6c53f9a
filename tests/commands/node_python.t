The Python kit: Rafts with threads, sockets and files. What it makes of each value of the user's
class is tested without a cluster, in tests/kits/python.

  $ threaded=../tests/python/threaded.py
  $ run() { raftsim run "$1" --node "${node:-$threaded}" "${@:2}" 2>&1; }

`glue` writes the file of the threaded Raft with the changes of sed, and runs it.

  $ cp ../tests/python/threaded_raft.py .
  $ scenario '"duration": "2s", "workload": {"clients": 3, "rate": "100/s",
  >   "timeout": "50ms", "sessions": false}' | sed 's/"duration": "1s", //' >short.json
  $ glue() {
  >   sed "$@" $threaded >mine.py
  >   node=./mine.py refused run short.json | sed -n "s/^raftsim: --node '[^']*': //p"
  > }
  $ changed() { # Python takes a file with the same size and second for unchanged
  >   sed "$@" ../tests/python/threaded_raft.py >threaded_raft.py; cp $threaded mine.py
  >   touch -d @$((++version)) threaded_raft.py
  > }
  $ finds() { DEFECT=$1 run "test/$2" --portable "${@:3}" | pick '^FAILED'; }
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
  >     unnamed | awk '!seen[$0]++' | unwrap
  > }
  $ all='machine clocks busy_loops chance threads tcp udp full_buffers closing epoll imports
  >   addresses http asyncio'

## The standard library works, repeats, and leaves real files alone (all)

  $ checks python3 $all
  files holds machine holds clocks holds busy_loops holds chance holds threads holds tcp holds udp holds full_buffers holds closing holds epoll holds imports holds addresses holds http holds asyncio holds recovery holds AS EXPECTED
  $ cat real; ls
  kept
  bad.json
  real
  short.json
  threaded_raft.py

## So does that of the newest Python (all)

  $ python=$(for version in 3.{30..12}; do
  >   PYENV_VERSION=$version python$version -c 'import sys; print(sys.executable)' 2>/dev/null && break
  > done) || exit 80
  $ checks "$python" $all
  files holds machine holds clocks holds busy_loops holds chance holds threads holds tcp holds udp holds full_buffers holds closing holds epoll holds imports holds addresses holds http holds asyncio holds recovery holds AS EXPECTED

## Flask, requests and RPyC work (all)

  $ python=$(python_with 'flask, requests, rpyc') || exit 80
  $ checks "$python" flask rpyc
  files holds flask holds rpyc holds recovery holds AS EXPECTED

## aiohttp, FastAPI and httpx work (all)

  $ python=$(python_with 'aiohttp, fastapi, httpx, uvicorn') || exit 80
  $ checks "$python" aiohttp fastapi
  files holds aiohttp holds fastapi holds recovery holds AS EXPECTED

## A correct Raft survives crashes and the loss of what it has not synced (all)

  $ run test/unsynced --portable --rules | tail -n 1
  AS EXPECTED (--node ../tests/python/threaded.py)

## A missing fsync and a race are found (all)

  $ finds no_fsync unsynced
  FAILED: Committed on a Quorum was violated (--node *threaded.py) (glob)
  [1]
  $ coups=$(for n in {0..15}; do echo "{\"at\": \"$((60 * n))ms\", \"expire_timer\": $((n % 3 + 1))}"; done)
  $ scenario '"workload": {"clients": 6, "sessions": false, "timeout": "50ms"},
  >   "faults": ['"$(paste -sd, <<<"$coups")]" >coups.json
  $ DEFECT=race run coups.json --seeds 1..3 -q | pick -o '[A-Z][A-Za-z -]* was violated' | uniq
  Log Matching was violated
  [1]

## A thread that dies of a refusal, and a read that takes a part for the whole, are found (all)

A follower is killed for a while, and falls behind.

  $ scenario '"nodes": 2, "workload": {"clients": 2, "sessions": false}, "faults": [
  >   {"at": "0s", "expire_timer": 1}, {"at": "50ms", "crash": 2, "for": "300ms"}],
  >   "expect": {"progress_within": "1s"}' >killed.json
  $ run killed.json | tail -n 1
  AS EXPECTED (--node ../tests/python/threaded.py)
  $ DEFECT=never_refused run killed.json | pick '^FAILED'
  FAILED: Progress was violated (--node ../tests/python/threaded.py)
  [1]
  $ why() { raftsim explain killed.json --seed 1 --node $threaded | unwrap; }
  $ DEFECT=never_refused why | pick -o 'a thread or task ended with [A-Za-z]* in [a-z_.]*'
  a thread or task ended with ConnectionRefusedError in threaded_raft.py
  $ DEFECT=never_refused run killed.json --trace - | pick -o '1 warns: a thread'
  1 warns: a thread
  [1]
  $ sed 's/^    election_timeout.*/&\n    segment_size = 1/' $threaded >bytes.py
  $ DEFECT=whole_message node=./bytes.py run killed.json | pick -o 'crashed: JSON[A-Za-z]*' | uniq
  crashed: JSONDecodeError
  [3]

## A crash is not blamed for a vote that the Raft clears when it starts (all)

  $ changed 's/^        self.role, self.commit = .*/&; self.vote = None/'
  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "50ms", "crash": 1, "for": "10ms"}]' >restart.json
  $ raftsim explain restart.json --node ./mine.py | unwrap | pick -o '; [a-z ]* its vote for 1 in term 1[a-z, ]*writes|No [a-z ]*rule, but'
  ; it does not recover its vote for 1 in term 1, although the crash lost none of its writes
  No step was seen to break a rule, but

## A lost vote is followed through a temporary file of any name (all)

  $ changed 's/^        self.file.write(json.dumps(.term, vote.*/        with open("part", "w") as part:\
  >             print(json.dumps([term, None, 0, self.log]), file=part, flush=True)  # here\
  >         os.replace("part", self.file.name)/'
  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "50ms", "crash": 1, "for": "10ms"}]' >restart.json
  $ raftsim explain restart.json --node ./mine.py | grep -A7 'It then writes' | pick -o 'to part.*|>.*# here' | sed 's/>.*#/> #/'
  > # here
  to part, which becomes raft-1.jsonl:

## A thread keeps catching only what it does catch (all)

It is no sign of a defect if a timer is cancelled, or if an exception leaves a `with`.

  $ cat >catches <<'END'
  >     def count_vote(self, voter):
  >         import asyncio
  >         async def timer():
  >             try:
  >                 await asyncio.sleep(9)
  >             except asyncio.CancelledError:
  >                 pass
  >         async def reset():
  >             task = asyncio.create_task(timer())
  >             await asyncio.sleep(0)
  >             task.cancel()
  >         asyncio.run(reset())
  >         threading.Thread(target=self.leave).start()
  >         try:
  >             {}[voter]
  >         except KeyError:
  >             pass
  >     def leave(self):
  >         with self.lock:
  >             raise PermissionError
  > END
  $ changed '$r catches'
  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "1s"}' >quiet.json
  $ raftsim explain quiet.json --node ./mine.py 2>&1 | unwrap | pick -o 'keeps catching [A-Za-z]*'
  keeps catching KeyError

## A rule is checked without the messages (all)

  $ changed 's/if reply\["ok"\] and self.term ==/if self.term ==/'
  $ raftsim explain test/elections --seed 1 --set host.preempts=false --node ./mine.py --json | pick -o '"rule":"[a-z_]*"' | uniq
  "rule":"majority_elects"

## The time of day does not go back at a restart, though a start skips its sleeps

  $ changed 's/^        self.me, self.addresses = .*/&\
  >         open("stamps", "a").write(f"{time.time()} "); time.sleep(30)\
  >         open("stamps", "a").write(f"{time.time()} ")\
  >         stamps = open("stamps").read().split(); print(len(stamps), stamps == sorted(stamps))/'
  $ scenario '"nodes": 1, "workload": {"clients": 0},
  >   "faults": [{"at": "500ms", "crash": 1, "for": "1ms"}]' >again.json
  $ RAFTSIM_PRINTS=1 node=./mine.py run again.json | pick -o '[0-9] (True|False)$'
  2 True
  4 True

## Other planted defects are found, and the Raft without them passes (all)

  $ finds figure_8 figure-8
  FAILED: Leader Completeness was violated (--node ../tests/python/threaded.py)
  [1]
  $ finds forgotten_vote crashes
  FAILED: Durable before Acknowledged was violated (--node ...ython/threaded.py)
  [1]
  $ finds even_majority elections --set host.preempts=false --seed 2
  FAILED: Election Safety was violated (--node ../tests/python/threaded.py)
  [1]
  $ raftsim run test/figure-8 test/crashes --node $threaded --portable --rules 2>&1 | tail -n 1
  2 of 2 scenarios as expected (--node ../tests/python/threaded.py)

## PySyncObj forgets its term (all)

  $ python_with pysyncobj >/dev/null || exit 80
  $ node=pysyncobj run pysyncobj/term-forgotten | tail -n 1
  AS EXPECTED: Durable before Acknowledged was violated (--node pysyncobj)

## What else was found in PySyncObj (all)

  $ python_with pysyncobj >/dev/null || exit 80
  $ node=pysyncobj run pysyncobj/commit-goes-back | tail -n 1
  AS EXPECTED: Monotonic Commit Index was violated (--node pysyncobj)
  $ node=pysyncobj run pysyncobj/search-starts-again | tail -n 1
  AS EXPECTED: Progress was violated (--node pysyncobj)
  $ node=pysyncobj run pysyncobj/large-command 2>&1 | pick -o 'crashed: IndexError in journal.py' | uniq
  crashed: IndexError in journal.py
  [3]
  $ node=pysyncobj run pysyncobj/old-term-counted | unwrap | pick -o 'breaks the rule [a-z_]*' | uniq
  breaks the rule own_term_commits
  [1]

## A defect is named as what it is, and not as a mistake in the user's file (all)

A candidate gives its vote to another. The module logging holds a lock during each fork.

  $ check() { node=./mine.py run "$1" --json | members check | sed -n 1p; }
  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "20ms", "expire_timer": [1, 2]}]' >race.json
  $ changed 's/^import json/import json, logging/; s/self.vote not in (None, /&self.me, /'
  $ check race.json
  "check":"one_vote_per_term.second_vote_in_term"
  [1]

A follower drops all of its log, which is no snapshot.

  $ changed 's/^    def on_append.*/&\n        if self.commit == len(self.log) > 5: self.log.clear()/'
  $ check short.json
  "check":"committed_on_quorum.committed_entry_dropped"
  [1]

A node drops the start of its log. That looks like a snapshot, so the advice names both causes.

  $ changed 's/^    def on_append.*/&\n        if self.commit == len(self.log) > 5: del self.log[:3]/'
  $ node=./mine.py run short.json | unwrap | pick -o 'If your Raft takes no.*'
  If your Raft takes no snapshots, it has a defect: it drops committed entries.
  [2]

A follower ignores the errors of its disk. It does not stop by itself: it is taken down when the fault ends.

  $ changed 's/^    def save(self, term.*/    def save(self, *state):\n        try: self.write(*state)\n        except OSError: pass\n&/; s/save(self, term/write(self, term/'
  $ scenario '"workload": {"clients": 1, "sessions": false}, "faults": [{"at": "0s", "crash": 2},
  >   {"at": "0s", "expire_timer": 1}, {"at": "0s", "disk": {"nodes": 3, "full": true}, "for": "100ms"}]' >full.json
  $ raftsim explain full.json --node ./mine.py 2>&1 | unwrap | pick -o '[a-z ]*after a failed write'
  goes down after a failed write

A follower stores its log, but not its term.

  $ scenario '"workload": {"clients": 1, "sessions": false}, "faults": [
  >   {"at": "0s", "crash": 3, "for": "500ms"}, {"at": "900ms", "crash": 3, "for": "1ms"}]' >crash.json
  $ changed 's/json.dumps(\[term, vote/json.dumps([0, None/'
  $ check crash.json
  "check":"durable_before_acknowledged.term_forgotten"
  [1]

A new log may begin with an entry of term 1, as after a bootstrap. That excuses no lost term.

  $ first='s/^        self.log = self.storage.log$/&\n        if not self.log:\n            self.log.append([1, None])\n            self.storage.save(0, None, 0, self.log)/'
  $ changed "$first"; node=./mine.py run crash.json | pick -o '^AS EXPECTED'
  AS EXPECTED
  $ changed "$first; s/json.dumps(\[term, vote/json.dumps([0, None/"; check crash.json
  "check":"durable_before_acknowledged.term_forgotten"
  [1]

## A vote that is carried into a later term does not hide the votes before it (all)

  $ changed 's/^ *reply = {"term.*/&; self.term += self.me == 2/'
  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never"}, "faults": [
  >   {"at": "0s", "crash": 3}, {"at": "0s", "expire_timer": 1}]' | sed 's/"1s"/"50ms"/' >once.json
  $ node=./mine.py run once.json --details | pick -o '[0-9]* elected|^AS EXPECTED|^FAILED.*'
  1 elected
  AS EXPECTED

## Calls that time out long before an election are no stall (all)

An answer takes 0.4 s by the Raft's clock. The network is faster after the duration.

  $ changed 's/^CALL_TIMEOUT = .*/CALL_TIMEOUT = 0.2/'
  $ scenario '"network": {"delay": "20ms"}, "workload": {"clients": 0},
  >   "expect": {"progress_within": "2s"}' >slow.json
  $ node=./mine.py run slow.json --details | pick '^availability|AS EXPECTED|FAILED'
  availability 1 s without a leader
  AS EXPECTED (--node ./mine.py)

## The repetitions of clients do not bury a slow leader (all)

It takes one command at a time, and the others wait in a queue.

  $ scenario '"nodes": 1, "workload": {"clients": 4, "timeout": "50ms", "sessions": false},
  >   "expect": {"progress_within": "10s"}' | sed 's/"1s"/"4s"/' >busy.json
  $ changed 's/^import json/import json, concurrent.futures as futures/
  >   s/^    def submit.*/    def submit(self, command, one=futures.ThreadPoolExecutor(1)):\
  >         one.submit(time.sleep, 1.5).result()/'
  $ node=./mine.py run busy.json --details | pick '^backlog|AS EXPECTED|FAILED'
  AS EXPECTED (--node ./mine.py)

It logs them at once, and commits one at a time.

  $ changed 's/^        self.advance_commit()//; s/^    def serve.*/&\
  >         threading.Thread(target=self.creep).start()/
  >   $a\    def creep(self):\
  >         while not time.sleep(1.5): self.commit = min(self.commit + 1, len(self.log))'
  $ node=./mine.py run busy.json --details | pick '^backlog|AS EXPECTED|FAILED'
  AS EXPECTED (--node ./mine.py)

## One worker makes all runs, and imports libraries once (all)

  $ changed 's/^import json/import json, http.server/'
  $ sed -i '/^from threaded_raft/d; s/^    def start(self):/&\
  >         assert "http.server" in __import__("sys").modules\
  >         from threaded_raft import Raft/' mine.py
  $ echo 'echo >>starts; exec python3 mine.py' >counted
  $ scenario '"workload": {"clients": 0}' >idle.json
  $ cp idle.json too.json
  $ raftsim sweep idle.json too.json --seeds 1..2 --node 'sh counted' -j 1 -q | tail -n 1
  PASSED: 4 runs (--node 'sh counted')
  $ wc -l <starts
  2

## The kit is compiled once, also if Python is to write no bytecode beside sources (all)

  $ unset PYTHONPYCACHEPREFIX; cp $threaded mine.py; scenario '"workload": {"clients": 0}' >idle.json
  $ XDG_CACHE_HOME=$PWD/cache PYTHONDONTWRITEBYTECODE=1 node=./mine.py run idle.json | pick -o '^AS EXPECTED'
  AS EXPECTED
  $ find . -name 'scheduler.*.pyc' -o -name 'threaded_raft.*.pyc' | pick -o '^./[^/]*|[a-z_]*\.cpython'
  ./cache
  scheduler.cpython

## A failure is saved, replayed, explained and shown (all)

  $ export DEFECT=forgotten_vote
  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "20ms", "crash": 3}, {"at": "50ms", "crash": [1, 2], "for": "1ms"}]' >vote.json
  $ run vote.json --failures kept | pick '^FAILED' | unnamed
  FAILED: Durable before Acknowledged was violated
  [1]
  $ raftsim replay kept/*.json --node $threaded 2>&1 | tail -n 2
  STILL FAILING in the same way (--node ../tests/python/threaded.py)
    The run is identical to the recorded one, byte for byte.
  [1]
  $ raftsim explain kept/*.json --node $threaded | unwrap | pick -o 'Node . restarted with[^.]*'
  Node 1 restarted without its vote time, s step node [ 0
  Node 1 restarted with term 1 and no vote, but it had given its vote in that term to node 1
  $ [ -n "$(left_out view)" ] || { raftsim view kept/*.json --node $threaded -o page.html &>/dev/null; test -s page.html; }

## What a Raft prints is hidden, and changes no run (all)

  $ changed 's/^    def save(self, kept=None):/&\n        print("saves"); logging.error("too")/
  >   s/^import json/import json, logging/'
  $ node=./mine.py run first-election | grep -c saves
  0
  [1]
  $ RAFTSIM_PRINTS=1 node=./mine.py run first-election >shown
  $ pick -m 2 'saves|too' <shown | sed 's/\.[0-9]*]/]/'
  [3 1] saves
  [3 1] ERROR:root:too
  $ [ "$(pick '^hash' <shown)" = "$(run first-election | pick '^hash')" ]

## An exception is a finding, unless it is one of the network (all)

  $ raises() {
  >   changed "s/^    def ask_for_vote.*/&\n        if peer == 1: raise $1/"
  >   node=./mine.py run first-election --portable
  > }
  $ raises 'KeyError(peer)' | unwrap | pick -o 'the program crashed: [^ ]* in [a-z_.]*'
  the program crashed: KeyError in threaded_raft.py
  [3]
  $ raises ConnectionError | tail -n 1
  AS EXPECTED; 2 expectations not checked (--node ./mine.py)

It is also named if the Raft catches it and ends its process.

  $ changed 's/^    def campaign.*/&\n        try: 1 \/ 0\n        except Exception: os._exit(1)/'
  $ node=./mine.py run first-election | unwrap | pick -o 'crashed: [^ ]* in [a-z_.]*' | uniq
  crashed: ZeroDivisionError in threaded_raft.py
  [3]

Its text does not tell causes apart.

  $ changed 's/^    def campaign.*/&\n        raise ValueError(random.choice("abcdefgh") * 9)/'
  $ raftsim test --node mine.py --runs 3 -j 1 -qv --no-shrink |
  >   pick -o '^\[.* in threaded_raft|^FAILED[^;]*'
  [1] BROKEN: contract.program_crashed: ValueError in threaded_raft
  FAILED: 1 cause in 3 runs
  [3]

## A failure of the kit in a thread ends the process, and does not leave it waiting (all)

  $ changed 's/^    def campaign.*/&\n        os.close(2); raise ConnectionError/'
  $ RAFTSIM_PRINTS=1 node=./mine.py run first-election | unwrap | pick -o 'ended with exit code 1' | uniq
  ended with exit code 1
  [3]

## A mistake in the class says what to write (all)

  $ glue 's/1.5, 3.0/1500, 3000/'
  Threaded.election_timeout is (1500, 3000). Set it to the shortest and the longest election timeout of your Raft, in seconds, as in 'election_timeout = 0.15, 0.3'.
  $ glue '/^raftsim.run/d'
  mine.py has ended. Its last line must be 'raftsim.run(MyNode)', with the name of your class.
  $ glue '1i import threaded_raft'
  threaded_raft was imported before raftsim. Make 'import raftsim' the first import of your file.
  $ glue 's/from threaded_raft/from nowhere/' | sed 's/This is [^ ]* /This is PYTHON. /'
  mine.py raised ModuleNotFoundError in mine.py:2 in <module>: No module named 'nowhere'. This is PYTHON. Add the module's folder to sys.path, or name another interpreter: --node '/path/to/python3 FILE'.
  $ glue '1a eval("1 +")' | pick -o 'If the code needs a newer one'
  If the code needs a newer one
  $ PYTHONHASHSEED=random glue ''
  the order of sets would differ from run to run. Leave PYTHONHASHSEED unset, and run Python without -E and -I.
  $ glue 's/Raft(self.me, /Raft(/'
  start() raised TypeError in mine.py:9 in start: Raft.__init__() missing 1 required positional argument: 'addresses'

## A mistake in state() or entry() says what to write (all)

  $ glue 's/raft.vote/raft.vote and raft.vote - 1/'
  node 3 campaigns, and its vote in state() is 2. raftsim numbers nodes from 1. Define node_id(self, node) to return what your Raft calls them, such as node - 1.
  $ glue 's/raft.term/raft.current_term/'
  state() raised AttributeError in mine.py:14 in state: 'Raft' object has no attribute 'current_term'. It is called as soon as start() blocks. If a constructor never returns, get its object with self.find('ClassName').

## A value that was right at first and goes wrong later is a finding (all)

`later` makes a follower do something when a request arrives and a condition holds.

  $ later() {
  >   changed "s/^    def on_append.*/&\n        if $1: $2; return False/"
  >   node=./mine.py run short.json "${@:3}" | unwrap |
  >     pick -o '(invalid state:|^raftsim).*' | sed -n '1s/ The run ended in step .*//; 1s/ from [0-9][0-9]* / from N /; 1p'
  > }
  $ later 'not self.log' 'self.commit = -1' --failures kept
  invalid state: its commit index went from N to -1
  [3]
  $ raftsim replay kept/*.json --node ./mine.py | pick STILL
  STILL FAILING in the same way (--node ./mine.py)
  [3]
  $ sed 's/raft.log/raft.log[0:]/' $threaded >slices.py
  $ threaded=slices.py later 'self.commit > 2' 'self.log = None' | cut -d: -f1,2
  invalid state: state() raised TypeError in mine.py
  [3]

## A Raft that fails to start only as node 2 has a defect (all)

  $ changed 's/^    def serve.*/&\n        assert self.me != 2/'
  $ node=./mine.py run short.json | pick -o 'node 2: the program crashed: [A-Za-z]*' | uniq
  node 2: the program crashed: AssertionError
  [3]
  $ changed 's/^    def serve.*/&\n        [0, 1, 2][self.me]/'; glue '' | cut -d' ' -f1-3
  start() raised IndexError

## Wrong addresses and lost commands are mistakes, and not stalls (all)

  $ glue 's/self.address(node)/("localhost", 7000 + node)/' | sed 's/[0-9]\+/N/g'
  node N reaches no other node: it has tried N.N.N.N:N, N.N.N.N:N, but address(N) is ('N.N.N.N', N). Define address(self, node) to return the host and port of each node.
  $ glue 's/self.raft.serve()/self.raft.watch_leader()/' | sed 's/[0-9]\+/N/g'
  node N listens on no port, but address(N) is ('N.N.N.N', N). start() must start the server. Define address(self, node) to return the host and port of each node.
  $ glue 's/self.raft.submit/self.raft.put/'
  each call of propose() raised AttributeError in mine.py:20 in propose: 'Raft' object has no attribute 'put'

## An import that would be the same on all nodes is refused (all)

  $ imports() { glue "1a import random, threading, uuid; $1"; }
  $ imports 'random.random()'
  your Raft draws random numbers while it is imported, but the imports at the top of your file run once for all nodes. Move that import into start().
  $ imports 'uuid.uuid4()'
  your Raft draws random numbers while it is imported in mine.py:2 in <module>, but the imports at the top of your file run once for all nodes. Move that import into start().
  $ imports 'threading.Thread().start()'
  your Raft starts a thread while it is imported in mine.py:2 in <module>, but the imports at the top of your file run once for all nodes. Move that import into start().
  $ imports 'open("state", "w")'
  your Raft writes state while it is imported in mine.py:2 in <module>, but the imports at the top of your file run once for all nodes. Move that import into start().

## What cannot be simulated is refused by name (all)

  $ starts 'import zmq; zmq.Context()'
  ZeroMQ cannot be simulated; it is used in mine.py:9 in start. In your file, replace the functions that send and receive by ones that use socket or xmlrpc.
  $ starts 'import subprocess; subprocess.run("true")'
  A child process cannot be simulated; it is used in mine.py:9 in start. Start one node in start(), and not a launcher. If the node itself uses multiprocessing, write 'multiprocessing.Process = threading.Thread' and 'multiprocessing.Queue = queue.Queue' before you import it.
  $ starts 'import os; os.system("clear")\n        os.system("true")' | cut -d. -f1,2
  A child process cannot be simulated; it is used in mine.py:10 in start
  $ starts 'import multiprocessing; multiprocessing.Process().start()' | cut -d. -f1,2
  A child process cannot be simulated; it is used in mine.py:9 in start
  $ starts 'import socket as s; s.socket(s.AF_UNIX).bind("here")'
  sockets of AF_UNIX are not simulated in mine.py:9 in start. Configure your Raft for TCP or UDP.
  $ starts 'import socket as s; s.socket(type=s.SOCK_RAW)' | cut -d' ' -f1-6
  sockets of SOCK_RAW are not simulated
  $ starts 'import socket as s; s.socket().recv(1, s.MSG_OOB)' | cut -d' ' -f1-6
  the flag MSG_OOB is not simulated
  $ starts 'import os; os.eventfd(0)' | cut -d';' -f1
  os.eventfd() cannot be simulated
  $ starts 'import socket; udp = socket.socket(type=2)\n        while 1: udp.sendto(b"", ("", 7))'
  a loop in mine.py:10 in start has sent 10,000 datagrams without waiting. Let it sleep. If it should already, look for an exception that it catches after the send.
  $ starts 'import _socket; _socket.socket()'
  A real socket, as for TLS, cannot be simulated; it is used in mine.py:9 in start. Turn TLS off, and use the module socket.

## A thread that never blocks is shown with its stack (all)

  $ loop='import itertools, threading\n        def spin():\n            for _ in itertools.count(): pass'
  $ sed "s/^    def start(self):/&\n        $loop\n        threading.Thread(target=spin).start()/" $threaded >mine.py
  $ RAFTSIM_STEP_SECONDS=3 node=./mine.py refused run short.json | pick -o 'has a thread .* without blocking|mine.py:.*, in .*'
  mine.py:11, in Threaded.start.<locals>.spin
  has a thread that has run for 3 s (RAFTSIM_STEP_SECONDS) without blocking

## The cost of a run counts its starts, and names a thread that polls (all)

  $ raftsim help example-node >my_node.py
  $ raftsim help example | sed 's/time.sleep(left_s.*/time.sleep(HEARTBEAT_S if self.role == "leader" else 0.01)/' >my_raft.py
  $ raftsim run first-election --portable --node my_node.py --json --identify >out
  $ pick -o "\"polls_at\":\"my_raft.py:$(grep -n 'else 0.01' my_raft.py | cut -d: -f1)\"" <out | tr -d 0-9
  "polls_at":"my_raft.py:"
  $ pick -o '"(starts|polls)":\{"steps":[1-9]' <out | tr -d 0-9
  "starts":{"steps":
  "polls":{"steps":
  $ raftsim run first-election --portable --node my_node.py --json | grep -c '"cost"'
  0
  [1]
