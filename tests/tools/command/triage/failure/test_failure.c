/* Tests struct failure, which says what went wrong in a run: how it is read
 * from the texts of saved files, compared, and waived by --allow. */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/checks/safety/stall_kind.h"
#include "sim/scenario/keys.h"
#include "tools/command/cli/json_tree.h"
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
    failure_read(&term, "snapshot_of_committed",
                 "snapshot_of_committed.snapshot_has_wrong_term", "", "");
    failure_read(&ended, "contract", "node.ended", "", "");
    strvec_add(&names, "contract.step_refused_input");
    cr_expect_not(failure_is_allowed(&ended, &names));
    cr_expect_not(failure_is_allowed(&term, &names));

    strvec_add(&names, "contract");
    cr_expect(failure_is_allowed(&ended, &names));
    cr_expect_not(failure_is_allowed(&term, &names));
    strvec_free(&names);
}

static struct failure through_json(const struct failure *failure,
                                   enum failure_form form)
{
    struct sim_json_writer json = {.text = nullptr};
    sim_json_open_object(&json, nullptr);
    failure_put(&json, failure, form);
    char *text = json_finish(&json);
    cJSON *object = cJSON_Parse(text);
    struct failure read = failure_from_json(object, form);
    cJSON_Delete(object);
    free(text);
    return read;
}

Test(failure, each_form_keeps_what_went_wrong)
{
    struct failure all[4];
    failure_read(&all[0], "progress", "progress.stalled", "progress.stalled",
                 "");
    failure_read(&all[1], "contract",
                 "contract.program_crashed: KeyError in raft.py:120",
                 "contract.program_crashed", "");
    failure_read(&all[2], "expectation", "", "/expect/log, /faults/2", "");
    failure_read(&all[3], "died", "", "killed by SIGSEGV", "");
    failure_read_site(&all[3], "crash in term_at@log.c:31");
    for (enum failure_form form = 0; form <= FAILURE_OF_FILE; form++) {
        for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
            const struct failure read = through_json(&all[i], form);
            cr_expect_str_eq(failure_identifier(&read),
                             failure_identifier(&all[i]));
            cr_expect_str_eq(read.check, all[i].check);
            cr_expect_str_eq(read.site, all[i].site);
            cr_expect_eq(read.type, all[i].type);
            cr_expect_eq(read.death, all[i].death);
            cr_expect_eq(read.is_crash, all[i].is_crash);
            cr_expect_eq(read.n_unmet, all[i].n_unmet);
        }
    }
}

Test(failure, only_runs_and_sweeps_keep_its_circumstances)
{
    const struct failure stall = {.what = "progress",
                                  .step = 812,
                                  .stall = SIM_STALL_NO_LEADER,
                                  .detail = "a: \"b\""};
    for (enum failure_form form = 0; form <= FAILURE_OF_FILE; form++) {
        const struct failure read = through_json(&stall, form);
        bool is_kept = form == FAILURE_OF_RUN || form == FAILURE_OF_SWEEP;
        cr_expect_eq(read.step, is_kept ? stall.step : 0);
        cr_expect_eq(read.stall, is_kept ? stall.stall : SIM_STALL_UNNAMED);
        cr_expect_str_eq(read.detail, is_kept ? stall.detail : "");
    }
}
