/* Follows up on a broken rule about safety: plays the attacks of attacks.h
 * until one of them makes the node violate a property. */
#define _POSIX_C_SOURCE 200809L

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/cli/atomic_file.h"
#include "tools/commands/test/attacks.h"
#include "tools/commands/test/stage.h"
#include "tools/load/program.h"

/* At most this many nodes get the part of the rival. */
#define MAX_RIVALS 4u

#define STAGED_SEEDS 3u

/* This many runs that broke a rule are attacked, each of another scenario. The
 * runs of programs take too long for more than the first. */
#define MAX_LEADS 8u

/* A run that broke the rule. */
struct lead {
    uint64_t place, seed;
    char name[64]; /* its scenario's */
    struct run_breach breach;
};

/* A rule that runs have broken. Only the first that a run breaks makes a
 * finding, but it must not hide a later one that does harm. */
struct test_suspicion {
    /* The rule that its first run broke first. That finding reports the
     * attacks. */
    char finding[FAILURE_WHAT_SIZE];
    struct lead leads[MAX_LEADS];
    uint32_t n_leads;
    bool is_over;
};

struct pursuit {
    struct test_stage stage;
    const char *rule;
    uint64_t n_runs;
    bool has_harmed;
    struct failure harm;
    /* The first run of each staged attack that broke the rule again. */
    struct lead staged[MAX_LEADS];
    uint32_t n_staged;
};

/* --- leads ---------------------------------------------------------------- */

/* Adds the run, unless there is no room or its scenario has a lead. */
static void add_lead(struct lead *leads, uint32_t *count, uint32_t room,
                     const struct test_source *source, uint64_t seed,
                     const struct run_breach *breach)
{
    struct lead lead = {source->place, seed, .breach = *breach};
    bool is_new = snprintf(lead.name, sizeof lead.name, "%s", source->name) <
                  (int)sizeof lead.name;
    for (uint32_t i = 0; i < *count; i++) {
        is_new = is_new && strcmp(leads[i].name, lead.name) != 0;
    }
    if (is_new && *count < room) {
        leads[(*count)++] = lead;
    }
}

/* Returns the finding of the runs that broke this rule first, or NULL. */
static struct test_finding *finding_of(const struct test *test,
                                       const char *rule)
{
    for (size_t i = 0; i < test->verdict.n_findings; i++) {
        struct test_finding *finding = &test->verdict.findings[i];
        if (finding->result == TEST_DEVIATES &&
            strcmp(finding->id.rule, rule) == 0) {
            return finding;
        }
    }
    return NULL;
}

/* Returns the suspicion about a rule, which it adds if there is none. A rule
 * that was only seen behind another gets a second one when it makes a finding
 * itself. */
static struct test_suspicion *suspicion_of(struct test *test, const char *rule,
                                           const char *first_rule)
{
    for (size_t i = 0; i < test->n_suspicions; i++) {
        struct test_suspicion *each = &test->suspicions[i];
        if (strcmp(each->leads[0].breach.rule, rule) == 0 &&
            (strcmp(rule, first_rule) != 0 ||
             strcmp(each->finding, rule) == 0)) {
            return each;
        }
    }
    test->suspicions =
        sim_grow(test->suspicions, &test->suspicions_capacity,
                 test->n_suspicions + 1, sizeof *test->suspicions);
    struct test_suspicion *suspicion = &test->suspicions[test->n_suspicions++];
    *suspicion = (struct test_suspicion){.n_leads = 0};
    memcpy(suspicion->finding, first_rule, sizeof suspicion->finding);
    finding_of(test, first_rule)->follow_up.is_over = false;
    return suspicion;
}

void test_note_breaches(struct test *test, const struct test_source *source,
                        const struct outcome *outcome)
{
    const struct failed_run *failure = outcome->failure;
    for (uint32_t i = 0; i < failure->n_breaches; i++) {
        const struct run_breach *breach = &failure->breaches[i];
        if (!failure_is_rule_allowed(breach->rule, &test->request.allow)) {
            struct test_suspicion *suspicion =
                suspicion_of(test, breach->rule, failure->id.rule);
            add_lead(suspicion->leads, &suspicion->n_leads,
                     program_is_type(test->type) ? 1 : MAX_LEADS, source,
                     outcome->seed, breach);
        }
    }
}

/* --- files ---------------------------------------------------------------- */

static bool make_scratch(struct test *test)
{
    const char *parent = getenv("TMPDIR");
    char *path =
        sim_format("%s/raftsim-XXXXXX",
                   parent != NULL && *parent != '\0' ? parent : "/tmp");
    test->scratch = mkdtemp(path);
    if (test->scratch == NULL) {
        fprintf(stderr,
                "raftsim: cannot make the folder %s: %s; set TMPDIR to a "
                "folder that can be written\n",
                path, strerror(errno));
        free(path);
    }
    return test->scratch != NULL;
}

/* Returns the path of a new file with this text, which lives as long as the
 * test; NULL, after printing why, if it cannot be written. */
static const char *write_scratch(struct test *test, const char *name,
                                 const char *text)
{
    struct arguments *files = &test->scratch_files;
    if (test->scratch == NULL && !make_scratch(test)) {
        return NULL;
    }
    arguments_add(files, "%s/%s-%zu.json", test->scratch,
                  strrchr(name, '/') + 1, files->count + 1);
    const char *path = files->argv[files->count - 1];
    return atomic_file_write(path, text, strlen(text)) ? path : NULL;
}

void test_end_follow_ups(struct test *test)
{
    for (size_t i = 0; i < test->scratch_files.count; i++) {
        unlink(test->scratch_files.argv[i]);
    }
    if (test->scratch != NULL) {
        rmdir(test->scratch);
    }
    arguments_free(&test->scratch_files);
    free(test->scratch);
    free(test->suspicions);
}

/* Returns the text of a scenario as the test runs it, to be freed; NULL after
 * printing why not. */
static char *read_adapted(const struct test *test,
                          const struct test_source *source, bool with_set)
{
    struct plan_item item = test_item(test, source);
    size_t size;
    if (!with_set) {
        item.request.set = (struct arguments){0};
    }
    char *text = run_request_read(&item.request, item.path, &size);
    free((char *)item.path);
    return text;
}

/* --- attacks -------------------------------------------------------------- */

static bool add_grafts_of(struct pursuit *pursuit, const struct lead *lead,
                          const char *base, const struct test_attack *attack)
{
    struct test *test = pursuit->stage.test;
    struct test_source source = {test_first_place(TEST_FOLLOW_UP),
                                 .name = attack->name};
    char *plan = read_adapted(test, &source, false);
    bool good = plan != NULL;
    for (uint32_t rival = 0; good && rival < MAX_RIVALS; rival++) {
        char *text =
            test_attack_graft(base, lead->seed, &lead->breach, plan, rival);
        source.file =
            text != NULL ? write_scratch(test, attack->name, text) : NULL;
        good = text == NULL || source.file != NULL;
        if (source.file != NULL) {
            test_stage_add(&pursuit->stage, source, lead->seed, 1);
        }
        free(text);
    }
    free(plan);
    return good;
}

/* Adds the attacks that begin at the breach. If a file cannot be read or
 * written, it gives up the test. */
static void add_grafts(struct pursuit *pursuit, const struct lead *lead)
{
    struct test *test = pursuit->stage.test;
    const struct test_source source = {lead->place, .name = lead->name};
    char *base = read_adapted(test, &source, true);
    bool good = base != NULL;
    for (size_t i = 0; good && i < test_n_attacks; i++) {
        const struct test_attack *attack = &test_attacks[i];
        if (attack->stage_nodes == 0 &&
            test_attack_is_for(attack, pursuit->rule)) {
            good = add_grafts_of(pursuit, lead, base, attack);
        }
    }
    test->end = good ? test->end : DRIVER_GIVEN_UP;
    free(base);
}

static void add_staged(struct pursuit *pursuit)
{
    uint64_t max_nodes = program_limits(pursuit->stage.test->type).max_nodes;
    for (size_t i = 0; i < test_n_attacks; i++) {
        const struct test_attack *attack = &test_attacks[i];
        if (attack->stage_nodes > 0 &&
            (attack->needs & ~pursuit->stage.test->type->features) == 0 &&
            (max_nodes == 0 || attack->stage_nodes <= max_nodes) &&
            test_attack_is_for(attack, pursuit->rule)) {
            const struct test_source source = {test_first_place(TEST_FOLLOW_UP),
                                               .name = attack->name};
            test_stage_add(&pursuit->stage, source, 1, STAGED_SEEDS);
        }
    }
}

/* Takes the outcome of an attack, and returns whether to go on. Nearly every
 * attack breaks the rule again, which is not a new finding. */
static bool take_attack(struct test_stage *self,
                        const struct test_source *source,
                        const struct outcome *outcome)
{
    struct pursuit *pursuit = (struct pursuit *)self;
    const struct failed_run *failure = outcome->failure;
    struct outcome counted = *outcome;
    enum test_result result =
        failure != NULL ? test_result_of(&failure->id) : TEST_PASSED;
    for (uint32_t i = 0; result == TEST_DEVIATES && i < failure->n_breaches;
         i++) {
        if (source->file == NULL &&
            strcmp(failure->breaches[i].rule, pursuit->rule) == 0) {
            add_lead(pursuit->staged, &pursuit->n_staged, MAX_LEADS, source,
                     outcome->seed, &failure->breaches[i]);
        }
    }
    if (result == TEST_UNSAFE) {
        pursuit->has_harmed = true;
        pursuit->harm = failure->id;
    }
    counted.failure = result == TEST_DEVIATES ? NULL : outcome->failure;
    pursuit->n_runs++;
    test_take_run(self->test, source, &counted);
    return !pursuit->has_harmed;
}

/* Attacks from the leads, or on new clusters if `leads` is NULL. Returns
 * whether all of these runs were made, or one did harm. */
static bool attack(struct test *test, struct pursuit *pursuit,
                   const struct lead *leads, uint32_t count)
{
    if (pursuit->has_harmed) {
        return true;
    }
    pursuit->stage = test_stage_new(test, true);
    pursuit->stage.take = take_attack;
    /* A lead may be a long run of a swarm. */
    pursuit->stage.plan.silence_us = test->plan.silence_us;
    if (leads == NULL) {
        add_staged(pursuit);
    }
    for (uint32_t i = 0; i < count; i++) {
        add_grafts(pursuit, &leads[i]);
    }
    return test_stage_run(&pursuit->stage) || pursuit->has_harmed;
}

static void pursue(struct test *test, struct test_suspicion *suspicion)
{
    struct pursuit pursuit = {.rule = suspicion->leads[0].breach.rule};
    suspicion->is_over =
        attack(test, &pursuit, suspicion->leads, suspicion->n_leads) &&
        attack(test, &pursuit, NULL, 0) &&
        attack(test, &pursuit, pursuit.staged, pursuit.n_staged);
    struct test_follow_up *follow_up =
        &finding_of(test, suspicion->finding)->follow_up;
    follow_up->runs += pursuit.n_runs;
    if (pursuit.has_harmed && follow_up->harm == NULL) {
        follow_up->harm = sim_strdup(failure_check_name(&pursuit.harm));
    }
}

void test_follow_up(struct test *test)
{
    for (size_t i = 0; i < test->n_suspicions; i++) {
        if (!test->suspicions[i].is_over && test->end == DRIVER_DONE) {
            pursue(test, &test->suspicions[i]);
        }
        finding_of(test, test->suspicions[i].finding)->follow_up.is_over = true;
    }
    for (size_t i = 0; i < test->n_suspicions; i++) {
        if (!test->suspicions[i].is_over) {
            finding_of(test, test->suspicions[i].finding)->follow_up.is_over =
                false;
        }
    }
}
