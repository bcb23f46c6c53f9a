Today's command takes what release 1.1.0 wrote: a failure of each kind of node, and the files of its
`raftsim init` with a baseline and a report of their test.

  $ released=../tests/released; stored=$released/ad474e2a

`replay NAME [NODE]` prints whether that failure is the same, and whether each step of its run is.

  $ replay() { raftsim replay $stored/saved/$1.json ${2:+--node "$2"} --search 0 --json 2>errors | members end same_hash | xargs; }

`adapter SCRIPT [HEADERS]` builds my.so after sed has edited its Raft. `bug` is that of `init --with-bug`.

  $ adapter() {
  >   cp $stored/adapter/* .; sed -i "$1" my_raft.c
  >   cc -g -Wall -Wextra -Werror -shared -fPIC -I"${2:-../tests/..}" my_raft.c my_node.c -o my.so
  > }
  $ bug='/raft->voted_for == 0 || raft->voted_for == candidate/d'
  $ verdict() { raftsim test --node ./my.so --runs required --no-shrink -j 1 "$@" 2>&1 | pick -o '^(PASSED|FAILED|UNDECIDED)'; }

`hashes NODE` prints the hashes of some runs with faults, and `old_headers` unpacks the release's into old/.

  $ hashes() {
  >   raftsim run $released/program.json --node $1 --json | members hash
  >   raftsim run test/composed --seeds 1..8 --portable --node $1 --json | members hash
  > }
  $ old_headers() {
  >   git -C ../tests/.. cat-file -e ad474e2a 2>/dev/null || exit 80
  >   git -C ../tests/.. archive --prefix=old/ ad474e2a sim/{library,answers,node,configuration}.h "$@" | tar -x
  > }

## A failure of the built-in Raft

  $ replay builtin
  end:same same_hash:true
  [1]

## A failure of a program

  $ cp $released/failing.sh .; replay program 'sh failing.sh crashed'
  end:same same_hash:true
  [3]

## A failure of an adapter, and its fix (all)

  $ adapter "$bug"; replay adapter ./my.so
  end:same same_hash:true
  [1]
  $ adapter ''; raftsim replay $stored/saved/adapter.json --node ./my.so --search 2 | pick -o '^FIXED'
  FIXED

## With today's headers, the adapter makes the runs that it made in the release, and passes (all)

  $ adapter ''; hashes ./my.so | diff hashes.txt -
  $ verdict
  PASSED

## So it does with the release's headers (all)

  $ old_headers; adapter '' old; hashes ./my.so | diff hashes.txt -
  $ verdict
  PASSED
  $ adapter "$bug" old; replay adapter ./my.so
  end:same same_hash:true
  [1]

## The release's adapter with snapshots makes the same runs with both headers (all)

  $ old_headers tests/nodes/snapshot_library.c tools/nodes/example
  $ build() { cc -shared -fPIC -Iold old/tests/nodes/snapshot_library.c "$@"; }
  $ build -o old.so; rm -r old/sim; build -I../tests/.. -o new.so
  $ hashes ./old.so >old.txt; hashes ./new.so | diff old.txt -

## The baseline accepts its cause, and no other (all)

  $ adapter "$bug"; verdict --baseline baseline.json
  PASSED
  $ adapter 's/^        is_up_to_date(raft, request)) {/(is_up_to_date(raft, request) || true)) {/'
  $ verdict --baseline baseline.json --stop-after 1
  FAILED
  [1]

## The report of a test is read

  $ raftsim merge $stored/adapter/report.json --baseline $stored/adapter/baseline.json 2>&1 | pick -o '^(PASSED|FAILED|UNDECIDED): [0-9]+ runs'
  PASSED: 45 runs

## A failure behind the kit for Python (all)

Behind a kit, the hash of a run may depend on the version of the language or of the C library.

  $ cp $released/a6dace16/python/*.py .
  $ DEFECT=even_majority replay python 'python3 threaded.py' | pick -o 'end:\w+'
  end:same
  [1]

## A failure of PySyncObj (all)

  $ [[ $(dpkg-query -Wf '${Version}' python3-pysyncobj 2>&1) = 0.3.11-* ]] || exit 80
  $ replay pysyncobj pysyncobj | pick -o 'end:\w+'
  end:same
  [1]

## A failure of a native server (all)

  $ [ -z "$(left_out platform)$(left_out native)" ] && [ -e ../build/tests/released/server ] || exit 80
  $ export XDG_CACHE_HOME=$PWD/.cache; ln -s ../build/tests/released/server .
  $ sed '1a"environment": {"DEFECT": "even_majority"},' $released/0acb5896/native/with_state.json >mine.json
  $ replay native mine.json | pick -o 'end:\w+'
  end:same
  [1]

## A failure behind the kit for Go (all)

  $ [[ $(go version 2>&1) = *go1.19.* ]] || exit 80
  $ replay go ../tests/nodes/go/raft
  end:same same_hash:true
  [1]

## A failure of hashicorp/raft (all)

  $ [[ $(go version 2>&1) = *go1.19.* ]] || exit 80
  $ [[ $(dpkg-query -Wf '${Version}' golang-github-hashicorp-raft-dev 2>&1) = 1.1.2-* ]] || exit 80
  $ replay hashicorp hashicorp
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
