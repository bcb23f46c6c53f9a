/* Tests how `raftsim test` groups its findings (distinct failures) by their
 * cause. Each reason to group two has a case, and the nearest
 * counterexample. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "sim/check/checks.h"
#include "tools/command/verdict/verdict.h"

#define MAX_FINDINGS 3u

/* Short names for the checks that the findings have failed. */
#define UNSAFE SIM_CHECK_SECOND_LEADER_IN_TERM
#define ALSO_UNSAFE SIM_CHECK_DIFFERENT_ENTRY
#define STALLS SIM_CHECK_NOT_RECOVERED_IN_TIME
#define INTOLERANT SIM_CHECK_MINORITY_NOT_TOLERATED
#define LEAVES_BEHIND SIM_CHECK_FOLLOWER_LEFT_BEHIND
#define UNSERVED SIM_CHECK_CLIENTS_NOT_SERVED

/* The parts of a finding that decide its cause. */
struct finding_spec {
    enum sim_check check;
    char *rule;
    uint64_t line, caller; /* lines of the blamed statement; 0: none */
    enum sim_stall_kind stall;
    uint64_t runs;
    bool is_allowed;
};

struct row {
    const char *name;
    struct finding_spec findings[MAX_FINDINGS];
    const char *causes; /* for each finding, the first one with its cause */
};

static void expect_row(const struct row *row)
{
    struct test_finding findings[MAX_FINDINGS] = {{.cause = 0}};
    struct diagnosis_frame frames[MAX_FINDINGS][2];
    struct test_verdict verdict = {.findings = findings};
    char causes[MAX_FINDINGS + 1] = "";
    for (size_t i = 0; row->causes[i] != '\0'; i++) {
        const struct finding_spec *finding_spec = &row->findings[i];
        struct test_finding *finding = &findings[verdict.n_findings++];
        finding->id.type = FAILURE_VIOLATION;
        snprintf(finding->id.what, sizeof finding->id.what, "%s",
                 sim_property_name(sim_check_property(finding_spec->check)));
        snprintf(finding->id.check, sizeof finding->id.check, "%s",
                 sim_check_name(finding_spec->check));
        finding->is_allowed = finding_spec->is_allowed;
        finding->runs[0] = finding_spec->runs;
        finding->example.rule = finding_spec->rule;
        finding->example.run.stall = finding_spec->stall;
        frames[i][0] =
            (struct diagnosis_frame){"a", "", .line = finding_spec->line};
        frames[i][1] =
            (struct diagnosis_frame){"a", "", .line = finding_spec->caller};
        finding->example.diagnosis.led_there = finding_spec->line > 0;
        finding->example.diagnosis.statement.location =
            (struct diagnosis_location){"", frames[i],
                                        finding_spec->caller > 0 ? 2 : 1};
    }
    test_find_causes(&verdict);
    for (size_t i = 0; i < verdict.n_findings; i++) {
        causes[i] = (char)('0' + findings[i].cause);
    }
    cr_expect_str_eq(causes, row->causes, "%s: %s", row->name, causes);
}

Test(causes, findings_are_grouped_by_statement_rule_and_harm)
{
    static const struct row rows[] = {
        {"one statement",
         {{UNSAFE, .line = 1}, {ALSO_UNSAFE, .line = 1}},
         "00"},
        {"two statements, although rule and harm are the same",
         {{UNSAFE, "a", .line = 1}, {UNSAFE, "a", .line = 2}},
         "01"},
        {"one statement breaks two rules",
         {{UNSAFE, "a", .line = 1, .caller = 5},
          {UNSAFE, "b", .line = 1, .caller = 5}},
         "00"},
        {"a setter serves two defects",
         {{UNSAFE, "a", .line = 1, .caller = 5},
          {UNSAFE, "b", .line = 1, .caller = 6}},
         "01"},
        {"it breaks one rule for two callers",
         {{UNSAFE, "a", .line = 1, .caller = 5},
          {UNSAFE, "a", .line = 1, .caller = 6}},
         "00"},
        {"one rule", {{UNSAFE, .rule = "a"}, {ALSO_UNSAFE, .rule = "a"}}, "00"},
        {"two rules", {{UNSAFE, .rule = "a"}, {UNSAFE, .rule = "b"}}, "01"},
        {"a rule lends its statement",
         {{UNSAFE, .rule = "a"}, {STALLS, .line = 1}, {STALLS, "a", .line = 1}},
         "000"},
        {"an unexplained harm is like an explained one",
         {{UNSAFE, .rule = NULL}, {UNSAFE, .rule = "a"}},
         "11"},
        {"another harm",
         {{ALSO_UNSAFE, .rule = NULL}, {UNSAFE, .rule = "a"}},
         "01"},
        {"an allowed finding stays by itself",
         {{UNSAFE, .rule = "a"}, {ALSO_UNSAFE, "a", .is_allowed = true}},
         "01"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        expect_row(&rows[i]);
    }
}

Test(causes, stalls_are_grouped_by_their_kind)
{
#define NO_LEADER .stall = SIM_STALL_NO_LEADER
#define BEHIND .stall = SIM_STALL_FOLLOWER_BEHIND
    static const struct row rows[] = {
        {"one kind", {{STALLS, NO_LEADER}, {STALLS, NO_LEADER}}, "00"},
        {"two kinds", {{STALLS, NO_LEADER}, {STALLS, BEHIND}}, "01"},
        {"it stalls as often without a lasting fault",
         {{STALLS, NO_LEADER, .runs = 3}, {INTOLERANT, .runs = 3}},
         "00"},
        {"it stalls more often with one",
         {{STALLS, NO_LEADER, .runs = 3}, {INTOLERANT, .runs = 4}},
         "01"},
        {"that stall has a cause of its own",
         {{STALLS, NO_LEADER, .runs = 3}, {INTOLERANT, "a", .runs = 3}},
         "01"},
        {"a follower stays behind anyway",
         {{STALLS, BEHIND, .runs = 3}, {LEAVES_BEHIND, .runs = 3}},
         "00"},
        {"that does not stop a majority",
         {{STALLS, BEHIND, .runs = 3}, {INTOLERANT, .runs = 3}},
         "01"},
        {"clients wait for a leader",
         {{STALLS, NO_LEADER, .runs = 3}, {UNSERVED, NO_LEADER, .runs = 1}},
         "00"},
        {"neither stall has a kind",
         {{STALLS, .runs = 3}, {UNSERVED, .runs = 1}},
         "01"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        expect_row(&rows[i]);
    }
}
