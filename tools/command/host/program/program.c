#include "tools/command/host/program/program.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "tools/command/cli/options.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/internal.h"
#include "tools/command/host/program/launch.h"

struct program *program__latest;
struct program_settings program_settings;

struct lines program_take_lines(const struct sim_node_type *type)
{
    struct lines lines = program__of(type)->lines;
    program__of(type)->lines = (struct lines){0};
    return lines;
}

void program_begin_smoke_run(const struct sim_node_type *type,
                             enum program_part part, uint32_t command_bytes)
{
    program__latest = program__of(type);
    program_end_notes(type);
    program__latest->notes.hung_step = 0;
    program__latest->history = (struct program_history){0};
    program__latest->smoke = (struct program_smoke_run){
        .is_on = true, .part = part, .tries_length = command_bytes > 0};
    if (command_bytes > 0) {
        program__latest->limits.max_command_bytes = command_bytes;
    }
    program_settings = (struct program_settings){0};
}

/* --- the type ------------------------------------------------------------- */

bool program_is_type(const struct sim_node_type *type)
{
    return type->create == program__functions.create;
}

struct program *program__of(const struct sim_node_type *type)
{
    static struct program none;
    return type != NULL && program_is_type(type) ? (struct program *)type
                                                 : &none;
}

bool program_uses_native_kit(const struct sim_node_type *type)
{
    return program_is_type(type) &&
           launch_kind_of(program__of(type)->node_option) == LAUNCH_NATIVE;
}

bool program_traces_changes(const struct sim_node_type *type)
{
    struct program_declared declared = program_declared(type);
    return declared.watches || declared.watches_changes;
}

struct program_declared program_declared(const struct sim_node_type *type)
{
    return program__of(type)->declared;
}

struct program_limits program_limits(const struct sim_node_type *type)
{
    return program__of(type)->limits;
}

const struct strvec *program_substituted(const struct sim_node_type *type)
{
    return &program__of(type)->substituted;
}

/* Names the type after its arguments without folders, such as the end of
 * "python3-my-raft.py". */
static void name_after_argv(struct program *program)
{
    struct sim_text name = {0};
    for (const char **word = program->argv.items; *word != NULL; word++) {
        const char *slash = strrchr(*word, '/');
        sim_text_put(&name, word == program->argv.items ? "" : "-");
        sim_text_put(&name, slash == NULL ? *word : slash + 1);
    }
    assert(name.bytes != NULL);
    static const char good[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.";
    for (char *at = name.bytes; *at != '\0'; at++) {
        if (strchr(good, *at) == NULL) {
            *at = '-';
        }
    }
    const char *last = name.bytes;
    while (strlen(last) > SIM_NODE_NAME_MAX || *last == '-') {
        last++;
    }
    snprintf(program->name, sizeof program->name, "%s",
             *last == '\0' ? "program" : last);
    free(name.bytes);
}

/* Leaves `*limit` as it is if the variable is not set. */
static bool read_limit(const char *variable, uint64_t *limit)
{
    const char *text = getenv(variable);
    if (text != NULL && (!options_number(text, limit) || *limit == 0)) {
        return complain("%s must be a number above 0", variable);
    }
    return true;
}

const struct sim_node_type *program_type(const char *word, struct strvec argv)
{
    struct program *program = sim_calloc(1, sizeof *program);
    *program = (struct program){.type = program__functions,
                                .earlier = program__latest,
                                .traits = program__traits,
                                .node_option = sim_strdup(word),
                                .argv = argv,
                                .memory_mib = SIM_KERNEL_MEMORY_MIB,
                                .timeout_s = PROGRAM_STEP_TIMEOUT_S};
    program__latest = program;
    program->type.name = program->name;
    program->type.program = &program->traits;
    name_after_argv(program);
    program_end_idle_processes();
    bool good = read_limit("RAFTSIM_STEP_SECONDS", &program->timeout_s) &&
                read_limit("RAFTSIM_MEMORY_MIB", &program->memory_mib) &&
                program__ask_declaration(program);
    if (!program->is_silent) {
        program->load_stderr.size = 0;
    }
    return good ? &program->type : NULL;
}
