/* Implements `raftsim help OPTION`. */
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/subcommands/help/pages.h"

#define WIDTH 80u

/* What an option means for some commands. Others may give it another meaning.
 */
struct meaning {
    struct sim_phrase term;
    struct sim_text text;
    struct strvec commands;
};

struct meanings {
    struct meaning items[HELP_MAX_PAGES];
    size_t count;
};

static void add_meaning(struct meanings *meanings, const struct help_page *page,
                        const char *name)
{
    struct option_table table;
    options_list(&table, page->options, page->name);
    const struct option_row *row = options_find(&table, name);
    if (row == NULL || row->type == NULL) {
        return;
    }

    struct meaning found = {.term = help_option_term(row)};
    sim_text_put(&found.text, row->help);
    help_add_preset(&found.text, row);

    size_t at = 0;
    while (at < meanings->count &&
           (strcmp(meanings->items[at].term.text, found.term.text) != 0 ||
            strcmp(meanings->items[at].text.bytes, found.text.bytes) != 0)) {
        at++;
    }
    if (at == meanings->count) {
        meanings->items[meanings->count++] = found;
    } else {
        free(found.text.bytes);
    }
    strvec_add(&meanings->items[at].commands, "%s",
               page == &help_overview ? "raftsim" : page->name);
}

static void print_meaning(const struct meaning *meaning, FILE *out)
{
    struct sim_text heading = {0};
    sim_text_put(&heading, "An option of ");
    strvec_enumerate(&heading, &meaning->commands);
    sim_text_put(&heading, ":");
    terminal_wrap(out, heading.bytes, 0, WIDTH);
    help_as_text.item(meaning->term.text, meaning->text.bytes, out);
    free(heading.bytes);
}

bool help_describe_option(const char *name, const char *before, FILE *out)
{
    struct meanings meanings = {.count = 0};
    name += strspn(name, "-");
    add_meaning(&meanings, &help_overview, name);
    for (size_t i = 0; help_pages[i] != NULL; i++) {
        add_meaning(&meanings, help_pages[i], name);
    }

    for (size_t i = 0; i < meanings.count; i++) {
        fputs(i == 0 ? before : "\n", out);
        print_meaning(&meanings.items[i], out);
        free(meanings.items[i].text.bytes);
        strvec_free(&meanings.items[i].commands);
    }
    return meanings.count > 0;
}
