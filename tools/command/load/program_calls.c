/* This file serves the system calls of a program (sim/kernel/kernel.h). A step
 * may have many calls, and their form is fixed, so they are read without the
 * parser of JSON. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/hex.h"
#include "sim/base/memory.h"
#include "tools/command/load/program_internal.h"

/* Time stands still within a step, so a program that makes more calls than this
 * in one step is in a loop. */
#define MAX_CALLS 200000u

/* Sums of numbers with so many digits do not overflow. */
#define MAX_DIGITS 18u

static const char *skip_spaces(const char *at)
{
    while (*at == ' ' || *at == '\r') {
        at++;
    }
    return at;
}

/* Each of these returns the position after what it has read, or NULL. */

static const char *read_number(const char *at, int64_t *number)
{
    bool is_negative = *at == '-';
    at += is_negative;
    size_t n_digits = strspn(at, "0123456789");
    if (n_digits == 0 || n_digits > MAX_DIGITS) {
        return NULL;
    }
    for (*number = 0; n_digits > 0; n_digits--) {
        *number = *number * 10 + (*at++ - '0');
    }
    *number = is_negative ? -*number : *number;
    return at;
}

static const char *read_bytes(const char *at, uint8_t *bytes, size_t *size)
{
    if (*at++ != '"') {
        return NULL;
    }
    *size = sim_hex_read(at, bytes);
    at += 2 * *size;
    return *at == '"' ? at + 1 : NULL;
}

/* `bytes` has room for half the line. */
static bool read_arguments(const char *at, const struct sim_call_type *type,
                           uint8_t *bytes, struct sim_call_value *arguments)
{
    for (const char *letter = type->arguments; *letter != '\0'; letter++) {
        struct sim_call_value *value = arguments++;
        at = skip_spaces(at);
        if (*at != ',') {
            return false;
        }
        at = skip_spaces(at + 1);
        *value =
            (struct sim_call_value){.bytes = *letter == 's' ? bytes : NULL};
        at = *letter == 's' ? read_bytes(at, bytes, &value->size)
                            : read_number(at, &value->number);
        if (at == NULL) {
            return false;
        }
        bytes += value->size;
    }
    at = skip_spaces(at);
    return *at == ']' && *skip_spaces(at + 1) == '\0';
}

static void put_signed(struct sim_json_writer *line, int64_t number)
{
    char text[24];
    if (number >= 0) {
        sim_json_put_number(line, NULL, (uint64_t)number);
    } else {
        sim_json_put_raw(
            line, NULL, text,
            (size_t)snprintf(text, sizeof text, "%" PRId64, number));
    }
}

static void put_ready(struct program_node *node, const char *name)
{
    int64_t descriptor;
    int64_t events;
    sim_json_open_list(&node->line, name);
    while (sim_kernel_next_ready(node->kernel, &descriptor, &events)) {
        put_signed(&node->line, descriptor);
        put_signed(&node->line, events);
    }
    sim_json_close_list(&node->line);
}

void program__put_news(struct program_node *node)
{
    int64_t ticket;
    int64_t result;
    put_ready(node, "ready");
    sim_json_open_list(&node->line, "done");
    while (sim_kernel_next_done(node->kernel, &ticket, &result)) {
        put_signed(&node->line, ticket);
        put_signed(&node->line, result);
        node->n_tickets_done++;
    }
    sim_json_close_list(&node->line);
}

static void put_reply(struct program_node *node,
                      const struct sim_call_result *reply)
{
    struct sim_json_writer *line = &node->line;
    sim_json_rewind(line);
    sim_json_open_list(line, NULL);
    put_signed(line, reply->result);
    put_ready(node, NULL);
    for (size_t i = 0; i < reply->n_values; i++) {
        const struct sim_call_value *value = &reply->values[i];
        if (value->bytes != NULL) {
            sim_json_put_bytes(line, NULL, value->bytes, value->size);
        } else {
            put_signed(line, value->number);
        }
    }
    sim_json_close_list(line);
    sim_json_end_line(line);
    node->n_tickets += reply->result < 0 && reply->n_values > 0;
}

/* Makes the call in a line, and writes its reply to `node->line`. */
static bool serve(struct program_node *node, const char *line)
{
    struct sim_call_value arguments[SIM_CALL_MAX_ARGUMENTS];
    const char *name = line + 2;
    size_t length = strcspn(name, "\"");
    const struct sim_call_type *type = sim_call_type_named(name, length);
    node->call_bytes = sim_grow(node->call_bytes, &node->call_bytes_capacity,
                                strlen(line) / 2, 1);
    if (type == NULL || name[length] != '"' ||
        !read_arguments(name + length + 1, type, node->call_bytes, arguments)) {
        return program_child_fail(
            &node->child, "made %s: %.80s; see 'raftsim help protocol'",
            type == NULL ? "an unknown call" : "a call with wrong arguments",
            line);
    }
    const struct sim_call_result reply =
        sim_kernel_call(node->kernel, type, arguments, node->now_us);
    put_reply(node, &reply);
    return true;
}

bool program__converse(struct program_node *node, char **answer)
{
    for (uint32_t n_calls = 0;; n_calls++) {
        if (!program_child_ask(&node->child, node->line.text, node->line.size,
                               answer)) {
            return false;
        }
        if ((node->is_debugged && program__serve_debugger(node, *answer)) ||
            program__serve_role(node, *answer)) {
            continue;
        }
        if (node->kernel == NULL || strncmp(*answer, "[\"", 2) != 0) {
            return true;
        }
        if (n_calls >= MAX_CALLS) {
            return program_child_fail(
                &node->child,
                "made %u system calls without waiting for anything, the last "
                "of them %.*s",
                MAX_CALLS, (int)strcspn(*answer + 2, "\""), *answer + 2);
        }
        if (!serve(node, *answer)) {
            return false;
        }
    }
}
