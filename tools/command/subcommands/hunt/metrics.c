/* Counts how many starts (independent searches) of a mutation test found each
 * mutant, their cost in runs, steps and time, and false alarms: failures of the
 * control, the unmutated build. A "shared" find fails there too. */
#include "tools/command/subcommands/hunt/internal.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"

bool hunt__is_found(const struct hunt_start *start)
{
    return start->state == HUNT_FOUND && start->checked && !start->shared;
}

uint32_t hunt_found(const struct hunt *hunt, size_t mutant)
{
    uint32_t found = 0;
    for (uint32_t k = 0; k < hunt->options.starts; k++) {
        found += hunt__is_found(hunt_start_of(hunt, mutant, k)) ? 1 : 0;
    }
    return found;
}

uint32_t hunt_begun(const struct hunt *hunt, size_t mutant)
{
    uint32_t begun = 0;
    for (uint32_t k = 0; k < hunt->options.starts; k++) {
        begun += hunt_start_of(hunt, mutant, k)->begun ? 1 : 0;
    }
    return begun;
}

uint32_t hunt__count_shared(const struct hunt *hunt)
{
    uint32_t shared = 0;
    size_t count = hunt->corpus->count * hunt->options.starts;
    for (size_t i = 0; i < count; i++) {
        shared += hunt->starts[i].shared ? 1 : 0;
    }
    return shared;
}

uint32_t hunt_false_alarms(const struct hunt *hunt)
{
    uint32_t alarms = hunt__count_shared(hunt);
    for (uint32_t k = 0; k < hunt->n_controls; k++) {
        alarms += hunt->controls[k].what[0] != '\0' ? 1 : 0;
    }
    return alarms;
}

/* The cost of a start that missed its mutant; it sorts last. */
#define NOT_FOUND UINT64_MAX

uint64_t hunt__median_of(uint64_t *numbers, size_t count)
{
    qsort(numbers, count, sizeof *numbers, sim_compare_numbers);
    return numbers[count / 2];
}

void hunt__measure(const struct hunt *hunt, size_t mutant,
                   enum hunt_metric metric, uint64_t *median, uint64_t *worst)
{
    uint64_t *numbers = sim_calloc(hunt->options.starts, sizeof *numbers);
    size_t count = 0;
    *median = NOT_FOUND;
    *worst = NOT_FOUND;
    for (uint32_t k = 0; k < hunt->options.starts; k++) {
        const struct hunt_start *start = hunt_start_of(hunt, mutant, k);
        const uint64_t metrics[] = {[METRIC_RUNS] = start->runs,
                                    [METRIC_STEPS] = start->steps,
                                    [METRIC_TIME] = start->cpu_us};
        if ((start->state == HUNT_FOUND && start->checked) ||
            start->state == HUNT_ESCAPED) {
            numbers[count++] =
                hunt__is_found(start) ? metrics[metric] : NOT_FOUND;
        }
    }
    if (count > 0) {
        *median = hunt__median_of(numbers, count);
        *worst = numbers[count - 1];
    }
    free(numbers);
}

struct sim_phrase hunt__format(uint64_t number, enum hunt_metric metric)
{
    if (number == NOT_FOUND) {
        return sim_phrase("-");
    }
    return metric == METRIC_TIME
               ? sim_phrase("%s", sim_seconds_cut(number, 3).text)
               : sim_phrase("%" PRIu64, number);
}
