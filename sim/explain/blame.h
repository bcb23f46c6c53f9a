/* The step that is to blame for a failure, and the changes in it that a
 * statement of the node's source has made. A replay with tracing finds that
 * statement. */
#ifndef SIM_WHY_BLAME_H
#define SIM_WHY_BLAME_H

#include "sim/explain/why.h"
#include "sim/record/recorder.h"

enum sim_state_change_kind {
    SIM_STATE_CHANGE_TERM,
    SIM_STATE_CHANGE_VOTE,
    SIM_STATE_CHANGE_ROLE,
    SIM_STATE_CHANGE_APPEND,
    SIM_STATE_CHANGE_TRUNCATE,
    SIM_STATE_CHANGE_COMMIT,
    SIM_STATE_CHANGE_SNAPSHOT,
    SIM_STATE_CHANGE_APPLY,
    SIM_STATE_CHANGE_SEND,
    SIM_STATE_CHANGE_RAISE,
    /* A wrong answer only shows a failure. Its statement may be right. */
    SIM_STATE_CHANGE_RESPONSE,
    SIM_STATE_CHANGE_KINDS
};

/* A state change is something that a node did. The value is the new term, vote,
 * role, commit index or snapshot index; the first index that it appended,
 * deleted or applied; or the position of a message, or of a service's answer,
 * among those of its step. */
struct sim_state_change {
    enum sim_state_change_kind kind;
    uint64_t value;
};

#define SIM_BLAME_MAX_CHANGES 4u

/* The main cause of a stall. */
struct sim_stall_summary {
    char text[320]; /* A sentence, or empty. */
    /* The request that keeps failing, such as "append_request rejected", or
     * empty. Stalls with the same text are grouped. */
    char exchange[48];
};

/* A zeroed one blames nothing. */
struct sim_blame {
    const char *rule; /* The broken rule's name, or NULL. */
    char headline[sizeof((struct sim_evidence *)0)->headline];
    bool led_there; /* The failure was traced back to this step. */
    uint32_t node;  /* SIM_NONE if no step is to blame. */
    uint64_t step;

    /* The suspect changes. The first for which a statement is found is
     * blamed. */
    struct sim_state_change changes[SIM_BLAME_MAX_CHANGES];
    size_t n_changes;
    uint64_t change_step; /* The step in which they became visible. */
    uint64_t from_step;   /* The first step in which they may have been made. */
    uint64_t until_step;  /* The last step in which they may have been saved. */
    bool was_lost;   /* They were right, but the restart in `step` lost them. */
    bool kept_files; /* That crash has lost nothing that was written. */
    /* The node applied an index too early, so if it did that twice, the first
     * statement counts, and not the last one. */
    bool is_early;
    uint32_t client; /* The client that got the wrong response. */
    bool is_read;    /* Whether that was to a read. */

    /* If the node has counted a majority that it did not have, and its last
     * message was an unreadable one from a node that is not part of it: where
     * that was sent. The mistake may be on either side. The fields also name
     * the sender of a wrong snapshot, and the node's own reply if it came
     * before the change that `was_lost` was durable. */
    uint32_t reply_node; /* SIM_NONE if there is no such message. */
    uint32_t reply_to;
    uint64_t reply_step;

    /* A vote that was followed by a second one, or lost in a restart; else all
     * zero. A kit may not show that the node has cleared it, so these steps are
     * traced for a statement that does. */
    struct sim_hard_state voted;
    uint64_t voted_step;
    uint64_t vote_from_step;
    uint64_t vote_until_step;

    /* After a stall or a node's end, each node's last steps begin here. Else,
     * and for a node that is down, it is 0. */
    uint64_t last_steps[SIM_MAX_NODES + 1];
    /* The time since which a held lock counts as stuck. */
    uint64_t stuck_since_us;

    struct sim_stall_summary summary; /* sim_simulation_blame() sets it. */
};

/* Returns its name in the protocol of programs, such as "truncate". */
const char *sim_state_change_name(enum sim_state_change_kind kind);

/* Returns the kind with that name, or SIM_STATE_CHANGE_KINDS. */
enum sim_state_change_kind sim_state_change_named(const char *name);

/* Fills in the blame for the explanation of a recorded run. `violation` is NULL
 * if the run had none. */
void sim_why_blame(const struct sim_recorder *rec,
                   const struct sim_why_story *story,
                   const struct sim_violation *violation,
                   struct sim_blame *blame);

/* If that has traced the violation to no step, takes the step that did the
 * harm: it applied out of order, or its service gave the wrong answer. */
void sim_why_blame_harm(const struct sim_recorder *rec,
                        const struct sim_evidence *evidence,
                        const struct sim_clients *clients,
                        struct sim_blame *blame);

#endif
