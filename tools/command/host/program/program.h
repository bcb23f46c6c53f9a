/* Runs a program as a Raft node. Each incarnation is a child process, which
 * gets a line of JSON for each input and prints one for each output (a step).
 * Its first output declares its abilities. The protocol is in
 * tools/manual/protocol.md. A kit is an adapter that speaks it for a Raft in
 * Python, Go or native code. */
#ifndef TOOLS_PROGRAM_H
#define TOOLS_PROGRAM_H

#include "sim/node.h"
#include "tools/command/cli/help.h"
#include "tools/command/host/program/lines.h"
#include "tools/command/workers/process/child.h"

/* Returns the type of nodes that run `argv`, which it takes over. The program
 * is started once, to ask what it declares. The type lasts until the process
 * ends; only nodes of the last one can be created. If the declaration is
 * refused, prints why and returns NULL. `word` is the value of --node. */
const struct sim_node_type *program_type(const char *word, struct strvec argv);

/* Starts a node of the last type once. Returns false if the program never gives
 * a valid first output, after printing its own error on stderr. */
bool program_check_start(void);

/* The identifier of the failed check begins with this if a program crashed. */
#define PROGRAM_CRASHED "contract.program_crashed"

/* The identifier of the failed check if a step of a program does not end. */
#define PROGRAM_HUNG "contract.program_hung"

/* This follows PROGRAM_CRASHED if the program aborted without a message. */
#define PROGRAM_ABORT "abort"

/* Returns whether the type's nodes are programs. */
bool program_is_type(const struct sim_node_type *type);

/* Returns whether it is a native server, which a *.json file describes. */
bool program_uses_native_kit(const struct sim_node_type *type);

/* What a program says of itself in its first output. */
struct program_declared {
    bool stays_alive;     /* Its process can be reused. */
    bool watches;         /* It can trace the statements of any step. */
    bool watches_ends;    /* It can trace errors and waits at a run's end. */
    bool watches_changes; /* And changes of its state, if asked by kind. */
    bool debugs;          /* It has a debugger. */
    bool prints_stack;    /* It prints its stack at SIGWINCH. */
    char *binary;         /* Printable id of its build (a hash), or NULL. */
};

struct program_declared program_declared(const struct sim_node_type *type);

/* Returns whether it can name the statement that changes its state. */
bool program_traces_changes(const struct sim_node_type *type);

/* A program declares these limits. 0 means no limit. */
struct program_limits {
    uint64_t min_nodes, max_nodes;          /* Size of the cluster. */
    uint64_t max_commands, max_value_bytes; /* Per run, and per value. */
    uint64_t max_command_bytes; /* A longer one is replaced by a short id. */
    /* Like the `max_` limits, but only to save time: size tests exceed them. */
    uint64_t usual_commands, usual_value_bytes;
};

struct program_limits program_limits(const struct sim_node_type *type);

/* Least `max_command_bytes`: the size of the shortest such id. */
#define PROGRAM_MIN_COMMAND_BYTES 5u

/* Returns the libraries that its build used in place of those that its sources
 * ask for. The list is empty for a type that is not a program. */
const struct strvec *program_substituted(const struct sim_node_type *type);

/* Returns a sentence for each guess, an assumption about the program: from its
 * declaration, and from the runs since program_forget_guesses(). For an
 * adapter, it returns the remarks on the leaks of the latest run. */
const struct strvec *program_guesses(const struct sim_node_type *type);
void program_forget_guesses(const struct sim_node_type *type);

/* Returns the error that the program has reported as a crash, if that was the
 * latest way in which one of its processes failed; or else "". */
const char *program_reported_error(const struct sim_node_type *type);

/* Compares two guesses up to ": ", because the rest may vary by run. */
bool program_is_same_guess(const char *a, const char *b);

/* Merges `more` into `guesses`, sorted and without duplicates. */
void program_join_guesses(struct strvec *guesses, const struct strvec *more);

/* Returns the line coverage since the last call. Free it with lines_clear(). */
struct lines program_take_lines(const struct sim_node_type *type);

/* Returns the mask of SIM_FEATURE_... that a program of this kind can have:
 * those of the protocol, or fewer if its kit says so. */
uint32_t program_declarable(const struct sim_node_type *type);

/* Ends the processes that wait for another run. exit() does that, too. */
void program_end_idle_processes(void);

/* Callbacks that trace a program's statements in some steps. Derive from it. */
struct program_tracer {
    /* Returns whether to trace the input that the node is about to get. */
    bool (*wants)(struct program_tracer *self, uint32_t node);
    /* Gets the output for such an input. */
    void (*take)(struct program_tracer *self, uint32_t node,
                 const char *output);
    /* Returns the changes that are suspect in such an input's step, as a bit
     * for each enum sim_state_change_kind. */
    unsigned (*suspects)(struct program_tracer *self, uint32_t node);
};

/* Where the debugger of a program is to stop. */
struct program_breakpoint {
    uint64_t step;  /* Number of the run's step, from 1. */
    char *function; /* Function to stop in; NULL: the step's first statement. */
    uint64_t line;  /* Source line in `function`. */

    /* The run sets the rest. */
    uint64_t steps_made; /* Steps of the run so far. */
    bool is_sent;        /* Whether a node has got the breakpoint. */
    uint64_t stopped_in; /* Step of the last stop, or 0. */
    struct child gdb;    /* gdb's process, if the program asked for it. */
    FILE *script;        /* Commands for gdb. */
};

/* How this process runs the nodes of programs from now on. */
extern struct program_settings {
    bool shows_errors;  /* Whether their standard error is passed on. */
    uint64_t timeout_s; /* A lower time limit for each step, or 0. */
    struct program_tracer *tracer; /* Traces statements; or NULL. */
    /* Where a program's debugger stops, or NULL. The debugger uses stdin and
     * stdout, and if the user quits, this process ends. */
    struct program_breakpoint *breakpoint;
} program_settings;

/* These explain all the keys that a declaration and an output may have. */
extern const struct help_line program_declaration_keys[];
extern const struct help_line program_output_keys[];

/* Features open to a program that hides its state but says whether it leads. */
#define PROGRAM_ADMIN_FEATURES                                                 \
    ((uint32_t)(SIM_FEATURE_SNAPSHOTS | SIM_FEATURE_TRANSFER |                 \
                SIM_FEATURE_MEMBERS))

#endif
