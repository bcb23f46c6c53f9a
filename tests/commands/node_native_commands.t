Commands of any length under the native kit, and a log in a mapped file. Most cases use single.c.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ ln -s ../build/tests/nodes/native/{single,server} .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ settings() { # [VARIABLE [MORE]]
  >   echo '{"command": "./single", "election_timeout_ms": [150, 300], "nodes": [1, 1], "state": true,
  >     "addresses": ["127.0.0.1:7001"], "environment": {'"$1"'}'"${2:+, $2}}" >mine.json
  > }
  $ scenario '"nodes": 1, "workload": {"clients": 2, "rate": "50/s", "sessions": false},
  >   "expect": {"progress_within": "2s"}' >calm.json
  $ run() { raftsim run "$1" --node mine.json "${@:2}" 2>&1; }
  $ verdict() { run "$@" | unnamed | pick '^(FAILED|AS EXPECTED|[0-9]+ of [0-9]+ runs)'; }
  $ length() { RAFTSIM_PRINTS=1 run calm.json "$@" | unnamed | pick '^node 1: length|^AS EXPECTED|^FAILED'; }
  $ error() { refused "$@" | sed -n "s/^raftsim: --node '[^']*': //p; s/^mine.json:[0-9:]* //p"; }
  $ floor() { # SETTINGS DEFECT [MORE]
  >   sed '1a"environment": {"DEFECT": "'"$2"'"},'"$3" ../build/tests/nodes/native/$1.json >mine.json
  >   raftsim test --node mine.json -j 1 --runs 1 --no-shrink -qv 2>&1
  > }

## A kill keeps all stores to a mapped file, and a loss of power does not (all)

  $ scenario '"nodes": 1, "workload": {"clients": 2, "rate": "50/s", "sessions": false, "timeout": "30ms"},
  >   "nemeses": [{"when": {"writing": "any"}, "odds": "50%", "crash": "it", "for": "20ms"}]' >kill.json
  $ settings; verdict kill.json --seeds 1..20 -q
  20 of 20 runs as expected
  $ verdict kill.json --set 'disk={"loses_unsynced": true}'
  FAILED: Durable before Acknowledged was violated
  [1]

## A command may be longer than any buffer of the kit

  $ settings; length --set workload.value_bytes=300 --set 'workload.operations={"set": 1}'
  node 1: length 674
  AS EXPECTED
  $ run calm.json --set workload.value_bytes=300 --set 'workload.operations={"set": 1}' --json |
  >   members proposals_answered
  "proposals_answered":[1-9][0-9]+ (re)

## A Raft that states its limit gets short commands

  $ settings '"CUTS": "63"' '"max_command_length": 63'; length --set workload.value_bytes=300
  node 1: length 62
  AS EXPECTED
  $ settings '"CUTS": "14"' '"max_command_length": 14'; length
  node 1: length 14
  AS EXPECTED
  $ settings '' '"max_command_length": 13'; error run calm.json
  /max_command_length: 13 is not a whole number from 14 to 9007199254740991

## The manual's glue for entries of one integer compiles and works

  $ grep -F '"cmdff%' ../tools/manual/native.md >recipe.h; wc -l <recipe.h
  2
  $ sed 's/^    append(command);/uint32_t number = 0; char word[15];\n#include "recipe.h"\nif (number == 0 || strcmp(word, command) != 0) abort();\nappend(word);/' \
  >   ../tests/nodes/native/single.c >numbers.c; grep -c recipe numbers.c
  1
  $ rm single; cc -pthread -I"$(raftsim --includedir)" numbers.c -o single
  $ settings '' '"max_command_length": 14'; verdict calm.json
  AS EXPECTED
  $ verdict calm.json --set workload.sessions=true --portable
  AS EXPECTED

## A Raft that cuts commands is told the length (all)

  $ settings '"CUTS": "63"'; error run calm.json
  the glue was given a command of 78 characters, but its entry has only the first 63. If the Raft takes no more, add "max_command_length": 63.
  $ settings '"HIDES": "63"'; error run calm.json
  without any fault, a command of 62 characters works, but one of 64 does not. If that is the server's limit, add "max_command_length": 62. If it should take all of raftsim's commands, give 340 to see how it fails.

A cut below a limit that the file states is a finding.

  $ settings '"CUTS": "63"' '"max_command_length": 340'; run calm.json | unwrap | pick -o 'invalid state: it was given.*first 63' | uniq
  invalid state: it was given a command of 78 characters, but its entry has only the first 63
  [3]

## A mistake in another request is not taken for a limit (all)

  $ sed 's|"read": {|"delete": {"request": "PUT /keys/{key}", "body": "", "ok": "299 *"}, &|' \
  >   ../build/tests/nodes/native/black_box.json >mine.json
  $ run test/long-logs --portable | unwrap | pick -o 'no delete has been answered with OK|characters works'
  no delete has been answered with OK
  [2]

## What is unsafe is reported, whatever limit the Raft has (all)

  $ floor with_state 'forgotten_vote page_buffer' | pick -o '^\[1\] [A-Z]+'
  [1] UNSAFE
  [1]

## A Raft that aborts at a long command is told the length, in place of a failed test (all)

  $ error floor with_state small_buffer
  without any fault, a command of 90 characters works, but one of 92 does not. If that is the server's limit, add "max_command_length": 90. If it should take all of raftsim's commands, give 340 to see how it fails.

The length that the message offers shows the failure.

  $ floor with_state small_buffer '"max_command_length": 340,' | pick -o '^\[1\] [A-Z]+'
  [1] BROKEN
  [3]

## A black box is told its limit too, and a defect that does not depend on it is reported (all)

  $ error floor black_box short_only
  without any fault, a command of 32 characters works, but one of 34 does not. If that is the server's limit, add "max_command_length": 32. If it should take all of raftsim's commands, give 340 to see how it fails.
  $ floor with_state forgotten_vote | pick -o '^\[1\] [A-Z]+'
  [1] UNSAFE
  [1]
