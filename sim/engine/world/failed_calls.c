/* Records why reads and writes through a node's own client API failed, for the
 * report of a stall if the nodes hide their commits. A successful write stands
 * in for a commit: it fires triggers, and counts toward snapshots. */
#include <stdio.h>
#include <string.h>

#include "sim/engine/world/cluster_internal.h"

/* Followers often give one reason, and the leader another. */
#define MAX_QUOTED_REASONS 3u

/* Asks all nodes for a snapshot after each `snapshots.every` good writes. */
static void ask_for_snapshots(struct sim_cluster *cluster)
{
    uint64_t every = cluster->scenario->snapshots.every;
    if (every == 0 || cluster->counts.served.writes % every != 0 ||
        !sim_cluster_can(cluster, SIM_FEATURE_SNAPSHOTS)) {
        return;
    }
    for (uint32_t node = 1; node <= cluster->n; node++) {
        sim_event_queue_push(cluster->queue, cluster->now_us, SIM_QUEUE_COMPACT,
                             node, 0);
    }
}

void cluster__note_call(struct sim_cluster *cluster, uint32_t node,
                        const struct sim_output *output)
{
    struct sim_failed_call *call =
        &cluster->machines[node].failed_calls[output->result.is_read];
    if (output->result.outcome != SIM_OUTCOME_OK) {
        if (output->result.reason[0] != '\0' &&
            strcmp(output->result.reason, SIM_REASON_OF_BACKLOG) != 0) {
            snprintf(call->reason, sizeof call->reason, "%s",
                     output->result.reason);
            call->time_us = cluster->now_us;
        }
        return;
    }
    call->reason[0] = '\0';
    if (!output->result.is_read) {
        NOTE_EVENT(cluster, SIM_EVENT_COMMITTED, .node = node,
                   .index = cluster->counts.served.writes);
        ask_for_snapshots(cluster);
    }
}

/* Returns why the node's last read or write failed, or "" if not lately. */
static const char *recent_reason(const struct sim_cluster *cluster,
                                 uint32_t node, bool of_read)
{
    const struct sim_failed_call *call =
        &cluster->machines[node].failed_calls[of_read];
    return cluster->now_us - call->time_us <=
                   cluster->scenario->expect.progress_within_us
               ? call->reason
               : "";
}

/* Returns whether the node has a reason that no node before it has. */
static bool has_new_reason(const struct sim_cluster *cluster, uint32_t node,
                           bool of_read)
{
    const char *reason = recent_reason(cluster, node, of_read);
    uint32_t first = 0; /* Machine 0 has no reason. */
    while (strcmp(recent_reason(cluster, first, of_read), reason) != 0) {
        first++;
    }
    return first == node;
}

void sim_cluster_add_failed_calls(struct sim_text *text,
                                  const struct sim_cluster *cluster,
                                  bool of_reads)
{
    const char *call = of_reads ? "read" : "write";
    const char *patterns = sim_cluster_review_replies(cluster, of_reads);
    uint32_t count = 0;
    if (!cluster->traits.hides_commits) {
        return;
    }
    for (uint32_t node = 1; node <= cluster->n && count < MAX_QUOTED_REASONS;
         node++) {
        if (has_new_reason(cluster, node, of_reads)) {
            sim_text_add(text, "%s at node %u with \"%s\"",
                         count++ > 0
                             ? ","
                             : sim_phrase(". The last %s failed", call).text,
                         node, recent_reason(cluster, node, of_reads));
        }
    }
    if (count > 0 && patterns[0] != '\0') {
        sim_text_add(text, " (%s)", patterns);
    }
    if ((of_reads ? cluster->counts.reads : cluster->counts.served.writes) ==
        0) {
        sim_text_add(text,
                     ". No %s has worked in this run, which a wrong port or a "
                     "wrong request can also cause",
                     call);
    }
}
