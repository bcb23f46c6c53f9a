/* Makes the record of a failure, with the texts by which files name it. */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/checks/expect/listing.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/scenario/keys.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/crashes/error_line.h"

/* Saved failures and reports hold these texts: never change them. */
static const char *const type_names[FAILURE_VIOLATION] = {
    [FAILURE_NONE] = "",
    [FAILURE_EXPECTATION] = "expectation",
    [FAILURE_CONTRACT] = "contract",
    [FAILURE_STEP_LIMIT] = "step_limit",
    [FAILURE_TIME_LIMIT] = "time_limit",
    [FAILURE_NOT_REPEATABLE] = "not_repeatable",
    [FAILURE_DIED] = "died",
};

/* How the kind of each death begins. */
static const char *const death_prefixes[] = {
    [DEATH_NONE] = "",
    [DEATH_SIGNAL] = "killed by ",
    [DEATH_EXIT] = "ended with exit code ",
    [DEATH_SILENCE] = "no sign of life",
    [DEATH_CPU_LIMIT] = "out of processor time",
    [DEATH_LONG_LINE] = "printed a line without end",
    [DEATH_GARBAGE] = "printed what is no report of a run",
};

#define EXPECT "/expect/"
#define FAULTS "/faults/"
#define DURING EXPECT "during/"

static bool begins_with(const char *text, const char *beginning)
{
    return strncmp(text, beginning, strlen(beginning)) == 0;
}

static void init_failure(struct failure *failure, enum failure_type type,
                         const char *what, const char *check, const char *kind)
{
    *failure = (struct failure){
        .type = type, .is_crash = begins_with(check, PROGRAM_CRASHED)};
    snprintf(failure->what, sizeof failure->what, "%s", what);
    snprintf(failure->check, sizeof failure->check, "%s", check);
    snprintf(failure->kind, sizeof failure->kind, "%s", kind);
}

/* --- expectations --------------------------------------------------------- */

static enum failure_demand demand_of(const char *key)
{
    const struct sim_key *row = sim_key_find(sim_phrase("expect.%s", key).text);
    return strcmp(key, "keeps_rules") == 0      ? DEMAND_RULES
           : row != NULL && row->is_upper_bound ? DEMAND_UPPER_BOUND
                                                : DEMAND_OTHER;
}

/* Does the reverse of failure_pointer(). */
static struct failure_expectation read_pointer(const char *pointer)
{
    struct failure_expectation read = {DEMAND_STEP, FAILURE_WHOLE_RUN, "", ""};
    if (begins_with(pointer, EXPECT)) {
        const char *key = pointer + strlen(EXPECT);
        if (begins_with(pointer, DURING)) {
            char *end;
            read.window = (uint32_t)strtoul(pointer + strlen(DURING), &end, 10);
            key = *end == '/' ? end + 1 : end;
        }
        size_t size = strcspn(key, "/");
        snprintf(read.key, sizeof read.key, "%.*s", (int)size, key);
        read.demand = demand_of(read.key);
        pointer = key + size;
    } else if (sim_is_expectation(pointer)) {
        /* Shrinking moves a request in the script, so its position is left out.
         */
        read.demand = DEMAND_REQUEST;
        pointer = strchr(pointer + strlen(FAULTS), '/');
    }
    snprintf(read.within, sizeof read.within, "%.31s",
             pointer != NULL ? pointer : "");
    return read;
}

struct sim_phrase failure_pointer(const struct failure_expectation *expectation)
{
    if (expectation->demand == DEMAND_STEP) {
        return sim_phrase("%s", expectation->within);
    }
    if (expectation->demand == DEMAND_REQUEST) {
        return sim_phrase(FAULTS "*%s", expectation->within);
    }
    if (expectation->window == FAILURE_WHOLE_RUN) {
        return sim_phrase(EXPECT "%s%s", expectation->key, expectation->within);
    }
    return sim_phrase(DURING "%" PRIu32 "/%s%s", expectation->window,
                      expectation->key, expectation->within);
}

static void read_pointers(struct failure *failure)
{
    const char *at = failure->kind;
    while (*at != '\0' && failure->n_unmet < SIM_MAX_UNMET) {
        size_t size = strcspn(at, ",");
        failure->unmet[failure->n_unmet++] =
            read_pointer(sim_phrase("%.*s", (int)size, at).text);
        at += size + strspn(at + size, ", ");
    }
}

static void write_pointers(struct failure *failure)
{
    struct sim_text kind = sim_text_in(failure->kind, sizeof failure->kind);
    for (uint32_t i = 0; i < failure->n_unmet; i++) {
        sim_text_add(&kind, "%s%s", i > 0 ? ", " : "",
                     failure_pointer(&failure->unmet[i]).text);
    }
}

void failure_move_window(struct failure *failure, uint32_t from, uint32_t to)
{
    for (uint32_t i = 0; i < failure->n_unmet; i++) {
        if (failure->unmet[i].window == from) {
            failure->unmet[i].window = to;
        }
    }
    write_pointers(failure);
}

/* --- writing -------------------------------------------------------------- */

void failure_set_problem(struct failure *failure, const char *format, ...)
{
    char problem[sizeof failure->problem];
    struct sim_text text = sim_text_in(problem, sizeof problem);
    va_list arguments;
    va_start(arguments, format);
    sim_text_add_list(&text, format, arguments);
    va_end(arguments);
    memcpy(failure->problem, problem, text.size + 1);
}

static void describe_miss(struct failure *failure, const struct sim_unmet *miss)
{
    snprintf(failure->pointer, sizeof failure->pointer, "%s", miss->pointer);
    snprintf(failure->detail, sizeof failure->detail, "%s", miss->text);
    failure_set_problem(failure, "%s: %s", miss->pointer, miss->text);
}

/* Sets the fields that describe this one run. */
static void describe_run(struct failure *failure,
                         const struct sim_run_result *result)
{
    if (result->violated || result->verdict == SIM_VERDICT_CONTRACT) {
        snprintf(failure->headline, sizeof failure->headline, "%s",
                 result->headline);
        snprintf(failure->detail, sizeof failure->detail, "%s",
                 failure_message(result));
    }
    switch (failure->type) {
    case FAILURE_VIOLATION:
        failure->step = result->violation.step;
        failure->stall = result->stall;
        failure_set_problem(failure, "%s was violated in step %" PRIu64,
                            failure->what, failure->step);
        break;
    case FAILURE_CONTRACT:
        failure_set_problem(
            failure, "%s%s",
            result->headline[0] != '\0' ? "" : "broke the contract: ",
            result->contract);
        break;
    case FAILURE_EXPECTATION:
        describe_miss(failure, failure_unmet(result));
        break;
    case FAILURE_STEP_LIMIT:
    case FAILURE_TIME_LIMIT:
        failure_set_problem(failure, "undecided, stopped at a limit");
        break;
    case FAILURE_NOT_REPEATABLE:
        failure_set_problem(failure, "not reproducible");
        break;
    case FAILURE_NONE:
    case FAILURE_DIED:
        break;
    }
}

void failure_of(struct failure *failure, const struct sim_run_result *result,
                bool differs)
{
    enum failure_type type =
        differs ? FAILURE_NOT_REPEATABLE : failure_type_of(result);
    if (type == FAILURE_VIOLATION) {
        init_failure(
            failure, type, sim_property_name(result->violation.property),
            result->crash[0] == '\0'
                ? result->check
                : sim_phrase("%s: %s", result->check, result->crash).text,
            result->check);
    } else if (type == FAILURE_CONTRACT && result->is_silent) {
        init_failure(failure, type, type_names[type], PROGRAM_HUNG,
                     PROGRAM_HUNG);
    } else if (type == FAILURE_CONTRACT) {
        init_failure(
            failure, type, type_names[type],
            result->crash[0] == '\0'
                ? result->check
                : sim_phrase(PROGRAM_CRASHED ": %s", result->crash).text,
            result->crash[0] == '\0' ? result->check : PROGRAM_CRASHED);
    } else {
        init_failure(failure, type, type_names[type], "", "");
    }
    if (type == FAILURE_EXPECTATION) {
        for (; failure->n_unmet < result->n_unmet; failure->n_unmet++) {
            failure->unmet[failure->n_unmet] =
                read_pointer(result->unmet[failure->n_unmet].pointer);
        }
        write_pointers(failure);
        snprintf(failure->rule, sizeof failure->rule, "%s",
                 result->rule != NULL ? result->rule : "");
    }
    describe_run(failure, result);
}

void failure_of_miss(struct failure *failure, const struct sim_unmet *miss,
                     const char *rule)
{
    init_failure(failure, FAILURE_EXPECTATION, type_names[FAILURE_EXPECTATION],
                 "", "");
    failure->unmet[failure->n_unmet++] = read_pointer(miss->pointer);
    write_pointers(failure);
    snprintf(failure->rule, sizeof failure->rule, "%s", rule);
    describe_miss(failure, miss);
}

void failure_of_death(struct failure *failure, const struct child_end *end)
{
    enum failure_death death = end == NULL                    ? DEATH_GARBAGE
                               : end->kind == CHILD_KILLED    ? DEATH_SIGNAL
                               : end->kind == CHILD_SILENT    ? DEATH_SILENCE
                               : end->kind == CHILD_CPU_LIMIT ? DEATH_CPU_LIMIT
                               : end->kind == CHILD_LONG_LINE ? DEATH_LONG_LINE
                                                              : DEATH_EXIT;
    init_failure(failure, FAILURE_DIED, type_names[FAILURE_DIED], "", "");
    failure->death = death;
    struct sim_text kind = sim_text_in(failure->kind, sizeof failure->kind);
    sim_text_put(&kind, death_prefixes[death]);
    if (death == DEATH_EXIT) {
        sim_text_add(&kind, "%d before its report", end->code);
    } else if (death == DEATH_SIGNAL) {
        child_add_signal(&kind, end->code);
    }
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

const char *failure_title(const char *what)
{
    enum sim_property property;
    return sim_property_named(what, &property) ? sim_property_heading(property)
                                               : what;
}

/* --- reading -------------------------------------------------------------- */

static enum failure_type type_named(const char *what)
{
    int type = FAILURE_NONE;
    while (type < FAILURE_VIOLATION && strcmp(what, type_names[type]) != 0) {
        type++;
    }
    return (enum failure_type)type;
}

void failure_read(struct failure *failure, const char *what, const char *check,
                  const char *kind, const char *rule)
{
    init_failure(failure, FAILURE_NONE, what, check, kind);
    snprintf(failure->rule, sizeof failure->rule, "%s", rule);
    failure_classify(failure);
}

void failure_classify(struct failure *failure)
{
    failure->type = type_named(failure->what);
    failure->is_crash = begins_with(failure->check, PROGRAM_CRASHED);
    terminal_make_plain(failure->site, TERMINAL_ONE_LINE);
    for (size_t i = 0; i < sizeof death_prefixes / sizeof *death_prefixes;
         i++) {
        if (failure->type == FAILURE_DIED &&
            begins_with(failure->kind, death_prefixes[i])) {
            failure->death = (enum failure_death)i;
        }
    }
    if (failure->type == FAILURE_EXPECTATION) {
        read_pointers(failure);
    }
}

void failure_read_site(struct failure *failure, const char *site)
{
    snprintf(failure->site, sizeof failure->site, "%s", site);
    terminal_make_plain(failure->site, TERMINAL_ONE_LINE);
}
