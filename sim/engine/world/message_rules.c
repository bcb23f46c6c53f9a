#include "sim/engine/world/message_rules.h"

#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/timetable.h"

/* Each link counts the messages of each kind, and all of them. */
#define ANY_KIND SIM_MESSAGE_KIND_COUNT

struct counter {
    uint64_t sent;
    struct sim_timetable_cursor cursor;
};

/* A rule with "since", which counts its own messages. */
struct timed_rule {
    uint32_t index;
    uint64_t sent;
};

struct sim_message_rules {
    struct timed_rule *timed;
    size_t n_timed, timed_capacity;
    const struct sim_message_rule *items;
    uint32_t count, n_nodes;
    struct sim_timetable by_first;
    struct counter **links; /* [from - 1][to - 1]; NULL: nothing was sent yet */
};

struct sim_message_rules *
sim_message_rules_new(const struct sim_scenario *scenario)
{
    if (scenario->n_rules == 0) {
        return NULL;
    }
    struct sim_message_rules *rules = sim_calloc(1, sizeof *rules);
    rules->items = scenario->rules;
    rules->count = scenario->n_rules;
    rules->n_nodes = scenario->nodes;
    rules->links = sim_calloc((size_t)scenario->nodes * scenario->nodes,
                              sizeof(struct counter *));
    for (uint32_t i = 0; i < scenario->n_rules; i++) {
        sim_timetable_add(&rules->by_first, scenario->rules[i].first);
        if (scenario->rules[i].since_us > 0) {
            SIM_PUSH(rules->timed, rules->n_timed, rules->timed_capacity,
                     (struct timed_rule){.index = i});
        }
    }
    return rules;
}

void sim_message_rules_free(struct sim_message_rules *rules)
{
    if (rules == NULL) {
        return;
    }
    uint32_t n = rules->n_nodes;
    for (size_t i = 0; i < (size_t)n * n; i++) {
        for (uint32_t kind = 0; rules->links[i] != NULL && kind <= ANY_KIND;
             kind++) {
            sim_timetable_cursor_free(&rules->links[i][kind].cursor);
        }
        free(rules->links[i]);
    }
    sim_timetable_free(&rules->by_first);
    free((void *)rules->links);
    free(rules->timed);
    free(rules);
}

static bool has_link(const struct sim_message_rule *rule, uint32_t from,
                     uint32_t to)
{
    return (rule->from == SIM_NONE || rule->from == from) &&
           (rule->to == SIM_NONE || rule->to == to);
}

static uint32_t count_timed(struct sim_message_rules *rules, uint32_t from,
                            uint32_t to, enum sim_message_kind kind,
                            uint64_t now_us)
{
    uint32_t first = rules->count;
    for (size_t i = rules->n_timed; i-- > 0;) {
        struct timed_rule *timed = &rules->timed[i];
        const struct sim_message_rule *rule = &rules->items[timed->index];
        if (now_us < rule->since_us || !has_link(rule, from, to) ||
            (rule->has_kind && rule->kind != kind)) {
            continue;
        }
        timed->sent++;
        if (timed->sent >= rule->first && timed->sent <= rule->last) {
            first = timed->index;
        }
    }
    return first;
}

static uint32_t count(struct sim_message_rules *rules, struct counter *link,
                      uint32_t from, uint32_t to, uint32_t kind)
{
    struct counter *counter = &link[kind];
    struct sim_timetable_cursor *cursor = &counter->cursor;
    counter->sent++;
    sim_timetable_advance(&rules->by_first, cursor, counter->sent);
    size_t kept = 0;
    for (size_t i = 0; i < cursor->n_begun; i++) {
        const struct sim_message_rule *rule = &rules->items[cursor->begun[i]];
        if (rule->since_us == 0 && has_link(rule, from, to) &&
            (rule->has_kind ? (uint32_t)rule->kind : ANY_KIND) == kind &&
            counter->sent <= rule->last) {
            cursor->begun[kept++] = cursor->begun[i];
        }
    }
    cursor->n_begun = kept;
    return kept > 0 ? cursor->begun[0] : rules->count;
}

uint32_t sim_message_rules_take(struct sim_message_rules *rules, uint32_t from,
                                uint32_t to, enum sim_message_kind kind,
                                uint64_t now_us)
{
    struct counter **link =
        &rules->links[(size_t)(from - 1) * rules->n_nodes + to - 1];
    if (*link == NULL) {
        *link = sim_calloc(ANY_KIND + 1, sizeof(struct counter));
    }
    uint32_t of_any = count(rules, *link, from, to, ANY_KIND);
    uint32_t of_kind = count(rules, *link, from, to, (uint32_t)kind);
    uint32_t of_time = count_timed(rules, from, to, kind, now_us);
    return (uint32_t)sim_min(sim_min(of_any, of_kind), of_time);
}
