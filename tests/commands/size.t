The topic `size`: large values, many waiting requests and a long lag.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ ln -s ../build/tests/nodes/native/server .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ verdict() { # SCENARIO SETTINGS DEFECT
  >   sed '1a"environment": {"DEFECT": "'"$3"'"},' ../build/tests/nodes/native/$2.json >mine.json
  >   raftsim run test/$1 --portable --node mine.json --set expect.progress_within=3s 2>&1 |
  >     unnamed | pick '^(FAILED|AS EXPECTED)'
  > }

## Only a workload of full size exceeds a program's usual limits, and none exceeds those that it states (all)

  $ bytes() { # LIMIT WORKLOAD
  >   sed 's/"stays_alive": True/&, "'$1'": 8/' ../tools/nodes/template.py >small.py
  >   scenario '"workload": {"value_bytes": 100'"$2"'}' >s.json; rm -rf f
  >   raftsim run s.json --portable --node 'python3 -S small.py' --failures f --set expect.elections_at_most=0 >/dev/null
  >   pick -o '"value_bytes":\s*[0-9]+' <f/*.json | tr -d ' \t'
  > }
  $ bytes usual_value_bytes; bytes usual_value_bytes ', "full_size": true'; bytes max_value_bytes ', "full_size": true'
  "value_bytes":8
  "value_bytes":100
  "value_bytes":8

## A leader that hangs when it steps down with hundreds of waiting writes (all)

  $ verdict crowd with_state; verdict crowd with_state full_queue
  AS EXPECTED
  FAILED: Progress was violated
  [1]
  $ verdict crowd-without-restarts black_box full_queue
  FAILED: Progress was violated
  [1]

## A follower that is never sent what lies over a thousand entries back (all)

  $ verdict far-behind with_state; verdict far-behind with_state short_cache
  AS EXPECTED
  FAILED: Progress was violated
  [1]

## Clients stop after so many answers, and a run says if they got fewer

  $ answers() {
  >   scenario '"workload": {"clients": 1, "stop_after": '$1'}' >s.json
  >   raftsim run s.json --details | pick -o '[0-9]+ answered'
  >   raftsim run s.json --json --brief | grep -c '"with_too_few_commands":true'
  > }
  $ answers 7; answers 1000
  7 answered
  0
  59 answered
  1

## A server may refuse large values (all)

  $ verdict large-values black_box page_buffer
  AS EXPECTED; 1 expectation not checked
  $ raftsim run test/large-values --portable --node mine.json --json --brief | members without_large_value
  "without_large_value":true

## A leader that cannot send a large entry is not rescued by a later crash (all)

  $ verdict large-values with_state small_batch
  FAILED: Progress was violated
  [1]

## A Raft that cannot read a long record again (all)

  $ cp ../tests/python/threaded{,_raft}.py .
  $ large() { raftsim run test/large-values --portable --node threaded.py | unnamed | pick '^(FAILED|AS EXPECTED)'; }
  $ large
  AS EXPECTED
  $ sed -i 's/for line in self.file:/for line in iter(lambda: self.file.readline(65536), b""):/' threaded_raft.py
  $ large
  FAILED: Committed on a Quorum was violated
  [1]

## Glue that cuts large values gets none, and the verdict says so (all)

  $ check() {
  >   sed '1a"environment": {"DEFECT": "'"$1"'"},' ../build/tests/nodes/native/with_state.json >mine.json
  >   raftsim test --node mine.json --runs 1 -qv 2>&1 | unwrap | pick -o 'Large values were not tested|UNDECIDED: 1 run'
  > }
  $ check; check cuts_at_1000
  UNDECIDED: 1 run
  Large values were not tested
  UNDECIDED: 1 run
  [1]

## The same holds if a client program runs beside the glue (all)

  $ ln -s ../build/tests/nodes/native/client .
  $ check() {
  >   echo '{"command": "./server {node} {nodes}", "election_timeout_ms": [150, 300], "state": true,
  >     "addresses": ["127.0.0.1:{7000+node}", "127.0.0.1:{8000+node}"], "environment": {"DEFECT": "'"$1"'"},
  >     "programs": [{"command": "./client check {nodes}"}]}' >mine.json
  >   raftsim test --node mine.json --runs 1 -qv 2>&1 | unwrap | pick -o 'Large values were not tested|UNDECIDED: 1 run'
  > }
  $ check; check cuts_at_1000
  UNDECIDED: 1 run
  Large values were not tested
  UNDECIDED: 1 run
  [1]

## A mistake that has nothing to do with the size is not taken for a cut (all)

  $ ln -s ../build/tests/nodes/native/client .
  $ sed '1a"programs": [{"command": "./client wrong {nodes}"}],' ../build/tests/nodes/native/with_state.json >mine.json
  $ refused raftsim test --node mine.json --runs 1 -qv | unwrap | pick -o 'Large values were not tested|exits with 64'
  exits with 64

## The verdict also says so if a stated limit rules them out (all)

  $ limited() {
  >   sed '1a"max_command_length": '$1',' ../build/tests/nodes/native/with_state.json >mine.json
  >   raftsim test --node mine.json --runs 1 -qv 2>&1 | unwrap | pick -o 'Large values were not tested[^.]*|UNDECIDED: 1 run'
  > }
  $ limited 100000; limited 1000
  UNDECIDED: 1 run
  Large values were not tested, because the node states a lower limit
  UNDECIDED: 1 run
  [1]
