/* A failure says what went wrong in a run, so that two can be compared. It does
 * not say where, when or on which node that happened. Its texts are:
 *
 *   what                       kind
 *   a property's name          the identifier of its check
 *   "contract"                 the same, for a misuse of the simulator
 *   "expectation"              the JSON pointers that were not met
 *   "step_limit"               (none)
 *   "time_limit"               (none)
 *   "not_repeatable"           (none)
 *   "died"                     how the process ended: "killed by SIGSEGV"
 *
 * The first two are compared by their `check`, which can say more than the
 * kind. Neither depends on the words of a message.
 *
 * A program is a node that runs as a child process. The check of its crash is
 * "contract.program_crashed: " plus error and place, "KeyError in raft.py:120".
 *
 * The death of an adapter also has a site: its error and its place, as in
 * "crash in term_at@log.c:31". Older files lack it, and match every site.
 *
 * An unmet "/expect/keeps_rules" also names the rule of Raft that was broken.
 * If a file lacks that name, the failure matches every rule.
 */
#ifndef TOOLS_FAILURE_H
#define TOOLS_FAILURE_H

#include <stdbool.h>

#include "sim/base/text.h"
#include "sim/engine/run/simulation.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/workers/process/child.h"

#define FAILURE_WHAT_SIZE 48u /* Bytes for `what` and `rule`. */
#define FAILURE_CHECK_SIZE 96u
#define FAILURE_SITE_SIZE 384u
#define FAILURE_KIND_SIZE 1024u
#define FAILURE_TEXT_SIZE (FAILURE_WHAT_SIZE + FAILURE_KIND_SIZE + 2)

enum failure_type {
    FAILURE_NONE,
    FAILURE_EXPECTATION,    /* The scenario's "expect" was not met. */
    FAILURE_CONTRACT,       /* A node misused the simulator's interface. */
    FAILURE_STEP_LIMIT,     /* The run reached its limit of steps. */
    FAILURE_TIME_LIMIT,     /* The run reached its virtual time limit. */
    FAILURE_NOT_REPEATABLE, /* Two runs of one seed differed. */
    FAILURE_DIED,           /* The process of the run ended early. */
    FAILURE_VIOLATION,      /* A property was violated. */
};

/* How the process of a run ended before its report. */
enum failure_death {
    DEATH_NONE,      /* No death, or one that this release does not know. */
    DEATH_SIGNAL,    /* Ended by a signal, such as SIGSEGV. */
    DEATH_EXIT,      /* Ended by a call of exit(). */
    DEATH_SILENCE,   /* Killed for printing nothing for too long. */
    DEATH_CPU_LIMIT, /* Killed for its processor time. */
    DEATH_LONG_LINE, /* Killed for printing an overlong line. */
    DEATH_GARBAGE,   /* Killed for output that is no run's report. */
    DEATH_STOPPED,   /* Ended at a limit, while its run made steps. */
};

/* The kind of an expectation that a run did not meet. */
enum failure_demand {
    DEMAND_STEP,        /* A scripted action of the scenario must happen. */
    DEMAND_RULES,       /* No rule of Raft may be broken. */
    DEMAND_UPPER_BOUND, /* A maximum, such as "terms_at_most". */
    DEMAND_REQUEST,     /* The result of a scripted write or read. */
    DEMAND_OTHER,       /* Any other key of "expect". */
};

#define FAILURE_WHOLE_RUN UINT32_MAX /* No time window: the whole run. */

struct failure_expectation {
    enum failure_demand demand;
    uint32_t window; /* Index in /expect/during, or FAILURE_WHOLE_RUN. */
    char key[32];    /* Its key, such as "log"; "" for DEMAND_STEP. */
    /* The rest of its JSON pointer after `key`, such as "/0". For DEMAND_STEP,
     * the whole pointer of the action, such as "/faults/2". For
     * DEMAND_REQUEST, what follows that: "/read/expect_value". */
    char within[32];
};

/* Decide by the enums, the flags and `unmet`. The texts are for files and
 * reports, and only failure_text.c makes or parses them. */
struct failure {
    enum failure_type type;
    enum failure_death death;     /* DEATH_NONE if its process lives on. */
    char what[FAILURE_WHAT_SIZE]; /* Property or type; "" for no failure. */
    /* Identifier of the failed check ("contract.two_writes_in_step"), or "". */
    char check[FAILURE_CHECK_SIZE];
    char kind[FAILURE_KIND_SIZE]; /* Detail, such as "killed by SIGSEGV". */
    char rule[FAILURE_WHAT_SIZE]; /* Broken rule of Raft ("one_vote"), or "". */
    char site[FAILURE_SITE_SIZE]; /* Where an adapter died, or "". */
    bool is_crash;                /* The node is a program, and has crashed. */
    struct failure_expectation unmet[SIM_MAX_UNMET]; /* Missed expectations. */
    uint32_t n_unmet; /* 0 for other types, or if they are unknown. */
};

enum failure_type failure_type_of(const struct sim_run_result *result);

/* Describes one missed expectation. `rule` names the rule of "keeps_rules". */
void failure_of_miss(struct failure *failure, const char *pointer,
                     const char *rule);

/* Describes a run that has ended, by the one failure that stands for it. All of
 * them are in failures.h. An interrupted run is not a failure. With
 * `differs`, a repetition was different, which gives FAILURE_NOT_REPEATABLE. */
void failure_of(struct failure *failure, const struct sim_run_result *result,
                bool differs);

/* Describes a process that died. `end` is NULL if it was killed for printing
 * something that is not the report of a run. */
void failure_of_death(struct failure *failure, const struct child_end *end);

/* Returns whether the process was killed for taking too long. */
bool failure_is_hang(const struct failure *failure);

/* Returns whether the cluster made no progress. */
bool failure_is_stall(const struct failure *failure);

/* Returns whether a step of a program did not end. */
bool failure_is_hung_program(const struct failure *failure);

/* Returns whether it was killed so, and no single step is known to hang. */
bool failure_is_slow_run(const struct failure *failure);

/* Returns the unmet expectation that stands for the result: a broken rule, or
 * else the first. */
const struct sim_unmet *failure_unmet(const struct sim_run_result *result);

/* Returns the failure's message, which `result` owns, or "". */
const char *failure_message(const struct sim_run_result *result);

/* Returns whether the same thing went wrong, as far as is known. An empty
 * check, kind or rule matches any. */
bool failure_equal(const struct failure *a, const struct failure *b);

/* Like failure_equal(), for a Raft whose lines an edit may have moved. */
bool failure_equal_after_edit(const struct failure *a, const struct failure *b);

/* Returns one word: the rule that was broken, or else `what`. */
const char *failure_name(const struct failure *failure);

/* Returns what distinguishes failures of the same name: the identifier of the
 * check, or else the kind. */
const char *failure_identifier(const struct failure *failure);

/* Returns the narrowest name that --allow takes: the check, rule or `what`. */
const char *failure_check_name(const struct failure *failure);

/* Returns that name without the line number of a program's crash. */
const char *failure_lasting_check(const struct failure *failure);

/* Returns whether its check, its rule or its `what` is among these names. */
bool failure_is_allowed(const struct failure *failure,
                        const struct strvec *names);

/* Adds to `remarks`, a run's notes, that --allow has waived this failure. */
void failure_remark_allowed(const struct failure *failure,
                            struct sim_remarks *remarks);

/* Reads a failure from the texts in a file or in a worker's line. */
void failure_read(struct failure *failure, const char *what, const char *check,
                  const char *kind, const char *rule);

/* Adds the site from such a source, which may be "". */
void failure_read_site(struct failure *failure, const char *site);

/* Like failure_read(), for a report, which has failure_identifier() in place of
 * check and kind. */
void failure_read_identifier(struct failure *failure, const char *what,
                             const char *identifier, const char *rule);

/* Returns the JSON pointer of an expectation: "/expect/during/1/leader". */
struct sim_phrase
failure_pointer(const struct failure_expectation *expectation);

/* Updates the failure after item `from` of /expect/during has moved to `to`. */
void failure_move_window(struct failure *failure, uint32_t from, uint32_t to);

/* Returns the exit code that `raftsim run` has for such a failure. */
enum exit_code failure_exit_code(enum failure_type type);

/* Returns why the failure cannot be shrunk, as a literal without a full stop,
 * or NULL if it can. `has_control` means that --control names a second, correct
 * Raft, which must pass the shrunk scenario. */
const char *failure_unshrinkable(const struct failure *failure,
                                 bool has_control);

/* Writes "election_safety.second_leader_in_term" or "died: killed by SIGSEGV"
 * into `text`, which has FAILURE_TEXT_SIZE bytes, and returns it. */
const char *failure_print(const struct failure *failure, char *text);

struct failure_words {
    char text[640];
};

/* Files and JSON call a property by its identifier, and screens by its title.
 * Returns a failure's `what` or its problem as a screen shows it: "Election
 * Safety was violated in step 812". Other failures keep their words. */
struct failure_words failure_titled(const char *words);

#endif
