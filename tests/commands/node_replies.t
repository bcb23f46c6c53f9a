What the reply to a client means. Each kit gets the same table of replies to a read, in which `@v` is the key's
value and `@q` its previous one. Only the key "odd" is answered so, and other reads work.

  $ scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "never"}, "faults": [
  >   {"at": "500ms", "propose": {"to": 1, "key": "odd"}}, {"at": "600ms", "propose": {"to": 1, "key": "odd"}},
  >   {"at": "700ms", "read": {"to": 1, "key": "odd"}}]' >odd.json
  $ cat >table <<'END'
  > @v|client 1 read v2
  > value: @v, again: @v|client 1 read v2
  > cafe 12 @v cmd|client 1 read v2
  > @v cmd00ffx|v3 = two-or-more-values
  > @q|got v1 instead of v2
  > @v@q|written by nobody
  > @q @v|v3 = two-or-more-values
  > @v @v @q|v3 = two-or-more-values
  > cmd00x garbage|v3 = not-a-value
  > END
  $ check() { # `prepare FORM` sets $node
  >   while IFS='|' read -r form wanted; do
  >     prepare "$form"; raftsim run odd.json --node "$node" --trace trace >out 2>&1 </dev/null
  >     grep -q '^AS EXPECTED' out && cp trace out
  >     unwrap <out | grep -E "$wanted" >/dev/null && echo right || echo "$form: $(tail -n 3 out)"
  >   done <table | uniq -c | squeeze
  > }
  $ native() { # CLIENT [WRITTEN [FOUND [MISSING [LOST]]]]
  >   [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  >   ln -sf ../build/tests/nodes/native/replies .; export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  >   cat >mine.json <<END
  > {"command": "./replies", "election_timeout_ms": [150, 300], "nodes": [1, 1], "addresses": ["127.0.0.1:7001"],
  >  "environment": {"WRITTEN": "${2:-done\\n}", "FOUND": "${3:-is @v\\n}", "MISSING": "${4:-none\\n}", "LOST": "done\\n",
  >    "ODD": "$odd", "WAIT_S": "1000"}, "client": {$1, "write": {"request": "key={key}; {value}", "ok": "done"},
  >    "read": {"request": "key={key};", "ok": "is *", "missing": "none"}}}
  > END
  > }
  $ lines='"protocol": "lines"'
  $ scenario '"nodes": 1, "workload": {"clients": 2, "rate": "20/s", "keys": 2, "operations": {"set": 1, "read": 1}},
  >   "expect": {"progress_within": "4s"}' >calm.json
  $ mistake() { refused raftsim run "${1:-calm.json}" --node mine.json | sed "s/^raftsim: --node '[^']*': //; s/cmd[0-9a-f]*x/VALUE/g"; }

## The native kit (all)

  $ native "$lines"; prepare() { odd="is $1\\n" native "$lines"; node=mine.json; }; check
  9 right

## The Python kit (all)

  $ cp ../tests/python/{store_raft,threaded_raft}.py .; sed '$d' ../tests/python/store.py >odd.py
  $ cat >>odd.py <<'END'
  > import os
  > class Odd(Served):
  >     values = "", ""
  >     def write(self, key, value):
  >         self.values = value, self.values[0]
  >         return super().write(key, value)
  >     def read(self, key):
  >         odd = os.environ["ODD"].replace("@v", self.values[0]).replace("@q", self.values[1])
  >         return odd if key == "odd" else super().read(key)
  > raftsim.run(Odd)
  > END
  $ prepare() { export ODD=$1; node=./odd.py; }; check
  9 right

## The Go kit (all)

  $ command -v go >/dev/null || exit 80
  $ mkdir store; cp ../tests/nodes/go/go.mod ../tests/nodes/go/raft/*.go store
  $ cat >store/store.go <<'END'
  > package raft
  > import ("errors"; "os"; "strings"; "time")
  > func (s *Server) put(key, value string) error {
  >     if !s.Submit(key + "=" + value) { return errors.New("not the leader") }
  >     for index := len(s.log) - 1; s.commit < index; { time.Sleep(10 * time.Millisecond) }
  >     return nil
  > }
  > func (s *Server) get(key string) (string, error) {
  >     value, previous := "", ""
  >     for _, e := range s.log[:s.commit+1] {
  >         if strings.HasPrefix(e.Command, key+"=") { value, previous = valueOf(e.Command), value }
  >     }
  >     if key == "odd" { value = strings.NewReplacer("@v", value, "@q", previous).Replace(strings.Join(os.Args[1:], " ")) }
  >     return value, nil
  > }
  > func valueOf(command string) string { return command[strings.Index(command, "=")+1:] }
  > END
  $ sed -i -e 's/Propose: s.Submit/Put: s.put, Get: s.get/; s/s.log\[i\].Command/valueOf(&)/' \
  >   -e 's/uint64(index), command)/uint64(index), valueOf(command))/' \
  >   -e 's/Options{/&Features: []string{"put", "get"}, /' store/raftsim.go
  $ raftsim build-go store -o go-store 2>&1 | without_build_notices

`Get` returns the value alone, so anything around it is damage.

  $ sed -i '/^[^|]* /s/|.*/|v3 = not-a-value/' table; echo '@v0|v3 = not-a-value' >>table
  $ prepare() { node="./go-store $1"; }; check
  10 right

## A server whose replies always have another value is not accused (all)

  $ native "$lines" '' 'is @v after @q\n'; mistake | cut -d. -f1
  most reads return several values, or a list twice, also in a run without faults
  $ native "$lines" '' 'is @v, or @v\n'; raftsim run calm.json --node mine.json | tail -n 1
  AS EXPECTED (--node mine.json)

## A reply that fits no pattern is shown beside the patterns, with its end (all)

  $ native "$lines" "hello $(printf '%0400d') Done\\n"; mistake | sed 's/00*/0/g'
  no write has worked in a run without faults. If a reply means success, let your file take it for that. Otherwise the port or the request is wrong, or the server takes no writes. The last replies were:
    node 1: the server answered: hello 0...0 Done
    /client/write: "ok" is 'done'
  $ native "$lines" '' 'has @v\n'; mistake
  no read has returned a value in a run without faults. If a reply has the value, let your file take it. Otherwise the request is wrong, or the server answers no reads. The last replies were:
    node 1: the server answered: has VALUE
    /client/read: "ok" is 'is *', and "missing" is 'none'

So is one whose end is not recognised.

  $ native '"protocol": "raw", "until": ["*."]' 'done\r\n'; mistake | sed 1d
    node 1: port 7001: Connection timed out after 6 bytes: done\r\n
    /client/until: the reply is not complete by ["*."]
  $ native '"protocol": "raw", "frame": {"length": "u8"}' '\u0005done'; mistake | sed 1d
    node 1: port 7001: Connection timed out after 5 bytes: \x05done
    /client/frame: the reply is not complete by {"length":"u8"}

## A pattern that stops fitting is not taken for a stall (all)

  $ native "$lines" 'done @i\n'; sed -i 's/"ok": "done"/"ok": "done ?"/' mine.json
  $ sed 's/"1s"/"3s"/' calm.json >long.json; mistake long.json | sed 's/[0-9][0-9]*$/N/'
  replies fit their pattern at first, and later none does, also in a run without faults. If a reply means success, let your file take it for that. Otherwise the server stops working. The last replies were:
    node 1: the server answered: done N
    /client/write: "ok" is 'done ?'

## A lost write is not taken for a stall, and a stall still fails (all)

  $ script() { scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "2s"},
  >   "faults": [{"at": "50ms", "propose": {"to": 1, "key": "'$1'"}}]' >script.json; }
  $ script lost; native "$lines" '' '' 'no such key\n'; mistake script.json
  each read of a key without a value fails, also in a run without faults. Let your file recognise that reply, or raftsim cannot tell a lost write from a failed read. The last replies were:
    node 1: the server answered: no such key
    /client/read: "ok" is 'is *', and "missing" is 'none'
  $ native "$lines"; raftsim run script.json --node mine.json | pick '^FAILED'
  FAILED: Linearizability was violated (--node mine.json)
  [1]
  $ script odd; odd='busy\n' native "$lines"; raftsim run script.json --node mine.json | unwrap | pick -o 'The last read[^)]*\)|FAILED: [^(]* was violated'
  The last read failed at node 1 with "the server answered: busy" (/client/read: "ok" is 'is *', and "missing" is 'none')
  FAILED: Progress was violated
  [1]

## A test keeps to the file's size of cluster, and counts the reads that fit no pattern (all)

The second run has many reads.

  $ native "$lines" '' '' 'no such key\n'
  $ raftsim test --node mine.json --runs 2 --shard 2/2 -j 1 --set workload.keys=8 -v --json report.json 2>&1 | unwrap | pick -o 'Not checked: [1-9][^.]*' | sed 's/[0-9][0-9]*/N/'
  Not checked: N reads whose reply fit no pattern, such as an error
  [1]
  $ grep -c '"uninterpreted_reads"' report.json
  1

## A saved stall is not shrunk with a file whose pattern fits no reply (all)

  $ scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "2s"},
  >   "faults": [{"at": "50ms", "propose": {"to": 1, "key": "odd"}}]' >stall.json
  $ odd='busy\n' native "$lines"; raftsim run stall.json --node mine.json --failures saved | pick '^FAILED'
  FAILED: Progress was violated (--node mine.json)
  [1]
  $ native "$lines" 'stored\n'; refused raftsim shrink saved/*.json --node mine.json -o min.json | pick -o '"ok" is .done.'
  "ok" is 'done'
