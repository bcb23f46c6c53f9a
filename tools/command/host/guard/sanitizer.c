#include "tools/command/host/guard/sanitizer.h"

#include <errno.h>
#include <fcntl.h>
#include <link.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/lsan.h"
#include "tools/command/host/guard/ubsan.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/process/pool.h"
#include "tools/crashes/marks.h"

/* It names the sanitizer whose runtime raftsim has put first in LD_PRELOAD. */
#define PRELOADED "RAFTSIM_SANITIZER"

/* It has what LD_PRELOAD was before that. */
#define USERS_PRELOAD "RAFTSIM_USERS_PRELOAD"

/* A report ends in abort(), and raftsim names the lines of its stacks. */
#define OPTIONS                                                                \
    "halt_on_error=1:abort_on_error=1:symbolize=0:color=never:handle_segv=0:"  \
    "handle_sigbus=0:handle_sigfpe=0:use_sigaltstack=0"

/* A leak that shows when a worker ends belongs to no run. The interceptor of
 * __tls_get_addr() misreads a library's thread-local block that lies 16 bytes
 * into a page, and the search for leaks then crashes. The search reads such
 * blocks anyway, because the dynamic linker has allocated them. */
#define ASAN_OPTIONS                                                           \
    OPTIONS ":leak_check_at_exit=0:print_legend=0:intercept_tls_get_addr=0"

#define MAX_NAMES_BYTES ((size_t)64 << 20)

/* ASan's runtime serves UBSan too, so it comes first. */
static const struct sanitizer {
    const char *name;
    const char *symbols; /* Instrumented code calls functions that begin so. */
    const char *of_gcc, *of_clang; /* How the name of its runtime begins. */
    bool is_supported;
} sanitizers[] = {
    {"AddressSanitizer", "__asan_", "libasan.so", "libclang_rt.asan", true},
    {"ThreadSanitizer", "__tsan_", "libtsan.so", "libclang_rt.tsan", false},
    {"MemorySanitizer", "__msan_", "libmsan.so", "libclang_rt.msan", false},
    {"UBSan", "__ubsan_", "libubsan.so", "libclang_rt.ubsan_standalone", true},
};

#define N_SANITIZERS (sizeof sanitizers / sizeof *sanitizers)

/* This runtime is within the adapter, and only needs its options. */
static const struct sanitizer static_ubsan = {.name = "-static-libubsan",
                                              .is_supported = true};

static char **arguments;
static char *prepared; /* The path of the latest adapter, or NULL. */

void sanitizer_keep_arguments(char **argv)
{
    arguments = argv;
}

/* --- what a shared object needs ------------------------------------------- */

static bool read_at(int file, void *data, size_t size, uint64_t offset)
{
    return pread(file, data, size, (off_t)offset) == (ssize_t)size;
}

/* A program has an interpreter or no dynamic linking, and runs elsewhere. */
static bool is_shared_object(int file, const ElfW(Ehdr) * header)
{
    ElfW(Phdr) segment;
    bool is_shared = memcmp(header->e_ident, ELFMAG, SELFMAG) == 0 &&
                     header->e_type == ET_DYN;
    for (size_t i = 0; is_shared && i < header->e_phnum; i++) {
        is_shared = read_at(file, &segment, sizeof segment,
                            header->e_phoff + i * sizeof segment) &&
                    segment.p_type != PT_INTERP;
    }
    return is_shared;
}

/* Returns the names of a shared object's dynamic symbols and libraries, each
 * with its NUL, to be freed; or NULL. They are its only strings that are
 * loaded. */
static char *read_dynamic_names(int file, size_t *size)
{
    ElfW(Ehdr) header;
    ElfW(Shdr) section;
    if (!read_at(file, &header, sizeof header, 0) ||
        !is_shared_object(file, &header)) {
        return NULL;
    }
    for (size_t i = 0; i < header.e_shnum; i++) {
        if (read_at(file, &section, sizeof section,
                    header.e_shoff + i * sizeof section) &&
            section.sh_type == SHT_STRTAB &&
            (section.sh_flags & SHF_ALLOC) != 0 &&
            section.sh_size < MAX_NAMES_BYTES) {
            char *names = sim_calloc(section.sh_size + 1, 1);
            *size = section.sh_size;
            read_at(file, names, *size, section.sh_offset);
            return names;
        }
    }
    return NULL;
}

static bool begins_with(const char *text, const char *beginning)
{
    return strncmp(text, beginning, strlen(beginning)) == 0;
}

/* Returns whether a symbol is a sanitizer's, or a library may use one. This
 * spares most adapters the start of ldd. */
static bool may_lead_to_sanitizer(const char *name)
{
    static const char *const plain[] = {"libc.so", "libm.so", "ld-linux",
                                        "libgcc_s.so", "libstdc++.so"};
    if (strstr(name, ".so") == NULL) {
        return strstr(name, "san_") != NULL;
    }
    for (size_t i = 0; i < sizeof plain / sizeof *plain; i++) {
        if (begins_with(name, plain[i])) {
            return false;
        }
    }
    return true;
}

/* Returns whether a symbol or a library of the shared object passes a test. */
static bool has_name(const char *path, bool (*test)(const char *name))
{
    size_t size = 0;
    int file = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (file < 0) {
        return false;
    }
    char *names = read_dynamic_names(file, &size);
    close(file);

    bool has = false;
    for (size_t at = 0; at < size && !has; at += strlen(names + at) + 1) {
        has = test(names + at);
    }
    free(names);
    return has;
}

/* Returns what a program prints, to be freed; "" if it cannot be started. */
static char *output_of(const char *const *argv)
{
    struct sim_text output = {0};
    struct child child;
    sim_text_put(&output, "");
    child_start(&child, &(struct child_options){.argv = (char *const *)argv,
                                                .on_path = true,
                                                .in = CHILD_NOWHERE,
                                                .out = CHILD_PIPE,
                                                .err = CHILD_NOWHERE});
    while (child.out >= 0) {
        char bytes[4096];
        poll(&(struct pollfd){.fd = child.out, .events = POLLIN}, 1, -1);
        size_t got = child_read(&child.out, bytes, sizeof bytes);
        sim_text_add(&output, "%.*s", (int)got, bytes);
    }
    child_finish(&child, CHILD_STOPPED);
    return output.bytes;
}

/* Returns the output of `ldd -r`, to be freed; "" if that is of no interest. */
static char *needs_of(const char *path)
{
    return has_name(path, may_lead_to_sanitizer)
               ? output_of((const char *[]){"ldd", "-r", "--", path, NULL})
               : sim_strdup("");
}

static bool is_any_name(const char *name)
{
    return name[0] != '\0';
}

/* Returns the paths of a shared object and of the libraries in `needs`. */
static struct strvec files_of(const char *path, const char *needs)
{
    struct strvec files = {0};
    if (has_name(path, is_any_name)) {
        strvec_add(&files, "%s", path);
    }

    /* A line has "NAME => PATH (0x...)" or "PATH (0x...)", after a tab. */
    for (const char *end = strstr(needs, " (0x"); end != NULL;
         end = strstr(end + 1, " (0x")) {
        const char *start = end;
        while (start > needs && start[-1] != '\t' && start[-1] != '>') {
            start--;
        }
        start += start < end && start[0] == ' ';
        strvec_add(&files, "%.*s", (int)(end - start), start);
    }
    return files;
}

static bool has_static_ubsan(const char *path, const char *needs)
{
    struct strvec files = files_of(path, needs);
    bool has = false;
    for (size_t i = 0; i < files.count && !has; i++) {
        has = ubsan_has_runtime(files.items[i]);
    }
    strvec_free(&files);
    return has;
}

/* `needs` is the output of `ldd -r`. gcc links a shared object with the
 * runtime, while clang leaves the runtime's symbols undefined. */
static const struct sanitizer *sanitizer_in(const char *needs)
{
    for (size_t i = 0; i < N_SANITIZERS; i++) {
        const struct sanitizer *one = &sanitizers[i];
        if (strstr(needs, one->symbols) != NULL ||
            strstr(needs, one->of_gcc) != NULL ||
            strstr(needs, one->of_clang) != NULL) {
            return one;
        }
    }
    return NULL;
}

/* --- the runtime ---------------------------------------------------------- */

/* Returns the path in ldd's line for a library, to be freed; or NULL. */
static char *linked_runtime(const char *needs, const char *library)
{
    const char *line = strstr(needs, library);
    if (line == NULL) {
        return NULL;
    }
    while (line > needs && line[-1] != '\n') {
        line--;
    }
    const char *path = line + strcspn(line, "/\n");
    return *path == '/' ? sim_format("%.*s", (int)strcspn(path, " \n"), path)
                        : NULL;
}

/* Returns where clang has this file, to be freed; or NULL. */
static char *file_of_clang(const char *name)
{
    struct sim_phrase option = sim_phrase("-print-file-name=%s.so", name);
    char *path = output_of((const char *[]){"clang", option.text, NULL});
    path[strcspn(path, "\n")] = '\0';
    if (path[0] != '/') {
        free(path);
        return NULL;
    }
    return path;
}

static char *find_runtime(const struct sanitizer *sanitizer, const char *needs)
{
    struct utsname system;
    if (sanitizer == &static_ubsan) {
        return sim_strdup("");
    }
    if (strstr(needs, sanitizer->of_gcc) != NULL) {
        return linked_runtime(needs, sanitizer->of_gcc);
    }
    char *path = linked_runtime(needs, sanitizer->of_clang);
    if (path == NULL && uname(&system) == 0) {
        path = file_of_clang(
            sim_phrase("%s-%s", sanitizer->of_clang, system.machine).text);
    }
    return path != NULL ? path : file_of_clang(sanitizer->of_clang);
}

/* A sanitizer takes the last value of an option, so the user's prevail. */
static void prepend(const char *variable, const char *value)
{
    const char *old = getenv(variable);
    char *both = sim_format("%s:%s", value, old != NULL ? old : "");
    setenv(variable, both, 1);
    free(both);
}

static bool has_option(const char *variable, const char *option)
{
    const char *options = getenv(variable);
    return options != NULL && strstr(options, option) != NULL;
}

/* The runtime takes the last value of an option. The user's must not change the
 * report, which raftsim reads, and a suppression needs the names of functions.
 */
static void complete_leak_options(void)
{
    bool suppresses = has_option("LSAN_OPTIONS", "suppressions=");
    char *all =
        sim_format("%s:" LSAN_REPORT_OPTIONS "%s", getenv("LSAN_OPTIONS"),
                   suppresses ? ":symbolize=1" : "");
    setenv("LSAN_OPTIONS", all, 1);
    free(all);
}

/* Returns only if that fails, after printing why. */
static void start_anew(const char *path, const struct sanitizer *sanitizer,
                       const char *needs)
{
    if (feof(stdin)) {
        complain("%s was built with %s, for which raftsim has to start anew "
                 "before it reads standard input; give it with --node",
                 path, sanitizer->name);
        return;
    }
    char *runtime = find_runtime(sanitizer, needs);
    if (runtime == NULL) {
        complain("%s was built with %s, but the shared runtime of that is "
                 "missing; install it (libclang-rt-dev for clang), or name it "
                 "in LD_PRELOAD",
                 path, sanitizer->name);
        return;
    }
    sanitizer_restore_environment();
    const char *users = getenv("LD_PRELOAD");
    setenv(USERS_PRELOAD, users != NULL ? users : "", 1);
    /* ASan looks for the function that throws exceptions only when it starts.
     */
    static const char *const of_cpp[] = {"libstdc++.so", "libc++abi.so"};
    for (size_t i = 0; i < sizeof of_cpp / sizeof *of_cpp; i++) {
        char *library = linked_runtime(needs, of_cpp[i]);
        if (library != NULL) {
            prepend("LD_PRELOAD", library);
        }
        free(library);
    }
    prepend("LD_PRELOAD", runtime);
    prepend("ASAN_OPTIONS", ASAN_OPTIONS);
    prepend("LSAN_OPTIONS", LSAN_OPTIONS);
    complete_leak_options();
    prepend("UBSAN_OPTIONS", OPTIONS);
    setenv(PRELOADED, sanitizer->name, 1);
    free(runtime);

    fflush(NULL);
    execvp(arguments[0], arguments);
    complain("cannot start %s again with %s: %s", arguments[0], sanitizer->name,
             strerror(errno));
}

static bool is_preloaded(const struct sanitizer *sanitizer)
{
    const char *name = getenv(PRELOADED);
    return name != NULL &&
           (sanitizer == &static_ubsan || strcmp(name, sanitizer->name) == 0 ||
            strcmp(name, sanitizers[0].name) == 0);
}

bool sanitizer_prepare(const char *path)
{
    if (prepared != NULL && strcmp(prepared, path) == 0) {
        return true;
    }
    free(prepared);
    prepared = sim_strdup(path);

    bool is_built_in = child_has_asan() && getenv("LD_PRELOAD") == NULL;
    if (arguments == NULL || is_built_in ||
        getenv(POOL_WORKER_VARIABLE) != NULL) {
        return true;
    }

    char *needs = needs_of(path);
    const struct sanitizer *sanitizer = sanitizer_in(needs);
    if (sanitizer == NULL && has_static_ubsan(path, needs)) {
        sanitizer = &static_ubsan;
    }
    bool is_ready = sanitizer == NULL || is_preloaded(sanitizer);
    if (!is_ready && sanitizer->is_supported) {
        start_anew(path, sanitizer, needs);
    } else if (!is_ready) {
        complain("%s was built with %s, which needs a whole program; build it "
                 "with -fsanitize=address,undefined or without a sanitizer",
                 path, sanitizer->name);
    }
    if (!is_ready) {
        prepared[0] = '\0';
    }
    free(needs);
    return is_ready;
}

static bool has_ubsan_check(const char *path, const char *error)
{
    char *needs = needs_of(path);
    struct strvec files = files_of(path, needs);
    bool has = false;
    for (size_t i = 0; i < files.count && !has; i++) {
        has = ubsan_has_check(files.items[i], error);
    }
    strvec_free(&files);
    free(needs);
    return has;
}

enum leak_mode sanitizer_leak_mode(void)
{
    static const char *const variables[] = {"ASAN_OPTIONS", "LSAN_OPTIONS"};
    static const char option[] = "detect_leaks=";
    if (!is_preloaded(&sanitizers[0]) || !child_has_asan()) {
        return LEAKS_OFF;
    }

    enum leak_mode mode = LEAKS_REMARK;
    for (size_t i = 0; i < sizeof variables / sizeof *variables; i++) {
        const char *at = getenv(variables[i]);
        while (at != NULL && (at = strstr(at, option)) != NULL) {
            at += strlen(option);
            at += strspn(at, "'\"");
            /* The runtime takes "0", "no" and "false". */
            mode = strchr("0nf", *at) != NULL ? LEAKS_OFF : LEAKS_FAIL;
        }
    }
    return mode;
}

bool sanitizer_is_missing_for(const char *error)
{
    if (begins_with(error, LSAN_ERROR)) {
        return sanitizer_leak_mode() == LEAKS_OFF;
    }
    if (begins_with(error, UBSAN_ERROR)) {
        return prepared == NULL || !has_ubsan_check(prepared, error);
    }
    return begins_with(error, ASAN_ERROR) && !child_has_asan();
}

void sanitizer_restore_environment(void)
{
    const char *users = getenv(USERS_PRELOAD);
    if (users != NULL) {
        setenv("LD_PRELOAD", users, 1);
    }
    unsetenv(USERS_PRELOAD);
    unsetenv(PRELOADED);
}
