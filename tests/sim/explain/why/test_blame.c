/* Tests sim/explain/why/blame.c, which finds the step and the state changes
 * that caused a failure. Each heuristic gets a case and its nearest
 * counterexample, as a hand-written history of three multi-threaded nodes. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/builtin/raft_node.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/memberships.h"
#include "sim/checks/rules/rules.h"
#include "sim/checks/safety/checks.h"
#include "sim/configuration.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/why/blame.h"
#include "sim/explain/why/explanation.h"
#include "sim/explain/why/internal.h"
#include "sim/explain/why/why.h"

#define MAX_EVENTS 10u

/* An event is the node, what it is (follower, candidate, leader, or restarted),
 * its term, its vote, the terms of its entries and its commit index, as in
 * "2 f 1 3 11 0". A capital letter is a different entry of a term: A is of term
 * 1. One of these may follow:
 *
 *   >N  it sends node N a message that cannot be read
 *   +N  it sends node N its vote
 *   <0  it has received the last message
 *   =T  its disk gets the term T in place of its own
 *   *N  it takes N such steps
 *   ^N  it writes a snapshot up to index N
 *
 * The last event violates `check`. The nodes start in step 0. `blame` is the
 * expected text of describe(). */
struct row {
    const char *name;
    const char *events[MAX_EVENTS];
    enum sim_check check;
    const char *blame;
};

/* The recording of a history, with the number and the node of its last step. */
struct stage {
    struct sim_log_tree *tree;
    struct sim_memberships *memberships;
    struct sim_recorder *rec;
    uint64_t step;
    uint32_t node;
};

/* Returns the log whose entries have these terms, written as in an event. A tip
 * identifies a log by its last entry. */
static sim_tip log_of(struct sim_log_tree *tree, const char *terms)
{
    sim_tip tip = SIM_ROOT;
    for (; *terms != '\0' && *terms != '-'; terms++) {
        const struct sim_entry entry = {
            (uint64_t)(*terms >= 'A' ? *terms - 'A' + 1 : *terms - '0'),
            (const uint8_t *)terms, 1, .kind = SIM_ENTRY_COMMAND};
        tip = sim_log_tree_append(tree, tip, &entry, NULL);
    }
    return tip;
}

/* Records one step. `sign` and `number` are the event's suffix, such as
 * ">2". */
static void take_step(struct stage *stage, const struct sim_view *view,
                      sim_tip tip, char sign, uint32_t number)
{
    struct sim_recorder *rec = stage->rec;
    const struct sim_input input = {.kind = sign == '<' ? SIM_INPUT_MESSAGE
                                                        : SIM_INPUT_TIMER};
    struct sim_output write = {.kind = SIM_OUTPUT_WRITE};
    if (sign == '^') {
        write.write.has_snapshot = true;
        write.write.snapshot.position = sim_log_tree_position(
            stage->tree, sim_log_tree_ancestor(stage->tree, tip, number));
    }
    stage->step++;
    sim_recorder_set_time(rec, stage->step, stage->step);
    sim_recorder_durable(rec, stage->node, tip,
                         sign == '=' ? (struct sim_hard_state){number, SIM_NONE}
                                     : view->hard_state);
    sim_recorder_step(
        rec,
        &(struct sim_observation){
            .step = stage->step,
            .time_us = stage->step,
            .node = stage->node,
            .input = &input,
            .outputs = &(struct sim_outputs){.items = &write, .count = 1},
            .after = view,
            .tip_after = tip},
        sign == '<' ? (uint32_t)rec->n_messages - 1 : REC_NONE);
    if (sign == '>' || sign == '+') {
        const struct sim_message vote = {
            SIM_MESSAGE_VOTE_RESPONSE, view->hard_state.term, .granted = true};
        const struct sim_message other = {.kind = SIM_MESSAGE_OTHER};
        sim_recorder_leaves(rec,
                            sim_recorder_send(rec, stage->node, number,
                                              sign == '+' ? &vote : &other));
    }
}

/* Parses one event, and records its steps. */
static void play(struct stage *stage, const char *event)
{
    char *rest;
    const char *log = event + strlen("2 f 1 3 ");
    struct sim_view view = {
        .role = event[2] == 'l' ? SIM_LEADER : SIM_FOLLOWER,
        .hard_state = {(uint64_t)(event[4] - '0'), (uint32_t)(event[6] - '0')},
        .commit_index = strtoull(strchr(log, ' '), &rest, 10)};
    char terms[16] = "";
    memcpy(terms, log, strcspn(log, " "));
    sim_tip tip = log_of(stage->tree, terms);
    char sign = rest[*rest != '\0'];
    uint32_t number = sign != '\0' ? (uint32_t)strtoul(rest + 2, NULL, 10) : 0;
    view.role = event[2] == 'c' ? SIM_CANDIDATE : view.role;
    view.last = sim_log_tree_position(stage->tree, tip);
    stage->node = (uint32_t)(event[0] - '0');
    if (event[2] == 'r') {
        stage->step++;
        sim_recorder_set_time(stage->rec, stage->step, stage->step);
        sim_recorder_crash(stage->rec, stage->node, false);
        sim_recorder_boot(stage->rec, stage->node, tip, view.hard_state, &view,
                          0);
        return;
    }
    for (uint32_t i = 0; i < (sign == '*' ? number : 1); i++) {
        take_step(stage, &view, tip, sign, number);
    }
}

/* Appends a summary of `blame` to `text`, in the form of a row's `blame`. */
static void describe(const struct sim_blame *blame, struct sim_text *text)
{
    if (!blame->led_there) {
        sim_text_put(text, blame->trace_from[1] > 0 ? "threads" : "nothing");
        return;
    }
    sim_text_add(text, "%s, node %" PRIu32 ":",
                 blame->rule != NULL ? blame->rule : "no rule", blame->node);
    for (size_t i = 0; i < blame->n_changes; i++) {
        sim_text_add(text, " %s %" PRIu64,
                     sim_state_change_name(blame->changes[i].kind),
                     blame->changes[i].value);
    }
    if (blame->n_changes > 0) {
        sim_text_add(text, " in %" PRIu64 "..%" PRIu64, blame->from_step,
                     blame->change_step);
    }
    if (blame->was_lost) {
        sim_text_add(text, ", saved by %" PRIu64, blame->until_step);
    }
    if (blame->voted.vote != SIM_NONE) {
        sim_text_add(text, ", voted in %" PRIu64, blame->voted_step);
    }
    if (blame->mistake.step > 0) {
        sim_text_add(text, ", mistake in %" PRIu64, blame->mistake.step);
    }
    if (blame->reply_node != SIM_NONE) {
        sim_text_add(text, ", reply of %" PRIu32, blame->reply_node);
    }
}

static struct stage play_all(const char *const *events)
{
    static const struct sim_view empty;
    struct sim_configuration members = {.voters = {{0}}};
    for (uint32_t node = 1; node <= 3; node++) {
        sim_set_add(&members.voters, node);
    }
    struct stage stage = {.tree = sim_log_tree_new()};
    stage.memberships =
        sim_memberships_new(stage.tree, &sim_raft_node_type, &members);
    stage.rec = sim_recorder_new(stage.tree, stage.memberships, 3, false);
    for (uint32_t node = 1; node <= 3; node++) {
        sim_recorder_set_node(stage.rec, node, &sim_raft_node_type, NULL);
        stage.rec->machines[node].traits = (struct sim_traits){
            .exempt = {
                .late_outputs = true, .interleaving = true, .own_vote = true}};
        sim_recorder_boot(stage.rec, node, SIM_ROOT, empty.hard_state, &empty,
                          0);
    }
    stage.rec->has_opaque_messages = true;
    for (size_t i = 0; i < MAX_EVENTS && events[i] != NULL; i++) {
        play(&stage, events[i]);
    }
    return stage;
}

static void free_stage(struct stage *stage)
{
    sim_recorder_free(stage->rec);
    sim_memberships_free(stage->memberships);
    sim_log_tree_free(stage->tree);
}

static void expect_blame(const struct row *row)
{
    struct stage stage = play_all(row->events);
    const struct sim_violation violation = {.property =
                                                sim_check_property(row->check),
                                            .step = stage.step,
                                            .time_us = stage.step,
                                            .nodes = {stage.node},
                                            .n_nodes = 1};
    struct sim_why_story story;
    struct sim_blame blame;
    struct sim_text text = {0};
    sim_recorder_end(stage.rec, row->check, &violation);
    why__explain(stage.rec, &violation, &(struct sim_evidence){.count = 0},
                 NULL, 0, &story);
    why__list_rule_violation(0, &story);
    sim_why_blame(stage.rec, &story, &violation, &blame);
    describe(&blame, &text);
    cr_expect_str_eq(text.bytes, row->blame, "%s: %s", row->name, text.bytes);
    free(text.bytes);
    sim_why_story_free(&story);
    free_stage(&stage);
}

#define EXPECT_ROWS(rows)                                                      \
    for (size_t i = 0; i < sizeof(rows) / sizeof *(rows); i++) {               \
        expect_blame(&(rows)[i]);                                              \
    }

/* The events in which node 1 wins term 1, in step 3. */
#define ELECTED "1 c 1 1 - 0 >2", "2 f 1 1 - 0 >1", "1 l 1 1 - 0 <0"

Test(blame, a_term_that_goes_back)
{
    static const struct row rows[] = {
        {"it shows the older term",
         {"2 f 3 0 - 0", "2 f 2 0 - 0"},
         SIM_CHECK_DURABLE_TERM_WENT_BACK,
         "term_never_falls, node 2: term 2 in 0..2"},
        {"only its disk has the older term",
         {"2 f 3 0 - 0", "2 f 3 0 - 0 =2"},
         SIM_CHECK_DURABLE_TERM_WENT_BACK,
         "term_never_falls, node 2: term 2 in 0..2"},
        {"its disk does not have the newer term yet",
         {"2 f 3 0 - 0 =2", "2 f 3 0 - 0 =2"},
         SIM_CHECK_TERM_NOT_DURABLE,
         "nothing"},
        {"the statement is sought in the last steps only",
         {"2 f 3 0 - 0 *40", "2 f 2 0 - 0"},
         SIM_CHECK_TERM_WENT_BACK,
         "term_never_falls, node 2: term 2 in 25..41"},
        {"and not in an earlier life",
         {"2 f 3 0 - 0 *4", "2 r 3 0 - 0", "2 f 2 0 - 0"},
         SIM_CHECK_TERM_WENT_BACK,
         "term_never_falls, node 2: term 2 in 5..6"},
    };
    EXPECT_ROWS(rows);
}

Test(blame, a_second_vote)
{
    static const struct row rows[] = {
        {"the first vote may have been cleared",
         {"2 f 1 1 - 0", "2 f 1 3 - 0"},
         SIM_CHECK_SECOND_VOTE_IN_TERM,
         "one_vote, node 2: vote 3 in 0..2, voted in 1"},
        {"a candidate gives its vote away, and still wins",
         {"2 c 1 2 - 0", "2 c 1 3 - 0", "2 l 1 2 - 0"},
         SIM_CHECK_SECOND_VOTE_IN_TERM,
         "one_vote, node 2: vote 2 in 0..3, voted in 2, mistake in 2"},
        {"the first vote is too long ago",
         {"2 f 1 1 - 0 *600", "2 f 1 3 - 0"},
         SIM_CHECK_SECOND_VOTE_IN_TERM,
         "one_vote, node 2: vote 3 in 585..601"},
        {"the vote may be only in the reply",
         {"2 f 1 1 - 0", "2 f 1 3 - 0 +3"},
         SIM_CHECK_SECOND_VOTE_IN_TERM,
         "one_vote, node 2: vote 3 send 0 in 0..2, voted in 1"},
        {"the reply is for the first candidate",
         {"2 f 1 1 - 0", "2 f 1 3 - 0 +1"},
         SIM_CHECK_SECOND_VOTE_IN_TERM,
         "one_vote, node 2: vote 3 in 0..2, voted in 1"},
    };
    EXPECT_ROWS(rows);
}

Test(blame, a_majority_that_was_not_there)
{
    static const struct row rows[] = {
        {"a node without the entry has answered",
         {ELECTED, "1 l 1 1 1 0 >2", "2 f 1 1 - 0 >1", "1 l 1 1 1 1 <0"},
         SIM_CHECK_COMMITTED_BY_MINORITY,
         "majority_commits, node 1: commit 1 in 0..6, reply of 2"},
        {"it has answered before there was an entry",
         {ELECTED, "2 f 1 1 - 0 >1", "1 l 1 1 1 0", "1 l 1 1 1 1 <0"},
         SIM_CHECK_COMMITTED_BY_MINORITY,
         "majority_commits, node 1: commit 1 in 0..6"},
        {"a node without a vote has answered",
         {"1 c 1 1 - 0 >2", "2 f 1 0 - 0 >1", "1 l 1 1 - 0 <0"},
         SIM_CHECK_LEADER_WITHOUT_MAJORITY,
         "no rule, node 1: role 3 in 0..3, reply of 2"},
        {"no node has answered",
         {"1 c 1 1 - 0 >2", "1 l 1 1 - 0"},
         SIM_CHECK_LEADER_WITHOUT_MAJORITY,
         "majority_elects, node 1: role 3 in 0..2"},
    };
    EXPECT_ROWS(rows);
}

Test(blame, a_restart_that_loses_a_change)
{
    static const struct row rows[] = {
        {"a vote",
         {"2 f 1 0 - 0", "2 f 1 1 - 0", "2 f 1 1 - 0 >1", "2 r 1 0 - 0"},
         SIM_CHECK_TERM_FORGOTTEN,
         "no rule, node 2: vote 1 in 0..2, saved by 3, voted in 2"},
        {"the first of two terms",
         {"2 f 1 0 - 0", "2 f 2 0 - 0", "2 f 3 0 - 0", "2 r 1 0 - 0"},
         SIM_CHECK_TERM_FORGOTTEN,
         "no rule, node 2: term 2 in 0..2, saved by 3"},
        {"an entry, whose save is watched only for a while",
         {ELECTED, "1 l 1 1 1 0 *200", "1 r 1 1 - 0"},
         SIM_CHECK_TERM_FORGOTTEN,
         "no rule, node 1: append 1 in 0..4, saved by 132"},
        {"nothing",
         {"2 f 1 0 - 0", "2 r 1 0 - 0"},
         SIM_CHECK_TERM_FORGOTTEN,
         "nothing"},
        {"a stall is not blamed on it",
         {"2 f 2 0 - 0", "2 r 1 0 - 0"},
         SIM_CHECK_NOT_RECOVERED_IN_TIME,
         "threads"},
    };
    EXPECT_ROWS(rows);
}

Test(blame, a_log_that_changes)
{
    static const struct row rows[] = {
        {"a leader deletes an entry, and appends another",
         {ELECTED, "1 l 1 1 11 0", "1 l 1 1 1A 0"},
         SIM_CHECK_DIFFERENT_ENTRY,
         "leader_appends, node 1: truncate 2 append 2 in 0..5"},
        {"a follower has another entry than the leader",
         {ELECTED, "1 l 1 1 1 0 >2", "2 f 1 1 A 0"},
         SIM_CHECK_DIFFERENT_ENTRY,
         "no rule, node 2: append 1 in 0..5"},
        {"the follower has it first",
         {ELECTED, "2 f 1 1 A 0", "1 l 1 1 1 0"},
         SIM_CHECK_DIFFERENT_ENTRY,
         "no rule, node 2: append 1 in 0..4"},
        {"either of two followers may be wrong",
         {ELECTED, "3 f 1 0 1 0", "2 f 1 1 A 0"},
         SIM_CHECK_DIFFERENT_ENTRY,
         "nothing"},
    };
    EXPECT_ROWS(rows);
}

Test(blame, an_earlier_breach_counts_only_if_it_can_lead_to_the_violation)
{
    static const struct row rows[] = {
        {"a second vote does not make logs differ",
         {ELECTED, "1 l 1 1 1 0 >2", "2 f 1 3 1 0", "1 l 1 1 11 0 >2",
          "2 f 1 3 1A 0"},
         SIM_CHECK_DIFFERENT_ENTRY,
         "no rule, node 2: append 2 in 0..7"},
    };
    EXPECT_ROWS(rows);
}

Test(blame, each_rule_can_lead_to_the_checks_that_prove_it_broken)
{
    const struct sim_rule *rule;
    for (size_t i = 0; (rule = sim_rule_at(i)) != NULL; i++) {
        for (size_t k = 0; k < SIM_RULE_MAX_CHECKS; k++) {
            enum sim_check check = rule->checks[k].check;
            const struct sim_violation violation = {
                .property = sim_check_property(check), .step = 2};
            if (rule->checks[k].how != NULL &&
                strstr(sim_check_name(check), "contract.") == NULL) {
                cr_expect(why__can_cause(rule, 1, &violation), "%s",
                          rule->name);
            }
        }
    }
}

Test(blame, entries_under_a_snapshot_are_not_said_to_be_deleted)
{
    static const struct {
        const char *events[MAX_EVENTS];
        const char *words;
    } rows[] = {
        {{"2 f 2 0 111 0", "2 f 2 0 122 3 ^3"},
         "installs a snapshot up to entry 3 of term 2, which conflicts with "
         "its entries 2..3 of term 1"},
        {{"2 f 2 0 1 0", "2 f 2 0 122 3 ^3"},
         "installs a snapshot up to entry 3 of term 2"},
        {{"2 f 2 0 111 0", "2 f 2 0 122 1 ^1"},
         "deletes entries 2..3 of term 1, stores entries 2..3 of term 2"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct stage stage = play_all(rows[i].events);
        struct sim_text text = {0};
        why__describe_log(stage.rec,
                          &(struct why_fact){REC_FACT_LOG, stage.rec->latest[2],
                                             .entry = SIM_NO_TIP},
                          &text);
        cr_expect_str_eq(text.bytes, rows[i].words, "%s", text.bytes);
        free(text.bytes);
        free_stage(&stage);
    }
}
