/* Parses the JSON line (an output) that a node's process prints for an input.
 * take_X() checks keys of the output, and passes them on to the simulator. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/numbers.h"

#include "sim/base/utf8.h"
#include "tools/command/host/program/internal.h"

/* An error quotes this many bytes of a line. */
#define QUOTED_SIZE 80

static const struct sim_json_value *member(const struct program_output *output,
                                           const char *name)
{
    return fields_get(output->json, output->top, name);
}

uint32_t program__read_id(const struct program_output *output,
                          const struct sim_json_value *value)
{
    int64_t number = 0;
    if (value != NULL && (!sim_json_integer(value, &number) || number < 0 ||
                          number > UINT32_MAX)) {
        sim_json_unfit(output->json, value, "a node",
                       sim_phrase("nodes are 1 to %u, and 0 is none",
                                  output->node->options.n_nodes)
                           .text);
        return SIM_NONE;
    }
    return (uint32_t)number;
}

/* --- its own data --------------------------------------------------------- */

/* Reads an item of "store". With `is_joined`, it is atomic with the next. */
static void take_store_item(const struct program_output *output,
                            const struct sim_json_value *value, bool is_joined)
{
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    const struct sim_json_value *key = sim_json_member(json, value, "key");
    const struct sim_json_value *set = sim_json_member(json, value, "set");
    const struct sim_json_value *add = sim_json_member(json, value, "add");
    const struct sim_json_value *given = set != NULL ? set : add;
    bool deletes = fields_is_true(json, value, "delete");
    if (key == NULL || key->string == NULL ||
        (set != NULL) + (add != NULL) + deletes != 1) {
        sim_json_unfit(
            json, value, "a change",
            "give a text as \"key\", and one of \"set\", \"add\" and "
            "\"delete\"");
        return;
    }
    struct sim_data change = {
        .key = sim_answers_own(&node->answers, sim_strdup(key->string)),
        .kind = SIM_DATA_DELETE,
        .is_joined = is_joined};
    if (!deletes) {
        change.kind = set != NULL ? SIM_DATA_SET : SIM_DATA_ADD;
    }
    if (given != NULL) {
        change.size = 1 + given->end - given->begin;
        uint8_t *bytes = program__allocate(node, change.size);
        bytes[0] = ',';
        memcpy(bytes + 1, json->text + given->begin, change.size - 1);
        change.bytes = bytes;
    }
    SIM_PUSH(node->changes, node->n_changes, node->changes_capacity, change);
}

static void take_store_and_sync(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    FIELDS_FOR_EACH (item, json, output->top, "store") {
        if (item->kind != SIM_JSON_LIST) {
            take_store_item(output, item, false);
            continue;
        }
        SIM_JSON_FOR_EACH (part, json, item) {
            take_store_item(output, part, sim_json_next(json, part) != NULL);
        }
    }
    node->sync = fields_number_or(json, output->top, "sync", 0);
    if (member(output, "sync") != NULL && node->sync <= node->last_sync) {
        sim_json_refuse(json, member(output, "sync"),
                        "it has to be above %" PRIu64, node->last_sync);
    }
    node->last_sync = node->sync > 0 ? node->sync : node->last_sync;
    if (node->answers.waits && (node->n_changes > 0 || node->sync > 0)) {
        sim_json_refuse(json, output->top,
                        "\"store\" and \"sync\" need a declared \"storage\"");
    }
}

/* --- messages and the timer ----------------------------------------------- */

static void take_sent_messages(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    FIELDS_FOR_EACH (item, json, output->top, "send") {
        const struct sim_json_value *to = fields_get(json, item, "to");
        struct sim_message message;
        program__read_message(json, item, &message);
        if (to == NULL) {
            sim_json_refuse(json, item, "\"to\" is missing");
        }
        sim_answers_send(&node->answers, program__read_id(output, to),
                         (const uint8_t *)json->text + item->begin,
                         item->end - item->begin);
    }
}

uint64_t program__virtual_us(const struct program_node *node, uint64_t us)
{
    return (us * PROGRAM_SPEED + node->speed - 1) / node->speed;
}

/* Rounds the deadline up, so that it is never early by the program's clock. */
static void take_deadline(const struct program_output *output)
{
    const struct sim_json_value *value = member(output, "deadline_us");
    uint64_t us = 0;
    if (value == NULL) {
        return;
    }
    if (value->kind != SIM_JSON_NUMBER || value->is_integer) {
        us = fields_number(output->json, output->top, "deadline_us");
    } else {
        double exact = strtod(output->json->text + value->begin, NULL);
        exact = exact < (double)SIM_JSON_MAX_INTEGER
                    ? exact
                    : (double)SIM_JSON_MAX_INTEGER;
        us = exact > 0 ? (uint64_t)exact : 0;
        us += (double)us < exact;
    }
    sim_answers_timer(&output->node->answers,
                      program__virtual_us(output->node, us));
}

/* --- requests ------------------------------------------------------------- */

static void take_accepted(const struct program_output *output, uint64_t tag)
{
    struct program_node *node = output->node;
    struct sim_answers *answers = &node->answers;
    const struct sim_json_value *value = member(output, "accepted");
    if (sim_json_true(value) || output->input->kind != SIM_INPUT_PROPOSAL ||
        node->program->traits.hides_log) {
        sim_answers_accept(answers, tag,
                           (struct sim_position){node->hard_state.term, 0});
        return;
    }
    uint64_t index = fields_number(output->json, output->top, "accepted");
    uint64_t n = answers->has_write ? answers->n_written : 0;
    uint64_t first = answers->end - n + 1;
    if (n == 0) {
        sim_json_refuse(
            output->json, value,
            "this answer appends no entry; write true if that comes later");
    } else if (index < first || index > answers->end) {
        sim_json_refuse(output->json, value,
                        "this answer appends entry %" PRIu64 ", not %" PRIu64
                        "; the first entry has the index 1",
                        index < first ? first : answers->end, index);
    } else {
        sim_answers_accept(
            answers, tag,
            (struct sim_position){answers->written[index - first].term, index});
    }
}

static void take_rejected(const struct program_output *output, uint64_t tag)
{
    static const char *const names[] = {"later", "never"};
    struct program_node *node = output->node;
    const struct sim_json_value *value = member(output, "rejected");
    if (value != NULL && value->kind == SIM_JSON_STRING) {
        bool is_later = fields_choice(output->json, value, names, 2) == 0;
        sim_answers_reject(&node->answers, tag,
                           is_later ? SIM_LATER : SIM_NEVER_SO, SIM_NONE);
    } else {
        sim_answers_reject(&node->answers, tag, SIM_NOT_LEADER,
                           program__read_id(output, value));
    }
    if (node->n_requests > 0) {
        node->requests[node->n_requests - 1].is_open = false;
    }
}

/* Reads whether the node has accepted or rejected the input's request. */
static void take_acceptance(const struct program_output *output)
{
    const struct sim_json_value *accepted = member(output, "accepted");
    bool accepts = accepted != NULL && (accepted->kind != SIM_JSON_BOOLEAN ||
                                        sim_json_true(accepted));
    bool rejects = member(output, "rejected") != NULL;
    bool is_read = output->input->kind == SIM_INPUT_READ;
    uint64_t tag;
    if (!sim_input_asks(output->input, &tag) ||
        program__is_call(output->input)) {
        if (accepts || rejects) {
            sim_json_refuse(output->json, output->top,
                            "\"accepted\" and \"rejected\" answer a command, "
                            "and this input is none");
        }
    } else if (is_read ? rejects
                       : !accepts && sim_json_member(output->json, output->top,
                                                     "rejected") != NULL) {
        take_rejected(output, tag); /* A null means an unknown leader. */
    } else if (!is_read && accepts == rejects) {
        sim_json_refuse(output->json, output->top,
                        "a request needs either \"accepted\" or \"rejected\"");
    } else if (!is_read) {
        take_accepted(output, tag);
    }
}

/* Closes and returns the request with this id, or NULL if it is not open. */
static const struct program_request *
close_request(const struct program_output *output, uint64_t id)
{
    struct program_node *node = output->node;
    if (id == 0 || id > node->n_requests || !node->requests[id - 1].is_open) {
        return NULL;
    }
    node->requests[id - 1].is_open = false;
    return &node->requests[id - 1];
}

/* Reads "ready" and "refused", which answer earlier requests. */
static void take_late_results(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    FIELDS_FOR_EACH (item, json, output->top, "ready") {
        const struct program_request *request = close_request(
            output, item->is_integer ? (uint64_t)item->integer : 0);
        if (request == NULL || request->kind != SIM_INPUT_READ) {
            sim_json_unfit(json, item, "the id of a read that is waiting",
                           "answer each read once");
        } else {
            sim_answers_ready(&node->answers, request->tag, node->log.applied);
        }
    }
    FIELDS_FOR_EACH (item, json, output->top, "refused") {
        const struct program_request *request =
            close_request(output, fields_number(json, item, "id"));
        uint32_t leader =
            program__read_id(output, fields_get(json, item, "leader"));
        uint64_t tag = 0;
        sim_input_asks(output->input, &tag);
        if (request != NULL &&
            (request->kind == SIM_INPUT_READ ||
             (request->kind == SIM_INPUT_PROPOSAL && request->tag != tag))) {
            sim_answers_reject(&node->answers, request->tag, SIM_NOT_LEADER,
                               leader);
        }
    }
}

/* Takes the keys without Raft state, such as warnings and the thread count. */
static void take_notes(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    const struct sim_json_value *value;
    if ((value = member(output, "warning")) != NULL) {
        const char *text = program__one_line(output, value);
        sim_answers_add(&node->answers, SIM_OUTPUT_WARNING)->warning = text;
    }
    if ((value = member(output, "held")) != NULL) {
        const char *text = program__one_line(output, value);
        sim_answers_add(&node->answers, SIM_OUTPUT_HELD)->held_at = text;
    }
    if ((value = member(output, "polls_at")) != NULL) {
        struct program_cost *cost = &node->program->cost;
        snprintf(cost->polls_at, sizeof cost->polls_at, "%s",
                 program__one_line(output, value));
        sim_utf8_clean(cost->polls_at);
    }
    if (member(output, "exited") != NULL) {
        node->child.end.has_exited = true;
        node->child.end.exit_code =
            (uint8_t)fields_number(json, output->top, "exited");
    }
    if (member(output, "longest_wait_us") != NULL &&
        node->longest_wait_us != NULL) {
        uint64_t us = fields_number(json, output->top, "longest_wait_us");
        *node->longest_wait_us = sim_max(*node->longest_wait_us,
                                         us * PROGRAM_SPEED / node->speed + 1);
    }
    if (member(output, "threads") != NULL && node->threads != NULL) {
        *node->threads = (uint32_t)fields_number(json, output->top, "threads");
    }
}

static void take_all_keys(const struct program_output *output)
{
    fields_check_keys(output->json, output->top, program_output_keys);
    if (program__is_client(output->node)) {
        program__take_client_step(output);
        return;
    }
    take_store_and_sync(output);
    const struct program *program = output->node->program;
    if (!program->traits.hides_role) {
        program__take_view(output);
    } else {
        program__take_claims(output);
    }
    take_sent_messages(output);
    if (!program->traits.hides_commits && !program->shows_variables) {
        program__take_applied(output);
    }
    take_acceptance(output);
    take_late_results(output);
    program__take_results(output);
    take_notes(output);
    take_deadline(output);
}

const char *program__error_of(const struct sim_json *json)
{
    /* A line with more keys is a stray one, such as a record of a log. */
    return sim_json_top(json)->n_values > 1 ? NULL
                                            : fields_top_text(json, "error");
}

/* Reports the line's first problem, or unless `is_output`, that it is stray. */
static void report_invalid(struct program_child *child, const char *line,
                           const struct sim_json *json, bool is_output)
{
    const struct sim_json_problem *first = &json->problems[0];
    if (!is_output) {
        program_child_fail(child,
                           "printed a line that is no answer: %.*s; print "
                           "anything else to standard error",
                           QUOTED_SIZE, line);
        return;
    }
    for (size_t i = 1; i < json->n_problems; i++) {
        first = json->problems[i].offset < first->offset ? &json->problems[i]
                                                         : first;
    }
    size_t from = first->offset > QUOTED_SIZE / 2 && json->size > QUOTED_SIZE
                      ? first->offset - QUOTED_SIZE / 4
                      : 0;
    program_child_fail(
        child, "gave an invalid answer: %s%s%s; it printed: %s%.*s%s",
        first->pointer, first->pointer[0] == '\0' ? "" : ": ", first->message,
        from > 0 ? "..." : "", QUOTED_SIZE, line + from,
        json->size > from + QUOTED_SIZE ? "..." : "");
}

static bool has_any_output_key(const struct sim_json *json)
{
    const struct help_line *key = program_output_keys;
    while (key->term != NULL &&
           sim_json_member(json, sim_json_top(json), key->term) == NULL) {
        key++;
    }
    return key->term != NULL;
}

bool program__take_output(struct program_node *node,
                          const struct sim_input *input, const char *line)
{
    struct sim_json json;
    bool is_json = sim_json_open_foreign(&json, line, strlen(line));
    const struct sim_json_value *top = is_json ? sim_json_top(&json) : NULL;
    const char *crash = is_json ? fields_top_text(&json, "crashed") : NULL;
    const char *invalid = is_json ? fields_top_text(&json, "invalid") : NULL;
    if (is_json && program__error_of(&json) != NULL) {
        program__refuse_file(node, program__error_of(&json));
        sim_json_close(&json, NULL);
        return false;
    }
    if (is_json) {
        lines_take(&node->program->lines, &json, top);
        program__take_guesses(node->program, &json, top);
        program__take_suspicion(node, &json);
    }
    if (crash != NULL) {
        const struct program_crash reported = {
            .error = crash,
            .is_stack_overflow = fields_is_true(&json, top, "stack_overflow"),
            .address = fields_top_text(&json, "crash_address")};
        program_child_crashed(&node->child, &reported);
        node->process_survives = fields_is_true(&json, top, "stays_alive");
    } else if (invalid != NULL && (top->n_values == 1 || node->is_traced ||
                                   fields_get(&json, top, "doubt") != NULL ||
                                   fields_get(&json, top, "lines") != NULL ||
                                   fields_get(&json, top, "guesses") != NULL)) {
        program_child_fail(&node->child, "reached an invalid state: %s",
                           invalid);
        node->child.end.is_invalid = true;
    } else if (is_json && top->kind == SIM_JSON_OBJECT) {
        take_all_keys(&(struct program_output){node, input, &json, top});
    } else if (is_json) {
        sim_json_refuse(&json, top, "not an object");
    }
    if (json.n_problems > 0 && !node->child.end.is_invalid) {
        report_invalid(&node->child, line, &json,
                       is_json ? has_any_output_key(&json)
                               : strncmp(line, "{\"", 2) == 0);
    }
    sim_json_close(&json, NULL);
    return node->child.problem[0] == '\0';
}
