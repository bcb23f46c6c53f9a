/* The rate of a saved failure: how often other seeds of its scenario had it
 * before the code was changed. If enough seeds pass afterwards, it is fixed. A
 * shrunk scenario is not used, because its exact times miss a defect that a
 * change has only moved. */
#ifndef TOOLS_RATE_H
#define TOOLS_RATE_H

#include <stdint.h>

/* A rate is usable from RATE_MIN_FAILED failures on. A fix must then pass as
 * many runs as would have had RATE_EXPECTED failures at that rate. A defect
 * that is still there passes them less than once in 1,000 times. */
#define RATE_MIN_FAILED 3u
#define RATE_EXPECTED 20u

/* `raftsim test` stops measuring a rate at either of these counts. */
#define RATE_ENOUGH_FAILED 5u
#define RATE_MAX_RUNS 150u

struct rate {
    uint64_t runs;   /* Seeds that were run. */
    uint64_t failed; /* Runs with that failure, or its broken Raft rule. */
    /* Masks of the faults that all failed runs had. Bit i stands for item i of
     * the scenario's scripted "faults" (`steps`) or random "nemeses". */
    uint64_t steps, nemeses;
    /* Sum of the node's shortest and longest election timeouts (timeouts.h), or
     * 0. The rate no longer applies if that sum changes by a factor above 1.25.
     */
    uint64_t timeouts_us;
};

/* Returns how many runs have to pass, or 0 if the rate shows nothing. */
static inline uint64_t rate_runs_needed(const struct rate *rate)
{
    if (rate->failed < RATE_MIN_FAILED || rate->failed > rate->runs ||
        rate->runs > RATE_MAX_RUNS) {
        return 0;
    }
    return (RATE_EXPECTED * rate->runs + rate->failed - 1) / rate->failed;
}

#endif
