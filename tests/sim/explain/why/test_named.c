/* Tests that an explanation shows the nodes, the entry and the faults that its
 * violation names. test_broken_nodes.c does so for a defect of each property.
 */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/explain/why/why.h"
#include "tests/support/broken_node.h"
#include "tests/support/effort.h"
#include "tests/support/why_harness.h"

#define MAX_LINES 24u

/* Clusters of several sizes, under several kinds of fault. */
#define HARASSED                                                               \
    "'nodes': {'one_of': [3, 5, 9]}, 'duration': '2s',"                        \
    "'raft': {'pre_vote': false}, 'expect': {'progress_within': '2s'},"        \
    "'nemeses': ["                                                             \
    "{'isolate': 'leader', 'every': {'exponential': '500ms'}, 'for': "         \
    "'300ms'},"                                                                \
    "{'pause': 'a node', 'every': {'exponential': '300ms'}, 'for': '100ms'},"  \
    "{'crash': 'majority', 'every': {'exponential': '700ms'}, 'for': '50ms'"

/* Expects the election that made the last entry of the leader that lacks one.
 */
static void expect_origin_of_winner(const struct told *run, const char *title)
{
    const char *last = run->story.lines[run->story.n_lines - 1].text;
    const char *log = strstr(last, "with its log up to entry ");
    if (run->result.violation.property != SIM_LEADER_COMPLETENESS ||
        log == NULL) {
        return;
    }
    uint64_t term = strtoull(strstr(log, "term ") + strlen("term "), NULL, 10);
    struct sim_phrase election =
        sim_phrase("becomes leader of term %" PRIu64 " ", term);
    const struct sim_why_line *line = why_line(&run->story, election.text);
    cr_expect(line != NULL && line->is_named, "%s: %s", title, last);
}

/* Returns how many of the seeds fail. */
static uint64_t expect_named_in_failures(const char *body,
                                         const struct sim_node_type *type,
                                         uint64_t n_seeds)
{
    uint64_t n_failures = 0;
    for (uint64_t seed = 1; seed <= n_seeds; seed++) {
        struct sim_phrase title = sim_phrase(
            "%s, seed %" PRIu64, type != NULL ? type->name : "raft", seed);
        struct told run = why_told(body, type, seed, MAX_LINES);
        if (run.result.violated) {
            n_failures++;
            cr_assert_gt(run.story.n_lines, 0, "%s", title.text);
            cr_expect_leq(run.story.n_lines, MAX_LINES, "%s", title.text);
            why_expect_named(&run, title.text);
            expect_origin_of_winner(&run, title.text);
        }
        sim_why_story_free(&run.story);
    }
    return n_failures;
}

Test(named, failures_by_lost_writes_show_what_they_name)
{
    uint64_t n_failures = expect_named_in_failures(
        HARASSED ", 'lost_writes': '200ms'}]", NULL, effort(200));
    cr_expect_geq(n_failures, effort(50));
}

Test(named, failures_by_defects_show_what_they_name)
{
    const struct broken_type *const types[] = {
        &broken_ignores_candidates_log, &broken_appends_anywhere,
        &broken_applies_uncommitted,    &broken_hasty_follower,
        &broken_counts_unsent,          &broken_reads_at_once,
    };
    uint64_t n_failures = 0;
    for (size_t i = 0; i < sizeof types / sizeof(const struct broken_type *);
         i++) {
        n_failures += expect_named_in_failures(HARASSED "}]", &types[i]->base,
                                               effort(40));
    }
    cr_expect_geq(n_failures, effort(80));
}

/* The new leader lacks many entries, and many other disks lose them too. */
Test(named, one_entry_and_the_faults_of_the_new_leader_are_shown)
{
    for (uint64_t seed = 1; seed <= effort(24); seed++) {
        struct told run =
            why_told("'nodes': {'one_of': [3, 15]}, 'faults': [{'at': '1s',"
                     "'crash': 'all', 'lost_writes': '300ms', 'for': '10ms'}]",
                     NULL, seed, MAX_LINES);
        const struct sim_why_story *lines = &run.story;
        uint32_t leader = run.result.violation.nodes[0];
        const char *entry = strstr(run.result.headline, "entry ");
        cr_assert_not_null(entry, "%s", run.result.headline);

        const struct sim_why_line *commit = why_line(lines, "commits up to");
        cr_expect(commit != NULL && strstr(commit->text, entry) != NULL);
        cr_expect_not_null(
            why_line(lines, sim_phrase("the disk of node %u,", leader).text));
        bool has_crash =
            why_line(lines, sim_phrase("crash: node %u,", leader).text) != NULL;
        for (size_t i = 0; i < lines->n_lines; i++) {
            has_crash =
                has_crash || (lines->lines[i].node == leader &&
                              strstr(lines->lines[i].text, "crashes") != NULL);
        }
        cr_expect(has_crash);
        sim_why_story_free(&run.story);
    }
}
