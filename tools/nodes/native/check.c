/* Checks a server's file for `raftsim check`, with the code that runs use. That
 * code ends its process at a mistake, so each part is checked in a fork. */
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "tools/command/cli/text_file.h"
#include "tools/nodes/native/client/clients.h"
#include "tools/nodes/native/common/settings.h"
#include "tools/nodes/native/common/templates.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/loader.h"
#include "tools/nodes/native/linux/pipe.h"
#include "tools/nodes/native/top.h"
#include "tools/server_file/server_file.h"

#define USUAL_NODES 3u

/* This value of {found} is both a number and a byte in hexadecimal. */
#define SOME_ID "10"

/* Returns true in a fork, and false in this process once that has ended. */
static bool begin_part(const char *pointer)
{
    pipe_send_text("part", pointer);
    pid_t child = fork();
    if (child < 0 || (child > 0 && waitpid(child, NULL, 0) < 0)) {
        kit_fail("it cannot be checked: %s", strerror(errno));
    }
    return child == 0;
}

static void check_command(const char *pointer, const char *command)
{
    if (command != NULL && begin_part(pointer)) {
        char **arguments = template_arguments(command, machine.node);
        pipe_send_text("program", pointer);
        sanitizers_refuse(loader_find(arguments[0], settings.package));
        _exit(0);
    }
}

static void check_text(const char *pointer, const char *text,
                       struct placeholders values)
{
    if (text != NULL && begin_part(pointer)) {
        values.node = machine.node;
        template_expand_with(text, &values);
        _exit(0);
    }
}

static void check_request(const char *pointer,
                          const struct sim_server_request *request,
                          struct placeholders values)
{
    values.is_raw = settings.client.protocol == SIM_SERVER_RAW;
    check_text(pointer, request->request, values);
    if (settings.client.protocol == SIM_SERVER_HTTP) {
        check_text(pointer, request->body, values);
        for (uint32_t i = 0; i < request->headers.n_items; i++) {
            check_text(pointer, request->headers.items[i], values);
        }
    }
}

static void check_admin(const char *pointer,
                        const struct sim_server_admin_request *request)
{
    const char *found = request->find.is_given ? SOME_ID : NULL;
    check_request(pointer, &request->main,
                  (struct placeholders){.found = found, .id = 1});
    check_request(pointer, &request->find, (struct placeholders){.id = 1});
    check_text(pointer, request->find.ok,
               (struct placeholders){.found = found});
}

static void check_turn(const char *pointer, const struct sim_server_turn *turn)
{
    check_command(pointer, turn->command);
    check_request(pointer, &turn->ask_itself, (struct placeholders){0});
    check_request(pointer, &turn->ask_first, (struct placeholders){0});
}

static void check_start(void)
{
    const struct placeholders none = {0};
    check_command("/command", settings.command);
    check_command("/upgrade", settings.upgrade);
    check_command("/admin/join", settings.admin.join);
    check_command("/setup", settings.setup.first);
    check_command("/setup", settings.setup.others);
    check_turn("/form/first", &settings.form.first);
    check_turn("/form/others", &settings.form.others);
    check_command("/form/program", settings.form.program.command);

    for (uint32_t i = 0; i < settings.environment.n_items; i++) {
        check_text("/environment", settings.environment.items[i].text, none);
    }
    for (uint32_t i = 0; i < settings.files.n_items; i++) {
        check_text("/files", settings.files.items[i].name, none);
        check_text("/files", settings.files.items[i].text, none);
    }

    if (begin_part("/addresses")) {
        for (uint32_t node = 1; node <= machine.nodes; node++) {
            program_add_addresses(node);
        }
        _exit(0);
    }
}

static void check_clients(void)
{
    const struct sim_server_request *calls = settings.client.calls;
    const struct placeholders key = {.key = "k1", .id = 1};
    const struct placeholders both = {.key = "k1", .value = "v1", .id = 1};
    check_request("/client/write", &calls[SIM_SERVER_WRITE], both);
    check_request("/client/append", &calls[SIM_SERVER_APPEND], both);
    check_request("/client/read", &calls[SIM_SERVER_READ], key);
    check_request("/client/delete", &calls[SIM_SERVER_DELETE], key);
    if (settings.client.port != NULL && begin_part("/client/port")) {
        for (uint32_t node = 1; node <= machine.nodes; node++) {
            clients_port_of(node);
        }
        _exit(0);
    }

    check_request("/leader/status", &settings.leader.status,
                  (struct placeholders){0});
    check_admin("/admin/snapshot", &settings.admin.snapshot);
    check_admin("/admin/transfer", &settings.admin.transfer);
    check_admin("/admin/add", &settings.admin.add);
    check_admin("/admin/remove", &settings.admin.remove);

    for (uint32_t i = 0; i < settings.programs.n_items; i++) {
        check_command(sim_phrase("/programs/%u", i).text,
                      settings.programs.items[i].command);
    }
}

void check_settings(const char *folder)
{
    struct sim_scenario_problems problems;
    size_t size = 0;
    source.text = text_file_read("-", &size);
    if (source.text == NULL || chdir(folder) != 0) {
        kit_fail("it cannot be checked: %s", strerror(errno));
    }
    if (!sim_server_file_read(source.text, size, &settings, &problems)) {
        kit_fail("%s", problems.items[0].message);
    }

    machine.node = 1;
    machine.nodes =
        settings.nodes[1] > 0 ? (uint32_t)settings.nodes[1] : USUAL_NODES;
    incarnation.members = UINT32_MAX;
    check_start();
    check_clients();
}
