/* Parses and prints the values of the options of a request. */
#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/checks/rules/rules.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/survivable.h"
#include "sim/node.h"
#include "sim/scenario/units.h"
#include "tools/command/cli/options.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/program.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/settings.h"
#include "tools/command/workers/runner/without.h"

static void write_node(const void *field, struct strvec *values)
{
    const char *node = *(const char *const *)field;
    if (node != NULL && strcmp(node, NODE_BUILTIN) != 0) {
        strvec_add(values, "%s", node);
    }
}

const struct option_type request_node = {.read = option_read_text,
                                         .write = write_node};

static bool read_without(const struct option_row *row, const char *text,
                         void *field)
{
    *(const char **)field = text;
    return without_is_list(text) ||
           options_refuse(row->name, text,
                          "expected a list such as /nemeses/3,/nemeses/7");
}

const struct option_type request_without = {.read = read_without,
                                            .write = option_write_text};

static bool read_draws(const struct option_row *row, const char *text,
                       void *field)
{
    struct sim_draws draws;
    if (!draws_read(text, &draws)) {
        return options_refuse(row->name, text,
                              "expected %u seeds with commas between them, as "
                              "guided runs print them",
                              SIM_DRAWS);
    }
    draws_print(&draws, field);
    return true;
}

static void write_draws(const void *field, struct strvec *values)
{
    const char *draws = field;
    if (draws[0] != '\0') {
        strvec_add(values, "%s", draws);
    }
}

const struct option_type request_draws = {.read = read_draws,
                                          .write = write_draws};

static bool read_seeds(const struct option_row *row, const char *text,
                       void *field)
{
    if (strcmp(text, "-") != 0) {
        return option_seeds.read(row, text, field);
    }
    *(struct option_seeds *)field =
        (struct option_seeds){.given = true, .from_input = true};
    return true;
}

static void write_seeds(const void *field, struct strvec *values)
{
    const struct option_seeds *seeds = field;
    if (seeds->from_input) {
        strvec_add(values, "-");
    } else if (seeds->given) {
        strvec_add(values, "%" PRIu64 "..%" PRIu64, seeds->range.first,
                   seeds->range.last);
    }
}

const struct option_type request_seeds = {
    .read = read_seeds, .write = write_seeds, .is_joined = true};

/* These failures belong to neither a property nor a rule (failure.h). */
static const char *const other_failures[] = {
    "contract",   "died",       "expectation", "not_repeatable",
    "step_limit", "time_limit", NULL};

static struct strvec list_checks(void)
{
    struct strvec names = {0};
    strvec_add_words(&names, other_failures);
    strvec_add(&names, RULE_FOLDER_SYNCED);
    strvec_add(&names, PROGRAM_HUNG);
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        strvec_add(&names, "%s", sim_property_name((enum sim_property)i));
    }
    for (int i = 0; i < SIM_CHECK_COUNT; i++) {
        strvec_add(&names, "%s", sim_check_name((enum sim_check)i));
    }
    for (size_t i = 0; sim_rule_at(i) != NULL; i++) {
        strvec_add(&names, "%s", sim_rule_at(i)->name);
    }
    return names;
}

static bool read_allow(const struct option_row *row, const char *text,
                       void *field)
{
    struct strvec names = list_checks();
    const char *nearest = sim_json_nearest(text, names.items, names.count);
    const char *exit_check = "client_programs.exit_code: ";
    bool is_known =
        strvec_has(&names, text) ||
        strncmp(text, exit_check, strlen(exit_check)) == 0 ||
        strncmp(text, PROGRAM_CRASHED, strlen(PROGRAM_CRASHED)) == 0;
    if (is_known) {
        option_list.read(row, text, field);
    } else if (nearest != NULL) {
        options_refuse(row->name, text, "no such check; did you mean '%s'?",
                       nearest);
    } else {
        options_refuse(row->name, text,
                       "no such check; give its name as a failure prints it, "
                       "or one of 'raftsim help properties' or 'raftsim help "
                       "rules'");
    }
    strvec_free(&names);
    return is_known;
}

const struct option_type request_allow = {.read = read_allow,
                                          .write = option_write_list,
                                          .release = option_release_list};

static bool read_continue_after(const struct option_row *row, const char *text,
                                void *field)
{
    uint32_t check = sim_survivable_mask(sim_check_named(text));
    *(uint32_t *)field |= check;
    return check != 0 ||
           options_refuse(row->name, text,
                          "not a check that a run can go on after; 'raftsim "
                          "help schema' lists them under \"continue_after\"");
}

static void write_continue_after(const void *field, struct strvec *values)
{
    for (size_t bit = 0; sim_survivable_name(bit) != NULL; bit++) {
        if ((*(const uint32_t *)field >> bit & 1) != 0) {
            strvec_add(values, "%s", sim_survivable_name(bit));
        }
    }
}

const struct option_type request_continue_after = {
    .read = read_continue_after, .write = write_continue_after};

static bool read_continue_at(const struct option_row *row, const char *text,
                             void *field)
{
    uint32_t kind = sim_message_mask(text);
    *(uint32_t *)field |= kind;
    return kind != 0 ||
           options_refuse(row->name, text,
                          "expected a kind of message, such as vote_request");
}

static void write_continue_at(const void *field, struct strvec *values)
{
    for (enum sim_message_kind kind = 0; kind < SIM_MESSAGE_KIND_COUNT;
         kind++) {
        if ((*(const uint32_t *)field >> kind & 1) != 0) {
            strvec_add(values, "%s", sim_message_kind_name(kind));
        }
    }
}

const struct option_type request_continue_at = {.read = read_continue_at,
                                                .write = write_continue_at};

static bool read_set(const struct option_row *row, const char *text,
                     void *field)
{
    struct sim_text problem = {0};
    struct key_path path;
    cJSON *value = settings_read(text, &path, &problem);
    bool good = value != NULL
                    ? option_list.read(row, text, field)
                    : options_refuse(row->name, text, "%s", problem.bytes);
    cJSON_Delete(value);
    free(problem.bytes);
    return good;
}

const struct option_type request_set = {.read = read_set,
                                        .write = option_write_list,
                                        .release = option_release_list};

/* Beyond these, the times of a usual scenario leave the range of the format. */
#define MIN_TIMEOUT_US UINT64_C(1000)
#define MAX_TIMEOUT_US UINT64_C(3600000000)

static bool read_election_timeout(const struct option_row *row,
                                  const char *text, void *field)
{
    uint64_t *us = field;
    return (sim_read_duration(text, MAX_TIMEOUT_US, us) &&
            *us >= MIN_TIMEOUT_US) ||
           options_refuse(row->name, text,
                          "expected a duration from 1ms to 1h, such as 1.5s");
}

const struct option_type request_election_timeout = {
    .read = read_election_timeout, .write = option_write_duration};
