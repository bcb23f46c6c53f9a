/* The file of a saved failure has all that is needed to reproduce it:
 *
 *   format               It is "raftsim failure 1".
 *   version, compiler    They describe the raftsim that made the run.
 *   file, seed           They say what was run.
 *   node                 It names the Raft, unless that is the built-in one.
 *   machine_version      It comes with "node"; see machine.h.
 *   binary               It names the build, if the node's program does.
 *   max_steps, max_time_us  They are there if the run had such limits.
 *   failure              It has "what", "check", "kind" and "rule" (failure.h),
 *                        and a "text" that describes this one failure.
 *   steps, time_us, hash They describe the whole run.
 *   guilty               It has "step" and "rule", if they are known
 * (root_cause.h). rate                 It has the fields of rate.h, if `test`
 * measured them. faults               Its lines say which fault struck when.
 *   last_steps           It has the last lines of the trace.
 *   scenario             It is expanded; see sim/scenario/expand.h.
 *   decisions            See sim/run/recording_json.h.
 *
 * A run that could not be repeated when it was saved, such as one whose node
 * ended the process ("what": "died"), has no decisions. It is repeated from the
 * seed. */
#ifndef TOOLS_ARTIFACT_H
#define TOOLS_ARTIFACT_H

#include "sim/random/recording.h"
#include "tools/command/cli/input.h"
#include "tools/command/failure/failure.h"
#include "tools/command/failure/rate.h"
#include "tools/command/failure/root_cause.h"
#include "tools/command/runner/runner.h"

#define ARTIFACT_FORMAT "raftsim failure 1"

/* It holds a saved failure that was read from its file. */
struct artifact {
    struct failure failure;
    struct root_cause root_cause;
    struct rate rate;
    char *text; /* It tells people what happened. */
    /* It has lines of the trace, each with its newline, or is "". */
    char *last_steps;
    char *file;               /* This is the scenario's path. */
    char *node;               /* It names the implementation (load/node.h). */
    uint64_t machine_version; /* It is 0 if the file has none (machine.h). */
    /* It names the build that failed, or is NULL if that is unknown. */
    char *binary;
    uint64_t seed;
    uint64_t max_steps;   /* SIM_UNLIMITED means no limit. */
    uint64_t max_time_us; /* It limits virtual time; 0 means no limit. */
    uint64_t hash;
    uint64_t steps;
    struct input_text expanded; /* This is the scenario's text. */
    struct sim_scenario *scenario;
    struct sim_recording *recording; /* It is NULL if there are no decisions. */
};

/* Repeats a run that failed with `outcome` to record it, and saves it in
 * `directory`, which it creates if needed. Returns the path, to be freed, or
 * NULL after printing an error on stderr. It never leaves a partial file. */
char *artifact_save(const char *directory, const char *file,
                    const struct input_text *text,
                    const struct runner_options *options,
                    const struct runner_outcome *outcome, bool differs);

/* Does the same, without decisions, for a run that cannot be repeated here,
 * such as one that ended its process. Each line of `last_steps` ends in a
 * newline. Only the run's limits and its node are taken from `limits`. */
char *artifact_save_unrecorded(const char *directory, const char *file,
                               const struct input_text *text, uint64_t seed,
                               const struct runner_options *limits,
                               const struct failure *failure,
                               const char *message, const char *last_steps);

/* Adds a rate to the file at `path`, or prints why it cannot. */
void artifact_add_rate(const char *path, const struct rate *rate);

/* Returns whether files can probably be saved there, and prints on stderr if
 * they cannot. It creates nothing. */
bool artifact_check_folder(const char *directory);

/* Returns DIRECTORY/NAME-SEED.json, to be freed. NAME is `file` without folders
 * and ".json", and `text` is its content. If that path holds anything but such
 * a failure of this scenario as it is now, it tries NAME-SEED-WHAT.json, then
 * NAME-SEED-WHAT-2.json and so on, so that no file is lost. */
char *artifact_path(const char *directory, const char *file,
                    const struct input_text *text, uint64_t seed,
                    const char *what);

/* Returns that NAME as a part of `file`, and sets `*size` to its length. */
const char *artifact_name(const char *file, size_t *size);

/* Reads a saved failure. Returns false after printing on stderr what is wrong.
 * The caller clears the artifact in both cases. */
bool artifact_read(const char *path, struct artifact *artifact);

/* Returns whether the text is meant as a saved failure, not as a scenario. */
bool artifact_recognize(const struct input_text *text);

/* Returns whether it is a failure of type `what` (failure/failure.h) of the
 * scenario in `file`, which its seed expands to `expanded`. */
bool artifact_matches(const struct input_text *text, const char *file,
                      const char *expanded, const char *what);

/* Parses the text as artifact_read() does. */
bool artifact_parse(const char *path, const struct input_text *text,
                    struct artifact *artifact);

/* Returns the saved words on what went wrong. If there are none, it calls
 * failure_print() with `room`, which has FAILURE_TEXT_SIZE bytes. */
const char *artifact_description(const struct artifact *artifact, char *room);

/* Sets the options so that their next run is the saved one. */
void artifact_prepare_replay(const struct artifact *artifact,
                             struct sim_options *options);

/* Returns whether the node failed at its very first input. */
bool artifact_fails_at_start(const struct artifact *artifact);

/* Returns whether the file and the type both name a build, and not the same. */
bool artifact_has_other_binary(const struct artifact *artifact,
                               const struct sim_node_type *type);

void artifact_clear(struct artifact *artifact);

#endif
