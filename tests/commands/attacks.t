Each safety rule has an attack that is known to work.

  $ python=$(python3 -c 'import sys; print(sys.executable)')
  $ broken() { $python ../tests/commands/break_rule.py "$@"; }

`attack RULE` prints the result of the floor, and the rule that the explanation names.

  $ attack() {
  >   broken $1 >$1.py
  >   raftsim test -qv --node "$python -S $1.py" --runs 58 --stop-after 1 --no-shrink -j 1 >out
  >   raftsim explain $(awk '$1 == "saved" { print $2; exit }' out) --node "$python -S $1.py" --json >json
  >   echo $1: $(pick -o '^\[1\] [A-Za-z]+' <out) $(members rule <json | sed -n '1s/.*://p')
  > }

## Each safety rule has a case, or a reason why the template cannot break it (all)

  $ raftsim help --table rules | sed -n 's/^| `\([a-z_]*\)` | Safety\..*/\1/p' | sort >rules
  $ broken all | sort | diff rules -
  $ for rule in $(broken cases); do broken $rule >/dev/null; done

## A follower that commits beyond the request is unsafe (all)

  $ attack commit_within_request
  commit_within_request: [1] UNSAFE "commit_within_request"

## The template is unsafe whichever rule it breaks (long)

A step breaks at most one rule, so the explanation may name one that the same change breaks earlier.

  $ slow; for rule in $(broken cases); do attack $rule; done
  commit_within_request: [1] UNSAFE "commit_within_request"
  majority_commits: [1] UNSAFE "majority_commits"
  own_term_commits: [1] UNSAFE "own_term_commits"
  leader_appends: [1] UNSAFE "leader_appends"
  consistency_check: [1] UNSAFE "consistency_check"
  conflict_is_deleted: [1] UNSAFE "conflict_is_deleted"
  appends_what_is_sent: [1] UNSAFE "appends_what_is_sent"
  no_match_is_deleted: [1] UNSAFE "no_match_is_deleted"
  committed_stays: [1] UNSAFE "no_match_is_deleted"
  logs_what_is_asked: [1] UNSAFE "logs_what_is_asked"
  leader_replicates: [1] UNSAFE "leader_replicates"
  names_previous: [1] UNSAFE "names_previous"
  names_last_entry: [1] UNSAFE "names_last_entry"
  durable_first: [1] UNSAFE "durable_first"
  acknowledges_match: [1] UNSAFE "durable_first"
  term_never_falls: [1] UNSAFE "term_never_falls"
  higher_term_wins: [1] UNSAFE "majority_elects"
  one_vote: [1] UNSAFE "one_vote"
  no_vote_in_new_term: [1] UNSAFE "one_vote"
  vote_for_newer_log: [1] UNSAFE "vote_for_newer_log"
  majority_elects: [1] UNSAFE "majority_elects"

## Old entries that are committed before the new one arrives are followed up (all)

This one sends its new entry with the old ones, up to 64 in a message, whatever it is told.

  $ broken own_term_commits | sed 's/self.start\["max_entries_per_message"\]/64/' >batches.py
  $ for node in batches.py ../tools/nodes/template.py; do
  >   raftsim run test/attacks/figure-8-in-batches --portable --node "$python -S $node" --json | members verdict check | uniq
  > done
  "verdict":"unexpected"
  "check":"leader_completeness.new_leader_lacks_entry"
  "verdict":"as_expected"

## Votes that are counted a term late are found in a Raft whose messages cannot be read (all)

  $ cp ../tests/python/threaded{,_raft}.py .
  $ late() { raftsim run test/leads-again --portable --node "$python threaded.py" --json | members verdict check | uniq; }
  $ late
  "verdict":"as_expected"
  $ sed -i 's/if reply\["ok"\] and self.term == request\["term"\]:/if reply["ok"]:/' threaded_raft.py; late
  "verdict":"unexpected"
  "check":"election_safety.leader_without_majority"
  [1]

## A broken safety rule without harm fails in JUnit and on GitHub (all)

  $ [ -d ../build/tests/variants ] || exit 80
  $ export GITHUB_ACTIONS=true GITHUB_STEP_SUMMARY=summary.md
  $ raftsim test -qv --node ../build/tests/variants/alone-without-a-vote.so --runs 58 --no-shrink --junit junit.xml >out
  [1]
  $ pick -o '^::error[^:]*|^FAILED[^(]*' <out; pick -o '^FAILED[^(]*' <summary.md
  FAILED: 1 cause in 58 runs
  ::error title=majority_elects
  FAILED: 1 cause in 58 runs
  $ pick -o '<failure type="[a-z]*"|failures="[0-9]*"' <junit.xml | uniq
  failures="2"
  <failure type="deviates"

## The floor has a machine that is silent from the start

This one campaigns only after it has heard from all the others, as if it waited for a connection to each.

  $ sed 's/^        self.role, self.leader, self.votes = "candidate"/        if len(self.met) < len(self.others) and self.term == 0:\
  >             return [self.wait()] + [self.send(n, "other") for n in self.others]\
  > &/; s/^        m = event\["message"\]/&\
  >         if self.met.add(event["from"]) or m["kind"] == "other": return/
  >   s/^        self.start, self.id = .*/&; self.met = set()/' ../tools/nodes/template.py >waits.py
  $ for scenario in followers-cut-off silent-from-start; do
  >   raftsim run test/$scenario --portable --node "$python -S waits.py" --json | members verdict check | uniq
  > done
  "verdict":"as_expected"
  "verdict":"unexpected"
  "check":"progress.minority_not_tolerated"
  [1]
  $ raftsim help --table test floor | pick -o '`silent-from-start`[^)]*.'
  `silent-from-start` (1 seed)

## With --stop-after, a rule that is first broken after the required runs is attacked at once (all)

This Raft commits old entries only in the large clusters of the swarms, and with a log as long as that of the attack.

  $ slow
  $ raftsim init >/dev/null
  $ sed -i 's/define MAX_ENTRIES 64/define MAX_ENTRIES 16/
  >   s,if (raft->log.index..term == raft->term,& || raft->config.n_servers > 5 || (raft->last_index + 2) / 4 == 38,' my_raft.c
  $ cc -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so
  $ raftsim test --node ./my.so --runs 300 --stop-after 1 --no-shrink -q | pick '^(PASSED|FAILED)'
  FAILED: 1 cause in 70 runs (--node ./my.so)
  [1]
