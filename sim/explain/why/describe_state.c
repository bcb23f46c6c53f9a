/* Describes a message, a node's final state, and the input of a step. A
 * `record` is a step's index in the recorded run. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/checks/model/phrases.h"
#include "sim/explain/why/internal.h"
#include "sim/node.h"

/* So many warnings fit into one line, together with the state. */
#define MAX_WARNINGS 3u

/* Returns the name of the message in the Raft paper or dissertation. */
static const char *name_of(enum sim_message_kind kind)
{
    static const char *const names[SIM_MESSAGE_KIND_COUNT] = {
        [SIM_MESSAGE_OTHER] = "other",
        [SIM_MESSAGE_PRE_VOTE_REQUEST] = "PreVote",
        [SIM_MESSAGE_PRE_VOTE_RESPONSE] = "PreVote reply",
        [SIM_MESSAGE_VOTE_REQUEST] = "RequestVote",
        [SIM_MESSAGE_VOTE_RESPONSE] = "RequestVote reply",
        [SIM_MESSAGE_APPEND_REQUEST] = "AppendEntries",
        [SIM_MESSAGE_APPEND_RESPONSE] = "AppendEntries reply",
        [SIM_MESSAGE_INSTALL_REQUEST] = "InstallSnapshot",
        [SIM_MESSAGE_INSTALL_RESPONSE] = "InstallSnapshot reply",
        [SIM_MESSAGE_TIMEOUT_NOW] = "TimeoutNow",
        [SIM_MESSAGE_READ_REQUEST] = "ReadIndex",
        [SIM_MESSAGE_READ_RESPONSE] = "ReadIndex reply",
    };
    return names[kind];
}

/* The paper's reply to a snapshot does not say whether it was installed. */
static bool is_bare_answer(const struct sim_message *message)
{
    return message->kind == SIM_MESSAGE_INSTALL_RESPONSE && message->granted &&
           message->match_index == 0;
}

static const char *sending_phrase(const struct sim_message *message)
{
    switch (message->kind) {
    case SIM_MESSAGE_OTHER:
        return "sends a message to";
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
        return "requests a pre-vote from";
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
        return message->granted ? "grants a pre-vote to"
                                : "refuses a pre-vote to";
    case SIM_MESSAGE_VOTE_REQUEST:
        return "requests the vote of";
    case SIM_MESSAGE_VOTE_RESPONSE:
        return message->granted ? "sends its vote to" : "refuses its vote to";
    case SIM_MESSAGE_APPEND_REQUEST:
        return message->n_entries > 0 ? "sends entries to node"
                                      : "sends a heartbeat to";
    case SIM_MESSAGE_APPEND_RESPONSE:
        return message->granted ? "acknowledges entries to node"
                                : "rejects entries from node";
    case SIM_MESSAGE_INSTALL_REQUEST:
        return "sends a snapshot to";
    case SIM_MESSAGE_INSTALL_RESPONSE:
        if (is_bare_answer(message)) {
            return "answers the snapshot from";
        }
        return message->granted ? "acknowledges the snapshot from"
                                : "has not installed the snapshot from";
    case SIM_MESSAGE_TIMEOUT_NOW:
        return "transfers its leadership to";
    case SIM_MESSAGE_READ_REQUEST:
        return "forwards a read to";
    case SIM_MESSAGE_READ_RESPONSE:
        return message->granted ? "confirms the read forwarded by"
                                : "refuses the read forwarded by";
    case SIM_MESSAGE_KIND_COUNT:
        break;
    }
    return "sends something to";
}

static const char *const delivery_texts[] = {
    [REC_ARRIVED] = "",
    [REC_IN_FLIGHT] = "",
    [REC_NEVER_LEFT] = "; it is never sent",
    [REC_LOST_BY_CHANCE] = "; it is lost",
    [REC_LOST_BY_CUT] = "; it is lost because the link is cut",
    [REC_RECEIVER_DOWN] = "; it arrives while the node is down",
    [REC_DISCARDED] = "",
};

/* Adds, for an answer, when its request was sent and when it arrived. */
static void add_times(struct sim_text *text, const struct sim_recorder *rec,
                      const struct rec_message *sent)
{
    const struct rec_message *request = sim_rec_input(rec, sent->made);
    bool is_response = sent->message.kind == SIM_MESSAGE_VOTE_RESPONSE ||
                       sim_rec_is_follower_response(&sent->message);
    if (request == NULL || request->from != sent->to || !is_response) {
        return;
    }
    sim_text_add(text, ", in answer to a message sent at %s",
                 sim_time(request->left_us).text);
    if (sent->arrived != REC_NONE) {
        sim_text_add(text, "; it arrives at %s",
                     sim_time(sim_rec_get(rec, sent->arrived)->time_us).text);
    }
}

void why__describe_message(const struct sim_recorder *rec, uint32_t number,
                           struct sim_text *text)
{
    const struct rec_message *sent = &rec->messages[number];
    const struct sim_message *message = &sent->message;
    sim_text_add(text, "%s %u", sending_phrase(message), sent->to);
    if (message->kind != SIM_MESSAGE_OTHER) {
        sim_text_add(text, " in term %" PRIu64, message->term);
    }
    if (message->kind == SIM_MESSAGE_APPEND_REQUEST) {
        if (message->n_entries > 0) {
            sim_text_add(text, ": %" PRIu64 "..%" PRIu64,
                         message->place.index + 1,
                         message->place.index + message->n_entries);
        }
        sim_text_add(text, ", after %s, commit index %" PRIu64,
                     sim_phrase_entry(message->place).text,
                     message->commit_index);
    } else if (message->kind == SIM_MESSAGE_INSTALL_REQUEST) {
        sim_text_add(text, ", up to %s", sim_phrase_entry(message->place).text);
    } else if (sim_rec_is_acknowledgement(message) &&
               !is_bare_answer(message)) {
        sim_text_add(text, ": its log matches up to %" PRIu64,
                     message->match_index);
    }
    add_times(text, rec, sent);
    /* The run may end before the network has dropped the message. */
    sim_text_put(text, sent->outcome == REC_IN_FLIGHT &&
                               sent->left_us != SIM_NEVER &&
                               sim_rec_is_cut(rec, sent, sent->left_us)
                           ? "; no message passes there"
                           : delivery_texts[sent->outcome]);
}

/* Describes the input of a step whose effects have no text of their own. */
void why__describe_violation(const struct sim_recorder *rec, uint32_t record,
                             struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *sent = sim_rec_input(rec, record);
    if (sent != NULL) {
        if (sent->message.kind == SIM_MESSAGE_OTHER) {
            sim_text_add(text, "receives a message from %u", sent->from);
            return;
        }
        sim_text_add(text, "receives %s from %u in term %" PRIu64,
                     name_of(sent->message.kind), sent->from,
                     sent->message.term);
        return;
    }
    if (rec->machines[r->node].traits.hides_role) {
        sim_text_put(text, "takes a step");
        return;
    }
    sim_text_add(text, "is %s of term %" PRIu64, sim_role_name(r->view.role),
                 r->view.hard_state.term);
}

/* Returns the instant of the last change of term, role, log or commit index. */
static uint64_t since_us(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    uint32_t at = record;
    while (sim_rec_get(rec, at)->before != REC_NONE) {
        const struct sim_view *before =
            &sim_rec_get(rec, sim_rec_get(rec, at)->before)->view;
        if (before->role != r->view.role ||
            before->hard_state.term != r->view.hard_state.term ||
            before->last.index != r->view.last.index ||
            before->commit_index != r->view.commit_index) {
            break;
        }
        at = sim_rec_get(rec, at)->before;
    }
    return sim_rec_get(rec, at)->time_us;
}

/* Adds the latest warnings of the node's incarnation. A thread that has died is
 * often why a node stalls, and nothing else in its state shows that. */
static void add_warnings(const struct sim_recorder *rec, uint32_t record,
                         struct sim_text *text)
{
    unsigned count = 0;
    for (uint32_t at = record; at != REC_NONE && count < MAX_WARNINGS;
         at = sim_rec_get(rec, at)->before) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_CRASH) {
            break;
        }
        if (r->rare->warning != NULL) {
            sim_text_add(text, "; at %s %s", sim_time(r->time_us).text,
                         r->rare->warning);
            count++;
        }
    }
}

void why__describe_final_state(const struct sim_recorder *rec, uint32_t node,
                               struct sim_text *text)
{
    uint32_t record = sim_rec_at(rec, node, (uint32_t)rec->n_records);
    const struct rec_record *r = sim_rec_get(rec, record);
    if (r->kind == REC_CRASH) {
        sim_text_add(text, "is down");
        return;
    }
    if (rec->machines[node].traits.hides_role) {
        sim_text_put(text, "is up");
    } else {
        sim_text_add(text, "is %s of term %" PRIu64,
                     sim_role_name(r->view.role), r->view.hard_state.term);
    }
    if (rec->machines[node].traits.hides_commits) {
        add_warnings(rec, record, text);
        return;
    }
    if (r->view.role == SIM_FOLLOWER && r->view.leader != SIM_NONE) {
        sim_text_add(text, " (leader: %u)", r->view.leader);
    }
    if (r->view.last.index == 0) {
        sim_text_add(text, ", its log is empty");
    } else {
        sim_text_add(text, ", log up to %s",
                     sim_phrase_entry(r->view.last).text);
    }
    sim_text_add(text,
                 ", commit index %" PRIu64 ", applied up to %" PRIu64
                 "; unchanged since %s",
                 r->view.commit_index, sim_rec_applied(rec, node, record),
                 sim_span(since_us(rec, record)).text);
    add_warnings(rec, record, text);
}
