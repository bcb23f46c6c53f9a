/* Why nothing came of the time: who led, what the world was like, and what a
 * leader waited for. Shared by the files that tell of what did not happen:
 *
 *   conditions.c   the world
 *   majority.c     whether it let anybody lead, and which change of the members
 *                  kept it from that
 *   rounds.c       elections, vote by vote
 *   standstill.c   leaders, and the longest time in which nothing came
 *   stalled.c      a leader of that time, and what it waits for
 *   obstacles.c    what was in the way, in a sentence; of elections:
 *                  obstacles_elections.c
 *   account.c      what happened then, line by line
 *   missed.c       the story of it
 */
#ifndef SIM_WHY_STANDSTILL_H
#define SIM_WHY_STANDSTILL_H

#include "sim/explain/internal.h"

/* --- conditions.c --------------------------------------------------------- */

struct sim_set why__all_nodes(const struct sim_recorder *rec);

/* "3 is down; the network is split into 1, 2 | 4, 5", as far as it is about
 * these nodes; false: all is well with them, and nothing was added. The sides
 * of a split name all nodes that run. */
bool why__add_conditions(struct sim_text *text, const struct sim_recorder *rec,
                         const struct rec_conditions *conditions,
                         const struct sim_set *of);

/* The same of links alone, after the words `before`. */
bool why__add_links(struct sim_text *text, const struct sim_recorder *rec,
                    const char *before,
                    const struct rec_conditions *conditions,
                    const struct sim_set *of);

/* --- standstill.c --------------------------------------------------------- */

/* A stretch of time, in us. */
struct why_time {
    uint64_t from_us, until_us;
};

/* How many records there were by that time. */
uint32_t why__records_by(const struct sim_recorder *rec, uint64_t time_us);

/* Who led from one record on: the live leader of the highest term. */
struct why_reign {
    uint32_t record;
    uint64_t from_us;
    uint32_t leader; /* SIM_NONE: nobody */
    uint32_t before; /* who led last, or SIM_NONE */
};

struct why_reigns {
    struct why_reign *items; /* by time; the first is of the run's start */
    size_t n, capacity;
};

/* To be freed: `items`. */
struct why_reigns why__reigns(const struct sim_recorder *rec);

/* The reign of that time. */
const struct why_reign *why__reign_at(const struct why_reigns *reigns,
                                      uint64_t time_us);

/* For how long that one, or nobody, led within that time. */
uint64_t why__led_us(const struct why_reigns *reigns, uint32_t leader,
                     struct why_time time);

/* Who led longest within that time, and for how long. */
uint32_t why__leader_in(const struct why_reigns *reigns, struct why_time time,
                        uint64_t *led_us);

/* The longest part of that time in which that one led. */
struct why_time why__reign_in(const struct why_reigns *reigns, uint32_t leader,
                              struct why_time time);

/* Where a leader last appended a change of the members by then, not before
 * `from_us`; REC_NONE. `*entry` is that entry. */
uint32_t why__change_by(const struct sim_recorder *rec, uint64_t from_us,
                        uint64_t until_us, sim_tip *entry);

/* The members by the log of the last leader by then; by any log before the
 * first. Never NULL, unless nobody can read them. */
const struct sim_configuration *why__members_at(const struct sim_recorder *rec,
                                                const struct why_reigns *reigns,
                                                uint64_t time_us);

/* What is looked for: new commits, answered reads, or either. */
enum why_goods { WHY_COMMITS, WHY_READS, WHY_ANSWERS };

/* The longest part of that time in which there were none. */
struct why_time why__longest_without(const struct sim_recorder *rec,
                                     enum why_goods goods,
                                     struct why_time time);

/* Where the commit with this number within that time was seen first; REC_NONE.
 */
uint32_t why__commit_number(const struct sim_recorder *rec, struct why_time time,
                            uint64_t number);

/* How many came, and how many nodes were asked for by clients. */
struct why_demand {
    uint64_t asked, came;
};
struct why_demand why__demand(const struct sim_recorder *rec, enum why_goods goods,
                              struct why_time time);

/* How long it took on average from when a leader appended an entry within that
 * time until any node saw it as committed, or until the end of the time; 0:
 * there were none. */
uint64_t why__mean_wait(const struct sim_recorder *rec, struct why_time time);

/* Whether that part of the time is why fewer than `wanted` came: at the pace of
 * the rest, there had been enough. Half of the time always is. */
bool why__explains(const struct sim_recorder *rec, enum why_goods goods,
                   struct why_time time, uint64_t part_us, uint64_t wanted);

/* --- stalled.c ------------------------------------------------------------ */

/* The rest of that time from when something waited for the leader, which led in
 * it and committed or answered nothing: an entry in its log, or a read. Empty
 * if nothing did. */
struct why_time why__waited_in(const struct sim_recorder *rec, uint32_t leader,
                               enum why_goods goods, struct why_time time);

/* "from 2.1 s to 4.0 s, leader 1 commits nothing: ..." by what it waits for. */
void why__words_of_standstill(const struct sim_recorder *rec, uint32_t leader,
                              enum why_goods goods, struct why_time time,
                              struct sim_text *text);

/* --- majority.c ----------------------------------------------------------- */

/* The longest part of that time in which no majority of the voters worked and
 * was connected; false: there is none. */
bool why__without_majority(const struct sim_recorder *rec, struct why_time time,
                           struct why_time *found);

/* The witnesses, if a majority works and is connected, and none of its nodes is
 * anything else; else empty. */
struct sim_set why__witnesses_of_majority(const struct sim_recorder *rec,
                                          uint64_t time_us);

/* Why there was none at that time: "4, 5 are down, and after the removal of 3
 * at 2.000000 s, the voters were 1, 2, 4, 5". */
void why__add_lack_of_majority(struct sim_text *text, const struct sim_recorder *rec,
                               uint64_t time_us);

/* --- obstacles.c ---------------------------------------------------------- */

struct sim_why_question;

/* What was in the way, as a clause: "no majority of the voters was up and
 * connected from 2.0 s to 4.0 s: 3 is down"; nothing is added if that cannot be
 * told. Returns the rule of the paper or the dissertation that it comes from,
 * or NULL. */
const char *why__add_obstacle(const struct sim_recorder *rec,
                              const struct why_reigns *reigns,
                              const struct sim_why_question *question,
                              struct sim_text *text);

#endif
