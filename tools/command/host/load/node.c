#include "tools/command/host/load/node.h"

#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/builtin/raft_node.h"
#include "sim/engine/node/node_type.h"
#include "tools/command/cli/adapters.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/guard.h"
#include "tools/command/host/guard/sanitizer.h"
#include "tools/command/host/load/consent.h"
#include "tools/command/host/load/line_counters.h"
#include "tools/command/host/program/launch.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/workers/process/pool.h"
#include "tools/command/workers/process/watchdog.h"

#define SYMBOL "raftsim_node_type"

/* Half a million steps of a program in Python take this long. */
#define PROGRAM_SILENCE_US UINT64_C(600000000)

bool node_is_builtin(const char *word)
{
    return strcmp(word, NODE_BUILTIN) == 0;
}

bool node_type_is_builtin(const struct sim_node_type *type)
{
    return type == &sim_raft_node_type;
}

static enum exit_code run_program(const char *word, enum launch_kind kind,
                                  const struct sim_node_type **type)
{
    struct strvec argv = launch_argv(word, kind);
    *type = argv.count > 0 ? program_type(word, argv) : NULL;
    return *type == NULL ? EXIT_BAD_INPUT : EXIT_AS_EXPECTED;
}

static bool is_named_as_library(const char *path)
{
    size_t size = strlen(path);
    return size >= 3 && strcmp(path + size - 3, ".so") == 0;
}

/* Each of these commands runs the files with its ending. */
static const struct interpreter {
    const char *ending, *command;
} interpreters[] = {
    {".js", "node"},   {".mjs", "node"},   {".cjs", "node"},
    {".rb", "ruby"},   {".pl", "perl"},    {".php", "php"},
    {".lua", "lua"},   {".sh", "sh"},      {".jar", "java -jar"},
    {".java", "java"}, {".exs", "elixir"},
};

/* Says how to run a file that --node cannot take as it was given. */
static enum exit_code advise_on_file(const char *word)
{
    const char *ending = strrchr(word, '.');
    const char *interpreter = NULL;
    for (size_t i = 0; i < sizeof interpreters / sizeof *interpreters; i++) {
        if (ending != NULL && strcmp(ending, interpreters[i].ending) == 0) {
            interpreter = interpreters[i].command;
        }
    }
    char *path =
        sim_format("%s%s", strchr(word, '/') != NULL ? "" : "./", word);
    struct sim_text command = {0};
    struct sim_text option = {0};
    fprintf(stderr, "raftsim: --node %s: ", word);
    if (is_named_as_library(word) ||
        (interpreter == NULL && access(word, X_OK) == 0)) {
        quoting_add(&option, path);
        fprintf(stderr, "to load a file, give a path with a '/', such as%s\n",
                option.bytes);
    } else if (interpreter != NULL) {
        sim_text_put(&command, interpreter);
        quoting_add(&command, word[0] == '-' ? path : word);
        quoting_add(&option, command.bytes);
        fprintf(stderr, "give a script with its interpreter: --node%s\n",
                option.bytes);
    } else if (ending != NULL &&
               (strcmp(ending, ".c") == 0 || strcmp(ending, ".cc") == 0 ||
                strcmp(ending, ".cpp") == 0)) {
        fputs("compile it with your library into a shared object, and give "
              "that; see 'raftsim help adapters'\n",
              stderr);
    } else if (ending != NULL && strcmp(ending, ".go") == 0) {
        fputs("for Go, give the folder of the package, such as --node .\n",
              stderr);
    } else {
        fputs("it is not a shared object. If it is a program, make it "
              "executable and give a path with a '/', or give it with its "
              "interpreter, as in --node 'ruby my_raft.rb'.\n",
              stderr);
    }
    free(option.bytes);
    free(command.bytes);
    free(path);
    return EXIT_BAD_INPUT;
}

static struct kept_table {
    const struct sim_node_type *original;
    struct sim_node_type copy;
    const char *(*reason)(const struct sim_node *node); /* The adapter's own. */
    struct kept_table *next;
} *kept_tables;

/* An adapter's reason goes into reports, and has to stay text there. */
static const char *plain_reason(const struct sim_node *node)
{
    static char *plain; /* It is valid until the next call. */
    const struct kept_table *kept = kept_tables;
    while (kept->next != NULL && kept->original != node->type &&
           &kept->copy != node->type) {
        kept = kept->next;
    }

    const char *reason = kept->reason != NULL ? kept->reason(node) : NULL;
    free(plain);
    plain = reason != NULL ? sim_strdup(reason) : NULL;
    if (plain != NULL) {
        terminal_make_plain(plain, TERMINAL_ONE_LINE);
    }
    return plain;
}

/* Returns a copy with all fields, which the table of an old adapter lacks. Like
 * the adapter, the copy stays until the process ends. */
static const struct sim_node_type *keep_table(const struct sim_node_type *table)
{
    struct kept_table *kept = kept_tables;
    while (kept != NULL && kept->original != table) {
        kept = kept->next;
    }
    if (kept == NULL) {
        kept = sim_calloc(1, sizeof *kept);
        *kept = (struct kept_table){table, sim_node_type_extend(table),
                                    .next = kept_tables};
        kept->reason = kept->copy.reason;
        kept->copy.reason = kept->reason != NULL ? plain_reason : NULL;
        kept_tables = kept;
    }
    return &kept->copy;
}

static enum exit_code load(const char *path, const struct sim_node_type **type)
{
    char problem[SIM_NODE_TYPE_PROBLEM_SIZE] =
        "it has no symbol " SYMBOL
        ", which an adapter defines (see sim/node.h)";
    if (!watchdog_check_step_limit() || !sanitizer_prepare(path)) {
        return EXIT_BAD_INPUT;
    }
    void *library = guard_load(path);
    if (library == NULL && launch_kind_of(path) == LAUNCH_FILE) {
        return run_program(path, LAUNCH_FILE, type);
    }
    if (library == NULL && !is_named_as_library(path)) {
        return advise_on_file(path);
    }
    if (library == NULL) {
        /* The linker's message usually begins with the path. */
        complain("cannot load %s: %s", path, dlerror());
        return EXIT_BROKEN;
    }
    line_counters_adopt(library);
    const struct sim_node_type *found = dlsym(library, SYMBOL);
    if (found == NULL || !sim_node_type_check(found, problem)) {
        complain("%s: %s", path, problem);
        dlclose(library);
        return EXIT_BROKEN;
    }
    *type = keep_table(found);
    return EXIT_AS_EXPECTED;
}

#define NOT_BUILT_YET "it has not been built yet"
#ifndef LIBRAFT_MISSING
#define LIBRAFT_MISSING NOT_BUILT_YET
#endif
#ifndef ETCD_MISSING
#define ETCD_MISSING NOT_BUILT_YET
#endif

/* Returns why an adapter of raftsim is missing, or NULL for another word. */
static const char *why_missing(const char *word)
{
    if (strcmp(word, "libraft") == 0) {
        return LIBRAFT_MISSING;
    }
    return strcmp(word, "etcd") == 0 ? ETCD_MISSING : NULL;
}

/* Prints why this adapter of raftsim is missing, and the command that adds it.
 */
static void explain_missing(const char *word, const char *reason)
{
    struct sim_text command = {0};
    char *build = self_sibling_path("../build.ninja");
    bool is_built = access(build, F_OK) == 0;
    char *location =
        is_built ? self_sibling_path("..") : self_installed(RAFTSIM_PREFIX);
    char *folder = realpath(location, NULL);
    if (is_built) {
        sim_text_add(&command, "meson setup --reconfigure -D%s=enabled", word);
        quoting_add(&command, folder != NULL ? folder : location);
        sim_text_put(&command, " && ninja -C");
    } else {
        sim_text_put(&command, "tools/install");
    }
    quoting_add(&command, folder != NULL ? folder : location);
    complain("--node %s: raftsim was built without this adapter: %s\n"
             "To add it, run this in a checkout of raftsim:\n"
             "    tools/dependencies install %s && %s",
             word, reason, word, command.bytes);
    free(command.bytes);
    free(folder);
    free(location);
    free(build);
}

/* Explains a word that is neither a file nor a known name. */
static enum exit_code refuse_name(const char *word)
{
    struct strvec names = adapters_names();
    const char *nearest;
    uint64_t number;
    const char *missing = why_missing(word);
    if (missing != NULL) {
        explain_missing(word, missing);
    } else if (options_number(word, &number)) {
        complain("--node %s: this option chooses which Raft runs; for the size "
                 "of the cluster, use --set nodes=%s",
                 word, word);
    } else if ((nearest = sim_json_nearest(word, names.items, names.count)) !=
               NULL) {
        complain("--node %s: unknown name, did you mean '%s'?", word, nearest);
    } else {
        complain("--node %s: no %s.so in RAFTSIM_NODES or among the adapters "
                 "installed with raftsim; to load a file, give a path with a "
                 "'/', such as ./mine.so\n"
                 "'raftsim help nodes' lists the names.",
                 word, word);
    }
    strvec_free(&names);
    return EXIT_BAD_INPUT;
}

static enum exit_code choose(const char *word,
                             const struct sim_node_type **type)
{
    guard_unload();
    *type = &sim_raft_node_type;
    if (node_is_builtin(word)) {
        return EXIT_AS_EXPECTED;
    }
    enum launch_kind kind = launch_kind_of(word);
    if (kind != LAUNCH_NONE && kind != LAUNCH_FILE) {
        return run_program(word, kind, type);
    }
    char *path = adapters_find(word);
    if (path == NULL && access(word, R_OK) == 0) {
        return advise_on_file(word);
    }
    if (path == NULL ? strchr(word, '.') != NULL : access(path, R_OK) != 0) {
        complain("--node %s: %s", word, strerror(errno));
        free(path);
        return EXIT_BAD_INPUT;
    }
    if (path == NULL) {
        return refuse_name(word);
    }
    enum exit_code code = load(path, type);
    free(path);
    return code;
}

bool node_exists(const char *word)
{
    if (node_is_builtin(word) || launch_kind_of(word) != LAUNCH_NONE) {
        return true;
    }
    char *path = adapters_find(word);
    bool exists = path != NULL && access(path, R_OK) == 0;
    free(path);
    return exists;
}

/* Returns the value if the arguments begin with this option, or else NULL. */
static const char *value_of(char **arguments, const char *option)
{
    size_t size = strlen(option);
    if (strncmp(*arguments, option, size) != 0) {
        return NULL;
    }
    const char *rest = *arguments + size;
    return *rest == '\0' ? arguments[1] : *rest == '=' ? rest + 1 : NULL;
}

bool node_prepare_process(char **argv)
{
    sanitizer_keep_arguments(argv);
    for (char **at = argv; *at != NULL && strcmp(*at, "--") != 0; at++) {
        const char *word = value_of(at, "--node");
        word = word != NULL ? word : value_of(at, "--against");
        if (word != NULL && strchr(word, '/') != NULL &&
            !sanitizer_prepare(word)) {
            return false;
        }
    }
    return true;
}

void node_prepare_saved(const char *word)
{
    if (strchr(word, '/') != NULL && consent_is_given(word)) {
        sanitizer_prepare(word);
    }
}

enum exit_code node_load(const char *word, const struct sim_node_type **type)
{
    consent_remember(word);
    return choose(word, type);
}

enum exit_code node_load_saved(const char *word, const char *path,
                               const char *program, const char *command,
                               const struct sim_node_type **type)
{
    char *line = quoting_command(program, command, path);
    bool allowed = consent_ask(word, path, line);
    free(line);
    return allowed ? choose(word, type) : EXIT_BAD_INPUT;
}

enum exit_code node_check_start(const struct sim_node_type *type)
{
    if (!program_is_type(type) || program_check_start()) {
        return EXIT_AS_EXPECTED;
    }
    /* A program that has declared no name is named after its words. */
    if (strstr(type->name, ".py") != NULL && !program_is_refused(type)) {
        fputs(
            "An ordinary Raft in Python runs with the Python kit: give --node "
            "the file that starts it, such as my_node.py. See 'raftsim help "
            "python'.\n",
            stderr);
    }
    return EXIT_BAD_INPUT;
}

uint64_t node_run_timeout_us(const struct sim_node_type *type)
{
    return program_is_type(type) ? PROGRAM_SILENCE_US : WORKERS_SILENCE_US;
}
