/* Finds the step that is to blame for a failure, and the suspect state changes
 * in it. A replay with tracing then finds the source statement that made
 * them. */
#ifndef SIM_WHY_BLAME_H
#define SIM_WHY_BLAME_H

#include "sim/explain/record/recorder.h"
#include "sim/explain/why/why.h"

enum sim_state_change_kind {
    SIM_STATE_CHANGE_TERM,
    SIM_STATE_CHANGE_VOTE,
    SIM_STATE_CHANGE_ROLE,
    SIM_STATE_CHANGE_APPEND,   /* It appended entries to its log. */
    SIM_STATE_CHANGE_TRUNCATE, /* It deleted entries from its log's end. */
    SIM_STATE_CHANGE_COMMIT,
    SIM_STATE_CHANGE_SNAPSHOT,
    SIM_STATE_CHANGE_APPLY,    /* It applied entries to its state machine. */
    SIM_STATE_CHANGE_SEND,     /* It sent a message to another node. */
    SIM_STATE_CHANGE_RAISE,    /* The node's code raised an exception. */
    SIM_STATE_CHANGE_RESPONSE, /* A reply, which is only a symptom. */
    SIM_STATE_CHANGE_KINDS
};

/* Something that a node did. `value` depends on the kind. TERM, VOTE, ROLE: the
 * new one. COMMIT, SNAPSHOT: the new index. APPEND, TRUNCATE, APPLY: the first
 * index affected. SEND: which of the step's messages it is, counted from 0. */
struct sim_state_change {
    enum sim_state_change_kind kind;
    uint64_t value;
};

#define SIM_BLAME_MAX_CHANGES 4u

/* An earlier change of the blamed node, from which its breach follows. */
struct sim_mistake {
    struct sim_state_change change;
    uint64_t step;      /* In which the change became visible; 0 without one. */
    uint64_t from_step; /* The first step in which it may have been made. */
    const char *fault;  /* Follows the change's text: "but does not save it". */
    const char *harm;   /* A sentence for the statement of the breach. */
};

/* Acknowledgements of an older term, for the index that a leader commits
 * without a majority. raftsim does not see whether the leader counts them. */
struct sim_old_acks {
    struct sim_set senders; /* None has acknowledged the index in this term. */
    uint64_t last_step;     /* In which the last one arrived; 0 without one. */
};

/* What is known of a stall. */
struct sim_stall_summary {
    char text[3072]; /* The tables of its nodes and messages (tables.h). */
    /* The request that keeps failing, such as "append_request rejected", or
     * empty. Stalls with the same `exchange` are grouped. */
    char exchange[48];
    /* The last usual answer to such a request, unless it is right: who made it
     * in which step, and its position among that step's messages. */
    uint32_t answering_node; /* SIM_NONE without such an answer. */
    uint64_t answer_step, answer_position;
    const char *answer_fault; /* What is wrong with it, as a predicate. */
};

/* The step to blame, and which steps to trace. A zeroed one blames nothing. */
struct sim_blame {
    const char *rule; /* The broken rule, such as "one_vote", or NULL. */
    /* A title, such as "Node 2 replied before its vote was durable", or "". */
    char headline[sizeof((struct sim_evidence *)0)->headline];
    bool led_there; /* `step` caused the failure; else it only broke `rule`. */
    uint32_t node;  /* The node that took `step`; SIM_NONE if none is blamed. */
    uint64_t step;
    /* With `rule`: the kind of message that `step` has handled, or NULL. */
    const char *message;
    /* With `rule`: that kind, or else that of the other input, such as "timer".
     * It is NULL if the node may have acted on an earlier one. */
    const char *input;
    /* With `rule`: the kind of the message that breaks it, or else the name
     * from sim_show_way(), which may be NULL. */
    const char *way;
    char doubt[320]; /* Why the adapter may be the cause, or ""; doubts.h. */

    /* The suspects. The first whose source statement is found is blamed. */
    struct sim_state_change changes[SIM_BLAME_MAX_CHANGES];
    size_t n_changes;
    uint64_t change_step; /* The step in which they became visible. */
    uint64_t from_step;   /* The first step in which they may have been made. */
    uint64_t until_step;  /* The last step in which they may have been saved. */
    bool was_lost;        /* The node's restart in `step` lost the changes. */
    bool kept_files; /* With `was_lost`: no fault harmed the node's files. */
    /* The node applied an index too early, so the first statement that applied
     * it is blamed, and not the last. */
    bool applied_early;

    /* A related message, so that the statement that sent it is shown too.
     * With `was_lost`, `node` sent it before the change was durable. With a
     * SNAPSHOT change, it brought the wrong snapshot. Otherwise it is a reply,
     * in a format unknown to raftsim, that `node` wrongly counted. */
    uint32_t reply_node; /* Its sender; SIM_NONE without such a message. */
    uint32_t reply_to;   /* Its receiver. */
    uint64_t reply_step; /* The step that made it. */

    struct sim_mistake mistake;
    /* Those that arrived since the node's start, before it led its term, and
     * those that arrived while it led. */
    struct sim_old_acks acks_before_term, acks_in_term;

    /* The term and vote that the node forgot, by voting again or by a restart;
     * else all zero. A kit may not show that the node has cleared the vote, so
     * a replay looks for the statement that does. */
    struct sim_hard_state voted;
    uint64_t voted_step;      /* The step that cast it. */
    uint64_t vote_from_step;  /* The first step to trace for that statement. */
    uint64_t vote_until_step; /* The last step to trace for it. */

    /* By node, the step from which to trace it to the run's end, after a stall
     * or a node's exit. It is 0 otherwise, and for a node that is down. */
    uint64_t trace_from[SIM_MAX_NODES + 1];
    uint64_t stuck_since_us; /* A lock held since this instant is stuck. */

    struct sim_stall_summary summary; /* All zero unless it is a stall. */
};

/* Returns the kind's name in messages to child processes: "truncate". */
const char *sim_state_change_name(enum sim_state_change_kind kind);

/* Returns the kind with that name, or SIM_STATE_CHANGE_KINDS. */
enum sim_state_change_kind sim_state_change_named(const char *name);

/* Fills in `blame` from `story`, the explanation of the recorded run.
 * `violation` is the failed check of a property, or NULL without one. */
void sim_why_blame(const struct sim_recorder *rec,
                   const struct sim_why_story *story,
                   const struct sim_violation *violation,
                   struct sim_blame *blame);

/* Refines the result of sim_why_blame() by the failed check's values. It blames
 * a snapshot with a wrong term or, if no step is blamed yet, a wrong apply,
 * commit or acknowledgement. */
void sim_why_blame_harm(const struct sim_recorder *rec,
                        const struct sim_evidence *evidence,
                        struct sim_blame *blame);

#endif
