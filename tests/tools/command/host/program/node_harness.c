#include "tests/tools/command/host/program/node_harness.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "sim/answers.h"
#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/checks/model/kv.h"
#include "tools/command/cli/strvec.h"

static char *with_double_quotes(char *text)
{
    for (char *at = text; (at = strchr(at, '\'')) != NULL;) {
        *at = '"';
    }
    return text;
}

static struct sim_entry *read_no_log(const struct sim_logs *logs,
                                     struct sim_position last)
{
    (void)logs;
    (void)last;
    return NULL;
}

bool harness_begin(struct node_harness *harness, const char *declaration)
{
    static char node_option[] = "mine";
    *harness = (struct node_harness){
        .program = {.type = program__functions, .node_option = node_option},
        .node = {.base = {.type = &harness->program.type},
                 .program = &harness->program,
                 .options = {.id = 1,
                             .n_nodes = 3,
                             .election_timeout_min_us = HARNESS_TIMEOUT_US,
                             .election_timeout_max_us = HARNESS_TIMEOUT_US},
                 .logs = {.read = read_no_log},
                 .applies = &harness->applies,
                 .served = &harness->served,
                 .speed = PROGRAM_SPEED},
        .input = {.kind = SIM_INPUT_TIMER}};
    char *line = declaration != NULL
                     ? sim_format("{'declare': {%s}}", declaration)
                     : sim_format("{}");
    bool good =
        program__take_declaration(&harness->program, with_double_quotes(line));
    free(line);
    sim_answers_init(&harness->node.answers,
                     &(struct sim_image){.first_index = 1},
                     harness->program.traits.storage == SIM_STORAGE_LENT);
    return good;
}

void harness_request(struct node_harness *harness, uint32_t client,
                     const char *key, bool is_read)
{
    const struct sim_command command = {.op = is_read ? SIM_COMMAND_GET
                                                      : SIM_COMMAND_SET,
                                        .client = client,
                                        .key = (const uint8_t *)key,
                                        .key_size = (uint32_t)strlen(key),
                                        .value = (const uint8_t *)"value",
                                        .value_size = is_read ? 0 : 5};
    struct sim_input *input = &harness->input;
    uint32_t size = sim_command_encode(&command, harness->command);
    uint64_t tag = (uint64_t)client << 32; /* See sim_clients_number(). */
    *input = (struct sim_input){.kind = is_read ? SIM_INPUT_READ
                                                : SIM_INPUT_PROPOSAL,
                                .now_us = input->now_us};
    if (is_read) {
        input->read.tag = tag;
        input->read.data = harness->command;
        input->read.size = size;
        input->read.to_service = true;
    } else {
        input->proposal.tag = tag;
        input->proposal.data = harness->command;
        input->proposal.size = size;
        input->proposal.to_service = harness->program.traits.serves_writes;
    }
}

unsigned harness_send(struct node_harness *harness)
{
    program__put_input(&harness->node, &harness->input);
    return (unsigned)harness->node.n_requests;
}

const char *harness_print_line(struct node_harness *harness, const char *line)
{
    harness->node.child.problem[0] = '\0';
    sim_answers_begin(&harness->node.answers);
    program__take_output(&harness->node, &harness->input, line);
    return harness->node.child.problem;
}

const char *harness_print(struct node_harness *harness, const char *format, ...)
{
    struct sim_text line = {0};
    va_list arguments;
    va_start(arguments, format);
    sim_text_put(&line, "{");
    sim_text_add_list(&line, format, arguments);
    sim_text_put(&line, "}");
    va_end(arguments);
    harness_print_line(harness, with_double_quotes(line.bytes));
    free(line.bytes);
    return harness->node.child.problem;
}

void harness_end(struct node_harness *harness)
{
    struct program *program = &harness->program;
    struct program_node *node = &harness->node;
    for (size_t i = 0; i < program->history.n_suspicions; i++) {
        free(program->history.suspicions[i].problem);
    }
    free(program->history.suspicions);
    strvec_free(&program->guesses);
    program__free_log(node);
    sim_answers_free(&node->answers);
    sim_json_writer_clear(&node->line);
    free(node->requests);
    free(node->changes);
    free(node->call_bytes);
}
