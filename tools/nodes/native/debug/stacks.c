#include "tools/nodes/native/debug/stacks.h"

#include <dlfcn.h>
#include <elf.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"

/* The function that waits for a lock is among this number of innermost ones. */
#define INNERMOST_CALLS 5u

#define MAX_OBJECTS 256u
#define SENTENCE_LOCATIONS 3u

/* This is all that is known of one address. */
struct site {
    uintptr_t address;
    const char *symbol;         /* NULL until it was looked up. */
    bool is_resolved;           /* The locations were looked up. */
    struct locations locations; /* Inlined functions give more than one. */
    struct site *next;
};

static struct {
    struct object objects[MAX_OBJECTS + 1];
    int memory; /* A read of this file fails where a pointer would fault. */
    struct site *sites;
    const greg_t *registers; /* Registers of the innermost frame. */
} stacks;

/* --- the program's files -------------------------------------------------- */

static bool peek(uintptr_t address, void *data, size_t size)
{
    return address < PROGRAM_END &&
           pread(stacks.memory, data, size, (off_t)address) == (ssize_t)size;
}

const struct object *stacks_objects(void)
{
    FILE *maps = stacks.memory == 0 ? fopen("/proc/self/maps", "re") : NULL;
    if (maps == NULL) {
        return stacks.objects;
    }
    stacks.memory = open("/proc/self/mem", O_RDONLY | O_CLOEXEC);
    struct object *next = stacks.objects;
    char *line = NULL;
    for (size_t room = 0; getline(&line, &room, maps) > 0;) {
        char *rest = NULL;
        Elf64_Ehdr header;
        uintptr_t from = strtoul(line, &rest, 16);
        uintptr_t end = strtoul(rest + 1, &rest, 16);
        rest[strcspn(rest, "\n")] = '\0';
        const char *path = strchr(rest, '/');
        if (path == NULL || from >= PROGRAM_END) {
            continue;
        }
        if (next > stacks.objects && strcmp(next[-1].path, path) == 0) {
            next[-1].end = end;
        } else if (next < stacks.objects + MAX_OBJECTS &&
                   peek(from, &header, sizeof header) &&
                   memcmp(header.e_ident, ELFMAG, SELFMAG) == 0) {
            *next++ = (struct object){sim_strdup(path), from, end,
                                      header.e_type == ET_DYN ? from : 0};
        }
    }
    free(line);
    fclose(maps);
    return stacks.objects;
}

static const struct object *object_at(uintptr_t address)
{
    const struct object *object = stacks_objects();
    while (object->path != NULL &&
           (address < object->from || address >= object->end)) {
        object++;
    }
    return object->path != NULL ? object : NULL;
}

static struct site *site_at(uintptr_t address)
{
    struct site **link = &stacks.sites;
    while (*link != NULL && (*link)->address != address) {
        link = &(*link)->next;
    }
    if (*link == NULL) {
        *link = sim_calloc(1, sizeof **link);
        (*link)->address = address;
    }
    return *link;
}

/* --- unwinding ------------------------------------------------------------ */

/* These are parts of <elfutils/libdwfl.h>, so that a build does not need it. */
struct dw_finders {
    int (*find_elf)(void), (*find_debuginfo)(void);
    void *unused[2];
};

struct dw_thread_functions {
    pid_t (*next_thread)(void *session, void *context, void **thread);
    void *get_thread;
    bool (*read)(void *session, uint64_t at, uint64_t *word, void *context);
    bool (*set_registers)(void *thread, void *context);
    void *unused[2];
};

static struct {
    void *(*begin)(const struct dw_finders *finders);
    void *(*report_elf)(void *session, const char *name, const char *path,
                        int file, uint64_t bias, bool is_bias);
    int (*report_end)(void *session, void *removed, void *context);
    bool (*attach_state)(void *session, void *elf, pid_t process,
                         const struct dw_thread_functions *functions,
                         void *context);
    int (*getthread_frames)(void *session, pid_t thread,
                            int (*take)(void *frame, void *context),
                            void *context);
    bool (*thread_state_registers)(void *thread, int first, unsigned count,
                                   const uint64_t *values);
    bool (*frame_pc)(void *frame, uint64_t *address, bool *is_exact);
    void *(*addrmodule)(void *session, uint64_t address);
    const char *(*module_addrname)(void *module, uint64_t address);
    void *(*getsrc)(void *session, uint64_t address);
    const char *(*lineinfo)(void *row, uint64_t *address, int *line,
                            int *column, uint64_t *time, uint64_t *size);
    const char *(*line_comp_dir)(void *row);
} dwfl;

static bool load(void *library, const char *name, void *function)
{
    void *symbol = dlsym(library, name);
    memcpy(function, &symbol, sizeof symbol);
    return symbol != NULL;
}

#define LOAD(library, name) load(library, "dwfl_" #name, &dwfl.name)

/* The usual search for debug information may ask a server. */
static int find_nothing(void)
{
    return -1;
}

static pid_t next_thread(void *session, void *context, void **thread)
{
    bool is_first = *thread == NULL;
    (void)context;
    *thread = session;
    return is_first ? 1 : 0;
}

static bool read_word(void *session, uint64_t at, uint64_t *word, void *context)
{
    (void)session;
    (void)context;
    return peek(at, word, sizeof *word);
}

static bool set_registers(void *thread, void *context)
{
    enum { STACK_POINTER = 7, ADDRESS = 16, COUNT };
    static const int order_of_dwarf[COUNT] = {
        REG_RAX, REG_RDX, REG_RCX, REG_RBX, REG_RSI, REG_RDI,
        REG_RBP, REG_RSP, REG_R8,  REG_R9,  REG_R10, REG_R11,
        REG_R12, REG_R13, REG_R14, REG_R15, REG_RIP};
    uint64_t values[COUNT];
    (void)context;
    for (size_t i = 0; i < COUNT; i++) {
        values[i] = (uint64_t)stacks.registers[order_of_dwarf[i]];
    }
    /* A call of a null pointer has left nothing but its return address. */
    if (values[ADDRESS] == 0 &&
        peek(values[STACK_POINTER], &values[ADDRESS], sizeof *values)) {
        values[STACK_POINTER] += sizeof *values;
        values[ADDRESS]--;
    }
    return dwfl.thread_state_registers(thread, 0, COUNT, values);
}

/* Returns NULL if libdw is not installed. */
static void *session(void)
{
    static const struct dw_finders finders = {.find_elf = find_nothing,
                                              .find_debuginfo = find_nothing};
    static const struct dw_thread_functions functions = {
        next_thread, .read = read_word, .set_registers = set_registers};
    static bool has_tried;
    static void *own;
    void *library = has_tried ? NULL : dlopen("libdw.so.1", RTLD_NOW);
    has_tried = true;
    if (library != NULL && LOAD(library, begin) && LOAD(library, report_elf) &&
        LOAD(library, report_end) && LOAD(library, attach_state) &&
        LOAD(library, getthread_frames) && LOAD(library, frame_pc) &&
        LOAD(library, thread_state_registers) && LOAD(library, addrmodule) &&
        LOAD(library, module_addrname) && LOAD(library, getsrc) &&
        LOAD(library, lineinfo) && LOAD(library, line_comp_dir)) {
        own = dwfl.begin(&finders);
        for (const struct object *at = stacks_objects(); at->path != NULL;
             at++) {
            dwfl.report_elf(own, at->path, at->path, -1, at->bias, true);
        }
        dwfl.report_end(own, NULL, NULL);
        dwfl.attach_state(own, NULL, 1, &functions, NULL);
    }
    return own;
}

/* Returns 0 to get the next frame. */
static int take_frame(void *frame, void *context)
{
    struct call_stack *stack = context;
    uint64_t address = 0;
    bool is_exact = false;
    if (!dwfl.frame_pc(frame, &address, &is_exact)) {
        return 1;
    }
    stack->addresses[stack->count++] = address - (is_exact ? 0 : 1);
    return stack->count == STACK_MAX_CALLS;
}

struct call_stack stacks_of(const struct thread *thread)
{
    struct call_stack stack = {.count = 0};
    const ucontext_t *context =
        thread->n_handlers > 0 ? thread->signalled : thread->context;
    if (context == NULL) {
        return stack;
    }
    stacks.registers = context->uc_mcontext.gregs;
    if (session() != NULL) {
        dwfl.getthread_frames(session(), 1, take_frame, &stack);
    }
    if (stack.count == 0) {
        stack.addresses[stack.count++] = (uintptr_t)stacks.registers[REG_RIP];
    }
    return stack;
}

bool stacks_is_in(const struct call_stack *stack, const char *text)
{
    for (size_t i = 0;
         session() != NULL && i < sim_min(stack->count, INNERMOST_CALLS); i++) {
        struct site *site = site_at(stack->addresses[i]);
        if (site->symbol == NULL) {
            void *module = dwfl.addrmodule(session(), site->address);
            const char *name = dwfl.module_addrname(module, site->address);
            site->symbol = name != NULL ? name : "";
        }
        if (strstr(site->symbol, text) != NULL) {
            return true;
        }
    }
    return false;
}

/* --- locations ------------------------------------------------------------ */

static bool is_of_system(const char *path)
{
    static const char *const parts[] = {
        "/usr/lib/",       "/usr/lib64/",       "/usr/include/",
        "/include/c++/",   "/rustc/",           "/rust/deps/",
        "/usr/src/rustc",  "/library/core/",    "/library/std/",
        "/library/alloc/", "/raftsim/native.h", "??"};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        if (strstr(path, parts[i]) != NULL) {
            return true;
        }
    }
    return strncmp(path, "/lib", 4) == 0 ||
           strcmp(path, machine.inside_path) == 0;
}

/* `where` is "FILE:LINE", and anything may follow. A function loses its
 * parameters, unless it has no name without them. */
static void add_location(struct locations *locations, const char *function,
                         const char *where, uintptr_t address)
{
    const char *colon = strrchr(where, ':');
    const char *parameters = strrchr(function, '(');
    unsigned long line = colon != NULL ? strtoul(colon + 1, NULL, 10) : 0;
    if (line > 0 && locations->count < STACK_MAX_LOCATIONS &&
        !is_of_system(where)) {
        int size = parameters != NULL && parameters > function
                       ? (int)(parameters - function)
                       : (int)strcspn(function, "\n");
        char *file = sim_format("%.*s", (int)(colon - where), where);
        char *real = realpath(file, NULL);
        free(real != NULL ? file : NULL);
        locations->items[locations->count++] = (struct source_location){
            real != NULL ? real : file, sim_format("%.*s", size, function),
            line, address};
    }
}

static _Noreturn void become_addr2line(char **arguments, int output)
{
    dup2(output, STDOUT_FILENO);
    dup2(open("/dev/null", O_WRONLY), STDERR_FILENO);
    prctl(PR_SET_TSC, PR_TSC_ENABLE);
    unsetenv("DEBUGINFOD_URLS");
    execvp(arguments[0], arguments);
    _exit(1);
}

/* For some functions in headers, addr2line of binutils 2.40 names the file that
 * includes them. So the innermost location is libdw's, if that knows it. */
static void correct_location(char **where, size_t *room, uintptr_t address)
{
    int line = 0;
    void *row = session() != NULL ? dwfl.getsrc(session(), address) : NULL;
    const char *file =
        row != NULL ? dwfl.lineinfo(row, NULL, &line, NULL, NULL, NULL) : NULL;
    if (file != NULL) {
        const char *folder = file[0] != '/' ? dwfl.line_comp_dir(row) : NULL;
        free(*where);
        *where = sim_format("%s%s%s:%d", folder != NULL ? folder : "",
                            folder != NULL ? "/" : "", file, line);
        *room = strlen(*where);
    }
}

/* addr2line prints each address, and then two lines for each location. */
static void read_locations(FILE *lines, const struct object *object)
{
    struct site *site = NULL;
    char *function = NULL;
    char *where = NULL;
    size_t rooms[2] = {0};
    bool is_innermost = false;
    while (getline(&function, &rooms[0], lines) > 0) {
        if (strncmp(function, "0x", 2) == 0) {
            site = site_at(strtoul(function, NULL, 16) + object->bias);
            is_innermost = true;
        } else if (site != NULL && getline(&where, &rooms[1], lines) > 0) {
            if (is_innermost) {
                correct_location(&where, &rooms[1], site->address);
            }
            is_innermost = false;
            add_location(&site->locations, function, where, site->address);
        }
    }
    free(function);
    free(where);
}

/* Looks up all of the stack's new addresses in one file. */
static void look_up(const struct call_stack *stack, const struct object *object)
{
    struct sim_phrase numbers[STACK_MAX_CALLS + 2] = {sim_phrase("addr2line"),
                                                      sim_phrase("-aCfie")};
    char *arguments[STACK_MAX_CALLS + 4] = {numbers[0].text, numbers[1].text,
                                            object->path};
    size_t count = 2;
    int ends[2];
    for (size_t i = 0; i < stack->count; i++) {
        struct site *site = site_at(stack->addresses[i]);
        if (!site->is_resolved && object_at(site->address) == object) {
            site->is_resolved = true;
            numbers[count] = sim_phrase("%lx", site->address - object->bias);
            arguments[count + 1] = numbers[count].text;
            count++;
        }
    }
    if (is_of_system(object->path) || pipe2(ends, O_CLOEXEC) != 0) {
        return;
    }
    pid_t child = fork();
    if (child == 0) {
        become_addr2line(arguments, ends[1]);
    }
    close(ends[1]);
    FILE *lines = fdopen(ends[0], "r");
    if (lines != NULL) {
        read_locations(lines, object);
        fclose(lines);
    }
    waitpid(child, NULL, 0);
}

struct locations stacks_locate(const struct call_stack *stack)
{
    struct locations locations = {.count = 0};
    for (size_t i = 0; i < stack->count; i++) {
        const struct site *site = site_at(stack->addresses[i]);
        if (!site->is_resolved && object_at(site->address) != NULL) {
            look_up(stack, object_at(site->address));
        }
        for (size_t k = 0;
             k < site->locations.count && locations.count < STACK_MAX_LOCATIONS;
             k++) {
            locations.items[locations.count++] = site->locations.items[k];
        }
    }
    return locations;
}

/* The first goroutine has panicked. Each of its frames has two lines. */
struct locations stacks_read_go(char *traceback)
{
    struct locations locations = {.count = 0};
    const char *function = "";
    char *rest = strstr(traceback, "goroutine ");
    for (char *line; (line = strsep(&rest, "\n")) != NULL && line[0] != '\0';
         function = line) {
        if (line[0] == '\t' && strncmp(function, "runtime.", 8) != 0 &&
            strncmp(function, "panic(", 6) != 0 &&
            strncmp(function, "created by ", 11) != 0) {
            add_location(&locations, function, line + 1, 0);
        }
    }
    return locations;
}

const char *stacks_describe(void)
{
    struct sim_text text = {0};
    struct call_stack stack = stacks_of(current);
    struct locations locations = stacks_locate(&stack);
    for (size_t i = 0; i < sim_min(locations.count, SENTENCE_LOCATIONS); i++) {
        const struct source_location *location = &locations.items[i];
        sim_text_add(&text, "%s %s:%lu, in %s",
                     i == 0 ? " It is at" : ", called from", location->file,
                     location->line, location->function);
    }
    sim_text_put(&text, locations.count > 0 ? "." : "");
    return text.bytes;
}
