/* Appends to `text` what a step did to a log. A `record` is a step's index in
 * the recorded run. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/checks/model/kv.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/configuration.h"
#include "sim/explain/why/internal.h"

/* Returns whether there are voters only: no learner, witness or old voter. */
static bool is_plain(const struct sim_configuration *members)
{
    struct sim_set others =
        sim_set_union(&members->learners, &members->witnesses);
    return !sim_set_is_empty(&members->voters) && sim_set_is_empty(&others) &&
           !sim_configuration_is_joint(members);
}

static void add_payload(struct sim_text *text, const struct sim_recorder *rec,
                        sim_tip tip)
{
    struct sim_entry entry = sim_log_tree_entry(rec->tree, tip);
    char string[SIM_CONFIGURATION_TEXT_SIZE];
    switch (entry.kind) {
    case SIM_ENTRY_INTERNAL:
        sim_text_add(text, " (a no-op)");
        break;
    case SIM_ENTRY_COMMAND:
        if (entry.omitted) {
            break;
        }
        sim_command_describe(entry.data, entry.size, string);
        sim_text_add(text, " (%s)", string);
        break;
    case SIM_ENTRY_CONFIGURATION:
        if (sim_rec_members(rec, tip) != NULL) {
            sim_configuration_describe(sim_rec_members(rec, tip), string);
            sim_text_add(text, " (%s%s)",
                         is_plain(sim_rec_members(rec, tip)) ? "members " : "",
                         string);
        }
        break;
    case SIM_ENTRY_SESSION:
        sim_text_add(text, " (opens a session)");
        break;
    }
}

/* Adds "entry 7 of term 2", "entries 5..7 of term 2" or "... of terms 1..2". */
static void add_range(struct sim_text *text, const struct sim_recorder *rec,
                      sim_tip tip, uint64_t first)
{
    struct sim_position last = sim_log_tree_position(rec->tree, tip);
    uint64_t term = sim_log_tree_position(
                        rec->tree, sim_log_tree_ancestor(rec->tree, tip, first))
                        .term;
    sim_rec_add_indexes(text, first, last.index);
    if (last.term == 0) {
        return; /* The node does not show its log. */
    }
    if (term == last.term) {
        sim_text_add(text, " of term %" PRIu64, term);
    } else {
        sim_text_add(text, " of terms %" PRIu64 "..%" PRIu64, term, last.term);
    }
}

/* Describes a snapshot whose last entry the log lacked, and the entries after
 * it. The node may still store its own entries up to there, because it does not
 * show what a snapshot covers. So they are not said to be deleted. */
static void describe_install(const struct sim_recorder *rec, uint32_t record,
                             struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *sent = sim_rec_input(rec, record);
    sim_tip before = sim_rec_tip_before(rec, record);
    uint64_t common = sim_log_tree_common(rec->tree, before, r->tip);
    uint64_t next = r->rare->snapshot.index + 1;
    sim_tip entry = sim_log_tree_ancestor(rec->tree, r->tip, next);
    sim_text_add(text, "installs a snapshot up to %s",
                 sim_phrase_entry(r->rare->snapshot).text);
    if (sent != NULL && sent->message.kind == SIM_MESSAGE_INSTALL_REQUEST) {
        sim_text_add(text, " from %u", sent->from);
    }
    if (entry != SIM_NO_TIP) {
        bool is_kept = sim_rec_has_entry(
            rec, before, sim_log_tree_position(rec->tree, entry));
        sim_text_put(text, is_kept ? ", and keeps " : ", and stores ");
        add_range(text, rec, r->tip, next);
    } else if (common < sim_log_tree_position(rec->tree, before).index) {
        sim_text_put(text, ", which conflicts with its ");
        add_range(text, rec, before, common + 1);
    }
}

static bool installs_snapshot(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    struct sim_position position = r->rare->snapshot;
    return position.index > 0 && r->view.role != SIM_LEADER &&
           position.index <= sim_log_tree_position(rec->tree, r->tip).index &&
           !sim_rec_has_entry(rec, sim_rec_tip_before(rec, record), position);
}

/* Describes a command where the leader appends it, not where it is stored. */
void why__describe_log(const struct sim_recorder *rec,
                       const struct why_fact *fact, struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, fact->record);
    const struct rec_message *sent = sim_rec_input(rec, fact->record);
    sim_tip before = sim_rec_tip_before(rec, fact->record);
    uint64_t last = sim_log_tree_position(rec->tree, before).index;
    uint64_t end = sim_log_tree_position(rec->tree, r->tip).index;
    uint64_t kept = sim_log_tree_common(rec->tree, before, r->tip);
    bool leads = r->view.role == SIM_LEADER;
    bool is_installed =
        sent != NULL && sent->message.kind == SIM_MESSAGE_INSTALL_REQUEST;
    if (installs_snapshot(rec, fact->record)) {
        describe_install(rec, fact->record, text);
        return;
    }
    if (kept < last) {
        sim_text_add(text, "deletes ");
        add_range(text, rec, before, kept + 1);
        sim_text_add(text, "%s", kept < end ? ", " : "");
    }
    bool has_failed = kept < end && sim_rec_has_failed_write(rec, fact->record,
                                                             r->tip, REC_NONE);
    if (kept < end) {
        const char *stores =
            is_installed || has_failed ? "starts to write" : "stores";
        sim_text_add(text, "%s ", leads ? "appends" : stores);
        add_range(text, rec, r->tip, kept + 1);
        if (kept + 1 == end && leads) {
            add_payload(text, rec, r->tip);
        } else if (fact->entry != SIM_NO_TIP && fact->entry != r->tip &&
                   sim_log_tree_entry(rec->tree, fact->entry).kind ==
                       SIM_ENTRY_CONFIGURATION) {
            sim_text_add(text, ", including %" PRIu64,
                         sim_log_tree_position(rec->tree, fact->entry).index);
            add_payload(text, rec, fact->entry);
        }
    }
    if (sent != NULL && !leads) {
        sim_text_add(text, " %s %u",
                     kept < end || is_installed ? "from" : "on a message from",
                     sent->from);
        if (is_installed) {
            sim_text_add(text, " in a snapshot");
        }
        sim_rec_add_send_time(text, rec, fact->record, "sent");
    }
    if (has_failed) {
        sim_text_put(text, "; a write to its disk fails");
    }
}
