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
 */
#ifndef TOOLS_FAILURE_H
#define TOOLS_FAILURE_H

#include <stdbool.h>

#include "sim/simulation.h"
#include "tools/process/pool.h"

#define FAILURE_WHAT_SIZE 48u
#define FAILURE_CHECK_SIZE 96u
#define FAILURE_KIND_SIZE 1024u
#define FAILURE_TEXT_SIZE (FAILURE_WHAT_SIZE + FAILURE_KIND_SIZE + 2)

struct failure {
    char what[FAILURE_WHAT_SIZE];   /* empty: nothing went wrong */
    char check[FAILURE_CHECK_SIZE]; /* "contract.two_writes_in_step"; empty:
                                       there is none, or it is not known */
    char kind[FAILURE_KIND_SIZE];
};

/* Of a run that ended, or was interrupted, which is no failure. */
void failure_of(struct failure *failure, const struct sim_result *result,
                bool differs);

/* Whether a node ended the run: it refused its input, or is a program that did
 * not answer. Then that is what went wrong, even if it comes in another step
 * each time. */
bool failure_is_of_node(const struct sim_result *result);

/* Of a process that died. NULL: it was ended, because it printed something that
 * is not the report of a run. */
void failure_of_death(struct failure *failure, const struct pool_end *end);

/* Whether the process did not end by itself, but was ended for its time. */
bool failure_is_hang(const struct failure *failure);

/* "SIGSEGV"; NULL for one without a name here. */
const char *failure_signal_name(int number);

/* What a run that ended says of it, with its numbers; "" if nothing. Valid as
 * long as the result. */
const char *failure_words(const struct sim_result *result);

/* The same thing went wrong, as far as is known: a check or kind that is empty
 * is not. */
bool failure_equal(const struct failure *a, const struct failure *b);

/* What exactly went wrong, in one text, by which failures with the same `what`
 * can be counted: the identifier of the check, or else the kind. */
const char *failure_exactly(const struct failure *failure);

/* The failure that has these two texts. */
void failure_from(struct failure *failure, const char *what,
                  const char *exactly);

/* Why such a failure cannot be made smaller, in a sentence without its end;
 * NULL if it can. A literal. `controlled`: what is left has to pass without the
 * defect. */
const char *failure_unshrinkable(const struct failure *failure,
                                 bool controlled);

/* "election_safety.second_leader_in_term", "died: killed by SIGSEGV"; `text`
 * has room for FAILURE_TEXT_SIZE bytes. Returns it. */
const char *failure_print(const struct failure *failure, char *text);

#endif
