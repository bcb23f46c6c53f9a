/* gettid() and on_exit() need this. */
#define _GNU_SOURCE

#include "tools/command/guard/guard.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/configuration.h"
#include "sim/world/monitor.h"
#include "tools/command/cli/command.h"
#include "tools/command/guard/prints.h"
#include "tools/command/guard/stack.h"
#include "tools/command/process/crash_record.h"
#include "tools/command/process/pool.h"
#include "tools/command/process/watchdog.h"

/* An access this near to address 0 is to a member or an element of NULL. */
#define NULL_PAGE_BYTES ((uintptr_t)65536)

/* A node that overflows its stack leaves none for a handler. */
#define SIGNAL_STACK_BYTES ((size_t)128 << 10)

/* A signal handler has no other way to know. */
static struct {
    struct sim_monitor monitor;
    char *adapter;        /* Path of the adapter that the runs use, or NULL. */
    bool has_loaded;      /* Some adapter is in this process. */
    bool has_parent;      /* See guard_report_to_parent(). */
    bool is_worker;       /* A pool reads the record. */
    unsigned n_runs;      /* Runs that exist. */
    uintptr_t stack_base; /* An address above the frames of nodes. */
    void (*last_words)(int number);
} guard;

static _Thread_local struct {
    struct child_end *end; /* See guard_confine_to_thread(); or NULL. */
    _Atomic bool *has_ended;
    int fatal_signal; /* The first one, or 0. */
    bool is_exiting;
    void *signal_stack;
} thread;

/* --- memory --------------------------------------------------------------- */

static uint64_t address_space_bytes(void)
{
    char pages[32] = "";
    int file = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
    if (file >= 0) {
        (void)!read(file, pages, sizeof pages - 1);
        close(file);
    }
    uint64_t n_pages = strtoull(pages, NULL, 10);
    return n_pages * (uint64_t)getpagesize();
}

/* Returns whether the limit on the address space is why an allocation has
 * failed. An array that doubles can fail when a third of it is used. With less,
 * a node is more likely to have asked for an absurd size. */
static bool note_failed_allocation(struct crash_record *record)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_AS, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY) {
        return false;
    }
    bool is_full = address_space_bytes() > limit.rlim_cur / 4;
    record->cause = is_full ? CRASH_MEMORY_LIMIT : CRASH_FAILED_ALLOCATION;
    record->limit = limit.rlim_cur;
    return is_full;
}

/* --- a death -------------------------------------------------------------- */

static _Noreturn void stop_thread(void)
{
    sigset_t all;
    sigfillset(&all);
    for (;;) {
        sigsuspend(&all);
    }
}

/* Returns unless this thread is confined. */
static void end_thread(enum child_end_kind kind, int code)
{
    if (thread.end != NULL) {
        thread.end->kind = kind;
        thread.end->code = code;
        *thread.has_ended = true;
        stop_thread();
    }
}

static bool runs_adapter(void)
{
    return guard.adapter != NULL && guard.n_runs > 0;
}

/* Completes the record. `error` is the errno at the moment of the death. The
 * stack comes last, because a corrupted one can crash the unwinder. */
static void note_death(int error, int signal_number)
{
    prints_drain();
    if (guard.adapter != NULL && !guard.has_parent && !guard.is_worker) {
        prints_show_last_step();
    }
    if (guard.last_words != NULL) {
        guard.last_words(signal_number);
    }
    if (runs_adapter()) {
        struct crash_record *record = crash_record_own();
        if (error == ENOMEM) {
            note_failed_allocation(record);
        }
        stack_take(record, &record->stack);
    }
}

static void note_fault(void *context, uintptr_t address)
{
    struct crash_record *record = crash_record_own();
    if (address + NULL_PAGE_BYTES < 2 * NULL_PAGE_BYTES) {
        record->cause = CRASH_NULL_POINTER;
    } else if (stack_has_overflowed(context, address, guard.stack_base)) {
        record->cause = CRASH_STACK_OVERFLOW;
    }
    stack_undo_wild_call(context, address);
}

/* The process ends as it would have, by the first signal that it got. */
static void on_fatal_signal(int number, siginfo_t *info, void *context)
{
    int error = errno;
    if (thread.fatal_signal == 0) {
        thread.fatal_signal = number;
        if (runs_adapter() && number == SIGSEGV &&
            (info->si_code == SEGV_MAPERR || info->si_code == SEGV_ACCERR)) {
            note_fault(context, (uintptr_t)info->si_addr);
        }
        note_death(error, number);
    }
    end_thread(CHILD_KILLED, thread.fatal_signal);
    signal(thread.fatal_signal, SIG_DFL);
    raise(thread.fatal_signal);
}

static void on_process_exit(int code, void *unused)
{
    (void)unused;
    if (runs_adapter() && !thread.is_exiting) {
        thread.is_exiting = true;
        note_death(errno, 0);
        end_thread(CHILD_EXITED, code);
    }
}

/* --- a hang --------------------------------------------------------------- */

/* The monitor does not see the calls that change no node, as of classify(). */
static bool is_in_node(const struct crash_record *record,
                       const struct crash_stack *stack)
{
    for (uint32_t i = 0; i < stack->count; i++) {
        const char *path = record->objects[stack->frames[i].object];
        if (strcmp(path, guard.adapter) == 0) {
            return true;
        }
    }
    return record->call.function != SIM_FUNCTION_NONE;
}

static void on_watchdog(int number, siginfo_t *info, void *context)
{
    struct crash_record *record = crash_record_own();
    struct crash_stack sample;
    (void)number;
    (void)info;
    (void)context;
    if (!runs_adapter() || record->samples_left == 0 ||
        record->sampled_call != record->call.number) {
        return;
    }
    stack_take(record, &sample);
    if (!is_in_node(record, &sample)) {
        return;
    }

    if (record->stack.count == 0) {
        record->stack = sample;
    }
    stack_intersect(&record->stack, &sample);
    if (record->samples_left == 1 && guard.last_words != NULL) {
        guard.last_words(0);
    }
    if (--record->samples_left == 0) {
        stop_thread();
    }
}

/* --- signals -------------------------------------------------------------- */

static void listen(int number, void (*handler)(int, siginfo_t *, void *))
{
    struct sigaction before;
    struct sigaction action = {.sa_sigaction = handler,
                               .sa_flags = SA_SIGINFO | SA_ONSTACK |
                                           SA_NODEFER | SA_RESTART};
    sigemptyset(&action.sa_mask);
    sigaddset(&action.sa_mask, PRINTS_SIGNAL);
    sigaddset(&action.sa_mask, WATCHDOG_SIGNAL);
    if (sigaction(number, NULL, &before) == 0 && before.sa_handler == SIG_DFL) {
        sigaction(number, &action, NULL);
    }
}

/* Does nothing when a thread calls it again. */
static void listen_to_all(void)
{
    static const int fatal[] = {SIGABRT, SIGSEGV, SIGBUS,
                                SIGFPE,  SIGILL,  SIGTRAP};
    if (thread.signal_stack != NULL) {
        return;
    }
    thread.signal_stack = sim_realloc(NULL, SIGNAL_STACK_BYTES, 1);
    sigaltstack(
        &(stack_t){.ss_sp = thread.signal_stack, .ss_size = SIGNAL_STACK_BYTES},
        NULL);
    for (size_t i = 0; i < sizeof fatal / sizeof *fatal; i++) {
        listen(fatal[i], on_fatal_signal);
    }
    listen(WATCHDOG_SIGNAL, on_watchdog);
    on_exit(on_process_exit, NULL);
}

void guard_catch_signals(void (*last_words)(int number))
{
    guard.last_words = last_words;
    listen_to_all();
}

/* --- runs ----------------------------------------------------------------- */

static void begin_run(void)
{
    struct crash_record *record = crash_record_own();
    if (guard.n_runs++ > 0) {
        return;
    }
    record->call = (struct sim_node_call){.number = record->call.number + 1,
                                          .node = SIM_NONE};
    if (guard.adapter != NULL) {
        record->cause = CRASH_UNKNOWN;
        record->stack.count = 0;
        record->n_lines = 0;
        record->thread = gettid();
        guard.stack_base = (uintptr_t)__builtin_frame_address(0);
        prints_capture();
        errno = 0;
    }
}

static void end_run(void)
{
    struct crash_record *record = crash_record_own();
    if (--guard.n_runs > 0 || guard.adapter == NULL) {
        return;
    }
    /* A node that got no memory may have refused its input or dropped an entry.
     * That run must not be held against it. */
    if (errno == ENOMEM && (guard.has_parent || guard.is_worker) &&
        note_failed_allocation(record)) {
        record->call.node = SIM_NONE;
        end_thread(CHILD_EXITED, EXIT_BAD_INPUT);
        _exit(EXIT_BAD_INPUT);
    }
    guard_recover();
}

static void monitor_runs(void)
{
    guard.monitor =
        (struct sim_monitor){begin_run, end_run, &crash_record_own()->call};
    sim_monitor = &guard.monitor;
}

/* The handlers come first, because Go's runtime passes a signal on to those
 * that it finds when it is loaded. Constructors may print and crash too. */
void *guard_load(const char *path)
{
    guard_unload();
    guard.adapter = sim_strdup(path);
    guard.has_loaded = true;
    guard.is_worker = getenv(POOL_WORKER_VARIABLE) != NULL;
    monitor_runs();
    listen_to_all();

    begin_run();
    void *library = dlopen(path, RTLD_NOW | RTLD_LOCAL);
    guard_recover();
    if (library == NULL) {
        guard_unload();
    }
    return library;
}

void guard_unload(void)
{
    free(guard.adapter);
    guard.adapter = NULL;
}

const struct crash_record *guard_record(void)
{
    return guard.adapter != NULL ? crash_record_own() : NULL;
}

void guard_report_to_parent(void)
{
    guard.has_parent = true;
    monitor_runs();
}

bool guard_has_parent(void)
{
    return guard.has_parent;
}

void guard_confine_to_thread(struct child_end *end, _Atomic bool *has_ended)
{
    thread.end = end;
    thread.has_ended = has_ended;
    listen_to_all();
}

void guard_leave_thread(void)
{
    sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, NULL);
    free(thread.signal_stack);
}

void guard_recover(void)
{
    guard.n_runs = 0;
    crash_record_own()->thread = 0;
    prints_release();
}

void guard_finish(void)
{
    int nowhere = guard.has_loaded ? open("/dev/null", O_WRONLY) : -1;
    if (nowhere > STDOUT_FILENO) {
        dup2(nowhere, STDOUT_FILENO);
        close(nowhere);
    }
}
