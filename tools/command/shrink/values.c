#include "tools/command/shrink/values.h"

#include <string.h>

#include "sim/scenario/action_table.h"
#include "tools/command/shrink/settings.h"

/* Shorter times are not worth a change. */
#define LEAST_US 1000u

static bool is_in(const struct place *place, const char *section)
{
    return strcmp(place->section, section) == 0;
}

static bool is_named(const struct place *place, const char *name)
{
    return place->item->string != NULL &&
           strcmp(place->item->string, name) == 0;
}

static bool has_form(const struct place *place, enum sim_form form)
{
    return place->key.type->form == form;
}

/* Returns whether it is in a step or a nemesis. Both end with the duration. */
static bool is_of_action(const struct place *place)
{
    return (is_in(place, "faults") || is_in(place, "nemeses")) &&
           place->depth > 2 && !place->is_of_raft;
}

/* Returns whether changing or removing the value would change the question: it
 * is an expectation, a log that must fit others, or a promise to the nodes. */
static bool is_given(const struct place *place)
{
    if (is_in(place, "expect")) {
        return !is_named(place, "keeps_promises") &&
               !is_named(place, "despite_faults") &&
               !is_named(place, "no_leaks");
    }
    return (is_in(place, "initial") && place->depth > 1) ||
           is_named(place, "clock_drift") || is_named(place, "fifo") ||
           ((place->is_of_raft || is_named(place, "timeout")) &&
            settings_may_stall(place->shrink));
}

/* --- leaving out ---------------------------------------------------------- */

cJSON *values_mute(const struct place *place)
{
    return is_in(place, "nemeses") && place->depth == 2 ? new_mute() : NULL;
}

/* Returns whether it is a rule for a message. No other item of a list in
 * "network" has a rule's keys. */
static bool is_rule(const struct place *place)
{
    return is_in(place, "network") && place->depth == 3 &&
           place->key.type == sim_key_find("network.messages")->type->item;
}

static bool is_action(const struct place *place)
{
    return (is_in(place, "faults") && place->depth == 2) || is_rule(place);
}

cJSON *values_drop_action(const struct place *place)
{
    return is_action(place) ? cJSON_CreateNull() : NULL;
}

/* Returns whether it keeps chance out of the elections. */
static bool pins_elections(const struct place *place)
{
    return place->shrink->best.form == SHRINK_CERTAIN && is_in(place, "raft") &&
           (is_named(place, "election_timeout") ||
            is_named(place, "random_seed"));
}

/* Returns whether removing it is not worth a try, because the scenario would be
 * invalid or the run would depend on the step. */
static bool is_needed(const struct place *place)
{
    const char *name = place->item->string;
    if (place->depth == 1) {
        return place->key.default_text == NULL &&
               !has_form(place, SIM_FORM_LIST);
    }
    if (is_of_action(place) && place->depth == 3) {
        return sim_action_named(name) != SIM_ACTION_KIND_COUNT ||
               is_named(place, "at") || is_named(place, "every") ||
               is_named(place, "when") || is_named(place, "optional");
    }
    return place->key.required || has_form(place, SIM_FORM_TEXT);
}

/* Returns whether the key narrows a rule. Without it, the rule is for more
 * messages, and lasts beyond the duration. */
static bool narrows_rule(const struct place *place)
{
    return is_in(place, "network") && place->depth == 4 &&
           (has_form(place, SIM_FORM_NODE) || is_named(place, "kind") ||
            is_named(place, "number"));
}

cJSON *values_drop(const struct place *place)
{
    bool has_own_pass =
        is_action(place) || (is_in(place, "nemeses") && place->depth == 2);
    return place->depth != place->parameter || has_own_pass ||
                   is_needed(place) || narrows_rule(place) || is_given(place) ||
                   settings_have(place) || pins_elections(place)
               ? NULL
               : cJSON_CreateNull();
}

cJSON *values_tidy(const struct place *place)
{
    if (place->depth != 2 || is_given(place)) {
        return NULL;
    }
    /* No timeout of the default range is over by then. */
    bool ends_early = place->shrink->best.run.end_us <
                      sim_key_find("raft.election_timeout")->default_value;
    bool adds_chance =
        has_form(place, SIM_FORM_DISTRIBUTION) || is_named(place, "clients");
    return (pins_elections(place) ? ends_early
                                  : is_in(place, "raft") ||
                                        (settings_have(place) && !adds_chance))
               ? cJSON_CreateNull()
               : NULL;
}

/* --- amounts -------------------------------------------------------------- */

cJSON *values_lessen(const struct place *place)
{
    uint64_t now = 0;
    if (!(has_form(place, SIM_FORM_COUNT) || has_form(place, SIM_FORM_SIZE)) ||
        place->depth == 1 || is_named(place, "random_seed") ||
        is_named(place, "draws_as") || is_in(place, "network") ||
        is_given(place)) {
        return NULL;
    }
    if (cJSON_IsNumber(place->item)) {
        now = (uint64_t)place->item->valuedouble;
    } else if (!sim_read_size(place->item->valuestring, UINT64_MAX, &now)) {
        return NULL;
    }
    bool halves = place->parameter == 0;
    uint64_t less = halves ? now / 2 : place->parameter;
    return less < now && less >= place->key.min && (!halves || less > 2)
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
    for (cJSON *each = value->child; each != NULL; each = each->next) {
        any = halve(each) || any;
    }
    return any;
}
/* NOLINTEND(misc-no-recursion) */

cJSON *values_fix(const struct place *place)
{
    uint64_t skipped = place->parameter;
    bool says_when = is_in(place, "nemeses") && place->depth == 3;
    bool may_be_slow = skipped > 0 && !is_of_action(place) &&
                       settings_may_stall(place->shrink);
    if (!has_form(place, SIM_FORM_DISTRIBUTION) ||
        !cJSON_IsObject(place->item) || says_when || may_be_slow) {
        return NULL;
    }
    return cJSON_Duplicate(find_duration(place->item, &skipped), 0);
}

cJSON *values_certain(const struct place *place)
{
    uint64_t ppm = 0;
    return has_form(place, SIM_FORM_CHANCE) && is_of_action(place) &&
                   cJSON_IsString(place->item) &&
                   sim_read_share(place->item->valuestring, 999999, &ppm)
               ? cJSON_CreateString("100%")
               : NULL;
}

/* Returns whether it is a fault's time. times.c handles a script's moments. */
static bool is_fault_time(const struct place *place)
{
    bool is_moment = place->shrink->best.form != SHRINK_RANDOM &&
                     is_in(place, "faults") && place->depth == 3;
    return (has_form(place, SIM_FORM_DURATION) ||
            has_form(place, SIM_FORM_SHIFT) ||
            has_form(place, SIM_FORM_DISTRIBUTION)) &&
           ((is_of_action(place) && !is_moment) ||
            (is_in(place, "network") && place->depth == 4 &&
             has_form(place, SIM_FORM_DURATION)));
}

cJSON *values_halve(const struct place *place)
{
    cJSON *value =
        is_fault_time(place) ? cJSON_Duplicate(place->item, 1) : NULL;
    if (value != NULL && !halve(value)) {
        cJSON_Delete(value);
        return NULL;
    }
    return value;
}

cJSON *values_round(const struct place *place)
{
    uint64_t grid_us = place->parameter;
    uint64_t us = 0;
    if (!is_fault_time(place) || !read_length(place->item, &us) ||
        us % grid_us == 0 || us < grid_us / 2) {
        return NULL;
    }
    us = (us + grid_us / 2) / grid_us * grid_us;
    return cJSON_CreateString(with_length(place->item, us).text);
}
