#include "tools/command/report/origin.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/implementation.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/machine.h"

/* Returns the note, and frees `fact` and `command`. */
static char *join(char *fact, const char *purpose, char *command)
{
    terminal_make_plain(fact, TERMINAL_ONE_LINE);
    terminal_make_plain(command, TERMINAL_ONE_LINE);
    char *note = sim_format("Note: %s\nTo %s: %s\n", fact, purpose, command);
    free(fact);
    free(command);
    return note;
}

/* Returns the note, and frees `command`. `made` is "shrunk" or "saved". */
static char *note_of(const char *path, const char *made, const char *origin,
                     const char *node, char *command)
{
    char *origin_text = implementation_describe(origin, NULL);
    char *node_text = implementation_describe(node, NULL);
    char *fact = sim_format("%s was %s with %s, but this is a run of %s.",
                            input_name(path), made, origin_text, node_text);
    free(node_text);
    free(origin_text);
    return join(fact, "use the implementation that failed", command);
}

/* The same for a file of another version of raftsim. */
static char *note_of_change(const char *path, const char *made, char *command)
{
    return join(sim_format("raftsim has changed since %s was %s, and imitates "
                           "no earlier machine. So this may be another run, "
                           "and a pass does not show a fix.",
                           input_name(path), made),
                "search for the failure", command);
}

char *origin_of_scenario(const struct run_request *request, const char *program,
                         const char *command, const char *path,
                         const struct sim_scenario *scenario)
{
    const char *shrunk_with = scenario->shrunk_with;
    const char *node = run_request_node(request);
    if (machine_differs_for_scenario(scenario, request->type)) {
        return note_of_change(path, shrunk_with != NULL ? "shrunk" : "written",
                              quoting_with_node(program, "test", NULL, node));
    }
    if (shrunk_with == NULL || node_is_builtin(shrunk_with) ||
        !node_is_builtin(node)) {
        return NULL;
    }
    struct run_request own = *request;
    own.node = shrunk_with;
    return note_of(path, "shrunk", shrunk_with, node,
                   run_request_command(&own, program, command, path));
}

static char *note_of_binary(const char *path, const char *saved,
                            const char *binary)
{
    char *fact = sim_format("Note: the binary has changed since %s was saved.",
                            input_name(path));
    terminal_make_plain(fact, TERMINAL_ONE_LINE);
    char *note = sim_format("%s\nThe one that failed was %s, and this is %s.\n",
                            fact, saved, binary);
    free(fact);
    return note;
}

char *origin_of_node(const char *node, const struct sim_node_type *type,
                     const char *program, const char *command, const char *path,
                     const struct artifact *artifact)
{
    if (strcmp(artifact->node, node) == 0) {
        return artifact_has_other_binary(artifact, type)
                   ? note_of_binary(path, artifact->binary,
                                    program_declared(type).binary)
                   : NULL;
    }
    /* Without --node, the saved one runs if the user consents to it. */
    return note_of(path, "saved", artifact->node, node,
                   quoting_command(program, command, path));
}

char *origin_of_failure(const char *node, const struct sim_node_type *type,
                        const char *program, const char *command,
                        const char *path, const struct artifact *artifact)
{
    char *first = origin_of_node(node, type, program, command, path, artifact);
    if (!artifact_has_other_machine(artifact, type)) {
        return first;
    }
    char *second = note_of_change(
        path, "saved", quoting_with_node(program, "replay", path, node));
    char *both = sim_format("%s%s", first != NULL ? first : "", second);
    free(first);
    free(second);
    return both;
}

char *origin_of_subject(const struct subject *subject, const char *command)
{
    if (subject->artifact.scenario != NULL) {
        return origin_of_failure(
            subject->runner.node, subject->runner.simulation.node_type,
            subject->program, command, subject->path, &subject->artifact);
    }
    return origin_of_scenario(&subject->request, subject->program, command,
                              subject->path, subject->scenario);
}

void origin_print(char *note, FILE *out)
{
    if (note != NULL) {
        terminal_print(out, TERMINAL_CAUTION, note);
    }
    free(note);
}
