A saved failure of a shipped server replays after the server's file has changed. This is a
copy of the command that ships the server `mine`, whose program lies beside its file. Its
runs fail because the file reads other keys than it writes.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ build=$(cd ../build && pwd -P)
  $ mkdir -p bin/nodes/servers; cp -P "$build"/tools/raftsim{,-scenarios} bin
  $ ln -s "$build/tools/nodes/native" bin/nodes; ln -s "$build/tests/nodes/native/server" bin/nodes/servers
  $ export PATH=$PWD/bin:$PATH XDG_CACHE_HOME=$PWD/.cache XDG_STATE_HOME=$PWD/state
  $ shipped=bin/nodes/servers/mine.json
  $ sed 's#GET /keys/#&wrong#' "$build/tests/nodes/native/black_box.json" >$shipped
  $ scenario '"workload": {"clients": 2, "rate": "20/s", "sessions": false}' >short.json
  $ save() { raftsim run short.json --node mine --failures f >/dev/null; ls f; }
  $ change() { sed -i 's#/keys/wrong#/keys/other#' "$@"; }
  $ replay() { raftsim replay f/short-1.json --search 0 --json "$@" | members same_hash; }
  $ plain() { sed -E "s#$PWD/##; s/server-[0-9a-f]{16}/server-HASH/"; }

## The failure is replayed with the text that it holds (all)

  $ save
  short-1.json
  $ replay
  "same_hash":true
  [1]
  $ change $shipped
  $ replay
  raftsim: f/short-1.json was saved with another version of the shipped mine.json, so a copy of that version is used. For the current one, give --node */bin/nodes/servers/mine.json (glob)
  "same_hash":true
  [1]
  $ replay --node mine 2>/dev/null
  "same_hash":true
  [1]

A path selects today's file.

  $ replay --node $shipped
  "same_hash":false
  [1]

## Other commands use the copy too, and failures of the copy name the server (all)

  $ save; change $shipped
  short-1.json
  $ raftsim explain f/short-1.json 2>&1 | grep -c 'a copy of that version'
  1
  $ raftsim shrink f/short-1.json --runs 2 -o small.json >/dev/null 2>&1; pick shrunk_with <small.json | plain
  "shrunk_with": "state/raftsim/server-HASH/mine.json",
  $ raftsim run short.json --node "$(echo "$PWD"/state/raftsim/server-*/mine.json)" --failures again >/dev/null
  [1]
  $ cmp f/short-1.json again/short-1.json

## A text from elsewhere runs only with the user's consent (all)

  $ save; change f/short-1.json
  short-1.json
  $ refused raftsim replay f/short-1.json --node mine | plain | sed 1d
  raftsim: f/short-1.json names a node that you have not given with --node here:
      state/raftsim/server-HASH/mine.json
  It was not run, because it would have all your rights. If you trust it, type:
      raftsim replay f/short-1.json --node state/raftsim/server-HASH/mine.json
  $ copy=$(grep -l /keys/other "$PWD"/state/raftsim/server-*/mine.json)
  $ raftsim replay f/short-1.json --search 0 --node "$copy" | pick -o '^(STILL FAILING|Note)'
  STILL FAILING
  [1]

The consent is for that text alone.

  $ echo >>"$copy"; refused raftsim replay f/short-1.json | tail -n 1
  raftsim: cannot write that copy; set XDG_STATE_HOME to an empty folder

## A failure without a text takes the current file

  $ save; sed -i '/^  "server_file"/d' f/short-1.json; rm -r state
  short-1.json
  $ replay --node mine 2>/dev/null
  "same_hash":true
  [1]

## A file in RAFTSIM_NODES is the user's, so a change of it takes effect

  $ cp -R bin/nodes own; export RAFTSIM_NODES=$PWD/own
  $ save; change own/servers/mine.json
  short-1.json
  $ replay
  "same_hash":false
  [1]
