#include "tools/nodes/native/debug/stacks.h"

#include <elf.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/crashes/traceback.h"
#include "tools/symbols/symbols.h"

/* The function that waits for a lock is among this number of innermost ones. */
#define INNERMOST_CALLS 5u

#define MAX_OBJECTS 256u
#define SENTENCE_LOCATIONS 3u

static struct {
    struct loaded_file objects[MAX_OBJECTS + 1];
    int memory;   /* A read of this file fails where a pointer would fault. */
    pid_t reader; /* The process that it is of, because a fork needs its own. */
    const char *program; /* The program that `objects` are of, or NULL. */
} stacks;

/* --- the program's files -------------------------------------------------- */

static void open_memory(void)
{
    if (stacks.reader != getpid()) {
        stacks.reader = getpid();
        stacks.memory = open("/proc/self/mem", O_RDONLY | O_CLOEXEC);
    }
}

static bool peek(uintptr_t address, void *data, size_t size)
{
    return address < PROGRAM_END &&
           pread(stacks.memory, data, size, (off_t)address) == (ssize_t)size;
}

const struct loaded_file *stacks_objects(void)
{
    bool is_known = stacks.program == machine.program_path;
    FILE *maps = is_known ? NULL : fopen("/proc/self/maps", "re");
    if (maps == NULL) {
        return stacks.objects;
    }
    stacks.program = machine.program_path;
    open_memory();
    struct loaded_file *next = stacks.objects;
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
            *next++ = (struct loaded_file){sim_strdup(path), from, end,
                                           header.e_type == ET_DYN ? from : 0};
        }
    }
    next->path = NULL;
    free(line);
    fclose(maps);
    return stacks.objects;
}

static const struct loaded_file *object_at(uintptr_t address)
{
    const struct loaded_file *object = stacks_objects();
    while (object->path != NULL &&
           (address < object->from || address >= object->end)) {
        object++;
    }
    return object->path != NULL ? object : NULL;
}

static bool is_users(const struct loaded_file *object)
{
    return !symbols_is_of_system(object->path) &&
           strcmp(object->path, machine.inside_path) != 0;
}

bool stacks_have_source(void)
{
    const struct loaded_file *object = stacks_objects();
    while (object->path != NULL &&
           !(is_users(object) && symbols_has_source(object->path))) {
        object++;
    }
    return object->path != NULL;
}

/* --- unwinding ------------------------------------------------------------ */

struct call_stack stacks_of(const struct thread *thread)
{
    enum { STACK_POINTER = 7, ADDRESS = 16, COUNT };
    static const int order_of_dwarf[COUNT] = {
        REG_RAX, REG_RDX, REG_RCX, REG_RBX, REG_RSI, REG_RDI,
        REG_RBP, REG_RSP, REG_R8,  REG_R9,  REG_R10, REG_R11,
        REG_R12, REG_R13, REG_R14, REG_R15, REG_RIP};
    static uint64_t values[COUNT];
    static struct unwinder unwinder;
    static const char *unwound_program;
    struct call_stack stack = {.count = 0};
    const ucontext_t *context =
        thread->n_handlers > 0 ? thread->signalled : thread->context;
    if (context == NULL) {
        return stack;
    }

    open_memory();
    for (size_t i = 0; i < COUNT; i++) {
        values[i] = (uint64_t)context->uc_mcontext.gregs[order_of_dwarf[i]];
    }
    /* A call of a null pointer has left nothing but its return address. */
    if (values[ADDRESS] == 0 &&
        peek(values[STACK_POINTER], &values[ADDRESS], sizeof *values)) {
        values[STACK_POINTER] += sizeof *values;
        values[ADDRESS]--;
    }

    if (unwound_program != machine.program_path) { /* as after execve() */
        unwound_program = machine.program_path;
        unwinder = (struct unwinder){
            .read = peek, .registers = values, .n_registers = COUNT};
    }
    unwinder.files = stacks_objects();
    stack.count = symbols_unwind(&unwinder, stack.addresses, STACK_MAX_CALLS);
    if (stack.count == 0) {
        stack.addresses[stack.count++] = values[ADDRESS];
    }
    return stack;
}

bool stacks_is_in(const struct call_stack *stack, const char *text)
{
    for (size_t i = 0; i < sim_min(stack->count, INNERMOST_CALLS); i++) {
        const struct loaded_file *object = object_at(stack->addresses[i]);
        if (object == NULL) {
            continue;
        }
        struct source_frames frames =
            symbols_in_file(object->path, stack->addresses[i] - object->bias);
        if (strstr(frames.items[frames.count - 1].function, text) != NULL) {
            return true;
        }
    }
    return false;
}

/* --- locations ------------------------------------------------------------ */

static void add_locations(struct locations *locations, uintptr_t address)
{
    const struct loaded_file *object = object_at(address);
    if (object == NULL || !is_users(object)) {
        return;
    }
    struct source_frames frames =
        symbols_in_file(object->path, address - object->bias);
    for (size_t i = 0;
         i < frames.count && locations->count < STACK_MAX_LOCATIONS; i++) {
        const struct source_frame *frame = &frames.items[i];
        if (frame->line > 0 && !frame->is_of_system) {
            locations->items[locations->count++] =
                (struct source_location){frame->file, frame->function,
                                         frame->line, address, frame->object};
        }
    }
}

struct locations stacks_locate(const struct call_stack *stack)
{
    struct locations locations = {.count = 0};
    for (size_t i = 0; i < stack->count; i++) {
        add_locations(&locations, stack->addresses[i]);
    }
    return locations;
}

static void add_go_location(struct locations *locations,
                            const struct go_frame *frame)
{
    if (locations->count == STACK_MAX_LOCATIONS ||
        strncmp(frame->function, "runtime.", strlen("runtime.")) == 0 ||
        strcmp(frame->function, "panic") == 0 ||
        symbols_is_of_system(frame->file)) {
        return;
    }
    char *file = sim_format("%.*s", frame->file_size, frame->file);
    char *real = realpath(file, NULL);
    free(real != NULL ? file : NULL);
    locations->items[locations->count++] = (struct source_location){
        real != NULL ? real : file, sim_strdup(frame->function), frame->line, 0,
        NULL};
}

/* The first goroutine has panicked. Unlike a struct traceback, this keeps the
 * frames of loggers and of a second panic, because released names have them. */
struct locations stacks_read_go(char *traceback)
{
    struct locations locations = {.count = 0};
    struct go_frame frame = {.line = 0};
    enum go_line kind = GO_LINE_OTHER;
    while (traceback != NULL && kind != GO_LINE_ENDS_STACK) {
        kind = traceback_read_go(&frame, strsep(&traceback, "\n"));
        if (kind == GO_LINE_ENDS_FRAME) {
            add_go_location(&locations, &frame);
        }
    }
    return locations;
}

const char *stacks_describe(const struct thread *thread)
{
    struct sim_text text = {0};
    struct call_stack stack = stacks_of(thread);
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
