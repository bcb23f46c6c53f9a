Today's command takes what release 1.3.0 wrote: failures of machine version 9, and the hashes and the
baseline of format 3 of the adapter that release 1.2.0 has stored.

  $ released=../tests/released; stored=$released/f2c8f40b

`replay NAME [NODE]` prints whether that failure is the same, and whether each step of its run is.

  $ replay() { raftsim replay $stored/saved/$1.json ${2:+--node "$2"} --search 0 --json 2>errors | members end same_hash | xargs; }

`adapter SCRIPT [HEADERS]` builds my.so after sed has edited its Raft. With `bug`, that ignores a failed save of its vote.

  $ adapter() {
  >   cp $released/e927cb26/adapter/*.[ch] $stored/adapter/* .; sed -i "$1" raft.c
  >   cc -g -Wall -Wextra -Werror -shared -fPIC -I"${2:-../tests/..}" raft.c node.c -o my.so
  > }
  $ bug='s/(!raft->host.save_vote(.*, vote)/& \&\& false/'
  $ verdict() { raftsim test --node ./my.so --runs required --no-shrink -j 1 "$@" 2>&1 | pick -o '^(PASSED|FAILED|UNDECIDED)'; }
  $ hashes() {
  >   for name in failed-saves failed-sends little-memory quiet quiet-partitions quiet-restarts; do
  >     raftsim run test/$name --seeds 1..2 --portable --node ./my.so --json | grep -o '"hash":"[0-9a-f]*"'
  >   done
  > }

## A failure of the built-in Raft, and one of a program

  $ replay builtin
  end:same same_hash:true
  [1]
  $ cp $released/failing.sh .; replay program 'sh failing.sh crashed'
  end:same same_hash:true
  [3]

## JSON still calls a violated property by its identifier

  $ echo '{"nodes": 3, "network": {"drop": "20%"}, "faults": [{"at": "1s", "crash": ["leader", "a follower"], "lost_writes": "10ms", "for": "1s"}]}' >s.json
  $ raftsim run s.json --seed 10 --json | grep -Eo '"(problem|text)":"[A-Za-z_ ]* was violated in step'
  "problem":"leader_completeness was violated in step
  "text":"leader_completeness was violated in step
  [1]

## With today's headers, the adapter makes the runs that it made in the release (all)

  $ adapter ''; hashes | diff hashes.txt -
  $ replay adapter ./my.so
  end:same same_hash:true
  [1]

## So it does as a binary with the headers of release 1.4.0, and it passes (all)

  $ git -C ../tests/.. cat-file -e 491bc0e6 2>/dev/null || exit 80
  $ git -C ../tests/.. archive --prefix=old/ 491bc0e6 sim/{library{,_calls,_internal,_members},answers,node,configuration}.h | tar -x
  $ adapter '' old; hashes | diff hashes.txt -
  $ verdict
  PASSED

## The baseline accepts its causes, and no other (all)

  $ adapter "$bug"; verdict --baseline baseline.json
  PASSED
  $ adapter "$bug"'; s/(!raft->host.save_entry(.*, &entry)/& \&\& false/'
  $ verdict --baseline baseline.json --stop-after 1
  FAILED
  [1]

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
