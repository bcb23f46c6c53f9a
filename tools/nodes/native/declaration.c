/* Builds the first reply of the native kit to raftsim: the server's exposed
 * state, its features, and its files' hash. */
#include <ctype.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/nodes/native/client/leader.h"
#include "tools/nodes/native/client/programs.h"
#include "tools/nodes/native/common/cache.h"
#include "tools/nodes/native/common/encodings.h"
#include "tools/nodes/native/common/settings.h"
#include "tools/nodes/native/common/templates.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/loader.h"
#include "tools/nodes/native/linux/pipe.h"
#include "tools/nodes/native/top.h"

/* The default workload is small: many short runs find more than a few long. */
#define DEFAULT_COMMANDS 200
#define DEFAULT_VALUE_BYTES 64

#define NAME_SIZE 32 /* most characters of the declared name */

/* The hash of an executable of this size is kept in the cache. */
#define CACHED_BYTES ((off_t)16 << 20)

/* The executables and files of all commands. */
struct server_files {
    char **paths;
    size_t count, capacity;
    bool has_large; /* Whether one has CACHED_BYTES. */
};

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

static void add_file(struct server_files *files, char *path)
{
    struct stat status;
    files->has_large = files->has_large || (stat(path, &status) == 0 &&
                                            status.st_size >= CACHED_BYTES);
    files->paths = sim_grow(files->paths, &files->capacity, files->count + 1,
                            sizeof(char *));
    files->paths[files->count++] = path;
}

/* Adds the program that env(1) starts, if it finds that on the PATH. */
static void add_program_of_env(struct server_files *files, char **words)
{
    while (*words != NULL && strchr(*words, '=') != NULL) {
        words++;
    }
    char *program = *words != NULL ? loader_search(*words, false) : NULL;
    if (program != NULL) {
        add_file(files, program);
    }
}

/* Adds a command's executable and files; returns the executable's name. */
static const char *add_command(struct server_files *files, const char *command)
{
    char **arguments = template_arguments(command, 1);
    char *program = loader_find(arguments[0], settings.package);
    sanitizers_refuse(program);
    add_file(files, program);
    for (char **word = arguments + 1; *word != NULL; word++) {
        add_file(files, *word);
    }
    if (strcmp(basename(arguments[0]), "env") == 0) {
        add_program_of_env(files, arguments + 1);
    }
    return basename(arguments[0]);
}

static uint64_t hash_files(const struct server_files *files)
{
    struct sim_hash hash = {0};
    for (size_t i = 0; i < files->count; i++) {
        hash_file(&hash, files->paths[i]);
    }
    return sim_hash_value(&hash);
}

/* The cache has the hash as the target of a link, which is made atomically. */
static uint64_t cached_hash_of(const struct server_files *files)
{
    struct sim_hash key = {0};
    for (size_t i = 0; i < files->count; i++) {
        cache_hash_age(&key, files->paths[i]);
    }
    char *path =
        cache_path(sim_phrase("hashes/%016" PRIx64, sim_hash_value(&key)).text);
    char digits[17] = "";
    bool is_known = readlink(path, digits, 16) == 16;
    uint64_t hash = is_known ? strtoull(digits, NULL, 16) : hash_files(files);
    if (!is_known && symlink(sim_phrase("%016" PRIx64, hash).text, path) != 0) {
        errno = 0; /* Without a cache, each start takes longer. */
    }
    free(path);
    return hash;
}

const char *declaration_fingerprint(void)
{
    static char *text;
    if (text == NULL) {
        const struct linux_machine own = machine;
        struct server_files files = {.count = 0};
        machine.node = machine.nodes = 1;
        const char *name = add_command(&files, settings.command);
        if (settings.upgrade != NULL) {
            add_command(&files, settings.upgrade);
        }
        for (uint32_t i = 0; i < settings.programs.n_items; i++) {
            add_command(&files, settings.programs.items[i].command);
        }
        if (settings.form.program.command != NULL) {
            add_command(&files, settings.form.program.command);
        }
        text = sim_format("%s %016" PRIx64, name,
                          files.has_large ? cached_hash_of(&files)
                                          : hash_files(&files));
        free(files.paths);
        machine = own;
    }
    return text;
}

static void put_settings_file_name(struct sim_json_writer *line)
{
    const char *file = strrchr(source.path, '/') + 1;
    char name[NAME_SIZE + 1] = "";
    for (size_t i = 0; i < sim_min(strcspn(file, "."), NAME_SIZE); i++) {
        name[i] = (char)(isalnum((unsigned char)file[i]) != 0 ? file[i] : '-');
    }
    sim_json_put_text(line, "name", name[0] != '\0' ? name : "native");
}

struct item {         /* A word that a declared list has if it `applies`. */
    const char *name; /* NULL ends a list. */
    bool applies;
};

/* Adds a list with the name of each item that applies. */
static void put_items(struct sim_json_writer *line, const char *key,
                      const struct item *items)
{
    sim_json_open_list(line, key);
    for (; items->name != NULL; items++) {
        if (items->applies) {
            sim_json_put_text(line, NULL, items->name);
        }
    }
    sim_json_close_list(line);
}

#define PUT_LIST(line, key, ...)                                               \
    put_items(line, key, (const struct item[]){__VA_ARGS__, {0}})

static void put_client_programs(struct sim_json_writer *line)
{
    bool reports = false;
    sim_json_open_list(line, "client_programs");
    for (uint32_t i = 0; i < programs_of_run().n_items; i++) {
        const struct sim_server_program *program = &programs_of_run().items[i];
        sim_json_put_bool(line, NULL, program->after_start);
        reports |= !program->after_start &&
                   (program->history || program->success != NULL);
    }
    sim_json_close_list(line);
    sim_json_put_bool(line, "client_successes", reports);
}

void declaration_put(struct sim_json_writer *line)
{
    bool forms = source.formed_into != NULL;
    bool shows = settings.state || forms;
    bool serves = settings.client.is_given && !forms;
    const char *leader = leader_pattern();
    bool has_admin = leader != NULL; /* Only a known leader can be asked. */
    const struct sim_server_request *calls = settings.client.calls;
    sim_json_open_object(line, "declare");
    put_settings_file_name(line);
    pipe_put_text(line, "binary", declaration_fingerprint());
    sim_json_put_bool(line, "stays_alive", true);
    sim_json_put_bool(line, "calls", true);
    sim_json_put_bool(line, "foresees", true);
    sim_json_put_bool(line, "watches_ends", true);
    sim_json_put_bool(line, "watches_changes", shows);
    sim_json_put_bool(line, "prints_stack", true);
    sim_json_put_bool(line, "marks_prints", true);
    sim_json_put_bool(line, "debugs", true);
    sim_json_put_bool(line, "upgrades", settings.upgrade != NULL);
    sim_json_put_bool(line, "detects_damage", settings.detects_damage);
    sim_json_put_text(line, "storage", "files");
    sim_json_put_bool(line, "opaque_messages", true);
    sim_json_put_bool(line, "shows_variables", shows);
    PUT_LIST(line, "assumes",
             {"members_at_commit", settings.features.members_at_commit},
             {"ticks", true}, {"late_messages", true},
             {"steady_clocks", settings.leases},
             {"commits_on_half", settings.commits_on_half},
             {"drops_requests", settings.drops_requests});
    PUT_LIST(line, "offers", {"snapshots", true}, {"reads", true},
             {"members", true}, {"joint", true}, {"transfer", true});
    if (settings.state) {
        PUT_LIST(
            line, "features", {"members", settings.features.members},
            {"joint", settings.features.joint},
            {"transfer", settings.features.transfer},
            {"snapshots", settings.snapshots},
            {"requests_at_any_node", settings.features.requests_at_any_node});
        sim_json_put_bool(line, "screens_requests",
                          !settings.features.requests_at_any_node);
    } else {
        PUT_LIST(
            line, "features",
            {"snapshots", has_admin && settings.admin.snapshot.main.is_given},
            {"transfer", has_admin && settings.admin.transfer.main.is_given},
            {"members", has_admin && settings.admin.add.main.is_given});
    }
    sim_json_put_bool(line, "learners", settings.features.learners);
    PUT_LIST(line, "service", {"write", serves}, {"read", serves},
             {"append", serves && calls[SIM_SERVER_APPEND].is_given},
             {"delete", serves && calls[SIM_SERVER_DELETE].is_given});
    put_client_programs(line);
    sim_json_put_bool(line, "stale_reads",
                      serves && settings.client.stale_reads);
    PUT_LIST(line, "shows", {"role", shows}, {"log", shows}, {"commit", shows},
             {"vote", shows && settings.shows_vote});
    PUT_LIST(line, "claims", {"leader", leader != NULL},
             {"term", leader != NULL && strstr(leader, LEADER_TERM) != NULL});
    sim_json_open_list(line, "election_timeout_us");
    sim_json_put_number(line, NULL, settings.election_timeout_ms[0] * 1000);
    sim_json_put_number(line, NULL, settings.election_timeout_ms[1] * 1000);
    sim_json_close_list(line);
    sim_json_put_number(line, "usual_commands", DEFAULT_COMMANDS);
    sim_json_put_number(line, "usual_value_bytes", DEFAULT_VALUE_BYTES);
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
