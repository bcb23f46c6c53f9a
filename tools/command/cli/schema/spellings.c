#include "tools/command/cli/schema/spellings.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/spellings.h"
#include "tools/command/cli/schema/key_tables.h"

/* --- the schema ----------------------------------------------------------- */

/* The functions that add alternatives to a pattern put "|" before each. */
static void add_words(struct sim_text *pattern, const char *const *words)
{
    for (; *words != NULL; words++) {
        sim_text_add(pattern, "|%s", *words);
    }
}

static void add_synonyms(struct sim_text *pattern,
                         const struct sim_synonym *table)
{
    for (; table->given != NULL; table++) {
        sim_text_add(pattern, "|%s", table->given);
    }
}

static void add_other_keys(struct sim_text *pattern,
                           const struct sim_keys *keys)
{
    for (size_t i = 0; i < keys->count; i++) {
        if (sim_key_takes_time(keys->rows[i])) {
            sim_text_add(pattern, "|%s_ms", keys->names[i]);
        }
    }
    for (const struct sim_synonym *each = sim_key_synonyms; each->given != NULL;
         each++) {
        if (sim_synonym_find(each->given, keys) == each) {
            bool takes_time = sim_key_takes_time(sim_synonym_row(each, keys));
            sim_text_add(pattern, "|%s%s", each->given,
                         takes_time ? "(_ms)?" : "");
        }
    }
}

static void add_fault_keys(struct sim_text *pattern, const struct sim_keys *own)
{
    struct sim_keys link;
    sim_keys_below(sim_key_find("faults.link"), &link);
    for (size_t i = 0; i < link.count; i++) {
        if (!sim_keys_have(own, link.names[i])) {
            sim_text_add(pattern, "|%s", link.names[i]);
        }
    }
    add_other_keys(pattern, &link);
    add_words(pattern, sim_action_name_keys);
    add_words(pattern, sim_action_value_keys);
    sim_text_put(pattern, "|network|restart_after");
    sim_text_put(pattern, sim_keys_have(own, "until") ? "" : "|until");
}

char *spellings_key_pattern(const struct sim_key_type *type)
{
    struct sim_text names = {0};
    struct sim_keys keys;
    sim_keys_below(&(struct sim_key){.type = type}, &keys);
    add_other_keys(&names, &keys);
    if (sim_keys_have(&keys, "crash")) {
        add_fault_keys(&names, &keys);
    }
    char *pattern =
        names.bytes != NULL ? sim_format("^(%s)$", names.bytes + 1) : NULL;
    free(names.bytes);
    return pattern;
}

#define NUMBER "[0-9]+([.][0-9]+)? *"
#define STRING_MATCHING "{\"type\": \"string\", \"pattern\": "

static void put_time(struct sim_text *json, bool is_range, bool may_be_zero)
{
    struct sim_text units = {0};
    add_synonyms(&units, sim_unit_synonyms);
    assert(units.bytes != nullptr);
    sim_text_add(json, STRING_MATCHING "\"^-?" NUMBER "(%s)$\"}%s",
                 units.bytes + 1, may_be_zero ? ", {\"const\": 0}" : "");
    if (is_range) {
        sim_text_add(json,
                     ", " STRING_MATCHING "\"^" NUMBER "(us|ms|s|m|h%s)? *"
                     "([.][.]|-|to ) *" NUMBER "(us|ms|s|m|h%s)$\"}, "
                     "{\"type\": \"object\", \"required\": [\"min\", \"max\"],"
                     " \"maxProperties\": 2}",
                     units.bytes, units.bytes);
    }
    free(units.bytes);
}

static void put_node(struct sim_text *json, bool is_selector)
{
    struct sim_text prefixes = {0};
    add_words(&prefixes, sim_node_prefixes);
    assert(prefixes.bytes != nullptr);
    sim_text_add(json, STRING_MATCHING "\"^((%s)[ _-]?[1-9][0-9]*",
                 prefixes.bytes + 1);
    if (is_selector) {
        add_synonyms(json, sim_selector_synonyms);
    }
    sim_text_put(json, ")$\"}");
    free(prefixes.bytes);
}

cJSON *spellings_value_schema(const struct sim_key *key, const char **name)
{
    const struct sim_key_type *type = key->type;
    enum sim_form form = type->form;
    struct sim_text json = {0};
    sim_text_put(&json, "{\"anyOf\": [");

    *name = NULL;
    if (form == SIM_FORM_DURATION || form == SIM_FORM_SHIFT) {
        *name = key->min > 0 ? "duration above 0" : "duration";
        put_time(&json, false, key->min == 0);
    } else if (sim_key_takes_time(key)) {
        *name = key->min > 0 ? "range above 0" : "range";
        put_time(&json, true, key->min == 0);
    } else if (form == SIM_FORM_NODE) {
        *name = type->keywords != NULL ? "selector" : "node number";
        put_node(&json, type->keywords != NULL);
    } else if (form == SIM_FORM_CHANCE || form == SIM_FORM_DRIFT) {
        *name = "chance";
        sim_text_put(&json, STRING_MATCHING
                     "\"^(0([.][0-9]+)?|1[.]0+|[0-9.]+[eE]-[0-9]+)$\"}, "
                     "{\"type\": \"number\", \"minimum\": 0, \"maximum\": 1}");
    } else if (type == sim_key_find("faults.heal")->type) {
        *name = "heal";
        sim_text_put(&json, "{\"const\": true}");
    }

    sim_text_put(&json, "]}");
    cJSON *schema = *name != NULL ? cJSON_Parse(json.bytes) : NULL;
    assert(*name == NULL || schema != NULL);
    free(json.bytes);
    return schema;
}

/* --- help ----------------------------------------------------------------- */

static bool mean_the_same(const struct sim_synonym *a,
                          const struct sim_synonym *b)
{
    return b->given != NULL && strcmp(a->meant, b->meant) == 0 &&
           (a->section == NULL) == (b->section == NULL);
}

/* Returns a sentence such as "`a` or `b` for `c`; `d` for `e`.", to be freed.
 */
static char *list_synonyms(const struct sim_synonym *table)
{
    struct sim_text text = {0};
    for (const struct sim_synonym *each = table; each->given != NULL; each++) {
        if (!mean_the_same(each, each + 1)) {
            sim_text_add(&text, "`%s` for `%s%s%s`%s", each->given,
                         each->section != NULL ? each->section : "",
                         each->section != NULL ? "." : "", each->meant,
                         each[1].given != NULL ? "; " : ".");
        } else if (strcmp(each->given, each[1].given) != 0) {
            sim_text_add(&text, "`%s`%s", each->given,
                         mean_the_same(each, each + 2) ? ", " : " or ");
        }
    }
    return text.bytes;
}

void spellings_print(const struct help_format *format, FILE *out)
{
    char *keys = list_synonyms(sim_key_synonyms);
    char *selectors = list_synonyms(sim_selector_synonyms);
    char *units = list_synonyms(sim_unit_synonyms);
    const struct help_line rows[] = {
        {"keys", keys},
        {"selectors", selectors},
        {"node numbers", "`\"1\"`, `\"n1\"`, `\"s1\"`, `\"S1\"`, `\"node 1\"` "
                         "or `\"server-1\"` for 1."},
        {"units", units},
        {"durations", "`0` for `\"0s\"`. With `_ms` at its end, a key takes "
                      "milliseconds: `\"at_ms\": 500`, `\"delay_ms\": [1, "
                      "5]`."},
        {"ranges", "`\"1ms-5ms\"`, `\"1 to 5 ms\"`, `\"1..5ms\"` or "
                   "`{\"min\": \"1ms\", \"max\": \"5ms\"}` for "
                   "`\"1ms..5ms\"`. `at` does not take the first two."},
        {"chances", "A fraction, such as `0.1` for `\"10%\"`."},
        {"actions",
         "`\"type\": \"crash\", \"node\": 1` for `\"crash\": 1`; also with "
         "`action` or `kind`, and with `nodes`, `target` or, for a partition, "
         "`groups`. `\"heal\": true` for `\"heal\": \"all\"`."},
        {"links", "In a fault without another action, the keys of `link` may "
                  "stand alone, or in `network`. `from` and `to` are then "
                  "all nodes by default. A `type` may repeat what changes."},
        {"times of faults",
         "`\"from\": \"2s\"` for `at`, and `\"to\": \"5s\"` for `until`. "
         "Beside a constant `\"at\": \"2s\"`, "
         "`\"until\": \"5s\"` for `\"for\": \"3s\"`. Beside `crash` or `stop`, "
         "`restart_after` for `for`."},
        {NULL, NULL},
    };
    key_rows_print(rows, "of | also accepted", format, out);
    free(units);
    free(selectors);
    free(keys);
}
