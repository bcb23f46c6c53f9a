Rafts in Go, which 'raftsim build-go' and --node FOLDER build. See tools/nodes/go/README.md.

  $ command -v go >/dev/null || exit 80
  $ rafts=../tests/nodes/go
  $ build() { raftsim build-go "$@" 2>&1 | sed '/this is done once/d'; }
  $ run() { raftsim run "$@" 2>&1 | sed '/this is done once/d'; }
  $ scenario '"nodes": 2, "workload": {"clients": 0}, "expect": {"progress_within": "never"},
  >     "faults": [{"at": "200ms", "crash": 1}, {"at": "210ms", "restart": 1}]' >idle.json
  $ scenario '"nodes": 3, "network": {"drop": "5%", "duplicate": "5%", "delay": {"exponential": "2ms"}},
  >     "workload": {"rate": "50/s"}, "disk": {"loses_unsynced": true}, "expect": {"commits_at_least": 2},
  >     "faults": [{"at": "600ms", "crash": "leader"}, {"at": "700ms", "restart": "all"}]' >faults.json

## A folder is a node, and its runs repeat

  $ run faults.json --node $rafts/raft --seeds 1..3 --double-check 1 | tail -n 2
  3 of 3 runs as expected
  3 of them run twice and compared step by step

## TCP, net/rpc, net/http and UDP run on the simulated network

  $ build $rafts/sockets
  $ for transport in rpc http udp; do
  >     run faults.json --node "./raftsim-node $transport" --seeds 1..2 --double-check 1 | tail -n 2
  > done
  2 of 2 runs as expected
  2 of them run twice and compared step by step
  2 of 2 runs as expected
  2 of them run twice and compared step by step
  2 of 2 runs as expected
  2 of them run twice and compared step by step

Nodes may also have one port on different hosts.

  $ for transport in rpc udp; do run faults.json --node "./raftsim-node $transport hosts" | tail -n 1; done
  AS EXPECTED
  AS EXPECTED

## A race between two critical sections is found

Two candidates ask at once, and a voter lets go of its mutex between the check and the vote.

  $ build $rafts/sockets
  $ scenario '"nodes": 5, "workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": [1, 2]}]' |
  >     sed 's/"1s"/"30ms"/' >two.json
  $ run two.json --node './raftsim-node rpc race' --seeds 1..24 | pick -o 'one_vote_per_term was violated' | uniq
  one_vote_per_term was violated
  [1]

## Files are on the simulated disk, and outlast a crash

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd files' | pick '^life 2'
  life 2: /var ""
  life 2: /var/a ""
  life 2: /var/a/b ""
  life 2: /var/a/state "0xy34end"
  $ test -e /var/a/state
  [1]

## A loop that polls lets time pass

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd polls' | pick '^tick|AS EXP' | uniq
  tick
  AS EXPECTED

## Short sleeps cost few steps, and keep their pace

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd counts' | pick '^counted' | uniq
  counted 500ms
  $ raftsim run idle.json --node './odd counts' --max-steps 300 2>&1 | tail -n 1
  AS EXPECTED

## Encode and Decode agree with package gob

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd gobs' | tail -n 1
  AS EXPECTED

## Commands are no longer than the Raft allows

  $ build $rafts/odd -o odd
  $ scenario '"nodes": 1, "workload": {"rate": "20/s"}, "expect": {"progress_within": "never"}' >asks.json
  $ run asks.json --portable --node './odd gobs 84' | pick '^digits' | sort -u
  digits 70
  digits 72
  $ refused raftsim run asks.json --node './odd gobs 83'
  raftsim: --node './odd gobs 83': Options.MaxCommandLength is 83, but a command needs 84 digits. With hex.DecodeString it takes half as many bytes

## Clients that repeat their commands do not bury a slow Raft

The leader cannot commit, so four clients repeat their commands for a second.

  $ scenario '"nodes": 3, "workload": {"clients": 4, "timeout": "5ms"}, "expect": {"progress_within": "never"},
  >     "faults": [{"at": "0s", "expire_timer": 1}, {"at": "100ms", "pause": [2, 3]}]' >buried.json
  $ run buried.json --node $rafts/raft --trace - | pick -o '\] 1 writes #[0-9]+: entry [0-9]+' | sed -n '$s/.*: //p'
  entry 6[0-9] (re)

## A panic or an exit is a finding with its place

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd panics' | unwrap | pick -o 'crashed: panic: .{1,60} in main.go:[0-9]+' | sed 's/[0-9]*$/N/' | uniq
  crashed: panic: runtime error: index out of range [7] with length 2 in main.go:N
  [3]
  $ run idle.json --node './odd unlocks' | unwrap | pick -o 'crashed: panic: .{1,60} in main.go' | uniq
  crashed: panic: sync: unlock of unlocked mutex in main.go
  [3]
  $ run idle.json --node './odd exits' | unwrap | pick -o 'crashed: exit: .{1,60} in main.go' | uniq
  crashed: exit: code 1 in main.go
  [3]

One place is one cause, whatever the state in its text. That of an assertion is its caller.

  $ raftsim run idle.json --node './odd asserts' --seeds 1..6 --json 2>/dev/null >out
  [3]
  $ pick -o 'panic: as [a-z]+ in main.go:[0-9]+ in main' <out | sed 's/:[0-9]\+/:N/' | sort -u
  panic: as follower in main.go:N in main
  panic: as leader in main.go:N in main
  $ pick -o '"check":"[^"]*"' <out | sort -u | sed 's/:[0-9]\+/:N/'
  "check":"contract.program_crashed: panic in main.go:N"

## What is wrong from the start is refused, and what goes wrong later is a finding

  $ build $rafts/odd -o odd
  $ for deed in never-starts no-state no-entry second-fails loses-state last-falls vote-falls; do
  >     run idle.json --node "./odd $deed" >out
  >     echo "$deed $? $(unwrap <out | pick -o 'the program [a-z ]*:|State failed' | sed -n 1p)"
  > done
  never-starts 2 the program crashed:
  no-state 2 State failed
  no-entry 2 State failed
  second-fails 3 the program crashed:
  loses-state 3 the program reached an invalid state:
  last-falls 3 the program reached an invalid state:
  vote-falls 3 the program gave an invalid answer:

## What cannot be simulated is refused by name, and is no finding

  $ build $rafts/odd -o odd
  $ for deed in locks waits executes maps unix dials; do refused raftsim run idle.json --node "./odd $deed"; done
  raftsim: --node './odd locks': State is blocked. It must read the Raft's fields without taking a lock
  raftsim: --node './odd waits': the function that was given to raftsim.Run does not return. It must not wait for other nodes: start what does with 'go'
  raftsim: --node './odd executes': the program uses child processes, which raftsim cannot simulate. Call that code in the same process, or leave it out
  raftsim: --node './odd maps': the program uses mmap, which raftsim cannot simulate. Give the Raft a store that writes plain files, or uses Node.Store
  raftsim: --node './odd unix': the program uses Unix sockets, which raftsim cannot simulate. Use TCP or net.Pipe
  raftsim: --node './odd dials': the program connects to port 7099, which belongs to no node. Give it the addresses of Node.Address, or set Options.NodeOfPort or NodeOfHost

## An endless step is stopped

Without raftsim, whose patience a loaded machine could exhaust first.

  $ slow
  $ build $rafts/odd -o odd
  $ echo '{"input": "start", "node": 1, "nodes": 1, "life": 1}' | refused ./odd spins |
  >     sed 's/ in .*main.go:[0-9]*$/ in main.go/'
  raftsim: a goroutine keeps running in main.go
  {"error":"a goroutine has run for seconds without blocking. If it polls a variable, the loop needs a lock, a select or a sleep"}

## A package without a module is built, and again when it has changed

  $ mkdir 'my raft' && cp $rafts/raft/*.go 'my raft'
  $ run idle.json --node './my raft' | tail -n 1
  AS EXPECTED
  $ echo 'func init() { var _ int = "" }' >>'my raft/raft.go'
  $ refused raftsim run idle.json --node './my raft' | pick -o 'raft.go:[0-9]+:[0-9]+: cannot use' | sed 's/[0-9]\+/N/g'
  raft.go:N:N: cannot use
  $ ls 'my raft'
  export.go
  raft.go
  raftsim.go

## A module that is not downloaded is taken from GOPATH

  $ mkdir -p mine libraries/src/example.invalid/logger && cp $rafts/raft/*.go mine
  $ printf 'module example.invalid/mine\ngo 1.19\nrequire example.invalid/logger v1.0.0\n' >mine/go.mod
  $ echo 'package raft; import _ "example.invalid/logger"' >mine/log.go
  $ echo 'package logger' >libraries/src/example.invalid/logger/logger.go
  $ GOPATH=$PWD/libraries run idle.json --node ./mine | pick '^raftsim:|EXPECTED'
  raftsim: its modules are not downloaded, so it was built with the libraries in GOPATH and /usr/share/gocode
  AS EXPECTED
  $ echo 'package logger; import _ "example.invalid/rotate"' >libraries/src/example.invalid/logger/logger.go
  $ GOPATH=$PWD/libraries refused build mine | tail -n 1
  Neither GOPATH nor /usr/share/gocode has "example.invalid/rotate".

## What cannot be built is explained

  $ mkdir empty plain newer missing
  $ echo 'package raft' | tee plain/raft.go >newer/raft.go
  $ printf 'module m\ngo 1.99\n' >newer/go.mod
  $ printf 'module m\ngo 1.19\n' >missing/go.mod
  $ printf 'package raft\nimport (_ "raftsim"; _ "example.com/other")\n' >missing/raft.go
  $ for folder in nowhere empty plain newer; do
  >     refused build $folder | sed "s|$(pwd -P)/||; s/go1\.[0-9.]*/GO/"
  > done
  raftsim: nowhere is not a folder; give the folder of a package in Go
  raftsim: no Go files in empty; give the folder of the package that has the Raft
  raftsim: the package in plain does not import "raftsim". Add a file that calls raftsim.Run: see 'raftsim help build-go'
  raftsim: newer/go.mod needs Go 1.99, but the Go on the PATH is GO; install a newer one
  $ refused build missing | tail -n 1
  raftsim builds without cgo, and downloads nothing. If a module is missing, run 'go mod download' first, or put its source into GOPATH.
  $ mkdir bin && ln -s "$(command -v dirname)" bin
  $ PATH=$PWD/bin "$(command -v raftsim)" build-go plain
  raftsim: Go is not on the PATH; install Go 1.19 or newer (golang-go in Debian)
  [2]

## A Go whose runtime is different is refused

  $ root=$(go env GOROOT)
  $ mkdir -p other/src/runtime && ln -s "$root"/pkg "$root"/VERSION other
  $ sed 's/newm(sysmon, /newm(monitor, /' "$root/src/runtime/proc.go" >other/src/runtime/proc.go
  $ build $rafts/raft
  $ GOROOT=$PWD/other refused build $rafts/raft | pick -o 'is refused.*'
  is refused, because raftsim cannot confirm that its runs are reproducible: its runtime/proc.go does not have exactly one "newm(sysmon, nil, -1)"

## A Go whose runs differ is refused

Here the probe draws from the real clock, by a system call that the kit does not see.

  $ mkdir nodes && cp -RL ../build/tools/nodes/go ../build/tools/nodes/go.kit nodes
  $ cat >nodes/go/probe/leak.go <<'END'
  > package main
  > import ("syscall"; "unsafe")
  > func init() {
  >     var t syscall.Timespec
  >     syscall.RawSyscall6(syscall.SYS_CLOCK_GETTIME, 0, uintptr(unsafe.Pointer(&t)), 0, 0, 0, 0)
  >     mix(int(t.Nsec))
  > }
  > END
  $ RAFTSIM_NODES=$PWD/nodes refused build $rafts/raft | pick -o 'is refused.*'
  is refused, because raftsim cannot confirm that its runs are reproducible: two runs of the probe with one seed differ
