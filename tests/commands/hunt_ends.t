`raftsim hunt` as a command: what it refuses, where its tables go, and how it ends.

  $ . ../tests/commands/hunts.sh
  $ found() { mutant $1 progress 'good; good; bad progress'; }

`endless` starts a hunt that would go on for an hour.

  $ endless() {
  >   rm -f begun
  >   in_background raftsim hunt --mutants m --build b --scenario s.json --budget 1h "$@" >out 2>err
  >   await test -s begun
  > }

## It refuses wrong options

  $ refused raftsim hunt
  raftsim: hunt needs --mutants DIR or --draw N, and --build DIR
  $ refused loud_hunt s.json
  raftsim: hunt takes options only; scenarios are given with --scenario FILE
  $ refused loud_hunt
  raftsim: m: no mutants (*.patch) in this folder
  $ refused loud_hunt --mutants nowhere
  raftsim: nowhere: No such file or directory
  $ refused loud_hunt -j 0
  raftsim: --jobs '0': expected a number from 1 to 1024, decimal or 0x hexadecimal
  $ for starts in 0 many; do refused loud_hunt --starts $starts; done
  raftsim: --starts '0': expected a number from 1 to 1000, decimal or 0x hexadecimal
  raftsim: --starts 'many': expected a number from 1 to 1000, decimal or 0x hexadecimal
  $ for budget in 5 0s soon; do refused loud_hunt --budget $budget; done
  raftsim: --budget '5': expected a duration such as 500ms, 1.5s, 5m or 1h, above 0
  raftsim: --budget '0s': expected a duration such as 500ms, 1.5s, 5m or 1h, above 0
  raftsim: --budget 'soon': expected a duration such as 500ms, 1.5s, 5m or 1h, above 0
  $ for share in 101% 9; do refused loud_hunt --share $share; done
  raftsim: --share '101%': expected a share such as 90%, 100% at most
  raftsim: --share '9': expected a share such as 90%, 100% at most
  $ found a
  $ refused loud_hunt --only b
  raftsim: unknown mutant 'b'
  $ refused loud_hunt --only ,
  raftsim: --only names no mutant
  $ refused loud_hunt --scenario -
  raftsim: hunt reads each scenario many times, which a stream such as standard input does not allow; save it to a file first
  $ refused loud_hunt --scenario no.json
  raftsim: no.json: No such file or directory
  $ echo '{"nodes": 0}' >bad.json; refused loud_hunt --scenario bad.json
  bad.json:1:11: /nodes: 0 is not a whole number from 1 to 128
  $ refused loud_hunt --control /nowhere/x | pick 'nowhere'
  raftsim: /nowhere/x: could not be started: No such file or directory

## It refuses wrong mutants

  $ found a; rm b/raftsim-a; refused loud_hunt
  raftsim: b/raftsim-a: No such file or directory
  Build the mutants first.
  $ mutant a progres :; refused loud_hunt
  raftsim: m/a.patch: 'expected'
  raftsim: unknown property 'progres', did you mean 'progress'?
  $ mutant a '' :; refused loud_hunt
  raftsim: m/a.patch: expected 'happened:', 'defect:' and 'expected:' in the header
  $ for edit in 's/^happened.*/happened:/' /^happened/d /^defect/d; do
  >   found a; sed -i "$edit" m/a.patch; refused loud_hunt
  > done
  raftsim: m/a.patch: expected 'happened:', 'defect:' and 'expected:' in the header
  raftsim: m/a.patch: expected 'happened:', 'defect:' and 'expected:' in the header
  raftsim: m/a.patch: expected 'happened:', 'defect:' and 'expected:' in the header
  $ mutant a progress 'echo I refuse >&2; exit 2'; refused loud_hunt | pick 'refuse'
  raftsim: b/raftsim-a: refused its work (exit code 2):
  I refuse
  $ mutant a progress 'exit 2'; refused loud_hunt | pick 'refuse'
  raftsim: b/raftsim-a: refused its work (exit code 2)
  $ mv m/a.patch m/b.patch; refused loud_hunt
  raftsim: m/b.patch: expected a header with 'name:' and the name of the file

## It writes its tables as Markdown (all)

  $ found b; found a; hunt --output t.md >out
  $ grep '^    raftsim hunt' t.md | squeeze
  raftsim hunt --mutants m --build b --scenario s.json -j 2 --starts 2 --budget 100ms --output t.md
  $ grep -A 3 '^| mutant' t.md | cut -c 1-22
  | mutant | found | cau
  |---|---:|---|---|---:
  | a | 2 of 2 | progres
  | b | 2 of 2 | progres
  $ rm m/b.patch; hunt --output t.md >out; grep /nemeses/0 t.md
  | s.json | /nemeses/0 | crash a node | 2 | 0 | 0 |

## It looks where its tables go before it begins, not after hours

  $ found a
  $ refused loud_hunt --output no/t.md
  raftsim: cannot write no/t.md: No such file or directory
  $ refused loud_hunt -o /nowhere/x
  raftsim: cannot write /nowhere/x: No such file or directory
  $ cp s.json before; refused loud_hunt --output ./s.json; cmp s.json before
  raftsim: --output ./s.json would overwrite a file that is not a table of 'raftsim hunt'; choose another name, or remove the file first

## It sums up when it is interrupted

  $ found a; mutant z progress 'echo >begun; while :; do good; sleep 0.1; done'
  $ endless -j 2 --starts 2; await grep -q '^a: found' err; interrupt
  [130]
  $ pick -o '^INTERRUPTED: |^a 2 of 2 progress |^z 0 of ' <out
  INTERRUPTED:
  a 2 of 2 progress
  z 0 of

## It ends its workers with it

  $ mutant a progress 'echo $$ >begun; exec sleep 1000'
  $ endless -j 1; interrupt TERM
  [130]
  $ has_ended begun
  $ endless -j 1; interrupt HUP
  [130]
  $ has_ended begun

## It counts the trials that began and were checked (all)

  $ interrupted() { endless -j 1 --starts 3 "$@"; interrupt; }
  $ mutant a progress 'echo >begun; while :; do good; sleep 0.1; done'; interrupted
  [130]
  $ pick -o '^a . of . ' <out
  a 0 of 1

The first is found and checked before the second begins.

  $ mutant a progress 'first_start && { bad progress; exit 1; }; echo >begun; exec sleep 100'
  $ interrupted
  [130]
  $ pick -o '^a . of . progress ' <out
  a 1 of 2 progress

The check of this one takes for ever.

  $ mutant a progress 'bad progress'; mutant slow x 'echo >begun; exec sleep 100'
  $ interrupted --only a --control b/raftsim-slow
  [130]
  $ pick '^a . of|mutants found' <out
  a 0 of 1 progress - - - - - -
  0 of 1 mutants found in at least 3 of 3 trials; not a.

The control fails in the same way.

  $ found a; mutant liar progress 'bad progress'
  $ loud_hunt --only a --control b/raftsim-liar 2>&1 | pick 'a: found'
  a: found in 0 of 2 trials
  [1]

## It sums up when a worker refuses

  $ found a; mutant z progress 'until grep -q "^a: found" err; do sleep 0.02; done; echo I refuse >&2; exit 2'
  $ loud_hunt -o t.md >out 2>err
  [2]
  $ pick -o '^GIVEN UP.*|^a 2 of 2 progress ' <out
  GIVEN UP: these are the results so far
  a 2 of 2 progress
  $ pick refuse <err
  raftsim: b/raftsim-z: refused its work (exit code 2):
  I refuse
  $ pick -o ', given up: incomplete$|^\| a \| 2 of 2 \| progress \|' <t.md
  , given up: incomplete
  | a | 2 of 2 | progress |

## It needs open files for its workers

  $ found a
  $ (ulimit -n 40; refused loud_hunt -j 99)
  raftsim: --jobs 99: the limit on open files (ulimit -n) allows * (glob)
  $ (ulimit -S -n 40; hunt -j 99) | pick -o '^a 2 of 2 progress '
  a 2 of 2 progress

## It tells meanwhile which were found

  $ found a; loud_hunt 2>&1 >out | pick found
  a: found in 2 of 2 trials
  $ raftsim help hunt | pick -o -e '--budget TIME' | uniq
  --budget TIME
  $ raftsim hunt --help | pick 'EXIT STATUS'
  EXIT STATUS
