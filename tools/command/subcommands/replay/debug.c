#include "tools/command/subcommands/replay/debug.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/explain/why.h"
#include "sim/node/node_type.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/diagnosis/diagnosis.h"
#include "tools/command/failure/failure.h"
#include "tools/command/failure/isolation.h"
#include "tools/command/failure/post_mortem.h"
#include "tools/command/guard/guard.h"
#include "tools/command/guard/sanitizer.h"
#include "tools/command/process/child.h"
#include "tools/command/program/notes.h"
#include "tools/command/runner/runner.h"

/* --- the guilty step ------------------------------------------------------ */

struct stop_result {
    uint64_t step;        /* 0 if no step is to blame. */
    uint64_t guilty_step; /* The one that 'explain' names, or 0. */
    bool has_passed;
};

struct stop_search {
    struct isolated_work base;
    struct program_breakpoint *stop;
    struct artifact *artifact;
    struct runner_options options;
    struct stop_result *found; /* In memory shared with a child process. */
};

/* Takes the statement that led to the failure. Returns its step, or 0 if there
 * is none. */
static uint64_t take_statement(struct program_breakpoint *stop,
                               const struct diagnosis *diagnosis)
{
    const struct diagnosis_location *location = &diagnosis->statement.location;
    if (!diagnosis->led_there || location->n_frames == 0) {
        return 0;
    }
    stop->function = sim_strdup(location->frames->function);
    stop->line = location->frames->line;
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
    struct stop_search *finding = (struct stop_search *)self;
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
    /* The native kit stops at a crash, or else before the step. */
    if (program_uses_native_kit(finding->options.simulation.node_type) &&
        diagnosis.statement.kind != SIM_STATE_CHANGE_RAISE) {
        free(finding->stop->function);
        finding->stop->function = NULL;
    }
    diagnosis_clear(&diagnosis);
    struct failure failure;
    failure_of(&failure, &outcome.result, false);
    *finding->found =
        (struct stop_result){step > 0 ? step : step_to_blame(&outcome),
                             guilty_step, failure.type == FAILURE_NONE};
    if (program_report_refusal(finding->options.simulation.node_type)) {
        return EXIT_BAD_INPUT;
    }
    return runner_is_interrupted() ? EXIT_INTERRUPTED : EXIT_AS_EXPECTED;
}

/* Runs the failure once, and sets the stop's step, or else `*problem`. */
static enum exit_code find_stop(struct program_breakpoint *stop,
                                struct artifact *artifact,
                                const struct runner_options *options,
                                const char **problem)
{
    struct stop_search finding = {
        {find, &artifact->failure},
        stop,
        artifact,
        {.simulation = options->simulation, .node = options->node},
        child_share(sizeof(struct stop_result))};
    struct death death;
    enum exit_code code = EXIT_AS_EXPECTED;
    artifact_prepare_replay(artifact, &finding.options.simulation);
    finding.options.simulation.explain = true;
    if (!isolation_is_needed_for(artifact, options) ||
        program_is_type(options->simulation.node_type)) {
        code = find(&finding.base);
    } else if (!isolation_run(&finding.base, &code, &death)) {
        finding.found->step = death.at.step;
        death_clear(&death);
        code = EXIT_AS_EXPECTED;
    }
    if (code == EXIT_BAD_INPUT) {
        *problem = NULL; /* The refusal has been printed. */
    } else if (finding.found->has_passed) {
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
    child_unshare(finding.found, sizeof(struct stop_result));
    return code;
}

/* --- gdb ------------------------------------------------------------------ */

/* For a node that runs in this process, raftsim replaces itself by gdb, which
 * starts raftsim again. That sends itself a signal with the address of step()
 * just before the call, so neither raftsim nor the node needs symbols. */
#define IS_WAITING "RAFTSIM_IN_GDB"

/* At a function's first instruction, its arguments are not yet where gdb looks
 * for them. So the script takes a 'step', and 'step-mode' keeps that from
 * leaving a function that has no lines. */
static const char script[] =
    "set environment " IS_WAITING " 1\n"
    "handle SIGUSR2 nopass\n"
    "catch signal SIGUSR2\n"
    "commands\n"
    "  silent\n"
    "  tbreak *$_siginfo._sifields._rt.si_sigval.sival_ptr\n"
    "  commands\n"
    "    silent\n"
    "    with step-mode on -- step\n"
    "  end\n"
    "  continue\n"
    "end\n"
    "run\n";

/* This state is global because no parameter of step() could lead to it. */
static struct {
    const struct sim_node_type *original;
    struct sim_node_type type;
    uint64_t step, steps_begun;
} target;

/* Replays the file in gdb. Returns only if that fails, after printing why. */
static void start_gdb(const char *program, const char *path, const char *node,
                      uint64_t step)
{
    struct strvec argv = {0};
    FILE *file = tmpfile(); /* gdb cannot read commands from a pipe. */
    if (file != NULL && fputs(script, file) >= 0 && fflush(file) == 0) {
        strvec_add(&argv, "gdb");
        strvec_add(&argv, "--quiet");
        strvec_add(&argv, "--command=/dev/fd/%d", fileno(file));
        strvec_add(&argv, "--args");
        strvec_take(&argv, self_path(program));
        strvec_add(&argv, "replay");
        strvec_add(&argv, "--debug");
        strvec_add(&argv, "--step=%" PRIu64, step);
        strvec_add(&argv, "--node=%s", node);
        strvec_add(&argv, "--");
        strvec_add(&argv, "%s", path);
        fflush(NULL);
        sanitizer_restore_environment();
        execvp("gdb", (char *const *)argv.items);
    }
    if (file != NULL && errno == ENOENT) {
        fputs("raftsim: --debug needs gdb for this node, but gdb is not on "
              "PATH; install it\n",
              stderr);
    } else {
        complain("cannot start gdb: %s", strerror(errno));
    }
    if (file != NULL) {
        fclose(file);
    }
    strvec_free(&argv);
}

static enum sim_node_status stop_and_step(struct sim_node *node,
                                          const struct sim_input *input,
                                          struct sim_outputs *outputs)
{
    if (++target.steps_begun == target.step) {
        union sigval address;
        memcpy(&address.sival_ptr, &target.original->step, sizeof(void *));
        sigqueue(getpid(), SIGUSR2, address);
    }
    return target.original->step(node, input, outputs);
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
    if (stop->step == 0 && failure_is_slow_run(&artifact->failure)) {
        return "the step of a hang is not known; name one with --step N";
    }
    if (!terminal_is(stdin) || !terminal_is(stdout)) {
        return "standard input and output must be a terminal";
    }
    return NULL;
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
        complain("--debug: %s", problem);
        return EXIT_BAD_INPUT;
    }
    if (program_is_type(*type)) {
        program_settings.breakpoint = stop;
    } else if (getenv(IS_WAITING) != NULL) {
        printf("Running to step %" PRIu64 ".\n", stop->step);
        fflush(stdout);
        guard_unload(); /* The user sees what the node prints. */
        target.original = *type;
        target.type = sim_node_type_complete(*type);
        target.type.step = stop_and_step;
        target.step = stop->step;
        *type = &target.type;
    } else {
        start_gdb(program, path, options->node, stop->step);
        return EXIT_BAD_INPUT;
    }
    return EXIT_AS_EXPECTED;
}

bool debug_end(struct program_breakpoint *stop,
               const struct runner_options *options)
{
    bool has_stopped = stop->stopped_in > 0 ||
                       (target.step > 0 && target.steps_begun >= target.step);
    if (program_is_type(options->simulation.node_type)) {
        program_settings.breakpoint = NULL;
    }
    if (!has_stopped && !runner_is_interrupted()) {
        fflush(stdout);
        complain("--debug: %s step %" PRIu64
                 "; name an earlier one with --step N",
                 stop->is_sent ? "the node ran no line to stop at in or after"
                               : "the run ended before",
                 stop->step);
    }
    free(stop->function);
    return has_stopped;
}
