#include "tools/command/subcommands/replay/debug.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/diagnosis/diagnosis.h"
#include "tools/command/failure/isolation.h"
#include "tools/command/subcommands/replay/gdb.h"

/* --- the guilty step ------------------------------------------------------ */

struct found {
    uint64_t step;        /* It is 0 if no step is to blame. */
    uint64_t guilty_step; /* The one that 'explain' names, or 0. */
    bool has_passed;
};

struct finding {
    struct isolated_work base;
    struct program_breakpoint *stop;
    struct artifact *artifact;
    struct runner_options options;
    struct found *found; /* A child process shares it. */
};

/* Takes the statement that led to the failure. Returns its step, or 0 if there
 * is none. */
static uint64_t take_statement(struct program_breakpoint *stop,
                               const struct diagnosis *diagnosis)
{
    const struct diagnosis_location *place = &diagnosis->statement.location;
    if (!diagnosis->led_there || place->n_frames == 0) {
        return 0;
    }
    stop->function = sim_strdup(place->frames->function);
    stop->line = place->frames->line;
    return diagnosis->statement.step;
}

/* Returns the step that broke a rule on the way to the failure, or else the one
 * that failed, or 0. */
static uint64_t step_to_blame(const struct runner_outcome *outcome)
{
    const struct sim_result *result = &outcome->result;
    const struct sim_blame *blame = &outcome->blame;
    if (blame->led_there) {
        return blame->n_changes > 0 ? blame->change_step : blame->step;
    }
    if (result->violated) {
        return result->violation.step;
    }
    return result->verdict == SIM_VERDICT_CONTRACT ? result->steps : 0;
}

static enum exit_code find(struct isolated_work *self)
{
    struct finding *finding = (struct finding *)self;
    const struct sim_scenario *scenario = finding->artifact->scenario;
    struct runner_outcome outcome;
    struct sim_why_story narrative;
    if (runner_explain(scenario, &finding->options, NULL, 0, &outcome,
                       &narrative)) {
        sim_why_story_free(&narrative);
    }
    struct diagnosis diagnosis =
        diagnosis_make(scenario, &finding->options, &outcome);
    uint64_t step = take_statement(finding->stop, &diagnosis);
    uint64_t guilty_step = diagnosis.led_there ? diagnosis.step : 0;
    diagnosis_clear(&diagnosis);
    struct failure failure;
    failure_of(&failure, &outcome.result, false);
    *finding->found = (struct found){step > 0 ? step : step_to_blame(&outcome),
                                     guilty_step, failure.type == FAILURE_NONE};
    return runner_is_interrupted() ? EXIT_INTERRUPTED : EXIT_AS_EXPECTED;
}

/* Runs the failure once, and sets the stop's step, or else `*problem`. */
static enum exit_code find_stop(struct program_breakpoint *stop,
                                struct artifact *artifact,
                                const struct runner_options *options,
                                const char **problem)
{
    struct finding finding = {
        {find},
        stop,
        artifact,
        {.simulation = options->simulation, .node = options->node},
        child_share(sizeof(struct found))};
    struct death death;
    enum exit_code code = EXIT_AS_EXPECTED;
    artifact_prepare_replay(artifact, &finding.options.simulation);
    finding.options.simulation.explain = true;
    if (!isolation_is_needed_for(artifact, options) ||
        program_is_type(options->simulation.node_type)) {
        code = find(&finding.base);
    } else if (!isolation_run(&finding.base, &code, &death)) {
        finding.found->step = death.at.step;
        code = EXIT_AS_EXPECTED;
    }
    if (finding.found->has_passed) {
        *problem = "this run no longer fails; name a step with --step N";
    } else if (finding.found->step == 0) {
        *problem = "no single step is to blame; name one with --step N";
    } else if (finding.found->guilty_step > finding.found->step) {
        printf("The mistake shows in the guilty step, %" PRIu64
               ", but its code runs in step %" PRIu64 ".\n",
               finding.found->guilty_step, finding.found->step);
        fflush(stdout);
    }
    stop->step = finding.found->step;
    child_unshare(finding.found, sizeof(struct found));
    return code;
}

/* --- the debugger --------------------------------------------------------- */

/* Returns why the failure cannot be debugged, or NULL. */
static const char *obstacle(const struct program_breakpoint *stop,
                            const struct artifact *artifact,
                            const struct sim_node_type *type)
{
    if (program_is_type(type) && !program_declared(type).debugs) {
        return "this program has no debugger; there is pdb for a Raft behind "
               "the Python kit, and gdb for a native server, an adapter or the "
               "built-in library";
    }
    if (artifact->failure.type == FAILURE_NOT_REPEATABLE) {
        return "this run is not reproducible, so it has no step to stop at";
    }
    if (stop->step == 0 && failure_is_hang(&artifact->failure)) {
        return "the step of a hang is not known; name one with --step N";
    }
    if (!terminal_is(stdin) || !terminal_is(stdout)) {
        return "standard input and output must be a terminal";
    }
    return NULL;
}

static void start_gdb(const char *program, const char *path, const char *node,
                      uint64_t step)
{
    struct strvec command = {0};
    char *self = self_path(program);
    strvec_add(&command, "%s", self);
    strvec_add(&command, "replay");
    strvec_add(&command, "--debug");
    strvec_add(&command, "--step=%" PRIu64, step);
    strvec_add(&command, "--node=%s", node);
    strvec_add(&command, "--");
    strvec_add(&command, "%s", path);
    gdb_start(&command);
    strvec_free(&command);
    free(self);
}

enum exit_code debug_begin(struct program_breakpoint *stop,
                           struct artifact *artifact,
                           struct runner_options *options, const char *program,
                           const char *path)
{
    const struct sim_node_type **type = &options->simulation.node_type;
    const char *problem = obstacle(stop, artifact, *type);
    enum exit_code code = EXIT_AS_EXPECTED;
    if (problem == NULL && stop->step == 0) {
        code = find_stop(stop, artifact, options, &problem);
    }
    if (code != EXIT_AS_EXPECTED) {
        return code;
    }
    if (problem != NULL) {
        fprintf(stderr, "raftsim: --debug: %s\n", problem);
        return EXIT_BAD_INPUT;
    }
    if (program_is_type(*type)) {
        program_settings.breakpoint = stop;
    } else if (gdb_is_waiting()) {
        printf("Running to step %" PRIu64 ".\n", stop->step);
        fflush(stdout);
        *type = gdb_stop_at(*type, stop->step);
    } else {
        start_gdb(program, path, options->node, stop->step);
        return EXIT_BAD_INPUT;
    }
    return EXIT_AS_EXPECTED;
}

bool debug_end(struct program_breakpoint *stop,
               const struct runner_options *options)
{
    bool has_stopped = stop->stopped_in > 0 || gdb_has_stopped();
    if (program_is_type(options->simulation.node_type)) {
        program_settings.breakpoint = NULL;
    }
    if (!has_stopped && !runner_is_interrupted()) {
        fflush(stdout);
        fprintf(stderr,
                "raftsim: --debug: %s step %" PRIu64
                "; name an earlier one with --step N\n",
                stop->is_sent ? "the node ran no line to stop at in or after"
                              : "the run ended before",
                stop->step);
    }
    free(stop->function);
    return has_stopped;
}
