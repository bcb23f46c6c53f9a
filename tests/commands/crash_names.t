The name that each runtime's crash gets, with each kind of node. Saved failures and baselines hold these names,
so add reports, and change no name.

  $ crashes=../tests/nodes/crashes
  $ scenario '"nodes": 3, "workload": {"clients": 0}, "expect": {"progress_within": "never"}' >s.json
  $ each_report() { # COMMAND
  >   for report in $(sed -n 's/^== //p' $crashes/reports.txt); do
  >     awk -v wanted=$report '$1 == "==" { name = $2; next } name == wanted' $crashes/reports.txt >words
  >     echo "$report: $("$@")"
  >   done
  > }
  $ saved() { # KEY NODE
  >   rm -rf f; raftsim run s.json --node "$2" --failures f >/dev/null 2>&1 && echo 'no failure' ||
  >     sed -n "/^  \"failure\"/,/^  }/s/^ *\"$1\": \"\(.*\)\",/\1/p" f/*.json
  > }
  $ server() { # COMMAND
  >   [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  >   cat >server.json <<END
  > {"command": "$1 {7000+node}", "election_timeout_ms": [150, 300], "addresses": ["127.0.0.1:{7000+node}"],
  >  "restart_on_exit": [1], "client": {"protocol": "redis"}}
  > END
  > }

## A program (all)

  $ sed 's/kill -ABRT/cat words >\&2; &/' ../tests/released/failing.sh >failing.sh
  $ each_report saved check 'sh failing.sh abort'
  assert: contract.program_crashed: raft in log.c:12
  c++: contract.program_crashed: terminate called after throwing an instance of
  c++-own-type: contract.program_crashed: abort
  asan: contract.program_crashed: abort at log.cc:5
  ubsan: contract.program_crashed: error in log.c:9
  go-panic: contract.program_crashed: panic: runtime error: index out... at log.go:12
  go-logger: contract.program_crashed: panic: tocommit at log.go:40
  go-overflow: contract.program_crashed: fatal error at log.go:8
  go-signal: contract.program_crashed: abort
  rust: contract.program_crashed: thread in log.rs:8
  old-rust: contract.program_crashed: thread in log.rs:8
  python: contract.program_crashed: KeyError in on_timer
  python-assert: contract.program_crashed: AssertionError in on_timer at raft.py:4
  java: contract.program_crashed: Exception in thread
  node: contract.program_crashed: TypeError
  own-check: contract.program_crashed: abort
  recovered: contract.program_crashed: http
  log: contract.program_crashed: abort

## An adapter (all)

  $ unless_sanitized; [ -z "$(left_out symbols)" ] || exit 80
  $ cc -g -w -shared -fPIC -I../tests/.. -Dabort=last_words ../tests/nodes/unruly_node.c $crashes/last_words.c -o u.so
  $ UNRULY=die each_report saved site ./u.so | sed 's/ *in last_words.*//'
  assert: Assertion `term > 0' failed
  c++: terminate called after throwing an instance of 'std::logic_error'
  c++-own-type: terminate called after throwing an instance of 'Gap'
  asan: AddressSanitizer: heap-use-after-free
  ubsan: runtime error: index N out of bounds for type 'int
  go-panic: panic: runtime error: index out of range in raft.(*Log).at@log.go:12
  go-logger: panic: tocommit(N) is out of range in main.commitTo@log.go:40
  go-overflow: fatal error: stack overflow in main.leaf@log.go:2
  go-signal: crash
  rust: panicked at src/log.rs:8:5:
  old-rust: panicked at 'no entry 7', src/log.rs:8:5
  python: crash
  python-assert: AssertionError
  java: crash
  node: crash
  own-check: CHECK failed: index N <= last
  recovered: runtime error: invalid memory address
  log: crash

## A native server, which is restarted after its exit unless it has crashed (all)

  $ server ./last_words; cc $crashes/last_words.c -o last_words
  $ each_report saved check server.json
  assert: contract.program_crashed: raft in log.c:12
  c++: contract.program_crashed: terminate called after throwing an instance of
  c++-own-type: node.ended
  asan: node.ended
  ubsan: no failure
  go-panic: contract.program_crashed: panic: runtime error: index out... at log.go:12
  go-logger: contract.program_crashed: panic: tocommit at log.go:40
  go-overflow: contract.program_crashed: fatal error at log.go:8
  go-signal: node.ended
  rust: contract.program_crashed: thread in log.rs:8
  old-rust: contract.program_crashed: thread in log.rs:8
  python: contract.program_crashed: KeyError in on_timer
  python-assert: contract.program_crashed: AssertionError in on_timer at raft.py:4
  java: contract.program_crashed: Exception in thread
  node: contract.program_crashed: TypeError
  own-check: no failure
  recovered: no failure
  log: no failure

## A native server in Go (all)

  $ command -v go >/dev/null || exit 80
  $ go build ../tests/nodes/native/go/ways/ways.go
  $ for way in index logger again fatal; do server "./ways $way"; saved check server.json; done
  contract.program_crashed: panic in ways.go:21
  contract.program_crashed: panic in ways.go:15
  contract.program_crashed: panic in ways.go:25
  contract.program_crashed: panic in ways.go:28
