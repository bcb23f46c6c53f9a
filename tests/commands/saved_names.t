A file that raftsim names by itself never replaces that of another failure, and the same failure keeps its file.

  $ build() { # FOLDER SED-SCRIPT
  >   mkdir -p "$1"; (cd "$1"; rm -f my_*; raftsim init >/dev/null; sed -i -e "$2" my_raft.c
  >   cc -g -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so)
  > }
  $ forgets_vote='/raft->voted_for = candidate;/{n;d}'
  $ forgets_term='/^static void become_follower/,/^}/{/save_vote/d}'
  $ files() { (cd "${1:-raftsim-failures}"; find . -name '*.json' -o -name '*-*.html' | wc -l); }

## Two defects of one check keep their saved failures, shrunk scenarios and pages (all)

  $ slow
  $ [ "$(uname -m)" = x86_64 ] && [ -z "$(left_out symbols view)" ] || exit 80
  $ check() { raftsim test --node ./my.so --runs 5 -j 1 -q --stop-after 1 --html pages "$@" &>out; files; files pages; }
  $ build . "$forgets_vote"; check; cksum raftsim-failures/*.json raftsim-failures/shrunk/* pages/*-*.html >first
  2
  1
  $ build . "$forgets_term"; check; cksum $(cut -d ' ' -f 3 first) | cmp - first
  4
  2

The same defect gets no further files, even if an edit has changed its run and its line.

  $ check
  4
  2
  $ build . "$forgets_term"$'\n''1i/* moved */'$'\n''s/rand() % timeout_us/(& + 1)/'; check
  4
  2

A shrunk scenario stays after its saved failure has been removed.

  $ rm raftsim-failures/*.json; cksum raftsim-failures/shrunk/* >shrunk; check >out; cksum $(cut -d ' ' -f 3 shrunk) | cmp - shrunk

## run and sweep keep another run with the same seed, and no copy of the same run (all)

  $ echo '{"duration": "1s", "expect": {"elections_at_least": 9}}' >s.json
  $ both() {
  >   raftsim run s.json --node ./my.so --failures f >out; raftsim sweep s.json --seeds 1..1 -j 1 -q --node ./my.so --failures f | pick -o 'explain f/[^ ]*'
  >   files f
  > }
  $ build . ''; both; both
  explain f/s-1.json
  1
  explain f/s-1.json
  1
  $ build . 's|rand() %|rand() / 7 %|'; both; both
  explain f/s-1-expectation.json
  2
  explain f/s-1-expectation.json
  2

## Two crashes keep their files (all)

  $ echo '{"duration": "1s"}' >s.json
  $ crash() { build . "/^static void $1(/,/^{/s/^{/{ abort();/"; raftsim sweep s.json --seeds 1..1 -j 1 --node ./my.so &>out; files; }
  $ crash count_vote; crash become_follower; crash count_vote
  1
  2
  2

So do two in one function.

  $ export ASAN_OPTIONS=${ASAN_OPTIONS-}:handle_segv=0
  $ for line in 'raft->role = CANDIDATE' 'count_vote(raft, raft->config.me)'; do
  >   build . "s/^    $line;/& *(volatile int *)0 = 0;/"; raftsim sweep s.json --seeds 1..1 -j 1 --node ./my.so &>out; files
  > done
  3
  4

## A page keeps its name

  $ [ -z "$(left_out view)" ] || exit 80
  $ draw() { raftsim view first-election --seed 1 "$@" 2>&1 | pick -o '^first-election[^ ]*'; }
  $ draw; draw --set nodes=5; draw; draw --set nodes=5
  first-election-1.html
  first-election-1-2.html
  first-election-1.html
  first-election-1-2.html
