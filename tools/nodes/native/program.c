/* Starts the server under test (the program), or its one-time setup command, on
 * the simulated Linux: sets its addresses, files, environment and hooks. */
#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/engine/linux/machine_numbers.h"
#include "tools/nodes/native/client/admin.h"
#include "tools/nodes/native/client/clients.h"
#include "tools/nodes/native/client/forming.h"
#include "tools/nodes/native/client/leader.h"
#include "tools/nodes/native/client/programs.h"
#include "tools/nodes/native/common/output.h"
#include "tools/nodes/native/common/settings.h"
#include "tools/nodes/native/common/templates.h"
#include "tools/nodes/native/debug/console.h"
#include "tools/nodes/native/debug/crash.h"
#include "tools/nodes/native/debug/tracing.h"
#include "tools/nodes/native/glue/glue.h"
#include "tools/nodes/native/linux/addresses.h"
#include "tools/nodes/native/linux/descriptors.h"
#include "tools/nodes/native/linux/files.h"
#include "tools/nodes/native/linux/inside.h"
#include "tools/nodes/native/linux/kernel.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/loader.h"
#include "tools/nodes/native/linux/memory.h"
#include "tools/nodes/native/linux/process.h"
#include "tools/nodes/native/linux/syscalls.h"
#include "tools/nodes/native/linux/threads.h"
#include "tools/nodes/native/top.h"

/* --- the command ---------------------------------------------------------- */

static void write_configured_files(void)
{
    for (uint32_t i = 0; i < settings.files.n_items; i++) {
        const struct sim_server_pair *at = &settings.files.items[i];
        char *path = template_expand(at->name, incarnation.node);
        char *text = template_expand(at->text, incarnation.node);
        long file =
            kernel_call("open", "isi", -1, path, O_WRONLY | O_CREAT | O_TRUNC);
        if (file < 0) {
            kit_fail("/files: %s: %s", path, strerror((int)-file));
        }
        kernel_call("write", "ns", file, text);
        kernel_call("close", "n", file);
        free(path);
        free(text);
    }
}

/* Returns the value that the settings give an environment variable, or NULL. */
static const char *configured_variable(const char *name)
{
    for (uint32_t i = 0; i < settings.environment.n_items; i++) {
        if (strcmp(settings.environment.items[i].name, name) == 0) {
            return settings.environment.items[i].text;
        }
    }
    return NULL;
}

/* Builds the program's environment, which inherits only LD_LIBRARY_PATH. */
static char **environment(void)
{
    const struct sim_server_pair *given = settings.environment.items;
    const char *libraries = getenv("LD_LIBRARY_PATH");
    char *preloaded = template_expand(
        or_default(configured_variable("LD_PRELOAD"), ""), incarnation.node);
    size_t count = settings.environment.n_items;
    char **all = sim_calloc(count + 12, sizeof *all);
    char **next = all;
    for (size_t i = 0; i < count; i++) {
        char *value = template_expand(given[i].text, incarnation.node);
        if (strcmp(given[i].name, "LD_PRELOAD") != 0) {
            *next++ = sim_format("%s=%s", given[i].name, value);
        }
        free(value);
    }
    if (libraries != NULL && configured_variable("LD_LIBRARY_PATH") == NULL) {
        *next++ = sim_format("LD_LIBRARY_PATH=%s", libraries);
    }
    *next++ = sim_format("LD_PRELOAD=" INSIDE_PATH " %s", preloaded);
    *next++ = programs_own() == NULL
                  ? sim_format("RAFTSIM_NODE=%u", machine.node)
                  : sim_format("RAFTSIM_PROGRAM=%u",
                               sim_program_at(machine.node, machine.nodes));
    *next++ = sim_strdup("HOME=/cwd");
    if (configured_variable("PATH") == NULL) {
        *next++ = sim_strdup("PATH=" PATH_FOLDER);
    }
    /* A line that reports a success has to show at once. */
    if (programs_own() != NULL && programs_own()->success != NULL &&
        configured_variable("PYTHONUNBUFFERED") == NULL) {
        *next++ = sim_strdup("PYTHONUNBUFFERED=1");
    }
    /* A short incarnation has a small heap, which Go would collect again and
     * again. */
    if (configured_variable("GOGC") == NULL) {
        *next++ = sim_strdup("GOGC=400");
    }
    /* OpenSSL and BoringSSL are to do without rdrand and rdseed. */
    *next = sim_strdup("OPENSSL_ia32cap=~0x4000000000000000:~0x40000");
    free(preloaded);
    return all;
}

static _Noreturn void run_command(const char *command)
{
    char **arguments = template_arguments(command, incarnation.node);
    char *path = loader_find(arguments[0], settings.package);
    loader_run(path, arguments[0], arguments, environment());
}

static void run_setup(void *argument)
{
    const char *command = settings.setup.others;
    (void)argument;
    write_configured_files();
    run_command(machine.node == 1 ? or_default(settings.setup.first, command)
                                  : command);
}

static void run_program(void *disks)
{
    bool has_files = settings.files.items != NULL;
    if (incarnation.is_first && disks != NULL) {
        forming_restore(disks);
    } else if (incarnation.is_first && settings.setup.others == NULL) {
        write_configured_files();
    }
    if (incarnation.is_first && (disks != NULL || has_files)) {
        kernel_call("sync", "");
    }
    run_command(source.formed_into != NULL     ? forming_take_turn()
                : admin_join_command() != NULL ? admin_join_command()
                : incarnation.is_upgraded      ? settings.upgrade
                                               : settings.command);
}

static void run_client_program(void *disks)
{
    if (incarnation.is_first && disks != NULL &&
        settings.form.program.command != NULL) {
        forming_restore(disks);
    } else if (incarnation.is_first) {
        write_configured_files();
    }
    if (source.formed_into != NULL) {
        forming_wait_for_turn(settings.form.has_turns ? machine.nodes + 1 : 0);
    }
    run_command(programs_own()->command);
}

/* --- hooks, which the simulated Linux calls ------------------------------- */

/* Returns whether this exit code leads to a restart, not a failure. An exit
 * during startup fails in a node's first start, or if its state is observed. */
static bool is_allowed_exit(int code)
{
    bool is_listed = incarnation.is_removed;
    for (uint32_t i = 0; i < settings.restart_on_exit.n_items; i++) {
        is_listed =
            is_listed || settings.restart_on_exit.items[i] == (uint32_t)code;
    }
    return is_listed && !console_shows_crash() && !console_shows_abort() &&
           source.formed_into == NULL &&
           !(machine.is_starting && (incarnation.is_first || settings.state));
}

static void handle_exit(int status)
{
    if (programs_own() != NULL) {
        programs_take_exit(status);
    }
    if (is_allowed_exit(status)) {
        incarnation.has_exited = true;
        sim_json_put_number(output_object(), "exited", (uint64_t)status);
        threads_halt();
    }
    if (incarnation.is_setup && status != 0) {
        kit_fail("/setup: the command exits with %d. Its last line was: %.200s",
                 status, console_last_line());
    }
    if (incarnation.is_setup) {
        memory_write_back();
        for (int i = 0; i < PROCESS_MAX_DESCRIPTORS; i++) {
            descriptors_close(i);
        }
        kernel_call("sync", "");
    } else {
        crash_by_exit(status);
    }
    _exit(status);
}

static void refuse_child(void)
{
    struct sim_text command = {0};
    for (char *const *word = machine.arguments; *word != NULL; word++) {
        sim_text_add(&command, "%s%s", command.size > 0 ? " " : "", *word);
    }
    bool is_client = programs_own() != NULL;
    kit_refuse("child processes, and %s starts one. It runs as %s, with the "
               "command: %.200s. A script can run another program only by "
               "exec. %s",
               basename(machine.program_path),
               is_client ? "a client program" : "a node", command.bytes,
               is_client ? "Make each command an item of \"programs\""
                         : "Start the server itself, in the foreground, and "
                           "turn off any feature that forks");
}

static void note_io(const char *what, uint32_t to, const char *path)
{
    if (to != 0) {
        glue_note_send();
    }
    tracing_note_io(what, to, path);
}

/* --- the start ------------------------------------------------------------ */

static void add_address(uint32_t node, char *text)
{
    char *colon = strrchr(text, ':');
    char *end = NULL;
    long port = colon != NULL ? strtol(colon + 1, &end, 10) : 0;
    if (port < 1 || port > UINT16_MAX || *end != '\0' || colon == text ||
        (text[0] == '[' && strncmp(text, "[::1]:", 6) != 0)) {
        kit_fail("/addresses: %s is not a host of IPv4 with a port, such as "
                 "127.0.0.1:{7000+node}",
                 text);
    }
    *colon = '\0';
    uint32_t other = addresses_add(node, text, (uint16_t)port);
    if (other != 0) {
        kit_fail("/addresses: the nodes %u and %u both have %s:%ld. Put {node} "
                 "into the host or the port.",
                 other, node, text, port);
    }
}

void program_add_addresses(uint32_t node)
{
    for (uint32_t i = 0; i < settings.addresses.n_items; i++) {
        char *text = template_expand(settings.addresses.items[i], node);
        add_address(node, text);
        free(text);
    }
}

void program_start(char *saved_disks)
{
    hooks = (struct hooks){.exit = handle_exit,
                           .kill = crash_by_signal,
                           .refuse_child = refuse_child,
                           .connect = glue_connect,
                           .note_io = note_io,
                           .describe_stack = stacks_describe,
                           .dump_stack = crash_dump_stack};
    for (uint32_t node = 1; node <= machine.nodes; node++) {
        program_add_addresses(node);
        /* On a shared host, only its port leads a client program to a node. */
        if (programs_own() != NULL && settings.client.is_given) {
            struct in_addr host = {htonl(addresses_of(node).host)};
            addresses_add(node, inet_ntoa(host), clients_port_of(node));
        }
    }
    programs_add_addresses();
    process_begin();
    console_begin(programs_own() != NULL ? programs_take_output
                                         : leader_take_output);
    threads_begin();
    trap_begin();
    threads_start(programs_own() != NULL ? run_client_program
                  : incarnation.is_setup ? run_setup
                                         : run_program,
                  saved_disks);
}
