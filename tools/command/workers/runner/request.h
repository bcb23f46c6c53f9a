/* A request holds what a user's options ask of the runs of a scenario.
 *
 * A new option is a field and a row in this file. The commands that the row
 * names then parse it, show it in their help, and pass it on to workers and to
 * the commands that reproduce a run, as far as `forwarding` says. The rows
 * stand in this header so that fields and rows cannot drift apart.
 */
#ifndef TOOLS_REQUEST_H
#define TOOLS_REQUEST_H

#include <stddef.h>

#include "sim/checks/safety/survivable.h"
#include "sim/engine/run/simulation.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/workers/runner/draws.h"

/* The name of the check that a node relies on no more than POSIX promises about
 * unsynced folders. `raftsim test` makes it by comparing two runs. */
#define RULE_FOLDER_SYNCED "folder_synced"

/* The values of the options; run_request_rows below describes each. A request
 * owns no memory, and all zero means that no option is given. */
struct run_request {
    struct option_number seed; /* Replaces the scenario's own, if given. */
    const char *node; /* NULL means builtin, or the node of a saved failure. */
    const struct sim_node_type *type; /* `node` once loaded, or NULL. */
    bool skip_start_check; /* Whether not to test that a node starts. */
    struct strvec set;     /* Values of --set: KEY=VALUE. */
    bool rules;    /* Whether breaking a rule of Raft's paper fails a run. */
    bool portable; /* Whether to expect only what every Raft does. */
    uint64_t election_timeout_us;   /* Timeout to scale all times to, or 0. */
    struct strvec allow;            /* Checks whose failures are waived. */
    struct option_number max_steps; /* Limit on simulated events. */
    uint64_t max_time_us;           /* Limit on virtual time, or 0. */
    /* The election timeout to which an episode is scaled, if the report is to
     * list its sites for single faults; or else 0. */
    uint64_t episode_timeout_us;
    uint64_t memory_bytes;     /* Limit on this process, or 0. */
    const char *without;       /* Faults to omit: "/nemeses/3", or NULL. */
    bool no_checks;            /* Whether to check no property. */
    uint64_t double_check;     /* N: every Nth seed runs twice; 0: none. */
    char draws[DRAWS_SIZE];    /* Seeds of random settings, or "". */
    bool until_failure;        /* Whether to stop at the first failure. */
    struct option_seeds seeds; /* The range of seeds to run. */
    struct sim_continuation continuation; /* The failures to go on after. */
    bool keep_going;   /* Whether to repeat a run past each survivable check. */
    bool spares_nodes; /* See runner_keep_failed_nodes(). */
    bool by_message;   /* Whether to do that for each kind of message. */
    bool identify;     /* Whether JSON has each failure's guilty step. */
    bool diagnose;     /* Whether it also has the guilty statement. */
    bool guided;       /* Whether coverage steers later runs. */
    const char *failures;        /* Directory for saved failures, or NULL. */
    uint64_t max_alike;          /* Limit on the listed failures of one kind. */
    struct option_number search; /* How many seeds to try if a replay passes. */
    bool strict;       /* Whether e.g. a fault without effect fails the run. */
    const char *trace; /* File to write each step to, or NULL. */
    bool step_numbers; /* Whether the trace numbers its steps. */
    bool verbose, quiet; /* Whether to print the trace too; or only failures. */
    bool json, brief; /* Whether to print JSON; and without costly metrics. */
    bool sources; /* Whether JSON has the files that the nodes have loaded. */
    /* Unless it is NULL, this is added to `set` as the key "only_rule". */
    const char *only_rule;
    /* The command may excuse a death, and so needs the failures before it. */
    bool excuses_deaths;
    /* Unless it is NULL, run_request_edit() names in it what it has dropped
     * from a scenario or changed for the Raft. It is not an option. */
    struct sim_remarks *changes;
    bool samples, lines; /* Whether JSON has each wait; and line coverage. */
};

/* Parsers and printers (request_options.c): request_node is for the field
 * `node`, and so on. */
extern const struct option_type request_node, request_without, request_draws,
    request_seeds, request_set, request_allow, request_election_timeout,
    request_continue_after, request_continue_at;

/* The options, in the order in which help pages and command lines list them. */
static const struct option_row run_request_rows[] = {
    {.name = "seed",
     .letter = 's',
     .value = "N",
     OPTION_FIELD(struct run_request, seed),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run shrink explain view",
     .help = "Run with this seed instead of the scenario's own: 0 to "
             "18446744073709551615, decimal or 0x hexadecimal."},
    {.name = "node",
     .value = "RAFT",
     .type = &request_node,
     .offset = offsetof(struct run_request, node),
     .hint = HINT_NODE,
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run test sweep replay shrink explain view",
     .help = "The Raft to run: FILE.py in Python, a FOLDER in Go, FILE.json "
             "for a server in C, C++ or Rust, the path of a program or a "
             "shared object with a '/' in it, a command line such as 'ruby "
             "my_raft.rb', an adapter's name, or 'builtin'. See 'raftsim help "
             "nodes' (default: 'builtin'; for a saved failure, the one that "
             "failed)."},
    {.name = "set",
     .value = "KEY=VALUE",
     .type = &request_set,
     .offset = offsetof(struct run_request, set),
     .hint = HINT_KEY,
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run check test sweep shrink explain view measure compare "
                 "hunt",
     .help = "Change a key of each scenario, as if its file said so. KEY is a "
             "path such as raft.election_timeout or faults.0.at; VALUE is JSON "
             "that needs no quotation marks, such as 300ms, 150ms..300ms or "
             "[1,2], or null to remove the key. May be given several times. "
             "See 'raftsim help set'."},
    {.name = "rules",
     OPTION_FIELD(struct run_request, rules),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run test sweep shrink explain view measure compare hunt",
     .help =
         "Expect each scenario to keep the rules of the paper too, as "
         "\"keeps_rules\": true in its \"expect\" does: a run fails at the "
         "first step that breaks one. Defects are found in far fewer "
         "seeds, but an implementation that follows other rules fails "
         "although it does no harm. 'raftsim test' always checks the rules."},
    {.name = "allow",
     .value = "CHECK",
     .type = &request_allow,
     .offset = offsetof(struct run_request, allow),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run test sweep",
     .help = "Waive a known defect: a run that fails this check ends there, "
             "and is counted and named but does not fail. CHECK is a check's "
             "identifier, a property, or another name from a report, such as "
             "'died' or 'step_limit'. Each failure of a run needs a waiver of "
             "its own. That of a violation also covers the broken rule that "
             "has led to it. May be given several times."},
    {.name = "continue-after",
     .value = "CHECK",
     .type = &request_continue_after,
     .offset = offsetof(struct run_request, continuation.checks),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run shrink explain view",
     .help = "Go on after this check has failed, as a test with a baseline "
             "does, and as \"continue_after\" in a scenario does. That is "
             "possible only for checks that find a risk and not yet damage. "
             "May be given several times."},
    {.name = "only-at",
     .value = "MESSAGE",
     .type = &request_continue_at,
     .offset = offsetof(struct run_request, continuation.messages),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run shrink explain view",
     .help = "With --continue-after: go on only if the node was sending or "
             "handling this kind of message, as \"continue_at\" in a scenario "
             "does. May be given several times."},
    {.name = "portable",
     OPTION_FIELD(struct run_request, portable),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run sweep shrink explain view measure",
     .help = "Expect only what every correct Raft does, as 'raftsim test' "
             "does. The counts and deadlines of \"expect\" are dropped, all "
             "steps are optional, and \"keeps_promises\" is set. Messages stay "
             "in order for a node that assumes so, and links are not narrow "
             "for one without back pressure. Keys of --set keep their values."},
    {.name = "election-timeout",
     .value = "TIME",
     .type = &request_election_timeout,
     .offset = offsetof(struct run_request, election_timeout_us),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run sweep shrink explain view hunt",
     .help = "Adapt each scenario to an implementation that keeps its own "
             "election timeout of about TIME. All times and rates are scaled "
             "so that the default, 150ms, becomes TIME; other timeouts that "
             "the scenario sets are dropped."},
    {.name = "max-steps",
     .letter = 'm',
     .value = "N",
     OPTION_FIELD(struct run_request, max_steps),
     .max = OPTION_JSON_MAX,
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run sweep",
     .help = "Stop each run after N steps. It is then undecided, and counts as "
             "failed: exit status 1."},
    {.name = "max-virtual-time",
     .value = "TIME",
     .type = &option_duration,
     .offset = offsetof(struct run_request, max_time_us),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run sweep",
     .help = "Stop each run before anything that happens later than TIME, in "
             "virtual time: 500ms, 1.5s, 5m or 1h. It is then undecided, and "
             "counts as failed: exit status 1."},
    {.name = "max-memory",
     .value = "SIZE",
     .type = &option_size,
     .offset = offsetof(struct run_request, memory_bytes),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run replay explain",
     .help = "Limit the address space, as 'raftsim test' and 'raftsim sweep' "
             "do for each worker (default: an adapter may fill half of the "
             "machine's memory)."},
    {.name = "without",
     .value = "LIST",
     .type = &request_without,
     .offset = offsetof(struct run_request, without),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run explain view",
     .help = "Leave nemeses out, such as /nemeses/3,/nemeses/7 (counted from "
             "0). They never act, and all other random choices stay the same."},
    {.name = "no-checks",
     OPTION_FIELD(struct run_request, no_checks),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run",
     .help = "Check no property and record no coverage, to measure what both "
             "cost. The run and its hash stay the same."},
    {.name = "double-check",
     .value = "N",
     OPTION_FIELD(struct run_request, double_check),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run sweep",
     .help = "Run every Nth seed (those that N divides) twice, side by side, "
             "and compare the two runs step by step; 1 is every seed. If they "
             "differ, the run is not reproducible: raftsim prints both sides "
             "of the first step that differs, and exits with 3."},
    {.name = "draws",
     .value = "SEEDS",
     .type = &request_draws,
     .offset = offsetof(struct run_request, draws),
     .forwarding = FORWARD_TO_REPRO,
     .commands = "run explain view",
     .help = "Repeat a guided run, which prints these 16 seeds. They replace "
             "--seed for the choices that are made before the run: each "
             "'one_of', and each 'chance' of a nemesis. Every such choice "
             "belongs to one of the 16."},
    {.name = "until-failure",
     OPTION_FIELD(struct run_request, until_failure),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "Stop at the first run that fails. Without --seeds, try seeds "
             "without end, from --seed (default: 1)."},
    {.name = "seeds",
     .value = "A..B",
     .type = &request_seeds,
     .offset = offsetof(struct run_request, seeds),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "Run each FILE with the seeds from A to B, both included: all "
             "files with one seed, then all with the next. Only runs that fail "
             "are printed, one a line, and totals at the end; with --json, "
             "every run."},
    {.name = "worker-seeds",
     .value = "A..B",
     .is_for_workers = true,
     .type = &request_seeds,
     .offset = offsetof(struct run_request, seeds),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "replay",
     .help = "With --json: in place of the replay, run the failure's scenario "
             "with these seeds, for the search of another process."},
    {.name = "guided",
     OPTION_FIELD(struct run_request, guided),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run sweep hunt",
     .help = "Let the runs of many seeds learn from each other which clusters "
             "and faults reach much in few steps. See GUIDED SWEEPS in "
             "'raftsim help sweep'."},
    {.name = "failures",
     .value = "DIR",
     OPTION_FIELD(struct run_request, failures),
     .hint = HINT_DIRECTORY,
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "Save each run that fails to a file in the directory DIR. The "
             "file holds all that is needed to replay the run, even after the "
             "code has changed. See 'raftsim help replay'."},
    {.name = "max-alike",
     .value = "N",
     OPTION_FIELD(struct run_request, max_alike),
     .preset = "10",
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run sweep merge",
     .help = "Of many seeds, list at most N failures of the same kind for each "
             "scenario, and save no more. The others are only counted, and are "
             "in the reports of a sweep."},
    {.name = "search",
     .value = "N",
     OPTION_FIELD(struct run_request, search),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "replay",
     .help =
         "If a failure no longer occurs, look for it with up to N further "
         "seeds of its scenario (default: as many as its rate needs to rule "
         "out chance, up to 2000; without a rate, 100)."},
    {.name = "strict",
     OPTION_FIELD(struct run_request, strict),
     .commands = "run sweep merge",
     .help = "Fail if a part of a scenario tested nothing, such as a crash of "
             "a node that was down. Random faults fail only if no seed had "
             "them, so run some hundred. For the shards of a sweep, give it to "
             "'raftsim merge'."},
    {.name = "trace",
     .letter = 't',
     .value = "FILE",
     OPTION_FIELD(struct run_request, trace),
     .hint = HINT_FILE,
     .commands = "run replay",
     .help = "Write the trace of the run to FILE, one record a step: when it "
             "happened, at which node, what the node received and what it did. "
             "'-' is standard output."},
    {.name = "step-numbers",
     OPTION_FIELD(struct run_request, step_numbers),
     .commands = "run replay",
     .help = "With --trace or --verbose: begin each line of a step with its "
             "number, which 'raftsim explain --step' takes."},
    {.name = "verbose",
     .letter = 'v',
     OPTION_FIELD(struct run_request, verbose),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run replay",
     .help = "Print the trace on standard error during the run, and the whole "
             "summary after it."},
    {.name = "json",
     .letter = 'j',
     OPTION_FIELD(struct run_request, json),
     .commands = "run replay",
     .help = "Print each run's summary as one line of JSON, and nothing else, "
             "on standard output. Seeds and hashes are strings."},
    {.name = "brief",
     .is_for_workers = true,
     OPTION_FIELD(struct run_request, brief),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "With --json: leave out coverage, latencies, the longest wait, "
             "\"in_the_way\", and the last steps of programs that stall, "
             "which makes the runs faster."},
    {.name = "samples",
     .is_for_workers = true,
     OPTION_FIELD(struct run_request, samples),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "With --json: add each single wait that 'raftsim measure' makes "
             "its figures from."},
    {.name = "lines",
     .is_for_workers = true,
     OPTION_FIELD(struct run_request, lines),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "With --json: add the lines of a program's source that have run, "
             "from which 'raftsim test' makes its coverage."},
    {.name = "sources",
     .is_for_workers = true,
     OPTION_FIELD(struct run_request, sources),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "With --json: add the files of code that the nodes have loaded, "
             "by which --against checks that each build runs its own."},
    {.name = "identify",
     .is_for_workers = true,
     OPTION_FIELD(struct run_request, identify),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help =
         "With --json: add the guilty step and its rule to each violation, "
         "by which 'raftsim test' tells causes apart, and where a program's "
         "time went."},
    {.name = "diagnose",
     .is_for_workers = true,
     OPTION_FIELD(struct run_request, diagnose),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "With --json: add the whole diagnosis of 'raftsim explain' to "
             "each failure, with the guilty line. That is much slower."},
    {.name = "keep-going",
     .is_for_workers = true,
     OPTION_FIELD(struct run_request, keep_going),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "With --json: if a run fails a check that it can go on after, "
             "report that with \"continues\": true, and make the run again "
             "with --continue-after."},
    {.name = "spare-nodes",
     .is_for_workers = true,
     OPTION_FIELD(struct run_request, spares_nodes),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "Do not destroy the nodes after a run that has not passed, so "
             "that a crash there does not hide its failure."},
    {.name = "episode-sites",
     .value = "TIME",
     .is_for_workers = true,
     .type = &option_duration,
     .offset = offsetof(struct run_request, episode_timeout_us),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "With --json: list the steps and messages of an episode of "
             "test/single-faults, whose shortest election timeout is TIME."},
    {.name = "per-message",
     .is_for_workers = true,
     OPTION_FIELD(struct run_request, by_message),
     .forwarding = FORWARD_TO_WORKERS,
     .commands = "run",
     .help = "With --keep-going: also report the first failure at each further "
             "kind of message, which \"continues_at\" names."},
    {.name = "quiet",
     .letter = 'q',
     OPTION_FIELD(struct run_request, quiet),
     .commands = "run test sweep",
     .help = "Print only failures and the final verdict, and no progress."},
    {0},
};

/* Returns the value of --node, or "builtin" without one. */
const char *run_request_node(const struct run_request *request);

/* Returns options with the seed, the checks and the limits, and no others. */
struct sim_run_options
run_request_simulation(const struct run_request *request);

/* Loads the Raft that --node names into `*type` and `request->type`. Without
 * --node, it loads `saved`, the node of the saved failure at `path`, into
 * `*type` alone, or the builtin one if `saved` is NULL. `path` and `line`,
 * raftsim's command line, are used only with `saved`. It sets `request->node`,
 * checks that a node starts unless `skip_start_check`, and returns
 * EXIT_AS_EXPECTED on success. Call it before reading a portable scenario. */
enum exit_code run_request_load(struct run_request *request, const char *saved,
                                const char *path,
                                const struct command_line *line,
                                const struct sim_node_type **type);

/* Returns whether the run of this seed is double-checked. */
bool run_request_is_twice(const struct run_request *request, uint64_t seed);

/* Returns a copy of the request for the single run of `seed`. With `twice`,
 * that run is double-checked. */
struct run_request run_request_single(const struct run_request *request,
                                      uint64_t seed, bool twice);

/* Returns false, after printing why, if an option such as --seed would change
 * the run of the saved failure at `path`. Only the node may be another. */
bool run_request_fits_failure(const struct run_request *request,
                              const char *path);

/* Returns the command line of a worker, to be freed: EXECUTABLE COMMAND --json,
 * the options that `command` ("run", "replay") takes, and -- FILE... if there
 * are files. */
struct strvec run_request_argv(const struct run_request *request,
                               const char *executable, const char *command,
                               const char *const *files, size_t n_files);

/* Returns the command line for a person, quoted for a shell, to be freed:
 * "raftsim explain f.json --seed 7 --rules". It has the options that `command`
 * takes and that can change how a run ends. `program` is raftsim's name as
 * typed. `path` may be NULL. */
char *run_request_command(const struct run_request *request,
                          const char *program, const char *command,
                          const char *path);

/* --- the text of a scenario (request_scenario.c) -------------------------- */

/* Takes over the text of a scenario, and returns it as it is to be run. The
 * request is written into the text, so that saved failures and the scenario's
 * hash in a report carry it. A text that is not valid stays as it is. Returns
 * NULL, after printing why, if --set does not fit the scenario at `path`. */
char *run_request_edit(const struct run_request *request, const char *path,
                       char *bytes, size_t *size);

/* Reads the file at `path`, and returns run_request_edit() of its text. */
char *run_request_read(const struct run_request *request, const char *path,
                       size_t *size);

/* Returns whether the file at `path` has "compose": true. Its scenario is then
 * generated from the request's seed, or from the first of its seeds. */
bool run_request_composes(const char *path);

/* Returns false, after printing why, if run_request_composes(`path`). The
 * message says that `command` needs one scenario for all seeds and nodes. */
bool run_request_is_fixed(const char *command, const char *path);

/* Returns a copy of the scenario `text` (free its `bytes`) with the choices of
 * `draws`, if any, made, and with the request's `continuation`. A "compose":
 * true one is generated anew for `seed`. */
struct input_text run_request_instantiate(const struct run_request *request,
                                          const char *path,
                                          const struct input_text *text,
                                          uint64_t seed, const char *draws);

/* Returns whether the scenario at `path` can be run as the request says, and
 * prints why if not. */
bool run_request_check(const struct run_request *request, const char *path);

/* Returns `set` together with `only_rule`, to be freed. */
struct strvec run_request_settings(const struct run_request *request);

#endif
