/* Inside program*.c:
 *
 *   program.c          the type, a life, a step
 *   program_declare.c  what a program says of itself
 *   program_input.c    the lines that it gets
 *   program_answer.c   the lines that it prints
 *   program_log.c      of those: its log, its snapshots, what it applies
 *   program_repeats.c  which repetitions of a command it is spared
 *   program_values.c   numbers, words, entries, members, messages
 */
#ifndef TOOLS_PROGRAM_INTERNAL_H
#define TOOLS_PROGRAM_INTERNAL_H

#include "sim/answers.h"
#include "sim/base/json.h"
#include "sim/base/json_write.h"
#include "sim/node/program.h"
#include "tools/load/program.h"
#include "tools/load/program_child.h"

/* A program's clock runs `speed` / PROGRAM_SPEED times as fast as its node's.
 */
#define PROGRAM_SPEED UINT64_C(1024)

/* Members as the payload of an entry, and the first part of a snapshot's meta.
 */
#define PROGRAM_MEMBERS_SIZE SIM_MAX_NODES

struct program {
    struct sim_node_type type;
    struct sim_program traits;
    char name[SIM_NODE_NAME_MAX + 1];
    char *word; /* of --node */
    struct arguments words;
    bool declares; /* if not, it gets the inputs of the first protocol only */
    bool stays_alive;
    uint32_t out_of_reach; /* the features that its kit does not offer */
    bool is_silent; /* it did not answer when it was asked what it declares */
    struct sim_text errors; /* what it printed while it was loaded */
    struct program_limits limits;
    struct arguments substituted;
    struct program *before;
};

/* A request by its "id" - 1. */
struct program_request {
    uint64_t tag;
    enum sim_input_kind kind;
    bool is_open; /* a read or a command that "ready" or "refused" may name */
};

/* What the program has shown of its log and its state machine. */
struct program_log {
    struct sim_entry *entries; /* from index 1 on, also behind its snapshot */
    size_t n_entries, capacity;
    struct sim_position snapshot;
    bool is_installed; /* that was not taken of its own state machine */
    bool is_unwritten; /* it waits for its entries to be written and applied, */
    uint64_t keep_from; /* with this */
    char *data;         /* and this, which may be NULL */
    uint64_t applied;
    uint64_t restore;   /* that waits for its snapshot; 0: none */
    uint64_t restored;  /* the last that did not wait any more */
    bool is_disordered; /* it applied or restored this out of order */
    bool is_wrong_restore;
    uint64_t wrong_index;
    struct sim_state_machine *machine; /* for the images of snapshots */
    uint64_t machine_index;
};

/* More than wait at a time. One that loses its place counts as new. */
#define PROGRAM_COMMANDS 256u

struct program_command {
    uint64_t hash;
    uint64_t n_repeats; /* that came while the leader had a backlog */
};

/* The commands that a leader has accepted in its term, and not applied. */
struct program_repeats {
    uint64_t term;
    uint64_t applied;   /* the index up to which entries are accounted for */
    uint64_t n_waiting; /* with each repetition that it got */
    struct program_command commands[PROGRAM_COMMANDS];
};

struct program_node {
    struct sim_node base; /* first */
    const struct program *program;
    struct sim_node_options options;
    struct sim_configuration first_members;
    struct sim_logs logs;
    struct sim_apply_counts *applies; /* of the run */
    uint64_t speed;
    struct sim_answers answers;
    struct program_child child;
    struct sim_json_writer line; /* for the program */
    bool has_failed;             /* see `child.problem` */
    bool has_started; /* its answer to "start" waits for the first step */

    enum sim_role role;
    struct sim_hard_state hard_state; /* as written last */
    struct program_log log;
    uint64_t commit;                /* as it says; */
    uint64_t due_commit, due_write; /* this is shown once that is durable, */
    uint64_t shown_commit;

    struct program_request *requests;
    size_t n_requests, requests_capacity;
    struct program_repeats repeats;

    struct sim_data *changes; /* of this step; their bytes are the answers' */
    size_t n_changes, changes_capacity;
    uint64_t sync; /* of this step; 0: none */
    uint64_t last_sync, last_synced;
    uint64_t settled_by; /* the sync before which it may still show, */
    bool has_led;        /* from the term before, that it leads, */
    uint32_t old_vote;   /* or this vote */
    uint32_t shown_vote;
};

/* An answer that is being read. */
struct program_answer {
    struct program_node *node;
    const struct sim_input *input;
    struct sim_json *json;
    const struct sim_json_value *top;
};

/* --- program_values.c: what is asked for and missing, or is something else, is
 * noted as a problem of `json`. A member that is null is missing. ------------
 */

const struct sim_json_value *
program__member(const struct sim_json *json,
                const struct sim_json_value *object, const char *name);

/* The first item of a member that is a list; NULL if there is none. */
const struct sim_json_value *program__first(struct sim_json *json,
                                            const struct sim_json_value *object,
                                            const char *name);

/* The head of a loop over those items. */
#define PROGRAM_FOR_EACH(item, json, object, name)                             \
    for (const struct sim_json_value *(item) =                                 \
             program__first(json, object, name);                               \
         (item) != NULL; (item) = sim_json_next(json, item))

/* A member that is a whole number from 0 on; 0 if it is not. */
uint64_t program__number(struct sim_json *json,
                         const struct sim_json_value *object, const char *name);

/* The same for one that may be missing: then it is `usual`. */
uint64_t program__number_or(struct sim_json *json,
                            const struct sim_json_value *object,
                            const char *name, uint64_t usual);

/* The same for the number of a node, or 0, also if it is missing. Those above
 * `n_nodes` are left to the simulator. */
uint32_t program__node(struct sim_json *json,
                       const struct sim_json_value *value, uint32_t n_nodes);

bool program__boolean(struct sim_json *json,
                      const struct sim_json_value *object, const char *name);

/* Which of `n` words it is. */
size_t program__word(struct sim_json *json, const struct sim_json_value *value,
                     const char *const *words, size_t n);

void program__refuse_unknown(struct sim_json *json,
                             const struct sim_json_value *object,
                             const struct help_line *keys);

/* An entry without its term; its bytes belong to the node's answers. */
struct sim_entry program__entry(const struct program_answer *answer,
                                const struct sim_json_value *value);

/* What a message is about. */
void program__message(struct sim_json *json, const struct sim_json_value *value,
                      struct sim_message *message);

/* The functions of struct sim_node_type. */
void program__classify(const uint8_t *bytes, size_t size,
                       struct sim_message *message);
void program__classify_nothing(const uint8_t *bytes, size_t size,
                               struct sim_message *message);
void program__describe(const uint8_t *bytes, size_t size, char *text);
size_t program__write_members(const struct sim_configuration *members,
                              uint8_t *bytes);
bool program__read_members(const uint8_t *bytes, size_t size,
                           struct sim_configuration *members);

/* --- program_declare.c ---------------------------------------------------- */

/* Takes over what the first answer declares, if anything. False, after saying
 * so on stderr, if that is refused or is an "error". */
bool program__take_declaration(struct program *program, const char *line);

/* --- program_input.c: each writes `node->line` ---------------------------- */

/* Without `start`, it is the question what the program declares. */
void program__put_start(struct program_node *node,
                        const struct sim_program_start *start);
void program__put_input(struct program_node *node,
                        const struct sim_input *input);

/* --- program_answer.c ----------------------------------------------------- */

/* Adds the program's answer to the input to `node->answers`, and takes over
 * what it shows. False if there is something wrong with it, with the reason in
 * `node->child.problem`. */
bool program__take_answer(struct program_node *node,
                          const struct sim_input *input, const char *line);

/* Prints on stderr what the program printed while it was loaded, and then why
 * it cannot be run. */
void program__tell(const struct program *program, const char *problem);

/* Says on stderr what the answer has as its "error"; false if it has none. */
bool program__tell_error(const struct program *program,
                         const struct sim_json *json);

/* --- program_log.c -------------------------------------------------------- */

/* A life begins with this on a disk that raftsim keeps. */
void program__load_log(struct program_node *node,
                       const struct sim_image *image);

/* "snapshot", "truncate" and "append"; then "apply", "applied" and "commit". */
void program__take_log(const struct program_answer *answer);
void program__take_applied(const struct program_answer *answer);

/* All that the answer to "start" showed, in place of a write. */
struct sim_image program__recovered(struct program_node *node);

/* In place of sim_answers_end(). */
void program__end_step(struct program_node *node, struct sim_outputs *outputs);

void program__free_log(struct program_node *node);

/* --- program_repeats.c ---------------------------------------------------- */

/* Whether the input is a command that counts as accepted without asking. */
bool program__spares_repeat(struct program_node *node,
                            const struct sim_input *input);

/* After the answer to any other input. A program that declares nothing gets
 * every repetition. */
void program__note_command(struct program_node *node,
                           const struct sim_input *input);

#endif
