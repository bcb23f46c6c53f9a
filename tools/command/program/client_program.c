/* Takes the outputs of a client program (sim/world/client_programs.h), which
 * runs behind the native kit like a node, and checks the history that it
 * prints. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/hex.h"
#include "sim/base/memory.h"
#include "sim/check/checks.h"
#include "tools/command/history/verdict.h"
#include "tools/command/program/internal.h"

/* Returns a copy of the member, or "". `node->answers` owns it. */
static char *text_of(const struct program_output *output,
                     const struct sim_json_value *object, const char *name)
{
    const struct sim_json_value *value = fields_get(output->json, object, name);
    const char *text = value != NULL ? sim_json_string(value) : NULL;
    return sim_answers_own(&output->node->answers,
                           sim_strdup(text != NULL ? text : ""));
}

void program__take_client_step(const struct program_output *output)
{
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    const struct sim_json_value *object =
        fields_require(json, output->top, "client_program");
    if (object == NULL) {
        return;
    }
    char *history = text_of(output, object, "history");
    history[sim_hex_read(history, (uint8_t *)history)] = '\0';
    uint64_t wake_us = fields_number(json, output->top, "deadline_us");
    uint64_t clock_us = fields_number(json, object, "clock_us");
    node->client_step = (struct sim_client_step){
        .wake_us = program__virtual_us(node, wake_us),
        .clock_us = program__virtual_us(node, clock_us),
        .has_exited = fields_get(json, object, "exit_code") != NULL,
        .exit_code = (uint32_t)fields_number_or(json, object, "exit_code", 0),
        .restarts = fields_is_true(json, object, "restarts"),
        .last_line =
            program__one_line(output, fields_get(json, object, "last_line")),
        .last_lines = text_of(output, object, "last_lines"),
        .history = history};
}

const struct sim_client_step *program__client_step(const struct sim_node *base)
{
    return &((const struct program_node *)base)->client_step;
}

/* Only the format with times can be joined from several texts. */
static void refuse_invalid(const struct verdict *verdict)
{
    const struct operations *read = &verdict->operations;
    const char *at = read->text + read->problem_at;
    if (verdict->is_read &&
        (read->format == FORMAT_LINES || read->count == 0)) {
        return;
    }
    while (at > read->text && at[-1] != '\n') {
        at--;
    }
    program__refuse_file(
        &(struct program_node){.program = program__latest},
        sim_format("a client program has printed an invalid history: %s. The "
                   "line is: %.*s",
                   !verdict->is_read
                       ? read->problem
                       : "write whole operations, with \"start\" and \"end\"",
                   (int)strcspn(at, "\n"), at));
}

/* Makes one line of indented ones, with "; " between those of a list. */
static void join_lines(struct sim_text *text)
{
    char *to = text->bytes;
    for (const char *at = to + strspn(to, " "); at[1] != '\0'; at++) {
        if (*at == '\n' && at[-1] != ':') {
            *to++ = ';';
        }
        *to++ = (char)(*at == '\n' ? ' ' : *at);
        at += *at == '\n' ? strspn(at + 1, " ") : 0;
    }
    *to = '\0';
}

void program__check_history(const char *history, struct sim_checker *checker)
{
    struct verdict verdict;
    struct sim_text text = {0};
    verdict_check(&verdict, history, strlen(history),
                  &(struct verdict_options){0});
    refuse_invalid(&verdict);
    if (verdict.history != NULL &&
        verdict.found.verdict != SIM_LINEARIZABILITY_UNDECIDED) {
        if (verdict.found.verdict == SIM_NOT_LINEARIZABLE) {
            verdict_add_contradiction(&text, &verdict);
            join_lines(&text);
        }
        sim_checker_client_history(checker, verdict.operations.count,
                                   text.bytes);
    }
    free(text.bytes);
    verdict_free(&verdict);
}
