/* The record of one thing that went wrong in a run. It goes unchanged from the
 * run to the screen, through workers' lines and files (failure_json.c).
 *
 * Its first part says what went wrong, so that two can be compared. That does
 * not say where, when or on which node it happened. Its texts are:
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

#include <cjson/cJSON.h>
#include <stdbool.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/checks/safety/stall_kind.h"
#include "sim/engine/run/simulation.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/workers/process/child.h"

#define FAILURE_WHAT_SIZE 48u /* Bytes for `what` and `rule`. */
#define FAILURE_CHECK_SIZE 96u
#define FAILURE_SITE_SIZE 384u
#define FAILURE_KIND_SIZE 1024u
#define FAILURE_HEADLINE_SIZE 512u
#define FAILURE_DETAIL_SIZE 1024u
#define FAILURE_LINE_SIZE 1280u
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

/* Decide by the enums, the flags and `unmet`. It has no pointers, so that a
 * child process can fill it in. */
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

    /* The rest describes one run, and no comparison reads it. Files of earlier
     * releases lack it, so each field may be empty. */
    uint64_t step;             /* In which a property was violated. */
    char pointer[64];          /* JSON pointer of the missed expectation. */
    enum sim_stall_kind stall; /* How the cluster was stuck, if it was. */
    bool is_allowed;           /* --allow waives it. See failures.h. */
    char headline[FAILURE_HEADLINE_SIZE]; /* Its title, for one run. */
    char detail[FAILURE_DETAIL_SIZE];     /* The check's own message. */
    /* All of it in one line, for JSON: "election_safety was violated in step
     * 812". A screen prints wording_of_failure() instead. */
    char problem[FAILURE_LINE_SIZE];
};

enum failure_type failure_type_of(const struct sim_run_result *result);

/* Describes one missed expectation. `rule` names the rule of "keeps_rules". */
void failure_of_miss(struct failure *failure, const struct sim_unmet *miss,
                     const char *rule);

/* Sets its `problem` to what printf() would print, which may include that. */
[[gnu::format(printf, 2, 3)]] void failure_set_problem(struct failure *failure,
                                                       const char *format, ...);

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

/* Makes a failure from the texts that name it. */
void failure_read(struct failure *failure, const char *what, const char *check,
                  const char *kind, const char *rule);

/* Sets the enums, the flags and `unmet` from those texts. */
void failure_classify(struct failure *failure);

/* Sets its site, which may be "". */
void failure_read_site(struct failure *failure, const char *site);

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

/* Files and JSON call a property by its identifier, and screens by its title.
 * Returns the title for a failure's `what`, or else `what` itself. */
const char *failure_title(const char *what);

/* --- in JSON (failure_json.c) --------------------------------------------- */

/* How much of a failure an object has. The object's owner adds `problem`,
 * because the formats have different keys for that. */
enum failure_form {
    FAILURE_OF_RUN,   /* All, in the line of a run. */
    FAILURE_OF_SWEEP, /* All, with failure_identifier() as its "kind". */
    FAILURE_OF_CAUSE, /* Only "what", such a "kind" and "site". */
    FAILURE_OF_FILE,  /* The first part, in a saved failure. */
};

/* Writes members into the open object. */
void failure_put(struct sim_json_writer *json, const struct failure *failure,
                 enum failure_form form);

/* Returns the failure in such an object. A member that is missing or has
 * another type leaves its field empty. */
struct failure failure_from_json(const cJSON *object, enum failure_form form);

#endif
