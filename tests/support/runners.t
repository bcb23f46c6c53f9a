The runner of transcripts and the checker of generated blocks fail when they should.

  $ run() { "$CRAM_PYTHON" ../tests/support/transcripts.py ../build "$@"; }
  $ transcript() { sed 's/^|/  /' >x.t; }
  $ pages() { ../tests/docs/check_readme.py "$@" ../build/tools/raftsim x.md; }

## Other output fails, and so does another exit code

  $ transcript <<'END'
  > ## output
  > |$ echo a
  > |b
  > ## code
  > |$ false | cat
  > ## order
  > |$ echo a; echo b
  > |b
  > |a* (glob)
  > ## right
  > |$ cat; ls; echo a
  > |? (glob)
  > END
  $ run x.t | grep -E '^(\[FAIL|Synthesis)'
  [FAIL] x.t:1: output
  [FAIL] x.t:4: code
  [FAIL] x.t:6: order
  Synthesis: Tested: 4 | Passing: 1
  [1]

## Lines about progress are ignored, and similar lines are not

  $ transcript <<'END'
  > ## progress
  > |$ echo 'raftsim: 1070 runs, 106/s, 0 failed'; echo a
  > |a
  > |$ echo 'raftsim: b.json: 1 of 60 runs, 4.18/s, 0 failed, 1 to compare'
  > ## summary
  > |$ echo 'raftsim: 60 runs in 1.5 s, 40/s with 3 workers'
  > ## error
  > |$ echo 'raftsim: 2 runs failed'
  > END
  $ run x.t | grep -E '^(\[FAIL|Synthesis)'
  [FAIL] x.t:5: summary
  [FAIL] x.t:7: error
  Synthesis: Tested: 3 | Passing: 1
  [1]

## The note on a slow pace is ignored up to its last line, and no further

  $ cat >said <<'END'
  > At this pace, the 45 required runs take about 3 minutes.
  > First.
  > At this pace, the 60 required runs take about 10 minutes. A run spends 90% of
  > its time on 7 starts of a node. Anything that shortens a start helps most.
  > At this pace, the 45 required runs take about 3 minutes. A run spends 49% of its
  > time on 45 starts of a node; 49% of its time on 4500 steps of over 2 ms.
  > Anything that shortens a start helps most.
  > Second.
  > END
  $ without_progress <said | paste -s -d ' '
  First. Second.
  $ transcript <<END
  > ## pace
  > |$ cat $PWD/said
  > |First.
  > |Second.
  > END
  $ run x.t | pick Synthesis
  Synthesis: Tested: 1 | Passing: 1

## A transcript that tests nothing fails

  $ printf '## a\n  $ exit 80\n' >x.t; run x.t
  left out: x.t:1: a
  Synthesis: Tested: 0 | Passing: 0
  [1]
  $ printf '## a\n$ false\n' >x.t; run x.t
  x.t:1: a: no command; indent each by two spaces
  [1]
  $ printf '  $ false\n' >x.t; run x.t
  x.t: no case; begin one with "## TITLE"
  [1]

## Marked cases are left out only on request

  $ printf '## a\n  $ true\n## b (long)\n  $ false\n## c (all)\n  $ false\n' >x.t
  $ run --quick x.t
  Synthesis: Tested: 1 | Passing: 1
  $ unset RAFTSIM_LONG; run --tier x.t
  Synthesis: Tested: 1 | Passing: 1
  $ RAFTSIM_LONG=yes run --tier x.t | tail -n 1
  Synthesis: Tested: 3 | Passing: 1
  [1]
  $ run x.t | tail -n 1
  Synthesis: Tested: 3 | Passing: 1
  [1]

## An update keeps the patterns that still match, wherever they are now

  $ transcript <<'END'
  > ## a
  > |$ printf '%s\n' new 'took 12 s' 'seed 7' 'was 3'
  > |took * s (glob)
  > |seed \d+ (re)
  > |is * (glob)
  > END
  $ run --update x.t >/dev/null; sed 's/^  //; s/[()]//g' x.t | tail -n 4
  new
  took * s glob
  seed \d+ re
  was 3
  $ run x.t
  Synthesis: Tested: 1 | Passing: 1

## An update points out what may be a loss

  $ printf '## a\n  $ false\n## b\n  $ true\n  gone\n## c\n  $ echo new\n  old\n' >x.t
  $ run --update x.t
  rewritten, OTHER EXIT CODES: x.t:1: a
  rewritten, FEWER LINES: x.t:3: b
  rewritten: x.t:6: c
  Synthesis: Tested: 3 | Passing: 3

## An update does not write a case whose shell ended, or whose prelude failed

  $ printf '## a\n  $ exit 0\n  $ echo a\n' | tee before >x.t
  $ run --update x.t | grep FAIL
  [FAIL] x.t:1: a: the shell ended
  [1]
  $ cmp before x.t
  $ printf '  $ false\n## a\n  $ echo a\n' | tee before >x.t
  $ run --update x.t | grep FAIL
  [FAIL] x.t:2: a
  [1]
  $ cmp before x.t

## An update does not write that a filter found nothing, or a refusal did not come

  $ printf '## a\n  $ echo a | pick b\n## b\n  $ refused true\n' | tee before >x.t
  $ run --update x.t | pick UNEXPECTED
  + UNEXPECTED: nothing matches b
  + UNEXPECTED: exit code 0
  [1]
  $ cmp before x.t

## A generated block that is out of date fails, until it is written anew

  $ printf '%s\n' a '<!-- generated: echo new -->' old '<!-- end -->' z >x.md
  $ pages | grep 'out of date'
  x.md is out of date; run: tests/regenerate x.md
  [1]
  $ pages --update >/dev/null && pages >/dev/null && cat x.md
  a
  <!-- generated: echo new -->
  new
  <!-- end -->
  z

## A block without its end fails, and so does one whose command fails

  $ echo '<!-- generated: echo new -->' >x.md; pages --update
  x.md: a generated block lacks its "<!-- end -->"
  [1]
  $ printf '%s\n' '<!-- generated: false -->' '<!-- end -->' >x.md; pages --update
  false: failed, or printed nothing
  [1]

## An example may leave lines out, and an update keeps the excerpt

  $ printf '%s\n' 'Save this as `a.py`:' '```' one two three four '```' >x.md
  $ printf '%s\n' '```console' '$ sed -n p a.py' ... three ... '```' >>x.md
  $ pages | pick '^1 example'
  1 examples and generated parts, 0 wrong
  $ sed -i '1,7s/three/thrice/' x.md; pages | pick '^1 example'
  1 examples and generated parts, 1 wrong
  [1]
  $ pages --update >/dev/null; tail -n 4 x.md
  ...
  thrice
  ...
  ```
