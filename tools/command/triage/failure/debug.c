#include "tools/command/triage/failure/debug.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/explain/why/why.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/debug_gdb.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/isolation.h"
#include "tools/command/triage/failure/post_mortem.h"
#include "tools/command/triage/failure/replay.h"
#include "tools/command/triage/failure/subject.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/runner/runner.h"

const struct option_row debug_rows[] = {
    {.name = "debug",
     OPTION_FIELD(struct debug_request, is_wanted),
     .help = "Stop in the node's debugger, pdb or gdb, at the guilty "
             "statement. See DEBUGGING in 'raftsim help replay'."},
    {.name = "step",
     .value = "N",
     OPTION_FIELD(struct debug_request, step),
     .help = "With --debug, stop at the beginning of step N instead."},
    {0},
};

/* --- the guilty step ------------------------------------------------------ */

struct stop_result {
    struct gdb_stop at;   /* Its step is 0 if no step is to blame. */
    uint64_t guilty_step; /* The one that 'explain' names, or 0. */
    bool has_passed;
};

struct session {
    struct isolated_work base;
    struct subject subject;
    struct program_breakpoint stop;
    struct stop_result *found; /* In memory shared with a child process. */
};

static bool is_saved(const struct subject *subject)
{
    return subject->artifact.scenario != NULL;
}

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
    const struct sim_run_result *result = &outcome->result;
    const struct sim_blame *blame = &outcome->blame;
    if (blame->led_there) {
        return blame->n_changes > 0 ? blame->change_step : blame->step;
    }
    if (result->violated) {
        return result->violation.step;
    }
    return result->verdict == SIM_VERDICT_CONTRACT ? result->steps : 0;
}

static enum exit_code find_step(struct isolated_work *self)
{
    struct session *session = (struct session *)self;
    const struct subject *subject = &session->subject;
    const struct sim_node_type *type = subject->runner.simulation.node_type;
    struct stop_result *found = session->found;
    struct runner_outcome outcome;
    struct sim_why_story narrative;
    if (runner_explain(subject->scenario, &subject->runner, NULL, 0, &outcome,
                       &narrative)) {
        sim_why_story_free(&narrative);
    }

    struct diagnosis diagnosis =
        diagnosis_make(subject->scenario, &subject->runner, &outcome);
    found->guilty_step = diagnosis.led_there ? diagnosis.step : 0;
    found->at.step = take_statement(&session->stop, &diagnosis);
    if (found->at.step > 0) {
        gdb_stop_set(&found->at, diagnosis.statement.address,
                     diagnosis.statement.passes);
    } else {
        found->at.step = step_to_blame(&outcome);
    }
    /* The native kit stops at a crash, or else before the step. */
    if (program_uses_native_kit(type) &&
        diagnosis.statement.kind != SIM_STATE_CHANGE_RAISE) {
        free(session->stop.function);
        session->stop.function = NULL;
    }
    diagnosis_clear(&diagnosis);

    /* A violation can be debugged even if the scenario expects it. */
    found->has_passed = outcome.result.verdict == SIM_VERDICT_AS_EXPECTED &&
                        !outcome.result.violated;
    if (program_report_refusal(type)) {
        return EXIT_BAD_INPUT;
    }
    return runner_is_interrupted() ? EXIT_INTERRUPTED : EXIT_AS_EXPECTED;
}

/* Runs the failure once, and sets the stop's step, or else `*problem`. */
static enum exit_code find_stop(struct session *session, const char **problem)
{
    const struct subject *subject = &session->subject;
    struct stop_result *found = session->found;
    struct death death;
    enum exit_code code = EXIT_AS_EXPECTED;
    session->base.run = find_step;
    if (!isolation_is_needed_for(&subject->artifact, &subject->runner) ||
        program_is_type(subject->runner.simulation.node_type)) {
        code = find_step(&session->base);
    } else if (!isolation_run(&session->base, &code, &death)) {
        take_statement(&session->stop, &death.diagnosis);
        found->at.step = death.at.step;
        death_clear(&death);
        code = EXIT_AS_EXPECTED;
    }

    if (found->has_passed) {
        *problem = is_saved(subject)
                       ? "this run no longer fails; name a step with --step N"
                       : "this run does not fail; name a step with --step N";
    } else if (found->at.step == 0) {
        *problem = "no single step is to blame; name one with --step N";
    } else if (found->guilty_step > found->at.step) {
        printf("The mistake shows in the guilty step, %" PRIu64
               ", but its code runs in step %" PRIu64 ".\n",
               found->guilty_step, found->at.step);
        fflush(stdout);
    }
    session->stop.step = found->at.step;
    return code;
}

static enum exit_code search_line(struct isolated_work *self)
{
    struct session *session = (struct session *)self;
    gdb_stop_find(&session->found->at, &session->subject,
                  session->stop.function, session->stop.line);
    return runner_is_interrupted() ? EXIT_INTERRUPTED : EXIT_AS_EXPECTED;
}

/* Finds a line of an adapter's library to stop at, unless one is known. */
static enum exit_code find_line(struct session *session)
{
    const struct runner_options *options = &session->subject.runner;
    struct death death;
    enum exit_code code = EXIT_AS_EXPECTED;
    session->base.run = search_line;
    session->found->at.step = session->stop.step;
    if (session->found->at.object[0] == '\0' &&
        diagnosis_traces_adapter(options->node,
                                 options->simulation.node_type) &&
        !isolation_run(&session->base, &code, &death)) {
        death_clear(&death);
        return EXIT_AS_EXPECTED;
    }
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
               "built-in Raft";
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

/* Makes the next run stop, or replaces the process by gdb. */
static enum exit_code prepare(struct session *session,
                              const struct command_line *line, bool names_node)
{
    struct subject *subject = &session->subject;
    const struct sim_node_type **type = &subject->runner.simulation.node_type;
    uint64_t armed_step = gdb_arm(type);
    if (armed_step > 0) {
        session->stop.step = armed_step;
        return EXIT_AS_EXPECTED;
    }

    const char *problem = obstacle(&session->stop, &subject->artifact, *type);
    enum exit_code code = EXIT_AS_EXPECTED;
    if (problem == NULL && session->stop.step == 0) {
        code = find_stop(session, &problem);
    }
    if (code != EXIT_AS_EXPECTED) {
        return code;
    }
    if (problem != NULL) {
        complain("--debug: %s", problem);
        return EXIT_BAD_INPUT;
    }
    if (program_is_type(*type)) {
        program_settings.breakpoint = &session->stop;
        return EXIT_AS_EXPECTED;
    }

    code = find_line(session);
    if (code != EXIT_AS_EXPECTED) {
        return code;
    }
    gdb_start(line, names_node ? NULL : subject->runner.node,
              &session->found->at);
    return EXIT_BAD_INPUT;
}

/* Makes the run. It reports no fix, because the user may alter the run. */
static enum exit_code run_and_report(struct subject *subject)
{
    struct runner_outcome outcome;
    struct replay replay = {.same_hash = false};
    subject->runner.simulation.explain = false;
    subject->runner.reports_death = true;
    if (is_saved(subject)) {
        replay_run(&subject->artifact, &subject->runner, NULL, &outcome,
                   &replay);
    } else {
        runner_run(subject->scenario, &subject->runner, NULL, &outcome);
        failure_of(&replay.failure, &outcome.result, false);
    }

    enum exit_code code = failure_exit_code(replay.failure.type);
    struct sim_phrase steps = sim_count(outcome.result.steps, "step");
    if (program_report_refusal(subject->runner.simulation.node_type)) {
        code = EXIT_BAD_INPUT;
    } else if (outcome.interrupted) {
        code = EXIT_INTERRUPTED;
    } else if (replay.failure.type == FAILURE_NONE) {
        printf("The run ended after %s, %s.\n", steps.text,
               outcome.result.violated ? "with the expected violation"
                                       : "without a failure");
    } else {
        char check[FAILURE_TEXT_SIZE];
        const char *message = failure_message(&outcome.result);
        printf("The run failed after %s%s:\n", steps.text,
               replay.same_hash ? ", as recorded" : "");
        terminal_wrap(stdout,
                      message[0] != '\0'
                          ? message
                          : failure_print(&replay.failure, check),
                      4, terminal_width(stdout));
    }
    replay_clear(&replay);
    return code;
}

static enum exit_code run_to_stop(struct session *session)
{
    const struct program_breakpoint *stop = &session->stop;
    enum exit_code code = run_and_report(&session->subject);
    program_settings.breakpoint = NULL;
    if (stop->stopped_in > 0 || gdb_has_stopped() || code == EXIT_BAD_INPUT ||
        code == EXIT_INTERRUPTED) {
        return code;
    }

    fflush(stdout);
    complain("--debug: %s step %" PRIu64 "; name an earlier one with --step N",
             stop->is_sent ? "the node ran no line to stop at in or after"
                           : "the run ended before",
             stop->step);
    return EXIT_BAD_INPUT;
}

/* Returns why the options conflict, or NULL. */
static const char *option_conflict(const struct command_line *line,
                                   const struct run_request *request,
                                   const struct debug_request *debug)
{
    if (!debug->is_wanted) {
        return "--step needs --debug; to print a step, use 'raftsim explain "
               "--step'";
    }
    if (line->n_operands != 1 || scenario_files_is_folder(line->operands[0]) ||
        scenario_files_is_stream(line->operands[0])) {
        return "--debug needs exactly one file";
    }
    if (request->json || request->verbose || request->trace != NULL) {
        return "--debug cannot be combined with --json, --trace or --verbose";
    }
    return NULL;
}

enum exit_code debug_command(const struct command_line *line,
                             const struct run_request *request,
                             const struct debug_request *debug)
{
    const char *conflict = option_conflict(line, request, debug);
    if (conflict != NULL) {
        options_usage_error(line->command, conflict);
        return EXIT_BAD_INPUT;
    }

    struct session session = {.subject.request = *request,
                              .stop.step = debug->step,
                              .found = child_share(sizeof *session.found)};
    session.base.repeats = &session.subject.artifact.failure;
    enum exit_code code = subject_read(&session.subject, line);
    if (code == EXIT_AS_EXPECTED) {
        runner_catch_interrupt();
        code = prepare(&session, line, request->node != NULL);
    }
    if (code == EXIT_AS_EXPECTED) {
        code = run_to_stop(&session);
    }
    free(session.stop.function);
    child_unshare(session.found, sizeof *session.found);
    subject_clear(&session.subject);
    return code;
}
