/* The declaration, in which the kit says what the server shows and can do
 * (tools/manual/protocol.md). */
#include <ctype.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "tools/nodes/native/client/admin.h"
#include "tools/nodes/native/client/clients.h"
#include "tools/nodes/native/client/leader.h"
#include "tools/nodes/native/common/encodings.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/loader.h"
#include "tools/nodes/native/linux/pipe.h"
#include "tools/nodes/native/top.h"

/* Many short runs find more than a few long ones. */
#define USUAL_COMMANDS 200
#define USUAL_VALUE_BYTES 64

#define NAME_SIZE 32

static void hash_file(struct sim_hash *hash, const char *path)
{
    struct stat status;
    int file = open(path, O_RDONLY | O_CLOEXEC);
    bool has_data = fstat(file, &status) == 0 && S_ISREG(status.st_mode) &&
                    status.st_size > 0;
    size_t size = has_data ? (size_t)status.st_size : 0;
    void *data = mmap(NULL, size, PROT_READ, MAP_PRIVATE, file, 0);
    if (data != MAP_FAILED) {
        sim_hash_bytes(hash, data, size);
        munmap(data, size);
    }
    close(file);
}

/* Adds a command's program and files, and returns the program's name. */
static const char *hash_command(struct sim_hash *hash, const char *command)
{
    char **arguments = template_arguments(command);
    char *program = loader_find(arguments[0], settings.package);
    sanitizers_refuse(program);
    hash_file(hash, program);
    for (char **word = arguments + 1; *word != NULL; word++) {
        hash_file(hash, *word);
    }
    free(program);
    return basename(arguments[0]);
}

const char *declaration_fingerprint(void)
{
    static char *text;
    if (text == NULL) {
        const struct machine own = machine;
        struct sim_hash hash = {0};
        machine.node = machine.nodes = 1;
        const char *name = hash_command(&hash, settings.command);
        if (settings.upgrade != NULL) {
            hash_command(&hash, settings.upgrade);
        }
        text = sim_format("%s %016" PRIx64, name, sim_hash_value(&hash));
        machine = own;
    }
    return text;
}

static void put_name(struct sim_json_writer *line)
{
    const char *file = strrchr(source.path, '/') + 1;
    char name[NAME_SIZE + 1] = "";
    for (size_t i = 0; i < sim_min(strcspn(file, "."), NAME_SIZE); i++) {
        name[i] = (char)(isalnum((unsigned char)file[i]) != 0 ? file[i] : '-');
    }
    sim_json_put_text(line, "name", name[0] != '\0' ? name : "native");
}

/* Adds a list of the words that are separated by spaces. */
static void put_names(struct sim_json_writer *line, const char *name,
                      const char *names)
{
    sim_json_open_list(line, name);
    for (int size; (size = (int)strcspn(names, " ")) > 0;
         names += size + (names[size] == ' ')) {
        sim_json_put_text(line, NULL, sim_phrase("%.*s", size, names).text);
    }
    sim_json_close_list(line);
}

void declaration_put(struct sim_json_writer *line)
{
    bool forms = source.formed_into != NULL;
    bool shows = settings.state || forms;
    const char *shown =
        settings.shows_vote ? "role log commit vote" : "role log commit";
    sim_json_open_object(line, "declare");
    put_name(line);
    pipe_put_text(line, "binary", declaration_fingerprint());
    sim_json_put_bool(line, "stays_alive", true);
    sim_json_put_bool(line, "calls", true);
    sim_json_put_bool(line, "watches_ends", true);
    sim_json_put_bool(line, "prints_stack", true);
    sim_json_put_bool(line, "debugs", true);
    sim_json_put_bool(line, "upgrades", settings.upgrade != NULL);
    sim_json_put_bool(line, "detects_damage", settings.detects_damage);
    sim_json_put_text(line, "storage", "files");
    sim_json_put_bool(line, "opaque_messages", true);
    sim_json_put_bool(line, "shows_variables", shows);
    put_names(line, "assumes",
              sim_phrase("%sticks late_messages%s",
                         settings.features.members_at_commit
                             ? "members_at_commit "
                             : "",
                         settings.leases ? " steady_clocks" : "")
                  .text);
    put_names(line, "offers", "snapshots reads members joint transfer");
    put_names(line, "features",
              settings.state
                  ? sim_phrase("%s%s%s%s",
                               settings.features.members ? "members " : "",
                               settings.features.joint ? "joint " : "",
                               settings.features.transfer ? "transfer " : "",
                               settings.snapshots ? "snapshots" : "")
                        .text
                  : admin_features());
    sim_json_put_bool(line, "learners", settings.features.learners);
    put_names(line, "service",
              settings.client.is_given && !forms ? clients_calls() : "");
    sim_json_put_bool(line, "stale_reads",
                      !forms && settings.client.stale_reads);
    put_names(line, "shows", shows ? shown : "");
    put_names(line, "claims", leader_claims());
    sim_json_open_list(line, "election_timeout_us");
    sim_json_put_number(line, NULL, settings.election_timeout_ms[0] * 1000);
    sim_json_put_number(line, NULL, settings.election_timeout_ms[1] * 1000);
    sim_json_close_list(line);
    sim_json_put_number(line, "usual_commands", USUAL_COMMANDS);
    sim_json_put_number(line, "usual_value_bytes", USUAL_VALUE_BYTES);
    if (settings.max_command_length > 0) {
        sim_json_put_number(line, "max_command_bytes",
                            (settings.max_command_length -
                             strlen(COMMAND_BEGINNING COMMAND_END)) /
                                2);
    }
    sim_json_put_number(line, "min_nodes", settings.nodes[0]);
    sim_json_put_number(line, "max_nodes", settings.nodes[1]);
    sim_json_close_object(line);
}
