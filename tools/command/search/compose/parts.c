/* Gives each fault its target, its action and its name. */
#include <assert.h>
#include <cjson/cJSON.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/engine/random/prng.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/composer.h"
#include "tools/command/search/compose/data.h"
#include "tools/command/search/compose/tables.h"

struct aimed_fault composer_aim(struct composer *composer,
                                const struct compose_fault *fault, bool has_it)
{
    struct aimed_fault aimed = {.fault = fault};
    aimed.target = composer_draw_row(composer, has_it ? &compose_event_targets
                                                      : &compose_targets);
    aimed.links = composer_draw_row(composer, has_it ? &compose_event_links
                                                     : &compose_links);
    aimed.strength_ms =
        compose_delays_ms[sim_prng_below(&composer->prng, COMPOSE_N_DELAYS)];
    composer->changes_members |= (fault->row.needs & SIM_FEATURE_MEMBERS) != 0;
    return aimed;
}

struct sim_text composer_add_part(struct composer *composer, bool is_nemesis)
{
    struct composition *result = &composer->result;
    assert(result->n_parts < COMPOSE_MAX_PARTS);
    struct compose_part *part = &result->parts[result->n_parts++];
    part->is_nemesis = is_nemesis;
    part->index = (uint32_t)cJSON_GetArraySize(is_nemesis ? composer->nemeses
                                                          : composer->script);
    return sim_text_in(part->name, sizeof part->name);
}

void aimed_fault_add_name(struct sim_text *name,
                          const struct aimed_fault *aimed)
{
    const struct compose_row *row = &aimed->fault->row;
    sim_text_put(name, row->name);
    if (data_has_slot(row->data, COMPOSE_SLOT_TARGET)) {
        sim_text_add(name, " %s", aimed->target->name);
    } else if (data_has_slot(row->data, COMPOSE_SLOT_LINKS)) {
        sim_text_add(name, " %s", aimed->links->name);
        if (data_has_slot(aimed->links->data, COMPOSE_SLOT_TARGET)) {
            sim_text_put(name, aimed->target->name + strlen("of"));
        }
    }
}

void aimed_fault_add_action(cJSON *object, const struct aimed_fault *aimed)
{
    const struct datum *slots[COMPOSE_SLOTS] = {
        [COMPOSE_SLOT_TARGET] = aimed->target->data,
        [COMPOSE_SLOT_LINKS] = aimed->links->data,
        [COMPOSE_SLOT_STRENGTH] = DATA(MS(NULL, aimed->strength_ms))};
    data_fill(object, aimed->fault->row.data, slots);
}

bool compose_has_struck(const struct compose_part *part,
                        struct sim_struck struck)
{
    assert(part->index < 64);
    return ((part->is_nemesis ? struck.nemeses : struck.steps) >> part->index &
            1) != 0;
}

char *compose_name_faults(const struct composition *composition,
                          struct sim_struck struck)
{
    struct sim_text text = {0};
    const struct compose_part *last = NULL;
    for (uint32_t i = 0; i < composition->n_parts; i++) {
        const struct compose_part *part = &composition->parts[i];
        if (!compose_has_struck(part, struck)) {
            continue;
        }
        if (last != NULL) {
            sim_text_put(&text, !part->is_nemesis  ? ", then "
                                : last->is_nemesis ? ", "
                                                   : "; meanwhile ");
        }
        sim_text_put(&text, part->name);
        last = part;
    }
    return text.bytes;
}
