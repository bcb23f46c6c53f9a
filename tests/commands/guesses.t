A guess gives a remark, and never a failure. node_lab.t has the guesses about the lab's fields.

  $ cp ../tests/python/threaded_raft.py .
  $ scenario '"workload": {"clients": 1, "rate": "5/s", "sessions": false}' >calm.json
  $ glue() { sed "$@" ../tests/python/threaded.py >mine.py; }
  $ run() {
  >   raftsim run "${1:-calm.json}" --details --node ./mine.py >out 2>&1; echo "exit code $?"
  >   sed -n '/^Remark/,/^$/p' out | unwrap | sed 's/ Remark:/\nRemark:/g; /^ *$/d'
  >   sed -n "s/^raftsim: --node '[^']*': //p; s/^\(FAILED.*\) (.*/\1/p" out
  > }

The template declares one guess, and makes another with a value of the run as it becomes leader.

  $ guessing() {
  >   raftsim help template | sed 's/"stays_alive": True/&, "guesses": ["<b> is a log"]/
  >     s/^        return {"role": self.role,/& "guesses": [f"a vote is enough: term {self.term}"] * (self.role == "leader"),/' >mine.py
  > }

## Every verdict names the guesses of a program, each once (all)

  $ guessing; node='python3 mine.py'
  $ raftsim run calm.json --node "$node" --junit run.xml | pick '^Remark'
  Remark: <b> is a log
  Remark: a vote is enough: term 1
  $ grep -c 'name="guess"' run.xml
  2
  $ raftsim run calm.json --node "$node" --json | pick -o '"guesses":[^]]*]'
  "guesses":["<b> is a log","a vote is enough: term 1"]
  $ raftsim explain calm.json --node "$node" | pick '^Remark'
  Remark: <b> is a log
  Remark: a vote is enough: term 1
  [1]
  $ raftsim sweep calm.json --seeds 1..2 -j 1 --node "$node" --json sweep.json 2>/dev/null | pick '^Remark'
  Remark: <b> is a log
  Remark: a vote is enough: term 1
  $ raftsim merge sweep.json --junit sweep.xml | pick '^Remark'
  Remark: <b> is a log
  Remark: a vote is enough: term 1
  $ for shard in 1 2; do
  >   raftsim test --node "$node" --runs 2 --shard $shard/2 -j 1 --json $shard.json --html page 2>/dev/null | pick '^Remark'
  > done
  Remark: <b> is a log
  Remark: a vote is enough: term 1
  Remark: <b> is a log
  Remark: a vote is enough: term 1
  [1]
  $ raftsim merge 1.json 2.json --json both.json --junit test.xml -v | pick '^Remark'
  Remark: <b> is a log
  Remark: a vote is enough: term 1
  [1]
  $ tr -d ' \n' <both.json | pick -o '"guesses":[^]]*]'
  "guesses":["<b>isalog","avoteisenough:term1"]
  $ pick -o 'Remark: .* log' <page/index.html
  Remark: &#60;b&#62; is a log
  $ cat sweep.xml test.xml | pick -o 'name="guess" value="[^"]*"'
  name="guess" value="&lt;b&gt; is a log"
  name="guess" value="a vote is enough: term 1"
  name="guess" value="&lt;b&gt; is a log"
  name="guess" value="a vote is enough: term 1"

## A role that was read from a name gets a remark (all)

  $ roles() { glue "s/return raft.role,/return ($1 or raft.role),/"; }
  $ roles 'raft.role.title() + "State"'; run
  exit code 0
  Remark: the role "CandidateState" was taken to mean candidate
  Remark: the role "FollowerState" was taken to mean follower
  Remark: the role "LeaderState" was taken to mean leader
  $ roles 'raft.role.upper()'; run
  exit code 0
  $ roles 'raft.role.title() + " { term: %d }" % raft.term'; run
  exit code 0

## A follower whose name seems to mean the leader is not accused (all)

  $ roles() { glue "s/return raft.role,/return ($1 or raft.role),/"; }
  $ roles 'raft.role == "follower" and "awaiting_leader"'; run
  exit code 2
  the role "awaiting_leader" was taken to mean leader, but a node has it without an election, in term 0. Let your file call each role "follower", "candidate" or "leader". If a leader can have term 0, add 1 to all terms.
  $ roles 'raft.role == "follower" and "leader"'; run
  exit code 2
  the role "leader" was taken to mean leader, but a node has it without an election, in term 0. Let your file call each role "follower", "candidate" or "leader". If a leader can have term 0, add 1 to all terms.

The name may appear only in an election, or only after a leader was deposed.

  $ roles 'raft.role == "follower" and raft.term > 0 and "leader_unknown"'; run
  exit code 2
  the role "leader_unknown" was taken to mean leader, but a node has it without an election, in term 1. Let your file call each role "follower", "candidate" or "leader".
  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1}, {"at": "100ms", "expire_timer": 2}]' >twice.json
  $ roles 'raft.role == "follower" and raft.term > 1 and "leader_unknown"'; run twice.json
  exit code 2
  the role "leader_unknown" was taken to mean leader, but a node has it without an election, in term 2. Let your file call each role "follower", "candidate" or "leader".

It may also appear before any node has led.

  $ scenario '"nodes": 3, "workload": {"clients": 0}, "faults": [{"at": "0s", "isolate": 1, "for": "20ms"},
  >   {"at": "1ms", "expire_timer": 1}, {"at": "30ms", "expire_timer": 1}]' >split.json
  $ run split.json | cut -d, -f1
  exit code 2
  the role "leader_unknown" was taken to mean leader

A follower that has the name of the elected leaders is still a finding.

  $ roles '(raft.role == "leader" or raft.term > 1 and self.me == 3) and "LeaderState"'; run twice.json
  exit code 1
  Remark: the role "LeaderState" was taken to mean leader
  FAILED: Election Safety was violated

## An exception that asyncio only logs gets a remark (all)

  $ echo 'async def fail(): raise KeyError(1)' >tasks.py
  $ raises() {
  >   glue -e '1a import asyncio; from tasks import fail' -e 's/^        self.raft.submit(command)/&; asyncio.run(work())/' \
  >     -e "s/^class Threaded/async def work():\n    loop = asyncio.get_running_loop(); $1; await asyncio.sleep(0.001)\n&/"
  >   run
  > }
  $ raises 'loop.create_future().set_exception(RuntimeError("it no longer leads"))'
  exit code 0
  Remark: RuntimeError in mine.py:7 in work was taken to be harmless, because asyncio only logs it: it no longer leads
  $ raises 'done = loop.create_future(); done.cancel(); loop.call_soon(lambda: done.set_result(1))'
  exit code 0
  Remark: InvalidStateError in mine.py:7 in <lambda> was taken to be harmless, because asyncio only logs it: invalid state

One that ends a task is a finding, and so is a failed assert.

  $ echo 'def check(): assert False' >>tasks.py
  $ raises 'import tasks; loop.call_soon(tasks.check)'
  exit code 3
  FAILED: the program crashed
  $ raises 'loop.create_task(fail())'
  exit code 3
  FAILED: the program crashed
  $ raises 'asyncio.gather(fail())'
  exit code 3
  FAILED: the program crashed

A saved crash is not fixed while it still happens and only gives a remark.

  $ printf 'def lose(): raise KeyError(1)\nasync def task(): lose()\n' >>tasks.py
  $ raises 'import tasks; loop.create_task(tasks.task())' >/dev/null
  $ raftsim run calm.json --node ./mine.py --failures saved >/dev/null 2>&1; raises 'import tasks; loop.call_soon(tasks.lose)' >/dev/null
  $ raftsim replay saved/*.json --node ./mine.py --search 0 2>/dev/null | unwrap | pick -o 'FIXED|UNDECIDED|The error still happens'
  UNDECIDED
  The error still happens
  [1]

The file has the error as a field. Releases up to 1.1.0 have it only within the message.

  $ for edit in 's/the program crashed: /it broke with /' '/"error":/d'; do
  >   sed "$edit" saved/*.json >edited.json
  >   raftsim replay edited.json --node ./mine.py --search 0 2>/dev/null | unwrap | pick -o 'FIXED|The error still happens'
  > done
  The error still happens
  The error still happens
  [1]

## A library may draw random numbers while it is imported, and the Raft may not (all)

  $ mkdir -p site-packages/colours; echo 'import random; random.randint(0, 9)' | tee timeouts.py >site-packages/colours/__init__.py
  $ imports() { glue "1a import sys; sys.path.append('site-packages'); $1"; run; }
  $ imports 'import colours'
  exit code 0
  Remark: colours/__init__.py draws random numbers while it is imported, which was taken to be harmless although all nodes get the same
  $ imports 'import colours, timeouts'
  exit code 2
  your Raft draws random numbers in timeouts.py while it is imported, but the imports at the top of your file run once for all nodes. Move that import into start().
  $ echo 'import timeouts' >site-packages/plugins.py; imports 'import plugins'
  exit code 2
  your Raft draws random numbers in timeouts.py while it is imported, but the imports at the top of your file run once for all nodes. Move that import into start().
  $ echo 'def append_entries(vote): pass' >site-packages/colours/raft.py; imports 'import colours'
  exit code 2
  your Raft draws random numbers in colours/__init__.py while it is imported, but the imports at the top of your file run once for all nodes. Move that import into start().
