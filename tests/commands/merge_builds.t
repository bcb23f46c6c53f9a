Reports name the build that they ran, and `merge` refuses a mix. `shard FOLDER I OPTION...` runs a shard in that folder.

  $ build() { # FOLDER SED-SCRIPT
  >   mkdir -p "$1"; (cd "$1"; rm -f my_*; raftsim init >/dev/null; sed -i -e "$2" my_raft.c
  >   cc -g -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so)
  > }
  $ echo '{"duration": "50ms", "workload": {"clients": 0}, "expect": {"progress_within": "never"}}' >s.json
  $ shard() { (cp s.json "$1"; cd "$1"; raftsim sweep s.json --seeds 1..2 -j 1 -q --shard "$2/2" --json "$2.json" "${@:3}" &>out); }
  $ joins() { raftsim merge "$@" 2>&1 | pick -o '^(PASSED|UNDECIDED)|another build'; }
  $ mixes() { shard a 1 --node "$1"; shard b 2 --node "$1"; joins a/1.json b/2.json; }
  $ harmless='s|rand() %|rand() / 7 %|'

## An adapter may be compiled in another folder, but not from other code (all)

  $ build a ''; build b ''; mixes ./my.so
  PASSED
  $ build b "$harmless"; mixes ./my.so
  another build
  [2]

A report without the name fits any build, and does not join two of them.

  $ python3 -c 'import json; r = json.load(open("b/2.json")); del r["build"]; json.dump(r, open("old.json", "w"))'
  $ joins old.json a/1.json
  PASSED
  $ joins old.json a/1.json b/2.json
  another build
  [2]

## No folder makes an adapter look like a library of the system (all)

  $ build a/libraft/build-asan ''; build b/libraft/build-asan "$harmless"; mixes libraft/build-asan/my.so
  another build
  [2]

## A shared library of the adapter belongs to the build (all)

  $ split() { (cd "$1"; cc -shared -fPIC my_raft.c -o libmine.so
  >   cc -shared -fPIC -I"$(raftsim --includedir)" my_node.c -L. -lmine -Wl,-rpath,'$ORIGIN' -o my.so); }
  $ build a ''; build b "$harmless"; split a; split b; mixes ./my.so
  another build
  [2]

## Tests name their build, and that of --against (all)

  $ build a ''; build b "$harmless"; cp a/my.so .; cp a/my.so old.so
  $ part() { raftsim test --node ./my.so --against ./old.so --runs 2 -j 1 -q --shard "$1/2" --json "$1.json" &>out; }
  $ part 1; part 2; joins 1.json 2.json
  UNDECIDED
  [1]
  $ cp b/my.so my.so; part 2; joins 1.json 2.json
  another build
  [2]
  $ cp a/my.so my.so; cp b/my.so old.so; part 2; raftsim merge 1.json 2.json 2>&1 | pick -o 'its --against was another build'
  its --against was another build
  [2]

## The built-in Raft has a name too

  $ mkdir a b; mixes builtin
  PASSED
  $ sed -i -E 's/("build": *")[0-9a-f]{16}/\10123456789abcdef/' b/2.json; joins a/1.json b/2.json
  another build
  [2]

## Each module of a Raft in Python counts (all)

  $ for folder in a b; do mkdir $folder; cp ../tests/python/threaded*.py $folder; done; mixes threaded.py
  PASSED
  $ echo 'CHANGED = True' >>b/threaded_raft.py; mixes threaded.py
  another build
  [2]

## A Raft in Go is named by its sources (all)

  $ command -v go >/dev/null || exit 80
  $ slow
  $ for folder in a b; do cp -RL ../tests/nodes/go $folder; done; mixes ./raft
  PASSED
  $ printf 'package raft\n\nvar changed = true\n' >b/raft/changed.go; mixes ./raft
  another build
  [2]

## A compiled server counts (all)

  $ [ -z "$(left_out platform)$(left_out native)" ] && [ -x ../build/tools/server/raftkv ] || exit 80
  $ export XDG_CACHE_HOME=$PWD/.cache
  $ for folder in a b; do
  >   mkdir $folder; cp ../build/tools/server/raftkv $folder; sed 's|"raftkv serve|"./raftkv serve|' ../tests/server/raftkv.json >$folder/kv.json
  > done; mixes kv.json
  PASSED
  $ sed -i 's/max number of clients/MAX number of clients/' b/raftkv; mixes kv.json
  another build
  [2]

## The script that a command names counts

  $ for folder in a b; do mkdir $folder; cp ../tests/nodes/follower.sh $folder; done; mixes 'sh follower.sh'
  PASSED
  $ echo '# changed' >>b/follower.sh; mixes 'sh follower.sh'
  another build
  [2]
