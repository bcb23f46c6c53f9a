/* Writes a diagnosis as JSON, and reads it back. A diagnosis traces a failed
 * run to the user's source: the statement to blame, the threads that wait or
 * fail, and the nodes' last output. A location is a text with stack frames. */
#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/configuration.h"
#include "sim/engine/node/set_json.h"
#include "sim/explain/why/blame.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/triage/diagnosis/internal.h"

static void put_frame(struct sim_json_writer *json,
                      const struct diagnosis_frame *frame)
{
    sim_json_put_text(json, "file", frame->file);
    sim_json_put_number(json, "line", frame->line);
    sim_json_put_text(json, "function", frame->function);
    if (frame->n_source > 0) {
        sim_json_put_number(json, "source_from", frame->source_from);
        json_put_strings(
            json, "source",
            &(struct strvec){.items = frame->source, .count = frame->n_source});
    }
}

static void put_frames(struct sim_json_writer *json,
                       const struct diagnosis_location *location)
{
    if (location->n_frames > 0) {
        put_frame(json, location->frames);
        sim_json_open_list(json, "callers");
        for (size_t i = 1; i < location->n_frames; i++) {
            sim_json_open_object(json, NULL);
            put_frame(json, &location->frames[i]);
            sim_json_close_object(json);
        }
        sim_json_close_list(json);
    }
}

/* Writes where a boolean function returned, without its callers. */
static void put_decision(struct sim_json_writer *json,
                         const struct diagnosis_location *decision)
{
    if (decision != NULL && decision->n_frames > 0) {
        sim_json_open_object(json, "decision");
        sim_json_put_text(json, "text", decision->text);
        put_frame(json, decision->frames);
        sim_json_close_object(json);
    }
}

/* Writes a location, if it was found, with its `decision` unless NULL. */
static void put_location(struct sim_json_writer *json, const char *name,
                         const struct diagnosis_location *location,
                         const struct diagnosis_location *decision)
{
    if (location->text != NULL) {
        sim_json_open_object(json, name);
        sim_json_put_text(json, "text", location->text);
        put_frames(json, location);
        put_decision(json, decision);
        sim_json_close_object(json);
    }
}

static void put_statement(struct sim_json_writer *json,
                          const struct diagnosis_statement *statement)
{
    sim_json_open_object(json, "statement");
    if (statement->kind < SIM_STATE_CHANGE_KINDS) {
        sim_json_put_text(json, "what", sim_state_change_name(statement->kind));
    }
    sim_json_put_text(json, "text", statement->location.text);
    sim_json_put_number(json, "step", statement->step);
    sim_json_put_bool(json, "lost", statement->was_lost);
    sim_json_put_bool(json, "symptom", diagnosis_is_symptom(statement));
    put_frames(json, &statement->location);
    put_location(json, "harm", &statement->harm, NULL);
    put_decision(json, &statement->decision);
    put_location(json, "held", &statement->preemption, NULL);
    put_location(json, "earlier", &statement->earlier, NULL);
    put_location(json, "reply", &statement->reply, &statement->reply_decision);
    put_location(json, "write", &statement->write, NULL);
    put_location(json, "read", &statement->read, NULL);
    put_location(json, "freed", &statement->freed, NULL);
    put_location(json, "allocated", &statement->allocated, NULL);
    sim_json_close_object(json);
}

static void put_thread(struct sim_json_writer *json,
                       const struct diagnosis_thread *thread)
{
    sim_json_open_object(json, NULL);
    const char *what = thread->catches ? "catch" : "wait";
    sim_json_put_text(json, "what", thread->panics ? "panic" : what);
    sim_json_put_text(json, "text", thread->location.text);
    sim_json_put_set(json, "nodes", &thread->nodes);
    sim_json_put_number(json, "count", thread->count);
    sim_json_put_bool(json, "stuck", thread->is_stuck);
    sim_json_put_bool(json, "suspect", thread->is_suspect);
    put_frames(json, &thread->location);
    put_location(json, "holder", &thread->holder, NULL);
    sim_json_close_object(json);
}

static void put_node_output(struct sim_json_writer *json,
                            const struct diagnosis_printed *printed)
{
    sim_json_open_object(json, NULL);
    sim_json_put_number(json, "node", printed->node);
    if (printed->program > 0) {
        sim_json_put_number(json, "program", printed->program);
    }
    json_put_if_true(json, "ends_at_finding", printed->ends_at_finding);
    json_put_strings(
        json, "lines",
        &(struct strvec){.items = printed->lines, .count = printed->n_lines});
    if (printed->steps != NULL) {
        sim_json_open_list(json, "steps");
        for (size_t i = 0; i < printed->n_lines; i++) {
            sim_json_put_number(json, NULL, printed->steps[i]);
        }
        sim_json_close_list(json);
    }
    sim_json_close_object(json);
}

void diagnosis_put(struct sim_json_writer *json,
                   const struct diagnosis *diagnosis)
{
    if (diagnosis->node == SIM_NONE && diagnosis->n_threads == 0 &&
        diagnosis->n_printed == 0 && diagnosis->clue == NULL &&
        diagnosis->shared == NULL && diagnosis->doubt == NULL &&
        diagnosis->statement.location.text == NULL) {
        return;
    }
    sim_json_open_object(json, "diagnosis");
    json_put_if_any(json, "headline", diagnosis->headline);
    json_put_if_any(json, "rule", diagnosis->rule);
    json_put_if_any(json, "clue", diagnosis->clue);
    json_put_if_any(json, "exchange", diagnosis->exchange);
    json_put_if_any(json, "message", diagnosis->message);
    json_put_if_any(json, "input", diagnosis->input);
    json_put_if_any(json, "way", diagnosis->way);
    json_put_if_true(json, "untraced", diagnosis->is_untraced);
    json_put_if_any(json, "shared", diagnosis->shared);
    json_put_if_any(json, "doubt", diagnosis->doubt);
    json_put_if_any(json, "hint", diagnosis->hint);
    if (diagnosis->node != SIM_NONE ||
        diagnosis->statement.location.text != NULL) {
        sim_json_put_bool(json, "led_there", diagnosis->led_there);
        sim_json_put_number(json, "node", diagnosis->node);
        sim_json_put_number(json, "step", diagnosis->step);
    }
    if (diagnosis->statement.location.text != NULL) {
        put_statement(json, &diagnosis->statement);
    }
    if (diagnosis->n_threads > 0) {
        sim_json_open_list(json, "threads");
        for (size_t i = 0; i < diagnosis->n_threads; i++) {
            put_thread(json, &diagnosis->threads[i]);
        }
        sim_json_close_list(json);
    }
    if (diagnosis->n_printed > 0) {
        sim_json_open_list(json, "printed");
        for (size_t i = 0; i < diagnosis->n_printed; i++) {
            put_node_output(json, &diagnosis->printed[i]);
        }
        sim_json_close_list(json);
    }
    sim_json_close_object(json);
}

static uint64_t number_or_zero(const cJSON *object, const char *name)
{
    uint64_t number;
    return json_number(json_member(object, name), &number) ? number : 0;
}

static uint32_t node_id_or_none(const cJSON *item)
{
    uint64_t node;
    return json_number(item, &node) && node <= SIM_MAX_NODES ? (uint32_t)node
                                                             : SIM_NONE;
}

static const char **read_lines(struct diagnosis_memory *memory,
                               const cJSON *list, size_t *count)
{
    const char **lines =
        diagnosis__new(memory, (size_t)cJSON_GetArraySize(list), sizeof *lines);
    JSON_FOR_EACH (line, list) {
        lines[(*count)++] = diagnosis__copy(
            memory, cJSON_IsString(line) ? line->valuestring : "");
    }
    return lines;
}

bool diagnosis__read_frame(struct diagnosis_memory *memory, const cJSON *object,
                           struct diagnosis_location *location)
{
    struct diagnosis_frame frame = {
        diagnosis__copy(memory, json_text(object, "file")),
        diagnosis__copy(memory, json_text_or_empty(object, "function")),
        number_or_zero(object, "line"),

        .source_from = number_or_zero(object, "source_from"),
        .build = diagnosis__copy(memory, json_text(object, "build"))};
    if (frame.file == NULL || (frame.line == 0 && frame.function[0] == '\0')) {
        return false;
    }
    frame.source =
        read_lines(memory, json_member(object, "source"), &frame.n_source);
    location->frames[location->n_frames++] = frame;
    return true;
}

static struct diagnosis_location read_location(struct diagnosis_memory *memory,
                                               const cJSON *object)
{
    const cJSON *callers = json_member(object, "callers");
    struct diagnosis_location location = {.text = NULL};
    if (object != NULL) {
        location.text =
            diagnosis__copy(memory, json_text_or_empty(object, "text"));
        location.frames =
            diagnosis__new(memory, 1 + (size_t)cJSON_GetArraySize(callers),
                           sizeof *location.frames);
    }
    if (object != NULL && diagnosis__read_frame(memory, object, &location)) {
        JSON_FOR_EACH (caller, callers) {
            diagnosis__read_frame(memory, caller, &location);
        }
    }
    return location;
}

static struct diagnosis_statement
read_statement(struct diagnosis_memory *memory, const cJSON *object)
{
    const cJSON *reply = json_member(object, "reply");
    return (struct diagnosis_statement){
        .location = read_location(memory, object),
        .kind = sim_state_change_named(json_text_or_empty(object, "what")),
        .step = number_or_zero(object, "step"),
        .was_lost = cJSON_IsTrue(json_member(object, "lost")),
        .is_symptom = cJSON_IsTrue(json_member(object, "symptom")),
        .harm = read_location(memory, json_member(object, "harm")),
        .decision = read_location(memory, json_member(object, "decision")),
        .earlier = read_location(memory, json_member(object, "earlier")),
        .preemption = read_location(memory, json_member(object, "held")),
        .reply = read_location(memory, reply),
        .reply_decision = read_location(memory, json_member(reply, "decision")),
        .write = read_location(memory, json_member(object, "write")),
        .read = read_location(memory, json_member(object, "read")),
        .freed = read_location(memory, json_member(object, "freed")),
        .allocated = read_location(memory, json_member(object, "allocated"))};
}

static struct diagnosis_thread read_thread(struct diagnosis_memory *memory,
                                           const cJSON *object)
{
    struct diagnosis_thread thread = {
        .location = read_location(memory, object),
        .holder = read_location(memory, json_member(object, "holder")),
        .count = number_or_zero(object, "count"),
        .catches = strcmp(json_text_or_empty(object, "what"), "catch") == 0,
        .panics = strcmp(json_text_or_empty(object, "what"), "panic") == 0,
        .is_stuck = cJSON_IsTrue(json_member(object, "stuck")),
        .is_suspect = cJSON_IsTrue(json_member(object, "suspect"))};
    JSON_FOR_EACH (node, json_member(object, "nodes")) {
        if (node_id_or_none(node) != SIM_NONE) {
            sim_set_add(&thread.nodes, node_id_or_none(node));
        }
    }
    return thread;
}

/* Returns NULL unless the list has exactly `count` numbers. */
static uint64_t *read_steps(struct diagnosis_memory *memory, const cJSON *list,
                            size_t count)
{
    uint64_t *steps = diagnosis__new(memory, count, sizeof *steps);
    size_t n_read = 0;
    JSON_FOR_EACH (step, list) {
        if (n_read == count || !json_number(step, &steps[n_read++])) {
            return NULL;
        }
    }
    return n_read == count ? steps : NULL;
}

static void read_node_outputs(struct diagnosis *diagnosis, const cJSON *list)
{
    struct diagnosis_memory *memory = &diagnosis->memory;
    diagnosis->printed = diagnosis__new(
        memory, (size_t)cJSON_GetArraySize(list), sizeof *diagnosis->printed);
    JSON_FOR_EACH (object, list) {
        struct diagnosis_printed *printed =
            &diagnosis->printed[diagnosis->n_printed++];
        printed->node = node_id_or_none(json_member(object, "node"));
        printed->program = node_id_or_none(json_member(object, "program"));
        printed->ends_at_finding =
            cJSON_IsTrue(json_member(object, "ends_at_finding")) != 0;
        printed->lines =
            read_lines(memory, json_member(object, "lines"), &printed->n_lines);
        printed->steps =
            read_steps(memory, json_member(object, "steps"), printed->n_lines);
    }
}

struct diagnosis diagnosis_read(const cJSON *object)
{
    object = json_member(object, "diagnosis");
    const cJSON *threads = json_member(object, "threads");
    struct diagnosis diagnosis = {
        .node = node_id_or_none(json_member(object, "node")),
        .step = number_or_zero(object, "step"),
        .led_there = cJSON_IsTrue(json_member(object, "led_there"))};
    struct diagnosis_memory *memory = &diagnosis.memory;
    diagnosis.rule = diagnosis__copy(memory, json_text(object, "rule"));
    diagnosis.headline = diagnosis__copy(memory, json_text(object, "headline"));
    diagnosis.clue = diagnosis__copy(memory, json_text(object, "clue"));
    diagnosis.exchange = diagnosis__copy(memory, json_text(object, "exchange"));
    diagnosis.message = diagnosis__copy(memory, json_text(object, "message"));
    diagnosis.input = diagnosis__copy(memory, json_text(object, "input"));
    diagnosis.way = diagnosis__copy(memory, json_text(object, "way"));
    diagnosis.is_untraced = cJSON_IsTrue(json_member(object, "untraced"));
    diagnosis.shared = diagnosis__copy(memory, json_text(object, "shared"));
    diagnosis.doubt = diagnosis__copy(memory, json_text(object, "doubt"));
    diagnosis.hint = diagnosis__copy(memory, json_text(object, "hint"));
    diagnosis.statement =
        read_statement(memory, json_member(object, "statement"));
    diagnosis.threads = diagnosis__new(
        memory, (size_t)cJSON_GetArraySize(threads), sizeof *diagnosis.threads);
    JSON_FOR_EACH (thread, threads) {
        diagnosis.threads[diagnosis.n_threads++] = read_thread(memory, thread);
    }
    read_node_outputs(&diagnosis, json_member(object, "printed"));
    return diagnosis;
}

struct diagnosis diagnosis_copy(const struct diagnosis *diagnosis)
{
    struct sim_json_writer json = {.text = NULL};
    sim_json_open_object(&json, NULL);
    diagnosis_put(&json, diagnosis);
    char *text = json_finish(&json);
    cJSON *object = cJSON_Parse(text);
    struct diagnosis copy = diagnosis_read(object);
    cJSON_Delete(object);
    free(text);
    return copy;
}
