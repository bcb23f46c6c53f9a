The variants of the toy Raft: the checks find those that are wrong, and accept those that
are right.

`run VARIANT SCENARIO SEEDS` runs up to the first failure.

  $ run() {
  >   raftsim run ../$2.json --seeds 1..$3 --until-failure --json --node ../build/tests/variants/$1.so
  > }

## These are right, in another way than raft/

  $ right() { run "$@" | members verdict | uniq -c | squeeze; }
  $ right alone-without-a-vote scenarios/nodes-1 10
  10 "verdict":"as_expected"
  $ right empty-acknowledgement scenarios/swarm 30
  30 "verdict":"as_expected"
  $ right late-acknowledgement scenarios/swarm 30
  30 "verdict":"as_expected"
  $ right refusal-at-once scenarios/swarm 30
  30 "verdict":"as_expected"
  $ right role-not-shown scenarios/nodes-1 10
  10 "verdict":"as_expected"
  $ right batches scenarios/swarm 30
  30 "verdict":"as_expected"
  $ right configuration-begins-a-term tests/variants/members 60
  60 "verdict":"as_expected"
  $ right members-at-commit tests/variants/members 60
  60 "verdict":"as_expected"

## These are wrong

  $ run logged-twice scenarios/first-election 1 | members check | uniq
  "check":"exactly_once.logged_without_request"
  [1]
  $ run leader-resigns tests/variants/calm 1 | members check | uniq
  "check":"progress.leaders_do_not_stay"
  [1]
  $ run leader-ignores-higher-terms scenarios/swarm 30 | members check | uniq
  "check":"progress.not_recovered_in_time"
  [1]

## What cannot be seen is not evaluated

That disks hold one vote a term does not mean that a server gives only one.

  $ raftsim run --details ../scenarios/power-loss.json --node ../build/tests/variants/vote-not-saved-and-mute.so |
  > pick 'One Vote per Term|Monotonic Term'
  ? One Vote per Term not evaluated: its messages cannot be read
  ? Monotonic Term not evaluated: it does not show its term, and its messages cannot be read
  [1]
