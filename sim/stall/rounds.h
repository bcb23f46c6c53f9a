/* A round begins each time a node asks for votes or pre-votes, and records what
 * became of each vote. Rounds are found from the messages, so they are the same
 * for every implementation that lets its messages be classified. */
#ifndef SIM_STALL_ROUNDS_H
#define SIM_STALL_ROUNDS_H

#include "sim/record/queries.h"

/* The outcome of one request for a vote: granted, or why it was not. */
enum sim_vote_outcome {
    SIM_VOTE_GRANTED,
    SIM_VOTE_DOWN,   /* The voter is down, */
    SIM_VOTE_PAUSED, /* or paused. */
    SIM_VOTE_CUT,    /* The request meets a cut, */
    SIM_VOTE_LOST,   /* or is lost by chance. */
    SIM_VOTE_RESPONSE_CUT,
    SIM_VOTE_RESPONSE_LOST,
    SIM_VOTE_DISK,    /* The vote waits for a disk too long, */
    SIM_VOTE_LATE,    /* or for the network. */
    SIM_VOTE_OVER,    /* Another message had ended the round. */
    SIM_VOTE_PENDING, /* The run ended before the answer came. */
    SIM_VOTE_SPLIT,   /* The voter voted for another node, */
    SIM_VOTE_STALE,   /* or has kept a vote of an older term. */
    SIM_VOTE_LOG,     /* The voter's log is more up-to-date. */
    SIM_VOTE_LEADER,  /* The voter hears a leader. */
    /* The voter is in a newer term, or in the one that a pre-vote is about. */
    SIM_VOTE_TERM,
    SIM_VOTE_REFUSED, /* The voter refused for no known reason. */
    SIM_VOTE_SILENT,  /* The voter got the request, and sent no answer. */
    SIM_VOTE_OUTCOME_COUNT
};

struct sim_round {
    uint32_t record; /* The record of the step that asks for the votes. */
    uint32_t node;
    bool pre; /* It asks for pre-votes. */
    uint64_t term;
    uint32_t end; /* The record that ends the round, or n_records. */
    uint64_t end_us;
    bool won;
    struct sim_set given; /* The nodes that granted their votes. */
    /* The other voters, by the outcome of their votes. */
    struct sim_set withheld[SIM_VOTE_OUTCOME_COUNT];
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
