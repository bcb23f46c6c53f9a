#include "tools/command/workers/runner/smoke.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/engine/node/traits.h"
#include "sim/simulation.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/host/program/suspicion.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/tables.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/runner/death.h"
#include "tools/command/workers/runner/request.h"

/* The longest command of a usual portable run of the native kit has this size,
 * with two values of 64 bytes. A server may refuse longer ones. */
#define LONGEST_COMMAND_BYTES 168u

/* A limit on the length counts only if it is the same with this many seeds. */
#define LIMIT_SEEDS 3u

/* So many events pass between two looks at the client programs. */
#define IDLE_LOOK_EVENTS 64u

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
            return sim_simulation_run_result(simulation)->is_silent
                       ? SMOKE_PASSED
                       : SMOKE_INCONCLUSIVE;
        }
        is_running =
            sim_simulation_advance(simulation, 1) == SIM_VERDICT_RUNNING;
    }
    return SMOKE_PASSED;
}

/* Returns the scenario of smoke runs, or NULL after an error. A `seed` of 0
 * leaves its own. */
static const struct sim_scenario *read_trial(const struct sim_node_type *type,
                                             struct strvec set, uint64_t seed)
{
    const struct run_request request = {
        .type = type, .set = set, .portable = true};
    size_t size;
    char *path = shipped_find("test/trial");
    char *text = run_request_read(&request, path, &size);
    return text != NULL ? input_parse(path, text, size, seed > 0 ? &seed : NULL)
                        : NULL;
}

static int run_in_child(struct child_work *self)
{
    const struct smoke_run *run = (const struct smoke_run *)self;
    death_unwatch();
    program_begin_smoke_run(run->type, run->about.part, run->command_bytes);
    const struct sim_scenario *scenario =
        read_trial(run->type, settings_of(run), run->seed);
    if (scenario == NULL) {
        return SMOKE_REFUSED;
    }
    /* A violation would end the run early, but only the checks see a stall. */
    const struct sim_run_options options = {.seed = scenario->seed,
                                            .node_type = run->type,
                                            .checks = run->about.part ==
                                                      PROGRAM_LATE_REPLIES,
                                            .max_steps = SIM_UNLIMITED};
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    enum smoke_result result = simulate(run, simulation);
    sim_simulation_free(simulation);
    program_end_idle_processes();
    return program_report_refusal(run->type) ? SMOKE_REFUSED : (int)result;
}

/* Makes the run in a fork, because it must not disturb the run that waits for
 * it. */
static enum smoke_result run_in_fork(struct child_work *work,
                                     enum child_stream errors)
{
    struct child child;
    const struct child_options options = {.work = work,
                                          .in = CHILD_NOWHERE,
                                          .out = CHILD_NOWHERE,
                                          .err = errors,
                                          .own_group = true};
    child_start(&child, &options);
    while (!child_wait(&child, CHILD_TURN_US)) {
    }
    child_finish(&child, CHILD_STOPPED);
    /* The nodes have their own processes, so a crash here is raftsim's. */
    assert(!child_has_crashed(&child.end));
    return child.end.kind == CHILD_EXITED && child.end.code <= SMOKE_REFUSED
               ? (enum smoke_result)child.end.code
               : SMOKE_INCONCLUSIVE;
}

static enum smoke_result make_run(struct smoke_run run)
{
    run.base.run = run_in_child;
    return run_in_fork(&run.base,
                       run.command_bytes > 0 ? CHILD_NOWHERE : CHILD_SHARED);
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

/* --- client programs for which nothing works ------------------------------ */

struct clients_run {
    struct child_work base;
    const struct sim_node_type *type;
    struct strvec set;
    struct idle_clients {
        char why[1024];   /* Empty unless a program is idle. */
        char lines[8192]; /* What the programs have printed last. */
    } *found;             /* It is shared with the fork. */
};

static void add_last_lines(struct sim_text *text,
                           const struct sim_node_type *type)
{
    for (uint32_t program = 1; program <= PROGRAM_MAX_CLIENTS; program++) {
        const struct program_line *lines[PROGRAM_LAST_LINES];
        size_t count = program_notes_last_lines(
            program_notes(type), PROGRAM_CLIENT_SOURCE(program), NULL, lines,
            PROGRAM_LAST_LINES);
        if (count > 0) {
            sim_text_add(text, "Client program %u printed last:\n", program);
        }
        for (size_t i = 0; i < count; i++) {
            sim_text_add(text, "  %s\n", lines[i]->text);
        }
    }
}

/* A failure or a refusal is left to the runs that follow, which report it. */
static int try_clients(struct child_work *self)
{
    const struct clients_run *run = (const struct clients_run *)self;
    death_unwatch();
    const struct sim_scenario *scenario = read_trial(run->type, run->set, 0);
    if (scenario == NULL) {
        return SMOKE_INCONCLUSIVE;
    }
    const struct sim_run_options options = {.seed = scenario->seed,
                                            .node_type = run->type,
                                            .checks = true,
                                            .max_steps = SIM_UNLIMITED};
    program_begin_notes(run->type, true);
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    enum sim_verdict verdict = SIM_VERDICT_RUNNING;
    while (verdict == SIM_VERDICT_RUNNING &&
           sim_simulation_idle_program(simulation) != NULL) {
        verdict = sim_simulation_advance(simulation, IDLE_LOOK_EVENTS);
    }

    const char *why = sim_simulation_idle_program(simulation);
    if (why != NULL && verdict == SIM_VERDICT_AS_EXPECTED &&
        !program_is_refused(run->type)) {
        struct idle_clients *found = run->found;
        struct sim_text text = sim_text_in(found->why, sizeof found->why);
        sim_text_put(&text, why);
        text = sim_text_in(found->lines, sizeof found->lines);
        add_last_lines(&text, run->type);
    }
    sim_simulation_free(simulation);
    program_end_idle_processes();
    return SMOKE_PASSED;
}

char *smoke_why_clients_idle(const struct sim_node_type *type,
                             const struct strvec *set)
{
    if (!sim_traits_of(type).has_testers) {
        return NULL;
    }
    struct clients_run run = {.base = {try_clients},
                              .type = type,
                              .found = child_share(sizeof *run.found)};
    strvec_add(&run.set, "faults=[]");
    strvec_add(&run.set, "nodes=%u", (unsigned)program_smoke_nodes(type, 0));
    for (size_t i = 0; i < set->count; i++) {
        if (strncmp(set->items[i], "duration=", strlen("duration=")) == 0 ||
            strncmp(set->items[i], "nodes=", strlen("nodes=")) == 0) {
            strvec_add(&run.set, "%s", set->items[i]);
        }
    }
    run_in_fork(&run.base, CHILD_NOWHERE);

    char *why = run.found->why[0] != '\0' ? sim_strdup(run.found->why) : NULL;
    terminal_make_plain(run.found->lines, TERMINAL_LINES);
    fputs(run.found->lines, stderr);
    child_unshare(run.found, sizeof *run.found);
    strvec_free(&run.set);
    return why;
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

/* Returns whether the kit stops at commands of this size. If it also stops in a
 * run with the shortest ones, their size is not the reason. */
static bool stops_at(const struct sim_node_type *type, uint32_t bytes)
{
    return try_length(type, PROGRAM_PROPOSALS, bytes, 1) == SMOKE_REFUSED &&
           try_length(type, PROGRAM_PROPOSALS, PROGRAM_MIN_COMMAND_BYTES, 1) !=
               SMOKE_REFUSED;
}

bool smoke_cuts_commands(const struct sim_node_type *type, uint32_t bytes)
{
    static const struct sim_node_type *last_type;
    static uint32_t last_bytes;
    static bool cuts;
    if (type != last_type || bytes != last_bytes) {
        cuts = stops_at(type, bytes);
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
        cuts_large = stops_at(type, COMPOSE_LARGE_BYTES);
    }
    return support & ~(COMPOSE_HUGE | (cuts_large ? COMPOSE_LARGE : 0));
}
