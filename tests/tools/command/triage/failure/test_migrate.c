/* Tests the migration of stored files. tests/released opens real ones. */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/safety/checks.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/identity.h"
#include "tools/command/triage/failure/migrate.h"

/* Returns a failure of a program, as it is read from a file with this label. */
static struct failure saved(uint64_t label, const char *check, const char *how)
{
    struct failure failure;
    failure_read(&failure, "contract", check, "", "");
    migrate_failure(&failure, label,
                    sim_phrase("node 1: the program %s", how).text);
    return failure;
}

Test(migrate, a_check_that_has_been_split_follows_its_message)
{
    const char *old = "contract.step_refused_input";
    struct failure ended = saved(3, old, "ended with exit code 7");
    struct failure crashed = saved(3, old, "crashed: bad index 7");
    struct failure later = saved(5, old, "ended with exit code 7");
    cr_expect_str_eq(ended.check, "node.ended");
    cr_expect(crashed.is_crash);
    cr_expect_not(failure_equal(&ended, &crashed));
    cr_expect_str_eq(later.check, old);
}

Test(migrate, only_a_statement_that_had_a_comment_is_cut)
{
    cJSON *baseline = cJSON_Parse(
        "{\"causes\": [{\"identity\": {\"statement\": \"f(a, // first b);\"}}, "
        "{\"identity\": {\"statement\": \"a = 0;\"}}]}");
    for (uint64_t version = 1; version <= 2; version++) {
        migrate_baseline(baseline, version);
        const cJSON *cut = json_at_pointer(baseline, "/causes/0/identity");
        const cJSON *whole = json_at_pointer(baseline, "/causes/1/identity");
        cr_expect_not_null(strstr(json_text(cut, "statement"), MIGRATE_CUT));
        cr_expect_null(strstr(json_text(cut, "statement"), "first"));
        cr_expect_str_eq(json_text(whole, "statement"), "a = 0;");
    }
    cJSON_Delete(baseline);
}

/* The lines of the file are "PROPERTY<tab>KIND": all that 7f2cc16 can write. */
Test(migrate, each_kind_of_the_first_release_gets_a_check_of_its_property)
{
    char line[512];
    int n_named = 0;
    FILE *file = fopen("tests/failures/kinds.txt", "r");
    cr_assert_not_null(file);
    while (fgets(line, sizeof line, file) != nullptr) {
        const char *what = strtok(line, "\t");
        struct failure failure;
        failure_read(&failure, what, "", strtok(nullptr, "\n"), "");
        migrate_failure(&failure, 0, "");
        if (failure.check[0] != '\0') {
            cr_expect_str_eq(failure.kind, failure.check);
            cr_expect_neq(sim_check_named(failure.check), SIM_CHECK_COUNT);
            cr_expect(strncmp(failure.check, what, strlen(what)) == 0 ||
                          strcmp(what, "contract") == 0,
                      "%s", failure.check);
            n_named++;
        }
    }
    fclose(file);
    /* Each of the other kinds stood for several checks. */
    cr_expect_eq(n_named, 77);
}

/* The reader is to refuse these, so they have to reach it. */
Test(migrate, members_of_a_wrong_type_stay)
{
    cJSON *baseline = cJSON_Parse("{\"causes\": [7, {\"identity\": []}], "
                                  "\"scenarios\": 3, \"broken_rules\": [1]}");
    migrate_baseline(baseline, 1);
    cr_expect(cJSON_IsNumber(json_member(baseline, "scenarios")));
    cr_expect(cJSON_IsNumber(json_at_pointer(baseline, "/causes/0")));
    cr_expect(cJSON_IsArray(json_at_pointer(baseline, "/causes/1/identity")));
    cJSON_Delete(baseline);
}

Test(migrate, a_report_of_a_later_release_is_refused)
{
    cJSON *later = cJSON_Parse("{\"raftsim\": \"99.0.0\"}");
    cJSON *earlier = cJSON_Parse("{\"raftsim\": \"1.4.0\"}");
    cr_expect_not(migrate_report(later));
    cr_expect(migrate_report(earlier));
    cJSON_Delete(later);
    cJSON_Delete(earlier);
}

Test(migrate, a_place_without_an_identity_gives_its_function_and_callers)
{
    struct identity cause = migrate_cause("send_to, from campaign, from tick");
    cr_expect_str_eq(cause.parts[IDENTITY_FUNCTION], "send_to");
    cr_expect_str_eq(cause.parts[IDENTITY_CALLERS],
                     "campaign" IDENTITY_CALLED_BY "tick");

    cause = migrate_cause("vote");
    cr_expect_str_eq(cause.parts[IDENTITY_FUNCTION], "vote");
    cr_expect_str_empty(cause.parts[IDENTITY_CALLERS]);
}
