The native kit starts a server as people do: behind env, behind a script that ends in exec, and from the PATH.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ native=$PWD/../build/tests/nodes/native
  $ mkdir bin; ln -s $native/server bin/my-server; ln -s $native/ends .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes PATH=$PWD/bin:$PATH
  $ scenario '"workload": {"clients": 1, "rate": "10/s", "sessions": false},
  >   "faults": [{"at": "500ms", "crash": 2, "for": "100ms"}]' >crash.json
  $ starts() { sed "s#./server#$1#; 1s#\$#$2#" $native/black_box.json >mine.json; }
  $ script() { printf '%s\n' "${@:2}" >"$1"; chmod +x "$1"; }
  $ run() { raftsim run crash.json --node mine.json "$@" 2>&1; }
  $ verdict() { run "$@" | unnamed | pick '^(FAILED|AS EXPECTED)'; }
  $ prints() { RAFTSIM_PRINTS=1 run "$@" | sed -n "s,$(pwd -P)/,,g; s/^node 1: says //p"; }
  $ error() { refused run | sed "s/^raftsim: --node '[^']*': //; s,$(pwd -P)/,,; s,$PWD/,,"; }

## A server runs behind env and behind a shell, and its runs repeat (all)

  $ starts 'env A=1 my-server'; verdict --double-check 1
  AS EXPECTED
  $ script wrapper 'echo "says $0 $PATH"' 'exec my-server "$@"'
  $ starts 'sh wrapper'; verdict --double-check 1; prints
  AS EXPECTED
  wrapper /raftsim/bin

## A first line with #! names the interpreter, as on Linux

  $ script inner '#! /bin/sh  -e ' 'echo "says $0 $-"' 'exec "$@"'
  $ script bin/outer '#!/usr/bin/env sh' 'echo "says $0"' 'exec ./inner my-server "$@"'
  $ starts outer; prints
  bin/outer
  ./inner e
  $ script broken '#!/bin/missing'; starts ./broken; error
  ./broken: its interpreter "/bin/missing" cannot be run: No such file or directory
  $ script circle '#!./circle'; starts ./circle; error
  ./circle: its interpreter "./circle" cannot be run: Too many levels of symbolic links

## The file may set the PATH

  $ script wrapper 'echo "says $PATH"' 'exec bin/my-server "$@"'
  $ starts 'sh wrapper' '"environment": {"PATH": "/usr/bin"},'; prints
  /usr/bin

## A shim on the PATH is skipped, or named if there is nothing else

  $ mkdir shims; script shims/my-server '#!/bin/sh' 'exit 1'; cp shims/my-server shims/other
  $ starts my-server; PATH=$PWD/shims:$PATH verdict
  AS EXPECTED
  $ starts other; PATH=$PWD/shims:$PATH error
  shims/other is a shim of a version manager, which needs child processes. Put the folder of the real other on the PATH.

## A child process is refused with the program that starts it

  $ script client 'my-server --help' 'echo done'
  $ starts my-server '"programs": [{"command": "sh client {nodes}"}],'; error | sed 's/and [a-z]* starts/and SHELL starts/'
  the native kit cannot simulate child processes, and SHELL starts one. It runs as a client program, with the command: sh client 3. A script can run another program only by exec. Make each command an item of "programs"

## A program on the simulated disk is refused

  $ starts 'env ./made' '"files": {"made": "text"},'; error
  the native kit cannot simulate execve() of ./made, which is on the simulated disk. For a script, name its interpreter first

## A crash behind a wrapper has its place

  $ [ -z "$(left_out symbols)" ] || exit 80
  $ starts 'sh wrapper' '"files": {"wrapper": "exec ./ends null"},'; run --json | pick -o 'ends.c:[0-9]+' | sed -n '1s/[0-9]*$/N/p'
  ends.c:N
  [3]
