#define _XOPEN_SOURCE 700

#include "tools/cli/terminal.h"
#include "tools/failure/failure.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

static void put_places(char *kind, const struct sim_result *result)
{
    size_t size = 0;
    for (uint32_t i = 0; i < result->n_unmet && size < FAILURE_KIND_SIZE; i++) {
        int more = snprintf(kind + size, FAILURE_KIND_SIZE - size, "%s%s",
                            i > 0 ? ", " : "", result->unmet[i].pointer);
        size += more > 0 ? (size_t)more : 0;
    }
}

static void put_check(struct failure *failure, const char *check,
                      const char *kind)
{
    snprintf(failure->check, sizeof failure->check, "%s", check);
    snprintf(failure->kind, sizeof failure->kind, "%s", kind);
}

void failure_of(struct failure *failure, const struct sim_result *result,
                bool differs)
{
    const char *what = "";
    *failure = (struct failure){.what = ""};
    if (differs) {
        what = "not_repeatable";
    } else if (result->verdict == SIM_VERDICT_CONTRACT) {
        what = "contract";
        put_check(failure, result->check, result->contract_kind);
    } else if (result->verdict == SIM_VERDICT_STEP_LIMIT) {
        what = "step_limit";
    } else if (result->verdict == SIM_VERDICT_TIME_LIMIT) {
        what = "time_limit";
    } else if (result->verdict == SIM_VERDICT_UNEXPECTED && result->violated) {
        what = sim_property_name(result->violation.property);
        put_check(failure, result->check, result->violation.kind);
    } else if (result->verdict == SIM_VERDICT_UNEXPECTED) {
        what = "expectation";
        put_places(failure->kind, result);
    }
    snprintf(failure->what, sizeof failure->what, "%s", what);
}

bool failure_is_of_node(const struct sim_result *result)
{
    return result->verdict == SIM_VERDICT_CONTRACT &&
           strcmp(result->check, "contract.step_refused_input") == 0;
}

const char *failure_words(const struct sim_result *result)
{
    if (result->verdict == SIM_VERDICT_CONTRACT) {
        return result->contract;
    }
    if (result->violated) {
        return result->violation.text;
    }
    return result->n_unmet > 0 ? result->unmet[0].text : "";
}

const char *failure_signal_name(int number)
{
    static const struct {
        int number;
        const char *name;
    } names[] = {
        {SIGSEGV, "SIGSEGV"}, {SIGABRT, "SIGABRT"}, {SIGBUS, "SIGBUS"},
        {SIGFPE, "SIGFPE"},   {SIGILL, "SIGILL"},   {SIGKILL, "SIGKILL"},
        {SIGTERM, "SIGTERM"}, {SIGINT, "SIGINT"},   {SIGHUP, "SIGHUP"},
        {SIGPIPE, "SIGPIPE"}, {SIGALRM, "SIGALRM"}, {SIGQUIT, "SIGQUIT"},
        {SIGTRAP, "SIGTRAP"}, {SIGXCPU, "SIGXCPU"},
    };
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (names[i].number == number) {
            return names[i].name;
        }
    }
    return NULL;
}

/* Saved failures hold these words: never change them. */
#define SILENT "no sign of life"
#define OUT_OF_TIME "out of processor time"

bool failure_is_hang(const struct failure *failure)
{
    return strcmp(failure->what, "died") == 0 &&
           (strcmp(failure->kind, SILENT) == 0 ||
            strcmp(failure->kind, OUT_OF_TIME) == 0);
}

void failure_of_death(struct failure *failure, const struct pool_end *end)
{
    char *kind = failure->kind;
    *failure = (struct failure){.what = "died"};
    if (end == NULL) {
        snprintf(kind, FAILURE_KIND_SIZE, "printed what is no report of a run");
        return;
    }
    switch (end->kind) {
    case POOL_KILLED:
        if (failure_signal_name(end->code) != NULL) {
            snprintf(kind, FAILURE_KIND_SIZE, "killed by %s",
                     failure_signal_name(end->code));
        } else {
            snprintf(kind, FAILURE_KIND_SIZE, "killed by signal %d", end->code);
        }
        return;
    case POOL_SILENT:
        snprintf(kind, FAILURE_KIND_SIZE, SILENT);
        return;
    case POOL_CPU_LIMIT:
        snprintf(kind, FAILURE_KIND_SIZE, OUT_OF_TIME);
        return;
    case POOL_LONG_LINE:
        snprintf(kind, FAILURE_KIND_SIZE, "printed a line without end");
        return;
    case POOL_EXITED:
    case POOL_STOPPED:
    case POOL_INTERRUPTED:
    case POOL_NOT_STARTED:
        snprintf(kind, FAILURE_KIND_SIZE,
                 "ended with exit code %d before its report", end->code);
        return;
    }
}

/* What is empty is not known. */
static bool both_known(const char *a, const char *b)
{
    return a[0] != '\0' && b[0] != '\0';
}

bool failure_equal(const struct failure *a, const struct failure *b)
{
    if (strcmp(a->what, b->what) != 0) {
        return false;
    }
    if (both_known(a->check, b->check)) {
        return strcmp(a->check, b->check) == 0;
    }
    return !both_known(a->kind, b->kind) || strcmp(a->kind, b->kind) == 0;
}

const char *failure_exactly(const struct failure *failure)
{
    return failure->check[0] != '\0' ? failure->check : failure->kind;
}

void failure_from(struct failure *failure, const char *what,
                  const char *exactly)
{
    size_t size = strlen(what);
    bool is_check = strncmp(exactly, what, size) == 0 && exactly[size] == '.';
    *failure = (struct failure){.what = ""};
    snprintf(failure->what, sizeof failure->what, "%s", what);
    snprintf(failure->check, sizeof failure->check, "%s",
             is_check ? exactly : "");
    snprintf(failure->kind, sizeof failure->kind, "%s",
             is_check ? "" : exactly);
}

/* Whether a run that does less meets the expectation at this place as well. */
static bool is_bound(const char *place, size_t size)
{
    static const char rules[] = "/expect/keeps_rules";
    static const char end[] = "_at_most";
    size_t length = sizeof end - 1;
    return (size == sizeof rules - 1 && strncmp(place, rules, size) == 0) ||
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
    static const char signal_death[] = "killed by SIG";
    const char *what = failure->what;
    if (what[0] == '\0') {
        return "there is nothing to shrink, because the run ended as expected";
    }
    if (strcmp(what, "not_repeatable") == 0) {
        return "cannot shrink this failure, because the run is not "
               "reproducible";
    }
    if (strcmp(what, "step_limit") == 0 || strcmp(what, "time_limit") == 0) {
        return "there is nothing to shrink, because the run did not fail: it "
               "was stopped at a limit";
    }
    if (strcmp(what, "died") == 0 &&
        strncmp(failure->kind, signal_death, sizeof signal_death - 1) != 0) {
        return "cannot shrink this failure, because the node ended its process "
               "without a signal";
    }
    if (strcmp(what, "expectation") == 0 && !are_bounds(failure->kind, false)) {
        return "cannot shrink this failure, because a step of the scenario "
               "that never happened cannot be told from one that was left out";
    }
    if (strcmp(what, "expectation") == 0 && !controlled &&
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
        snprintf(text, FAILURE_TEXT_SIZE, "%s%s%s", failure->what,
                 failure->kind[0] != '\0' ? ": " : "", failure->kind);
    }
    terminal_make_plain(text, TERMINAL_ONE_LINE); /* it may be from a file */
    return text;
}
