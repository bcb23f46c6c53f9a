/* Rounds of an election: each time a node asks for votes, or for pre-votes, and
 * what became of each vote. Found from the messages, so the same for every
 * implementation that lets its messages be classified. */
#ifndef SIM_WHY_ROUNDS_H
#define SIM_WHY_ROUNDS_H

#include "sim/explain/internal.h"

/* What became of a vote. */
enum why_ballot {
    WHY_BALLOT_GIVEN,
    WHY_BALLOT_DOWN,   /* the voter is down, */
    WHY_BALLOT_PAUSED, /* or paused */
    WHY_BALLOT_CUT,    /* the request meets a cut, */
    WHY_BALLOT_LOST,   /* or is lost by chance; */
    WHY_BALLOT_ANSWER_CUT,
    WHY_BALLOT_ANSWER_LOST,
    WHY_BALLOT_DISK,   /* it waits for a disk until the round is over, */
    WHY_BALLOT_LATE,   /* or for the network */
    WHY_BALLOT_OVER,   /* it came after the candidate had given up for another
                          message */
    WHY_BALLOT_OPEN,   /* the run ended before */
    WHY_BALLOT_SPLIT,  /* the voter voted for another one, */
    WHY_BALLOT_KEPT,   /* or has a vote of an older term in this one */
    WHY_BALLOT_LOG,    /* its log is more up-to-date */
    WHY_BALLOT_LEADER, /* it hears a leader */
    WHY_BALLOT_TERM,   /* it is in a newer term, or in the one that is asked for
                          with pre-votes */
    WHY_BALLOT_REFUSED,
    WHY_BALLOT_SILENT, /* it got the request, and sent no answer */
    WHY_BALLOT_COUNT
};

struct why_round {
    uint32_t record; /* the step that asks */
    uint32_t node;
    bool pre; /* for pre-votes */
    uint64_t term;
    uint32_t end; /* the record that ends it; the number of them: none did */
    uint64_t end_us;
    bool won;
    struct sim_set voters; /* by its log, old ones included */
    struct sim_set given;
    enum why_ballot ballots[SIM_MAX_NODES + 1]; /* by voter */
};

/* The first round that is asked for by the message number `*letter` or a later
 * one; false if there is none. Moves `*letter` behind it. */
bool why__next_round(const struct sim_recorder *rec, uint32_t *letter,
                     struct why_round *round);

/* "campaigns in term 5 and loses: votes from 1, 2 (2 of 5 voters), none from 3
 * (voted for 3), from 4, 5 (down)" */
void why__words_of_round(const struct sim_recorder *rec,
                         const struct why_round *round, struct sim_text *text);

/* Why the node campaigned: ", because leader 1 told it to at 2.1 s", or "; it
 * had last heard from leader 1 at 2 s". Returns that leader; SIM_NONE: it had
 * never heard from one. */
uint32_t why__words_of_trigger(const struct sim_recorder *rec,
                               const struct why_round *round,
                               struct sim_text *text);

/* What follows from a campaign of the node, where it campaigns without asking
 * for pre-votes first; nothing if it asks. */
void why__add_no_pre_vote(const struct sim_recorder *rec, uint32_t node,
                          struct sim_text *text);

/* The step in which the node last gave up its leadership before the record, in
 * the same life; REC_NONE. */
uint32_t why__gave_up(const struct sim_recorder *rec, uint32_t record);

#endif
