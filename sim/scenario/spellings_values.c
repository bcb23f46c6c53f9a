/* Rewrites other spellings of durations, ranges, chances and nodes. */
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/draft.h"
#include "sim/scenario/reader.h"
#include "sim/scenario/spellings.h"

#define DIGITS "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyz"

const struct sim_synonym sim_selector_synonyms[] = {
    {"the leader", .meant = "leader"},
    {"current leader", .meant = "leader"},
    {"follower", .meant = "a follower"},
    {"one follower", .meant = "a follower"},
    {"random follower", .meant = "a follower"},
    {"random_follower", .meant = "a follower"},
    {"a random follower", .meant = "a follower"},
    {"all followers", .meant = "followers"},
    {"all_followers", .meant = "followers"},
    {"the followers", .meant = "followers"},
    {"candidate", .meant = "a candidate"},
    {"learner", .meant = "a learner"},
    {"random", .meant = "a node"},
    {"random node", .meant = "a node"},
    {"random_node", .meant = "a node"},
    {"a random node", .meant = "a node"},
    {"all nodes", .meant = "all"},
    {"everyone", .meant = "all"},
    {"a majority", .meant = "majority"},
    {"a minority", .meant = "minority"},
    {"others", .meant = "rest"},
    {"the others", .meant = "rest"},
    {"the rest", .meant = "rest"},
    {"old leader", .meant = "previous leader"},
    {"old_leader", .meant = "previous leader"},
    {"former leader", .meant = "previous leader"},
    {0},
};

const struct sim_synonym sim_unit_synonyms[] = {
    {"usec", .meant = "us"},
    {"microseconds", .meant = "us"},
    {"msec", .meant = "ms"},
    {"milliseconds", .meant = "ms"},
    {"sec", .meant = "s"},
    {"secs", .meant = "s"},
    {"second", .meant = "s"},
    {"seconds", .meant = "s"},
    {"min", .meant = "m"},
    {"mins", .meant = "m"},
    {"minute", .meant = "m"},
    {"minutes", .meant = "m"},
    {"hour", .meant = "h"},
    {"hours", .meant = "h"},
    {0},
};

const char *const sim_node_prefixes[] = {"",     "n",      "s", "S",
                                         "node", "server", NULL};

static const char *meaning_of(const struct sim_synonym *table, const char *word)
{
    while (table->given != NULL && !sim_json_same_key(table->given, word)) {
        table++;
    }
    return table->meant;
}

static bool skip(const char **at, const char *word)
{
    bool is_there = strncmp(*at, word, strlen(word)) == 0;
    *at += is_there ? strlen(word) : 0;
    return is_there;
}

/* --- durations and ranges ------------------------------------------------- */

struct duration_text {
    struct sim_phrase number, unit; /* Either may be empty. */
    bool has_synonym;               /* The unit was spelled otherwise. */
};

/* Reads a text such as "1.5 seconds", and the spaces after it. */
static struct duration_text take_duration(const char **at)
{
    struct duration_text taken = {.has_synonym = false};
    size_t size = strspn(*at, DIGITS);
    if ((*at)[size] == '.' && (*at)[size + 1] != '.') {
        size += 1 + strspn(*at + size + 1, DIGITS);
    }
    memcpy(taken.number.text, *at, size);
    *at += size + strspn(*at + size, " ");

    size = strncmp(*at, "to ", 3) == 0 ? 0 : strspn(*at, LETTERS);
    memcpy(taken.unit.text, *at, size);
    *at += size + strspn(*at + size, " ");

    const char *unit = meaning_of(sim_unit_synonyms, taken.unit.text);
    if (unit != NULL) {
        taken.unit = sim_phrase("%s", unit);
        taken.has_synonym = true;
    }
    return taken;
}

static void normalize_duration(struct draft *draft, struct draft_value *value)
{
    const struct sim_phrase scalar = draft__scalar(draft, value);
    const char *at = scalar.text;
    const char *sign = skip(&at, "-") ? "-" : "";
    const struct duration_text time = take_duration(&at);
    if (value->kind == SIM_JSON_NUMBER && strcmp(scalar.text, "0") == 0) {
        draft__set_string(draft, value, "0s");
    } else if (time.has_synonym && time.number.text[0] != '\0' && *at == '\0') {
        draft__set_string(
            draft, value,
            sim_phrase("%s%s%s", sign, time.number.text, time.unit.text).text);
    }
}

/* Rewrites "1ms-5ms", "1 to 5 ms" and "1..5ms". */
static void normalize_range(struct draft *draft, struct draft_value *value,
                            const struct sim_key_type *type)
{
    const struct sim_phrase scalar = draft__scalar(draft, value);
    const char *at = scalar.text;
    const struct duration_text low = take_duration(&at);
    bool has_dots = skip(&at, "..");
    if (!has_dots && !skip(&at, "-") && !skip(&at, "to ")) {
        return;
    }
    at += strspn(at, " ");
    const struct duration_text high = take_duration(&at);
    if (*at != '\0' || low.number.text[0] == '\0' ||
        high.number.text[0] == '\0' || high.unit.text[0] == '\0') {
        return;
    }

    if (!has_dots && type == sim_key_find("faults.at")->type) {
        value->error = scenario__instant_or_window;
        return;
    }

    bool shares_unit = low.unit.text[0] == '\0';
    if (shares_unit && strtoull(low.number.text, NULL, 10) >
                           strtoull(high.number.text, NULL, 10)) {
        return; /* "500..2s" has two units. */
    }
    if (!has_dots || shares_unit || low.has_synonym || high.has_synonym) {
        const struct sim_phrase range =
            sim_phrase("%s%s..%s%s", low.number.text,
                       shares_unit ? high.unit.text : low.unit.text,
                       high.number.text, high.unit.text);
        draft__set_string(draft, value, range.text);
    }
}

/* Rewrites {"min": A, "max": B} into [A, B]. */
static void normalize_bounds(struct draft *draft, struct draft_value *range)
{
    struct draft_value *low = draft__member(range, "min");
    struct draft_value *high = draft__member(range, "max");
    if (low != NULL && high != NULL && range->n_items == 2) {
        range->kind = SIM_JSON_LIST;
        draft__rename(draft, low, NULL);
        draft__rename(draft, high, NULL);
        draft__move(draft, high, range);
    }
}

bool scenario__add_milliseconds(struct draft *draft, struct draft_value *value)
{
    bool is_pair = value->n_items == 2;
    struct draft_value *const *numbers = is_pair ? value->items : &value;
    size_t count = is_pair ? 2 : 1;
    if (numbers[0]->kind != SIM_JSON_NUMBER ||
        numbers[count - 1]->kind != SIM_JSON_NUMBER) {
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        const struct sim_phrase number = draft__scalar(draft, numbers[i]);
        draft__set_string(draft, numbers[i],
                          sim_phrase("%sms", number.text).text);
    }
    return true;
}

/* --- chances and nodes ---------------------------------------------------- */

/* Rewrites a fraction, such as 0.1 or 1e-05, that is a whole number of ppm. */
static void normalize_chance(struct draft *draft, struct draft_value *value)
{
    const struct sim_phrase scalar = draft__scalar(draft, value);
    const char *text = scalar.text;
    size_t size = strspn(text, DIGITS ".");
    const char *rest = text + size;
    bool has_exponent = skip(&rest, "e-") || skip(&rest, "E-");
    if (value->kind == SIM_JSON_STRING && strcmp(text, "1") == 0) {
        value->error = scenario__percent_or_always;
        return;
    }
    if (value->source->is_integer || rest[strspn(rest, DIGITS)] != '\0') {
        return;
    }

    /* The reader of JSON scales it exactly, and without floating point. */
    long exponent = 6 - (has_exponent ? strtol(rest, NULL, 10) : 0);
    const struct sim_phrase scaled =
        sim_phrase("%.*se%ld", (int)size, text, exponent);
    struct sim_json json;
    int64_t ppm = 0;
    if (sim_json_open(&json, scaled.text, strlen(scaled.text)) &&
        sim_json_integer(sim_json_top(&json), &ppm) && ppm <= SCENARIO_ALWAYS) {
        draft__set_string(draft, value, sim_percent((uint32_t)ppm).text);
    }
    sim_json_close(&json, NULL);
}

static void normalize_node(struct draft *draft, struct draft_value *value,
                           const struct sim_key_type *type)
{
    const struct sim_phrase word = draft__scalar(draft, value);
    const char *selector = meaning_of(sim_selector_synonyms, word.text);
    if (selector != NULL && type->keywords != NULL) {
        draft__set_string(draft, value, selector);
        return;
    }

    for (size_t i = 0; sim_node_prefixes[i] != NULL; i++) {
        const char *at = word.text;
        if (!skip(&at, sim_node_prefixes[i])) {
            continue;
        }
        at += at > word.text && strspn(at, " _-") == 1 ? 1 : 0;
        size_t size = strspn(at, DIGITS);
        if (size > 0 && at[size] == '\0' && (at[0] != '0' || size == 1)) {
            draft__set_number(draft, value, at);
        }
    }
}

void scenario__normalize_value(struct draft *draft, struct draft_value *value,
                               const struct sim_key_type *type)
{
    /* One node may stand for a list of them, or for a member's object. */
    if (type->item != NULL &&
        (type->form == SIM_FORM_SELECTION || type->form == SIM_FORM_OBJECT)) {
        type = type->item;
    }

    if (type->form == SIM_FORM_DURATION || type->form == SIM_FORM_SHIFT) {
        normalize_duration(draft, value);
    } else if (sim_key_takes_time(&(struct sim_key){.type = type})) {
        normalize_duration(draft, value);
        normalize_range(draft, value, type);
        normalize_bounds(draft, value);
    } else if (type->form == SIM_FORM_CHANCE || type->form == SIM_FORM_DRIFT) {
        normalize_chance(draft, value);
    } else if (type->form == SIM_FORM_NODE && value->kind == SIM_JSON_STRING) {
        normalize_node(draft, value, type);
    }
}
