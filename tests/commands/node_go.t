Rafts in Go, which 'raftsim build-go' and --node FOLDER build. See tools/manual/go.md.

  $ command -v go >/dev/null || exit 80
  $ rafts=../tests/nodes/go
  $ build() { raftsim build-go "$@" 2>&1 | without_build_notices; }
  $ run() { raftsim run "$@" 2>&1 | without_build_notices; }
  $ module() { # FOLDER LINE...: a Raft that imports a logger, with these lines in its go.mod
  >     mkdir -p "$1" && cp $rafts/raft/*.go "$1"
  >     printf '%s\n' 'module example.invalid/mine' 'go 1.19' "${@:2}" >"$1/go.mod"
  >     echo 'package raft; import _ "example.invalid/logger"' >"$1/log.go"
  > }
  $ library() { mkdir -p "$1" && echo "package library; import ($2)" >"$1/library.go"; }
  $ fails() { refused build "$1" | sed "s|$(pwd -P)/||g" | pick -o '[a-z./]*go:[0-9:]* undefined.*|raftsim: .* (replaces|is the module) .*'; }
  $ spoil() { echo 'var _ = nothing' >>"$1/library.go"; }
  $ copies() { # of each library that compiles, in GOPATH
  >     export GOPATH=$PWD/libraries
  >     library libraries/src/example.invalid/logger '_ "example.invalid/rotate"'
  >     library libraries/src/example.invalid/logger/more; library libraries/src/example.invalid/rotate
  > }
  $ scenario '"nodes": 2, "workload": {"clients": 0}, "expect": {"progress_within": "never"},
  >     "faults": [{"at": "200ms", "crash": 1}, {"at": "210ms", "restart": 1}]' >idle.json
  $ scenario '"nodes": 3, "network": {"drop": "5%", "duplicate": "5%", "delay": {"exponential": "2ms"}},
  >     "workload": {"rate": "50/s"}, "disk": {"loses_unsynced": true}, "expect": {"commits_at_least": 2},
  >     "faults": [{"at": "600ms", "crash": "leader"}, {"at": "700ms", "restart": "all"}]' >faults.json

## A folder is a node, and its runs repeat (all)

  $ run faults.json --node $rafts/raft --seeds 1..2 --double-check 1 | tail -n 2
  2 of 2 runs as expected (--node ../tests/nodes/go/raft)
  2 of them run twice and compared step by step

## Each life is a copy of a process that stays, and does not depend on earlier ones (all)

  $ build $rafts/raft -o mine; echo 'echo >>starts; exec ./mine' >counted
  $ hashes() { raftsim run faults.json --node 'sh counted' --json --seeds "$1" | pick -o '"hash":"[^"]*"'; }
  $ hashes 1..3 | sed -n 3p >third; wc -l <starts
  4
  $ hashes 3..3 | cmp - third

## TCP, net/rpc, net/http and UDP run on the simulated network (all)

  $ build $rafts/sockets
  $ for transport in rpc http udp; do
  >     run faults.json --node "./raftsim-node $transport" --seeds 1..2 --double-check 1 | tail -n 2
  > done
  2 of 2 runs as expected (--node './raftsim-node rpc')
  2 of them run twice and compared step by step
  2 of 2 runs as expected (--node './raftsim-node http')
  2 of them run twice and compared step by step
  2 of 2 runs as expected (--node './raftsim-node udp')
  2 of them run twice and compared step by step

Nodes may also have one port on different hosts.

  $ for transport in rpc udp; do run faults.json --node "./raftsim-node $transport hosts" | tail -n 1; done
  AS EXPECTED (--node './raftsim-node rpc hosts')
  AS EXPECTED (--node './raftsim-node udp hosts')

## A race between two critical sections is found (all)

Two candidates ask at once, and a voter lets go of its mutex between the check and the vote. The second
vote counts once the voter is at rest, and by then it may have made a second leader.

  $ build $rafts/sockets
  $ scenario '"nodes": 5, "workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": [1, 2]}]' |
  >     sed 's/"1s"/"30ms"/' >two.json
  $ run two.json --node './raftsim-node rpc race' --seeds 1..24 | pick -o '(Election Safety|One Vote per Term) was violated' | sort -u
  Election Safety was violated
  One Vote per Term was violated
  [1]

## Defects of storage and of the network are found, and their correct twins pass (all)

  $ build $rafts/sockets
  $ verdict() { # SCENARIO VARIANT
  >     run "$1" --node "./raftsim-node rpc $2" --seeds 1..4 --until-failure --json |
  >         pick -o '"check":"[a-z_.]*|"verdict":"as_expected' | cut -d '"' -f 4 | sed -n '$p'
  > }
  $ cuts() { # KEYS_OF_THE_DISK FAULTS
  >     scenario '"nodes": 3, "workload": {"rate": "50/s", "timeout": "50ms", "value_bytes": 200}, "disk": {'"$1"'}, '"$2"
  > }
  $ cuts '' '"faults": [{"at": "500ms", "crash": "a follower", "for": "200ms"}]' >killed.json
  $ cuts '"loses_unsynced": true' '"faults": [{"at": "500ms", "crash": "all", "for": "1ms"}]' >power.json
  $ cuts '"loses_unsynced": true, "unfinished_writes": "torn"' \
  >     '"nemeses": [{"when": {"writing": "any"}, "odds": "30%", "crash": "it", "for": "1ms"}]' |
  >     sed 's/"1s"/"4s"/' >torn.json
  $ cuts '' '"faults": [{"at": "400ms", "disk": {"nodes": "all", "fsync_errors": "30%"}, "for": "400ms"}]' >errors.json
  $ for planted in killed:never-refused power:wrong-file power:unsynced-name torn:keeps-torn errors:syncs-again; do
  >     echo "${planted#*:}: $(verdict "${planted%:*}.json" "${planted#*:}")"
  > done
  never-refused: contract.program_crashed
  wrong-file: committed_on_quorum.dropped_by_majority
  unsynced-name: durable_before_acknowledged.term_forgotten
  keeps-torn: durable_before_acknowledged.term_forgotten
  syncs-again: committed_on_quorum.dropped_by_majority
  $ for twin in killed:dials-first power:serial torn:plain errors:plain; do
  >     echo "$twin: $(verdict "${twin%:*}.json" "${twin#*:}")"
  > done
  killed:dials-first: as_expected
  power:serial: as_expected
  torn:plain: as_expected
  errors:plain: as_expected

## Files are on the simulated disk, and outlast a crash (all)

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd files' | pick '^life 2'
  life 2: /var ""
  life 2: /var/a ""
  life 2: /var/a/b ""
  life 2: /var/a/state "0xy34end"
  $ test -e /var/a/state
  [1]

## System calls do what they do on Linux (all)

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd system' | pick '^system:|EXPECTED'
  system: chdir /cwd/sub <nil> written before Run
  system: copy <nil> written
  system: stat 9 true <nil> true
  system: stack map[9:true]
  system: flock resource temporarily unavailable <nil>
  system: list 101 <nil>
  system: errors readlink copy: invalid argument chmod missing: no such file or directory
  system: blocking socket true 1048576 <nil>
  system: dial to itself <nil> dial tcp 127.0.0.1:7001: connect: connection refused
  system: hosts [127.0.0.1/8] [127.0.0.1] <nil>
  AS EXPECTED (--node './odd system')

## The calls of golang.org/x/sys are simulated too, or refused (all)

  $ test -d /usr/share/gocode/src/golang.org/x/sys/unix || exit 80
  $ mkdir mine && cat >mine/main.go <<'END'
  > package main
  > import ("fmt"; "raftsim"; "time"; "golang.org/x/sys/unix")
  > func main() {
  >     raftsim.Run(raftsim.Options{}, func(n *raftsim.Node) raftsim.Raft {
  >         var stat unix.Stat_t
  >         var day unix.Timeval
  >         fd, _ := unix.Open("/no/such/folder/file", unix.O_CREAT|unix.O_WRONLY, 0o600)
  >         unix.Pwrite(fd, []byte("abc"), 2)
  >         fmt.Println("unix:", unix.Fdatasync(fd), unix.Fstat(fd, &stat), unix.Gettimeofday(&day))
  >         fmt.Println("unix:", stat.Size, day.Sec == time.Now().Unix())
  >         unix.Sync()
  >         return raftsim.Raft{}
  >     })
  > }
  > END
  $ build mine -o built >/dev/null
  $ RAFTSIM_PRINTS=1 refused run idle.json --node ./built | pick -o '^unix:.*|the program uses.*'
  unix: <nil> <nil> <nil>
  unix: 5 true
  the program uses unix.Sync or unix.Exit, which raftsim cannot simulate. Use those of package syscall

## Waits end after their deadline, and the time of day outlasts a crash (all)

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd clocks' | pick '^clock:|EXPECTED' | sort -u
  AS EXPECTED (--node './odd clocks')
  clock: after the last life true
  clock: deadline ends late true
  clock: one time of day true
  clock: readings differ true
  clock: sleep ends late true
  clock: timer ends late true

## A dial during the start succeeds, and connects when its peer listens (all)

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd greets' | pick '^greets:|EXPECTED'
  greets: after the start, dial tcp 127.0.0.1:7002: connect: connection refused
  greets: hello to 127.0.0.1:7002 <nil>
  AS EXPECTED (--node './odd greets')

## A loop that polls lets time pass (all)

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd polls' | pick '^tick|AS EXP' | uniq
  tick
  AS EXPECTED (--node './odd polls')

## Short sleeps cost few steps, and keep their pace (all)

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd counts' | pick '^counted' | uniq
  counted 500ms
  $ raftsim run idle.json --node './odd counts' --max-steps 300 2>&1 | tail -n 1
  AS EXPECTED (--node './odd counts')

## Encode and Decode agree with package gob (all)

  $ build $rafts/odd -o odd
  $ run idle.json --node './odd gobs' | tail -n 1
  AS EXPECTED (--node './odd gobs')

## Commands are no longer than the Raft allows (all)

  $ build $rafts/odd -o odd
  $ scenario '"nodes": 1, "workload": {"rate": "20/s"}, "expect": {"progress_within": "never"}' >asks.json
  $ run asks.json --portable --node './odd gobs 84' | pick '^digits' | sort -u
  digits 70
  digits 72
  $ run asks.json --node './odd gobs 21' | pick '^digits' | sort -u
  digits 20
  $ refused raftsim run asks.json --node './odd gobs 9'
  raftsim: --node './odd gobs 9': Options.MaxCommandLength is 9, but a command needs 10 digits. With hex.DecodeString it takes half as many bytes

## A panic or an exit is a finding with its place (all)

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

## What is wrong from the start is refused, and what goes wrong later is a finding (all)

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
  vote-falls 3 the program reached an invalid state:

## What cannot be simulated is refused by name, and is no finding (all)

  $ build $rafts/odd -o odd
  $ for deed in locks waits executes forks maps unix links splices raw dials; do refused raftsim run idle.json --node "./odd $deed"; done
  raftsim: --node './odd locks': State is blocked. It must read the Raft's fields without taking a lock
  raftsim: --node './odd waits': the function that was given to raftsim.Run does not return. It must not wait for other nodes: start what does with 'go'
  raftsim: --node './odd executes': the program uses child processes, which raftsim cannot simulate. Call that code in the same process, or leave it out
  raftsim: --node './odd forks': the program uses child processes, which raftsim cannot simulate. Call that code in the same process, or leave it out
  raftsim: --node './odd maps': the program uses mmap, which raftsim cannot simulate. Give the Raft a store that writes plain files, or uses Node.Store
  raftsim: --node './odd unix': the program uses Unix sockets, which raftsim cannot simulate. Use TCP or net.Pipe
  raftsim: --node './odd links': the program uses *.Symlink (system call 266), which raftsim cannot simulate. Leave it out under the build tag raftsim (glob)
  raftsim: --node './odd splices': the program uses syscall.Splice (system call 275), which raftsim cannot simulate. Leave it out under the build tag raftsim
  raftsim: --node './odd raw': the program uses syscall.RawSyscall6 (system call 291), which raftsim cannot simulate. Leave it out under the build tag raftsim
  raftsim: --node './odd dials': the program connects to port 7099, which belongs to no node. Give it the addresses of Node.Address, or set Options.NodeOfPort or NodeOfHost

## A goroutine that never blocks is shown with its stack (all)

  $ build $rafts/odd -o odd
  $ RAFTSIM_STEP_SECONDS=2 refused run idle.json --node './odd spins' | pick -o 'has a thread .* without blocking|odd/main.go' | uniq
  odd/main.go
  has a thread that has run for 2 s (RAFTSIM_STEP_SECONDS) without blocking

## The output replaces only an earlier one, and is written into what is not a regular file (all)

  $ build $rafts/odd -o odd; build $rafts/odd -o odd
  $ echo 'module mine' >go.mod; cp "$(command -v cat)" program; ln -s go.mod link
  $ for file in go.mod program link; do refused build $rafts/odd -o $file | cut -d';' -f1; done; cat go.mod
  raftsim: --output go.mod would overwrite a file that is not a program of 'raftsim build-go'
  raftsim: --output program would overwrite a file that is not a program of 'raftsim build-go'
  raftsim: --output link would overwrite a file that is not a program of 'raftsim build-go'
  module mine
  $ : >go.mod; build $rafts/odd -o link; test -L link -a -x go.mod && cmp go.mod odd
  $ mkfifo fifo; cmp fifo odd & build $rafts/odd -o fifo; wait $! && test -p fifo

## A package without a module is built, and again when it has changed (all)

  $ mkdir 'my raft' && cp $rafts/raft/*.go 'my raft'
  $ run idle.json --node './my raft' | tail -n 1
  AS EXPECTED (--node './my raft')
  $ echo 'func init() { var _ int = "" }' >>'my raft/raft.go'
  $ refused raftsim run idle.json --node './my raft' | pick -o 'raft.go:[0-9]+:[0-9]+: cannot use' | sed 's/[0-9]\+/N/g'
  raft.go:N:N: cannot use
  $ ls 'my raft'
  export.go
  raft.go
  raftsim.go

## A library with RawNode and Ready passes, unless its loop does not wait for the disk (all)

  $ test -d /usr/share/gocode/src/go.etcd.io/etcd/raft || exit 80
  $ run faults.json --node ../tests/nodes/rawnode --double-check 1 | tail -n 1
  AS EXPECTED (--node ../tests/nodes/rawnode)
  $ mkdir hasty && sed '/n.Sync()/d' ../tests/nodes/rawnode/main.go >hasty/main.go
  $ sed 's/"crash": "leader"/"crash": "all", "unfinished_writes": "lost"/' faults.json >power.json
  $ run power.json --node ../tests/nodes/rawnode | tail -n 1
  AS EXPECTED (--node ../tests/nodes/rawnode)
  $ run power.json --node ./hasty | pick -o '^FAILED: [A-Z][A-Za-z -]* was violated'
  FAILED: * was violated (glob)
  [1]

## A file can be for the versions of a library that declare a name (all)

  $ module mine 'require example.invalid/logger v1.0.0' 'replace example.invalid/logger => ../fork'
  $ library fork; echo 'module example.invalid/logger' >fork/go.mod
  $ printf '//go:build library.Newer\n\npackage raft\nvar _ = nothing\n' >mine/newer.go
  $ build mine
  $ echo 'type Newer int' >>fork/library.go; fails mine
  ./newer.go:4:9: undefined: nothing

## A module that is not downloaded is taken from GOPATH, and is named by each verdict (all)

  $ module mine 'require example.invalid/logger v1.0.0'
  $ library libraries/src/example.invalid/logger '_ "example.invalid/rotate"'
  $ export GOPATH=$PWD/libraries
  $ refused build mine | tail -n 1
  Neither GOPATH nor /usr/share/gocode has "example.invalid/rotate".
  $ library libraries/src/example.invalid/rotate
  $ run idle.json --node ./mine | pick '^raftsim:|EXPECTED'
  raftsim: its modules are not downloaded, so it was built with the libraries in GOPATH and /usr/share/gocode:
  AS EXPECTED (--node ./mine, with substituted libraries: example.invalid/logger from GOPATH instead of v1.0.0; example.invalid/rotate from GOPATH)

The program now comes from the cache.

  $ run idle.json --node ./mine | pick '^raftsim:|EXPECTED'
  AS EXPECTED (--node ./mine, with substituted libraries: example.invalid/logger from GOPATH instead of v1.0.0; example.invalid/rotate from GOPATH)
  $ build mine -o built
  raftsim: its modules are not downloaded, so it was built with the libraries in GOPATH and /usr/share/gocode:
    example.invalid/logger from GOPATH instead of v1.0.0
    example.invalid/rotate from GOPATH
  $ run idle.json --node ./built | tail -n 1
  AS EXPECTED (--node ./built, with substituted libraries: example.invalid/logger from GOPATH instead of v1.0.0; example.invalid/rotate from GOPATH)

## A module that has been downloaded takes the place of its substitute (all)

  $ module mine 'require example.invalid/logger v1.0.0'
  $ library libraries/src/example.invalid/logger; library libraries/src/example.invalid/rotate
  $ export GOPATH=$PWD/libraries
  $ run idle.json --node ./mine | tail -n 1
  AS EXPECTED (--node ./mine, with a substituted library: example.invalid/logger from GOPATH instead of v1.0.0)
  $ library libraries/pkg/mod/example.invalid/logger@v1.0.0 '_ "example.invalid/rotate"'
  $ run idle.json --node ./mine | tail -n 1
  AS EXPECTED (--node ./mine, with a substituted library: example.invalid/rotate from GOPATH)

## A library of Debian is named with its version (all)

  $ test -d /usr/share/gocode/src/github.com/mattn/go-isatty || exit 80
  $ module mine 'require github.com/mattn/go-isatty v0.0.1'
  $ sed -i 's|example.invalid/logger|github.com/mattn/go-isatty|' mine/log.go
  $ build mine | pick -o 'github.com/mattn.*'
  github.com/mattn/go-isatty 0.* from Debian instead of v0.0.1 (glob)

## A module that is replaced is never taken from elsewhere (all)

The replacement does not compile: by itself, and behind another module that is missing.

  $ copies
  $ module mine 'require example.invalid/logger v1.0.0' 'replace example.invalid/logger => ../fork'
  $ library fork; echo 'module example.invalid/logger' >fork/go.mod; spoil fork
  $ fails mine
  ../fork/library.go:2:9: undefined: nothing
  $ library fork '_ "example.invalid/rotate"'; spoil fork
  $ fails mine
  fork/library.go:2:9: undefined: nothing

## Nor is it in the other ways to replace a module (all)

The replacement is built with a substitute for a module that it needs, and again when it has changed.

  $ copies
  $ module mine 'require example.invalid/logger v1.0.0' 'replace example.invalid/logger => ../fork'
  $ library fork '_ "example.invalid/rotate"'; echo 'module example.invalid/logger' >fork/go.mod
  $ run idle.json --node ./mine | tail -n 1
  AS EXPECTED (--node ./mine, with a substituted library: example.invalid/rotate from GOPATH)
  $ spoil fork; fails mine
  fork/library.go:2:9: undefined: nothing

It lacks a package, is missing, or is another version that is not downloaded.

  $ library fork '_ "example.invalid/logger/more"'; fails mine
  raftsim: mine/go.mod replaces example.invalid/logger by ../fork, so raftsim does not take the package example.invalid/logger/more from libraries/src/example.invalid/logger/more.
  $ mv fork away; fails mine
  raftsim: mine/go.mod replaces example.invalid/logger by ../fork, which is missing, and raftsim takes no other copy in its place. Correct the path, or run 'go mod download'.
  $ module mine 'require example.invalid/logger v1.0.0' 'replace example.invalid/logger => example.invalid/fork v1.2.0'
  $ fails mine
  raftsim: mine/go.mod replaces example.invalid/logger by example.invalid/fork v1.2.0, which is missing, and raftsim takes no other copy in its place. Correct the path, or run 'go mod download'.

Only a library imports it, or vendor/ has an older copy.

  $ module mine 'require example.invalid/logger v1.0.0' 'replace example.invalid/rotate => ../fork'
  $ library fork; echo 'module example.invalid/rotate' >fork/go.mod; spoil fork
  $ fails mine
  fork/library.go:2:9: undefined: nothing
  $ library fork; library mine/vendor/example.invalid/rotate; library mine/vendor/example.invalid/logger '_ "example.invalid/rotate"'
  $ fails mine
  raftsim: mine/go.mod replaces example.invalid/rotate by ../fork, so raftsim does not take the package example.invalid/rotate from mine/vendor/example.invalid/rotate.

A workspace that appears after a build replaces it, or uses a module of that name.

  $ rm -r mine/vendor; module mine 'require example.invalid/logger v1.0.0'
  $ build mine | tail -n 1
    example.invalid/rotate from GOPATH
  $ spoil fork; printf 'go 1.19\nuse ./mine\nreplace example.invalid/rotate => ./fork\n' >go.work
  $ fails mine
  fork/library.go:2:9: undefined: nothing
  $ printf 'go 1.19\nuse ./mine\nuse ./fork\n' >go.work
  $ fails mine
  fork/library.go:2:9: undefined: nothing

## A compile error is shown, although modules are missing (all)

The go.mod is one that Go 1.19 cannot read.

  $ module mine 'toolchain go1.21.0' 'require example.invalid/logger v1.0.0'
  $ library libraries/src/example.invalid/logger
  $ echo 'var _ = nothing' >>mine/log.go
  $ GOPATH=$PWD/libraries refused build mine | tail -n 3
  With the libraries in GOPATH and /usr/share/gocode for those that are missing, it does not build either: go build: exit status ? (glob)
  # example.invalid/mine
  ./log.go:2:9: undefined: nothing

A library in vendor/ does not compile.

  $ module mine 'require example.invalid/logger v1.0.0'
  $ library mine/vendor/example.invalid/logger; echo 'var _ = nothing' >>mine/vendor/example.invalid/logger/library.go
  $ printf '# example.invalid/logger v1.0.0\n## explicit\nexample.invalid/logger\n' >mine/vendor/modules.txt
  $ GOPATH=$PWD/libraries refused build mine | tail -n 1
  vendor/example.invalid/logger/library.go:2:9: undefined: nothing

## What cannot be built is explained (all)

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

## A Go whose runtime is different is refused (all)

  $ root=$(go env GOROOT)
  $ mkdir -p other/src/runtime && ln -s "$root"/pkg "$root"/VERSION other
  $ sed 's/newm(sysmon, /newm(monitor, /' "$root/src/runtime/proc.go" >other/src/runtime/proc.go
  $ GOROOT=$PWD/other refused build $rafts/raft | pick -o 'is refused.*'
  is refused, because raftsim cannot confirm that its runs are reproducible: its runtime/proc.go does not have exactly one "newm(sysmon, nil, -1)"

## A Go whose runs differ is refused (all)

Here the probe draws from the real clock, by a system call that the kit does not see.

  $ mkdir nodes && cp -RL ../build/tools/nodes/go ../build/tools/nodes/go.kit nodes
  $ cat >nodes/go/probe/leak.go <<'END'
  > package main
  > import ("syscall"; "unsafe")
  > func init() {
  >     var t syscall.Timespec
  >     syscall.RealSyscall6(syscall.SYS_CLOCK_GETTIME, 0, uintptr(unsafe.Pointer(&t)), 0, 0, 0, 0)
  >     mix(int(t.Nsec))
  > }
  > END
  $ RAFTSIM_NODES=$PWD/nodes refused build $rafts/raft | pick -o 'is refused.*'
  is refused, because raftsim cannot confirm that its runs are reproducible: two runs of the probe with one seed differ
