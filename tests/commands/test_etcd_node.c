/* etcd's Raft library as a node, where Go was there to build it. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "tests/commands/shell_harness.h"

static const char prelude[] =
    "cd $RAFTSIM_SOURCE\n"
    "run() { $RAFTSIM run \"$@\" --node etcd 2>&1; }\n";

#define EXPECT_ALL(list)                                                       \
    shell_expect_all(prelude, list, sizeof(list) / sizeof((list)[0]))

/* $ETCD_MISSING is the reason, or empty if the adapter was built. */
static void skip_without_go(void)
{
    if (*getenv("ETCD_MISSING") != '\0') {
        cr_skip_test("%s", getenv("ETCD_MISSING"));
    }
}

Test(etcd_node, runs_or_says_why_not)
{
    static const struct shell_expectation list[] = {
        {"says='AS EXPECTED'; [ -z \"$ETCD_MISSING\" ] || "
         "says=\"built without this adapter: $ETCD_MISSING\"; "
         "run scenarios/first-election.json | grep -cF \"$says\"",
         0, "1\n"},
        {"$RAFTSIM help nodes | tr -s ' \\n' ' ' | grep -cF "
         "\"${ETCD_MISSING:-for etcd's Raft library 3.4}\"",
         0, "1\n"},
    };
    EXPECT_ALL(list);
}

/* Elections, crashes, members, snapshots, transfers, reads. */
Test(etcd_node, does_what_scenarios_ask_for)
{
    static const struct shell_expectation list[] = {
        {"for name in leader-crash nodes-1 power-loss chained add-server "
         "snapshot-install transfer reads-from-followers lease-reads; do "
         "run scenarios/$name.json | tail -n 3; done | grep -c 'AS EXPECTED'",
         0, "9\n"},
    };
    skip_without_go();
    EXPECT_ALL(list);
}

/* It shows what came of several messages late, and changes members at the
 * commit: neither is held against it. What it does wrong is. */
Test(etcd_node, is_held_to_the_rules_that_it_shows)
{
    static const struct shell_expectation list[] = {
        {"run scenarios/swarm-hosts.json --rules --seeds 3..6 | "
         "grep -c 'breaks the rule'",
         1, "0\n"},
        {"for name in leader-crash power-loss add-server snapshot-install "
         "transfer reads-from-followers swap-all-members; do "
         "run scenarios/$name.json --rules | tail -n 3; done | "
         "grep -c 'AS EXPECTED'",
         0, "7\n"},
        {"run scenarios/nodes-9-churn.json --rules | "
         "grep -c 'at once, though no majority has answered'",
         0, "1\n"},
        {"$RAFTSIM explain scenarios/etcd/removed-leader-votes.json "
         "--node etcd | grep -cm1 '1 of 2 voters; these are the members'",
         0, "1\n"},
    };
    skip_without_go();
    EXPECT_ALL(list);
}

/* See scenarios/etcd/README.md. */
Test(etcd_node, does_what_was_found)
{
    static const struct shell_expectation list[] = {
        {"run scenarios/etcd/*.json | tail -n 1", 0,
         "12 of 12 scenarios as expected"},
        {"run scenarios/etcd/snapshot-ignored.json | tr -s ' \\n' ' ' | "
         "grep -c '2 answers, but its log has ended with entry 61 of term 2 "
         "since 0.496687 s; it has been sent a snapshot up to entry 118'",
         0, "1\n"},
        {"run scenarios/etcd/dies/snapshot-unfinished.json | "
         "grep -cm1 '^panic: unexpected error getting unapplied entries'",
         0, "1\n"},
        {"run scenarios/etcd/dies/elected-after-removal.json | "
         "grep -cm1 '^panic: .*nil pointer dereference'",
         0, "1\n"},
    };
    skip_without_go();
    EXPECT_ALL(list);
}

/* Its time-outs come from the seed, and no order from a map in Go. */
Test(etcd_node, repeats_a_run)
{
    static const struct shell_expectation list[] = {
        {"run scenarios/leader-crash.json --double-check 1", 0,
         "run twice, identical in every step"},
        /* Alone, after others, and in workers. */
        {"hash() { grep -o '\"hash\":\"[^\"]*' | tail -n 1; }; "
         "alone=$(run scenarios/add-server.json --seed 4 --json | hash); "
         "after=$(run scenarios/add-server.json --seeds 3..4 --json | hash); "
         "[ -n \"$alone\" ] && [ \"$alone\" = \"$after\" ]",
         0, ""},
        {"$RAFTSIM sweep scenarios/transfer.json --node etcd --seeds 1..2 "
         "-j 2 --double-check 1 2>/dev/null",
         0, "2 of 2 runs as expected"},
    };
    skip_without_go();
    EXPECT_ALL(list);
}
