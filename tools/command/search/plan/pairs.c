#include "tools/command/search/plan/pairs.h"

#include <cjson/cJSON.h>
#include <stdlib.h>

#include "tools/command/report/points.h"
#include "tools/command/search/compose/covering.h"
#include "tools/command/search/compose/tables.h"

void test_pairs_begin(struct test_pairs *pairs, uint64_t support)
{
    uint64_t n_partners = 0;
    for (uint32_t i = 0; i < COVERING_MAX_VALUES; i++) {
        n_partners +=
            (uint64_t)__builtin_popcountll(covering_partners(support, i));
    }
    pairs->n_kinds = compose_n_kinds(support);
    pairs->n_combinations = n_partners / 2;
}

/* Returns whether the prelude has struck, and the logs have shown its effect. A
 * node that hides them reaches no such point. */
static bool has_prelude_worked(const struct composition *composition,
                               const struct outcome *outcome)
{
    const struct compose_prelude *prelude = compose_row_at(
        &compose_preludes, composition->choice.values[COMPOSE_STATE_OF_LOGS]);
    enum point point = (prelude->logs & COMPOSE_COMPACTS) != 0 ? POINT_INSTALL
                       : (prelude->logs & COMPOSE_DIVERGES) != 0
                           ? POINT_TRUNCATION
                       : (prelude->logs & COMPOSE_LAGS) != 0 ? POINT_CATCH_UP
                                                             : POINT_NONE;
    bool has_worked = (outcome->points & POINT_BIT(point)) != 0;
    for (uint32_t i = 0; i < composition->n_prelude; i++) {
        has_worked =
            has_worked &&
            compose_has_struck(&composition->parts[composition->prelude + i],
                               outcome->struck);
    }
    return has_worked;
}

static void add_values(struct test_pairs *pairs,
                       const struct composition *composition,
                       const struct outcome *outcome)
{
    bool has_struck = compose_has_struck(
        &composition->parts[composition->focus], outcome->struck);
    uint64_t later = 0;
    for (uint32_t i = COMPOSE_DIMENSIONS; i-- > 0;) {
        bool has_happened =
            i == COMPOSE_LOAD ? (outcome->points & POINT_BIT(POINT_ANSWER)) != 0
            : i == COMPOSE_STATE_OF_LOGS
                ? has_prelude_worked(composition, outcome)
                : has_struck;
        if (has_happened) {
            uint32_t number = covering_number((enum compose_dimension)i,
                                              composition->choice.values[i]);
            pairs->met[number] |= later;
            later |= UINT64_C(1) << number;
        }
    }
}

void test_pairs_add_run(struct test_pairs *pairs,
                        const struct composition *composition,
                        const struct outcome *outcome)
{
    const struct sim_struck struck = outcome->struck;
    add_values(pairs, composition, outcome);
    const struct compose_part *sequence =
        &composition->parts[composition->sequence];
    for (uint32_t i = 0; i + 1 < COMPOSE_FAULTS; i++) {
        if (compose_has_struck(&sequence[i], struck) &&
            compose_has_struck(&sequence[i + 1], struck)) {
            pairs->followers[composition->kinds[i]] |=
                UINT64_C(1) << composition->kinds[i + 1];
        }
    }
}

void test_pairs_merge(struct test_pairs *pairs, const struct test_pairs *other)
{
    for (uint32_t i = 0; i < COMPOSE_MAX_KINDS; i++) {
        pairs->followers[i] |= other->followers[i];
    }
    for (uint32_t i = 0; i < COVERING_MAX_VALUES; i++) {
        pairs->met[i] |= other->met[i];
    }
}

uint64_t test_pairs_met(const struct test_pairs *pairs)
{
    uint64_t count = 0;
    for (uint32_t i = 0; i < COVERING_MAX_VALUES; i++) {
        count += (uint64_t)__builtin_popcountll(pairs->met[i]);
    }
    return count;
}

uint64_t test_pairs_reached(const struct test_pairs *pairs)
{
    uint64_t count = 0;
    for (uint64_t first = 0; first < pairs->n_kinds; first++) {
        for (uint64_t second = 0; second < pairs->n_kinds; second++) {
            count += pairs->followers[first] >> second & 1;
        }
    }
    return count;
}

void test_pairs_put(struct sim_json_writer *json,
                    const struct test_pairs *pairs)
{
    if (pairs->n_kinds == 0) {
        return;
    }
    sim_json_open_object(json, "pairs");
    sim_json_put_number(json, "reached", test_pairs_reached(pairs));
    sim_json_put_number(json, "of", pairs->n_kinds * pairs->n_kinds);
    sim_json_put_number(json, "runs_for_all", pairs->runs_for_all);
    sim_json_open_list(json, "followers");
    for (uint64_t i = 0; i < pairs->n_kinds; i++) {
        sim_json_put_number(json, NULL, pairs->followers[i]);
    }
    sim_json_close_list(json);
    sim_json_open_object(json, "combinations");
    sim_json_put_number(json, "reached", test_pairs_met(pairs));
    sim_json_put_number(json, "of", pairs->n_combinations);
    sim_json_open_list(json, "met");
    for (uint32_t i = 0; i < covering_number(COMPOSE_DIMENSIONS, 0); i++) {
        sim_json_put_hash(json, NULL, pairs->met[i]);
    }
    sim_json_close_list(json);
    sim_json_close_object(json);
    sim_json_close_object(json);
}

struct test_pairs test_pairs_read(const cJSON *report)
{
    const cJSON *object = json_member(report, "pairs");
    struct test_pairs pairs = {.n_kinds = 0};
    pairs.runs_for_all = json_number_or_0(json_member(object, "runs_for_all"));
    JSON_FOR_EACH (item, json_member(object, "followers")) {
        if (pairs.n_kinds < COMPOSE_MAX_KINDS) {
            pairs.followers[pairs.n_kinds++] = json_number_or_0(item);
        }
    }

    const cJSON *combinations = json_member(object, "combinations");
    size_t n_values = 0;
    pairs.n_combinations = json_number_or_0(json_member(combinations, "of"));
    JSON_FOR_EACH (item, json_member(combinations, "met")) {
        if (n_values < COVERING_MAX_VALUES && cJSON_IsString(item)) {
            pairs.met[n_values++] = strtoull(item->valuestring, NULL, 16);
        }
    }
    return pairs;
}
