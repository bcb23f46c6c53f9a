#include "tools/command/runner/death.h"

#include <signal.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tools/command/process/child.h"

/* A signal handler has no other way to know. */
static volatile sig_atomic_t is_watched;
static volatile sig_atomic_t is_told;
static const struct death_trace *volatile traced;
static const struct sim_simulation *volatile watched;
static volatile uint64_t watched_seed;
static struct sim_whereabouts *volatile noted;

/* A node that overflows the stack leaves none for the handler. */
static char own_stack[65536];

/* printf() may not be called here. */
static void put(int file, const char *text, size_t size)
{
    while (size > 0) {
        ssize_t written = write(file, text, size);
        if (written <= 0) {
            return;
        }
        text += written;
        size -= (size_t)written;
    }
}

static void say(const char *text)
{
    put(STDERR_FILENO, text, strlen(text));
}

static void say_number(uint64_t number, unsigned digits)
{
    char text[24];
    size_t at = sizeof text - 1;
    text[at] = '\0';
    while (at > 0 && (number > 0 || digits > 0)) {
        text[--at] = (char)('0' + number % 10);
        number /= 10;
        digits -= digits > 0 ? 1 : 0;
    }
    say(text + at);
}

static void say_where(const struct sim_simulation *simulation)
{
    struct sim_whereabouts at = sim_simulation_whereabouts(simulation);
    say(" in step ");
    say_number(at.step, 1);
    say(" at ");
    say_number(at.time_us / 1000000u, 1);
    say(".");
    say_number(at.time_us % 1000000u, 6);
    say(" s");
    if (at.node != SIM_NONE) {
        say(", in node ");
        say_number(at.node, 1);
    }
}

static void complete_trace(const struct death_trace *trace,
                           const struct sim_simulation *simulation)
{
    const char *last =
        simulation == NULL ? "" : sim_simulation_unfinished_step(simulation);
    if (trace->file >= 0) {
        put(trace->file, trace->text, trace->size);
        put(trace->file, last, strlen(last));
    }
    if (trace->echo) {
        say(last);
    }
}

static void note_place(void)
{
    if (noted != NULL && watched != NULL) {
        *noted = sim_simulation_whereabouts(watched);
    }
}

/* The process ends as it would have: the signal's action is the default again.
 */
static void on_death(int number)
{
    const struct sim_simulation *simulation = watched;
    const char *name = child_signal_name(number);
    note_place();
    if (is_watched) {
        complete_trace(traced, simulation);
    }
    if (is_watched && is_told) {
        say("raftsim: seed ");
        say_number(watched_seed, 1);
        say(": ");
        say(name != NULL ? name : "a signal");
        if (simulation != NULL) {
            say_where(simulation);
        }
        say(".\nThe node ended the process. To save the failure, run this seed "
            "with 'raftsim sweep'.\n");
    }
    raise(number);
}

static void listen(int number)
{
    struct sigaction action = {0}, before;
    action.sa_handler = on_death;
    action.sa_flags = (int)(SA_RESETHAND | SA_ONSTACK | SA_NODEFER);
    sigemptyset(&action.sa_mask);
    if (sigaction(number, NULL, &before) == 0 && before.sa_handler == SIG_DFL) {
        sigaction(number, &action, NULL);
    }
}

void death_watch(uint64_t seed, bool tells, const struct death_trace *trace)
{
    static const int signals[] = {SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL};
    stack_t stack = {.ss_sp = own_stack, .ss_size = sizeof own_stack};
    watched = NULL;
    watched_seed = seed;
    traced = trace;
    is_told = tells;
    is_watched = 1;
    sigaltstack(&stack, NULL);
    for (size_t i = 0; i < sizeof signals / sizeof *signals; i++) {
        listen(signals[i]);
    }
}

void death_note_in(struct sim_whereabouts *place)
{
    noted = place;
    atexit(note_place);
}

bool death_is_noted(void)
{
    return noted != NULL;
}

void death_watch_steps(const struct sim_simulation *simulation)
{
    watched = simulation;
}

void death_unwatch(void)
{
    is_watched = 0;
    watched = NULL;
}
