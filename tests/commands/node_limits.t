The limits that raftsim sets for the programs of all kits, here with the native one.
The node misbehaves after its start, so that a worker meets the limit.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "never"}' >idle.json
  $ cat >wild.c <<'END'
  > #include <arpa/inet.h>
  > #include <fcntl.h>
  > #include <stdio.h>
  > #include <stdlib.h>
  > #include <string.h>
  > #include <unistd.h>
  > static char block[1 << 20], name[16];
  > static void misbehave(char how) {
  >     for (int i = 0;; i++) {
  >         if (how == 'c') getpid();
  >         if (how == 'o') close(open("file", O_CREAT | O_WRONLY, 0644));
  >         if (how == 'm' && (unsigned)i < 200) memset(malloc(1 << 20), 1, 1 << 20);
  >         if (how == 'd' && sprintf(name, "%d", i)) pwrite(creat(name, 0644), block, 1, 200 << 20);
  >     }
  > }
  > int main(int count, char **words) {
  >     struct sockaddr_in own = {AF_INET, htons(7001)};
  >     int listener = socket(AF_INET, SOCK_STREAM, 0);
  >     bind(listener, (void *)&own, sizeof own), listen(listener, 9), usleep(500000);
  >     misbehave(words[1][0]);
  > }
  > END
  $ cc -g -w -o wild wild.c
  $ starts() {
  >     echo '{"command": "./wild '$1'", "nodes": [1, 1], "election_timeout_ms": [150, 300],
  >         "addresses": ["127.0.0.1:{7000+node}"], "client": {"protocol": "lines",
  >         "write": {"request": "put {key} {value}", "ok": "ok"},
  >         "read": {"request": "get {key}", "ok": "is *", "missing": "none"}}}' >mine.json
  > }
  $ said() { refused raftsim "$@" idle.json --node mine.json | pick -o 'node 1 has (a|more) [^,]*|raise --max-memory|^Repeat'; }

## A thread that never blocks is a finding, and a sweep goes on after it (all)

  $ starts clock; RAFTSIM_STEP_SECONDS=1 raftsim sweep idle.json --node mine.json --seeds 1..2 -j 1 2>&1 |
  >   pick -o 'seed [12]: node 1: the program has a thread that has run for 1 s'
  seed 1: node 1: the program has a thread that has run for 1 s
  seed 2: node 1: the program has a thread that has run for 1 s
  [3]

## A thread that uses its files without end is slowed down, and the run repeats (all)

  $ starts open; raftsim run idle.json --node mine.json --double-check 1 | unwrap | pick -o 'without blocking, and is slowed down|AS EXPECTED'
  without blocking, and is slowed down
  AS EXPECTED

## It is saved, each command shows its stack, and a replay confirms the repair (all)

  $ [ -z "$(left_out debugger)" ] || exit 80
  $ starts spin; export RAFTSIM_STEP_SECONDS=1
  $ raftsim run idle.json --node mine.json --json --failures f | pick -o '"(check|function)":"[^"]*"' | uniq
  "check":"contract.program_hung"
  "function":"misbehave"
  "function":"main"
  [3]
  $ pick -o '"(misbehave|main)"' <f/idle-1.json
  "misbehave"
  "main"
  $ for command in replay explain; do raftsim $command f/*.json | pick -o 'node 1 hangs|in (misbehave|main)$|^STILL FAILING'; done
  node 1 hangs
  in misbehave
  in main
  STILL FAILING
  node 1 hangs
  in misbehave
  in main
  $ raftsim view f/*.json -o page.html 2>&1 | pick -o 'shows the run'
  shows the run
  $ sed -i 's/^    misbehave(.*/    pause();/' wild.c; cc -g -w -o wild wild.c
  $ raftsim replay f --search 1 | pick -o '^FIXED'
  FIXED

## The limit on memory is not a finding in any command (all)

  $ starts memory; export RAFTSIM_MEMORY_MIB=100
  $ for command in run 'run --json --failures f' 'run --seeds 1..2' explain view shrink 'sweep --seeds 1..2 -j 1'; do
  >     refused raftsim $command idle.json --node mine.json | pick -o 'node 1 has used .*'
  > done | uniq -c
        7 node 1 has used more than raftsim's limit of 100 MiB of memory. RAFTSIM_MEMORY_MIB sets this limit.
  $ find . -name '*.html' -o -path './f/*'

## The size of the disk and a worker's memory are raftsim's own limits (all)

  $ unless_sanitized; starts disk; said run
  node 1 has more than 512 MiB of data in its files
  $ said sweep --seeds 1..1 -j 1 --max-memory 100MiB
  raise --max-memory
  Repeat

## The limit on a step has to be a number

  $ starts spin; RAFTSIM_STEP_SECONDS=soon refused raftsim run idle.json --node mine.json
  raftsim: RAFTSIM_STEP_SECONDS must be a number above 0
