/* Tests that test/refused-requests finds a leader whose refusals use up a
 * quota, whichever kind of request they refuse. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>

#include "tests/support/broken_internal.h"
#include "tests/support/sim_harness.h"

/* The number of refusals after which a leader has nothing left. */
#define QUOTA 16u

/* Counts the leader's refusals of one kind in `tag`. Each leadership begins
 * with a whole quota, so an election hides the defect. */
static void leak(struct broken_node *self, const struct sim_input *input,
                 enum sim_input_kind kind)
{
    if (self->answered) {
        struct sim_output *output = broken__add(self, SIM_OUTPUT_REJECTED);
        output->rejected.tag = input->proposal.tag;
        output->rejected.reason = SIM_LATER;
    } else if (self->after.role != SIM_LEADER) {
        self->tag = 0;
    } else if (input->kind == kind &&
               broken__output(self, SIM_OUTPUT_REJECTED) != NULL) {
        self->tag++;
    }
}

static bool admit(struct broken_node *self, struct sim_input *input)
{
    self->answered = input->kind == SIM_INPUT_PROPOSAL && self->tag >= QUOTA;
    return !self->answered;
}

#define LEAKS(name, kind)                                                      \
    static void leak_##name(struct broken_node *self,                          \
                            const struct sim_input *input)                     \
    {                                                                          \
        leak(self, input, kind);                                               \
    }                                                                          \
    extern const struct broken_type broken_leaks_on_##name;                    \
    BROKEN_TYPE(leaks_on_##name, .input = admit, .outputs = leak_##name)

LEAKS(commands, SIM_INPUT_PROPOSAL);
LEAKS(reads, SIM_INPUT_READ);
LEAKS(changes, SIM_INPUT_CHANGE);
LEAKS(transfers, SIM_INPUT_TRANSFER);

static struct sim_run_result run(const struct sim_node_type *type,
                                 uint64_t seed)
{
    char *text =
        harness_read_file("scenarios/test/refused-requests.json", NULL);
    struct sim_run_result result =
        harness_run(text, seed, &(struct harness_options){.type = type});
    free(text);
    return result;
}

Test(quotas, each_kind_of_refusal_exhausts_a_quota_that_leaks)
{
    const struct broken_type *const types[] = {
        &broken_leaks_on_commands, &broken_leaks_on_reads,
        &broken_leaks_on_changes, &broken_leaks_on_transfers};
    for (size_t i = 0; i < sizeof types / sizeof(struct broken_type *); i++) {
        struct sim_run_result result = run(&types[i]->base, 1);
        cr_expect_str_eq(result.violated ? result.headline : "",
                         "No new write succeeded in time", "%s",
                         types[i]->base.name);
    }
}

Test(quotas, a_correct_raft_keeps_its_one_leader)
{
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct sim_run_result result = run(NULL, seed);
        cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED);
        cr_expect_eq(result.elections, 1);
    }
}
