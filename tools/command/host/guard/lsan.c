/* RTLD_DEFAULT needs this. */
#define _GNU_SOURCE

#include "tools/command/host/guard/lsan.h"

#include <dlfcn.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/host/guard/blocks.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/process/tree.h"

/* The runtime's functions. raftsim is not linked with it. */
struct runtime {
    struct child_work base;
    void (*set_report_path)(const char *path);
    int (*check)(void);
    void (*ignore)(uintptr_t block);
    size_t (*get_stack)(uintptr_t block, void **frames, size_t room,
                        int *thread);
};

static bool find_function(void *function, const char *name)
{
    void *address = dlsym(RTLD_DEFAULT, name);
    memcpy(function, &address, sizeof address);
    return address != NULL;
}

static int check_in_child(struct child_work *self)
{
    const struct runtime *runtime = (struct runtime *)self;
    signal(SIGABRT, SIG_DFL);
    runtime->set_report_path("stderr");
    runtime->check();
    return 0;
}

/* Returns whether the check has worked. Without ptrace, some versions only
 * warn, and then take what a thread-local variable holds for a leak. */
static bool get_report(struct runtime *runtime, struct sim_text *report)
{
    struct child child;
    sim_text_put(report, "");
    child_start(&child, &(struct child_options){.work = &runtime->base,
                                                .in = CHILD_NOWHERE,
                                                .out = CHILD_NOWHERE,
                                                .err = CHILD_PIPE,
                                                .own_group = true,
                                                .no_core_dump = true});
    while (child.err >= 0) {
        char bytes[4096];
        poll(&(struct pollfd){.fd = child.err, .events = POLLIN}, 1, -1);
        size_t got = child_read(&child.err, bytes, sizeof bytes);
        sim_text_add(report, "%.*s", (int)got, bytes);
    }
    child_finish(&child, CHILD_STOPPED);
    return child.end.returned &&
           strstr(report->bytes, "was not suspended") == NULL;
}

static void add_block(const struct runtime *runtime, uintptr_t address,
                      struct lsan_leak *leak)
{
    const struct sim_node_call *origin = blocks_origin(address);
    runtime->ignore(address);
    if (origin == NULL) {
        return;
    }
    if (leak->n_blocks++ == 0 || origin->number < leak->origin.number) {
        int thread;
        leak->origin = *origin;
        leak->n_frames =
            runtime->get_stack(address, leak->frames, LSAN_MAX_FRAMES, &thread);
    }
}

/* Each leak has a line "Direct leak of ..." or "Indirect leak of ...", a stack,
 * and then a line "0x6020 (8 bytes)" for each block. */
static void read_report(const struct runtime *runtime, const char *report,
                        struct lsan_leaks *leaks)
{
    struct lsan_leak leak = {.n_blocks = 0};
    for (const char *line = report, *end; (end = strchr(line, '\n')) != NULL;
         line = end + 1) {
        size_t size = (size_t)(end - line);
        if (strncmp(line, "0x", 2) == 0) {
            add_block(runtime, (uintptr_t)strtoull(line, NULL, 16), &leak);
            continue;
        }
        if (leak.n_blocks > 0) {
            SIM_PUSH(leaks->items, leaks->count, leaks->capacity, leak);
            leak.n_blocks = 0;
        }
        if (memmem(line, size, " leak of ", strlen(" leak of ")) != NULL) {
            leak.is_direct = memchr(line, 'D', size) != NULL;
        }
    }
}

void lsan_stack_of(uintptr_t block, struct lsan_leak *leak)
{
    static struct runtime runtime; /* It is asked for each block of a run. */
    int thread;
    bool has_function =
        runtime.get_stack != NULL ||
        find_function(&runtime.get_stack, "__asan_get_alloc_stack");
    leak->n_frames = has_function ? runtime.get_stack(block, leak->frames,
                                                      LSAN_MAX_FRAMES, &thread)
                                  : 0;
}

const char *lsan_find(struct lsan_leaks *leaks)
{
    struct runtime runtime = {.base = {check_in_child}};
    if (!find_function(&runtime.check, "__lsan_do_recoverable_leak_check") ||
        !find_function(&runtime.ignore, "__lsan_ignore_object") ||
        !find_function(&runtime.get_stack, "__asan_get_alloc_stack") ||
        !find_function(&runtime.set_report_path,
                       "__sanitizer_set_report_path")) {
        return "this runtime of ASan lacks LeakSanitizer";
    }
    if (tree_has_threads()) {
        return "the adapter has threads of its own";
    }

    struct sim_text report = {0};
    bool has_worked = get_report(&runtime, &report);
    if (has_worked) {
        read_report(&runtime, report.bytes, leaks);
    }
    free(report.bytes);
    return has_worked ? NULL
                      : "LeakSanitizer cannot run here; it needs ptrace, which "
                        "a sandbox, strace or a debugger can keep from it";
}
