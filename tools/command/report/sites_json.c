#include "tools/command/report/sites_json.h"

#include <stddef.h>
#include <stdint.h>

#include "sim/base/memory.h"
#include "tools/command/cli/json_tree.h"

/* A flood of messages must not make a line too long for its reader. No seed can
 * name more sites than this. */
#define MAX_SITES 1280u

void sites_json_put(struct sim_json_writer *json, const struct sim_sites *sites)
{
    if (sites == NULL) {
        return;
    }
    sim_json_open_list(json, "sites");
    for (size_t i = 0; i < sites->count && i < MAX_SITES; i++) {
        const struct sim_site *site = &sites->items[i];
        sim_json_open_object(json, NULL);
        sim_json_put_number(json, "node", site->node);
        sim_json_put_number(json, "kind", site->kind);
        json_put_if_true(json, "message", site->is_message);
        json_put_if_true(json, "leads", site->leads);
        json_put_if_true(json, "writes", site->writes);
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
}

struct sim_sites sites_json_read(const cJSON *report)
{
    struct sim_sites sites = {.items = NULL};
    JSON_FOR_EACH (item, json_member(report, "sites")) {
        uint64_t node = json_number_or_0(json_member(item, "node"));
        uint64_t kind = json_number_or_0(json_member(item, "kind"));
        SIM_PUSH(sites.items, sites.count, sites.capacity,
                 (struct sim_site){
                     .node = (uint32_t)node,
                     .kind = (uint32_t)kind,
                     .is_message = cJSON_IsTrue(json_member(item, "message")),
                     .leads = cJSON_IsTrue(json_member(item, "leads")),
                     .writes = cJSON_IsTrue(json_member(item, "writes"))});
    }
    return sites;
}
