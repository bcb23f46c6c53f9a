/* The last reads of a node that hides its commits: is what it acknowledged
 * still there?
 *
 * It shows no log, so a lost write is seen only if a client asks for it. After
 * the last wait for progress, the workload stops, and one client reads each key
 * that has had a write answered with OK. These reads are part of the history,
 * which is checked next. Each has to be answered within the scenario's
 * progress_within; if that is "never", there are none.
 */
#ifndef SIM_LAST_READS_H
#define SIM_LAST_READS_H

#include "sim/faults/faults.h"
#include "sim/liveness/majority.h"
#include "sim/stall/stall.h"

/* The owner sets the pointers; the other fields begin as zero. */
struct sim_last_reads {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    const struct sim_faults *faults;
    struct sim_tolerance *tolerance;
    bool is_over;
    uint64_t key;    /* the number of the key that is being read; 0: none yet */
    uint32_t client; /* that reads it */
    uint64_t asked_us;
    struct sim_question missed; /* why a read failed; all zero: none did */
};

/* Begins or continues the reads, and returns whether they go on. Call it before
 * each event once the last wait for progress is over. */
bool sim_last_reads_go_on(struct sim_last_reads *reads);

#endif
