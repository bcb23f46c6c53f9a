/* Tests each row of sim/engine/node/exemptions.def. An exemption relaxes a
 * check for nodes that may correctly do something unusual. The row's history
 * must pass, and must fail the relaxed check once the exemption is taken away.
 * The row's nearest defect must fail in spite of the exemption.
 *
 * A `struct paper` is a hand-written history of a cluster. Cases that need a
 * real one are in transcripts, the command-line tests in tests/commands/. */
#include <criterion/criterion.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/liveness/majority.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/memberships.h"
#include "sim/checks/rules/rules.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/internal.h"
#include "sim/configuration.h"
#include "sim/engine/node/program.h"
#include "sim/engine/node/traits.h"
#include "sim/explain/record/recorder.h"
#include "tests/sim/checks/safety/checker_harness.h"
#include "tests/support/sim_harness.h"

/* A case returns the name of the check or rule that fails, or this if none
 * does. */
#define PASSES "nothing"

/* What a case plays: the row's correct history, with or without the exemption,
 * or its nearest defect. */
enum variant { HISTORY, HISTORY_WITHOUT_EXEMPTION, DEFECT };

/* --- histories that the checker sees -------------------------------------- */

static const struct sim_program lent_storage_program = {.storage =
                                                            SIM_STORAGE_LENT};
static const struct sim_program synced_storage_program = {
    .storage = SIM_STORAGE_SYNCED};

#define LATE SIM_ASSUMES_LATE_MESSAGES

/* Without this function, properties about messages are not evaluated. */
static void classify(const uint8_t *bytes, size_t size,
                     struct sim_message *message)
{
    (void)bytes;
    (void)size;
    *message = (struct sim_message){.kind = SIM_MESSAGE_OTHER};
}

/* Returns a node type for `program`, or for an in-process node if that is
 * NULL. */
static struct sim_node_type type_of(const struct sim_program *program,
                                    uint32_t assumes)
{
    return (struct sim_node_type){.size = sizeof(struct sim_node_type),
                                  .name = "paper",
                                  .shows = SIM_SHOWS_ALL,
                                  .assumes = assumes,
                                  .classify = classify,
                                  .program = program};
}

static struct paper *start(struct sim_node_type type)
{
    struct paper *c = paper_start(3);
    sim_checker_set_type(c->checker, &type);
    return c;
}

/* Asserts that the flag `exemption` is set, and clears it for the variant
 * HISTORY_WITHOUT_EXEMPTION. */
#define WITHHOLD(exemption, variant)                                           \
    do {                                                                       \
        cr_assert(exemption, "the type does not have the exemption");          \
        (exemption) = (variant) != HISTORY_WITHOUT_EXEMPTION;                  \
    } while (0)

/* Frees the history, and returns the name of the failed check, or PASSES. */
static const char *finish(struct paper *c)
{
    const struct sim_violation *violation = sim_checker_violation(c->checker);
    const char *failed =
        violation != NULL ? sim_checker_failed_name(c->checker) : PASSES;
    /* Without its exemption, a type may fail a property that it hides. */
    memset(c->checker->hidden, 0, sizeof c->checker->hidden);
    paper_finish(c, violation != NULL ? violation->property : HOLDS);
    return failed;
}

static void vote(struct paper *c, uint32_t id, uint64_t term,
                 uint32_t candidate)
{
    paper_vote(c, id, term, candidate);
    paper_store(c, id);
}

/* Elects node `id` with its own vote and that of `voter`. */
static void elect(struct paper *c, uint32_t id, uint64_t term, uint32_t voter)
{
    vote(c, voter, term, id);
    paper_elect(c, id, term);
}

static const char *late_outputs(enum variant variant)
{
    struct paper *c = start(type_of(NULL, LATE));
    WITHHOLD(c->checker->exempt.late_outputs, variant);
    vote(c, 3, 1, 1);
    vote(c, 3, 2, 3);
    paper_grant(c, 3, variant == DEFECT ? 2 : 1, 1);
    return finish(c);
}

static const char *interleaving(enum variant variant)
{
    struct paper *c = start(type_of(&lent_storage_program, LATE));
    WITHHOLD(c->checker->exempt.interleaving, variant);
    paper_follow(c, 2, variant == DEFECT ? 1 : 2);
    paper_store(c, 2);
    paper_elect(c, 1, 1);
    return finish(c);
}

static const char *hidden_vote(enum variant variant)
{
    const struct sim_program program = {SIM_STORAGE_SYNCED, .hides_vote = true};
    struct paper *c = start(type_of(&program, 0));
    WITHHOLD(c->checker->exempt.hidden_vote, variant);
    paper_elect(c, 1, 1);
    if (variant == DEFECT) {
        paper_elect(c, 2, 1);
    }
    return finish(c);
}

/* Node 3 votes for node 1 in term 1, and shows `shown` in term 2. */
static struct paper *start_with_carried_vote(enum variant variant,
                                             uint32_t shown)
{
    struct paper *c = start(type_of(&lent_storage_program, 0));
    WITHHOLD(c->checker->exempt.carried_vote, variant);
    vote(c, 3, 1, 1);
    vote(c, 3, 2, shown);
    return c;
}

static const char *carried_vote(enum variant variant)
{
    struct paper *c = start_with_carried_vote(variant, 1);
    if (variant == DEFECT) {
        paper_grant(c, 3, 1, 2);
    }
    vote(c, 3, 2, 2);
    return finish(c);
}

static const char *own_vote(enum variant variant)
{
    struct paper *c = start(type_of(&synced_storage_program, 0));
    WITHHOLD(c->checker->exempt.own_vote, variant);
    vote(c, 1, 1, 1);
    if (variant == DEFECT) {
        elect(c, 1, 1, 2);
    }
    vote(c, 1, 1, 3);
    return finish(c);
}

static void step_of_leader(struct paper *c, const struct sim_input *input,
                           struct sim_outputs outputs, sim_tip before)
{
    struct paper_server *s = &c->servers[1];
    sim_checker_step(c->checker, &(struct sim_observation){
                                     .node = 1,
                                     .input = input,
                                     .outputs = &outputs,
                                     .kinds = sim_outputs_kinds(&outputs),
                                     .before = &s->view,
                                     .after = &s->view,
                                     .tip_before = before,
                                     .tip_after = s->tip});
}

static const char *unknown_index(enum variant variant)
{
    struct paper *c = start(type_of(&lent_storage_program, 0));
    WITHHOLD(c->checker->exempt.unknown_index, variant);
    elect(c, 1, 1, 2);
    struct sim_input input = {.kind = SIM_INPUT_PROPOSAL};
    input.proposal.data = (const uint8_t *)"a";
    input.proposal.size = 1;
    struct sim_output output = {.kind = SIM_OUTPUT_ACCEPTED};
    output.accepted.position.term = 1;
    sim_tip before = c->servers[1].tip;
    step_of_leader(c, &input, (struct sim_outputs){&output, 1}, before);
    paper_set_log(c, 1,
                  paper_extend(c, before, 1, variant == DEFECT ? "b" : "a"));
    step_of_leader(c, &(struct sim_input){.kind = SIM_INPUT_TIMER},
                   (struct sim_outputs){NULL, 0}, before);
    return finish(c);
}

/* The leader `id` of `term` stores a no-op as the first entry of its log. */
static sim_tip store_no_op(struct paper *c, uint32_t id, uint64_t term)
{
    struct sim_entry entry = {.term = term, .kind = SIM_ENTRY_INTERNAL};
    paper_hold(c, id, sim_log_tree_append(c->tree, SIM_ROOT, &entry, NULL));
    paper_store(c, id);
    return c->servers[id].tip;
}

static const char *hidden_log(enum variant variant)
{
    const struct sim_program program = {SIM_STORAGE_SYNCED, .hides_log = true};
    struct paper *c = start(type_of(&program, 0));
    WITHHOLD(c->checker->exempt.hidden_log, variant);
    for (uint32_t id = 1; id <= (variant == DEFECT ? 2 : 1); id++) {
        elect(c, id, id, id + 1);
        store_no_op(c, id, id);
        paper_commit(c, id, 1);
        paper_apply_own(c, id, 1);
    }
    return finish(c);
}

static const char *hidden_commit_index(enum variant variant)
{
    struct sim_node_type type = type_of(NULL, 0);
    type.features = SIM_FEATURE_SNAPSHOTS;
    type.shows &= ~(uint32_t)SIM_SHOWS_COMMIT_INDEX;
    struct paper *c = start(type);
    WITHHOLD(c->checker->exempt.hidden_commit_index, variant);
    elect(c, 1, 1, 2);
    sim_tip tip = store_no_op(c, 1, 1);
    if (variant != DEFECT) {
        paper_replicate(c, 1, 2);
    }
    sim_checker_snapshot(c->checker, 1, tip,
                         sim_memberships_of(c->memberships, tip));
    return finish(c);
}

static const char *members_at_commit(enum variant variant)
{
    struct paper *c = paper_start_with_leader(1);
    struct paper_server *s = &c->servers[3];
    struct sim_configuration members = s->members;
    sim_set_remove(&members.voters, 2);
    paper_change(c, 1, &members);
    paper_store(c, 1);
    paper_replicate(c, 1, 3);
    struct sim_node_type type = type_of(NULL, SIM_ASSUMES_MEMBERS_AT_COMMIT);
    sim_checker_set_type(c->checker, &type);
    WITHHOLD(c->checker->exempt.members_at_commit, variant);
    for (uint64_t index = 1; variant == DEFECT && index <= 4; index++) {
        paper_commit(c, 3, index);
        paper_apply_own(c, 3, index);
    }
    s->view.configuration = (struct sim_position){0, 0};
    s->members = c->servers[2].members;
    paper_observe(c, 3, s->tip, NULL);
    return finish(c);
}

static const char *commits_on_half(enum variant variant)
{
    struct paper *c = paper_start_with_leader(3);
    struct sim_configuration members = c->servers[1].members;
    struct sim_node_type type = type_of(NULL, SIM_ASSUMES_COMMITS_ON_HALF);
    sim_checker_set_type(c->checker, &type);
    WITHHOLD(c->checker->exempt.commits_on_half, variant);
    sim_set_remove(&members.voters, 3);
    paper_change(c, 1, &members);
    paper_store(c, 1);
    if (variant != DEFECT) {
        paper_replicate(c, 1, 2);
        paper_commit(c, 1, 4);
    }
    paper_append(c, 1, "d");
    paper_store(c, 1);
    paper_commit(c, 1, 5);
    return finish(c);
}

static const char *failed_write(enum variant variant)
{
    struct paper *c = start(type_of(&synced_storage_program, 0));
    elect(c, 1, 1, 2);
    paper_append(c, 1, "a");
    paper_store(c, 1);
    paper_replicate(c, 1, 2);
    paper_replicate(c, 1, 3);
    paper_commit(c, 1, 1);
    if (variant == DEFECT) {
        paper_acknowledge(c, 3, 1, 1, 1);
    }
    if (variant != HISTORY_WITHOUT_EXEMPTION) {
        sim_checker_disk_failed(c->checker, 3);
    }
    sim_checker_durable(c->checker, 3, SIM_ROOT, c->servers[3].disk);
    paper_hold(c, 3, SIM_ROOT);
    return finish(c);
}

static const char *damaged_file(enum variant variant)
{
    struct paper *c = start(type_of(&synced_storage_program, 0));
    struct paper_server *s = &c->servers[3];
    vote(c, 3, 1, 1);
    paper_grant(c, 3, 1, 1);
    paper_crash(c, 3);
    s->disk.vote = SIM_NONE;
    if (variant != HISTORY_WITHOUT_EXEMPTION) {
        sim_checker_forgive(c->checker, 3, SIM_ROOT);
    }
    sim_checker_recover(c->checker, 3, SIM_ROOT, s->disk);
    paper_boot(c, 3);
    if (variant == DEFECT) {
        vote(c, 3, 1, 2);
    }
    return finish(c);
}

/* --- histories that the rules see ----------------------------------------- */

/* A program starts with a snapshot of a command and an entry of `kind`, and
 * restores the state after the index `restored`. */
static const char *start_from_snapshot(enum sim_entry_kind kind,
                                       uint64_t restored, bool may_skip,
                                       struct sim_node_exemptions exempt)
{
    const struct sim_node_type type = type_of(&synced_storage_program, 0);
    struct paper *c = paper_start(1);
    const struct sim_entry entry = {.term = 1, .kind = kind};
    sim_tip tip = sim_log_tree_append(
        c->tree, paper_extend(c, SIM_ROOT, 1, "a"), &entry, NULL);
    struct sim_position last = sim_log_tree_position(c->tree, tip);
    const struct sim_view view = {.hard_state.term = 1,
                                  .last = last,
                                  .snapshot = last,
                                  .commit_index = last.index};
    struct sim_output restore = {.kind = SIM_OUTPUT_RESTORE};
    restore.restore.position =
        (struct sim_position){.term = 1, .index = restored};
    struct sim_recorder *rec =
        sim_recorder_new(c->tree, c->memberships, 1, false);
    sim_recorder_set_node(rec, 1, &type, NULL);
    rec->machines[1].traits.exempt.skipped_entries &= may_skip;
    sim_recorder_boot(rec, 1, tip, view.hard_state, &view, last.index + 1);
    sim_recorder_exempt(rec, 1, exempt);
    sim_recorder_step(
        rec,
        &(struct sim_observation){
            .step = 1,
            .node = 1,
            .input = &(struct sim_input){.kind = SIM_INPUT_START},
            .outputs = &(struct sim_outputs){&restore, restored > 0},
            .after = &view,
            .tip_after = tip},
        REC_NONE);
    const struct sim_rule *rule =
        sim_rules_check_record(rec, (uint32_t)rec->n_records - 1, NULL);
    sim_recorder_free(rec);
    finish(c);
    return rule != NULL ? rule->name : PASSES;
}

static const char *skipped_entries(enum variant variant)
{
    return start_from_snapshot(
        variant == DEFECT ? SIM_ENTRY_COMMAND : SIM_ENTRY_INTERNAL, 1,
        variant != HISTORY_WITHOUT_EXEMPTION, (struct sim_node_exemptions){0});
}

static const char *ended(enum variant variant)
{
    return start_from_snapshot(
        SIM_ENTRY_COMMAND, 0, true,
        (struct sim_node_exemptions){.failed_write = true,
                                     .ended = variant == HISTORY});
}

/* --- faults that stay ----------------------------------------------------- */

/* Node 3 stays behind, which fails the check if the node has to follow. */
static const char *call_timeouts(enum variant variant)
{
    struct rig *rig =
        rig_new("{'description': 'x', 'nodes': 3, 'network': {'delay': '1ms'}, "
                "'faults': [{'at': '9s', 'expire_timer': 1},"
                " {'at': '9s', 'disk': {'nodes': 3, 'fsync': '60ms'}},"
                " {'at': '9s', 'link': {'from': 1, 'to': 3, 'delay': '3ms'}}]}",
                1, NULL);
    const struct sim_node_type type = type_of(&lent_storage_program, LATE);
    rig_do(rig, 0);
    cr_assert_eq(rig_find_leader(rig), 1);
    rig_do(rig, variant == DEFECT ? 2 : 1);
    rig->cluster->traits.exempt = sim_traits_of(&type).exempt;
    WITHHOLD(rig->cluster->traits.exempt.call_timeouts, variant);
    struct sim_tolerance tolerance = {.cluster = rig->cluster,
                                      .injector = rig->injector};
    cr_assert(sim_majority_tolerates_faults(&tolerance));
    rig_free(rig);
    return sim_set_has(&tolerance.following, 3)
               ? sim_check_name(SIM_CHECK_FOLLOWER_LEFT_BEHIND)
               : PASSES;
}

/* --- the rows and their cases --------------------------------------------- */

/* The rows of exemptions.def, whose first comment describes the fields. */
static const struct row {
    const char *name, *history, *relaxes, *defect, *found_by;
} rows[] = {
#define OF_TYPE(name, granted, ...) {#name, __VA_ARGS__},
#define AFTER_EVENT(name, ...) {#name, __VA_ARGS__},
#include "sim/engine/node/exemptions.def"
};

/* How each exemption is tested. */
static const struct cases {
    const char *name;
    const char *(*run)(enum variant variant);
    /* Without `run`: a transcript, and how the titles of its cases begin. */
    const char *transcript, *history, *defect;
} cases[] = {
    {"late_outputs", .run = late_outputs},
    {"interleaving", .run = interleaving},
    {"hidden_vote", .run = hidden_vote},
    {"carried_vote", .run = carried_vote},
    {"own_vote", .run = own_vote},
    {"unknown_index", .run = unknown_index},
    {"hidden_log", .run = hidden_log},
    {"hidden_commit_index", .run = hidden_commit_index},
    {"members_at_commit", .run = members_at_commit},
    {"commits_on_half", .run = commits_on_half},
    {"skipped_entries", .run = skipped_entries},
    {"call_timeouts", .run = call_timeouts},
    {"failed_write", .run = failed_write},
    {"ended", .run = ended},
    {"damaged_file", .run = damaged_file},
    {"own_entries", NULL, "tests/commands/traits.t",
     "## A leader may append entries of its own",
     "## A leader may append entries of its own"},
    {"drops_requests", NULL, "tests/commands/lost_requests.t",
     "## A Raft may declare that it drops",
     "## A Raft may declare that it drops"},
    {"stale_reads", NULL, "tests/commands/node_native_stale.t",
     "## An old value is", "## An acknowledged write that is lost fails"},
    {"failed_call", NULL, "tests/commands/library_calls.t",
     "## A library that handles each error", "## An ignored error"},
    {"exited", NULL, "tests/commands/node_native_ends.t",
     "## A server that exits on purpose", "## A member that keeps exiting"},
    {"removed", NULL, "tests/commands/node_native_admin.t",
     "## A removed node may exit", "## A removed node may exit"},
};

/* Returns whether the transcript's case with this title contains `one` or
 * `other`. */
static bool case_contains(const char *transcript, const char *title,
                          const char *one, const char *other)
{
    char *text = harness_read_file(transcript, NULL);
    char *begin = strstr(text, title);
    cr_assert_not_null(begin, "%s has no case \"%s\"", transcript, title);
    char *end = strstr(begin, "\n## ");
    if (end != NULL) {
        *end = '\0';
    }
    bool has = strstr(begin, one) != NULL || strstr(begin, other) != NULL;
    free(text);
    return has;
}

static void expect_cases(const struct row *row, const struct cases *of)
{
    if (of->run == NULL) {
        cr_expect(sim_check_named(row->relaxes) != SIM_CHECK_COUNT ||
                      sim_rule_named(row->relaxes) != NULL,
                  "%s", row->relaxes);
        cr_expect(sim_check_named(row->found_by) != SIM_CHECK_COUNT, "%s",
                  row->found_by);
        cr_expect(case_contains(of->transcript, of->history,
                                "\n  AS EXPECTED\n",
                                "\n  \"verdict\":\"as_expected\"\n"),
                  "%s", row->history);
        cr_expect(
            case_contains(of->transcript, of->defect, "\n  [1]\n", "\n  [3]\n"),
            "%s", row->defect);
        return;
    }
    const char *expected[] = {[HISTORY] = PASSES,
                              [HISTORY_WITHOUT_EXEMPTION] = row->relaxes,
                              [DEFECT] = row->found_by};
    for (enum variant variant = HISTORY; variant <= DEFECT; variant++) {
        const char *failed = of->run(variant);
        cr_expect_str_eq(failed, expected[variant], "%s: %s fails, and not %s",
                         row->name, failed, expected[variant]);
    }
}

Test(exemptions, each_lets_its_history_pass_but_not_its_nearest_defect)
{
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        size_t k = 0;
        while (k < sizeof cases / sizeof *cases &&
               strcmp(cases[k].name, rows[i].name) != 0) {
            k++;
        }
        cr_assert_lt(k, sizeof cases / sizeof *cases, "%s has no cases",
                     rows[i].name);
        expect_cases(&rows[i], &cases[k]);
    }
}

/* --- further cases -------------------------------------------------------- */

/* Returns the exemptions of a type, each with a space after it. */
static struct sim_phrase names_of(struct sim_traits traits)
{
    struct sim_phrase names;
    struct sim_text text = sim_text_in(names.text, sizeof names.text);
#undef OF_TYPE
#undef AFTER_EVENT
#define OF_TYPE(name, ...)                                                     \
    sim_text_put(&text, traits.exempt.name ? #name " " : "");
#define AFTER_EVENT(...)
#include "sim/engine/node/exemptions.def"
    return names;
}
#include "tests/support/phrases.h"

Test(exemptions, the_built_in_library_has_none)
{
    const struct sim_traits traits = sim_traits_of(&sim_raft_node_type);
    expect_phrase(names_of(traits), "");
}

Test(exemptions, an_adapter_of_an_earlier_release_has_none_of_a_program)
{
    struct sim_node_type type = type_of(&synced_storage_program, LATE);
    type.size = offsetof(struct sim_node_type, program);
    const struct sim_traits traits = sim_traits_of(&type);
    expect_phrase(names_of(traits), "late_outputs ");
    cr_expect_not(traits.has_threads);
    cr_expect_not(traits.owns_storage);
}

Test(exemptions, a_program_without_threads_or_storage_has_not_theirs)
{
    const struct sim_node_type type = type_of(&lent_storage_program, 0);
    const struct sim_traits traits = sim_traits_of(&type);
    expect_phrase(names_of(traits),
                  "carried_vote unknown_index skipped_entries own_entries ");
}

Test(exemptions, a_vote_is_not_carried_if_it_was_needed_or_is_new)
{
    struct paper *needed = start_with_carried_vote(DEFECT, 1);
    paper_elect(needed, 1, 2);
    vote(needed, 3, 2, 2);
    paper_finish(needed, SIM_ONE_VOTE_PER_TERM);

    struct paper *changed = start_with_carried_vote(DEFECT, 2);
    vote(changed, 3, 2, 1);
    paper_finish(changed, SIM_ONE_VOTE_PER_TERM);
}

/* Node 3 is in term 1, and may have voted for node 1 without showing it. */
static struct paper *vote_unshown(void)
{
    struct paper *c = start(type_of(&synced_storage_program, LATE));
    paper_follow(c, 3, 1);
    paper_store(c, 3);
    sim_checker_unshown_vote(c->checker, 3, (struct sim_hard_state){1, 1});
    return c;
}

Test(exemptions, an_unshown_vote_counts_against_its_node_only_if_it_was_needed)
{
    struct paper *unused = vote_unshown();
    vote(unused, 3, 1, 2);
    paper_finish(unused, HOLDS);

    struct paper *won = vote_unshown();
    paper_elect(won, 1, 1);
    paper_finish(won, HOLDS);

    struct paper *needed = vote_unshown();
    paper_elect(needed, 1, 1);
    vote(needed, 3, 1, 2);
    paper_finish(needed, SIM_ONE_VOTE_PER_TERM);

    struct paper *shown = vote_unshown();
    vote(shown, 3, 1, 1);
    vote(shown, 3, 1, 2);
    paper_finish(shown, SIM_ONE_VOTE_PER_TERM);
}

/* Node 3 acknowledges an entry of term 1, follows the leader of term 2, and
 * restarts without that entry. */
static const char *restart_without_entry(bool new_leader_has_it)
{
    const struct sim_node_type type = type_of(&synced_storage_program, 0);
    struct paper *c = paper_start(5);
    sim_checker_set_type(c->checker, &type);
    vote(c, 3, 1, 1);
    elect(c, 1, 1, 2);
    paper_append(c, 1, "a");
    paper_store(c, 1);
    paper_replicate(c, 1, 3);
    paper_acknowledge(c, 3, 1, 1, 1);
    if (new_leader_has_it) {
        paper_replicate(c, 1, 2);
    }
    vote(c, 4, 2, 2);
    elect(c, 2, 2, 5);
    paper_follow(c, 3, 2);
    paper_store(c, 3);
    paper_crash(c, 3);
    sim_checker_recover(c->checker, 3, SIM_ROOT, c->servers[3].disk);
    return finish(c);
}

Test(exemptions, a_restart_may_lack_only_entries_that_a_new_leader_overrules)
{
    cr_expect_str_eq(restart_without_entry(false), PASSES);
    cr_expect_str_eq(restart_without_entry(true),
                     "durable_before_acknowledged.entries_forgotten");
}
