#include "tools/command/triage/shrink/edits.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

struct edit {
    const cJSON *item;
    cJSON *value; /* Owned replacement; a JSON null removes the item. */
};

struct edits {
    struct shrink_changes base;
    edit_rule *rule;
    cJSON *scenario;    /* Owned copy, without changes. */
    struct edit *items; /* Edits, in the order of the text. */
    size_t capacity;
};

struct sim_key edits_key_below(const struct sim_key *key, const cJSON *child)
{
    if (child->string == NULL) {
        return sim_key_item(key);
    }
    const struct sim_key *row = sim_key_below(key, child->string);
    return row != NULL ? *row : (struct sim_key){0};
}

/* NOLINTBEGIN(misc-no-recursion): JSON is nested. */
static void collect(struct edits *edits, const struct edit_site *above)
{
    for (const cJSON *item = above->item->child; item != NULL;
         item = item->next) {
        const struct edit_site site = {
            .shrink = above->shrink,
            .parameter = above->parameter,
            .item = item,
            .key = edits_key_below(&above->key, item),
            .section = above->depth == 0 ? item->string : above->section,
            .depth = above->depth + 1,
            .is_in_raft =
                above->is_in_raft ||
                (item->string != NULL && strcmp(item->string, "raft") == 0)};
        if (site.key.type == NULL || is_placeholder(item)) {
            continue;
        }
        cJSON *value = edits->rule(&site);
        if (value != NULL) {
            SIM_PUSH(edits->items, edits->base.count, edits->capacity,
                     (struct edit){item, value});
        } else if (site.key.type->form >= SIM_FORM_SELECTION) {
            collect(edits, &site);
        }
    }
}

/* Returns a copy of `item` with the chosen edits, or NULL if nothing is left of
 * it. `*next` is the first edit that has not been passed. */
static cJSON *copy(const struct edits *edits, const bool *chosen, size_t *next,
                   const cJSON *item, unsigned depth)
{
    if (*next < edits->base.count && edits->items[*next].item == item) {
        const cJSON *value = chosen[*next] ? edits->items[*next].value : item;
        ++*next;
        return cJSON_IsNull(value) ? NULL : cJSON_Duplicate(value, 1);
    }
    cJSON *made = cJSON_Duplicate(item, 0);
    JSON_FOR_EACH (each, item) {
        cJSON *child = copy(edits, chosen, next, each, depth + 1);
        if (child != NULL && each->string != NULL) {
            cJSON_AddItemToObject(made, each->string, child);
        } else if (child != NULL) {
            cJSON_AddItemToArray(made, child);
        }
    }
    if (item->child != NULL && made->child == NULL &&
        (cJSON_IsArray(item) || depth == 1)) {
        cJSON_Delete(made);
        return NULL;
    }
    return made;
}
/* NOLINTEND(misc-no-recursion) */

static cJSON *apply(const struct shrink_changes *self, const bool *chosen)
{
    const struct edits *edits = (const struct edits *)self;
    size_t next = 0;
    return copy(edits, chosen, &next, edits->scenario, 0);
}

static struct edits edits_new(const struct shrink *shrink, cJSON *scenario,
                              edit_rule *rule, uint64_t parameter)
{
    struct edits edits = {
        .base.apply = apply, .rule = rule, .scenario = scenario};
    collect(&edits, &(struct edit_site){shrink, parameter, scenario,
                                        .key = sim_key_top});
    return edits;
}

static void edits_clear(struct edits *edits)
{
    for (size_t i = 0; i < edits->base.count; i++) {
        cJSON_Delete(edits->items[i].value);
    }
    free(edits->items);
    cJSON_Delete(edits->scenario);
}

bool edits_try(struct shrink *shrink, edit_rule *rule, uint64_t parameter,
               enum shrink_gain gain)
{
    struct edits edits =
        edits_new(shrink, shrink_copy(shrink), rule, parameter);
    bool any = shrink_try_all(shrink, &edits.base, gain);
    edits_clear(&edits);
    return any;
}

cJSON *edits_draw(struct shrink *shrink, cJSON *scenario, edit_rule *rule,
                  uint64_t parameter, uint32_t ppm)
{
    struct edits edits = edits_new(shrink, scenario, rule, parameter);
    cJSON *changed = shrink_apply_random(shrink, &edits.base, ppm);
    edits_clear(&edits);
    return changed;
}
