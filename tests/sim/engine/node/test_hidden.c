/* Tests the checks on a node that hides a part of its state. The mock server
 * here declares that it exposes its role and term, but neither its log nor its
 * commits. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/answers.h"
#include "sim/checks/model/kv.h"
#include "sim/checks/safety/checker.h"
#include "sim/engine/node/program.h"
#include "sim/engine/run/simulation.h"
#include "tests/support/sim_harness.h"

/* The servers are not a Raft. They share one register, and node 2 leads. */
static struct {
    uint8_t value[64];
    uint32_t size;
    bool has_second_leader, ignores_reads;
} shared;

struct server {
    struct sim_node base;
    struct sim_answers answers;
    uint32_t id;
    bool leads;
};

static struct sim_node_type type;

static struct sim_node *create(const struct sim_node_options *options,
                               const struct sim_image *image)
{
    (void)image;
    struct server *server = calloc(1, sizeof *server);
    *server = (struct server){.base.type = &type, .id = options->id};
    return &server->base;
}

static void destroy(struct sim_node *node)
{
    sim_answers_free(&((struct server *)node)->answers);
    free(node);
}

/* Adds a successful result for the request `tag` to the outputs, and returns
 * it. */
static struct sim_output *answer(struct server *server, uint64_t tag)
{
    struct sim_output *output =
        sim_answers_add(&server->answers, SIM_OUTPUT_RESULT);
    output->result.tag = tag;
    output->result.outcome = SIM_OUTCOME_OK;
    output->result.reason = "";
    return output;
}

static enum sim_node_status step(struct sim_node *node,
                                 const struct sim_input *input,
                                 struct sim_outputs *outputs)
{
    struct server *server = (struct server *)node;
    sim_answers_begin(&server->answers);
    if (input->kind == SIM_INPUT_START &&
        (server->id == 2 || (server->id == 3 && shared.has_second_leader))) {
        /* Like each program, it shows its term as a write. */
        server->leads = true;
        sim_answers_hard_state(&server->answers, 1, server->id);
    }
    if (input->kind == SIM_INPUT_PROPOSAL) {
        struct sim_command command;
        cr_assert(sim_command_decode(input->proposal.data, input->proposal.size,
                                     &command));
        if (command.key_size == 2 && memcmp(command.key, "k0", 2) == 0) {
            cr_assert_leq(command.value_size, sizeof shared.value);
            memcpy(shared.value, command.value, command.value_size);
            shared.size = command.value_size;
        }
        sim_answers_accept(&server->answers, input->proposal.tag,
                           (struct sim_position){1, 0});
        answer(server, input->proposal.tag);
    } else if (input->kind == SIM_INPUT_READ && !shared.ignores_reads) {
        struct sim_output *output = answer(server, input->read.tag);
        output->result.is_read = true;
        output->result.value = shared.size > 0 ? shared.value : NULL;
        output->result.size = shared.size;
    }
    sim_answers_end(&server->answers, outputs);
    return SIM_NODE_OK;
}

static void inspect(const struct sim_node *node, struct sim_view *view)
{
    bool leads = ((const struct server *)node)->leads;
    view->role = leads ? SIM_LEADER : SIM_FOLLOWER;
    view->hard_state.term = leads;
}

/* The next four functions are stubs for the callbacks of a program, which is a
 * node that runs as a child process. */
static bool begin(struct sim_node *node, const struct sim_program_start *start,
                  struct sim_image *found)
{
    (void)node;
    (void)start;
    (void)found;
    return false;
}

static struct sim_data_changes changes(const struct sim_node *node)
{
    (void)node;
    return (struct sim_data_changes){.count = 0};
}

static struct sim_program_end end(const struct sim_node *node)
{
    (void)node;
    return (struct sim_program_end){.has_ended = false};
}

static const char *review_replies(struct sim_node *node, bool of_reads)
{
    (void)node;
    (void)of_reads;
    return "";
}

static struct sim_program program = {.storage = SIM_STORAGE_IMMEDIATE,
                                     .hides_vote = true,
                                     .hides_log = true,
                                     .hides_messages = true,
                                     .hides_commits = true,
                                     .serves_writes = true,
                                     .serves_reads = true,
                                     .begin = begin,
                                     .changes = changes,
                                     .end = end,
                                     .review_replies = review_replies};

static struct sim_node_type type = {.abi = SIM_NODE_ABI,
                                    .size = sizeof type,
                                    .name = "server",
                                    .features = SIM_FEATURE_READS,
                                    .shows =
                                        SIM_SHOWS_ROLE | SIM_SHOWS_HARD_STATE,
                                    .create = create,
                                    .step = step,
                                    .inspect = inspect,
                                    .destroy = destroy,
                                    .program = &program};

static struct sim_run_result run(struct harness_text *trace)
{
    return harness_run(
        "{'description': 'x', 'duration': '1s', 'workload': {'clients': 1,"
        " 'keys': 1, 'rate': '20/s', 'operations': {'set': 1}}, 'faults':"
        " [{'when': {'committed': 3}, 'pause': 'leader', 'for': '10ms'}]}",
        1, &(struct harness_options){.type = &type, .trace = trace});
}

Test(hidden, faults_hit_the_leader_that_is_shown_and_answers_are_judged)
{
    struct harness_text trace = {0};
    struct sim_run_result result = run(&trace);
    cr_assert_eq(result.verdict, SIM_VERDICT_AS_EXPECTED, "%s%s",
                 result.contract, result.violation.text);
    cr_expect_not_null(strstr(trace.text, "pause: node 2"), "%s", trace.text);
    cr_expect_gt(result.evaluated[SIM_ELECTION_SAFETY], 0);
    cr_expect_gt(result.evaluated[SIM_PROGRESS], 0);
    cr_expect_not_null(sim_property_hidden(SIM_STATE_MACHINE_SAFETY, &type));
    cr_expect_eq(result.reads, 1, "the key is read back");
    free(trace.text);
}

Test(hidden, a_second_leader_is_found_without_a_log)
{
    shared.has_second_leader = true;
    struct sim_run_result result = run(NULL);
    cr_assert(result.violated);
    cr_expect_eq(result.violation.property, SIM_ELECTION_SAFETY);
}

Test(hidden, a_second_leader_is_not_found_without_roles)
{
    shared.has_second_leader = true;
    program.hides_role = true;
    type.shows = 0;
    struct sim_run_result result = run(NULL);
    cr_expect_not(result.violated);
    cr_expect_eq(result.evaluated[SIM_ELECTION_SAFETY], 0);
}

Test(hidden, a_last_read_has_to_be_answered)
{
    shared.ignores_reads = true;
    struct sim_run_result result = run(NULL);
    cr_assert(result.violated);
    cr_expect_not_null(strstr(result.violation.text, "asked to read k0 at"),
                       "%s", result.violation.text);
}
