/* Blames a step by the values of the failed check, where no rule does. */
#include "sim/configuration.h"
#include "sim/explain/why/blame_internal.h"

static void blame_change(const struct sim_recorder *rec, uint32_t record,
                         struct sim_state_change change,
                         struct sim_blame *blame)
{
    *blame = blame__of_step(rec, record);
    blame->changes[blame->n_changes++] = change;
    blame__locate_changes(rec, record, blame);
}

/* Notes the last message that may have brought a wrong snapshot. */
static void add_sender(const struct sim_recorder *rec,
                       const struct sim_evidence *evidence,
                       struct sim_blame *blame)
{
    SIM_REC_FOR_EACH_BACK (
        at, rec, evidence->count > 2 ? rec->failed_record : REC_NONE) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent != NULL &&
            sim_set_has(&evidence->items[2].nodes, sent->from) &&
            sim_rec_leads(rec, sent->made) &&
            (sent->message.kind == SIM_MESSAGE_OTHER ||
             sent->message.kind == SIM_MESSAGE_INSTALL_REQUEST)) {
            blame__set_reply(rec, sent, blame);
            return;
        }
    }
}

/* Blames a leader whose commit has too few acknowledgements. The rule about
 * that cannot be checked if commits show late, or if they change the members.
 */
static void blame_commit(const struct sim_recorder *rec, uint32_t record,
                         struct sim_blame *blame)
{
    struct sim_state_change change = {.kind = SIM_STATE_CHANGE_COMMIT};
    if (record == REC_NONE || !sim_rec_leads(rec, record) ||
        !blame__made_change(rec, record, &change)) {
        return;
    }

    const struct sim_configuration *members =
        sim_rec_members_before(rec, record);
    const struct sim_set acknowledged =
        sim_rec_acknowledged(rec, record, change.value);
    if (members != NULL && !rec->has_opaque_messages &&
        !sim_set_has_majority(&acknowledged, &members->voters)) {
        blame_change(rec, record, change, blame);
    }
}

/* Blames the step if it has raised the commit index. */
static void blame_commit_index(const struct sim_recorder *rec, uint32_t record,
                               struct sim_blame *blame)
{
    struct sim_state_change change = {.kind = SIM_STATE_CHANGE_COMMIT};
    if (record != REC_NONE && sim_rec_get(rec, record)->kind == REC_STEP &&
        blame__made_change(rec, record, &change)) {
        blame_change(rec, record, change, blame);
    }
}

/* Blames the acknowledgement that has just left for a node that did not lead in
 * its term. */
static void blame_acknowledgement(const struct sim_recorder *rec,
                                  struct sim_blame *blame)
{
    for (uint32_t i = (uint32_t)rec->n_messages; i-- > 0;) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->left_step == rec->step && sent->message.granted &&
            sent->message.kind == SIM_MESSAGE_APPEND_RESPONSE &&
            sim_rec_find_election(rec, sent->to, sent->message.term,
                                  sent->made) == REC_NONE) {
            blame_change(rec, sent->made, blame__send_change(rec, i), blame);
            return;
        }
    }
}

void sim_why_blame_harm(const struct sim_recorder *rec,
                        const struct sim_evidence *evidence,
                        struct sim_blame *blame)
{
    if (rec->check == SIM_CHECK_SNAPSHOT_HAS_WRONG_TERM) {
        blame_change(
            rec, rec->failed_record,
            (struct sim_state_change){SIM_STATE_CHANGE_SNAPSHOT,
                                      evidence->items[0].position.index},
            blame);
        add_sender(rec, evidence, blame);
    } else if (!blame->led_there && rec->failed_record != REC_NONE &&
               (rec->check == SIM_CHECK_APPLIED_OUT_OF_ORDER ||
                rec->check == SIM_CHECK_RESTORED_OUT_OF_RANGE)) {
        /* Both checks show the wrong index, and then the last right one. */
        uint64_t index = evidence->items[0].position.index;
        blame_change(rec, rec->failed_record,
                     (struct sim_state_change){SIM_STATE_CHANGE_APPLY, index},
                     blame);
        blame->applied_early = index > evidence->items[1].position.index;
    } else if (blame->node == SIM_NONE &&
               rec->check == SIM_CHECK_COMMITTED_BY_MINORITY) {
        blame_commit(rec, rec->failed_record, blame);
    } else if (!blame->led_there &&
               rec->check == SIM_CHECK_COMMIT_INDEX_BEYOND_LOG) {
        blame_commit_index(rec, rec->failed_record, blame);
    } else if (blame->node == SIM_NONE &&
               rec->check == SIM_CHECK_ACKNOWLEDGED_TO_NON_LEADER) {
        blame_acknowledgement(rec, blame);
    }
}
