/* Any lines as the answers of three nodes that are programs, in the order in
 * which they are asked. They are refused or judged, and the run can be traced
 * and explained; raftsim itself does not fail. No process is started: the
 * functions of program_child.h are these. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/explain/why.h"
#include "sim/simulation.h"
#include "tools/load/program.h"
#include "tools/load/program_child.h"

#define EVENTS 2000u

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

static const char scenario_text[] =
    "{\"description\": \"x\", \"duration\": \"400ms\", \"workload\": "
    "{\"clients\": 1, \"rate\": \"20/s\", \"start\": \"300ms\"},"
    "\"faults\": [{\"at\": \"350ms\", \"restart\": 2}]}";

/* The lines that are left. */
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

void program_child_end(struct program_child *child)
{
    (void)child;
}

static void drop_line(struct sim_trace_sink *self, const char *text,
                      size_t size)
{
    (void)self;
    (void)text;
    (void)size;
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    static const struct sim_node_type *type;
    static struct sim_scenario *scenario;
    struct sim_scenario_problems problems = {0};
    struct sim_trace_sink sink = {drop_line};
    struct sim_why_story story;
    if (type == NULL) {
        type = program_type("/bin/sh", true);
        scenario = sim_scenario_parse(scenario_text, sizeof scenario_text - 1,
                                      NULL, &problems);
    }
    struct sim_options options = {.seed = 1,
                                  .node_type = type,
                                  .checks = true,
                                  .explain = true,
                                  .trace = &sink,
                                  .max_steps = SIM_UNLIMITED};
    char *lines = sim_calloc(size + 1, 1);
    memcpy(lines, bytes, size);
    rest = lines;
    struct sim_simulation *simulation = sim_simulation_new(scenario, &options);
    if (sim_simulation_advance(simulation, EVENTS) != SIM_VERDICT_RUNNING &&
        sim_simulation_tell_why(simulation, 24, &story)) {
        sim_why_story_free(&story);
    }
    sim_simulation_free(simulation);
    free(lines);
    return 0;
}
