/* The first family of quiet runs, whose seeds are released: see README.md. The
 * other families share its recoveries and duties. */
#include "tools/command/search/compose/quiet_tables.h"

#include "tools/command/search/compose/quiet.h"
#include "tools/command/search/compose/quiet_steps.h"

/* These are 280 heartbeats, which overflow a queue or a counter of 256. */
#define LONG_MS 14000

/* The node's log ends with more entries than the others are going to add. */
#define DIVERGENCE                                                             \
    FIRST_WRITES(NODE), STEP(COMMIT_MS, NUMBER("isolate", NODE)),              \
        WRITE(0, "set", "lost"), WRITE(0, "set", "lost"),                      \
        WRITE(0, "set", "lost"), WRITE(0, "set", "lost"),                      \
        WRITE(0, "set", "lost"), WRITE(0, "set", "lost")

/* --- absences: node 1 leads after each of them ---------------------------- */

enum {
    DOWN,
    DEPOSED,
    UNHEARD,
    CANDIDATE,
    LATE,
    DEPOSED_DOWN,
    CUT_OFF,
    UNSTARTED
};

static const struct quiet_phase absences[] = {
    [DOWN] = {"is down",
              STEPS(FIRST_WRITES(1), STEP(COMMIT_MS, NUMBER("crash", NODE))),
              RESTARTS},
    [DEPOSED] = {"is cut off as the leader",
                 STEPS(DIVERGENCE, CAMPAIGN(LOYAL_MS, 1))},
    [UNHEARD] = {"loses all that it sends",
                 STEPS(FIRST_WRITES(1), STEP(COMMIT_MS, OUTBOUND("cut")))},
    [CANDIDATE] = {"is cut off as a candidate",
                   STEPS(CAMPAIGN(0, NODE),
                         STEP(0,
                              OBJECT("when", NUMBER("term_reached", 1),
                                     NUMBER("node", NODE)),
                              NUMBER("isolate", NODE)),
                         FIRST_WRITES(1)),
                   STATE},
    [LATE] = {"gets its messages late",
              STEPS(FIRST_WRITES(1), STEP(COMMIT_MS, INBOUND("clog")))},
    [DEPOSED_DOWN] = {"is down with uncommitted entries",
                      STEPS(DIVERGENCE, STEP(30, NUMBER("crash", NODE)),
                            STEP(0, TEXT("heal", "network")),
                            CAMPAIGN(LOYAL_MS - 30, 1)),
                      RESTARTS},
    [CUT_OFF] = {"is cut off", STEPS(FIRST_WRITES(1),
                                     STEP(COMMIT_MS, NUMBER("isolate", NODE)))},
    [UNSTARTED] = {"is down from the start",
                   STEPS(STEP(10, NUMBER("crash", NODE)), FIRST_WRITES(1)),
                   RESTARTS},
    {"is paused as the leader",
     STEPS(FIRST_WRITES(NODE), WRITE(COMMIT_MS, "set", "lost"),
           STEP(1, NUMBER("pause", NODE)), CAMPAIGN(LOYAL_MS, 1)),
     .comeback = DATA(NUMBER("resume", NODE))},
    {"is heard late",
     STEPS(FIRST_WRITES(1), STEP(COMMIT_MS, OUTBOUND("clog")))},
    {"has a failing disk",
     STEPS(FIRST_WRITES(1), STEP(COMMIT_MS,
                                 OBJECT("disk", NUMBER("nodes", NODE),
                                        TEXT("fsync_errors", "100%")),
                                 MS("for", UINT64_C(2) * COMMIT_MS)))},
};

/* --- interludes ----------------------------------------------------------- */

enum {
    NOTHING,
    WRITES,
    PAGES,
    OWN_SNAPSHOT,
    SNAPSHOT,
    SNAPSHOT_AND_WRITE,
    SNAPSHOT_FOR_TWO,
    LEADERS,
    ADDITIONS,
    COMPACTED_ADDITIONS,
    REMOVAL,
    LONG_WAIT
};

static const struct quiet_phase interludes[] = {
    [NOTHING] = {.text = "the others write nothing"},
    [WRITES] = {"the others write", STEPS(LATER_WRITES)},
    [PAGES] = {"the others write several pages",
               STEPS(LATER_WRITES, WRITE(0, "set", "a"), WRITE(0, "set", "b"),
                     WRITE(0, "set", "c"), WRITE(0, "set", "d"),
                     WRITE(0, "set", "e")),
               .has_large_values = true},
    [OWN_SNAPSHOT] = {"the others write and it alone compacts",
                      STEPS(LATER_WRITES, COMPACT(COMMIT_MS + 60, NODE)),
                      SNAPSHOTS},
    [SNAPSHOT] = {"the others write and compact",
                  STEPS(LATER_WRITES, OTHERS_COMPACT), SNAPSHOTS,
                  .point = QUIET_INSTALL},
    [SNAPSHOT_AND_WRITE] = {"the others compact and go on writing",
                            STEPS(LATER_WRITES, OTHERS_COMPACT,
                                  WRITE(30, "append", "list")),
                            SNAPSHOTS, .point = QUIET_INSTALL},
    [SNAPSHOT_FOR_TWO] = {"the others compact without node 5 too",
                          STEPS(STEP(0, NUMBER("crash", 5)), LATER_WRITES,
                                OTHERS_COMPACT),
                          SNAPSHOTS | COMPOSE_FIVE_NODES, .n_more_nodes = 2,
                          .point = QUIET_INSTALL},
    [LEADERS] =
        {"the others lead in turn",
         STEPS(WRITE(ELECTION_MS, "append", "list"),
               STEP(COMMIT_MS, NUMBER("isolate", 1), MS("for", LOYAL_MS)),
               CAMPAIGN(LOYAL_MS, 2), WRITE(ELECTION_MS, "append", "list"),
               STEP(COMMIT_MS, NUMBER("crash", 2), MS("for", LOYAL_MS - 20)),
               CAMPAIGN(LOYAL_MS, 1), LATER_WRITES)},
    [ADDITIONS] = {"the others add two members",
                   STEPS(LATER_WRITES, OTHERS_COMPACT, CHANGE(30, "add", 4),
                         CHANGE(30, "add", 5)),
                   MEMBERS, .n_more_nodes = 2, .adds_them = true},
    [COMPACTED_ADDITIONS] = {"the others add two members and then compact",
                             STEPS(LATER_WRITES, CHANGE(30, "add", 4),
                                   CHANGE(30, "add", 5), OTHERS_COMPACT),
                             MEMBERS | SNAPSHOTS, .n_more_nodes = 2,
                             .adds_them = true},
    [REMOVAL] = {"the others remove a member",
                 STEPS(LATER_WRITES, CHANGE(30, "remove", 4),
                       STEP(COMMIT_MS, NUMBER("crash", 4)), OTHERS_COMPACT),
                 MEMBERS, .n_more_nodes = 1},
    [LONG_WAIT] = {"hundreds of heartbeats pass",
                   STEPS(LATER_WRITES, WRITE(LONG_MS, "append", "list"))},
};

/* --- recoveries ----------------------------------------------------------- */

/* A failure at each sync in turn finds most defects in one run. Some numbers
 * come twice, because a write that has survived is not repeated, and the next
 * one then takes its number. A single failure leaves no chance for a repair. */
const struct quiet_phase quiet_recoveries[QUIET_N_RECOVERIES] = {
    [PLAIN] = {.text = "returns"},
    [KILLS] = {"is killed at each of its syncs in turn",
               SYNCS(1, 2, 2, 3, 3, 4, 5, 6)},
    [POWER_FAILURES] = {"loses power at each of its syncs in turn",
                        POWER(1, 2, 3, 3, 4)},
    [RESTART] = {"catches up and restarts",
                 STEPS(STEP(CATCH_UP_MS, NUMBER("restart", NODE)))},
    {"loses power at its first sync", POWER(1)},
    {"loses power at its second sync", POWER(2)},
    {"catches up, compacts and restarts",
     STEPS(COMPACT(CATCH_UP_MS, NODE), STEP(30, NUMBER("restart", NODE))),
     SNAPSHOTS},
    {"loses power at its third sync", POWER(3)},
    {"loses power at its fourth sync", POWER(4)},
    {"loses power at its fifth sync", POWER(5)},
    {"loses power at its sixth sync", POWER(6)},
};

/* --- duties: their faults stay, and all keys are read at the end ---------- */

/* Of the nodes that stay, only this one gets the last entry. The other side
 * campaigns first, and must not win. */
#define OTHER_SIDE_CRASHES SLOT("crash", QUIET_OTHER_SIDE)
#define GETS_AHEAD                                                             \
    AFTER_PROGRESS(OTHER_SIDE_CRASHES),                                        \
        STEP_IF(QUIET_ONE_DOWN, CATCH_UP_MS, OTHER_SIDE_CRASHES),              \
        WRITE(0, "append", "list")
#define TAKES_OVER(ms)                                                         \
    STEP(ms, SLOT("crash", QUIET_LEADERS_SIDE)),                               \
        STEP(LOYAL_MS - 20, SLOT("restart", QUIET_OTHER_SIDE)),                \
        CAMPAIGN(20, 2), CAMPAIGN(30, NODE)

/* While a disk's speed is changed, raftsim proposes no command of its own. */
#define NO_PROBE                                                               \
    BEFORE(STEP(0, OBJECT("disk", NUMBER("nodes", 1), MS("fsync", 1))))

const struct quiet_phase quiet_duties[QUIET_N_DUTIES] = {
    [LEADS] = {"it has to lead", STEPS(GETS_AHEAD, TAKES_OVER(COMMIT_MS))},
    [VOTES] = {"its vote is needed", STEPS(CAMPAIGN(10, NODE)),
               BEFORE(STEP(COMMIT_MS, SLOT("crash", QUIET_LEADERS_SIDE)))},
    [CAMPAIGNS] = {"it campaigns where it reaches only node 2",
                   STEPS(STEP(CATCH_UP_MS,
                              LIST("partition", PAIR(NULL, 2, NODE),
                                   TEXT(NULL, "rest")),
                              MS("for", UINT64_C(2) * LOYAL_MS)),
                         CAMPAIGN(LOYAL_MS - 20, NODE), CAMPAIGN(40, NODE),
                         STEP(COMMIT_MS, NUMBER("crash", 1))),
                   NO_PROBE},
    [SENDS_SNAPSHOT] = {"it has to send its snapshot to another node",
                        STEPS(GETS_AHEAD, COMPACT(COMMIT_MS, NODE),
                              TAKES_OVER(20)),
                        SNAPSHOTS},
    [ACKNOWLEDGES] = {"its acknowledgement is needed",
                      STEPS(STEP(0, OTHER_SIDE_CRASHES)),
                      .probes_at_once = true},
    [OUTLIVES] = {"it campaigns when all others have restarted",
                  STEPS(STEP(CATCH_UP_MS, SLOT("restart", QUIET_LEADERS_SIDE)),
                        STEP(0, SLOT("restart", QUIET_OTHER_SIDE)),
                        CAMPAIGN(20, NODE)),
                  NO_PROBE},
};

/* --- the first lap, which a pass requires: the shortest runs come first --- */

static const uint32_t stories[][QUIET_DIMENSIONS] = {
    {CANDIDATE, WRITES, PLAIN, VOTES},
    {DEPOSED, NOTHING, PLAIN, VOTES},
    {UNHEARD, OWN_SNAPSHOT, PLAIN, ACKNOWLEDGES},
    {DEPOSED, WRITES, RESTART, LEADS},
    {CUT_OFF, SNAPSHOT, PLAIN, CAMPAIGNS},
    {DEPOSED, SNAPSHOT_AND_WRITE, RESTART, SENDS_SNAPSHOT},
    {DOWN, SNAPSHOT, KILLS, LEADS},
    {DEPOSED_DOWN, PAGES, POWER_FAILURES, LEADS},
    {DEPOSED_DOWN, SNAPSHOT_FOR_TWO, PLAIN, OUTLIVES},
    {UNSTARTED, LEADERS, PLAIN, ACKNOWLEDGES},
    {DOWN, ADDITIONS, PLAIN, CAMPAIGNS},
    {CUT_OFF, REMOVAL, PLAIN, CAMPAIGNS},
    {LATE, COMPACTED_ADDITIONS, RESTART, CAMPAIGNS},
    {DOWN, LONG_WAIT, PLAIN, ACKNOWLEDGES},
};

const struct quiet_stories quiet_returns = {TABLE(absences), TABLE(interludes),
                                            stories, COUNT(stories),
                                            .n_required = COUNT(stories)};
