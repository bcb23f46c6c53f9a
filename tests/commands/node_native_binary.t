Binary protocols in the native kit: by templates, with the store in replies.c, and by glue, with service.cc.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ native=../build/tests/nodes/native
  $ ln -s $native/replies $native/service .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ raw() { # WRITTEN FOUND MISSING CLIENT [OK]
  >   cat >mine.json <<END
  > {"command": "./replies", "election_timeout_ms": [150, 300], "nodes": [1, 1], "addresses": ["127.0.0.1:7001"],
  >  "environment": {"WRITTEN": "$1", "FOUND": "$2", "MISSING": "$3"},
  >  "client": {"protocol": "raw", $4, "read": {"request": "key={key};", "ok": "*cmd*", "missing": "*none"},
  >    "write": {"request": "${head}key={key};{value}", "ok": "${5:-ok}"}}}
  > END
  > }
  $ scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "never"}, "faults": [
  >   {"at": "50ms", "propose": {"to": 1, "key": "a"}}, {"at": "100ms", "read": {"to": 1, "key": "a"}},
  >   {"at": "150ms", "read": {"to": 1, "key": "b"}}]' >script.json
  $ run() { raftsim run "${scenario:-script.json}" --node mine.json "$@" 2>&1; }
  $ works() {
  >   run --trace trace >out
  >   sed -n 's/.*client 1 \(wrote v1\|read v1\|read no value\).*/\1/p' trace | paste -sd, |
  >     sed 's/^wrote v1,read v1,read no value$/works/'
  > }
  $ error() { refused run | sed "s/^raftsim: --node '[^']*': //"; }

## A raw request has numbers and bytes

The store prints a zero as `~`. The bytes 36 and 37 are `$` and `%`, after which other notations keep their braces.

  $ request() { head=$1 raw ok '' '' '"until": ["ok"]'; }
  $ sent() { request "$1"; RAFTSIM_PRINTS=1 run | sed -n 's/^node 1: \(.*\)key=.*/\1/p'; }
  $ sent '{u8:65} {be16:16706} {le16:16706} {be32:65} {le32:65} {be64:65} {le64:65} {bytes:41004a}'
  A AB BA ~~~A A~~~ ~~~~~~~A A~~~~~~~ A~J
  $ sent '{u8:36}{u8:37}{length:{be32:1}{key}} {hex:{le32:{length:a{bytes:00ff}}}} {base64:{bytes:0000ff}}'
  $%5 03000000 AAD/
  $ for head in '{u8:256}' '{be32:{key}}' '{le16:}' '{be64:18446744073709551616}' '{bytes:abc}'; do request $head; error; done
  {u8:256}: this is not a number from 0 to 255
  {be32:a}: this is not a number from 0 to 4294967295
  {le16:}: this is not a number from 0 to 65535
  {be64:18446744073709551616}: this is not a number from 0 to 18446744073709551615
  {bytes:abc}: write two hexadecimal digits for each byte

Any other text keeps these braces.

  $ request ''; sed -i 's#./replies#& {be32:1} {bytes:41}#' mine.json; RAFTSIM_PRINTS=1 run | pick argument
  node 1: argument {be32:1}
  node 1: argument {bytes:41}

## A reply ends where its length says, although the connection stays open (all)

  $ raw '@0@p\u0002o@pk' '@0@b@h@p@t' '@0\u0004none' '"frame": {"length": "be16"}'; works
  works
  $ raw '\u0002@0@0@0ok' '@b@0@0@0@v' '\u0004@0@0@0none' '"frame": {"length": "le32"}'; works
  works
  $ raw 'R\u0002@0%ok' 'R@b@0@0@v' 'R\u0004@0@0none' '"frame": {"length": "u8", "before": 1, "extra": 2}' 'R%00%25ok'; works
  works
  $ raw '@0\u0004ok' '' '@0\u0006none' '"frame": {"length": "be16", "counts_itself": true}'; works | cut -d, -f1
  wrote v1
  $ raw 'RR\u0005ok' '' 'RR\u0007none' '"frame": {"length": "u8", "before": 2, "counts_itself": true, "extra": -2}' RRok; works | cut -d, -f1
  wrote v1

With `until`, a reply has several frames. A frame that is cut short is no reply.

  $ hello='\u0002hi@p'
  $ raw "$hello"'\u0002ok' "$hello@b@v" "$hello"'\u0004none' '"frame": {"length": "u8"}, "until": ["hi?*"]' hiok; works
  works
  $ raw '\u0003ok@c' '' '\u0004none' '"frame": {"length": "u8"}' 'ok*'; works | sed 's/^$/nothing/'
  nothing
  $ raw '@0ok' '@0@v' '@0none' '"until": ["*ok", "*x", "*none"]' ' ok'; works
  works
  $ raw '' '' '' '"frame": {"length": "be24"}'; error
  mine.json:3:52: /client/frame/length: "be24" is not known; did you mean "be64"? (it can be "u8", "be16", "be32", "be64", "le16", "le32" or "le64")
  $ sed -i 's/"raw"/"lines"/' mine.json; error
  mine.json:3:34: /client/frame: this needs the protocol "raw"
  mine.json:3:54: /client/frame/length: "be24" is not known; did you mean "be64"? (it can be "u8", "be16", "be32", "be64", "le16", "le32" or "le64")

## Glue takes the writes and reads, with and without the state (all)

  $ glue() {
  >   echo '{"command": "./service {node} {nodes}", "election_timeout_ms": [150, 300], "environment": {"DEFECT": "'"$1"'"},
  >     "addresses": ["127.0.0.1:{7000+node}"], "client": {"protocol": "glue"}, "state": '"$2"'}' >mine.json
  > }
  $ verdict() { run --portable "$@" | unnamed | pick '^(FAILED|AS EXPECTED)'; }
  $ scenario=test/own-service
  $ glue '' false; verdict --trace trace
  AS EXPECTED; 1 expectation not checked
  $ sed 's/ of client [0-9]*//' trace | pick -o 'answers the (read: ok|write: (ok|refused .the server))' | sort -u
  answers the read: ok
  answers the write: ok
  answers the write: refused (the server
  $ glue '' true; verdict
  AS EXPECTED
  $ glue early_reply false; run --portable --seeds 1..20 --until-failure -q | pick -o '[A-Z][A-Za-z -]* was violated'
  Linearizability was violated
  [1]
