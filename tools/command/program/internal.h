/* These files share this header:
 *
 *   program.c  has the node type, a node's life and its steps.
 *   start.c    starts a program outside a run.
 *   declare.c  reads what a program says of itself.
 *   commands.c passes commands, or short stand-ins for them.
 *   input.c    writes the lines that a program gets.
 *   answer.c   reads the lines that it prints.
 *   calls.c    serves its system calls.
 *   debug.c    serves its debugger.
 *   suspicion.c records suspected mistakes in the user's file.
 *   log.c      follows its log and its snapshots.
 *   apply.c    follows what it commits and applies.
 *   repeats.c  spares it some repetitions of a command.
 *   reply.c    decides what the reply to a read or a write means.
 *   service.c  has the writes and reads that its own service answers.
 *   values.c   reads numbers, words, entries, members and messages.
 *   view.c     interprets the state in an output.
 */
#ifndef TOOLS_PROGRAM_INTERNAL_H
#define TOOLS_PROGRAM_INTERNAL_H

#include "sim/answers.h"
#include "sim/base/json.h"
#include "sim/base/json_write.h"
#include "sim/kernel/kernel.h"
#include "sim/model/kv.h"
#include "sim/node/program.h"
#include "sim/scenario/actions.h"
#include "tools/command/program/child.h"
#include "tools/command/program/fields.h"
#include "tools/command/program/program.h"
#include "tools/command/program/suspicion.h"

/* A program's clock runs `speed` / PROGRAM_SPEED times as fast as its node. */
#define PROGRAM_SPEED UINT64_C(1024)

/* Java needs a second to start even on an idle machine. */
#define PROGRAM_STEP_TIMEOUT_S 20u

/* A configuration has this size, in an entry and first in a snapshot's meta. */
#define PROGRAM_MEMBERS_SIZE SIM_MAX_NODES

#define PROGRAM_ROLE_NAME_SIZE 48u

/* The last reads, or writes, that failed. */
#define PROGRAM_QUOTES 9u
struct program_failures {
    char reasons[PROGRAM_QUOTES][320]; /* One for each node, or "". */
    char patterns[480];                /* The last one's "mismatch", or "". */
    struct sim_set without_reply; /* Nodes whose last one had no "mismatch". */
};

/* What the runs of this process have shown of the program. */
struct program_history {
    /* First name of a role that a node had after its own campaign. */
    char leader_name[PROGRAM_ROLE_NAME_SIZE];
    bool has_candidates; /* Whether a name was taken to mean a candidate. */
    uint32_t admin_done; /* A bit for each admin request that has worked. */
    struct program_failures failures[2]; /* By `is_read`. */
    struct program_suspicion *suspicions;
    size_t n_suspicions, n_taken; /* The runner has the first `n_taken`. */
};

/* State of a smoke run. It is zero in any other process. */
struct program_smoke_run {
    bool is_on;
    enum program_part part;
    bool tries_length;         /* Whether all commands have one size. */
    bool has_passed;           /* Whether `part` has worked. */
    uint64_t first_failure_us; /* First failure of its admin request, or 0. */
    uint64_t n_ambiguous;      /* Reads that returned several values. */
};

struct program {
    struct sim_node_type type;
    struct sim_program traits;
    char name[SIM_NODE_NAME_MAX + 1];
    char *node_option; /* The user gave this to --node. */
    struct strvec argv;
    /* If false, it gets only the first protocol's inputs. */
    bool declares;
    bool stays_alive;
    bool shows_variables;
    bool foresees;
    bool watches, watches_ends, prints_stack;
    struct program_tracer *tracer; /* It is NULL if no input is watched. */
    bool debugs;
    struct program_breakpoint *breakpoint; /* It is NULL without a debugger. */
    uint32_t not_offered; /* Its kit does not offer these features. */
    bool is_silent; /* It did not answer when it was asked what it declares. */
    struct sim_text errors; /* It printed these while it was loaded. */
    struct program_limits limits;
    struct strvec substituted;
    struct strvec guesses; /* Those of its declaration, then of its runs. */
    size_t n_declared_guesses;
    struct lines lines; /* It has told these since they were last taken. */
    char *binary;       /* It names the program's build, or is NULL. */
    bool shows_errors, reports_hangs;
    unsigned timeout_s;
    uint64_t max_timeout_s;
    struct program_history history;
    struct program_smoke_run smoke;
    struct program *before;
};

/* A request's position in the list is its "id" - 1. */
struct program_request {
    uint64_t tag;
    enum sim_input_kind kind;
    bool is_open; /* "ready" or "refused" may still name it. */

    /* The remaining fields describe a call of the program's service. */
    bool is_call;
    bool awaits_response;
    enum sim_outcome outcome; /* It is UNKNOWN until the call is answered. */
    uint64_t asked_us, responded_us;
    uint64_t term; /* The node had this term when it was asked. */
    bool led;
    uint64_t key; /* It is a hash of the key. */
    enum sim_write_way way;
    bool was_serving; /* The node had answered a write with OK before. */
};

/* It counts the calls of a service that went wrong in the same way, while no
 * call has worked in the run. */
struct program_streak {
    uint64_t count;
    uint64_t term, since_us, applied; /* They are noted at the first call. */
};

/* Answers have made this change to the log; raftsim has not yet taken it. */
struct program_change {
    bool waits;     /* It may be half made, and so waits for a later output. */
    bool has_grown; /* This output has only added entries to one that waited. */
    bool has_snapshot;
    struct sim_position snapshot;
    uint64_t keep_from;
    char *data;     /* It is the snapshot's "data", or NULL. */
    bool truncates; /* The entries from `from` on are removed. */
    uint64_t from;  /* The first of `entries` has this index. */
    struct sim_entry *entries;
    size_t n_entries, capacity;
};

/* The program has shown this much of its log and its state machine. */
struct program_log {
    struct program_change change;
    struct sim_entry *entries; /* They begin at index 1, despite a snapshot. */
    size_t n_entries, capacity;
    struct sim_position snapshot;
    bool is_installed; /* The snapshot came from another state machine. */
    /* The snapshot's entries must be written and applied first. */
    bool is_unwritten;
    uint64_t keep_from; /* The snapshot leaves the entries from here on. */
    char *data;         /* It is the snapshot's "data", or NULL. */
    uint64_t applied;
    uint64_t said_commit, said_applied; /* Its outputs gave these last. */
    uint64_t restore;  /* This restore, if not 0, waits for its snapshot. */
    uint64_t restored; /* The last restore went to this index. */
    /* It has applied or restored `wrong_index` out of order. */
    bool is_out_of_order;
    bool is_wrong_restore;
    uint64_t wrong_index;
    struct sim_state_machine *machine; /* It makes the images of snapshots. */
    uint64_t machine_index;
};

/* This is more than usually wait. A command without a slot counts as new. */
#define PROGRAM_COMMANDS 256u

struct program_command {
    uint64_t hash;
    uint64_t n_repeats; /* So many repetitions came during a backlog. */
};

/* A leader has accepted these commands in its term, and not applied them. */
struct program_repeats {
    uint64_t term;
    uint64_t applied;   /* The entries up to here are accounted for. */
    uint64_t n_waiting; /* It includes the repetitions that the leader got. */
    struct program_command commands[PROGRAM_COMMANDS];
};

struct node_state {
    enum sim_role role;
    uint64_t term;
    uint32_t vote;
};

/* view.c remembers this of earlier outputs. */
struct program_view {
    struct node_state last; /* The last answer had this state. */
    bool was_unfinished;
    /* The role or the vote has not changed since the term rose, and the thread
     * that raised the term may still be about to change it. */
    bool has_old_role, has_old_vote;
    bool has_same_vote; /* It names the same node as before the term rose. */
    /* These were the latest sync and ticket when the term rose. */
    uint64_t last_old_sync, last_old_ticket;
    /* The node has sent a message to the candidate of a vote that still waited:
     * of any such vote in this term, and of the vote in `last`. */
    bool has_sent_vote, has_sent_last_vote;
    struct sim_unshown_votes unshown; /* These votes belong to this step. */
    /* A name for the leader's role that no output of this life has had yet. */
    char new_leader_name[PROGRAM_ROLE_NAME_SIZE];
};

struct program_node {
    struct sim_node base; /* It has to come first. */
    struct program *program;
    struct sim_node_options options;
    struct sim_configuration first_members;
    struct sim_logs logs;
    /* It belongs to the run; outside one, it is NULL. */
    struct sim_intern *long_commands;
    struct sim_apply_counts *applies; /* The nodes of a run share these. */
    uint64_t *longest_wait_us;        /* They share this too. */
    uint32_t *threads;                /* It is NULL outside a run. */
    uint64_t speed;
    struct sim_answers answers;
    struct program_child child;
    struct sim_json_writer line; /* It holds the next input. */
    bool is_traced;              /* That input is watched. */
    bool is_debugged; /* The debugger's stop was sent in this life. */
    bool has_failed;  /* `child.problem` has the reason. */
    bool survives;    /* The process has outlived the crash of its Raft. */
    bool has_started; /* Its output to "start" waits for the first step. */

    enum sim_role role;
    struct sim_hard_state hard_state; /* This one was written last. */
    struct program_view view;
    struct program_log log;
    uint64_t commit; /* The program has reported it. */
    /* `due_commit` is shown once the write `due_write` is durable. */
    uint64_t due_commit, due_write;
    uint64_t shown_commit;

    struct program_request *requests;
    size_t n_requests, requests_capacity;
    struct program_repeats repeats;
    const struct sim_node_exemptions *exempt; /* NULL outside a run. */
    struct sim_service_counts *served; /* They count for the whole run. */
    struct program_streak empty_reads;
    /* Whether a call may have failed because of the file, by `is_read`. */
    bool has_suspect_call[2];
    /* These count its calls of each enum sim_write_way. */
    struct program_streak failed_ways[SIM_WRITE_DELETE + 1];
    uint64_t n_done[SIM_WRITE_DELETE + 1];
    uint32_t n_changes_asked; /* It was asked for so many changes of members. */
    uint64_t n_written;       /* It has answered so many writes with OK. */
    struct sim_claim claim;   /* It has said this in the current step. */
    char status[160];         /* It last said this in place of that it leads. */
    uint64_t unled_us; /* Writes have worked since then without any claim. */

    struct sim_kernel *kernel; /* It is NULL if the program makes no calls. */
    /* The program's clock has this time at the current input. */
    uint64_t now_us;
    /* The program was last told this offset of the time of day. */
    uint64_t day_us;
    uint8_t *call_bytes; /* They hold the strings of the current call. */
    size_t call_bytes_capacity;
    uint64_t n_tickets, n_tickets_done;
    bool has_listened; /* Whether it has called `listen`. */

    /* This step made these changes, and the answers own their bytes. */
    struct sim_data *changes;
    size_t n_changes, changes_capacity;
    uint64_t sync; /* This step asks for this sync, unless it is 0. */
    uint64_t last_sync, last_synced;
};

struct program_output {
    struct program_node *node;
    const struct sim_input *input;
    struct sim_json *json;
    const struct sim_json_value *top;
};

/* --- entries.c and messages.c --------------------------------------------- */

/* Returns an entry without its term. The node's answers own its bytes. */
struct sim_entry program__entry(const struct program_output *output,
                                const struct sim_json_value *value);

/* Reads what a message is about. */
void program__message(struct sim_json *json, const struct sim_json_value *value,
                      struct sim_message *message);

/* These functions implement those of struct sim_node_type. */
void program__classify(const uint8_t *bytes, size_t size,
                       struct sim_message *message);
void program__classify_nothing(const uint8_t *bytes, size_t size,
                               struct sim_message *message);
void program__describe(const uint8_t *bytes, size_t size, char *text);
size_t program__write_members(const struct sim_configuration *members,
                              uint8_t *bytes);
bool program__read_members(const uint8_t *bytes, size_t size,
                           struct sim_configuration *members);

/* --- program.c and start.c ------------------------------------------------ */

/* The only type of which nodes can be created: create() has no parameter that
 * could lead to another. */
extern struct program *program__latest;

/* The functions of each type, and its traits before its declaration. */
extern const struct sim_node_type program__functions;
extern const struct sim_program program__traits;

/* Returns the type's program, or a zeroed one if it is not a program. */
struct program *program__of(const struct sim_node_type *type);

/* Answers the input, by asking the program if that is needed. */
void program__take_input(struct program_node *node,
                         const struct sim_input *input);

/* Asks with a "start" that any program can answer. A program that fails here
 * declares nothing, and program_check_start() says what is wrong with it. */
bool program__ask_declaration(struct program *program);

/* --- claims.c ------------------------------------------------------------- */

/* Takes what a node that hides its state says of its lead and its orders. */
void program__take_claims(const struct program_output *output);

/* --- commands.c ----------------------------------------------------------- */

/* Adds a command to `node->line`, or its stand-in if it is too long. */
void program__put_command(struct program_node *node, const char *name,
                          const uint8_t *bytes, uint32_t size);

/* Returns the bytes of a string of hexadecimal digits, or the command that they
 * stand in for; `node->answers` owns them. Returns NULL for any other text. */
const uint8_t *program__bytes(struct program_node *node, const char *text,
                              uint32_t *size);

/* Reads the command, or its stand-in, that the bytes begin with. Returns how
 * many of them it takes, or 0 if there is none. */
uint32_t program__first_command(const struct program_node *node,
                                const uint8_t *bytes, uint32_t size,
                                struct sim_command *command);

/* --- declare.c ------------------------------------------------------------ */

/* Takes what the first output declares, if anything. If that is refused or is
 * an "error", prints it on stderr and returns false. */
bool program__take_declaration(struct program *program, const char *line);

/* --- guesses.c ------------------------------------------------------------ */

/* Adds a guess for the verdict, unless it is known. */
void program__add_guess(struct program *program, const char *text);

/* Adds the "guesses" of a declaration or an output. */
void program__take_guesses(struct program *program, struct sim_json *json,
                           const struct sim_json_value *object);

/* --- input.c: each writes `node->line` ------------------------------------ */

/* Without `start`, the line asks what the program declares. */
void program__put_start(struct program_node *node,
                        const struct sim_program_start *start);
void program__put_input(struct program_node *node,
                        const struct sim_input *input);

/* --- calls.c -------------------------------------------------------------- */

/* Sends `node->line`, serves the calls that follow, and gives the output.
 * Returns false after a failure, with the reason in `node->child.problem`. */
bool program__converse(struct program_node *node, char **output);

/* Adds the news of the node's kernel to `node->line`. */
void program__put_events(struct program_node *node);

/* Adds the key "file" to an input, if the calls on one are foreseen. */
void program__put_file(struct program_node *node);

/* --- debug.c -------------------------------------------------------------- */

/* Adds "debug" to `node->line` if the run has reached its stop. */
void program__put_debug(struct program_node *node);

/* If the line is the debugger's, asks the user, writes the reply to
 * `node->line`, and returns true. */
bool program__serve_debugger(struct program_node *node, const char *line);

/* Call this function when the node's life ends. */
void program__end_debug(struct program_node *node);

/* --- answer.c ------------------------------------------------------------- */

/* Adds the program's output to `node->answers`, and takes over what it shows.
 * Returns false if it is wrong, with the reason in `node->child.problem`. */
bool program__take_output(struct program_node *node,
                          const struct sim_input *input, const char *line);

/* Prints the output's "error" on stderr. Returns false if it has none. */
bool program__print_error(const struct program *program,
                          const struct sim_json *json);

/* --- suspicion.c ---------------------------------------------------------- */

/* A read that uses the wrong key, or returns a refusal as a value, still works
 * now and then. */
#define PROGRAM_PROVING_READS 16u

/* The protocol's name of each part. */
extern const char *const program__part_names[PROGRAM_PARTS];

/* Records a suspicion, unless the part has worked in this run. */
void program__suspect(struct program_node *node, enum program_part part,
                      const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Asks for a smoke run of the part, which has to find a mistake itself. */
void program__review(const struct program_node *node, enum program_part part);

/* Prints a mistake that is certain, and ends the process. */
void program__refuse_file(struct program_node *node, const char *problem);

/* These call program__suspect() before a change, and for the key "doubt". */
void program__suspect_change(struct program_node *node);
void program__take_suspicion(struct program_node *node, struct sim_json *json);

bool program__is_smoke_run_of(const struct program *program,
                              enum program_part part);

/* Sets `has_passed` once the part of a smoke run has worked. */
void program__note_smoke_pass(const struct program_node *node);

/* --- view.c --------------------------------------------------------------- */

/* Takes the role, the term, the vote and the log, as far as they count. With
 * `shows_variables`, it takes the commit index too. */
void program__take_view(const struct program_output *output);

/* Returns the commit index that counts while the node shows `commit`. */
uint64_t program__commit_that_counts(const struct program_node *node,
                                     uint64_t commit);

/* --- roles.c -------------------------------------------------------------- */

void program__check_leader_name(struct program_node *node,
                                struct node_state now);

/* Finds the role that a Raft's own name for it means. Returns false if there is
 * none. */
bool program__role_named(const char *text, enum sim_role *role);

/* Replies in `node->line` and returns true if the line asks for a role. */
bool program__serve_role(struct program_node *node, const char *line);

/* --- log.c ---------------------------------------------------------------- */

/* Without a log, each skipped index counts as an entry of the node's own. */
#define PROGRAM_MAX_SKIPPED 1000u

/* Begins a life with the log on a disk that raftsim keeps. */
void program__load_log(struct program_node *node,
                       const struct sim_image *image);

bool program__are_same_entries(const struct sim_entry *a,
                               const struct sim_entry *b);

/* The index has to be within the log, or 0. */
struct sim_position program__position_of(const struct program_log *log,
                                         uint64_t index);

/* Adds "snapshot", "truncate" and "append" to the log's change. Returns whether
 * there is a change now. */
bool program__read_change(const struct program_output *output);

/* Drops the change's first entries, as far as the log already has them. */
void program__trim_change(struct program_log *log);

/* Returns whether the change has a snapshot that replaces the whole log. */
bool program__installs(const struct program_log *log);

/* Returns the term of the entry that a trimmed change follows, or 0. */
uint64_t program__term_before(const struct program_log *log);

/* Makes the change, and forgets it. */
void program__take_change(const struct program_output *output);

void program__append(struct program_node *node, const struct sim_entry *entry);

/* Returns the state after the entry at `index`. The answers own the bytes. */
const uint8_t *program__image_at(struct program_node *node, uint64_t index,
                                 size_t *size);

/* Writes a snapshot of the node's own entries, once the simulator has seen them
 * and has been told that they are applied. */
void program__write_snapshot(struct program_node *node);

/* Takes the snapshot of a program that hides its log. If it covers entries that
 * this output applies, it is taken only in the second call, `at_last`. */
void program__take_snapshot_alone(const struct program_output *output,
                                  bool at_last);

/* Returns all that the output to "start" showed, and drops its write. */
struct sim_image program__recovered(struct program_node *node);

void program__free_log(struct program_node *node);

/* --- apply.c -------------------------------------------------------------- */

/* Takes "apply", "applied" and "commit". */
void program__take_applied(const struct program_output *output);

/* Applies the log's entries up to the index, and its snapshot before them. */
void program__apply_up_to(struct program_node *node, uint64_t index);

/* Ends a step, in place of sim_answers_end(). */
void program__end_step(struct program_node *node, struct sim_outputs *outputs);

/* --- reply.c -------------------------------------------------------------- */

/* Gives `output` the value of a result that is the OK of a read. `key` is the
 * hash of the key that was asked for. */
void program__judge_read(const struct program_output *output,
                         const struct sim_json_value *result, uint64_t key,
                         struct sim_output *response);

/* Notes a result that is not OK, and doubts calls that never work. */
void program__take_failure(const struct program_output *output,
                           const struct sim_json_value *result, bool is_read);

/* Calls program__suspect() with the last failures beside their patterns. */
void program__suspect_replies(struct program_node *node, enum program_part part,
                              bool of_reads, const char *problem);

/* Implements `review_replies` of struct sim_program. */
const char *program__review_replies(struct sim_node *base, bool of_reads);

/* Returns a string for people as one short line, which lasts as long as the
 * outputs do. It is empty for NULL and for any other value. */
const char *program__remark(const struct program_output *output,
                            const struct sim_json_value *value);

/* --- service.c ------------------------------------------------------------ */

/* Returns whether the input is a write or a read for the program's service. */
bool program__is_call(const struct sim_input *input);

/* Adds the response to a call to the step's outputs. */
struct sim_output *program__add_response(struct program_node *node,
                                         uint64_t tag, enum sim_outcome outcome,
                                         bool is_read);

/* Returns "write", "append" or "delete" for a proposal that is a call. */
const char *program__name_of_write(const struct sim_input *input);

/* Writes the keys of a call, and notes it in its new `request`. */
void program__put_call(struct program_node *node, const struct sim_input *input,
                       struct program_request *request);

/* Accepts the input if it is a write, and takes "results". */
void program__take_results(const struct program_output *output);

/* --- repeats.c ------------------------------------------------------------ */

/* A backlog has at least so many commands. */
#define PROGRAM_BACKLOG 32u

/* Refuses a call without asking, and returns true, if the node is overloaded
 * and has not finished the client's previous call. */
bool program__sheds_call(struct program_node *node,
                         const struct sim_input *input);

/* Returns whether the input is a command that is accepted without asking. */
bool program__skips_repeat(struct program_node *node,
                           const struct sim_input *input);

/* Notes any other input after its output. A program that declares nothing gets
 * every repetition. */
void program__note_command(struct program_node *node,
                           const struct sim_input *input);

#endif
