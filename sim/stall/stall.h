/* The diagnosis of stalls: why something did not happen that was expected, or
 * happened too often.
 *
 * A violation has a step to go back from. What never happened has none, so this
 * looks at the time in question. The timeline, which every run has, gives the
 * main cause of a client's wait (sim/stall/observer.h). The records of a
 * recorded run add which elections failed and which votes they lacked, which
 * nodes a leader waited for, and what was slow.
 */
#ifndef SIM_STALL_H
#define SIM_STALL_H

#include "sim/stall/causes.h"
#include "sim/stall/observer.h"

enum sim_symptom_kind {
    SIM_SYMPTOM_NONE, /* nothing can be said, unless `node` refuses to start */
    SIM_SYMPTOM_FEW_ELECTIONS,  /* no leader was elected, or too few were */
    SIM_SYMPTOM_MANY_ELECTIONS, /* or too many terms began */
    SIM_SYMPTOM_OTHER_LEADER,   /* `node` is not the final leader */
    SIM_SYMPTOM_FEW_COMMITS,    /* fewer than `count` */
    SIM_SYMPTOM_FEW_READS,
    SIM_SYMPTOM_FEW_RESPONSES,
    SIM_SYMPTOM_MANY_COMMITS,  /* more than `count` */
    SIM_SYMPTOM_SLOW_RESPONSE, /* `wait` was too long */
    SIM_SYMPTOM_MEMBERS,       /* the final members are unexpected */
    SIM_SYMPTOM_NOT_JOINT,     /* no membership change was joint */
    SIM_SYMPTOM_LOG,           /* `node`'s log differs from index `count` on */
    SIM_SYMPTOM_STRAGGLER,     /* `node` is behind the others */
    SIM_SYMPTOM_NO_MESSAGE,    /* no message that `trigger` waits for */
    SIM_SYMPTOM_FEW_SNAPSHOTS,
    SIM_SYMPTOM_FEW_INSTALLS, /* too few snapshots from a leader */
    SIM_SYMPTOM_MANY_INSTALLS,
    SIM_SYMPTOM_FEW_WRITE_ERRORS,
    SIM_SYMPTOM_FEW_TORN_RECORDS,
    SIM_SYMPTOM_FEW_REFUSED_STARTS,
    SIM_SYMPTOM_NO_VIOLATION, /* the scenario's property was not violated */
};

/* What was expected and not seen. The code that notices it fills this in. */
struct sim_symptom {
    enum sim_symptom_kind kind;
    struct sim_interval time;
    uint64_t count;
    uint32_t node; /* SIM_NONE if no node is meant, or no leader was expected */
    const struct sim_trigger *trigger;
    const struct sim_wait *wait;  /* the longest wait of a client */
    struct sim_wait_counts waits; /* the late waits, counted by reason */
    bool stalls;        /* Progress was violated, and no fault explains that. */
    uint64_t waited_us; /* earlier waits, before the deadline was extended */
};

/* Finds the causes, if any, in a run with a recorder. They point into the
 * symptom. */
void sim_stall_diagnose(const struct sim_stall_observer *observer,
                        const struct sim_symptom *symptom,
                        struct sim_diagnosis *diagnosis);

/* Returns the most informative part of the time in question: usually the
 * longest in which nothing came. */
struct sim_interval sim_stall_focus(const struct sim_stall_observer *observer,
                                    const struct sim_symptom *symptom);

/* Finds what a leader waited for during sim_stall_focus(), whatever the main
 * cause is. The first cause has the leader and the time. There is none if no
 * node led, or the symptom is not about commits, reads or answers. */
void sim_stall_diagnose_leader(const struct sim_stall_observer *observer,
                               const struct sim_symptom *symptom,
                               struct sim_diagnosis *diagnosis);

/* Returns how long these nodes took on average to store an entry, from when it
 * was in their logs, or 0 if they stored none. */
uint64_t sim_stall_write_us(const struct sim_recorder *rec,
                            const struct sim_set *nodes,
                            struct sim_interval time);

#endif
