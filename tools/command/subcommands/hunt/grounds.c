/* Gives each mutant of a mutation test its "ground", the list of scenarios that
 * it is run with, and reads those scenarios. */
#include "tools/command/subcommands/hunt/internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

/* Sets `*index` to the position of this path in `hunt->scenarios`, and reads
 * the scenario if it is new. Returns false if it is not valid. */
static bool find_or_add_scenario(struct hunt *hunt, const char *path,
                                 uint32_t *index)
{
    for (*index = 0; *index < hunt->n_scenarios; ++*index) {
        if (strcmp(hunt->scenarios[*index].path, path) == 0) {
            return true;
        }
    }
    hunt->n_scenarios++; /* It must be freed even if it is invalid. */
    return hunt__read_scenario(&hunt->scenarios[*index], &hunt->options.request,
                               path);
}

/* Like find_or_add_scenario(), for the ground of these paths, in this order. */
static bool find_or_add_ground(struct hunt *hunt, const char *const *paths,
                               size_t count, uint32_t *index)
{
    for (*index = 0; *index < hunt->n_grounds; ++*index) {
        const struct hunt_ground *known = &hunt->grounds[*index];
        bool is_same = known->n_scenarios == count;
        for (size_t i = 0; is_same && i < count; i++) {
            is_same = strcmp(known->paths[i], paths[i]) == 0;
        }
        if (is_same) {
            return true;
        }
    }
    struct hunt_ground *added = &hunt->grounds[hunt->n_grounds++];
    *added = (struct hunt_ground){sim_calloc(count, sizeof *added->scenarios),
                                  (const char **)paths, (uint32_t)count};
    bool good = true;
    for (size_t i = 0; good && i < count; i++) {
        good = find_or_add_scenario(hunt, paths[i], &added->scenarios[i]);
    }
    return good;
}

bool hunt__assign_grounds(struct hunt *hunt)
{
    const struct hunt_options *options = &hunt->options;
    const struct corpus *corpus = hunt->corpus;
    size_t most = options->n_scenarios;
    for (size_t m = 0; m < corpus->count; m++) {
        most += corpus->mutants[m].scenarios.count;
    }
    hunt->scenarios = sim_calloc(most, sizeof *hunt->scenarios);
    hunt->grounds = sim_calloc(corpus->count, sizeof *hunt->grounds);
    hunt->ground_of = sim_calloc(corpus->count, sizeof *hunt->ground_of);
    for (size_t m = 0; m < corpus->count; m++) {
        const struct corpus_mutant *mutant = &corpus->mutants[m];
        bool general = options->only_general || mutant->scenarios.count == 0;
        const char *const *paths =
            general ? options->scenarios : mutant->scenarios.items;
        size_t count = general ? options->n_scenarios : mutant->scenarios.count;
        if (!find_or_add_ground(hunt, paths, count, &hunt->ground_of[m])) {
            if (!general) {
                fprintf(stderr, "Mutant %s names this scenario.\n",
                        mutant->name);
            }
            return false;
        }
    }
    return true;
}

void hunt__free_grounds(struct hunt *hunt)
{
    for (uint32_t i = 0; i < hunt->n_scenarios; i++) {
        hunt__free_scenario(&hunt->scenarios[i]);
    }
    for (uint32_t i = 0; i < hunt->n_grounds; i++) {
        free(hunt->grounds[i].scenarios);
    }
    free(hunt->scenarios);
    free(hunt->grounds);
    free(hunt->ground_of);
}
