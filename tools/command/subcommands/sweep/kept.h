/* What became of the failures of a corpus: files of runs that failed once, each
 * of which was replayed before a sweep began. A part of the report of a sweep.
 */
#ifndef TOOLS_SWEEP_KEPT_H
#define TOOLS_SWEEP_KEPT_H

#include <stdbool.h>
#include <stdio.h>

#include "tools/command/cli/command.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/replay_state.h"

struct sweep_kept {
    char *file;                 /* its name in the corpus */
    uint64_t content;           /* a hash of the file's bytes */
    char *was;                  /* what went wrong when it was kept */
    struct replay_facts replay; /* Its end is not REPLAY_INTERRUPTED. */
    struct failed_run run;      /* as it ended now. Its `what` and `problem` are
                                      empty if nothing goes wrong */
};

/* All zero: there is no corpus. */
struct sweep_corpus {
    bool wanted;              /* there is one, if only an empty one */
    struct sweep_kept *items; /* by file */
    size_t count, capacity;
};

/* Returns the state under which a sweep counts it. A run that has diverged is
 * counted as that, even if it fails. */
enum replay_state sweep_kept_state(const struct sweep_kept *kept);

/* These are the words of `sweep --corpus`, by state. */
extern const struct replay_labels sweep_kept_words[REPLAY_STATES];

/* Whether something goes wrong in it now, or it is outdated. */
bool sweep_kept_fails(const struct sweep_kept *kept);

/* What became of it, in a line without its name; to be freed: "diverged at step
 * 77, and nothing fails any more; it was: …" */
char *sweep_kept_text(const struct sweep_kept *kept);

void sweep_kept_free(struct sweep_kept *kept);

/* Puts one, which it takes over, in its place by file. */
void sweep_corpus_add(struct sweep_corpus *corpus, struct sweep_kept kept);

/* NULL if there is none of that name. */
struct sweep_kept *sweep_corpus_find(const struct sweep_corpus *corpus,
                                     const char *file);

uint64_t sweep_corpus_count(const struct sweep_corpus *corpus,
                            enum replay_state state);

/* The highest exit code of those that fail. */
enum exit_code sweep_corpus_code(const struct sweep_corpus *corpus);

/* The line of one: "corpus, swarm-7.json: still failing: …" */
void sweep_kept_print(const struct sweep_kept *kept, FILE *out);

/* A line of all, if there is a corpus. */
void sweep_corpus_print(const struct sweep_corpus *corpus, FILE *out);

/* Whether `other`, of the report `path`, can be joined. EXIT_AS_EXPECTED; or,
 * after saying so on stderr, EXIT_BAD_INPUT if a file was not the same in both,
 * and EXIT_BROKEN if its replay ended differently. */
enum exit_code sweep_corpus_compare(const struct sweep_corpus *corpus,
                                    const struct sweep_corpus *other,
                                    const char *path);

/* Adds what `other` has. */
void sweep_corpus_join(struct sweep_corpus *corpus,
                       const struct sweep_corpus *other);

void sweep_corpus_clear(struct sweep_corpus *corpus);

#endif
