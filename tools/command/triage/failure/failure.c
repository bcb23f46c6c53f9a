#include "tools/command/triage/failure/failure.h"

#include <string.h>

#include "sim/base/remarks.h"
#include "sim/checks/safety/checker.h"
#include "tools/command/host/program/program.h"
#include "tools/crashes/error_line.h"

enum failure_type failure_type_of(const struct sim_run_result *result)
{
    switch (result->verdict) {
    case SIM_VERDICT_RUNNING:
    case SIM_VERDICT_AS_EXPECTED:
        break;
    case SIM_VERDICT_UNEXPECTED:
        return result->violated ? FAILURE_VIOLATION : FAILURE_EXPECTATION;
    case SIM_VERDICT_CONTRACT:
        return FAILURE_CONTRACT;
    case SIM_VERDICT_STEP_LIMIT:
        return FAILURE_STEP_LIMIT;
    case SIM_VERDICT_TIME_LIMIT:
        return FAILURE_TIME_LIMIT;
    }
    return FAILURE_NONE;
}

const struct sim_unmet *failure_unmet(const struct sim_run_result *result)
{
    return &result->unmet[result->rule != NULL ? result->n_unmet - 1 : 0];
}

const char *failure_message(const struct sim_run_result *result)
{
    if (result->verdict == SIM_VERDICT_CONTRACT) {
        return result->contract;
    }
    if (result->violated) {
        return result->violation.text;
    }
    return result->n_unmet > 0 ? failure_unmet(result)->text : "";
}

bool failure_is_hang(const struct failure *failure)
{
    return failure->death == DEATH_SILENCE ||
           failure->death == DEATH_CPU_LIMIT || failure->death == DEATH_STOPPED;
}

bool failure_is_hung_program(const struct failure *failure)
{
    return strcmp(failure->check, PROGRAM_HUNG) == 0;
}

bool failure_is_slow_run(const struct failure *failure)
{
    return failure_is_hang(failure) && failure->site[0] == '\0';
}

enum exit_code failure_exit_code(enum failure_type type)
{
    if (type == FAILURE_CONTRACT || type == FAILURE_NOT_REPEATABLE ||
        type == FAILURE_DIED) {
        return EXIT_BROKEN;
    }
    return type == FAILURE_NONE ? EXIT_AS_EXPECTED : EXIT_UNEXPECTED;
}

/* Returns whether neither text is empty. */
static bool both_known(const char *a, const char *b)
{
    return a[0] != '\0' && b[0] != '\0';
}

/* Returns whether one of the names is that of a crash without its site. */
static bool is_named_without_site(const struct failure *failure,
                                  const struct strvec *names)
{
    for (size_t i = 0; failure->is_crash && i < names->count; i++) {
        if (error_line_extends(failure->check, names->items[i])) {
            return true;
        }
    }
    return false;
}

bool failure_is_stall(const struct failure *failure)
{
    return failure->type == FAILURE_VIOLATION &&
           strcmp(failure->what, sim_property_name(SIM_PROGRESS)) == 0;
}

const char *failure_lasting_check(const struct failure *failure)
{
    return failure->is_crash ? PROGRAM_CRASHED : failure_check_name(failure);
}

bool failure_equal(const struct failure *a, const struct failure *b)
{
    if (strcmp(a->what, b->what) != 0 ||
        (both_known(a->site, b->site) && strcmp(a->site, b->site) != 0) ||
        (both_known(a->rule, b->rule) && strcmp(a->rule, b->rule) != 0)) {
        return false;
    }
    return both_known(a->check, b->check)
               ? strcmp(a->check, b->check) == 0
               : !both_known(a->kind, b->kind) || strcmp(a->kind, b->kind) == 0;
}

/* Returns a copy whose site lacks each "@log.c:31". */
static struct failure without_lines(const struct failure *failure)
{
    struct failure copy = *failure;
    for (char *at = copy.site; (at = strchr(at, '@')) != NULL;) {
        const char *rest = at + strcspn(at, " ");
        memmove(at, rest, strlen(rest) + 1);
    }
    return copy;
}

bool failure_equal_after_edit(const struct failure *a, const struct failure *b)
{
    const struct failure first = without_lines(a);
    const struct failure second = without_lines(b);
    return failure_equal(&first, &second);
}

const char *failure_name(const struct failure *failure)
{
    return failure->rule[0] != '\0' ? failure->rule : failure->what;
}

const char *failure_identifier(const struct failure *failure)
{
    return failure->check[0] != '\0' ? failure->check : failure->kind;
}

const char *failure_check_name(const struct failure *failure)
{
    return failure->check[0] != '\0' ? failure->check : failure_name(failure);
}

bool failure_is_allowed(const struct failure *failure,
                        const struct strvec *names)
{
    if (failure->type == FAILURE_EXPECTATION) {
        return strvec_has(names, failure_name(failure));
    }
    return strvec_has(names, failure->check) ||
           strvec_has(names, failure->kind) ||
           is_named_without_site(failure, names) ||
           (failure->is_crash && strvec_has(names, PROGRAM_CRASHED)) ||
           strvec_has(names, failure->what);
}

void failure_remark_allowed(const struct failure *failure,
                            struct sim_remarks *remarks)
{
    sim_remarks_add(remarks, SIM_REMARK_ALLOWED, failure_check_name(failure),
                    "failed, and is waived by --allow");
}

static bool misses(const struct failure *failure, enum failure_demand demand)
{
    for (uint32_t i = 0; i < failure->n_unmet; i++) {
        if (failure->unmet[i].demand == demand) {
            return true;
        }
    }
    return false;
}

const char *failure_unshrinkable(const struct failure *failure,
                                 bool has_control)
{
    enum failure_type type = failure->type;
    if (type == FAILURE_NONE) {
        return "there is nothing to shrink, because the run ended as expected";
    }
    if (type == FAILURE_NOT_REPEATABLE) {
        return "cannot shrink this failure, because the run is not "
               "reproducible";
    }
    if (type == FAILURE_STEP_LIMIT || type == FAILURE_TIME_LIMIT) {
        return "there is nothing to shrink, because the run did not fail: it "
               "was stopped at a limit";
    }
    if (failure_is_hang(failure)) {
        return "cannot shrink this failure, because each try would wait for "
               "the node that hangs";
    }
    if (type == FAILURE_DIED && failure->death != DEATH_SIGNAL) {
        return "cannot shrink this failure, because the node ended its process "
               "without a signal";
    }
    if (misses(failure, DEMAND_STEP)) {
        return "cannot shrink this failure, because a step of the scenario "
               "that never happened cannot be told from one that was left out";
    }
    if (!has_control &&
        (misses(failure, DEMAND_OTHER) || misses(failure, DEMAND_REQUEST))) {
        return "cannot shrink this failure, because any run that does less "
               "also misses the expectation; name an implementation that "
               "meets it with --control";
    }
    return NULL;
}
