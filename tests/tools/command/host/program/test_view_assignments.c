/* A correct Raft may assign its variables in any order, and a step may end
 * after each assignment, while other threads send what they have prepared. This
 * test draws such orders. The state that raftsim accepts from them must never
 * look like a violation, and must include each vote and entry that the node has
 * sent. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <string.h>

#include "sim/engine/random/prng.h"
#include "tests/support/effort.h"
#include "tests/tools/command/host/program/view_harness.h"

#define CHANGES_PER_SEED 10u
#define MAX_TERMS 26u

enum variable {
    ROLE,
    TERM,
    VOTE,
    COMMIT,
    SNAPSHOT_INDEX,
    SNAPSHOT_TERM,
    LIST,
    VARIABLES
};

struct raft {
    struct view_harness view;
    struct sim_prng prng;
    uint64_t seed;
    struct variables now;
    /* This is what the Raft has really done in each term. */
    uint32_t votes[MAX_TERMS];
    bool has_won[MAX_TERMS];
    /* This is what raftsim has accepted so far. */
    uint32_t shown_votes[MAX_TERMS];
    uint64_t shown_commit;
    char shown_log[VIEW_LOG_SIZE];
};

static uint64_t random_below(struct raft *raft, uint64_t end)
{
    return sim_prng_below(&raft->prng, end);
}

static bool begins_with(const char *log, const char *start, size_t size)
{
    return strncmp(log, start, size) == 0;
}

#define REQUIRE(raft, condition)                                               \
    do {                                                                       \
        if (!(condition)) {                                                    \
            cr_assert_fail("seed %" PRIu64 ": %s", (raft)->seed, #condition);  \
        }                                                                      \
    } while (0)

/* --- the accepted state --------------------------------------------------- */

static void check_vote_and_role(struct raft *raft)
{
    const struct program_node *node = &raft->view.node;
    const uint64_t term = node->hard_state.term;
    const uint32_t vote = node->hard_state.vote;
    REQUIRE(raft, raft->shown_votes[term] == SIM_NONE ||
                      raft->shown_votes[term] == vote);
    REQUIRE(raft, vote == SIM_NONE || raft->votes[term] == SIM_NONE ||
                      raft->votes[term] == vote);
    REQUIRE(raft, node->role != SIM_LEADER ||
                      (raft->has_won[term] && vote == VIEW_SELF));
    raft->shown_votes[term] = vote;
}

static void check_log(struct raft *raft)
{
    const struct program_node *node = &raft->view.node;
    char log[VIEW_LOG_SIZE];
    view_log(&raft->view, log);
    const size_t size = strlen(log);
    bool is_known = size == 0;
    for (size_t i = 0; i < raft->view.n_logs; i++) {
        is_known = is_known || begins_with(raft->view.logs[i], log, size);
    }
    REQUIRE(raft, is_known);
    REQUIRE(raft, size == 0 ||
                      (uint64_t)(log[size - 1] - 'a') < node->hard_state.term);
    REQUIRE(raft, node->commit >= raft->shown_commit);
    REQUIRE(raft, begins_with(raft->view.committed, log, node->commit));
    REQUIRE(raft,
            node->role != SIM_LEADER ||
                begins_with(log, raft->shown_log, strlen(raft->shown_log)));
    raft->shown_commit = node->commit;
    memcpy(raft->shown_log, log, sizeof log);
}

static void report_and_check(struct raft *raft, bool is_unfinished,
                             uint32_t sent_to)
{
    view_look(&raft->view, &raft->now, is_unfinished, sent_to);
    check_vote_and_role(raft);
    check_log(raft);
}

/* --- changes -------------------------------------------------------------- */

/* Ends steps in the middle of a change. A vote that is ahead of its term lasts
 * for more than one only while the thread waits for the disk under its lock,
 * because other threads must not act on it. */
static void end_steps_midway(struct raft *raft)
{
    struct program_node *node = &raft->view.node;
    uint32_t given = raft->votes[raft->now.term];
    for (uint64_t n = random_below(raft, 3); n > 0; n--) {
        const uint32_t peers[] = {SIM_NONE, 1, 3};
        bool was_ahead = given != SIM_NONE && raft->now.vote != given &&
                         raft->view.reported.vote == raft->now.vote;
        node->n_tickets += was_ahead || random_below(raft, 2) == 0;
        report_and_check(raft, true, peers[random_below(raft, 3)]);
        node->n_tickets_done = node->n_tickets;
    }
}

static void assign(struct raft *raft, enum variable variable,
                   const struct variables *to)
{
    struct variables *now = &raft->now;
    now->role = variable == ROLE ? to->role : now->role;
    now->term = variable == TERM ? to->term : now->term;
    now->vote = variable == VOTE ? to->vote : now->vote;
    now->commit = variable == COMMIT ? to->commit : now->commit;
    if (variable == SNAPSHOT_INDEX) {
        now->snapshot.index = to->snapshot.index;
    } else if (variable == SNAPSHOT_TERM) {
        now->snapshot.term = to->snapshot.term;
    }
    if (variable != LIST ||
        (now->n_dropped == to->n_dropped && strcmp(now->log, to->log) == 0)) {
        return;
    }
    /* The list may be cut anywhere. Once the snapshot says where it begins, it
     * may be filled entry by entry. */
    size_t size = to->n_dropped;
    while (now->n_dropped == to->n_dropped && now->log[size] != '\0' &&
           now->log[size] == to->log[size] && random_below(raft, 8) > 0) {
        size++;
    }
    now->n_dropped = to->n_dropped;
    for (; now->snapshot.index == to->n_dropped && size < strlen(to->log) &&
           random_below(raft, 2) == 0;
         size++) {
        memset(now->log, 0, sizeof now->log);
        memcpy(now->log, to->log, size);
        end_steps_midway(raft);
    }
    memcpy(now->log, to->log, sizeof now->log);
}

/* Assigns all variables in a random order, and ends steps in between. The
 * commit index never changes before the term. */
static void assign_in_random_order(struct raft *raft,
                                   const struct variables *to)
{
    enum variable order[VARIABLES];
    for (size_t i = 0; i < VARIABLES; i++) {
        size_t other = random_below(raft, i + 1);
        order[i] = other < i ? order[other] : (enum variable)i;
        order[other] = (enum variable)i;
    }
    bool has_unshown_commit = false;
    for (size_t i = 0; i < VARIABLES; i++) {
        if (order[i] == COMMIT && raft->now.term != to->term) {
            has_unshown_commit = true;
        } else {
            assign(raft, order[i], to);
            end_steps_midway(raft);
        }
    }
    assign(raft, has_unshown_commit ? COMMIT : ROLE, to);
}

static void add_entries(struct raft *raft, char *log, uint64_t term)
{
    size_t size = strlen(log);
    size_t count = 1 + random_below(raft, 3);
    memset(log + size, (int)('a' + term - 1), count);
    log[size + count] = '\0';
    view_add_log(&raft->view, log);
}

static void commit_some(struct raft *raft, struct variables *to)
{
    size_t known = strlen(raft->view.committed);
    size_t index = known + random_below(raft, strlen(to->log) - known + 1);
    memcpy(raft->view.committed, to->log, index);
    to->commit = index;
}

static void compact(struct variables *to, uint64_t index)
{
    if (index > to->n_dropped) {
        to->n_dropped = index;
        to->snapshot = (struct sim_position){
            (uint64_t)(to->log[index - 1] - 'a') + 1, index};
    }
}

static void give_vote(struct raft *raft, struct variables to)
{
    to.role = random_below(raft, 2) == 0 ? SIM_CANDIDATE : SIM_FOLLOWER;
    to.vote = to.role == SIM_CANDIDATE
                  ? VIEW_SELF
                  : 1 + 2 * (uint32_t)random_below(raft, 2);
    if (to.role == SIM_CANDIDATE || raft->votes[to.term] != SIM_NONE ||
        to.term == 0) {
        to.term += to.role == SIM_CANDIDATE ? 1 : 1 + random_below(raft, 2);
    }
    raft->votes[to.term] = to.vote;
    assign_in_random_order(raft, &to);
    /* The step ends while the vote is saved. The thread that sends it may be so
     * late that the next change comes first. */
    report_and_check(raft, true, SIM_NONE);
    if (to.role == SIM_CANDIDATE) {
        report_and_check(raft, true, 1);
    } else if (random_below(raft, 3) > 0) {
        report_and_check(raft, true, to.vote);
        REQUIRE(raft, view_has_vote(&raft->view, to.term, to.vote));
    }
}

/* Takes entries or a snapshot from the leader of a later term. */
static void follow(struct raft *raft, struct variables to)
{
    to.role = SIM_FOLLOWER;
    to.term++;
    to.vote = SIM_NONE;
    size_t least = strlen(raft->view.committed);
    to.log[least + random_below(raft, strlen(to.log) - least + 1)] = '\0';
    add_entries(raft, to.log, to.term);
    commit_some(raft, &to);
    if (random_below(raft, 3) == 0) {
        compact(&to, to.commit);
    }
    assign_in_random_order(raft, &to);
    report_and_check(raft, true, 1);
    REQUIRE(raft, strcmp(raft->shown_log, to.log) == 0);
}

static void lead(struct raft *raft, struct variables to)
{
    to.role = SIM_LEADER;
    raft->has_won[to.term] = true;
    assign_in_random_order(raft, &to);
    add_entries(raft, to.log, to.term);
    assign_in_random_order(raft, &to);
    commit_some(raft, &to);
    assign_in_random_order(raft, &to);
    report_and_check(raft, true, 1);
    REQUIRE(raft, raft->view.node.role == SIM_LEADER);
    REQUIRE(raft, strcmp(raft->shown_log, to.log) == 0);
}

static void make_change(struct raft *raft)
{
    struct variables to = raft->now;
    uint64_t kind = random_below(raft, 5);
    if (kind < 2 && to.role != SIM_FOLLOWER) {
        lead(raft, to);
    } else if (kind == 2) {
        compact(&to, random_below(raft, to.commit + 1));
        assign_in_random_order(raft, &to);
        report_and_check(raft, true, SIM_NONE); /* the snapshot is saved */
    } else if (kind == 3) {
        follow(raft, to);
    } else {
        give_vote(raft, to);
    }
}

Test(program_view_assignments, no_order_of_a_correct_raft_is_held_against_it)
{
    static struct raft raft;
    for (uint64_t seed = 1; seed <= effort(4000); seed++) {
        raft = (struct raft){
            .seed = seed, .prng = sim_prng_stream(seed, SIM_STREAM_NODE, 1, 1)};
        view_begin(&raft.view);
        raft.view.n_commands = seed % 2 == 0 ? 0 : 1 + random_below(&raft, 3);
        for (uint32_t i = 0; i < CHANGES_PER_SEED; i++) {
            make_change(&raft);
            if (random_below(&raft, 2) == 0) {
                const struct program_node *node = &raft.view.node;
                report_and_check(&raft, false, SIM_NONE);
                REQUIRE(&raft, node->role == raft.now.role);
                REQUIRE(&raft, node->commit == raft.now.commit);
                REQUIRE(&raft, strcmp(raft.shown_log, raft.now.log) == 0);
                REQUIRE(&raft, raft.now.vote == SIM_NONE ||
                                   node->hard_state.vote == raft.now.vote);
            }
        }
        view_end(&raft.view);
    }
}
