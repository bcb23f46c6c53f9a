/* Explains wrong answers of a node's own key-value service, and names the rule
 * of Raft that they break. It runs only after the linearizability check has
 * failed. A step is given by its record's index. */
#include <inttypes.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/linearizability/linearizability.h"
#include "sim/checks/model/kv.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/clients/misread.h"
#include "sim/explain/why/internal.h"
#include "sim/node.h"

static const struct sim_history_operation *
operation_of(const struct why_walk *walk, uint32_t number)
{
    return sim_history_get(sim_clients_history(walk->clients), number);
}

static bool is_read(const struct sim_history_operation *operation)
{
    return operation->request.kind == SIM_HISTORY_READ;
}

static uint64_t value_of(const struct sim_history_operation *operation)
{
    return is_read(operation) ? operation->result.value
                              : operation->request.value;
}

/* Returns the step in which the service answered, or REC_NONE. */
static uint32_t find_answer_step(const struct sim_recorder *rec,
                                 const struct sim_history_operation *operation)
{
    for (size_t i = rec->n_results; i > 0; i--) {
        const struct rec_result *result = &rec->results[i - 1];
        const struct rec_record *r = sim_rec_get(rec, result->record);
        if (r->time_us < operation->invoked_us) {
            break;
        }
        if (r->time_us <= operation->returned_us &&
            r->node == operation->result.node &&
            result->client == operation->client &&
            result->is_read == is_read(operation)) {
            return result->record;
        }
    }
    return REC_NONE;
}

/* Returns the entry that writes the operation's value, or SIM_NO_TIP. */
static sim_tip find_entry(const struct why_walk *walk,
                          const struct sim_history_operation *operation)
{
    const struct sim_log_tree *tree = walk->rec->tree;
    uint32_t size;
    const uint8_t *value =
        sim_clients_value(walk->clients, value_of(operation), &size);
    for (sim_tip tip = 1; size > 0 && tip < sim_log_tree_count(tree); tip++) {
        struct sim_entry entry = sim_log_tree_entry(tree, tip);
        struct sim_command command;
        if (sim_command_decode(entry.data, entry.size, &command) &&
            command.value_size == size &&
            memcmp(command.value, value, size) == 0) {
            return tip;
        }
    }
    return SIM_NO_TIP;
}

/* Returns the first step in which a node commits the entry, or REC_NONE. */
static uint32_t find_commit(const struct sim_recorder *rec, sim_tip entry)
{
    uint64_t index = sim_log_tree_position(rec->tree, entry).index;
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_STEP && r->view.commit_index >= index &&
            sim_log_tree_contains(rec->tree, r->tip, entry)) {
            return at;
        }
    }
    return REC_NONE;
}

/* Returns the step in which another node has won the latest term, if that is
 * later than the term of `record`; else REC_NONE. */
static uint32_t find_successor(const struct sim_recorder *rec, uint32_t record)
{
    uint64_t term = sim_rec_get(rec, record)->view.hard_state.term;
    uint32_t found = REC_NONE;
    for (uint32_t at = 0; at < record; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_STEP && r->view.role == SIM_LEADER &&
            r->view.hard_state.term > term) {
            term = r->view.hard_state.term;
            found = at;
        }
    }
    return found;
}

/* Returns whether the operation read a value whose only write was refused. */
static bool reads_refused(const struct why_walk *walk,
                          const struct sim_history_operation *read)
{
    enum sim_misread_kind kind = sim_misread_of(walk->clients, read).kind;
    return kind == SIM_MISREAD_REFUSED || kind == SIM_MISREAD_DIRTY;
}

void why__depend_on_result(struct why_walk *walk, uint32_t number, uint32_t gap)
{
    const struct sim_recorder *rec = walk->rec;
    const struct sim_history_operation *operation = operation_of(walk, number);
    uint32_t record = find_answer_step(rec, operation);
    sim_tip entry = find_entry(walk, operation);
    if (record == REC_NONE) {
        return;
    }
    why__depend_on_number(walk, 0, REC_FACT_RESULT, record, number);
    why__depend_on(walk, gap + 1, REC_FACT_ROLE, find_successor(rec, record));
    uint32_t first =
        entry == SIM_NO_TIP ? REC_NONE : sim_rec_first_with(rec, entry);
    if (first != REC_NONE) {
        why__depend_on_entry(walk, gap + 1, sim_rec_get(rec, first)->node,
                             entry, first);
    }
}

/* --- text ----------------------------------------------------------------- */

static void add_commit_status(const struct why_walk *walk,
                              const struct why_fact *fact,
                              struct sim_text *text)
{
    const struct sim_recorder *rec = walk->rec;
    const struct sim_history_operation *operation =
        operation_of(walk, fact->number);
    sim_tip entry = find_entry(walk, operation);
    if (entry == SIM_NO_TIP) {
        return;
    }
    uint32_t committed = find_commit(rec, entry);
    const char *outcome = "is committed";
    if (committed > fact->record) {
        outcome = committed == REC_NONE ? "is never committed"
                                        : "is not committed yet";
    }
    sim_text_add(
        text, "; v%" PRIu64 " is %s, which %s", value_of(operation),
        sim_phrase_position(sim_log_tree_position(rec->tree, entry)).text,
        outcome);
    if (reads_refused(walk, operation)) {
        sim_text_put(text, ", although its write was refused");
    }
}

void why__describe_result(const struct why_walk *walk,
                          const struct why_fact *fact, struct sim_text *text)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, fact->record);
    const struct sim_history_operation *operation =
        operation_of(walk, fact->number);
    uint32_t successor = find_successor(rec, fact->record);
    const char *call = is_read(operation)           ? "read"
                       : operation->request.appends ? "append"
                       : value_of(operation) == 0   ? "delete"
                                                    : "write";
    struct sim_clients_words words = sim_clients_words(walk->clients);
    struct sim_phrase list;
    sim_text_add(text, "answers the %s of client %u with ", call,
                 operation->client);
    if (!is_read(operation) || value_of(operation) == 0) {
        sim_text_put(text, is_read(operation) ? "no value" : "OK");
    } else if (sim_clients_is_list(walk->clients, operation->request.key)) {
        sim_text_put(text, words.base.value(&words.base, value_of(operation),
                                            list.text, sizeof list));
    } else {
        sim_text_add(text, "v%" PRIu64, value_of(operation));
    }
    if (rec->machines[r->node].traits.hides_commits) {
        sim_text_put(text, reads_refused(walk, operation)
                               ? ", although its write was refused"
                               : "");
        return;
    }
    sim_text_add(text, ", as %s in term %" PRIu64 " (committed %" PRIu64 ")",
                 sim_role_name(r->view.role), r->view.hard_state.term,
                 r->view.commit_index);
    if (successor != REC_NONE) {
        const struct rec_record *elected = sim_rec_get(rec, successor);
        sim_text_add(text, ", though %u has won term %" PRIu64,
                     (uint32_t)elected->node, elected->view.hard_state.term);
    }
    add_commit_status(walk, fact, text);
}

/* --- the texts of the rules, and hints that are appended to them ---------- */

#define WRITES_PERSIST                                                         \
    "A write that is answered with OK has to last, and every later read has "  \
    "to see it or a newer value (dissertation, 6.3 and 6.4)."
#define REQUEST_HINT " If no read has ever returned a value, check its request."
#define APPLIES_ONCE "A call takes effect at most once (dissertation, 6.3)."
#define DELETES_PERSIST                                                        \
    "A delete that is answered with OK has to last, and every later read has " \
    "to see it (dissertation, 6.4)."
#define STALE_HINT_START " If reads may be stale on purpose, "
#define STALE_HINT                                                             \
    STALE_HINT_START                                                           \
    "give raftsim only the write, or set `stale_reads` in a JSON file."
#define LEADER_CONFIRMS                                                        \
    "A leader answers a read only after a majority has confirmed that it "     \
    "still leads (dissertation, 6.4)." STALE_HINT
#define LEASE_ENDS_FIRST                                                       \
    "A lease has to end before another node can be elected (dissertation, "    \
    "6.4.1). It counts from when the heartbeats were sent, and voters have "   \
    "to wait it out, also after a restart. No lease survives a scenario in "   \
    "which clocks drift apart."
#define LEASE_HINT                                                             \
    " Tests make clocks drift and jump, which no lease survives. If it reads " \
    "by lease, set `leases` in your file, or assume `steady_clocks`, and "     \
    "test anew."

/* Returns whether a client got the value, and it was still not committed when
 * the operation `last` began. A node may show a commit a little late. */
static bool is_premature(const struct why_walk *walk,
                         const struct sim_history_operation *operation,
                         const struct sim_history_operation *last)
{
    const struct sim_recorder *rec = walk->rec;
    sim_tip entry = find_entry(walk, operation);
    if (entry == SIM_NO_TIP || !operation->result.by_service) {
        return false;
    }
    uint32_t committed = find_commit(rec, entry);
    return committed == REC_NONE ||
           (committed > find_answer_step(rec, operation) &&
            sim_rec_get(rec, committed)->time_us > last->invoked_us);
}

/* Returns whether a fault hit a node's files from `first` to `last`. That
 * explains a missing value better than a lease does. */
static bool has_harmed_files(const struct sim_recorder *rec,
                             const struct sim_history_operation *first,
                             const struct sim_history_operation *last)
{
    uint32_t end = sim_rec_count_before(rec, last->returned_us);
    for (uint32_t at = sim_rec_count_before(rec, first->invoked_us); at < end;
         at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_EVENT && r->rare->event->kind == SIM_WORLD_FILES) {
            return true;
        }
    }
    return false;
}

const char *why__rule_of_service(const struct why_walk *walk,
                                 const struct sim_linearizability *found)
{
    const struct sim_history_operation *last =
        operation_of(walk, found->window[found->n_window - 1]);
    const char *rule = NULL;
    bool is_guilty = found->smallest && is_read(last);
    if (walk->rec->n_results == 0) {
        return NULL;
    }
    enum sim_misread_kind misread = sim_misread_of(walk->clients, last).kind;
    if (misread == SIM_MISREAD_TWICE) {
        return APPLIES_ONCE;
    }
    for (size_t i = 0; i < found->n_window; i++) {
        const struct sim_history_operation *operation =
            operation_of(walk, found->window[i]);
        if (reads_refused(walk, operation)) {
            return "A write that is refused must never take effect. If the "
                   "server cannot know that, its answer has to count as "
                   "unknown.";
        }
        if (!is_premature(walk, operation, last)) {
            continue;
        }
        if (!is_read(operation)) {
            return "A server answers a write with OK only after its entry is "
                   "committed (paper, 5.3). Until then, another leader may "
                   "replace the entry.";
        }
        rule = "A read returns only what is committed (paper, 5.3). Until "
               "then, another leader may replace the entry.";
    }
    uint32_t record = find_answer_step(walk->rec, last);
    if (rule != NULL || record == REC_NONE || !is_guilty) {
        return rule;
    }
    if (misread == SIM_MISREAD_CAME_BACK) {
        return DELETES_PERSIST;
    }
    if (walk->rec->machines[last->result.node].traits.exempt.stale_reads) {
        return "A read that may be stale still returns only what was written. "
               "A write that is answered with OK has to last, so a cluster "
               "that works has to return it in the end, or a newer value.";
    }
    bool is_steady = sim_rec_assumes(walk->rec, last->result.node,
                                     SIM_ASSUMES_STEADY_CLOCKS);
    if (walk->rec->machines[last->result.node].traits.hides_commits) {
        bool is_harmed = has_harmed_files(
            walk->rec, operation_of(walk, found->window[0]), last);
        if (is_harmed) {
            return WRITES_PERSIST REQUEST_HINT;
        }
        return is_steady ? WRITES_PERSIST REQUEST_HINT STALE_HINT_START
                   "set `stale_reads`."
                         : WRITES_PERSIST REQUEST_HINT STALE_HINT_START
                   "set `stale_reads`." LEASE_HINT;
    }

    /* No majority can confirm a leader that was replaced before the read began.
     * Any other node may have done all that a read needs, on a wrong state. */
    uint32_t successor = find_successor(walk->rec, record);
    if (sim_rec_get(walk->rec, record)->view.role == SIM_LEADER &&
        successor != REC_NONE &&
        sim_rec_get(walk->rec, successor)->time_us <= last->invoked_us) {
        return is_steady ? LEASE_ENDS_FIRST : LEADER_CONFIRMS LEASE_HINT;
    }
    return WRITES_PERSIST STALE_HINT;
}
