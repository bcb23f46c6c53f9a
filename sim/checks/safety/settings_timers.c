/* Checks that a node obeys its timer settings: election timeouts, heartbeats,
 * and when a leader steps down. */

#include "sim/base/numbers.h"
#include "sim/checks/safety/settings.h"
#include "sim/checks/safety/settings_internal.h"

/* No Raft draws its election timeout from so wide a range. */
#define FAR_TIMEOUTS 10u

uint64_t settings__longest_timeout_us(const struct sim_settings *settings,
                                      const struct settings_node *node)
{
    return sim_max(
        sim_settings_longest_timeout_us(settings->type, node->options),
        sim_max(node->own_timeout_us, node->pending_timeout_us));
}

/* A candidate with threads shows the earliest of all its timers. While it saves
 * its vote, that may be one of minutes, such as for its next snapshot. So a
 * timer that is so far away is not its election timeout if an earlier one
 * replaces it. */
static void take_timer_of_candidate(struct settings_node *node,
                                    uint64_t deadline_us)
{
    bool is_far = node->pending_timeout_us >
                  FAR_TIMEOUTS * node->options->election_timeout_max_us;
    if (!is_far || deadline_us >= node->pending_deadline_us) {
        node->own_timeout_us =
            sim_max(node->own_timeout_us, node->pending_timeout_us);
    }
    node->pending_timeout_us = deadline_us - node->now_us;
    node->pending_deadline_us = deadline_us;
}

/* Allows a node of lower priority two of the shortest timeouts more. */
void settings__check_deadline(struct sim_settings *settings,
                              const struct sim_observation *seen,
                              uint64_t deadline_us)
{
    struct settings_node *node = &settings->nodes[seen->node];
    if (!promises(settings, SIM_PROMISES_TIMEOUTS)) {
        if (seen->after->role == SIM_CANDIDATE && deadline_us > node->now_us) {
            take_timer_of_candidate(node, deadline_us);
        }
        return;
    }

    const struct sim_node_options *options = node->options;
    bool leads = seen->after->role == SIM_LEADER;
    uint64_t most_us = leads ? options->heartbeat_interval_us
                             : options->election_timeout_max_us;
    if (!sim_configuration_is_voter(&node->members, seen->node)) {
        return;
    }
    if (!leads && node->saw_priorities) {
        most_us += 2 * options->election_timeout_min_us;
    }
    if (is_first_violation(settings, deadline_us > node->now_us + most_us)) {
        sim_show_duration(settings->evidence, "it sets its timer to",
                          deadline_us - node->now_us);
        sim_show_duration(settings->evidence, "allowed", most_us);
        checker__violate(
            settings->checker,
            leads ? SIM_CHECK_HEARTBEAT_LATE : SIM_CHECK_TIMEOUT_TOO_LONG,
            seen->node, SIM_NONE,
            "node %u sets its timer %s ahead, but \"%s\" allows for %s.",
            seen->node, sim_span(deadline_us - node->now_us).text,
            leads ? "heartbeat_interval" : "election_timeout",
            sim_span(most_us).text);
    }
}

void settings__check_waited(struct sim_settings *settings, enum sim_check check,
                            uint32_t id, uint32_t to, bool has_leader)
{
    const struct settings_node *node = &settings->nodes[id];
    uint64_t least_us = node->options->election_timeout_min_us;
    uint64_t waited_us = node->now_us - node->heard_leader_us;
    if (is_first_violation(settings, has_leader && waited_us < least_us)) {
        sim_show_duration(settings->evidence, "since it heard its leader",
                          waited_us);
        sim_show_duration(settings->evidence, "shortest election timeout",
                          least_us);
        checker__violate(settings->checker, check, id, to,
                         "node %u %s %s after it heard from its leader, but "
                         "\"election_timeout\" begins at %s.",
                         id,
                         to == SIM_NONE
                             ? "campaigns"
                             : sim_phrase("grants node %u a pre-vote", to).text,
                         sim_span(waited_us).text, sim_span(least_us).text);
    }
}

/* Checks that by its last timer the leader had sent each member something
 * within the interval. A leader that lacks memory may drop messages. */
static void check_heartbeats(struct sim_settings *settings, uint32_t id)
{
    const struct settings_node *node = &settings->nodes[id];
    struct sim_set members = sim_configuration_members(&node->members);
    uint64_t interval_us = node->options->heartbeat_interval_us;
    for (uint32_t to = sim_set_next(&members, SIM_NONE);
         to != SIM_NONE && !node->has_failed_call &&
         node->options->failed_allocations_ppm == 0;
         to = sim_set_next(&members, to)) {
        if (to != id && !sim_set_has(&node->unreached, to) &&
            is_first_violation(settings, node->peers[to].sent_us + interval_us <
                                             node->timer_us)) {
            sim_show_duration(settings->evidence, "it sent nothing for",
                              node->timer_us - node->peers[to].sent_us);
            sim_show_duration(settings->evidence, "heartbeat interval",
                              interval_us);
            sim_show_node(settings->evidence, "to", to);
            checker__violate(
                settings->checker, SIM_CHECK_HEARTBEAT_LATE, id, to,
                "leader %u sent node %u nothing for %s, but "
                "\"heartbeat_interval\" is %s.",
                id, to, sim_span(node->timer_us - node->peers[to].sent_us).text,
                sim_span(interval_us).text);
        }
    }
}

/* Checks that a leader hears a majority. Time counts only while it sends
 * heartbeats, so a pause or a role that is shown late does not fail. It may
 * look once per election timeout, and just miss the last answers. */
static void check_quorum(struct sim_settings *settings, uint32_t id)
{
    struct settings_node *node = &settings->nodes[id];
    const struct sim_node_options *options = node->options;
    uint64_t passed_us = node->now_us - node->beat_us;
    node->beat_us = node->now_us;
    node->unheard_us += sim_min(passed_us, options->heartbeat_interval_us);
    sim_set_add(&node->heard, id);
    if (settings__is_quorum(settings, node, &node->heard)) {
        node->heard = (struct sim_set){{0}};
        node->unheard_us = 0;
    }
    uint64_t timeout_us = settings__longest_timeout_us(settings, node);
    if (is_first_violation(settings, node->unheard_us > 3 * timeout_us)) {
        sim_show_tally(settings->evidence, "answered it", &node->heard,
                       &node->members);
        sim_show_duration(settings->evidence, "no majority for",
                          node->unheard_us);
        sim_show_duration(settings->evidence, "longest election timeout",
                          timeout_us);
        checker__violate(settings->checker, SIM_CHECK_QUORUM_NOT_CHECKED, id,
                         SIM_NONE,
                         "node %u still leads after it has not heard from a "
                         "majority for %s, although \"check_quorum\" is on.",
                         id, sim_span(node->unheard_us).text);
    }
}

/* After this many maximum election timeouts without a write, a disk is hung. */
#define HUNG_DISK_TIMEOUTS 3u

static void check_stepping_down(struct sim_settings *settings,
                                const struct sim_observation *seen)
{
    uint32_t id = seen->node;
    const struct settings_node *node = &settings->nodes[id];
    uint64_t waited_us =
        node->write_id > node->written_id ? node->now_us - node->disk_us : 0;

    /* If the node has not promised its timeouts, it may count by either end. */
    uint64_t longest_us = settings__longest_timeout_us(settings, node);
    uint64_t shortest_us = promises(settings, SIM_PROMISES_TIMEOUTS)
                               ? longest_us
                               : node->options->election_timeout_min_us;
    bool hangs = waited_us >= HUNG_DISK_TIMEOUTS * longest_us;
    bool works = waited_us < HUNG_DISK_TIMEOUTS * shortest_us;

    struct sim_set others =
        sim_set_without(&node->members.voters, &node->members.witnesses);
    struct sim_set responders = {{0}};
    sim_set_remove(&others, id);
    for (uint32_t from = 1; from <= settings->checker->n_nodes; from++) {
        uint64_t heard_us = node->peers[from].heard_us;
        if (from == id ||
            (heard_us > 0 && node->now_us - heard_us <
                                 node->options->election_timeout_min_us)) {
            sim_set_add(&responders, from);
        }
    }
    if (seen->after->role == SIM_LEADER) {
        if (is_first_violation(settings, hangs && !sim_set_is_empty(&others))) {
            sim_show_duration(settings->evidence, "no finished write for",
                              waited_us);
            sim_show_duration(settings->evidence, "longest election timeout",
                              longest_us);
            checker__violate(
                settings->checker, SIM_CHECK_LEADS_WITHOUT_DISK, id, SIM_NONE,
                "node %u still leads after its disk has finished no write for "
                "%s, although \"check_quorum\" is on.",
                id, sim_span(waited_us).text);
        }
    } else if (is_first_violation(
                   settings, works && sim_set_has(&node->members.voters, id) &&
                                 sim_configuration_is_quorum(&node->members,
                                                             &responders))) {
        sim_show_tally(settings->evidence, "answered it", &responders,
                       &node->members);
        checker__violate(
            settings->checker, SIM_CHECK_STEPS_DOWN_WITHOUT_CAUSE, id, SIM_NONE,
            "node %u steps down, although its disk works and a majority has "
            "answered it within the election timeout.",
            id);
    }
}

void settings__take_timer(struct sim_settings *settings,
                          const struct sim_observation *seen)
{
    struct settings_node *node = &settings->nodes[seen->node];
    bool leads_on =
        seen->before->role == SIM_LEADER && seen->after->role == SIM_LEADER;
    if (promises(settings, SIM_PROMISES_TIMEOUTS)) {
        if (leads_on) {
            check_heartbeats(settings, seen->node);
        } else if (seen->before->role == SIM_FOLLOWER &&
                   seen->before->leader != SIM_NONE &&
                   seen->after->role != SIM_FOLLOWER) {
            settings__check_waited(settings, SIM_CHECK_TIMEOUT_TOO_SHORT,
                                   seen->node, SIM_NONE, true);
        }
    }
    if (leads_on && has_feature(settings, SIM_FEATURE_CHECK_QUORUM) &&
        node->options->check_quorum &&
        (seen->kinds & sim_output_bit(SIM_OUTPUT_SEND)) != 0) {
        check_quorum(settings, seen->node);
    }
    if (seen->before->role == SIM_LEADER && node->options->check_quorum &&
        promises(settings, SIM_PROMISES_STEPPING_DOWN)) {
        check_stepping_down(settings, seen);
    }
    node->timer_us = node->now_us;
}
