#include "sim/engine/run/double_check.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/engine/node/traits.h"

/* A difference is reproduced with traces in at most so many tries. */
#define MAX_TRIES 4u

/* A traced run takes so many events in one turn. */
#define TRACED_SLICE UINT64_C(256)

/* So many bytes of a program's answer are shown. */
#define SHOWN_SIZE 80u

/* A mark is a step of one run that was not compared with the other yet. */
struct mark {
    uint64_t step, time_us, hash;
    uint32_t node;
    uint64_t parts[SIM_PART_COUNT]; /* Only a traced run has these. */
    char *trace;                    /* It is NULL unless the run is traced. */
    char *answer; /* This is the rest of a program's answer, or NULL. */
};

/* A side is one of the two runs. */
struct side {
    struct sim_step_watcher watcher;
    struct sim_step_watcher *next_watcher; /* The caller's, or NULL. */
    struct sim_trace_sink sink;
    struct sim_simulation *simulation;
    enum sim_verdict verdict;
    bool is_traced;
    bool has_text_outputs;
    bool ignored; /* Its steps are no longer compared. */
    struct mark *marks;
    size_t n_marks, marks_capacity;
    struct sim_text text; /* This is the trace since the last step. */
};

struct divergence {
    bool has_diverged, at_end;
    uint64_t step;
    bool has[2];
    struct mark marks[2]; /* They own their texts. */
};

struct run_pair {
    struct side sides[2];
    struct divergence divergence;
};

struct sim_double_check {
    const struct sim_scenario *scenario;
    struct sim_run_options options;
    struct run_pair runs;
};

/* --- one side ------------------------------------------------------------- */

static struct side *side_of_sink(struct sim_trace_sink *sink)
{
    return (struct side *)((char *)sink - offsetof(struct side, sink));
}

static void take_text(struct sim_trace_sink *sink, const char *text,
                      size_t size)
{
    struct side *side = side_of_sink(sink);
    if (!side->ignored) {
        sim_text_add(&side->text, "%.*s", (int)size, text);
    }
}

/* Returns the trace since the previous step; the caller frees it. */
static char *take_trace(struct side *side)
{
    char *trace = side->text.bytes;
    side->text = (struct sim_text){0};
    return trace != NULL ? trace : sim_strdup("");
}

/* Returns the messages and deadlines of a step as text; the caller frees it. */
static char *answer_of(const struct sim_outputs *outputs)
{
    struct sim_text text = {0};
    sim_text_put(&text, "");
    for (size_t i = 0; i < outputs->count; i++) {
        const struct sim_output *output = &outputs->items[i];
        if (output->kind == SIM_OUTPUT_SEND) {
            sim_text_add(&text, " %.*s", (int)output->send.size,
                         (const char *)output->send.bytes);
        } else if (output->kind == SIM_OUTPUT_TIMER) {
            sim_text_add(&text, " deadline_us %" PRIu64,
                         output->timer.deadline_us);
        }
    }
    return text.bytes;
}

static void take_step(struct sim_step_watcher *watcher,
                      const struct sim_observation *step, uint64_t hash)
{
    struct side *side = (struct side *)watcher;
    if (side->next_watcher != NULL) {
        side->next_watcher->step(side->next_watcher, step, hash);
    }
    if (side->ignored) {
        return;
    }
    side->marks = sim_grow(side->marks, &side->marks_capacity,
                           side->n_marks + 1, sizeof *side->marks);
    struct mark *mark = &side->marks[side->n_marks++];
    *mark = (struct mark){.step = step->step,
                          .time_us = step->time_us,
                          .hash = hash,
                          .node = step->node};
    if (side->is_traced) {
        for (int part = 0; part < SIM_PART_COUNT; part++) {
            mark->parts[part] =
                sim_trace_part_hash(step, (enum sim_step_part)part);
        }
        mark->trace = take_trace(side);
        mark->answer = side->has_text_outputs ? answer_of(step->outputs) : NULL;
    }
}

static void side_begin(struct side *side, const struct sim_scenario *scenario,
                       const struct sim_run_options *options, bool is_traced)
{
    struct sim_run_options own = *options;
    *side = (struct side){
        .watcher = {take_step},
        .sink = {take_text},
        .verdict = SIM_VERDICT_RUNNING,
        .is_traced = is_traced,
        .has_text_outputs = sim_traits_of(options->node_type).has_text_outputs};
    /* The caller's watcher goes with the caller's trace. */
    side->next_watcher =
        own.trace != NULL && !side->is_traced ? own.watcher : NULL;
    own.watcher = &side->watcher;
    if (is_traced) {
        own.trace = &side->sink;
        own.trace_format = SIM_TRACE_STORY;
        own.trace_from_step = 0;
    }
    side->simulation = sim_simulation_new_run(scenario, &own);
}

/* Forgets the first `count` marks. */
static void drop_marks(struct side *side, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        free(side->marks[i].trace);
        free(side->marks[i].answer);
    }
    if (count > 0) {
        SIM_REMOVE(side->marks, side->n_marks, 0, count);
    }
}

static void side_end(struct side *side)
{
    drop_marks(side, side->n_marks);
    sim_simulation_free(side->simulation);
    free(side->marks);
    free(side->text.bytes);
}

/* --- both ----------------------------------------------------------------- */

/* Begins both runs. Only the first gets the options' trace and recording. */
static void runs_begin(struct run_pair *runs,
                       const struct sim_scenario *scenario,
                       const struct sim_run_options *options, bool is_traced)
{
    struct sim_run_options second = *options;
    second.trace = NULL;
    second.recording = NULL;
    second.explain = false;
    runs->divergence = (struct divergence){.has_diverged = false};
    side_begin(&runs->sides[0], scenario, is_traced ? &second : options,
               is_traced);
    side_begin(&runs->sides[1], scenario, &second, is_traced);
}

static void runs_end(struct run_pair *runs)
{
    for (int i = 0; i < 2; i++) {
        free(runs->divergence.marks[i].trace);
        free(runs->divergence.marks[i].answer);
    }
    side_end(&runs->sides[0]);
    side_end(&runs->sides[1]);
}

/* Notes a divergence, and takes over the marks at `index` that exist. */
static void diverge(struct run_pair *runs, size_t index, bool at_end,
                    uint64_t step)
{
    struct divergence *divergence = &runs->divergence;
    *divergence = (struct divergence){
        .has_diverged = true, .at_end = at_end, .step = step};
    for (int i = 0; i < 2; i++) {
        struct side *side = &runs->sides[i];
        side->ignored = true;
        if (index < side->n_marks) {
            divergence->has[i] = true;
            divergence->marks[i] = side->marks[index];
            side->marks[index].trace = side->marks[index].answer = NULL;
        }
        drop_marks(side, side->n_marks);
    }
}

static bool same_end(const struct sim_run_result *a,
                     const struct sim_run_result *b)
{
    return a->verdict == b->verdict && a->time_us == b->time_us &&
           a->steps == b->steps && a->hash == b->hash &&
           a->violated == b->violated && a->n_unmet == b->n_unmet &&
           strcmp(a->contract, b->contract) == 0 &&
           (!a->violated || (a->violation.property == b->violation.property &&
                             a->violation.step == b->violation.step));
}

static bool is_over(const struct side *side)
{
    return side->verdict != SIM_VERDICT_RUNNING;
}

static void compare_ends(struct run_pair *runs)
{
    struct side *sides = runs->sides;
    const struct sim_run_result *a =
        sim_simulation_run_result(sides[0].simulation);
    const struct sim_run_result *b =
        sim_simulation_run_result(sides[1].simulation);
    if (!same_end(a, b)) {
        diverge(runs, 0, true, a->steps);
    }
}

/* Compares the marks that both runs have. */
static void compare(struct run_pair *runs)
{
    struct side *a = &runs->sides[0];
    struct side *b = &runs->sides[1];
    size_t both = a->n_marks < b->n_marks ? a->n_marks : b->n_marks;
    for (size_t i = 0; i < both; i++) {
        if (a->marks[i].hash != b->marks[i].hash) {
            diverge(runs, i, false, a->marks[i].step);
            return;
        }
    }
    drop_marks(a, both);
    drop_marks(b, both);
    if ((is_over(a) && b->n_marks > 0) || (is_over(b) && a->n_marks > 0)) {
        diverge(runs, 0, false, (a->n_marks > 0 ? a : b)->marks[0].step);
    } else if (is_over(a) && is_over(b)) {
        compare_ends(runs);
    }
}

static void runs_advance(struct run_pair *runs, uint64_t events)
{
    for (int i = 0; i < 2; i++) {
        struct side *side = &runs->sides[i];
        bool wanted = i == 0 || !runs->divergence.has_diverged;
        if (wanted && !is_over(side)) {
            side->verdict = sim_simulation_advance(side->simulation, events);
        }
    }
    if (!runs->divergence.has_diverged) {
        compare(runs);
    }
}

static bool runs_are_over(const struct run_pair *runs)
{
    return is_over(&runs->sides[0]) &&
           (is_over(&runs->sides[1]) || runs->divergence.has_diverged);
}

/* --- the report ----------------------------------------------------------- */

/* Returns what is known of a step without a trace; the caller frees it. */
static char *text_of_mark(const struct mark *mark)
{
    return sim_format("a step of node %u, after which the hash is %016" PRIx64
                      "\n",
                      mark->node, mark->hash);
}

/* Returns how a run ended; the caller frees the text. */
static char *text_of_end(const struct side *side)
{
    const struct sim_run_result *result =
        sim_simulation_run_result(side->simulation);
    const char *what = "its end";
    if (result->verdict == SIM_VERDICT_CONTRACT) {
        what = result->contract;
    } else if (result->violated) {
        what = result->violation.text;
    } else if (result->n_unmet > 0) {
        what = result->unmet[0].text;
    }
    return sim_format("ended after step %" PRIu64 ": %s\n", result->steps,
                      what);
}

static void describe_side(const struct run_pair *runs, int i,
                          struct sim_side *described)
{
    const struct mark *mark = &runs->divergence.marks[i];
    const struct side *side = &runs->sides[i];
    described->has_step = runs->divergence.has[i];
    if (!described->has_step) {
        const struct sim_run_result *result =
            sim_simulation_run_result(side->simulation);
        described->time_us = result->time_us;
        described->trace = text_of_end(side);
        return;
    }
    described->time_us = mark->time_us;
    described->trace =
        mark->trace != NULL ? sim_strdup(mark->trace) : text_of_mark(mark);
}

/* Adds the part of each answer where the two begin to differ. */
static void describe_answers(const struct mark marks[2],
                             struct sim_side sides[2])
{
    size_t same = 0;
    if (marks[0].answer == NULL || marks[1].answer == NULL ||
        strcmp(marks[0].answer, marks[1].answer) == 0) {
        return;
    }
    while (marks[0].answer[same] == marks[1].answer[same]) {
        same++;
    }
    size_t from = same > SHOWN_SIZE / 2 ? same - SHOWN_SIZE / 2 : 0;
    for (int i = 0; i < 2; i++) {
        char *trace = sim_format("%s  in its answer:%s%.*s\n", sides[i].trace,
                                 from > 0 ? " ..." : "", (int)SHOWN_SIZE,
                                 marks[i].answer + from);
        sim_utf8_clean(trace);
        free(sides[i].trace);
        sides[i].trace = trace;
    }
}

static void describe(const struct run_pair *runs,
                     struct sim_difference *difference)
{
    const struct divergence *divergence = &runs->divergence;
    *difference = (struct sim_difference){.step = divergence->step,
                                          .at_end = divergence->at_end};
    for (int part = 0; part < SIM_PART_COUNT; part++) {
        difference->parts[part] = divergence->has[0] && divergence->has[1] &&
                                  divergence->marks[0].parts[part] !=
                                      divergence->marks[1].parts[part];
    }
    describe_side(runs, 0, &difference->sides[0]);
    describe_side(runs, 1, &difference->sides[1]);
    describe_answers(divergence->marks, difference->sides);
}

void sim_double_check_describe(const struct sim_double_check *check,
                               struct sim_difference *difference)
{
    for (unsigned i = 0; i < MAX_TRIES; i++) {
        struct run_pair again;
        runs_begin(&again, check->scenario, &check->options, true);
        while (!again.divergence.has_diverged && !runs_are_over(&again)) {
            runs_advance(&again, TRACED_SLICE);
        }
        bool described = again.divergence.has_diverged;
        if (described) {
            describe(&again, difference);
        }
        runs_end(&again);
        if (described) {
            return;
        }
    }
    describe(&check->runs, difference);
}

void sim_double_check_locate(const struct sim_double_check *check,
                             struct sim_difference *difference)
{
    describe(&check->runs, difference);
}

const char *sim_difference_parts(const struct sim_difference *difference,
                                 char text[SIM_DIFFERENCE_PARTS_SIZE])
{
    static const char *const names[SIM_PART_COUNT] = {
        "its time or node", "its input", "its outputs", "the state after it"};
    struct sim_text list = sim_text_in(text, SIM_DIFFERENCE_PARTS_SIZE);
    int left = 0;
    for (int i = 0; i < SIM_PART_COUNT; i++) {
        left += difference->parts[i] ? 1 : 0;
    }
    for (int i = 0; i < SIM_PART_COUNT; i++) {
        if (difference->parts[i]) {
            if (list.size > 0) {
                sim_text_put(&list, left == 1 ? " and " : ", ");
            }
            sim_text_put(&list, names[i]);
            left--;
        }
    }
    return text;
}

void sim_difference_clear(struct sim_difference *difference)
{
    free(difference->sides[0].trace);
    free(difference->sides[1].trace);
    *difference = (struct sim_difference){.step = 0};
}

/* --- new, advance, free --------------------------------------------------- */

struct sim_double_check *
sim_double_check_new(const struct sim_scenario *scenario,
                     const struct sim_run_options *options)
{
    struct sim_double_check *check = sim_calloc(1, sizeof *check);
    check->scenario = scenario;
    check->options = *options;
    runs_begin(&check->runs, scenario, options, false);
    return check;
}

enum sim_verdict sim_double_check_advance(struct sim_double_check *check,
                                          uint64_t events)
{
    runs_advance(&check->runs, events);
    return runs_are_over(&check->runs) ? check->runs.sides[0].verdict
                                       : SIM_VERDICT_RUNNING;
}

struct sim_simulation *sim_double_check_first(struct sim_double_check *check)
{
    return check->runs.sides[0].simulation;
}

bool sim_double_check_differs(const struct sim_double_check *check)
{
    return check->runs.divergence.has_diverged;
}

void sim_double_check_free(struct sim_double_check *check)
{
    if (check != NULL) {
        runs_end(&check->runs);
    }
    free(check);
}
