/* The identity of the cause of one failed run. It has no line number, comment,
 * node, step or value, so it survives edits and other seeds. It has the first
 * of these forms that the run and its own diagnosis support:
 *
 *   crash, statement   The node died there, or hung anywhere.
 *   rule, way          That breach led to the failure.
 *   stall, exchange    The cluster was stuck in this way.
 *   check, exchange    Only the symptom is known.
 *
 * Each form may also have a *place*, which is a function and its callers. In
 * the last two forms, it is that of a stuck thread. Finding it takes several
 * more runs, except after a crash.
 *
 * One statement that breaks one rule is one cause. So the input and the callers
 * of a breach only describe its run, and are not compared. If no statement is
 * known, as for an omission, the input takes its place.
 *
 * A part that is not known is "". Users commit identities in their baselines,
 * so a change to what a part holds needs a new version of that format. */
#ifndef TOOLS_IDENTITY_H
#define TOOLS_IDENTITY_H

#include <stdbool.h>

#include "sim/base/json_write.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/triage/failure/failed_run.h"

enum identity_part {
    IDENTITY_CRASH,     /* The error and its place, without line numbers. */
    IDENTITY_RULE,      /* Such as "one_vote". */
    IDENTITY_WAY,       /* How it was broken, such as "forgets_vote". */
    IDENTITY_INPUT,     /* What the node was handling, such as "timer". */
    IDENTITY_STALL,     /* Such as "no_leader". */
    IDENTITY_CHECK,     /* Its name, or the expectations that were missed. */
    IDENTITY_EXCHANGE,  /* The request that keeps failing. */
    IDENTITY_FUNCTION,  /* The guilty function. */
    IDENTITY_CALLERS,   /* Its nearest callers: "count_vote < on_vote". */
    IDENTITY_STATEMENT, /* The source that crashed, with single spaces. */
    IDENTITY_PARTS,
};

/* The crash of an adapter whose step does not end. */
#define IDENTITY_HANG "hang"

/* This stands between two callers. */
#define IDENTITY_CALLED_BY " < "

/* All zero means that no identity was established. */
struct identity {
    char parts[IDENTITY_PARTS][FAILURE_SITE_SIZE];
};

/* Returns the identity of a run, which a worker has made with --identify or
 * with --diagnose. */
struct identity identity_of(const struct failed_run *run);

/* Returns that of a diagnosis in which a broken rule led to the failure. */
struct identity identity_of_breach(const struct diagnosis *diagnosis);

/* Returns the part's name in JSON. */
const char *identity_key(enum identity_part part);

/* Stores the words of `text`, which may be NULL, with single spaces. */
void identity_set(struct identity *identity, enum identity_part part,
                  const char *text);

bool identity_is_empty(const struct identity *identity);

bool identity_has(const struct identity *identity, enum identity_part part);

/* Returns it without the parts in which the runs of one defect often differ:
 * the way, the input and the callers. */
struct identity identity_coarse(const struct identity *identity);

/* Returns whether finding the run's guilty statement, in a Raft whose source
 * can be traced, may add to its identity. Only a program has threads that can
 * be stuck. */
bool identity_needs_trace(const struct failed_run *run, bool is_program);

/* Returns a hash of the check that the run has failed, and of as much of its
 * identity as is known without that statement and without reading a source. It
 * is not 0. */
uint64_t identity_signature(const struct failed_run *run);

/* Returns the source of the run's guilty statement in the form of an identity's
 * part, to be freed. It is "" if that is not known. */
char *identity_guilty_statement(const struct failed_run *run);

/* Returns the rest of an identity's statement after the condition that stands
 * in front of a bare line such as "abort();". That is all of it otherwise. */
const char *identity_without_condition(const char *statement);

/* Removes the comments from a line of C, Go or the like, or else of Python. */
void identity_remove_comments(char *line, bool is_python);

/* Returns whether it names no place in the source, so that unrelated defects
 * are likely to share it. */
bool identity_is_ambiguous(const struct identity *identity);

/* Orders identities as strcmp() does. 0 means the same cause. */
int identity_compare(const struct identity *a, const struct identity *b);

/* Returns whether they are equal but for their places and inputs. */
bool identity_is_alike(const struct identity *a, const struct identity *b);

/* Returns whether both have a place, and those differ as far as both go. */
bool identity_is_elsewhere(const struct identity *a, const struct identity *b);

/* Returns whether they are equal, or `run` only lacks what a trace would add.
 * That groups failures, but must never excuse one. */
bool identity_fits(const struct identity *run, const struct identity *cause);

/* Returns whether only the symptom is known, and nothing of the defect. */
bool identity_is_symptom(const struct identity *identity);

/* Returns "rule one_vote, function take_ask", to be freed. */
char *identity_describe(const struct identity *identity);

/* Writes it as the member `key`, unless it is empty. */
void identity_put(struct sim_json_writer *json, const char *key,
                  const struct identity *identity);

/* Reads such a member. Returns false if it is NULL or invalid. */
[[nodiscard]] bool identity_read(struct identity *identity,
                                 const cJSON *member);

#endif
