/* Writes the scenario of a quiet run, in which the cluster has to depend on one
 * node. Busy runs repair the hidden damage of a node, or never rely on that
 * node. A quiet run has a few single commands, and no snapshot but those that
 * it orders. It has four phases:
 *
 *   absence    Node 3 goes away.
 *   interlude  The others write, compact, or change their members or leader.
 *   recovery   Node 3 returns, and may crash at each of its syncs in turn.
 *   duty       The cluster cannot go on without node 3.
 *
 * Each family of such runs has its own absences and interludes. Its first seeds
 * take the rows of a table in their order. Each further lap through that table
 * shifts the absence, recovery and duty of every row, until each interlude has
 * met every combination of them. Three families have no phases: see
 * shapes.h, episodes.h and delays.h. */
#ifndef TOOLS_COMPOSE_QUIET_H
#define TOOLS_COMPOSE_QUIET_H

#include <stdint.h>

enum quiet_family {
    QUIET_RETURNS,    /* A node is away in many ways. */
    QUIET_LOGS,       /* Its log has each relation to what it is sent. */
    QUIET_PARTITIONS, /* A partial partition stays. */
    QUIET_RESTARTS,   /* A setting or the time changes across a restart. */
    QUIET_REPLIES,    /* Old messages arrive when they could pass for new. */
    QUIET_ROLES,      /* Its own role has changed while it was away. */
    QUIET_REQUESTS,   /* An operator asks a node that does not lead. */
    QUIET_EPISODES,   /* One fault strikes one step of a short episode. */
    QUIET_DELAYS,     /* All links are slow. */
    QUIET_FAMILIES
};

/* What a run has to reach besides the end of its script. */
enum quiet_point {
    QUIET_ONLY_SCRIPT,
    QUIET_INSTALL,   /* A node installs a snapshot. */
    QUIET_TRUNCATION /* A node drops entries. */
};

/* The runs of one family for one type of node. */
struct quiet_runs {
    enum quiet_family family;
    uint64_t support; /* As compose_support() gives it. */
};

/* Returns the family that this value of "quiet_family" names, or else
 * QUIET_FAMILIES. The first family has no name. */
enum quiet_family quiet_family_named(const char *name);

/* Returns the number of seeds in a lap, which is at least 1. */
uint32_t quiet_lap(struct quiet_runs runs);

/* Returns how many of the first seeds a pass requires, which may be none. */
uint32_t quiet_n_required(struct quiet_runs runs);

/* Returns the scenario of `seed` in JSON, to be freed. */
char *quiet_scenario(struct quiet_runs runs, uint64_t seed);

/* Returns the sentences that say what happens in it, to be freed. */
char *quiet_describe(struct quiet_runs runs, uint64_t seed);

enum quiet_point quiet_point_of(struct quiet_runs runs, uint64_t seed);

#endif
