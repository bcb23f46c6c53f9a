Today's command takes what release 1.2.0 wrote: failures of several kinds of node, and an adapter
whose calls can fail, with its baseline of format 2.

  $ released=../tests/released; stored=$released/e927cb26

`replay NAME [NODE]` prints whether that failure is the same, and whether each step of its run is.

  $ replay() { raftsim replay $stored/saved/$1.json ${2:+--node "$2"} --search 0 --json 2>errors | members end same_hash | xargs; }

`adapter SCRIPT` builds my.so after sed has edited its Raft. With `bug`, that ignores a failed save of its vote.

  $ adapter() {
  >   cp $stored/adapter/* .; sed -i "$1" raft.c
  >   cc -g -Wall -Wextra -Werror -shared -fPIC -I../tests/.. raft.c node.c -o my.so
  > }
  $ bug='s/(!raft->host.save_vote(.*, vote)/& \&\& false/'
  $ verdict() { raftsim test --node ./my.so --runs required --no-shrink -j 1 "$@" 2>&1 | pick -o '^(PASSED|FAILED|UNDECIDED)'; }

## A failure of the built-in Raft, and one of a program

  $ replay builtin
  end:same same_hash:true
  [1]
  $ cp $released/failing.sh .; replay program 'sh failing.sh crashed'
  end:same same_hash:true
  [3]

## A failure of an adapter (all)

  $ adapter "$bug"; replay adapter ./my.so
  end:same same_hash:true
  [1]

## The baseline accepts its causes, and no other (all)

  $ adapter "$bug"; verdict --baseline baseline.json
  PASSED
  $ adapter "$bug"'; s/(!raft->host.save_entry(.*, &entry)/& \&\& false/'
  $ verdict --baseline baseline.json --stop-after 1
  FAILED
  [1]
