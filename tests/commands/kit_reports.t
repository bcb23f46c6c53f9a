What traces and tables say of a Raft behind a kit.

  $ raftsim help example-node >my_node.py; raftsim help example >my_raft.py

## A second vote for the same candidate is shown when it is saved (all)

The Raft saves a new term and its vote together. Node 1 gets no answers, and so campaigns twice.

  $ sed -i '/self.term, self.voted_for = message\["term"\], None/{n;s/self.save()/message["type"] == "request_vote" or self.save()/}' my_raft.py
  $ echo '{"duration": "200ms", "workload": {"clients": 0}, "expect": {"progress_within": "never"}, "faults": [
  >   {"at": "0s", "cut": {"from": "rest", "to": 1}}, {"at": "10ms", "expire_timer": 1}, {"at": "60ms", "expire_timer": 1}]}' >s.json
  $ raftsim run s.json --node my_node.py --trace - >trace
  $ pick -o '2 writes .*|2 -> 1 ' <trace
  2 writes #1: term 1, vote 1
  2 -> 1
  2 writes #2: term 2, vote 1
  2 -> 1
  $ pick -o '1 writes .*' <trace
  1 writes #1: term 1, vote 1
  1 writes #2: term 2, vote 1

## A number in a binary message does not make it a kind of its own (all)

No message is handled, so the terms pass through the codes of all letters.

  $ echo '{"nodes": 2, "duration": "100ms", "workload": {"clients": 0}, "expect": {"progress_within": "30s"}}' >s.json
  $ rows() { # ENCODING
  >   raftsim help example | sed "s/^import json/&, pickle/; s/json.dumps(message).encode()/$1/
  >     s/message = json.loads(self.socket.recv(65536))/self.socket.recv(65536); continue/" >my_raft.py
  >   raftsim explain s.json --all --node my_node.py | table Messages | grep -c '^1 -> 2'
  > }
  $ rows 'pickle.dumps((self.me, self.term, kind), 3)'
  1
  $ rows 'bytes([self.term % 256, 0]) + (b"vote" if self.term % 2 else b"append")'
  2
