/* Whatever a node hands to sim/library.h, the run ends with a verdict, and can
 * be explained. The node is a correct Raft whose adapter now and then changes a
 * value, or makes a call that the library has not asked for. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "sim/answers.h"
#include "sim/base/json_write.h"
#include "sim/configuration.h"
#include "sim/engine/random/recording.h"
#include "sim/engine/run/records.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/why/why.h"
#include "sim/library.h"
#include "sim/scenario/parsed.h"
#include "tests/support/effort.h"
#include "tests/support/sim_harness.h"

/* A run makes only some kinds of mistake, so that those which are found at once
 * do not hide the others. */
enum mistake {
    IN_VOTE,
    IN_ENTRY,
    IN_APPLY,
    IN_SNAPSHOT,
    IN_RESTORE,
    IN_SUMMARY,
    IN_TIMER,
    IN_ANSWER,
    IN_VIEW,
    IN_MEMBERS,
    EXTRA_CALL,
    MISTAKE_COUNT
};

static struct {
    uint64_t random_state;
    uint32_t kinds;   /* A bit for each enum mistake. */
    uint32_t one_in;  /* How rare a mistake is. */
    uint32_t spared;  /* So many more values stay right. */
    bool has_members; /* Each no-op is then saved as a change. */
} plan;

static uint32_t below(uint32_t limit)
{
    return (uint32_t)sim_answers_random(&plan.random_state) % limit;
}

static bool errs(enum mistake kind)
{
    if (plan.spared > 0) {
        plan.spared--;
        return false;
    }
    return (plan.kinds >> kind & 1) != 0 && below(plan.one_in) == 0;
}

static uint64_t other_than(uint64_t value)
{
    const uint64_t values[] = {
        0,         1,         value - 1, value + 1,  value - below(8),
        value / 2, value + 2, value * 2, UINT32_MAX, UINT64_MAX};
    return values[below(sizeof values / sizeof *values)];
}

static uint64_t vary(enum mistake kind, uint64_t value)
{
    return errs(kind) ? other_than(value) : value;
}

static uint32_t vary_32(enum mistake kind, uint32_t value)
{
    return (uint32_t)vary(kind, value);
}

/* raftsim cannot tell where a buffer ends, so a size only shrinks. */
static size_t vary_size(enum mistake kind, size_t size)
{
    return errs(kind) ? size / 2 * below(2) : size;
}

static struct sim_position vary_position(enum mistake kind,
                                         struct sim_position position)
{
    position.term = vary(kind, position.term);
    position.index = vary(kind, position.index);
    return position;
}

static struct sim_configuration vary_members(const void *node, uint64_t index)
{
    struct sim_configuration members =
        sim_adapter_members(node, vary(IN_MEMBERS, index));
    struct sim_set *sets[] = {&members.voters, &members.old_voters,
                              &members.learners, &members.witnesses};
    if (errs(IN_MEMBERS)) {
        members.voters = (struct sim_set){{0}};
    }
    if (errs(IN_MEMBERS)) {
        struct sim_set *set = sets[below(4)];
        sim_set_add(set, below(2) == 0 ? 1 + below(5) : SIM_MAX_NODES);
    }
    return members;
}

/* --- the calls of the adapter --------------------------------------------- */

static void wrong_vote(void *node, uint64_t term, uint32_t vote)
{
    term = vary(IN_VOTE, term);
    sim_adapter_save_vote(node, term, vary_32(IN_VOTE, vote));
}

static void wrong_change(void *node, struct sim_position at)
{
    if (at.term % 2 == 0) {
        struct sim_configuration members = vary_members(node, at.index - 1);
        sim_adapter_save_members(node, at.index, at.term, &members, NULL, 0);
    } else {
        uint32_t server = vary_32(IN_MEMBERS, 1);
        uint32_t role = vary_32(IN_MEMBERS, SIM_VOTER);
        sim_adapter_save_change(node, at.index, at.term, server,
                                (enum sim_member_role)role, NULL, 0);
    }
}

static void wrong_entry(void *node, uint64_t index, uint64_t term,
                        const void *command, size_t size)
{
    struct sim_position at =
        vary_position(IN_ENTRY, (struct sim_position){term, index});
    if (sim_adapter_save_fails(node) && !errs(IN_ENTRY)) {
        sim_adapter_stop(node, "a save has failed");
    } else if (plan.has_members && size == 0) {
        wrong_change(node, at);
    } else if (!errs(IN_ENTRY)) {
        sim_adapter_save_entry(node, at.index, at.term, command,
                               vary_size(IN_ENTRY, size));
    }
}

static void wrong_apply(void *node, uint64_t index, uint64_t term,
                        const void *command, size_t size)
{
    struct sim_position at =
        vary_position(IN_APPLY, (struct sim_position){term, index});
    sim_adapter_apply(node, at.index, at.term, command,
                      vary_size(IN_APPLY, size));
}

static void wrong_snapshot(void *node, const struct sim_snapshot *snapshot,
                           uint64_t keep_from)
{
    struct sim_snapshot saved = *snapshot;
    saved.position = vary_position(IN_SNAPSHOT, saved.position);
    saved.image_size = vary_size(IN_SNAPSHOT, saved.image_size);
    if (plan.has_members != errs(IN_MEMBERS)) {
        struct sim_configuration members = vary_members(node, 0);
        sim_adapter_save_snapshot_with_members(
            node, &saved, vary(IN_SNAPSHOT, keep_from), &members);
    } else if (!errs(IN_SNAPSHOT)) {
        sim_adapter_save_snapshot(node, &saved, vary(IN_SNAPSHOT, keep_from));
    }
}

static void wrong_restore(void *node, const struct sim_snapshot *snapshot)
{
    struct sim_snapshot restored = *snapshot;
    restored.position = vary_position(IN_RESTORE, restored.position);
    restored.image_size = vary_size(IN_RESTORE, restored.image_size);
    if (!errs(IN_RESTORE)) {
        sim_adapter_restore(node, &restored);
    }
}

static void wrong_send(void *node, uint32_t to,
                       const struct sim_message *summary)
{
    struct sim_message said = *summary;
    if (errs(IN_SUMMARY)) {
        said.kind = (enum sim_message_kind)below(SIM_MESSAGE_KIND_COUNT + 1);
    }
    said.term = vary(IN_SUMMARY, said.term);
    said.granted ^= errs(IN_SUMMARY);
    said.match_index = vary(IN_SUMMARY, said.match_index);
    said.n_entries = vary_32(IN_SUMMARY, said.n_entries);
    said.place = vary_position(IN_SUMMARY, said.place);
    said.offset = vary(IN_SUMMARY, said.offset);
    said.commit_index = vary(IN_SUMMARY, said.commit_index);
    to = vary_32(IN_SUMMARY, to);
    if (!sim_adapter_send_fails(node, to)) {
        sim_adapter_send(node, to, &said);
    }
}

static void wrong_timer(void *node, uint64_t delay_us)
{
    sim_adapter_set_timer(node, vary(IN_TIMER, delay_us));
}

#define raft_new example_new /* raft/ has these two names too. */
#define raft_free example_free
#define sim_adapter_save_vote wrong_vote
#define sim_adapter_save_entry wrong_entry
#define sim_adapter_apply wrong_apply
#define sim_adapter_save_snapshot wrong_snapshot
#define sim_adapter_restore wrong_restore
#define sim_adapter_send wrong_send
#define sim_adapter_set_timer wrong_timer
// NOLINTNEXTLINE(bugprone-suspicious-include): this redirects its calls.
#include "tests/nodes/snapshot_library.c"

static void make_extra_call(struct sim_adapter *node)
{
    const struct server *server = node->raft;
    const struct raft *raft = server->raft;
    uint64_t index = other_than(raft->last_index);
    struct sim_snapshot snapshot = server->snapshot;
    if (index <= raft->last_index && below(2) == 0) {
        snapshot.position = (struct sim_position){raft->log[index].term, index};
    }

    switch (below(10)) {
    case 0:
        sim_adapter_truncate(node, index);
        break;
    case 1:
        wrong_entry(node, index, raft->term, "x", below(2));
        break;
    case 2:
        wrong_apply(node, index, raft->term, "x", below(2));
        break;
    case 3:
        wrong_snapshot(node, &snapshot, other_than(snapshot.position.index));
        break;
    case 4:
        wrong_restore(node, &snapshot);
        break;
    case 5:
        wrong_vote(node, other_than(raft->term), raft->leader);
        break;
    case 6:
        sim_answers_ready(&node->answers, other_than(1), index);
        break;
    case 7:
        wrong_change(node, (struct sim_position){raft->term, index});
        break;
    case 8:
        sim_adapter_stop(node, "it has no reason");
        break;
    default:
        sim_answers_reject(&node->answers, other_than(1), SIM_LATER, SIM_NONE);
    }
}

static void make_extra_calls(struct sim_adapter *node)
{
    for (uint32_t n = errs(EXTRA_CALL) ? 1 + below(3) : 0; n > 0; n--) {
        make_extra_call(node);
    }
}

/* --- the functions that raftsim calls ------------------------------------- */

static void wrong_receive(struct sim_adapter *node, uint32_t from)
{
    make_extra_calls(node);
    receive(node, from);
    make_extra_calls(node);
}

static uint64_t wrong_propose(struct sim_adapter *node, const void *command,
                              size_t size)
{
    make_extra_calls(node);
    uint64_t index = propose(node, command, vary_size(IN_ANSWER, size));
    return vary(IN_ANSWER, index);
}

static uint64_t wrong_request(struct sim_adapter *node,
                              const struct sim_change *change)
{
    (void)change;
    return errs(IN_MEMBERS) ? propose(node, NULL, 0) : vary(IN_ANSWER, 0);
}

static void wrong_members(const struct sim_adapter *node,
                          struct sim_configuration *members)
{
    *members = vary_members(node, node->answers.end);
}

static void wrong_inspect(const struct sim_adapter *node, struct sim_view *view)
{
    const struct server *server = node->raft;
    const struct raft *raft = server->raft;
    struct sim_position last = {raft->log[raft->last_index].term,
                                raft->last_index};
    inspect(node, view);
    view->role = (enum sim_role)vary_32(IN_VIEW, view->role);
    view->hard_state.term = vary(IN_VIEW, view->hard_state.term);
    view->hard_state.vote = vary_32(IN_VIEW, view->hard_state.vote);
    view->leader = vary_32(IN_VIEW, view->leader);
    view->commit_index = vary(IN_VIEW, view->commit_index);
    view->last = vary_position(IN_VIEW, last);
    view->last_applied = vary(IN_VIEW, raft->last_applied);
    view->snapshot = vary_position(IN_VIEW, server->snapshot.position);
    view->configuration = vary_position(IN_VIEW, (struct sim_position){0, 0});
}

static struct sim_library wrong_library;
static struct sim_node_type wrong_type;

static struct sim_node *wrong_create(const struct sim_node_options *options,
                                     const struct sim_image *image)
{
    return sim_adapter__create(&wrong_type, &wrong_library, options, image);
}

/* --- the runs ------------------------------------------------------------- */

static void draw_node(void)
{
    plan.kinds = 1u << below(MISTAKE_COUNT);
    plan.kinds |= 1u << below(MISTAKE_COUNT);
    plan.one_in = 2u << below(8);
    plan.spared = below(2) == 0 ? below(20000) : 0;
    plan.has_members = below(3) == 0;

    wrong_library = library;
    wrong_library.change = plan.has_members ? wrong_request : NULL;
    wrong_library.members =
        plan.has_members && below(2) == 0 ? wrong_members : NULL;
    wrong_library.type.features |=
        SIM_FEATURE_FAILED_SAVES | SIM_FEATURE_FAILED_SENDS;
    wrong_library.start = make_extra_calls;
    wrong_library.receive = wrong_receive;
    wrong_library.propose = wrong_propose;
    wrong_library.inspect = wrong_inspect;
    wrong_library.type.shows = below(2) == 0 ? below(SIM_SHOWS_ALL + 1) : 0;
    wrong_library.type.assumes = below(4) == 0 ? SIM_ASSUMES_LATE_MESSAGES : 0;
    wrong_library.type.promises = below(4) == 0 ? SIM_PROMISES_ALL : 0;
    wrong_type = sim_adapter__type(&wrong_library);
    wrong_type.create = wrong_create;
}

static struct sim_scenario *draw_scenario(uint64_t seed, bool keeps_rules)
{
    char text[1024];
    uint32_t n_nodes = 1 + below(4);
    uint32_t kept = below(3) * 4;
    snprintf(text, sizeof text,
             "{'nodes': %u, 'duration': '1500ms', 'clients': 2,"
             " 'snapshots': {'every': 6, 'keep': %u},"
             " 'faults': [{'at': '400ms', 'crash': 1, 'for': '150ms'},"
             "  {'at': '600ms', 'remove': 'a follower', 'optional': true},"
             "  {'at': '650ms', 'for': '400ms', 'optional': true,"
             "   'fail_calls': {'nodes': 1, 'saves': '5%%', 'sends': '5%%'}},"
             "  {'at': '700ms', 'crash': 'leader', 'for': '100ms'},"
             "  {'at': '1100ms', 'crash': 'all', 'for': '10ms'}],"
             " 'expect': {'keeps_rules': %s, 'keeps_promises': true,"
             "  'progress_within': '2s'}}",
             n_nodes, kept, keeps_rules ? "true" : "false");
    return harness_parse(text, seed);
}

static void explain(struct sim_simulation *simulation)
{
    struct sim_why_story story;
    if (!sim_simulation_tell_why(simulation, 20, &story) &&
        !sim_simulation_tell_missed(simulation, 20, &story)) {
        return;
    }
    struct sim_blame blame;
    sim_simulation_blame(simulation, &story, &blame);

    struct sim_json_writer json = {0};
    sim_json_open_object(&json, NULL);
    sim_simulation_put_evidence(simulation, &story, &json, "evidence");
    sim_simulation_put_records(simulation, &json, "records");
    sim_simulation_put_timers(simulation, &json, "timers");
    sim_json_writer_clear(&json);
    sim_why_story_free(&story);
}

static void ignore_line(struct sim_trace_sink *sink, const char *line,
                        size_t size)
{
    (void)sink;
    (void)line;
    (void)size;
}

/* Only a run that is not explained frees old entries, so both kinds are made.
 */
static enum sim_verdict run_seed(uint64_t seed)
{
    struct sim_trace_sink sink = {.line = ignore_line};
    plan.random_state = seed;
    draw_node();
    struct sim_run_options options = {
        .seed = seed,
        .node_type = &wrong_type,
        .checks = seed % 11 != 0,
        .explain = seed % 11 != 0 && seed % 3 != 0,
        .trace = seed % 7 == 0 ? &sink : NULL,
        .trace_format = (enum sim_trace_format)(seed % 2),
        .recording = seed % 5 == 0 ? sim_recording_new() : NULL,
        .max_steps = 5000,
        .reclaim_every = 4};
    struct sim_scenario *scenario = draw_scenario(seed, options.explain);
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);

    enum sim_verdict verdict = SIM_VERDICT_RUNNING;
    while (verdict == SIM_VERDICT_RUNNING) {
        verdict = sim_simulation_advance(simulation, UINT64_MAX);
    }
    if (options.explain) {
        explain(simulation);
    }

    sim_simulation_free(simulation);
    sim_recording_free(options.recording);
    sim_scenario_free(scenario);
    return verdict;
}

Test(wrong_outputs, end_a_run_with_a_verdict)
{
    unsigned runs[SIM_VERDICT_TIME_LIMIT + 1] = {0};
    for (uint64_t seed = 1; seed <= effort(2000); seed++) {
        runs[run_seed(seed)]++;
    }
    cr_expect_gt(runs[SIM_VERDICT_AS_EXPECTED], 0);
    cr_expect_gt(runs[SIM_VERDICT_UNEXPECTED], 0);
    cr_expect_gt(runs[SIM_VERDICT_CONTRACT], 0);
}
