/* Adds to `walk`, a failure's explanation, the causes of the answer to a read.
 * A `record` is the index of a recorded step. */
#include "sim/checks/rules/rules.h"
#include "sim/explain/why/internal.h"

/* Adds the node's last answer that the leader of the record had by then. */
static void depend_on_last_response(struct why_walk *walk, uint32_t record,
                                    uint32_t node)
{
    const struct sim_recorder *rec = walk->rec;
    uint64_t term = sim_rec_get(rec, record)->view.hard_state.term;
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent != NULL && sent->from == node && sent->message.term == term &&
            sim_rec_is_follower_response(&sent->message)) {
            why__depend_on_message(walk, 1, sim_rec_get(rec, at)->received);
            why__depend_on(
                walk, 1, REC_FACT_CRASH,
                sim_rec_crash_between(rec, node, sent->made, record));
            return;
        }
    }
}

/* Adds the election of another leader while the one of the record trusted its
 * lease, and the last answers that it had from those voters. */
static void explain_lease(struct why_walk *walk, uint32_t record,
                          uint32_t elected)
{
    const struct sim_recorder *rec = walk->rec;
    struct sim_set votes = sim_rec_votes(rec, elected, NULL);
    walk->has_wrong_lease = true;
    why__depend_on(walk, 0, REC_FACT_ROLE, elected);
    SIM_SET_FOR_EACH (node, &votes) {
        depend_on_last_response(walk, record, node);
    }
}

/* Adds the last confirmation of a forwarded read by a leader. */
static void depend_on_confirmation(struct why_walk *walk, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent != NULL && sent->message.granted &&
            sent->message.kind == SIM_MESSAGE_READ_RESPONSE) {
            why__depend_on_message(walk, 1, sim_rec_get(rec, at)->received);
            return;
        }
    }
}

void why__causes_of_read_ready(struct why_walk *walk,
                               const struct why_fact *fact)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, fact->record);
    /* Two reads are enough, if the guilty one is among them. */
    size_t first = sim_rules_guilty_read(rec, fact->record);
    first -= first > 0 ? 1 : 0;
    for (size_t i = first; i < r->n_ready && i < first + 2; i++) {
        uint32_t asked = sim_rec_find_read(rec, fact->record, i);
        if (asked != fact->record) {
            why__depend_on(walk, 1, REC_FACT_READ, asked);
        }
    }
    if (r->view.role != SIM_LEADER) {
        depend_on_confirmation(walk, fact->record);
    }
    uint32_t leader = r->view.role == SIM_LEADER ? r->node : r->view.leader;
    if (leader != SIM_NONE && leader <= rec->n) {
        why__depend_on(walk, 1, REC_FACT_ROLE,
                       sim_rec_find_election(
                           rec, leader, r->view.hard_state.term, fact->record));
    }
    for (uint32_t node = 1; node <= rec->n; node++) {
        uint32_t at = sim_rec_at(rec, node, fact->record);
        if (node != leader && at != REC_NONE &&
            sim_rec_get(rec, at)->kind != REC_CRASH &&
            sim_rec_get(rec, at)->view.role == SIM_LEADER) {
            const struct sim_view *view = &sim_rec_get(rec, at)->view;
            uint32_t elected =
                sim_rec_find_election(rec, node, view->hard_state.term, at);
            if (r->lease && elected != REC_NONE &&
                view->hard_state.term > r->view.hard_state.term) {
                explain_lease(walk, fact->record, elected);
            }
            why__depend_on(walk, 1, REC_FACT_ROLE, elected);
        }
    }
}
