/* How often a saved failure came with other seeds of its scenario, measured
 * before the code is changed. It can show a fix whose run diverges.
 *
 * The scenario is the saved one. A shrunk one would fail more often, but it
 * has exact times, which a change that only moves the defect also misses. */
#ifndef TOOLS_RATE_H
#define TOOLS_RATE_H

#include <stdbool.h>
#include <stdint.h>

/* A rate needs at least RATE_MIN_FAILED failures, and a search that would have
 * had RATE_EXPECTED at that rate. Whatever the true rate, a defect that keeps
 * it then escapes less than once in 1,000 times. */
#define RATE_MIN_FAILED 3u
#define RATE_EXPECTED 20u

/* `test` stops measuring after this many failures, or runs. */
#define RATE_ENOUGH_FAILED 5u
#define RATE_MAX_RUNS 150u

struct rate {
    uint64_t runs;
    uint64_t failed; /* Runs with the same failure, or its broken rule. */
    uint64_t steps, nemeses; /* Bits of the faults in all such runs. */
    uint64_t timeouts_us;    /* Sum of the node's two election timeouts. */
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

/* Returns whether a search rules out the rate. Each of its `others`, a run that
 * violated another property, may be the same defect in another form. So it
 * takes as many passing runs again, which keeps the chance of an escape. */
static inline bool rate_is_gone(const struct rate *rate, uint64_t passed,
                                uint64_t others)
{
    uint64_t needed = rate_runs_needed(rate);
    return needed > 0 && passed / (others + 1) >= needed;
}

#endif
