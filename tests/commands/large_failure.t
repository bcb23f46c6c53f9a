Saved failures are read back, however long the run was.

## The file of a long run has its first fault, and its last step

  $ echo '{"duration": "40s", "faults": [{"at": "1s", "crash": 2, "for": "1s"}], "expect": {"elections_at_least": 9}}' >long.json
  $ raftsim run long.json --failures f >out
  [1]
  $ python3 -c 'import json; f = json.load(open("f/long-1.json")); print(f["steps"] > 25000, f["faults"][0][:23], f["last_steps"][-1][:5])'
  True [   1.000000] -- crash: [  40

## A pipe or a device is read only up to the limit of a scenario

The writer gets to the end of its 20 MB only if all of them are read.

  $ long() { head -c 20000000 /dev/zero | tr '\0' ' ' && touch all-read; }
  $ for command in run check explain view shrink 'sweep --seeds 1..1'; do
  >     long | raftsim $command - 2>&1 | pick -o 'a scenario may have 16 MiB'
  > done | uniq -c
        6 a scenario may have 16 MiB
  [2]
  $ raftsim run <(long) 2>&1 | pick -o 'may have 16 MiB'
  may have 16 MiB
  [2]
  $ test ! -e all-read
  $ refused raftsim explain /dev/zero | pick -o 'may have 16 MiB'
  may have 16 MiB

A saved failure may be longer.

  $ echo '{"duration": "1s", "expect": {"elections_at_least": 9}}' >s.json; raftsim run s.json --failures f >out
  [1]
  $ { cat f/s-1.json; long; } | raftsim explain - | pick -o 'elections_at_least 9'
  elections_at_least 9
  [1]

## A failure of more than 8 MiB is replayed and explained (all)

  $ slow
  $ echo '{"description": "long", "duration": "300s", "expect": {"commits_at_least": 9000000}}' >long.json
  $ raftsim sweep long.json --seeds 1..1 -j 1 --failures f &>/dev/null
  [1]
  $ [ $(wc -c <f/long-1.json) -gt 8388608 ]
  $ raftsim replay f/long-1.json | pick -o 'commits_at_least 9,000,000'
  commits_at_least 9,000,000
  [1]
  $ raftsim explain - <f/long-1.json | pick -o 'commits_at_least 9,000,000'
  commits_at_least 9,000,000
  [1]
  $ refused raftsim check f/long-1.json
  raftsim: f/long-1.json: the file is too large: a scenario may have 16 MiB and 200000 values; for a saved failure, use 'raftsim replay'
