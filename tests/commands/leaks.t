The key expect.no_leaks, which reports descriptors and threads that grow without bound.

  $ export PYTHONPATH=$(cd ../tests/python && pwd) PYTHONDONTWRITEBYTECODE=1
  $ scenario '"nodes": 3, "workload": {"clients": 0}, "faults": [{"at": "400ms", "crash": "a follower"}],
  >     "expect": {"despite_faults": true, "no_leaks": true}' >down.json
  $ said() { unnamed | unwrap | pick -o 'the program leaks|no leak was shown|[0-9]+ (threads|descriptors)|are files or folders, such as [a-z]+|are sockets whose connection has [a-z]+|FAILED|AS EXPECTED' | sed 's/^[0-9]\{4\} /many /'; }
  $ piles() { PILES=$1 raftsim run down.json --node $PYTHONPATH/piling.py "${@:2}" 2>&1 | said; }

## A Raft that keeps nothing gets no remark (all)

  $ piles nothing
  AS EXPECTED

## Files that are never closed are a leak (all)

  $ piles files
  the program leaks
  many descriptors
  are files or folders, such as journal
  FAILED
  [3]

## Thousands of dead sockets need not grow any more (all)

  $ piles sockets
  the program leaks
  many descriptors
  are sockets whose connection has failed
  FAILED
  [3]

## A pool that fills is only a remark (all)

  $ piles pool --strict
  no leak was shown
  * descriptors (glob)
  are files or folders, such as journal
  AS EXPECTED

## Threads that wait for ever are a leak, and their place is named (all)

  $ PILES=threads raftsim explain down.json --node $PYTHONPATH/piling.py 2>&1 | unwrap |
  >     pick -o 'the program leaks: it has [0-9]+ threads|like hundreds of others: [^ ]*piling.py'
  the program leaks: it has * threads (glob)
  like hundreds of others: *piling.py (glob)

## As many threads that wait for a long time are not (all)

  $ piles timeouts
  no leak was shown
  many threads
  AS EXPECTED

## Goroutines are counted too (all)

  $ command -v go >/dev/null || exit 80
  $ mkdir mine; cp ../tests/nodes/go/go.mod ../tests/nodes/go/raft/*.go mine
  $ sed -i 's/^\t\terr := s.transport.Call(peer, "Server.Append".*/&\nfor i := 0; err != nil \&\& i < 3; i++ { go func() { <-make(chan int) }() }/' mine/raft.go
  $ raftsim explain down.json --node mine 2>&1 | unwrap | pick -o 'the program leaks: it has [0-9]+ threads|like hundreds of others'
  the program leaks: it has * threads (glob)
  like hundreds of others

## A server in C++ leaves the socket of each call that fails (all)

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ ln -s $RAFTSIM_NODES/native/server .
  $ server() {
  >     sed "s/{nodes}/& $1/" $RAFTSIM_NODES/native/black_box.json >mine.json
  >     raftsim run test/followers-down-long --portable --node mine.json 2>&1 | said
  > }
  $ server correct
  AS EXPECTED
  $ server failed_dial_leaks
  the program leaks
  many descriptors
  are sockets whose connection has failed
  FAILED
  [3]
