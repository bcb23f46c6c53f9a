#include "tools/command/verdict/pairs.h"

void test_pairs_add_run(struct test_pairs *pairs,
                        const struct composition *composition,
                        struct sim_struck struck)
{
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
    sim_json_close_object(json);
}

struct test_pairs test_pairs_read(const cJSON *report)
{
    const cJSON *object = json_member(report, "pairs");
    struct test_pairs pairs = {.n_kinds = 0};
    json_number(json_member(object, "runs_for_all"), &pairs.runs_for_all);
    JSON_FOR_EACH (item, json_member(object, "followers")) {
        if (pairs.n_kinds < COMPOSE_MAX_KINDS) {
            json_number(item, &pairs.followers[pairs.n_kinds++]);
        }
    }
    return pairs;
}
