tools/nodes/build-adapter builds an included adapter with a checkout of its library.

  $ build() { GOPROXY=off ../tools/nodes/build-adapter "$@" 2>&1 | sed "s|$(pwd -P)/||"; }
  $ checkout() { [ -z "$(left_out "$1")" ] || exit 80; ../tests/support/checkout.sh "$@"; }
  $ elect() { raftsim run <(echo '{"duration": "2s"}') --node "$1" 2>&1; }

## It refuses what it cannot build

  $ mkdir -p raft/src
  $ build hashicorp raft mine.so | pick usage
  usage: build-adapter libraft|etcd CHECKOUT OUTPUT.so
  [2]
  $ build libraft absent mine.so
  build-adapter: absent is not a folder; name a checkout of the library
  [2]
  $ build libraft raft mine.c
  build-adapter: mine.c does not end in .so; raftsim recognises an adapter by that
  [2]
  $ build libraft raft mine.so
  build-adapter: raft is not a checkout of libraft; name the folder that has its configure.ac and src/raft.c
  [2]
  $ touch raft/src/raft.c && echo 'AC_INIT([raft], [0.18.1])' >raft/configure.ac
  $ build libraft raft mine.so
  build-adapter: libraft 0.18.1 is not supported; check out 0.15 or 0.22
  [2]

## Each build of libraft has the code, the assertions and the lines of its checkout (all)

  $ slow
  $ checkout libraft old && checkout libraft 'new one'
  $ export CFLAGS='-DNDEBUG -lraft'
  $ build libraft old old.so

The second checkout generates its header, and has a stale one.

  $ mv new*/include/raft.h 'new one/include/raft.h.in'
  $ { grep -m 1 '^#ifndef' old/include/raft.h; printf '#error stale\n#endif\n'; } >'new one/include/raft.h'
  $ printf '#include <assert.h>\nint raft_start(struct raft *r) { assert(!r); return 0; }\n' >>'new one/src/raft.c'
  $ build libraft 'new one' new.so
  $ elect ./new.so | pick -o 'new one/src/raft.c:[0-9]+' | uniq
  new one/src/raft.c:3
  [3]
  $ elect ./old.so | pick -o '^AS EXPECTED'
  AS EXPECTED

A build that fails leaves no adapter.

  $ echo 'void absent(void); void call(void) { absent(); }' >old/src/added.c
  $ build libraft old old.so | pick -o 'undefined reference'
  undefined reference
  [1]
  $ ls
  new one
  new.so
  old

## Each build of etcd's library is one file, also inside its checkout (long)

  $ slow
  $ checkout etcd 'my etcd'
  $ build etcd my* 'my etcd/mine.so' && mv my*/mine.so old.so
  $ sed -i 's/^func (r \*raft) becomeLeader() {/& panic("edited")/' my*/raft/raft.go
  $ build etcd my* 'my etcd/mine.so' && ls my*
  go.mod
  mine.so
  modules
  raft
  $ elect my*/mine.so | pick -o 'panic: edited' | uniq
  panic: edited
  [3]
  $ elect ./old.so | pick -o '^AS EXPECTED'
  AS EXPECTED
  $ raftsim explain etcd/lease-too-long --node ./old.so | pick -o 'my etcd/raft/raft.go' | uniq
  my etcd/raft/raft.go

It does not take Debian's library for a module that has none.

  $ mkdir other && echo 'module other' >other/go.mod
  $ build etcd other other.so
  build-adapter: Go does not find etcd's Raft library in other; name a module that is or uses that library, and run 'go mod download' there
  [2]
