/* A sweep: many seeds of some scenarios, over worker processes.
 *
 * It is a plan (jobs/plan.h) with an item for each scenario, so what is
 * printed and reported is the same whatever the number of workers. A failure is
 * on disk before it is printed.
 *
 * With a corpus, the failures that are kept there are replayed before the first
 * seed, a worker each.
 */
#ifndef TOOLS_SWEEP_H
#define TOOLS_SWEEP_H

#include <stdio.h>

#include "tools/command/jobs/plan.h"
#include "tools/command/subcommands/sweep/report.h"

struct sweep_options {
    struct run_request request; /* with a node and a directory of failures */
    const struct sim_node_type *type; /* that node's */
    struct plan plan;    /* how it is run: all but the items and the callback */
    const char *program; /* as typed: for the commands that repeat a run */
    const char *const *scenarios; /* paths */
    uint32_t n_scenarios;
    struct seeds seeds;
    bool by_time;        /* seeds has no end of its own */
    uint64_t stop_after; /* this many failures; 0: never */
    bool corpus;         /* those that are there are replayed first */
    FILE *out;           /* where failures are printed */
};

struct sweep_old_failure;

struct sweep {
    struct sweep_options options;
    struct sweep_old_failure *corpus; /* what is to be replayed, by name */
    size_t n_corpus;
    struct sweep_report report;
    struct input_text
        *texts; /* the scenarios, as they were when the sweep began */
    enum driver_end end;
};

/* Reads the scenarios. Returns false, after printing why, if one is not valid.
 * The caller frees the sweep in any case. */
bool sweep_init(struct sweep *sweep, const struct sweep_options *options);

/* Runs it to its end, or until it is interrupted: with a progress bar on a
 * terminal, and now and then a line on stderr elsewhere. */
void sweep_run(struct sweep *sweep);

/* Returns the file of the first saved failure that `fits`, or NULL. */
const char *sweep_first_saved(const struct sweep *sweep,
                              bool (*fits)(const struct failed_run *failure));

/* Writes a page into `folder` for each saved failure that can be replayed.
 * Returns false, after printing the reason, if one cannot be made (pictures.c).
 */
bool sweep_make_pages(const struct sweep *sweep, const char *folder);

/* Returns the first such failure as a Mermaid diagram, which the caller frees,
 * or NULL (pictures.c). */
char *sweep_draw_first(const struct sweep *sweep);

void sweep_free(struct sweep *sweep);

/* --- inside the sweep ----------------------------------------------------- */

/* Gives up the sweep, and says so, if a file has changed meanwhile and so was
 * swept in two versions (scenarios.c). */
void sweep__look_for_changes(struct sweep *sweep);

/* Reads the corpus, if there is one. Returns false, after printing why, if it
 * cannot be read, or if a file in it is not a saved failure (corpus.c). */
bool sweep__read_corpus(struct sweep *sweep);

/* Replays all of it, and prints a line for each. */
enum driver_end sweep__replay_corpus(struct sweep *sweep);

void sweep__free_corpus(struct sweep *sweep);

#endif
