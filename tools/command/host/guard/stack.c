/* dladdr1() and the names of registers need this. */
#define _GNU_SOURCE

#include "tools/command/host/guard/stack.h"

#include <dlfcn.h>
#include <link.h>
#include <string.h>
#include <ucontext.h>
#include <unwind.h>

/* A stack of 8 MiB has fewer frames than this. A corrupted one may be a cycle.
 */
#define MAX_DEPTH 600000u

/* Code may touch its stack this far below the stack pointer. */
#define RED_ZONE_BYTES 65536u

struct unwinding {
    struct crash_record *record;
    struct crash_stack *stack;
    uintptr_t in_memory[CRASH_MAX_FRAMES]; /* The address of each frame. */
    uint32_t depth;
};

/* Returns the index of a file, or CRASH_MAX_OBJECTS if there is no room. */
static uint32_t add_object(struct crash_record *record, const char *path)
{
    uint32_t index = 0;
    for (; index < CRASH_MAX_OBJECTS; index++) {
        char *known = record->objects[index];
        if (known[0] == '\0') {
            memcpy(known, path, strnlen(path, CRASH_PATH_SIZE - 1));
        }
        if (strncmp(known, path, CRASH_PATH_SIZE - 1) == 0) {
            break;
        }
    }
    return index;
}

static void add_frame(struct unwinding *unwinding, uintptr_t address,
                      uintptr_t function)
{
    struct crash_stack *stack = unwinding->stack;
    for (uint32_t i = 0; i < stack->count; i++) {
        if (unwinding->in_memory[i] == address) {
            stack->frames[i].repeats++;
            return;
        }
    }

    /* The program itself has no name in this list. */
    Dl_info unused;
    struct link_map *file = NULL;
    /* NOLINTNEXTLINE(performance-no-int-to-ptr) */
    if (dladdr1((void *)address, &unused, (void **)&file, RTLD_DL_LINKMAP) ==
            0 ||
        file->l_name[0] == '\0') {
        return;
    }
    uint32_t object = add_object(unwinding->record, file->l_name);
    if (object < CRASH_MAX_OBJECTS) {
        unwinding->in_memory[stack->count] = address;
        stack->frames[stack->count++] =
            (struct crash_frame){address - file->l_addr, function, object, 0};
    }
}

static _Unwind_Reason_Code take_frame(struct _Unwind_Context *frame, void *data)
{
    struct unwinding *unwinding = data;
    int is_exact = 0;
    uintptr_t address = _Unwind_GetIPInfo(frame, &is_exact);
    /* A return address may belong to the line after the call. */
    add_frame(unwinding, is_exact ? address : address - 1,
              _Unwind_GetRegionStart(frame));
    bool has_room = unwinding->stack->count < CRASH_MAX_FRAMES;
    return has_room && ++unwinding->depth < MAX_DEPTH ? _URC_NO_REASON
                                                      : _URC_END_OF_STACK;
}

void stack_take(struct crash_record *record, struct crash_stack *stack)
{
    struct unwinding unwinding = {.record = record, .stack = stack};
    stack->count = 0;
    _Unwind_Backtrace(take_frame, &unwinding);
}

void stack_store(struct crash_record *record, void *const *frames, size_t count)
{
    struct unwinding unwinding = {.record = record, .stack = &record->stack};
    record->stack.count = 0;
    for (size_t i = 0; i < count && i < CRASH_MAX_FRAMES; i++) {
        add_frame(&unwinding, (uintptr_t)frames[i], 0);
    }
}

void stack_intersect(struct crash_stack *stack,
                     const struct crash_stack *sample)
{
    uint32_t common = 0;
    while (common < stack->count && common < sample->count) {
        struct crash_frame *kept = &stack->frames[stack->count - 1 - common];
        const struct crash_frame *seen =
            &sample->frames[sample->count - 1 - common];
        if (kept->function != seen->function) {
            break;
        }
        common++;
        /* This function goes on, so its callees have returned. Compilers put
         * the condition of a loop at its end. */
        if (kept->address != seen->address) {
            *kept = seen->address > kept->address ? *seen : *kept;
            break;
        }
    }
    if (common > 0) {
        memmove(stack->frames, stack->frames + stack->count - common,
                common * sizeof *stack->frames);
        stack->count = common;
    }
}

void stack_undo_wild_call(void *context, uintptr_t fault)
{
#if defined(__x86_64__)
    greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
    if ((uintptr_t)registers[REG_RIP] == fault) {
        /* NOLINTNEXTLINE(performance-no-int-to-ptr) */
        registers[REG_RIP] = *(const greg_t *)registers[REG_RSP] - 1;
        registers[REG_RSP] += (greg_t)sizeof(greg_t);
    }
#else
    (void)context;
    (void)fault;
#endif
}

/* Any other address between the top and the base of a stack is valid. */
bool stack_has_overflowed(const void *context, uintptr_t fault,
                          uintptr_t stack_base)
{
    const mcontext_t *machine = &((const ucontext_t *)context)->uc_mcontext;
#if defined(__x86_64__)
    uintptr_t top = (uintptr_t)machine->gregs[REG_RSP];
#elif defined(__aarch64__)
    uintptr_t top = (uintptr_t)machine->sp;
#else
    uintptr_t top = stack_base;
    (void)machine;
#endif
    return fault >= top - RED_ZONE_BYTES && fault < stack_base;
}
