#include "tools/command/workers/runner/guide.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/engine/random/prng.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/output.h"

/* This many of the best runs are kept as parents. */
#define PARENTS 10u

/* A run with parents draws each share anew with a chance of 5%, and 15% of the
 * runs have no parents. */
#define MUTATION_PPM 50000u
#define NO_PARENTS_PPM 150000u

/* A run's cost is its steps plus this number. */
#define STEPS_OF_START 1000u

struct guide_run {
    struct sim_draws draws;
    bool reached[SIM_SITUATION_COUNT];
    uint64_t seed, steps;
    uint64_t score;
};

struct guide {
    /* This round's runs are sorted after each batch, with the best first. */
    struct guide_run runs[GUIDE_SEEDS];
    size_t n_runs;
    size_t n_parents;      /* So many at the front may be parents. */
    struct sim_draws next; /* The next or the present run has these draws. */
};

const char *guide_conflict(const struct run_request *request)
{
    if (request->guided && !request->seeds.given && !request->until_failure) {
        return "--guided needs --seeds or --until-failure, because runs learn "
               "from those before";
    }
    if (request->guided && (request->without != NULL || request->no_checks)) {
        return "--guided cannot be combined with --without or --no-checks, "
               "because it learns from checked runs of whole scenarios";
    }
    return NULL;
}

uint32_t guide_batch_size(const struct run_request *request, bool is_slow)
{
    return request->guided ? GUIDE_SEEDS : is_slow ? 1 : BATCH_SEEDS;
}

static struct seeds round_of(uint64_t seed)
{
    return batch_seeds(batch_of(seed, GUIDE_SEEDS), GUIDE_SEEDS);
}

uint64_t guide_first(const struct run_request *request, uint64_t seed)
{
    return request->guided ? round_of(seed).first : seed;
}

uint64_t guide_next_start(const struct run_request *request, uint64_t seed)
{
    return guide_first(request, seed) == seed ? seed : round_of(seed).last + 1;
}

void guide_leave(struct run_request *request)
{
    request->guided = false;
}

struct guide *guide_new(const struct run_request *request)
{
    return request->guided ? sim_calloc(1, sizeof(struct guide)) : NULL;
}

/* --- what comes next ------------------------------------------------------ */

/* Takes each share from one of two parents, or draws it anew. */
static void mix(const struct guide *guide, uint64_t seed, struct sim_prng *prng,
                struct sim_draws *draws)
{
    const struct sim_draws *parents[2];
    for (int i = 0; i < 2; i++) {
        parents[i] = &guide->runs[sim_prng_below(prng, guide->n_parents)].draws;
    }
    for (size_t i = 0; i < SIM_DRAWS; i++) {
        uint64_t inherited = parents[sim_prng_below(prng, 2)]->seeds[i];
        draws->seeds[i] =
            sim_prng_chance(prng, MUTATION_PPM) ? seed : inherited;
    }
}

/* Returns true if the draws differ from those of the seed without a guide. */
static bool draw(struct guide *guide, uint64_t seed, struct sim_draws *draws)
{
    struct sim_prng prng = sim_prng_stream(seed, SIM_STREAM_SCENARIO, 0, 0);
    if (seed == round_of(seed).first) {
        guide->n_runs = 0;
        guide->n_parents = 0;
    }
    bool alone =
        guide->n_parents == 0 || sim_prng_chance(&prng, NO_PARENTS_PPM);
    if (alone) {
        for (size_t i = 0; i < SIM_DRAWS; i++) {
            draws->seeds[i] = seed;
        }
    } else {
        mix(guide, seed, &prng, draws);
    }
    guide->next = *draws;
    return !alone;
}

struct sim_scenario *guide_scenario(struct guide *guide,
                                    struct sim_scenario_text *text,
                                    uint64_t seed, struct run_request *request)
{
    struct sim_draws draws;
    if (guide == NULL) {
        return sim_scenario_text_read(text, &seed);
    }
    request->draws[0] = '\0';
    if (draw(guide, seed, &draws)) {
        draws_print(&draws, request->draws);
    }
    if (request->json) {
        fprintf(output_reports(),
                "{\"seed\":\"%" PRIu64 "\",\"draws\":\"%s\"}\n", seed,
                request->draws);
        fflush(output_reports());
    }
    return sim_scenario_text_read_drawn(text, &seed, &draws);
}

/* --- what was learnt ------------------------------------------------------ */

/* Returns 256 times log2(a / b), where a >= b >= 1, interpolated linearly
 * between powers of 2. */
static uint64_t logarithm(uint64_t a, uint64_t b)
{
    uint64_t whole = 0;
    while (a / 2 >= b) {
        b *= 2;
        whole += 256;
    }
    return whole + (a - b) * 256 / b;
}

/* Scores each run by the rarity of its coverage, relative to its cost. */
static void score_runs(struct guide *guide)
{
    uint64_t rarity[SIM_SITUATION_COUNT];
    for (size_t s = 0; s < SIM_SITUATION_COUNT; s++) {
        uint64_t count = 0;
        for (size_t i = 0; i < guide->n_runs; i++) {
            count += guide->runs[i].reached[s] ? 1 : 0;
        }
        rarity[s] = count > 0 ? logarithm(guide->n_runs, count) : 0;
    }
    for (size_t i = 0; i < guide->n_runs; i++) {
        struct guide_run *run = &guide->runs[i];
        uint64_t sum = 0;
        for (size_t s = 0; s < SIM_SITUATION_COUNT; s++) {
            sum += run->reached[s] ? rarity[s] : 0;
        }
        run->score = (sum << 24) / (run->steps + STEPS_OF_START);
    }
}

/* Orders the best run first, and equal ones by their seeds. */
static int compare(const void *a, const void *b)
{
    const struct guide_run *one = a;
    const struct guide_run *two = b;
    if (one->score != two->score) {
        return one->score > two->score ? -1 : 1;
    }
    return one->seed < two->seed ? -1 : one->seed > two->seed ? 1 : 0;
}

static void add(struct guide *guide, const struct sim_run_result *result)
{
    assert(guide->n_runs < GUIDE_SEEDS);
    struct guide_run *run = &guide->runs[guide->n_runs++];
    *run = (struct guide_run){
        .draws = guide->next, .seed = result->seed, .steps = result->steps};
    for (size_t s = 0; s < SIM_SITUATION_COUNT; s++) {
        run->reached[s] = result->situations[s] > 0;
    }
}

void guide_learn(struct guide *guide, const struct sim_run_result *result)
{
    if (guide == NULL) {
        return;
    }
    /* A run that failed ended early, and would look cheap. */
    if (result->verdict == SIM_VERDICT_AS_EXPECTED) {
        add(guide, result);
    }
    if (result->seed % BATCH_SEEDS == 0) {
        score_runs(guide);
        qsort(guide->runs, guide->n_runs, sizeof *guide->runs, compare);
        guide->n_parents = guide->n_runs < PARENTS ? guide->n_runs : PARENTS;
    }
}
