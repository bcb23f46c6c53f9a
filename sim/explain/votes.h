/* Describes a round of an election: the votes that a candidate got, and what
 * became of its other requests. */
#ifndef SIM_WHY_VOTES_H
#define SIM_WHY_VOTES_H

#include "sim/base/text.h"
#include "sim/stall/rounds.h"

struct why_vote_text {
    const char *of_voter; /* Why one voter gave no vote: "down". */
    /* The words around "5 of its requests", after the names of the voters. */
    const char *verb, *circumstance;
};

extern const struct why_vote_text why__vote_texts[SIM_VOTE_OUTCOME_COUNT];

/* Adds "campaigns in term 5 and loses: votes from 1, 2 (2 of 5 voters); none
 * from 4, 5 (down)". */
void why__add_round(struct sim_text *text, const struct sim_recorder *rec,
                    const struct sim_round *round);

#endif
