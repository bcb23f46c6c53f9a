/* What went wrong in a run, so that two failures can be told apart or be found
 * to be the same: not where and when it happened, and to whom, but what.
 *
 *   what                       kind
 *   a property's name          the check that failed, as revision 7f2cc16
 *                              called it (sim_check_kind())
 *   "contract"                 the rule that was broken, in the same way
 *   "expectation"              the places in the scenario that were not met
 *   "step_limit"               (none)
 *   "time_limit"               (none)
 *   "not_repeatable"           (none)
 *   "died"                     how the process ended: "killed by SIGSEGV"
 *
 * The first two have the identifier of the check as well, and are compared by
 * it. A failure that 7f2cc16 saved does not have one: it is compared by its
 * kind, which is why new failures still come with that. No kind depends on the
 * words of a message.
 *
 * The check of a program that crashed is "contract.program_crashed: " and what
 * tells that crash from others. Earlier revisions saved it as
 * "contract.step_refused_input", which therefore matches every crash.
 *
 * An expectation with "/expect/keeps_rules" among its places also has the name
 * of the rule that was broken. One that was saved without it matches every
 * rule.
 */
#ifndef TOOLS_FAILURE_H
#define TOOLS_FAILURE_H

#include <stdbool.h>

#include "sim/base/text.h"
#include "sim/simulation.h"
#include "tools/cli/arguments.h"
#include "tools/cli/command.h"
#include "tools/process/child.h"

#define FAILURE_WHAT_SIZE 48u
#define FAILURE_CHECK_SIZE 96u
#define FAILURE_KIND_SIZE 1024u
#define FAILURE_TEXT_SIZE (FAILURE_WHAT_SIZE + FAILURE_KIND_SIZE + 2)

enum failure_type {
    FAILURE_NONE,
    FAILURE_EXPECTATION,
    FAILURE_CONTRACT,
    FAILURE_STEP_LIMIT,
    FAILURE_TIME_LIMIT,
    FAILURE_NOT_REPEATABLE,
    FAILURE_DIED,
    FAILURE_VIOLATION, /* of a property */
};

/* How the process of a run ended before its report. */
enum failure_death {
    DEATH_NONE, /* it did not, or a file says so in an unknown way */
    DEATH_SIGNAL,
    DEATH_EXIT,
    DEATH_SILENCE,   /* it was killed for its wall time, */
    DEATH_CPU_LIMIT, /* for its processor time, */
    DEATH_LONG_LINE, /* for a line without an end, */
    DEATH_GARBAGE,   /* or for a line that is not the report of its run */
};

/* What the scenario demanded, and did not get. */
enum failure_demand {
    DEMAND_STEP,        /* a step of the script happens */
    DEMAND_RULES,       /* no rule is broken */
    DEMAND_UPPER_BOUND, /* a run that does less meets it as well */
    DEMAND_OTHER,       /* any other expectation */
};

#define FAILURE_WHOLE_RUN UINT32_MAX

struct failure_expectation {
    enum failure_demand demand;
    uint32_t window; /* its position in /expect/during, or FAILURE_WHOLE_RUN */
    char key[32];    /* there: "commits_at_least", "log"; "" for a step */
    char within[32]; /* the key's value, "/0"; or the scenario, "/faults/2" */
};

/* Code decides by the enums, the flags and `unmet`. The texts are what files
 * and reports hold. They are only compared or printed as a whole, and only
 * failure_text.c makes them or takes them apart. */
struct failure {
    enum failure_type type;
    enum failure_death death;
    char what[FAILURE_WHAT_SIZE];   /* empty: nothing went wrong */
    char check[FAILURE_CHECK_SIZE]; /* "contract.two_writes_in_step"; empty:
                                       there is none, or it is not known */
    char kind[FAILURE_KIND_SIZE];
    char rule[FAILURE_WHAT_SIZE]; /* "one_vote"; empty as `check` is */
    bool is_crash;                /* of a program */
    bool may_be_any_crash; /* a program ended the run, for no known error */
    struct failure_expectation unmet[SIM_MAX_UNMET];
    uint32_t n_unmet; /* 0: it is no FAILURE_EXPECTATION, or they are unknown */
};

/* Of a run that ended, or was interrupted, which is no failure. */
void failure_of(struct failure *failure, const struct sim_result *result,
                bool differs);

/* Of a process that died. NULL: it was ended, because it printed something that
 * is not the report of a run. */
void failure_of_death(struct failure *failure, const struct child_end *end);

/* Whether the process did not end by itself, but was ended for its time. */
bool failure_is_hang(const struct failure *failure);

/* Whether a node that is a program crashed. */
bool failure_is_crash(const struct failure *failure);

/* The one of its unmet expectations that stands for it: a broken rule, or else
 * the first. */
const struct sim_unmet *failure_unmet(const struct sim_result *result);

/* What a run that ended says of it, with its numbers; "" if nothing. Valid as
 * long as the result. */
const char *failure_words(const struct sim_result *result);

/* The same thing went wrong, as far as is known: a check, kind or rule that is
 * empty is not. */
bool failure_equal(const struct failure *a, const struct failure *b);

/* In a word: the rule that was broken, or else `what`. */
const char *failure_name(const struct failure *failure);

/* What exactly went wrong, in one text, by which failures with the same name
 * can be counted: the identifier of the check, or else the kind. */
const char *failure_exactly(const struct failure *failure);

/* The narrowest name that --allow takes for it: the check, the rule or `what`.
 */
const char *failure_check_name(const struct failure *failure);

/* Whether its check, its rule or its `what` is among these names. A broken rule
 * does not excuse other expectations that were missed. */
bool failure_is_allowed(const struct failure *failure,
                        const struct arguments *names);

/* Returns whether these names waive a broken rule. */
bool failure_is_rule_allowed(const char *rule, const struct arguments *names);

/* Adds the remark of a run that ended with an allowed failure. */
void failure_remark_allowed(const struct failure *failure,
                            struct sim_remarks *remarks);

/* The failure that a file or a worker's line names by its texts. */
void failure_read(struct failure *failure, const char *what, const char *check,
                  const char *kind, const char *rule);

/* The same for the report of a sweep, which has, in the place of check
 * and kind, what failure_exactly() says. */
void failure_from(struct failure *failure, const char *what,
                  const char *exactly, const char *rule);

/* Takes in the words that were saved with a failure. Releases named a crash
 * after any line with "rror" in it; such a failure matches every crash. */
void failure_read_words(struct failure *failure, const char *words);

/* Returns the place of an expectation: "/expect/during/1/leader". */
struct sim_words failure_pointer(const struct failure_expectation *expectation);

/* Notes that the window at `from` in /expect/during is now at `to`. */
void failure_move_window(struct failure *failure, uint32_t from, uint32_t to);

/* How bad it is, as `raftsim run` would say. */
enum exit_code failure_exit_code(enum failure_type type);

/* Why such a failure cannot be made smaller, in a sentence without its end;
 * NULL if it can. A literal. `controlled`: what is left has to pass without the
 * defect. */
const char *failure_unshrinkable(const struct failure *failure,
                                 bool controlled);

/* "election_safety.second_leader_in_term", "died: killed by SIGSEGV"; `text`
 * has room for FAILURE_TEXT_SIZE bytes. Returns it. */
const char *failure_print(const struct failure *failure, char *text);

#endif
