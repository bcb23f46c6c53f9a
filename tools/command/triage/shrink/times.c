#include "tools/command/triage/shrink/times.h"

#include <cjson/cJSON.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/triage/shrink/script.h"
#include "tools/command/triage/shrink/tree.h"

/* Each pair of steps costs a candidate. */
#define MAX_STEPS_TO_MOVE 12

static void set_time(cJSON *object, const char *key, uint64_t us)
{
    cJSON_SetValuestring(get(object, key), sim_duration(us).text);
}

/* --- the duration --------------------------------------------------------- */

static void drop_from(cJSON *object, const char *key, uint64_t us)
{
    if (time_of(object, key) >= us) {
        drop(object, key);
    }
}

void shrink_end_at(cJSON *scenario, uint64_t duration_us)
{
    cJSON *steps = get(scenario, "faults");
    cJSON *nemeses = get(scenario, "nemeses");
    put_time(scenario, "duration", duration_us);
    for (cJSON *step = steps != NULL ? steps->child : NULL; step != NULL;) {
        cJSON *next = step->next;
        if (time_of(step, "at") > duration_us) {
            cJSON_Delete(cJSON_DetachItemViaPointer(steps, step));
        }
        step = next;
    }
    if (cJSON_GetArraySize(steps) == 0) {
        drop(scenario, "faults");
    }
    for (int i = 0; i < cJSON_GetArraySize(nemeses); i++) {
        cJSON *nemesis = cJSON_GetArrayItem(nemeses, i);
        drop_from(nemesis, "until", duration_us);
        if (time_of(nemesis, "from") >= duration_us) {
            cJSON_ReplaceItemInArray(nemeses, i, new_placeholder());
        }
    }
    drop_from(get(scenario, "workload"), "stop", duration_us);
}

static bool try_duration(struct shrink *shrink, uint64_t us)
{
    if (us >= duration_of(shrink->best.scenario) || shrink_is_over(shrink)) {
        return false;
    }
    cJSON *changed = shrink_copy(shrink);
    shrink_end_at(changed, us);
    return shrink_try(shrink, changed, SHRINK_SIMPLER);
}

/* Tries short durations first, which together cost about as much as the
 * last. */
bool times_cut(struct shrink *shrink)
{
    static const uint64_t digits[] = {1, 2, 5};
    uint64_t failed_us = shrink->best.run.time_us;
    uint64_t us = 0;
    for (uint64_t unit_us = BEAT_US; us <= failed_us; unit_us *= 10) {
        for (size_t i = 0; i < 3 && us <= failed_us; i++) {
            us = digits[i] * unit_us;
            if (us > failed_us && failed_us > unit_us) {
                us = (failed_us / (unit_us / 10) + 1) * (unit_us / 10);
            }
            if (try_duration(shrink, us)) {
                return true;
            }
        }
    }
    return false;
}

/* --- gaps ----------------------------------------------------------------- */

struct gaps {
    struct shrink_changes base;
    cJSON *script;      /* Owned copy, without changes. */
    uint64_t *instants; /* Times of starts and ends, ascending from 0. */
    uint64_t *wanted;   /* New gap before each instant. */
    size_t n_instants;
};

static void find_instants(struct gaps *gaps)
{
    const cJSON *steps = get(gaps->script, "faults");
    size_t n = 1;
    uint64_t *all =
        sim_calloc(2 * (size_t)cJSON_GetArraySize(steps) + 2, sizeof *all);
    all[n++] = duration_of(gaps->script);
    JSON_FOR_EACH (step, steps) {
        all[n++] = time_of(step, "at");
        all[n++] = time_of(step, "at") + time_of(step, "for");
    }
    qsort(all, n, sizeof *all, sim_compare_numbers);
    gaps->instants = all;
    gaps->n_instants = 1;
    for (size_t i = 1; i < n; i++) {
        if (all[i] != all[gaps->n_instants - 1]) {
            all[gaps->n_instants++] = all[i];
        }
    }
}

static uint64_t moved(const struct gaps *gaps, const uint64_t *times,
                      uint64_t us)
{
    const uint64_t *instant = bsearch(&us, gaps->instants, gaps->n_instants,
                                      sizeof us, sim_compare_numbers);
    return times[instant - gaps->instants];
}

static cJSON *apply(const struct shrink_changes *self, const bool *chosen)
{
    const struct gaps *gaps = (const struct gaps *)self;
    cJSON *script = cJSON_Duplicate(gaps->script, 1);
    uint64_t *times = sim_calloc(gaps->n_instants, sizeof *times);
    for (size_t i = 1; i < gaps->n_instants; i++) {
        uint64_t gap_us = gaps->instants[i] - gaps->instants[i - 1];
        if (gaps->wanted[i] != gap_us && *chosen++) {
            gap_us = gaps->wanted[i];
        }
        times[i] = times[i - 1] + gap_us;
    }
    JSON_FOR_EACH (step, get(script, "faults")) {
        uint64_t at_us = time_of(step, "at");
        uint64_t end_us = moved(gaps, times, at_us + time_of(step, "for"));
        at_us = moved(gaps, times, at_us);
        set_time(step, "at", at_us);
        if (get(step, "for") != NULL) {
            set_time(step, "for", end_us - at_us);
        }
    }
    put_time(script, "duration", moved(gaps, times, duration_of(script)));
    free(times);
    return script;
}

typedef uint64_t gap_rule(uint64_t gap_us, uint64_t parameter);

static struct gaps gaps_new(cJSON *script, gap_rule *want, uint64_t parameter)
{
    struct gaps gaps = {.base.apply = apply, .script = script};
    find_instants(&gaps);
    gaps.wanted = sim_calloc(gaps.n_instants, sizeof *gaps.wanted);
    for (size_t i = 1; i < gaps.n_instants; i++) {
        uint64_t gap_us = gaps.instants[i] - gaps.instants[i - 1];
        gaps.wanted[i] = want(gap_us, parameter);
        gaps.base.count += gaps.wanted[i] != gap_us ? 1 : 0;
    }
    return gaps;
}

static void gaps_clear(struct gaps *gaps)
{
    free(gaps->wanted);
    free(gaps->instants);
    cJSON_Delete(gaps->script);
}

static bool try_gaps(struct shrink *shrink, gap_rule *want, uint64_t parameter,
                     enum shrink_gain gain)
{
    struct gaps gaps = gaps_new(shrink_copy(shrink), want, parameter);
    bool any = shrink_try_all(shrink, &gaps.base, gain);
    gaps_clear(&gaps);
    return any;
}

static uint64_t closed(uint64_t gap_us, uint64_t max_us)
{
    if (max_us == 0) {
        return gap_us < 4 * BEAT_US ? gap_us : gap_us / 2 / BEAT_US * BEAT_US;
    }
    return gap_us < max_us ? gap_us : max_us;
}

static uint64_t rounded(uint64_t gap_us, uint64_t grid_us)
{
    return gap_us < grid_us ? grid_us
                            : (gap_us + grid_us / 2) / grid_us * grid_us;
}

bool times_close_gaps(struct shrink *shrink, uint64_t max_us)
{
    return try_gaps(shrink, closed, max_us, SHRINK_NO_HEAVIER);
}

cJSON *times_draw_gaps(struct shrink *shrink, cJSON *script, uint32_t ppm)
{
    struct gaps gaps = gaps_new(script, closed, 0);
    cJSON *changed = shrink_apply_random(shrink, &gaps.base, ppm);
    gaps_clear(&gaps);
    return changed;
}

bool times_round_gaps(struct shrink *shrink, uint64_t grid_us)
{
    return try_gaps(shrink, rounded, grid_us, SHRINK_ROUNDER);
}

/* --- the order ------------------------------------------------------------ */

bool times_move_steps(struct shrink *shrink)
{
    int n = cJSON_GetArraySize(get(shrink->best.scenario, "faults"));
    bool any = false;
    for (int i = 0; i < n && n <= MAX_STEPS_TO_MOVE; i++) {
        for (int j = i + 1; j < n && !shrink_is_over(shrink); j++) {
            cJSON *changed = shrink_copy(shrink);
            cJSON *steps = get(changed, "faults");
            uint64_t after_us = time_of(cJSON_GetArrayItem(steps, j), "at");
            set_time(cJSON_GetArrayItem(steps, i), "at",
                     after_us + BEAT_US / 2);
            script_sort(changed);
            any = shrink_try(shrink, changed, SHRINK_LIGHTER) || any;
        }
    }
    return any;
}
