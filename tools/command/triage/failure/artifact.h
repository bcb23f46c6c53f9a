/* Writes and reads saved failures, which the code calls artifacts. Such a file
 * is JSON, with all that is needed to reproduce a run that failed:
 *
 *   format             "raftsim failure 1"
 *   version, compiler  the raftsim that made the run
 *   revision           the commit that it was built from, if that is known
 *   file, seed         the scenario's path, and the seed
 *   node               the Raft, unless that is the built-in one
 *   machine_version    a label: see machine.h
 *   binary             the node's build, if its program names one
 *   max_steps, max_time_us  the run's limits, if it had any
 *   failure            "what", "check", "kind", "rule" and "site" (failure.h),
 *                      the "text" of this one failure, the "error" that a
 *                      program has reported as its crash, and that crash's
 *                      "fingerprint"
 *   diagnosis          the stack of a crash or a hang, for people to read
 *   exemptions         with "node": their names (exemptions.def), or "none"
 *   steps, time_us, hash  the length and the hash of the whole run
 *   guilty             the first "step" to break a "rule" of Raft, if known
 *   identity           that of its cause (identity.h), if that was traced
 *   place              then also its first "functions", and its "line"
 *   rate               how often other seeds failed, if `test` measured it
 *   faults             the lines of the trace at which faults struck
 *   last_steps         the last lines of the trace
 *   server_file        the text of a shipped server's file (server_copy.h)
 *   scenario           the scenario, with its random choices made
 *   decisions          the random decisions (sim/engine/run/recording_json.h)
 *
 * A run that could not be repeated when it was saved, such as one whose node
 * ended the process ("what": "died"), has no decisions. It is repeated from the
 * seed. */
#ifndef TOOLS_ARTIFACT_H
#define TOOLS_ARTIFACT_H

#include "tools/command/cli/input.h"
#include "tools/command/triage/failure/guilty_place.h"
#include "tools/command/triage/failure/rate.h"
#include "tools/command/triage/failure/root_cause.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/runner.h"

#define ARTIFACT_FORMAT "raftsim failure 1"

/* A saved failure that was read from its file. */
struct artifact {
    struct failure failure;
    struct root_cause root_cause; /* First step that broke a rule of Raft. */
    struct guilty_place place;    /* Where in the source it was broken. */
    struct rate rate;             /* How often other seeds failed alike. */
    char *text;                   /* Message of the failure. */
    char *error;       /* The crash that its program reported, or "". */
    char *fingerprint; /* See program_fingerprint(). Up to 1.1.0, it is "". */
    /* The last lines of the trace, each with its newline, or "". */
    char *last_steps;
    char *file;               /* Path of the scenario. */
    char *node;               /* The Raft, as a value of --node. */
    bool is_of_this_release;  /* It was judged by the same rules. */
    uint64_t machine_version; /* Its label (machine.h), or 0. */
    /* Name of the build that failed, or NULL if that is unknown. */
    char *binary;
    char *server_file; /* Text of a shipped server's file, or NULL. */
    char *exemptions;  /* The node's, or NULL if they are not known. */
    uint64_t seed;
    uint64_t max_steps;         /* SIM_UNLIMITED means no limit. */
    uint64_t max_time_us;       /* Limit on virtual time, or 0 for none. */
    uint64_t hash;              /* Hash of all steps of the run. */
    uint64_t steps;             /* Number of inputs that its nodes handled. */
    uint64_t time_us;           /* Virtual time at its end, or 0 if unknown. */
    struct input_text expanded; /* Scenario text, with its choices made. */
    struct sim_scenario *scenario;
    struct sim_recording *recording; /* Random decisions, or NULL. */
};

/* Repeats a run that failed with `outcome` to record it, and saves it in
 * `directory`, which it creates if needed. `text` is the scenario in `file`;
 * `differs` means that the run was not reproducible. Returns the path, to be
 * freed, or NULL after printing an error. It never leaves a partial file. */
char *artifact_save(const char *directory, const char *file,
                    const struct input_text *text,
                    const struct runner_options *options,
                    const struct runner_outcome *outcome, bool differs);

/* Like artifact_save(), without decisions, for a run that cannot be repeated,
 * such as one that ended its process. Each line of `last_steps` ends in a
 * newline. Only the run's limits and its node are taken from `limits`. */
char *artifact_save_unrecorded(const char *directory, const char *file,
                               const struct input_text *text, uint64_t seed,
                               const struct runner_options *limits,
                               const struct failure *failure,
                               const char *message, const char *last_steps,
                               const struct diagnosis *diagnosis);

/* Adds a rate to the file at `path`, or prints why it cannot. */
void artifact_add_rate(const char *path, const struct rate *rate);

/* Does the same with a place, unless that is unknown or the file has one. */
void artifact_add_place(const char *path, const struct guilty_place *place);

/* Returns whether files can probably be saved there, and prints on stderr if
 * they cannot. It creates nothing. */
bool artifact_check_folder(const char *directory);

/* Returns DIRECTORY/NAME-SEED.json, to be freed. NAME is `file` without folders
 * and ".json", and `text` is its content. If anything but the same failure has
 * that name, it adds the failure's type: NAME-SEED-died.json, then
 * -died-2.json. `hash` is that of the run, or 0 for a run that is saved without
 * decisions. */
char *artifact_path(const char *directory, const char *file,
                    const struct input_text *text, uint64_t seed,
                    const struct failure *failure, uint64_t hash);

/* Lets the file at `*path` replace an earlier one of its scenario and seed that
 * has the same failure at the same known place. `*path` then names that. */
void artifact_replace_same_cause(char **path);

/* The subfolder for the shrunk scenarios, which are named like their failures.
 */
#define ARTIFACT_SHRUNK_FOLDER "shrunk"

/* Returns the NAME of artifact_path() within `file`; `*size` is its length. */
const char *artifact_name(const char *file, size_t *size);

/* Reads a saved failure. Returns false after printing on stderr what is wrong.
 * The caller calls artifact_clear() in both cases. */
bool artifact_read(const char *path, struct artifact *artifact);

/* Returns whether the text is meant as a saved failure, not as a scenario. */
bool artifact_recognize(const struct input_text *text);

/* Parses the text as artifact_read() does. */
bool artifact_parse(const char *path, const struct input_text *text,
                    struct artifact *artifact);

struct sim_json;

/* Returns the member "failure" of an open file, without validating it. */
struct failure artifact_read_failure(struct sim_json *json);

/* Returns the saved message, or a description in `buffer` (FAILURE_TEXT_SIZE)
 * if there is no message, an expectation failed or the process died. */
const char *artifact_description(const struct artifact *artifact, char *buffer);

/* Sets the options so that their next run is the saved one. */
void artifact_prepare_replay(const struct artifact *artifact,
                             struct sim_run_options *options);

/* Loads the Raft for the failure at `path`, as run_request_load() does. If that
 * is its shipped server, whose file has changed since, a copy of the earlier
 * file becomes the node of both `artifact` and `request`. */
enum exit_code artifact_load_node(struct artifact *artifact, const char *path,
                                  struct run_request *request,
                                  const struct command_line *line,
                                  const struct sim_node_type **type);

/* Returns whether it was saved on another simulated machine. */
bool artifact_has_other_machine(const struct artifact *artifact,
                                const struct sim_node_type *type);

/* Returns whether the file and `type` name different builds of the node. */
bool artifact_has_other_binary(const struct artifact *artifact,
                               const struct sim_node_type *type);

/* Returns whether `type` has an exemption from the failed property or rule that
 * the saved node did not have. */
bool artifact_lacks_exemption(const struct artifact *artifact,
                              const struct sim_node_type *type);

void artifact_clear(struct artifact *artifact);

#endif
