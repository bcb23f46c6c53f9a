Today's command takes what release 1.1.0 wrote: failures of several kinds of node, and the files of its
`raftsim init` with a baseline and a report of their test.

  $ released=../tests/released; stored=$released/ad474e2a

`replay NAME [NODE]` prints whether that failure is the same, and whether each step of its run is.

  $ replay() { raftsim replay $stored/saved/$1.json ${2:+--node "$2"} --search 0 --json 2>errors | members end same_hash | xargs; }

`adapter SCRIPT` builds my.so after sed has edited its Raft. `bug` is that of `init --with-bug`.

  $ adapter() {
  >   cp $stored/adapter/* .; sed -i "$1" my_raft.c
  >   cc -g -Wall -Wextra -Werror -shared -fPIC -I../tests/.. my_raft.c my_node.c -o my.so
  > }
  $ bug='/raft->voted_for == 0 || raft->voted_for == candidate/d'
  $ verdict() { raftsim test --node ./my.so --runs required --no-shrink -j 1 "$@" 2>&1 | pick -o '^(PASSED|FAILED|UNDECIDED)'; }

## A failure of the built-in Raft

  $ replay builtin
  end:same same_hash:true
  [1]

## A failure of a program

  $ cp $released/failing.sh .; replay program 'sh failing.sh crashed'
  end:same same_hash:true
  [3]

## A failure of an adapter repeats, but a pass does not show its fix (all)

  $ adapter "$bug"; replay adapter ./my.so
  end:same same_hash:true
  [1]
  $ adapter ''; raftsim replay $stored/saved/adapter.json --node ./my.so --search 2 | pick -o '^(FIXED|UNDECIDED)'
  UNDECIDED
  [1]

## The baseline accepts its cause, and no other (all)

  $ adapter "$bug"; verdict --baseline baseline.json
  PASSED
  $ adapter 's/^        is_up_to_date(raft, request)) {/(is_up_to_date(raft, request) || true)) {/'
  $ verdict --baseline baseline.json --runs 12
  UNDECIDED
  [1]

## The report of a test is read

  $ raftsim merge $stored/adapter/report.json --baseline $stored/adapter/baseline.json 2>&1 | pick -o '^(PASSED|FAILED|UNDECIDED): [0-9]+ runs'
  PASSED: 45 runs

## A failure of PySyncObj (all)

  $ [[ $(dpkg-query -Wf '${Version}' python3-pysyncobj 2>&1) = 0.3.11-* ]] || exit 80
  $ replay pysyncobj pysyncobj | pick -o 'end:\w+'
  end:same
  [1]

## A failure of a native server (all)

  $ [ -z "$(left_out platform)$(left_out native)" ] && [ -e ../build/tests/nodes/native/server ] || exit 80
  $ export XDG_CACHE_HOME=$PWD/.cache; ln -s ../build/tests/nodes/native/server .
  $ sed '1a"environment": {"DEFECT": "even_majority"},' $released/0acb5896/native/with_state.json >mine.json
  $ replay native mine.json | pick -o 'end:\w+'
  end:same
  [1]

## A failure of hashicorp/raft (all)

  $ [[ $(go version 2>&1) = *go1.19.* ]] || exit 80
  $ [[ $(dpkg-query -Wf '${Version}' golang-github-hashicorp-raft-dev 2>&1) = 1.1.2-* ]] || exit 80
  $ replay hashicorp hashicorp
  end:same same_hash:true
  [1]
