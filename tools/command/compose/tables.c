#include "tools/command/compose/tables.h"

#include "sim/faults/asks.h"
#include "tools/command/compose/compose.h"

#define TABLE(rows)                                                            \
    {                                                                          \
        rows, sizeof(rows) / sizeof *(rows), sizeof *(rows)                    \
    }

static const struct compose_background backgrounds[] = {
    {.row = {"", .weight = 3}},
    {{" amid elections", NULL, COMPOSE_STATE, 2},
     {"\"when\": {\"leader_elected\": \"any\"}, \"after\": \"0ms..200ms\", "
      "\"isolate\": \"it\", \"for\": \"100ms..400ms\"",
      "\"when\": {\"writing\": \"any\", \"what\": \"vote\"}, \"odds\": "
      "\"20%\", \"isolate\": \"it\", \"for\": \"100ms..800ms\""}},
    {{" amid restarts", .weight = 1},
     {"\"every\": {\"exponential\": \"400ms\"}, \"crash\": \"a node\", "
      "\"for\": \"1ms..100ms\""}},
};

const struct compose_table compose_backgrounds = TABLE(backgrounds);

static const struct compose_fault faults[] = {
    {{"isolation", "\"isolate\": $N", .needs = 0}, COMPOSE_LINGERS},
    {{"cut", "\"cut\": {$L}", .needs = 0}, COMPOSE_LINGERS},
    {{"partition", "\"partition\": [\"minority with leader\"]", .needs = 0},
     COMPOSE_LINGERS},
    {{"bridge by way", "\"bridge\": $N", .needs = 0}, COMPOSE_LINGERS},
    {{"delay", "\"link\": {$L, \"delay\": $T}", .needs = 0}, COMPOSE_GROWS},
    {{"loss",
      "\"link\": {$L, \"drop\": \"40%\", \"duplicate\": \"20%\", \"delay\": "
      "\"1ms..30ms\"}",
      .needs = 0},
     COMPOSE_LINGERS},
    {{"clog", "\"clog\": {$L}", .needs = 0}, COMPOSE_ENDS},
    {{"pause", "\"pause\": $N", .needs = 0}, COMPOSE_ENDS},
    {{"crash", "\"crash\": $N", .needs = 0}, COMPOSE_ENDS},
    {{"crash of all", "\"crash\": \"all\"", .needs = 0}, COMPOSE_ENDS},
    {{"clean stop", "\"stop\": $N", .needs = 0}, COMPOSE_ENDS},
    {{"slow disk", "\"disk\": {\"nodes\": $N, \"fsync\": $T}", .needs = 0},
     COMPOSE_GROWS},
    {{"failing disk", "\"disk\": {\"nodes\": $N, \"fsync_errors\": \"50%\"}",
      .needs = 0},
     COMPOSE_ENDS},
    {{"early timeout", "\"expire_timer\": $N", .needs = COMPOSE_STATE},
     COMPOSE_INSTANT},
    {{"fast clock", "\"clock\": {\"nodes\": $N, \"rate\": \"200%\"}",
      .needs = COMPOSE_DRIFT},
     COMPOSE_LINGERS},
    {{"snapshot", "\"compact\": $N", .needs = SIM_FEATURE_SNAPSHOTS},
     COMPOSE_INSTANT},
    {{"transfer", "\"transfer\": \"a follower\"",
      .needs = SIM_FEATURE_TRANSFER},
     COMPOSE_INSTANT},
    {{"removal", "\"remove\": $N, \"joint\": false",
      .needs = SIM_FEATURE_MEMBERS | COMPOSE_STATE | COMPOSE_FIVE},
     COMPOSE_INSTANT},
    {{"addition", "\"add\": \"a stranger\", \"joint\": false",
      .needs = SIM_FEATURE_MEMBERS | COMPOSE_STATE | COMPOSE_FIVE},
     COMPOSE_INSTANT},
    {{"joint replacement",
      "\"replace\": {\"node\": $N, \"by\": \"a stranger\"}, \"joint\": true",
      .needs = SIM_FEATURE_MEMBERS | SIM_FEATURE_JOINT | COMPOSE_STATE |
               COMPOSE_FIVE},
     COMPOSE_INSTANT},
    {{"upgrade", "\"upgrade\": $N", .needs = SIM_FEATURE_UPGRADE},
     COMPOSE_ENDS},
};

const struct compose_table compose_faults = TABLE(faults);

static const struct compose_start starts[] = {
    {{"", NULL, .weight = 6}, .provocation = NULL},
    {{"at each election",
      "\"when\": {\"leader_elected\": \"any\"}, \"odds\": \"80%\", \"after\": "
      "\"0ms..100ms\"",
      COMPOSE_STATE, 2},
     "\"isolate\": \"leader\"",
     400,
     false},
    {{"at votes",
      "\"when\": {\"writing\": \"any\", \"what\": \"vote\"}, \"odds\": "
      "\"30%\", \"after\": \"0ms..5ms\"",
      COMPOSE_STATE, 1},
     "\"isolate\": \"leader\"",
     400,
     false},
    {{"at writes",
      "\"when\": {\"writing\": \"any\", \"what\": \"entries\"}, \"odds\": "
      "\"5%\", \"after\": \"0ms..3ms\"",
      COMPOSE_STATE, 1},
     .provocation = NULL},
    {{"at commits", "\"when\": {\"committed\": 1}, \"odds\": \"10%\"",
      .weight = 1},
     .provocation = NULL},
    {{"at an install",
      "\"when\": {\"restored\": \"any\"}, \"odds\": \"70%\", \"after\": "
      "\"0ms..4ms\"",
      COMPOSE_STATE | SIM_FEATURE_SNAPSHOTS, 1},
     "\"isolate\": \"a follower\"",
     600,
     true},
    {{"while a node catches up",
      "\"when\": {\"restarted\": \"any\"}, \"odds\": \"70%\", \"after\": "
      "\"0ms..80ms\"",
      .weight = 2},
     "\"crash\": \"a follower\"",
     900,
     true},
};

const struct compose_table compose_starts = TABLE(starts);

static const struct compose_ending endings[] = {
    {{"all heals", NULL, .weight = 2}, NULL, false},
    {{"the leader stays down", "\"crash\": \"minority with leader\"",
      .weight = 1},
     NULL,
     true},
    {{"a minority stays down", "\"crash\": \"minority\"", .weight = 1},
     NULL,
     true},
    {{"the power fails", "\"crash\": \"all\", \"for\": \"1ms..100ms\"",
      .weight = 1},
     "{\"loses_unsynced\": true, \"fsync_keeps_names\": true}",
     false},
};

const struct compose_table compose_endings = TABLE(endings);

static const struct compose_row workloads[] = {
    {"Light load", "\"clients\": 2, \"rate\": \"25/s\", \"keys\": 2",
     .weight = 2},
    {"Many reads of one key",
     "\"clients\": 8, \"rate\": \"100/s\", \"full_size\": true, \"keys\": 1, "
     "\"appends\": \"0%\", \"deletes\": \"0%\", \"operations\": {\"set\": 3, "
     "\"read\": 7}",
     .weight = 2},
    {"Keys that are written once",
     "\"clients\": 3, \"rate\": \"50/s\", \"keys\": 1, \"once\": \"100%\", "
     "\"operations\": {\"set\": 1}",
     COMPOSE_READS, 1},
    {"Appends",
     "\"clients\": 3, \"rate\": \"50/s\", \"keys\": 2, \"appends\": \"80%\"",
     COMPOSE_READS, 1},
    {"Values of 1 KB",
     "\"clients\": 4, \"rate\": \"40/s\", \"value_bytes\": 1000, "
     "\"full_size\": true, \"once\": \"100%\", \"appends\": \"0%\", "
     "\"deletes\": \"0%\"",
     .weight = 1},
};

const struct compose_table compose_workloads = TABLE(workloads);

static const struct compose_row targets[] = {
    {"of the leader", "\"leader\"", .weight = 3},
    {"of a follower", "\"a follower\"", .weight = 2},
};

const struct compose_table compose_targets = TABLE(targets);

static const struct compose_row event_targets[] = {
    {"of that node", "\"it\"", .weight = 4},
    {"of the leader", "\"leader\"", .weight = 1},
};

const struct compose_table compose_event_targets = TABLE(event_targets);

static const struct compose_row links[] = {
    {"to the leader", "\"from\": \"followers\", \"to\": \"leader\"",
     .weight = 2},
    {"from the leader", "\"from\": \"leader\", \"to\": \"followers\"",
     .weight = 2},
    {"around the leader",
     "\"from\": \"leader\", \"to\": \"followers\", \"both_ways\": true",
     .weight = 1},
    {"to a follower", "\"from\": \"leader\", \"to\": \"a follower\"",
     .weight = 1},
    {"from a follower", "\"from\": \"a follower\", \"to\": \"leader\"",
     .weight = 1},
};

const struct compose_table compose_links = TABLE(links);

static const struct compose_row event_links[] = {
    {"from that node", "\"from\": \"it\", \"to\": \"rest\"", .weight = 1},
    {"to that node", "\"from\": \"rest\", \"to\": \"it\"", .weight = 1},
    {"around that node",
     "\"from\": \"it\", \"to\": \"rest\", \"both_ways\": true", .weight = 1},
};

const struct compose_table compose_event_links = TABLE(event_links);

const uint32_t compose_strengths_ms[COMPOSE_STRENGTHS] = {40, 120, 200, 400,
                                                          600};

/* The first leader lacks the entry "new" when it returns, so the third node
 * leads last. */
const char compose_rotation[] =
    "{\"when\": {\"progress\": \"any\"}, \"read\": {\"to\": \"it\", "
    "\"all_keys\": true}, \"optional\": true},"
    "{\"after\": \"80ms\", \"crash\": \"leader\", \"optional\": true},"
    "{\"after\": \"0s\", \"expire_timer\": \"a follower\", \"optional\": true},"
    "{\"when\": {\"leader_elected\": \"any\"}, \"after\": \"20ms\", "
    "\"propose\": {\"to\": \"it\", \"key\": \"new\"}, \"optional\": true},"
    "{\"after\": \"0s\", \"read\": {\"to\": \"leader\", \"all_keys\": true}, "
    "\"optional\": true},"
    "{\"after\": \"80ms\", \"restart\": \"crashed\", \"optional\": true},"
    "{\"after\": \"0s\", \"crash\": \"leader\", \"optional\": true}";
