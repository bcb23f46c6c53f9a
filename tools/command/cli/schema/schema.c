#include "tools/command/cli/schema/schema.h"

#include <assert.h>
#include <cjson/cJSON.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/base/json_pretty.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/actions.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/schema/key_text.h"
#include "tools/command/cli/schema/schema_parts.h"
#include "tools/command/cli/schema/spellings.h"

#define DEFINITIONS "#/$defs/"

/* --- pieces of schemas; each takes over the trees that it is given -------- */

static cJSON *object_with(const char *name, cJSON *value)
{
    cJSON *object = cJSON_CreateObject();
    cJSON_AddItemToObject(object, name, value);
    return object;
}

/* Returns a schema such as {"anyOf": [a, b]}. */
static cJSON *combine(const char *how, cJSON *a, cJSON *b)
{
    cJSON *list = cJSON_CreateArray();
    cJSON_AddItemToArray(list, a);
    cJSON_AddItemToArray(list, b);
    return object_with(how, list);
}

static void append(cJSON *schema, const char *name, cJSON *item)
{
    cJSON *list = json_member(schema, name);
    cJSON_AddItemToArray(
        list != NULL ? list : cJSON_AddArrayToObject(schema, name), item);
}

static cJSON *of_kind(const char *kind)
{
    return object_with("type", cJSON_CreateString(kind));
}

static cJSON *requiring(const char *name)
{
    return object_with("required", cJSON_CreateStringArray(&name, 1));
}

static cJSON *requiring_any(const struct sim_keys *keys, const char *how)
{
    cJSON *schema = cJSON_CreateObject();
    for (size_t i = 0; i < keys->count; i++) {
        append(schema, how, requiring(keys->names[i]));
    }
    return schema;
}

/* Adds the bounds that are not 0 to the schema, and returns it. */
static cJSON *bounded(cJSON *schema, const char *least, uint64_t min,
                      const char *most, uint64_t max)
{
    if (min > 0) {
        cJSON_AddNumberToObject(schema, least, (double)min);
    }
    if (max > 0) {
        cJSON_AddNumberToObject(schema, most, (double)max);
    }
    return schema;
}

static cJSON *plain_string(const char *markdown, const char *otherwise)
{
    struct sim_text text = {0};
    key_put_plain(&text, markdown);
    if (otherwise != NULL && *otherwise != '\0') {
        sim_text_put(&text, " Default: ");
        key_put_plain(&text, otherwise);
        sim_text_put(&text, ".");
    }
    cJSON *string = cJSON_CreateString(text.bytes);
    free(text.bytes);
    return string;
}

/* Moves a schema into `definitions`, under the words of `name` and `suffix`,
 * and returns the reference to it. */
static cJSON *define(cJSON *definitions, const char *name, const char *suffix,
                     cJSON *schema)
{
    char path[96];
    struct sim_text text = sim_text_in(path, sizeof path);
    sim_text_put(&text, DEFINITIONS);
    for (; *name != '\0'; name++) {
        if (isalnum((unsigned char)*name) || *name == ' ' || *name == '_') {
            sim_text_add(&text, "%c", *name == ' ' ? '_' : *name);
        }
    }
    sim_text_put(&text, suffix);
    const char *id = path + strlen(DEFINITIONS);
    const cJSON *known = json_member(definitions, id);
    if (known == NULL) {
        cJSON_AddItemToObject(definitions, id, schema);
    } else {
        /* No two types have the same name. */
        assert(cJSON_Compare(known, schema, true));
        cJSON_Delete(schema);
    }
    return object_with("$ref", cJSON_CreateString(path));
}

/* --- values --------------------------------------------------------------- */

/* NOLINTBEGIN(misc-no-recursion): keys are nested. */

/* Returns the schema of a key's type. `open` allows "one_of" within it. */
static cJSON *of_type(cJSON *definitions, const struct sim_key *key, bool open);

static cJSON *or_choice(cJSON *definitions, cJSON *schema)
{
    cJSON *choice = define(definitions, "choice", "", schema_of_choice());
    cJSON *items = object_with("items", cJSON_Duplicate(schema, true));
    cJSON_AddItemToObject(choice, "properties", object_with("one_of", items));
    const char *path = cJSON_GetStringValue(json_member(schema, "$ref"));
    cJSON *both = combine("anyOf", schema, choice);
    return path == NULL ? both
                        : define(definitions, path + strlen(DEFINITIONS),
                                 "_or_choice", both);
}

static cJSON *of_value(cJSON *definitions, const struct sim_key *key,
                       bool above)
{
    cJSON *schema = of_type(definitions, key, sim_key_draws_within(key, above));
    return sim_key_draws(key, above) ? or_choice(definitions, schema) : schema;
}

static cJSON *of_item(cJSON *definitions, const struct sim_key *key, bool open)
{
    const struct sim_key item = sim_key_item(key);
    return key->type->draws_items ? of_value(definitions, &item, open)
                                  : of_type(definitions, &item, open);
}

static cJSON *of_list(cJSON *definitions, const struct sim_key *key, bool open)
{
    const struct sim_key_type *type = key->type;
    cJSON *schema = of_kind("array");
    cJSON_AddItemToObject(schema, "items", of_item(definitions, key, open));
    if (type->is_set) {
        cJSON_AddTrueToObject(schema, "uniqueItems");
    }
    if (type->form == SIM_FORM_RANGE) {
        const struct sim_key item = sim_key_item(key);
        bounded(schema, "minItems", 2, "maxItems", 2);
        /* A pair of nodes has no form with dots. */
        return type->is_set
                   ? schema
                   : combine("anyOf", schema, schema_of_range_text(&item));
    }
    bool needs_one = type->form == SIM_FORM_SELECTION || type->if_empty != NULL;
    return bounded(schema, "minItems", needs_one ? 1 : 0, "maxItems", 0);
}

/* Returns the schema of a form with a unit, within the range of `key`. */
static cJSON *of_quantity(cJSON *definitions, const struct sim_key *key,
                          enum sim_form form)
{
    cJSON *schema =
        define(definitions, key_form_name(form), "", schema_of_form(form));
    if (key->min == 0 && key->max == 0) {
        return schema;
    }
    cJSON *range = cJSON_CreateObject();
    if (key->min > 0) {
        cJSON_AddStringToObject(range, "pattern", "[1-9]");
    }
    if (form == SIM_FORM_SIZE) {
        bounded(range, "minimum", key->min, "maximum", key->max);
    }
    return combine("allOf", schema, range);
}

/* Returns the schema of the type's words, or NULL if it has none. */
static cJSON *of_words(const struct sim_key_type *type)
{
    struct sim_keyword words[SIM_MAX_KEYS];
    size_t count = sim_key_keywords(type, words);
    cJSON *schema = count > 0 ? cJSON_CreateObject() : NULL;
    for (size_t i = 0; i < count; i++) {
        if (type->is_single &&
            !sim_target_is_one((enum sim_target_kind)words[i].value)) {
            continue;
        }
        append(schema, "enum", cJSON_CreateString(words[i].name));
        if (words[i].text != NULL) {
            append(schema, "enumDescriptions",
                   plain_string(words[i].text, NULL));
        }
    }
    return schema;
}

/* --- objects -------------------------------------------------------------- */

/* Returns the first value of `key`'s example. */
static cJSON *example_of(const struct sim_key *key)
{
    struct sim_text text = {0};
    sim_text_add(&text, "{\"%s\": %s}", key->name, key->example);
    cJSON *object = cJSON_Parse(text.bytes);
    cJSON *example = cJSON_DetachItemFromArray(object, 0);
    assert(example != NULL);
    cJSON_Delete(object);
    free(text.bytes);
    return example;
}

static cJSON *of_key(cJSON *definitions, const struct sim_key *key,
                     const struct sim_key_type *owner, bool above)
{
    cJSON *schema =
        object_with("description", plain_string(key->text, key->default_text));
    cJSON *usual = key_default(key, owner);
    cJSON *value = of_value(definitions, key, above);
    if (usual != NULL) {
        cJSON_AddItemToObject(schema, "default", usual);
    }
    if (key->example != NULL) {
        append(schema, "examples", example_of(key));
    }
    json_move_all(schema, value);
    return schema;
}

/* Returns the schema which says that "for" needs an action that lasts. */
static cJSON *of_lasting(void)
{
    cJSON *schema = cJSON_CreateObject();
    for (size_t i = 0; i < SIM_ACTION_KIND_COUNT; i++) {
        const struct sim_action_type *action = &sim_action_types[i];
        if (!action->lasts) {
            continue;
        }
        cJSON *one = requiring(action->key.name);
        if (action->lasts_with != NULL) {
            cJSON_AddItemToObject(
                one, "properties",
                object_with(action->key.name, requiring(action->lasts_with)));
        }
        append(schema, "anyOf", one);
    }
    return schema;
}

/* Returns the schema for exactly one action, with only its own keys. */
static cJSON *of_one_action(void)
{
    struct sim_keys keys;
    struct sim_keys taking;
    cJSON *siblings = object_with("for", of_lasting());
    sim_keys_below(&sim_key_actions, &keys);
    for (size_t i = SIM_ACTION_KIND_COUNT; i < keys.count; i++) {
        sim_keys_taking(sim_key_actions.type, keys.rows[i], &taking);
        cJSON_AddItemToObject(siblings, keys.names[i],
                              taking.count == 1
                                  ? requiring(taking.names[0])
                                  : requiring_any(&taking, "anyOf"));
    }
    keys.count = SIM_ACTION_KIND_COUNT;
    cJSON *schema = requiring_any(&keys, "oneOf");
    cJSON_AddItemToObject(schema, "dependentSchemas", siblings);
    return schema;
}

/* Allows the other spellings of an object's keys. Only the reader checks their
 * values, and which keys an object with one of them needs. */
static cJSON *with_other_keys(cJSON *schema, const struct sim_key_type *type)
{
    static const char *const rules[] = {"required", "allOf"};
    char *pattern = spellings_key_pattern(type);
    if (pattern == NULL) {
        return schema;
    }
    cJSON_AddItemToObject(schema, "patternProperties",
                          object_with(pattern, cJSON_CreateTrue()));

    cJSON *standard = cJSON_CreateObject();
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++) {
        cJSON_AddItemToObject(standard, rules[i],
                              cJSON_DetachItemFromObject(schema, rules[i]));
    }
    if (standard->child != NULL) {
        cJSON *none = object_with(pattern, cJSON_CreateFalse());
        cJSON_AddItemToObject(schema, "if",
                              object_with("patternProperties", none));
        cJSON_AddItemToObject(schema, "then", standard);
    } else {
        cJSON_Delete(standard);
    }
    free(pattern);
    return schema;
}

static cJSON *of_object(cJSON *definitions, const struct sim_key_type *type,
                        bool open)
{
    struct sim_keys keys;
    cJSON *schema = of_kind("object");
    cJSON_AddFalseToObject(schema, "additionalProperties");
    cJSON *properties = cJSON_AddObjectToObject(schema, "properties");
    sim_keys_list(type->keys, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        if (!schema_leaves_out(type, keys.names[i])) {
            cJSON_AddItemToObject(
                properties, keys.names[i],
                of_key(definitions, keys.rows[i], type, open));
        }
        if (keys.rows[i]->required) {
            append(schema, "required", cJSON_CreateString(keys.names[i]));
        }
    }
    cJSON_AddItemToObject(properties, sim_key_comment.name,
                          of_key(definitions, &sim_key_comment, type, open));
    sim_keys_changes(type->keys, &keys);
    if (keys.count > 0) {
        append(schema, "allOf", requiring_any(&keys, "anyOf"));
    }
    for (const struct sim_key *key = type->keys; !sim_key_is_end(key); key++) {
        if (key->type == sim_key_actions.type) {
            append(schema, "allOf", of_one_action());
        }
    }
    cJSON *cross_key_rules = schema_of_cross_key_rules(type);
    if (cross_key_rules != NULL) {
        append(schema, "allOf", cross_key_rules);
    }
    return with_other_keys(schema, type);
}

static cJSON *of_variants(cJSON *definitions, const struct sim_key_type *type,
                          bool open)
{
    const struct sim_key *variant;
    cJSON *schema = cJSON_CreateObject();
    for (size_t i = 0; (variant = type->variant(i)) != NULL; i++) {
        struct sim_key keys[] = {*variant, {.with = variant->with}, {0}};
        const struct sim_key_type one = {SIM_FORM_OBJECT, .keys = keys};
        keys[0].required = true;
        append(schema, "oneOf", of_object(definitions, &one, open));
    }
    return schema;
}

/* --- all forms ------------------------------------------------------------ */

static cJSON *of_distribution(cJSON *definitions, const struct sim_key *key)
{
    const struct sim_key any = {0};
    cJSON *both =
        combine("anyOf", of_quantity(definitions, &any, SIM_FORM_DURATION),
                of_object(definitions, key->type, false));
    append(both, "anyOf",
           of_list(definitions, sim_key_below(key, "uniform"), false));
    cJSON *schema =
        define(definitions, key_form_name(key->type->form), "", both);
    return key->min == 0
               ? schema
               : combine("allOf", schema,
                         object_with("pattern", cJSON_CreateString("[1-9]")));
}

/* Returns the schema of a key without its words, or NULL if none is left. */
static cJSON *of_form(cJSON *definitions, const struct sim_key *key, bool open)
{
    const struct sim_key_type *type = key->type;
    const struct sim_key item = sim_key_item(key);
    cJSON *schema = NULL;
    switch (type->form) {
    case SIM_FORM_KEYWORD:
        return NULL;
    case SIM_FORM_COUNT:
        schema = of_kind("integer");
        cJSON_AddNumberToObject(schema, "minimum", (double)key->min);
        cJSON_AddNumberToObject(
            schema, "maximum",
            (double)(key->max > 0 ? key->max : SIM_JSON_MAX_INTEGER));
        return schema;
    case SIM_FORM_TEXT:
        return bounded(of_kind("string"), "minLength", key->min, "maxLength",
                       key->max);
    case SIM_FORM_FLAG:
    case SIM_FORM_SEED:
    case SIM_FORM_NODE:
    case SIM_FORM_DURATION:
    case SIM_FORM_SHIFT:
    case SIM_FORM_CHANCE:
    case SIM_FORM_DRIFT:
    case SIM_FORM_RATE:
    case SIM_FORM_SIZE:
    case SIM_FORM_BANDWIDTH:
    case SIM_FORM_FREQUENCY:
    case SIM_FORM_PERCENTILES:
        return of_quantity(definitions, key, type->form);
    case SIM_FORM_DISTRIBUTION:
        return of_distribution(definitions, key);
    case SIM_FORM_VARIANTS:
        return of_variants(definitions, type, false);
    case SIM_FORM_OBJECT:
        schema = of_object(definitions, type, open);
        break;
    case SIM_FORM_RANGE:
    case SIM_FORM_SELECTION:
    case SIM_FORM_LIST:
        schema = of_list(definitions, key, open);
        break;
    }
    bool may_be_item =
        type->form == SIM_FORM_OBJECT
            ? type->item != NULL
            : type->form == SIM_FORM_SELECTION || type->spread > 0;
    return may_be_item
               ? combine("anyOf", of_type(definitions, &item, open), schema)
               : schema;
}

static cJSON *of_type(cJSON *definitions, const struct sim_key *key, bool open)
{
    const struct sim_key_type *type = key->type;
    cJSON *schema = of_form(definitions, key, open);
    cJSON *words = of_words(type);
    cJSON *cross_key_rules =
        type->form == SIM_FORM_LIST ? schema_of_cross_key_rules(type) : NULL;
    if (cross_key_rules != NULL) {
        append(schema, "allOf", cross_key_rules);
    }
    if (words != NULL) {
        schema = schema == NULL ? words : combine("anyOf", schema, words);
    }

    const char *name = NULL;
    cJSON *others = spellings_value_schema(key, &name);
    if (others != NULL) {
        schema = combine("anyOf", schema,
                         define(definitions, name, "_spellings", others));
    }
    return type->name == NULL
               ? schema
               : define(definitions, type->name,
                        open && type->draws_items ? "_with_choices" : "",
                        schema);
}

/* NOLINTEND(misc-no-recursion) */

void schema_print(FILE *out)
{
    cJSON *definitions = cJSON_CreateObject();
    cJSON *schema = of_type(definitions, &sim_key_top, false);
    cJSON *head = object_with(
        "$schema",
        cJSON_CreateString("https://json-schema.org/draft/2020-12/schema"));
    cJSON_AddStringToObject(head, "title", "A scenario of raftsim");
    json_move_all(head, schema);
    cJSON_AddItemToObject(head, "$defs", definitions);
    char *text = json_print(head);
    char *pretty = sim_json_pretty(text, strlen(text));
    fputs(pretty, out);
    free(pretty);
    free(text);
    cJSON_Delete(head);
}
