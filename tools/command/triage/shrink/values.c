#include "tools/command/triage/shrink/values.h"

#include <cjson/cJSON.h>
#include <string.h>

#include "sim/scenario/action_table.h"
#include "tools/command/triage/shrink/settings.h"

/* Shorter times are not worth a change. */
#define LEAST_US 1000u

static bool is_in(const struct edit_site *site, const char *section)
{
    return strcmp(site->section, section) == 0;
}

static bool is_named(const struct edit_site *site, const char *name)
{
    return site->item->string != NULL && strcmp(site->item->string, name) == 0;
}

static bool has_form(const struct edit_site *site, enum sim_form form)
{
    return site->key.type->form == form;
}

/* Returns whether it is in a step or a nemesis. Both end with the duration. */
static bool is_of_action(const struct edit_site *site)
{
    return (is_in(site, "faults") || is_in(site, "nemeses")) &&
           site->depth > 2 && !site->is_in_raft;
}

/* Returns whether changing or removing the value would change the question: it
 * is an expectation, a log that must fit others, or a promise to the nodes. */
static bool is_given(const struct edit_site *site)
{
    if (is_in(site, "expect")) {
        return !is_named(site, "keeps_promises") &&
               !is_named(site, "despite_faults") &&
               !is_named(site, "settles") && !is_named(site, "no_leaks") &&
               !is_named(site, "loses_no_request");
    }
    return (is_in(site, "initial") && site->depth > 1) ||
           is_named(site, "clock_drift") || is_named(site, "fifo") ||
           ((site->is_in_raft || is_named(site, "timeout")) &&
            settings_may_stall(site->shrink));
}

/* --- leaving out ---------------------------------------------------------- */

cJSON *values_drop_nemesis(const struct edit_site *site)
{
    return is_in(site, "nemeses") && site->depth == 2 ? new_placeholder()
                                                      : NULL;
}

/* Returns whether it is a rule for a message. No other item of a list in
 * "network" has a rule's keys. */
static bool is_rule(const struct edit_site *site)
{
    return is_in(site, "network") && site->depth == 3 &&
           site->key.type == sim_key_find("network.messages")->type->item;
}

static bool is_action(const struct edit_site *site)
{
    return (is_in(site, "faults") && site->depth == 2) || is_rule(site);
}

cJSON *values_drop_action(const struct edit_site *site)
{
    return is_action(site) ? cJSON_CreateNull() : NULL;
}

/* Returns whether it keeps chance out of the elections. */
static bool pins_elections(const struct edit_site *site)
{
    return site->shrink->best.form == SHRINK_ANY_SEED && is_in(site, "raft") &&
           (is_named(site, "election_timeout") ||
            is_named(site, "random_seed"));
}

/* Returns whether removing it is not worth a try, because the scenario would be
 * invalid or the run would depend on the step. */
static bool is_needed(const struct edit_site *site)
{
    const char *name = site->item->string;
    if (site->depth == 1) {
        return site->key.default_text == NULL && !has_form(site, SIM_FORM_LIST);
    }
    if (is_of_action(site) && site->depth == 3) {
        return sim_action_named(name) != SIM_ACTION_KIND_COUNT ||
               is_named(site, "at") || is_named(site, "every") ||
               is_named(site, "when") || is_named(site, "optional");
    }
    return site->key.required || has_form(site, SIM_FORM_TEXT);
}

/* Returns whether the key narrows a rule. Without it, the rule is for more
 * messages, and lasts beyond the duration. */
static bool narrows_rule(const struct edit_site *site)
{
    return is_in(site, "network") && site->depth == 4 &&
           (has_form(site, SIM_FORM_NODE) || is_named(site, "kind") ||
            is_named(site, "number"));
}

cJSON *values_drop(const struct edit_site *site)
{
    bool has_own_pass =
        is_action(site) || (is_in(site, "nemeses") && site->depth == 2);
    return site->depth != site->parameter || has_own_pass || is_needed(site) ||
                   narrows_rule(site) || is_given(site) ||
                   settings_include(site) || pins_elections(site)
               ? NULL
               : cJSON_CreateNull();
}

cJSON *values_tidy(const struct edit_site *site)
{
    if (site->depth != 2 || is_given(site)) {
        return NULL;
    }
    /* No timeout of the default range is over by then. */
    bool ends_early = site->shrink->best.run.end_us <
                      sim_key_find("raft.election_timeout")->default_value;
    bool adds_chance =
        has_form(site, SIM_FORM_DISTRIBUTION) || is_named(site, "clients");
    return (pins_elections(site) ? ends_early
                                 : is_in(site, "raft") ||
                                       (settings_include(site) && !adds_chance))
               ? cJSON_CreateNull()
               : NULL;
}

/* --- amounts -------------------------------------------------------------- */

cJSON *values_reduce(const struct edit_site *site)
{
    uint64_t now = 0;
    if (!(has_form(site, SIM_FORM_COUNT) || has_form(site, SIM_FORM_SIZE)) ||
        site->depth == 1 || is_named(site, "random_seed") ||
        is_named(site, "draws_as") || is_in(site, "network") ||
        is_given(site)) {
        return NULL;
    }
    if (cJSON_IsNumber(site->item)) {
        now = (uint64_t)site->item->valuedouble;
    } else if (!sim_read_size(site->item->valuestring, UINT64_MAX, &now)) {
        return NULL;
    }
    bool halves = site->parameter == 0;
    uint64_t less = halves ? now / 2 : site->parameter;
    return less < now && less >= site->key.min && (!halves || less > 2)
               ? cJSON_CreateNumber((double)less)
               : NULL;
}

/* Reads the length of a duration, which may be that of a jump back. */
static bool read_length(const cJSON *value, uint64_t *us)
{
    const char *text = cJSON_GetStringValue(value);
    return text != NULL &&
           sim_read_duration(text + (*text == '-'), UINT64_MAX, us);
}

/* Returns a duration of this length, with the sign of `value`. */
static struct sim_phrase with_length(const cJSON *value, uint64_t us)
{
    return sim_phrase("%s%s", *value->valuestring == '-' ? "-" : "",
                      sim_duration(us).text);
}

/* NOLINTBEGIN(misc-no-recursion): distributions are nested. */
/* Returns the duration after `*skipped` others in a distribution, or NULL. */
static const cJSON *find_duration(const cJSON *value, uint64_t *skipped)
{
    if (cJSON_IsString(value)) {
        return (*skipped)-- == 0 ? value : NULL;
    }
    const cJSON *found = NULL;
    for (const cJSON *each = value->child; each != NULL && found == NULL;
         each = each->next) {
        found = find_duration(each, skipped);
    }
    return found;
}

/* Halves each duration in it, except short ones. Returns true if any was. */
static bool halve(cJSON *value)
{
    uint64_t us = 0;
    bool any = read_length(value, &us) && us >= 2 * (uint64_t)LEAST_US;
    if (any) {
        cJSON_SetValuestring(
            value, with_length(value, us / 2 / LEAST_US * LEAST_US).text);
    }
    JSON_FOR_EACH (each, value) {
        any = halve(each) || any;
    }
    return any;
}
/* NOLINTEND(misc-no-recursion) */

cJSON *values_make_constant(const struct edit_site *site)
{
    uint64_t skipped = site->parameter;
    bool says_when = is_in(site, "nemeses") && site->depth == 3;
    bool may_be_slow =
        skipped > 0 && !is_of_action(site) && settings_may_stall(site->shrink);
    if (!has_form(site, SIM_FORM_DISTRIBUTION) || !cJSON_IsObject(site->item) ||
        says_when || may_be_slow) {
        return NULL;
    }
    return cJSON_Duplicate(find_duration(site->item, &skipped), 0);
}

cJSON *values_make_certain(const struct edit_site *site)
{
    uint64_t ppm = 0;
    return has_form(site, SIM_FORM_CHANCE) && is_of_action(site) &&
                   cJSON_IsString(site->item) &&
                   sim_read_share(site->item->valuestring, 999999, &ppm)
               ? cJSON_CreateString("100%")
               : NULL;
}

/* Returns whether it is a fault's time. times.c handles a script's instants. */
static bool is_fault_time(const struct edit_site *site)
{
    bool is_instant = site->shrink->best.form != SHRINK_RANDOM &&
                      is_in(site, "faults") && site->depth == 3;
    return (has_form(site, SIM_FORM_DURATION) ||
            has_form(site, SIM_FORM_SHIFT) ||
            has_form(site, SIM_FORM_DISTRIBUTION)) &&
           ((is_of_action(site) && !is_instant) ||
            (is_in(site, "network") && site->depth == 4 &&
             has_form(site, SIM_FORM_DURATION)));
}

cJSON *values_halve(const struct edit_site *site)
{
    cJSON *value = is_fault_time(site) ? cJSON_Duplicate(site->item, 1) : NULL;
    if (value != NULL && !halve(value)) {
        cJSON_Delete(value);
        return NULL;
    }
    return value;
}

cJSON *values_round(const struct edit_site *site)
{
    uint64_t grid_us = site->parameter;
    uint64_t us = 0;
    if (!is_fault_time(site) || !read_length(site->item, &us) ||
        us % grid_us == 0 || us < grid_us / 2) {
        return NULL;
    }
    us = (us + grid_us / 2) / grid_us * grid_us;
    return cJSON_CreateString(with_length(site->item, us).text);
}
