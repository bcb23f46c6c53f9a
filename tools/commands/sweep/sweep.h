/* A sweep: many seeds of some scenarios, over worker processes.
 *
 * Seeds come in batches (tools/run/batches.h). A worker runs one batch of one
 * scenario at a time: all scenarios with one batch, then all with the next one.
 * A node that was loaded, which may keep something between runs, has a process
 * of its own for each batch; that of the built-in one goes on. A worker may
 * crash, hang, leak or print garbage: that takes only this worker, the seed at
 * which it was counts as failed ("died"), and another worker goes on with the
 * seed after it. What led there is asked of a further worker, which runs that
 * seed alone and tells its story.
 *
 * Whoever is done when, what is told comes in the order of batches and
 * scenarios, so it is the same whatever the number of workers. A failure is on
 * disk before it is told.
 *
 * With a corpus, the failures that are kept there are replayed before the first
 * seed, a worker each.
 */
#ifndef TOOLS_SWEEP_H
#define TOOLS_SWEEP_H

#include <stdio.h>

#include "tools/commands/sweep/report.h"
#include "tools/run/request.h"

struct sweep_options {
    struct run_request
        request;            /* it names a node, and a directory of failures */
    const char *program;    /* as typed: for the commands that repeat a run */
    const char *executable; /* its path: what the workers run */
    const char *const *scenarios; /* paths */
    uint32_t n_scenarios;
    struct seeds seeds;
    bool by_time;           /* seeds has no end of its own */
    uint64_t time_us;       /* then no further batch is begun; 0: no limit */
    uint32_t shard, shards; /* this part, from 1, of so many */
    uint32_t workers;
    bool reuses_workers;   /* a process may run batch after batch */
    uint64_t silence_us;   /* wall time of a run */
    uint64_t memory_bytes; /* of a worker; 0: no limit */
    bool single;           /* each seed is a batch, as a run takes seconds */
    uint64_t stop_after;   /* so many failures; 0: never */
    bool corpus;           /* those that are there are replayed first */
    FILE *out;             /* where failures are told */
};

/* A scenario as it was when the sweep began. */
struct sweep_text {
    char *text;
    size_t size;
};

struct sweep_old_failure;

struct sweep {
    struct sweep_options options;
    struct sweep_old_failure *corpus; /* what is to be replayed, by name */
    size_t n_corpus, corpus_capacity;
    struct sweep_report report;
    struct sweep_text *texts; /* of the scenarios */
    bool interrupted;
    bool stopped; /* there were enough failures */
    bool failed;  /* given up: a worker did not do its work, or something could
                     not be written, which was said */
};

/* Reads the scenarios. False, after saying so on stderr, if one is not good. To
 * be freed in any case. */
bool sweep_init(struct sweep *sweep, const struct sweep_options *options);

/* Runs it to its end, or until it is interrupted: with a progress bar on a
 * terminal, and now and then a line on stderr elsewhere. */
void sweep_run(struct sweep *sweep);

/* Where a failure of a scenario, by its place, is saved; to be freed. */
char *sweep_failure_path(const struct sweep *sweep, uint32_t scenario,
                         const struct sweep_failure *failure);

void sweep_free(struct sweep *sweep);

#endif
