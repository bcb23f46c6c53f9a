/* The search for failures: a probe, the topics, then the swarms. Each is a plan
 * (tools/jobs/plan.h), so outcomes come in the same order for any number of
 * workers. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/faults/asks.h"
#include "tools/cli/input.h"
#include "tools/cli/shipped.h"
#include "tools/cli/wall_clock.h"
#include "tools/commands/test/test.h"
#include "tools/load/program.h"
#include "tools/run/adapt.h"

/* A topic's turn: few enough seeds that each topic soon has some. */
#define TOPIC_BATCH 5u

/* A run of a topic takes milliseconds, unless the nodes are programs. */
#define TOPIC_SILENCE_US UINT64_C(5000000)

/* With so many runs, a topic has had 3, 4 and 5 nodes. */
#define N_SIZES 3u

/* The time is divided into so many parts. The probe gets at most PROBE_PARTS,
 * and topics begin no batch after TOPIC_PARTS. The search leaves one part for
 * the evidence, and two more for each finding, up to MAX_EVIDENCE_PARTS. */
#define PARTS 20u
#define PROBE_PARTS 5u
#define TOPIC_PARTS 9u
#define MAX_EVIDENCE_PARTS 8u

struct stage {
    struct plan plan;
    struct test *test;
    struct plan_item *items;
    uint64_t *places; /* by item: see test_item() */
    struct arguments names;
    uint64_t n_before;  /* runs of earlier stages */
    uint64_t max_parts; /* of the time, in all */
    bool is_late;
};

static uint64_t least(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

uint64_t test_left_us(const struct test *test)
{
    uint64_t gone_us = wall_clock_us() - test->bar.started_us;
    return test->time_us == 0        ? UINT64_MAX
           : gone_us < test->time_us ? test->time_us - gone_us
                                     : 0;
}

/* Places from that of the last topic on are swarms. */
static uint32_t topic_at(uint64_t place)
{
    return place < test_n_topics ? (uint32_t)place : test_n_topics - 1;
}

static bool is_swarm(uint64_t place)
{
    return place >= test_n_topics - 1;
}

struct plan_item test_item(const struct test *test, uint64_t place,
                           const char *name)
{
    char *path = sim_format("%s/%s%s.json", test->folder,
                            is_swarm(place) ? "" : "test/", name);
    struct plan_item item = {test->request, test->type, .path = path};
    item.request.portable = true;
    item.request.brief = true;
    item.request.rules = true;
    item.request.election_timeout_us = test->verdict.election_timeout_us;
    item.request.double_check = test_topics[topic_at(place)].twice ? 1 : 0;
    item.request.allow = (struct arguments){0}; /* they are findings too */
    item.request.failures = NULL;
    return item;
}

/* --- outcomes ------------------------------------------------------------- */

static char *sentence_of(const struct outcome *outcome)
{
    const struct outcome_failure *failure = outcome->failure;
    enum failure_type type = failure->id.type;
    if (type == FAILURE_VIOLATION) {
        return sim_strdup(failure->detail);
    }
    if (type == FAILURE_EXPECTATION) {
        return sim_format("No property was violated, but %s.", failure->unmet);
    }
    if (failure_is_hang(&failure->id)) {
        return sim_format(
            "The node hangs, or needs a longer --max-wall-time: %s.",
            failure->problem);
    }
    if (type == FAILURE_DIED) {
        return sim_format("The node died: %s.", failure->problem);
    }
    if (failure_is_crash(&failure->id)) {
        return sim_format("On %s.", failure->problem);
    }
    return sim_format("The %s %s.",
                      type == FAILURE_CONTRACT ? "node" : "run is",
                      failure->problem);
}

static uint64_t hash_of(const char *name, const struct outcome *outcome)
{
    const char *check = outcome->failure != NULL
                            ? failure_check_name(&outcome->failure->id)
                            : "";
    struct sim_hash hash = {0};
    sim_hash_bytes(&hash, (const uint8_t *)name, strlen(name));
    sim_hash_word(&hash, outcome->seed);
    sim_hash_bytes(&hash, (const uint8_t *)outcome->hash,
                   strlen(outcome->hash));
    sim_hash_bytes(&hash, (const uint8_t *)check, strlen(check));
    return sim_hash_value(&hash);
}

static void take_run(struct test *test, uint64_t place, const char *name,
                     const struct outcome *outcome)
{
    struct test_verdict *verdict = &test->verdict;
    verdict->runs[topic_at(place)]++;
    verdict->digest += hash_of(name, outcome);
    if (outcome->failure == NULL) {
        return;
    }
    const struct failure *id = &outcome->failure->id;
    struct test_finding finding = {
        .id = *id,
        .result = test_result_of(id),
        .is_allowed = failure_is_allowed(id, &test->request.allow),
        .example = {.place = place,
                    .steps = outcome->steps,
                    .seed = outcome->seed,
                    .scenario = sim_strdup(name),
                    .text = sentence_of(outcome),
                    .rule = id->rule[0] != '\0' ? sim_strdup(id->rule) : NULL}};
    if (id->type == FAILURE_VIOLATION) {
        finding.example.headline = sim_strdup(outcome->failure->headline);
    }
    const char *note = test_topics[topic_at(place)].note;
    if (note != NULL) {
        char *sentence = finding.example.text;
        finding.example.text = sim_format("%s %s", sentence, note);
        free(sentence);
    }
    finding.runs[topic_at(place)] = 1;
    test->progress.n_failed += test_finding_fails(verdict, &finding) ? 1 : 0;
    test_verdict_add(verdict, finding);
}

static bool has_enough(const struct test *test)
{
    return test->stop_after > 0 && test->progress.n_failed >= test->stop_after;
}

/* A topic's run of programs that the time ends has had much of it, and those
 * that stall take longest. So the test must not pass without it. */
static void note_unfinished(struct stage *stage, const struct plan_batch *batch)
{
    struct test *test = stage->test;
    if (!stage->is_late || batch->n_outcomes > 0 || test->unfinished != NULL ||
        !program_is_type(test->type) || is_swarm(stage->places[batch->item])) {
        return;
    }
    struct run_request request = run_request_single(
        &stage->items[batch->item].request, batch->seeds.first, false);
    char *name = sim_format("test/%s", stage->names.argv[batch->item]);
    test->unfinished =
        run_request_command(&request, test->program, "run", name);
    free(name);
}

static void take_batch(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    struct stage *stage = (struct stage *)self;
    note_unfinished(stage, batch);
    for (size_t i = 0; i < batch->n_outcomes && !has_enough(stage->test); i++) {
        take_run(stage->test, stage->places[batch->item],
                 stage->names.argv[batch->item], &batch->outcomes[i]);
    }
    if (has_enough(stage->test)) {
        driver_stop(driver);
    }
}

/* --- a stage -------------------------------------------------------------- */

/* Whether no more than so many parts of the time are left. */
static bool has_only(const struct test *test, uint64_t parts)
{
    return test_left_us(test) <= test->time_us / PARTS * parts;
}

static uint64_t evidence_parts(const struct test *test)
{
    uint64_t parts = 1;
    for (size_t i = 0; i < test->verdict.n_findings && !test->no_shrink; i++) {
        parts += test->verdict.findings[i].is_allowed ? 0 : 2;
    }
    return parts < MAX_EVIDENCE_PARTS ? parts : MAX_EVIDENCE_PARTS;
}

static void take_turn(struct plan *self, struct driver *driver)
{
    struct stage *stage = (struct stage *)self;
    struct test *test = stage->test;
    test->progress.n_done = stage->n_before + driver->n_runs;
    if (!test->request.quiet) {
        progress_show(&test->progress, &test->bar);
    }
    if (driver->end == DRIVER_DONE &&
        (has_only(test, evidence_parts(test)) ||
         has_only(test, PARTS - stage->max_parts))) {
        stage->is_late = true;
        driver_give_up(driver, NULL, NULL); /* the runs so far are taken */
    }
}

static struct stage new_stage(struct test *test, size_t room)
{
    struct stage stage = {.plan = test->plan,
                          .test = test,
                          .items = sim_calloc(room + 1, sizeof *stage.items),
                          .places = sim_calloc(room + 1, sizeof *stage.places),
                          .n_before = test_sum(test->verdict.runs),
                          .max_parts = PARTS};
    stage.plan.take = take_batch;
    stage.plan.turn = take_turn;
    stage.plan.hang_ends_batch = true;
    stage.plan.progress = PLAN_QUIET;
    return stage;
}

static void be_impatient(struct stage *stage)
{
    if (stage->plan.silence_us == 0 && !program_is_type(stage->test->type)) {
        stage->plan.silence_us = TOPIC_SILENCE_US;
    }
}

/* `count` seeds from `first` on, as far as there are seeds. */
static struct plan_item *add_item(struct stage *stage, uint64_t place,
                                  const char *name, uint64_t first,
                                  uint64_t count)
{
    struct plan_item *item = &stage->items[stage->names.count];
    *item = test_item(stage->test, place, name);
    item->request.seeds.range = (struct seeds){
        first, count - 1 > UINT64_MAX - first ? UINT64_MAX : first + count - 1};
    stage->places[stage->names.count] = place;
    arguments_add(&stage->names, "%s", name);
    return item;
}

/* A run of programs takes long enough to be a batch. */
static uint32_t batch_size(const struct test *test, uint32_t usual)
{
    return program_is_type(test->type) ? 1 : usual;
}

/* Runs and frees it. */
static void run_stage(struct stage *stage)
{
    struct test *test = stage->test;
    stage->plan.items = stage->items;
    stage->plan.n_items = stage->names.count;
    if (test->end == DRIVER_DONE && !has_only(test, evidence_parts(test))) {
        test->end = plan_run(&stage->plan);
    }
    if (stage->is_late && test->end == DRIVER_GIVEN_UP) {
        test->end = has_enough(test) ? DRIVER_STOPPED : DRIVER_DONE;
    }
    for (size_t i = 0; i < stage->names.count; i++) {
        free((char *)stage->items[i].path);
    }
    arguments_free(&stage->names);
    free(stage->places);
    free(stage->items);
}

/* --- the probe ------------------------------------------------------------ */

/* In test/probe.json, so many leaders are elected, and at no other time is
 * there none. An election takes about 6/5 of the shortest timeout there. */
#define PROBE_ELECTIONS 3u
#define PROBE_NODES 5u
#define PROBE_SEEDS 2u

/* It runs with the usual timeout, and with one that is so many times longer. */
#define PROBE_FACTOR 4u

struct probe {
    struct stage stage;
    /* By item: the least, because split votes only add; 0: not known. */
    uint64_t timeout_us[2];
};

/* A failure here is left to the topics, which explain it better. */
static void take_probe(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    uint64_t *timeout_us = &((struct probe *)self)->timeout_us[batch->item];
    const struct outcome *outcome = &batch->outcomes[0];
    if (batch->n_outcomes > 0 && outcome->failure != NULL) {
        driver_stop(driver);
    } else if (batch->n_outcomes > 0 &&
               outcome->figures.elections == PROBE_ELECTIONS) {
        uint64_t us = outcome->figures.leaderless_us / PROBE_ELECTIONS * 5 / 6;
        *timeout_us = *timeout_us == 0 ? us : least(us, *timeout_us);
    }
}

/* To two digits, and whole milliseconds. */
static uint64_t round_us(uint64_t us)
{
    uint64_t unit = 1000;
    while (us / unit >= 100) {
        unit *= 10;
    }
    return us < unit ? unit : (us + unit / 2) / unit * unit;
}

/* The node's own election timeout; 0 if it follows the one that it is given, or
 * if that cannot be found out. Every shard finds the same. */
static uint64_t find_timeout_us(struct test *test)
{
    struct program_limits limits = program_limits(test->type);
    if (limits.timeouts_us > 0 ||
        (limits.max_nodes > 0 && limits.max_nodes < PROBE_NODES)) {
        return 0; /* the first has a clock that fits, the second cannot run it
                   */
    }
    struct probe probe = {.stage = new_stage(test, 2)};
    for (uint32_t i = 0; i < 2; i++) {
        struct plan_item *item =
            add_item(&probe.stage, 0, "probe", 1, PROBE_SEEDS);
        item->batch_size = 1;
        item->request.portable = false;
        item->request.rules = false;
        item->request.election_timeout_us =
            adapt_usual_timeout_us() * PROBE_FACTOR * i;
    }
    probe.stage.plan.take = take_probe;
    probe.stage.plan.shards = 0;
    probe.stage.max_parts = PROBE_PARTS;
    be_impatient(&probe.stage);
    run_stage(&probe.stage);
    test->end = test->end == DRIVER_STOPPED ? DRIVER_DONE : test->end;
    bool is_own = probe.timeout_us[1] > 0 &&
                  probe.timeout_us[1] < probe.timeout_us[0] * PROBE_FACTOR / 2;
    return is_own ? round_us(probe.timeout_us[0]) : 0;
}

/* --- topics and swarms ---------------------------------------------------- */

static bool is_possible(const struct test *test, uint32_t topic)
{
    return (test_topics[topic].needs & test->verdict.lacks) == 0;
}

/* Returns how many runs of the budget they get. */
static uint64_t run_topics(struct test *test)
{
    struct stage stage = new_stage(test, test_n_topics);
    uint64_t n_topics = 0;
    for (uint32_t topic = 0; !is_swarm(topic); topic++) {
        n_topics += is_possible(test, topic) ? 1 : 0;
    }
    uint64_t runs = n_topics * TEST_TOPIC_SEEDS;
    if (test->runs > 0) {
        uint64_t each_size = least(test->runs, n_topics * N_SIZES);
        runs = least(runs,
                     test->runs / 2 > each_size ? test->runs / 2 : each_size);
    }
    for (uint32_t topic = 0; !is_swarm(topic) && n_topics > 0; topic++) {
        uint64_t count =
            runs / n_topics + (stage.names.count < runs % n_topics ? 1 : 0);
        if (is_possible(test, topic) && count > 0) {
            add_item(&stage, topic, test_topics[topic].name, 1, count)
                ->batch_size = batch_size(test, TOPIC_BATCH);
        }
    }
    stage.plan.time_us = test->time_us / PARTS * TOPIC_PARTS;
    be_impatient(&stage);
    run_stage(&stage);
    return runs;
}

/* A swarm is left out if it is about a feature that the node lacks: all of
 * these seeds ask for it. Members and limits that the node cannot have are not
 * such features; a run goes without them. */
#define SAMPLE_SEEDS 16u
#define SUBJECTS                                                               \
    (SIM_FEATURE_SNAPSHOTS | SIM_FEATURE_TRANSFER | SIM_FEATURE_READS |        \
     SIM_FEATURE_LEASES)

static bool is_beyond(const struct test *test, const char *name)
{
    uint32_t lacks = SUBJECTS & ~test->type->features;
    char *path = (char *)test_item(test, test_n_topics, name).path;
    for (uint64_t seed = 1; seed <= SAMPLE_SEEDS && lacks != 0; seed++) {
        struct sim_scenario *scenario = input_scenario(path, &seed);
        lacks &= scenario != NULL ? sim_scenario_asks(scenario) : 0;
        sim_scenario_free(scenario);
    }
    free(path);
    return lacks != 0;
}

/* They take turns, each with its share, until the runs are used up. */
static void run_swarms(struct test *test, uint64_t runs)
{
    struct arguments names = shipped_swarms();
    struct stage stage = new_stage(test, names.count);
    uint32_t *shares = sim_calloc(names.count + 1, sizeof *shares);
    uint64_t round = 0;
    for (size_t i = 0; i < names.count; i++) {
        if (!is_beyond(test, names.argv[i])) {
            shares[i] = batch_size(test, test_swarm_share(names.argv[i]));
        }
        round += shares[i];
    }
    uint64_t rest = round > 0 ? runs % round : 0;
    for (size_t i = 0; i < names.count && round > 0; i++) {
        uint64_t more = least(rest, shares[i]);
        uint64_t count = runs / round * shares[i] + more;
        rest -= more;
        if (count > 0) {
            add_item(&stage, test_n_topics - 1 + i, names.argv[i],
                     test->start.given ? test->start.value : 1, count)
                ->batch_size = shares[i];
        }
    }
    run_stage(&stage);
    free(shares);
    arguments_free(&names);
}

void test_search(struct test *test)
{
    test->verdict.election_timeout_us = find_timeout_us(test);
    uint64_t used = run_topics(test);
    run_swarms(test, test->runs > 0 ? test->runs - used : UINT64_MAX);
    test->progress.n_done = test_sum(test->verdict.runs);
    /* A shard without runs passes only if it had none to make. */
    test->verdict.is_cut_short =
        test->end == DRIVER_GIVEN_UP || test->end == DRIVER_INTERRUPTED ||
        (test->unfinished != NULL && test->progress.n_failed == 0) ||
        (test->verdict.shards > 1 && test->progress.n_done == 0 &&
         has_only(test, evidence_parts(test)));
    test_verdict_sort(&test->verdict);
}
