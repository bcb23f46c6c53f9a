/* Reads the output of a program to one input. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/command/cli/command.h"
#include "tools/command/program/internal.h"

/* An error quotes so many bytes of a line. */
#define QUOTED_SIZE 80

const struct help_line program_output_keys[] = {
    {"role",
     "String, required: `follower`, `pre-candidate`, `candidate` or `leader`."},
    {"term", "Number, required: the current term."},
    {"vote", "Number, required: its vote in this term, or 0."},
    {"truncate", "Number: removes the entries from this index on, which may be "
                 "the log's end plus 1."},
    {"append", "List of entries to add to the log, after `truncate`."},
    {"send", "List of messages."},
    {"apply", "List of the newly committed entries, in order, each once after "
              "a start. An entry may have `index` in place of `term`."},
    {"accepted", "For a command, the index at which this answer appends it, or "
                 "`true` if that is not known yet. For a change or transfer, "
                 "`true`. Each of the three needs this key or `rejected`."},
    {"rejected", "The number of the leader to ask instead, 0 if that is "
                 "unknown, `\"later\"` or `\"never\"`."},
    {"deadline_us",
     "Number: when to send `timer`, by the clock of `now_us`. There is one "
     "deadline, which stays until an answer replaces it."},
    {"longest_wait_us",
     "Number: its longest sleep or timeout so far, if that has grown. With it, "
     "raftsim can recognise a livelock early."},
    {"threads", "Number: how many threads it has, for /expect/no_leaks. It may "
                "be left out until that has changed by 3."},
    {"leads", "Boolean, in place of `role` if no more is known."},
    {"commit",
     "Number: the commit index. It is used only if `shows` lists it, or if "
     "the answer to the very first `start` has it."},
    {"applied", "Number, in place of `apply`: the last applied index."},
    {"unfinished",
     "Boolean: a thread may be in the middle of a change, because it holds a "
     "lock, waits for the disk or is held up. raftsim then counts a "
     "half-made change only once something outside the node depends on it, "
     "or a restart recovers it."},
    {"sent_to", "List of the nodes to which it has written in this step."},
    {"ready",
     "List of the ids of reads that may now be answered from what is applied."},
    {"refused", "List of objects with `id` and `leader`: earlier reads, and "
                "accepted commands that are certainly in no log."},
    {"results",
     "With a `service`: list of what it told clients. Each has the call's `id` "
     "and an `outcome`: `ok`, `unknown`, or `refused`, perhaps with a "
     "`leader`. "
     "A read that is `ok` has the `value`, unless the key has none; after "
     "appends, that is the values joined in their order. Or it has `values`, "
     "all words in the reply that may be one, and `missing` if the reply may "
     "also mean none. Traces and errors show the string `reason`. The string "
     "`mismatch` has the patterns that a reply did not fit; without an "
     "`outcome`, the call still waits. `misfit` is true for a closed port or "
     "an unknown command. `pipelined` is true if calls shared a connection."},
    {"claim",
     "With `claims`: object with the boolean `leads`, when the node has said "
     "something new about that. If it is true, the object has the `term`, if "
     "that is declared. Otherwise an error may quote the string `text`."},
    {"orders",
     "With `claims`: list of the results of the inputs `snapshot`, `transfer` "
     "and `change`. Each has `about` (`snapshots`, `transfer`, `add` or "
     "`remove`), an `outcome` and a `reason` as in `results`, and for a change "
     "its `node`."},
    {"snapshot", "Object: `index` and `term` of a snapshot that it has taken "
                 "or installed, and optionally `keep_from` and any `data`."},
    {"store", "List of changes of its own data."},
    {"sync",
     "Number, larger than the previous one: asks to make all changes so far "
     "durable. The input `synced` tells when they are."},
    {"warning", "String: an error that the Raft has survived, such as \"a "
                "thread ended with OSError\". Traces and the explanation of a "
                "stall show it."},
    {"held", "String: the file and line, such as \"raft.go:188\", at which it "
             "has begun to hold up a thread. Traces show it."},
    {"exited",
     "Number, with `calls`: the code with which the server has exited "
     "on purpose. raftsim restarts it after an election timeout."},
    {"watched",
     "For an input with `watch`, also beside `crashed` or `invalid`: list of "
     "what "
     "statements did, in order. Each has `what`, a `value`, and a `stack` of "
     "the Raft's own frames with `file`, `line` and `function`, innermost "
     "first. `term`, `vote`, `role` (0 to 3, as listed above), `commit` and "
     "`snapshot` have the new value; `append`, `truncate` and `apply` the "
     "first index; `send` the receiver, and in `message` its position in "
     "`send`, from 0. `write`, `sync` and `read` have a file's path in `text`. "
     "`rename` and `link` also have its new path in `to`. "
     "`decide` is the return of a boolean. `answer` has its position among the "
     "`results` that are ok, and the last return before it; `return` may give "
     "that before a `send` to the node itself. `raise` "
     "(a crash), `catch` (value 1: a network error) and `wait` have a `text`. "
     "A "
     "`wait` is a thread that is blocked after the step, with the value 1 at a "
     "lock, whose holder may follow as `holds`. The text of a `raise` with the "
     "value 1, and of a `panic` that the program has survived, says what it "
     "does, as in \"aborts\". Each `print` is one of its last lines. `held` is "
     "where the kit has recently held a thread up; it counts for the step's "
     "items that follow it."},
    {"lines",
     "For the coverage of `raftsim test`, also beside `crashed` or `invalid`: "
     "list of objects with the path of a `file` of the Raft's own source, and "
     "two optional lists of line numbers. `code` has the lines in which a "
     "statement of a function begins. `ran` has those that have just run for "
     "the first time since `start`."},
    {"crashed",
     "String: the error with which the Raft has crashed. The process is then "
     "ended, unless the answer also has `\"stays_alive\": true`."},
    {"invalid",
     "String, in place of the state: a state of the Raft that no answer "
     "can show, such as a commit index of -1. The run fails."},
    {"error", "String, as the only key: why it cannot run, although the Raft "
              "is not at fault. raftsim prints it, and exits with 2."},
    {"doubt",
     "Object, also beside `crashed` or `invalid`: a guess that the user's file "
     "for a kit is wrong. If that file's `commands`, `writes`, `appends`, "
     "`deletes`, `reads` or "
     "`snapshots`, as `about` says, do not work in a run without faults "
     "either, raftsim prints the `text` and exits with 2."},
    {"guesses", "List of strings, also beside `crashed` or `invalid`: what it "
                "has assumed. The verdict prints them as remarks."},
    {"declare", "Object: the declaration. It counts only in the answer to the "
                "very first `start`, which lacks `life`."},
    {NULL, NULL},
};

static const struct sim_json_value *member(const struct program_output *output,
                                           const char *name)
{
    return program__member(output->json, output->top, name);
}

/* --- its own data --------------------------------------------------------- */

static void take_change(const struct program_output *output,
                        const struct sim_json_value *value, bool is_joined)
{
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    const struct sim_json_value *key = sim_json_member(json, value, "key");
    const struct sim_json_value *set = sim_json_member(json, value, "set");
    const struct sim_json_value *add = sim_json_member(json, value, "add");
    const struct sim_json_value *given = set != NULL ? set : add;
    bool deletes = program__is_true(json, value, "delete");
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
        uint8_t *bytes =
            sim_answers_own(&node->answers, sim_calloc(change.size, 1));
        bytes[0] = ',';
        memcpy(bytes + 1, json->text + given->begin, change.size - 1);
        change.bytes = bytes;
    }
    node->changes = sim_grow(node->changes, &node->changes_capacity,
                             node->n_changes + 1, sizeof *node->changes);
    node->changes[node->n_changes++] = change;
}

static void take_data(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    PROGRAM_FOR_EACH(item, json, output->top, "store")
    {
        if (item->kind != SIM_JSON_LIST) {
            take_change(output, item, false);
            continue;
        }
        for (const struct sim_json_value *part = sim_json_first(json, item);
             part != NULL; part = sim_json_next(json, part)) {
            take_change(output, part, sim_json_next(json, part) != NULL);
        }
    }
    node->sync = program__number_or(json, output->top, "sync", 0);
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

static void take_messages(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    PROGRAM_FOR_EACH(item, json, output->top, "send")
    {
        const struct sim_json_value *to = program__member(json, item, "to");
        struct sim_message message;
        program__message(json, item, &message);
        if (to == NULL) {
            sim_json_refuse(json, item, "\"to\" is missing");
        }
        sim_answers_send(
            &node->answers, program__node(json, to, node->options.n_nodes),
            (const uint8_t *)json->text + item->begin, item->end - item->begin);
    }
}

/* Rounds the deadline up, so that it is never early by the program's clock. */
static void take_deadline(const struct program_output *output)
{
    const struct sim_json_value *value = member(output, "deadline_us");
    uint64_t speed = output->node->speed;
    uint64_t us = 0;
    if (value == NULL) {
        return;
    }
    if (value->kind != SIM_JSON_NUMBER || value->is_integer) {
        us = program__number(output->json, output->top, "deadline_us");
    } else {
        double exact = strtod(output->json->text + value->begin, NULL);
        exact = exact < (double)SIM_JSON_MAX_INTEGER
                    ? exact
                    : (double)SIM_JSON_MAX_INTEGER;
        us = exact > 0 ? (uint64_t)exact : 0;
        us += (double)us < exact;
    }
    sim_answers_timer(&output->node->answers,
                      (us * PROGRAM_SPEED + speed - 1) / speed);
}

static void take_longest_wait(const struct program_output *output)
{
    const struct program_node *node = output->node;
    if (member(output, "longest_wait_us") != NULL) {
        uint64_t us =
            program__number(output->json, output->top, "longest_wait_us") *
                PROGRAM_SPEED / node->speed +
            1;
        if (node->longest_wait_us != NULL && us > *node->longest_wait_us) {
            *node->longest_wait_us = us;
        }
    }
}

/* --- requests ------------------------------------------------------------- */

static void accept(const struct program_output *output, uint64_t tag)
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
    uint64_t index = program__number(output->json, output->top, "accepted");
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

static void reject(const struct program_output *output, uint64_t tag)
{
    static const char *const words[] = {"later", "never"};
    struct program_node *node = output->node;
    const struct sim_json_value *value = member(output, "rejected");
    if (value != NULL && value->kind == SIM_JSON_STRING) {
        bool is_later = program__choice(output->json, value, words, 2) == 0;
        sim_answers_reject(&node->answers, tag,
                           is_later ? SIM_LATER : SIM_NEVER_SO, SIM_NONE);
    } else {
        sim_answers_reject(
            &node->answers, tag, SIM_NOT_LEADER,
            program__node(output->json, value, node->options.n_nodes));
    }
    if (node->n_requests > 0) {
        node->requests[node->n_requests - 1].is_open = false;
    }
}

static void take_verdict(const struct program_output *output)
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
        reject(output, tag); /* A null stands for a leader that is not known. */
    } else if (!is_read && accepts == rejects) {
        sim_json_refuse(output->json, output->top,
                        "a request needs either \"accepted\" or \"rejected\"");
    } else if (!is_read) {
        accept(output, tag);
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

static void take_late_results(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    PROGRAM_FOR_EACH(item, json, output->top, "ready")
    {
        const struct program_request *request = close_request(
            output, item->is_integer ? (uint64_t)item->integer : 0);
        if (request == NULL || request->kind != SIM_INPUT_READ) {
            sim_json_unfit(json, item, "the id of a read that is waiting",
                           "answer each read once");
        } else {
            sim_answers_ready(&node->answers, request->tag, node->log.applied);
        }
    }
    PROGRAM_FOR_EACH(item, json, output->top, "refused")
    {
        const struct program_request *request =
            close_request(output, program__number(json, item, "id"));
        uint32_t leader = program__node(
            json, program__member(json, item, "leader"), node->options.n_nodes);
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

static void take_warning(const struct program_output *output)
{
    const struct sim_json_value *value =
        program__member(output->json, output->top, "warning");
    if (value != NULL) {
        const char *text = program__remark(output, value);
        sim_answers_add(&output->node->answers, SIM_OUTPUT_WARNING)->warning =
            text;
    }
}

static void take_held(const struct program_output *output)
{
    const struct sim_json_value *value = member(output, "held");
    if (value != NULL) {
        const char *text = program__remark(output, value);
        sim_answers_add(&output->node->answers, SIM_OUTPUT_HELD)->held_at =
            text;
    }
}

static void take_exit(const struct program_output *output)
{
    struct sim_program_end *end = &output->node->child.end;
    if (member(output, "exited") != NULL) {
        end->has_exited = true;
        end->exit_code =
            (uint8_t)program__number(output->json, output->top, "exited");
    }
}

/* --- all of it ------------------------------------------------------------ */

static void take_object(const struct program_output *output)
{
    program__refuse_unknown(output->json, output->top, program_output_keys);
    take_data(output);
    const struct program *program = output->node->program;
    if (!program->traits.hides_role) {
        program__take_view(output);
    } else {
        program__take_claims(output);
    }
    take_messages(output);
    if (!program->traits.hides_commits && !program->shows_variables) {
        program__take_applied(output);
    }
    take_verdict(output);
    take_late_results(output);
    program__take_results(output);
    take_warning(output);
    take_held(output);
    take_exit(output);
    take_deadline(output);
    take_longest_wait(output);
    if (member(output, "threads") != NULL && output->node->threads != NULL) {
        *output->node->threads =
            (uint32_t)program__number(output->json, output->top, "threads");
    }
}

bool program__print_error(const struct program *program,
                          const struct sim_json *json)
{
    const char *error = program__text(json, "error");
    /* A line with more keys is a stray one, such as a record of a log. */
    if (error == NULL || sim_json_top(json)->n_values > 1) {
        return false;
    }
    program_print_problem(&program->type, error);
    return true;
}

/* Reports the first problem in the line, with the text around it. */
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

static bool has_known_key(const struct sim_json *json)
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
    const char *crash = is_json ? program__text(&json, "crashed") : NULL;
    const char *invalid = is_json ? program__text(&json, "invalid") : NULL;
    if (is_json && program__print_error(node->program, &json)) {
        program_child_abandon(&node->child);
    }
    if (is_json) {
        lines_take(&node->program->lines, &json, top);
        program__take_guesses(node->program, &json, top);
        program__take_suspicion(node, &json);
    }
    if (crash != NULL) {
        program_child_crashed(&node->child, crash);
        node->survives = program__is_true(&json, top, "stays_alive");
    } else if (invalid != NULL &&
               (top->n_values == 1 || node->is_traced ||
                program__member(&json, top, "doubt") != NULL ||
                program__member(&json, top, "lines") != NULL ||
                program__member(&json, top, "guesses") != NULL)) {
        program_child_fail(&node->child, "reached an invalid state: %s",
                           invalid);
        node->child.end.is_invalid = true;
    } else if (is_json && top->kind == SIM_JSON_OBJECT) {
        take_object(&(struct program_output){node, input, &json, top});
    } else if (is_json) {
        sim_json_refuse(&json, top, "not an object");
    }
    if (json.n_problems > 0 && !node->child.end.is_invalid) {
        report_invalid(&node->child, line, &json,
                       is_json ? has_known_key(&json)
                               : strncmp(line, "{\"", 2) == 0);
    }
    sim_json_close(&json, NULL);
    return node->child.problem[0] == '\0';
}
