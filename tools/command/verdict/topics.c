#include "tools/command/verdict/topics.h"

#include <string.h>

#include "sim/faults/asks.h"

#define MEMBERS SIM_FEATURE_MEMBERS
#define SERVICE .needs = SIM_FEATURE_SERVICE
#define DENSE .rank = TEST_DENSE
#define EARLY .rank = TEST_EARLY
#define REPLACED .yields = UINT32_MAX
#define OFTEN .recurs = true
#define ONCE .seeds = 1
#define TWICE .seeds = 2
#define WITH_STATE .sight = TEST_WITH_STATE
#define BY_ANSWERS .sight = TEST_BY_ANSWERS
#define ON(nodes) .min_nodes = (nodes), .max_nodes = (nodes)

const struct test_topic test_topics[] = {
    {.name = "churn",
     .about = "Each leader is deposed after a few commands, so logs diverge "
              "and replies come late.",
     .scenarios =
         {{.name = "churn", DENSE, WITH_STATE},
          {.name = "churn-reads", .needs = SIM_FEATURE_READS, DENSE},
          {.name = "churn-members", .needs = MEMBERS, DENSE, WITH_STATE}}},
    {.name = "minority-down",
     .about = "A minority crashes and stays down.",
     .scenarios = {{.name = "followers-down", REPLACED},
                   {.name = "leader-down"},
                   {.name = "followers-down-long", ON(3)}}},
    {.name = "minority-cut-off",
     .about = "A minority is cut off and stays so.",
     .scenarios = {{.name = "followers-cut-off", ONCE, REPLACED},
                   {.name = "leader-cut-off"},
                   {.name = "silent-from-start", ONCE, WITH_STATE},
                   {.name = "crowd-relayed", SERVICE, ON(3)}}},
    {.name = "minority-slow",
     .about = "The links of a minority become slow and stay so.",
     .scenarios = {{.name = "followers-slow", ONCE},
                   {.name = "leader-slow", ONCE}}},
    {.name = "catch-up",
     .about = "Followers miss many entries and have to catch up.",
     .scenarios = {{.name = "catch-up", ONCE, WITH_STATE},
                   {.name = "minority-changes", TWICE},
                   {.name = "slow-install",
                    .needs = SIM_FEATURE_SNAPSHOTS | SIM_FEATURE_PRE_VOTE |
                             SIM_FEATURE_CHECK_QUORUM},
                   {.name = "recoveries", TWICE, OFTEN, WITH_STATE}}},
    {.name = "elections",
     .about = "Votes come late or twice, and leaders are deposed while "
              "commands wait.",
     .scenarios = {{.name = "elections", TWICE, REPLACED},
                   {.name = "second-vote", ON(5), EARLY, WITH_STATE},
                   {.name = "commands-while-deposed", ON(3), WITH_STATE},
                   {.name = "request-deposed", SERVICE, ON(3), EARLY}}},
    {.name = "replication",
     .about = "Requests and replies are lost or late while clients write.",
     .scenarios = {{.name = "replication", ONCE, REPLACED},
                   {.name = "own-service", SERVICE, EARLY, .yields = 2},
                   {.name = "stale-entries", ON(3), EARLY, WITH_STATE},
                   {.name = "request-relayed", SERVICE, ON(3), EARLY}}},
    {.name = "partitions",
     .about = "The network splits, so logs diverge and have to be repaired.",
     .scenarios = {{.name = "partitions", TWICE, REPLACED},
                   {.name = "leads-again", ON(5), EARLY, WITH_STATE},
                   {.name = "long-logs", ON(3), EARLY}}},
    {.name = "figure-8",
     .about = "An entry of an old term reaches a majority, as in Figure 8 of "
              "the paper.",
     .scenarios =
         {{.name = "figure-8", ONCE, WITH_STATE},
          {.name = "figure-8-on-five", ON(5), EARLY, WITH_STATE},
          {.name = "request-truncated", SERVICE, ON(5), EARLY, WITH_STATE}}},
    {.name = "crashes",
     .about = "Nodes crash and restart, one or all.",
     .scenarios = {{.name = "crashes", TWICE, .yields = 1},
                   {.name = "absent-for-every-leader",
                    .needs = SIM_FEATURE_FILES,
                    ON(3),
                    WITH_STATE},
                   {.name = "acknowledged", EARLY, BY_ANSWERS, REPLACED},
                   {.name = "recovered-state",
                    SERVICE,
                    ON(3),
                    .seeds = 3,
                    OFTEN,
                    WITH_STATE,
                    REPLACED}}},
    {.name = "disks",
     .about = "Disks are slow, hang and fail, and crashes tear writes.",
     .scenarios =
         {{.name = "disks", ONCE},
          {.name = "files", .needs = SIM_FEATURE_FILES, TWICE, EARLY}}},
    {.name = "determinism",
     .about = "A run is made twice and compared step by step.",
     .scenarios = {{ONCE}},
     .twice = true},
    {.name = "single-node",
     .about = "A cluster of one node commits, crashes and commits again.",
     .scenarios = {{.name = "single-node", ON(1), EARLY}},
     .note = "This run has one node. A program that is not meant to run alone "
             "declares min_nodes."},
    {.name = "pre-vote",
     .about =
         "Followers are cut off and return, and must not disturb the leader.",
     .needs = SIM_FEATURE_PRE_VOTE,
     .owns = {"settings_obeyed.pre_vote_ignored",
              "settings_obeyed.pre_vote_disturbs",
              "settings_obeyed.pre_vote_misleads"}},
    {.name = "check-quorum",
     .about = "Leaders lose their majority and have to step down.",
     .needs = SIM_FEATURE_CHECK_QUORUM,
     .owns = {"settings_obeyed.quorum_not_checked",
              "settings_obeyed.steps_down_without_cause"}},
    {.name = "snapshots",
     .about = "Logs are compacted, and nodes crash while they send or store "
              "snapshots.",
     .needs = SIM_FEATURE_SNAPSHOTS,
     .scenarios = {{.name = "snapshots", REPLACED},
                   {.name = "busy-snapshots", ON(3), TWICE, EARLY},
                   {.name = "snapshot-over-conflict", ON(5), WITH_STATE},
                   {.name = "installed-state",
                    .needs = SIM_FEATURE_SERVICE,
                    ON(3),
                    EARLY}},
     .owns = {"snapshot_of_committed", "snapshot_equals_replay"}},
    {.name = "sessions",
     .about = "Clients repeat commands, which have to be applied once.",
     .needs = SIM_FEATURE_SESSIONS},
    {.name = "reads",
     .about = "Clients read while leaders are cut off, paused and replaced.",
     .needs = SIM_FEATURE_READS,
     .scenarios = {{.yields = 2}},
     .owns = {"progress.reads_do_not_work"}},
    {.name = "leases",
     .about = "Clients read by lease while clocks drift within their bound.",
     .needs = SIM_FEATURE_LEASES,
     .owns = {"progress.leases_do_not_work"}},
    {.name = "transfers",
     .about =
         "Leadership is transferred, also to nodes that are behind or down.",
     .needs = SIM_FEATURE_TRANSFER,
     .scenarios = {{.name = "transfers", REPLACED},
                   {.name = "transfer-to-absent", ON(3)},
                   {.name = "transfer-interrupted", ON(3), WITH_STATE}},
     .owns = {"progress.transfer_does_not_work"}},
    {.name = "members",
     .about = "Members are added and removed one at a time, under faults.",
     .needs = MEMBERS,
     .scenarios = {{.name = "members"},
                   {.name = "lost-change", ON(3), EARLY, WITH_STATE}},
     .owns = {"progress.change_does_not_work", "one_change_at_a_time",
              "configuration_matches_log"}},
    {.name = "joint-consensus",
     .about = "Several members change at once, under faults.",
     .needs = MEMBERS | SIM_FEATURE_JOINT,
     .scenarios = {{.name = "joint-consensus"},
                   {.name = "joint-minority", .min_nodes = 4}}},
    {.name = "witnesses",
     .about = "One voter stores no commands, while the others crash and are "
              "cut off.",
     .needs = MEMBERS | SIM_FEATURE_WITNESSES},
    {.name = "priorities",
     .about = "Voters that should lead crash and come back.",
     .needs = MEMBERS | SIM_FEATURE_PRIORITIES,
     .owns = {"progress.no_takeover"}},
    {.name = "back-pressure",
     .about = "The leader reaches its limit of uncommitted bytes.",
     .needs = SIM_FEATURE_BACK_PRESSURE},
    {.name = "little-memory",
     .about = "Some requests for memory fail.",
     .needs = SIM_FEATURE_FAILED_ALLOCATIONS},
    {.name = "unsynced",
     .about = "The power fails, and what was written without fsync is lost.",
     .needs = SIM_FEATURE_FILES,
     .scenarios = {{.name = "unsynced", EARLY},
                   {.name = "acknowledged-unsynced", EARLY, BY_ANSWERS}},
     .note = "In this run, the power failed, which loses what was written "
             "without fsync, and closes no connection."},
    {.name = "upgrade",
     .about = "Nodes are upgraded one at a time, under faults.",
     .needs = SIM_FEATURE_UPGRADE,
     .scenarios = {{.name = "upgrade", EARLY},
                   {.name = "upgrade-half-way", EARLY}}},
    {.name = "corruption",
     .about = "A node starts with a flipped bit in one of its files.",
     .needs = SIM_FEATURE_CORRUPTION,
     .scenarios = {{.name = "corrupted-log", .min_nodes = 3, EARLY},
                   {.name = "corrupted-start", .min_nodes = 3, EARLY},
                   {.name = "corrupted-snapshot",
                    .needs = SIM_FEATURE_SNAPSHOTS,
                    .min_nodes = 3,
                    EARLY}},
     .note = "This topic flips a bit in a file of one node. That node "
             "may end or repair itself, but must not vote or lead with less "
             "than it had stored."},
    {.name = "size",
     .about = "Values are large, logs are long, and hundreds of writes wait.",
     .scenarios = {{.name = "large-values", ON(3), .has_large_values = true},
                   {.name = "crowd", ON(3)},
                   {.name = "crowd-without-restarts", ON(3), BY_ANSWERS},
                   {.name = "far-behind", .min_nodes = 3, ONCE}},
     .note = "This topic has up to 82,000 characters in a command. A Raft that "
             "is not meant for that has to refuse it, or to state its "
             "max_command_length."},
    {.name = "composed",
     .about =
         "Each seed composes a workload, overlapping faults and an ending.",
     .scenarios = {{.rank = TEST_COMPOSED, .min_nodes = 3}}},
    {.name = "follow-up",
     .about =
         "Runs that broke a rule are attacked, to see whether that does harm."},
    {.name = "swarms",
     .about = "Each seed draws its own cluster, workload and mix of faults."},
};

const uint32_t test_n_topics = sizeof test_topics / sizeof *test_topics;

_Static_assert(sizeof test_topics / sizeof *test_topics <= TEST_MAX_TOPICS,
               "too many topics");

uint64_t test_first_place(uint32_t topic)
{
    return (uint64_t)topic * TEST_MAX_SCENARIOS;
}

uint32_t test_topic_at(uint64_t place)
{
    return place < test_first_place(TEST_SWARMS)
               ? (uint32_t)(place / TEST_MAX_SCENARIOS)
               : TEST_SWARMS;
}

struct test_scenario test_scenario_at(uint64_t place)
{
    const struct test_topic *topic = &test_topics[test_topic_at(place)];
    uint64_t number = place % TEST_MAX_SCENARIOS;
    struct test_scenario scenario = topic->scenarios[number];
    if (number == 0 && scenario.name == NULL) {
        scenario.name = topic->name;
    }
    scenario.needs |= topic->needs;
    return scenario;
}

bool test_scenario_suits(const struct test_scenario *scenario, bool tests_state)
{
    return scenario->sight != (tests_state ? TEST_BY_ANSWERS : TEST_WITH_STATE);
}

uint32_t test_required_seeds(const struct test_scenario *scenario)
{
    bool is_fixed =
        scenario->min_nodes > 0 && scenario->min_nodes == scenario->max_nodes;
    if (scenario->seeds > 0) {
        return scenario->seeds;
    }
    return is_fixed ? 1 : scenario->rank == TEST_DENSE ? 6 : 3;
}

uint32_t test_own_seeds(const struct test_scenario *scenario, bool composes)
{
    uint32_t seeds = test_required_seeds(scenario);
    return !composes                  ? seeds
           : seeds > scenario->yields ? seeds - scenario->yields
                                      : 0;
}

/* A swarm that draws much gains from more seeds, but a script gains little. A
 * defect of leases takes hundreds of seeds to cause a stale read. */
#define USUAL_SHARE 7u

static const struct {
    const char *name;
    uint32_t share;
} shares[] = {
    {"swarm", 25},          {"swarm-followers", 1}, {"swarm-leases", 30},
    {"swarm-megabytes", 2}, {"swarm-minority", 3},  {"swarm-transfers", 1},
    {"swarm-joiners", 2},   {"swarm-returns", 1},
};

uint32_t test_swarm_share(const char *name)
{
    for (size_t i = 0; i < sizeof shares / sizeof *shares; i++) {
        if (strcmp(name, shares[i].name) == 0) {
            return shares[i].share;
        }
    }
    return USUAL_SHARE;
}
