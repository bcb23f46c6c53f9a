/* The members by a node's saved log, for sim/library.h. Nothing here
 * is for an adapter to use.
 *
 * The simulator reads all members from each configuration entry and snapshot,
 * but a library may store only the server that changes. So all members follow
 * the library's own bytes, as a trailer: a byte of flags for each server up to
 * the highest member, and then the number of those bytes. */
#ifndef SIM_LIBRARY_MEMBERS_H
#define SIM_LIBRARY_MEMBERS_H

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/answers.h"
#include "sim/configuration.h"
#include "sim/node.h"

/* NOLINTBEGIN(bugprone-reserved-identifier): see sim/library_internal.h. */

#ifdef __cplusplus
extern "C" {
#endif

/* --- the trailer ---------------------------------------------------------- */

enum {
    SIM_MEMBERS__VOTER = 1,
    SIM_MEMBERS__OLD_VOTER = 2,
    SIM_MEMBERS__LEARNER = 4
};

static inline uint8_t
sim_members__flags(const struct sim_configuration *members, uint32_t id)
{
    return (
        uint8_t)((sim_set_has(&members->voters, id) ? SIM_MEMBERS__VOTER : 0) |
                 (sim_set_has(&members->old_voters, id) ? SIM_MEMBERS__OLD_VOTER
                                                        : 0) |
                 (sim_set_has(&members->learners, id) ? SIM_MEMBERS__LEARNER
                                                      : 0));
}

/* Returns the size of the trailer, and writes it unless `bytes` is NULL. */
static inline size_t sim_members__write(const struct sim_configuration *members,
                                        uint8_t *bytes)
{
    /* raftsim may follow this by single instructions, so it skips whole words.
     */
    uint32_t highest = 0;
    for (uint32_t word = 0; word < SIM_MAX_NODES / 64; word++) {
        uint64_t bits = members->voters.words[word] |
                        members->old_voters.words[word] |
                        members->learners.words[word];
        for (uint32_t id = 64 * word + 1; bits != 0; id++, bits >>= 1) {
            highest = id;
        }
    }
    if (bytes != NULL) {
        for (uint32_t id = 1; id <= highest; id++) {
            bytes[id - 1] = sim_members__flags(members, id);
        }
        bytes[highest] = (uint8_t)highest;
    }
    return (size_t)highest + 1;
}

/* Returns the size of the trailer that ends the bytes, or 0 if none does. */
static inline size_t sim_members__size(const uint8_t *bytes, size_t size)
{
    return size > 0 && bytes[size - 1] < size &&
                   bytes[size - 1] <= SIM_MAX_NODES
               ? (size_t)bytes[size - 1] + 1
               : 0;
}

static inline bool sim_members__read(const uint8_t *bytes, size_t size,
                                     struct sim_configuration *members)
{
    size_t trailer_size = sim_members__size(bytes, size);
    memset(members, 0, sizeof *members);
    for (uint32_t id = 1; id < trailer_size; id++) {
        uint8_t flags = bytes[size - trailer_size + id - 1];
        if ((flags & SIM_MEMBERS__VOTER) != 0) {
            sim_set_add(&members->voters, id);
        }
        if ((flags & SIM_MEMBERS__OLD_VOTER) != 0) {
            sim_set_add(&members->old_voters, id);
        }
        if ((flags & SIM_MEMBERS__LEARNER) != 0) {
            sim_set_add(&members->learners, id);
        }
    }
    return trailer_size > 0;
}

/* Returns a copy of the bytes with a trailer, which lives until the next step,
 * and adds the trailer to `*size`. */
static inline const uint8_t *
sim_members__append(struct sim_answers *answers, const void *bytes,
                    size_t *size, const struct sim_configuration *members)
{
    uint8_t *whole =
        (uint8_t *)malloc(*size + sim_members__write(members, NULL));
    if (whole == NULL) {
        abort();
    }
    if (*size > 0) {
        memcpy(whole, bytes, *size);
    }
    *size += sim_members__write(members, whole + *size);
    return (const uint8_t *)sim_answers_own(answers, whole);
}

/* --- the configuration entries of a log ----------------------------------- */

struct sim_members__change {
    uint64_t index;
    struct sim_entry entry; /* It owns its data, which has the trailer. */
};

struct sim_member_history {
    struct sim_configuration of_snapshot;
    struct sim_members__change *changes; /* After the snapshot, oldest first. */
    size_t n_changes, capacity;
};

static inline void sim_members__add(struct sim_member_history *history,
                                    uint64_t index,
                                    const struct sim_entry *entry)
{
    history->changes = (struct sim_members__change *)sim_answers_grow(
        history->changes, &history->capacity, history->n_changes,
        sizeof *history->changes);
    struct sim_members__change *change =
        &history->changes[history->n_changes++];
    change->index = index;
    change->entry = *entry;
    change->entry.data = sim_answers_copy(entry->data, entry->size);
}

/* Forgets the changes from index `first` to `last`. */
static inline void sim_members__drop(struct sim_member_history *history,
                                     uint64_t first, uint64_t last)
{
    size_t n_kept = 0;
    for (size_t i = 0; i < history->n_changes; i++) {
        struct sim_members__change change = history->changes[i];
        if (change.index >= first && change.index <= last) {
            free((void *)change.entry.data);
        } else {
            history->changes[n_kept++] = change;
        }
    }
    history->n_changes = n_kept;
}

/* Returns the last change up to the index, or NULL. `history` may be NULL. */
static inline const struct sim_members__change *
sim_members__find(const struct sim_member_history *history, uint64_t index)
{
    size_t count = history != NULL ? history->n_changes : 0;
    while (count > 0 && history->changes[count - 1].index > index) {
        count--;
    }
    return count > 0 ? &history->changes[count - 1] : NULL;
}

/* Returns the members on `disk`, and takes their trailers out of it. Its
 * entries then live until the next step. */
static inline struct sim_member_history *
sim_members__load(struct sim_answers *answers, struct sim_image *disk)
{
    struct sim_member_history *history =
        (struct sim_member_history *)calloc(1, sizeof *history);
    if (history == NULL) {
        abort();
    }
    struct sim_snapshot *snapshot = &disk->snapshot;
    sim_members__read(snapshot->meta, snapshot->meta_size,
                      &history->of_snapshot);
    snapshot->meta_size -=
        sim_members__size(snapshot->meta, snapshot->meta_size);

    size_t n_entries = (size_t)disk->n_entries;
    struct sim_entry *entries = (struct sim_entry *)sim_answers_own(
        answers, sim_answers_copy(disk->entries, n_entries * sizeof *entries));
    for (size_t i = 0; i < n_entries; i++) {
        struct sim_entry *entry = &entries[i];
        uint64_t index = disk->first_index + i;
        if (entry->kind != SIM_ENTRY_CONFIGURATION) {
            continue;
        }
        if (index > snapshot->position.index && !answers->log_is_void) {
            sim_members__add(history, index, entry);
        }
        entry->size -= (uint32_t)sim_members__size(entry->data, entry->size);
    }
    disk->entries = entries;
    return history;
}

static inline void sim_members__free(struct sim_member_history *history)
{
    if (history != NULL) {
        sim_members__drop(history, 0, UINT64_MAX);
        free(history->changes);
        free(history);
    }
}

#ifdef __cplusplus
}
#endif

/* NOLINTEND(bugprone-reserved-identifier) */

#endif
