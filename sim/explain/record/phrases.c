#include "sim/explain/record/phrases.h"

#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/explain/record/queries.h"
#include "sim/node.h"

/* A longer time in flight is worth mentioning. */
#define LONG_WAY_US UINT64_C(50000)

/* Fewer consecutive nodes are listed one by one. */
#define FEWEST_IN_RANGE 6u

void sim_rec_add_set(struct sim_text *text, const struct sim_set *set)
{
    bool first = true;
    SIM_SET_FOR_EACH (node, set) {
        sim_text_add(text, "%s%u", first ? "" : ", ", node);
        first = false;
    }
    sim_text_add(text, "%s", first ? "no node" : "");
}

struct sim_phrase sim_rec_nodes(const struct sim_set *set)
{
    struct sim_phrase phrase;
    struct sim_text text = sim_text_in(phrase.text, sizeof phrase.text);
    uint32_t count = sim_set_count(set);
    const char *separator = count == 1 ? "node " : "nodes ";
    for (uint32_t first = sim_set_next(set, SIM_NONE); first != SIM_NONE;) {
        uint32_t last = first;
        while (sim_set_next(set, last) == last + 1) {
            last++;
        }
        last = last - first + 1 >= FEWEST_IN_RANGE ? last : first;

        uint32_t next = sim_set_next(set, last);
        bool ends_list = next == SIM_NONE && text.size > 0;
        sim_text_add(&text, "%s%u", ends_list ? " and " : separator, first);
        if (last > first) {
            sim_text_add(&text, " to %u", last);
        }
        separator = ", ";
        first = next;
    }
    sim_text_put(&text, count == 0 ? "no node" : "");
    return phrase;
}

const char *sim_rec_input_name(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *sent = sim_rec_input(rec, record);
    switch (r->kind) {
    case REC_START:
        return "start";
    case REC_CRASH:
        return "crash";
    case REC_STEP:
        return sent != NULL ? sim_message_kind_name(sent->message.kind)
                            : sim_input_name(r->input);
    case REC_DURABLE:
    case REC_EVENT:
        break;
    }
    return NULL;
}

static void add_share(struct sim_text *text, const struct sim_set *set,
                      const struct sim_set *voters, const char *name,
                      const char *names)
{
    struct sim_set given = sim_set_intersection(voters, set);
    uint32_t n = sim_set_count(voters);
    sim_text_add(text, "%u of %u %s", sim_set_count(&given), n,
                 n == 1 ? name : names);
}

void sim_rec_add_share(struct sim_text *text, const struct sim_set *set,
                       const struct sim_configuration *members)
{
    if (members == NULL) {
        return;
    }
    if (!sim_configuration_is_joint(members)) {
        add_share(text, set, &members->voters, "voter", "voters");
        return;
    }
    add_share(text, set, &members->voters, "new voter", "new voters");
    sim_text_add(text, ", ");
    add_share(text, set, &members->old_voters, "old voter", "old voters");
}

void sim_rec_add_members(struct sim_text *text,
                         const struct sim_configuration *members)
{
    char string[SIM_CONFIGURATION_TEXT_SIZE];
    if (members != NULL) {
        sim_configuration_describe(members, string);
        sim_text_add(text, "%s", string);
    }
}

void sim_rec_add_voters(struct sim_text *text,
                        const struct sim_configuration *members)
{
    if (members != NULL) {
        struct sim_configuration voters = *members;
        voters.learners = (struct sim_set){{0}};
        sim_rec_add_members(text, &voters);
    }
}

void sim_rec_add_send_time(struct sim_text *text,
                           const struct sim_recorder *rec, uint32_t record,
                           const char *verb)
{
    const struct rec_message *sent = sim_rec_input(rec, record);
    if (sent == NULL || sent->left_us == SIM_NEVER ||
        sim_rec_get(rec, record)->time_us < sent->left_us + LONG_WAY_US) {
        return;
    }
    sim_text_add(text, ", %s at %s", verb, sim_time(sent->left_us).text);
}

void sim_rec_add_indexes(struct sim_text *text, uint64_t first, uint64_t last)
{
    if (first == last) {
        sim_text_add(text, "entry %" PRIu64, first);
    } else {
        sim_text_add(text, "entries %" PRIu64 "..%" PRIu64, first, last);
    }
}

void sim_rec_add_clock(struct sim_text *text, const struct sim_recorder *rec,
                       uint32_t node, uint64_t time_us)
{
    int32_t rate_ppm =
        sim_timeline_at(&rec->timeline, time_us)->of[node].rate_ppm;
    uint32_t off_ppm = (uint32_t)(rate_ppm < 0 ? -rate_ppm : rate_ppm);
    const struct sim_node_options *options = rec->machines[node].options;
    if (off_ppm == 0) {
        return;
    }
    sim_text_add(text, "runs %s too %s", sim_percent(off_ppm).text,
                 rate_ppm < 0 ? "slow" : "fast");
    if (rec->leases && options != NULL && off_ppm > options->clock_drift_ppm) {
        sim_text_add(text, ", but leases allow for %s",
                     sim_percent(options->clock_drift_ppm).text);
    }
}
