Which lines of an adapter the runs have reached, if it is built with --coverage. The function of known.c
runs once, when the adapter is loaded.

  $ [ -z "$(left_out symbols)" ] || exit 80
  $ mkdir .tmp; export TMPDIR=$PWD/.tmp
  $ cp ../tests/nodes/tick_{node.c,raft.c,raft.h} .
  $ cat >known.c <<'END'
  > volatile int three = 3, sum;
  > __attribute__((constructor)) static void count(void)
  > {
  >     for (int i = 0; i < three; i++) {
  >         if (i > 5)
  >             sum = -1;
  >         else
  >             sum += i;
  >     }
  >     if (sum == 0)
  >         three = 4;
  > }
  > END
  $ build() { command -v $1 >/dev/null || exit 80; "$@" --coverage -shared -fPIC -I../tests/.. *.c -o mine.so; }
  $ mine() { raftsim "$@" --node ./mine.so; }

`ours` and `theirs` print each line with code, and whether it ran. A worker runs the node in its own
process, so it leaves the counters of its runs for gcov.

  $ ours() {
  >   rm -f *.gcda
  >   RAFTSIM_WORKER=1 mine run test/crashes --portable --json --lines | python3 -c 'if True:
  >     import json, sys
  >     for file in json.loads(sys.stdin.readlines()[-1])["lines"]:
  >         for line in file["code"]: print(file["file"], line, int(line in file["ran"]))' | sort
  > }
  $ theirs() {
  >   "$@" -t *.gcda 2>/dev/null | awk -F: '$3 == "Source" { file = $4 } $1 !~ /-/ && file !~ /\// { print file, $2 + 0, ($1 + 0 > 0) }' | sort
  > }

## A test names the lines that never ran, leaves out raftsim's headers, and leaves no temporary files (all)

  $ build gcc
  $ mine test --runs 2 -j 2 -v --lcov all.info 2>&1 | pick 'Never ran in known'
  Never ran in known.c: 6, 11
  [1]
  $ pick ^SF <all.info
  SF:known.c
  SF:tick_node.c
  SF:tick_raft.c
  $ ls .tmp

## A sweep leaves the counts of all its runs for gcov

  $ build gcc; scenario '"nodes": 3' >s.json
  $ mine sweep s.json --seeds 1..4 -j 2 -q
  PASSED: 4 runs (--node ./mine.so)
  $ gcov -bt *tick_node.gcda 2>&1 | pick -o 'function create called [0-9]+'
  function create called 12

## The files of earlier runs and builds do not change a test's lines (all)

  $ build gcc -O2; mine test --runs 4 -j 1 &>/dev/null; build gcc
  $ mine test --runs 1 --lcov stale.info &>/dev/null; rm *.gcda
  $ mine test --runs 1 --lcov fresh.info &>/dev/null; cmp stale.info fresh.info

## The lines are those of gcov (all)

  $ for level in -O0 -O2; do build gcc $level; ours >ours; theirs gcov | diff - ours; pick 'known.* 0$' <ours; done
  known.c 11 0
  known.c 6 0
  known.c 11 0
  known.c 6 0

## With clang, they are those of llvm-cov (all)

  $ command -v llvm-cov >/dev/null && build clang 2>/dev/null || exit 80
  $ ours >ours; theirs llvm-cov gcov | diff - ours; pick 'known.* 0$' <ours
  known.c 11 0
  known.c 6 0
  $ mine run test/crashes --portable --json --lines >/dev/null; ls .tmp

## Workers and shards add up to the same lines (all)

  $ build gcc
  $ for jobs in 1 3; do mine test --runs 6 -j $jobs --lcov $jobs.info &>/dev/null; done; cmp 1.info 3.info
  $ for shard in 1 2; do mine test --runs 6 --shard $shard/2 --json $shard.json &>/dev/null; done
  [1]
  $ raftsim merge 1.json 2.json --lcov merged.info &>/dev/null; cmp 1.info merged.info; grep -c ^SF 1.info
  3

## A library that the adapter loads counts too (all)

  $ gcc --coverage -shared -fPIC tick_raft.c -o libtick.so
  $ gcc -shared -fPIC -I../tests/.. tick_node.c $PWD/libtick.so -o mine.so
  $ mine test --runs 1 --lcov - 2>/dev/null | pick ^SF
  SF:tick_raft.c
  [1]

## Counters that cannot be read give a warning, and no lines (all)

  $ warning() { mine test --runs 1 -v 2>&1 | sed "s,$PWD/,," | pick -o 'not counted.*|Never ran'; }
  $ build gcc; cp *tick_raft.gcno *known.gcno; warning
  not counted: mine.so-known.gcno is from another build; build the adapter again, and keep that file
  [1]
  $ truncate -s 201 *known.gcno; warning
  not counted: mine.so-known.gcno cannot be read; build the adapter again, and keep that file
  [1]
  $ rm *known.gcno; warning
  not counted: mine.so-known.gcno cannot be read; build the adapter again, and keep that file
  [1]
  $ strip mine.so; warning
  not counted: it has no symbols; do not strip it
  [1]
