#include "tools/failure/failure.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/check/checks.h"
#include "tools/cli/terminal.h"
#include "tools/load/program.h"

/* Saved failures and reports hold the texts of these two tables: never change
 * them. */
static const char *const whats[FAILURE_VIOLATION] = {
    [FAILURE_NONE] = "",
    [FAILURE_EXPECTATION] = "expectation",
    [FAILURE_CONTRACT] = "contract",
    [FAILURE_STEP_LIMIT] = "step_limit",
    [FAILURE_TIME_LIMIT] = "time_limit",
    [FAILURE_NOT_REPEATABLE] = "not_repeatable",
    [FAILURE_DIED] = "died",
};

/* How the kind of each begins. */
static const char *const deaths[] = {
    [DEATH_NONE] = "",
    [DEATH_SIGNAL] = "killed by ",
    [DEATH_EXIT] = "ended with exit code ",
    [DEATH_SILENCE] = "no sign of life",
    [DEATH_CPU_LIMIT] = "out of processor time",
    [DEATH_LONG_LINE] = "printed a line without end",
    [DEATH_GARBAGE] = "printed what is no report of a run",
};

static const char rules_place[] = "/expect/keeps_rules";

static const char crashed[] = PROGRAM_CRASHED;

static void set(struct failure *failure, enum failure_type type,
                const char *what, const char *check, const char *kind)
{
    *failure = (struct failure){.type = type};
    snprintf(failure->what, sizeof failure->what, "%s", what);
    snprintf(failure->check, sizeof failure->check, "%s", check);
    snprintf(failure->kind, sizeof failure->kind, "%s", kind);
}

static void put_places(char *kind, const struct sim_result *result)
{
    size_t size = 0;
    for (uint32_t i = 0; i < result->n_unmet && size < FAILURE_KIND_SIZE; i++) {
        int more = snprintf(kind + size, FAILURE_KIND_SIZE - size, "%s%s",
                            i > 0 ? ", " : "", result->unmet[i].pointer);
        size += more > 0 ? (size_t)more : 0;
    }
}

static enum failure_type type_of(const struct sim_result *result)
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

void failure_of(struct failure *failure, const struct sim_result *result,
                bool differs)
{
    enum failure_type type = differs ? FAILURE_NOT_REPEATABLE : type_of(result);
    if (type == FAILURE_VIOLATION) {
        set(failure, type, sim_property_name(result->violation.property),
            result->check, result->violation.kind);
    } else if (type == FAILURE_CONTRACT) {
        set(failure, type, whats[type], result->check, result->contract_kind);
    } else {
        set(failure, type, whats[type], "", "");
    }
    if (type == FAILURE_CONTRACT && result->crash[0] != '\0') {
        snprintf(failure->check, sizeof failure->check, "%s: %s", crashed,
                 result->crash);
    }
    if (type == FAILURE_EXPECTATION) {
        put_places(failure->kind, result);
        snprintf(failure->rule, sizeof failure->rule, "%s",
                 result->rule != NULL ? result->rule : "");
    }
}

const struct sim_unmet *failure_unmet(const struct sim_result *result)
{
    return &result->unmet[result->rule != NULL ? result->n_unmet - 1 : 0];
}

const char *failure_words(const struct sim_result *result)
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
    return failure->death == DEATH_SILENCE || failure->death == DEATH_CPU_LIMIT;
}

void failure_of_death(struct failure *failure, const struct child_end *end)
{
    set(failure, FAILURE_DIED, whats[FAILURE_DIED], "", "");
    failure->death = end == NULL                    ? DEATH_GARBAGE
                     : end->kind == CHILD_KILLED    ? DEATH_SIGNAL
                     : end->kind == CHILD_SILENT    ? DEATH_SILENCE
                     : end->kind == CHILD_CPU_LIMIT ? DEATH_CPU_LIMIT
                     : end->kind == CHILD_LONG_LINE ? DEATH_LONG_LINE
                                                    : DEATH_EXIT;
    int code = end == NULL ? 0 : end->code;
    struct sim_text kind = sim_text_in(failure->kind, sizeof failure->kind);
    sim_text_put(&kind, deaths[failure->death]);
    if (failure->death == DEATH_EXIT) {
        sim_text_add(&kind, "%d before its report", code);
    } else if (failure->death == DEATH_SIGNAL) {
        child_add_signal(&kind, code);
    }
}

static enum failure_type type_named(const char *what)
{
    int type = FAILURE_NONE;
    while (type < FAILURE_VIOLATION && strcmp(what, whats[type]) != 0) {
        type++;
    }
    return (enum failure_type)type;
}

void failure_read(struct failure *failure, const char *what, const char *check,
                  const char *kind, const char *rule)
{
    set(failure, type_named(what), what, check, kind);
    snprintf(failure->rule, sizeof failure->rule, "%s", rule);
    for (size_t i = 0; i < sizeof deaths / sizeof *deaths; i++) {
        if (failure->type == FAILURE_DIED &&
            strncmp(kind, deaths[i], strlen(deaths[i])) == 0) {
            failure->death = (enum failure_death)i;
        }
    }
}

enum exit_code failure_exit_code(enum failure_type type)
{
    bool is_broken = type == FAILURE_CONTRACT ||
                     type == FAILURE_NOT_REPEATABLE || type == FAILURE_DIED;
    return is_broken              ? EXIT_BROKEN
           : type == FAILURE_NONE ? EXIT_AS_EXPECTED
                                  : EXIT_UNEXPECTED;
}

/* What is empty is not known. */
static bool both_known(const char *a, const char *b)
{
    return a[0] != '\0' && b[0] != '\0';
}

bool failure_is_crash(const struct failure *failure)
{
    return strncmp(failure->check, crashed, sizeof crashed - 1) == 0;
}

static bool may_be_crash(const struct failure *failure)
{
    return sim_check_named(failure->check) == SIM_CHECK_STEP_REFUSED_INPUT;
}

bool failure_equal(const struct failure *a, const struct failure *b)
{
    if (strcmp(a->what, b->what) != 0 ||
        (both_known(a->rule, b->rule) && strcmp(a->rule, b->rule) != 0)) {
        return false;
    }
    if (both_known(a->check, b->check)) {
        return strcmp(a->check, b->check) == 0 ||
               (may_be_crash(a) && failure_is_crash(b)) ||
               (may_be_crash(b) && failure_is_crash(a));
    }
    return !both_known(a->kind, b->kind) || strcmp(a->kind, b->kind) == 0;
}

const char *failure_name(const struct failure *failure)
{
    return failure->rule[0] != '\0' ? failure->rule : failure->what;
}

const char *failure_exactly(const struct failure *failure)
{
    return failure->check[0] != '\0' ? failure->check : failure->kind;
}

const char *failure_check_name(const struct failure *failure)
{
    return failure->check[0] != '\0' ? failure->check : failure_name(failure);
}

bool failure_is_allowed(const struct failure *failure,
                        const struct arguments *names)
{
    if (failure->type == FAILURE_EXPECTATION) {
        return arguments_have(names, failure->rule) &&
               strcmp(failure->kind, rules_place) == 0;
    }
    return arguments_have(names, failure->check) ||
           (failure_is_crash(failure) && arguments_have(names, crashed)) ||
           arguments_have(names, failure->what);
}

void failure_remark_allowed(const struct failure *failure,
                            struct sim_remarks *remarks)
{
    sim_remarks_add(remarks, SIM_REMARK_ALLOWED, failure_check_name(failure),
                    "failed, and is waived by --allow");
}

void failure_from(struct failure *failure, const char *what,
                  const char *exactly, const char *rule)
{
    size_t size = strlen(what);
    bool is_check = strncmp(exactly, what, size) == 0 && exactly[size] == '.';
    failure_read(failure, what, is_check ? exactly : "",
                 is_check ? "" : exactly, rule);
}

/* Whether a run that does less meets the expectation at this place as well. */
static bool is_bound(const char *place, size_t size)
{
    static const char end[] = "_at_most";
    size_t length = sizeof end - 1;
    return (size == sizeof rules_place - 1 &&
            strncmp(place, rules_place, size) == 0) ||
           (size >= length && strncmp(place + size - length, end, length) == 0);
}

/* Each place is an upper bound; or, if not `upper`, in /expect at least. */
static bool are_bounds(const char *places, bool upper)
{
    static const char begin[] = "/expect/";
    for (const char *at = places; *at != '\0';) {
        size_t size = strcspn(at, ",");
        if (upper ? !is_bound(at, size)
                  : strncmp(at, begin, sizeof begin - 1) != 0) {
            return false;
        }
        at += size;
        at += strspn(at, ", ");
    }
    return true;
}

const char *failure_unshrinkable(const struct failure *failure, bool controlled)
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
    if (type == FAILURE_DIED && failure->death != DEATH_SIGNAL) {
        return "cannot shrink this failure, because the node ended its process "
               "without a signal";
    }
    if (type == FAILURE_EXPECTATION && !are_bounds(failure->kind, false)) {
        return "cannot shrink this failure, because a step of the scenario "
               "that never happened cannot be told from one that was left out";
    }
    if (type == FAILURE_EXPECTATION && !controlled &&
        !are_bounds(failure->kind, true)) {
        return "cannot shrink this failure, because any run that does less "
               "also misses the expectation; name an implementation that "
               "meets it with --control";
    }
    return NULL;
}

const char *failure_print(const struct failure *failure, char *text)
{
    if (failure->check[0] != '\0') {
        snprintf(text, FAILURE_TEXT_SIZE, "%s", failure->check);
    } else {
        snprintf(text, FAILURE_TEXT_SIZE, "%s%s%s", failure_name(failure),
                 failure->kind[0] != '\0' ? ": " : "", failure->kind);
    }
    terminal_make_plain(text, TERMINAL_ONE_LINE); /* it may be from a file */
    return text;
}
