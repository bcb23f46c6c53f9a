#include "sim/engine/random/acts.h"

void sim_recording_operation(struct sim_recording *recording, uint64_t time_us,
                             const char *operation, uint32_t client,
                             uint32_t node, const char *key, uint64_t value)
{
    if (recording == NULL) {
        return;
    }
    struct sim_json_writer *acts = &recording->acts;
    sim_json_open_object(acts, NULL);
    sim_json_put_number(acts, "time_us", time_us);
    sim_json_put_text(acts, "operation", operation);
    sim_json_put_number(acts, "client", client);
    sim_json_put_number(acts, "node", node);
    sim_json_put_text(acts, "key", key);
    sim_json_put_number(acts, "value", value);
    sim_json_close_object(acts);
}

void sim_recording_campaign(struct sim_recording *recording, uint64_t time_us,
                            uint32_t node)
{
    if (recording == NULL) {
        return;
    }
    sim_json_open_object(&recording->acts, NULL);
    sim_json_put_number(&recording->acts, "time_us", time_us);
    sim_json_put_number(&recording->acts, "campaign", node);
    sim_json_close_object(&recording->acts);
}
