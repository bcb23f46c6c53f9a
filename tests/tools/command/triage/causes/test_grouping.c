/* Tests how findings (distinct failures) are grouped by their cause.
 * Each reason to group two has a case, and the nearest
 * counterexample. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "sim/base/memory.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"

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
    const char *function; /* The guilty one, or NULL. */
    enum sim_stall_kind stall;
    uint64_t runs;
    uint64_t line; /* Of the guilty statement; 0: each finding has its own. */
    bool is_allowed, is_known;
};

struct row {
    const char *name;
    struct finding_spec findings[MAX_FINDINGS];
    const char *causes; /* for each finding, the first one with its cause */
};

static struct finding finding_of(const struct finding_spec *spec, size_t number)
{
    struct diagnosis_frame frame = {"a.c", spec->function,
                                    .line = spec->line > 0 ? spec->line
                                                           : number + 1};
    const struct diagnosis diagnosis = {
        .node = 1,
        .rule = spec->rule,
        .led_there = spec->rule != NULL || spec->function != NULL,
        .statement.location = {"x", &frame, spec->function != NULL ? 1 : 0}};
    struct failed_run run = failed_run_new();
    failure_read(&run.id, sim_property_name(sim_check_property(spec->check)),
                 sim_check_name(spec->check), "", "");
    run.id.stall = spec->stall;
    failed_run_set_diagnosis(&run, &diagnosis);

    struct finding finding = finding_of_run(&run, "x", 0, 1);
    finding.runs[0] = spec->runs;
    finding.is_allowed = spec->is_allowed || spec->is_known;
    finding.standing = spec->is_known ? STANDING_KNOWN : STANDING_NONE;
    failed_run_free(&run);
    return finding;
}

static void expect_row(const struct row *row)
{
    struct findings findings = {0};
    char causes[MAX_FINDINGS + 1] = "";
    for (size_t i = 0; row->causes[i] != '\0'; i++) {
        SIM_PUSH(findings.items, findings.count, findings.capacity,
                 finding_of(&row->findings[i], i));
    }
    findings_group(&findings);
    for (size_t i = 0; i < findings.count; i++) {
        causes[i] = (char)('0' + findings.items[i].cause);
    }
    cr_expect_str_eq(causes, row->causes, "%s: %s", row->name, causes);
    findings_clear(&findings);
}

Test(causes, findings_are_grouped_by_rule_function_and_harm)
{
    static const struct row rows[] = {
        {"one rule and function fail two checks",
         {{UNSAFE, "a", .function = "f"}, {ALSO_UNSAFE, "a", .function = "f"}},
         "00"},
        {"two functions, although rule and harm are the same",
         {{UNSAFE, "a", .function = "f"}, {UNSAFE, "a", .function = "g"}},
         "01"},
        {"one statement breaks two rules",
         {{UNSAFE, "a", "f", .line = 7}, {ALSO_UNSAFE, "b", "f", .line = 7}},
         "00"},
        {"two statements of one function break two rules",
         {{UNSAFE, "a", .function = "f"}, {UNSAFE, "b", .function = "f"}},
         "01"},
        {"one rule", {{UNSAFE, .rule = "a"}, {ALSO_UNSAFE, .rule = "a"}}, "00"},
        {"two rules", {{UNSAFE, .rule = "a"}, {UNSAFE, .rule = "b"}}, "01"},
        {"a rule without a function does not join two functions",
         {{UNSAFE, .rule = "a"},
          {STALLS, "a", .function = "f"},
          {STALLS, "a", .function = "g"}},
         "002"},
        {"an unexplained harm is like an explained one",
         {{UNSAFE, .rule = NULL}, {UNSAFE, .rule = "a"}},
         "11"},
        {"but not like a known one",
         {{UNSAFE, .rule = NULL}, {UNSAFE, "a", .is_known = true}},
         "01"},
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
