The key host.preempts, which lets a kit hold up threads that have no lock.

`held` prints until when it may do that. It then says that it has held one up.

  $ cat >held <<'END'
  > #!/bin/sh
  > while read -r line; do
  >     until=${line#*'"preempts_until_us":'} more=
  >     case $line in
  >     *'"stop"'*) echo '{}'; continue ;;
  >     *'"preempts_until_us"'*) echo "until ${until%%[,\}]*}" >&2; more=', "held": "raft.go:7"' ;;
  >     *'"life"'*) echo 'until never' >&2 ;;
  >     *'"start"'*) echo '{"declare": {"stays_alive": true}}'; continue ;;
  >     esac
  >     echo "{\"role\": \"follower\", \"term\": 0, \"vote\": 0$more}"
  > done
  > END
  $ chmod +x held
  $ lives() {
  >     scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "never"}, '"$1" >s.json
  >     raftsim run s.json --node ./held --trace - 2>&1 | pick -o '^until.*|a thread is held.*' | sort
  > }

## A program is told when the pauses have to end, and the trace shows where they were

  $ lives '"host": {"preempts": true}, "clocks": [{"nodes": 1, "offset": "5s"}]'
  a thread is held up at raft.go:7
  until 6000000
  $ lives '"host": {"preempts": false}'
  until never

## Go: a vote without a lock is found, and the trace says where it was held (all)

  $ command -v go >/dev/null || exit 80
  $ raftsim build-go ../tests/nodes/go/sockets 2>&1 | without_build_notices
  $ scenario '"nodes": 5, "host": {"preempts": true}, "workload": {"clients": 0}, "disk": {"fsync": "100us"},
  >     "expect": {"progress_within": "never"}, "faults": [{"at": "0s", "expire_timer": [1, 2]}]' | sed 's/"1s"/"100ms"/' >two.json
  $ verdicts() { raftsim run two.json --seeds 1..24 --failures found "$@" | pick -o '[A-Z][A-Za-z -]* was violated|^24 of 24' | sort -u; }
  $ verdicts --node './raftsim-node rpc unlocked-vote' | sed -n 1p
  (Election Safety|One Vote per Term) was violated (re)
  [1]
  $ for file in found/*.json; do raftsim replay $file --node './raftsim-node rpc unlocked-vote' --trace -; done |
  >     pick -o 'held up at raft.go:[0-9]*' | cut -d : -f 2 | sort -u | sed 's/$/p/' |
  >     sed -n -f - ../tests/nodes/go/raft/raft.go | pick -o 's.vote, s.heard = r.From'
  s.vote, s.heard = r.From
  [1]
  $ verdicts --node './raftsim-node rpc unlocked-vote' --set host.preempts=false
  24 of 24
  $ verdicts --node './raftsim-node rpc'
  24 of 24

## The lab: a new goroutine is overtaken by the next message (all)

  $ command -v go >/dev/null || exit 80
  $ raftsim build-go ../tests/nodes/lab -o lab 2>/dev/null
  $ scenario '"nodes": 3, "host": {"preempts": true}, "workload": {"rate": "50/s"}, "snapshots": {"every": 3},
  >     "faults": [{"at": "0s", "expire_timer": 1}, {"at": "0s", "isolate": 3, "for": "200ms"}]' | sed 's/"1s"/"500ms"/' >late.json
  $ verdicts() { raftsim run late.json --seeds 1..8 "$@" | pick -o '[A-Z][A-Za-z -]* was violated|^8 of 8' | sort -u; }
  $ verdicts --node './lab go-snapshot' --failures found
  State Machine Safety was violated
  [1]
  $ raftsim explain "$(ls found/*.json | sed -n 1p)" --node './lab go-snapshot' | unwrap | pick -o 'raftsim held a thread'
  raftsim held a thread
  $ verdicts --node './lab go-snapshot' --set host.preempts=false
  8 of 8
  $ verdicts --node ./lab
  8 of 8

## The lab: the service asks for a snapshot that an installed one has overtaken (all)

  $ command -v go >/dev/null || exit 80
  $ cp -r ../tests/nodes/lab/ src; sed -i 's/^\tif index > r.Cut {/\tif index != r.Cut {/' src/raft/raft.go
  $ raftsim build-go src -o trusting 2>/dev/null; raftsim build-go ../tests/nodes/lab -o lab 2>/dev/null
  $ scenario '"nodes": 3, "host": {"preempts": true}, "workload": {"rate": "100/s"}, "snapshots": {"every": 3}, "network": {"delay": "1ms"},
  >     "faults": [{"at": "0s", "expire_timer": 1}], "nemeses": [{"every": "140ms", "isolate": "a follower", "for": "60ms"}]' >behind.json
  $ verdicts() { raftsim run behind.json --seeds 1..8 "$@" 2>/dev/null | pick -o 'index out of range|^8 of 8' | uniq; }
  $ verdicts --node ./trusting --until-failure
  index out of range
  [3]
  $ verdicts --node ./lab
  8 of 8
  $ holds() { raftsim run behind.json --node ./lab --trace - "$@" | pick -o "held up at the service's.*|^AS EXPECTED" | uniq; }
  $ holds
  held up at the service's call of Snapshot
  AS EXPECTED
  $ holds --set host.preempts=false
  AS EXPECTED

## A native thread can be late at its start, and before a send after an unlock

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ ln -s ../build/tests/nodes/native/server .; cp ../build/tests/nodes/native/with_state.json mine.json
  $ scenario '"nodes": 3, "host": {"preempts": true}, "workload": {"rate": "10/s"},
  >     "nemeses": [{"every": "100ms", "expire_timer": "a follower"}]' >busy.json
  $ holds() { raftsim run busy.json --node mine.json --trace - "$@" | pick -o 'held up at .*|^AS EXPECTED' | sort -u; }
  $ holds
  AS EXPECTED
  held up at a send
  held up at its start
  $ holds --set host.preempts=false
  AS EXPECTED
