/* Decides what a server's reply to a client's call (a read or write) means.
 *
 * A kit (the library that connects the server to raftsim) passes on each word
 * of a read's reply that looks like a value, and says when a reply fits no
 * pattern in the user's file. If the same happens in a smoke run, which has no
 * faults, a part of that file (writes, reads, ...) is blamed, not the
 * server. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/hash.h"
#include "sim/configuration.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/internal.h"

/* A kind of call that has never worked gets a smoke run at these limits. */
#define REVIEW_CALLS 3u     /* Failures at one node. */
#define REVIEW_TIMEOUTS 30u /* The run's age, in election timeouts. */
#define SMOKE_TIMEOUTS 70u  /* The age at which a smoke run blames it. */

/* A leader that has applied this many entries has committed some writes. */
#define WORKING_ENTRIES 3u

#define QUOTED_REPLY_BYTES 161u

/* Copies a string as one line. A long one loses its middle, because a reply may
 * begin with a status or a greeting, and its end has the result. */
static void quote(char *line, size_t size, const struct sim_json_value *value)
{
    const char *text = value != NULL ? sim_json_string(value) : NULL;
    text = text != NULL ? text : "";
    size_t length = strlen(text);
    size_t head = length < size ? length : size / 3;
    size_t tail =
        length < size ? length : length - (size - head - sizeof "...");
    /* Neither part may have half of a character in UTF-8. */
    for (; head > 0 && (text[head] & 0xc0) == 0x80; head--) {
    }
    for (; (text[tail] & 0xc0) == 0x80; tail++) {
    }
    snprintf(line, size, "%.*s%s%s", (int)head, text, head < tail ? "..." : "",
             text + tail);
    terminal_make_plain(line, TERMINAL_ONE_LINE);
}

const char *program__one_line(const struct program_output *output,
                              const struct sim_json_value *value)
{
    char *line = sim_calloc(QUOTED_REPLY_BYTES, 1);
    quote(line, QUOTED_REPLY_BYTES, value);
    return sim_answers_own(&output->node->answers, line);
}

/* --- calls that fail ------------------------------------------------------ */

void program__suspect_replies(struct program_node *node, enum program_part part,
                              bool of_reads, const char *problem)
{
    const struct program_failures *last =
        &node->program->history.failures[of_reads];
    struct sim_text text = {0};
    sim_text_add(&text, "%s The last replies were:", problem);
    for (unsigned i = 0; i < PROGRAM_QUOTED_NODES; i++) {
        if (last->reasons[i][0] != '\0') {
            sim_text_add(&text, "\n  node %u: %s", i + 1, last->reasons[i]);
        }
    }
    sim_text_add(&text, "%s%s", last->patterns[0] != '\0' ? "\n  " : "",
                 last->patterns);
    program__suspect(node, part, "%s", text.bytes);
    free(text.bytes);
}

/* Returns the first part that has never worked in the run, or PROGRAM_PARTS. */
static enum program_part unproved_part(const struct program_node *node,
                                       bool of_reads)
{
    if (!of_reads) {
        return node->served->writes == 0 ? PROGRAM_WRITES : PROGRAM_PARTS;
    }
    if (node->served->values == 0 &&
        !program__is_smoke_run_of(node->program, PROGRAM_MISSING)) {
        return PROGRAM_READS;
    }
    return node->served->empty_reads == 0 ? PROGRAM_MISSING : PROGRAM_PARTS;
}

void program__take_failure(const struct program_output *output,
                           const struct sim_json_value *result, bool is_read)
{
    static const char *const problems[] = {
        [PROGRAM_WRITES] = "no write has worked in a run without faults. If a "
                           "reply means success, let your file take it for "
                           "that. Otherwise the port or the request is wrong, "
                           "or the server takes no writes.",
        [PROGRAM_READS] =
            "no read has returned a value in a run without faults. If a reply "
            "has the value, let your file take "
            "it. Otherwise the request is wrong, or the server answers no "
            "reads.",
        [PROGRAM_MISSING] =
            "each read of a key without a value fails, also in a run without "
            "faults. Let your file recognise that "
            "reply, or raftsim cannot tell a lost write from a failed read."};
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    struct program_failures *last = &node->program->history.failures[is_read];
    quote(last->reasons[(node->options.id - 1) % PROGRAM_QUOTED_NODES],
          sizeof *last->reasons, fields_get(json, result, "reason"));
    quote(last->patterns, sizeof last->patterns,
          fields_get(json, result, "mismatch"));
    sim_set_remove(&last->without_reply, node->options.id);
    if (last->patterns[0] == '\0') {
        sim_set_add(&last->without_reply, node->options.id);
    }
    /* The file is not suspected while the server is seen not to work. */
    bool may_work =
        is_read ? node->served->writes > 0 ||
                      program__is_smoke_run_of(node->program, PROGRAM_MISSING)
        : node->program->traits.hides_commits
            ? last->patterns[0] != '\0'
            : node->role == SIM_LEADER && node->log.applied >= WORKING_ENTRIES;
    /* No port is wrong for a server that listens on none: it may have a
     * deadlock. */
    bool may_be_wrong_request = fields_is_true(json, result, "misfit") &&
                                (node->kernel == NULL || node->has_listened);
    if (!may_work && !may_be_wrong_request) {
        return;
    }
    node->n_suspect_calls[is_read]++;
    enum program_part part = unproved_part(node, is_read);
    uint64_t n_timeouts =
        output->input->now_us / node->options.election_timeout_min_us;
    if (part < PROGRAM_PARTS && n_timeouts >= SMOKE_TIMEOUTS &&
        program__is_smoke_run_of(node->program, part)) {
        program__suspect_replies(node, part, is_read, problems[part]);
    } else if (part < PROGRAM_MISSING && n_timeouts >= REVIEW_TIMEOUTS &&
               node->n_suspect_calls[is_read] >= REVIEW_CALLS) {
        program__ask_smoke_run(node, part);
    }
}

const char *program__review_replies(struct sim_node *base, bool of_reads)
{
    struct program_node *node = (struct program_node *)base;
    const struct program_failures *last =
        &node->program->history.failures[of_reads];
    enum program_part part = unproved_part(node, of_reads);
    if (node->n_suspect_calls[of_reads] == 0) {
        return last->patterns;
    }
    if (part < PROGRAM_PARTS) {
        program__ask_smoke_run(node, part);
    }
    if (of_reads && node->served->empty_reads == 0) {
        program__ask_smoke_run(node, PROGRAM_MISSING);
    }
    /* A pattern may fit only the first replies, as 'index ?' does. */
    if ((part == PROGRAM_PARTS || part == PROGRAM_MISSING) &&
        last->patterns[0] != '\0') {
        program__ask_smoke_run(node, PROGRAM_LATE_REPLIES);
        if (program__is_smoke_run_of(node->program, PROGRAM_LATE_REPLIES) &&
            sim_set_is_empty(&last->without_reply)) {
            program__suspect_replies(
                node, PROGRAM_LATE_REPLIES, of_reads,
                "replies fit their pattern at first, and later none does, also "
                "in a run without faults. If a reply means success, let your "
                "file take it for that. Otherwise the server stops working.");
        }
    }
    return last->patterns;
}

/* --- the value of a read -------------------------------------------------- */

/* Suspects the user's file if reads often return several values, as a server
 * may be meant to do. If that is rare, it is a defect of the server. */
static void suspect_ambiguous(struct program_node *node, const char *reason)
{
    program__ask_smoke_run(node, PROGRAM_READS);
    if (node->program->smoke.is_on &&
        ++node->program->smoke.n_ambiguous >= PROGRAM_PROVING_READS) {
        program__suspect(
            node, PROGRAM_READS,
            "most reads return several values, or a list twice, "
            "also in a run without faults. If the server is meant "
            "to, read in a way that returns only the current value, "
            "once. Otherwise it has a defect. For example, %s",
            reason);
    }
}

/* Joins the values of the commands that the bytes are made of. Returns false
 * unless each is a write of the key, and all but the first are appends. */
static bool take_appended_list(struct program_node *node, uint64_t key,
                               const uint8_t *bytes, uint32_t size,
                               bool *is_ambiguous, struct sim_output *response)
{
    struct sim_command command;
    uint8_t *list = NULL;
    size_t length = 0;
    size_t capacity = 0;
    uint32_t at = 0;
    while (at < size) {
        uint32_t n =
            program__first_command(node, bytes + at, size - at, &command);
        if (n == 0 || sim_hash_of(command.key, command.key_size) != key) {
            break;
        }
        if (at > 0 && command.op != SIM_COMMAND_APPEND) {
            *is_ambiguous = true;
            break;
        }
        list = sim_grow(list, &capacity, length + command.value_size + 1, 1);
        memcpy(list + length, command.value, command.value_size);
        length += command.value_size;
        at += n;
    }
    sim_answers_own(&node->answers, list);
    response->result.value = list;
    response->result.size = (uint32_t)length;
    return at == size;
}

/* Sets the response's value from the write that `bytes` encode; other bytes
 * count as a value that no client wrote. Pipelined replies may be mixed up. */
static void take_value(struct program_node *node, uint64_t key,
                       const uint8_t *bytes, uint32_t size, bool is_pipelined,
                       struct sim_output *response)
{
    struct sim_command command;
    bool is_write = sim_command_decode(bytes, size, &command);
    bool is_of_key =
        is_write && sim_hash_of(command.key, command.key_size) == key;
    if (is_write && !is_of_key && !is_pipelined) {
        program__suspect(node, PROGRAM_READS,
                         "a read returned a value that was written to "
                         "another key, %.*s. Let the write and the read "
                         "use the key that they are given.",
                         (int)command.key_size, (const char *)command.key);
    }
    if (!is_of_key) {
        command = (struct sim_command){.value = bytes, .value_size = size};
    }
    response->result.value = command.value_size > 0 ? command.value : bytes;
    response->result.size = command.value_size;
}

/* Joins the digits of a result's "values". Without appends, a repeated word
 * adds nothing. Returns whether words differ, or with appends if a list is
 * repeated. */
static bool join_values(const struct program_output *output,
                        const struct sim_json_value *result,
                        struct sim_text *digits)
{
    bool has_lists = output->node->program->traits.serves_appends;
    bool differ = false;
    const char *first = NULL;
    size_t period = 0;
    FIELDS_FOR_EACH (item, output->json, result, "values") {
        const char *word = sim_json_string(item);
        if (word == NULL) {
            sim_json_unfit(output->json, item, "a value",
                           "give a string of hexadecimal digits");
        } else {
            bool is_repeat = first != NULL && strcmp(word, first) == 0;
            period = is_repeat && period == 0 ? digits->size : period;
            differ = differ || (first != NULL && !is_repeat);
            first = first != NULL ? first : word;
            sim_text_put(digits, has_lists || !is_repeat ? word : "");
        }
    }
    return !has_lists ? differ
                      : period > 0 && digits->size % period == 0 &&
                            memcmp(digits->bytes, digits->bytes + period,
                                   digits->size - period) == 0;
}

void program__take_read_value(const struct program_output *output,
                              const struct sim_json_value *result, uint64_t key,
                              struct sim_output *response)
{
    struct program_node *node = output->node;
    struct sim_json *json = output->json;
    const struct sim_json_value *value = fields_get(json, result, "value");
    const struct sim_json_value *values = fields_get(json, result, "values");
    const char *reason = response->result.reason;
    struct sim_text digits = {0};
    struct sim_command command;
    uint32_t size;
    bool is_ambiguous = join_values(output, result, &digits);
    bool is_empty = value == NULL && digits.size == 0 &&
                    (values == NULL || fields_is_true(json, result, "missing"));
    uint64_t most = node->program->limits.max_command_bytes;
    uint64_t least = most > 0 && most <= SIM_COMMAND_HEADER_SIZE
                         ? most
                         : SIM_COMMAND_HEADER_SIZE + 1;
    bool is_valueless = value == NULL && digits.size < 2 * least && !is_empty;
    const uint8_t *bytes = program__decode_hex(
        node, value != NULL ? sim_json_string(value) : digits.bytes, &size);
    free(digits.bytes);
    if (is_valueless ||
        (is_ambiguous && !node->program->traits.serves_appends)) {
        /* To leave the read unknown would hide those that lose a write. */
        const char *name = is_valueless ? "not-a-value" : "two-or-more-values";
        response->result.value = (const uint8_t *)name;
        response->result.size = (uint32_t)strlen(name);
    } else if (is_empty) {
        response->result.value = NULL;
    } else if (bytes == NULL || size == 0) {
        sim_json_unfit(json, value != NULL ? value : values,
                       "the value of a write",
                       "leave \"value\" out if the key has none");
    } else if (!node->program->traits.serves_appends ||
               sim_command_decode(bytes, size, &command) ||
               !take_appended_list(node, key, bytes, size, &is_ambiguous,
                                   response)) {
        take_value(node, key, bytes, size,
                   fields_is_true(json, result, "pipelined"), response);
    }
    if (is_valueless) {
        char advice[sizeof node->program->history.failures->patterns];
        quote(advice, sizeof advice, fields_get(json, result, "mismatch"));
        program__suspect(node, PROGRAM_READS, "%s. %s", reason, advice);
        if (node->served->empty_reads == 0) {
            program__ask_smoke_run(node, PROGRAM_MISSING);
        }
    } else if (is_ambiguous) {
        suspect_ambiguous(node, reason);
    } else if (values != NULL) {
        response->result.reason = ""; /* The trace has the value itself. */
    }
}
