#include "tools/command/program/program.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/command/cli/options.h"
#include "tools/command/program/internal.h"
#include "tools/command/program/launch.h"

#define MAX_SPEED (UINT64_C(1) << 30)

/* create() has no parameter that could lead to its type. */
static struct program *latest;
static bool shows_errors, reports_hangs;
static unsigned timeout_s = PROGRAM_STEP_TIMEOUT_S;
static uint64_t step_limit_s = PROGRAM_STEP_TIMEOUT_S;

/* --- a question ----------------------------------------------------------- */

static bool start_child(struct program_node *node)
{
    const struct program *program = node->program;
    if (program->is_silent) {
        return program_child_give_up(&node->child);
    }
    return (program->stays_alive && program_child_reuse_idle(&node->child)) ||
           program_child_start(&node->child,
                               (char *const *)program->argv.items);
}

/* Sends `node->line`, and takes the output. */
static void ask(struct program_node *node, const struct sim_input *input)
{
    char *output;
    node->child.quiet = !shows_errors;
    program__note_smoke_pass(node);
    bool answers = (input->kind != SIM_INPUT_START || start_child(node)) &&
                   program__converse(node, &output);
    if (answers && node->is_traced) {
        struct program_tracer *tracer = node->program->tracer;
        tracer->take(tracer, node->options.id, output);
    }
    node->has_failed = !answers || !program__take_output(node, input, output);
}

/* --- its life ------------------------------------------------------------- */

static struct sim_node *create(const struct sim_node_options *options,
                               const struct sim_image *image)
{
    struct program_node *node = sim_calloc(1, sizeof *node);
    (void)image; /* begin() gets it, too. */
    node->base.type = &latest->type;
    node->program = latest;
    node->options = *options;
    node->child.node = options->id;
    node->child.memory_mib = SIM_KERNEL_MEMORY_MIB;
    node->child.prints_stack = latest->prints_stack;
    node->child.refuses_hangs = latest->prints_stack && !reports_hangs;
    node->child.timeout_s = timeout_s;
    node->speed = PROGRAM_SPEED;
    return &node->base;
}

/* Returns the speed of all clocks of a run, at which the program's own election
 * timeout is on average that of the scenario. */
static uint64_t speed_of(const struct program *program,
                         const struct sim_node_options *usual)
{
    uint64_t speed =
        program->limits.timeouts_us * PROGRAM_SPEED /
        (usual->election_timeout_min_us + usual->election_timeout_max_us);
    if (speed == 0) {
        return program->limits.timeouts_us == 0 ? PROGRAM_SPEED : 1;
    }
    return speed < MAX_SPEED ? speed : MAX_SPEED;
}

/* Starts a program that has data of its own, because the simulator has to know
 * what it recovers before the first step. */
static bool begin(struct sim_node *base, const struct sim_program_start *start,
                  struct sim_image *found)
{
    struct program_node *node = (struct program_node *)base;
    bool is_lent = node->program->traits.storage == SIM_STORAGE_LENT;
    node->first_members = *start->first_members;
    node->logs = start->logs;
    node->long_commands = start->long_commands;
    node->kernel = start->kernel;
    node->applies = start->applies;
    node->served = start->served;
    node->exempt = start->exempt;
    node->longest_wait_us = start->longest_wait_us;
    node->threads = start->threads;
    node->speed = speed_of(node->program, start->usual);
    /* Variables have only what the Raft has recovered, and no earlier vote. */
    if (!node->program->shows_variables) {
        node->hard_state = start->image->hard_state;
    }
    sim_answers_init(&node->answers,
                     is_lent ? start->image
                             : &(struct sim_image){.first_index = 1},
                     is_lent);
    program__put_start(node, start);
    if (is_lent) {
        program__load_log(node, start->image);
        return false;
    }
    sim_answers_begin(&node->answers);
    ask(node, &(struct sim_input){.kind = SIM_INPUT_START});
    node->has_started = true;
    if (!node->has_failed) {
        *found = program__recovered(node);
    }
    return !node->has_failed;
}

static void destroy(struct sim_node *base)
{
    struct program_node *node = (struct program_node *)base;
    program__end_debug(node);
    if (node->program->stays_alive && (!node->has_failed || node->survives)) {
        program_child_keep_idle(&node->child);
    }
    program_child_end(&node->child);
    program__free_log(node);
    sim_answers_free(&node->answers);
    sim_json_writer_clear(&node->line);
    free(node->requests);
    free(node->changes);
    free(node->call_bytes);
    free(node);
}

/* --- a step --------------------------------------------------------------- */

/* The only member of a cluster leads by its own vote: once that is durable. */
static bool waits_for_vote(const struct program_node *node)
{
    return node->role == SIM_LEADER && node->answers.waits &&
           !sim_answers_has_voted(&node->answers);
}

/* Returns whether a commit waits for the leader's disk before it is shown. Its
 * members must not change until then, or the commit would be checked against
 * the new ones. */
static bool owes_commit(const struct program_node *node)
{
    return node->answers.waits && node->role == SIM_LEADER &&
           (node->answers.told < node->log.applied ||
            node->shown_commit < node->commit);
}

void program__take_input(struct program_node *node,
                         const struct sim_input *input)
{
    uint64_t tag;
    sim_answers_begin(&node->answers);
    node->n_changes = node->view.unshown.count = 0;
    node->sync = 0;
    node->claim = (struct sim_claim){0};
    if (input->kind == SIM_INPUT_WRITTEN && node->answers.waits) {
        sim_answers_written(&node->answers, input->written.write_id);
    } else if (((waits_for_vote(node) && !program__is_call(input)) ||
                (input->kind == SIM_INPUT_CHANGE && owes_commit(node))) &&
               sim_input_asks(input, &tag)) {
        sim_answers_reject(&node->answers, tag, SIM_LATER, SIM_NONE);
    } else if (input->kind == SIM_INPUT_CHANGE && input->change.joint &&
               (node->base.type->features & SIM_FEATURE_JOINT) == 0) {
        sim_answers_reject(&node->answers, input->change.tag, SIM_NEVER_SO,
                           SIM_NONE);
    } else if (program__is_call(input)) {
        if (!program__sheds_call(node, input)) {
            program__put_input(node, input);
            ask(node, input);
        }
    } else if (program__skips_repeat(node, input)) {
        sim_answers_accept(&node->answers, input->proposal.tag,
                           (struct sim_position){node->hard_state.term, 0});
    } else {
        if (input->kind == SIM_INPUT_CHANGE) {
            program__suspect_change(node);
        }
        program__put_input(node, input);
        ask(node, input);
        program__note_command(node, input);
    }
}

static enum sim_node_status step(struct sim_node *base,
                                 const struct sim_input *input,
                                 struct sim_outputs *outputs)
{
    struct program_node *node = (struct program_node *)base;
    if (!node->has_started && !node->has_failed) {
        program__take_input(node, input);
    }
    node->has_started = false;
    if (node->program->breakpoint != NULL) {
        node->program->breakpoint->steps_made++;
    }
    if (node->has_failed) {
        /* A start may refuse in ways that only leave its kit without a state.
         */
        bool gives_up =
            node->kernel != NULL &&
            sim_kernel_damage_read(node->kernel) != NULL &&
            (node->child.end.has_ended ||
             (input->kind == SIM_INPUT_START && !node->child.end.is_silent));
        bool is_excused = node->child.end.has_ended && node->kernel != NULL &&
                          sim_kernel_has_failed(node->kernel);
        if ((is_excused || gives_up) && shows_errors) {
            fprintf(stderr,
                    "raftsim: node %u has ended after %s, which is allowed\n",
                    (unsigned)node->options.id,
                    is_excused ? "an error of its disk"
                               : "it read a corrupted byte");
        }
        return is_excused || gives_up ? SIM_NODE_STOPPED : SIM_NODE_REFUSED;
    }
    program__end_step(node, outputs);
    return SIM_NODE_OK;
}

static void inspect(const struct sim_node *base, struct sim_view *view)
{
    const struct program_node *node = (const struct program_node *)base;
    view->role = waits_for_vote(node) ? SIM_CANDIDATE : node->role;
    if (node->has_started) {
        view->role = SIM_FOLLOWER;
    }
    view->commit_index = node->shown_commit;
}

static struct sim_data_changes changes(const struct sim_node *base)
{
    const struct program_node *node = (const struct program_node *)base;
    return (struct sim_data_changes){node->changes, node->n_changes,
                                     node->sync};
}

static struct sim_unshown_votes unshown_votes(const struct sim_node *base)
{
    return ((const struct program_node *)base)->view.unshown;
}

static struct sim_claim claim(const struct sim_node *base)
{
    return ((const struct program_node *)base)->claim;
}

static const char *reason(const struct sim_node *base)
{
    return ((const struct program_node *)base)->child.problem;
}

static struct sim_program_end end(const struct sim_node *base)
{
    return ((const struct program_node *)base)->child.end;
}

void program_show_errors(bool shows)
{
    shows_errors = shows;
}

void program_report_hangs(void)
{
    reports_hangs = true;
}

void program_limit_step_timeout(uint64_t seconds)
{
    timeout_s = (unsigned)sim_min(seconds, step_limit_s);
}

void program_set_tracer(struct program_tracer *tracer)
{
    latest->tracer = latest->watches || latest->watches_ends ? tracer : NULL;
}

struct lines program_take_lines(const struct sim_node_type *type)
{
    struct lines lines = {0};
    if (program_is_type(type)) {
        lines = latest->lines;
        latest->lines = (struct lines){0};
    }
    return lines;
}

void program_set_breakpoint(struct program_breakpoint *breakpoint)
{
    latest->breakpoint = breakpoint;
}

void program_begin_smoke_run(const struct sim_node_type *type,
                             enum program_part part, uint32_t command_bytes)
{
    latest = program__of(type);
    latest->tracer = NULL;
    latest->breakpoint = NULL;
    latest->history = (struct program_history){0};
    latest->smoke = (struct program_smoke_run){
        .is_on = true, .part = part, .tries_length = command_bytes > 0};
    if (command_bytes > 0) {
        latest->limits.max_command_bytes = command_bytes;
    }
    shows_errors = reports_hangs = false;
    program_limit_step_timeout(UINT32_MAX);
}

/* --- the type ------------------------------------------------------------- */

static const struct sim_node_type functions = {
    .abi = SIM_NODE_ABI,
    .size = sizeof(struct sim_node_type),
    .shows = SIM_SHOWS_ROLE,
    .create = create,
    .step = step,
    .inspect = inspect,
    .destroy = destroy,
    .classify = program__classify,
    .configuration = program__read_members,
    .snapshot_configuration = program__read_members,
    .describe = program__describe,
    .reason = reason,
};

bool program_is_type(const struct sim_node_type *type)
{
    return type->create == create;
}

struct program *program__of(const struct sim_node_type *type)
{
    static struct program none;
    return type != NULL && program_is_type(type) ? (struct program *)type
                                                 : &none;
}

bool program_uses_native_kit(const struct sim_node_type *type)
{
    return program_is_type(type) &&
           launch_kind_of(program__of(type)->node_option) == LAUNCH_NATIVE;
}

bool program_stays_alive(const struct sim_node_type *type)
{
    return program_is_type(type) && ((const struct program *)type)->stays_alive;
}

bool program_watches(const struct sim_node_type *type)
{
    return program_is_type(type) && ((const struct program *)type)->watches;
}

bool program_watches_ends(const struct sim_node_type *type)
{
    return program_is_type(type) &&
           ((const struct program *)type)->watches_ends;
}

struct program_limits program_limits(const struct sim_node_type *type)
{
    return program_is_type(type) ? ((const struct program *)type)->limits
                                 : (struct program_limits){0};
}

const struct strvec *program_substituted(const struct sim_node_type *type)
{
    static const struct strvec none = {0};
    return program_is_type(type) ? &((const struct program *)type)->substituted
                                 : &none;
}

const char *program_binary(const struct sim_node_type *type)
{
    return type != NULL && program_is_type(type)
               ? ((const struct program *)type)->binary
               : NULL;
}

/* Names the type after its words without folders, such as the end of
 * "python3-my-raft.py". */
static void name_it(struct program *program)
{
    struct sim_text name = {0};
    for (const char **word = program->argv.items; *word != NULL; word++) {
        const char *slash = strrchr(*word, '/');
        sim_text_put(&name, word == program->argv.items ? "" : "-");
        sim_text_put(&name, slash == NULL ? *word : slash + 1);
    }
    assert(name.bytes != NULL);
    static const char good[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.";
    for (char *at = name.bytes; *at != '\0'; at++) {
        if (strchr(good, *at) == NULL) {
            *at = '-';
        }
    }
    const char *last = name.bytes;
    while (strlen(last) > SIM_NODE_NAME_MAX || *last == '-') {
        last++;
    }
    snprintf(program->name, sizeof program->name, "%s",
             *last == '\0' ? "program" : last);
    free(name.bytes);
}

static bool read_step_limit(void)
{
    const char *text = getenv("RAFTSIM_STEP_SECONDS");
    if (text == NULL ||
        (options_number(text, &step_limit_s) && step_limit_s > 0)) {
        program_limit_step_timeout(UINT32_MAX);
        return true;
    }
    fputs("raftsim: RAFTSIM_STEP_SECONDS must be a number above 0\n", stderr);
    return false;
}

const struct sim_node_type *program_type(const char *word, struct strvec argv)
{
    struct program *program = sim_calloc(1, sizeof *program);
    *program = (struct program){.type = functions,
                                .traits = {.takes_initial = true,
                                           .begin = begin,
                                           .changes = changes,
                                           .unshown_votes = unshown_votes,
                                           .claim = claim,
                                           .end = end},
                                .node_option = sim_strdup(word),
                                .argv = argv,

                                .before = latest};
    latest = program;
    program->type.name = program->name;
    program->type.program = &program->traits;
    program->traits.review_replies = program__review_replies;
    name_it(program);
    program_end_idle_processes();
    bool good = read_step_limit() && program__ask_declaration(program);

    if (!program->is_silent) {
        program->errors.size = 0;
    }
    return good ? &program->type : NULL;
}

void program_forget(void)
{
    struct program *program = latest;
    latest = program->before;
    strvec_free(&program->argv);
    strvec_free(&program->substituted);
    strvec_free(&program->guesses);
    lines_clear(&program->lines);
    for (size_t i = 0; i < program->history.n_suspicions; i++) {
        free(program->history.suspicions[i].problem);
    }
    free(program->history.suspicions);
    free(program->binary);
    free(program->errors.bytes);
    free(program->node_option);
    free(program);
}

bool program_check_start(void)
{
    return program__check_start(latest);
}
