/* Writes as text why a cluster stalled. sim/stall/ finds the causes: a
 * diagnosis lists them, the main one first, each followed by its details. A
 * round is one campaign for votes or pre-votes. `rec` is the recorded run. */
#ifndef SIM_WHY_CAUSE_TEXT_H
#define SIM_WHY_CAUSE_TEXT_H

#include "sim/explain/blame.h"
#include "sim/stall/causes.h"

/* Adds all causes, without a full stop. Set `in_line` if the time and the node
 * of the first cause are printed before the text already. */
void why__add_causes(struct sim_text *text, const struct sim_recorder *rec,
                     const struct sim_diagnosis *diagnosis, bool in_line);

/* Returns how many causes belong to the main one: itself and its details. */
size_t why__count_main(const struct sim_diagnosis *diagnosis);

/* Returns the rule of Raft that explains the causes, as a sentence that may
 * cite the paper, or NULL. */
const char *why__rule_of_causes(const struct sim_diagnosis *diagnosis);

/* --- stall_summary.c ------------------------------------------------------ */

/* Returns the main cause of a stall as a sentence of its own. */
struct sim_stall_summary
why__summarize_stall(const struct sim_recorder *rec,
                     const struct sim_diagnosis *diagnosis);

/* --- votes.c -------------------------------------------------------------- */

struct why_vote_text {
    const char *of_voter; /* why one voter gave no vote: "down" */
    const char *of_many;  /* the same for many: "voters were down" */
    const char *rule;     /* the rule of Raft that explains it, or NULL */
};

extern const struct why_vote_text why__vote_texts[SIM_VOTE_OUTCOME_COUNT];

/* Adds "campaigns in term 5 and loses: votes from 1, 2 (2 of 5 voters); none
 * from 4, 5 (down)". */
void why__add_round(struct sim_text *text, const struct sim_recorder *rec,
                    const struct sim_round *round);

/* --- epochs.c ------------------------------------------------------------- */

/* Adds the faults that affect the nodes `among` at the instant `time_us`: "3 is
 * down; the network is split into 1, 2 | 4, 5". */
void why__add_faults(struct sim_text *text, const struct sim_recorder *rec,
                     uint64_t time_us, const struct sim_set *among);

/* Adds the links that this fault affects, whatever other faults do: ": the
 * network is split into 1, 2 | 3". */
void why__add_links(struct sim_text *text, const struct sim_world_event *fault,
                    uint32_t n_nodes);

#endif
