/* Tests the checks that compare logs with the requests of clients, and leaders
 * with their votes. A `struct paper` is a hand-written history of a cluster,
 * which paper_finish() expects to violate a property, or none (HOLDS). */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/checks/model/log_tree.h"
#include "sim/configuration.h"
#include "tests/sim/checks/safety/checker_harness.h"

static const struct sim_node_type type = {
    .name = "paper",
    .features = SIM_FEATURES_ALL,
    .shows = SIM_SHOWS_ALL,
};

/* Declares to the checker that nodes expose their whole state, so that it
 * assumes no hidden events. */
static void set_type(struct paper *c)
{
    sim_checker_set_type(c->checker, &type);
}

/* Takes a step of node 1 to the log `tip`, in which it is given `input` and
 * accepts that as the entry at `accepted`, or, if that is 0, rejects it for
 * now. */
static void step_with_input(struct paper *c, struct sim_input input,
                            uint64_t accepted, sim_tip tip)
{
    struct paper_server *s = &c->servers[1];
    struct sim_output output = {.kind = accepted > 0 ? SIM_OUTPUT_ACCEPTED
                                                     : SIM_OUTPUT_REJECTED};
    if (accepted > 0) {
        output.accepted.position =
            (struct sim_position){s->view.hard_state.term, accepted};
    } else {
        output.rejected.reason = SIM_LATER;
    }
    struct sim_outputs outputs = {&output, 1};
    struct sim_observation seen = {
        .step = ++c->step,
        .time_us = c->step * 1000,
        .node = 1,
        .input = &input,
        .outputs = &outputs,
        .kinds = sim_outputs_kinds(&outputs),
        .after = &s->view,
        .tip_before = s->tip,
        .tip_after = tip,
    };
    paper_set_log(c, 1, tip);
    bool has_changed = sim_log_tree_configuration(c->tree, tip) !=
                       sim_log_tree_configuration(c->tree, seen.tip_before);
    seen.members = has_changed ? &s->members : NULL;
    sim_checker_step(c->checker, &seen);
}

static struct sim_input propose(const char *command, uint64_t session)
{
    struct sim_input input = {.kind = SIM_INPUT_PROPOSAL};
    input.proposal.data = (const uint8_t *)command;
    input.proposal.size = (uint32_t)strlen(command);
    input.proposal.session = session;
    input.proposal.sequence = session;
    return input;
}

static struct sim_input timer(void)
{
    return (struct sim_input){.kind = SIM_INPUT_TIMER};
}

/* Returns a history whose leader has the entries a, b and c. */
static struct paper *start(void)
{
    struct paper *c = paper_start_with_leader(1);
    set_type(c);
    return c;
}

/* --- Exactly Once --------------------------------------------------------- */

Test(checker_requests, a_command_is_logged_as_it_was_sent)
{
    static const struct {
        const char *sent, *logged;
        uint64_t session, accepted;
        bool broken;
    } cases[] = {
        {"d", "d", 0, 4, false}, {"d", "e", 0, 4, true},
        {"d", "d", 7, 4, true}, /* logged without its session */
        {"d", "d", 0, 3, true}, /* where another one is */
        {"d", "d", 0, 0, true}, /* rejected */
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct paper *c = start();
        step_with_input(c, propose(cases[i].sent, cases[i].session),
                        cases[i].accepted,
                        paper_extend(c, c->servers[1].tip, 1, cases[i].logged));
        paper_finish(c, cases[i].broken ? SIM_EXACTLY_ONCE : HOLDS);
    }
}

/* A client that was rejected asks again. Each acceptance is one entry. */
Test(checker_requests, a_command_is_logged_once_for_each_acceptance)
{
    for (int twice = 0; twice <= 1; twice++) {
        struct paper *c = start();
        step_with_input(c, propose("d", 0), 0, c->servers[1].tip);
        step_with_input(c, propose("d", 0), 4,
                        paper_extend(c, c->servers[1].tip, 1, "d"));
        step_with_input(c, propose("d", 0), 5,
                        paper_extend(c, c->servers[1].tip, 1, "d"));
        if (twice) {
            step_with_input(c, timer(), 0,
                            paper_extend(c, c->servers[1].tip, 1, "d"));
        }
        paper_finish(c, twice ? SIM_EXACTLY_ONCE : HOLDS);
    }
}

/* Batches: accepted now, written later, by a follower first or never. */
Test(checker_requests, a_command_may_be_written_later)
{
    enum { AS_SENT, BY_A_FOLLOWER, IN_ANOTHER_ORDER, NEVER, CASES };
    for (int i = 0; i < CASES; i++) {
        struct paper *c = start();
        sim_tip tip = c->servers[1].tip;
        step_with_input(c, propose("d", 0), 4, tip);
        step_with_input(c, propose("e", 0), 5, tip);
        if (i == IN_ANOTHER_ORDER) {
            tip = paper_extend(c, paper_extend(c, tip, 1, "e"), 1, "d");
        } else {
            tip = paper_extend(c, paper_extend(c, tip, 1, "d"), 1, "e");
        }
        if (i == BY_A_FOLLOWER) {
            struct sim_input input = timer();
            struct sim_outputs none = {NULL, 0};
            struct paper_server *s = &c->servers[2];
            sim_tip before = s->tip;
            paper_set_log(c, 2, tip);
            sim_checker_step(c->checker,
                             &(struct sim_observation){.step = ++c->step,
                                                       .node = 2,
                                                       .input = &input,
                                                       .outputs = &none,
                                                       .after = &s->view,
                                                       .tip_before = before,
                                                       .tip_after = tip});
        }
        if (i != NEVER) {
            step_with_input(c, timer(), 0, tip);
        }
        paper_finish(c, i == IN_ANOTHER_ORDER ? SIM_EXACTLY_ONCE : HOLDS);
    }
}

/* --- One Change at a Time ------------------------------------------------- */

static struct sim_input change(const struct sim_configuration *members)
{
    struct sim_input input = {.kind = SIM_INPUT_CHANGE};
    input.change.members = members;
    return input;
}

Test(checker_requests, members_change_as_was_asked)
{
    /* Voters 1 to 3 are there; asked for are 1 to `asked`, or nothing. */
    static const struct {
        uint32_t asked, voters, learner;
        bool broken;
    } cases[] = {
        {4, 4, 0, false}, {4, 3, 4, false}, /* on its way */
        {3, 4, 0, true},  {4, 2, 0, true},  {4, 3, 5, true},
        {0, 4, 0, true},  {0, 3, 0, false}, /* nothing changes */
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct sim_configuration first = sim_configuration_of(3);
        struct sim_configuration asked = sim_configuration_of(cases[i].asked);
        struct sim_configuration next = sim_configuration_of(cases[i].voters);
        if (cases[i].learner > 0) {
            sim_set_add(&next.learners, cases[i].learner);
        }
        struct paper *c = paper_start_of(5, &first);
        paper_elect(c, 1, 1);
        paper_append(c, 1, "a");
        paper_store(c, 1);
        paper_replicate(c, 1, 2);
        paper_commit(c, 1, 1);
        set_type(c);
        sim_tip tip = paper_configure(c, c->servers[1].tip, 1, &next);
        if (cases[i].asked > 0) {
            step_with_input(c, change(&asked), 2, tip);
        } else {
            step_with_input(c, timer(), 0, tip);
        }
        paper_finish(c, cases[i].broken ? SIM_ONE_CHANGE_AT_A_TIME : HOLDS);
    }
}

/* Some leaders say "later" to a promotion, and make it when the learner has
 * caught up. Meanwhile they say "later" to other changes too. */
Test(checker_requests, members_change_when_a_leader_is_ready)
{
    for (uint32_t voters = 4; voters <= 5; voters++) {
        struct sim_configuration first = sim_configuration_of(3);
        struct sim_configuration asked = sim_configuration_of(4);
        struct sim_configuration other = sim_configuration_of(2);
        struct sim_configuration next = sim_configuration_of(voters);
        struct paper *c = paper_start_of(5, &first);
        paper_elect(c, 1, 1);
        paper_append(c, 1, "a");
        paper_store(c, 1);
        paper_replicate(c, 1, 2);
        paper_commit(c, 1, 1);
        set_type(c);
        step_with_input(c, change(&asked), 0, c->servers[1].tip);
        step_with_input(c, change(&other), 0, c->servers[1].tip);
        step_with_input(c, timer(), 0,
                        paper_configure(c, c->servers[1].tip, 1, &next));
        paper_finish(c, voters == 4 ? HOLDS : SIM_ONE_CHANGE_AT_A_TIME);
    }
}

/* A leader that does not show its commit index may know that the change before
 * is committed once a majority has it on disk, and not earlier. */
Test(checker_requests, a_commit_that_is_not_shown_may_be_known)
{
    for (uint32_t stored = 1; stored <= 3; stored++) {
        struct sim_configuration first = sim_configuration_of(3);
        struct sim_configuration four = sim_configuration_of(4);
        struct sim_configuration five = sim_configuration_of(5);
        struct sim_node_type hiding_type = type;
        hiding_type.shows &= ~(uint32_t)SIM_SHOWS_COMMIT_INDEX;
        struct paper *c = paper_start_of(5, &first);
        sim_checker_set_type(c->checker, &hiding_type);
        for (uint32_t id = 1; id <= 2; id++) {
            paper_vote(c, id, 1, 1);
            paper_store(c, id);
        }
        paper_become(c, 1, SIM_LEADER, 1, 1);
        paper_append(c, 1, "a");
        paper_store(c, 1);
        paper_replicate(c, 1, 2);
        paper_change(c, 1, &four);
        for (uint32_t id = 1; id <= stored; id++) {
            paper_replicate(c, 1, id);
        }
        paper_change(c, 1, &five);
        paper_finish(c, stored < 3 ? SIM_ONE_CHANGE_AT_A_TIME : HOLDS);
    }
}

/* --- Committed on a Quorum ------------------------------------------------ */

/* A majority keeps it. But a server that has it, and is in the term in which it
 * was committed, is never asked to drop it; one in an older term may be. */
Test(checker_requests, a_committed_entry_stays_where_it_is)
{
    for (uint64_t term = 1; term <= 2; term++) {
        struct paper *c = paper_start(3);
        paper_elect(c, 1, 1);
        paper_append(c, 1, "a");
        paper_store(c, 1);
        paper_replicate(c, 1, 2);
        paper_replicate(c, 1, 3);
        paper_elect(c, 1, 2);
        paper_follow(c, 3, term);
        paper_append(c, 1, "b");
        paper_store(c, 1);
        paper_replicate(c, 1, 2);
        paper_commit(c, 1, 2);
        set_type(c);
        paper_hold(c, 3, SIM_ROOT);
        paper_finish(c, term == 2 ? SIM_COMMITTED_ON_QUORUM : HOLDS);
    }
}

/* --- Election Safety ------------------------------------------------------ */

Test(checker_requests, a_leader_has_the_votes_of_a_majority)
{
    for (uint32_t votes = 1; votes <= 3; votes++) {
        struct paper *c = paper_start(5);
        set_type(c);
        for (uint32_t id = 1; id <= votes; id++) {
            paper_vote(c, id, 2, 1);
            paper_store(c, id);
        }
        paper_become(c, 1, SIM_LEADER, 2, 1);
        paper_finish(c, votes < 3 ? SIM_ELECTION_SAFETY : HOLDS);
    }
}

/* A learner that is elected, and a voter that does not know yet whether it was
 * removed (dissertation, 4.2.2): a majority's votes make either the only
 * leader. */
Test(checker_requests, a_leader_need_not_be_a_voter)
{
    for (int removed = 0; removed <= 1; removed++) {
        struct sim_configuration first = sim_configuration_of(3);
        struct sim_configuration two = sim_configuration_of(2);
        uint32_t id = removed ? 3 : 4;
        sim_set_add(&first.learners, 4);
        struct paper *c = paper_start_of(4, &first);
        if (removed) {
            paper_elect(c, 1, 1);
            paper_append(c, 1, "a");
            paper_store(c, 1);
            paper_replicate(c, 1, 2);
            paper_commit(c, 1, 1);
            paper_change(c, 1, &two);
            paper_replicate(c, 1, 3);
        }
        set_type(c);
        for (uint32_t voter = 1; voter <= 4; voter++) {
            paper_vote(c, voter, 2, id);
            paper_store(c, voter);
        }
        paper_become(c, id, SIM_LEADER, 2, id);
        paper_finish(c, HOLDS);
    }
}
