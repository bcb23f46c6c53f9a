/* What leaders owe their clients and followers. Most of it has a time limit,
 * which is an election timeout; a leader looks at it with each heartbeat at the
 * latest. */
#include <inttypes.h>

#include "sim/rules/rules.h"

/* An election timeout and a heartbeat; 0: the node's constants are not known.
 */
static uint64_t limit_us(const struct sim_recorder *rec, uint32_t node)
{
    const struct sim_node_options *options = rec->machines[node].options;
    return options == NULL ? 0
                           : options->election_timeout_max_us +
                                 options->heartbeat_interval_us;
}

static bool leads(const struct sim_recorder *rec, uint32_t record,
                  uint64_t term)
{
    const struct rec_record *r = rec__get(rec, record);
    return r->kind == REC_STEP && r->view.role == SIM_LEADER &&
           r->view.hard_state.term == term;
}

/* Whether the step makes a message that tells another server to campaign. */
static bool hands_over(const struct sim_recorder *rec, uint32_t record)
{
    for (uint32_t i = rec__sent_from(rec, record);
         i < rec->n_messages && rec->messages[i].made == record; i++) {
        if (rec->messages[i].message.kind == SIM_MESSAGE_TIMEOUT_NOW) {
            return true;
        }
    }
    return false;
}

/* --- commands ------------------------------------------------------------- */

static bool is_alike(const struct rec_record *a, const struct rec_record *b)
{
    return a->input == b->input && a->in_session == b->in_session;
}

/* A request that a leader puts off though nothing else is under way in its log.
 */
static bool puts_off(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = rec__get(rec, record);
    return r->kind == REC_STEP && r->put_off && r->view.role == SIM_LEADER &&
           r->view.commit_index == r->view.last.index &&
           (r->input == SIM_INPUT_PROPOSAL || r->input == SIM_INPUT_SESSION);
}

/* Since when the leader puts off such requests, and has taken none;
 * `*transfers`: it began to transfer its leadership meanwhile, and not just
 * now. */
static uint64_t puts_off_for_us(const struct sim_recorder *rec, uint32_t record,
                                bool *transfers)
{
    const struct rec_record *r = rec__get(rec, record);
    uint64_t found_us = 0;
    *transfers = false;
    for (uint32_t at = r->before;
         at != REC_NONE && leads(rec, at, r->view.hard_state.term);
         at = rec__get(rec, at)->before) {
        const struct rec_record *step = rec__get(rec, at);
        uint64_t ago_us = r->local_us - step->local_us;
        bool asked = step->input == SIM_INPUT_TRANSFER && step->accepted;
        if (asked && ago_us <= limit_us(rec, r->node)) {
            return 0;
        }
        *transfers = *transfers || asked || hands_over(rec, at);
        if (is_alike(step, r)) {
            if (!puts_off(rec, at)) {
                return found_us;
            }
            found_us = ago_us;
        }
    }
    return found_us;
}

/* A transfer of the leadership is a reason, but not for long; others may follow
 * it at once, but not many. */
static enum why_rule of_request(const struct sim_recorder *rec, uint32_t record,
                                struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    uint64_t limit = limit_us(rec, r->node);
    bool transfers;
    if (limit == 0 || !puts_off(rec, record)) {
        return WHY_KEEPS_RULES;
    }
    uint64_t since_us = puts_off_for_us(rec, record, &transfers);
    if (since_us <= 4 * limit) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text,
                 ", and puts off the %s of its clients, as it has done for ",
                 r->input == SIM_INPUT_SESSION ? "sessions" : "commands");
    sim_text_put(text, sim_seconds(since_us).text);
    sim_text_add(text, transfers
                           ? ", though the transfer of its leadership failed "
                             "long ago"
                           : ", though nothing else is under way");
    return transfers ? WHY_TRANSFER_ENDS : WHY_TAKES_COMMANDS;
}

/* --- making way ----------------------------------------------------------- */

/* The target has everything, and is told nothing before the time is over. */
static enum why_rule of_transfer(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    uint64_t limit = limit_us(rec, r->node);
    if (limit == 0 || r->input != SIM_INPUT_TRANSFER || !r->accepted ||
        r->view.role != SIM_LEADER || r->transfer_to == SIM_NONE) {
        return WHY_KEEPS_RULES;
    }
    struct sim_set has = rec__acknowledged(rec, record, r->view.last.index);
    if (!sim_set_has(&has, r->transfer_to) || hands_over(rec, record)) {
        return WHY_KEEPS_RULES;
    }
    for (uint32_t at = record + 1; at < rec->n_records; at++) {
        const struct rec_record *step = rec__get(rec, at);
        if (step->node != r->node || step->kind == REC_DURABLE) {
            continue;
        }
        if (!leads(rec, at, r->view.hard_state.term) || hands_over(rec, at)) {
            return WHY_KEEPS_RULES;
        }
        if (step->local_us - r->local_us > limit) {
            sim_text_add(
                text,
                ", and accepts to transfer its leadership to %" PRIu32
                ", but never tells it to campaign, though that has the whole "
                "log",
                r->transfer_to);
            return WHY_TRANSFER_IS_CARRIED_OUT;
        }
    }
    return WHY_KEEPS_RULES;
}

/* Two timers in a row found it out: what was heard right after one of them
 * counts at the next. */
static enum why_rule of_silence(const struct sim_recorder *rec, uint32_t record,
                                struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct rec_machine *machine = &rec->machines[r->node];
    const struct sim_configuration *members = rec__members_of(rec, record);
    uint64_t limit = limit_us(rec, r->node);
    if (limit == 0 || r->input != SIM_INPUT_TIMER || members == NULL ||
        !machine->options->check_quorum ||
        (machine->type->features & SIM_FEATURE_CHECK_QUORUM) == 0) {
        return WHY_KEEPS_RULES;
    }
    sim_tip latest = sim_log_tree_configuration(rec->tree, r->tip);
    struct sim_set heard = {{0}};
    sim_set_add(&heard, r->node);
    uint64_t looked_us = r->local_us; /* of the earliest timer since */
    uint64_t between_us = 0; /* of one that is not next to either end */
    for (uint32_t at = record;
         at != REC_NONE && leads(rec, at, r->view.hard_state.term);
         at = rec__get(rec, at)->before) {
        const struct rec_record *step = rec__get(rec, at);
        const struct rec_message *sent = rec__input(rec, at);
        if (sent != NULL) {
            sim_set_add(&heard, sent->from);
        }
        if (sim_configuration_is_quorum(members, &heard) ||
            sim_log_tree_configuration(rec->tree, step->tip) != latest) {
            return WHY_KEEPS_RULES;
        }
        if (step->input == SIM_INPUT_TIMER &&
            r->local_us - step->local_us > limit && between_us == 0) {
            between_us = step->local_us;
        }
        looked_us = step->local_us;
        if (between_us > looked_us + limit) {
            sim_text_add(
                text, ", and leads on, though no majority has answered for ");
            sim_text_put(text, sim_seconds(r->local_us - looked_us).text);
            return WHY_STEPS_DOWN_UNHEARD;
        }
    }
    return WHY_KEEPS_RULES;
}

/* It may hand over first. */
static enum why_rule of_removed(const struct sim_recorder *rec, uint32_t record,
                                struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct sim_configuration *members = rec__members_of(rec, record);
    sim_tip latest = sim_log_tree_configuration(rec->tree, r->tip);
    uint64_t index = sim_log_tree_position(rec->tree, latest).index;
    uint64_t limit = limit_us(rec, r->node);
    if (limit == 0 || r->input != SIM_INPUT_TIMER || members == NULL ||
        sim_configuration_is_voter(members, r->node) ||
        index > r->view.commit_index) {
        return WHY_KEEPS_RULES;
    }
    uint32_t at = rec__committed(rec, r->node, index, record);
    if (at == REC_NONE || !leads(rec, at, r->view.hard_state.term) ||
        r->local_us - rec__get(rec, at)->local_us <= 2 * limit) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", and leads on, though it is not among the voters (");
    rec__add_voters(text, members);
    sim_text_add(text, ") since entry %" PRIu64 " was committed", index);
    return WHY_REMOVED_LEADER_STEPS_DOWN;
}

/* -------------------------------------------------------------------------- */

enum why_rule why__breach_of_leader(const struct sim_recorder *rec,
                                    uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    enum why_rule rule = WHY_KEEPS_RULES;
    if (r->view.role != SIM_LEADER) {
        return rule;
    }
    rule = of_request(rec, record, text);
    if (rule == WHY_KEEPS_RULES) {
        rule = of_transfer(rec, record, text);
    }
    if (rule == WHY_KEEPS_RULES) {
        rule = of_silence(rec, record, text);
    }
    return rule == WHY_KEEPS_RULES ? of_removed(rec, record, text) : rule;
}
