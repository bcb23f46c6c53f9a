/* random_r() and drand48_r() need this. */
#define _GNU_SOURCE

#include "tools/command/host/guard/chance.h"

#include <stdbool.h>
#include <stdlib.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#include "sim/answers.h"
#include "sim/base/memory.h"
#include "tools/command/host/guard/libraries.h"
#include "tools/command/workers/process/crash_record.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

/* The default state of random() has this size. */
#define RANDOM_STATE_WORDS 32u

/* A seed this near to `random_seed` is made from that and a node's id. */
#define SEED_DISTANCE 256u

/* The generators of one run. A double check has two runs that take turns. */
struct generators {
    uintptr_t run;
    struct generators *next;
    uint64_t seeds[SIM_MAX_NODES + 1], streams[SIM_MAX_NODES + 1];
    bool has_random, has_rand48; /* A node has seeded these: */
    struct random_data random;
    int32_t random_state[RANDOM_STATE_WORDS];
    struct drand48_data rand48;
};

/* The replaced functions have no argument for this. */
static struct {
    struct generators *runs;
    const char *clock;   /* The latest that a node has read, or NULL. */
    uint64_t clock_call; /* The number of the call in which it did. */
    bool has_own_seed;   /* A node has given a seed of unknown origin. */
} chance;

static uint32_t current_node(void)
{
    uint32_t node = crash_record_own()->call.node;
    return node <= SIM_MAX_NODES ? node : SIM_NONE;
}

static struct generators *current_run(void)
{
    uintptr_t id = crash_record_own()->call.run;
    struct generators *run = chance.runs;
    while (run != NULL && run->run != id) {
        run = run->next;
    }
    if (run == NULL) {
        run = sim_calloc(1, sizeof *run);
        run->run = id;
        run->next = chance.runs;
        chance.runs = run;
    }
    return run;
}

void chance_begin_node(uint64_t random_seed)
{
    struct generators *run = current_run();
    run->seeds[current_node()] = random_seed;
    run->streams[current_node()] = random_seed;
}

void chance_end_runs(void)
{
    while (chance.runs != NULL) {
        struct generators *run = chance.runs;
        chance.runs = run->next;
        free(run);
    }
}

/* --- numbers -------------------------------------------------------------- */

/* Returns 31 bits, which are those of the rand() in sim/library.h. */
static int draw(void)
{
    return sim_answers_random(&current_run()->streams[current_node()]);
}

static int own_rand(void)
{
    int32_t number;
    if (!current_run()->has_random) {
        return draw();
    }
    random_r(&current_run()->random, &number);
    return number;
}

static long own_random(void)
{
    return own_rand();
}

/* Returns the state from which the next number of that family comes. */
static struct drand48_data *rand48_state(void)
{
    struct generators *run = current_run();
    if (!run->has_rand48) {
        srand48_r(draw(), &run->rand48);
    }
    return &run->rand48;
}

static long own_lrand48(void)
{
    long number;
    lrand48_r(rand48_state(), &number);
    return number;
}

static long own_mrand48(void)
{
    long number;
    mrand48_r(rand48_state(), &number);
    return number;
}

static double own_drand48(void)
{
    double number;
    drand48_r(rand48_state(), &number);
    return number;
}

/* --- seeds ---------------------------------------------------------------- */

static bool accept_seed(uint32_t seed)
{
    uint32_t given = (uint32_t)current_run()->seeds[current_node()];
    if (seed - given < SEED_DISTANCE || given - seed < SEED_DISTANCE) {
        return true;
    }
    if (chance.clock_call == crash_record_own()->call.number) {
        return false;
    }
    chance.has_own_seed = true;
    return true;
}

static void own_srandom(unsigned seed)
{
    struct generators *run = current_run();
    if (accept_seed(seed)) {
        run->has_random = true;
        initstate_r(seed, (char *)run->random_state, sizeof run->random_state,
                    &run->random);
    }
}

static void own_srand48(long seed)
{
    if (accept_seed((uint32_t)seed)) {
        current_run()->has_rand48 = true;
        srand48_r(seed, &current_run()->rand48);
    }
}

/* --- clocks, which are only observed -------------------------------------- */

static void note_clock(const char *name)
{
    const struct crash_record *record = crash_record_own();
    if (record->call.function != SIM_FUNCTION_NONE) {
        chance.clock = name;
        chance.clock_call = record->call.number;
    }
}

static time_t own_time(time_t *now)
{
    note_clock("time()");
    return time(now);
}

static int own_gettimeofday(struct timeval *now, void *zone)
{
    note_clock("gettimeofday()");
    return gettimeofday(now, zone);
}

static int own_clock_gettime(clockid_t id, struct timespec *now)
{
    note_clock("clock_gettime()");
    return clock_gettime(id, now);
}

static clock_t own_clock(void)
{
    note_clock("clock()");
    return clock();
}

static pid_t own_getpid(void)
{
    note_clock("getpid()");
    return getpid();
}

/* --- the adapter ---------------------------------------------------------- */

void chance_redirect(void)
{
    chance.clock = NULL;
    chance.has_own_seed = false;
    libraries_redirect("time", (library_function)own_time);
    libraries_redirect("gettimeofday", (library_function)own_gettimeofday);
    libraries_redirect("clock_gettime", (library_function)own_clock_gettime);
    libraries_redirect("clock", (library_function)own_clock);
    libraries_redirect("getpid", (library_function)own_getpid);

    /* A library that manages a generator's state keeps the real generator. */
    if (!libraries_import("initstate") && !libraries_import("setstate")) {
        libraries_redirect("rand", (library_function)own_rand);
        libraries_redirect("random", (library_function)own_random);
        libraries_redirect("srand", (library_function)own_srandom);
        libraries_redirect("srandom", (library_function)own_srandom);
    }
    if (!libraries_import("seed48") && !libraries_import("lcong48")) {
        libraries_redirect("lrand48", (library_function)own_lrand48);
        libraries_redirect("mrand48", (library_function)own_mrand48);
        libraries_redirect("drand48", (library_function)own_drand48);
        libraries_redirect("srand48", (library_function)own_srand48);
    }
}

struct strvec chance_other_sources(void)
{
    static const struct {
        const char *pattern, *name;
    } imports[] = {
        {"getrandom", "getrandom()"},
        {"getentropy", "getentropy()"},
        {"arc4random*", "arc4random()"},
        {"_ZNSt*13random_device*", "std::random_device"},
        {"_ZNSt*6chrono*3nowEv", "a clock of std::chrono"},
        {"timespec_get", "timespec_get()"},
        {"initstate", "initstate()"},
        {"setstate", "setstate()"},
        {"seed48", "seed48()"},
        {"lcong48", "lcong48()"},
        {"pthread_create", "pthread_create()"},
        {"_ZNSt6thread*start*", "std::thread"},
    };
    struct strvec names = {0};
    if (chance.clock != NULL) {
        strvec_add(&names, "%s", chance.clock);
    }
    for (size_t i = 0; i < COUNT(imports); i++) {
        if (libraries_import(imports[i].pattern)) {
            strvec_add(&names, "%s", imports[i].name);
        }
    }
    if (chance.has_own_seed) {
        strvec_add(&names, "a seed of its own for random numbers");
    }
    return names;
}
