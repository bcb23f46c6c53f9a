/* Tests struct failure, which says what went wrong in a run: how it is read
 * from the texts of saved files, compared, and waived by --allow. */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/keys.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/triage/failure/failure.h"

/* Returns the failure of a run that missed the expectations at these pointers.
 */
static struct failure unmet_expectations(const char *pointers)
{
    struct failure failure;
    failure_read(&failure, "expectation", "", pointers, "");
    return failure;
}

Test(failure, pointers_are_read_into_a_list_and_written_back)
{
    struct failure failure = unmet_expectations(
        "/faults/2, /expect/during/10/log/1, /expect/during/1/leader, "
        "/expect/keeps_rules");
    cr_assert_eq(failure.n_unmet, 4);
    cr_expect_eq(failure.unmet[0].demand, DEMAND_STEP);
    cr_expect_eq(failure.unmet[1].window, 10);
    cr_expect_str_eq(failure.unmet[1].key, "log");
    cr_expect_eq(failure.unmet[3].demand, DEMAND_RULES);
    failure_move_window(&failure, 1, 0);
    failure_move_window(&failure, 10, 1);
    struct failure moved = unmet_expectations(
        "/faults/2, /expect/during/1/log/1, /expect/during/0/leader, "
        "/expect/keeps_rules");
    cr_expect(failure_equal(&failure, &moved));
}

Test(failure, only_upper_bounds_are_shrunk_without_a_control)
{
    struct sim_keys keys;
    sim_keys_below(sim_key_find("expect.during"), &keys);
    for (size_t i = 0; i < keys.count; i++) {
        struct failure failure = unmet_expectations(
            sim_phrase("/expect/during/0/%s", keys.names[i]).text);
        cr_expect_eq(failure_unshrinkable(&failure, false) == NULL,
                     strstr(keys.names[i], "_at_most") != NULL, "%s",
                     keys.names[i]);
        cr_expect_null(failure_unshrinkable(&failure, true));
    }
    struct failure step =
        unmet_expectations("/expect/terms_at_most, /faults/0");
    cr_expect_not_null(failure_unshrinkable(&step, true));
}

Test(failure, a_name_waives_only_its_own_checks)
{
    struct failure term;
    struct failure ended;
    struct strvec names = {0};
    failure_read_identifier(&term, "snapshot_of_committed",
                            "snapshot_of_committed.snapshot_has_wrong_term",
                            "");
    failure_read_identifier(&ended, "contract", "node.ended", "");
    strvec_add(&names, "contract.step_refused_input");
    cr_expect_not(failure_is_allowed(&ended, &names));
    cr_expect_not(failure_is_allowed(&term, &names));

    strvec_add(&names, "contract");
    cr_expect(failure_is_allowed(&ended, &names));
    cr_expect_not(failure_is_allowed(&term, &names));
    strvec_free(&names);
}
