Raft sets no pace. So in raftsim's own scenarios, a follower that keeps getting nearer to its leader's log gets more time.

`example EDIT...` builds the example in C with edits. `waits` runs a scenario in which node 3 has missed some hundred entries, of
which a new leader knows nothing.

  $ example() {
  >   rm -f my_*; raftsim init >/dev/null; for edit; do sed -i "$edit" my_raft.c my_node.c; done
  >   cc -w -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  > }
  $ one_entry='s/MAX_ENTRIES 64/MAX_ENTRIES 1/'
  $ next='s/^    server->next_index = max(server->match_index, reply->log_index) + 1;/'
  $ one_back="$next"' if (reply->ok) server->next_index = server->match_index + 1; else if (server->next_index > 1) server->next_index--;/'
  $ opaque='s/.kind = kinds.m->type./.kind = SIM_MESSAGE_OTHER/'
  $ echo '{"duration": "3s", "workload": {"clients": 4, "rate": "150/s", "stop": "2s", "sessions": false},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "0s", "crash": 3, "for": "3s"}, {"at": "2200ms", "restart": "leader"}],
  >   "expect": {"progress_within": "4s", "waits_for_followers": true}}' >behind.json
  $ waits() {
  >   raftsim run behind.json --node ./my.so "$@" | unwrap | pick -o '[0-9.]+ s after 3.000 s \([^)]*\)|AS EXPECTED' | sort -u
  > }

## A leader may go back by one entry, and send one entry at a time (all)

  $ example "$one_back"; waits
  AS EXPECTED
  $ waits --set expect.waits_for_followers=false
  4 s after 3.000 s ("progress_within")
  [1]
  $ example "$one_entry"; waits
  AS EXPECTED
  $ waits --set expect.waits_for_followers=false
  4 s after 3.000 s ("progress_within")
  [1]

## That also holds if its messages cannot be read (all)

  $ example "$one_back" "$opaque"; waits
  AS EXPECTED

## A follower that comes no nearer gets no more time, and one that stops gets little (all)

  $ example "$next"'/'; waits
  4 s after 3.000 s ("progress_within")
  [1]
  $ example "$one_entry" 's/^    uint64_t last = min(.*/& if (follower == 3 \&\& before > 100) last = before;/'; waits
  7 s after 3.000 s ("progress_within", and more for a follower that was getting nearer)
  [1]

## The time has a bound (all)

  $ example "$one_entry" "$one_back"; waits --set expect.progress_within=400ms
  8 s after 3.000 s ("progress_within", and more for a follower that was getting nearer)
  [1]

## raftsim's own scenarios wait, unless the user gives the limit (all)

The checks are the wait for progress, that clients are served, and the checks after the run.

  $ verdict() { raftsim run "$@" --node ./my.so --portable | pick -o '^(AS EXPECTED|FAILED)'; }
  $ example "$one_entry"
  $ verdict swarm-long --seed 4
  AS EXPECTED
  $ verdict swarm-long --seed 4 --set expect.progress_within=10s
  FAILED
  [1]
  $ cp ../scenarios/swarm-long.json mine.json; verdict mine.json --seed 4
  FAILED
  [1]
  $ verdict swarm-minority --seed 3
  AS EXPECTED
  $ example "$one_entry" "$one_back"; verdict swarm-minority --seed 12
  AS EXPECTED
