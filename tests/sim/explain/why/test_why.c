/* Tests the explanation of a failed run: it must name the defect of a
 * deliberately broken node, and blame no correct one. why_told() runs a
 * scenario, and returns its explanation (`story`) in at most the given number
 * of lines. */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/configuration.h"
#include "sim/explain/record/phrases.h"
#include "sim/explain/why/why.h"
#include "tests/support/broken_node.h"
#include "tests/support/broken_run.h"
#include "tests/support/sim_harness.h"
#include "tests/support/why_harness.h"

/* --- stories -------------------------------------------------------------- */

#define MAX_WORDS 5u

/* A defective node, a scenario's keys (`body`), and the expected
 * explanation. */
struct diagnosis_case {
    const struct broken_type *type;
    const char *body;
    const char *words[MAX_WORDS]; /* parts of the lines, in their order */
    const char *breach;           /* a part of the line that breaks a rule */
    const char *rule;             /* a part of the rule; NULL: none is known */
};

/* A scenario in which node 3 becomes leader while node 1, which is cut off,
 * still has a lease. */
#define SHORT_LEASE                                                            \
    "'nodes': 3, 'duration': '2s',"                                            \
    "'raft': {'lease_reads': true, 'pre_vote': false},"                        \
    "'workload': {'clients': 32, 'rate': '400/s', 'keys': 1,"                  \
    "             'timeout': '50ms',"                                          \
    "             'operations': {'set': 15, 'read_lease': 85}},"               \
    "'faults': [{'at': '0s', 'expire_timer': 1},"                              \
    "           {'at': '1s', 'isolate': 1}, {'at': '1s', 'expire_timer': 3}]"

static const struct diagnosis_case cases[] = {
    {&broken_counts_refusals,
     BROKEN_STAGE ", 'faults': [{'at': '10ms', 'expire_timer': [1, 2]}]",
     {"campaigns in term 1",
      "becomes leader of term 1 with an empty log, elected by 1 (1 of 3 "
      "voters)"},
     "which is not a majority of voters 1, 2, 3",
     "majority of the voters (paper, 5.2)"},
    {&broken_ignores_candidates_log,
     BROKEN_STAGE ", 'faults': ["
                  "{'at': '10ms', 'expire_timer': 1},"
                  "{'when': {'leader_elected': 1}, 'isolate': 3},"
                  "{'when': {'committed': 1}, 'heal': 'network'},"
                  "{'after': '0s', 'isolate': 1},"
                  "{'after': '0s', 'expire_timer': 3}]",
     {"becomes leader of term 1", "stores entry 1 of term 1 from 1",
      "commits up to entry 1 of term 1, acknowledged by 1, 2 (2 of 3 voters)",
      "votes for 3 in term 2; the candidate's log is empty",
      "becomes leader of term 2 with an empty log"},
     "though its own log is more up-to-date",
     "(paper, 5.4.1)"},
    {&broken_forgets_its_vote,
     BROKEN_VOTE_KEPT,
     {"votes for 1 in term 1", "crashes as follower of term 1 (/faults/2)",
      "restarts from its disk: term 1, vote for 1", "campaigns in term 1",
      "votes for 3 in term 1"},
     "but starts without that vote",
     "at most one candidate in a term"},
    {&broken_hasty_follower,
     BROKEN_ELECTION,
     {"becomes leader of term 1", "stores entry 1 of term 1 from 1",
      "acknowledges entries to node 1 in term 1: its log matches up to 1"},
     "though its disk has no entry 1 (its log ends at 0)",
     "stable storage before it answers (paper, Figure 2)"},
    {&broken_leader_overwrites,
     BROKEN_BUSY,
     {"becomes leader of term 1", "deletes entry 2 of term 1, appends entry 2"},
     "though it is the leader",
     "never overwrites or deletes"},
    {&broken_snapshots_no_members,
     BROKEN_COMPACTING,
     {"commits up to entry 20 of term 1",
      "takes a snapshot up to entry 20 of term 1"},
     "though that has other members than the log gives",
     "(dissertation, 5.1)"},
    {&broken_ignores_newer_terms,
     BROKEN_ELECTION,
     {"receives RequestVote from 3 in term 25, and stays in term 24"},
     "though the message from 3 is of term 25",
     "learns of a higher term adopts it"},
    {&broken_leads_in_an_old_term,
     "'nodes': 3, 'duration': '3s', 'workload': {'clients': 0},"
     "'raft': {'pre_vote': false}, 'faults': ["
     "{'when': {'committed': 1}, 'isolate': 3, 'for': '1500ms'}]",
     {"becomes leader of term 1",
      "receives AppendEntries reply from 3 in term 7, and stays in term 1",
      "is leader of term 1"},
     "though the message from 3 is of term 7",
     "learns of a higher term adopts it"},
    {&broken_claims_an_order,
     SHORT_LEASE,
     {"campaigns in term 2", "becomes leader of term 2"},
     "it tells the voters that its leader told it to campaign, though "
     "none did",
     "only if its leader told it to campaign"},
    {&broken_followers_never_apply,
     BROKEN_ELECTION,
     {"becomes leader of term 1", "is leader of term 1, log up to",
      "is follower of term 1 (leader: 1), log up to"},
     NULL,
     NULL},
};

/* Asserts that the expected texts appear in order, each in a later line. */
static void expect_words(const struct sim_why_story *story,
                         const struct diagnosis_case *expected)
{
    size_t line = 0;
    for (size_t i = 0; i < MAX_WORDS && expected->words[i] != NULL; i++) {
        while (line < story->n_lines &&
               strstr(story->lines[line].text, expected->words[i]) == NULL) {
            line++;
        }
        cr_assert_lt(line, story->n_lines, "%s: no line with '%s'",
                     expected->type->base.name, expected->words[i]);
        line++;
    }
}

Test(why, an_explanation_names_the_step_that_is_wrong)
{
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct diagnosis_case *expected = &cases[i];
        const char *name = expected->type->base.name;
        struct told reported =
            why_told(expected->body, &expected->type->base, 1, 24);
        const struct sim_why_story *story = &reported.story;
        cr_assert(reported.told && story->told, "%s", name);
        cr_assert_leq(story->n_lines, 24, "%s", name);
        expect_words(story, expected);
        cr_assert_eq(story->has_breach, expected->breach != NULL, "%s: %s",
                     name, story->breach.text);
        if (expected->breach != NULL) {
            cr_assert(story->breach_on_path, "%s", name);
            cr_assert_not_null(strstr(story->breach.text, expected->breach),
                               "%s: %s", name, story->breach.text);
            const struct sim_why_line *line = why_line(story, expected->breach);
            cr_assert(line != NULL && line->breach, "%s", name);
        }
        cr_assert_eq(story->rule != NULL, expected->rule != NULL, "%s", name);
        if (expected->rule != NULL) {
            cr_assert_not_null(strstr(story->rule, expected->rule), "%s: %s",
                               name, story->rule);
        }
        sim_why_story_free(&reported.story);
    }
}

/* The leader that answers by its lease, and the voters, did nothing wrong. */
Test(why, who_trusts_a_false_claim_is_not_blamed)
{
    struct told reported =
        why_told(SHORT_LEASE, &broken_claims_an_order.base, 1, 0);
    size_t breaches = 0;
    cr_assert(reported.told);
    for (size_t i = 0; i < reported.story.n_lines; i++) {
        const struct sim_why_line *line = &reported.story.lines[i];
        if (line->breach) {
            cr_expect_str_eq(line->rule, "told_by_leader", "%s", line->text);
            breaches++;
        }
    }
    cr_assert_gt(breaches, 0);
    sim_why_story_free(&reported.story);
}

/* Node 1 claims the same in term 1, and that does no harm. */
Test(why, the_broken_step_that_did_harm_is_named)
{
    struct told reported =
        why_told(SHORT_LEASE, &broken_claims_an_order.base, 1, 24);
    cr_assert(reported.told && reported.story.has_breach);
    cr_expect(reported.story.breach_on_path);
    cr_expect_not_null(
        strstr(reported.story.breach.text, "campaigns in term 2"), "%s",
        reported.story.breach.text);
    sim_why_story_free(&reported.story);
}

/* The few lines have the change of the members that a wrong majority is about,
 * and count by those that ruled when the leader committed: node 1 leaves the
 * joint configuration right after that. */
Test(why, the_members_that_decide_are_reported)
{
    struct told reported =
        why_told("'nodes': 5, 'members': [1, 2, 3], 'duration': '3s',"
                 "'workload': {'start': '2s', 'rate': '400/s'},"
                 "'network': {'delay': '1ms'}, 'disk': {'fsync': '1us'},"
                 "'faults': [{'at': '1s', 'add': [4, 5]}, {'at': '2s',"
                 "'disk': {'nodes': 'all', 'fsync': '100ms'}}]",
                 &broken_counts_unsent.base, 1, 24);
    cr_assert(reported.told && reported.story.has_breach);
    cr_assert_not_null(why_line(&reported.story, "(voters 1, 2, 3, 4, 5; old"));
    cr_assert_not_null(
        why_line(&reported.story,
                 "acknowledged by 1 (1 of 5 new voters, 1 of 3 old voters), "
                 "which is not a majority of voters 1, 2, 3, 4, 5; old "
                 "voters 1, 2, 3; appends entry 7 of term 1 (members"));
    sim_why_story_free(&reported.story);
}

/* --- how much is told ----------------------------------------------------- */

Test(why, few_lines_are_the_nearest_of_all)
{
    const struct sim_node_type *type = &broken_applies_repetitions.base;
    const char *body =
        "'nodes': 3, 'duration': '3s', 'network': {'delay': '5ms'},"
        "'workload': {'clients': 4, 'rate': '400/s', 'timeout': '12ms'}";
    struct told all = why_told(body, type, 1, 0);
    struct told few = why_told(body, type, 1, 5);
    cr_assert(all.told && few.told);
    cr_assert_eq(all.result.violation.property, SIM_EXACTLY_ONCE);
    cr_assert_eq(all.story.n_left_out, 0);
    cr_assert_gt(all.story.n_lines, few.story.n_lines);
    cr_assert_leq(few.story.n_lines, 5);
    cr_assert_eq(few.story.n_lines + few.story.n_left_out, all.story.n_lines);
    for (size_t i = 0; i < few.story.n_lines; i++) {
        const struct sim_why_line *line =
            why_line(&all.story, few.story.lines[i].text);
        cr_assert_not_null(line, "%s", few.story.lines[i].text);
        cr_assert_eq(line->step, few.story.lines[i].step);
    }
    sim_why_story_free(&all.story);
    sim_why_story_free(&few.story);
}

Test(why, a_run_as_expected_has_no_explanation)
{
    struct told reported = why_told(BROKEN_ELECTION, NULL, 1, 24);
    cr_assert_not(reported.told);
    cr_assert_eq(reported.result.verdict, SIM_VERDICT_AS_EXPECTED);
    cr_assert_eq(reported.story.n_lines, 0);
}

Test(why, a_broken_contract_has_the_explanation_of_its_step)
{
    struct told reported =
        why_told(BROKEN_BUSY, &broken_writes_with_a_gap.base, 1, 24);
    cr_assert_eq(reported.result.verdict, SIM_VERDICT_CONTRACT);
    cr_assert(reported.told && reported.story.told);
    cr_assert_gt(reported.story.n_lines, 0);
    const struct sim_why_line *last =
        &reported.story.lines[reported.story.n_lines - 1];
    cr_assert_eq(last->step, reported.result.steps);
    sim_why_story_free(&reported.story);
}

/* --- what happens to the world -------------------------------------------- */

/* The cut that keeps a node from knowing is a line, with its place in the
 * scenario; of its links only the number. */
Test(why, cuts_and_crashes_are_reported_with_their_cause)
{
    struct told reported =
        why_told(BROKEN_STAGE ", 'faults': ["
                              "{'at': '10ms', 'expire_timer': 1},"
                              "{'when': {'leader_elected': 1}, 'isolate': 3},"
                              "{'when': {'committed': 1}, 'heal': 'network'},"
                              "{'after': '0s', 'isolate': 1},"
                              "{'after': '0s', 'expire_timer': 3}]",
                 &broken_ignores_candidates_log.base, 1, 24);
    const struct sim_why_line *cut =
        why_line(&reported.story, "isolate: 3 (4 links) (/faults/1)");
    cr_assert_not_null(cut);
    cr_assert_eq(cut->node, SIM_NONE);
    sim_why_story_free(&reported.story);
}

/* Later cuts, of another link or already over, did not lose those messages. */
Test(rec, a_lost_message_is_blamed_on_a_cut_that_held_its_link)
{
    struct told reported =
        why_told(BROKEN_STAGE
                 ", 'faults': ["
                 "{'at': '10ms', 'expire_timer': 1},"
                 "{'when': {'leader_elected': 1}, 'isolate': 3},"
                 "{'after': '0s', 'cut': {'from': 1, 'to': 3}, 'for': '1us'},"
                 "{'after': '0s', 'cut': {'from': 'clients', 'to': 3}},"
                 "{'when': {'committed': 1}, 'heal': 'network'},"
                 "{'after': '0s', 'isolate': 1},"
                 "{'after': '0s', 'expire_timer': 3}]",
                 &broken_ignores_candidates_log.base, 1, 24);
    cr_expect_not_null(why_line(&reported.story, "(/faults/1)"));
    cr_expect_null(why_line(&reported.story, "(/faults/2)"));
    cr_expect_null(why_line(&reported.story, "(/faults/3)"));
    sim_why_story_free(&reported.story);
}

/* For a cut in one direction, it also names the node that is out of reach. */
Test(why, a_cut_has_its_direction)
{
    struct told reported = why_told("'nodes': 5, 'duration': '3s',"
                                    "'raft': {'pre_vote': false}, 'faults': ["
                                    "{'at': '1s', 'cut': {'from': 'rest',"
                                    " 'to': 3}, 'for': '1500ms'}]",
                                    &broken_leads_in_an_old_term.base, 1, 24);
    cr_assert(reported.told);
    cr_assert_not_null(why_line(&reported.story, "(4 links, all to 3)"));
    sim_why_story_free(&reported.story);
}

/* A fault has only its own links, although the clog overlaps it. */
Test(why, a_fault_is_reported_with_its_end)
{
    struct told reported =
        why_told(BROKEN_STAGE
                 ", 'faults': [{'at': '10ms', 'expire_timer': 1},"
                 "{'at': '11ms', 'clog': {'from': 2, 'to': 3}, 'for': '15ms'},"
                 "{'at': '11ms', 'partition': [3, ['rest', 'clients']]},"
                 "{'at': '40ms', 'heal': 'network'},"
                 "{'at': '40ms', 'isolate': 1},"
                 "{'at': '40ms', 'expire_timer': 3}]",
                 &broken_ignores_candidates_log.base, 1, 24);
    cr_expect_not_null(
        why_line(&reported.story,
                 "partition: (6 links) (/faults/2), until 0.040000 s: by "
                 "itself, it causes a split into 1, 2 | 3; no client reaches "
                 "3; no client hears 3"));
    sim_why_story_free(&reported.story);
}

Test(why, a_message_that_waited_for_a_paused_node_did_not_cross_the_cut)
{
    struct told reported =
        why_told(BROKEN_STAGE ", 'faults': [{'at': '0s', 'crash': 3},"
                              "{'at': '10ms', 'expire_timer': [1, 2]},"
                              "{'at': '12500us', 'pause': 1, 'for': '40ms'},"
                              "{'at': '40ms', 'isolate': 1}]",
                 &broken_counts_refusals.base, 1, 24);
    cr_expect_not_null(why_line(&reported.story,
                                "; the message from 2 had arrived "
                                "before its link was cut"));
    sim_why_story_free(&reported.story);
}

/* A lease lasts too long because of a much earlier clock fault. */
Test(why, a_clock_that_spoils_a_lease_is_reported)
{
    struct told reported =
        why_told("'nodes': 3, 'duration': '4s', 'raft': {'lease_reads': true},"
                 "'workload': {'clients': 16, 'rate': '400/s', 'keys': 1,"
                 "             'timeout': '60ms',"
                 "             'operations': {'set': 20, 'read_lease': 80}},"
                 "'faults': [{'at': '1s', 'clock': {'nodes': 'leader',"
                 "            'rate': '-90%'}},"
                 "           {'at': '2s', 'isolate': 1, 'for': '2s'}]",
                 NULL, 1, 24);
    cr_assert(reported.told);
    cr_expect_not_null(why_line(&reported.story,
                                "clock: 1 (/faults/0), until 4.000000 s: runs "
                                "90% too slow, but leases allow for 1%"));
    cr_expect_not_null(why_line(&reported.story,
                                " by its own clock, which runs "
                                "90% too slow, but leases"));
    sim_why_story_free(&reported.story);
}

/* A majority is one of the voters: learners are no part of it. */
Test(why, learners_are_not_reported_among_voters)
{
    char room[SIM_WHY_LINE_SIZE] = "";
    struct sim_text text = sim_text_in(room, sizeof room);
    struct sim_configuration members = {.priorities = {0}};
    sim_set_add(&members.voters, 1);
    sim_set_add(&members.voters, 3);
    sim_set_add(&members.learners, 2);
    sim_set_add(&members.witnesses, 3);
    sim_rec_add_members(&text, &members);
    cr_expect_str_eq(room, "voters 1, 3; learner 2; witness 3");
    text.size = 0;
    sim_rec_add_voters(&text, &members);
    cr_expect_str_eq(room, "voters 1, 3; witness 3");
}
