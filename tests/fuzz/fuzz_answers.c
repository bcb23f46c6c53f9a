/* libFuzzer target for raftsim's line protocol with nodes that run as child
 * processes. The input's lines stand for the declaration and the answers of
 * three nodes, in the order in which they are asked. raftsim may refuse them,
 * but must not crash while it runs, traces and explains the run. No process is
 * started: this file replaces the functions of program/child.h with stubs. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/why/why.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/program/child.h"
#include "tools/command/host/program/internal.h"
#include "tools/command/host/program/lines.h"
#include "tools/command/host/program/program.h"

/* The limit on the simulator's events for each input. */
#define EVENTS 2000u

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

/* The scenario of every run. The seed inputs complete-*.jsonl are the answers
 * of tests/nodes/complete.py in this scenario. */
static const char scenario_text[] =
    "{\"description\": \"x\", \"duration\": \"600ms\", \"workload\": "
    "{\"clients\": 1, \"rate\": \"20/s\", \"start\": \"300ms\"},"
    "\"snapshots\": {\"every\": 2, \"keep\": 0},"
    "\"expect\": {\"keeps_rules\": true, \"keeps_promises\": true},"
    "\"faults\": [{\"at\": \"350ms\", \"crash\": 2, \"for\": \"100ms\"},"
    "{\"at\": \"460ms\", \"restart\": 1}, {\"at\": \"500ms\", \"remove\": 3},"
    "{\"at\": \"550ms\", \"transfer\": 2}]}";

/* The lines of the input that have not been used as answers yet. */
static char *rest;

bool program_child_start(struct program_child *child, char *const *argv)
{
    (void)child;
    (void)argv;
    return true;
}

bool program_child_ask(struct program_child *child, const char *text,
                       size_t size, char **line)
{
    char *end = strchr(rest, '\n');
    (void)text;
    (void)size;
    if (end == NULL) {
        snprintf(child->problem, sizeof child->problem, "the program ended");
        return false;
    }
    *end = '\0';
    *line = rest;
    rest = end + 1;
    return true;
}

bool program_child_fail(struct program_child *child, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(child->problem, sizeof child->problem, format, arguments);
    va_end(arguments);
    return false;
}

bool program_child_give_up(struct program_child *child)
{
    return program_child_fail(child, "silent");
}

void program_child_crashed(struct program_child *child,
                           const struct program_crash *crash)
{
    program_child_fail(child, "%s", crash->error);
}

bool program_child_refuse(struct program_child *child, const char *text)
{
    return program_child_fail(child, "%s", text);
}

bool program_child_hangs(struct program_child *child, const char *done,
                         bool sleeps)
{
    (void)sleeps;
    return program_child_fail(child, "%s", done);
}

bool program_child_reuse_idle(struct program_child *child)
{
    (void)child;
    return false;
}

void program_child_keep_idle(struct program_child *child)
{
    (void)child;
}

void program_child_keep_original(struct program_child *child)
{
    (void)child;
}

bool program_child_fork(struct program_child *child, char *const *argv)
{
    (void)child;
    (void)argv;
    return false;
}

void program_child_end(struct program_child *child)
{
    (void)child;
}

void program_end_idle_processes(void)
{
}

/* Discards a line of the trace. */
static void drop_line(struct sim_trace_sink *self, const char *text,
                      size_t size)
{
    (void)self;
    (void)text;
    (void)size;
}

/* Runs the scenario with tracing, and explains the run if it has ended. */
static void run(const struct sim_scenario *scenario,
                const struct sim_node_type *type)
{
    struct sim_trace_sink sink = {drop_line};
    struct sim_why_story story;
    struct sim_run_options options = {.seed = 1,
                                      .node_type = type,
                                      .checks = true,
                                      .explain = true,
                                      .trace = &sink,
                                      .max_steps = SIM_UNLIMITED};
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    if (sim_simulation_advance(simulation, EVENTS) != SIM_VERDICT_RUNNING &&
        sim_simulation_tell_why(simulation, 24, &story)) {
        sim_why_story_free(&story);
    }
    sim_simulation_free(simulation);
}

/* Frees the latest node type, which raftsim itself would keep until it
 * exits. */
static void free_type(void)
{
    struct program *program = program__latest;
    strvec_free(&program->argv);
    strvec_free(&program->substituted);
    strvec_free(&program->guesses);
    lines_clear(&program->lines);
    for (size_t i = 0; i < program->history.n_suspicions; i++) {
        free(program->history.suspicions[i].problem);
    }
    free(program->history.suspicions);
    free(program->declared.binary);
    free(program->refusal.reason);
    free(program->load_stderr.bytes);
    free(program->node_option);
    free(program);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    static struct sim_scenario *scenario;
    struct sim_scenario_problems problems = {0};
    struct strvec argv = {0};
    if (scenario == NULL) {
        scenario = sim_scenario_parse(scenario_text, sizeof scenario_text - 1,
                                      NULL, &problems);
    }
    char *lines = sim_calloc(size + 1, 1);
    memcpy(lines, bytes, size);
    rest = lines;
    strvec_add(&argv, "sh");
    const struct sim_node_type *type = program_type("sh", argv);
    if (type != NULL) {
        run(scenario, type);
    }
    free_type();
    free(lines);
    return 0;
}
