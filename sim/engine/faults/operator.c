#include "sim/engine/faults/operator.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/configuration.h"
#include "sim/engine/faults/operator_plan.h"
#include "sim/engine/queue/event_queue.h"
#include "sim/scenario/action_table.h"

/* Clients' tags have the client in their upper half, and never get this far. */
#define FIRST_TAG (UINT64_C(1) << 63)

#define REPLACED "a newer request replaced it"

/* Room for a reason, and for the request that it is about. */
#define REASON_SIZE (SIM_PLAN_TEXT_SIZE + sizeof(struct sim_phrase) + 32u)

enum request_kind { ABOUT_MEMBERS, ABOUT_LEADER, N_KINDS };

struct request {
    uint64_t number; /* 0: none was ever made */
    enum request_kind kind;
    enum sim_operator_state state;
    bool persistent;
    bool is_reported; /* the trace says that it was put off */
    bool at_once;     /* its next proposal is the goal itself */
    bool proposed;    /* a node took a change that it needs */
    bool idle;        /* it was done without one */
    const struct sim_action *action;
    struct sim_plan_targets targets;
    uint32_t ask;
    char reason[REASON_SIZE]; /* why it is not done */
    uint64_t seen_views;      /* the cluster's count at the last look */
};

/* A transfer of leadership that a leader has accepted. Whether the target is
 * elected is left to the two (dissertation, 3.10). */
struct transfer {
    uint32_t from, to; /* to: SIM_NONE: any other one */
    uint64_t term;     /* the latest leader's; `from` may be an older leader */
    uint64_t until_us; /* then it has failed; 0: none is under way */
};

struct sim_operator {
    struct sim_cluster *cluster;
    struct request requests[N_KINDS]; /* the latest of each kind */
    struct request *past;             /* persistent ones before them */
    size_t past_capacity, n_past;
    uint64_t last_number;
    uint64_t last_tag;
    struct transfer transfer; /* the last that a leader accepted */
    struct sim_operator_counts counts;
    struct sim_set named; /* the members of all changes that were accepted */
};

struct sim_operator *sim_operator_new(struct sim_cluster *cluster)
{
    struct sim_operator *op = sim_calloc(1, sizeof *op);
    op->cluster = cluster;
    return op;
}

void sim_operator_free(struct sim_operator *op)
{
    if (op != NULL) {
        free(op->past);
        free(op);
    }
}

const char *sim_action_missed(const struct sim_action *action)
{
    return sim_action_is_request(action) ? "was not completed"
                                         : "never happened";
}

/* --- what becomes of a request -------------------------------------------- */

/* Reports one line: the request, and what there is to say of it. */
static void report(const struct sim_operator *op, const struct request *request,
                   enum sim_request_news news, const char *why)
{
    static const char *const words[] = {
        [SIM_REQUEST_MADE] = "",
        [SIM_REQUEST_POSTPONED] = ": postponed: ",
        [SIM_REQUEST_REJECTED] = ": rejected: ",
        [SIM_REQUEST_REJECTED_PERMANENTLY] = ": rejected permanently: "};
    if (!sim_cluster_is_observed(op->cluster)) {
        return;
    }
    char buffer[REASON_SIZE];
    struct sim_text text = sim_text_in(buffer, sizeof buffer);
    sim_plan_describe(&text, request->action, &request->targets);
    sim_text_add(&text, "%s%s", words[news], why);
    SIM_REPORT(op->cluster, SIM_WORLD_OPERATOR, .origin = request->action,
               .action = request->action, .text = buffer,
               .request = {news, request->targets.nodes, request->targets.by});
}

static void complete(struct sim_operator *op, struct request *request)
{
    request->state = SIM_OPERATOR_DONE;
    op->counts.done++;
    op->counts.completed++;
}

static void begin_transfer(struct transfer *transfer,
                           const struct sim_cluster *cluster, uint32_t from,
                           uint32_t to)
{
    uint32_t leader = cluster->leader;
    uint64_t term = cluster->machines[from].view.hard_state.term;
    if (leader != SIM_NONE &&
        cluster->machines[leader].view.hard_state.term > term) {
        term = cluster->machines[leader].view.hard_state.term;
    }
    *transfer = (struct transfer){
        .from = from,
        .to = to,
        .term = term,
        .until_us =
            cluster->now_us +
            2 * cluster->machines[from].options->election_timeout_max_us,
    };
}

/* Returns true once: after the event in which the target becomes the next
 * leader, within twice the longest election timeout of `from`. */
static bool completes_transfer(struct transfer *transfer,
                               const struct sim_cluster *cluster)
{
    if (transfer->until_us == 0) {
        return false;
    }
    uint32_t leader = sim_cluster_aim(cluster).leader;
    if (leader == SIM_NONE ||
        (cluster->traits.hides_role
             ? leader == transfer->from
             : cluster->machines[leader].view.hard_state.term <=
                   transfer->term)) {
        return false;
    }
    bool requested = transfer->to != SIM_NONE ? leader == transfer->to
                                              : leader != transfer->from;
    bool in_time = cluster->now_us <= transfer->until_us;
    transfer->until_us = 0;
    return requested && in_time;
}

/* Marks a transfer as done, because a script waits only until it is
 * accepted. */
static void accept_transfer(struct sim_operator *op, struct request *request,
                            uint32_t node)
{
    request->state = SIM_OPERATOR_DONE;
    op->counts.done++;
    begin_transfer(&op->transfer, op->cluster, node, request->targets.first);
}

/* Notes why the request cannot be done now. */
static void explain(struct request *request, const char *why)
{
    struct sim_text reason =
        sim_text_in(request->reason, sizeof request->reason);
    sim_text_put(&reason, why);
}

/* Handles a refusal that need not be final. */
static void put_off(struct sim_operator *op, struct request *request,
                    const char *why)
{
    explain(request, why);
    if (request->kind == ABOUT_LEADER && !request->persistent) {
        request->state = SIM_OPERATOR_GIVEN_UP;
        op->counts.refused++;
        report(op, request, SIM_REQUEST_REJECTED, why);
    } else if (!request->is_reported) {
        request->is_reported = true;
        report(op, request, SIM_REQUEST_POSTPONED, why);
    }
}

static void refuse_for_good(struct sim_operator *op, struct request *request,
                            const char *why)
{
    struct sim_text reason =
        sim_text_in(request->reason, sizeof request->reason);
    request->state = SIM_OPERATOR_GIVEN_UP;
    op->counts.refused++;
    sim_text_put(&reason, "\"");
    sim_plan_describe(&reason, request->action, &request->targets);
    sim_text_add(&reason, "\" is rejected permanently: %s", why);
    report(op, request, SIM_REQUEST_REJECTED_PERMANENTLY, why);
}

static void refuse_node(struct sim_operator *op, struct request *request,
                        uint32_t node, const char *why)
{
    refuse_for_good(op, request, sim_phrase("%u %s", node, why).text);
}

/* --- attempts ------------------------------------------------------------- */

/* Returns the node to ask now, or SIM_NONE if there is none that runs. */
static uint32_t asked_node(const struct sim_operator *op,
                           const struct request *request)
{
    const struct sim_cluster *cluster = op->cluster;
    uint32_t node = request->ask != SIM_NONE ? request->ask
                                             : sim_cluster_aim(cluster).leader;
    return node != SIM_NONE && sim_cluster_runs(cluster, node) ? node
                                                               : SIM_NONE;
}

/* Handles an invalid change, which stays so, or a transfer to a node that
 * cannot lead, but may become a voter. */
static void take_final_refusal(struct sim_operator *op, struct request *request)
{
    uint32_t to = request->targets.first;
    if (request->kind == ABOUT_MEMBERS && op->cluster->traits.hides_role) {
        refuse_for_good(
            op, request,
            "a " SIM_OPAQUE_NOUN " keeps two voters, gets no learners, "
            "and changes no node again after an unanswered request");
    } else if (request->kind == ABOUT_MEMBERS) {
        refuse_for_good(op, request, "the leader rejects such a change");
    } else if (to == SIM_NONE) {
        put_off(op, request, "there is no other voter that could lead");
    } else if (sim_set_has(&op->cluster->witnesses, to)) {
        refuse_node(op, request, to, "was a witness, so it never leads");
    } else if (sim_set_has(&op->cluster->members->learners, to)) {
        put_off(
            op, request,
            sim_phrase("%u is a learner, and only voters can lead", to).text);
    } else {
        put_off(op, request,
                "the leader rejects such a transfer: the target is not a voter "
                "that can lead");
    }
}

static void take_lack_of_lead(struct sim_operator *op, struct request *request,
                              uint32_t node)
{
    bool is_screened =
        request->ask != SIM_NONE && op->cluster->traits.screens_requests;
    if (is_screened && op->counts.screened_by == SIM_NONE) {
        op->counts.screened_by = node;
    }
    put_off(op, request,
            sim_phrase("node %u, which was asked, does not lead%s", node,
                       is_screened ? ", so its code was not called" : "")
                .text);
}

/* Handles a refusal. `later` is why the leader may have put it off. */
static void take_refusal(struct sim_operator *op, struct request *request,
                         enum sim_reason reason, const char *later)
{
    uint32_t node = asked_node(op, request);
    switch (reason) {
    case SIM_NOT_LEADER:
    case SIM_READ_LOST:
        take_lack_of_lead(op, request, node);
        return;
    case SIM_LATER:
        put_off(op, request,
                op->cluster->traits.hides_role
                    ? "the last request is still under way"
                    : later);
        return;
    case SIM_NEVER_SO:
        take_final_refusal(op, request);
        return;
    }
}

/* Returns the node's members. One that has not joined may know none, and an
 * operator would then go by those of the cluster. */
static const struct sim_configuration *
members_at(const struct sim_cluster *cluster, uint32_t node)
{
    const struct sim_configuration *own = &cluster->machines[node].members;
    return sim_configuration_is_empty(own) ? cluster->members : own;
}

static struct sim_configuration goal_of(const struct sim_operator *op,
                                        const struct request *request,
                                        const struct sim_configuration *members)
{
    return sim_plan_goal(request->action, &request->targets, members,
                         &op->cluster->initial, &op->cluster->witnesses);
}

/* Ends the request if the log of the asked server has the requested members. */
static void look_at_members(struct sim_operator *op)
{
    struct request *request = &op->requests[ABOUT_MEMBERS];
    const struct sim_cluster *cluster = op->cluster;
    uint32_t node = asked_node(op, request);
    if (request->state != SIM_OPERATOR_PENDING || node == SIM_NONE) {
        return;
    }
    const struct sim_configuration *members = members_at(cluster, node);
    struct sim_configuration goal = goal_of(op, request, members);
    if (!sim_configuration_equal(&goal, members)) {
        return;
    }
    struct sim_plan_obstacle obstacle = sim_plan_obstacle(
        request->action, &request->targets, &goal, &cluster->witnesses);
    if (obstacle.node == SIM_NONE) {
        request->idle = !request->proposed;
        complete(op, request);
    } else {
        refuse_node(op, request, obstacle.node, obstacle.why);
    }
}

/* Returns why the leader puts off the change of its members to `next`. */
static struct sim_phrase why_later(const struct sim_cluster *cluster,
                                   uint32_t asked,
                                   const struct sim_configuration *next)
{
    const struct sim_machine *leader = &cluster->machines[asked];
    const struct sim_configuration *members = &leader->members;
    uint64_t last_change = 0;
    if (cluster->tips[asked] != SIM_NO_TIP) {
        sim_tip change =
            sim_log_tree_configuration(cluster->tree, cluster->tips[asked]);
        last_change = sim_log_tree_position(cluster->tree, change).index;
    }
    if (last_change > leader->view.commit_index) {
        return sim_phrase(
            "the leader waits until the last change, entry %" PRIu64
            ", is committed",
            last_change);
    }
    SIM_SET_FOR_EACH (node, &members->learners) {
        if (sim_set_has(&next->voters, node)) {
            return sim_phrase("the leader waits until learner %u has caught up",
                              node);
        }
    }
    return sim_phrase("the leader postpones it");
}

static void propose_members(struct sim_operator *op, uint32_t node)
{
    struct request *request = &op->requests[ABOUT_MEMBERS];
    struct sim_cluster *cluster = op->cluster;
    const struct sim_configuration *members = members_at(cluster, node);
    struct sim_configuration goal = goal_of(op, request, members);
    if (sim_configuration_is_joint(members)) {
        explain(request, "the configuration is still joint");
        return;
    }
    struct sim_input input = {.kind = SIM_INPUT_CHANGE};
    struct sim_configuration next =
        sim_plan_next(request->action, &goal, members,
                      cluster->machines[node].options->catch_up &&
                          !cluster->traits.lacks_learners,
                      &input.change.joint);
    if (!sim_members_can_lead(&goal) || !sim_members_can_lead(&next)) {
        refuse_for_good(op, request, "no full voter would be left");
        return;
    }
    if (cluster->traits.lacks_learners && !cluster->traits.hides_role &&
        !sim_set_is_empty(&next.learners)) {
        refuse_for_good(op, request, "the nodes have no learners");
        return;
    }
    bool at_once = request->at_once;
    request->at_once = false;
    if (at_once) {
        next = goal;
        input.change.joint = request->action->joint == SIM_JOINT_ALWAYS;
    }
    uint32_t assumes = cluster->type->assumes;
    if ((assumes & SIM_ASSUMES_SINGLE_CHANGES) != 0) {
        next = sim_plan_one_server(&next, members,
                                   (assumes & SIM_ASSUMES_LEARNER_STAGE) != 0);
        input.change.joint = false;
    }
    op->last_tag++;
    input.change.tag = FIRST_TAG + op->last_tag;
    input.change.members = &next;
    struct sim_admin_response response =
        sim_cluster_administer(cluster, node, &input);
    if (response.accepted) {
        struct sim_set named = sim_configuration_members(&next);
        op->named = sim_set_union(&op->named, &named);
        request->proposed = true;
        explain(request,
                cluster->traits.hides_role
                    ? "the leader has not answered the last change with OK"
                    : "the leader's log does not have the last change");
    } else if (at_once) {
        put_off(op, request, "the leader rejects the whole change in one step");
    } else {
        take_refusal(op, request, response.reason,
                     why_later(cluster, node, &next).text);
    }
}

static void propose_leader(struct sim_operator *op, uint32_t node)
{
    struct request *request = &op->requests[ABOUT_LEADER];
    struct sim_input input = {.kind = SIM_INPUT_TRANSFER};
    op->last_tag++;
    input.transfer.tag = FIRST_TAG + op->last_tag;
    input.transfer.to = request->targets.first;
    struct sim_admin_response response =
        sim_cluster_administer(op->cluster, node, &input);
    if (response.accepted) {
        accept_transfer(op, request, node);
    } else if (request->targets.first == node &&
               sim_seems_to_lead(op->cluster, node)) {
        request->idle = true; /* it leads already */
        complete(op, request);
    } else {
        take_refusal(op, request, response.reason, "the leader postpones it");
    }
}

static void attempt(struct sim_operator *op, struct request *request)
{
    uint32_t node = asked_node(op, request);
    if (node == SIM_NONE) {
        explain(request, request->ask != SIM_NONE
                             ? "the node to ask is down"
                             : "there was no leader to ask");
        if (request->kind == ABOUT_LEADER && !request->persistent) {
            request->state = SIM_OPERATOR_GIVEN_UP;
        }
        return;
    }
    if (request->kind == ABOUT_LEADER) {
        propose_leader(op, node);
        return;
    }
    look_at_members(op);
    if (request->state == SIM_OPERATOR_PENDING) {
        propose_members(op, node);
        look_at_members(op);
    }
}

static bool is_under_way(const struct request *request)
{
    return request->number != 0 && request->state == SIM_OPERATOR_PENDING;
}

/* Makes one attempt, and queues the event for the next. */
static void try_request(struct sim_operator *op, struct request *request)
{
    attempt(op, request);
    if (is_under_way(request)) {
        sim_event_queue_push(op->cluster->queue,
                             op->cluster->now_us + SIM_OPERATOR_PAUSE_US,
                             SIM_QUEUE_OPERATOR, 0, request->number);
    }
}

/* --- the interface -------------------------------------------------------- */

/* Keeps a persistent request when a newer one takes its place. */
static void retire(struct sim_operator *op, const struct request *request)
{
    if (request->number == 0 || !request->persistent) {
        return;
    }
    SIM_PUSH(op->past, op->n_past, op->past_capacity, *request);
    struct request *past = &op->past[op->n_past - 1];
    if (past->state == SIM_OPERATOR_PENDING) {
        past->state = SIM_OPERATOR_REPLACED;
        explain(past, REPLACED);
    }
}

uint64_t sim_operator_request(struct sim_operator *op,
                              const struct sim_action *action,
                              const struct sim_reach *reach, bool persistent)
{
    assert(sim_action_is_request(action));
    enum request_kind kind =
        action->kind == SIM_ACTION_TRANSFER ? ABOUT_LEADER : ABOUT_MEMBERS;
    struct request *request = &op->requests[kind];
    retire(op, request);
    op->last_number++;
    op->counts.made++;
    *request = (struct request){
        .number = op->last_number,
        .kind = kind,
        .persistent = persistent,
        .at_once = action->at_once &&
                   sim_cluster_can(op->cluster, SIM_FEATURE_CHECKS_CHANGES),
        .action = action,
        .targets = sim_plan_targets(&reach->nodes, &reach->by),
        .ask = reach->ask,
        .seen_views = op->cluster->counts.view_changes,
    };
    report(op, request, SIM_REQUEST_MADE, "");
    try_request(op, request);
    return request->number;
}

void sim_operator_due(struct sim_operator *op, uint64_t number)
{
    for (unsigned i = 0; i < N_KINDS; i++) {
        if (op->requests[i].number == number &&
            is_under_way(&op->requests[i])) {
            try_request(op, &op->requests[i]);
        }
    }
}

void sim_operator_look(struct sim_operator *op)
{
    struct request *request = &op->requests[ABOUT_MEMBERS];
    if (is_under_way(request) &&
        request->seen_views != op->cluster->counts.view_changes) {
        request->seen_views = op->cluster->counts.view_changes;
        look_at_members(op);
    }
    op->counts.completed += completes_transfer(&op->transfer, op->cluster);
}

void sim_operator_drop(struct sim_operator *op, bool persistent_too)
{
    for (unsigned i = 0; i < N_KINDS; i++) {
        struct request *request = &op->requests[i];
        if (is_under_way(request) && (persistent_too || !request->persistent)) {
            request->state = SIM_OPERATOR_GIVEN_UP;
        }
    }
}

/* --- questions ------------------------------------------------------------ */

static const struct request *find(const struct sim_operator *op,
                                  uint64_t number)
{
    assert(number > 0);
    for (unsigned i = 0; i < N_KINDS; i++) {
        if (op->requests[i].number == number) {
            return &op->requests[i];
        }
    }
    for (size_t i = 0; i < op->n_past; i++) {
        if (op->past[i].number == number) {
            return &op->past[i];
        }
    }
    return NULL;
}

enum sim_operator_state sim_operator_state(const struct sim_operator *op,
                                           uint64_t number)
{
    const struct request *request = find(op, number);
    return request == NULL ? SIM_OPERATOR_REPLACED : request->state;
}

bool sim_operator_was_idle(const struct sim_operator *op, uint64_t number)
{
    const struct request *request = find(op, number);
    return request != NULL && request->idle;
}

bool sim_operator_was_accepted(const struct sim_operator *op, uint64_t number)
{
    const struct request *request = find(op, number);
    return request != NULL && request->proposed;
}

bool sim_operator_is_newcomer(const struct sim_operator *op, uint32_t node)
{
    struct sim_set first = sim_configuration_members(&op->cluster->initial);
    return !sim_set_has(&first, node) && !sim_set_has(&op->named, node);
}

const char *sim_operator_reason(const struct sim_operator *op, uint64_t number)
{
    const struct request *request = find(op, number);
    return request == NULL ? REPLACED : request->reason;
}

struct sim_operator_counts sim_operator_count(const struct sim_operator *op)
{
    return op->counts;
}
