#include "tools/report/origin.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/cli/input.h"
#include "tools/cli/quoting.h"
#include "tools/cli/terminal.h"
#include "tools/load/node.h"
#include "tools/report/implementation.h"

/* Returns the note, and frees `command`. `made` is "shrunk" or "saved". */
static char *note_of(const char *path, const char *made, const char *origin,
                     const char *node, char *command)
{
    char *origin_words = implementation_words(origin, NULL);
    char *node_words = implementation_words(node, NULL);
    char *fact = sim_format("Note: %s was %s with %s, but this is a run of %s.",
                            input_name(path), made, origin_words, node_words);
    terminal_make_plain(fact, TERMINAL_ONE_LINE);
    terminal_make_plain(command, TERMINAL_ONE_LINE);
    char *note = sim_format("%s\nTo use the implementation that failed: %s\n",
                            fact, command);
    free(fact);
    free(node_words);
    free(origin_words);
    free(command);
    return note;
}

char *origin_of_scenario(const struct run_request *request, const char *program,
                         const char *command, const char *path,
                         const char *shrunk_with)
{
    const char *node = run_request_node(request);
    if (shrunk_with == NULL || node_is_builtin(shrunk_with) ||
        !node_is_builtin(node)) {
        return NULL;
    }
    struct run_request own = *request;
    own.node = shrunk_with;
    return note_of(path, "shrunk", shrunk_with, node,
                   run_request_command(&own, program, command, path));
}

char *origin_of_failure(const char *node, const char *program,
                        const char *command, const char *path,
                        const struct artifact *artifact)
{
    if (strcmp(artifact->node, node) == 0) {
        return NULL;
    }
    /* Without --node, the saved one runs if the user consents to it. */
    return note_of(path, "saved", artifact->node, node,
                   quoting_command(program, command, path));
}

char *origin_of_subject(const struct subject *subject, const char *command)
{
    if (subject->artifact.scenario != NULL) {
        return origin_of_failure(subject->runner.node, subject->program,
                                 command, subject->path, &subject->artifact);
    }
    return origin_of_scenario(&subject->request, subject->program, command,
                              subject->path, subject->scenario->shrunk_with);
}

void origin_print(char *note, FILE *out)
{
    if (note != NULL) {
        terminal_print(out, TERMINAL_CAUTION, note);
    }
    free(note);
}
