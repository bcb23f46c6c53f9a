/* gettid() and on_exit() need this. */
#define _GNU_SOURCE

#include "tools/command/host/guard/guard.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/configuration.h"
#include "sim/engine/world/monitor.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/output.h"
#include "tools/command/host/guard/chance.h"
#include "tools/command/host/guard/leaks.h"
#include "tools/command/host/guard/libraries.h"
#include "tools/command/host/guard/loop.h"
#include "tools/command/host/guard/prints.h"
#include "tools/command/host/guard/stack.h"
#include "tools/command/host/guard/statics.h"
#include "tools/command/workers/process/crash_record.h"
#include "tools/command/workers/process/pool.h"
#include "tools/command/workers/process/watchdog.h"

/* An access this near to address 0 is to a member or an element of NULL. */
#define NULL_PAGE_BYTES ((uintptr_t)65536)

/* A node that overflows its stack leaves none for a handler. */
#define SIGNAL_STACK_BYTES ((size_t)128 << 10)

/* Reading the record of a death takes far less time than this. */
#define RECOVERY_SECONDS 10u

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
    bool reports_in_json;
    bool is_loading;
    uint64_t loaded_bytes; /* The address space when the adapter was loaded. */
    uint64_t limit_bytes;  /* Its limit before; an adapter may raise that. */

    /* See guard_confine_to_thread(). Its process is not 0 meanwhile. */
    pid_t confined_in;
    struct child_end *end;
    _Atomic bool *has_ended;
    _Atomic unsigned n_recoveries;
} guard;

static _Thread_local struct {
    int fatal_signal; /* The first one, or 0. */
    bool is_exiting;
    void *signal_stack;
} thread;

/* --- memory --------------------------------------------------------------- */

static uint64_t peak_address_space_bytes(void)
{
    char status[4096];
    int file = open("/proc/self/status", O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return 0;
    }
    ssize_t size = read(file, status, sizeof status - 1);
    close(file);
    status[size > 0 ? size : 0] = '\0';
    const char *peak = strstr(status, "VmPeak:");
    return peak != NULL ? strtoull(peak + strlen("VmPeak:"), NULL, 10) << 10
                        : 0;
}

/* How much of the limit on the address space the runs have used. */
enum memory_use {
    MEMORY_UNLIMITED,
    MEMORY_LITTLE,
    MEMORY_MUCH, /* An array that doubles can fail at a third of the limit. */
    MEMORY_ALL,
};

/* Also stores the limit. What the adapter reserved when it was loaded, as Go
 * does, is no sign of a leak. */
static enum memory_use measure_memory(struct crash_record *record)
{
    struct rlimit limits;
    if (getrlimit(RLIMIT_AS, &limits) != 0 ||
        limits.rlim_cur == RLIM_INFINITY) {
        return MEMORY_UNLIMITED;
    }
    uint64_t limit = limits.rlim_cur;
    record->limit = guard.limit_bytes > 0 && guard.limit_bytes < limit
                        ? guard.limit_bytes
                        : limit;
    uint64_t peak = peak_address_space_bytes();
    if (peak < guard.loaded_bytes + limit / 4) {
        return MEMORY_LITTLE;
    }
    return peak < limit - limit / 16 ? MEMORY_MUCH : MEMORY_ALL;
}

/* `error` may be from an earlier call, so it is not enough by itself. */
static void note_memory(struct crash_record *record, int error)
{
    enum memory_use use = measure_memory(record);
    if (use == MEMORY_ALL || (use == MEMORY_MUCH && error == ENOMEM)) {
        record->cause = CRASH_MEMORY_LIMIT;
    } else if (use == MEMORY_LITTLE && error == ENOMEM) {
        record->cause = CRASH_FAILED_ALLOCATION;
    }
}

/* --- a death -------------------------------------------------------------- */

/* A confined thread may hold a lock, as of malloc(), that the report of its
 * death needs. It then makes a short one itself. */
static void wait_for_recovery(unsigned n_recoveries)
{
    const struct crash_record *record = crash_record_own();
    sleep(RECOVERY_SECONDS);
    if (guard.n_recoveries == n_recoveries) {
        prints_show_last_step();
        prints_say("raftsim: node ");
        prints_say_number(record->call.node, 1);
        prints_say(" died or hung in step ");
        prints_say_number(record->call.step, 1);
        prints_say(", and holds a lock of the process. For its stack, run this "
                   "seed with 'raftsim sweep'.\n");
        _exit(EXIT_BROKEN);
    }
}

/* `n_recoveries` is the count from before another thread was told. */
static _Noreturn void stop_thread(bool is_confined, unsigned n_recoveries)
{
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, NULL);
    if (is_confined) {
        wait_for_recovery(n_recoveries);
    }
    for (;;) {
        pause();
    }
}

/* Returns unless deaths are confined to threads. */
static void end_thread(enum child_end_kind kind, int code)
{
    unsigned n_recoveries = guard.n_recoveries;
    if (guard.confined_in == getpid()) {
        guard.end->kind = kind;
        guard.end->code = code;
        *guard.has_ended = true;
        stop_thread(true, n_recoveries);
    }
}

/* No parent watches the process that loads an adapter first. */
static void end_if_loading(const char *how)
{
    if (guard.is_loading && !guard.is_worker) {
        prints_say("raftsim: cannot load ");
        prints_say(guard.adapter);
        prints_say(": a constructor or a static initializer has ended the "
                   "process by ");
        prints_say(how);
        prints_say("; gdb shows where\n");
        _exit(EXIT_BROKEN);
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
        note_memory(record, error);
        stack_take(record, &record->stack);
        prints_flush_node();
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
    end_if_loading(child_signal_name(thread.fatal_signal));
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
        end_if_loading("exit()");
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

static void on_trap(int number, siginfo_t *info, void *context)
{
    struct crash_record *record = crash_record_own();
    if (record->follows_loop && info->si_code == TRAP_TRACE) {
        loop_take_instruction(record, context);
    } else {
        on_fatal_signal(number, info, context);
    }
}

/* The adapter may have set a handler of its own. */
static bool handles_traps(void)
{
    struct sigaction action;
    return sigaction(SIGTRAP, NULL, &action) == 0 &&
           action.sa_sigaction == on_trap;
}

static void on_watchdog(int number, siginfo_t *info, void *context)
{
    struct crash_record *record = crash_record_own();
    struct crash_stack sample;
    (void)number;
    (void)info;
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
        if (record->samples_left > 1 && handles_traps()) {
            loop_follow(record, context);
        }
    }
    stack_intersect(&record->stack, &sample);
    if (record->samples_left == 1 && guard.last_words != NULL) {
        guard.last_words(0);
    }
    bool is_confined = guard.confined_in == getpid();
    unsigned n_recoveries = guard.n_recoveries;
    if (--record->samples_left == 0) {
        stop_thread(is_confined, n_recoveries);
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
    static const int fatal[] = {SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL};
    if (thread.signal_stack != NULL) {
        return;
    }
    thread.signal_stack = mmap(NULL, SIGNAL_STACK_BYTES, PROT_READ | PROT_WRITE,
                               MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK, -1, 0);
    if (thread.signal_stack == MAP_FAILED) {
        sim_out_of_memory();
    }
    sigaltstack(
        &(stack_t){.ss_sp = thread.signal_stack, .ss_size = SIGNAL_STACK_BYTES},
        NULL);
    for (size_t i = 0; i < sizeof fatal / sizeof *fatal; i++) {
        listen(fatal[i], on_fatal_signal);
    }
    listen(SIGTRAP, on_trap);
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
        leaks_begin_run();
        errno = 0;
    }
}

static void leave_runs(void)
{
    guard.n_runs = 0;
    guard.monitor.end_call = NULL;
    crash_record_own()->thread = 0;
    prints_release();
}

static void end_run(void)
{
    struct crash_record *record = crash_record_own();
    if (--guard.n_runs > 0) {
        return;
    }
    chance_end_runs();
    if (guard.adapter == NULL) {
        return;
    }
    /* A node that got no memory may have refused its input or dropped an entry.
     * That run must not be held against it. */
    if (errno == ENOMEM && (guard.has_parent || guard.is_worker) &&
        measure_memory(record) == MEMORY_ALL) {
        record->cause = CRASH_MEMORY_LIMIT;
        record->call.node = SIM_NONE;
        end_thread(CHILD_EXITED, EXIT_BAD_INPUT);
        _exit(EXIT_BAD_INPUT);
    }
    leave_runs();
}

static void monitor_runs(void)
{
    guard.monitor =
        (struct sim_monitor){begin_run, end_run, &crash_record_own()->call,
                             .begin_node = chance_begin_node};
    sim_monitor = &guard.monitor;
}

void guard_set_reports_in_json(bool is_json)
{
    guard.reports_in_json = is_json;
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
    if (guard.reports_in_json) {
        output_reserve_for_reports();
    }

    struct rlimit limits;
    if (getrlimit(RLIMIT_AS, &limits) == 0) {
        guard.limit_bytes = limits.rlim_cur;
    }
    begin_run();
    guard.is_loading = true;
    void *library = libraries_load(path);
    chance_redirect();
    guard.is_loading = false;
    guard.loaded_bytes = peak_address_space_bytes();
    leave_runs();
    if (library == NULL) {
        guard_unload();
    }
    return library;
}

void guard_unload(void)
{
    free(guard.adapter);
    guard.adapter = NULL;
    leaks_seek("");
}

const struct crash_record *guard_record(void)
{
    return guard.adapter != NULL ? crash_record_own() : NULL;
}

void guard_watch_statics(bool watches)
{
    if (guard.adapter == NULL || guard.n_runs > 0) {
        return;
    }
    crash_record_own()->shared[0] = '\0';
    statics_end();
    guard.monitor.end_call =
        watches && statics_begin() ? statics_compare : NULL;
}

void guard_add_why_runs_differ(struct sim_text *text)
{
    if (guard.adapter == NULL) {
        return;
    }
    struct strvec sources = chance_other_sources();
    if (crash_record_own()->shared[0] != '\0') {
        strvec_add(&sources, "%s", crash_record_own()->shared);
    }
    if (sources.count > 0) {
        sim_text_put(text, ", perhaps because the library uses ");
        strvec_enumerate(text, &sources);
    }
    strvec_free(&sources);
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

void guard_give_up(void)
{
    crash_record_own()->cause = CRASH_GAVE_UP;
    fflush(NULL);
    end_thread(CHILD_EXITED, EXIT_BAD_INPUT);
    _exit(EXIT_BAD_INPUT);
}

void guard_confine_to_thread(struct child_end *end, _Atomic bool *has_ended)
{
    guard.end = end;
    guard.has_ended = has_ended;
    guard.confined_in = getpid();
    listen_to_all();
}

void guard_leave_thread(void)
{
    sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, NULL);
    munmap(thread.signal_stack, SIGNAL_STACK_BYTES);
}

void guard_recover(void)
{
    /* The thread may have stopped within printf(). */
    if (guard.n_runs > 0) {
        __fsetlocking(stdout, FSETLOCKING_BYCALLER);
        __fsetlocking(stderr, FSETLOCKING_BYCALLER);
    }
    leave_runs();
    guard.confined_in = 0;
    guard.n_recoveries++;
}

void guard_finish(void)
{
    int nowhere = guard.has_loaded ? open("/dev/null", O_WRONLY) : -1;
    if (nowhere > STDOUT_FILENO) {
        dup2(nowhere, STDOUT_FILENO);
        close(nowhere);
    }
}
