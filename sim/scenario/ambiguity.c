/* Finds the values that give a guessed key two meanings. Under the standard
 * key, the manual says what they mean, but a user who guesses has not read it.
 */
#include <string.h>

#include "sim/scenario/action_table.h"
#include "sim/scenario/draft.h"
#include "sim/scenario/reader.h"
#include "sim/scenario/spellings.h"

const char scenario__instant_or_window[] =
    "this could mean a random moment, as in \"at\": \"1s..3s\", or the whole "
    "time between, as in \"at\": \"1s\", \"for\": \"2s\"";
const char scenario__percent_or_always[] =
    "1 could mean \"1%\" or \"100%\", so write it as a percentage";
const char scenario__node_or_count[] =
    "this could mean one node or a number of nodes; write a list of the nodes, "
    "such as [2] or [1, 2]";
static const char isolate_or_cut[] =
    "this could mean \"isolate\", which cuts each of these nodes off from all "
    "others, \"partition\", which keeps them together, or \"cut\", which "
    "breaks a link between them";
static const char running_or_down[] =
    "this could mean nodes that run or nodes that are down; write \"crash\" "
    "with \"for\" for the first, and \"restart\" for the second";

static bool is_same(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
const char *scenario__ambiguity(struct draft *draft, struct draft_value *value,
                                const struct sim_key *row)
{
    const struct draft_value *choices = draft__member(value, "one_of");
    for (size_t i = 0; choices != NULL && i < choices->n_items; i++) {
        const char *error = scenario__ambiguity(draft, choices->items[i], row);
        if (error != NULL) {
            return error;
        }
    }

    if (row->type->form == SIM_FORM_SELECTION) {
        if (is_same(row->name, "nodes")) {
            return value->kind == SIM_JSON_NUMBER ? scenario__node_or_count
                                                  : NULL;
        }
        scenario__normalize_value(draft, value, row->type);
    }

    const struct sim_phrase word = draft__scalar(draft, value);
    bool has_several = value->kind == SIM_JSON_LIST && value->n_items > 1;
    bool is_all = is_same(word.text, "all");
    if (row->type->form == SIM_FORM_CHANCE && is_same(word.text, "1")) {
        return scenario__percent_or_always;
    }
    if (is_same(row->name, "at") && has_several) {
        return scenario__instant_or_window;
    }
    if (is_same(row->name, "isolate") &&
        (has_several || (sim_selector_is_plural(word.text) && !is_all))) {
        return isolate_or_cut;
    }
    if (is_same(row->name, "restart") &&
        (is_all || is_same(word.text, "a node"))) {
        return running_or_down;
    }
    return NULL;
}

const char *sim_synonym_ambiguity(const struct sim_key *row, const char *value)
{
    struct sim_json json;
    const char *error = NULL;
    if (sim_json_open(&json, value, strlen(value))) {
        struct draft draft;
        draft__open(&draft, &json);
        error = scenario__ambiguity(&draft, draft.values[0], row);
        draft__close(&draft);
    }
    sim_json_close(&json, NULL);
    return error;
}
