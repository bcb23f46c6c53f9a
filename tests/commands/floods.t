Messages that cause more messages are a failure that is saved, long before they fill the memory.

  $ build() { # SED-SCRIPT
  >   raftsim init >out; sed -i -e "$1" my_raft.c
  >   cc -O1 -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so
  > }
  $ check() { raftsim run s.json --json --brief --max-steps 2000000 "$@" | pick -o '"check":"[^"]*"' | uniq; }

## Heartbeats multiply, and the saved failure replays (all)

  $ slow
  $ build 's/^    server->next_index = max(server->match_index, reply->log_index) + 1;/&\n send_entries(raft, follower); send_entries(raft, follower);/'
  $ echo '{"duration": "3s", "workload": {"clients": 0}}' >s.json; check --node ./my.so --failures f
  "check":"contract.messages_without_end"
  [3]
  $ raftsim replay f --node ./my.so --json | pick -o '"state":"[^"]*"'
  "state":"still_failing"
  [3]

## A wasteful Raft that recovers from its flood passes (all)

  $ slow
  $ build 's/^struct raft_server {/& uint64_t n_doubled;/
  >   s/^    server->next_index = max(server->match_index, reply->log_index) + 1;/&\n if (server->n_doubled++ < 150000) { send_entries(raft, follower); send_entries(raft, follower); }/'
  $ echo '{"nodes": 2, "duration": "1s", "workload": {"clients": 0}}' >s.json
  $ raftsim run s.json --node ./my.so --details | pick -o '^AS EXPECTED|6[0-9]{2},[0-9]{3} sent'
  600,??? sent (glob)
  AS EXPECTED

## Full sockets keep a program's datagrams from multiplying further, while its leader appends (long)

  $ cp ../tools/nodes/python/example/my_*.py .
  $ sed -i 's/^        self.next_index\[peer\] = max(.*/&\n        if len(self.log) > 20: self.replicate(); self.replicate()/' my_raft.py
  $ echo '{"duration": "3s", "workload": {"clients": 16, "rate": "700/s", "value_bytes": 4}}' >s.json; check --node my_node.py
  "check":"contract.messages_without_end"
  [3]

## A pile of messages that timers have sent is not a flood (all)

  $ slow
  $ echo '{"duration": "8s", "raft": {"heartbeat_interval": "100us"}, "workload": {"clients": 0},
  >   "faults": [{"at": "1s", "pause": "followers", "for": "6s"}]}' >pile.json
  $ build ''; raftsim run pile.json --node ./my.so --portable | pick -o '^AS EXPECTED'
  AS EXPECTED
