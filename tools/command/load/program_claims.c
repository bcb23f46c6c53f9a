/* Reads what a node that hides its state says of itself, and doubts the user's
 * file if that cannot be right. */
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/load/program_internal.h"

/* If writes work for so many election timeouts, a node has to claim the lead.
 */
#define UNLED_TIMEOUTS 4u

static void doubt_leader(struct program_node *node, char *problem)
{
    program__doubt(node, PROGRAM_LEADER, problem);
    free(problem);
}

static void doubt_silence(struct program_node *node, uint64_t now_us)
{
    if (node->served->writes == 0 || node->claim.leads ||
        !sim_set_is_empty(&node->served->leaders)) {
        return;
    }
    node->unled_us = node->unled_us > 0 ? node->unled_us : now_us;
    if (now_us - node->unled_us >=
        UNLED_TIMEOUTS * node->options.election_timeout_max_us) {
        doubt_leader(
            node,
            sim_format("writes work, but no node has said that it leads. %s%s",
                       node->status[0] != '\0'
                           ? "Check the status request and its pattern. The "
                             "last reply was: "
                           : "Check that the pattern matches a whole line "
                             "that RAFTSIM_PRINTS=1 shows, and that the server "
                             "flushes its output.",
                       node->status));
    }
}

/* Two leaders are a reason for a trial. A defect rarely elects a majority of
 * the nodes there, but a pattern that fits what followers say always does. */
static void doubt_rivals(struct program_node *node)
{
    struct sim_set leaders = node->served->leaders;
    if (node->claim.term > 0 && node->claim.term == node->served->term) {
        sim_set_add(&leaders, node->options.id);
    }
    uint32_t count = sim_set_count(&leaders);
    if (count > 1 &&
        (!node->program->is_on_trial || count > node->options.n_nodes / 2)) {
        doubt_leader(node,
                     sim_format("without any fault, %u of %u nodes say that "
                                "they lead at once. Let the pattern match only "
                                "what the leader of one Raft group says of "
                                "itself. If it does, the server elects several "
                                "leaders.",
                                count, node->options.n_nodes));
    }
}

static void take_lead(const struct program_answer *answer,
                      const struct sim_json_value *value)
{
    static const struct help_line keys[] = {
        {"leads", ""}, {"term", ""}, {"text", ""}, {NULL, NULL}};
    struct program_node *node = answer->node;
    struct sim_json *json = answer->json;
    if (!node->program->traits.claims_lead || value->kind != SIM_JSON_OBJECT) {
        sim_json_unfit(json, value, "a claim",
                       "declare \"claims\", and write an object in { }");
        return;
    }
    program__refuse_unknown(json, value, keys);
    node->claim.leads = program__boolean(json, value, "leads");
    node->claim.follows = !node->claim.leads;
    if (node->claim.leads && node->program->traits.claims_term) {
        node->claim.term = program__number(json, value, "term");
    }
    snprintf(node->status, sizeof node->status, "%s",
             program__remark(answer, program__member(json, value, "text")));
}

void program__take_claims(const struct program_answer *answer)
{
    struct program_node *node = answer->node;
    const struct sim_json_value *claim =
        program__member(answer->json, answer->top, "claim");
    if (claim != NULL) {
        take_lead(answer, claim);
    }
    if (node->program->traits.claims_lead && node->served != NULL) {
        doubt_silence(node, answer->input->now_us);
        doubt_rivals(node);
    }
}
