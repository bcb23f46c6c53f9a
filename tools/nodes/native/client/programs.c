#include "tools/nodes/native/client/programs.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/checks/history_formats/formats.h"
#include "sim/checks/history_formats/operations.h"
#include "sim/engine/linux/machine_numbers.h"
#include "sim/engine/random/prng.h"
#include "tools/nodes/native/client/forming.h"
#include "tools/nodes/native/common/output.h"
#include "tools/nodes/native/debug/console.h"
#include "tools/nodes/native/linux/addresses.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/pipe.h"
#include "tools/nodes/native/linux/sockets.h"
#include "tools/nodes/native/linux/threads.h"

/* In hexadecimal digits, this much still fits into a line to raftsim. */
#define MAX_HISTORY_MIB 16u

/* Runtimes that buffer their output write at least so much at once. */
#define BUFFER_BYTES 1024u

#define MAX_LINE_BYTES ((size_t)1 << 20) /* The rest of a line is dropped. */

static struct {
    bool faults_are_over;
    int exit_code;            /* Valid once the incarnation `has_exited`. */
    struct sim_text history;  /* Standard output, if that is a history. */
    struct sim_text lines[2]; /* The unfinished line of stdout and stderr. */
    uint64_t writes, reads;   /* Its successes in this incarnation. */
    bool is_prompt; /* It printed the latest success without a buffer. */
} own;

struct sim_server_programs programs_of_run(void)
{
    if (source.formed_into == NULL) {
        return settings.programs;
    }
    return (struct sim_server_programs){&settings.form.program,
                                        settings.form.program.command != NULL};
}

const struct sim_server_program *programs_own(void)
{
    return machine.node > machine.nodes
               ? &programs_of_run()
                      .items[sim_program_at(machine.node, machine.nodes) - 1]
               : NULL;
}

uint32_t programs_choose_node(void)
{
    if (programs_own() == NULL || programs_own()->after_start ||
        source.formed_into != NULL) {
        return sim_node_at(machine.node, machine.nodes);
    }
    return 1 + (uint32_t)sim_prng_below(&machine.random, machine.nodes);
}

void programs_add_addresses(void)
{
    uint32_t count =
        sim_client_machines(programs_of_run().n_items, machine.nodes);
    for (uint32_t i = 1; i <= count; i++) {
        addresses_add(machine.nodes + i,
                      sim_phrase("10.98.%u.%u", i / 250, 1 + i % 250).text, 1);
    }
}

void programs_take_input(const cJSON *input)
{
    if (input_member(input, "faults_over") != NULL && !own.faults_are_over) {
        own.faults_are_over = true;
        console_end_input();
    }
}

/* Counts the operations with a result. raftsim reports an invalid history. */
static void count_operations(const struct sim_text *text)
{
    struct operations read = operations_new(text->bytes, text->size);
    bool is_valid = formats_read(&read, &(struct data_value){0});
    for (size_t i = 0; is_valid && i < read.count; i++) {
        const struct operation *each = &read.items[i];
        bool writes =
            each->request.kind == SIM_HISTORY_WRITE || each->result.succeeded;
        if (each->outcome == SIM_HISTORY_RETURNED) {
            *(writes ? &own.writes : &own.reads) += 1;
        }
    }
    operations_free(&read);
}

static void end_line(struct sim_text *line)
{
    if (line->size > 0 && line->bytes[line->size - 1] == '\r') {
        line->bytes[--line->size] = '\0';
    }
    if (line->size > 0 && programs_own()->history) {
        count_operations(line);
    } else if (line->size > 0) {
        own.writes += fnmatch(programs_own()->success, line->bytes, 0) == 0;
    }
    line->size = 0;
}

static void count_successes(struct sim_text *line, const char *data,
                            size_t size)
{
    uint64_t before = own.writes;
    for (size_t i = 0; i < size; i++) {
        if (data[i] == '\n') {
            end_line(line);
        } else if (line->size < MAX_LINE_BYTES) {
            bytes_add(line, data + i, 1);
        }
    }
    if (own.writes > before) {
        own.is_prompt = size < BUFFER_BYTES;
    }
}

bool programs_take_output(int descriptor, const char *data, size_t size)
{
    bool is_history = programs_own()->history && descriptor == STDOUT_FILENO;
    if (is_history || programs_own()->success != NULL) {
        count_successes(&own.lines[descriptor - 1], data, size);
    }
    if (!is_history) {
        return true;
    }
    bytes_add(&own.history, data, size);
    if (own.history.size >> 20 >= MAX_HISTORY_MIB) {
        kit_fail("a client program has printed a history of more than %u MiB",
                 MAX_HISTORY_MIB);
    }
    return false;
}

/* Returns whether the program is started again after it has exited. */
static bool restarts(void)
{
    const struct sim_server_program *program = programs_own();
    bool is_listed = program->after_start && own.exit_code != 0;
    for (uint32_t i = 0; i < program->restart_on_exit.n_items; i++) {
        is_listed |=
            program->restart_on_exit.items[i] == (uint32_t)own.exit_code;
    }
    return is_listed && (own.exit_code != 0 || !own.faults_are_over);
}

void programs_take_exit(int code)
{
    own.exit_code = code;
    end_line(&own.lines[0]);
    end_line(&own.lines[1]);
    /* An operation of a history may also take several lines. */
    if (own.writes == 0 && own.history.size > 0) {
        count_operations(&own.history);
    }
    /* Runtimes use these codes after a panic or an uncaught exception. */
    if ((code == 1 || code == 2 || code == 101) && console_shows_crash() &&
        !restarts()) {
        return;
    }
    if (code != 0 && source.formed_into != NULL) {
        kit_fail("/form/program: it exits with %d. Its last line was: %.200s",
                 code, console_last_line());
    }
    /* It cannot have found anything yet, so its command is probably wrong. */
    if (code != 0 && incarnation.is_first &&
        (restarts() ? !traffic.has_reached_peer : !traffic.has_received)) {
        kit_fail(
            "/programs/%u: it exits with %d before %s. Its last line was: "
            "%.200s",
            (unsigned)(programs_own() - settings.programs.items), code,
            !traffic.has_reached_peer
                ? "it has addressed any node"
                : "any node has answered it. If it does so whenever a node is "
                  "down, put that code into its \"restart_on_exit\"",
            console_last_line());
    }
    if (source.formed_into != NULL) {
        forming_keep_disk();
    }
    incarnation.has_exited = true;
    threads_halt();
}

/* Returns what the server's file says of the exit code, or "". */
static const char *meaning_of_exit(void)
{
    const struct sim_server_pairs *codes = &programs_own()->exit_codes;
    for (uint32_t i = 0; i < codes->n_items; i++) {
        if (strtol(codes->items[i].name, NULL, 10) == own.exit_code) {
            return or_default(codes->items[i].text, "");
        }
    }
    return "";
}

/* Adds the last lines, except for those that report a success: other threads
 * may print these after a finding. */
static void put_last_lines(struct sim_json_writer *output)
{
    const char *success = programs_own()->success;
    struct sim_text kept = {0};
    char *lines = console_last_lines();
    for (char *rest = lines; rest != NULL;) {
        const char *line = strsep(&rest, "\r\n");
        if (success == NULL || fnmatch(success, line, 0) != 0) {
            sim_text_add(&kept, "%s\n", line);
        }
    }
    sim_json_put_bytes(output, "last_lines", (uint8_t *)kept.bytes, kept.size);
    free(kept.bytes);
    free(lines);
}

void programs_report(uint64_t clock_us)
{
    struct sim_json_writer *output = output_object();
    sim_json_open_object(output, "client_program");
    sim_json_put_number(output, "clock_us", clock_us);
    sim_json_put_bool(output, "has_pattern", programs_own()->success != NULL);
    sim_json_put_bool(output, "has_history", programs_own()->history);
    sim_json_put_number(output, "writes", own.writes);
    sim_json_put_number(output, "reads", own.reads);
    sim_json_put_bool(output, "is_prompt", own.is_prompt);
    if (incarnation.has_exited) {
        const char *meaning = meaning_of_exit();
        sim_json_put_number(output, "exit_code", (uint64_t)own.exit_code);
        sim_json_put_bool(output, "restarts", restarts());
        sim_json_put_bytes(output, "meaning", (const uint8_t *)meaning,
                           strlen(meaning));
        put_last_lines(output);
        /* This leaves out the last comma. */
        sim_json_put_bytes(output, "tried", (uint8_t *)traffic.tried.bytes,
                           traffic.tried.size - (traffic.tried.size > 0));
        sim_text_put(&own.history, own.history.size > 0 ? "\n" : "");
        sim_json_put_bytes(output, "history",
                           (const uint8_t *)own.history.bytes,
                           own.history.size);
    }
    sim_json_close_object(output);
    if (incarnation.has_exited && programs_own()->history &&
        own.history.size == 0 && !restarts()) {
        sim_json_open_list(output, "guesses");
        pipe_put_text(
            output, NULL,
            "a client program with \"history\" has printed no operation");
        sim_json_close_list(output);
    }
}
