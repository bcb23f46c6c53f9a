/* Tests the table of options that describe a run (struct run_request): which
 * commands take them, and that they reach a worker process unchanged. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "tools/command/cli/help.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/subcommands/help/pages.h"
#include "tools/command/workers/runner/request.h"

static bool takes_option(const struct help_page *command, const char *name)
{
    struct option_table table;
    options_list(&table, command->options, command->name);
    for (size_t i = 0; i < table.count; i++) {
        if (strcmp(table.rows[i].name, name) == 0) {
            return true;
        }
    }
    return false;
}

/* A row names its commands in a string, which the compiler cannot check. */
Test(request, is_taken_by_the_commands_that_its_rows_name)
{
    for (const struct option_row *row = run_request_rows; row->name != NULL;
         row++) {
        for (const char *at = row->commands; *at != '\0';) {
            char name[32];
            size_t size = strcspn(at, " ");
            snprintf(name, sizeof name, "%.*s", (int)size, at);
            const struct help_page *command = help_find(help_pages, name);
            cr_expect(command != NULL && takes_option(command, row->name),
                      "--%s: %s", row->name, name);
            at += size + (at[size] == ' ');
        }
    }
}

/* Workers are `raftsim run` or, for a corpus, `raftsim replay`. An option that
 * they do not take would be lost. */
Test(request, can_pass_on_each_option_that_has_a_reach)
{
    for (const struct option_row *row = run_request_rows; row->name != NULL;
         row++) {
        if (row->forwarding != FORWARD_NEVER) {
            bool is_of_replay =
                row->commands != NULL && strcmp(row->commands, "replay") == 0;
            cr_expect(takes_option(help_find(help_pages,
                                             is_of_replay ? "replay" : "run"),
                                   row->name),
                      "--%s", row->name);
            cr_expect(row->type->write != NULL, "--%s", row->name);
        }
    }
}

Test(request, arrives_at_a_worker_as_it_was)
{
    const char *file = "-a b.json";
    const struct run_request sent = {
        .seed = {.given = true, .value = 0},
        .node = "python3 my raft.py",
        .max_steps = {.given = true, .value = 0},
        .max_time_us = 1000001,
        .seeds = {.given = true, .range = {0, UINT64_MAX}},
        .failures = "--f",
        .strict = true,
    };
    struct run_request got = {.node = NULL};
    struct option_table table;
    int first = 0;
    struct strvec words = run_request_argv(&sent, "x", "run", &file, 1);
    options_list(&table, run_request_rows, "run");
    cr_assert_eq(options_parse(&table, (int)words.count - 1,
                               (char **)words.items + 1, &got, &first),
                 OPTIONS_GOOD);
    cr_expect(got.seed.given && got.seed.value == 0);
    cr_expect_str_eq(got.node, sent.node);
    cr_expect(got.max_steps.given && got.max_steps.value == 0);
    cr_expect_eq(got.max_time_us, sent.max_time_us);
    cr_expect(got.seeds.range.first == 0 && got.seeds.range.last == UINT64_MAX);
    cr_expect_str_eq(got.failures, sent.failures);
    cr_expect_eq(got.max_alike, 10);
    cr_expect(got.json && !got.strict);
    cr_expect_str_eq(words.items[1 + first], file);
    strvec_free(&words);
}
