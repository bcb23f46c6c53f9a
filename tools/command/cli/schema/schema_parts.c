#include "tools/command/cli/schema/schema_parts.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/configuration.h"
#include "sim/engine/random/distribution.h"

/* Parses JSON that has ' in place of ", which keeps the texts readable. */
static cJSON *parse(const char *json)
{
    char *text = sim_strdup(json);
    for (char *at = text; (at = strchr(at, '\'')) != NULL;) {
        *at = '"';
    }
    cJSON *tree = cJSON_Parse(text);
    assert(tree != NULL);
    free(text);
    return tree;
}

/* --- single values -------------------------------------------------------- */

/* In patterns: no decimals but zeros; at most `n` that are not zeros. */
#define COMMENT                                                                \
    "'comment': {'description': 'For readers; raftsim ignores it.',"           \
    " 'type': 'string'}"
#define DOTS " *[.][.] *"
#define WHOLE "([.]0+)?"
#define DECIMALS(n) "([.][0-9]{1," #n "}0*)?"

#define BELOW_100 "[0-9]{1,2}" DECIMALS(4)
#define PERCENTILE "0*(100" WHOLE "|" BELOW_100 ")"

/* clang-format off */
#define BYTES                                                                  \
    "^[0-9]+(" WHOLE " ?(B|KiB|MiB|GiB)|" DECIMALS(3) " ?KB|"                  \
    DECIMALS(6) " ?MB|" DECIMALS(9) " ?GB)"
#define DURATION                                                               \
    "[0-9]+(" WHOLE " ?us|" DECIMALS(3) " ?ms|" DECIMALS(6) " ?s|"             \
    DECIMALS(7) " ?m|" DECIMALS(8) " ?h)"

static const char *const forms[SIM_FORM_VARIANTS + 1] = {
    [SIM_FORM_FLAG] = "{'type': 'boolean'}",
    [SIM_FORM_SEED] =
        "{'anyOf': [{'type': 'integer', 'minimum': 0, 'maximum': 9007199254740991},"
        " {'type': 'string', 'pattern': '^([0-9]{1,20}|0[xX][0-9a-fA-F]{1,20})$'}]}",
    [SIM_FORM_NODE] = "{'type': 'integer', 'minimum': 1}",
    [SIM_FORM_DURATION] =
        "{'type': 'string', 'examples': ['150ms', '1.5s'], 'pattern': '^" DURATION "$'}",
    [SIM_FORM_SHIFT] =
        "{'type': 'string', 'examples': ['150ms', '-1.5s'], 'pattern': '^-?" DURATION "$'}",
    [SIM_FORM_CHANCE] =
        "{'anyOf': [{'type': 'string', 'pattern': '^(" PERCENTILE " ?%|"
        "0*(1000000|[0-9]{1,6})" WHOLE " ?ppm)$'}, {'enum': [0, 1]}]}",
    [SIM_FORM_DRIFT] =
        "{'anyOf': [{'type': 'string', 'pattern': '^0*(" BELOW_100 " ?%|"
        "[0-9]{1,6}" WHOLE " ?ppm)$'}, {'enum': [0]}]}",
    [SIM_FORM_RATE] =
        "{'type': 'string', 'pattern': '^("
        "[+]?0*(900" WHOLE "|[0-8]?" BELOW_100 ") ?%|"
        "-0*(90" WHOLE "|[0-8]?[0-9]" DECIMALS(4) ") ?%|"
        "[+]?0*(9000000|[0-8]?[0-9]{1,6})" WHOLE " ?ppm|"
        "-0*(900000|[0-8]?[0-9]{1,5})" WHOLE " ?ppm)$'}",
    [SIM_FORM_SIZE] =
        "{'anyOf': [{'type': 'integer', 'minimum': 0},"
        " {'type': 'string', 'pattern': '" BYTES "$'}]}",
    [SIM_FORM_BANDWIDTH] =
        "{'type': 'string',"
        " 'allOf': [{'pattern': '" BYTES "/s$'}, {'pattern': '[1-9]'}]}",
    [SIM_FORM_FREQUENCY] =
        "{'type': 'string', 'allOf': [{'pattern': '^0*(1000000" WHOLE "|"
        "[0-9]{1,6}" DECIMALS(3) ") ?/s$'}, {'pattern': '[1-9]'}]}",
    [SIM_FORM_PERCENTILES] =
        "{'type': 'object', 'required': ['0', '100'],"
        " 'propertyNames': {'pattern': '^(comment|" PERCENTILE ")$'},"
        " 'properties': {" COMMENT "},"
        " 'additionalProperties': {'anyOf': [{'$ref': '#/$defs/duration'},"
        "   {'$ref': '#/$defs/duration_spellings'}],"
        "  'description': 'The duration at this percentile.'}}",
};
/* clang-format on */

cJSON *schema_of_form(enum sim_form form)
{
    cJSON *schema = parse(forms[form]);
    if (form == SIM_FORM_NODE) {
        cJSON_AddNumberToObject(schema, "maximum", SIM_MAX_NODES);
    } else if (form == SIM_FORM_PERCENTILES) {
        cJSON *most = cJSON_AddObjectToObject(schema, "else");
        cJSON_AddNumberToObject(most, "maxProperties", SIM_MAX_PERCENTILES);
        cJSON_AddItemToObject(schema, "if", parse("{'required': ['comment']}"));
        cJSON_AddNumberToObject(schema, "maxProperties",
                                SIM_MAX_PERCENTILES + 1);
    }
    return schema;
}

cJSON *schema_of_range_text(const struct sim_key *item)
{
    bool is_count = item->type->form == SIM_FORM_COUNT;
    cJSON *schema = parse(
        is_count ? "{'type': 'string', 'pattern': '^[0-9]+" DOTS "[0-9]+$'}"
                 : "{'type': 'string', 'examples': ['1ms..5ms'],"
                   " 'pattern': '^" DURATION DOTS DURATION "$'}");
    if (item->min > 0) {
        cJSON_AddItemToObject(schema, "allOf",
                              parse("[{'pattern': '[1-9].*[.][.]'}]"));
    }
    return schema;
}

cJSON *schema_of_choice(void)
{
    return parse(
        "{'type': 'object', 'required': ['one_of'],"
        " 'additionalProperties': false, 'properties': {" COMMENT ","
        "  'one_of': {'description': 'Each seed draws one of these values.',"
        "   'type': 'array', 'minItems': 1},"
        "  'drawn': {'type': ['integer', 'array'], 'minimum': 0, 'minItems': 1,"
        "   'items': {'type': 'integer', 'minimum': 0}, 'description':"
        "   'Every seed gets the value at this position, counted from 0, or"
        " draws from those at a list of positions.'}}}");
}

/* --- across keys ---------------------------------------------------------- */

/* A value that fits `schema` in some draw, or in every draw. */
#define DRAWS(which, schema)                                                   \
    "{'anyOf': [" schema ", {'type': 'object', 'properties': {'one_of':"       \
    " {'" which "': " schema "}}}]}"
#define SOMETIMES(schema) DRAWS("contains", schema)
#define ALWAYS(schema) DRAWS("items", schema)

/* clang-format off */
static const struct cross_key_rules {
    const char *path; /* the path of a key with this type, */
    bool of_items;    /* or with a list of it */
    const char *schema;
} cross_key_rules[] = {
    {"raft", false,
     "{'if': {'required': ['lease_reads'],"
     "  'properties': {'lease_reads': " SOMETIMES("{'const': true}") "}},"
     " 'then': {'properties': {'check_quorum': " SOMETIMES("{'const': true}") "}}}"},
    {"members", false,
     "{'contains': {'properties': {'as': " ALWAYS("{'const': 'voter'}") "}}}"},
    {"network.delay", false,
     "{'oneOf': [{'required': ['uniform']}, {'required': ['exponential']},"
     "  {'required': ['percentiles']}],"
     " 'dependentRequired': {'minimum': ['exponential']}}"},
    {"network.messages", true,
     "{'if': {'required': ['lost'], 'properties': {'lost': {'const': true}}},"
     " 'then': {'properties': {'delay': false, 'again': false}},"
     " 'else': {'anyOf': [{'required': ['delay']}, {'required': ['again']}]}}"},
    {"workload.operations", false,
     "{'not': {'properties': {'comment': true}, 'additionalProperties':"
     " {'not': " ALWAYS("{'type': 'integer', 'minimum': 1}") "}}}"},
    {"faults", true,
     "{'oneOf': [{'required': ['at']},"
     " {'anyOf': [{'required': ['after']}, {'required': ['when']}]}]}"},
    {"nemeses", true,
     "{'oneOf': [{'required': ['every']}, {'required': ['when']}],"
     " 'dependentRequired': {'after': ['when'], 'odds': ['when']}}"},
    {"expect", false,
     "{'not': {'required': ['violation', 'progress_within'], 'properties':"
     " {'violation': {'const': 'progress'}, 'progress_within': {'const': 'never'}}}}"},
};
/* clang-format on */

static const struct sim_key_type *type_at(const char *path, bool of_items)
{
    const struct sim_key *key = sim_key_find(path);
    assert(key != NULL);
    return of_items ? key->type->item : key->type;
}

cJSON *schema_of_cross_key_rules(const struct sim_key_type *type)
{
    for (size_t i = 0; i < sizeof cross_key_rules / sizeof *cross_key_rules;
         i++) {
        const struct sim_key_type *own =
            type_at(cross_key_rules[i].path, cross_key_rules[i].of_items);
        if (type == own ||
            (type->form == SIM_FORM_DISTRIBUTION && type->keys == own->keys)) {
            return parse(cross_key_rules[i].schema);
        }
    }
    return NULL;
}

bool schema_leaves_out(const struct sim_key_type *type, const char *name)
{
    return type == type_at("nemeses", true) && strcmp(name, "beyond") == 0;
}
