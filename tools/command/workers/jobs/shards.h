/* The set of shards that a report of `sweep` or `test` covers. A shard is the
 * part of the runs that --shard I/N selects. */
#ifndef TOOLS_SHARDS_H
#define TOOLS_SHARDS_H

#include "tools/command/cli/json_tree.h"
#include "tools/command/workers/runner/batches.h"

struct shards {
    uint32_t count;           /* N; 1 if undivided or wholly merged */
    bool has[SHARDS_MAX + 1]; /* by number, from 1: whether it is covered */
};

/* Returns the set that has only shard `shard` of `count`. */
struct shards shards_one(uint32_t shard, uint32_t count);

/* Returns how many shards the set has. */
uint32_t shards_present(const struct shards *shards);

/* Adds the shards of `other`. Returns how many of them were there already. */
uint32_t shards_join(struct shards *shards, const struct shards *other);

/* Writes a report's member such as "shards": {"of": 4, "present": [1, 3]}. */
void shards_put(struct sim_json_writer *json, const struct shards *shards);

/* Reads that member of a report. Returns false if it is malformed. */
bool shards_read(struct shards *shards, const cJSON *report);

#endif
