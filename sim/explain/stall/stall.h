/* A symptom is something that a run was expected to do and did not, or did too
 * often. A stall is the symptom of a failed check of progress. */
#ifndef SIM_STALL_H
#define SIM_STALL_H

#include "sim/explain/record/queries.h"
#include "sim/explain/stall/observer.h"

enum sim_symptom_kind {
    SIM_SYMPTOM_NONE,               /* none of those below */
    SIM_SYMPTOM_FEW_ELECTIONS,      /* no leader was elected, or too few were */
    SIM_SYMPTOM_MANY_ELECTIONS,     /* too many elections, or too many terms */
    SIM_SYMPTOM_OTHER_LEADER,       /* `node` is not the final leader */
    SIM_SYMPTOM_FEW_COMMITS,        /* too few entries were committed */
    SIM_SYMPTOM_FEW_READS,          /* too few reads were answered */
    SIM_SYMPTOM_FEW_RESPONSES,      /* clients got too few answers */
    SIM_SYMPTOM_MANY_COMMITS,       /* too many entries were committed */
    SIM_SYMPTOM_SLOW_RESPONSE,      /* `wait` was too long */
    SIM_SYMPTOM_MEMBERS,            /* the final members are unexpected */
    SIM_SYMPTOM_NOT_JOINT,          /* no change used joint consensus */
    SIM_SYMPTOM_LOG,                /* `node` has another log */
    SIM_SYMPTOM_STRAGGLER,          /* `node` is behind the others */
    SIM_SYMPTOM_NO_MESSAGE,         /* no message that `trigger` waits for */
    SIM_SYMPTOM_FEW_SNAPSHOTS,      /* nodes made too few snapshots */
    SIM_SYMPTOM_FEW_INSTALLS,       /* too few snapshots from a leader */
    SIM_SYMPTOM_MANY_INSTALLS,      /* too many snapshots from a leader */
    SIM_SYMPTOM_FEW_WRITE_ERRORS,   /* too few disk writes failed */
    SIM_SYMPTOM_FEW_TORN_RECORDS,   /* crashes left too few partial writes */
    SIM_SYMPTOM_FEW_REFUSED_STARTS, /* too few starts failed on corruption */
    SIM_SYMPTOM_NO_VIOLATION,       /* an expected violation did not happen */
    SIM_SYMPTOM_REQUEST,            /* a scripted request had another result */
};

/* What was expected and not seen. The code that notices it fills this in. */
struct sim_symptom {
    enum sim_symptom_kind kind;
    struct sim_interval time; /* the virtual time in question */
    uint32_t node; /* SIM_NONE if no node is meant, or no leader was expected */
    const struct sim_trigger *trigger; /* an event awaited in vain, or NULL */
    const struct sim_wait *wait;       /* the longest wait of a client */
    struct sim_wait_counts waits;      /* too long waits, counted by reason */
    bool stalls;        /* whether it is a failure of a liveness check */
    uint64_t waited_us; /* how long that check had run before `time` */
};

#endif
