Guided sweeps: what they run depends only on the scenario, the node and the seeds; and
each of their failures can be seen again.

  $ . ../tests/commands/sweeps.sh

A small swarm of which some seeds fail.

  $ scenario '"nodes": {"one_of": [3, 5]}, "raft": {"pre_vote": {"one_of": [true, false]}},
  >   "nemeses": [{"crash": "leader", "every": "300ms", "for": "99ms", "chance": "50%"},
  >     {"isolate": "a node", "every": "200ms", "for": "99ms", "chance": "50%"}],
  >   "expect": {"commits_at_least": 17}' >s.json
  $ guided() { sweep s.json --guided "$@" || [ $? = 1 ]; }

The command that repeats the first failure of a report that lacks the draws of its seed.

  $ first_guided() { members repeat <$1 | grep -e --draws | sed -n 1p | cut -d '"' -f 4; }

## It depends on the seeds only (all)

  $ for j in 1 3; do guided --seeds 1..600 -j $j --json j$j -f f$j >o$j; done
  $ diff -r f1 f3 && cmp j1 j3 && sed s/f1/f3/ o1 | diff - o3 && grep -c draws j1
  1
  $ for i in 1 2 3; do guided --seeds 1..600 --shard $i/3 --json r$i >o; done
  $ raftsim merge r3 r1 r2 --json joined >o; cmp j1 joined

Seeds within a batch learn from those before them.

  $ guided --seeds 1..250 --json all >o; guided --seeds 90..250 --json some >o
  $ repeat=$(first_guided some) && grep -cF "$repeat" all
  1

## Its failures can be seen again (all)

  $ guided --seeds 1..250 --max-alike 250 --json j >o
  $ repeat=$(first_guided j)
  $ saved=raftsim-failures/s-$(echo "$repeat" | sed 's/.*--seed \([0-9]*\).*/\1/').json
  $ $repeat | pick FAILED
  FAILED: 1 of 2 expectations was missed (raftsim's built-in Raft)
  [1]
  $ raftsim replay $saved | pick identical
  The run is identical to the recorded one, byte for byte.
  [1]
  $ raftsim explain $saved | sed '1d;$d; s/MISSED.*/MISSED/' >a
  [1]
  $ ${repeat/ run / explain } | sed '1d;$d; s/MISSED.*/MISSED/' >b; cmp a b && pick -o MISSED <a
  MISSED

## It goes on without a guide after a death (all)

A worker that learnt from a seed that ends its worker would end, too. The draws of that
seed are known nevertheless.

  $ worker 30 'die KILL'
  $ for j in 1 2; do
  >   sweep s.json --guided --seeds 1..100 -j $j --command ./worker --max-alike 250 --json j$j >o
  > done; cmp j1 j2
  $ grep -o 'seed 30 --draws' j1
  seed 30 --draws

## It explains wrong usage

  $ refused raftsim run good.json --guided
  raftsim: --guided needs --seeds or --until-failure, because runs learn from those before
  $ refused raftsim run good.json --guided --seeds 1..2 --no-checks
  raftsim: --guided cannot be combined with --without or --no-checks, because it learns from checked runs of whole scenarios
  $ refused raftsim run good.json --draws 1,2
  raftsim: --draws '1,2': expected 16 seeds with commas between them, as guided runs print them
  $ refused raftsim run good.json --seeds 1..2 --draws 1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1
  raftsim: --draws is for a single run; give one --seed, without --seeds and --until-failure
  $ sweep good.json --guided --seeds 1..9 --json a >o; sweep good.json --seeds 10..19 --json b >o
  $ refused raftsim merge a b
  raftsim: b: a guided sweep (--guided) cannot be joined with one that is not
  $ sweep good.json --guided --seeds 1..60 | grep -c 'clean: 95%'
  0
  [1]
