Client programs under the native kit. tests/nodes/native/client.c says what each mode does.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ native=../build/tests/nodes/native
  $ ln -s $native/server $native/client $native/refuser .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes

`beside` writes a file with raftsim's own clients and these programs, and `alone` one without those clients.

  $ program() { echo "{\"command\": \"./client $1 {nodes} $2\"${3:+, $3}}"; }
  $ beside() { sed "1a\"programs\": [$1], $2" $native/black_box.json >mine.json; }
  $ alone() { sed "s/\"programs\".*/$2 \"programs\": [${1//\//\\/}]/" ../tests/nodes/native/go/client/client.json >mine.json; }
  $ stale='"environment": {"DEFECT": "stale_read"},'
  $ success='"success": "wrote *"'
  $ history='"history": true'
  $ refusing() { sed -i "s/server {node} {nodes}/refuser {node} $1/" mine.json; }
  $ scenario '"workload": {"clients": 0}' >calm.json
  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "500ms", "crash": 2, "for": "100ms"}]' >crash.json
  $ run() { raftsim run --details "$1" --node mine.json "${@:2}" 2>&1; }
  $ verdict() { run "$@" | unnamed | pick '^(FAILED|AS EXPECTED|holds|violated)'; }
  $ failure() { run "$@" --json | grep "^{" | python3 -c 'import json, sys; print(json.load(sys.stdin)["failure"]["check"])'; }
  $ error() { refused run "${1:-calm.json}" | sed "s/^raftsim: --node '[^']*': //"; }

## A program passes a correct server, repeats its run, and learns when the faults are over (all)

  $ beside "$(program check)"; verdict crash.json --double-check 1
  holds Progress 3 waits for progress
  holds Client Programs' Checks 1 exit of a program
  AS EXPECTED
  $ RAFTSIM_PRINTS=1 run calm.json --trace - | pick -o 'everything heals|learn that the faults are over|program 1: last check|exits with 0' | sort -u
  exits with 0
  learn that the faults are over
  program 1: last check

## Its exit code is a finding, in its own words (all)

  $ alone "$(program check)" "$stale"; run calm.json | pick -o '^Client program 1: .*|^FAILED: [^(]* was violated'
  Client program 1: the key own11 is missing
  FAILED: Client Programs' Checks was violated
  [1]
  $ failure calm.json
  client_programs.exit_code: 10
  [1]
  $ alone "$(program check), $(program exit 7)"; run calm.json | pick -A2 'Client program 2 printed' | sed 's/step [0-9]*: //'
  Client program 2 printed last:
  first line
  7
  [1]
  $ for name in 'client_programs.exit_code: 7' client_programs.exit_code client_programs 'client_programs.exit_code: 8'; do
  >   run calm.json --allow "$name" -q >/dev/null; echo $?; done
  0
  0
  0
  1

## The explanation has the whole sentence, and ends where the program first printed it (all)

The scenario's requests are not sent, because the file has no `client`.

  $ sentence="$(printf 'a long sentence, %.0s' 1 2 3 4 5 6)and its end"
  $ alone "$(program find "'$sentence'" "$success"', "exit_codes": {"12": "a key is odd"}')"
  $ sed -i 's/\[150, 300\]/[300, 600]/' mine.json; refusing full
  $ scenario '"faults": [{"at": "0s", "propose": {"to": 1, "key": "k", "value": "v"}}, {"at": "0s", "crash": 2}]' >asked.json
  $ raftsim explain asked.json --node mine.json >told
  $ pick '^ *Client program 1|^\[' <told | sed 's/^\[[ 0-9.]*\] *[0-9]*//; s/\(a long sentence, \)\{6\}/... /' | squeeze
  Client program 1: ... and its end
  -- crash: node 2 (/faults/1)
  1 > GET /keys/any HTTP/1.1
  c1 > before it
  c1 FINDING: ... and its end
  -- client program 1 exits with 12: a key is odd
  $ unwrap <told | pick -o 'exited with 12 .a key is odd.|one second in this table is [0-9.]+ seconds'
  one second in this table is 2.00 seconds
  exited with 12 (a key is odd)
  $ raftsim run asked.json --node mine.json --json 2>/dev/null | python3 -c 'import json, sys
  > run = json.load(sys.stdin); lines = run["diagnosis"]["printed"][0]
  > print(run["violation"]["headline"][-11:], lines["program"], lines["ends_at_finding"], lines["lines"][0])'
  and its end 1 True before it
  [1]

## A finding is saved, shrunk, replayed and explained (long)

  $ alone "$(program check)" "$stale"; raftsim test --node mine.json --runs 1 -q 2>&1 | pick -o '^UNSAFE: Client program 1: the key|^FAILED: 1 cause'
  UNSAFE: Client program 1: the key
  FAILED: 1 cause
  [1]
  $ saved=$(ls raftsim-failures/*.json)
  $ raftsim explain raftsim-failures/shrunk/*.json --node mine.json | pick -o 'client program 1 exits with 10'
  client program 1 exits with 10
  $ raftsim replay $saved --node mine.json | unnamed | tail -n 1
    The run is identical to the recorded one, byte for byte.
  [1]

Without the program, the check is off, and the defect does not count as fixed.

  $ replay() { raftsim replay $saved --node mine.json --search 3 --json 2>/dev/null | grep -c '"check_off":true'; }
  $ sed "1a$stale" $native/black_box.json >mine.json; replay
  1
  [1]
  $ alone "$(program check)"; replay
  0
  [1]

## raftsim checks the operations that several programs print (all)

  $ both="$(program history '' '"history": true'), $(program history '' '"history": true')"
  $ alone "$both"; verdict crash.json
  holds Linearizability 26 operations
  holds Client Programs' Checks 2 exits of programs
  AS EXPECTED; 1 expectation not checked
  $ alone "$both" "$stale"; failure crash.json --set duration=3s
  linearizability.printed_history
  [1]

## A program is killed if the run ends with faults, but what has exited is checked (all)

  $ never=(--set expect.progress_within=never)
  $ alone "$(program check)"; run calm.json "${never[@]}" | unwrap | pick -o 'killed without its last checks'
  killed without its last checks
  $ alone "$(program stale '' '"history": true')"; failure calm.json "${never[@]}"
  linearizability.printed_history
  [1]

## A history that cannot be read is no finding

  $ alone "$(program exit 0 '"history": true')"; error
  a client program has printed an invalid history: write whole operations, in JSON Lines with "start" and "end". The line is: first line

## A history without operations gets a remark (all)

  $ alone "$(program check '' '"history": true')"; run calm.json | unwrap | pick -o 'has printed no operation'
  has printed no operation

## Programs share the faults of clients

  $ alone "$(program check)" "$stale"
  $ cut='faults=[{at: 0s, cut: {from: clients, to: all}}]'
  $ run calm.json --set "$cut" --trace - | pick -o 'is lost|everything heals|client program 1 <-' | uniq | sed 3q
  is lost
  everything heals
  client program 1 <-
  [1]

## A program that no node answers has checked nothing (all)

  $ alone "$(program check)"; sed -i 's/, "127.0.0.1:{8000+node}"//' mine.json
  $ run calm.json | unwrap | pick -o 'no node ever answered .* count|127.0.0.1:8001 .not a node.'
  no node ever answered client program 1, so the run does not count
  127.0.0.1:8001 (not a node)
  $ alone "$(program wrong)"; error
  /programs/0: it exits with 64 before it has addressed any node. Its last line was: usage: client MODE NODES [ARGUMENT]
  $ alone "$(program wrong '' '"restart_on_exit": [64]')"; error | pick -o 'exits with 64'
  exits with 64
  $ alone "$(program once)"; refused run calm.json --set 'faults=[{at: 0s, cut: {from: clients, to: all}}]' | pick -o 'put that code into its "restart_on_exit"'
  put that code into its "restart_on_exit"

## A test of such runs is no pass (all)

  $ beside '{"command": "true"}' '"state": true,'
  $ raftsim test --node mine.json --runs required -q 2>/dev/null | unwrap | pick -o 'no node ever answered client program 1|UNDECIDED|PASSED'
  no node ever answered client program 1
  UNDECIDED
  [1]

## No server that fails all writes gets a pass (all)

refuser.c says how each of these fails. The test ends after one run without faults.

  $ tested() { raftsim test --node mine.json --runs required "$@" 2>&1; }
  $ for way in errors full echo late silent; do for kind in "check|$success" "history|$history"; do
  >   alone "$(program "${kind%|*}" '' "${kind#*|}")"; refusing $way
  >   tested -q --set duration=1s | unwrap | pick -o 'no node ever answered|printed no line|has no [a-z]+ that succeeded|(UNDECIDED|PASSED): [0-9]+ runs' | xargs echo $way
  > done; done
  errors printed no line UNDECIDED: 0 runs
  errors has no operation that succeeded UNDECIDED: 0 runs
  full printed no line UNDECIDED: 0 runs
  full has no write that succeeded UNDECIDED: 0 runs
  echo printed no line UNDECIDED: 0 runs
  echo has no operation that succeeded UNDECIDED: 0 runs
  late printed no line UNDECIDED: 0 runs
  late has no operation that succeeded UNDECIDED: 0 runs
  silent no node ever answered UNDECIDED: 0 runs
  silent no node ever answered UNDECIDED: 0 runs
  [1]

It shows what the program has printed and tried, also in a report.

  $ alone "$(program exit 0 "$success")"; tested --json report.json | sed 's/:800[1-3]/:PORT/g'
  Client program 1 printed last:
    first line
    0
  The test stopped after a first run without faults: client program 1 printed no
  line that matches its "success", so the run does not count. It tried
  127.0.0.1:PORT, 127.0.0.1:PORT, 127.0.0.1:PORT. Its last line was: first line
  UNDECIDED: 0 runs; * topics not reached (--node mine.json) (glob)
  [1]
  $ members idle_start <report.json | pick -o 'printed no line'
  printed no line

A single run gets a remark, and the program's checks are not said to hold.

  $ alone "$(program check '' "$success")"; refusing errors
  $ run calm.json | unwrap | pick -o "holds +Client|printed no line .* count|AS EXPECTED"
  printed no line that matches its "success", so the run does not count
  AS EXPECTED

## Without "success", a pass says that nothing is known to have worked (all)

  $ alone "$(program check)"; refusing errors
  $ raftsim test --node mine.json --runs required --shard 1/50 --json report.json 2>/dev/null | tail -n 1 | sed 's/[0-9]* runs*/N runs/'
  SHARD PASSED: N runs; nothing shows that an operation worked, so add "success"
  $ python3 -c 'import json; print(json.load(open("report.json"))["not_tested"])'
  ['state', 'progress', 'success']
  $ run calm.json | unwrap | pick -o 'nothing shows that an operation worked|add "success"'
  nothing shows that an operation worked
  add "success"

## A program's successes show progress, or its lack (all)

  $ for kind in "check|$success" "flush|$history"; do
  >   alone "$(program "${kind%|*}" '' "${kind#*|}")"; verdict crash.json | grep -v Linear
  >   refusing tired; run calm.json --set expect.progress_within=4s | unwrap | pick -o 'the client programs could not write|FAILED: Progress was violated'
  > done
  holds Progress 1 wait for progress
  holds Client Programs' Checks 1 exit of a program
  AS EXPECTED
  the client programs could not write
  FAILED: Progress was violated
  holds Progress 1 wait for progress
  holds Client Programs' Checks 1 exit of a program
  AS EXPECTED
  the client programs could not write
  FAILED: Progress was violated
  [1]

The server is not blamed if a program has stopped asking, or if its output waits in a buffer.

  $ for kind in "first|$success" "history|$history"; do
  >   alone "$(program "${kind%|*}" '' "${kind#*|}")"; refusing tired
  >   run calm.json --set expect.progress_within=4s | unwrap | pick -o 'holds +Progress|did not check that it makes progress|UNDECIDED|FAILED'
  > done
  did not check that it makes progress
  UNDECIDED
  did not check that it makes progress
  UNDECIDED
  [1]

## A program that crashes or hangs does not accuse the server (all)

  $ alone "$(program crash)"; failure calm.json; run calm.json -q >/dev/null
  contract.client_program_crashed
  [3]
  $ alone "$(program deaf)"; failure calm.json --set expect.progress_within=1s
  contract.client_program_hangs
  [3]

## A short command starts again, until it works after the faults

  $ alone "$(program once '' '"restart_on_exit": [0, 1]')"
  $ run crash.json --trace - | pick -o 'exits with [01]|AS EXPECTED' >exits; sort -u exits; tail -n 2 exits
  AS EXPECTED
  exits with 0
  exits with 1
  exits with 0
  AS EXPECTED

## One program prepares the cluster, and another uses its files after each start (all)

  $ beside "$(program unseal '{node}' '"after_start": true')" '"form": {"program": "./client init {nodes}"},'
  $ RAFTSIM_PRINTS=1 run crash.json --set duration=2s | pick -o '(same|other) secret [0-9]|^AS EXPECTED' | sort
  AS EXPECTED
  same secret 1
  same secret 2
  same secret 2
  same secret 3
  $ beside "$(program check)" '"form": {"program": "./client exit {nodes} 5"},'; error | pick -o '/form/program: .*'
  /form/program: it exits with 5. Its last line was: 5
  $ beside "$(program check)" '"form": {"program": "sleep 7"},'; error | pick -o '/form/program: .*'
  /form/program: it takes too long; raise "turn_ms"

## Mistakes in the file

  $ check() { raftsim check mine.json 2>&1 | sed -n 's/^mine.json:[0-9:]* //p'; }
  $ alone "$(program check '' '"after_start": true')"; check
  /programs: nothing could be checked; add a program without "after_start", or a "client"
  [2]
  $ for keys in '"exit_codes": {"0": "x", "256": "y", "ten": "z"}' '"success": "*"' "$success, $history" "$success, \"after_start\": true"; do
  >   beside "$(program check '' "$keys")"; check; done
  /programs/0/exit_codes/0: write an exit code from 1 to 255 as the key
  /programs/0/exit_codes/256: write an exit code from 1 to 255 as the key
  /programs/0/exit_codes/ten: write an exit code from 1 to 255 as the key
  /programs/0/success: this pattern cannot tell a success from an error; write words of the line, such as "wrote *"
  /programs/0/success: the "history" shows the successes already; leave this key out
  /programs/0/success: a program with "after_start" tests nothing; leave this key out
  [2]
  $ alone '{"comand": "x"}'; check
  /programs/0/comand: unknown key "comand"; did you mean "command"?
  [2]
  $ alone "$(program check)" '"leader": {"status": {"request": "x", "ok": "y"}},'; check
  /leader/status: a request needs the protocol of a "client"
  [2]
  $ alone "$(for _ in $(seq 16); do program check | tr '\n' ,; done) $(program check)"; check
  /programs: there can be at most 16 programs
  [2]
  $ alone '{"command": "./nowhere"}'; error
  ./nowhere: No such file or directory. A path counts from the folder of this file.

## The client in Go of the page (all)

  $ command -v go >/dev/null || exit 80
  $ example=../tests/nodes/native/go/client; rm client; CGO_ENABLED=0 go build -o client $example/client.go
  $ [ "$(grep -c . $example/client.go)" -le 35 ]
  $ cp $example/client.json mine.json; verdict crash.json
  holds Progress 1 wait for progress
  holds Client Programs' Checks 1 exit of a program
  AS EXPECTED
  $ sed -i "1a$stale" mine.json; run crash.json | pick -o 'key [0-9]+ was written, but is missing' | sed 's/[0-9][0-9]*/N/' | uniq
  key N was written, but is missing
  [1]
