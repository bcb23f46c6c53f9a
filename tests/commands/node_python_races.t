The marks of the Python kit: which lines have run, and threads that are held up without a lock.
The places at which a thread may be held are tested in tests/kits/python.

  $ cp ../tests/python/{racing,threaded}_raft.py .
  $ sed 's/threaded_raft import/racing_raft import Racing as/' ../tests/python/threaded.py >racing.py
  $ scenario '"host": {"preempts": true}, "workload": {"clients": 0}, "network": {"delay": "2ms"},
  >   "raft": {"pre_vote": false, "check_quorum": false}, "expect": {"progress_within": "5s"},
  >   "nemeses": [{"every": "120ms", "expire_timer": [1, 2]}], "nodes": 5' >rivals.json
  $ scenario '"host": {"preempts": true}, "expect": {"progress_within": "5s"},
  >   "workload": {"clients": 2, "rate": "50/s", "timeout": "100ms", "sessions": false}' >busy.json
  $ racing() { raftsim "$1" "$2.json" --node ./racing.py "${@:3}" 2>&1; }
  $ files() { pick -o '"file":"[^"]*"' | sed 's,".*[/"]\(.*\)",\1,' | unwrap; }

## A vote without the lock is found, and the explanation says where the thread was held (all)

  $ DEFECT=unlocked_vote racing explain rivals --seed 3 | pick -A1 '^In step.*votes|raftsim held'
  In step 84, node 4 votes for 2:
  threaded_raft.py:153, in Raft.on_vote
  --
  Before that, raftsim held a thread up here, as a busy machine can:
  threaded_raft.py:96, in Raft.term_at

## A late thread is found, but only with the key (all)

  $ DEFECT=late_thread racing explain busy | pick -A1 'sets its commit|raftsim held'
  In step 105, node 1 sets its commit index to 1:
  racing_raft.py:49, in Racing.learn
  --
  Before that, raftsim held a thread up here, as a busy machine can:
  racing_raft.py:49, in Racing.learn
  $ DEFECT=late_thread racing run busy --set host.preempts=false | tail -n 1 | unnamed
  AS EXPECTED

## The correct Raft passes and repeats, also if the kit does not see its lock (all)

  $ racing run rivals --seed 3 --double-check 1 --trace trace | tail -n 1 | unnamed
  AS EXPECTED
  $ pick -o 'a thread is held up' <trace | uniq
  a thread is held up
  $ DEFECT=hidden_lock racing run rivals --seed 3 | tail -n 1 | unnamed
  AS EXPECTED

## No thread is held once progress is required

  $ racing run busy --set duration=300ms --trace trace >/dev/null
  $ sed -n 's/^\[ *\([0-9.]*\)\].*held up.*/\1/p' trace | awk 'END { print (NR > 0), ($1 <= 0.3) }'
  1 1

## A defect behind a threshold passes, and is shown as code that no run reached (all)

  $ DEFECT=long_log raftsim test --node ./racing.py --runs 1 -j 1 --html page --lcov out.info &>/dev/null
  [1]
  $ sed 's/<div class="unreached">/never /; s/<[^>]*>/ /g' page/index.html | pick -B1 'log.pop'
  52 if DEFECT == &#34;long_log&#34; and len(self.log) &#62;= MAX_LOG:
  never 53 self.log.pop()
  $ pick '^SF' <out.info
  SF:racing_raft.py
  SF:threaded_raft.py

## An installed Raft counts, and other packages and the user's class do not (all)

  $ mkdir -p site-packages/{raft,other}; mv racing_raft.py threaded_raft.py site-packages/raft
  $ echo 'def append_entries(): return "vote"' >site-packages/raft/messages.py
  $ sed -i 's/from threaded_raft/from .threaded_raft/' site-packages/raft/racing_raft.py
  $ echo 'def f(): return 1' >site-packages/other/__init__.py
  $ sed -i 's/^from racing_raft/import other\nfrom raft.racing_raft/' racing.py
  $ export PYTHONPATH=$PWD/site-packages XDG_CACHE_HOME=$PWD/cache PYTHONDONTWRITEBYTECODE=1
  $ raftsim run rivals.json --node ./racing.py --json --lines | tee first | files
  racing_raft.py threaded_raft.py
  $ find . -name 'racing_raft*raftsim*' | cut -d/ -f2
  cache
  $ racing run rivals --json --lines | pick -o '"hash":"[^"]*"|"lines".*}]' | cmp - <(pick -o '"hash":"[^"]*"|"lines".*}]' <first)

## A Raft in the user's file counts, and so does the step in which a Raft crashes (all)

  $ ran() { # prints the last line with code, and those with `raise` that have run
  >   raftsim run busy.json --node "./$1" --json --lines 2>/dev/null | python3 -c 'import json, sys
  > file = json.load(sys.stdin)["lines"][-1]; text = ["", *map(str.strip, open(file["file"]))]
  > print(text[file["code"][-1]], [text[n] for n in file["ran"] if "raise" in text[n]])'
  > }
  $ { echo import raftsim; cat threaded_raft.py; sed 1,2d ../tests/python/threaded.py; } >whole.py
  $ ran whole.py
  file.flush() []
  $ sed -i 's/^    def campaign(self):/&\n        raise KeyError/' threaded_raft.py; ran racing.py
  file.flush() ['raise KeyError']
  [3]
