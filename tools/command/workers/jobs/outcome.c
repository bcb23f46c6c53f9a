#include "tools/command/workers/jobs/outcome.h"

#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/safety/survivable.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/report/remark_counts.h"
#include "tools/command/report/samples_json.h"
#include "tools/command/report/scope.h"
#include "tools/command/report/sites_json.h"
#include "tools/command/triage/diagnosis/crash.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/post_mortem.h"
#include "tools/command/triage/failure/replay_state.h"
#include "tools/command/workers/process/pool.h"

/* This much of a worker's last line on standard error is quoted. */
#define LAST_LINE_SIZE 191

enum failure_type outcome_type(const struct outcome *outcome)
{
    return outcome->failure != NULL ? outcome->failure->id.type : FAILURE_NONE;
}

struct failed_run *outcome_failure_at(const struct outcome *outcome,
                                      size_t index)
{
    if (index < outcome->n_survived) {
        return &outcome->survived[index];
    }
    index -= outcome->n_survived;
    if (outcome->failure != NULL && !outcome->is_summary && index-- == 0) {
        return outcome->failure;
    }
    return index < outcome->n_others ? &outcome->others[index] : NULL;
}

struct failed_run *outcome_find(const struct outcome *outcome,
                                const struct failure *id)
{
    struct failed_run *run;
    for (size_t i = outcome->n_survived;
         (run = outcome_failure_at(outcome, i)) != NULL; i++) {
        if (failure_equal(&run->id, id)) {
            return run;
        }
    }
    return NULL;
}

bool outcome_may_follow(const struct failed_run *earlier,
                        const struct failed_run *later)
{
    /* A death is listed first, but comes last. */
    return earlier->id.type == FAILURE_DIED
               ? later->id.type == FAILURE_EXPECTATION
               : earlier->id.type != FAILURE_EXPECTATION;
}

static void add_other(struct outcome *outcome, struct failed_run run)
{
    SIM_PUSH(outcome->others, outcome->n_others, outcome->others_capacity, run);
}

void outcome_add_hidden(struct outcome *death, struct outcome *before)
{
    const struct failed_run *run;
    for (size_t i = 0; (run = outcome_failure_at(before, i)) != NULL; i++) {
        if (run->id.type !=
            FAILURE_STEP_LIMIT) { /* That is the death's step. */
            struct failed_run copy = failed_run_copy(run);
            copy.is_behind_end = true;
            copy.is_secondary = run->id.type == FAILURE_EXPECTATION;
            add_other(death, copy);
        }
    }
    outcome_clear(before);
}

void outcome_waive(struct outcome *outcome, const struct strvec *allow)
{
    size_t n_kept = 0;
    failed_run_free(outcome->failure);
    free(outcome->failure);
    outcome->failure = NULL;
    for (size_t i = 0; i < outcome->n_others; i++) {
        struct failed_run *run = &outcome->others[i];
        if (failure_is_allowed(&run->id, allow)) {
            failed_run_free(run);
        } else if (outcome->failure == NULL) {
            outcome->failure = sim_calloc(1, sizeof *run);
            *outcome->failure = *run;
        } else {
            outcome->others[n_kept++] = *run;
        }
    }
    outcome->n_others = n_kept;
}

bool outcome_ends_early(const struct outcome *outcome)
{
    const struct failed_run *run = outcome->failure;
    return run != NULL && (run->is_behind_end || failed_run_ends_early(run));
}

struct failed_run outcome_summary(const struct outcome *outcome)
{
    struct failed_run run = failed_run_new();
    run.seed = outcome->seed;
    run.steps = outcome->steps;
    memcpy(run.hash, outcome->hash, sizeof run.hash);
    return run;
}

/* NOLINTNEXTLINE(misc-no-recursion): the other build's outcome has no other. */
void outcome_clear(struct outcome *outcome)
{
    if (outcome->other != NULL) {
        outcome_clear(outcome->other);
    }
    free(outcome->other);
    outcome->other = NULL;
    if (outcome->failure != NULL) {
        failed_run_free(outcome->failure);
    }
    free(outcome->failure);
    outcome->failure = NULL;
    for (size_t i = 0; i < outcome->n_survived; i++) {
        failed_run_free(&outcome->survived[i]);
    }
    for (size_t i = 0; i < outcome->n_others; i++) {
        failed_run_free(&outcome->others[i]);
    }
    free(outcome->others);
    outcome->others = NULL;
    outcome->n_others = outcome->others_capacity = 0;
    free(outcome->survived);
    outcome->survived = NULL;
    outcome->n_survived = outcome->survived_capacity = 0;
    if (outcome->samples != NULL) {
        sim_samples_clear(outcome->samples);
    }
    free(outcome->samples);
    outcome->samples = NULL;
    free(outcome->sites);
    outcome->sites = NULL;
    outcome->n_sites = 0;
    lines_clear(&outcome->lines);
    free(outcome->cost);
    outcome->cost = NULL;
    strvec_free(&outcome->guesses);
    strvec_free(&outcome->sources);
}

/* --- a line --------------------------------------------------------------- */

#define AT(field) FIELD_AT(struct outcome, field)
#define METRIC_AT(field) FIELD_AT(struct outcome_metrics, field)

static const struct field outcome_fields[] = {
    {"hash", FIELD_CHARS, AT(hash)},
    {"nodes", FIELD_NUMBER, AT(nodes)},
    {"unsynced_folder", FIELD_CHARS, AT(unsynced_folder)},
    {"idle", FIELD_FLAG, AT(was_idle)},
    {"struck_steps", FIELD_HASH, AT(struck.steps)},
    {"struck_nemeses", FIELD_HASH, AT(struck.nemeses)},
    {"points", FIELD_HASH, AT(points)},
    {"log_relations", FIELD_HASH, AT(log_relations)},
    {"largest_batch", FIELD_NUMBER, AT(largest_batch)},
    {"lacks", FIELD_FEATURES, AT(lacks)},
    {"is_without", FIELD_FEATURES, AT(lacks_optional)},
    {"guesses", FIELD_STRINGS, AT(guesses)},
    {"sources", FIELD_STRINGS, AT(sources)},
    {"build", FIELD_HASH, AT(build)},
    {0},
};

const struct field outcome_metric_fields[] = {
    {"observed_us", FIELD_NUMBER, METRIC_AT(observed_us), .merge = FIELD_SUM},
    {"leaders_elected", FIELD_NUMBER, METRIC_AT(elections), .merge = FIELD_SUM},
    {"commits", FIELD_NUMBER, METRIC_AT(commits), .merge = FIELD_SUM},
    {"messages_sent", FIELD_NUMBER, METRIC_AT(messages), .merge = FIELD_SUM},
    {"bytes_sent", FIELD_NUMBER, METRIC_AT(bytes), .merge = FIELD_SUM},
    {"leaderless_us", FIELD_NUMBER, METRIC_AT(leaderless_us),
     .merge = FIELD_SUM},
    {"recoveries", FIELD_NUMBER, METRIC_AT(recoveries), .merge = FIELD_SUM},
    {"recovery_us", FIELD_NUMBER, METRIC_AT(recovery_us), .merge = FIELD_SUM},
    {"longest_recovery_us", FIELD_NUMBER, METRIC_AT(longest_recovery_us),
     .merge = FIELD_MAX},
    {"unrecovered", FIELD_NUMBER, METRIC_AT(unrecovered), .merge = FIELD_SUM},
    {"unrecovered_us", FIELD_NUMBER, METRIC_AT(unrecovered_us),
     .merge = FIELD_MAX},
    {0},
};

/* Copies a member's text, cut off at `room`. */
static void copy_text(const cJSON *object, const char *key, char *text,
                      size_t room)
{
    snprintf(text, room, "%s", json_text_or_empty(object, key));
}

static void read_rule_violations(const cJSON *list, struct failed_run *failure)
{
    JSON_FOR_EACH (item, list) {
        struct rule_violation breach = {.node = SIM_NONE};
        uint64_t node = SIM_NONE;
        copy_text(item, "rule", breach.rule, sizeof breach.rule);
        if (failure->n_rule_violations < SIM_MAX_BREACHES &&
            json_number(json_member(item, "time_us"), &breach.time_us) &&
            json_number(json_member(item, "node"), &node) &&
            node <= SIM_MAX_NODES) {
            breach.node = (uint32_t)node;
            failure->rule_violations[failure->n_rule_violations++] = breach;
        }
    }
}

static struct failure read_failure(const cJSON *object, const char *problem)
{
    struct failure failure = failure_from_json(object, FAILURE_OF_RUN);
    failure_set_problem(&failure, "%s", problem);
    return failure;
}

/* Reads the failure that stands for the run, and what all its failures share.
 */
static void read_failed_run(const cJSON *line, struct failed_run *run)
{
    run->id = read_failure(json_member(line, "failure"),
                           json_text_or_empty(line, "problem"));
    read_rule_violations(json_member(line, "breaches"), run);
    run->is_survived = cJSON_IsTrue(json_member(line, "continues"));
    run->survived_at = sim_message_mask(json_text(line, "continues_at"));
    if (cJSON_IsTrue(json_member(line, "diagnosed"))) {
        diagnosis_clear(&run->diagnosis);
        run->diagnosis = diagnosis_read(line);
    }
}

/* Returns the run of `whole`, with another of its failures in that place. */
static struct failed_run run_with(const struct failed_run *whole,
                                  const struct failure *failure)
{
    struct failed_run run = failed_run_copy(whole);
    run.id = *failure;
    run.is_survived = false;
    run.is_behind_end = whole->id.type != FAILURE_EXPECTATION;
    run.is_secondary =
        failure->type == FAILURE_EXPECTATION &&
        (run.is_behind_end || strcmp(failure->rule, whole->id.rule) != 0);
    if (run.is_secondary) { /* The diagnosis is about the other failure. */
        diagnosis_clear(&run.diagnosis);
    }
    return run;
}

static void read_other_failures(const cJSON *list, struct outcome *outcome)
{
    const struct failed_run *whole = outcome->failure;
    outcome->is_summary = list != NULL;
    JSON_FOR_EACH (item, list) {
        const struct failure failure =
            read_failure(item, json_text_or_empty(item, "text"));
        if (outcome->is_summary && failure_equal(&failure, &whole->id)) {
            outcome->is_summary = false;
        } else {
            add_other(outcome, run_with(whole, &failure));
        }
    }
}

/* Reads a replay. One that goes on beyond its recording has not diverged. */
static struct replay_facts read_replay(const cJSON *item)
{
    const cJSON *parted = json_member(item, "parted_at_step");
    struct replay_facts facts = {
        .end = replay_end_named(json_text_or_empty(item, "end")),
        .has_recording =
            parted != NULL || cJSON_IsTrue(json_member(item, "followed")),
        .is_check_off = cJSON_IsTrue(json_member(item, "check_off")),
        .is_too_slow = cJSON_IsTrue(json_member(item, "too_slow")),
        .breaks_rule = json_member(item, "breaks_rule_in_step") != NULL};
    if (json_text(item, "recorded") != NULL) {
        facts.diverged_at = json_number_or_0(parted);
    }
    return facts;
}

/* Reads the remarks, except those of unknown kinds. */
static void read_remarks(const cJSON *list, struct sim_remarks *remarks)
{
    JSON_FOR_EACH (item, list) {
        enum sim_remark_kind kind;
        const char *pointer = json_text(item, "pointer");
        const char *text = json_text(item, "text");
        if (pointer != NULL && text != NULL &&
            remark_kind_of(json_text_or_empty(item, "id"), &kind)) {
            sim_remarks_add(remarks, kind, pointer, "%s", text);
        }
    }
}

static enum outcome_line read_line(const cJSON *line, struct outcome *outcome,
                                   struct sim_remarks *remarks, char *draws)
{
    const char *verdict = json_text(line, "verdict");
    if (!json_seed(json_member(line, "seed"), &outcome->seed)) {
        return OUTCOME_GARBAGE;
    }
    if (verdict == NULL && json_text(line, "draws") != NULL) {
        copy_text(line, "draws", draws, DRAWS_SIZE);
        return OUTCOME_DRAWS;
    }
    if (verdict == NULL ||
        !json_number(json_member(line, "steps"), &outcome->steps)) {
        return OUTCOME_GARBAGE;
    }
    if (strcmp(verdict, "interrupted") == 0) {
        return OUTCOME_UNDECIDED;
    }
    if (!field_rows_read(line, outcome_fields, outcome) ||
        !field_rows_read(line, outcome_metric_fields, &outcome->metrics)) {
        return OUTCOME_GARBAGE;
    }
    outcome->metrics.violated = cJSON_IsObject(json_member(line, "violation"));
    outcome->rules_off = scope_read(line).rules_off;
    outcome->replay = read_replay(json_member(line, "replay"));
    read_remarks(json_member(line, "remarks"), remarks);
    for (size_t i = 0; i < RUN_COUNTS; i++) {
        outcome->counts[i] = run_counts_read(line, i);
    }
    outcome->properties = property_counts_read(line);
    const struct sim_sites sites = sites_json_read(line);
    outcome->sites = sites.items;
    outcome->n_sites = sites.count;
    if (!lines_read(&outcome->lines, line)) {
        return OUTCOME_GARBAGE;
    }
    if (json_member(line, "cost") != NULL) {
        outcome->cost = sim_calloc(1, sizeof *outcome->cost);
        *outcome->cost = program_cost_read(line);
    }
    const cJSON *samples = json_member(line, "samples");
    if (samples != NULL) {
        outcome->samples = sim_calloc(1, sizeof *outcome->samples);
        if (!samples_json_read(samples, outcome->samples)) {
            return OUTCOME_GARBAGE;
        }
    }
    outcome->is_not_tested = strcmp(verdict, "not_tested") == 0;
    outcome->is_not_evaluated = strcmp(verdict, "not_evaluated") == 0;
    if (strcmp(verdict, "as_expected") == 0 || outcome->is_not_tested ||
        outcome->is_not_evaluated || strcmp(verdict, "allowed") == 0) {
        return OUTCOME_RESULT;
    }
    outcome->failure = sim_calloc(1, sizeof *outcome->failure);
    *outcome->failure = outcome_summary(outcome);
    read_failed_run(line, outcome->failure);
    if (outcome->failure->id.type == FAILURE_NONE) {
        return OUTCOME_GARBAGE;
    }
    read_other_failures(json_member(line, "failures"), outcome);
    if (json_text(line, "kept") != NULL) {
        outcome->failure->saved_path = sim_strdup(json_text(line, "kept"));
    }
    return OUTCOME_RESULT;
}

enum outcome_line outcome_read(const char *text, size_t size,
                               struct outcome *outcome,
                               struct sim_remarks *remarks,
                               char draws[DRAWS_SIZE])
{
    *outcome = (struct outcome){.failure = NULL};
    cJSON *line = json_parse(text, size);
    enum outcome_line kind = read_line(line, outcome, remarks, draws);
    cJSON_Delete(line);
    return kind;
}

/* --- a death -------------------------------------------------------------- */

/* Replaces control characters and non-ASCII bytes with '?'. Newlines stay. */
static void clean(char *text)
{
    for (; *text != '\0'; text++) {
        unsigned char byte = (unsigned char)*text;
        if ((byte < 0x20 && byte != '\n') || byte >= 0x7f) {
            *text = '?';
        }
    }
}

static void add_last_line(struct sim_text *text, const char *complaint)
{
    int end = (int)strlen(complaint);
    while (end > 0 && complaint[end - 1] == '\n') {
        end--;
    }
    int begin = end;
    while (begin > 0 && complaint[begin - 1] != '\n') {
        begin--;
    }
    if (begin < end) {
        int size = end - begin;
        sim_text_add(text, ": %.*s",
                     size < LAST_LINE_SIZE ? size : LAST_LINE_SIZE,
                     complaint + begin);
    }
}

/* Keeps where an adapter died. Its `problem` begins as that of any death. */
static void take_post_mortem(struct failed_run *run, const struct death *death)
{
    const struct diagnosis *diagnosis = &death->diagnosis;
    const struct diagnosis_location *stack = &diagnosis->statement.location;
    struct sim_text problem = {0};
    sim_text_put(&problem, death->how);
    if (death->at.node != SIM_NONE) {
        sim_text_add(&problem, " (node %" PRIu32 ", step %" PRIu64,
                     death->at.node, death->at.step);
        if (stack->n_frames > 0 && stack->frames->line > 0) {
            sim_text_add(&problem, ", %s:%" PRIu64, stack->frames->file,
                         stack->frames->line);
        }
        sim_text_put(&problem, ")");
    }

    struct output_capture detail;
    output_capture_begin(&detail);
    death_print_diagnosis(death, detail.file);

    run->id = death->failure;
    failure_set_problem(&run->id, "%s", problem.bytes);
    free(problem.bytes);
    snprintf(run->id.headline, sizeof run->id.headline, "%s",
             diagnosis->headline);
    failed_run_set(&run->stack, output_capture_end(&detail));
    failed_run_set_diagnosis(run, diagnosis);
}

struct outcome outcome_of_death(const struct child_end *end,
                                uint64_t silence_us)
{
    struct failed_run *death = sim_calloc(1, sizeof *death);
    struct outcome outcome = {.failure = death,
                              .replay.end = REPLAY_INTERRUPTED};
    struct sim_text how = {0};
    *death = failed_run_new();
    failure_of_death(&death->id, end);
    if (end == NULL) {
        sim_text_put(&how, "printed something that is not a report");
    } else {
        death->exit_code = end->code;
        sim_text_put(&how, death->id.kind);
        if (end->kind == CHILD_SILENT) {
            sim_text_add(&how, " for %s", sim_seconds_cut(silence_us, 3).text);
        }
        add_last_line(&how, end->complaint);
        clean(how.bytes);
    }
    failure_set_problem(&death->id, "%s", how.bytes);
    free(how.bytes);
    if (end != NULL) {
        struct death found = death_read(end);
        if (found.is_of_adapter) {
            take_post_mortem(death, &found);
        }
        outcome.hides_failure = found.hides_failure;
        outcome.death_step = found.at.step;
        death_clear(&found);
    }
    return outcome;
}

struct outcome outcome_of_stop(const struct crash_record *record,
                               const char *option)
{
    struct failed_run *stop = sim_calloc(1, sizeof *stop);
    *stop = failed_run_new();
    failure_of(&stop->id,
               &(struct sim_run_result){.verdict = SIM_VERDICT_STEP_LIMIT},
               false);
    stop->id.death = DEATH_STOPPED;
    stop->steps = sim_max(sim_max(record->run_steps, record->call.step), 1);
    snprintf(stop->id.headline, sizeof stop->id.headline, "A run is too long");
    failure_set_problem(&stop->id,
                        "undecided, stopped by %s while it still made steps; "
                        "raise that limit, unless --trace shows a flood of "
                        "messages",
                        option);
    return (struct outcome){.failure = stop, .replay.end = REPLAY_INTERRUPTED};
}

/* Drops a first line that has lost its beginning, and ends the last one. */
void outcome_add_last_steps(struct failed_run *death,
                            const struct child_end *end, bool was_good)
{
    const char *text = end->complaint;
    const char *newline = strchr(text, '\n');
    bool is_cut = strlen(text) == POOL_COMPLAINT_SIZE && newline != NULL;
    struct sim_text lines = {0};
    /* Only the repeat of a death has watched the static variables. */
    if (death->diagnosis.shared == NULL) {
        crash_add_shared(&death->diagnosis, end->record);
    }
    sim_text_put(&lines, is_cut ? newline + 1 : text);
    if (lines.size > 0 && lines.bytes[lines.size - 1] != '\n') {
        sim_text_put(&lines, "\n");
    }
    clean(lines.bytes);
    failed_run_set(&death->last_steps, lines.bytes);
    if (was_good) {
        failure_set_problem(&death->id,
                            "%s (alone, the seed ended as expected)",
                            death->id.problem);
    }
}
