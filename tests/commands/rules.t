A broken rule fails under its own name. The template gets two defects that do no
harm here: a follower forgets its vote when it hears the leader, and one node enters
a candidate's term with a vote for the third node. In both.py that only happens in
the terms of node 1, so the seed decides which rule is broken first.

  $ raftsim help template >sound.py
  $ forget='s/self.leader = "follower", sender/self.leader, self.vote = "follower", sender, 0/'
  $ sed "$forget" sound.py >forgets.py
  $ gifts() { sed "s/\"follower\", 0, m.*/&; self.vote = (self.id % 3 + 1) * ($1)/"; }
  $ gifts 'self.id == event["from"] % 3 + 1' <sound.py >gifts.py
  $ gifts 'self.id == 2 and event["from"] == 1' <forgets.py >both.py
  $ scenario '"workload": {"clients": 0}' >s.json

## The summary and JSON name the rule (all)

  $ raftsim run s.json --node 'python3 forgets.py' | pick 'EXPECTED|FAILED'
  AS EXPECTED (--node 'python3 forgets.py')
  $ raftsim run s.json --node 'python3 sound.py' --rules | pick 'EXPECTED|FAILED'
  AS EXPECTED (--node 'python3 sound.py')
  $ raftsim run s.json --node 'python3 forgets.py' --rules | pick -o 'breaks the rule \w+|FAILED.*'
  breaks the rule one_vote
  FAILED: the rule one_vote was broken (--node 'python3 forgets.py')
  [1]
  $ raftsim run s.json --node 'python3 gifts.py' --rules --json | pick -o '"failure":[^}]*"rule":"[a-z_]*"'
  "failure":{"what":"expectation","kind":"/expect/keeps_rules","rule":"no_vote_in_new_term"
  [1]

## A page shows the broken rule (all)

  $ raftsim view s.json -o any.html 2>err || ! grep -q zlib err || exit 80
  $ shown() {
  >   raftsim view s.json --node 'python3 forgets.py' -o page.html "$@" 2>/dev/null
  >   grep -oE '[A-Za-z0-9+/=]{1000,}' page.html | base64 -d |
  >     python3 -c 'import sys, zlib; print(zlib.decompress(sys.stdin.buffer.read()).decode())'
  > }
  $ shown | pick -o '"verdict":"\w+"|"rule":"\w+"' | sort -u
  "verdict":"as_expected"
  $ shown --rules | pick -o '"verdict":"\w+"|"rule":"\w+"' | sort -u
  "rule":"one_vote"
  "verdict":"unexpected"

## It stands for the run beside other unmet expectations (all)

  $ scenario '"expect": {"commits_at_least": 100000}' >more.json
  $ raftsim run more.json --node 'python3 forgets.py' --rules --json | pick -o '"failure":[^}]*"rule":"[a-z_]*"|"problem":"[^ ]*'
  "problem":"/expect/keeps_rules:
  "failure":{"what":"expectation","kind":"/expect/commits_at_least, /expect/keeps_rules","rule":"one_vote"
  [1]

## A sweep counts each rule apart, and its reports name it (all)

  $ GITHUB_ACTIONS=true raftsim sweep s.json --node 'python3 both.py' --rules --seeds 1..8 --max-alike 1 --json report.json --junit junit.xml >told 2>&1
  [1]
  $ pick -o '^::error.*' <told | pick -o 'the rule \w+' | sort -u
  the rule no_vote_in_new_term
  the rule one_vote
  $ pick -c 'more seeds? failed like' <told
  2
  $ pick -o '"kind":"[^"]*","rule":"\w+"' <report.json | sort -u
  "kind":"/expect/keeps_rules","rule":"no_vote_in_new_term"
  "kind":"/expect/keeps_rules","rule":"one_vote"
  $ pick -o 'type="\w+"' <junit.xml
  type="one_vote"
  $ raftsim merge report.json --json merged.json >/dev/null
  [1]
  $ pick -o '"rule":"\w+"' <merged.json | sort -u
  "rule":"no_vote_in_new_term"
  "rule":"one_vote"

## A replay tells two rules apart, unless the file is older than their names (all)

  $ cp forgets.py node.py
  $ raftsim run s.json --node 'python3 node.py' --rules --failures saved >/dev/null
  [1]
  $ raftsim replay saved/*.json --json | pick -o '"end":"\w+"'
  "end":"same"
  [1]
  $ cp gifts.py node.py
  $ raftsim replay saved/*.json --json | pick -o '"end":"\w+"'
  "end":"other"
  [1]
  $ sed '/"rule":/d' saved/*.json >old.json
  $ raftsim replay old.json --json | pick -o '"end":"\w+"'
  "end":"same"
  [1]

## Shrinking keeps the rule (all)

Without its fault the scenario is smaller, but breaks the other rule.

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1}]' >two.json
  $ raftsim run s.json --node 'python3 both.py' --rules | pick FAILED
  FAILED: the rule one_vote was broken (--node 'python3 both.py')
  [1]
  $ raftsim run two.json --node 'python3 both.py' --rules | pick FAILED
  FAILED: the rule no_vote_in_new_term was broken (--node 'python3 both.py')
  [1]
  $ raftsim shrink two.json --node 'python3 both.py' --rules -o small.json --time 10m >/dev/null 2>&1
  $ raftsim run small.json --node 'python3 both.py' --rules | pick FAILED
  FAILED: the rule no_vote_in_new_term was broken (--node 'python3 both.py')
  [1]

## The help lists rules and properties

  $ raftsim help rules | unwrap | pick -o '\bone_vote [^)]*\)'
  one_vote Safety. A server votes for at most one candidate in a term, also across crashes (paper, 5.2)
  $ raftsim help properties | unwrap | pick -o '\bmonotonic_term [^)]*\)'
  monotonic_term Monotonic Term (paper, 5.1)
