/* Validates what a node returns (outputs, state, members, message kinds):
 * counted items are present, enums are in range, and nodes exist; dangling
 * pointers go unnoticed. Records the first violation of the node's contract. */
#include "sim/engine/world/cluster_internal.h"

#include <stdarg.h>
#include <stdio.h>

#include "sim/base/utf8.h"
#include "sim/configuration.h"

/* Limits per step, per output and per buffer, far above any real need. */
#define OUTPUTS_MAX 1000000u
#define ENTRIES_MAX 1000000u
#define BYTES_MAX ((size_t)1 << 30)

void sim_cluster_violate(struct sim_cluster *cluster, enum sim_check check,
                         const char *format, ...)
{
    if (cluster->contract[0] != '\0') {
        return;
    }
    const char *headline = sim_check_headline(check);
    cluster->headline = sim_phrase("%s", headline != NULL ? headline : "");
    cluster->violated_check = check;
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(cluster->contract, sizeof cluster->contract, format, arguments);
    va_end(arguments);
    sim_utf8_clean(cluster->contract); /* A node's own words may be in it. */
}

/* What is wrong with an output, or with what a node shows, after "with" or
 * "shows". */
static const char *const problem_texts[SIM_CHECK_COUNT] = {
    [SIM_CHECK_UNKNOWN_OUTPUT_KIND] = "an unknown kind of output",
    [SIM_CHECK_NULL_BYTES] = "a NULL pointer to its bytes",
    [SIM_CHECK_TOO_MANY_BYTES] = "more than 1 GiB",
    [SIM_CHECK_NULL_ENTRIES] = "a NULL pointer to its entries",
    [SIM_CHECK_TOO_MANY_ENTRIES] = "more than a million entries",
    [SIM_CHECK_UNKNOWN_ENTRY_KIND] = "an entry of an unknown kind",
    [SIM_CHECK_OMITTED_PAYLOAD_PRESENT] =
        "an entry that has a payload but is marked as omitting it",
    [SIM_CHECK_UNKNOWN_VOTE] = "a vote for a node that does not exist",
    [SIM_CHECK_UNKNOWN_REASON] = "an unknown reason",
    [SIM_CHECK_UNKNOWN_LEADER] = "a leader that does not exist",
    [SIM_CHECK_VIEW_UNKNOWN_ROLE] = "an unknown role",
    [SIM_CHECK_VIEW_UNKNOWN_LEADER] = "a leader that does not exist",
    [SIM_CHECK_VIEW_UNKNOWN_VOTE] = "a vote for a node that does not exist",
};

/* What a check_*() function returns if no check is violated. */
#define NO_PROBLEM SIM_CHECK_COUNT

static enum sim_check check_bytes(const void *bytes, size_t size)
{
    if (size > BYTES_MAX) {
        return SIM_CHECK_TOO_MANY_BYTES;
    }
    return size > 0 && bytes == NULL ? SIM_CHECK_NULL_BYTES : NO_PROBLEM;
}

static bool is_enum_in_range(unsigned value, unsigned last)
{
    return value <= last;
}

static enum sim_check check_entries(const struct sim_entry *entries,
                                    uint64_t n_entries)
{
    if (n_entries > ENTRIES_MAX) {
        return SIM_CHECK_TOO_MANY_ENTRIES;
    }
    if (n_entries > 0 && entries == NULL) {
        return SIM_CHECK_NULL_ENTRIES;
    }
    for (uint64_t i = 0; i < n_entries; i++) {
        const struct sim_entry *entry = &entries[i];
        enum sim_check problem = check_bytes(entry->data, entry->size);
        if (problem != NO_PROBLEM) {
            return problem;
        }
        if (!is_enum_in_range(entry->kind, SIM_ENTRY_SESSION) ||
            !is_enum_in_range(entry->verdict, SIM_COMMAND_EXPIRED)) {
            return SIM_CHECK_UNKNOWN_ENTRY_KIND;
        }
        if (entry->omitted && entry->size > 0) {
            return SIM_CHECK_OMITTED_PAYLOAD_PRESENT;
        }
    }
    return NO_PROBLEM;
}

static enum sim_check check_write(const struct sim_cluster *cluster,
                                  const struct sim_write *write)
{
    enum sim_check problem = check_entries(write->entries, write->n_entries);
    if (problem == NO_PROBLEM && write->has_snapshot) {
        problem = check_bytes(write->snapshot.meta, write->snapshot.meta_size);
    }
    if (problem == NO_PROBLEM && write->has_snapshot) {
        problem =
            check_bytes(write->snapshot.image, write->snapshot.image_size);
    }
    if (problem == NO_PROBLEM && write->has_hard_state &&
        write->hard_state.vote > cluster->n) {
        problem = SIM_CHECK_UNKNOWN_VOTE;
    }
    return problem;
}

static enum sim_check check_output(const struct sim_cluster *cluster,
                                   const struct sim_output *output)
{
    switch (output->kind) {
    case SIM_OUTPUT_WRITE:
        return check_write(cluster, &output->write);
    case SIM_OUTPUT_SEND:
        return check_bytes(output->send.bytes, output->send.size);
    case SIM_OUTPUT_APPLY:
        return check_entries(output->apply.entries, output->apply.n_entries);
    case SIM_OUTPUT_RESTORE:
        return check_bytes(output->restore.image, output->restore.size);
    case SIM_OUTPUT_REJECTED:
        if (!is_enum_in_range(output->rejected.reason, SIM_READ_LOST)) {
            return SIM_CHECK_UNKNOWN_REASON;
        }
        return output->rejected.leader > cluster->n ? SIM_CHECK_UNKNOWN_LEADER
                                                    : NO_PROBLEM;
    case SIM_OUTPUT_RESULT:
        return cluster->traits.serves_writes ? NO_PROBLEM
                                             : SIM_CHECK_UNKNOWN_OUTPUT_KIND;
    case SIM_OUTPUT_WARNING:
    case SIM_OUTPUT_HELD:
        return cluster->traits.has_text_outputs ? NO_PROBLEM
                                                : SIM_CHECK_UNKNOWN_OUTPUT_KIND;
    case SIM_OUTPUT_TIMER:
    case SIM_OUTPUT_ACCEPTED:
    case SIM_OUTPUT_READY:
        return NO_PROBLEM;
    }
    return SIM_CHECK_UNKNOWN_OUTPUT_KIND;
}

static const char *output_name(enum sim_output_kind kind)
{
    static const char *const names[] = {
        [SIM_OUTPUT_WRITE] = "WRITE",       [SIM_OUTPUT_SEND] = "SEND",
        [SIM_OUTPUT_TIMER] = "TIMER",       [SIM_OUTPUT_ACCEPTED] = "ACCEPTED",
        [SIM_OUTPUT_REJECTED] = "REJECTED", [SIM_OUTPUT_RESTORE] = "RESTORE",
        [SIM_OUTPUT_APPLY] = "APPLY",       [SIM_OUTPUT_READY] = "READY",
    };
    return (size_t)kind < sizeof names / sizeof *names ? names[kind] : "step()";
}

bool cluster__check_outputs(struct sim_cluster *cluster, uint32_t node,
                            const struct sim_outputs *outputs)
{
    if (outputs->count > 0 && outputs->items == NULL) {
        sim_cluster_violate(
            cluster, SIM_CHECK_OUTPUTS_NULL,
            "node %u: step() returned outputs, but the pointer to them is NULL",
            node);
        return false;
    }
    if (outputs->count > OUTPUTS_MAX) {
        sim_cluster_violate(
            cluster, SIM_CHECK_TOO_MANY_OUTPUTS,
            "node %u: step() returned more than a million outputs", node);
        return false;
    }
    for (size_t i = 0; i < outputs->count; i++) {
        enum sim_check problem = check_output(cluster, &outputs->items[i]);
        if (problem != NO_PROBLEM) {
            sim_cluster_violate(cluster, problem, "node %u: %s with %s", node,
                                output_name(outputs->items[i].kind),
                                problem_texts[problem]);
            return false;
        }
    }
    return true;
}

bool cluster__check_view(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_view *view = &cluster->machines[node].view;
    enum sim_check problem = NO_PROBLEM;
    if (!is_enum_in_range(view->role, SIM_LEADER)) {
        problem = SIM_CHECK_VIEW_UNKNOWN_ROLE;
    } else if (view->leader > cluster->n) {
        problem = SIM_CHECK_VIEW_UNKNOWN_LEADER;
    } else if (view->hard_state.vote > cluster->n) {
        problem = SIM_CHECK_VIEW_UNKNOWN_VOTE;
    }
    if (problem != NO_PROBLEM) {
        sim_cluster_violate(cluster, problem, "node %u: inspect() shows %s",
                            node, problem_texts[problem]);
        *view = (struct sim_view){.role = SIM_FOLLOWER};
    }
    return problem == NO_PROBLEM;
}

static bool has_no_node_above(const struct sim_set *set, uint32_t n)
{
    return sim_set_next(set, n) == SIM_NONE;
}

void cluster__ask_for_members(struct sim_cluster *cluster, uint32_t node,
                              struct sim_configuration *members)
{
    cluster->type->members(cluster->machines[node].node, members);
    if (!has_no_node_above(&members->voters, cluster->n) ||
        !has_no_node_above(&members->old_voters, cluster->n) ||
        !has_no_node_above(&members->learners, cluster->n) ||
        !has_no_node_above(&members->witnesses, cluster->n)) {
        sim_cluster_violate(
            cluster, SIM_CHECK_UNKNOWN_MEMBERS,
            "node %u: members() contains nodes that do not exist", node);
        *members = cluster->initial;
    }
}

void cluster__classify(struct sim_cluster *cluster, uint32_t node,
                       const uint8_t *bytes, size_t size,
                       struct sim_message *message)
{
    cluster->type->classify(bytes, size, message);
    if (!is_enum_in_range(message->kind, SIM_MESSAGE_KIND_COUNT - 1)) {
        sim_cluster_violate(
            cluster, SIM_CHECK_UNKNOWN_MESSAGE_KIND,
            "node %u: classify() returned an unknown kind of message", node);
        *message = (struct sim_message){.kind = SIM_MESSAGE_OTHER};
    }
}
