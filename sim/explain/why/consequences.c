/* Says which broken rule can lead to the violation of which property. A run
 * ends at its first violation, so a row has only the properties that can be the
 * first to fail. For example, a second vote can make logs differ, but only by
 * way of two leaders in one term, and that would have ended the run. */
#include "sim/explain/why/consequences.h"

#include <string.h>

#include "sim/explain/why/internal.h"

#define BIT(property) (1u << (property))

/* Sets of properties. Members are in the log, so a wrong commit or a wrong log
 * can also spoil an election. */
enum {
    PROMISES = BIT(SIM_DURABLE_BEFORE_ACKNOWLEDGED),
    BEHAVIOUR = BIT(SIM_SETTINGS_OBEYED) | BIT(SIM_CLIENT_PROGRAMS),
    SERVICE = BIT(SIM_PROGRESS) | BEHAVIOUR,
    READS = BIT(SIM_LINEARIZABILITY) | BEHAVIOUR,
    ELECTIONS = BIT(SIM_ELECTION_SAFETY) | BIT(SIM_ONE_VOTE_PER_TERM) |
                PROMISES | SERVICE,
    STATE = BIT(SIM_STATE_MACHINE_SAFETY) | BIT(SIM_SNAPSHOT_OF_COMMITTED) |
            BIT(SIM_SNAPSHOT_EQUALS_REPLAY) | BIT(SIM_EXACTLY_ONCE) | READS |
            SERVICE,
    COMMITS = BIT(SIM_LEADER_COMPLETENESS) | BIT(SIM_COMMITTED_ON_QUORUM) |
              BIT(SIM_MONOTONIC_COMMIT) | BIT(SIM_ONE_CHANGE_AT_A_TIME) |
              BIT(SIM_CONFIGURATION_MATCHES_LOG) | BIT(SIM_ELECTION_SAFETY) |
              PROMISES | STATE,
    LOGS = BIT(SIM_LOG_MATCHING) | BIT(SIM_LEADER_APPEND_ONLY) | COMMITS,
};

#define ANYTHING UINT32_MAX

/* A rule about availability needs a row only if it leads to more than SERVICE.
 */
static const struct {
    const char *rule;
    uint32_t properties;
} consequences[] = {
    {"term_never_falls", ANYTHING},
    {"higher_term_wins", ANYTHING},
    {"one_vote", ELECTIONS},
    {"no_vote_in_new_term", ELECTIONS | COMMITS},
    {"vote_for_newer_log", COMMITS},
    {"majority_elects", ELECTIONS | LOGS},
    {"told_by_leader", READS | SERVICE},
    {"heeds_leader", READS | SERVICE},

    {"leader_appends", LOGS},
    {"consistency_check", LOGS},
    {"conflict_is_deleted", LOGS},
    {"appends_what_is_sent", LOGS},
    {"no_match_is_deleted", LOGS},
    {"committed_stays", LOGS},
    {"logs_what_is_asked", STATE},

    {"change_by_majorities", COMMITS},
    {"changes_one_by_one", COMMITS},
    {"change_after_own_entry", COMMITS},
    {"latest_members", COMMITS},
    {"change_as_asked", COMMITS},

    {"commit_never_falls", COMMITS},
    /* A follower may take its committed entries to match those of any leader.
     */
    {"commit_within_request", LOGS},
    {"majority_commits", COMMITS},
    {"own_term_commits", COMMITS},
    {"applies_committed", COMMITS},
    {"applies_durable", STATE},
    {"sessions_are_replicated", STATE},

    {"snapshot_by_term", LOGS},
    {"snapshot_never_falls", LOGS},
    {"snapshot_of_applied", LOGS},
    {"snapshot_replaces_log", LOGS},
    {"snapshot_is_replay", COMMITS},
    {"begins_with_snapshot", STATE},

    {"leader_replicates", ELECTIONS | LOGS},
    {"names_previous", LOGS},
    {"names_own_entry", LOGS},
    /* The node may really have another log than it has saved. */
    {"names_last_entry", LOGS},
    {"acknowledges_match", COMMITS},
    {"witness_follows", BIT(SIM_COMMITTED_ON_QUORUM) | SERVICE},
    {"durable_first", ANYTHING},
    {"log_as_written", ANYTHING},

    {"witness_has_no_state", READS},
    {"follower_asks", READS},
    {"read_after_own_entry", READS},
    {"read_of_applied", READS},
    {"lease_excludes_leaders", READS},
    {"read_confirmed", READS},
};

static uint32_t consequences_of(const struct sim_rule *rule)
{
    for (size_t i = 0; i < sizeof consequences / sizeof *consequences; i++) {
        if (strcmp(consequences[i].rule, rule->name) == 0) {
            return consequences[i].properties;
        }
    }
    return rule->kind == SIM_AVAILABILITY ? SERVICE : ANYTHING;
}

bool sim_why_can_lead_to(const struct sim_rule *rule,
                         enum sim_property property)
{
    return (consequences_of(rule) & BIT(property)) != 0;
}

bool why__can_cause(const struct sim_rule *rule, uint64_t step,
                    const struct sim_violation *violation)
{
    return violation == NULL ||
           sim_why_can_lead_to(rule, violation->property) ||
           (step == violation->step && rule->kind == SIM_SAFETY &&
            violation->property != SIM_PROGRESS);
}
