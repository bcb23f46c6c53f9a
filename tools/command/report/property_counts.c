#include "tools/command/report/property_counts.h"

#include <cjson/cJSON.h>
#include <string.h>

#include "sim/checks/safety/checks.h"
#include "tools/command/report/report.h"

struct sim_phrase property_compared(uint32_t property, uint64_t count)
{
    return sim_phrase("%s %s", sim_with_commas(count).text,
                      sim_property_unit((enum sim_property)property, count));
}

struct sim_phrase property_counts_describe(const struct property_counts *counts,
                                           uint32_t property)
{
    return counts->compared[property] > 0
               ? property_compared(property, counts->compared[property])
               : sim_count(counts->evaluated[property], "evaluation");
}

void property_counts_add(struct property_counts *sum,
                         const struct property_counts *more)
{
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        sum->evaluated[i] += more->evaluated[i];
        sum->compared[i] += more->compared[i];
    }
    sum->listed |= more->listed;
    sum->partly |= more->partly;
}

void property_counts_put(struct sim_json_writer *json,
                         const struct property_counts *counts)
{
    sim_json_open_list(json, "properties");
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        if ((counts->listed & property_bit(i)) == 0) {
            continue;
        }
        sim_json_open_object(json, NULL);
        sim_json_put_text(json, "name",
                          sim_property_name((enum sim_property)i));
        sim_json_put_number(json, "evaluated", counts->evaluated[i]);
        sim_json_put_number(json, "compared", counts->compared[i]);
        json_put_if_true(json, "partly",
                         (counts->partly & property_bit(i)) != 0);
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
}

struct property_counts property_counts_read(const cJSON *object)
{
    struct property_counts counts = {.listed = 0};
    JSON_FOR_EACH (item, json_member(object, "properties")) {
        enum sim_property i;
        if (sim_property_named(json_text_or_empty(item, "name"), &i)) {
            counts.evaluated[i] =
                json_number_or_0(json_member(item, "evaluated"));
            counts.compared[i] =
                json_number_or_0(json_member(item, "compared"));
            counts.listed |= property_bit(i);
            if (cJSON_IsTrue(json_member(item, "partly"))) {
                counts.partly |= property_bit(i);
            }
        }
    }
    return counts;
}
