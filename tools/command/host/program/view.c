/* Decides which of the Raft state that a node reports counts for the checks.
 *
 * A Raft changes its term, vote, role, log and snapshot one after the other,
 * and a step can end between any two of them, because the thread waits for the
 * disk or is held up. The state in between may be one that no Raft could rest
 * in, such as that of a leader in a term that it has not won.
 *
 * The principle is that a half-made change counts when the node has let the
 * world depend on it, or when a restart recovers it. So the state at a start,
 * and that of a node at rest, count as they are. While a thread is unfinished
 * (in mid-change), a part of the state counts at once if it could be the result
 * of a whole change. Any other part waits, and raftsim keeps what it had, until
 * the node is at rest or has acted on that part. */
#include <assert.h>
#include <stdlib.h>

#include "sim/configuration.h"
#include "tools/command/host/program/internal.h"

/* What an output says about its step, apart from the log. */
struct report {
    struct node_state state; /* Values of the Raft's variables. */
    uint64_t commit;         /* Commit index; UINT64_MAX if not shown. */
    bool is_unfinished;      /* Whether a thread is said to be in a change. */
    bool is_syncing;         /* Whether the node waits for its disk. */
    bool may_wait_in_change; /* `is_syncing`, if it lacks "unfinished". */
    struct sim_set sent_to;  /* Receivers of unparsable messages. */

    /* The rest is from the messages that it sent, if raftsim can parse them. */
    uint32_t sent_vote;  /* Vote that they give in its term, or SIM_NONE. */
    uint64_t sent_index; /* Last index that they depend on. */
    bool sent_as_leader; /* Whether one is from the leader of its term. */
};

/* --- reading an output ---------------------------------------------------- */

/* Returns the vote that a campaign or a leadership implies. A node that is no
 * voter may campaign without one (dissertation, 4.2.2), and keeps `otherwise`.
 */
static uint32_t own_vote(const struct program_node *node, uint32_t otherwise)
{
    return program__is_voter(node) ? node->options.id : otherwise;
}

static void note_sent_messages(const struct program_output *output,
                               struct report *report)
{
    struct sim_json *json = output->json;
    const struct sim_node_options *options = &output->node->options;
    FIELDS_FOR_EACH (item, json, output->top, "sent_to") {
        uint32_t to = program__read_id(output, item);
        if (to != SIM_NONE && to <= options->n_nodes) {
            sim_set_add(&report->sent_to, to);
        }
    }
    FIELDS_FOR_EACH (item, json, output->top, "send") {
        struct sim_message message;
        program__read_message(json, item, &message);
        bool is_of_term = message.term == report->state.term;
        if (message.kind == SIM_MESSAGE_VOTE_REQUEST && is_of_term) {
            report->sent_vote = own_vote(output->node, report->sent_vote);
            report->sent_index = UINT64_MAX;
        } else if (message.kind == SIM_MESSAGE_APPEND_REQUEST ||
                   message.kind == SIM_MESSAGE_INSTALL_REQUEST) {
            report->sent_as_leader = report->sent_as_leader || is_of_term;
        } else if (message.kind == SIM_MESSAGE_VOTE_RESPONSE) {
            if (is_of_term && message.granted) {
                report->sent_vote = (uint32_t)fields_number(json, item, "to");
            }
        } else if (message.granted &&
                   message.match_index > report->sent_index) {
            report->sent_index = message.match_index;
        }
    }
}

/* Returns the role of a node that does not lead. It is a candidate from its own
 * vote in a new term, until it hears the leader of that term. */
static enum sim_role role_by_vote(const struct program_output *output,
                                  struct node_state state)
{
    const struct program_node *node = output->node;
    const struct sim_input *input = output->input;
    struct sim_message got = {.kind = SIM_MESSAGE_OTHER};
    if (state.vote != node->options.id || input->kind == SIM_INPUT_START) {
        return SIM_FOLLOWER;
    }
    if (state.term != node->hard_state.term ||
        state.vote != node->hard_state.vote) {
        return SIM_CANDIDATE;
    }
    if (node->role == SIM_CANDIDATE && input->kind == SIM_INPUT_MESSAGE) {
        program__classify(input->message.bytes, input->message.size, &got);
    }
    bool yields =
        got.term == state.term && (got.kind == SIM_MESSAGE_APPEND_REQUEST ||
                                   got.kind == SIM_MESSAGE_INSTALL_REQUEST);
    return node->role == SIM_CANDIDATE && !yields ? SIM_CANDIDATE
                                                  : SIM_FOLLOWER;
}

static enum sim_role read_role(const struct program_output *output,
                               struct node_state state)
{
    const char *roles[] = {
        sim_role_name(SIM_FOLLOWER), sim_role_name(SIM_PRE_CANDIDATE),
        sim_role_name(SIM_CANDIDATE), sim_role_name(SIM_LEADER)};
    struct sim_json *json = output->json;
    const struct sim_json_value *role = fields_get(json, output->top, "role");
    if (role != NULL) {
        return (enum sim_role)fields_choice(json, role, roles, 4);
    }
    if (fields_get(json, output->top, "leads") != NULL) {
        return fields_boolean(json, output->top, "leads")
                   ? SIM_LEADER
                   : role_by_vote(output, state);
    }
    if ((output->node->base.type->shows & SIM_SHOWS_ROLE) != 0) {
        sim_json_refuse(json, output->top, "\"role\" is missing");
    }
    return SIM_FOLLOWER;
}

static struct report read_report(const struct program_output *output)
{
    const struct program_node *node = output->node;
    struct sim_json *json = output->json;
    struct report report = {.state.term =
                                fields_number(json, output->top, "term")};
    if (report.state.term == node->hard_state.term &&
        node->program->traits.hides_vote) {
        report.sent_vote = node->hard_state.vote;
    }
    note_sent_messages(output, &report);
    if (node->program->traits.hides_vote) {
        report.state.vote = report.sent_vote;
    } else if (sim_json_member(json, output->top, "vote") == NULL) {
        sim_json_refuse(json, output->top, "\"vote\" is missing");
    } else {
        report.state.vote =
            program__read_id(output, fields_get(json, output->top, "vote"));
    }
    report.state.role = read_role(output, report.state);
    report.commit = node->program->shows_variables
                        ? fields_number(json, output->top, "commit")
                        : UINT64_MAX;
    if (output->input->kind != SIM_INPUT_START) {
        report.is_unfinished = fields_is_true(json, output->top, "unfinished");
        report.is_syncing = node->last_sync > node->last_synced ||
                            node->n_tickets > node->n_tickets_done;
        report.may_wait_in_change =
            report.is_syncing && !node->program->shows_variables;
    }
    return report;
}

/* --- role, term and vote -------------------------------------------------- */

/* Returns whether a vote that comes with a new term is the result of a whole
 * change, or else as harmless as a vote that is left over at rest. `open_term`
 * is the first term in which the node may have voted unseen. */
static bool is_whole_vote(const struct program_node *node,
                          struct node_state now, uint64_t open_term)
{
    struct sim_hard_state vote = {now.term, now.vote};
    enum sim_role role =
        now.vote == node->options.id ? SIM_CANDIDATE : SIM_FOLLOWER;
    return now.role == role &&
           node->logs.is_for_candidate(&node->logs, vote, open_term);
}

/* A higher term always counts. Notes whether the role and the vote that come
 * with it may be left over from an older term. */
static void note_leftovers(struct program_node *node,
                           const struct report *report)
{
    struct program_view *view = &node->view;
    const struct node_state last = view->last;
    const struct node_state now = report->state;
    if (now.term > last.term) {
        /* Between two outputs, threads may also have won or voted. */
        uint64_t open_term =
            last.term + (last.term == 0 || last.vote != SIM_NONE);
        bool may_have_voted = report->is_unfinished && open_term < now.term;
        view->has_old_role = report->is_unfinished || last.role == SIM_LEADER;
        view->has_same_vote = now.vote == last.vote;
        view->has_old_vote = (view->has_same_vote || may_have_voted) &&
                             !is_whole_vote(node, now, open_term);
        view->last_old_sync = node->last_sync;
        view->last_old_ticket = node->n_tickets;
        view->has_sent_vote = false;
    } else {
        view->has_old_role = view->has_old_role && now.role == last.role;
        view->has_same_vote = view->has_same_vote && now.vote == last.vote;
        /* If one vote replaces another, either may be that of this term. */
        view->has_old_vote = view->has_old_vote && now.vote != SIM_NONE &&
                             (now.vote == last.vote ||
                              (report->is_unfinished && last.vote != SIM_NONE));
    }
    bool waits_for_term = report->may_wait_in_change &&
                          (view->last_old_sync > node->last_synced ||
                           view->last_old_ticket > node->n_tickets_done);
    if (!report->is_unfinished && !waits_for_term) {
        view->has_old_role = view->has_old_vote = false;
    }
    view->has_old_role = view->has_old_role && !report->sent_as_leader;
}

/* Returns the reported role, or follower if that may be from an older term. */
static enum sim_role role_that_counts(const struct program_node *node,
                                      const struct report *report)
{
    const struct node_state now = report->state;
    /* Alone, a node campaigns and wins in one change. A candidate harms nobody,
     * so it only has to name itself. */
    bool counts = !node->view.has_old_role || node->options.n_nodes == 1 ||
                  (now.role == SIM_CANDIDATE && now.vote == node->options.id) ||
                  (now.role != SIM_LEADER && !report->is_unfinished);
    return counts ? now.role : SIM_FOLLOWER;
}

/* Returns the vote that counts while an unfinished node shows a vote other than
 * the one that it has `given` in this term. */
static uint32_t unfinished_vote(const struct program_view *view,
                                const struct report *report, uint32_t given)
{
    const uint32_t vote = report->state.vote;
    /* A second vote may be that of the next term, which is set first. It counts
     * if it outlasts a step in which the node wrote to that candidate, and any
     * wait for the disk. */
    if (given != SIM_NONE || view->has_sent_vote) {
        bool has_lasted = given != SIM_NONE && !report->is_syncing &&
                          view->has_sent_last_vote && vote == view->last.vote;
        return has_lasted ? vote : given;
    }
    return view->has_old_vote ? SIM_NONE : vote;
}

/* Returns the vote that the checker sees, which omits half-made changes. */
static uint32_t vote_that_counts(const struct program_node *node,
                                 const struct report *report,
                                 enum sim_role role)
{
    const struct program_view *view = &node->view;
    const uint32_t self = node->options.id;
    const uint32_t vote = report->state.vote;
    const uint32_t given = report->state.term == node->hard_state.term
                               ? node->hard_state.vote
                               : SIM_NONE;
    /* A Raft need not note its own vote. Its variable then has none, or still
     * names the node that it voted for in an older term. */
    if (view->has_same_vote && vote != SIM_NONE && vote != self) {
        if (role == SIM_LEADER || report->sent_vote == self || given == self) {
            return self;
        }
        if (role == SIM_CANDIDATE && vote != report->sent_vote) {
            return given;
        }
    }
    /* A leader has acted on its own vote. */
    if (role == SIM_LEADER && vote == self) {
        return self;
    }
    /* It may also clear the variable once it knows the leader. */
    if ((vote == SIM_NONE &&
         (node->program->shows_variables || report->is_unfinished)) ||
        (role == SIM_LEADER && report->is_unfinished)) {
        return given == SIM_NONE && role == SIM_LEADER ? own_vote(node, given)
                                                       : given;
    }
    if (vote == report->sent_vote || vote == given) {
        return vote;
    }
    if (!report->is_unfinished) {
        return view->has_old_vote && role == SIM_FOLLOWER ? given : vote;
    }
    return unfinished_vote(view, report, given);
}

/* If the node has written to the candidate of a vote in `state` that the
 * checker has not been `shown`, records that vote and returns true. */
static bool note_if_sent(struct program_node *node, const struct report *report,
                         struct node_state state, struct sim_hard_state shown)
{
    struct program_view *view = &node->view;
    if (state.vote == SIM_NONE || state.vote > node->options.n_nodes ||
        !sim_set_has(&report->sent_to, state.vote) ||
        (state.term == shown.term && state.vote == shown.vote)) {
        return false;
    }
    view->has_sent_vote =
        view->has_sent_vote || state.term == report->state.term;
    assert(view->unshown.count < 2); /* One for each end of the step. */
    view->unshown.items[view->unshown.count++] =
        (struct sim_hard_state){state.term, state.vote};
    return true;
}

static void take_role_term_vote(struct program_node *node,
                                const struct report *report)
{
    struct program_view *view = &node->view;
    const struct sim_hard_state before = node->hard_state;
    view->unshown.count = 0;
    note_leftovers(node, report);
    enum sim_role role = role_that_counts(node, report);
    struct sim_hard_state state = {report->state.term,
                                   vote_that_counts(node, report, role)};
    if (node->program->traits.hides_vote && role == SIM_LEADER) {
        state.vote = own_vote(node, state.vote);
    }
    if (view->was_unfinished) {
        note_if_sent(node, report, view->last, before);
    }
    view->has_sent_last_vote =
        report->is_unfinished &&
        (note_if_sent(node, report, report->state, state) ||
         (view->has_sent_last_vote && view->last.term == report->state.term &&
          view->last.vote == report->state.vote));
    /* A vote that counts was shown, was given before, or is the node's own. */
    assert(state.vote == report->state.vote || state.vote == before.vote ||
           state.vote == node->options.id || state.vote == SIM_NONE);
    assert(role == report->state.role || view->has_old_role);
    view->last = report->state;
    view->was_unfinished = report->is_unfinished;
    node->role = role;
    if (state.term != before.term || state.vote != before.vote) {
        sim_answers_hard_state(&node->answers, state.term, state.vote);
        node->hard_state = state;
    }
}

/* --- the log and the commit index ----------------------------------------- */

/* Returns whether some node has the log that the change would give. */
static bool is_known_log(const struct program_node *node,
                         const struct program_change *change)
{
    const uint64_t from = change->from;
    const size_t count = change->n_entries;
    assert(from > 0);
    assert(count > 0);
    struct sim_entry *known = node->logs.read(
        &node->logs, (struct sim_position){change->entries[count - 1].term,
                                           from + count - 1});
    bool is_same = known != NULL;
    for (size_t i = 0; is_same && i < count; i++) {
        is_same = program__are_same_entries(&known[from - 1 + i],
                                            &change->entries[i]);
    }
    if (is_same && from > 1) {
        is_same = known[from - 2].term == program__term_before(&node->log);
    }
    free(known);
    return is_same;
}

static bool may_be_leader(const struct program_node *node)
{
    return node->role == SIM_LEADER ||
           (node->base.type->shows & SIM_SHOWS_ROLE) == 0;
}

/* Returns whether a snapshot has moved before its entries were dropped. The log
 * then seems to grow by as many entries, which repeat its last ones. */
static bool shifts_old_entries(const struct program_log *log)
{
    const struct program_change *change = &log->change;
    const uint64_t shift = change->snapshot.index - log->snapshot.index;
    bool repeats = change->has_snapshot &&
                   change->snapshot.index > log->snapshot.index &&
                   change->n_entries >= shift;
    assert(!repeats || shift <= log->n_entries); /* It installs nothing. */
    for (uint64_t i = 0; repeats && i < shift; i++) {
        repeats = program__are_same_entries(
            &log->entries[log->n_entries - shift + i], &change->entries[i]);
    }
    return repeats;
}

/* Returns whether the change could be all that a thread has to do. */
static bool is_whole_change(const struct program_node *node,
                            const struct report *report)
{
    const struct program_log *log = &node->log;
    const struct program_change *change = &log->change;
    bool installs = program__installs(log);
    bool removes = installs || change->from <= log->n_entries;
    if (node->role == SIM_LEADER && removes) {
        return false;
    }
    /* The index and the term of a snapshot may be two variables, and half of a
     * new pair may name a stale entry. A leader has committed none. */
    if (change->has_snapshot && report->is_unfinished &&
        (node->role != SIM_LEADER || change->snapshot.index > report->commit) &&
        !node->logs.is_committed(&node->logs, change->snapshot)) {
        return false;
    }
    if (change->n_entries == 0) {
        /* Nothing can depend on entries being gone. */
        return installs ? change->snapshot.term <= node->hard_state.term
                        : !removes;
    }
    if (change->entries[change->n_entries - 1].term > node->hard_state.term) {
        return false;
    }
    if (!may_be_leader(node) || removes) {
        /* A node that goes on adding to a wrong log has acted on it. */
        return (change->has_grown && change->from > node->commit) ||
               is_known_log(node, change);
    }
    return !shifts_old_entries(log);
}

/* Returns whether the node applies an entry that the change may have added. */
static bool applies_new_entries(const struct program_output *output)
{
    uint64_t index = output->node->log.applied;
    FIELDS_FOR_EACH (item, output->json, output->top, "apply") {
        if (fields_get(output->json, item, "restore") == NULL) {
            index = fields_number_or(output->json, item, "index", index + 1);
            if (index > output->node->commit) {
                return true;
            }
        }
    }
    return false;
}

/* Applies the output's change of the log, unless it may be half-made. */
static void take_or_defer_log(const struct program_output *output,
                              const struct report *report)
{
    struct program_node *node = output->node;
    struct program_change *change = &node->log.change;
    bool has_threads =
        (node->base.type->assumes & SIM_ASSUMES_LATE_MESSAGES) != 0;
    bool may_be_half =
        report->is_unfinished || (report->may_wait_in_change && has_threads);
    if (!program__read_change(output)) {
        return;
    }
    if (may_be_half || node->program->shows_variables) {
        program__trim_change(&node->log);
    }
    change->is_deferred = may_be_half && report->sent_index < change->from &&
                          !applies_new_entries(output) &&
                          !is_whole_change(node, report);
    if (!change->is_deferred) {
        program__take_change(output);
    }
}

uint64_t program__commit_that_counts(const struct program_node *node,
                                     uint64_t commit)
{
    const struct program_log *log = &node->log;
    /* A follower may raise it before it replaces the entries. */
    bool counts = !node->view.was_unfinished ||
                  (commit > node->commit && commit <= log->n_entries &&
                   !log->change.is_deferred &&
                   (may_be_leader(node) ||
                    node->logs.is_committed(
                        &node->logs, program__position_of(log, commit))));
    return counts ? commit : node->commit;
}

/* Takes the commit index of a program that shows its variables, and applies the
 * entries up to it. */
static void take_commit(struct program_node *node, const struct report *report)
{
    struct program_log *log = &node->log;
    uint64_t commit = program__commit_that_counts(node, report->commit);
    /* Some Rafts take the leader's commit index, however short their log is. */
    commit = commit < log->n_entries ? commit : log->n_entries;
    node->commit = commit > log->snapshot.index ? commit : log->snapshot.index;
    assert(node->commit <= log->n_entries);
    program__apply_up_to(node, node->commit);
}

void program__take_view(const struct program_output *output)
{
    struct program_node *node = output->node;
    assert(!node->program->traits.hides_role);
    const struct report report = read_report(output);
    if (output->input->kind == SIM_INPUT_START) {
        node->view.last = report.state;
    }
    if (node->view.new_leader_name[0] != '\0' &&
        report.state.role == SIM_LEADER) {
        program__check_leader_name(node, report.state);
    }
    take_role_term_vote(node, &report);
    take_or_defer_log(output, &report);
    if (node->program->shows_variables) {
        take_commit(node, &report);
    }
    assert(node->hard_state.term == report.state.term);
    if (!report.is_unfinished && !report.may_wait_in_change) {
        /* Nothing waits at rest, except in an output that is refused. */
        assert(node->role == report.state.role);
        assert(!node->view.has_old_vote);
        assert(!node->log.change.is_deferred || output->json->n_problems > 0);
    }
}
