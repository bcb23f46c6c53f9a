/* What a majority decides, from raft/quorum.c, held to counting the slow way:
 * each value is tried, and all members are asked for it. How many have reached
 * one is counted along by a leader; it must be what the members say, whatever
 * happened to them since. */
#include "raft/internal.h"
#include "tests/raft/crowd.h"

#include <criterion/criterion.h>

/* xorshift64*: any small generator will do. */
static uint64_t draw(uint64_t *random, uint64_t below)
{
    *random ^= *random >> 12;
    *random ^= *random << 25;
    *random ^= *random >> 27;
    return (*random * UINT64_C(2685821657736338717) >> 11) % below;
}

static uint64_t value_of(const struct raft *raft, uint32_t i,
                         enum raft__measure measure)
{
    bool self = raft->peers[i].id == raft->config.id;
    if (measure == RAFT__MATCH)
        return self ? raft->durable_index : raft->peers[i].match_index;
    return self ? raft->sequence : raft->peers[i].acked_sequence;
}

/* How many of those with this flag are missing until more than half of them
 * have reached `least`. */
static int32_t missing(const struct raft *raft, uint8_t flag,
                       enum raft__measure measure, uint64_t least)
{
    int32_t n = 0, there = 0;
    for (uint32_t i = 0; i < raft->n_peers; i++) {
        if ((raft->peers[i].flags & flag) != 0) {
            n++;
            there += value_of(raft, i, measure) >= least;
        }
    }
    return n / 2 + 1 - there;
}

static bool is_reached(const struct raft *raft, enum raft__measure measure,
                       uint64_t least)
{
    return missing(raft, RAFT_MEMBER_VOTER, measure, least) <= 0 &&
           (!raft__is_joint(raft) ||
            missing(raft, RAFT_MEMBER_OLD_VOTER, measure, least) <= 0);
}

/* The greatest value of a member that is reached. */
static uint64_t quorum(const struct raft *raft, enum raft__measure measure)
{
    uint64_t greatest = 0;
    for (uint32_t i = 0; i < raft->n_peers; i++) {
        uint64_t value = value_of(raft, i, measure);
        if (value > greatest && is_reached(raft, measure, value))
            greatest = value;
    }
    return greatest;
}

/* --- any members ---------------------------------------------------------- */

/* Those of one server, as far as majorities look at it. */
struct room {
    struct raft raft;
    struct raft__peer peers[RAFT_MAX_MEMBERS];
    uint64_t values[RAFT_MAX_MEMBERS];
};

/* Up to `most` members, whose match indexes are below `below`. */
static void draw_members(struct room *room, uint64_t *random, uint64_t most,
                         uint64_t below)
{
    static const uint8_t flags[] = {
        RAFT_MEMBER_VOTER,
        RAFT_MEMBER_VOTER | RAFT_MEMBER_WITNESS,
        RAFT_MEMBER_LEARNER,
        RAFT_MEMBER_OLD_VOTER,
        RAFT_MEMBER_VOTER | RAFT_MEMBER_OLD_VOTER,
    };
    uint64_t n_kinds = draw(random, 2) == 0 ? 3 : 5;
    *room = (struct room){.raft = {.n_peers = 1 + (uint32_t)draw(random, most),
                                   .durable_index = draw(random, below)}};
    room->raft.peers = room->peers;
    room->raft.values = room->values;
    room->raft.config.id = 1 + draw(random, most);
    for (uint32_t i = 0; i < room->raft.n_peers; i++) {
        struct raft__peer *peer = &room->peers[i];
        peer->id = i + 1;
        peer->flags = i == 0 ? RAFT_MEMBER_VOTER : flags[draw(random, n_kinds)];
        peer->match_index = draw(random, below);
        room->raft.all_flags |= peer->flags;
    }
}

Test(raft_quorum, is_the_greatest_value_that_majorities_have_reached)
{
    static struct room room;
    uint64_t random = 1;
    for (int i = 0; i < 20000; i++) {
        uint64_t most = i % 50 == 0 ? RAFT_MAX_MEMBERS : 9;
        draw_members(&room, &random, most, i % 2 == 0 ? 4 : 1000);
        cr_assert_eq(raft__quorum(&room.raft, RAFT__MATCH),
                     quorum(&room.raft, RAFT__MATCH), "round %d", i);
    }
}

/* --- a leader's tallies --------------------------------------------------- */

struct seen {
    uint64_t reached, not_reached, joint;
};

static void look_at_tally(const struct raft *raft, enum raft__measure measure,
                          uint64_t seed, struct seen *seen)
{
    const struct raft__tally *tally = &raft->tallies[measure];
    bool joint = raft__is_joint(raft);
    int32_t new_missing = 0, old_missing = 0;
    if (tally->least > 0) /* else nothing was asked since all was forgotten */
        new_missing = missing(raft, RAFT_MEMBER_VOTER, measure, tally->least);
    if (tally->least > 0 && joint)
        old_missing =
            missing(raft, RAFT_MEMBER_OLD_VOTER, measure, tally->least);
    cr_assert_eq(tally->missing, new_missing, "seed %u", (unsigned)seed);
    cr_assert_eq(tally->old_missing, old_missing, "seed %u", (unsigned)seed);
    bool reached = new_missing <= 0 && old_missing <= 0;
    seen->reached += reached;
    seen->not_reached += !reached;
    seen->joint += joint;
}

/* Elections, changes of all kinds, crashes, snapshots, reads; looked at after
 * whatever happens to a leader. */
Test(raft_quorum, what_is_counted_along_is_what_the_members_say)
{
    struct seen match = {0}, acked = {0};
    for (uint64_t seed = 0; seed < 64; seed++) {
        struct crowd *c = crowd_new(seed, true);
        uint64_t random = seed + 1;
        for (uint64_t moves = 0; moves < 10000; moves++) {
            crowd_move(c);
            for (uint32_t i = 0; i < CROWD_SIZE; i++) {
                struct harness *h = &c->nodes[i];
                if (h->raft == NULL || harness_view(h).role != RAFT_LEADER)
                    continue;
                if (draw(&random, 20) == 0)
                    harness_read(h, moves, false);
                look_at_tally(h->raft, RAFT__MATCH, seed, &match);
                look_at_tally(h->raft, RAFT__ACKED, seed, &acked);
            }
        }
        crowd_free(c);
    }
    cr_assert_geq(match.reached, 50000); /* they were worth looking at */
    cr_assert_geq(match.not_reached, 50000);
    cr_assert_geq(match.joint, 10000);
    cr_assert_geq(acked.reached, 50000);
    cr_assert_geq(acked.not_reached, 50000);
    cr_assert_geq(acked.joint, 10000);
}
