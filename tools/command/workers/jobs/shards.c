#include "tools/command/workers/jobs/shards.h"

#include <cjson/cJSON.h>

#include "sim/base/json_write.h"

struct shards shards_one(uint32_t shard, uint32_t count)
{
    struct shards shards = {.count = count};
    shards.has[shard] = true;
    return shards;
}

uint32_t shards_present(const struct shards *shards)
{
    uint32_t present = 0;
    for (uint32_t shard = 1; shard <= shards->count; shard++) {
        present += shards->has[shard];
    }
    return present;
}

uint32_t shards_join(struct shards *shards, const struct shards *other)
{
    uint32_t in_both = 0;
    shards->count = shards->count > other->count ? shards->count : other->count;
    for (uint32_t shard = 1; shard <= other->count; shard++) {
        in_both += shards->has[shard] && other->has[shard];
        shards->has[shard] = shards->has[shard] || other->has[shard];
    }
    return in_both;
}

void shards_put(struct sim_json_writer *json, const struct shards *shards)
{
    sim_json_open_object(json, "shards");
    sim_json_put_number(json, "of", shards->count);
    sim_json_open_list(json, "present");
    for (uint32_t shard = 1; shard <= shards->count; shard++) {
        if (shards->has[shard]) {
            sim_json_put_number(json, NULL, shard);
        }
    }
    sim_json_close_list(json);
    sim_json_close_object(json);
}

bool shards_read(struct shards *shards, const cJSON *report)
{
    const cJSON *object = json_member(report, "shards");
    const cJSON *present = json_member(object, "present");
    uint64_t count = 0;
    uint64_t shard = 0;
    if (!json_number(json_member(object, "of"), &count) || count < 1 ||
        count > SHARDS_MAX || !cJSON_IsArray(present)) {
        return false;
    }
    *shards = (struct shards){.count = (uint32_t)count};
    JSON_FOR_EACH (item, present) {
        if (!json_number(item, &shard) || shard < 1 || shard > count) {
            return false;
        }
        shards->has[shard] = true;
    }
    return true;
}
