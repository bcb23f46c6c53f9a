#include "sim/engine/world/host.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/numbers.h"
#include "sim/engine/world/cluster_internal.h"
#include "sim/engine/world/node_calls.h"

/* What a SIM_QUEUE_HOST is for. Its `b` is this, plus TASKS times the
 * incarnation. */
enum task {
    TASK_REPORT,
    TASK_SNAPSHOT,
    TASK_INBOX, /* one is in the queue while the inbox is not empty */
    TASK_UNSTALL,
    TASKS
};

/* Lateness ends by then, so that sums of times stay in their range. */
#define LATEST_US (2 * SIM_MAX_SCENARIO_US)

/* --- new and free --------------------------------------------------------- */

struct sim_host *host__new(const struct sim_cluster *cluster, uint32_t node,
                           uint64_t seed)
{
    const struct sim_scenario *scenario = cluster->scenario;
    const struct sim_host_settings *settings =
        sim_scenario_host(scenario, node);
    const struct sim_distribution *all[] = {
        &settings->timer, &settings->written,       &settings->send,
        &settings->apply, &scenario->snapshot_save, &scenario->snapshot_restore,
    };
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (sim_distribution_longest_us(all[i]) > 0) {
            struct sim_host *host = sim_calloc(1, sizeof *host);
            host->settings = settings;
            host->prng = sim_recording_stream(cluster->recording, seed,
                                              SIM_STREAM_HOST, node, 0);
            return host;
        }
    }
    return NULL;
}

void host__free(struct sim_host *host)
{
    if (host != NULL) {
        free(host->inbox);
        free(host->image);
        free(host);
    }
}

/* --- lateness ------------------------------------------------------------- */

/* Draws and returns the end of a delay that begins at `from_us`, now or
 * later. */
static uint64_t draw_end(struct sim_cluster *cluster, struct sim_host *host,
                         const struct sim_distribution *time, uint64_t from_us)
{
    uint64_t us =
        cluster->errors_ended ? 0 : sim_distribution_draw(time, &host->prng);
    if (us == 0) {
        return from_us;
    }
    uint64_t end_us = from_us + us < LATEST_US ? from_us + us : LATEST_US;
    host->longest_us = sim_max(host->longest_us, end_us - cluster->now_us);
    host->late_until_us = sim_max(host->late_until_us, end_us);
    cluster->late_until_us = sim_max(cluster->late_until_us, end_us);
    return end_us;
}

static void plan(struct sim_cluster *cluster, uint32_t node, enum task task,
                 uint64_t time_us)
{
    sim_event_queue_push(cluster->queue, time_us, SIM_QUEUE_HOST, node,
                         (uint64_t)cluster->machines[node].incarnation * TASKS +
                             task);
}

/* Draws once for each deadline, and not for one that the node sets while its
 * timer is already late. */
uint64_t host__timer_us(struct sim_cluster *cluster, uint32_t node)
{
    const struct sim_machine *machine = &cluster->machines[node];
    struct sim_host *host = machine->host;
    struct sim_host_state *state = &host->state;
    if (cluster->now_us > state->timer_us &&
        machine->timer_local_us != state->timer_local_us &&
        (cluster->type->assumes & SIM_ASSUMES_TICKS) == 0) {
        state->timer_local_us = machine->timer_local_us;
        state->timer_us =
            draw_end(cluster, host, &host->settings->timer, cluster->now_us);
    }
    return sim_max(state->timer_us, cluster->now_us);
}

void host__owe_report(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_host *host = cluster->machines[node].host;
    if (!host->state.owes_report) {
        host->state.owes_report = true;
        host->state.report_us =
            draw_end(cluster, host, &host->settings->written, cluster->now_us);
        plan(cluster, node, TASK_REPORT, host->state.report_us);
    }
}

uint64_t host__departure_us(struct sim_cluster *cluster, uint32_t node,
                            uint64_t after_write)
{
    struct sim_host *host = cluster->machines[node].host;
    bool awaits_report =
        after_write > host->state.reported_write_id &&
        (cluster->type->permits & SIM_PERMITS_SEND_BEFORE_WRITTEN) == 0;
    return draw_end(
        cluster, host, &host->settings->send,
        sim_max(cluster->now_us, awaits_report ? host->state.report_us : 0));
}

bool host__defer_snapshot(struct sim_cluster *cluster, uint32_t node,
                          const struct sim_input *input)
{
    const struct sim_machine *machine = &cluster->machines[node];
    struct sim_host *host = machine->host;
    size_t size = input->snapshot.size;
    if (cluster->type->begin_snapshot == NULL) {
        return false;
    }
    uint64_t end_us = draw_end(cluster, host, &cluster->scenario->snapshot_save,
                               cluster->now_us);
    if (end_us == cluster->now_us) {
        return false;
    }
    host->state.is_saving = true;
    host->state.snapshot = *input;
    if (size > 0) {
        host->image = sim_grow(host->image, &host->image_capacity, size, 1);
        memcpy(host->image, input->snapshot.image, size);
        host->state.snapshot.snapshot.image = host->image;
    }
    cluster__begin_call(cluster, node, SIM_FUNCTION_STEP);
    cluster->type->begin_snapshot(machine->node, size);
    cluster__end_call(cluster);
    plan(cluster, node, TASK_SNAPSHOT, end_us);
    return true;
}

/* --- a state machine that takes time -------------------------------------- */

void host__work(struct sim_cluster *cluster, uint32_t node,
                const struct sim_output *output)
{
    const struct sim_machine *machine = &cluster->machines[node];
    struct sim_host *host = machine->host;
    bool restores = output->kind == SIM_OUTPUT_RESTORE;
    const struct sim_distribution *time =
        restores ? &cluster->scenario->snapshot_restore
                 : &host->settings->apply;
    uint32_t n = restores ? output->restore.size > 0 : output->apply.n_entries;
    uint64_t from_us = sim_max(cluster->now_us, host->state.busy_until_us);
    uint64_t end_us = from_us;
    for (uint32_t i = 0; i < n; i++) {
        end_us = draw_end(cluster, host, time, end_us);
    }
    if (end_us == from_us) {
        return;
    }
    host->state.busy_until_us = end_us;
    cluster->busy_until_us = sim_max(cluster->busy_until_us, end_us);
    if (end_us - from_us > machine->options->heartbeat_interval_us) {
        host->state.stalled_until_us = end_us;
        cluster->counts.role_changes++;
        plan(cluster, node, TASK_UNSTALL, end_us);
        SIM_REPORT(cluster,
                   restores ? SIM_WORLD_SLOW_RESTORE : SIM_WORLD_SLOW_APPLY,
                   .node = node, .number = end_us - from_us);
    }
}

bool host__defer_input(struct sim_cluster *cluster, uint32_t node,
                       const struct sim_event *event)
{
    struct sim_host *host = cluster->machines[node].host;
    struct sim_host_state *state = &host->state;
    if (state->is_serving ||
        (state->inbox_count == 0 && state->busy_until_us <= cluster->now_us)) {
        return false;
    }
    if (state->inbox_count == 0) {
        plan(cluster, node, TASK_INBOX, state->busy_until_us);
    }
    host->inbox = cluster__grow_ring(host->inbox, &host->inbox_capacity,
                                     state->inbox_first, state->inbox_count,
                                     sizeof *host->inbox);
    host->inbox[cluster__ring_at(state->inbox_first, state->inbox_count++,
                                 host->inbox_capacity)] = *event;
    return true;
}

static struct sim_event take_from_inbox(struct sim_host *host)
{
    struct sim_host_state *state = &host->state;
    struct sim_event event = host->inbox[state->inbox_first];
    state->inbox_first =
        cluster__ring_at(state->inbox_first, 1, host->inbox_capacity);
    state->inbox_count--;
    return event;
}

/* Serves one input, because the run looks at the cluster after each event. */
static void serve_inbox(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_host *host = cluster->machines[node].host;
    struct sim_host_state *state = &host->state;
    if (state->busy_until_us <= cluster->now_us) {
        struct sim_event event = take_from_inbox(host);
        state->is_serving = true;
        sim_cluster_handle(cluster, &event);
        state->is_serving = false;
    }
    if (state->inbox_count > 0) {
        plan(cluster, node, TASK_INBOX,
             sim_max(cluster->now_us, state->busy_until_us));
    }
}

/* --- events --------------------------------------------------------------- */

void host__reset(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_host *host = cluster->machines[node].host;
    while (host->state.inbox_count > 0) {
        struct sim_event event = take_from_inbox(host);
        if (event.kind == SIM_QUEUE_RECEIPT) {
            cluster__drop_packet(cluster, (uint32_t)event.b);
        }
    }
    host->state = (struct sim_host_state){0};
}

void host__event(struct sim_cluster *cluster, const struct sim_event *event)
{
    uint32_t node = event->a;
    const struct sim_machine *machine = &cluster->machines[node];
    struct sim_host_state *state = &machine->host->state;
    if (machine->node == NULL || event->b / TASKS != machine->incarnation) {
        return;
    }
    switch ((enum task)(event->b % TASKS)) {
    case TASK_REPORT:
        if (state->owes_report && !host__defer_input(cluster, node, event)) {
            state->owes_report = false;
            state->reported_write_id = machine->durable_write_id;
            cluster__report_written(cluster, node);
        }
        break;
    case TASK_SNAPSHOT:
        if (!host__defer_input(cluster, node, event)) {
            state->is_saving = false;
            cluster__step(cluster, node, &state->snapshot);
        }
        break;
    case TASK_INBOX:
        serve_inbox(cluster, node);
        break;
    case TASK_UNSTALL:
        cluster->counts.role_changes++;
        break;
    case TASKS:
        break;
    }
}
