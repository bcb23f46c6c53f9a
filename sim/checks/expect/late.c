/* Detects that an expectation that a test missed has come true later, and
 * reports when. A sample is the cluster's state and counters at one instant. */
#include "sim/base/text.h"
#include "sim/checks/expect/internal.h"
#include "sim/configuration.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

uint64_t expect__count(const struct sim_expect_sample *sample, size_t field)
{
    uint64_t count;
    memcpy(&count, (const char *)sample + field, sizeof count);
    return count;
}

bool expect__voters_fit(const struct sim_expect_window *window,
                        const struct sim_expect_sample *sample)
{
    const struct sim_configuration *seen = sample->members;
    return seen != NULL && !sim_configuration_is_joint(seen) &&
           sim_set_equal(&seen->voters, &window->voters);
}

static bool has_expected_terms(const struct sim_log_tree *tree,
                               const struct sim_expect_log *log,
                               const sim_tip *tips)
{
    sim_tip tip = tips[log->node];
    if (tip == SIM_NO_TIP ||
        sim_log_tree_position(tree, tip).index < log->n_terms) {
        return false;
    }
    for (uint64_t index = log->n_terms; index >= 1; index--) {
        tip = sim_log_tree_ancestor(tree, tip, index);
        if (sim_log_tree_position(tree, tip).term != log->terms[index - 1]) {
            return false;
        }
    }
    return true;
}

bool expect__is_true(const struct late *late, const struct sim_log_tree *tree,
                     const struct sim_expect_sample *sample)
{
    switch (late->kind) {
    case LATE_NOT:
        break;
    case LATE_COUNT:
        return expect__count(sample, late->count_offset) >= late->target;
    case LATE_LEADER:
        return sample->leader == late->node;
    case LATE_ANY_LEADER:
        return sample->leader != SIM_NONE;
    case LATE_VOTERS:
        return expect__voters_fit(late->window, sample);
    case LATE_LOG:
        return has_expected_terms(tree, &late->window->logs[late->log],
                                  sample->tips);
    }
    return false;
}

static struct sim_phrase describe_late_event(const struct late *late)
{
    switch (late->kind) {
    case LATE_COUNT:
        return late->min_rise == 1
                   ? sim_phrase("it came")
                   : sim_phrase("%s %" PRIu64 " came",
                                expect__key_text(late->count_name).text,
                                late->min_rise);
    case LATE_LEADER:
    case LATE_ANY_LEADER:
        return late->leader == SIM_NONE
                   ? sim_phrase("there was none")
                   : sim_phrase("node %u became leader", late->leader);
    case LATE_VOTERS:
        return sim_phrase("the expected ones came");
    case LATE_LOG:
        return sim_phrase("it did");
    case LATE_NOT:
        break;
    }
    return (struct sim_phrase){""};
}

void expect__add_lateness(const struct late *late, char *text, size_t size)
{
    size_t used = strlen(text);
    if (!late->came && late->led_until_us > 0 && late->node != SIM_NONE) {
        snprintf(text + used, size - used, "; node %u led until %s", late->node,
                 sim_time(late->led_until_us).text);
    }
    if (!late->came) {
        return;
    }
    uint64_t by_us = late->came_us - late->due_us;
    const char *when = "";
    if (late->healed) {
        when = ", when all faults had ended";
    } else if (late->after_end) {
        when = ", when the run was continued after its end";
    }
    snprintf(text + used, size - used, "; %s at %s, %s too late%s",
             describe_late_event(late).text, sim_time(late->came_us).text,
             by_us > 0 ? sim_span(by_us).text : "just", when);
}
