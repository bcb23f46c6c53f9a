/* The identity of the cause of one failed run. It has no line number, node,
 * step or value, so it survives edits and other seeds. It has the first of
 * these forms that the run and its own diagnosis support:
 *
 *   crash, function, statement   The node died or hung there.
 *   rule, function               That breach led to the failure.
 *   stall, exchange, function    The cluster was stuck in this way.
 *   check, exchange, function    Only the symptom is known.
 *
 * In the last two forms, the function is that of a stuck thread.
 *
 * A part that is not known is "". Finding the guilty function takes several
 * more runs, so most identities lack it, except those of crashes. Users commit
 * identities in their baselines, so a change to what a part holds needs a new
 * version of that format. */
#ifndef TOOLS_IDENTITY_H
#define TOOLS_IDENTITY_H

#include <stdbool.h>

#include "sim/base/json_write.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/failure/failed_run.h"

enum identity_part {
    IDENTITY_CRASH,     /* The error and its place, without line numbers. */
    IDENTITY_RULE,      /* Such as "one_vote". */
    IDENTITY_STALL,     /* Such as "no_leader". */
    IDENTITY_CHECK,     /* Its name, or the expectations that were missed. */
    IDENTITY_EXCHANGE,  /* The request that keeps failing. */
    IDENTITY_FUNCTION,  /* The guilty function. */
    IDENTITY_STATEMENT, /* The source that crashed, with single spaces. */
    IDENTITY_PARTS,
};

/* All zero means that no identity was established. */
struct identity {
    char parts[IDENTITY_PARTS][FAILURE_SITE_SIZE];
};

/* Returns the identity of a run, which a worker has made with --identify or
 * with --diagnose. */
struct identity identity_of(const struct failed_run *run);

bool identity_is_empty(const struct identity *identity);

/* Returns whether it names no place in the source, so that unrelated defects
 * are likely to share it. */
bool identity_is_ambiguous(const struct identity *identity);

/* Orders identities as strcmp() does. 0 means the same cause. */
int identity_compare(const struct identity *a, const struct identity *b);

/* Returns whether they are equal but for their functions. */
bool identity_is_alike(const struct identity *a, const struct identity *b);

/* Returns whether a run with the identity `run` counts as having `cause`: they
 * are equal, or `run` only lacks the function. */
bool identity_fits(const struct identity *run, const struct identity *cause);

/* Returns whether only the symptom is known, and nothing of the defect. */
bool identity_is_symptom(const struct identity *identity);

/* Returns "rule one_vote, function take_ask", to be freed. */
char *identity_describe(const struct identity *identity);

/* Writes the member "identity", unless it is empty. */
void identity_put(struct sim_json_writer *json,
                  const struct identity *identity);

/* Reads that member of `object`. Returns false if it is missing or invalid. */
bool identity_read(struct identity *identity, const cJSON *object);

#endif
