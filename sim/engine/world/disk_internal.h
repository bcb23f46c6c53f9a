/* The private state of a simulated disk. It writes in batches, with one fsync
 * each. */
#ifndef SIM_DISK_INTERNAL_H
#define SIM_DISK_INTERNAL_H

#include "sim/engine/world/disk.h"

enum disk_phase {
    DISK_IDLE,       /* nothing is unfinished */
    DISK_WRITING,    /* the batch is in progress */
    DISK_REPORTING,  /* the batch is durable; its writes are being reported */
    DISK_FAILED,     /* a batch has failed, as do all until a restart */
    DISK_RECOVERING, /* the writes that survived a crash are being reported */
};

/* What was durable after a write. */
struct disk_state {
    uint64_t time_us;             /* virtual instant at which its batch ended */
    sim_tip tip;                  /* the stored log */
    uint64_t first;               /* the index of its oldest entry */
    sim_snapshot_number snapshot; /* the stored snapshot's id */
    struct sim_hard_state hard_state;
    uint32_t commit_index;
};

struct sim_disk {
    const struct sim_log_tree *tree;         /* the entries of all logs */
    struct sim_archive *archive;             /* the snapshots of all nodes */
    const struct sim_distribution *write_us; /* latency of a write */
    const struct sim_distribution *fsync_us; /* latency of an fsync */
    struct sim_prng prng;                    /* draws latencies and errors */
    enum disk_phase phase;
    uint64_t generation; /* count of crashes and batch restarts; voids events */
    /* What is durable: */
    sim_tip tip;           /* the stored log */
    sim_tip effective_tip; /* `tip`, or the snapshot's if `tip` lacks that */
    uint64_t first; /* the oldest entry's index; past `tip` if there is none */
    sim_snapshot_number snapshot; /* the stored snapshot's id in `archive` */
    struct sim_hard_state hard_state;
    uint32_t commit_index;
    bool corrupt[SIM_RECORD_COUNT]; /* by kind of stored record */
    uint64_t corrupt_index;         /* the corrupted entry, if there is one */
    uint64_t torn_index;            /* the entry that a crash tore, or 0 */
    /* Errors: */
    uint32_t fsync_error_ppm; /* the chance that an fsync fails */
    bool full;                /* there is no space, so writes fail */
    bool hangs;               /* a batch that is begun does not end */
    bool has_failed;          /* a batch has failed since the node started */
    /* Past states, so that a crash can roll the disk back: */
    bool remembers;         /* whether `past` is kept */
    uint32_t fsync_lie_ppm; /* the chance that an fsync falsely succeeds */
    bool lies; /* whether the last batch's fsync falsely succeeded */
    struct disk_state *past; /* oldest first; the last is the current one */
    size_t n_past, past_capacity;
    size_t n_safe;    /* states in `past` up to the last honest fsync */
    uint64_t time_us; /* the `time_us` of the next state added to `past` */
    /* Unfinished writes: a first-in, first-out queue from `head` on. */
    struct sim_disk_write *writes;
    size_t head;
    size_t count; /* how many are unfinished */
    size_t capacity;
    size_t n_batch; /* how many, from `head` on, are in the current batch */
};

/* Returns the index of the last entry of the log `tip`. */
uint64_t disk__index_of(const struct sim_disk *disk, sim_tip tip);

/* Updates `effective_tip` after the tip or the snapshot has changed. */
void disk__update_log(struct sim_disk *disk);

/* Adds the current durable state to `past`, if the disk keeps past states. */
void disk__note_state(struct sim_disk *disk);

/* Forgets the unfinished writes but for the first `n`. */
void disk__forget_from(struct sim_disk *disk, size_t n);

#endif
