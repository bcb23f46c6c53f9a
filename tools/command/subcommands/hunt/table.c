/* Prints the tables of a hunt (a mutation test): a row for each mutant, and one
 * for each nemesis with how often a find required it, that is, vanished without
 * it. A "start" is one search for one mutant. */
#include "tools/command/subcommands/hunt/internal.h"

#include <string.h>

#include "tools/command/cli/grid.h"
#include "tools/command/cli/tally.h"

/* Adds the mutant's cells for the columns "caught by" and "expected". */
static void add_caught_by(const struct hunt *hunt, size_t mutant,
                          struct grid *grid)
{
    const struct corpus_mutant *known = &hunt->corpus->mutants[mutant];
    struct tally tally = {0};
    char cell[HUNT_CELL_SIZE];
    for (uint32_t k = 0; k < hunt->options.starts; k++) {
        const struct hunt_start *start = hunt_start_of(hunt, mutant, k);
        if (hunt__is_found(start)) {
            tally_add(&tally, start->what);
        }
    }
    tally_print(&tally, hunt_found(hunt, mutant), cell, sizeof cell);
    grid_add(grid, "%s", cell);
    cell[strcspn(cell, " ,")] = '\0'; /* Only the first stays. */
    grid_add(grid, "%s", corpus_expects(known, cell) ? "" : known->expected);
}

/* Counts once each kind of fault, such as "crash", that the find required. */
static void tally_required(const struct hunt *hunt,
                           const struct hunt_start *start, struct tally *tally)
{
    const struct hunt_scenario *scenario = &hunt->scenarios[start->scenario];
    if (start->n_needed == 0) {
        tally_add(tally, start->any_of_several ? "any of several" : "none");
    }
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        bool first = start->needed[i];
        for (uint32_t j = 0; j < i && first; j++) {
            first = !start->needed[j] ||
                    strcmp(scenario->actions[j], scenario->actions[i]) != 0;
        }
        if (first) {
            tally_add(tally, scenario->actions[i]);
        }
    }
}

static void add_required_cell(const struct hunt *hunt, size_t mutant,
                              struct grid *grid)
{
    struct tally tally = {0};
    char cell[HUNT_CELL_SIZE];
    uint32_t judged = 0;
    for (uint32_t k = 0; k < hunt->options.starts; k++) {
        const struct hunt_start *start = hunt_start_of(hunt, mutant, k);
        if (hunt__is_found(start) && start->n_open == 0) {
            judged++;
            tally_required(hunt, start, &tally);
        }
    }
    tally_print(&tally, judged, cell, sizeof cell);
    grid_add(grid, "%s", cell);
}

static void add_mutant_row(const struct hunt *hunt, size_t mutant,
                           struct grid *grid)
{
    grid_add(grid, "%s", hunt->corpus->mutants[mutant].name);
    grid_add(grid, "%u of %u", hunt_found(hunt, mutant),
             hunt_begun(hunt, mutant));
    add_caught_by(hunt, mutant, grid);
    for (enum hunt_metric metric = 0; metric <= METRIC_TIME; metric++) {
        uint64_t median;
        uint64_t worst;
        hunt__measure(hunt, mutant, metric, &median, &worst);
        grid_add(grid, "%s", hunt__format(median, metric).text);
        grid_add(grid, "%s", hunt__format(worst, metric).text);
    }
    add_required_cell(hunt, mutant, grid);
}

static void print_mutant_table(const struct hunt *hunt, bool markdown,
                               FILE *out)
{
    static const char *const heads[] = {
        "mutant", ">found", "caught by",       "expected",
        ">seeds", ">worst", ">steps",          ">worst",
        ">time",  ">worst", "required nemeses"};
    struct grid *grid = grid_new(heads, sizeof heads / sizeof heads[0]);
    for (size_t m = 0; m < hunt->corpus->count; m++) {
        add_mutant_row(hunt, m, grid);
    }
    grid_finish(grid, markdown, out);
}

static void add_nemesis_row(const struct hunt *hunt, uint32_t scenario,
                            uint32_t i, struct grid *grid)
{
    const struct hunt_scenario *known = &hunt->scenarios[scenario];
    uint32_t drawn = 0;
    uint32_t needed = 0;
    uint32_t mutants = 0;
    for (size_t m = 0; m < hunt->corpus->count; m++) {
        uint32_t before = needed;
        for (uint32_t k = 0; k < hunt->options.starts; k++) {
            const struct hunt_start *start = hunt_start_of(hunt, m, k);
            if (hunt__is_found(start) && start->n_open == 0 &&
                start->scenario == scenario) {
                drawn += start->drawn[i] ? 1 : 0;
                needed += start->needed[i] ? 1 : 0;
            }
        }
        mutants += needed > before ? 1 : 0;
    }
    grid_add(grid, "%s", known->path);
    grid_add(grid, "/nemeses/%u", i);
    grid_add(grid, "%s", known->nemeses[i]);
    grid_add(grid, "%u", drawn);
    grid_add(grid, "%u", needed);
    grid_add(grid, "%u", mutants);
}

static void print_nemesis_table(const struct hunt *hunt, bool markdown,
                                FILE *out)
{
    static const char *const heads[] = {"scenario", "position",  "nemesis",
                                        ">drawn",   ">required", ">mutants"};
    struct grid *grid = grid_new(heads, sizeof heads / sizeof heads[0]);
    uint32_t count = 0;
    for (uint32_t s = 0; s < hunt->n_scenarios; s++) {
        for (uint32_t i = 0; i < hunt->scenarios[s].n_nemeses; i++, count++) {
            add_nemesis_row(hunt, s, i, grid);
        }
    }
    if (count > 0) {
        grid_finish(grid, markdown, out);
    } else {
        grid_free(grid);
    }
}

void hunt__print_tables(const struct hunt *hunt, bool markdown, FILE *out)
{
    print_mutant_table(hunt, markdown, out);
    print_nemesis_table(hunt, markdown, out);
}
