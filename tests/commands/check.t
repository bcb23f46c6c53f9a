`raftsim check`, and files that cannot be read.

## It answers programs in JSON

  $ printf '{"description": "x",\n "nodes": 0}' | raftsim check --json - 2>/dev/null
  {"scenario":"-","valid":false,"problems":[{"line":2,"column":11,"pointer":"/nodes","message":"0 is not a whole number from 1 to 128"}],"remarks":[]}
  [2]
  $ raftsim check --json ../scenarios/figure-8.json /none 2>&-
  {"scenario":"../scenarios/figure-8.json","valid":true,"problems":[],"remarks":[]}
  {"scenario":"/none","valid":false,"problems":[{"line":0,"column":0,"pointer":"","message":"No such file or directory"}],"remarks":[]}
  [2]
  $ raftsim help schema | cmp - ../scenarios/schema/scenario.schema.json

## It complains of files

  $ refused raftsim run /nowhere/x.json
  raftsim: /nowhere/x.json: No such file or directory
  $ printf '{"nodse": 3}' | refused raftsim run -
  standard input:1:2: /nodse: unknown key "nodse"; did you mean "nodes"?
  $ printf '{' | raftsim check - 2>/dev/null
  standard input:1:2: the file ends here, where JSON expects a key in quotation marks
  [2]
  $ printf '' | raftsim check - 2>/dev/null
  standard input:1:1: the file is empty
  [2]
  $ scenario | raftsim check - 2>/dev/null
  standard input: ok
  $ scenario | refused raftsim check /nowhere/x.json - | sort
  raftsim: /nowhere/x.json: No such file or directory
  standard input: ok

## Of many problems, the first are printed, and --json has all

  $ scenario "$(seq -f '"key%g": 1' -s , 1000)" >many.json
  $ refused raftsim check many.json | sed -n '$p;$='
  many.json: 980 more messages are not shown
  21
  $ raftsim check many.json --json | grep -o pointer | wc -l
  1000
  [2]

## A space may stand before a unit, as raftsim prints it

  $ hash() { scenario "$1" | raftsim run - --json | members hash; }
  $ keys='"network": {"delay": "1.5ms", "drop": "2%", "bandwidth": "10MB/s"}, "workload": {"rate": "50/s"}'
  $ [ "$(hash "$keys")" = "$(hash "$(sed 's/\([0-9]\)\([mM%/]\)/\1 \2/g' <<<"$keys")")" ]
  $ scenario '"network": {"delay": "1  ms"}' | refused raftsim check - | pick -o 'is not a duration'
  is not a duration

## A server's file gets the messages of a scenario

  $ cat >server.json <<'END'
  > {
  >   "comand": "./server {node}",
  >   "election_timeout_ms": [300, 150],
  >   "adresses": ["127.0.0.1:{7000+node}"],
  >   "port": "6379",
  >   "environment": {"LEVEL": 3},
  >   "client": {"protocol": "htpp", "write": {"requets": "PUT /{key}"}}
  > }
  > END
  $ refused raftsim check server.json
  server.json:2:3: /comand: unknown key "comand"; did you mean "command"?
  server.json:3:26: /election_timeout_ms: the minimum must come first, but it is larger than the maximum
  server.json:4:3: /adresses: unknown key "adresses"; did you mean "addresses"?
  server.json:5:3: /port: unknown key "port"; it belongs in "client", as in "client": {"port": "6379"}
  server.json:6:28: /environment/LEVEL: 3 is not a string; write text in quotation marks
  server.json:7:26: /client/protocol: "htpp" is not known; write "redis", "http", "lines", "raw" or "glue"
  server.json:7:44: /client/write/requets: unknown key "requets"; it resembles "request", which would be refused too: the request lacks {value}
  $ raftsim check server.json --json | members valid line | xargs
  valid:false line:2 line:3 line:4 line:5 line:6 line:7 line:7
  [2]

It has to be JSON in UTF-8.

  $ printf '{"comment": "gr\374n", "command": "./server"}' | refused raftsim check -
  standard input:1:16: this is not UTF-8
  $ printf '{"comment": "",\n "command": "./server", "election_timeout_ms": [150, 300],
  >   "addresses": ["{node}:1"], "nodes": [3, 5.5], "state": true}' >good.json
  $ raftsim check good.json | pick -o "^good.json: ok"
  good.json: ok
  $ sed 's/true/1/' good.json | refused raftsim check -
  standard input:3:58: /state: 1 is not true or false; write one of them, without quotation marks
  $ sed 's/"command": "..server",//' good.json | refused raftsim check - | pick -o 'the key .* is missing'
  the key "command" is missing
  $ refused raftsim run good.json | pick -o 'this is .*'
  this is a server's file for the native kit, not a scenario; use 'raftsim test --node FILE'

The shipped files are valid.

  $ raftsim check ../tools/nodes/servers ../tests/nodes/native/*.json >/dev/null

## Placeholders, addresses and command lines are checked as in a run

  $ [ -x "$(dirname "$(realpath "$(command -v raftsim)")")/nodes/native/kit" ] || exit 80
  $ cat >server.json <<'END'
  > {"command": "true {id}", "upgrade": "true 'a", "election_timeout_ms": [150, 300],
  >  "addresses": ["127.0.0.1:7000"], "environment": {"A": "${home} {nod}"},
  >  "client": {"protocol": "redis", "port": "x{node}", "read": {"request": "GET {key} {value}"}}}
  > END
  $ refused raftsim check server.json | sed 's/ There are sums.*//'
  server.json:1:13: /command: there is no placeholder {id} here.
  server.json:1:37: /upgrade: a quote has no end: true 'a
  server.json:2:15: /addresses: the nodes 1 and 2 both have 127.0.0.1:7000. Put {node} into the host or the port.
  server.json:2:50: /environment: there is no placeholder {nod} here.
  server.json:3:42: /client/port: x1 is not a port
  server.json:3:61: /client/read: there is no placeholder {value} here.

A missing program is not a mistake in the file.

  $ echo '{"command": "./later", "election_timeout_ms": [150, 300], "addresses": ["n{node}:1"], "state": true}' >server.json
  $ raftsim check server.json
  server.json: ok, with remarks:
  server.json:1:13: /command: ./later: No such file or directory. A path counts from the folder of this file.
  $ raftsim check --json - <server.json | members valid id
  "valid":true
  "id":"cannot_run_here"
  $ cp /bin/true later; raftsim check server.json
  server.json: ok

## A want of memory is not a mistake in the file

  $ { printf '{"faults": ['; yes '0,' | head -n 190000; printf '0]}'; } >large.json
  $ unless_sanitized
  $ (ulimit -v 100000 && raftsim check - <large.json)
  raftsim: out of memory
  [3]

## A file that does not fit into memory is bad input for every command

  $ unless_sanitized
  $ truncate -s 1G large.json
  $ for command in replay explain view shrink merge check-history 'test --node' 'measure leader-crash --beside'; do
  >   (ulimit -v 500000 && refused raftsim $command large.json)
  > done | uniq -c
        8 raftsim: large.json: the file does not fit into memory

## So is a file whose text fits, but whose values do not (all)

  $ unless_sanitized
  $ { printf '['; yes '0,' | head -n 3000000; printf '0]'; } >large.json
  $ for command in replay explain view shrink merge check-history 'test --node' 'measure leader-crash --beside'; do
  >   (ulimit -v 150000 && refused raftsim $command large.json)
  > done | pick -o 'large.json.*(memory|too large|no operations)' | sort | uniq -c
        3 large.json: the file is too large
        1 large.json:1: no operations
        4 large.json:1:1: the file does not fit into memory

## Each shipped scenario has a description

  $ find -L ../scenarios -name '*.json' ! -path '*/schema/*' ! -path '*/recipes/paper/*' >all
  $ [ "$(wc -l <all)" -gt 100 ]
  $ xargs grep -zLE '"description":\s*"[^"]' <all

## Without a description, a scenario has the name of its file

  $ mkdir d; echo '{"duration": "1s"}' >'d/a "b".json'; echo '{"description": "", "duration": "1s"}' >d/c.json
  $ raftsim run d --json | pick -o '"description":"[^,]*'
  "description":"a \"b\".json"
  "description":"c.json"
  $ raftsim run - --json <d/c.json | members description
  "description":"standard input"

A saved failure keeps it.

  $ raftsim sweep d/c.json --seeds 1..1 --set expect.commits_at_least=100000 --failures kept >/dev/null 2>&1
  [1]
  $ raftsim explain kept/c-1.json | sed -n 2p
    c.json
  [1]

## The short forms of a range give the run of the long one

  $ ranges() { # DISTRIBUTION RANGE [OPTION...]
  >   scenario "\"network\": {\"delay\": $1}, \"raft\": {\"election_timeout\": $2},
  >     \"faults\": [{\"at\": $1, \"pause\": 1, \"for\": $1}]" | raftsim run - --json "${@:3}" | members hash
  > }
  $ compare() {
  >   { ranges '{"uniform": ["1ms", "20ms"]}' '["200ms", "300ms"]' "$@"
  >     ranges '["1ms", "20ms"]' '"200ms..300ms"' "$@"
  >     ranges '"1ms..20ms"' '"200ms .. 300ms"' "$@"
  >   } | uniq -c | awk '{print $1}'
  > }
  $ compare
  3
  $ compare --election-timeout 1s
  3
  $ compare --set raft.election_timeout.1=400ms --set network.delay.uniform.0=5ms
  3
  $ for value in 2ms..9ms '[2ms,9ms]' '"2ms..9ms"' '{uniform:2ms..9ms}'; do
  >   scenario | raftsim run - --json --election-timeout 1s --set "disk.fsync=$value" | members hash
  > done | uniq -c | awk '{print $1}'
  4

What is drawn from a range is reported.

  $ scenario '"faults": [{"at": "1ms..20ms", "pause": 1}]' | raftsim run - --details | pick -o 'faults.0.at=[0-9.]+ms'
  faults.0.at=13.606ms
