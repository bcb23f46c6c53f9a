#include "tools/command/subcommands/help/pages.h"

#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/subcommands/help/help_key.h"
#include "tools/command/subcommands/help/manual.h"

/* Each page is defined beside its code, and is known nowhere else. */
extern const struct help_page help_build_go, help_check, help_check_history,
    help_compare, help_example, help_example_c, help_example_c_header,
    help_example_c_node, help_example_node, help_explain, help_help, help_hunt,
    help_init, help_measure, help_merge, help_native, help_nodes,
    help_properties, help_protocol, help_replay, help_rules, help_run,
    help_scenario, help_schema, help_shrink, help_situations, help_sweep,
    help_template, help_test, help_view;

const struct help_page *const help_pages[] = {
    &help_test,
    &help_run,
    &help_sweep,
    &help_explain,
    &help_view,
    &help_shrink,
    &help_replay,
    &help_check,
    &help_check_history,
    &help_measure,
    &help_compare,
    &help_merge,
    &help_init,
    &help_build_go,
    &help_help,
    &help_hunt,
    &help_nodes,
    &help_native,
    &help_protocol,
    &help_scenario,
    &help_schema,
    &help_properties,
    &help_rules,
    &help_situations,
    &help_example_c,
    &help_example_c_header,
    &help_example_c_node,
    &help_example,
    &help_example_node,
    &help_template,
    NULL,
};

_Static_assert(sizeof help_pages / sizeof(void *) <= HELP_MAX_PAGES,
               "too many pages");

/* Prints the names after the label, if there are any, and frees them. */
static void print_mentions(const char *label, struct strvec names)
{
    if (names.count > 0) {
        struct sim_text text = {0};
        sim_text_put(&text, label);
        strvec_enumerate(&text, &names);
        terminal_wrap(stderr, text.bytes, 0, terminal_width(stderr));
        free(text.bytes);
    }
    strvec_free(&names);
}

void help_refuse(const char *name, bool commands_only)
{
    struct strvec known = {0};
    struct strvec manual = manual_names();
    for (size_t i = 0; help_pages[i] != NULL; i++) {
        if (!commands_only || help_pages[i]->run != NULL) {
            strvec_add(&known, "%s", help_pages[i]->name);
        }
    }
    for (size_t i = 0; i < manual.count && !commands_only; i++) {
        strvec_add(&known, "%s", manual.items[i]);
    }
    strvec_free(&manual);
    options_unknown(commands_only ? "command" : "help page", name, known.items,
                    known.count);
    strvec_free(&known);
    if (commands_only) {
        options_suggest_help(NULL);
    } else {
        print_mentions("Keys that mention it: ", help_keys_mentioning(name));
        print_mentions("Pages that mention it: ",
                       manual_pages_mentioning(name));
        fputs("Try 'raftsim --help', which lists all pages.\n", stderr);
    }
}
