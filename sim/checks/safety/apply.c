#include "sim/checks/safety/internal.h"

#include <inttypes.h>
#include <string.h>

/* Equal as far as both sides show it. What an APPLY says of sessions beyond the
 * entry is checker__session()'s. */
static bool same_entry(const struct sim_entry *given,
                       const struct sim_entry *entry)
{
    bool is_command = entry->kind == SIM_ENTRY_COMMAND;
    if (given->term != entry->term || given->kind != entry->kind) {
        return false;
    }
    if (given->sequence != entry->sequence ||
        (is_command && given->session != entry->session)) {
        return false;
    }
    return given->omitted ||
           (given->size == entry->size &&
            (entry->size == 0 ||
             memcmp(given->data, entry->data, entry->size) == 0));
}

static bool report_other(struct sim_checker *checker, uint32_t id,
                         uint64_t index, const struct sim_entry *given,
                         const struct sim_entry *entry)
{
    const struct checker_commit *commit = checker__committed(checker, index);
    sim_show_entry(&checker->evidence, "it applied",
                   (struct sim_position){.index = index, .term = given->term});
    SHOW_TIP(checker, "committed there", commit->tip);
    sim_show_number(&checker->evidence, "bytes that it applied", given->size);
    sim_show_number(&checker->evidence, "bytes that are committed",
                    entry->size);
    return checker__violate(
        checker, SIM_CHECK_APPLIED_DIFFERENT_ENTRY, id, commit->node,
        "node %" PRIu32 " applied an entry of term %" PRIu64 " with %" PRIu32
        " bytes at index %" PRIu64 ", but node %" PRIu32
        " had committed %s with %" PRIu32 " bytes there, in term %" PRIu64 ".",
        id, given->term, given->size, index, commit->node,
        checker__entry(checker, commit->tip).text, entry->size, commit->term);
}

/* `given` is the committed entry. */
static bool applies(struct sim_checker *checker, uint32_t id, uint64_t index,
                    const struct sim_entry *given)
{
    checker__count(checker, SIM_STATE_MACHINE_SAFETY);
    checker->n_entries_compared++;
    if (checker__is_gone(checker, index)) {
        sim_show_index(&checker->evidence, "it applied", index);
        sim_show_index(&checker->evidence, "all logs begin after",
                       checker->committed.first - 1);
        return checker__violate(
            checker, SIM_CHECK_APPLIED_DISCARDED_ENTRY, id, SIM_NONE,
            "node %" PRIu32 " applied entry %" PRIu64
            ", which no log contains any more: all servers have replaced at "
            "least the entries up to %" PRIu64 " with snapshots.",
            id, index, checker->committed.first - 1);
    }
    struct sim_entry entry =
        sim_log_tree_entry(checker->tree, checker__record(checker, index)->tip);
    if (!same_entry(given, &entry)) {
        return report_other(checker, id, index, given, &entry);
    }
    if (given->omitted && !sim_set_has(&checker->witnesses, id)) {
        sim_show_index(&checker->evidence, "applied without payload", index);
        return checker__violate(
            checker, SIM_CHECK_APPLIED_WITHOUT_PAYLOAD, id, SIM_NONE,
            "node %" PRIu32 " applied entry %" PRIu64
            " without its payload, but it was never a witness.",
            id, index);
    }
    return true;
}

static bool apply(struct sim_checker *checker, uint32_t id,
                  uint64_t first_index, const struct sim_entry *entries,
                  uint32_t n_entries)
{
    struct checker_node *node = &checker->nodes[id];
    checker__count(checker, SIM_STATE_MACHINE_SAFETY);
    if (first_index != node->applied + 1) {
        sim_show_index(&checker->evidence, "it applied", first_index);
        sim_show_index(&checker->evidence, "it had applied up to",
                       node->applied);
        return checker__violate(checker, SIM_CHECK_APPLIED_OUT_OF_ORDER, id,
                                SIM_NONE,
                                "node %" PRIu32 " applied entry %" PRIu64
                                " out of order, after entry %" PRIu64 ".",
                                id, first_index, node->applied);
    }
    node->applied_before = node->applied;
    for (uint32_t i = 0; i < n_entries; i++) {
        uint64_t index = first_index + i;
        if (index > node->commit_index) {
            sim_show_index(&checker->evidence, "it applied", index);
            sim_show_index(&checker->evidence, "its commit index",
                           node->commit_index);
            return checker__violate(
                checker, SIM_CHECK_APPLIED_UNCOMMITTED_ENTRY, id, SIM_NONE,
                "node %" PRIu32 " applied entry %" PRIu64
                ", but its commit index is only %" PRIu64 ".",
                id, index, node->commit_index);
        }
        if (!applies(checker, id, index, &entries[i]) ||
            !checker__session(checker, id, index, &entries[i])) {
            return false;
        }
        node->applied = index;
    }
    return true;
}

bool checker__outputs(struct sim_checker *checker, uint32_t id,
                      const struct sim_outputs *outputs)
{
    for (size_t i = 0; i < outputs->count; i++) {
        const struct sim_output *output = &outputs->items[i];
        bool holds = true;
        if (output->kind == SIM_OUTPUT_RESTORE) {
            holds = checker__restore(checker, id, output->restore.position);
        } else if (output->kind == SIM_OUTPUT_APPLY) {
            holds = apply(checker, id, output->apply.first_index,
                          output->apply.entries, output->apply.n_entries);
        }
        if (!holds) {
            return false;
        }
    }
    return true;
}
