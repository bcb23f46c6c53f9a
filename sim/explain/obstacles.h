/* What was in the way of an election, as a clause, for the other obstacles (see
 * standstill.h). */
#ifndef SIM_WHY_OBSTACLES_H
#define SIM_WHY_OBSTACLES_H

#include "sim/explain/standstill.h"

/* "from 2.1 s to 4.0 s" */
void why__add_time(struct sim_text *text, struct why_time time);

/* Each adds nothing if that was not in the way, and returns the rule of the
 * paper or the dissertation that it comes from, or NULL. */

/* No majority of the voters worked, for a quarter of that time or more. */
const char *why__add_no_majority(const struct sim_recorder *rec,
                                 struct why_time time, struct sim_text *text);

/* Why no node was elected. */
const char *why__add_no_leader(const struct sim_recorder *rec,
                               const struct why_reigns *reigns,
                               struct why_time time, struct sim_text *text);

/* How often that node asked for votes in vain, and why; false: it never did,
 * and nothing is added. */
bool why__add_lost_rounds_of(const struct sim_recorder *rec, uint32_t node,
                             struct why_time time, struct sim_text *text);

/* What kept a leader away while an operation waited. Any other reason is in the
 * operation's own text. */
const char *why__add_wait(const struct sim_recorder *rec,
                          const struct why_reigns *reigns, struct why_time time,
                          struct sim_text *text);

/* --- obstacles_pace.c ----------------------------------------------------- */

/* How many of the messages that left for that node (SIM_NONE: for any) in that
 * time were lost by chance, in percent. */
uint32_t why__lost_percent(const struct sim_recorder *rec, uint32_t to,
                           struct why_time time);

/* "every read_request to node 3 was lost (17 in all)": if most of what was lost
 * on the way there (SIM_NONE: anywhere) was all of one kind; false: it was not,
 * and nothing is added. */
bool why__add_lost_kind(const struct sim_recorder *rec, uint32_t to,
                        struct why_time time, struct sim_text *text);

/* How long messages to that node (SIM_NONE: to any) took on average; 0: none
 * arrived. */
uint64_t why__mean_message(const struct sim_recorder *rec, uint32_t to,
                           struct why_time time);

/* How long it took these nodes on average within that time to store an entry,
 * from when it was in their logs; 0: they stored none. */
uint64_t why__mean_write(const struct sim_recorder *rec, const struct sim_set *nodes,
                         struct why_time time);

/* Clients asked for no more because they waited for answers for most of that
 * time; false: they did not, and nothing is added. `bandwidth`: what links
 * carry, in bytes a second; 0: unlimited. */
bool why__add_slow_answers(const struct sim_recorder *rec, struct why_time time,
                           uint64_t bandwidth, struct sim_text *text);

/* "a leader sends a follower at most 1 message at a time", if entries waited
 * for each other because of that: on average for much longer than messages and
 * disks take; false: they did not, and nothing is added. */
bool why__add_pipeline(const struct sim_recorder *rec, struct why_time time,
                       struct sim_text *text);

/* " (links carry 20000 bytes a second)"; nothing where that is 0. */
void why__add_bandwidth(struct sim_text *text, uint64_t bandwidth);

/* --- obstacles_node.c ----------------------------------------------------- */

/* Why that node does not lead, though another one may, or nobody. */
void why__add_no_reign(const struct sim_recorder *rec,
                       const struct why_reigns *reigns, uint32_t node,
                       struct why_time time, struct sim_text *text);

/* Why that node is behind the others. `bandwidth`: of the link to it from the
 * leader, in bytes a second; 0: unlimited. */
void why__add_straggler(const struct sim_recorder *rec,
                        const struct why_reigns *reigns, uint32_t node,
                        struct why_time time, uint64_t bandwidth,
                        struct sim_text *text);

#endif
