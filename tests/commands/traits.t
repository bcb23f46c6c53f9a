The exemptions of programs in whole runs (sim/engine/node/exemptions.def), and the nearest
defects, which still fail.

  $ check() { raftsim run "$1" --node ./mine.py --json "${@:2}" | grep -Eo '"(check|rule)":"[^"]*"|"verdict":"as_expected"' | sort -u; }
  $ template() { sed "$@" ../tools/nodes/template.py >mine.py; }
  $ threaded() { sed "$@" ../tests/python/threaded_raft.py >threaded_raft.py; cp ../tests/python/threaded.py mine.py; }

Node 1 is elected in term 1, and crashes.

  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never", "elections_at_least": 2},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "300ms", "crash": 1}]' | sed 's/"1s"/"2s"/' >turns.json

This Raft gives only commands to its state machine.

  $ scenario '"workload": {"clients": 1, "sessions": false}, "expect": {"progress_within": "2s", "keeps_promises": true}' >own.json
  $ skips='s/self.log\[self.commit:index\], index/[{**e, "index": i + 1} for i, e in enumerate(self.log[:index]) if i >= self.commit and "command" in e], index/'

## An empty entry at the end of the log need not be applied (all)

  $ trails='s/self.write(len(self.log) + 1, \[entry\])/self.write(len(self.log) + 1, [entry, {"term": self.term}])/
  >   s/\["accepted"\] = len(self.log)/& - 1/
  >   s/"vote": self.vote, /&"commit": self.commit, /; s/"stays_alive": True/&, "shows": ["role", "vote", "log", "commit"]/'
  $ template -e "$skips" -e "$trails"; check own.json
  "verdict":"as_expected"

A command has to be, also by followers.

  $ template -e "$skips" -e "$trails" -e 's/"command" in e\]/"command" in e and self.role == "leader"]/'; check own.json
  "check":"progress.not_recovered_in_time"
  [1]

## A leader may append entries of its own all the time (all)

One follows each command, and the node does not show its commit index. So the end of its log never seems committed.

  $ appends='s/return self.send_entries(self.others)/return self.lead_with({"term": self.term})/
  >   s/self.write(len(self.log) + 1, \[entry\])/self.write(len(self.log) + 1, [entry, {"term": self.term}])/
  >   s/\["accepted"\] = len(self.log)/& - 1/'
  $ template -e "$skips" -e "$appends"; check own.json
  "verdict":"as_expected"

It has to commit commands all the same.

  $ template -e "$skips" -e "$appends" -e 's/^            self.apply(index)/            self.apply(min(index, 1))/'; check own.json
  "check":"progress.not_recovered_in_time"
  [1]

## A candidate that notes its own vote only when it wins has not voted twice (all)

  $ late='s/self.role, self.term, self.vote = "candidate", self.term + 1, self.me/self.role, self.term = "candidate", self.term + 1/
  >   s/self.vote = request\["from"\]/self.role, self.vote = "follower", request["from"]/'
  $ threaded -e "$late" -e 's/^            self.role = "leader"/            self.vote = self.me; self.save()\n&/'
  $ check turns.json --rules
  "verdict":"as_expected"
  $ raftsim run turns.json --node ./mine.py --trace - | grep -c 'term 2, vote 1'
  0
  [1]

## A vote of an older term that is still shown is not a first vote (all)

The Raft keeps the term of its vote in a variable of its own. It may hear of
a term from one node, and then vote for another.

  $ kept='s/m\["term"\], 0$/m["term"], self.vote/; s/self.vote in (0, sender)$/(self.vote == sender or getattr(self, "voted_in", 0) < self.term)/
  >   s/^            self.vote = sender/&; self.voted_in = self.term/; s/^        self.term, self.vote = self.term + 1.*/&; self.voted_in = self.term/
  >   s/"stays_alive": True/&, "assumes": ["late_messages"]/'
  $ scenario '"nodes": 5, "workload": {"clients": 0}, "network": {"delay": {"exponential": "30ms"}}, "expect": {"progress_within": "never"},
  >   "nemeses": [{"every": "100ms", "expire_timer": "a node"}]' | sed 's/"1s"/"3s"/' >busy.json
  $ template "$kept"; check busy.json --rules --seeds 1..3
  "verdict":"as_expected"

It breaks a rule if it refuses a candidate for that vote.

  $ template -e "$kept" -e 's/getattr(self, "voted_in", 0) < self.term/self.vote == 0/'
  $ check busy.json --rules --seeds 1..3 | pick rule
  "rule":"no_vote_in_new_term"
  [1]

It does vote twice if it does not look at that variable.

  $ template -e "$kept" -e 's/, 0) < self.term/, 0) <= self.term/'; check busy.json --seeds 1..3
  "check":"one_vote_per_term.second_vote_in_term"
  "verdict":"as_expected"
  [1]

## A role that changes before the term is no mistake of numbering (all)

  $ threaded 's/^                    if self.role != "leader":/                    if self.role == "follower":\
  >                         self.role, self.deadline = "candidate", self.deadline + 0.1\
  >                         continue\n&/'
  $ check turns.json --rules
  "verdict":"as_expected"

A wrong numbering is still one.

  $ sed -i 's/raft.vote/raft.vote and raft.vote - 1/' mine.py
  $ raftsim run turns.json --node ./mine.py 2>&1 | pick -o 'node . campaigns.*from 1'
  node 3 campaigns, and its vote in state() is 2. raftsim numbers nodes from 1
  [2]

## A Raft may write 0 for no vote, and note its own only when it wins (all)

  $ threaded -e 's/"candidate", self.term + 1, self.me/"candidate", self.term + 1, None/' \
  >   -e 's/self.vote = request\["from"\]/self.role, self.vote = "follower", request["from"]/' \
  >   -e 's/^            self.role = "leader"/            self.vote = self.me; self.save()\n&/'
  $ sed -i 's/raft.vote/raft.vote or 0/' mine.py
  $ check turns.json --rules
  "verdict":"as_expected"

## A Raft in Go may note its own vote only when it wins (all)

  $ command -v go >/dev/null || exit 80
  $ cp -r ../tests/nodes/go/raft mine; printf 'module mine\ngo 1.19\n' >mine/go.mod
  $ sed -i 's/s.term, s.vote = s.term+1, s.id/s.term++; old := s.vote/
  >   s/^\t\t\ts.lead()/if s.vote == old { s.vote = s.id; s.save(len(s.log)); s.lead() }/' mine/raft.go
  $ raftsim run turns.json --node ./mine --rules 2>&1 | pick -o "^AS EXPECTED|^FAILED.*"
  AS EXPECTED
