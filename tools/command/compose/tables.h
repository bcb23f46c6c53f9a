/* All that the composer chooses from. A defect that it misses shows which row
 * is missing here.
 *
 * A row's `json` is a part of a scenario, with times that suit the default
 * election timeout of 150 to 300 ms. In an action, $N stands for a target, $L
 * for the two ends of links, and $T for a strength. */
#ifndef TOOLS_COMPOSE_TABLES_H
#define TOOLS_COMPOSE_TABLES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Every row begins with this. */
struct compose_row {
    const char *name; /* Its words in the scenario's description. */
    const char *json;
    uint64_t needs;  /* The support that a node must have (compose.h). */
    uint32_t weight; /* Its share of the draws; 0 counts as 1. */
};

enum compose_span {
    COMPOSE_INSTANT, /* The action takes no "for". */
    COMPOSE_ENDS,    /* It stops a node, and ends while later faults act. */
    COMPOSE_LINGERS, /* It may also last until the ending. */
    COMPOSE_GROWS,   /* It lingers, and reaches its strength in steps. */
};

struct compose_fault {
    struct compose_row row;
    enum compose_span span;
};

/* A fault begins at a time, or else at each event of a kind in its window. */
struct compose_start {
    struct compose_row row; /* Its `json` is a nemesis without an action. */
    /* The action that makes the event likely, and for how many milliseconds it
     * lasts; or NULL. If `precedes`, it ends as the window begins. */
    const char *provocation;
    uint32_t provocation_ms;
    bool precedes;
};

struct compose_ending {
    struct compose_row row; /* Its `json` is an action after all has healed. */
    const char *disk;       /* The scenario's "disk", or NULL. */
    bool is_for_good;       /* The action is never undone. */
};

/* A table is an array of `count` structs of `size` bytes. */
struct compose_table {
    const void *rows;
    size_t count, size;
};

/* Nemeses that act from the first fault to the ending, below all the others. */
struct compose_background {
    struct compose_row row;
    const char *nemeses[2]; /* Each lacks its window; unused ones are NULL. */
};

extern const struct compose_table compose_backgrounds, compose_faults,
    compose_starts, compose_endings;

/* These have plain rows. Targets and links come in two tables: by role for a
 * start at a time, and around "it" for a start at an event. */
extern const struct compose_table compose_workloads, compose_targets,
    compose_event_targets, compose_links, compose_event_links;

/* Strengths in milliseconds: below, near and above the election timeout. */
#define COMPOSE_STRENGTHS 5u
extern const uint32_t compose_strengths_ms[COMPOSE_STRENGTHS];

/* These faults let each of three nodes lead, and read all keys from it. */
extern const char compose_rotation[];

#endif
