#include "sim/explain/blame.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/explain/internal.h"
#include "sim/model/log_tree.h"

/* A kit holds a change back while the thread that makes it is held up. So its
 * statement may have run some of the node's steps before the change shows. */
#define STEPS_DELAYED 16u

/* A save waits for the disk before it renames its file, and the node takes
 * other steps meanwhile. */
#define STEPS_OF_A_SAVE 128u

/* A node's last steps reach back so many election timeouts, unless they would
 * be too many to trace. */
#define LAST_TIMEOUTS 4u
#define MAX_LAST_STEPS 512u

/* Each traced step walks the stacks of all threads, and a leak has many. */
#define LAST_STEPS_OF_LEAK 4u

const char *sim_state_change_name(enum sim_state_change_kind kind)
{
    static const char *const names[SIM_STATE_CHANGE_KINDS] = {
        [SIM_STATE_CHANGE_TERM] = "term",
        [SIM_STATE_CHANGE_VOTE] = "vote",
        [SIM_STATE_CHANGE_ROLE] = "role",
        [SIM_STATE_CHANGE_APPEND] = "append",
        [SIM_STATE_CHANGE_TRUNCATE] = "truncate",
        [SIM_STATE_CHANGE_COMMIT] = "commit",
        [SIM_STATE_CHANGE_SNAPSHOT] = "snapshot",
        [SIM_STATE_CHANGE_APPLY] = "apply",
        [SIM_STATE_CHANGE_SEND] = "send",
        [SIM_STATE_CHANGE_RAISE] = "raise",
        [SIM_STATE_CHANGE_RESPONSE] = "answer",
    };
    return names[kind];
}

enum sim_state_change_kind sim_state_change_named(const char *name)
{
    enum sim_state_change_kind kind = 0;
    while (kind < SIM_STATE_CHANGE_KINDS &&
           strcmp(name, sim_state_change_name(kind)) != 0) {
        kind++;
    }
    return kind;
}

/* Goes back from a record by `count` of the node's steps, but only to the first
 * one that is not after `time_us`, and not beyond the start of that
 * incarnation. */
static uint64_t step_before(const struct sim_recorder *rec, uint32_t record,
                            uint32_t count, uint64_t time_us)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    for (; count > 0 && r->kind == REC_STEP && r->time_us > time_us; count--) {
        r = sim_rec_get(rec, r->before);
    }
    return r->step;
}

/* --- what a step did ------------------------------------------------------ */

/* Returns whether the step did such a thing, and sets the change's value. */
static bool made_change(const struct sim_recorder *rec, uint32_t record,
                        struct sim_state_change *change)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_view was = sim_rec_view_before(rec, record);
    sim_tip old_tip = sim_rec_tip_before(rec, record);
    switch (change->kind) {
    case SIM_STATE_CHANGE_TERM:
        change->value = sim_rec_lowest_term(rec, record);
        return change->value != was.hard_state.term;
    case SIM_STATE_CHANGE_VOTE:
        change->value = r->view.hard_state.vote;
        return change->value != SIM_NONE &&
               (change->value != was.hard_state.vote ||
                r->view.hard_state.term != was.hard_state.term);
    case SIM_STATE_CHANGE_ROLE:
        change->value = r->view.role;
        return r->view.role != was.role;
    case SIM_STATE_CHANGE_APPEND:
    case SIM_STATE_CHANGE_TRUNCATE:
        change->value = sim_log_tree_common(rec->tree, old_tip, r->tip) + 1;
        return sim_log_tree_position(
                   rec->tree,
                   change->kind == SIM_STATE_CHANGE_APPEND ? r->tip : old_tip)
                   .index >= change->value;
    case SIM_STATE_CHANGE_COMMIT:
        change->value = r->view.commit_index;
        return change->value != was.commit_index;
    case SIM_STATE_CHANGE_SNAPSHOT:
        /* The view does not have a snapshot that was refused. */
        change->value = r->rare->snapshot.index > 0 ? r->rare->snapshot.index
                                                    : r->view.snapshot.index;
        return change->value != was.snapshot.index;
    case SIM_STATE_CHANGE_APPLY:
        change->value =
            r->n_applied > 0 ? r->applied_from : r->rare->restored.index;
        return change->value > 0;
    case SIM_STATE_CHANGE_SEND:
    case SIM_STATE_CHANGE_RAISE:
    case SIM_STATE_CHANGE_RESPONSE:
    case SIM_STATE_CHANGE_KINDS:
        break;
    }
    return false;
}

static void locate_changes(const struct sim_recorder *rec, uint32_t record,
                           struct sim_blame *blame)
{
    blame->change_step = blame->until_step = sim_rec_get(rec, record)->step;
    blame->from_step = step_before(rec, record, STEPS_DELAYED, 0);
}

static void add_if_done(const struct sim_recorder *rec, uint32_t record,
                        enum sim_state_change_kind kind,
                        struct sim_blame *blame)
{
    struct sim_state_change change = {.kind = kind};
    if (made_change(rec, record, &change)) {
        blame->changes[blame->n_changes++] = change;
    }
}

/* A step can break a rule about a kind of fact by these changes, the likeliest
 * first. A rule with REC_FACT_VIOLATION is about a change that is missing,
 * unless the step has changed the term. */
static const struct {
    enum rec_fact_kind fact_kind;
    enum sim_state_change_kind kind;
} suspects[] = {
    {REC_FACT_ROLE, SIM_STATE_CHANGE_ROLE},
    {REC_FACT_ROLE, SIM_STATE_CHANGE_TERM},
    {REC_FACT_VOTE, SIM_STATE_CHANGE_VOTE},
    {REC_FACT_VOTE, SIM_STATE_CHANGE_TERM},
    {REC_FACT_LOG, SIM_STATE_CHANGE_TRUNCATE},
    {REC_FACT_LOG, SIM_STATE_CHANGE_APPEND},
    {REC_FACT_LOG, SIM_STATE_CHANGE_SNAPSHOT},
    {REC_FACT_COMMIT, SIM_STATE_CHANGE_COMMIT},
    {REC_FACT_COMMIT, SIM_STATE_CHANGE_SNAPSHOT},
    {REC_FACT_APPLY, SIM_STATE_CHANGE_APPLY},
    {REC_FACT_SNAPSHOT, SIM_STATE_CHANGE_SNAPSHOT},
    {REC_FACT_SNAPSHOT, SIM_STATE_CHANGE_APPLY},
    {REC_FACT_VIOLATION, SIM_STATE_CHANGE_TERM},
};

static struct sim_state_change send_change(const struct sim_recorder *rec,
                                           uint32_t number)
{
    uint32_t first = sim_rec_sent_from(rec, rec->messages[number].made);
    return (struct sim_state_change){SIM_STATE_CHANGE_SEND, number - first};
}

/* A kit may show a vote that is only in a reply, and in no variable. */
static void add_grant(const struct sim_recorder *rec, uint32_t record,
                      struct sim_blame *blame)
{
    uint32_t vote = sim_rec_get(rec, record)->view.hard_state.vote;
    SIM_REC_FOR_EACH_SENT (i, rec, record) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->message.kind == SIM_MESSAGE_VOTE_RESPONSE &&
            sent->message.granted && sent->to == vote) {
            blame->changes[blame->n_changes++] = send_change(rec, i);
            return;
        }
    }
}

/* Notes the vote of step `voted`, which should have stood until step `last`,
 * unless a restart or too many steps are between them. */
static void add_vote(const struct sim_recorder *rec, uint32_t voted,
                     uint32_t last, struct sim_blame *blame)
{
    uint64_t from_step = step_before(rec, last, MAX_LAST_STEPS, 0);
    if (voted != REC_NONE && from_step <= sim_rec_get(rec, voted)->step) {
        blame->voted = sim_rec_get(rec, voted)->view.hard_state;
        blame->voted_step = sim_rec_get(rec, voted)->step;
        blame->vote_from_step = from_step;
        blame->vote_until_step = sim_rec_get(rec, last)->step;
    }
}

static void add_step(const struct sim_recorder *rec, uint32_t record,
                     enum rec_fact_kind fact_kind, struct sim_blame *blame)
{
    locate_changes(rec, record, blame);
    for (size_t i = 0; i < sizeof suspects / sizeof *suspects; i++) {
        if (suspects[i].fact_kind == fact_kind) {
            add_if_done(rec, record, suspects[i].kind, blame);
            if (suspects[i].kind == SIM_STATE_CHANGE_VOTE) {
                add_grant(rec, record, blame);
            }
        }
    }
}

static void add_message(const struct sim_recorder *rec, uint32_t number,
                        struct sim_blame *blame)
{
    locate_changes(rec, rec->messages[number].made, blame);
    blame->changes[blame->n_changes++] = send_change(rec, number);
}

static void set_reply(const struct sim_recorder *rec,
                      const struct rec_message *sent, struct sim_blame *blame)
{
    blame->reply_node = sent->from;
    blame->reply_to = sent->to;
    blame->reply_step = sim_rec_get(rec, sent->made)->step;
}

/* Notes the sender of the last message that a leader has received by the step
 * in which it wins or commits, unless that node supports it, or has sent the
 * message before there was anything to answer. */
static void add_reply(const struct sim_recorder *rec, uint32_t record,
                      enum rec_fact_kind fact_kind, struct sim_blame *blame)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    uint32_t asked =
        fact_kind == REC_FACT_ROLE
            ? sim_rec_find_campaign(rec, r->node, r->view.hard_state.term,
                                    record)
            : sim_rec_find_append(rec, r->node, sim_rec_commit_tip(rec, record),
                                  record);
    const struct sim_set supporters =
        fact_kind == REC_FACT_ROLE
            ? sim_rec_votes(rec, record, NULL)
            : sim_rec_acknowledged(rec, record, r->view.commit_index);
    const struct rec_message *sent = NULL;
    for (uint32_t at = record;
         sent == NULL && sim_rec_get(rec, at)->kind == REC_STEP &&
         sim_rec_get(rec, at)->step >= blame->from_step;
         at = sim_rec_get(rec, at)->before) {
        sent = sim_rec_input(rec, at);
    }
    if (sent != NULL && sent->message.kind == SIM_MESSAGE_OTHER &&
        sent->made > asked && !sim_set_has(&supporters, sent->from)) {
        set_reply(rec, sent, blame);
    }
}

/* --- what a restart lost -------------------------------------------------- */

/* Returns the kind of a change that the node has made by `record`, and that its
 * start `after` has lost; or SIM_STATE_CHANGE_KINDS. */
static enum sim_state_change_kind lost_of(const struct sim_recorder *rec,
                                          uint32_t record,
                                          const struct rec_record *after)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_hard_state *kept = &after->view.hard_state;
    if (r->view.hard_state.term > kept->term) {
        return SIM_STATE_CHANGE_TERM;
    }
    if (r->view.hard_state.term < kept->term) {
        return SIM_STATE_CHANGE_KINDS;
    }
    return r->view.hard_state.vote != SIM_NONE && kept->vote == SIM_NONE
               ? SIM_STATE_CHANGE_VOTE
               : SIM_STATE_CHANGE_KINDS;
}

/* Returns the first step of the previous incarnation whose change the start has
 * lost, or REC_NONE. A later change may still have been on its way to the disk.
 */
static uint32_t first_lost(const struct sim_recorder *rec, uint32_t start,
                           enum sim_state_change_kind *kind)
{
    const struct rec_record *after = sim_rec_get(rec, start);
    const struct rec_record *crash = sim_rec_get(rec, after->before);
    uint64_t kept = sim_log_tree_common(rec->tree, crash->tip, after->tip);
    uint32_t first = REC_NONE;
    if (kept < sim_log_tree_position(rec->tree, crash->tip).index) {
        *kind = SIM_STATE_CHANGE_APPEND;
        first = sim_rec_find_append(
            rec, after->node,
            sim_log_tree_ancestor(rec->tree, crash->tip, kept + 1), start - 1);
    }
    for (uint32_t at = crash->before;
         at != REC_NONE && sim_rec_get(rec, at)->kind == REC_STEP;
         at = sim_rec_get(rec, at)->before) {
        struct sim_state_change change = {.kind = lost_of(rec, at, after)};
        if (at <= first && change.kind != SIM_STATE_CHANGE_KINDS &&
            made_change(rec, at, &change)) {
            *kind = change.kind;
            first = at;
        }
    }
    return first != REC_NONE && sim_rec_get(rec, first)->kind == REC_STEP
               ? first
               : REC_NONE;
}

/* Notes the reply on which another node has relied for the lost change of
 * `record`: the last message before the commit of entry `index`, or else the
 * first one to the candidate. A sync that has ended before that reply may have
 * covered the change, and the restart may be at fault. */
static void add_early_reply(const struct sim_recorder *rec, uint32_t record,
                            uint32_t start, uint64_t index,
                            struct sim_blame *blame)
{
    uint32_t vote = sim_rec_get(rec, record)->view.hard_state.vote;
    uint32_t synced = start;
    const struct rec_message *reply = NULL;
    bool relies = false;
    for (uint32_t at = record; at < start && !relies; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (r->kind == REC_STEP && r->node == blame->node) {
            synced = r->input == SIM_INPUT_WRITTEN && at < synced ? at : synced;
        } else if (index > 0 ? r->view.role == SIM_LEADER : r->node == vote) {
            reply = sent != NULL ? sent : reply;
            relies = index > 0 ? r->view.commit_index >= index
                               : sent != NULL && sent->from == blame->node;
        }
    }
    if (relies && reply != NULL && reply->from == blame->node &&
        reply->made >= record && reply->made < synced) {
        struct sim_text text =
            sim_text_in(blame->headline, sizeof blame->headline);
        sim_text_add(
            &text, "Node %u replied before %s was durable", blame->node,
            index > 0 ? sim_phrase("entry %" PRIu64, index).text : "its vote");
        set_reply(rec, reply, blame);
    }
}

static void add_loss(const struct sim_recorder *rec, uint32_t start,
                     struct sim_blame *blame)
{
    enum sim_state_change_kind kind = SIM_STATE_CHANGE_KINDS;
    uint32_t record = sim_rec_get(rec, start)->before != REC_NONE
                          ? first_lost(rec, start, &kind)
                          : REC_NONE;
    if (record == REC_NONE) {
        return;
    }
    locate_changes(rec, record, blame);
    add_if_done(rec, record, kind, blame);
    uint32_t steps = 0;
    for (uint32_t at = record + 1; at < start && steps < STEPS_OF_A_SAVE;
         at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_STEP && r->node == sim_rec_get(rec, start)->node) {
            blame->until_step = r->step;
            steps++;
        }
    }
    blame->was_lost = true;
    blame->kept_files = why__keeps_files(rec, start);
    if (!blame->kept_files) {
        uint64_t kept =
            sim_log_tree_common(rec->tree, sim_rec_get(rec, record)->tip,
                                sim_rec_get(rec, start)->tip);
        add_early_reply(rec, record, start,
                        kind == SIM_STATE_CHANGE_APPEND ? kept + 1 : 0, blame);
    }
    if (blame->kept_files && kind == SIM_STATE_CHANGE_VOTE) {
        add_vote(rec, record,
                 sim_rec_get(rec, sim_rec_get(rec, start)->before)->before,
                 blame);
    }
}

/* --- the whole ------------------------------------------------------------ */

static void name_input(const struct sim_recorder *rec, uint32_t record,
                       struct sim_blame *blame)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *input = sim_rec_input(rec, record);
    if (input != NULL) {
        blame->message = sim_message_kind_name(input->message.kind);
        blame->input = blame->message;
    } else {
        blame->input =
            sim_input_name(r->kind == REC_STEP ? r->input : SIM_INPUT_START);
    }

    /* Such a node shows a change some steps after the input that led to it. */
    if (r->kind == REC_STEP &&
        rec->machines[r->node].traits.exempt.late_outputs) {
        blame->input = NULL;
    }
}

static void blame_violation(const struct sim_recorder *rec,
                            const struct sim_why_story *story,
                            const struct sim_violation *violation,
                            struct sim_blame *blame)
{
    const struct sim_why_line *line = &story->breach;
    bool is_message = (line->aspects >> REC_FACT_MESSAGE & 1) != 0;
    struct sim_evidence evidence;
    const struct sim_rule *rule = sim_rules_show(
        rec, line->record, is_message ? line->number : REC_NONE, &evidence);
    if (rule == NULL || !why__can_cause(rule, line->step, violation)) {
        return;
    }
    blame->rule = rule->name;
    memcpy(blame->headline, evidence.headline, sizeof blame->headline);
    blame->led_there = story->breach_on_path;
    blame->node = line->node;
    blame->step = line->step;
    blame->way =
        is_message
            ? sim_message_kind_name(rec->messages[line->number].message.kind)
            : evidence.way;
    name_input(rec,
               is_message ? rec->messages[line->number].made : line->record,
               blame);
    if (is_message) {
        add_message(rec, line->number, blame);
    } else if (sim_rec_get(rec, line->record)->kind == REC_START) {
        add_loss(rec, line->record, blame);
    } else {
        const struct rec_record *r = sim_rec_get(rec, line->record);
        add_step(rec, line->record, rule->fact_kind, blame);
        if (strcmp(rule->name, "one_vote") == 0) {
            add_vote(rec,
                     sim_rec_find_vote(rec, r->node, r->view.hard_state.term,
                                       SIM_NONE, r->before),
                     line->record, blame);
        }
    }
    if (rule->counts_majority &&
        sim_rec_get(rec, line->record)->view.role == SIM_LEADER) {
        add_reply(rec, line->record, rule->fact_kind, blame);
    }
}

/* Returns the blame on a step that led to the violation, without changes. */
static struct sim_blame blame_of_step(const struct sim_recorder *rec,
                                      uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    return (struct sim_blame){
        .led_there = true, .node = r->node, .step = r->step};
}

/* Blames the step in which a node leads without the votes. No rule does if a
 * voter may have granted one that it does not show. */
static void blame_election(const struct sim_recorder *rec, uint32_t record,
                           struct sim_blame *blame)
{
    *blame = blame_of_step(rec, record);
    locate_changes(rec, record, blame);
    add_if_done(rec, record, SIM_STATE_CHANGE_ROLE, blame);
    add_reply(rec, record, REC_FACT_ROLE, blame);
}

/* Returns whether the node has sent anything between a change and the start
 * that has lost it. */
static bool may_have_promised(const struct sim_recorder *rec, uint32_t start)
{
    enum sim_state_change_kind kind = SIM_STATE_CHANGE_KINDS;
    for (uint32_t i = sim_rec_sent_from(rec, first_lost(rec, start, &kind));
         i < rec->n_messages && rec->messages[i].made < start; i++) {
        if (rec->messages[i].from == sim_rec_get(rec, start)->node) {
            return true;
        }
    }
    return false;
}

/* Blames a restart that has lost something: the one that is the violation, or
 * one that has left a commit without its majority. */
static void blame_start(const struct sim_recorder *rec,
                        const struct sim_why_story *story,
                        const struct sim_violation *violation,
                        struct sim_blame *blame)
{
    /* The last node that loses an entry need not be the one that replied. */
    for (uint32_t at = (uint32_t)rec->n_records;
         at-- > 0 && !blame->led_there &&
         violation->property == SIM_COMMITTED_ON_QUORUM;) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_START) {
            struct sim_blame found = blame_of_step(rec, at);
            add_loss(rec, at, &found);
            *blame = found.reply_node != SIM_NONE ? found : *blame;
        }
    }
    for (size_t i = story->n_lines; i-- > 0 && !blame->led_there;) {
        uint32_t record = story->lines[i].record;
        /* A line may also be about the end, after the last record. */
        if (record >= rec->n_records ||
            sim_rec_get(rec, record)->kind != REC_START) {
            continue;
        }
        const struct rec_record *r = sim_rec_get(rec, record);
        struct sim_blame found = blame_of_step(rec, record);
        add_loss(rec, record, &found);
        if (found.was_lost &&
            ((r->time_us == violation->time_us &&
              r->node == violation->nodes[0]) ||
             (violation->property == SIM_COMMITTED_ON_QUORUM &&
              may_have_promised(rec, record)))) {
            *blame = found;
        }
    }
}

static bool is_follower_step(const struct sim_recorder *rec, uint32_t record)
{
    return sim_rec_get(rec, record)->kind == REC_STEP &&
           sim_rec_get(rec, record)->view.role != SIM_LEADER &&
           sim_rec_view_before(rec, record).role != SIM_LEADER;
}

/* Blames the follower if its entry differs from a leader's entry with the same
 * index and term. */
static void blame_entry(const struct sim_recorder *rec, uint32_t second,
                        struct sim_blame *blame)
{
    struct sim_state_change change = {.kind = SIM_STATE_CHANGE_APPEND};
    if (second == REC_NONE || !made_change(rec, second, &change)) {
        return;
    }
    sim_tip twin = sim_log_tree_twin(
        rec->tree, sim_log_tree_ancestor(
                       rec->tree, sim_rec_get(rec, second)->tip, change.value));
    uint32_t first =
        twin != SIM_NO_TIP ? sim_rec_first_with(rec, twin) : REC_NONE;
    if (first < second && sim_rec_get(rec, first)->kind == REC_STEP &&
        is_follower_step(rec, first) != is_follower_step(rec, second)) {
        uint32_t record = is_follower_step(rec, first) ? first : second;
        *blame = blame_of_step(rec, record);
        locate_changes(rec, record, blame);
        add_if_done(rec, record, SIM_STATE_CHANGE_APPEND, blame);
    }
}

static void add_last_steps(const struct sim_recorder *rec,
                           struct sim_blame *blame)
{
    uint64_t span_us = 0;
    for (uint32_t node = 1; node <= rec->n; node++) {
        const struct sim_node_options *options = rec->machines[node].options;
        uint64_t own_us = options != NULL
                              ? LAST_TIMEOUTS * options->election_timeout_max_us
                              : 0;
        span_us = own_us > span_us ? own_us : span_us;
    }
    bool leaks = rec->check == SIM_CHECK_THREADS_LEAK ||
                 rec->check == SIM_CHECK_DESCRIPTORS_LEAK;
    uint32_t most = leaks ? LAST_STEPS_OF_LEAK : MAX_LAST_STEPS;
    blame->stuck_since_us = rec->time_us > span_us ? rec->time_us - span_us : 0;
    for (uint32_t node = 1; node <= rec->n; node++) {
        uint32_t latest = rec->latest[node];
        if (latest != REC_NONE && sim_rec_get(rec, latest)->kind != REC_CRASH) {
            uint64_t step =
                step_before(rec, latest, most, blame->stuck_since_us);
            blame->trace_from[node] = step > 0 ? step : 1;
        }
    }
}

void sim_why_blame(const struct sim_recorder *rec,
                   const struct sim_why_story *story,
                   const struct sim_violation *violation,
                   struct sim_blame *blame)
{
    *blame = (struct sim_blame){.rule = NULL};
    if (story->has_breach) {
        blame_violation(rec, story, violation, blame);
    }
    if (!blame->led_there && violation != NULL &&
        violation->property != SIM_PROGRESS) {
        blame_start(rec, story, violation, blame);
    }
    if (!blame->led_there && violation != NULL &&
        rec->check == SIM_CHECK_DIFFERENT_ENTRY) {
        blame_entry(rec, rec->latest[violation->nodes[0]], blame);
    }
    if (!blame->led_there && violation != NULL &&
        rec->check == SIM_CHECK_LEADER_WITHOUT_MAJORITY) {
        blame_election(rec, rec->latest[violation->nodes[0]], blame);
    }
    if (violation != NULL
            ? violation->property == SIM_PROGRESS
            : rec->check != SIM_CHECK_COUNT || !blame->led_there) {
        add_last_steps(rec, blame);
    }
}

/* --- the harm ------------------------------------------------------------- */

static void blame_change(const struct sim_recorder *rec, uint32_t record,
                         struct sim_state_change change,
                         struct sim_blame *blame)
{
    *blame = blame_of_step(rec, record);
    blame->changes[blame->n_changes++] = change;
    locate_changes(rec, record, blame);
}

static void blame_response(const struct sim_recorder *rec,
                           const struct rec_result *result,
                           struct sim_blame *blame)
{
    const struct rec_result *first = result;
    while (first > rec->results && first[-1].record == result->record) {
        first--;
    }
    blame_change(rec, result->record,
                 (struct sim_state_change){SIM_STATE_CHANGE_RESPONSE,
                                           (uint64_t)(result - first)},
                 blame);
    blame->from_step = blame->step;
    blame->client = result->client;
    blame->is_read = result->is_read;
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
            set_reply(rec, sent, blame);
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
        !made_change(rec, record, &change)) {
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
            blame_change(rec, sent->made, send_change(rec, i), blame);
            return;
        }
    }
}

void sim_why_blame_harm(const struct sim_recorder *rec,
                        const struct sim_evidence *evidence,
                        const struct sim_clients *clients,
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
    } else if (blame->node == SIM_NONE &&
               rec->check == SIM_CHECK_ACKNOWLEDGED_TO_NON_LEADER) {
        blame_acknowledgement(rec, blame);
    } else if (blame->node == SIM_NONE &&
               rec->check == SIM_CHECK_NO_VALID_ORDER) {
        const struct rec_result *result =
            why__find_wrong_response(rec, clients);
        if (result != NULL) {
            blame_response(rec, result, blame);
        }
    }
}
