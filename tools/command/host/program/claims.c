/* For a node that hides its state, reads its claims to lead and the results of
 * admin requests (snapshot, transfer, change of members). If they seem wrong,
 * it suspects the user's file, which says how to drive the server. A smoke run,
 * which has no faults, then checks that suspicion. */

#include <stdio.h>

#include "sim/configuration.h"
#include "tools/command/host/program/internal.h"

/* If writes work for this many election timeouts, a node must claim to lead. */
#define LEADERLESS_TIMEOUTS 4u

/* An admin request has this many election timeouts to work in a smoke run. */
#define FAILING_TIMEOUTS 20u

/* Suspects the leader's pattern if writes work while no node claims to lead. */
static void check_no_leader(struct program_node *node, uint64_t now_us)
{
    if (node->served->writes == 0 || node->claim.leads ||
        !sim_set_is_empty(&node->served->leaders)) {
        return;
    }
    node->unclaimed_since_us =
        node->unclaimed_since_us > 0 ? node->unclaimed_since_us : now_us;
    if (now_us - node->unclaimed_since_us >=
        LEADERLESS_TIMEOUTS * node->options.election_timeout_max_us) {
        program__suspect(
            node, PROGRAM_LEADER,
            "writes work, but no node has said that it leads. %s%s",
            node->last_status[0] != '\0'
                ? "Check the status request and its pattern. The "
                  "last reply was: "
                : "Check that the pattern matches a whole line "
                  "that RAFTSIM_PRINTS=1 shows, and that the server "
                  "flushes its output.",
            node->last_status);
    }
}

/* Suspects the pattern that recognises a leader if several nodes claim to lead.
 * A smoke run needs a majority of them, which a defect rarely elects. */
static void check_many_leaders(struct program_node *node)
{
    struct sim_set leaders = node->served->leaders;
    if (node->claim.term > 0 && node->claim.term == node->served->term) {
        sim_set_add(&leaders, node->options.id);
    }
    uint32_t count = sim_set_count(&leaders);
    if (count > 1 &&
        (!node->program->smoke.is_on || count > node->options.n_nodes / 2)) {
        program__suspect(node, PROGRAM_LEADER,
                         "without any fault, %u of %u nodes say that "
                         "they lead at once. Let the pattern match only "
                         "what the leader of one Raft group says of "
                         "itself. If it does, the server elects several "
                         "leaders.",
                         count, node->options.n_nodes);
    }
}

/* Reads the output's "claim" into `node->claim`. */
static void take_leader_claim(const struct program_output *output,
                              const struct sim_json_value *value)
{
    static const struct help_line keys[] = {
        {"leads", ""}, {"term", ""}, {"text", ""}, {NULL, NULL}};
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    if (!node->program->traits.claims_lead || value->kind != SIM_JSON_OBJECT) {
        sim_json_unfit(json, value, "a claim",
                       "declare \"claims\", and write an object in { }");
        return;
    }
    fields_check_keys(json, value, keys);
    node->claim.leads = fields_boolean(json, value, "leads");
    node->claim.follows = !node->claim.leads;
    if (node->claim.leads && node->program->traits.claims_term) {
        node->claim.term = fields_number(json, value, "term");
    }
    snprintf(node->last_status, sizeof node->last_status, "%s",
             program__one_line(output, fields_get(json, value, "text")));
}

/* Suspects a failed request; in a smoke run, only after FAILING_TIMEOUTS. */
static void suspect_admin_request(const struct program_output *output,
                                  enum program_part part, const char *reason)
{
    struct program_node *node = output->node;
    uint64_t *first_us = &node->program->smoke.first_failure_us;
    if (program__is_smoke_run_of(node->program, part) && *first_us == 0) {
        *first_us = output->input->now_us;
    }
    if (node->program->smoke.is_on &&
        (*first_us == 0 || !program__is_smoke_run_of(node->program, part) ||
         output->input->now_us <
             *first_us +
                 FAILING_TIMEOUTS * node->options.election_timeout_max_us)) {
        return;
    }
    program__suspect(node, part,
                     "without any fault, this request never works, "
                     "so check it and its \"ok\": %s",
                     reason);
}

/* Reads one item of "orders": the outcome of an admin request. */
static void take_admin_result(const struct program_output *output,
                              const struct sim_json_value *item)
{
    static const struct help_line keys[] = {{"about", ""},
                                            {"outcome", ""},
                                            {"node", ""},
                                            {"reason", ""},
                                            {NULL, NULL}};
    const char *const *names = program__part_names + PROGRAM_SNAPSHOTS;
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    const struct sim_json_value *about = fields_get(json, item, "about");
    const struct sim_json_value *word = fields_get(json, item, "outcome");
    if (about == NULL || word == NULL) {
        sim_json_unfit(json, item, "the result of an order",
                       "give the strings \"about\" and \"outcome\"");
        return;
    }
    fields_check_keys(json, item, keys);
    size_t admin_request = fields_choice(json, about, names, SIM_ADMIN_COUNT);
    enum sim_outcome outcome = fields_outcome(json, word);
    if (admin_request == SIM_ADMIN_ADD || admin_request == SIM_ADMIN_REMOVE) {
        node->claim.changed =
            program__read_id(output, fields_get(json, item, "node"));
        node->claim.outcome = outcome;
    }
    if (outcome == SIM_OUTCOME_OK) {
        node->claim.admin_done |= 1u << admin_request;
        node->program->history.admin_done |= 1u << admin_request;
        return;
    }
    const char *reason =
        program__one_line(output, fields_get(json, item, "reason"));
    sim_answers_add(&node->answers, SIM_OUTPUT_WARNING)->warning = reason;
    if ((node->program->history.admin_done >> admin_request & 1u) == 0 &&
        json->n_problems == 0) {
        suspect_admin_request(
            output, (enum program_part)(PROGRAM_SNAPSHOTS + admin_request),
            reason);
    }
}

void program__take_claims(const struct program_output *output)
{
    struct program_node *node = output->node;
    const struct sim_json_value *claim =
        fields_get(output->json, output->top, "claim");
    if (claim != NULL) {
        take_leader_claim(output, claim);
    }
    FIELDS_FOR_EACH (item, output->json, output->top, "orders") {
        take_admin_result(output, item);
    }
    if (node->program->traits.claims_lead && node->served != NULL) {
        check_no_leader(node, output->input->now_us);
        check_many_leaders(node);
    }
}
