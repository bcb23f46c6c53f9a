/* The situations' memory, and what their files call of each other.
 *
 *   situations.c   a life's calls in order, and the counts
 *   names.c        names and sentences
 *   elections.c    votes, candidates, leaders
 *   replication.c  entries on their way, commits
 *   relations.c    a log beside what it is sent
 *   snapshots.c    snapshots made, sent and taken over
 *   members.c      changes of the members
 *   requests.c     what clients and operators ask for
 *   storage.c      crashes, disks, clocks, links
 */
#ifndef SIM_SITUATIONS_INTERNAL_H
#define SIM_SITUATIONS_INTERNAL_H

#include "sim/base/rare.h"
#include "sim/checks/coverage/situations.h"

/* Terms that are looked at at once: a candidate so far behind the others does
 * not count. A power of two. */
#define SITUATIONS_TERMS 64u

/* What became of a term's candidates. */
struct situations_term {
    uint64_t term;
    uint32_t campaigning; /* candidates that still are */
    uint32_t gave_up;     /* others; but not those that crashed */
    bool elected;
};

/* Why a server was told to campaign at once. */
enum situations_wish {
    SITUATIONS_NO_WISH,
    SITUATIONS_BY_ORDER,    /* a transfer */
    SITUATIONS_BY_PRIORITY, /* of the leader itself */
    SITUATIONS_BY_REMOVAL,  /* of a leader that is no voter any more */
};

/* What is remembered of a node's view. */
struct situations_view {
    enum sim_role role;
    struct sim_hard_state hard_state;
    uint64_t snapshot_index;
};

/* What a life left behind. */
struct situations_death {
    bool is_known; /* there was one */
    struct situations_view view;
    sim_tip tip;                /* in its memory */
    sim_tip durable;            /* on its disk right before the crash, */
    struct sim_hard_state disk; /* too */
};

struct situations_node {
    bool alive;
    uint64_t booted_us;
    struct situations_view view; /* as of the last call */
    sim_tip tip;
    sim_tip durable;
    struct sim_hard_state disk;
    bool rot_is_unseen; /* something durable has rotten; no start read it */

    struct sim_set votes;    /* that a candidate got in its term */
    uint64_t committed_term; /* as leader of it, it committed something */

    /* Its latest leadership began then, and the one before lasted so long: */
    uint64_t elected_us, led_from_us, led_until_us;
    uint64_t lacks_index; /* a commit index that it is far behind; 0: none */

    bool arriving; /* chunks of a snapshot, but not all: */
    struct sim_position arriving_place;
    uint32_t arriving_from;
    bool arrival_died; /* so it was in a crash, and none was whole since */
    bool installed;    /* a snapshot, and no entry since */

    uint64_t transfer_term;    /* as leader of it, it was ordered to hand over;
                                  0: or that is over */
    enum situations_wish told; /* to campaign at once, when it last was */
    uint64_t told_term;        /* the term of that campaign; 0: none */

    bool jumped; /* its clock, in this life, last at jumped_us */
    uint64_t jumped_us;

    uint32_t n_voters; /* of `members`, without old ones */
    struct sim_configuration members;
    struct situations_death death;
};

/* A node as another one, the first, deals with it. What is about leaders is of
 * the first's term `term`. */
struct situations_pair {
    uint64_t term;
    uint64_t sent;       /* the highest index that was sent to it */
    uint64_t match;      /* that it acknowledged */
    uint64_t acked_step; /* in which it did so last, with more under way */
    uint64_t refused_at; /* its last answer was a refusal from here on; 0:
                            it was none */
    bool installing;     /* a snapshot is on its way to it */
    bool cut;            /* a message from the first to it was lost so */
};

struct sim_situations {
    const struct sim_log_tree *tree;
    struct sim_memberships *memberships;
    uint32_t n;
    bool lease_reads;
    struct situations_node *nodes; /* by id; [SIM_NONE] is unused */
    struct situations_pair *pairs; /* see situations__pair() */
    struct situations_term terms[SITUATIONS_TERMS]; /* by term % that */
    uint64_t booted_us; /* the latest start of a life */
    uint32_t n_cuts;    /* pairs with `cut` */
    uint64_t step;
    uint64_t old_end;   /* the log's last index before `step`, of a leader to
                           which an acknowledgement came in it */
    uint64_t committed; /* the highest commit index so far */
    uint64_t counts[SIM_SITUATION_COUNT];
    struct sim_view_points points;
    uint32_t relations; /* See relations.h. */
};

static inline void situations__count(struct sim_situations *situations,
                                     enum sim_situation situation)
{
    situations->counts[situation]++;
}

/* How `id` deals with `to`, without a look at the term. */
static inline struct situations_pair *
situations__link(struct sim_situations *situations, uint32_t id, uint32_t to)
{
    return &situations
                ->pairs[(size_t)(id - 1) * situations->n + (size_t)(to - 1)];
}

/* How `id`, leader of `term`, deals with `to`. */
static inline struct situations_pair *
situations__pair(struct sim_situations *situations, uint32_t id, uint64_t term,
                 uint32_t to)
{
    struct situations_pair *pair = situations__link(situations, id, to);
    if (pair->term != term) {
        *pair = (struct situations_pair){.term = term, .cut = pair->cut};
    }
    return pair;
}

/* The node that stepped, still as before the step. */
static inline struct situations_node *
situations__node(const struct sim_situations *situations,
                 const struct sim_observation *seen)
{
    return &situations->nodes[seen->node];
}

/* Up to where its log is durable. */
static inline uint64_t
situations__durable_index(const struct sim_situations *situations,
                          const struct situations_node *node)
{
    return sim_log_tree_position(situations->tree, node->durable).index;
}

/* The step's write with a snapshot, else its first write, else NULL. */
const struct sim_write *situations__write(const struct sim_observation *seen);

/* The output that rejects the step's input, or NULL. Others reject reads that
 * were waiting. */
const struct sim_output *
situations__refusal(const struct sim_observation *seen);

/* The sender of the message. */
static inline uint32_t situations__from(const struct sim_observation *seen)
{
    return seen->input->message.from;
}

/* Whether the message is of the term that the node now has. */
static inline bool situations__hears(const struct sim_observation *seen)
{
    return seen->message->term == seen->after->hard_state.term;
}

/* Whether it has the role and the term that it had. */
static inline bool situations__goes_on(const struct sim_observation *seen)
{
    return seen->before->role == seen->after->role &&
           seen->before->hard_state.term == seen->after->hard_state.term;
}

/* Whether it led before the step and after it, in one term. */
static inline bool situations__leads_on(const struct sim_observation *seen)
{
    return seen->after->role == SIM_LEADER && situations__goes_on(seen);
}

/* --- what a step is about --------------------------------------------------
 */

/* Messages of the kind that the name says; both responses come to a leader that
 * leads on, in its term. */
void situations__append_request(struct sim_situations *situations,
                                const struct sim_observation *seen);
void situations__append_response(struct sim_situations *situations,
                                 const struct sim_observation *seen);
SIM_RARE void situations__install_request(struct sim_situations *situations,
                                          const struct sim_observation *seen);
SIM_RARE void situations__install_response(struct sim_situations *situations,
                                           const struct sim_observation *seen);
SIM_RARE void situations__vote_request(struct sim_situations *situations,
                                       const struct sim_observation *seen);
SIM_RARE void situations__vote_response(struct sim_situations *situations,
                                        const struct sim_observation *seen);

/* Entries or a part of a snapshot. */
void situations__relation(struct sim_situations *situations,
                          const struct sim_observation *seen);

/* A request for a vote or a pre-vote. */
SIM_RARE void situations__outsider_asks(struct sim_situations *situations,
                                        const struct sim_observation *seen);

/* A leader's message comes to one that was no follower. */
SIM_RARE void situations__heard_leader(struct sim_situations *situations,
                                       const struct sim_observation *seen);

/* The empty log is empty no more. */
SIM_RARE void situations__first_entries(struct sim_situations *situations,
                                        const struct sim_observation *seen);

/* The message may have met a crash or a cut on its way. */
void situations__mail(struct sim_situations *situations,
                      const struct sim_observation *seen);

/* Another role, or another term. */
SIM_RARE void situations__role(struct sim_situations *situations,
                               const struct sim_observation *seen);

/* A leader that leads on holds more committed. */
void situations__commits(struct sim_situations *situations,
                         const struct sim_observation *seen);

/* The members may be others. */
SIM_RARE void situations__members(struct sim_situations *situations,
                                  const struct sim_observation *seen);

/* Inputs: what clients and operators ask for, a life's first, and the failure
 * of a write. */
void situations__read(struct sim_situations *situations,
                      const struct sim_observation *seen);
void situations__proposal(struct sim_situations *situations,
                          const struct sim_observation *seen);
SIM_RARE void situations__transfer(struct sim_situations *situations,
                                   const struct sim_observation *seen);
SIM_RARE void situations__change(struct sim_situations *situations,
                                 const struct sim_observation *seen);
SIM_RARE void situations__restart(struct sim_situations *situations,
                                  const struct sim_observation *seen);
SIM_RARE void situations__write_failed(struct sim_situations *situations,
                                       const struct sim_observation *seen);

/* Outputs: of a write, also whether it truncates the log; of the others, all of
 * their kind. */
SIM_RARE void situations__truncated(struct sim_situations *situations,
                                    const struct sim_observation *seen,
                                    const struct sim_write *write);
void situations__written(struct sim_situations *situations,
                         const struct sim_observation *seen,
                         const struct sim_write *write);
void situations__rejected(struct sim_situations *situations,
                          const struct sim_observation *seen);
void situations__reads_answered(struct sim_situations *situations,
                                const struct sim_observation *seen);
void situations__applied(struct sim_situations *situations,
                         const struct sim_observation *seen);

/* --- of each other ---------------------------------------------------------
 */

/* A candidate of `term` is none any more. It gave up, unless it crashed. */
void situations__end_campaign(struct sim_situations *situations, uint64_t term,
                              bool crashed);

/* The node leads since this step. */
void situations__elected_members(struct sim_situations *situations,
                                 const struct sim_observation *seen,
                                 const struct sim_set *votes);
void situations__elected_by_wish(struct sim_situations *situations,
                                 const struct sim_observation *seen);

/* The leader's commit index rose in this step, and there are witnesses. */
SIM_RARE void
situations__committed_by_witness(struct sim_situations *situations,
                                 const struct sim_observation *seen);

/* --- besides ---------------------------------------------------------------
 */

/* What leaves. */
void situations__send_entries(struct sim_situations *situations, uint32_t id,
                              uint32_t to, const struct sim_message *message);
SIM_RARE void situations__send_timeout_now(struct sim_situations *situations,
                                           uint32_t id, uint32_t to);

/* A life begins; its record still tells the one before. */
void situations__reborn(struct sim_situations *situations, uint32_t id,
                        sim_tip durable, struct sim_hard_state hard_state,
                        const struct sim_view *view);

#endif
