/* The recorder keeps the whole past of a run as plain records.
 *
 * It gets the same calls as the checker, and also follows each message: when it
 * was made, left, was lost or arrived. Diagnoses, explanations and the viewer
 * read the records afterwards.
 *
 * The recorder only observes, so the run's hash is the same with it. It takes
 * some 500 bytes a step, so a run has a recorder only if something will read
 * it.
 *
 * Calls come in the order of sim/checks/safety/checker.h: boot, step, durable,
 * crash. After a step, `send` is called for each of its messages in order, and
 * later `leaves` or `lost` as that happens. */
#ifndef SIM_RECORDER_H
#define SIM_RECORDER_H

#include "sim/base/table.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/survivable.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/node/traits.h"
#include "sim/explain/record/timeline.h"
#include "sim/explain/trace/event.h"

/* Records and messages are numbered by their array index; this is none. */
#define REC_NONE UINT32_MAX

enum rec_kind {
    REC_START,   /* `view` is the new node's, and `tip` the log on its disk. */
    REC_CRASH,   /* `view` and `tip` are the last that were in memory. */
    REC_STEP,    /* `view` and `tip` are those after the step. */
    REC_DURABLE, /* `disk` and `tip` are the disk's; `view` means nothing. */
    REC_EVENT,   /* An event outside the nodes, such as a fault. */
};

/* The fields that few records need, kept apart because runs have millions. */
struct rec_rare {
    uint64_t first_index;          /* START: the first entry on the disk. */
    struct sim_world_event *event; /* EVENT: the event, owned. Else NULL. */
    /* The rest is for a STEP. Each field is zero if the step did not do it. */
    struct sim_position snapshot; /* The snapshot that it wrote. */
    struct sim_position restored; /* The snapshot that it restored. */
    /* The log index of the first applied command that had no effect, and in
     * `verdict` why: it is a duplicate, or its client's session has expired. */
    uint64_t filtered_index;
    enum sim_verdict_of_session verdict;
    uint32_t transfer_to; /* A TRANSFER's target; SIM_NONE: any. */
    uint64_t closed;      /* The client session that an entry closed. */
    char *warning;        /* The node's warning, owned. */
    char *preempted_at;   /* Where a thread was preempted, owned. */
};

/* One start, crash, step or durable write of a node, or one event. */
struct rec_record {
    enum rec_kind kind : 4;
    enum sim_input_kind input : 4; /* Only a STEP has an input. */
    uint8_t node;                  /* An EVENT has SIM_NONE. */
    bool by_write : 1;             /* A failed write caused the CRASH. */
    /* The fields from here to `exempt` are for a STEP. */
    bool lease : 1;      /* The READ may be answered by lease. */
    bool accepted : 1;   /* The node accepted the input's request. */
    bool rejected : 1;   /* It rejected that request. */
    bool put_off : 1;    /* It rejected a request for now (SIM_LATER). */
    bool answered : 1;   /* The READ is answered by now, or needs no answer. */
    bool in_session : 1; /* The PROPOSAL belongs to a session. */
    /* The node has not heard yet that its term and vote are durable. */
    bool is_unreported : 1;
    bool has_unshown_log : 1; /* A half-made change of its log is not in `tip`.
                               */
    bool has_disk_error : 1;  /* It learns that a write or a sync has failed. */
    struct sim_node_exemptions exempt; /* The checks relaxed for the node. */

    uint32_t before;  /* The node's prior START, CRASH or STEP, or REC_NONE. */
    uint32_t stored;  /* Its previous START or DURABLE, or REC_NONE. */
    sim_tip tip;      /* The node's log; see enum rec_kind. */
    uint64_t step;    /* The run's count of steps at this record. */
    uint64_t time_us; /* When it happened, in virtual time. */
    const struct sim_node_options *options; /* The incarnation's, or NULL. */
    struct rec_rare *rare; /* Its own, or the all-zero `nothing_rare`. */
    struct sim_view view;  /* The node's role, term and indexes. */
    /* The fields from here to `deadline_us` are for a STEP. */
    uint32_t received;  /* The input message's number, or REC_NONE. */
    uint32_t n_applied; /* The number of entries applied. */
    uint32_t log_since; /* Its first record with this log, without a break. */
    /* The reads it may now answer: `n_ready` from rec->ready[ready] on. */
    uint32_t ready, n_ready;
    uint64_t tag;         /* The identifier of the input's request, or 0. */
    uint64_t local_us;    /* The time on the node's clock. */
    uint64_t deadline_us; /* Its timer after the step, or SIM_NEVER. */
    union {
        /* DURABLE and START: the term and vote on the disk. */
        struct sim_hard_state disk;
        struct {
            uint64_t applied_from; /* STEP: the first applied index. */
            /* STEP: the log index at which it accepted the request. */
            uint64_t accepted_index;
        };
    };
};

/* A node's own state machine told a client that its write or read is done. */
struct rec_result {
    uint32_t record; /* The number of the step's record. */
    uint32_t client;
    bool is_read;
};

/* A read that a node may now answer. */
struct rec_ready {
    uint64_t tag;
    uint32_t asked; /* The node's latest READ with that tag, or REC_NONE. */
};

/* A node in its latest incarnation. */
struct rec_machine {
    const struct sim_node_type *type;
    struct sim_traits traits;
    const struct sim_node_options *options; /* NULL if unknown. */
    /* Id of the latest write of term and vote; 0 once reported as durable. */
    uint64_t hard_state_write;
    bool has_unshown_log; /* For the record of the step that is under way. */
    struct sim_node_exemptions exempt;
};

/* What has become of a message. */
enum rec_outcome {
    REC_ARRIVED,        /* It was the input of a step. */
    REC_IN_FLIGHT,      /* It is in flight. */
    REC_NEVER_LEFT,     /* Its sender crashed while it waited for a write. */
    REC_LOST_BY_CHANCE, /* The link dropped it. */
    REC_LOST_BY_CUT,    /* The link was blocked. */
    REC_RECEIVER_DOWN,  /* Its receiver was down. */
    REC_DISCARDED,      /* The simulated kernel handled it, not the node. */
};

struct rec_message {
    uint32_t from, to;
    uint32_t made;      /* The record of the step that sent it. */
    uint32_t arrived;   /* The record that first got it, or REC_NONE. */
    uint64_t left_us;   /* When it left the machine, or SIM_NEVER. */
    uint64_t left_step; /* The run's count of steps when it left. */
    uint32_t left;      /* `n_records` when it left, to look up states. */
    enum rec_outcome outcome;
    uint64_t lost_us; /* When it was lost, or SIM_NEVER. */
    struct sim_message message;
};

/* A packet that has left a node or was lost. Unlike the messages, these include
 * all that a simulated kernel sends, such as a refused connection. */
struct rec_packet {
    uint64_t time_us;
    size_t text; /* Its description's offset in `texts`, or SIZE_MAX. */
    uint8_t from, to;
    bool is_loss; /* It records the loss of a packet that has left before. */
    bool is_of_kernel;         /* It has none of the node's data. */
    bool granted, has_entries; /* As in its struct sim_message. */
    enum sim_message_kind kind;
};

/* A client's operation, kept here because the history may forget it. */
struct rec_operation {
    uint32_t client;
    uint32_t node; /* The node that responded, or SIM_NONE. */
    uint64_t called_us, answered_us;
    size_t text; /* Its description's offset in `texts`; SIZE_MAX if open. */
};

struct sim_recorder {
    const struct sim_log_tree *tree;
    struct sim_memberships *memberships; /* Decodes the members in logs. */
    uint32_t n;                          /* The number of nodes. */
    bool leases;                         /* Nodes may answer reads by lease. */
    /* Whether the records will be printed; the owner sets it before the run.
     * Only then do operations get a text, which is expensive. */
    bool is_shown;
    /* The breaches that the run went on after, or NULL. The owner sets it. */
    const struct sim_survived *survived;
    /* If the owner sets this name, only that rule's breaches are searched for.
     */
    const char *only_rule;
    uint32_t
        *departed; /* With it, the messages in the order in which they left. */
    size_t n_departed, departed_capacity;
    uint64_t step, time_us;       /* The step count and time for new records. */
    uint32_t *latest;             /* By node: its last START, CRASH or STEP. */
    uint32_t *stored;             /* By node: its last START or DURABLE. */
    struct rec_machine *machines; /* The index is the node. */
    struct rec_rare nothing_rare; /* All zero; shared by most records. */
    struct rec_record *records;
    size_t n_records, records_capacity;
    struct rec_message *messages;
    size_t n_messages, messages_capacity;
    bool has_opaque_messages;   /* Some were SIM_MESSAGE_OTHER. */
    bool has_readable_messages; /* Some were of another kind. */
    struct rec_packet
        *packets; /* In the order of time; only with `is_shown`. */
    size_t n_packets, packets_capacity;
    /* If the owner sets this, packets get a description. That is expensive. */
    bool keeps_contents;
    struct rec_operation *operations; /* The index is their number. */
    size_t n_operations, operations_capacity;
    struct rec_ready *ready;
    size_t n_ready, ready_capacity;
    struct sim_table reads; /* From a node and a tag to its latest READ. */
    struct rec_result *results;
    size_t n_results, results_capacity;
    char *texts; /* The descriptions, each with its NUL. */
    size_t n_texts, texts_capacity;
    enum sim_check check;         /* The failed check, or SIM_CHECK_COUNT. */
    uint32_t failed_record;       /* The STEP that failed it, or REC_NONE. */
    struct sim_timeline timeline; /* Faults and leaders over time. */
    /* The last step broke the node interface, so its outputs were refused and
     * the node's log may differ from what it wrote. */
    bool outputs_refused;
    struct rec_indexes *indexes; /* Queries fill them: see index.h. */
};

/* Returns a recorder. `tree` holds the logs; it and the memberships must
 * outlive the recorder. `leases` says that nodes may answer reads by lease. */
struct sim_recorder *sim_recorder_new(const struct sim_log_tree *tree,
                                      struct sim_memberships *memberships,
                                      uint32_t n_nodes, bool leases);
void sim_recorder_free(struct sim_recorder *rec);

/* Sets the node's type and options. Both must outlive the recorder. */
void sim_recorder_set_node(struct sim_recorder *rec, uint32_t node,
                           const struct sim_node_type *type,
                           const struct sim_node_options *options);

/* Sets the time and the step for the calls that do not pass them. */
void sim_recorder_set_time(struct sim_recorder *rec, uint64_t step,
                           uint64_t time_us);

/* Records a start. The log on disk, `durable`, begins at `first_index`. */
void sim_recorder_boot(struct sim_recorder *rec, uint32_t node, sim_tip durable,
                       struct sim_hard_state hard_state,
                       const struct sim_view *view, uint64_t first_index);

/* Records the step `seen`. `received` is its message's number, or REC_NONE. */
void sim_recorder_step(struct sim_recorder *rec,
                       const struct sim_observation *seen, uint32_t received);

/* Says that the disk has failed a call of the node's latest step. */
void sim_recorder_note_disk_error(struct sim_recorder *rec, uint32_t node);

/* Records the log, term and vote on the disk after a write or a crash. */
void sim_recorder_durable(struct sim_recorder *rec, uint32_t node,
                          sim_tip durable, struct sim_hard_state hard_state);

/* Gives the node's steps these exemptions, until it crashes. */
void sim_recorder_exempt(struct sim_recorder *rec, uint32_t node,
                         struct sim_node_exemptions exempt);

/* Call it before a program's step is recorded. */
void sim_recorder_unshown_log(struct sim_recorder *rec, uint32_t node,
                              bool is_unshown);

/* Records that `node` is about to crash. `by_write` blames a failed write. */
void sim_recorder_crash(struct sim_recorder *rec, uint32_t node, bool by_write);

/* Records a message of the last step of `node`, which may have to wait for a
 * write. Returns the message's `number` for the two functions below. */
uint32_t sim_recorder_send(struct sim_recorder *rec, uint32_t node, uint32_t to,
                           const struct sim_message *message);
/* Records that the message leaves its machine. */
void sim_recorder_leaves(struct sim_recorder *rec, uint32_t number);
/* Records why a copy of the message was lost, unless another arrived. */
void sim_recorder_lost(struct sim_recorder *rec, uint32_t number,
                       enum rec_outcome outcome);

/* Records a packet, with its time and the description `text`, which may be
 * NULL.
 */
void sim_recorder_packet(struct sim_recorder *rec, struct rec_packet packet,
                         const char *text);

/* Records a copy of the event. Its actions must outlive the recorder. */
void sim_recorder_event(struct sim_recorder *rec,
                        const struct sim_world_event *event);

/* Records the operation that a client's action begins or ends, if any. */
void sim_recorder_operation(struct sim_recorder *rec,
                            const struct sim_client_action *action);

/* Records that `check` ended the run. `violation` is NULL if the last step
 * broke the rules of the node interface. */
void sim_recorder_end(struct sim_recorder *rec, enum sim_check check,
                      const struct sim_violation *violation);

#endif
