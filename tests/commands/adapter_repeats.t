Random numbers and static variables in an adapter. `build SED` edits the example's Raft, and makes it a shared library of its own.

  $ unless_sanitized
  $ raftsim init >/dev/null
  $ compile() { ${CC_OF_NODE:-cc} -g -w -shared -fPIC -I../tests/.. "$@"; }
  $ build() { sed "$1" my_raft.c >r.c; compile -include time.h -include unistd.h -include sys/random.h r.c "${@:2}" -o libr.so; compile my_node.c -L. -lr -Wl,-rpath,"$PWD" -o r.so; }
  $ echo '{"nodes": 3, "duration": "1s"}' >s.json
  $ with() { raftsim "$@" --node ./r.so 2>&1; }
  $ hashes() { with run s.json --seeds 1..2 --double-check 1 --json | members hash; }
  $ at_start() { echo "s/^    struct raft \*raft = resize/$1;&/"; }
  $ at_timer() { echo "s/^    uint64_t jitter_us/$1;&/"; }
  $ named() { tr -s '\n ' ' ' | pick -o 'written to [^.]*|perhaps because [^.]*' | sort -u; }
  $ bug='/raft->voted_for == 0 ||/d'

## A library of its own makes the same runs, whatever clock it seeds with (all)

  $ compile my_*.c -o r.so; hashes >linked
  $ build ''; hashes | cmp - linked
  $ build "s/rand()/random()/; $(at_start 'srandom(time(0) ^ getpid())')" -O2 -fno-plt -Wl,-z,now; hashes | cmp - linked
  $ build "$(at_start 'static int once; if (!once++) srand(time(0))')" -fsanitize=address; hashes | cmp - linked
  $ build "s/rand()/(lrand48() + labs(mrand48()) + drand48() * 1e6)/; $(at_start 'srand48(clock())')"; hashes >first; hashes | cmp - first

## A seed that repeats gives the C library's numbers (all)

A mention of setstate() and seed48() keeps the real generators.

  $ once() { with run s.json --json "$@" | members hash; }
  $ echo '#include <stdlib.h>
  > void *real[] = {setstate, seed48};' >real.c
  $ edit="s/rand()/(rand() + random() + lrand48())/; $(at_start 'srand(config->me); srand48(config->me)')"
  $ build "$edit" real.c; once >real; build "$edit"; once --double-check 1 | cmp - real
  $ sed -i 's/^    struct raft_config config/time(0); srandom(node->options.random_seed);&/; 1i #include <time.h>' my_node.c
  $ build '' real.c; once >real; build ''; once | cmp - real

## A run that does not repeat has a reason (all)

  $ build "s/rand()/x/; $(at_timer 'unsigned x; getrandom(\&x, 4, 0)')"; with run s.json --double-check 1 | named
  perhaps because the library uses getrandom()
  [3]
  $ build "s/rand()/++x * 9973/; $(at_timer 'static unsigned x; time(0)')"; with sweep s.json --seeds 1..1 --double-check 1 | pick -o 'perhaps.*'
  perhaps because the library uses time() and the static variable 'x'
  [3]

## A failure names a table that nodes share (all)

  $ build "$bug; $(at_timer 'static int timers[2]; timers[raft->role == LEADER]++')"
  $ with test -j 1 --runs 60 --no-shrink --stop-after 1 -f f | named
  written to the static variable 'timers'
  [1]
  $ with explain f/*.json | tee out | named; pick -o 'in on_request_vote' <out
  written to the static variable 'timers'
  in on_request_vote
  $ with replay f/*.json | named
  written to the static variable 'timers'
  [1]

## A crash names it too (all)

  $ build "$(at_timer 'static int last; last = raft->config.me; assert(raft->last_index < 3)')" -include assert.h
  $ with test -j 1 --runs 5 --no-shrink --stop-after 1 -f f | named
  written to the static variable 'last'
  [3]
  $ with replay f/*.json | named
  written to the static variable 'last'
  [3]

## Only a variable that several nodes change is named (all)

  $ sed -i 's/^SIM_EXPORT_LIBRARY.*/&\n#include "current.c"/' my_node.c; cat >current.c <<'END'
  > static struct sim_node *current;
  > static __typeof__(raftsim_node_type.step) inner;
  > static enum sim_node_status step(struct sim_node *node, const struct sim_input *in, struct sim_outputs *out) { return inner(current = node, in, out); }
  > __attribute__((constructor)) static void wrap(void) { inner = raftsim_node_type.step; raftsim_node_type.step = step; }
  > END
  $ edit="$bug; 1i static int once, own[129], timers;
  > $(at_timer 'once = 1; own[raft->config.me]++; timers++')"
  $ fail() { with run test/churn --portable --seed 1 | named; }
  $ build "$edit" --coverage -fsanitize=address,undefined; fail
  written to the static variable 'timers'
  [1]
  $ [ -e "$(clang -print-file-name=libclang_rt.asan-$(uname -m).so)" ] || exit 80
  $ rm -f ./*.gcda; CC_OF_NODE=clang; build "$edit" --coverage -fsanitize=address; fail
  written to the static variable 'timers'
  [1]

## Names of C++ are decoded (all)

  $ printf '#include <random>\nstruct Raft { static int count; };\nint Raft::count;\nextern "C" int draw() { Raft::count++; return std::random_device()() / 2; }\n' >d.cc
  $ build '1i int draw(void);
  > s/rand()/draw()/' d.cc -lstdc++; with run s.json --double-check 1 | named
  perhaps because the library uses std::random_device and the static variable 'Raft::count'
  [3]
