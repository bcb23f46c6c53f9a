#include "tools/command/host/program/launch.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <wordexp.h>

#include "sim/base/text.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/adapters.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/file_kind.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/workers/process/child.h"
#include "tools/server_file/server_file.h"

static bool ends_with(const char *word, const char *end)
{
    size_t size = strlen(word);
    return size >= strlen(end) && strcmp(word + size - strlen(end), end) == 0;
}

static bool is_shipped(const char *name, const char *suffix)
{
    char *path = adapters_file(name, suffix);
    free(path);
    return path != NULL;
}

/* Returns the path of the shipped file for a server of this name, or NULL. */
static char *server_file(const char *word)
{
    char *name = sim_format("servers/%s", word);
    char *path =
        strchr(word, '/') == NULL ? adapters_file(name, ".json") : NULL;
    free(name);
    return path;
}

/* Returns the beginning of a file's first line, which is empty on an error. */
static const char *first_line(const char *path)
{
    static char line[256];
    line[0] = '\0';
    FILE *file = fopen(path, "rb");
    if (file != NULL) {
        (void)!fgets(line, sizeof line, file);
        fclose(file);
    }
    return line;
}

enum launch_kind launch_kind_of(const char *word)
{
    struct stat file;
    bool is_path = strchr(word, '/') != NULL;
    if (!is_path &&
        (strcmp(word, NODE_BUILTIN) == 0 || is_shipped(word, ".so"))) {
        return LAUNCH_NONE;
    }
    if (!is_path && is_shipped(word, ".kit")) {
        return LAUNCH_KIT;
    }
    if (stat(word, &file) != 0) {
        char *server = server_file(word);
        free(server);
        if (server != NULL) {
            return LAUNCH_NATIVE;
        }
        return strpbrk(word, " \t\n") != NULL ? LAUNCH_COMMAND : LAUNCH_NONE;
    }
    if (S_ISDIR(file.st_mode)) {
        return LAUNCH_FOLDER;
    }
    bool can_run = is_path && S_ISREG(file.st_mode) && access(word, X_OK) == 0;
    /* Some file systems let every file be run, and a program may have any name.
     */
    if (folder_is_json_name(word) &&
        !(can_run && strspn(first_line(word), "#\x7f") > 0)) {
        return LAUNCH_NATIVE;
    }
    if (can_run && !ends_with(word, ".so")) {
        return LAUNCH_FILE;
    }
    return ends_with(word, ".py") ? LAUNCH_PYTHON : LAUNCH_NONE;
}

/* --- the environment ------------------------------------------------------ */

/* Adds the folder only once: workers inherit the path, and call this again. */
static void add_python_path(const char *folder)
{
    const char *before = getenv("PYTHONPATH");
    before = before != NULL ? before : "";
    if (strncmp(before, folder, strlen(folder)) != 0) {
        char *path =
            sim_format("%s%s%s", folder, before[0] != '\0' ? ":" : "", before);
        setenv("PYTHONPATH", path, 1);
        free(path);
    }
}

static void set_variables(void)
{
    char *package = adapters_file("python", "");
    char *folder = package != NULL ? realpath(package, NULL) : NULL;
    char *command = realpath("/proc/self/exe", NULL);
    setenv("PYTHONUNBUFFERED", "1", 0);
    /* A fixed seed fixes the order of sets of strings. */
    setenv("PYTHONHASHSEED", "0", 0);
    if (folder != NULL) {
        add_python_path(folder);
    }
    if (command != NULL) {
        setenv("RAFTSIM", command, 1);
    }
    free(package);
    free(folder);
    free(command);
}

/* --- words ---------------------------------------------------------------- */

static bool is_assignment(const char *word)
{
    size_t size = strspn(word, "abcdefghijklmnopqrstuvwxyz"
                               "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
    return size > 0 && word[size] == '=';
}

/* Splits a command. env(1) sets its leading variables for that command only. */
static struct strvec split(const char *line, size_t *program)
{
    struct strvec command_line = {0};
    wordexp_t found;
    if (wordexp(line, &found, WRDE_NOCMD) != 0) {
        found = (wordexp_t){.we_wordc = 0};
    }
    while (*program < found.we_wordc &&
           is_assignment(found.we_wordv[*program])) {
        ++*program;
    }
    if (*program == found.we_wordc) {
        complain("--node '%s': not a single command; put anything more into a "
                 "script",
                 line);
    } else {
        if (*program > 0) {
            strvec_add(&command_line, "env");
            ++*program;
        }
        for (size_t i = 0; i < found.we_wordc; i++) {
            strvec_add(&command_line, "%s", found.we_wordv[i]);
        }
    }
    if (found.we_wordv != NULL) {
        wordfree(&found);
    }
    return command_line;
}

char *launch_run_kit(char *const *argv, FILE *input)
{
    struct sim_text text = {0};
    struct child child;
    char bytes[4096];
    bool started = child_start(
        &child, &(struct child_options){.argv = argv,
                                        .in = CHILD_NOWHERE,
                                        .input = input,
                                        .out = CHILD_PIPE,
                                        .own_group = true,
                                        .memory_bytes = CHILD_ALL_MEMORY});
    sim_text_put(&text, "");
    while (started && child.out >= 0) {
        poll(&(struct pollfd){child.out, POLLIN, 0}, 1, -1);
        size_t got = child_read(&child.out, bytes, sizeof bytes);
        sim_text_add(&text, "%.*s", (int)got, bytes);
    }
    while (started && !child_wait(&child, CHILD_TURN_US)) {
    }
    child_finish(&child, CHILD_STOPPED);
    if (!started) {
        complain("cannot run %s: %s", argv[0], strerror(child.end.code));
    } else if (child.end.kind == CHILD_EXITED && child.end.code == 0 &&
               text.size == 0) {
        complain("%s printed no command", argv[0]);
    }
    if (child.end.kind != CHILD_EXITED || child.end.code != 0) {
        text.bytes[0] = '\0';
    }
    return text.bytes;
}

static struct strvec ask_kit(const char *name, const char *folder)
{
    struct strvec command_line = {0};
    char *argv[] = {adapters_file(name, ".kit"), (char *)folder, NULL};
    if (argv[0] == NULL) {
        complain("--node %s: a folder is built as Go code, but this raftsim "
                 "was installed without its kit for Go",
                 folder);
        return command_line;
    }
    char *text = launch_run_kit(argv, NULL);
    char *rest = NULL;
    for (const char *line = strtok_r(text, "\n", &rest); line != NULL;
         line = strtok_r(NULL, "\n", &rest)) {
        strvec_add(&command_line, "%s", line);
    }
    free(text);
    free(argv[0]);
    return command_line;
}

/* Returns whether it is a valid server's file, and prints its problems. */
static bool check_server_file(const char *path)
{
    struct sim_scenario_problems problems = {0};
    size_t size = 0;
    char *text = input_read_any(path, &size);
    enum file_kind kind = text != NULL ? file_kind_of(text, size) : FILE_OTHER;
    bool is_other = kind != FILE_OTHER && kind != FILE_NATIVE;
    if (is_other) {
        fprintf(stderr, "%s:1:1: this is %s, not %s%s\n", path,
                file_kind_name(kind), file_kind_name(FILE_NATIVE),
                file_kind_advice(kind));
    }
    bool good = text != NULL && !is_other &&
                sim_server_file_read(text, size, NULL, &problems);
    input_print_problems(path, &problems, stderr);
    sim_scenario_problems_free(&problems);
    free(text);
    return good;
}

static struct strvec native_argv(const char *settings)
{
    struct strvec command_line = {0};
    if (!check_server_file(settings)) {
        return command_line;
    }
    char *kit = adapters_file("native/kit", "");
    if (kit == NULL) {
        complain("--node %s: this raftsim was built without its native kit, "
                 "which needs Linux on x86-64 and no sanitizer",
                 settings);
    } else {
        strvec_add(&command_line, "%s", kit);
        strvec_add(&command_line, "%s", settings);
    }
    free(kit);
    return command_line;
}

/* --- whether it can be run ------------------------------------------------ */

/* Returns whether there is such a program: a path, or a name along PATH. */
static bool can_be_run(const char *program)
{
    char *path = self_path(program);
    bool found = strchr(path, '/') != NULL && access(path, X_OK) == 0;
    free(path);
    return found;
}

static bool check(const char *word, const char *program)
{
    if (!can_be_run(program)) {
        return complain("--node '%s': there is no program %s", word, program);
    }
    /* The system would look for an interpreter whose name ends with a CR. */
    const char *line = first_line(strchr(program, '/') != NULL ? program : "");
    if (strncmp(line, "#!", 2) == 0 && ends_with(line, "\r\n")) {
        return complain("--node '%s': the first line of %s ends with CR LF, so "
                        "its interpreter is not found; convert the file, or "
                        "name the interpreter in --node",
                        word, program);
    }
    return true;
}

struct strvec launch_argv(const char *word, enum launch_kind kind)
{
    struct strvec command_line = {0};
    size_t program = 0;
    set_variables();
    if (kind == LAUNCH_COMMAND) {
        command_line = split(word, &program);
    } else if (kind == LAUNCH_KIT || kind == LAUNCH_FOLDER) {
        command_line =
            kind == LAUNCH_KIT ? ask_kit(word, NULL) : ask_kit("go", word);
    } else if (kind == LAUNCH_NATIVE) {
        char *server = server_file(word);
        command_line = native_argv(server != NULL ? server : word);
        free(server);
    } else {
        if (kind == LAUNCH_PYTHON) {
            strvec_add(&command_line, "python3");
        }
        strvec_add(&command_line, "%s%s", word[0] == '-' ? "./" : "", word);
    }
    if (command_line.count == 0 || !check(word, command_line.items[program])) {
        strvec_free(&command_line);
        return (struct strvec){0};
    }
    return command_line;
}
