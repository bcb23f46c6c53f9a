/* Internal interface of the adapter for programs, which print a JSON line (an
 * output) for each input line. To "take" a key is to read it from the output
 * and pass it on to the simulator. The first output, the declaration, says what
 * the program supports. Admin requests ask for a snapshot, a transfer of
 * leadership or a change of members.
 *
 * A kit makes a program of an ordinary Raft, with the help of the user's file,
 * which says how to drive that Raft. A smoke run is a run without faults, which
 * checks a part of that file that is suspected to be wrong. */
#ifndef TOOLS_PROGRAM_INTERNAL_H
#define TOOLS_PROGRAM_INTERNAL_H

#include "sim/base/memory.h"
#include "sim/checks/model/kv.h"
#include "tools/command/host/program/fields.h"
#include "tools/command/host/program/state.h"

/* Default time limit of a step, in seconds. It allows for Java's start. */
#define PROGRAM_STEP_TIMEOUT_S 20u

/* Size of an encoded membership, in an entry or a snapshot's metadata. */
#define PROGRAM_MEMBERS_SIZE SIM_MAX_NODES

/* An output while it is read. */
struct program_output {
    struct program_node *node;
    const struct sim_input *input;
    struct sim_json *json;
    const struct sim_json_value *top; /* The object that is the whole line. */
};

/* Returns `size` zero bytes, which `node->answers` owns. */
static inline uint8_t *program__allocate(struct program_node *node, size_t size)
{
    return sim_answers_own(&node->answers, sim_calloc(size, 1));
}

/* --- entries.c and messages.c --------------------------------------------- */

/* Returns an entry without its term. `node->answers` owns its bytes. */
struct sim_entry program__read_entry(const struct program_output *output,
                                     const struct sim_json_value *value);

/* Parses the kind, term and other Raft fields of a message. */
void program__read_message(struct sim_json *json,
                           const struct sim_json_value *value,
                           struct sim_message *message);

/* Does the same for a message's bytes, which hold its JSON. */
void program__classify(const uint8_t *bytes, size_t size,
                       struct sim_message *message);
/* Classes any message as "other", without parsing it. */
void program__classify_nothing(const uint8_t *bytes, size_t size,
                               struct sim_message *message);
/* Writes a message for a trace into `text`, of SIM_DESCRIPTION_SIZE bytes. */
void program__describe(const uint8_t *bytes, size_t size, char *text);
/* Encodes a membership into `bytes`, and returns their number. */
size_t program__write_members(const struct sim_configuration *members,
                              uint8_t *bytes);
/* Decodes a membership. Returns false if it is malformed. */
bool program__read_members(const uint8_t *bytes, size_t size,
                           struct sim_configuration *members);

/* --- program.c, node.c and start.c ---------------------------------------- */

/* The program that was loaded last. Each new node runs this one. */
extern struct program *program__latest;

/* Initial values of each program's `type` and `traits`. */
extern const struct sim_node_type program__functions;
extern const struct sim_program program__traits;

/* Returns the type's program, or a zeroed one if it is not a program. */
struct program *program__of(const struct sim_node_type *type);

/* Handles the input, and sends it to the program unless raftsim answers it. */
void program__take_input(struct program_node *node,
                         const struct sim_input *input);

/* Starts the program to read its declaration. Returns false if that is refused;
 * a program that fails to answer just declares nothing. */
bool program__ask_declaration(struct program *program);

/* --- claims.c ------------------------------------------------------------- */

/* Takes "claim" (whether it leads) and "orders" (results of admin requests). */
void program__take_claims(const struct program_output *output);

/* --- client_program.c ----------------------------------------------------- */

/* Returns whether this is not a node, but one of the user's client programs. */
static inline bool program__is_client(const struct program_node *node)
{
    return node->options.id > node->options.n_nodes;
}

/* Takes the whole output of a client program into `node->client_step`. */
void program__take_client_step(const struct program_output *output);

/* These are the callbacks of the same names in struct sim_program. */
const struct sim_client_step *program__client_step(const struct sim_node *base);
bool program__check_history(const char *history, struct sim_checker *checker);

/* --- commands.c ----------------------------------------------------------- */

/* Adds a command to `node->line` as the member `name`. If it is too long for
 * the program, a short stand-in that raftsim maps back to it is sent. */
void program__put_command(struct program_node *node, const char *name,
                          const uint8_t *bytes, uint32_t size);

/* Returns the bytes of a string of hexadecimal digits, or the command that they
 * stand in for; `node->answers` owns them. Returns NULL for any other text. */
const uint8_t *program__decode_hex(struct program_node *node, const char *text,
                                   uint32_t *size);

/* Reads the command, or its stand-in, that the bytes begin with. Returns how
 * many of them it takes, or 0 if there is none. */
uint32_t program__first_command(const struct program_node *node,
                                const uint8_t *bytes, uint32_t size,
                                struct sim_command *command);

/* --- declare.c and guesses.c ---------------------------------------------- */

/* Takes what the first output declares, if anything. If that is refused or is
 * an "error", prints it on stderr and returns false. */
bool program__take_declaration(struct program *program, const char *line);

/* Records an assumption about the program for reports, unless it is known. */
void program__add_guess(struct program *program, const char *text);

/* Records the "guesses" (assumptions) of a declaration or an output. */
void program__take_guesses(struct program *program, struct sim_json *json,
                           const struct sim_json_value *object);

/* --- input.c: each writes `node->line` ------------------------------------ */

/* Writes the input "start". If `start` is NULL, it asks for the declaration. */
void program__put_start(struct program_node *node,
                        const struct sim_program_start *start);

/* Writes any other input. It does nothing for a start. */
void program__put_input(struct program_node *node,
                        const struct sim_input *input);

/* --- calls.c -------------------------------------------------------------- */

/* Sends `node->line`, serves the system calls that follow, and sets `*output`.
 * Returns false after a failure, with the reason in `node->child.problem`. */
bool program__exchange(struct program_node *node, char **output);

/* Adds ready file descriptors and completed async syscalls to `node->line`. */
void program__put_events(struct program_node *node);

/* Adds "file" to an input: predicted results of writes and syncs of a file. */
void program__put_file(struct program_node *node);

/* --- debug.c -------------------------------------------------------------- */

/* Adds "debug" to `node->line` if the run has reached its breakpoint. */
void program__put_debug(struct program_node *node);

/* If the line is the debugger's, asks the user, writes the reply to
 * `node->line`, and returns true. */
bool program__serve_debugger(struct program_node *node, const char *line);

/* Ends the debugging session of a node that is destroyed. */
void program__end_debug(struct program_node *node);

/* --- output.c ------------------------------------------------------------- */

/* Parses the output `line` into `node->answers` and the node's state. Returns
 * false if it is wrong, with the reason in `node->child.problem`. */
bool program__take_output(struct program_node *node,
                          const struct sim_input *input, const char *line);

/* Returns a node's id, or 0 for NULL or a bad value. The simulator checks the
 * upper bound. */
uint32_t program__read_id(const struct program_output *output,
                          const struct sim_json_value *value);

/* Converts a time of the program's clock to virtual time, rounded up. */
uint64_t program__virtual_us(const struct program_node *node, uint64_t us);

/* Returns the text of an output that has only the key "error", or NULL. */
const char *program__error_of(const struct sim_json *json);

/* --- suspicion.c ---------------------------------------------------------- */

/* This many reads must return a value before reads count as working, because a
 * wrongly written read still works now and then. */
#define PROGRAM_PROVING_READS 16u

/* The protocol's name for each part of the user's file, such as its reads. */
extern const char *const program__part_names[PROGRAM_PARTS];

/* Records that this part of the user's file may be wrong, unless it has worked
 * in this run. The text is printed if a smoke run fails too. */
void program__suspect(struct program_node *node, enum program_part part,
                      const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Asks for a smoke run of the part, without a suspicion to report. */
void program__ask_smoke_run(const struct program_node *node,
                            enum program_part part);

/* Notes the node and its stack, if it is the first that fails in the run. */
void program__note_failure(const struct program_node *node);

/* Refuses the program for a definite mistake in the user's file. The current
 * step fails when it ends. */
void program__refuse_file(struct program_node *node, const char *problem);

/* Suspects that the user's file keeps membership changes out of the log. */
void program__suspect_change(struct program_node *node);

/* Calls program__suspect() if the output has a kit's suspicion, "doubt". */
void program__take_suspicion(struct program_node *node, struct sim_json *json);

/* Returns whether this process makes the smoke run that tests `part`. */
bool program__is_smoke_run_of(const struct program *program,
                              enum program_part part);

/* In a smoke run, records that it has passed if the tested part has worked. */
void program__note_smoke_pass(const struct program_node *node);

/* --- view.c and roles.c --------------------------------------------------- */

/* Takes the role, term, vote and log, except changes that a thread is still in
 * the middle of. With `shows_variables`, it takes the commit index too. */
void program__take_view(const struct program_output *output);

/* Returns the reported commit index `commit` if it counts, or else the old one,
 * `node->commit`. While a thread is in mid-change, it counts only if it has
 * risen, lies within a log that has no half-made change, and either the node
 * may be the leader or a running node shows that entry as committed. */
uint64_t program__commit_that_counts(const struct program_node *node,
                                     uint64_t commit);

/* Reports a mistake in the user's file if `view.new_leader_name` cannot mean
 * leader, because the node has that role in `now` without an election. */
void program__check_leader_name(struct program_node *node,
                                struct node_state now);

/* Guesses `*role` from a name such as "StateLeader". False if it cannot. */
bool program__role_named(const char *text, enum sim_role *role);

/* If the program's line is a query such as ["role","StateLeader"], writes
 * ["leader"], or [] if unknown, to `node->line`, and returns true. */
bool program__answer_role_query(struct program_node *node, const char *line);

/* --- log.c ---------------------------------------------------------------- */

/* Bound on a gap in a node's log that raftsim fills with empty entries. */
#define PROGRAM_MAX_SKIPPED 1000u

/* Fills raftsim's copy of the log from the disk image at a node's start. */
void program__load_log(struct program_node *node,
                       const struct sim_image *image);

/* Compares the terms, kinds and bytes. */
bool program__are_same_entries(const struct sim_entry *a,
                               const struct sim_entry *b);

/* Returns the term and index of an entry. `index` is within the log, or 0. */
struct sim_position program__position_of(const struct program_log *log,
                                         uint64_t index);

/* Adds "snapshot", "truncate" and "append" to the pending `log.change`. Returns
 * whether a change is pending now. */
bool program__read_change(const struct program_output *output);

/* Drops the change's first entries, as far as the log already has them. */
void program__trim_change(struct program_log *log);

/* Returns whether the change has a snapshot that replaces the whole log. */
bool program__installs(const struct program_log *log);

/* Returns the term of the entry before the trimmed pending change, or 0. */
uint64_t program__term_before(const struct program_log *log);

/* Applies the pending change to the log, and clears it. */
void program__take_change(const struct program_output *output);

/* Appends an entry to raftsim's copy of the log, and to the step's write. */
void program__append(struct program_node *node, const struct sim_entry *entry);

/* Returns whether the node may be a voter by the members that it uses. */
bool program__is_voter(const struct program_node *node);

/* Returns the state machine serialized at `index`. `node->answers` owns it. */
const uint8_t *program__image_at(struct program_node *node, uint64_t index,
                                 size_t *size);

/* Writes a snapshot of the node's own entries, once the simulator has seen them
 * and knows that they are applied. */
void program__write_snapshot(struct program_node *node);

/* Takes the snapshot of a program that hides its log. If its entries are not
 * known yet, it waits for this output's second call, which sets `is_final`. */
void program__take_snapshot_without_log(const struct program_output *output,
                                        bool is_final);

/* Returns the state that the node recovered at its start, and drops the disk
 * write that reading its first output has produced. */
struct sim_image program__recovered(struct program_node *node);

void program__free_log(struct program_node *node);

/* --- apply.c -------------------------------------------------------------- */

/* Takes "apply", "applied" and "commit". */
void program__take_applied(const struct program_output *output);

/* Applies the log's entries up to the index, and its snapshot before them. */
void program__apply_up_to(struct program_node *node, uint64_t index);

/* Ends a step: fills `outputs`, and updates the visible commit index. */
void program__end_step(struct program_node *node, struct sim_outputs *outputs);

/* --- reply.c -------------------------------------------------------------- */

/* Sets the value in `response` from the `result` of a successful read. `key` is
 * the hash of the key that was read. */
void program__take_read_value(const struct program_output *output,
                              const struct sim_json_value *result, uint64_t key,
                              struct sim_output *response);

/* Notes a failed read or write, and suspects the user's file if none works. */
void program__take_failure(const struct program_output *output,
                           const struct sim_json_value *result, bool is_read);

/* Suspects `part`, quoting the last failed reads (`of_reads`) or writes. */
void program__suspect_replies(struct program_node *node, enum program_part part,
                              bool of_reads, const char *problem);

/* When a run makes no progress, asks for smoke runs of the failing reads
 * (`of_reads`) or writes. Returns the patterns in the user's file that the last
 * failed reply did not fit, or "". */
const char *program__review_replies(struct sim_node *base, bool of_reads);

/* Returns a JSON string shortened to one line, which `node->answers` owns. It
 * is empty for NULL and for any other value. */
const char *program__one_line(const struct program_output *output,
                              const struct sim_json_value *value);

/* --- service.c ------------------------------------------------------------ */

/* Returns whether the input is a call: a client's write or read that the
 * program's own key-value service answers. */
bool program__is_call(const struct sim_input *input);

/* Adds the response to the call with the id `tag` to the step's outputs. */
struct sim_output *program__add_response(struct program_node *node,
                                         uint64_t tag, enum sim_outcome outcome,
                                         bool is_read);

/* Returns "write", "append" or "delete" for a proposal that is a call. */
const char *program__name_of_write(const struct sim_input *input);

/* Adds a call's members to `node->line`, and fills in its new `request`. */
void program__put_call(struct program_node *node, const struct sim_input *input,
                       struct program_request *request);

/* Reports a write in the input as accepted, and takes "results" of calls. */
void program__take_results(const struct program_output *output);

/* --- backlog.c ------------------------------------------------------------ */

/* Refuses a call itself, and returns true, if the node is overloaded and has
 * not finished the client's previous call. */
bool program__shed_call(struct program_node *node,
                        const struct sim_input *input);

/* Returns whether to drop the input, a retry for a leader with a backlog. */
bool program__skips_repeat(struct program_node *node,
                           const struct sim_input *input);

/* Counts a command that the leader has accepted, to recognise its retries. */
void program__note_command(struct program_node *node,
                           const struct sim_input *input);

#endif
