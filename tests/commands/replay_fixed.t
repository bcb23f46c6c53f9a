A fix changes the run from the first step that broke the rule. `mend SCRIPT` makes mine.py from the template.

  $ mend() { raftsim help template | sed "$1" >mine.py; }
  $ save() { raftsim run "$@" --node mine.py --failures f >/dev/null; }
  $ replay() { raftsim replay f --node mine.py --search 2 "$@"; }
  $ answer() { replay "$@" | pick -o '^(STILL|FAILS|FIXED|UNDECIDED)[^(]*[a-zA-Z]'; }
  $ scenario '"nodes": 3, "workload": {"clients": 0}, "expect": {"progress_within": "never"},
  >   "faults": [{"at": "0s", "expire_timer": [1, 2]}, {"at": "100ms", "expire_timer": [1, 2, 3]}]' >rivals.json

`commits WHEN` plants a follower that commits too much while WHEN holds.

  $ commits() { mend "s/min(m\[\"commit\"\], match)/min(m[\"commit\"], len(self.log) if $1 else match)/"; }

## A true fix is fixed, and the answer says what that rests on (all)

  $ mend 's/ and self.vote in (0, sender)$//'; save test/churn --portable --seed 6 --rules
  [1]
  $ mend ''; replay --strict | sed -n '2,5p'
  FIXED: the run now keeps the rule (--node mine.py)
    The replay reached step 8, which first broke the rule one_vote. That step now
    keeps the rule, and so does the rest of the run. A search of its scenario did
    not find the same failure in 2 runs, with the seeds from 7 on.
  $ replay --json --search 0 | members guilty_step parted_at_step
  "guilty_step":8
  "parted_at_step":12

It is undecided without a search, with a rule that cannot be checked, or with a file that names no guilty step.

  $ answer --search 0
  UNDECIDED: the run took another way
  $ sed -i '/"guilty"/s/one_vote/of_a_later_release/' f/*.json; answer
  UNDECIDED: the run took another way
  $ sed -i '/"guilty"/d' f/*.json; answer
  UNDECIDED: the run took another way

## A failure whose check is off is not fixed, although the run is the same

  $ raftsim run ../scenarios/first-election.json --set expect.commits_at_least=99999 --failures f >/dev/null
  [1]
  $ sed -i 's/"commits_at_least": 99999/"commits_at_least": 0/' f/*.json
  $ raftsim replay f --search 0 | pick -o '^FIXED'
  FIXED
  $ sed -i 's/"what": "expectation",/& "rule": "of_a_later_release",/' f/*.json
  $ raftsim replay f --strict | pick -o '^UNDECIDED[^(]*node'
  UNDECIDED: the check is off for this node
  [1]
  $ raftsim sweep ../scenarios/first-election.json --seeds 1..1 --corpus f --json r.json >/dev/null 2>&1
  $ raftsim merge r.json | pick -o 'undecided: its check is off|: fixed'
  undecided: its check is off

## A node that declares its defect has not fixed it (all)

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ ln -s ../build/tests/nodes/native/server .
  $ sed 's/{nodes}/& stale_read/' ../build/tests/nodes/native/black_box.json >stale.json
  $ raftsim run test/churn-reads --portable --node stale.json --seeds 1..20 --until-failure --failures f >/dev/null
  [1]
  $ sed -i 's/"protocol"/"stale_reads": true, &/' stale.json
  $ declared() { raftsim replay f --node stale.json --strict | pick -o '^(FIXED|UNDECIDED)[^(]*[a-z]'; }
  $ declared
  UNDECIDED: the node now has an exemption from the check
  [1]

A file of an earlier release does not say whether the node had the exemption.

  $ sed -i '/"exemptions"/d' f/*.json; declared
  UNDECIDED: the run is the same, so only its check has changed
  [1]

## A true fix is fixed, although the Raft still deviates from another rule (all)

A candidate ignores the term in a refusal, which does no harm.

  $ deviates='s/m\["term"\] > self.term/& and m["kind"] != "vote_response"/'
  $ mend "$deviates; s/ and self.vote in (0, sender)\$//"; save test/churn --portable --seed 6 --rules
  [1]
  $ mend "$deviates"; raftsim run test/churn --portable --seed 6 --rules --node mine.py | pick -o '^FAILED.*broken'
  FAILED: the rule higher_term_wins was broken
  [1]
  $ answer --strict
  FIXED: the run now keeps the rule

## A true fix whose run takes another way before the guilty step is undecided (all)

This one also leaves out some replies.

  $ commits True; save test/churn --portable --seed 61 --rules
  [1]
  $ mend 's/^    def send(self.*/&\n        if kind == "append_response" and self.now % 7 == 0: return/'
  $ replay | unwrap | pick -o 'UNDECIDED[^(]*way|The run does not.*passes.'
  UNDECIDED: the run took another way
  The run does not fail, and keeps the rule commit_within_request, but it did not reach step 188, which first broke it. A true fix may have that effect too. A search of its scenario did not find the same failure in 2 runs, with the seeds from 62 on. So it cannot be told whether the defect is still there. Delete the file if 'raftsim test' passes.

## A defect that has moved to a later step is not fixed (all)

There are rivals in two elections. After the change, nodes vote twice only in the second one.

  $ votes() { mend "s/self.vote in (0, sender)$/(self.vote in (0, sender) or $1)/"; }
  $ votes True; save rivals.json
  [1]
  $ votes 'self.term > 1'; answer
  STILL FAILING in the same way
  [1]

## A defect that has moved to other seeds is not fixed (all)

  $ commits True; save test/stale-entries --portable --seed 1
  [1]
  $ commits 'self.start["seed"] % 2 == 0'; answer --search 10
  STILL FAILING with another seed
  [1]

## A rule that is still broken is not fixed, although no run fails (all)

  $ commits True; save test/churn --portable --seed 61 --rules
  [1]
  $ sed -i 's/"keeps_rules": true/"keeps_rules": false/' f/*.json
  $ raftsim replay f --node mine.py --search 0 --strict | sed -n '2,6p'
  UNDECIDED: the rule is still broken (--node mine.py)
    The run is identical to the recorded one, byte for byte.
    The run does not fail, but step 188 breaks the rule commit_within_request, as
    step 188 did before. So the defect may only have moved. 'raftsim test' shows
    where the rule is broken.
  [1]
  $ raftsim sweep rivals.json --seeds 1..1 -j 1 --node mine.py --corpus f --json report 2>/dev/null | pick -o '^corpus, .*failure;'
  corpus, churn-61.json: undecided: it did not fail, but the node still breaks the rule that led to the failure;
  $ raftsim merge report | pick -o '^corpus, .*failure;'
  corpus, churn-61.json: undecided: it did not fail, but the node still breaks the rule that led to the failure;

## A mistake that the saved scenario no longer reaches is not fixed (all)

The leader commits entries of older terms, as in the paper's Figure 8. A larger batch only hides that from this scenario, and a new name for the function changes nothing.

  $ slow
  $ build() { sed "$1" example.c >my_raft.c; cc -g -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so; }
  $ raftsim init >out; cp my_raft.c example.c; any_term='s/if (raft->log\[index\].term == raft->term) {/if (1) {/'
  $ build "$any_term"; raftsim test --node ./my.so --runs 1000 --stop-after 1 --no-shrink --failures f >out 2>&1
  [1]
  $ mkdir kept; mv f/depose-* kept
  $ again() { raftsim replay f --node ./my.so --strict | unwrap | pick -o 'STILL FAILING|UNDECIDED|FIXED|other scenarios still break that rule' | sort -u; }
  $ corpus() { raftsim sweep test/quiet --seeds 1..1 --node ./my.so --corpus kept 2>/dev/null | pick -o '^corpus, [^:]*: (fixed|undecided)' | cut -d: -f2 | sort -u; }
  $ build "$any_term; s/MAX_ENTRIES 64/MAX_ENTRIES 128/; s/advance_commit_index/renamed/"; again
  UNDECIDED
  other scenarios still break that rule
  [1]
  $ corpus
   undecided
  $ build ''; again
  FIXED
  $ TMPDIR=/nowhere raftsim replay f --node ./my.so 2>&1 | unwrap | pick -o 'FIXED|could not be made' | sort -u
  could not be made
  [2]

## A stall is fixed if the leader now goes back after the first rejection that it ignored (all)

  $ mend 's/else min(len(self.log), before - 1)/else len(self.log)/'
  $ save test/churn --portable --seed 1 --set expect.progress_within=2s
  [1]
  $ mend ''; replay | sed -n '2,5p'
  FIXED: the run now keeps the rule (--node mine.py)
    The replay reached step 81, which first broke the rule sends_what_is_missing.
    That step now keeps the rule, and so does the rest of the run. A search of its
    scenario did not find the same failure in 2 runs, with the seeds from 2 on.

## A Raft with threads is fixed, although its vote showed only after an fsync (all)

  $ raftsim help example-node >mine.py
  $ raftsim help example | sed '/and self.voted_for in (None, candidate)/d' >my_raft.py
  $ save test/churn --portable --set host.preempts=false --seed 4 --rules
  [1]
  $ raftsim explain f/*.json --node mine.py | unwrap | pick -o 'breaks it in step [0-9]+'
  breaks it in step 91
  $ raftsim help example >my_raft.py; replay | unwrap | pick -o 'FIXED[^(]*rule|The guilty step.*the rule one_vote'
  FIXED: the run now keeps the rule
  The guilty step was 91, but the code already went wrong in step 75, so a fix changes the run from there on. The replay reached step 75, which first broke the rule one_vote

## A run that never evaluates the check is no evidence of a fix (all)

  $ node='python3 ../tests/python/threaded.py'
  $ DEFECT=figure_8 raftsim run test/figure-8 --portable --rules --node "$node" --failures f >/dev/null
  [1]

The correct Raft commits nothing before the last election of that run. The file loses its rule, which would be other evidence.

  $ python3 -c 'import json, sys; saved = json.load(sys.stdin); del saved["guilty"]; print(json.dumps(saved))' <f/figure-8-1.json >bare.json
  $ raftsim replay bare.json --node "$node" --search 1 | pick -o '^UNDECIDED: [a-z ]*evaluated'
  UNDECIDED: the check was never evaluated

## The last steps that a program's run keeps are those that a second run would show (all)

With --trace, a run keeps none, and is repeated for them.

  $ failed() { DEFECT=figure_8 raftsim run test/figure-8 --portable --rules --details --node ../tests/python/threaded.py "$@" | pick '^ *\[ *[0-9]'; }
  $ failed >kept; failed --trace trace >repeated; cmp kept repeated && [ "$(wc -l <kept)" -gt 5 ]

## A correct leader that repeats a rejected request is not guilty of a stall

  $ raftsim run test/back-pressure --seed 7 --set expect.progress_within=1us --failures f >/dev/null
  [1]
  $ grep -c '"guilty"' f/*.json
  0
  [1]

## A fix of a step after the run's end is confirmed, although the hash is the same (all)

A follower forgets its vote when it stores a fourth entry. Only the requests after the run make so many.

  $ slow
  $ raftsim init >/dev/null
  $ compile() { cc -g -shared -fPIC -I"$(raftsim --includedir)" "$1" my_node.c -o my.so; }
  $ sed '/^void raft_receive(/,/^}/s/^}/if (raft->last_index > 3) { raft->voted_for = 0; save_vote(raft); } }/' my_raft.c >bad.c
  $ scenario '"workload": {"clients": 0}' >s.json
  $ compile bad.c; raftsim run s.json --rules --node ./my.so --failures f >/dev/null
  [1]
  $ compile my_raft.c; raftsim replay f --search 2 | pick -o '^(FIXED|UNDECIDED)'
  FIXED
  $ sed -i 's/"version": "[^"]*"/"version": "1.2.0"/' f/*.json
  $ raftsim replay f --search 2 | pick -o '^(FIXED|UNDECIDED)|up to the requests after its end'
  UNDECIDED
  up to the requests after its end
