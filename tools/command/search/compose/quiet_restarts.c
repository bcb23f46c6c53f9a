/* Quiet runs in which all nodes restart after the time of day has jumped, or
 * with other settings. */
#include <stdbool.h>
#include <stdint.h>

#include "tools/command/search/compose/quiet.h"
#include "tools/command/search/compose/quiet_steps.h"

/* --- absences ------------------------------------------------------------- */

enum { PRESENT, AHEAD, TOLD };

static const struct quiet_phase absences[] = {
    [PRESENT] = {"follows", STEPS(FIRST_WRITES(1))},
    [AHEAD] = {"is cut off and campaigns in vain",
               STEPS(FIRST_WRITES(1), STEP(COMMIT_MS, NUMBER("isolate", NODE)),
                     CAMPAIGN(10, NODE), CAMPAIGN(10, NODE),
                     CAMPAIGN(10, NODE))},
    /* That gives it a later term than the others, even with pre-vote. */
    [TOLD] = {"is told to campaign, and is not heard",
              STEPS(FIRST_WRITES(1), STEP(COMMIT_MS, OUTBOUND("cut")),
                    STEP(0, NUMBER("transfer", NODE)),
                    STEP(30, NUMBER("isolate", NODE)),
                    WRITE(TRANSFER_MS, "append", "list")),
              SIM_FEATURE_TRANSFER | STATE},
    {"is down", STEPS(FIRST_WRITES(1), STEP(COMMIT_MS, NUMBER("crash", NODE))),
     RESTARTS},
};

/* --- interludes ----------------------------------------------------------- */

enum {
    CLOCK_BACK,
    CLOCK_FORTH_AND_BACK,
    SAME_SETTINGS,
    PRE_VOTE_ON,
    PRE_VOTE_OFF,
    CHECK_QUORUM_ON,
    CHECK_QUORUM_OFF,
    SMALLER_MESSAGES
};

/* Each write is stored by itself, so that a node begins several new files. */
#define FOUR_WRITES                                                            \
    WRITE(20, "append", "list"), WRITE(20, "set", "a"),                        \
        WRITE(20, "append", "list"), WRITE(20, "set", "b")
#define MANY_WRITES FOUR_WRITES, FOUR_WRITES, FOUR_WRITES, ALL_COMPACT
#define ALL_COMPACT STEP_IF(SNAPSHOTS, COMMIT_MS, TEXT("compact", "all"))
#define JUMP(time)                                                             \
    STEP(30, OBJECT("clock", TEXT("nodes", "all"), TEXT("jump", time),         \
                    FLAG("only_time_of_day", true)))
#define ALL_RESTART                                                            \
    STEP(COMMIT_MS, LIST("restart", NUMBER(NULL, 1), NUMBER(NULL, 2),          \
                         NUMBER(NULL, NODE))),                                 \
        CAMPAIGN(20, 1), WRITE(ELECTION_MS, "append", "list")

#define RESTART_WITH(ms, node, ...)                                            \
    STEP(ms, NUMBER("restart", node), OBJECT("raft", __VA_ARGS__))
#define ROLLING_RESTART(...)                                                   \
    STEPS(LATER_WRITES, RESTART_WITH(COMMIT_MS, NODE, __VA_ARGS__),            \
          RESTART_WITH(30, 2, __VA_ARGS__), RESTART_WITH(30, 1, __VA_ARGS__),  \
          CAMPAIGN(20, 1), WRITE(ELECTION_MS, "append", "list"))
#define TURNS(name, value)                                                     \
    .raft = DATA(FLAG(name, !(value))), ROLLING_RESTART(FLAG(name, value))

static const struct quiet_phase interludes[] = {
    [CLOCK_BACK] = {"the time of day steps back, and all nodes write and "
                    "restart",
                    STEPS(MANY_WRITES, JUMP("-1h"), MANY_WRITES, ALL_RESTART),
                    COMPOSE_TIME_OF_DAY},
    [CLOCK_FORTH_AND_BACK] = {"the time of day is too late for some writes, "
                              "and all nodes restart",
                              STEPS(JUMP("24h"), MANY_WRITES, JUMP("-24h"),
                                    ALL_RESTART, MANY_WRITES, ALL_RESTART),
                              COMPOSE_TIME_OF_DAY},
    [SAME_SETTINGS] = {"the others write", STEPS(LATER_WRITES),
                       SIM_FEATURE_PRE_VOTE | SIM_FEATURE_TRANSFER,
                       .raft = DATA(FLAG("pre_vote", true))},
    [PRE_VOTE_ON] = {"all nodes restart with pre-vote turned on",
                     TURNS("pre_vote", true), SIM_FEATURE_PRE_VOTE},
    [PRE_VOTE_OFF] = {"all nodes restart with pre-vote turned off",
                      TURNS("pre_vote", false), SIM_FEATURE_PRE_VOTE},
    [CHECK_QUORUM_ON] = {"all nodes restart with check quorum turned on",
                         TURNS("check_quorum", true), SIM_FEATURE_CHECK_QUORUM},
    [CHECK_QUORUM_OFF] = {"all nodes restart with check quorum turned off",
                          TURNS("check_quorum", false),
                          SIM_FEATURE_CHECK_QUORUM},
    [SMALLER_MESSAGES] = {"all nodes restart with smaller messages",
                          ROLLING_RESTART(
                              NUMBER("max_entries_per_message", 1))},
};

static const uint32_t stories[][QUIET_DIMENSIONS] = {
    {PRESENT, CLOCK_BACK, PLAIN, ACKNOWLEDGES},
    {AHEAD, PRE_VOTE_ON, PLAIN, VOTES},
    {TOLD, SAME_SETTINGS, PLAIN, VOTES},
    {AHEAD, CHECK_QUORUM_ON, PLAIN, ACKNOWLEDGES},
    {AHEAD, PRE_VOTE_OFF, PLAIN, LEADS},
    {PRESENT, CLOCK_FORTH_AND_BACK, PLAIN, LEADS},
    {AHEAD, CHECK_QUORUM_OFF, PLAIN, CAMPAIGNS},
    {AHEAD, SMALLER_MESSAGES, PLAIN, LEADS},
};

const struct quiet_stories quiet_restarts = {TABLE(absences), TABLE(interludes),
                                             stories, COUNT(stories),
                                             .n_required = 3};
