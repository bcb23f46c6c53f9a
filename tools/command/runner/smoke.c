#include "tools/command/runner/smoke.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/node/traits.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/compose/compose.h"
#include "tools/command/compose/tables.h"
#include "tools/command/process/child.h"
#include "tools/command/program/notes.h"
#include "tools/command/program/program.h"
#include "tools/command/program/suspicion.h"
#include "tools/command/runner/death.h"
#include "tools/command/runner/request.h"

/* The longest command of a usual portable run of the native kit has this size,
 * with two values of 64 bytes. A server may refuse longer ones. */
#define LONGEST_COMMAND_BYTES 168u

/* A limit on the length counts only if it is the same with this many seeds. */
#define LIMIT_SEEDS 3u

enum smoke_result {
    SMOKE_PASSED,
    SMOKE_INCONCLUSIVE, /* The part has neither worked nor failed. */
    SMOKE_REFUSED = EXIT_BAD_INPUT, /* The run has printed a mistake. */
};

struct smoke_run {
    struct child_work base;
    const struct sim_node_type *type;
    struct program_suspicion about;
    uint32_t command_bytes, seed; /* Both 0, unless the run tries a length. */
};

static struct strvec settings_of(const struct smoke_run *run)
{
    static const char *const actions[PROGRAM_PARTS] = {
        [PROGRAM_SNAPSHOTS] = "compact: leader",
        [PROGRAM_TRANSFER] = "transfer: a follower",
        [PROGRAM_ADD] = "add: a stranger",
        [PROGRAM_REMOVE] = "remove: a follower",
    };
    enum program_part part = run->about.part;
    struct strvec set = {0};
    strvec_add(&set, "nodes=%u", (unsigned)run->about.n_nodes);
    if (run->about.needs_admin_request) {
        strvec_add(&set, "duration=20s");
        strvec_add(&set, "faults=[%s]",
                   part == PROGRAM_ADD ? "{at: 1s, remove: a follower}" : "");
        strvec_add(&set, "nemeses=[{every: 1s, %s}]", actions[part]);
    }
    if (part == PROGRAM_MISSING) {
        strvec_add(&set, "workload.keys=1000");
    }
    if (run->command_bytes > 0) {
        /* Reads through the log and tests of progress have short commands. */
        strvec_add(&set, "workload.value_bytes=%u", run->command_bytes);
        strvec_add(&set, "workload.operations.read=%d", part == PROGRAM_READS);
        strvec_add(&set, "expect.progress_within=never");
        /* A mistake in another request must not pass for a limit. */
        strvec_add(&set, "workload.appends=0%%");
        strvec_add(&set, "workload.deletes=0%%");
    }
    return set;
}

static void print_mistake(const struct sim_node_type *type, const char *problem)
{
    if (!smoke_print_unstated_limit(type)) {
        program_print_problem(type, problem);
    }
}

/* Advances until the part works, a suspicion arises, or the run ends. */
static enum smoke_result simulate(const struct smoke_run *run,
                                  struct sim_simulation *simulation)
{
    struct program_suspicion found;
    bool is_running = true;
    while (!program_has_passed_smoke_run(run->type)) {
        if (program_is_refused(run->type)) {
            return SMOKE_REFUSED;
        }
        if (program_take_suspicion(run->type, &found) &&
            run->command_bytes <= LONGEST_COMMAND_BYTES) {
            print_mistake(run->type, found.problem);
            return SMOKE_REFUSED;
        }
        if (!is_running) {
            /* A step that does not end says nothing against the file. */
            return sim_simulation_result(simulation)->is_silent
                       ? SMOKE_PASSED
                       : SMOKE_INCONCLUSIVE;
        }
        is_running =
            sim_simulation_advance(simulation, 1) == SIM_VERDICT_RUNNING;
    }
    return SMOKE_PASSED;
}

static int run_in_child(struct child_work *self)
{
    const struct smoke_run *run = (const struct smoke_run *)self;
    death_unwatch();
    program_begin_smoke_run(run->type, run->about.part, run->command_bytes);
    const struct run_request request = {
        .type = run->type, .set = settings_of(run), .portable = true};
    const uint64_t seed = run->seed;
    size_t size;
    char *path = shipped_find("test/trial");
    char *text = run_request_read(&request, path, &size);
    const struct sim_scenario *scenario =
        text != NULL ? input_parse(path, text, size, seed > 0 ? &seed : NULL)
                     : NULL;
    if (scenario == NULL) {
        return SMOKE_REFUSED;
    }
    /* A violation would end the run early, but only the checks see a stall. */
    const struct sim_options options = {.seed = scenario->seed,
                                        .node_type = run->type,
                                        .checks = run->about.part ==
                                                  PROGRAM_LATE_REPLIES,
                                        .max_steps = SIM_UNLIMITED};
    struct sim_simulation *simulation = sim_simulation_new(scenario, &options);
    enum smoke_result result = simulate(run, simulation);
    sim_simulation_free(simulation);
    program_end_idle_processes();
    return program_report_refusal(run->type) ? SMOKE_REFUSED : (int)result;
}

/* Makes the run in a fork, because it must not disturb the run that waits for
 * it. */
static enum smoke_result make_run(struct smoke_run run)
{
    struct child child;
    const struct child_options options = {
        .work = &run.base,
        .in = CHILD_NOWHERE,
        .out = CHILD_NOWHERE,
        .err = run.command_bytes > 0 ? CHILD_NOWHERE : CHILD_SHARED,
        .own_group = true};
    run.base.run = run_in_child;
    child_start(&child, &options);
    while (!child_wait(&child, CHILD_TURN_US)) {
    }
    child_finish(&child, CHILD_STOPPED);
    return child.end.kind == CHILD_EXITED && child.end.code <= SMOKE_REFUSED
               ? (enum smoke_result)child.end.code
               : SMOKE_INCONCLUSIVE;
}

void smoke_check_suspicions(const struct sim_node_type *type)
{
    struct program_suspicion suspicion;
    while (!program_is_refused(type) &&
           program_take_suspicion(type, &suspicion)) {
        enum smoke_result result =
            make_run((struct smoke_run){.type = type, .about = suspicion});
        /* Commands, writes and reads have to work. Any other part is wrong only
         * if the smoke run finds it so. */
        bool is_unproved = result == SMOKE_INCONCLUSIVE &&
                           suspicion.problem != NULL &&
                           suspicion.part < PROGRAM_LEADER;
        if (is_unproved) {
            print_mistake(type, suspicion.problem);
        }
        if (is_unproved || result == SMOKE_REFUSED) {
            program_set_refused(type);
        }
    }
}

/* --- a limit on the length of commands that the file does not state ------- */

static enum smoke_result try_length(const struct sim_node_type *type,
                                    enum program_part part, uint32_t bytes,
                                    uint32_t seed)
{
    if (!program_uses_native_kit(type) ||
        program_limits(type).max_command_bytes > 0) {
        return SMOKE_PASSED; /* Only that kit has limits that are not stated. */
    }
    return make_run((struct smoke_run){
        .type = type,
        .about = {.part = part, .n_nodes = program_smoke_nodes(type, 0)},
        .command_bytes = bytes,
        .seed = seed});
}

/* Returns whether a command of this size is committed, or read back if the
 * server has reads. */
static bool accepts(const struct sim_node_type *type, uint32_t bytes,
                    uint32_t seed)
{
    enum program_part part =
        sim_traits_of(type).serves_reads ? PROGRAM_READS : PROGRAM_PROPOSALS;
    return try_length(type, part, bytes, seed) == SMOKE_PASSED;
}

/* Returns the most bytes that work. Returns 0 if all sizes work, if none does,
 * or if it is a matter of chance, which is a defect. */
static uint32_t find_limit(const struct sim_node_type *type)
{
    uint32_t works = PROGRAM_MIN_COMMAND_BYTES;
    uint32_t fails = LONGEST_COMMAND_BYTES;
    if (accepts(type, fails, 1) || !accepts(type, works, 1)) {
        return 0;
    }
    while (works + 1 < fails) {
        uint32_t middle = (works + fails) / 2;
        *(accepts(type, middle, 1) ? &works : &fails) = middle;
    }
    for (uint32_t seed = 2; seed <= LIMIT_SEEDS; seed++) {
        if (!accepts(type, works, seed) || accepts(type, fails, seed)) {
            return 0;
        }
    }
    return works;
}

/* The native kit writes "cmd" and "x" around the digits of a command. */
static unsigned text_length(uint32_t bytes)
{
    return 2 * bytes + (unsigned)strlen("cmdx");
}

bool smoke_print_unstated_limit(const struct sim_node_type *type)
{
    uint32_t bytes = find_limit(type);
    if (bytes > 0) {
        char *problem = sim_format(
            "without any fault, a command of %u characters works, but one of "
            "%u does not. If that is the server's limit, add "
            "\"max_command_length\": %u. If it should take all of raftsim's "
            "commands, give %u to see how it fails.",
            text_length(bytes), text_length(bytes + 1), text_length(bytes),
            text_length(LONGEST_COMMAND_BYTES));
        program_print_problem(type, problem);
        free(problem);
    }
    return bytes > 0;
}

bool smoke_cuts_commands(const struct sim_node_type *type, uint32_t bytes)
{
    static const struct sim_node_type *last_type;
    static uint32_t last_bytes;
    static bool cuts;
    if (type != last_type || bytes != last_bytes) {
        cuts = try_length(type, PROGRAM_PROPOSALS, bytes, 1) == SMOKE_REFUSED;
        last_type = type;
        last_bytes = bytes;
    }
    return cuts;
}

uint64_t smoke_compose_support(const struct sim_node_type *type)
{
    uint64_t support = compose_support(type);
    if ((support & COMPOSE_HUGE) == 0 ||
        !smoke_cuts_commands(type, COMPOSE_HUGE_BYTES)) {
        return support;
    }
    static const struct sim_node_type *last_type;
    static bool cuts_large;
    if (type != last_type) {
        last_type = type;
        cuts_large = try_length(type, PROGRAM_PROPOSALS, COMPOSE_LARGE_BYTES,
                                1) == SMOKE_REFUSED;
    }
    return support & ~(COMPOSE_HUGE | (cuts_large ? COMPOSE_LARGE : 0));
}
