The benchmark of the search, and its corpus.

  $ benchmark() { python3 -B ../tests/search/benchmark.py --folder . "$@"; }
  $ new=new=../build/tools/raftsim
  $ stored() { # NAME SECONDS [CHECK]
  >   echo '{"name": "'$1'", "start": 1, "runs": 9, "seconds": '$2', "verdict": "", "check": "'$3'", "topic": "churn"}'
  > }

## Each patch applies, and each switch is in its example (all)

  $ PYTHONPATH=../tests/search python3 -B - <<'END'
  > from corpus import KINDS, TOP, cases
  > for case in cases():
  >     assert (TOP / case.node).exists(), case
  >     case.changed_functions()
  >     if case.switch:
  >         files = (TOP / KINDS[case.kind]).rglob("*")
  >         text = "".join(f.read_text() for f in files if f.suffix in (".py", ".go", ".cc"))
  >         text = text.replace("{path}", "snapshot")  # as checking_raft.py does
  >         assert f'"{case.switch}"' in text and f"{case.function}(" in text, case
  > END

## A result is stored with its functions, and is not measured again (all)

  $ twice() { benchmark $new --only c-vote-not-saved --starts 2 --seconds inf --runs 500; }
  $ twice >first; twice | cmp - first; pick -o 'new finds 2' <first; wc -l <new.jsonl
  new finds 2
  2
  $ pick -o '"changed": [^]]*.' <new.jsonl | uniq
  "changed": ["on_request_vote"]
  $ benchmark new=/bin/true
  'new' has results of another build; choose a new label
  [1]

## A broken rule is counted apart from harm (all)

  $ { stored c-old-acks 121; stored c-old-votes 5 x; } | sed '1s/}/, "rule": "r", "rule_seconds": 2}/' >old.jsonl
  $ benchmark old --only 'c-old-*' | pick 'finds|with broken'
  old finds 1 (50.0%), and takes 125 s in all
  with broken rules: 2, in 7 s
  $ stored c 121 | sed 's/}/, "rule": "r"}/' >old.jsonl; benchmark old --only c | tail -n 1
  Controls: old accuses 1 (c) in 1 trials, with 9 runs
  [1]

## A scenario is needed if a defect is not found without it (all)

  $ benchmark $new --only lonely-leader --seconds inf --runs 500 | pick -o 'quiet-partitions'
  quiet-partitions
  $ python3 -B ../tests/search/leave_out.py --folder . --margin 1 $new | pick 'needed'
  test/quiet-partitions finds 1 first; needed for lonely-leader

## The marked lines are counted in the saved runs, and a symptom is never right (all)

  $ [ "$(uname -m)" = x86_64 ] && [ -z "$(left_out symbols)" ] || exit 80
  $ some=c-applies-again,c-asserts,c-truncates,c-vote-not-loaded
  $ benchmark $new --only $some --seconds inf --runs 500 >/dev/null
  $ benchmark $new --lines new | tee first | tail -n 3 | squeeze
  Tuning inside called symptom absent wrong
  new 1 1 1 1 0
  new, strictly 1 1 0 1 1
  $ benchmark new --lines new | cmp - first
  $ benchmark new --lines other
  no run of 'other' was explained; search with --folder first
  [1]

## A test ends at the limit of processor time (all)

  $ benchmark $new --only c --seconds 0.5 | pick -o 'no failure|accuses 0'
  no failure
  accuses 0

## A miss or a late find counts as the limit, and held-out defects are not named (all)

  $ { stored c-old-acks 10 x; stored c-old-votes 121; stored xraft-27 60 x; } >old.jsonl
  $ { stored c-old-acks 125 x; stored c-old-votes 5 x; stored xraft-27 121; } >new.jsonl
  $ benchmark old new --only 'c-old-*,xraft-27' | grep -v '^c-old\|^$'
  Tuning: 2 of 2 trials are measured
    old finds 1 (50.0%), and takes 130 s in all
      found by: churn 1
    new finds 1 (50.0%), and takes 125 s in all
      time: 0.96 of old's
      lost: 1 (c-old-acks)
      found by: churn 1
  Held out: 1 of 1 trials are measured
    old finds 1 (100.0%), and takes 60 s in all
    new finds 0 (0.0%), and takes 120 s in all
      time: 2.00 of old's
      lost: 1
  Both parts: 3 of 3 trials are measured
    old finds 2 (66.7%), and takes 190 s in all
    new finds 1 (33.3%), and takes 245 s in all
      time: 1.29 of old's
      lost: 2
  $ benchmark new --only 'c-old-*' --require 50 | tail -n 1
  Required: 50% of the defects, and all controls. Found: 1 of 2. Passed: 0 of 0.
  $ benchmark new --only 'c-old-*' --require 51 | tail -n 1
  Required: 51% of the defects, and all controls. Found: 1 of 2. Passed: 0 of 0.
  [1]

## An accused control fails, and so does a test without a verdict (all)

  $ stored c 1 x >old.jsonl; benchmark old --only c | tail -n 1
  Controls: old accuses 1 (c) in 1 trials, with 9 runs
  [1]
  $ benchmark broken=/bin/false --only threaded 2>&1 | pick -o '.*no verdict'
  threaded: broken gave no verdict
  [1]

## The scenario beside a patch shows its defect, and the correct Raft passes it (long)

  $ command -v go >/dev/null && command -v c++ >/dev/null && [ "$(uname -m)" = x86_64 ] || exit 80
  $ verdict() { # SCENARIO RAFT
  >   raftsim run ../tests/search/patches/$1.json --seeds 1..8 --until-failure \
  >     --node "$(benchmark $new --list --only $2 | cut -f 4)" >/dev/null 2>&1
  >   echo $?
  > }
  $ shows() { [ "$(verdict $1 $1) $(verdict $1 $2)" = '1 0' ]; }
  $ shows failed-send-keeps-its-slot{,-mended}
  $ shows fresh-snapshot-has-old-members{,-mended}
  $ shows log-dropped-before-state compacting
  $ shows loyal-old-answer loyal-and-steps-down
  $ shows nuraft-668 lab
  $ shows redislabs-2 lab
  $ shows rejects-before-snapshot lab
