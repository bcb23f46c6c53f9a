/* Reads and checks the scenario key "initial": each node's term, vote and log
 * on disk before the start. AT() names the field that a key fills. */
#include <inttypes.h>

#include "sim/scenario/reader.h"

/* Skips a term of 0, which stands for one that was refused. */
void scenario__check_terms(struct scenario_reader *reader,
                           const struct sim_json_value *value,
                           const uint64_t *terms)
{
    uint64_t before = 0;
    SIM_JSON_FOR_EACH (each, &reader->json, value) {
        uint64_t term = terms[each->place];
        if (term > 0 && term < before) {
            sim_json_refuse(
                &reader->json, each,
                "terms in a log never decrease, but this one follows %" PRIu64,
                before);
        }
        before = term > 0 ? term : before;
    }
}

static void check_term_order(struct scenario_reader *reader,
                             const struct sim_json_value *value, void *out)
{
    scenario__check_terms(reader, value, ((struct sim_initial *)out)->terms);
}

static void check_hard_state(struct scenario_reader *reader,
                             const struct sim_json_value *value, void *out)
{
    struct sim_initial *initial = out;
    if (!scenario__is_valid(reader, value)) {
        return;
    }
    uint64_t last =
        initial->n_terms > 0 ? initial->terms[initial->n_terms - 1] : 0;
    const struct sim_json_value *term =
        sim_json_member(&reader->json, value, "term");
    if (term == NULL) {
        initial->hard_state.term = last;
    } else if (last > initial->hard_state.term) {
        sim_json_refuse(&reader->json, term,
                        "the log has an entry of term %" PRIu64
                        ", so the node's term must be at least that",
                        last);
    }
    if (initial->hard_state.vote != SIM_NONE && initial->hard_state.term == 0) {
        sim_json_refuse(
            &reader->json, sim_json_member(&reader->json, value, "vote"),
            "there are no votes in term 0; add the \"term\" of the vote");
    }
}

/* Returns the last index at which two logs have the same term, or 0. */
static uint32_t last_common_index(const struct sim_initial *a,
                                  const struct sim_initial *b)
{
    uint32_t i = a->n_terms < b->n_terms ? a->n_terms : b->n_terms;
    while (i > 0 && a->terms[i - 1] != b->terms[i - 1]) {
        i--;
    }
    return i;
}

/* Checks Log Matching: logs that share an entry are the same up to it. */
static void check_log_matching(struct scenario_reader *reader,
                               const struct sim_json_value *log,
                               const struct sim_initial *before,
                               const struct sim_initial *initial)
{
    uint32_t common = last_common_index(before, initial);
    uint32_t i = common;
    while (i > 0 && before->terms[i - 1] == initial->terms[i - 1]) {
        i--;
    }
    if (i > 0) {
        sim_json_refuse(
            &reader->json, log,
            "this log contradicts that of node %u: both have entry %u of term "
            "%" PRIu64 ", so they must be the same up to it, but entry %u is "
            "of term %" PRIu64 " there and %" PRIu64 " at node %u",
            before->node, common, before->terms[common - 1], i,
            before->terms[i - 1], initial->terms[i - 1], initial->node);
    }
}

/* Checks the disks, and compares their logs only up to the first problem. */
static void check_disks(struct scenario_reader *reader,
                        const struct sim_json_value *value, void *out)
{
    const struct sim_initial *disks = ((struct sim_scenario *)out)->initial;
    bool seen[SIM_MAX_NODES + 1] = {false};
    size_t sound_until = scenario__first_problem(reader, value);
    size_t problems = reader->json.n_problems;
    const struct sim_json_value *each = sim_json_first(&reader->json, value);
    for (; each != NULL && !reader->is_validated;
         each = sim_json_next(&reader->json, each)) {
        const struct sim_initial *disk = &disks[each->place];
        scenario__check_twice(reader,
                              sim_json_member(&reader->json, each, "node"),
                              disk->node, seen);
        bool is_sound =
            each->end <= sound_until && reader->json.n_problems == problems;
        for (uint32_t i = 0; i < each->place && is_sound; i++) {
            check_log_matching(reader,
                               sim_json_member(&reader->json, each, "log"),
                               &disks[i], disk);
        }
    }
}

static const struct sim_key_type log_terms = {
    SIM_FORM_LIST, .item = &scenario__count,
    .array = SIM_ARRAY(struct sim_initial, terms), .hint = SCENARIO_TERMS_HINT,
    .check = check_term_order};

#define AT(field) SIM_FIELD(struct sim_initial, field)

static const struct sim_key disk_keys[] = {
    {"node", &scenario__node, AT(node), .required = true,
     .text = "The node with this disk."},
    {"term", &scenario__count, AT(hard_state.term),
     .default_text = "the term of its last entry", .text = "The node's term."},
    {"vote", &scenario__node, AT(hard_state.vote), .default_text = "none",
     .text = "The node that it voted for in this term."},
    {"log", &log_terms, .min = 1,
     .text = "The terms of its entries, which never decrease: `[1, 1, 4]`."},
    {0},
};

static const struct sim_key_type initial_disk = {
    SIM_FORM_OBJECT, .keys = disk_keys, .check = check_hard_state};

const struct sim_key_type scenario__initial = {
    SIM_FORM_LIST, .item = &initial_disk,
    .array = SIM_ARRAY(struct sim_scenario, initial),
    .hint = "write the contents of the disks, such as [{\"node\": 1, \"term\": "
            "8, \"log\": [1, 1, 4]}]",
    .check = check_disks};
