/* Finds the step (a node's handling of one input, numbered through the run)
 * that is to blame for a failure, and the suspect state changes in it. A replay
 * with tracing then finds the source statement that made them. A kit is the
 * adapter that runs one language's Rafts as nodes. A stall is a lack of
 * progress. */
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
    SIM_STATE_CHANGE_RAISE, /* The node's code raised an exception. */
    /* An answer to a client. It only shows a failure, and may not be its
     * cause. */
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

/* The step to blame, and which steps to trace. A zeroed one blames nothing. */
struct sim_blame {
    const char *rule; /* The broken rule's name, or NULL. */
    char headline[sizeof((struct sim_evidence *)0)->headline];
    bool led_there; /* The failure's chain of causes reaches `step`. */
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
    bool kept_files; /* The crash before it lost no written data. */
    /* The node applied an index too early, so the first statement that applied
     * it is blamed, and not the last. */
    bool is_early;
    uint32_t client; /* The client that got the wrong response. */
    bool is_read;    /* Whether that was to a read. */

    /* A message that may share the blame: an unreadable reply that the node
     * wrongly counted to a majority, a wrong snapshot, or the node's own reply
     * before the lost change was durable. */
    uint32_t reply_node; /* Its sender; SIM_NONE without such a message. */
    uint32_t reply_to;   /* Its receiver. */
    uint64_t reply_step; /* The step that made it. */

    /* A vote that was followed by a second one, or lost in a restart; else all
     * zero. A kit may not show that the node has cleared it, so a replay looks
     * for the statement that does. */
    struct sim_hard_state voted;
    uint64_t voted_step;      /* The step that cast it. */
    uint64_t vote_from_step;  /* The first step to trace for that statement. */
    uint64_t vote_until_step; /* The last step to trace for it. */

    /* By node, the first of its last steps to trace after a stall or a node's
     * exit. It is 0 otherwise, and for a node that is down. */
    uint64_t last_steps[SIM_MAX_NODES + 1];
    /* A lock held since this instant is stuck. */
    uint64_t stuck_since_us;

    struct sim_stall_summary summary; /* sim_simulation_blame() sets it. */
};

/* Returns the kind's name in messages to child processes: "truncate". */
const char *sim_state_change_name(enum sim_state_change_kind kind);

/* Returns the kind with that name, or SIM_STATE_CHANGE_KINDS. */
enum sim_state_change_kind sim_state_change_named(const char *name);

/* Fills in the blame for the explanation of a recorded run. `violation` is NULL
 * if the run had none. */
void sim_why_blame(const struct sim_recorder *rec,
                   const struct sim_why_story *story,
                   const struct sim_violation *violation,
                   struct sim_blame *blame);

/* Refines the result of sim_why_blame() by the failed check's values. It blames
 * a snapshot with a wrong term or, if no step is blamed yet, a wrong apply or a
 * wrong answer to a client. */
void sim_why_blame_harm(const struct sim_recorder *rec,
                        const struct sim_evidence *evidence,
                        const struct sim_clients *clients,
                        struct sim_blame *blame);

#endif
