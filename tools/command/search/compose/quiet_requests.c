/* Quiet runs in which an operator asks a node that does not lead to change the
 * members, or to transfer the leadership. The node has to refuse, and go on. */
#include <stdbool.h>
#include <stdint.h>

#include "tools/command/search/compose/quiet.h"
#include "tools/command/search/compose/quiet_steps.h"

/* clang-format off */
#define ASK(support, ...) {15, DATA(__VA_ARGS__), .needs = (support), .is_nemesis = true}
/* clang-format on */

#define CHANGE_AT(node, how, whom)                                             \
    ASK(MEMBERS, NUMBER(how, whom), FLAG("joint", false), NUMBER("ask", node))
#define TRANSFER_AT(node)                                                      \
    ASK(SIM_FEATURE_TRANSFER, NUMBER("transfer", 2), NUMBER("ask", node)),     \
        ASK(SIM_FEATURE_TRANSFER, TEXT("transfer", "any"),                     \
            NUMBER("ask", node))
#define ALL_REQUESTS_AT(node)                                                  \
    CHANGE_AT(node, "add", 5), CHANGE_AT(node, "remove", 2),                   \
        CHANGE_AT(node, "remove", 1), TRANSFER_AT(node)

/* A request for what holds already ends the one that is still being repeated.
 */
#define GIVES_UP ASK(MEMBERS, NUMBER("add", 1), FLAG("joint", false))

enum { FOLLOWS, CANDIDATE, RESTARTED };

#define CUT_OFF FIRST_WRITES(1), STEP(COMMIT_MS, NUMBER("isolate", NODE))

static const struct quiet_phase absences[] = {
    [FOLLOWS] = {"follows",
                 STEPS(FIRST_WRITES(1), WRITE(COMMIT_MS, "append", "list"))},
    [CANDIDATE] = {"is cut off as a candidate",
                   STEPS(CUT_OFF, CAMPAIGN(10, NODE))},
    [RESTARTED] = {"restarts and knows no leader",
                   STEPS(CUT_OFF, STEP(10, NUMBER("restart", NODE)))},
};

enum { ALL_REQUESTS, TRANSFERS };

static const struct quiet_phase interludes[] = {
    [ALL_REQUESTS] = {"it and a non-member get an operator's requests",
                      STEPS(ALL_REQUESTS_AT(NODE), ALL_REQUESTS_AT(4), GIVES_UP,
                            WRITE(30, "append", "list")),
                      MEMBERS, .n_more_nodes = 2, .adds_them = true},
    [TRANSFERS] = {"it is asked to transfer the leadership",
                   STEPS(TRANSFER_AT(NODE), WRITE(30, "append", "list"))},
};

static const uint32_t stories[][QUIET_DIMENSIONS] = {
    {FOLLOWS, ALL_REQUESTS, PLAIN, ACKNOWLEDGES},
    {CANDIDATE, ALL_REQUESTS, PLAIN, LEADS},
    {FOLLOWS, TRANSFERS, PLAIN, ACKNOWLEDGES},
    {RESTARTED, ALL_REQUESTS, PLAIN, VOTES},
};

const struct quiet_stories quiet_requests = {TABLE(absences), TABLE(interludes),
                                             stories, COUNT(stories),
                                             .n_required = 3};
