A signal ends each command whatever its node does, and leaves no process behind.

  $ scenario '"workload": {"clients": 0}' >x.json
  $ follower="sh ../tests/nodes/follower.sh"

`hangs` lets a process of the node's own do something for ever, at the node's input N.
`ends` waits for that, sends the signal, and waits for the end of the command and of that process.

  $ hangs() { # N SCRIPT
  >   export DOES="[ \$n != $1 ] || sh -c 'trap \"\" TERM INT; echo \$\$ >pid; $2'"
  > }
  $ ends() { # SIGNAL COMMAND...
  >   rm -f pid; in_background raftsim "${@:2}" --node "$follower" &>out
  >   await test -s pid; interrupt "$1" 2>/dev/null; echo "$?"; has_ended pid
  > }

## A run ends by the signal if a node does not answer

  $ hangs 2 'exec sleep 9999'; ends TERM run x.json
  143
  $ cat out; ls
  raftsim: interrupted while a node was busy
  out
  pid
  x.json

## So do a node that computes and the other commands with one run (all)

  $ hangs 2 'while :; do :; done'; ends INT run x.json
  130
  $ hangs 2 'exec sleep 9999'; ends TERM explain x.json
  143
  $ ends HUP run x.json --seeds 1..9
  129

## Commands with workers end in good order (all)

  $ hangs 2 'exec sleep 9999'; ends TERM sweep x.json --seeds 1..9 -j 1
  130
  $ pick -o ^INTERRUPTED <out
  INTERRUPTED
  $ ends TERM test -j 1
  130
  $ ends TERM shrink x.json -j 1
  130

## A program that hangs at its start ends with the command (all)

  $ hangs 1 'exec sleep 9999'; ends TERM test -j 1
  143
  $ ends KILL run x.json
  137

## An adapter that hangs is not called broken

  $ scenario '"faults": [{"at": "400ms", "crash": "leader", "for": "200ms"}]' >y.json
  $ RAFTSIM_PRINTS=1 RAFTSIM_STEP_SECONDS=9999 STRANGE=hang in_background raftsim run y.json --node ../build/tests/dies.so &>out
  $ await grep -q hangs out; interrupt TERM 2>/dev/null
  [143]
  $ cat out
  node 2, step 235: hangs
  raftsim: interrupted while a node was busy
