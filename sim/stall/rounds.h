/* Rounds of an election: each time a node asks for votes, or for pre-votes, and
 * what became of each vote. Found from the messages, so the same for every
 * implementation that lets its messages be classified. */
#ifndef SIM_STALL_ROUNDS_H
#define SIM_STALL_ROUNDS_H

#include "sim/record/queries.h"

/* What became of a vote. */
enum sim_ballot {
    SIM_BALLOT_GIVEN,
    SIM_BALLOT_DOWN,   /* the voter is down, */
    SIM_BALLOT_PAUSED, /* or paused */
    SIM_BALLOT_CUT,    /* the request meets a cut, */
    SIM_BALLOT_LOST,   /* or is lost by chance; */
    SIM_BALLOT_ANSWER_CUT,
    SIM_BALLOT_ANSWER_LOST,
    SIM_BALLOT_DISK,   /* it waits for a disk until the round is over, */
    SIM_BALLOT_LATE,   /* or for the network */
    SIM_BALLOT_OVER,   /* it came after the candidate had given up for another
                          message */
    SIM_BALLOT_OPEN,   /* the run ended before */
    SIM_BALLOT_SPLIT,  /* the voter voted for another one, */
    SIM_BALLOT_KEPT,   /* or has a vote of an older term in this one */
    SIM_BALLOT_LOG,    /* its log is more up-to-date */
    SIM_BALLOT_LEADER, /* it hears a leader */
    SIM_BALLOT_TERM,   /* it is in a newer term, or in the one that is asked for
                          with pre-votes */
    SIM_BALLOT_REFUSED,
    SIM_BALLOT_SILENT, /* it got the request, and sent no answer */
    SIM_BALLOT_COUNT
};

struct sim_round {
    uint32_t record; /* the step that asks */
    uint32_t node;
    bool pre; /* for pre-votes */
    uint64_t term;
    uint32_t end; /* the record that ends it; the number of them: none did */
    uint64_t end_us;
    bool won;
    struct sim_set given; /* These nodes have voted for it. */
    /* The other voters are in the set of the reason why they did not. */
    struct sim_set withheld[SIM_BALLOT_COUNT];
};

/* Returns whether the node becomes a candidate in the step, or wins at once. */
bool sim_campaign_begins(const struct sim_recorder *rec, uint32_t record);

/* Returns the first step of that time, from record `from` on, in which a node
 * begins a campaign or a round, or REC_NONE. A campaign has no round if its
 * node is the only voter, or if its messages are not classified. */
uint32_t sim_campaign_next(const struct sim_recorder *rec,
                           struct sim_interval time, uint32_t from);

/* Returns the round that this step begins. */
struct sim_round sim_round_of(const struct sim_recorder *rec, uint32_t record);

/* Replaces `*round` by the next one that begins in that time, or by the first
 * if it is all zero. Returns false if there is none. */
bool sim_round_next(const struct sim_recorder *rec, struct sim_interval time,
                    struct sim_round *round);

#endif
