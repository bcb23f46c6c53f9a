/* All formats of help pages share these functions. */
#include "tools/command/cli/help.h"

#include <stdlib.h>
#include <string.h>

const struct help_line help_run_exit[] = {
    {"0", "Every run met the scenario's expectations. That includes an "
          "expected violation, and a run that is NOT TESTED beside one that is "
          "tested."},
    {"1",
     "A property was violated, an expectation was not met, no scenario could "
     "be tested, or a run was "
     "stopped by --max-steps or --max-virtual-time; with --strict, also: a "
     "part of a scenario tested nothing."},
    {"2", "Wrong usage, a file that cannot be read or written, or an invalid "
          "scenario."},
    {"3", "A node or the simulator broke its contract, a node ended its "
          "process, a run was not reproducible, or memory ran out."},
    {"130", "Interrupted (Ctrl-C). The summary says how far the run came."},
    {NULL, "With several files, the exit status is the highest of theirs."},
    {NULL, NULL},
};

const struct help_line help_environment[] = {
    {"NO_COLOR", "If set to anything, output is not coloured. Colour is used "
                 "on terminals only, and not if TERM is 'dumb'."},
    {"POSIXLY_CORRECT", "If set, options end at the first operand."},
    {NULL, NULL},
};

const char help_usual_options[] = "Usual options:";

const char help_failing_scenario[] =
    "echo '{\"description\": \"A disk is lost.\", \"faults\": [{\"at\": "
    "\"1s\",";
const char help_failing_scenario_end[] =
    "    \"crash\": \"a follower\", \"lost_writes\": \"all\", \"for\": "
    "\"1s\"}]}' > lost.json";

struct sim_phrase help_option_term(const struct option_row *option)
{
    struct sim_phrase term;
    struct sim_text text = sim_text_in(term.text, sizeof term.text);
    if (option->letter != 0) {
        sim_text_add(&text, "-%c, ", option->letter);
    }
    sim_text_add(&text, "--%s", option->name);
    if (option->value != NULL) {
        sim_text_add(&text, " %s", option->value);
    }
    return term;
}

void help_add_preset(struct sim_text *text, const struct option_row *option)
{
    if (option->preset != NULL) {
        text->size--;
        sim_text_add(text, " (default: %s).", option->preset);
    }
}

struct strvec help_usage(const struct help_page *page)
{
    struct strvec parts = {0};
    struct option_table table;
    for (const char *at = page->usage; *at != '\0';) {
        size_t size = strcspn(at, " ");
        strvec_add(&parts, "%.*s", (int)size, at);
        at += size + (at[size] == ' ');
    }
    options_list(&table, page->options, page->name);
    for (const struct option_row *row = table.rows; row->type != NULL; row++) {
        bool takes = row->value != NULL;
        if (!row->is_for_workers &&
            !strvec_has(&parts, sim_phrase("--%s", row->name).text)) {
            strvec_add(&parts, "[--%s%s%s]", row->name, takes ? " " : "",
                       takes ? row->value : "");
        }
    }
    return parts;
}

static void print_options(const struct help_page *page, bool of_workers,
                          const struct help_format *format, FILE *out)
{
    struct option_table table;
    options_list(&table, page->options, page->name);
    bool has_heading = false;
    for (size_t i = 0; i < table.count; i++) {
        const struct option_row *option = &table.rows[i];
        if (option->is_for_workers != of_workers) {
            continue;
        }
        if (!has_heading) {
            format->heading(of_workers ? "OPTIONS FOR WORKERS" : "OPTIONS",
                            out);
            has_heading = true;
        }
        struct sim_text text = {0};
        sim_text_put(&text, option->help);
        help_add_preset(&text, option);
        format->item(help_option_term(option).text, text.bytes, out);
        free(text.bytes);
    }
}

void help_print(const struct help_page *page, const struct help_format *format,
                FILE *out)
{
    const struct help_section *section = page->sections;
    if (page->verbatim != NULL) {
        page->verbatim(out);
        return;
    }
    format->begin(page, out);
    for (; section->heading != NULL; section++) {
        if (section->heading == help_usual_options) {
            continue;
        }
        format->heading(section->heading, out);
        format->lines(section->lines, out);
        if (section == page->sections && page->more != NULL) {
            page->more(format, out);
        }
        if (section == page->sections && page->options != NULL) {
            print_options(page, false, format, out);
        }
    }
    print_options(page, true, format, out);
}

const struct help_page *help_find(const struct help_page *const *pages,
                                  const char *name)
{
    while (*pages != NULL && strcmp(name, (*pages)->name) != 0) {
        pages++;
    }
    return *pages;
}
