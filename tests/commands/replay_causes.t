A replay tells the saved cause from another one that fails the same check.

  $ [ "$(uname -m)" = x86_64 ] && [ -z "$(left_out symbols)" ] || exit 80
  $ raftsim init >/dev/null
  $ gcc -g -fPIC -I"$(raftsim --includedir)" -c my_node.c
  $ build() { sed "$2" my_raft.c >$1.c && gcc -g "${@:3}" -shared -fPIC $1.c my_node.o -o $1.so; }
  $ twice='/voted_for == 0 || /d'
  $ yields='s/^    case REQUEST_VOTE:/& if (raft->role == CANDIDATE \&\& message->term == raft->term \&\& raft->term > FROM) raft->voted_for = from;/'
  $ replay() {
  >   raftsim replay saved.json --node ./my.so --search 10 "$@" | unnamed |
  >     pick '^(STILL|FIXED|UNDECIDED|FAILS)|^(saved|now) .*, in' | sed -E 's/:[0-9]+,/,/'
  > }

## Only the saved cause is still failing, and no edit makes it fixed (all)

  $ slow
  $ build my "$twice"
  $ raftsim test --node ./my.so -j 1 --runs 8 --stop-after 1 --no-shrink >log
  [1]
  $ cp raftsim-failures/churn-1.json saved.json

The defect is mended, and another one shows in the search, or in the replay itself.

  $ build my "$yields" -DFROM=25 && replay
  UNDECIDED: the check fails only at another place
  saved my.c, in on_request_vote, from raft_receive
  now my.c, in raft_receive
  [1]
  $ build my "$yields" -DFROM=15 && replay
  FAILS DIFFERENTLY
  saved my.c, in on_request_vote, from raft_receive
  now my.c, in raft_receive
  [1]

The defect is still there: on other lines, under another name, or without symbols.

  $ rare='s/voted_for == 0 || /&raft->term > 25 || /'
  $ build my "$rare; 1G" && replay
  STILL FAILING with another seed
  [1]
  $ build my "$twice; s/on_request_vote/vote/" && replay
  STILL FAILING in the same way
  [1]
  $ build my "$rare; s/on_request_vote/vote/" && replay
  UNDECIDED: the check fails only at another place
  saved my.c, in on_request_vote, from raft_receive
  now my.c, in vote, from raft_receive
  [1]
  $ build my "$rare" -g0 && replay
  STILL FAILING with another seed
  saved my.c, in on_request_vote, from raft_receive
  [1]
