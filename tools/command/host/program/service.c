/* Sends clients' writes and reads ("calls") to a node's own key-value service,
 * and reads the results. If a kind of call never works, it suspects the user's
 * file, which says how to call the service.
 *
 * The value of a write is its whole command. So each value is unique, is also
 * the log entry's command, and names the key to which it was written. */
#include <stdlib.h>

#include "sim/base/hash.h"

#include "tools/command/host/program/internal.h"

/* The limits for suspecting a kind of call that has never worked in the run. */
#define SUSPECT_CALLS 3u  /* Failures at one node. */
#define EMPTY_TIMEOUTS 2u /* Election timeouts of empty reads. */

bool program__is_call(const struct sim_input *input)
{
    return (input->kind == SIM_INPUT_PROPOSAL && input->proposal.to_service) ||
           (input->kind == SIM_INPUT_READ && input->read.to_service);
}

static const char *const write_kind_names[] = {[SIM_WRITE_SET] = "write",
                                               [SIM_WRITE_APPEND] = "append",
                                               [SIM_WRITE_DELETE] = "delete"};

static enum sim_write_way write_kind_of(const struct sim_command *command)
{
    return command->op == SIM_COMMAND_APPEND   ? SIM_WRITE_APPEND
           : command->op == SIM_COMMAND_DELETE ? SIM_WRITE_DELETE
                                               : SIM_WRITE_SET;
}

const char *program__name_of_write(const struct sim_input *input)
{
    struct sim_command command = {.op = SIM_COMMAND_SET};
    sim_command_decode(input->proposal.data, input->proposal.size, &command);
    return write_kind_names[write_kind_of(&command)];
}

struct sim_output *program__add_response(struct program_node *node,
                                         uint64_t tag, enum sim_outcome outcome,
                                         bool is_read)
{
    struct sim_output *response =
        sim_answers_add(&node->answers, SIM_OUTPUT_RESULT);
    response->result.tag = tag;
    response->result.outcome = outcome;
    response->result.is_read = is_read;
    response->result.reason = "";
    return response;
}

void program__put_call(struct program_node *node, const struct sim_input *input,
                       struct program_request *request)
{
    bool is_read = input->kind == SIM_INPUT_READ;
    const uint8_t *bytes = is_read ? input->read.data : input->proposal.data;
    uint32_t size = is_read ? input->read.size : input->proposal.size;
    struct sim_command command = {.key_size = 0};
    sim_command_decode(bytes, size, &command);
    char *key =
        sim_format("%.*s", (int)command.key_size, (const char *)command.key);
    sim_json_put_text(&node->line, "key", key);
    if (!is_read && command.op != SIM_COMMAND_DELETE) {
        program__put_command(node, "value", bytes, size);
    }
    free(key);
    *request = (struct program_request){
        .tag = request->tag,
        .kind = input->kind,
        .is_call = true,
        .awaits_response = true,
        .outcome = SIM_OUTCOME_UNKNOWN,
        .asked_us = input->now_us,
        .term = node->hard_state.term,
        .was_leader = node->role == SIM_LEADER,
        .key_hash = sim_hash_of(command.key, command.key_size),
        .way = write_kind_of(&command),
        .was_serving = node->n_written > 0};
}

/* --- mistakes in the code that calls the service -------------------------- */

static bool has_applied_to_key(const struct program_log *log, uint64_t key)
{
    struct sim_command command;
    for (size_t i = 0; i < log->applied && i < log->n_entries; i++) {
        if (sim_command_decode(log->entries[i].data, log->entries[i].size,
                               &command) &&
            sim_hash_of(command.key, command.key_size) == key) {
            return true;
        }
    }
    return false;
}

/* Counts a failed append or delete; suspects its kind if only writes work. */
static void suspect_failing_kind(struct program_node *node,
                                 const struct program_request *request)
{
    struct program_streak *streak = &node->failed_writes[request->way];
    if (request->way == SIM_WRITE_SET || !request->was_serving ||
        node->n_ok_writes[request->way] > 0) {
        return;
    }
    streak->n_written =
        streak->count == 0 ? node->n_written : streak->n_written;
    if (++streak->count >= SUSPECT_CALLS &&
        node->n_written >= streak->n_written + SUSPECT_CALLS) {
        program__suspect_replies(
            node, (enum program_part)(PROGRAM_WRITES + (int)request->way),
            false,
            sim_phrase("writes work, but no %s has been answered with OK. Let "
                       "it answer as a write does.",
                       write_kind_names[request->way])
                .text);
    }
}

/* Returns whether a write of the key was answered with OK before that time. */
static bool has_acknowledged(const struct program_node *node, uint64_t key,
                             uint64_t before_us)
{
    for (size_t i = 0; i < node->n_requests; i++) {
        const struct program_request *write = &node->requests[i];
        if (write->kind == SIM_INPUT_PROPOSAL && write->key_hash == key &&
            write->outcome == SIM_OUTCOME_OK &&
            write->responded_us < before_us) {
            return true;
        }
    }
    return false;
}

/* Counts a read that found no value although the key was written, and suspects
 * the user's file if that goes on. A single node is not suspected if there can
 * be more, because a server that fails only when it is alone has a defect. */
static void suspect_empty_reads(const struct program_output *output,
                                const struct program_request *request)
{
    struct program_node *node = output->node;
    struct program_streak *streak = &node->empty_reads;
    bool hides = node->program->traits.hides_commits;
    uint64_t now_us = output->input->now_us;
    if ((node->options.n_nodes == 1 && node->program->limits.max_nodes != 1) ||
        !(hides ? has_acknowledged(node, request->key_hash, request->asked_us)
                : has_applied_to_key(&node->log, request->key_hash))) {
        return;
    }
    if (streak->count == 0 || streak->term != node->hard_state.term) {
        *streak = (struct program_streak){.term = node->hard_state.term,
                                          .since_us = now_us,
                                          .n_written = node->n_written};
    }
    if (++streak->count >= SUSPECT_CALLS &&
        now_us - streak->since_us >=
            EMPTY_TIMEOUTS * node->options.election_timeout_min_us &&
        (!hides || node->n_written >= streak->n_written + SUSPECT_CALLS)) {
        program__suspect(node, PROGRAM_READS,
                         "no read has returned a value, although writes of its "
                         "key are committed. Let the "
                         "write and the read use the key that they are given, "
                         "and the same store. If they do, "
                         "the server does not apply its writes.");
    }
}

static void take_call_result(const struct program_output *output,
                             const struct sim_json_value *item)
{
    static const struct help_line keys[] = {
        {"id", ""},      {"outcome", ""},  {"value", ""},     {"leader", ""},
        {"reason", ""},  {"misfit", ""},   {"pipelined", ""}, {"values", ""},
        {"missing", ""}, {"mismatch", ""}, {NULL, NULL}};
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    const struct sim_json_value *outcome = fields_get(json, item, "outcome");
    uint64_t id = fields_number(json, item, "id");
    bool has_mismatch = fields_get(json, item, "mismatch") != NULL;
    if (id == 0 || id > node->n_requests ||
        !node->requests[id - 1].awaits_response ||
        (outcome == NULL && !has_mismatch)) {
        sim_json_unfit(json, item, "the result of a call that is waiting",
                       "give its \"id\" and an \"outcome\", once");
        return;
    }
    fields_check_keys(json, item, keys);
    struct program_request *request = &node->requests[id - 1];
    bool is_read = request->kind == SIM_INPUT_READ;
    if (outcome == NULL) {
        program__take_failure(output, item, is_read);
        return;
    }
    request->awaits_response = false;
    request->responded_us = output->input->now_us;
    request->outcome = fields_outcome(json, outcome);
    struct sim_output *response =
        program__add_response(node, request->tag, request->outcome, is_read);
    response->result.leader =
        program__read_id(output, fields_get(json, item, "leader"));
    response->result.reason =
        program__one_line(output, fields_get(json, item, "reason"));
    if (request->outcome != SIM_OUTCOME_OK) {
        node->served->uninterpreted_reads += is_read && has_mismatch;
        program__take_failure(output, item, is_read);
        suspect_failing_kind(node, request);
    } else if (!is_read) {
        node->n_written++;
        node->n_ok_writes[request->way]++;
    } else {
        program__take_read_value(output, item, request->key_hash, response);
        if (response->result.value == NULL && node->served->values == 0) {
            suspect_empty_reads(output, request);
        }
    }
}

void program__take_results(const struct program_output *output)
{
    struct program_node *node = output->node;
    const struct sim_input *input = output->input;
    if (input->kind == SIM_INPUT_PROPOSAL && input->proposal.to_service) {
        sim_answers_accept(&node->answers, input->proposal.tag,
                           (struct sim_position){node->hard_state.term, 0});
    }
    FIELDS_FOR_EACH (item, output->json, output->top, "results") {
        take_call_result(output, item);
    }
}
