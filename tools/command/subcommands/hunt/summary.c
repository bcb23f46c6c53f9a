/* Prints the summary of a hunt (a mutation test): mutants found and missed,
 * time to detection, and false alarms of the control, the unmutated build. */
#include "tools/command/subcommands/hunt/internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"

static void print_control_result(const struct hunt *hunt, FILE *out)
{
    uint64_t runs = 0;
    uint64_t steps = 0;
    uint64_t cpu_us = 0;
    uint32_t over = 0;
    uint32_t begun = 0;
    for (uint32_t k = 0; k < hunt->n_controls; k++) {
        const struct hunt_control *control = &hunt->controls[k];
        runs += control->runs;
        steps += control->steps;
        cpu_us += control->cpu_us;
        over += control->over ? 1 : 0;
        begun += control->begun ? 1 : 0;
    }
    if (hunt_false_alarms(hunt) == 0 && over > 0) {
        terminal_print(out, TERMINAL_GOOD, "Control clean");
    } else {
        fputs("Control", out);
    }
    fprintf(out,
            ": %" PRIu64 " runs, %" PRIu64
            " steps, %s of a core, %u of %u trials.\n",
            runs, steps, sim_seconds_cut(cpu_us, 1).text, over, begun);
    if (hunt__count_shared(hunt) > 0) {
        terminal_print(out, TERMINAL_BAD, "FALSE ALARM");
        fprintf(out,
                ": %u of the runs that detected a mutant end in the same way "
                "in the control, so they do not count.\n",
                hunt__count_shared(hunt));
    }
    for (uint32_t k = 0; k < hunt->n_controls; k++) {
        const struct hunt_control *control = &hunt->controls[k];
        if (control->what[0] != '\0') {
            terminal_print(out, TERMINAL_BAD, "FALSE ALARM");
            fprintf(out, " of the control: %s in %s, seed %" PRIu64 ".\n",
                    control->what, hunt->scenarios[control->scenario].path,
                    control->seed);
        }
    }
}

/* Prints how many mutants were found by at least `enough` searches each. */
static void print_found(const struct hunt *hunt, uint32_t enough, FILE *out)
{
    const struct corpus *corpus = hunt->corpus;
    size_t good = 0;
    size_t count = 0;
    for (size_t m = 0; m < corpus->count; m++) {
        if (corpus->mutants[m].escapes == NULL) {
            good += hunt_found(hunt, m) >= enough ? 1 : 0;
            count++;
        }
    }
    terminal_print(out, good == count ? TERMINAL_GOOD : TERMINAL_BAD,
                   sim_phrase("%zu of %zu mutants found", good, count).text);
    fprintf(out, " in at least %u of %u trials", enough, hunt->options.starts);
    for (size_t m = 0, n = 0; m < corpus->count; m++) {
        if (corpus->mutants[m].escapes == NULL &&
            hunt_found(hunt, m) < enough) {
            fprintf(out, "%s %s", n++ == 0 ? "; not" : ",",
                    corpus->mutants[m].name);
        }
    }
    fputs(".\n", out);
}

/* Prints the result for the mutants that the hunt is expected to miss. */
static void print_expected_misses(const struct hunt *hunt,
                                  const char *paragraph_gap, FILE *out)
{
    for (size_t m = 0; m < hunt->corpus->count; m++) {
        const struct corpus_mutant *mutant = &hunt->corpus->mutants[m];
        if (mutant->escapes != NULL) {
            fprintf(out, "%s %s: %s\n%s", mutant->name,
                    hunt_found(hunt, m) > 0
                        ? "was found, although expected to escape"
                        : "escapes, as expected",
                    mutant->escapes, paragraph_gap);
        }
    }
}

/* Prints a ground (a set of scenarios) and the mutants that name it. */
static void print_ground(const struct hunt *hunt, uint32_t index,
                         const char *paragraph_gap, FILE *out)
{
    const struct hunt_ground *ground = &hunt->grounds[index];
    size_t n = 0;
    for (size_t m = 0; m < hunt->corpus->count; m++) {
        const struct corpus_mutant *mutant = &hunt->corpus->mutants[m];
        if (hunt->ground_of[m] != index || mutant->scenarios.count == 0 ||
            hunt->options.only_general) {
            continue;
        }
        for (uint32_t i = 0; i < ground->n_scenarios && n == 0; i++) {
            fprintf(out, "%s%s", i == 0 ? "Hunted only in " : ", ",
                    hunt->scenarios[ground->scenarios[i]].path);
        }
        fprintf(out, "%s %s", n == 0 ? ":" : ",", mutant->name);
        n++;
    }
    if (n > 0) {
        fprintf(out, ".\n%s", paragraph_gap);
    }
}

/* Prints the median over all mutants of each one's median time to detection. */
static void print_median_time(const struct hunt *hunt, FILE *out)
{
    uint64_t *medians = sim_calloc(hunt->corpus->count, sizeof *medians);
    for (size_t m = 0; m < hunt->corpus->count; m++) {
        uint64_t worst;
        hunt__measure(hunt, m, METRIC_TIME, &medians[m], &worst);
    }
    uint64_t median = hunt__median_of(medians, hunt->corpus->count);
    fprintf(out, "Median time to detection over all mutants: %s.\n",
            hunt__format(median, METRIC_TIME).text);
    free(medians);
}

void hunt_print(const struct hunt *hunt, uint32_t enough, bool markdown,
                FILE *out)
{
    const char *paragraph_gap = markdown ? "\n" : "";
    hunt__print_tables(hunt, markdown, out);
    print_found(hunt, enough, out);
    fputs(paragraph_gap, out);
    print_expected_misses(hunt, paragraph_gap, out);
    for (uint32_t i = 0; i < hunt->n_grounds; i++) {
        print_ground(hunt, i, paragraph_gap, out);
    }
    print_median_time(hunt, out);
    fputs(paragraph_gap, out);
    print_control_result(hunt, out);
}
