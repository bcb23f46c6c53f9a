#include "tools/command/report/implementation.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/program.h"

static size_t count_of(const struct strvec *list)
{
    return list != NULL ? list->count : 0;
}

char *implementation_describe(const char *node,
                              const struct strvec *substituted)
{
    struct sim_text text = {0};
    if (node_is_builtin(node)) {
        sim_text_put(&text, "raftsim's built-in Raft");
    } else {
        sim_text_put(&text, "--node");
        quoting_add(&text, node);
    }
    for (size_t i = 0; i < count_of(substituted); i++) {
        const char *first = substituted->count == 1
                                ? ", with a substituted library: "
                                : ", with substituted libraries: ";
        sim_text_add(&text, "%s%s", i > 0 ? "; " : first,
                     substituted->items[i]);
    }
    terminal_make_plain(text.bytes, TERMINAL_ONE_LINE);
    return text.bytes;
}

void implementation_end_line(const char *node, const struct strvec *substituted,
                             FILE *out)
{
    char *text = implementation_describe(node, substituted);
    fprintf(out, " (%s)\n", text);
    free(text);
}

void implementation_print_guesses(const struct strvec *guesses, FILE *out)
{
    struct strvec sorted = {0};
    program_join_guesses(&sorted, guesses);
    for (size_t i = 0; i < sorted.count; i++) {
        fputs("Remark: ", out);
        terminal_hang(out, TERMINAL_PLAIN, sorted.items[i], strlen("Remark: "),
                      terminal_width(out));
    }
    strvec_free(&sorted);
}

void implementation_put_substituted(struct sim_json_writer *json,
                                    const struct strvec *substituted)
{
    if (count_of(substituted) > 0) {
        json_put_strings(json, "substituted", substituted);
    }
}
