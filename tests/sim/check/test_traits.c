/* The excuses of sim/node/traits.h. Each lets a harmless history pass that
 * fails without it, and the nearest real defect still fails with it. The two
 * excuses that concern progress need whole runs: see tests/commands/traits.t.
 */
#include <criterion/criterion.h>

#include "sim/node/program.h"
#include "sim/node/traits.h"
#include "tests/sim/check/checker_harness.h"

static const struct sim_program plain = {.storage = SIM_STORAGE_LENT};
static const struct sim_program storing = {.storage = SIM_STORAGE_SYNCED};
static const struct sim_program without_vote = {.storage = SIM_STORAGE_SYNCED,
                                                .hides_vote = true};
static const struct sim_program without_log = {.storage = SIM_STORAGE_SYNCED,
                                               .hides_log = true};

#define LATE SIM_ASSUMES_LATE_MESSAGES

/* Without this function, properties about messages are not evaluated. */
static void classify(const uint8_t *bytes, size_t size,
                     struct sim_message *message)
{
    (void)bytes;
    (void)size;
    *message = (struct sim_message){.kind = SIM_MESSAGE_OTHER};
}

/* Returns three nodes of a program, or of an adapter if that is NULL. */
static struct paper *start(const struct sim_program *program, uint32_t assumes)
{
    struct paper *c = paper_start(3);
    sim_checker_set_type(c->checker, &(struct sim_node_type){
                                         .size = sizeof(struct sim_node_type),
                                         .name = "paper",
                                         .shows = SIM_SHOWS_ALL,
                                         .assumes = assumes,
                                         .classify = classify,
                                         .program = program,
                                     });
    return c;
}

static void vote(struct paper *c, uint32_t id, uint64_t term,
                 uint32_t candidate)
{
    paper_vote(c, id, term, candidate);
    paper_store(c, id);
}

/* Elects node `id` with its own vote and that of `voter`. */
static struct paper *elect(struct paper *c, uint32_t id, uint64_t term,
                           uint32_t voter)
{
    vote(c, voter, term, id);
    paper_elect(c, id, term);
    return c;
}

Test(traits, a_table_of_an_earlier_release_has_no_program)
{
    struct sim_node_type type = {.size =
                                     offsetof(struct sim_node_type, program),
                                 .assumes = LATE,
                                 .program = &storing};
    cr_expect(sim_traits_of(&type).batches_events);
    cr_expect_not(sim_traits_of(&type).has_threads);
    cr_expect_not(sim_traits_of(&type).owns_storage);
}

/* --- batches_events ------------------------------------------------------- */

/* Node 3 votes for node 1 in term 1. Its grant to `to` leaves in term 2. */
static struct paper *grant_late(struct paper *c, uint32_t to)
{
    vote(c, 3, 1, 1);
    vote(c, 3, 2, 3);
    paper_grant(c, 3, to, 1);
    return c;
}

Test(traits, batches_events_excuses_a_late_grant)
{
    paper_finish(grant_late(start(NULL, LATE), 1), HOLDS);
    paper_finish(grant_late(start(NULL, 0), 1),
                 SIM_DURABLE_BEFORE_ACKNOWLEDGED);
}

Test(traits, batches_events_does_not_excuse_a_late_grant_to_another_node)
{
    paper_finish(grant_late(start(NULL, LATE), 2),
                 SIM_DURABLE_BEFORE_ACKNOWLEDGED);
}

/* --- has_threads ---------------------------------------------------------- */

/* Node 1 leads term 1. Node 2 has shown only that it is in `term`. */
static struct paper *lead_unseen(struct paper *c, uint64_t term)
{
    paper_follow(c, 2, term);
    paper_store(c, 2);
    paper_elect(c, 1, 1);
    return c;
}

Test(traits, has_threads_excuses_a_vote_within_one_step)
{
    paper_finish(lead_unseen(start(&plain, LATE), 2), HOLDS);
    paper_finish(lead_unseen(start(&plain, 0), 2), SIM_ELECTION_SAFETY);
    paper_finish(lead_unseen(start(NULL, LATE), 2), SIM_ELECTION_SAFETY);
}

Test(traits, has_threads_does_not_excuse_a_leader_without_votes)
{
    paper_finish(lead_unseen(start(&plain, LATE), 1), SIM_ELECTION_SAFETY);
}

/* --- answers_later -------------------------------------------------------- */

/* The leader accepts the command "a" at index 0, and logs `logged` later. */
static struct paper *log_later(struct paper *c, const char *logged)
{
    struct paper_server *s = &elect(c, 1, 1, 2)->servers[1];
    struct sim_input input = {.kind = SIM_INPUT_PROPOSAL};
    input.proposal.data = (const uint8_t *)"a";
    input.proposal.size = 1;
    struct sim_output output = {.kind = SIM_OUTPUT_ACCEPTED};
    output.accepted.position.term = 1;
    struct sim_outputs outputs = {&output, 1};
    sim_checker_step(c->checker, &(struct sim_observation){
                                     .node = 1,
                                     .input = &input,
                                     .outputs = &outputs,
                                     .kinds = sim_outputs_kinds(&outputs),
                                     .before = &s->view,
                                     .after = &s->view,
                                     .tip_before = s->tip,
                                     .tip_after = s->tip,
                                 });
    sim_tip before = s->tip;
    paper_set_log(c, 1, paper_extend(c, before, 1, logged));
    sim_checker_step(c->checker,
                     &(struct sim_observation){
                         .node = 1,
                         .input = &(struct sim_input){.kind = SIM_INPUT_TIMER},
                         .outputs = &(struct sim_outputs){NULL, 0},
                         .before = &s->view,
                         .after = &s->view,
                         .tip_before = before,
                         .tip_after = s->tip,
                     });
    return c;
}

Test(traits, answers_later_excuses_a_command_that_is_logged_later)
{
    paper_finish(log_later(start(&plain, 0), "a"), HOLDS);
    paper_finish(log_later(start(NULL, 0), "a"), SIM_EXACTLY_ONCE);
}

Test(traits, answers_later_does_not_excuse_another_command)
{
    paper_finish(log_later(start(&plain, 0), "b"), SIM_EXACTLY_ONCE);
}

/* --- owns_storage --------------------------------------------------------- */

/* Node 1 votes for itself, leads if it `wins`, and then votes for node 3. */
static struct paper *give_up(struct paper *c, bool wins)
{
    vote(c, 1, 1, 1);
    if (wins) {
        elect(c, 1, 1, 2);
    }
    vote(c, 1, 1, 3);
    return c;
}

Test(traits, owns_storage_excuses_a_candidate_that_gives_up)
{
    paper_finish(give_up(start(&storing, 0), false), HOLDS);
    paper_finish(give_up(start(&plain, 0), false), SIM_ONE_VOTE_PER_TERM);
}

Test(traits, owns_storage_does_not_excuse_a_leader_that_gives_up)
{
    paper_finish(give_up(start(&storing, 0), true), SIM_ONE_VOTE_PER_TERM);
}

/* All nodes have a committed entry, and node 3 then drops it. */
static struct paper *take_back(bool has_disk_failed, bool has_acknowledged)
{
    struct paper *c = elect(start(&storing, 0), 1, 1, 2);
    paper_append(c, 1, "a");
    paper_store(c, 1);
    paper_replicate(c, 1, 2);
    paper_replicate(c, 1, 3);
    paper_commit(c, 1, 1);
    if (has_acknowledged) {
        paper_acknowledge(c, 3, 1, 1, 1);
    }
    if (has_disk_failed) {
        sim_checker_disk_failed(c->checker, 3);
    }
    sim_checker_durable(c->checker, 3, SIM_ROOT, c->servers[3].disk);
    paper_hold(c, 3, SIM_ROOT);
    return c;
}

Test(traits, a_failed_write_excuses_only_entries_that_are_not_acknowledged)
{
    paper_finish(take_back(true, false), HOLDS);
    paper_finish(take_back(true, true), SIM_COMMITTED_ON_QUORUM);
    paper_finish(take_back(false, false), SIM_COMMITTED_ON_QUORUM);
}

/* --- carries_votes -------------------------------------------------------- */

/* Node 3 votes for node 1 in term 1, and shows `shown` in term 2. */
static struct paper *carry(struct paper *c, uint32_t shown)
{
    vote(c, 3, 1, 1);
    vote(c, 3, 2, shown);
    return c;
}

static struct paper *vote_again(struct paper *c, uint32_t candidate)
{
    vote(c, 3, 2, candidate);
    return c;
}

Test(traits, carries_votes_excuses_a_vote_that_is_left_over)
{
    paper_finish(vote_again(carry(start(&plain, 0), 1), 2), HOLDS);
    paper_finish(vote_again(carry(start(NULL, 0), 1), 2),
                 SIM_ONE_VOTE_PER_TERM);
}

Test(traits, carries_votes_does_not_excuse_a_vote_that_was_given)
{
    struct paper *granted = carry(start(&plain, 0), 1);
    paper_grant(granted, 3, 1, 2);
    paper_finish(vote_again(granted, 2), SIM_ONE_VOTE_PER_TERM);

    struct paper *needed = carry(start(&plain, 0), 1);
    paper_elect(needed, 1, 2);
    paper_finish(vote_again(needed, 2), SIM_ONE_VOTE_PER_TERM);

    struct paper *changed = carry(start(&plain, 0), 2);
    paper_finish(vote_again(changed, 1), SIM_ONE_VOTE_PER_TERM);
}

/* Node 3 is in term 1, and may have voted for node 1 without showing it. */
static struct paper *vote_unshown(struct paper *c)
{
    paper_follow(c, 3, 1);
    paper_store(c, 3);
    sim_checker_unshown_vote(c->checker, 3, (struct sim_hard_state){1, 1});
    return c;
}

Test(traits, an_unshown_vote_counts_against_its_node_only_if_it_was_needed)
{
    struct paper *unused = vote_unshown(start(&storing, LATE));
    vote(unused, 3, 1, 2);
    paper_finish(unused, HOLDS);

    struct paper *won = vote_unshown(start(&storing, LATE));
    paper_elect(won, 1, 1);
    paper_finish(won, HOLDS);

    struct paper *needed = vote_unshown(start(&storing, LATE));
    paper_elect(needed, 1, 1);
    vote(needed, 3, 1, 2);
    paper_finish(needed, SIM_ONE_VOTE_PER_TERM);

    struct paper *shown = vote_unshown(start(&storing, LATE));
    vote(shown, 3, 1, 1);
    vote(shown, 3, 1, 2);
    paper_finish(shown, SIM_ONE_VOTE_PER_TERM);
}

/* --- hides_vote ----------------------------------------------------------- */

static struct paper *lead_alone(struct paper *c, uint32_t id)
{
    paper_elect(c, id, 1);
    return c;
}

Test(traits, hides_vote_excuses_a_leader_whose_votes_were_not_seen)
{
    paper_finish(lead_alone(start(&without_vote, 0), 1), HOLDS);
    paper_finish(lead_alone(start(&storing, 0), 1), SIM_ELECTION_SAFETY);
}

Test(traits, hides_vote_does_not_excuse_a_second_leader)
{
    paper_finish(lead_alone(lead_alone(start(&without_vote, 0), 1), 2),
                 SIM_ELECTION_SAFETY);
}

/* --- hides_log ------------------------------------------------------------ */

/* Node `id` applies an entry that no other node is seen to have. */
static struct paper *apply_alone(struct paper *c, uint32_t id, uint64_t term)
{
    struct sim_entry entry = {.term = term, .kind = SIM_ENTRY_INTERNAL};
    paper_hold(c, id, sim_log_tree_append(c->tree, SIM_ROOT, &entry, NULL));
    paper_store(c, id);
    paper_commit(c, id, 1);
    paper_apply_own(c, id, 1);
    return c;
}

Test(traits, hides_log_excuses_a_commit_whose_copies_were_not_seen)
{
    paper_finish(apply_alone(elect(start(&without_log, 0), 1, 1, 2), 1, 1),
                 HOLDS);
    paper_finish(apply_alone(elect(start(&storing, 0), 1, 1, 2), 1, 1),
                 SIM_COMMITTED_ON_QUORUM);
}

Test(traits, hides_log_does_not_excuse_different_entries_at_an_index)
{
    struct paper *c = apply_alone(elect(start(&without_log, 0), 1, 1, 2), 1, 1);
    paper_finish(apply_alone(elect(c, 2, 2, 3), 2, 2),
                 SIM_STATE_MACHINE_SAFETY);
}
