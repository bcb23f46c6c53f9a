/* Checks whether a run did what its scenario file expects (key "expect").
 *
 * An expectation is about a time window [from, until). The tracker gets the
 * state of the run when a window begins or ends, and when a leader appears.
 * Between those moments it costs one comparison.
 *
 * A missed expectation is watched until the run is over, so that its text can
 * say when it came true: "; node 3 became leader at 2.31 s, 0.31 s too late".
 *
 * A window whose end the run did not reach is unmet. A window without an end
 * lasts to the end of the run. */
#ifndef SIM_EXPECT_H
#define SIM_EXPECT_H

#include "sim/checks/expect/listing.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/safety/checker.h"
#include "sim/explain/stall/stall.h"
#include "sim/scenario/parsed.h"

/* The state of the run between two events. */
struct sim_expect_sample {
    uint64_t elections;    /* leaders elected since the start */
    uint64_t commits;      /* entries known to be committed */
    uint64_t highest_term; /* the highest in any node's memory */
    uint32_t leader;     /* the live leader of the highest term, or SIM_NONE */
    const sim_tip *tips; /* the logs in the nodes' memory, by node number
                            ([0] is unused); SIM_NO_TIP: the node is down */
    const struct sim_configuration
        *members;       /* in the log of `leader`; NULL: there is no leader */
    uint64_t snapshots; /* snapshots that nodes have taken */
    uint64_t installs;  /* snapshots installed from a leader */
    uint64_t reads;     /* reads answered, other than through the log */
    uint64_t write_errors;   /* writes that failed */
    uint64_t torn_records;   /* torn disk records dropped at a start */
    uint64_t refused_starts; /* nodes that will not start any more */
    uint64_t answers;        /* operations of clients, answered so far */
};

/* An expectation that was not met. */
struct sim_expect_miss {
    char pointer[64];           /* a JSON pointer: "/expect/commits_at_least" */
    char text[320];             /* "expected at least 100 commits, saw 3" */
    bool is_cut_short;          /* the run ended before the time window did */
    struct sim_symptom symptom; /* the miss as data, to find its cause */
};

#define SIM_EXPECT_MAX_MISSES 16u

struct sim_expect_tracker;

/* Returns a tracker. `expect` and `tree` (all nodes' logs) must outlive it. */
struct sim_expect_tracker *sim_expect_new(const struct sim_expect *expect,
                                          const struct sim_log_tree *tree);

/* Lets the clients record the waits that the scenario sets limits for. Call it
 * before they start. They must live until sim_expect_finish() has returned. */
void sim_expect_measure_waits(struct sim_expect_tracker *tracker,
                              const struct sim_scenario *scenario,
                              struct sim_clients *clients);

/* Declares that nodes do not show leaders, terms, logs and members, so that the
 * expectations about those are skipped. */
void sim_expect_hide_state(struct sim_expect_tracker *tracker);

/* Returns when a window next begins or ends, 0 while a miss is watched, or
 * SIM_UNLIMITED. Only sim_expect_advance() and sim_expect_end() change it. */
uint64_t sim_expect_next_us(const struct sim_expect_tracker *tracker);

/* Passes a sample to the tracker. Call it
 *   - before the first event at each time `now_us` that is sim_expect_next_us()
 *     or later, with the state that held until then (calling it before each
 *     event does no harm);
 *   - when a live leader has appeared, with the time of that. */
void sim_expect_advance(struct sim_expect_tracker *tracker, uint64_t now_us,
                        const struct sim_expect_sample *sample);

/* Checks the windows without an end, once the scenario's duration is over. Pass
 * `heals` if faults were active and all end now. sim_expect_finish() calls it
 * if you have not. */
void sim_expect_end(struct sim_expect_tracker *tracker, uint64_t now_us,
                    const struct sim_expect_sample *sample, bool heals);

/* Returns whether the run has to go on after sim_expect_end(), because a client
 * still waits whose wait has a limit. It goes on for `patience_us`, or for that
 * limit if that is longer. */
bool sim_expect_awaits_answers(const struct sim_expect_tracker *tracker,
                               uint64_t now_us, uint64_t patience_us);

/* Ends the run at `now_us`, writes the first misses to `misses`, and returns
 * their number. `violation` is the one found, or NULL. An unexpected violation
 * is not a miss, because it is reported anyway. An expected one ends the run,
 * and excuses the misses that a longer run might have made good. Call it once.
 */
uint32_t
sim_expect_finish(struct sim_expect_tracker *tracker, uint64_t now_us,
                  const struct sim_expect_sample *sample,
                  const struct sim_violation *violation,
                  struct sim_expect_miss misses[SIM_EXPECT_MAX_MISSES]);

/* Updates each miss about a client that still waits, so that it has the wait's
 * whole length. Call it when the clients stop, at `now_us`. */
void sim_expect_follow_waits(struct sim_expect_tracker *tracker,
                             uint64_t now_us);

/* Adds a remark (a note to the user) for each expectation that was met too
 * early to test anything, or that could not be checked. */
void sim_expect_remark(const struct sim_expect_tracker *tracker,
                       const struct sim_scenario *scenario,
                       struct sim_remarks *remarks);

/* Adds the expectations of all time windows, with their results so far. */
void sim_expect_list(const struct sim_expect_tracker *tracker,
                     struct sim_expectations *list);

void sim_expect_free(struct sim_expect_tracker *tracker);

#endif
