/* Appends to `text` a fact of a recorded run, such as a vote or a commit. A
 * `record` is the index of a start, crash or step. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/configuration.h"
#include "sim/engine/clients/clients.h"
#include "sim/explain/trace/event.h"
#include "sim/explain/why/internal.h"
#include "sim/node.h"

/* Returns "its log up to entry 8 of term 3". */
static struct sim_phrase log_up_to(struct sim_position last)
{
    return last.index == 0
               ? sim_phrase("an empty log")
               : sim_phrase("its log up to %s", sim_phrase_entry(last).text);
}

/* Adds which item of the test caused the fault just before `record`. */
static void add_origin(struct sim_text *text, const struct sim_recorder *rec,
                       uint32_t record)
{
    for (uint32_t at = record; at > 0 && record - at < 8; at--) {
        const struct rec_record *r = sim_rec_get(rec, at - 1);
        if (r->kind == REC_EVENT &&
            r->time_us == sim_rec_get(rec, record)->time_us) {
            sim_origin_describe(text, r->rare->event->origin);
            return;
        }
    }
}

/* Returns how the node of a REC_CRASH has gone down, as a verb. */
static const char *verb_of_departure(const struct sim_recorder *rec,
                                     uint32_t record)
{
    const struct rec_record *down = sim_rec_get(rec, record);
    for (uint32_t at = record; at-- > 0;) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->time_us != down->time_us ||
            (r->kind == REC_START && r->node == down->node)) {
            break;
        }
        if (r->kind != REC_EVENT || r->rare->event->node != down->node) {
            continue;
        }
        if (r->rare->event->kind == SIM_WORLD_STOP) {
            return "is shut down";
        }
        if (r->rare->event->kind == SIM_WORLD_EXIT) {
            return "exits";
        }
    }
    return down->by_write ? "goes down after a failed write," : "crashes";
}

static void describe_crash(const struct sim_recorder *rec, uint32_t record,
                           struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    sim_text_add(text, "%s as %s of term %" PRIu64,
                 verb_of_departure(rec, record), sim_role_name(r->view.role),
                 r->view.hard_state.term);
    add_origin(text, rec, record);
    why__add_end(text, rec, record);
}

bool why__keeps_files(const struct sim_recorder *rec, uint32_t start)
{
    uint32_t node = sim_rec_get(rec, start)->node;
    for (uint32_t at = start; at-- > 0;) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_START && r->node == node) {
            break;
        }
        if (r->kind == REC_EVENT && r->rare->event->node == node &&
            (r->rare->event->kind == SIM_WORLD_FILES ||
             r->rare->event->kind == SIM_WORLD_WRITES_LOST)) {
            return false;
        }
    }
    return true;
}

static void add_lost_state(struct sim_text *text,
                           const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_record *crash = sim_rec_get(rec, r->before);
    struct sim_hard_state had = crash->view.hard_state;
    uint64_t last = crash->view.last.index;
    uint64_t kept = sim_log_tree_common(rec->tree, crash->tip, r->tip);
    bool lost_vote = had.vote != SIM_NONE &&
                     (had.term != r->disk.term || had.vote != r->disk.vote);
    bool lost_log = !sim_log_tree_contains(rec->tree, r->tip, crash->tip);
    if (!lost_vote && !lost_log && had.term == r->disk.term) {
        return;
    }
    /* Its files may have kept what the node then ignores or clears. */
    sim_text_put(text, rec->machines[r->node].traits.has_files
                           ? "; it does not recover"
                           : "; the crash lost");
    if (lost_vote) {
        sim_text_add(text, " its vote for %u in term %" PRIu64, had.vote,
                     had.term);
    } else if (had.term != r->disk.term) {
        sim_text_add(text, " term %" PRIu64, had.term);
    }
    if (lost_log) {
        sim_text_add(text, "%s ",
                     lost_vote || had.term != r->disk.term ? " and" : "");
        sim_rec_add_indexes(text, kept + 1, last);
    }
    if (rec->machines[r->node].traits.has_files &&
        why__keeps_files(rec, record)) {
        sim_text_put(text, ", although the crash lost none of its writes");
    }
}

static void describe_start(const struct sim_recorder *rec, uint32_t record,
                           struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    sim_text_add(text, "%s: term %" PRIu64,
                 r->before == REC_NONE ? "starts" : "restarts from its disk",
                 r->disk.term);
    if (r->disk.vote != SIM_NONE) {
        sim_text_add(text, ", vote for %u", r->disk.vote);
    }
    struct sim_position last = sim_log_tree_position(rec->tree, r->tip);
    sim_text_add(text, ", %s", log_up_to(last).text);
    if (r->view.snapshot.index > 0) {
        sim_text_add(text, ", a snapshot up to %" PRIu64,
                     r->view.snapshot.index);
    }
    if (r->before != REC_NONE) {
        add_lost_state(text, rec, record);
    }
}

static void add_campaign(struct sim_text *text, const struct sim_recorder *rec,
                         uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *sent = sim_rec_input(rec, record);
    sim_text_add(text, "campaigns in term %" PRIu64, r->view.hard_state.term);
    if (sent != NULL && sent->message.kind == SIM_MESSAGE_TIMEOUT_NOW) {
        sim_text_add(text,
                     " at the request of %u, which transfers its leadership",
                     sent->from);
    } else if (sent != NULL &&
               sent->message.kind == SIM_MESSAGE_PRE_VOTE_RESPONSE) {
        sim_text_add(text, " after winning the pre-vote");
    }
    sim_text_add(text, "; its log %s",
                 sim_phrase_end(sim_rec_view_before(rec, record).last).text);
}

static void add_election(struct sim_text *text, const struct sim_recorder *rec,
                         uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    struct sim_set votes = sim_rec_votes(rec, record, NULL);
    struct sim_position last = sim_rec_view_before(rec, record).last;
    sim_text_add(text, "becomes leader of term %" PRIu64,
                 r->view.hard_state.term);
    if (!rec->machines[r->node].traits.hides_log) {
        sim_text_add(text, " with %s", log_up_to(last).text);
    }
    if (rec->machines[r->node].traits.hides_vote) {
        return;
    }
    sim_text_put(text, ", elected by ");
    sim_rec_add_set(text, &votes);
    sim_text_add(text, " (");
    sim_rec_add_share(text, &votes, sim_rec_members_before(rec, record));
    sim_text_add(text, ")");
}

static void describe_role(const struct sim_recorder *rec, uint32_t record,
                          struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    struct sim_view before = sim_rec_view_before(rec, record);
    switch (r->view.role) {
    case SIM_LEADER:
        add_election(text, rec, record);
        break;
    case SIM_CANDIDATE:
        add_campaign(text, rec, record);
        break;
    case SIM_PRE_CANDIDATE:
        sim_text_add(text, "asks for pre-votes; it is in term %" PRIu64,
                     r->view.hard_state.term);
        break;
    case SIM_FOLLOWER:
        sim_text_add(text, "%s in term %" PRIu64,
                     before.role == SIM_LEADER ? "steps down to follower"
                                               : "becomes follower",
                     r->view.hard_state.term);
        break;
    }
}

/* Adds when the node last heard from a leader, which matters for leases. */
static void add_last_heard(struct sim_text *text,
                           const struct sim_recorder *rec, uint32_t record)
{
    SIM_REC_FOR_EACH_BACK (at, rec, sim_rec_get(rec, record)->before) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sim_rec_get(rec, at)->kind == REC_START) {
            sim_text_add(text,
                         "; it has heard from no leader since it started at %s",
                         sim_time(sim_rec_get(rec, at)->time_us).text);
            return;
        }
        if (sent != NULL && sim_rec_is_replication(&sent->message) &&
            sent->message.term == sim_rec_get(rec, at)->view.hard_state.term) {
            sim_text_add(text, "; it last heard from leader %u at %s",
                         sent->from,
                         sim_time(sim_rec_get(rec, at)->time_us).text);
            return;
        }
    }
}

/* Describes a step that adopts a term and only keeps an old vote. */
static void add_new_term(struct sim_text *text, const struct sim_recorder *rec,
                         uint32_t record)
{
    sim_text_add(text, "adopts term %" PRIu64,
                 sim_rec_get(rec, record)->view.hard_state.term);
    SIM_REC_FOR_EACH_SENT (i, rec, record) {
        const struct rec_message *response = &rec->messages[i];
        if (response->message.kind == SIM_MESSAGE_VOTE_RESPONSE &&
            !response->message.granted) {
            sim_text_add(text, ", refuses its vote to %u", response->to);
        }
    }
}

static void describe_vote(const struct why_walk *walk, uint32_t record,
                          struct sim_text *text)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *sent = sim_rec_input(rec, record);
    if (sim_rec_keeps_old_vote(rec, record)) {
        add_new_term(text, rec, record);
        return;
    }
    sim_text_add(text, "votes for %u in term %" PRIu64, r->view.hard_state.vote,
                 r->view.hard_state.term);
    sim_rec_add_send_time(text, rec, record, "requested");
    if (sent != NULL && sent->message.kind == SIM_MESSAGE_VOTE_REQUEST) {
        sim_text_add(
            text, "; the candidate's log %s, its own %s",
            sim_phrase_end(sent->message.place).text,
            sim_phrase_end(sim_rec_view_before(rec, record).last).text);
    }
    if (walk->has_wrong_lease) {
        add_last_heard(text, rec, record);
    }
}

static void add_acknowledgements(struct sim_text *text,
                                 const struct sim_recorder *rec,
                                 uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    sim_tip entry = sim_rec_commit_tip(rec, record);
    uint32_t appended = sim_rec_find_append(rec, r->node, entry, record);
    struct sim_set set =
        sim_rec_acknowledged(rec, record, r->view.commit_index);
    bool has_failed = appended != REC_NONE && sim_set_has(&set, r->node) &&
                      sim_rec_has_failed_write(rec, appended, entry, record);
    if (has_failed) {
        sim_set_remove(&set, r->node);
    }
    sim_text_add(text, ", acknowledged by ");
    sim_rec_add_set(text, &set);
    sim_text_add(text, " (");
    sim_rec_add_share(text, &set,
                      sim_rec_members(rec, sim_rec_quorum_tip(rec, record)));
    sim_text_add(text, ")");
    if (has_failed) {
        sim_text_put(text, "; a write to its own disk has failed since it "
                           "appended that entry");
    }
}

static void describe_commit(const struct sim_recorder *rec, uint32_t record,
                            struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    struct sim_view before = sim_rec_view_before(rec, record);
    if (r->view.commit_index < before.commit_index) {
        sim_text_add(text, "has a commit index of only %" PRIu64,
                     r->view.commit_index);
        return;
    }
    sim_text_add(text, "%s ",
                 sim_rec_leads(rec, record)
                     ? "commits up to"
                     : "learns that the log is committed up to");
    if (r->view.commit_index > r->view.last.index) {
        sim_text_add(text, "%" PRIu64, r->view.commit_index);
    } else {
        sim_text_put(
            text, sim_phrase_entry(sim_rec_last_committed(rec, record)).text);
    }
    if (sim_rec_leads(rec, record) &&
        !rec->machines[r->node].traits.hides_log) {
        add_acknowledgements(text, rec, record);
    }
}

static void describe_apply(const struct sim_recorder *rec, uint32_t record,
                           struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    sim_text_add(text, "applies ");
    sim_rec_add_indexes(text, r->applied_from,
                        r->applied_from + r->n_applied - 1);
    if (r->rare->filtered_index > 0) {
        sim_text_add(text, ", %" PRIu64 " as %s", r->rare->filtered_index,
                     r->rare->verdict == SIM_COMMAND_REPEATED
                         ? "a duplicate"
                         : "a command of a closed session");
    }
    if (r->rare->closed > 0) {
        sim_text_add(text, ", and closes session %" PRIu64, r->rare->closed);
    }
}

static void describe_snapshot(const struct sim_recorder *rec, uint32_t record,
                              struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *sent = sim_rec_input(rec, record);
    if (sent != NULL && sent->message.kind != SIM_MESSAGE_INSTALL_REQUEST &&
        sent->message.kind != SIM_MESSAGE_OTHER) {
        sent = NULL; /* The node took the snapshot itself. */
    }
    if (r->rare->snapshot.index > 0) {
        sim_text_add(text,
                     sent != NULL ? "writes the snapshot from %u"
                                  : "takes a snapshot",
                     sent != NULL ? sent->from : 0);
        sim_text_add(text, " up to %s",
                     sim_phrase_entry(r->rare->snapshot).text);
    }
    uint64_t had = sim_rec_view_before(rec, record).snapshot.index;
    if (r->input == SIM_INPUT_START && r->rare->restored.index > 0 && had > 0 &&
        r->rare->restored.index != had) {
        sim_text_add(text,
                     "restores its snapshot up to %" PRIu64
                     " as if it were the state after %s",
                     had, sim_phrase_entry(r->rare->restored).text);
    } else if (r->rare->restored.index > 0) {
        sim_text_add(text, "%srestores the state of a snapshot up to %s",
                     r->rare->snapshot.index > 0 ? ", " : "",
                     sim_phrase_entry(r->rare->restored).text);
    }
}

void why__add_wait(struct sim_text *text, const struct sim_recorder *rec,
                   uint32_t record)
{
    if (sim_rec_arrival_us(rec, record) < sim_rec_get(rec, record)->time_us) {
        sim_text_add(
            text, "; the message from %u had arrived before its link was cut",
            sim_rec_input(rec, record)->from);
    }
}

void why__describe(const struct why_walk *walk, const struct why_fact *fact,
                   struct sim_text *text)
{
    const struct sim_recorder *rec = walk->rec;
    char room[SIM_OPERATION_TEXT_SIZE];
    switch (fact->kind) {
    case REC_FACT_START:
        describe_start(rec, fact->record, text);
        break;
    case REC_FACT_CRASH:
        describe_crash(rec, fact->record, text);
        break;
    case REC_FACT_ROLE:
        describe_role(rec, fact->record, text);
        break;
    case REC_FACT_VOTE:
        describe_vote(walk, fact->record, text);
        break;
    case REC_FACT_LOG:
        why__describe_log(rec, fact, text);
        break;
    case REC_FACT_COMMIT:
        describe_commit(rec, fact->record, text);
        break;
    case REC_FACT_APPLY:
        describe_apply(rec, fact->record, text);
        break;
    case REC_FACT_SNAPSHOT:
        describe_snapshot(rec, fact->record, text);
        break;
    case REC_FACT_READ:
        why__describe_read(rec, fact->record, text);
        break;
    case REC_FACT_READ_READY:
        why__describe_read_ready(rec, fact->record, text);
        break;
    case REC_FACT_RESULT:
        why__describe_result(walk, fact, text);
        break;
    case REC_FACT_VIOLATION:
        why__describe_violation(rec, fact->record, text);
        break;
    case REC_FACT_MESSAGE:
        why__describe_message(rec, fact->number, text);
        break;
    case REC_FACT_OPERATION:
        sim_text_add(text, "%s",
                     sim_clients_describe(walk->clients, fact->number, room));
        break;
    case REC_FACT_EVENT:
        why__describe_event(rec, fact->record, text);
        break;
    case REC_FACT_STATE:
        why__describe_final_state(rec, fact->number, text);
        break;
    case REC_FACT_KIND_COUNT:
        break;
    }
}
