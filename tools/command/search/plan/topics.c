#include "tools/command/search/plan/topics.h"

#include <string.h>

#include "sim/engine/faults/asks.h"

#define MEMBERS SIM_FEATURE_MEMBERS
#define SERVICE .needs = SIM_FEATURE_SERVICE
#define DENSE .rank = TEST_DENSE
#define UNIQUE .rank = TEST_UNIQUE
#define REPLACED .composed_seeds = UINT32_MAX
#define QUIET(seeds) .quiet_seeds = (seeds)
#define FAMILIES(seeds) .family_seeds = (seeds)
#define EPISODE(seeds) .episode_seeds = (seeds)
#define FAMILY(name) .rank = TEST_QUIET, .family = QUIET_##name, ON(3)
#define UNLIMITED .is_unlimited = true
#define ONCE .seeds = 1
#define TWICE .seeds = 2
#define WITH_STATE .visibility = TEST_WITH_STATE
#define WITHOUT_STATE .visibility = TEST_WITHOUT_STATE
#define FOR(situation) .point = POINT_##situation
#define ON(nodes) .min_nodes = (nodes), .max_nodes = (nodes)
#define SCENARIOS(...)                                                         \
    .scenarios = ((const struct test_scenario[]){__VA_ARGS__, {0}})

#define LARGE_COMMANDS                                                         \
    "This run has up to 82,000 characters in a command, and fails even "       \
    "without faults unless its commands are short. "

const struct test_topic test_topics[] = {
    {.name = "churn",
     .about = "Each leader is deposed after a few commands, so logs diverge "
              "and replies come late.",
     SCENARIOS(
         {"churn", 8, FOR(TRUNCATION), DENSE, WITH_STATE, QUIET(1), EPISODE(1)},
         {"churn-reads", 19, FOR(READ), .needs = SIM_FEATURE_READS, DENSE,
          .seeds = 5, QUIET(2)},
         {"churn-members", 8, FOR(CHANGE), .needs = MEMBERS, DENSE, WITH_STATE,
          .seeds = 4, QUIET(1)})},
    {.name = "minority-down",
     .about = "A minority crashes and stays down.",
     .proves_tolerance = true,
     SCENARIOS({"followers-down", 14, FOR(COMMIT), REPLACED},
               {"leader-down", 6, FOR(NEW_LEADER)},
               {"followers-down-long", 17, FOR(COMMIT), ON(3)})},
    {.name = "minority-cut-off",
     .about = "A minority is cut off and stays so.",
     SCENARIOS({"followers-cut-off", 5, FOR(COMMIT), ONCE, REPLACED},
               {"leader-cut-off", 5, FOR(NEW_LEADER), TWICE, QUIET(1)},
               {"silent-from-start", 3, FOR(COMMIT), ONCE, WITH_STATE},
               {"crowd-relayed", 5, FOR(NEW_LEADER), SERVICE, ON(3)})},
    {.name = "minority-slow",
     .about = "The links of a minority become slow and stay so.",
     SCENARIOS({"followers-slow", 7, FOR(COMMIT), ONCE},
               {"leader-slow", 7, FOR(COMMIT), ONCE})},
    {.name = "catch-up",
     .about = "Followers miss many entries and have to catch up.",
     SCENARIOS({"catch-up", 13, FOR(CATCH_UP), ONCE, WITH_STATE, FAMILIES(1)},
               {"minority-changes", 6, FOR(CATCH_UP), TWICE, QUIET(1)},
               {"slow-install", 8, FOR(INSTALL),
                .needs = SIM_FEATURE_SNAPSHOTS | SIM_FEATURE_PRE_VOTE |
                         SIM_FEATURE_CHECK_QUORUM,
                QUIET(1)},
               {"recoveries", 18, FOR(ANSWER), TWICE, UNLIMITED, WITH_STATE,
                QUIET(1)})},
    {.name = "elections",
     .about = "Votes come late or twice, and leaders are deposed while "
              "commands wait.",
     SCENARIOS(
         {"elections", 9, FOR(NEW_LEADER), TWICE, REPLACED},
         {"second-vote", 15, FOR(NEW_LEADER), ON(5), UNIQUE, WITH_STATE},
         {"commands-while-deposed", 2, FOR(TWO_LEADERS), ON(3), WITH_STATE},
         {"request-deposed", 5, FOR(TWO_LEADERS), SERVICE, ON(3), UNIQUE})},
    {.name = "replication",
     .about = "Requests and replies are lost or late while clients write.",
     SCENARIOS(
         {"replication", 15, FOR(COMMIT), ONCE, REPLACED},
         {"own-service", 17, FOR(TRUNCATION), SERVICE, UNIQUE,
          .composed_seeds = 2},
         {"stale-entries", 5, FOR(TRUNCATION), ON(3), UNIQUE, WITH_STATE},
         {"request-relayed", 5, FOR(NEW_LEADER), SERVICE, ON(3), UNIQUE})},
    {.name = "partitions",
     .about = "The network splits, so logs diverge and have to be repaired.",
     SCENARIOS(
         {"partitions", 14, FOR(TRUNCATION), TWICE, REPLACED},
         {"leads-again", 5, FOR(LATE_ANSWER), ON(5), UNIQUE, WITH_STATE, TWICE},
         {"long-logs", 16, FOR(TRUNCATION), ON(3), UNIQUE})},
    {.name = "figure-8",
     .about = "An entry of an old term reaches a majority, as in Figure 8 of "
              "the paper.",
     SCENARIOS(
         {"figure-8", 7, FOR(TRUNCATION), ONCE, WITH_STATE},
         {"figure-8-on-five", 10, FOR(TRUNCATION), ON(5), UNIQUE, WITH_STATE},
         {"request-truncated", 9, FOR(TRUNCATION), SERVICE, ON(5), UNIQUE,
          WITH_STATE})},
    {.name = "crashes",
     .about = "Nodes crash and restart, one or all.",
     SCENARIOS(
         {"crashes", 15, FOR(LEADER_RESTARTS), TWICE, .composed_seeds = 1},
         {"absent-for-every-leader", 6, FOR(CATCH_UP),
          .needs = SIM_FEATURE_FILES, ON(3), WITH_STATE, QUIET(1)},
         {"acknowledged", 12, FOR(COMMIT), UNIQUE, WITHOUT_STATE, REPLACED},
         {"recovered-state", 13, FOR(LEADER_RESTARTS), SERVICE, ON(3),
          .seeds = 3, UNLIMITED, WITH_STATE, REPLACED})},
    {.name = "disks",
     .about = "Disks are slow, hang and fail, and crashes tear writes.",
     SCENARIOS({"disks", 16, FOR(COMMIT), ONCE},
               {"files", 19, FOR(RESTART), .needs = SIM_FEATURE_FILES, TWICE,
                UNIQUE, FAMILIES(1)})},
    {.name = "determinism",
     .about = "A run is made twice and compared step by step.",
     SCENARIOS({"determinism", 6, FOR(RESTART), ONCE}),
     .runs_twice = true},
    {.name = "healthy",
     .about = "Bursts of requests wait together, and none may be lost.",
     .without_point = "lost requests could not be checked",
     SCENARIOS({"bursts", 7, FOR(LOSS_CHECK), ON(3), UNIQUE, UNLIMITED,
                WITH_STATE, .is_addition = true})},
    {.name = "single-node",
     .about = "A cluster of one node commits, crashes and commits again.",
     SCENARIOS({"single-node", 2, FOR(RESTART), ON(1), UNIQUE}),
     .note = "This run has one node.",
     .control = "nodes=3",
     .program_advice =
         "A program that is not meant to run alone declares min_nodes.",
     .own_step_advice =
         "If its library blocks while it saves its vote, an "
         "adapter with its own step() must not let it lead until "
         "sim_answers_has_voted(); see 'raftsim help adapters'."},
    {.name = "pre-vote",
     .about =
         "Followers are cut off and return, and must not disturb the leader.",
     .needs = SIM_FEATURE_PRE_VOTE,
     .owned_checks = {"settings_obeyed.pre_vote_ignored",
                      "settings_obeyed.pre_vote_disturbs",
                      "settings_obeyed.pre_vote_misleads"},
     SCENARIOS({"pre-vote", 15, FOR(COMMIT), FAMILIES(1)})},
    {.name = "check-quorum",
     .about = "Leaders lose their majority and have to step down.",
     .needs = SIM_FEATURE_CHECK_QUORUM,
     .owned_checks = {"settings_obeyed.quorum_not_checked",
                      "settings_obeyed.steps_down_without_cause"},
     SCENARIOS({"check-quorum", 14, FOR(NEW_LEADER), FAMILIES(1)})},
    {.name = "snapshots",
     .about = "Logs are compacted, and nodes crash while they send or store "
              "snapshots.",
     .needs = SIM_FEATURE_SNAPSHOTS,
     SCENARIOS({"snapshots", 11, FOR(INSTALL), REPLACED},
               {"busy-snapshots", 14, FOR(INSTALL), ON(3), TWICE, UNIQUE},
               {"snapshot-over-conflict", 5, FOR(INSTALL), ON(5), WITH_STATE},
               {"installed-state", 8, FOR(INSTALL),
                .needs = SIM_FEATURE_SERVICE, ON(3), UNIQUE}),
     .owned_checks = {"snapshot_of_committed", "snapshot_equals_replay"}},
    {.name = "sessions",
     .about = "Clients repeat commands, which have to be applied once.",
     .needs = SIM_FEATURE_SESSIONS,
     SCENARIOS({"sessions", 21, FOR(COMMIT)})},
    {.name = "reads",
     .about = "Clients read while leaders are cut off, paused and replaced.",
     .needs = SIM_FEATURE_READS,
     SCENARIOS({"reads", 18, FOR(READ), .composed_seeds = 2},
               {"late-replies", 11, FOR(READ), ON(3), UNIQUE}),
     .owned_checks = {"progress.reads_do_not_work"}},
    {.name = "leases",
     .about = "Clients read by lease while clocks drift within their bound.",
     .needs = SIM_FEATURE_LEASES,
     .owned_checks = {"progress.leases_do_not_work"},
     SCENARIOS({"leases", 18, FOR(READ), FAMILIES(2)})},
    {.name = "transfers",
     .about =
         "Leadership is transferred, also to nodes that are behind or down.",
     .needs = SIM_FEATURE_TRANSFER,
     SCENARIOS({"transfers", 17, FOR(REQUEST), REPLACED},
               {"transfer-to-absent", 5, FOR(COMMIT), ON(3)},
               {"transfer-interrupted", 6, FOR(NEW_LEADER), ON(3), WITH_STATE}),
     .owned_checks = {"progress.transfer_does_not_work"}},
    {.name = "members",
     .about = "Members are added and removed one at a time, under faults.",
     .needs = MEMBERS,
     SCENARIOS(
         {"members", 17, FOR(CHANGE), QUIET(1), FAMILIES(1)},
         {"lost-change", 7, FOR(TRUNCATION), ON(3), UNIQUE, WITH_STATE},
         {"learner-returns", 15, FOR(COMMIT), ON(4), WITH_STATE},
         {"refused-requests", 12, FOR(COMMIT), ON(4), UNIQUE, WITH_STATE}),
     .owned_checks = {"progress.change_does_not_work", "one_change_at_a_time",
                      "configuration_matches_log"}},
    {.name = "joint-consensus",
     .about = "Several members change at once, under faults.",
     .needs = MEMBERS | SIM_FEATURE_JOINT,
     SCENARIOS(
         {"joint-consensus", 19, FOR(JOINT), FAMILIES(2)},
         {"joint-minority", 60, FOR(JOINT), .min_nodes = 4, FAMILIES(2)})},
    {.name = "witnesses",
     .about = "One voter stores no commands, while the others crash and are "
              "cut off.",
     .needs = MEMBERS | SIM_FEATURE_WITNESSES,
     SCENARIOS({"witnesses", 13, FOR(COMMIT)})},
    {.name = "priorities",
     .about = "Voters that should lead crash and come back.",
     .needs = MEMBERS | SIM_FEATURE_PRIORITIES,
     .owned_checks = {"progress.no_takeover"},
     SCENARIOS({"priorities", 19, FOR(NEW_LEADER), FAMILIES(2)})},
    {.name = "back-pressure",
     .about = "The leader reaches its limit of uncommitted bytes.",
     .needs = SIM_FEATURE_BACK_PRESSURE,
     SCENARIOS({"back-pressure", 19, FOR(COMMIT), FAMILIES(2)})},
    {.name = "little-memory",
     .about = "Some requests for memory fail.",
     .needs = SIM_FEATURE_FAILED_ALLOCATIONS,
     .without_point = "no such call failed",
     SCENARIOS({"little-memory", 18, FOR(FAILED_ALLOCATION)}),
     .note = "In this topic, some requests for memory fail."},
    {.name = "failed-saves",
     .about = "Saves return errors, while leaders change and nodes crash.",
     .needs = SIM_FEATURE_FAILED_SAVES,
     .without_point = "no such call failed",
     SCENARIOS({"failed-saves", 8, FOR(FAILED_SAVE), DENSE, .seeds = 3}),
     .note = "In this topic, some saves return an error."},
    {.name = "failed-sends",
     .about = "Sends return errors, while leaders change and nodes crash.",
     .needs = SIM_FEATURE_FAILED_SENDS,
     .without_point = "no such call failed",
     SCENARIOS({"failed-sends", 12, FOR(FAILED_SEND), UNLIMITED}),
     .note = "In this topic, some sends return an error."},
    {.name = "unsynced",
     .about = "The power fails, and what was written without fsync is lost.",
     .needs = SIM_FEATURE_FILES,
     SCENARIOS(
         {"unsynced", 16, FOR(RESTART), UNIQUE, FAMILIES(1)},
         {"acknowledged-unsynced", 14, FOR(COMMIT), UNIQUE, WITHOUT_STATE}),
     .note = "In this topic, a crash is a power failure, which loses what was "
             "written without fsync, and closes no connection."},
    {.name = "upgrade",
     .about = "Nodes are upgraded one at a time, under faults.",
     .needs = SIM_FEATURE_UPGRADE,
     SCENARIOS({"upgrade", 14, FOR(COMMIT), UNIQUE},
               {"upgrade-half-way", 18, FOR(COMMIT), UNIQUE})},
    {.name = "corruption",
     .about = "A node starts with a flipped bit in one of its files.",
     .needs = SIM_FEATURE_CORRUPTION,
     SCENARIOS({"corrupted-log", 7, FOR(ALL_DOWN), .min_nodes = 3, UNIQUE},
               {"corrupted-start", 7, FOR(ALL_DOWN), .min_nodes = 3, UNIQUE},
               {"corrupted-snapshot", 10, FOR(ALL_DOWN),
                .needs = SIM_FEATURE_SNAPSHOTS, .min_nodes = 3, UNIQUE}),
     .note = "This topic flips a bit in a file of one node. That node "
             "may end or repair itself, but must not vote or lead with less "
             "than it had stored."},
    {.name = "size",
     .about = "Values are large, logs are long, and hundreds of writes wait.",
     SCENARIOS(
         {"large-values", 57, FOR(CATCH_UP), ON(3), .has_large_values = true},
         {"crowd", 14, FOR(TRUNCATION), ON(3)},
         {"crowd-without-restarts", 14, FOR(TRUNCATION), ON(3), WITHOUT_STATE},
         {"far-behind", 46, FOR(CATCH_UP), .min_nodes = 3, ONCE}),
     .control = "workload.value_bytes=16",
     .program_advice = LARGE_COMMANDS
     "A Raft that is not meant for that has to refuse it, or to state its "
     "max_command_length.",
     .adapter_advice = LARGE_COMMANDS
     "If the library is not meant for that, its adapter has to reject such "
     "a command; see max_command_bytes in 'raftsim help adapters'."},
    {.name = "composed",
     .kind = TOPIC_COMPOSED,
     .about =
         "Each seed composes a workload, overlapping faults and an ending.",
     SCENARIOS({"composed", 10, .rank = TEST_COMPOSED, .min_nodes = 3})},
    {.name = "quiet",
     .kind = TOPIC_QUIET,
     .about = "One node is away and returns, and the cluster then has to "
              "depend on it.",
     SCENARIOS({"quiet", 7, .rank = TEST_QUIET, ON(3)},
               {"quiet-logs", 5, FAMILY(LOGS), WITH_STATE},
               {"quiet-partitions", 5, FAMILY(PARTITIONS), WITH_STATE},
               {"quiet-restarts", 7, FAMILY(RESTARTS)},
               {"quiet-replies", 4, FAMILY(REPLIES)},
               {"quiet-roles", 5, FAMILY(ROLES), .needs = MEMBERS, WITH_STATE},
               {"quiet-requests", 5, FAMILY(REQUESTS), WITH_STATE})},
    {.name = "single-faults",
     .kind = TOPIC_SINGLE_FAULTS,
     .about = "One fault strikes each step of a few short episodes in turn.",
     SCENARIOS({"single-faults", 4, FAMILY(EPISODES)})},
    {.name = "slow-links",
     .kind = TOPIC_QUIET,
     .about = "All links are slow, by each delay up to the election timeout.",
     SCENARIOS({"slow-links", 3, FAMILY(DELAYS)})},
    {.name = "follow-up",
     .kind = TOPIC_FOLLOW_UP,
     .about = "Runs that broke a rule are attacked, to see whether that does "
              "harm. A scenario that missed its point gets other timings."},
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

bool test_is_generated(const struct test_scenario *scenario)
{
    return scenario->rank == TEST_COMPOSED || scenario->rank == TEST_QUIET;
}

uint32_t test_required_seeds(const struct test_scenario *scenario,
                             struct test_generated generated)
{
    bool is_fixed =
        scenario->min_nodes > 0 && scenario->min_nodes == scenario->max_nodes;
    uint32_t seeds = scenario->seeds > 0            ? scenario->seeds
                     : is_fixed                     ? 1
                     : scenario->rank == TEST_DENSE ? 6
                                                    : 3;
    uint64_t replaced = generated.has_composed ? scenario->composed_seeds : 0;
    replaced += generated.has_quiet ? scenario->quiet_seeds : 0;
    replaced += generated.has_families ? scenario->family_seeds : 0;
    replaced += generated.has_episodes ? scenario->episode_seeds : 0;
    return seeds > replaced ? seeds - (uint32_t)replaced : 0;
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

enum point test_point_of(const char *name)
{
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        const struct test_scenario *each = test_topics[topic].scenarios;
        for (; each != NULL && each->name != NULL; each++) {
            if (strcmp(each->name, name) == 0) {
                return each->point;
            }
        }
    }
    return POINT_NONE;
}
