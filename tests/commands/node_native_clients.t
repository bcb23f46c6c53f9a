The clients of the native kit, and the placeholders in its settings. The store in replies.c answers in the
forms that it is given.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ ln -s ../build/tests/nodes/native/replies .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ settings() { # WRITTEN FOUND MISSING CLIENT
  >   cat >mine.json <<END
  > {"command": "./replies $arguments", "election_timeout_ms": [150, 300], "nodes": [1, 1],$state$limit
  >  "addresses": ["${address:-"127.0.0.1:{7000+node}"}"], "client": {$4$client},
  >  "environment": {"WRITTEN": "$1", "FOUND": "$2", "MISSING": "$3", "LOST": "$lost", "WAIT_S": "$wait_s",
  >    "GLUE": "${state:+yes}"}}
  > END
  > }
  $ ok='HTTP/1.1 200 OK\r\n'; empty='Content-Length: 0\r\n\r\n'; sized='Content-Length: @n\r\n\r\n@v'
  $ http() { # BEFORE [FOUND [WRITTEN]]
  >   settings "$1${3:-$ok$empty}" "$1${2:-$ok$sized}" "$1"'HTTP/1.1 404 No\r\n'"$empty" '"protocol": "http",
  >     "read": {"request": "GET /key={key};"}, "write": {"request": "PUT /key={key};", "body": "{value}"'"$write}"
  > }
  $ bulk='$@n\r\n@v\r\n'
  $ redis() { # FOUND MISSING [WRITTEN]
  >   settings "${3:-+OK\\r\\n}" "$1" "$2" '"protocol": "redis", "read": {"request": "GET key={key};"'"$read"'},
  >     "write": {"request": "SET key={key}; {value}"'"$write}"
  > }
  $ lines() { # [WRITTEN]
  >   settings "${1:-done\\n}" 'is @v\r\n' 'none\n' '"protocol": "lines",
  >     "read": {"request": "key={key};", "ok": "is *", "missing": "none"},
  >     "write": {"request": "key={key}; {value}", "ok": "done"'"$write}"
  > }
  $ script() { # DURATION STEPS
  >   echo '{"description": "A test.", "nodes": 1, "duration": "'"$1"'", "workload": {"clients": 0},
  >     "expect": {"progress_within": "never"}, "faults": ['"$2"']}' >script.json
  > }
  $ script 300ms '{"at": "50ms", "propose": {"to": 1, "key": "a"}}, {"at": "100ms", "read": {"to": 1, "key": "a"}},
  >   {"at": "150ms", "read": {"to": 1, "key": "b"}}'
  $ run() { raftsim run script.json --node mine.json "$@" 2>&1; }
  $ verdict() { run | unnamed | pick '^(FAILED|AS EXPECTED)'; }

`works` says whether the write and both reads were understood at once. `first` prints the first result.

  $ works() {
  >   run --trace trace >out
  >   sed -n 's/.*client 1 \(wrote v1\|read v1\|read no value\).*/\1/p' trace | paste -sd, |
  >     sed 's/^wrote v1,read v1,read no value$/works/'
  > }
  $ first() { run --trace trace >out; pick -o "answers the ${1:-write} .*" <trace | sed -n '1s/^[^:]*: //p'; }
  $ printed() { RAFTSIM_PRINTS=1 run | tr -d '\r' | sed -n 's/cmd[0-9a-f]*x/VALUE/; s/^node 1: //p'; }

## An interim reply of HTTP is not the answer

  $ for interim in '100 Continue\r\n\r\n' '102 Processing\r\n\r\n@pHTTP/1.1 102\r\n\r\n@p' \
  >   '103 Early Hints\r\nLink: </a>\r\nContent-Length: 3\r\n\r\n'; do http "HTTP/1.1 $interim"; works; done
  works
  works
  works
  $ http 'HTTP/1.1 100 Continue\r\n\r\n' '' 'HTTP/1.1 503 Busy\r\nContent-Length: 4\r\n\r\nwait'; first
  unknown (the server answered: 503 wait)
  $ http 'HTTP/1.1 101 Switching\r\n\r\n'; first
  unknown (the server answered: 101 )

## Each way to delimit a body is read (all)

  $ chunks='\r\n\r\nA\r\n@h\r\n@p@x\r\n@t\r\n0\r\n\r\n'
  $ for found in "${ok}Transfer-Encoding:chunked$chunks" "${ok}transfer-encoding:\\t Chunked $chunks" \
  >   "${ok}Transfer-Encoding: identity, chunked$chunks" "${ok}Transfer-Encoding:\\r\\n chunked$chunks" \
  >   "${ok}Content-Length: 3\\r\\nTransfer-Encoding: chunked$chunks" \
  >   "$ok"'Transfer-Encoding: chunked\r\n\r\n00a;b=c\r@p\n@h\r@p\n@x \r\n@t\r\n0\r\nSum: 1\r\n\r\n' \
  >   "$ok"'Content-Length:@n\r\n\r@p\n@h@p@t' "$ok"'X-Content-Length: 3\r\nContent-Encoding: utf-8\r\n'"$sized" \
  >   'HTTP/1.0 200\r\n\r\n@h@p@t@c' '\r\n'"$ok$sized"; do http '' "$found"; works; done | uniq -c | squeeze
  10 works
  $ http '' '' 'HTTP/1.1 204 No Content\r\n\r\n'; works
  works

## Lines of HTTP may end with a bare LF

  $ http 'HTTP/1.1 100 Continue\n\n' 'HTTP/1.1 200 OK\nContent-Length: @n\n\n@v' 'HTTP/1.1 200 OK\r\nContent-Length: 0\n\r\n'; works
  works
  $ http '' 'HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n\nA\n@h\n@x\n@t\n0\n\n'; works
  works

## A reply that is cut short or is not HTTP is not an OK (all)

  $ for written in "$ok@c" "$ok"'Content-Length: 9\r\n\r\ndone@c' "$ok"'Transfer-Encoding:chunked\r\n\r\n4\r\ndone\r\n@c' \
  >   '+OK\r\n' "$ok"'Content-Length: -1\r\n\r\n' "$ok"'Content-Length: 1\r\n'"$empty" \
  >   "$ok"'Transfer-Encoding: chunked\r\n\r\nplain\r\n'; do http '' '' "$written"; first; done
  unknown (port 7001: Connection reset by peer after 17 bytes: HTTP/1.1 200 OK\r\n)
  unknown (port 7001: Connection reset by peer after 42 bytes: HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\ndone)
  unknown (port 7001: Connection reset by peer after 55 bytes: HTTP/1.1 200 OK\r\nTransfer-Encoding:chunked\r\n\r\n4\r\ndone\r\n)
  unknown (the server answered: (not HTTP) +OK)
  unknown (the server answered: (not HTTP) Content-Length: -1)
  unknown (the server answered: (not HTTP) Content-Length: 0)
  unknown (the server answered: (not HTTP) plain)

## The user's header replaces the kit's

  $ prints() { printed | sed 's/^\(Content-Length: \)\?[0-9a-f]\{2,\}$/\1SIZE/; /^$/d'; }
  $ http; prints
  PUT /key=a; HTTP/1.1
  Host: localhost
  Connection: close
  Content-Length: SIZE
  Content-Type: text/plain
  VALUE
  $ write=', "headers": ["host:kv{node}.example", "Connection: keep-alive", "Content-Length: 1",
  >   "content-type: a/b"]' http; prints
  PUT /key=a; HTTP/1.1
  Content-Length: SIZE
  host:kv1.example
  Connection: keep-alive
  content-type: a/b
  VALUE
  $ write=', "headers": ["Hostname: a", "Transfer-Encoding: chunked"]' http; prints
  PUT /key=a; HTTP/1.1
  Host: localhost
  Connection: close
  Hostname: a
  Transfer-Encoding: chunked
  Content-Type: text/plain
  SIZE
  VALUE
  0

## Each null of Redis means that the key has no value, unless the settings name another

  $ for null in '$-1' '*-1' _; do redis "$bulk" "$null\\r\\n"; works; done
  works
  works
  works
  $ read=', "missing": "$-1"' redis "$bulk" '*-1\r\n'; works
  wrote v1,read v1
  $ redis "$bulk" '-ERR _\r\n'; works
  wrote v1,read v1

## Values of RESP 3 are read to their end

  $ for found in '>2\r\n+a\r\n$1\r\nb\r\n@p'"$bulk" '|1\r\n+ttl\r\n:3\r\n@p'"$bulk" '=@n\r\n@p@v\r@p\n'; do
  >   redis "$found" '_\r\n'; works
  > done
  works
  works
  works
  $ read=', "ok": "%*"' redis '%1\r\n+value\r\n@p'"$bulk" '_\r\n'; works
  works
  $ redis "$bulk" '_\r\n' '!9\r\n@pBUSY wait\r\n'; first
  unknown (the server answered: !9 BUSY wait)

## Braces that are not a placeholder stay

  $ arguments='%logger{36} %d{yyyy} %-5.9c{short} ${home} [0-9]{3} 127.0.0.{1} {0} {} {literal:node} {literal:{node}}
  >   {all(,){literal:key}{node}} ${node} {{node}} {7000+1} {2*3} x{nodes}'
  $ arguments=$(echo $arguments); lines; printed | sed -n 's/^argument //p' | unwrap
  %logger{36} %d{yyyy} %-5.9c{short} ${home} [0-9]{3} 127.0.0.1 0 {} {node} {1} {key}1 $1 {1} 7001 6 x1
  $ write=', "headers": ["A: {12} {literal:value} {\"key\":{node}}"]' http; printed | pick ^A:
  A: 12 {value} {"key":1}

A port may be a lone number in braces.

  $ address='127.0.0.1:{7001}' client=', "port": "{7001}"' lines; works
  works

## An OK counts long after its client has moved on, in each protocol

The client gives up its write with the next step. The server answers after more than ten election timeouts.

  $ script 9s '{"at": "10ms", "propose": {"to": 1, "key": "a"}},
  >   {"at": "50ms", "propose": {"to": 1, "key": "lost", "client": 1}},
  >   {"at": "51ms", "read": {"to": 1, "key": "a", "client": 1}}, {"at": "8s", "read": {"to": 1, "key": "lost"}}'
  $ each() { # HTTP REDIS LINE
  >   lost="@w$1" http; verdict; lost="@w$2" redis "$bulk" '$-1\r\n'; verdict; lost="@w$3" lines; verdict
  > }
  $ wait_s=7 each "$ok$empty" '+OK\r\n' 'done\n'
  FAILED: Linearizability was violated
  FAILED: Linearizability was violated
  FAILED: Linearizability was violated
  [1]
  $ wait_s=7 each 'HTTP/1.1 503 No\r\n'"$empty" '-ERR no\r\n' 'failed\n'
  AS EXPECTED
  AS EXPECTED
  AS EXPECTED

## So does a certain refusal of a write that has taken effect

  $ script 9s '{"at": "50ms", "propose": {"to": 1, "key": "a", "client": 1}},
  >   {"at": "51ms", "read": {"to": 1, "key": "a", "client": 1}}'
  $ wait_s=7
  $ each() {
  >   http '' '' '@wHTTP/1.1 421 no\r\nContent-Length: 2\r\n\r\nno'; verdict
  >   redis "$bulk" '$-1\r\n' '@w-ERR no\r\n'; verdict; lines '@wno\n'; verdict
  > }
  $ write=', "refused": ["*no"]' each
  FAILED: Linearizability was violated
  FAILED: Linearizability was violated
  FAILED: Linearizability was violated
  [1]
  $ each
  AS EXPECTED
  AS EXPECTED
  AS EXPECTED

## Both count as well for a server that shows its state

  $ state='"state": true,' wait_s=7
  $ script 9s '{"at": "10ms", "read": {"to": 1, "key": "a"}},
  >   {"at": "50ms", "propose": {"to": 1, "key": "lost", "client": 1}},
  >   {"at": "51ms", "read": {"to": 1, "key": "a", "client": 1}}, {"at": "8s", "read": {"to": 1, "key": "lost"}}'
  $ lost='@wdone\n' lines; verdict
  FAILED: Linearizability was violated
  [1]
  $ lost='@wfailed\n' lines; verdict
  AS EXPECTED
  $ sed -i 's/"lost"/"a"/g' script.json
  $ lines '@wdone\n'; verdict
  AS EXPECTED
  $ write=', "refused": ["no"]' lines '@wno\n'; verdict
  FAILED: Linearizability was violated
  [1]
  $ lines '@wno\n'; verdict
  AS EXPECTED

## Another key's value is the server's fault in a pipeline, also with short commands (all)

Two reads share their connection with some seeds. With the others, the settings are doubted.

  $ script 4s '{"at": "10ms", "propose": {"to": 1, "key": "a"}}, {"at": "20ms", "propose": {"to": 1, "key": "b"}},
  >   {"at": "50ms", "read": {"to": 1, "key": "a"}}, {"at": "60ms", "read": {"to": 1, "key": "a"}}'
  $ limit='"max_command_length": 14,' client=', "pipelines": true' wait_s=1 redis '@w$@n\r\n@o\r\n' '$-1\r\n'
  $ for seed in {1..8}; do run --seed $seed | pick -o 'Linearizability was violated|written to another key'; done | sort -u
  Linearizability was violated
  written to another key
  [1]

## Only some clients wait that long, and none for ever

  $ script 40s "$(for n in {1..40}; do echo '{"at": "'$((n * 10))'ms", "read": {"to": 1, "key": "a", "client": 1}},
  >   {"after": "1ms", "propose": {"to": 1, "key": "b", "client": 1}}'; done | paste -sd, | sed 's/,,/,/g')"
  $ lines; sed -i 's/"MISSING": "[^"]*"/"MISSING": ""/' mine.json; run --trace trace >out
  $ pick 'timed out' <trace | cut -d. -f1 | tr -d '[ ' | uniq -c | squeeze
  8 3
  32 30
