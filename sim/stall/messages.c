/* Adds to a stalled run's diagnosis which messages and snapshots were lost,
 * slow or never sent, and their "origin": the fault or rule that lost them. */
#include "sim/configuration.h"
#include "sim/stall/internal.h"
#include "sim/world/network.h"

bool stall__knows_kinds(const struct stall *stall)
{
    return stall->rec->has_readable_messages || stall->rec->n_messages == 0;
}

static bool rule_matches(const struct sim_message_rule *rule,
                         const struct rec_message *sent)
{
    return (rule->from == SIM_NONE || rule->from == sent->from) &&
           (rule->to == SIM_NONE || rule->to == sent->to) &&
           (!rule->has_kind || rule->kind == sent->message.kind);
}

void stall__add_origin(struct stall *stall, const struct rec_message *lost)
{
    const struct sim_scenario *scenario = stall->scenario;
    if (lost == NULL) {
        return;
    }
    const struct sim_epoch *epoch =
        sim_timeline_at(stall->timeline, lost->left_us);
    if (sim_set_has(&epoch->of[lost->from].degraded, lost->to)) {
        stall__add_faults(stall, SIM_CAUSE_FAULTS_MEANWHILE, lost->left_us,
                          NULL);
        return;
    }
    for (uint32_t i = 0; i < scenario->n_rules; i++) {
        if (scenario->rules[i].lost &&
            rule_matches(&scenario->rules[i], lost) &&
            sim_network_has_used(stall->cluster->network, i)) {
            STALL_ADD(stall, SIM_CAUSE_LOSSY_RULE, .index = i);
            return;
        }
    }
    for (uint32_t i = scenario->n_links; i > 0; i--) {
        const struct sim_link_override *link = &scenario->links[i - 1];
        if (link->has_drop &&
            sim_network_override_covers(link, lost->from, lost->to)) {
            STALL_ADD(stall, SIM_CAUSE_LOSSY_LINK, .index = i - 1,
                      .ppm = link->settings.drop_ppm);
            return;
        }
    }
}

bool stall__losses(struct stall *stall, const struct stall_traffic *traffic)
{
    const struct stall_counts *all = &traffic->all;
    struct sim_cause cause = {.other = traffic->from, .node = traffic->to};
    for (int kind = 0; kind < SIM_MESSAGE_KIND_COUNT; kind++) {
        const struct stall_counts *own = &traffic->by_kind[kind];
        if (own->sent > 1 && own->lost == own->sent &&
            2 * own->lost > all->lost && all->lost < all->sent) {
            cause.message = (enum sim_message_kind)kind;
            cause.count = own->sent;
            stall__add(stall, SIM_CAUSE_KIND_LOST, cause);
            stall__add_origin(stall, own->last_lost);
            return true;
        }
    }
    uint64_t percent =
        all->lost > 0 ? (100 * all->lost + all->sent / 2) / all->sent : 0;
    cause.ppm = percent * 10000;
    if (percent > 0) {
        stall__add(stall, SIM_CAUSE_MESSAGES_LOST, cause);
        stall__add_origin(stall, all->last_lost);
    }
    return percent > 0;
}

void stall__add_message_time(struct stall *stall,
                             const struct stall_traffic *traffic)
{
    uint64_t bandwidth =
        traffic->from == SIM_NONE || traffic->to == SIM_NONE
            ? stall->scenario->network.bandwidth
            : sim_network_bandwidth(stall->cluster->network, traffic->from,
                                    traffic->to);
    if (traffic->all.arrived > 0) {
        STALL_ADD(stall, SIM_CAUSE_MESSAGE_TIME, .other = traffic->from,
                  .node = traffic->to, .took_us = traffic->mean_us);
    }
    if (bandwidth > 0) {
        STALL_ADD(stall, SIM_CAUSE_BANDWIDTH, .per_second = bandwidth);
    }
}

bool stall__snapshots(struct stall *stall, uint32_t node, uint64_t until_us)
{
    struct stall_traffic traffic = stall__traffic(
        stall, SIM_NONE, node, (struct sim_interval){0, until_us});
    const struct rec_message *last = traffic.snapshot;
    const struct rec_record *r =
        sim_rec_last_before(stall->rec, node, until_us);
    if (last == NULL ||
        (r != NULL && r->view.last.index >= last->message.place.index)) {
        return false;
    }
    STALL_ADD(stall, SIM_CAUSE_SNAPSHOT_INCOMPLETE,
              .time = {last->left_us, until_us}, .node = node,
              .other = last->from, .index = last->message.place.index);
    if (traffic.snapshots > 1) {
        STALL_ADD(stall, SIM_CAUSE_SNAPSHOTS_OUTDATED,
                  .count = traffic.snapshots);
    }
    return true;
}

void stall__no_message(struct stall *stall, const struct sim_symptom *symptom)
{
    const struct sim_trigger *trigger = symptom->trigger;
    struct stall_traffic traffic =
        stall__traffic(stall, trigger->from, trigger->to, symptom->time);
    const struct stall_counts *counts = &traffic.by_kind[trigger->message];
    if (counts->arrived == 0 && stall__knows_kinds(stall)) {
        STALL_ADD(stall,
                  counts->sent > 0 ? SIM_CAUSE_KIND_NOT_ARRIVED
                                   : SIM_CAUSE_KIND_NOT_SENT,
                  .time = symptom->time, .other = trigger->from,
                  .node = trigger->to, .message = trigger->message,
                  .count = counts->sent);
        stall__add_origin(stall, counts->last_lost);
    }
}
