/* Internal interface of the diagnosis of why a run missed an expectation (the
 * symptom). To "add" is to append a cause; a bool result says whether one was
 * found. The timeline lists a run's epochs: times without changes of faults,
 * leader or members. Times are virtual. */
#ifndef SIM_STALL_INTERNAL_H
#define SIM_STALL_INTERNAL_H

#include "sim/stall/stall.h"

/* The inputs of one diagnosis, and the list of causes that it fills. */
struct stall {
    const struct sim_cluster *cluster;
    const struct sim_scenario *scenario;
    const struct sim_clients *clients;
    const struct sim_timeline *timeline;
    const struct sim_recorder *rec; /* the recorded run, or NULL */
    struct sim_diagnosis *diagnosis;
    uint64_t until_us;         /* the end of the symptom's `time` */
    bool stalls;               /* the symptom is a lack of progress */
    struct sim_set exchangers; /* nodes that repeat an exchange in vain */
};

/* --- stall.c -------------------------------------------------------------- */

/* Empties the diagnosis, and returns the state for filling it. */
struct stall stall__begin(const struct sim_stall_observer *observer,
                          struct sim_diagnosis *diagnosis);

/* Returns whether the nodes or their messages show which node leads. */
bool stall__knows_leaders(const struct stall *stall);

/* Adds a cause, unless there are SIM_MAX_CAUSES already. Returns true, so that
 * it can follow a condition after &&. */
bool stall__add(struct stall *stall, enum sim_cause_kind kind,
                struct sim_cause cause);

/* Adds a cause with these fields: STALL_ADD(stall, kind, .count = 3). */
#define STALL_ADD(stall, kind, ...)                                            \
    stall__add(stall, kind, (struct sim_cause){__VA_ARGS__})

/* Adds `kind`, one of SIM_CAUSE_FAULTS…, if a fault affected `among` (NULL: all
 * nodes) at `time_us`, unless the diagnosis has it already. */
bool stall__add_faults(struct stall *stall, enum sim_cause_kind kind,
                       uint64_t time_us, const struct sim_set *among);

/* Returns the set of two nodes, either of which may be SIM_NONE. */
struct sim_set stall__pair(uint32_t a, uint32_t b);

/* Returns the last microsecond of the interval. */
uint64_t stall__last_us(struct sim_interval time);
/* Returns the epoch in which the interval ends. */
const struct sim_epoch *stall__at_end(const struct stall *stall,
                                      struct sim_interval time);

/* Returns the node that led longest, or SIM_NONE; `*led` gets when it led. */
uint32_t stall__main_leader(const struct stall *stall, struct sim_interval time,
                            struct sim_extent *led);

/* Returns the settings of a node at `until_us`; SIM_NONE: the scenario's. */
const struct sim_node_options *stall__options(const struct stall *stall,
                                              uint32_t node);

/* --- majority.c, waits.c: from the timeline and the settings -------------- */

/* Returns the nodes of `among` whose links with `node` are open both ways. */
struct sim_set stall__linked(const struct sim_epoch *epoch, uint32_t node,
                             const struct sim_set *among);

/* Stores in `epoch` the members, and whether a majority can work. */
void stall__note_possible_majority(const struct sim_cluster *cluster,
                                   struct sim_epoch *epoch);

/* Adds that no majority worked, if that lasted a third of the time or more. */
bool stall__no_majority(struct stall *stall, struct sim_interval time);

/* Sets the reason of a client's wait. `judge` is a sim_stall_observer. */
void stall__judge_wait(struct sim_wait_judge *judge, struct sim_wait *wait);

/* Adds why a response was slow, in more detail than stall__judge_wait(). */
void stall__slow_response(struct stall *stall,
                          const struct sim_symptom *symptom);

/* --- measure.c: from the recorded run ------------------------------------- */

/* The messages that left from one node to another; SIM_NONE: any. */
struct stall_traffic {
    uint32_t from, to;
    struct stall_counts {
        uint64_t sent, arrived;
        uint64_t lost; /* by chance, or as the scenario demands */
        const struct rec_message *last_lost; /* NULL if none was lost */
    } all, by_kind[SIM_MESSAGE_KIND_COUNT];  /* in total; by kind of message */
    uint64_t in_flight; /* not arrived by the interval's end */
    uint64_t mean_us;   /* the mean delay of arrived messages, or 0 */
    uint64_t snapshots; /* the snapshot transfers begun */
    const struct rec_message *snapshot; /* the last transfer's first chunk */
};

/* Counts the messages that were sent from `from` to `to` in the interval. */
struct stall_traffic stall__traffic(const struct stall *stall, uint32_t from,
                                    uint32_t to, struct sim_interval time);

/* Extends `*longest` to the gap from `*last_us` to `now_us` if that is longer,
 * and moves `*last_us` on. */
void stall__close_gap(struct sim_interval *longest, uint64_t *last_us,
                      uint64_t now_us);

/* The requests that the cluster got and served in an interval. */
struct stall_activity {
    struct stall_requests {
        uint64_t asked, served;  /* received; committed or answered */
        uint64_t refused;        /* those that a leader refused as busy */
        struct sim_interval gap; /* the longest time with none served */
    } commands, reads;
    struct sim_interval unanswered; /* the longest time without a response */
    uint64_t commit_us;             /* from append to commit, on average */
    uint32_t n_clients;  /* the highest client number that waited, plus 1 */
    uint64_t operations; /* the operations that clients waited for */
    uint64_t waited_us;  /* the sum of those waits */
};

struct stall_activity stall__activity(const struct stall *stall,
                                      struct sim_interval time);

/* --- messages.c ----------------------------------------------------------- */

/* Returns false if the implementation does not classify its messages. Then
 * nothing follows from the absence of a kind. */
bool stall__knows_kinds(const struct stall *stall);

/* Adds the fault or network setting that dropped `lost`; nothing for NULL. */
void stall__add_origin(struct stall *stall, const struct rec_message *lost);

/* Adds how many messages were lost, or that all of one kind were, and why. */
bool stall__losses(struct stall *stall, const struct stall_traffic *traffic);

/* Adds how long messages took, and the bandwidth if it is limited. */
void stall__add_message_time(struct stall *stall,
                             const struct stall_traffic *traffic);

/* Adds the snapshots sent to `node` by `until_us` that it has not installed. */
bool stall__snapshots(struct stall *stall, uint32_t node, uint64_t until_us);

/* Adds that the message that a fault waited for never left or arrived. */
void stall__no_message(struct stall *stall, const struct sim_symptom *symptom);

/* --- exchange.c ----------------------------------------------------------- */

/* Adds the request that one node sent to another again and again in vain. */
bool stall__exchange(struct stall *stall, const struct sim_symptom *symptom);

/* --- elections.c, leadership.c -------------------------------------------- */

/* Adds the election rounds that `node` (SIM_NONE: any node) lost. */
bool stall__lost_rounds(struct stall *stall, uint32_t node,
                        struct sim_interval time);
/* These add why there were too few, or too many, elections. */
void stall__few_elections(struct stall *stall, struct sim_interval time);
void stall__many_elections(struct stall *stall, struct sim_interval time);
/* Adds why `node`, which was expected to lead at the end, does not. */
void stall__other_leader(struct stall *stall, uint32_t node,
                         struct sim_interval time);

/* --- service.c, leader.c, slow.c ------------------------------------------ */

/* Adds why there were too few commits, reads or answers. */
void stall__service(struct stall *stall, const struct sim_symptom *symptom);

/* Adds why `leader` served no commits, reads or answers, as `kind` says. */
void stall__stuck_leader(struct stall *stall, enum sim_symptom_kind kind,
                         uint32_t leader, struct sim_interval time);

/* Adds why a cluster that works all the time served too little. */
void stall__slow_service(struct stall *stall, const struct sim_symptom *symptom,
                         const struct stall_activity *activity);

/* Returns how many requests of the kind that the symptom misses were served. */
uint64_t stall__count_served(enum sim_symptom_kind kind,
                             const struct stall_activity *activity);

/* Returns whether clients waited for answers for over half of the time. */
bool stall__clients_mostly_wait(const struct stall_activity *activity,
                                struct sim_interval time);

/* Adds that clients spent a quarter of the time on silent servers, if so. */
void stall__add_client_timeouts(struct stall *stall,
                                const struct stall_activity *activity,
                                struct sim_interval time);

/* --- logs.c --------------------------------------------------------------- */

/* Adds what was wrong with the node, and with its links to the leader. */
void stall__faults_around(struct stall *stall, uint32_t node,
                          struct sim_interval time);
/* Adds why `node` is behind the others. */
void stall__straggler(struct stall *stall, uint32_t node,
                      struct sim_interval time);
/* These add why the run ended with unexpected members, log or commits. */
void stall__other_members(struct stall *stall, struct sim_interval time);
void stall__other_log(struct stall *stall, const struct sim_symptom *symptom);
void stall__many_commits(struct stall *stall,
                         const struct sim_symptom *symptom);

#endif
