/* Checks that each command, client session and change of members in a log is
 * logged as it was requested. A check returns false after a violation.
 *
 * A leader may accept a request, and send its entry, before it writes the
 * entry. The checker keeps an acceptance (position and hash) until the
 * write. */
#include "sim/checks/safety/internal.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/hash.h"
#include "sim/base/memory.h"

/* --- commands and sessions ------------------------------------------------ */

/* Returns the entry that the request becomes. */
static struct sim_entry entry_of(const struct sim_input *input)
{
    if (input->kind != SIM_INPUT_PROPOSAL) {
        return (struct sim_entry){.kind = SIM_ENTRY_SESSION};
    }
    return (struct sim_entry){.kind = SIM_ENTRY_COMMAND,
                              .data = input->proposal.data,
                              .size = input->proposal.size,
                              .session = input->proposal.session,
                              .sequence = input->proposal.sequence};
}

/* Returns the part of `logged` that differs from the request, or NULL. The node
 * decides how many sessions are kept. */
static const char *difference(const struct sim_entry *asked,
                              const struct sim_entry *logged)
{
    if (asked->kind != logged->kind) {
        return "kind";
    }
    if (asked->kind == SIM_ENTRY_SESSION) {
        return NULL;
    }
    if (asked->session != logged->session) {
        return "session";
    }
    if (asked->sequence != logged->sequence) {
        return "number in its session";
    }
    return logged->omitted ||
                   (asked->size == logged->size &&
                    (asked->size == 0 ||
                     memcmp(asked->data, logged->data, asked->size) == 0))
               ? NULL
               : "payload";
}

static uint64_t digest_of(const struct sim_entry *entry)
{
    struct sim_hash hash = {0};
    sim_hash_word(&hash, entry->kind);
    if (entry->kind == SIM_ENTRY_COMMAND) {
        sim_hash_word(&hash, entry->session);
        sim_hash_word(&hash, entry->sequence);
        sim_hash_bytes(&hash, entry->data, entry->size);
    }
    return sim_hash_value(&hash);
}

/* Returns the index in `acceptances` at which `position` is, or belongs. */
static size_t acceptance_slot(const struct sim_checker *checker,
                              struct sim_position position)
{
    size_t at;
    SIM_BISECT(
        at, 0, checker->n_acceptances,
        sim_position_compare(checker->acceptances[at].position, position) < 0);
    return at;
}

static void add_acceptance(struct sim_checker *checker,
                           const struct checker_acceptance *acceptance)
{
    size_t slot = acceptance_slot(checker, acceptance->position);
    SIM_INSERT(checker->acceptances, checker->n_acceptances,
               checker->acceptances_capacity, slot, *acceptance);
}

SIM_RARE static bool report_unasked(struct sim_checker *checker, uint32_t id,
                                    sim_tip tip)
{
    SHOW_TIP(checker, "in its log", tip);
    sim_show_text(&checker->evidence, "accepted from a client", "no");
    return checker__violate(
        checker, SIM_CHECK_LOGGED_WITHOUT_REQUEST, id, SIM_NONE,
        "the log of node %u has a %s as %s, but no leader accepted one from a "
        "client at that position.",
        id,
        sim_log_tree_entry(checker->tree, tip).kind == SIM_ENTRY_COMMAND
            ? "command"
            : "session",
        checker__entry(checker, tip).text);
}

SIM_RARE static bool report_different(struct sim_checker *checker, uint32_t id,
                                      struct sim_position position,
                                      const char *what)
{
    sim_show_entry(&checker->evidence, "in its log", position);
    sim_show_text(&checker->evidence, "not as the client sent it", what);
    return checker__violate(
        checker, SIM_CHECK_LOGGED_DIFFERENT_REQUEST, id, SIM_NONE,
        "node %u accepted a client's request as %s, but what is in the log "
        "there is not what the client sent: its %s differs.",
        id, sim_phrase_position(position).text, what);
}

static bool accepted_without_index(const struct sim_checker *checker,
                                   const struct sim_entry *entry)
{
    uint64_t digest = digest_of(entry);
    size_t i = checker->n_unindexed;
    while (i > 0 && checker->unindexed[i - 1].digest != digest) {
        i--;
    }
    return i > 0;
}

/* Notes commands that a node accepts without a log index, or later rejects. */
SIM_RARE static void note_unindexed(struct sim_checker *checker,
                                    const struct sim_observation *seen)
{
    for (size_t i = 0; i < seen->outputs->count; i++) {
        const struct sim_output *output = &seen->outputs->items[i];
        if (output->kind == SIM_OUTPUT_ACCEPTED &&
            output->accepted.position.index == 0 &&
            seen->input->kind == SIM_INPUT_PROPOSAL) {
            struct sim_entry entry = entry_of(seen->input);
            SIM_PUSH(checker->unindexed, checker->n_unindexed,
                     checker->unindexed_capacity,
                     (struct checker_unindexed){output->accepted.tag,
                                                digest_of(&entry)});
        }
        for (size_t k = 0;
             output->kind == SIM_OUTPUT_REJECTED && k < checker->n_unindexed;
             k++) {
            if (checker->unindexed[k].tag == output->rejected.tag) {
                checker->unindexed[k].digest = 0;
            }
        }
    }
}

bool checker__is_requested(struct sim_checker *checker, uint32_t id,
                           sim_tip tip)
{
    struct sim_entry entry = sim_log_tree_entry(checker->tree, tip);
    if (checker->request == NULL ||
        (entry.kind != SIM_ENTRY_COMMAND && entry.kind != SIM_ENTRY_SESSION)) {
        return true;
    }
    struct sim_position position = sim_log_tree_position(checker->tree, tip);
    checker__count(checker, SIM_EXACTLY_ONCE);
    if (checker->accepts && checker__is_same(position, checker->accepted)) {
        return true; /* checker__accepts() will look */
    }
    size_t slot = acceptance_slot(checker, position);
    if (slot == checker->n_acceptances ||
        !checker__is_same(checker->acceptances[slot].position, position)) {
        return accepted_without_index(checker, &entry) ||
               report_unasked(checker, id, tip);
    }
    struct checker_acceptance acceptance = checker->acceptances[slot];
    SIM_REMOVE(checker->acceptances, checker->n_acceptances, slot, 1);
    return entry.omitted || acceptance.digest == digest_of(&entry) ||
           report_different(checker, acceptance.node, position, "content");
}

static void remember_change(struct checker_changes *changes, uint64_t term,
                            const struct sim_configuration *members)
{
    if (changes->n_postponed > 0 && changes->postponed[0].term != term) {
        changes->n_postponed = 0;
    }
    for (size_t i = 0; i < changes->n_postponed; i++) {
        if (sim_configuration_equal(&changes->postponed[i].members, members)) {
            return;
        }
    }
    SIM_PUSH(changes->postponed, changes->n_postponed, changes->capacity,
             (struct checker_change){term, *members});
}

SIM_RARE static void note_postponed_change(struct sim_checker *checker,
                                           const struct sim_observation *seen)
{
    for (size_t i = 0; i < seen->outputs->count; i++) {
        const struct sim_output *output = &seen->outputs->items[i];
        if (output->kind == SIM_OUTPUT_REJECTED &&
            output->rejected.reason == SIM_LATER) {
            remember_change(&checker->changes[seen->node],
                            seen->after->hard_state.term,
                            seen->input->change.members);
        }
    }
}

void checker__take_request(struct sim_checker *checker,
                           const struct sim_observation *seen)
{
    checker->request = checker->sees_all_requests ? seen->input : NULL;
    checker->accepts = false;
    if (checker->exempt.unknown_index) {
        note_unindexed(checker, seen);
    }
    if (checker->request != NULL && seen->input->kind == SIM_INPUT_CHANGE) {
        note_postponed_change(checker, seen);
        if (checker->exempt.interleaving) { /* SIM_NONE has those of all. */
            remember_change(&checker->changes[SIM_NONE], 0,
                            seen->input->change.members);
        }
    }
    if (checker->request == NULL ||
        !sim_observation_has(seen, SIM_OUTPUT_ACCEPTED)) {
        return;
    }
    for (size_t i = 0; i < seen->outputs->count; i++) {
        if (seen->outputs->items[i].kind == SIM_OUTPUT_ACCEPTED) {
            checker->accepted = seen->outputs->items[i].accepted.position;
        }
    }
    if (seen->input->kind == SIM_INPUT_CHANGE) {
        struct checker_changes *changes = &checker->changes[seen->node];
        if (changes->n_postponed > 1) { /* only the last can be left */
            changes->postponed[0] =
                changes->postponed[changes->n_postponed - 1];
            changes->n_postponed = 1;
        }
        changes->accepted =
            (struct checker_change){.term = checker->accepted.term,
                                    .members = *seen->input->change.members};
    }
    checker->accepts =
        (seen->input->kind == SIM_INPUT_PROPOSAL ||
         seen->input->kind == SIM_INPUT_SESSION) &&
        (checker->accepted.index > 0 || !checker->exempt.unknown_index);
}

bool checker__accepts(struct sim_checker *checker, uint32_t id)
{
    const struct sim_log_tree *tree = checker->tree;
    struct sim_entry asked = entry_of(checker->request);
    struct sim_position position = checker->accepted;
    if (position.index > checker->nodes[id].last.index) {
        add_acceptance(
            checker, &(struct checker_acceptance){.position = position,
                                                  .node = id,
                                                  .digest = digest_of(&asked)});
        return true;
    }
    checker__count(checker, SIM_EXACTLY_ONCE);
    sim_tip tip =
        sim_log_tree_ancestor(tree, checker->nodes[id].tip, position.index);
    if (position.index == 0 || tip == SIM_NO_TIP ||
        sim_log_tree_position(tree, tip).term != position.term) {
        return report_different(checker, id, position, "term");
    }
    struct sim_entry logged = sim_log_tree_entry(tree, tip);
    const char *wrong = difference(&asked, &logged);
    return wrong == NULL || report_different(checker, id, position, wrong);
}

void checker__forget_acceptances(struct sim_checker *checker, uint64_t index)
{
    size_t left = 0;
    for (size_t i = 0; i < checker->n_acceptances; i++) {
        if (checker->acceptances[i].position.index >= index) {
            checker->acceptances[left++] = checker->acceptances[i];
        }
    }
    checker->n_acceptances = left;
}

/* --- members -------------------------------------------------------------- */

/* Returns 0 for a non-member, 1 for a learner and 2 for a voter. A node that is
 * only an old voter is being removed. */
static int rank(const struct sim_configuration *members, uint32_t id)
{
    if (sim_set_has(&members->voters, id)) {
        return 2;
    }
    return sim_set_has(&members->learners, id) ? 1 : 0;
}

/* Returns whether node `id` has its old or its requested status in `next`, or,
 * if the change takes several steps, one between them. */
static bool is_on_the_way(const struct sim_configuration *before,
                          const struct sim_configuration *asked,
                          const struct sim_configuration *next, uint32_t id)
{
    int was = rank(before, id);
    int shall = rank(asked, id);
    int is = rank(next, id);
    bool between =
        was < shall ? was <= is && is <= shall : shall <= is && is <= was;
    uint8_t priority = next->priorities[id - 1];
    return (sim_configuration_is_joint(next) ? is == shall : between) &&
           (priority == before->priorities[id - 1] ||
            priority == asked->priorities[id - 1] || is == 0);
}

/* Returns whether `next`, by a leader of `term`, is a step of `change`. */
static bool is_part_of(const struct sim_checker *checker,
                       const struct checker_change *change, uint64_t term,
                       const struct sim_configuration *before,
                       const struct sim_configuration *next)
{
    bool fits = change->term == term;
    for (uint32_t i = 1; i <= checker->n_nodes && fits; i++) {
        fits = is_on_the_way(before, &change->members, next, i);
    }
    return fits;
}

bool checker__is_asked(struct sim_checker *checker, uint32_t id, uint64_t term,
                       sim_tip entry, const struct sim_configuration *before,
                       const struct sim_configuration *next)
{
    const struct checker_changes *changes = &checker->changes[id];
    const struct checker_change *change = &changes->accepted;
    if (checker->request == NULL || sim_configuration_equal(before, next) ||
        (sim_configuration_is_joint(before) &&
         !sim_configuration_is_joint(next))) {
        return true; /* the joint configuration says what follows it */
    }
    bool is_asked = is_part_of(checker, change, term, before, next);
    for (size_t i = 0; i < changes->n_postponed && !is_asked; i++) {
        is_asked =
            is_part_of(checker, &changes->postponed[i], term, before, next);
    }
    /* A request may wait in a thread or a queue while newer ones come, and may
     * be relayed to a later leader. */
    const struct checker_changes *all = &checker->changes[SIM_NONE];
    for (size_t i = 0; i < all->n_postponed && !is_asked; i++) {
        is_asked = is_part_of(checker, &all->postponed[i], 0, before, next);
    }
    if (is_asked) {
        return true;
    }
    char is[SIM_CONFIGURATION_TEXT_SIZE];
    char shall[SIM_CONFIGURATION_TEXT_SIZE] = "nothing";
    sim_configuration_describe(next, is);
    if (change->term == term) {
        sim_configuration_describe(&change->members, shall);
    }
    sim_show_members(&checker->evidence, "new members", next);
    sim_show_members(&checker->evidence, "requested",
                     change->term == term ? &change->members : NULL);
    sim_show_members(&checker->evidence, "members before", before);
    return checker__violate(
        checker, SIM_CHECK_UNREQUESTED_MEMBERS, id, SIM_NONE,
        "node %u, leader of term %" PRIu64
        ", changed the members to %.300s with %s, but the last change that it "
        "accepted in this term asked for %.300s.",
        id, term, is, checker__entry(checker, entry).text, shall);
}
