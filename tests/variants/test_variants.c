/* The variants of the toy Raft (tests/variants): the checks find those that are
 * wrong, and accuse none that is right. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "tests/commands/shell_harness.h"

struct variant {
    const char *name;
    const char *scenario; /* in scenarios/, or in tests/variants/ */
    unsigned seeds;
    const char *outcome; /* the first failure's check; NULL: there is none */
};

static const struct variant variants[] = {
    /* Right, in another way than raft/. */
    {"alone-without-a-vote", "scenarios/nodes-1.json", 10, NULL},
    {"empty-acknowledgement", "scenarios/swarm.json", 30, NULL},
    {"late-acknowledgement", "scenarios/swarm.json", 30, NULL},
    {"refusal-at-once", "scenarios/swarm.json", 30, NULL},
    {"role-not-shown", "scenarios/nodes-1.json", 10, NULL},
    {"batches", "scenarios/swarm.json", 30, NULL},
    {"configuration-begins-a-term", "tests/variants/members.json", 60, NULL},
    {"members-at-commit", "tests/variants/members.json", 60, NULL},

    /* Wrong. */
    {"logged-twice", "scenarios/first-election.json", 1,
     "exactly_once.logged_without_request"},
    {"leader-resigns", "tests/variants/calm.json", 1,
     "progress.leaders_do_not_stay"},
    {"leader-ignores-higher-terms", "scenarios/swarm.json", 30,
     "progress.not_recovered_in_time"},
};

/* Runs the seeds up to the first failure. */
static void run(const struct variant *variant, struct shell_outcome *outcome)
{
    char line[512];
    snprintf(line, sizeof line,
             "cd $RAFTSIM_SOURCE; $RAFTSIM run %s --seeds 1..%u "
             "--until-failure --json --node $VARIANTS/%s.so 2>&1 | "
             "grep -Eo '\"(check|verdict)\":\"[^\"]*\"' | sort | uniq -c",
             variant->scenario, variant->seeds, variant->name);
    shell_run("", line, outcome);
}

Test(variants, are_found_or_acquitted)
{
    for (size_t i = 0; i < sizeof variants / sizeof *variants; i++) {
        const struct variant *variant = &variants[i];
        struct shell_outcome outcome;
        char expected[160];
        if (variant->outcome == NULL) {
            snprintf(expected, sizeof expected,
                     " %u \"verdict\":\"as_expected\"", variant->seeds);
        } else {
            snprintf(expected, sizeof expected, "\"check\":\"%s\"",
                     variant->outcome);
        }
        run(variant, &outcome);
        cr_expect_not_null(strstr(outcome.output, expected), "%s: no %s in\n%s",
                           variant->name, expected, outcome.output);
    }
}

/* Nothing is seen of it: that disks hold one vote a term does not mean that a
 * server gives only one. */
Test(variants, what_nobody_sees_is_not_evaluated)
{
    static const struct shell_expectation list[] = {
        {"One Vote per Term (paper, 5.2) not evaluated: its messages cannot be "
         "read",
         0, ""},
        {"Monotonic Term (paper, 5.1) not evaluated: it does not show its term",
         0, ""},
    };
    struct shell_outcome outcome;
    shell_run("",
              "cd $RAFTSIM_SOURCE; $RAFTSIM run scenarios/power-loss.json "
              "--node $VARIANTS/vote-not-saved-and-mute.so",
              &outcome);
    for (size_t i = 0; i < sizeof list / sizeof *list; i++) {
        cr_expect_not_null(strstr(outcome.output, list[i].line), "no %s in\n%s",
                           list[i].line, outcome.output);
    }
}
