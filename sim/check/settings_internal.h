/* The state of the checks that nodes obey their settings (settings.h). */
#ifndef SIM_CHECK_SETTINGS_INTERNAL_H
#define SIM_CHECK_SETTINGS_INTERNAL_H

#include "sim/check/internal.h"
#include "sim/check/settings.h"

/* What a leader has exchanged with another node in its term. */
struct settings_peer {
    uint64_t sent_us;  /* the last message, or else when it became a member */
    uint64_t heard_us; /* its last answer of any kind; 0: none */
    uint64_t asked_us; /* the latest request that it may have answered */
    bool is_opaque;    /* it has sent a message that cannot be read */
    bool has_acknowledged; /* it has acknowledged entries since it joined */
    uint64_t acknowledged_us, match_index;
    uint64_t joined_index; /* the end of the leader's log when it joined */
    /* Requests with consecutive entries since its last response. */
    uint64_t messages, bytes, next_index;
};

/* What a node knows of another node that asks it for pre-votes. A request is
 * fair if the log that it names is at least as up-to-date as the node's own. */
struct settings_asker {
    uint64_t unanswered; /* requests, at a node that batches events */
    uint64_t fair_term;  /* the highest of a fair one that may be unanswered */
    struct sim_position last; /* the log that the latest request names, */
    struct sim_position own;  /* and the node's own at that time */
    bool is_behind;           /* the latest request was not fair, */
    bool is_misled;           /* and was granted, */
    bool campaigns;           /* and a vote is requested for the same log */
};

struct settings_node {
    const struct sim_node_options *options;
    struct sim_configuration members;
    bool saw_priorities; /* in this incarnation */
    sim_tip tip;
    uint64_t now_us;
    uint64_t pending_reads;
    uint64_t write_id;   /* its latest write */
    uint64_t written_id; /* the latest that was reported as durable */
    uint64_t disk_us;    /* since when it has waited for the next of them */

    uint32_t leader;          /* that it knows, */
    uint64_t heard_leader_us; /* and when it last heard from one */
    struct sim_set pre_votes; /* since it last campaigned */
    bool may_campaign;        /* those suffice, or a leader told it to */
    uint64_t campaign_term;
    struct settings_asker *askers; /* indexed by node */

    /* As a leader: */
    uint64_t timer_us;    /* its last timer, */
    uint64_t beat_us;     /* and the last at which it sent something */
    struct sim_set heard; /* since it last heard from a majority, */
    uint64_t unheard_us;  /* and for how long its timers have run since */
    uint32_t transfer_to; /* the target of the transfer that it accepted in this
                             step; SIM_NONE */
    struct settings_peer *peers; /* indexed by node */
};

struct sim_settings {
    struct sim_checker *checker;
    struct sim_evidence *evidence; /* the checker's */
    const struct sim_node_type *type;
    uint32_t largest_command;    /* in bytes, so far */
    uint64_t open_sessions;      /* once this entry, */
    uint64_t last_session;       /* which opens one, is applied */
    struct settings_node *nodes; /* indexed by node */
};

/* Return whether the nodes' type has this SIM_PROMISES_... or feature. */
static inline bool promises(const struct sim_settings *settings, uint32_t what)
{
    return (settings->type->promises & what) != 0;
}

static inline bool has_feature(const struct sim_settings *settings,
                               uint32_t feature)
{
    return (settings->type->features & feature) != 0;
}

/* Counts an evaluation. Returns true for the first violation of the run. */
static inline bool is_first_violation(struct sim_settings *settings,
                                      bool is_wrong)
{
    checker__count(settings->checker, SIM_SETTINGS_OBEYED);
    return is_wrong && !settings->checker->violated;
}

/* Check a step in which the node sets its timer, or in which that fires. */
void settings__check_deadline(struct sim_settings *settings,
                              const struct sim_observation *seen,
                              uint64_t deadline_us);
void settings__take_timer(struct sim_settings *settings,
                          const struct sim_observation *seen);

/* Checks that a node that `has_leader` has waited for an election timeout
 * before it campaigns, or grants a pre-vote `to` another node. */
void settings__check_waited(struct sim_settings *settings, enum sim_check check,
                            uint32_t id, uint32_t to, bool has_leader);

/* Follow a request for a vote or a pre-vote, a truncation of the node's log,
 * and the answer to such a request. */
void settings__take_candidate(struct sim_settings *settings,
                              const struct sim_observation *seen);
void settings__forget_candidates(struct sim_settings *settings, uint32_t id);
void settings__check_response(struct sim_settings *settings, uint32_t id,
                              uint32_t to, const struct sim_message *response);

#endif
