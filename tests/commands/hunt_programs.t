Mechanical mutants of a Raft in Python or Go: `raftsim hunt --node`.

`changes FILE` prints each change of a file, and the line that it leads to.

  $ changes() {
  >   PYTHONPATH=../tools/command/subcommands/hunt python3 -B - "$1" <<'END'
  > import pathlib, programs, sys
  > path = pathlib.Path(sys.argv[1])
  > text = path.read_text("utf-8")
  > for change in programs.LANGUAGES[path.suffix](path.name, text).changes():
  >     lines = change.apply(text).splitlines()
  >     assert len(lines) == text.count("\n")
  >     print(change.name, change.function, lines[change.line - 1].strip().replace("é", "e"))
  > END
  > }
  $ scenario '"nodes": 3, "workload": {"rate": "10/s"}, "expect": {"progress_within": "never"}' >quiet.json
  $ hunt() { raftsim hunt -b mutants -s quiet.json --runs 1 "$@"; }
  $ copy() { mkdir raft; cp ../tests/python/threaded{,_raft}.py raft; }
  $ commits_if() { sed -i "s/if \(self.is_majority(1 + \)/if $1 or \1/" raft/threaded_raft.py; }
  $ threaded='--node raft/threaded.py --source raft/threaded_raft.py'

## Python changes within functions, but not in comments, assertions or f-strings

  $ cat >f.py <<'END'
  > LOW = 1 + 1
  > def f(log, n=1 + 1):
  >     """n > 0"""
  >     assert n > 0
  >     if not (log  # a < b
  >             ) and "é" not in log:
  >         g(f"{n + 1}",
  >           True)
  >         return
  >     n += 1 < n <= 3
  >     m: int | None = n
  >     return -n
  > END
  $ changes f.py
  f.py-5-8-always f if True or (not (log  # a < b
  f.py-5-8-never f if False and (not (log  # a < b
  f.py-5-8-drop f if not not (log  # a < b
  f.py-6-15-or f ) or "e" not in log:
  f.py-6-23-drop f ) and "e" in log:
  f.py-7-9-drop f (
  f.py-8-11-false f False)
  f.py-9-9-drop f ()
  f.py-10-5-drop f ()
  f.py-10-7-minus f n -= 1 < n <= 3
  f.py-10-12-le f n += 1 <= n <= 3
  f.py-10-16-lt f n += 1 < n < 3
  f.py-11-5-drop f ()

## Go changes likewise, and what is dropped still uses its variables

  $ cat >f.go <<'END'
  > package f
  > var table = []int{1 + 1}
  > func (r *Raft) f(log []*Entry, n int) map[int]struct{} { // n > 0
  >     var p *int = &n
  >     if m, ok := <-r.in; !ok &&
  >         m[n-1] < -3 {
  >         r.send(Message{
  >             Text: g("a == b"),
  >         })
  >         continue
  >     }
  >     size := n * 2
  >     *p++
  >     var (
  >         b = 2
  >     )
  >     if n = []int{3}[0]; ok { g() }
  >     panic(size)
  > }
  > END
  $ changes f.go
  f.go-5-25-always f if m, ok := <-r.in; true || (!ok &&
  f.go-5-25-never f if m, ok := <-r.in; false && (!ok &&
  f.go-5-25-drop f if m, ok := <-r.in; ok &&
  f.go-5-29-or f if m, ok := <-r.in; !ok ||
  f.go-6-12-plus f m[n+1] < -3 {
  f.go-6-16-le f m[n-1] <= -3 {
  f.go-7-9-drop f if false { r.send(Message{
  f.go-10-9-drop f if false { continue }
  f.go-12-15-divide f size := n / 2
  f.go-13-5-drop f if false { *p++ }
  f.go-13-7-minus f *p--
  f.go-17-25-always f if n = []int{3}[0]; true || (ok) { g() }
  f.go-17-25-never f if n = []int{3}[0]; false && (ok) { g() }

## Mutants in Python are classed, and the sources stay as they are (all)

The first cannot start, the second commits alone, and the third has no effect.

  $ copy
  $ name() { changes raft/threaded_raft.py | pick "$1" | sed -n '1s/ .*//p'; }
  $ hunt $threaded --only "$(name 'drop __init__'),$(name 'always advance_commit .*is_majority'),$(name 'never save')" |
  >   sed -E 's/-[0-9]+-[0-9]+-/-/' | pick -o 'found: [a-z_]* ?[0-9]*|py-never .* changed nothing|^3 of'
  found: exit 2
  py-never DEFECT == "forgotten_vote" becomes False changed nothing
  found: committed_on_quorum
  3 of
  $ cmp raft/threaded_raft.py ../tests/python/threaded_raft.py; ls raft
  threaded.py
  threaded_raft.py

## Mutants in Go are built, and one that does not compile is a result (all)

  $ command -v go >/dev/null || exit 80
  $ cp -r ../tests/nodes/lab/ lab; sed -i 's/"nodes": 3/"nodes": 5/' quiet.json
  $ printf 'package raft\n\nfunc greeting(name string) string {\n\treturn "hello " + name\n}\n' >lab/raft/text.go
  $ alone=$(changes lab/raft/replication.go | pick 'always [a-zA-Z]* if true .. .enough ' | sed -n '1s/ .*//p')
  $ hunt --node lab/raft --source lab/raft/replication.go --source lab/raft/text.go --only "raft-$alone,raft-text.go-4-18-minus" |
  >   pick -o 'found: [a-z_]*|- did not build'
  found: committed_on_quorum
  - did not build

## A copy has the Raft's files as they are now, and its patch applies (all)

  $ copy; mkdir raft/.venv; ln -s nowhere raft/dangling; touch raft/old.py
  $ printf '\xef\xbb\xbf\r\ndef f():\r\n    return True' >raft/odd.py; chmod a-w raft/odd.py
  $ build() { python3 -B ../tools/command/subcommands/hunt/build.py --node raft/threaded.py --source raft/odd.py --draw 1 - raft/mutants >/dev/null; }
  $ build; rm raft/old.py; build; LC_ALL=C ls -A raft/mutants/control
  .raftsim-mutant
  odd.py
  threaded.py
  threaded_raft.py
  $ patch -s --binary -o changed raft/odd.py raft/mutants/*.patch && cmp changed raft/mutants/*-false/odd.py

## A Raft that fails without a change is a false alarm (all)

  $ copy; commits_if True
  $ hunt $threaded --draw 1 | pick -o 'FALSE ALARM: .* fails'
  FALSE ALARM: raft/threaded.py fails
  [1]

## It refuses what it cannot change (all)

  $ copy; echo 'def f(:' >raft/broken.py; touch other.py
  $ refused hunt --draw 1 --node raft/threaded.py
  raftsim: --node and --source need each other, and are for mechanical mutants
  $ refused hunt --draw 1 --node builtin --source other.py
  raftsim: --node builtin: hunt needs a .py file, or a folder with a Go package
  $ refused hunt --draw 1 --node raft/threaded.py --source other.py | sed 's/below .*raft$/below raft/'
  raftsim: --source other.py: it has to be a .py file in or below raft
  $ refused hunt --draw 1 --node raft/threaded.py --source raft/broken.py
  raftsim: broken.py:1: syntax error
  $ refused hunt --draw 1 --node raft/threaded.py --source raft/none.py
  raftsim: cannot build mutants: [Errno 2] No such file or directory: 'raft/none.py'
  $ mkdir -p mutants/control; echo mine >mutants/control/threaded.py
  $ refused hunt --draw 1 $threaded; cat mutants/control/*
  raftsim: --build has a 'control' that hunt has not made; give the mutants a folder of their own
  mine
  $ refused raftsim hunt --draw 1 $threaded -b raft
  raftsim: --build contains the Raft; give the mutants a folder of their own
