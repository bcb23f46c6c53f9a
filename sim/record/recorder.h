/* The recorder keeps the whole past of a run as plain records.
 *
 * It is told what the checker is told, and besides that which message is which:
 * when it was made, left, was lost, arrived. It concludes nothing; rules,
 * explanations and the viewer read the records afterwards.
 *
 * It only watches: it holds no node, draws no random number, and the run's hash
 * is the same with it. Memory follows the length of the run, some 500 bytes a
 * step, so a run has a recorder only if something will read it.
 *
 * The order of calls is that of sim/check/checker.h: boot, step, durable,
 * crash; and besides, for the messages of a step, after it: send for each in
 * their order, then leaves or lost for each as it comes about.
 */
#ifndef SIM_RECORDER_H
#define SIM_RECORDER_H

#include "sim/check/checks.h"
#include "sim/clients/clients.h"
#include "sim/node/traits.h"
#include "sim/record/timeline.h"
#include "sim/trace/event.h"

/* No record, or no message. */
#define REC_NONE UINT32_MAX

enum rec_kind {
    REC_START,   /* `view` as created, `tip` from the disk */
    REC_CRASH,   /* `view` and `tip` of the last moment in memory */
    REC_STEP,    /* `view` and `tip` after it */
    REC_DURABLE, /* `disk` and `tip` of the disk; the view is of no meaning */
    REC_EVENT,   /* an event of the world */
};

/* The fields that few records need. A long run has millions of the others. */
struct rec_rare {
    uint64_t first_index;          /* START: the first entry on its disk */
    struct sim_world_event *event; /* EVENT: owned; else NULL */
    /* STEP: */
    struct sim_position snapshot; /* that it wrote; {0, 0}: none */
    struct sim_position restored; /* that it took; {0, 0}: none */
    uint64_t change_index;        /* the entry of `verdict`; 0: none */
    enum sim_verdict_of_session
        verdict;          /* for the first applied command that was not fresh */
    uint32_t transfer_to; /* TRANSFER; SIM_NONE: the best suited */
    uint64_t closed;      /* session that was closed by an applied entry */
    char *warning;        /* that it gave; owned; or NULL */
};

struct rec_record {
    enum rec_kind kind : 4;
    enum sim_input_kind input : 4; /* STEP */
    uint8_t node;                  /* SIM_NONE: an EVENT */
    bool by_write : 1;             /* CRASH */
    /* STEP: */
    bool lease : 1;         /* READ */
    bool accepted : 1;      /* the request was accepted */
    bool put_off : 1;       /* it was rejected with SIM_LATER */
    bool answered : 1;      /* READ: it was answered or rejected */
    bool in_session : 1;    /* PROPOSAL */
    bool is_unreported : 1; /* it has not been told yet that its latest hard
                               state is durable */
    uint8_t excuses;        /* a sum of enum sim_excuse */

    uint32_t before; /* the last START, CRASH or STEP of the node before this
                        record; REC_NONE */
    uint32_t stored; /* the last START or DURABLE of the node before it */
    sim_tip tip;
    uint64_t step;
    uint64_t time_us;
    const struct sim_node_options
        *options;          /* the node's in this life; NULL: unknown */
    struct rec_rare *rare; /* its own, or the recorder's, which is all zero */
    struct sim_view view;
    /* STEP: */
    uint32_t received;       /* the message that is the input, or REC_NONE */
    uint32_t n_applied;      /* entries */
    uint32_t ready, n_ready; /* tags of reads that may be answered, in
                                struct sim_recorder's `tags` */
    uint64_t tag;            /* the request's; 0: none */
    uint64_t local_us;       /* the node's clock */
    uint64_t deadline_us;    /* its timer after it; SIM_NEVER */
    union {
        struct sim_hard_state disk;  /* DURABLE; START: what it begins with */
        struct {                     /* STEP: */
            uint64_t applied_from;   /* the first entry that it applied */
            uint64_t accepted_index; /* where the request was accepted */
        };
    };
};

/* A write that a node's own service called done, or a read that it answered. */
struct rec_result {
    uint32_t record;
    uint32_t client;
    bool is_read;
};

/* What is known of a node in its latest life. */
struct rec_machine {
    const struct sim_node_type *type;
    struct sim_traits traits;
    const struct sim_node_options *options; /* NULL: nothing is known */
    uint64_t hard_state_write; /* its latest, until it is reported; else 0 */
    uint8_t excuses;           /* a sum of enum sim_excuse */
};

/* What became of a message. */
enum rec_fate {
    REC_ARRIVED,        /* it came to a step */
    REC_UNDER_WAY,      /* it is in flight */
    REC_NEVER_LEFT,     /* its sender crashed while it waited for a write */
    REC_LOST_BY_CHANCE, /* the link dropped it */
    REC_LOST_BY_CUT,    /* nothing passes there */
    REC_FOUND_DOWN,     /* its receiver was down */
    REC_ABSORBED,       /* its receiver's kernel had no use for it */
};

struct rec_message {
    uint32_t from, to;
    uint32_t made;      /* the step that made it */
    uint32_t arrived;   /* record of the first step it came to, or REC_NONE */
    uint64_t left_us;   /* SIM_NEVER: it did not */
    uint64_t left_step; /* the last step before it left */
    uint32_t left;      /* the number of records then */
    enum rec_fate fate;
    uint64_t lost_us;
    struct sim_message message;
};

/* An operation of the clients' history, which may have forgotten it. */
struct rec_operation {
    uint32_t client;
    uint32_t node; /* that answered; SIM_NONE: none did so far */
    uint64_t called_us, answered_us;
    size_t text; /* its result, in struct sim_recorder's `texts`; SIZE_MAX: it
                    has not ended */
};

struct sim_recorder {
    const struct sim_log_tree *tree;
    struct sim_memberships *memberships;
    uint32_t n;
    bool leases;   /* nodes may answer reads by lease */
    bool is_shown; /* people will see the records. Else operations get no text,
                      which costs more than all rules */
    uint64_t step, time_us;
    uint32_t *latest; /* each node's last START, CRASH or STEP; REC_NONE */
    uint32_t *stored; /* each node's last START or DURABLE; REC_NONE */
    struct rec_machine *machines; /* indexed by node */
    struct rec_rare nothing_rare;
    struct rec_record *records;
    size_t n_records, records_capacity;
    struct rec_message *messages;
    size_t n_messages, messages_capacity;
    bool has_opaque_messages;         /* some were SIM_MESSAGE_OTHER */
    bool has_readable_messages;       /* some were of another kind */
    struct rec_operation *operations; /* indexed by their numbers */
    size_t n_operations, operations_capacity;
    uint64_t *tags;
    size_t n_tags, tags_capacity;
    struct rec_result *results;
    size_t n_results, results_capacity;
    char *texts;
    size_t n_texts, texts_capacity;
    enum sim_check check; /* that ended the run; SIM_CHECK_COUNT: none */
    uint32_t failed;      /* the step that failed it; REC_NONE */
    struct sim_timeline timeline; /* whole; sim/stall/watch.h writes it */
    bool refused; /* the simulator refused the last step's outputs, so its log
                     may differ from what it wrote */
};

/* Returns a recorder. `tree` holds the logs; it and the memberships must
 * outlive the recorder. `leases` says that nodes may answer reads by lease. */
struct sim_recorder *sim_recorder_new(const struct sim_log_tree *tree,
                                      struct sim_memberships *memberships,
                                      uint32_t n_nodes, bool leases);
void sim_recorder_free(struct sim_recorder *rec);

/* Sets the node's type and its settings from now on. Both must outlive it. */
void sim_recorder_set_node(struct sim_recorder *rec, uint32_t node,
                           const struct sim_node_type *type,
                           const struct sim_node_options *options);

/* Sets the time and the step of the calls that come with none. */
void sim_recorder_set_time(struct sim_recorder *rec, uint64_t step,
                           uint64_t time_us);

/* Records a start, as sim_checker_boot(). The disk begins at `first_index`. */
void sim_recorder_boot(struct sim_recorder *rec, uint32_t node, sim_tip durable,
                       struct sim_hard_state hard_state,
                       const struct sim_view *view, uint64_t first_index);

/* Records a step. `received` is the number of its input message, or
 * REC_NONE. */
void sim_recorder_step(struct sim_recorder *rec,
                       const struct sim_observation *seen, uint32_t received);

/* Records the disk, as sim_checker_durable(); after a crash, what survived. */
void sim_recorder_durable(struct sim_recorder *rec, uint32_t node,
                          sim_tip durable, struct sim_hard_state hard_state);

/* Gives the node's steps this excuse, until it crashes. */
void sim_recorder_excuse(struct sim_recorder *rec, uint32_t node,
                         enum sim_excuse excuse);

/* Records that `node` is about to crash; `by_write`: because a write failed. */
void sim_recorder_crash(struct sim_recorder *rec, uint32_t node, bool by_write);

/* Records a message of the last step of `node`, which may have to wait for a
 * write. Returns its number, for when it leaves or a copy of it is lost. */
uint32_t sim_recorder_send(struct sim_recorder *rec, uint32_t node, uint32_t to,
                           const struct sim_message *message);
void sim_recorder_leaves(struct sim_recorder *rec, uint32_t number);
void sim_recorder_lost(struct sim_recorder *rec, uint32_t number,
                       enum rec_fate fate);

/* Keeps a copy. The actions that it points to outlive the recorder. */
void sim_recorder_event(struct sim_recorder *rec,
                        const struct sim_world_event *event);

/* Records the start or end of a client's operation, if the action has one. */
void sim_recorder_ask(struct sim_recorder *rec,
                      const struct sim_client_action *action);

/* Records that `check` ended the run: with that violation, or, for NULL,
 * because the last step broke the contract. */
void sim_recorder_end(struct sim_recorder *rec, enum sim_check check,
                      const struct sim_violation *violation);

#endif
