/* Quiet runs in which an old message arrives when it could pass for a new one:
 * a reply from before a restart comes after a new request of the same kind, a
 * snapshot comes after later entries, or an order to campaign comes after its
 * receiver has ceased to be a voter. */
#include <stdbool.h>
#include <stdint.h>

#include "tools/command/search/compose/quiet.h"
#include "tools/command/search/compose/quiet_steps.h"

/* The replies to a request are sent within this time. */
#define REPLY_MS 45

/* What is sent to the node in this time takes so long. */
#define LATE(ms, for_ms, delay_ms)                                             \
    STEP(ms,                                                                   \
         OBJECT("link", TEXT("from", "rest"), NUMBER("to", NODE),              \
                MS("delay", delay_ms)),                                        \
         MS("for", for_ms))

/* Unlike a cut, this spares the messages that are in flight. */
#define LOSE(ms, ...)                                                          \
    STEP(ms, OBJECT("link", __VA_ARGS__, TEXT("drop", "100%")))
#define MUTE(ms) LOSE(ms, NUMBER("from", NODE), TEXT("to", "rest"))
#define DEAF(ms) LOSE(ms, TEXT("from", "rest"), NUMBER("to", NODE))

#define RESTART_NODE STEP(REPLY_MS, NUMBER("restart", NODE))
#define REQUESTS(ms) READ_AT(ms, NODE, "kept"), WRITE_AT(0, NODE, "asked")

/* Node 1 leads at the end of each interlude. */
#define NODE_1_LEADS                                                           \
    STEP(REPLY_MS, NUMBER("isolate", NODE)), CAMPAIGN(LOYAL_MS, 1),            \
        WRITE(ELECTION_MS, "append", "list")

static const struct quiet_phase absences[] = {
    {.text = "gets some messages late"},
};

enum {
    FOLLOWER,
    SNAPSHOT,
    CANDIDATE,
    LEADER,
    DUPLICATES,
    REMOVAL,
    UNSTORED_REMOVAL,
    DEMOTION
};

/* The order arrives 700 ms later, after the change and before it is undone. */
#define GIVES_ORDER                                                            \
    FIRST_WRITES(1),                                                           \
        STEP(COMMIT_MS,                                                        \
             OBJECT("link", NUMBER("from", 1), NUMBER("to", NODE),             \
                    TEXT("messages", "timeout_now"), MS("delay", 700))),       \
        STEP(0, NUMBER("transfer", NODE))
#define LATE_ORDER(how, undo)                                                  \
    STEPS(GIVES_ORDER, CHANGE(TRANSFER_MS, how, NODE), CHANGE(500, undo, NODE))

/* The node has heard of the change when the order comes, but has not stored or
 * applied it. */
#define DISK_HANGS                                                             \
    STEP(TRANSFER_MS,                                                          \
         OBJECT("disk", NUMBER("nodes", NODE), FLAG("hangs", true)),           \
         MS("for", 400))

/* This is for a leader that sends its snapshot only after an answer. */
#define SNAPSHOT_TWICE(ms)                                                     \
    STEP(ms,                                                                   \
         OBJECT("link", NUMBER("from", 1), NUMBER("to", NODE),                 \
                TEXT("messages", "install_request"),                           \
                TEXT("delay", "5ms..600ms"), TEXT("duplicate", "100%")),       \
         MS("for", 70))

#define SIX_READS(ms, node)                                                    \
    READ_AT(ms, node, "kept"), READ_AT(ms, node, "kept"),                      \
        READ_AT(ms, node, "kept"), READ_AT(ms, node, "kept"),                  \
        READ_AT(ms, node, "kept"), READ_AT(ms, node, "kept")

static const struct quiet_phase interludes[] = {
    [FOLLOWER] = {"it is asked the same before and after a restart",
                  STEPS(FIRST_WRITES(1), LATE(COMMIT_MS, REPLY_MS, 200),
                        REQUESTS(0), RESTART_NODE, LATE(105, 100, 200),
                        WRITE(0, "set", "kept"), REQUESTS(REPLY_MS),
                        WRITE(COMMIT_MS, "append", "list"))},
    /* Late copies arrive both before and after the node's own snapshot. */
    [SNAPSHOT] = {"its snapshot is overtaken by a repetition and later entries",
                  STEPS(FIRST_WRITES(1), STEP(COMMIT_MS, NUMBER("crash", NODE)),
                        LATER_WRITES, OTHERS_COMPACT, LATE(30, COMMIT_MS, 600),
                        STEP(60, NUMBER("restart", NODE)), SNAPSHOT_TWICE(60),
                        WRITE(290, "append", "list"), COMPACT(270, NODE),
                        WRITE(COMMIT_MS, "append", "list")),
                  SNAPSHOTS},
    [CANDIDATE] = {"it campaigns before and after a restart",
                   STEPS(FIRST_WRITES(1),
                         STEP(COMMIT_MS, NUMBER("crash", 1),
                              MS("for", LOYAL_MS + REPLY_MS)),
                         LATE(LOYAL_MS - 20, REPLY_MS, 150), CAMPAIGN(0, NODE),
                         RESTART_NODE, MUTE(0), DEAF(0), CAMPAIGN(30, 1),
                         CAMPAIGN(30, 1), CAMPAIGN(30, NODE), NODE_1_LEADS),
                   STATE},
    [LEADER] = {"it leads before and after a restart",
                STEPS(FIRST_WRITES(NODE), LATE(COMMIT_MS, REPLY_MS, 500),
                      REQUESTS(0), RESTART_NODE, CAMPAIGN(LOYAL_MS - 20, NODE),
                      MUTE(ELECTION_MS), DEAF(10), CAMPAIGN(LOYAL_MS - 10, 1),
                      WRITE_AT(REPLY_MS, 1, "kept"), REQUESTS(REPLY_MS),
                      NODE_1_LEADS),
                STATE},
    [DUPLICATES] = {"it is deposed unawares, and gets old copies of them",
                    STEPS(FIRST_WRITES(NODE),
                          STEP(COMMIT_MS, OBJECT("link", TEXT("from", "rest"),
                                                 NUMBER("to", NODE),
                                                 TEXT("delay", "5ms..700ms"),
                                                 TEXT("duplicate", "100%"))),
                          SIX_READS(5, 1), SIX_READS(5, 2), MUTE(COMMIT_MS),
                          DEAF(10), CAMPAIGN(LOYAL_MS - 10, 1),
                          WRITE_AT(REPLY_MS, 1, "kept"), SIX_READS(40, NODE),
                          NODE_1_LEADS),
                    STATE | COMPOSE_READS,
                    .raft = DATA(FLAG("check_quorum", false))},
    [REMOVAL] = {"it is told to campaign, and is then removed",
                 LATE_ORDER("remove", "add"), MEMBERS | SIM_FEATURE_TRANSFER},
    [UNSTORED_REMOVAL] =
        {"it is told to campaign, and is then removed while its disk hangs",
         STEPS(GIVES_ORDER, DISK_HANGS, CHANGE(0, "remove", NODE),
               CHANGE(500, "add", NODE)),
         MEMBERS | SIM_FEATURE_TRANSFER},
    [DEMOTION] = {"it is told to campaign, and then becomes a learner",
                  LATE_ORDER("demote", "promote"),
                  MEMBERS | SIM_FEATURE_TRANSFER},
};

static const uint32_t stories[][QUIET_DIMENSIONS] = {
    {0, FOLLOWER, PLAIN, ACKNOWLEDGES},
    {0, SNAPSHOT, PLAIN, LEADS},
    {0, REMOVAL, PLAIN, ACKNOWLEDGES},
    {0, DUPLICATES, PLAIN, ACKNOWLEDGES},
    {0, LEADER, PLAIN, ACKNOWLEDGES},
    {0, CANDIDATE, PLAIN, VOTES},
    {0, DEMOTION, PLAIN, LEADS},
    {0, UNSTORED_REMOVAL, PLAIN, ACKNOWLEDGES},
};

const struct quiet_stories quiet_replies = {TABLE(absences), TABLE(interludes),
                                            stories, COUNT(stories),
                                            .n_required = 1};
