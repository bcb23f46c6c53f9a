/* This file prints the manual's table of all options. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/cli/grid.h"
#include "tools/command/cli/help.h"

/* A row of the table: an option, and the commands in which it has this help. */
struct entry {
    struct option_row option;
    struct sim_text commands; /* Their names, separated by commas. */
};

/* The rows, sorted by name and then in the order of their first commands. */
struct entries {
    struct entry *items;
    size_t count, capacity;
};

static struct entry *find_or_add_entry(struct entries *entries,
                                       const struct option_row *option)
{
    size_t at = 0;
    for (; at < entries->count; at++) {
        const struct option_row *there = &entries->items[at].option;
        int order = strcmp(there->name, option->name);
        if (order == 0 && strcmp(there->help, option->help) == 0) {
            return &entries->items[at];
        }
        if (order > 0) {
            break;
        }
    }
    SIM_INSERT(entries->items, entries->count, entries->capacity, at,
               (struct entry){.option = *option});
    return &entries->items[at];
}

/* Adds a row. The meaning is the first sentence of the help. */
static void add_grid_row(struct grid *grid, const struct entry *entry)
{
    struct sim_text meaning = {0};
    const char *help = entry->option.help;
    const char *end = strstr(help, ". ");
    sim_text_add(&meaning, "%.*s",
                 (int)(end != NULL ? (size_t)(end - help) + 1 : strlen(help)),
                 help);
    help_add_preset(&meaning, &entry->option);
    grid_add(grid, "`%s`", help_option_term(&entry->option).text);
    grid_add(grid, "%s", entry->commands.bytes);
    grid_add(grid, "%s", meaning.bytes);
    free(meaning.bytes);
}

void help_print_option_table(const struct help_page *const *pages, FILE *out)
{
    static const char *const heads[] = {"option", "commands", "meaning"};
    struct entries entries = {0};
    for (; *pages != NULL; pages++) {
        struct option_table table;
        options_list(&table, (*pages)->options, (*pages)->name);
        for (const struct option_row *row = table.rows; row->type != NULL;
             row++) {
            struct sim_text *commands =
                &find_or_add_entry(&entries, row)->commands;
            sim_text_add(commands, "%s%s", commands->size > 0 ? ", " : "",
                         (*pages)->name);
        }
    }
    struct grid *grid = grid_new(heads, sizeof heads / sizeof *heads);
    for (size_t i = 0; i < entries.count; i++) {
        add_grid_row(grid, &entries.items[i]);
        free(entries.items[i].commands.bytes);
    }
    grid_print_markdown(grid, out);
    grid_free(grid);
    free(entries.items);
}
