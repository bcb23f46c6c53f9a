What packaged servers need of the native kit at their start. Linux is the judge, as in tests/probes, whose
programs run in an interpreter.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ sources=$PWD/../tests/nodes/native
  $ cp ../build/tests/nodes/native/needs .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ ! grep -q vsyscall /proc/self/maps || variables='"HAS_VSYSCALL": "1"'
  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never"}' >idle.json
  $ run() { # COMMAND [OPTION...]
  >   cat >mine.json <<END
  > {"command": "$1", "election_timeout_ms": [150, 300], "addresses": ["127.0.0.1:{7000+node}"], "nodes": [1, 1],
  >  "client": {"protocol": "redis"}, "environment": {$variables}}
  > END
  >   RAFTSIM_PRINTS=1 raftsim run idle.json --set nodes=1 --node mine.json "${@:2}" 2>&1
  > }
  $ prints() { run "$1" | sed -n 's/^node 1: //p'; }
  $ compare() { mkdir real; (cd real; "../$1") >linux; prints "./$1" | diff linux -; }
  $ repeats() { prints "$1" >first; prints "$1" | diff first -; }

## Sparse files, large maps, signals, the vsyscall page and bad buffers are as on Linux

  $ compare needs; tail -n 3 linux
  read from a file: Bad address
  write to a pipe: Bad address
  bind: works

## So they are in a static program (all)

  $ cc -static -pthread "$sources/needs.c" -o static 2>/dev/null || exit 80
  $ compare static
  $ repeats './static facts'

## execve() keeps and resets what it does on Linux

  $ ./needs execute >linux; prints './needs execute' | diff linux -; tail -n 4 linux
  renamed has the same id: 1, and is the main thread: 1
  mask kept: 1, handler reset: 1, memory new: 1
  close: Bad file descriptor
  write: Broken pipe

## execve() with too many arguments gets an error that names the limit

  $ run './needs many' | unwrap | pick -o 'the command and its environment have over [0-9]+ KiB' | uniq
  the command and its environment have over 128 KiB
  [2]

## No clock, and no file of /proc or /dev, tells of the real machine

  $ repeats './needs facts'; pick '^/dev/urandom|^clock 0' <first
  /dev/urandom: works
  clock 0: 17000000* (glob)

Nor does the status of a real file, whose copy has another inode and other times of access and change.

  $ cp -p needs copy; prints './copy facts' | grep '^real' | diff <(grep '^real' first) -

## Go's runtime works, its vDSO has the simulated time, and what the machine lacks gets an error and a warning (all)

  $ command -v go >/dev/null || exit 80
  $ CGO_ENABLED=0 go build -o static "$sources/go/needs/needs.go"
  $ repeats ./static; pick -v '^same' <first
  path: 127 <nil>
  time: 17000000* (glob)
  lacks: interfaces [] <nil>
  lacks: addresses [] <nil>
  lacks: symlink a b: operation not permitted
  lacks: fork/exec /bin/true: resource temporarily unavailable
  $ diff <(./static | grep '^same') <(grep '^same' first)
  $ run ./static -v | pick -o 'warns: [^,]*'
  warns: the simulated machine has no symbolic links
  warns: the simulated machine has no child processes

## A formed disk holds a file that is too large for one call (all)

  $ run './needs large' >/dev/null; sed -i 's/"client"/"form": {"turn_ms": 100}, &/' mine.json
  $ RAFTSIM_PRINTS=1 raftsim run idle.json --set nodes=1 --node mine.json 2>&1 | pick '^node 1: '
  node 1: found 67108864 bytes, with a and z

## No run draws the random bytes again that have formed its disks (all)

  $ run './needs facts' >/dev/null; sed -i 's/"client"/"form": {"turn_ms": 100}, &/' mine.json
  $ uuid() { grep -A 1 'random/uuid' | tail -n 1; }
  $ RAFTSIM_PRINTS=1 raftsim run idle.json --set nodes=1 --node mine.json 2>&1 | uuid >drawn
  $ cat .cache/raftsim/formed/*/output | uuid | sort -u - drawn | wc -l
  2

## A thread that spins lets others run, in a way that repeats (all)

Each round prints what its loop had stored when the other thread ran, and the time.

  $ compare() { mkdir real; (cd real; ../needs spin | cut -d, -f1) >linux; cut -d, -f1 first | diff linux -; }
  $ repeats './needs spin'; repeats './needs spin'; compare; cut -d, -f1 first
  round 0 has ended
  round 1 has ended
  round 2 has ended
  round 3 has ended
  a signal has ended a spin

## A spin whose turn is too long hangs, as machine.md says (all)

  $ ./needs pauses 1000; prints './needs pauses 100'
  the spin has ended
  the spin has ended
  $ RAFTSIM_STEP_SECONDS=1 run './needs pauses 1000' | unwrap | pick -o 'has a thread .* without blocking'
  has a thread that has run for 1 s (RAFTSIM_STEP_SECONDS) without blocking
  [2]

## A long loop that counts in memory or in a vector register is not interrupted (all)

  $ prints './needs count'
  in memory: the other thread has run 0 times
  in a vector register: the other thread has run 0 times

## A sanitizer is refused by name, unless it can run (all)

  $ sanitize() { cc -fsanitize=$1 -pthread "$sources/needs.c" -o sanitized 2>/dev/null; }
  $ sanitize address || exit 80
  $ refused run ./sanitized
  raftsim: --node 'mine.json': the native kit cannot simulate a program that is built with AddressSanitizer. Build it without that; only -fsanitize=undefined works
  $ sanitize thread || exit 80
  $ refused run ./sanitized | pick -o '[A-Za-z]*Sanitizer'
  ThreadSanitizer
  $ sanitize undefined || exit 80
  $ run ./sanitized | unnamed | pick '^AS EXPECTED'
  AS EXPECTED
