/* Checks that a pre-vote tells a node whether it could win (dissertation, 9.6).
 *
 * The check fails only if harm is done: a node grants a pre-vote to an older
 * log, the asker raises the term, and the node refuses its vote to that same
 * log. A node that grants the vote too has a worse defect, which the run goes
 * on to show. */

#include "sim/checks/safety/settings_internal.h"

void settings__take_candidate(struct sim_settings *settings,
                              const struct sim_observation *seen)
{
    const struct sim_checker *checker = settings->checker;
    const struct sim_message *request = seen->message;
    struct settings_asker *asker =
        &settings->nodes[seen->node].askers[seen->input->message.from];
    if (request->kind == SIM_MESSAGE_VOTE_REQUEST) {
        asker->campaigns =
            asker->is_misled && !request->granted &&
            sim_position_compare(request->place, asker->last) == 0;
        return;
    }
    uint64_t waiting = checker->exempt.late_outputs ? asker->unanswered : 0;
    *asker = (struct settings_asker){
        .unanswered = waiting + 1,
        .fair_term = waiting > 0 ? asker->fair_term : 0,
        .last = request->place,
        .own = seen->before->last,
        .is_behind =
            !checker->exempt.hidden_log &&
            sim_position_compare(request->place, seen->before->last) < 0 &&
            sim_position_compare(request->place, seen->after->last) < 0};
    if (!asker->is_behind && request->term > asker->fair_term) {
        asker->fair_term = request->term;
    }
}

/* Node `id` now has a shorter log, so it may grant any unanswered pre-vote. */
void settings__forget_candidates(struct sim_settings *settings, uint32_t id)
{
    for (uint32_t other = 1; other <= settings->checker->n_nodes; other++) {
        settings->nodes[id].askers[other].fair_term = UINT64_MAX;
    }
}

void settings__check_response(struct sim_settings *settings, uint32_t id,
                              uint32_t to, const struct sim_message *response)
{
    struct settings_asker *asker = &settings->nodes[id].askers[to];
    if (response->kind == SIM_MESSAGE_PRE_VOTE_RESPONSE) {
        /* A grant has no higher term than the request that it answers. */
        asker->is_misled =
            response->granted && asker->is_behind && asker->unanswered > 0 &&
            (asker->fair_term == 0 || response->term > asker->fair_term);
        asker->unanswered -= asker->unanswered > 0;
    } else if (asker->campaigns &&
               is_first_violation(settings, !response->granted)) {
        struct sim_evidence *evidence = settings->evidence;
        sim_show_entry(evidence, "the candidate ends with", asker->last);
        sim_show_entry(evidence, "the voter ended with", asker->own);
        checker__violate(
            settings->checker, SIM_CHECK_PRE_VOTE_MISLEADS, id, to,
            "node %u granted node %u a pre-vote although its own log was more "
            "up-to-date. Node %u has raised the term, and does not get the "
            "vote, which \"pre_vote\" is there to prevent.",
            id, to, to);
    } else {
        asker->is_misled = asker->is_misled && !asker->campaigns;
        asker->campaigns = false;
    }
}
