/* State of a program, and of each of its nodes. In each step, a node gets a
 * JSON line (input) and prints one (output); quoted names are their keys. The
 * first output declares what it supports. If a part of the user's file is
 * suspected to be wrong, a smoke run, without faults, tests it. A change is
 * half made while a thread is in the middle of it. A pattern is a form that the
 * user's file expects of a server's reply. */
#ifndef TOOLS_PROGRAM_STATE_H
#define TOOLS_PROGRAM_STATE_H

#include <stdint.h>

#include "sim/answers.h"
#include "sim/base/json_write.h"
#include "sim/engine/linux/kernel.h"
#include "sim/scenario/actions.h"
#include "tools/command/host/program/child.h"
#include "tools/command/host/program/cost.h"
#include "tools/command/host/program/program.h"
#include "tools/command/host/program/suspicion.h"

/* A program's clock runs `speed` / PROGRAM_SPEED times as fast as its node. */
#define PROGRAM_SPEED UINT64_C(1024)

#define PROGRAM_ROLE_NAME_SIZE 48u
#define PROGRAM_QUOTED_NODES 9u /* Most nodes quoted in an error. */

/* The last reads, or writes, that failed, for error messages. */
struct program_failures {
    char reasons[PROGRAM_QUOTED_NODES][320]; /* "reason" of each node, or "". */
    char patterns[480]; /* Patterns that the last reply did not fit. */
    struct sim_set without_reply; /* Nodes that failed with no `patterns`. */
};

/* What the runs of this process have shown of the program. */
struct program_history {
    /* The program's name for the leader's role, once an election proves it. */
    char leader_name[PROGRAM_ROLE_NAME_SIZE];
    bool has_candidates; /* Whether a role name was read as candidate. */
    uint32_t admin_done; /* Bits 0-3: snapshot, transfer, add, remove worked. */
    struct program_failures failures[2];  /* [0]: writes; [1]: reads. */
    struct program_suspicion *suspicions; /* Suspected parts of the file. */
    size_t n_suspicions, n_taken;         /* Their number; those read so far. */
};

/* State of a smoke run. It is zero in any other process. */
struct program_smoke_run {
    bool is_on;             /* Whether this process makes one. */
    enum program_part part; /* The part under test. */
    bool has_passed;        /* Whether that part has worked. */
    bool tries_length;      /* Whether it tests a command size limit. */
    /* When its request for a snapshot, transfer or change of members first
     * failed, or 0. */
    uint64_t first_failure_us;
    uint64_t n_ambiguous; /* Reads that returned several values. */
};

/* The node type of a program. */
struct program {
    struct sim_node_type type;
    struct program *earlier;   /* Each stays until the process ends. */
    struct sim_program traits; /* Declared abilities, and extra callbacks. */
    char name[SIM_NODE_NAME_MAX + 1];
    char *node_option; /* The value of --node. */
    struct strvec argv;
    struct sim_text load_stderr; /* What it printed while it was loaded. */
    bool is_silent;              /* Whether its start has timed out. */
    uint64_t timeout_s;          /* Wall-clock limit of one step. */
    uint64_t memory_mib;         /* Limit of each process of a node. */

    /* Whether it declared anything. If not, it gets only basic inputs. */
    bool has_declaration;
    struct program_declared declared;
    bool shows_variables;      /* Outputs copy the Raft's raw variables. */
    struct program_cost cost;  /* Of its steps since that was last taken. */
    bool marks_prints;         /* It sends what its Raft prints if asked. */
    bool forks;                /* Whether it answers the input "fork". */
    bool foresees;             /* Inputs may predict syscall results. */
    struct strvec substituted; /* Libraries that its build replaced. */
    struct program_limits limits;
    uint32_t not_offered; /* SIM_FEATURE_... that its kit lacks. */

    struct strvec guesses;     /* Sentences on what was assumed about it. */
    size_t n_declared_guesses; /* The first so many are from its declaration. */
    /* These are copies from the process that has failed last. */
    char reported_error[PROGRAM_PROBLEM_SIZE];
    char fingerprint[PROGRAM_PROBLEM_SIZE];
    struct lines lines; /* Line coverage not yet collected. */
    struct program_history history;
    struct program_smoke_run smoke;
    struct program_notes notes;
    struct program_refusal refusal;
};

/* An input that the node has to respond to. Its "id" is its index plus 1. */
struct program_request {
    uint64_t tag; /* The simulator's id for the request. */
    enum sim_input_kind kind;
    bool is_open; /* Whether the node may still answer it. */

    /* The rest is only for a call: a client's request to its own service. */
    bool is_call, awaits_response;
    enum sim_outcome outcome;        /* UNKNOWN until the response. */
    uint64_t asked_us, responded_us; /* Instants, by the node's clock. */
    uint64_t key_hash;
    enum sim_write_way way; /* Set, append or delete. */
    uint64_t term;          /* The node's term at the call. */
    bool was_leader;        /* Whether the node led at the call. */
    bool was_serving;       /* Whether a write had been OK before the call. */
};

/* Calls that went wrong in the same way, while none has worked in the run. */
struct program_streak {
    uint64_t count;
    uint64_t since_us;        /* Time of the first of these calls. */
    uint64_t term, n_written; /* The node's term and OK writes then. */
};

/* A change of the log that the node has shown, not yet in raftsim's copy. */
struct program_change {
    bool is_deferred; /* Whether it may be half made, and awaits an output. */
    bool has_grown;   /* Whether the last output only extended `entries`. */
    bool has_snapshot;
    struct sim_position snapshot; /* Last entry that the snapshot covers. */
    uint64_t keep_from; /* First entry that the snapshot leaves in the log. */
    char *data;         /* The snapshot's "data", or NULL. */
    bool truncates;     /* Whether the entries from `from` on are removed. */
    uint64_t from;      /* Index of the first of `entries`. */
    struct sim_entry *entries; /* The entries to append. */
    size_t n_entries, capacity;
};

/* raftsim's copy of a node's log, snapshot and state machine. */
struct program_log {
    struct program_change change;
    struct sim_entry *entries; /* From index 1 on, despite a snapshot. */
    size_t n_entries, capacity;
    struct sim_position snapshot; /* Last entry that the snapshot covers. */
    bool is_installed;  /* Whether the snapshot came from another node. */
    bool is_unwritten;  /* Whether the simulator has yet to get the snapshot. */
    uint64_t keep_from; /* First entry that the snapshot leaves in the log. */
    char *data;         /* The snapshot's "data", or NULL. */
    uint64_t applied;   /* Last applied index. */
    uint64_t reported_commit, reported_applied; /* Indexes in the outputs. */
    uint64_t pending_restore; /* Index of a snapshot yet to restore, or 0. */
    uint64_t restored;        /* Index of the snapshot last restored. */
    bool is_out_of_order; /* Whether it has applied or restored out of order. */
    bool is_wrong_restore; /* Whether the first such mistake was a restore. */
    uint64_t wrong_index;  /* Index of that mistake. */
    struct sim_state_machine *machine; /* Makes the snapshots' contents. */
    uint64_t machine_index;            /* Last entry applied to `machine`. */
};

/* Size of the hash table of commands. One without a slot counts as new. */
#define PROGRAM_COMMAND_SLOTS 256u

/* The commands that a leader has accepted in its term, and not applied. */
struct program_repeats {
    uint64_t term;
    uint64_t applied;   /* Last applied index that is accounted for. */
    uint64_t n_waiting; /* Number of these commands, retries included. */
    struct program_command {
        uint64_t hash;      /* Hash of the command's bytes. */
        uint64_t n_repeats; /* Retries while many commands were waiting. */
    } commands[PROGRAM_COMMAND_SLOTS];
};

/* The role, term and vote that one output shows. */
struct node_state {
    enum sim_role role;
    uint64_t term;
    uint32_t vote;
};

/* What is remembered of earlier outputs, to recognise half-made changes. */
struct program_view {
    struct node_state last; /* State in the last output. */
    bool was_unfinished;    /* Whether that output may have been half made. */
    /* Whether the role or the vote has not changed since the term rose, and the
     * thread that raised the term may still be about to change it. */
    bool has_old_role, has_old_vote;
    bool has_same_vote;       /* Whether the vote is as before the term rose. */
    uint64_t last_old_sync;   /* Last sync requested when the term rose. */
    uint64_t last_old_ticket; /* Count of async syscalls begun by then. */
    /* Whether, in this term, it messaged the candidate of a half-made vote. */
    bool has_sent_vote;
    bool has_sent_last_vote;          /* The same, for the vote in `last`. */
    struct sim_unshown_votes unshown; /* Half-made votes sent in this step. */
    /* A role name read as leader, until the node shows that role, or "". */
    char new_leader_name[PROGRAM_ROLE_NAME_SIZE];
};

/* One incarnation of a node. */
struct program_node {
    struct sim_node base;
    struct program *program;
    struct sim_node_options options;
    uint64_t speed; /* Rate of its clock; PROGRAM_SPEED is 1:1. */

    /* Given by the simulator. Outside a run, pointers may be NULL. */
    struct sim_configuration first_members; /* The cluster's initial ones. */
    struct sim_logs logs; /* Looks up entries of other nodes' logs. */
    struct sim_intern *long_commands;  /* Originals of shortened commands. */
    struct sim_apply_counts *applies;  /* Counts of applied entries. */
    struct sim_service_counts *served; /* Counts of client requests. */
    const struct sim_node_exemptions *exempt; /* Checks that are off for it. */
    uint64_t *longest_wait_us; /* The run's longest sleep or timeout. */
    uint32_t *threads;         /* Where to store its thread count. */
    struct sim_kernel *kernel; /* Simulates its system calls, or NULL. */

    /* Only for a client program, which runs in place of a node: */
    const bool *faults_are_over;        /* Given by the simulator. */
    struct sim_client_step client_step; /* The result of its last step. */

    struct program_child child;
    struct sim_json_writer line; /* The next line that the process gets. */
    struct sim_answers answers;  /* The step's outputs for the simulator. */
    bool has_written;      /* Whether a call of this step has sent or stored. */
    bool is_traced;        /* Whether this step's statements are traced. */
    bool is_debugged;      /* Whether it was sent a debugger breakpoint. */
    bool has_failed;       /* Whether it crashed, hung or broke protocol. */
    bool process_survives; /* Whether its process is reusable after a crash. */
    bool has_pending_start; /* Whether its start's output is undelivered. */

    /* The Raft's state, without half-made changes. */
    enum sim_role role;
    struct sim_hard_state hard_state;
    struct program_view view;
    struct program_log log;
    uint64_t commit; /* Its commit index. */
    /* The commit index that the simulator sees, the next one that it will see,
     * and the number of the disk write that must be durable before that. */
    uint64_t shown_commit, due_commit, due_write;

    struct program_request *requests; /* Inputs to respond to. */
    size_t n_requests, requests_capacity;
    struct program_repeats repeats;
    uint64_t n_written; /* Client writes that were OK. */
    uint64_t n_ok_writes[SIM_WRITE_DELETE + 1]; /* By set, append and delete. */

    /* Signs of a mistake in the user's file. */
    struct program_streak empty_reads, failed_writes[SIM_WRITE_DELETE + 1];
    uint64_t n_suspect_calls[2]; /* Failed writes [0] and reads [1]. */
    bool has_listened;           /* Whether it listened on a socket. */
    uint32_t n_changes_asked;    /* Number of membership changes asked. */
    struct sim_claim claim;      /* Whether it says it leads, in this step. */
    char last_status[160];       /* Last status reply, for error messages. */
    uint64_t unclaimed_since_us; /* Start of a time with no leader, or 0. */

    uint64_t now_us;     /* The program's clock at this input. */
    uint64_t day_us;     /* Offset of its time of day, as last sent. */
    uint8_t *call_bytes; /* Strings of the current system call. */
    size_t call_bytes_capacity;
    uint64_t n_tickets, n_tickets_done; /* Async syscalls begun, and ended. */

    struct sim_data *changes; /* This step's changes to its stored data. */
    size_t n_changes, changes_capacity;
    uint64_t sync; /* Number of this step's request to sync, or 0. */
    uint64_t last_sync, last_synced; /* Last sync requested, and completed. */
};

#endif
