#include "tools/command/verdict/topics.h"

#include <string.h>

#include "sim/faults/asks.h"

#define MEMBERS SIM_FEATURE_MEMBERS
#define SERVICE .needs = SIM_FEATURE_SERVICE
#define DENSE .rank = TEST_DENSE
#define EARLY .rank = TEST_EARLY
#define REPLACED .replaced_seeds = UINT32_MAX
#define UNLIMITED .is_unlimited = true
#define ONCE .seeds = 1
#define TWICE .seeds = 2
#define WITH_STATE .visibility = TEST_WITH_STATE
#define WITHOUT_STATE .visibility = TEST_WITHOUT_STATE
#define ON(nodes) .min_nodes = (nodes), .max_nodes = (nodes)
#define SCENARIOS(...)                                                         \
    .scenarios = ((const struct test_scenario[]){__VA_ARGS__, {0}})

const struct test_topic test_topics[] = {
    {.name = "churn",
     .about = "Each leader is deposed after a few commands, so logs diverge "
              "and replies come late.",
     SCENARIOS({"churn", DENSE, WITH_STATE},
               {"churn-reads", .needs = SIM_FEATURE_READS, DENSE},
               {"churn-members", .needs = MEMBERS, DENSE, WITH_STATE})},
    {.name = "minority-down",
     .about = "A minority crashes and stays down.",
     .proves_tolerance = true,
     SCENARIOS({"followers-down", REPLACED}, {.name = "leader-down"},
               {"followers-down-long", ON(3)})},
    {.name = "minority-cut-off",
     .about = "A minority is cut off and stays so.",
     SCENARIOS({"followers-cut-off", ONCE, REPLACED},
               {.name = "leader-cut-off"},
               {"silent-from-start", ONCE, WITH_STATE},
               {"crowd-relayed", SERVICE, ON(3)})},
    {.name = "minority-slow",
     .about = "The links of a minority become slow and stay so.",
     SCENARIOS({"followers-slow", ONCE}, {"leader-slow", ONCE})},
    {.name = "catch-up",
     .about = "Followers miss many entries and have to catch up.",
     SCENARIOS({"catch-up", ONCE, WITH_STATE}, {"minority-changes", TWICE},
               {"slow-install", .needs = SIM_FEATURE_SNAPSHOTS |
                                         SIM_FEATURE_PRE_VOTE |
                                         SIM_FEATURE_CHECK_QUORUM},
               {"recoveries", TWICE, UNLIMITED, WITH_STATE})},
    {.name = "elections",
     .about = "Votes come late or twice, and leaders are deposed while "
              "commands wait.",
     SCENARIOS({"elections", TWICE, REPLACED},
               {"second-vote", ON(5), EARLY, WITH_STATE},
               {"commands-while-deposed", ON(3), WITH_STATE},
               {"request-deposed", SERVICE, ON(3), EARLY})},
    {.name = "replication",
     .about = "Requests and replies are lost or late while clients write.",
     SCENARIOS({"replication", ONCE, REPLACED},
               {"own-service", SERVICE, EARLY, .replaced_seeds = 2},
               {"stale-entries", ON(3), EARLY, WITH_STATE},
               {"request-relayed", SERVICE, ON(3), EARLY})},
    {.name = "partitions",
     .about = "The network splits, so logs diverge and have to be repaired.",
     SCENARIOS({"partitions", TWICE, REPLACED},
               {"leads-again", ON(5), EARLY, WITH_STATE},
               {"long-logs", ON(3), EARLY})},
    {.name = "figure-8",
     .about = "An entry of an old term reaches a majority, as in Figure 8 of "
              "the paper.",
     SCENARIOS({"figure-8", ONCE, WITH_STATE},
               {"figure-8-on-five", ON(5), EARLY, WITH_STATE},
               {"request-truncated", SERVICE, ON(5), EARLY, WITH_STATE})},
    {.name = "crashes",
     .about = "Nodes crash and restart, one or all.",
     SCENARIOS({"crashes", TWICE, .replaced_seeds = 1},
               {"absent-for-every-leader", .needs = SIM_FEATURE_FILES, ON(3),
                WITH_STATE},
               {"acknowledged", EARLY, WITHOUT_STATE, REPLACED},
               {"recovered-state", SERVICE, ON(3), .seeds = 3, UNLIMITED,
                WITH_STATE, REPLACED})},
    {.name = "disks",
     .about = "Disks are slow, hang and fail, and crashes tear writes.",
     SCENARIOS({"disks", ONCE},
               {"files", .needs = SIM_FEATURE_FILES, TWICE, EARLY})},
    {.name = "determinism",
     .about = "A run is made twice and compared step by step.",
     SCENARIOS({"determinism", ONCE}),
     .runs_twice = true},
    {.name = "single-node",
     .about = "A cluster of one node commits, crashes and commits again.",
     SCENARIOS({"single-node", ON(1), EARLY}),
     .note = "This run has one node.",
     .program_advice =
         "A program that is not meant to run alone declares min_nodes.",
     .adapter_advice = "If its library blocks while it saves its vote, an "
                       "adapter with its own step() must not let it lead until "
                       "sim_answers_has_voted(); see 'raftsim help adapters'."},
    {.name = "pre-vote",
     .about =
         "Followers are cut off and return, and must not disturb the leader.",
     .needs = SIM_FEATURE_PRE_VOTE,
     .owned_checks = {"settings_obeyed.pre_vote_ignored",
                      "settings_obeyed.pre_vote_disturbs",
                      "settings_obeyed.pre_vote_misleads"},
     SCENARIOS({.name = "pre-vote"})},
    {.name = "check-quorum",
     .about = "Leaders lose their majority and have to step down.",
     .needs = SIM_FEATURE_CHECK_QUORUM,
     .owned_checks = {"settings_obeyed.quorum_not_checked",
                      "settings_obeyed.steps_down_without_cause"},
     SCENARIOS({.name = "check-quorum"})},
    {.name = "snapshots",
     .about = "Logs are compacted, and nodes crash while they send or store "
              "snapshots.",
     .needs = SIM_FEATURE_SNAPSHOTS,
     SCENARIOS({"snapshots", REPLACED}, {"busy-snapshots", ON(3), TWICE, EARLY},
               {"snapshot-over-conflict", ON(5), WITH_STATE},
               {"installed-state", .needs = SIM_FEATURE_SERVICE, ON(3), EARLY}),
     .owned_checks = {"snapshot_of_committed", "snapshot_equals_replay"}},
    {.name = "sessions",
     .about = "Clients repeat commands, which have to be applied once.",
     .needs = SIM_FEATURE_SESSIONS,
     SCENARIOS({.name = "sessions"})},
    {.name = "reads",
     .about = "Clients read while leaders are cut off, paused and replaced.",
     .needs = SIM_FEATURE_READS,
     SCENARIOS({"reads", .replaced_seeds = 2}),
     .owned_checks = {"progress.reads_do_not_work"}},
    {.name = "leases",
     .about = "Clients read by lease while clocks drift within their bound.",
     .needs = SIM_FEATURE_LEASES,
     .owned_checks = {"progress.leases_do_not_work"},
     SCENARIOS({.name = "leases"})},
    {.name = "transfers",
     .about =
         "Leadership is transferred, also to nodes that are behind or down.",
     .needs = SIM_FEATURE_TRANSFER,
     SCENARIOS({"transfers", REPLACED}, {"transfer-to-absent", ON(3)},
               {"transfer-interrupted", ON(3), WITH_STATE}),
     .owned_checks = {"progress.transfer_does_not_work"}},
    {.name = "members",
     .about = "Members are added and removed one at a time, under faults.",
     .needs = MEMBERS,
     SCENARIOS({.name = "members"}, {"lost-change", ON(3), EARLY, WITH_STATE}),
     .owned_checks = {"progress.change_does_not_work", "one_change_at_a_time",
                      "configuration_matches_log"}},
    {.name = "joint-consensus",
     .about = "Several members change at once, under faults.",
     .needs = MEMBERS | SIM_FEATURE_JOINT,
     SCENARIOS({.name = "joint-consensus"},
               {"joint-minority", .min_nodes = 4})},
    {.name = "witnesses",
     .about = "One voter stores no commands, while the others crash and are "
              "cut off.",
     .needs = MEMBERS | SIM_FEATURE_WITNESSES,
     SCENARIOS({.name = "witnesses"})},
    {.name = "priorities",
     .about = "Voters that should lead crash and come back.",
     .needs = MEMBERS | SIM_FEATURE_PRIORITIES,
     .owned_checks = {"progress.no_takeover"},
     SCENARIOS({.name = "priorities"})},
    {.name = "back-pressure",
     .about = "The leader reaches its limit of uncommitted bytes.",
     .needs = SIM_FEATURE_BACK_PRESSURE,
     SCENARIOS({.name = "back-pressure"})},
    {.name = "little-memory",
     .about = "Some requests for memory fail.",
     .needs = SIM_FEATURE_FAILED_ALLOCATIONS,
     SCENARIOS({.name = "little-memory"})},
    {.name = "unsynced",
     .about = "The power fails, and what was written without fsync is lost.",
     .needs = SIM_FEATURE_FILES,
     SCENARIOS({"unsynced", EARLY},
               {"acknowledged-unsynced", EARLY, WITHOUT_STATE}),
     .note = "In this run, the power failed, which loses what was written "
             "without fsync, and closes no connection."},
    {.name = "upgrade",
     .about = "Nodes are upgraded one at a time, under faults.",
     .needs = SIM_FEATURE_UPGRADE,
     SCENARIOS({"upgrade", EARLY}, {"upgrade-half-way", EARLY})},
    {.name = "corruption",
     .about = "A node starts with a flipped bit in one of its files.",
     .needs = SIM_FEATURE_CORRUPTION,
     SCENARIOS({"corrupted-log", .min_nodes = 3, EARLY},
               {"corrupted-start", .min_nodes = 3, EARLY},
               {"corrupted-snapshot", .needs = SIM_FEATURE_SNAPSHOTS,
                .min_nodes = 3, EARLY}),
     .note = "This topic flips a bit in a file of one node. That node "
             "may end or repair itself, but must not vote or lead with less "
             "than it had stored."},
    {.name = "size",
     .about = "Values are large, logs are long, and hundreds of writes wait.",
     SCENARIOS({"large-values", ON(3), .has_large_values = true},
               {"crowd", ON(3)},
               {"crowd-without-restarts", ON(3), WITHOUT_STATE},
               {"far-behind", .min_nodes = 3, ONCE}),
     .note = "This topic has up to 82,000 characters in a command.",
     .program_advice = "A Raft that is not meant for that has to refuse it, or "
                       "to state its max_command_length.",
     .adapter_advice =
         "If the library is not meant for that, its adapter has to reject such "
         "a command; see max_command_bytes in 'raftsim help adapters'."},
    {.name = "composed",
     .kind = TOPIC_COMPOSED,
     .about =
         "Each seed composes a workload, overlapping faults and an ending.",
     SCENARIOS({"composed", .rank = TEST_COMPOSED, .min_nodes = 3})},
    {.name = "follow-up",
     .kind = TOPIC_FOLLOW_UP,
     .about =
         "Runs that broke a rule are attacked, to see whether that does harm."},
    {.name = "swarms",
     .kind = TOPIC_SWARMS,
     .about = "Each seed draws its own cluster, workload and mix of faults."},
};

const uint32_t test_n_topics = sizeof test_topics / sizeof *test_topics;

_Static_assert(sizeof test_topics / sizeof *test_topics <= TEST_MAX_TOPICS,
               "too many topics");

uint32_t test_topic_of(enum test_topic_kind kind)
{
    uint32_t topic = 0;
    while (test_topics[topic].kind != kind) {
        topic++;
    }
    return topic;
}

const char *test_topic_folder(uint32_t topic)
{
    return test_topics[topic].kind == TOPIC_SWARMS ? "" : "test/";
}

uint32_t test_required_seeds(const struct test_scenario *scenario,
                             bool has_composed_runs)
{
    bool is_fixed =
        scenario->min_nodes > 0 && scenario->min_nodes == scenario->max_nodes;
    uint32_t seeds = scenario->seeds > 0            ? scenario->seeds
                     : is_fixed                     ? 1
                     : scenario->rank == TEST_DENSE ? 6
                                                    : 3;
    uint32_t replaced = has_composed_runs ? scenario->replaced_seeds : 0;
    return seeds > replaced ? seeds - replaced : 0;
}

/* A swarm that draws much gains from more seeds, but a script gains little. A
 * defect of leases takes hundreds of seeds to cause a stale read. */
#define DEFAULT_BATCH_SIZE 7u

static const struct {
    const char *name;
    uint32_t size;
} batch_sizes[] = {
    {"swarm", 25},          {"swarm-followers", 1}, {"swarm-leases", 30},
    {"swarm-megabytes", 2}, {"swarm-minority", 3},  {"swarm-transfers", 1},
    {"swarm-joiners", 2},   {"swarm-returns", 1},
};

uint32_t test_swarm_batch_size(const char *name)
{
    for (size_t i = 0; i < sizeof batch_sizes / sizeof *batch_sizes; i++) {
        if (strcmp(name, batch_sizes[i].name) == 0) {
            return batch_sizes[i].size;
        }
    }
    return DEFAULT_BATCH_SIZE;
}
