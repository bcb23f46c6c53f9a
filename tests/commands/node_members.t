The Python kit and the native glue pass on changes of the members and transfers.

  $ export PYTHONPATH=$(cd ../tests/python && pwd) PYTHONDONTWRITEBYTECODE=1
  $ export XDG_CACHE_HOME=$PWD/.cache
  $ cp ../tests/python/changing.py .
  $ script() { # EXPECTATIONS STEPS
  >   echo '{"description": "A test.", "nodes": 5, "members": [1, 2, 3], "duration": "1500ms",
  >     "faults": [{"at": "0s", "expire_timer": 1}, '"$2"'], "expect": {"keeps_rules": true, '"$1"'},
  >     "workload": {"clients": 1, "rate": "10/s", "sessions": false, "operations": {"set": 1}}}'
  > }
  $ script '"voters": [1, 3, 4], "leader": 4' '{"at": "300ms", "add": 4}, {"at": "600ms", "transfer": 4},
  >   {"at": "900ms", "remove": 2}, {"at": "1s", "restart": 3}' >all.json
  $ script '"voters": [1, 2, 3, 4, 5]' '{"at": "300ms", "add": [4, 5], "joint": false}' >two.json
  $ outcome() { raftsim run "$@" --json | pick -o '"check":"[a-z_.]*"|"verdict":"as_expected"' | sed -n 1p; }
  $ native() { # SED
  >   [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  >   ln -sf ../build/tests/nodes/native/changing .
  >   export RAFTSIM_NODES=$PWD/../build/tests/nodes
  >   sed "$1" ../build/tests/nodes/native/changing.json >mine.json
  > }

## A Python Raft without learners adds a node, transfers to it, and removes another (all)

  $ outcome all.json --node changing.py
  "verdict":"as_expected"
  $ raftsim run all.json --node changing.py --set 'members.3={node: 5, as: learner}' | pick -o '^NOT TESTED[^,]*'
  NOT TESTED: the scenario needs learners
  [1]

## Two changes at once fail (all)

  $ outcome two.json --node changing.py
  "verdict":"as_expected"
  $ DEFECT=two_changes outcome two.json --node changing.py
  "check":"one_change_at_a_time.earlier_change_uncommitted"
  [1]

## A transfer that is never given up fails (all)

  $ outcome test/transfer-to-absent --node changing.py
  "verdict":"as_expected"
  $ DEFECT=endless_transfer outcome test/transfer-to-absent --node changing.py --set expect.progress_within=3s
  "check":"progress\.[a-z_]*" (re)
  [1]

## An entry may name only the node that comes or goes (all)

  $ sed 's/raftsim.Members(content) if isinstance(content, list)/{4: raftsim.Add(4), 3: raftsim.Remove("127.0.0.1:9002")}[len(content)] if isinstance(content, list)/' changing.py >steps.py
  $ outcome all.json --node steps.py
  "verdict":"as_expected"

## A request that waits in a queue while a newer one comes was requested too (all)

  $ sed 's/^        return self.raft.change(wanted.voters)/        time.sleep(0.5); self.raft.change(wanted.voters)/; 1aimport time' changing.py >late.py
  $ script '"commits_at_least": 1' '{"at": "300ms", "add": 4, "optional": true}, {"at": "305ms", "remove": 2, "optional": true}' >late.json
  $ outcome late.json --node late.py
  "verdict":"as_expected"

## A mistake in the file is not blamed on the Raft (all)

  $ mistake() { sed "$1" changing.py >mine.py; raftsim run all.json --node mine.py 2>&1 | unwrap | pick -o "'mine.py': .*"; }
  $ mistake 's/raftsim.Members(content)/content/'
  'mine.py': the leader is asked again and again to remove a follower, but no entry in its log shows a change of the members. Pass the change on to the Raft, and show the members of such an entry.
  [2]
  $ mistake 's/raftsim.Members(content)/raftsim.Members([7])/'
  'mine.py': entry() returned 7 as a member, which names no node. Define node_id(self, node) to return what your Raft calls node 1, 2, ...
  [2]
  $ mistake 's/raftsim.Members(content)/raftsim.Members(3)/'
  'mine.py': entry() returned Members(voters=3, learners=(), old_voters=()). Give lists of nodes, with at least one voter, as in raftsim.Members([1, 2, 3]).
  [2]
  $ mistake 's/return self.raft.change(wanted.voters)/return "ok"/'
  'mine.py': change() returned 'ok'. Return False if the Raft refuses, and otherwise True or None.
  [2]
  $ mistake 's/self.raft.transfer(to)/self.raft.hand_over(to)/'
  'mine.py': transfer() raised AttributeError in mine.py:29 in transfer: 'ChangingRaft' object has no attribute 'hand_over'
  [2]

## The native glue does the same (all)

  $ native ''; outcome all.json --node mine.json; outcome two.json --node mine.json
  "verdict":"as_expected"
  "verdict":"as_expected"
  $ native '1a"environment": {"DEFECT": "two_changes"},'; outcome two.json --node mine.json
  "check":"one_change_at_a_time.earlier_change_uncommitted"
  [1]

## A change before the leader has committed in its term fails (all)

  $ script '"voters": [1, 2, 3, 4]' '{"when": {"leader_elected": "any"}, "add": 4}' >early.json
  $ native ''; outcome early.json --node mine.json
  "verdict":"as_expected"
  $ native '1a"environment": {"DEFECT": "early_change"},'; outcome early.json --node mine.json
  "check":"one_change_at_a_time.nothing_committed_in_own_term"
  [1]

## The features of the native file are checked

  $ mistake() { native "$1"; raftsim run all.json --node mine.json 2>&1 | unwrap | pick -o '/features.*'; }
  $ mistake 's/"transfer"/"transfers"/'
  /features/1: "transfers" is not known; did you mean "transfer"? (it can be "members", "transfer", "learners", "joint", "members_at_commit" or "requests_at_any_node")
  [2]
  $ mistake 's/"members", /"joint", /'
  /features/0: "joint" needs "members" too
  [2]
  $ mistake 's/"state": true/"client": {"protocol": "redis"}/'
  /features: this needs "state"; without it, give "admin"
  [2]
