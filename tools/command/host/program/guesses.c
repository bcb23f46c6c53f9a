/* Collects guesses: what raftsim has assumed about the user's Raft, such as the
 * meaning of a role's name. The verdict (a run's printed result) lists them. */
#include <stdlib.h>
#include <string.h>

#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/leaks.h"
#include "tools/command/host/program/internal.h"

#define MAX_GUESSES 100u    /* Further guesses are dropped. */
#define MAX_GUESS_BYTES 400 /* A longer text is cut. */

bool program_is_same_guess(const char *a, const char *b)
{
    const char *detail = strstr(a, ": ");
    return strncmp(a, b,
                   detail != NULL ? (size_t)(detail - a) + 2 : SIZE_MAX) == 0;
}

void program__add_guess(struct program *program, const char *text)
{
    char *line = sim_format("%.*s", MAX_GUESS_BYTES, text);
    terminal_make_plain(line, TERMINAL_ONE_LINE);
    bool is_new = program->guesses.count < MAX_GUESSES;
    for (size_t i = 0; is_new && i < program->guesses.count; i++) {
        is_new = !program_is_same_guess(line, program->guesses.items[i]);
    }
    if (is_new) {
        strvec_add(&program->guesses, "%s", line);
    }
    free(line);
}

void program__take_guesses(struct program *program, struct sim_json *json,
                           const struct sim_json_value *object)
{
    FIELDS_FOR_EACH (item, json, object, "guesses") {
        const char *text =
            fields_string(json, item, "a guess", "write it as a string");
        if (text != NULL) {
            program__add_guess(program, text);
        }
    }
}

const struct strvec *program_guesses(const struct sim_node_type *type)
{
    return program_is_type(type) ? &program__of(type)->guesses
                                 : leaks_remarks();
}

void program_forget_guesses(const struct sim_node_type *type)
{
    struct program *program = program__of(type);
    while (program->guesses.count > program->n_declared_guesses) {
        const char **last = &program->guesses.items[--program->guesses.count];
        free((char *)*last);
        *last = NULL;
    }
}

void program_join_guesses(struct strvec *guesses, const struct strvec *more)
{
    if (more->count == 0) {
        return;
    }
    struct strvec all = *guesses;
    *guesses = (struct strvec){0};
    strvec_add_all(&all, more);
    strvec_sort(&all);
    for (size_t i = 0; i < all.count; i++) {
        if (i == 0 || !program_is_same_guess(all.items[i - 1], all.items[i])) {
            strvec_add(guesses, "%s", all.items[i]);
        }
    }
    strvec_free(&all);
}
