/* A list of what a scenario expects, with the result of each expectation. Every
 * expectation that limits a run is in it, whether it was checked or not. */
#ifndef SIM_EXPECT_LISTING_H
#define SIM_EXPECT_LISTING_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/base/text.h"
#include "sim/explain/record/timeline.h"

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

    /* The rest is its row on a screen. A cell may be empty. */
    struct sim_phrase name;     /* "elections_at_most", "write k = a" */
    struct sim_phrase limit;    /* "2", "committed" */
    struct sim_phrase measured; /* It is not shown unless it was checked. */
    struct sim_interval window; /* All zero unless it is in "during". */
    struct sim_interval request_time; /* All zero unless it is a request's. */
    uint64_t missed_us; /* When its miss showed; 0 if that was at the end. */
    char *note; /* Sentences below the row, without the last full stop. Owned,
                   or NULL. */
};

/* All zero is an empty list. */
struct sim_expectations {
    struct sim_expectation *items;
    size_t count, capacity;
};

/* Adds an expectation with a text as by printf(). Its name is the first word of
 * `title`. If it was not checked, the text is also its note. The result is
 * valid until the next one is added. */
struct sim_expectation *
sim_expectations_add(struct sim_expectations *list, const char *pointer,
                     const char *title, enum sim_expectation_result result,
                     const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* Replaces the note by a copy of `text`. */
void sim_expectation_set_note(struct sim_expectation *item, const char *text);

/* Returns whether the JSON pointer is below "/expect", or is that of a key such
 * as "expect_value" in a scripted request. */
bool sim_is_expectation(const char *pointer);

/* Returns how many have this result. */
size_t sim_expectations_count(const struct sim_expectations *list,
                              enum sim_expectation_result result);

/* Frees the items, and leaves the list empty. */
void sim_expectations_clear(struct sim_expectations *list);

#endif
