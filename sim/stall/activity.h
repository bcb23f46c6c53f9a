/* Counts what each node of a recorded run did in an interval, and what it sent
 * to each other node. The counts are observations, and say nothing of causes.
 */
#ifndef SIM_STALL_ACTIVITY_H
#define SIM_STALL_ACTIVITY_H

#include "sim/record/queries.h"

/* Requests of one kind. A node need not decide in the step in which it gets
 * one, so `accepted` and `refused` may add up to less than `asked`. */
struct sim_request_activity {
    uint64_t asked, accepted, refused;
};

struct sim_node_activity {
    uint32_t last;     /* Its last record by the interval's end, or REC_NONE. */
    uint64_t crashes;  /* Clean stops and exits count too. */
    uint64_t timeouts; /* Steps in which its timer expired. */
    uint64_t campaigns, wins; /* Terms in which it became candidate; leader. */
    uint64_t campaign_term;   /* The last of the terms in `campaigns`. */
    uint64_t pre_campaigns;   /* Steps in which it asked for pre-votes. */
    uint64_t resignations;    /* It stopped leading without a newer term. */
    uint64_t appended;        /* Entries that it appended as leader. */
    /* A command counts only if the node led, hides its role or has a service of
     * its own. It is `accepted` only with a log index, and a read once it is
     * answered. */
    struct sim_request_activity commands, reads, changes, transfers;
    uint64_t writes_served; /* Writes that its own service answered with OK. */
};

/* The messages that one node made for another. */
struct sim_link_activity {
    uint64_t made;
    uint64_t held;      /* They have not left, because they wait for a write. */
    uint64_t lost;      /* They did not arrive, for whatever reason. */
    uint64_t in_flight; /* They were on their way at the interval's end. */
    /* These count only messages that raftsim can read. */
    uint64_t heartbeats, with_entries, with_snapshot;
    uint64_t accepting, rejecting; /* Answers to entries and snapshots. */
    uint64_t unfinished;   /* Answers that a snapshot is not installed yet. */
    uint64_t acknowledged; /* The highest index of an answer that has left. */
    uint64_t votes; /* Terms in which the sender showed a vote for the other. */
};

struct sim_activity {
    uint32_t n;     /* The number of nodes. */
    uint32_t first; /* The first record of the interval. */
    uint32_t end;   /* The first record after it. */
    struct sim_node_activity nodes[SIM_MAX_NODES + 1];
    struct sim_link_activity links[]; /* Read them with sim_activity_link(). */
};

/* Returns the counts of that time. The caller frees them with free(). */
struct sim_activity *sim_activity_new(const struct sim_recorder *rec,
                                      struct sim_interval time);

const struct sim_link_activity *
sim_activity_link(const struct sim_activity *activity, uint32_t from,
                  uint32_t to);

/* Returns whether `commands` leaves out those that a node with these traits got
 * while it was not the leader. */
bool sim_activity_counts_only_leaders(const struct sim_traits *traits);

#endif
