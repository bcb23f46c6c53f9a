/* Serves the system calls that a node's process prints, from raftsim's
 * simulated kernel, and writes that kernel's events and predicted results into
 * inputs. Calls are many and of fixed form, so the JSON parser is not used. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/hex.h"
#include "sim/engine/linux/foresight.h"
#include "tools/command/host/program/internal.h"

/* A process that makes more calls than this for one input (a step) is in a
 * loop, because time stands still meanwhile. */
#define MAX_CALLS 200000u

/* An input predicts the results of calls on at most this many sockets. */
#define MAX_SOCKETS 16u

/* Sums of numbers with this many digits do not overflow. */
#define MAX_DIGITS 18u

static const char *skip_spaces(const char *at)
{
    while (*at == ' ' || *at == '\r') {
        at++;
    }
    return at;
}

/* Each read_*() returns the position after what it has read, or NULL. */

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

/* Parses a call's arguments. Strings go to `bytes`: half the call's length. */
static const char *read_arguments(const char *at,
                                  const struct sim_call_type *type,
                                  uint8_t *bytes,
                                  struct sim_call_value *arguments)
{
    for (const char *kind = type->arguments; *kind != '\0'; kind++) {
        struct sim_call_value *value = arguments++;
        at = skip_spaces(at);
        if (*at != ',') {
            return NULL;
        }
        at = skip_spaces(at + 1);
        *value = (struct sim_call_value){.bytes = *kind == 's' ? bytes : NULL};
        at = *kind == 's' ? read_bytes(at, bytes, &value->size)
                          : read_number(at, &value->number);
        if (at == NULL) {
            return NULL;
        }
        bytes += value->size;
    }
    at = skip_spaces(at);
    return *at == ']' ? skip_spaces(at + 1) : NULL;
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

/* Writes the ready descriptors. Stores the first ones, and returns how many. */
static size_t put_ready(struct program_node *node, const char *name,
                        int64_t first[MAX_SOCKETS])
{
    int64_t descriptor;
    int64_t events;
    size_t count = 0;
    sim_json_open_list(&node->line, name);
    while (sim_kernel_next_ready(node->kernel, &descriptor, &events)) {
        put_signed(&node->line, descriptor);
        put_signed(&node->line, events);
        if (count < MAX_SOCKETS) {
            first[count++] = descriptor;
        }
    }
    sim_json_close_list(&node->line);
    return count;
}

/* Writes each socket's room for writes, and the bytes that a read will get. */
static void put_socket_predictions(struct program_node *node,
                                   const int64_t *descriptors, size_t count,
                                   bool of_datagrams)
{
    struct sim_json_writer *line = &node->line;
    struct sim_socket_foresight socket;
    sim_json_open_list(line, of_datagrams ? "datagrams" : "streams");
    for (size_t i = 0; i < count; i++) {
        if (!sim_kernel_foresee_socket(node->kernel, descriptors[i], &socket) ||
            socket.has_datagrams != of_datagrams) {
            continue;
        }
        put_signed(line, descriptors[i]);
        sim_json_put_number(line, NULL, socket.room);
        sim_json_put_bytes(line, NULL, socket.bytes, socket.size);
        if (of_datagrams) {
            sim_json_put_number(line, NULL, socket.node);
            sim_json_put_number(line, NULL, socket.port);
        }
    }
    sim_json_close_list(line);
}

static void put_file_prediction(struct sim_json_writer *line,
                                const struct sim_file_foresight *file)
{
    sim_json_put_number(line, NULL, file->room);
    sim_json_put_number(line, NULL, file->offset);
    put_signed(line, file->ticket);
}

void program__put_file(struct program_node *node)
{
    struct sim_file_foresight file;
    if (!node->program->foresees) {
        return;
    }
    int64_t descriptor = sim_kernel_last_written(node->kernel);
    if (sim_kernel_foresee_file(node->kernel, descriptor, &file)) {
        sim_json_open_list(&node->line, "file");
        put_signed(&node->line, descriptor);
        put_file_prediction(&node->line, &file);
        sim_json_close_list(&node->line);
    }
}

/* Answers ["foresee",FD] in `node->line`. Returns false for any other line. */
static bool answer_foresee(struct program_node *node, const char *question)
{
    static const char head[] = "[\"foresee\",";
    struct sim_json_writer *line = &node->line;
    struct sim_socket_foresight socket;
    struct sim_file_foresight file;
    int64_t descriptor = -1;
    if (!node->program->foresees ||
        strncmp(question, head, strlen(head)) != 0) {
        return false;
    }
    const char *rest =
        read_number(skip_spaces(question + strlen(head)), &descriptor);
    if (rest == NULL || *rest != ']' || *skip_spaces(rest + 1) != '\0') {
        return false;
    }

    sim_json_rewind(line);
    sim_json_open_list(line, NULL);
    if (sim_kernel_foresee_file(node->kernel, descriptor, &file)) {
        put_file_prediction(line, &file);
    } else if (sim_kernel_foresee_socket(node->kernel, descriptor, &socket)) {
        sim_json_put_number(line, NULL, socket.room);
    }
    sim_json_close_list(line);
    sim_json_end_line(line);
    return true;
}

void program__put_events(struct program_node *node)
{
    int64_t ticket;
    int64_t result;
    int64_t descriptors[MAX_SOCKETS];
    size_t count = put_ready(node, "ready", descriptors);
    sim_json_open_list(&node->line, "done");
    while (sim_kernel_next_synced(node->kernel, &ticket, &result)) {
        put_signed(&node->line, ticket);
        put_signed(&node->line, result);
        node->n_tickets_done++;
    }
    sim_json_close_list(&node->line);
    if (node->program->foresees && count > 0) {
        put_socket_predictions(node, descriptors, count, false);
        put_socket_predictions(node, descriptors, count, true);
    }
}

static void put_call_reply(struct program_node *node,
                           const struct sim_call_result *reply)
{
    struct sim_json_writer *line = &node->line;
    int64_t descriptors[MAX_SOCKETS];
    sim_json_rewind(line);
    sim_json_open_list(line, NULL);
    put_signed(line, reply->result);
    put_ready(node, NULL, descriptors);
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
}

/* Returns whether a call that gets no reply went as predicted: without an
 * error, a short write or an event of another descriptor. Drains the events. */
static bool was_foreseen(struct program_node *node,
                         const struct sim_call_type *type,
                         const struct sim_call_value *arguments,
                         const struct sim_call_result *reply)
{
    int64_t descriptor;
    int64_t events;
    while (sim_kernel_next_ready(node->kernel, &descriptor, &events)) {
        if (descriptor != arguments[0].number) {
            return false;
        }
    }
    return strcmp(type->name, "write") == 0 || strcmp(type->name, "send") == 0
               ? reply->result == (int64_t)arguments[1].size
               : reply->result >= 0 || reply->n_values > 0;
}

static bool is_writing(const struct sim_call_type *type)
{
    const char *name = type->name;
    return strcmp(name, "write") == 0 || strcmp(name, "send") == 0 ||
           strcmp(name, "pwrite") == 0 || strcmp(name, "store") == 0;
}

/* Makes the call at `*line`, and advances `*line`. At the line's end, it writes
 * the reply to `node->line`. Returns false if the call breaks the protocol. */
static bool serve_call(struct program_node *node, char **line)
{
    struct sim_call_value arguments[SIM_CALL_MAX_ARGUMENTS] = {{0}};
    const char *call = *line;
    const char *name = call + 2;
    size_t length = strcspn(name, "\"");
    const struct sim_call_type *type = sim_call_type_named(name, length);
    node->call_bytes = sim_grow(node->call_bytes, &node->call_bytes_capacity,
                                strcspn(call, "]") / 2, 1);
    const char *rest = type == NULL || name[length] != '"'
                           ? NULL
                           : read_arguments(name + length + 1, type,
                                            node->call_bytes, arguments);
    if (rest == NULL || (*rest != '\0' && !node->program->foresees)) {
        return program_child_fail(
            &node->child, "made %s: %.80s; see 'raftsim help protocol'",
            type == NULL ? "an unknown call" : "a call with wrong arguments",
            call);
    }
    const struct sim_call_result reply =
        sim_kernel_call(node->kernel, type, arguments, node->now_us);
    node->n_tickets += reply.result < 0 && reply.n_values > 0;
    node->has_written = node->has_written || is_writing(type);
    node->has_listened =
        node->has_listened || strcmp(type->name, "listen") == 0;
    *line += rest - call;
    if (*rest == '\0') {
        put_call_reply(node, &reply);
        return true;
    }
    return was_foreseen(node, type, arguments, &reply) ||
           program_child_fail(&node->child,
                              "did not wait for a reply that no input had "
                              "foreseen: %.80s; see 'raftsim help protocol'",
                              call);
}

/* Returns whether a step may make `call` after `n_calls` others. Otherwise the
 * node has failed. */
static bool is_within_limits(struct program_node *node, uint32_t n_calls,
                             const char *call)
{
    if (n_calls >= MAX_CALLS && node->child.prints_stack) {
        return program_child_hangs(
            &node->child, sim_phrase("made %u system calls", MAX_CALLS).text,
            false);
    }
    if (sim_kernel_exceeds_disk(node->kernel)) {
        char text[PROGRAM_PROBLEM_SIZE];
        snprintf(text, sizeof text,
                 "has more than %u MiB of data in its files, which is all "
                 "that raftsim's simulated disk holds.",
                 SIM_KERNEL_DISK_MIB);
        return program_child_refuse(&node->child, text);
    }
    if (n_calls >= MAX_CALLS) {
        return program_child_fail(
            &node->child,
            "made %u system calls without waiting for anything, the last "
            "of them %.*s",
            MAX_CALLS, (int)strcspn(call + 2, "\""), call + 2);
    }
    return true;
}

bool program__exchange(struct program_node *node, char **output)
{
    bool asks = true;
    bool has_foreseen = false;
    for (uint32_t n_calls = 0;; n_calls += !has_foreseen) {
        if (asks && !program_child_ask(&node->child, node->line.text,
                                       node->line.size, output)) {
            return false;
        }
        asks = true;
        /* Such a question counts as part of the call that follows it. */
        has_foreseen = !has_foreseen && answer_foresee(node, *output);
        if (has_foreseen) {
            continue;
        }
        if ((node->is_debugged && program__serve_debugger(node, *output)) ||
            program__answer_role_query(node, *output)) {
            if (node->program->refusal.is_refused) {
                return false;
            }
            continue;
        }
        if (node->kernel == NULL || strncmp(*output, "[\"", 2) != 0) {
            return true;
        }
        if (!is_within_limits(node, n_calls, *output) ||
            !serve_call(node, output)) {
            return false;
        }
        asks = **output == '\0';
    }
}
