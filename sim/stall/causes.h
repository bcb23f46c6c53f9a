/* The causes of a stall or an unmet expectation, as data. */
#ifndef SIM_STALL_CAUSES_H
#define SIM_STALL_CAUSES_H

#include "sim/stall/rounds.h"

/* One constant for each row of causes.def. */
enum sim_cause_kind {
    SIM_CAUSE_NONE,
#define CAUSE(constant, sentence) constant,
#include "sim/stall/causes.def"
#undef CAUSE
    SIM_CAUSE_KIND_COUNT
};

/* The sentence of each kind in causes.def names the fields that it uses, and
 * says what they mean. */
struct sim_cause {
    enum sim_cause_kind kind;
    struct sim_interval time;
    uint32_t node, other;
    struct sim_set nodes;
    struct sim_position entry;
    uint64_t count, total, limit, restarts, per_second;
    uint64_t index, term, priority, other_priority;
    uint64_t ppm;     /* shown in percent */
    uint64_t took_us; /* measured, and shown in seconds */
    /* These follow from settings, and are shown as a scenario writes them. */
    uint64_t timeout_us, max_timeout_us, period_us, needs_us;
    uint32_t record; /* an index into the recorder */
    enum sim_vote_outcome vote;
    enum sim_message_kind message;
    const struct sim_wait_counts *waits;
};

#define SIM_MAX_CAUSES 16u

/* The main cause comes first, and each is followed by its details. */
struct sim_diagnosis {
    size_t count;
    struct sim_cause causes[SIM_MAX_CAUSES];
};

#endif
