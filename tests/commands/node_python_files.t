The files of the Python kit: their calls, the real files below them, and storages of a Raft.

  $ export PYTHONPATH=$(cd ../tests/python && pwd) PYTHONDONTWRITEBYTECODE=1

`lives` runs code in a node that is not a Raft: its first argument in the first life, and its
second one after each crash. `$early` runs before the lives, `$setup` in the first start, and
`$observes` in state().

  $ cat >.node.py <<'END'
  > import raftsim
  > import mmap, os, shelve, shutil, socket, sqlite3, struct, time
  > from pathlib import Path
  > exec(os.environ["early"])
  > class Lives(raftsim.Node):
  >     election_timeout = 0.15, 0.3
  >     def start(self):
  >         exec(os.environ["setup"] if self.first_start else "")
  >         self.listener = socket.create_server(self.address(self.me))
  >         time.sleep(0.001)
  >         exec(os.environ["first" if self.first_start else "later"], globals())
  >     def state(self):
  >         exec(os.environ["observes"], globals())
  >         return "follower", 0, None, [], 0
  >     entry = propose = print
  > raftsim.run(Lives)
  > END
  $ cat >.once.json <<'END'
  > {"description": "x", "nodes": 1, "duration": "3s", "workload": {"clients": 0},
  >  "faults": [{"at": "2s", "crash": 1, "for": "1ms"}], "expect": {"progress_within": "never"}}
  > END
  $ cat >.often.json <<'END'
  > {"description": "x", "nodes": 1, "duration": "500ms", "workload": {"clients": 0},
  >  "nemeses": [{"crash": 1, "every": {"uniform": ["5ms", "50ms"]}, "for": "1ms"}],
  >  "expect": {"progress_within": "never"}}
  > END
  $ whole() {
  >   first=$1 later=$2 early=$early setup=$setup observes=$observes RAFTSIM_PRINTS=1 \
  >     raftsim run "${plan:-.once.json}" --node "${python:-python3} .node.py" "${@:3}" 2>&1
  > }
  $ lives() {
  >   whole "$@" | sed -n "s/^\[1 [0-9.]*\] //p; s/^raftsim: --node '[^']*': //p; /^FAILED\|^BROKEN/p" || true
  > }
  $ checks() { lives 'import file_checks; file_checks.main(); import file_functions' '' | unwrap; }

`verdict` runs a scenario with a storage of tests/python/storages.py in the Raft with threads.

  $ sed 's/^from threaded_raft.*/&\nimport os, storages, threaded_raft\
  > threaded_raft.Storage = getattr(storages, os.environ["STORAGE"])/' ../tests/python/threaded.py >.stored.py
  $ cat >.power.json <<'END'
  > {"description": "x", "nodes": 3, "duration": "1s", "expect": {"progress_within": "20s"},
  >  "workload": {"clients": 1, "rate": "20/s", "timeout": "150ms", "sessions": false},
  >  "disk": {"loses_unsynced": true, "unfinished_writes": "any order"},
  >  "nemeses": [{"when": {"writing": "any"}, "odds": "15%", "crash": "it", "for": "1ms"}]}
  > END
  $ verdict() {
  >   for seed in ${seeds:-1 2 3}; do
  >     STORAGE=$1 raftsim run "$2" --portable --seed $seed --node 'python3 .stored.py' >.out 2>&1 ||
  >       { echo "$1: $(sed -n 's/^FAILED: \(.*\) (--node.*/\1/p' .out)" | sed 's/: .* was violated/: a property was violated/'; return; }
  >   done
  >   echo "$1 passes"
  > }

## Files, maps and databases behave as on Linux, and each function is translated or refused (all)

  $ checks
  descriptors holds names holds streams holds locks holds maps holds sqlite_locks holds sqlite_threads holds sqlite_files holds walk holds
  $ ls
  $ python3 -m file_checks | wc -l
  8

## So they do in Python 3.13, where a shelf survives a kill (all)

  $ python=$(PYENV_VERSION=3.13 python3.13 -c 'import sys; print(sys.executable)' 2>/dev/null) || exit 80
  $ checks
  descriptors holds names holds streams holds locks holds maps holds sqlite_locks holds sqlite_threads holds sqlite_files holds walk holds
  $ lives 'shelf = shelve.open("shelf")
  > for size in range(50): shelf["log"] = [0] * size' 'print(len(shelve.open("shelf")["log"]))'
  49

## Real files are read and never change, and those that were removed stay so

  $ mkdir -p old/deep empty; echo 1 | tee config old/deep/one moved replaced >/dev/null
  $ show='print(*sorted(f"{p}:{p.is_file() and p.read_text().strip()}" for p in Path().glob("[a-z]*")))'
  $ early='os.makedirs("early", exist_ok=True)' lives '
  > os.fchmod(os.open("config", os.O_RDONLY), 0); os.utime("config", (0, 0))
  > shutil.rmtree("old"); os.rename("moved", "empty/moved"); os.rename("empty/moved", "new")
  > Path("replaced").write_text("2"); os.remove("replaced"); os.rmdir("empty")
  > Path("missing/file").touch(); os.rename("missing/file", "other/file")
  > '"$show" "$show"
  config:1 early:False missing:False new:1 other:False
  config:1 early:False missing:False new:1 other:False
  $ find * -newermt 2000-01-01 -perm -u+r | sort | unwrap
  config empty moved old old/deep old/deep/one replaced

## What start() sets up survives a power failure, even at that moment (all)

  $ touch stale
  $ setup='os.remove("stale"); os.mkdir("etc"); Path("etc/config").write_text("kept")'
  $ for at in 0s 1s; do
  >   lives 'Path("log").touch()' 'print(Path("etc/config").read_text(), *Path().glob("[a-z]*"))' \
  >     --set disk.loses_unsynced=true --set disk.unfinished_writes=lost --set faults.0.at=$at \
  >     --seeds 5..6 -q
  > done | uniq -c
        4 kept etc

## A run is alike in any real folder (all)

  $ code='db = sqlite3.connect(os.path.abspath("data/db")); db.execute("create table t (x)")
  > Path("log").resolve().write_text(str(os.stat(".").st_ino)); os.path.exists("../none")'
  $ mkdir -p deeper/data; cp .node.py .once.json deeper; touch deeper/log
  $ (whole "$code" ''; cd deeper; whole "$code" '') | pick '^hash' | uniq -c | awk '{print $1}'
  2

## What is not translated is refused by name (all)

  $ lives 'os.symlink("a", "b")' ''
  os.symlink() cannot be simulated; it is used in .node.py:11 in start. In start(), replace it by os.link() or shutil.copy().
  $ lives 'import _io; _io._RawIOBase.__subclasses__()[0]("file", "w")' '' | cut -d';' -f1
  The original open(), which would change a real file, cannot be simulated
  $ lives 'import _sqlite3; _sqlite3.connect("file")' '' | cut -d';' -f1
  The original sqlite3.connect(), which would change a real file, cannot be simulated
  $ early='os.path.exists("state")' lives 'open("state", "w")' '' | cut -d, -f1
  your Raft looks for state while it is imported
  $ ls

## State on the real disk is refused (all)

  $ echo 7 >state
  $ lives 'Path("state").write_text(Path("state").read_text())' ''
  your Raft reads and writes state in .node.py:11 in start, which exists on the real disk. Each node must begin without state. Delete the file, or hide it in start(): 'if self.first_start: os.remove(...)'.

## A killed process keeps the changes of a map, in their order (all)

The count at the start of the file is written after the byte that it counts.

  $ code='file = open("map", "a+b"); file.truncate(9000); m = mmap.mmap(file.fileno(), 0)
  > count, = struct.unpack_from("i", m)
  > print(count > 0, count == 0 or m[4999 + count] == 1)
  > for count in range(count + 1, 4000):
  >     m[4999 + count] = 1; struct.pack_into("i", m, 0, count)
  >     if count % 5 == 0: time.sleep(0.01)'
  $ plan=.often.json lives "$code" "$code" | sort -u
  False True
  True True

The count may also be in another file.

  $ code='files = [open(name, "a+b") for name in ("count", "bytes")]
  > m, n = (file.truncate(9000) and mmap.mmap(file.fileno(), 0) for file in files)
  > count, = struct.unpack_from("i", m)
  > print(count > 0, count == 0 or n[count] == 1)
  > for count in range(count + 1, 4000):
  >     struct.pack_into("b", n, count, 1); struct.pack_into("i", m, 0, count)
  >     if count % 5 == 0: time.sleep(0.01)'
  $ plan=.often.json lives "$code" "$code" | sort -u
  False True
  True True

## A commit of sqlite3 is atomic under any power failure, and state() can read meanwhile (all)

  $ code='db = sqlite3.connect("db"); db.execute("pragma journal_mode=" + os.environ["journal"])
  > db.execute("create table if not exists t (x, filler)")
  > print(*db.execute("pragma integrity_check"), *db.execute("select total(x) from t"))
  > ready = True
  > for x in range(99):
  >     with db: db.executemany("insert into t values (?, zeroblob(2000))", [[x + 1], [-x - 1]])'
  $ export observes='assert "ready" not in globals() or db.execute("select * from t limit 1")'
  $ for journal in delete wal; do
  >   journal=$journal plan=.often.json lives "$code" "$code" --set disk.loses_unsynced=true \
  >     --set 'disk.unfinished_writes=any order'
  > done | sort -u
  ('ok',) (0.0,)

## Syncing the wrong file is found, and a correct Raft with sqlite3 passes (all)

  $ verdict SyncsWrongFile .power.json
  SyncsWrongFile: a property was violated
  $ seeds=1 verdict Sqlite .power.json
  Sqlite passes

## What a power failure does to other storages is found (all)

  $ for storage in RenamesUnsynced NoFolderSync NoFlush SegmentsUnsorted MappedNoFlush \
  >     SqliteNormal SqliteJournalReturns TrustsLastLine; do
  >   verdict $storage test/unsynced
  > done
  RenamesUnsynced: a property was violated
  NoFolderSync: a property was violated
  NoFlush: a property was violated
  SegmentsUnsorted: a property was violated
  MappedNoFlush: a property was violated
  SqliteNormal: a property was violated
  SqliteJournalReturns: a property was violated
  TrustsLastLine: the program crashed

## What a kill or an error does to them is found (all)

  $ for storage in TruncatesOnlyCopy RewritesAtStart IgnoresSyncError SqliteOneThread; do
  >   verdict $storage test/files
  > done
  TruncatesOnlyCopy: a property was violated
  RewritesAtStart: a property was violated
  IgnoresSyncError: a property was violated
  SqliteOneThread: the program crashed

## Their correct twins pass the same runs (all)

  $ seeds=$(effort 1 '1 2 3')
  $ for storage in Whole Journal Segments Mapped Sqlite SqliteRollback; do
  >   verdict $storage test/unsynced; verdict $storage test/files
  > done | uniq
  Whole passes
  Journal passes
  Segments passes
  Mapped passes
  Sqlite passes
  SqliteRollback passes
