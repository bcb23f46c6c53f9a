/* Tests the migration of stored files. tests/released opens real ones. */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/check/checks.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/failure/failure.h"
#include "tools/command/failure/migrate.h"

/* Returns a failure of a program, as it is read from a file with this label. */
static struct failure saved(uint64_t label, const char *check, const char *how)
{
    struct failure failure;
    failure_read(&failure, "contract", check, "", "");
    migrate_failure(&failure, label,
                    sim_phrase("node 1: the program %s", how).text);
    return failure;
}

Test(migrate, a_vague_name_of_a_crash_matches_the_real_one)
{
    const char *logged = "ended with exit code 1: using the mirror";
    const char *check = "contract.program_crashed: using the mirror";
    struct failure mirror = saved(4, check, logged);
    struct failure later = saved(5, check, logged);
    struct failure key = saved(4, "contract.program_crashed: KeyError",
                               "ended with exit code 1: KeyError");
    struct failure bad =
        saved(4, "contract.program_crashed: bad index", "crashed: bad index 7");
    struct failure unnamed = saved(3, "contract.step_refused_input", "ended");
    cr_expect(failure_equal(&mirror, &key));
    cr_expect(failure_equal(&key, &unnamed));
    cr_expect_not(failure_equal(&later, &key));
    cr_expect_not(failure_equal(&key, &bad));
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
        cr_expect_str_eq(failure.kind, failure.check);
        if (failure.check[0] != '\0') {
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
