/* Starts a program outside any run, to learn what it declares and whether it
 * starts at all. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/configuration.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/internal.h"

static struct sim_node_options default_options(uint32_t id, uint32_t n_nodes)
{
    return (struct sim_node_options){.id = id,
                                     .n_nodes = n_nodes,
                                     .election_timeout_min_us = 150000,
                                     .election_timeout_max_us = 300000,
                                     .heartbeat_interval_us = 50000,
                                     .max_entries_per_message = 64};
}

/* Creates simulated `*kernels`, and starts and returns the node's. */
static struct sim_kernel *lone_kernel(const struct sim_node_options *options,
                                      struct sim_kernels **kernels)
{
    *kernels = sim_kernels_new(options->n_nodes, NULL);
    struct sim_kernel *kernel = sim_kernel_of(*kernels, options->id);
    sim_kernel_start(kernel, 0);
    return kernel;
}

bool program__ask_declaration(struct program *program)
{
    struct program_node node = {
        .program = program,
        .options = default_options(1, 3),
        .speed = PROGRAM_SPEED,
        .child = {.timeout_s = PROGRAM_STEP_TIMEOUT_S,
                  .quiet = true,
                  .refusal = &program->refusal,
                  .captured_stderr = &program->load_stderr,
                  .is_first = true}};
    char *output;
    struct sim_kernels *kernels;
    node.kernel = lone_kernel(&node.options, &kernels);
    program__put_start(&node, NULL);
    bool answers =
        program_child_start(&node.child, (char *const *)program->argv.items) &&
        program__exchange(&node, &output);
    bool good = !answers || program__take_declaration(program, output);
    program->is_silent = node.child.end.is_silent;
    if (good && program->forks) {
        program_child_keep_original(&node.child);
    } else if (good && program->declared.stays_alive) {
        program_child_keep_idle(&node.child);
    }
    program_child_end(&node.child);
    sim_json_writer_clear(&node.line);
    free(node.call_bytes);
    sim_kernels_free(kernels);
    return !program_report_refusal(&program->type) && good;
}

/* This environment variable has the --node of a program known to start. */
#define STARTED_VARIABLE "RAFTSIM_HAS_STARTED"

/* Finds no log, because there are no other nodes outside a run. */
static struct sim_entry *read_log_stub(const struct sim_logs *logs,
                                       struct sim_position last)
{
    (void)logs;
    (void)last;
    return NULL;
}

/* Returns the size nearest to `n_nodes` that the program supports. */
static uint32_t supported_size(const struct program *program, uint32_t n_nodes)
{
    const struct program_limits *limits = &program->limits;
    if (limits->max_nodes > 0 && limits->max_nodes < n_nodes) {
        return (uint32_t)limits->max_nodes;
    }
    return limits->min_nodes > n_nodes ? (uint32_t)limits->min_nodes : n_nodes;
}

/* Returns the cluster size for a run without faults that checks the setup. */
uint32_t program_smoke_nodes(const struct sim_node_type *type, uint32_t wanted)
{
    uint32_t least = supported_size(program__of(type), 3);
    return wanted > least ? wanted : least;
}

/* Starts a node with an empty disk, and ends it. Returns whether it gave a
 * valid output. If not, `problem` has the reason. What it prints is added to
 * `errors`, unless that is NULL. */
static bool try_start(struct program *program, uint32_t id, uint32_t n_nodes,
                      struct sim_text *errors,
                      char problem[PROGRAM_PROBLEM_SIZE])
{
    n_nodes = supported_size(program, n_nodes);
    const struct sim_node_options options =
        default_options(id < n_nodes ? id : n_nodes, n_nodes);
    const struct sim_configuration members = sim_configuration_of(n_nodes);
    const struct sim_image empty = {.first_index = 1};
    struct sim_apply_counts applies = {0};
    struct sim_kernels *kernels = NULL;
    const struct sim_program_start start = {
        .incarnation = 1,
        .kernel = program->traits.makes_calls ? lone_kernel(&options, &kernels)
                                              : NULL,
        .first_members = &members,
        .usual = &options,
        .image = &empty,
        .applies = &applies,
        .logs = {.read = read_log_stub}};
    struct sim_node *base = program->type.create(&options, &empty);
    struct program_node *node = (struct program_node *)base;
    struct sim_image found;
    node->child.captured_stderr = errors;
    program->traits.begin(base, &start, &found);
    if (!node->has_pending_start) {
        program__take_input(node, &(struct sim_input){.kind = SIM_INPUT_START});
    }
    bool answers = !node->has_failed;
    memcpy(problem, node->child.problem, PROGRAM_PROBLEM_SIZE);
    program->is_silent = node->child.end.is_silent;
    program_child_end(&node->child); /* No run may depend on this process. */
    program->type.destroy(base);
    sim_kernels_free(kernels);
    return answers;
}

bool program_check_start(void)
{
    struct program *program = program__latest;
    const char *started = getenv(STARTED_VARIABLE);
    if (started != NULL && strcmp(started, program->node_option) == 0) {
        return true;
    }
    char problem[PROGRAM_PROBLEM_SIZE];
    char other[PROGRAM_PROBLEM_SIZE];
    /* A program that fails only as one node, or at one size, has a defect that
     * a run has to report. */
    bool starts = try_start(program, 1, 3, &program->load_stderr, problem) ||
                  try_start(program, 2, 5, NULL, other);
    if (program_report_refusal(&program->type)) {
        return false;
    }
    if (starts) {
        setenv(STARTED_VARIABLE, program->node_option, 1);
    } else {
        terminal_make_plain(problem, TERMINAL_ONE_LINE);
        program_print_problem(&program->type, problem);
        fputs(program_uses_native_kit(&program->type)
                  ? "The server did not start, so nothing was tested. See "
                    "'raftsim help native'.\n"
                  : "It gave no valid answer to its first input, so nothing "
                    "was tested. See 'raftsim help protocol'.\n",
              stderr);
    }
    program->load_stderr.size = 0;
    return starts;
}
