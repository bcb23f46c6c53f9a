#include "sim/checks/safety/internal.h"
#include "sim/engine/node/program.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

struct sim_checker *sim_checker_new(struct sim_log_tree *tree,
                                    struct sim_memberships *memberships,
                                    uint32_t n_nodes)
{
    assert(tree != NULL);
    assert(memberships != NULL);
    assert(n_nodes >= 1);
    assert(n_nodes <= SIM_MAX_NODES);
    struct sim_checker *checker = sim_calloc(1, sizeof *checker);
    checker->tree = tree;
    checker->memberships = memberships;
    checker->n_nodes = n_nodes;
    checker->nodes = sim_calloc((size_t)n_nodes + 1, sizeof(*checker->nodes));
    checker->changes =
        sim_calloc((size_t)n_nodes + 1, sizeof *checker->changes);
    checker->root = (struct checker_commit){.tip = SIM_ROOT};
    checker->committed = sim_window_new(sizeof(struct checker_commit), 1);
    checker->n_judged = 1; /* the root is nobody's twin */
    return checker;
}

void sim_checker_free(struct sim_checker *checker)
{
    if (checker == NULL) {
        return;
    }
    free(checker->nodes);
    free(checker->elections);
    sim_window_free(&checker->committed);
    free(checker->sessions);
    free(checker->acceptances);
    for (uint32_t id = 0; id <= checker->n_nodes; id++) {
        free(checker->changes[id].postponed);
    }
    free(checker->unindexed);
    free(checker->survived.steps);
    free(checker->changes);
    free(checker);
}

void sim_checker_set_type(struct sim_checker *checker,
                          const struct sim_node_type *type)
{
    checker->sees_all_requests = true;
    checker->traits = sim_traits_of(type);
    checker->exempt = checker->traits.exempt;
    checker->shows_position = (type->shows & SIM_SHOWS_CONFIGURATION) != 0;
    checker->shows_members = type->members != NULL;
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        checker->hidden[i] =
            sim_property_hidden((enum sim_property)i, type) != NULL;
    }
}

void sim_checker_set_time(struct sim_checker *checker, uint64_t step,
                          uint64_t time_us)
{
    checker->step = step;
    checker->time_us = time_us;
}

static struct checker_node *node_of(const struct sim_checker *checker,
                                    uint32_t id)
{
    assert(id >= 1);
    assert(id <= checker->n_nodes);
    return &checker->nodes[id];
}

void sim_checker_boot(struct sim_checker *checker, uint32_t id, sim_tip durable,
                      struct sim_hard_state hard_state,
                      const struct sim_view *view,
                      const struct sim_configuration *members)
{
    struct checker_node *node = node_of(checker, id);
    if (checker->violated) {
        return;
    }
    assert(!node->alive);
    node->first_vote = node->vote; /* A crash takes back any other. */
    checker->request = NULL;       /* it may have entries from before the run */
    if (!checker__disk(checker, id, hard_state) ||
        !checker__store(checker, id, durable)) {
        return;
    }
    node->alive = true;
    /* Memory starts as what is durable: a node that shows less has forgotten
     * it. */
    node->term = hard_state.term;
    node->first_term = hard_state.term;
    node->commit_index = view->commit_index;
    node->shown_commit = view->commit_index;
    node->applied = 0; /* whatever it says: its state machine is new */
    node->applied_before = 0;
    node->before = durable;
    node->leads = false;
    node->knows_start = node->knew_start;
    if (!checker__term(checker, id, view->hard_state.term) ||
        !checker__log(checker, id, durable, view) ||
        !checker__configuration(checker, id, view->configuration, members)) {
        return;
    }
    node->knew_start = node->knows_start;
    if (view->commit_index > 0 &&
        !checker__commit(checker, id, node->term, view->commit_index)) {
        return;
    }
    checker__first_snapshot(checker, id, view->snapshot);
}

/* Whether the step left the node as it was judged before, in every respect that
 * change_holds() is about: most steps do, and pay for these comparisons only.
 */
static bool is_as_before(struct sim_checker *checker,
                         const struct checker_node *node,
                         const struct sim_observation *observation)
{
    const struct sim_view *after = observation->after;
    bool leads = after->role == SIM_LEADER;
    if (observation->tip_after != node->tip || observation->members != NULL ||
        after->hard_state.term != node->term ||
        after->commit_index != node->commit_index ||
        !checker__is_same(after->last, node->last) ||
        !checker__is_same(after->configuration, node->configured) ||
        (leads && !node->leads)) {
        return false;
    }
    checker__count(checker, SIM_MONOTONIC_TERM);
    checker__count(checker, SIM_MONOTONIC_COMMIT);
    checker->evaluated[SIM_ELECTION_SAFETY] += leads;
    return true;
}

SIM_RARE static bool report_commit(struct sim_checker *checker, uint32_t id,
                                   uint64_t index)
{
    sim_show_index(&checker->evidence, "its commit index", index);
    sim_show_index(&checker->evidence, "it was",
                   checker->nodes[id].commit_index);
    return checker__violate(checker, SIM_CHECK_COMMIT_INDEX_WENT_BACK, id,
                            SIM_NONE,
                            "the commit index of node %" PRIu32
                            " went back from %" PRIu64 " to %" PRIu64 ".",
                            id, checker->nodes[id].commit_index, index);
}

static bool commit_holds(struct sim_checker *checker, uint32_t id,
                         uint64_t index)
{
    struct checker_node *node = &checker->nodes[id];
    checker__count(checker, SIM_MONOTONIC_COMMIT);
    if (index < node->commit_index) {
        return report_commit(checker, id, index);
    }
    if (index == node->commit_index &&
        sim_log_tree_contains(checker->tree, node->tip, node->before)) {
        return true;
    }
    node->commit_index = index;
    return checker__commit(checker, id, node->term, index);
}

/* A configuration that the log had before was judged when it came. */
static bool change_holds(struct sim_checker *checker,
                         const struct sim_observation *observation)
{
    uint32_t id = observation->node;
    const struct sim_view *after = observation->after;
    uint64_t term = after->hard_state.term;
    struct checker_node *node = &checker->nodes[id];
    node->shown_commit = after->commit_index;
    bool leads = after->role == SIM_LEADER;
    uint64_t led = node->leads ? node->term : 0;
    sim_tip tip = observation->tip_after;
    sim_tip configuration = node->configuration;
    if (!checker__term(checker, id, term) ||
        (leads && !checker__leader(checker, id, term, tip))) {
        return false;
    }
    if (checker->exempt.late_outputs && led != 0 && !(leads && led == term)) {
        checker__led_until(checker, id, led, tip);
    }
    node->leads = leads;
    bool log_holds = tip == node->tip ? checker__last(checker, id, after->last)
                                      : checker__log(checker, id, tip, after);
    return log_holds &&
           checker__configuration(checker, id, after->configuration,
                                  observation->members) &&
           commit_holds(checker, id, after->commit_index) &&
           (!leads || node->configuration == configuration ||
            checker__changes(checker, id, term, after->commit_index));
}

void sim_checker_step(struct sim_checker *checker,
                      const struct sim_observation *observation)
{
    struct checker_node *node = node_of(checker, observation->node);
    if (checker->violated) {
        return;
    }
    assert(node->alive);
    assert(node->tip == observation->tip_before);
    assert(observation->kinds != 0 || observation->outputs->count == 0);
    node->before = node->tip;
    node->term_before = node->term;
    checker__note_cast(node, observation->after->hard_state);
    sim_checker_set_time(checker, observation->step, observation->time_us);
    checker->message = observation->message != NULL ? observation->message->kind
                                                    : SIM_MESSAGE_OTHER;
    checker__take_request(checker, observation);
    bool holds = is_as_before(checker, node, observation) ||
                 change_holds(checker, observation);
    holds = holds &&
            (!checker->accepts || checker__accepts(checker, observation->node));
    if (holds) {
        checker__step_properties(checker, observation);
    }
}

void sim_checker_durable(struct sim_checker *checker, uint32_t id,
                         sim_tip durable, struct sim_hard_state hard_state)
{
    node_of(checker, id);
    if (checker->violated) {
        return;
    }
    if (checker->traits.owns_storage) {
        checker__release_log(checker, id, durable);
    }
    if (checker__disk(checker, id, hard_state)) {
        checker__store(checker, id, durable);
    }
}

void sim_checker_send(struct sim_checker *checker, uint32_t id, uint32_t to,
                      const struct sim_message *message)
{
    sim_checker_send_given(checker, id, to, message,
                           node_of(checker, id)->term);
}

void sim_checker_send_given(struct sim_checker *checker, uint32_t id,
                            uint32_t to, const struct sim_message *message,
                            uint64_t term)
{
    struct checker_node *node = node_of(checker, id);
    if (checker->violated) {
        return;
    }
    assert(node->alive);
    node->sent_index = node->last.index;
    checker->message = message->kind;
    checker__message(checker, id, to, message, term);
}

void sim_checker_crash(struct sim_checker *checker, uint32_t id)
{
    struct checker_node *node = node_of(checker, id);
    assert(node->alive || checker->violated);
    if (checker->violated) {
        return;
    }
    node->alive = false;
    node->exempt.failed_write = false;
}

void sim_checker_disk_failed(struct sim_checker *checker, uint32_t id)
{
    node_of(checker, id)->exempt.failed_write = true;
}

SIM_RARE static void report_state(struct sim_checker *checker, uint32_t id,
                                  uint32_t first, uint64_t index)
{
    sim_show_index(&checker->evidence, "its state differs after", index);
    sim_show_node(&checker->evidence, "from the state of", first);
    checker__violate(checker, SIM_CHECK_DIFFERENT_STATE, id, first,
                     "the state of node %" PRIu32
                     " differs from that of node %" PRIu32
                     " after both applied the entries up to %" PRIu64 ".",
                     id, first, index);
}

void sim_checker_state(struct sim_checker *checker, uint32_t id, uint64_t index,
                       uint64_t state_hash)
{
    if (checker->violated) {
        return;
    }
    assert(index >= checker->committed.first);
    assert(index <= checker->n_states + 1);
    assert(index <= checker->n_committed);
    struct checker_commit *commit = checker__record(checker, index);
    if (index > checker->n_states) {
        commit->state = state_hash;
        commit->state_node = id;
        checker->n_states = index;
        return;
    }
    checker__count(checker, SIM_STATE_MACHINE_SAFETY);
    if (state_hash != commit->state) {
        report_state(checker, id, commit->state_node, index);
    }
}

void sim_checker_history(struct sim_checker *checker, uint64_t n_operations,
                         const char *text)
{
    if (checker->violated) {
        return;
    }
    checker->evaluated[SIM_LINEARIZABILITY] += n_operations;
    if (text != NULL) {
        checker__violate(checker, SIM_CHECK_NO_VALID_ORDER, SIM_NONE, SIM_NONE,
                         "%s.", text);
    }
}

void sim_checker_client_history(struct sim_checker *checker,
                                uint64_t n_operations,
                                const char *contradiction)
{
    sim_checker_history(checker, n_operations, NULL);
    if (!checker->violated && contradiction != NULL) {
        checker__violate(checker, SIM_CHECK_PRINTED_HISTORY, SIM_NONE, SIM_NONE,
                         "%s", contradiction);
    }
}

void sim_checker_client_exit(struct sim_checker *checker, uint32_t program,
                             const struct sim_client_step *step)
{
    bool is_named = step->meaning[0] != '\0';
    checker__count(checker, SIM_CLIENT_PROGRAMS);
    if (checker->violated || step->exit_code == 0) {
        return;
    }
    checker__violate(checker, SIM_CHECK_CLIENT_PROGRAM_FAILED, SIM_NONE,
                     SIM_NONE, "client program %u exited with %u%s%s%s%s%s",
                     program, step->exit_code, is_named ? " (" : "",
                     step->meaning, is_named ? ")" : "",
                     step->last_line[0] != '\0' ? ": " : "", step->last_line);
}

void sim_checker_progress(struct sim_checker *checker, bool reached,
                          const char *missing)
{
    if (checker->violated) {
        return;
    }
    checker__count(checker, SIM_PROGRESS);
    if (!reached) {
        checker__violate(checker, SIM_CHECK_NOT_RECOVERED_IN_TIME, SIM_NONE,
                         SIM_NONE, "the cluster did not recover in time: %s.",
                         missing);
    }
}

void sim_checker_stall_is(struct sim_checker *checker, enum sim_stall_kind kind,
                          uint32_t node)
{
    if (checker->violated && checker->violation.property == SIM_PROGRESS &&
        kind != SIM_STALL_UNNAMED) {
        checker->evidence.stall = kind;
        if (node != SIM_NONE) {
            sim_set_add(&checker->evidence.mentions.nodes, node);
        }
        sim_show_headline(
            &checker->evidence, "%s%s",
            node != SIM_NONE ? sim_phrase("Node %" PRIu32 " ", node).text : "",
            sim_stall_kind_headline(kind));
    }
}

void sim_checker_unserved(struct sim_checker *checker, enum sim_check check,
                          const char *text)
{
    assert(sim_check_property(check) == SIM_PROGRESS);
    if (!checker->violated) {
        checker__violate(checker, check, SIM_NONE, SIM_NONE, "%s", text);
    }
}

const struct sim_violation *
sim_checker_violation(const struct sim_checker *checker)
{
    return checker->violated ? &checker->violation : NULL;
}

struct sim_evidence *sim_checker_evidence(struct sim_checker *checker)
{
    return &checker->evidence;
}

struct sim_evidence *sim_checker_new_evidence(struct sim_checker *checker)
{
    return checker->violated ? NULL : &checker->evidence;
}

const char *sim_checker_failed_name(const struct sim_checker *checker)
{
    assert(checker->violated);
    return checker->failed;
}

uint64_t sim_checker_evaluated(const struct sim_checker *checker,
                               enum sim_property property)
{
    assert((unsigned)property < SIM_PROPERTY_COUNT);
    if (checker->traits.owns_storage &&
        property == SIM_DURABLE_BEFORE_ACKNOWLEDGED) {
        return checker->n_recoveries;
    }
    return checker->hidden[property] ? 0 : checker->evaluated[property];
}

uint64_t sim_checker_compared(const struct sim_checker *checker,
                              enum sim_property property)
{
    uint64_t evaluated = sim_checker_evaluated(checker, property);
    if (evaluated > 0 && property == SIM_ELECTION_SAFETY) {
        return checker->n_leaders_compared;
    }
    return evaluated > 0 && property == SIM_STATE_MACHINE_SAFETY
               ? checker->n_entries_compared
               : evaluated;
}

uint64_t sim_checker_committed(const struct sim_checker *checker)
{
    return checker->n_committed;
}
