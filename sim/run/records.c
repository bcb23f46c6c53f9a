#undef NDEBUG
#include "sim/run/records.h"

#include <assert.h>

#include "sim/explain/columns.h"
#include "sim/run/internal.h"

void sim_simulation_put_part(const struct sim_simulation *simulation,
                             uint64_t from_us, uint64_t to_us,
                             struct sim_json_writer *json, const char *name)
{
    const struct sim_cluster *cluster = simulation->cluster;
    assert(cluster->recorder != NULL);
    sim_json_open_object(json, name);
    sim_json_put_number(json, "from_us", from_us);
    sim_json_put_number(json, "end_us", to_us);
    sim_json_put_number(json, "whole_us", cluster->now_us);
    sim_why_put_columns(cluster->recorder, simulation->clients, from_us, to_us,
                        json);
    sim_json_close_object(json);
}

void sim_simulation_put_records(const struct sim_simulation *simulation,
                                struct sim_json_writer *json, const char *name)
{
    sim_simulation_put_part(simulation, 0, simulation->cluster->now_us, json,
                            name);
}
