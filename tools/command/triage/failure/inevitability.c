#include "tools/command/triage/failure/inevitability.h"

#include <inttypes.h>
#include <string.h>

#include "sim/checks/safety/checker.h"
#include "sim/engine/random/recording.h"
#include "sim/simulation.h"
#include "tools/command/triage/failure/failure.h"

/* The first points in time are spread evenly over the run. The others go where
 * the rate changes most. */
#define EVEN_POINTS 30u

/* Fewer tries say nothing, more say little more. */
#define LEAST_TRIES 4u
#define MOST_TRIES 40u

/* A run that takes this many times as long does not fail in the same way. */
#define LONGER 3u

struct search {
    const struct sim_scenario *scenario;
    struct sim_run_options options; /* for each run, except for the seed */
    uint64_t seed;
    char what[FAILURE_WHAT_SIZE];
    struct inevitability *inevitability;
};

/* Names what went wrong. A violation counts here even if it was expected. */
static void name_failure(const struct sim_run_result *result,
                         struct failure *failure)
{
    failure_of(failure, result, false);
    if (result->violated) {
        snprintf(failure->what, sizeof failure->what, "%s",
                 sim_property_name(result->violation.property));
    }
}

/* Returns whether the run fails if it switches to another seed at that time. */
static bool fails(struct search *search, uint64_t time_us, uint32_t number)
{
    struct failure failure;
    struct sim_run_options options = search->options;
    options.seed = search->seed + 1 + number;
    sim_recording_follow(options.recording);
    if (time_us == 0) { /* nodes get their random numbers when it is made */
        sim_recording_free_chance(options.recording);
    }
    struct sim_simulation *simulation =
        sim_simulation_new_run(search->scenario, &options);
    enum sim_verdict verdict = SIM_VERDICT_RUNNING;
    while (verdict == SIM_VERDICT_RUNNING &&
           sim_simulation_whereabouts(simulation).time_us < time_us) {
        verdict = sim_simulation_advance(simulation, 1);
    }
    sim_recording_free_chance(options.recording);
    while (verdict == SIM_VERDICT_RUNNING) {
        verdict = sim_simulation_advance(simulation, UINT64_MAX);
    }
    name_failure(sim_simulation_run_result(simulation), &failure);
    sim_simulation_free(simulation);
    return strcmp(failure.what, search->what) == 0;
}

/* Tries a point in time, and inserts it in order. Returns false at an
 * interrupt. */
static bool try_point(struct search *search, uint64_t time_us)
{
    struct inevitability *inevitability = search->inevitability;
    uint32_t failed = 0;
    for (uint32_t i = 0; i < inevitability->tries; i++) {
        if (runner_is_interrupted()) {
            inevitability->count = 0;
            return false;
        }
        failed += fails(search, time_us, i) ? 1 : 0;
    }
    uint32_t index = inevitability->count++;
    for (; index > 0 && inevitability->points[index - 1].time_us > time_us;
         index--) {
        inevitability->points[index] = inevitability->points[index - 1];
    }
    inevitability->points[index].time_us = time_us;
    inevitability->points[index].failed = failed;
    return true;
}

/* Returns the first point from which on all runs fail. */
static uint32_t find_no_return(const struct inevitability *inevitability)
{
    uint32_t index = inevitability->count - 1;
    while (index > 0 &&
           inevitability->points[index - 1].failed == inevitability->tries) {
        index--;
    }
    return index;
}

/* Returns the point after the greatest rise, if that is more than chance;
 * otherwise the first from which on all runs fail. */
static uint32_t find_change(const struct inevitability *inevitability)
{
    uint32_t best = 0;
    uint32_t rise = inevitability->tries / 3;
    for (uint32_t i = 1; i < inevitability->count; i++) {
        uint32_t before = inevitability->points[i - 1].failed;
        uint32_t after = inevitability->points[i].failed;
        if (after > before + rise) {
            rise = after - before;
            best = i;
        }
    }
    return best > 0 ? best : find_no_return(inevitability);
}

static void search_all(struct search *search, uint64_t end_us)
{
    struct inevitability *inevitability = search->inevitability;
    for (uint64_t i = 0; i < EVEN_POINTS; i++) {
        if (!try_point(search, end_us * i / (EVEN_POINTS - 1))) {
            return;
        }
    }
    while (inevitability->count < INEVITABILITY_POINTS) {
        uint32_t after = find_change(inevitability);
        uint64_t until_us = inevitability->points[after].time_us;
        uint64_t from_us =
            after > 0 ? inevitability->points[after - 1].time_us : until_us;
        if (until_us - from_us < 2) {
            break;
        }
        if (!try_point(search, from_us + (until_us - from_us) / 2)) {
            return;
        }
    }
    inevitability->always_us =
        inevitability->points[find_no_return(inevitability)].time_us;
}

/* Makes the recording of a run that was saved without one. */
static void record(struct search *search)
{
    struct sim_run_options options = search->options;
    options.seed = search->seed;
    struct sim_simulation *simulation =
        sim_simulation_new_run(search->scenario, &options);
    while (sim_simulation_advance(simulation, UINT64_MAX) ==
           SIM_VERDICT_RUNNING) {
    }
    sim_simulation_free(simulation);
}

void inevitability_find(const struct sim_scenario *scenario,
                        const struct sim_run_options *options,
                        const struct sim_run_result *result, uint64_t steps,
                        struct inevitability *inevitability)
{
    struct failure failure;
    struct search search = {.scenario = scenario,
                            .options = *options,
                            .seed = result->seed,
                            .inevitability = inevitability};
    uint64_t each = result->steps > 0 ? result->steps : 1;
    uint64_t tries = steps / each / INEVITABILITY_POINTS;
    *inevitability = (struct inevitability){.count = 0};
    name_failure(result, &failure);
    if (failure.what[0] == '\0' || result->is_silent || tries < LEAST_TRIES) {
        return;
    }
    inevitability->tries = tries < MOST_TRIES ? (uint32_t)tries : MOST_TRIES;
    memcpy(search.what, failure.what, sizeof search.what);
    search.options.explain = false;
    search.options.trace = NULL;
    search.options.watcher = NULL;
    search.options.unhashed = true;
    struct sim_recording *own = NULL;
    if (search.options.recording == NULL) {
        own = search.options.recording = sim_recording_new();
        record(&search);
    }
    if (result->steps < search.options.max_steps / LONGER) {
        search.options.max_steps = result->steps * LONGER;
    }
    search_all(&search, result->time_us);
    sim_recording_free(own);
}

/* --- printing ------------------------------------------------------------- */

/* Rows that say the same as the one before are left out. */
#define BAR_WIDTH 40u

void inevitability_print(const struct inevitability *inevitability, FILE *out)
{
    static const char bar[BAR_WIDTH + 1] =
        "########################################";
    uint32_t last_printed = UINT32_MAX;
    for (uint32_t i = 0; i < inevitability->count; i++) {
        uint64_t time_us = inevitability->points[i].time_us;
        uint32_t failed = inevitability->points[i].failed;
        if (failed == last_printed && i + 1 < inevitability->count) {
            continue;
        }
        last_printed = failed;
        fprintf(out, "    %13s %4" PRIu32 "%%  %.*s\n",
                sim_seconds(time_us).text, failed * 100u / inevitability->tries,
                (int)(failed * BAR_WIDTH / inevitability->tries), bar);
    }
}
