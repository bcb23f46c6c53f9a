/* Turns the run of "the best", the shrinker's smallest failing scenario, into a
 * script of timed faults, and checks whether that fails with any seed. Of the
 * "manners" of writing a script, the first that still fails is taken. A "log"
 * lists the faults, requests and messages of a run. */
#include <assert.h>
#include <cjson/cJSON.h>
#include <string.h>

#include "sim/checks/safety/checker.h"
#include "tools/command/triage/shrink/nodes.h"
#include "tools/command/triage/shrink/script.h"
#include "tools/command/triage/shrink/tree.h"

/* This many "random_seed"s are tried in a script that nearly always fails. */
#define NODE_SEED_ATTEMPTS 6u

/* Ways to write a script that needs its seed, and one that does not. In each
 * list, the most readable come first. */
static const struct script_manner seeded_manners[] = {
    {.elections = SCRIPT_DRAWN},
    {.elections = SCRIPT_DRAWN, .keeps_clients = true},
};

static const struct script_manner any_seed_manners[] = {
    {.elections = SCRIPT_EXPIRES, .slow_heartbeat = true},
    {.elections = SCRIPT_EXPIRES},
    {.elections = SCRIPT_SEEDED},
    {.elections = SCRIPT_EXPIRES, .slow_heartbeat = true, .rules = true},
    {.elections = SCRIPT_EXPIRES, .rules = true},
    {.elections = SCRIPT_SEEDED, .rules = true},
};

bool shrink_may_expire(const struct shrink *shrink)
{
    const cJSON *raft = get(shrink->best.scenario, "raft");
    return !cJSON_IsTrue(get(raft, "lease_reads")) &&
           strcmp(shrink->oracle.wanted.what,
                  sim_property_name(SIM_PROGRESS)) != 0;
}

static cJSON *record_log_of_best(struct shrink *shrink,
                                 struct sim_recording *recording)
{
    const struct candidate candidate = {.scenario = shrink->best.scenario,
                                        .seed = shrink->best.run.seed,
                                        .wait_us = shrink->wait_us};
    return shrink_is_over(shrink) ? NULL
                                  : oracle_record(&shrink->oracle, &candidate,
                                                  recording, &shrink->best.run);
}

static cJSON *script_of_best(const struct shrink *shrink, const cJSON *log,
                             const struct script_manner *manner)
{
    const struct repro *best = &shrink->best;
    return script_of(best->scenario, log, best->run.seed, best->run.end_us,
                     manner);
}

/* Tries this manner with each choice of disk speeds and of the timing of
 * triggered faults. Returns whether one of the scripts shows the failure. */
static bool try_manner(struct shrink *shrink, const cJSON *log,
                       struct script_manner manner, enum shrink_form form)
{
    const cJSON *from = shrink->best.scenario;
    bool are_disks_said = form != SHRINK_ANY_SEED ||
                          cJSON_IsString(get(get(from, "disk"), "fsync"));
    unsigned n_disks = are_disks_said ? 1 : 2 + shrink_nodes_of(from);
    assert(n_disks > 0);
    unsigned n_timings = get(from, "nemeses") != NULL ? 2 : 1;
    for (unsigned i = 0; i < n_timings * n_disks && !shrink_is_over(shrink);
         i++) {
        manner.early = i >= n_disks;
        manner.even_disks = i % n_disks > 0;
        manner.slow_disk = manner.even_disks ? i % n_disks - 1 : 0;
        if (shrink_try_form(shrink, script_of_best(shrink, log, &manner), form,
                            SHRINK_SIMPLER)) {
            return true;
        }
    }
    return false;
}

bool shrink_write_script(struct shrink *shrink, enum shrink_form form,
                         struct sim_recording *recording)
{
    bool any_seed = form == SHRINK_ANY_SEED;
    const struct script_manner *manners =
        any_seed ? any_seed_manners : seeded_manners;
    size_t n = any_seed ? sizeof any_seed_manners / sizeof *any_seed_manners
                        : sizeof seeded_manners / sizeof *seeded_manners;
    cJSON *log = record_log_of_best(shrink, recording);
    bool done = false;
    for (size_t i = 0; log != NULL && i < n && !done; i++) {
        done = (manners[i].elections != SCRIPT_EXPIRES ||
                shrink_may_expire(shrink)) &&
               try_manner(shrink, log, manners[i], form);
    }
    cJSON_Delete(log);
    return done && (recording != NULL || shrink_verify(shrink, true));
}

bool shrink_write_unpinned(struct shrink *shrink)
{
    size_t n = sizeof any_seed_manners / sizeof *any_seed_manners;
    cJSON *log =
        shrink_may_expire(shrink) ? record_log_of_best(shrink, NULL) : NULL;
    bool done = false;
    drop_setting(shrink->best.scenario, "raft", "random_seed");
    shrink->best.form = SHRINK_SCRIPT;
    for (size_t i = 0; log != NULL && i < n && !done; i++) {
        done = any_seed_manners[i].elections == SCRIPT_EXPIRES &&
               try_manner(shrink, log, any_seed_manners[i], SHRINK_ANY_SEED);
    }
    if (log != NULL && !done && repro_is_script(&shrink->best)) {
        cJSON *script = script_with_elections(shrink->best.scenario, log,
                                              shrink->best.run.end_us);
        done = shrink_try_form(shrink, script, SHRINK_ANY_SEED, SHRINK_SIMPLER);
    }
    cJSON_Delete(log);
    return done;
}

bool shrink_rewrite_script(struct shrink *shrink)
{
    cJSON *log = record_log_of_best(shrink, NULL);
    bool done =
        log != NULL &&
        shrink_try_form(shrink, script_of_best(shrink, log, seeded_manners),
                        SHRINK_ANY_SEED, SHRINK_SIMPLER);
    cJSON_Delete(log);
    return done && shrink_verify(shrink, true);
}

bool shrink_write_elections(struct shrink *shrink)
{
    cJSON *log =
        shrink_may_expire(shrink) ? record_log_of_best(shrink, NULL) : NULL;
    bool done = false;
    for (const struct script_manner *manner = any_seed_manners;
         log != NULL && manner->elections == SCRIPT_EXPIRES && !done;
         manner++) {
        done = shrink_try(shrink, script_of_best(shrink, log, manner),
                          SHRINK_LIGHTER);
    }
    cJSON_Delete(log);
    return done;
}

/* Returns whether every seed fails with the nodes' random numbers of this seed
 * and, unless it is NULL, with unsynced writes "lost" or "kept" in a crash. */
static bool always_fails_with(struct shrink *shrink, uint64_t seed,
                              const char *unfinished)
{
    cJSON *changed = shrink_copy(shrink);
    put(section_of(changed, "raft"), "random_seed",
        cJSON_CreateNumber((double)seed));
    if (unfinished != NULL) {
        put(section_of(changed, "disk"), "unfinished_writes",
            cJSON_CreateString(unfinished));
    }
    bool fails = shrink_try_any_seed(shrink, changed);
    cJSON_Delete(changed);
    return fails;
}

bool shrink_confirm_any_seed(struct shrink *shrink)
{
    static const char *const unfinished[] = {NULL, "lost", "kept"};
    bool was_written = shrink->best.form == SHRINK_ANY_SEED;
    uint64_t own_seed = shrink->best.run.seed;
    if (!was_written && !repro_is_script(&shrink->best)) {
        return false;
    }
    bool fails = shrink_try_any_seed(shrink, shrink->best.scenario);
    for (unsigned i = 0; i < 3 * (was_written ? NODE_SEED_ATTEMPTS : 1) &&
                         !fails && !oracle_is_done(&shrink->oracle);
         i++) {
        fails = always_fails_with(shrink, own_seed + i / 3, unfinished[i % 3]);
    }
    return fails;
}
