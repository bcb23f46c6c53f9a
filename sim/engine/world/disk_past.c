/* Keeps a simulated disk's past states, and rolls it back to lose writes
 * reported as durable: of the last `lost_us`, or since an fsync that lied. */
#include <assert.h>

#include "sim/base/memory.h"
#include "sim/engine/world/disk_internal.h"

void disk__note_state(struct sim_disk *disk)
{
    if (!disk->remembers) {
        return;
    }
    SIM_PUSH(disk->past, disk->n_past, disk->past_capacity,
             (struct disk_state){
                 .time_us = disk->time_us,
                 .tip = disk->tip,
                 .first = disk->first,
                 .snapshot = disk->snapshot,
                 .hard_state = disk->hard_state,
                 .commit_index = disk->commit_index,
             });
    sim_archive_hold(disk->archive, disk->snapshot);
    if (!disk->lies) {
        disk->n_safe = disk->n_past;
    }
}

void sim_disk_remember(struct sim_disk *disk)
{
    assert(disk->phase == DISK_IDLE);
    assert(disk->n_past == 0);
    disk->remembers = true;
    disk__note_state(disk);
}

void sim_disk_set_lies(struct sim_disk *disk, uint32_t fsync_lie_ppm)
{
    assert(disk->remembers || fsync_lie_ppm == 0);
    disk->fsync_lie_ppm = fsync_lie_ppm;
}

/* Returns how many past states survive. It uses `prng` only if fsync lied. */
static size_t count_kept_states(const struct sim_disk *disk, uint64_t now_us,
                                uint64_t lost_us,
                                enum sim_unfinished unfinished,
                                struct sim_prng *prng)
{
    size_t n_kept = disk->n_past;
    if (disk->n_safe < n_kept && unfinished == SIM_UNFINISHED_LOST) {
        n_kept = disk->n_safe;
    } else if (disk->n_safe < n_kept && unfinished != SIM_UNFINISHED_KEPT) {
        n_kept = (size_t)sim_prng_between(prng, disk->n_safe, n_kept);
    }
    uint64_t from_us = lost_us < now_us ? now_us - lost_us : 0;
    while (lost_us > 0 && n_kept > 1 &&
           disk->past[n_kept - 1].time_us > from_us) {
        n_kept--;
    }
    return n_kept;
}

static void truncate_history(struct sim_disk *disk, size_t n_kept)
{
    while (disk->n_past > n_kept) {
        disk->n_past--;
        sim_archive_release(disk->archive, disk->past[disk->n_past].snapshot);
    }
    disk->n_safe = n_kept;
}

static void restore_state(struct sim_disk *disk, const struct disk_state *state)
{
    sim_archive_hold(disk->archive, state->snapshot);
    sim_archive_release(disk->archive, disk->snapshot);
    disk->snapshot = state->snapshot;
    disk->tip = state->tip;
    disk->first = state->first;
    disk->hard_state = state->hard_state;
    disk->commit_index = state->commit_index;
    for (size_t i = 0; i < SIM_RECORD_COUNT; i++) {
        disk->corrupt[i] = false;
    }
    disk__update_log(disk);
    disk__forget_from(disk, 0);
}

bool sim_disk_take_back(struct sim_disk *disk, uint64_t now_us,
                        uint64_t lost_us, enum sim_unfinished unfinished,
                        struct sim_prng *prng)
{
    if (!disk->remembers) {
        return false;
    }
    disk->lies = false;
    disk->time_us = now_us;
    if (lost_us == SIM_ALL_WRITES) {
        restore_state(disk, &(struct disk_state){.tip = SIM_ROOT, .first = 1});
        disk__note_state(disk);
        return true;
    }
    size_t n_kept = count_kept_states(disk, now_us, lost_us, unfinished, prng);
    if (n_kept == disk->n_past) {
        disk->n_safe = n_kept;
        return false;
    }
    restore_state(disk, &disk->past[n_kept - 1]);
    truncate_history(disk, n_kept);
    return true;
}
