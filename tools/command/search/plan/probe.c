/* Measures the election timeout of a Raft that ignores the configured one, by a
 * few runs (the probe) of the scenario test/probe.json. */
#include "sim/engine/node/traits.h"
#include "tools/command/host/program/program.h"
#include "tools/command/search/plan/stage.h"
#include "tools/command/triage/failure/timeouts.h"
#include "tools/command/workers/runner/adapt.h"

#define PROBE_NODES 5u /* the scenario's cluster size */

/* The probe runs with the usual timeout, and with this multiple of it. */
#define PROBE_FACTOR 4u

struct probe {
    struct test_stage stage; /* The batch of the probe's runs. */
    /* The least timeout measured, or 0 for none: [0] with the usual setting,
     * [1] with PROBE_FACTOR times that. */
    uint64_t timeout_us[2];
};

/* Takes a probe's outcome. A failure ends the probe, and is not reported. */
static bool take_probe(struct test_stage *self,
                       const struct test_source *source,
                       const struct outcome *outcome)
{
    uint64_t *timeout_us =
        &((struct probe *)self)->timeout_us[source - self->sources];
    if (outcome->failure == NULL) {
        timeouts_take_probe(timeout_us, outcome->metrics.elections,
                            outcome->metrics.leaderless_us);
    }
    return outcome->failure == NULL;
}

/* Rounds to two digits, and to whole milliseconds. */
static uint64_t round_us(uint64_t us)
{
    uint64_t unit = 1000;
    while (us / unit >= 100) {
        unit *= 10;
    }
    return us < unit ? unit : (us + unit / 2) / unit * unit;
}

uint64_t test_find_timeout_us(struct test *test)
{
    struct program_limits limits = program_limits(test->type);
    if (sim_traits_of(test->type).timeouts_us > 0 ||
        sim_traits_of(test->type).hides_role ||
        (limits.max_nodes > 0 && limits.max_nodes < PROBE_NODES)) {
        return 0; /* Its clock fits already, or it cannot run the probe. */
    }
    struct probe probe = {.stage = test_stage_new(test, true)};
    for (uint32_t i = 0; i < 2; i++) {
        struct plan_item *item =
            test_stage_add(&probe.stage, (struct test_source){.name = "probe"},
                           1, TIMEOUTS_PROBE_SEEDS);
        item->examiner = NULL;
        item->request.portable = false;
        item->request.rules = false;
        /* Changes by --set would distort the probe. */
        item->request.set = (struct strvec){0};
        item->request.max_steps =
            (struct option_number){.given = program_is_type(test->type),
                                   .value = TIMEOUTS_PROBE_STEPS_OF_PROGRAM};
        item->request.election_timeout_us =
            adapt_usual_timeout_us() * PROBE_FACTOR * i;
    }
    probe.stage.take = take_probe;
    test_stage_run(&probe.stage);
    test->probed_timeout_us = probe.timeout_us[0];
    bool is_own = probe.timeout_us[1] > 0 &&
                  probe.timeout_us[1] < probe.timeout_us[0] * PROBE_FACTOR / 2;
    return is_own ? round_us(probe.timeout_us[0]) : 0;
}
