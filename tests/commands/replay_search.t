The search of `replay` makes its runs in workers. They have to show what the replay's own process would.

`build SCRIPT` makes my.so from the example, with `SCRIPT` applied to its adapter. The saved failure
is a second vote, which the example does not have.

  $ raftsim init >/dev/null
  $ compile() { cc -g -w -shared -fPIC -I../tests/.. "$@" -o my.so; }
  $ build() { sed "$1" my_node.c >node.c; compile node.c my_raft.c; }
  $ in_create() { build "/^static void \*create/,/^{/s|^{|{ $1|"; }
  $ sed 's/raft->voted_for == 0 ||/1 ||/' my_raft.c >wrong.c; compile my_node.c wrong.c
  $ raftsim run test/churn --portable --rules --until-failure --node ./my.so --failures f >/dev/null
  [1]

Without a guilty step, the replay makes no test to confirm a fix.

  $ sed '/"guilty"/d' f/*.json >plain.json
  $ search() { raftsim replay plain.json --json "$@" | pick -o '"search":\{[^}]*\}'; }

## A node may take as much memory there as in the replay (all)

That is half of the machine's, and not the 2 GiB of a sweep. The node only reserves it, unless malloc() is told to fill it.

  $ unless_sanitized; unset MALLOC_PERTURB_
  $ awk '/^MemTotal/ { exit $2 < 6000000 }' /proc/meminfo || exit 80
  $ in_create 'void *malloc(size_t), abort(void); static void *room; if (!room \&\& !(room = malloc(2200ul << 20))) abort();'
  $ search --search 3
  "search":{"runs":3,"found":false}

The test that confirms a fix may too. Only node 5 of this Raft votes twice.

  $ sed 's/raft->voted_for == 0 ||/raft->config.me == 5 || &/' my_raft.c >five.c; compile node.c five.c
  $ raftsim replay f --json --search 1 | members test_broke_rule
  "test_broke_rule":true

## What earlier seeds have left in a worker fails no seed (all)

  $ in_create 'void abort(void); static int starts; if (++starts > 60) abort();'
  $ search --search 25 --jobs 2
  "search":{"runs":25,"found":false}

## A worker does not exit with 0 after a failed run (all)

  $ raftsim replay plain.json --json --worker-seeds 1..40 >/dev/null
  [1]
  $ build ''; raftsim replay plain.json --json --worker-seeds 1..40 >/dev/null
