Mechanical mutants: `raftsim hunt --draw` and `--only`.

  $ hunter=../tools/command/subcommands/hunt
  $ unset CC CFLAGS

## Each kind of change is made, but not in comments, assertions or declarations

  $ cat >f.c <<'END'
  > #define LOW(a) ((a) < 1)
  > static const int table[] = {1 + 1};
  > int f(int *p, int n) /* n > 0 */
  > {
  >     assert(p != NULL && n > 0);
  >     int *q = &n;
  >     if (!*q &&
  >         n < 3) {
  >         g("a == b",
  >           true);
  >         return;
  >     }
  >     *p += n * 2;
  >     return -n;
  > }
  > END
  $ PYTHONPATH=$hunter python3 -B - <<'END'
  > import changes
  > text = open("f.c").read()
  > for change in changes.Source("f.c", text).changes():
  >     lines = change.apply(text).splitlines()
  >     assert len(lines) == text.count("\n")
  >     print(change.name, lines[change.line - 1].strip())
  > END
  f.c-7-9-always if (1
  f.c-7-9-never if (0
  f.c-7-9-drop if (*q &&
  f.c-7-13-or if (!*q ||
  f.c-8-11-le n <= 3) {
  f.c-9-9-drop 
  f.c-10-11-false false);
  f.c-11-9-drop ;
  f.c-13-5-drop ;
  f.c-13-8-minus *p -= n * 2;
  f.c-13-13-divide *p += n / 2;

## A draw depends on the seed and the names alone

  $ PYTHONPATH=$hunter python3 -B - <<'END'
  > import changes
  > text = "int f(int n)\n{\n" + "    g(n);\n" * 50 + "}\n"
  > every = list(changes.Source("f.c", text).changes())
  > for count, seed in (2, 1), (3, 1), (3, 2):
  >     print(*(change.line for change in changes.draw(every, count, seed)))
  > END
  7 20
  7 13 20
  3 14 36

## Mutants are classed, and a named one can be run again (all)

The names have line numbers, so they are looked up by what they change. One mutant crashes, which
a sanitizer would report.

  $ unless_sanitized
  $ name() {
  >   PYTHONPATH=$hunter python3 -B - "$@" <<'END'
  > import changes, sys
  > file, function, old = sys.argv[1:]
  > text = open(f"../tools/../raft/{file}").read()
  > print(next(c.name for c in changes.Source(file, text).changes()
  >            if c.function == function and c.old.startswith(old)))
  > END
  > }
  $ found=$(name election.c raise_term 'raft->hard_state_changed')
  $ dies=$(name create.c raft_new '*out = raft')
  $ unnoticed=$(name election.c raft__hear_leader 'raft__restart')
  $ idle=$(name election.c raft__handle_timeout_now campaign)
  $ scenario >quiet.json
  $ hunt() { raftsim hunt -b so -s quiet.json --runs 3 "$@"; }
  $ hunt --only $found,$dies,$unnoticed,$idle -o page.md --json all.json | sed -E 's/-[0-9]+-[0-9]+-/-/' | squeeze
  mutant change result run
  create.c-drop without *out = raft found: crash quiet.json, seed 1
  election.c-drop without raft->hard_state_changed = true found: durable_before_acknowledged.vote_not_durable quiet.json, seed 1
  election.c-drop without raft__restart_election_timer(raft) unnoticed: changed 3 runs quiet.json, seed 1
  election.c-drop without campaign(raft, true) changed nothing
  
  result mutants
  found by a check 1
  crashed or hung 1
  changed runs unnoticed 1
  changed nothing 1
  did not build 0
  
  4 of * possible mutants, with up to 3 runs each. (glob)
  Found: 2 of the 3 that change runs (66%).
  $ members result runs changed_runs <all.json | unwrap
  "result":"no_effect" "runs":3 "changed_runs":0 "result":"died" "runs":1 "changed_runs":0 "result":"found" "runs":1 "changed_runs":0 "result":"unnoticed" "runs":3 "changed_runs":3 "result":"no_effect" "runs":3 "changed_runs":0
  $ pick -c '^\| .*\.c-' <page.md
  4
  $ pick '^[-+] ' <so/$dies.patch
  - *out = raft;
  + ;
  $ $(hunt --only $found | sed -n 's/^To reproduce the run: //p') >out
  [1]

A draw has as many as were asked for.

  $ hunt --draw 2 --seed 5 | pick -o '^2 of|with up to .*'
  2 of
  with up to 3 runs each.

A mutant that does not compile is a result. This compiler fails outside the checkout,
where the changed file is. It has the name of the usual one, whose objects are kept.

  $ printf '#!/bin/sh\n[ -d sim ] && exec %s "$@"\n' "$(command -v cc)" >cc && chmod +x cc
  $ PATH=$PWD:$PATH hunt --only $found | pick '^did not build'
  did not build 1

A scenario that raft/ itself fails would find every mutant.

  $ scenario '"expect": {"commits_at_least": 1000000}' >quiet.json
  $ hunt --only $found | pick ALARM
  FALSE ALARM: raft/ fails without a change (/expect/commits_at_least), so no mutant was run. To reproduce it:
  [1]

## It refuses what it cannot do (all)

  $ refused raftsim hunt -b so --only reads.c-1-1-drop
  raftsim: --only: there is no mechanical mutant 'reads.c-1-1-drop' of today's raft/; the nearest is 'reads.c-*' (glob)
  $ refused raftsim hunt -b so --draw 1 --budget 5s
  raftsim: --budget, --starts, --share, --once, --guided and --control need --mutants DIR; a mechanical mutant has one trial of --runs N
  $ refused raftsim hunt -b so --draw 1 --mutants .
  raftsim: --draw, --runs and --json are for mechanical mutants; leave out --mutants
  $ refused raftsim hunt -b so --only x --json both --output both
  raftsim: --json and --output both write to the same file; give each its own
  $ refused raftsim hunt -b so --only x --seed 2
  raftsim: --seed is that of a draw; add --draw N
  $ refused raftsim hunt -b so --draw 1 -s none.json
  raftsim: none.json: No such file or directory
  $ CC=no-such-compiler refused raftsim hunt -b so --draw 1
  raftsim: cannot build mutants: [Errno 2] No such file or directory: 'no-such-compiler'
  $ scenario >mine.json
  $ refused raftsim hunt -b so --draw 1 --json mine.json
  raftsim: --json mine.json would overwrite a file that is not a table of 'raftsim hunt'; choose another name, or remove the file first
