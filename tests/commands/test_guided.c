/* Guided sweeps: what they run depends on the scenario, the node and the seeds
 * only; and each of their failures can be seen again. */
#include <criterion/criterion.h>

#include "tests/commands/sweep_harness.h"

/* A small swarm of which some seeds fail. */
#define SWARM                                                                  \
    "cat >s.json <<'END'\n"                                                    \
    "{\"description\": \"z\", \"duration\": \"1s\", \"nodes\": {\"one_of\": "  \
    "[3, "                                                                     \
    "5]}, \"raft\": {\"pre_vote\": {\"one_of\": [true, false]}}, "             \
    "\"nemeses\": "                                                            \
    "[{\"crash\": \"leader\", \"every\": \"300ms\", \"for\": \"99ms\", "       \
    "\"chance\": \"50%\"}, {\"isolate\": \"a node\", \"every\": \"200ms\", "   \
    "\"for\": \"99ms\", \"chance\": \"50%\"}], \"expect\": "                   \
    "{\"commits_at_least\": 17}}\n"                                            \
    "END\n"

/* The first of them that does not have the draws of its seed. */
#define FIRST_GUIDED                                                           \
    "repeat=$(grep -o '\"repeat\":\"[^\"]*--draws [^\"]*' j | head -n 1 | "    \
    "cut -d '\"' -f 4)\n"                                                      \
    "seed=$(echo \"$repeat\" | sed 's/.*--seed \\([0-9]*\\).*/\\1/')\n"

Test(guided, depends_on_the_seeds_only)
{
    static const struct shell_expectation list[] = {
        {SWARM "for j in 1 3; do sweep s.json --guided --seeds 1..600 -j $j "
               "--json j$j -f f$j >o$j; done; diff -r f1 f3 && cmp j1 j3 && "
               "sed 's/f1/f3/' o1 | diff - o3 && grep -c draws j1",
         0, "1\n"},
        {SWARM "sweep s.json --guided --seeds 1..600 --json all >o\n"
               "for i in 1 2 3; do sweep s.json --guided --seeds 1..600 "
               "--shard $i/3 --json r$i >o; done\n"
               "$RAFTSIM merge r3 r1 r2 --json joined >o; cmp all joined && "
               "echo same",
         0, "same\n"},
        /* Seeds within a batch learn from those before them. */
        {SWARM
         "sweep s.json --guided --seeds 1..250 --json all >o\n"
         "sweep s.json --guided --seeds 90..250 --json j >o\n" FIRST_GUIDED
         "grep -cF \"$repeat\" all",
         0, "1\n"},
    };
    EXPECT_ALL(list);
}

Test(guided, fails_in_a_way_that_can_be_seen_again)
{
    static const struct shell_expectation list[] = {
        {SWARM "sweep s.json --guided --seeds 1..250 --max-alike 250 --json j "
               ">o\n" FIRST_GUIDED "sh -c \"$repeat\"",
         1, "FAILED: an expectation was not met"},
        {SWARM "sweep s.json --guided --seeds 1..250 --max-alike 250 --json j "
               ">o\n" FIRST_GUIDED
               "$RAFTSIM replay raftsim-failures/s-$seed.json",
         1, "The run is identical to the recorded one, byte for byte."},
        {SWARM
         "sweep s.json --guided --seeds 1..250 --max-alike 250 --json j "
         ">o\n" FIRST_GUIDED
         "$RAFTSIM explain raftsim-failures/s-$seed.json | sed '1d;$d' >a; "
         "sh -c \"$(echo \"$repeat\" | sed 's/ run / explain /')\" | "
         "sed '1d;$d' | cmp - a && grep -c 'What was expected' a",
         0, "1\n"},
    };
    EXPECT_ALL(list);
}

/* Whoever learnt from a seed that ends its worker would end, too. Its draws are
 * known nevertheless. */
Test(guided, goes_on_without_a_guide_after_a_death)
{
    static const struct shell_expectation list[] = {
        {"at 30 'die KILL'; worker\n" SWARM
         "for j in 1 2; do sweep s.json --guided --seeds 1..300 -j $j "
         "--command "
         "./worker --max-alike 250 --json j$j >o; done; cmp j1 j2\n"
         "grep -o 'seed [0-9]* --draws' j1",
         0, "seed 30 --draws\n"},
    };
    EXPECT_ALL(list);
}

Test(guided, explains_wrong_usage)
{
    static const struct shell_expectation list[] = {
        {"$RAFTSIM run good.json --guided 2>&1", 2,
         "--guided needs --seeds or --until-failure"},
        {"$RAFTSIM run good.json --guided --seeds 1..2 --no-checks 2>&1", 2,
         "--guided cannot be combined with --without or --no-checks"},
        {"$RAFTSIM run good.json --draws 1,2 2>&1", 2,
         "--draws '1,2': expected 16 seeds with commas between them"},
        {"$RAFTSIM run good.json --seeds 1..2 --draws "
         "1,1,1,1,1,1,1,1,1,1,1,1,1,1,1,1 2>&1",
         2, "--draws is for a single run"},
        {"sweep good.json --guided --seeds 1..9 --json a; "
         "sweep good.json --seeds 10..19 --json b; $RAFTSIM merge a b 2>&1",
         2, "a guided sweep (--guided) cannot be joined with one that is not"},
        {"sweep good.json --guided --seeds 1..60 | grep -c 'clean: 95%'", 1,
         "0\n"},
    };
    EXPECT_ALL(list);
}
