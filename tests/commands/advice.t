Advice works when it is followed. Where they can, these cases take it from the output, and follow it.

  $ follower=../tests/nodes/follower.sh; export DOES=:

## A comment can stand in every object (all)

  $ printf '{\n// why\n// and how\n"description": "x"}' >x.json
  $ key=$(refused raftsim check x.json | pick -o '"comment": .*'); sed -i "s|//.*|$key,|" x.json
  $ raftsim check x.json
  x.json: ok

It changes no run, and the schema takes it too.

  $ cat >comment.py <<'END'
  > import json, sys
  > print(json.dumps(json.load(open(sys.argv[1]), object_hook=lambda each: {"comment": "5ms", **each})))
  > END
  $ scenario '"network": {"delay": {"percentiles": {"0": "1ms", "100": "2ms"}}}' >percentiles.json
  $ hashes() { raftsim run "$@" --seeds 1..2 --max-steps 2000 --json | pick -o '"hash":"[^"]*"'; }
  $ for file in percentiles.json ../scenarios/{swarm,swarm-hosts,figure-8,snapshot-slow-restore}.json; do
  >   python3 comment.py $file >with-${file##*/}
  >   [ "$(hashes $file)" = "$(hashes with-${file##*/})" ] || echo $file
  > done
  $ if python=$(python_with jsonschema); then
  >   "$python" ../tests/docs/check_schema.py with-*.json | sed '/^accept/d'
  > fi
  $ echo '{"description": "x", "raft": {"comment": 1, "coment": ""}}' | refused raftsim check -
  standard input:1:42: /raft/comment: 1 is not a string; write text in quotation marks
  standard input:1:45: /raft/coment: unknown key "coment"; did you mean "comment"?
  Examples that work:
    The nodes have other settings (top level):
      "raft": {"election_timeout": "1s..2s", "heartbeat_interval": "200ms",
       "pre_vote": false}

## A suggestion keeps the meaning

  $ suggests() {
  >   scenario "$2" >x.json
  >   meant=$(refused raftsim check x.json | sed -n 's/.*did you mean "\([^"]*\)".*/\1/p')
  >   echo "$1: ${meant:-nothing}"
  >   [ -z "$meant" ] || sed "s/\"$1\"/\"$meant\"/" x.json | raftsim check - >/dev/null
  > }
  $ suggests get '"workload": {"operations": {"get": 1}}'
  get: read
  $ suggests election '"raft": {"election": "400ms"}'
  election: election_timeout
  $ suggests prevote '"raft": {"prevote": true}'
  prevote: pre_vote
  $ for word in member folowers; do suggests $word '"faults": [{"at": "1s", "crash": "'$word'"}]'; done
  member: a member
  folowers: followers
  $ for key in resum unisolate; do suggests $key '"faults": [{"at": "1s", "'$key'": 1}]'; done
  resum: resume
  unisolate: nothing
  $ for key in terms_at_least reads_at_most commits commit_at_most; do suggests $key '"expect": {"'$key'": 1}'; done
  terms_at_least: nothing
  reads_at_most: nothing
  commits: nothing
  commit_at_most: commits_at_most
  $ suggests min_sessions '"raft": {"min_sessions": 1}'
  min_sessions: nothing
  $ suggests no_pre_vote '"raft": {"no_pre_vote": true}'
  no_pre_vote: nothing
  $ refused raftsim run x.json --checks
  raftsim: unknown option '--checks'

## Durations have units, and a default is called one

  $ says() { echo "{\"description\": \"x\", $1}" | refused raftsim check - | sed '/^Examples/,$d' | cut -d' ' -f4-; }
  $ says '"raft": {"election_timeout": "50ms"}'
  the heartbeat interval (50ms, the default of raft.heartbeat_interval) must be shorter than the minimum election timeout (50ms)
  $ says '"raft": {"heartbeat_interval": "1.5s"}'
  the heartbeat interval (1.5s) must be shorter than the minimum election timeout (150ms, the default of raft.election_timeout)
  $ says '"raft": {"heartbeat_interval": "2s", "election_timeout": "1s"}'
  the heartbeat interval (2s) must be shorter than the minimum election timeout (1s)
  $ says '"faults": [{"at": "1h", "crash": 4}]'
  this is after the end of the run (10s, the default of duration); increase "duration"
  4 is not a node; nodes are numbered from 1 to 3, the default of "nodes"
  $ says '"duration": "2s", "nodes": 3, "faults": [{"at": "3s", "crash": 4}]'
  this is after the end of the run (2s); increase "duration"
  4 is not a node; nodes are numbered from 1 to 3
  $ says '"expect": {"during": [{"from": "1h", "commits_at_least": 1}]}'
  this must be before the end of the run (10s, the default of duration); increase "duration"

## A new leader that was the first one gets a remark

  $ story() { echo "{\"description\": \"x\", \"duration\": \"3s\", \"faults\": [$1], \"expect\": {$2}}" >x.json; }
  $ crash='{"at": "2s", "crash": "leader"}'
  $ story "$crash" '"new_leader_within": "1s"'; raftsim run x.json --strict >out
  [1]
  $ unwrap <out | pick -o 'new_leader_within .x.json:1.: .*\]'
  new_leader_within (x.json:1): the first election met this, before fault 1; to require one after it, write "during": [{"from": "2s", "new_leader_within": "1s"}]
  $ window=$(unwrap <out | pick -o '"during".*\]')
  $ story "$crash" "$window"; raftsim run x.json --strict | tail -n 1
  AS EXPECTED (raftsim's built-in Raft)
  $ story "$crash"', {"at": "2s", "crash": "a follower"}' "$window"; raftsim run x.json | pick '^FAILED'
  FAILED: 1 of 2 expectations was missed (raftsim's built-in Raft)
  [1]
  $ story '{"when": {"committed": 5}, "crash": "leader"}' '"new_leader_within": "1s"'
  $ raftsim run x.json | unwrap | pick -o 'the first election met this'
  the first election met this

The first election can be meant: without faults, or under one.

  $ for faults in '' '{"at": "0s", "crash": 3, "for": "1500ms"}, '"$crash"; do
  >   story "$faults" '"new_leader_within": "1s"'; raftsim run x.json --strict | tail -n 1
  > done
  AS EXPECTED (raftsim's built-in Raft)
  AS EXPECTED (raftsim's built-in Raft)

## A file that is given as a node is told how to run

  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never"}' >x.json
  $ follow() {
  >   refused raftsim run x.json --node "$1" | tee advice
  >   eval "raftsim run x.json --node $(sed 's/.*\(--node\|such as\) //' advice)" | tail -n 1
  > }
  $ cp $follower raft.sh; cp $follower "it's mine.sh"; chmod -x ./*.sh; cp $follower raft; chmod +x raft
  $ follow raft.sh
  raftsim: --node raft.sh: give a script with its interpreter: --node 'sh raft.sh'
  AS EXPECTED (--node 'sh raft.sh')
  $ follow ./raft.sh
  raftsim: --node ./raft.sh: give a script with its interpreter: --node 'sh ./raft.sh'
  AS EXPECTED (--node 'sh ./raft.sh')
  $ follow "it's mine.sh"
  raftsim: --node it's mine.sh: give a script with its interpreter: --node 'sh '\''it'\''\'\'''\''s mine.sh'\'''
  AS EXPECTED (--node 'sh '\''it'\''\'\'''\''s mine.sh'\''')
  $ follow raft
  raftsim: --node raft: to load a file, give a path with a '/', such as ./raft
  AS EXPECTED (--node ./raft)
  $ touch raft.js raft.go; for file in raft.js raft.go mistyped.py; do refused raftsim run x.json --node $file; done
  raftsim: --node raft.js: give a script with its interpreter: --node 'node raft.js'
  raftsim: --node raft.go: for Go, give the folder of the package, such as --node .
  raftsim: --node mistyped.py: No such file or directory

## Reports of tests and of sweeps are not joined

  $ scenario >x.json; raftsim sweep x.json --seeds 1..1 --json sweep.json &>out
  $ raftsim test --runs 1 -j 1 --json test.json &>out || true
  $ refused raftsim merge sweep.json test.json
  raftsim: test.json: reports of tests and of sweeps cannot be joined; merge each kind separately
  $ refused raftsim merge test.json sweep.json
  raftsim: sweep.json: reports of tests and of sweeps cannot be joined; merge each kind separately
