#include "sim/checks/liveness/succession.h"

#include <assert.h>
#include <inttypes.h>

#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/evidence.h"

/* Each node may take over once, when it returns or by its priority. This many
 * more elections allow for timers that expire just before a heartbeat. */
#define SPARE_ELECTIONS 10u

static bool is_missed(const struct sim_succession *succession,
                      const struct sim_cluster *cluster)
{
    return succession->count > cluster->n + SPARE_ELECTIONS;
}

static bool has_candidate(const struct sim_cluster *cluster, uint64_t term)
{
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_view *view = &cluster->machines[node].view;
        if (view->role == SIM_CANDIDATE && view->hard_state.term == term) {
            return true;
        }
    }
    return false;
}

/* Returns whether neither a fault, a late host nor a removed node can have
 * deposed a leader. */
static bool has_to_stay(const struct sim_progress *progress, uint64_t since_us)
{
    return sim_faults_is_calm(progress->faults) &&
           progress->cluster->late_until_us <= since_us &&
           sim_majority_is_undisturbed(progress->cluster,
                                       progress->tolerance.injector, true);
}

void sim_succession_look(struct sim_succession *succession,
                         const struct sim_progress *progress, uint64_t since_us)
{
    const struct sim_cluster *cluster = progress->cluster;
    uint64_t term = cluster->machines[cluster->leader].view.hard_state.term;
    if (cluster->leader == SIM_NONE || term <= succession->term) {
        return;
    }
    assert(cluster->scenario->expect.settles);
    assert(succession->since_us <= since_us);
    bool is_next_term = term == succession->term + 1;
    succession->term = term;

    /* A change excuses later elections, but not a miss before it. */
    if (since_us != succession->since_us) {
        if (is_missed(succession, cluster)) {
            return;
        }
        succession->since_us = since_us;
        succession->count = 0;
    }

    /* A skipped term or a rival shows that a campaign has failed. */
    if (is_next_term && !has_candidate(cluster, term) &&
        has_to_stay(progress, since_us)) {
        succession->count++;
        succession->until_us = cluster->now_us;
    }
}

void sim_succession_report(const struct sim_succession *succession,
                           struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    if (!is_missed(succession, cluster)) {
        return;
    }
    assert(succession->since_us <= succession->until_us);
    struct sim_text text = {0};
    sim_text_add(&text,
                 "leaders do not stay: %" PRIu64
                 " were elected unopposed from %s to %s, although no fault "
                 "was active and nothing changed in that time.",
                 succession->count, sim_time(succession->since_us).text,
                 sim_time(succession->until_us).text);
    sim_show_number(sim_checker_new_evidence(cluster->checker),
                    "leaders elected", succession->count);
    struct sim_symptom symptom = {.kind = SIM_SYMPTOM_MANY_ELECTIONS,
                                  .time.from_us = succession->since_us,
                                  .time.until_us = succession->until_us};
    sim_progress_fail(progress, SIM_CHECK_LEADERS_DO_NOT_STAY, symptom, &text);
}
