/* The option --rules: a scenario that is read gains an expectation. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/base/text.h"
#include "tools/cli/input.h"

static bool expects_rules;

void input_expect_rules(void)
{
    expects_rules = true;
}

bool input_expects_rules(void)
{
    return expects_rules;
}

/* Puts the key in front of the end of `object`, or in place of what `object`
 * says of it. */
static void set(struct sim_text *text, const char *bytes,
                const struct sim_json_value *object,
                const struct sim_json_value *there, const char *key)
{
    size_t from = there != NULL ? there->key : object->end - 1;
    size_t to = there != NULL ? there->end : from;
    sim_text_add(text, "%.*s%s%s%s", (int)from, bytes,
                 there == NULL && object->n_values > 0 ? ", " : "", key,
                 bytes + to);
}

char *input_with_rules(char *bytes, size_t *size)
{
    struct sim_json json = {0};
    struct sim_scenario_problems problems = {0};
    struct sim_text text = {0};
    if (sim_json_open(&json, bytes, *size) &&
        sim_json_top(&json)->kind == SIM_JSON_OBJECT) {
        const struct sim_json_value *top = sim_json_top(&json);
        const struct sim_json_value *expect =
            sim_json_member(&json, top, "expect");
        if (expect == NULL) {
            set(&text, bytes, top, NULL, "\"expect\": {\"keeps_rules\": true}");
        } else if (expect->kind == SIM_JSON_OBJECT) {
            set(&text, bytes, expect,
                sim_json_member(&json, expect, "keeps_rules"),
                "\"keeps_rules\": true");
        }
    }
    sim_json_close(&json, &problems);
    sim_scenario_problems_free(&problems);
    if (text.bytes == NULL) {
        return bytes;
    }
    free(bytes);
    *size = strlen(text.bytes);
    return text.bytes;
}
