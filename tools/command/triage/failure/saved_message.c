#include "tools/command/triage/failure/saved_message.h"

#include <ctype.h>
#include <string.h>

#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"

/* Skips numbers such as "144", "-1" and "0xc0f8". */
static const char *skip_numbers(const char *text)
{
    while (isdigit((unsigned char)text[*text == '-'])) {
        text += *text == '-';
        text += strspn(text, strncmp(text, "0x", 2) == 0 ? "0123456789abcdefx"
                                                         : "0123456789");
    }
    return text;
}

/* Returns whether two crashes have the same message and function, `a` up to an
 * `end`. Their checks may differ: those name the line, which edits move. */
static bool is_same_crash(const char *a, const char *b, char end)
{
    for (;; a++, b++) {
        a = skip_numbers(a);
        b = skip_numbers(b);
        if (*a != *b || *a == '\0') {
            return *a == end && *b == '\0';
        }
    }
}

/* The files of releases up to 1.1.0 have only the message. */
static bool is_saved_crash(const struct artifact *artifact,
                           const struct sim_node_type *type,
                           const struct sim_run_result *result)
{
    return artifact->fingerprint[0] != '\0'
               ? is_same_crash(program_fingerprint(type), artifact->fingerprint,
                               '\0')
               : is_same_crash(failure_message(result), artifact->text, '\0');
}

/* An earlier release may have had another check for the same message. Today's
 * message may go on where that one ended, but so may the message of another
 * failure: "exit code 1: KeyError". A longer one counts only in the same run.
 */
static bool has_saved_message(const struct artifact *artifact,
                              const struct sim_run_result *result)
{
    const char *found = strstr(result->contract, artifact->text);
    return artifact->text[0] != '\0' && found != nullptr &&
           (result->hash == artifact->hash ||
            strcmp(found, artifact->text) == 0);
}

static bool may_have_old_check(const struct artifact *artifact,
                               const struct sim_node_type *type)
{
    return artifact->failure.type == FAILURE_CONTRACT &&
           artifact_has_other_machine(artifact, type);
}

bool saved_message_matters(const struct artifact *artifact,
                           const struct sim_node_type *type)
{
    return artifact->failure.is_crash || may_have_old_check(artifact, type);
}

bool saved_message_is_failure(const struct artifact *artifact,
                              const struct sim_node_type *type,
                              const struct sim_run_result *result,
                              const struct failure *failure)
{
    if (failure->is_crash && artifact->failure.is_crash &&
        is_saved_crash(artifact, type, result)) {
        return true;
    }
    return may_have_old_check(artifact, type) &&
           has_saved_message(artifact, result);
}

bool saved_message_is_remark(const struct artifact *artifact,
                             const struct sim_node_type *type)
{
    const struct strvec *guesses = program_guesses(type);
    for (size_t i = 0; artifact->error[0] != '\0' && i < guesses->count; i++) {
        if (is_same_crash(guesses->items[i], artifact->error, ' ')) {
            return true;
        }
    }
    return false;
}
