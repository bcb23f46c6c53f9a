/* Prints the list of causes with which `raftsim test` ends. */
#include <inttypes.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/grid.h"
#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/diagnosis/diagnosis.h"

#define INDENT 2u

static const struct sim_grid_column columns[] = {{"", SIM_LEFT},
                                                 {"", SIM_LEFT},
                                                 {"", SIM_LEFT},
                                                 {"", SIM_LEFT},
                                                 {NULL, SIM_LEFT}};

bool test_is_new(const struct finding *cause)
{
    return cause->fails && cause->standing != STANDING_NONE &&
           cause->standing != STANDING_OPEN &&
           cause->standing != STANDING_UNCONFIRMED;
}

static const char *standing_of(const struct test_verdict *verdict,
                               const struct finding *cause)
{
    if (finding_is_known(cause)) {
        return test_labels[verdict->has_baseline ? TEST_KNOWN : TEST_OLD].word;
    }
    if (cause->is_allowed) {
        return test_labels[TEST_ALLOWED].word;
    }
    if (cause->is_skipped) {
        return "undecided";
    }
    return test_is_new(cause) ? "new" : "";
}

static const char *last_name(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash != NULL ? slash + 1 : path;
}

/* Returns the marked line if there is one, and otherwise the run to look at. */
static struct sim_phrase place_of(const struct finding *cause)
{
    const struct finding_example *example = &cause->example;
    const struct diagnosis_location *location =
        diagnosis_first_location(&example->run.diagnosis);
    if (location != NULL && location->frames->line > 0 &&
        example->run.diagnosis.doubt == NULL) {
        return sim_phrase("%s%s", last_name(location->frames->file),
                          diagnosis_line_suffix(location->frames).text);
    }
    if (example->run.saved_path != NULL) {
        return sim_phrase("%s", last_name(example->run.saved_path));
    }
    return sim_phrase("%s, seed %" PRIu64, example->scenario,
                      example->run.seed);
}

static void put_cause(struct sim_grid *grid, const struct test_verdict *verdict,
                      const struct finding *cause)
{
    sim_grid_put(grid, standing_of(verdict, cause));
    sim_grid_put(grid, test_labels[cause->result].word);
    sim_grid_put(grid, place_of(cause).text);
    sim_grid_put(grid, finding_title(cause));
}

static void put_causes(struct sim_grid *grid,
                       const struct test_verdict *verdict, bool failing)
{
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        if (test_is_cause(verdict, finding) && finding->fails == failing) {
            put_cause(grid, verdict, finding);
        }
    }
}

void test_print_list(const struct test_verdict *verdict, bool only_failing,
                     FILE *out)
{
    struct sim_grid grid = sim_grid_new((struct sim_phrase){""}, columns);
    struct sim_text text = {0};
    put_causes(&grid, verdict, true);
    if (!only_failing) {
        put_causes(&grid, verdict, false);
    }
    for (size_t row = 0; row < sim_grid_rows(&grid); row++) {
        sim_grid_add_row(&text, &grid, row,
                         (struct sim_margins){INDENT, terminal_width(out)});
    }
    if (text.size > 0) {
        terminal_make_plain(text.bytes, TERMINAL_LINES);
        fprintf(out, "\n%s\n", text.bytes);
    }
    free(text.bytes);
    sim_grid_clear(&grid);
}
