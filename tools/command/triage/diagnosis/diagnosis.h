/* The diagnosis of a failure names the guilty step, in which a node broke a
 * rule of Raft; the guilty statement, which made the wrong change in the user's
 * source; and where threads are stuck. */
#ifndef TOOLS_DIAGNOSIS_H
#define TOOLS_DIAGNOSIS_H

#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/workers/runner/runner.h"

struct cJSON;
struct sim_json_writer;

struct diagnosis_frame {
    const char *file, *function;
    uint64_t line;       /* 0 if only the function is known. */
    const char **source; /* Lines around `line`, if they were read. */
    size_t n_source;
    uint64_t source_from; /* Line number of `source[0]`. */
    const char *build;    /* The file that it was compiled into, or NULL. */
};

/* What happened, and where in the source. All zero if it was not found. */
struct diagnosis_location {
    const char *text;               /* A sentence on what happened. */
    struct diagnosis_frame *frames; /* Stack, innermost frame first. */
    size_t n_frames;                /* 0 if the line is not known. */
};

/* The guilty statement, and the other locations that explain it. */
struct diagnosis_statement {
    struct diagnosis_location location;
    enum sim_state_change_kind kind; /* What it did: vote, send, apply... */
    uint64_t step;                   /* Number of the step in which it ran. */
    /* In an adapter: its address in this process, or 0, and how often the step
     * has passed that address before. */
    uintptr_t address;
    size_t passes;
    bool was_lost;   /* Its change was right, but a restart lost it. */
    bool is_symptom; /* Read it with diagnosis_is_symptom(). */
    /* If it is an earlier mistake: the statement that was traced from the
     * guilty step. If a callback has called the library again: the outermost
     * statement that calls back. */
    struct diagnosis_location harm;
    /* The `return` of the last boolean call in this statement's function. */
    struct diagnosis_location decision;
    /* If it applies an entry: where the node applied the one before. */
    struct diagnosis_location earlier;
    /* Where a peer sent a misleading message, e.g. a false ack. */
    struct diagnosis_location reply;
    struct diagnosis_location reply_decision; /* `decision` at that peer. */
    /* Where raftsim last preempted a thread before it in that step. */
    struct diagnosis_location preemption;
    /* Where a lost change was written to disk, and read after the restart. */
    struct diagnosis_location write, read;
    /* Where the memory that it misuses was freed, and allocated. */
    struct diagnosis_location freed, allocated;
};

/* A group of threads that wait, panic or catch an exception at one line. */
struct diagnosis_thread {
    struct diagnosis_location location;
    struct diagnosis_location holder; /* Where their lock's holder is. */
    struct sim_set nodes;             /* The nodes that have such a thread. */
    uint64_t count;                   /* Number of waits, or of exceptions. */
    bool catches;    /* They keep catching an exception, and do not wait. */
    bool panics;     /* They have panicked, and the program has gone on. */
    bool is_stuck;   /* They have waited for a lock for too long. */
    bool is_suspect; /* Stuck, panicked, or catch a non-network error. */
};

/* The last lines that a node or a client program has printed. */
struct diagnosis_printed {
    uint32_t node;        /* SIM_NONE for a client program. */
    uint32_t program;     /* The number of the client program, or 0. */
    bool ends_at_finding; /* Lines after a program's finding are left out. */
    const char **lines;
    size_t n_lines;
    uint64_t *steps; /* The step of each line; NULL if they are not known. */
};

/* An arena, whose blocks are freed together. */
struct diagnosis_memory {
    void **blocks;
    size_t count, capacity;
};

/* A zeroed diagnosis is empty. Its texts are safe to print. */
struct diagnosis {
    uint32_t node; /* Node of the guilty step, or SIM_NONE if there is none. */
    uint64_t step; /* Number of the guilty step. */
    /* The broken rule, such as "one_vote", and a title, such as "Node 2 replied
     * before its vote was durable". Each may be NULL. */
    const char *rule, *headline;
    /* Whether the step caused the failure, and did not only break a rule. */
    bool led_there;
    /* If progress stopped: its tables as text, and the request that keeps
     * failing, such as "append_request rejected". Each may be NULL.
     */
    const char *clue, *exchange;
    /* The kind of message that the guilty step has handled, or NULL. */
    const char *message;
    const char *input, *way; /* As in struct sim_blame. */
    struct diagnosis_statement statement;
    /* Sentences on why the adapter may be the cause instead, or NULL. */
    const char *doubt;
    const char *hint; /* A sentence on how to get the right line, or NULL. */
    /* The hint is that a source is newer than its build. JSON lacks this. */
    bool warns_of_edit;
    /* A sentence on the static variables that nodes share, or NULL. */
    const char *shared;
    /* A statement may be guilty, but the build or a limit has kept it hidden.
     */
    bool is_untraced;
    struct diagnosis_thread *threads; /* Waiting or failing; worst first. */
    size_t n_threads;
    /* Those of client programs come first. After a crash, only that node's. */
    struct diagnosis_printed *printed;
    size_t n_printed;
    struct diagnosis_memory memory; /* Owner of all that the fields point to. */
};

/* Returns the diagnosis of a failed run, whose `outcome` names the step to
 * blame (runner_explain()). It may repeat the run to trace the source. */
struct diagnosis diagnosis_make(const struct sim_scenario *scenario,
                                const struct runner_options *options,
                                const struct runner_outcome *outcome);

/* Returns as much of that as needs no further run: the guilty step, but a
 * statement only after a crash or a hang. */
struct diagnosis diagnosis_of_blame(const struct sim_node_type *type,
                                    const struct runner_outcome *outcome);

/* Returns what the last run of a program shows without being repeated: the
 * stack of a crash or a hang, and the last lines. It is empty for a pass. */
struct diagnosis diagnosis_of_notes(const struct sim_node_type *type,
                                    const struct sim_run_result *result);

/* Returns whether the Raft `type`, which --node calls `node`, is a shared
 * object whose statements can be found on this machine. */
bool diagnosis_traces_adapter(const char *node,
                              const struct sim_node_type *type);

/* Takes over what a repeat of the run has shown about static variables. */
void diagnosis_copy_shared(struct diagnosis *to, const struct diagnosis *from);

/* Reads the member "diagnosis" of a JSON report. It skips invalid parts. */
struct diagnosis diagnosis_read(const struct cJSON *object);

/* Writes that member, unless the diagnosis is empty. */
void diagnosis_put(struct sim_json_writer *json,
                   const struct diagnosis *diagnosis);

/* Returns a copy of all that JSON has of it, which the caller clears. */
struct diagnosis diagnosis_copy(const struct diagnosis *diagnosis);

/* Returns where to look first: at the statement that led to the failure, or
 * else where a thread is stuck. Returns NULL if that line is not known. */
const struct diagnosis_location *
diagnosis_first_location(const struct diagnosis *diagnosis);

/* Like diagnosis_first_location(), but NULL if the statement only sends a
 * reply, because any defect may show there. */
const struct diagnosis_location *
diagnosis_guilty_location(const struct diagnosis *diagnosis);

/* Returns the location by which baselines and saved failures recognise a cause:
 * the statement's `harm`, or else diagnosis_guilty_location(). */
const struct diagnosis_location *
diagnosis_lasting_location(const struct diagnosis *diagnosis);

/* Returns whether the statement may only be where the harm shows. */
bool diagnosis_is_symptom(const struct diagnosis_statement *statement);

/* Returns whether both have a `frames[depth]`, on the same line. */
bool diagnosis_is_same_line(const struct diagnosis_location *a,
                            const struct diagnosis_location *b, size_t depth);

/* Returns the lines of a file from `first` to `last`, as far as it has them,
 * without tabs and cut to a length that can be shown. */
struct strvec diagnosis_source_of(const char *path, uint64_t first,
                                  uint64_t last);

/* Returns ":12", to follow the frame's file, or "" if it has no line. */
struct sim_phrase diagnosis_line_suffix(const struct diagnosis_frame *frame);

/* Prints what the guilty step did wrong, if the failure was traced to it. */
void diagnosis_print_cause(const struct diagnosis *diagnosis, unsigned indent,
                           FILE *out);

/* Drops the lines around the statement, so that its stack fits a screen. */
void diagnosis_shorten_source(struct diagnosis *diagnosis);

/* Prints the guilty statement with the lines around it, and its callers. */
void diagnosis_print_statement(const struct diagnosis *diagnosis, FILE *out);

/* Prints only its first part, which says why the adapter may be the cause. */
void diagnosis_print_doubt(const struct diagnosis *diagnosis, FILE *out);

/* Prints the statement if that led to the failure, and otherwise the doubt. */
void diagnosis_print_blame(const struct diagnosis *diagnosis, FILE *out);

/* Prints which static variables the nodes share, if any. */
void diagnosis_print_shared(const struct diagnosis *diagnosis, FILE *out);

/* Prints the suspect threads, but only one of those that wait for the same
 * holder of a lock. With `with_ordinary`, it also prints the other threads. */
void diagnosis_print_threads(const struct diagnosis *diagnosis,
                             bool with_ordinary, FILE *out);

/* Returns a shallow copy without the nodes' lines, if it has those of a client
 * program. */
struct diagnosis diagnosis_prefer_programs(struct diagnosis diagnosis);

/* Prints up to `max_lines` of the last lines that each node has printed. */
void diagnosis_print_printed(const struct diagnosis *diagnosis,
                             size_t max_lines, FILE *out);

/* Frees what it owns, and leaves it empty. */
void diagnosis_clear(struct diagnosis *diagnosis);

#endif
