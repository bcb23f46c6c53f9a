/* Extends sim/node.h for programs: nodes that run as child processes. Their
 * adapter is in tools/command/host/program/, so this header is not installed. A
 * node "shows" what it reports in a step.
 *
 * Such a node may
 *   - answer a PROPOSAL or a CHANGE with ACCEPTED at index 0: it has taken the
 *     request, and does not know where. The client is answered when this node
 *     applies the command, or REJECTS its tag in a later step;
 *   - have a service of its own, which gets the clients' writes, and perhaps
 *     their reads, whatever its role. It ACCEPTS a write at index 0, and says
 *     in a RESULT what it told the client. No entry is tied to that;
 *   - keep its own data on the simulated disk. Its WRITEs then only show what
 *     is in its memory. They count as stored at once and are never reported;
 *     WRITTEN reports a sync. After a restart it shows what it has recovered,
 *     which must include what it had promised (sim/checks/safety/recovery.c);
 *   - make system calls of its machine's kernel. A step that begins while the
 *     kernel has events delivers them. If the node ends after its disk has let
 *     a call fail, or after it has read a corrupted byte, its step gives
 *     SIM_NODE_STOPPED. */
#ifndef SIM_PROGRAM_H
#define SIM_PROGRAM_H

#include <stddef.h>

#include "sim/base/intern.h"
#include "sim/engine/node/exemptions.h"
#include "sim/node.h"

struct sim_checker;

/* How a program's state is stored, and what a crash leaves of it. */
enum sim_storage {
    /* raftsim stores what the node shows, and its adapter waits for that. */
    SIM_STORAGE_LENT,
    /* With the three below, the node stores its own data. */
    SIM_STORAGE_IMMEDIATE, /* A crash leaves everything. */
    /* A crash leaves what was synced, and a prefix of the rest. */
    SIM_STORAGE_SYNCED,
    /* This is SYNCED with /disk/loses_unsynced, and otherwise IMMEDIATE. */
    SIM_STORAGE_FILES,
};

enum sim_data_kind {
    SIM_DATA_SET, /* The bytes replace those that the key has. */
    SIM_DATA_ADD, /* The bytes are appended to those that the key has. */
    SIM_DATA_DELETE,
};

/* An item of a node's own stored data (bytes under a key), or its change. */
struct sim_data {
    const char *key;
    const uint8_t *bytes;
    size_t size;
    enum sim_data_kind kind;
    /* A crash leaves both this change and the next, or neither. */
    bool is_joined;
};

/* What a step did to a node's own data. */
struct sim_data_changes {
    const struct sim_data *items;
    size_t count;
    uint64_t sync; /* The id for WRITTEN when all is durable; 0: no sync. */
};

/* Votes that a step may have given without showing them: it sent a message to
 * the candidate that its variables named in the middle of an update. One item
 * is from the state before the step, and one from the state after it. */
struct sim_unshown_votes {
    struct sim_hard_state items[2];
    size_t count;
    /* A vote of this step may rest on a change of the log that is not shown. */
    bool has_unshown_log;
};

/* Gives access to all logs of a run. None is freed while programs run. */
struct sim_logs {
    /* Returns entries 1 to `last.index` of the log that ends at `last`, valid
     * for the run, or NULL if no node has it. The caller frees the array. */
    struct sim_entry *(*read)(const struct sim_logs *logs,
                              struct sim_position last);
    /* Returns whether a running node shows the entry as committed. */
    bool (*is_committed)(const struct sim_logs *logs,
                         struct sim_position entry);
    /* Returns whether `vote` is for a node that campaigns in its term, and has
     * not campaigned in an earlier term from `first_term` on. For the node
     * itself, that is so if no other node has reached the term. */
    bool (*is_for_candidate)(const struct sim_logs *logs,
                             struct sim_hard_state vote, uint64_t first_term);
    const void *cluster; /* Context for the functions. */
    uint32_t node;       /* The node whose log is searched first. */
};

/* How the entries of a run came to be applied. */
struct sim_apply_counts {
    uint64_t listed; /* Entries that a program named one by one. */
    /* Commands from the log of a program that only gave its applied index. */
    uint64_t inferred;
};

/* Returns the word of the protocol and of traces, such as "unknown". */
static inline const char *sim_outcome_name(enum sim_outcome outcome)
{
    if (outcome == SIM_OUTCOME_OK) {
        return "ok";
    }
    return outcome == SIM_OUTCOME_UNKNOWN ? "unknown" : "refused";
}

/* Why a client's call is refused when raftsim withholds it from the node. */
#define SIM_REASON_OF_BACKLOG "by raftsim, because the node has a backlog"

/* The admin requests that a node which hides its state can be given. */
enum sim_admin_request {
    SIM_ADMIN_SNAPSHOT,
    SIM_ADMIN_TRANSFER,
    SIM_ADMIN_ADD,
    SIM_ADMIN_REMOVE,
    SIM_ADMIN_COUNT
};

/* What a node that hides its Raft state has reported about itself in a step. */
struct sim_claim {
    bool leads, follows; /* Both false if it said nothing of that. */
    uint64_t term;       /* The term that it leads, or 0 if it does not say. */
    uint32_t admin_done; /* Bit i: it carried out sim_admin_request i. */
    uint32_t changed;    /* Whose addition or removal ended, or SIM_NONE. */
    enum sim_outcome outcome; /* How the change of `changed` ended. */
};

/* What the nodes' own service has done in a run. */
struct sim_service_counts {
    uint64_t writes;              /* Writes that were answered with OK. */
    uint64_t values;              /* Count of reads that returned a value. */
    uint64_t empty_reads;         /* Reads of a key without a value. */
    uint64_t uninterpreted_reads; /* Reads whose reply fits no pattern. */
    /* The nodes that said that they lead `term`. Without terms, the latest that
     * said so, each within an election timeout of the one before. */
    struct sim_set leaders;
    uint64_t term;          /* The term of the latest claim to lead, or 0. */
    uint32_t admin_done;    /* Union of `admin_done` of all claims. */
    struct sim_set removed; /* Nodes whose removal was requested. */
    uint32_t changing;      /* The node being added or removed, or SIM_NONE. */
};

/* What an incarnation (one start of a node) gets beyond create(). */
struct sim_program_start {
    uint64_t now_us;      /* By the node's clock. */
    uint32_t incarnation; /* The first incarnation is 1. */
    uint32_t generation;  /* How often it was removed and added again. */
    bool is_upgraded;     /* The node has to run its new version. */
    const struct sim_configuration *first_members; /* At the run's start. */
    /* The options common to all nodes, by which the clock's rate is set. */
    const struct sim_node_options *usual;
    uint64_t snapshot_every; /* Entries between snapshots; 0: no snapshots. */
    uint64_t snapshot_keep;  /* Entries to keep before a snapshot. */
    /* When preemption of threads ends, by the node's clock, or 0. */
    uint64_t preempts_until_us;
    const struct sim_image *image; /* The stored Raft state to start from. */
    struct sim_kernel *kernel;     /* NULL if the node makes no system calls. */
    const struct sim_data *data;   /* The node's own data, sorted by key. */
    size_t n_data;
    struct sim_logs logs;
    /* The full text of commands that nodes were given in a shortened form. */
    struct sim_intern *long_commands;
    struct sim_apply_counts *applies; /* The run's totals, to add to. */
    /* The run's totals. The node adds only to `uninterpreted_reads`. */
    struct sim_service_counts *served;
    /* The run's longest sleep or timeout, in virtual time, which the node may
     * raise. It stays 0 if the nodes do not report theirs. */
    uint64_t *longest_wait_us;
    const struct sim_node_exemptions *exempt; /* Checks relaxed for it now. */
    uint32_t *threads; /* Where the node reports its number of threads. */
    /* Only for a client program: true once it is to make its last checks. */
    const bool *faults_are_over;
};

/* The result of a client program's step (sim/engine/world/client_programs.h).
 */
struct sim_client_step {
    uint64_t wake_us;  /* When it needs its next step, in virtual time. */
    uint64_t clock_us; /* Its clock, which each reading moves ahead a little. */
    /* How it reports a success: by a line with a pattern, or in a history. */
    bool has_pattern, has_history;
    uint64_t writes, reads; /* Those that have succeeded since its start. */
    bool is_prompt;  /* It has reported its latest write without delay. */
    bool has_exited; /* The fields below are set only if it has. */
    uint32_t exit_code;
    bool restarts; /* The exit is no finding, and the program starts again. */
    const char *meaning;   /* What the server's file calls that code, or "". */
    const char *last_line; /* The last sentence that it has printed, or "". */
    const char *tried;     /* Its first peers, as " IP:PORT, IP:PORT", or "". */
    const char *history;   /* The operations that it has printed, or "". */
};

/* The room for the cause of a crash, in bytes. */
#define SIM_CAUSE_SIZE 48u

/* Why a step returned SIM_NODE_REFUSED. It identifies the kind of failure. */
struct sim_program_end {
    /* The cause of a crash, such as "KeyError at raft.py:120", or empty. */
    char crash[SIM_CAUSE_SIZE];
    /* The text of an uncaught exception in C++, which `crash` lacks, or empty.
     */
    char crash_message[2 * SIM_CAUSE_SIZE];
    bool has_ended;  /* It has crashed, or its process ended unexpectedly. */
    bool is_silent;  /* It hung: it did not answer raftsim in time. */
    bool is_invalid; /* Its state is impossible, such as a log with a gap. */
    struct sim_position snapshot; /* One it showed that fits no log, or zero. */
    uint64_t term; /* The node's term when it showed that snapshot. */
    /* It has exited on purpose, with this code. It still takes steps, in which
     * it does nothing, until the simulator restarts it. */
    bool has_exited;
    uint8_t exit_code;
};

/* The properties and extra operations of a type whose nodes are programs. */
struct sim_program {
    enum sim_storage storage;
    /* The parts of its Raft that the simulator cannot see (see traits.h). */
    bool hides_vote, hides_log, hides_messages, hides_commits, hides_role;
    bool claims_lead, claims_term; /* It says when and which term it leads. */
    bool lacks_learners;           /* A new voter joins at once. */
    bool makes_calls;       /* It makes system calls of the simulated kernel. */
    bool has_scratch_files; /* Each incarnation begins without files. */
    /* The requests that its own key-value service answers. `has_stale_reads`
     * means that it declares that a read may return an old value. */
    bool serves_writes, serves_reads, has_stale_reads;
    bool serves_appends, serves_deletes;
    /* Its built-in shortest plus longest election timeout (twice the mean). Its
     * clock is scaled to match the scenario's mean. 0: it uses the latter. */
    uint64_t timeouts_us;
    bool takes_initial; /* It accepts the scenario's /initial state. */
    /* The user's client programs, which create() makes for ids above those of
     * the nodes. Bit i of `hooks`: program i runs after each start of a node.
     */
    uint32_t n_client_programs, hooks;
    bool reports_successes; /* One of them says which operations worked. */

    /* Starts an incarnation, directly after create(). Returns true if the node
     * has recovered its own data; `*found` then has it, from index 1 on. */
    bool (*begin)(struct sim_node *node, const struct sim_program_start *start,
                  struct sim_image *found);
    /* Getters for what the last step did; a result is valid until the next. */
    struct sim_data_changes (*changes)(const struct sim_node *node);
    struct sim_unshown_votes (*unshown_votes)(const struct sim_node *node);
    struct sim_claim (*claim)(const struct sim_node *node);
    struct sim_program_end (*end)(const struct sim_node *node);
    const struct sim_client_step *(*client_step)(const struct sim_node *node);
    /* Checks the operations that client programs have printed, and gives the
     * result to sim_checker_client_history(). False if it has none. */
    bool (*check_history)(const char *history, struct sim_checker *checker);
    /* Before a lack of progress is reported, lets the node warn that the user's
     * patterns for its service's replies may be wrong. Returns the patterns
     * that the last failed read (`of_reads`) or write did not match, or "". */
    const char *(*review_replies)(struct sim_node *node, bool of_reads);
    bool screens_requests; /* See traits.h. */
};

/* Returns the type's extension, or NULL if its nodes are not programs. */
static inline const struct sim_program *
sim_program_of(const struct sim_node_type *type)
{
    return type->size > offsetof(struct sim_node_type, program) ? type->program
                                                                : NULL;
}

#endif
