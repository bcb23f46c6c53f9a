/* Frees old parts of the log tree, of what the checker knows index by index,
 * and of configurations, so that memory follows what is alive and not the steps
 * so far.
 *
 * It frees what lies below the highest index F that is committed, and up to
 * which each machine, up, paused or down, has its log in a durable snapshot:
 * its entries, on its disk and in its memory, begin after F, it has applied and
 * holds committed all up to F, and all logs that it may go on from contain the
 * committed entry at F. No request that is under way begins before F. Servers
 * never go back behind what is durable, so from then on a correct one asks for
 * nothing below F, and a broken one that does is told so: a write, or a
 * restored snapshot, whose place "no log has" breaks the contract, and entries
 * applied from nowhere break State Machine Safety.
 *
 * So nothing is freed while a machine has no snapshot, or an old one: one that
 * was never a member, is no longer one, or is down for long. Machines that
 * refuse to start for good do not count. Nothing is ever freed where
 *   - a disk may go back behind what was durable,
 *   - the run is recorded (sim/explain/record/ tells of entries since the
 * start),
 *   - the nodes are programs, whose adapter reads whole logs,
 *   - /expect/log counts entries from the first on.
 *
 * What still grows with the steps: leaders of terms that some disk has not
 * reached, and what clients remember. */
#include "sim/base/numbers.h"
#include "sim/engine/world/cluster_internal.h"

/* The least number of new tree nodes between two attempts. It is small enough
 * that they stay in the processor's cache, and large enough that the attempts
 * cost next to nothing. */
#define USUAL_WAIT 2048u

/* Where values are large, an attempt costs less than one entry. */
#define LARGE_WAIT 8u

/* --- whether, and when ---------------------------------------------------- */

static bool expects_logs(const struct sim_expect *expect)
{
    bool expects = expect->whole.n_logs > 0;
    for (uint32_t i = 0; i < expect->n_during; i++) {
        expects = expects || expect->during[i].n_logs > 0;
    }
    return expects;
}

static uint32_t usual_wait(const struct sim_cluster *cluster)
{
    if (world_of(cluster)->reclaim_every > 0) {
        return world_of(cluster)->reclaim_every;
    }
    uint32_t left =
        sim_log_tree_count(cluster->tree) - sim_log_tree_base(cluster->tree);
    return left / 2 > USUAL_WAIT ? left / 2 : USUAL_WAIT;
}

static void wait_for(struct sim_cluster *cluster, uint32_t tree_nodes)
{
    uint32_t count = sim_log_tree_count(cluster->tree);
    world_of(cluster)->reclaim_wait = tree_nodes;
    world_of(cluster)->reclaim_at =
        (uint32_t)sim_min((uint64_t)count + tree_nodes, UINT32_MAX);
}

void cluster__plan_reclaim(struct sim_cluster *cluster,
                           const struct sim_run_options *options)
{
    struct world *world = world_of(cluster);
    world->reclaim_every = options->reclaim_every;
    if (options->reclaim_every == 0 &&
        cluster->scenario->workload.value_bytes > SIM_LARGE_VALUE_BYTES) {
        world->reclaim_every = LARGE_WAIT;
    }
    world->reclaim_at = UINT32_MAX;
    if (!observers__need_all(cluster) && !cluster->traits.needs_old_logs &&
        !sim_scenario_loses_writes(cluster->scenario) &&
        !expects_logs(&cluster->scenario->expect)) {
        wait_for(cluster, usual_wait(cluster));
    }
}

/* --- what is alive -------------------------------------------------------- */

struct survey {
    struct sim_tips live;  /* logs that have to contain the base */
    struct sim_tips asked; /* others that may be asked about */
    struct sim_set gone;   /* machines that never start again */
    uint64_t index;        /* F, as far as it is known */
};

static void lower(struct survey *survey, uint64_t index)
{
    if (index < survey->index) {
        survey->index = index;
    }
}

static void look_at_machine(const struct sim_cluster *cluster, uint32_t node,
                            struct survey *survey)
{
    const struct sim_machine *machine = &cluster->machines[node];
    if (machine->down_for_good) {
        sim_set_add(&survey->gone, node);
        sim_disk_tips(machine->disk, &survey->asked);
        return;
    }
    sim_disk_tips(machine->disk, &survey->live);
    lower(survey, sim_disk_first(machine->disk) - 1);
    if (machine->node != NULL) {
        sim_tips_add(&survey->live, machine->tip);
        lower(survey, machine->first_index - 1);
        lower(survey, machine->snapshot_index);
        lower(survey, machine->last_applied);
        lower(survey, machine->view.commit_index);
    }
}

/* Keeps what requests in flight refer to. Coverage looks at where a request
 * begins, and a node that takes an old snapshot for a new one has to be caught
 * by what it does, not by what was freed. */
static void look_at_packets(const struct sim_cluster *cluster,
                            struct survey *survey)
{
    uint32_t n = sim_packets_slots(cluster->packets);
    for (uint32_t slot = 0; slot < n; slot++) {
        const struct sim_message *message =
            sim_packets_message(cluster->packets, slot);
        if (message != NULL && (message->kind == SIM_MESSAGE_APPEND_REQUEST ||
                                message->kind == SIM_MESSAGE_INSTALL_REQUEST)) {
            lower(survey, message->place.index);
        }
    }
}

static void look_around(const struct sim_cluster *cluster,
                        struct survey *survey)
{
    *survey = (struct survey){.index = cluster->committed};
    for (uint32_t node = 1; node <= cluster->n && survey->index > 0; node++) {
        look_at_machine(cluster, node, survey);
    }
    if (survey->index == 0) {
        return;
    }
    look_at_packets(cluster, survey);
    observers__add_tips(cluster, &survey->gone, &survey->live, &survey->asked);
    for (size_t i = 0; i < survey->live.count; i++) {
        lower(
            survey,
            sim_log_tree_position(cluster->tree, survey->live.items[i]).index);
    }
}

/* Returns the log up to F if all live logs contain it. Otherwise a violation is
 * about to be found, and it returns SIM_NO_TIP. */
static sim_tip find_base(const struct sim_cluster *cluster,
                         const struct survey *survey)
{
    const struct sim_log_tree *tree = cluster->tree;
    if (survey->index == 0 || survey->live.count == 0) {
        return SIM_NO_TIP;
    }
    sim_tip base = observers__reclaimable(cluster, survey->live.items[0],
                                          survey->index, &survey->gone);
    for (size_t i = 0; base != SIM_NO_TIP && i < survey->live.count; i++) {
        if (!sim_log_tree_contains(tree, survey->live.items[i], base)) {
            return SIM_NO_TIP;
        }
    }
    return base;
}

/* --- freeing -------------------------------------------------------------- */

static void free_below(struct sim_cluster *cluster, const struct survey *survey,
                       sim_tip base)
{
    const struct sim_configuration *held[3] = {cluster->members, NULL, NULL};
    observers__reclaim(cluster,
                       sim_log_tree_position(cluster->tree, base).index,
                       &survey->gone, held + 1);
    sim_memberships_reclaim(cluster->memberships, base, held, 3);
    sim_log_tree_reclaim(cluster->tree, base, &survey->asked);
    for (uint32_t node = 1; node <= cluster->n; node++) {
        cluster__reclaim_omitted(&cluster->machines[node], base);
    }
}

/* Puts off an attempt that is not worth it yet, for longer each time. */
void cluster__reclaim(struct sim_cluster *cluster)
{
    struct world *world = world_of(cluster);
    /* The text of a broken contract needs the past. */
    if (cluster->contract[0] != '\0' || observers__need_all(cluster)) {
        return;
    }
    struct survey survey;
    look_around(cluster, &survey);
    sim_tip base = find_base(cluster, &survey);
    uint32_t before = sim_log_tree_base(cluster->tree);
    bool is_worth_it =
        base != SIM_NO_TIP && base > before &&
        (base - before >= USUAL_WAIT / 2 || world->reclaim_every > 0);
    if (is_worth_it) {
        free_below(cluster, &survey, base);
    }
    bool is_patient = !is_worth_it && world->reclaim_every == 0 &&
                      world->reclaim_wait <= UINT32_MAX / 2;
    wait_for(cluster,
             is_patient ? world->reclaim_wait * 2 : usual_wait(cluster));
    sim_tips_free(&survey.live);
    sim_tips_free(&survey.asked);
}
