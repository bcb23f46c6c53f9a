`raftsim hunt`: what it finds, and how it tells.

  $ . ../tests/commands/hunts.sh

`third EXPECTED SCRIPT` makes the mutant `a`, which reports two good runs first.

  $ third() { mutant a "$1" "good; good; $2"; }

## It names what gave a mutant away (all)

  $ row() { third "$@"; hunt | pick -o '^a 2 of 2 .* [0-9]+ T'; }
  $ row log_matching 'bad log_matching'
  a 2 of 2 log_matching 3 3 25 25 T
  $ row log_matching 'bad progress'
  a 2 of 2 progress log_matching 3 3 25 25 T
  $ row 'progress, log_matching' 'bad log_matching'
  a 2 of 2 log_matching 3 3 25 25 T
  $ row crash 'kill -SEGV $$'
  a 2 of 2 crash 3 3 20 20 T
  $ row progress 'kill -ABRT $$'
  a 2 of 2 crash progress 3 3 20 20 T
  $ row contract 'other contract; exit 3'
  a 2 of 2 contract 3 3 25 25 T
  $ row expectation 'other unexpected expectation; exit 1'
  a 2 of 2 expectation 3 3 25 25 T
  $ row progress 'other not_repeatable; exit 3'
  a 2 of 2 not_repeatable progress 3 3 25 25 T
  $ row progress 'echo what am I'
  a 2 of 2 garbage progress 3 3 20 20 T
  $ row progress 'echo {}'
  a 2 of 2 garbage progress 3 3 20 20 T
  $ row progress 'RUNS=0; good'
  a 2 of 2 garbage progress 3 3 20 20 T
  $ row progress 'exit 3'
  a 2 of 2 exit 3 progress 3 3 20 20 T

## It names what hangs until its budget is over (all)

It hangs in t.json, long before it would count as silent.

  $ mutant a hang 'good; while :; do :; done'
  $ hunt --scenario t.json --starts 1 --budget 3300ms | pick -o '^a 1 of 1 hang [0-9 ]*'
  a 1 of 1 hang 2 2 10 10
  $ hunt --scenario t.json --starts 1 --budget 300ms | pick 'mutants found'
  0 of 1 mutants found in at least 1 of 1 trials; not a.
  [1]

## It limits memory

  $ mutant a progress 'bad "mem_$(ulimit -v)"'
  $ kib=2097152; [ -z "$SANITIZES" ] || kib=unlimited
  $ hunt | pick -c "^a 2 of 2 mem_$kib progress "
  1

## It says what escaped (all)

  $ mutant same progress 'exec raftsim "$@"'; hunt --only same | pick '^same '
  same 0 of 2 progress - - - - - -
  [1]
  $ mutant quiet progress always_good; hunt --only quiet | pick 'mutants found'
  0 of 1 mutants found in at least 2 of 2 trials; not quiet.
  [1]
  $ hunt --only quiet --share 0% | pick 'mutants found'
  0 of 1 mutants found in at least 1 of 2 trials; not quiet.
  [1]
  $ mutant half progress 'first_start && { bad progress; exit 1; }; always_good'
  $ hunt --only half | pick '^half '
  half 1 of 2 progress - - - - - - none
  [1]
  $ hunt --only half --share 50% | pick 'mutants found'
  1 of 1 mutants found in at least 1 of 2 trials.
  $ mutant b progress 'good; good; bad progress'; third progress 'bad progress'
  $ hunt --only b,a | pick -o '^. 2 of 2 '
  a 2 of 2
  b 2 of 2
  $ hunt --only b | pick 'mutants found'
  1 of 1 mutants found in at least 2 of 2 trials.

## It sorts mutants, and tells their names apart (all)

  $ for name in q w e a ab abc r t y; do mutant $name progress 'bad progress'; done
  $ hunt --starts 1 | grep progress | cut -d ' ' -f 1 | xargs
  a ab abc e q r t w y
  $ hunt --starts 1 --only ab | pick 'mutants found'
  1 of 1 mutants found in at least 1 of 1 trials.

## With --once, one find is enough (all)

The first trial escapes, the second finds it, and the third is not needed.

  $ mutant a progress 'first_start && always_good; bad progress'
  $ hunt --starts 3 --once | pick '^a 1'
  a 1 of 2 progress - - - - - - none
  $ mutant a progress 'log; bad progress'
  $ hunt --starts 3 --once | pick -o '^a 1 of 1 progress [0-9 ]*'
  a 1 of 1 progress 1 1 5 5
  $ grep -c until log
  1
  $ third progress 'bad progress'; hunt --starts 3 --once | pick -o ' of a core, .* trials\.$'
  of a core, 1 of 1 trials.
  $ mutant a progress always_good; loud_hunt --once 2>&1 | pick 'a: found'
  a: found in 0 of 2 trials
  [1]

## It repeats the very run that failed (all)

Scenarios take turns, seed by seed, and each trial has seeds of its own.

  $ logged() { rm -f log; mutant a "$1" "log; $2"; hunt --scenario t.json >out; sort log; }
  $ logged progress 'good; good; bad progress' | pick -e '--seed=2000000000001 .*0,/nemeses/1 '
  run --json --seed=2000000000001 --without /nemeses/0,/nemeses/1 -- s.json
  $ logged crash 'good; good; kill -SEGV $$' | pick -e '--seed=1000000000001 --without /nemeses/1 '
  run --json --seed=1000000000001 --without /nemeses/1 -- s.json

The second scenario has no nemeses to leave out.

  $ logged progress 'good; bad progress'
  run --json --until-failure --seeds=1000000000000..1999999999999 -- s.json t.json
  run --json --until-failure --seeds=2000000000000..2999999999999 -- s.json t.json

## It finds the nemeses that were required (all)

  $ required() { third "$@"; hunt | tee out | sed -n 's/^a .* T  *//p'; }
  $ required progress 'bad progress'
  none
  $ required progress 'without 1 && bad log_matching || bad progress'
  isolate
  $ required progress 'without 0 && good || { without 1 && exit 3; } || bad progress'
  crash 2, isolate 2
  $ required progress 'without 0 && without 1 && good || bad progress'
  any of several
  $ required crash 'without 0 && good || kill -SEGV $$'
  crash
  $ required progress 'without 0 && good || bad progress'
  crash
  $ pick '^s.json /nemeses' <out
  s.json /nemeses/0 crash a node 2 2 1
  s.json /nemeses/1 isolate leader 2 0 0
  s.json /nemeses/2 pause leader 0 0 0

## The control has to stay clean (all)

  $ third progress 'bad progress'; hunt | pick -o '^Control clean: '
  Control clean:
  $ against() { mutant liar progress "$1"; hunt --only a --control b/raftsim-liar "${@:2}"; }
  $ against 'good; bad log_matching' | pick 'FALSE ALARM of.*2000000000001'
  FALSE ALARM of the control: log_matching in s.json, seed 2000000000001.
  [1]
  $ loud_hunt --only a --control b/raftsim-liar 2>&1 | pick 'FALSE ALARM: the control.*1000000000001'
  FALSE ALARM: the control ended with 'log_matching': b/raftsim-liar run s.json --seed 1000000000001
  [1]
  $ against 'good; kill -SEGV $$' | pick 'FALSE ALARM of.*1000000000001'
  FALSE ALARM of the control: crash in s.json, seed 1000000000001.
  [1]

What the control does as well is not the mutant's.

  $ against 'bad progress' | pick 'mutants found|^FALSE ALARM:'
  0 of 1 mutants found in at least 2 of 2 trials; not a.
  FALSE ALARM: 2 of the runs that detected a mutant end in the same way in the control, so they do not count.
  [1]
  $ against 'bad log_matching' | pick 'mutants found'
  1 of 1 mutants found in at least 2 of 2 trials.
  [1]

It is clean for one run, but the hunt took three.

  $ against 'good; good; bad progress' | pick -o 'FALSE ALARM' | uniq
  FALSE ALARM
  [1]

It runs for as long as the hunt did, though that took few runs.

  $ mutant a progress 'i=0; while [ $i -lt 50000 ]; do i=$((i + 1)); done; bad progress'
  $ against 'good; good; good; bad progress' --budget 20s | pick -o 'FALSE ALARM' | uniq
  FALSE ALARM
  [1]

## The control has to do its work (all)

That it found nothing does not prove that there is nothing.

  $ with() { refused loud_hunt --only a --control "$1" | pick 'raftsim: '; }
  $ third progress 'bad progress'; with /bin/true
  raftsim: /bin/true: the control * (glob)
  $ mutant tired progress 'good; good'; with b/raftsim-tired
  raftsim: b/raftsim-tired: the control stopped by itself

This one does its work, but says nothing when it has to check a find.

  $ mutant shy progress 'case $ARGS in *until*) always_good ;; esac'; with b/raftsim-shy
  raftsim: b/raftsim-shy: the control did not report its run
  $ mutant a progress always_good; with /bin/true
  raftsim: /bin/true: the control stopped by itself

## It goes where the header of a mutant says (all)

  $ general_scenarios
  $ went() { rm -f log; mutant a progress 'log; bad progress' "${@:2}"; plain $1 >out 2>err; sed -n '1s/.* -- //p' log; }
  $ went '' 'scenario: t.json'; pick 'Hunted only' <out
  t.json
  Hunted only in t.json: a.
  $ went '' 'scenario: t.json' 'scenario: s.json'
  t.json s.json

Other mutants go to the general scenarios, and all go where the command line says.

  $ went '' 'other: t.json'
  scenarios/swarm.json scenarios/swarm-leases.json
  $ went '--scenario s.json' 'scenario: t.json'; grep -c 'Hunted only' out
  s.json
  0
  [1]
  $ mutant a progress 'bad progress' 'scenario: no.json'; refused plain
  raftsim: no.json: No such file or directory
  Mutant a names this scenario.
  $ mutant a progress 'bad progress' 'scenario:'; refused plain
  raftsim: m/a.patch: expected a file after 'scenario:'
  $ mutant a progress 'bad progress' 'scenario: t.json'; refused plain --output t.json
  raftsim: --output t.json would overwrite a file that is not a table of 'raftsim hunt'; choose another name, or remove the file first

## The control goes wherever a mutant was hunted (all)

  $ general_scenarios
  $ mutant a progress 'good; bad progress' 'scenario: t.json'
  $ mutant b progress 'good; bad progress'
  $ failing_in() {
  >   mutant liar progress 'case "$*" in
  >     *until*"-- '$1'"*) bad log_matching ;; *until*) always_good ;; *) good ;; esac'
  >   plain --only a,b --control b/raftsim-liar 2>/dev/null
  > }
  $ failing_in none | pick -o ' of a core, .* trials\.$'
  of a core, 2 of 2 trials.
  $ failing_in t.json | pick 'FALSE ALARM of.*1000000000000'
  FALSE ALARM of the control: log_matching in t.json, seed 1000000000000.
  [1]
  $ failing_in scenarios/swarm.json | pick 'FALSE ALARM of.*1000000000000'
  FALSE ALARM of the control: log_matching in scenarios/swarm.json, seed 1000000000000.
  [1]

## It expects some to escape (all)

  $ general_scenarios
  $ rare() { mutant a progress "$1" 'escapes: It is rare.'; plain "${@:2}" 2>/dev/null; }
  $ rare always_good | pick rare
  a escapes, as expected: It is rare.
  $ rare 'bad progress' | pick rare
  a was found, although expected to escape: It is rare.

To see that takes one trial.

  $ rare always_good --starts 3 | pick -o '^a . of . '
  a 0 of 1
  $ rare always_good --starts 3 --once | pick -o '^a . of . '
  a 0 of 1

They do not count.

  $ mutant b progress 'bad progress'; rare always_good | pick 'mutants found'
  1 of 1 mutants found in at least 1 of 1 trials.
  $ mutant b progress always_good; rare 'bad progress' | pick 'mutants found'
  0 of 1 mutants found in at least 1 of 1 trials; not b.
  [1]
  $ mutant a progress 'bad progress' escapes:; refused plain
  raftsim: m/a.patch: expected a reason after 'escapes:'
