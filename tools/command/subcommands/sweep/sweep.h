/* A sweep runs many seeds of some scenarios in worker processes.
 *
 * Outcomes are taken in a fixed order, so the output is the same for any number
 * of workers. A failure is on disk before it is printed.
 *
 * The corpus is the saved failures in the folder `request.failures`. They are
 * replayed before the first seed, each in a worker of its own. */
#ifndef TOOLS_SWEEP_H
#define TOOLS_SWEEP_H

#include "tools/command/subcommands/sweep/report.h"
#include "tools/command/triage/causes/reference.h"
#include "tools/command/workers/jobs/plan.h"

struct sweep_options {
    struct run_request request;       /* Options of each run, such as --node. */
    const struct sim_node_type *type; /* Type of that node. */
    struct plan plan;    /* Workers and limits; the sweep adds the runs. */
    const char *program; /* raftsim's name, as typed. */
    const char *const *scenarios; /* Paths. */
    uint32_t n_scenarios;
    struct seeds seeds;  /* The seeds to run with each scenario. */
    bool by_time;        /* Whether only --time limits the seeds. */
    uint64_t stop_after; /* Number of failures that ends the sweep, or 0. */
    bool corpus;         /* Whether the saved failures are replayed first. */
    bool names_build;    /* Whether the report names the node's build. */
    struct reference *reference; /* What tells old failures from new ones. */
    FILE *out;                   /* Stream on which failures are printed. */
};

struct sweep_corpus_file;

struct sweep {
    struct sweep_options options;
    struct sweep_corpus_file *corpus; /* In the order of their names. */
    size_t n_corpus;
    struct sweep_report report;
    bool has_clusters;      /* Whether any run may have several nodes. */
    struct scratch scratch; /* Temporary files. */
    enum driver_end end;    /* Why the sweep ended. */
};

/* Reads the scenarios. Returns false, after printing why, if one is not valid.
 * The caller frees the sweep, whatever is returned. */
bool sweep_init(struct sweep *sweep, const struct sweep_options *options);

/* Runs the sweep until it ends or is interrupted. It shows a progress bar on a
 * terminal, and elsewhere prints a line on stderr now and then. */
void sweep_run(struct sweep *sweep);

/* Makes the decision, and saves the findings that fail.
 * Returns false, after printing why, if a file cannot be written. */
bool sweep_judge(struct sweep *sweep);

/* Returns the path of the first saved failure that `fits` accepts, or NULL. */
const char *sweep_first_saved(const struct sweep *sweep,
                              bool (*fits)(const struct failed_run *failure));

/* Writes a web page into `folder` for each saved failure that can be replayed.
 * Returns false, after printing why, if one cannot be made (pictures.c). */
bool sweep_make_pages(const struct sweep *sweep, const char *folder);

/* Returns the first replayable failure as a Mermaid diagram, which the caller
 * frees, or NULL (pictures.c). */
char *sweep_draw_first(const struct sweep *sweep);

void sweep_free(struct sweep *sweep);

/* The files that were made for scenarios from streams (stdin or a pipe). */
struct sweep_streams {
    struct strvec paths;
    bool made_folder; /* Whether their folder had to be created. */
};

/* Replaces each stream in `files` by a saved file. Returns false, after
 * printing why, if a scenario is not valid or cannot be saved. */
bool sweep_streams_save(struct sweep_streams *streams, struct strvec *files,
                        const struct run_request *request);

/* Frees `streams`. Unless `keep`, removes the files, and also their `folder`
 * (`request->failures`) if sweep_streams_save() created it. */
void sweep_streams_end(struct sweep_streams *streams, const char *folder,
                       bool keep);

/* --- inside the sweep ----------------------------------------------------- */

/* Sets `end` to DRIVER_GIVEN_UP, and prints an error, if a scenario file has
 * changed during the sweep (scenarios.c). */
void sweep__look_for_changes(struct sweep *sweep);

/* Reads the corpus, if there is one. Returns false, after printing why, if it
 * cannot be read, or if a file in it is not a saved failure (corpus.c). */
bool sweep__read_corpus(struct sweep *sweep);

/* Replays the corpus, and prints a line for each failure. */
enum driver_end sweep__replay_corpus(struct sweep *sweep);

void sweep__free_corpus(struct sweep *sweep);

#endif
