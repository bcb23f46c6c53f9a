What a pass covers: the parts of a node that raftsim stands in for, the rules
that are off, and the features that the node lacks.

  $ python=../tests/python/threaded.py
  $ template=../tools/nodes/template.py
  $ complete=../tests/nodes/complete.py
  $ echo '{"description": "For a test.", "nodes": 3, "duration": "1s", "workload": {"clients": 2}}' >reads.json
  $ echo '{"description": "For a test.", "nodes": 3, "duration": "1s", "workload": {"clients": 2, "operations": {"set": 1}}}' >writes.json
  $ service() { pick -A 1 'State Machine S|Exactly Once|Linearizability' | grep -E 'State M|Exactly|Linear|for its' | sed -E 's/ [0-9].*| (not|never) eval.*//'; }
  $ paragraph() { sed -n "/$1/,/^\$/p" | xargs -d '\n' | tr -s ' ' | sed 's/^ //; s/ $//'; }
  $ declaring() {
  >   sed "s|^for line in sys.stdin.*|&\n    if '\"start\"' in line and '\"life\"' not in line: print('{\"declare\": {$1}}', flush=True); continue|" $template >mine.py
  > }

## The library in raft/ decides everything itself

  $ raftsim run --details reads.json --rules >out; service <out
  holds State Machine Safety
  holds Exactly Once
  holds Linearizability
  $ grep -c 'Not tested\|are off' out
  0
  [1]
  $ raftsim run reads.json --rules --json | pick -o '"not_tested":[^]]*],"rules_off":[^]]*]'
  "not_tested":[],"rules_off":[]
  $ raftsim run writes.json --json | pick -o '"not_tested":[^]]*]'
  "not_tested":["reads"]

## The Python kit applies, reads and answers for its Raft (all)

  $ raftsim run --details reads.json --node $python >out; service <out
  partly State Machine Safety
  for its log; raftsim applies the entries
  partly Exactly Once
  for its log; raftsim drops repeated commands
  partly Linearizability
  for its log; raftsim reads and answers
  $ paragraph 'Not tested' <out
  Not tested: its reads, its answers to clients, its state machine and the order in which it applies entries. raftsim puts the entries into a state machine of its own, and answers the clients from that.
  $ grep -c 'are off' out
  0
  [1]
  $ raftsim run reads.json --node $python --json | pick -o '"not_tested":[^]]*]|"partly":true'
  "partly":true
  "partly":true
  "partly":true
  "not_tested":["reads","answers","state_machine","apply_order"]

## A program that lists what it applies decides the order (all)

  $ raftsim run --details reads.json --node $template >out; service <out
  holds State Machine Safety
  partly Exactly Once
  for its log; raftsim drops repeated commands
  partly Linearizability
  for its log; raftsim reads and answers
  $ paragraph 'Not tested' <out
  Not tested: its reads, its answers to clients and its state machine. raftsim puts the entries into a state machine of its own, and answers the clients from that.

## Declared reads count only if they were called (all)

  $ raftsim run --details reads.json --node $complete >out; service <out
  holds State Machine Safety
  partly Exactly Once
  for its log; raftsim drops repeated commands
  holds Linearizability
  $ paragraph 'Not tested' <out
  Not tested: its answers to clients and its state machine. raftsim puts the entries into a state machine of its own, and answers the clients from that.
  $ raftsim run --details writes.json --node $complete >out; service <out
  holds State Machine Safety
  partly Exactly Once
  for its log; raftsim drops repeated commands
  partly Linearizability
  for its log; raftsim reads and answers
  $ paragraph 'Not tested' <out
  Not tested: its reads, its answers to clients and its state machine. raftsim puts the entries into a state machine of its own, and answers the clients from that.

## With --rules, those that are off are named (all)

  $ raftsim run writes.json --rules --node $python --details | paragraph 'are off' |
  >   pick -o 'rules are off for this node|Because [^:]*|\<(told_by_leader|timer_runs_on|higher_term_wins|no_vote_in_new_term)\*?'
  rules are off for this node
  Because one step of the node may hold several events
  told_by_leader*
  Because a deadline of the node need not be an election timeout
  timer_runs_on
  Because raftsim cannot read the node's messages
  higher_term_wins*
  Because raftsim cannot tell whether the node acts on the vote that it shows
  no_vote_in_new_term*
  Because the node may react to a message late, which hides some violations
  Because the nodes' states without their messages show only some violations
  Because only a restart shows what the node's own storage has kept
  $ raftsim run writes.json --rules --node $template --json | pick -o '"rules_off":[^]]*]'
  "rules_off":[{"name":"commit_never_falls","kind":"safety","reason":"hides_commit"},{"name":"applies_committed","kind":"safety","reason":"hides_commit"}]
  $ raftsim help rules --table | pick 'voters_lead|^. .late_messages'
  | `voters_lead` | Availability. A server that is not a voter campaigns only as long as it does not know that the change which says so is committed (dissertation, 4.2.2). Off with late_messages. |
  | `late_messages` | Off, because one step of the node may hold several events. |

## A node with tick() is told what that costs, and what to do instead (all)

  $ raftsim init >/dev/null; build() { cc -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so; }
  $ check() { raftsim test --node ./my.so -j 1 "$@" 2>/dev/null | unwrap; }
  $ build; check --runs 1 -v | grep -c 'tick()'
  0
  [1]
  $ sed -i 's/= sim_adapter_set_timer/= set_timer/; s/\.timeout = /.tick = /
  >   s/^    raft_timeout(.*/    if (node->now_us >= due_us[node->options.id]) &/
  >   /^static void transmit/i static uint64_t due_us[SIM_MAX_NODES + 1];\
  > static void set_timer(void *user, uint64_t delay_us)\
  > {\
  >     struct sim_adapter *node = user;\
  >     due_us[node->options.id] = node->now_us + delay_us;\
  > }' my_node.c
  $ build; check --runs 1 -v | pick -o "timer_runs_on.*'raftsim help adapters'"
  timer_runs_on. The node is driven by ticks, so a wrong election timer shows only if it does harm, such as a stall, and no line is named for it. To check these timers, give an adapter timeout() in place of tick(); see "Time" in 'raftsim help adapters'
  [1]
  $ raftsim run writes.json --rules --node ./my.so --details | unwrap | pick -o 'timeout\(\) in place of tick\(\)'
  timeout() in place of tick()

The advice is left out if these rules would be off anyway.

  $ raftsim run writes.json --rules --node $python --details | grep -c 'tick()'
  0
  [1]

## The messages of the run count for more than the declaration (all)

  $ declaring '"opaque_messages": true'
  $ raftsim run writes.json --rules --node mine.py --details | paragraph 'are off'
  2 of * rules are off for this node, 2 of them about safety (\*). Because the node does not show its commit index: commit_never_falls\*, applies_committed\*. (glob)

## Missing features have the protocol's words (all)

  $ raftsim run joint-needs-both --node $template --max-steps 10 --details | pick '^lacks'
  lacks members (required), joint (required), pre_vote (optional), check_quorum (optional)
  [1]
  $ raftsim run witness-replacement --node $template --max-steps 10 --details | pick '^lacks'
  lacks members (required), joint (required), pre_vote (optional), check_quorum (optional); witnesses (required), which a node of this kind cannot declare
  [1]
  $ raftsim run witness-replacement --node $template --max-steps 10 --json | pick -o '"lacks":[^]]*]'
  "lacks":["members","witnesses","joint_consensus"]
  [1]
  $ declaring '"offers": ["members"]'
  $ raftsim run joint-needs-both --node mine.py --max-steps 10 --details | pick '^lacks'
  lacks members (required); joint (required), pre_vote (optional), check_quorum (optional), which a node of this kind cannot declare
  [1]

## A program that shows neither its role nor its messages is refused

  $ declaring '"opaque_messages": true, "shows": ["vote", "log"]'
  $ raftsim run writes.json --node mine.py 2>&1 | pick -o '"opaque_messages" needs "role"'
  "opaque_messages" needs "role"
  [2]
