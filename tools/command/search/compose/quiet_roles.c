/* Quiet runs in which the returning node's own role has changed while it was
 * away, so that its log says otherwise than those of the others. */
#include <stdbool.h>
#include <stdint.h>

#include "tools/command/search/compose/quiet.h"
#include "tools/command/search/compose/quiet_steps.h"

/* A leader may put off a change until the node returns, so the script must not
 * wait for it. */
/* clang-format off */
#define REQUEST(ms, ...) {ms, DATA(__VA_ARGS__), .is_nemesis = true}
#define CRASH_WHEN_JOINT {0, DATA(JOINT, NUMBER("crash", 2)), .takes_ms = COMMIT_MS}
/* clang-format on */
#define JOINT OBJECT("when", NUMBER("configured", 1), FLAG("joint", true))
#define BECOMES(how) REQUEST(30, NUMBER(how, NODE), FLAG("joint", false))

/* With the node, these are four voters, so it is needed if one is down. The
 * others are still a majority of the voters that the node itself knows. */
#define OTHERS NUMBER(NULL, 1), NUMBER(NULL, 2), NUMBER(NULL, 4)
#define AS_STRANGER .n_more_nodes = 1, .members = DATA(LIST("members", OTHERS))
#define AS_LEARNER                                                             \
    .n_more_nodes = 1,                                                         \
    .members =                                                                 \
        DATA(LIST("members", OTHERS,                                           \
                  OBJECT(NULL, NUMBER("node", NODE), TEXT("as", "learner"))))
#define AT_ONCE .raft = DATA(FLAG("catch_up", false))

/* --- absences ------------------------------------------------------------- */

enum { CUT_OFF, DOWN, HUNG };

#define HUNG_MS 120

static const struct quiet_phase absences[] = {
    [CUT_OFF] = {"is cut off", STEPS(FIRST_WRITES(1),
                                     STEP(COMMIT_MS, NUMBER("isolate", NODE)))},
    [DOWN] = {"is down",
              STEPS(FIRST_WRITES(1), STEP(COMMIT_MS, NUMBER("crash", NODE))),
              RESTARTS},
    /* It hears of the change and its commit, but cannot store or apply them. */
    [HUNG] = {"has a disk that hangs",
              STEPS(FIRST_WRITES(1), STEP(COMMIT_MS,
                                          OBJECT("disk", NUMBER("nodes", NODE),
                                                 FLAG("hangs", true)),
                                          MS("for", HUNG_MS)))},
};

/* --- interludes ----------------------------------------------------------- */

enum {
    ADDED,
    ADDED_IN_SNAPSHOT,
    PROMOTED,
    PROMOTED_IN_SNAPSHOT,
    DEMOTED_IN_SNAPSHOT,
    REMOVED,
    OUTGOING
};

#define WRITES WRITE(COMMIT_MS, "append", "list")

static const struct quiet_phase interludes[] = {
    [ADDED] = {"the others add it", STEPS(BECOMES("add"), WRITES), MEMBERS,
               AS_STRANGER, AT_ONCE},
    [ADDED_IN_SNAPSHOT] = {"the others add it and compact",
                           STEPS(BECOMES("add"), WRITES, OTHERS_COMPACT),
                           MEMBERS | SNAPSHOTS, AS_STRANGER, AT_ONCE},
    [PROMOTED] = {"the others make it a voter", STEPS(BECOMES("add"), WRITES),
                  MEMBERS, AS_LEARNER, AT_ONCE},
    [PROMOTED_IN_SNAPSHOT] = {"the others make it a voter and compact",
                              STEPS(BECOMES("add"), WRITES, OTHERS_COMPACT),
                              MEMBERS | SNAPSHOTS, AS_LEARNER, AT_ONCE},
    [DEMOTED_IN_SNAPSHOT] = {"the others make it a learner and compact",
                             STEPS(BECOMES("demote"), WRITES, OTHERS_COMPACT),
                             MEMBERS | SNAPSHOTS},
    [REMOVED] =
        {"the others remove it, and it campaigns",
         STEPS(BECOMES("remove"), CAMPAIGN(50, NODE), CAMPAIGN(LOYAL_MS, 1),
               REQUEST(COMMIT_MS, NUMBER("add", NODE), FLAG("joint", false))),
         MEMBERS,
         .raft = DATA(FLAG("pre_vote", false), FLAG("check_quorum", false))},
    /* Only it can complete the majority of the old voters. */
    [OUTGOING] = {"the others begin to replace it and node 2, and compact",
                  STEPS(LATER_WRITES, CRASH_WHEN_JOINT,
                        REQUEST(30,
                                LIST("members", NUMBER(NULL, 1),
                                     NUMBER(NULL, 4), NUMBER(NULL, 5)),
                                FLAG("joint", true)),
                        COMPACT(30, 1)),
                  MEMBERS | SNAPSHOTS | SIM_FEATURE_JOINT, .n_more_nodes = 2,
                  .adds_them = true,
                  .raft = DATA(FLAG("catch_up", false), FLAG("pre_vote", true),
                               FLAG("check_quorum", true))},
};

static const uint32_t stories[][QUIET_DIMENSIONS] = {
    {CUT_OFF, ADDED, PLAIN, VOTES},
    {CUT_OFF, OUTGOING, PLAIN, ACKNOWLEDGES},
    {HUNG, REMOVED, PLAIN, ACKNOWLEDGES},
    {CUT_OFF, PROMOTED, PLAIN, VOTES},
    {DOWN, DEMOTED_IN_SNAPSHOT, RESTART, CAMPAIGNS},
    {DOWN, ADDED_IN_SNAPSHOT, PLAIN, LEADS},
    {CUT_OFF, PROMOTED_IN_SNAPSHOT, RESTART, VOTES},
};

const struct quiet_stories quiet_roles = {TABLE(absences), TABLE(interludes),
                                          stories, COUNT(stories),
                                          .n_required = 1};
