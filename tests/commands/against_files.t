`--against` checks that the other build runs its own code.

  $ check() { raftsim sweep test/churn first-election --portable --seeds 1..3 -q --node "$@" 2>&1; }
  $ brief() { unwrap | sed "s|$PWD/||g" | pick -o 'warning: [^,:]*[a-z],|the same contents|that build loads [^ ]*|and not its own [^ ]*[a-z]|that file is newer|PASSED|FAILED|UNDECIDED'; }
  $ library() { # FOLDER SCRIPT: an adapter whose Raft is a shared library
  >   mkdir -p "$1"; (cd "$1"; raftsim init >out; sed -i "$2" my_raft.c; cc -shared -fPIC my_raft.c -o libmine.so
  >   cc -shared -fPIC -I"$(raftsim --includedir)" my_node.c -L. -lmine -Wl,--enable-new-dtags,-rpath,'$ORIGIN' -o my.so)
  > }
  $ votes_twice='/voted_for == 0/d'

## A search path must not lead the other build to this one's library (all)

  $ library old/build ''; library new/build "$votes_twice"
  $ check new/build/my.so --against old/build/my.so | brief
  FAILED
  [1]
  $ LD_LIBRARY_PATH=$PWD/new/build check new/build/my.so --against old/build/my.so | brief
  that build loads new/build/libmine.so,
  and not its own old/build/libmine.so
  UNDECIDED
  [2]

Nor to a copy that was installed from it.

  $ mkdir lib; cp new/build/libmine.so lib
  $ LD_LIBRARY_PATH=$PWD/lib check new/build/my.so --against old/build/my.so | brief
  that build loads lib/libmine.so,
  and not its own old/build/libmine.so
  UNDECIDED
  [2]

## A copy of the adapter alone is no other build (all)

  $ library new "$votes_twice"; cp new/my.so new/old.so; touch -d '1 hour ago' new/old.so
  $ check new/my.so --against new/old.so | brief
  that build loads new/libmine.so,
  that file is newer
  UNDECIDED
  [2]

An older file may be a dependency of both.

  $ touch -d '2 hours ago' new/libmine.so; check new/my.so --against new/old.so | brief
  warning: both builds load new/libmine.so,
  the same contents
  PASSED

## The other build's own library is found in any layout (all)

  $ library old/.libs ''; library new/.libs "$votes_twice"; mkdir lib adapters; cp new/.libs/libmine.so lib
  $ for each in old new; do
  >   cc -shared -fPIC -I"$(raftsim --includedir)" $each/.libs/my_node.c -L$each/.libs -lmine -o $each/my.so
  >   cc -shared -fPIC -I"$(raftsim --includedir)" $each/.libs/my_node.c -L$each/.libs -lmine -Wl,--enable-new-dtags,-rpath,$PWD/$each/.libs -o adapters/$each.so
  > done
  $ export LD_LIBRARY_PATH=$PWD/lib
  $ check new/my.so --against old/my.so | brief | xargs
  that build loads lib/libmine.so, and not its own old/.libs/libmine.so UNDECIDED
  [2]
  $ check adapters/new.so --against adapters/old.so | brief | xargs
  that build loads lib/libmine.so, and not its own old/.libs/libmine.so UNDECIDED
  [2]

A copy that the commit has not changed is no evidence.

  $ cp old/.libs/libmine.so new/.libs; check new/my.so --against old/my.so | brief | tail -n 1
  PASSED

## This build must not load the other's library (all)

  $ library old ''; library new "$votes_twice"
  $ LD_LIBRARY_PATH=$PWD/old check new/my.so --against old/my.so | brief
  warning: the build under test loads old/libmine.so,
  PASSED

## Equal builds get a warning (all)

  $ library new "$votes_twice"; cp -r new old
  $ check new/my.so --against old/my.so | brief
  the same contents
  PASSED
  $ check new/my.so --against ./new/my.so | brief
  warning: --against names the build under test,
  PASSED

## Python must not import this build's package for the other (long)

  $ [ -z "$(left_out platform)" ] || exit 80
  $ project() {
  >   mkdir -p "$1/src/mine"; touch "$1/src/mine/__init__.py"; raftsim help example | sed "$2" >"$1/src/mine/raft.py"
  >   raftsim help example-node | sed -e "1i import sys; sys.path.append('$PWD/$1/src')" -e 's/^from my_raft /from mine.raft /' >"$1/my_node.py"
  > }
  $ project old ''; project new 's/self.voted_for in (None, candidate)/True/'
  $ check new/my_node.py --against old/my_node.py --stop-after 1 | brief
  FAILED
  [1]
  $ PYTHONPATH=$PWD/new/src check new/my_node.py --against old/my_node.py --stop-after 1 | brief
  that build loads new/src/mine/raft.py,
  and not its own old/src/mine/raft.py
  UNDECIDED
  [2]
  $ cp -r new/src site-packages
  $ PYTHONPATH=$PWD/site-packages check new/my_node.py --against old/my_node.py --stop-after 1 | brief
  that build loads site-packages/mine/raft.py,
  and not its own old/src/mine/raft.py
  UNDECIDED
  [2]

## A server's file must not name this build's program (all)

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ export XDG_CACHE_HOME=$PWD/.cache; native=../build/tests/nodes/native
  $ mkdir old new; cp $native/server old; cp $native/server new; echo >>new/server
  $ sed -e '1a"environment": {"DEFECT": "even_majority"},' -e "s|\./server|$PWD/new/server|" $native/with_state.json | tee old/my.json >new/my.json
  $ raftsim sweep test/elections --portable --set nodes=4 --seeds 1..3 --rules -q --node new/my.json --against old/my.json 2>&1 | brief
  that build loads new/server,
  and not its own old/server
  UNDECIDED
  [2]
