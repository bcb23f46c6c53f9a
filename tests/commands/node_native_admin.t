A black box of the native kit gets requests for snapshots, transfers and changes of its members.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ native=../build/tests/nodes/native
  $ ln -s $native/server .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ settings() { # ADMIN
  >   sed -e "1a\"leader\": {\"line\": \"elected in term {term}\"}, \"admin\": {$1}," \
  >     -e "1a\"environment\": {\"VERBOSE\": \"1\", \"DEFECT\": \"$defect\"}," $native/black_box.json >mine.json
  > }
  $ script() { # NODES DURATION STEPS
  >   echo '{"description": "A test.", "nodes": '$1', "duration": "'$2'", "faults": [{"at": "0s", "expire_timer": 1}, '"$3"'],
  >     "workload": {"clients": 1, "rate": "10/s", "sessions": false, "operations": {"set": 1}}}' >script.json
  > }
  $ run() { raftsim run script.json --node mine.json "$@" 2>&1; }
  $ story() { run --details --trace - | pick -o 'node . says that .*|restart: .*|request: .* rejected permanently|^AS EXPECTED|^FAILED: [a-z_]*'; }
  $ snapshot='"snapshot": {"request": "POST /snapshot"}'
  $ transfer='"transfer": {"request": "POST /transfer/{node}"}'
  $ members='"add": {"request": "POST /add/{node}", "refused": ["421 *"]}, "remove": {"request": "POST /remove/{node}", "refused": ["421 *"]}'

## A snapshot that loses writes fails, and a correct one passes (all)

  $ script 3 1s '{"at": "700ms", "compact": "all"}, {"at": "701ms", "crash": "all", "for": "1ms"}'
  $ defect=empty_snapshot settings "$snapshot"; run --set workload.keys=100 --set faults.2.at=720ms | pick -o '^FAILED: [^(]* was violated'
  FAILED: Linearizability was violated
  [1]
  $ settings "$snapshot"; run --set workload.keys=100 --set faults.2.at=720ms | pick -o '^AS EXPECTED'
  AS EXPECTED
  $ run --set 'faults=[]' --set snapshots.every=3 --trace - | pick -o 'node . says that it has taken a snapshot' | sort -u
  node 1 says that it has taken a snapshot
  node 2 says that it has taken a snapshot
  node 3 says that it has taken a snapshot

## The leader transfers its leadership, also before it stops

  $ script 3 1s '{"at": "500ms", "transfer": 3}, {"at": "700ms", "stop": "leader"}'
  $ settings "$transfer"; story
  node 1 says that it leads term 1
  node 1 says that it transfers its leadership
  node 3 says that it leads term 2
  node 3 says that it transfers its leadership
  node 2 says that it leads term 3
  restart: node 3
  AS EXPECTED
  $ run --details | pick -o 'requests .*'
  requests 1 made, 1 completed, 0 rejected

## A request can use a word of an earlier reply

  $ script 3 1s '{"at": "500ms", "transfer": 3}'
  $ settings '"transfer": {"find": {"request": "GET /status", "ok": "200 lead{found} *"}, "request": "POST /tran{found}fer/{node}"}'; story
  node 1 says that it leads term 1
  node 1 says that it transfers its leadership
  node 3 says that it leads term 2
  AS EXPECTED

## Members are removed and added again, but two stay (all)

  $ script 3 2s '{"at": "500ms", "remove": 1}, {"after": "400ms", "remove": 2, "optional": true}, {"at": "1400ms", "add": 1}'
  $ settings "$members"; story
  node 1 says that it leads term 1
  node 1 says that it has removed node 1
  node 3 says that it leads term 2
  request: remove 2: rejected permanently
  node 3 says that it has added node 1
  restart: node 1
  AS EXPECTED
  $ settings "$members"', "join": "sh -c '"'"'echo {generation} of {members(,)n{node}}; exit 3'"'"'"'
  $ RAFTSIM_PRINTS=1 run --set expect.progress_within=3s | unwrap | pick -o 'node 1: 1 of [n0-9,]*|node 1 has exited [0-9]+ times' | sed 's/[0-9]* times/N times/' | uniq
  node 1: 1 of n1,n2,n3
  node 1 has exited N times
  [1]

## A removed node may exit, but not if the removal was refused, or once it takes writes again (all)

  $ exits() { # STEPS
  >   script 4 4s "$1"', {"at": "3500ms", "compact": 3}'; run | pick -o '^AS EXPECTED|node .: the program ended[^:]*'
  > }
  $ settings "$members, $transfer"', "snapshot": {"request": "POST /exit"}'
  $ exits '{"at": "500ms", "remove": 3}'
  AS EXPECTED
  $ exits '{"at": "500ms", "remove": 3}, {"at": "1s", "add": 3}'
  AS EXPECTED
  $ exits '{"at": "500ms", "remove": 3}, {"at": "1s", "add": 3}, {"at": "2s", "transfer": 3}'
  node 3: the program ended with exit code 3
  [3]

The server refuses a number of two digits.

  $ sed -i 's#/remove/{node}#/remove/{7+node}#; s/421/400/g' mine.json
  $ exits '{"at": "400ms", "remove": 2}, {"at": "600ms", "remove": 3, "optional": true}'
  node 3: the program ended with exit code 3
  [3]

## A node that starts by `join` is not said to run the new version

  $ script 3 2s '{"at": "500ms", "remove": 1}, {"at": "1s", "add": 1}, {"after": "100ms", "upgrade": 1, "for": "1ms"}'
  $ settings "$members"', "join": "./server {node} {nodes}"'; sed -i '1a"upgrade": "./server {node} {nodes} new_format",' mine.json
  $ refused run | unwrap
  raftsim: --node 'mine.json': /admin/join has no new version, but node 1 is both added again and upgraded. Do these to different nodes.

## A server that counts the votes of removed nodes fails (all)

  $ script 4 2s '{"at": "500ms", "remove": 3}, {"after": "0s", "remove": 4}, {"after": "200ms", "partition": [[1, 3], [2, 4]]}'
  $ defect=removed_vote settings "$members"; run | pick -o '^FAILED: [^(]* was violated'
  FAILED: Linearizability was violated
  [1]
  $ settings "$members"; run | pick -o '^AS EXPECTED'
  AS EXPECTED

## A request that never works is a mistake in the file (all)

  $ script 3 1s '{"at": "500ms", "transfer": 3}, {"after": "0s", "compact": 1}, {"after": "0s", "remove": 2}, {"after": "200ms", "add": 2}'
  $ for verb in snapshot transfer remove add; do
  >   settings "$(echo "$snapshot, $transfer, $members" | sed "s#/$verb#/no#")"; refused run | unwrap
  > done
  raftsim: --node 'mine.json': without any fault, this request never works, so check it and its "ok": /admin/snapshot got: 400
  raftsim: --node 'mine.json': without any fault, this request never works, so check it and its "ok": /admin/transfer got: 400
  raftsim: --node 'mine.json': without any fault, this request never works, so check it and its "ok": /admin/remove got: 400
  raftsim: --node 'mine.json': without any fault, this request never works, so check it and its "ok": /admin/add got: 400
  $ for admin in '"add": {"request": "a"}' '"snapshot": {}' '"snapshot": {"request": "a", "find": {"request": "b"}}'; do
  >   settings "$admin"; refused run
  > done
  mine.json:2:56: /admin: changes of the members need both "add" and "remove"
  mine.json:2:69: /admin/snapshot: the key "request" is missing
  mine.json:2:94: /admin/snapshot/find: give the "request", and in "ok" a pattern with {found}
  $ settings "$snapshot"; sed -i 's/"leader": {[^}]*}"},//' mine.json; refused run
  mine.json:2:2: /admin: this needs "leader", so that raftsim knows which node to ask
  $ settings "$snapshot"; sed -i '1a"state": true,' mine.json; refused run
  mine.json:3:47: /admin: this works only without "state"; leave one of them out, or keep a file for each

## A test has the topics of the requests, and says what it has seen of them (all)

  $ settings "$transfer"; raftsim test --node mine.json --runs 1 -v --json report.json 2>/dev/null >out
  [1]
  $ pick -o '"name":"(snapshots|leases)"[^}]*"reason":"[^"]*"' <report.json | sed 's/,.*,/ /'
  "name":"snapshots" "reason":"the node does not declare snapshots"
  "name":"leases" "reason":"it needs state that a black box hides"
  $ pick -o '^(snapshots|transfers|members) ' <out; unwrap <out | pick -o 'The node does not declare.*makes of them.'
  transfers
  The node does not declare snapshots, members. For transfer, only the effect on its answers was checked. raftsim sends the requests, but cannot see what the server makes of them.
