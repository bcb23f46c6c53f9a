/* Distinguishes a lost write from a stale read, where only clients can see
 * either.
 *
 * Both show as a read that misses an acknowledged write. The write counts as
 * lost if a crash came between them, and no read has returned it since. The
 * crash has to be that of a majority, or of the node that acknowledged it.
 * If reads may be stale, only a lost write fails, and it needs no crash.
 */
#ifndef SIM_RUN_LOST_WRITE_H
#define SIM_RUN_LOST_WRITE_H

#include "sim/base/text.h"
#include "sim/engine/world/cluster.h"
#include "sim/engine/world/crashes.h"

struct sim_lost_write {
    /* The lost write (NULL if there is none), and the read that missed it. */
    const struct sim_history_operation *write, *read;
    struct sim_set crashed; /* The nodes that crashed between the two. */
    /* The first such crash that lost file data, else the first, or NULL. */
    const struct sim_crash *crash;
    /* The loss is certain: a majority crashed and a file lost data, or the
     * write stayed missing. If false, a node may just have answered before it
     * had caught up. */
    bool is_clear;
    uint64_t waited_us; /* The time spent rereading a stale value, or 0. */
};

/* Finds whether `read`, which should have returned `value`, missed it because
 * its write was lost. If not, the result's `write` is NULL. */
struct sim_lost_write
sim_lost_write_find(const struct sim_cluster *cluster,
                    const struct sim_history *history,
                    const struct sim_history_operation *read, uint64_t value);

/* Appends the loss, without a full stop; `words` names keys and values. */
void sim_lost_write_describe(const struct sim_lost_write *lost,
                             const struct sim_history_words *words,
                             struct sim_text *text);

#endif
