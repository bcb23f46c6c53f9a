/* The state of the checks that nodes obey their settings (settings.h). */
#ifndef SIM_CHECK_SETTINGS_INTERNAL_H
#define SIM_CHECK_SETTINGS_INTERNAL_H

#include "sim/checks/safety/internal.h"

/* What a leader has exchanged with another node since that node joined: since
 * the leader's election, or since the node became a member after that. */
struct settings_peer {
    uint64_t sent_us;  /* time of the last message to it, or of its joining */
    uint64_t heard_us; /* time of its last response; 0: none */
    uint64_t asked_us; /* `sent_us` when its last message arrived: the latest
                          time at which it can have granted a read lease */
    bool is_opaque;    /* it has sent a message that cannot be read */
    bool has_acknowledged;    /* it has acknowledged entries since it joined */
    uint64_t acknowledged_us; /* when it last did so */
    uint64_t match_index;     /* the highest index that it acknowledged */
    uint64_t joined_index;    /* the end of the leader's log when it joined */
    /* The requests with consecutive entries since its last response: */
    uint64_t messages, bytes; /* their number, and their size */
    uint64_t next_index;      /* the index after their last entry */
};

/* What a node knows of another node that asks it for pre-votes. A request is
 * fair if the log that it names is at least as up-to-date as the node's own. */
struct settings_asker {
    uint64_t unanswered; /* its requests that await a response */
    /* highest term of a fair one of those; 0: none; UINT64_MAX: unknown */
    uint64_t fair_term;
    struct sim_position last; /* the log end in the latest request */
    struct sim_position own;  /* the node's own log end at that time */
    bool is_behind;           /* the latest request was not fair */
    bool is_misled;           /* that unfair request was granted */
    bool campaigns; /* the asker then requested a vote with that log */
};

/* What is known of one node since its start. Times are by its own clock. */
struct settings_node {
    bool has_failed_call; /* By a fault, since its last start. */
    struct sim_set
        unreached; /* The peers that were down at one of its sends. */
    const struct sim_node_options *options;
    struct sim_configuration members; /* the configuration that it uses */
    bool saw_priorities;    /* a member had a priority since its start */
    sim_tip tip;            /* its log, by the last entry */
    uint64_t now_us;        /* the time of its latest step */
    uint64_t pending_reads; /* reads accepted and not yet answered */
    uint64_t write_id;      /* the id of its latest disk write */
    uint64_t written_id;    /* the id of the latest durable one */
    uint64_t disk_us;       /* since when it has waited for a write to finish */

    uint32_t leader;          /* the leader that it knows, or SIM_NONE */
    uint64_t heard_leader_us; /* when it last heard from a leader */
    struct sim_set pre_votes; /* pre-votes got since its last campaign */
    bool may_campaign;        /* a TimeoutNow may have waived the pre-vote */
    uint64_t campaign_term;   /* its term at its last campaign or boot */
    struct settings_asker *askers; /* indexed by node */

    /* As a leader: */
    uint64_t timer_us;    /* when its timer last fired */
    uint64_t beat_us;     /* when a timer last made it send something */
    struct sim_set heard; /* nodes heard from; emptied once they are a quorum */
    uint64_t unheard_us;  /* time since `heard` was last a quorum */
    /* without a promise of timeouts: its longest timer as a candidate */
    uint64_t own_timeout_us;
    /* the latest such timer, which is not in that yet, and when it expires */
    uint64_t pending_timeout_us, pending_deadline_us;
    uint32_t transfer_to; /* target of this step's transfer, or SIM_NONE */
    struct settings_peer *peers; /* indexed by node */
};

struct sim_settings {
    struct sim_checker *checker;
    struct sim_evidence *evidence; /* the checker's details of a violation */
    const struct sim_node_type *type;
    uint32_t largest_command; /* in bytes, so far */
    uint64_t open_sessions;   /* sessions opened up to `last_session` */
    uint64_t last_session;    /* the last applied index that opened a session */
    struct settings_node *nodes; /* indexed by node */
};

/* Returns whether the nodes' type declares the SIM_PROMISES_... bit `what`. */
static inline bool promises(const struct sim_settings *settings, uint32_t what)
{
    return (settings->type->promises & what) != 0;
}

/* Returns whether the nodes' type declares this SIM_FEATURE_... bit. */
static inline bool has_feature(const struct sim_settings *settings,
                               uint32_t feature)
{
    return (settings->type->features & feature) != 0;
}

/* Counts a check. Returns `is_wrong`, unless a violation was already found. */
static inline bool is_first_violation(struct sim_settings *settings,
                                      bool is_wrong)
{
    checker__count(settings->checker, SIM_SETTINGS_OBEYED);
    return is_wrong && !settings->checker->violated;
}

/* Returns the longest election timeout that the node may have, by its settings
 * and by the timers that it has set. */
uint64_t settings__longest_timeout_us(const struct sim_settings *settings,
                                      const struct settings_node *node);

/* Checks that the timer that a step sets to `deadline_us` is not too late. If
 * the node has not promised that, it only notes the timeout. */
void settings__check_deadline(struct sim_settings *settings,
                              const struct sim_observation *seen,
                              uint64_t deadline_us);
/* Checks heartbeats, campaigns and quorum when a node's timer fires. */
void settings__take_timer(struct sim_settings *settings,
                          const struct sim_observation *seen);

/* Fails `check` if node `id` `has_leader` and heard it less than an election
 * timeout before it campaigns (`to` is SIM_NONE) or grants `to` a pre-vote. */
void settings__check_waited(struct sim_settings *settings, enum sim_check check,
                            uint32_t id, uint32_t to, bool has_leader);

/* Notes a received request for a vote or a pre-vote. */
void settings__take_candidate(struct sim_settings *settings,
                              const struct sim_observation *seen);
/* Notes that node `id` truncated its log, so any open request may be fair. */
void settings__forget_candidates(struct sim_settings *settings, uint32_t id);
/* Fails if `id` refuses `to` the vote after granting it an unfair pre-vote. */
void settings__check_response(struct sim_settings *settings, uint32_t id,
                              uint32_t to, const struct sim_message *response);

/* Returns whether the answers of `set` let the node go on leading. */
bool settings__is_quorum(const struct sim_settings *settings,
                         const struct settings_node *node,
                         const struct sim_set *set);

#endif
