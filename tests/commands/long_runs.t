A run that is only long is undecided, and is not taken for dead.

  $ build() { # FOLDER SED-SCRIPT
  >   mkdir -p "$1"; (cd "$1"; rm -f my_*; raftsim init >/dev/null; sed -i -e "$2" my_raft.c
  >   cc -g -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so)
  > }
  $ echo '{"duration": "20h"}' >long.json
  $ stopped() { raftsim sweep long.json --seeds 1..1 -j 1 -q "$@" | pick -o 'stopped by --max-[a-z-]*|no sign of life|^(UNDECIDED|FAILED)'; }

## A run that still makes steps at the time limit is undecided, and its replay ends (all)

  $ stopped --max-wall-time 300ms
  stopped by --max-wall-time
  UNDECIDED
  [1]
  $ raftsim replay raftsim-failures/long-1.json | pick -o 'stopped by --max-steps' | uniq
  stopped by --max-steps
  [1]
  $ build . ''; stopped --max-wall-time 300ms --node ./my.so
  stopped by --max-wall-time
  UNDECIDED
  [1]
  $ stopped --max-wall-time 1s --node ../tests/python/threaded.py --portable
  stopped by --max-wall-time
  UNDECIDED
  [1]

## So is a long run whose record fills the memory (all)

  $ unless_sanitized; stopped --rules --max-memory 256MiB --max-wall-time 10m
  stopped by --max-memory
  UNDECIDED
  [1]
