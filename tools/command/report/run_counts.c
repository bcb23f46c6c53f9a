#include "tools/command/report/run_counts.h"

#include <cjson/cJSON.h>

#include "sim/base/json_write.h"

const struct run_count run_counts[RUN_COUNTS] = {
#define RUN_COUNT(constant, key, label, value) {key, label},
#include "tools/command/report/run_counts.def"
#undef RUN_COUNT
};

void run_counts_put(struct sim_json_writer *json,
                    const struct sim_run_result *result)
{
#define RUN_COUNT(constant, key, label, value)                                 \
    if (value) {                                                               \
        _Generic((value),                                                      \
            bool: sim_json_put_bool,                                           \
            default: sim_json_put_number)(json, key, (value));                 \
    }
#include "tools/command/report/run_counts.def"
#undef RUN_COUNT
}

uint64_t run_counts_read(const cJSON *object, size_t index)
{
    const cJSON *item = json_member(object, run_counts[index].key);
    return cJSON_IsTrue(item) ? 1 : json_number_or_0(item);
}
