Most stalls have no guilty step, so only their rate can show a fix. In the example library, `stalls`
leaves a candidate without a timer. `build NAME SCRIPT` makes NAME.so from that library.

  $ raftsim init >/dev/null
  $ build() { sed "$2" my_raft.c >$1.c && cc -shared -fPIC -I"$(raftsim --includedir)" $1.c my_node.c -o $1.so; }
  $ stalls='/^static void campaign/,/^}/{/reset_election_timer/d}'
  $ build stalls "$stalls"; build mended ''
  $ answer() {
  >   raftsim replay "$@" | unwrap |
  >     pick -o '(STILL|FAILS|FIXED|UNDECIDED)[^(]*[a-zA-Z]|too few[^.]*|but with other timeouts|the file has none|Search longer'
  > }

In lost.json, the first requests of all nodes are lost. `rate` gives the saved failure a rate.

  $ scenario '"nodes": 3, "expect": {"progress_within": "3s"},
  >   "faults": [{"at": "0s", "partition": [[1], [2], [3]], "for": "400ms"}]' >lost.json
  $ save() { raftsim run lost.json --portable --node ./stalls.so --failures f | pick -o '^FAILED: Progress was violated'; }
  $ rate() { sed -i "1a \"rate\": {\"runs\": $1, \"failed\": $2, \"steps\": \"0\", \"timeouts_us\": ${3:-0}, \"nemeses\": \"0\"}," f/*.json; }

## A frequent stall gets its rate even from a short test, and is then fixed (all)

  $ raftsim test --node ./stalls.so --runs required --stop-after 1 --no-shrink -j 1 -f f 2>/dev/null | pick -o '^STALLS' | uniq
  STALLS
  [1]
  $ answer f --node ./stalls.so
  STILL FAILING in the same way
  [1]
  $ answer f --node ./mended.so
  FIXED: its scenario no longer fails

## A stall that other timeouts only hide is not fixed (all)

The example declares no timeouts, so `test` measures them for the rate.

  $ raftsim test --node ./stalls.so --runs required --stop-after 1 --no-shrink -j 1 -f tested >/dev/null 2>&1
  [1]
  $ timeouts=$(sed -n 's/.*"rate".*"timeouts_us": \([0-9]*\).*/\1/p' tested/*.json)
  $ save; rate 5 5 "$timeouts"
  FAILED: Progress was violated
  $ answer f --node ./mended.so
  FIXED: its scenario no longer fails

With longer timeouts, no seed stalls, because the partition is over before a node campaigns.

  $ build slower "$stalls; s/timeout_us + jitter_us/3 * timeout_us + 9 * jitter_us/"
  $ answer f --node ./slower.so --search 20
  UNDECIDED: the run took another way
  but with other timeouts

It makes no difference if the scenario scripts the first election, so that the run begins as it did.

  $ scenario '"nodes": 3, "expect": {"progress_within": "3s"}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "100ms", "partition": [[1], [2], [3]], "for": "400ms"}, {"at": "100ms", "restart": 1}]' >scripted.json
  $ mkdir kept && mv f kept
  $ raftsim run scripted.json --portable --node ./stalls.so --failures f | pick -o '^FAILED: Progress was violated'; rate 5 5 "$timeouts"
  FAILED: Progress was violated
  $ answer f --node ./slower.so --search 20
  UNDECIDED: the run took another way
  but with other timeouts
  $ answer f --node ./mended.so
  FIXED: its scenario no longer fails

Shorter ones are no fix either.

  $ build faster "$stalls; s/timeout_us + jitter_us/timeout_us + jitter_us \/ 2/"
  $ answer kept/f --node ./faster.so
  STILL FAILING in the same way
  [1]

## A Raft with timeouts of its own gets a rate too (all)

  $ own='s/raft->config.election_timeout_us/500000/'
  $ build stalls "$stalls; $own"; build mended "$own"
  $ raftsim test --node ./stalls.so --runs required --stop-after 1 --no-shrink -j 1 -f f 2>/dev/null | pick -o '^STALLS' | uniq
  STALLS
  [1]
  $ answer f --node ./mended.so
  FIXED: its scenario no longer fails

## A stall that was rare, or has no rate, is not fixed (all)

  $ save
  FAILED: Progress was violated
  [1]
  $ answer f --node ./mended.so --search 20
  UNDECIDED: the run took another way
  the file has none
  $ rate 60 2; answer f --node ./mended.so --search 20
  UNDECIDED: the run took another way
  too few to rule out chance
