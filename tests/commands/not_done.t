What raftsim did not do is not reported as done.

  $ python=$(python3 -c 'import sys; print(sys.executable)')
  $ complete="$python -S ../tests/nodes/complete.py"

## The data that a program stores itself is not corrupted in its place

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "600ms", "corrupt": 2, "what": "hard_state"}, {"at": "700ms", "restart": 2}]' >s.json
  $ raftsim run s.json --node "$complete files" --trace - | pick -o 'refuses to start|corruption \(required\)|the step .*|^(FAILED|AS EXPECTED)'
  corruption (required)
  the step "corrupt" never happened: raftsim cannot damage or take back the data that a program stores itself
  FAILED
  [1]
  $ raftsim run s.json --node "$complete files" --portable | unwrap | pick -o 'the optional step [^:]*|AS EXPECTED'
  the optional step "corrupt" never happened
  AS EXPECTED

If raftsim is the storage, the checksums are its own.

  $ raftsim run s.json --node "$complete raftsim" --trace - | pick -o 'refuses to start|^(FAILED|AS EXPECTED)' | uniq
  refuses to start
  AS EXPECTED

## Such a program loses no durable writes, and gets no initial logs

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "600ms", "crash": 2, "lost_writes": "all"}]' >s.json
  $ raftsim run s.json --node "$complete" | pick -o 'the step [^:]*|^(FAILED|AS EXPECTED)'
  the step "crash" never happened
  FAILED
  [1]
  $ scenario '"workload": {"clients": 0}, "disk": {"fsync_lies": "50%"}, "initial": [{"node": 1, "log": [1]}]' >s.json
  $ for storage in files raftsim; do
  >   raftsim run s.json --node "$complete $storage" --strict | pick -o 'no fsync lied|all disks began empty|^(FAILED|AS EXPECTED)' | xargs
  > done
  no fsync lied all disks began empty FAILED
  AS EXPECTED
