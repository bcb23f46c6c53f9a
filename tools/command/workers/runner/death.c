#include "tools/command/workers/runner/death.h"

#include <signal.h>
#include <stddef.h>
#include <string.h>

#include "tools/command/host/guard/guard.h"
#include "tools/command/host/guard/prints.h"
#include "tools/command/workers/process/child.h"

/* A signal handler has no other way to know. */
static volatile sig_atomic_t is_watched;
static volatile sig_atomic_t has_note;
static const struct death_trace *volatile traced;
static const struct sim_simulation *volatile watched;
static volatile uint64_t watched_seed;

static void say_where(const struct sim_simulation *simulation)
{
    struct sim_whereabouts at = sim_simulation_whereabouts(simulation);
    prints_say(" in step ");
    prints_say_number(at.step, 1);
    prints_say(" at ");
    prints_say_number(at.time_us / 1000000u, 1);
    prints_say(".");
    prints_say_number(at.time_us % 1000000u, 6);
    prints_say(" s");
    if (at.node != SIM_NONE) {
        prints_say(", in node ");
        prints_say_number(at.node, 1);
    }
}

static void complete_trace(const struct death_trace *trace,
                           const struct sim_simulation *simulation)
{
    const char *last =
        simulation == NULL ? "" : sim_simulation_unfinished_step(simulation);
    const char *margin = last[0] != '\0' ? trace->margin : "";
    if (trace->file >= 0) {
        prints_write_own(trace->file, trace->text, trace->size);
        prints_write_own(trace->file, margin, strlen(margin));
        prints_write_own(trace->file, last, strlen(last));
    }
    if (trace->echo) {
        prints_say(margin);
        prints_say(last);
    }
}

/* `number` is the fatal signal, or 0. */
static void on_death(int number)
{
    const struct sim_simulation *simulation = watched;
    const char *name = child_signal_name(number);
    if (is_watched) {
        complete_trace(traced, simulation);
    }
    if (is_watched && has_note && number != 0) {
        prints_say("raftsim: seed ");
        prints_say_number(watched_seed, 1);
        prints_say(": ");
        prints_say(name != NULL ? name : "a signal");
        if (simulation != NULL) {
            say_where(simulation);
        }
        prints_say(
            ".\nThe node ended the process. To save the failure, run this seed "
            "with 'raftsim sweep'.\n");
    }
}

void death_watch(uint64_t seed, bool prints_note,
                 const struct death_trace *trace)
{
    watched = NULL;
    watched_seed = seed;
    traced = trace;
    has_note = prints_note;
    is_watched = 1;
    guard_catch_signals(on_death);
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
