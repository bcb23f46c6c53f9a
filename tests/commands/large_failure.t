Saved failures are read back, however long the run was.

## The file of a long run has its first fault, and its last step

  $ echo '{"duration": "40s", "faults": [{"at": "1s", "crash": 2, "for": "1s"}], "expect": {"elections_at_least": 9}}' >long.json
  $ raftsim run long.json --failures f >out
  [1]
  $ python3 -c 'import json; f = json.load(open("f/long-1.json")); print(f["steps"] > 25000, f["faults"][0][:23], f["last_steps"][-1][:5])'
  True [   1.000000] -- crash: [  40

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
