/* Tests the rules on a multi-threaded node. Its steps do not show which message
 * they react to. Each test writes down a history that breaks a rule, and the
 * nearest correct history. */
#include <criterion/criterion.h>

#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/memberships.h"
#include "sim/checks/rules/rules.h"
#include "sim/configuration.h"
#include "sim/explain/record/queries.h"
#include "sim/explain/record/recorder.h"

#define NODES 3u
#define NO_VIOLATION "none"

static const struct sim_node_type threaded = {
    .size = sizeof threaded,
    .name = "paper",
    .shows = SIM_SHOWS_ROLE | SIM_SHOWS_COMMIT_INDEX,
    .assumes = SIM_ASSUMES_LATE_MESSAGES};

static struct sim_log_tree *tree;
static struct sim_memberships *memberships;
static struct sim_recorder *rec;
static struct sim_view views[NODES + 1];
static sim_tip tips[NODES + 1];
static uint64_t now_us;

static void begin(void)
{
    struct sim_configuration members = {.voters = {{0}}};
    for (uint32_t node = 1; node <= NODES; node++) {
        sim_set_add(&members.voters, node);
    }
    tree = sim_log_tree_new();
    memberships = sim_memberships_new(tree, &threaded, &members);
    rec = sim_recorder_new(tree, memberships, NODES, false);
    for (uint32_t node = 1; node <= NODES; node++) {
        views[node] = (struct sim_view){.role = SIM_FOLLOWER};
        tips[node] = SIM_ROOT;
        sim_recorder_set_node(rec, node, &threaded, NULL);
        sim_recorder_boot(rec, node, SIM_ROOT, views[node].hard_state,
                          &views[node], 1);
    }
}

/* Expects `name` to be the first rule that the history breaks, and frees the
 * history. */
static void expect(const char *name)
{
    const struct sim_rule *rule = sim_rules_check_run(rec, true).rule;
    cr_expect_str_eq(rule != NULL ? rule->name : NO_VIOLATION, name);
    sim_recorder_free(rec);
    sim_memberships_free(memberships);
    sim_log_tree_free(tree);
}

/* Records a step after which the node has the state in `views` and `tips`,
 * durably. `received` is a message's number, or REC_NONE for a timer. `output`
 * may be NULL. */
static void step_with(uint32_t node, uint32_t received,
                      const struct sim_output *output)
{
    struct sim_input input = {.kind = received == REC_NONE ? SIM_INPUT_TIMER
                                                           : SIM_INPUT_MESSAGE,
                              .now_us = ++now_us};
    struct sim_outputs outputs = {output, output != NULL};
    views[node].last = sim_log_tree_position(tree, tips[node]);
    sim_recorder_step(rec,
                      &(struct sim_observation){.step = rec->step + 1,
                                                .time_us = now_us,
                                                .node = node,
                                                .input = &input,
                                                .outputs = &outputs,
                                                .after = &views[node],
                                                .tip_after = tips[node]},
                      received);
    sim_recorder_durable(rec, node, tips[node], views[node].hard_state);
}

static void step(uint32_t node)
{
    step_with(node, REC_NONE, NULL);
}

/* Records that a message is sent, and returns its number. */
static uint32_t post(uint32_t from, uint32_t to, struct sim_message message)
{
    uint32_t number = sim_recorder_send(rec, from, to, &message);
    sim_recorder_leaves(rec, number);
    return number;
}

/* Records a message that the simulator cannot decode. */
static void post_bytes(uint32_t from, uint32_t to)
{
    post(from, to, (struct sim_message){.kind = SIM_MESSAGE_OTHER});
}

static void become(uint32_t node, enum sim_role role, uint64_t term,
                   uint32_t vote)
{
    views[node].role = role;
    views[node].hard_state = (struct sim_hard_state){term, vote};
    step(node);
}

/* Sets the log by the terms of its entries: "112". */
static void set_log(uint32_t node, const char *terms)
{
    for (tips[node] = SIM_ROOT; *terms != '\0'; terms++) {
        struct sim_entry entry = {.term = (uint64_t)(*terms - '0'),
                                  .kind = SIM_ENTRY_INTERNAL};
        tips[node] = sim_log_tree_append(tree, tips[node], &entry, NULL);
    }
}

static void write_log(uint32_t node, const char *terms)
{
    set_log(node, terms);
    step(node);
}

/* Elects `winner` with the vote of `other`, by messages that the simulator
 * cannot decode. */
static void elect(uint32_t winner, uint64_t term, uint32_t other)
{
    become(winner, SIM_CANDIDATE, term, winner);
    post_bytes(winner, other);
    become(other, SIM_FOLLOWER, term, winner);
    become(winner, SIM_LEADER, term, winner);
}

/* Node 1 has led term 1 and has the log 111. Node 2 leads term 2 with the log
 * 122, of which node 3 has the first entry. */
static void begin_with_conflict(void)
{
    begin();
    elect(1, 1, 2);
    write_log(1, "111");
    write_log(2, "1");
    become(3, SIM_FOLLOWER, 1, SIM_NONE);
    write_log(3, "1");
    elect(2, 2, 3);
    write_log(2, "122");
    become(1, SIM_FOLLOWER, 2, SIM_NONE);
}

/* --- terms and votes ------------------------------------------------------ */

Test(states, a_vote_counts_although_it_shows_only_after_its_reply_has_left)
{
    for (uint32_t vote = 1; vote <= 3; vote += 2) {
        begin();
        become(1, SIM_CANDIDATE, 1, 1);
        become(3, SIM_CANDIDATE, 1, 3);
        become(2, SIM_FOLLOWER, 1, SIM_NONE);
        uint32_t reply =
            post(2, 1, (struct sim_message){.kind = SIM_MESSAGE_OTHER});
        become(2, SIM_FOLLOWER, 1, vote);
        step_with(1, reply, NULL);
        struct sim_set votes = sim_rec_votes(rec, rec->latest[1], NULL);
        cr_expect_eq(sim_set_has(&votes, 2), vote == 1);
        expect(NO_VIOLATION);
    }
}

Test(states, an_old_vote_is_a_violation_only_if_the_node_acts_on_it)
{
    for (int refuses = 0; refuses <= 1; refuses++) {
        begin();
        elect(1, 1, 2);
        become(3, SIM_CANDIDATE, 2, 3);
        views[2].hard_state.term = 2;
        struct sim_message message = {.kind = SIM_MESSAGE_VOTE_REQUEST,
                                      .term = 2};
        step_with(2, post(3, 2, message), NULL);
        if (refuses) {
            message.kind = SIM_MESSAGE_VOTE_RESPONSE;
            post(2, 3, message);
        }
        expect(refuses ? "no_vote_in_new_term" : NO_VIOLATION);
    }
}

Test(states, a_leader_needs_votes_that_may_have_been_given)
{
    for (uint64_t term = 1; term <= 2; term++) {
        begin();
        become(1, SIM_CANDIDATE, 1, 1);
        post_bytes(1, 2);
        become(2, SIM_FOLLOWER, term, SIM_NONE);
        become(1, SIM_LEADER, 1, 1);
        expect(term == 1 ? "majority_elects" : NO_VIOLATION);
    }
}

Test(states, a_leader_is_not_blamed_for_a_vote_that_may_not_have_been_noted)
{
    for (int must_refuse = 0; must_refuse <= 1; must_refuse++) {
        begin();
        elect(2, 1, 3);
        write_log(2, must_refuse ? "1" : "");
        become(1, SIM_CANDIDATE, 2, 1);
        become(2, SIM_FOLLOWER, 2, SIM_NONE);
        uint32_t answer =
            post(2, 1, (struct sim_message){.kind = SIM_MESSAGE_OTHER});
        views[1].role = SIM_LEADER;
        set_log(1, "2");
        step_with(1, answer, NULL);
        expect(must_refuse ? "majority_elects" : NO_VIOLATION);
    }
}

Test(states, a_vote_may_be_counted_long_after_it_arrived_but_no_refusal)
{
    for (int granted = 0; granted <= 1; granted++) {
        begin();
        become(1, SIM_CANDIDATE, 1, 1);
        become(2, SIM_FOLLOWER, 1, 1);
        step_with(1,
                  post(2, 1,
                       (struct sim_message){.kind = SIM_MESSAGE_VOTE_RESPONSE,
                                            .term = 1,
                                            .granted = granted}),
                  NULL);
        step(1);
        become(1, SIM_LEADER, 1, 1);
        expect(granted ? NO_VIOLATION : "majority_elects");
    }
}

Test(states, a_vote_for_an_older_log_shows_without_the_request)
{
    for (uint32_t voter = 1; voter <= 2; voter++) {
        begin();
        elect(1, 1, 2);
        write_log(1, "1");
        become(3, SIM_CANDIDATE, 2, 3);
        become(voter, SIM_FOLLOWER, 2, 3);
        expect(voter == 1 ? "vote_for_newer_log" : NO_VIOLATION);
    }
}

/* A candidate that claims a newer log than it has misleads the voter. */
Test(states, a_vote_for_an_older_log_shows_long_after_the_request)
{
    for (uint64_t claimed = 0; claimed <= 1; claimed++) {
        begin();
        elect(1, 1, 2);
        write_log(1, "1");
        become(3, SIM_CANDIDATE, 2, 3);
        step_with(1,
                  post(3, 1,
                       (struct sim_message){.kind = SIM_MESSAGE_VOTE_REQUEST,
                                            .term = 2,
                                            .place = {claimed, claimed}}),
                  NULL);
        become(1, SIM_FOLLOWER, 2, 3);
        expect(claimed == 0 ? "vote_for_newer_log" : "names_last_entry");
    }
}

Test(states, a_node_may_note_the_leader_as_its_vote)
{
    begin_with_conflict();
    write_log(2, "1222");
    become(1, SIM_FOLLOWER, 2, 2);
    expect(NO_VIOLATION);
}

/* Elects node 1, by a vote that the simulator can decode. */
static void elect_readably(uint64_t term)
{
    become(1, SIM_CANDIDATE, term, 1);
    become(3, SIM_FOLLOWER, term, 1);
    step_with(1,
              post(3, 1,
                   (struct sim_message){.kind = SIM_MESSAGE_VOTE_RESPONSE,
                                        .term = term,
                                        .granted = true}),
              NULL);
    become(1, SIM_LEADER, term, 1);
}

static uint32_t post_heartbeat(uint32_t from, uint64_t term)
{
    step(from);
    return post(
        from, 2,
        (struct sim_message){.kind = SIM_MESSAGE_APPEND_REQUEST, .term = term});
}

Test(states, answers_to_older_requests_do_not_show_an_ignored_term)
{
    for (int n_older = 0; n_older <= 2; n_older += 2) {
        begin();
        elect_readably(1);
        become(2, SIM_FOLLOWER, 1, SIM_NONE);
        for (int i = 0; i < n_older; i++) {
            step_with(2, post_heartbeat(1, 1), NULL);
        }
        elect_readably(2);
        for (int i = 0; i < 2; i++) {
            step_with(2, post_heartbeat(1, 2), NULL);
            post(2, 1,
                 (struct sim_message){.kind = SIM_MESSAGE_APPEND_RESPONSE,
                                      .term = 1});
        }
        expect(n_older == 0 ? "higher_term_wins" : NO_VIOLATION);
    }
}

/* --- messages ------------------------------------------------------------- */

Test(states, a_deposed_leader_may_still_send_in_its_own_term_only)
{
    for (uint64_t term = 1; term <= 2; term++) {
        begin();
        elect_readably(1);
        become(1, SIM_FOLLOWER, 2, SIM_NONE);
        post_heartbeat(1, term);
        expect(term == 1 ? NO_VIOLATION : "leader_replicates");
    }
}

Test(states, a_late_acknowledgement_need_not_match_any_more)
{
    for (uint64_t term = 2; term <= 3; term++) {
        begin_with_conflict();
        become(1, SIM_FOLLOWER, term, SIM_NONE);
        post(1, 2,
             (struct sim_message){.kind = SIM_MESSAGE_APPEND_RESPONSE,
                                  .term = 2,
                                  .granted = true,
                                  .match_index = 3});
        expect(term == 2 ? "acknowledges_match" : NO_VIOLATION);
    }
}

/* --- logs ----------------------------------------------------------------- */

Test(states, a_follower_keeps_no_entry_that_conflicts)
{
    static const char *const logs[] = {"112", "11122", "121"};
    for (size_t i = 0; i < sizeof logs / sizeof *logs; i++) {
        begin_with_conflict();
        write_log(1, logs[i]);
        expect("conflict_is_deleted");
    }
}

Test(states, a_follower_may_delete_and_append_in_several_steps)
{
    begin_with_conflict();
    post_bytes(1, 2);
    write_log(1, "1");
    write_log(1, "12");
    write_log(1, "122");
    expect(NO_VIOLATION);
}

Test(states, a_follower_takes_back_only_what_it_cannot_have_promised)
{
    for (int has_sent = 0; has_sent <= 1; has_sent++) {
        begin_with_conflict();
        write_log(3, "122");
        if (has_sent) {
            post_bytes(3, 2);
        }
        write_log(3, "12");
        expect(has_sent ? "no_match_is_deleted" : NO_VIOLATION);
    }
}

/* The deposed leader sends its old entries, before or after it has adopted its
 * successor's term. */
Test(states, a_follower_is_not_blamed_for_entries_that_come_in_its_own_term)
{
    for (uint64_t senders_term = 1; senders_term <= 2; senders_term++) {
        begin();
        elect(1, 1, 2);
        write_log(1, "11");
        elect(2, 2, 3);
        write_log(2, "2");
        write_log(3, "2");
        post_bytes(3, 2);

        become(1, senders_term == 1 ? SIM_LEADER : SIM_FOLLOWER, senders_term,
               senders_term == 1 ? 1 : SIM_NONE);
        uint32_t request =
            post(1, 3, (struct sim_message){.kind = SIM_MESSAGE_OTHER});
        set_log(3, "11");
        step_with(3, request, NULL);
        expect(senders_term == 1 ? "no_match_is_deleted" : NO_VIOLATION);
    }
}

/* --- commits and snapshots ------------------------------------------------ */

/* Records a step in which the node gets the log `terms`, with a snapshot up to
 * `index`. */
static void install(uint32_t node, const char *terms, uint64_t index)
{
    struct sim_output output = {.kind = SIM_OUTPUT_WRITE};
    set_log(node, terms);
    output.write.has_snapshot = true;
    output.write.snapshot.position = views[node].snapshot =
        sim_log_tree_position(tree,
                              sim_log_tree_ancestor(tree, tips[node], index));
    views[node].commit_index = index;
    step_with(node, REC_NONE, &output);
}

Test(states, a_follower_may_show_a_commit_before_its_leader_does)
{
    for (uint64_t index = 1; index <= 2; index++) {
        begin_with_conflict();
        views[1].commit_index = index;
        step(1);
        expect(index == 1 ? NO_VIOLATION : "commit_within_request");

        begin_with_conflict();
        install(1, "111", index);
        expect(index == 1 ? NO_VIOLATION : "snapshot_of_applied");
    }
}

Test(states, entries_after_a_snapshot_are_the_leaders)
{
    begin_with_conflict();
    install(1, "121", 2);
    expect("snapshot_replaces_log");

    begin_with_conflict();
    install(1, "122", 2);
    expect(NO_VIOLATION);
}
