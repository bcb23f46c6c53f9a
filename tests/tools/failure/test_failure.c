/* Tests struct failure, which says what went wrong in a run: how it is read
 * from the texts of saved files, compared, and waived by --allow. */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/keys.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/failure/failure.h"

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

/* Returns a crash as read from a file, with this signature and message. */
static struct failure saved_crash(const char *name, const char *how)
{
    struct failure failure;
    failure_read(&failure, "contract",
                 sim_phrase("contract.program_crashed: %s", name).text, "", "");
    failure_read_old_message(&failure,
                             sim_phrase("node 1: the program %s", how).text);
    return failure;
}

Test(failure, a_crash_that_was_named_after_a_log_line_matches_the_real_one)
{
    struct failure mirror = saved_crash(
        "using the mirror", "ended with exit code 1: using the mirror");
    struct failure key =
        saved_crash("KeyError", "ended with exit code 1: KeyError");
    struct failure bad = saved_crash("bad index", "crashed: bad index 7");
    struct failure unnamed;
    failure_read(&unnamed, "contract", "contract.step_refused_input", "", "");
    failure_read_old_message(&unnamed, "");
    cr_expect(failure_equal(&mirror, &key));
    cr_expect(failure_equal(&unnamed, &mirror));
    cr_expect(failure_equal(&key, &unnamed));
    cr_expect_not(failure_equal(&key, &bad));
}

Test(failure, an_old_name_matches_and_waives_what_it_stood_for)
{
    struct failure old;
    struct failure term;
    struct failure ended;
    struct failure other;
    struct strvec names = {0};
    failure_read_identifier(&old, "contract", "contract.step_refused_input",
                            "");
    failure_read_identifier(&term, "snapshot_of_committed",
                            "snapshot_of_committed.snapshot_has_wrong_term",
                            "");
    failure_read_identifier(&ended, "contract", "node.ended", "");
    failure_read_identifier(&other, "snapshot_of_committed",
                            "snapshot_of_committed.snapshot_went_back", "");
    cr_expect_str_eq(ended.check, "node.ended");
    cr_expect_not(failure_equal(&old, &term), "today's checks differ");
    cr_expect_not(failure_equal(&ended, &old));
    failure_read_old_message(&old, "");
    cr_expect(failure_equal(&old, &term));
    cr_expect(failure_equal(&ended, &old));
    cr_expect_not(failure_equal(&old, &other));
    cr_expect_not(failure_equal(&ended, &term));
    strvec_add(&names, "contract");
    cr_expect(failure_is_allowed(&term, &names));
    cr_expect_not(failure_is_allowed(&other, &names));
    strvec_free(&names);
}
