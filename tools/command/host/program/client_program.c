/* Takes the outputs of a client program (sim/engine/world/client_programs.h),
 * which runs behind the native kit like a node, and checks the history that it
 * prints. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/hex.h"
#include "sim/base/memory.h"
#include "sim/checks/safety/checks.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/internal.h"
#include "tools/command/report/histories/verdict.h"

/* Decodes a member in hexadecimal digits, or gives "". The step owns that. */
static char *text_of(const struct program_output *output,
                     const struct sim_json_value *object, const char *name)
{
    const struct sim_json_value *value = fields_get(output->json, object, name);
    const char *digits = value != NULL ? sim_json_string(value) : NULL;
    char *text = sim_strdup(digits != NULL ? digits : "");
    text[sim_hex_read(text, (uint8_t *)text)] = '\0';
    return sim_answers_own(&output->node->answers, text);
}

/* Returns the last line that is more than a word, such as the "FAIL" of a test
 * in Go; or else the first, or "". It changes `lines`. */
static const char *last_sentence(char *lines)
{
    const char *last = NULL;
    for (char *line = strtok(lines, "\r\n"); line != NULL;
         line = strtok(NULL, "\r\n")) {
        terminal_make_plain(line, TERMINAL_ONE_LINE);
        line += strspn(line, " ");
        last = last == NULL || strchr(line, ' ') != NULL ? line : last;
    }
    return last != NULL ? last : "";
}

/* Joins the lines by bars, without their indentation. It changes `lines`. */
static void join_lines(struct sim_text *joined, char *lines)
{
    for (char *line = strtok(lines, "\r\n"); line != NULL;
         line = strtok(NULL, "\r\n")) {
        terminal_make_plain(line, TERMINAL_ONE_LINE);
        sim_text_add(joined, "%s%s", joined->size > 0 ? " | " : "",
                     line + strspn(line, " "));
    }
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
    char *meaning = text_of(output, object, "meaning");
    terminal_make_plain(meaning, TERMINAL_ONE_LINE);
    uint64_t wake_us = fields_number(json, output->top, "deadline_us");
    uint64_t clock_us = fields_number(json, object, "clock_us");
    node->client_step = (struct sim_client_step){
        .wake_us = program__virtual_us(node, wake_us),
        .clock_us = program__virtual_us(node, clock_us),
        .has_pattern = fields_is_true(json, object, "has_pattern"),
        .has_history = fields_is_true(json, object, "has_history"),
        .writes = fields_number_or(json, object, "writes", 0),
        .reads = fields_number_or(json, object, "reads", 0),
        .is_prompt = fields_is_true(json, object, "is_prompt"),
        .has_exited = fields_get(json, object, "exit_code") != NULL,
        .exit_code = (uint32_t)fields_number_or(json, object, "exit_code", 0),
        .restarts = fields_is_true(json, object, "restarts"),
        .meaning = meaning,
        .last_line = last_sentence(text_of(output, object, "last_lines")),
        .tried = text_of(output, object, "tried"),
        .history = text_of(output, object, "history")};
    if (node->client_step.exit_code != 0 && !node->client_step.restarts) {
        program_notes_add_finding(&node->program->notes,
                                  node->child.client_program,
                                  node->client_step.last_line);
    }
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
    if (verdict->is_read && read->format == FORMAT_LINES) {
        return;
    }
    while (at > read->text && at[-1] != '\n') {
        at--;
    }
    char *problem =
        sim_format("a client program has printed an invalid history: %s. The "
                   "line is: %.*s",
                   !verdict->is_read ? read->problem
                                     : "write whole operations, in JSON Lines "
                                       "with \"start\" and \"end\"",
                   (int)strcspn(at, "\n"), at);
    program__refuse_file(&(struct program_node){.program = program__latest},
                         problem);
    free(problem);
}

bool program__check_history(const char *history, struct sim_checker *checker)
{
    struct verdict verdict;
    struct sim_text text = {0};
    struct sim_text line = {0};
    verdict_check(&verdict, history, strlen(history),
                  &(struct verdict_options){0});
    refuse_invalid(&verdict);
    bool is_decided = !program__latest->refusal.is_refused &&
                      verdict.found.verdict != SIM_LINEARIZABILITY_UNDECIDED;
    if (verdict.history != NULL && is_decided) {
        if (verdict.found.verdict == SIM_NOT_LINEARIZABLE) {
            verdict_add_contradiction(&text, &verdict);
            join_lines(&line, text.bytes);
        }
        sim_checker_client_history(checker, verdict.operations.count,
                                   line.bytes);
    }
    free(text.bytes);
    free(line.bytes);
    verdict_free(&verdict);
    return is_decided;
}
