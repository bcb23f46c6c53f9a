/* A list of what a scenario expects, with the result of each expectation. Every
 * expectation that limits a run is in it, whether it was checked or not. */
#ifndef SIM_EXPECT_LISTING_H
#define SIM_EXPECT_LISTING_H

#include <stddef.h>

#include "sim/base/text.h"

enum sim_expectation_result {
    SIM_EXPECTATION_MET,
    SIM_EXPECTATION_MISSED,
    SIM_EXPECTATION_NOT_CHECKED,
};

struct sim_expectation {
    struct sim_phrase pointer; /* "/expect/during/0/elections_at_most" */
    struct sim_phrase title;   /* Its key and limit: "elections_at_most 2". */
    enum sim_expectation_result result;
    /* What was measured and over which time, or why nothing was. Owned. */
    char *text;
};

/* All zero is an empty list. */
struct sim_expectations {
    struct sim_expectation *items;
    size_t count, capacity;
};

/* Adds an expectation with a text as by printf(). */
void sim_expectations_add(struct sim_expectations *list, const char *pointer,
                          const char *title, enum sim_expectation_result result,
                          const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* Returns how many have this result. */
size_t sim_expectations_count(const struct sim_expectations *list,
                              enum sim_expectation_result result);

/* Frees the items, and leaves the list empty. */
void sim_expectations_clear(struct sim_expectations *list);

#endif
