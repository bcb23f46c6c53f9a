Today's command takes what release 1.4.0 wrote: saved failures, a shrunk scenario, baselines and reports.

  $ released=../tests/released; stored=$released/491bc0e6

`replay NAME [NODE]` prints whether that failure is the same, and whether each step of its run is.

  $ replay() { raftsim replay $stored/saved/$1.json ${2:+--node "$2"} --search 0 --json 2>errors | members end same_hash | xargs; }

`adapter SCRIPT` builds my.so from the adapter of release 1.2.0, after sed has edited its Raft. With `bug`, that ignores a
failed save of its vote.

  $ adapter() {
  >   cp $released/e927cb26/adapter/*.[ch] .; sed -i "$1" raft.c
  >   cc -g -shared -fPIC -I../tests/.. raft.c node.c -o my.so
  > }
  $ bug='s/(!raft->host.save_vote(.*, vote)/& \&\& false/'
  $ last_word() { "$@" 2>&1 | pick -o '^(PASSED|FAILED|UNDECIDED)'; }
  $ verdict() { last_word raftsim test --node ./my.so --runs required --no-shrink -j 1 "$@"; }

## A failure of the built-in Raft, and one of a program

  $ replay builtin
  end:same same_hash:true
  [1]
  $ cp $released/failing.sh .; replay program 'sh failing.sh crashed'
  end:same same_hash:true
  [3]

## The shards of a test and of a sweep merge

  $ raftsim merge $stored/reports/test-[12].json | pick -o '^FAILED: .* runs'
  FAILED: 1 cause in 75 runs
  [1]
  $ raftsim merge $stored/reports/sweep-[12].json | pick -o '^FAILED: .* runs'
  FAILED: 30 of 30 runs
  [1]

## A rule that the other build broke too is old

  $ last_word raftsim merge $stored/reports/against.json
  PASSED

## A report that passed with a broken rule opens, and fails today

  $ last_word raftsim merge $stored/reports/rule-passed.json
  FAILED
  [1]

## A failure of an adapter, and a shrunk scenario (all)

  $ adapter ''; replay adapter ./my.so
  end:same same_hash:true
  [1]
  $ raftsim run $stored/adapter/shrunk.json --node ./my.so >out
  $ adapter "$bug"; last_word raftsim run $stored/adapter/shrunk.json --node ./my.so
  FAILED
  [1]

## The baseline accepts its causes (all)

  $ adapter "$bug"; verdict --baseline $stored/adapter/baseline.json
  PASSED

## A baseline without causes accepts the rule that it lists (all)

This leader also commits entries of the term before its own.

  $ cp $released/ad474e2a/adapter/my_* .; sed -i 's/\.term == raft->term) {/.term + 1 >= raft->term) {/' my_raft.c
  $ cc -g -shared -fPIC -I../tests/.. my_*.c -o my.so
  $ verdict --baseline $stored/adapter/only-a-rule.json
  PASSED

## A failure behind the kit for Python (all)

Behind a kit, the hash of a run may depend on the version of the language or of the C library.

  $ cp $released/a6dace16/python/*.py .
  $ DEFECT=even_majority replay python 'python3 threaded.py' | pick -o 'end:\w+'
  end:same
  [1]

## A failure behind the kit for Go (all)

  $ [[ $(go version 2>&1) = *go1.19.* ]] || exit 80
  $ replay go ../tests/nodes/go/raft
  end:same same_hash:true
  [1]

## The release's file for hashicorp/raft, which users copy, still builds (all)

  $ command -v go >/dev/null && [ -d /usr/share/gocode/src/github.com/hashicorp/raft ] || exit 80
  $ git -C ../tests/.. cat-file -e 491bc0e6 2>/dev/null || exit 80
  $ git -C ../tests/.. archive --prefix=mine/ 491bc0e6:tools/nodes/go/hashicorp | tar -x
  $ raftsim run leader-crash --portable --node ./mine 2>&1 | pick -o '^AS EXPECTED'
  AS EXPECTED

A binary of that file declares a key that has no effect now.

  $ sed 's/"stays_alive": True/&, "reads_since": 7/' ../tools/nodes/template.py >declares.py
  $ raftsim run leader-crash --portable --node declares.py 2>&1 | pick -o '^AS EXPECTED'
  AS EXPECTED

## A failure of etcd (all)

  $ [ -z "$(left_out etcd)" ] || exit 80
  $ grep -qs 'Version *= "3\.4\.' /usr/share/gocode/src/go.etcd.io/etcd/version/version.go || exit 80
  $ replay etcd etcd
  end:same same_hash:true
  [1]

## A failure of libraft (all)

  $ [ -z "$(left_out libraft)" ] && pkg-config --exact-version=0.15.0 raft || exit 80
  $ replay libraft libraft
  end:same same_hash:true
  [1]
