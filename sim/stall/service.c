/* Diagnoses why a run had too few commits, reads or answers (the symptom): a
 * gap with none, or slowness. Also picks the interval that a report shows. */
#include "sim/clients/clients.h"
#include "sim/stall/internal.h"

static bool is_about_service(enum sim_symptom_kind kind)
{
    return kind == SIM_SYMPTOM_FEW_COMMITS || kind == SIM_SYMPTOM_FEW_READS ||
           kind == SIM_SYMPTOM_FEW_RESPONSES;
}

uint64_t stall__count_served(enum sim_symptom_kind kind,
                             const struct stall_activity *activity)
{
    return (kind != SIM_SYMPTOM_FEW_READS ? activity->commands.served : 0) +
           (kind != SIM_SYMPTOM_FEW_COMMITS ? activity->reads.served : 0);
}

static struct sim_interval longest_gap(enum sim_symptom_kind kind,
                                       const struct stall_activity *activity)
{
    return kind == SIM_SYMPTOM_FEW_COMMITS ? activity->commands.gap
           : kind == SIM_SYMPTOM_FEW_READS ? activity->reads.gap
                                           : activity->unanswered;
}

/* Returns whether `part_us` without service explains the symptom: at the pace
 * of the rest, there would have been enough. Half of the time always does. */
static bool explains_shortfall(const struct sim_symptom *symptom,
                               const struct stall_activity *activity,
                               uint64_t part_us)
{
    uint64_t all_us = sim_length_us(symptom->time);
    if (part_us >= all_us / 2) {
        return all_us > 0;
    }
    uint64_t served = stall__count_served(symptom->kind, activity);
    uint64_t each_us = served > 0 ? (all_us - part_us) / served : all_us;
    return part_us >= all_us / 8 &&
           (each_us == 0 || all_us / each_us >= symptom->count);
}

/* Adds why none came in the gap. Returns false if the cluster worked, but too
 * slowly for its clients, or if nothing shows which node led. */
static bool explain_gap(struct stall *stall, enum sim_symptom_kind kind,
                        struct sim_interval gap)
{
    struct sim_extent led;
    uint32_t leader = stall__main_leader(stall, gap, &led);
    if (stall__no_majority(stall, gap)) {
        return true;
    }
    if (!stall__knows_leaders(stall)) {
        return false;
    }
    if (leader == SIM_NONE || led.us < sim_length_us(gap) / 2) {
        STALL_ADD(stall, SIM_CAUSE_LEADERLESS, .time = gap);
        stall__few_elections(stall, gap);
        return true;
    }
    const struct sim_epoch *epoch =
        sim_timeline_at(stall->timeline, sim_middle_us(led.longest));
    struct stall_activity within = stall__activity(stall, led.longest);
    if ((epoch->of[leader].states & SIM_STATE_NO_CLIENTS) == 0 &&
        kind == SIM_SYMPTOM_FEW_RESPONSES &&
        stall__count_served(kind, &within) > 1) {
        return false;
    }
    stall__stuck_leader(stall, kind, leader, led.longest);
    return true;
}

/* Adds that reads through the log make up the shortfall; false if not. */
static bool reads_were_logged(struct stall *stall,
                              const struct sim_symptom *symptom)
{
    uint64_t logged = sim_clients_count(stall->clients).reads_logged;
    if (symptom->kind != SIM_SYMPTOM_FEW_READS || symptom->count == 0 ||
        logged == 0 || logged + stall->cluster->counts.reads < symptom->count) {
        return false;
    }
    STALL_ADD(stall, SIM_CAUSE_READS_THROUGH_LOG, .count = logged);
    return true;
}

void stall__service(struct stall *stall, const struct sim_symptom *symptom)
{
    struct stall_activity activity = stall__activity(stall, symptom->time);
    struct sim_interval gap = longest_gap(symptom->kind, &activity);
    uint64_t leaderless_us =
        stall__knows_leaders(stall)
            ? sim_timeline_extent(stall->timeline, symptom->time, SIM_NONE,
                                  SIM_STATE_LEADER)
                  .us
            : 0;
    struct sim_cause leaderless = {.took_us = leaderless_us};
    bool by_gap = explains_shortfall(symptom, &activity, sim_length_us(gap));
    if (!by_gap && leaderless_us > 0 &&
        explains_shortfall(symptom, &activity, leaderless_us)) {
        stall__add(stall, SIM_CAUSE_LEADERLESS_IN_ALL, leaderless);
        by_gap = true;
    }
    if ((activity.reads.asked == 0 || !by_gap) &&
        activity.commands.served > 0 && reads_were_logged(stall, symptom)) {
        return;
    }
    if (by_gap && explain_gap(stall, symptom->kind, gap)) {
        return;
    }
    stall__slow_service(stall, symptom, &activity);
    if (!by_gap && leaderless_us > sim_length_us(symptom->time) / 8) {
        stall__add(stall, SIM_CAUSE_LEADERLESS_IN_ALL, leaderless);
    }
    stall__add_faults(stall, SIM_CAUSE_FAULTS_MEANWHILE, sim_middle_us(gap),
                      NULL);
}

void sim_stall_diagnose_leader(const struct sim_stall_observer *observer,
                               const struct sim_symptom *symptom,
                               struct sim_diagnosis *diagnosis)
{
    struct stall stall = stall__begin(observer, diagnosis);
    if (!is_about_service(symptom->kind)) {
        return;
    }
    struct stall_activity activity = stall__activity(&stall, symptom->time);
    struct sim_interval gap = longest_gap(symptom->kind, &activity);
    struct sim_extent led;
    uint32_t leader = stall__main_leader(&stall, gap, &led);
    if (leader != SIM_NONE && led.us >= sim_length_us(gap) / 8 &&
        explains_shortfall(symptom, &activity, sim_length_us(gap))) {
        stall__stuck_leader(&stall, symptom->kind, leader, led.longest);
    }
}

struct sim_interval sim_stall_focus(const struct sim_stall_observer *observer,
                                    const struct sim_symptom *symptom)
{
    struct sim_diagnosis unused;
    struct stall stall = stall__begin(observer, &unused);
    struct sim_interval time = symptom->time;
    if (is_about_service(symptom->kind)) {
        struct stall_activity activity = stall__activity(&stall, time);
        return longest_gap(symptom->kind, &activity);
    }
    if (symptom->kind == SIM_SYMPTOM_SLOW_RESPONSE) {
        return (struct sim_interval){symptom->wait->from_us,
                                     symptom->wait->until_us};
    }
    if (symptom->kind == SIM_SYMPTOM_FEW_ELECTIONS) {
        return sim_timeline_extent(stall.timeline, time, SIM_NONE,
                                   SIM_STATE_LEADER)
            .longest;
    }
    /* Since the leader last changed. */
    size_t i = sim_timeline_find(stall.timeline, time.until_us);
    uint32_t leader = sim_timeline_get(stall.timeline, i)->leader;
    while (i > 0 && sim_timeline_get(stall.timeline, i - 1)->leader == leader) {
        i--;
    }
    return (struct sim_interval){sim_timeline_get(stall.timeline, i)->from_us,
                                 time.until_us};
}
