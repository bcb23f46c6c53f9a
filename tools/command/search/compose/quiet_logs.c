/* Quiet runs that give a returning node's log each relation to what it is sent.
 * The absence sets its length, and the interlude sets its terms and whether it
 * gets entries or a snapshot. The lengths suit a Raft with a no-op, and later
 * laps try the others. */
#include <stdbool.h>
#include <stdint.h>

#include "tools/command/search/compose/quiet.h"
#include "tools/command/search/compose/quiet_steps.h"

/* The time for a write to reach a follower, perhaps with the next heartbeat. */
#define REPLICATION_MS 70

/* A run allows this long for each event that it awaits, on average. */
#define EVENT_MS 250

/* Node 1 makes its snapshot here, among the entries of the first leader. */
#define SNAPSHOT_INDEX 9

/* clang-format off */
#define AWAIT(...) {0, DATA(__VA_ARGS__), .takes_ms = EVENT_MS}
/* clang-format on */

#define ELECTED(node) OBJECT("when", NUMBER("leader_elected", node))
#define HEAL(ms) STEP(ms, TEXT("heal", "network"))
#define ISOLATE(ms, node) STEP(ms, NUMBER("isolate", node))
#define LOST WRITE(0, "set", "lost")
#define SIX_WRITES                                                             \
    WRITE(0, "set", "a"), WRITE(0, "set", "b"), WRITE(0, "set", "c"),          \
        WRITE(0, "set", "d"), WRITE(0, "set", "e"), WRITE(0, "set", "f")

/* Many Rafts send up to 64 entries in a message, whatever raftsim's settings
 * say. */
/* clang-format off */
#define BACKLOG SIX_WRITES, {100, DATA(OBJECT("propose", NUMBER("to", 1), TEXT("key", "a"))), .needs = COMPOSE_BURSTS, .burst = 66}
/* clang-format on */

/* Only the heir gets the leader's last entry, so no other node can win. */
#define FAVOURS(leader, heir)                                                  \
    STEP(COMMIT_MS,                                                            \
         LIST("partition", PAIR(NULL, leader, heir), TEXT(NULL, "rest"))),     \
        WRITE(0, "append", "list"), ISOLATE(REPLICATION_MS, leader)

/* The node is cut off as it wins, so none of its entries reach another node. */
#define NODE_SUCCEEDS(leader)                                                  \
    HEAL(LOYAL_MS), ISOLATE(0, leader), CAMPAIGN(0, NODE),                     \
        AWAIT(ELECTED(NODE), NUMBER("isolate", NODE))

/* The first leader has the longest log among the others, and wins again. */
#define LEADS_AGAIN(leader)                                                    \
    HEAL(30), ISOLATE(0, NODE), CAMPAIGN(0, leader),                           \
        AWAIT(ELECTED(leader), NUMBER("expire_timer", leader))

/* --- absences: the entries that the node gets last ------------------------ */

enum { ONE, THREE, SIX };

#define CUT_OFF ISOLATE(REPLICATION_MS, NODE)

static const struct quiet_phase absences[] = {
    [ONE] = {"is cut off with one more entry", STEPS(LOST, CUT_OFF)},
    [THREE] = {"is cut off with three more entries",
               STEPS(LOST, LOST, LOST, CUT_OFF)},
    [SIX] = {"is cut off with six more entries",
             STEPS(LOST, LOST, LOST, LOST, LOST, LOST, CUT_OFF)},
    {"is cut off with two more entries", STEPS(LOST, LOST, CUT_OFF)},
    {"is cut off with five more entries",
     STEPS(LOST, LOST, LOST, LOST, LOST, CUT_OFF)},
    {"is cut off with four more entries",
     STEPS(LOST, LOST, LOST, LOST, CUT_OFF)},
    {"is cut off without a further command", STEPS(CUT_OFF)},
};

/* --- interludes ----------------------------------------------------------- */

enum {
    OLDER,
    OLDER_SNAPSHOT,
    SAME,
    SAME_SNAPSHOT,
    SAME_SNAPSHOT_AT_END,
    SAME_SNAPSHOT_BEFORE,
    LATER,
    LATER_BACKLOG,
    LATER_SNAPSHOT
};

#define OLDER_TERM BEFORE(FIRST_WRITES(1), FAVOURS(1, NODE), NODE_SUCCEEDS(1))

/* The leader does not learn what the node has, and so sends it again. */
#define UNHEARD FIRST_WRITES(1), STEP(COMMIT_MS, OUTBOUND("cut"))

/* As in Figure 8 of the paper, the first leader's entries are committed after
 * the node has got others of a later term. */
#define LATER_TERM(leader, writes)                                             \
    FIRST_WRITES(leader), FAVOURS(leader, NODE), writes, NODE_SUCCEEDS(leader)

/* A leader commits its old entries together with a new one. So only a follower
 * that catches up slowly can make a snapshot that ends with an old entry. */
#define COMPACTS_HALF_WAY                                                      \
    STEP(COMMIT_MS, NUMBER("restart", 1)),                                     \
        AWAIT(OBJECT("when", NUMBER("stored", SNAPSHOT_INDEX),                 \
                     NUMBER("node", 1)),                                       \
              NUMBER("isolate", 1), MS("for", 30)),                            \
        COMPACT(10, 1)
#define NODE_1_SUCCEEDS(leader)                                                \
    STEP(CATCH_UP_MS, NUMBER("isolate", NODE)), FAVOURS(leader, 1),            \
        HEAL(LOYAL_MS), ISOLATE(0, NODE), ISOLATE(0, leader), CAMPAIGN(0, 1),  \
        AWAIT(ELECTED(1), NUMBER("expire_timer", 1))

static const struct quiet_phase interludes[] = {
    [OLDER] = {"the others write in a later term", OLDER_TERM,
               STEPS(LEADS_AGAIN(1), LATER_WRITES), STATE,
               .point = QUIET_TRUNCATION},
    [OLDER_SNAPSHOT] = {"the others write in a later term and compact",
                        OLDER_TERM,
                        STEPS(LEADS_AGAIN(1), LATER_WRITES, OTHERS_COMPACT),
                        STATE | SNAPSHOTS, .point = QUIET_INSTALL},
    [SAME] = {"its leader goes on writing", BEFORE(UNHEARD),
              STEPS(LATER_WRITES)},
    [SAME_SNAPSHOT] = {"its leader writes and compacts", BEFORE(UNHEARD),
                       STEPS(LATER_WRITES, OTHERS_COMPACT), SNAPSHOTS},
    [SAME_SNAPSHOT_AT_END] = {"its leader compacts those entries",
                              BEFORE(UNHEARD), STEPS(OTHERS_COMPACT),
                              SNAPSHOTS},
    [SAME_SNAPSHOT_BEFORE] = {"its leader has compacted the entries before "
                              "those",
                              BEFORE(UNHEARD, LATER_WRITES, OTHERS_COMPACT),
                              .needs = SNAPSHOTS},
    [LATER] = {"the others commit entries of an older term",
               BEFORE(LATER_TERM(1, SIX_WRITES)),
               STEPS(LEADS_AGAIN(1), LATER_WRITES), STATE,
               .point = QUIET_TRUNCATION},
    [LATER_BACKLOG] = {"the others commit a backlog of an older term",
                       BEFORE(LATER_TERM(1, BACKLOG)),
                       STEPS(LEADS_AGAIN(1), LATER_WRITES), STATE,
                       .point = QUIET_TRUNCATION},
    [LATER_SNAPSHOT] = {"the others commit and compact entries of an older "
                        "term",
                        BEFORE(STEP(10, NUMBER("crash", 1)),
                               LATER_TERM(4, SIX_WRITES)),
                        STEPS(LEADS_AGAIN(4), LATER_WRITES, COMPACTS_HALF_WAY,
                              NODE_1_SUCCEEDS(4)),
                        STATE | SNAPSHOTS | COMPOSE_FIVE_NODES,
                        .n_more_nodes = 2,
                        .raft = DATA(NUMBER("max_entries_per_message", 1),
                                     NUMBER("max_inflight_messages", 1))},
};

static const uint32_t stories[][QUIET_DIMENSIONS] = {
    {SIX, LATER_SNAPSHOT, PLAIN, ACKNOWLEDGES},
    {THREE, LATER_BACKLOG, PLAIN, ACKNOWLEDGES},
    {THREE, OLDER_SNAPSHOT, PLAIN, LEADS},
    {SIX, SAME_SNAPSHOT_BEFORE, PLAIN, LEADS},
    {THREE, LATER_SNAPSHOT, PLAIN, ACKNOWLEDGES},
    {SIX, LATER, PLAIN, LEADS},
    {THREE, SAME_SNAPSHOT_AT_END, RESTART, LEADS},
    {THREE, OLDER, PLAIN, ACKNOWLEDGES},
    {ONE, LATER_SNAPSHOT, PLAIN, ACKNOWLEDGES},
    {ONE, LATER, RESTART, LEADS},
    {SIX, OLDER_SNAPSHOT, RESTART, ACKNOWLEDGES},
    {SIX, SAME, PLAIN, ACKNOWLEDGES},
    {ONE, OLDER_SNAPSHOT, PLAIN, SENDS_SNAPSHOT},
    {SIX, OLDER, PLAIN, LEADS},
    {ONE, SAME_SNAPSHOT, PLAIN, ACKNOWLEDGES},
    {ONE, OLDER, PLAIN, VOTES},
};

const struct quiet_stories quiet_logs = {TABLE(absences), TABLE(interludes),
                                         stories, COUNT(stories),
                                         .n_required = 2};
