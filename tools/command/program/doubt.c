/* Decides whether an oddity is a mistake in the user's file.
 *
 * A kit can only guess that: a leader that logs no command may have been given
 * them in the wrong form, or may have good reasons to refuse. So the file gets
 * a trial, which is a run without faults in a process of its own. It is blamed
 * only if it does not work there either. The trial depends on nothing but the
 * file and the size of the cluster, so a replay comes to the same decision. */
#define _POSIX_C_SOURCE 200809L

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "tools/command/cli/command.h"
#include "tools/command/program/internal.h"
#include "tools/command/program/launch.h"

/* The process of a trial has the word for what is in doubt in this variable. */
#define TRIAL_VARIABLE "RAFTSIM_TRIAL"

/* In a trial of lengths, this variable says how many bytes each command has. */
#define BYTES_VARIABLE "RAFTSIM_TRIAL_BYTES"

/* The longest command of a usual portable run of the native kit has this size,
 * with two values of 64 bytes. A server may refuse longer ones. */
#define LONGEST_COMMAND_BYTES 168u

/* A limit on the length counts only if it is the same with so many seeds. */
#define LIMIT_SEEDS 3u

/* A trial ends with this code as soon as the part that is in doubt works. */
#define EXIT_HAS_WORKED 77

/* A server that fails only in a smaller cluster has a defect. */
#define LEAST_TRIAL_NODES 3u

/* A wrong pattern of the leader has shown by the time of so many writes. */
#define PROVING_WRITES 8u

/* The operator asks for a change so often in five seconds. */
#define MAX_CHANGE_REQUESTS 500u

static const char *const part_names[PROGRAM_PARTS] = {
    [PROGRAM_PROPOSALS] = "commands", [PROGRAM_WRITES] = "writes",
    [PROGRAM_APPENDS] = "appends",    [PROGRAM_DELETES] = "deletes",
    [PROGRAM_READS] = "reads",        [PROGRAM_MISSING] = "missing",
    [PROGRAM_LEADER] = "leader",      [PROGRAM_SNAPSHOTS] = "snapshots",
    [PROGRAM_TRANSFER] = "transfer",  [PROGRAM_ADD] = "add",
    [PROGRAM_REMOVE] = "remove",
};

/* Snapshots that a node shows count as working only once a whole trial has had
 * no doubt. */
static bool has_worked_in_run(const struct program_node *node,
                              enum program_part part)
{
    uint32_t done = node->program->traits.hides_role ? node->served->done
                                                     : node->program->done;
    switch (part) {
    case PROGRAM_PROPOSALS:
        return node->applies->inferred + node->applies->listed > 0 ||
               node->served->writes > 0;
    case PROGRAM_WRITES:
        return node->served->writes > 0;
    case PROGRAM_APPENDS:
    case PROGRAM_DELETES:
        return node->n_done[part - PROGRAM_WRITES] > 0;
    case PROGRAM_READS:
        return node->served->values >=
               (program__trial_bytes() > 0
                    ? 1
                    : PROGRAM_PROVING_READS + node->program->n_ambiguous);
    case PROGRAM_MISSING:
        return node->served->empty_reads > 0;
    case PROGRAM_LEADER:
        return node->program->is_on_trial &&
               sim_set_count(&node->served->leaders) == 1 &&
               node->served->writes >= PROVING_WRITES;
    case PROGRAM_SNAPSHOTS:
    case PROGRAM_TRANSFER:
    case PROGRAM_ADD:
    case PROGRAM_REMOVE:
        return (done >> (part - PROGRAM_SNAPSHOTS) & 1u) != 0;
    case PROGRAM_PARTS:
        break;
    }
    return false;
}

bool program__is_trial(void)
{
    return getenv(TRIAL_VARIABLE) != NULL;
}

const char *program__part_name(enum program_part part)
{
    return part_names[part];
}

bool program__is_trial_of(enum program_part part)
{
    const char *name = getenv(TRIAL_VARIABLE);
    return name != NULL && strcmp(name, part_names[part]) == 0;
}

uint64_t program__trial_bytes(void)
{
    const char *bytes = getenv(BYTES_VARIABLE);
    return bytes != NULL ? strtoull(bytes, NULL, 10) : 0;
}

void program__end_trial_if_proved(struct program_node *node)
{
    for (enum program_part part = 0;
         node->program->is_on_trial && node->served != NULL &&
         part < PROGRAM_PARTS;
         part++) {
        if (program__is_trial_of(part) && has_worked_in_run(node, part)) {
            program_child_end(&node->child);
            _exit(EXIT_HAS_WORKED);
        }
    }
}

static uint32_t nodes_of_trial(const struct program *program, uint64_t wanted)
{
    uint64_t most = program->limits.max_nodes;
    uint64_t least =
        most > 0 && most < LEAST_TRIAL_NODES ? most : LEAST_TRIAL_NODES;
    return (uint32_t)(wanted > least ? wanted : least);
}

/* Returns whether the trial has to give an order that its scenario lacks. */
static bool is_order(const struct program *program, enum program_part part)
{
    return part > PROGRAM_SNAPSHOTS ||
           (part == PROGRAM_SNAPSHOTS && program->traits.hides_role);
}

/* Lets the trial give an order again and again. */
static void add_orders(struct strvec *words, enum program_part part)
{
    static const char *const actions[PROGRAM_PARTS] = {
        [PROGRAM_SNAPSHOTS] = "\"compact\": \"leader\"",
        [PROGRAM_TRANSFER] = "\"transfer\": \"a follower\"",
        [PROGRAM_ADD] = "\"add\": \"a stranger\"",
        [PROGRAM_REMOVE] = "\"remove\": \"a follower\"",
    };
    strvec_add(words, "--set=duration=20s");
    strvec_add(words, "--set=faults=[%s]",
               part == PROGRAM_ADD
                   ? "{\"at\": \"1s\", \"remove\": \"a follower\"}"
                   : "");
    strvec_add(words, "--set=nemeses=[{\"every\": \"1s\", %s}]", actions[part]);
}

/* Returns the exit code of the trial, which prints only the mistake that it
 * finds. A trial of lengths has `bytes` above 0, and prints nothing. */
static int run_trial(const struct program *program, enum program_part part,
                     uint32_t n_nodes, uint32_t bytes, uint32_t seed)
{
    struct strvec words = {0};
    struct child trial;
    strvec_add(&words, "/proc/self/exe");
    strvec_add(&words, "run");
    strvec_add(&words, "test/trial");
    strvec_add(&words, "--portable");
    strvec_add(&words, "--no-checks");
    strvec_add(&words, "--quiet");
    strvec_add(&words, "--set=nodes=%u", (unsigned)n_nodes);
    strvec_add(&words, "--node=%s", program->word);
    if (is_order(program, part)) {
        add_orders(&words, part);
    }
    if (part == PROGRAM_MISSING) {
        strvec_add(&words, "--set=workload.keys=1000");
    }
    if (bytes > 0) {
        /* Reads through the log and tests of progress have short commands. */
        strvec_add(&words, "--seed=%u", (unsigned)seed);
        strvec_add(&words, "--set=workload.value_bytes=%u", (unsigned)bytes);
        strvec_add(&words, "--set=workload.operations.read=%d",
                   part == PROGRAM_READS);
        strvec_add(&words, "--set=expect.progress_within=never");
        setenv(BYTES_VARIABLE, sim_phrase("%u", (unsigned)bytes).text, 1);
    }
    setenv(TRIAL_VARIABLE, part_names[part], 1);
    bool starts = child_start(
        &trial,
        &(struct child_options){.argv = (char *const *)words.items,
                                .in = CHILD_NOWHERE,
                                .out = CHILD_NOWHERE,
                                .err = bytes > 0 ? CHILD_NOWHERE : CHILD_SHARED,
                                .own_group = true});
    unsetenv(TRIAL_VARIABLE);
    unsetenv(BYTES_VARIABLE);
    while (starts && !child_wait(&trial, CHILD_TURN_US)) {
    }
    child_finish(&trial, CHILD_STOPPED);
    strvec_free(&words);
    return trial.end.kind == CHILD_EXITED ? trial.end.code : EXIT_BROKEN;
}

/* --- a limit on the length of commands that the file does not state ------- */

/* Returns whether a command of this size is committed, or read back if the
 * server has reads. */
static bool takes(const struct program *program, uint32_t bytes, uint32_t seed)
{
    enum program_part part =
        program->traits.serves_reads ? PROGRAM_READS : PROGRAM_PROPOSALS;
    uint32_t n_nodes = nodes_of_trial(program, program->limits.min_nodes);
    return run_trial(program, part, n_nodes, bytes, seed) == EXIT_HAS_WORKED;
}

/* Returns the most bytes that work. Returns 0 if all sizes work, if none does,
 * or if it is a matter of chance, which is a defect. */
static uint32_t find_limit(const struct program *program)
{
    uint32_t works = PROGRAM_MIN_COMMAND_BYTES;
    uint32_t fails = LONGEST_COMMAND_BYTES;
    if (takes(program, fails, 1) || !takes(program, works, 1)) {
        return 0;
    }
    while (works + 1 < fails) {
        uint32_t middle = (works + fails) / 2;
        *(takes(program, middle, 1) ? &works : &fails) = middle;
    }
    for (uint32_t seed = 2; seed <= LIMIT_SEEDS; seed++) {
        if (!takes(program, works, seed) || takes(program, fails, seed)) {
            return 0;
        }
    }
    return works;
}

/* The native kit's word has "cmd" and "x" around the digits. */
static unsigned length_of_word(uint32_t bytes)
{
    return 2 * bytes + (unsigned)strlen("cmdx");
}

static bool may_have_unstated_limit(const struct sim_node_type *type)
{
    const struct program *program = (const struct program *)type;
    return program_is_type(type) && program->limits.max_command_bytes == 0 &&
           launch_kind_of(program->word) == LAUNCH_NATIVE;
}

bool program_cuts_commands(const struct sim_node_type *type, uint32_t bytes)
{
    if (!may_have_unstated_limit(type)) {
        return false;
    }
    struct program *program = (struct program *)type;
    if (program->cut_trial_bytes != bytes) {
        uint32_t n_nodes = nodes_of_trial(program, program->limits.min_nodes);
        program->cut_trial_bytes = bytes;
        program->cuts = run_trial(program, PROGRAM_PROPOSALS, n_nodes, bytes,
                                  1) == EXIT_BAD_INPUT;
    }
    return program->cuts;
}

bool program_print_unstated_limit(const struct sim_node_type *type)
{
    const struct program *program = (const struct program *)type;
    if (!may_have_unstated_limit(type)) {
        return false;
    }
    uint32_t bytes = find_limit(program);
    if (bytes > 0) {
        fprintf(
            stderr,
            "raftsim: --node '%s': without any fault, a command of %u "
            "characters works, but one of %u does not. If that is the "
            "server's limit, add \"max_command_length\": %u. If it should "
            "take all of raftsim's commands, give %u to see how it fails.\n",
            program->word, length_of_word(bytes), length_of_word(bytes + 1),
            length_of_word(bytes), length_of_word(LONGEST_COMMAND_BYTES));
    }
    return bytes > 0;
}

/* --- doubts --------------------------------------------------------------- */

void program__doubt(struct program_node *node, enum program_part part,
                    const char *problem)
{
    struct program *program = node->program;
    uint32_t n_nodes = nodes_of_trial(program, is_order(program, part)
                                                   ? program->limits.min_nodes
                                                   : node->options.n_nodes);
    bool is_in_run = node->served != NULL;
    if (sim_set_has(&program->proved_sizes[part], n_nodes) ||
        (is_in_run && has_worked_in_run(node, part)) ||
        program__trial_bytes() > LONGEST_COMMAND_BYTES) {
        return;
    }
    int code = is_in_run && !program->is_on_trial
                   ? run_trial(program, part, n_nodes, 0, 0)
                   : -1;
    if (code == EXIT_HAS_WORKED ||
        (part >= PROGRAM_LEADER && code >= 0 && code != EXIT_BAD_INPUT)) {
        sim_set_add(&program->proved_sizes[part], n_nodes);
        return;
    }
    if (code != EXIT_BAD_INPUT &&
        !(is_in_run && program_print_unstated_limit(&program->type))) {
        program__print_problem(program, problem);
    }
    program_child_abandon(&node->child);
}

void program__review(struct program_node *node, enum program_part part)
{
    struct program *program = node->program;
    uint32_t n_nodes = nodes_of_trial(program, node->options.n_nodes);
    if (program->is_on_trial ||
        sim_set_has(&program->reviewed_sizes[part], n_nodes)) {
        return;
    }
    if (run_trial(program, part, n_nodes, 0, 0) == EXIT_BAD_INPUT) {
        program_child_abandon(&node->child);
    }
    sim_set_add(&program->reviewed_sizes[part], n_nodes);
}

/* A file that shows a change as an ordinary entry would make a correct Raft
 * seem to count the wrong majority. So the trial comes before the first change.
 */
void program__doubt_changes(struct program_node *node)
{
    if (node->program->shows_variables &&
        (!node->program->is_on_trial ||
         ++node->n_changes_asked > MAX_CHANGE_REQUESTS)) {
        program__doubt(node, PROGRAM_REMOVE,
                       "the leader is asked again and again to remove a "
                       "follower, but no entry in its log shows a change of "
                       "the members. Pass the change on to the Raft, and show "
                       "the members of such an entry.");
    }
}

void program__take_doubt(struct program_node *node, struct sim_json *json)
{
    const struct sim_json_value *doubt =
        program__member(json, sim_json_top(json), "doubt");
    if (doubt == NULL) {
        return;
    }
    const struct sim_json_value *about = program__member(json, doubt, "about");
    const struct sim_json_value *text = program__member(json, doubt, "text");
    if (about == NULL || text == NULL || sim_json_string(text) == NULL) {
        sim_json_unfit(json, doubt, "a doubt",
                       "give the strings \"about\" and \"text\"");
        return;
    }
    size_t part = program__choice(json, about, part_names, PROGRAM_PARTS);
    if (json->n_problems == 0) {
        program__doubt(node, (enum program_part)part, sim_json_string(text));
    }
}
