/* Tests which state raftsim accepts ("counts") from the variables that a Raft
 * shows while its threads may be half-way through an update. "At rest" means
 * that no thread is. test_view_assignments.c has the orders of a correct Raft;
 * here, each stands beside the nearest wrong one. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/node.h"
#include "tests/tools/command/host/program/view_harness.h"

/* Ends a step with the state in `text`: "ROLE TERM VOTE", and perhaps " LOG
 * COMMIT SNAPSHOT", where capital letters are entries that the Raft's list has
 * dropped. A '*' says that a thread is unfinished, and ">N" that the node has
 * written to node N. "!N/T" says that node N campaigns, as it last did in term
 * T. */
static void report_state(struct view_harness *view, const char *text)
{
    struct variables now = {.role = text[0] == 'L'   ? SIM_LEADER
                                    : text[0] == 'C' ? SIM_CANDIDATE
                                                     : SIM_FOLLOWER};
    const char *receiver = strchr(text, '>');
    const char *campaign = strchr(text, '!');
    char *at = NULL;
    if (campaign != NULL) {
        view->candidate = (uint32_t)(campaign[1] - '0');
        view->campaigned_term = (uint64_t)(campaign[3] - '0');
    }
    now.term = strtoull(text + 1, &at, 10);
    now.vote = (uint32_t)strtoul(at, &at, 10);
    for (at += *at == ' '; (*at | ' ') >= 'a' && (*at | ' ') <= 'z'; at++) {
        now.n_dropped += *at < 'a';
        now.log[strlen(now.log)] = (char)(*at | ' ');
    }
    now.commit = strtoull(at, &at, 10);
    now.snapshot.index = strtoull(at, &at, 10);
    if (now.snapshot.index > 0) {
        now.snapshot.term =
            (uint64_t)(view->committed[now.snapshot.index - 1] - 'a') + 1;
    }
    view_look(view, &now, strchr(text, '*') != NULL,
              receiver != NULL ? (uint32_t)(receiver[1] - '0') : SIM_NONE);
}

/* Reports each text but the last, which is the expected view: "ROLE TERM VOTE",
 * then the log and the commit index if there is a log, and "+N" for a vote that
 * counts only for its candidate N. */
static void expect_view(const char *const *texts)
{
    static struct view_harness view;
    const struct program_node *node = &view.node;
    struct sim_text got = {0};
    char log[VIEW_LOG_SIZE];
    view_begin(&view);
    view_add_log(&view, "aaaa");
    view_add_log(&view, "aabbb");
    strcpy(view.committed, "aabb");
    for (; texts[1] != NULL; texts++) {
        report_state(&view, *texts);
    }
    view_log(&view, log);
    sim_text_add(&got, "%c %" PRIu64 " %" PRIu32, "FPCL"[node->role],
                 node->hard_state.term, node->hard_state.vote);
    if (log[0] != '\0') {
        sim_text_add(&got, " %s %" PRIu64, log, node->commit);
    }
    for (size_t i = 0; i < node->view.unshown.count; i++) {
        sim_text_add(&got, " +%" PRIu32, node->view.unshown.items[i].vote);
    }
    cr_expect_str_eq(got.bytes, *texts, "after \"%s\": %s, and not %s",
                     texts[-1], got.bytes, *texts);
    free(got.bytes);
    view_end(&view);
}

#define EXPECT_VIEW(...) expect_view((const char *const[]){__VA_ARGS__, NULL})

Test(program_view, a_vote_stands_that_is_cleared_or_never_noted)
{
    EXPECT_VIEW("F 1 1", "F 1 0", "F 1 1");
    EXPECT_VIEW("F 1 1", "F 2 0", "F 2 0");
    EXPECT_VIEW("L 2 0", "L 2 2");
    EXPECT_VIEW("F 1 1", "C 2 1", "C 2 0");
    EXPECT_VIEW("F 1 1", "C 2 1", "L 2 1", "L 2 2");
    EXPECT_VIEW("F 1 1", "F 2 1", "C 2 2 *", "L 2 2 *", "L 2 2");
}

Test(program_view, a_leader_in_a_new_term_counts_at_rest)
{
    EXPECT_VIEW("L 2 2", "L 3 2 *", "F 3 0");
    EXPECT_VIEW("L 2 2", "L 3 2 *", "L 3 2 * >1", "F 3 0");
    EXPECT_VIEW("C 2 2", "L 3 0 *", "F 3 0");
    EXPECT_VIEW("L 2 2", "L 3 2 *", "L 3 2", "L 3 2");
    EXPECT_VIEW("C 2 2 * >1", "L 2 2 *", "L 2 2");
}

Test(program_view, a_candidate_in_a_new_term_has_to_name_itself)
{
    EXPECT_VIEW("C 2 2", "C 3 0 *", "F 3 0");
    EXPECT_VIEW("C 2 2", "C 3 2 *", "C 3 0");
    EXPECT_VIEW("C 2 2", "C 3 2 *", "F 3 1 *", "F 3 1", "F 3 1");
    EXPECT_VIEW("C 2 2", "C 3 2 *", "C 3 2", "C 3 2");
}

Test(program_view, a_vote_that_may_be_left_over_counts_only_for_its_candidate)
{
    EXPECT_VIEW("F 1 1", "F 2 1 *", "F 2 0");
    EXPECT_VIEW("F 1 1", "F 2 1 * >1", "F 2 0 +1");
    EXPECT_VIEW("F 1 1", "F 2 1 * >1", "F 2 3", "F 2 3");
    EXPECT_VIEW("F 1 1", "F 2 1 *", "F 3 0 * >1", "F 3 0 +1");
    EXPECT_VIEW("F 1 0", "F 2 1 * >1", "F 2 0 +1");
    EXPECT_VIEW("F 1 3", "F 2 1 *", "F 2 1");
}

Test(program_view, a_vote_for_a_candidate_of_the_new_term_counts_at_once)
{
    EXPECT_VIEW("F 1 1", "F 2 1 * !1/1", "F 2 1");
    EXPECT_VIEW("F 1 1", "F 2 1 * !3/1", "F 2 0");
    EXPECT_VIEW("C 2 2", "C 3 2 * !2/2", "C 3 2");
    EXPECT_VIEW("L 2 2", "L 3 2 * !2/2", "F 3 0");

    /* It may be the vote of a term that the node has passed unseen. */
    EXPECT_VIEW("F 2 0", "F 3 1 * !1/1", "F 3 1");
    EXPECT_VIEW("F 2 0", "F 3 1 * !1/2", "F 3 0");
    EXPECT_VIEW("F 1 3", "F 3 1 * !1/1", "F 3 1");
    EXPECT_VIEW("F 1 3", "F 3 1 * !1/2", "F 3 0");
}

Test(program_view, a_second_vote_counts_at_rest_or_once_it_has_been_sent)
{
    EXPECT_VIEW("F 1 1", "F 1 3 *", "F 1 3 *", "F 1 1");
    EXPECT_VIEW("F 1 1", "F 1 3 * >3", "F 1 1 +3");
    EXPECT_VIEW("F 1 1", "F 1 3 * >3", "F 2 3 *", "F 2 0");
    EXPECT_VIEW("F 1 1", "F 1 3 * >3", "F 1 3 *", "F 1 3");
    EXPECT_VIEW("F 1 1", "F 1 3", "F 1 3");
}

Test(program_view, a_loss_of_entries_counts_at_rest)
{
    EXPECT_VIEW("F 1 0 aaaa 2", "F 1 0 a 2 *", "F 1 0 aaaa 2");
    EXPECT_VIEW("F 1 0 aaaa 2", "F 1 0 a 2 *", "F 1 0 aaaa 2 *",
                "F 1 0 aaaa 2");
    EXPECT_VIEW("F 1 0 aaaa 2", "F 1 0 a 2 *", "F 1 0 a 2", "F 1 0 a 1");
    EXPECT_VIEW("L 1 2 aaaa 2", "L 1 2 aab 2 *", "L 1 2 aaaa 2");
    EXPECT_VIEW("L 1 2 aaaa 2", "L 1 2 aab 2", "L 1 2 aab 2");
}

Test(program_view, entries_wait_for_their_term)
{
    EXPECT_VIEW("F 1 0 aa 0", "F 1 0 aab 0 *", "F 1 0 aa 0");
    EXPECT_VIEW("F 1 0 aa 0", "F 1 0 aab 0 *", "F 2 0 aab 0 *", "F 2 0 aab 0");
    EXPECT_VIEW("F 1 0 aa 0", "F 1 0 aab 0", "F 1 0 aab 0");
}

Test(program_view, a_log_that_no_node_has_counts_when_the_node_builds_on_it)
{
    EXPECT_VIEW("F 2 0 aaa 0", "F 2 0 aaab 0 *", "F 2 0 aaa 0");
    EXPECT_VIEW("F 2 0 aaa 0", "F 2 0 aaab 0 *", "F 2 0 aaabb 0 *",
                "F 2 0 aaabb 0");
    EXPECT_VIEW("F 2 0 aaa 0", "F 2 0 aaab 0", "F 2 0 aaab 0");
}

Test(program_view, half_a_compaction_counts_at_rest)
{
    EXPECT_VIEW("L 2 2 aabb 4", "L 2 2 AAbb 4 0 *", "L 2 2 aabb 4");
    EXPECT_VIEW("L 2 2 aabb 4", "L 2 2 aabb 4 4 *", "L 2 2 aabb 4");
    EXPECT_VIEW("L 2 2 aabb 4", "L 2 2 aabb 4 4 *", "L 2 2 AABBb 4 4 *",
                "L 2 2 aabbb 4");
    EXPECT_VIEW("L 2 2 aabb 4", "L 2 2 aabb 4 4", "L 2 2 aabb???? 4");
}

Test(program_view, a_leader_has_to_commit_the_entry_of_its_snapshot)
{
    static struct view_harness view;
    for (uint64_t commit = 2; commit <= 3; commit++) {
        view_begin(&view);
        report_state(&view, "L 1 2 aaa 2");
        view_look(&view,
                  &(struct variables){.role = SIM_LEADER,
                                      .term = 1,
                                      .vote = VIEW_SELF,
                                      .log = "aaa",
                                      .n_dropped = 3,
                                      .commit = commit,
                                      .snapshot = {.term = 1, .index = 3}},
                  true, SIM_NONE);
        cr_expect_eq(view.node.commit, commit);
        view_end(&view);
    }
}

Test(program_view, entries_that_conflict_with_a_snapshot_count_at_rest)
{
    EXPECT_VIEW("F 2 0 aaaa 2", "F 2 0 AAAa 2 3 *", "F 2 0 aaaa 2");
    EXPECT_VIEW("F 2 0 aaaa 2", "F 2 0 AAAa 2 3 *", "F 2 0 AAB 2 3 *",
                "F 2 0 aab 3");
    EXPECT_VIEW("F 2 0 aaaa 2", "F 2 0 AAAa 2 3 *", "F 2 0 AAAa 2 3",
                "F 2 0 aaba 3");
}

Test(program_view, a_commit_index_waits_for_its_entries)
{
    EXPECT_VIEW("F 2 0 aaaa 2", "F 2 0 aaaa 4 *", "F 2 0 aaaa 2");
    EXPECT_VIEW("F 2 0 aaaa 2", "F 2 0 aaaa 4", "F 2 0 aaaa 4");
    EXPECT_VIEW("F 2 0 aabb 2", "F 2 0 aabb 4 *", "F 2 0 aabb 4");
    EXPECT_VIEW("F 2 0 aa 1", "F 2 0 aa 4 *", "F 2 0 aa 1");
    EXPECT_VIEW("F 2 0 aa 1", "F 2 0 aa 4", "F 2 0 aa 2");
    EXPECT_VIEW("F 2 0 aa 1", "F 2 0 aa 0", "F 2 0 aa 0");
}

Test(program_view, names_the_role_of_a_raft)
{
    static const char *const names[][2] = {
        {"Follower", "follower"},
        {"F", "follower"},
        {"slave", "follower"},
        {"leaderless_follower", "follower"},
        {"FollowerOfLeader", "follower"},
        {"FollowerState(leaderId=0)", "follower"},
        {"x.leaderelection.FollowerState@1a", "follower"},
        {"Leader { followers: [2], term: 3 }", "leader"},
        {"leaderless", "follower"},
        {"NOT_LEADER", "follower"},
        {"non-leader", "follower"},
        {"waiting for leader", "follower"},
        {"PRE_CANDIDATE", "pre-candidate"},
        {"prevote", "pre-candidate"},
        {"PreElection", "pre-candidate"},
        {"c", "candidate"},
        {"leader_candidate", "candidate"},
        {"RaftRole.LEADER", "leader"},
        {"leading", "leader"},
        {"MASTER", "leader"},
        {"prepared_leader", "leader"},
        {"leader_with_followers", "leader"},
        {"l", "leader"},
        {"primary", "none"},
        {"0", "none"},
        {"", "none"},
    };
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        enum sim_role role = SIM_FOLLOWER;
        bool is_known = program__role_named(names[i][0], &role);
        cr_expect_str_eq(is_known ? sim_role_name(role) : "none", names[i][1],
                         "%s", names[i][0]);
    }
}
