#include "tools/command/triage/stepper/statements.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/triage/stepper/owners.h"

/* Addresses that are further apart are on different stacks. */
#define MAX_STACK_BYTES (8u << 20)

/* From the outside in, a stack passes through these layers. */
enum layer { LAYER_RAFTSIM, LAYER_ADAPTER, LAYER_LIBRARY, LAYER_CALLBACK };

/* What the frames of a stack add up to. */
struct context {
    enum layer layer;
    struct library_stack stack;
    size_t entry, callback; /* Where these calls start; 0 without one. */
    bool is_merged;
    unsigned nesting; /* How often callbacks have called the library again. */
    const struct source_frame *caller; /* The callback's innermost frame. */
    bool
        reenters; /* A callback calls the library, beyond the walk's nesting. */
};

/* A function that has not returned yet. */
struct call {
    size_t start; /* The position of its first instruction. */
    struct context callers;
    /* The entry of an inlined function into whose middle it has jumped. */
    uintptr_t bypassed_entry;
};

struct walk {
    const struct instructions *instructions;
    struct source_frames *frames; /* Of each instruction. */
    size_t *ends;                 /* Of each call, by its start. */
    struct sim_table files;
    enum owner library; /* The owner that stands for the library. */
    struct call *calls;
    size_t depth, capacity;
    struct statements statements;
};

/* Looks up all instructions, and decides which of them are the library's. */
static void divide(struct walk *walk)
{
    bool has[OWNER_UNKNOWN + 1] = {false};
    for (size_t i = 0; i < walk->instructions->count; i++) {
        struct source_frames frames =
            symbols_in_process(walk->instructions->items[i].address);
        walk->frames[i] = frames;
        for (size_t k = frames.count; k-- > 0;) {
            has[owner_of(&walk->files, &frames.items[k])] = true;
        }
    }

    if (has[OWNER_LIBRARY]) {
        walk->library = OWNER_LIBRARY;
    } else {
        walk->library = has[OWNER_UNKNOWN] ? OWNER_UNKNOWN : OWNER_ADAPTER;
        walk->statements.is_undivided =
            has[OWNER_UNKNOWN] != has[OWNER_ADAPTER];
    }
}

/* --- stacks --------------------------------------------------------------- */

static void push_frame(struct library_stack *stack,
                       const struct source_frame *frame)
{
    /* A function whose beginning was inlined seems to call itself. */
    if (stack->count > 0 &&
        strcmp(stack->frames[0]->function, frame->function) == 0) {
        stack->frames[0] = frame;
        return;
    }

    stack->count += stack->count < MAX_LIBRARY_FRAMES;
    for (size_t i = stack->count - 1; i > 0; i--) {
        stack->frames[i] = stack->frames[i - 1];
    }
    stack->frames[0] = frame;
}

/* Adds a frame to a callback. Returns whether it begins a call of the library
 * that the walk follows. Without a division, such a call cannot be told from
 * one of the adapter's own helpers. */
static bool reenter(const struct walk *walk, struct context *context,
                    const struct source_frame *frame, enum owner owner)
{
    if (owner != walk->library || walk->statements.is_undivided) {
        context->caller = frame;
        return false;
    }
    if (context->nesting == walk->statements.nesting) {
        context->reenters = true;
        return false;
    }
    *context = (struct context){LAYER_ADAPTER, .stack = {{context->caller}, 1},
                                .nesting = context->nesting + 1};
    return true;
}

/* Adds an inner frame. `start` is that of its call, or 0 if it is inlined. */
static void enter(struct walk *walk, struct context *context,
                  const struct source_frame *frame, size_t start)
{
    enum owner owner = owner_of(&walk->files, frame);
    if (owner == OWNER_NONE || (context->layer == LAYER_CALLBACK &&
                                !reenter(walk, context, frame, owner))) {
        return;
    }

    bool is_library = owner == walk->library;
    if (walk->statements.is_undivided) {
        is_library = is_library && context->layer != LAYER_RAFTSIM &&
                     (context->layer == LAYER_ADAPTER ||
                      !walk->instructions->items[start].is_indirect);
    }

    if (is_library) {
        context->layer = LAYER_LIBRARY;
        context->entry = context->entry > 0 ? context->entry : start;
        push_frame(&context->stack, frame);
    } else if (context->layer == LAYER_LIBRARY) {
        context->layer = LAYER_CALLBACK;
        context->callback = start;
        context->caller = frame;
    } else if (owner != OWNER_RAFTSIM) {
        context->layer = LAYER_ADAPTER;
    }
}

/* Returns the entry of the function at `depth`, counted from the outside. */
static uintptr_t entry_at(const struct walk *walk, size_t position,
                          size_t depth)
{
    struct source_frames frames = walk->frames[position];
    return walk->instructions->items[position].address +
           (uintptr_t)frames.items[frames.count - 1 - depth].entry_offset;
}

/* gcc gives merged code the line of one of its copies. That shows if one
 * inlined function jumps into another one, whose entry has not run. */
static void notice_merge(struct walk *walk, size_t position)
{
    struct call *call = &walk->calls[walk->depth - 1];
    const struct instruction *all = walk->instructions->items;
    if (all[position].address == call->bypassed_entry) {
        call->bypassed_entry = 0;
    }
    if (position == call->start || all[position].arrival != ARRIVAL_JUMP) {
        return;
    }

    size_t shared = (size_t)sim_min(walk->frames[position].count,
                                    walk->frames[position - 1].count);
    size_t depth = 1;
    while (depth < shared && entry_at(walk, position, depth) ==
                                 entry_at(walk, position - 1, depth)) {
        depth++;
    }
    if (depth < shared) {
        uintptr_t entry = entry_at(walk, position, depth);
        size_t at = position;
        while (at > call->start && all[at].address != entry) {
            at--;
        }
        call->bypassed_entry = all[at].address != entry ? entry : 0;
    }
}

static struct context context_at(struct walk *walk, size_t position)
{
    const struct call *call = &walk->calls[walk->depth - 1];
    struct source_frames frames = walk->frames[position];
    struct context context = call->callers;
    for (size_t k = frames.count; k-- > 0;) {
        const struct source_frame *frame = &frames.items[k];
        size_t depth = frames.count - 1 - k;
        enter(walk, &context, frame, depth == 0 ? call->start : 0);
        /* clang gives merged code no line. */
        if (context.layer == LAYER_LIBRARY &&
            context.stack.frames[0] == frame &&
            ((frame->has_source && frame->line == 0) ||
             entry_at(walk, position, depth) == call->bypassed_entry)) {
            context.is_merged = true;
        }
    }
    return context;
}

/* --- calls ---------------------------------------------------------------- */

static const struct instruction *start_of(const struct walk *walk, size_t depth)
{
    return &walk->instructions->items[walk->calls[depth].start];
}

static const char *function_at(const struct walk *walk, size_t position)
{
    struct source_frames frames = walk->frames[position];
    return frames.count > 0 ? frames.items[frames.count - 1].function : "";
}

/* Returns how many calls go on after a return to `address`. Go has several
 * stacks, so the stack pointer would not tell. */
static size_t depth_after_return(const struct walk *walk, uintptr_t address)
{
    size_t depth = walk->depth;
    while (depth > 0 && start_of(walk, depth - 1)->stack[0] != address) {
        depth--;
    }
    if (depth == 0) {
        return walk->depth;
    }

    /* A function returns together with its tail calls. */
    uintptr_t pointer = start_of(walk, depth - 1)->stack_pointer;
    while (depth > 0 && start_of(walk, depth - 1)->stack_pointer == pointer) {
        depth--;
    }
    return depth;
}

/* Returns whether the stack has lost the frame of the call at `start`. */
static bool is_unwound(const struct instruction *start,
                       const struct instruction *now)
{
    return start->stack_pointer < now->stack_pointer &&
           now->stack_pointer - start->stack_pointer < MAX_STACK_BYTES;
}

static void leave_calls(struct walk *walk, size_t position)
{
    const struct instruction *now = &walk->instructions->items[position];
    size_t depth = now->arrival == ARRIVAL_RETURN
                       ? depth_after_return(walk, now->address)
                       : walk->depth;
    while (now->arrival == ARRIVAL_FROM_OUTSIDE && depth > 0 &&
           is_unwound(start_of(walk, depth - 1), now)) {
        depth--;
    }

    while (walk->depth > depth) {
        walk->depth--;
        /* Otherwise an exception has ended it. */
        if (start_of(walk, walk->depth)->stack[0] == now->address) {
            walk->ends[walk->calls[walk->depth].start] = position;
        }
    }
}

static bool begins_call(const struct walk *walk, size_t position)
{
    const struct instruction *now = &walk->instructions->items[position];
    if (walk->depth == 0 || now->arrival == ARRIVAL_CALL) {
        return true;
    }

    /* Another function is reached by a tail call, or by the system's call. */
    size_t last = walk->depth - 1;
    return (now->arrival == ARRIVAL_FROM_OUTSIDE ||
            now->stack_pointer == start_of(walk, last)->stack_pointer) &&
           strcmp(function_at(walk, position),
                  function_at(walk, walk->calls[last].start)) != 0;
}

/* --- statements ----------------------------------------------------------- */

static bool is_same_stack(const struct library_stack *a,
                          const struct library_stack *b)
{
    for (size_t i = 0; i < a->count && a->count == b->count; i++) {
        if (a->frames[i]->line != b->frames[i]->line ||
            strcmp(a->frames[i]->function, b->frames[i]->function) != 0) {
            return false;
        }
    }
    return a->count == b->count;
}

static void add_instruction(struct statements *list, size_t position,
                            const struct context *context)
{
    if (list->count == 0 ||
        list->items[list->count - 1].entry.start != context->entry ||
        !is_same_stack(&list->items[list->count - 1].stack, &context->stack)) {
        SIM_PUSH(list->items, list->count, list->capacity,
                 (struct statement){position, context->stack,
                                    .entry.start = context->entry,
                                    .is_merged = context->is_merged});
    }
    if (context->layer == LAYER_CALLBACK) {
        list->items[list->count - 1].calls_back = true;
        list->items[list->count - 1].callback.start = context->callback;
        list->items[list->count - 1].reenters |= context->reenters;
    }
}

/* Returns whether the adapter may have called a library of the system, which
 * calls back here. That one is then the Raft, and its code was not recorded. */
static bool shows_raft_outside(const struct walk *walk, size_t position,
                               const struct context *before)
{
    const struct instruction *at = &walk->instructions->items[position];
    return position > 0 && at->arrival == ARRIVAL_FROM_OUTSIDE &&
           at->stack_pointer < at[-1].stack_pointer &&
           (before->layer == LAYER_ADAPTER || walk->statements.is_undivided);
}

/* Returns the statements of one nesting. Instructions that are outside the
 * span, or less deeply nested, count as being between two calls of the library.
 */
static struct statements collect(const struct instructions *instructions,
                                 unsigned nesting, struct call_span span)
{
    static const struct context outside = {.layer = LAYER_ADAPTER};
    size_t count = instructions->count;
    struct walk walk = {instructions,
                        sim_calloc(count + 1, sizeof *walk.frames),
                        .ends = sim_calloc(count + 1, sizeof *walk.ends),
                        .statements.nesting = nesting};
    divide(&walk);

    struct context context = {.layer = LAYER_RAFTSIM};
    for (size_t i = 0; i < count; i++) {
        if (shows_raft_outside(&walk, i, &context)) {
            walk.statements.count = 0;
            break;
        }
        leave_calls(&walk, i);
        if (begins_call(&walk, i)) {
            SIM_PUSH(walk.calls, walk.depth, walk.capacity,
                     (struct call){i, context, 0});
        }
        notice_merge(&walk, i);
        context = context_at(&walk, i);
        bool is_inside =
            context.nesting == nesting && i >= span.start && i < span.end;
        add_instruction(&walk.statements, i, is_inside ? &context : &outside);
    }

    for (size_t i = 0; i < walk.statements.count; i++) {
        struct statement *statement = &walk.statements.items[i];
        statement->entry.end = walk.ends[statement->entry.start];
        statement->callback.end = walk.ends[statement->callback.start];
    }
    sim_table_clear(&walk.files);
    free(walk.calls);
    free(walk.ends);
    free(walk.frames);
    return walk.statements;
}

struct statements statements_of(const struct instructions *instructions)
{
    return collect(instructions, 0, (struct call_span){0, instructions->count});
}

struct statements statements_within(const struct instructions *instructions,
                                    const struct statements *all,
                                    const struct statement *outer)
{
    bool is_last = outer + 1 == all->items + all->count;
    size_t end = is_last ? instructions->count : outer[1].start;
    return collect(instructions, all->nesting + 1,
                   (struct call_span){outer->start, end});
}
