/* The phases of quiet runs, and the combinations that come first. */
#ifndef TOOLS_COMPOSE_QUIET_TABLES_H
#define TOOLS_COMPOSE_QUIET_TABLES_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/command/search/compose/data.h"
#include "tools/command/search/compose/quiet.h"

#define QUIET_NODE 3u /* The node that is away, and is then needed. */

/* The other voters form two sides, neither of which is a majority without
 * QUIET_NODE. A step names them by these slots. */
enum quiet_slot { QUIET_LEADERS_SIDE, QUIET_OTHER_SIDE, QUIET_SLOTS };

/* A step may need one of these beside the node's support. The event "progress"
 * never comes if the interlude has left a node down. */
#define QUIET_ALL_UP (UINT64_C(1) << 62)
#define QUIET_ONE_DOWN (UINT64_C(1) << 63)

/* A list of these ends with one that has no action. */
struct quiet_step {
    uint32_t after_ms; /* The time since the step before it. */
    const struct datum *action;
    uint64_t needs;    /* A node without this support goes without the step. */
    uint32_t takes_ms; /* The time that the run allows for it to complete. */
    /* It is written as a nemesis, so that a request which is never fulfilled
     * does not hold up the script. It does not wait for the events of earlier
     * steps. */
    bool is_nemesis;
    /* Unless 0, the action happens so many times at almost the same moment.
     * That too is a nemesis, and the script does not wait for it. */
    uint32_t burst;
};

struct quiet_phase {
    const char *text; /* Its part of the description. */
    const struct quiet_step *steps;
    uint64_t needs; /* The support without which it is passed over. */

    /* An absence: the action that ends it, or NULL if the network heals. */
    const struct datum *comeback;
    /* An interlude: the nodes beyond three, and whether they have to be added.
     * Otherwise it leaves the last of them down. */
    uint32_t n_more_nodes;
    bool adds_them;
    bool has_large_values; /* They have 4 KB, if the node can take that. */
    const struct datum *members; /* The first members, unless nodes 1 to 3. */
    const struct datum *raft;    /* The settings that it needs at the start. */
    enum quiet_point point;      /* What a run with it has to reach. */
    /* A recovery: the numbers of the syncs at which it crashes, in one
     * incarnation after the other. The list is NULL or ends with 0. */
    const uint32_t *fatal_syncs;
    bool loses_power; /* Whether a crash also loses what was not synced. */
    /* An interlude: steps ahead of the absence. A duty: of the return. */
    const struct quiet_step *before;
    /* A duty: whether raftsim's probe comes at once, and does not wait for the
     * node to catch up by itself. A stall then ends the run much sooner. */
    bool probes_at_once;
};

enum quiet_dimension {
    QUIET_ABSENCE,
    QUIET_INTERLUDE,
    QUIET_RECOVERY,
    QUIET_DUTY,
    QUIET_DIMENSIONS
};

struct quiet_table {
    const struct quiet_phase *phases;
    uint32_t count;
};

/* The recoveries and the duties that a row can name. More of them follow. */
enum { PLAIN, KILLS, POWER_FAILURES, RESTART, QUIET_N_RECOVERIES = 11 };
enum {
    LEADS,
    VOTES,
    CAMPAIGNS,
    SENDS_SNAPSHOT,
    ACKNOWLEDGES,
    OUTLIVES,
    QUIET_N_DUTIES
};

extern const struct quiet_phase quiet_recoveries[QUIET_N_RECOVERIES];
extern const struct quiet_phase quiet_duties[QUIET_N_DUTIES];

/* The phases of one family, and the combinations of its first lap. */
struct quiet_stories {
    struct quiet_table absences, interludes;
    const uint32_t (*rows)[QUIET_DIMENSIONS]; /* An index for each phase. */
    uint32_t n_rows;
    uint32_t n_required; /* A pass requires so many of the first rows. */
};

extern const struct quiet_stories quiet_returns, quiet_logs, quiet_restarts,
    quiet_replies, quiet_roles, quiet_requests;

#endif
