/* Finds the election rounds in a recorded run, from its messages. A round
 * begins each time a node asks for votes or pre-votes, and a campaign when it
 * becomes a candidate. A record holds one step (a node's input and its
 * effects), and is named by its number; REC_NONE means no record. */
#ifndef SIM_STALL_ROUNDS_H
#define SIM_STALL_ROUNDS_H

#include "sim/record/queries.h"

/* The outcome of one request for a vote: granted, or why it was not. */
enum sim_vote_outcome {
    SIM_VOTE_GRANTED,
    SIM_VOTE_DOWN,          /* The voter is down. */
    SIM_VOTE_PAUSED,        /* The voter is paused. */
    SIM_VOTE_CUT,           /* The request meets a cut link. */
    SIM_VOTE_LOST,          /* The request is lost by chance. */
    SIM_VOTE_RESPONSE_CUT,  /* The response meets a cut link. */
    SIM_VOTE_RESPONSE_LOST, /* The response is lost by chance. */
    SIM_VOTE_DISK,          /* The vote waits too long for a disk. */
    SIM_VOTE_LATE,          /* The network delays it too long. */
    SIM_VOTE_OVER,          /* A message ended the round before the answer. */
    SIM_VOTE_PENDING,       /* The run ended before the answer came. */
    SIM_VOTE_SPLIT,         /* The voter voted for another node. */
    SIM_VOTE_STALE,         /* The voter has kept a vote of an older term. */
    SIM_VOTE_LOG,           /* The voter's log is more up-to-date. */
    SIM_VOTE_LEADER,        /* The voter hears a leader. */
    /* The voter is in a newer term, or in the one that a pre-vote is about. */
    SIM_VOTE_TERM,
    SIM_VOTE_REFUSED, /* The voter refused for no known reason. */
    SIM_VOTE_SILENT,  /* The voter got the request, and sent no answer. */
    SIM_VOTE_OUTCOME_COUNT
};

struct sim_round {
    uint32_t record; /* The record of the step that asks for the votes. */
    uint32_t node;   /* The candidate. */
    bool pre;        /* It asks for pre-votes. */
    uint32_t end;    /* The record that ends it, or the number of records. */
    uint64_t end_us; /* The virtual instant at which it ends. */
    bool won;        /* The candidate won the round. */
    struct sim_set given; /* The nodes that granted their votes. */
    /* The other voters, by the outcome of their votes. */
    struct sim_set withheld[SIM_VOTE_OUTCOME_COUNT];
};

/* Returns whether the node becomes a candidate in the step, or wins at once. */
bool sim_campaign_begins(const struct sim_recorder *rec, uint32_t record);

/* Replaces `*round` by the next one that begins in that time, or by the first
 * if it is all zero. Returns false if there is none. */
bool sim_round_next(const struct sim_recorder *rec, struct sim_interval time,
                    struct sim_round *round);

#endif
